/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replicas that throttles keep from catching up. */
#include "core/problems/held_replicas.h"

#include "base/array.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/problems/under_cause.h"

struct held_replica {
	struct replica_name replica;
	int32_t leader;
	uint8_t sides; /* as in struct under_item */
};

struct held_replicas held_replicas_of(const struct cluster *cl)
{
	struct held_replicas held = { 0 };

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (tp->config.n == 0 || topic_count(&tp->counts, PT_UNDER) == 0)
			continue;
		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
			struct under_causes causes = { .n = 0 };
			const struct under_item *v;
			size_t n;

			under_causes_add_partition(&causes, cl, tp, pt);
			v = under_causes_of(&causes, UNDER_THROTTLED, &n);
			for (size_t i = 0; i < n; i++)
				*array_push(held.v, held.n, held.cap) =
					(struct held_replica){ { tp->name, pt->id, v[i].broker },
						pt->leader, v[i].sides };
			under_causes_fini(&causes);
		}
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
