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
	else if (blocked_by(de, BLOCKER_BROKER_DOWN) || blocked_by(de, BLOCKER_LOG_DIR_OFFLINE))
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
