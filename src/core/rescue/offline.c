/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the end and the last batch of each live replica of offline partitions, and ranks them. */
#include "core/rescue/offline.h"

#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/configs/retention.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"

/* The partitions that were offline at the first answer, sorted. `ar` owns all but `v`. */
struct offline_survey {
	struct arena *ar;
	wall_ms begun;
	struct surveyed_partition {
		const char *topic;
		struct identity *identity;
		int32_t partition;
		uint16_t n_logs;
		struct replica_log *logs;
	} *v;
	size_t n, cap;
	uint32_t n_settled; /* last batches, by the present step */
};

enum { STAGE_ENDS, STAGE_PRODUCERS, STAGE_FIRST_BATCHES };
enum { REMOTE_WAIT_MS = 3000 };
enum { REPLICA_NOT_AVAILABLE = 9 };
enum { CIRCLE_MAX = 6 }; /* brokers that wait for each other */

static struct replica_log unread_log(int32_t broker)
{
	return (struct replica_log){ broker, .epoch = -1, .end = -1, .high_watermark = -1,
		.n_transactions = -1 };
}

static int surveyed_cmp(const struct surveyed_partition *sp, const char *topic, int32_t partition)
{
	int order = strcmp(sp->topic, topic);

	return order ? order : ids_cmp(&sp->partition, &partition);
}

static const struct surveyed_partition *surveyed_find(
	const struct offline_survey *su, const char *topic, int32_t partition)
{
	size_t at = su ? lower_bound(i, su->n, surveyed_cmp(&su->v[i], topic, partition) < 0) : 0;

	return su && at < su->n && surveyed_cmp(&su->v[at], topic, partition) == 0 ? &su->v[at]
										   : NULL;
}

static struct replica_log *log_on(const struct surveyed_partition *sp, int32_t broker)
{
	for (size_t i = 0; sp && i < sp->n_logs; i++)
		if (sp->logs[i].broker == broker)
			return &sp->logs[i];
	return NULL;
}

/* The last survey's entry, unless the partition has had a leader since. */
static const struct surveyed_partition *published(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	const struct offline_survey *su = cl->traffic->offline;
	const struct surveyed_partition *sp = surveyed_find(su, tp->name, pt->id);

	if (!sp || topic_replaces(tp, sp->identity))
		return NULL;
	return pt->offline_since.exact && pt->offline_since.at.ms > su->begun.ms ? NULL : sp;
}

static bool is_live(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t id)
{
	return cluster_broker_alive(cl, id) != KNOW_ABSENT &&
		!health_is_in_offline_dir(cl, tp, pt, id);
}

/* ---- steps ---- */

static void query_ends(struct next_step *ns, const struct topic *tp)
{
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		for (size_t i = 0; (pt->flags & PT_OFFLINE) && i < pt->n_replicas; i++)
			if (is_live(ns->cl, tp, pt, pt->ids[i]))
				step_add(ns,
					(struct traffic_subject){ pt->ids[i], TRAFFIC_REPLICA_ENDS,
						.name = tp->name, .partition = pt->id });
}

static void query_replicas(struct next_step *ns, const struct surveyed_partition *sp, int stage)
{
	for (const struct replica_log *log = sp->logs; log && log < sp->logs + sp->n_logs; log++) {
		struct traffic_subject subject = { log->broker, TRAFFIC_LAST_BATCHES, 0, sp->topic,
			sp->partition, .number = log->end - 1 };

		if (log->end <= 0 || log->error != 0 || log->failure)
			continue;
		if (stage == STAGE_PRODUCERS)
			subject.kind = TRAFFIC_PRODUCERS;
		else if (log->is_remote)
			subject.time = REMOTE_WAIT_MS;
		if (stage == STAGE_PRODUCERS ? log->n_transactions < 0 : log->batch == BATCH_UNREAD)
			step_add(ns, subject);
	}
}

/* One answer has room for some MB of batches, so steps follow while each settles a replica. */
bool query_offline(struct next_step *ns, int stage)
{
	struct offline_survey *su = ns->tr->next_offline;

	for (size_t i = 0; stage == STAGE_ENDS && i < ns->cl->n_topics; i++) {
		const struct topic *tp = ns->cl->topics[i];

		if (topic_count(&tp->counts, PT_OFFLINE) > 0 &&
			step_surveys(ns, NEED_OFFLINE_LOGS, tp))
			query_ends(ns, tp);
	}
	if (stage == STAGE_ENDS || !su)
		return stage == STAGE_ENDS;
	if (stage > STAGE_FIRST_BATCHES && su->n_settled == 0)
		return false;
	su->n_settled = 0;
	for (size_t i = 0; i < su->n; i++)
		query_replicas(ns, &su->v[i], stage);
	return true;
}

/* ---- answers ---- */

static void add_topic(struct offline_survey *su, const struct topic *tp)
{
	struct surveyed_partition sp = { arena_strdup(su->ar, tp->name),
		.identity = arena_alloc(su->ar, sizeof(*sp.identity)) };

	*sp.identity = tp->identity;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		if (!(pt->flags & PT_OFFLINE))
			continue;
		sp.partition = pt->id;
		sp.n_logs = pt->n_replicas;
		sp.logs = arena_alloc(su->ar, (sp.n_logs + 1u) * sizeof(*sp.logs));
		for (size_t i = 0; i < sp.n_logs; i++)
			sp.logs[i] = unread_log(pt->ids[i]);
		*array_push(su->v, su->n, su->cap) = sp;
	}
}

static struct offline_survey *survey_new(const struct cluster *cl, wall_ms now)
{
	struct offline_survey su = { arena_new(0), .begun = now };

	for (size_t i = 0; i < cl->n_topics; i++)
		if (topic_count(&cl->topics[i]->counts, PT_OFFLINE) > 0)
			add_topic(&su, cl->topics[i]);
	return mem_dup(&su, sizeof(su));
}

/* A log without a leader doesn't change, so its last batch is read once. */
static void take_end(const struct cluster *cl, int32_t broker, const struct reported_offset *one)
{
	struct replica_log *log = log_on(
		surveyed_find(cl->traffic->next_offline, one->topic, one->partition), broker);
	const struct topic *tp = cluster_topic_find(cl, one->topic);
	const struct partition *pt = topic_partition_find(tp, one->partition);
	const struct replica_log *old = pt ? log_on(published(cl, tp, pt), broker) : NULL;

	if (!log)
		return;
	log->error = one->error;
	if (one->error != 0 || one->offset < 0 || one->offset > OFFSET_MAX)
		return;
	log->end = one->offset;
	if (old && old->end == log->end && old->batch == BATCH_FOUND) {
		*log = *old;
		log->failure = NULL;
	} else if (log->end == 0) {
		log->batch = BATCH_NONE;
		log->n_transactions = 0;
	}
}

/* Kafka 3.7 has no error for it. It begins the remote read, and gives up at once. */
static bool may_be_remote(const struct cluster *cl, const struct reported_batch *batch)
{
	if (batch->error == 0 && !batch->is_found)
		return kafka_cancels_remote_reads(cl);
	return batch->error == ERROR_ONLY_REMOTE;
}

/* The first replica with a record gets its batch. Later ones may only have found no room. */
static void take_batches(const struct cluster *cl, int32_t broker, const struct traffic_answer *an)
{
	struct offline_survey *su = cl->traffic->next_offline;
	bool may_be_full = false;

	for (const struct reported_batch *one = an->batches;
		one && one < an->batches + an->n_batches; one++) {
		struct replica_log *log =
			log_on(surveyed_find(su, one->topic, one->partition), broker);

		if (!log || log->batch != BATCH_UNREAD || log->error != 0 ||
			(one->error == 0 && !one->is_found && may_be_full))
			continue;
		su->n_settled++;
		may_be_full |= one->is_found;
		if (!log->is_remote && may_be_remote(cl, one)) {
			log->is_remote = true;
			continue;
		}
		bool is_empty = one->error == ERROR_OUT_OF_RANGE && !log->is_remote;

		if (one->error != 0 && !is_empty) {
			log->error = one->error;
			continue;
		}
		if (one->error == 0 && !one->is_found) {
			log->failure = "it has records, but returns none";
			continue;
		}
		log->batch = one->is_found ? BATCH_FOUND : BATCH_NONE;
		log->epoch = one->epoch;
		log->high_watermark = one->high_watermark <= log->end ? one->high_watermark : -1;
		log->newest.ms = larger(one->newest, 0);
	}
}

static void take_producers(
	struct offline_survey *su, int32_t broker, const struct traffic_answer *an)
{
	for (uint32_t i = 0; i < an->n_producers; i++) {
		const struct reported_producer *one = &an->producers[i];
		struct replica_log *log =
			log_on(surveyed_find(su, one->topic, one->partition), broker);

		if (log && one->error == 0)
			log->n_transactions =
				one->marker.producer_id < 0 ? 0 : log->n_transactions + 1;
	}
}

static void take_failure(struct offline_survey *su, const struct event *ev)
{
	const char *why = arena_strdup(su->ar, ev->why);

	for (size_t i = 0; i < su->n; i++) {
		struct replica_log *log = log_on(&su->v[i], ev->id);

		if (log && log->batch == BATCH_UNREAD)
			log->failure = why;
	}
}

void offline_take(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	struct traffic *tr = cl->traffic;

	if (!tr->next_offline)
		tr->next_offline = survey_new(cl, ev->seen_wall);
	if (ev->why && an->kind != TRAFFIC_PRODUCERS)
		take_failure(tr->next_offline, ev);
	for (uint32_t i = 0; i < an->offsets.n; i++)
		take_end(cl, ev->id, &an->offsets.v[i]);
	take_batches(cl, ev->id, an);
	take_producers(tr->next_offline, ev->id, an);
}

void offline_publish(struct traffic *tr)
{
	if (tr->offline) {
		arena_free(&tr->offline->ar);
		mem_free(&tr->offline->v);
		mem_free(&tr->offline);
	}
	tr->offline = tr->next_offline;
	tr->next_offline = NULL;
}

/* ---- the return of a broker ---- */

int32_t partition_last_leader(const struct partition *pt)
{
	struct ids last = { pt->isr, pt->n_isr };

	if (last.n == 0 && pt->eligible)
		last = pt->eligible->last_known;
	if (last.n != 1 || !ids_has(pt->ids, pt->n_replicas, last.v[0]))
		return BROKER_NONE;
	return last.v[0];
}

bool partition_has_lost_eligible(const struct partition *pt)
{
	return pt->eligible && pt->eligible->is_known && health_candidates(pt).n == 0;
}

static bool is_eligible(const struct partition *pt, int32_t id)
{
	return pt->eligible && ids_has(pt->eligible->replicas.v, pt->eligible->replicas.n, id);
}

/* The highest high watermark that kafops knows of. */
static int64_t reached_offset(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	const struct surveyed_partition *sp = published(cl, tp, pt);
	const struct partition_log *log = traffic_log(cl->traffic, tp->name, pt->id);
	int64_t reached = 0;

	for (size_t i = 0; sp && i < sp->n_logs; i++)
		reached = larger(reached, sp->logs[i].high_watermark);
	if (log && log->n_samples > 0)
		reached = larger(reached, log->samples[log->n_samples - 1].offset);
	return reached;
}

/*
 * An eligible replica has all records below the high watermark, which stands while the ISR is too
 * small. What the last leader accepted with acks=1 in that time is above it. -1: unknown.
 */
static int64_t most_cut(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	const struct replica_log *log = log_on(published(cl, tp, pt), partition_last_leader(pt));

	if (!log || log->end < 0)
		return -1;
	if (log->batch == BATCH_NONE)
		return 0;
	return larger(log->end - reached_offset(cl, tp, pt), 0);
}

static void add_risk(struct start_risk *risk, const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, int32_t broker)
{
	int32_t last = partition_last_leader(pt);

	risk->n_stranded += partition_has_lost_eligible(pt);
	if (last == BROKER_NONE || last == broker)
		return;
	bool is_back = is_live(cl, tp, pt, last);
	bool would_lead = is_eligible(pt, broker) || cluster_elects_uncleanly(cl, tp, pt);

	if (!would_lead || (is_back && most_cut(cl, tp, pt) == 0))
		return;
	if (risk->n_cut == 0 || (risk->is_back && !is_back)) {
		risk->last_leader = last;
		risk->is_back = is_back;
	}
	risk->n_cut++;
}

static struct start_risk own_risk(const struct cluster *cl, int32_t broker)
{
	struct start_risk risk = { .last_leader = BROKER_NONE };

	for (size_t i = 0; topic_count(&cl->totals, PT_OFFLINE) > 0 && i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (topic_count(&tp->counts, PT_OFFLINE) == 0)
			continue;
		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
			if ((pt->flags & PT_OFFLINE) && ids_has(pt->ids, pt->n_replicas, broker) &&
				!is_live(cl, tp, pt, broker))
				add_risk(&risk, cl, tp, pt, broker);
	}
	return risk;
}

struct start_risk start_risk_of(const struct cluster *cl, int32_t broker)
{
	struct start_risk risk = own_risk(cl, broker), next = risk;

	for (int i = 0; i < CIRCLE_MAX && next.n_cut > 0 && !next.is_back && !risk.is_mutual; i++) {
		next = own_risk(cl, next.last_leader);
		risk.is_mutual = next.last_leader == broker;
	}
	return risk;
}

/* ---- the choice ---- */

static const char *failure_of(
	const struct cluster *cl, const struct replica_log *log, struct arena *ar)
{
	const struct traffic_broker *br = traffic_broker_find(cl->traffic, log->broker);

	if (log->error == ERROR_TOPIC_FORBIDDEN)
		return log->end < 0 ? "this login needs DESCRIBE on the topic"
				    : "this login needs READ on the topic";
	if (log->error != 0)
		return arena_printf(ar, "it answers with error %d", log->error);
	if (log->failure || (br && br->failure))
		return log->failure ? log->failure : br->failure;
	return "not queried yet";
}

/* Retention has emptied a log without a batch. It counts as the newest of the shorter logs. */
static int32_t rank_epoch(const struct rescue_option *op, const struct replica_log *log)
{
	int32_t epoch = log->epoch;

	for (size_t i = 0; log->batch == BATCH_NONE && i < op->n_candidates; i++)
		if (op->candidates[i].end <= log->end && op->candidates[i].epoch > epoch)
			epoch = op->candidates[i].epoch;
	return epoch;
}

/* A longer log of an older epoch has records that a later leader has discarded. */
static bool is_better(
	const struct rescue_option *op, const struct replica_log *a, const struct replica_log *b)
{
	int32_t of_a = rank_epoch(op, a), of_b = rank_epoch(op, b);

	return of_a != of_b ? of_a > of_b : a->end > b->end;
}

/* Equal replicas keep the order of the list, so that Kafka's choice stays. */
static void rank(struct rescue_option *op)
{
	struct replica_log *v = op->candidates;

	for (size_t i = 1; i < op->n_candidates; i++)
		for (size_t k = i; k > 0 && is_better(op, &v[k], &v[k - 1]); k--) {
			struct replica_log better = v[k];

			v[k] = v[k - 1];
			v[k - 1] = better;
		}
}

static void find_replicas(struct rescue_option *op, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt)
{
	const struct surveyed_partition *sp = published(cl, tp, pt);
	struct ids may_lead = health_candidates(pt);

	for (size_t i = 0; i < pt->n_replicas; i++) {
		int32_t id = pt->ids[i];
		const struct replica_log *log = log_on(sp, id);

		if (is_live(cl, tp, pt, id) && !(log && log->error == ERROR_STORAGE))
			op->candidates[op->n_candidates++] = log ? *log : unread_log(id);
		else if (may_lead.n == 0 || ids_has(may_lead.v, may_lead.n, id) ||
			id == partition_last_leader(pt))
			op->waiting_for.v[op->waiting_for.n++] = id;
		else if (cluster_broker_alive(cl, id) != KNOW_ABSENT)
			op->has_failed_disk = true;
		else
			op->stopped_copies.v[op->stopped_copies.n++] = id;
	}
}

bool remote_metadata_is_offline(const struct cluster *cl)
{
	const struct topic *tp = cluster_topic_find(cl, REMOTE_METADATA_TOPIC);

	return tp && topic_count(&tp->counts, PT_OFFLINE) > 0;
}

static const char metadata_advice[] =
	" Kafka needs that topic to find the replica's last records in remote storage. Start that "
	"topic's brokers, or else see its loss with kafops rescue --topic " REMOTE_METADATA_TOPIC
	". After that rescue, " REMOTE_METADATA_PRICE;

#define CHOICE_BY_HAND \
	"To choose by hand, find the highest epoch in the replicas' leader-epoch-checkpoint " \
	"files, and then the longest log. Stop the other brokers, and rescue again."

static const char remote_advice[] =
	" Its last records are in remote storage, so check that storage. " CHOICE_BY_HAND;

/* ConsumerTask waits so long after it has failed to get the topic's offsets. */
static const char loading_advice[] =
	" After an outage of that topic, Kafka tries again only every 5 minutes. Wait, and then "
	"repeat the rescue. " CHOICE_BY_HAND;

static const char *why_uncompared(
	const struct cluster *cl, const struct replica_log *log, struct arena *ar)
{
	const char *failure = failure_of(cl, log, ar);
	const char *advice = log->is_remote ? remote_advice : "";
	bool lacks_metadata = log->is_remote && log->error == REPLICA_NOT_AVAILABLE;
	bool may_lack_metadata = log->is_remote && log->error != ERROR_TOPIC_FORBIDDEN;

	if (may_lack_metadata && remote_metadata_is_offline(cl)) {
		failure = REMOTE_METADATA_TOPIC " is offline";
		advice = metadata_advice;
	} else if (lacks_metadata) {
		failure = "the broker hasn't loaded " REMOTE_METADATA_TOPIC " yet";
		advice = loading_advice;
	}
	return arena_printf(
		ar, "Can't compare the replica on broker %d: %s.%s", log->broker, failure, advice);
}

static void find_obstacle(struct rescue_option *op, const struct cluster *cl,
	const struct partition *pt, struct arena *ar)
{
	struct ids may_lead = health_candidates(pt);
	int32_t hidden = health_hidden_leader(cl, pt);

	if (hidden != BROKER_NONE) {
		op->waiting_for.n = 0;
		op->obstacle = RESCUE_UNREAD;
		op->why = arena_printf(ar,
			"Broker %d runs and is in sync, so nothing is lost. It only lacks the "
			"listener that kafops uses.",
			hidden);
		return;
	}
	for (size_t i = 0; i < op->n_candidates; i++) {
		const struct replica_log *log = &op->candidates[i];

		if (ids_has(may_lead.v, may_lead.n, log->broker)) {
			op->obstacle = RESCUE_ELECTING;
			op->why = arena_printf(ar,
				"Broker %d is up and can lead without a rescue. If the controller "
				"doesn't elect it soon, check the controller.",
				log->broker);
			return;
		}
		if (log->end < 0 || (log->batch == BATCH_UNREAD && op->n_candidates > 1)) {
			op->obstacle = RESCUE_UNREAD;
			op->why = why_uncompared(cl, log, ar);
		}
	}
	if (!(pt->flags & PT_NO_LEADER)) {
		op->obstacle = RESCUE_ELECTING;
		op->why = "The controller hasn't handled the leader's loss yet. If this lasts, "
			  "check the controller.";
	} else if (pt->flags & PT_NO_STATE) {
		op->obstacle = RESCUE_NEVER_LED;
		op->why = "The partition never had a leader, so it has no records. Start one of "
			  "its brokers, or recreate the topic.";
	}
}

/* A broker that returns after a crash is no longer eligible. */
static void find_returned(struct rescue_option *op, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt)
{
	if (op->obstacle == RESCUE_ELECTING || op->waiting_for.n == 0)
		return;
	for (size_t i = 0; i < op->n_candidates; i++)
		if (op->candidates[i].broker == partition_last_leader(pt)) {
			op->returned = op->candidates[i].broker;
			op->cut = most_cut(cl, tp, pt);
		}
}

/* In a compacted topic, an offset may have no record any more. */
static int64_t least_loss(const struct rescue_option *op, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt)
{
	const struct partition_log *log = traffic_log(cl->traffic, tp->name, pt->id);
	const struct broker *br = NULL;
	int64_t reached = reached_offset(cl, tp, pt), kept = op->end;

	for (size_t i = 0; !br && i < cl->n_brokers; i++)
		br = cl->brokers[i]->up ? cl->brokers[i] : NULL;
	if (!br || !fact_is_known(&tp->config_fact) ||
		!str_same(topic_log_setting(tp, br, "log.cleanup.policy"), "delete"))
		return -1;
	if (log && log->n_samples > 0)
		kept = larger(kept, log->last_start);
	return reached > kept ? reached - kept : -1;
}

struct rescue_option rescue_option_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct arena *ar)
{
	size_t room = pt->n_replicas + 1u;
	struct rescue_option op = { .waiting_for.v = arena_alloc(ar, room * sizeof(int32_t)),
		.stopped_copies.v = arena_alloc(ar, room * sizeof(int32_t)),
		.candidates = arena_alloc(ar, room * sizeof(*op.candidates)),
		.has_lost_eligible = partition_has_lost_eligible(pt),
		.remote_data = topic_remote_data(cl, tp),
		.returned = BROKER_NONE,
		.leader = BROKER_NONE,
		.end = -1,
		.lost = -1 };

	find_replicas(&op, cl, tp, pt);
	op.kafka_choice = op.n_candidates > 0 ? op.candidates[0].broker : BROKER_NONE;
	find_obstacle(&op, cl, pt, ar);
	find_returned(&op, cl, tp, pt);
	rank(&op);
	if (op.obstacle != RESCUE_POSSIBLE)
		return op;
	op.leader = op.n_candidates > 0 ? op.candidates[0].broker : BROKER_NONE;
	op.end = op.n_candidates > 0 ? op.candidates[0].end : 0;
	op.lost = least_loss(&op, cl, tp, pt);
	if (partition_is_moving(pt) && (op.leader != op.kafka_choice || op.n_candidates == 0)) {
		op.obstacle = RESCUE_MOVING;
		op.why = "The partition is being reassigned, and the rescue would replace that "
			 "move. With kafka-reassign-partitions, cancel the move. KRaft refuses "
			 "that: there, put the best replica first in the target, and use "
			 "--execute --additional.";
	}
	return op;
}

bool rescue_keeps_all(const struct rescue_option *op)
{
	bool lacks_replica =
		op->waiting_for.n > 0 || op->stopped_copies.n > 0 || op->has_failed_disk;

	return op->end >= 0 && op->lost <= 0 && !lacks_replica;
}

void rescue_sum_add(struct rescue_sum *sum, const struct rescue_option *op)
{
	wall_ms newest = op->end > 0 ? op->candidates[0].newest : (wall_ms){ 0 };

	sum->n++;
	sum->n_blocked += op->obstacle != RESCUE_POSSIBLE;
	sum->n_recreated += op->obstacle == RESCUE_POSSIBLE && op->n_candidates == 0;
	sum->n_tiered += op->end == 0 && op->remote_data == KNOW_PRESENT;
	sum->n_maybe_tiered += op->end == 0 && op->remote_data == KNOW_UNKNOWN;
	if (rescue_keeps_all(op)) {
		sum->n_whole++;
		return;
	}
	sum->n_emptied += op->end == 0;
	sum->n_losing += op->end != 0 && op->lost > 0;
	sum->n_undated += op->end != 0 && !newest.ms;
	sum->lost += larger(op->lost, 0);
	if (newest.ms && (!sum->kept_until.ms || newest.ms < sum->kept_until.ms))
		sum->kept_until = newest;
}

/* An idle partition loses nothing, so a loss is certain only with a lower bound. */
static void put_shortened(
	struct strbuf *out, const struct rescue_sum *sum, wall_ms now, struct arena *ar)
{
	size_t n = sum->n - sum->n_emptied - sum->n_whole;
	const char *verb = n == 1 ? "loses" : "lose";

	if (n == 0)
		return;
	if (sum->n_losing < n)
		verb = "may lose";
	strbuf_printf(out, "%s %s %s newest records",
		sum->n == 1 ? "The partition" : str_counted(ar, n, "partition"), verb,
		n == 1 ? "its" : "their");
	if (sum->n_undated == 0)
		strbuf_printf(out, "%s all after %s", n == 1 ? ":" : ", at worst",
			UNITS_MOMENT(sum->kept_until, now));
	strbuf_put(out, ". ");
}

/* A leader deletes the segments of epochs that its log lacks (RemoteLogManager). */
static void put_erased(struct strbuf *out, const struct rescue_sum *sum, struct arena *ar)
{
	if (sum->n_tiered > 0)
		strbuf_printf(out, "Kafka will ERASE all remote segments of %s. ",
			str_counted(ar, sum->n_tiered, "tiered partition"));
	if (sum->n_maybe_tiered > 0)
		strbuf_printf(out,
			"remote.storage.enable is unknown for %s. If it is on, Kafka will ERASE "
			"all remote segments there. ",
			str_counted(ar, sum->n_maybe_tiered, "partition"));
	if (sum->n_tiered + sum->n_maybe_tiered > 0)
		strbuf_put(out,
			"Copy them from remote storage before the rescue, because the brokers' "
			"disks may not have these records. ");
}

const char *rescue_price(const struct rescue_sum *sum, wall_ms now, struct arena *ar)
{
	SCOPED_STRBUF(out);

	put_erased(&out, sum, ar);
	if (sum->n_whole == sum->n && out.len == 0)
		return "kafops has compared all replicas, and knows of no loss.";
	if (sum->n_emptied > 0 && sum->n == 1)
		strbuf_put(&out, "The partition starts EMPTY. ");
	else if (sum->n_emptied > 0)
		strbuf_printf(&out, "%s %s EMPTY. ", str_counted(ar, sum->n_emptied, "partition"),
			sum->n_emptied == 1 ? "starts" : "start");
	put_shortened(&out, sum, now, ar);
	if (sum->lost > 0)
		strbuf_printf(&out, "The loss is at least %s.",
			str_counted(ar, (uint64_t)sum->lost, "record"));
	else
		strbuf_put(&out, "The number of lost records is unknown.");
	return strbuf_to_arena(&out, ar);
}

const char *rescue_obstacle_name(enum rescue_obstacle obstacle)
{
	static const char *const names[] = { NULL, "replica-unread", "election-pending",
		"never-led", "reassigning" };

	return names[obstacle];
}

struct next_read group_after_rescue(
	const struct consumer_group *gr, const char *topic, int32_t partition, int64_t end)
{
	const struct group_partition *pa = group_partition_find(gr, topic, partition);
	struct log_range range = { .start = 0, .stable = -1, .end = end };

	if (!pa || !gr->is_current)
		return (struct next_read){ .kind = NEXT_UNKNOWN, .place = COMMIT_MISSING };
	if (pa->log->last_start <= end)
		range.start = larger(pa->log->last_start, 0);
	return next_read_of(pa->offset, range, NULL, READ_UNCOMMITTED);
}

bool group_is_beyond(
	const struct consumer_group *gr, const char *topic, int32_t partition, int64_t end)
{
	return group_after_rescue(gr, topic, partition, end).place == COMMIT_BEYOND_END;
}

const char *rescue_reader_outcomes(bool has_policy, int64_t at_stake, struct arena *ar)
{
	const char *earliest = "gets them";

	if (!has_policy)
		return "A share group may skip new records below its offset.";
	if (at_stake > 0)
		earliest = arena_printf(
			ar, "reads up to %s again", str_counted(ar, (uint64_t)at_stake, "record"));
	return arena_printf(ar,
		"With auto.offset.reset=latest, Java's default, such a group skips new records. "
		"With earliest, it %s. Once the log reaches its offset, it skips records either "
		"way.",
		earliest);
}
