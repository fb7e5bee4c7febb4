/* SPDX-License-Identifier: Apache-2.0 */
/* What goals, check and forecast know about the cluster, defined once for all three. Pure. */
#ifndef CORE_REASSIGN_PLAN_FACTS_H
#define CORE_REASSIGN_PLAN_FACTS_H

#include "core/cluster/assignment.h"
#include "core/reassign/plan.h"
#include "core/reassign/plan_moves.h"
#include "core/throttles/timetable.h"

enum { PLAN_FILL_PERCENT = 85, PLAN_FULL_PERCENT = 95 };

enum { RUN_PARALLEL = 50 }; /* partitions that a run moves at once, by default */

/* From the options and the profile. A cleared struct has the defaults. */
struct plan_settings {
	const struct dir_size *sizes; /* the most specific match counts, then the last */
	size_t n_sizes;
	int fill_percent;               /* 0: PLAN_FILL_PERCENT */
	int64_t throttle, dir_throttle; /* bytes per second; 0: none */
	dur_ms within;                  /* choose the throttle for this time; 0: none */
	uint32_t parallel;              /* 0: RUN_PARALLEL, without nearly empty partitions */
	bool is_throttle_given, is_dir_throttle_given; /* by an option, even as "none" */
	bool reuses_old_copies;
	const char *accept; /* the value of --accept; NULL: none */
	/* As typed; NULL: none. Both vary `throttle`, and need it. */
	const char *timetable, *give_way;
	const char *zone; /* of the timetable; NULL: this host's */
};

struct plan_facts {
	const struct cluster *cl;
	struct plan_settings settings;
	bool is_for_run; /* kafops runs the plan: no warnings about Kafka's own tool */
	bool is_in_form; /* findings name the form's fields, and a standing caveat is a note */
	wall_ms now;     /* only for the forecast of a timetable */

	bool is_throttle_pending; /* the console will ask for it, so its lack is no finding */
	bool is_preview;          /* no offsets are read, so a loss that needs them is a warning */
	bool accepts_loss;        /* --accept-data-loss */
	bool has_no_early_election;    /* --no-elect or --no-wait: each leader sends its copies */
	bool has_no_election;          /* --no-elect: the run elects none at the end either */
	const struct harms *confirmed; /* by the boxes of the console; may be NULL */
};

/* What a finding calls a setting. */
static inline const char *plan_term(
	const struct plan_facts *fa, const char *option, const char *field)
{
	return fa->is_in_form ? field : option;
}

/* The disk under a log dir. */
struct volume {
	int64_t used;
	int64_t total, limit; /* -1: unknown. Goals fill a volume up to `limit` */
};

/* A log of a partition on a broker that the partition isn't assigned to. */
enum old_copy {
	OLD_COPY_NONE,
	OLD_COPY_OF_TOPIC, /* a run or this process saw this topic there */
	OLD_COPY_UNKNOWN   /* it may be of an earlier topic of that name */
};

enum old_copy plan_old_copy(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, int32_t broker);
/* A broker that is down and so blocks the topic's deletion, or BROKER_NONE. */
int32_t plan_deletion_blocker(const struct cluster *cl, const struct topic *tp);
/* The settings, with the plan's own throttles where the operator has given none. */
struct plan_settings plan_settings_for(const struct plan *plan, struct plan_settings given);

static inline bool plan_is_paced(const struct plan_settings *settings)
{
	return settings->timetable || settings->give_way;
}

/* Checks only the syntax. Each text may be NULL. */
bool plan_read_pacing(const char *timetable, const char *give_way, struct err *err);
/* Also refuses a timetable or groups that have no throttle to vary. */
bool plan_check_pacing(const struct plan_settings *settings, struct err *err);
/* Without a timetable, it has only the throttle. `now` {0}: the zone doesn't matter. */
struct timetable plan_timetable(const struct plan_settings *settings, wall_ms now);
/* Compiles `accept`. NULL: there is none. */
struct pattern *plan_accepted_new(const struct plan_settings *settings);
int plan_fill_percent(const struct plan_facts *fa);
/* If the broker and the settings both give a size, the size that leaves less room counts. */
struct volume plan_volume(const struct plan_facts *fa, int32_t broker, const struct disk_dir *dir);
/* As disk_dirs_share_space, with the sizes of the settings. */
bool plan_dirs_share_space(const struct plan_facts *fa, int32_t broker, const struct disk_dir *a,
	const struct disk_dir *b);
/* What a new replica must copy: the leader's size, else the largest replica's; -1 unknown. */
int64_t plan_partition_bytes(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt);
/* The present replicas are neither the entry's `from` nor its target. `pt` may be NULL. */
bool plan_entry_is_outdated(const struct plan_entry *entry, const struct partition *pt);
/* A demoted broker leads the partition, and the entry's first replica can take over. */
bool plan_entry_demotes(
	const struct plan_entry *entry, const struct partition *pt, const struct ids *demoted);
/* Like plan_set, but leaves the log dirs of replicas that aren't in `present` to Kafka. */
void plan_set_with_any_dirs(
	struct plan *plan, struct plan_entry entry, const int32_t *present, size_t n);
/* Leaves the log dirs of all added replicas to Kafka. */
void plan_use_any_dirs(struct plan *plan, const struct cluster *cl);
/* The live brokers whose registration, and so their rack, is unknown. The caller frees the list. */
struct ids plan_unknown_racks(const struct cluster *cl);
/* The broker's index in cl->brokers, or n_brokers if it is unknown. */
size_t plan_broker_index(const struct cluster *cl, int32_t id);
/* NULL if the rack is unknown, missing or empty. `br` may be NULL. */
const char *plan_rack(const struct broker *br);
/* False if the name of the future replica's folder would be too long for a file system. */
bool plan_can_name_dir(const char *topic, int32_t partition);

#endif
