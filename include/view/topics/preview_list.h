/* SPDX-License-Identifier: Apache-2.0 */
/* The list that shows world->preview while a pattern is typed. */
#ifndef VIEW_TOPICS_PREVIEW_LIST_H
#define VIEW_TOPICS_PREVIEW_LIST_H

#include "view/list/view.h"

extern const struct view_type preview_list;

#endif
