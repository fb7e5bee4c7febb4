/* SPDX-License-Identifier: Apache-2.0 */
/* kafops journal: what was asked of clusters from this account on this host, and what came of it. The fields are those of kafops-journal(5). */
#include "app/audit.h"
#include "base/str.h"
#include "batch/job.h"
#include "core/cluster/outcome.h"

static const char *const table_fields[] = { "at", "id", "who=USER", "phase", "command", "what", NULL };

/* ---- for people ------------------------------------------------------------------------------ */

/* The console's words (view/changes/journal_list): a topic that was taken is queued; of /controller there is nothing to queue. */
static const char *word_of(const struct record *re, int code)
{
	return code == OUTCOME_DONE && re->n_items > 0 && *record_item_name(re->items) != '\0' ? record_done(re) : record_outcome_name(code);
}

/* "18 queued, 2 refused: orders: no permission" */
static void put_outcome(struct strbuf *out, const struct record *re)
{
	const char *before = "";

	for (int code = OUTCOME_DONE; code <= OUTCOME_UNKNOWN; code++) {
		size_t n = record_count(re, code);

		if (n > 0) {
			strbuf_printf(out, "%s%zu %s", before, n, word_of(re, code));
			before = ", ";
		}
	}
	for (size_t i = 0; i < re->n_items; i++)
		if (re->items[i].text != NULL && re->items[i].outcome != OUTCOME_DONE) {
			strbuf_printf(out, ": %s%s%s", record_item_name(&re->items[i]), *record_item_name(&re->items[i]) ? ": " : "", re->items[i].text);
			break;
		}
}

static json_t *what(const struct record *re, const struct intents *open)
{
	const struct record *in = intents_find(open, re->id);
	SCOPED_STRBUF(out);

	if (re->phase == RECORD_OUTCOME)
		put_outcome(&out, re);
	else if (re->phase == RECORD_INTENT)
		strbuf_printf(&out, "%s%s", re->effect != NULL ? re->effect : "", in != NULL ? "; OUTCOME UNKNOWN" : "");
	else
		strbuf_printf(&out, "%s%s%s", re->text != NULL ? re->text : "", record_separator(re), re->effect != NULL ? re->effect : "");
	return json_text(out.s);
}

/* A record without a cluster id may be of any cluster. */
static bool is_wanted(const struct batch_job *job, const struct record *re)
{
	return !job->cl || !job->cl->cluster_id || !re->cluster_id || str_same(re->cluster_id, job->cl->cluster_id);
}

static void warn_unknown(struct batch_job *job, const struct record *re, size_t n)
{
	const struct command_ops *ops = record_ops(re);
	char text[RECORD_ID_MAX];

	if (n > 0 && is_wanted(job, re))
		batch_warn(job, "%s %s: outcome unknown for %zu of %zu %ss. Check %s (kafops %s)", re->command != NULL ? re->command : "?",
			   record_id_text(text, re->id), n, record_count(re, RECORD_ANY_OUTCOME), ops->noun,
			   record_queues_topics(re) ? "whether they still exist or are queued for deletion" : ops->effect == EFFECT_DELETES ? "whether they still exist" : "the current state",
			   ops->effect == EFFECT_DELETES ? "topics" : ops->view);
}

/* ---- all ------------------------------------------------------------------------------------------ */

static void warn(struct batch_job *job, const struct audit_state *st)
{
	if (st->n_left_out > 0)
		batch_warn(job, "%s: %zu older records are not shown; they are in the file", st->path, st->n_left_out);
	for (size_t i = 0; i < st->n_bad; i++)
		batch_warn(job, "%s: can't read the line at byte %llu: %s", st->path, (unsigned long long)st->bad[i].offset, st->bad[i].why);
	if (st->n_bad_all > st->n_bad)
		batch_warn(job, "%s: can't read %zu more lines", st->path, st->n_bad_all - st->n_bad);
	if (st->is_torn)
		batch_warn(job, "%s: the last line, at byte %llu, is incomplete. kafops was interrupted while writing it", st->path, (unsigned long long)st->torn_at);
	/* An outcome that was recorded as unknown counts as much as none. */
	for (size_t i = 0; i < st->n; i++)
		if (st->records[i]->phase == RECORD_OUTCOME)
			warn_unknown(job, st->records[i], record_count(st->records[i], OUTCOME_UNKNOWN));
	for (size_t i = 0; i < st->open->n; i++)
		warn_unknown(job, st->open->v[i], record_count(st->open->v[i], RECORD_NO_OUTCOME));
}

static void run(struct batch_job *job)
{
	struct audit *au = audit_new();
	struct audit_state st;

	audit_refresh(au);
	st = audit_state(au);
	if (st.error != NULL)
		batch_fail(job, st.error);
	if (job->cl && !job->cl->cluster_id)
		batch_warn(job, "the cluster's id is unknown, so these are the records of all clusters");
	for (size_t i = 0; i < st.n; i++) {
		if (!is_wanted(job, st.records[i]))
			continue;
		const struct record_who *who = &st.records[i]->who;
		json_t *item = record_json(st.records[i]);

		if (job->opt->output == OUTPUT_TABLE) {
			json_put(item, "who", json_text(arena_printf(job->ar, "%s@%s", who->login ? who->login : "?", who->host ? who->host : "?")));
			json_put(item, "what", what(st.records[i], st.open));
		}
		json_push(job->items, item);
	}
	warn(job, &st);
	audit_free(&au);
}

const struct batch_command cmd_journal = {
	.list = BATCH_NO_LIST, .nothing = "the journal has no records", .fields = record_fields, .table_fields = table_fields, .is_local = true, .run = run,
};

const struct batch_command cmd_cluster_journal = {
	.list = BATCH_NO_LIST, .nothing = "the journal has no records of this cluster", .fields = record_fields, .table_fields = table_fields,
	.no_states = true, .run = run,
};
