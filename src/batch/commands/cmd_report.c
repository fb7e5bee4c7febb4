/* SPDX-License-Identifier: Apache-2.0 */
/* kafops report: one item per line of the incident report. Its table form is Markdown. */
#include "app/audit.h"
#include "batch/groups.h"
#include "batch/wait.h"
#include "core/timeline/store.h"
#include "view/incident/incident.h"

enum { LOOK_EVERY_MS = 200 };

static const char *const fields[] = { "section", "kind", "text", "name", "from", "at",
	"duration_ms", "at_least", "partitions", "records_lost_at_least", "user", "journal_id",
	"values", "command", NULL };

static const char *const section_names[INCIDENT_SECTIONS] = { "summary", "impact", "timeline",
	"open", "not-recorded" };

static json_t *values_of(const struct incident_line *line)
{
	json_t *values = line->values ? json_array() : json_null();

	for (size_t i = 0; line->values && i < line->n_values; i++) {
		json_t *value = json_object();

		json_put(value, "name", json_text(line->values[i].name));
		json_put(value, "before", json_text(line->values[i].before));
		json_put(value, "after", json_text(line->values[i].after));
		json_put(value, "outcome", json_text(line->values[i].outcome));
		json_push(values, value);
	}
	return values;
}

static json_t *item_of(enum incident_section section, const struct incident_line *line)
{
	json_t *item = batch_nulls(fields);
	char id[RECORD_ID_MAX];

	json_put(item, "section", json_text(section_names[section]));
	json_put(item, "kind", json_text(line->kind));
	json_put(item, "text", json_text(line->text));
	json_put(item, "name", json_text(line->name));
	json_put(item, "from", batch_time(line->from));
	json_put(item, "at", batch_time(line->at));
	json_put(item, "duration_ms", batch_count(line->length >= 0, line->length));
	json_put(item, "at_least", batch_bool(line->length >= 0, line->is_minimum));
	json_put(item, "partitions", batch_count(line->n_partitions >= 0, line->n_partitions));
	json_put(item, "records_lost_at_least", batch_count(line->n_records >= 0, line->n_records));
	json_put(item, "user", json_text(line->user));
	if (line->journal_id)
		json_put(item, "journal_id", json_text(record_id_text(id, line->journal_id)));
	json_put(item, "values", values_of(line));
	json_put(item, "command", json_text(line->command));
	return item;
}

static void put_period(void *ctx, struct printer *pr)
{
	const struct incident_question *question = ctx;

	print_json(pr, ",\"since\":", batch_time(question->since));
	print_json(pr, ",\"until\":", batch_time(question->until));
}

static void put_markdown(void *ctx, struct printer *pr)
{
	strbuf_put(&pr->text, ctx);
}

static void answer(
	struct batch_job *job, struct incident_question *question, const struct incident *report)
{
	SCOPED_STRBUF(text);

	if (job->opt->output == OUTPUT_TABLE) {
		incident_put_markdown(report, &text);
		job->stream = (struct item_stream){ .put_rest = put_markdown,
			.ctx = arena_strdup(job->ar, text.s) };
		return;
	}
	for (enum incident_section section = 0; section < INCIDENT_SECTIONS; section++)
		for (size_t i = 0; i < report->sections[section].n; i++)
			json_push(job->items, item_of(section, &report->sections[section].v[i]));
	if (job->opt->output == OUTPUT_JSON)
		job->stream = (struct item_stream){ .put_rest = put_period, .ctx = question };
}

/* A report without the groups is better than none, so this never fails. */
static void read_groups(struct batch_job *job)
{
	mono_ms deadline = batch_deadline(job, job->opt->timeout / 3);

	session_need(job->world.ss, job, (struct need){ .facts = NEED_LAG });
	uint32_t round = session_refresh_groups(job->world.ss, 0);

	while (job->cl->traffic->n_rounds < round && batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
}

/* The report ends when the command has first seen the cluster. */
static struct incident_question question_of(struct batch_job *job)
{
	const struct options *opt = job->opt;
	wall_ms now = job->world.facts.timeline->now;
	struct incident_question question = { .world = &job->world.facts,
		.since = opt->since,
		.until = now,
		.now = now,
		.failure = job->failure };

	if (opt->until_time.ms && opt->until_time.ms < now.ms)
		question.until = opt->until_time;
	if (!opt->value[OPT_SINCE])
		question.since.ms = question.until.ms - INCIDENT_DEFAULT_MS;
	return question;
}

static void run(struct batch_job *job)
{
	struct incident_question *question = arena_alloc(job->ar, sizeof(*question));

	*question = question_of(job);
	batch_read_duties(job);
	struct audit *audit = audit_new_changes(question->since, job->opt->until_time);

	audit_refresh(audit);
	struct audit_state read = audit_state(audit);
	struct journal_facts journal = { .records = read.records,
		.n = read.n,
		.n_left_out = read.n_left_out,
		.n_bad = read.n_bad_all + read.is_torn,
		.error = read.error };

	question->journal = &journal;
	struct incident report = incident_of(question);

	if (report.needs_groups && job->cl->n_links_up > 0 && !job->failure) {
		read_groups(job);
		incident_fini(&report);
		report = incident_of(question);
	}
	if (report.lacks_changes) {
		job->is_undecided = true;
		batch_warn(job, "the report lacks changes: %s",
			read.error ? read.error
				   : "the journal has too many in this time. Choose a shorter time "
				     "with --since and --until");
	}
	answer(job, question, &report);
	question->journal = NULL;
	incident_fini(&report);
	audit_free(&audit);
}

static bool reads_config(struct batch_job *job, const struct topic *tp)
{
	return incident_reads_config(job->cl, tp);
}

const struct batch_command cmd_report = {
	.list = BATCH_NO_LIST,
	.fields = fields,
	.table_fields = fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING,
	.asks_alone = ASK_FENCED | ASK_ELIGIBLE,
	.remembers = true,
	.parts = WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS | WORLD_EVENTS |
		WORLD_DUTIES,
	.reads_config = reads_config,
	.run = run,
};
