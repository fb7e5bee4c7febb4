/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Why a deletion is waiting, what happens next, and what a person can do; and the attempts.
 * doc/kafka-in-zookeeper.md#retries lists what continues a deletion. Never advised:
 * - removing the marker: that cancels nothing, and the next controller brings the topic back, emptied
 * - another controller while a broker is down or a reassignment is unfinished: a step back
 * - a restart while the controller can't be reached: it may hang, and then the partitions that the broker leads stay without a leader
 * - an empty broker or an empty log dir while partitions are offline: it may take the place of their only copy, and the
 *   controller lets it lead, as it is in the ISR
 * Whether a restart takes other partitions offline is said by who shows the advice (view/deletions/deletion_text): that changes with every ISR.
 */
#include <string.h>

#include "base/str.h"
#include "deletion_parts.h"

static uint32_t count_of(const struct deletion *de, enum blocker_kind k)
{
	uint32_t n = 0;

	for (size_t i = 0; i < de->n_blockers; i++)
		n += de->blockers[i].kind == k;
	return n;
}

/* ---- sentences with names ------------------------------------------------------------------------------- */

static const char *separator(uint32_t at, uint32_t n)
{
	return at == 0 ? "" : at + 1 == n ? " and " : ", ";
}

/* "broker 7", "brokers 7, 9 and 12": of all blockers of its kind. */
static void say_brokers(struct say *sy, const struct deletion *de, enum blocker_kind k)
{
	uint32_t n = count_of(de, k), at = 0;

	say_text(sy, n == 1 ? "broker " : "brokers ");
	for (size_t i = 0; i < de->n_blockers; i++)
		if (de->blockers[i].kind == k)
			say_printf(sy, "%s%d", separator(at++, n), de->blockers[i].broker);
}

/* "/data/d2", "/data/d2 on broker 3 and /data/d1 on broker 5" */
static void say_dirs(struct say *sy, const struct deletion *de)
{
	uint32_t n = count_of(de, BLOCKER_LOG_DIR_OFFLINE), at = 0;

	for (size_t i = 0; i < de->n_blockers; i++) {
		const struct deletion_blocker *bl = &de->blockers[i];

		if (bl->kind != BLOCKER_LOG_DIR_OFFLINE)
			continue;
		say_printf(sy, "%s%s", separator(at++, n), bl->log_dir != NULL ? bl->log_dir : "the log dir");
		if (n > 1)
			say_printf(sy, " on broker %d", bl->broker);
	}
}

/* In braces: what the blocker is about. {brokers} and {dirs} are those of all blockers of its kind, and {s} ends the verb behind
 * {brokers}. {(id)} is " (broker 3)", or nothing. {is}: "has been" where a duration follows. */
static void put_word(struct deletion_analysis *an, const struct deletion_blocker *bl, const char *name, bool is_lasting)
{
	const struct broker_status *bs = snapshot_broker(an->snap, bl->broker);
	struct say *sy = &an->text;

	if (str_starts(name, "brokers}"))
		say_brokers(sy, an->de, bl->kind);
	else if (str_starts(name, "s}"))
		say_text(sy, count_of(an->de, bl->kind) == 1 ? "s" : "");
	else if (str_starts(name, "broker}") && bs != NULL)
		say_text(sy, bs->name);
	else if (str_starts(name, "broker}"))
		say_printf(sy, "broker %d", bl->broker);
	else if (str_starts(name, "id}"))
		say_printf(sy, "%d", bl->broker);
	else if (str_starts(name, "(id)}") && bl->broker != BROKER_NONE)
		say_printf(sy, " (broker %d)", bl->broker);
	else if (str_starts(name, "partition}"))
		say_printf(sy, "%d", bl->partition);
	else if (str_starts(name, "dirs}"))
		say_dirs(sy, an->de);
	else if (str_starts(name, "dir name}"))
		say_text(sy, history_dir_name(bl->log_dir));
	else if (str_starts(name, "dir}"))
		say_text(sy, bl->log_dir != NULL ? bl->log_dir : "(unknown)");
	else if (str_starts(name, "kept}"))
		say_text(sy, an->snap->kept);
	else if (str_starts(name, "topic}"))
		say_text(sy, an->hist->topic);
	else if (str_starts(name, "is}"))
		say_text(sy, is_lasting ? "has been" : "is");
}

static void put_words(struct deletion_analysis *an, const struct deletion_blocker *bl, const char *text, bool is_lasting)
{
	while (*text != '\0') {
		size_t n = strcspn(text, "{");

		say_n(&an->text, text, n);
		text += n;
		if (*text == '\0')
			break;
		put_word(an, bl, text + 1, is_lasting);
		text = strchr(text, '}') + 1;
	}
}

void deletion_say(struct deletion_analysis *an, const struct deletion_blocker *bl, const char *sentence)
{
	if (an->text.n > 0)
		say_text(&an->text, " ");
	put_words(an, bl, sentence, false);
}

/* ---- blockers ----------------------------------------------------------------------------------------- */

static const struct {
	const char *why;     /* a few words, for a list */
	const char *text;    /* a clause */
	const char *next;    /* a sentence */
} words[BLOCKER_KINDS] = {
	[BLOCKER_BROKER_DOWN] = { "{brokers} down", "{broker} {is} down", "The controller retries when {brokers} start{s}." },
	[BLOCKER_BROKER_SILENT] = { "{brokers} unreachable", "{broker} {is} unreachable",
		"The deletion continues when {brokers} answer{s} the controller again, or restart{s}." },
	[BLOCKER_LOG_DIR_OFFLINE] = { "{brokers}: log dirs offline", "log dir {dir} on {broker} {is} offline",
		"The controller retries when {brokers} start{s} with all log dirs online." },
	[BLOCKER_REASSIGNING] = { "partition {partition} is moving", "partition {partition} {is} moving",
		"The controller retries when a broker that has a replica of the topic starts." },
	[BLOCKER_CONTROLLER_ABSENT] = { "no controller", "the cluster has no controller", "The next controller continues all queued deletions." },
	[BLOCKER_CONTROLLER_SILENT] = { "controller {id} unreachable", "the controller, {broker}, {is} unreachable",
		"The deletion continues when the controller works again, or when another broker becomes the controller." },
	[BLOCKER_DELETION_DISABLED] = { "deletion disabled", "delete.topic.enable is false on the controller, {broker}",
		"The controller will remove the deletion marker and keep the topic." },
	[BLOCKER_NEVER_ELECTED] = { "never had a leader", "the partitions never had a leader because their brokers were down", "" },
	[BLOCKER_REFUSED_STALE] = { "refused as outdated",
		"{broker} may have refused the request as outdated, and the controller doesn't send it again", "" },
	[BLOCKER_REPLICA_ERROR] = { "broker {id} reports an error", "{broker} answered with an error", "" },
	[BLOCKER_MARKER_HAS_CHILD] = { "marker has a child node", "the deletion marker has a child node, so the controller can't remove it",
		"The topic itself is deleted. The controller removes the marker after its child nodes, at the latest after the next controller election." },
	[BLOCKER_INELIGIBLE_LEFT_OVER] = { "skipped by the controller",
		"the controller skips this topic because an earlier deletion left its name in the ineligible set",
		"The controller retries only when a broker that has a replica of the topic starts, or after a controller election." },
	[BLOCKER_NO_TRIGGER] = { "no retry is due", "the controller retries only after certain events, and none is due",
		"The controller retries only when a broker that has a replica of the topic starts, or after a controller election." },
	[BLOCKER_FORGOTTEN] = { "marker removed", "the deletion marker was removed, so the next controller will not know about the deletion",
		"The present controller finishes the deletion." },
	[BLOCKER_NO_SUCH_TOPIC] = { "no such topic", "there is no such topic, and only its deletion marker exists",
		"The controller removes the marker, at the latest with the next deletion or controller election." },
	[BLOCKER_UNKNOWN] = { "cause unknown", "kafops can't tell what the deletion is waiting for", "" },
};

static const char *clause(struct deletion_analysis *an, const struct deletion_blocker *bl, bool is_lasting)
{
	const char *text = words[bl->kind].text;

	if (bl->kind == BLOCKER_MARKER_HAS_CHILD && bl->certainty != CERTAINTY_CERTAIN)
		text = "the deletion marker may have a child node, and the controller can't remove it then";
	if (bl->kind == BLOCKER_INELIGIBLE_LEFT_OVER && bl->certainty != CERTAINTY_CERTAIN)
		text = "the controller has not started the deletion: it is busy, it hangs, or it skips this topic";
	if (bl->kind == BLOCKER_CONTROLLER_SILENT && an->snap->is_denied)
		text = "/controller in ZooKeeper names {broker}, but this broker doesn't work as controller";
	if (bl->kind == BLOCKER_LOG_DIR_OFFLINE && bl->log_dir == NULL)
		text = "a log dir on {broker} {is} offline";
	put_words(an, bl, text, is_lasting);
	return say_take(an);
}

static const char *why_words(const struct deletion_analysis *an, const struct deletion_blocker *bl)
{
	if (bl->kind == BLOCKER_LOG_DIR_OFFLINE && count_of(an->de, bl->kind) == 1)
		return "broker {id}: {dir name} offline";
	if (bl->kind == BLOCKER_CONTROLLER_SILENT && an->snap->is_denied)
		return "controller {id} doesn't work";
	if (bl->kind == BLOCKER_INELIGIBLE_LEFT_OVER && bl->certainty != CERTAINTY_CERTAIN)
		return "not started by the controller";
	return words[bl->kind].why;
}

/* ---- what to do, by the blocker that counts most ----------------------------------------------------------------- */

/* A dir that the broker reported offline before it stopped: started as it is, the broker waits again, or halts where no other dir is left. */
static char *bad_dir_of(const struct broker_status *bs)
{
	const struct disks *ds = bs != NULL && bs->n_unread > 0 ? bs->br->disks : NULL;

	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		if (ds->dirs[i].error != 0)
			return ds->dirs[i].path;
	return NULL;
}

static void act_broker_down(struct deletion_analysis *an, const struct deletion_blocker *first)
{
	for (size_t i = 0; i < an->de->n_blockers; i++) {
		struct deletion_blocker bl = an->de->blockers[i];

		bl.log_dir = bl.kind == BLOCKER_BROKER_DOWN ? bad_dir_of(snapshot_broker(an->snap, bl.broker)) : NULL;
		if (bl.log_dir != NULL)
			deletion_say(an, &bl, "Repair log dir {dir} on broker {id} first: it was offline before the broker stopped.");
		if (bl.kind == BLOCKER_BROKER_DOWN && bl.broker == an->snap->keeper)
			deletion_say(an, &bl, "If you need the data of {kept}, copy it from the disks of broker {id} first: the broker deletes it when it starts.");
	}
	deletion_say(an, first, "Start {brokers}.");
	if (an->snap->has_offline)
		deletion_say(an, first, "Don't replace a lost broker with an empty one now: it may have the only copy of the partitions that are offline.");
	else
		deletion_say(an, first, "If a broker is lost for good, check that no partition of the cluster is offline. Then start an empty broker with the same id.");
}

static bool has_other_dir(const struct deletion_analysis *an, const struct deletion_blocker *bl)
{
	const struct broker_status *bs = snapshot_broker(an->snap, bl->broker);

	return bs != NULL && bs->br->disks != NULL && bs->br->disks->n_dirs > bs->n_unread;
}

static void act_dir(struct deletion_analysis *an, const struct deletion_blocker *bl)
{
	if (an->snap->has_offline)
		deletion_say(an, bl, "Repair {dirs} without losing its data: it may have the only copy of the partitions that are offline.");
	else if (has_other_dir(an, bl))
		deletion_say(an, bl, "Repair the disk, or remove {dirs} from log.dirs.");
	else
		deletion_say(an, bl, "Repair {dirs}.");
	deletion_say(an, bl, "Then restart {brokers}. A restart alone doesn't help.");
	an->de->restart = bl->broker;
	an->de->acts |= DELETION_ACT_RESTART;
}

static void act_move_controller(struct deletion_analysis *an, const char *sentence)
{
	struct deletion_blocker bl = { .broker = an->snap->disabled_id };

	if (bl.broker != BROKER_NONE) {
		deletion_say(an, &bl, "Don't move the controller: delete.topic.enable is false on broker {id}, which would stop the deletion halfway.");
		return;
	}
	deletion_say(an, &bl, sentence);
	say_text(&an->text, ": {new-controller|use the console}.");
	an->de->acts |= DELETION_ACT_MOVE_CONTROLLER;
}

int32_t deletion_down_broker(const struct deletion_analysis *an)
{
	for (size_t i = 0; i < an->hist->n_replicas; i++)
		if (an->brokers[i] != NULL && an->brokers[i]->reach == BROKER_IS_DOWN)
			return an->brokers[i]->id;
	return BROKER_NONE;
}

/* Any broker that holds a replica makes the controller retry when it starts: one that is down is better than a restart, and without it another
 * controller doesn't retry. `bl->broker` BROKER_NONE: none in particular. */
static void act_restart(struct deletion_analysis *an, const struct deletion_blocker *bl, bool may_move)
{
	struct deletion_blocker down = { .broker = deletion_down_broker(an) };

	if (down.broker != BROKER_NONE) {
		deletion_say(an, &down, "Start broker {id}.");
		return;
	}
	deletion_say(an, bl, bl->broker != BROKER_NONE ? "Restart broker {id}." : "Restart one broker that has a replica of the topic.");
	an->de->restart = bl->broker;
	an->de->acts |= DELETION_ACT_RESTART;
	if (may_move)
		act_move_controller(an, "If that doesn't help, move the controller");
}

static void act_silent(struct deletion_analysis *an, const struct deletion_blocker *bl)
{
	if (an->snap->is_alone) {
		deletion_say(an, bl, "Check the network and the settings of kafops first: it can't connect to any broker.");
		return;
	}
	if (bl->kind == BLOCKER_CONTROLLER_SILENT && an->snap->is_denied) {
		act_move_controller(an, "Move the controller");
		if (an->de->acts & DELETION_ACT_MOVE_CONTROLLER)
			deletion_say(an, NULL, "Don't restart a broker before that: the partitions that it leads could go offline.");
		return;
	}
	deletion_say(an, bl, "Check broker {id} on its host: kafops may only be unable to reach it. If it is stopped, start it. If it hangs, restart it.");
	if (bl->kind == BLOCKER_CONTROLLER_SILENT)
		act_move_controller(an, "If you can't, move the controller");
}

static const char *unknown_next(const struct deletion_analysis *an)
{
	if (an->snap->in_migration)
		return "Unknown: the cluster is migrating to KRaft, and ZooKeeper doesn't show what its controller does.";
	return an->snap->is_alone ? "Unknown: kafops can't connect to any broker." : "Unknown: the brokers that kafops can reach don't show it.";
}

static const char *unknown_act(const struct deletion_analysis *an)
{
	if (an->snap->in_migration)
		return "See the log of the KRaft controller.";
	return an->snap->is_alone ? "Let kafops connect to the brokers. They know whether the deletion has begun, and which log dirs are offline." :
		"Search for the topic's name in controller.log on the controller.";
}

static void say_act(struct deletion_analysis *an, const struct deletion_blocker *bl)
{
	switch (bl->kind) {
	case BLOCKER_BROKER_DOWN: act_broker_down(an, bl); break;
	case BLOCKER_LOG_DIR_OFFLINE: act_dir(an, bl); break;
	case BLOCKER_REASSIGNING:
		if (an->listed == KNOW_UNKNOWN && !an->is_sure) {
			deletion_say(an, bl, "Let kafops connect to the controller: only its metadata shows whether the deletion has begun.");
			break;
		}
		act_restart(an, bl, false);
		deletion_say(an, bl, "A controller election doesn't help.");
		break;
	case BLOCKER_CONTROLLER_ABSENT:
		deletion_say(an, bl, an->snap->has_none_up ? "Start the brokers." :
			"Check that the brokers reach ZooKeeper. If they do, controller.log on the brokers shows why no controller can start. Don't restart a "
			"broker before that: the partitions that it leads would go offline.");
		break;
	case BLOCKER_CONTROLLER_SILENT:
	case BLOCKER_BROKER_SILENT: act_silent(an, bl); break;
	case BLOCKER_MARKER_HAS_CHILD:
		deletion_say(an, bl, bl->certainty == CERTAINTY_CERTAIN ? "Delete the child nodes of /admin/delete_topics/{topic} in ZooKeeper, but not the node itself. See Other problems in view 1 for the command." :
			"Look for child nodes of /admin/delete_topics/{topic} in ZooKeeper and delete them, but not the node itself. See Other problems in view 1 for the command.");
		break;
	case BLOCKER_INELIGIBLE_LEFT_OVER:
		if (bl->certainty != CERTAINTY_CERTAIN)
			deletion_say(an, bl, "Create a test topic and delete it. If it stays too, the controller is busy or hangs: see its controller.log. If only this topic stays:");
		act_restart(an, bl, true);
		break;
	case BLOCKER_NO_TRIGGER:
	case BLOCKER_REFUSED_STALE: act_restart(an, bl, true); break;
	case BLOCKER_NO_SUCH_TOPIC:
		deletion_say(an, bl, "Don't create a topic with this name while the marker exists: the controller would delete it. If the marker stays, see controller.log.");
		break;
	case BLOCKER_DELETION_DISABLED: deletion_say(an, bl, ENABLE_DELETION); break;
	default: break;
	}
}

static void say_blocked(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	const struct deletion_blocker *bl = &de->blockers[0], *dir = deletion_blocker_of(de, BLOCKER_LOG_DIR_OFFLINE);
	const struct deletion_blocker *silent = deletion_blocker_of(de, BLOCKER_CONTROLLER_SILENT);

	deletion_say(an, bl, why_words(an, bl));
	de->why = say_take(an);
	if (an->snap->in_migration || bl->kind == BLOCKER_UNKNOWN) {
		de->next = unknown_next(an);
		de->act = unknown_act(an);
		return;
	}
	deletion_say(an, bl, words[bl->kind].next);
	de->next = say_take(an);
	/* All else can wait: what it sets off may need another controller. */
	if (deletion_blocker_of(de, BLOCKER_FORGOTTEN) != NULL) {
		de->act = "Write the deletion marker again: {write-marker|use the console}. If the controller changes before that, the topic comes back empty.";
		de->acts = DELETION_ACT_PUT_MARKER;
		return;
	}
	if (silent != NULL && bl->kind != BLOCKER_BROKER_DOWN && bl->kind != BLOCKER_MARKER_HAS_CHILD)
		bl = silent;
	say_act(an, bl);
	if (bl->kind == BLOCKER_BROKER_DOWN && dir != NULL && silent == NULL)
		act_dir(an, dir);
	de->act = say_take(an);
}

void deletion_advise(struct deletion_analysis *an)
{
	struct deletion *de = an->de;

	for (size_t i = 0; i < de->n_blockers; i++) {
		de->blockers[i].text = clause(an, &de->blockers[i], false);
		de->blockers[i].lasting = clause(an, &de->blockers[i], true);
	}
	if (deletion_state_is_end(de->state)) {
		deletion_say_end(an);
	} else if (de->n_blockers > 0) {
		say_blocked(an);
	} else if (an->node == KNOW_ABSENT && de->identity.czxid == 0) {
		de->why = words[BLOCKER_NO_SUCH_TOPIC].why;
		de->next = "There is no such topic. The controller removes the marker.";
	} else if (de->state == DELETION_QUEUED) {
		de->next = an->snap->in_migration ? unknown_next(an) : "The controller starts the deletion, usually within a second.";
	} else if (de->state == DELETION_RUNNING) {
		de->next = "The brokers delete their replicas. Then the controller removes the topic from ZooKeeper.";
	} else if (de->state == DELETION_FINISHING) {
		de->next = "The controller removes the topic from ZooKeeper. The deletion marker is the last node.";
	}
}

/* ---- attempts --------------------------------------------------------------------------------------------------------- */

static const char *trigger_text(struct deletion_analysis *an, const struct history_attempt *ha)
{
	switch (ha->trigger) {
	case HISTORY_MARKED: return "requested";
	case HISTORY_BROKER_STARTED: return arena_printf(an->ar, "broker %d registered", ha->id);
	case HISTORY_CONTROLLER:
		if (ha->id == BROKER_NONE)
			return arena_printf(an->ar, "a controller elected, epoch %d", ha->epoch);
		return arena_printf(an->ar, "controller %d elected, epoch %d", ha->id, ha->epoch);
	case HISTORY_REASSIGNED: return "reassignment finished";
	default: return "found by kafops";
	}
}

/* Replicas on a broker that is down, or in an offline log dir. After an election, the remaining replicas may only have been reset.
 * Without ZooKeeper, the controller's replica states are unknown. */
static bool has_left_ineligible(const struct deletion_analysis *an, const struct history_attempt *ha, bool is_current)
{
	if (ha->left == 0 || ha->trigger == HISTORY_CONTROLLER || an->hist->request.id != 0)
		return false;
	return is_current ? an->de->is_ineligible : ha->is_blocked_by_broker;
}

/* A result stays as it was noted. Only a last attempt without a noted reason gets the present one. */
static const char *outcome_text(struct deletion_analysis *an, const struct history_attempt *ha, bool is_last, size_t *why_at)
{
	bool is_end = deletion_state_is_end(an->de->state);
	const char *why = is_last && !is_end && ha->why[0] == '\0' ? an->de->why : ha->why;

	if (is_last && an->de->state == DELETION_REFUSED)
		return "refused";
	if (ha->rested.ms == 0)
		return NULL;
	if (ha->done + ha->left == 0)
		say_text(&an->text, ha->effect_seen ? "result unknown" : "no change seen");
	else
		say_printf(&an->text, "%u deleted, %u %s", ha->done, ha->left, has_left_ineligible(an, ha, is_last && !is_end) ? "ineligible" : "left");
	if (why[0] != '\0' && ha->left > 0) {
		*why_at = an->text.n;
		say_printf(&an->text, ": %s", why);
	}
	return say_take(an);
}

/* What comes after its end is none of one that is over. */
static size_t count_attempts(const struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;
	size_t n = hist->n_attempts;

	while (n > 0 && deletion_state_is_end(an->de->state) && hist->ended.ms != 0 && hist->attempts[n - 1].at.ms > hist->ended.ms)
		n--;
	return n;
}

/* Not those that were found in the times of nodes. */
static int32_t count_seen(const struct deletion_history *hist, size_t n)
{
	int32_t seen = 0;

	for (size_t i = 0; i < n; i++)
		seen += hist->attempts[i].trigger == HISTORY_MARKED || (hist->attempts[i].trigger != HISTORY_FOUND && hist->attempts[i].at.ms >= hist->first_seen.ms);
	return seen;
}

void deletion_attempts(struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;
	struct deletion *de = an->de;

	de->tries = de->is_followed ? 0 : -1;
	if (hist->n_attempts == 0)
		return;
	de->attempts = arena_alloc(an->ar, hist->n_attempts * sizeof(*de->attempts));
	de->n_attempts = count_attempts(an);
	if (de->is_followed || count_seen(hist, de->n_attempts) > 0)
		de->tries = count_seen(hist, de->n_attempts);
	for (size_t i = 0; i < de->n_attempts; i++) {
		const struct history_attempt *ha = &hist->attempts[i];
		struct deletion_attempt *at = &de->attempts[i];

		*at = (struct deletion_attempt){ .began = ha->at, .is_seen = ha->effect_seen, .trigger = trigger_text(an, ha) };
		at->outcome = outcome_text(an, ha, i + 1 == de->n_attempts, &at->why_at);
	}
}
