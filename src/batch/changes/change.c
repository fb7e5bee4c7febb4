/* SPDX-License-Identifier: Apache-2.0 */
/* Turns options into the order and the confirmation of a change, and its result into items. */
#include "batch/change.h"

#include <stdlib.h>
#include <string.h>

#include "app/audit.h"
#include "app/exit.h"
#include "base/mem.h"
#include "base/typed.h"
#include "change_consent.h"
#include "core/change/record.h"
#include "core/change/unsent.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/error_codes.h"
#include "core/configs/configs.h"
#include "core/pattern/pattern.h"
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

bool batch_read_partitions(const char *text, struct ids *out, struct err *err)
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

static void select_subjects(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct command_ops *ops = job->command->change->ops;
	const char *pattern = job->opt->topic_pattern;
	struct command_facts fa = operate_facts(&job->world.op);
	struct command_subject subject = { .name = job->opt->subject,
		.parameter = job->opt->parameter };

	bc->cm = command_new(ops);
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

void batch_change_draft(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	struct err err = { 0 };
	uint64_t id = 0;

	command_free(&bc->cm);
	if (!job->opt->value[OPT_UNDO]) {
		select_subjects(bc);
		return;
	}
	record_id_parse(job->opt->value[OPT_UNDO], &id);
	bc->cm = audit_undo(job->command->change->ops->inverse, id, NULL, job->cl, &err);
	if (bc->cm == NULL)
		batch_fail(job, err.text);
}

static enum select_result select_items(void *ctx, struct command **cm)
{
	struct batch_change *bc = ctx;
	enum select_result result = bc->job->command->change->select(bc);

	*cm = bc->cm;
	return result;
}

static dur_ms appraisal_limit(const struct options *opt)
{
	return dur_sooner(opt->timeout, APPRAISE_MS);
}

static bool wait_a_turn(struct batch_change *bc)
{
	return batch_wait(bc->job, BATCH_NO_DEADLINE, CHANGE_TURN_MS);
}

static void warn_if_late(struct batch_change *bc)
{
	if (operate_is_late(bc->op))
		batch_warn(bc->job,
			"the brokers didn't answer within %s. Allow more time with --timeout",
			UNITS_LIMIT(bc->job->opt->timeout));
}

/* Waits until the check knows who uses the topics. */
static void await_use(struct batch_change *bc)
{
	enum { COMMITS_MS = 10000 };
	const struct findings *fs = &bc->op->change->findings;
	bool is_refused_anyway = bc->job->opt->execute && fs->n_errors > 0;
	mono_ms deadline = batch_deadline(bc->job, COMMITS_MS);

	if (is_refused_anyway)
		return;
	while (operate_is_appraising(bc->op) && wait_a_turn(bc))
		continue;
	while (findings_await_commits(fs) && batch_wait(bc->job, deadline, CHANGE_TURN_MS))
		continue;
}

/* False: the change has ended before its check. */
static bool await_check(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	struct change_order order = { .cm = bc->cm,
		.ctx = bc,
		.timeout = job->opt->timeout,
		.appraise_ms = appraisal_limit(job->opt),
		.is_confirmed = job->opt->execute,
		.consent = bc->consent };
	bool has_announced = false;

	if (job->command->change->select)
		order.select = select_items;
	operate_begin(bc->op, order);
	while (operate_is_preparing(bc->op) && !job->loop.signal) {
		if (bc->op->step == FLOW_SELECTED && bc->cm->ops->awaits_clients &&
			!has_announced) {
			batch_say(arena_printf(job->ar,
				"Waiting up to %s for running groups and open transactions.",
				UNITS_DUR(SETTLING_MS)));
			has_announced = true;
		}
		wait_a_turn(bc);
		batch_date_answer(job);
	}
	bool is_checked = bc->op->step == FLOW_CHECKED;

	if (is_checked)
		await_use(bc);
	/* An interrupted dry run still shows what it has found. */
	if (job->loop.signal && (!is_checked || job->opt->execute)) {
		operate_stop_waiting(bc->op);
		batch_warn(job, "%s", UNSENT(.event = "Interrupted"));
		return false;
	}
	warn_if_late(bc);
	job->has_failed |= bc->op->step != FLOW_CHECKED;
	return bc->op->step == FLOW_CHECKED;
}

/* Findings about items are warnings next to a table, which has no column for them, or if they harm.
 */
static void warn_findings(
	struct batch_job *job, const struct findings *fs, enum warning_rank rank, bool of_items)
{
	size_t n;
	struct finding_group *groups = finding_groups(fs->v, fs->n, &n);
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n; i++) {
		const struct finding *fi = groups[i].first;
		bool is_in_item =
			of_items && job->opt->output != OUTPUT_TABLE && fi->harm == HARM_NONE;

		if ((groups[i].n_names > 0) != of_items || finding_rank(fi) != rank)
			continue;
		if (is_in_item || fi->severity == SEVERITY_INFO)
			continue;
		strbuf_clear(&text);
		finding_group_text(&groups[i], 0, NULL, &text);
		batch_warn(job, "%s: %s", severity_name(fi->severity), text.s);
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

static bool names_cluster(const struct batch_change *bc)
{
	const char *typed = bc->job->opt->expect_cluster;
	struct command_facts fa = operate_facts(bc->op);

	if (!typed)
		return false;
	return str_same(typed, command_cluster_name(bc->cm->text, &fa)) ||
		str_same(typed, fa.cl->cluster_id);
}

static size_t count_of(const struct batch_change *bc)
{
	const struct batch_change_form *form = bc->job->command->change;

	return form->count ? form->count(bc->cm) : bc->cm->n_items;
}

static const char *count_option(const struct batch_change_form *form)
{
	return form->counts_partitions ? "--expect-partitions" : "--expect-count";
}

static bool needs_count(const struct batch_change_form *form, const struct command_words *words)
{
	return (words->answer != NULL || form->count) && !form->needs_no_count;
}

/* Why the count of the options doesn't confirm the change, or NULL. */
static const char *why_miscounted(const struct batch_change *bc, const struct command_words *words)
{
	const struct options *opt = bc->job->opt;
	const struct batch_change_form *form = bc->job->command->change;
	const char *given =
		opt->value[form->counts_partitions ? OPT_EXPECT_PARTITIONS : OPT_EXPECT_COUNT];
	struct arena *ar = bc->cm->text;
	int64_t expected = opt->expect_partitions;
	size_t n = count_of(bc);

	if (opt->expect_count)
		expected = typed_number(opt->expect_count, SIZE_MAX);
	/* The journal's id names the items of an undo, but not the records that it removes. */
	if (!given && bc->cm->destroys)
		return arena_printf(ar, "this undo can remove records. Add --expect-count %zu.", n);
	if (expected == (int64_t)n ||
		(!given && (opt->value[OPT_UNDO] || !needs_count(form, words))))
		return NULL;
	return arena_printf(ar, "%s is %s, but %s would be %s.", count_option(form),
		given ? given : "missing",
		str_counted(ar, n, form->count ? "topic" : bc->cm->ops->noun),
		command_done(bc->cm->ops, bc->job->cl, true));
}

/* Two options stand for what is typed in the console. */
/* Appends the options that confirm the change, apart from those that were given. */
static void put_confirmation(
	const struct batch_change *bc, const struct command_words *words, struct strbuf *out)
{
	const struct options *opt = bc->job->opt;
	const struct batch_change_form *form = bc->job->command->change;
	bool has_count = opt->execute && (opt->expect_count || opt->value[OPT_EXPECT_PARTITIONS]);
	bool has_cluster = opt->execute && opt->expect_cluster;

	if (needs_count(form, words) && !has_count)
		strbuf_printf(out, " %s %zu", count_option(form), count_of(bc));
	if (words->cluster && !has_cluster) {
		strbuf_put(out, " --expect-cluster ");
		strbuf_put_shell(out, words->cluster);
	}
}

/* In an emergency, the last line must work at once. */
static void advise_consent(const struct batch_change *bc)
{
	const struct findings *fs = &bc->op->change->findings;
	SCOPED_STRBUF(options);

	if (fs->n_errors > 0 || harms_is_empty(&fs->refused))
		return;
	put_confirmation(bc, &fs->words, &options);
	consent_put_options(bc, &fs->refused, &options);
	if (bc->is_refused)
		batch_note(bc->job, "To accept the harm, add:%s", options.s);
	else
		batch_note(bc->job,
			"kafops left out each %s that would do harm. To accept it, add:%s",
			bc->cm->ops->noun, options.s);
}

static bool is_expected(struct batch_change *bc, const struct command_words *words)
{
	const char *why = why_miscounted(bc, words);
	bool checks_name = words->cluster || bc->job->opt->expect_cluster;

	if (why) {
		bc->unfit = count_option(bc->job->command->change);
	} else if (checks_name && !names_cluster(bc)) {
		bc->unfit = "--expect-cluster";
		why = arena_printf(bc->cm->text,
			"%s --expect-cluster NAME, with the name from line 1 of the console.",
			bc->job->opt->expect_cluster
				? "this cluster has another name. Write"
				: "this change also needs the cluster's name. Add");
	}
	if (why)
		batch_warn(bc->job, "%s", UNSENT(.reason = why));
	return why == NULL;
}

/* Doesn't repeat an error of the whole command, which warn_findings has reported. */
static void warn_refused(struct batch_job *job, const struct change *cg)
{
	if (cg->lacks_consent)
		batch_warn(job, "%s",
			UNSENT(.reason = "this change does harm that you haven't accepted."));
	else if (cg->n_repeated > 0)
		batch_warn(job, "%s%s", UNSENT(.event = NULL), cg->refused + cg->n_repeated);
	else
		batch_warn(job, "%s", cg->refused);
}

static void say_progress(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	const struct cluster *cl = bc->job->cl;
	size_t n_done = command_totals(cm).n[ITEM_DONE];
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s of %s %s.", UNITS_COUNT((int64_t)n_done),
		str_counted(cm->text, cm->n_items, cm->ops->noun), command_done(cm->ops, cl, true));
	if (change_awaits_brokers(bc->op->change, cl))
		strbuf_printf(&text, " Waiting for current data: %s.", cluster_stale_reason(cl));
	batch_say(text.s);
}

/* --for ends a wait between two requests, but never the wait for an answer. */
static void await_answers(struct batch_change *bc)
{
	const struct change *cg = bc->op->change;
	bool has_limit = bc->job->opt->watch_for > 0;
	bool has_warned = false;
	wall_ms announced = { 0 };
	bool has_several_requests = bc->cm->n_items > command_group(bc->cm, bc->op->po);
	mono_ms said = session_mono(bc->op->ss);

	while (change_running(cg) && wait_a_turn(bc)) {
		if (bc->op->has_missed_watch && !has_warned) {
			has_warned = true;
			batch_warn(bc->job,
				"warning: Can't check the remaining topics for new clients, "
				"because the brokers didn't answer in time.");
		}
		if (has_several_requests && !change_awaits_quota(cg) &&
			batch_progress_is_due(bc->job, &said))
			say_progress(bc);
		bool is_over = has_limit && session_mono(bc->op->ss).ms >= bc->deadline.ms;

		if (is_over && change_awaits_brokers(cg, bc->job->cl))
			gate_stop_because(
				bc->op->gate, "--for ended during the wait for current data");
		if (!change_awaits_quota(cg))
			continue;
		if (is_over) {
			gate_stop_because(
				bc->op->gate, "--for ended during the wait for " TEXT_QUOTA);
		} else if (announced.ms != cg->retry_at.ms) {
			size_t n_left = command_totals(bc->cm).n[ITEM_PENDING];

			announced = cg->retry_at;
			batch_say(arena_printf(bc->cm->text,
				"Waiting until %s for " TEXT_QUOTA ", with %s left.",
				UNITS_MOMENT(announced, session_now(bc->op->ss)),
				str_counted(bc->cm->text, n_left, bc->cm->ops->noun)));
		}
	}
}

/* The count that confirmed the command no longer fits what is left. */
static void advise_on_quota(struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	bool is_throttled = false;

	for (size_t i = 0; i < cm->n_items; i++)
		is_throttled |= cm->items[i].kafka_error == ERROR_OVER_QUOTA;
	if (!is_throttled || bc->op->change->stopped == NULL)
		return;
	if (bc->job->opt->wait) /* topics may have been recreated meanwhile */
		batch_note(bc->job,
			"To see what is left, run the command without --execute and --wait.");
	else if (cm->ops->effect != EFFECT_DELETES)
		batch_note(bc->job, "To wait for the quota, run the command with: --wait");
	else
		batch_note(bc->job,
			"To delete the rest as the quota allows, run the command with: "
			"--expect-count %zu --wait",
			command_totals(cm).n_refused);
}

static void advise_on_stale_data(struct batch_change *bc)
{
	struct command_totals sum = command_totals(bc->cm);
	size_t n_left = sum.n[ITEM_NOT_SENT];
	bool is_rest_unsent = n_left > 0 && n_left + sum.n[ITEM_DONE] == bc->cm->n_items;

	if (bc->cm->ops->effect == EFFECT_DELETES && is_rest_unsent &&
		cluster_is_stale(bc->job->cl))
		batch_note(bc->job,
			"To delete the rest when the data is current, run the command with: "
			"--expect-count %zu",
			n_left);
}

static void execute(struct batch_change *bc)
{
	const struct change *cg = bc->op->change;
	enum gate_verdict verdict = gate_accept(bc->op->gate);
	char text[GATE_TEXT_MAX];
	mono_ms deadline;

	if (bc->job->opt->output != OUTPUT_JSON) /* a JSON answer contains the warnings */
		batch_say_warnings(bc->job);
	if (verdict == GATE_OK && is_expected(bc, &cg->findings.words)) {
		operate_confirm(bc->op);
		verdict = bc->op->verdict;
	}
	if (verdict == GATE_REFUSED)
		warn_refused(bc->job, cg);
	else if (verdict != GATE_OK)
		batch_warn(bc->job, "%s",
			UNSENT(.reason = "the cluster changed during the check.",
				.advice = "Run the command again."));
	bc->job->sent_id = change_running(cg);
	bc->is_refused = !change_running(cg);
	await_answers(bc);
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
	advise_on_quota(bc);
	advise_on_stale_data(bc);
	advise_consent(bc);
}

static void report_and_execute(struct batch_change *bc)
{
	const struct options *opt = bc->job->opt;
	const struct findings *fs = &bc->op->change->findings;
	struct findings left_out = command_left_out(bc->cm);

	warn_findings(bc->job, &left_out, WARNS_OF_OTHER, true);
	findings_fini(&left_out);
	/* "Nothing to do" is wrong if, for example, this is another cluster. */
	if (bc->cm->n_items == 0 && (bc->cm->ops->effect == EFFECT_DELETES || fs->n_errors == 1)) {
		for (size_t i = 0; i < fs->n_errors; i++)
			if (str_same(fs->v[i].kind, "wrong-cluster"))
				batch_warn(bc->job, "error: %s", fs->v[i].text);
		gate_drop(bc->op->gate);
		return;
	}
	for (enum warning_rank rank = 0; rank < WARNING_RANKS; rank++) {
		warn_findings(bc->job, fs, rank, false);
		warn_findings(bc->job, fs, rank, true);
	}
	consent_warn_unused(bc);
	if (opt->execute)
		execute(bc);
	else if (fs->n_errors > 0)
		batch_warn(bc->job, "Nothing can be sent until the errors are resolved.");
	advise_resets(bc);
}

bool batch_change_would_send(const struct batch_change *bc)
{
	const struct change *cg = bc->op->change;
	bool is_dry_run = !bc->job->opt->execute && !bc->job->opt->exports;

	return is_dry_run && change_is_open(cg) && cg->findings.n_errors == 0;
}

void batch_change_note_dry_run(const struct batch_change *bc, const struct findings *fs)
{
	const struct batch_change_form *form = bc->job->command->change;
	SCOPED_STRBUF(advice);

	strbuf_printf(&advice, "To %s, add: --operate --execute", bc->deed);
	if (form->more_options)
		strbuf_put(&advice, form->more_options);
	put_confirmation(bc, &fs->words, &advice);
	if (bc->last_options)
		strbuf_put(&advice, bc->last_options);
	consent_put_options(bc, &fs->refused, &advice);
	batch_note(bc->job, "%s %s", UNSENT(.event = NULL), advice.s);
}

/* An undo with a forecast can remove records, so the operator reads that first. */
static void offer_undo(const struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct command *cm = bc->cm;
	bool may_have_changed = job->sent_id != 0 && command_totals(cm).n_refused < cm->n_items;
	char id[RECORD_ID_MAX];

	if (!command_has_undo(cm) || !may_have_changed)
		return;
	const char *command = job->command->change->undo_command;
	const char *undo = arena_printf(cm->text, "kafops %s%s --undo %s",
		command ? command : job->opt->command, batch_connection(job),
		record_id_text(id, job->sent_id));

	if (cm->ops->inverse->forecast)
		batch_note(job, "To preview its undo: %s", undo);
	else
		batch_note(job, "To undo it: %s --operate --execute", undo);
}

static void await_in_force(struct batch_change *bc)
{
	while (bc->op->step == FLOW_VERIFYING && wait_a_turn(bc))
		continue;
	operate_stop_waiting(bc->op);
	if (!bc->op->unconfirmed)
		return;
	warn_if_late(bc);
	batch_warn(bc->job, "%s", bc->op->unconfirmed);
	bc->has_failed = true;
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
	if (form->fails_as_whole && cg->findings.n_errors > 0) {
		*error = cg->findings.v[0].kind;
		return "refused";
	}
	*error = cg->stopped != NULL ? cg->stopped : bc->unfit;
	if (cg->lacks_consent) {
		const struct finding *own = findings_first_stop(&cg->findings, it->name);

		if (!own)
			own = findings_first_stop(&cg->findings, it->topic);
		*error = own ? own->kind : "not-accepted";
	}
	for (size_t i = 0; i < cg->findings.n_errors; i++)
		is_refused |= str_same(cg->findings.v[i].topic, it->name);
	return is_refused ? "refused" : form->would;
}

json_t *batch_finding(const char *severity, const char *kind, const char *text)
{
	json_t *v = json_object();

	json_put(v, "severity", json_text(severity));
	json_put(v, "kind", json_text(kind));
	json_put(v, "text", json_text(text));
	return v;
}

static void push_findings(
	json_t *list, const struct findings *fs, enum severity sv, const char *name)
{
	size_t n;
	const struct finding *v = findings_about(fs, sv, name, &n);

	for (size_t i = 0; i < n; i++)
		json_push(list, batch_finding(severity_name(sv), v[i].kind, v[i].text));
}

json_t *batch_change_findings(const struct batch_change *bc, const struct command_item *it)
{
	const struct findings *fs = &bc->op->change->findings;
	json_t *list = json_array();

	for (int sv = SEVERITY_ERROR; !it->reason && sv >= SEVERITY_INFO; sv--) {
		push_findings(list, fs, (enum severity)sv, NULL);
		if (it->partition != PARTITION_NONE)
			push_findings(list, fs, (enum severity)sv, it->topic);
		push_findings(list, fs, (enum severity)sv, it->name);
	}
	return list;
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
		return json_text(config_masked(it->setting, it->before));
	return str_same(field, form->after) ? json_text(config_masked(it->setting, it->after))
					    : json_null();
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
	consent_put_harms(bc, it, out);
	if (bc->shared)
		json_object_update(out, bc->shared);
	if (form->fill == NULL || form->fill(bc, it, out))
		items_push(bc->job->items, out);
	else
		json_decref(out);
}

static int status_of(const struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	bool has_excluded = false;

	for (size_t i = 0; i < cm->n_left_out; i++)
		has_excluded |= cm->left_out[i].state == ITEM_EXCLUDED;
	if (cm->n_items == 0 && has_excluded)
		return EXIT_REFUSED;
	if (bc->is_refused ||
		(change_is_open(bc->op->change) && bc->op->change->findings.n_errors > 0))
		return EXIT_REFUSED;
	if (cm->n_items > 0 && command_totals(cm).n_refused == cm->n_items)
		return EXIT_FAILED;
	if (bc->has_failed || has_excluded)
		return EXIT_SOME_FAILED;
	return bc->is_in_progress ? EXIT_IN_PROGRESS : EXIT_DONE;
}

static void put_items(struct batch_change *bc)
{
	const struct command *cm = bc->cm;

	if (cm->n_left_out > 1)
		qsort(cm->left_out, cm->n_left_out, sizeof(*cm->left_out), command_item_cmp);
	for (size_t i = 0, k = 0; i < cm->n_items || k < cm->n_left_out;)
		if (k == cm->n_left_out ||
			(i < cm->n_items && command_item_cmp(&cm->items[i], &cm->left_out[k]) < 0))
			put_item(bc, &cm->items[i++]);
		else
			put_item(bc, &cm->left_out[k++]);
}

static int present(struct batch_change *bc)
{
	const struct batch_change_form *form = bc->job->command->change;

	bc->deadline = batch_deadline_of_for(bc->job, session_mono(bc->op->ss));
	report_and_execute(bc);
	if (form->explain)
		form->explain(bc);
	if (batch_change_would_send(bc))
		batch_change_note_dry_run(bc, &bc->op->change->findings);
	offer_undo(bc);
	await_in_force(bc);
	if (form->conclude)
		form->conclude(bc);
	put_items(bc);
	return status_of(bc);
}

int batch_change(struct batch_job *job)
{
	const struct batch_change_form *form = job->command->change;
	struct batch_change bc = { .job = job, .op = &job->world.op, .deed = "make this change" };
	int status = EXIT_FAILED;

	bc.consent.accepts_loss = job->opt->accepts_loss;
	if (job->opt->plan.accept)
		bc.consent.pattern = consent_pattern_new(job->opt->plan.accept, NULL);
	if (form->draft)
		form->draft(&bc);
	else
		batch_change_draft(&bc);
	if (bc.cm && await_check(&bc))
		status = present(&bc);
	json_decref(bc.shared);
	world_close(&job->world);
	pattern_free(&bc.consent.pattern);
	return job->loop.signal ? exit_status_of_signal(job->loop.signal) : status;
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
