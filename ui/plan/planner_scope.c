/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the menu of goals. After R, limits it to the selection and proposes a goal. */
#include <string.h>

#include "core/pattern/pattern.h"
#include "planner_parts.h"
#include "view/text/disk_text.h"

static void take_topics(struct console *co, const char *cursor)
{
	size_t n;
	struct choice_mark *marks = choice_list(co->marks, &n);
	const char **names = arena_alloc(co->key_ar, (n + 1) * sizeof(*names));

	names[0] = cursor;
	for (size_t i = 0; i < n; i++)
		names[i] = marks[i].name;
	strset_fill(&co->planner->form.scope.topics, names, n > 0 ? n : *cursor != '\0');
	mem_free(&marks);
}

void planner_scope_replicas(struct console *co, const struct replica_name *replicas, size_t n)
{
	struct plan_scope *scope = &co->planner->form.scope;
	const char **names = arena_alloc(co->key_ar, (n + 1) * sizeof(*names));

	for (size_t i = 0; i < n; i++)
		names[i] = replicas[i].topic;
	strset_fill(&scope->topics, names, n);
	scope->replicas = mem_array(n + 1, sizeof(*scope->replicas));
	scope->n_replicas = n;
	for (size_t i = 0; i < n; i++) {
		scope->replicas[i] = replicas[i];
		scope->replicas[i].topic = *strset_find(&scope->topics, names[i]);
	}
}

static void take_rows(struct console *co, bool are_replicas)
{
	struct row_places rows = console_selection(co);
	struct replica_name *replicas = arena_alloc(co->key_ar, (rows.n + 1) * sizeof(*replicas));

	for (size_t i = 0; i < rows.n; i++)
		replicas[i] = (struct replica_name){ rows.v[i].topic, rows.v[i].partition,
			are_replicas ? rows.v[i].broker : BROKER_NONE };
	planner_scope_replicas(co, replicas, rows.n);
}

static enum goal_kind likely_goal(const struct cluster *cl, const char *origin)
{
	size_t colon = strcspn(origin, ":");
	const struct broker *br = cluster_broker_find(cl, str_number(origin, colon));
	const struct disk_dir *dir =
		br && origin[colon] ? disks_dir(br->disks, origin + colon + 1) : NULL;

	if (!br)
		return GOAL_REBALANCE;
	if (!br->up || (dir && disk_dir_is_offline(dir)))
		return GOAL_REPLACE_LOST;
	if (origin[colon])
		return GOAL_FREE;
	return br->replicas == 0 ? GOAL_REBALANCE : GOAL_DRAIN;
}

/* Returns the menu's row that fits best, or NULL if the screen has nothing to reassign. */
static const char *take_scope(struct console *co, const struct screen *sc)
{
	struct plan_scope *scope = &co->planner->form.scope;
	uint64_t where = sc->type->where;

	if (where & (IN_BROKERS | IN_BROKER | IN_DIRS | IN_DIR))
		str_printf(scope->origin, sizeof(scope->origin), "%s",
			sc->view->arg ? sc->view->arg : screen_key(sc));
	if (where == IN_TOPICS)
		take_topics(co, screen_key(sc));
	else if (sc->type->place)
		take_rows(co, scope->origin[0]);
	if (where & (IN_TOPICS | IN_TOPIC | IN_MOVES))
		return scope->topics.n > 0 ? goal_name(GOAL_TO) : NULL;
	if (scope->n_replicas > 0)
		return PLAN_ROW_REPLICAS;
	return goal_name(likely_goal(session_cluster(co->ss), scope->origin));
}

const char *planner_reassign_obstacle(const struct console *co)
{
	bool has_rows = *screen_key(screens_top(&co->st)) || console_count_selected(co) > 0;

	if (!has_rows && (console_where(co) & (IN_TOPICS | IN_TOPIC | IN_MOVES)))
		return "No row to reassign. {Plan} to plan for all topics.";
	return NULL;
}

void planner_enter(struct console *co, bool is_reassign)
{
	struct plan_ui *pl = co->planner;
	const struct screen *sc = screens_top(&co->st);
	const char *row;

	plan_scope_fini(&pl->form.scope);
	pl->is_reassign = is_reassign;
	pl->adds = false;
	pl->caller = NULL;
	row = is_reassign ? take_scope(co, sc) : NULL;
	if (is_reassign && !row) {
		console_say(co, false,
			"No %s to reassign. Change the filter, or press 7 to plan for all topics.",
			sc->type->where == IN_TOPICS ? "topic" : "partition");
		return;
	}
	planner_list_drafts(co);
	console_show(co, &goal_page);
	console_filter(co, "");
	tablewin_reset(&screens_top(&co->st)->tw);
	if (row || !*screen_key(screens_top(&co->st))) /* the first row may be blank */
		console_move_to(co, row ? row : goal_name(GOAL_REBALANCE));
}

bool planner_can_add(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;

	return co->planner->is_reassign && form->ed && form->ed->plan->n > 0 &&
		form->progress.phase == PLAN_NOT_RUNNING;
}

static bool match_topics(struct console *co, struct pattern *pattern, struct err *err)
{
	const struct cluster *cl = session_cluster(co->ss);
	const char **names = arena_alloc(co->key_ar, (cl->n_topics + 1) * sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++) {
		enum pattern_match match = pattern_test(pattern, cl->topics[i]->name, err);

		if (match == PATTERN_GAVE_UP)
			return false;
		if (match == PATTERN_YES)
			names[n++] = cl->topics[i]->name;
	}
	strset_fill(&co->planner->form.scope.topics, names, n);
	return n > 0 || err_set(err, ERR_NOT_FOUND, "No topic matches. Tab completes a name.");
}

bool planner_scope_topics(struct console *co, const char *text, struct err *err)
{
	/* As a pattern, "a.b" would also match "a_b". */
	if (cluster_topic_find(session_cluster(co->ss), text)) {
		strset_fill(&co->planner->form.scope.topics, &text, 1);
		return true;
	}
	struct pattern *pattern = pattern_new(text, err);
	bool is_ok = pattern && match_topics(co, pattern, err);

	pattern_free(&pattern);
	return is_ok;
}
