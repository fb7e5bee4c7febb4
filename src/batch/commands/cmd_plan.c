/* SPDX-License-Identifier: Apache-2.0 */
/* kafops plan: prints a plan with its findings and forecast. */
#include <string.h>

#include "app/planfile.h"
#include "base/utf8.h"
#include "batch/plan_request.h"
#include "core/pattern/pattern.h"
#include "core/reassign/plan_loss.h"
#include "core/reassign/plan_outage.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_fields.h"

enum { COLUMNS = 80, FINDINGS_PER_KIND = 3 };

static const char *const fields[] = { "topic", "partition", "replicas", "log_dirs",
	"target_replicas", "target_log_dirs", "adding", "removing", "bytes_to_copy", "change",
	NULL };

static const char *const table_fields[] = { "topic", "partition=PART", "replicas=NOW",
	"target_replicas=NEW", "change", "bytes_to_copy=COPY", "target_log_dirs=LOG DIRS", NULL };

void plan_print_select(struct batch_job *job)
{
	struct plan_request *rq = job->plan;

	job->stream.n_items = rq->plan->n;
	if (job->opt->output != OUTPUT_TABLE)
		return;
	rq->listed = mem_array(rq->plan->n + 1, sizeof(*rq->listed));
	for (size_t i = 0; i < rq->plan->n; i++)
		if (plan_check_effect(rq->ck, i).change != PLAN_NONE)
			rq->listed[rq->n_listed++] = i;
	for (size_t i = 0; i < rq->plan->n; i++) {
		struct plan_effect effect = plan_check_effect(rq->ck, i);

		if (effect.change == PLAN_NONE && effect.severity != SEVERITY_INFO)
			rq->listed[rq->n_listed++] = i;
	}
	job->stream.n_items = rq->n_listed;
}

size_t plan_print_entry(const struct batch_job *job, size_t item)
{
	return job->plan->listed ? job->plan->listed[item] : item;
}

json_t *plan_print_item(void *ctx, size_t at)
{
	struct batch_job *job = ctx;
	struct item it = { .cl = job->cl, .ar = job->ar };

	plan_item_load(&it, job->plan->plan, job->plan->ck, plan_print_entry(job, at));
	return batch_item(job, it);
}

static void load_item(void *ctx, size_t at, struct value *values)
{
	struct batch_job *job = ctx;
	struct item it = { .cl = job->cl, .ar = job->ar };

	arena_clear(job->ar);
	plan_item_load(&it, job->plan->plan, job->plan->ck, plan_print_entry(job, at));
	batch_load(job, it, values);
}

static json_t *amount(int64_t n)
{
	return batch_count(n >= 0, n);
}

static json_t *broker_json(const struct forecast_broker *br)
{
	json_t *object = json_object(), *dirs = br->n_dirs ? json_array() : json_null();

	for (size_t i = 0; i < br->n_dirs; i++) {
		json_t *dir = json_object();

		json_put(dir, "log_dir", json_text(br->dirs[i].path));
		json_put(dir, "peak_bytes", amount(br->dirs[i].peak));
		json_put(dir, "final_bytes", amount(br->dirs[i].final));
		json_put(dir, "total_bytes", amount(br->dirs[i].total));
		json_push(dirs, dir);
	}
	json_put(object, "broker", json_integer(br->id));
	json_put(object, "bytes_in", amount(br->bytes_in));
	json_put(object, "bytes_out", amount(br->bytes_out));
	json_put(object, "log_dirs", dirs);
	json_put(object, "final_replicas", json_integer(br->replicas_final));
	json_put(object, "final_leaders", json_integer(br->leaders_final));
	json_put(object, "replicas", json_integer(br->replicas_now));
	json_put(object, "leaders", json_integer(br->leaders_now));
	json_put(object, "bytes", amount(br->bytes[LAYOUT_BEFORE]));
	json_put(object, "final_bytes", amount(br->bytes[LAYOUT_AFTER]));
	json_put(object, "led_bytes", amount(br->led_bytes[LAYOUT_BEFORE]));
	json_put(object, "final_led_bytes", amount(br->led_bytes[LAYOUT_AFTER]));
	json_put(object, "bytes_in_per_s", amount(br->rates[RATE_LED].now));
	json_put(object, "final_bytes_in_per_s", amount(br->rates[RATE_LED].final));
	json_put(object, "bytes_written_per_s", amount(br->rates[RATE_WRITTEN].now));
	json_put(object, "final_bytes_written_per_s", amount(br->rates[RATE_WRITTEN].final));
	return object;
}

static json_t *forecast_json(struct forecast fc)
{
	json_t *object = json_object(), *brokers = json_array();

	for (size_t i = 0; i < fc.n_brokers; i++)
		json_push(brokers, broker_json(&fc.brokers[i]));
	json_put(object, "bytes_to_copy", amount(fc.bytes));
	json_put(object, "seconds_min", amount(fc.seconds_min));
	json_put(object, "seconds_max", amount(fc.seconds_max));
	json_put(object, "never",
		batch_bool(fc.never || fc.knows_writes || fc.bytes == 0, fc.never));
	json_put(object, "brokers", brokers);
	json_put(object, "throttle", batch_count(fc.throttle > 0, fc.throttle));
	json_put(
		object, "sample_seconds", batch_count(fc.measured > 0, (fc.measured + 500) / 1000));
	return object;
}

static json_t *outages_json(struct plan_outages outages)
{
	json_t *list = json_array();

	for (size_t i = 0; i < outages.n; i++) {
		json_t *object = json_object();

		json_put(object, "topic", json_text(outages.v[i].topic));
		json_put(object, "accepted", json_boolean(outages.v[i].is_accepted));
		json_put(object, "lower_command", json_text(outages.v[i].lower));
		json_put(object, "restore_command", json_text(outages.v[i].restore));
		json_push(list, object);
	}
	return list;
}

static json_t *losses_json(struct plan_losses losses)
{
	json_t *list = json_array();

	for (size_t i = 0; i < losses.n; i++) {
		json_t *object = json_object();

		json_put(object, "topic", json_text(losses.v[i].topic));
		json_put(object, "keep_command", json_text(losses.v[i].keep));
		json_push(list, object);
	}
	return list;
}

struct finding_list {
	struct printer *pr;
	size_t n;
};

static json_t *accept_json(const char *name)
{
	SCOPED_STRBUF(pattern);

	if (!name)
		return json_null();
	pattern_add_topic(&pattern, name);
	return json_text(pattern.s);
}

static bool put_finding(const struct plan_finding *finding, void *ctx)
{
	struct finding_list *list = ctx;
	json_t *object = json_object();

	json_put(object, "severity", json_text(severity_name(finding->severity)));
	json_put(object, "kind", json_text(finding->kind));
	json_put(object, "topic", json_text(finding->topic));
	json_put(object, "partition", amount(finding->partition));
	json_put(object, "broker", amount(finding->broker));
	json_put(object, "line", batch_count(finding->line > 0, finding->line));
	json_put(object, "column", batch_count(finding->column > 0, finding->column));
	json_put(object, "text", json_text(finding->text));
	json_put(object, "accept", accept_json(finding->accepted_as));
	print_json(list->pr, list->n++ ? "," : "", object);
	return list->pr->error == 0;
}

static void put_envelope_fields(struct batch_job *job, struct printer *pr)
{
	const struct plan_request *rq = job->plan;
	struct finding_list list = { pr, 0 };

	strbuf_put(&pr->text, ",\"findings\":[");
	if (rq->ck)
		plan_check_each(rq->ck, put_finding, &list);
	for (size_t i = 0; !rq->ck && i < rq->plan->n_findings; i++)
		put_finding(&rq->plan->findings[i], &list);
	print_json(pr, "],\"forecast\":",
		rq->ck ? forecast_json(forecast_of(rq->ck, job->ar)) : json_null());
	print_json(pr, ",\"outages\":",
		rq->ck ? outages_json(plan_outages_of(rq->ck, job->ar)) : json_null());
	print_json(pr, ",\"losses\":",
		rq->ck ? losses_json(plan_losses_of(rq->ck, job->ar)) : json_null());
}

static void put_paragraph(struct strbuf *out, struct plan_lines lines)
{
	for (size_t i = 0; i < lines.n; i++)
		utf8_put_line(out, lines.v[i].text, false);
	strbuf_put(out, lines.n > 0 ? "\n" : "");
}

static void put_findings(struct batch_job *job, struct strbuf *out)
{
	const struct plan_request *rq = job->plan;
	struct plan_totals totals;

	if (rq->ck) {
		totals = plan_check_totals(rq->ck);
		put_paragraph(out, plan_finding_lines(rq->ck, FINDINGS_PER_KIND, COLUMNS, job->ar));
		utf8_put_line(out, plan_summary_text(&totals, job->ar), false);
		return;
	}
	for (size_t i = 0; i < rq->plan->n_findings; i++) {
		const struct plan_finding *fi = &rq->plan->findings[i];

		strbuf_printf(out, "%s: ", severity_name(fi->severity));
		if (fi->line > 0)
			strbuf_printf(out, "line %u, column %u: ", fi->line, fi->column);
		if (fi->line == 0 && fi->topic)
			utf8_put_line(out,
				arena_printf(
					job->ar, "%s %d: %s", fi->topic, fi->partition, fi->text),
				false);
		else
			utf8_put_line(out, fi->text, false);
	}
}

void plan_print_rest(void *ctx, struct printer *pr)
{
	struct batch_job *job = ctx;
	const struct plan_request *rq = job->plan;
	enum output form = job->opt->output;

	if (form == OUTPUT_JSON) {
		put_envelope_fields(job, pr);
		return;
	}
	if (form == OUTPUT_PLAN && rq->ck && !job->is_refused)
		plan_write(&pr->text, rq->plan, false);
	if (form == OUTPUT_TABLE && rq->ck && rq->plan->n > 0) {
		struct forecast fc = forecast_of(rq->ck, job->ar);

		if (rq->listed && rq->n_listed < rq->plan->n)
			strbuf_printf(&pr->text, "Not listed: %s without a change.\n",
				str_counted(job->ar, rq->plan->n - rq->n_listed, "partition"));
		strbuf_putc(&pr->text, '\n');
		put_paragraph(&pr->text, forecast_lines(&fc, job->ar));
	}
	put_findings(job, form == OUTPUT_TABLE ? &pr->text : &pr->messages);
}

static bool prepare(struct batch_job *job, struct err *err)
{
	job->plan = plan_request_new(job->opt, err);
	if (!job->plan)
		return false;
	job->is_refused = plan_has_error(job->plan->plan);
	job->stream = (struct item_stream){ .put_rest = plan_print_rest,
		.ctx = job,
		.load = load_item,
		.fields = &job->fields,
		.max_columns = COLUMNS };
	field_set_init(&job->fields, plan_fields, fields);
	return true;
}

static void save(struct batch_job *job, const char *path)
{
	const char *remark = job->plan->plan->n > 0
		? ""
		: ". It has no partitions, so kafops and Kafka's tool will refuse the file";
	bool is_unusable = plan_has_other_errors(job->plan->ck);
	struct err err = { 0 };

	forecast_keep_throttles(job->plan->ck);
	if (is_unusable)
		batch_warn(job, "%s was not written, because the plan has errors", path);
	else if (planfile_save(path, true, job->plan->plan, &err))
		batch_note(job, "saved the plan in %s%s", path, remark);
	else
		batch_fail(job, err.text);
	if (!is_unusable && plan_is_paced(&job->opt->plan))
		batch_warn(job,
			"a plan file keeps neither --timetable nor --give-way. Give them again "
			"when you run the plan");
}

static void note_consent(struct batch_job *job)
{
	struct harms harms = plan_harms_of(job->plan->ck);

	if (!harms_is_empty(&harms) && !plan_has_other_errors(job->plan->ck)) {
		const char *options = plan_consent_options(job, &harms);

		if (job->is_refused)
			batch_note(
				job, "To accept the harm, add to plan and to reassign:%s", options);
		else
			batch_note(job, "To run this plan, give reassign:%s", options);
	}
	harms_fini(&harms);
}

static void run(struct batch_job *job)
{
	if (!plan_request_check(job->plan, job))
		return;
	plan_print_select(job);
	job->is_refused = plan_check_totals(job->plan->ck).n_errors > 0;
	if (job->is_refused && job->opt->output == OUTPUT_PLAN)
		batch_note(job, "the plan was not printed, because it has errors");
	else if (job->opt->output == OUTPUT_PLAN && !job->opt->output_file &&
		(job->plan->facts.settings.throttle > 0 || job->opt->plan.within > 0))
		batch_note(job,
			"Kafka's format has no throttle. Give the throttle again when you run the "
			"plan, or save both with --output-file");
	if (job->opt->output_file)
		save(job, job->opt->output_file);
	note_consent(job);
}

static void release(struct batch_job *job)
{
	plan_request_free(&job->plan);
}

const struct batch_command cmd_plan = {
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_ALL,
	.parts = WORLD_RUNS,
	.prepare = prepare,
	.run = run,
	.release = release,
};
