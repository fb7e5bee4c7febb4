/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/problems/problems share, and nobody else.
 *
 * The kinds are looked for in groups (enum problem_group): a group is looked through as a whole when something changed that
 * it depends on, and calls problems_see for each finding. What was found before and isn't any more is over.
 * core/problems/problems.c keeps what is found by its key, counts answers and lets it ripen; core/problems/problems_list.c makes problems of it.
 */
#ifndef CORE_PROBLEMS_PROBLEMS_PARTS_H
#define CORE_PROBLEMS_PROBLEMS_PARTS_H

#include "core/problems/problems.h"

struct arena;
struct strbuf;

enum problem_group {
	GROUP_REASSIGN,  /* /admin/reassign_partitions */
	GROUP_CLUSTER,   /* elections, the brokers' cluster and controller */
	GROUP_TOPICS,    /* topic by topic */
	GROUP_MOVES,     /* the controller's list of moves */
	GROUP_NAMES,     /* markers and topics that only one side has */
	GROUP_FLAPS,
	GROUP_DISKS,
	GROUP_THROTTLES,
	GROUP_CONFIGS,   /* values that Kafka can't read */
	PROBLEM_GROUPS
};

/*
 * What to do about a finding. Placeholders are filled in: {topic}, {partition}, {broker}, {place} (a log dir, a znode, a setting),
 * {n} (findings), {plan} (see sighting; {data}: the same as one value), {kafka} and {zk-shell} (where the tools connect to). What several findings don't share, and names that
 * a shell would take for something else, are a word in capitals.
 */
struct problem_advice {
	const char *next, *mends;
	const char *command;   /* a command a line; NULL: none. With {plan} one for all findings, else one for each */
	bool moves_controller; /* the console offers to move the controller */
	bool needs_2_6;        /* the command needs the tools of Kafka 2.6 */
};
/* The first line of commands with a plan: for PLANS_MAX partitions at once. The file has a name that is hardly another plan's: it is overwritten. */
enum { PLANS_MAX = 40 };
#define REASSIGN_COMMAND "kafka-reassign-partitions --bootstrap-server {kafka}"
#define PLAN_COMMAND "echo '{\"version\":1,\"partitions\":[{plan}]}' >kafops-plan.json\n" REASSIGN_COMMAND " --reassignment-json-file kafops-plan.json"

#define WITHOUT_ELECTIONS "When a broker fails, its partitions get no new leader. No topic is created, moved or deleted."

/* Which findings of a kind with the same advice are one problem. */
enum problem_join { JOIN_ALL, JOIN_BROKER, JOIN_NONE };

/* The texts of a kind, and for how long a finding is held back. */
struct problem_rule {
	const char *name, *names; /* of one and of several */
	enum problem_group group;
	enum problem_join join;
	bool is_poison;
	dur_ms hold;         /* at least so long after it was found */
	int32_t answers;     /* and in so many answers of a broker in a row; 0: it doesn't come from a broker */
	bool by_controller;  /* restarts when the controller changes */
	uint64_t causes;     /* 1 << kind: what it causes is a part of it */
	const char *many;    /* what is wrong, of several; {n} is their number */
	struct problem_advice advice;
};
extern const struct problem_rule problem_rules[PROBLEM_KINDS];

/* One finding. Everything is borrowed. */
struct sighting {
	enum problem_kind kind;
	const char *topic;   /* NULL: none */
	int32_t partition;   /* -1: none */
	int32_t broker;      /* BROKER_NONE: none */
	const char *place;   /* a log dir, a znode; NULL: none */
	const char *key;     /* what else distinguishes it from others; NULL: nothing */
	wall_ms since;       /* {0}: since it was found */
	bool since_exact;
	mono_ms answer;      /* of the answer that has it; another one is counted again */
	int32_t answers;     /* how many had it in a row, where the model counts them; 0: counted here */
	dur_ms hold;         /* 0: as the rule says */
	bool is_recent;      /* its node was just written, so it isn't suspected before its hold time is over */
	bool is_certain;     /* routine work can't explain it, so it has no hold time */
	bool is_harmless;    /* not critical, though its kind is */
	const struct problem_advice *advice; /* static; NULL: as the rule has it. Those with the same `mends` are joined */
	const char *plan;    /* for the command: entries of a reassignment, as problems_plan writes them, or the data of a node; NULL: none */
};
/* The kind, and then any members but partition and broker: SIGHTING(PROBLEM_CLOCK, .place = "this host"). */
#define SIGHTING(...) (struct sighting){ .partition = -1, .broker = BROKER_NONE, .kind = __VA_ARGS__ }

/* One finding as it is kept (core/problems/problems.c). Ripe ones are listed. */
struct found {
	enum problem_kind kind;
	char *key;             /* of this finding alone */
	char *subject, *what;
	char *topic, *place;   /* NULL: none */
	int32_t partition, broker;
	bool is_poison;
	const struct problem_advice *advice;
	char *plan;            /* NULL: none */
	wall_ms since;
	bool since_exact;
	mono_ms first;         /* when it was found, or restarted */
	mono_ms answer;        /* the last that had it */
	int32_t answers;
	dur_ms hold;
	bool is_ripe;
	bool may_be_old;       /* found by the first look at fresh data */
	bool is_listed;        /* was in a problem */
	bool is_seen;          /* in the look that goes on */
};

/* Findings as problems (core/problems/problems_list.c). */
struct problem_list {
	struct problem *v;
	size_t n, cap;
	struct map *by_key;    /* of a problem or a part of one -> its index + 1 */
	struct arena *text;
	char *kafka, *zk_shell;   /* how commands reach the cluster */
};
void problem_list_init(struct problem_list *tl);
void problem_list_fini(struct problem_list *tl);
/* From those found (key -> struct found). */
void problem_list_make(struct problem_list *tl, const struct map *found);
/* Where the tools connect to. True: it changed. */
bool problem_list_connect(struct problem_list *tl, const struct cluster *cl);

/* Found once more, or for the first time. `fmt`: what is wrong, one sentence. */
void problems_see(struct problems *tr, const struct sighting *si, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* What was found of this kind and is still held back restarts: things are moving. */
void problems_restart(struct problems *tr, enum problem_kind kind);

/* Elections as they are noticed: how often the epoch rose, and when. */
enum { STORM_RISES = 8 };
struct storm {
	mono_ms rises[STORM_RISES]; /* newest first; {0} none */
	wall_ms begun;        /* {0}: there is none */
};
void storm_add_rises(struct storm *st, int64_t n, mono_ms mono);
/* Begins or ends the storm. */
void storm_update(struct storm *st, mono_ms mono, wall_ms now);
/* When it will be over, if nothing happens; {0}: there is none. */
mono_ms storm_end(const struct storm *st);

/* The replicas that have left an ISR lately. */
struct flaps {
	struct map *replicas;
	mono_ms swept;
	bool has_news;
};
void flaps_take(struct flaps *flaps, const struct cluster *cl, const struct transition *tr, mono_ms now);
/* Forgets the replicas that are stable again. True: scan_flaps has another result now. */
bool flaps_update(struct flaps *flaps, const struct cluster *cl, mono_ms now);
/* Until the next flaps_update is due; -1: never. */
dur_ms flaps_wait(const struct flaps *flaps, mono_ms now);
void flaps_clear(struct flaps *flaps);

/* What a look has to go by. */
struct problem_scan {
	struct problems *tr;
	const struct cluster *cl;
	wall_ms now;
	const struct storm *storm;
	size_t *n_idle;       /* entries of /admin/reassign_partitions that nothing ran at the last look */
	const struct flaps *flaps;
	mono_ms mono;
};
void scan_flaps(const struct problem_scan *scan);
void scan_reassign(const struct problem_scan *scan);
void scan_cluster(const struct problem_scan *scan);
void scan_next_election(const struct problem_scan *scan); /* a part of scan_cluster */
void scan_elections(const struct problem_scan *scan); /* a part of scan_topics */
void scan_epoch(const struct problem_scan *scan);     /* a part of scan_topics */
void scan_configs(const struct problem_scan *scan);
void scan_controller(const struct problem_scan *scan); /* a part of scan_cluster */
void scan_topics(const struct problem_scan *scan);
void scan_moves(const struct problem_scan *scan);
void scan_names(const struct problem_scan *scan);
void scan_disks(const struct problem_scan *scan);
void scan_lost(const struct problem_scan *scan);       /* a part of scan_disks */
void scan_throttles(const struct problem_scan *scan);

/* kafops saw the topic, its marker and the end of its deletion. A later topic may have the name. */
bool problems_was_deleted(const struct cluster *cl, const char *topic);
/* The topic's node was written after its creation, so a move can have left an orphan. */
bool problems_may_have_moved(const struct topic *tp);
/* The size of the largest assigned replica; -1: unknown. */
int64_t problems_assigned_bytes(const struct cluster *cl, const struct topic *tp, const struct partition *pt);

/* ZooKeeper says it, over the connection of now. */
bool problems_zk_says(const struct cluster *cl, const struct fact *fact);
/* The same, or without ZooKeeper: the brokers report it. */
bool problems_owner_says(const struct cluster *cl, const struct fact *fact);
/* The broker was registered within the last minute: what it says may be older than its start. */
bool problems_just_started(const struct problem_scan *scan, int32_t broker);
/* Adds the entry that moves a partition to these replicas. False: the name can't stand in a command. */
bool problems_plan(struct strbuf *out, const char *topic, int32_t partition, const int32_t *replicas, size_t n);
/* "[1,2,3]"; cut where it doesn't fit. */
enum { IDS_TEXT_MAX = 128 };
char *problems_ids(char out[IDS_TEXT_MAX], const int32_t *v, size_t n);

#endif
