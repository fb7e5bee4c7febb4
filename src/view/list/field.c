/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the values of fields into cells, ranks, filter results and JSON. */
#include "view/list/field.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/utf8.h"
#include "view/list/view.h"

enum { REPLICAS_NAMED = 3, REASON_STEP = 4 };
enum { NEED_LAST = 200 }; /* of a column that has no data */

const char *item_printf(const struct item *it, const char *fmt, ...)
{
	const char *text;
	va_list ap;

	va_start(ap, fmt);
	text = arena_vprintf(it->ar, fmt, ap);
	va_end(ap);
	return text;
}

/* Faster than printf, because lists need a key for every row. */
const char *item_number(const struct item *it, int32_t n)
{
	size_t len = table_number_columns(n);
	char *text = arena_alloc(it->ar, len + 1);

	for (int32_t rest = n; len-- > 0; rest /= 10)
		text[len] = (char)('0' + abs(rest % 10));
	if (n < 0)
		text[0] = '-';
	return text;
}

struct value value_printf(
	const struct item *it, int64_t rank, enum cell_style style, const char *fmt, ...)
{
	const char *text;
	va_list ap;

	va_start(ap, fmt);
	text = it->form == FORM_ORDER ? "" : arena_vprintf(it->ar, fmt, ap);
	va_end(ap);
	return value_ranked(rank, style, text);
}

struct value value_cell(const struct item *it, int64_t rank, struct cell cell)
{
	struct cell *kept;

	if (it->form != FORM_SCREEN || cell.n_attrs == 0)
		return value_ranked(rank, cell.style, cell.text);
	kept = arena_alloc(it->ar, sizeof(*kept));
	*kept = cell;
	return (struct value){ .type = VALUE_CELL, .style = cell.style, .n = rank, .cell = kept };
}

struct value value_time(enum value_type type, wall_ms at)
{
	return value_if(at.ms != 0, type, at.ms);
}

struct value value_since(struct since since)
{
	return since.at.ms ? value_so_far(since.exact, VALUE_TIME, since.at.ms) : value_unknown();
}

struct value value_size(const struct item *it, bool is_whole, int64_t bytes)
{
	if (it->form != FORM_TABLE)
		return value_so_far(is_whole, VALUE_BYTES, bytes);
	return value_text(units_bytes_so_far(arena_alloc(it->ar, UNITS_TEXT_MAX), bytes, is_whole));
}

struct value value_json(json_t *json)
{
	return (struct value){ VALUE_JSON, .json = json };
}

struct value value_ids(const int32_t *ids, size_t n)
{
	return (struct value){ VALUE_IDS, .n = (int64_t)n, .ids = ids };
}

static json_t *ids_json(const int32_t *ids, size_t n)
{
	json_t *list = json_array();

	for (size_t i = 0; i < n; i++)
		json_push(list, json_integer(ids[i]));
	return list;
}

static json_t *replicas_json(const struct replica_name *v, size_t n)
{
	json_t *list = json_array();

	for (size_t i = 0; i < n; i++) {
		json_t *one = json_object();

		json_put(one, "topic", json_text(v[i].topic));
		json_put(one, "partition", json_integer(v[i].partition));
		json_put(one, "broker",
			v[i].broker == BROKER_NONE ? json_null() : json_integer(v[i].broker));
		json_push(list, one);
	}
	return list;
}

struct value value_replicas(const struct item *it, const struct replica_name *v, size_t n)
{
	const char *text = n > 0 ? "" : "none";

	if (it->form == FORM_DATA)
		return value_json(replicas_json(v, n));
	for (size_t i = 0; i < n && i < REPLICAS_NAMED; i++)
		text = item_printf(it, "%s%s%s:%d", text, i ? " " : "", v[i].topic, v[i].partition);
	if (n > REPLICAS_NAMED)
		text = item_printf(it, "%s and %zu more", text, n - REPLICAS_NAMED);
	return value_text(text);
}

struct value field_text(const struct item *it)
{
	const void *member = (const char *)it->of + it->arg;

	return value_ranked((int64_t)it->at, CELL_NORMAL, *(const char *const *)member);
}

struct value field_bool(const struct item *it)
{
	return value_of(VALUE_BOOL, *(const bool *)((const char *)it->of + it->arg));
}

struct value field_broker_id(const struct item *it)
{
	return value_of(VALUE_NUMBER, it->br->id);
}

static bool is_missing(struct value value)
{
	return value.type == VALUE_UNKNOWN || value.type == VALUE_ABSENT;
}

/* A count of "at least 0" says nothing. */
static bool is_unknown(struct value value)
{
	return value.type == VALUE_UNKNOWN ||
		(value.type == VALUE_COUNT && value.is_bound && value.n == 0);
}

json_t *value_to_json(struct value value)
{
	if (is_missing(value) || value.is_bound)
		return json_null();
	switch (value.type) {
	case VALUE_BOOL:
		return json_boolean(value.n);
	case VALUE_TIME:
	case VALUE_AGE:
		return json_text(UNITS_RFC3339((wall_ms){ value.n }));
	case VALUE_TEXT:
		return json_text(value.text);
	case VALUE_IDS:
		return ids_json(value.ids, (size_t)value.n);
	case VALUE_JSON:
		return value.json;
	default:
		return json_integer(value.n);
	}
}

static const char *text_of(struct value value, wall_ms now, char out[UNITS_TEXT_MAX])
{
	assert(value.type != VALUE_IDS && value.type != VALUE_JSON);
	switch (value.type) {
	case VALUE_ABSENT:
		return "-";
	case VALUE_BOOL:
		return value.n ? "yes" : "no";
	case VALUE_NUMBER:
		snprintf(out, UNITS_TEXT_MAX, "%lld", (long long)value.n);
		return out;
	case VALUE_COUNT:
		return units_count_so_far(out, value.n, !value.is_bound);
	case VALUE_BYTES:
		return units_bytes_so_far(out, value.n, !value.is_bound);
	case VALUE_BYTES_SHORT:
		return units_bytes_short(out, value.n);
	case VALUE_TIME:
		return units_since(out, (wall_ms){ value.n }, !value.is_bound, now);
	case VALUE_AGE:
		return units_age(out, now.ms - value.n);
	case VALUE_TEXT:
		return value.text;
	case VALUE_CELL:
		return value.cell->text;
	default:
		return "?";
	}
}

static bool is_dim(struct value value)
{
	if (value.type == VALUE_BYTES || value.type == VALUE_BYTES_SHORT)
		return value.n == 0 || value.is_bound;
	return is_missing(value) || (value.type == VALUE_COUNT && value.n == 0);
}

static struct value get(const struct field *field, struct item *it)
{
	it->arg = field->arg;
	return field->get(it);
}

/* A lower bound is unknown, as in a batch command. */
static struct value without_unit(struct value value)
{
	if (value.type == VALUE_COUNT || value.type == VALUE_BYTES ||
		value.type == VALUE_BYTES_SHORT)
		value.type = value.is_bound ? VALUE_UNKNOWN : VALUE_NUMBER;
	return value;
}

struct cell field_cell(const struct field *field, struct item *it)
{
	struct value value = it->is_for_program ? without_unit(get(field, it)) : get(field, it);
	char buf[UNITS_TEXT_MAX];
	const char *text = text_of(value, it->now, buf);
	struct cell cell = { .text = text };

	if (value.type == VALUE_CELL)
		cell = *value.cell;
	else if (text == buf)
		cell.text = arena_strdup(it->ar, buf);
	cell.style = value.style != CELL_OLD && is_dim(value) ? CELL_DIM : value.style;
	return cell;
}

size_t field_width(const struct field *field, struct item *it)
{
	char buf[UNITS_TEXT_MAX];
	struct value value;
	const char *text;
	size_t n = 0;

	it->arg = field->arg;
	if (field->width)
		return field->width(it);
	value = get(field, it);
	if (value.type == VALUE_NUMBER)
		return table_number_columns(value.n);
	if (value.type == VALUE_COUNT)
		return table_count_columns((uint64_t)value.n);
	text = is_missing(value) ? "" : text_of(value, it->now, buf);
	while (text[n] >= ' ' && text[n] <= '~')
		n++;
	return text[n] ? utf8_columns(text) : n;
}

int64_t field_rank(const struct field *field, struct item *it)
{
	struct value value;

	it->form = FORM_ORDER;
	value = get(field, it);
	it->form = FORM_SCREEN;
	if (is_missing(value) || is_unknown(value))
		return RANK_LAST;
	return value.type == VALUE_AGE ? -value.n : value.n;
}

enum verdict field_matches(const struct field *field, struct item *it)
{
	struct value value = get(field, it);

	if (is_unknown(value))
		return VERDICT_UNDECIDED;
	if (value.type == VALUE_TEXT)
		return strcmp(value.text, field->word) == 0 ? VERDICT_YES : VERDICT_NO;
	return value.n != 0 ? VERDICT_YES : VERDICT_NO;
}

const char *field_search_text(const struct field *fields, struct item *it)
{
	char buf[UNITS_TEXT_MAX];
	SCOPED_STRBUF(sb);

	for (const struct field *field = fields; field->get; field++) {
		struct value value =
			field->flags & FIELD_SEARCH ? get(field, it) : value_none(true);

		if (value.type == VALUE_ABSENT)
			continue;
		strbuf_put(&sb, sb.len > 0 ? " " : "");
		strbuf_put(&sb, text_of(value, it->now, buf));
	}
	return strbuf_to_arena(&sb, it->ar);
}

const struct field *field_of_word(const struct field *fields, const char *word)
{
	for (const struct field *field = fields; field && field->get; field++)
		if (field->word && strcasecmp(field->word, word) == 0)
			return field;
	return NULL;
}

struct column field_column(const struct field *field)
{
	return (struct column){ field->title, field->name, .right = field->flags & FIELD_RIGHT,
		.grows = field->flags & (FIELD_GROWS | FIELD_NAME | FIELD_REASON),
		.is_reason = field->flags & FIELD_REASON, .is_name = field->flags & FIELD_NAME,
		.is_picture = field->flags & FIELD_PICTURE,
		.big_first = field->flags & FIELD_BIG_FIRST };
}

static uint16_t clamp(size_t n, uint16_t low, uint16_t high)
{
	return n < low || high < low ? low : n > high ? high : (uint16_t)n;
}

void field_fit(
	const struct field *field, const struct view *view, size_t widest, struct column *col)
{
	bool is_empty = field->has_data ? !field->has_data(view)
					: (field->flags & FIELD_IF_ANY) && widest == 0;
	uint16_t fit = field->fit;

	if (col->is_name && field->need == 0 && fit > 0) {
		col->widest = clamp(widest, 0, UINT16_MAX);
		fit = clamp(view_name_room(view, fit), 0, field->max);
	}
	if (col->is_reason) /* so that a changing number in it rarely moves the columns */
		widest += REASON_STEP - widest % REASON_STEP;
	col->min = clamp(widest, field->min, fit);
	col->max = clamp(field->fit ? widest : field->max, col->min, field->max);
	col->need = !is_empty                     ? field->need
		: field->flags & FIELD_NEEDS_DATA ? NEED_NEVER
						  : NEED_LAST;
}

void field_set_init(struct field_set *set, const struct field *fields, const char *const *names)
{
	for (set->n = 0; names[set->n]; set->n++) {
		const struct field *field = fields;

		while (field->get && !str_same(field->json, names[set->n]))
			field++;
		assert(field->get && set->n < FIELD_SET_MAX);
		set->v[set->n] = field;
	}
}

void field_set_load(const struct field_set *set, struct item *it, struct value *values)
{
	for (size_t i = 0; i < set->n; i++)
		values[i] = get(set->v[i], it);
}

json_t *field_set_json(const struct field_set *set, struct item *it)
{
	json_t *object = json_object();

	for (size_t i = 0; i < set->n; i++)
		json_put(object, set->v[i]->json, value_to_json(get(set->v[i], it)));
	return object;
}
