/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the verdict, its causes, the other problems and the recent past. */
#include "overview_survey.h"

#include "core/problems/problems.h"
#include "line_list.h"
#include "recent.h"

void survey_close(struct view *view)
{
	struct overview_state *ov = view->state;

	overview_sums_fini(&ov->sums);
	health_causes_fini(&ov->causes);
	line_close(view);
}

/* The sums follow every change, so that the lines cost little. */
bool survey_is_outdated(struct view *view, const struct changes *ch)
{
	struct overview_state *ov = view->state;

	overview_sums_update(&ov->sums, view, ch);
	return view->reasons & VIEW_ANY_CHANGE;
}

void survey_causes(struct view *view)
{
	struct overview_state *ov = view->state;
	const struct world_facts *world = view->world;
	struct health_input in = { view->cl, world->policy, world->problems, world->deletions,
		world->moves, ov->sums.throttles.n_left, ov->sums.n_unlisted, world->runs };

	ov->report = health_report_of(&in, view->kept);
	health_causes_of(&ov->causes, &ov->sums.causes, &in, &ov->report);
	ov->rows.n = 0;
}

static void find_other_problems(struct view *view)
{
	size_t n = problems_count(view->world->problems);
	struct overview_state *ov = view->state;

	ov->look.others = arena_alloc(view->kept, (n + 1) * sizeof(const struct problem *));
	for (size_t i = 0; i < n; i++) {
		const struct problem *problem = problems_at(view->world->problems, i);
		bool is_cause = false;

		for (size_t j = 0; j < ov->causes.n; j++)
			is_cause |= ov->causes.v[j].problem == problem;
		if (!is_cause)
			ov->look.others[ov->look.n_others++] = problem;
	}
}

size_t survey_all(struct view *view, struct overview_line lines[OVERVIEW_LINES_MAX])
{
	struct overview_state *ov = view->state;

	survey_causes(view);
	ov->look = overview_look_of(view, &ov->sums);
	find_other_problems(view);
	size_t n = overview_lines(&ov->look, LINES_ALL, lines);

	ov->recent = recent_describe(view, lines, n);
	ov->losses = recent_losses(view);
	return n;
}
