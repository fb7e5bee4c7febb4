/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the rounds about groups: begins them in time, and passes each step to its thread. */
#include "app/reach.h"
#include "base/mem.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/health.h"
#include "core/groups/readers.h"
#include "core/groups/state_owner.h"
#include "core/rates/rates.h"
#include "core/rounds/activity.h"
#include "core/rounds/narrow.h"
#include "io/clock.h"
#include "io/rdk/rdk.h"
#include "session_parts.h"

/* If no view shows groups, the first round waits this long, so that the polls go first. */
enum { FIRST_SCREEN_MS = 3000 };
/* A round that measures needs no new sizes if they were requested this shortly before it. */
enum { SIZES_FRESH_MS = 1200 };
/* A record that is to be skipped can be very large. */
enum { SKIP_PATIENCE_MS = 30000 };
/* While the operator scrolls, narrow rounds come so many times as often. */
enum { SCROLLING_TIMES = 3 };
/* A partition that goes offline blocks its groups, so the next round comes this soon. */
enum { AFTER_OUTAGE_MS = 3000 };
/* An older tail lacks too many commits to judge a group at the end of the round. */
enum { TAILS_FRESH_MS = 5000 };

static void apply_own(struct session *ss, enum traffic_kind kind, const char *why)
{
	struct event *ev = event_traffic(kind, BROKER_NONE, why, clock_mono(), clock_wall());

	live_record(ss, ev);
	model_apply(ss->model, ev);
}

/* ---- records ---- */

static struct rdk *connect_reading(struct session *ss, enum traffic_kind kind, struct err *err)
{
	struct rdk_options opt = { .patience = RDK_PATIENCE_MS,
		.keeps_raw = ss->live.record != NULL };

	if (kind == TRAFFIC_RECORDS && needs_have(session_needs(ss), NEED_SKIPPED_RECORDS))
		opt.patience = SKIP_PATIENCE_MS;
	return live_connect_reading(ss, opt, kind, err);
}

/* Takes `step`, which may be NULL. If the reading can't begin, the model gets the reason. */
static void start_reading(struct session *ss, struct round_reading *re, struct traffic_step *step)
{
	struct err err = { 0 };

	if (!step)
		return;
	if (!re->rdk)
		re->rdk = connect_reading(ss, step->v->kind, &err);
	if (!re->rdk) {
		apply_own(ss, step->v->kind, err.text);
		traffic_step_free(&step);
		return;
	}
	re->started = clock_mono();
	rdk_start(re->rdk, step);
}

static void end_reading(struct round_reading *re)
{
	rdk_end(&re->rdk);
	re->started.ms = 0;
}

/* The operator waits for the first round. A login that may be refused is tried only when needed. */
static void connect_ahead(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct rounds *ro = &ss->live.rounds;

	if (!ss->live.kafka || cl->traffic->n_rounds > 0 ||
		cl->metadata_fact.know != KNOW_PRESENT ||
		rdk_may_be_refused(reach_config(ss->live.reach)))
		return;
	if (!ro->tails.rdk && round_expects_tails(cl, session_needs(ss)))
		ro->tails.rdk = connect_reading(ss, TRAFFIC_PAST, NULL);
	if (!ro->search.rdk && round_expects_records(&ro->round, cl, session_needs(ss)))
		ro->search.rdk = connect_reading(ss, TRAFFIC_RECORDS, NULL);
}

/* The model can take tails only after the round, which publishes their groups. */
static void read_past(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct rounds *ro = &ss->live.rounds;
	struct round_reading *tails = &ro->tails;
	bool is_held = tails->started.ms && cl->traffic->n_rounds == 1;
	bool is_old = mono_since(clock_mono(), tails->started) > TAILS_FRESH_MS;

	if (is_held && is_old && !rdk_has_failed(tails->rdk))
		end_reading(tails);
	if (!tails->started.ms && !cl->traffic->skips_groups)
		start_reading(ss, tails, round_past(&ro->round, cl, session_needs(ss)));
	if (tails->started.ms)
		rdk_release(tails->rdk);
	else
		end_reading(tails);
}

bool session_reads_past(const struct session *ss)
{
	return ss->live.rounds.tails.started.ms != 0;
}

/* ---- rounds ---- */

/* Frees the array. */
static void need_overrides(struct need_list *needs, const char **topics, size_t n)
{
	need_add(needs, (struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	mem_free(&topics);
}

/* An old topic is no candidate for a clean-up if its config shows that a program owns it. */
static void need_owners(const struct cluster *cl, struct need_list *needs)
{
	size_t n_dated, n = 0;
	const struct topic **dated = activity_dated_topics(cl, &n_dated);
	const char **topics = mem_array(n_dated + 1, sizeof(*topics));

	for (size_t i = 0; i < n_dated; i++)
		if (dated[i]->config_fact.know == KNOW_UNKNOWN &&
			topic_may_have_owner(cl, dated[i]))
			topics[n++] = dated[i]->name;
	need_overrides(needs, topics, n);
	mem_free(&dated);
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
	if (needs_have(session_needs(ss), NEED_ACTIVITY))
		need_owners(cl, &needs);
	session_declare(ss, &ss->live.rounds, &needs);
}

static void end_round_if_answered(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	ro->is_open = ro->awaits_step || ro->search.started.ms || ro->awaits_consumers;
	if (ro->is_open)
		return;
	end_reading(&ro->search);
	apply_own(ss, TRAFFIC_ROUND_ENDED, NULL);
	ro->has_due_activity = activity_is_due(session_cluster(ss), session_needs(ss));
	read_past(ss);
	if (session_polls_configs(ss))
		need_retention(ss);
}

/* Takes `step`. The configs travel meanwhile, unless they may block a broker for nothing. */
static void search_records(struct session *ss, struct traffic_step *step)
{
	struct round_reading *search = &ss->live.rounds.search;

	start_reading(ss, search, step);
	if (search->rdk)
		rdk_release(search->rdk);
	if (session_polls_configs(ss) && !behaviour_of(session_cluster(ss))->hides_zookeeper)
		need_retention(ss);
}

static void next_step(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct rounds *ro = &ss->live.rounds;

	if (ro->tails.rdk)
		start_reading(ss, &ro->tails, round_first_past(&ro->round, cl, session_needs(ss)));
	struct traffic_step *step = round_next(&ro->round, cl, session_needs(ss));

	if (step && step->v->kind == TRAFFIC_RECORDS) {
		search_records(ss, step);
		step = round_next(&ro->round, cl, session_needs(ss));
	}
	ro->awaits_step = step != NULL;
	if (step)
		kclient_send_step(ss->live.kafka, step);
	end_round_if_answered(ss);
}

/* A step needs the leaders of the partitions. */
static bool knows_cluster(const struct cluster *cl)
{
	return cluster_was_read(cl) || cl->metadata_fact.know == KNOW_PRESENT;
}

static uint32_t offline_partitions(const struct session *ss)
{
	return topic_count(&session_cluster(ss)->totals, PT_OFFLINE);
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
	if (ro->has_new_rows && interval < TRAFFIC_OFF_VIEW_MS)
		interval /= SCROLLING_TIMES;
	if (tr->n_groups > 0 && offline_partitions(ss) > ro->n_offline)
		interval = dur_sooner(interval, AFTER_OUTAGE_MS);
	return (mono_ms){ ro->begun.ms + interval };
}

static mono_ms topics_due(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	dur_ms interval =
		round_topics_interval(&ro->round.limits, session_cluster(ss), session_needs(ss));
	/* A full round comes first, so that the groups are known after any round. */
	bool awaits_groups = !ro->topics_begun.ms && groups_due(ss).ms;

	if (ss->live.needs.is_idle || awaits_groups)
		return (mono_ms){ 0 };
	if (ro->has_due_activity)
		return (mono_ms){ ro->topics_begun.ms + 1 };
	if (interval == 0)
		return (mono_ms){ 0 };
	if (ro->has_new_rows)
		interval /= SCROLLING_TIMES;
	return (mono_ms){ ro->topics_begun.ms + interval };
}

dur_ms rounds_wait(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	mono_ms requested = mono_earliest(ro->requested, ro->topics_requested);
	mono_ms due = mono_earliest(requested, mono_earliest(groups_due(ss), topics_due(ss)));

	if (!ss->live.kafka || ro->is_open ||
		(!knows_cluster(session_cluster(ss)) && !requested.ms))
		return -1;
	return due.ms ? dur_longer(mono_since(due, clock_mono()), 0) : -1;
}

static bool needs_sizes(const struct session *ss)
{
	const struct need_list *needs = session_needs(ss);
	bool follows_writes = needs_follow_writes(session_cluster(ss)->traffic, needs);
	bool replaces_polls = needs_have(needs, NEED_SIZES) && ss->live.rounds.spares_sizes;
	bool repeats_forecast = needs_have(needs, NEED_FORECAST) &&
		needs_have(needs, NEED_NEXT_RECORDS) && needs_every(needs, NEEDS_OF_GROUPS) > 0;

	return needs_have(needs, NEED_RATES) || follows_writes || replaces_polls ||
		repeats_forecast;
}

bool rounds_turn(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	connect_ahead(ss);
	if (rounds_wait(ss) != 0)
		return false;
	mono_ms now = clock_mono(), due = groups_due(ss);
	bool has_groups = needs_have(session_needs(ss), NEEDS_OF_FULL_ROUNDS) &&
		(ro->requested.ms || (due.ms && due.ms <= now.ms + SIZES_FRESH_MS));

	ro->topics_begun = now;
	if (has_groups) {
		ro->begun = now;
		ro->n_offline = offline_partitions(ss);
	}
	if (ro->requested.ms <= now.ms)
		ro->requested.ms = 0;
	if (ro->topics_requested.ms <= now.ms)
		ro->topics_requested.ms = 0;
	ro->has_new_rows = false;
	const struct cluster *cl = session_cluster(ss);
	bool is_narrow =
		round_is_narrow(&ro->round.limits, cl, session_needs(ss), has_groups, clock_wall());

	if (needs_sizes(ss) && !(is_narrow && ro->spares_sizes)) {
		ss->live.needs.sizes_from.ms = now.ms - SIZES_FRESH_MS;
		live_pass_needs(ss);
	}
	apply_own(ss, has_groups ? TRAFFIC_ROUND_BEGUN : TRAFFIC_TOPICS_BEGUN, NULL);
	if (is_narrow)
		apply_own(ss, TRAFFIC_NARROW, NULL);
	activity_choose(cl, session_needs(ss));
	consumers_begin_round(ss, has_groups);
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

	switch (kind) {
	case TRAFFIC_STEP_ENDED:
		next_step(ss);
		return !ro->is_open;
	case TRAFFIC_RECORDS:
		end_reading(&ro->search);
		end_round_if_answered(ss);
		return !ro->is_open;
	case TRAFFIC_PAST:
		end_reading(&ro->tails);
		return false;
	default:
		return false;
	}
}

bool rounds_take_consumers(struct session *ss, struct event *ev)
{
	consumers_take(ss, ev);
	end_round_if_answered(ss);
	return !ss->live.rounds.is_open;
}

void session_limit_rounds(struct session *ss, const struct round_limits *limits)
{
	ss->live.rounds.round.limits = *limits;
}

void rounds_fini(struct rounds *ro)
{
	end_reading(&ro->tails);
	end_reading(&ro->search);
	round_fini(&ro->round);
}
