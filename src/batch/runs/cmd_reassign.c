/* SPDX-License-Identifier: Apache-2.0 */
/* kafops reassign: chooses the mode, and checks its options and the cluster's identity. */
#include <stdarg.h>
#include <string.h>

#include "core/change/address_map.h"
#include "core/change/unsent.h"
#include "reassign.h"
#include "view/runs/run_report.h"

enum mode_id { VERIFY, LIST, RUNS, REPORT, RESUME, CONTROL, CANCEL, UNDO, START, MODES };

static const struct reassign_mode {
	enum option_id option;
	int (*run)(struct reassign *re);
} modes[MODES] = {
	[VERIFY] = { OPT_VERIFY, reassign_verify },
	[LIST] = { OPT_LIST, reassign_list },
	[RUNS] = { OPT_RUNS, reassign_list_runs },
	[REPORT] = { OPT_REPORT, reassign_report },
	[RESUME] = { OPT_RESUME, reassign_resume },
	[CONTROL] = { OPT_CONTROL, reassign_control },
	[CANCEL] = { OPT_CANCEL, reassign_cancel },
	[UNDO] = { OPT_UNDO, reassign_undo },
	[START] = { OPT_PLAN_FILE, reassign_use_file },
};

/* Sets of modes. */
enum {
	STARTING = 1U << START | 1U << UNDO,
	STEERING = 1U << RESUME | 1U << CONTROL,
	CHANGING = STARTING | STEERING | 1U << CANCEL,
	WITH_FILE = 1U << START | 1U << VERIFY | 1U << CANCEL,
};

/* No mode ignores an option silently. */
static const struct {
	enum option_id option;
	unsigned modes;
} limited[] = {
	{ OPT_EXECUTE, CHANGING },
	{ OPT_FOR, CHANGING },
	{ OPT_PLAN_FILE, WITH_FILE },
	{ OPT_USE, WITH_FILE },
	{ OPT_EXPECT_PARTITIONS, STARTING | 1U << CANCEL },
	{ OPT_THROTTLE, STARTING | STEERING },
	{ OPT_DIR_THROTTLE, STARTING | STEERING },
	{ OPT_TIMETABLE, STARTING | STEERING },
	{ OPT_GIVE_WAY, STARTING | STEERING },
	{ OPT_PRESERVE_THROTTLES, STARTING | WITH_FILE },
	{ OPT_WITHIN, STARTING },
	{ OPT_PARALLEL, STARTING },
	{ OPT_ADDITIONAL, STARTING | 1U << RESUME },
	{ OPT_REUSE_OLD_COPIES, STARTING | 1U << RESUME },
	{ OPT_ACCEPT, STARTING },
	{ OPT_NO_ELECT, STARTING },
	{ OPT_NO_WAIT, STARTING },
	{ OPT_DETACH, STARTING | 1U << RESUME },
	{ OPT_ANY_LOG_DIR, STARTING | 1U << REPORT },
	{ OPT_LOG_DIR_SIZE, STARTING },
	{ OPT_MAX_FILL, STARTING },
	{ OPT_CONTINUE, STEERING },
	{ OPT_SAME_TOPICS, 1U << RESUME },
	{ OPT_PAUSE, 1U << CONTROL },
	{ OPT_STOP, 1U << CONTROL },
	{ OPT_CLOSE, 1U << CONTROL },
};

static bool find_mode(const struct options *opt, enum mode_id *mode, struct err *err)
{
	*mode = START;
	for (enum mode_id i = 0; i < START; i++) {
		if (!opt->value[modes[i].option])
			continue;
		if (*mode != START)
			return err_set(err, ERR_USAGE, "use either %s or %s",
				opt->set_by[modes[*mode].option], opt->set_by[modes[i].option]);
		*mode = i;
	}
	if (*mode == START && (opt->pauses || opt->continues || opt->stops || opt->closes))
		return err_set(err, ERR_USAGE,
			"which run? Add --control RUN. To list the runs, use --runs");
	return *mode != START || opt->plan_file ||
		err_set(err, ERR_USAGE,
			"which plan? Write --reassignment-json-file FILE, or one of --list, "
			"--runs, --report, --resume, --control, --cancel or --undo. To make a "
			"plan, use kafops plan");
}

static const char *usage_error(const struct options *opt, enum mode_id mode)
{
	int n_verbs = opt->pauses + opt->continues + opt->stops + opt->closes;

	if (!opt->plan_file && (mode == VERIFY || opt->use != PLAN_USE_NONE))
		return "which plan? Add --reassignment-json-file FILE";
	if (mode == CANCEL && opt->run && opt->plan_file)
		return "use either --cancel RUN or --cancel --reassignment-json-file FILE";
	if (opt->detaches && (opt->no_wait || opt->value[OPT_FOR]))
		return "--detach drives the run to its end, so it doesn't work with --no-wait or "
		       "--for";
	if (opt->detaches && launcher_ends_with_us())
		return "kafops is the container's first process, so a detached run would end with "
		       "it. Remove --detach";
	if (n_verbs > 1)
		return "use only one of --pause, --continue, --stop and --close";
	if (mode == CONTROL && n_verbs == 0 && !opt->value[OPT_THROTTLE] &&
		!opt->value[OPT_DIR_THROTTLE] && !opt->value[OPT_TIMETABLE] &&
		!opt->value[OPT_GIVE_WAY])
		return "--control needs --throttle RATE, --replica-alter-log-dirs-throttle RATE, "
		       "--timetable, --give-way, --pause, --continue, --stop or --close";
	if (opt->output == OUTPUT_PLAN &&
		(opt->execute || (mode != REPORT && mode != UNDO && mode != START)))
		return "--output plan prints the plan of --report RUN or --undo RUN, without "
		       "--execute";
	if (mode == REPORT && opt->any_log_dir && opt->output != OUTPUT_PLAN)
		return "with --report, --any-log-dir needs --output plan";
	bool needs_count = mode == START ? !reassign_may_only_throttle(opt)
					 : mode == CANCEL && !opt->plan_file && !opt->run;

	if (opt->execute && opt->expect_partitions < 0 && needs_count)
		return TEXT_NEEDS_COUNT;
	return NULL;
}

static bool check_usage(const struct options *opt, enum mode_id mode, struct err *err)
{
	const char *error = usage_error(opt, mode);

	for (size_t i = 0; i < sizeof(limited) / sizeof(*limited); i++) {
		enum option_id id = limited[i].option;

		if (opt->value[id] && opt->origin[id] == BY_OPTION &&
			!(limited[i].modes & 1U << mode))
			return err_set(err, ERR_USAGE, "%s doesn't work with %s", opt->set_by[id],
				opt->set_by[modes[mode].option]);
	}
	return !error || err_set(err, ERR_USAGE, "%s", error);
}

static bool prepare(struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	struct reassign re = { .job = job, .opt = opt, .is_nohup = exit_obey_nohup() };
	enum mode_id mode;

	if (!find_mode(opt, &mode, err) || !check_usage(opt, mode, err))
		return false;
	job->plan = opt->plan_file
		? plan_request_new(opt, err)
		: mem_dup(&(struct plan_request){ .plan = plan_new() }, sizeof(*job->plan));
	if (!job->plan)
		return false;
	re.mode = &modes[mode];
	re.plan = job->plan->plan;
	re.ar = arena_new(0);
	strbuf_init(&re.rest.text);
	strbuf_init(&re.rest.messages);
	job->is_refused = plan_has_error(re.plan);
	job->reassign = mem_dup(&re, sizeof(re));
	if (mode != RUNS)
		reassign_stream_init(job->reassign);
	return true;
}

static void release(struct batch_job *job)
{
	struct reassign *re = job->reassign;

	if (!re)
		return;
	strbuf_fini(&re->rest.text);
	strbuf_fini(&re->rest.messages);
	arena_free(&re->ar);
	mem_free(&re->rows);
	mem_free(&job->reassign);
	plan_request_free(&job->plan);
}

int reassign_refuse(struct reassign *re, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	batch_warn(re->job, "%s", UNSENT(.reason = arena_vprintf(re->ar, fmt, ap)));
	va_end(ap);
	return EXIT_REFUSED;
}

int reassign_fail(struct reassign *re, const struct err *err)
{
	batch_warn(re->job, "%s", err->text);
	return err->code == ERR_REFUSED ? EXIT_REFUSED : EXIT_FAILED;
}

const struct run_entry *reassign_find(struct reassign *re, const char *name)
{
	struct err err = { 0 };
	const struct run_entry *entry = runner_find(re->runner, name, &err);

	if (entry && entry->run)
		return entry;
	batch_fail(re->job, entry ? entry->error : err.text);
	re->job->is_refused = err.code == ERR_REFUSED;
	return NULL;
}

const char *reassign_command(struct reassign *re, const char *option, const struct run_entry *entry)
{
	return run_command(entry, runner_options(re->opt, re->ar),
		arena_printf(re->ar, "--operate --execute %s", option), re->ar);
}

const char *reassign_other_command(struct reassign *re, const char *words)
{
	struct run_options options = runner_options(re->opt, re->ar);

	return arena_printf(re->ar, "kafops %s%s%s", words, options.cluster, options.folder);
}

const char *reassign_missing_options(struct reassign *re, int64_t count)
{
	const struct options *opt = re->opt;
	SCOPED_STRBUF(text);

	if (opt->read_only)
		strbuf_put(&text, " remove --read-only, and");
	strbuf_put(&text, " add:");
	if (!opt->operate)
		strbuf_put(&text, " --operate");
	if (!opt->execute)
		strbuf_put(&text, " --execute");
	if (count >= 0 && opt->expect_partitions < 0)
		strbuf_printf(&text, " --expect-partitions %lld", (long long)count);
	return strbuf_to_arena(&text, re->ar);
}

void reassign_note_dry_run(struct reassign *re, const char *deed, int64_t count, const char *more)
{
	const char *advice =
		arena_printf(re->ar, "To %s,%s%s", deed, reassign_missing_options(re, count), more);

	batch_note(re->job, "%s", UNSENT(.advice = advice));
}

/* The gate checks this too, but an order to another process doesn't pass our gate. */
static int check_access(struct reassign *re)
{
	const struct cluster *cl = re->job->cl;
	const char *expected = re->opt->policy.expected_cluster_id;

	if (expected && !str_same(expected, cl->cluster_id)) {
		plan_report(re->plan, NULL, SEVERITY_ERROR, "wrong-cluster",
			"The profile expects the cluster id %s, but this cluster's id is %s. Use "
			"the profile of this cluster.",
			expected, cl->cluster_id ? cl->cluster_id : "unknown");
		return reassign_refuse(re, "this is not the cluster of the profile.");
	}
	if (!re->opt->execute)
		return EXIT_DONE;
	if (!re->opt->policy.operate)
		return reassign_refuse(re, "kafops is read-only. %s",
			re->opt->read_only ? "Remove --read-only." : "Add --operate.");
	if (map_error(cl))
		return reassign_refuse(re, "%s.", map_error(cl));
	if (cl->foreign_id)
		return reassign_refuse(re,
			"the brokers belong to another cluster. Check --bootstrap-server and "
			"--zookeeper.");
	if (!cluster_was_read(cl))
		return reassign_refuse(re, "kafops can't read %s.", behaviour_of(cl)->origin);
	if (cluster_moves_failure(cl) &&
		(re->mode == &modes[RESUME] || re->mode == &modes[CONTROL]))
		return reassign_refuse(re, "kafops can't tell which partitions are moving: %s.",
			cluster_moves_failure(cl));
	/* The run would retry forever. An order is different: it is saved, or passed on. */
	if (cl->asked_fact.know == KNOW_UNREADABLE && re->mode != &modes[CONTROL] &&
		re->mode != &modes[CANCEL])
		return reassign_refuse(re, "kafops can't connect to any broker.");
	return EXIT_DONE;
}

static int act(struct batch_job *job)
{
	struct reassign *re = job->reassign;
	int status = check_access(re);

	if (status != EXIT_DONE)
		return status;
	/* A start continues to the check, which reports all findings at once. */
	if (job->is_refused && re->mode != &modes[START])
		return EXIT_REFUSED;
	if (re->mode == &modes[START] || re->mode == &modes[UNDO] || re->mode == &modes[CANCEL])
		batch_warn_ignored_runs(job);
	re->begun = job->mono;
	re->runner = job->world.runner;
	return re->mode->run(re);
}

const struct batch_command cmd_reassign = {
	.fields = reassign_fields,
	.table_fields = (const char *const[]){ "topic", "partition=PART", "replicas=NOW",
		"target_replicas=TARGET", "state", "error", NULL },
	.asks = ASK_ALL,
	.parts = WORLD_MOVES | WORLD_RUNS,
	.prepare = prepare,
	.reads_config = batch_moving_topic,
	.change = &reassign_throttle_form,
	.act = act,
	.release = release,
};

const struct batch_command cmd_runs = {
	.list = BATCH_NO_LIST,
	.nothing = "the runs folder has no run of this cluster",
	.fields = (const char *const[]){ "run", "state", "goal", "user", "started_at", "ended_at",
		"partitions", "done", "holder", "file", "error", "moving", "bytes_done",
		"bytes_total", "seconds_left", "unmet", "name", NULL },
	.table_fields = (const char *const[]){ "name", "run", "state", "partitions=PARTS", "done",
		"user", "holder", NULL },
	.no_states = true,
	.parts = WORLD_MOVES | WORLD_RUNS,
	.prepare = prepare,
	.act = act,
	.release = release,
};
