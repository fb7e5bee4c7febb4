/* SPDX-License-Identifier: Apache-2.0 */
/* Edits and paints the field of a form that is under the cursor. */
#include <string.h>

#include "base/minmax.h"
#include "ui/console/console.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/term.h"

static_assert((int)FORM_TEXT_MAX == (int)LINEEDIT_MAX, "a field of Start holds a whole line");

/* ---- the cursor ---- */

const struct form_field *console_field(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	if (sc->frozen || !sc->view->form_fields)
		return NULL;
	const char *key = screen_key(sc);
	int last = form_count_fields(sc->view, key) - 1;

	return form_field_at(sc->view, key, MIN(co->field.column, last));
}

void console_form_follow(struct console *co)
{
	const struct form_field *field = console_field(co);
	struct field_cursor *cursor = &co->field;

	if (!field) {
		cursor->row_id = -1;
		return;
	}
	const struct form_field *first = form_field_at(screens_top(&co->st)->view, field->key, 0);
	bool has_arrived = first->id != cursor->row_id;

	cursor->row_id = first->id;
	if (has_arrived)
		cursor->column = 0;
	if (field->kind != FORM_TEXT)
		return;
	if (has_arrived || !str_same(cursor->line.le.text, field->value)) {
		cursor->line.le.is_list = field->input == INPUT_TOPICS;
		prompt_open(&cursor->line, PROMPT_QUESTION, field->value);
		cursor->line.is_proposed = *field->value != '\0';
	}
}

void console_form_click(struct console *co, int x)
{
	const struct screen *sc = screens_top(&co->st);
	const struct form_field *field = NULL;

	console_form_follow(co);
	for (int column = 0; (field = form_field_at(sc->view, screen_key(sc), column)); column++)
		if (field->x <= x)
			co->field.column = column;
}

/* ---- boxes, choices and buttons ---- */

static void send_edit(struct console *co, form_edit_fn *apply, struct form_edit edit)
{
	apply(co, edit);
	screen_requery(screens_top(&co->st), session_now(co->ss));
}

const char *console_press_obstacle(const struct console *co)
{
	const struct form_field *field = console_field(co);

	if (!field || field->kind == FORM_TEXT)
		return "This works on a check box, a choice or a button.";
	return field->is_disabled ? field->help : NULL;
}

const char *console_press_label(const struct console *co)
{
	const struct form_field *field = console_field(co);

	if (!field || field->kind == FORM_BUTTON)
		return NULL;
	if (field->kind == FORM_CHOICE)
		return "choose";
	return field->is_checked ? "uncheck" : "check";
}

void console_form_press(struct console *co, form_edit_fn *apply)
{
	const struct form_field *field = console_field(co);

	if (field)
		send_edit(co, apply,
			(struct form_edit){ .id = field->id,
				.item = field->item,
				.is_checked = !field->is_checked });
}

void console_form_step(struct console *co, int step, form_edit_fn *apply)
{
	const struct form_field *field = console_field(co);

	if (!field)
		return;
	int last = form_count_fields(screens_top(&co->st)->view, field->key) - 1;

	if (field->kind == FORM_CHOICE)
		send_edit(co, apply, (struct form_edit){ .id = field->id, .step = step });
	else
		co->field.column = MAX(MIN(co->field.column + step, last), 0);
}

/* ---- texts ---- */

bool console_field_takes(const struct console *co, int32_t key)
{
	const struct form_field *field = console_field(co);
	const struct prompt *line = &co->field.line;

	if (!field || field->kind != FORM_TEXT)
		return false;
	switch (key) {
	case ':':
	case '?':
		return field->has_signs && line->le.len > 0 && !line->is_proposed;
	case KEYS_TAB:
		return field->input != INPUT_OTHER;
	case KEYS_PASTE:
		return true;
	case KEYS_UP:
	case KEYS_DOWN:
	case KEYS_ENTER:
	case KEYS_ESC:
		return false;
	default:
		return (key >= ' ' && key < KEYS_UP) || keymap_find(IN_PROMPT, key) != ACTION_NONE;
	}
}

static void each_word(void *ctx, prompt_take_fn *take, void *take_ctx)
{
	const struct completions *words = ctx;

	for (size_t i = 0; i < words->n; i++)
		take(take_ctx, words->v[i]);
}

static void complete(struct console *co, const struct form_field *field)
{
	struct prompt *line = &co->field.line;
	struct completions words =
		plan_complete(session_cluster(co->ss), field->input, NULL, line->le.text, co->ar);

	prompt_complete(line, words.start, each_word, &words);
}

static void paste(struct console *co, const struct form_field *field, const struct term_event *ev)
{
	if (field->must_be_typed)
		console_say(co, true, "Type the answer, don't paste it.");
	else if (!ev->text || memchr(ev->text, '"', ev->n))
		console_say(co, true, "Not pasted: the text isn't valid in this field.");
	else
		prompt_paste_list(&co->field.line, ev->text, ev->n);
}

bool console_form_key(struct console *co, const struct term_event *ev, form_edit_fn *apply)
{
	const struct form_field *field = console_field(co);
	struct prompt *line = &co->field.line;

	if (!field || co->pr.kind != PROMPT_NONE)
		return false;
	if (field->must_be_typed && *field->value && ev->key == KEYS_ENTER && ev->is_behind) {
		console_say(co, false, "This Enter may be pasted. Press Enter again.");
		return true;
	}
	if (!console_field_takes(co, ev->key))
		return false;
	if (co->is_shown)
		co->message[0] = '\0';
	line->note[0] = '\0';
	if (ev->key == ',') /* it extends a list */
		line->is_proposed = false;
	if (ev->key == KEYS_PASTE)
		paste(co, field, ev);
	else if (prompt_key(line, ev->key) == PROMPT_COMPLETE)
		complete(co, field);
	if (line->note[0])
		console_say(co, false, "%s", line->note);
	console_move(co, 0); /* the cursor stays in this field if rows appear above it */
	if (!str_same(line->le.text, field->value))
		send_edit(co, apply, (struct form_edit){ .id = field->id, .text = line->le.text });
	return true;
}

/* ---- painting ---- */

/* Returns the cursor's column in the text. */
static int paint_text(const struct lineedit *le, const struct form_field *field, int y, int room)
{
	int columns = MAX(MIN(field->columns, room), 1);
	size_t begin = 0, cursor = 0;

	lineedit_window(le, (size_t)columns, &begin, &cursor);
	if (le->len == 0 && field->blank)
		canvas_put(field->x + 1, y, columns, STYLE_CURSOR | STYLE_DIM, field->blank);
	else
		canvas_put(field->x + 1, y, columns, STYLE_CURSOR | STYLE_STRONG, le->text + begin);
	return (int)cursor;
}

void console_form_paint(const struct console *co)
{
	const struct form_field *field = console_field(co);
	const struct screen *sc = screens_top(&co->st);
	int y = sc->rect.y + sc->table_y + 1 + (int)(sc->tw.row - sc->tw.top);

	if (!field || co->pr.kind != PROMPT_NONE || field->x >= sc->rect.width)
		return;
	int x = field->x + 1;

	if (field->kind == FORM_TEXT)
		x += paint_text(&co->field.line.le, field, y, sc->rect.width - x);
	else
		canvas_put(field->x, y, canvas_columns(field->shown), STYLE_CURSOR | STYLE_STRONG,
			field->shown);
	canvas_cursor(x, y);
}
