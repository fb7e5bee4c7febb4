/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what the first round waits for, and when it reads Metadata again. */
#include "base/minmax.h"
#include "schedule_parts.h"

enum { UNLISTED_WAIT_MS = 300 }; /* for a broker that is probably down */

bool source_is_unconfirmed(const struct schedule *sched)
{
	return sched->source.since.ms && !sched->source.is_settled;
}

/* A request that needs ZooKeeper would block a thread of a broker that has lost it. */
bool source_delays(const struct schedule *sched, const struct slot *slot)
{
	if (!source_is_unconfirmed(sched) || sched->kraft.is_on)
		return false;
	/* The model takes the list of moves for the end of the first reading. */
	return is_guarded(sched, slot) || (slot->kind == POLL_REASSIGNING && sched->source.judges);
}

/* An unlisted broker that runs is queried again, after the source and its peers. */
static bool is_compared_in_full(const struct polled_broker *br)
{
	bool awaits_confirmation = br->confirm_from.ms && !br->stays_unlisted;

	return br->slots[POLL_PEER_METADATA].is_first_over && !awaits_confirmation;
}

/* Rule S1. */
mono_ms source_deadline(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	dur_ms wait = source->next != BROKER_NONE ? CONFIRM_WAIT_MS : 0;

	if (!source_is_unconfirmed(sched))
		return (mono_ms){ 0 };
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (!source_queries(sched, br) || br->has_failed || is_compared_in_full(br))
			continue;
		bool may_be_down = is_bootstrap(br) && !br->confirm_from.ms;

		wait = dur_longer(wait, may_be_down ? UNLISTED_WAIT_MS : CONFIRM_WAIT_MS);
		if (!is_bootstrap(br) && sample_owes_whole(source, br))
			wait = dur_longer(wait, CONFIRM_WAIT_MS + 2 * sched->metadata->took);
	}
	return (mono_ms){ wait > 0 ? source->wait_from.ms + wait : 0 };
}

void first_lose_controller(struct schedule *sched, bool was_connected, mono_ms now)
{
	const struct source_check *source = &sched->source;
	bool may_have_moved = was_connected || mono_since(now, source->asked) > CACHE_SPREAD_MS;

	if (!source->judges || sched->kraft.is_on || schedule_is_first_over(sched))
		return;
	if (may_have_moved && target_has_other(sched, sched->controller))
		repeat_in_first_round(sched->metadata);
}

/* ---- moves that end during the first round ---- */

static bool has_offline_replica(const struct metadata *md)
{
	for (uint32_t i = 0; i < md->n_partitions; i++)
		if (md->partitions[i].n_offline > 0)
			return true;
	return false;
}

static uint32_t fewest_replicas(const struct md_topic *mt)
{
	uint32_t fewest = UINT32_MAX;

	for (uint32_t i = 0; i < mt->n_partitions; i++)
		fewest = MIN(fewest, mt->partitions[i].n_replicas);
	return fewest;
}

/* A moving partition has a live replica out of sync, and usually more replicas than others. */
struct move_signs first_count_moves(const struct metadata *md)
{
	struct move_signs signs = { .has_offline_replica = has_offline_replica(md) };

	for (uint32_t t = 0; t < md->n_topics; t++) {
		const struct md_topic *mt = &md->topics[t];
		uint32_t usual = fewest_replicas(mt);

		for (uint32_t i = 0; i < mt->n_partitions; i++) {
			const struct md_partition *mp = &mt->partitions[i];

			if (mp->n_isr + mp->n_offline >= mp->n_replicas)
				continue;
			signs.n_possible++;
			signs.n_likely += mp->n_replicas > usual;
		}
	}
	return signs;
}

/* Rule G1 finds the unlikely moves, but not after a broker has failed. */
static bool lacks_listed_moves(const struct schedule *sched)
{
	const struct move_signs *signs = &sched->source.moves;
	bool has_failure = signs->has_offline_replica;

	for (size_t i = 0; i < sched->n_brokers; i++)
		has_failure |= !is_bootstrap(sched->brokers[i]) && !can_answer(sched->brokers[i]);
	return sched->source.n_listed < (has_failure ? signs->n_possible : signs->n_likely);
}

/* Rules S13 and S14. Moves may have ended while the list waited in a queue, or for a connection. */
void schedule_listed_moves(struct schedule *sched, size_t n_moves, mono_ms now)
{
	const struct slot *list = &sched->cluster[POLL_REASSIGNING];
	dur_ms trip = sched->metadata->took;
	dur_ms usual = sched->kraft.is_on ? CONNECT_TRIPS * trip + CACHE_SPREAD_MS
					  : 2 * trip + SLOW_ANSWER_MS;
	bool has_waited = sched->times.is_alone && mono_since(now, list->timer.sent) > usual;

	if (list->is_first_over)
		return;
	sched->source.n_listed = n_moves;
	sched->source.listed = now;
	if (has_waited || lacks_listed_moves(sched))
		repeat_in_first_round(sched->metadata);
}

void first_lose_broker(struct schedule *sched)
{
	bool is_before_list = sched->metadata->timer.sent.ms < sched->source.listed.ms;

	if (is_before_list && !schedule_is_first_over(sched) && lacks_listed_moves(sched))
		repeat_in_first_round(sched->metadata);
}
