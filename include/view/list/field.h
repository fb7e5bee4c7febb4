/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The fields of an entity. One table of fields serves the screen's columns, sorting, the filter
 * words and the output of batch commands.
 *
 * A getter returns a typed value. The type decides how the value is shown, sorted and printed.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_LIST_FIELD_H
#define VIEW_LIST_FIELD_H

#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/units.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "view/list/table.h"

/* What a value is needed for. Most getters return the same value for every form. */
enum form {
	FORM_SCREEN, /* a cell or a filter word */
	FORM_ORDER,  /* sorting: only the value's number counts */
	FORM_TABLE,  /* a batch command's table */
	FORM_DATA    /* JSON and TSV */
};

/* One entity, as getters see it. All is borrowed until the cluster changes. */
struct item {
	const struct cluster *cl;
	const struct view *view;     /* NULL in batch commands */
	const struct policy *policy; /* the view's */
	wall_ms now;
	struct arena *ar; /* for the texts of values */
	enum form form;
	bool is_for_program; /* as in the table */
	unsigned arg;        /* of the field that is read */
	size_t at;           /* the entity's index in its list, before filtering and sorting */

	/* The entity. What doesn't apply is NULL. */
	const struct topic *tp;
	const struct partition *pt;
	const struct broker *br;
	const struct disk_dir *dir;
	const void *of;    /* an entity of another type; the list's file names the type */
	const void *extra; /* what a batch command has computed for many items at once */
};

enum value_type {
	VALUE_UNKNOWN, /* "?" or null; sorts last in both directions */
	VALUE_ABSENT,  /* "-" or null; sorts last, too */
	VALUE_BOOL,
	VALUE_NUMBER,      /* "1204" */
	VALUE_COUNT,       /* "1,204" */
	VALUE_BYTES,       /* "1.2 TiB" */
	VALUE_BYTES_SHORT, /* "1.2T" */
	VALUE_TIME,        /* "03:09:51" or RFC 3339 */
	VALUE_AGE,         /* "3h" or RFC 3339 */
	VALUE_TEXT,
	VALUE_CELL, /* a text with styled parts */
	VALUE_IDS,  /* `n` broker ids; only for FORM_TABLE and FORM_DATA */
	VALUE_JSON  /* only for FORM_TABLE and FORM_DATA */
};

struct value {
	uint8_t type;  /* enum value_type */
	uint8_t style; /* enum cell_style */
	bool is_bound; /* an amount may be larger ("12?"), a time earlier; null in batch */
	int64_t n;     /* the amount, a wall_ms, or the rank that a text sorts by */
	union {
		const char *text;
		const struct cell *cell;
		const int32_t *ids;
		json_t *json; /* owned */
	};
};

/* The rank of a text that sorts like an unknown value. */
#define RANK_LAST INT64_MAX

enum {
	FIELD_RIGHT = 1 << 0,      /* aligned right */
	FIELD_BIG_FIRST = 1 << 1,  /* sorts downward by default */
	FIELD_GROWS = 1 << 2,      /* takes spare room, up to `max` */
	FIELD_NAME = 1 << 3,       /* grows; without `need`, `fit` grows with the pane too */
	FIELD_BY_TEXT = 1 << 5,    /* sorts by its text, not by its rank */
	FIELD_IF_ANY = 1 << 6,     /* is shown last while no row has a value; needs `fit` */
	FIELD_SEARCH = 1 << 7,     /* the filter searches its text */
	FIELD_NEEDS_DATA = 1 << 8, /* is hidden, not shown last, without `has_data` */
	FIELD_PICTURE = 1 << 10,   /* only for the screen: exports leave it out */
	FIELD_REASON = 1 << 11,    /* grows before less needed columns are shown; needs `fit` */
	FIELD_AMOUNT = FIELD_RIGHT | FIELD_BIG_FIRST
};

/*
 * A field is a column if it has a title, batch output if it has a JSON name, and a filter word if
 * it has a word. Columns come first in a table. A row without a getter ends the table.
 */
struct field {
	struct value (*get)(const struct item *it);
	const char *title;
	const char *name; /* for :sort and exported files; released */
	unsigned flags;   /* FIELD_* */
	unsigned arg;     /* lets one getter serve several fields */

	/* The column widens from `min` with its content: to `fit` at once, to `max` if it grows.
	 * Without `fit`, the content isn't measured. */
	uint16_t min, fit, max;
	uint8_t need; /* 0: always shown; 1, 2, ...: shown in this order while there is room */
	size_t (*width)(const struct item *it);    /* NULL: the width of the value */
	bool (*has_data)(const struct view *view); /* false: the column is shown last */

	const char *json; /* the name in JSON and TSV; released, see kafops-output(5) */

	/* Matches a text that equals the word, and any other value that isn't zero. */
	const char *word, *help;
};

static inline bool item_is_batch(const struct item *it)
{
	return it->form >= FORM_TABLE;
}

/* Texts that live in it->ar. */
const char *item_printf(const struct item *it, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
const char *item_number(const struct item *it, int32_t n);

static inline struct value value_if(bool is_known, enum value_type type, int64_t n)
{
	return (struct value){ .type = is_known ? type : VALUE_UNKNOWN, .n = n };
}

static inline struct value value_of(enum value_type type, int64_t n)
{
	return value_if(true, type, n);
}

/* Absent if that is known, else unknown. */
static inline struct value value_none(bool is_known)
{
	return value_if(is_known, VALUE_ABSENT, 0);
}

static inline struct value value_unknown(void)
{
	return value_none(false);
}

/* An amount that may still grow unless it is whole. */
static inline struct value value_so_far(bool is_whole, enum value_type type, int64_t n)
{
	return (struct value){ .type = type, .is_bound = !is_whole, .n = n };
}

/* A text that sorts by `rank`. The text is borrowed; NULL is unknown. */
static inline struct value value_ranked(int64_t rank, enum cell_style style, const char *text)
{
	return (struct value){ text ? VALUE_TEXT : VALUE_UNKNOWN, style, .n = rank, .text = text };
}

static inline struct value value_text(const char *text)
{
	return value_ranked(0, CELL_NORMAL, text);
}

/* Zero, unknown and absent values stay dim in every style but CELL_OLD. */
static inline struct value value_styled(enum cell_style style, struct value value)
{
	value.style = style;
	return value;
}

/* Like value_ranked. The text isn't made for sorting. */
struct value value_printf(const struct item *it, int64_t rank, enum cell_style style,
	const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/* Like value_ranked, for a bar or another text with styled parts. */
struct value value_cell(const struct item *it, int64_t rank, struct cell cell);
/* VALUE_TIME or VALUE_AGE; unknown for {0}. */
struct value value_time(enum value_type type, wall_ms at);
struct value value_since(struct since since);
/* A sum of sizes. A batch table shows the known part, like the screen. */
struct value value_size(const struct item *it, bool is_whole, int64_t bytes);
struct value value_json(json_t *json);                /* takes `json` */
struct value value_ids(const int32_t *ids, size_t n); /* borrows `ids` */
/* For batch: objects in JSON, and "orders:0 orders:1 orders:2 and 40 more" in a table. */
struct value value_replicas(const struct item *it, const struct replica_name *v, size_t n);
json_t *value_to_json(struct value value);

/* A getter for a `const char *` member of it->of. The field's `arg` is the member's offset.
 * Without FIELD_BY_TEXT, it sorts in the order of the entities. */
struct value field_text(const struct item *it);
struct value field_bool(const struct item *it); /* the same for a `bool` member */
struct value field_broker_id(const struct item *it);

/* Each of these reads a field of an item, and sets it->arg for that. */
struct cell field_cell(const struct field *field, struct item *it);
size_t field_width(const struct field *field, struct item *it); /* 0 without a value */
int64_t field_rank(const struct field *field, struct item *it);
enum verdict field_matches(const struct field *field, struct item *it);
/* The texts of the fields with FIELD_SEARCH, separated by blanks. */
const char *field_search_text(const struct field *fields, struct item *it);

/* NULL if the table, which may be NULL, has no such filter word. */
const struct field *field_of_word(const struct field *fields, const char *word);
/* A field's column. field_fit sets its widths, given the width of its widest value. */
struct column field_column(const struct field *field);
void field_fit(
	const struct field *field, const struct view *view, size_t widest, struct column *col);

/* The fields that a batch command prints, in its order. */
enum { FIELD_SET_MAX = 32 };
struct field_set {
	const struct field *v[FIELD_SET_MAX];
	size_t n;
};

/* `names` are JSON names that `fields` must have, and end with NULL. */
void field_set_init(struct field_set *set, const struct field *fields, const char *const *names);
/* Reads one value for each field. */
void field_set_load(const struct field_set *set, struct item *it, struct value *values);
/* Returns a new object. */
json_t *field_set_json(const struct field_set *set, struct item *it);

#endif
