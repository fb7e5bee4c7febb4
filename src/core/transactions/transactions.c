/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds open transactions, and proves that one is hanging. An abort of a transaction that is only
 * open loses records without any error, and its age proves nothing, because the producer chooses
 * the timestamps. So the proof has three parts:
 *
 *   - The leader shows the same transaction before and after the coordinators have answered.
 *   - Each partition of TRANSACTIONS_TOPIC has the same loaded coordinator around the list.
 *   - This login may describe every id, because a list leaves out the others silently.
 */
#include "core/transactions/transactions.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"

#define PROBE_ID "__kafops.is-loaded-"
#define ANY_SUFFIX ".kafops-may-see"

/* The ends come first, or each new record would look like an open transaction. */
enum {
	STAGE_ENDS,
	STAGE_STABLE_ENDS,
	STAGE_PRODUCERS,
	STAGE_ACLS,
	STAGE_PROBES,
	STAGE_LIST,
	STAGE_IDS,
	STAGE_AGAIN
};

struct held_partition {
	int16_t error;
	uint32_t n_answers;
	struct held_by {
		struct reported_producer producer;
		uint32_t n_seen;
	} *v;
	size_t n;
};

/* `ar` owns the values of the maps, and the texts. */
struct transaction_survey {
	struct arena *ar;
	struct map *held;   /* by "topic:partition" */
	struct map *listed; /* by producer id: the struct listed_producer */
	struct map *acls;   /* the names of ACLs on transactional ids, as a set */
	struct map *loaded; /* by probe and broker: the number of answers, in a uint32_t */
	bool has_acls;
	const char *no_producers; /* why DescribeProducers failed */
	const char *doubt;        /* why a list may lack a producer */
};

struct listed_producer {
	int32_t coordinator;
	bool is_described;
	struct reported_transaction transaction;
};

static const char *pair_key(char key[ZNODE_NAME_MAX], const char *name, int32_t number)
{
	str_printf(key, ZNODE_NAME_MAX, "%s:%d", name, number);
	return key;
}

#define PAIR_KEY(name, number) pair_key((char[ZNODE_NAME_MAX]){ 0 }, name, number)
#define PRODUCER_KEY(id) UNITS_COUNT(id)

static bool is_held(const struct log_range *range)
{
	return range->stable >= 0 && range->stable < range->end;
}

/* ---- steps ---- */

static int32_t any_broker(const struct next_step *ns)
{
	for (size_t i = 0; i < ns->tr->n_brokers; i++)
		if (!ns->tr->brokers[i].is_unreachable)
			return ns->tr->brokers[i].id;
	for (size_t i = 0; i < ns->cl->n_brokers; i++)
		if (ns->cl->brokers[i]->up && !traffic_broker_find(ns->tr, ns->cl->brokers[i]->id))
			return ns->cl->brokers[i]->id;
	return BROKER_NONE;
}

static void query_partitions(struct next_step *ns, const struct topic *tp, int stage)
{
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		struct traffic_subject subject = { live_leader(pt), TRAFFIC_PRODUCERS,
			.name = tp->name, .partition = pt->id };
		const struct partition_log *log = traffic_log(ns->tr, tp->name, pt->id);

		if (stage < STAGE_PRODUCERS)
			subject.kind = stage == STAGE_ENDS ? TRAFFIC_ENDS : TRAFFIC_STABLE_ENDS;
		if (stage < STAGE_PRODUCERS || (log && is_held(&log->incoming)))
			step_add(ns, subject);
	}
}

static void query_id(struct next_step *ns, int32_t broker, const char *id)
{
	step_add(ns, (struct traffic_subject){ broker, TRAFFIC_TRANSACTIONS, .name = id });
}

/* One id for each partition of TRANSACTIONS_TOPIC. Only its loaded coordinator says "not found". */
static void query_coordinators(struct next_step *ns)
{
	const struct topic *tp = cluster_topic_find(ns->cl, TRANSACTIONS_TOPIC);
	size_t n = tp ? tp->n_parts : 0;
	bool *has_probe = mem_array(n + 1, sizeof(*has_probe));

	for (size_t i = 0, n_probes = 0; n_probes < n && i < 100 * n; i++) {
		const char *id = arena_printf(ns->step->ar, PROBE_ID "%zu", i);
		const struct partition *pt = coordinating_partition(tp, id);

		if (!pt || has_probe[pt - tp->parts])
			continue;
		has_probe[pt - tp->parts] = true;
		n_probes++;
		query_id(ns, live_leader(pt), id);
	}
	mem_free(&has_probe);
}

/* Any id matches the same ACLs as one of these: an ACL's name, a longer name, or an unused name. */
static void query_rights(struct next_step *ns, const struct transaction_survey *su)
{
	const char *name;

	query_id(ns, any_broker(ns), ANY_SUFFIX);
	for (struct map_iter it = map_iter(su->acls); map_next(&it, &name, NULL);) {
		query_id(ns, any_broker(ns), name);
		/* KRaft's authorizer doesn't match the wildcard with a name that begins with it. */
		if (!str_same(name, "*"))
			query_id(ns, any_broker(ns),
				arena_printf(ns->step->ar, "%s" ANY_SUFFIX, name));
	}
}

static void query_list(struct next_step *ns, const struct held_partition *held)
{
	for (size_t i = 0; i < held->n; i++)
		for (size_t k = 0; k < ns->cl->n_brokers; k++)
			if (ns->cl->brokers[k]->up)
				step_add(ns,
					(struct traffic_subject){ ns->cl->brokers[k]->id,
						TRAFFIC_LIST_TRANSACTIONS, .name = "",
						.number = held->v[i].producer.marker.producer_id });
}

static void query_proof(struct next_step *ns, const struct transaction_survey *su, int stage)
{
	struct map_iter it = map_iter(stage == STAGE_LIST ? su->held : su->listed);
	void *value;

	if (stage == STAGE_ACLS) {
		step_add(ns, (struct traffic_subject){ any_broker(ns), TRAFFIC_ACLS, .name = "" });
		/* The error tells a hidden topic from one that doesn't exist. */
		if (!cluster_topic_find(ns->cl, TRANSACTIONS_TOPIC))
			step_add(ns,
				(struct traffic_subject){
					any_broker(ns), TRAFFIC_ENDS, .name = TRANSACTIONS_TOPIC });
	}
	if (stage == STAGE_PROBES)
		query_rights(ns, su);
	if (stage == STAGE_PROBES || stage == STAGE_IDS)
		query_coordinators(ns);
	while (stage == STAGE_LIST && map_next(&it, NULL, &value))
		query_list(ns, value);
	while (stage == STAGE_IDS && map_next(&it, NULL, &value)) {
		const struct listed_producer *listed = value;

		query_id(ns, listed->coordinator, listed->transaction.id);
	}
}

bool query_transactions(struct next_step *ns, int stage)
{
	if (stage > STAGE_AGAIN || (stage > STAGE_PRODUCERS && !ns->tr->next_transactions))
		return false;
	if (stage > STAGE_PRODUCERS && stage < STAGE_AGAIN) {
		query_proof(ns, ns->tr->next_transactions, stage);
		return true;
	}
	for (size_t i = 0; i < ns->cl->n_topics; i++)
		if (step_surveys(ns, NEED_TRANSACTIONS, ns->cl->topics[i]))
			query_partitions(ns, ns->cl->topics[i], stage);
	return true;
}

/* ---- answers ---- */

static void *entry_need(struct transaction_survey *su, struct map *mp, const char *key, size_t size)
{
	if (!map_find(mp, key))
		map_set(mp, key, arena_alloc(su->ar, size));
	return map_find(mp, key);
}

static void doubt(struct transaction_survey *su, const char *why)
{
	su->doubt = su->doubt ? su->doubt : why;
}

/* A transaction that begins during the survey is left out. */
static void take_producer(struct held_partition *held, const struct reported_producer *one)
{
	for (struct held_by *by = held->v; held->n_answers > 1 && by < held->v + held->n; by++)
		if (by->producer.marker.producer_id == one->marker.producer_id &&
			by->producer.start == one->start)
			*by = (struct held_by){ *one, by->n_seen + 1 };
	if (held->n_answers == 1) {
		array_insert(held->v, held->n, held->n);
		held->v[held->n - 1] = (struct held_by){ *one, 1 };
	}
}

static void take_producers(struct transaction_survey *su, const struct traffic_answer *an)
{
	struct held_partition *held = NULL;

	for (uint32_t i = 0; i < an->n_producers; i++) {
		const struct reported_producer *one = &an->producers[i];

		if (one->marker.producer_id < 0) {
			held = entry_need(
				su, su->held, PAIR_KEY(one->topic, one->partition), sizeof(*held));
			held->error = one->error;
			held->n_answers += one->error == 0;
		} else if (held && held->error == 0) {
			take_producer(held, one);
		}
	}
}

static void take_acls(struct transaction_survey *su, const struct traffic_answer *an)
{
	su->has_acls = an->error == 0 || an->error == ERROR_NO_AUTHORIZER;
	if (!su->has_acls)
		doubt(su,
			an->error == ERROR_CLUSTER_FORBIDDEN
				? "this login needs DESCRIBE on the cluster, to read the ACLs"
				: "the brokers don't list their ACLs");
	for (uint32_t i = 0; i < an->n_transactions; i++)
		map_set(su->acls, an->transactions[i].id, su);
}

static void take_listed(
	struct transaction_survey *su, int32_t broker, const struct traffic_answer *an)
{
	if (an->error != 0)
		doubt(su, arena_printf(su->ar, "the coordinator on broker %d isn't ready", broker));
	for (uint32_t i = 0; i < an->n_transactions; i++) {
		const struct reported_transaction *one = &an->transactions[i];
		struct listed_producer *listed =
			entry_need(su, su->listed, PRODUCER_KEY(one->producer_id), sizeof(*listed));

		*listed = (struct listed_producer){ broker,
			.transaction.id = arena_strdup(su->ar, one->id) };
	}
}

static void take_described(
	struct transaction_survey *su, int32_t broker, const struct reported_transaction *one)
{
	struct listed_producer *listed = map_find(su->listed, PRODUCER_KEY(one->producer_id));

	if (one->error == ERROR_ID_FORBIDDEN)
		doubt(su, "this login may not describe all transactional ids");
	if (one->error == ERROR_UNKNOWN_ID && str_starts(one->id, PROBE_ID))
		++*(uint32_t *)entry_need(
			su, su->loaded, PAIR_KEY(one->id, broker), sizeof(uint32_t));
	if (one->error != 0 || !listed || !str_same(listed->transaction.id, one->id))
		return;
	struct reported_transaction *copy = &listed->transaction;

	listed->is_described = true;
	copy->timeout_ms = one->timeout_ms;
	copy->started = one->started;
	copy->partitions.n = one->partitions.n;
	copy->partitions.v =
		arena_alloc(su->ar, (one->partitions.n + 1) * sizeof(*copy->partitions.v));
	for (uint32_t i = 0; i < one->partitions.n; i++)
		copy->partitions.v[i] =
			(struct reported_offset){ arena_strdup(su->ar, one->partitions.v[i].topic),
				.partition = one->partitions.v[i].partition };
}

void transactions_take(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	struct transaction_survey *su = cl->traffic->next_transactions;

	if (!su)
		su = cl->traffic->next_transactions =
			mem_dup(&(struct transaction_survey){ arena_new(0), map_new(), map_new(),
					map_new(), .loaded = map_new() },
				sizeof(*su));
	if (ev->why && an->kind == TRAFFIC_PRODUCERS)
		su->no_producers = arena_printf(su->ar, "broker %d: %s", ev->id, ev->why);
	else if (ev->why)
		doubt(su, arena_printf(su->ar, "broker %d: %s", ev->id, ev->why));
	else if (an->kind == TRAFFIC_PRODUCERS)
		take_producers(su, an);
	else if (an->kind == TRAFFIC_ACLS)
		take_acls(su, an);
	else if (an->kind == TRAFFIC_LIST_TRANSACTIONS)
		take_listed(su, ev->id, an);
	for (uint32_t i = 0; an->kind == TRAFFIC_TRANSACTIONS && i < an->n_transactions; i++)
		take_described(su, ev->id, &an->transactions[i]);
}

static void held_fini(void *held)
{
	mem_free(&((struct held_partition *)held)->v);
}

void transactions_publish(struct traffic *tr)
{
	struct transaction_survey *su = tr->transactions;

	tr->transactions = tr->next_transactions;
	tr->next_transactions = NULL;
	if (!su)
		return;
	map_free(&su->held, held_fini);
	map_free(&su->listed, NULL);
	map_free(&su->acls, NULL);
	map_free(&su->loaded, NULL);
	arena_free(&su->ar);
	mem_free(&su);
}

/* ---- verdicts ---- */

struct transaction_list {
	const struct cluster *cl;
	const struct transaction_survey *su;
	struct arena *ar;
	dur_ms silence;
	const char *doubt;
	struct open_transaction *v;
	size_t n, cap;
};

/* Why the coordinators' lists may lack a producer that they know. NULL: they don't. */
static const char *find_doubt(const struct cluster *cl, const struct transaction_survey *su)
{
	const struct topic *tp = cluster_topic_find(cl, TRANSACTIONS_TOPIC);
	const struct partition_log *log = traffic_log(cl->traffic, TRANSACTIONS_TOPIC, 0);
	size_t n_loaded = 0;
	void *value;

	if (su->doubt || !su->has_acls)
		return su->doubt ? su->doubt : "no broker has listed its ACLs";
	if (!tp)
		return log && log->error == ERROR_UNKNOWN_PARTITION
			? NULL
			: "this login needs DESCRIBE on " TRANSACTIONS_TOPIC;
	for (struct map_iter it = map_iter(su->loaded); map_next(&it, NULL, &value);)
		n_loaded += *(uint32_t *)value == 2;
	return n_loaded > 0 && n_loaded == tp->n_parts ? NULL : "a coordinator is down or loading";
}

static bool has_partition(const struct listed_producer *listed, const struct open_transaction *tx)
{
	const struct reported_offsets *parts = &listed->transaction.partitions;

	for (uint32_t i = 0; i < parts->n; i++)
		if (parts->v[i].partition == tx->partition &&
			str_same(parts->v[i].topic, tx->topic))
			return true;
	return false;
}

/* `proof` says why no coordinator will end it. */
static void judge_age(
	const struct transaction_list *tl, struct open_transaction *tx, const char *proof)
{
	dur_ms silent = tl->cl->traffic->seen.ms - tx->last_write.ms;

	if (tl->silence < 0) {
		tx->why = arena_printf(
			tl->ar, "%s, but transaction.max.timeout.ms is unknown", proof);
	} else if (!tx->last_write.ms)
		tx->why = arena_printf(tl->ar, "%s, but its last record has no timestamp", proof);
	else if (silent <= tl->silence) {
		tx->why = arena_printf(tl->ar, "%s, but its last record isn't %s old yet", proof,
			UNITS_DUR(tl->silence));
	} else {
		tx->state = TRANSACTION_HANGING;
		tx->why = arena_printf(tl->ar, "%s, and it is %s old", proof, UNITS_DUR(silent));
	}
}

static void judge_open(const struct transaction_list *tl, struct open_transaction *tx,
	const struct reported_transaction *reported)
{
	dur_ms timeout = larger(reported->timeout_ms, 0);
	bool has_start = reported->started > 0 && reported->started < INT64_MAX - timeout;

	tx->state = TRANSACTION_OPEN;
	if (!has_start) {
		tx->why = arena_printf(tl->ar, "its coordinator knows it, and has a timeout of %s",
			UNITS_DUR(timeout));
		return;
	}
	tx->times_out.ms = reported->started + timeout;
	dur_ms left = tx->times_out.ms - tl->cl->traffic->seen.ms;

	if (left > 0)
		tx->why = arena_printf(tl->ar, "it times out in %s, after a timeout of %s",
			UNITS_DUR(left), UNITS_DUR(timeout));
	else
		tx->why = arena_printf(tl->ar,
			"a timeout of %s ended %s ago, so its coordinator should abort it",
			UNITS_DUR(timeout), UNITS_DUR(-left));
}

static void judge(
	const struct transaction_list *tl, struct open_transaction *tx, const struct held_by *by)
{
	const struct listed_producer *listed =
		map_find(tl->su->listed, PRODUCER_KEY(tx->marker.producer_id));

	tx->id = listed ? listed->transaction.id : NULL;
	if (listed && has_partition(listed, tx)) {
		judge_open(tl, tx, &listed->transaction);
	} else if (listed && !listed->is_described) {
		tx->why = "its coordinator didn't describe it";
	} else if (!listed && tl->doubt) {
		tx->why = arena_printf(tl->ar, "it may be open: %s", tl->doubt);
	} else if (by->n_seen < 2) {
		tx->why = "the leader didn't answer a second time";
	} else {
		judge_age(tl, tx,
			listed ? "the coordinator's transaction lacks this partition"
			       : "no coordinator knows the producer");
	}
}

static int start_cmp(const void *a, const void *b)
{
	const struct open_transaction *x = a, *y = b;

	return (x->start > y->start) - (x->start < y->start);
}

static void add_partition(struct transaction_list *tl, const struct partition_log *log)
{
	const struct held_partition *held =
		map_find(tl->su->held, PAIR_KEY(log->topic, log->partition));
	struct open_transaction tx = { log->topic, log->partition, .marker = { -1, -1, -1 },
		.start = log->range.stable, .held = log->range.end - log->range.stable };
	size_t first = tl->n;

	if (!held || held->n_answers == 0) {
		tx.why = held && held->error == ERROR_TOPIC_FORBIDDEN
			? "this login needs READ on the topic, to see its producers"
			: arena_printf(tl->ar, "its producer is unknown: %s",
				  tl->su->no_producers ? tl->su->no_producers
						       : "the leader is changing");
		*array_push(tl->v, tl->n, tl->cap) = tx;
		return;
	}
	for (const struct held_by *by = held->v; by && by < held->v + held->n; by++) {
		struct open_transaction one = tx;

		if (by->n_seen < held->n_answers) /* it has ended */
			continue;
		one.marker = by->producer.marker;
		one.start = by->producer.start;
		one.last_write.ms = larger(by->producer.last_write, 0);
		judge(tl, &one, by);
		*array_push(tl->v, tl->n, tl->cap) = one;
	}
	if (tl->n > first)
		qsort(tl->v + first, tl->n - first, sizeof(*tl->v), start_cmp);
}

struct open_transaction *transactions_open(
	const struct cluster *cl, dur_ms silence, size_t *n, struct arena *ar)
{
	const struct transaction_survey *su = cl->traffic->transactions;
	struct transaction_list tl = { cl, su, ar,
		silence >= 0 ? silence : transactions_longest(cl),
		.doubt = su ? find_doubt(cl, su) : NULL };

	for (size_t i = 0; su && i < cl->n_topics; i++) {
		const struct topic_logs *logs = map_find(cl->traffic->logs, cl->topics[i]->name);

		for (size_t k = 0; logs && k < logs->n; k++)
			if (is_held(&logs->v[k]->range))
				add_partition(&tl, logs->v[k]);
	}
	struct open_transaction *all = arena_alloc(ar, (tl.n + 1) * sizeof(*all));

	for (size_t i = 0; i < tl.n; i++)
		all[i] = tl.v[i];
	*n = tl.n;
	mem_free(&tl.v);
	return all;
}

dur_ms transactions_longest(const struct cluster *cl)
{
	int64_t longest = -1, limit;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *text = broker_setting(cl->brokers[i], "transaction.max.timeout.ms");

		if (cl->brokers[i]->up && text && str_to_i64(text, 0, INT32_MAX, &limit))
			longest = larger(longest, limit);
	}
	return longest;
}

const char *transaction_state_name(enum transaction_state state)
{
	static const char *const names[] = { "unknown", "open", "hanging" };

	return names[state];
}
