/* SPDX-License-Identifier: Apache-2.0 */
/* kafops reset-offsets: sets the offsets of a group without members, or undoes that. */
#include <string.h>

#include "app/exit.h"
#include "app/planfile.h"
#include "base/secret.h"
#include "base/typed.h"
#include "batch/groups.h"
#include "change.h"
#include "core/change/reset_offsets.h"

/* What the options ask for. */
struct reset_request {
	struct arena *ar;
	struct reset_rows rows; /* of --from-file */
	struct ids partitions;  /* of --partition; none: all */
	struct ids found;       /* those of them that have an item */
	size_t n_clamped;
};

static const enum option_id targets[] = { OPT_TO_EARLIEST, OPT_TO_LATEST, OPT_TO_OFFSET,
	OPT_TO_DATETIME, OPT_BY_DURATION, OPT_SHIFT_BY, OPT_FROM_FILE, OPT_UNDO };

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
			"--by-duration, --shift-by, --from-file and --undo");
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
	return batch_change_check_usage(job, err);
}

/* ---- input ---- */

static bool read_partitions(const char *text, struct ids *out, struct err *err)
{
	for (size_t n; text; text = text[n] ? text + n + 1 : NULL) {
		int32_t partition = typed_number(text, n = strcspn(text, ","));

		if (partition < 0)
			return err_set(
				err, ERR_USAGE, "--partition needs numbers, such as 3 or 0,4");
		ids_add(out, partition);
	}
	return true;
}

static bool read_file(const struct options *opt, struct reset_request *rq, struct err *err)
{
	struct secret text = { 0 };
	SCOPED_STRBUF(bytes);

	if (!planfile_read_stream(opt->reset_file, &bytes, err))
		return false;
	typed_text(bytes.s, bytes.len, true, &text);
	bool is_read = strlen(secret_reveal(&text)) == text.n
		? reset_read_csv(secret_reveal(&text), opt->group, rq->ar, &rq->rows, err)
		: err_set(err, ERR_FORMAT, "it is not a text file. Save it as CSV");

	secret_fini(&text);
	return is_read || err_wrap(err, "can't use %s", opt->reset_file);
}

static bool prepare(struct batch_job *job, struct err *err)
{
	struct reset_request *rq = job->reset = mem_zalloc(sizeof(*rq));

	rq->ar = arena_new(0);
	return read_partitions(job->opt->partitions, &rq->partitions, err) &&
		(!job->opt->reset_file || read_file(job->opt, rq, err));
}

static void release(struct batch_job *job)
{
	if (!job->reset)
		return;
	arena_free(&job->reset->ar);
	ids_fini(&job->reset->partitions);
	ids_fini(&job->reset->found);
	mem_free(&job->reset);
}

/* ---- items ---- */

static void choose_topics(struct batch_job *job, struct strset *topics)
{
	const struct reset_rows *rows = &job->reset->rows;
	const char **names = mem_array(job->cl->n_topics + rows->n + 1, sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; job->pattern && i < job->cl->n_topics; i++)
		if (batch_wants_name(job, job->cl->topics[i]) &&
			(!job->cl->topics[i]->internal ||
				str_same(job->cl->topics[i]->name, job->opt->topic_pattern)))
			names[n++] = job->cl->topics[i]->name;
	for (size_t i = 0; !job->pattern && i < rows->n; i++)
		names[n++] = rows->v[i].topic;
	strset_fill(topics, names, n);
	mem_free(&names);
}

static void add(
	struct batch_change *bc, struct reset_target target, const char *topic, int32_t partition)
{
	struct reset_request *rq = bc->job->reset;
	struct reset reset = { bc->job->opt->group, target };

	if (rq->partitions.n > 0 && !ids_has(rq->partitions.v, rq->partitions.n, partition))
		return;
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
	struct reset_target target =
		opt->to_latest ? (struct reset_target){ .kind = RESET_LATEST } : opt->reset;

	for (const struct reset_row *row = rows->v; row && row < rows->v + rows->n; row++)
		if (strset_has(topics, row->topic))
			add(bc, (struct reset_target){ RESET_OFFSET, row->offset }, row->topic,
				row->partition);
	for (size_t i = 0; !opt->reset_file && i < topics->n; i++)
		add_topic(bc, target, cluster_topic_find(bc->job->cl, topics->v[i]));
	for (size_t i = 0; !opt->reset_file && opt->all_topics && gr && i < gr->n_parts; i++)
		add(bc, target, gr->parts[i].log->topic, gr->parts[i].log->partition);
	command_set_aside(bc->cm);
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	struct reset_effect effect = reset_effect_of(it, bc->job->cl);
	const struct findings *fs = &bc->op->change->findings;

	json_put(out, "group", json_text(it->consumer_group));
	json_put(out, "committed", batch_count(it->before, reset_offset_of(it->before)));
	json_put(out, "target", batch_count(it->after, reset_offset_of(it->after)));
	json_put(out, "skipped", batch_count(effect.skipped >= 0, effect.skipped));
	json_put(out, "repeated", batch_count(effect.repeated >= 0, effect.repeated));
	if (it->state == ITEM_PENDING && fs->n_errors > 0) {
		json_put(out, "action", json_text("refused"));
		json_put(out, "error", json_text(fs->v[0].kind));
	}
	return true;
}

/* ---- the command ---- */

static void explain(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct command_words *words = &bc->op->change->findings.words;

	if (job->opt->reset.kind == RESET_TIME)
		batch_note(job, "The target is the first record since %s.",
			reset_time_text((wall_ms){ job->opt->reset.n }, job->ar));
	if (job->opt->reset.kind == RESET_TIME && job->opt->reset.n > job->now.ms)
		batch_warn(job, "The time is in the future, so the target is the end.");
	if (job->reset->n_clamped > 0)
		batch_warn(job,
			"The target is outside the log in %s. kafops uses the log's start or end.",
			str_counted(job->ar, job->reset->n_clamped, "partition"));
	if (job->reset->rows.n_of_others > 0)
		batch_warn(job, "kafops ignores %s of other groups.",
			str_counted(job->ar, job->reset->rows.n_of_others, "line"));
	if (job->opt->execute || !change_is_open(bc->op->change) ||
		bc->op->change->findings.n_errors > 0)
		return;
	if (words->warning)
		batch_note(job, "%s", words->warning);
	batch_note(job,
		"Nothing was sent. To make this change, add: --operate --execute "
		"--expect-partitions %s",
		words->answer);
}

static void confirm(struct batch_change *bc, const struct traffic_wish *wish)
{
	struct batch_job *job = bc->job;
	char id[RECORD_ID_MAX];
	struct command_totals sum = command_totals(bc->cm);
	size_t n_other = 0;

	if (job->sent_id != 0 && !job->opt->value[OPT_UNDO] && sum.n_refused < bc->cm->n_items)
		batch_note(job, "To undo it: kafops reset-offsets%s --undo %s --operate --execute",
			batch_connection(job), record_id_text(id, job->sent_id));
	if (sum.n[ITEM_DONE] == 0)
		return;
	bool is_read = batch_read_round(job, wish);

	job->has_failed = false;
	for (size_t i = 0; i < bc->cm->n_items; i++)
		n_other += bc->cm->items[i].state == ITEM_DONE &&
			!(is_read && reset_is_in_force(&bc->cm->items[i], job->cl));
	if (n_other > 0)
		batch_warn(job,
			"The coordinator accepted the reset, but kafops can't confirm %s. A client "
			"may have committed since. See kafops groups --partitions.",
			str_counted(job->ar, n_other, "offset"));
	bc->has_failed |= n_other > 0;
}

/* Without items, the gate's check has no group to refuse. */
static bool refuses_empty(struct batch_job *job, const struct command *cm)
{
	struct finding ob = job->opt->group ? reset_obstacle(job->cl, job->opt->group, job->ar)
					    : (struct finding){ 0 };
	const struct ids *named = &job->reset->partitions, *found = &job->reset->found;

	for (uint32_t i = 0; !ob.kind && i < named->n; i++)
		if (!ids_has(found->v, found->n, named->v[i]))
			batch_warn(job, "The group has no offset on a partition %d.", named->v[i]);
	if (cm->n_items == 0 && ob.kind)
		batch_warn(job, "error: %s", ob.text);
	return cm->n_items == 0 && (ob.kind || found->n < named->n);
}

static bool select_items(
	struct batch_change *bc, struct batch_job *job, const struct strset *topics)
{
	if (!job->opt->value[OPT_UNDO]) {
		*bc = (struct batch_change){
			.job = job, .op = &job->world.op, .cm = command_new(&command_reset_offsets)
		};
		add_items(bc, topics);
		return true;
	}
	if (!batch_change_init_undo(bc, job))
		return false;
	const char *group =
		(bc->cm->n_items > 0 ? bc->cm->items : bc->cm->left_out)->consumer_group;

	if (!job->opt->group || str_same(group, job->opt->group))
		return true;
	batch_fail(job, arena_printf(job->ar, "that change was for another group: %s", group));
	command_free(&bc->cm);
	return false;
}

static int act(struct batch_job *job)
{
	const struct options *opt = job->opt;
	struct traffic_wish wish = { .focus = opt->group,
		.is_only_focus = opt->group != NULL,
		.time.ms = opt->reset.kind == RESET_TIME ? opt->reset.n : 0 };
	struct batch_change bc;
	int status = EXIT_FAILED;

	choose_topics(job, &wish.topics);
	if (batch_read_round(job, &wish) && select_items(&bc, job, &wish.topics)) {
		job->is_refused = refuses_empty(job, bc.cm);
		batch_change_run(&bc);
		explain(&bc);
		confirm(&bc, &wish);
		status = batch_change_end(&bc);
	}
	strset_fini(&wish.topics);
	return job->loop.signal ? exit_status_of_signal(job->loop.signal) : status;
}

static const struct batch_change_form form = { &command_reset_offsets, "would-reset", "reset",
	"not-needed", .fill = fill };

const struct batch_command cmd_reset_offsets = {
	.list = BATCH_TOPICS,
	.nothing = "the group has no offsets on these partitions",
	.fields = (const char *const[]){ "group", "topic", "partition", "committed", "target",
		"skipped", "repeated", "action", "error", "journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "committed", "target",
		"skipped", "repeated", "action", "error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS,
	.spare_asks = ASK_SETTINGS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.prepare = prepare,
	.release = release,
	.act = act,
};
