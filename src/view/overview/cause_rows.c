/* SPDX-License-Identifier: Apache-2.0 */
/* Lays out the causes. Several faults get one line each, and one list of steps. */
#include "cause_rows.h"

#include <string.h>

#include "base/array.h"
#include "base/minmax.h"
#include "base/utf8.h"
#include "cause_texts.h"
#include "core/problems/problems.h"
#include "line_list.h"
#include "view/duties/duty_views.h"
#include "view/list/advice.h"
#include "view/overview/overview_views.h"

enum { MARGIN = 2, INDENT = 2, COLUMNS_MIN = 30, DUTIES_SHOWN = 3 };

/* ---- rows ---- */

/* Wraps line.cell, or else line.label. Only a title has a key, and its first row no indent. */
static void put_wrapped(
	struct overview_rows *rows, const struct cause_writer *wr, struct overview_line line)
{
	struct cell whole = line.cell.text ? line.cell : cell_of(line.text_style, line.label);
	const char *text = whole.text;

	for (size_t at = 0; text && text[at]; at += strspn(text + at, " \n")) {
		size_t indent = at == 0 && *line.key ? 0 : INDENT;
		size_t n = overview_fit(text + at, wr->columns + INDENT - indent);
		struct overview_line *row = array_push(rows->v, rows->n, rows->cap);

		*row = line;
		row->key = at == 0 ? line.key : "";
		row->cell = cell_of(CELL_NORMAL, arena_printf(wr->ar, "%*s", (int)indent, ""));
		cell_append(&row->cell, wr->ar, cell_slice(wr->ar, whole, at, n));
		row->label = row->cell.text;
		row->count = row->text = "";
		row->is_wide = true;
		at += n;
	}
}

static void put_text(struct overview_rows *rows, const struct cause_writer *wr, const char *text,
	enum cell_style style)
{
	put_wrapped(rows, wr, (struct overview_line){ "", text, .text_style = style });
}

/* A shell needs it in one line. */
static void put_command(
	struct overview_rows *rows, const struct cause_writer *wr, const char *command)
{
	*array_push(rows->v, rows->n, rows->cap) = (struct overview_line){ "",
		arena_printf(wr->ar, "  %s", command), "", "", .is_wide = true };
}

static const char *key_of(const struct health_cause *cause, struct arena *ar)
{
	if (cause->problem)
		return arena_printf(ar, "problem:%s", cause->problem->key);
	return arena_printf(ar, "cause:%d:%d:%zu", (int)cause->kind, cause->broker, cause->variant);
}

static void put_title(struct overview_rows *rows, const struct cause_writer *wr,
	const struct health_cause *cause, const struct cause_text *text)
{
	const char *subject = text->subject ? arena_printf(wr->ar, "%s ", text->subject) : "";
	bool has_failed = text->is_critical || cause->kind <= CAUSE_NO_LEADER ||
		cause->hurt[HURT_UNDER_MIN].n_partitions > 0;
	struct overview_line title = { key_of(cause, wr->ar),
		arena_printf(wr->ar, "%s%s%s", subject, text->state, text->rest ? text->rest : ""),
		.text_style = has_failed ? CELL_WRONG : CELL_DEGRADED, .opens = text->opens,
		.arg = arena_strdup(wr->ar, text->arg ? text->arg : "") };

	cell_printf(&title.cell, wr->ar, CELL_HEADING, "%s", subject);
	cell_printf(&title.cell, wr->ar, title.text_style, "%s", text->state);
	/* Keeps "since" and its time in one row. */
	if (text->rest && *text->rest == ' ' && utf8_columns(title.label) > wr->columns + INDENT &&
		utf8_columns(title.cell.text) <= wr->columns + INDENT)
		cell_printf(&title.cell, wr->ar, CELL_NORMAL, "\n");
	cell_append(&title.cell, wr->ar, cell_of(CELL_NORMAL, text->rest));
	put_wrapped(rows, wr, title);
}

static void put_effects(
	struct overview_rows *rows, const struct cause_writer *wr, const struct health_cause *cause)
{
	const char *effects[CAUSE_EFFECTS_MAX];
	size_t n = cause_effects_of(wr, cause, effects);

	for (size_t i = 0; i < n; i++)
		put_text(rows, wr, effects[i], CELL_NORMAL);
}

/* ---- causes ---- */

struct cause_layout {
	struct cause_writer wr;
	const struct health_causes *causes;
	struct cause_text *texts;
	struct cause_steps steps;
	size_t opened; /* the only cause with details; SIZE_MAX: all have them */
};

/* Its effect matters more than the rest of its title. */
static void put_line(struct overview_rows *rows, const struct cause_writer *wr,
	const struct health_cause *cause, struct cause_text text)
{
	const char *hurt = cause_worst_hurt(wr, cause);
	const char *effect = hurt ? arena_printf(wr->ar, ": %s", hurt) : "";
	const char *longer = arena_printf(wr->ar, "%s%s", text.rest ? text.rest : "", effect);
	size_t used = utf8_columns(text.subject ? text.subject : "") + utf8_columns(text.state) + 1;

	text.rest = longer;
	if (used + utf8_columns(longer) > wr->columns + INDENT)
		text.rest = effect;
	if (hurt && used + utf8_columns(effect) > wr->columns + INDENT)
		text.rest = arena_printf(wr->ar, ":\n%s", hurt);
	put_title(rows, wr, cause, &text);
}

static void put_details(struct overview_rows *rows, const struct cause_layout *lo, size_t at)
{
	const struct cause_writer *wr = &lo->wr;
	const struct cause_text *text = &lo->texts[at];
	bool is_listed = lo->steps.n > 0 && text->kind != STEP_UNLISTED;

	put_title(rows, wr, &lo->causes->v[at], text);
	put_effects(rows, wr, &lo->causes->v[at]);
	put_text(rows, wr, text->detail, CELL_NORMAL);
	put_text(rows, wr, advice_text(wr->view, is_listed ? text->otherwise : text->step, wr->ar),
		CELL_NORMAL);
	for (size_t i = 0; i < 2 && text->commands[i] && !wr->view->world->guide; i++)
		put_command(rows, wr, text->commands[i]);
}

static void put_cause(struct overview_rows *rows, const struct cause_layout *lo, size_t at)
{
	const struct health_cause *cause = &lo->causes->v[at];
	size_t first = rows->n;

	if (lo->opened == SIZE_MAX || lo->opened == at)
		put_details(rows, lo, at);
	else
		put_line(rows, &lo->wr, cause, lo->texts[at]);
	for (size_t i = first; i < rows->n; i++) {
		rows->v[i].continues = i > first;
		rows->v[i].is_live = cause->kind == CAUSE_BROKER_SILENT ||
			(cause->kind == CAUSE_NO_CONTROLLER &&
				cluster_awaits_controller(lo->wr.cl));
	}
}

/* Puts whole steps into at most `room` rows, but always the first. Returns their number. */
static size_t put_steps(struct overview_rows *rows, const struct cause_layout *lo, size_t room)
{
	const struct cause_writer *wr = &lo->wr;

	for (size_t i = 0; i < lo->steps.n; i++) {
		const char *text = advice_text(wr->view, lo->steps.v[i], wr->ar);
		struct overview_line line = { .key = arena_printf(wr->ar, "step:%zu", i),
			.opens = wr->view->type == &cause_page ? NULL : &cause_page,
			.arg = "" };
		size_t first = rows->n;

		cell_printf(&line.cell, wr->ar, CELL_HEADING, "%zu. ", i + 1);
		cell_append(&line.cell, wr->ar, cell_of(CELL_NORMAL, text));
		put_wrapped(rows, wr, line);
		for (size_t k = first + 1; k < rows->n; k++)
			rows->v[k].continues = true;
		if (i > 0 && rows->n > room) {
			rows->n = first;
			return i;
		}
	}
	return lo->steps.n;
}

static void put_more(
	struct overview_rows *rows, const struct cause_writer *wr, size_t n, const char *noun)
{
	put_wrapped(rows, wr,
		(struct overview_line){ .key = arena_printf(wr->ar, "%ss", noun),
			.label = view_advice(wr->view,
				"%s. {Open here|run kafops status} to list all.",
				str_counted(wr->ar, n, arena_printf(wr->ar, "more %s", noun))),
			.opens = &cause_page,
			.arg = "" });
}

static void put_causes(struct overview_rows *rows, const struct cause_layout *lo, size_t room)
{
	size_t n = lo->causes->n;

	for (size_t i = 0; i < n; i++) {
		size_t before = rows->n;

		put_cause(rows, lo, i);
		/* The row under the cursor must stay, even if its details need more room. */
		if (i == 0 || (lo->opened != SIZE_MAX && i <= lo->opened) ||
			rows->n + (i + 1 < n) <= room)
			continue;
		rows->n = before;
		put_more(rows, &lo->wr, n - i, "cause");
		return;
	}
}

/* ---- duties ---- */

static void put_duty(
	struct overview_rows *rows, const struct cause_writer *wr, const struct duty *duty)
{
	const char *key = arena_strdup(wr->ar, duty->key);
	const char *title = arena_printf(wr->ar, "To do: %s", duty->title);
	size_t first = rows->n;

	put_wrapped(rows, wr,
		(struct overview_line){ .key = key,
			.cell = cell_highlight(wr->ar, title, "To do", CELL_DEGRADED),
			.opens = &duty_page,
			.arg = key });
	if (str_same(wr->view->arg, OVERVIEW_AS_TEXT)) {
		put_text(rows, wr, duty->detail, CELL_NORMAL);
		for (size_t i = 0; i < duty->n_commands; i++)
			put_command(rows, wr, duty->commands[i]);
	}
	for (size_t i = first + 1; i < rows->n; i++)
		rows->v[i].continues = true;
}

static void put_duties(struct overview_rows *rows, const struct cause_writer *wr)
{
	const struct duties *duties = wr->view->world->duties;
	size_t n = duties ? duties->n : 0;
	size_t n_shown = wr->is_limited && n > DUTIES_SHOWN ? DUTIES_SHOWN - 1 : n;

	for (size_t i = 0; i < n_shown; i++)
		put_duty(rows, wr, &duties->v[i]);
	if (n_shown < n)
		put_wrapped(rows, wr,
			(struct overview_line){ "duties",
				arena_printf(wr->ar, "%zu more duties", n - n_shown),
				.opens = &duty_page, .arg = "" });
}

/* ---- all ---- */

static struct cause_writer writer_of(const struct view *view, size_t room)
{
	int columns = view->page.width - MARGIN - INDENT;

	return (struct cause_writer){ .view = view,
		.cl = view->cl,
		.ar = view->kept,
		.columns = (size_t)MAX(columns, COLUMNS_MIN),
		.is_limited = room > 0 };
}

static size_t opened_cause(const struct cause_layout *lo)
{
	const struct view *view = lo->wr.view;

	if (lo->steps.n == 0 || !view->type->follows || line_list_is_text(view) || *view->qu.text)
		return SIZE_MAX;
	for (size_t i = 0; i < lo->causes->n; i++)
		if (str_same(key_of(&lo->causes->v[i], view->kept), view->followed))
			return i;
	return 0;
}

static struct cause_layout layout_of(
	const struct view *view, const struct health_causes *causes, size_t room)
{
	struct cause_layout lo = { .wr = writer_of(view, room), .causes = causes };

	lo.texts = arena_alloc(view->kept, (causes->n + 1) * sizeof(*lo.texts));
	for (size_t i = 0; i < causes->n; i++)
		lo.texts[i] = cause_text_of(&lo.wr, &causes->v[i]);
	lo.steps = cause_steps_of(&lo.wr, causes, lo.texts);
	lo.opened = opened_cause(&lo);
	return lo;
}

/* The rows that the longest details have more than those of the opened cause. */
static size_t spare_rows(const struct cause_layout *lo)
{
	struct overview_rows rows = { 0 };
	size_t most = 0, own = 0;

	for (size_t i = 0; lo->opened != SIZE_MAX && i < lo->causes->n; i++) {
		rows.n = 0;
		put_details(&rows, lo, i);
		most = MAX(most, rows.n);
		own = i == lo->opened ? rows.n : own;
	}
	mem_free(&rows.v);
	return most - own;
}

bool cause_rows_has_key(const char *key)
{
	return str_starts(key, "cause:") || str_starts(key, "problem:");
}

void cause_rows_put_effects(
	struct overview_rows *rows, const struct view *view, const struct health_causes *causes)
{
	struct cause_writer wr = writer_of(view, 0);

	for (size_t i = 0; i < causes->n; i++) {
		struct cause_text text = cause_text_of(&wr, &causes->v[i]);

		put_title(rows, &wr, &causes->v[i], &text);
		put_effects(rows, &wr, &causes->v[i]);
	}
}

size_t cause_rows_put(struct overview_rows *rows, const struct view *view,
	const struct health_causes *causes, size_t room)
{
	struct cause_layout lo = layout_of(view, causes, room);
	struct overview_rows steps = { 0 };
	size_t all = room > 0 ? room : SIZE_MAX;
	size_t n_steps = put_steps(&steps, &lo, all / 2);

	if (n_steps < lo.steps.n)
		put_more(&steps, &lo.wr, lo.steps.n - n_steps, "step");
	put_causes(rows, &lo, all - MIN(steps.n, all));
	for (size_t i = 0; i < steps.n; i++)
		*array_push(rows->v, rows->n, rows->cap) = steps.v[i];
	mem_free(&steps.v);
	put_duties(rows, &lo.wr);
	return spare_rows(&lo);
}
