/* SPDX-License-Identifier: Apache-2.0 */
/*
 * All settings of a topic as a broker describes them, and what a change of them would remove.
 * A round describes the topics of its wish. The overrides alone are in struct topic. Pure.
 */
#ifndef CORE_TRAFFIC_CONFIGS_H
#define CORE_TRAFFIC_CONFIGS_H

#include "base/err.h"
#include "base/mem.h"
#include "core/traffic/traffic.h"

/* ---- configs.c ---- */

struct described_topic {
	struct arena *ar;
	struct reported_config *v; /* sorted by key */
	size_t n;
	const char *failure; /* NULL: the broker has described the topic */
	const char *refusal; /* of the edits, if they were validated in the same round; else NULL */
	mono_ms seen;
	uint32_t round;
};

/* NULL: see why_undescribed. */
const struct described_topic *described_find(const struct cluster *cl, const char *topic);
const char *why_undescribed(const struct cluster *cl, const char *topic);
const struct reported_config *described_config(const struct described_topic *dt, const char *key);
/* The value if it is an override, else NULL. */
const char *described_override(const struct described_topic *dt, const char *key);
const char *config_source_name(enum config_source source); /* NULL: unknown */

/* ---- edits.c ---- */

struct config_edit {
	const char *topic, *key, *value; /* `value` NULL: remove the override */
};

/* Sorted by topic and key. The arena that made them owns all. */
struct config_edits {
	struct config_edit *v;
	size_t n;
};

/*
 * Reads Kafka's lists "a=1,b=[x,y]" and "c,d". Either may be NULL. Times and sizes with a unit
 * become numbers. The edits have no topic.
 */
bool config_edits_parse(const char *added, const char *deleted, struct arena *ar,
	struct config_edits *out, struct err *err) __attribute__((warn_unused_result));
/* The edits of the topic that has edit `at`, from there on. */
struct config_edits config_edits_from(struct config_edits all, size_t at);
/* The value after the edits of one topic. NULL: unknown or not set. */
const char *config_after(
	const struct described_topic *dt, struct config_edits edits, const char *key);
/* A broker reports "compact, delete" without the blank, and "0.50" as "0.5". Either may be NULL. */
bool config_values_same(const char *a, const char *b);
/* `value` may be NULL. */
bool config_has_word(const char *value, const char *word);
/* "7d" or "1 GiB" for a time or a size, else the value. */
const char *config_value_text(const char *key, const char *value, struct arena *ar);

/* ---- removal.c ---- */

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
	int64_t lost;   /* removed before the group has read them */
	int64_t missed; /* with auto.offset.reset=latest; includes `lost` */
	/* Partitions whose start can pass the commit, and those without a commit inside the log. */
	struct ids passed, outside;
	bool has_members;
};

/* What retention or compaction can remove from a topic by the broker's next check. */
struct removal {
	bool is_possible;    /* else all is zero */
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

#endif
