/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/groups.h"

#include "batch/wait.h"
#include "core/groups/readers.h"
#include "core/pattern/pattern.h"
#include "view/groups/group_text.h"

enum {
	USUAL_SAMPLE_MS = 60000,
	GROUPS_NAMED = 5,
	RETRIES = 3,
	RETRY_MS = 700,
	LOOK_EVERY_MS = 1000, /* not every event wakes a batch command */
	PAST_GROUPS_MAX = 100 /* without --sample, because the tails take megabytes */
};

struct need batch_need(struct batch_job *job, unsigned facts)
{
	const struct cluster *cl = job->cl;
	struct need need = { .facts = facts, .group = job->opt->group };

	if (job->groups)
		need.group_pattern = job->opt->group;
	if (facts & NEEDS_OF_SURVEYS)
		need.topic_pattern = job->opt->topic_pattern;
	if (!(facts & (NEED_OFFSETS | NEED_TOPIC_SETTINGS)))
		return need;
	const char **topics = arena_alloc(job->ar, (cl->n_topics + 1) * sizeof(*topics));

	for (size_t i = 0; i < cl->n_topics; i++)
		if (batch_wants_name(job, cl->topics[i]))
			topics[need.n_topics++] = cl->topics[i]->name;
	need.topics = topics;
	return need;
}

void batch_follow(struct batch_job *job, const char *const *topics, size_t n, unsigned asks)
{
	session_need(job->world.ss, &job->loop,
		(struct need){ .facts = NEED_PARTITIONS | NEED_OVERRIDES,
			.asks = asks,
			.topics = topics,
			.n_topics = n });
}

const struct consumer_group *batch_next_group(const struct batch_job *job, size_t *at)
{
	const struct traffic *tr = job->cl->traffic;

	while (*at < tr->n_groups) {
		const struct consumer_group *gr = tr->groups[(*at)++];
		bool is_named = !job->groups || str_same(gr->name, job->opt->group) ||
			pattern_matches(job->groups, gr->name);

		if (is_named &&
			(!job->pattern ||
				group_next(gr, (struct topic_filter){ .pattern = job->pattern },
					&(size_t){ 0 })))
			return gr;
	}
	return NULL;
}

const struct consumer_group *batch_unread_group(const struct batch_job *job, size_t *n)
{
	struct batch_job any = { .cl = job->cl, .opt = job->opt, .groups = job->groups };
	const struct consumer_group *gr, *first = NULL;

	*n = 0;
	for (size_t at = 0; (gr = batch_next_group(&any, &at));)
		if (gr->failure && (*n)++ == 0)
			first = gr;
	return first;
}

const char *batch_skipped_groups(const struct batch_job *job,
	bool (*is_skipped)(const struct traffic *tr, const struct consumer_group *gr))
{
	const struct consumer_group *gr;
	const char *why = NULL;
	SCOPED_STRBUF(names);
	size_t n = 0;

	for (size_t at = 0; (gr = batch_next_group(job, &at));) {
		if (!is_skipped(job->cl->traffic, gr))
			continue;
		if (gr->type != GROUP_CONNECT)
			why = "no offsets";
		else if (!why)
			why = no_offsets_text(gr);
		if (n++ < GROUPS_NAMED)
			strbuf_printf(&names, "%s%s", n > 1 ? ", " : "", STR_QUOTE(gr->name, 80));
	}
	if (n == 0)
		return NULL;
	if (n > GROUPS_NAMED)
		strbuf_printf(&names, " and %zu more", n - GROUPS_NAMED);
	return arena_printf(job->ar, "the lag of %s is unknown (%s)", names.s, why);
}

/* An exact name that is listed has no gap. A pattern gets the groups that the login may see. */
const char *batch_groups_gap(const struct batch_job *job)
{
	const struct traffic *tr = job->cl->traffic;

	if (job->opt->group && traffic_group(tr, job->opt->group))
		return NULL;
	return job->groups && batch_next_group(job, &(size_t){ 0 }) ? tr->gap
								    : traffic_why_incomplete(tr);
}

/* After so long, each partition that stands still has a verdict. */
static dur_ms sample_needed(const struct consumer_group *gr)
{
	dur_ms needed = 0;

	for (size_t i = 0; group_state_of(gr) == GROUP_UNKNOWN && i < gr->n_parts; i++)
		if (gr->parts[i].has_unread)
			needed = dur_longer(needed, partition_patience(gr, &gr->parts[i]));
	return needed;
}

const char *batch_sample_advice(const struct batch_job *job)
{
	const char *failure = job->cl->traffic->past_failure;
	const struct consumer_group *gr;
	dur_ms needed = USUAL_SAMPLE_MS;

	if (job->opt->sample == 0 && !failure)
		return "add --sample 60s";
	for (size_t at = 0; (gr = batch_next_group(job, &at));)
		needed = dur_longer(needed, sample_needed(gr));
	if (needed <= job->opt->sample)
		return "use a longer --sample";
	long long minutes = (needed + USUAL_SAMPLE_MS - 1) / USUAL_SAMPLE_MS;

	if (!failure)
		return arena_printf(job->ar, "use --sample %lldm", minutes);
	return arena_printf(job->ar, "use --sample %lldm, because earlier commits are unknown: %s",
		minutes, failure);
}

/* The early round counts, unless a lagging broker's Metadata was replaced after its start. */
static uint32_t request_round(struct batch_job *job, dur_ms after)
{
	mono_ms metadata = job->early_round_metadata;

	job->early_round_metadata.ms = 0;
	if (metadata.ms && metadata.ms == job->cl->metadata_fact.seen.ms)
		return 1;
	return session_refresh_groups(job->world.ss, after);
}

static bool try_round(struct batch_job *job, dur_ms after)
{
	uint32_t round = request_round(job, after);
	mono_ms deadline = batch_deadline(job, after + job->opt->timeout);

	while (job->cl->traffic->n_rounds < round && batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
	batch_date_answer(job);
	return job->cl->traffic->n_rounds >= round;
}

void batch_try_round(struct batch_job *job, struct need need)
{
	session_need(job->world.ss, job, need);
	try_round(job, 0);
}

static bool await_round(struct batch_job *job, dur_ms after)
{
	if (try_round(job, after))
		return true;
	if (!job->loop.signal)
		batch_fail(job,
			arena_printf(job->ar,
				"the brokers didn't answer within %s. Allow more time with "
				"--timeout",
				UNITS_LIMIT(job->opt->timeout)));
	return false;
}

bool batch_read_round(struct batch_job *job, struct need need)
{
	bool is_read;

	session_need(job->world.ss, job, need);
	is_read = await_round(job, 0);
	for (int i = 0; is_read && job->cl->traffic->is_loading && i < RETRIES; i++)
		is_read = await_round(job, RETRY_MS);
	return is_read;
}

bool batch_read_needs(struct batch_job *job)
{
	return batch_read_round(job, batch_need(job, job->command->needs));
}

static void await_details(struct batch_job *job)
{
	struct session *ss = job->world.ss;
	mono_ms deadline = batch_deadline(job, job->opt->timeout);

	while ((session_reads_past(ss) ||
		       (session_count_configs(ss, NULL).n_unread > 0 &&
			       !poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS))) &&
		batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
}

bool batch_sample(struct batch_job *job, struct need need)
{
	dur_ms sample = job->opt->sample;
	int64_t n = sample > 0 ? dur_longer(sample / TRAFFIC_ON_VIEW_MS, 1) : 0;

	/* A log dir's alarm needs growth in several samples: see core/rates/full_dirs.c. */
	if (job->command->is_plugin && sample > GAUGE_LEAST_MS)
		n = dur_longer(n, 3);
	if (!batch_read_round(job, need))
		return false;
	mono_ms begun = session_mono(job->world.ss); /* a first round can take seconds */

	for (int64_t i = 1; i <= n; i++)
		if (!await_round(job, dur_longer(begun.ms + sample * i / n - job->mono.ms, 0)))
			return false;
	return true;
}

/* Sets the limits of the rounds, and returns the need. */
static struct need prepare_groups(struct batch_job *job)
{
	struct round_limits limits = { .ages = job->opt->timeout / 3 };
	unsigned facts = job->command->needs;

	if (job->opt->max_behind > 0)
		facts |= NEED_NEXT_RECORDS;
	if (job->opt->sample == 0) {
		facts &= ~(unsigned)NEED_RATES; /* a rate takes two rounds */
		limits.tails = PAST_GROUPS_MAX;
	}
	session_limit_rounds(job->world.ss, &limits);
	return batch_need(job, facts);
}

void batch_request_groups_early(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	bool looks_once = job->command->needs == NEEDS_OF_STATES && job->opt->sample == 0;

	if (!looks_once || job->early_round_metadata.ms || !session_polls_configs(job->world.ss))
		return;
	session_need(job->world.ss, job, prepare_groups(job));
	if (cluster_is_stale(cl))
		return;
	job->early_round_metadata = cl->metadata_fact.seen;
	session_refresh_groups(job->world.ss, 0);
}

bool batch_read_groups(struct batch_job *job)
{
	if (!batch_sample(job, prepare_groups(job)))
		return false;
	await_details(job);
	return !job->loop.signal;
}
