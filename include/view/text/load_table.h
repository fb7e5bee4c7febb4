/* SPDX-License-Identifier: Apache-2.0 */
/* The table of what each broker has before and after a plan or a run. Pure. */
#ifndef VIEW_TEXT_LOAD_TABLE_H
#define VIEW_TEXT_LOAD_TABLE_H

#include "core/reassign/plan_layout.h"

const char *load_table_heading(int id_columns, struct arena *ar);
const char *load_table_row(int id_columns, int32_t broker, struct layout_load before,
	struct layout_load after, struct arena *ar);

#endif
