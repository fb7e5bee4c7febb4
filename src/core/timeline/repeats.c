/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the events of two processes by their rows, and late transitions by their subjects. */
#include "core/timeline/repeats.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/timeline/causes.h"

enum { NEAR_MS = CAUSE_LONGEST_MS + TIMELINE_SKEW_MS };
enum { DISK_POLL_MS = 60000 };

/* ---- the same rows ---- */

static bool is_observation(const struct timeline_entry *en, bool is_adopted)
{
	bool is_request = en->ev.run || en->ev.kind == TIMELINE_KAFOPS_CHANGE;

	return (en->file != 0) == is_adopted && en->ev.n_rows > 0 && !is_request;
}

static bool says_more_than_rows(const struct timeline_event *ev)
{
	return ev->kind == TIMELINE_BROKER_UP || ev->kind == TIMELINE_BROKER_DOWN ||
		ev->kind == TIMELINE_DIR_OFFLINE;
}

static const char *row_key(
	struct strbuf *key, const struct timeline_event *ev, const struct timeline_row *row)
{
	strbuf_clear(key);
	strbuf_printf(key, "%d %d %d %s %s", (int)row->kind, row->partition, row->leader_after,
		row->topic, row->after ? row->after : "");
	if (row->kind == TIMELINE_CONFIG_CHANGED && ev->name)
		strbuf_printf(key, " %s", ev->name);
	return key->s;
}

/* The place of the first observation near `from` or later; tl->n: there is none. */
static size_t first_near(const struct timeline *tl, wall_ms from, bool is_adopted)
{
	size_t at = lower_bound(i, tl->n, tl->v[i]->latest.ms < from.ms - NEAR_MS);

	while (at < tl->n && !is_observation(tl->v[at], is_adopted))
		at++;
	return at;
}

static struct map *index_rows(const struct timeline *tl, size_t first, bool is_adopted)
{
	struct map *rows = map_new();
	SCOPED_STRBUF(key);

	for (size_t i = first; i < tl->n; i++) {
		const struct timeline_event *ev = &tl->v[i]->ev;

		if (!is_observation(tl->v[i], is_adopted))
			continue;
		for (size_t k = 0; k < ev->n_rows; k++)
			map_set(rows, row_key(&key, ev, &ev->rows[k]), &ev->rows[k]);
	}
	return rows;
}

static bool has_all_rows(const struct map *rows, const struct timeline_event *ev)
{
	SCOPED_STRBUF(key);

	for (size_t i = 0; i < ev->n_rows; i++) {
		const struct timeline_row *same = map_find(rows, row_key(&key, ev, &ev->rows[i]));

		if (!same || llabs(same->at.ms - ev->rows[i].at.ms) > TIMELINE_SKEW_MS)
			return false;
	}
	return true;
}

static void remove_from_side(struct timeline *tl, size_t first, bool is_adopted, uint64_t shown)
{
	struct map *others = index_rows(tl, first, !is_adopted);

	for (size_t i = tl->n; i-- > first;) {
		struct timeline_entry *en = tl->v[i];
		bool stays = en->ev.is_open || en->version <= shown || says_more_than_rows(&en->ev);

		if (!stays && is_observation(en, is_adopted) && has_all_rows(others, &en->ev))
			timeline_remove(tl, en);
	}
	map_free(&others, NULL);
}

void repeats_remove(struct timeline *tl, wall_ms from, uint64_t shown)
{
	size_t own = first_near(tl, from, false);

	if (own == tl->n)
		return;
	size_t adopted = first_near(tl, tl->v[own]->ev.at, true);

	if (adopted == tl->n)
		return;
	size_t first = own < adopted ? own : adopted;

	remove_from_side(tl, first, true, shown);
	remove_from_side(tl, first, false, 0);
}

/* ---- late transitions ---- */

static bool has_row(const struct timeline_event *ev, const struct transition *tr)
{
	for (size_t i = 0; i < ev->n_rows; i++) {
		const struct timeline_row *row = &ev->rows[i];
		bool has_partition = row->partition < 0 || row->partition == tr->partition;

		if (has_partition && str_same(row->topic, tr->topic))
			return true;
	}
	return ev->n_rows == 0 && str_same(ev->topic, tr->topic);
}

static bool has_same_subject(const struct timeline_event *ev, const struct transition *tr)
{
	if (!str_same(ev->name, tr->name))
		return false;
	if (tr->kind == TRANSITION_GROUP)
		return ev->kind == TIMELINE_GROUP_STATE;
	if (ev->broker != tr->broker)
		return false;
	if (tr->kind == TRANSITION_LOG_DIR)
		return ev->kind == TIMELINE_DIR_OFFLINE || ev->kind == TIMELINE_DIR_ONLINE;
	if (tr->kind == TRANSITION_LOG_DIR_FULL)
		return ev->kind == TIMELINE_DIR_FULL;
	if (tr->kind == TRANSITION_RELEASE)
		return ev->kind == TIMELINE_VERSION_CHANGED;
	if (tr->kind == TRANSITION_FEATURE)
		return ev->kind == TIMELINE_FEATURE_CHANGED;
	if (tr->kind == TRANSITION_CONFIG)
		return ev->kind == TIMELINE_CONFIG_CHANGED && has_row(ev, tr);
	return ev->kind == TIMELINE_DATA_LOST && has_row(ev, tr);
}

static bool has_same_value(const struct timeline_event *ev, const struct transition *tr)
{
	if (tr->kind == TRANSITION_LOG_DIR)
		return (ev->kind == TIMELINE_DIR_ONLINE) == (tr->after.number == 0);
	if (tr->kind == TRANSITION_LOG_DIR_FULL)
		return !ev->after == !tr->after.text;
	return tr->kind == TRANSITION_SHORTER_COPY || str_same(ev->after, tr->after.text);
}

static bool may_be_older(const struct transition *tr, wall_ms than)
{
	if (tr->kind == TRANSITION_CONFIG)
		return !tr->topic || tr->at.ms - tr->unseen <= than.ms;
	if (tr->kind == TRANSITION_SHORTER_COPY || tr->kind == TRANSITION_LOG_DIR_FULL)
		return tr->at.ms - DISK_POLL_MS <= than.ms;
	if (tr->kind == TRANSITION_RELEASE || tr->kind == TRANSITION_FEATURE)
		return true;
	return tr->kind == TRANSITION_LOG_DIR || tr->kind == TRANSITION_GROUP;
}

bool repeats_adopted_change(
	const struct timeline *tl, const struct transition *tr, wall_ms from, wall_ms to)
{
	if (!from.ms || !may_be_older(tr, to))
		return false;
	for (size_t i = tl->n; i-- > 0 && tl->v[i]->latest.ms >= from.ms;) {
		const struct timeline_entry *en = tl->v[i];

		/* A topic has only one such transition, so this process has no later event. */
		if (tr->topic && !en->file)
			continue;
		if (has_same_subject(&en->ev, tr))
			return en->file && has_same_value(&en->ev, tr);
	}
	return false;
}
