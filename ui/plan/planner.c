/* SPDX-License-Identifier: Apache-2.0 */
/* Leads through the steps of a plan, and saves it. */
#include <string.h>

#include "app/planfile.h"
#include "core/reassign/forecast.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"
#include "view/moves/run_text.h"

void planner_init(struct console *co)
{
	struct plan_ui *pl = mem_zalloc(sizeof(*pl));

	plan_form_init(&pl->form, session_cluster(co->ss), &co->opt->plan);
	pl->drafts_ar = arena_new(0);
	strbuf_init(&pl->text);
	co->planner = pl;
	co->world.facts.form = &pl->form;
}

void planner_fini(struct console *co)
{
	struct plan_ui *pl = co->planner;

	background_free(&pl->planning.job);
	planner_forget(&pl->earlier);
	planner_forget(&pl->later);
	draftfile_close(&pl->draft);
	plan_form_fini(&pl->form);
	arena_free(&pl->drafts_ar);
	strbuf_fini(&pl->text);
	mem_free(&co->planner);
}

void planner_update(struct console *co, const struct changes *ch)
{
	uint64_t where = screens_top(&co->st)->type->where;

	co->planner->form.fa.now = session_now(co->ss);
	if (where & IN_GOALS)
		planner_list_drafts(co);
	if (co->planner->form.ed && !co->planner->draft && (ch->bits & CHG_CLUSTER))
		planner_keep_draft(co); /* the cluster id may be known now */
	co->is_busy =
		plan_form_update(&co->planner->form, ch, where & IN_PLANNED, session_mono(co->ss));
	planner_start_update(co);
	co->is_busy |= planner_goal_update(co);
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
	if (!console_is_yes(text))
		console_say(co, false, "Not saved. %s is unchanged.", co->planner->subject);
	else if (!write_file(co, true, err))
		console_say(co, true, "%s", err->text);
	return true;
}

/* The plan stays unsaved, because only its draft has the error. */
static bool save_incomplete(struct console *co, const char *text, struct err *err)
{
	const struct plan_ui *pl = co->planner;

	if (!console_is_yes(text))
		console_say(co, false, "Not saved.");
	else if (planfile_save(pl->subject, false, pl->form.ed->plan, err))
		console_say(co, true, "Saved an incomplete plan to %s.", pl->subject);
	else if (err->code == ERR_REFUSED)
		console_say(
			co, true, "Not saved: %s. An incomplete plan needs a new file.", err->text);
	else
		console_say(co, true, "%s", err->text);
	return true;
}

static const struct ui_question incomplete_question = { "Save it anyway? (yes or no) ",
	"The plan is incomplete: it lacks what kafops could not read or place. The saved file "
	"would not show these errors, and may pass a later check.",
	.answer = save_incomplete };

static bool save_file(struct console *co, const char *path, struct err *err)
{
	struct plan_ui *pl = co->planner;

	pl->subject = arena_strdup(co->key_ar, path);
	forecast_keep_throttles(pl->form.ed->check);
	if (plan_edit_source_error(pl->form.ed)) {
		console_ask(co, incomplete_question, "");
		return true;
	}
	if (write_file(co, false, err))
		return true;
	if (err->code != ERR_REFUSED)
		return false;
	console_ask(co,
		(struct ui_question){ "Overwrite it? (yes or no) ",
			arena_printf(co->key_ar, "The file %s exists.", path),
			.answer = overwrite_file },
		"");
	return true;
}

/* With --operate, the check is for a run with kafops and doesn't have this warning. */
static const char *save_help(const struct plan_form *form)
{
	if (plan_names_dirs(form->ed->plan) && kafka_tool_may_break_dirs(form->fa.cl))
		return "The plan names log dirs. Run the file with kafops: on Kafka 2.6 to 3.8, "
		       "kafka-reassign-partitions can take a log dir offline with such a plan.";
	return "The file works with kafka-reassign-partitions and with kafops.";
}

const char *planner_save_obstacle(const struct console *co)
{
	if (co->planner->form.ed->plan->n == 0)
		return "The plan is empty.";
	return NULL;
}

void planner_save(struct console *co, const char *path)
{
	const struct plan_form *form = &co->planner->form;
	const struct ui_question question = { "save to: ", save_help(form), .answer = save_file,
		.is_file = true };
	struct err err = { 0 };

	if (!*path) {
		console_ask(co, question,
			form->path[0] ? form->path
				      : arena_printf(co->key_ar, "%s.json", form->name));
		co->pr.is_proposed = true;
	} else if (!save_file(co, path, &err)) {
		console_say(co, true, "%s", err.text);
	}
}

/* Saving calls this again. */
void planner_continue(struct console *co)
{
	struct plan_form *form = &co->planner->form;

	plan_form_check(form);
	bool has_started = plan_form_has_started(form);
	const struct run_entry *owner =
		has_started ? plan_owner(co->runs->list, form->ed->plan) : NULL;

	if (!has_started && planner_show_lack(co))
		return;
	co->planner->continues = true;
	if (owner)
		runs_open(co, owner->id);
	else if (!form->is_saved)
		planner_save(co, "");
	else
		screens_push(
			&co->st, &commands_page, session_zookeeper(co->ss), session_now(co->ss));
}

/* ---- actions ---- */

void planner_open_view(struct console *co, const char *path)
{
	bool was_in_menu = console_where(co) & IN_GOALS;
	bool may_follow = !*path && !(console_where(co) & (IN_GOALS | IN_PROGRESS));

	/* Returns to the step that another view covers. From a run, the key leads to the goals. */
	for (size_t i = co->st.n; !*path && i-- > 0;) {
		uint64_t where = co->st.v[i]->type->where;

		if (where == IN_GOALS)
			break;
		if (where == IN_PROGRESS && may_follow &&
			runs_open_unfinished(co, co->st.v[i]->view->arg))
			return;
		if ((where & IN_PLANNED) || (where == IN_PROGRESS && i + 1 < co->st.n)) {
			console_show(co, co->st.v[i]->type);
			return;
		}
	}
	if (may_follow && runs_open_unfinished(co, NULL))
		return;
	planner_show_goal(co);
	if (*path)
		planner_load(co, path);
	else if (co->planner->form.ed && !was_in_menu)
		planner_show_rows(co);
}

void planner_edit_field(struct console *co, struct form_edit edit)
{
	if (edit.id < GOAL_FIELDS)
		planner_edit_goal(co, edit);
	else
		planner_edit_start(co, edit);
}

static bool is_pasted_plan(const struct console *co, const struct term_event *ev)
{
	if (ev->key != KEYS_PASTE || !(console_where(co) & IN_GOALS))
		return false;
	if (co->pr.kind == PROMPT_NONE && console_field_takes(co, ev->key))
		return ev->text && memchr(ev->text, '{', ev->n) && memchr(ev->text, '"', ev->n);
	return co->pr.kind == PROMPT_NONE ||
		(co->pr.kind == PROMPT_QUESTION && (!ev->text || memchr(ev->text, '{', ev->n)));
}

/* "Type the number of replicas" holds wherever the cursor is. */
static bool answers_headline(const struct console *co, int32_t key)
{
	const struct goal_form *gf = &co->planner->form.goal;

	if (screens_top(&co->st)->type != &goal_page || co->pr.kind != PROMPT_NONE)
		return false;
	bool lacks_number = gf->lack.code && gf->lacking == TEXT_REPLICAS &&
		gf->texts[TEXT_REPLICAS].typed.len == 0;

	return lacks_number && key >= '0' && key <= '9' && !console_field_takes(co, key);
}

bool planner_is_choosing(const struct console *co)
{
	return co->planner->form.choice.kind != CHOICE_CLOSED;
}

bool planner_key(struct console *co, const struct term_event *ev)
{
	if (!session_replay(co->ss).paused) /* else the pause after the key would never end */
		co->planner->form.last_key = session_mono(co->ss);
	if (ev->key != KEYS_ENTER) /* no page may open while the operator does something else */
		co->planner->planning.is_awaited = false;
	if (console_where(co) & IN_PLANNED) /* keys may edit and return to Goal within one frame */
		planner_goal_suspend(co);
	if (planner_is_choosing(co) && keymap_find(IN_ALL, ev->key) != ACTION_REPAINT) {
		planner_choice_key(co, ev);
		return true;
	}
	if (is_pasted_plan(co, ev)) {
		planner_note_action(co, ACTION_NONE);
		prompt_close(&co->pr, false);
		planner_paste(co, ev);
		return true;
	}
	if (answers_headline(co, ev->key) && planner_go_to_field(co, TEXT_REPLICAS))
		console_form_follow(co);
	if (console_form_key(co, ev, planner_edit_field))
		return true;
	if (co->pr.kind != PROMPT_QUESTION || co->question.input == INPUT_OTHER ||
		keymap_find(IN_ALL, ev->key) == ACTION_REPAINT)
		return false;
	planner_answer_key(co, ev);
	return true;
}
