/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A form is a page with fields. Its `describe` lists the fields with their values, between any
 * other rows, and its `label_columns` align them. A table of check boxes is rows with several
 * fields. ui/console/console_form.c edits the field under the cursor, and passes each edit to the
 * owner of the values. Pure.
 */
#ifndef VIEW_LIST_FORM_H
#define VIEW_LIST_FORM_H

#include "view/list/view.h"

enum { FORM_TEXT_MAX = 512 };

enum form_kind { FORM_TEXT, FORM_CHOICE, FORM_BOX, FORM_BUTTON };

/* Texts are borrowed until the next `describe`, and may be NULL. */
struct form_field {
	enum form_kind kind;
	const char *key; /* of its row */
	int id;          /* for the owner, like `item` */
	int32_t item;

	const char *label;
	const char *value; /* of a box: the words after it */
	const char *blank; /* what an empty text means: "all" */
	const char *note;  /* after the value: "104 topics" */
	const char *error; /* replaces the note */
	const char *help;  /* one line */
	const char *verb;  /* what Enter does; NULL: what it does on the whole page */

	bool is_checked;
	bool is_disabled;   /* the help says why */
	int input;          /* enum plan_input: what Tab completes */
	bool has_signs;     /* ":" and "?" are text too, after the first character */
	bool must_be_typed; /* it confirms a change, so pasted text is refused */
	int columns;        /* of a text; 0: the usual width */

	/* Set when the field is added. */
	int x;             /* in the pane */
	const char *shown; /* "[x]" */
	struct form_field *next;
};

/* Adds a row with the label, the field, and its note or error. */
void form_put(struct view *view, struct form_field field);
/* Appends only the field to a line, which page_wide_cell then adds with the field's key. */
void form_append(struct view *view, struct cell *line, struct form_field field);
/* Cuts or pads the text to so many columns. */
const char *form_fit(const struct view *view, const char *text, int columns);

int form_count_fields(const struct view *view, const char *key);
/* A row's field, counted from the left; NULL if there is none. */
const struct form_field *form_field_at(const struct view *view, const char *key, int column);

#endif
