/* SPDX-License-Identifier: Apache-2.0 */
/* kafops transactions: lists the open transactions, or aborts one that is hanging. */
#include "base/typed.h"
#include "batch/change.h"
#include "batch/groups.h"
#include "core/change/abort_transaction.h"

#define FIELDS \
	"topic", "partition", "producer_id", "producer_epoch", "start_offset", "last_write_at", \
		"records_held", "transactional_id", "state", "why"
#define TABLE_FIELDS \
	"topic", "partition=PART", "producer_id=PRODUCER", "start_offset=START", \
		"records_held=HELD", "transactional_id=OWNER", "state"

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;

	if (!opt->aborts && (opt->execute || opt->partitions || opt->value[OPT_START_OFFSET]))
		return err_set(
			err, ERR_USAGE, "--execute, --partition and --start-offset need --abort");
	if (opt->aborts &&
		(!opt->topic_pattern || !opt->partitions ||
			typed_number(opt->partitions, SIZE_MAX) < 0 ||
			!opt->value[OPT_START_OFFSET]))
		return err_set(err, ERR_USAGE,
			"which transaction? Write --topic NAME --partition N --start-offset N");
	if (opt->execute && !opt->accepts_loss)
		return err_set(err, ERR_USAGE,
			"an abort discards the transaction's records, so --execute needs "
			"--accept-data-loss");
	return true;
}

static json_t *item_of(const struct open_transaction *tx)
{
	bool has_producer = tx->marker.producer_id >= 0;
	json_t *item = json_object();

	json_put(item, "topic", json_text(tx->topic));
	json_put(item, "partition", json_integer(tx->partition));
	json_put(item, "producer_id", batch_count(has_producer, tx->marker.producer_id));
	json_put(item, "producer_epoch", batch_count(has_producer, tx->marker.producer_epoch));
	json_put(item, "start_offset", json_integer(tx->start));
	json_put(item, "last_write_at", batch_time(tx->last_write));
	json_put(item, "records_held", json_integer(tx->held));
	json_put(item, "transactional_id", json_text(tx->id));
	json_put(item, "state", json_text(transaction_state_name(tx->state)));
	json_put(item, "why", json_text(tx->why));
	return item;
}

/* ---- the list ---- */

static void warn_unread(struct batch_job *job)
{
	struct partition_log first = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < job->cl->n_topics; i++) {
		const struct topic *tp = job->cl->topics[i];
		bool is_wanted = !tp->deleting && batch_wants_name(job, tp);

		for (size_t k = 0; is_wanted && k < tp->n_parts; k++) {
			const struct partition_log *log =
				traffic_log(job->cl->traffic, tp->name, tp->parts[k].id);

			if ((!log || log->range.stable < 0 || log->range.end < 0) && n++ == 0)
				first = log ? *log
					    : (struct partition_log){ tp->name,
						      .partition = tp->parts[k].id };
		}
	}
	job->is_undecided |= n > 0;
	if (n > 0)
		batch_warn(job, "can't check %s-%d%s: %s", first.topic, first.partition,
			n > 1 ? arena_printf(job->ar, " and %zu more", n - 1) : "",
			log_failure(job->cl, &first));
}

static void list(struct batch_job *job)
{
	const struct open_transaction *all, *hanging = NULL;
	size_t n;

	batch_match_topics(job);
	if (!batch_read_needs(job))
		return;
	all = transactions_open(
		job->cl, job->opt->value[OPT_OLDER_THAN] ? job->opt->older_than : -1, &n, job->ar);
	for (size_t i = 0; i < n; i++) {
		json_t *item = item_of(&all[i]);

		json_put(item, "times_out_at", batch_time(all[i].times_out));
		json_push(job->items, item);
		if (!hanging && all[i].state == TRANSACTION_HANGING)
			hanging = &all[i];
	}
	warn_unread(job);
	if (hanging)
		batch_note(job,
			"To check an abort: kafops transactions%s --abort --topic %s --partition "
			"%d --start-offset %lld",
			batch_connection(job), hanging->topic, hanging->partition,
			(long long)hanging->start);
}

const struct batch_command cmd_transactions = {
	.list = BATCH_TOPICS,
	.nothing = "no transaction is open",
	.fields = (const char *const[]){ FIELDS, "times_out_at", NULL },
	.table_fields = (const char *const[]){ TABLE_FIELDS, "why", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS,
	.needs = NEED_TRANSACTIONS,
	.needs_brokers = true,
	.check_usage = check_usage,
	.run = list,
};

/* ---- the abort ---- */

static const struct open_transaction *find_named(struct batch_job *job)
{
	size_t n;
	const struct open_transaction *all = transactions_open(job->cl, -1, &n, job->ar);

	for (const struct open_transaction *tx = all; tx < all + n; tx++)
		if (str_same(tx->topic, job->opt->topic_pattern) &&
			tx->partition == typed_number(job->opt->partitions, SIZE_MAX) &&
			tx->start == job->opt->start_offset)
			return tx;
	return NULL;
}

static void draft(struct batch_change *bc)
{
	batch_match_topics(bc->job);
	bc->cm = command_new(&command_abort_transaction);
	bc->cm->scope.topic_pattern = bc->job->opt->topic_pattern;
}

static enum select_result select_named(struct batch_change *bc)
{
	const struct open_transaction *tx = find_named(bc->job);

	if (!tx) {
		warn_unread(bc->job);
		batch_fail(bc->job,
			"kafops sees no open transaction that starts at this offset. List them "
			"with kafops transactions");
		return SELECT_FAILED;
	}
	bc->shared = item_of(tx);
	command_add_abort(bc->cm, bc->job->cl, tx);
	return SELECT_DONE;
}

static void explain(struct batch_change *bc)
{
	if (!bc->job->opt->execute && change_is_open(bc->op->change))
		batch_warn(bc->job, "%s", bc->op->change->findings.words.warning);
}

static void note_stable_offset(struct batch_change *bc)
{
	if (command_totals(bc->cm).n[ITEM_DONE] == 0 || bc->op->unconfirmed)
		return;
	long long stable = abort_stable_offset(bc->cm->items, bc->job->cl);

	if (stable < bc->cm->items->start_offset)
		batch_warn(bc->job, "An older transaction still holds readers back at offset %lld.",
			stable);
	else
		batch_note(bc->job, "The stable offset has moved to %lld.", stable);
}

static const struct batch_change_form form = { &command_abort_transaction, "would-abort", "aborted",
	.not_needed = "not-needed", .more_options = " --accept-data-loss", .draft = draft,
	.select = select_named, .explain = explain, .conclude = note_stable_offset };

const struct batch_command cmd_abort_transaction = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ FIELDS, "action", "error", "journal_id", NULL },
	.table_fields = (const char *const[]){ TABLE_FIELDS, "action", "error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.act = batch_change,
};
