/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Infers the state of a deletion that kafops requested without ZooKeeper
 * (rules.md#without-zookeeper). The controller's replica states stay unknown.
 */
#include "base/str.h"
#include "core/cluster/error_codes.h"
#include "deletion_parts.h"

/* ---- replicas ---- */

struct verdict {
	enum deletion_phase phase;
	enum certainty certainty;
	enum blocker_kind cause; /* BLOCKER_KINDS: none */
	const char *evidence;
};

/* The controller's answer to the request can be newer than the last Metadata. */
static bool is_listed(const struct deletion_analysis *an)
{
	const struct topic *tp = cluster_topic_find(an->snap->cl, an->hist->topic);
	const struct history_request *rq = &an->hist->request;

	return tp != NULL && !(rq->was_unlisted && tp->identity.serial == rq->topic.serial);
}

static bool is_on_disk(const struct history_replica *hr, const struct deletion_analysis *an,
	const struct broker_status *bs)
{
	return bs != NULL && bs->reach == BROKER_REPORTS &&
		disks_replica(bs->br->disks, an->hist->topic, hr->partition, false) != NULL;
}

static struct verdict judge_ended(const struct deletion_analysis *an,
	const struct history_replica *hr, const struct broker_status *bs)
{
	if (an->de->state == DELETION_REFUSED)
		return (struct verdict){ PHASE_NOT_BEGUN, an->de->certainty, BLOCKER_KINDS,
			"The deletion didn't begin." };
	if (an->de->state == DELETION_RECREATED)
		return (struct verdict){ PHASE_DONE, CERTAINTY_LIKELY, BLOCKER_KINDS,
			"Kafka creates a topic of this name only after the last replica is "
			"deleted." };
	if (an->de->state == DELETION_DONE && is_on_disk(hr, an, bs))
		return (struct verdict){ PHASE_WAITING, CERTAINTY_LIKELY, BLOCKER_KINDS,
			"The topic is deleted, but its broker still lists this replica." };
	return (struct verdict){ PHASE_UNKNOWN, CERTAINTY_NONE, BLOCKER_KINDS,
		"The broker has not reported that this replica is deleted." };
}

static struct verdict judge_open(const struct deletion_analysis *an,
	const struct history_replica *hr, const struct broker_status *bs)
{
	if (cluster_broker_alive(an->snap->cl, hr->broker) == KNOW_ABSENT)
		return (struct verdict){ PHASE_WAITING, CERTAINTY_LIKELY, BLOCKER_BROKER_DOWN,
			"The broker is down, and has not reported that this replica is deleted." };
	if (is_listed(an))
		return (struct verdict){ PHASE_NOT_BEGUN, CERTAINTY_LIKELY, BLOCKER_KINDS,
			"Metadata lists the topic." };
	if (bs != NULL && bs->reach == BROKER_SILENT)
		return (struct verdict){ PHASE_UNKNOWN, CERTAINTY_NONE, BLOCKER_BROKER_SILENT,
			"The broker doesn't answer kafops." };
	if (bs != NULL && bs->reach == BROKER_REFUSES)
		return (struct verdict){ PHASE_UNKNOWN, CERTAINTY_NONE, BLOCKER_KINDS,
			arena_printf(an->ar, "Can't read the broker's log dirs: %s.",
				why_text(bs->br->disks_why)) };
	if (is_on_disk(hr, an, bs))
		return (struct verdict){ PHASE_RUNNING, CERTAINTY_LIKELY, BLOCKER_KINDS,
			"The broker lists the replica in its log dirs." };
	if (bs != NULL && bs->reach == BROKER_REPORTS && bs->n_unread > 0)
		return (struct verdict){
			PHASE_WAITING, hr->dir_failed.ms ? CERTAINTY_LIKELY : CERTAINTY_GUESS,
			BLOCKER_LOG_DIR_OFFLINE,
			"The broker doesn't list the replica, but it may be in an offline log dir."
		};
	return (struct verdict){ PHASE_UNKNOWN, CERTAINTY_NONE, BLOCKER_KINDS,
		"The broker has not reported its log dirs yet." };
}

static struct verdict judge(const struct deletion_analysis *an, const struct history_replica *hr,
	const struct broker_status *bs)
{
	if (hr->gone.ms != 0 && an->de->state != DELETION_REFUSED)
		return (struct verdict){ PHASE_DONE,
			hr->dir_failed.ms ? CERTAINTY_LIKELY : CERTAINTY_CERTAIN, BLOCKER_KINDS,
			hr->dir_failed.ms
				? "The broker no longer lists the replica. If its log dir was "
				  "removed from log.dirs, the files are still there."
				: "The broker no longer lists the replica in its log dirs." };
	return an->hist->end == HISTORY_OPEN ? judge_open(an, hr, bs) : judge_ended(an, hr, bs);
}

static void block(struct deletion_analysis *an, const struct history_replica *hr,
	const struct broker_status *bs, const struct verdict *verdict)
{
	bool is_dir = verdict->cause == BLOCKER_LOG_DIR_OFFLINE;
	struct deletion_blocker *bl =
		deletion_block(an, verdict->cause, is_dir ? verdict->certainty : CERTAINTY_LIKELY,
			hr->broker, is_dir ? deletion_bad_dir(bs, hr) : NULL, 1);

	if (verdict->cause == BLOCKER_BROKER_DOWN && bs != NULL) {
		bl->since = broker_known_since(bs->br).at;
		bl->since_exact = broker_known_since(bs->br).exact;
	}
}

static void put_replicas(struct deletion_analysis *an)
{
	struct deletion *de = an->de;

	deletion_list_replicas(an, "B");
	for (size_t i = 0; i < de->n_replicas; i++) {
		const struct history_replica *hr = &an->hist->replicas[i];
		struct verdict verdict = judge(an, hr, an->brokers[i]);

		de->replicas[i].phase = (uint8_t)verdict.phase;
		de->replicas[i].phase_certainty = (uint8_t)verdict.certainty;
		de->replicas[i].evidence = verdict.evidence;
		if (verdict.cause != BLOCKER_KINDS)
			block(an, hr, an->brokers[i], &verdict);
	}
	deletion_sum_up(de);
	deletion_order_blockers(de);
}

/* ---- a deletion in progress ---- */

/* The first broker with a replica of unknown phase that refuses DescribeLogDirs, or NULL. */
static const struct broker *refusing_broker(const struct deletion_analysis *an)
{
	for (size_t i = 0; i < an->de->n_replicas; i++)
		if (an->de->replicas[i].phase == PHASE_UNKNOWN && an->brokers[i] != NULL &&
			an->brokers[i]->reach == BROKER_REFUSES)
			return an->brokers[i]->br;
	return NULL;
}

static void set_open_state(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	enum certainty certainty = an->is_sure ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;

	if (is_listed(an))
		deletion_set(an, DELETION_QUEUED,
			an->hist->request.is_accepted ? CERTAINTY_LIKELY : CERTAINTY_GUESS, "B1");
	else if (de->n_by_phase[PHASE_WAITING] > 0)
		deletion_set(an, DELETION_WAITING, certainty, "B3");
	else if (an->rest >= DELETION_STUCK_MS && de->n_blockers == 0)
		deletion_set(an, DELETION_WAITING, CERTAINTY_GUESS, "B4");
	else if (de->n_by_phase[PHASE_DONE] == de->n_replicas)
		deletion_set(an, DELETION_FINISHING, certainty, "B2");
	else
		deletion_set(an, DELETION_RUNNING, CERTAINTY_LIKELY, "B2");
	if (de->n_blockers == 0 && an->rest >= DELETION_STUCK_MS)
		deletion_block(an, BLOCKER_UNKNOWN, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
}

void deletion_unanswered(struct deletion_analysis *an)
{
	an->de->why = an->hist->request.answered.ms ? "outcome unknown" : "no answer yet";
	an->de->next = "The controller has not confirmed the request. It may still execute it.";
}

static void describe_open(struct deletion_analysis *an)
{
	const struct history_request *rq = &an->hist->request;
	const struct broker *refusing;
	struct deletion *de = an->de;

	an->is_sure = rq->queue == QUEUE_QUEUED;
	put_replicas(an);
	set_open_state(an);
	deletion_advise(an);
	refusing = refusing_broker(an);
	if (is_listed(an) && !rq->is_accepted && !rq->was_unlisted) {
		deletion_unanswered(an);
	} else if (refusing != NULL && de->n_by_phase[PHASE_WAITING] == 0) {
		de->is_untraceable = rq->queue == QUEUE_FORBIDDEN;
		de->why = "log dirs unreadable";
		de->next = arena_printf(an->ar, "Can't read the log dirs of broker %d: %s.",
			refusing->id, why_text(refusing->disks_why));
		de->act = "With --operate and the right ALTER on the topic, kafops asks the "
			  "controller whether the deletion is done.";
	}
}

/* ---- a deletion that has ended ---- */

static void describe_done(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	bool is_confirmed = an->hist->request.queue == QUEUE_GONE;

	deletion_set(an, DELETION_DONE, is_confirmed ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "B5");
	put_replicas(an);
	de->orphans = de->n_by_phase[PHASE_DONE] == de->n_replicas ? 0 : -1;
	if (de->orphans < 0) {
		de->why = "replicas not confirmed";
		de->end_reason =
			"The controller no longer has the topic, but not every broker has reported "
			"that its replicas are deleted.";
	} else {
		de->end_reason =
			"The topic was deleted: every broker that had a replica no longer lists "
			"it.";
	}
}

static void describe_recreated(struct deletion_analysis *an)
{
	bool has_id = an->hist->request.topic.topic_id[0] != '\0';

	deletion_set(an, DELETION_RECREATED, has_id ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "B6");
	put_replicas(an);
	an->de->end_reason = has_id
		? "The topic was deleted. Then a topic with the same name was created."
		: "The topic left Metadata and is listed again, so it was probably deleted "
		  "and recreated. Without topic ids, kafops can't be sure.";
	an->de->act =
		"If you don't want the new topic, stop the clients that use it. Then delete it.";
}

void deletion_refused(struct deletion_analysis *an)
{
	const struct history_request *rq = &an->hist->request;

	if (rq->refusal == ERROR_OVER_QUOTA) {
		an->de->why = "over the quota";
		an->de->end_reason =
			"The controller's quota (controller_mutation_rate) refused the request.";
		return;
	}
	an->de->why =
		rq->refusal ? arena_printf(an->ar, "Kafka's error %d", rq->refusal) : "not sent";
	an->de->end_reason = arena_printf(an->ar,
		"The request was refused or not sent. Record %016llx in the journal has the "
		"reason.",
		(unsigned long long)rq->id);
}

static void describe_not_deleted(struct deletion_analysis *an)
{
	const struct history_request *rq = &an->hist->request;
	struct deletion *de = an->de;

	if (rq->was_unlisted) {
		deletion_set(an, DELETION_RESURRECTED, CERTAINTY_LIKELY, "B7");
		de->why = "listed again";
		de->end_reason =
			"The controller has dropped the deletion, and the same topic is listed "
			"again. It may have lost its records.";
	} else if (rq->is_refused) {
		deletion_set(an, DELETION_REFUSED, CERTAINTY_CERTAIN, "B8");
		deletion_refused(an);
	} else {
		deletion_set(an, DELETION_REFUSED, CERTAINTY_LIKELY, "B8");
		de->why = "not executed";
		de->end_reason =
			"The topic stayed in Metadata, so Kafka probably didn't execute the "
			"request.";
	}
	de->act = "If you want to delete the topic, request it again.";
	put_replicas(an);
}

void deletion_of_request(struct deletion_analysis *an)
{
	struct deletion *de = an->de;

	de->identity = an->hist->request.topic;
	de->request_id = an->hist->request.id;
	de->is_accepted = an->hist->request.is_accepted;
	an->cap = an->snap->is_fresh || an->hist->end != HISTORY_OPEN ? CERTAINTY_CERTAIN
								      : CERTAINTY_LIKELY;
	if (behaviour_of(an->snap->cl)->deletes_at_once)
		deletion_immediate(an);
	else if (an->hist->end == HISTORY_OPEN)
		describe_open(an);
	else if (an->hist->end == HISTORY_GONE)
		describe_done(an);
	else if (an->hist->end == HISTORY_RECREATED)
		describe_recreated(an);
	else
		describe_not_deleted(an);
	if (an->hist->end == HISTORY_GONE || an->hist->end == HISTORY_RECREATED)
		deletion_find_space(an);
}
