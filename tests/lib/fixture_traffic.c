/* SPDX-License-Identifier: Apache-2.0 */
#include "tests/lib/fixture_traffic.h"

#include <assert.h>

#include "base/array.h"
#include "base/str.h"
#include "core/rounds/narrow.h"
#include "core/traffic/answers.h"

enum {
	UNKNOWN_TOPIC = 3,
	TOPIC_FORBIDDEN = 29,
	GROUP_FORBIDDEN = 30,
	UNSTABLE_COMMIT = 88,
	FAST = 1000000
};

void flow_leaders(struct flow *fl, int32_t of_partition_1, int32_t coordinator)
{
	fixture_said(fl->fx,
		arena_printf(fl->ar,
			"lives 1 2\n"
			"says " OFFSETS_TOPIC " 0 leader=%d replicas=1,2 isr=1,2\n"
			"says orders 0 leader=1 replicas=1,2 isr=1,2\n"
			"says orders 1 leader=%d replicas=1,2 isr=1,2\n"
			"says orders 2 leader=1 replicas=1,2 isr=1,2\n"
			"metadata 1 all controller=1",
			coordinator, of_partition_1));
}

struct flow *flow_new(void)
{
	struct flow *fl = mem_zalloc(sizeof(*fl));

	fl->fx = fixture_new();
	fl->ar = arena_new(0);
	fl->need.facts = NEED_AGES | NEED_PAST | NEED_OFFSETS;
	model_set_mode(fl->fx->md, MODE_BROKERS);
	flow_leaders(fl, 2, 1);
	for (int id = 1; id <= 2; id++)
		fixture_said(fl->fx,
			arena_printf(fl->ar,
				"link %d up\nsettings %d log.retention.hours=168 "
				"log.retention.bytes=-1 "
				"log.cleanup.policy=delete offsets.retention.minutes=10080",
				id, id));
	fixture_said(fl->fx, "topic-config orders");
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		fl->writes_per_s[i] = 100;
	fl->times[0] = fixture_now(fl->fx);
	return fl;
}

void flow_free(struct flow **pp)
{
	declarations_fini(&(*pp)->declared);
	fixture_free(&(*pp)->fx);
	arena_free(&(*pp)->ar);
	mem_free(&(*pp)->records);
	mem_free(pp);
}

struct flow_group *flow_group(struct flow *fl, const char *name)
{
	struct flow_group *group = &fl->groups[fl->n_groups++];

	*group = (struct flow_group){ name, "consumer", "Stable", .n_members = 1,
		.commit_every_s = 5, .reads_per_s = FAST, .stuck = FLOW_NONE,
		.unassigned = FLOW_NONE };
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		group->position[i] = group->committed[i] = fl->end[i];
	return group;
}

const struct consumer_group *flow_find(const struct flow *fl, const char *name)
{
	return traffic_group(fixture_cluster(fl->fx)->traffic, name);
}

/* ---- time ---- */

static void consume(struct flow *fl, struct flow_group *group)
{
	bool commits = group->commit_every_s > 0 && fl->second % group->commit_every_s == 0;

	if (group->restart_every_s > 0 && fl->second % group->restart_every_s == 0) {
		group->generation++;
		*array_push(fl->records, fl->n_records, fl->cap_records) =
			(struct past_record){ group->name, .n_members = group->n_members,
				.at = fixture_now(fl->fx) };
	}
	for (int i = 0; group->commit_every_s > 0 && i < FLOW_PARTITIONS; i++) {
		int64_t end = i == 0 && fl->open_transaction ? fl->open_transaction : fl->end[i];
		int64_t unread = end - group->position[i];

		if (i == group->unassigned)
			continue;
		if (i != group->stuck && unread > 0)
			group->position[i] +=
				unread < group->reads_per_s ? unread : group->reads_per_s;
		if (!commits || group->uncommitted & 1u << i)
			continue;
		group->committed[i] = group->position[i];
		*array_push(fl->records, fl->n_records, fl->cap_records) =
			(struct past_record){ group->name, "orders", i,
				.offset = group->committed[i], .at = fixture_now(fl->fx) };
	}
}

void flow_pass(struct flow *fl, int seconds)
{
	for (; seconds > 0; seconds--) {
		fl->fx->at += 1000;
		fl->second++;
		assert(fl->second < FLOW_SECONDS);
		fl->times[fl->second] = (wall_ms){ fixture_now(fl->fx).ms + fl->clock_ahead };
		for (int i = 0; i < FLOW_PARTITIONS; i++)
			fl->ends[fl->second][i] = fl->end[i] += fl->writes_per_s[i];
		for (size_t i = 0; i < fl->n_groups; i++)
			consume(fl, &fl->groups[i]);
	}
}

/* ---- answers ---- */

int64_t flow_size(const struct flow *fl, int partition)
{
	return (fl->end[partition] - fl->start[partition]) * FLOW_RECORD_BYTES;
}

int64_t flow_usable(const struct flow *fl)
{
	int64_t usable = fl->volume;

	for (int i = 0; i < FLOW_PARTITIONS; i++)
		usable -= flow_size(fl, i);
	return fl->volume < 0 ? -1 : usable;
}

static struct reported_offsets offsets_of(
	const struct flow_group *group, int member, struct arena *ar)
{
	struct reported_offsets out = { .v = arena_alloc(
						ar, sizeof(*out.v) * 2 * FLOW_PARTITIONS) };

	for (int k = 0; k < FLOW_PARTITIONS * (group->is_listed_twice ? 2 : 1); k++) {
		int i = k % FLOW_PARTITIONS;
		bool is_assigned = i != group->unassigned && !group->gets_no_partitions;

		if (member == FLOW_NONE || (is_assigned && i % group->n_members == member))
			out.v[out.n++] = (struct reported_offset){ "orders", i,
				.offset = group->uncommitted & 1u << i ? -1 : group->committed[i] };
	}
	return out;
}

static struct reported_offsets share_offsets_of(
	const struct flow *fl, const struct flow_group *group, struct arena *ar)
{
	struct reported_offsets out = offsets_of(group, FLOW_NONE, ar);

	for (uint32_t i = 0; i < out.n; i++) {
		struct reported_offset *one = &out.v[i];

		one->lag = group->hides_share_lag ? -1 : fl->end[one->partition] - one->offset;
		one->offset = larger(one->offset - group->start_trails_by, 0);
	}
	return out;
}

static bool describes_members(enum traffic_kind kind)
{
	return kind == TRAFFIC_CLASSIC || kind == TRAFFIC_CONSUMER || kind == TRAFFIC_SHARE ||
		kind == TRAFFIC_STREAMS;
}

static struct reported_group report_group(
	const struct flow *fl, const struct flow_group *group, const struct traffic_answer *an)
{
	struct reported_group out = { group->name, .type = group->type, .epoch = group->epoch,
		.protocol = group->protocol, .state = group->n_members > 0 ? group->state : "Empty",
		.error = group->error,
		.members = arena_alloc(
			an->ar, sizeof(*out.members) * (size_t)(group->n_members + 1)) };

	if (an->kind == TRAFFIC_SHARE_OFFSETS && !group->gets_no_partitions)
		out.offsets = share_offsets_of(fl, group, an->ar);
	if (an->kind == TRAFFIC_COMMITS && !fl->hides_topics)
		out.offsets = offsets_of(group, FLOW_NONE, an->ar);
	if (an->kind == TRAFFIC_STABLE_COMMITS && group->has_pending_commit) {
		out.offsets = offsets_of(group, FLOW_NONE, an->ar);
		out.offsets.v[0].error = UNSTABLE_COMMIT;
	}
	for (int i = 0; describes_members(an->kind) && i < group->n_members; i++)
		out.members[out.n_members++] = (struct reported_member){
			arena_printf(an->ar, "m%d-%d", i, group->generation),
			arena_printf(an->ar, "app-%d", i), "/10.0.0.1",
			.assigned = offsets_of(group, i, an->ar),
			.subscribed = &group->subscribed[i % 2],
			.n_subscribed = group->subscribed[i % 2] != NULL
		};
	return out;
}

static void answer_groups(
	const struct flow *fl, const struct traffic_subject *of, struct traffic_answer *an)
{
	an->groups = arena_alloc(an->ar, sizeof(*an->groups) * (FLOW_GROUPS + 1));
	if (str_same(of->name, PROBE_GROUP))
		an->groups[an->n_groups++] = (struct reported_group){ PROBE_GROUP,
			.error = fl->hides_groups ? GROUP_FORBIDDEN : 0 };
	if (fl->hides_groups || of->broker != group_home(fixture_cluster(fl->fx), "")->leader)
		return;
	for (size_t i = 0; i < fl->n_groups; i++)
		if (of->kind == TRAFFIC_LIST || str_same(of->name, fl->groups[i].name))
			an->groups[an->n_groups++] = report_group(fl, &fl->groups[i], an);
}

static void find_time(const struct flow *fl, int64_t time, struct reported_offset *one)
{
	int i = one->partition;

	for (int s = 1; s <= fl->second && one->offset < 0; s++) {
		int64_t first =
			fl->ends[s - 1][i] > fl->start[i] ? fl->ends[s - 1][i] : fl->start[i];

		if (fl->times[s].ms >= time && fl->ends[s][i] > first) {
			one->offset = first;
			one->timestamp = fl->times[s].ms;
		}
	}
}

static void answer_log(
	const struct flow *fl, const struct traffic_subject *of, struct traffic_answer *an)
{
	struct reported_offset *one = arena_alloc(an->ar, sizeof(*one));
	bool is_held =
		of->kind == TRAFFIC_STABLE_ENDS && of->partition == 0 && fl->open_transaction;

	*one = (struct reported_offset){ arena_strdup(an->ar, of->name), of->partition,
		.offset = -1 };
	an->offsets = (struct reported_offsets){ one, 1 };
	an->time = of->time;
	if (fl->hides_topics || !str_same(of->name, "orders"))
		one->error = fl->hides_topics ? TOPIC_FORBIDDEN : UNKNOWN_TOPIC;
	else if (of->kind == TRAFFIC_BY_TIME)
		find_time(fl, of->time, one);
	else if (of->kind == TRAFFIC_STARTS)
		one->offset = fl->start[of->partition];
	else if (of->kind == TRAFFIC_LEADER_ENDS && of->partition == 0)
		one->offset = fl->end[0] + fl->unreplicated;
	else
		one->offset = is_held ? fl->open_transaction : fl->end[of->partition];
}

static struct found_record find_record(
	const struct flow *fl, const struct traffic_subject *of, enum isolation isolation)
{
	int64_t offset = of->number, end = fl->end[of->partition];
	bool is_aborted =
		of->partition == 0 && offset >= fl->aborted.from && offset < fl->aborted.to;
	int second = 0;

	if (fl->refuses_records)
		return (struct found_record){ .kind = FOUND_FORBIDDEN };
	if (of->partition == 0 && isolation == READ_COMMITTED && fl->open_transaction)
		end = fl->open_transaction;
	if (is_aborted && (isolation == READ_COMMITTED || offset == fl->aborted.to - 1))
		offset = fl->aborted.to;
	if (offset >= end)
		return (struct found_record){ .kind = FOUND_END, .offset = end };
	while (second < fl->second && fl->ends[second][of->partition] <= offset)
		second++;
	return (struct found_record){ FOUND_RECORD, offset, fl->times[second] };
}

static void answer_search(
	const struct flow *fl, const struct traffic_subject *of, struct traffic_answer *an)
{
	an->searches = arena_alloc(an->ar, sizeof(*an->searches));
	an->n_searches = 1;
	*an->searches =
		(struct reported_search){ "orders", of->partition, .search.from = of->number };
	for (enum isolation isolation = 0; isolation < ISOLATIONS; isolation++)
		an->searches->search.found[isolation] = find_record(fl, of, isolation);
}

/* Each broker has the log dir /d. */
static void answer_size(
	const struct flow *fl, const struct traffic_subject *of, struct traffic_answer *an)
{
	struct reported_dir *dir = arena_alloc(an->ar, sizeof(*dir));

	*dir = (struct reported_dir){ "/d", .total_bytes = fl->volume,
		.usable_bytes = flow_usable(fl), .sizes = arena_alloc(an->ar, sizeof(*dir->sizes)),
		.n_sizes = str_same(of->name, "orders") };
	*dir->sizes = (struct reported_size){ "orders", of->partition,
		.bytes = flow_size(fl, of->partition) };
	an->dirs = dir;
	an->n_dirs = 1;
}

static struct event *event_now(
	const struct flow *fl, enum traffic_kind kind, int32_t broker, const char *why)
{
	return event_traffic(kind, broker, why, (mono_ms){ fl->fx->at }, fixture_now(fl->fx));
}

static void answer(struct flow *fl, const struct traffic_subject *of)
{
	struct event *ev = event_now(fl, of->kind, of->broker,
		of->broker == fl->silent_broker ? "no answer within 5s" : NULL);

	fl->n_subjects[of->kind]++;
	if (!ev->why && of->kind == TRAFFIC_RECORDS)
		answer_search(fl, of, ev->u.traffic);
	else if (!ev->why && of->kind == TRAFFIC_SIZES)
		answer_size(fl, of, ev->u.traffic);
	else if (!ev->why)
		(of->kind >= TRAFFIC_STARTS ? answer_log : answer_groups)(fl, of, ev->u.traffic);
	model_apply(fl->fx->md, ev);
}

static void answer_tails(struct flow *fl, const struct traffic_step *step)
{
	struct event *ev = event_now(
		fl, TRAFFIC_PAST, BROKER_NONE, fl->refuses_tails ? "no permission" : NULL);
	const char *names[FLOW_GROUPS];
	struct past_tail tail = { .from = fl->times[0],
		.groups = names,
		.records = fl->records,
		.n_groups = (uint32_t)step->n,
		.n_records = (uint32_t)fl->n_records };

	for (size_t i = 0; i < step->n; i++)
		names[i] = step->v[i].name;
	fl->n_subjects[TRAFFIC_PAST] += step->n;
	ev->u.traffic->tails = &tail;
	ev->u.traffic->n_tails = !ev->why;
	model_apply(fl->fx->md, ev);
}

static void count_trips(
	struct flow *fl, const struct traffic_round *round, const struct traffic_step *answered)
{
	struct traffic_step *tails =
		round_first_past(round, fixture_cluster(fl->fx), &fl->declared.merged);

	if (answered->v->kind == TRAFFIC_RECORDS)
		fl->trips_before_records = fl->n_trips;
	else
		fl->n_trips++;
	if (tails)
		fl->trips_before_tails = fl->n_trips;
	traffic_step_free(&tails);
}

const struct traffic *flow_round(struct flow *fl)
{
	const struct cluster *cl = fixture_cluster(fl->fx);
	struct traffic_round round = { .limits = fl->limits };
	struct need_list own = { 0 };
	struct traffic_step *step;

	fl->n_trips = fl->trips_before_tails = fl->trips_before_records = 0;
	need_add(&own, fl->need);
	declarations_take(&fl->declared, fl, &own);
	bool is_narrow =
		round_is_narrow(&fl->limits, cl, &fl->declared.merged, true, fixture_now(fl->fx));

	model_apply(fl->fx->md, event_now(fl, TRAFFIC_ROUND_BEGUN, BROKER_NONE, NULL));
	if (is_narrow)
		model_apply(fl->fx->md, event_now(fl, TRAFFIC_NARROW, BROKER_NONE, NULL));
	for (; (step = round_next(&round, cl, &fl->declared.merged)); traffic_step_free(&step)) {
		for (size_t i = 0; i < step->n; i++)
			answer(fl, &step->v[i]);
		count_trips(fl, &round, step);
	}
	model_apply(fl->fx->md, event_now(fl, TRAFFIC_ROUND_ENDED, BROKER_NONE, NULL));
	if ((step = round_past(&round, cl, &fl->declared.merged)))
		answer_tails(fl, step);
	traffic_step_free(&step);
	for (size_t i = 0; i < fl->n_groups; i++)
		if (flow_find(fl, fl->groups[i].name))
			fl->groups[i].seen |= 1u
				<< group_state_of(flow_find(fl, fl->groups[i].name));
	return cl->traffic;
}

void flow_watch(struct flow *fl, int seconds)
{
	for (; seconds > 0; seconds -= 10) {
		flow_pass(fl, 10);
		flow_round(fl);
	}
}
