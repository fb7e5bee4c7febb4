/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/transients.h"

#include "base/map.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/problems/problems.h"

enum { OLD_MS = 60000 };      /* long enough for clocks that differ */
enum { FAR_APART_MS = 3000 }; /* from Metadata to the list of moves */
enum { KEY_MAX = ZNODE_NAME_MAX + UNITS_TEXT_MAX };

static char in_set; /* only its address is used */

/* A state node that is missing has no time. Its topic may just have been deleted. */
static bool is_old(const struct cluster *cl, const struct partition *pt, wall_ms now)
{
	return pt->changed.ms != 0 && cluster_age(cl, pt->changed, now) >= OLD_MS;
}

uint64_t controller_progress(const struct cluster *cl)
{
	uint64_t sum = 0;

	if (!cluster_controller_may_be_random(cl))
		sum = (uint64_t)cl->controller.broker << 48;
	/* Any client can add a topic to ZooKeeper, but only the controller gives it a state. */
	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
			if (pt->state.know == KNOW_PRESENT)
				sum += (UINT64_C(1) << 32) + (uint32_t)pt->leader_epoch;
	}
	return sum;
}

/* Rule H6. */
bool controller_may_be_busy(const struct cluster *cl)
{
	if (!cluster_controller_hangs(cl))
		return false;
	/* Without the list, a further reading waits as long again, which would delay the alarm. */
	return cluster_shows_moves(cl) || !cluster_has_failed_broker(cl);
}

/* Without the replicas that listed moves add. */
static int shortest_list(const struct topic *tp)
{
	int shortest = REPLICAS_MAX;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		if (pt->n_replicas - pt->n_adding < shortest)
			shortest = pt->n_replicas - pt->n_adding;
	return shortest;
}

/* A moving partition usually has more replicas than others of its topic. */
static size_t count_unlisted_moves(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (topic_count(&tp->counts, PT_UNDER) == 0)
			continue;
		int usual = shortest_list(tp);

		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
			n += (pt->flags & PT_UNDER) && pt->n_replicas - pt->n_adding > usual;
	}
	return n;
}

/*
 * Rule G5. Until the caches have had time to follow the first list of moves, Metadata can show a
 * move that this list lacks. A command ends before that, however often it reads.
 */
static bool may_show_ended_moves(const struct cluster *cl)
{
	dur_ms age = mono_since(cl->metadata_fact.seen, cl->asked_fact.seen);
	bool is_far_apart =
		mono_since(cl->reassigning_asked, cl->metadata_fact.seen) > FAR_APART_MS;

	/* Rule G1 repeats no reading with a failed broker. */
	if (age <= 0 && is_far_apart && cluster_has_failed_broker(cl))
		return true;
	return age <= cluster_cache_delay(cl) && count_unlisted_moves(cl) > 0;
}

bool moves_may_count_as_under(const struct cluster *cl)
{
	bool has_lagging_follower = false;

	for (size_t i = 0; i < cl->n_brokers; i++)
		has_lagging_follower |= cl->brokers[i]->up && cl->brokers[i]->under_followers > 0;
	if (!behaviour_of(cl)->is_polled || topic_count(&cl->totals, PT_UNDER) == 0)
		return false;
	/* The first reading is unfinished, so rule G1 has had no time to repeat it. */
	if (cl->asked_fact.know == KNOW_UNKNOWN)
		return true;
	/* A move can also add a replica on a broker that is down by now. */
	if (cl->reassigning_asked.ms < cl->moves_doubted_at.ms)
		return true;
	if (has_lagging_follower && cl->metadata_fact.seen.ms == cl->moves_doubted_at.ms)
		return true;
	if (cluster_shows_moves(cl))
		return may_show_ended_moves(cl);
	if (cl->reassigning_asked.ms) /* the model holds new replicas back */
		return false;
	bool lacks_list = cl->reassigning_fact.know == KNOW_UNKNOWN || cl->lacks_controller;

	return lacks_list && (has_lagging_follower || count_unlisted_moves(cl) > 0);
}

/* During many moves, a broker's Metadata can be seconds behind the controller's list of moves. */
static bool cache_may_lag(
	const struct transients *found, const struct transients *last, const struct cluster *cl)
{
	bool is_busy = topic_count(&cl->totals, PT_MOVING) > 0 || found->progress != last->progress;

	return is_busy && cluster_cache_delay(cl) > 0;
}

static bool has_faulty_partition(const struct topic_counts *counts)
{
	return topic_count(counts, PT_UNDER) + topic_count(counts, PT_OFFLINE) > 0;
}

static void put_key(char key[KEY_MAX], const struct topic *tp, const struct partition *pt)
{
	str_printf(key, KEY_MAX, "%d %s", pt->id, tp->name);
}

/* Records the listed moves. Returns how many moves of the last reading now look like a fault. */
static size_t follow_moves(
	struct transients *found, const struct transients *last, const struct cluster *cl)
{
	size_t n_ended = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (topic_count(&tp->counts, PT_MOVING) + topic_count(&tp->counts, PT_UNDER) == 0)
			continue;
		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
			char key[KEY_MAX];

			if (!(pt->flags & (PT_MOVING | PT_UNDER)))
				continue;
			put_key(key, tp, pt);
			if (pt->flags & PT_MOVING)
				map_set(found->moves, key, &in_set);
			else if (last->moves && map_find(last->moves, key))
				n_ended++;
		}
	}
	return n_ended;
}

/* False: the fault of a partition is certain. */
static bool add_topic(struct transients *found, const struct transients *last,
	const struct cluster *cl, const struct topic *tp, wall_ms now)
{
	if (!has_faulty_partition(&tp->counts))
		return true;
	int usual = shortest_list(tp);

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		char key[KEY_MAX];

		if (!(pt->flags & (PT_UNDER | PT_OFFLINE)))
			continue;
		put_key(key, tp, pt);
		bool is_repeated = last->partitions && map_find(last->partitions, key);
		bool may_have_moved = !(pt->flags & (PT_OFFLINE | PT_MOVING)) &&
			pt->n_isr >= usual && cache_may_lag(found, last, cl);

		map_set(found->partitions, key, &in_set);
		if ((is_repeated && !may_have_moved) || is_old(cl, pt, now))
			return false;
	}
	return true;
}

/* A KRaft controller changes only if a node fails or stops. */
static bool may_be_electing(const struct cluster *cl)
{
	if (behaviour_of(cl)->has_quorum || cl->n_brokers == 0)
		return false;
	return cl->controller_fact.know == KNOW_ABSENT || cl->lacks_controller;
}

static const char *suspected_problem(const struct cluster *cl, mono_ms mono, wall_ms now)
{
	struct problems *problems = problems_new();

	problems_update(problems, cl, NULL, mono, now);
	const char *name = problems_suspected(problems);

	problems_free(&problems);
	return name;
}

bool transients_need_reading(
	struct transients *last, const struct cluster *cl, mono_ms mono, wall_ms now)
{
	if (cluster_has_failed_broker(cl))
		return false;
	struct transients found = { .partitions = map_new(),
		.moves = map_new(),
		.progress = controller_progress(cl),
		.n_unlisted_moves = count_unlisted_moves(cl),
		.lacks_controller = may_be_electing(cl),
		.suspected = suspected_problem(cl, mono, now) };
	bool is_certain = found.lacks_controller && last->lacks_controller;

	is_certain |= found.suspected && str_same(found.suspected, last->suspected);
	bool knows_faults = cluster_shows_moves(cl) || !moves_may_count_as_under(cl);

	for (size_t i = 0; knows_faults && !is_certain && i < cl->n_topics; i++)
		is_certain = !add_topic(&found, last, cl, cl->topics[i], now);
	/* Rule G6. */
	found.has_ended_move = last->partitions && found.n_unlisted_moves > last->n_unlisted_moves;
	found.has_ended_move |= follow_moves(&found, last, cl) > 0;

	transients_fini(last);
	*last = found;
	if (is_certain)
		return found.has_ended_move;
	return found.lacks_controller || found.suspected || map_count(found.partitions) > 0;
}

void transients_fini(struct transients *last)
{
	map_free(&last->partitions, NULL);
	map_free(&last->moves, NULL);
}

/* ---- a fault that has ended between two readings ---- */

/*
 * A move that only adds replicas can end between Metadata and the list of moves. It then looks like
 * a follower that returns, except for the leader epoch. KRaft doesn't raise that for such a move,
 * and the cache of a broker can lack it while the controller is busy.
 */
static bool may_hide_end_of_move(const struct cluster *earlier, const struct cluster *later)
{
	if (behaviour_of(earlier)->has_quorum || !cluster_shows_moves(earlier))
		return true;
	bool is_busy = topic_count(&earlier->totals, PT_MOVING) > 0 ||
		controller_progress(earlier) != controller_progress(later);

	return is_busy && cluster_cache_delay(earlier) > 0;
}

static bool was_real_fault(
	const struct partition *was, const struct partition *is, bool may_have_moved)
{
	if (!is || !(was->flags & (PT_UNDER | PT_OFFLINE)) || (was->flags & PT_NO_STATE))
		return false;
	bool is_moving = (was->flags | is->flags) & PT_MOVING;

	if (is_moving || !ids_same(was->ids, was->n_replicas, is->ids, is->n_replicas))
		return false;
	if (was->flags & PT_OFFLINE) {
		bool is_new = was->leader_epoch <= 0 || is->leader_epoch < was->leader_epoch;

		return (was->flags & PT_NO_LEADER) && !is_new;
	}
	if (was->leader_epoch != is->leader_epoch)
		return false;
	return (was->flags & PT_UNDER_MIN) || !may_have_moved;
}

bool transients_hide_fault(const struct cluster *earlier, const struct cluster *later)
{
	bool has_own_finding = has_faulty_partition(&later->totals) ||
		cluster_has_failed_broker(later) || may_be_electing(later);

	if (has_own_finding || controller_may_be_busy(earlier) || cluster_is_stale(earlier))
		return false;
	bool may_have_moved = may_hide_end_of_move(earlier, later);

	for (size_t t = 0; t < earlier->n_topics; t++) {
		const struct topic *was = earlier->topics[t];
		const struct topic *is = cluster_topic_find(later, was->name);

		if (!is || is->deleting || !str_same(was->topic_id, is->topic_id))
			continue;
		for (const struct partition *pt = was->parts; pt < was->parts + was->n_parts; pt++)
			if (was_real_fault(pt, topic_partition_find(is, pt->id), may_have_moved))
				return true;
	}
	return false;
}
