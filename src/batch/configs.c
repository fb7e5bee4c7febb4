/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/configs.h"

#include "base/mem.h"
#include "batch/plan_request.h"
#include "batch/wait.h"
#include "core/cluster/behaviour.h"

enum { REQUEST_TOPICS = 200 };

static const char configs_owner; /* only its address is used */

static void need_configs(struct session *ss, const char *const *topics, size_t n)
{
	session_need(ss, &configs_owner,
		(struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
}

/* One warning for all topics, because the reason is nearly always the same missing right. */
static void warn_refused(struct batch_job *job)
{
	struct config_counts counts = session_count_configs(job->world.ss, &configs_owner);
	const struct topic *first = counts.first_refused;
	size_t n = counts.n_refused;

	if (n == 0 || job->lacks_configs)
		return;
	job->lacks_configs = true;
	batch_warn(job, "can't read the config of %s%s: %s", first->name,
		n > 1 ? arena_printf(job->ar, " and %zu more", n - 1) : "",
		why_text(first->config_why));
}

/* True: the broker has answered for each topic, if only with a refusal. */
static bool read_configs(struct batch_job *job, const char *const *topics, size_t n, bool is_probe)
{
	struct session *ss = job->world.ss;
	mono_ms deadline = batch_deadline(job, job->opt->timeout);
	mono_ms said = batch_deadline(job, 0);
	const char *why;
	size_t n_unread;

	need_configs(ss, topics, n);
	do {
		why = poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
		n_unread = session_count_configs(ss, &configs_owner).n_unread;
		if (n > REQUEST_TOPICS && batch_progress_is_due(job, &said))
			batch_say(arena_printf(job->ar, "still to read: %s",
				str_counted(job->ar, n_unread, "topic config")));
	} while (n_unread > 0 && !why && batch_wait(job, deadline, -1));
	if (!is_probe)
		warn_refused(job);
	session_withdraw(ss, &configs_owner);
	batch_date_answer(job);
	if (n_unread == 0 || job->lacks_configs || (is_probe && why && !cluster_is_stale(job->cl)))
		return n_unread == 0;
	job->lacks_configs = true;
	/* The timeout can end before the request counts as overdue. */
	if (!why && n_unread == n && !job->failure && !cluster_is_stale(job->cl))
		job->failure = "no topic config was read before the timeout";
	if (why)
		batch_warn(job, "can't read topic configs: %s", why);
	else
		batch_warn(job,
			"the configs of %zu topic%s were not read within %s. Allow more time with "
			"--timeout, or select fewer topics",
			n_unread, n_unread == 1 ? "" : "s", UNITS_LIMIT(job->opt->timeout));
	return false;
}

/*
 * Shows whether ZooKeeper works. A broker refuses a topic without reading ZooKeeper, so this
 * continues until one config is read, or no topic is left.
 */
static void probe_zookeeper(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	const char *topics[REQUEST_TOPICS];

	for (size_t most = 1;; most = REQUEST_TOPICS) {
		size_t n = 0;

		for (size_t i = 0; i < cl->n_topics; i++) {
			if (cl->topics[i]->config_fact.know == KNOW_PRESENT)
				return;
			if (n < most && !cl->topics[i]->config_asked.ms)
				topics[n++] = cl->topics[i]->name;
		}
		if (n == 0 || !read_configs(job, topics, n, true))
			return;
	}
}

/* Kafka 3.7 caps the min ISR, so no config can make a partition with a full ISR under-min. */
static bool state_needs_config(const struct cluster *cl, const struct topic *tp)
{
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		if (pt->n_isr < pt->n_replicas || (pt->flags & PT_OFFLINE) ||
			kafka_caps_min_isr(cl, pt->leader) != KNOW_PRESENT)
			return true;
	return false;
}

bool batch_judges_only(const struct batch_job *job)
{
	const struct options *opt = job->opt;

	return job->command == &cmd_describe && !opt->under_min_isr && !opt->at_min_isr &&
		!opt->with_overrides;
}

/* After a refusal, all topics are read, so that the warning can count them. */
static bool reads_for_state(const struct batch_job *job)
{
	return batch_judges_only(job) && !poll_refusal(job->cl, POLL_TOPIC_CONFIGS);
}

/*
 * The caller frees the array. `is_needed` may be NULL. In ZooKeeper mode, the first topic is never
 * left out, because its answer shows that ZooKeeper works.
 */
static const char **select_topics(struct batch_job *job,
	bool (*is_needed)(struct batch_job *, const struct topic *), size_t *n)
{
	const struct cluster *cl = job->cl;
	const char **topics = mem_array(cl->n_topics + 1, sizeof(*topics));
	bool is_for_state = reads_for_state(job);

	*n = 0;
	for (size_t i = 0; is_needed && i < cl->n_topics; i++) {
		bool is_probe = *n == 0 && behaviour_of(cl)->hides_zookeeper;

		if (is_needed(job, cl->topics[i]) &&
			(is_probe || !is_for_state || state_needs_config(cl, cl->topics[i])))
			topics[(*n)++] = cl->topics[i]->name;
	}
	return topics;
}

static bool read_selected(struct batch_job *job,
	bool (*is_needed)(struct batch_job *, const struct topic *), bool is_probe)
{
	size_t n;
	const char **topics = select_topics(job, is_needed, &n);
	bool is_read = read_configs(job, topics, n, is_probe);

	mem_free(&topics);
	return is_read;
}

/* The goals whose topics follow from Metadata: a drain of all topics, and Kafka's layout. */
static bool foresees_plan(const struct batch_job *job)
{
	const struct plan_request *rq = job->plan;

	return rq && rq->has_goal &&
		(rq->goal.kind == GOAL_KAFKA_LAYOUT ||
			(rq->goal.kind == GOAL_DRAIN && !job->pattern && !job->opt->topics_file));
}

static bool is_planned(struct batch_job *job, const struct topic *tp)
{
	const struct ids *brokers = &job->plan->goal.brokers;

	if (job->plan->goal.kind == GOAL_KAFKA_LAYOUT)
		return job->pattern ? batch_wants_name(job, tp)
				    : strset_has(&job->plan->topics, tp->name);
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		for (uint32_t i = 0; i < brokers->n; i++)
			if (ids_has(pt->ids, pt->n_replicas, brokers->v[i]))
				return true;
	return false;
}

bool batch_expects_configs(const struct batch_job *job)
{
	const struct options *opt = job->opt;

	return foresees_plan(job) ||
		(job->command->reads_config == batch_prints_topic && !opt->under_replicated &&
			!opt->unavailable && !opt->under_min_isr && !opt->at_min_isr);
}

bool batch_request_configs_early(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	size_t n;

	if (!session_polls_configs(job->world.ss) || !batch_expects_configs(job))
		return true;
	/* Only the connection to a leader shows whether it caps the min ISR. */
	if (cl->topics_fact.know != KNOW_PRESENT ||
		(reads_for_state(job) && cl->n_links_up < cluster_brokers_up(cl)))
		return false;
	const char **topics = select_topics(job, job->plan ? is_planned : batch_prints_topic, &n);

	if (n <= REQUEST_TOPICS) {
		need_configs(job->world.ss, topics, n);
		job->has_early_configs = n > 0 && job->plan && !job->command->act;
	}
	mem_free(&topics);
	return true;
}

void batch_read_command_configs(struct batch_job *job)
{
	if (!session_polls_configs(job->world.ss) || job->has_early_configs)
		return;
	if (reads_for_state(job))
		read_selected(job, batch_prints_topic, true);
	if (!job->lacks_configs && read_selected(job, job->command->reads_config, false) &&
		(job->opt->execute || session_has_overdue_request(job->world.ss)))
		probe_zookeeper(job);
	if (job->plan)
		batch_read_plan_configs(job, job->plan->plan);
}

static bool may_stop_in_a_move(struct batch_job *job, const struct topic *tp)
{
	return tp->n_parts > 0 && batch_wants_name(job, tp) &&
		kafka_caps_min_isr(job->cl, tp->parts[0].leader) != KNOW_ABSENT;
}

void batch_read_balance_configs(struct batch_job *job)
{
	if (job->world.ss && session_polls_configs(job->world.ss))
		read_selected(job, may_stop_in_a_move, true);
}

void batch_read_plan_configs(struct batch_job *job, const struct plan *plan)
{
	size_t n;

	if (!job->world.ss || !session_polls_configs(job->world.ss))
		return;
	/* An empty plan waits too, or the exit could leave its request in the note. */
	if (job->has_early_configs && plan->n == 0) {
		read_selected(job, is_planned, true);
		return;
	}
	const char **topics = plan_topic_names(plan, &n);

	read_configs(job, topics, n, false);
	mem_free(&topics);
}

bool batch_prints_topic(struct batch_job *job, const struct topic *tp)
{
	return batch_wants_name(job, tp) && batch_wants_topic(job, tp) != VERDICT_NO;
}

bool batch_any_topic(struct batch_job *job, const struct topic *tp)
{
	return true;
}

bool batch_moving_topic(struct batch_job *job, const struct topic *tp)
{
	return topic_count(&tp->counts, PT_MOVING) > 0;
}
