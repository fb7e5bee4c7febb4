/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A need says which facts a view, a command or a run reads, about what, and how fresh they must be.
 * Needs only add up. The session serves all that are declared, and queries a shared fact once.
 *
 * To add a kind of fact, give it a bit, and look for that bit where its request is made. Pure.
 */
#ifndef CORE_NEEDS_NEED_H
#define CORE_NEEDS_NEED_H

#include "core/cluster/polls.h"

enum {
	/* About the groups. Each includes NEED_LAG, but only that bit excludes narrow rounds. */
	NEED_LAG = 1 << 0,          /* members, commits, and the ends of their logs */
	NEED_AGES = 1 << 1,         /* of unread records, and the retention of their topics */
	NEED_PAST = 1 << 2,         /* the tail of OFFSETS_TOPIC */
	NEED_SUSPECT_PAST = 1 << 3, /* that tail, if the group has lag and makes no progress */
	NEED_STANDSTILLS = 1 << 4,  /* the next record of each partition that stands still */
	NEED_NEXT_RECORDS =
		1 << 5, /* of each partition with lag; in a forecast, if it is at risk */
	NEED_SKIPPED_RECORDS = 1 << 6, /* the next records in each round, without a limit */
	NEED_NEXT_DELETION = 1 << 7,   /* what retention deletes next, for `group` and `topics` */
	NEEDS_OF_GROUPS = (1 << 8) - 1,

	NEED_GROUP_NAMES = 1 << 8,
	NEED_VISIBILITY = 1 << 9, /* whether the login still sees all groups and topics */

	/* Surveys of `topic_pattern`. A round makes only the first that is needed. */
	NEED_OFFLINE_LOGS = 1 << 10,
	NEED_TRANSACTIONS = 1 << 11,
	NEEDS_OF_SURVEYS = NEED_OFFLINE_LOGS | NEED_TRANSACTIONS,
	NEEDS_OF_FULL_ROUNDS = (1 << 12) - 1,

	/* Short rounds, which leave the groups as they are, serve these too. */
	NEED_OFFSETS = 1 << 12,        /* the start and end of each partition of `topics` */
	NEED_TOPIC_SETTINGS = 1 << 13, /* of `topics`, with defaults and sources */
	NEED_RATES = 1 << 14,          /* new sizes, and the offsets of all logs that grow */
	NEED_FORECAST = 1 << 15,       /* of `edits` or `topics`; a removal needs a full round */
	NEED_VALIDATION = 1 << 16,     /* Kafka checks `edits`; only with --operate */
	NEED_NEWCOMERS = 1 << 20,      /* the offsets that show what `newcomers` would delete */
	NEED_NEWEST_RECORDS = 1 << 18, /* of `topics`, until `deadline`; with NEED_OFFSETS */
	NEED_FILLING = 1 << 21,     /* what expires soon in the log dirs that are short of room */
	NEED_ACTIVITY = 1 << 22,    /* of `topics`, or else of all: see core/rounds/activity.h */
	NEED_STABLE_ENDS = 1 << 23, /* of `topics`, read after their ends; with NEED_OFFSETS */
	/* These two only say what a narrow round (core/rounds/narrow.h) must not leave out. */
	NEED_SIZES = 1 << 17,       /* of `topics` and `brokers`; limits NEED_RATES to these */
	NEED_CURRENT_LAG = 1 << 19, /* of the readers of `topics` */
	NEEDS_OF_ROUNDS = (1 << 24) - 1,

	/* About `topics`. Watches and polls serve these at their own pace. */
	NEED_PARTITIONS = 1 << 24, /* leaders and ISRs, before those of other topics */
	NEED_OVERRIDES = 1 << 25,  /* the config in struct topic */

	/* With NEED_LAG: each full round also reads the groups that commit to ZooKeeper. */
	NEED_ZOOKEEPER_GROUPS = 1 << 27,

	NEED_RECENT = 1 << 28 /* all partitions, often enough for EVIDENCE_RECENT */
};

/* For `every`. */
enum {
	TRAFFIC_RESETTING_MS = 1000, /* so that the check sees an offset that moves meanwhile */
	TRAFFIC_CONFIRMING_MS = 3000,
	TRAFFIC_ON_VIEW_MS = 10000,
	TRAFFIC_OFF_VIEW_MS = 60000
};

struct config_edit {
	const char *topic, *key, *value; /* `value` NULL: remove the override */
};

/* Sorted by topic and key. The arena that made them owns all. */
struct config_edits {
	struct config_edit *v;
	size_t n;
};

/* Any member may be left out. */
struct need {
	unsigned facts; /* NEED_* */
	unsigned asks;  /* ASK_*: these polls are sent more often */

	dur_ms every;   /* between two rounds; 0: only in rounds that begin for another reason */
	bool is_urgent; /* its polls have the highest pace, even in the background */
	mono_ms sizes_from;    /* log dirs that were requested earlier are due at once */
	mono_ms settings_from; /* the same for the brokers' settings */
	mono_ms metadata_from; /* the same for all partitions, for evidence_since */
	mono_ms deadline;      /* of the searches for NEED_NEWEST_RECORDS */

	const char *group, *group_pattern; /* with neither: all groups */
	const char *const *topics;
	size_t n_topics;
	const int32_t *brokers;
	size_t n_brokers;
	const char *topic_pattern;  /* NULL: all topics */
	wall_ms time;               /* find its offset, for `group` and `topics` */
	struct config_edits edits;  /* that aren't sent yet */
	struct poll_subjects marks; /* partitions to check for signs of a recreated topic */
	/* Partitions, each with a broker that will get a replica or become the leader. */
	struct poll_subjects newcomers;

	/* need_add compiles the patterns. */
	struct pattern *matches_group, *matches_topic;
};

/* All zero: empty. */
struct need_list {
	struct need *v;
	size_t n, cap;
	struct arena *ar;
	uint64_t digest; /* equal for equal lists */
};

/* Copies all that `need` points to. Sorts the topics, and drops those that repeat. */
void need_add(struct need_list *list, struct need need);
void need_list_fini(struct need_list *list);

/* Advances *at, from 0, to the next need with one of these facts. NULL: there is none. */
const struct need *need_next(const struct need_list *list, unsigned facts, size_t *at);
bool needs_have(const struct need_list *list, unsigned facts);
bool need_has_group(const struct need *need, const char *group);
/* The facts that are needed about this group. */
unsigned needs_of_group(const struct need_list *list, const char *group);
/* A need has the exact name of this group, which then comes first in each limit. */
bool needs_name_group(const struct need_list *list, const char *group);
/* The shortest `every` of the needs with one of these facts; 0: none has one. */
dur_ms needs_every(const struct need_list *list, unsigned facts);
/* `added` needs one of these facts about a topic for which `served` needs none. */
bool needs_add_topic(const struct need_list *added, const struct need_list *served, unsigned facts);
/* `added` follows a group, a survey or settings that `served` lacks, so a round is due at once. */
bool needs_are_new(const struct need_list *added, const struct need_list *served);

/* The needs of any number of owners. All zero: empty. */
struct declarations {
	struct declaration {
		const void *owner; /* only to compare */
		struct need_list needs;
	} *v;
	size_t n, cap;
	struct need_list merged; /* borrows from `v`; the need with the fewest topics is first */
};

/* Replaces the owner's needs, and leaves `needs` empty. False: they are the same as before. */
bool declarations_take(struct declarations *all, const void *owner, struct need_list *needs);
/* Empty if the owner needs nothing. */
const struct need_list *declarations_of(const struct declarations *all, const void *owner);
void declarations_fini(struct declarations *all);

#endif
