/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the operator choose a broker for the cell under the cursor. Enter alone changes nothing. */
#include "base/minmax.h"
#include "planner_parts.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/term.h"

enum { PAGE_ROWS = 8, TEXT_X = 2 };

static struct candidates listed(const struct console *co)
{
	return candidates_find(&co->planner->form, co->pr.le.text, co->ar);
}

/* all.n: the broker isn't listed. */
static size_t index_of(struct candidates all, int32_t broker)
{
	size_t at = 0;

	while (at < all.n && all.v[at].id != broker)
		at++;
	return at;
}

static int32_t present_choice(const struct broker_choice *choice)
{
	return choice->kind == CHOICE_INSTEAD ? choice->subject : BROKER_NONE;
}

static bool has_partition(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	struct plan_key row = matrix_cursor_row(&form->cursor);

	return row.topic && cluster_partition_find(form->fa.cl, row.topic, row.partition);
}

/* ---- keys ---- */

static void apply(struct console *co, struct broker_choice choice)
{
	struct plan_editor *ed = co->planner->form.ed;

	if (choice.kind == CHOICE_MORE)
		plan_cells_add(ed, planner_targets(co), choice.chosen);
	else if (choice.kind == CHOICE_INSTEAD)
		plan_cells_replace(ed, planner_targets(co), choice.subject, choice.chosen);
	else
		plan_cells_replace(ed, planner_targets(co), choice.chosen, choice.subject);
	planner_commit_cells(co, choice.kind == CHOICE_SOURCE ? choice.subject : choice.chosen);
}

/* The row or the broker may have changed while the candidates were open. */
static bool accept(struct console *co, const char *typed, struct err *err)
{
	struct plan_form *form = &co->planner->form;
	struct candidates all = candidates_find(form, typed, co->key_ar);
	struct plan_key row = matrix_cursor_row(&form->cursor);
	size_t at = index_of(all, form->choice.chosen);

	if (!str_same(row.topic, co->planner->row.topic) ||
		row.partition != co->planner->row.partition) {
		console_say(co, true, "The row is no longer listed. Nothing was done.");
		return true;
	}
	if (!has_partition(co)) {
		console_say(co, true, "The partition no longer exists. Nothing was done.");
		return true;
	}
	if (at == all.n && *typed)
		return err_set(
			err, ERR_USAGE, "No broker is chosen. Type another word, or press Esc.");
	if (at == all.n || form->choice.chosen == present_choice(&form->choice))
		return true;
	if (all.v[at].standing == STANDING_REFUSED)
		return err_set(err, ERR_USAGE, "That isn't possible: %s.", all.v[at].verdict.text);
	apply(co, form->choice);
	return true;
}

static long rows_of_key(int32_t key)
{
	if (key == KEYS_DOWN || key == KEYS_TAB || key == KEYS_WHEEL_DOWN)
		return 1;
	if (key == KEYS_UP || key == KEYS_WHEEL_UP)
		return -1;
	if (key == KEYS_PGDN)
		return PAGE_ROWS;
	return key == KEYS_PGUP ? -PAGE_ROWS : 0;
}

/* The cursor stays on its broker when the cluster changes the order. */
static bool move_cursor(struct console *co, int32_t key)
{
	struct broker_choice *choice = &co->planner->form.choice;
	long rows = rows_of_key(key);

	if (rows == 0)
		return false;
	struct candidates all = listed(co);
	size_t at = index_of(all, choice->chosen);
	long to = at < all.n ? (long)at + rows : 0;

	if (all.n > 0)
		choice->chosen = all.v[MIN(MAX(to, 0), (long)all.n - 1)].id;
	err_init(&co->mistake);
	return true;
}

static void follow_text(struct console *co)
{
	struct broker_choice *choice = &co->planner->form.choice;
	struct candidates all = listed(co);

	if (co->pr.le.len == 0)
		choice->chosen = present_choice(choice);
	else
		choice->chosen = all.n > 0 ? all.v[0].id : BROKER_NONE;
}

void planner_choice_key(struct console *co, const struct term_event *ev)
{
	if (move_cursor(co, ev->key))
		return;
	if (console_answer_key(co, ev) == PROMPT_EDITED)
		follow_text(co);
	if (co->pr.kind == PROMPT_NONE) {
		co->planner->form.choice.kind = CHOICE_CLOSED;
		planner_describe_again(co);
	}
}

void planner_open_choice(struct console *co, enum choice_kind kind, int32_t subject)
{
	struct plan_form *form = &co->planner->form;

	co->planner->row = plan_key_parse(screen_key(screens_top(&co->st)), co->key_ar);
	form->choice = (struct broker_choice){ .kind = kind, .subject = subject };
	form->choice.chosen = present_choice(&form->choice);
	console_ask(co,
		(struct ui_question){ .label = "find by id, rack or host: ", .answer = accept },
		"");
	planner_describe_again(co);
}

/* ---- painting ---- */

int planner_choice_lines(const struct console *co, int content_lines)
{
	enum { LINES_MAX = 16 };
	const struct plan_form *form = &co->planner->form;

	if (form->choice.kind == CHOICE_CLOSED)
		return 0;
	int wanted = (int)form->fa.cl->n_brokers;

	if (form->choice.kind == CHOICE_SOURCE)
		wanted = (int)form->cursor.row_brokers.n;
	return MIN(1 + MAX(wanted, 1), MIN(content_lines / 2, LINES_MAX));
}

static const char *title_of(const struct console *co)
{
	const struct broker_choice *choice = &co->planner->form.choice;
	size_t n_selected = map_count(co->planner->form.selected);
	const char *rows = n_selected > 0
		? arena_printf(co->ar, ", in %s", str_counted(co->ar, n_selected, "selected row"))
		: "";

	if (choice->kind == CHOICE_INSTEAD)
		return arena_printf(co->ar, " Instead of broker %d%s ", choice->subject, rows);
	if (choice->kind == CHOICE_SOURCE)
		return arena_printf(
			co->ar, " The replica that moves to broker %d%s ", choice->subject, rows);
	return arena_printf(co->ar, " The broker for one more replica%s ", rows);
}

static void paint_rule(const struct console *co, int y, const char *count)
{
	const char *title =
		co->mistake.code ? arena_printf(co->ar, " %s ", co->mistake.text) : title_of(co);

	canvas_hline(0, y, co->width, STYLE_RULE);
	canvas_put(
		co->width - 1 - canvas_columns(count), y, canvas_columns(count), STYLE_DIM, count);
	canvas_put(
		1, y, canvas_columns(title), co->mistake.code ? STYLE_WRONG : STYLE_PLACE, title);
}

void planner_choice_paint(const struct console *co, int y, int lines)
{
	struct candidates all = listed(co);
	size_t at = index_of(all, co->planner->form.choice.chosen);
	size_t n = MIN(all.n, (size_t)lines - 1), first = 0;

	if (at < all.n && at > n / 2)
		first = MIN(at - n / 2, all.n - n);
	paint_rule(co, y, arena_printf(co->ar, " %s ", str_counted(co->ar, all.n, "broker")));
	if (all.n == 0)
		canvas_put(TEXT_X, y + 1, co->width - TEXT_X, STYLE_DIM,
			has_partition(co) ? "No other broker matches."
					  : "The partition doesn't exist.");
	for (size_t i = first; i < first + n; i++) {
		unsigned bar = i == at ? STYLE_CURSOR : 0;

		y++;
		canvas_put(0, y, TEXT_X, bar, i == at ? ">" : "");
		canvas_put_cell(TEXT_X, y, co->width - TEXT_X, bar, candidate_line(all, i, co->ar));
	}
}
