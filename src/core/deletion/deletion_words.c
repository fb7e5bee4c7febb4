/* SPDX-License-Identifier: Apache-2.0 */
/* Names, and the evidence for what is told of a replica: what was seen, when, and what looks the same. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "deletion_parts.h"

/* ---- names ------------------------------------------------------------------------------------------- */

const char *deletion_state_name(enum deletion_state st)
{
	static const char *const names[DELETION_STATES] = {
		[DELETION_QUEUED] = "queued", [DELETION_RUNNING] = "running", [DELETION_WAITING] = "waiting", [DELETION_FINISHING] = "finishing",
		[DELETION_REQUESTED] = "requested", [DELETION_DONE] = "done", [DELETION_RECREATED] = "recreated", [DELETION_RESURRECTED] = "resurrected",
		[DELETION_REASSIGNED] = "reassigned",
		[DELETION_REFUSED] = "refused", [DELETION_MARKER_REMOVED] = "marker-removed",
	};

	return names[st];
}

bool deletion_state_is_end(enum deletion_state st)
{
	return st >= DELETION_DONE;
}

const char *deletion_phase_name(enum deletion_phase ph)
{
	static const char *const names[PHASES] = {
		[PHASE_UNKNOWN] = "unknown", [PHASE_NOT_BEGUN] = "not-begun", [PHASE_RUNNING] = "running", [PHASE_WAITING] = "waiting",
		[PHASE_DONE] = "done",
	};

	return names[ph];
}

const char *blocker_kind_name(enum blocker_kind k)
{
	static const char *const names[BLOCKER_KINDS] = {
		[BLOCKER_BROKER_DOWN] = "broker-down", [BLOCKER_BROKER_SILENT] = "broker-silent", [BLOCKER_LOG_DIR_OFFLINE] = "log-dir-offline",
		[BLOCKER_REASSIGNING] = "reassigning", [BLOCKER_CONTROLLER_ABSENT] = "controller-absent",
		[BLOCKER_CONTROLLER_SILENT] = "controller-silent", [BLOCKER_DELETION_DISABLED] = "deletion-disabled",
		[BLOCKER_NEVER_ELECTED] = "never-elected", [BLOCKER_REFUSED_STALE] = "refused-stale", [BLOCKER_REPLICA_ERROR] = "replica-error",
		[BLOCKER_MARKER_HAS_CHILD] = "marker-has-child", [BLOCKER_INELIGIBLE_LEFT_OVER] = "ineligible-left-over",
		[BLOCKER_NO_TRIGGER] = "no-trigger", [BLOCKER_FORGOTTEN] = "forgotten", [BLOCKER_NO_SUCH_TOPIC] = "no-such-topic",
		[BLOCKER_UNKNOWN] = "unknown",
	};

	return names[k];
}

const char *certainty_name(enum certainty c)
{
	static const char *const names[] = {
		[CERTAINTY_NONE] = "none", [CERTAINTY_GUESS] = "guess", [CERTAINTY_LIKELY] = "likely", [CERTAINTY_CERTAIN] = "certain",
	};

	return names[c];
}

const char *rsm_state_name(enum rsm_state st)
{
	static const char *const names[RSM_STATES] = {
		[RSM_UNKNOWN] = "unknown", [RSM_ONLINE] = "OnlineReplica", [RSM_OFFLINE] = "OfflineReplica",
		[RSM_DELETION_STARTED] = "ReplicaDeletionStarted", [RSM_DELETION_SUCCESSFUL] = "ReplicaDeletionSuccessful",
		[RSM_DELETION_INELIGIBLE] = "ReplicaDeletionIneligible", [RSM_NON_EXISTENT] = "NonExistentReplica",
	};

	return names[st];
}

const char *rsm_state_short(enum rsm_state st)
{
	static const char *const names[RSM_STATES] = {
		[RSM_UNKNOWN] = "?", [RSM_ONLINE] = "Online", [RSM_OFFLINE] = "Offline", [RSM_DELETION_STARTED] = "Started",
		[RSM_DELETION_SUCCESSFUL] = "Successful", [RSM_DELETION_INELIGIBLE] = "Ineligible", [RSM_NON_EXISTENT] = "NonExistent",
	};

	return names[st];
}

/* ---- text ------------------------------------------------------------------------------------------------ */

void say_n(struct say *sy, const char *text, size_t n)
{
	if (n >= sizeof(sy->s) - sy->n)
		n = sizeof(sy->s) - sy->n - 1;
	memcpy(sy->s + sy->n, text, n);
	sy->n += n;
}

void say_printf(struct say *sy, const char *fmt, ...)
{
	char text[sizeof(sy->s)];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof(text), fmt, ap);
	va_end(ap);
	say_text(sy, text);
}

/* "22:13:20", or with the date when over a day ago */
static void say_time(struct say *sy, const struct snapshot *snap, wall_ms at)
{
	struct clock_memo *memo = &snap->memos[(uint64_t)at.ms % CLOCK_MEMOS];
	int64_t ago = snap->now.ms - at.ms;
	bool is_today = ago < 86400000 && ago > -86400000; /* ZooKeeper's clock may be a little ahead of ours */

	if (memo->ms != at.ms || memo->is_today != is_today || memo->text[0] == '\0') {
		memo->ms = at.ms;
		memo->is_today = is_today;
		if (is_today || at.ms == 0)
			units_clock(memo->text, at);
		else
			units_rfc3339(memo->text, at);
	}
	say_text(sy, memo->text);
}

const char *say_take(struct deletion_analysis *an)
{
	char *text = memcpy(arena_alloc(an->ar, an->text.n + 1), an->text.s, an->text.n);

	an->text.n = 0;
	return text;
}

/* ---- what looks the same ------------------------------------------------------------------------------------ */

const char *deletion_lookalike_text(enum lookalike lookalike)
{
	static const char *const texts[LOOKALIKES] = {
		[LOOKALIKE_BUSY_OR_SKIPPED] = "The controller may be busy or hang, or it may skip this topic after an earlier deletion of the name. Its metric "
			"TopicsToDeleteCount counts the topic only in the last case.",
		[LOOKALIKE_DELETED_BEFORE_STOP] = "The broker may have deleted the replica before it stopped. The controller's metric ReplicasToDeleteCount shows it if only one topic is queued.",
		[LOOKALIKE_DELETED_BEFORE_DIR_FAILED] = "The replica may have been deleted before the log dir failed. The controller's metric ReplicasToDeleteCount shows it if only one topic is queued.",
		[LOOKALIKE_OFFLINE_OR_ONLINE] = "The state is OfflineReplica if the log dir failed before the deletion began, and OnlineReplica if it failed later. "
			"Only the controller knows. The repair is the same.",
		[LOOKALIKE_OFFLINE_OR_INELIGIBLE] = "The state may also be ReplicaDeletionIneligible: then the controller's metric ReplicasIneligibleToDeleteCount is above 0. "
			"The repair is the same.",
		[LOOKALIKE_OTHER_BLOCKER] = "The topic may be waiting for something else if the broker stopped answering earlier. The controller's metric "
			"TopicsIneligibleToDeleteCount is 0 if the topic is waiting for this broker, else 1.",
		[LOOKALIKE_DELETING_OR_FORGOTTEN] = "The controller may still be deleting the topic, or it may have forgotten the deletion. If it has forgotten it, the metadata of the "
			"controller's own broker lists the topic, and its metric TopicsToDeleteCount doesn't count it.",
		[LOOKALIKE_ALREADY_LEADERLESS] = "A partition can also have no leader before its deletion begins. Then the metadata of the controller's own broker still lists the "
			"partition, with an error.",
		[LOOKALIKE_NEVER_ELECTED] = "The controller may not have started the deletion. Its metric TopicsIneligibleToDeleteCount counts the topic once it has.",
		[LOOKALIKE_UNSEEN_OR_QUEUED] = "The controller may not have seen the deletion marker, or the topic may be waiting since a controller election. The metadata of the "
			"controller's own broker lists the topic only in the first case. Other brokers may be wrong.",
		[LOOKALIKE_DIR_REMOVED] = "If the log dir was removed from log.dirs, the replica's files still exist there. Nothing shows this until the log dir is back.",
		[LOOKALIKE_STARTED_OR_HALTED] = "The broker may still be deleting the replica, it may have refused the request as outdated, or the deletion may have stopped "
			"earlier. The controller's metric TopicsIneligibleToDeleteCount is 1 only in the last case. controller.log shows the other cases.",
	};

	return texts[lookalike] != NULL ? texts[lookalike] : "";
}

/* ---- evidence -------------------------------------------------------------------------------------------------- */

static void say_since(struct say *sy, const struct snapshot *snap, wall_ms at, bool is_exact)
{
	if (at.ms == 0)
		return;
	say_text(sy, " since ");
	say_time(sy, snap, at);
	if (!is_exact)
		say_text(sy, " or earlier");
}

static void say_reachability(struct say *sy, const struct deletion_analysis *an, const struct broker_status *bs, int32_t id)
{
	if (bs == NULL || bs->reach == BROKER_STATUS_UNKNOWN) {
		say_printf(sy, "kafops doesn't know whether broker %d is up. ", id);
		return;
	}
	say_text(sy, bs->name);
	sy->s[0] = 'B';
	switch (bs->reach) {
	case BROKER_IS_DOWN:
		say_text(sy, broker_known_since(bs->br).at.ms != 0 ? " has been down" : " is down");
		say_since(sy, an->snap, broker_known_since(bs->br).at, broker_known_since(bs->br).exact);
		break;
	case BROKER_SILENT:
		say_text(sy, " is registered, but kafops can't connect to it");
		if (bs->br->link.error[0] != '\0')
			say_printf(sy, " (%s)", bs->br->link.error);
		if (bs->answered.ms != 0) {
			say_text(sy, ". Its last answer came at ");
			say_time(sy, an->snap, bs->answered);
		}
		break;
	case BROKER_REFUSES:
		say_text(sy, " doesn't report its log dirs: ");
		say_text(sy, why_text(bs->br->disks_why));
		break;
	case BROKER_NOT_QUERIED:
		say_text(sy, " has not reported its log dirs since it registered");
		break;
	default:
		say_text(sy, " is up");
		break;
	}
	say_text(sy, ". ");
}

static void say_last_seen(struct say *sy, const struct deletion_analysis *an, const struct history_replica *hr)
{
	if (hr->listed.ms == 0) {
		say_text(sy, ". kafops never saw the replica's log dir");
		return;
	}
	say_text(sy, ". At ");
	say_time(sy, an->snap, hr->listed);
	say_text(sy, " the replica was in ");
	say_text(sy, hr->dir != NULL ? hr->dir : "one of them");
}

static void say_presence(struct say *sy, const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, const struct replica_verdict *rv)
{
	const char *bad;

	switch (rv->presence) {
	case PRESENCE_LISTED:
		say_text(sy, "At ");
		say_time(sy, an->snap, hr->listed.ms != 0 || bs == NULL ? hr->listed : bs->told);
		say_text(sy, hr->size_bytes == 0 ? " the replica was there, empty, in " : " the replica was there, in ");
		say_text(sy, hr->dir != NULL ? hr->dir : "one of the log dirs");
		break;
	case PRESENCE_GONE:
		say_text(sy, "At ");
		say_time(sy, an->snap, hr->gone.ms != 0 || bs == NULL ? hr->gone : bs->told);
		say_text(sy, " its log dirs had no error, and the replica was not there");
		say_last_seen(sy, an, hr);
		break;
	case PRESENCE_HIDDEN:
		bad = deletion_bad_dir(bs, hr);
		say_text(sy, "At ");
		say_time(sy, an->snap, bs->told);
		say_text(sy, bad != NULL ? " log dir " : " a log dir");
		say_text(sy, bad != NULL ? bad : "");
		say_text(sy, " was offline, and the replica was not in the others");
		say_last_seen(sy, an, hr);
		break;
	default:
		return;
	}
	say_text(sy, ". ");
}

static const char *sign_text(const struct deletion_analysis *an, enum sign sign)
{
	switch (sign) {
	case SIGN_ALIVE: return "The partition has a leader, so its deletion has not begun. ";
	case SIGN_PASSED:
		return an->is_untouched ? "The partition has no leader. " :
			"The partition has no leader and one replica in the ISR, as when its deletion has begun. ";
	case SIGN_LEADERLESS: return "The partition has no leader. ";
	case SIGN_NO_STATE: return "The partition has no state node in ZooKeeper. ";
	default: return an->node != KNOW_ABSENT ? "kafops has not read the partition's state node. " : "";
	}
}

static bool lists_future(const struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs)
{
	return bs != NULL && bs->has_future && disks_replica(bs->br->disks, an->hist->topic, hr->partition, true) != NULL;
}

const char *deletion_evidence(struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, const struct replica_verdict *rv)
{
	struct say *sy = &an->text;

	say_reachability(sy, an, bs, hr->broker);
	say_presence(sy, an, hr, bs, rv);
	say_text(sy, sign_text(an, (enum sign)rv->sign));
	if (lists_future(an, hr, bs))
		say_text(sy, "The replica is being copied to another log dir. Both copies are deleted together. ");
	if (rv->also != NULL) {
		say_text(sy, rv->also);
		say_text(sy, " ");
	}
	for (size_t i = 0; i < sizeof(rv->lookalikes) / sizeof(rv->lookalikes[0]); i++)
		if (rv->lookalikes[i] != LOOKALIKE_NONE) {
			say_text(sy, deletion_lookalike_text((enum lookalike)rv->lookalikes[i]));
			say_text(sy, " ");
		}
	if (an->cap_why != NULL)
		say_text(sy, an->cap_why);
	if (sy->n > 0 && sy->s[sy->n - 1] == ' ')
		sy->n--;
	return say_take(an);
}
