/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Describes a deletion that kafops requested in KRaft mode (rules.md#in-kraft-mode).
 * The controller deletes a topic in one step, so only the answer and the stray folders matter.
 */
#include "base/str.h"
#include "deletion_parts.h"

static bool is_removed(const struct deletion *de, const struct history_replica *replica)
{
	if (de->state == DELETION_REASSIGNED)
		return replica->gone.ms != 0;
	return de->state == DELETION_DONE || de->state == DELETION_RECREATED;
}

static void put_replica(struct deletion_analysis *an, const struct history_replica *from,
	struct deletion_replica *to)
{
	bool is_deleted = is_removed(an->de, from);

	to->dir = NULL;
	if (is_deleted && from->stray) {
		to->evidence = "Its broker or log dir was down, so kafops expects a stray folder.";
		return;
	}
	to->phase = is_deleted ? PHASE_DONE : PHASE_NOT_BEGUN;
	to->phase_certainty = CERTAINTY_LIKELY;
	to->evidence = is_deleted ? "The broker removes the replica when it applies the deletion."
				  : "Metadata listed the replica.";
}

static void put_strays(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	size_t n = 0;

	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		const struct history_replica *replica = &an->hist->replicas[i];

		if (!is_removed(de, replica) ||
			cluster_broker_is_unregistered(an->snap->cl, replica->broker))
			continue;
		strays_add(&de->strays, an->ar,
			(struct stray){ replica->stray, replica->partition, replica->broker,
				replica->dir, replica->size_bytes });
		n += replica->stray != STRAY_NONE;
	}
	if (n == 0)
		return;
	strays_advise(&de->strays, an->ar, an->snap->cl, de->topic, de->identity.topic_id);
	de->why = arena_printf(an->ar, "%s expected on broker %d%s",
		str_counted(an->ar, n, "stray"), de->strays.v[0].broker,
		de->strays.v[0].broker != de->strays.v[de->strays.n - 1].broker ? " and others"
										: "");
}

static void describe_deleted(struct deletion_analysis *an)
{
	bool is_recreated = an->hist->end == HISTORY_RECREATED;

	deletion_set(
		an, is_recreated ? DELETION_RECREATED : DELETION_DONE, CERTAINTY_CERTAIN, "K2");
	an->de->end_reason = is_recreated
		? "The topic was deleted. Then a topic with the same name was created."
		: "The topic was deleted.";
	if (history_has_strays(an->hist))
		put_strays(an);
}

static void describe_reassigned(struct deletion_analysis *an)
{
	bool has_moved = history_gone(an->hist) > 0;

	deletion_set(an, DELETION_REASSIGNED, CERTAINTY_CERTAIN, "K4");
	an->de->why = has_moved ? "" : "no replica has moved";
	an->de->end_reason = arena_printf(an->ar,
		"kafops %s replicas off a broker or log dir that was down. That doesn't delete the "
		"topic.",
		has_moved ? "moved" : "requested to move");
	if (history_has_strays(an->hist))
		put_strays(an);
}

static void describe_not_deleted(struct deletion_analysis *an)
{
	const struct history_request *rq = &an->hist->request;
	struct deletion *de = an->de;

	deletion_set(
		an, DELETION_REFUSED, rq->is_refused ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "K3");
	de->act = "If you want to delete the topic, request it again.";
	if (!rq->is_refused) {
		de->why = "not executed";
		de->end_reason = "The brokers still list the topic.";
	} else if (rq->refusal == KAFKA_DELETION_DISABLED) {
		de->why = "deletion disabled";
		de->end_reason = "delete.topic.enable is false on the active controller.";
		de->act = ENABLE_ON_CONTROLLERS ". Then delete the topic again.";
	} else {
		deletion_refused(an);
	}
}

void deletion_immediate(struct deletion_analysis *an)
{
	struct deletion *de = an->de;

	de->is_immediate = true;
	an->cap = CERTAINTY_CERTAIN;
	if (an->hist->end == HISTORY_OPEN) {
		deletion_set(an, DELETION_REQUESTED, CERTAINTY_CERTAIN, "K1");
		deletion_unanswered(an);
	} else if (an->hist->end == HISTORY_REASSIGNED_AWAY) {
		describe_reassigned(an);
	} else if (an->hist->end == HISTORY_NOT_DELETED) {
		describe_not_deleted(an);
	} else {
		describe_deleted(an);
	}
	deletion_list_replicas(an, "K");
	for (size_t i = 0; i < de->n_replicas; i++)
		put_replica(an, &an->hist->replicas[i], &de->replicas[i]);
	deletion_sum_up(de);
}
