/* SPDX-License-Identifier: Apache-2.0 */
/* What only a KRaft cluster has: the quorum of controllers, and the brokers' applied offset. */
#ifndef CORE_CLUSTER_QUORUM_H
#define CORE_CLUSTER_QUORUM_H

#include <stddef.h>

#include "base/units.h"
#include "core/cluster/delays.h"
#include "core/cluster/types/features.h"
#include "core/cluster/types/ids.h"

struct cluster;
struct strbuf;

/* A broker learns the high watermark only with its next fetch. */
enum { USUAL_LAG_RECORDS = 2 };

/* A controller. -1: it hasn't fetched from the current leader. */
struct voter {
	int32_t id;
	int64_t lag;    /* in records */
	dur_ms silence; /* since its last fetch, at the time of the answer */
};

/* One answer to DescribeQuorum. */
struct quorum {
	int32_t leader, epoch;
	int64_t high_watermark;
	bool has_uncommitted;
	struct voter *voters; /* sorted by id */
	size_t n_voters;
	struct ids observers; /* brokers that have fetched within VOTER_LOST_MS, so they run */
	struct ids stopped;   /* the other observers; the leader forgets them after 5 minutes */
};

/* Why the brokers' answers may be old. */
enum standstill {
	STANDSTILL_NONE,
	STANDSTILL_QUORUM, /* the controllers don't answer, or have no majority */
	STANDSTILL_BROKER, /* the controllers work, but the broker doesn't apply their changes */
	STANDSTILL_UNEXPLAINED,
	STANDSTILL_SLOW /* the answer that would explain it is still on its way */
};

/* How the last answer to DescribeCluster lists a broker. */
enum registration { REGISTRATION_NONE, REGISTRATION_FENCED, REGISTRATION_ACTIVE };

/* The last committed record, by an answer of the quorum. */
struct commit {
	int64_t offset;
	mono_ms seen;
};

/* All zero unless the cluster runs in KRaft mode. */
struct kraft_facts {
	struct fact quorum_fact;
	char *quorum_why;
	struct quorum quorum; /* the last one that was read */
	wall_ms quorum_seen;  /* its time */
	bool is_quorum_silent;
	bool lags; /* the broker hasn't reached `compared` or `previous` in time */
	/* Of the quorum's last two answers, and of the one that awaits a later offset. */
	struct commit latest, previous, compared;
	int32_t broker;          /* the broker that gives Metadata */
	int64_t applied, newest; /* its applied offset, and the highest of any broker so far */
	mono_ms advanced;        /* when the offset last rose; {0}: no offset is known */
	mono_ms asked;           /* when `applied` was requested */
	dur_ms round_trip;       /* of that request */
	mono_ms unchanged_until; /* the offset shows that the last Metadata held until then */
	bool has_advanced;       /* `newest` has risen at least once */
	bool is_shared;          /* two brokers stand still at the same offset */
	enum standstill standstill;
	struct fact fenced_fact; /* of broker.registration; absent before Kafka 4.0 */
	char *fenced_why;
	struct ids unregistered;  /* by this process */
	struct features features; /* with the highest epoch so far; empty: unknown */
};

void quorum_fini(struct quorum *quorum);
/* NULL: this node is no controller. */
const struct voter *quorum_voter_find(const struct quorum *quorum, int32_t id);
bool voter_is_lost(const struct voter *voter);
/* The node runs, but as an observer: a dynamic quorum knows a voter by its directory id. */
bool voter_is_observer(const struct quorum *quorum, const struct voter *voter);
/* A broker with a lower applied offset lags behind this answer. */
int64_t quorum_least_offset(const struct quorum *quorum);
/* More than half of the voters have fetched within this time. */
bool quorum_has_majority(const struct quorum *quorum, dur_ms within);
/* Appends "controller 103 lost" for each. Returns how many are lost. */
size_t quorum_put_lost(struct strbuf *sb, const struct cluster *cl);

#endif
