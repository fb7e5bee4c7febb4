/* SPDX-License-Identifier: Apache-2.0 */
/* Infers whether the controller holds a topic as ineligible (rules.md#ineligible). */
#include "deletion_parts.h"

static void conclude(struct deletion_analysis *an, bool is_ineligible, bool is_certain)
{
	is_certain &= an->cap == CERTAINTY_CERTAIN;
	an->de->is_ineligible = is_ineligible;
	an->de->ineligible_certainty = is_certain ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;
}

static enum certainty blocked_by(const struct deletion *de, enum blocker_kind kind)
{
	uint8_t most = CERTAINTY_NONE;

	for (size_t i = 0; i < de->n_blockers; i++)
		if (de->blockers[i].kind == kind && de->blockers[i].certainty > most)
			most = de->blockers[i].certainty;
	return most;
}

/* A broker's start clears the flag, and no pass sets it again while a StopReplica is pending. */
static bool may_be_cleared(const struct deletion_analysis *an)
{
	for (size_t i = 0; i < an->hist->n_replicas; i++)
		if (an->brokers[i] == NULL || an->brokers[i]->reach == BROKER_SILENT)
			return true;
	return an->de->n_by_phase[PHASE_RUNNING] > 0;
}

static bool was_down_before_pass(const struct deletion_analysis *an)
{
	const struct deletion_blocker *bl = deletion_blocker_of(an->de, BLOCKER_BROKER_DOWN);

	return bl != NULL && bl->since.ms != 0 && bl->since.ms < an->begun.ms &&
		an->failed_over == KNOW_ABSENT;
}

/* The controller has queued the topic, and has had the time to notice what blocks it. */
static bool has_noticed(const struct deletion_analysis *an)
{
	const struct deletion *de = an->de;

	if (an->snap->controller != CONTROLLER_THERE || may_be_cleared(an))
		return false;
	if (de->n_by_phase[PHASE_NOT_BEGUN] == 0 && blocked_by(de, BLOCKER_NEVER_ELECTED))
		return de->certainty == CERTAINTY_CERTAIN;
	return an->is_sure && (an->rest >= DELETION_ANSWER_MS || was_down_before_pass(an));
}

static bool precedes(int64_t zxid, int64_t other)
{
	return zxid != 0 && zxid < other;
}

/* Only an election, a broker's start and the end of a move clear the flag. */
static bool is_undisturbed_since_marker(const struct deletion_analysis *an)
{
	const struct cluster *cl = an->snap->cl;
	int64_t marker = an->hist->marker_czxid;

	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		const struct broker_status *bs = an->brokers[i];

		if (bs == NULL || bs->reach == BROKER_STATUS_UNKNOWN)
			return false;
		if (bs->reach == BROKER_IS_DOWN)
			continue;
		if (bs->br->reg.know != KNOW_PRESENT || !precedes(bs->br->identity.czxid, marker))
			return false;
	}
	if (an->is_moving || an->tp->changed.ms > an->hist->marked.ms)
		return false;
	/* The loss of the controller may show first in the list of brokers. */
	return cl->controller_fact.know == KNOW_PRESENT &&
		cluster_broker_alive(cl, cl->controller.broker) == KNOW_PRESENT &&
		precedes(cl->zk.controller_term.czxid, marker);
}

/* After the marker, the controller has removed a leader whose broker is registered. */
static bool has_removed_live_leader(const struct deletion_analysis *an)
{
	if (an->n_alive > 0 || !precedes(an->hist->marker_czxid, an->tp->states_zxid))
		return false;
	for (size_t i = 0; i < an->tp->n_parts; i++) {
		const struct partition *pt = &an->tp->parts[i];
		bool is_new = pt->changed.ms >= an->hist->marked.ms;

		if (is_new && deletion_sign(an->snap, pt) == SIGN_PASSED &&
			cluster_broker_alive(an->snap->cl, pt->isr[0]) == KNOW_PRESENT)
			return true;
	}
	return false;
}

/* The order of ZooKeeper's transactions shows that the controller has met the dead broker. */
static bool is_proven_by_tree(const struct deletion_analysis *an)
{
	int64_t left = an->snap->brokers_zxid, marker = an->hist->marker_czxid;

	if (!an->has_marker || an->tp == NULL || !is_undisturbed_since_marker(an))
		return false;
	bool is_written_since = an->n_alive == 0 && precedes(left, an->tp->states_zxid);
	/* An earlier write may be from a pass that still took the broker as alive. */
	bool is_after_pass = an->tp->last_change.ms >= an->hist->marked.ms + DELETION_ANSWER_MS;

	if (precedes(marker, left))
		return is_written_since && is_after_pass;
	return precedes(left, marker) && (an->is_sure || has_removed_live_leader(an));
}

static void judge_open(struct deletion_analysis *an)
{
	const struct deletion *de = an->de;
	bool is_queued = de->state != DELETION_QUEUED || an->listed == KNOW_ABSENT ||
		an->failed_over == KNOW_PRESENT;

	if (blocked_by(de, BLOCKER_INELIGIBLE_LEFT_OVER) == CERTAINTY_CERTAIN)
		conclude(an, true, true);
	else if (de->state == DELETION_FINISHING || blocked_by(de, BLOCKER_DELETION_DISABLED))
		conclude(an, false, an->node == KNOW_ABSENT);
	else if (!is_queued || blocked_by(de, BLOCKER_CONTROLLER_ABSENT))
		return;
	else if (blocked_by(de, BLOCKER_BROKER_DOWN))
		conclude(an, true, has_noticed(an) || is_proven_by_tree(an));
	else if (blocked_by(de, BLOCKER_LOG_DIR_OFFLINE))
		conclude(an, true, has_noticed(an));
	else if (blocked_by(de, BLOCKER_REASSIGNING) && an->failed_over == KNOW_PRESENT)
		conclude(an, true, has_noticed(an) && !an->has_broker_started);
}

void deletion_ineligible(struct deletion_analysis *an)
{
	const struct deletion *de = an->de;

	if (an->snap->in_migration)
		return;
	if (!deletion_state_is_end(de->state))
		judge_open(an);
	else if (de->state != DELETION_MARKER_REMOVED || an->listed == KNOW_PRESENT)
		conclude(an, false,
			an->node == KNOW_ABSENT || an->listed == KNOW_PRESENT ||
				de->certainty == CERTAINTY_CERTAIN);
}
