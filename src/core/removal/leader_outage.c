/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the differences of a new leader that are known to stop clients. */
#include "core/removal/leader_outage.h"

#include "base/mem.h"
#include "core/cluster/health.h"
#include "core/configs/retention.h"
#include "core/removal/newcomer.h"

static void add(struct leader_outage **list, struct leader_outage outage, struct arena *ar)
{
	outage.next = *list;
	*list = arena_alloc(ar, sizeof(**list));
	**list = outage;
}

/* A replica that the move adds is in sync when the move ends. */
static int32_t count_in_sync(const struct partition *pt, const int32_t *replicas, size_t n)
{
	int32_t n_in_sync = 0;

	for (size_t i = 0; i < n; i++) {
		int32_t id = replicas[i];
		bool is_added = !ids_has(pt->ids, pt->n_replicas, id) ||
			ids_has(partition_adding(pt), pt->n_adding, id);

		if (is_added || ids_has(pt->isr, pt->n_isr, id))
			n_in_sync++;
	}
	return n_in_sync;
}

static bool falls_under_min_isr(const struct newcomer *nc, const int32_t *replicas, size_t n)
{
	int32_t min_isr = cluster_min_isr_in_force(nc->cl, nc->tp, nc->broker, n);

	if (nc->pt->flags & (PT_OFFLINE | PT_UNDER_MIN))
		return false;
	return count_in_sync(nc->pt, replicas, n) < min_isr;
}

static void add_setting(struct leader_outage **list, const struct newcomer *nc,
	enum default_id setting, const char *effect, struct arena *ar)
{
	const char *difference = newcomer_difference_text(nc, setting, ar);

	add(list,
		(struct leader_outage){ .name = nc->tp->name,
			.text = arena_printf(ar, "%s As the leader, it %s.", difference, effect),
			.setting = setting },
		ar);
}

static void add_listeners(struct leader_outage **list, const struct newcomer *nc, struct arena *ar)
{
	const char *listener;

	for (int at = 0; (listener = newcomer_next_missing_listener(nc, &at));)
		add(list,
			(struct leader_outage){
				.name = arena_printf(ar, LISTENER_PREFIX "%s", listener),
				.text = arena_printf(ar,
					"Broker %d lacks the listener %s, which broker %d has. As "
					"the leader, it stops the clients of that listener.",
					nc->broker, listener, nc->source),
				.setting = DEFAULT_LISTENERS },
			ar);
}

struct leader_outage *leader_outages_of(
	const struct newcomer *nc, const int32_t *replicas, size_t n, struct arena *ar)
{
	struct leader_outage *list = NULL;
	uint64_t differences = nc->is_source_guessed ? 0 : newcomer_differences(nc);
	bool knows_overrides = fact_is_known(&nc->tp->config_fact);

	if (differences & default_bit(DEFAULT_LISTENERS))
		add_listeners(&list, nc, ar);
	if ((differences & default_bit(DEFAULT_MIN_ISR)) && knows_overrides &&
		falls_under_min_isr(nc, replicas, n))
		add_setting(&list, nc, DEFAULT_MIN_ISR,
			"stops producers with acks=all, because fewer replicas are in sync", ar);
	if ((differences & default_bit(DEFAULT_REMOTE_STORAGE)) &&
		topic_has_remote_data(nc->cl, nc->tp))
		add_setting(&list, nc, DEFAULT_REMOTE_STORAGE,
			"stops the consumers of the records in remote storage", ar);
	if (!nc->is_added &&
		cluster_replica_is_refused(nc->cl, nc->broker, nc->tp->name, nc->pt->id))
		add(&list,
			(struct leader_outage){ .name = nc->tp->name,
				.text = arena_printf(ar,
					"Broker %d doesn't use its replica (offset lag -1). As the "
					"leader, it stops producers.",
					nc->broker),
				.setting = DEFAULTS },
			ar);
	return list;
}

const char *leader_outage_name(
	const struct leader_outage *outage, const char *topic, const struct consent *consent)
{
	if (harm_stops(HARM_OUTAGE, topic, consent))
		return outage->name;
	return topic;
}
