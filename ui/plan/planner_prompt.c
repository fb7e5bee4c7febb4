/* SPDX-License-Identifier: Apache-2.0 */
/* Completes and previews answers, and explains a question or the row under the cursor. */
#include <string.h>

#include "base/utf8.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"
#include "view/plans/plan_fields.h"

enum { FOOTER_HEIGHT = 3 };

static struct completions completions_of(const struct console *co)
{
	const struct plan_ui *pl = co->planner;
	struct plan_entry entry = { 0 };

	if (pl->form.is_typing)
		plan_edit_entry(pl->form.ed, pl->row, co->ar, &entry);
	return plan_complete(pl->form.fa.cl, co->question.input, &entry, co->pr.le.text, co->ar);
}

static void preview_answer(struct console *co)
{
	struct plan_ui *pl = co->planner;

	err_init(&co->mistake);
	if (!pl->form.is_typing)
		return;
	if (planner_stage_cell(co, co->pr.le.text, &co->mistake))
		plan_edit_preview(pl->form.ed);
	else if (completions_of(co).n > 0)
		err_init(&co->mistake); /* the word is only unfinished */
}

void planner_resume_typing(struct console *co, struct typed_cell cell)
{
	struct plan_form *form = &co->planner->form;
	const char *key = plan_key_text(cell.row, co->key_ar);

	console_show(co, &goal_page);
	form->layout = &plan_list;
	planner_show_rows(co);
	if (!console_move_to(co, key))
		planner_toggle_unchanged(co);
	if (!console_move_to(co, key))
		return;
	planner_edit_cell(co, cell.is_dirs ? INPUT_DIRS : INPUT_TARGETS);
	if (!form->is_typing)
		return;
	console_ask(co, co->question, cell.text);
	preview_answer(co);
}

static void each_completion(void *ctx, prompt_take_fn *take, void *take_ctx)
{
	const struct console *co = ctx;
	struct completions words = completions_of(co);

	for (size_t i = 0; i < words.n; i++)
		take(take_ctx,
			arena_printf(
				co->ar, "%.*s%s", (int)words.start, co->pr.le.text, words.v[i]));
}

void planner_answer_key(struct console *co, const struct term_event *ev)
{
	struct plan_form *form = &co->planner->form;
	enum prompt_result result;

	if (ev->key == ',' || ev->key == ' ')
		co->pr.is_proposed = false;
	result = ev->key == KEYS_PASTE && ev->text ? prompt_paste_list(&co->pr, ev->text, ev->n)
						   : console_answer_key(co, ev);
	if (result == PROMPT_COMPLETE) {
		prompt_complete(&co->pr, 0, each_completion, co);
		co->pr.note[0] = '\0'; /* the footer lists the completions */
	}
	if (result == PROMPT_COMPLETE || result == PROMPT_EDITED)
		preview_answer(co);
	if (result == PROMPT_CANCELLED && form->is_typing) {
		plan_edit_cancel(form->ed);
		form->is_typing = false;
	}
}

/* ---- the footer ---- */

struct first_finding {
	struct cell *cell;
	struct arena *ar;
};

static bool take_finding(const struct plan_finding *fi, void *ctx)
{
	const struct first_finding *first = ctx;

	*first->cell =
		cell_of(plan_severity_style(fi->severity), arena_strdup(first->ar, fi->text));
	return false;
}

/* Leaves the cell as it is if the row under the cursor has no finding. */
static void put_finding(const struct console *co, struct cell *cell)
{
	const struct plan_editor *ed = co->planner->form.ed;
	struct plan_key key = plan_key_parse(screen_key(screens_top(&co->st)), co->ar);
	const struct plan_entry *entry =
		key.topic ? plan_find(ed->plan, key.topic, key.partition) : NULL;

	if (entry && !plan_entry_runs_well(ed, entry))
		plan_check_entry(ed->check, (size_t)(entry - ed->plan->v), take_finding,
			&(struct first_finding){ cell, co->ar });
}

bool planner_row_has_error(const struct console *co)
{
	struct cell finding = { .style = CELL_NORMAL };

	put_finding(co, &finding);
	return finding.style == plan_severity_style(SEVERITY_ERROR);
}

static struct plan_footer question_footer(const struct console *co)
{
	const struct plan_ui *pl = co->planner;
	struct plan_footer footer = { .text.text = co->question.help, .height = FOOTER_HEIGHT };
	struct completions words = completions_of(co);
	SCOPED_STRBUF(line);

	if (co->mistake.code)
		footer.text = cell_of(CELL_WRONG, co->mistake.text);
	else if (pl->form.is_typing)
		put_finding(co, &footer.text);
	strbuf_put(&line, "Tab completes:");
	for (size_t i = 0; i < words.n && line.len < (size_t)co->width; i++)
		strbuf_printf(&line, " %s", words.v[i]);
	if (words.n > 0 && !co->pr.is_proposed)
		footer.hint = cell_of(CELL_DIM, arena_strdup(co->ar, line.s));
	return footer;
}

static const char *row_help(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct plan_form *form = &co->planner->form;
	const struct plan_goal *goal = &form->ed->plan->goal;
	const char *only = goal->later ? NULL : goal->selection;
	const char *why = sc->view->has_side ? "" : candidates_row_text(form, co->ar);
	SCOPED_STRBUF(text);

	if (!goal->selection && form->topics.n > 0)
		only = str_counted(co->ar, form->topics.n, "topic");
	if (str_same(only, str_counted(co->ar, form->fa.cl->n_topics, "topic")))
		only = NULL;
	if (*why)
		strbuf_printf(&text, "%s ", why);
	if (goal->has_options)
		strbuf_printf(&text, "Goal: --%s. ", goal->text);
	if (only)
		strbuf_printf(&text, "Planned for %s only.", only);
	return strbuf_to_arena(&text, co->ar);
}

/* NULL if the row needs none. */
static const char *row_advice(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	size_t n_selected = map_count(co->planner->form.selected);
	struct item it;

	if (n_selected > 0)
		return arena_printf(co->ar, "%s selected. {Unselect-rows} to clear the selection.",
			str_counted(co->ar, n_selected, "partition"));
	if (plan_form_has_started(&co->planner->form))
		return "Next: {check}, then Enter, to follow or verify the plan.";
	if (!view_item(sc->view, screen_key(sc), &it) || !it.of)
		return NULL;
	if (plan_entry_is_outdated(it.of, it.pt))
		return "{Accept-now} to keep this target anyway, or {remove} to remove it from the "
		       "plan.";
	return it.pt ? NULL : "{Remove} to remove the partition from the plan.";
}

/* The pane lists the brokers of added replicas first. */
static bool pane_explains_cell(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	struct plan_key row = matrix_cursor_row(&form->cursor);

	if (!row.topic || !screens_top(&co->st)->view->has_side)
		return false;
	struct plan_cell cell = plan_cell_at(form->ed, row, form->cursor.broker);

	return cell.is_planned && !cell.is_present;
}

static struct plan_footer form_footer(const struct console *co)
{
	struct plan_footer footer = { .text = cell_of(CELL_DIM, row_help(co)),
		.height = FOOTER_HEIGHT };
	const char *advice = row_advice(co);

	put_finding(co, &footer.text);
	bool needs_all_lines = footer.text.style != CELL_DIM &&
		strlen(footer.text.text) > (size_t)co->width * 7 / 4;

	if (advice)
		footer.hint.text = console_advice(co, advice);
	else if (!needs_all_lines && !pane_explains_cell(co))
		footer.hint = candidates_cell_text(&co->planner->form, co->ar);
	return footer;
}

static bool has_more_rows(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return sc->tw.top + sc->tw.page < screen_table(sc)->n_rows;
}

static int count_lines(const struct console *co, const char *text)
{
	int n = 0;

	for (const char *rest = text; rest && *rest; rest += strspn(rest, " ")) {
		rest += utf8_fit_words(rest, (size_t)co->width - 2);
		n++;
	}
	return n;
}

/* Without the side pane, the findings follow the form, and may be out of sight. */
static void add_goal_findings(const struct console *co, struct plan_footer *footer)
{
	const struct screen *sc = screens_top(&co->st);
	const struct goal_result *result = goal_result_of(&co->planner->form.goal);

	if (sc->type != &goal_page || sc->view->has_side || !result || result->n_findings == 0)
		return;
	enum severity severity = result->findings[0].severity;
	struct cell first = cell_of(
		plan_severity_style(severity), arena_strdup(co->ar, result->findings[0].text));

	first = names_fit(console_names(co), first, (size_t)co->width, co->ar);
	if (severity == SEVERITY_ERROR || has_more_rows(co))
		footer->text = first;
	/* The height is the same while the page scrolls. */
	footer->height += severity == SEVERITY_ERROR ? count_lines(co, first.text) : 1;
}

struct plan_footer planner_footer(const struct console *co)
{
	const struct form_field *field = console_field(co);
	struct plan_footer footer = { .height = 1 };

	if (co->planner->form.choice.kind != CHOICE_CLOSED)
		return (struct plan_footer){ 0 };
	if (co->pr.kind == PROMPT_QUESTION)
		return question_footer(co);
	switch (screens_top(&co->st)->type->where) {
	case IN_PLAN:
		return form_footer(co);
	case IN_GOALS:
	case IN_START:
		footer.hint = cell_of(CELL_DIM, field ? field->help : NULL);
		add_goal_findings(co, &footer);
		return footer;
	case IN_COMMANDS:
		footer.hint.text = has_more_rows(co) ? "PgDn shows more." : NULL;
		return footer;
	default:
		return (struct plan_footer){ 0 };
	}
}
