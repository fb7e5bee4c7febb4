/* SPDX-License-Identifier: Apache-2.0 */
/* kafops delete-records: deletes the oldest records of topics, or all, and keeps the topics. */
#include <stdlib.h>

#include "app/planfile.h"
#include "base/array.h"
#include "base/secret.h"
#include "base/typed.h"
#include "batch/change.h"
#include "core/change/check.h"
#include "core/change/delete_records.h"

/* What the options ask for. */
struct cut_request {
	struct arena *ar;
	struct cut_rows rows;  /* of --offset-json-file */
	struct ids partitions; /* of --partition; none: all */
};

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	const char *age = opt->value[OPT_OLDER_THAN];
	int n_targets = opt->all + (age != NULL) + (opt->value[OPT_TO_OFFSET] != NULL) +
		(opt->offsets_file != NULL);

	if (n_targets != 1)
		return err_set(err, ERR_USAGE,
			"which records? Write one of --all, --older-than TIME, --to-offset N and "
			"--offset-json-file FILE");
	if (opt->offsets_file && (opt->topic_pattern || opt->partitions))
		return err_set(err, ERR_USAGE,
			"--offset-json-file lists the partitions. Remove --topic and --partition");
	if (!opt->offsets_file && !opt->topic_pattern)
		return err_set(err, ERR_USAGE, "which topics? Write --topic PATTERN");
	if (age && !cut_check_age(age, err))
		return err_wrap(err, "--older-than");
	if (opt->execute && !opt->expect_count)
		return err_set(err, ERR_USAGE,
			"--execute needs --expect-count N, the number of topics. "
			"To see the number, run delete-records without --execute");
	return true;
}

/* ---- input ---- */

static bool read_file(const char *path, struct cut_request *rq, struct err *err)
{
	struct secret text = { 0 };
	SCOPED_STRBUF(bytes);

	if (!planfile_read_stream(path, &bytes, err))
		return false;
	typed_text(bytes.s, bytes.len, true, &text);
	bool is_read = typed_check(&text, err) &&
		cut_read_json(secret_reveal(&text), text.n, rq->ar, &rq->rows, err);

	secret_fini(&text);
	return is_read || err_wrap(err, "can't use %s", path);
}

static bool prepare(struct batch_job *job, struct err *err)
{
	struct cut_request *rq = job->cuts = mem_zalloc(sizeof(*rq));

	rq->ar = arena_new(0);
	if (job->opt->offsets_file)
		return read_file(job->opt->offsets_file, rq, err);
	return batch_read_partitions(job->opt->partitions, &rq->partitions, err);
}

static void release(struct batch_job *job)
{
	if (!job->cuts)
		return;
	arena_free(&job->cuts->ar);
	ids_fini(&job->cuts->partitions);
	mem_free(&job->cuts);
}

/* ---- items ---- */

static struct cut_target target_of(const struct options *opt)
{
	if (opt->value[OPT_OLDER_THAN])
		return (struct cut_target){ .kind = CUT_OLDER, .n = opt->older_than };
	if (opt->value[OPT_TO_OFFSET])
		return (struct cut_target){ .kind = CUT_BEFORE_OFFSET, .n = opt->reset.n };
	return (struct cut_target){ .kind = CUT_ALL };
}

static void draft(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct cut_rows *rows = &job->cuts->rows;
	struct command_facts fa = operate_facts(bc->op);
	bool names_one_topic =
		rows->n > 0 && str_same(rows->v[0].topic, rows->v[rows->n - 1].topic);

	bc->cm = command_new(&command_delete_records);
	bc->cm->pattern = job->opt->topic_pattern;
	for (size_t i = 0; i < rows->n; i++) {
		command_add_cut(bc->cm, &fa, rows->v[i], names_one_topic);
	}
	for (size_t i = 0; job->pattern && i < job->cl->n_topics; i++) {
		struct command_subject subject = { .topic = job->cl->topics[i] };

		subject.by_hand = str_same(job->opt->topic_pattern, subject.topic->name);
		if (batch_wants_name(job, subject.topic))
			command_add_cuts(
				bc->cm, &fa, &subject, &job->cuts->partitions, target_of(job->opt));
	}
	batch_warn_unmatched(job);
}

/* A topic counts also if it has nothing to delete now, so that a scheduled command keeps working.
 */
static size_t count_topics(const struct command *cm)
{
	return cuts_count_topics(cm, true);
}

static json_t *losing_groups(const struct command_item *it)
{
	json_t *groups = json_array();

	for (size_t i = 0; it->removal && i < it->removal->n_readers; i++) {
		const struct reader_loss *loss = &it->removal->readers[i];
		size_t at = lower_bound(k, loss->losing.n, loss->losing.v[k] < it->partition);

		if (at < loss->losing.n && loss->losing.v[at] == it->partition)
			json_push(groups, json_text(loss->group));
	}
	return groups;
}

static json_t *log_dirs_of(const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = command_item_topic(it, cl);
	const struct partition *pt = topic_partition_find(tp, it->partition);
	json_t *dirs = json_array();

	for (size_t i = 0; pt && i < pt->n_replicas; i++) {
		struct freed_space space = cut_freed_space(cl, tp, pt->id, pt->ids[i], it->cut);
		json_t *one = json_object();

		json_put(one, "broker", json_integer(space.broker));
		json_put(one, "path", json_text(space.dir ? space.dir->path : NULL));
		json_put(one, "bytes_at_least", batch_count(space.dir, space.least));
		json_put(one, "bytes_at_most", batch_count(space.dir, space.most));
		json_put(one, "within_ms",
			json_integer(cut_space_delay(tp, cluster_broker_find(cl, space.broker))));
		json_push(dirs, one);
	}
	return dirs;
}

/* A table omits the partitions that have nothing to delete. */
static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const struct cluster *cl = bc->job->cl;
	const struct record_cut *cut = it->cut;
	json_t *findings = batch_change_findings(bc, it);

	if (it->reason && it->text)
		json_push(findings, batch_finding("error", it->reason, it->text));
	json_put(out, "findings", findings);
	json_put(out, "start", batch_count(cut->start >= 0, cut->start));
	if (it->state == ITEM_NOT_NEEDED)
		json_put(out, "records_removed", json_integer(0));
	if (it->reason)
		return it->state != ITEM_NOT_NEEDED || bc->job->opt->output != OUTPUT_TABLE;
	int64_t bytes = cut_freed_bytes(cl, command_item_topic(it, cl), it->partition, cut);

	json_put(out, "target", json_integer(cut->new_start));
	json_put(out, "records_removed", json_integer(cut->new_start - cut->start));
	json_put(out, "bytes_removed", batch_count(bytes >= 0, bytes));
	json_put(out, "unread_by", losing_groups(it));
	json_put(out, "log_dirs", log_dirs_of(it, cl));
	return true;
}

/* ---- explanations ---- */

static void explain(struct batch_change *bc)
{
	const struct command_words *words = &bc->op->change->findings.words;
	uint64_t n = (uint64_t)cuts_count_records(bc->cm, ITEM_PENDING);

	bc->deed = arena_printf(bc->cm->text, "delete %s", str_counted(bc->cm->text, n, "record"));
	if (batch_change_would_send(bc))
		batch_note(bc->job, "%s %s", words->how, words->warning);
}

static void conclude(struct batch_change *bc)
{
	struct command *cm = bc->cm;
	size_t n_done = command_totals(cm).n[ITEM_DONE];
	uint64_t n_records = (uint64_t)cuts_count_records(cm, ITEM_DONE);

	if (n_done == 0)
		return;
	batch_note(bc->job, "Deleted %s of %s. There is no undo. %s",
		str_counted(cm->text, n_records, "record"),
		str_counted(cm->text, n_done, "partition"),
		cuts_space_text(cm, ITEM_DONE, bc->job->cl, cm->text));
}

static const struct batch_change_form form = {
	.ops = &command_delete_records,
	.would = "would-delete",
	.done = "deleted",
	.not_needed = "not-needed",
	.count = count_topics,
	.draft = draft,
	.explain = explain,
	.conclude = conclude,
	.fill = fill,
};

static bool is_selected(struct batch_job *job, const struct topic *tp)
{
	return job->pattern && batch_wants_name(job, tp);
}

const struct batch_command cmd_delete_records = {
	.list = BATCH_TOPICS,
	.nothing = "these partitions have no such records",
	.fields = (const char *const[]){ "topic", "partition", "start", "target", "records_removed",
		"bytes_removed", "unread_by", "log_dirs", "action", "findings", "error",
		"journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "start",
		"target=NEW START", "records_removed=RECORDS", "bytes_removed=FREES UP TO",
		"action", "error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.spare_asks = ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.prepare = prepare,
	.release = release,
	.reads_config = is_selected,
	.act = batch_change,
	.takes_exact_names = true,
};
