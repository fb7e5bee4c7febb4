/* SPDX-License-Identifier: Apache-2.0 */
/* The plan with a column per broker, its cursor, and the brokers that a row could use. Pure. */
#ifndef VIEW_PLANS_PLAN_MATRIX_H
#define VIEW_PLANS_PLAN_MATRIX_H

#include "core/reassign/plan_cell.h"
#include "view/list/view.h"

enum { MATRIX_FIRST_BROKER = 5, MATRIX_BROKERS = TABLE_COLUMNS_MAX - MATRIX_FIRST_BROKER };

struct matrix_cursor {
	char topic[VIEW_ARG_MAX]; /* "": on no row */
	int32_t partition, broker;
	bool is_steered;        /* false: the cursor goes to the changed cell of each row */
	struct ids row_brokers; /* as on entering the row, so that an edit moves no column */
};

struct matrix_columns {
	struct ids order; /* all brokers, from the left */
	size_t scroll;
	int32_t shown[MATRIX_BROKERS];
	char titles[MATRIX_BROKERS][UNITS_TEXT_MAX];
};

/* plan_matrix.c */
struct plan_key matrix_cursor_row(const struct matrix_cursor *cursor); /* the topic may be NULL */
/* Returns false if the cursor is on that row already. */
bool matrix_cursor_go(
	struct matrix_cursor *cursor, const struct plan_editor *ed, struct plan_key row);
/* Racks differ at their ends: "1a" of "eu-west-1a". `rack` may be NULL. */
const char *matrix_rack_end(const char *rack);
/* Fills the room after `used` columns with brokers. */
void matrix_lay_out(struct view *view, struct matrix_columns *columns, size_t used);
struct value matrix_get_cell(const struct item *it); /* it->arg counts the brokers' columns */

/* plan_list.c */
const struct matrix_columns *matrix_columns_of(const struct view *view);

/* candidates.c: about the cursor's row */
/* "Broker 8 is being emptied.", or "". */
const char *candidates_row_text(const struct plan_form *form, struct arena *ar);
/* "Broker 12, rack c, 1.1 TiB free: 2 replicas in c", for the cursor's broker. */
struct cell candidates_cell_text(const struct plan_form *form, struct arena *ar);
void candidates_put(struct view *view);

#endif
