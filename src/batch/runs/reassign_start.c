/* SPDX-License-Identifier: Apache-2.0 */
/* Checks a plan file or the inverse of a run, and with --execute runs it. */
#include "core/reassign/forecast.h"
#include "reassign.h"
#include "view/runs/run_report.h"

/* Returns the run, or NULL if the plan has errors or changes nothing. */
static struct run *check(struct reassign *re)
{
	const struct options *opt = re->opt;
	struct plan_request *rq = re->job->plan;
	struct run_settings settings = { .plan = rq->facts.settings,
		.no_wait = opt->no_wait,
		.no_elect = opt->no_elect,
		.preserves_throttles = opt->preserves_throttles };
	struct plan_totals totals = plan_check_totals(rq->ck);
	struct run_facts fa = runner_facts(re->runner);
	size_t n_findings = re->plan->n_findings;
	struct run *run;

	if (plan_has_other_errors(rq->ck) || totals.n_changed == 0)
		return NULL;
	if (opt->plan.within > 0) {
		struct forecast fc = forecast_of(rq->ck, re->ar);

		settings.plan.throttle = fc.throttle;
		if (fc.bytes < 0)
			plan_report(re->plan, NULL, SEVERITY_ERROR, "within-unknown",
				"Some sizes are unknown, so --within can't choose a throttle. Use "
				"--throttle RATE.");
	}
	run = run_new(re->plan, fa.cl, &settings, fa.now);
	run_note_accepted_loss(run, rq->ck, fa.now);
	run_check_start(re->plan, run, &fa, opt->additional);
	if (re->plan->n_findings > n_findings) { /* a check reads them only when it is made */
		plan_check_free(&rq->ck);
		rq->ck = plan_check_new(re->plan, &rq->facts);
	}
	if (plan_check_totals(rq->ck).n_errors > 0)
		run_free(&run);
	return run;
}

static bool take_error(const struct plan_finding *finding, void *ctx)
{
	struct reassign *re = ctx;

	re->rows[re->n_rows - 1].error = arena_strdup(re->ar, finding->text);
	return false;
}

static void show_plan(struct reassign *re, bool is_refused)
{
	const struct plan_check *ck = re->job->plan->ck;

	re->shows_plan = true;
	re->job->table_fields = cmd_plan.table_fields;
	for (size_t i = 0; i < re->plan->n; i++) {
		struct plan_effect effect = plan_check_effect(ck, i);
		struct reassign_row *row =
			reassign_add(re, &re->plan->v[i], is_refused ? PART_REFUSED : PART_WAITING);

		if (effect.severity == SEVERITY_ERROR)
			plan_check_entry(ck, i, take_error, re);
		else if (effect.change == PLAN_NONE)
			row->state = PART_DONE;
	}
	plan_print_select(re->job);
}

/* With Kafka's tool, people repeat --execute to change the throttle. */
static void note_owner(struct reassign *re)
{
	const struct run_entry *owner = plan_owner(runner_list(re->runner), re->plan);

	if (owner && owner->held == HELD_BY_OTHER)
		batch_note(re->job,
			"A run already moves partitions of this plan. To change its "
			"throttle: %s --throttle RATE",
			reassign_command(re, "--control", owner));
	else if (owner)
		batch_note(re->job,
			"An interrupted run has partitions of this plan. To resume it: %s",
			reassign_command(re, "--resume", owner));
}

/* The options for the rates that come from the plan file, so that a printed command shows them. */
static const char *saved_throttles(struct reassign *re)
{
	const struct plan_settings *used = &re->job->plan->facts.settings, *given = &re->opt->plan;
	const char *text = "";

	if (used->throttle != given->throttle)
		text = arena_printf(re->ar, " --throttle %lld", (long long)used->throttle);
	if (used->dir_throttle != given->dir_throttle)
		text = arena_printf(re->ar, "%s --replica-alter-log-dirs-throttle %lld", text,
			(long long)used->dir_throttle);
	return text;
}

static void note_consent(struct reassign *re, int64_t count)
{
	const struct plan_check *ck = re->job->plan->ck;
	struct harms harms = { 0 };

	for (enum harm harm = 0; harm < HARMS; harm++)
		if (plan_lacks_consent(ck, harm))
			plan_add_harms(ck, harm, &harms);
	const char *consent = plan_consent_options(re->job, &harms);

	batch_note(re->job, "To accept that and run this plan,%s%s%s",
		reassign_missing_options(re, count), saved_throttles(re), consent);
	harms_fini(&harms);
}

static int confirm(struct reassign *re)
{
	struct plan_totals totals = plan_check_totals(re->job->plan->ck);
	int64_t expected = re->opt->expect_partitions;
	int64_t count = re->opt->value[OPT_UNDO] ? -1 : (int64_t)totals.n_changed;
	bool is_within_maximum = re->opt->value[OPT_CANCEL] && (size_t)expected > totals.n_changed;
	bool is_as_expected =
		expected < 0 || (size_t)expected == totals.n_changed || is_within_maximum;

	if (totals.n_errors > 0) {
		re->job->is_refused = true;
		note_owner(re);
		if (is_as_expected && !plan_has_other_errors(re->job->plan->ck))
			note_consent(re, count);
		return reassign_refuse(
			re, "the check found %s.", str_counted(re->ar, totals.n_errors, "error"));
	}
	if (!is_as_expected)
		return reassign_refuse(re, "--expect-partitions is %lld, but %s would change.",
			(long long)expected, str_counted(re->ar, totals.n_changed, "partition"));
	if (totals.n_changed == 0)
		batch_note(re->job, "Nothing to do: all partitions are already as planned.");
	else if (!re->opt->execute)
		reassign_note_dry_run(re, "run this plan", count, saved_throttles(re));
	return EXIT_DONE;
}

int reassign_start(struct reassign *re)
{
	struct err err = { 0 };
	struct run *run;
	int status;

	if (!plan_request_check(re->job->plan, re->job))
		return EXIT_SOME_FAILED;
	run = check(re);
	status = confirm(re);
	if (run && status == EXIT_DONE && re->opt->execute) {
		const struct run_entry *entry = runner_start(re->runner, run, &err);

		if (entry) {
			reassign_keep_check(re);
			batch_say(arena_printf(
				re->ar, "Run %s is saved in %s", entry->id, entry->path));
			return reassign_follow(re, arena_strdup(re->ar, entry->id));
		}
		status = reassign_fail(re, &err);
	} else {
		run_free(&run);
	}
	show_plan(re, status != EXIT_DONE);
	return status;
}

int reassign_use_file(struct reassign *re)
{
	bool is_repeat = !re->job->is_refused && reassign_repeats_others(re);

	if (is_repeat && reassign_may_only_throttle(re->opt))
		return reassign_throttle(re);
	if (is_repeat)
		batch_note(re->job,
			"Another tool already makes these moves. To change their throttle, add "
			"--additional, and --throttle RATE or --replica-alter-log-dirs-throttle "
			"RATE.");
	if (re->opt->execute && re->opt->expect_partitions < 0) {
		batch_warn(re->job, TEXT_NEEDS_COUNT);
		return EXIT_USAGE;
	}
	return reassign_start(re);
}

int reassign_undo(struct reassign *re)
{
	const struct run_entry *entry = reassign_find(re, re->opt->run);

	if (!entry)
		return EXIT_FAILED;
	if (run_entry_is_open(entry))
		return reassign_refuse(re,
			"run %s is still open. Left: %s. Finish, cancel or close it, then undo it.",
			entry->id, run_left_text(entry->run, re->job->cl, re->ar));
	plan_free(&re->plan);
	re->plan = re->job->plan->plan = run_inverse(entry->run, re->job->cl);
	return reassign_start(re);
}
