/* SPDX-License-Identifier: Apache-2.0 */
/* Applies the answers of a round, and at its end decides which groups exist and are current. */
#include "core/rounds/store.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/map.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/configs/configs.h"
#include "core/groups/readers.h"
#include "core/groups/update.h"
#include "core/rates/rates.h"
#include "core/rescue/offline.h"
#include "core/rounds/activity.h"
#include "core/rounds/round.h"
#include "core/traffic/answers.h"
#include "core/transactions/transactions.h"
#include "core/zookeeper/zkconsumers.h"
#include "rounds_parts.h"

enum { CLOCK_STEP_MS = 5000, MISSED_MAX = 3 };

struct traffic *traffic_new(void)
{
	struct traffic tr = { .by_name = map_new(), .logs = map_new(), .described = map_new() };

	tr.activities = activities_new();
	return mem_dup(&tr, sizeof(tr));
}

static void forget_brokers(struct traffic *tr)
{
	for (size_t i = 0; i < tr->n_brokers; i++) {
		mem_free(&tr->brokers[i].failure);
		mem_free(&tr->brokers[i].share_failure);
	}
	mem_free(&tr->brokers);
	tr->n_brokers = 0;
}

static void publish_surveys(struct traffic *tr)
{
	offline_publish(tr);
	transactions_publish(tr);
}

void traffic_free(struct traffic **pp)
{
	publish_surveys(*pp); /* each call frees the older surveys */
	publish_surveys(*pp);
	forget_brokers(*pp);
	map_free(&(*pp)->by_name, group_free);
	map_free(&(*pp)->logs, logs_free);
	map_free(&(*pp)->described, described_free);
	activities_free(&(*pp)->activities);
	zk_consumers_free(&(*pp)->zk_consumers);
	mem_free(&(*pp)->groups);
	mem_free(&(*pp)->gap);
	mem_free(&(*pp)->past_failure);
	mem_free(&(*pp)->search_failure);
	mem_free(pp);
}

static void replace_text(char **text, const char *by)
{
	if (str_same(*text, by))
		return;
	mem_free(text);
	*text = mem_strdup_or_null(by);
}

static const char *error_text(int16_t error, char out[ERR_TEXT_MAX])
{
	switch (error) {
	case ERROR_LOADING:
		return "the coordinator is loading its groups";
	case ERROR_NO_COORDINATOR:
		return "the coordinator isn't available";
	case ERROR_NOT_COORDINATOR:
		return "the coordinator is moving";
	case ERROR_NO_LEADER:
		return "one of its partitions has no leader";
	case ERROR_GROUP_FORBIDDEN:
		return "no permission: this login needs DESCRIBE on the group";
	case ERROR_CLUSTER_FORBIDDEN:
		return "no permission: this login needs DESCRIBE on the cluster";
	case ERROR_NO_GROUP:
		return "the coordinator doesn't describe the group";
	default:
		str_printf(out, ERR_TEXT_MAX, "the coordinator answers with error %d", error);
		return out;
	}
}

/* ---- answers ---- */

static struct traffic_broker *broker_need(struct traffic *tr, int32_t id)
{
	size_t at = lower_bound(i, tr->n_brokers, tr->brokers[i].id < id);

	if (at == tr->n_brokers || tr->brokers[at].id != id)
		array_insert(tr->brokers, tr->n_brokers, at);
	tr->brokers[at].id = id;
	return &tr->brokers[at];
}

static struct traffic_broker *note_failure(struct traffic *tr, int32_t id, const char *why)
{
	struct traffic_broker *br = broker_need(tr, id);

	if (!br->failure)
		br->failure = mem_strdup(why);
	return br;
}

static void set_type(struct consumer_group *gr, const struct reported_group *from)
{
	static const char *const types[] = { "classic", "consumer", "share", "streams" };
	bool is_known = !from->type || !from->type[0];

	gr->type = GROUP_CLASSIC;
	for (enum group_type type = 0; !is_known && type <= GROUP_STREAMS; type++)
		if ((is_known = typed_is(from->type, SIZE_MAX, types[type])))
			gr->type = type;
	replace_text(&gr->other_type, is_known ? NULL : from->type);
	if (gr->type == GROUP_CLASSIC && is_known && !from->protocol[0])
		gr->type = GROUP_SIMPLE;
	else if (gr->type == GROUP_CLASSIC && str_same(from->protocol, "connect"))
		gr->type = GROUP_CONNECT;
}

/* Two brokers list a group while its coordinator moves. */
static void take_listed(const struct cluster *cl, int32_t broker, const struct reported_group *from)
{
	struct traffic *tr = cl->traffic;
	struct consumer_group *gr = map_find(tr->by_name, from->name);

	if (!gr) {
		gr = mem_zalloc(sizeof(*gr));
		gr->name = mem_strdup(from->name);
		gr->state = GROUP_UNKNOWN;
		map_set(tr->by_name, gr->name, gr);
	} else if (gr->listed == tr->round && live_leader(group_home(cl, gr->name)) != broker) {
		return;
	}
	gr->listed = tr->round;
	gr->coordinator = broker;
	gr->n_missed = 0;
	gr->error = 0;
	set_type(gr, from);
	if (from->state)
		replace_text(&gr->kafka_state, from->state);
}

static void take_list(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	int32_t broker = ev->id;
	char text[ERR_TEXT_MAX];

	if (an->error != 0)
		note_failure(cl->traffic, broker, error_text(an->error, text));
	broker_need(cl->traffic, broker)->has_listed = an->error == 0;
	cl->traffic->is_loading |= an->error == ERROR_LOADING;
	for (uint32_t i = 0; an->error == 0 && i < an->n_groups; i++)
		take_listed(cl, broker, &an->groups[i]);
}

/* An offset that can't be read must not look like none. A share group lists deleted topics. */
static int16_t error_of(const struct reported_group *from)
{
	for (uint32_t i = 0; from->error == 0 && i < from->offsets.n; i++)
		if (from->offsets.v[i].error != 0 &&
			from->offsets.v[i].error != ERROR_UNKNOWN_PARTITION)
			return from->offsets.v[i].error;
	return from->error;
}

/* NULL: no broker has listed the group. The answer about PROBE_GROUP shows the login's rights. */
static struct consumer_group *answered_group(
	struct traffic *tr, const struct traffic_answer *an, const struct reported_group *from)
{
	const char *name = from->name ? from->name : an->group;

	if (str_same(name, PROBE_GROUP))
		tr->sees_groups = from->error == ERROR_GROUP_FORBIDDEN ? KNOW_ABSENT : KNOW_PRESENT;
	return name ? map_find(tr->by_name, name) : NULL;
}

enum group_part { PART_MEMBERS, PART_COMMITS };

static void take_groups(const struct cluster *cl, const struct event *ev, enum group_part part)
{
	const struct traffic_answer *an = ev->u.traffic;
	struct traffic *tr = cl->traffic;

	for (uint32_t i = 0; i < an->n_groups; i++) {
		struct reported_group *from = &an->groups[i];
		struct consumer_group *gr = answered_group(tr, an, from);

		if (!gr)
			continue;
		tr->is_loading |=
			from->error == ERROR_LOADING || from->error == ERROR_NOT_COORDINATOR;
		if (error_of(from) != 0)
			gr->error = error_of(from);
		else if (part == PART_COMMITS)
			offsets_take(tr, gr, from);
		else if (str_same(from->state, "Dead"))
			gr->error = ERROR_NO_GROUP;
		else
			members_take(cl, gr, from, ev->seen_wall);
		if (gr->described == tr->round && gr->fetched == tr->round)
			group_add_unclaimed(cl, gr);
	}
}

static void take_members(const struct cluster *cl, const struct event *ev)
{
	take_groups(cl, ev, PART_MEMBERS);
}

static void take_commits(const struct cluster *cl, const struct event *ev)
{
	take_groups(cl, ev, PART_COMMITS);
}

static void take_stable_commits(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;

	for (uint32_t i = 0; i < an->n_groups; i++) {
		struct consumer_group *gr = answered_group(cl->traffic, an, &an->groups[i]);

		if (gr)
			pending_commits_take(cl->traffic, gr, &an->groups[i]);
	}
}

static void take_logs(const struct cluster *cl, const struct event *ev)
{
	logs_take(cl->traffic, ev->u.traffic, ev->seen_wall);
}

static void take_follower_starts(const struct cluster *cl, const struct event *ev)
{
	logs_take_follower(cl->traffic, ev->u.traffic, ev->id);
}

/* ---- the end of a round ---- */

/* Why this broker's groups may be missing, or NULL. */
static const char *why_unlisted(const struct cluster *cl, int32_t id, char out[ERR_TEXT_MAX])
{
	const struct traffic_broker *br = traffic_broker_find(cl->traffic, id);

	if (br && br->has_listed)
		return NULL;
	if (br && br->failure)
		str_printf(out, ERR_TEXT_MAX, "broker %d: %s", id, br->failure);
	else
		str_printf(out, ERR_TEXT_MAX, "broker %d is down", id);
	return out;
}

/* A coordinator that is down causes no error: the other brokers just don't list its groups. */
static const char *find_gap(const struct cluster *cl, char out[ERR_TEXT_MAX])
{
	const struct topic *tp = cluster_topic_find(cl, OFFSETS_TOPIC);
	bool has_none =
		!tp && (cluster_lists_all_topics(cl) || cl->traffic->sees_topics == KNOW_PRESENT);
	size_t n_offline = 0;

	for (size_t i = 0; tp && i < tp->n_parts; i++)
		n_offline += live_leader(&tp->parts[i]) == BROKER_NONE;
	if (n_offline > 0) {
		str_printf(out, ERR_TEXT_MAX, "%zu partition%s of " OFFSETS_TOPIC " %s no leader",
			n_offline, n_offline == 1 ? "" : "s", n_offline == 1 ? "has" : "have");
		return out;
	}
	for (size_t i = 0; tp && i < tp->n_parts; i++)
		if (why_unlisted(cl, tp->parts[i].leader, out))
			return out;
	/* Some services hide OFFSETS_TOPIC, so a list that has failed is a gap even without it. */
	for (size_t i = 0; !tp && i < cl->n_brokers; i++) {
		int32_t id = cl->brokers[i]->id;
		bool was_queried =
			traffic_broker_find(cl->traffic, id) && !cluster_lists_all_topics(cl);

		if ((!has_none || was_queried) && why_unlisted(cl, id, out))
			return out;
	}
	return cl->n_brokers == 0 ? "no broker is known" : NULL;
}

/* NULL: the round didn't query the group. */
static const char *failure_of(
	const struct cluster *cl, const struct consumer_group *gr, char out[ERR_TEXT_MAX])
{
	const struct partition *home = group_home(cl, gr->name);
	const struct traffic_broker *br = traffic_broker_find(cl->traffic, gr->coordinator);

	if (gr->listed != cl->traffic->round) {
		if (home && live_leader(home) == BROKER_NONE)
			return "its coordinator is down";
		return why_unlisted(cl, home ? home->leader : gr->coordinator, out)
			? out
			: error_text(ERROR_NOT_COORDINATOR, out);
	}
	if (group_lacks_share_state(cl, gr))
		return SHARE_STATE_TOPIC " is offline";
	if (group_cannot_write_share_state(cl, gr))
		return SHARE_STATE_TOPIC " is under min ISR";
	const struct partition_log *offline = share_offline_log(cl, gr);

	if (offline && gr->described == cl->traffic->round) {
		str_printf(
			out, ERR_TEXT_MAX, "%s %d: no leader", offline->topic, offline->partition);
		return out;
	}
	if (gr->error != 0)
		return error_text(gr->error, out);
	if (gr->type == GROUP_SHARE && br && br->share_failure)
		return br->share_failure;
	if (!br || !br->failure)
		return gr->described == cl->traffic->round || gr->fetched == cl->traffic->round
			? error_text(ERROR_NO_GROUP, out)
			: NULL;
	str_printf(out, ERR_TEXT_MAX, "broker %d: %s", br->id, br->failure);
	return out;
}

/*
 * No broker lists a group, or reports an error, between the resignation of its coordinator and the
 * moment when the next one begins to load. Metadata may not show that yet. But Kafka deletes no
 * group that has members.
 */
static bool may_be_moving(const struct consumer_group *gr, const struct partition *home)
{
	bool has_new_coordinator = home && live_leader(home) != gr->coordinator;

	return has_new_coordinator || gr->n_members > 0 || group_state_is_alarm(gr->state);
}

/*
 * A listed group may have expired before it was described. A group that isn't listed is deleted if
 * no groups can be missing, or if its coordinator has omitted it MISSED_MAX times.
 */
static bool is_gone(const struct cluster *cl, struct consumer_group *gr)
{
	const struct traffic *tr = cl->traffic;
	const struct partition *home = group_home(cl, gr->name);
	char unused[ERR_TEXT_MAX];

	if (gr->listed == tr->round)
		return gr->error == ERROR_NO_GROUP && gr->n_parts == 0 && !gr->other_type;
	gr->n_missed += !why_unlisted(cl, home ? live_leader(home) : gr->coordinator, unused);
	if (gr->n_missed == 1 && may_be_moving(gr, home))
		return false;
	for (size_t i = 0; gr->n_missed < MISSED_MAX && i < tr->n_brokers; i++)
		if (tr->brokers[i].failure)
			return false;
	return !tr->gap || gr->n_missed >= MISSED_MAX;
}

/* `after` NULL: the group no longer exists. */
static void note_state(struct cluster *cl, const struct consumer_group *gr, enum group_state before,
	const char *after)
{
	struct transition tr = { TRANSITION_GROUP, -1, BROKER_NONE, .name = gr->name,
		.before.text = group_state_name(before), .after.text = after,
		.at = cl->traffic->seen };

	transitions_append(&cl->transitions, &tr);
}

static bool hides_progress(const struct traffic *tr, const struct consumer_group *gr)
{
	bool may_have_work = gr->n_members > 0 || gr->type == GROUP_CONNECT;

	return group_may_lack_offsets(tr, gr) || (group_keeps_no_offsets(tr, gr) && may_have_work);
}

static void judge(struct cluster *cl, struct consumer_group *gr)
{
	enum group_state before = gr->state;

	if (gr->is_current)
		judge_state(gr, cl->traffic->past_failure || !group_home(cl, gr->name));
	else
		judge_interrupt(cl, gr, cl->traffic->seen);
	if (gr->state >= GROUP_OK && hides_progress(cl->traffic, gr))
		gr->state = GROUP_UNKNOWN;
	if (gr->state != before &&
		(group_state_is_alarm(before) || group_state_is_alarm(gr->state)))
		note_state(cl, gr, before,
			gr->state == GROUP_UNKNOWN ? "unknown" : group_state_name(gr->state));
}

static void count_states(struct traffic *tr)
{
	memset(tr->by_state, 0, sizeof(tr->by_state));
	tr->n_unqueried = tr->n_offsets = 0;
	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		tr->by_state[gr->state] += gr->is_current || group_state_of(gr) != GROUP_UNKNOWN;
		tr->n_unqueried += !gr->is_current && !gr->failure;
		tr->n_offsets += gr->n_parts;
	}
}

static int group_cmp(const void *a, const void *b)
{
	const struct consumer_group *const *x = a, *const *y = b;

	return strcmp((*x)->name, (*y)->name);
}

/* Lists the groups that remain, and keeps their logs. */
static void list_groups(struct cluster *cl)
{
	struct traffic *tr = cl->traffic;
	bool has_changed = map_count(tr->by_name) != tr->n_groups;
	void *value;

	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);) {
		struct consumer_group *gr = value;

		if (!is_gone(cl, gr)) {
			for (size_t i = 0; i < gr->n_parts; i++)
				gr->parts[i].log->used = tr->round;
			continue;
		}
		if (group_state_is_alarm(gr->state))
			note_state(cl, gr, gr->state, NULL);
		group_free(map_remove(tr->by_name, gr->name));
		has_changed = true;
	}
	if (!has_changed)
		return;
	tr->groups = mem_realloc_array(
		tr->groups, map_count(tr->by_name) + 1, sizeof(struct consumer_group *));
	tr->n_groups = 0;
	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);)
		tr->groups[tr->n_groups++] = value;
	qsort(tr->groups, tr->n_groups, sizeof(struct consumer_group *), group_cmp);
}

static void publish_topics(struct cluster *cl, wall_ms now)
{
	logs_publish(cl->traffic, cl, now);
	configs_publish(cl->traffic);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks)
			rates_update(cl, cl->brokers[i]);
	activity_publish(cl, now);
}

static void end_round(struct cluster *cl, wall_ms now)
{
	struct traffic *tr = cl->traffic;
	char text[ERR_TEXT_MAX];

	tr->n_rounds = tr->round;
	if (tr->skips_groups) {
		publish_topics(cl, now);
		return;
	}
	tr->seen = now;
	if (!tr->is_narrow)
		tr->wide_begun = tr->begun;
	replace_text(&tr->gap, find_gap(cl, text));
	list_groups(cl);
	publish_topics(cl, now);
	publish_surveys(tr);
	for (size_t i = 0; i < tr->n_groups; i++) {
		struct consumer_group *gr = tr->groups[i];

		/* Kafka can report an offline state as "no offset", without an error. */
		gr->is_current = gr->described == tr->round && gr->fetched == tr->round &&
			!group_lacks_share_state(cl, gr);
		replace_text(&gr->failure, gr->is_current ? NULL : failure_of(cl, gr, text));
		if (gr->is_current) {
			group_publish(cl, gr, now);
			judge_sample(cl, gr, now);
		}
		judge(cl, gr);
	}
	readers_publish(tr);
}

/* All samples have times of the wall clock, so they are worthless after it has stepped. */
static bool begin_round(const struct cluster *cl, const struct event *ev)
{
	struct traffic *tr = cl->traffic;
	int64_t offset = ev->seen_wall.ms - ev->seen.ms;
	bool has_stepped = tr->round > 0 && llabs(offset - tr->clock_offset) > CLOCK_STEP_MS;
	bool is_outdated =
		has_stepped || (tr->round > 0 && cl->cluster_id_changed.ms >= tr->begun.ms);

	if (is_outdated) {
		map_clear(tr->by_name, group_free);
		map_clear(tr->logs, logs_free);
		activities_free(&tr->activities);
		tr->activities = activities_new();
		tr->has_all_readers = false;
		tr->n_groups = 0;
		tr->wide_begun = (wall_ms){ 0 };
		replace_text(&tr->gap,
			has_stepped ? "the clock has changed" : "this is another cluster now");
	}
	tr->clock_offset = offset;
	tr->round++;
	tr->skips_groups = ev->u.traffic->kind == TRAFFIC_TOPICS_BEGUN;
	tr->is_narrow = false;
	tr->begun_before = tr->begun;
	tr->begun = ev->seen_wall;
	tr->is_loading = false;
	forget_brokers(tr);
	logs_begin(tr);
	return is_outdated;
}

static void take_past(struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	struct traffic *tr = cl->traffic;

	replace_text(&tr->past_failure, ev->why);
	tr->past_failed = ev->why ? ev->seen_wall : (wall_ms){ 0 };
	for (uint32_t i = 0; i < an->n_tails; i++)
		past_take(tr, &an->tails[i], ev->seen_wall);
	/* In the middle of a round, the members are newer than the offsets. */
	for (size_t i = 0; tr->round == tr->n_rounds && i < tr->n_groups; i++)
		if (tr->groups[i]->is_current)
			judge(cl, tr->groups[i]);
}

/* The survey of offline partitions reads open transactions, too. */
static void take_survey(const struct cluster *cl, const struct event *ev)
{
	if (cl->traffic->next_offline)
		offline_take(cl, ev);
	else
		transactions_take(cl, ev);
}

/* KNOW_ABSENT: the broker works, but can't get this kind of request. */
static void fail_broker(const struct cluster *cl, const struct event *ev)
{
	const char *why = ev->why ? ev->why : "it belongs to another cluster";

	note_failure(cl->traffic, ev->id, why)->is_unreachable |= ev->know != KNOW_ABSENT;
}

static void fail_search(const struct cluster *cl, const struct event *ev)
{
	if (ev->know == KNOW_ABSENT && cluster_has_tiering(cl))
		broker_need(cl->traffic, ev->id)->has_slow_search = true;
	else
		fail_broker(cl, ev);
}

/* The broker passes this request on, so a missing answer says nothing about its other groups. */
static void fail_share_offsets(const struct cluster *cl, const struct event *ev)
{
	if (ev->know == KNOW_ABSENT)
		replace_text(&broker_need(cl->traffic, ev->id)->share_failure, ev->why);
	else
		fail_broker(cl, ev);
}

static void fail_survey(const struct cluster *cl, const struct event *ev);

static const struct {
	void (*take)(const struct cluster *cl, const struct event *ev);
	void (*fail)(const struct cluster *cl, const struct event *ev);
} handlers[TRAFFIC_KINDS] = {
#define STEP(id, type, name, handler, failure) [TRAFFIC_##id] = { handler, failure },
#include "core/cluster/reads.def"
};

/* A survey shows its own gaps, so its handler also gets the failures. */
static void fail_survey(const struct cluster *cl, const struct event *ev)
{
	if (ev->know != KNOW_ABSENT)
		fail_broker(cl, ev);
	handlers[ev->u.traffic->kind].take(cl, ev);
}

static void take_read(const struct cluster *cl, const struct event *ev)
{
	if (cl->foreign_id)
		fail_broker(cl, ev);
	else if (ev->why)
		handlers[ev->u.traffic->kind].fail(cl, ev);
	else
		handlers[ev->u.traffic->kind].take(cl, ev);
}

/* True: the groups that readers see have changed. */
static bool take_event(struct cluster *cl, const struct event *ev)
{
	bool is_in_round = cl->traffic->round != cl->traffic->n_rounds;

	switch (ev->u.traffic->kind) {
	case TRAFFIC_ROUND_BEGUN:
	case TRAFFIC_TOPICS_BEGUN:
		return begin_round(cl, ev);
	case TRAFFIC_NARROW:
		cl->traffic->is_narrow = is_in_round;
		return false;
	case TRAFFIC_STEP_ENDED:
		return false;
	case TRAFFIC_ROUND_ENDED:
		if (is_in_round)
			end_round(cl, ev->seen_wall);
		return is_in_round;
	case TRAFFIC_PAST:
		take_past(cl, ev);
		return true;
	case TRAFFIC_RECORDS:
		if (is_in_round)
			searches_take(cl->traffic, ev);
		return false;
	default:
		if (is_in_round)
			take_read(cl, ev);
		return false;
	}
}

bool traffic_take(struct cluster *cl, const struct event *ev)
{
	bool has_changed = take_event(cl, ev);

	if (has_changed)
		count_states(cl->traffic);
	return has_changed;
}
