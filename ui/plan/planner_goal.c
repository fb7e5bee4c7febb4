/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the result of the page Goal up to date, and opens its plan. */
#include "core/rates/rates.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"

enum { SIZES_MAX_AGE_MS = 10 * 60 * 1000 };
/* A cluster that keeps changing is planned again after a pause that grows with its size. */
enum { REFRESH_MS = 1000, PARTITIONS_PER_MS = 20 };

/* ---- waiting for facts ---- */

/* A report from before a topic was created or extended lacks its sizes. */
static mono_ms oldest_useful_report(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	wall_ms now = session_now(co->ss), since = { now.ms - SIZES_MAX_AGE_MS };

	for (size_t i = 0; i < cl->n_topics; i++)
		since = wall_latest(since, cl->topics[i]->changed);
	return (mono_ms){ session_mono(co->ss).ms - dur_longer(now.ms - since.ms, 0) };
}

static bool lacks_sizes(const struct console *co, const struct broker *br)
{
	mono_ms since = mono_latest(co->planner->planning.sizes_since, co->runs->sizes_from);

	if (!br->up || br->disks_fact.know == KNOW_UNREADABLE)
		return false;
	return !br->disks ||
		(!session_replay(co->ss).is_replay && br->disks_fact.seen.ms < since.ms);
}

static const char *missing_sizes(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	struct ids late = { 0 };
	const char *text = NULL;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (lacks_sizes(co, cl->brokers[i]))
			ids_push(&late, cl->brokers[i]->id);
	if (late.n > 0)
		text = arena_printf(co->ar,
			"Waiting for sizes from broker%s %s. Enter%s plans now.",
			late.n > 1 ? "s" : "", ids_listed(&late, 3, co->ar),
			co->planner->planning.is_awaited ? "" : " twice");
	ids_fini(&late);
	return text;
}

/* A broker that doesn't report would keep the sample from ever being complete. */
static const char *missing_sample(const struct console *co)
{
	const struct plan_ui *pl = co->planner;
	dur_ms left =
		SAMPLE_DEFAULT_MS - mono_since(session_mono(co->ss), pl->planning.measured_since);

	if (session_replay(co->ss).paused) /* no time passes */
		return NULL;
	if (left <= -SAMPLE_DEFAULT_MS ||
		rates_sample_time(pl->form.fa.cl) >= SAMPLE_DEFAULT_MS - 2000)
		return NULL;
	if (left <= 0)
		return "Measuring the traffic.";
	return arena_printf(co->ar, "Measuring the traffic for another %s.", UNITS_DUR(left + 999));
}

/* What the goal is waiting for, or NULL. */
static const char *missing_facts(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	const struct goal_job *job = co->planner->form.goal.job;

	if (!cluster_was_read(cl))
		return "kafops is still reading the cluster.";
	if (co->planner->planning.skips_waiting || job->kind == GOAL_KINDS)
		return NULL;
	if (cluster_is_stale(cl))
		return arena_printf(co->ar,
			"Waiting for %s, because the assignment may have changed.",
			behaviour_of(cl)->origin);
	if (job->by_traffic)
		return missing_sample(co);
	return goal_only_reorders(job->kind) ? NULL : missing_sizes(co);
}

static void follow_facts(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct goal_form *gf = &pl->form.goal;

	if (gf->job->by_traffic && !pl->form.is_measuring) {
		pl->planning.measured_since = session_mono(co->ss);
		if (!session_replay(co->ss).is_replay)
			model_restart_sample(session_model(co->ss));
	}
	pl->form.is_measuring = gf->job->by_traffic;
	if (pl->planning.sizes_since.ms == 0)
		pl->planning.sizes_since = oldest_useful_report(co);
	const char *missing = missing_facts(co);

	str_printf(gf->waiting, sizeof(gf->waiting), "%s", missing ? missing : "");
}

/* ---- the result ---- */

struct goal_request {
	const struct world_facts *world;
	struct goal goal;
};

static void write_result(const void *ctx, struct strbuf *out)
{
	const struct goal_request *request = ctx;

	goal_result_write(request->world, &request->goal, out);
}

static void outdate_result(struct plan_ui *pl)
{
	background_free(&pl->planning.job);
	pl->planning.holds_keys = false;
	pl->form.goal.is_outdated = true;
}

/* The planner starts with the next frame, so that a burst of keys costs one plan. */
void planner_goal_changed(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct goal goal;

	outdate_result(pl);
	pl->planning.skips_waiting = false;
	goal_form_read(&pl->form.goal, pl->form.fa.cl, &goal, co->ar);
}

static bool can_plan(const struct goal_form *gf)
{
	return !gf->lack.code && !gf->waiting[0] && gf->job->kind != GOAL_KINDS;
}

static void start_planning(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct goal_form *gf = &pl->form.goal;
	struct goal_request request = { .world = &co->world.facts };
	struct arena *ar = arena_new(0);

	/* Reading matches every topic, and planner_goal_changed has read each edit. */
	if (gf->is_stale || can_plan(gf))
		goal_form_read(gf, pl->form.fa.cl, &request.goal, ar);
	gf->is_stale = false;
	if (can_plan(gf)) {
		pl->planning.job = background_start(write_result, &request);
	} else {
		strbuf_fini(&gf->result);
		gf->is_outdated = true;
	}
	arena_free(&ar);
}

static void take_result(struct plan_ui *pl)
{
	struct goal_form *gf = &pl->form.goal;
	struct strbuf *result = background_wait(pl->planning.job);

	strbuf_fini(&gf->result);
	if (result) {
		gf->result = *result;
		strbuf_init(result);
	} else {
		err_set(&gf->lack, ERR_LIMIT,
			"The planner ended without a plan. Check the free memory.");
		gf->lacking = CHOICE_JOB;
	}
	gf->is_outdated = false;
	pl->planning.holds_keys = false;
	background_free(&pl->planning.job);
	pl->planning.next_refresh.ms = term_now().ms + REFRESH_MS +
		(dur_ms)pl->form.fa.cl->n_partitions / PARTITIONS_PER_MS;
}

/* ---- opening the plan ---- */

bool planner_go_to_field(struct console *co, int id)
{
	struct screen *sc = screens_top(&co->st);
	const struct form_field *first = NULL;

	screen_requery(sc, session_now(co->ss));
	for (const struct form_field *field = sc->view->form_fields; field; field = field->next)
		if (field->id == id)
			first = field;
	if (!first)
		return false;
	int x = first->x;

	console_move_to(co, arena_strdup(co->ar, first->key));
	console_form_click(co, x);
	return true;
}

/* Selects the rows that were selected where R was pressed, so that an edit applies to all. */
static void edit_by_hand(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	const struct plan_scope *scope = &form->goal.scope;

	if (form->goal.adds) {
		strset_fini(&form->topics);
		planner_show_rows(co);
	} else {
		planner_begin(co, plan_editor_new(plan_new(), &form->fa), "by-hand", NULL);
	}
	form->goal.may_add = form->goal.adds = false;
	form->shows_all = true;
	form->rows_gen++;
	map_clear(form->selected, NULL);
	for (size_t i = 0; i < scope->n_replicas && !form->goal.ignores_scope; i++) {
		struct plan_key row = { scope->replicas[i].topic, scope->replicas[i].partition };
		const char *key = plan_key_text(row, co->key_ar);

		if (scope->n_replicas > 1)
			map_set(form->selected, key, form->selected);
		if (i == 0)
			console_move_to(co, key);
	}
}

static void begin_added(struct console *co, struct plan_editor *ed)
{
	struct plan_form *form = &co->planner->form;
	const char *before = str_counted(co->key_ar, form->ed->plan->n, "partition");
	bool was_saved = form->is_saved;

	planner_hand_on_choices(form->ed, ed);
	planner_reset_goal(co);
	planner_begin(co, ed, arena_strdup(co->key_ar, form->name), NULL);
	if (plan_has_kind(ed->plan, "nothing-added")) {
		console_say(co, true, "The new goal adds nothing. The plan still has %s.", before);
		return;
	}
	console_say(co, false, "Added to the plan, which had %s.%s", before,
		was_saved || form->draft_error.code ? "" : " A draft keeps that state.");
}

static void open_result(struct console *co, const struct goal_result *result)
{
	struct plan_ui *pl = co->planner;
	struct goal_form *gf = &pl->form.goal;

	pl->planning.is_awaited = false;
	if (result->has_failed) {
		console_say(co, true, "%s", result->findings[0].text);
		return;
	}
	struct plan_editor *ed = goal_result_open(gf, &pl->form.fa);

	if (gf->adds) {
		begin_added(co, ed);
		return;
	}
	gf->may_add = false;
	if (gf->has_made_plan && !gf->drops_pins)
		planner_begin_again(co, ed);
	else
		planner_begin(co, ed, ed->plan->goal.title, NULL);
	if (pl->caller)
		planner_open_start(co);
}

void planner_goal_suspend(struct console *co)
{
	struct plan_ui *pl = co->planner;

	outdate_result(pl);
	strbuf_fini(&pl->form.goal.result);
	pl->planning = (struct planning){ .job = NULL };
	pl->form.goal.is_stale = true;
	pl->form.is_measuring = false;
}

bool planner_goal_update(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct goal_form *gf = &pl->form.goal;

	if (screens_main(&co->st)->type != &goal_page) {
		planner_goal_suspend(co);
		return false;
	}
	follow_facts(co);
	if (pl->planning.job && background_is_done(pl->planning.job))
		take_result(pl);
	if (gf->waiting[0])
		outdate_result(pl);
	bool may_refresh =
		session_replay(co->ss).paused || term_now().ms >= pl->planning.next_refresh.ms;
	const struct goal_result *result = gf->is_outdated ? NULL : goal_result_of(gf);

	if (pl->planning.is_awaited && result)
		open_result(co, result);
	else if (!pl->planning.job && (gf->is_outdated || (gf->is_stale && may_refresh)))
		start_planning(co);
	return pl->planning.job != NULL;
}

bool planner_catch_up(struct console *co)
{
	struct plan_ui *pl = co->planner;

	if (!pl->planning.holds_keys)
		return false;
	take_result(pl);
	planner_goal_update(co);
	console_form_follow(co);
	planner_follow_cursor(co);
	return true;
}

void planner_review(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct goal_form *gf = &pl->form.goal;

	if (gf->lack.code) {
		planner_go_to_field(co, (int)gf->lacking);
		console_say(co, false, "The goal is incomplete.");
		return;
	}
	if (!gf->adds && !planner_may_drop(co))
		return;
	if (gf->job->kind == GOAL_KINDS) {
		edit_by_hand(co);
		return;
	}
	pl->planning.skips_waiting |= pl->planning.is_awaited;
	pl->planning.is_awaited = true;
	follow_facts(co);
	/* A small cluster is planned again with the latest facts, and its plan opens soon. */
	bool is_small = pl->form.fa.cl->n_partitions <= LARGE_PLAN;

	if (is_small && gf->is_stale)
		outdate_result(pl);
	planner_goal_update(co);
	pl->planning.holds_keys = is_small && pl->planning.is_awaited && pl->planning.job;
	if (pl->planning.is_awaited && !pl->planning.holds_keys)
		console_say(co, false, "The plan opens when it is ready.%s",
			gf->waiting[0] ? " Press Enter to plan now, with less exact facts." : "");
}
