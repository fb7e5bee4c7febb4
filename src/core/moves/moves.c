/* SPDX-License-Identifier: Apache-2.0 */
/* The list of moves: when it is updated, the history of each move, and the totals. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "moves_parts.h"

/* An update reads every move, so a long list is updated at most once in BUSY_GAP_MS. */
enum { MANY_MOVES = 200, BUSY_GAP_MS = 1000 };
enum { CLOCK_STEP_MS = 2000, KEY_MAX = ZNODE_NAME_MAX + UNITS_TEXT_MAX };

struct moves *moves_new(void)
{
	struct moves *all = mem_zalloc(sizeof(*all));

	all->by_key = map_new();
	return all;
}

void move_reset(struct move *mv)
{
	ids_fini(&mv->origin);
	ids_fini(&mv->target);
	ids_fini(&mv->adding);
	ids_fini(&mv->removing);
	ids_fini(&mv->result);
	mem_free(&mv->from_dir);
	mem_free(&mv->to_dir);
	mem_free(&mv->copies);
	*mv = (struct move){ mv->key, mv->topic, mv->partition, .broker = mv->broker,
		.offset_lag = -1, .progress = { .done = -1, .total = -1, .rate = -1 },
		.percent = -1 };
}

static void free_move(void *value)
{
	struct move *mv = value;

	move_reset(mv);
	mem_free(&mv->key);
	mem_free(&mv->topic);
	mem_free(&mv);
}

void moves_free(struct moves **pp)
{
	if (!*pp)
		return;
	map_free(&(*pp)->by_key, free_move);
	mem_free(&(*pp)->inflows);
	mem_free(&(*pp)->groups);
	mem_free(&(*pp)->running);
	mem_free(&(*pp)->v);
	mem_free(pp);
}

static const char *key_of(char key[KEY_MAX], struct replica_name name)
{
	str_printf(key, KEY_MAX, name.broker == BROKER_NONE ? "%.*s:%d" : "%.*s:%d/%d",
		ZNODE_NAME_MAX, name.topic, name.partition, name.broker);
	return key;
}

const struct move *move_named(const struct moves *all, struct replica_name name)
{
	char key[KEY_MAX];

	return map_find(all->by_key, key_of(key, name));
}

struct move *move_at(struct moves *all, struct replica_name name)
{
	char key[KEY_MAX];
	struct move *mv = map_find(all->by_key, key_of(key, name));

	if (mv)
		return mv;
	mv = mem_alloc(sizeof(*mv));
	*mv = (struct move){ mem_strdup(key), mem_strdup(name.topic), name.partition,
		.broker = name.broker };
	move_reset(mv);
	map_set(all->by_key, key, mv);
	*array_push(all->v, all->n, all->cap) = mv;
	all->is_sorted = false;
	return mv;
}

void move_found(struct moves *all, struct move *mv, enum move_phase phase)
{
	mv->round = all->round;
	mv->phase = phase;
	mv->blocker = MOVE_UNBLOCKED;
	mv->waits_for = BROKER_NONE;
	mv->stalled = (struct since){ 0 };
	mv->throttle = INT64_MAX;
}

void move_block(struct move *mv, enum move_blocker blocker, int32_t broker, struct since since)
{
	if (blocker <= mv->blocker)
		return;
	mv->blocker = blocker;
	mv->waits_for = broker;
	mv->stalled = since;
	if (blocker >= MOVE_CONTROLLER)
		mv->phase = MOVE_STUCK;
}

bool move_block_if_down(const struct cluster *cl, struct move *mv, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	if (!br || cluster_broker_alive(cl, broker) != KNOW_ABSENT)
		return false;
	move_block(mv, MOVE_BROKER_DOWN, broker, broker_known_since(br));
	return true;
}

wall_ms moves_wall(const struct moves *all, mono_ms at)
{
	return (wall_ms){ at.ms + all->clock };
}

wall_ms anchor_at(const struct moves *all, struct anchor *anchor, wall_ms given)
{
	if (anchor->given.ms != given.ms)
		*anchor = (struct anchor){ given, given.ms < all->now.ms ? given : all->now };
	return anchor->at;
}

static void shift_times(struct move *mv, dur_ms step)
{
	struct eta *eta = &mv->progress.eta;
	wall_ms *times[] = { &mv->stalled.at, &mv->stall.at, &mv->pickup.at, &eta->earliest,
		&eta->likely, &eta->latest };

	for (size_t i = 0; i < sizeof(times) / sizeof(*times); i++)
		times[i]->ms += times[i]->ms ? step : 0;
	for (size_t i = 0; i < mv->n_steps; i++)
		mv->steps[i].at.ms += step;
}

static void follow_clock(struct moves *all, mono_ms mono, wall_ms now)
{
	dur_ms step = now.ms - moves_wall(all, mono).ms;

	all->clock += step;
	if (step > -CLOCK_STEP_MS && step < CLOCK_STEP_MS)
		return;
	for (size_t i = 0; i < all->n; i++)
		shift_times(all->v[i], step);
	all->is_outdated |= all->n > 0;
}

bool moves_has_passed(struct moves *all, wall_ms since, dur_ms time)
{
	dur_ms left = time - (all->now.ms - since.ms);

	if (left > 0)
		all->due = mono_earliest(all->due, (mono_ms){ all->mono.ms + left });
	return left <= 0;
}

static void record_phase(const struct moves *all, struct move *mv)
{
	if (mv->round == all->round)
		mv->stalled.at = anchor_at(all, &mv->stall, mv->stalled.at);
	if (mv->n_steps == 0 || mv->steps[mv->n_steps - 1].phase != mv->phase) {
		mv->news = mv->n_steps == 0 ? MOVE_NEW : MOVE_NEW_PHASE;
		if (mv->n_steps == MOVE_STEPS_MAX)
			memmove(mv->steps + 1, mv->steps + 2,
				(--mv->n_steps - 1) * sizeof(*mv->steps));
		mv->steps[mv->n_steps++] = (struct move_step){ mv->phase, all->now };
	}
	if (mv->phase == MOVE_STUCK && !mv->stalled.at.ms)
		mv->stalled.at = move_phase_since(mv);
}

static void find_moves(struct moves *all)
{
	reassignments_find(all);
	dir_moves_find(all);
	for (size_t i = 0; i < all->n; i++) {
		struct move *mv = all->v[i];

		mv->news = MOVE_NO_NEWS;
		if (mv->round == all->round || move_has_ended(mv))
			continue;
		if (move_is_between_dirs(mv))
			dir_move_missing(all, mv);
		else
			reassignment_missing(all, mv);
		if (mv->phase == MOVE_DONE)
			copies_complete(all, mv);
	}
}

static void forget_ended(struct moves *all)
{
	size_t kept = 0;

	for (size_t i = 0; i < all->n; i++) {
		struct move *mv = all->v[i];

		if (move_has_ended(mv) && moves_has_passed(all, move_phase_since(mv), MOVE_KEPT_MS))
			free_move(map_remove(all->by_key, mv->key));
		else
			all->v[kept++] = mv;
	}
	all->n = kept;
}

static void add_up(struct moves *all)
{
	struct move_totals *sum = &all->totals;

	*sum = (struct move_totals){ 0 };
	for (size_t i = 0; i < all->n; i++) {
		sum->by_phase[all->v[i]->phase]++;
		sum->n_active += move_is_active(all->v[i]);
	}
	if (sum->n_active == 0)
		all->ended_done = all->ended_total = 0;
}

static struct active_move_group *group_of(struct moves *all, const struct move *mv)
{
	size_t at = lower_bound(i, all->n_groups, all->groups[i].broker < mv->broker);

	if (at == all->n_groups || all->groups[at].broker != mv->broker) {
		array_insert(all->groups, all->n_groups, at);
		all->groups[at] = (struct active_move_group){ .broker = mv->broker };
	}
	return &all->groups[at];
}

static void follow_groups(struct moves *all)
{
	size_t kept = 0;

	for (size_t i = 0; i < all->n; i++) {
		const struct move *mv = all->v[i];
		struct replica_name partition = { mv->topic, mv->partition, BROKER_NONE };
		bool has_finished = mv->phase == MOVE_DONE && mv->news == MOVE_NEW_PHASE;

		if (move_is_active(mv)) {
			group_of(all, mv)->round = all->round;
		} else if (has_finished && !cluster_run_of(all->cl, partition)) {
			struct active_move_group *group = group_of(all, mv);

			group->finished = disk_bytes_plus(group->finished, mv->progress.done);
		}
	}
	for (size_t i = 0; i < all->n_groups; i++)
		if (all->groups[i].round == all->round)
			all->groups[kept++] = all->groups[i];
	all->n_groups = kept;
}

static int compare_moves(const void *a, const void *b)
{
	const struct move *x = *(struct move *const *)a, *y = *(struct move *const *)b;
	int by = strcmp(x->topic, y->topic);

	by = by ? by : ids_cmp(&x->partition, &y->partition);
	return by ? by : ids_cmp(&x->broker, &y->broker);
}

static bool has_copies(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (disks_have_futures(cl->brokers[i]->disks))
			return true;
	return topic_count(&cl->totals, PT_MOVING) > 0;
}

static void update(struct moves *all)
{
	find_moves(all);
	inflows_sample(all);
	for (size_t i = 0; i < all->n; i++) {
		copies_rate(all, all->v[i]);
		record_phase(all, all->v[i]);
	}
	mem_free(&all->sharers);
	forget_ended(all);
	add_up(all);
	follow_groups(all);
	if (!all->is_sorted && all->n > 1)
		qsort(all->v, all->n, sizeof(struct move *), compare_moves);
	all->is_sorted = true;
}

bool moves_update(struct moves *all, const struct cluster *cl, const struct changes *ch,
	mono_ms mono, wall_ms now)
{
	if (!ch || ch->bits)
		all->is_outdated = all->n > 0 || cl->zk.reassign.n > 0 || has_copies(cl);
	all->cl = cl;
	follow_clock(all, mono, now);
	if (moves_wait(all, mono) != 0)
		return false;
	all->mono = mono;
	all->now = now;
	all->round++;
	all->due = (mono_ms){ 0 };
	all->is_outdated = false;
	update(all);
	return true;
}

dur_ms moves_wait(const struct moves *all, mono_ms mono)
{
	dur_ms wait = all->is_outdated ? 0 : mono_since(all->due, mono);
	dur_ms pause = all->n > MANY_MOVES ? BUSY_GAP_MS - mono_since(mono, all->mono) : 0;

	if (!all->is_outdated && !all->due.ms)
		return -1;
	wait = wait > pause ? wait : pause;
	return wait > 0 ? wait : 0;
}

const struct move *moves_at(const struct moves *all, size_t i)
{
	return i < all->n ? all->v[i] : NULL;
}

const struct move *moves_find(const struct moves *all, const char *key)
{
	return map_find(all->by_key, key);
}

const struct move_totals *moves_totals(const struct moves *all)
{
	return &all->totals;
}
