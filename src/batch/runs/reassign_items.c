/* SPDX-License-Identifier: Apache-2.0 */
/* The items and the envelope of `kafops reassign`. */
#include <stdio.h>

#include "base/array.h"
#include "core/run/unmet.h"
#include "reassign.h"
#include "view/plans/plan_fields.h"
#include "view/runs/run_report.h"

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
	const struct partition *pt = topic_partition_find(tp, target->partition);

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
	const struct reassign_row *row = &re->rows[re->shows_plan ? plan_print_entry(re->job, at) : at];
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
	json_put(item, "state", json_text(part_state_names[row->state]));
	json_put(item, "error", json_text(row->error));
	json_put(item, "run", json_text(row->run));
	if (row->part && row->part->bytes >= 0)
		json_put(item, "bytes_to_copy", json_integer(row->part->bytes));
	if (row->part && row->part->journal_id != 0)
		json_put(item, "journal_id", json_text(record_id_text(id, row->part->journal_id)));
	return item;
}

static json_t *id_json(int32_t id)
{
	return batch_count(id >= 0, id);
}

static void add_unmet(json_t *list, const struct run *run, const struct cluster *cl)
{
	struct plan *unmet = run_unmet(run, cl);

	for (size_t i = 0; i < unmet->n_findings; i++) {
		const struct plan_finding *fi = &unmet->findings[i];
		json_t *item = json_object();

		json_put(item, "run", json_text(run->id));
		json_put(item, "severity", json_text(severity_name(fi->severity)));
		json_put(item, "kind", json_text(fi->kind));
		json_put(item, "topic", json_text(fi->topic));
		json_put(item, "partition", id_json(fi->partition));
		json_put(item, "broker", id_json(fi->broker));
		json_put(item, "text", json_text(fi->text));
		json_push(list, item);
	}
	plan_free(&unmet);
}

static void add_rates(json_t *list, const struct run *run)
{
	for (const struct run_rate *rate = run->rates; rate && rate < run->rates + run->n_rates;
		rate++) {
		int64_t mean = run_rate_mean(rate), peak = run_rate_peak(rate);

		if (rate->throttle == 0)
			continue;
		json_t *item = json_object();

		json_put(item, "run", json_text(run->id));
		json_put(item, "broker", id_json(rate->broker));
		json_put(item, "kind",
			json_text(rate->setting == THROTTLE_DIR_RATE ? "log-dir" : "reassignment"));
		json_put(item, "throttle", batch_count(true, rate->throttle));
		json_put(item, "mean_bytes_per_s", batch_count(mean >= 0, mean));
		json_put(item, "peak_bytes_per_s", batch_count(peak >= 0, peak));
		json_put(item, "exceeded", json_boolean(rate->excess != NULL));
		json_push(list, item);
	}
}

static json_t *run_json(const struct run_entry *entry, const struct cluster *cl)
{
	json_t *item = json_object(), *timeline = json_array();
	const struct run *run = entry->run;
	bool is_balanced = false, knows_balance = goal_check_balance(run, cl, &is_balanced);

	for (size_t i = 0; i < run->n_notes; i++) {
		const struct run_note *note = &run->notes[i];

		if (run_note_is_routine(note))
			continue;
		json_t *line = json_object();

		json_put(line, "at", batch_time(note->at));
		json_put(line, "severity", json_text(severity_name(note->severity)));
		json_put(line, "text", json_text(note->text));
		json_push(timeline, line);
	}
	json_put(item, "run", json_text(entry->id));
	json_put(item, "state", json_text(reassign_run_state(entry)));
	json_put(item, "goal_result", json_text(run->goal_result));
	json_put(item, "report", json_text(entry->report_path));
	json_put(item, "timeline", timeline);
	json_put(item, "throttle", batch_count(run_throttle_now(run) > 0, run_throttle_now(run)));
	json_put(item, "timetable", json_text(run->settings.plan.timetable));
	json_put(item, "give_way", json_text(run->settings.plan.give_way));
	json_put(item, "balanced", batch_bool(knows_balance, is_balanced));
	return item;
}

bool reassign_names_run(const struct reassign *re, const struct run_entry *entry)
{
	for (size_t i = 0; entry->run && i < re->n_rows; i++)
		if (str_same(re->rows[i].run, entry->id))
			return true;
	return re->names_open_runs && run_entry_is_open(entry) && entry->held == HELD_BY_NONE;
}

static void put_runs(struct reassign *re, struct printer *pr)
{
	const struct run_list *list = re->runner ? runner_list(re->runner) : NULL;
	json_t *runs = json_array(), *unmet = json_array(), *rates = json_array();

	for (size_t i = 0; list && i < list->n; i++) {
		if (!reassign_names_run(re, &list->v[i]))
			continue;
		json_push(runs, run_json(&list->v[i], re->job->cl));
		add_unmet(unmet, list->v[i].run, re->job->cl);
		add_rates(rates, list->v[i].run);
	}
	print_json(pr, ",\"runs\":", runs);
	print_json(pr, ",\"unmet\":", unmet);
	print_json(pr, ",\"rates\":", rates);
}

void reassign_warn_unmet(struct reassign *re, const struct run *run)
{
	struct plan *unmet = run_unmet(run, re->job->cl);

	for (size_t i = 0; i < unmet->n_findings; i++) {
		const struct plan_finding *fi = &unmet->findings[i];

		if (run->ended_at.ms == 0 && str_same(fi->kind, "throttle-remains"))
			continue;
		batch_warn(re->job, "%s", run_finding_text(fi, re->ar));
	}
	plan_free(&unmet);
}

void reassign_keep_check(struct reassign *re)
{
	plan_print_rest(re->job, &re->rest);
	re->has_started = true;
	fputs(re->rest.messages.s, stderr);
	if (re->opt->output == OUTPUT_TABLE) {
		fputs(re->rest.text.s, stderr);
		strbuf_clear(&re->rest.text);
	}
}

static void put_rest(void *ctx, struct printer *pr)
{
	struct reassign *re = ctx;

	if (!re->has_started)
		plan_print_rest(re->job, pr);
	if (re->opt->output == OUTPUT_TABLE && re->n_rows > 0 && re->rest.text.len > 0)
		strbuf_putc(&pr->text, '\n');
	strbuf_put(&pr->text, re->rest.text.s);
	if (re->opt->output == OUTPUT_JSON)
		put_runs(re, pr);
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
