/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What does a reader get next from a partition? An offset is not a record, and no commit is not
 * "all read", so states, previews and advice all ask here. Pure.
 */
#ifndef CORE_GROUPS_NEXT_H
#define CORE_GROUPS_NEXT_H

#include "core/groups/groups.h"

/* For a command whose result depends on the consumers' isolation.level. */
#define ISOLATION_ADVICE \
	"Add --isolation-level read_uncommitted (Java's default), or --isolation-level " \
	"read_committed (librdkafka's default)."

enum commit_place { COMMIT_INSIDE, COMMIT_BELOW_START, COMMIT_BEYOND_END, COMMIT_MISSING };

enum next_kind {
	NEXT_UNKNOWN,   /* the start or the end of the log is unknown */
	NEXT_NOTHING,   /* the reader has caught up, or the log has no records */
	NEXT_RECORD,    /* the record at `offset` */
	NEXT_UNFETCHED, /* offsets are left from `offset` on, but perhaps no record */
	NEXT_HELD,      /* nothing until the transaction that is open at `offset` ends */
	NEXT_BY_POLICY  /* the reader's auto.offset.reset decides, which kafops can't see */
};

/* The counts are offsets, so they are upper limits with transactions or compaction. */
struct next_read {
	enum next_kind kind;
	enum commit_place place;
	int64_t offset;
	wall_ms timestamp;   /* of NEXT_RECORD; {0}: it has none */
	bool passes_aborted; /* a reader with read_uncommitted gets aborted records first */
	int64_t lost;        /* deleted before the reader got there, with either policy */
	/* Of NEXT_BY_POLICY: `latest`, Java's default, skips so many, and `earliest` reads them. */
	int64_t at_stake;
};

/*
 * `committed` -1: none. A preview passes the commit or the range that its change will leave.
 * `search` may be NULL, and counts only if it covers the place where the reader would start.
 */
struct next_read next_read_of(int64_t committed, struct log_range range,
	const struct record_search *search, enum isolation isolation);
/* The same for a group's partition, as the last round saw it. */
struct next_read group_next_read(const struct group_partition *pa, enum isolation isolation);
/*
 * Where the newest answer about the group puts the reader of a log with this end. That is its
 * commit. But a share group's start offset can trail by a batch that it has acknowledged, and
 * only the lag leaves that batch out.
 */
int64_t reader_position(const struct group_partition *pa, int64_t end);
/* Why that is NEXT_UNFETCHED, as a phrase. */
const char *why_unfetched(
	const struct traffic *tr, const struct group_partition *pa, enum isolation isolation);
/*
 * Kafka reports no lag for this partition of a share group, and records may follow its start
 * offset. Kafka 4.1 never reports a lag. The offset is also missing before the first
 * acknowledgement, and while the coordinator can't read the group's state.
 */
bool share_may_have_lag(const struct group_partition *pa);
/* The first such partition, if this is a share group. */
const struct group_partition *share_without_lag(const struct consumer_group *gr);
/* What the search has found for this isolation level, or how it has failed. */
enum found_kind search_outcome(const struct record_search *search, enum isolation isolation);
/* As a phrase. NULL: the kind is a result. */
const char *found_failure(enum found_kind kind);
/* kafops has tried to fetch the record. */
bool search_has_failed(
	const struct traffic *tr, const struct group_partition *pa, enum isolation isolation);
/* No retry helps: the login lacks the right, or librdkafka lacks the login. */
bool search_is_impossible(const struct traffic *tr, const struct group_partition *pa);

#endif
