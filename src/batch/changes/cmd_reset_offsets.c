/* SPDX-License-Identifier: Apache-2.0 */
/* kafops reset-offsets: sets the offsets of a group without members, or undoes that. */
#include <string.h>

#include "app/exit.h"
#include "app/planfile.h"
#include "base/secret.h"
#include "base/strset.h"
#include "base/typed.h"
#include "batch/change.h"
#include "core/change/reset_offsets.h"
#include "core/groups/next.h"
#include "core/reset/csv.h"

enum { NAMED_MAX = 8 };

/* What the options ask for. */
struct reset_request {
	struct arena *ar;
	struct reset reset;
	struct strset topics;
	bool has_topics;        /* they are chosen */
	struct reset_rows rows; /* of --from-file */
	struct ids partitions;  /* of --partition; none: all */
	struct ids found;       /* those of them that have an item */
	size_t n_clamped;
};

static const enum option_id targets[] = { OPT_TO_EARLIEST, OPT_TO_LATEST, OPT_TO_OFFSET,
	OPT_TO_DATETIME, OPT_BY_DURATION, OPT_SHIFT_BY, OPT_SKIP_RECORD, OPT_TO_CURRENT,
	OPT_DELETE_OFFSETS, OPT_FROM_FILE, OPT_UNDO };

static bool check_modifiers(const struct options *opt, struct err *err)
{
	bool needs_offsets = opt->value[OPT_SHIFT_BY] || opt->skips_record || opt->to_current ||
		opt->deletes_offsets || opt->value[OPT_UNDO] ||
		(opt->all_topics && !opt->reset_file);

	if (opt->new_group && needs_offsets)
		return err_set(err, ERR_USAGE,
			"a new group has no offsets yet. Write --from-file, or --topic with a "
			"target such as --to-earliest");
	if (opt->exports && opt->deletes_offsets)
		return err_set(err, ERR_USAGE,
			"--delete-offsets has no targets. For a backup, write --to-current "
			"--export");
	if (opt->exports && opt->output != OUTPUT_TABLE)
		return err_set(err, ERR_USAGE, "--export prints CSV. Remove --output or --json");
	return true;
}

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	bool lists_partitions = opt->value[OPT_UNDO] || opt->value[OPT_FROM_FILE];
	int n_targets = 0, n_scopes = (opt->topic_pattern != NULL) + opt->all_topics;

	for (size_t i = 0; i < sizeof(targets) / sizeof(*targets); i++)
		n_targets += opt->value[targets[i]] != NULL;
	if (!opt->group && !opt->value[OPT_UNDO])
		return err_set(err, ERR_USAGE, "which group? Write --group NAME");
	if (n_targets != 1)
		return err_set(err, ERR_USAGE,
			"write one of --to-earliest, --to-latest, --to-offset, --to-datetime, "
			"--by-duration, --shift-by, --skip-record, --to-current, --from-file, "
			"--delete-offsets and --undo");
	if (opt->value[OPT_UNDO] && (n_scopes > 0 || opt->value[OPT_PARTITION]))
		return err_set(err, ERR_USAGE,
			"--undo reads the partitions from the journal. Remove --topic, "
			"--all-topics and --partition");
	if (n_scopes > 1)
		return err_set(err, ERR_USAGE, "write --topic or --all-topics, not both");
	if (n_scopes == 0 && !lists_partitions)
		return err_set(
			err, ERR_USAGE, "which topics? Write --topic PATTERN or --all-topics");
	if (opt->execute && opt->expect_partitions < 0 && !opt->value[OPT_UNDO])
		return err_set(err, ERR_USAGE,
			"--execute needs --expect-partitions N, the number of offsets that change. "
			"To see the number, run reset-offsets without --execute");
	return check_modifiers(opt, err) && batch_change_check_usage(job, err);
}

/* ---- input ---- */

static bool read_file(const struct options *opt, struct reset_request *rq, struct err *err)
{
	struct secret text = { 0 };
	SCOPED_STRBUF(bytes);

	if (!planfile_read_stream(opt->reset_file, &bytes, err))
		return false;
	typed_text(bytes.s, bytes.len, true, &text);
	bool is_read = typed_check(&text, err) &&
		reset_read_csv(secret_reveal(&text), opt->group, rq->ar, &rq->rows, err);

	secret_fini(&text);
	return is_read || err_wrap(err, "can't use %s", opt->reset_file);
}

static struct reset reset_of(const struct options *opt)
{
	struct reset reset = { .group = opt->group,
		.target = opt->reset,
		.isolation = opt->isolation,
		.is_isolation_chosen = opt->value[OPT_ISOLATION] != NULL,
		.allows_new_group = opt->new_group,
		.is_export = opt->exports && !opt->execute };

	if (opt->to_latest)
		reset.target.kind = RESET_LATEST;
	else if (opt->skips_record)
		reset.target.kind = RESET_SKIP_RECORD;
	else if (opt->to_current)
		reset.target.kind = RESET_CURRENT;
	else if (opt->deletes_offsets)
		reset.target.kind = RESET_DELETE;
	return reset;
}

static bool prepare(struct batch_job *job, struct err *err)
{
	struct reset_request *rq = job->reset = mem_zalloc(sizeof(*rq));

	rq->ar = arena_new(0);
	rq->reset = reset_of(job->opt);
	return batch_read_partitions(job->opt->partitions, &rq->partitions, err) &&
		(!job->opt->reset_file || read_file(job->opt, rq, err));
}

static void release(struct batch_job *job)
{
	if (!job->reset)
		return;
	arena_free(&job->reset->ar);
	ids_fini(&job->reset->partitions);
	ids_fini(&job->reset->found);
	strset_fini(&job->reset->topics);
	mem_free(&job->reset);
}

/* ---- items ---- */

static bool takes_own_topics(const struct options *opt)
{
	return opt->all_topics && !opt->reset_file;
}

static bool wants_partition(const struct reset_request *rq, int32_t partition)
{
	return rq->partitions.n == 0 || ids_has(rq->partitions.v, rq->partitions.n, partition);
}

static void choose_topics(struct batch_job *job, struct strset *topics)
{
	const struct reset_rows *rows = &job->reset->rows;
	const struct consumer_group *gr = traffic_group(job->cl->traffic, job->opt->group);
	size_t n_own = gr && takes_own_topics(job->opt) ? gr->n_parts : 0, n = 0;
	const char **names = mem_array(job->cl->n_topics + rows->n + n_own + 1, sizeof(*names));

	for (size_t i = 0; job->pattern && i < job->cl->n_topics; i++)
		if (batch_wants_name(job, job->cl->topics[i]) &&
			(!job->cl->topics[i]->internal ||
				str_same(job->cl->topics[i]->name, job->opt->topic_pattern)))
			names[n++] = job->cl->topics[i]->name;
	for (size_t i = 0; !job->pattern && i < rows->n; i++)
		names[n++] = rows->v[i].topic;
	for (size_t i = 0; i < n_own; i++)
		names[n++] = gr->parts[i].log->topic;
	strset_fill(topics, names, n);
	mem_free(&names);
}

static void add(
	struct batch_change *bc, struct reset_target target, const char *topic, int32_t partition)
{
	struct reset_request *rq = bc->job->reset;
	struct reset reset = rq->reset;

	if (!wants_partition(rq, partition))
		return;
	reset.target = target;
	rq->n_clamped += !command_add_reset(bc->cm, bc->job->cl, &reset, topic, partition);
	if (rq->partitions.n > 0)
		ids_add(&rq->found, partition);
}

/* A partition that was named, but doesn't exist, gets an item that says so. */
static void add_topic(struct batch_change *bc, struct reset_target target, const struct topic *tp)
{
	const struct ids *named = &bc->job->reset->partitions;

	for (size_t i = 0; tp && i < (named->n > 0 ? named->n : tp->n_parts); i++)
		add(bc, target, tp->name, named->n > 0 ? named->v[i] : tp->parts[i].id);
}

static void add_items(struct batch_change *bc, const struct strset *topics)
{
	const struct options *opt = bc->job->opt;
	const struct consumer_group *gr = traffic_group(bc->job->cl->traffic, opt->group);
	const struct reset_rows *rows = &bc->job->reset->rows;
	struct reset_target target = bc->job->reset->reset.target;

	for (const struct reset_row *row = rows->v; row && row < rows->v + rows->n; row++)
		if (strset_has(topics, row->topic))
			add(bc, (struct reset_target){ RESET_OFFSET, row->offset }, row->topic,
				row->partition);
	for (size_t i = 0; !opt->reset_file && !opt->all_topics && i < topics->n; i++)
		add_topic(bc, target, cluster_topic_find(bc->job->cl, topics->v[i]));
	for (size_t i = 0; takes_own_topics(opt) && gr && i < gr->n_parts; i++)
		if (gr->parts[i].offset >= 0)
			add(bc, target, gr->parts[i].log->topic, gr->parts[i].log->partition);
	command_set_aside(bc->cm);
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	struct reset_effect effect = reset_effect_of(it, bc->job->cl);
	int64_t committed = reset_offset_of(it->before), now = reset_offset_now(it, bc->job->cl);

	if (it->state == ITEM_PENDING && now != committed) {
		committed = now;
		effect = (struct reset_effect){ -1, -1 };
	}
	json_put(out, "group", json_text(it->consumer_group));
	json_put(out, "committed", batch_count(committed >= 0, committed));
	json_put(out, "target", batch_count(it->after, reset_offset_of(it->after)));
	json_put(out, "skipped", batch_count(effect.skipped >= 0, effect.skipped));
	json_put(out, "repeated", batch_count(effect.repeated >= 0, effect.repeated));
	return true;
}

/* Replaces the table. */
static void export(struct batch_job *job)
{
	SCOPED_STRBUF(csv);

	for (size_t i = 0; i < json_array_size(job->items); i++) {
		json_t *item = items_get(job->items, i);
		const json_t *target = json_object_get(item, "target");

		if (json_is_integer(target) && json_is_null(json_object_get(item, "error")))
			strbuf_printf(&csv, "%s,%lld,%lld\n",
				json_string_value(json_object_get(item, "topic")),
				json_integer_value(json_object_get(item, "partition")),
				json_integer_value(target));
		json_decref(item);
	}
	json_array_clear(job->items);
	if (csv.len > 0 && !job->is_refused)
		job->stream.heading = strbuf_to_arena(&csv, job->reset->ar);
}

/* ---- explanations ---- */

/* The partitions of the group's topics on which it has no offset. */
struct omitted {
	struct strbuf *names;
	size_t n;
	int64_t at_stake;
};

static void add_omitted(struct omitted *om, const struct batch_job *job,
	const struct consumer_group *gr, const struct topic *tp)
{
	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		int32_t id = tp->parts[i].id;
		const struct group_partition *pa = group_partition_find(gr, tp->name, id);

		if ((pa && pa->offset >= 0) || !wants_partition(job->reset, id))
			continue;
		if (om->n++ < NAMED_MAX)
			strbuf_printf(om->names, "%s%s:%d", om->n > 1 ? ", " : "", tp->name, id);
		if (pa)
			om->at_stake += group_next_read(pa, job->reset->reset.isolation).at_stake;
	}
}

static void explain_omitted(struct batch_job *job)
{
	const struct consumer_group *gr = traffic_group(job->cl->traffic, job->opt->group);
	const struct strset *topics = &job->reset->topics;
	SCOPED_STRBUF(text);
	struct omitted om = { .names = &text };

	for (size_t i = 0; gr && gr->is_current && i < topics->n; i++)
		add_omitted(&om, job, gr, cluster_topic_find(job->cl, topics->v[i]));
	if (om.n == 0)
		return;
	if (om.n > NAMED_MAX)
		strbuf_printf(&text, " and %zu more", om.n - NAMED_MAX);
	strbuf_put(&text, ", where the group has no offset.");
	if (om.at_stake > 0)
		strbuf_printf(&text, " %s To set an offset there, reset with --topic.",
			reset_policy_text(om.at_stake, job->ar));
	batch_warn(job, "%s leaves out %s", job->opt->all_topics ? "--all-topics" : "--to-current",
		text.s);
}

static void explain_time(struct batch_job *job)
{
	const char *typed = job->opt->value[OPT_BY_DURATION];
	const char *ago = typed ? reset_duration_text(typed, job->ar) : NULL;
	const char *time = reset_time_text((wall_ms){ job->opt->reset.n }, job->ar);

	if (ago)
		batch_note(job, "The target is the first record since %s ago: %s.", ago, time);
	else
		batch_note(job, "The target is the first record since %s.", time);
	if (job->opt->reset.n > job->now.ms)
		batch_warn(job, "The time is in the future, so the target is the end.");
}

/* batch_change reports no infos, and no other findings if nothing changes. */
static void explain_findings(struct batch_change *bc)
{
	const struct findings *fs = &bc->op->change->findings;
	const struct finding *undecided = findings_find(fs, RESET_ISOLATION_UNKNOWN, NULL);

	if (undecided && bc->cm->n_items == 0 && fs->n_errors == 1)
		batch_warn(bc->job, "error: %s", undecided->text);
	for (size_t i = 0; i < fs->n; i++)
		if (fs->v[i].severity == SEVERITY_INFO && !fs->v[i].topic)
			batch_note(bc->job, "%s", fs->v[i].text);
		else if (fs->v[i].severity == SEVERITY_WARNING && bc->cm->n_items == 0)
			batch_warn(bc->job, "warning: %s", fs->v[i].text);
}

static void explain_file(struct batch_job *job)
{
	const struct reset_rows *rows = &job->reset->rows;

	if (rows->column)
		batch_warn(job, "kafops reads the offsets from the column \"%s\".", rows->column);
	if (rows->n_of_others > 0)
		batch_warn(job, "kafops ignores %s of other groups.",
			str_counted(job->ar, rows->n_of_others, "line"));
	if (rows->n_empty > 0)
		batch_warn(job, "kafops ignores %s without an offset.",
			str_counted(job->ar, rows->n_empty, "line"));
}

static void explain(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct command_words *words = &bc->op->change->findings.words;

	if (job->opt->reset.kind == RESET_TIME)
		explain_time(job);
	if ((takes_own_topics(job->opt) && !job->opt->deletes_offsets) ||
		job->reset->reset.target.kind == RESET_CURRENT)
		explain_omitted(job);
	if (job->opt->group && !traffic_group(job->cl->traffic, job->opt->group) &&
		!job->reset->reset.allows_new_group && !job->cl->traffic->gap)
		batch_note(job, "To create the group, use --new-group.");
	explain_file(job);
	explain_findings(bc);
	if (job->reset->n_clamped > 0)
		batch_warn(job,
			"The target is outside the log in %s. kafops uses the log's start or end.",
			str_counted(job->ar, job->reset->n_clamped, "partition"));
	if (job->opt->exports && words->warning)
		batch_note(job, "%s", words->warning);
	if (!batch_change_would_send(bc))
		return;
	if (words->warning)
		batch_note(job, "%s", words->warning);
	if (job->opt->skips_record && bc->cm->n_items == 1)
		batch_note(job,
			"Each run of --skip-record skips another record. --to-offset %s skips only "
			"this one.",
			bc->cm->items->after);
}

/* ---- the command ---- */

/* Without items, the gate's check has no group to refuse. */
static bool refuses_empty(struct batch_job *job, const struct command *cm)
{
	struct finding ob = reset_obstacle_of(job->cl, &job->reset->reset, job->ar);
	const struct ids *named = &job->reset->partitions, *found = &job->reset->found;

	for (uint32_t i = 0; !ob.kind && i < named->n; i++)
		if (!ids_has(found->v, found->n, named->v[i]))
			batch_warn(job, "The group has no offset on partition %d.", named->v[i]);
	if (cm->n_items == 0 && ob.kind)
		batch_warn(job, "error: %s", ob.text);
	return cm->n_items == 0 && (ob.kind || found->n < named->n);
}

static const struct command_item *item_at(const struct command *cm, size_t at)
{
	return at < cm->n_items ? &cm->items[at] : &cm->left_out[at - cm->n_items];
}

/* One deletion in the console can have several groups, but a reset has only one. */
static bool draft_undo(struct batch_change *bc)
{
	struct batch_job *job = bc->job;

	batch_change_draft(bc);
	if (!bc->cm)
		return false;
	const char *first = item_at(bc->cm, 0)->consumer_group;
	size_t n_all = bc->cm->n_items + bc->cm->n_left_out;

	command_keep_group(bc->cm, job->opt->group ? job->opt->group : first);
	size_t n_kept = bc->cm->n_items + bc->cm->n_left_out;

	if (n_kept == 0)
		batch_fail(
			job, arena_printf(job->ar, "that change was for another group: %s", first));
	else if (n_kept < n_all && !job->opt->group)
		batch_fail(job, "that change has deleted several groups. Add --group NAME");
	return !job->has_failed;
}

/* The journal names the group and the topics of an undo. */
static bool choose_undone(struct batch_change *bc)
{
	struct reset_request *rq = bc->job->reset;

	if (!draft_undo(bc))
		return false;
	const struct command *cm = bc->cm;
	const struct command_item *first = item_at(cm, 0);
	size_t n = cm->n_items + cm->n_left_out;
	const char **names = arena_alloc(rq->ar, n * sizeof(*names));

	for (size_t i = 0; i < n; i++)
		names[i] = item_at(cm, i)->topic;
	strset_fill(&rq->topics, names, n);
	rq->reset.group = arena_strdup(rq->ar, first->consumer_group);
	rq->reset.allows_new_group = !first->before;
	return true;
}

/* The first round only finds the topics, so it needs no target. */
static void draft(struct batch_change *bc)
{
	struct reset current = { .group = bc->job->opt->group, .target.kind = RESET_CURRENT };

	bc->cm = command_reset_new(&current, NULL, 0);
}

static enum select_result select_topics(struct batch_change *bc)
{
	struct reset_request *rq = bc->job->reset;

	if (!bc->job->opt->value[OPT_UNDO])
		choose_topics(bc->job, &rq->topics);
	else if (!choose_undone(bc))
		return SELECT_FAILED;
	rq->has_topics = true;
	command_free(&bc->cm);
	bc->cm = command_reset_new(&rq->reset, (const char *const *)rq->topics.v, rq->topics.n);
	return SELECT_READ_AGAIN;
}

static enum select_result select_items(struct batch_change *bc)
{
	struct batch_job *job = bc->job;

	if (!job->reset->has_topics)
		return select_topics(bc);
	if (!job->opt->value[OPT_UNDO])
		add_items(bc, &job->reset->topics);
	else if (!draft_undo(bc))
		return SELECT_FAILED;
	job->is_refused = refuses_empty(job, bc->cm);
	return SELECT_DONE;
}

static int act(struct batch_job *job)
{
	int status = batch_change(job);

	job->is_refused |= status == EXIT_REFUSED;
	if (job->opt->exports)
		export(job);
	return status;
}

static const struct batch_change_form form = { &command_reset_offsets, "would-reset", "reset",
	"not-needed", .counts_partitions = true, .fails_as_whole = true, .draft = draft,
	.select = select_items, .explain = explain, .fill = fill };

const struct batch_command cmd_reset_offsets = {
	.list = BATCH_TOPICS,
	.nothing = "the group has no offsets on these partitions",
	.fields = (const char *const[]){ "group", "topic", "partition", "committed", "target",
		"skipped", "repeated", "action", "error", "journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "committed", "target",
		"skipped", "repeated", "action", "error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.spare_asks = ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.prepare = prepare,
	.release = release,
	.act = act,
	.takes_exact_names = true,
};
