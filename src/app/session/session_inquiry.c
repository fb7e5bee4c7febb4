/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Appraises topics before their deletion. The first and the last round show readers and writes.
 * The time between these rounds is free, so another round searches for the newest records.
 * A brief appraisal has a round each second instead, until no topic has a new record.
 */
#include "base/mem.h"
#include "core/change/address_map.h"
#include "core/change/command.h"
#include "core/groups/readers.h"
#include "io/clock.h"
#include "io/polls/poll.h"
#include "session_parts.h"

/* Both count from the start of the first round. */
enum {
	SEARCH_BEGINS_BY_MS = APPRAISAL_APART_S * 1000 - 2000,
	SEARCH_ENDS_BY_MS = APPRAISAL_APART_S * 1000 - 500
};

/* A producer can date its records in the past, so a log with records gets a second reading. */
enum { BRIEF_EVERY_MS = 1000 };

bool session_can_inquire(const struct session *ss)
{
	return ss->live.kafka != NULL;
}

void session_inquire_end(struct session *ss)
{
	struct inquiry *in = &ss->live.inquiry;

	strset_fini(&in->topics);
	appraisal_fini(&in->ap);
	*in = (struct inquiry){ .id = in->id };
	poll_subjects_fini(&ss->live.needs.subjects[POLL_RIGHTS]);
	session_withdraw(ss, in);
}

void session_ask_rights(struct session *ss, const char *const *topics, size_t n)
{
	struct poll_subjects *subjects = &ss->live.needs.subjects[POLL_RIGHTS];

	poll_subjects_fill_topics(subjects, topics, n);
	ss->live.n_rights_queries++; /* each call asks again */
	for (size_t i = 0; i < subjects->n; i++)
		subjects->v[i].version = ss->live.n_rights_queries;
}

static void need_rights(struct session *ss, const struct command *cm)
{
	const char **topics = mem_array(cm->n_items + 1, sizeof(*topics));

	for (size_t i = 0; i < cm->n_items; i++)
		topics[i] = cm->items[i].topic;
	session_ask_rights(ss, topics, cm->n_items);
	mem_free(&topics);
}

/* Leaves out a topic that was recreated, or is being deleted. */
static void choose_topics(struct strset *topics, const struct cluster *cl, const struct command *cm)
{
	const char **names = mem_array(cm->n_items + 1, sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct topic *tp = cluster_topic_find(cl, cm->items[i].name);

		if (topic_is(tp, &cm->items[i].identity) && !tp->deleting)
			names[n++] = tp->name;
	}
	strset_fill(topics, names, n);
	mem_free(&names);
}

/* Adds the configs, which show whether a program may store its state in a topic. */
static void need_topics(struct session *ss, struct need need)
{
	struct inquiry *in = &ss->live.inquiry;
	bool would_delay_groups = in->ap.groups_pending && in->topics.n > POLL_SUBJECTS_MAX;

	if (!would_delay_groups)
		need.facts |= NEED_OVERRIDES;
	need.topics = (const char *const *)in->topics.v;
	need.n_topics = in->topics.n;
	session_need(ss, in, need);
}

/* A brief appraisal also searches for the records of the last APPRAISAL_APART_S. */
static void need_ends(struct session *ss, unsigned facts, dur_ms after)
{
	struct inquiry *in = &ss->live.inquiry;

	if (in->is_brief)
		in->recent.ms = ss->now.ms + after - (dur_ms)APPRAISAL_APART_S * 1000;
	need_topics(ss, (struct need){ .facts = NEED_OFFSETS | facts, .time = in->recent });
}

bool session_inquire(struct session *ss, const struct command *cm, bool is_brief,
	void (*fn)(void *ctx, const struct appraisal *ap), void *ctx, struct err *err)
{
	struct inquiry *in = &ss->live.inquiry;

	session_inquire_end(ss);
	if (kclient_is_login_refused(ss->live.kafka, err))
		return false;
	if (ss->live.n_bootstrap == 0 && live_why_no_brokers(ss))
		return err_set(err, ERR_NOT_FOUND, "%s", live_why_no_brokers(ss));
	*in = (struct inquiry){ in->id + 1, fn, ctx, .first_round = session_refresh_groups(ss, 0),
		.is_brief = is_brief,
		.ap = { .writes_pending = true, .groups_pending = true, .newest_pending = !is_brief } };
	choose_topics(&in->topics, session_cluster(ss), cm);
	need_rights(ss, cm);
	need_ends(ss, NEED_LAG | NEED_VISIBILITY | NEED_ZOOKEEPER_GROUPS, 0);
	kclient_recheck_map(ss->live.kafka);
	return true;
}

/* False: the brokers are so slow that another round could delay the last round. */
static bool begin_search(struct session *ss)
{
	mono_ms begun = ss->live.rounds.begun;

	if (mono_since(clock_mono(), begun) > SEARCH_BEGINS_BY_MS)
		return false;
	need_topics(ss,
		(struct need){ .facts = NEED_OFFSETS | NEED_NEWEST_RECORDS,
			.deadline.ms = begun.ms + SEARCH_ENDS_BY_MS });
	ss->live.rounds.topics_requested = clock_mono();
	return true;
}

/* Whether another round can show a write that the rounds so far haven't shown. */
static bool needs_another_round(const struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	const struct inquiry *in = &ss->live.inquiry;

	if (ss->live.rounds.topics_begun.ms >= in->ap.writes_again.ms)
		return false;
	if (!in->is_brief)
		return has_end_from(cl, &in->topics, 0);
	if (ss->now.ms < in->first_seen.ms + BRIEF_EVERY_MS)
		return has_end_from(cl, &in->topics, 1);
	return may_still_grow(cl, &in->topics, in->recent, in->first_seen);
}

static void await_writes(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct inquiry *in = &ss->live.inquiry;
	mono_ms *next = &ss->live.rounds.topics_requested;

	if (in->ap.newest_pending) {
		appraise_newest(&in->ap, cl, &in->topics);
		need_ends(ss, 0, 0);
	}
	if (!needs_another_round(ss)) {
		appraise_writes(&in->ap, cl, &in->topics, in->first_round, in->first_seen);
	} else if (in->is_brief) {
		*next = mono_earliest(in->ap.writes_again, (mono_ms){ clock_mono().ms + BRIEF_EVERY_MS });
		need_ends(ss, 0, mono_since(*next, clock_mono()));
	} else {
		*next = in->ap.writes_again;
	}
}

void inquiry_take_round(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct inquiry *in = &ss->live.inquiry;
	bool is_searching = false;
	struct appraisal ap;

	if (!in->fn || cl->traffic->n_rounds < in->first_round || !in->ap.writes_pending)
		return;
	if (cl->traffic->n_rounds == in->first_round) {
		in->first_seen = cl->traffic->seen;
		in->ap.writes_again.ms =
			ss->live.rounds.begun.ms + (dur_ms)APPRAISAL_APART_S * 1000;
		appraise_readers(&in->ap, cl, &in->topics);
		is_searching = !in->is_brief && has_end_from(cl, &in->topics, 0) && begin_search(ss);
	}
	if (!is_searching)
		await_writes(ss);
	appraisal_copy(&in->ap, &ap);
	map_doubt_appraisal(cl, &ap);
	in->fn(in->ctx, &ap);
	appraisal_fini(&ap);
}
