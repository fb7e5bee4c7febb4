/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Notices that this process can't act. A driver posts that, and another process may then take over
 * its run. That process applies the same rules to itself, so a fault of the cluster moves no run.
 */
#include "runner_parts.h"

#include "core/cluster/error_codes.h"
#include "core/cluster/health.h"

enum {
	GRACE_MS = 5000,       /* a new controller takes over within 2 to 4 s */
	SLOW_GRACE_MS = 30000, /* a slow link leaves gaps between its answers */
	ALARM_MS = 15000,
	BROKER_SESSION_MS = 30000, /* more than the defaults of both modes */
	RETRIED_MS = 5000          /* by then a driver has repeated a request that it still needs */
};

static const char *error_of_all_brokers(const struct cluster *cl)
{
	const char *error = NULL;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		enum know accepts = cluster_broker_accepts(cl->brokers[i]);

		if (accepts == KNOW_PRESENT)
			return NULL;
		if (accepts == KNOW_ABSENT && cl->brokers[i]->up && !error)
			error = cl->brokers[i]->link.error;
	}
	return error;
}

static bool check_cluster(const struct cluster *cl, struct err *err)
{
	struct evidence evidence = evidence_for(cl, EVIDENCE_FOR_RUN | EVIDENCE_TOPICS);
	const char *error = error_of_all_brokers(cl);

	if (error)
		return err_set(err, ERR_NET, "can't reach any broker: %s", error);
	if (evidence.gap)
		return err_set(err, ERR_REFUSED,
			"sends nothing while its data from %s is stale: %s",
			behaviour_of(cl)->origin, evidence.reason);
	return true;
}

static void record(const struct runner *rn, struct process_fault *fault, const struct err *why)
{
	fault->why = *why;
	fault->seen = runner_after(rn, 0);
	fault->since = mono_earliest(fault->since, fault->seen);
}

static dur_ms age_of(const struct runner *rn, mono_ms at)
{
	return mono_since(runner_after(rn, 0), at);
}

/* Also without a run, because fault_check_own looks at the seconds before an order. */
void fault_follow(struct runner *rn)
{
	struct err why = { 0 };

	if (check_cluster(session_cluster(rn->op->ss), &why))
		rn->fault.since.ms = 0;
	else
		record(rn, &rn->fault, &why);
	if (fault_has_unreachable_broker(rn))
		rn->unreachable_since = mono_earliest(rn->unreachable_since, runner_after(rn, 0));
	else
		rn->unreachable_since.ms = 0;
	for (size_t i = 0; i < rn->n_slots; i++) {
		struct run_slot *slot = rn->slots[i];
		bool is_trying = rn->turn.slot == slot && rn->turn.stage == TURN_SENDING;

		/* ERR_REFUSED is the wait for the folder's lock, which is the same for all. */
		if (slot->lease && slot->error.code != ERR_NONE &&
			slot->error.code != ERR_REFUSED) {
			err_set(&why, ERR_IO, "can't use the runs folder: %s", slot->error.text);
			record(rn, &slot->fault, &why);
		}
		if (!is_trying && age_of(rn, slot->fault.seen) > RETRIED_MS)
			slot->fault.since.ms = 0;
	}
}

/* An item with Kafka's error would fail for each process. */
static bool is_undelivered(const struct command *cm)
{
	for (size_t i = 0; i < cm->n_items; i++)
		if (!cm->items[i].is_unsent || cm->items[i].kafka_error != 0)
			return false;
	return true;
}

static bool is_forbidden(const struct command *cm)
{
	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].kafka_error == ERROR_CLUSTER_FORBIDDEN ||
			cm->items[i].kafka_error == ERROR_TOPIC_FORBIDDEN)
			return true;
	return false;
}

void fault_take_outcome(
	struct runner *rn, struct run_slot *slot, const struct command *cm, const char *refusal)
{
	struct err why = { 0 };

	if (!refusal && !is_undelivered(cm)) {
		slot->fault.since.ms = 0;
		slot->is_forbidden = is_forbidden(cm);
		return;
	}
	err_set(&why, refusal ? ERR_IO : ERR_NET, "can't send its requests: %s",
		refusal ? refusal : command_item_why(cm->items));
	record(rn, &slot->fault, &why);
}

bool fault_has_unreachable_broker(const struct runner *rn)
{
	const struct cluster *cl = session_cluster(rn->op->ss);

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && cluster_broker_accepts(cl->brokers[i]) == KNOW_ABSENT)
			return true;
	return false;
}

static dur_ms grace_of(const struct cluster *cl)
{
	unsigned done, total;

	if (cluster_answers_slowly(cl) || cluster_is_reading(cl, &done, &total))
		return SLOW_GRACE_MS;
	return GRACE_MS;
}

const struct process_fault *fault_of_driver(const struct runner *rn, const struct run_slot *slot)
{
	dur_ms grace = grace_of(session_cluster(rn->op->ss));

	if (rn->fault.since.ms && age_of(rn, rn->fault.since) >= grace)
		return &rn->fault;
	if (slot->fault.since.ms && age_of(rn, slot->fault.since) >= GRACE_MS)
		return &slot->fault;
	return NULL;
}

bool fault_has_lost_broker(const struct runner *rn)
{
	return rn->unreachable_since.ms && age_of(rn, rn->unreachable_since) >= GRACE_MS;
}

bool fault_has_broken_route(const struct runner *rn)
{
	return rn->unreachable_since.ms && age_of(rn, rn->unreachable_since) >= BROKER_SESSION_MS;
}

bool fault_is_alarming(const struct runner *rn, const struct process_fault *fault)
{
	return age_of(rn, fault->since) >= ALARM_MS;
}

/* After a fault that both processes have seen, the driver gets the time to recover too. */
bool fault_check_own(const struct runner *rn, struct err *err)
{
	if (rn->fault.seen.ms && age_of(rn, rn->fault.seen) < GRACE_MS)
		return err_set(err, ERR_REFUSED, "it %s", rn->fault.why.text);
	return true;
}

const char *runner_connection_error(const struct runner *rn)
{
	for (size_t i = 0; i < rn->n_slots; i++) {
		const struct process_fault *fault = &rn->slots[i]->fault;

		if (fault->since.ms && fault->why.code == ERR_NET)
			return fault->why.text;
	}
	return NULL;
}
