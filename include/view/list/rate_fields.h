/* SPDX-License-Identifier: Apache-2.0 */
/* The rates of topics, partitions, brokers and log dirs, as fields and as text. */
#ifndef VIEW_LIST_RATE_FIELDS_H
#define VIEW_LIST_RATE_FIELDS_H

#include "core/rates/rates.h"
#include "view/list/view.h"

/* "1.2 MiB", after "~" if it is an estimate. */
struct value rate_bytes_value(const struct item *it, struct rate rate);
/* Of it->pt, or else of it->tp. */
struct value rate_get_records(const struct item *it);
struct value rate_get_bytes(const struct item *it);
struct value rate_is_idle(const struct item *it);
/* Of it->br. */
struct value rate_get_led(const struct item *it);
struct value rate_get_written(const struct item *it);
/* For a field's `has_data`. An old recording has no rates. */
bool view_has_rates(const struct view *view);
/* Says in the legend that kafops is still measuring, or how old the rates are. */
void view_explain_rates(struct view *view);
/* The order or the filter of a list of topics depends on rates. */
bool view_needs_all_rates(const struct view *view);
/* "2h10m", or "<1m". */
const char *rate_time_text(dur_ms left, struct arena *ar);

#endif
