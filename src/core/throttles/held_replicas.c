/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replicas that throttles keep from catching up. */
#include "core/throttles/held_replicas.h"

#include "base/array.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"

struct held_replica {
	struct replica_name replica;
	int32_t leader;
	uint8_t sides; /* as in struct replica_limit */
};

static void add_side(
	struct replica_limit *limit, const struct cluster *cl, int32_t broker, uint8_t side)
{
	enum throttle_setting setting =
		side == UNDER_LEADER_LIST ? THROTTLE_LEADER_RATE : THROTTLE_FOLLOWER_RATE;
	int64_t rate;

	limit->is_known &= throttle_rate_on(cl, broker, setting, &rate);
	if (rate < INT64_MAX)
		limit->sides |= side;
	if (rate < limit->rate)
		limit->rate = rate;
}

struct replica_limit replica_limit_of(const struct cluster *cl, const struct partition *pt,
	int32_t broker, const struct throttle_list *leaders, const struct throttle_list *followers)
{
	struct replica_limit limit = { .rate = INT64_MAX, .is_known = true };

	if (throttle_list_has(followers, pt->id, broker))
		add_side(&limit, cl, broker, UNDER_FOLLOWER_LIST);
	if (throttle_list_has(leaders, pt->id, pt->leader))
		add_side(&limit, cl, pt->leader, UNDER_LEADER_LIST);
	return limit;
}

static bool may_catch_up(const struct cluster *cl, const struct partition *pt, int32_t broker)
{
	if (!(pt->flags & PT_UNDER) || (pt->flags & PT_OFFLINE) || !health_misses(pt, broker))
		return false;
	return cluster_broker_alive(cl, broker) == KNOW_PRESENT &&
		health_replica(cl, pt, broker) != REPLICA_DIR_OFFLINE;
}

static void add_topic(struct held_replicas *held, const struct cluster *cl, const struct topic *tp)
{
	struct throttle_list leaders, followers;

	throttle_list_of(tp, THROTTLE_LEADER_LIST, &leaders);
	throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &followers);
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		for (size_t i = 0; i < pt->n_replicas; i++) {
			int32_t id = pt->ids[i];

			if (!may_catch_up(cl, pt, id))
				continue;
			uint8_t sides = replica_limit_of(cl, pt, id, &leaders, &followers).sides;
			struct held_replica one = { { tp->name, pt->id, id }, pt->leader, sides };

			if (sides)
				*array_push(held->v, held->n, held->cap) = one;
		}
	throttle_list_fini(&leaders);
	throttle_list_fini(&followers);
}

struct held_replicas held_replicas_of(const struct cluster *cl)
{
	struct held_replicas held = { 0 };

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (tp->config.n > 0 && topic_count(&tp->counts, PT_UNDER) > 0)
			add_topic(&held, cl, tp);
	}
	return held;
}

/* A broker without a rate of its own uses the default. */
static bool is_rate_of(const struct cluster *cl, const struct throttle *to, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return to->broker == broker ||
		(to->broker == BROKER_NONE && br &&
			!kafka_config_find(&br->config, throttle_setting_name(to->setting)));
}

static bool limits(
	const struct cluster *cl, const struct throttle *to, const struct held_replica *one)
{
	switch (to->setting) {
	case THROTTLE_LEADER_LIST:
		return one->sides & UNDER_LEADER_LIST;
	case THROTTLE_FOLLOWER_LIST:
		return one->sides & UNDER_FOLLOWER_LIST;
	case THROTTLE_LEADER_RATE:
		return (one->sides & UNDER_LEADER_LIST) && is_rate_of(cl, to, one->leader);
	case THROTTLE_FOLLOWER_RATE:
		return (one->sides & UNDER_FOLLOWER_LIST) &&
			is_rate_of(cl, to, one->replica.broker);
	default:
		return false;
	}
}

const struct replica_name *held_replicas_by(const struct held_replicas *held,
	const struct cluster *cl, const struct throttle *to, struct arena *ar, size_t *n)
{
	const struct held_replica *v = held->v;
	size_t at = 0, end = held->n;
	struct replica_name *out;

	if (to->topic) {
		at = lower_bound(i, held->n, topic_name_cmp(v[i].replica.topic, to->topic) < 0);
		end = lower_bound(i, held->n, topic_name_cmp(v[i].replica.topic, to->topic) <= 0);
	}
	out = arena_alloc(ar, (end - at + 1) * sizeof(*out));
	for (*n = 0; at < end; at++)
		if (limits(cl, to, &v[at]))
			out[(*n)++] = v[at].replica;
	return out;
}
