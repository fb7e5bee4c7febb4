/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the timeline backwards, and leaves out or folds the steps of runs. */
#include "event_lines.h"

#include "base/map.h"
#include "core/moves/moves.h"
#include "core/problems/problems.h"
#include "core/throttles/held_replicas.h"
#include "core/throttles/rate_mark.h"
#include "core/timeline/timeline.h"

enum {
	FOLD_FROM = 3,       /* events; the start and the end of one move say more than a sum */
	PAUSE_MS = 3600000,  /* ends a fold */
	ELECTION_MS = 60000, /* after a move, an election is a part of it */
	CLEAN_UP_MS = 60000, /* until kafops has seen that a run has removed its throttles */
	NAME_BYTES = 400
};

struct event_reader {
	const struct view *view;
	const struct timeline *tl;
	struct map *alarms; /* the runs whose last alarm has a line */
	/* The throttles whose newest event hasn't been read. NULL until the first such event. */
	struct map *holding, *unused;

	/* The last steps that were found. */
	struct event_fold fold;
	bool is_folded, is_over;
};

/* ---- the steps of moves ---- */

static bool is_move(const struct timeline_event *ev)
{
	return !ev->run && (ev->kind == TIMELINE_MOVE_STARTED || ev->kind == TIMELINE_MOVE_ENDED);
}

static bool is_throttle(const struct timeline_event *ev)
{
	for (int i = 0; ev->kind == TIMELINE_CONFIG_CHANGED && i < THROTTLE_SETTINGS; i++)
		if (str_same(ev->name, throttle_setting_names[i]))
			return true;
	return false;
}

static bool is_election_after_move(const struct timeline *tl, size_t index)
{
	const struct timeline_event *ev = timeline_at(tl, index);

	if (ev->kind != TIMELINE_LEADER_CHANGED || ev->broker != BROKER_NONE ||
		ev->n_offline + ev->n_online > 0)
		return false;
	while (index-- > 0 && ev->at.ms - timeline_at(tl, index)->at.ms <= ELECTION_MS)
		if (is_move(timeline_at(tl, index)))
			return true;
	return false;
}

static bool is_step(const struct timeline *tl, size_t index)
{
	const struct timeline_event *ev = timeline_at(tl, index);

	return is_move(ev) || is_throttle(ev) || is_election_after_move(tl, index);
}

/* A run sets its rates before its first move. */
static bool sets_rate_of_run(const struct timeline_event *ev)
{
	int64_t rate = 0;

	return ev->after && str_to_i64(ev->after, 0, INT64_MAX, &rate) &&
		rate_mark_of(rate) == RATE_OF_RUN;
}

static void add_move(struct event_fold *fold, const struct timeline_event *ev)
{
	if (fold->n_started + fold->n_ended == 0)
		fold->topic = ev->topic;
	else if (!str_same(fold->topic, ev->topic))
		fold->topic = NULL;
	if (ev->kind == TIMELINE_MOVE_STARTED)
		fold->n_started += ev->n_partitions;
	else
		fold->n_ended += ev->n_partitions;
}

static bool has_moves(const struct view *view)
{
	return view->world->moves && moves_totals(view->world->moves)->n_active > 0;
}

static void read_fold(struct event_reader *rd, size_t newest)
{
	dur_ms age = rd->view->now.ms - timeline_at(rd->tl, newest)->at.ms;
	struct event_fold fold = { .first = newest };
	bool is_of_moves = false;
	size_t n = 0;

	for (size_t i = newest + 1; i-- > 0;) {
		const struct timeline_event *ev = timeline_at(rd->tl, i);

		if (timeline_at(rd->tl, fold.first)->at.ms - ev->at.ms > PAUSE_MS)
			break;
		if (!is_step(rd->tl, i))
			continue;
		if (is_move(ev))
			add_move(&fold, ev);
		fold.n_throttles += is_throttle(ev);
		is_of_moves |= is_move(ev) || sets_rate_of_run(ev);
		fold.first = i;
		n++;
	}
	rd->fold = fold;
	rd->is_folded = is_of_moves && n >= FOLD_FROM;
	rd->is_over = age > PAUSE_MS || (age >= CLEAN_UP_MS && !has_moves(rd->view));
}

/* ---- throttles that stay ---- */

static const char *throttle_key(
	char key[NAME_BYTES], const char *setting, const char *topic, int32_t broker)
{
	str_printf(key, NAME_BYTES, "%s %d %s", setting, topic ? BROKER_NONE : broker,
		topic ? topic : "");
	return key;
}

static void find_throttles(struct event_reader *rd)
{
	const struct cluster *cl = rd->view->cl;
	const struct throttles *all = problems_throttles_of(rd->view->world->problems, cl);
	struct held_replicas held = held_replicas_of(cl);
	char key[NAME_BYTES];

	rd->holding = map_new();
	rd->unused = map_new();
	for (size_t i = 0; i < all->n; i++) {
		const struct throttle *to = &all->v[i];
		size_t n_held = 0;

		throttle_key(key, to->setting_name, to->topic, to->broker);
		if (held.n > 0)
			held_replicas_by(&held, cl, to, rd->view->kept, &n_held);
		if (n_held > 0)
			map_set(rd->holding, key, rd);
		else if (to->use > THROTTLE_SERVES)
			map_set(rd->unused, key, rd);
	}
	mem_free(&held.v);
}

/* True only for the throttle's newest event. */
static bool take_if_staying(
	struct event_reader *rd, const struct timeline_event *ev, const char *topic)
{
	char key[NAME_BYTES];

	throttle_key(key, ev->name, topic, ev->broker);
	if (map_remove(rd->holding, key))
		return true;
	return map_remove(rd->unused, key) && rd->is_over;
}

static bool sets_staying_throttle(struct event_reader *rd, const struct timeline_event *ev)
{
	bool stays = false;

	if (!is_throttle(ev) || !ev->after)
		return false;
	if (!rd->holding)
		find_throttles(rd);
	if (ev->n_topics <= 1)
		return take_if_staying(rd, ev, ev->topic);
	for (size_t i = 0; i < ev->n_rows; i++)
		stays |= take_if_staying(rd, ev, ev->rows[i].topic);
	return stays;
}

/* ---- lines ---- */

static bool is_news_of_run(struct event_reader *rd, const struct timeline_event *ev)
{
	if (ev->kind != TIMELINE_RUN_ATTENTION)
		return ev->kind != TIMELINE_KAFOPS_CHANGE;
	if (!ev->after || map_find(rd->alarms, ev->run))
		return false;
	map_set(rd->alarms, ev->run, rd->alarms);
	return true;
}

/* Appends up to two lines. */
static void read_event(struct event_reader *rd, size_t index, struct event_lines *lines)
{
	const struct timeline_event *ev = timeline_at(rd->tl, index);
	bool has_line = true;

	if (ev->run) {
		has_line = is_news_of_run(rd, ev);
	} else if (is_step(rd->tl, index)) {
		bool is_newest = index < rd->fold.first;

		if (is_newest)
			read_fold(rd, index);
		if (is_newest && rd->is_folded)
			lines->v[lines->n++] = (struct event_line){
				.index = index, .is_fold = true, .fold = rd->fold
			};
		has_line = sets_staying_throttle(rd, ev) || !rd->is_folded;
	}
	if (has_line)
		lines->v[lines->n++] = (struct event_line){ .index = index };
}

struct event_lines event_lines_of(const struct view *view, size_t most, bool folds)
{
	struct event_lines lines = { .v = arena_alloc(view->kept, (most + 1) * sizeof(*lines.v)) };
	struct event_reader rd = { .view = view,
		.tl = view->world->timeline,
		.alarms = map_new(),
		.fold.first = SIZE_MAX };

	for (size_t i = timeline_count(rd.tl); i > 0 && lines.n < most; i--)
		if (folds)
			read_event(&rd, i - 1, &lines);
		else
			lines.v[lines.n++] = (struct event_line){ .index = i - 1 };
	map_free(&rd.alarms, NULL);
	map_free(&rd.holding, NULL);
	map_free(&rd.unused, NULL);
	return lines;
}
