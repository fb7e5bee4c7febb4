/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Infers how far the deletion of one replica is (rules.md#replica-rules).
 *
 * Two sureties: of the phase, which an operator needs, and of the controller's own state. Where it is only the
 * latter that an outsider can't know (P3, P4: what waits is Offline, Online or Ineligible), the phase is certain all the same.
 */
#include <string.h>

#include "deletion_parts.h"

#define VERDICT(rule_, phase_, pc_, state_, c_) \
	(struct replica_verdict){ .rule = (rule_), .phase = (phase_), .phase_certainty = (pc_), .state = (state_), .certainty = (c_), .cause = BLOCKER_KINDS }

enum { SEEN_APART_MS = 5000 }; /* log dirs and state nodes are seen by different ways */

/* ---- what was seen of it ------------------------------------------------------------------------ */

/* The model keeps step with the last answer; only where it says neither must the log dirs themselves be asked. */
static enum presence last_presence(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	const struct disks *ds = bs != NULL ? bs->br->disks : NULL;

	if (hr->gone.ms != 0)
		return bs != NULL && bs->n_unread > 0 ? PRESENCE_HIDDEN : PRESENCE_GONE;
	if (ds == NULL)
		return hr->listed.ms != 0 ? PRESENCE_LISTED : PRESENCE_UNKNOWN;
	if (hr->listed.ms != 0 && hr->listed.ms == bs->told.ms)
		return PRESENCE_LISTED;
	if (disks_replica(ds, an->hist->topic, hr->partition, false) != NULL)
		return PRESENCE_LISTED;
	return bs->n_unread > 0 ? PRESENCE_HIDDEN : PRESENCE_GONE;
}

/* When the broker last reported the presence of the replica. */
static wall_ms reported_at(const struct history_replica *hr, const struct broker_status *bs)
{
	if (bs != NULL && bs->told.ms != 0)
		return bs->told;
	return hr->gone.ms != 0 ? hr->gone : hr->listed;
}

/* An answer from after things came to rest: what it shows stays so until something happens. */
static bool is_at_rest(const struct deletion_analysis *an, wall_ms told)
{
	return told.ms != 0 && deletion_is_settled(an) && told.ms >= an->quiet.ms + DELETION_ANSWER_MS;
}

/* An answer from after the marker was there, by our clock or ZooKeeper's: what isn't there any more was deleted by a pass. */
static bool is_after_marker(const struct deletion_analysis *an, const struct history_replica *hr, wall_ms told)
{
	const struct deletion_history *hist = an->hist;

	if (hr->listed.ms != 0 && hr->gone.ms > hr->listed.ms && hr->listed.ms >= hist->first_seen.ms)
		return true;
	return told.ms != 0 && ((hist->first_seen.ms != 0 && told.ms >= hist->first_seen.ms) || (hist->marked.ms != 0 && told.ms >= hist->marked.ms));
}

/* `then` is ZooKeeper's clock, `seen` ours: what ZooKeeper dates in our future can't be compared. */
static bool is_before(const struct deletion_analysis *an, wall_ms seen, wall_ms then)
{
	return seen.ms != 0 && then.ms != 0 && seen.ms <= then.ms && then.ms <= an->snap->now.ms;
}

/* The controller was elected while the broker was down: it holds the replica for not deleted, whatever it was before. */
static bool is_down_since_election(const struct deletion_analysis *an, const struct broker_status *bs)
{
	return is_before(an, bs->br->since, an->snap->elected);
}

/* Whether the present controller is the one that saw it go. */
static enum know same_epoch(const struct deletion_analysis *an, int32_t then)
{
	if (then < 0 || an->snap->epoch < 0)
		return KNOW_UNKNOWN;
	return then == an->snap->epoch ? KNOW_PRESENT : KNOW_ABSENT;
}

/* Of a broker that has been down or silent since then: no pass can have reached it. */
static bool is_before_marker(const struct deletion_analysis *an, wall_ms since)
{
	return is_before(an, since, an->hist->marked) && (!an->hist->came || is_before(an, since, an->hist->first_seen));
}

/* ---- broker down: R1, R1b, R12 --------------------------------------------------------------------- */

static struct replica_verdict waits_for_broker(const struct deletion_analysis *an, const struct broker_status *bs, enum certainty pc)
{
	struct replica_verdict rv = VERDICT("R1", PHASE_WAITING, pc, RSM_OFFLINE, CERTAINTY_LIKELY);

	rv.cause = BLOCKER_BROKER_DOWN;
	/* Elected when it was queued: no pass ran since, and the replica is Offline from the start. A pass of a controller before which it was put leaves
	 * it Ineligible where nothing is deleted elsewhere. */
	if (pc == CERTAINTY_CERTAIN && an->failed_over == KNOW_PRESENT && is_down_since_election(an, bs) && !an->has_broker_started)
		rv.certainty = CERTAINTY_CERTAIN;
	else
		rv.lookalikes[1] = LOOKALIKE_OFFLINE_OR_INELIGIBLE;
	return rv;
}

/* It was seen gone before its broker went. */
static struct replica_verdict gone_before(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	enum know same = same_epoch(an, hr->gone_epoch);
	struct replica_verdict rv;

	if (same == KNOW_ABSENT || is_down_since_election(an, bs)) {
		rv = waits_for_broker(an, bs, is_down_since_election(an, bs) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY);
		rv.also = "The replica was deleted before the broker stopped. The next controller doesn't know that and waits for the broker again.";
		return rv;
	}
	rv = VERDICT("R1b", PHASE_DONE, CERTAINTY_LIKELY, RSM_DELETION_SUCCESSFUL, CERTAINTY_LIKELY);
	if (same == KNOW_PRESENT)
		rv.phase_certainty = rv.certainty = CERTAINTY_CERTAIN;
	if (same != KNOW_PRESENT)
		rv.lookalikes[0] = LOOKALIKE_DELETED_BEFORE_STOP;
	else if (hr->dir_failed.ms != 0 && hr->gone.ms >= hr->dir_failed.ms) {
		rv.phase_certainty = CERTAINTY_LIKELY;
		rv.lookalikes[0] = LOOKALIKE_DIR_REMOVED;
	}
	return rv;
}

/* The last pass that can have reached it began then. */
static wall_ms last_pass_before(const struct deletion_analysis *an, wall_ms down)
{
	const struct deletion_history *hist = an->hist;
	wall_ms begun = hist->marked.ms != 0 ? hist->marked : hist->first_seen;

	if (down.ms == 0 || an->begun.ms <= down.ms)
		return an->begun;
	for (size_t i = 0; i < hist->n_attempts; i++)
		if (hist->attempts[i].at.ms > begun.ms && hist->attempts[i].at.ms <= down.ms)
			begun = hist->attempts[i].at;
	return hist->came ? begun : an->begun;
}

/* P1: dead before the marker, dead at an election, or still there when all had come to rest. */
static bool is_surely_left(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	wall_ms down = bs->br->since, begun = last_pass_before(an, down);

	if (is_before_marker(an, down) || is_down_since_election(an, bs) || is_before_marker(an, bs->silent))
		return true;
	/* Still there when the last pass before its death was long over. */
	return hr->listed.ms != 0 && begun.ms != 0 && hr->listed.ms >= begun.ms + DELETION_SETTLE_MS;
}

/* Not one that was missing before the pass, and is waited for like any other. */
static bool was_gone_by_pass(const struct deletion_analysis *an, const struct history_replica *hr)
{
	wall_ms pass = an->hist->pass_seen;

	return pass.ms == 0 || (hr->gone.ms != 0 && hr->gone.ms >= pass.ms - SEEN_APART_MS);
}

/* The topic node is gone, or going: the controller removes it after the last replica only. */
static struct replica_verdict judge_finishing(const struct deletion_analysis *an, const struct history_replica *hr)
{
	enum certainty c = hr->gone.ms != 0 && hr->gone.ms >= an->hist->first_seen.ms ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;
	struct replica_verdict rv;

	/* A controller that is elected while the nodes go makes the replicas again. */
	if (an->node != KNOW_ABSENT && an->failed_over != KNOW_ABSENT)
		c = CERTAINTY_LIKELY;
	rv = VERDICT("R2", PHASE_DONE, c, RSM_NON_EXISTENT, CERTAINTY_LIKELY);
	rv.also = "The controller is removing the topic from ZooKeeper. It does that after the last replica is deleted.";
	return rv;
}

/* A pass has been over partitions of the topic, now or before their nodes went. */
static bool is_passed_over(const struct deletion_analysis *an)
{
	return an->is_sure && (an->n_passed + an->n_leaderless > 0 || an->hist->pass_seen.ms != 0);
}

static struct replica_verdict judge_down(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, enum sign sign)
{
	struct replica_verdict rv;
	bool is_gone = (last_presence(an, hr, bs) == PRESENCE_GONE || hr->gone.ms != 0) && is_after_marker(an, hr, reported_at(hr, bs)) && was_gone_by_pass(an, hr);

	/* One that was seen on a disk had a leader once: its state node goes with the topic. */
	if (sign == SIGN_NO_STATE && is_passed_over(an) && hr->dir != NULL)
		return judge_finishing(an, hr);
	if (sign == SIGN_NO_STATE) {
		rv = VERDICT("R12", PHASE_WAITING, CERTAINTY_LIKELY, RSM_ONLINE, CERTAINTY_LIKELY);
		rv.cause = BLOCKER_BROKER_DOWN;
		if (snapshot_is_processed(an->snap, an->hist) && !is_passed_over(an))
			rv.phase_certainty = rv.certainty = CERTAINTY_CERTAIN;
		else
			rv.lookalikes[0] = LOOKALIKE_NEVER_ELECTED;
		return rv;
	}
	if (is_gone && sign == SIGN_PASSED)
		return gone_before(an, hr, bs);
	if (is_surely_left(an, hr, bs))
		return waits_for_broker(an, bs, CERTAINTY_CERTAIN);
	rv = waits_for_broker(an, bs, CERTAINTY_LIKELY);
	rv.lookalikes[0] = LOOKALIKE_DELETED_BEFORE_STOP;
	return rv;
}

/* ---- not begun: R5, R3, R7 of partitions that have their leader ----------------------------------------- */

static bool was_down_when_queued(const struct deletion_analysis *an, const struct broker_status *bs)
{
	return is_down_since_election(an, bs) || is_before_marker(an, bs->br->since);
}

/* The broker went while the topic was queued: its replica is to become Ineligible, which is refused for one that is Online. */
static bool is_kept_online(const struct deletion_analysis *an, const struct broker_status *bs)
{
	return !was_down_when_queued(an, bs) && (an->listed == KNOW_ABSENT || snapshot_is_processed(an->snap, an->hist));
}

/* The controller learns from its own watch that a broker stopped. A busy controller is late. */
static bool is_noticed(const struct deletion_analysis *an)
{
	return an->snap->controller == CONTROLLER_THERE && an->rest >= DELETION_ANSWER_MS;
}

static struct replica_verdict judge_alive(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, enum sign sign)
{
	struct replica_verdict rv = VERDICT("R5", PHASE_NOT_BEGUN, CERTAINTY_CERTAIN, RSM_ONLINE, CERTAINTY_LIKELY);
	enum presence presence = last_presence(an, hr, bs);

	if (sign != SIGN_ALIVE && an->listed == KNOW_UNKNOWN)
		rv.phase_certainty = CERTAINTY_LIKELY;
	if (bs == NULL || bs->reach == BROKER_STATUS_UNKNOWN)
		return rv;
	if (bs->reach == BROKER_IS_DOWN) {
		rv.rule = "R1";
		rv.state = (uint8_t)(is_kept_online(an, bs) ? RSM_ONLINE : RSM_OFFLINE);
		rv.certainty = was_down_when_queued(an, bs) && is_noticed(an) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;
		rv.cause = BLOCKER_BROKER_DOWN;
	} else if (bs->reach == BROKER_REPORTS && presence == PRESENCE_LISTED) {
		/* Of one that just registered the controller hears in a moment. */
		if (an->snap->now.ms - bs->br->since.ms >= DELETION_ANSWER_MS)
			rv.certainty = CERTAINTY_CERTAIN;
	} else if (bs->reach == BROKER_REPORTS && presence == PRESENCE_GONE) {
		rv.rule = "R3";
		rv.phase_certainty = CERTAINTY_LIKELY;
	} else if (bs->reach == BROKER_REPORTS && presence == PRESENCE_HIDDEN) {
		rv.rule = "R7";
		rv.state = RSM_OFFLINE;
		rv.cause = BLOCKER_LOG_DIR_OFFLINE;
	}
	return rv;
}

/* ---- brokers that tell: R2, R4, R6, R7, R9 to R11 --------------------------------------------------------- */

const char *deletion_bad_dir(const struct broker_status *bs, const struct history_replica *hr)
{
	const struct disks *ds = bs != NULL ? bs->br->disks : NULL;
	const char *bad = NULL;
	size_t n = 0;

	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++) {
		if (ds->dirs[i].error == 0)
			continue;
		if (hr->dir != NULL && strcmp(hr->dir, ds->dirs[i].path) == 0)
			return ds->dirs[i].path;
		bad = ds->dirs[i].path;
		n++;
	}
	return hr->dir == NULL && n == 1 ? bad : NULL;
}

/* P21: a dir that failed may have been taken out of log.dirs, at a restart since the marker. */
static bool may_be_in_removed_dir(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	if (hr->dir_failed.ms != 0 && hr->gone.ms >= hr->dir_failed.ms)
		return true;
	if (hr->dir != NULL && bs->br->disks != NULL)
		return disks_dir(bs->br->disks, hr->dir) == NULL;
	return an->hist->marked.ms == 0 || bs->br->since.ms > an->hist->marked.ms;
}

/* Elected while a broker of the topic was down, and none registered since: the controller runs no pass, and all replicas are Online or Offline. */
static bool is_reset(const struct deletion_analysis *an)
{
	return an->failed_over == KNOW_PRESENT && an->was_down_at_election && !an->has_broker_started;
}

static struct replica_verdict judge_gone(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, enum sign sign)
{
	struct replica_verdict rv = VERDICT("R2", PHASE_DONE, CERTAINTY_CERTAIN, RSM_DELETION_SUCCESSFUL, CERTAINTY_CERTAIN);
	bool is_new = is_after_marker(an, hr, bs->told) &&
		(an->failed_over == KNOW_ABSENT || (an->snap->elected.ms != 0 && bs->told.ms >= an->snap->elected.ms + DELETION_ANSWER_MS));

	if (is_reset(an)) {
		rv = VERDICT("R6", PHASE_WAITING, CERTAINTY_LIKELY, RSM_ONLINE, CERTAINTY_LIKELY);
		rv.also = "The controller changed while a broker of the topic was down. The new one counts every replica as not deleted, and creates them again without data.";
		return rv;
	}
	if (sign != SIGN_PASSED || !is_new) {
		rv.rule = sign != SIGN_PASSED ? "R3" : "R2";
		rv.phase_certainty = rv.certainty = CERTAINTY_LIKELY;
	}
	if (may_be_in_removed_dir(an, hr, bs)) {
		rv.phase_certainty = CERTAINTY_LIKELY;
		rv.lookalikes[0] = LOOKALIKE_DIR_REMOVED;
	}
	return rv;
}

/* The controller has changed since a pass wrote the state node: every log that was deleted was made again, empty. */
static bool is_refilled(const struct deletion_analysis *an, const struct history_replica *hr, const struct partition *pt)
{
	return hr->size_bytes == 0 && pt != NULL && an->snap->epoch > pt->controller_epoch && pt->controller_epoch >= 0;
}

static struct replica_verdict judge_listed(const struct deletion_analysis *an, const struct history_replica *hr, const struct partition *pt, const struct broker_status *bs)
{
	bool has_bounced = an->begun.ms != 0 && bs->br->since.ms != 0 && bs->br->since.ms >= an->begun.ms;
	struct replica_verdict rv = VERDICT(has_bounced ? "R10" : "R4", PHASE_RUNNING, CERTAINTY_LIKELY, RSM_DELETION_STARTED, CERTAINTY_LIKELY);

	if (is_refilled(an, hr, pt) && bs->told.ms >= an->snap->elected.ms) {
		rv = VERDICT(hr->refilled ? "R11" : "R6", PHASE_WAITING, CERTAINTY_CERTAIN, RSM_ONLINE, CERTAINTY_CERTAIN);
		if (!is_at_rest(an, bs->told))
			rv.phase_certainty = rv.certainty = CERTAINTY_LIKELY;
		rv.also = "The replica is empty: it was deleted, and the next controller created it again.";
		return rv;
	}
	if (!deletion_is_settled(an))
		return rv;
	if (!is_at_rest(an, bs->told)) {
		rv.phase_certainty = rv.certainty = CERTAINTY_GUESS;
		rv.also = "This answer is older than the last change. The next answer will show more.";
		return rv;
	}
	rv.rule = "R4";
	rv.lookalikes[0] = LOOKALIKE_STARTED_OR_HALTED;
	if (an->rest < DELETION_STUCK_MS && !an->is_halted_else)
		return rv;
	rv.phase = PHASE_WAITING;
	rv.state = an->is_halted_else ? RSM_OFFLINE : RSM_DELETION_STARTED;
	rv.certainty = CERTAINTY_GUESS;
	rv.cause = an->is_halted_else ? BLOCKER_KINDS : BLOCKER_NO_TRIGGER;
	return rv;
}

/* The lowest epoch under which one of its bad dirs was first seen bad; -1 unknown. A dir that was bad when we first looked may have failed earlier. */
static int32_t failed_epoch(const struct broker_status *bs)
{
	const struct disks *ds = bs->br->disks;
	int32_t epoch = -1;

	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		if (ds->dirs[i].error != 0 && ds->dirs[i].failed_epoch >= 0 && (epoch < 0 || ds->dirs[i].failed_epoch < epoch))
			epoch = ds->dirs[i].failed_epoch;
	return epoch;
}

/* A replica was seen in its dir before that failed, under this epoch. */
static bool is_seen_to_fail(const struct deletion_analysis *an, int32_t broker)
{
	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		const struct history_replica *hr = &an->hist->replicas[i];

		if (hr->broker == broker && hr->dir_failed.ms != 0 && hr->listed.ms != 0 && hr->dir_failed_epoch >= 0 && hr->dir_failed_epoch == an->snap->epoch)
			return true;
	}
	return false;
}

/* Another controller than the one under which the dir failed: all of the topic's replicas on that broker are Offline again. */
static enum know is_elected_since_failure(const struct deletion_analysis *an, const struct broker_status *bs)
{
	int32_t then = failed_epoch(bs);

	if (then >= 0 && an->snap->epoch > then)
		return KNOW_PRESENT;
	if (an->failed_over == KNOW_ABSENT || is_seen_to_fail(an, bs->id))
		return KNOW_ABSENT;
	return KNOW_UNKNOWN;
}

/* Its dir failed before the marker came, or it was still there when the last pass was over. Otherwise it may have been deleted just before
 * the dir failed; where nothing else holds the topic up it was not, as the topic would be gone. */
static bool was_there_late(const struct deletion_analysis *an, const struct history_replica *hr)
{
	if (hr->dir_failed.ms != 0 && an->hist->came && hr->dir_failed.ms <= an->hist->first_seen.ms)
		return true;
	return hr->listed.ms != 0 && an->begun.ms != 0 && hr->listed.ms >= an->begun.ms + DELETION_ANSWER_MS;
}

/* The one bad dir of that broker is all that can hold the topic up. */
static bool is_only_obstacle(const struct deletion_analysis *an, const struct broker_status *bs)
{
	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		const struct broker_status *other = an->brokers[i];

		if (other != bs && (other == NULL || other->reach != BROKER_REPORTS || other->n_unread > 0))
			return false;
	}
	return bs->n_unread == 1 && !an->is_moving;
}

static struct replica_verdict judge_hidden(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	struct replica_verdict rv = VERDICT("R7", PHASE_WAITING, CERTAINTY_CERTAIN, RSM_OFFLINE, CERTAINTY_LIKELY);
	enum know since = is_elected_since_failure(an, bs);
	bool is_own = hr->gone.ms == 0 && (hr->dir_failed.ms != 0 || (hr->dir != NULL && deletion_bad_dir(bs, hr) != NULL));

	rv.cause = BLOCKER_LOG_DIR_OFFLINE;
	if (since == KNOW_PRESENT) {
		rv.rule = "R7b";
		rv.certainty = CERTAINTY_CERTAIN;
		rv.also = "The controller changed after a log dir of this broker failed. The new one counts all replicas of the topic on this broker as not deleted.";
	} else if (is_own) {
		rv.lookalikes[1] = LOOKALIKE_OFFLINE_OR_ONLINE;
		if (!is_only_obstacle(an, bs) && !was_there_late(an, hr)) {
			rv.phase_certainty = CERTAINTY_LIKELY;
			rv.lookalikes[0] = LOOKALIKE_DELETED_BEFORE_DIR_FAILED;
		}
	} else if ((hr->dir != NULL || hr->gone.ms != 0) && since == KNOW_ABSENT) {
		rv = VERDICT("R7", PHASE_DONE, CERTAINTY_CERTAIN, RSM_DELETION_SUCCESSFUL, CERTAINTY_CERTAIN);
		rv.also = hr->dir_failed.ms == 0 ? "The replica's own log dir is online, and the replica is not there any more." : "The replica was deleted before its log dir failed.";
	} else {
		rv.phase = hr->dir != NULL ? PHASE_WAITING : PHASE_UNKNOWN;
		rv.phase_certainty = hr->dir != NULL ? CERTAINTY_GUESS : CERTAINTY_NONE;
		rv.state = RSM_UNKNOWN;
		rv.certainty = CERTAINTY_NONE;
		rv.lookalikes[0] = LOOKALIKE_DELETED_BEFORE_DIR_FAILED;
	}
	return rv;
}

/* ---- brokers that don't tell: R8, R8b, R10 ------------------------------------------------------------------ */

static struct replica_verdict judge_silent(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, enum sign sign)
{
	struct replica_verdict rv = VERDICT("R8b", PHASE_UNKNOWN, CERTAINTY_NONE, RSM_UNKNOWN, CERTAINTY_NONE);
	enum presence presence = last_presence(an, hr, bs);
	enum certainty c;

	rv.cause = BLOCKER_BROKER_SILENT;
	if (presence == PRESENCE_GONE && sign == SIGN_PASSED && is_after_marker(an, hr, reported_at(hr, bs))) {
		rv = VERDICT("R2", PHASE_DONE, CERTAINTY_LIKELY, RSM_DELETION_SUCCESSFUL, CERTAINTY_LIKELY);
		if (same_epoch(an, hr->gone_epoch) == KNOW_PRESENT)
			rv.phase_certainty = rv.certainty = CERTAINTY_CERTAIN;
	} else if (is_before(an, bs->answered, an->hist->marked)) {
		c = is_before_marker(an, bs->silent) && !an->is_halted_else ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;
		rv = VERDICT("R8", PHASE_RUNNING, c, RSM_DELETION_STARTED, c);
		rv.cause = BLOCKER_BROKER_SILENT;
		if (an->rest < DELETION_ANSWER_MS)
			rv.phase_certainty = rv.certainty = CERTAINTY_LIKELY; /* the state nodes are written before the brokers are asked */
		if (an->is_halted_else)
			rv.lookalikes[0] = LOOKALIKE_OTHER_BLOCKER;
		else if (c != CERTAINTY_CERTAIN)
			rv.also = "The broker may have deleted the replica before it stopped answering.";
	}
	return rv;
}

/* Refused, not asked, or not answered since it registered. */
static struct replica_verdict judge_untold(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, enum sign sign)
{
	wall_ms up = bs->br->since;
	struct replica_verdict rv = VERDICT("R8b", PHASE_UNKNOWN, CERTAINTY_NONE, RSM_UNKNOWN, CERTAINTY_NONE);

	if (bs->reach == BROKER_STATUS_UNKNOWN)
		return rv;
	if (last_presence(an, hr, bs) == PRESENCE_GONE && sign == SIGN_PASSED && is_after_marker(an, hr, reported_at(hr, bs)) &&
	    same_epoch(an, hr->gone_epoch) == KNOW_PRESENT) {
		rv = VERDICT("R2", PHASE_DONE, CERTAINTY_LIKELY, RSM_DELETION_SUCCESSFUL, CERTAINTY_LIKELY);
		rv.also = "The replica was deleted before the broker registered again.";
	} else if (!deletion_is_settled(an) && an->begun.ms != 0 && up.ms != 0 && up.ms >= an->begun.ms) {
		rv = VERDICT("R10", PHASE_RUNNING, CERTAINTY_LIKELY, RSM_DELETION_STARTED, CERTAINTY_LIKELY);
	}
	return rv;
}

/* ---- what looks the same as all of the topic ----------------------------------------------------------------------- */

static enum lookalike topic_lookalike(const struct deletion_analysis *an, const struct replica_verdict *rv, enum sign sign)
{
	if (!an->has_marker && an->listed == KNOW_UNKNOWN)
		return LOOKALIKE_DELETING_OR_FORGOTTEN;
	if (rv->phase == PHASE_NOT_BEGUN && an->listed == KNOW_UNKNOWN)
		return LOOKALIKE_UNSEEN_OR_QUEUED;
	if (rv->phase == PHASE_NOT_BEGUN && an->listed == KNOW_PRESENT && deletion_is_settled(an) && !snapshot_is_processed(an->snap, an->hist))
		return LOOKALIKE_BUSY_OR_SKIPPED;
	if ((sign == SIGN_PASSED || sign == SIGN_LEADERLESS) && !an->is_sure && !an->is_untouched)
		return LOOKALIKE_ALREADY_LEADERLESS;
	return LOOKALIKE_NONE;
}

/* ---- all of them ---------------------------------------------------------------------------------------------- */

static struct replica_verdict judge(const struct deletion_analysis *an, const struct history_replica *hr, const struct partition *pt, const struct broker_status *bs, enum sign sign)
{
	if (an->node == KNOW_ABSENT || (pt == NULL && an->tp != NULL && an->tp->node.know == KNOW_PRESENT))
		return judge_finishing(an, hr);
	if (an->listed == KNOW_ABSENT && sign == SIGN_LEADERLESS)
		sign = SIGN_PASSED;
	if (sign == SIGN_ALIVE || (an->is_untouched && (sign == SIGN_PASSED || sign == SIGN_LEADERLESS)))
		return judge_alive(an, hr, bs, sign);
	if (bs == NULL)
		return VERDICT("R8b", PHASE_UNKNOWN, CERTAINTY_NONE, RSM_UNKNOWN, CERTAINTY_NONE);
	if (bs->reach == BROKER_IS_DOWN)
		return judge_down(an, hr, bs, sign);
	if (sign == SIGN_NO_STATE)
		return is_passed_over(an) ? judge_finishing(an, hr) : VERDICT("R3", PHASE_NOT_BEGUN, CERTAINTY_LIKELY, RSM_ONLINE, CERTAINTY_LIKELY);
	if (bs->reach == BROKER_SILENT)
		return judge_silent(an, hr, bs, sign);
	if (bs->reach != BROKER_REPORTS)
		return judge_untold(an, hr, bs, sign);
	switch (last_presence(an, hr, bs)) {
	case PRESENCE_GONE: return judge_gone(an, hr, bs, sign);
	case PRESENCE_HIDDEN: return judge_hidden(an, hr, bs);
	default: return judge_listed(an, hr, pt, bs);
	}
}

/* A broker tells us as soon as it has deleted; its answer to the controller, which makes it Successful, comes a little before or after. One that was
 * gone when a pass began is asked for once more, if a controller was elected meanwhile. */
static bool is_heard(const struct deletion_analysis *an, const struct history_replica *hr)
{
	int64_t since = hr->gone.ms > an->begun.ms ? hr->gone.ms : an->begun.ms;

	if (an->snap->controller != CONTROLLER_THERE)
		return false;
	return hr->gone.ms != 0 ? an->snap->now.ms - since >= DELETION_ANSWER_MS : deletion_is_settled(an);
}

/* A broker stops listing a log before it renames the folder, which fails on a broken disk (LogManager.asyncDelete).
 * Only a later answer of that broker shows the failure. */
static bool may_still_fail(const struct deletion_analysis *an, const struct history_replica *hr,
			   const struct broker_status *bs)
{
	bool has_just_gone = an->snap->now.ms - hr->gone.ms < DELETION_ANSWER_MS;
	bool has_later_answer = bs != NULL && bs->told.ms > hr->gone.ms;

	if (hr->gone.ms == 0 || deletion_is_settled(an))
		return false;
	return has_just_gone || !has_later_answer;
}

static void cap(struct replica_verdict *rv, uint8_t most)
{
	if (rv->phase_certainty > most)
		rv->phase_certainty = most;
	if (rv->certainty > most)
		rv->certainty = most;
}

struct replica_verdict deletion_judge(const struct deletion_analysis *an, const struct history_replica *hr, const struct partition *pt, const struct broker_status *bs)
{
	enum sign sign = deletion_sign(an->snap, pt);
	struct replica_verdict rv = judge(an, hr, pt, bs, sign);
	enum lookalike lookalike;

	if (rv.state == RSM_DELETION_SUCCESSFUL && rv.certainty == CERTAINTY_CERTAIN && !is_heard(an, hr)) {
		rv.certainty = CERTAINTY_LIKELY;
		if (rv.also == NULL)
			rv.also = "The controller may not know this yet.";
	}
	if (rv.state == RSM_DELETION_SUCCESSFUL && may_still_fail(an, hr, bs)) {
		cap(&rv, CERTAINTY_LIKELY);
		if (rv.also == NULL)
			rv.also = "The broker may still report a failure.";
	}
	rv.sign = (uint8_t)sign;
	rv.presence = (uint8_t)last_presence(an, hr, bs);
	cap(&rv, an->cap);
	if (sign == SIGN_UNKNOWN && an->node != KNOW_ABSENT)
		cap(&rv, CERTAINTY_LIKELY);
	if (an->snap->in_migration) {
		rv.state = RSM_UNKNOWN;
		rv.certainty = CERTAINTY_NONE;
	}
	if (an->node == KNOW_ABSENT)
		return rv;
	lookalike = topic_lookalike(an, &rv, sign);
	if (lookalike == LOOKALIKE_ALREADY_LEADERLESS || lookalike == LOOKALIKE_DELETING_OR_FORGOTTEN)
		cap(&rv, CERTAINTY_LIKELY);
	rv.lookalikes[2] = (uint8_t)lookalike;
	return rv;
}
