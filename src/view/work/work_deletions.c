/* SPDX-License-Identifier: Apache-2.0 */
/* The deletions in the progress pane. Many with the same status share a row. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "view/deletions/deletion_text.h"
#include "view/deletions/deletion_views.h"
#include "view/work/work.h"

enum { SINGLE_ROWS_MAX = 3 };

static enum work_state state_of(const struct deletion *dl)
{
	if (dl->state == DELETION_WAITING)
		return WORK_STUCK;
	return dl->n_blockers > 0 ? WORK_HELD : WORK_RUNNING;
}

static const char *reason_of(const struct deletion *dl)
{
	return dl->why && *dl->why ? dl->why : deletion_state_name(dl->state);
}

static int compare_reasons(const struct deletion *x, const struct deletion *y)
{
	if (state_of(x) != state_of(y))
		return (int)state_of(x) - (int)state_of(y);
	return strcmp(reason_of(x), reason_of(y));
}

static int compare_deletions(const void *a, const void *b)
{
	const struct deletion *x = *(const struct deletion *const *)a;
	const struct deletion *y = *(const struct deletion *const *)b;
	int order = compare_reasons(x, y);

	return order ? order : strcmp(x->topic, y->topic);
}

/* "4 ineligible, try 2: broker 4 down" */
static const char *status_text(const struct deletion *const *group, size_t n, struct arena *ar)
{
	const struct deletion *most_tried = group[0];
	bool is_ineligible = false, is_certain = true;
	size_t n_ineligible = 0;
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n; i++) {
		if (group[i]->tries > most_tried->tries)
			most_tried = group[i];
		if (!group[i]->is_ineligible)
			continue;
		is_ineligible = true;
		is_certain &= group[i]->ineligible_certainty == CERTAINTY_CERTAIN;
		n_ineligible += deletion_count_ineligible(group[i]);
	}
	if (n_ineligible > 0)
		strbuf_printf(&text, "%s ", UNITS_COUNT((int64_t)n_ineligible));
	if (is_ineligible)
		strbuf_put(&text, is_certain ? "ineligible" : "ineligible?");
	if (most_tried->tries > 1 || (most_tried->tries == 1 && is_ineligible))
		strbuf_printf(&text, "%stry %s", text.len ? ", " : "",
			UNITS_COUNT_SO_FAR(most_tried->tries, most_tried->is_followed));
	strbuf_printf(&text, "%s%s", text.len ? ": " : "", reason_of(group[0]));
	return strbuf_to_arena(&text, ar);
}

static void add_row(
	struct works *all, const struct view *view, const struct deletion *const *group, size_t n)
{
	struct arena *ar = view->kept;
	const char *first = deletion_key(group[0], ar);
	struct work_item work = { .kind = "delete",
		.state = state_of(group[0]),
		.n = n,
		.amount = "",
		.status = status_text(group, n, ar) };

	for (size_t i = 0; i < n; i++) {
		work.done += group[i]->n_by_phase[PHASE_DONE];
		work.total += (int64_t)group[i]->n_replicas;
	}
	if (work.total > 0)
		work.amount = arena_printf(ar, "%s of %s", UNITS_COUNT(work.done),
			str_counted(ar, (size_t)work.total, "replica"));
	if (n == 1) {
		work.key = arena_printf(ar, "deletion:%s", first);
		work.name = arena_strdup(ar, group[0]->topic);
		work.opens = behaviour_of(view->cl)->deletes_at_once ? &stray_page : &deletion_page;
		work.arg = first;
	} else {
		work.key = arena_printf(ar, "deletions:%d:%s", work.state, reason_of(group[0]));
		work.name = str_counted(ar, n, "topic");
		work.opens = &deletion_list;
		work.row = first;
	}
	*array_push(all->v, all->n, all->cap) = work;
}

void works_add_deletions(struct works *all, const struct view *view)
{
	const struct deletions *deletions = view->world->deletions;
	size_t n_all = deletions ? deletions_count(deletions) : 0, n = 0;
	const struct deletion **open = mem_array(n_all + 1, sizeof(struct deletion *));

	for (size_t i = 0; i < n_all; i++)
		if (!deletion_state_is_end(deletions_at(deletions, i)->state))
			open[n++] = deletions_at(deletions, i);
	qsort(open, n, sizeof(struct deletion *), compare_deletions);
	for (size_t first = 0; first < n;) {
		size_t n_alike = 1;

		while (first + n_alike < n &&
			compare_reasons(open[first], open[first + n_alike]) == 0)
			n_alike++;
		if (n_alike <= SINGLE_ROWS_MAX)
			n_alike = 1;
		add_row(all, view, open + first, n_alike);
		first += n_alike;
	}
	mem_free(&open);
}
