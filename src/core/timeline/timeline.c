/* SPDX-License-Identifier: Apache-2.0 */
/* The list of events, within its limits. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/timeline/store.h"

/* In bytes. A list of throttled replicas can have megabytes. */
enum { TEXT_MAX = 256, ROW_VALUE_MAX = 64 };

/* The partitions of one topic that an open event has rows for. */
struct subject {
	struct subject_partition {
		int32_t number;
		uint32_t last_row;
	} *partitions; /* sorted */
	size_t n, cap;
};

static void free_subject(void *value)
{
	struct subject *su = value;

	mem_free(&su->partitions);
	mem_free(&su);
}

/* Sets *at to where the partition is or belongs. */
static bool find_partition(const struct subject *su, int32_t partition, size_t *at)
{
	*at = lower_bound(i, su->n, su->partitions[i].number < partition);
	return *at < su->n && su->partitions[*at].number == partition;
}

static const char *const kind_names[TIMELINE_KINDS] = { "broker-up", "broker-down",
	"controller-changed", "leader-changed", "isr-shrunk", "isr-expanded", "partition-changed",
	"partitions-added", "topic-created", "topic-deleted", "topic-recreated", "config-changed",
	"move-started", "move-ended", "deletion-started", "deletion-ended", "dir-offline",
	"dir-online", "kafops-change", "gap", "data-lost", "group-state-changed", "broker-silent",
	"dir-full", "run-needs-attention", "version-changed", "feature-changed" };

const char *timeline_kind_name(enum timeline_kind kind)
{
	return kind_names[kind];
}

enum severity timeline_severity(const struct timeline_event *ev)
{
	if (ev->kind == TIMELINE_GROUP_STATE)
		return str_same(ev->after, "losing-data") ? SEVERITY_ERROR
			: str_same(ev->after, "blocked") || str_same(ev->after, "stuck") ||
				str_same(ev->after, "rebalancing")
			? SEVERITY_WARNING
			: SEVERITY_INFO;
	if (ev->n_offline > 0 || ev->kind == TIMELINE_DIR_OFFLINE || ev->kind == TIMELINE_DATA_LOST)
		return SEVERITY_ERROR;
	if (ev->kind == TIMELINE_BROKER_DOWN || ev->kind == TIMELINE_ISR_SHRUNK ||
		ev->kind == TIMELINE_BROKER_SILENT)
		return SEVERITY_WARNING;
	if ((ev->kind == TIMELINE_DIR_FULL || ev->kind == TIMELINE_RUN_ATTENTION) && ev->after)
		return SEVERITY_WARNING;
	/* While the event is open, an election may follow. */
	if (ev->kind == TIMELINE_CONTROLLER_CHANGED && ev->broker == BROKER_NONE && !ev->is_open)
		return SEVERITY_WARNING;
	return SEVERITY_INFO;
}

wall_ms timeline_earliest(const struct timeline_event *ev)
{
	bool is_range = ev->from.ms || ev->kind == TIMELINE_GAP;

	return is_range ? ev->from : ev->at;
}

bool timeline_is_future(wall_ms at, wall_ms now)
{
	return now.ms && at.ms > now.ms + TIMELINE_SKEW_MS;
}

size_t timeline_count(const struct timeline *tl)
{
	return tl->n;
}

const struct timeline_event *timeline_at(const struct timeline *tl, size_t i)
{
	return i < tl->n ? &tl->v[i]->ev : NULL;
}

const struct timeline_event *timeline_find(const struct timeline *tl, uint64_t id)
{
	for (size_t i = tl->n; i-- > 0;)
		if (tl->v[i]->ev.id == id)
			return &tl->v[i]->ev;
	return NULL;
}

bool timeline_is_unseen_restart(const struct timeline *tl, size_t i)
{
	const struct timeline_event *start = &tl->v[i]->ev;

	if (start->kind != TIMELINE_BROKER_UP || !start->is_reconstructed)
		return false;
	while (i-- > 0) {
		const struct timeline_event *ev = &tl->v[i]->ev;
		bool is_about_life =
			ev->kind == TIMELINE_BROKER_UP || ev->kind == TIMELINE_BROKER_DOWN;

		if (is_about_life && ev->broker == start->broker)
			return ev->kind == TIMELINE_BROKER_UP;
	}
	return false;
}

const char *timeline_warning(const struct timeline *tl)
{
	return tl->warning;
}

struct timeline_event timeline_event_of(enum timeline_kind kind, wall_ms at)
{
	return (struct timeline_event){
		.kind = kind, .at = at, .partition = -1, .broker = BROKER_NONE
	};
}

/* ---- texts ---- */

/* The copy needs at most `max` + 1 bytes. */
static const char *put_text(char **tail, const char *text, size_t max)
{
	if (!text)
		return NULL;
	char *copy = *tail;
	size_t len = strnlen(text, max + 1), kept = len > max ? utf8_begin(text, max - 3) : len;

	memcpy(copy, text, kept);
	memcpy(copy + kept, len > max ? "..." : "", len > max ? 4 : 1);
	*tail += strlen(copy) + 1;
	return copy;
}

static char *copy_text(const char *text, size_t max)
{
	char copy[ZNODE_NAME_MAX + 1], *tail = copy;

	return mem_strdup_or_null(put_text(&tail, text, max));
}

void timeline_set_text(const char **text, const char *value)
{
	char *copy = copy_text(value, TEXT_MAX);

	mem_free(text);
	*text = copy;
}

/* ---- limits ---- */

static void drop_rows(struct timeline *tl, struct timeline_entry *en)
{
	for (size_t i = 0; i < en->ev.n_rows; i++)
		mem_free(&en->ev.rows[i].topic);
	mem_free(&en->ev.rows);
	tl->n_rows -= en->ev.n_rows;
	en->has_lost_rows |= en->ev.n_rows > 0;
	en->ev.n_rows = en->cap_rows = 0;
}

static void remove_at(struct timeline *tl, size_t at)
{
	struct timeline_entry *en = tl->v[at];

	drop_rows(tl, en);
	map_free(&en->subjects, free_subject);
	mem_free(&en->ev.topic);
	mem_free(&en->ev.name);
	mem_free(&en->ev.before);
	mem_free(&en->ev.after);
	mem_free(&en->ev.run);
	mem_free(&en->ev.user);
	mem_free(&en);
	array_remove(tl->v, tl->n, at);
	tl->n_bare -= at < tl->n_bare;
	tl->version++;
}

void timeline_remove(struct timeline *tl, struct timeline_entry *en)
{
	size_t at = tl->n - 1;

	while (tl->v[at] != en)
		at--;
	remove_at(tl, at);
}

void timeline_fini(struct timeline *tl)
{
	while (tl->n > 0)
		remove_at(tl, tl->n - 1);
	mem_free(&tl->v);
	mem_free(&tl->samples);
	*tl = (struct timeline){ .version = tl->version + 1 };
}

/* An event that alone has too many rows keeps its first ones. */
static bool make_room_for_row(struct timeline *tl, const struct timeline_entry *en)
{
	while (tl->n_bare < tl->n && tl->v[tl->n_bare]->ev.n_rows == 0 &&
		!tl->v[tl->n_bare]->ev.is_open)
		tl->n_bare++;
	for (size_t i = tl->n_bare; tl->n_rows >= TIMELINE_ROWS_MAX && tl->v[i] != en; i++)
		drop_rows(tl, tl->v[i]);
	return tl->n_rows < TIMELINE_ROWS_MAX && !en->has_lost_rows;
}

static void make_room_for_event(struct timeline *tl)
{
	for (size_t i = 0; tl->n >= TIMELINE_EVENTS_MAX && i < tl->n;) {
		if (tl->v[i]->ev.is_open && !tl->v[i]->file)
			i++;
		else
			remove_at(tl, i);
	}
}

/* ---- events ---- */

/* What a process sees stays in the order of its arrival, even if the clock steps back. */
static bool goes_before(
	const struct timeline_entry *en, const struct timeline_entry *other, wall_ms now)
{
	bool is_found_later = en->ev.is_reconstructed || en->ev.run ||
		en->ev.kind == TIMELINE_KAFOPS_CHANGE || en->ev.kind == TIMELINE_GAP ||
		en->ev.kind == TIMELINE_BROKER_SILENT;

	if (timeline_is_future(other->ev.at, now) ||
		(en->ev.run && str_same(en->ev.run, other->ev.run)))
		return false;
	return en->ev.at.ms < other->ev.at.ms && (is_found_later || (en->file && !other->file));
}

struct timeline_entry *timeline_open_saved(
	struct timeline *tl, const struct timeline_event *ev, uint64_t file)
{
	struct timeline_entry *en = mem_zalloc(sizeof(*en));

	make_room_for_event(tl);
	size_t at = tl->n;

	*en = (struct timeline_entry){ *ev, ++tl->version, file, .file_id = ev->id };
	en->ev.id = en->version;
	en->ev.is_open = true;
	en->ev.rows = NULL;
	en->ev.n_rows = 0;
	en->ev.topic = copy_text(ev->topic, ZNODE_NAME_MAX);
	en->ev.name = copy_text(ev->name, TEXT_MAX);
	en->ev.before = copy_text(ev->before, TEXT_MAX);
	en->ev.after = copy_text(ev->after, TEXT_MAX);
	en->ev.run = copy_text(ev->run, TEXT_MAX);
	en->ev.user = copy_text(ev->user, TEXT_MAX);
	while (at > 0 && goes_before(en, tl->v[at - 1], tl->now))
		at--;
	array_push(tl->v, tl->n, tl->cap);
	memmove(tl->v + at + 1, tl->v + at, (tl->n - 1 - at) * sizeof(*tl->v));
	tl->v[at] = en;
	en->latest = at > 0 ? wall_latest(tl->v[at - 1]->latest, ev->at) : ev->at;
	tl->n_bare = at < tl->n_bare ? at : tl->n_bare;
	return en;
}

struct timeline_entry *timeline_open(struct timeline *tl, const struct timeline_event *ev)
{
	struct timeline_entry *en = timeline_open_saved(tl, ev, 0);

	en->subjects = map_new();
	return en;
}

void timeline_touch(struct timeline *tl, struct timeline_entry *en)
{
	en->version = ++tl->version;
}

void timeline_close(struct timeline *tl, struct timeline_entry *en)
{
	en->ev.is_open = false;
	map_free(&en->subjects, free_subject);
	if (en->cap_rows > en->ev.n_rows) {
		/* A copy can reuse the rows of a dropped event. Shrinking would leave holes. */
		struct timeline_row *rows = en->ev.rows;

		en->cap_rows = en->ev.n_rows;
		en->ev.rows = en->cap_rows ? mem_dup(rows, en->cap_rows * sizeof(*rows)) : NULL;
		mem_free(&rows);
	}
	timeline_touch(tl, en);
}

/* The process that started later may have seen only the last rows of a broker's failure. */
static bool is_loss(const struct timeline_event *ev)
{
	return ev->kind == TIMELINE_BROKER_DOWN || ev->kind == TIMELINE_DIR_OFFLINE;
}

static bool is_same_change(const struct timeline_event *a, const struct timeline_event *b)
{
	if (a->broker != b->broker || !str_same(a->run, b->run))
		return false;
	if (is_loss(a) && b->kind == TIMELINE_ISR_SHRUNK)
		return true;
	if (a->kind != b->kind)
		return false;
	if (a->kind == TIMELINE_BROKER_UP || a->kind == TIMELINE_BROKER_DOWN ||
		a->kind == TIMELINE_BROKER_SILENT)
		return true;
	if (a->kind == TIMELINE_DIR_FULL)
		return str_same(a->name, b->name) && !a->after == !b->after;
	if (a->kind == TIMELINE_DIR_OFFLINE)
		return str_same(a->name, b->name);
	return a->partition == b->partition && str_same(a->topic, b->topic) &&
		str_same(a->after, b->after) && str_same(a->name, b->name);
}

struct timeline_entry *timeline_find_same(
	const struct timeline *tl, const struct timeline_event *ev, uint64_t file)
{
	for (size_t i = tl->n; i-- > 0 && tl->v[i]->latest.ms >= ev->at.ms - TIMELINE_SKEW_MS;) {
		struct timeline_entry *en = tl->v[i];
		dur_ms skew = en->file == file ? 0 : TIMELINE_SKEW_MS;

		if (&en->ev != ev && llabs(en->ev.at.ms - ev->at.ms) <= skew &&
			(file ? is_same_change(ev, &en->ev) : is_same_change(&en->ev, ev)))
			return en;
	}
	return NULL;
}

/* ---- rows ---- */

bool timeline_has_row(const struct timeline_entry *en, const char *topic, int32_t partition)
{
	const struct subject *su = map_find(en->subjects, topic);
	size_t at;

	return su && (partition < 0 || find_partition(su, partition, &at));
}

static void count_row(struct timeline_entry *en, const struct timeline_row *row)
{
	struct timeline_event *ev = &en->ev;
	bool is_first = ev->n_topics == 0;
	struct subject *su = map_find(en->subjects, row->topic);
	size_t at;

	if (!su) {
		su = mem_zalloc(sizeof(*su));
		map_set(en->subjects, row->topic, su);
		ev->n_topics++;
	}
	if (row->partition >= 0 && !find_partition(su, row->partition, &at)) {
		array_reserve(su->partitions, su->cap, su->n + 1);
		memmove(su->partitions + at + 1, su->partitions + at,
			(su->n++ - at) * sizeof(*su->partitions));
		ev->n_partitions++;
	}
	if (row->partition >= 0)
		su->partitions[at] =
			(struct subject_partition){ row->partition, (uint32_t)ev->n_rows };
	if (is_first || (ev->n_topics > 1 && ev->topic)) {
		mem_free(&ev->topic);
		ev->topic = is_first ? copy_text(row->topic, ZNODE_NAME_MAX) : NULL;
	}
	ev->partition = ev->n_partitions == 1 ? row->partition : -1;
	if (row->leader_before == row->leader_after || row->leader_before == LEADER_UNKNOWN)
		return;
	if (row->leader_after == BROKER_NONE)
		ev->n_offline += ev->n_offline < ev->n_partitions;
	else if (row->leader_before == BROKER_NONE)
		ev->n_online += ev->n_online < ev->n_partitions;
	else
		ev->n_leaders += ev->n_leaders < ev->n_partitions;
}

bool timeline_amend_leader(
	struct timeline *tl, struct timeline_entry *en, const struct timeline_row *later)
{
	const struct subject *su = map_find(en->subjects, later->topic);
	size_t at;

	if (!su || !find_partition(su, later->partition, &at) ||
		su->partitions[at].last_row >= en->ev.n_rows)
		return false;
	struct timeline_row *row = &en->ev.rows[su->partitions[at].last_row];

	if (row->leader_after != BROKER_NONE)
		return false;
	row->leader_after = later->leader_after;
	en->ev.n_offline -= en->ev.n_offline > 0;
	en->ev.n_leaders += en->ev.n_leaders < en->ev.n_partitions;
	timeline_touch(tl, en);
	return true;
}

void timeline_add_row(struct timeline *tl, struct timeline_entry *en, struct timeline_row row)
{
	char texts[ZNODE_NAME_MAX + 2 * ROW_VALUE_MAX + 3], *tail = texts;

	if (en->subjects)
		count_row(en, &row);
	timeline_touch(tl, en);
	if (!make_room_for_row(tl, en))
		return;
	put_text(&tail, row.topic, ZNODE_NAME_MAX);
	const char *before = put_text(&tail, row.before, ROW_VALUE_MAX);
	const char *after = put_text(&tail, row.after, ROW_VALUE_MAX);

	row.topic = mem_dup(texts, (size_t)(tail - texts)); /* owns all three */
	row.before = before ? row.topic + (before - texts) : NULL;
	row.after = after ? row.topic + (after - texts) : NULL;
	*array_push(en->ev.rows, en->ev.n_rows, en->cap_rows) = row;
	tl->n_rows++;
}
