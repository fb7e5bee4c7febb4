/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Describes how a waiting deletion affects other deletions, the topic's name and its reassignment.
 * See doc/kafka-in-zookeeper.md#topic-deletion.
 */
#include "deletion_parts.h"

/* Made again by an election after they had been deleted, and not deleted since. */
static uint32_t count_refilled(const struct deletion_analysis *an)
{
	uint32_t n = 0;

	for (size_t i = 0; i < an->de->n_replicas; i++)
		n += an->hist->replicas[i].refilled && an->de->replicas[i].phase != PHASE_DONE;
	return n;
}

/* Of what is not known to wait for an event of its own nothing can be said: a controller that is stuck looks the same. */
static const char *others(const struct deletion *de)
{
	const struct deletion_blocker *bl = &de->blockers[0];

	if (deletion_blocker_of(de, BLOCKER_CONTROLLER_ABSENT) != NULL || deletion_blocker_of(de, BLOCKER_CONTROLLER_SILENT) != NULL)
		return "All other deletions are waiting for the controller, too.";
	return bl->kind != BLOCKER_UNKNOWN && bl->certainty >= CERTAINTY_LIKELY ? "Other deletions are not blocked." : NULL;
}

void deletion_meantime(struct deletion_analysis *an)
{
	const struct deletion *de = an->de;

	if (de->n_blockers > 0 && (de->state == DELETION_WAITING || de->state == DELETION_QUEUED)) {
		const char *sentences[] = {
			others(de),
			count_refilled(an) > 0 ? "The last controller election created deleted replicas again, without data." : NULL,
			an->is_sure ? "The topic's name can't be used again until this deletion is done." : NULL,
			/* Cancelling returns UNKNOWN_TOPIC_OR_PARTITION. */
			an->is_sure && an->is_moving ? "Its reassignment can't be finished or cancelled any more." : NULL,
		};

		for (size_t i = 0; i < sizeof(sentences) / sizeof(sentences[0]); i++)
			if (sentences[i] != NULL)
				deletion_say(an, &de->blockers[0], sentences[i]);
	}
	an->de->meantime = say_take(an);
}
