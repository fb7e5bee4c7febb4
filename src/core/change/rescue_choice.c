/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the items of a rescue, from the offline partitions and from the journal. */
#include "core/change/rescue.h"

#include <string.h>

#include "base/map.h"
#include "core/change/check.h"
#include "core/change/joined.h"
#include "core/cluster/assignment.h"
#include "core/cluster/outcome.h"
#include "core/configs/retention.h"
#include "core/reassign/plan_facts.h"

struct begun_rescue {
	const struct record *intent;
	const struct record_item *item;
};

/* A broker retries a request for a minute, and the controller may be slow. */
enum { LATE_MS = 120000 };

struct chooser {
	struct command *cm;
	const struct command_facts *fa;
	const struct cluster *cl;
	const struct rescue_request *rq;
	struct map *begun; /* by the item's name */
	struct map *late_orders,
		*late_elections; /* the same: the item of a request without an answer */
	uint32_t *n_added;       /* replicas, by the broker's place */
};

/* ---- the journal ---- */

static bool is_settled(const struct record_item *it)
{
	return it->outcome == OUTCOME_DONE || it->outcome == OUTCOME_REFUSED;
}

static void take_item(struct chooser *ch, const struct record *re, const struct record_item *it)
{
	struct begun_rescue begun = { .intent = re, .item = it };

	map_free_block(map_remove(ch->begun, record_item_name(it)));
	if (!is_settled(it))
		map_set(ch->begun, record_item_name(it), mem_dup(&begun, sizeof(begun)));
}

/* An earlier process may have left a request that Kafka still executes. */
static void take_step(struct chooser *ch, const struct record *re, struct map *late)
{
	for (size_t i = 0; ch->fa->now.ms - re->at.ms < LATE_MS && i < re->n_items; i++) {
		struct record_item *it = &re->items[i];

		if (is_settled(it))
			map_remove(late, record_item_name(it));
		else if (!map_find(late, record_item_name(it)))
			map_set(late, record_item_name(it), it);
	}
}

static void read_journal(struct chooser *ch, const struct joined_changes *changes)
{
	for (size_t i = 0; i < changes->n; i++) {
		const struct record *re = changes->v[i];
		const struct command_ops *ops = record_ops(re);

		if (re->phase != RECORD_INTENT || !str_same(re->cluster_id, ch->cl->cluster_id))
			continue;
		if (ops == &command_order_replicas || ops == &command_elect_unclean)
			take_step(ch, re,
				ops == &command_elect_unclean ? ch->late_elections
							      : ch->late_orders);
		for (size_t k = 0; ops == &command_rescue && k < re->n_items; k++)
			take_item(ch, re, &re->items[k]);
	}
}

static struct ids ids_new(struct arena *ar, size_t room)
{
	return (struct ids){ arena_alloc(ar, (room + 1) * sizeof(int32_t)), 0 };
}

/* Empty unless all of `text` is a list of brokers. */
static struct ids parse_ids(const char *text, struct arena *ar)
{
	struct ids list = ids_new(ar, text ? strlen(text) : 0);

	for (size_t n; text; text = text[n] ? text + n + 1 : NULL) {
		n = strcspn(text, ",");
		if ((list.v[list.n++] = str_number(text, n)) < 0)
			return (struct ids){ 0 };
	}
	return list;
}

static const struct begun_rescue *find_begun(
	const struct chooser *ch, const struct command_item *it)
{
	const struct begun_rescue *begun = map_find(ch->begun, it->name);
	struct identity was;

	if (!begun)
		return NULL;
	was = begun->item->identity;
	str_printf(was.topic_id, sizeof(was.topic_id), "%s",
		begun->item->topic_id ? begun->item->topic_id : "");
	return identity_differs(&it->identity, &was) ? NULL : begun;
}

/* The list is `order` without some brokers, and begins with the same broker. */
static bool is_shortened(struct ids list, struct ids order)
{
	size_t n = 0;

	for (size_t i = 0; i < order.n && n < list.n; i++)
		n += order.v[i] == list.v[n];
	return n > 0 && n == list.n && n < order.n && list.v[0] == order.v[0];
}

/* Takes over the earlier lists, unless the partition has been given other replicas since. */
static void resume(struct rescue_choice *rc, const struct begun_rescue *begun,
	const struct partition *pt, struct arena *ar)
{
	struct ids old = parse_ids(begun->item->before, ar),
		   order = parse_ids(begun->item->after, ar);
	int32_t target[REPLICAS_MAX];
	uint16_t n = partition_target(pt, target);

	rc->begun = begun->intent->id;
	rc->earlier_choice = order.n > 0 ? order.v[0] : BROKER_NONE;
	if (old.n == 0 || order.n == 0 || ids_same(old.v, old.n, order.v, order.n))
		return;
	rc->has_dropped = is_shortened((struct ids){ target, n }, order);
	if (rc->has_dropped)
		rc->running = parse_ids(ids_text(target, n, ar), ar);
	else if (!ids_same_set(target, n, old.v, old.n) && !ids_same(target, n, order.v, order.n))
		return;
	rc->is_recreation = !ids_has(old.v, old.n, order.v[0]);
	if (rc->is_recreation && partition_is_at(pt, order.v, order.n) && (pt->flags & PT_OFFLINE))
		return; /* that rescue was complete, and its broker is lost too */
	rc->old = old;
	rc->order = order;
	rc->reorders = true;
}

/* ---- the choice ---- */

/*
 * The new replica is the only copy and the leader, so the brokers take turns. The broker with the
 * fewest replicas begins. One with full or failed disks comes last.
 */
static int32_t new_home(struct chooser *ch, const struct partition *pt)
{
	const struct cluster *cl = ch->cl;
	int64_t least = INT64_MAX;
	size_t best = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		int64_t load = (int64_t)ch->n_added[i] * UINT32_MAX + br->replicas;

		if (!br->up || cluster_broker_is_silent(cl, br) || disks_are_cordoned(br->disks) ||
			ids_has(pt->ids, pt->n_replicas, br->id))
			continue;
		if (disks_are_full(br->disks, PLAN_FILL_PERCENT) ||
			(br->disks && disks_offline(br->disks) > 0))
			load += INT64_MAX / 2;
		if (load < least) {
			least = load;
			best = i;
		}
	}
	ch->n_added[best] += least < INT64_MAX;
	return least < INT64_MAX ? cl->brokers[best]->id : BROKER_NONE;
}

/* If the best broker dies before the election, Kafka takes the second best. */
static struct ids ranked_order(const struct rescue_choice *rc, struct arena *ar)
{
	struct ids order = ids_new(ar, rc->old.n);

	for (size_t i = 0; i < rc->option.n_candidates; i++)
		if (ids_has(rc->old.v, rc->old.n, rc->option.candidates[i].broker))
			order.v[order.n++] = rc->option.candidates[i].broker;
	for (size_t i = 0; i < rc->old.n; i++)
		if (!ids_has(order.v, order.n, rc->old.v[i]))
			order.v[order.n++] = rc->old.v[i];
	return order;
}

/*
 * Kafka would elect a worse replica, so the order must change. KRaft refuses a list with a cordoned
 * or unregistered broker. No API shows or lifts the cordon of a broker that is down.
 */
static struct finding prepare_for_refusal(
	struct rescue_choice *rc, const struct cluster *cl, struct arena *ar)
{
	struct ids running = ids_new(ar, rc->order.n);

	for (size_t i = 0; i < rc->order.n; i++) {
		const struct broker *br = cluster_broker_find(cl, rc->order.v[i]);

		if (!br || !br->up)
			continue;
		if (disks_are_cordoned(br->disks)) {
			rc->leader = BROKER_NONE;
			rc->option.why = arena_printf(ar,
				"Broker %d is cordoned, so Kafka refuses to put the best replica "
				"first. Remove its cordoned.log.dirs, and rescue again.",
				br->id);
			return obstacle_new("broker-cordoned", rc->option.why);
		}
		running.v[running.n++] = br->id;
	}
	if (rc->has_dropped || (running.n < rc->order.n && behaviour_of(cl)->keeps_registrations))
		rc->running = running;
	return NO_OBSTACLE;
}

static struct finding choose(
	struct chooser *ch, struct rescue_choice *rc, const struct partition *pt)
{
	const struct rescue_option *op = &rc->option;
	struct arena *ar = ch->cm->text;

	if (op->obstacle != RESCUE_POSSIBLE && !(op->obstacle == RESCUE_MOVING && rc->reorders))
		return obstacle_new(rescue_obstacle_name(op->obstacle), op->why);
	rc->leader = op->n_candidates > 0 ? op->leader : new_home(ch, pt);
	if (rc->leader == BROKER_NONE)
		return obstacle_new("no-broker",
			"No other broker can take a new replica. Start or add a broker.");
	rc->is_recreation = !ids_has(rc->old.v, rc->old.n, rc->leader);
	/* Also if Kafka has the same choice: a stale broker before it may return at any moment. */
	rc->reorders |= rc->leader != rc->old.v[0] && !partition_is_moving(pt);
	if (rc->is_recreation) {
		rc->order = ids_new(ar, 1);
		rc->order.v[rc->order.n++] = rc->leader;
	} else if (rc->reorders) {
		rc->order = ranked_order(rc, ar);
		if (rc->leader != op->kafka_choice)
			return prepare_for_refusal(rc, ch->cl, ar);
	}
	return NO_OBSTACLE;
}

static const char *detail_of(const struct rescue_choice *rc, wall_ms now, struct arena *ar)
{
	const struct replica_log *best = rc->option.candidates;

	if (rc->leader == BROKER_NONE)
		return "finish the interrupted rescue";
	if (rc->is_recreation)
		return arena_printf(ar, "recreate EMPTY on broker %d", rc->leader);
	return arena_printf(ar, "elect broker %d, ends at %s%s%s", rc->leader,
		UNITS_COUNT(best->end), best->newest.ms ? ", " : "",
		best->newest.ms ? UNITS_MOMENT(best->newest, now) : "");
}

static void add_partition(struct chooser *ch, const struct topic *tp, const struct partition *pt)
{
	struct arena *ar = ch->cm->text;
	struct command_item it = command_item_of(
		ch->cm, ch->cl, (struct replica_name){ tp->name, pt->id, BROKER_NONE });
	const struct begun_rescue *begun = find_begun(ch, &it);
	struct rescue_choice *rc = arena_alloc(ar, sizeof(*rc));
	struct finding ob = NO_OBSTACLE;

	if (!begun && !(pt->flags & PT_OFFLINE))
		return;
	rc->option = (struct rescue_option){ .leader = BROKER_NONE,
		.kafka_choice = BROKER_NONE,
		.returned = BROKER_NONE,
		.end = -1,
		.lost = -1 };
	rc->leader = rc->earlier_choice = BROKER_NONE;
	rc->old = rc->order = parse_ids(ids_text(pt->ids, pt->n_replicas, ar), ar); /* a copy */
	if (begun)
		resume(rc, begun, pt, ar);
	if (pt->flags & PT_OFFLINE) {
		rc->option = rescue_option_of(ch->cl, tp, pt, ar);
		ob = choose(ch, rc, pt);
	}
	if (begun && begun->item->outcome == RECORD_NO_OUTCOME &&
		ch->rq->is_under_way(begun->intent, ch->fa->now))
		command_leave_out(&it, ITEM_EXCLUDED, "under-way",
			"Another kafops on this host is rescuing the partition.");
	else if (topic_is_internal(tp->name) && !str_same(tp->name, ch->rq->exact))
		command_leave_out(&it, ITEM_EXCLUDED, "internal",
			"This is an internal topic. Rescue it alone: open it in the list, or name "
			"it with --topic.");
	else if (ob.kind && !begun)
		command_leave_out(&it, ITEM_EXCLUDED, ob.kind, ob.text);
	it.rescue = rc;
	it.before = ids_text(rc->old.v, rc->old.n, ar);
	it.after = ids_text(rc->order.v, rc->order.n, ar);
	const struct record_item *late = map_find(ch->late_orders, it.name);

	rc->has_late_order = begun && late && !str_same(late->after, it.before);
	rc->has_late_election = begun && map_find(ch->late_elections, it.name);
	it.detail = detail_of(rc, ch->fa->now, ar);
	command_append(ch->cm, ch->cl, &it);
}

static void limit_recreation(const struct chooser *ch)
{
	struct command *cm = ch->cm;
	bool has_others = false;

	for (size_t i = 0; i < cm->n_items; i++)
		has_others |= !rescue_starts_empty(cm->items[i].rescue);
	for (size_t i = 0; i < cm->n_items; i++) {
		if (!rescue_starts_empty(cm->items[i].rescue))
			continue;
		if (ch->rq->recreation == RECREATE_NEVER)
			command_leave_out(&cm->items[i], ITEM_EXCLUDED, "no-live-replica",
				"No replica is alive. To give up all its records, add "
				"--recreate-empty.");
		else if (ch->rq->recreation == RECREATE_IF_ALONE && has_others)
			command_leave_out(&cm->items[i], ITEM_NOT_NEEDED, "no-live-replica",
				"No replica is alive. A second rescue can recreate it empty.");
	}
}

struct command *command_rescue_new(const struct command_facts *fa, const struct rescue_request *rq)
{
	struct chooser ch = { command_new(&command_rescue), fa, fa->cl, rq, map_new(), map_new(),
		map_new(), mem_array(fa->cl->n_brokers + 1, sizeof(uint32_t)) };
	struct joined_changes changes = joined_of(rq->records, rq->n_records);

	read_journal(&ch, &changes);
	for (size_t i = 0; i < fa->cl->n_topics; i++) {
		const struct topic *tp = fa->cl->topics[i];

		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
			char name[ZNODE_NAME_MAX];
			bool is_begun = map_count(ch.begun) > 0 &&
				str_printf(name, sizeof(name), "%s:%d", tp->name, pt->id) &&
				map_find(ch.begun, name);

			if (((pt->flags & PT_OFFLINE) || is_begun) &&
				rq->wants(rq->ctx, tp, pt->id))
				add_partition(&ch, tp, pt);
		}
	}
	limit_recreation(&ch);
	command_set_aside(ch.cm);
	map_free(&ch.begun, map_free_block);
	map_free(&ch.late_orders, NULL);
	map_free(&ch.late_elections, NULL);
	mem_free(&ch.n_added);
	joined_fini(&changes);
	return ch.cm;
}

enum know rescue_remote_data(const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = command_item_topic(it, cl);

	return tp ? topic_remote_data(cl, tp) : it->rescue->option.remote_data;
}

struct rescue_sum command_rescue_sum(const struct command *cm, const struct cluster *cl)
{
	struct rescue_sum sum = { 0 };

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct command_item *it = &cm->items[i];
		struct rescue_option option = it->rescue->option;

		option.remote_data = rescue_remote_data(it, cl);
		if (it->rescue->leader != BROKER_NONE)
			rescue_sum_add(&sum, &option);
	}
	return sum;
}

/* ---- the check before the election ---- */

static struct finding other_choice(const struct rescue_option *op, int32_t chosen, struct arena *ar)
{
	bool is_alive = chosen == BROKER_NONE;

	for (size_t i = 0; i < op->n_candidates; i++)
		is_alive |= op->candidates[i].broker == chosen;
	return obstacle_new("choice-changed",
		is_alive ? arena_printf(ar, "Broker %d has a better replica now.", op->leader)
			 : arena_printf(ar, "The replica on broker %d has gone offline.", chosen));
}

struct finding rescue_recheck(
	const struct command_item *it, const struct cluster *cl, bool is_ordered, struct arena *ar)
{
	const struct rescue_choice *rc = it->rescue;
	const struct topic *tp = command_item_topic(it, cl);
	const struct partition *pt = topic_partition_find(tp, it->partition);
	struct finding ob = obstacle_of_partition(it, tp);
	int32_t chosen = is_ordered ? rc->leader : rc->option.leader;

	if (ob.kind)
		return ob;
	if (!(pt->flags & PT_OFFLINE))
		return obstacle_new("not-needed", "The partition has a leader again.");
	struct rescue_option op = rescue_option_of(cl, tp, pt, ar);

	if (op.obstacle != RESCUE_POSSIBLE && op.obstacle != RESCUE_MOVING)
		return obstacle_new(rescue_obstacle_name(op.obstacle), op.why);
	if (op.leader != chosen)
		return other_choice(&op, chosen, ar);
	if (op.end < rc->option.end)
		return obstacle_new("choice-changed",
			arena_printf(ar, "The log on broker %d has become shorter.", chosen));
	if (is_ordered ? op.kafka_choice != chosen
		       : !rc->begun && !ids_same(pt->ids, pt->n_replicas, rc->old.v, rc->old.n))
		return obstacle_new("partition-changed", "The partition's replicas have changed.");
	return obstacle_of_broker(cl, rc->leader, ar);
}
