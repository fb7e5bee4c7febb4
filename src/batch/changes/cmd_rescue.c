/* SPDX-License-Identifier: Apache-2.0 */
/* kafops rescue: shows the price of giving offline partitions a leader, and gives them one. */
#include <string.h>

#include "base/typed.h"
#include "batch/change.h"
#include "core/change/rescue.h"
#include "core/cluster/assignment.h"
#include "core/cluster/tool_command.h"
#include "core/groups/readers.h"
#include "core/pattern/pattern.h"
#include "view/list/field.h"
#include "view/topics/rescue_text.h"

enum { ROWS_MAX = 20 /* of a table that has a row for each partition */, COMMANDS_MAX = 10 };

/* `list` is like "0,4". A member that is no number counts as -1. */
static bool list_has(const char *list, int32_t number)
{
	for (size_t n; list; list = list[n] ? list + n + 1 : NULL) {
		n = strcspn(list, ",");
		if (typed_number(list, n) == number)
			return true;
	}
	return false;
}

static bool check_usage(const struct batch_job *job, struct err *err)
{
	if (list_has(job->opt->partitions, -1))
		return err_set(err, ERR_USAGE, "--partition needs numbers, such as 3 or 0,4");
	if (job->opt->execute && (job->opt->expect_partitions < 0 || !job->opt->accepts_loss))
		return err_set(err, ERR_USAGE,
			"a rescue can lose records, so --execute needs --accept-data-loss and "
			"--expect-partitions N. To see the price and the number, run rescue "
			"without --execute");
	return true;
}

static bool wants(void *ctx, const struct topic *tp, int32_t partition)
{
	struct batch_job *job = ctx;
	const char *only = job->opt->partitions;

	return batch_wants_name(job, tp) && (!only || list_has(only, partition));
}

static bool reads_config(struct batch_job *job, const struct topic *tp)
{
	return topic_count(&tp->counts, PT_OFFLINE) > 0 && batch_wants_name(job, tp);
}

/* ---- items ---- */

static json_t *candidates_json(const struct rescue_option *op)
{
	json_t *list = json_array();

	for (size_t i = 0; i < op->n_candidates; i++) {
		const struct replica_log *log = &op->candidates[i];
		json_t *one = json_object();

		json_put(one, "broker", json_integer(log->broker));
		json_put(one, "end_offset", batch_count(log->end >= 0, log->end));
		json_put(one, "last_epoch", batch_count(log->epoch >= 0, log->epoch));
		json_put(one, "newest_record_at", batch_time(log->newest));
		json_push(list, one);
	}
	return list;
}

/* Null if kafops knows of none, but may have missed one. */
static json_t *groups_json(const struct traffic *tr, const struct command_item *it)
{
	int64_t end = it->rescue->option.end;
	bool is_known = end >= 0 && !traffic_why_incomplete(tr);
	json_t *list = json_array();

	for (size_t i = 0; i < tr->n_groups; i++) {
		is_known &= tr->groups[i]->is_current;
		if (group_is_beyond(tr->groups[i], it->topic, it->partition, end))
			json_push(list, json_text(tr->groups[i]->name));
	}
	if (is_known || json_array_size(list) > 0)
		return list;
	json_decref(list);
	return json_null();
}

static bool is_rescued(const struct command_item *it)
{
	return it->state == ITEM_DONE && it->kafka_error != RESCUE_NOT_NEEDED;
}

static void put_action(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const char *action = json_string_value(json_object_get(out, "action"));

	if (it->state == ITEM_DONE && !is_rescued(it)) {
		action = "not-needed";
	} else if (it->rescue->is_recreation && it->state == ITEM_DONE) {
		action = "recreated";
	} else if (it->rescue->is_recreation && str_same(action, "would-elect")) {
		action = "would-recreate";
	}
	json_put(out, "action", json_text(action));
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const struct rescue_choice *rc = it->rescue;
	const struct rescue_option *op = &rc->option;
	int32_t n_open = op->n_candidates > 0 ? op->candidates[0].n_transactions : 0;
	bool is_recreation = rc->is_recreation || (op->n_candidates == 0 && !rc->begun);

	json_put(
		out, "waiting_for", value_to_json(value_ids(op->waiting_for.v, op->waiting_for.n)));
	json_put(out, "candidates", candidates_json(op));
	json_put(out, "leader", batch_count(rc->leader != BROKER_NONE, rc->leader));
	json_put(out, "kafka_would_elect",
		batch_count(op->kafka_choice != BROKER_NONE, op->kafka_choice));
	json_put(out, "records_lost_at_least", batch_count(op->lost > 0, op->lost));
	json_put(out, "groups_beyond_end", groups_json(bc->job->cl->traffic, it));
	json_put(out, "open_transactions", batch_count(op->end >= 0 && n_open >= 0, n_open));
	json_put(out, "way", json_text(is_recreation ? "recreate" : "elect"));
	json_put(out, "stopped_copies",
		value_to_json(value_ids(op->stopped_copies.v, op->stopped_copies.n)));
	json_put(out, "start_cuts_at_most",
		batch_count(op->returned != BROKER_NONE && op->cut >= 0, op->cut));
	put_action(bc, it, out);
	return true;
}

/* ---- the table ---- */

static json_t *item_at(void *job, size_t at)
{
	return items_get(((struct batch_job *)job)->items, at);
}

static json_t *topic_row(struct batch_job *job, size_t from, size_t *to)
{
	json_t *first = items_get(job->items, from), *row = json_object(), *item;
	json_t *actions = json_object();
	struct ids waiting = { 0 };
	int64_t lost = 0;

	for (*to = from; (item = items_get(job->items, *to)) &&
		json_equal(json_object_get(item, "topic"), json_object_get(first, "topic"));
		++*to) {
		const char *action = json_string_value(json_object_get(item, "action"));
		json_t *brokers = json_object_get(item, "waiting_for");

		json_put(actions, action,
			json_integer(json_integer_value(json_object_get(actions, action)) + 1));
		lost += json_integer_value(json_object_get(item, "records_lost_at_least"));
		for (size_t i = 0; i < json_array_size(brokers); i++)
			ids_add(&waiting, (int32_t)json_integer_value(json_array_get(brokers, i)));
		json_decref(item);
	}
	json_decref(item); /* the first of the next topic */
	ids_sort(&waiting);
	json_put(row, "topic", json_incref(json_object_get(first, "topic")));
	json_put(row, "partitions", json_integer((json_int_t)(*to - from)));
	json_put(row, "waiting_for", value_to_json(value_ids(waiting.v, waiting.n)));
	json_put(row, "records_lost_at_least", batch_count(lost > 0, lost));
	json_put(row, "action", actions);
	ids_fini(&waiting);
	json_decref(first);
	return row;
}

static void summarize(struct batch_job *job)
{
	static const char *const fields[] = { "topic", "partitions", "waiting_for",
		"records_lost_at_least=LOST AT LEAST", "action", NULL };
	json_t *rows = json_array();

	for (size_t at = 0; at < json_array_size(job->items);)
		json_push(rows, topic_row(job, at, &at));
	json_decref(job->items);
	job->items = rows;
	job->table_fields = fields;
	batch_note(job, "To list each partition, add --partitions.");
}

/* ---- advice ---- */

/* A pattern that matches only this topic, for a shell. */
static const char *topic_argument(const char *topic, struct arena *ar)
{
	SCOPED_STRBUF(pattern);
	SCOPED_STRBUF(quoted);

	pattern_add_topic(&pattern, topic);
	strbuf_put_shell(&quoted, pattern.s);
	return strbuf_to_arena(&quoted, ar);
}

static const char *advice_text(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	struct offline_total total = { 0 };

	for (size_t i = 0; i < cm->n_items; i++)
		offline_total_add(&total, &cm->items[i].rescue->option);
	for (size_t i = 0; i < cm->n_left_out; i++)
		offline_total_add(&total, &cm->left_out[i].rescue->option);
	const char *text = rescue_advice(bc->job->cl, &total, bc->job->ar);

	offline_total_fini(&total);
	return *text ? arena_printf(bc->job->ar, "%s\n", text) : NULL;
}

/* The other partitions lose less if they wait for their brokers. */
static void advise_first_rescues(struct batch_job *job, const struct command *cm)
{
	struct ids partitions = { 0 };

	batch_note(job, "To rescue only where the last leader is back:");
	for (size_t i = 0; i < cm->n_items; i++) {
		const struct command_item *it = &cm->items[i];
		bool ends_topic = i + 1 == cm->n_items || !str_same(it->topic, it[1].topic);

		if (rescue_comes_first(&it->rescue->option))
			ids_push(&partitions, it->partition);
		if (!ends_topic || partitions.n == 0)
			continue;
		batch_note(job,
			"  kafops rescue%s --topic %s --partition %s --operate --execute "
			"--accept-data-loss --expect-partitions %u",
			batch_connection(job), topic_argument(it->topic, job->ar),
			ids_text(partitions.v, partitions.n, job->ar), partitions.n);
		partitions.n = 0;
	}
	ids_fini(&partitions);
}

static void explain_preview(struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	size_t n_begun = 0, n_recreated = 0, n_first = 0;

	if (!batch_change_would_send(bc))
		return;
	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		n_begun += it->rescue->begun != 0;
		n_recreated += rescue_starts_empty(it->rescue);
		n_first += rescue_comes_first(&it->rescue->option);
	}
	bool is_mixed = n_first > 0 && n_first < cm->n_items;

	if (is_mixed)
		advise_first_rescues(bc->job, cm);
	if (n_begun > 0)
		batch_note(bc->job, "The rescue of %s was interrupted. This command finishes it.",
			str_counted(bc->job->ar, n_begun, "partition"));
	bc->deed = is_mixed ? "rescue all, which can lose more" : "rescue";
	if (n_recreated > 0)
		bc->last_options = " --recreate-empty";
}

/* Prints every reset: once producers have passed its offset, such a group looks healthy. */
static void advise_resets(struct batch_job *job, const struct command_item *it, size_t *n)
{
	const struct traffic *tr = job->cl->traffic;
	int64_t end = it->rescue->option.end;
	SCOPED_STRBUF(group);

	for (size_t i = 0; i < tr->n_groups; i++) {
		if (!group_is_beyond(tr->groups[i], it->topic, it->partition, end))
			continue;
		if (++*n == 1)
			batch_note(job,
				"Groups are beyond the new end. Stop them, and reset them before "
				"they skip new records:");
		if (tr->groups[i]->type == GROUP_SHARE) {
			batch_note(job, "  %s",
				tool_share_reset(job->cl, tr->groups[i]->name, it->topic,
					it->partition, end, job->ar));
			continue;
		}
		strbuf_clear(&group);
		strbuf_put_option(&group, "--group", tr->groups[i]->name);
		batch_note(job,
			"  kafops reset-offsets%s %s --topic %s --partition %d --to-offset "
			"%lld --operate --execute --expect-partitions 1",
			batch_connection(job), group.s, topic_argument(it->topic, job->ar),
			it->partition, (long long)end);
	}
}

static void advise_factors(struct batch_job *job, const struct command *cm)
{
	const char *last = NULL;
	size_t n = 0;

	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		const struct partition *pt =
			cluster_partition_find(job->cl, it->topic, it->partition);

		if (it->state != ITEM_DONE || !pt ||
			pt->n_replicas - pt->n_removing >= (int)it->rescue->old.n ||
			str_same(last, it->topic) || ++n > COMMANDS_MAX)
			continue;
		if (n == 1)
			batch_note(job, "The rescue has left fewer replicas. To restore them:");
		last = it->topic;
		batch_note(job, "  kafops plan%s --topic %s --replication-factor %u",
			batch_connection(job), topic_argument(last, job->ar), it->rescue->old.n);
	}
}

/* Too few replicas run, so the rescue alone doesn't bring the clients back. */
static void note_min_isr(struct batch_job *job, const struct command *cm)
{
	int32_t leader = BROKER_NONE;
	size_t n = 0;

	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		const struct topic *tp = cluster_topic_find(job->cl, it->topic);
		const struct partition *pt = topic_partition_find(tp, it->partition);
		int32_t n_live =
			it->rescue->is_recreation ? 1 : (int32_t)it->rescue->option.n_candidates;

		if (!pt || !is_rescued(it) || n_live == 0)
			continue;
		if (n_live < cluster_min_isr_in_force(job->cl, tp, pt->leader, pt->n_replicas)) {
			leader = pt->leader;
			n++;
		}
	}
	if (n > 0)
		batch_note(job,
			"%s %s under min ISR, so %s are stopped until more replicas are in sync.",
			str_counted(job->ar, n, "partition"), n == 1 ? "is" : "are",
			kafka_stopped_clients(job->cl, leader));
}

static void explain_result(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct command *cm = bc->cm;
	size_t n_resets = 0, n_elected = 0;
	bool lacks_end = false; /* an earlier rescue has elected the leader */

	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		if (is_rescued(it))
			advise_resets(job, it, &n_resets);
		lacks_end |= is_rescued(it) && it->rescue->option.end < 0;
		n_elected += is_rescued(it) && !it->rescue->is_recreation &&
			!rescue_keeps_all(&it->rescue->option);
	}
	if (lacks_end)
		batch_note(job, "Groups may be beyond the new end. kafops groups names them.");
	note_min_isr(job, cm);
	advise_factors(job, cm);
	if (n_elected > 0)
		batch_note(job,
			"A broker that returns drops what the new leader lacks. If it is gone for "
			"good, replace its replicas: kafops plan%s --replace-lost",
			batch_connection(job));
}

/* ---- the command ---- */

static void draft(struct batch_change *bc)
{
	batch_match_topics(bc->job);
	bc->cm = command_new(&command_rescue);
	bc->cm->scope.topic_pattern = bc->job->opt->topic_pattern;
}

static enum select_result select_partitions(struct batch_change *bc)
{
	const struct options *opt = bc->job->opt;
	struct rescue_request rq = { wants, bc->job, .pattern = opt->topic_pattern,
		.exact = opt->topic_pattern,
		.recreation = opt->recreates || !opt->execute ? RECREATE_ALSO : RECREATE_NEVER };
	struct err err = { 0 };

	command_free(&bc->cm);
	bc->cm = operate_select_rescue(bc->op, rq, &err);
	if (err.code != ERR_NONE)
		batch_warn(bc->job, "%s", err.text);
	return SELECT_DONE;
}

static void explain(struct batch_change *bc)
{
	if (bc->job->opt->execute) {
		explain_result(bc);
		return;
	}
	explain_preview(bc);
	if (bc->job->opt->output == OUTPUT_TABLE)
		bc->job->stream.heading = advice_text(bc);
}

static int act(struct batch_job *job)
{
	int status = batch_change(job);

	if (job->opt->output != OUTPUT_TABLE)
		return status;
	if (json_array_size(job->items) > ROWS_MAX && !job->opt->with_partitions)
		summarize(job);
	job->stream = (struct item_stream){ item_at, .ctx = job,
		.n_items = json_array_size(job->items), .heading = job->stream.heading };
	return status;
}

static const struct batch_change_form form = { &command_rescue, "would-elect", "elected",
	"not-needed", .more_options = " --accept-data-loss", .counts_partitions = true,
	.fails_as_whole = true, .draft = draft, .select = select_partitions, .explain = explain,
	.fill = fill };

const struct batch_command cmd_rescue = {
	.list = BATCH_TOPICS,
	.nothing = "no partition is offline",
	.fields = (const char *const[]){ "topic", "partition", "waiting_for", "candidates",
		"leader", "kafka_would_elect", "records_lost_at_least", "groups_beyond_end",
		"open_transactions", "way", "action", "error", "journal_id", "stopped_copies",
		"start_cuts_at_most", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "waiting_for",
		"candidates=BROKER:END", "leader", "records_lost_at_least=LOST AT LEAST", "action",
		"error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.asks_alone = ASK_ELIGIBLE,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.reads_config = reads_config,
	.act = act,
	.takes_exact_names = true,
};
