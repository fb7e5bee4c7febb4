/* SPDX-License-Identifier: Apache-2.0 */
/* The texts about moves: progress, why a move waits, and what safely helps. */
#include "view/moves/move_text.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"
#include "core/throttles/throttle_effect.h"

#include <string.h>

#define CHECK_RESTART \
	"Restart the broker only if its partitions have enough other in-sync replicas."
#define RAISE_THROTTLE "raise the throttle ({throttle}), if disks and network have room."

/* In these texts, @ is the id of the broker that the move is waiting for. */
static const struct move_advice by_blocker[MOVE_BLOCKERS] = {
	[MOVE_KEPT_REPLICA] = { "@ is out of sync",
		"The partition keeps its replica on broker @, which is out of sync.",
		"The move ends when all target replicas are in sync.",
		"Wait while broker @ catches up. If it doesn't, the topic's page shows why." },
	[MOVE_UNREPORTED] = { "no sizes from broker @",
		"Broker @ hasn't reported current sizes, so the progress is unknown.",
		"The copy doesn't depend on kafops and may be running.",
		"Press 6 to see why the log dirs of broker @ are unknown." },
	[MOVE_OTHER_COPIES] = { NULL, "The copy on broker @ doesn't grow, while other copies do.",
		"Brokers serve their copies in turn. A failed copy looks the same until the others "
		"end.",
		"Wait." },
	[MOVE_WRITES] = { "slower than the writes", "Producers write faster than broker @ copies.",
		"At this rate, the copy never catches up.",
		"Wait for other moves to end, or " RAISE_THROTTLE },
	[MOVE_CONTROLLER] = { "controller @ is idle",
		"All target replicas are in sync, but the controller (broker @) hasn't ended the "
		"move.",
		"A change of the partition's state, or a new controller, ends the move.",
		"Press 1 to check the controller, and read controller.log on broker @." },
	[MOVE_NO_CONTROLLER] = { "no controller",
		"All target replicas are in sync, but no controller is known.",
		"The next controller ends the move.", "Press 1 to check the controller." },
	[MOVE_NOT_IN_ISR] = { "@ isn't in the ISR",
		"The copy on broker @ has the leader's size, but hasn't joined the ISR.",
		"The move ends when the leader adds the replica to the ISR.",
		"Search server.log of the leader and of broker @ for this partition." },
	[MOVE_NO_GROWTH] = { "no progress on @", "The copy on broker @ doesn't grow.",
		"If the broker's fetcher has failed, the copy doesn't continue by itself.",
		"If a throttle is set, check that it is above the write rate. Run kafops info to "
		"try the inter-broker addresses. Then search "
		"server.log of broker @ for this partition. A restart retries the "
		"copy. " CHECK_RESTART },
	[MOVE_DIR_COPY_FAILED] = { "copy has stopped on @",
		"The copy on broker @ doesn't grow. The broker has probably given it up after an "
		"error, such as \"Offset mismatch for the future replica\" in its server.log.",
		"The broker doesn't retry a failed copy, even if you request the same move again.",
		"Restart broker @, which continues its moves. " CHECK_RESTART
		" Or move the replica to its current log dir, then to the target log dir. That can "
		"turn off its retention until the next restart." },
	[MOVE_SHARED_RATE] = { "rate is shared on @", NULL,
		"All that a listed follower fetches counts against the throttle of broker @. The "
		"copy gets only the rest, which can be nothing.",
		"{Leftover-throttles} to review the throttles and remove that list, "
		"or " RAISE_THROTTLE },
	[MOVE_LEADER_THROTTLE] = { "leader @ is throttled",
		"The copy doesn't grow. The likely cause is the throttle of the leader, broker @.",
		"Traffic to in-sync followers counts against leader.replication.throttled.rate. "
		"The copy gets only the rest, which can be nothing.",
		"On broker @, " RAISE_THROTTLE
		" If that doesn't help, search the target's server.log for this partition." },
	[MOVE_SMALL_SEGMENTS] = { "check segment.bytes",
		"The copy doesn't grow. A batch may be larger than the topic's segment.bytes. If "
		"so, raise that to max.message.bytes, cancel the move, and start it again.",
		"No replica can copy such a batch, and a restart alone doesn't help.",
		"Search the target's server.log for RecordBatchTooLargeException. If it has none, "
		"check that the throttle is above the write rate." },
	[MOVE_REMOTE_STORAGE] = { "check remote storage",
		"The copy on broker @ hasn't begun. A copy of a tiered topic first reads remote "
		"storage.",
		"If remote storage has failed, the copy begins by itself after the repair.",
		"Check remote storage and the topic __remote_log_metadata. Then search server.log "
		"of broker @ for this partition." },
	[MOVE_REFUSED] = { "@ refuses its replica",
		"Broker @ has a log of the partition, but doesn't use it. The likely cause is "
		"another topic id.",
		"That is normal for a moment after the broker's start. Otherwise the move never "
		"ends.",
		"Press 1 and open the problem about this replica." },
	[MOVE_OLD_COPY] = { "old copy on @",
		"Broker @ probably had an old copy of the partition before the move. That copy "
		"doesn't grow, and hasn't joined the ISR.",
		"If the old copy is of an earlier topic with this name, the move never ends.",
		"{Cancel} to cancel this move, and plan it with another target. To use broker @, "
		"stop it, delete the partition's folder, and start it again. " CHECK_RESTART },
	[MOVE_DIR_OFFLINE] = { "log dir offline on @",
		"A log dir of broker @ is offline, and the move needs a replica that the broker "
		"doesn't list.",
		"The move continues after the disk is repaired and broker @ is restarted.",
		"Press 6 to find the log dir, and repair its disk. " CHECK_RESTART },
	[MOVE_BROKER_DOWN] = { "broker @ is down", "Target broker @ is down.",
		"When broker @ starts, it continues with the data that is on its disk.",
		"Start broker @. If it is lost, {cancel} to cancel this move, then plan it again "
		"with another target." },
	[MOVE_NO_ELECTION] = { "leader @ is down",
		"The leader (broker @) is down, and the controller hasn't elected another replica.",
		"The copy continues when the partition has a leader.",
		"Press 1 to check the controller." },
	[MOVE_NO_LEADER] = { "no leader, needs @",
		"The partition has no leader to copy from. Broker @ was in sync last.",
		"The copy continues when the partition has a leader.",
		"Bring back broker @ with its data. If it is lost, {rescue}. Don't force an "
		"unclean election with Kafka's tool: an incomplete copy could become the leader." },
	[MOVE_NO_ISR] = { "no leader", "The partition has no leader and no in-sync replica.",
		"The copy starts when the partition has a leader.",
		"Press 1 to check the brokers and the controller." },
	[MOVE_DELETING] = { "topic is being deleted",
		"The topic is being deleted, so nothing is copied.",
		"The move ends when the topic is deleted. Kafka refuses to cancel it.",
		"Press 4 to see what the deletion is waiting for." },
};

/* Other words for MOVE_BROKER_DOWN and MOVE_CONTROLLER. */
static const struct move_advice kept_down = { "broker @ is down",
	"Broker @ is down. The partition keeps its replica there.",
	"The move ends only when all target replicas are in sync, also the one on broker @.",
	"Start broker @. If it is lost, {cancel} to cancel this move, then plan it again without "
	"broker @." };
static const struct move_advice dirs_down = { "broker @ is down", "Broker @ is down.",
	"When broker @ starts, it continues with the data that is on its disk.",
	"Start broker @." };
static const struct move_advice idle_quorum = { "controller @ is idle",
	"All target replicas are in sync, but the controller (node @) hasn't ended the move.",
	"A change of the partition's state ends the move.",
	"Press 1 to check the controllers, and read the log of node @." };

static const char *with_broker(const char *text, int32_t broker, struct arena *ar)
{
	for (const char *at; text && (at = strchr(text, '@'));)
		text = arena_printf(ar, "%.*s%d%s", (int)(at - text), text, broker, at + 1);
	return text;
}

static const char *sharers_text(const struct cluster *cl, int32_t id, struct arena *ar)
{
	struct throttle_sharers *all = throttle_sharers_of(cl);
	const char *text = arena_printf(ar,
		"The copy doesn't grow. The likely cause is the list of throttled followers of "
		"topic %s, which also names broker @.",
		all[cluster_broker_place(cl, id)].topic);

	mem_free(&all);
	return text;
}

static struct move_advice blocker_advice(
	const struct cluster *cl, const struct move *mv, struct arena *ar)
{
	struct move_advice ad = by_blocker[mv->blocker];
	int32_t id = mv->waits_for;

	if (mv->blocker == MOVE_CONTROLLER && behaviour_of(cl)->has_quorum)
		ad = idle_quorum;
	if (mv->blocker == MOVE_SHARED_RATE)
		ad.why = sharers_text(cl, id, ar);
	if (mv->blocker == MOVE_BROKER_DOWN && !ids_has(mv->adding.v, mv->adding.n, id))
		ad = move_is_between_dirs(mv) ? dirs_down : kept_down;
	return (struct move_advice){ with_broker(ad.brief, id, ar), with_broker(ad.why, id, ar),
		with_broker(ad.next, id, ar), with_broker(ad.help, id, ar) };
}

static struct move_advice leftover_advice(const struct cluster *cl, const struct move *mv)
{
	const struct partition *pt = cluster_partition_find(cl, mv->topic, mv->partition);
	struct move_advice ad = { NULL,
		"The controller doesn't work on this entry of /admin/reassign_partitions. The "
		"entry blocks new plans with --zookeeper.",
		"The next controller runs the entry as a new reassignment.",
		"Press 1 and open the problem \"leftover reassignment entry\"." };

	if (!pt) {
		ad.brief = "no such partition";
		ad.next = "Nothing moves unless the partition is created.";
	} else if (partition_is_at(pt, mv->target.v, mv->target.n)) {
		ad.brief = "already as requested";
		ad.next = "The replicas are already as requested. The next controller removes the "
			  "entry.";
	}
	return ad;
}

static struct move_advice cancel_advice(
	const struct cluster *cl, const struct move *mv, struct arena *ar)
{
	const char *result = ids_text(mv->result.v, mv->result.n, ar);

	if (move_is_between_dirs(mv))
		return (struct move_advice){
			.why = arena_printf(ar,
				"The move from %s was cancelled. The replica didn't reach %s.",
				mv->from_dir ? mv->from_dir : "its log dir", mv->to_dir)
		};
	return (struct move_advice){ arena_printf(ar, "now %s", result),
		arena_printf(
			ar, "The move was cancelled or replaced. The replicas are now %s.", result),
		!behaviour_of(cl)->may_keep_cancelled
			? NULL
			: "Kafka 2.6 to 3.4.0 leaves the partial copy on the target's disk.",
		"Check the order of the replicas. A cancel can change it, and with it the "
		"preferred leader." };
}

struct move_advice move_advice(const struct cluster *cl, const struct move *mv, struct arena *ar)
{
	if (mv->blocker != MOVE_UNBLOCKED)
		return blocker_advice(cl, mv, ar);
	switch (mv->phase) {
	case MOVE_LEFTOVER:
		return leftover_advice(cl, mv);
	case MOVE_CANCELLED:
		return cancel_advice(cl, mv, ar);
	case MOVE_REMOVED:
		return (struct move_advice){ .why = mv->copies
				? "The topic or the replica was deleted during the move."
				: "The entry was removed from /admin/reassign_partitions." };
	case MOVE_SUBMITTED:
		if (mv->copies)
			return (struct move_advice){
				"nothing copied yet",
				"The target hasn't reported any copied bytes yet.",
				.next = "If that lasts, kafops shows the move as queued or stuck."
			};
		return (struct move_advice){ .next = "The controller starts the move." };
	case MOVE_DONE:
		return (struct move_advice){ 0 };
	default:
		return (struct move_advice){ .next = move_is_between_dirs(mv)
				? "The broker switches to the copy when the copy has caught up."
				: "The controller ends the move when all target replicas are in "
				  "sync." };
	}
}

const char *move_dir_name(struct arena *ar, const char *path, const char *other)
{
	size_t start = 0;

	if (!path || !other)
		return path ? path : "?";
	for (size_t i = 0; path[i] && path[i] == other[i]; i++)
		if (path[i] == '/')
			start = i + 1;
	return arena_strndup(ar, path + start, strcspn(path + start, "/"));
}

const char *move_route_text(const struct move *mv, struct arena *ar)
{
	const char *from = ids_text(mv->removing.v, mv->removing.n, ar),
		   *to = ids_text(mv->adding.v, mv->adding.n, ar);

	if (move_is_between_dirs(mv))
		return arena_printf(ar, "%d: %s > %s", mv->broker,
			move_dir_name(ar, mv->from_dir, mv->to_dir),
			move_dir_name(ar, mv->to_dir, mv->from_dir));
	if (*from && *to)
		return arena_printf(ar, "%s > %s", from, to);
	if (*from || *to)
		return arena_printf(ar, "%s %s%s", *to ? "add" : "remove", from, to);
	return arena_printf(ar, "to %s", ids_text(mv->target.v, mv->target.n, ar));
}

const char *move_phase_name(enum move_phase phase)
{
	static const char *const names[MOVE_PHASES] = { "stuck", "waiting-for-replica", "copying",
		"finishing", "queued", "submitted", "leftover-entry", "cancelled", "removed",
		"done" };

	return names[phase];
}

enum cell_style move_style(const struct move *mv)
{
	if (mv->phase == MOVE_STUCK)
		return CELL_WRONG;
	if (mv->phase == MOVE_WAITING || mv->phase == MOVE_LEFTOVER || mv->blocker == MOVE_WRITES)
		return CELL_DEGRADED;
	return move_has_ended(mv) ? CELL_NORMAL : CELL_BUSY;
}

struct cell move_meter(const struct move *mv, int columns, struct arena *ar)
{
	enum cell_style style = move_style(mv) == CELL_BUSY ? CELL_BUSY : CELL_DEGRADED;

	if (move_has_ended(mv))
		style = mv->phase == MOVE_DONE ? CELL_GOOD : CELL_DIM;
	return cell_meter(ar, style, mv->percent, 100, columns);
}

/* A unit is used from 2 on, because "1h-2h" would say too little. */
const char *move_eta_text(struct eta eta, wall_ms now, struct arena *ar)
{
	static const struct {
		long long ms;
		char sign;
	} units[] = { { 86400000, 'd' }, { 3600000, 'h' }, { 60000, 'm' }, { 1000, 's' } };
	dur_ms least = wall_latest(eta.earliest, now).ms - now.ms, most = eta.latest.ms - now.ms;
	size_t i = 0;

	if (most <= 0)
		return NULL;
	while (units[i].sign != 's' && least < 2 * units[i].ms)
		i++;
	return arena_printf(ar, "%lld-%lld%c", least / units[i].ms,
		(most + units[i].ms - 1) / units[i].ms, units[i].sign);
}

const char *progress_bytes_text(const struct progress *pr, struct arena *ar)
{
	const struct move_progress *sum = &pr->sum;
	char done[UNITS_TEXT_MAX], total[UNITS_TEXT_MAX];
	bool is_whole = pr->has_all_sizes;

	if (sum->total < 0 && pr->left > 0)
		return arena_printf(
			ar, "%s to copy", units_bytes_so_far(total, pr->left, is_whole));
	if (sum->total < 0 || (sum->total == 0 && !is_whole))
		return "size unknown";
	units_bytes_so_far(total, sum->total, is_whole);
	if (sum->done < 0 || (sum->done == 0 && !is_whole))
		return arena_printf(ar, "? of %s", total);
	if (!str_same(units_bytes(done, sum->done), total) || !pr->has_work)
		return arena_printf(ar, "%s of %s", done, total);
	if (sum->done < sum->total)
		return arena_printf(
			ar, "all but %s of %s", units_bytes(done, sum->total - sum->done), total);
	return arena_printf(ar, "%s copied so far", done);
}

const char *progress_pace_text(const struct progress *pr, wall_ms now, struct arena *ar)
{
	const char *left = move_eta_text(pr->sum.eta, now, ar);
	dur_ms least = pr->sum.eta.earliest.ms - now.ms;
	SCOPED_STRBUF(text);

	if (pr->sum.rate >= 0)
		strbuf_printf(&text, "%s/s", UNITS_BYTES(pr->sum.rate));
	if (!pr->has_all_times)
		left = least >= 1000 ? arena_printf(ar, "over %s", UNITS_AGE(least)) : NULL;
	if (left)
		strbuf_printf(&text, "%s%s left", text.len ? ", " : "", left);
	return text.len ? strbuf_to_arena(&text, ar) : NULL;
}

const char *progress_text(const struct progress *pr, wall_ms now, struct arena *ar)
{
	const char *bytes = progress_bytes_text(pr, ar), *pace = progress_pace_text(pr, now, ar);

	return pace ? arena_printf(ar, "%s, %s", bytes, pace) : bytes;
}

const char *move_progress_text(const struct move *mv, wall_ms now, struct arena *ar)
{
	const struct progress pr = { mv->progress, .has_all_sizes = true, .has_all_times = true,
		.has_work = mv->percent < 100 };

	return progress_text(&pr, now, ar);
}

const char *progress_floor_text(const struct progress *pr, struct arena *ar)
{
	if (!pr || pr->floor == 0)
		return "Each paused copy still receives about 1 MiB every 11 s.";
	return arena_printf(ar,
		"Paused copies still receive up to %s/s: 1 MiB each every 11 s, and a broker up to "
		"10 MiB from each leader.",
		UNITS_BYTES(pr->floor));
}

const char *moves_gap_text(const struct cluster *cl, struct arena *ar)
{
	size_t n = unlisted_moves(cl, BROKER_NONE);

	if (cluster_moves_failure(cl))
		return arena_printf(
			ar, "Reassignments are unknown: %s.", cluster_moves_failure(cl));
	if (n == 0)
		return NULL;
	return arena_printf(
		ar, "Not shown: %s of topics that " UNLISTED_WHY ".", str_counted(ar, n, "move"));
}
