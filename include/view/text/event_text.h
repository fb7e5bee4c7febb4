/* SPDX-License-Identifier: Apache-2.0 */
/* What an event says after its time and its kind, for the console and for `kafops events`. */
#ifndef VIEW_TEXT_EVENT_TEXT_H
#define VIEW_TEXT_EVENT_TEXT_H

#include "core/timeline/timeline.h"

/* "7 (kafka07.example): 2 partitions offline, 212 changed". It marks a reconstructed event. */
const char *event_text(const struct timeline_event *ev, struct arena *ar);
/* "Broker 7 went down: 2 partitions offline". For lists that don't show the kind. */
const char *event_sentence(const struct timeline_event *ev, struct arena *ar);
/* "Broker 7 was down for 3m: 2 partitions offline". `length` 0: unknown. */
const char *event_ended_sentence(const struct timeline_event *ev, dur_ms length, struct arena *ar);
/* Without topic and partition: "leader 7 to 4, ISR 7,4,9 to 4,9". May be empty. */
const char *event_row_text(const struct timeline_row *row, struct arena *ar);
/* "2 to 1", "set to 1" or "removed, was 2". Each value may be NULL. */
const char *event_values_text(const char *before, const char *after, struct arena *ar);

#endif
