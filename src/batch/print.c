/* SPDX-License-Identifier: Apache-2.0 */
/* Formats the answer, and writes it in pieces. */
#include "batch/print.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/tsv.h"
#include "base/utf8.h"
#include "view/list/field.h"
#include "view/list/table.h"

enum { PIECE_BYTES = 30 * 1024 /* with one more row, it fits 32 KiB */, GAP = 2 };

static void write_if_above(struct printer *pr, size_t bytes)
{
	if (pr->text.len <= bytes || !pr->out)
		return;
	errno = 0;
	if (pr->error == 0 && (fwrite(pr->text.s, 1, pr->text.len, pr->out) != pr->text.len || fflush(pr->out) != 0))
		pr->error = errno ? errno : EIO;
	strbuf_clear(&pr->text);
}

void items_push(json_t *items, json_t *item)
{
	enum { OBJECTS_MAX = 2000 }; /* a short answer isn't worth parsing again */
	SCOPED_STRBUF(text);

	if (json_array_size(items) >= OBJECTS_MAX)
		json_write(&text, item);
	if (text.len == 0 || text.len > JSON_INPUT_MAX_BYTES) {
		json_push(items, item);
		return;
	}
	json_push(items, json_stringn_nocheck(text.s, text.len));
	json_decref(item);
}

json_t *items_get(const json_t *items, size_t at)
{
	json_t *stored = json_array_get(items, at);

	if (!json_is_string(stored))
		return json_incref(stored);
	return json_read(json_string_value(stored), json_string_length(stored), NULL);
}

static bool is_streamed(const struct envelope *env)
{
	return env->stream.item || env->stream.load;
}

static size_t count_items(const struct envelope *env)
{
	return is_streamed(env) ? env->stream.n_items : json_array_size(env->items);
}

/* One item: a JSON object, or values. A value is a number, ids, a text that no format escapes, or JSON. */
struct print_row {
	json_t *object;
	const struct field_set *fields;
	struct value values[FIELD_SET_MAX];
	size_t n;
};

static bool is_plain(const char *s)
{
	while (*s >= ' ' && *s <= '~' && *s != '"' && *s != '\\')
		s++;
	return *s == '\0';
}

static void simplify(struct value *value)
{
	bool is_number = value->type >= VALUE_NUMBER && value->type <= VALUE_BYTES_SHORT;

	if (!value->is_bound && is_number)
		value->type = VALUE_NUMBER;
	else if (value->is_bound || !(value->type == VALUE_IDS || (value->type == VALUE_TEXT && value->text && is_plain(value->text))))
		*value = value_json(value_to_json(*value));
}

static void row_init(struct print_row *row, const struct envelope *env, size_t at)
{
	const struct item_stream *stream = &env->stream;

	row->fields = stream->fields;
	row->n = stream->load ? stream->fields->n : 0;
	row->object = NULL;
	if (stream->load)
		stream->load(stream->ctx, at, row->values);
	else
		row->object = stream->item ? stream->item(stream->ctx, at) : items_get(env->items, at);
	for (size_t i = 0; i < row->n; i++)
		simplify(&row->values[i]);
}

static void row_fini(struct print_row *row)
{
	for (size_t i = 0; i < row->n; i++)
		if (row->values[i].type == VALUE_JSON)
			json_decref(row->values[i].json);
	json_decref(row->object);
}

/* A value that isn't JSON. */
static void put_plain(struct strbuf *out, const struct value *value)
{
	if (value->type == VALUE_NUMBER)
		strbuf_put_number(out, value->n);
	else if (value->type == VALUE_IDS)
		strbuf_put_numbers(out, value->ids, (size_t)value->n);
	else
		strbuf_put(out, value->text);
}

/* ---- JSON ------------------------------------------------------------------------ */

static json_t *head_json(const struct envelope *env)
{
	json_t *sources = json_object(), *top = json_object();

	json_put(sources, "zookeeper", json_text(env->zookeeper));
	json_put(sources, "brokers", json_text(env->brokers));
	json_put(top, "kafops", json_integer(1));
	json_put(top, "command", json_text(env->command));
	json_put(top, "cluster_id", json_text(env->cluster_id));
	json_put(top, "taken_at", json_text(UNITS_RFC3339(env->taken_at)));
	json_put(top, "sources", sources);
	json_put(top, "complete", json_boolean(env->complete));
	json_put(top, "warnings", json_incref(env->warnings));
	if (env->controllers)
		json_put(top, "controllers", json_incref(env->controllers));
	return top;
}

json_t *envelope_json(const struct envelope *env)
{
	json_t *top = head_json(env);
	json_t *items = json_array();
	size_t n = env->stream.item ? env->stream.n_items : json_array_size(env->items);

	for (size_t i = 0; i < n; i++)
		json_push(items, env->stream.item ? env->stream.item(env->stream.ctx, i) : items_get(env->items, i));
	json_put(top, "items", items);
	return top;
}

void print_json(struct printer *pr, const char *before, json_t *value)
{
	write_if_above(pr, PIECE_BYTES);
	strbuf_put(&pr->text, before);
	json_write(&pr->text, value);
	json_decref(value);
}

static void put_json_value(struct strbuf *out, const struct value *value)
{
	const char *around = value->type == VALUE_IDS ? "[]" : value->type == VALUE_TEXT ? "\"\"" : NULL;

	if (around)
		strbuf_putc(out, around[0]);
	if (value->type == VALUE_JSON)
		json_write(out, value->json);
	else
		put_plain(out, value);
	if (around)
		strbuf_putc(out, around[1]);
}

static void put_json_row(struct strbuf *out, const struct print_row *row)
{
	if (row->object) {
		json_write(out, row->object);
		return;
	}
	for (size_t i = 0; i < row->n; i++) {
		strbuf_putn(out, i ? ",\"" : "{\"", 2);
		strbuf_put(out, row->fields->v[i]->json);
		strbuf_putn(out, "\":", 2);
		put_json_value(out, &row->values[i]);
	}
	strbuf_putc(out, '}');
}

/* Leaves the envelope open for more fields. */
static void put_json(struct printer *pr, const struct envelope *env)
{
	print_json(pr, "", head_json(env));
	pr->text.len--; /* the closing brace */
	strbuf_put(&pr->text, ",\"items\":[");
	for (size_t i = 0; i < count_items(env) && pr->error == 0; i++) {
		const char *as_text = is_streamed(env) ? NULL : json_string_value(json_array_get(env->items, i));
		struct print_row row;

		write_if_above(pr, PIECE_BYTES);
		strbuf_put(&pr->text, i ? "," : "");
		if (as_text) {
			strbuf_put(&pr->text, as_text);
			continue;
		}
		row_init(&row, env, i);
		put_json_row(&pr->text, &row);
		row_fini(&row);
	}
	strbuf_putc(&pr->text, ']');
}

/* ---- values as text -------------------------------------------------------------- */

static void put_scalar(struct strbuf *out, const json_t *v)
{
	if (json_is_string(v))
		strbuf_put(out, json_string_value(v));
	else if (json_is_integer(v))
		strbuf_put_number(out, json_integer_value(v));
	else if (!json_is_null(v))
		json_write(out, v);
}

/* The first two fields of an object: "3:in-sync". */
static void put_pair(struct strbuf *out, json_t *v)
{
	const char *key;
	json_t *field;
	int n = 0;

	json_object_foreach(v, key, field) {
		if (n == 2)
			break;
		strbuf_put(out, n++ ? ":" : "");
		put_scalar(out, field);
	}
}

static void put_list(struct strbuf *out, const json_t *list)
{
	for (size_t i = 0; i < json_array_size(list); i++) {
		json_t *v = json_array_get(list, i);

		strbuf_put(out, i == 0 ? "" : json_is_object(v) ? " " : ",");
		if (json_is_object(v))
			put_pair(out, v);
		else
			put_scalar(out, v);
	}
}

/* "a=1,b=[x,y]": brackets around a value with commas, as kafka-configs takes it. */
static void put_object(struct strbuf *out, json_t *object)
{
	const char *key, *before = "";
	json_t *v;

	json_object_foreach(object, key, v) {
		bool has_commas = json_is_string(v) && strchr(json_string_value(v), ',');

		strbuf_printf(out, "%s%s=%s", before, key, has_commas ? "[" : "");
		put_scalar(out, v);
		strbuf_put(out, has_commas ? "]" : "");
		before = ",";
	}
}

/* A field as people read it. */
static void put_value(struct strbuf *out, json_t *v)
{
	if (!v || json_is_null(v))
		strbuf_putc(out, '-');
	else if (json_is_array(v))
		put_list(out, v);
	else if (json_is_object(v))
		put_object(out, v);
	else if (json_is_boolean(v))
		strbuf_put(out, json_is_true(v) ? "yes" : "no");
	else
		put_scalar(out, v);
}

/* ---- tsv ------------------------------------------------------------------------- */

static void put_tsv_value(struct strbuf *out, json_t *v)
{
	SCOPED_STRBUF(text);

	if (json_is_null(v) || json_is_boolean(v) || json_is_number(v)) {
		put_scalar(out, v);
		return;
	}
	/* Unknown is empty; this is known. */
	if ((json_is_array(v) && json_array_size(v) == 0) || (json_is_object(v) && json_object_size(v) == 0))
		strbuf_put(&text, "none");
	else if (json_is_object(json_array_get(v, 0)))
		json_write(&text, v);
	else if (v)
		put_value(&text, v);
	tsv_put_cell(out, text.s);
}

/* An object can have more members than the heading has `fields`. */
static void put_tsv_row(struct strbuf *out, const struct print_row *row, const char *const *fields)
{
	for (size_t i = 0; row->object && fields[i]; i++) {
		if (i > 0)
			strbuf_putc(out, '\t');
		put_tsv_value(out, json_object_get(row->object, fields[i]));
	}
	for (const struct value *value = row->values; value < row->values + row->n; value++) {
		if (value > row->values)
			strbuf_putc(out, '\t');
		if (value->type == VALUE_JSON)
			put_tsv_value(out, value->json);
		else if (value->type == VALUE_IDS && value->n == 0)
			strbuf_put(out, "none");
		else if (value->type == VALUE_TEXT && tsv_is_formula(value->text))
			tsv_put_cell(out, value->text);
		else
			put_plain(out, value);
	}
	strbuf_putc(out, '\n');
}

static void put_tsv(struct printer *pr, const struct envelope *env)
{
	struct strbuf *out = &pr->text;

	for (size_t i = 0; env->fields[i]; i++)
		strbuf_printf(out, "%s%s", i ? "\t" : "", env->fields[i]);
	strbuf_putc(out, '\n');
	for (size_t i = 0; i < count_items(env) && pr->error == 0; i++) {
		struct print_row row;

		row_init(&row, env, i);
		put_tsv_row(out, &row, env->fields);
		row_fini(&row);
		write_if_above(pr, PIECE_BYTES);
	}
}

/* ---- table ----------------------------------------------------------------------- */

struct print_column {
	char *field;
	char *title;
	size_t at;          /* of its value in a row of fields */
	bool is_found;      /* `at` is known */
	size_t width;
	bool is_right;      /* holds numbers, or nothing known, alone */
	bool is_bytes;
};

struct print_table {
	struct print_column *cols;
	size_t n_cols;
	size_t last_room;   /* for the last cell of a line */
	size_t cell_room;   /* a wider cell widens only its own row */
	struct strbuf cells; /* row by row, each with its NUL; not yet printable */
};

static char *capitals(const char *field)
{
	char *title = mem_strdup(field);

	for (char *s = title; *s; s++)
		*s = *s == '_' ? ' ' : *s >= 'a' && *s <= 'z' ? (char)(*s - 'a' + 'A') : *s;
	return title;
}

/* "field" or "field=TITLE". */
static void column_init(struct print_column *co, const char *field)
{
	size_t len = strcspn(field, "=");

	co->field = mem_strndup(field, len);
	co->title = field[len] ? mem_strdup(field + len + 1) : capitals(co->field);
	co->width = strlen(co->title);
	co->is_right = true;
	co->is_bytes = str_ends(co->field, "_bytes") || str_ends(co->field, "_bytes_per_s") || strncmp(co->field, "bytes_", strlen("bytes_")) == 0;
}

static struct value find_value(struct print_column *co, const struct print_row *row)
{
	if (row->object)
		return value_json(json_object_get(row->object, co->field));
	while (!co->is_found && strcmp(row->fields->v[co->at]->json, co->field) != 0) {
		co->at++;
		assert(co->at < row->n);
	}
	co->is_found = true;
	return row->values[co->at];
}

static void put_cell(struct strbuf *out, struct print_column *co, struct value value)
{
	if (value.type == VALUE_JSON && json_is_integer(value.json))
		value = value_of(VALUE_NUMBER, json_integer_value(value.json));
	if (value.type == VALUE_JSON) {
		put_value(out, value.json);
		co->is_right &= !value.json || json_is_null(value.json) || json_is_number(value.json);
		return;
	}
	if (co->is_bytes && value.type == VALUE_NUMBER)
		strbuf_put(out, UNITS_BYTES(value.n));
	else
		put_plain(out, &value);
	co->is_right &= value.type == VALUE_NUMBER;
}

static void put_blanks(struct strbuf *out, size_t n)
{
	static const char blanks[] = "                                ";

	for (; n > strlen(blanks); n -= strlen(blanks))
		strbuf_put(out, blanks);
	strbuf_putn(out, blanks, n);
}

static void end_line(struct strbuf *out)
{
	while (out->len > 0 && out->s[out->len - 1] == ' ')
		out->s[--out->len] = '\0';
	strbuf_putc(out, '\n');
}

/* Keeps the cells until all widths are known, because making a row costs more than printing it. */
static void add_row(struct print_table *tb, const struct print_row *row)
{
	for (size_t c = 0; c < tb->n_cols; c++) {
		struct print_column *co = &tb->cols[c];
		size_t begin = tb->cells.len, columns;

		put_cell(&tb->cells, co, find_value(co, row));
		columns = utf8_columnsn(tb->cells.s + begin, tb->cells.len - begin);
		strbuf_putc(&tb->cells, '\0');
		if (columns > co->width && columns <= tb->cell_room)
			co->width = columns;
	}
}

/* The first column gives way to the last one's title, and the last column gets what remains. */
static void narrow(struct print_table *tb, size_t max_columns)
{
	struct print_column *first = &tb->cols[0];
	size_t last_min = strlen(tb->cols[tb->n_cols - 1].title), between = GAP;

	for (size_t c = 1; c + 1 < tb->n_cols; c++)
		between += tb->cols[c].width + GAP;
	if (strlen(first->title) + between + last_min > max_columns)
		return;
	if (first->width + between + last_min > max_columns)
		first->width = max_columns - between - last_min;
	tb->last_room = max_columns - between - first->width;
}

/* Takes the first cell of a row, and returns the first cell of the next row. */
static const char *put_row(struct strbuf *out, const struct print_table *tb, const char *cell)
{
	for (size_t c = 0; c < tb->n_cols; c++) {
		struct print_column *co = &tb->cols[c];
		size_t len = strlen(cell), columns = utf8_columnsn(cell, len);
		bool ends_line = columns > co->width && columns <= tb->cell_room;
		size_t padding = ends_line ? co->width : columns > co->width ? 0 : co->width - columns;

		if (c + 1 == tb->n_cols && columns > tb->last_room)
			end_line(out);
		put_blanks(out, (c ? GAP : 0) + (co->is_right ? padding : 0));
		utf8_printable(out, cell, len, false);
		if (ends_line)
			end_line(out);
		put_blanks(out, co->is_right ? 0 : padding);
		cell += len + 1;
	}
	end_line(out);
	return cell;
}

static void put_table(struct printer *pr, const struct envelope *env, const char *const *fields)
{
	struct print_table tb = { .last_room = SIZE_MAX, .cell_room = env->stream.cell_columns ? env->stream.cell_columns : SIZE_MAX };
	size_t n_rows = count_items(env);
	struct print_row row;
	const char *cell;

	while (fields[tb.n_cols])
		tb.n_cols++;
	if (n_rows == 0 || tb.n_cols == 0)
		return;
	strbuf_init(&tb.cells);
	tb.cols = mem_array(tb.n_cols, sizeof(*tb.cols));
	for (size_t c = 0; c < tb.n_cols; c++) {
		column_init(&tb.cols[c], fields[c]);
		strbuf_put(&tb.cells, tb.cols[c].title);
		strbuf_putc(&tb.cells, '\0');
	}
	for (size_t i = 0; i < n_rows; i++) {
		row_init(&row, env, i);
		add_row(&tb, &row);
		row_fini(&row);
	}
	narrow(&tb, env->stream.max_columns);
	cell = put_row(&pr->text, &tb, tb.cells.s);
	for (size_t i = 0; i < n_rows && pr->error == 0; i++) {
		cell = put_row(&pr->text, &tb, cell);
		write_if_above(pr, PIECE_BYTES);
	}
	for (size_t c = 0; c < tb.n_cols; c++) {
		mem_free(&tb.cols[c].field);
		mem_free(&tb.cols[c].title);
	}
	mem_free(&tb.cols);
	strbuf_fini(&tb.cells);
}

/* ---- all ------------------------------------------------------------------------- */

bool print_envelope(FILE *out, enum output form, const struct envelope *env, const char *const *table_fields, struct err *err)
{
	struct printer pr = { .out = out };

	strbuf_init(&pr.text);
	strbuf_init(&pr.messages);
	if (form == OUTPUT_TABLE && env->stream.heading)
		strbuf_put(&pr.text, env->stream.heading);
	if (form == OUTPUT_JSON)
		put_json(&pr, env);
	else if (form == OUTPUT_TSV)
		put_tsv(&pr, env);
	else if (form == OUTPUT_TABLE)
		put_table(&pr, env, table_fields);
	if (env->stream.put_rest)
		env->stream.put_rest(env->stream.ctx, &pr);
	strbuf_put(&pr.text, form == OUTPUT_JSON ? "}\n" : "");
	write_if_above(&pr, 0);
	fputs(pr.messages.s, stderr);
	strbuf_fini(&pr.text);
	strbuf_fini(&pr.messages);
	/* A reader that has seen enough (head) is no failure. */
	return pr.error == 0 || pr.error == EPIPE || err_set(err, ERR_IO, "can't write to standard output: %s", strerror(pr.error));
}

enum { ANSWER_ROOM = 64 * 1024 }; /* bytes */

/* Room on the disk, kept beyond the end of the file; what can't be asked for is no reason. */
static bool has_room(int fd)
{
	off_t at = lseek(fd, 0, SEEK_CUR);

	return at < 0 || fallocate(fd, FALLOC_FL_KEEP_SIZE, at, ANSWER_ROOM) == 0 || (errno != ENOSPC && errno != EDQUOT && errno != EFBIG);
}

bool print_can(int fd, struct err *err)
{
	struct pollfd pf = { .fd = fd };
	struct stat st;

	if (fstat(fd, &st) < 0)
		return err_set(err, ERR_IO, "standard output is closed");
	if (poll(&pf, 1, 0) > 0 && (pf.revents & POLLERR) != 0)
		return err_set(err, ERR_IO, "no program reads standard output");
	/* Of no bytes: a device that is full says so all the same. */
	if (write(fd, "", 0) < 0 || (S_ISREG(st.st_mode) && !has_room(fd)))
		return err_set(err, ERR_IO, "standard output: %s", strerror(errno));
	return true;
}
