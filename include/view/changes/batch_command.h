/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the batch command that does what a page confirms, ready to copy into a shell. Pure. */
#ifndef VIEW_CHANGES_BATCH_COMMAND_H
#define VIEW_CHANGES_BATCH_COMMAND_H

#include "core/change/change.h"
#include "core/run/run_list.h"
#include "view/list/view.h"

/* `connection` has the options that lead to the cluster, as in struct run_options. */
void batch_command_of_change(
	struct page *pg, const struct change *cg, const struct cluster *cl, const char *connection);
/* `run` is what the open plan would start. */
void batch_command_of_start(struct view *view, const struct run *run, bool is_additional);
/* Of a whole run, unless `run_id` is ""; else of all moves, or of a selection. */
void batch_command_of_cancel(
	struct view *view, const char *run_id, bool is_all, size_t n_partitions);

#endif
