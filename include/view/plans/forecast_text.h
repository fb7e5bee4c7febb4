/* SPDX-License-Identifier: Apache-2.0 */
/* The result of a plan's check as text, for batch and console. All results are in `ar`. */
#ifndef VIEW_PLANS_FORECAST_TEXT_H
#define VIEW_PLANS_FORECAST_TEXT_H

#include "core/reassign/forecast.h"
#include "view/list/cell.h"

enum { PLAN_LABEL_COLUMNS = 9 }; /* at the start of a finding or a total */

struct plan_line {
	const char *text;       /* without indentation; may hold unprintable text from a file */
	enum severity severity; /* for the colour */
	const char *topic;      /* the partition that the line is about; NULL: none */
	int32_t partition;
	enum {
		LINE_FACT,
		LINE_ADVICE,  /* this and the following are about the errors */
		LINE_COMMAND, /* for a shell, so it isn't wrapped */
	} role;
	struct cell bars; /* `text` with its shapes, if it has bars */
};

struct plan_lines {
	struct plan_line *v;
	size_t n;
};

/* "214 partitions change, 980 GiB to copy; 1 error, 2 warnings" */
const char *plan_summary_text(const struct plan_totals *totals, struct arena *ar);
/* The first `per_kind` findings of each kind, then "and 132 more". Wrapped at `width` columns.
 * The most harmful come first. The advice about outages follows the errors. */
struct plan_lines plan_finding_lines(
	const struct plan_check *ck, size_t per_kind, int width, struct arena *ar);
/* "4h45m to 5h30m", or why the time is unknown. */
const char *forecast_time_text(const struct forecast *fc, struct arena *ar);
/* "broker 4, which has 168 MiB to send", or NULL. */
const char *bottleneck_text(const struct bottleneck *slowest, struct arena *ar);
/* Bytes, time, bars of the traffic, and a table of the brokers that change, in 78 columns. */
struct plan_lines forecast_lines(const struct forecast *fc, struct arena *ar);
/* The same in two parts, for the console. The first leaves out what the page Start has in its
 * fields. The second can also have bars of each broker's bytes before and after. */
struct plan_lines forecast_total_lines(const struct forecast *fc, int width, struct arena *ar);
struct plan_lines forecast_table_lines(
	const struct forecast *fc, int width, bool has_bars, struct arena *ar);

#endif
