/* SPDX-License-Identifier: Apache-2.0 */
/* What happens if some brokers or KRaft controllers stop now (doc/monitoring.md). Pure. */
#ifndef CORE_HEALTH_WHATIF_H
#define CORE_HEALTH_WHATIF_H

#include "core/cluster/cluster.h"
#include "core/harm/harm.h"
#include "core/needs/need.h"

struct policy;
struct problems;

/* Kafka's name for the log of the controllers. The effects on the quorum have it as their topic. */
#define QUORUM_TOPIC "__cluster_metadata"

enum stop_verdict { STOP_SAFE, STOP_WAIT, STOP_NEVER, STOP_UNKNOWN };

/* The worst comes first. */
enum effect_kind {
	EFFECT_QUORUM_LOST,
	EFFECT_UNCLEAN_LEADER,
	EFFECT_DATA_LOSS, /* the next leader keeps fewer records */
	EFFECT_OFFLINE,
	EFFECT_UNDER_MIN_ISR,
	EFFECT_NO_LISTENER, /* the next leader lacks a listener that most brokers have */
	EFFECT_AT_MIN_ISR,  /* this and the following are harmless */
	EFFECT_MOVE_STALLS,
	EFFECT_DELETION_STALLS,
	EFFECT_LEADER_MOVES,
	EFFECT_KINDS
};

/* Why the verdict is unknown. Only the first that applies is reported. */
enum stop_doubt {
	STOP_OTHER_CLUSTER, /* than the profile expects */
	STOP_STALE,
	STOP_UNREACHED,    /* no broker answers */
	STOP_NO_QUORUM,    /* the controllers are unknown */
	STOP_UNKNOWN_ID,   /* of no broker and no controller */
	STOP_UNREAD,       /* a topic or a state */
	STOP_OTHER_SERVER, /* than Apache Kafka. A lasting harm still makes the verdict "never" */
	STOP_LATE_ISR,
	STOP_NO_MIN_ISR,
	STOP_UNPROBED, /* the brokers may have lost ZooKeeper */
	STOP_NO_DIRS,  /* so unlisted topics can't be ruled out */
	STOP_UNLISTED,
	/* From here on, a harmful effect still makes the verdict "wait" or "never". */
	STOP_NO_CONTROLLER,
	STOP_CRITICAL_PROBLEM,
	STOP_UNPROBED_CONTROLLER, /* it may hang */
	STOP_SHORT_ISR,           /* of a partition whose min ISR is accepted as unknown */
	/* These four would show whether a next leader keeps fewer records. */
	STOP_NO_SETTINGS,
	STOP_NO_CONFIG,
	STOP_NO_SIZES,
	STOP_NO_OFFSETS,
	STOP_PENDING, /* an answer is still to come */
	STOP_NO_DOUBT
};

struct whatif_doubt {
	enum stop_doubt kind;
	int32_t node;      /* BROKER_NONE: none in particular */
	const char *topic; /* may be NULL */
	const char *why;   /* a source's own words; may be NULL */
	bool is_lasting;
};

/* A check that the verdict needs, but whose query is refused or has failed. */
struct stop_gap {
	const char *name; /* an UNCHECKED_ value */
	struct whatif_doubt doubt;
	bool is_accepted;
	bool hides_defaults; /* those of a next leader are unknown, whatever `doubt` names */
};

/* One effect on one partition. A partition can have several. */
struct effect {
	enum effect_kind kind;
	const char *topic;
	int32_t partition;
	int32_t leader, next_leader; /* BROKER_NONE: none; the quorum's next leader is unknown */
	struct ids isr_after;        /* the in-sync replicas that keep running */
	int32_t n_replicas;          /* when a move has ended */
	int32_t min_isr;             /* in force, or the quorum's majority; -1: unknown */
	int32_t min_isr_setting;     /* which more replicas would bring into force */
	bool is_lasting;             /* waiting doesn't help */
	bool is_accepted;
	int64_t lost_records; /* of EFFECT_DATA_LOSS; -1: unknown */
	const char *loss;     /* the same in words, with the cause */
	const char *listener; /* of EFFECT_NO_LISTENER; NULL: the listener that kafops uses */
};

/* A partition whose offsets show whether its next leader keeps fewer records. */
struct counted_log {
	const char *topic;
	int32_t partition, next_leader;
	uint32_t round;   /* the first that queries them; 0: whatif_offsets_need hasn't listed it */
	bool is_repeated; /* an earlier round had no failure, but lacked an answer */
};

struct stop_question {
	const struct cluster *cl;
	const struct problems *problems; /* may be NULL */
	const struct policy *policy;     /* may be NULL */
	struct ids nodes;
	struct consent consent;
	mono_ms since; /* "safe" needs Metadata and fetches of voters from this time on */
	bool is_live;  /* the caller declares whatif_offsets_need, so missing facts are to come */
};

/* Has no pointer into the cluster. */
struct whatif {
	enum stop_verdict verdict;
	struct effect *effects; /* by topic, partition and kind */
	size_t n, cap;

	struct whatif_doubt doubt;
	struct stop_gap gaps[UNCHECKED_VALUES]; /* one for each name */
	size_t n_gaps;
	bool doubts_only_gaps; /* some aren't accepted, and consent for them ends all doubt */
	/* The gaps, and each harm that is accepted or that waiting may not end. */
	struct harms to_accept;

	/* What the harmful effects that don't last are waiting for. */
	struct ids to_start, to_sync;
	bool awaits_moves, awaits_count;

	/* About the next leaders: differences that cost no records and stop no known client. */
	const char **notes;
	size_t n_notes, cap_notes;
	struct counted_log *logs; /* sorted */
	size_t n_logs, cap_logs;
	bool awaits_offsets, awaits_brokers;

	struct arena *ar;
};

/* "3,4". False: it is no list of ids, and `nodes` is empty. */
bool whatif_parse_nodes(const char *text, struct ids *nodes);
/* Replaces `wi`, which is zero at first. Advances question->since while Metadata can be wrong. */
void whatif_update(struct whatif *wi, struct stop_question *question);
void whatif_fini(struct whatif *wi);
/* The verdict waits for Metadata from this time on; {0}: it waits for none. */
mono_ms whatif_awaits_metadata_from(const struct whatif *wi, const struct stop_question *question);
/* Declare it at once, because the verdict waits for the next round. It lasts as long as `wi`. */
struct need whatif_offsets_need(struct whatif *wi, const struct cluster *cl);
/* Whether the stop of some single broker harms the topic, even while all replicas are in sync. */
enum know whatif_restart_harms(const struct cluster *cl, const struct topic *tp);
/*
 * The topics whose configs the verdict needs; without `nodes`, all topics. The caller frees the
 * array, but not the names.
 */
const char **whatif_topics(const struct cluster *cl, const struct ids *nodes, size_t *n);

/* Whether the verdict lacks a check that waiting won't bring, and that isn't accepted. */
bool whatif_lacks_right(const struct whatif *wi);

static inline bool effect_blocks(const struct effect *effect)
{
	return effect->kind < EFFECT_AT_MIN_ISR && !effect->is_accepted;
}

static inline bool effect_is_of_next_leader(const struct effect *effect)
{
	return effect->kind == EFFECT_DATA_LOSS || effect->kind == EFFECT_NO_LISTENER;
}

/* The verdict is "safe", or may be so after the next reading. */
static inline bool whatif_needs_recent(const struct whatif *wi)
{
	return wi->verdict == STOP_SAFE ||
		(wi->verdict == STOP_UNKNOWN && wi->doubt.kind == STOP_PENDING);
}

const char *effect_name(enum effect_kind kind);           /* "under-min-isr" */
const char *stop_verdict_name(enum stop_verdict verdict); /* "never" */

#endif
