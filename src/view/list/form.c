/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the fields of a form into rows of its page, and remembers their places. */
#include "view/list/form.h"

#include "base/utf8.h"

enum { CURSOR_COLUMNS = 2, TEXT_COLUMNS = 26, GAP_COLUMNS = 2 };

const char *form_fit(const struct view *view, const char *text, int columns)
{
	return names_pad(view_names(view), text ? text : "", (size_t)columns, view->page.text);
}

static struct cell text_cell(const struct view *view, const struct form_field *field)
{
	struct arena *ar = view->page.text;
	struct cell cell = cell_of(CELL_DIM, "[");

	if (*field->value)
		cell_printf(&cell, ar, field->error ? CELL_WRONG : CELL_HEADING, "%s",
			form_fit(view, field->value, field->columns));
	else
		cell_printf(
			&cell, ar, CELL_DIM, "%s", form_fit(view, field->blank, field->columns));
	cell_printf(&cell, ar, CELL_DIM, "]");
	return cell;
}

static struct cell cell_of_field(const struct view *view, const struct form_field *field)
{
	struct arena *ar = view->page.text;

	if (field->is_disabled)
		return cell_of(CELL_DIM, " - ");
	switch (field->kind) {
	case FORM_TEXT:
		return text_cell(view, field);
	case FORM_CHOICE:
		return cell_of(CELL_HEADING, arena_printf(ar, "< %s >", field->value));
	case FORM_BOX:
		return field->is_checked ? cell_of(CELL_HEADING, "[x]") : cell_of(CELL_DIM, "[ ]");
	default:
		return cell_of(CELL_CHART, arena_printf(ar, "[ %s ]", field->value));
	}
}

void form_append(struct view *view, struct cell *line, struct form_field field)
{
	struct form_field *kept = arena_alloc(view->page.text, sizeof(*kept));

	if (field.columns == 0)
		field.columns = TEXT_COLUMNS;
	struct cell cell = cell_of_field(view, &field);

	field.x = CURSOR_COLUMNS + (line->text ? (int)utf8_columns(line->text) : 0);
	field.shown = cell.text;
	field.next = view->form_fields;
	*kept = field;
	view->form_fields = kept;
	cell_append(line, view->page.text, cell);
}

void form_put(struct view *view, struct form_field field)
{
	struct page *pg = &view->page;
	struct cell line = { 0 }, remark = cell_of(CELL_DIM, field.note);

	cell_printf(&line, pg->text, CELL_NORMAL, "%-*s ", view->type->label_columns,
		field.label ? field.label : "");
	form_append(view, &line, field);
	if (field.kind == FORM_BOX)
		cell_printf(&line, pg->text, CELL_NORMAL, " %s", field.value);
	if (field.error)
		remark = cell_of(CELL_WRONG, field.error);
	int room = pg->width - CURSOR_COLUMNS - (int)utf8_columns(line.text) - GAP_COLUMNS;
	bool is_below = field.error && (int)utf8_columns(field.error) > room;

	if (remark.text && !is_below)
		cell_printf(&line, pg->text, remark.style, "%*s%s", GAP_COLUMNS, "", remark.text);
	page_wide_cell(pg, field.key, line);
	if (is_below)
		page_wrap_cell(pg, "", "", remark);
}

int form_count_fields(const struct view *view, const char *key)
{
	int n = 0;

	for (const struct form_field *field = view->form_fields; field; field = field->next)
		n += str_same(field->key, key);
	return n;
}

/* The list begins with the last field. */
const struct form_field *form_field_at(const struct view *view, const char *key, int column)
{
	int at = form_count_fields(view, key);

	for (const struct form_field *field = view->form_fields; field; field = field->next) {
		if (!str_same(field->key, key))
			continue;
		if (--at == column)
			return field;
	}
	return NULL;
}
