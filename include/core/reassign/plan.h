/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A plan lists the target replicas. It holds no pointer into the cluster, so it outlives every
 * change there, and it may be wrong: plan_check.h finds out. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_H
#define CORE_REASSIGN_PLAN_H

#include "core/cluster/severity.h"
#include "core/cluster/types/ids.h"

/* One partition. The plan owns all that an entry points to, and never changes or frees it before
 * plan_free. So a copy of an entry stays valid. */
struct plan_entry {
	const char *topic;
	const int32_t *replicas; /* the first is the preferred leader */
	const char *const *dirs; /* one per replica, NULL for "any"; NULL if all are "any" */
	const int32_t *from;     /* the replicas when the plan was made; NULL if unknown */
	int32_t partition;
	uint16_t n_replicas, n_from;
	uint32_t line, column : 31; /* in the file, from 1; 0 if the entry isn't from a file */
	bool is_by_hand : 1;        /* no goal has chosen its brokers. No file stores this */
};

struct plan_finding {
	enum severity severity;
	const char *kind;          /* for scripts: "duplicate-replica" */
	const char *topic;         /* NULL: none */
	int32_t partition, broker; /* -1: none */
	uint32_t line, column;     /* 0: none */
	const char *text;  /* sentences: what, why, what to do. Without partition and position */
	const char *brief; /* a few words for a row of the form: "broker 2 twice"; may be NULL */
	size_t n_staying;  /* replicas that a drain leaves on `broker`, as the text explains */
	const char *run;   /* the id of a run that the plan would undo; NULL: none */
	const char *accepted_as; /* the name that --accept must match; NULL: none */
};

/* What a plan is for. Files store only the text, and plan_goal_read derives the rest from it. */
struct plan_goal {
	const char *text;      /* "drain 8 --to 11 and --demote 3"; NULL: no goal */
	const char *title;     /* the text up to its first option: "drain 8" */
	const char *later;     /* the text after the first goal: "demote 3"; NULL: none */
	const char *selection; /* that the text only counts: "3 replicas"; NULL: none */
	bool has_options;      /* the title is followed by more than such a selection */
	bool is_undo;          /* of a run */

	const struct goal *v; /* none for an undo, or for a text that kafops didn't write */
	size_t n;
	const struct goal *only;    /* whose limits apply; NULL: several goals, or none */
	const struct goal *emptier; /* the first that empties a whole log dir; NULL: none */
	struct ids drained, demoted, targets;
	bool chooses_brokers; /* the operator didn't name the targets */
	bool sets_leaders;    /* so one broker may get many leaders on purpose */
};

struct plan {
	struct plan_entry *v; /* sorted by topic and partition, each partition once */
	size_t n, cap;
	struct plan_goal goal;
	int64_t throttle, dir_throttle; /* saved with the plan, in bytes per second; 0: none */
	/* What only the file's reader or the goal can find. The check reports these, too. */
	struct plan_finding *findings;
	size_t n_findings, cap_findings;
	struct arena *ar; /* owns the lists and texts */
};

struct plan *plan_new(void);
void plan_free(struct plan **pp);
/* The topics of the entries. Free the array; the names stay the plan's. */
const char **plan_topic_names(const struct plan *plan, size_t *n);
/* Orders entries by topic and partition, for qsort. */
int plan_entry_cmp(const void *a, const void *b);
/* Compares the replicas and their log dirs. */
bool plan_same_target(const struct plan_entry *a, const struct plan_entry *b);
/* The index of a partition's entry, or the index that the entry would get. */
size_t plan_place(const struct plan *plan, const char *topic, int32_t partition);
const struct plan_entry *plan_find(const struct plan *plan, const char *topic, int32_t partition);
/* Copies the entry, in place of the partition's earlier entry. Appending in order is cheap. */
void plan_set(struct plan *plan, const struct plan_entry *entry);
/* Copies the entry to the end. The caller restores the order before any other call. */
void plan_append(struct plan *plan, const struct plan_entry *entry);
void plan_remove(struct plan *plan, const char *topic, int32_t partition);

static inline bool plan_entry_has(const struct plan_entry *entry, int32_t broker)
{
	return ids_has(entry->replicas, entry->n_replicas, broker);
}

/* The log dir that the entry names for its replica `i`, or NULL for "any". */
static inline const char *plan_dir(const struct plan_entry *entry, size_t i)
{
	return entry->dirs ? entry->dirs[i] : NULL;
}

/* The same for the replica on `broker`. Also NULL if the entry has no such replica. */
const char *plan_dir_on(const struct plan_entry *entry, int32_t broker);
/* Some entry names a log dir. */
bool plan_names_dirs(const struct plan *plan);
/* Copies the lists of an entry. The result borrows `topic`. */
struct plan_entry plan_entry_copy(
	const struct plan_entry *entry, const char *topic, struct arena *ar);

/* Adds a finding about `entry`, or about the whole plan if that is NULL. The caller may fill in
 * the rest until the next call. */
struct plan_finding *plan_report(struct plan *plan, const struct plan_entry *entry,
	enum severity severity, const char *kind, const char *fmt, ...)
	__attribute__((format(printf, 5, 6)));
/* The same for a finding about a broker. */
#define plan_report_broker(plan, id, ...) \
	((void)(plan_report(plan, NULL, __VA_ARGS__)->broker = (id)))
/* Copies a finding with its texts. */
void plan_add_finding(struct plan *plan, const struct plan_finding *finding);
/* These read only plan->findings. */
bool plan_has_finding(const struct plan *plan, enum severity severity);
bool plan_has_error(const struct plan *plan);
bool plan_has_kind(const struct plan *plan, const char *kind);

#endif
