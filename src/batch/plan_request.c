/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the options of a batch command into a checked plan. */
#include "batch/plan_request.h"

#include <string.h>

#include "app/planfile.h"
#include "base/array.h"
#include "batch/configs.h"
#include "batch/groups.h"
#include "batch/rates.h"
#include "core/rates/rates.h"
#include "core/reassign/plan_edit.h"
#include "core/reassign/plan_loss.h"
#include "core/run/reversal.h"

enum { FROM_FILE = GOAL_KINDS, SOURCES };

static const enum option_id sources[SOURCES] = {
	[GOAL_DRAIN] = OPT_DRAIN,
	[GOAL_REPLACE] = OPT_REPLACE,
	[GOAL_ADD] = OPT_ADD,
	[GOAL_FACTOR] = OPT_FACTOR,
	[GOAL_FIX_RACKS] = OPT_FIX_RACKS,
	[GOAL_SPREAD_LEADERS] = OPT_SPREAD_LEADERS,
	[GOAL_DRAIN_DIR] = OPT_DRAIN_DIR,
	[GOAL_BALANCE_DIRS] = OPT_BALANCE_DIRS,
	[GOAL_KAFKA_LAYOUT] = OPT_BROKER_LIST,
	[GOAL_REBALANCE] = OPT_REBALANCE,
	[GOAL_TO] = OPT_TO,
	[GOAL_DEMOTE] = OPT_DEMOTE,
	[GOAL_REPLACE_LOST] = OPT_REPLACE_LOST,
	[GOAL_FREE] = OPT_FREE,
	[FROM_FILE] = OPT_PLAN_FILE,
};

static const char *limit_value(const struct options *opt, int source, enum goal_limit limit)
{
	const char *values[GOAL_LIMITS] = {
		[LIMIT_TO] = source == GOAL_TO ? NULL : opt->to,
		[LIMIT_EXCLUDE_BROKERS] = opt->exclude_brokers,
		[LIMIT_EXCLUDE_DIRS] = opt->exclude_log_dirs,
		[LIMIT_TOLERANCE] = opt->tolerance,
		[LIMIT_MAX_BYTES] = opt->max_bytes,
		[LIMIT_EXCLUDE_TOPIC] = opt->exclude_topic,
		[LIMIT_BY] = opt->by,
		[LIMIT_FACTOR] = source == GOAL_FACTOR ? NULL : opt->factor,
	};

	return values[limit];
}

static bool find_source(const struct options *opt, int *source, struct err *err)
{
	const char *first = NULL;

	*source = GOAL_TO; /* which is a limit if there is another goal */
	for (int i = 0; i < SOURCES; i++) {
		bool is_limit = i == GOAL_TO || (i == GOAL_FACTOR && *source == GOAL_DRAIN);
		const char *name = is_limit ? NULL : opt->set_by[sources[i]];

		if (name && first)
			return err_set(err, ERR_USAGE, "a plan has one goal. Use either %s or %s",
				first, name);
		if (name) {
			first = name;
			*source = i;
		}
	}
	return first || opt->to ||
		err_set(err, ERR_USAGE,
			"which goal? Write one of --rebalance, --drain, --to, --demote, --replace, "
			"--replace-lost, --add, --replication-factor, --free or "
			"--reassignment-json-file; kafops plan --help lists all");
}

static bool check_options(const struct options *opt, int source, struct err *err)
{
	const char *wrong = NULL;

	if (source != GOAL_KAFKA_LAYOUT &&
		(opt->start >= 0 || opt->shift >= 0 || opt->ignores_racks))
		wrong = "--start, --shift and --disable-rack-aware need --broker-list";
	else if (source != FROM_FILE && opt->use != PLAN_USE_NONE)
		wrong = "--use needs --reassignment-json-file";
	else if (source == FROM_FILE && opt->topics_file)
		wrong = "use either --reassignment-json-file or --topics-to-move-json-file";
	else if (opt->topics_file && opt->topic_pattern)
		wrong = "use either --topic or --topics-to-move-json-file";
	else if (source == GOAL_KAFKA_LAYOUT && !opt->topics_file && !opt->topic_pattern)
		wrong = "which topics? Write --topic PATTERN or --topics-to-move-json-file FILE";
	else if (source == GOAL_TO && !opt->topics_file && !opt->topic_pattern)
		wrong = "--to needs --topic PATTERN for the topics to move, or a goal to limit, "
			"such as --drain";
	else if (str_same(opt->output_file, "-"))
		wrong = "--output-file needs a file. To print the plan, write --output plan";
	for (enum goal_limit limit = 0; source == FROM_FILE && limit < GOAL_LIMITS; limit++)
		if (limit_value(opt, source, limit))
			return err_set(err, ERR_USAGE,
				"--%s limits a goal, so it doesn't work with "
				"--reassignment-json-file",
				goal_limit_name(limit));
	return !wrong || err_set(err, ERR_USAGE, "%s", wrong);
}

static bool parse_goal(
	struct plan_request *rq, int source, const struct options *opt, struct err *err)
{
	struct goal *goal = &rq->goal;
	const char *arg = opt->goal_arg;

	if (source == GOAL_TO)
		arg = opt->to;
	else if (source == GOAL_FACTOR)
		arg = opt->factor;
	bool demotes_dir = source == GOAL_DEMOTE && strchr(arg, ':');

	if (demotes_dir && strchr(arg, ','))
		return err_set(err, ERR_USAGE,
			"--demote takes several brokers, but only one log dir. Make a plan for "
			"each log dir");
	if (!goal_parse(goal, demotes_dir ? GOAL_DRAIN_DIR : source, arg, rq->plan->ar, err))
		return err_wrap(err, "--%s %s", goal_name(source), STR_QUOTE(arg, 40));
	if (demotes_dir) {
		rq->demoted_dir = goal->dir;
		goal->dir = NULL;
		goal->kind = GOAL_DEMOTE;
	}
	for (enum goal_limit limit = 0; limit < GOAL_LIMITS; limit++)
		if (limit_value(opt, source, limit) &&
			!goal_set_limit(goal, limit, limit_value(opt, source, limit), err))
			return false;
	goal->start = (int32_t)opt->start;
	goal->shift = (int32_t)opt->shift;
	goal->ignores_racks = opt->ignores_racks;
	goal->any_log_dir = opt->any_log_dir;
	return true;
}

static bool read_file(struct plan_request *rq, const struct options *opt, struct err *err)
{
	SCOPED_STRBUF(text);

	if (!planfile_read_stream(opt->plan_file ? opt->plan_file : opt->topics_file, &text, err))
		return false;
	if (opt->plan_file)
		plan_read(rq->plan, text.s, text.len, opt->use);
	else
		plan_read_topics(rq->plan, text.s, text.len, &rq->topics);
	return true;
}

struct plan_request *plan_request_new(const struct options *opt, struct err *err)
{
	struct plan_request *rq;
	int source = FROM_FILE;

	if (!find_source(opt, &source, err) || !check_options(opt, source, err))
		return NULL;
	rq = mem_zalloc(sizeof(*rq));
	rq->has_goal = source != FROM_FILE;
	rq->plan = plan_new();
	if ((rq->has_goal && !parse_goal(rq, source, opt, err)) ||
		((opt->plan_file || opt->topics_file) && !read_file(rq, opt, err)))
		plan_request_free(&rq);
	return rq;
}

void plan_request_free(struct plan_request **pp)
{
	if (!*pp)
		return;
	plan_check_free(&(*pp)->ck);
	plan_free(&(*pp)->plan);
	strset_fini(&(*pp)->topics);
	lag_limit_fini(&(*pp)->lag_limit);
	mem_free(&(*pp)->listed);
	mem_free(pp);
}

static void select_topics(struct strset *topics, struct batch_job *job)
{
	const char **names = mem_array(job->cl->n_topics + 1, sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; i < job->cl->n_topics; i++)
		if (batch_wants_name(job, job->cl->topics[i]))
			names[n++] = job->cl->topics[i]->name;
	strset_fill(topics, names, n);
	mem_free(&names);
	batch_warn_unmatched(job);
}

static const struct disk_dir *find_demoted_dir(struct plan_request *rq, const struct broker *br)
{
	const struct disk_dir *dir = br && br->disks ? disks_dir(br->disks, rq->demoted_dir) : NULL;
	int32_t id = rq->goal.brokers.v[0];

	if (!br || !br->up || !br->disks)
		plan_report_broker(rq->plan, id, SEVERITY_ERROR, "dirs-unknown",
			"The log dirs of broker %d are unknown. Check its id, and that it is up.",
			id);
	else if (!dir)
		plan_report_broker(rq->plan, id, SEVERITY_ERROR, "unknown-dir",
			"Broker %d has no log dir %s. See kafops dirs.", id, rq->demoted_dir);
	else
		return dir;
	return NULL;
}

/* The demotion of a log dir is that of its broker, for the partitions in that log dir. */
static void select_demoted(struct plan_request *rq, const struct cluster *cl)
{
	const struct broker *br = cluster_broker_find(cl, rq->goal.brokers.v[0]);
	const struct disk_dir *dir = find_demoted_dir(rq, br);

	if (!dir)
		return;
	struct replica_name *names =
		arena_alloc(rq->plan->ar, br->disks->n_replicas * sizeof(*names));

	rq->goal.replicas = names;
	for (size_t i = 0; i < br->disks->n_replicas; i++) {
		const struct disk_replica *re = &br->disks->replicas[i];

		if (&br->disks->dirs[re->dir] == dir && !re->is_future &&
			cluster_partition_find(cl, re->topic, re->partition))
			names[rq->goal.n_replicas++] = (struct replica_name){
				.topic = arena_strdup(rq->plan->ar, re->topic),
				.partition = re->partition,
				.broker = BROKER_NONE
			};
	}
	if (rq->goal.n_replicas == 0)
		plan_report_broker(rq->plan, br->id, SEVERITY_ERROR, "nothing-selected",
			"Broker %d reports no replica in %s, so it has no leader there.", br->id,
			rq->demoted_dir);
}

static void select_entries(struct plan *plan, struct batch_job *job)
{
	size_t n = 0;

	for (size_t i = 0; i < plan->n; i++)
		if (batch_wants_text(job, plan->v[i].topic))
			plan->v[n++] = plan->v[i];
	plan->n = n;
	job->has_match |= plan_has_error(plan); /* the topic may be in an unreadable part */
}

static void check_cluster_id(struct plan *plan, const struct batch_job *job)
{
	const char *expected = job->opt->policy.expected_cluster_id, *id = job->cl->cluster_id;

	if (policy_expects_other_cluster(&job->opt->policy, id))
		plan_report(plan, NULL, SEVERITY_ERROR, "wrong-cluster",
			"This is cluster %s, but the profile expects %s. Check the profile.", id,
			expected);
}

/* A goal may leave a topic where it is, so each topic that it could have moved counts. */
static void warn_of_unused_accept(const struct plan_request *rq, struct batch_job *job)
{
	const struct strset *selected = rq->goal.topics;
	const char **names = NULL;
	size_t n = 0, cap = 0;

	if (!job->opt->plan.accept || plan_has_error(rq->plan))
		return;
	if (rq->has_goal) {
		for (size_t i = 0; i < job->cl->n_topics; i++)
			if (!selected || strset_has(selected, job->cl->topics[i]->name))
				*array_push(names, n, cap) = job->cl->topics[i]->name;
	} else {
		for (size_t i = 0; i < rq->plan->n; i++)
			*array_push(names, n, cap) = rq->plan->v[i].topic;
	}
	batch_warn_unused_accept(job, names, n, "plan");
	mem_free(&names);
}

static void note_saved_rate(struct batch_job *job, int64_t rate, const char *option)
{
	if (rate > 0)
		batch_note(job,
			"The plan file has a throttle of %s/s. To override it, add --%s "
			"RATE or none.",
			UNITS_BYTES(rate), option);
}

/* False: the brokers haven't answered, or a signal has come. */
static bool read_traffic(struct plan_request *rq, struct batch_job *job)
{
	if (job->opt->sample >= (rq->goal.by_traffic ? SAMPLE_LEAST_MS : 1)) {
		if (job->opt->output == OUTPUT_TABLE)
			batch_say(arena_printf(job->ar, "Measuring the traffic for %s.",
				UNITS_LIMIT(job->opt->sample)));
		if (!batch_measure(job, NULL))
			return false;
	}
	if (!job->opt->plan.give_way)
		return true;
	if (!lag_limit_read(&rq->lag_limit, job->opt->plan.give_way, NULL))
		return false;
	const char *groups =
		arena_strndup(job->ar, rq->lag_limit.text, (size_t)rq->lag_limit.n_bytes);
	bool is_read =
		batch_read_round(job, (struct need){ .facts = NEED_AGES, .group_pattern = groups });

	session_withdraw(job->world.ss, job);
	return is_read;
}

/* False: a signal has come. If a leader is late, the check says that the loss isn't counted. */
static bool count_losses(struct plan_check *ck, struct batch_job *job)
{
	if (!plan_needs_offsets(ck) || !job->world.ss || !session_can_inquire(job->world.ss))
		return true;
	batch_try_round(job, plan_offsets_need(ck, job->ar));
	session_withdraw(job->world.ss, job);
	plan_check_all(ck);
	return !job->loop.signal;
}

bool plan_request_check(struct plan_request *rq, struct batch_job *job)
{
	const struct options *opt = job->opt;

	if (!cluster_was_read(job->cl) && job->cl->metadata_fact.know != KNOW_PRESENT) {
		job->is_undecided = true;
		return false;
	}
	if (job->pattern && opt->plan_file)
		select_entries(rq->plan, job);
	else if (job->pattern)
		select_topics(&rq->topics, job);
	if (job->pattern && (!job->has_match || job->has_given_up))
		return false;
	if (rq->has_goal && (rq->goal.kind == GOAL_ADD || rq->goal.kind == GOAL_REBALANCE))
		batch_read_balance_configs(job);
	if (!read_traffic(rq, job))
		return false;
	rq->facts = (struct plan_facts){ .cl = job->cl,
		.now = job->now,
		.settings = plan_settings_for(rq->plan, opt->plan),
		.accepts_loss = opt->accepts_loss,
		.has_no_early_election = opt->no_elect || opt->no_wait,
		.has_no_election = opt->no_elect,
		.is_for_run = job->reassign != NULL };
	rq->facts.settings.parallel = (uint32_t)opt->parallel;
	note_saved_rate(job, rq->facts.settings.throttle - opt->plan.throttle, "throttle");
	note_saved_rate(job, rq->facts.settings.dir_throttle - opt->plan.dir_throttle,
		"replica-alter-log-dirs-throttle");
	rq->goal.topics = job->pattern || opt->topics_file ? &rq->topics : NULL;
	if (rq->demoted_dir)
		select_demoted(rq, job->cl);
	warn_of_unused_accept(rq, job);
	if (rq->has_goal && !plan_has_error(rq->plan))
		goal_plan(rq->plan, &rq->goal, &rq->facts);
	else if (opt->any_log_dir)
		plan_use_any_dirs(rq->plan, job->cl);
	if (rq->has_goal)
		reversal_check(rq->plan, &rq->goal, NULL, &rq->facts, job->world.facts.runs);
	if (opt->output_file)
		plan_add_origins(rq->plan, job->cl);
	check_cluster_id(rq->plan, job);
	batch_read_plan_configs(job, rq->plan);
	rq->ck = plan_check_new(rq->plan, &rq->facts);
	return count_losses(rq->ck, job);
}

const char *plan_consent_options(struct batch_job *job, const struct harms *harms)
{
	SCOPED_STRBUF(options);

	if (!harms_put_options(harms, &options))
		batch_note(job,
			"There are more than %d names to accept. To print PATTERN, add: --json | "
			"jq -r '[.findings[].accept | values] | unique | join(\",\")'",
			HARM_NAMES_LISTED);
	return strbuf_to_arena(&options, job->ar);
}
