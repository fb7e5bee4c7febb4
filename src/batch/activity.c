/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/activity.h"

#include <string.h>

#include "batch/groups.h"
#include "batch/wait.h"
#include "core/groups/readers.h"
#include "core/rounds/activity.h"
#include "core/zookeeper/zkconsumers.h"
#include "view/list/activity_fields.h"

enum { CHECK_EVERY_MS = 1000 }; /* not every event wakes a batch command */

bool batch_wants_activity(const struct batch_job *job)
{
	return job->opt->value[OPT_OLDER_THAN] != NULL || job->opt->without_groups;
}

/* The configs show which topics have an owner. */
static size_t count_pending_configs(const struct batch_job *job)
{
	if (poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS))
		return 0;
	return session_count_configs(job->world.ss, NULL).n_unread;
}

/* Many topics take many rounds, so --timeout limits only the time without an answer. */
static void await_dates(struct batch_job *job)
{
	const struct traffic *tr = job->cl->traffic;
	mono_ms deadline = batch_deadline(job, job->opt->timeout);
	mono_ms said = session_mono(job->world.ss), counted = { 0 };
	wall_ms answered = tr->answered;
	uint32_t n_rounds = tr->n_rounds;
	size_t n_configs = 0;

	do {
		mono_ms now = session_mono(job->world.ss);

		if (tr->answered.ms != answered.ms)
			deadline = batch_deadline(job, job->opt->timeout);
		answered = tr->answered;
		/* A count visits each topic, and dates change only at the end of a round. */
		bool is_counted = n_configs == 0 && tr->n_rounds == n_rounds && counted.ms &&
			mono_since(now, counted) < CHECK_EVERY_MS;

		if (is_counted)
			continue;
		size_t n_dates = activity_count_pending(job->cl, session_needs(job->world.ss));
		size_t n_configs_before = n_configs;

		n_configs = count_pending_configs(job);
		n_rounds = tr->n_rounds;
		counted = now;
		if (n_configs != n_configs_before)
			deadline = batch_deadline(job, job->opt->timeout);
		if (n_configs + n_dates == 0)
			break;
		if (n_dates > 0 && batch_progress_is_due(job, &said))
			batch_say(arena_printf(job->ar, "still to read: the dates of %s",
				str_counted(job->ar, n_dates, "topic")));
	} while (batch_wait(job, deadline, CHECK_EVERY_MS));
	batch_date_answer(job);
}

bool batch_read_activity(struct batch_job *job)
{
	if (!batch_wants_activity(job))
		return true;
	const char *age = job->opt->value[OPT_OLDER_THAN];

	/* It would count as seconds, and nearly every topic would match. */
	if (age && age[strspn(age, "0123456789.")] == '\0') {
		batch_fail(job, "--older-than needs a unit, for example 90d");
		return false;
	}
	if (job->opt->from == FROM_ZOOKEEPER) {
		batch_fail(
			job, "dates and groups come from the brokers. Leave out --from zookeeper");
		return false;
	}
	unsigned of_groups = NEED_LAG | NEED_VISIBILITY | NEED_ZOOKEEPER_GROUPS;

	if (!batch_read_round(job, (struct need){ .facts = of_groups }))
		return false;
	struct need need = batch_need(job, NEED_OFFSETS);

	need.facts = NEED_ACTIVITY;
	if (need.n_topics == 0)
		return true;
	session_need(job->world.ss, job, need);
	await_dates(job);
	return !job->loop.signal;
}

static enum verdict is_old(const struct batch_job *job, const struct item *it)
{
	struct value age = activity_get_age(it);

	if (age.type == VALUE_UNKNOWN)
		return VERDICT_UNDECIDED;
	return age.type == VALUE_NUMBER && age.n >= job->opt->older_than ? VERDICT_YES : VERDICT_NO;
}

static enum verdict has_no_group(const struct item *it)
{
	struct value has_none = activity_has_no_group(it);

	if (has_none.type == VALUE_UNKNOWN)
		return VERDICT_UNDECIDED;
	return has_none.n ? VERDICT_YES : VERDICT_NO;
}

enum verdict batch_is_candidate(struct batch_job *job, const struct topic *tp)
{
	struct item it = { .cl = job->cl, .now = job->now, .ar = job->ar, .tp = tp };
	enum verdict by_date = job->opt->value[OPT_OLDER_THAN] ? is_old(job, &it) : VERDICT_YES;
	enum verdict by_groups = job->opt->without_groups ? has_no_group(&it) : VERDICT_YES;

	if (by_date == VERDICT_NO || by_groups == VERDICT_NO)
		return VERDICT_NO;
	return by_date == VERDICT_YES ? by_groups : by_date;
}

/* NULL: the groups don't matter, or all are known. */
static const char *why_groups_are_unknown(const struct batch_job *job)
{
	const struct traffic *tr = job->cl->traffic;

	if (!job->opt->without_groups)
		return NULL;
	if (tr->has_all_readers)
		return zk_consumers_failure(tr->zk_consumers);
	for (size_t i = 0; i < tr->n_groups; i++)
		if (tr->groups[i]->failure)
			return tr->groups[i]->failure;
	return traffic_why_incomplete(tr);
}

void batch_explain_activity(struct batch_job *job, size_t n_unknown)
{
	if (!batch_wants_activity(job))
		return;
	batch_note(job, ACTIVITY_LIMITS);
	if (n_unknown == 0)
		return;
	const char *topics = str_counted(job->ar, n_unknown, "topic");
	const char *why = why_groups_are_unknown(job);

	job->is_undecided = true;
	if (why)
		batch_warn(
			job, "left out %s, because kafops can't read all groups: %s", topics, why);
	else
		batch_warn(job, "left out %s whose newest record or config is unknown", topics);
}
