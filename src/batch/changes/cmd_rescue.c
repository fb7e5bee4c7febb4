/* SPDX-License-Identifier: Apache-2.0 */
/* kafops rescue: shows the price of giving offline partitions a leader, and gives them one. */
#include "app/exit.h"
#include "batch/groups.h"
#include "change.h"
#include "core/change/rescue.h"
#include "core/cluster/assignment.h"
#include "core/traffic/readers.h"
#include "view/list/field.h"
#include "view/topics/rescue_text.h"

enum { ROWS_MAX = 20 /* of a table that has a row for each partition */, COMMANDS_MAX = 10 };

static bool check_usage(const struct batch_job *job, struct err *err)
{
	if (job->opt->execute && (job->opt->expect_partitions < 0 || !job->opt->accepts_loss))
		return err_set(err, ERR_USAGE,
			"a rescue loses records, so --execute needs --accept-data-loss and "
			"--expect-partitions N. To see the price and the number, run rescue "
			"without --execute");
	return true;
}

static bool wants(void *job, const struct topic *tp, int32_t partition)
{
	return batch_wants_name(job, tp);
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
	const struct findings *fs = &bc->op->change->findings;
	const char *action = json_string_value(json_object_get(out, "action"));

	if (it->state == ITEM_DONE && !is_rescued(it)) {
		action = "not-needed";
	} else if (it->state == ITEM_PENDING && fs->n_errors > 0) {
		action = "refused";
		json_put(out, "error", json_text(fs->v[0].kind));
	} else if (it->rescue->is_recreation && it->state == ITEM_DONE) {
		action = "recreated";
	} else if (it->rescue->is_recreation && it->state == ITEM_PENDING && !bc->is_refused) {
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
	put_action(bc, it, out);
	return true;
}

/* ---- the table ---- */

static json_t *item_at(void *job, size_t at)
{
	return json_incref(json_array_get(((struct batch_job *)job)->items, at));
}

static json_t *topic_row(struct batch_job *job, size_t from, size_t *to)
{
	json_t *first = json_array_get(job->items, from), *row = json_object(), *item;
	json_t *actions = json_object();
	struct ids waiting = { 0 };
	int64_t lost = 0;

	for (*to = from; (item = json_array_get(job->items, *to)) &&
		json_equal(json_object_get(item, "topic"), json_object_get(first, "topic"));
		++*to) {
		const char *action = json_string_value(json_object_get(item, "action"));
		json_t *brokers = json_object_get(item, "waiting_for");

		json_put(actions, action,
			json_integer(json_integer_value(json_object_get(actions, action)) + 1));
		lost += json_integer_value(json_object_get(item, "records_lost_at_least"));
		for (size_t i = 0; i < json_array_size(brokers); i++)
			ids_add(&waiting, (int32_t)json_integer_value(json_array_get(brokers, i)));
	}
	ids_sort(&waiting);
	json_put(row, "topic", json_incref(json_object_get(first, "topic")));
	json_put(row, "partitions", json_integer((json_int_t)(*to - from)));
	json_put(row, "waiting_for", value_to_json(value_ids(waiting.v, waiting.n)));
	json_put(row, "records_lost_at_least", batch_count(lost > 0, lost));
	json_put(row, "action", actions);
	ids_fini(&waiting);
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

static const char *lossless_text(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	struct offline_total total = { 0 };

	for (size_t i = 0; i < cm->n_items; i++)
		offline_total_add(&total, &cm->items[i].rescue->option);
	for (size_t i = 0; i < cm->n_left_out; i++)
		offline_total_add(&total, &cm->left_out[i].rescue->option);
	const char *text = rescue_lossless_text(bc->job->cl, &total.waiting_for, bc->job->ar);

	ids_fini(&total.waiting_for);
	return text ? arena_printf(bc->job->ar, "%s\n\n", text) : NULL;
}

static void explain_preview(struct batch_change *bc)
{
	const struct findings *fs = &bc->op->change->findings;
	const struct command *cm = bc->cm;
	size_t n_begun = 0, n_recreated = 0;

	if (!change_is_open(bc->op->change) || fs->n_errors > 0)
		return;
	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		n_begun += it->rescue->begun != 0;
		n_recreated += rescue_starts_empty(it->rescue);
	}
	if (n_begun > 0)
		batch_note(bc->job, "The rescue of %s was interrupted. This command finishes it.",
			str_counted(bc->job->ar, n_begun, "partition"));
	batch_note(bc->job,
		"Nothing was sent. To rescue, add: --operate --execute --accept-data-loss "
		"--expect-partitions %s%s",
		fs->words.answer, n_recreated > 0 ? " --recreate-empty" : "");
}

static void advise_resets(struct batch_job *job, const struct command_item *it, size_t *n)
{
	const struct traffic *tr = job->cl->traffic;
	int64_t end = it->rescue->option.end;
	SCOPED_STRBUF(group);

	for (size_t i = 0; i < tr->n_groups; i++) {
		if (!group_is_beyond(tr->groups[i], it->topic, it->partition, end) ||
			++*n > COMMANDS_MAX)
			continue;
		if (*n == 1)
			batch_note(job,
				"Groups are beyond the new end. Stop them, and reset them before "
				"they skip new records:");
		strbuf_clear(&group);
		strbuf_put_shell(&group, tr->groups[i]->name);
		batch_note(job,
			"  kafops reset-offsets%s --group %s --topic %s --partition %d --to-offset "
			"%lld --operate --execute --expect-partitions 1",
			batch_connection(job), group.s, it->topic, it->partition, (long long)end);
	}
}

static void advise_factors(struct batch_job *job, const struct command *cm)
{
	const char *last = NULL;
	size_t n = 0;

	for (const struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		const struct partition *pt =
			cluster_partition_find(job->cl, it->topic, it->partition);

		if (it->state != ITEM_DONE || !pt || pt->n_replicas >= it->rescue->old.n ||
			str_same(last, it->topic) || ++n > COMMANDS_MAX)
			continue;
		if (n == 1)
			batch_note(
				job, "A recreated partition has one replica. To plan the others:");
		batch_note(job, "  kafops plan%s --topic %s --replication-factor %u",
			batch_connection(job), last = it->topic, it->rescue->old.n);
	}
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
		n_elected += is_rescued(it) && !it->rescue->is_recreation;
	}
	if (n_resets > COMMANDS_MAX)
		batch_note(job, "  and %zu more. kafops groups names each offset beyond the end.",
			n_resets - COMMANDS_MAX);
	if (lacks_end)
		batch_note(job, "Groups may be beyond the new end. kafops groups names them.");
	advise_factors(job, cm);
	if (n_elected > 0)
		batch_note(job,
			"If the old broker returns, it drops its newer records. If it is gone for "
			"good, replace its replicas: kafops plan%s --replace-lost",
			batch_connection(job));
}

/* ---- the command ---- */

static int act(struct batch_job *job)
{
	const struct options *opt = job->opt;
	struct traffic_wish wish = { .survey = SURVEY_OFFLINE, .surveyed = job->pattern };
	struct rescue_request rq = { wants, job, opt->topic_pattern,
		.recreation = opt->recreates || !opt->execute ? RECREATE_ALSO : RECREATE_NEVER };
	struct batch_change bc = { .job = job, .op = &job->world.op };
	struct err err = { 0 };

	batch_match_topics(job);
	if (topic_count(&job->cl->totals, PT_OFFLINE) > 0 && !batch_read_round(job, &wish))
		return job->loop.signal ? exit_status_of_signal(job->loop.signal) : EXIT_FAILED;
	bc.cm = operate_select_rescue(bc.op, rq, &err);
	if (err.code != ERR_NONE)
		batch_warn(job, "%s", err.text);
	if (opt->execute)
		session_want(job->world.ss, NULL, 0, ASK_METADATA | ASK_REASSIGNING);
	batch_change_run(&bc);
	if (opt->execute)
		explain_result(&bc);
	else
		explain_preview(&bc);
	const char *heading = opt->execute ? NULL : lossless_text(&bc);
	int status = batch_change_end(&bc);

	if (opt->output != OUTPUT_TABLE)
		return status;
	if (json_array_size(job->items) > ROWS_MAX && !opt->with_partitions)
		summarize(job);
	job->stream = (struct item_stream){ item_at, .ctx = job,
		.n_items = json_array_size(job->items), .heading = heading };
	return status;
}

static const struct batch_change_form form = { &command_rescue, "would-elect", "elected",
	"not-needed", .fill = fill };

const struct batch_command cmd_rescue = {
	.list = BATCH_TOPICS,
	.nothing = "no partition is offline",
	.fields = (const char *const[]){ "topic", "partition", "waiting_for", "candidates",
		"leader", "kafka_would_elect", "records_lost_at_least", "groups_beyond_end",
		"open_transactions", "way", "action", "error", "journal_id", NULL },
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
};
