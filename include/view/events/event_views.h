/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of events shares with the list of one event's partitions, the overview and ui. */
#ifndef VIEW_EVENTS_EVENT_VIEWS_H
#define VIEW_EVENTS_EVENT_VIEWS_H

#include "view/list/view.h"
#include "view/text/event_text.h"

enum { EVENT_KIND_COLUMNS = 18 };

/* `id` is decimal: a key of event_list, or the argument of event_row_list. NULL: not found. */
const struct timeline_event *event_named(const struct view *view, const char *id);
/* "03:09:51", or "≤03:09:51" if only a range is known. */
const char *event_time_text(const struct timeline_event *ev, wall_ms now, struct arena *ar);
/* "03:09:51 broker-down 7 (kafka07.example): 2 partitions offline" */
const char *event_line(const struct timeline_event *ev, wall_ms now, struct arena *ar);
/* "!" for bad news, "r" if reconstructed, "?" for a gap, else "". The style is the event's. */
struct cell event_sign(const struct timeline_event *ev);

/* The topic or broker of the row `key` in one of the two lists. False: the row names none. */
bool event_topic_target(const struct view *view, const char *key, struct view_target *to);
bool event_broker_target(const struct view *view, const char *key, struct view_target *to);

#endif
