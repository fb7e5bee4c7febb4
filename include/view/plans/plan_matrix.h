/* SPDX-License-Identifier: Apache-2.0 */
/* The cells of a plan as a matrix and as a list, their cursor, and the candidates for a cell. Pure.
 */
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

/* What a candidate would do. */
enum choice_kind {
	CHOICE_CLOSED,
	CHOICE_INSTEAD, /* take the replica of the broker `subject` */
	CHOICE_MORE,    /* get one more replica */
	CHOICE_SOURCE   /* give its replica to the broker `subject` */
};

/* The open list of candidates, for the cursor's row. */
struct broker_choice {
	enum choice_kind kind;
	int32_t subject;
	int32_t chosen; /* BROKER_NONE: none */
};

/* In the order of the candidates. */
enum standing { STANDING_CHOSEN, STANDING_POSSIBLE, STANDING_WARNED, STANDING_REFUSED };

struct prospect {
	int32_t id;
	const char *rack;
	int64_t free, room; /* in its roomiest log dir, and up to the limit there; -1: unknown */
	int percent;        /* of that log dir; -1: unknown */
	enum standing standing;
	struct cell verdict;
	struct arena *ar;
};

struct candidates {
	struct prospect *v;
	size_t n;
};

/* The most that the cells of a list's rows hold. */
struct slot_room {
	size_t id, dir; /* columns */
	size_t first, all;
};

/* plan_matrix.c */
struct plan_key matrix_cursor_row(const struct matrix_cursor *cursor); /* the topic may be NULL */
/* In the list, the cursor is always on a replica. Returns false if the cursor stays as it is. */
bool matrix_cursor_go(struct matrix_cursor *cursor, const struct plan_editor *ed,
	struct plan_key row, bool is_list);
/* Racks differ at their ends: "1a" of "eu-west-1a". `rack` may be NULL. */
const char *matrix_rack_end(const char *rack);
/* Fills the room after `used` columns with brokers. */
void matrix_lay_out(struct view *view, struct matrix_columns *columns, size_t used);
struct value matrix_get_cell(const struct item *it); /* it->arg counts the brokers' columns */

/* plan_slots.c: the cells of the list */
struct slot_room slot_room_of(const struct view *view); /* without any row */
void slot_room_widen(struct slot_room *room, const struct plan_entry *entry);
struct value slots_get_cells(const struct item *it);

/* plan_list.c */
/* The columns of the leader's cell in the list; 0: the cells aren't aligned. */
size_t slots_leader_columns(const struct view *view);
bool matrix_shows_all(const struct view *view);
const struct matrix_columns *matrix_columns_of(const struct view *view);

/* candidates.c: about the cursor's row */
/* "Broker 8 is being emptied.", or "". */
const char *candidates_row_text(const struct plan_form *form, struct arena *ar);
/* "Broker 12, rack c, 1.1 TiB free: 2 replicas in c", for the cursor's broker. */
struct cell candidates_cell_text(const struct plan_form *form, struct arena *ar);
void candidates_put(struct view *view);
/* Those of form->choice whose id, rack or host has each word of `typed`, best first. */
struct candidates candidates_find(
	const struct plan_form *form, const char *typed, struct arena *ar);
/* "1002  eu-1c  [###-----]  3.4 TiB free  chosen: best rack". `all` decides the widths. */
struct cell candidate_line(struct candidates all, size_t at, struct arena *ar);

#endif
