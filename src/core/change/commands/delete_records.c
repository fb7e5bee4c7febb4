/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes the records of partitions before an offset. The topic stays, so writers are no harm. */
#include "core/change/delete_records.h"

#include "base/map.h"
#include "core/change/check.h"
#include "core/groups/readers.h"
#include "core/needs/need.h"
#include "core/pattern/policy.h"
#include "core/traffic/answers.h"

enum { EVIDENCE_EVERY_MS = 1000 };

/* ---- items ---- */

static struct command_item item_of(struct command *cm, const struct cluster *cl, const char *topic,
	int32_t partition, bool by_hand)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, partition, BROKER_NONE });

	it.by_hand = by_hand;
	if (partition == PARTITION_NONE)
		it.name = it.topic;
	return it;
}

static struct finding refuse_topic(
	struct command *cm, const struct command_item *it, const struct command_facts *fa)
{
	const struct topic *tp = command_item_topic(it, fa->cl);

	if (!tp)
		return obstacle_new("unknown-topic", "The brokers don't list this topic.");
	if (tp->internal)
		return obstacle_new("internal", "Kafka deletes no records of an internal topic.");
	return obstacle_of_topic(cm, it, fa, cm->text);
}

void command_add_cut(
	struct command *cm, const struct command_facts *fa, struct cut_row row, bool by_hand)
{
	struct command_item it = item_of(cm, fa->cl, row.topic, row.partition, by_hand);
	struct finding ob = refuse_topic(cm, &it, fa);

	it.cut = arena_alloc(cm->text, sizeof(*it.cut));
	*it.cut = (struct record_cut){
		.target = row.target, .start = -1, .new_start = -1, .end = -1
	};
	if (row.target.kind == CUT_OLDER)
		it.cut->dated_before.ms = fa->now.ms - row.target.n;
	if (ob.kind)
		command_leave_out(&it, ITEM_EXCLUDED, ob.kind, ob.text);
	else if (!cluster_partition_find(fa->cl, row.topic, row.partition))
		command_leave_out(&it, ITEM_EXCLUDED, "unknown-partition",
			"The brokers don't list this partition.");
	command_append(cm, fa->cl, &it);
}

void command_add_cuts(struct command *cm, const struct command_facts *fa,
	const struct command_subject *subject, const struct ids *partitions,
	struct cut_target target)
{
	const struct topic *tp = subject->topic;
	struct command_item whole = item_of(cm, fa->cl, tp->name, PARTITION_NONE, subject->by_hand);
	struct cut_row row = { .topic = tp->name, .partition = PARTITION_NONE, .target = target };
	size_t n = partitions->n > 0 ? partitions->n : tp->n_parts;

	if (refuse_topic(cm, &whole, fa).kind) {
		command_add_cut(cm, fa, row, subject->by_hand);
		return;
	}
	for (size_t i = 0; i < n; i++) {
		row.partition = partitions->n > 0 ? partitions->v[i] : tp->parts[i].id;
		command_add_cut(cm, fa, row, subject->by_hand);
	}
}

static bool is_valid_target(const char *text, struct err *err)
{
	return cut_parse(text, &(struct cut_target){ 0 }, err);
}

static void select_topic(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	struct cut_target target;

	if (cut_parse(subject->parameter, &target, NULL))
		command_add_cuts(cm, fa, subject, &(struct ids){ 0 }, target);
}

size_t cuts_count_topics(const struct command *cm, bool counts_needless)
{
	struct map *topics = map_new();

	for (size_t i = 0; i < cm->n_items; i++)
		map_set(topics, cm->items[i].topic, topics);
	for (size_t i = 0; counts_needless && i < cm->n_left_out; i++)
		if (cm->left_out[i].state == ITEM_NOT_NEEDED)
			map_set(topics, cm->left_out[i].topic, topics);
	size_t n = map_count(topics);

	map_free(&topics, NULL);
	return n;
}

int64_t cuts_count_records(const struct command *cm, enum item_state state)
{
	int64_t n = 0;

	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++)
		if (it->state == state)
			n = disk_bytes_plus(n, it->cut->new_start - it->cut->start);
	return n;
}

/* ---- the offsets ---- */

static const struct partition_log *log_of(const struct command_item *it, const struct cluster *cl)
{
	return traffic_log(cl->traffic, it->topic, it->partition);
}

static int32_t leader_of(const struct command_item *it, const struct cluster *cl)
{
	return live_leader(cluster_partition_find(cl, it->topic, it->partition));
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	struct finding ob = obstacle_of_partition(it, tp);
	int32_t leader = leader_of(it, cl);

	if (ob.kind)
		return ob;
	if (leader == BROKER_NONE)
		return obstacle_new("offline", "The partition has no leader.");
	if (it->broker != BROKER_NONE && it->broker != leader)
		return obstacle_new("leader-changed",
			"The partition's leader has changed. Run the command again.");
	return obstacle_of_receiver(cl, leader, ar);
}

/* If the policy is unknown, the leader decides. */
static bool only_compacts(const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = command_item_topic(it, cl);
	const struct broker *leader = cluster_broker_find(cl, leader_of(it, cl));

	if (!tp || !leader || !fact_is_known(&tp->config_fact))
		return false;
	const char *policy = topic_log_setting(tp, leader, "log.cleanup.policy");

	return config_has_word(policy, "compact") && !config_has_word(policy, "delete");
}

static const char *why_unread(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct partition_log none = { .topic = it->topic, .partition = it->partition };
	const struct partition_log *log = log_of(it, cl);

	return arena_printf(
		ar, "The partition's offsets are unknown: %s.", log_failure(cl, log ? log : &none));
}

#define FUTURE_RECORD \
	"A record is dated in the future, so all records after it stay. Delete before an " \
	"offset, or delete all records."

static void fix_item(struct command_item *it, const struct command_facts *fa, struct arena *ar)
{
	const struct record_cut *cut = it->cut;

	switch (cut_fix(it->cut, log_of(it, fa->cl), fa->now)) {
	case CUT_UNREAD:
		command_leave_out(it, ITEM_EXCLUDED, "unread", why_unread(it, fa->cl, ar));
		break;
	case CUT_BEYOND_END:
		command_leave_out(it, ITEM_EXCLUDED, "beyond-end",
			arena_printf(ar, "The offset %lld is beyond the log's end, which is %lld.",
				(long long)cut->target.n, (long long)cut->end));
		break;
	case CUT_UNDATED:
		command_leave_out(it, ITEM_EXCLUDED, "no-timestamps",
			"The records have no timestamps. Delete before an offset, or delete all "
			"records.");
		break;
	case CUT_NOT_NEEDED:
		if (cut->stops_at_future)
			command_leave_out(it, ITEM_EXCLUDED, "future-timestamp", FUTURE_RECORD);
		else
			command_leave_out(it, ITEM_NOT_NEEDED, "not-needed", NULL);
		break;
	case CUT_FIXED:
		it->before = arena_printf(ar, "%lld", (long long)cut->start);
		it->after = arena_printf(ar, "%lld", (long long)cut->new_start);
		it->detail = arena_printf(ar, "start %s -> %s, %s", it->before, it->after,
			removal_share_text(cut->new_start - cut->start, cut->end - cut->start, ar));
		break;
	}
}

/* Gives the items of one topic, from `first` on, their readers. Returns the index after them. */
static size_t forecast_topic(struct command *cm, size_t first, const struct cluster *cl,
	const struct map *readers, struct arena *ar)
{
	const struct topic *tp = command_item_topic(&cm->items[first], cl);
	int64_t *new_starts = mem_array(tp ? tp->n_parts + 1 : 1, sizeof(*new_starts));
	struct removal *removal = arena_alloc(ar, sizeof(*removal));
	size_t end = first;

	*removal = (struct removal){ 0 };
	do {
		struct command_item *it = &cm->items[end++];
		const struct partition *pt = topic_partition_find(tp, it->partition);

		if (pt)
			new_starts[pt - tp->parts] = it->cut->new_start;
		it->removal = removal;
	} while (end < cm->n_items && !item_begins_topic(cm, end));
	if (tp)
		*removal = removal_of_cuts(cl, tp, new_starts, map_find(readers, tp->name), ar);
	mem_free(&new_starts);
	return end;
}

static void forecast(struct command *cm, const struct command_facts *fa)
{
	struct arena *ar = arena_new(0);
	struct map *readers = readers_by_topic(fa->cl->traffic, ar);

	for (size_t at = 0; at < cm->n_items;)
		at = forecast_topic(cm, at, fa->cl, readers, ar);
	map_free(&readers, NULL);
	arena_free(&cm->forecasts);
	cm->forecasts = ar;
}

static void complete(struct command *cm, const struct command_facts *fa)
{
	for (size_t i = 0; i < cm->n_items; i++) {
		struct command_item *it = &cm->items[i];

		if (only_compacts(it, fa->cl))
			command_leave_out(it, ITEM_EXCLUDED, "compacted",
				"Kafka deletes no records of a compacted topic, unless its "
				"cleanup.policy also includes delete.");
		else
			fix_item(it, fa, cm->text);
	}
	command_set_aside(cm);
	forecast(cm, fa);
}

/* ---- the check ---- */

static bool splits_transaction(const struct command_item *it, const struct cluster *cl)
{
	const struct partition_log *log = log_of(it, cl);

	return log && log->range.stable >= 0 && log->range.stable < it->cut->new_start;
}

static bool awaits_clients(const struct command *cm, const struct cluster *cl)
{
	for (size_t i = 0; i < cm->n_items; i++) {
		const struct removal *removal = cm->items[i].removal;

		if (splits_transaction(&cm->items[i], cl))
			return true;
		for (size_t k = 0; item_begins_topic(cm, i) && k < removal->n_readers; k++)
			if (removal->readers[k].has_members && removal->readers[k].has_unread)
				return true;
	}
	return false;
}

static void check_replicas(struct check *ck, const struct partition *pt)
{
	bool has_stopped = false, has_dir_move = false;

	for (size_t i = 0; i < pt->n_replicas; i++) {
		has_stopped |= cluster_broker_alive(ck->cl, pt->ids[i]) == KNOW_ABSENT;
		has_dir_move |= cluster_disk_replica(ck->cl, pt->ids[i], ck->item->topic, pt->id,
					true, NULL) != NULL;
	}
	if (has_stopped)
		check_warn(ck, "retention-broker-down",
			"A replica keeps its records until its broker starts again.");
	if (has_dir_move)
		check_warn(ck, "retention-paused",
			"A replica is moving to another log dir, and frees no space until the move "
			"ends.");
	if (pt->flags & PT_MOVING)
		check_warn(ck, "under-reassignment",
			"The partition is moving. A throttled replica can delay the answer.");
	if (pt->flags & PT_UNDER_MIN)
		check_warn(ck, "under-min-isr",
			"The partition is under min ISR. Records above its high watermark stay.");
}

static void check_partition(struct check *ck, const struct topic *tp)
{
	const struct command_item *it = ck->item;
	struct finding ob = obstacle(it, ck->cl, command_item_topic(it, ck->cl), ck->out.text);

	if (ob.kind) {
		check_error(ck, ob.kind, "%s", ob.text);
		return;
	}
	if (it->cut->stops_at_future)
		check_warn(ck, "future-timestamp", FUTURE_RECORD);
	if (splits_transaction(it, ck->cl))
		check_warn(ck, "open-transaction",
			"An open transaction loses its first records. If it commits, readers get "
			"only the rest. See kafops transactions.");
	check_replicas(ck, topic_partition_find(tp, it->partition));
}

static void check(struct check *ck)
{
	check_items(ck, check_partition, "No record would be deleted.");
}

static void ask_for_name(
	struct command_words *words, const char *topic, const struct cluster *cl, struct arena *ar)
{
	words->answer = topic;
	words->part = name_part_of(cl, topic, ar);
	words->answer_name = words->part.text ? words->part.text : "the topic's name";
	words->question = arena_printf(ar, "Type %s to delete these records: ", words->answer_name);
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	size_t n_topics = cuts_count_topics(cm, false);
	const char *records =
		str_counted(ar, (uint64_t)cuts_count_records(cm, ITEM_PENDING), "record");
	struct command_words out = {
		.title = arena_printf(
			ar, "Delete %s of %s", records, str_counted(ar, n_topics, "topic")),
		.effect = arena_printf(ar, "delete %s of %s", records, command_names(ar, cm)),
		.request = "DeleteRecords to each leader",
		.warning = "This can't be undone.",
		.question = "Type the number of topics: ",
		.answer_name = "the number of topics",
		.answer = arena_printf(ar, "%zu", n_topics),
	};

	if (cm->n_items > 0)
		out.how = cuts_space_text(cm, ITEM_PENDING, fa->cl, ar);
	if (cm->n_items > 0 && cm->items->cut->target.kind == CUT_OLDER)
		out.how = arena_printf(ar, "These records are older than %s. %s",
			UNITS_DUR(cm->items->cut->target.n), out.how);
	if (n_topics == 1)
		ask_for_name(&out, cm->items->topic, fa->cl, ar);
	if (policy_is_many(fa->po, n_topics, cm->n_items, fa->cl->n_partitions))
		out.cluster = command_cluster_name(ar, fa);
	return out;
}

/* ---- before and after the request ---- */

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	struct need need = { .facts = NEED_OFFSETS };
	bool searches = phase == PHASE_SELECT && cm->n_items > 0 &&
		cm->items->cut->dated_before.ms > FIRST_DATE_MS;

	if (cm->n_items == 0)
		return;
	if (searches) {
		need.time.ms = FIRST_DATE_MS;
		command_need_topics(cm, need, list);
		need.time = cm->items->cut->dated_before;
	}
	if (phase < PHASE_SEND)
		need.facts |= NEED_FORECAST | NEED_NEXT_RECORDS | NEED_STABLE_ENDS | NEED_OVERRIDES;
	if (phase == PHASE_CHECK)
		need.every = TRAFFIC_CONFIRMING_MS;
	if (phase == PHASE_SEND)
		need.every = EVIDENCE_EVERY_MS;
	command_need_topics(cm, need, list);
}

static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	const struct partition_log *log = log_of(it, cl);

	return log && log->range.start >= it->cut->new_start;
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return is_in_force(it, cl) ? "trimmed: the log has the new start" : NULL;
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"Kafka accepted the deletion, but the brokers don't show the new start of %s. A "
		"dry run shows what is left.",
		str_counted(ar, n, "partition"));
}

static const struct command_parameter parameter = {
	.question = "Delete which records? ",
	.help = "Type all, an age such as 7d, or the offset of the first record to keep.",
	.is_valid = is_valid_target,
};

const struct command_ops command_delete_records = {
	.name = "delete-records",
	.danger = DANGER_DESTROYS,
	.effect = EFFECT_CUTS_LOGS,
	.api = REQUEST_DELETE_RECORDS,
	.group = 1000,
	.item_ms = 20, /* a broker writes a checkpoint for each log */
	.apply_ms = 5000,
	.is_per_broker = true,
	.is_parallel = true,
	.is_local = true,
	.parameter = &parameter,
	.view = "topics",
	.noun = "partition",
	.done = "trimmed",
	.afterwards = "The space returns at Kafka's next retention check.",
	.needs = needs,
	.select = select_topic,
	.complete = complete,
	.forecast = forecast,
	.awaits_clients = awaits_clients,
	.check = check,
	.words = words,
	.obstacle = obstacle,
	.receiver = leader_of,
	.evidence = evidence,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
