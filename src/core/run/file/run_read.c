/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a run file. Any fault refuses the whole file, because a run acts on what it reads. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/json_walk.h"
#include "core/reassign/plan_goal.h"
#include "run_format.h"

#define TIME_MAX INT64_C(253402300799999) /* the end of the year 9999 */

enum { CHANGES_VERSION = 9 }; /* the first with lines of changes */

struct run_reader {
	struct json_walk wk;
	struct arena *ar;
	struct err err;
	int64_t version;
};

__attribute__((format(printf, 3, 0))) static void on_fault(
	void *ctx, struct text_place place, const char *fmt, va_list ap)
{
	struct run_reader *rd = ctx;

	err_set(&rd->err, ERR_FORMAT, "The run file is damaged at line %u, column %u. %s",
		place.line, place.column, arena_vprintf(rd->ar, fmt, ap));
	rd->wk.is_lost = true;
}

__attribute__((format(printf, 3, 4))) static bool expect(
	struct run_reader *rd, bool is_ok, const char *fmt, ...)
{
	va_list ap;

	if (is_ok)
		return true;
	va_start(ap, fmt);
	on_fault(rd, rd->wk.field_place, fmt, ap);
	va_end(ap);
	return false;
}

static bool expect_valid(struct run_reader *rd, bool is_ok, const struct run_field *field)
{
	return expect(rd, is_ok, "\"%s\" has an invalid value.", field->name);
}

static struct walk_value read_kind(
	struct run_reader *rd, const struct run_field *field, enum walk_kind kind)
{
	struct walk_value value = json_walk_value(&rd->wk);

	expect_valid(rd, value.kind == kind, field);
	return value;
}

static int64_t read_number(struct run_reader *rd, const struct run_field *field, int64_t max)
{
	int64_t n = read_kind(rd, field, WALK_INTEGER).n;

	return expect_valid(rd, n >= field->min && n <= (field->max ? field->max : max), field) ? n
												: 0;
}

/* Valid until the next value. */
static const char *read_text(struct run_reader *rd, const struct run_field *field)
{
	read_kind(rd, field, WALK_STRING);
	expect_valid(rd, strlen(rd->wk.text.s) == rd->wk.text.len, field);
	return rd->wk.text.s;
}

static void read_topic_id(struct run_reader *rd, const struct run_field *field, char *id)
{
	const char *text = read_text(rd, field);

	if (expect_valid(rd, strlen(text) == TOPIC_ID_LENGTH, field))
		memcpy(id, text, TOPIC_ID_LENGTH);
}

static bool read_bool(struct run_reader *rd, const struct run_field *field)
{
	read_kind(rd, field, WALK_OTHER);
	if (str_same(rd->wk.text.s, "true"))
		return true;
	expect_valid(rd, str_same(rd->wk.text.s, "false"), field);
	return false;
}

static uint64_t read_hex(struct run_reader *rd, const struct run_field *field)
{
	const char *text = read_text(rd, field);

	expect_valid(rd, strspn(text, "0123456789abcdef") == 16 && !text[16], field);
	return strtoull(text, NULL, 16);
}

static int read_enum(struct run_reader *rd, const struct run_field *field)
{
	const char *text = read_text(rd, field);

	for (int value = field->min; value <= field->max; value++)
		if (str_same(text, field->words[value]))
			return value;
	expect_valid(rd, false, field);
	return field->min;
}

/* Replicas and log dirs may come in either order. */
static const void *keep_list(struct run_reader *rd, const struct run_field *field,
	struct plan_entry *entry, const void *v, uint16_t n, size_t size)
{
	if (!expect(rd, n > 0 && (!entry->n_replicas || entry->n_replicas == n),
		    "\"%s\" has the wrong length.", field->name))
		return NULL;
	entry->n_replicas = n;
	return memcpy(arena_alloc(rd->ar, n * size), v, n * size);
}

static void read_replicas(
	struct run_reader *rd, const struct run_field *field, struct plan_entry *entry)
{
	struct walk_value list = read_kind(rd, field, WALK_LIST);
	int32_t ids[REPLICAS_MAX];
	uint16_t n = 0;

	for (; json_walk_next(&rd->wk, &list) && expect_valid(rd, n < REPLICAS_MAX, field); n++) {
		ids[n] = (int32_t)read_number(rd, field, INT32_MAX);
		expect_valid(rd, !ids_has(ids, n, ids[n]), field);
	}
	entry->replicas = keep_list(rd, field, entry, ids, n, sizeof(*ids));
}

static void read_dirs(
	struct run_reader *rd, const struct run_field *field, struct plan_entry *entry)
{
	struct walk_value list = read_kind(rd, field, WALK_LIST);
	const char *dirs[REPLICAS_MAX];
	uint16_t n = 0;

	for (; json_walk_next(&rd->wk, &list) && expect_valid(rd, n < REPLICAS_MAX, field); n++) {
		const char *text = read_text(rd, field);

		dirs[n] = str_same(text, "any") ? NULL : arena_strdup(rd->ar, text);
	}
	entry->dirs = keep_list(rd, field, entry, dirs, n, sizeof(*dirs));
}

static void read_values(struct run_reader *rd, const struct run_field *field, int64_t *values)
{
	struct walk_value list = read_kind(rd, field, WALK_LIST);

	while (json_walk_next(&rd->wk, &list) && expect_valid(rd, list.n <= RUN_RATE_VALUES, field))
		*values++ = read_number(rd, field, INT64_MAX);
}

static void read_fields(struct run_reader *rd, struct walk_value object,
	const struct run_field *fields, char *record);

static void read_record(struct run_reader *rd, const struct run_field *list, char *record)
{
	memset(record, 0, list->size);
	read_fields(rd, read_kind(rd, list, WALK_OBJECT), list->fields, record);
}

static void keep_records(const struct run_field *field, char *run, struct field_records records)
{
	memcpy(run + field->offset, &records.v, sizeof(records.v));
	memcpy(run + field->count_offset, &records.n, sizeof(records.n));
}

static void read_records(struct run_reader *rd, const struct run_field *field, char *run)
{
	struct walk_value list = read_kind(rd, field, WALK_LIST);
	struct field_records records = { 0 };
	size_t cap = 0;

	for (; json_walk_next(&rd->wk, &list); records.n++) {
		array_reserve(records.v, cap, (records.n + 1) * field->size);
		read_record(rd, field, records.v + records.n * field->size);
	}
	keep_records(field, run, records);
}

static void read_value(struct run_reader *rd, const struct run_field *field, char *record)
{
	void *at = record + field->offset;

	switch (field->type) {
	case FIELD_TEXT:
		*(const char **)at = arena_strdup(rd->ar, read_text(rd, field));
		break;
	case FIELD_TOPIC_ID:
		read_topic_id(rd, field, at);
		break;
	case FIELD_BOOL:
		*(bool *)at = read_bool(rd, field);
		break;
	case FIELD_I32:
		*(int32_t *)at = (int32_t)read_number(rd, field, INT32_MAX);
		break;
	case FIELD_I64:
		*(int64_t *)at = read_number(rd, field, INT64_MAX);
		break;
	case FIELD_TIME:
		*(int64_t *)at = read_number(rd, field, TIME_MAX);
		break;
	case FIELD_HEX:
		*(uint64_t *)at = read_hex(rd, field);
		break;
	case FIELD_ENUM:
		*(int *)at = read_enum(rd, field);
		break;
	case FIELD_REPLICAS:
		read_replicas(rd, field, at);
		break;
	case FIELD_DIRS:
		read_dirs(rd, field, at);
		break;
	case FIELD_VALUES:
		read_values(rd, field, at);
		break;
	case FIELD_RECORDS:
		read_records(rd, field, record);
		break;
	}
}

/* The index of the field, or that of the table's end. */
static size_t find_field(const struct run_field *fields, const char *name)
{
	size_t i = 0;

	while (fields[i].name && (*name != *fields[i].name || !str_same(name, fields[i].name)))
		i++;
	return i;
}

static void read_fields(struct run_reader *rd, struct walk_value object,
	const struct run_field *fields, char *record)
{
	uint64_t seen = 0;

	while (json_walk_next(&rd->wk, &object)) {
		const char *name = rd->wk.text.s;
		size_t i = find_field(fields, name);

		if (fields == run_fields && str_same(name, "version"))
			expect(rd, json_walk_value(&rd->wk).n == rd->version,
				"\"version\" appears twice.");
		else if (expect(rd, fields[i].name != NULL, "The field \"%s\" is unknown.",
				 STR_QUOTE(name, 40)) &&
			expect(rd, !(seen >> i & 1), "\"%s\" appears twice.", name))
			read_value(rd, &fields[i], record);
		seen |= UINT64_C(1) << i;
	}
	for (size_t i = 0; fields[i].name; i++)
		expect(rd, !fields[i].is_required || (seen >> i & 1), "\"%s\" is missing.",
			fields[i].name);
}

/* ---- the lines of changes that may follow the run ---- */

/* An index replaces a record, or adds the next one. "count" drops the records from there on. */
static void read_changed_records(struct run_reader *rd, const struct run_field *field, char *run)
{
	struct walk_value object = read_kind(rd, field, WALK_OBJECT);
	struct field_records records = field_records_of(run, field);
	size_t cap = records.n * field->size;
	int64_t index;

	while (json_walk_next(&rd->wk, &object)) {
		if (str_same(rd->wk.text.s, "count")) {
			records.n = (size_t)read_number(rd, field, (int64_t)records.n);
			continue;
		}
		bool is_index = str_to_i64(rd->wk.text.s, 0, (int64_t)records.n, &index);

		if (!expect_valid(rd, is_index, field))
			break;
		if ((size_t)index == records.n)
			records.n++;
		array_reserve(records.v, cap, records.n * field->size);
		read_record(rd, field, records.v + (size_t)index * field->size);
	}
	keep_records(field, run, records);
}

static bool is_at_null(const struct json_walk *wk)
{
	return wk->end - wk->at >= 4 && memcmp(wk->at, "null", 4) == 0;
}

static void read_null(struct run_reader *rd, const struct run_field *field, char *run)
{
	void *at = run + field->offset;

	json_walk_value(&rd->wk);
	if (!expect_valid(rd, !field->is_required, field))
		return;
	if (field->type == FIELD_TEXT)
		*(const char **)at = NULL;
	else if (field->type == FIELD_BOOL)
		*(bool *)at = false;
	else if (field->type == FIELD_I32 || field->type == FIELD_ENUM)
		*(int32_t *)at = 0;
	else
		*(int64_t *)at = 0;
}

static void read_change(struct run_reader *rd, char *run)
{
	struct walk_value object = json_walk_value(&rd->wk);

	while (json_walk_next(&rd->wk, &object)) {
		const char *name = rd->wk.text.s;
		const struct run_field *field = &run_fields[find_field(run_fields, name)];

		if (!field->name)
			expect(rd, false, "The field \"%s\" is unknown.", STR_QUOTE(name, 40));
		else if (field->type == FIELD_RECORDS)
			read_changed_records(rd, field, run);
		else if (is_at_null(&rd->wk))
			read_null(rd, field, run);
		else
			read_value(rd, field, run);
	}
}

/* False: no text remains. */
static bool skip_space(struct json_walk *wk)
{
	while (wk->at < wk->end && *wk->at && strchr(" \t\r\n", *wk->at))
		wk->at++;
	return wk->at < wk->end;
}

/* The last save is in progress, or was interrupted. A power failure can leave zeros in it. */
static bool is_unfinished_line(const struct json_walk *wk)
{
	size_t n = (size_t)(wk->end - wk->at);
	const char *line_end = memchr(wk->at, '\n', n);

	if (*wk->at != '{' && *wk->at != '\0')
		return false;
	return !line_end || (line_end + 1 == wk->end && memchr(wk->at, '\0', n));
}

/* Nothing of an unfinished line was sent, so the run is right without it. */
static void read_changes(struct run_reader *rd, struct run *run)
{
	struct json_walk *wk = &rd->wk;

	while (rd->err.code == ERR_NONE && skip_space(wk)) {
		if (is_unfinished_line(wk))
			wk->at = wk->end;
		else if (*wk->at == '{')
			read_change(rd, (char *)run);
		else
			break;
	}
}

/* ---- the whole file ---- */

/* What tells a run file from a plan, and from a newer file, whatever else that holds. */
struct file_head {
	int64_t version; /* 0: none */
	bool has_id, has_partitions;
};

static struct file_head read_head(const char *text, size_t len)
{
	struct file_head head = { 0 };
	struct json_walk wk;

	json_walk_init(&wk, text, len);
	struct walk_value top = json_walk_value(&wk);

	while (!(head.version && head.has_id) && top.kind == WALK_OBJECT &&
		json_walk_next(&wk, &top)) {
		bool is_version = !head.version && str_same(wk.text.s, "version");

		head.has_id |= str_same(wk.text.s, "id") || str_same(wk.text.s, "cluster_id");
		head.has_partitions |= str_same(wk.text.s, "partitions");
		struct walk_value value = json_walk_value(&wk);

		if (is_version && value.kind == WALK_INTEGER)
			head.version = value.n;
		json_walk_skip(&wk, &value);
	}
	json_walk_fini(&wk);
	return head;
}

static bool refuse(struct err *err, const char *what)
{
	return err_set(err, ERR_FORMAT, "The run file is damaged. %s", what);
}

/* Checks what concerns several fields, and fills in what the file omits. */
static bool complete(struct run *run, struct err *err)
{
	struct err why = { 0 };

	if (!topic_name_is_legal(run->id) || run->id[0] == '.')
		return refuse(err, "Its id isn't a valid file name.");
	if (run->settings.plan.timetable && !run->settings.plan.zone)
		return refuse(err, "Its timetable has no time zone.");
	if (!plan_check_pacing(&run->settings.plan, &why))
		return refuse(err, arena_printf(run->ar, "Can't vary its throttle: %s.", why.text));
	for (size_t i = 0; i < run->n_parts; i++) {
		struct run_part *part = &run->parts[i];

		if (i > 0 && plan_entry_cmp(&part[-1].target, &part->target) >= 0)
			return refuse(err,
				arena_printf(run->ar,
					"Partition %s:%d is out of order or appears twice.",
					STR_QUOTE(part->target.topic, 100),
					part->target.partition));
		part->original.topic = part->target.topic;
		part->original.partition = part->target.partition;
		run->by_state[part->state]++;
	}
	for (size_t i = 1; i < run->n_topics; i++)
		if (topic_name_cmp(run->topics[i - 1].name, run->topics[i].name) >= 0)
			return refuse(
				err, "A topic in \"lists\" is out of order or appears twice.");
	for (size_t i = 0; i < run->n_rates; i++)
		for (size_t k = 0; k < i; k++)
			if (run->rates[i].broker == run->rates[k].broker &&
				run->rates[i].setting == run->rates[k].setting)
				return refuse(err, "A setting in \"rates\" appears twice.");
	run->goal = plan_goal_read(run->goal.text, run->ar);
	run->cap_rates = run->n_rates;
	run->cap_notes = run->n_noted = run->n_notes;
	return true;
}

static bool read_run(struct run_reader *rd, struct run *run, int64_t version)
{
	if (version > RUN_FILE_VERSION)
		return err_set(&rd->err, ERR_UNSUPPORTED,
			"A newer kafops wrote this run file (version %" PRId64
			"). Use that kafops for the run.",
			version);
	if (version < 1)
		return refuse(&rd->err, "It isn't a JSON object with a \"version\".");
	rd->version = version;
	read_fields(rd, json_walk_value(&rd->wk), run_fields, (char *)run);
	if (version >= CHANGES_VERSION)
		read_changes(rd, run);
	if (skip_space(&rd->wk))
		return refuse(&rd->err, "More text follows the JSON object.");
	return rd->err.code == ERR_NONE && complete(run, &rd->err);
}

struct run *run_read(const char *text, size_t len, struct err *err)
{
	struct run *run = mem_zalloc(sizeof(*run));
	struct run_reader rd = { .ar = arena_new(0) };
	struct file_head head = read_head(text, len);

	run->ar = rd.ar;
	json_walk_init(&rd.wk, text, len);
	rd.wk.on_fault = on_fault;
	rd.wk.ctx = &rd;
	if (!read_run(&rd, run, head.version)) {
		if (rd.err.code == ERR_FORMAT && head.has_partitions && !head.has_id)
			err_set(err, ERR_FORMAT,
				"This is a plan, not a run file. To find the run's id, use kafops "
				"reassign --runs.");
		else
			err_copy(err, &rd.err);
		run_free(&run);
	}
	json_walk_fini(&rd.wk);
	return run;
}
