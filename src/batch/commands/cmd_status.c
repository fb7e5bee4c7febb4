/* SPDX-License-Identifier: Apache-2.0 */
/* kafops status: one item, the health of the cluster. Its table form is the overview. */
#include "app/world/duty_keeper.h"
#include "base/utf8.h"
#include "batch/groups.h"
#include "batch/rates.h"
#include "batch/status_formats.h"
#include "batch/wait.h"
#include "core/cluster/unlisted.h"
#include "core/problems/problems.h"
#include "core/throttles/throttle.h"
#include "view/overview/cause_titles.h"
#include "view/overview/overview_views.h"

enum {
	TEXT_WIDTH = 100, /* the overview chooses its words for this width */
	TEXT_EVENTS = 6,
	PRINT_WIDTH = 1000
};

static const char *const fields[] = { "status", "findings", NULL };
static const char *const no_fields[] = { NULL };

struct status_job {
	struct batch_job *job;
	struct status_answer answer;
};

static const char *cluster_name(const struct options *opt, const struct cluster *cl)
{
	if (opt->cluster)
		return opt->cluster;
	if (cl && cl->cluster_id)
		return cl->cluster_id;
	if (opt->has_zookeeper)
		return opt->zookeeper;
	return opt->bootstrap_server ? opt->bootstrap_server : "unknown";
}

/* The cluster doesn't know that the command has given up a source. */
static void add_failure(struct health_report *report, const char *why, struct arena *ar)
{
	bool is_stale = report->of[HEALTH_STALE].count > 0;
	struct health_finding *finding = &report->of[is_stale ? HEALTH_STALE : HEALTH_INCOMPLETE];

	if (report->headline != HEADLINE_UNHEALTHY) {
		report->headline = HEADLINE_UNKNOWN;
		report->summary = why;
	} else if (finding->count == 0) { /* a threshold can ignore all other findings */
		report->summary = arena_printf(ar, "%s; %s", report->summary, why);
	} else {
		return;
	}
	*finding = (struct health_finding){ .count = 1, .text = why };
}

static struct health_input input_of(const struct batch_job *job)
{
	const struct world_facts *world = &job->world.facts;

	return (struct health_input){ job->cl, world->policy, world->problems, world->deletions,
		world->moves, problems_throttles_of(world->problems, job->cl)->n_leftover,
		unlisted_total(job->cl), world->runs };
}

static struct health_report report_of(const struct batch_job *job)
{
	struct health_report report = { .headline = HEADLINE_UNKNOWN, .of[HEALTH_STALE].count = 1 };

	if (job->cl) {
		struct health_input in = input_of(job);

		report = health_report_of(&in, job->ar);
	}
	if (job->failure)
		add_failure(&report, job->failure, job->ar);
	return report;
}

/* A threshold for under-replicated partitions relies on the alarm for min ISR. */
static bool may_hide_under_min_isr(const struct cluster *cl)
{
	const unsigned open = PT_UNDER | PT_MIN_UNKNOWN;

	if (!cl || !health_uses_default_min_isr(cl))
		return false;
	for (size_t i = 0; i < cl->n_topics; i++)
		for (size_t k = 0; k < cl->topics[i]->n_parts; k++)
			if ((cl->topics[i]->parts[k].flags & open) == open)
				return true;
	return false;
}

static struct status_answer answer_of(const struct batch_job *job)
{
	struct status_answer answer = { .name = cluster_name(job->opt, job->cl),
		.cl = job->cl,
		.thresholds = &job->opt->thresholds,
		.report = report_of(job),
		.duties = job->world.facts.duties,
		.taken_at = job->now };

	if (job->groups && job->cl)
		status_add_groups(&answer, job);
	answer.level = thresholds_status(answer.thresholds, &answer.report);
	if (answer.level == HEALTH_OK && may_hide_under_min_isr(job->cl))
		answer.level = HEALTH_WARNING;
	return answer;
}

static void put_text(struct strbuf *out, struct batch_job *job, const struct status_answer *answer)
{
	const struct health_report *report = &answer->report;
	struct query all = { 0 };
	struct view *view;

	utf8_put_line(out,
		arena_printf(job->ar, "%s at %s: %s", answer->name, UNITS_RFC3339(job->now),
			status_level_name(answer->level)),
		false);
	view = job->cl ? view_new(&overview_page, &job->world.facts, OVERVIEW_AS_TEXT) : NULL;
	if (view) {
		view_resize(view, TEXT_WIDTH);
		view_set_terminal(view, TEXT_EVENTS, false);
		view_update(view, NULL, &all, job->now);
	}
	/* The page adds recent outages and losses. It doesn't know that a source has failed. */
	utf8_put_line(out,
		view && !job->failure ? view_table(view)->title
				      : arena_printf(job->ar, "%s   %s",
						headline_word(report->headline), report->summary),
		false);
	for (enum health_kind kind = HEALTH_GROUP_LOSING_DATA; kind < HEALTH_KINDS; kind++)
		if (report->of[kind].count > 0)
			utf8_put_line(out, report->of[kind].text, false);
	if (answer->skipped_groups)
		utf8_put_line(out, answer->skipped_groups, false);
	if (view)
		table_print(view_table(view), PRINT_WIDTH, 0, view_table(view)->n_rows, false, out);
	if (view && view->legend)
		utf8_put_line(out, view->legend, false);
	view_free(&view);
}

/* The lines below the cluster's own, if there are several clusters. */
static json_t *causes_of(struct batch_job *job, const struct status_answer *answer)
{
	const struct health_report *report = &answer->report;
	json_t *causes = json_array();

	if (!job->cl)
		return causes;
	struct health_input in = input_of(job);
	struct cause_titles titles = cause_titles_of(&job->world.facts, &in, report, job->ar);

	for (size_t i = 0; i < titles.n; i++)
		json_push(causes, json_text(titles.v[i].text));
	for (enum health_kind kind = HEALTH_GROUP_LOSING_DATA; kind < HEALTH_KINDS; kind++)
		if (report->of[kind].count > 0)
			json_push(causes, json_text(report->of[kind].text));
	for (size_t i = 0; answer->duties && i < answer->duties->n; i++)
		json_push(causes,
			json_text(arena_printf(job->ar, "To do: %s", answer->duties->v[i].title)));
	return causes;
}

static void put_rest(void *ctx, struct printer *pr)
{
	const struct status_job *status = ctx;
	struct batch_job *job = status->job;

	if (job->opt->role == ROLE_STATUS)
		print_json(pr, ",\"part\":",
			status_part(&status->answer, causes_of(job, &status->answer)));
	else if (job->opt->output == OUTPUT_TABLE)
		put_text(&pr->text, job, &status->answer);
	else if (job->opt->output == OUTPUT_NAGIOS)
		status_put_nagios(&pr->text, &status->answer);
	else if (job->opt->output == OUTPUT_PROMETHEUS)
		status_put_gauges(&pr->text, status_gauges(&status->answer));
}

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const char *kind = job->opt->dismissed_duty;

	if (!kind || duty_kind_of(kind) < DUTY_KINDS)
		return true;
	return err_set(err, ERR_USAGE,
		"--dismiss-duty needs reset-needed, replicas-missing, setting-lowered or "
		"restart-needed");
}

static void dismiss_duties(struct batch_job *job, const char *kind)
{
	const struct duties *duties = job->world.facts.duties;
	struct err err = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < duties->n; i++) {
		if (duties->v[i].kind != duty_kind_of(kind))
			continue;
		n++;
		if (duty_keeper_dismiss(job->world.duty_keeper, &duties->v[i], &err))
			batch_note(job, "Dismissed: %s.", duties->v[i].title);
		else
			batch_warn(job, "the duty is not dismissed: %s", err.text);
	}
	if (n == 0)
		batch_note(job, "No duty of the kind %s is open.", kind);
	duty_keeper_update(job->world.duty_keeper, true);
}

/* The formats for monitoring systems have no duties. */
static void read_duties(struct batch_job *job)
{
	const char *dismissed = job->opt->dismissed_duty;
	bool is_listed = job->opt->output != OUTPUT_NAGIOS && job->opt->output != OUTPUT_PROMETHEUS;

	if (!job->world.duty_keeper && dismissed)
		batch_warn(job, "no duty is dismissed, because the cluster doesn't answer");
	if (!job->world.duty_keeper || (!is_listed && !dismissed))
		return;
	batch_read_duties(job);
	if (dismissed)
		dismiss_duties(job, dismissed);
	if (job->world.facts.duties->gap)
		batch_warn(job, "%s", job->world.facts.duties->gap);
}

static void warn_if_above(struct batch_job *job, enum health_kind kind, size_t n, const char *noun)
{
	const struct thresholds *th = &job->opt->thresholds;
	const int64_t counts[] = { th->warning[kind].from, th->critical[kind].from };
	const char *advice = "Lower the count";

	if (kind == HEALTH_DIR_FULL)
		advice = "For the share that is used, add % to the number";
	for (size_t i = 0; i < sizeof(counts) / sizeof(counts[0]); i++)
		if (counts[i] > (int64_t)n)
			batch_warn(job,
				"%s=%d can't be reached, because the cluster has only %s. %s",
				health_kind_name(kind), (int)counts[i],
				str_counted(job->ar, n, noun), advice);
}

/* A percentage without its sign would turn the alarm off. */
static void warn_of_high_counts(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	size_t n_dirs = 0;

	if (!cluster_brokers_are_known(cl) || cl->n_brokers == 0)
		return;
	warn_if_above(job, HEALTH_BROKER_DOWN, cl->n_brokers, "broker");
	warn_if_above(job, HEALTH_BROKER_SILENT, cl->n_brokers, "broker");
	for (size_t i = 0; i < cl->n_brokers; i++) {
		if (!cl->brokers[i]->disks)
			return;
		n_dirs += cl->brokers[i]->disks->n_dirs;
	}
	warn_if_above(job, HEALTH_DIR_FULL, n_dirs, "log dir");
	warn_if_above(job, HEALTH_DIR_FILLING, n_dirs, "log dir");
	warn_if_above(job, HEALTH_DIR_OFFLINE, n_dirs, "log dir");
}

/* Brokers report the size of a disk only from Kafka 3.3 on. */
static void warn_of_unknown_sizes(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	size_t n = 0;

	if (!cl->dir_percents.of[DIR_WARNING] && !cl->dir_percents.of[DIR_CRITICAL])
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		for (size_t d = 0; br->disks && d < br->disks->n_dirs; d++)
			n += !br->disks->dirs[d].error &&
				disk_dir_space(&br->disks->dirs[d]).total <= 0;
	}
	if (n > 0)
		batch_warn(job, "log-dir-full can't check %s of unknown size. Add --log-dir-size",
			str_counted(job->ar, n, "log dir"));
}

/* A sample can end during an election, or before a new topic is read. */
static void await_whole_view(struct batch_job *job)
{
	mono_ms deadline = batch_deadline(job, MODEL_GRACE_MS);

	while (cluster_is_electing(job->cl) || !cluster_counts_are_whole(job->cl) ||
		evidence_for(job->cl, EVIDENCE_FOR_HEALTH).gap == GAP_PENDING)
		if (!batch_wait(job, deadline, -1))
			break;
	batch_date_answer(job);
}

static void run(struct batch_job *job)
{
	struct status_job *status = arena_alloc(job->ar, sizeof(*status));
	const struct status_answer *answer = &status->answer;

	if (job->groups && job->cl && batch_read_groups(job) && job->opt->sample > 0)
		batch_finish_rates(job);
	else if (!job->groups && job->cl)
		batch_measure(job, NULL);
	read_duties(job);
	if (job->cl && job->opt->sample > 0)
		await_whole_view(job);
	if (job->cl) {
		batch_warn_unused_sizes(job);
		warn_of_high_counts(job);
		warn_of_unknown_sizes(job);
	}
	if (job->world.facts.runs)
		batch_warn_ignored_runs(job);
	*status = (struct status_job){ job, answer_of(job) };
	json_push(job->items, status_item(answer));
	job->plugin_status = (int)answer->level;
	job->is_undecided |= answer->report.of[HEALTH_STALE].count > 0 ||
		answer->report.of[HEALTH_INCOMPLETE].count > 0;
	job->stream = (struct item_stream){ .put_rest = put_rest, .ctx = status };
}

const struct batch_command cmd_status = {
	.list = BATCH_NO_LIST,
	.fields = fields,
	.table_fields = no_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING,
	.needs = NEEDS_OF_STATES | NEED_RATES,
	.asks_alone = ASK_FENCED | ASK_ELIGIBLE,
	.remembers = true,
	.parts = WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS | WORLD_DUTIES,
	.table_parts = WORLD_EVENTS,
	.is_plugin = true,
	.only_looks = true,
	.check_usage = check_usage,
	.reads_config = batch_prints_topic,
	.run = run,
};
