/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the rounds about groups: begins them in time, and passes each step to its thread. */
#include <string.h>

#include "app/reach.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/groups/readers.h"
#include "core/pattern/pattern.h"
#include "core/rates/rates.h"
#include "core/settings/servers.h"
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

/* The listeners that have answered, else all. librdkafka may pick any address, and gives up at
 * the first listener that refuses our certificate or login. */
static struct broker_address *working_addresses(const struct session *ss, size_t *n)
{
	struct broker_address *list = live_addresses(ss, n);
	size_t n_working = 0;

	for (size_t i = 0; i < *n; i++) {
		const struct broker *broker = cluster_broker_find(session_cluster(ss), list[i].id);
		const struct link_info *link = &broker->link;
		bool has_answered = link->state == LINK_UP || link->last_answer.ms != 0;
		char address[sizeof(link->address)];

		servers_text(list[i].host, list[i].port, address, sizeof(address));
		if (has_answered && !link->error[0] && str_same(address, link->address))
			list[n_working++] = list[i];
	}
	if (n_working > 0)
		*n = n_working;
	return list;
}

/* The brokers that answer now. */
static size_t connected_addresses(
	const struct cluster *cl, struct broker_address out[SERVERS_MAX], struct arena *ar)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers && n < SERVERS_MAX; i++) {
		const struct link_info *link = &cl->brokers[i]->link;
		bool answers = cl->brokers[i]->up && link->state == LINK_UP && !link->error[0];
		struct zkserver server;

		if (answers && zkserver_parse(link->address, strlen(link->address), &server))
			out[n++] = (struct broker_address){ cl->brokers[i]->id,
				arena_strdup(ar, server.host), server.port };
	}
	return n;
}

struct rdk *live_read_records(
	struct session *ss, struct rdk_options opt, struct traffic_step *step, struct err *err)
{
	struct live *li = &ss->live;
	struct broker_address connected[SERVERS_MAX], *working = NULL;
	struct arena *ar = arena_new(0);
	struct rdk *reading = NULL;

	opt.config = reach_config(li->reach);
	opt.client_id = reach_client_id(li->reach);
	/* A search has no time for a dead bootstrap server. */
	if (step->v->kind == TRAFFIC_RECORDS) {
		opt.servers = connected;
		opt.n_servers = connected_addresses(session_cluster(ss), connected, ar);
	}
	if (opt.n_servers == 0) {
		opt.servers = li->bootstrap;
		opt.n_servers = li->n_bootstrap;
	}
	if (opt.n_servers == 0)
		opt.servers = working = working_addresses(ss, &opt.n_servers);
	if (opt.n_servers == 0)
		err_set(err, ERR_NET, "no broker answers");
	/* librdkafka would send a refused login again. */
	if (opt.n_servers > 0 && !kclient_is_login_refused(li->kafka, err))
		reading = rdk_begin(&opt, step, li->queue, err);
	else
		traffic_step_free(&step);
	mem_free(&working);
	arena_free(&ar);
	return reading;
}

/* Takes `step`. NULL: the reading can't begin, and the model has the reason. */
static struct rdk *begin_reading(struct session *ss, struct traffic_step *step)
{
	struct rdk_options opt = { .patience = RDK_PATIENCE_MS,
		.keeps_raw = ss->live.record != NULL };
	enum traffic_kind kind = step->v->kind;
	struct err err = { 0 };

	if (kind == TRAFFIC_RECORDS && ss->live.rounds.wish.records == RECORDS_OF_FOCUS)
		opt.patience = SKIP_PATIENCE_MS;
	struct rdk *reading = live_read_records(ss, opt, step, &err);

	if (!reading)
		apply_own(ss, kind, err.text);
	return reading;
}

static void read_past(struct session *ss, const struct traffic_wish *wish)
{
	struct rounds *ro = &ss->live.rounds;
	struct traffic_step *groups = ro->tails ? NULL : round_past(session_cluster(ss), wish);

	if (groups)
		ro->tails = begin_reading(ss, groups);
}

bool session_reads_past(const struct session *ss)
{
	return ss->live.rounds.tails != NULL;
}

/* ---- rounds ---- */

/* The check of a deletion needs all groups, and the ends of its topics. */
static struct traffic_wish wish_of(const struct live *li)
{
	struct traffic_wish wish = li->rounds.wish;

	wish.edits = li->rounds.edits;
	wish.validates = li->rounds.is_validating;
	if (li->rounds.watched) {
		wish.watched = li->rounds.watched_groups;
		wish.pattern = wish.every > 0 ? wish.pattern : li->rounds.watched_groups;
		wish.every = dur_sooner(wish.every > 0 ? wish.every : -1, TRAFFIC_ON_VIEW_MS);
		wish.past = wish.past == PAST_OF_NONE ? PAST_OF_SUSPECTS : wish.past;
		wish.wants_ages = true;
	}
	if (li->inquiry.fn) {
		wish.describes = false;
		wish.topics = li->inquiry.topics;
		wish.checks_rights = true;
	}
	return wish;
}

/* The time lag of a group is of use only with the retention of its topics. */
static void need_configs(struct session *ss, const struct traffic_wish *wish)
{
	size_t n = 0;
	const char **topics =
		wish->wants_ages ? traffic_unread_topics(session_cluster(ss)->traffic, &n) : NULL;

	session_need_configs(ss, CONFIGS_FOR_GROUPS, topics, n);
	mem_free(&topics);
	topics = rates_unread_topics(session_cluster(ss), &n);
	session_need_configs(ss, CONFIGS_FOR_RATES, topics, n);
	mem_free(&topics);
}

static void next_step(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;
	struct traffic_wish wish = wish_of(&ss->live);
	struct traffic_step *step = round_next(&ro->round, session_cluster(ss), &wish);

	ro->is_open = step != NULL;
	if (step && step->n > 0 && step->v->kind == TRAFFIC_RECORDS) {
		ro->search = begin_reading(ss, step);
		if (!ro->search)
			next_step(ss);
		return;
	}
	if (step) {
		kclient_send_step(ss->live.kafka, step);
		return;
	}
	apply_own(ss, TRAFFIC_ROUND_ENDED, NULL);
	if (!session_cluster(ss)->traffic->skips_groups)
		read_past(ss, &wish);
	if (session_polls_configs(ss))
		need_configs(ss, &wish);
	inquiry_take_round(ss);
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
	struct traffic_wish wish = wish_of(&ss->live);
	dur_ms first = wish.every > TRAFFIC_ON_VIEW_MS ? FIRST_SCREEN_MS : 0;

	if (wish.every == 0 || ss->live.needs.is_idle)
		return (mono_ms){ 0 };
	return (mono_ms){ ro->begun.ms + (tr->round > 0 ? round_interval(tr, &wish) : first) };
}

/* The first round has the groups, so that they are known after any round. */
static mono_ms topics_due(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;

	if (ro->wish.topics_every == 0 || ss->live.needs.is_idle || !ro->topics_begun.ms)
		return (mono_ms){ 0 };
	return (mono_ms){ ro->topics_begun.ms +
		round_topics_interval(session_cluster(ss), &ro->wish) };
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

static void need_sizes(struct session *ss, mono_ms now)
{
	const struct rounds *ro = &ss->live.rounds;
	bool has_writes = ro->wish.topics_every > 0 && session_cluster(ss)->traffic->has_writes;

	if (!ro->wish.measures_all && !has_writes && (ro->edits.n == 0 || ro->wish.every == 0))
		return;
	ss->live.needs.sizes_from.ms = now.ms - SIZES_FRESH_MS;
	live_pass_needs(ss);
}

void rounds_turn(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	if (rounds_wait(ss) != 0)
		return;
	mono_ms now = clock_mono(), due = groups_due(ss);
	bool has_groups = !ro->wish.skips_groups &&
		(ro->requested.ms || (due.ms && due.ms <= now.ms + SIZES_FRESH_MS));

	ro->topics_begun = now;
	ro->begun = has_groups ? now : ro->begun;
	ro->is_validating = ro->will_validate;
	ro->will_validate = false;
	if (ro->requested.ms <= now.ms)
		ro->requested.ms = 0;
	need_sizes(ss, now);
	apply_own(ss, has_groups ? TRAFFIC_ROUND_BEGUN : TRAFFIC_TOPICS_BEGUN, NULL);
	next_step(ss);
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

void rounds_take(struct session *ss, enum traffic_kind kind)
{
	if (kind == TRAFFIC_RECORDS)
		rdk_end(&ss->live.rounds.search);
	if (kind == TRAFFIC_STEP_ENDED || kind == TRAFFIC_RECORDS)
		next_step(ss);
	else if (kind == TRAFFIC_PAST)
		rdk_end(&ss->live.rounds.tails);
}

static void wish_fini(struct traffic_wish *wish)
{
	mem_free(&wish->focus);
	strset_fini(&wish->topics);
}

void rounds_fini(struct rounds *ro)
{
	rdk_end(&ro->tails);
	rdk_end(&ro->search);
	round_fini(&ro->round);
	arena_free(&ro->edits_text);
	wish_fini(&ro->wish);
	mem_free(&ro->watched);
	pattern_free(&ro->watched_groups);
}

void session_watch_groups(struct session *ss, const char *pattern)
{
	struct rounds *ro = &ss->live.rounds;

	if (str_same(pattern, ro->watched))
		return;
	mem_free(&ro->watched);
	pattern_free(&ro->watched_groups);
	if (!pattern)
		return;
	ro->watched = mem_strdup(pattern);
	ro->watched_groups = pattern_new(pattern, NULL);
	session_refresh_groups(ss, 0);
}

void session_follow_groups(struct session *ss, const struct traffic_wish *wish)
{
	struct rounds *ro = &ss->live.rounds;
	bool has_new_focus = wish->focus && !str_same(wish->focus, ro->wish.focus);
	bool has_new_survey = wish->survey != SURVEY_NONE && wish->survey != ro->wish.survey;
	bool has_new_topic = wish->describes && wish->every > 0 &&
		(!ro->wish.describes || !strset_has(&ro->wish.topics, wish->topics.v[0]));
	struct traffic_wish copy = *wish;

	copy.focus = mem_strdup_or_null(wish->focus);
	copy.topics = (struct strset){ 0 };
	if (wish->topics.n > 0)
		strset_fill(&copy.topics, (const char *const *)wish->topics.v, wish->topics.n);
	wish_fini(&ro->wish);
	ro->wish = copy;
	if (!ro->begun.ms)
		ro->begun = clock_mono();
	if (has_new_focus || has_new_survey || has_new_topic)
		session_refresh_groups(ss, 0);
}

void session_forecast(struct session *ss, struct config_edits edits, bool validates)
{
	struct rounds *ro = &ss->live.rounds;
	struct arena *ar = edits.n > 0 ? arena_new(0) : NULL;

	ro->edits = (struct config_edits){ ar ? arena_alloc(ar, edits.n * sizeof(*edits.v)) : NULL,
		edits.n };
	for (size_t i = 0; i < edits.n; i++)
		ro->edits.v[i] = (struct config_edit){ arena_strdup(ar, edits.v[i].topic),
			arena_strdup(ar, edits.v[i].key),
			edits.v[i].value ? arena_strdup(ar, edits.v[i].value) : NULL };
	arena_free(&ro->edits_text);
	ro->edits_text = ar;
	ro->will_validate = validates;
	ro->is_validating = false;
}

uint32_t session_refresh_groups(struct session *ss, dur_ms after)
{
	struct rounds *ro = &ss->live.rounds;

	ro->requested = mono_earliest(ro->requested, (mono_ms){ clock_mono().ms + after });
	return session_cluster(ss)->traffic->round + 1;
}
