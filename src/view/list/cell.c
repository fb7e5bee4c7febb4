/* SPDX-License-Identifier: Apache-2.0 */
/* Joins and splits styled texts, and makes bars. */
#include "view/list/cell.h"

#include <stdarg.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"

static const char *text_of(struct cell cell)
{
	return cell.text ? cell.text : "";
}

static struct cell_attr *new_attrs(struct cell *cell, struct arena *ar, size_t n)
{
	struct cell_attr *attrs = arena_alloc(ar, (n + 1) * sizeof(*attrs));

	cell->attrs = attrs;
	cell->n_attrs = (uint32_t)n;
	return attrs;
}

struct cell_attr cell_attr_at(struct cell cell, size_t at)
{
	struct cell_attr attr = { 0 };

	if (at < cell.n_attrs)
		attr = cell.attrs[at];
	if (attr.style == CELL_NORMAL || cell.style == CELL_OLD)
		attr.style = cell.style;
	return attr;
}

void cell_append(struct cell *cell, struct arena *ar, struct cell part)
{
	struct cell start = *cell;
	size_t len = strlen(text_of(start)), more = strlen(text_of(part));
	struct cell_attr *attrs = new_attrs(cell, ar, len + more);

	for (size_t i = 0; i < len; i++)
		attrs[i] = cell_attr_at(start, i);
	for (size_t i = 0; i < more; i++)
		attrs[len + i] = cell_attr_at(part, i);
	cell->text = arena_printf(ar, "%s%s", text_of(start), text_of(part));
	if (cell->style != CELL_OLD)
		cell->style = CELL_NORMAL;
}

void cell_printf(struct cell *cell, struct arena *ar, enum cell_style style, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	cell_append(cell, ar, cell_of(style, arena_vprintf(ar, fmt, ap)));
	va_end(ap);
}

struct cell cell_slice(struct arena *ar, struct cell cell, size_t from, size_t n)
{
	struct cell slice = cell_of(cell.style, NULL);

	if (!cell.text)
		return slice;
	n = strnlen(cell.text + from, n);
	slice.text = arena_strndup(ar, cell.text + from, n);
	if (from >= cell.n_attrs)
		return slice;
	if (n > cell.n_attrs - from)
		n = cell.n_attrs - from;
	memcpy(new_attrs(&slice, ar, n), cell.attrs + from, n * sizeof(*cell.attrs));
	return slice;
}

struct cell cell_highlight(
	struct arena *ar, const char *text, const char *word, enum cell_style style)
{
	struct cell cell = cell_of(CELL_NORMAL, text);
	const char *found = strstr(text, word);
	struct cell_attr *attrs;

	if (!found)
		return cell;
	attrs = new_attrs(&cell, ar, (size_t)(found - text) + strlen(word));
	for (size_t i = (size_t)(found - text); i < cell.n_attrs; i++)
		attrs[i].style = (uint8_t)style;
	return cell;
}

/* Rounded down, so only the whole gets all steps. */
static int steps_of(int64_t part, int64_t whole, int steps)
{
	if (part <= 0 || whole <= 0)
		return 0;
	if (part >= whole)
		return steps;
	return (int)((double)part * steps / (double)whole);
}

/* Any amount above 0 is visible. The columns after the bar get `rest`. */
static void draw_bar(
	struct cell *cell, struct arena *ar, int64_t part, int64_t whole, struct cell_attr rest)
{
	struct cell_attr *attrs = new_attrs(cell, ar, strlen(cell->text));
	int halves = steps_of(part, whole, (int)cell->n_attrs * SHAPE_FULL);

	if (halves == 0 && part > 0 && whole > 0)
		halves = 1;
	for (size_t i = 0; i < cell->n_attrs; i++, halves -= SHAPE_FULL) {
		if (halves >= SHAPE_FULL)
			attrs[i].shape = SHAPE_FULL;
		else if (halves > 0)
			attrs[i].shape = SHAPE_HALF;
		else
			attrs[i] = rest;
	}
}

struct cell cell_meter(
	struct arena *ar, enum cell_style style, int64_t part, int64_t whole, int columns)
{
	char *text = arena_printf(ar, "[%*s]", columns, "");
	struct cell cell = cell_of(style, text);
	int filled = steps_of(part, whole, columns);

	for (int i = 0; i < columns; i++)
		text[1 + i] = i < filled ? '#' : '-';
	draw_bar(&cell, ar, part, whole, (struct cell_attr){ CELL_DIM, SHAPE_TRACK });
	return cell;
}

struct cell cell_bar(
	struct arena *ar, enum cell_style style, int64_t part, int64_t whole, int columns)
{
	char *text = arena_printf(ar, "%*s", columns, "");
	struct cell cell = cell_of(style, text);

	draw_bar(&cell, ar, part, whole, (struct cell_attr){ 0 });
	for (size_t i = 0; i < cell.n_attrs && cell.attrs[i].shape != SHAPE_NONE; i++)
		text[i] = '#';
	return cell;
}
