/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What happened in the cluster: one event per cause, and the numbers of unhealthy partitions over
 * time. A view reads world_facts.timeline, and computes again when versions.timeline has grown
 * (WORLD_EVENTS). view/text/event_text.h has the texts. Pointers last until the next world update.
 */
#ifndef CORE_TIMELINE_TIMELINE_H
#define CORE_TIMELINE_TIMELINE_H

#include "core/cluster/severity.h"
#include "core/cluster/types/ids.h"

enum { TIMELINE_EVENTS_MAX = 20000, TIMELINE_ROWS_MAX = 200000, TIMELINE_SAMPLES_MAX = 8192 };

/* Each comment names the members of struct timeline_event that the kind uses, if they are known. */
enum timeline_kind {
	TIMELINE_BROKER_UP,          /* broker; name: its host */
	TIMELINE_BROKER_DOWN,        /* the same */
	TIMELINE_CONTROLLER_CHANGED, /* broker: the new controller; before, after */
	TIMELINE_LEADER_CHANGED,
	TIMELINE_ISR_SHRUNK,        /* broker: the one that left */
	TIMELINE_ISR_EXPANDED,      /* broker: the one that joined */
	TIMELINE_PARTITION_CHANGED, /* reconstructed: the leader or the ISR */
	TIMELINE_PARTITIONS_ADDED,
	TIMELINE_TOPIC_CREATED,
	TIMELINE_TOPIC_DELETED, /* name: why it may still exist */
	TIMELINE_TOPIC_RECREATED,
	TIMELINE_CONFIG_CHANGED, /* topic, broker or neither (the default); name; before, after */
	TIMELINE_MOVE_STARTED,   /* run and user, if a run moves the partitions */
	TIMELINE_MOVE_ENDED,     /* the same; after: the result of a run */
	TIMELINE_DELETION_STARTED,
	TIMELINE_DELETION_ENDED, /* the topic still exists; else it is TIMELINE_TOPIC_DELETED */
	TIMELINE_DIR_OFFLINE,    /* broker; name: the log dir */
	TIMELINE_DIR_ONLINE,
	TIMELINE_KAFOPS_CHANGE, /* name: the command; user; after: its effect; rows: its values */
	TIMELINE_GAP, /* nothing was recorded from `from` ({0}: ever) to `at`; name: why */
	/* Without a broker: unclean elections. Else shorter copies; before, after: their bytes. */
	TIMELINE_DATA_LOST,
	TIMELINE_GROUP_STATE,   /* name: the group; before, after: as in TRANSITION_GROUP */
	TIMELINE_BROKER_SILENT, /* broker; name: its host; after: how long, if it has ended */
	TIMELINE_DIR_FULL, /* broker; name: the log dir; after: "96 % full", or NULL if it has room
			    */
	TIMELINE_RUN_ATTENTION, /* run; name: the cause; after: its text. Both NULL: it has ended */
	TIMELINE_VERSION_CHANGED, /* broker; before, after: its release */
	TIMELINE_FEATURE_CHANGED, /* as TRANSITION_FEATURE: name, broker; before, after */
	TIMELINE_KINDS
};

enum { LEADER_UNKNOWN = -2 };

/* One change of a partition, or of a whole topic or its config. NULL: not known, or unchanged. */
struct timeline_row {
	enum timeline_kind kind;
	int32_t partition;                   /* -1: the row is about the topic */
	int32_t leader_before, leader_after; /* a broker, BROKER_NONE or LEADER_UNKNOWN */
	wall_ms at;
	const char *topic;
	const char *before, *after; /* the ISR, as "4,5,9"; replicas of a move; a setting; bytes */
};

static inline bool timeline_row_has_bytes(const struct timeline_row *row)
{
	return row->kind == TIMELINE_DATA_LOST && row->leader_after == LEADER_UNKNOWN;
}

struct timeline_event {
	uint64_t id; /* never 0, never reused, and constant while the timeline has the event */
	enum timeline_kind kind;
	/* When the cause began. A replay shows the event once session_now has reached this time. */
	wall_ms at;
	wall_ms from;          /* not {0}: it happened at some time between `from` and `at` */
	bool is_reconstructed; /* no kafops saw it happen */
	bool is_open;          /* for some seconds, it may get more rows, and even another kind */
	/* `topic` and `partition` are set if all rows agree on them. Else NULL and -1. */
	const char *topic;
	int32_t partition, broker;                      /* broker: BROKER_NONE if there is none */
	const char *name, *before, *after, *run, *user; /* each may be NULL */
	uint32_t n_topics, n_partitions;                /* that the cause changed */
	uint32_t n_leaders;                             /* partitions that got another leader */
	uint32_t n_offline, n_online; /* partitions that lost their leader, or got one again */
	int64_t n_unread;             /* records that were deleted before the group read them */
	/* Oldest first. An old event has none, and a partition that changed twice has two. */
	struct timeline_row *rows;
	size_t n_rows;
};

enum timeline_measure { MEASURE_OFFLINE, MEASURE_UNDER_MIN, MEASURE_UNDER, MEASURES };

/* A time during which a measure was above 0. It can include gaps. */
struct timeline_outage {
	int32_t peak;          /* partitions */
	wall_ms from;          /* {0}: it began at an unknown time */
	wall_ms to;            /* {0}: it hasn't ended */
	bool is_end_exact;     /* false: it ended in a gap, at `to` or earlier */
	bool is_reconstructed; /* `peak` is only a minimum */
};

struct timeline;

/* Oldest first, as they happened. Times can decrease where the clock stepped back. */
size_t timeline_count(const struct timeline *tl);
const struct timeline_event *timeline_at(const struct timeline *tl, size_t i);
/* NULL: the timeline has dropped the event. */
const struct timeline_event *timeline_find(const struct timeline *tl, uint64_t id);
/* Event `i` is the start of a broker that was up before, so no event shows when it went down. */
bool timeline_is_unseen_restart(const struct timeline *tl, size_t i);

/* The most partitions between the two times. -1: all of that time is unknown. */
int32_t timeline_peak(
	const struct timeline *tl, enum timeline_measure measure, wall_ms from, wall_ms to);
/* The last outage that lasted beyond `since`. False: none is known. */
bool timeline_last_outage(const struct timeline *tl, enum timeline_measure measure, wall_ms since,
	struct timeline_outage *out);
/* Of those outages, the one with the most partitions times length. */
void timeline_worst_outage(const struct timeline *tl, enum timeline_measure measure, wall_ms since,
	struct timeline_outage *out);

/* Why events are not being saved or could not be loaded, as sentences. NULL: no problem. */
const char *timeline_warning(const struct timeline *tl);

/* When the event or gap may have begun. {0} for the first gap. */
wall_ms timeline_earliest(const struct timeline_event *ev);
/* The clock has stepped back since `at` was noted, so the real time is unknown. */
bool timeline_is_future(wall_ms at, wall_ms now);

const char *timeline_kind_name(enum timeline_kind kind); /* "broker-down" */
/* An error if partitions or a log dir went offline, or data was lost. Other bad news warns. */
enum severity timeline_severity(const struct timeline_event *ev);

#endif
