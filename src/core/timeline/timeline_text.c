/* SPDX-License-Identifier: Apache-2.0 */
/* An open event is written without rows. A later line with its id replaces it. */
#include "core/timeline/timeline_text.h"

#include <string.h>

#include "core/configs/configs.h"
#include "lines.h"

#define NAME "kafops-events"
#define FORMAT 5 /* an older writer would drop the kinds and fields that it doesn't know */
#define UNTIL "until"

enum { IS_RECONSTRUCTED = 1, IS_OPEN = 2 };

static void put_row(struct strbuf *out, const struct timeline_row *row)
{
	strbuf_put(out, "row");
	line_put_text(out, timeline_kind_name(row->kind));
	line_put_number(out, row->at.ms);
	line_put_text(out, row->topic);
	line_put_number(out, row->partition);
	line_put_number(out, row->leader_before);
	line_put_number(out, row->leader_after);
	line_put_text(out, row->before);
	line_put_text(out, row->after);
	strbuf_putc(out, '\n');
}

static void put_event(struct strbuf *out, const struct timeline_event *ev)
{
	const int64_t numbers[] = { ev->at.ms, ev->from.ms, (int64_t)(ev->id & INT32_MAX),
		(ev->is_reconstructed ? IS_RECONSTRUCTED : 0) | (ev->is_open ? IS_OPEN : 0),
		ev->broker, ev->partition, ev->n_topics, ev->n_partitions, ev->n_leaders,
		ev->n_offline, ev->n_online };
	const char *const texts[] = { ev->topic, ev->name, ev->before, ev->after, ev->run,
		ev->user };

	strbuf_put(out, "event");
	line_put_text(out, timeline_kind_name(ev->kind));
	for (size_t i = 0; i < sizeof(numbers) / sizeof(*numbers); i++)
		line_put_number(out, numbers[i]);
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		line_put_text(out, texts[i]);
	if (ev->n_unread > 0)
		line_put_number(out, ev->n_unread);
	strbuf_putc(out, '\n');
	for (size_t i = 0; !ev->is_open && i < ev->n_rows; i++)
		put_row(out, &ev->rows[i]);
}

static void put_sample(struct strbuf *out, const struct timeline_sample *sample)
{
	strbuf_put(out, "counts");
	line_put_number(out, sample->at.ms);
	line_put_number(out, sample->is_reconstructed);
	for (int measure = 0; measure < MEASURES; measure++)
		line_put_number(out, sample->counts[measure]);
	strbuf_putc(out, '\n');
}

void timeline_write(const struct timeline *tl, uint64_t since, wall_ms now, struct strbuf *out)
{
	if (since == 0)
		strbuf_printf(out, NAME "\t%d\n", FORMAT);
	for (size_t i = 0; since < tl->version && i < tl->n; i++)
		if (tl->v[i]->version > since)
			put_event(out, &tl->v[i]->ev);
	for (size_t i = 0; since < tl->version && i < tl->n_samples; i++)
		if (tl->samples[i].version > since)
			put_sample(out, &tl->samples[i]);
	strbuf_put(out, UNTIL);
	line_put_number(out, now.ms);
	strbuf_putc(out, '\n');
}

/* TIMELINE_KINDS: a later version has added the kind. */
static enum timeline_kind kind_of(const char *name)
{
	enum timeline_kind kind = 0;

	while (kind < TIMELINE_KINDS && !str_same(timeline_kind_name(kind), name))
		kind++;
	return kind;
}

static bool is_wanted(const struct timeline_reader *rd, wall_ms at)
{
	return at.ms > rd->from.ms && at.ms <= rd->to.ms;
}

static void remove_earlier_version(
	struct timeline *tl, const struct timeline_event *ev, uint64_t file)
{
	for (size_t i = tl->n; i-- > 0 && tl->v[i]->latest.ms >= ev->at.ms - TIMELINE_SKEW_MS;) {
		struct timeline_entry *en = tl->v[i];

		if (en->ev.is_open && en->file == file && en->file_id == ev->id) {
			timeline_remove(tl, en);
			return;
		}
	}
}

/* An older kafops recognised fewer secrets. */
static void mask_secrets(const char *setting, const char **before, const char **after)
{
	*before = config_masked(setting, *before);
	*after = config_masked(setting, *after);
}

/* Only the command's effect names the setting of its next row: "change 2 settings: t0 a, t1 b". */
static void mask_row_of_command(const struct timeline_event *ev, struct timeline_row *row)
{
	const char *item = ev->after ? strchr(ev->after, ':') : NULL;
	char setting[256] = "";

	for (size_t i = 0; item && i < ev->n_rows; i++)
		item = strchr(item + 1, ',');
	const char *blank = item ? strchr(item + strspn(item, ":, "), ' ') : NULL;

	if (blank)
		str_printf(
			setting, sizeof(setting), "%.*s", (int)strcspn(blank + 1, ", "), blank + 1);
	mask_secrets(setting, &row->before, &row->after);
}

static bool says_more(const struct timeline_event *ev, const struct timeline_event *known)
{
	if (ev->kind == TIMELINE_BROKER_SILENT)
		return ev->after && !known->after;
	return ev->n_partitions > known->n_partitions;
}

/* Returns the entry that takes the following rows, or NULL. */
static struct timeline_entry *take_event(
	struct timeline *tl, const struct timeline_reader *rd, struct saved_line *line)
{
	const char *const *texts = line->fields + 13;
	int32_t flags = line_number(line, 5, 0);
	struct timeline_event ev = { .kind = kind_of(line->fields[1]),
		.is_reconstructed = flags & IS_RECONSTRUCTED,
		.topic = texts[0],
		.name = texts[1],
		.before = texts[2],
		.after = texts[3],
		.run = texts[4],
		.user = texts[5] };
	uint32_t *counts[] = { &ev.n_topics, &ev.n_partitions, &ev.n_leaders, &ev.n_offline,
		&ev.n_online };

	ev.at = line_time(line, 2);
	ev.from = line_time(line, 3);
	ev.id = (uint64_t)line_number(line, 4, 0);
	ev.broker = line_number(line, 6, BROKER_NONE);
	ev.partition = line_number(line, 7, -1);
	for (int i = 0; i < (int)(sizeof(counts) / sizeof(*counts)); i++)
		*counts[i] = (uint32_t)line_number(line, 8 + i, 0);
	if (texts[6] && !str_to_i64(texts[6], 0, INT64_MAX, &ev.n_unread))
		line->is_damaged = true;
	if (line->is_damaged || ev.kind == TIMELINE_KINDS || !is_wanted(rd, ev.at))
		return NULL;
	if (ev.kind == TIMELINE_CONFIG_CHANGED)
		mask_secrets(ev.name, &ev.before, &ev.after);
	remove_earlier_version(tl, &ev, rd->file);
	struct timeline_entry *same = timeline_find_same(tl, &ev, rd->file);
	bool is_known = same && (same->file || same->ev.kind == ev.kind);
	bool completes = is_known && !same->ev.is_open && !(flags & IS_OPEN) &&
		same->ev.kind == ev.kind && says_more(&ev, &same->ev);

	if (is_known && !completes)
		return NULL;
	if (same && !same->ev.is_open) /* this process has seen only a part of the cause */
		timeline_remove(tl, same);
	struct timeline_entry *en = timeline_open_saved(tl, &ev, rd->file);

	en->is_revision = completes;
	return flags & IS_OPEN ? NULL : en;
}

static void take_row(struct timeline *tl, struct timeline_entry *en, struct saved_line *line)
{
	struct timeline_row row = { .kind = kind_of(line->fields[1]),
		.topic = line->fields[3],
		.before = line->fields[7],
		.after = line->fields[8] };

	row.at = line_time(line, 2);
	row.partition = line_number(line, 4, -1);
	row.leader_before = line_number(line, 5, LEADER_UNKNOWN);
	row.leader_after = line_number(line, 6, LEADER_UNKNOWN);
	line->is_damaged |= !row.topic;
	if (!en || line->is_damaged || row.kind == TIMELINE_KINDS)
		return;
	if (row.kind == TIMELINE_CONFIG_CHANGED)
		mask_secrets(en->ev.name, &row.before, &row.after);
	else if (row.kind == TIMELINE_KAFOPS_CHANGE)
		mask_row_of_command(&en->ev, &row);
	timeline_add_row(tl, en, row);
}

static void take_sample(struct timeline *tl, struct timeline_reader *rd, struct saved_line *line)
{
	struct timeline_sample sample = { .at = line_time(line, 1) };

	sample.is_reconstructed = line_number(line, 2, 0) & IS_RECONSTRUCTED;
	for (int measure = 0; measure < MEASURES; measure++)
		sample.counts[measure] = line_number(line, 3 + measure, -1);
	if (line->is_damaged)
		return;
	bool is_early = sample.at.ms <= rd->counts_from.ms;

	if (is_early && sample.at.ms >= rd->first.at.ms)
		rd->first = sample;
	if (!is_early && is_wanted(rd, sample.at))
		timeline_put_sample(tl, sample);
}

static void take_until(struct timeline_reader *rd, struct saved_line *line)
{
	wall_ms until = line_time(line, 1);

	if (!line->is_damaged)
		rd->until = until;
}

/* Each write ends with an UNTIL line. */
static size_t finished_length(const char *text, size_t len)
{
	const char *end = memrchr(text, '\n', len);

	while (end) {
		const char *before = memrchr(text, '\n', (size_t)(end - text));

		if (strncmp(before ? before + 1 : text, UNTIL "\t", sizeof(UNTIL)) == 0)
			return (size_t)(end + 1 - text);
		end = before;
	}
	return 0;
}

bool timeline_read(
	struct timeline *tl, struct timeline_reader *rd, char *text, size_t len, struct err *err)
{
	struct timeline_entry *en = NULL;
	struct saved_line line;
	char *next = text;

	if (rd->offset == 0 && !line_header(&next, text + len, NAME, FORMAT, err))
		return false;
	const char *end = next + finished_length(next, len - (size_t)(next - text));

	if (rd->offset == 0)
		rd->first.at.ms = 0;
	rd->n_damaged += rd->offset == 0 && end == next; /* a new file appears whole */
	while (line_next(&next, end, &line)) {
		bool is_row = str_same(line.fields[0], "row");

		if (en && !is_row) {
			timeline_close(tl, en);
			en = NULL;
		}
		if (is_row)
			take_row(tl, en, &line);
		else if (str_same(line.fields[0], "event"))
			en = take_event(tl, rd, &line);
		else if (str_same(line.fields[0], "counts"))
			take_sample(tl, rd, &line);
		else if (str_same(line.fields[0], UNTIL))
			take_until(rd, &line);
		else
			line.is_damaged = true;
		rd->n_damaged += line.is_damaged;
	}
	if (rd->first.at.ms && rd->until.ms > rd->counts_from.ms) {
		rd->first.at = rd->counts_from;
		timeline_put_sample(tl, rd->first);
		rd->first.at.ms = 0;
	}
	rd->offset += (size_t)(end - text);
	return true;
}

void timeline_close_saved(struct timeline *tl)
{
	for (size_t i = 0; i < tl->n; i++)
		if (tl->v[i]->file && tl->v[i]->ev.is_open)
			timeline_close(tl, tl->v[i]);
}
