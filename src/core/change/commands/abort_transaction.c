/* SPDX-License-Identifier: Apache-2.0 */
/* Aborts a hanging transaction. The marker names no offset: it ends what the producer has open. */
#include "core/change/abort_transaction.h"

#include "core/change/check.h"
#include "core/needs/need.h"

void command_add_abort(
	struct command *cm, const struct cluster *cl, const struct open_transaction *tx)
{
	struct command_item it = command_item_of(
		cm, cl, (struct replica_name){ tx->topic, tx->partition, BROKER_NONE });

	it.marker = tx->marker;
	it.start_offset = tx->start;
	it.detail = it.before = arena_printf(cm->text, "producer %lld from offset %lld",
		(long long)tx->marker.producer_id, (long long)tx->start);
	command_append(cm, cl, &it);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	size_t n;
	const struct open_transaction *all = transactions_open(cl, -1, &n, ar);

	for (const struct open_transaction *tx = all; tx < all + n; tx++) {
		if (!str_same(tx->topic, it->topic) || tx->partition != it->partition ||
			tx->marker.producer_id != it->marker.producer_id)
			continue;
		if (tx->state == TRANSACTION_HANGING)
			return obstacle_of_partition(it, tp);
		return obstacle_new(transaction_state_name(tx->state),
			arena_printf(ar,
				"kafops aborts only a hanging transaction. This one is %s: %s.",
				tx->state == TRANSACTION_OPEN ? "open" : "not known to hang",
				tx->why));
	}
	return obstacle_new("ended", "The transaction has ended.");
}

static void route(const struct command_item *it, const struct cluster *cl, struct request *rq)
{
	const struct partition *pt = cluster_partition_find(cl, it->topic, it->partition);

	rq->broker = pt ? pt->leader : BROKER_NONE;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){ "Abort a transaction",
		arena_printf(ar, "abort %s", command_names(ar, cm)),
		"WriteTxnMarkers (abort) to the leader",
		.warning = "Readers with read_committed will never get its records, even if its "
			   "producer has committed it." };
}

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	need_add(list,
		(struct need){
			.facts = NEED_TRANSACTIONS, .topic_pattern = cm->scope.topic_pattern });
}

int64_t abort_stable_offset(const struct command_item *it, const struct cluster *cl)
{
	const struct partition_log *log = traffic_log(cl->traffic, it->topic, it->partition);

	return log && log->range.end >= 0 ? log->range.stable : -1;
}

/* The stable offset moves when the marker is replicated, unless an older transaction holds it. */
static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	struct arena *ar = arena_new(0);
	size_t n;
	const struct open_transaction *all = transactions_open(cl, -1, &n, ar);
	int64_t stable = abort_stable_offset(it, cl);
	bool is_open = false;

	for (size_t i = 0; i < n; i++)
		if (str_same(all[i].topic, it->topic) && all[i].partition == it->partition)
			is_open |= all[i].start == it->start_offset;
	arena_free(&ar);
	return !is_open && stable >= 0 && stable != it->start_offset;
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return "The leader accepted the abort, but the stable offset hasn't moved. See kafops "
	       "transactions.";
}

const struct command_ops command_abort_transaction = {
	.name = "abort-transaction",
	.danger = DANGER_DESTROYS,
	.api = REQUEST_ABORT_TRANSACTION,
	.group = 1,
	.is_local = true,
	.apply_ms = 10000,
	.view = "transactions",
	.noun = "transaction",
	.done = "aborted",
	.needs = needs,
	.check = check_obstacles,
	.words = words,
	.obstacle = obstacle,
	.route = route,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
