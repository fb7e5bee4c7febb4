/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of check and forecast share. The check stores a row for each entry and sums the
 * rows. To check an entry again, it subtracts the old row and adds a new one. Texts aren't stored:
 * the rules run again when a caller wants them.
 */
#ifndef CORE_REASSIGN_CHECK_PLAN_CHECK_IMPL_H
#define CORE_REASSIGN_CHECK_PLAN_CHECK_IMPL_H

#include "core/configs/defaults.h"
#include "core/reassign/forecast.h"
#include "core/reassign/plan_goal.h"
#include "core/reassign/plan_harms.h"
#include "core/throttles/throttle_effect.h"

enum kind {
#define KIND(id, name, severity) KIND_##id,
#include "plan_check_kinds.def"
#undef KIND
	KINDS
};

/* Properties of entries that the check only counts. */
enum mark {
	MARK_CHANGED,
	MARK_INVALID,    /* Kafka would refuse the partition or the replica list */
	MARK_UNREAD,     /* the present replicas are unknown */
	MARK_UNSIZED,    /* neither of these, and the bytes to copy are unknown */
	MARK_NO_MIN_ISR, /* min.insync.replicas matters and is unknown */
	MARK_ADDS,
	MARK_CHANGES_DIR,
	MARK_BLOCKED,      /* the move waits for a replica or a leader */
	MARK_STOPS,        /* the partition is under min ISR during its copy */
	MARK_MAY_STOP,     /* ... or would be, if min.insync.replicas rose by one */
	MARK_TIERED,       /* it adds a replica to a topic with remote data */
	MARK_NEW_LEADER,   /* another broker leads after the run */
	MARK_LEADER_STAYS, /* ... or would, but the run has --no-elect */
	MARK_ELECTS_EARLY, /* a run can elect the first replica as the copy begins */

	MARK_LOSES,         /* a new replica or leader deletes records that are kept today */
	MARK_LEADER_LOSES,  /* ... and it is an existing replica */
	MARK_UNCOMPARED,    /* the settings or the log of a broker are unknown */
	MARK_NEEDS_OFFSETS, /* to count the loss */
	MARK_AWAITS_CONFIG, /* of the topic, for the same purpose */
	MARKS
};

/* A log that a broker gains or loses. A move between log dirs is STEP_DIR_IN and STEP_DIR_OUT. */
struct log_step {
	int64_t bytes; /* -1: unknown */
	int32_t broker;
	uint16_t dir; /* from loads_dir */
	enum __attribute__((packed)) { STEP_ADD, STEP_REMOVE, STEP_DIR_IN, STEP_DIR_OUT } type;
};

/* Sums of the replication factors and of their squares show whether all factors are equal. */
struct factor_sums {
	int64_t sum, squares;
};

struct topic_sums {
	size_t n_rows, n_resized;  /* n_resized: rows that change the replication factor */
	size_t n_adding, n_shrunk; /* rows that add a replica, and that lower the factor */
	uint64_t generation;       /* facts_gen of the cluster when the topic was read */
	bool is_missing;
	int64_t n_partitions;
	struct factor_sums present, change;
};

struct check_row {
	struct topic_sums *topic;
	int64_t bytes;
	struct log_step *steps;
	uint8_t *kinds; /* of its findings */
	uint32_t n_steps, n_kinds;
	uint16_t n_present, n_target;    /* both 0 with MARK_INVALID and MARK_UNREAD */
	int32_t leader_now, leader_then; /* preferred; set if n_target is */
	int32_t actual_now, actual_then; /* the actual leaders */
	int64_t writes;                  /* bytes per second; 0: none or unknown */
	uint64_t differences;            /* the brokers' defaults that get a warning */
	uint32_t marks;
	uint8_t change;
	uint8_t harms, unaccepted; /* a bit for each enum harm */
};

/* A finding of reader or goal about a partition. */
struct inherited {
	const struct plan_finding *finding;
	struct plan_entry entry; /* as it was; cleared if there was none */
};

/* What the rules for the throttle would otherwise search all topics for. */
struct throttle_facts {
	struct strset topics; /* with a list of throttled replicas, or an unreadable config */
	struct throttle_sharers *sharers;
	size_t n_sharers;
};

struct plan_check {
	struct plan *plan;
	const struct plan_facts *fa;
	struct check_row **rows; /* one per entry */
	size_t n_rows, cap_rows;
	size_t next, n_due;          /* plan_check_work has `n_due` rows left, from `next` on */
	struct plan *requested;      /* the content of /admin/reassign_partitions */
	struct inherited *inherited; /* sorted by partition */
	size_t n_inherited;
	bool *is_withdrawn;     /* for each of plan->findings; NULL: none is */
	struct ids racks;       /* one live broker of each rack */
	struct consent consent; /* owns its pattern */
	struct broker_defaults *defaults;
	struct throttle_facts throttles;
	dur_ms measured;       /* as in struct forecast */
	struct arena *scratch; /* cleared by diff_init */

	/* Sums over the rows. */
	struct map *topics; /* struct topic_sums */
	size_t n_topics, n_missing_topics, n_shrunk;
	size_t by_severity[SEVERITY_ERROR + 1], by_mark[MARKS], by_difference[DEFAULTS];
	size_t by_harm[HARMS], by_unaccepted[HARMS]; /* rows */
	size_t n_harm_errors;                        /* findings */
	uint64_t bytes;
	struct plan_loads *loads;

	struct plan_layout *layout;      /* of the last complete pass */
	struct plan_layout *next_layout; /* that plan_check_work is reading; may be NULL */
	const struct plan_marks *pins;   /* may be NULL */
};

/* Sums of sizes are unsigned, so that absurd sizes can't overflow. This reads such a sum. */
static inline int64_t sum_bytes(uint64_t sum)
{
	return sum > INT64_MAX ? INT64_MAX : (int64_t)sum;
}

/* An entry next to the present state of its partition. */
struct entry_diff {
	const struct plan_check *ck;
	const struct cluster *cl;
	const struct plan_entry *entry;
	const struct plan_entry *requested; /* may be NULL, as may the next two */
	const struct topic *tp;
	const struct partition *pt;
	bool is_too_long; /* the replica list is too long to examine */
	bool is_valid;    /* the partition exists, and the list names different brokers */
	bool stops;       /* it is valid, and the partition is under min ISR during its copy */
	enum plan_change change;
	int32_t min_isr; /* the setting after the move; -1: unknown */
	uint16_t n_present, n_added;
	int32_t present[REPLICAS_MAX];
};

/* Where rules report. Without `fn`, it only collects the kinds. */
struct report {
	uint8_t *kinds;
	size_t n_kinds, cap_kinds;
	plan_finding_fn *fn;
	void *ctx;
	enum severity severity; /* that `fn` wants */
	bool is_stopped;
	uint32_t n_found[KINDS];
	const struct check_row *row; /* NULL: the whole plan */
	struct plan_finding finding; /* being made */
	struct harms *harms;         /* gets the names of `harm`; may be NULL */
	enum harm harm;
	struct arena *ar; /* for the parts of its texts */
};

/* plan_check.c */
bool topic_is_mixed(const struct topic_sums *topic);
/* The findings of reader and goal about a partition, unless its entry has changed since. */
const struct inherited *inherited_of(
	const struct plan_check *ck, const char *topic, int32_t partition, size_t *n);

/* plan_check_row.c */
void diff_init(struct entry_diff *df, const struct plan_check *ck, const struct plan_entry *entry);
bool diff_adds(const struct entry_diff *df, size_t replica);
bool diff_changes_dir(const struct entry_diff *df, size_t replica);
/* After the move. */
bool diff_can_lead(const struct entry_diff *df, size_t replica);
bool diff_keeps_leader(const struct entry_diff *df);
/* NULL: unknown. */
const char *diff_final_dir(const struct entry_diff *df, size_t replica);
/* Under this throttle, the run elects the entry's first replica as the copy begins. */
bool row_elects_early(const struct plan_check *ck, const struct check_row *row, int64_t throttle);
/* One allocation. */
struct check_row *row_new(struct plan_check *ck, size_t at);

/* plan_check_report.c */
enum severity kind_severity(enum kind kind);
/* Notes a finding. If the result is true, the rule goes on with report_text. */
bool report_found(struct report *rp, enum kind kind);
void report_text(struct report *rp, int32_t broker, const char *brief, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Both steps. The arguments of report_text are evaluated only if the text is wanted. */
#define REPORT(rp, kind, ...) (report_found(rp, kind) ? report_text(rp, __VA_ARGS__) : (void)0)
/* "3, 7, 9", shortened if there are many. */
const char *report_ids(struct report *rp, const struct ids *ids);
/* Reports once for all `brokers`, which go between the two texts. Frees the list. */
void report_brokers(struct report *rp, enum kind kind, struct ids *brokers, const char *before,
	const char *after);

/* plan_check_entry.c, plan_check_whole.c */
void check_entry_rules(struct report *rp, const struct entry_diff *df);
void check_whole_rules(struct report *rp, const struct plan_check *ck);
bool gathers_leaders(const struct plan_check *ck);
/* Apart from the other rules, because it comes first among the warnings. */
void check_named_dirs(struct report *rp, const struct plan_check *ck);

/* plan_check_harms.c */
/* As report_found. `kind` is the harm's error, which becomes a warning if the harm is accepted. */
bool report_harm(struct report *rp, const struct entry_diff *df, enum kind kind, const char *name);
void row_add_harms(struct check_row *row);
void count_harms(struct plan_check *ck, const struct check_row *row, int sign);

/* plan_check_protection.c, for valid entries that move */
/* The first of the brokers that is in `rack`, or BROKER_NONE. */
int32_t first_in_rack(const struct cluster *cl, const int32_t *ids, size_t n, const char *rack);
void check_entry_protection(struct report *rp, const struct entry_diff *df);

/* plan_check_min_isr.c, for valid entries */
void check_min_isr(struct report *rp, const struct entry_diff *df);
/* min.insync.replicas is just low enough, and no outage is accepted. */
bool is_close_to_outage(const struct entry_diff *df);

/* plan_check_defaults.c */
void check_entry_loss(struct report *rp, const struct entry_diff *df);
void check_next_leader(struct report *rp, const struct entry_diff *df);
void row_add_defaults(struct check_row *row, const struct entry_diff *df);
void check_whole_defaults(struct report *rp, const struct plan_check *ck);

/* plan_check_goal.c */
void check_entry_goal(struct report *rp, const struct entry_diff *df);
void check_whole_goal(struct report *rp, const struct plan_check *ck);

/* layout_disks.c: the log dirs that a balance leaves above the fill limit. */
void check_full_dirs(struct report *rp, const struct plan_check *ck);
bool leaves_full_dirs(const struct plan_check *ck);

/* plan_check_layout.c */
bool knows_layout(const struct plan_check *ck);
void check_layout_rules(struct report *rp, const struct plan_check *ck);

/* plan_check_throttle.c */
void throttle_facts_read(struct throttle_facts *tf, const struct cluster *cl);
void throttle_facts_fini(struct throttle_facts *tf);
void check_throttle_rules(struct report *rp, const struct plan_check *ck);

/* plan_check_traffic.c */
void check_traffic_rules(struct report *rp, const struct plan_check *ck);

/* forecast.c: the rate in the broker's config now, or -1. */
int64_t configured_rate(
	const struct cluster *cl, const struct broker *br, enum throttle_setting setting);

/* plan_check_loads.c */
enum {
	COUNT_NAMED = STEP_DIR_OUT + 1, /* added replicas that have a log dir in the plan */
	COUNT_LEAVING,                  /* replicas that the moves in progress remove */
	LOAD_COUNTS
};

struct dir_use {
	struct volume volume;
	int64_t peak, final; /* of its volume, without the logs of unknown size */
	int64_t final_logs;  /* the bytes of its own logs */
	size_t n_final;      /* logs */
	bool receives, has_unsized;
};

struct plan_loads *loads_new(void);
void loads_free(struct plan_loads **pp);
/* A lasting number for a log dir that the broker has reported, or for NULL: any or unknown. */
uint16_t loads_dir(struct plan_loads *loads, int32_t broker, const char *path);
/* `sign` is 1, or -1 to take the step back. */
void loads_add(struct plan_loads *loads, const struct log_step *step, int sign);
/* Counts the preferred leaders and the traffic of a valid row. */
void loads_add_leaders(struct plan_loads *loads, const struct check_row *row, int sign);

struct leader_spread {
	int32_t broker;          /* with the most preferred leaders after the plan */
	size_t n_then, most_now; /* of that broker, and of any broker before the plan */
	size_t total;
};

/* Among the partitions of the plan. */
struct leader_spread loads_leader_spread(const struct plan_loads *loads);
/* `what` is a type of step, or one of the other counts. */
size_t loads_count(struct plan_loads *loads, int32_t broker, int what);
/* Reads what the moves in progress will add and remove. */
void loads_read_pending(struct plan_loads *loads, const struct cluster *cl);
/* Reads the present traffic. */
void loads_read_rates(struct plan_loads *loads, const struct plan_facts *fa);
struct forecast_rate loads_rate(struct plan_loads *loads, int32_t broker, enum broker_rate kind);
size_t loads_final_replicas(struct plan_loads *loads, const struct broker *br);
/* One for each of the broker's log dirs, of which there must be some. The caller frees them. */
struct dir_use *loads_use(
	struct plan_loads *loads, const struct plan_facts *fa, const struct broker *br);

#endif
