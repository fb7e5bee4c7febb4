/* SPDX-License-Identifier: Apache-2.0 */
/* Learns from a tail of OFFSETS_TOPIC what a group did before kafops looked. */
#include "base/map.h"
#include "base/mem.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

enum { HOUR_MS = 3600000, BATCH_MS = 100, LEAST_PAUSE_MS = 20000, SHORT_PAUSE_MS = 600000 };

/* One group, while its records are read. */
struct past_reading {
	struct consumer_group *gr;
	struct last_commit {
		int64_t offset;
		wall_ms at, first; /* the last and the first commit of this offset */
		bool has_earlier;  /* with another offset */
	} *last;                   /* by the group's partitions */
	struct commit_gaps gaps;
	wall_ms batch;    /* of the last commit */
	dur_ms batch_gap; /* the shortest of its partitions, because quiet ones may be left out */
	wall_ms progress; /* the last commit that raised an offset */
	bool was_empty;   /* since then */
	wall_ms emptied;  /* when the last member last left */
	dur_ms pauses[2]; /* the last times without members between two such commits */
};

static void end_batch(struct past_reading *re)
{
	if (re->batch_gap > 0)
		gaps_add(&re->gaps, re->batch_gap);
	re->batch_gap = -1;
}

/*
 * Only a classic group records that its last member has left. In a newer type, a long pause may be
 * a quiet topic, and must not delay an alarm.
 */
static void take_progress(struct past_reading *re, wall_ms at)
{
	dur_ms pause = at.ms - re->progress.ms;
	bool had_no_members = re->gr->type == GROUP_SIMPLE || pause <= SHORT_PAUSE_MS;

	if (re->gr->type == GROUP_CLASSIC)
		had_no_members = re->was_empty;
	if (re->progress.ms && pause >= LEAST_PAUSE_MS && had_no_members) {
		re->pauses[0] = re->pauses[1];
		re->pauses[1] = pause;
	}
	re->progress = at;
	re->was_empty = re->gr->past.emptied.ms != 0;
}

/* 0: the last two pauses differ too much. */
static dur_ms regular_pause(const struct past_reading *re)
{
	dur_ms longer = larger(re->pauses[0], re->pauses[1]);
	dur_ms shorter = dur_sooner(re->pauses[0], re->pauses[1]);

	return longer - shorter <= longer / 4 ? longer : 0;
}

static void take_commit(struct past_reading *re, const struct past_record *record)
{
	const struct group_partition *pa =
		group_partition_find(re->gr, record->topic, record->partition);

	if (record->at.ms - re->batch.ms > BATCH_MS) {
		end_batch(re);
		re->batch = record->at;
	}
	re->gr->committed = wall_latest(re->gr->committed, record->at);
	if (!pa)
		return;
	struct last_commit *last = &re->last[pa - re->gr->parts];
	bool spans_restart = last->at.ms <= re->emptied.ms && !re->gr->past.emptied.ms;

	if (last->at.ms && !spans_restart)
		re->batch_gap = dur_sooner(re->batch_gap, larger(record->at.ms - last->at.ms, 1));
	if (!last->at.ms || last->offset < record->offset)
		take_progress(re, record->at);
	if (!last->at.ms || last->offset != record->offset)
		*last = (struct last_commit){ record->offset, .first = record->at,
			.has_earlier = last->at.ms != 0 };
	last->at = record->at;
}

static void take_rebalance(struct past_reading *re, const struct past_record *record)
{
	struct group_past *past = &re->gr->past;

	re->was_empty |= record->n_members == 0;
	past->emptied = record->n_members == 0 ? record->at : (wall_ms){ 0 };
	re->emptied = wall_latest(re->emptied, past->emptied);
	if (record->at.ms - past->rebalanced.ms > CALM_MS)
		past->restless = record->at;
	past->rebalanced = record->at;
	past->n_rebalances += past->read.ms - record->at.ms < HOUR_MS;
}

/* A partition without a commit in the tail hasn't moved since the tail's start. */
static void end_reading(struct past_reading *re)
{
	struct consumer_group *gr = re->gr;

	end_batch(re);
	gr->past.pause = regular_pause(re);
	gr->past.interval = gaps_interval(&re->gaps);
	/* A job may commit only once per run. A service that was stopped twice keeps its pace. */
	if (gr->type == GROUP_CLASSIC && (re->gaps.n_long == 0 || gaps_pace(&re->gaps) == 0))
		gr->past.interval = larger(gr->past.interval, gr->past.pause);
	if (gr->past.interval > 0)
		gr->gaps = (struct commit_gaps){ 0 };
	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];
		const struct last_commit *last = &re->last[i];

		if (pa->is_move_exact)
			continue;
		pa->moved = last->at.ms ? last->first : gr->past.from;
		pa->is_move_exact = last->has_earlier;
	}
}

static void reading_free(void *p)
{
	struct past_reading *re = p;

	mem_free(&re->last);
	mem_free(&re);
}

void past_take(struct traffic *tr, const struct past_tail *tail, wall_ms now)
{
	struct map *readings = map_new();
	void *value;

	for (uint32_t i = 0; i < tail->n_groups; i++) {
		struct past_reading re = { map_find(tr->by_name, tail->groups[i]),
			.batch_gap = -1 };

		if (!re.gr || map_find(readings, re.gr->name))
			continue;
		re.gr->past = (struct group_past){ .read = now };
		if (tail->from.ms > 0 && tail->from.ms <= now.ms)
			re.gr->past.from = tail->from;
		re.last = mem_array(re.gr->n_parts + 1, sizeof(*re.last));
		map_set(readings, re.gr->name, mem_dup(&re, sizeof(re)));
	}
	for (uint32_t i = 0; i < tail->n_records; i++) {
		struct past_record record = tail->records[i];
		struct past_reading *re = map_find(readings, record.group);

		if (record.at.ms > now.ms) /* the broker's clock is ahead */
			record.at = now;
		if (re && record.topic)
			take_commit(re, &record);
		else if (re)
			take_rebalance(re, &record);
	}
	for (struct map_iter it = map_iter(readings); map_next(&it, NULL, &value);)
		end_reading(value);
	map_free(&readings, reading_free);
}
