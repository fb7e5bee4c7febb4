/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the rounds about groups: begins them in time, and passes each step to its thread. */
#include "base/mem.h"
#include "core/groups/readers.h"
#include "core/rates/rates.h"
#include "io/clock.h"
#include "io/rdk/rdk.h"
#include "session_parts.h"

/* If no view shows groups, the first round waits this long, so that the polls go first. */
enum { FIRST_SCREEN_MS = 3000 };
/* A round that measures needs no new sizes if they were requested this shortly before it. */
enum { SIZES_FRESH_MS = 1200 };
/* A record that is to be skipped can be very large. */
enum { SKIP_PATIENCE_MS = 30000 };

static void apply_own(struct session *ss, enum traffic_kind kind, const char *why)
{
	struct event *ev = event_traffic(kind, BROKER_NONE, why, clock_mono(), clock_wall());

	live_record(ss, ev);
	model_apply(ss->model, ev);
}

/* ---- records ---- */

/* Takes `step`. NULL: the reading can't begin, and the model has the reason. */
static struct rdk *begin_reading(struct session *ss, struct traffic_step *step)
{
	struct rdk_options opt = { .patience = RDK_PATIENCE_MS,
		.keeps_raw = ss->live.record != NULL };
	enum traffic_kind kind = step->v->kind;
	struct err err = { 0 };

	if (kind == TRAFFIC_RECORDS && needs_have(session_needs(ss), NEED_SKIPPED_RECORDS))
		opt.patience = SKIP_PATIENCE_MS;
	struct rdk *reading = live_read_records(ss, opt, step, &err);

	if (!reading)
		apply_own(ss, kind, err.text);
	return reading;
}

static void read_past(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	if (ro->tails)
		return;
	struct traffic_step *groups =
		round_past(&ro->round, session_cluster(ss), session_needs(ss));

	if (groups)
		ro->tails = begin_reading(ss, groups);
}

bool session_reads_past(const struct session *ss)
{
	return ss->live.rounds.tails != NULL;
}

/* ---- rounds ---- */

/* Frees the array. */
static void need_overrides(struct need_list *needs, const char **topics, size_t n)
{
	need_add(needs, (struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	mem_free(&topics);
}

/* The growth of a log and the time lag of a group are of use only with the topic's retention. */
static void need_retention(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct need_list needs = { 0 };
	size_t n;
	const char **topics = rates_unread_topics(cl, &n);

	need_overrides(&needs, topics, n);
	if (needs_have(session_needs(ss), NEED_AGES)) {
		topics = traffic_unread_topics(cl->traffic, &n);
		need_overrides(&needs, topics, n);
	}
	session_declare(ss, &ss->live.rounds, &needs);
}

static void end_round(struct session *ss)
{
	apply_own(ss, TRAFFIC_ROUND_ENDED, NULL);
	if (!session_cluster(ss)->traffic->skips_groups)
		read_past(ss);
	if (session_polls_configs(ss))
		need_retention(ss);
}

static void next_step(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;
	struct traffic_step *step = round_next(&ro->round, session_cluster(ss), session_needs(ss));

	ro->is_open = step != NULL;
	if (!step) {
		end_round(ss);
	} else if (step->v->kind == TRAFFIC_RECORDS) {
		ro->search = begin_reading(ss, step);
		if (!ro->search)
			next_step(ss);
	} else {
		kclient_send_step(ss->live.kafka, step);
	}
}

/* A step needs the leaders of the partitions. */
static bool knows_cluster(const struct cluster *cl)
{
	return cluster_was_read(cl) || cl->metadata_fact.know == KNOW_PRESENT;
}

/* {0}: never. */
static mono_ms groups_due(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	const struct traffic *tr = session_cluster(ss)->traffic;
	dur_ms interval = round_interval(tr, session_needs(ss));

	if (interval == 0 || ss->live.needs.is_idle)
		return (mono_ms){ 0 };
	if (tr->round == 0)
		interval = interval > TRAFFIC_ON_VIEW_MS ? FIRST_SCREEN_MS : 0;
	return (mono_ms){ ro->begun.ms + interval };
}

static mono_ms topics_due(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	dur_ms interval = round_topics_interval(session_cluster(ss), session_needs(ss));
	/* A full round comes first, so that the groups are known after any round. */
	bool awaits_groups = !ro->topics_begun.ms && groups_due(ss).ms;

	if (interval == 0 || ss->live.needs.is_idle || awaits_groups)
		return (mono_ms){ 0 };
	return (mono_ms){ ro->topics_begun.ms + interval };
}

dur_ms rounds_wait(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	mono_ms due = mono_earliest(ro->requested, mono_earliest(groups_due(ss), topics_due(ss)));

	if (!ss->live.kafka || ro->is_open ||
		(!knows_cluster(session_cluster(ss)) && !ro->requested.ms))
		return -1;
	return due.ms ? dur_longer(mono_since(due, clock_mono()), 0) : -1;
}

static bool needs_sizes(const struct session *ss)
{
	const struct need_list *needs = session_needs(ss);
	bool follows_writes =
		needs_every(needs, NEED_OFFSETS) > 0 && session_cluster(ss)->traffic->has_writes;
	bool repeats_forecast =
		needs_have(needs, NEED_FORECAST) && needs_every(needs, NEEDS_OF_GROUPS) > 0;

	return needs_have(needs, NEED_RATES) || follows_writes || repeats_forecast;
}

bool rounds_turn(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	if (rounds_wait(ss) != 0)
		return false;
	mono_ms now = clock_mono(), due = groups_due(ss);
	bool has_groups = needs_have(session_needs(ss), NEEDS_OF_FULL_ROUNDS) &&
		(ro->requested.ms || (due.ms && due.ms <= now.ms + SIZES_FRESH_MS));

	ro->topics_begun = now;
	ro->begun = has_groups ? now : ro->begun;
	if (ro->requested.ms <= now.ms)
		ro->requested.ms = 0;
	if (needs_sizes(ss)) {
		ss->live.needs.sizes_from.ms = now.ms - SIZES_FRESH_MS;
		live_pass_needs(ss);
	}
	apply_own(ss, has_groups ? TRAFFIC_ROUND_BEGUN : TRAFFIC_TOPICS_BEGUN, NULL);
	next_step(ss);
	return !ro->is_open;
}

bool session_awaits_sizes(const struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->disks_fact.know == KNOW_PRESENT &&
			cluster_broker_accepts(br) == KNOW_PRESENT &&
			br->disks_asked.ms < ss->live.needs.sizes_from.ms)
			return true;
	}
	return false;
}

bool rounds_take(struct session *ss, enum traffic_kind kind)
{
	struct rounds *ro = &ss->live.rounds;

	if (kind == TRAFFIC_PAST)
		rdk_end(&ro->tails);
	if (kind == TRAFFIC_RECORDS)
		rdk_end(&ro->search);
	if (kind != TRAFFIC_STEP_ENDED && kind != TRAFFIC_RECORDS)
		return false;
	next_step(ss);
	return !ro->is_open;
}

void session_limit_rounds(struct session *ss, const struct round_limits *limits)
{
	ss->live.rounds.round.limits = *limits;
}

void rounds_fini(struct rounds *ro)
{
	rdk_end(&ro->tails);
	rdk_end(&ro->search);
	round_fini(&ro->round);
}
