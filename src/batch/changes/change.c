/* SPDX-License-Identifier: Apache-2.0 */
/* Drives a command through the gate without a screen. */
#include "change.h"

#include <stdlib.h>
#include <string.h>

#include "app/audit.h"
#include "app/exit.h"
#include "base/mem.h"
#include "base/typed.h"
#include "core/change/record.h"
#include "core/cluster/appraisal.h"
#include "view/changes/finding_text.h"

/* Five seconds after a signal, the program ends without an answer. */
enum { STOPPING_MS = 4000, APPRAISE_MS = (APPRAISAL_TOTAL_S + 1) * 1000 };

bool batch_change_check_usage(const struct batch_job *job, struct err *err)
{
	const struct batch_change_form *form = job->command->change;
	const struct command_parameter *parameter = form->ops->parameter;
	const struct options *opt = job->opt;
	uint64_t id;

	if (opt->value[OPT_UNDO] && (opt->topic_pattern || opt->parameter))
		return err_set(err, ERR_USAGE,
			"--undo reads the topics and values from the journal. Remove their "
			"options");
	if (opt->value[OPT_UNDO])
		return record_id_parse(opt->value[OPT_UNDO], &id) ||
			err_set(err, ERR_USAGE,
				"--undo needs the id of a change. See kafops journal");
	if (form->no_topic && !opt->topic_pattern)
		return err_set(err, ERR_USAGE, "%s", form->no_topic);
	return !parameter || parameter->is_valid(opt->parameter ? opt->parameter : "", err);
}

void batch_change_init(struct batch_change *bc, struct batch_job *job)
{
	const struct command_ops *ops = job->command->change->ops;
	const char *pattern = job->opt->topic_pattern;
	struct command_facts fa = operate_facts(&job->world.op);
	struct command_subject subject = { .name = job->opt->subject,
		.parameter = job->opt->parameter };

	*bc = (struct batch_change){ .job = job, .op = &job->world.op, .cm = command_new(ops) };
	bc->cm->pattern = pattern;
	if (pattern == NULL)
		ops->select(bc->cm, &fa, &subject);
	for (size_t i = 0; pattern != NULL && i < job->cl->n_topics; i++) {
		subject.topic = job->cl->topics[i];
		subject.by_hand = str_same(pattern, subject.topic->name);
		if (batch_wants_name(job, subject.topic))
			ops->select(bc->cm, &fa, &subject);
	}
	command_set_aside(bc->cm);
	batch_warn_unmatched(job);
}

bool batch_change_init_undo(struct batch_change *bc, struct batch_job *job)
{
	struct err err = { 0 };
	uint64_t id = 0;

	record_id_parse(job->opt->value[OPT_UNDO], &id);
	*bc = (struct batch_change){ .job = job,
		.op = &job->world.op,
		.cm = audit_undo(job->command->change->ops->inverse, id, NULL, job->cl, &err) };
	if (bc->cm == NULL)
		batch_fail(job, err.text);
	return bc->cm != NULL;
}

/* Findings about items are warnings only next to a table, which has no column for them. */
static void warn_findings(struct batch_job *job, const struct findings *fs, bool of_items)
{
	size_t n;
	struct finding_group *groups = finding_groups(fs->v, fs->n, &n);
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n && (!of_items || job->opt->output == OUTPUT_TABLE); i++) {
		if ((groups[i].n_names > 0) != of_items ||
			groups[i].first->severity == SEVERITY_INFO)
			continue;
		strbuf_clear(&text);
		finding_group_text(&groups[i], 0, &text);
		batch_warn(job, "%s: %s", severity_name(groups[i].first->severity), text.s);
	}
	mem_free(&groups);
}

static void advise_resets(struct batch_change *bc)
{
	const struct findings *fs = &bc->op->change->findings;
	const struct reset_advice *advice = &fs->resets;
	bool is_refused = fs->n_errors > 0 || bc->is_refused ||
		command_totals(bc->cm).n_refused == bc->cm->n_items;

	if (advice->n == 0 || is_refused)
		return;
	batch_note(bc->job, "%s", advice->when);
	for (size_t i = 0; i < advice->n; i++)
		batch_note(bc->job, "  kafops reset-offsets%s %s", batch_connection(bc->job),
			advice->options[i]);
	if (advice->n_omitted > 0)
		batch_note(bc->job, TEXT_MORE_RESETS, advice->n_omitted);
}

static bool names_cluster(const struct batch_job *job, const char *name)
{
	const char *typed = job->opt->expect_cluster;

	return typed && (str_same(typed, name) || str_same(typed, job->cl->cluster_id));
}

/* Two options stand for what is typed in the console. */
static bool is_expected(struct batch_change *bc, const struct command_words *words)
{
	const struct options *opt = bc->job->opt;
	const struct batch_change_form *form = bc->job->command->change;
	size_t n = form->count ? form->count(bc->cm) : bc->cm->n_items;
	enum option_id option =
		opt->value[OPT_EXPECT_PARTITIONS] ? OPT_EXPECT_PARTITIONS : OPT_EXPECT_COUNT;
	int64_t expected = opt->expect_count ? typed_number(opt->expect_count, SIZE_MAX)
					     : opt->expect_partitions;

	/* The journal's id names the items of an undo, but not the records that it removes. */
	if (bc->cm->destroys && !opt->value[option]) {
		bc->unfit = "--expect-count";
		batch_warn(bc->job,
			"Nothing was sent: this undo can remove records. Add --expect-count %zu.",
			n);
	} else if ((words->answer != NULL || form->count) && !form->needs_no_count &&
		expected != (int64_t)n && (opt->value[option] || !opt->value[OPT_UNDO])) {
		bc->unfit = option == OPT_EXPECT_COUNT ? "--expect-count" : "--expect-partitions";
		batch_warn(bc->job, "Nothing was sent: %s is %s, but %s would be %s.", bc->unfit,
			opt->value[option],
			str_counted(bc->cm->text, n, form->count ? "topic" : bc->cm->ops->noun),
			command_done(bc->cm->ops, bc->job->cl, true));
	} else if (words->cluster != NULL && !names_cluster(bc->job, words->cluster)) {
		batch_warn(bc->job,
			"Nothing was sent: %s --expect-cluster NAME, with the name from line 1 of "
			"the console.",
			opt->expect_cluster ? "this cluster has another name. Write"
					    : "this change also needs the cluster's name. Add");
		bc->unfit = "--expect-cluster";
	}
	return bc->unfit == NULL;
}

/* Doesn't repeat an error of the whole command, which warn_findings has reported. */
static void warn_refused(struct batch_job *job, const struct change *cg)
{
	if (cg->n_repeated > 0)
		batch_warn(job, "Nothing was sent.%s", cg->refused + cg->n_repeated);
	else
		batch_warn(job, "%s", cg->refused);
}

static void execute(struct batch_change *bc)
{
	const struct change *cg = bc->op->change;
	const struct command_words *words = &cg->findings.words;
	enum gate_verdict verdict = gate_accept(bc->op->gate);
	char text[GATE_TEXT_MAX];
	mono_ms deadline;

	if (verdict == GATE_OK && is_expected(bc, words))
		verdict = gate_confirm(bc->op->gate, words->answer, words->cluster);
	if (verdict == GATE_REFUSED)
		warn_refused(bc->job, cg);
	else if (verdict != GATE_OK)
		batch_warn(bc->job,
			"Nothing was sent: the cluster changed during the check. Run the command "
			"again.");
	bc->job->sent_id = change_running(cg);
	bc->is_refused = !change_running(cg);
	while (change_running(cg) && batch_wait(bc->job, BATCH_NO_DEADLINE, CHANGE_TURN_MS))
		continue;
	/* After a signal, waits a little for the answer to the current request. */
	gate_stop(bc->op->gate);
	deadline = batch_deadline(bc->job, STOPPING_MS);
	while (change_running(cg) && batch_wait_despite_signal(bc->job, deadline, CHANGE_TURN_MS))
		continue;
	if (change_running(cg))
		batch_warn(bc->job,
			"Interrupted before the answer. OUTCOME UNKNOWN: check the %s before you "
			"try again.",
			bc->cm->ops->view);
	if (gate_take_message(bc->op->gate, text, sizeof(text), &bc->has_failed) && bc->has_failed)
		batch_warn(bc->job, "%s", text);
}

void batch_change_run(struct batch_change *bc)
{
	const struct options *opt = bc->job->opt;
	const struct findings *fs = &bc->op->change->findings;
	dur_ms most = opt->execute ? 0 : opt->timeout < APPRAISE_MS ? opt->timeout : APPRAISE_MS;
	const char *more = bc->job->command->change->more_options;
	struct findings left_out;
	mono_ms deadline;

	operate_begin(bc->op, bc->cm, most);
	left_out = command_left_out(bc->cm);
	warn_findings(bc->job, &left_out, true);
	findings_fini(&left_out);
	/* "Nothing to do" is wrong if, for example, this is another cluster. */
	if (bc->cm->n_items == 0 && (bc->cm->ops->deletes_topics || fs->n_errors == 1)) {
		for (size_t i = 0; i < fs->n_errors; i++)
			if (str_same(fs->v[i].kind, "wrong-cluster"))
				batch_warn(bc->job, "error: %s", fs->v[i].text);
		gate_drop(bc->op->gate);
		return;
	}
	deadline = batch_deadline(bc->job, most);
	while (operate_is_appraising(bc->op) && batch_wait(bc->job, deadline, CHANGE_TURN_MS))
		continue;
	warn_findings(bc->job, fs, false);
	warn_findings(bc->job, fs, true);
	if (opt->execute)
		execute(bc);
	else if (fs->n_errors > 0)
		batch_warn(bc->job, "Nothing can be sent until the errors are resolved.");
	else if (fs->words.answer == NULL && !bc->job->command->change->count)
		batch_note(bc->job,
			"Nothing was sent. To make this change, add: --operate --execute%s",
			more ? more : "");
	advise_resets(bc);
}

static const char *action_of(
	const struct batch_change *bc, const struct command_item *it, const char **error)
{
	const struct batch_change_form *form = bc->job->command->change;
	const struct change *cg = bc->op->change;
	bool is_refused = bc->is_refused || cg->stopped != NULL;

	if (it->state == ITEM_DONE || it->state == ITEM_NOT_NEEDED)
		return it->state == ITEM_DONE ? form->done : form->not_needed;
	*error = it->reason != NULL ? it->reason : it->text;
	if (it->state == ITEM_EXCLUDED || it->state == ITEM_NOT_SENT)
		return "refused";
	if (it->state != ITEM_PENDING)
		return it->state == ITEM_FAILED ? "failed" : "unknown";
	*error = cg->stopped != NULL ? cg->stopped : bc->unfit;
	for (size_t i = 0; i < cg->findings.n_errors; i++)
		is_refused |= str_same(cg->findings.v[i].topic, it->name);
	return is_refused ? "refused" : form->would;
}

/* Null for a field that isn't a plain member of the item. */
static json_t *member_of(
	const struct batch_change_form *form, const struct command_item *it, const char *field)
{
	if (str_same(field, "topic"))
		return json_text(it->topic);
	if (str_same(field, "partition"))
		return batch_count(it->partition != PARTITION_NONE, it->partition);
	if (str_same(field, "setting"))
		return json_text(it->setting);
	if (str_same(field, form->before))
		return json_text(it->before);
	return str_same(field, form->after) ? json_text(it->after) : json_null();
}

static void put_item(struct batch_change *bc, const struct command_item *it)
{
	const struct batch_change_form *form = bc->job->command->change;
	json_t *out = json_object();
	const char *error = NULL;
	char id[RECORD_ID_MAX];

	for (const char *const *field = bc->job->command->fields; *field != NULL; field++)
		json_put(out, *field, member_of(form, it, *field));
	json_put(out, "action", json_text(action_of(bc, it, &error)));
	json_put(out, "error", json_text(error));
	if (bc->op->change->id != 0 && it->reason == NULL)
		json_put(out, "journal_id", json_text(record_id_text(id, bc->op->change->id)));
	if (form->fill == NULL || form->fill(bc, it, out))
		json_push(bc->job->items, out);
	else
		json_decref(out);
}

static int status_of(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	bool has_excluded = false;

	for (size_t i = 0; i < cm->n_left_out; i++)
		has_excluded |= cm->left_out[i].state == ITEM_EXCLUDED;
	if (bc->job->loop.signal != 0)
		return exit_status_of_signal(bc->job->loop.signal);
	if (cm->n_items == 0 && has_excluded)
		return EXIT_REFUSED;
	if (bc->is_refused ||
		(change_is_open(bc->op->change) && bc->op->change->findings.n_errors > 0))
		return EXIT_REFUSED;
	if (cm->n_items > 0 && command_totals(cm).n_refused == cm->n_items)
		return EXIT_FAILED;
	return bc->has_failed || has_excluded ? EXIT_SOME_FAILED : EXIT_DONE;
}

int batch_change_end(struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	int status = status_of(bc);

	if (cm->n_left_out > 1)
		qsort(cm->left_out, cm->n_left_out, sizeof(*cm->left_out), command_item_cmp);
	for (size_t i = 0, k = 0; i < cm->n_items || k < cm->n_left_out;)
		if (k == cm->n_left_out ||
			(i < cm->n_items && command_item_cmp(&cm->items[i], &cm->left_out[k]) < 0))
			put_item(bc, &cm->items[i++]);
		else
			put_item(bc, &cm->left_out[k++]);
	world_close(&bc->job->world);
	return status;
}

int batch_change(struct batch_job *job)
{
	struct batch_change bc;

	if (job->opt->value[OPT_UNDO] == NULL)
		batch_change_init(&bc, job);
	else if (!batch_change_init_undo(&bc, job))
		return EXIT_FAILED;
	batch_change_run(&bc);
	return batch_change_end(&bc);
}

void batch_warn_ignored_runs(struct batch_job *job)
{
	const struct run_list *list = job->world.facts.runs;

	for (size_t i = 0; i < list->n; i++)
		if (!list->v[i].run)
			batch_warn(job,
				"kafops ignores run %s, which may still have moves and throttles: "
				"%s",
				list->v[i].id, list->v[i].error);
}
