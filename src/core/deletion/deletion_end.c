/* SPDX-License-Identifier: Apache-2.0 */
/* Infers how a deletion ended and what is left on disk (rules.md#without-a-marker). */
#include <string.h>

#include "base/str.h"
#include "deletion_parts.h"

enum {
	DELETE_DELAY_MS = 60000,  /* default of log.segment.delete.delay.ms */
	REFUSED_WITHIN_MS = 5000  /* the controller takes a marker that it refuses away in less than 40 ms; a new controller a little later */
};

/* ---- what is left on disks -------------------------------------------------------------------------- */

enum left { LEFT_NO, LEFT_YES, LEFT_UNKNOWN };

/* The broker was asked after the end. One answer that comes after it may have been made before: of two in a row the second was not, nor one of a broker
 * that has registered since. */
static bool is_asked_since(const struct deletion_analysis *an, const struct broker_status *bs, const struct disk_replica *dr)
{
	return dr->orphan_polls >= 2 || (bs->br->since.ms > an->hist->ended.ms && bs->br->since.ms <= an->snap->now.ms);
}

/* Whether the replica lies on its broker's disks after the end. A topic made again under the name has replicas there of its own: the model
 * says which are in no assignment. */
static enum left left_behind(const struct deletion_analysis *an, const struct history_replica *hr)
{
	const struct broker_status *bs = snapshot_broker(an->snap, hr->broker);
	const struct disk_replica *dr;

	if (hr->gone.ms != 0)
		return LEFT_NO;
	if (bs == NULL || bs->reach != BROKER_REPORTS || bs->told.ms <= an->hist->ended.ms)
		return LEFT_UNKNOWN;
	dr = disks_replica(bs->br->disks, an->hist->topic, hr->partition, false);
	if (dr != NULL && dr->is_orphan)
		return is_asked_since(an, bs, dr) ? LEFT_YES : LEFT_UNKNOWN;
	if (dr != NULL)
		return LEFT_NO;
	/* In a log dir that can't be read, or one that was taken out of the broker's list (P21). */
	if (bs->n_unread > 0 || hr->dir_failed.ms != 0)
		return LEFT_UNKNOWN;
	return LEFT_NO;
}

static void count_orphans(struct deletion_analysis *an)
{
	bool is_open = an->hist->n_replicas == 0;
	int32_t n = 0;

	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		enum left left = left_behind(an, &an->hist->replicas[i]);

		n += left == LEFT_YES;
		is_open |= left == LEFT_UNKNOWN;
	}
	an->de->orphans = is_open && n == 0 ? -1 : n;
}

/* From the moment that a directory was renamed until its broker removes it; by that broker's own setting, never the topic's. */
static dur_ms delete_delay(const struct deletion_analysis *an, int32_t broker)
{
	const struct broker_status *bs = snapshot_broker(an->snap, broker);
	const char *set = bs != NULL ? kafka_config_find(&bs->br->settings, "log.segment.delete.delay.ms") : NULL;
	dur_ms ms;

	return set != NULL && str_to_i64(set, 0, INT64_C(86400000) * 3650, &ms) ? ms : DELETE_DELAY_MS;
}

void deletion_find_space(struct deletion_analysis *an)
{
	int64_t at = 0;

	for (size_t i = 0; i < an->hist->n_replicas && an->hist->ended.ms != 0; i++) {
		const struct history_replica *hr = &an->hist->replicas[i];
		int64_t gone = hr->gone.ms != 0 && hr->gone.ms < an->hist->ended.ms ? hr->gone.ms : an->hist->ended.ms;
		int64_t free_at = gone + delete_delay(an, hr->broker);

		if (free_at > at)
			at = free_at;
	}
	an->de->space_free_at = (wall_ms){ at };
}

/* ---- replicas of what ended ----------------------------------------------------------------------------- */

static const char *evidence_done(const struct deletion_analysis *an, enum left left, struct deletion_replica *dr)
{
	dr->state = RSM_NON_EXISTENT;
	dr->certainty = an->hist->is_unmarked && an->cap > CERTAINTY_LIKELY ? CERTAINTY_LIKELY : an->cap;
	dr->phase = PHASE_DONE;
	switch (left) {
	case LEFT_YES:
		dr->phase = PHASE_WAITING;
		dr->phase_certainty = an->cap;
		return "The topic is deleted, but its broker still has this replica. Kafka never deletes it.";
	case LEFT_NO:
		dr->phase_certainty = an->cap;
		return "The topic is deleted, and its broker doesn't have this replica any more.";
	default:
		dr->phase_certainty = CERTAINTY_LIKELY;
		return "The topic is deleted: the controller removes it from ZooKeeper after the last replica. The broker has not reported all its log dirs since. "
		       "The files are still there if the topic was removed from ZooKeeper by hand, or a log dir was removed from log.dirs.";
	}
}

static const char *evidence_resurrected(const struct deletion_analysis *an, const struct history_replica *hr, struct deletion_replica *dr)
{
	dr->state = RSM_ONLINE;
	dr->certainty = CERTAINTY_LIKELY;
	if (hr->gone.ms == 0 && !hr->refilled) {
		dr->phase = PHASE_UNKNOWN;
		return "The topic is in use again. kafops didn't see whether this replica was deleted before.";
	}
	dr->phase = PHASE_DONE;
	dr->phase_certainty = an->cap;
	return "The replica was deleted, and created again without data.";
}

static void ended_replicas(struct deletion_analysis *an)
{
	struct deletion *de = an->de;

	deletion_list_replicas(an, de->rule);
	for (size_t i = 0; i < de->n_replicas; i++) {
		const struct history_replica *hr = &an->hist->replicas[i];
		struct deletion_replica *dr = &de->replicas[i];

		dr->evidence = de->state == DELETION_RESURRECTED ? evidence_resurrected(an, hr, dr) : evidence_done(an, left_behind(an, hr), dr);
	}
	deletion_sum_up(de);
	de->bytes_as_of = (wall_ms){ 0 };
	/* The operator may have removed the stray folders, and no broker reports them. */
	if (an->hist->request.dismissed.ms != 0 && de->bytes_left > 0)
		de->bytes_left = -1;
}

/* ---- why it ended, and what to do then ----------------------------------------------------------------------- */

/* kafops saw the marker come and go, and never a topic (P10). */
static bool is_ignored(const struct deletion_history *hist)
{
	return hist->came && hist->czxid == 0 && !hist->is_unmarked && hist->end != HISTORY_RECREATED;
}

static const char *reason_done(const struct deletion_analysis *an)
{
	if (an->de->is_unmarked)
		return "The topic disappeared from ZooKeeper without a deletion marker. The deletion was too fast to follow, or the topic's node was removed by hand.";
	if (an->hist->czxid == 0)
		return "No topic had this name. The controller removes such a marker at once.";
	return an->de->orphans > 0 ? "The topic was deleted. Some of its replicas are still on disk." : "The topic was deleted.";
}

static const char *reason_marker_removed(const struct deletion_analysis *an)
{
	if (strcmp(an->de->rule, "T13") != 0)
		return "The deletion marker was removed. kafops can't tell whether the controller is still deleting the topic.";
	return an->hist->end_enabled > 0 ? "The deletion marker was removed before the deletion began. The topic is unchanged." :
		"The deletion marker was removed before the deletion began: by hand, or by the controller{(id)} if delete.topic.enable is false there. "
		"The topic is unchanged.";
}

static const char *end_reason(const struct deletion_analysis *an)
{
	if (an->de->state == DELETION_REFUSED && is_ignored(an->hist))
		return "The controller ignored the deletion marker: no such topic. Nothing was deleted.";
	switch (an->de->state) {
	case DELETION_REFUSED:
		return an->de->certainty == CERTAINTY_CERTAIN ? "The controller{(id)} refused the deletion: delete.topic.enable was false. The topic is unchanged." :
			"The controller{(id)} probably refused the deletion: it removed the marker at once. The topic is unchanged.";
	case DELETION_RESURRECTED:
		return "The controller changed before the deletion was done. The next controller found no deletion marker, or delete.topic.enable was false "
		       "there. The topic is in use again, without the deleted data.";
	case DELETION_MARKER_REMOVED: return reason_marker_removed(an);
	case DELETION_RECREATED: return "The topic was deleted. Then a topic with the same name was created.";
	default: return reason_done(an);
	}
}

static const char *end_act(const struct deletion_analysis *an)
{
	switch (an->de->state) {
	case DELETION_REFUSED:
		if (is_ignored(an->hist))
			return "Check the name of the topic.";
		return an->de->certainty == CERTAINTY_CERTAIN ? ENABLE_DELETION : "Check delete.topic.enable in server.properties of every broker. " IF_DISABLED;
	case DELETION_RESURRECTED:
		return deletion_down_broker(an) != BROKER_NONE ? "If you need the data, don't start the brokers that are down: they may still have it, and delete it when they start." :
			"If you don't need the topic, delete it again.";
	case DELETION_MARKER_REMOVED:
		if (strcmp(an->de->rule, "T13") == 0)
			return "If you want to delete the topic, request it again.";
		return "Let kafops connect to the controller: only its metadata shows whether it is still deleting the topic.";
	case DELETION_RECREATED:
		return an->de->orphans > 0 ? "Old replicas are still on disk. Up to Kafka 2.8 the new topic may serve their records. Later brokers refuse the new replica: "
					     "view 6 shows it with offset lag -1." :
			"If you don't want the new topic, stop the clients that use it. Then delete it.";
	default: return an->de->orphans > 0 ? "Kafka never deletes these replicas. View 6 lists them as orphans." : "";
	}
}

void deletion_say_end(struct deletion_analysis *an)
{
	struct deletion_blocker who = { .broker = an->hist->end_controller };

	deletion_say(an, &who, end_reason(an));
	an->de->end_reason = say_take(an);
	an->de->act = end_act(an);
}

/* ---- the rules --------------------------------------------------------------------------------------------- */

static void done(struct deletion_analysis *an)
{
	if (an->hist->end == HISTORY_RECREATED) {
		deletion_set(an, DELETION_RECREATED, CERTAINTY_CERTAIN, "T12");
		an->de->new_czxid = an->hist->new_czxid;
	} else if (is_ignored(an->hist)) {
		deletion_set(an, DELETION_REFUSED, CERTAINTY_LIKELY, "T11");
	} else {
		/* Of a topic that was never there, or gone before we looked, only the marker was seen to go (P10); of one whose marker was not seen only
		 * the topic, which may have been removed by hand. */
		deletion_set(an, DELETION_DONE, an->hist->czxid != 0 && !an->hist->is_unmarked ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "T11");
	}
	ended_replicas(an);
	count_orphans(an);
	deletion_find_space(an);
}

/* A new controller reads all before it tells the brokers anything: until then its own broker says what the one before told it. */
static bool is_metadata_current(const struct deletion_analysis *an)
{
	return an->failed_over == KNOW_ABSENT || (an->hist->ctrl_polls >= 3 && an->snap->elected.ms != 0 &&
		an->snap->now.ms - an->snap->elected.ms >= DELETION_SETTLE_MS);
}

/* T10a: the marker was taken away, and the controller goes on. An election now would bring the topic back. */
static void marker_taken(struct deletion_analysis *an)
{
	deletion_replicas(an);
	deletion_after_pass(an);
	if (an->n_alive > 0 && an->n_passed == 0)
		deletion_set(an, DELETION_QUEUED, CERTAINTY_CERTAIN, "T10a");
	an->de->rule = "T10a";
	deletion_block(an, BLOCKER_FORGOTTEN, an->hist->awaits_topic ? CERTAINTY_LIKELY : CERTAINTY_CERTAIN, BROKER_NONE, NULL, 0);
}

/* T13, or somebody was quicker than the controller: that the controller refuses to delete is only known by its own setting, as it was
 * when the marker went. */
static void never_begun(struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;
	int enabled = hist->end_enabled;
	bool is_quick = hist->marked.ms != 0 && hist->ended.ms - hist->marked.ms <= REFUSED_WITHIN_MS;

	deletion_replicas(an);
	deletion_unblock(an);
	if (enabled == 0)
		deletion_set(an, DELETION_REFUSED, CERTAINTY_CERTAIN, "T13");
	else if (enabled < 0 && (is_quick || an->failed_over == KNOW_PRESENT))
		deletion_set(an, DELETION_REFUSED, CERTAINTY_LIKELY, "T13");
	else
		deletion_set(an, DELETION_MARKER_REMOVED, CERTAINTY_LIKELY, "T13");
}

/* P8: without the controller's metadata it may go on, or be forgotten. */
static void marker_gone_unknown(struct deletion_analysis *an)
{
	deletion_replicas(an);
	deletion_unblock(an);
	deletion_set(an, DELETION_MARKER_REMOVED, CERTAINTY_LIKELY, "T10a");
	for (size_t i = 0; i < an->de->n_replicas; i++)
		if (an->de->replicas[i].phase_certainty > CERTAINTY_LIKELY && an->de->replicas[i].phase != PHASE_DONE)
			an->de->replicas[i].phase_certainty = CERTAINTY_LIKELY;
}

/* A replica was seen to go: a pass has run. Leaders alone may have gone with their brokers, and come back with them (P13). */
static bool has_lost_some(const struct deletion_history *hist)
{
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (hist->replicas[i].refilled || (hist->replicas[i].gone.ms != 0 && hist->replicas[i].gone.ms >= hist->first_seen.ms))
			return true;
	return false;
}

void deletion_end(struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;

	if (hist->end != HISTORY_MARKER_GONE || an->node == KNOW_ABSENT) {
		done(an);
	} else if (an->listed == KNOW_ABSENT && is_metadata_current(an)) {
		marker_taken(an);
	} else if (hist->pass_seen.ms != 0 && an->n_alive > 0) {
		deletion_set(an, DELETION_RESURRECTED, an->n_passed == 0 && hist->was_alive && has_lost_some(hist) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "T10b");
		ended_replicas(an);
	} else if (hist->pass_seen.ms != 0 && an->listed == KNOW_PRESENT && an->failed_over != KNOW_ABSENT) {
		/* A new controller has forgotten it; those that could lead are down. Without a failover, the answer is older than the pass. */
		deletion_set(an, DELETION_RESURRECTED, CERTAINTY_LIKELY, "T10b");
		ended_replicas(an);
	} else if (hist->pass_seen.ms == 0 && an->n_passed == 0 && an->n_alive > 0) {
		never_begun(an);
	} else {
		marker_gone_unknown(an);
	}
}
