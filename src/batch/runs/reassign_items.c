/* SPDX-License-Identifier: Apache-2.0 */
/* The items and the envelope of `kafops reassign`. */
#include "base/array.h"
#include "reassign.h"
#include "view/plans/plan_fields.h"

enum { COLUMNS = 80 };

const char *const reassign_fields[] = { "topic", "partition", "state", "error", "run", "journal_id",
	"replicas", "target_replicas", "adding", "removing", "bytes_to_copy", "log_dirs",
	"target_log_dirs", "change", NULL };

static json_t *brokers_json(const int32_t *ids, size_t n)
{
	return value_to_json(value_ids(ids, n));
}

static void put_replicas(json_t *item, struct batch_job *job, const struct plan_entry *target)
{
	const struct topic *tp = cluster_topic_find(job->cl, target->topic);
	const struct partition *pt =
		plan_partition(job->cl, tp, topic_partition_find(tp, target->partition), job->ar);

	json_put(item, "topic", json_text(target->topic));
	json_put(item, "partition", json_integer(target->partition));
	json_put(item, "target_replicas", brokers_json(target->replicas, target->n_replicas));
	if (!pt)
		return;
	json_put(item, "replicas", brokers_json(pt->ids, pt->n_replicas));
	json_put(item, "adding", brokers_json(partition_adding(pt), pt->n_adding));
	json_put(item, "removing", brokers_json(partition_removing(pt), pt->n_removing));
}

static json_t *make_item(void *ctx, size_t at)
{
	struct reassign *re = ctx;
	const struct reassign_row *row = &re->rows[at];
	json_t *item = json_object(),
	       *planned = re->shows_plan ? plan_print_item(re->job, at) : NULL;
	char id[RECORD_ID_MAX];

	for (const char *const *field = reassign_fields; *field; field++) {
		json_t *value = json_object_get(planned, *field);

		json_put(item, *field, value ? json_incref(value) : json_null());
	}
	if (!planned)
		put_replicas(item, re->job, &row->target);
	json_decref(planned);
	json_put(item, "state", json_text(part_state_name(row->state)));
	json_put(item, "error", json_text(row->error));
	json_put(item, "run", json_text(row->run));
	if (row->part && row->part->bytes >= 0)
		json_put(item, "bytes_to_copy", json_integer(row->part->bytes));
	if (row->part && row->part->journal_id != 0)
		json_put(item, "journal_id", json_text(record_id_text(id, row->part->journal_id)));
	return item;
}

static void put_rest(void *ctx, struct printer *pr)
{
	struct reassign *re = ctx;

	if (!re->has_started)
		plan_print_rest(re->job, pr);
	if (re->opt->output == OUTPUT_TABLE && re->n_rows > 0 && re->rest.text.len > 0)
		strbuf_putc(&pr->text, '\n');
	strbuf_put(&pr->text, re->rest.text.s);
}

void reassign_stream_init(struct reassign *re)
{
	re->job->stream = (struct item_stream){ make_item, put_rest, re, .max_columns = COLUMNS };
	field_set_init(&re->job->fields, plan_fields, cmd_plan.fields);
}

struct reassign_row *reassign_add(
	struct reassign *re, const struct plan_entry *target, enum part_state state)
{
	struct reassign_row *row = array_push(re->rows, re->n_rows, re->cap_rows);

	*row = (struct reassign_row){ .target = *target, .state = state };
	re->job->stream.n_items = re->n_rows;
	return row;
}

static void add_part(struct reassign *re, const struct run *run, const struct run_part *part)
{
	struct reassign_row *row = reassign_add(re, &part->target, part->state);

	row->error = part->error;
	row->run = run->id;
	row->part = part;
}

void reassign_add_run(struct reassign *re, const struct run *run)
{
	/* A run has only the entries of its plan that change something. */
	for (size_t i = 0; i < re->plan->n; i++) {
		const struct plan_entry *entry = &re->plan->v[i];
		const struct run_part *part = run_find(run, entry->topic, entry->partition);

		if (part)
			add_part(re, run, part);
		else
			reassign_add(re, entry, PART_DONE)->run = run->id;
	}
	for (size_t i = 0; re->plan->n == 0 && i < run->n_parts; i++)
		add_part(re, run, &run->parts[i]);
}
