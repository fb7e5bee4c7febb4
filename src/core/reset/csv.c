/* SPDX-License-Identifier: Apache-2.0 */
#include "core/reset/csv.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "base/tsv.h"
#include "base/typed.h"
#include "base/units.h"
#include "core/cluster/types/ids.h"

enum { CELLS_MAX = 32, NO_COLUMN = -1 };

/* Returns what follows the cell. In quotes, two quotes are one. */
static const char *read_cell(const char *at, const char *separators, struct strbuf *out)
{
	bool is_quoted = *(at += strspn(at, " ")) == '"';

	strbuf_clear(out);
	for (at += is_quoted; is_quoted && *at && *at != '\n'; at++) {
		if (*at == '"' && *++at != '"')
			break;
		strbuf_putc(out, *at);
	}
	size_t n = strcspn(at, separators), kept = n;

	while (kept > 0 && at[kept - 1] == ' ')
		kept--;
	strbuf_putn(out, at, kept);
	return at + n;
}

/* Where a cell is in its line, in bytes. */
struct place {
	ptrdiff_t start, end;
};

/* `n` counts up to the last cell that isn't empty. */
struct cells {
	const char *v[CELLS_MAX];
	struct place places[CELLS_MAX];
	int n;
	bool is_by_blanks; /* so a cell may be only one word of a column, and none is empty */
};

static struct cells split_line(const char *line, const char *separators, struct arena *ar)
{
	struct cells cells = { .is_by_blanks = *separators == ' ' };
	const char *at = line;
	SCOPED_STRBUF(cell);

	for (int i = 0; i < CELLS_MAX; i++, at++) {
		cells.places[i].start = at + strspn(at, " ") - line;
		at = read_cell(at, separators, &cell);
		cells.places[i].end = at - line;
		cells.v[i] = arena_strdup(ar, cell.s);
		if (cell.len > 0)
			cells.n = i + 1;
		if (*at == '\n' || *at == '\0')
			break;
	}
	return cells;
}

/* The separator is the first that gives enough cells. Blanks separate those of Kafka's tables. */
static struct cells read_line(const char *at, struct arena *ar)
{
	static const char *const separators[] = { "\t\n", ";\n", ",\n", "|\n", " \n" };
	struct cells cells = { .n = 0 };

	for (size_t i = 0; i < sizeof(separators) / sizeof(*separators); i++) {
		cells = split_line(at, separators[i], ar);
		if (cells.n == 0 || cells.n >= 3)
			break;
	}
	return cells;
}

static const char *cell_at(const struct cells *cells, int column)
{
	return column >= 0 && column < cells->n ? cells->v[column] : "";
}

struct columns {
	int n, group, topic, partition, offset;
};

struct csv_reader {
	const char *group;
	struct arena *ar, *line_ar;
	struct reset_rows *rows;
	size_t line;
	struct cells titles;       /* the cells of the heading */
	struct columns heading;    /* `n` 0: none yet */
	bool is_rival[CELLS_MAX];  /* by its title, the column could have the offsets too */
	size_t plain, of_other;    /* lines without a group, and of another group; 0: none */
	bool escapes_backslashes;  /* the file is kafops's TSV, and has a name with a backslash */
	struct err before_heading; /* of the first line that can only be a title */
};

static const char *unescaped(const char *cell, struct arena *ar)
{
	SCOPED_STRBUF(text);

	tsv_read_cell(&text, cell, strlen(cell));
	return strbuf_to_arena(&text, ar);
}

/* kafops's TSV escapes names, and a spreadsheet keeps the escapes. Other files have raw names. */
static bool is_own_group(const struct csv_reader *rd, const char *cell)
{
	if (str_same(unescaped(cell, rd->line_ar), rd->group))
		return true;
	return !rd->escapes_backslashes && str_same(cell, rd->group);
}

/* `name` is in lower case, without the signs between words. */
static bool is_named(const char *cell, const char *name)
{
	for (; *cell; cell++)
		if (!strchr(" _-.", *cell) && str_lower(*cell) != *name++)
			return false;
	return *name == '\0';
}

#define COLUMN(cells, ...) column_of(cells, (const char *const[]){ __VA_ARGS__, NULL })

static int column_of(const struct cells *cells, const char *const *names)
{
	for (; *names; names++)
		for (int i = 0; i < cells->n; i++)
			if (is_named(cells->v[i], *names))
				return i;
	return NO_COLUMN;
}

static int partition_column(const struct cells *cells)
{
	return COLUMN(cells, "partition", "part", "partitionid");
}

static int target_column(const struct cells *cells)
{
	return COLUMN(cells, "newoffset", "target", "targetoffset", "offset", "resetoffset",
		"desiredoffset");
}

static int current_column(const struct cells *cells)
{
	return COLUMN(cells, "committed", "committedoffset", "currentoffset", "position",
		"consumeroffset");
}

static bool is_known_title(const char *text)
{
	struct cells cell = { .v = { text }, .n = 1 };

	return COLUMN(&cell, "groupid", "groupname", "consumergroup", "topicname", "partitionid",
		       "newoffset", "targetoffset", "committedoffset", "currentoffset",
		       "consumeroffset", "endoffset", "startoffset", "logend", "logendoffset",
		       "logstart", "logstartoffset", "consumerid", "clientid", "resetoffset",
		       "desiredoffset", "leaderepoch") != NO_COLUMN;
}

enum joining { ALL_WORDS, ANY_TITLES, KNOWN_TITLES };

static bool is_one_cell(const char *text, enum joining which)
{
	if (which == ALL_WORDS || is_known_title(text))
		return true;
	/* A title such as CONSUMER-ID has a sign in place of each blank. */
	return which == ANY_TITLES && !strpbrk(text, "-_");
}

/* Joins words that are one blank apart. */
static struct cells join_words(const struct cells *words, enum joining which, struct arena *ar)
{
	struct cells cells = *words;
	int last = 0;

	for (int i = 1; i < words->n; i++) {
		const char *both = arena_printf(ar, "%s %s", cells.v[last], words->v[i]);
		bool is_close = words->places[i].start == cells.places[last].end + 1;

		if (is_close && is_one_cell(both, which)) {
			cells.v[last] = both;
			cells.places[last].end = words->places[i].end;
			cells.n--;
		} else {
			last++;
			cells.v[last] = words->v[i];
			cells.places[last] = words->places[i];
		}
	}
	return cells;
}

/* Most tables have several blanks between their columns, and one between the words of a title. */
static struct cells read_titles(const char *line, struct arena *ar)
{
	struct cells words = read_line(line, ar);

	if (!words.is_by_blanks)
		return words;
	struct cells titles = join_words(&words, ANY_TITLES, ar);
	bool has_offset =
		target_column(&titles) != NO_COLUMN || current_column(&titles) != NO_COLUMN;

	if (has_offset && partition_column(&titles) != NO_COLUMN)
		return titles;
	return join_words(&words, KNOWN_TITLES, ar);
}

static bool has_number(const struct cells *cells)
{
	for (int i = 0; i < cells->n; i++)
		if (typed_number(cells->v[i], SIZE_MAX) >= 0)
			return true;
	return false;
}

static int offset_column(struct csv_reader *rd, const struct cells *cells)
{
	int target = target_column(cells), current = current_column(cells);
	const char *last = cell_at(cells, cells->n - 1);

	if (target != NO_COLUMN)
		return target;
	if (current != NO_COLUMN || cells->n > 4 || rd->heading.partition != cells->n - 2)
		return current;
	rd->rows->column = arena_strdup(rd->ar, last);
	if (str_casefind(last, "offset") && !str_casefind(last, "lag") &&
		!str_casefind(last, "behind"))
		return cells->n - 1;
	return COLUMN(cells, "end", "start", "logstart");
}

static bool is_chosen(const struct columns *co, int i)
{
	return i == co->group || i == co->topic || i == co->partition || i == co->offset;
}

static bool names_target(const char *title)
{
	struct cells cell = { .v = { title }, .n = 1 };

	return target_column(&cell) != NO_COLUMN && !is_named(title, "offset");
}

/* The titles of other numbers in the listings of Kafka's tools, of kafops and of web consoles. */
static bool names_other_number(const char *title)
{
	struct cells cell = { .v = { title }, .n = 1 };

	if (str_casefind(title, "lag") || str_casefind(title, "behind") ||
		str_casefind(title, "time"))
		return true;
	return COLUMN(&cell, "end", "endoffset", "logend", "logendoffset", "lastoffset",
		       "latestoffset", "highwatermark", "logsize", "start", "startoffset",
		       "logstart", "logstartoffset", "firstoffset", "earliestoffset",
		       "beginningoffset", "lowwatermark", "lost", "size", "epoch", "leaderepoch",
		       "leader", "replicas", "isr", "broker", "coordinator", "member", "consumerid",
		       "client", "clientid", "host", "owner", "metadata", "date", "#", "id", "row",
		       "no") != NO_COLUMN;
}

static bool is_rival(const struct csv_reader *rd, int column)
{
	const char *chosen = rd->titles.v[rd->heading.offset], *title = rd->titles.v[column];
	bool numbers_rows = column == 0 && !*title;

	/* Kafka's own title always decides, so the message can advise it. */
	if (is_chosen(&rd->heading, column) || numbers_rows || is_named(chosen, "newoffset"))
		return false;
	if (names_target(chosen))
		return names_target(title);
	return !names_other_number(title);
}

/* Any other column could have the values that the operator means. */
static bool check_other_columns(struct csv_reader *rd, const struct cells *cells, struct err *err)
{
	const struct columns *co = &rd->heading;

	for (int i = 0; i < cells->n; i++) {
		if (is_chosen(co, i))
			continue;
		for (int k = 0; k < cells->n; k++)
			if (is_chosen(co, k) && strcasecmp(cells->v[i], cells->v[k]) == 0)
				return err_set(err, ERR_FORMAT,
					"two columns have the heading \"%s\". Remove or rename one",
					STR_QUOTE(cells->v[k], 40));
		rd->rows->column = arena_strdup(rd->ar, cells->v[co->offset]);
	}
	return true;
}

static bool read_heading(struct csv_reader *rd, const char *line, struct err *err)
{
	rd->titles = read_titles(line, rd->ar);
	const struct cells *cells = &rd->titles;
	int partition = partition_column(cells);
	struct columns *co = &rd->heading;
	bool has_kafkas_order = cells->n <= 4 && partition == cells->n - 2;

	*co = (struct columns){ .n = cells->n,
		.group = COLUMN(cells, "group", "groupid", "groupname", "consumergroup"),
		.topic = COLUMN(cells, "topic", "topicname"),
		.partition = partition };
	co->offset = offset_column(rd, cells);
	if (has_kafkas_order && co->topic == NO_COLUMN && co->group != partition - 1)
		co->topic = partition - 1;
	if (has_kafkas_order && co->group == NO_COLUMN && co->topic == 1 && *cells->v[0] &&
		co->offset != 0)
		co->group = 0;
	rd->before_heading.code = ERR_NONE;
	if (co->topic == NO_COLUMN)
		return err_set(err, ERR_FORMAT, "the heading has no column \"topic\"");
	if (co->offset == NO_COLUMN)
		return err_set(err, ERR_FORMAT,
			"the heading has no column \"offset\". kafops doesn't read another column, "
			"such as \"%s\", as offsets. Rename the column that has them",
			STR_QUOTE(cells->v[cells->n - 1], 40));
	for (int i = 0; i < cells->n; i++)
		rd->is_rival[i] = is_rival(rd, i);
	return check_other_columns(rd, cells, err);
}

static bool read_numbers(
	const char *partition, const char *offset, struct reset_row *row, struct err *err)
{
	row->partition = typed_number(partition, SIZE_MAX);
	if (row->partition < 0)
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not a partition. The columns are [group,]topic,partition,offset",
			STR_QUOTE(partition, 40));
	if (str_same(offset, "-")) /* as in kafka-consumer-groups --describe */
		return err_set(err, ERR_FORMAT,
			"partition %d has no commit, so its offset is \"-\". Remove the line, or "
			"write an offset",
			row->partition);
	if (!str_to_i64(offset, 0, INT64_MAX, &row->offset))
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not an offset. Write all digits, without a sign, separator or "
			"exponent",
			STR_QUOTE(offset, 40));
	return true;
}

#define COMMA_HINT "Does a number have a comma?"

static bool is_aligned(struct place a, struct place b)
{
	return a.start == b.start || a.end == b.end;
}

static bool is_each_under_its_title(const struct cells *row, const struct cells *titles)
{
	if (!row->is_by_blanks || !titles->is_by_blanks)
		return false;
	for (int i = 0; i < row->n; i++)
		if (!is_aligned(row->places[i], titles->places[i]))
			return false;
	return true;
}

/* Whether the row is blank under a title, and goes on under the next title. */
static bool skips_a_column(const struct cells *row, const struct cells *titles)
{
	for (int i = 1; i < row->n && i + 1 < titles->n; i++) {
		bool is_blank = row->places[i - 1].end <= titles->places[i].start &&
			row->places[i].start >= titles->places[i].end;

		if (is_blank && is_aligned(row->places[i - 1], titles->places[i - 1]) &&
			is_aligned(row->places[i], titles->places[i + 1]))
			return true;
	}
	return false;
}

/* Tabs that align a heading look like empty titles. The first column may number the rows. */
static bool has_cell_without_title(const struct cells *row, const struct cells *titles)
{
	for (int i = 1; i < row->n; i++)
		if (*row->v[i] && !*titles->v[i])
			return true;
	return false;
}

/* A row may leave out its last cells, if it is certain that the others haven't shifted. */
static bool fits_titles(const struct cells *row, const struct cells *titles)
{
	bool is_by_blanks = row->is_by_blanks || titles->is_by_blanks;

	if (row->n > titles->n)
		return false;
	if (row->n == titles->n)
		return !row->is_by_blanks || !skips_a_column(row, titles);
	if (is_by_blanks)
		return is_each_under_its_title(row, titles);
	return !has_cell_without_title(row, titles);
}

/* As with "12 345" under one title, and nothing under the last title. */
static bool is_aligned_only_if_joined(const struct csv_reader *rd, const struct cells *row)
{
	if (!row->is_by_blanks || is_each_under_its_title(row, &rd->titles))
		return false;
	struct cells joined = join_words(row, ALL_WORDS, rd->line_ar);

	return joined.n > rd->heading.offset + 1 && is_each_under_its_title(&joined, &rd->titles);
}

/* Joins the words of the row's cells, if the row only fits the heading that way. */
static bool fit_row(const struct csv_reader *rd, struct cells *row, struct err *err)
{
	if (rd->heading.n == 0)
		return true;
	if (fits_titles(row, &rd->titles) && !is_aligned_only_if_joined(rd, row))
		return true;
	if (row->is_by_blanks) {
		*row = join_words(row, ALL_WORDS, rd->line_ar);
		if (row->n >= 3 && fits_titles(row, &rd->titles))
			return true;
	} else if (row->n > rd->titles.n) {
		return err_set(
			err, ERR_FORMAT, "it has more columns than the heading. " COMMA_HINT);
	}
	return err_set(err, ERR_FORMAT,
		"its cells don't fit the %d columns of the heading. Separate the columns of all "
		"lines with commas",
		rd->titles.n);
}

/* Also as a spreadsheet formats it, such as 1,200 or 9.12E+06. */
static bool looks_like_number(const char *cell)
{
	return *cell >= '0' && *cell <= '9' && cell[strspn(cell, "0123456789,.' Ee+")] == '\0';
}

static bool check_rivals(const struct csv_reader *rd, const struct cells *row, struct err *err)
{
	const struct columns *co = &rd->heading;

	if (co->n == 0)
		return true;
	if (co->group != NO_COLUMN && !is_own_group(rd, cell_at(row, co->group)))
		return true;
	for (int i = 0; i < co->n; i++) {
		const char *cell = cell_at(row, i);
		bool differs = !str_same(cell, cell_at(row, co->offset));

		if (rd->is_rival[i] && differs && looks_like_number(cell))
			return err_set(err, ERR_FORMAT,
				"which column has the new offsets, \"%s\" or \"%s\"? "
				"Give that column the heading \"new offset\"",
				STR_QUOTE(rd->titles.v[co->offset], 40),
				STR_QUOTE(rd->titles.v[i], 40));
	}
	return true;
}

static bool read_row(struct csv_reader *rd, const struct cells *cells, struct err *err)
{
	int n = cells->n;
	struct columns co = { n, n - 4, n - 3, n - 2, n - 1 };
	struct reset_row row = { .line = rd->line };

	if (rd->heading.n > 0)
		co = rd->heading;
	else if (n < 3 || n > 4)
		return err_set(err, ERR_FORMAT,
			"expected topic,partition,offset or group,topic,partition,offset");
	const char *topic = cell_at(cells, co.topic), *offset = cell_at(cells, co.offset);
	bool is_listing = co.n > 4 && n > co.offset;

	if (!*topic)
		return err_set(err, ERR_FORMAT, "the topic is missing");
	if (!check_rivals(rd, cells, err))
		return false;
	if (is_listing && (!*offset || str_same(offset, "-"))) {
		rd->rows->n_empty++;
		return true;
	}
	if (!read_numbers(cell_at(cells, co.partition), offset, &row, err))
		return false;
	if (co.group != NO_COLUMN && !is_own_group(rd, cell_at(cells, co.group))) {
		if (rd->rows->n_of_others++ == 0)
			rd->of_other = rd->line;
		return true;
	}
	if (co.group == NO_COLUMN && rd->plain == 0)
		rd->plain = rd->line;
	row.topic = unescaped(topic, rd->ar);
	rd->rows->v[rd->rows->n++] = row;
	return true;
}

static bool take_line(struct csv_reader *rd, const char *text, struct err *err)
{
	struct cells cells = read_line(text, rd->line_ar);
	bool is_at_top = rd->heading.n == 0 && rd->rows->n + rd->rows->n_of_others == 0;
	struct err why = { 0 };

	if (cells.n == 0 || str_starts(text, "sep=") || str_starts(text, "# "))
		return true;
	if (partition_column(&cells) != NO_COLUMN && cells.n >= 3 && !has_number(&cells))
		return read_heading(rd, text, err) || err_wrap(err, "line %zu", rd->line);
	if (fit_row(rd, &cells, &why) && read_row(rd, &cells, &why))
		return true;
	err_wrap(&why, "line %zu", rd->line);
	if (!is_at_top)
		err_copy(err, &why);
	else if (rd->before_heading.code == ERR_NONE)
		rd->before_heading = why;
	return is_at_top;
}

static int row_cmp(const void *a, const void *b)
{
	const struct reset_row *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	order = order ? order : ids_cmp(&x->partition, &y->partition);
	return order ? order : (x->line > y->line) - (x->line < y->line);
}

static bool drop_repetitions(struct reset_rows *rows, struct err *err)
{
	size_t n = 0;

	qsort(rows->v, rows->n, sizeof(*rows->v), row_cmp);
	for (const struct reset_row *row = rows->v; row < rows->v + rows->n; row++) {
		const struct reset_row *last = n > 0 ? &rows->v[n - 1] : NULL;

		if (!last || last->partition != row->partition ||
			!str_same(last->topic, row->topic))
			rows->v[n++] = *row;
		else if (last->offset != row->offset)
			return err_set(err, ERR_FORMAT,
				"lines %zu and %zu give partition %d of %s different offsets",
				last->line, row->line, row->partition, STR_QUOTE(row->topic, 80));
	}
	rows->n = n;
	if (n > RESET_OFFSETS_MAX)
		return err_set(err, ERR_LIMIT,
			"it has more than %s offsets of this group. Split it",
			UNITS_COUNT(RESET_OFFSETS_MAX));
	return true;
}

static bool check_whole(const struct csv_reader *rd, struct err *err)
{
	/* A comma in a number would turn the topic into a group. */
	if (rd->plain > 0 && rd->of_other > 0)
		return err_set(err, ERR_FORMAT,
			"line %zu has one column more than line %zu. " COMMA_HINT, rd->of_other,
			rd->plain);
	if (rd->rows->n == 0 && rd->of_other > 0)
		return err_set(err, ERR_FORMAT, "it has no offsets of this group%s",
			rd->heading.n > 0 ? "" : ". The first of four columns is the group");
	return rd->rows->n > 0 || err_set(err, ERR_FORMAT, "it has no offsets");
}

bool reset_read_csv(const char *text, const char *group, struct arena *ar, struct reset_rows *out,
	struct err *err)
{
	struct csv_reader rd = { .group = group, .ar = ar, .rows = out };
	size_t n_lines = 1;
	bool is_ok = true;

	for (const char *at = text; (at = strchr(at, '\n')) && at[1]; at++)
		n_lines++;
	if (n_lines > RESET_LINES_MAX)
		return err_set(err, ERR_LIMIT, "it has more than %s lines. Split it",
			UNITS_COUNT(RESET_LINES_MAX));
	*out = (struct reset_rows){ .v = arena_alloc(ar, n_lines * sizeof(*out->v)) };
	rd.line_ar = arena_new(0);
	rd.escapes_backslashes = strchr(text, '\t') && strstr(text, "\\\\");
	for (rd.line = 1; is_ok && *text; rd.line++) {
		is_ok = take_line(&rd, text, err);
		if (out->n > 0 && rd.before_heading.code != ERR_NONE)
			break;
		arena_clear(rd.line_ar);
		text += strcspn(text, "\n");
		text += *text == '\n';
	}
	arena_free(&rd.line_ar);
	if (rd.before_heading.code != ERR_NONE) {
		err_copy(err, &rd.before_heading);
		return false;
	}
	return is_ok && check_whole(&rd, err) && drop_repetitions(out, err);
}
