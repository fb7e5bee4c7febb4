/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a bootstrap server that runs, although the other brokers don't list it. */
#include "base/minmax.h"
#include "schedule_parts.h"

/* True: the poll has the answer to a request from that time on. An older request is repeated. */
static bool await_answer(struct slot *slot, mono_ms since)
{
	if (slot->is_open)
		return false;
	if (slot->timer.sent.ms >= since.ms)
		return true;
	repeat_in_first_round(slot);
	slot->timer.due = since;
	return false;
}

bool schedule_runs_unlisted(struct schedule *sched, int32_t id, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);
	int64_t listed_at = MAX(sched->kraft.hint.newest, sched->metadata->view.offset);

	if (!br || !br->is_unlisted)
		return false;
	if (listed_at > 0 && br->applied.offset > listed_at) /* the source is the one that lags */
		return false;
	/* Rule S11. */
	if (!br->confirm_from.ms)
		br->confirm_from.ms = sched->source.disputed.ms = now.ms + CACHE_LAG_MS;
	return br->stays_unlisted;
}

static void await_unlisted(struct schedule *sched, struct polled_broker *br)
{
	const struct slot *metadata = sched->metadata;

	repeat_in_first_round(&br->slots[POLL_PEER_METADATA]);
	if (!sched->once)
		return;
	sched->source.is_settled = false;
	sched->source.wait_from.ms = metadata->timer.sent.ms + CONNECT_TRIPS * metadata->took;
}

void schedule_unlisted(struct schedule *sched, int32_t id, bool is_unlisted)
{
	struct polled_broker *br = target_find(sched, id);

	if (!br)
		return;
	/* On KRaft, the offsets can replace an old first answer after the wait for the peers. */
	if (is_unlisted && !br->is_unlisted && sched->kraft.is_on)
		await_unlisted(sched, br);
	br->is_unlisted = is_unlisted;
	if (!is_unlisted || br->has_failed) {
		br->confirm_from.ms = 0;
		br->stays_unlisted = false;
	}
}

/* The broker may have registered a moment ago, and the source's cache may lag. */
void unlisted_confirm(struct schedule *sched, struct polled_broker *br)
{
	if (!br->confirm_from.ms || br->stays_unlisted)
		return;
	if (sched->once)
		await_answer(sched->metadata, br->confirm_from);
	bool have_answered = sched->source.asked.ms >= br->confirm_from.ms, agree = true;

	for (int i = 0; i < 2 && !sched->kraft.is_on; i++) {
		struct polled_broker *peer = target_find(sched, sched->source.peers[i]);

		if (!peer)
			continue;
		have_answered &= await_answer(&peer->slots[POLL_PEER_METADATA], br->confirm_from);
		/* Rule S12. */
		agree &= peer->view.n_brokers <= sched->source.view.n_brokers;
	}
	br->stays_unlisted = have_answered && agree;
	if (br->stays_unlisted)
		await_unlisted(sched, br);
	else if (have_answered)
		br->confirm_from.ms = 0;
}
