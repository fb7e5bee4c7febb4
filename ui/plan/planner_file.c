/* SPDX-License-Identifier: Apache-2.0 */
/* Loads and saves plans, and keeps every unsaved plan as a draft. */
#include <stdio.h>
#include <string.h>

#include "app/planfile.h"
#include "core/reassign/forecast.h"
#include "core/reassign/plan_json.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"

static void say_error(struct console *co, const struct err *err)
{
	console_say(co, true, "%s", err->text);
}

/* ---- drafts ---- */

/* Drafts from a replay must not be offered for the live cluster. In co->ar. */
static const char *draft_folder(const struct console *co)
{
	const char *id = session_cluster(co->ss)->cluster_id;

	return arena_printf(co->ar, "%s%s", session_replay(co->ss).is_replay ? "replay-" : "",
		id ? id : session_zookeeper(co->ss));
}

static bool is_unsaved(const struct plan_form *form)
{
	return form->ed && !form->is_saved && (form->ed->plan->n > 0 || form->ed->n_done > 0);
}

/* A saved plan has a draft, too, so that its next edit only needs to be appended. */
void planner_keep_draft(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct err *err = &pl->form.draft_error;
	struct strbuf *text = &pl->form.ed->draft;

	err_init(err);
	if (!pl->form.fa.cl->cluster_id && !pl->form.fa.cl->loaded_once)
		err_set(err, ERR_NOT_FOUND, "the cluster id was not read yet");
	else if (!pl->draft)
		pl->draft = draftfile_create(draft_folder(co), pl->form.name, err);
	if (!pl->draft || !draftfile_append(pl->draft, text, err))
		return;
	strbuf_fini(text);
	strbuf_init(text);
	draftfile_set_needed(pl->draft, is_unsaved(&pl->form), err);
}

void planner_note_action(struct console *co, enum action a)
{
	if (a == ACTION_COMMAND)
		return;
	co->planner->has_warned &= a == co->planner->last_action;
	co->planner->last_action = a;
}

bool planner_may_drop(struct console *co)
{
	struct plan_ui *pl = co->planner;

	if (!is_unsaved(&pl->form) || pl->has_warned)
		return true;
	planner_keep_draft(co);
	if (!pl->form.draft_error.code)
		return true;
	pl->has_warned = true;
	console_say(co, true,
		"The plan %s is not saved and has no draft. Open it and press w to save it, or "
		"repeat this to discard it.",
		pl->form.name);
	return false;
}

/* Ctrl-C and other signals end the console without a question. */
void planner_report_unsaved(struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	struct strbuf text;

	if (!is_unsaved(form))
		return;
	planner_keep_draft(co); /* the file may have been removed */
	if (term_is_lost())
		return;
	if (!form->draft_error.code) {
		fprintf(stderr, "kafops: the plan %s is kept as a draft in view 7.\n", form->name);
		return;
	}
	plan_edit_cancel(form->ed);
	strbuf_init(&text);
	plan_write(&text, form->ed->plan, true);
	fprintf(stderr, "%skafops: can't keep a draft: %s. The unsaved plan is printed above.\n",
		text.s, form->draft_error.text);
	strbuf_fini(&text);
}

void planner_begin(struct console *co, struct plan_editor *ed, const char *name, const char *path)
{
	struct plan_ui *pl = co->planner;

	co->message[0] = '\0';
	if (is_unsaved(&pl->form) && !pl->form.draft_error.code)
		console_say(co, false, "The earlier plan %s is now a draft in the menu of goals.",
			pl->form.name);
	draftfile_close(&pl->draft);
	plan_form_take(&pl->form, ed, name);
	pl->form.is_saved = path && str_copy(pl->form.path, sizeof(pl->form.path), path);
	pl->has_warned = false;
	planner_keep_draft(co);
	planner_list_drafts(co);
	planner_move_to(co, PLAN_ROW_CONTINUE);
	planner_show(co, ed->plan->n == 0 && ed->plan->n_findings > 0 ? &check_page : &plan_list);
}

void planner_close(struct console *co)
{
	struct plan_ui *pl = co->planner;

	if (pl->draft)
		draftfile_set_needed(pl->draft, false, NULL);
	draftfile_close(&pl->draft);
	planner_enter(co, false);
	plan_editor_free(&pl->form.ed);
}

void planner_list_drafts(struct console *co)
{
	struct plan_ui *pl = co->planner;

	arena_clear(pl->drafts_ar);
	err_init(&pl->form.drafts_error);
	draftfile_list(draft_folder(co), pl->draft, &pl->form.drafts, pl->drafts_ar,
		&pl->form.drafts_error);
}

/* A file's name without folder and extensions. */
static const char *stem_of(const char *path, struct arena *ar)
{
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;

	return arena_strndup(ar, name, strcspn(name, "."));
}

static void forget_text(struct plan_ui *pl)
{
	strbuf_fini(&pl->text);
	strbuf_init(&pl->text);
}

/* The plan continues in a new draft. The old draft stays unless the new one has all of it. */
static void restore(struct console *co, struct draftfile *old, const char *path)
{
	struct plan_ui *pl = co->planner;
	bool is_whole;
	struct plan_editor *ed = plan_draft_read(&pl->text, &pl->form.fa, &is_whole);

	if (!ed) {
		console_say(co, true, "The draft %s is damaged. Press D to discard it.", path);
		return;
	}
	strset_fini(&pl->form.scope);
	planner_begin(co, ed, stem_of(path, pl->ar), NULL);
	if (!is_whole)
		console_say(co, true, "The draft is damaged after %s. Later edits are missing.",
			str_counted(pl->ar, ed->n_done, "edit"));
	else if (!pl->form.draft_error.code)
		draftfile_set_needed(old, false, NULL);
}

void planner_open_draft(struct console *co, const char *path)
{
	struct err err = { 0 };
	struct draftfile *old = draftfile_open(path, &err);

	forget_text(co->planner);
	if (old && planfile_read_draft(path, &co->planner->text, &err))
		restore(co, old, path);
	else
		console_say(co, true, "Can't open the draft: %s.", err.text);
	forget_text(co->planner);
	draftfile_close(&old);
	planner_list_drafts(co);
}

static bool discard(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	struct draftfile *df = pl->draft;

	if (!planner_is_yes(text))
		return true;
	if (str_same(pl->subject, PLAN_ROW_CONTINUE)) {
		pl->draft = NULL;
		plan_editor_free(&pl->form.ed);
	} else {
		df = draftfile_open(pl->subject, err);
	}
	if (df)
		draftfile_set_needed(df, false, err);
	draftfile_close(&df);
	if (err->code)
		console_say(co, true, "Can't discard the draft: %s.", err->text);
	planner_list_drafts(co);
	return true;
}

void planner_ask_discard(struct console *co)
{
	co->planner->subject = arena_strdup(co->planner->ar, screen_key(screens_top(&co->st)));
	if (planner_key_works(co, ACTION_PLAN_DISCARD))
		planner_ask(co,
			(struct plan_question){ "Discard it? (yes or no) ",
				"This can't be undone. Files that you have saved stay.",
				.answer = discard },
			"");
	else
		console_say(co, false, "D works on a draft or on the open plan.");
}

/* ---- saving ---- */

static bool write_file(struct console *co, bool overwrite, struct err *err)
{
	struct plan_ui *pl = co->planner;
	size_t n_errors;

	if (!planfile_save(pl->subject, overwrite, pl->form.ed->plan, err))
		return false;
	pl->form.is_saved = str_copy(pl->form.path, sizeof(pl->form.path), pl->subject);
	plan_form_check(&pl->form);
	planner_keep_draft(co);
	n_errors = plan_form_has_started(&pl->form)
		? 0
		: plan_check_totals(pl->form.ed->check).n_errors;
	console_say(co, n_errors > 0, "Saved to %s.%s", pl->subject,
		n_errors > 0 ? " The plan has errors, so don't run it." : "");
	if (pl->continues)
		planner_continue(co);
	return true;
}

static bool overwrite_file(struct console *co, const char *text, struct err *err)
{
	if (!planner_is_yes(text))
		console_say(co, false, "Not saved. %s is unchanged.", co->planner->subject);
	else if (!write_file(co, true, err))
		say_error(co, err);
	return true;
}

/* The plan stays unsaved, because only its draft has the error. */
static bool save_incomplete(struct console *co, const char *text, struct err *err)
{
	const struct plan_ui *pl = co->planner;

	if (!planner_is_yes(text))
		console_say(co, false, "Not saved.");
	else if (planfile_save(pl->subject, false, pl->form.ed->plan, err))
		console_say(co, true, "Saved an incomplete plan to %s.", pl->subject);
	else if (err->code == ERR_REFUSED)
		console_say(
			co, true, "Not saved: %s. An incomplete plan needs a new file.", err->text);
	else
		say_error(co, err);
	return true;
}

static const struct plan_question incomplete_question = { "Save it anyway? (yes or no) ",
	"The plan is incomplete: it lacks what kafops could not read or place. The saved file "
	"would not show these errors, and may pass a later check.",
	.answer = save_incomplete };

static bool save_file(struct console *co, const char *path, struct err *err)
{
	struct plan_ui *pl = co->planner;

	pl->subject = arena_strdup(pl->ar, path);
	forecast_keep_throttles(pl->form.ed->check);
	if (plan_edit_source_error(pl->form.ed)) {
		planner_ask(co, incomplete_question, "");
		return true;
	}
	if (write_file(co, false, err))
		return true;
	if (err->code != ERR_REFUSED)
		return false;
	planner_ask(co,
		(struct plan_question){ "Overwrite it? (yes or no) ",
			arena_printf(pl->ar, "The file %s exists.", path),
			.answer = overwrite_file },
		"");
	return true;
}

/* With --operate, the check is for a run with kafops and doesn't have this warning. */
static const char *save_help(const struct plan_form *form)
{
	if (plan_form_names_dirs(form) && plan_least_version(form->fa.cl) < KAFKA_VERSION(3, 9))
		return "The plan names log dirs. Run the file with kafops: on Kafka 2.6 to 3.8, "
		       "kafka-reassign-partitions can take a log dir offline with such a plan.";
	return "The file works with kafka-reassign-partitions and with kafops.";
}

void planner_save(struct console *co, const char *path)
{
	const struct plan_form *form = &co->planner->form;
	const struct plan_question question = { "save to: ", save_help(form), .answer = save_file };
	struct err err = { 0 };

	if (form->ed->plan->n == 0) {
		console_say(co, true, "The plan is empty. No file was written.");
	} else if (!*path) {
		planner_ask(co, question,
			form->path[0] ? form->path
				      : arena_printf(co->planner->ar, "%s.json", form->name));
		co->pr.is_proposed = true;
	} else if (!save_file(co, path, &err)) {
		say_error(co, &err);
	}
}

/* ---- loading. pl->subject is the file, or NULL for pasted text. ---- */

static void begin_loaded(struct console *co, struct plan *plan, enum plan_use use)
{
	struct plan_ui *pl = co->planner;
	/* Kafka's tool would refuse a file with headings or other findings. */
	bool is_plain = plan->n_findings == 0 && use == PLAN_USE_NONE;
	const char *name = pl->subject ? stem_of(pl->subject, pl->ar) : "pasted";

	/* Saving must not propose a file that has more than the plan. */
	if (pl->subject && !is_plain)
		name = arena_printf(pl->ar, "%s-edited", name);
	forget_text(pl);
	strset_fini(&pl->form.scope);
	plan_add_origins(plan, pl->form.fa.cl);
	planner_begin(co, plan_editor_new(plan, &pl->form.fa), name, is_plain ? pl->subject : NULL);
}

static bool load_one_of_two(struct console *co, const char *text, struct err *err)
{
	enum plan_use use = str_starts("current", text) ? PLAN_USE_CURRENT : PLAN_USE_PROPOSED;
	struct plan *plan;

	if (!*text || (use == PLAN_USE_PROPOSED && !str_starts("proposed", text)))
		return err_set(err, ERR_USAGE, "Type proposed or current.");
	plan = plan_new();
	plan_read(plan, co->planner->text.s, co->planner->text.len, use);
	begin_loaded(co, plan, use);
	return true;
}

static void load_topics(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct plan *faults = plan_new();

	if (!plan_read_topics(faults, pl->text.s, pl->text.len, &pl->form.scope)) {
		begin_loaded(co, faults, PLAN_USE_NONE);
		return;
	}
	plan_free(&faults);
	if (pl->form.scope.n > 0)
		planner_ask_goal(co, GOAL_KAFKA_LAYOUT);
	else
		console_say(co, true, "The file names no topic.");
}

static void load_text(struct console *co)
{
	static const struct plan_question which = { "proposed or current: ",
		"This output of --generate has two plans. Type proposed for the new layout, or "
		"current to return to the layout from before.",
		.answer = load_one_of_two };
	struct plan *plan = plan_new();

	switch (plan_read(plan, co->planner->text.s, co->planner->text.len, PLAN_USE_NONE)) {
	case PLAN_TEXT_TWO_PLANS:
		planner_ask(co, which, "");
		break;
	case PLAN_TEXT_TOPICS:
		load_topics(co);
		break;
	default:
		begin_loaded(co, plan, PLAN_USE_NONE);
		return;
	}
	plan_free(&plan);
}

static bool load_file(struct console *co, const char *path, struct err *err)
{
	struct plan_ui *pl = co->planner;

	forget_text(pl);
	if (!planfile_read(path, &pl->text, err))
		return false;
	pl->subject = arena_strdup(pl->ar, path);
	load_text(co);
	return true;
}

void planner_load(struct console *co, const char *path)
{
	static const struct plan_question question = {
		"file: ", "Type the name of a file, or paste its text now.", .answer = load_file
	};
	struct err err = { 0 };

	if (!planner_may_drop(co))
		return;
	if (!*path)
		planner_ask(co, question, "");
	else if (!load_file(co, path, &err))
		say_error(co, &err);
}

void planner_paste(struct console *co, const struct term_event *ev)
{
	struct plan_ui *pl = co->planner;

	if (!ev->text) {
		console_say(co, true,
			"The pasted text is too long or incomplete. Load it from a file.");
	} else if (!memchr(ev->text, '{', ev->n)) {
		console_say(co, true,
			"The pasted text is not a plan. To load a file, type :plan FILE.");
	} else if (planner_may_drop(co)) {
		forget_text(pl);
		strbuf_putn(&pl->text, ev->text, ev->n);
		pl->subject = NULL;
		load_text(co);
	}
}
