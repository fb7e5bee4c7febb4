/* SPDX-License-Identifier: Apache-2.0 */
/* The forecast of what a change of configs removes, and which readers lose it. Pure. */
#ifndef CORE_REMOVAL_REMOVAL_H
#define CORE_REMOVAL_REMOVAL_H

#include "core/configs/configs.h"
#include "core/configs/retention.h"
#include "core/groups/groups.h"

struct topic_reader;

/* What keeps Kafka from deleting the records of a partition that are past a limit. */
enum retention_blocker {
	RETENTION_FUTURE_RECORD,
	RETENTION_UNDATED,
	RETENTION_DIR_MOVE,
	RETENTION_OVERDUE,
	RETENTION_BROKER_DOWN,
	RETENTION_UNDER_MIN,
	RETENTION_BLOCKERS
};

/* What a removal costs one group, at most. */
struct reader_loss {
	const char *group;
	int64_t lost;      /* removed before the group has read them */
	int64_t missed;    /* with auto.offset.reset=latest; includes `lost` */
	struct ids losing; /* the partitions in which it loses records, sorted */
	/* Partitions whose start can pass the commit, and those without a commit inside the log. */
	struct ids passed, outside;
	bool has_members;
	bool has_unread;  /* else it can miss only records that aren't written yet */
	bool may_keep_up; /* it runs, and only new records are unread; its next commit will tell */
};

/* What retention or compaction can remove from a topic by the broker's next check. */
struct removal {
	bool is_possible;    /* else all is zero */
	bool is_immediate;   /* a cut (cut.h), which leaves a reader no time; it has only readers */
	const char *why_all; /* "compaction", if only "up to all" is known; else NULL */
	const char *failure; /* why `records` is unknown; NULL: it is known */
	int64_t records;     /* at most, including those that are written until the check */
	/* If all records have the same size. The bytes are of all replicas; -1: unknown. */
	int64_t likely_records, bytes;
	int64_t present; /* records */
	/* The size of all replicas at the present rates. -1: unknown. */
	int64_t peak;
	size_t n_open; /* partitions with writes that may have only their active segment */
	bool is_by_size;
	dur_ms within;
	size_t n_partial; /* partitions in which less than a segment is past the limit */
	size_t n_blocked[RETENTION_BLOCKERS]; /* partitions */
	bool may_move_dirs;                   /* a broker of the topic has several log dirs */
	struct reader_loss *readers;          /* the most lost records first */
	size_t n_readers;
	size_t n_affected; /* more readers follow: they miss nothing, but their commit leaves the
			      log */
};

/* Call it when a round with these edits of one topic has ended. The arena owns the result. */
struct removal removal_of(const struct cluster *cl, struct config_edits edits,
	const struct topic_reader *readers, struct arena *ar);
/* This edit alone is of a kind that can remove records. */
bool edit_may_remove(const char *key);

/* What other limits would remove from the records that one partition has now. */
struct log_removal {
	int64_t records; /* -1: unknown, but possibly some. By size, it assumes equal records */
	int64_t present;
	int64_t bytes; /* above the limit, if the size decides; else 0 */
	bool is_by_size;
	const char *failure; /* why `records` is unknown */
};

/* Needs the log's range, and query_expiry for a limit in time. */
struct log_removal log_removal_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct retention_limits limits);
/* "5 of 600 records", or "ALL 600 records". */
const char *removal_share_text(int64_t n, int64_t present, struct arena *ar);

/* ---- for the rounds ---- */

struct next_step;

void query_removal(struct next_step *ns, const struct need *need);
void query_expiry(struct next_step *ns, const struct topic *tp, int32_t partition, dur_ms limit);
void query_first_records(struct next_step *ns, const struct need *need);

/* What the edits of one topic can remove, kept for a group's next partition. */
struct removal_reach {
	const struct config_edit *edit; /* the topic's first; NULL: nothing is known yet */
	bool is_possible, takes_new_records;
	int64_t cutoff;
};

/* The edits may remove a record that this reader hasn't read. `reach` is valid during one step. */
bool removal_may_reach(const struct next_step *ns, struct config_edits all,
	const struct group_partition *pa, struct removal_reach *reach);

#endif
