/* SPDX-License-Identifier: Apache-2.0 */
/* Counts what each group misses if the first records of a topic's logs are removed. */
#include <stdlib.h>
#include <string.h>

#include "core/groups/next.h"
#include "core/groups/readers.h"
#include "core/traffic/answers.h"
#include "removal_parts.h"

enum { COMMITTING_MS = 15000 }; /* three times the default auto.commit.interval.ms */

struct loss_counter {
	const struct traffic *tr;
	const struct kept_records *kept;
	bool is_immediate; /* as in struct removal */
	struct arena *ar;
};

/* A consumer commits only every few seconds, so it has a lag even if it reads each record at once.
 */
static bool has_passed_recent_end(const struct traffic *tr, const struct group_partition *pa)
{
	for (size_t i = 0; i < pa->log->n_samples; i++) {
		const struct offset_sample *sample = &pa->log->samples[i];

		if (tr->seen.ms - sample->at.ms <= COMMITTING_MS && pa->position >= sample->offset)
			return true;
	}
	return false;
}

static bool lacks_only_new_records(const struct traffic *tr, const struct group_partition *pa)
{
	int64_t first_new = log_offset_at(pa->log, (wall_ms){ tr->begun.ms - RECENT_WRITES_MS });

	return pa->member != NO_MEMBER && first_new >= 0 && pa->position >= first_new;
}

/* Aborted records count, because Java's default isolation.level delivers them. */
static void add_loss(struct reader_loss *loss, const struct loss_counter *lc,
	const struct group_partition *pa, int64_t kept_from, bool can_skip)
{
	const struct traffic *tr = lc->tr;
	struct log_range range = pa->log->range;
	struct log_range left = { kept_from, -1, larger(range.end, kept_from) };
	struct next_read now = group_next_read(pa, READ_UNCOMMITTED);
	struct next_read then = next_read_of(pa->position, left, NULL, READ_UNCOMMITTED);
	bool has_read_all =
		now.kind == NEXT_NOTHING || (!lc->is_immediate && has_passed_recent_end(tr, pa));
	bool keeps_up = has_read_all && pa->member != NO_MEMBER;

	if (kept_from <= range.start || then.place == COMMIT_INSIDE || keeps_up)
		return;
	int64_t lost = larger(kept_from - now.offset, 0);
	int64_t missed = can_skip ? larger(left.end - now.offset, 0) : lost;

	loss->has_unread |= now.kind != NEXT_NOTHING && missed > 0;
	loss->may_keep_up &= !lc->is_immediate && lacks_only_new_records(tr, pa);
	loss->lost = disk_bytes_plus(loss->lost, lost);
	loss->missed = disk_bytes_plus(loss->missed, missed);
	if (lost > 0)
		ids_push(&loss->losing, pa->log->partition);
	if (can_skip)
		ids_push(now.place == COMMIT_INSIDE ? &loss->passed : &loss->outside,
			pa->log->partition);
}

static void move_to_arena(struct ids *ids, struct arena *ar)
{
	struct ids own = *ids;
	size_t size = own.n * sizeof(*own.v);

	if (size > 0)
		ids->v = memcpy(arena_alloc(ar, size), own.v, size);
	ids_fini(&own);
}

static struct reader_loss loss_of(const struct loss_counter *lc, const struct consumer_group *gr)
{
	const struct topic *tp = lc->kept->tp;
	struct arena *ar = lc->ar;
	struct reader_loss loss = { .group = arena_strdup(ar, gr->name),
		.has_members = gr->n_members > 0,
		.may_keep_up = true };
	/* The broker moves a share group to the start of the log. */
	bool can_skip = lc->kept->moves_start && gr->type != GROUP_SHARE;
	const struct group_partition *pa;

	for (size_t at = 0;
		(pa = group_next(gr, (struct topic_filter){ .name = tp->name }, &at));) {
		const struct partition *pt = topic_partition_find(tp, pa->log->partition);

		if (pt)
			add_loss(&loss, lc, pa, lc->kept->from[pt - tp->parts], can_skip);
	}
	move_to_arena(&loss.losing, ar);
	move_to_arena(&loss.passed, ar);
	move_to_arena(&loss.outside, ar);
	return loss;
}

static int loss_cmp(const void *a, const void *b)
{
	const struct reader_loss *x = a, *y = b;

	if (x->lost != y->lost)
		return x->lost > y->lost ? -1 : 1;
	if (x->missed != y->missed)
		return x->missed > y->missed ? -1 : 1;
	return strcmp(x->group, y->group);
}

void removal_add_readers(struct removal *out, const struct traffic *tr,
	const struct topic_reader *readers, const struct kept_records *kept, struct arena *ar)
{
	const struct loss_counter lc = {
		.tr = tr, .kept = kept, .is_immediate = out->is_immediate, .ar = ar
	};
	size_t n = 0;

	for (const struct topic_reader *reader = readers; reader; reader = reader->next)
		n++;
	out->readers = arena_alloc(ar, (n + 1) * sizeof(*out->readers));
	for (const struct topic_reader *reader = readers; reader; reader = reader->next) {
		struct reader_loss loss = loss_of(&lc, reader->group);

		if (loss.missed > 0 || loss.passed.n > 0)
			out->readers[out->n_affected++] = loss;
		out->n_readers += loss.missed > 0;
	}
	qsort(out->readers, out->n_affected, sizeof(*out->readers), loss_cmp);
}
