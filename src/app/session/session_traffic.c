/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the rounds about groups: begins them in time, and passes each step to the kafka thread. */
#include "app/reach.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/servers.h"
#include "core/traffic/readers.h"
#include "io/clock.h"
#include "io/rdk/rdk.h"
#include "session_parts.h"

/* If no view shows groups, the first round waits this long, so that the polls go first. */
enum { FIRST_SCREEN_MS = 3000 };

static void apply_own(struct session *ss, enum traffic_kind kind, const char *why)
{
	struct event *ev = event_traffic(kind, BROKER_NONE, why, clock_mono(), clock_wall());

	live_record(ss, ev);
	model_apply(ss->model, ev);
}

/* ---- tails ---- */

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

static void read_past(struct session *ss, const struct traffic_wish *wish)
{
	struct live *li = &ss->live;
	struct traffic_step *groups =
		li->rounds.tails ? NULL : round_past(session_cluster(ss), wish);
	struct rdk_options opt = { reach_config(li->reach), li->bootstrap, li->n_bootstrap,
		reach_client_id(li->reach), RDK_PATIENCE_MS, .keeps_raw = li->record != NULL };
	struct broker_address *working = NULL;
	struct err err = { 0 };

	if (!groups)
		return;
	if (opt.n_servers == 0)
		opt.servers = working = working_addresses(ss, &opt.n_servers);
	/* librdkafka would send a refused login again. */
	if (opt.n_servers > 0 && !kclient_is_login_refused(li->kafka, &err))
		li->rounds.tails = rdk_begin(&opt, groups, li->queue, &err);
	else
		traffic_step_free(&groups);
	if (!li->rounds.tails)
		apply_own(ss, TRAFFIC_PAST, err.code != ERR_NONE ? err.text : "no broker answers");
	mem_free(&working);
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

	if (li->inquiry.fn) {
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
}

static void next_step(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;
	struct traffic_wish wish = wish_of(&ss->live);
	struct traffic_step *step = round_next(&ro->round, session_cluster(ss), &wish);

	ro->is_open = step != NULL;
	if (step) {
		kclient_send_step(ss->live.kafka, step);
		return;
	}
	apply_own(ss, TRAFFIC_ROUND_ENDED, NULL);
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

dur_ms rounds_wait(const struct session *ss)
{
	const struct rounds *ro = &ss->live.rounds;
	const struct cluster *cl = session_cluster(ss);
	mono_ms due = ro->requested;

	if (!ss->live.kafka || ro->is_open || (!knows_cluster(cl) && !ro->requested.ms))
		return -1;
	if (ro->wish.every > 0 && !ss->live.needs.is_idle) {
		dur_ms first = ro->wish.every > TRAFFIC_ON_VIEW_MS ? FIRST_SCREEN_MS : 0;
		dur_ms interval =
			cl->traffic->round > 0 ? round_interval(cl->traffic, &ro->wish) : first;

		due = mono_earliest(due, (mono_ms){ ro->begun.ms + interval });
	}
	return due.ms ? dur_longer(mono_since(due, clock_mono()), 0) : -1;
}

void rounds_turn(struct session *ss)
{
	struct rounds *ro = &ss->live.rounds;

	if (rounds_wait(ss) != 0)
		return;
	ro->begun = clock_mono();
	if (ro->requested.ms <= ro->begun.ms)
		ro->requested.ms = 0;
	apply_own(ss, TRAFFIC_ROUND_BEGUN, NULL);
	next_step(ss);
}

void rounds_take(struct session *ss, enum traffic_kind kind)
{
	if (kind == TRAFFIC_STEP_ENDED)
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
	round_fini(&ro->round);
	wish_fini(&ro->wish);
}

void session_follow_groups(struct session *ss, const struct traffic_wish *wish)
{
	struct rounds *ro = &ss->live.rounds;
	bool has_new_focus = wish->focus && !str_same(wish->focus, ro->wish.focus);
	bool has_new_survey = wish->survey != SURVEY_NONE && wish->survey != ro->wish.survey;
	struct traffic_wish copy = *wish;

	copy.focus = mem_strdup_or_null(wish->focus);
	copy.topics = (struct strset){ 0 };
	if (wish->topics.n > 0)
		strset_fill(&copy.topics, (const char *const *)wish->topics.v, wish->topics.n);
	wish_fini(&ro->wish);
	ro->wish = copy;
	if (!ro->begun.ms)
		ro->begun = clock_mono();
	if (has_new_focus || has_new_survey)
		session_refresh_groups(ss, 0);
}

uint32_t session_refresh_groups(struct session *ss, dur_ms after)
{
	struct rounds *ro = &ss->live.rounds;

	ro->requested = mono_earliest(ro->requested, (mono_ms){ clock_mono().ms + after });
	return session_cluster(ss)->traffic->round + 1;
}
