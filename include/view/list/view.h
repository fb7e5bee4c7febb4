/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A view is the content of a screen, without curses: a list of entities, or a page of text.
 *
 * A struct view_type describes a view. For a list, the engine filters, sorts, measures columns,
 * finds rows by key, and makes cells only for the rows that are painted.
 *
 * To add a column, add a getter and a row to the list's table of fields (view/list/field.h).
 * To print it in batch too, give it a JSON name and append that to `fields` in the command's file.
 * To add a list, write one file like src/view/moves/throttle_list.c. Then add a row each to
 * views.def, which gives the IN_* bit for `where`, and to src/view/local.mk. A VIEW row in
 * ui/terminal/actions.def gives it a `:` command.
 * For a page with fields to fill in, read the head of view/list/form.h.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_LIST_VIEW_H
#define VIEW_LIST_VIEW_H

#include "core/model/model.h"
#include "core/needs/need.h"
#include "core/world/world_facts.h"
#include "view/list/condition.h"
#include "view/list/field.h"
#include "view/list/page.h"
#include "view/list/query.h"
#include "view/list/views.h"

enum { VIEW_HEAD_MAX = 24, VIEW_FOOT_MAX = 2, VIEW_ARG_MAX = 1100 };

/* Reasons for an update, next to the model's CHG_* bits. */
enum {
	VIEW_CLUSTERS = 1 << 21,
	VIEW_EVENTS = 1 << 22,
	VIEW_RUNS = 1 << 23,
	VIEW_TICK = 1 << 24, /* another second has begun */
	VIEW_QUERY = 1 << 25,
	VIEW_WIDTH = 1 << 26,
	VIEW_PROBLEMS = 1 << 27,
	VIEW_DELETIONS = 1 << 28,
	VIEW_MOVES = 1 << 29,
	VIEW_ALWAYS = 1 << 30, /* set in every update */
	VIEW_ANY_CHANGE = VIEW_ALWAYS - 1,
	VIEW_THROTTLE_CHANGES = CHG_BROKERS | CHG_TOPICS | CHG_TOPIC | CHG_REASSIGN | CHG_DISKS |
		CHG_METADATA | CHG_CONN | VIEW_PROBLEMS
};

/* The partition that a row is about. */
struct row_place {
	const char *topic;
	int32_t partition;
	int32_t broker;    /* BROKER_NONE: the whole partition */
	const char *dir;   /* the replica's log dir now; NULL if unknown or without a broker */
	struct value size; /* VALUE_BYTES if it is known */
};

/* The text below a list. */
struct view_text {
	const struct table *lines; /* may be NULL */
	size_t n_vital;            /* the first lines, which get their room before the list does */
	struct cell closing;       /* always stays in sight; its text may be NULL */
	const char *noun;          /* of the list's rows, to count those that are hidden */
};

enum { VIEW_SIGNS_MAX = 8 };

struct view {
	const struct view_type *type;
	char *arg;   /* what was opened, such as a topic's name; NULL if nothing */
	void *state; /* type->state_size bytes, cleared at first */

	const struct world_facts *world;
	const struct cluster *cl;            /* short for world->cl */
	const struct journal_facts *journal; /* only with type->reads_journal */
	struct world_versions seen;          /* in the last update */

	const struct view *owner; /* the view that has this one as a pane; else NULL */

	/* The current update. */
	struct query qu;
	wall_ms now;
	int height;       /* the lines of its pane, below the rule; 0 if unknown */
	bool is_ascii;    /* the terminal has no other characters */
	bool has_side;    /* its side pane is shown */
	uint32_t reasons; /* CHG_* and VIEW_* */
	bool is_built;
	char *followed; /* the last key of the cursor that type->follows accepts; may be NULL */

	struct page page;                /* a list uses only its table, its width and its arena */
	struct list *list;               /* NULL in a page */
	struct arena *kept;              /* a list's own data; cleared before type->count */
	size_t n_all, n_undecided;       /* entities before the filter; those it can't decide */
	bool is_partial;                 /* more entities may exist; set by `describe` */
	struct cell head[VIEW_HEAD_MAX]; /* the lines above the table */
	size_t n_head;
	struct cell foot[VIEW_FOOT_MAX]; /* the lines below the table */
	size_t n_foot;
	/* A text that follows the last row, and scrolls by itself. NULL if there is none. */
	const struct view_text *text_below;
	const char *explained[VIEW_SIGNS_MAX]; /* the entries of the legend */
	size_t n_explained;
	const char *legend; /* explains the signs in the table; NULL if there are none */

	struct form_field *form_fields; /* see view/list/form.h; NULL if the page is no form */

	/* See view/list/selection.h. */
	struct map
		*selected; /* a set of row keys; `open` may point it to a set that lives longer */
	struct arena *selected_rows;
	struct selection_totals {
		size_t n, n_hidden, n_unsized;
		int64_t bytes;
	} selection;
};

/* What Enter opens. */
struct view_target {
	const struct view_type *type;
	char arg[VIEW_ARG_MAX]; /* "" for a whole list */
	const char *filter;     /* static; NULL keeps the list's filter */
	char key[VIEW_ARG_MAX]; /* the row for the cursor; "" for the first */
};

/* The rows of a table that are on the screen. */
struct row_span {
	size_t first, n;
};

/* The lines that a pane wants below its rule, with its head and its column titles. */
struct pane_lines {
	int least, most; /* with most 0, it has nothing to show */
};

/* One pane, or two side by side. */
struct pane_row {
	const struct view_type *left, *right;
};

/* Every view needs `tab`, `where` and `describe`. Other members may be left out. */
struct view_type {
	const char *name;   /* of the overview's line that opens it, if there is one */
	const char *tab;    /* the entry that is highlighted in the line of views */
	uint64_t where;     /* IN_*: decides which keys work */
	bool is_text;       /* scrolls without a cursor */
	bool is_dense;      /* its rows follow its head, without column titles or an empty line */
	bool reads_journal; /* needs view->journal in every update */

	/* On a large terminal, a view may use one of these three. */
	bool has_details;             /* a second pane shows what Enter opens */
	const struct view_type *side; /* a narrow pane at its right, opened with the same `arg` */
	const struct pane_row *panes; /* these replace it; the last row is empty */
	bool keeps_details;           /* with has_details: below it, also on a small terminal */
	bool fills_screen;            /* it has no progress pane */
	/* For one of `panes`, and for the progress pane. Must not depend on view->height. The
	 * default asks for the head and all rows, or for one line if there are none. */
	struct pane_lines (*lines)(const struct view *view);

	/* While it is shown, the polls of `asks` (ASK_*) are sent more often, and the session
	 * serves what `needs` adds. view/list/view_needs.h has the usual needs. */
	unsigned asks;
	void (*needs)(const struct view *view, struct row_span shown, struct need_list *needs);

	size_t state_size;
	void (*open)(struct view *view);
	void (*close)(struct view *view);

	/* The reasons to make the rows again, and to call only `describe`. A new query always makes
	 * the rows again, and a new second always calls `describe`. */
	uint32_t rebuild_on, describe_on;
	/* Called first in every update. Returns true to make the rows again. */
	bool (*is_outdated)(struct view *view, const struct changes *ch);
	/* Writes the title, the head lines, why there is no row, and a page's text. */
	void (*describe)(struct view *view);
	uint16_t label_columns; /* of a page */
	const char *found_row;  /* the cursor goes to this row of a page while a filter is typed */

	/* Enter opens `opens` with the row's key, or what `enter` fills in. */
	const struct view_type *opens;
	bool (*enter)(const struct view *view, const char *key, struct view_target *to);
	/* Appends a row's text for the clipboard. The default is the key. */
	void (*copy)(const struct view *view, const char *key, struct strbuf *out);
	/* Appends the text that `w` saves. The default is the table. */
	void (*write)(const struct view *view, struct strbuf *out);

	/* The rest is for lists. */
	const struct field *fields;
	/* "topic". If the filter hides all entities, the engine says so, not `describe`. */
	const char *noun;
	/* The number of entities. Their order breaks ties. Without `count`, the list ends where
	 * `load` first fails. Without `load` and `key` too, the entities are the cluster's topics,
	 * and an update reads only the topics that changed. */
	size_t (*count)(struct view *view);
	/* Fills in entity it->at. Returns false if the list doesn't have it. The cluster may have
	 * changed since `count`. */
	bool (*load)(struct item *it);
	/* Names the entity, so that the cursor can follow it. If *partition is set to a number that
	 * isn't negative, the key is "name-partition". */
	const char *(*key)(const struct item *it, int32_t *partition);
	/* Over topics: leaves out each topic for which this is false. */
	bool (*has_topic)(const struct item *it);
	/* Over topics: gives a row to each partition for which this is true. */
	bool (*has_partition)(const struct item *it);

	/* Decide the filter words that aren't fields: the text to search (default: the fields with
	 * FIELD_SEARCH), and the words for topics (view/list/query.h). A list that has neither
	 * isn't filtered. */
	const char *(*search_text)(const struct item *it);
	enum verdict (*topic_word)(const struct item *it, const struct query_word *word);

	/* Makes the rows selectable. Returns false for a row that isn't, for the reason given. */
	bool (*place)(const struct item *it, struct row_place *out);
	const char *unselectable;

	struct value (*order)(const struct item *it); /* the default order */
	const char *order_text, *tie_text;            /* "worst, then name" and "name" */
	bool fits_shown; /* only the rows that pass the filter widen columns */
	void (*style)(const struct item *it, struct row *row); /* after the cells are made */
	/* The rows are made again when the cursor reaches such a row. */
	bool (*follows)(const char *key);
	/* Writes head lines about the row under the cursor, separated by newlines. */
	void (*row_head)(const struct item *it, struct strbuf *out);
};

/* Borrows `world`, and copies `arg`. */
struct view *view_new(
	const struct view_type *type, const struct world_facts *world, const char *arg);
void view_free(struct view **pp);
/* Takes effect in the next update. */
void view_resize(struct view *view, int width);
void view_set_cursor(struct view *view, const char *key);
void view_set_terminal(struct view *view, int height, bool is_ascii);
/* `ch` has all changes since the view's last update, or is NULL if they are unknown. A NULL `qu`
 * keeps the query. Returns true if the view may look different. */
bool view_update(struct view *view, const struct changes *ch, const struct query *qu, wall_ms now);
struct names view_names(const struct view *view);
const struct table *view_table(const struct view *view);
/* The lines above the table, with the cursor on `key`. Valid until the next call or update. */
size_t view_head(const struct view *view, const char *key, struct cell lines[VIEW_HEAD_MAX]);
/* The entity of a list's row. Returns false in a page, or if the row or the entity is gone. */
bool view_item(const struct view *view, const char *key, struct item *it);
/* Calls `fn` with each filter word of a view and its help. */
void view_each_word(const struct view_type *type,
	void (*fn)(const char *word, const char *help, void *ctx), void *ctx);

/* For `describe`. view_title appends. Head lines after VIEW_HEAD_MAX are dropped. */
void view_title(struct view *view, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void view_title_style(struct view *view, enum cell_style style);
/* Gives the style only to this part of the title, unless an earlier call has styled another. */
void view_title_highlight(struct view *view, enum cell_style style, const char *part);
void view_line(struct view *view, enum cell_style style, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
void view_line_cell(struct view *view, struct cell line); /* made in view->page.text */
/* Appends to the last head line. */
void view_append(struct view *view, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Adds a sign and its meaning to the legend, unless the legend has it. */
void view_legend(struct view *view, const char *entry);
void view_empty(struct view *view, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Sets the reason for an empty list to "6 topics, none match /x/". */
void view_no_match(struct view *view, size_t n, bool is_whole, const char *noun);
/* For a list that sets widths or titles itself. */
struct column *view_column_at(struct view *view, int col);

/* Texts that are valid until the next `describe`. */
const char *view_count(const struct view *view, size_t n);                     /* "1,204" */
const char *view_counted(const struct view *view, size_t n, const char *noun); /* "2 topics" */
/* "2? topics" unless the count is whole. */
const char *view_so_far(const struct view *view, size_t n, bool is_whole, const char *noun);
/* " since 03:09:51", " since 03:09:51 or earlier", or "" if the time is unknown. */
const char *view_since(const struct view *view, struct since since);
const char *view_all(const struct view *view);   /* "6 topics", before the filter; needs `noun` */
const char *view_shown(const struct view *view); /* the number of rows */
const char *view_undecided(const struct view *view); /* ", 3 unknown" or "" */

/* For `enter`. Returns false if `arg` is too long. */
bool view_target_set(struct view_target *to, const struct view_type *type, const char *arg);
/* An `enter` for the keys "topic:NAME" and "broker:ID", which may continue after a slash. */
bool view_enter_named(const struct view *view, const char *key, struct view_target *to);
/* An `is_outdated`: the filter has a word with a value, and brokers or sizes have changed. */
bool view_conditions_changed(struct view *view, const struct changes *ch);
/* The room that a name gets before optional columns, if it has `columns` in 80. */
size_t view_name_room(const struct view *view, size_t columns);
/* The view is wider or taller than on a terminal of 80x24, so pictures needn't displace facts. */
bool view_is_large(const struct view *view);
/* For a field's `has_data`: some broker has reported its log dirs. */
bool view_has_disks(const struct view *view);
/* The index of a column that the list must have. */
int view_column(const struct view_type *type, const char *name);
bool view_is_sorted_by(const struct view *view, const char *name);

#endif
