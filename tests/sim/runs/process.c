/* SPDX-License-Identifier: Apache-2.0 */
/* A kafops process: the loop of app/runs around the real model, driver and gate, without files. */
#include <stdlib.h>

#include "core/change/intents.h"
#include "core/change/record.h"
#include "core/model/model.h"
#include "core/reassign/forecast.h"
#include "core/reassign/plan_check.h"
#include "core/reassign/plan_goal.h"
#include "tests/sim/runs/world.h"

enum { RESUME_MS = 10000, CLOSE_MS = 1800000 };

static struct process *other_of(const struct process *pr)
{
	return &pr->w->processes[pr->number % PROCESSES];
}

static struct run_facts facts_of(struct process *pr)
{
	struct process *other = other_of(pr);
	bool follows_other = other->is_finished && !pr->w->has_two_folders;

	model_set_clock(pr->md, (mono_ms){ pr->w->now });
	return (struct run_facts){ .cl = model_cluster(pr->md),
		.traffic = pr->w->group.traffic,
		.others = (const struct run *const *)&other->saved,
		.n_others = other->saved && !other->saved->ended_at.ms && !pr->w->has_two_folders,
		.throttled_until = follows_other ? other->saved->sent_at : (wall_ms){ 0 },
		.now = process_wall(pr->w),
		.mono = { pr->w->now } };
}

static struct command_facts gate_facts(void *ctx)
{
	struct process *pr = ctx;

	return (struct command_facts){
		.cl = model_cluster(pr->md), .po = &pr->policy, .now = process_wall(pr->w)
	};
}

static bool write_journal(void *ctx, const struct record *re, struct err *err)
{
	struct process *pr = ctx;

	if (pr->w->now < pr->no_journal_until)
		return err_set(err, ERR_IO, "No space left on device");
	if (re->phase == RECORD_INTENT && pr->w->defect != SKIPS_JOURNAL)
		pr->intent_id = re->id;
	return true;
}

static const struct intents *read_journal(void *ctx, struct err *err)
{
	static const struct intents no_deletions;

	return &no_deletions;
}

static void launch(struct process *pr)
{
	static const struct record_who who = {
		.login = "oncall", .host = "ops1", .version = "test"
	};

	trace(pr->w, "run %d: kafops starts", pr->number);
	pr->md = model_new();
	model_set_mode(pr->md, pr->w->is_polled ? MODE_BROKERS : MODE_ZOOKEEPER);
	policy_init(&pr->policy);
	pr->policy.operate = true;
	pr->port = (struct port_write){ .ctx = pr, .send = request_send };
	pr->gate = gate_new(&(struct gate_options){ .ctx = pr,
		.facts = gate_facts,
		.write = write_journal,
		.index = read_journal,
		.port = &pr->port,
		.who = &who,
		.seed = pr->w->random });
}

void process_kill(struct process *pr, int64_t downtime)
{
	if (!pr->md)
		return;
	requests_abandon(pr);
	gate_free(&pr->gate);
	driver_free(&pr->driver);
	run_free(&pr->run);
	run_saver_fini(&pr->saver);
	policy_fini(&pr->policy);
	model_free(&pr->md);
	EACH_BROKER (pr->w, id) {
		event_free(&pr->polls[id].answer);
		pr->polls[id] = (struct poll){ 0 };
	}
	for (int i = 0; i < CLUSTER_POLLS; i++)
		event_free(&pr->cluster_polls[i].answer);
	pr->is_sending = pr->is_connected = pr->is_leaving = false;
	pr->session = 0;
	pr->list_asked_at = 0;
	pr->starts_at = pr->w->now + downtime;
	pr->impaired_at = pr->w->now;
}

static void trace_changes(struct process *pr)
{
	const struct run *run = pr->run;

	for (size_t i = pr->saved->n_notes; i < run->n_notes; i++)
		trace(pr->w, "run %d: note: %s", pr->number, run->notes[i].text);
	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].state != pr->saved->parts[i].state)
			trace(pr->w, "run %d: %s:%d is %s", pr->number, run->parts[i].target.topic,
				run->parts[i].target.partition,
				part_state_names[run->parts[i].state]);
}

/* The runs here are small, so all of them append. A save that fails leaves half of its line. */
static bool write_file(struct process *pr)
{
	bool fails = pr->w->now < pr->no_file_until;
	SCOPED_STRBUF(text);
	enum run_save_kind kind = run_saver_next(&pr->saver, pr->run, 0, &text);

	if (kind == RUN_SAVE_CHANGES) {
		strbuf_putn(&pr->saved_text, text.s, fails ? text.len / 2 : text.len);
	} else if (!fails) {
		strbuf_clear(&pr->saved_text);
		strbuf_put(&pr->saved_text, text.s);
	}
	if (fails)
		run_saver_fini(&pr->saver);
	return !fails;
}

static void check_file(struct process *pr)
{
	SCOPED_STRBUF(wanted);
	SCOPED_STRBUF(saved);

	run_write(pr->run, &wanted);
	run_write(pr->saved, &saved);
	if (!str_same(wanted.s, saved.s))
		fail(pr->w, "saved: the run file differs from the run");
}

static bool save(struct process *pr)
{
	struct err err = { 0 };

	if (pr->saved && (pr->saved_gen == pr->run->gen || pr->w->defect == SAVES_ONCE))
		return true;
	pr->has_save_failed = !write_file(pr);
	if (pr->has_save_failed)
		return false;
	if (pr->saved)
		trace_changes(pr);
	run_free(&pr->saved);
	pr->saved = run_read(pr->saved_text.s, pr->saved_text.len, &err);
	pr->saved_gen = pr->run->gen;
	if (pr->saved)
		check_file(pr);
	else
		fail(pr->w, "saved: the run file can't be read: %s", err.text);
	return pr->saved != NULL;
}

/* The operator leaves out what another tool has changed before the start. */
static struct plan *plan_of(struct process *pr)
{
	struct plan *plan = plan_new();

	plan->goal = plan_goal_read(pr->number == 1 ? "drain 1" : NULL, plan->ar);
	EACH_PART (pr->w, pt) {
		const char *dirs[BROKERS];

		if (pt->owner != pr || pt->foreign_target.n || !pt->replicas.n)
			continue;
		for (size_t i = 0; i < pt->target.n; i++)
			dirs[i] = dir_paths[pt->target_dirs[pt->target.v[i]]];
		plan_set(plan,
			&(struct plan_entry){ .topic = pt->topic->name,
				.partition = pt->id,
				.replicas = pt->target.v,
				.n_replicas = (uint16_t)pt->target.n,
				.dirs = dirs });
	}
	return plan;
}

static bool trace_error(const struct plan_finding *finding, void *ctx)
{
	struct process *pr = ctx;

	if (finding->severity == SEVERITY_ERROR)
		trace(pr->w, "run %d: the check refuses: %s", pr->number, finding->text);
	return false;
}

/* NULL while the check finds an error. The operator accepts less protection, but no other harm. */
static struct run *new_run(struct process *pr)
{
	struct harms accepted = { 0 };
	struct plan_facts fa = {
		.cl = model_cluster(pr->md), .settings = pr->settings.plan, .confirmed = &accepted
	};
	struct run_settings settings = pr->settings;
	struct plan *plan = plan_of(pr);
	struct run *run = NULL;

	EACH_PART (pr->w, pt)
		harms_add(&accepted, HARM_LESS_PROTECTION, pt->topic->name);
	struct plan_check *check = plan_check_new(plan, &fa);

	settings.plan.parallel += pr->w->defect == IGNORES_PARALLEL;
	if (pr->w->defect == IGNORES_PACING)
		settings.plan.timetable = settings.plan.give_way = NULL;
	if (pr->w->defect == RAISES_THROTTLE)
		settings.plan.throttle += settings.plan.throttle / 5;
	if (!plan_check_totals(check).n_errors) {
		run = run_new(plan, fa.cl, &settings, process_wall(pr->w));
		pr->forecast_ms = forecast_of(check, pr->w->ar).seconds_max * SECOND;
		run->user = "oncall";
		run->host = "ops1";
	} else {
		plan_check_each(check, trace_error, pr);
	}
	plan_check_free(&check);
	harms_fini(&accepted);
	plan_free(&plan);
	return run;
}

static void open_run(struct process *pr)
{
	struct err err = { 0 };

	pr->run = pr->saved ? run_read(pr->saved_text.s, pr->saved_text.len, &err) : new_run(pr);
	pr->saved_gen = pr->run ? pr->run->gen : 0;
	if (!pr->run || !save(pr)) {
		process_kill(pr, RESUME_MS);
		return;
	}
	for (size_t i = 0; pr->w->defect == FORGETS_OLD_LEADER && i < pr->run->n_parts; i++)
		pr->run->parts[i].has_moved_leader = false;
	pr->driver = driver_new(pr->run);
	world_reach(pr->w, pr, AT_START);
	if (run_unidentified(pr->run, model_cluster(pr->md)))
		process_order(pr, (struct run_order){ .verb = ORDER_SAME_TOPICS });
	if (pr->run->mode == RUN_STOPPING)
		process_order(pr, (struct run_order){ .verb = ORDER_CONTINUE });
	if (pr->run->is_throttle_broken && pr->run->mode == RUN_ACTIVE) {
		pr->n_stops++;
		process_order(pr, (struct run_order){ .verb = ORDER_CONTINUE });
	}
}

bool process_order(struct process *pr, struct run_order order)
{
	struct err err = { 0 };
	struct run_facts fa;

	if (!pr->driver || pr->w->now < pr->no_file_until)
		return false;
	fa = facts_of(pr);
	pr->step_at = pr->w->now;
	if (driver_order(pr->driver, &fa, &order, &err))
		return save(pr);
	trace(pr->w, "run %d: order refused: %s", pr->number, err.text);
	return false;
}

static void await_outcome(struct process *pr)
{
	const struct change *cg = gate_change(pr->gate);
	struct run_facts fa = facts_of(pr);

	if (change_running(cg))
		gate_update(pr->gate, NULL);
	pr->is_sending = change_running(cg);
	if (pr->is_sending)
		return;
	if (cg->step == CHANGE_DONE) {
		driver_sent(pr->driver, &fa, cg->cm, cg->id, NULL);
		pr->step_at = pr->w->now;
	} else {
		const char *why = cg->refused ? cg->refused : "the cluster has changed";

		trace(pr->w, "run %d: the gate refuses %s: %s", pr->number, cg->cm->ops->name, why);
		driver_sent(pr->driver, &fa, cg->cm, 0, why);
	}
	gate_drop(pr->gate);
}

/* Brokers have logs of a deleted topic of the run. A known limit, see ../README. */
static bool has_orphans(const struct process *pr)
{
	EACH_PART (pr->w, pt)
		EACH_BROKER (pr->w, id)
			if (pt->owner == pr && !pt->replicas.n && pt->logs[id].dir)
				return true;
	return false;
}

/* The operator cancels copies into a full disk, ends a pause, and resumes a run that is open. */
static void attend(struct process *pr)
{
	const struct driver_status *status = driver_status(pr->driver);

	if (status->blocker)
		trace(pr->w, "run %d: blocked: %s", pr->number, status->blocker);
	if (pr->is_leaving) {
		if (status->is_settled) {
			pacing_check_left(pr);
			process_kill(pr, RESUME_MS);
		}
	} else if (pr->w->is_polled && pr->w->now > pr->w->last_fault_at + CLOSE_MS &&
		status->blocker && has_orphans(pr)) {
		process_order(pr, (struct run_order){ .verb = ORDER_CLOSE });
	} else if (status->phase >= DRIVER_SUBMITTED) {
		trace(pr->w, "run %d: kafops exits", pr->number);
		pr->is_finished = pr->run->ended_at.ms != 0;
		process_kill(pr, RESUME_MS);
	} else if (status->has_full_dir) {
		if (process_order(pr, (struct run_order){ .verb = ORDER_CANCEL_FULL }))
			pr->paused_until = 0;
	} else if (pr->run->mode == RUN_PAUSED && pr->w->now >= pr->paused_until) {
		process_order(pr, (struct run_order){ .verb = ORDER_CONTINUE });
	}
}

/* All other polls have a fixed pace here. */
static void hasten_sizes(struct process *pr, const struct run_facts *fa)
{
	struct need_list needs = { 0 };

	driver_add_needs(pr->driver, fa, &needs);
	for (size_t i = 0; i < needs.n; i++) {
		pr->sizes_from = mono_latest(pr->sizes_from, needs.v[i].sizes_from);
		pr->settings_from = mono_latest(pr->settings_from, needs.v[i].settings_from);
	}
	need_list_fini(&needs);
}

static void step(struct process *pr)
{
	struct run_facts fa = facts_of(pr);
	struct command *cm = driver_step(pr->driver, &fa);

	hasten_sizes(pr, &fa);
	if (!save(pr)) {
		if (cm)
			driver_sent(pr->driver, &fa, cm, 0, "can't save the run file");
		command_free(&cm);
	} else if (cm) {
		gate_begin(pr->gate, cm);
		if (gate_accept(pr->gate) == GATE_OK)
			gate_confirm(pr->gate, NULL, NULL);
		await_outcome(pr);
	} else {
		attend(pr);
	}
}

/* The runs folder stays locked until a change of throttles is answered. */
static bool holds_folder_lock(const struct process *pr)
{
	return !pr->w->has_two_folders && pr->is_sending &&
		gate_change(pr->gate)->cm->ops->api == REQUEST_ALTER_CONFIGS;
}

void process_tick(struct process *pr)
{
	struct world *w = pr->w;

	if (pr->is_finished || w->now < pr->starts_at)
		return;
	if (pr->awaits_other && !other_of(pr)->is_finished)
		return;
	if (!pr->md)
		launch(pr);
	if (!facts_deliver(pr) && w->now < pr->step_at)
		return;
	model_changes_clear(pr->md);
	if (!fact_is_known(&model_cluster(pr->md)->asked_fact) || holds_folder_lock(other_of(pr))) {
		pr->step_at = w->now;
		return;
	}
	pr->step_at = pr->driver ? w->now + SECOND : w->now;
	if (!pr->driver)
		open_run(pr);
	else if (pr->is_sending)
		await_outcome(pr);
	else if (!pr->has_save_failed || save(pr))
		step(pr);
}
