/* SPDX-License-Identifier: Apache-2.0 */
/* The ways in which a layout can be uneven, and their limits. Goals and check share them. Pure. */
#ifndef CORE_REASSIGN_MEASURES_H
#define CORE_REASSIGN_MEASURES_H

#include <stddef.h>
#include <stdint.h>

/* Each comment says what is counted, and what its ideal is. */
enum measure {
	MEASURE_BYTES,         /* on a broker, or in a log dir that is balanced: its fair share */
	MEASURE_REPLICAS,      /* the same for their number */
	MEASURE_TOPIC,         /* the same for the replicas of one large topic */
	MEASURE_DIR_BYTES,     /* in a log dir: its part of its broker's fair share */
	MEASURE_LEADERS,       /* the preferred leaders of a broker: the mean */
	MEASURE_LED,           /* the same for their bytes */
	MEASURE_TOPIC_LEADERS, /* the same for one large topic */
	MEASURE_COORDINATORS,  /* the same for the topic of the offsets or of the transactions */
	MEASURE_FAILOVER,      /* leaders after the loss of one broker: the survivors' mean */
	MEASURE_SENT,          /* by one broker in a drain: what the busiest target receives */
	MEASURE_COPIED,        /* bytes that a balance copies: what even bytes need */
	MEASURE_MOVES,         /* replicas that a balance copies: what even numbers need */
	MEASURES
};

/* The values that count as even. */
struct band {
	int64_t low, high;
};

/* The part of the ideal by which a value may differ from it. `tolerance` is the goal's. */
double measure_margin(enum measure measure, int tolerance);
/* The band always has the whole numbers next to the ideal. */
struct band measure_band(enum measure measure, double ideal, int tolerance);
/*
 * The upper limit for a goal that need not repair the measure. Before the plan, its worst value was
 * `ratio_before` times the ideal.
 */
int64_t measure_limit_after(enum measure measure, double ideal, int tolerance, double ratio_before);
/* A large topic's peak must not hit one broker. `n_brokers` have replicas before the plan. */
bool measure_topic_is_large(size_t n_partitions, int64_t bytes, int n_brokers, int64_t all_bytes);
/* The topic's leaders coordinate groups or transactions. */
bool measure_topic_coordinates(const char *topic);

static inline int64_t band_distance(struct band band, int64_t value)
{
	if (value > band.high)
		return value - band.high;
	return value < band.low ? band.low - value : 0;
}

#endif
