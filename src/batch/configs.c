/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/configs.h"

#include "base/mem.h"
#include "batch/plan_request.h"
#include "batch/wait.h"

enum { REQUEST_TOPICS = 200 };

/* One warning for all topics, because the reason is nearly always the same missing right. */
static void warn_refused(struct batch_job *job)
{
	const struct topic *first;
	size_t n = session_refused_configs(job->world.ss, CONFIGS_FOR_BATCH, &first);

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
	char limit[UNITS_TEXT_MAX];
	const char *why;
	size_t n_unread;

	session_need_configs(ss, CONFIGS_FOR_BATCH, topics, n);
	do {
		why = poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
		n_unread = session_unread_configs(ss, CONFIGS_FOR_BATCH);
	} while (n_unread > 0 && !why && batch_wait(job, deadline, -1));
	if (!is_probe)
		warn_refused(job);
	session_need_configs(ss, CONFIGS_FOR_BATCH, NULL, 0);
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
			n_unread, n_unread == 1 ? "" : "s", units_limit(limit, job->opt->timeout));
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

/* The caller frees the array. `is_needed` may be NULL. */
static const char **select_topics(struct batch_job *job,
	bool (*is_needed)(struct batch_job *, const struct topic *), size_t *n)
{
	const struct cluster *cl = job->cl;
	const char **topics = mem_array(cl->n_topics + 1, sizeof(*topics));

	*n = 0;
	for (size_t i = 0; is_needed && i < cl->n_topics; i++)
		if (is_needed(job, cl->topics[i]))
			topics[(*n)++] = cl->topics[i]->name;
	return topics;
}

static bool is_drained(struct batch_job *job, const struct topic *tp)
{
	const struct ids *brokers = &job->plan->goal.brokers;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		for (uint32_t i = 0; i < brokers->n; i++)
			if (ids_has(pt->ids, pt->n_replicas, brokers->v[i]))
				return true;
	return false;
}

static bool drains_all(const struct batch_job *job)
{
	return job->plan && job->plan->has_goal && job->plan->goal.kind == GOAL_DRAIN &&
		!job->pattern && !job->opt->topics_file;
}

bool batch_expects_configs(const struct batch_job *job)
{
	const struct options *opt = job->opt;

	return drains_all(job) ||
		(job->command->reads_config == batch_prints_topic && !opt->under_replicated &&
			!opt->unavailable && !opt->under_min_isr && !opt->at_min_isr);
}

void batch_request_configs_early(struct batch_job *job)
{
	size_t n;

	if (!session_polls_configs(job->world.ss) || !batch_expects_configs(job))
		return;
	const char **topics =
		select_topics(job, drains_all(job) ? is_drained : batch_prints_topic, &n);

	if (n <= REQUEST_TOPICS) {
		session_need_configs(job->world.ss, CONFIGS_FOR_BATCH, topics, n);
		job->has_early_configs = n > 0 && drains_all(job) && !job->command->act;
	}
	mem_free(&topics);
}

void batch_read_command_configs(struct batch_job *job)
{
	size_t n;

	if (!session_polls_configs(job->world.ss) || job->has_early_configs)
		return;
	const char **topics = select_topics(job, job->command->reads_config, &n);

	if (read_configs(job, topics, n, false) &&
		(job->opt->execute || session_has_overdue_request(job->world.ss)))
		probe_zookeeper(job);
	mem_free(&topics);
	if (job->plan)
		batch_read_plan_configs(job, job->plan->plan);
}

void batch_read_plan_configs(struct batch_job *job, const struct plan *plan)
{
	const char **topics;
	size_t n;

	if (!job->world.ss || !session_polls_configs(job->world.ss))
		return;
	/* An empty plan waits too, or the exit could leave its request in the note. */
	bool is_probe = job->has_early_configs && plan->n == 0;

	topics = is_probe ? select_topics(job, is_drained, &n) : plan_topic_names(plan, &n);
	read_configs(job, topics, n, is_probe);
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
