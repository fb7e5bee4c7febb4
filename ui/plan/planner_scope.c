/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the page Goal. After R, fills it in for the row or the selection. */
#include <string.h>

#include "planner_parts.h"

static void take_topics(struct console *co, const char *cursor)
{
	size_t n;
	struct choice_mark *marks = choice_list(co->marks, &n);
	const char **names = arena_alloc(co->key_ar, (n + 1) * sizeof(*names));

	names[0] = cursor;
	for (size_t i = 0; i < n; i++)
		names[i] = marks[i].name;
	strset_fill(&co->planner->form.goal.scope.topics, names, n > 0 ? n : *cursor != '\0');
	mem_free(&marks);
	console_selection_give(co, SELECTED_TOPICS, JOB_OF_RUN);
}

static void take_rows(struct console *co, bool are_replicas)
{
	struct row_places rows = console_selection(co);
	struct replica_name *replicas = arena_alloc(co->key_ar, (rows.n + 1) * sizeof(*replicas));

	for (size_t i = 0; i < rows.n; i++)
		replicas[i] = (struct replica_name){ rows.v[i].topic, rows.v[i].partition,
			are_replicas ? rows.v[i].broker : BROKER_NONE };
	goal_form_select(&co->planner->form.goal, replicas, rows.n);
	console_selection_give(co, SELECTED_ROWS, JOB_OF_RUN);
}

/* `place` is "8" or "8:/data/d1". */
static void take_place(struct goal_form *gf, const char *place)
{
	size_t colon = strcspn(place, ":");

	gf->dir_broker = str_number(place, colon);
	gf->fits = place[colon] ? FITS_DIR : FITS_BROKER;
	if (gf->dir_broker >= 0)
		goal_form_check(gf, SET_SOURCES, gf->dir_broker, true);
	if (place[colon])
		str_printf(gf->dir, sizeof(gf->dir), "%s", place + colon + 1);
}

static enum goal_kind likely_goal(const struct goal_form *gf, const struct cluster *cl)
{
	const struct broker *br = cluster_broker_find(cl, gf->dir_broker);

	if (gf->fits == FITS_TOPICS)
		return GOAL_TO;
	if (!br)
		return GOAL_REBALANCE;
	const struct disk_dir *dir = disks_dir(br->disks, gf->dir);
	bool is_lost = !br->up || (dir && disk_dir_is_offline(dir));

	if (is_lost && gf->scope.n_replicas == 0)
		return GOAL_REPLACE_LOST;
	if (gf->fits == FITS_DIR)
		return GOAL_FREE;
	return br->replicas == 0 ? GOAL_REBALANCE : GOAL_DRAIN;
}

static void take_scope(struct console *co, const struct screen *sc)
{
	struct plan_form *form = &co->planner->form;
	struct goal_form *gf = &form->goal;

	gf->fits = FITS_TOPICS;
	if (sc->type->where & (IN_BROKERS | IN_BROKER | IN_DIRS | IN_DIR))
		take_place(gf, sc->view->arg ? sc->view->arg : screen_key(sc));
	if (sc->type->where == IN_TOPICS)
		take_topics(co, screen_key(sc));
	else if (sc->type->place)
		take_rows(co, gf->fits != FITS_TOPICS);
	gf->job = goal_job_of(likely_goal(gf, form->fa.cl), false);
	gf->may_add = form->ed && form->ed->plan->n > 0 &&
		form->progress.phase == PLAN_NOT_RUNNING && !plan_edit_source_error(form->ed);
}

const char *planner_reassign_obstacle(const struct console *co)
{
	bool has_rows = *screen_key(screens_top(&co->st)) || console_count_selected(co) > 0;

	if (!has_rows && (console_where(co) & (IN_TOPICS | IN_TOPIC | IN_MOVES)))
		return "No row to reassign. {Plan} to plan for all topics.";
	return NULL;
}

void planner_show_goal(struct console *co)
{
	co->planner->caller = NULL;
	planner_list_drafts(co);
	planner_goal_changed(co);
	tablewin_reset(&console_show(co, &goal_page)->tw);
	console_filter(co, "");
	if (!planner_go_to_field(co, BUTTON_CONTINUE) && !planner_go_to_field(co, BUTTON_RUN))
		planner_go_to_field(co, CHOICE_JOB);
}

void planner_enter(struct console *co, bool is_reassign)
{
	struct goal_form *gf = &co->planner->form.goal;

	planner_reset_goal(co);
	if (is_reassign)
		take_scope(co, screens_top(&co->st));
	bool is_one_partition = (console_where(co) & IN_TOPIC) && gf->scope.n_replicas == 1;

	if (is_one_partition)
		gf->job = goal_job_of(GOAL_KINDS, false);
	planner_show_goal(co);
	planner_go_to_field(co, CHOICE_JOB);
	if (is_one_partition)
		planner_review(co);
}
