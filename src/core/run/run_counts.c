/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the partitions of a run with the cluster, to count them and their bytes. */
#include "core/run/run_counts.h"

#include "base/str.h"
#include "core/cluster/freshness.h"
#include "core/run/part.h"
#include "core/run/small.h"

enum copy_kind part_copy_kind(const struct run_part *part, size_t i)
{
	const struct plan_entry *from = &part->original;
	const char *dir = plan_dir(&part->target, i);
	int32_t id = part->target.replicas[i];

	if (!plan_entry_has(from, id))
		return COPY_BETWEEN_BROKERS;
	return dir && !str_same(plan_dir_on(from, id), dir) ? COPY_BETWEEN_DIRS : COPY_NONE;
}

size_t part_count_copies(const struct run_part *part)
{
	size_t n = 0;

	for (size_t i = 0; i < part->target.n_replicas; i++)
		n += part_copy_kind(part, i) != COPY_NONE;
	return n;
}

int32_t run_likely_sender(const struct run *run, const struct run_part *part, int32_t leader)
{
	const struct plan_entry *original = &part->original;
	int32_t first = part->target.replicas[0];

	if (run->settings.no_elect || run->settings.no_wait || !plan_entry_has(original, first))
		return leader;
	if (first == original->replicas[0] || copies_are_small(part->bytes, run_throttle_now(run)))
		return leader;
	return first;
}

bool run_has_copy(const struct run *run, enum copy_kind kind)
{
	for (size_t at = 0; at < run->n_parts; at++)
		for (size_t i = 0; i < run->parts[at].target.n_replicas; i++)
			if (part_copy_kind(&run->parts[at], i) == kind)
				return true;
	return false;
}

bool part_copy_is_complete(const struct run_part *part, size_t i, const struct cluster *cl)
{
	int32_t id = part->target.replicas[i];
	const struct partition *pt;

	if (part->state == PART_WAITING || part->state == PART_DONE)
		return part->state == PART_DONE;
	if (part_copy_kind(part, i) == COPY_BETWEEN_DIRS)
		return str_same(part_logs(cl, &part->target, id).dir, plan_dir(&part->target, i));
	pt = part_lookup(cl, &part->target);
	return part->has_arrived ||
		(pt && (part_is_at(pt, &part->target) || ids_has(pt->isr, pt->n_isr, id)));
}

static int64_t reported_bytes(const struct run_part *part, const struct cluster *cl)
{
	int64_t bytes = 0, n = (int64_t)part_count_copies(part), n_complete = 0;

	for (size_t i = 0; i < part->target.n_replicas; i++) {
		enum copy_kind kind = part_copy_kind(part, i);
		struct replica_logs logs = part_logs(cl, &part->target, part->target.replicas[i]);
		const struct disk_replica *re =
			kind == COPY_BETWEEN_DIRS ? logs.future : logs.current;

		if (kind == COPY_NONE)
			continue;
		if (part_copy_is_complete(part, i, cl))
			n_complete++;
		else if (re && re->size_bytes > 0)
			bytes +=
				re->size_bytes < part->bytes / n ? re->size_bytes : part->bytes / n;
	}
	return n_complete == n ? part->bytes : bytes + part->bytes / n * n_complete;
}

int64_t part_bytes_copied(const struct run_part *part, const struct cluster *cl)
{
	int64_t bytes;

	if (part->bytes <= 0 || part->state == PART_WAITING)
		return 0;
	if (part->state == PART_DONE || part->copied >= part->bytes)
		return part->bytes;
	bytes = part->state < PART_DONE ? reported_bytes(part, cl) : 0;
	return bytes > part->copied ? bytes : part->copied;
}

static size_t *counter_of(
	struct run_counts *counts, const struct run_part *part, const struct cluster *cl)
{
	const struct partition *pt = cl && cluster_was_read(cl) && cluster_shows_moves(cl)
		? part_lookup(cl, &part->target)
		: NULL;
	bool awaits_dir = false;

	if (!pt)
		return part->state == PART_UNKNOWN ? &counts->unknown : &counts->moving;
	if (partition_is_moving(pt))
		return &counts->moving;
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		const char *dir = plan_dir(&part->target, i);
		struct replica_logs logs = part_logs(cl, &part->target, part->target.replicas[i]);

		if (logs.future || (!logs.dir && part_copy_kind(part, i) == COPY_BETWEEN_DIRS))
			return &counts->moving;
		awaits_dir |= dir && logs.dir && !str_same(dir, logs.dir);
	}
	if (part->is_cancelling)
		return &counts->cancelling;
	if (part_is_at(pt, &part->target))
		return awaits_dir ? &counts->starting : &counts->to_verify;
	if (part->state == PART_UNKNOWN)
		return &counts->unknown;
	return part->state == PART_SUBMITTED ? &counts->starting : &counts->to_verify;
}

bool part_has_moved(const struct run_part *part, const struct cluster *cl)
{
	struct run_counts counts = { 0 };

	if (part->state == PART_WAITING || part->state >= PART_DONE)
		return false;
	return counter_of(&counts, part, cl) == &counts.to_verify &&
		part_is_at(part_lookup(cl, &part->target), &part->target);
}

struct run_counts run_counts_of(const struct run *run, const struct cluster *cl)
{
	struct run_counts counts = { 0 };

	for (size_t i = 0; !run->ended_at.ms && i < run->n_parts; i++)
		if (run->parts[i].state != PART_WAITING && run->parts[i].state < PART_DONE)
			++*counter_of(&counts, &run->parts[i], cl);
	return counts;
}
