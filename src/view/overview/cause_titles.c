/* SPDX-License-Identifier: Apache-2.0 */
/* Writes each cause on a page that is too wide to wrap, and takes the first row. */
#include "view/overview/cause_titles.h"

#include "cause_rows.h"

enum { UNWRAPPED_COLUMNS = 10000 };

static void sum_harms(struct health_causes *sum, const struct cluster *cl)
{
	struct topic_hurts hurts = { 0 };
	const struct ids failed = { 0 }; /* they only add hurts to a cause that is found anyway */

	for (size_t i = 0; i < cl->n_topics; i++) {
		topic_hurts_find(&hurts, cl, cl->topics[i], &failed);
		health_causes_add(sum, cl->topics[i]->name, &hurts);
	}
	topic_hurts_fini(&hurts);
}

static const char *title_of(const struct view *view, struct health_cause *cause)
{
	struct overview_rows rows = { 0 };

	cause_rows_put(&rows, view, &(struct health_causes){ .v = cause, .n = 1 }, 0);
	const char *title = rows.v[0].label;

	mem_free(&rows.v);
	return title;
}

struct cause_titles cause_titles_of(const struct world_facts *world, const struct health_input *in,
	const struct health_report *report, struct arena *ar)
{
	struct world_facts plain = *world;
	/* A view without `now` shows no times. */
	struct view view = { .world = &plain,
		.cl = in->cl,
		.kept = ar,
		.page = { .text = ar, .width = UNWRAPPED_COLUMNS } };
	struct health_causes sum = { 0 }, causes = { 0 };

	plain.duties = NULL;
	plain.guide = NULL;
	sum_harms(&sum, in->cl);
	health_causes_of(&causes, &sum, in, report);
	struct cause_titles titles = { .v = arena_alloc(ar, (causes.n + 1) * sizeof(*titles.v)),
		.n = causes.n };

	for (size_t i = 0; i < causes.n; i++)
		titles.v[i] = (struct cause_title){ .kind = causes.v[i].kind,
			.broker = causes.v[i].broker,
			.text = title_of(&view, &causes.v[i]) };
	health_causes_fini(&causes);
	health_causes_fini(&sum);
	return titles;
}
