/* SPDX-License-Identifier: Apache-2.0 */
/* The head lines that show open duties on the page that they concern. */
#ifndef VIEW_LIST_DUTY_LINES_H
#define VIEW_LIST_DUTY_LINES_H

#include "view/list/view.h"

void duty_lines_of_topic(struct view *view, const char *topic);
void duty_lines_of_group(struct view *view, const char *group);
void duty_lines_of_broker(struct view *view, int32_t broker);

#endif
