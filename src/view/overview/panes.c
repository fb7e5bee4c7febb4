/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers for the panes of the overview. */
#include "panes.h"

#include <stdio.h>

#include "base/utf8.h"
#include "core/rates/rates.h"
#include "core/traffic/traffic.h"

/* The time between two rounds grows with the partitions, as their cost does. */
enum { MS_PER_PARTITION = 3, SLOWEST_MS = 30000, OVERDUE_MS = 45000 };
/* A rate needs two samples, so the first rounds follow each other quickly. */
enum { FIRST_ROUNDS = 3, FIRST_ROUNDS_MS = 2500 };

void pane_note(struct view *view, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(view->page.tb.sort_text, sizeof(view->page.tb.sort_text), fmt, ap);
	va_end(ap);
}

void pane_title_age(struct view *view, wall_ms seen)
{
	if (seen.ms && view->now.ms - seen.ms > OVERDUE_MS)
		view_title(view, " as of %s", UNITS_MOMENT(seen, view->now));
}

const char *pane_name(const struct view *view, const char *name, int columns)
{
	return names_pad(view_names(view), name, (size_t)columns, view->kept);
}

struct value pane_borrow(const struct view_type *list, const char *column, const struct item *it)
{
	const struct field *field = &list->fields[view_column(list, column)];
	struct item borrowed = *it;

	borrowed.arg = field->arg;
	return field->get(&borrowed);
}

bool brokers_are_queried(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.state != LINK_NONE)
			return true;
	return behaviour_of(cl)->is_polled;
}

void pane_need(const struct view *view, unsigned facts, struct need_list *needs)
{
	const struct cluster *cl = view->cl;
	bool has_writes = cluster_inflow(cl) > 0 || cl->traffic->has_writes;
	dur_ms by_size =
		dur_longer((dur_ms)cl->n_partitions * MS_PER_PARTITION, TRAFFIC_ON_VIEW_MS);
	dur_ms every = SLOWEST_MS;

	/* The console begins its first round only after the first screen. */
	if (cl->traffic->n_rounds == 0)
		return;
	if (has_writes)
		every = dur_sooner(by_size, SLOWEST_MS);
	if (cl->traffic->n_rounds < FIRST_ROUNDS && rates_are_pending(cl))
		every = FIRST_ROUNDS_MS;
	need_add(needs, (struct need){ .facts = facts, .every = every });
}

void ranking_add(struct ranking *ranking, size_t at, int64_t score)
{
	if (ranking->n < RANKING_MAX)
		ranking->n++;
	else if (score <= ranking->v[RANKING_MAX - 1].score)
		return;
	int place = ranking->n - 1;

	for (; place > 0 && ranking->v[place - 1].score < score; place--)
		ranking->v[place] = ranking->v[place - 1];
	ranking->v[place] = (struct ranked){ .score = score, .at = at };
}
