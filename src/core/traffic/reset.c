/* SPDX-License-Identifier: Apache-2.0 */
#include "core/traffic/reset.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/map.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/traffic/retention.h"
#include "traffic_parts.h"

enum { TIME_TEXT_MAX = 64, CELLS_MAX = 32, NO_COLUMN = -1 };
enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };

/* ---- typed targets ---- */

/* ISO 8601 becomes our own form: PT1H30M is 1H30M. An M before the T would be a month. */
static bool parse_period(const char *text, dur_ms *out)
{
	const char *t = strpbrk(text, "Tt"), *month = strpbrk(text, "Mm");
	char own[TIME_TEXT_MAX];

	if (str_lower(*text) != 'p' || (month && (!t || month < t)))
		return false;
	return str_printf(own, sizeof(own), "%.*s%s", (int)strcspn(text + 1, "Tt"), text + 1,
		       t ? t + 1 : "") &&
		units_parse_dur(own, out);
}

bool reset_parse_time(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	text = oddchar_skip_blanks(text);
	const char *t = text + strspn(text, "0123456789-");
	bool is_utc = *t == 'T' && !strpbrk(t, "ZzUuGg+-");
	char zoned[TIME_TEXT_MAX];
	dur_ms ago;
	wall_ms at;

	if (parse_period(text, &ago))
		at.ms = now.ms - ago;
	else if (!str_printf(zoned, sizeof(zoned), "%s%s", text, is_utc ? "Z" : "") ||
		!units_parse_moment(zoned, now, &at))
		return err_set(err, ERR_USAGE,
			"\"%s\" is not a time. Write 10m, PT1H30M, 02:10 or 2026-01-02T02:10:00Z",
			STR_QUOTE(text, 40));
	/* To a broker, a time below 1 means the end or the start of the log. */
	*out = (struct reset_target){ RESET_TIME, at.ms > 0 ? at.ms : 1 };
	return true;
}

bool reset_parse_ago(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	text = oddchar_skip_blanks(text);
	if (text[strspn(text, "0123456789")] == ':')
		return err_set(err, ERR_USAGE,
			"\"%s\" could be a duration or a time of day. Write a duration as 10m or "
			"PT1H30M, or use --to-datetime",
			STR_QUOTE(text, 40));
	return reset_parse_time(text, now, out, err);
}

const char *reset_duration_text(const char *text, struct arena *ar)
{
	static const struct {
		int ms;
		const char *name;
	} units[] = { { 24 * HOUR_MS, "day" }, { HOUR_MS, "hour" }, { MINUTE_MS, "minute" },
		{ 1000, "second" }, { 1, "millisecond" } };
	size_t i = 0;
	dur_ms time;

	if (!parse_period(oddchar_skip_blanks(text), &time) && !units_parse_dur(text, &time))
		return NULL;
	while (time % units[i].ms != 0)
		i++;
	return str_counted(ar, (uint64_t)(time / units[i].ms), units[i].name);
}

bool reset_parse_number(const char *text, bool is_shift, struct reset_target *out, struct err *err)
{
	*out = (struct reset_target){ .kind = is_shift ? RESET_SHIFT : RESET_OFFSET };
	if (str_to_i64(text + (is_shift && text[0] == '+' && text[1] != '-'),
		    is_shift ? -INT64_MAX : 0, INT64_MAX, &out->n))
		return true;
	return err_set(err, ERR_USAGE, "\"%s\" is not %s", STR_QUOTE(text, 40),
		is_shift ? "a number of offsets, such as 1 or -100"
			 : "an offset. Write digits only");
}

bool reset_parse(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	char word[TIME_TEXT_MAX] = "";
	size_t n = strlen(text += strspn(text, " "));

	while (n > 0 && text[n - 1] == ' ')
		n--;
	*out = (struct reset_target){ .kind = RESET_EARLIEST };
	if (typed_is(text, n, "latest"))
		out->kind = RESET_LATEST;
	if (typed_is(text, n, "skip"))
		out->kind = RESET_SKIP_RECORD;
	if (out->kind != RESET_EARLIEST || typed_is(text, n, "earliest"))
		return true;
	/* A bare number is an offset here, never seconds. */
	if (str_copyn(word, sizeof(word), text, n) &&
		(reset_parse_number(word, *word == '+' || *word == '-', out, NULL) ||
			(strspn(word, "0123456789.,") < n &&
				reset_parse_time(word, now, out, NULL))))
		return true;
	return err_set(err, ERR_USAGE,
		"Type skip, earliest, latest, an offset, a shift (+1), or a time (2h).");
}

const char *reset_time_text(wall_ms at, struct arena *ar)
{
	time_t seconds = (time_t)(at.ms / 1000);
	char local[TIME_TEXT_MAX] = "?";
	struct tm tm;

	if (localtime_r(&seconds, &tm))
		strftime(local, sizeof(local), "%Y-%m-%d %H:%M:%S", &tm);
	return arena_printf(ar, "%s (%s local time)", UNITS_RFC3339(at), local);
}

/* ---- the log around the target ---- */

static int32_t leader_of(const struct cluster *cl, const struct partition_log *log)
{
	return live_leader(cluster_partition_find(cl, log->topic, log->partition));
}

/* Unknown for a tiered topic, whose size is unknown and whose old records are slow to search. */
static struct retention_limits limits_of(const struct cluster *cl, const struct partition_log *log)
{
	const struct topic *tp = cluster_topic_find(cl, log->topic);

	if (!tp || topic_is_tiered(tp))
		return (struct retention_limits){ -1, -1 };
	return retention_of(tp, cluster_broker_find(cl, leader_of(cl, log))).all;
}

/* Records from before this time may be deleted before the group has started. 0: none. */
static int64_t deleted_soon_before(const struct cluster *cl, const struct partition_log *log)
{
	dur_ms retention = limits_of(cl, log).ms;
	dur_ms soon = dur_sooner(larger(retention / 10, (dur_ms)10 * MINUTE_MS), HOUR_MS);

	return retention < 0 ? 0 : larger(cl->traffic->begun.ms - retention + soon, 0);
}

static void plan_target(struct planning *pl, const struct partition_log *log)
{
	const struct topic *tp = cluster_topic_find(pl->cl, log->topic);

	/* Before version 5, ListOffsets reports a withheld end as a missing leader. */
	if (log->error == ERROR_END_WITHHELD || log->error == ERROR_NO_LEADER)
		plan_log(pl, tp, log->partition, TRAFFIC_LEADER_ENDS, 0);
	if (!pl->wish->checks_retention || log->incoming.start >= log->incoming.end)
		return;
	int64_t time = deleted_soon_before(pl->cl, log);

	if (time > 0)
		plan_log(pl, tp, log->partition, TRAFFIC_BY_TIME, time);
	if (time > 0 || pl->wish->time.ms)
		plan_log(pl, tp, log->partition, TRAFFIC_BY_TIME, 0);
}

void plan_reset(struct planning *pl)
{
	const struct consumer_group *gr = map_find(pl->tr->by_name, pl->wish->focus);

	for (size_t i = 0; gr && gr->fetched == pl->tr->round && i < gr->n_parts; i++)
		plan_target(pl, gr->parts[i].log);
	for (size_t i = 0; i < pl->wish->topics.n; i++) {
		const struct topic_logs *logs = map_find(pl->tr->logs, pl->wish->topics.v[i]);

		for (size_t k = 0; logs && k < logs->n; k++)
			plan_target(pl, logs->v[k]);
	}
}

bool log_has_dates(const struct partition_log *log)
{
	for (size_t i = 0; i < log->n_probes; i++)
		if (log->probes[i].offset >= 0)
			return true;
	return false;
}

static bool is_too_old(const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	int64_t limit = deleted_soon_before(cl, log);

	for (size_t i = 0; i < log->n_probes; i++) {
		wall_ms time = { log->probes[i].asked };

		if (time.ms > 0 && time.ms <= limit && log_offset_at(log, time) > offset)
			return log_has_dates(log);
	}
	return false;
}

/* The records from `offset` on take nine tenths of retention.bytes. */
static bool is_too_far(const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	int64_t limit = limits_of(cl, log).bytes;
	const struct disk_replica *re = cluster_disk_replica(
		cl, leader_of(cl, log), log->topic, log->partition, false, NULL);
	double part =
		(double)(log->range.end - offset) / (double)(log->range.end - log->range.start);

	return re && limit >= 0 && (double)re->size_bytes * part >= (double)limit * 0.9;
}

bool reset_is_near_deletion(
	const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	return offset < log->range.end &&
		(is_too_old(cl, log, offset) || is_too_far(cl, log, offset));
}

/* ---- files ---- */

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

/* `n` counts up to the last cell that isn't empty. */
struct cells {
	const char *v[CELLS_MAX];
	int n;
};

static struct cells split_line(const char *at, const char *separators, struct arena *ar)
{
	struct cells cells = { .n = 0 };
	SCOPED_STRBUF(cell);

	for (int i = 0; i < CELLS_MAX; i++, at++) {
		at = read_cell(at, separators, &cell);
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
	struct columns heading;    /* `n` 0: none yet */
	size_t plain, of_other;    /* lines without a group, and of another group; 0: none */
	struct err before_heading; /* of the first line that can only be a title */
};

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

static bool has_number(const struct cells *cells)
{
	for (int i = 0; i < cells->n; i++)
		if (typed_number(cells->v[i], SIZE_MAX) >= 0)
			return true;
	return false;
}

static int offset_column(struct csv_reader *rd, const struct cells *cells)
{
	int target = COLUMN(cells, "newoffset", "target", "targetoffset", "offset");
	int current = COLUMN(cells, "committed", "committedoffset", "currentoffset", "position");
	const char *last = cell_at(cells, cells->n - 1);

	if (target != NO_COLUMN && current != NO_COLUMN)
		rd->rows->column = arena_strdup(rd->ar, cells->v[target]);
	if (target != NO_COLUMN)
		return target;
	if (current != NO_COLUMN || cells->n > 4 || rd->heading.partition != cells->n - 2)
		return current;
	if (str_casefind(last, "offset") && !str_casefind(last, "lag") &&
		!str_casefind(last, "behind"))
		return cells->n - 1;
	return COLUMN(cells, "end", "start", "logstart");
}

static bool read_heading(
	struct csv_reader *rd, const struct cells *cells, int partition, struct err *err)
{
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
			"such as \"%s\", as offsets",
			STR_QUOTE(cells->v[cells->n - 1], 40));
	return true;
}

static bool read_numbers(
	const char *partition, const char *offset, struct reset_row *row, struct err *err)
{
	row->partition = typed_number(partition, SIZE_MAX);
	if (row->partition < 0)
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not a partition. The columns are [group,]topic,partition,offset",
			STR_QUOTE(partition, 40));
	if (!str_to_i64(offset, 0, INT64_MAX, &row->offset))
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not an offset. Write all digits, without a sign, separator or "
			"exponent",
			STR_QUOTE(offset, 40));
	return true;
}

#define COMMA_HINT "Does a number have a comma?"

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

	if (n > co.n)
		return err_set(
			err, ERR_FORMAT, "it has more columns than the heading. " COMMA_HINT);
	if (!*topic)
		return err_set(err, ERR_FORMAT, "the topic is missing");
	if (is_listing && (!*offset || str_same(offset, "-"))) {
		rd->rows->n_empty++;
		return true;
	}
	if (!read_numbers(cell_at(cells, co.partition), offset, &row, err))
		return false;
	if (co.group != NO_COLUMN && !str_same(cell_at(cells, co.group), rd->group)) {
		if (rd->rows->n_of_others++ == 0)
			rd->of_other = rd->line;
		return true;
	}
	if (co.group == NO_COLUMN && rd->plain == 0)
		rd->plain = rd->line;
	row.topic = arena_strdup(rd->ar, topic);
	rd->rows->v[rd->rows->n++] = row;
	return true;
}

static bool take_line(struct csv_reader *rd, const char *text, struct err *err)
{
	struct cells cells = read_line(text, rd->line_ar);
	int partition = COLUMN(&cells, "partition", "part", "partitionid");
	bool is_at_top = rd->heading.n == 0 && rd->rows->n + rd->rows->n_of_others == 0;
	struct err why = { 0 };

	if (cells.n == 0 || str_starts(text, "sep=") || str_starts(text, "# "))
		return true;
	if (partition != NO_COLUMN && cells.n >= 3 && !has_number(&cells))
		return read_heading(rd, &cells, partition, err) ||
			err_wrap(err, "line %zu", rd->line);
	if (read_row(rd, &cells, &why))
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
