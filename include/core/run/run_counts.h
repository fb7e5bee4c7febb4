/* SPDX-License-Identifier: Apache-2.0 */
/* How far a run's partitions are. The cluster can be ahead of the run file. Pure. */
#ifndef CORE_RUN_RUN_COUNTS_H
#define CORE_RUN_RUN_COUNTS_H

#include "core/run/run.h"

/* Divides the partitions that the run has sent, and that haven't ended. */
struct run_counts {
	size_t moving;    /* as Kafka shows it */
	size_t to_verify; /* Kafka's move has ended */
	size_t starting, cancelling, unknown;
};

enum copy_kind { COPY_BETWEEN_BROKERS, COPY_BETWEEN_DIRS, COPY_NONE };

/* Without a `cl` that is loaded, the run file decides. */
struct run_counts run_counts_of(const struct run *run, const struct cluster *cl);
/* The run has sent the partition, and only has to verify it. A cancel doesn't move it back. */
bool part_has_moved(const struct run_part *part, const struct cluster *cl);
/* What replica `i` of the target needs. */
enum copy_kind part_copy_kind(const struct run_part *part, size_t i);
size_t part_count_copies(const struct run_part *part);
/* The broker that will probably send the copies of a partition that `leader` leads now. */
int32_t run_likely_sender(const struct run *run, const struct run_part *part, int32_t leader);
bool run_has_copy(const struct run *run, enum copy_kind kind);
bool part_copy_is_complete(const struct run_part *part, size_t i, const struct cluster *cl);
/* At least part->copied, and at most part->bytes. */
int64_t part_bytes_copied(const struct run_part *part, const struct cluster *cl);

#endif
