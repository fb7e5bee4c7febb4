/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/rate_fields.h"

#include <strings.h>

enum { MINUTE_MS = 60000, OLD_MS = 40000 };

static int64_t rounded(double n)
{
	return n < (double)INT64_MAX / 4 ? (int64_t)(n + 0.5) : INT64_MAX / 4;
}

struct value rate_bytes_value(const struct item *it, struct rate rate)
{
	int64_t n = rounded(rate.per_s);

	if (rate.per_s >= 0 && rate.is_estimate && it->form == FORM_SCREEN && !it->is_for_program)
		return value_printf(it, n, CELL_NORMAL, "~%s", UNITS_BYTES(n));
	return value_if(rate.per_s >= 0, VALUE_BYTES, n);
}

/* A record in ten seconds isn't 0. */
struct value rate_get_records(const struct item *it)
{
	double rate = rate_of_records(it->cl, it->tp, it->pt, WINDOW_RECENT).per_s;
	int64_t hundredths = rounded(rate * 100);

	if (it->form == FORM_ORDER || rate <= 0 || rate >= 100)
		return value_if(rate >= 0, VALUE_COUNT,
			it->form == FORM_ORDER ? hundredths : rounded(rate));
	return item_is_batch(it)
		? value_json(json_real((double)hundredths / 100))
		: value_printf(it, 0, CELL_NORMAL, rate < 10 ? "%.1f" : "%.0f", rate);
}

struct value rate_get_bytes(const struct item *it)
{
	return rate_bytes_value(it, rate_of_bytes(it->cl, it->tp, it->pt, WINDOW_RECENT));
}

struct value rate_is_idle(const struct item *it)
{
	double records = rate_of_records(it->cl, it->tp, it->pt, WINDOW_RECENT).per_s;
	double bytes = rate_of_bytes(it->cl, it->tp, it->pt, WINDOW_RECENT).per_s;

	return value_if(records >= 0 || bytes >= 0, VALUE_BOOL, records <= 0 && bytes <= 0);
}

struct value rate_get_led(const struct item *it)
{
	return rate_bytes_value(it,
		(struct rate){ broker_has_rates(it->br) ? it->br->disks->led_per_s : -1, false });
}

struct value rate_get_written(const struct item *it)
{
	return rate_bytes_value(it,
		(struct rate){
			broker_has_rates(it->br) ? it->br->disks->written_per_s : -1, false });
}

bool view_has_rates(const struct view *view)
{
	return view->cl->traffic->round > 0;
}

void view_explain_rates(struct view *view)
{
	wall_ms seen = rates_seen(view->cl);

	if (!view_has_rates(view))
		return;
	if (rates_are_pending(view->cl))
		view_legend(view, "measuring the rates");
	else if (seen.ms && view->now.ms - seen.ms > OLD_MS)
		view_legend(view,
			arena_printf(
				view->page.text, "rates as of %s", UNITS_MOMENT(seen, view->now)));
}

bool view_needs_all_rates(const struct view *view)
{
	for (size_t i = 0; i < view->qu.n_words; i++)
		if (strcasecmp(view->qu.words[i].text, "idle") == 0)
			return true;
	const struct field *by = &view->type->fields[view->qu.sort_col > 0 ? view->qu.sort_col : 0];

	return by->get == rate_get_records || by->get == rate_get_bytes;
}

const char *rate_time_text(dur_ms left, struct arena *ar)
{
	return left < MINUTE_MS
		? "<1m"
		: arena_strdup(
			  ar, left < (dur_ms)60 * MINUTE_MS ? UNITS_AGE(left) : UNITS_DUR(left));
}
