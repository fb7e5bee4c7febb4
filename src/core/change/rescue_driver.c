/* SPDX-License-Identifier: Apache-2.0 */
/* Takes all partitions of a rescue through its steps together. A step ends when Kafka shows it. */
#include "core/change/rescue.h"

#include "core/change/check.h"
#include "core/cluster/assignment.h"
#include "core/cluster/error_codes.h"
#include "core/cluster/outcome.h"

enum { STEP_MS = 45000, COMPARE_MS = 20000, RETRY_MS = 2000 };

/* The last request of one kind about a partition. */
struct sent_step {
	enum item_state state;
	int16_t error;
};

struct rescued_partition {
	const struct command_item *it;
	const struct rescue_choice *rc;
	bool is_skipped;     /* it gets no election */
	bool is_reordered;   /* its list may differ from the old one */
	bool has_late_order; /* a new order got no answer, and wasn't seen */
	bool drops_stopped;  /* Kafka has refused the order, so rc->running replaces it */
	struct sent_step order, election;
	int32_t leader;      /* the first that was seen */
	const char *why;     /* it is skipped; may be NULL */
	const char *failure; /* of its last request; may be NULL */
};

struct rescue_driver {
	const struct command *cm;
	struct rescued_partition *v;
	struct arena *ar;
	enum { PHASE_ORDER, PHASE_COMPARE, PHASE_ELECT, PHASE_RESTORE } phase;
	mono_ms deadline; /* of the phase; {0}: before the first turn */
	mono_ms retry;    /* {0}: at once */
	bool has_news;    /* a step has ended since the last turn */
	uint32_t n_steps; /* of this phase */
	uint32_t round;   /* that the comparison waits for; 0: none */

	/* Of the present turn. */
	const struct cluster *cl;
	mono_ms now;
};

#define EACH_RESCUED(rp, dr) \
	for (struct rescued_partition *rp = (dr)->v; rp < (dr)->v + (dr)->cm->n_items; rp++)

struct rescue_driver *rescue_driver_new(const struct command *cm)
{
	struct rescue_driver dr = { cm, mem_array(cm->n_items + 1, sizeof(*dr.v)),
		.ar = arena_new(0) };

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct rescue_choice *rc = cm->items[i].rescue;

		dr.v[i] = (struct rescued_partition){ &cm->items[i], rc,
			.is_skipped = rc->leader == BROKER_NONE,
			.is_reordered = rc->reorders && rc->begun,
			.drops_stopped = rc->has_dropped && !rc->is_recreation,
			.has_late_order = rc->has_late_order, .order.state = ITEM_PENDING,
			.election.state = ITEM_PENDING, .leader = BROKER_NONE,
			.why = rc->option.why };
	}
	return mem_dup(&dr, sizeof(dr));
}

void rescue_driver_free(struct rescue_driver **pp)
{
	if (!*pp)
		return;
	arena_free(&(*pp)->ar);
	mem_free(&(*pp)->v);
	mem_free(pp);
}

static const struct partition *partition_of(
	const struct rescue_driver *dr, const struct rescued_partition *rp)
{
	return topic_partition_find(command_item_topic(rp->it, dr->cl), rp->it->partition);
}

static const struct ids *order_of(const struct rescued_partition *rp)
{
	return rp->drops_stopped ? &rp->rc->running : &rp->rc->order;
}

static void skip(struct rescue_driver *dr, struct rescued_partition *rp, const char *why)
{
	if (!rp->is_skipped)
		rp->why = why ? arena_strdup(dr->ar, why) : NULL;
	rp->is_skipped = true;
}

static void enter(struct rescue_driver *dr, int phase)
{
	dr->phase = phase;
	dr->deadline.ms = dr->now.ms + (phase == PHASE_COMPARE ? COMPARE_MS : STEP_MS);
	dr->retry.ms = 0;
	dr->round = dr->n_steps = 0;
}

static bool is_late(const struct rescue_driver *dr)
{
	return dr->now.ms >= dr->deadline.ms;
}

static bool may_have_been_done(struct sent_step sent)
{
	return sent.state == ITEM_DONE || sent.state == ITEM_UNKNOWN;
}

/* A new controller accepts what failed for lack of one. */
static bool is_refused(struct sent_step sent)
{
	return sent.state == ITEM_FAILED && sent.error != 0 && sent.error != ERROR_NOT_CONTROLLER;
}

/* NULL if the step is empty, or has to wait. */
static struct command *step_if_due(struct rescue_driver *dr, struct command *step)
{
	if (step->n_items == 0 || dr->now.ms < dr->retry.ms)
		command_free(&step);
	return step;
}

/* ---- lists ---- */

static void add_list(struct rescue_driver *dr, struct command *step,
	const struct rescued_partition *rp, struct ids list)
{
	const struct partition *pt = partition_of(dr, rp);
	struct command_item it = command_item_of(step, dr->cl,
		(struct replica_name){ rp->it->topic, rp->it->partition, BROKER_NONE });

	it.target = list;
	it.before = ids_text(pt->ids, pt->n_replicas, step->text);
	it.detail = it.after = ids_text(list.v, list.n, step->text);
	command_append(step, dr->cl, &it);
}

/* Else another tool has given the partition other replicas. */
static bool has_own_list(const struct partition *pt, const struct rescue_choice *rc)
{
	int32_t target[REPLICAS_MAX];
	uint16_t n = partition_target(pt, target);

	return ids_same_set(target, n, rc->old.v, rc->old.n) ||
		ids_same(target, n, rc->order.v, rc->order.n) || (rc->begun && rc->is_recreation) ||
		rc->has_dropped;
}

/* The operator has accepted only the removal of brokers that are down. */
static bool would_drop_running(const struct rescue_driver *dr, const struct rescued_partition *rp)
{
	const struct ids *order = order_of(rp), *old = &rp->rc->old;

	for (size_t i = 0; rp->drops_stopped && !rp->is_reordered && i < old->n; i++)
		if (!ids_has(order->v, order->n, old->v[i]) &&
			cluster_broker_alive(dr->cl, old->v[i]) != KNOW_ABSENT)
			return true;
	return false;
}

/* A list that the partition seems to have is sent too, because that may be an old view. */
static bool order_replicas(struct rescue_driver *dr, struct rescue_need *need)
{
	struct command *step = command_new(&command_order_replicas);
	bool is_waiting = false;

	EACH_RESCUED (rp, dr) {
		const struct ids *order = order_of(rp);

		if (rp->is_skipped || !rp->rc->reorders ||
			(may_have_been_done(rp->order) &&
				partition_heads_for(partition_of(dr, rp), order->v, order->n)))
			continue;
		/* KRaft refuses a list with a broker that was unregistered. */
		if (is_refused(rp->order) && rp->rc->leader == rp->rc->option.kafka_choice)
			continue;
		if (!has_own_list(partition_of(dr, rp), rp->rc))
			skip(dr, rp, "the partition is being reassigned");
		else if (would_drop_running(dr, rp))
			skip(dr, rp,
				"Kafka refuses the new order, and a stopped broker has started");
		else if (is_late(dr) || is_refused(rp->order))
			skip(dr, rp,
				rp->failure ? rp->failure : "Kafka doesn't show the new order");
		else if (!may_have_been_done(rp->order))
			add_list(dr, step, rp, *order);
		is_waiting |= !rp->is_skipped;
	}
	need->step = step_if_due(dr, step);
	return !is_waiting;
}

/* An election that is executed late would take the first broker of a restored list. */
static bool awaits_election(const struct rescued_partition *rp)
{
	return (may_have_been_done(rp->election) || rp->rc->has_late_election) &&
		rp->leader == BROKER_NONE;
}

/* Empty if no list is to be sent. A recreation stays listed as a move until it is sent again. */
static struct ids final_list(const struct rescue_driver *dr, const struct rescued_partition *rp)
{
	const struct partition *pt = partition_of(dr, rp);
	const struct rescue_choice *rc = rp->rc;
	int32_t target[REPLICAS_MAX];

	if (!pt || !rp->is_reordered || awaits_election(rp))
		return (struct ids){ 0 };
	if (rc->is_recreation && partition_is_at(pt, rc->order.v, rc->order.n))
		return (struct ids){ 0 };
	if (rc->is_recreation && partition_heads_for(pt, rc->order.v, rc->order.n))
		return rp->leader == rc->order.v[0] ? rc->order : rc->old;
	uint16_t n = partition_target(pt, target);

	return ids_same_set(target, n, rc->old.v, rc->old.n) ? rc->old : (struct ids){ 0 };
}

static bool is_restored(const struct rescue_driver *dr, const struct rescued_partition *rp)
{
	struct ids list = final_list(dr, rp);

	return list.n == 0 ||
		(list.v == rp->rc->old.v && rp->order.state == ITEM_DONE &&
			partition_heads_for(partition_of(dr, rp), list.v, list.n));
}

static bool restore_replicas(struct rescue_driver *dr, struct rescue_need *need)
{
	struct command *step = command_new(&command_order_replicas);
	bool is_waiting = false;

	EACH_RESCUED (rp, dr) {
		if (is_restored(dr, rp) || is_late(dr) || is_refused(rp->order))
			continue;
		if (rp->order.state != ITEM_DONE)
			add_list(dr, step, rp, final_list(dr, rp));
		is_waiting = true;
	}
	need->step = step_if_due(dr, step);
	return !is_waiting;
}

/* ---- the election ---- */

/* A new replica, or a broker that has just started, needs a moment before it answers. */
static bool compare_again(struct rescue_driver *dr, struct rescue_need *need)
{
	const struct traffic *tr = dr->cl->traffic;
	bool has_round = dr->round > 0 && tr->n_rounds >= dr->round, is_needed = false;
	struct arena *ar = arena_new(0);

	EACH_RESCUED (rp, dr) {
		if (!has_round && dr->now.ms >= dr->deadline.ms + STEP_MS)
			skip(dr, rp, "The brokers didn't answer in time.");
		if (rp->is_skipped || (has_round && is_late(dr)))
			continue;
		is_needed |= !has_round ||
			str_same(rescue_recheck(rp->it, dr->cl, true, ar).kind,
				rescue_obstacle_name(RESCUE_UNREAD));
	}
	arena_free(&ar);
	if (is_needed && has_round) {
		dr->round = 0;
		dr->retry.ms = dr->now.ms + RETRY_MS / 2;
	}
	if (is_needed && dr->round == 0 && dr->now.ms >= dr->retry.ms) {
		need->needs_round = true;
		dr->round = tr->round + 1;
	}
	return !is_needed;
}

static void add_election(
	struct rescue_driver *dr, struct command *step, struct rescued_partition *rp)
{
	struct command_item it = command_item_of(step, dr->cl,
		(struct replica_name){ rp->it->topic, rp->it->partition, BROKER_NONE });

	it.rescue = rp->rc;
	it.detail = it.after = arena_printf(step->text, "%d", rp->rc->leader);
	const struct command_item *added = command_append(step, dr->cl, &it);

	if (added->reason)
		skip(dr, rp, added->text);
}

/* No election is repeated, because the comparison would be old by then. */
static bool elect(struct rescue_driver *dr, struct rescue_need *need)
{
	struct command *step = command_new(&command_elect_unclean);
	bool is_waiting = false;

	EACH_RESCUED (rp, dr) {
		if (!rp->is_skipped && rp->election.state == ITEM_PENDING)
			add_election(dr, step, rp);
		else if (!may_have_been_done(rp->election) || is_late(dr))
			skip(dr, rp, rp->failure);
		is_waiting |= !rp->is_skipped;
	}
	need->step = step_if_due(dr, step);
	return !is_waiting;
}

/* ---- the end ---- */

static const char *sentence(struct rescue_driver *dr, const char *text)
{
	text = text ? text : "Kafka doesn't show the change";
	return arena_printf(dr->ar, "%s%s", text, str_ends(text, ".") ? "" : ".");
}

static const char *leader_text(struct rescue_driver *dr, const struct rescued_partition *rp)
{
	return rp->leader == BROKER_NONE ? sentence(dr, rp->why)
					 : arena_printf(dr->ar, "Broker %d leads.", rp->leader);
}

static void conclude(
	struct rescue_driver *dr, const struct rescued_partition *rp, struct outcome_item *out)
{
	const struct partition *pt = partition_of(dr, rp);
	const struct rescue_choice *rc = rp->rc;
	int32_t chosen = rc->leader == BROKER_NONE ? rc->earlier_choice : rc->leader;
	bool has_leader = rp->leader != BROKER_NONE;
	const char *text = leader_text(dr, rp);

	out->code = has_leader ? OUTCOME_DONE : OUTCOME_REFUSED;
	if (awaits_election(rp)) {
		out->code = OUTCOME_UNKNOWN;
		text = "The election was sent, but Kafka shows no leader. Run the rescue again.";
	} else if (rp->has_late_order) {
		out->code = OUTCOME_UNKNOWN;
		text = arena_printf(dr->ar,
			"%s Kafka may still apply the new order. Run the rescue again in two "
			"minutes.",
			text);
	} else if (!is_restored(dr, rp) ||
		(rp->is_reordered && !has_leader && pt && partition_is_moving(pt))) {
		out->code = OUTCOME_UNKNOWN;
		text = arena_printf(dr->ar,
			"%s The replica list isn't final: %s Run the rescue again.", text,
			sentence(dr, rp->failure));
	} else if (has_leader && rp->leader != chosen && rp->election.state == ITEM_DONE &&
		rp->election.error == 0) {
		out->code = OUTCOME_REFUSED;
		text = arena_printf(
			dr->ar, "Kafka elected broker %d, not broker %d.", rp->leader, chosen);
	} else if (has_leader && rp->leader != chosen) {
		out->kafka_error = RESCUE_NOT_NEEDED;
		text = arena_printf(dr->ar, "Broker %d became the leader by itself.", rp->leader);
	} else if (has_leader && rc->option.end >= 0) {
		text = arena_printf(dr->ar, "Broker %d leads from offset %lld.", rp->leader,
			(long long)rc->option.end);
	} else if (!has_leader) {
		text = arena_printf(dr->ar, "%s kafops elected no leader%s.", text,
			rp->is_reordered && pt ? ", and restored the order" : "");
	}
	if (rp->drops_stopped && rp->is_reordered)
		text = arena_printf(dr->ar,
			"%s Kafka refused the stopped brokers, so kafops requested the replicas "
			"%s.",
			text, ids_text(rc->running.v, rc->running.n, dr->ar));
	out->name = mem_strdup(rp->it->name);
	out->text = mem_strdup(text);
}

/* ---- turns ---- */

static void observe(struct rescue_driver *dr, const char *stop)
{
	EACH_RESCUED (rp, dr) {
		const struct partition *pt = partition_of(dr, rp);
		struct finding ob =
			obstacle_of_partition(rp->it, command_item_topic(rp->it, dr->cl));

		if (!ob.kind && !(pt->flags & (PT_OFFLINE | PT_NO_LEADER)) &&
			rp->leader == BROKER_NONE)
			rp->leader = pt->leader;
		if (ob.kind || rp->leader != BROKER_NONE)
			skip(dr, rp, ob.text);
		else if (stop && !may_have_been_done(rp->election))
			skip(dr, rp, stop);
		rp->is_reordered &= !ob.kind;
		rp->has_late_order &=
			!ob.kind && !partition_heads_for(pt, order_of(rp)->v, order_of(rp)->n);
	}
}

struct rescue_need rescue_driver_turn(
	struct rescue_driver *dr, const struct cluster *cl, mono_ms now, const char *stop)
{
	static bool (*const phases[])(struct rescue_driver *,
		struct rescue_need *) = { order_replicas, compare_again, elect, restore_replicas };
	struct rescue_need need = { 0 };

	dr->cl = cl;
	dr->now = now;
	if (!dr->deadline.ms)
		enter(dr, PHASE_ORDER);
	if (dr->has_news) { /* a slow answer leaves time to see its result */
		dr->retry.ms = now.ms + RETRY_MS;
		if (dr->n_steps++ == 0)
			dr->deadline.ms = now.ms + STEP_MS;
	}
	dr->has_news = false;
	observe(dr, stop);
	while (phases[dr->phase](dr, &need)) {
		if (dr->phase == PHASE_RESTORE) {
			need.end = outcome_new(0, dr->cm->n_items);
			EACH_RESCUED (rp, dr)
				conclude(dr, rp, &need.end->items[rp - dr->v]);
			break;
		}
		enter(dr, (int)dr->phase + 1);
		EACH_RESCUED (rp, dr)
			rp->order = (struct sent_step){ .state = ITEM_PENDING };
	}
	return need;
}

static void take_item(
	struct rescue_driver *dr, const struct command_item *it, const char *refusal, bool is_final)
{
	struct rescued_partition *rp = &dr->v[command_item_find(dr->cm, it) - dr->cm->items];
	struct sent_step sent = { refusal ? ITEM_NOT_SENT : it->state, it->kafka_error };
	const char *failure = refusal ? refusal : it->text ? command_item_why(it) : NULL;
	bool may_drop = dr->phase == PHASE_ORDER && rp->rc->running.n > 0 && !rp->drops_stopped;

	if (is_final)
		sent = (struct sent_step){ ITEM_FAILED, -1 };
	if (may_drop && sent.error == ERROR_INVALID_REPLICAS) {
		rp->drops_stopped = true;
		sent = (struct sent_step){ .state = ITEM_PENDING };
	}
	rp->failure = sent.state != ITEM_DONE && failure ? arena_strdup(dr->ar, failure) : NULL;
	*(dr->phase == PHASE_ELECT ? &rp->election : &rp->order) = sent;
	rp->has_late_order |= dr->phase == PHASE_ORDER && sent.state == ITEM_UNKNOWN;
	rp->is_reordered |= dr->phase == PHASE_ORDER && may_have_been_done(sent);
}

void rescue_driver_take(
	struct rescue_driver *dr, const struct command *step, const char *refusal, bool is_final)
{
	for (size_t i = 0; i < step->n_items; i++)
		take_item(dr, &step->items[i], refusal, is_final);
	for (size_t i = 0; i < step->n_left_out; i++)
		take_item(dr, &step->left_out[i], NULL, false);
	dr->has_news = true;
}
