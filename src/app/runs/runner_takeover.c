/* SPDX-License-Identifier: Apache-2.0 */
/* Takes a run from a live process that can't act, if this process can. */
#include "runner_parts.h"

/*
 * A sentence for the transcript. NULL: the holder keeps its run. The last cause needs an order and
 * this process's connections, so run_entry_allows_takeover doesn't have it.
 */
static const char *cause_of_takeover(const struct runner *rn, const struct run_slot *slot)
{
	if (slot->holder[0] == '\0' || !slot_is_open(slot))
		return NULL;
	if (slot->is_stalled)
		return "That process was suspended, or didn't renew its lock.";
	if (slot->posted_texts == NULL)
		return NULL;
	if (slot->posted.cannot_act)
		return "That process couldn't act.";
	bool blocks_order = slot->posted.lacks_access && slot->run->has_open_order;

	if (blocks_order && !fault_has_unreachable_broker(rn))
		return "That process couldn't change all throttles.";
	return NULL;
}

bool takeover_is_possible(const struct runner *rn, const struct run_slot *slot)
{
	return cause_of_takeover(rn, slot) != NULL;
}

/* ---- the rights of this login ---- */

/* Asks for only a few topics, because Kafka checks each operation on each topic. */
static void ask_rights(struct runner *rn, struct run_slot *slot)
{
	enum { TOPICS_MAX = 50 };
	const struct run *run = slot->run;
	const char *topics[TOPICS_MAX] = { run->parts[0].target.topic };
	size_t n = 0;

	for (size_t i = 0; i < run->n_parts && n < TOPICS_MAX; i++) {
		const char *topic = run->parts[i].target.topic;

		if (run->parts[i].state < PART_DONE && (n == 0 || !str_same(topic, topics[n - 1])))
			topics[n++] = topic;
	}
	session_ask_rights(rn->op->ss, topics, n > 0 ? n : 1);
	slot->wait.rights_asked = runner_after(rn, 0);
}

static const char *forbidden_topic(const struct cluster *cl, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct topic *tp = cluster_topic_find(cl, run->parts[i].target.topic);

		if (run->parts[i].state < PART_DONE && tp && tp->may_configure == KNOW_ABSENT)
			return tp->name;
	}
	return NULL;
}

/* A broker that doesn't report rights leaves the decision to the requests. */
static bool check_rights(struct runner *rn, struct run_slot *slot, struct err *err)
{
	const struct cluster *cl = session_cluster(rn->op->ss);

	if (slot->wait.rights_asked.ms == 0)
		ask_rights(rn, slot);
	if (cl->rights_seen.ms < slot->wait.rights_asked.ms)
		return err_set(err, ERR_TIMEOUT, "no broker has reported the rights of its login");
	if (cl->may_alter == KNOW_ABSENT || cl->reassigning_fact.is_forbidden)
		return err_set(err, ERR_REFUSED, "its login lacks ALTER on the cluster");
	if (!slot->wait.needs_throttles)
		return true;
	if (cl->may_configure == KNOW_ABSENT)
		return err_set(err, ERR_REFUSED, "its login lacks ALTER_CONFIGS on the cluster");
	const char *topic = forbidden_topic(cl, slot->run);

	if (topic)
		return err_set(
			err, ERR_REFUSED, "its login lacks ALTER_CONFIGS on topic %s", topic);
	return true;
}

/* ---- the takeover ---- */

static bool may_take_over(struct runner *rn, struct run_slot *slot, long token, struct err *err)
{
	if (token == 0)
		return err_set(err, ERR_REFUSED,
			"that process is an older kafops. End it with kill -KILL, and try again");
	return fault_check_own(rn, err) && hold_check_journal_file(err) &&
		check_rights(rn, slot, err);
}

bool takeover_try(struct runner *rn, struct run_slot *slot)
{
	char holder[LEASE_HOLDER_MAX];

	err_init(&slot->wait.obstacle);
	if (!cause_of_takeover(rn, slot))
		return false;
	/* The token comes first, so that it never belongs to a later holder. */
	long token = slot_holder_token(slot);

	folder_refresh(rn, slot, false);
	const char *cause = cause_of_takeover(rn, slot);

	if (!cause || !may_take_over(rn, slot, token, &slot->wait.obstacle))
		return false;
	str_printf(holder, sizeof(holder), "%s", slot->holder);
	if (!hold_take(rn, slot, token, &slot->wait.obstacle))
		return false;
	struct run_facts fa = turn_facts(rn, slot);

	driver_take_over(slot->driver, &fa, holder, runner_user(rn), cause);
	slot->reason = HOLD_TO_TAKE_OVER;
	return true;
}
