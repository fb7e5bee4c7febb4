/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the likely cause of a copy that doesn't grow. */
#include "core/configs/retention.h"
#include "moves_parts.h"

/* Kafka's default limit is 1 MiB and this header. So few bytes explain nothing. */
enum { BATCH_HEADER_BYTES = 12 };

/* Brokers serve their copies in turn, so a copy may pause for long while others grow. */
static bool waits_for_its_turn(struct moves *all, const struct copy *copy)
{
	mono_ms received = inflow_of(all, copy->broker, copy->is_between_dirs)->received;
	mono_ms sent = inflow_of(all, copy->source, copy->is_between_dirs)->sent;
	mono_ms others = copy->has_leader_throttle ? mono_latest(received, sent) : received;

	return others.ms && mono_since(copy->seen, others) < copy->patience;
}

static bool shares_rate(struct moves *all, const struct copy *copy)
{
	if (copy->throttle == INT64_MAX)
		return false;
	if (!all->sharers)
		all->sharers = throttle_sharers_of(all->cl);
	return all->sharers[cluster_broker_place(all->cl, copy->broker)].n > 0;
}

static enum move_blocker cause_by_sizes_and_throttles(
	struct moves *all, const struct move *mv, const struct copy *copy)
{
	bool may_be_old =
		!copy->has_grown && copy->size > 0 && !behaviour_of(all->cl)->sets_old_copies_aside;

	if (move_is_between_dirs(mv))
		return MOVE_DIR_COPY_FAILED;
	if (copy_left(copy) == 0)
		return may_be_old ? MOVE_OLD_COPY : MOVE_NOT_IN_ISR;
	if (copy->has_leader_throttle)
		return MOVE_LEADER_THROTTLE;
	if (shares_rate(all, copy))
		return MOVE_SHARED_RATE;
	return may_be_old && copy->has_old_log ? MOVE_OLD_COPY : MOVE_NO_GROWTH;
}

static bool batch_may_exceed_segment(const struct topic *tp, const struct broker *br)
{
	const char *largest = kafka_config_find(&tp->config, "max.message.bytes");

	if (!largest)
		largest = broker_setting(br, "message.max.bytes");
	return retention_of(tp, br).segment_bytes <
		retention_limit(largest, 1) - BATCH_HEADER_BYTES;
}

static enum move_blocker stall_cause(
	struct moves *all, const struct move *mv, const struct copy *copy)
{
	const struct topic *tp = cluster_topic_find(all->cl, mv->topic);
	const struct broker *br = cluster_broker_find(all->cl, copy->broker);
	enum move_blocker cause = cause_by_sizes_and_throttles(all, mv, copy);
	/* A leader without local records has the size of an empty copy, which then looks complete.
	 */
	bool is_unexplained = cause == MOVE_NO_GROWTH || cause == MOVE_DIR_COPY_FAILED ||
		cause == MOVE_NOT_IN_ISR;
	bool has_begun = mv->progress.done > 0;

	if (!tp)
		return cause;
	if (is_unexplained && !has_begun && topic_has_remote_data(all->cl, tp))
		return MOVE_REMOTE_STORAGE;
	if (cause != MOVE_NOT_IN_ISR && batch_may_exceed_segment(tp, br))
		return MOVE_SMALL_SEGMENTS;
	return cause;
}

bool move_block_if_stalled(struct moves *all, struct move *mv, const struct copy *copy)
{
	dur_ms idle = mono_since(copy->seen, copy->grew);
	struct since since = { .at = moves_wall(all, copy->grew), .exact = copy->has_grown };
	bool is_overdue = idle >= copy->patience;
	bool stays_empty = idle > 0 && copy->size == 0;

	if (waits_for_its_turn(all, copy) && (is_overdue || stays_empty)) {
		move_block(mv, MOVE_OTHER_COPIES, copy->broker, since);
		return true;
	}
	if (!is_overdue)
		return false;
	enum move_blocker cause = stall_cause(all, mv, copy);

	move_block(mv, cause, cause == MOVE_LEADER_THROTTLE ? copy->source : copy->broker, since);
	return true;
}
