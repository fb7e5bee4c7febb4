/* SPDX-License-Identifier: Apache-2.0 */
/* What a plan will copy, how full it makes the disks, and how long it takes. Pure. */
#ifndef CORE_REASSIGN_FORECAST_H
#define CORE_REASSIGN_FORECAST_H

#include "core/reassign/plan_check.h"
#include "core/reassign/plan_layout.h"
#include "core/throttles/bottleneck.h"

/* Every int64_t is -1 if it is unknown. */

struct forecast_dir {
	const char *path;
	int64_t now, peak, final, total; /* bytes of its volume, which log dirs can share */
	int64_t logs, final_logs;        /* the parts of `now` and `final` that its replicas take */
};

/* What producers write to a broker as a leader, and to all its replicas. */
enum broker_rate { RATE_LED, RATE_WRITTEN, BROKER_RATES };

struct forecast_rate {
	int64_t now, final; /* bytes per second */
};

struct forecast_broker {
	int32_t id;
	int64_t bytes_in, bytes_out; /* what it receives, and what it sends as a leader */
	uint32_t replicas_now, replicas_final, leaders_now, leaders_final; /* preferred leaders */
	int64_t bytes[LAYOUT_SIDES], led_bytes[LAYOUT_SIDES]; /* by the sizes of the partitions */
	struct forecast_rate rates[BROKER_RATES];
	struct forecast_dir *dirs;
	size_t n_dirs;
	bool is_affected; /* the plan changes the broker or copies from it */
};

/* The bytes of a broker's replicas, before or after the plan. */
struct broker_bytes {
	int64_t known;
	bool is_whole;
};

/* A rate that limits the copies of a broker. */
struct forecast_limit {
	int32_t broker;
	int64_t rate;
	const char *setting; /* that is set on the broker already; NULL: the plan's own throttle */
};

struct forecast {
	int64_t bytes;
	bool changes_dirs;     /* some of the bytes go from one log dir to another */
	size_t n_left_out;     /* entries with an unknown partition or an invalid replica list */
	int64_t throttle;      /* that the times assume: given, or chosen for `within`; 0: none */
	const char *timetable; /* that varies it; NULL: none */
	int64_t proposed_throttle;
	int64_t seconds_min, seconds_max;
	struct bottleneck bottleneck;
	bool is_blocked;     /* a move waits for a replica or a leader, so the times are unknown */
	bool never;          /* a copy can't catch up with the producers */
	int64_t lowest_rate; /* with `never`: the rate with which every copy would catch up */
	/* With `never` the rate that is too low, else the lowest that is set already, if any. */
	struct forecast_limit limit;
	/* The times assume that busy partitions move a few at a time. If all move at once, new
	 * writes need this rate on one broker. */
	int64_t rate_at_once;
	bool knows_writes;               /* else the times assume that nothing is produced */
	dur_ms measured;                 /* the sample of the brokers' rates; 0: they are unknown */
	const char *even;                /* see layout_even_text; only forecast_of sets it */
	struct forecast_broker *brokers; /* sorted by id */
	size_t n_brokers;
};

/* All lists and texts are in `ar`. */
struct forecast forecast_of(const struct plan_check *ck, struct arena *ar);
/* Doesn't count the leaders, which saves a third of the time. */
struct forecast forecast_of_traffic(const struct plan_check *ck, struct arena *ar);
/* Only the replicas, leaders, rates and log dirs of the brokers. Fast enough for each edit. */
struct forecast forecast_of_brokers(const struct plan_check *ck, struct arena *ar);
/* The same for one broker, without its leaders, so it reads no partition. */
struct forecast_broker forecast_of_broker(
	const struct plan_check *ck, const struct broker *br, struct arena *ar);
struct broker_bytes forecast_broker_bytes(const struct forecast_broker *br, bool is_after);
/* Stores the rates of the forecast in the checked plan, for its file. */
void forecast_keep_throttles(struct plan_check *ck);

#endif
