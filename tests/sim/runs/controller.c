/* SPDX-License-Identifier: Apache-2.0 */
/* The controller: reassignments, elections and the ISR. Source: KafkaController, 2.5 to 3.9. */
#include "tests/sim/runs/world.h"

enum { ELECTION_MS = 2000 };
enum {
	UNKNOWN_PARTITION = 3,
	INVALID_TOPIC = 17,
	INVALID_ASSIGNMENT = 39,
	PREFERRED_NOT_AVAILABLE = 80,
	ELECTION_NOT_NEEDED = 84,
	NO_REASSIGNMENT = 85
};

unsigned replicas_mask(const struct replicas *list)
{
	unsigned mask = 0;

	for (size_t i = 0; i < list->n; i++)
		mask |= BIT(list->v[i]);
	return mask;
}

struct replicas replicas_among(const struct replicas *list, unsigned mask)
{
	struct replicas kept = { 0 };

	for (size_t i = 0; i < list->n; i++)
		if (mask & BIT(list->v[i]))
			kept.v[kept.n++] = list->v[i];
	return kept;
}

bool replicas_same(const struct replicas *a, const struct replicas *b)
{
	return ids_same(a->v, a->n, b->v, b->n);
}

bool part_is_moving(const struct sim_part *pt)
{
	return pt->adding || pt->removing;
}

/* The controller counts a dead broker as live until its session expires. */
static unsigned live_replicas(const struct world *w, const struct sim_part *pt)
{
	unsigned live = 0;

	for (size_t i = 0; i < pt->replicas.n; i++) {
		int32_t id = pt->replicas.v[i];

		if (w->brokers[id].is_registered &&
			!w->brokers[id].dirs[pt->logs[id].dir].is_offline)
			live |= BIT(id);
	}
	return live;
}

/* Before Kafka 3, a new leader epoch ends a log-dir move that has copied nothing yet. */
static void raise_epoch(struct world *w, struct sim_part *pt)
{
	pt->epoch++;
	EACH_BROKER (w, id) {
		struct sim_log *log = &pt->logs[id];

		if (w->version < KAFKA_VERSION(3, 0) && log->future_dir && !log->future_bytes) {
			trace(w, "broker %d: the future replica of %s stalls", id, pt->name);
			log->is_stalled = true;
		}
	}
	publish_state(w, pt);
}

/* Restricts leader and ISR to these brokers. Kafka never empties an ISR. True: they changed. */
static bool keep_only(struct sim_part *pt, unsigned mask)
{
	unsigned isr = pt->isr;
	int32_t leader = pt->leader;

	if (isr & mask)
		pt->isr &= mask;
	if (!(mask & BIT(leader)))
		pt->leader = replicas_among(&pt->replicas, isr & mask).v[0];
	pt->n_leader_changes += pt->leader != leader;
	return pt->isr != isr || pt->leader != leader;
}

/* A broker that is down keeps its log. */
static void delete_logs(struct world *w, struct sim_part *pt, unsigned mask)
{
	EACH_BROKER (w, id) {
		struct sim_log *log = &pt->logs[id];

		if (mask & BIT(id) && replica_is_online(w, pt, id))
			*log = (struct sim_log){ .remembered_dir = log->remembered_dir,
				.is_listed = log->is_listed };
	}
}

static void try_to_complete(struct world *w, struct sim_part *pt)
{
	struct replicas target = replicas_among(&pt->replicas, ~pt->removing);
	unsigned mask = replicas_mask(&target);

	if (!part_is_moving(pt) || mask & ~pt->isr || w->defect == NEVER_COMPLETES)
		return;
	pt->isr = mask;
	keep_only(pt, mask & live_replicas(w, pt));
	raise_epoch(w, pt);
	delete_logs(w, pt, pt->removing);
	pt->replicas = target;
	pt->adding = pt->removing = 0;
	publish_topic(w, pt->topic);
	if (pt == w->parts)
		world_reach(w, pt->owner, AT_IN_SYNC);
}

/* ReplicaAssignment.reassignTo: the target comes first, so the original order is lost. */
static void assign(struct world *w, struct sim_part *pt, const struct replicas *target)
{
	unsigned before = replicas_mask(&pt->replicas), wanted = replicas_mask(target);
	unsigned origin = before & ~pt->adding, dropped = pt->adding & ~wanted;
	struct replicas rest = replicas_among(&pt->replicas, origin & ~wanted);

	pt->replicas = *target;
	for (size_t i = 0; i < rest.n; i++)
		pt->replicas.v[pt->replicas.n++] = rest.v[i];
	pt->adding = wanted & ~origin;
	pt->removing = origin & ~wanted;
	publish_topic(w, pt->topic);
	if (w->version != KAFKA_VERSION(2, 8) || dropped & pt->isr) /* KAFKA-13972 */
		delete_logs(w, pt, dropped);
	keep_only(pt, live_replicas(w, pt));
	raise_epoch(w, pt);
	try_to_complete(w, pt);
}

int16_t controller_reassign(struct world *w, struct sim_part *pt, struct replicas target)
{
	struct replicas origin = replicas_among(&pt->replicas, ~pt->adding);

	if (!target.n && !part_is_moving(pt))
		return NO_REASSIGNMENT;
	for (size_t i = 0; i < target.n; i++)
		if (!ids_has(origin.v, origin.n, target.v[i]) &&
			!w->brokers[target.v[i]].is_registered)
			return INVALID_ASSIGNMENT;
	if (!pt->replicas.n || pt->topic->is_deleting)
		return UNKNOWN_PARTITION;
	assign(w, pt, target.n ? &target : &origin);
	return 0;
}

int16_t controller_elect(struct world *w, struct sim_part *pt)
{
	if (!pt->replicas.n)
		return UNKNOWN_PARTITION;
	if (pt->topic->is_deleting)
		return INVALID_TOPIC;
	if (pt->leader == pt->replicas.v[0])
		return ELECTION_NOT_NEEDED;
	if (!(pt->isr & live_replicas(w, pt) & BIT(pt->replicas.v[0])) ||
		w->now < w->refuses_elections_until)
		return PREFERRED_NOT_AVAILABLE;
	check_election(w, pt);
	pt->n_leader_changes++;
	pt->leader = pt->replicas.v[0];
	raise_epoch(w, pt);
	return 0;
}

void controller_resign(struct world *w)
{
	w->controller = 0;
	w->held_until = 0;
	w->election_at = w->now + ELECTION_MS;
	publish_controller(w);
}

static void elect_controller(struct world *w)
{
	int32_t id = (int32_t)draw(w, 1, w->n_brokers);

	if (!w->brokers[id].is_running)
		return;
	w->controller = id;
	w->controller_epoch++;
	publish_controller(w);
	EACH_PART (w, pt)
		if (part_is_moving(pt))
			raise_epoch(w, pt);
}

static void expand_isr(struct world *w, struct sim_part *pt)
{
	for (size_t i = 0; i < pt->replicas.n; i++) {
		int32_t id = pt->replicas.v[i];

		if (pt->isr & BIT(id) || pt->logs[id].bytes < pt->bytes ||
			!replica_is_online(w, pt, id) || !replica_is_online(w, pt, pt->leader))
			continue;
		pt->isr |= BIT(id);
		pt->logs[id].was_in_sync = true;
		publish_state(w, pt);
	}
}

/* A deletion waits for the topic's reassignments, and for all its replicas. */
static void try_to_delete(struct world *w, struct sim_topic *tp)
{
	EACH_PART (w, pt)
		if (pt->topic == tp &&
			(part_is_moving(pt) ||
				live_replicas(w, pt) != replicas_mask(&pt->replicas)))
			return;
	EACH_PART (w, pt)
		if (pt->topic == tp) {
			delete_logs(w, pt, replicas_mask(&pt->replicas));
			pt->replicas.n = 0;
			pt->leader = 0;
			publish_state(w, pt);
		}
	*tp = (struct sim_topic){ .name = tp->name, .preset_list = tp->preset_list };
	publish_topic(w, tp);
}

void controller_tick(struct world *w)
{
	if (!w->controller && w->now >= w->election_at)
		elect_controller(w);
	if (!w->brokers[w->controller].is_running || w->now < w->held_until)
		return;
	EACH_PART (w, pt) {
		if (keep_only(pt, live_replicas(w, pt)))
			raise_epoch(w, pt);
		try_to_complete(w, pt);
		expand_isr(w, pt);
	}
	for (int t = 0; t < TOPICS; t++)
		if (w->topics[t].is_deleting)
			try_to_delete(w, &w->topics[t]);
}
