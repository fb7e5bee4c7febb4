/* SPDX-License-Identifier: Apache-2.0 */
/* The limit of each measure of a layout. */
#include "core/reassign/measures.h"

#include "base/minmax.h"
#include "base/str.h"
#include "core/cluster/traffic_answer.h"
#include "core/groups/groups.h"
#include "core/reassign/plan_goal.h"

/* Shares are sums of fractions, so a whole share can be this far from its whole number. */
static const double ROUNDING_ERROR = 1e-6;
/* A goal that need not repair a measure may let it rise by this part of the ideal. */
static const double DRIFT = 0.05;

static const struct {
	int margin;        /* around the ideal, in tenths of a percent */
	bool has_low;      /* too little is uneven too */
	bool rounds_ideal; /* up to a whole number, because the numbers are small */
	bool narrows;      /* a tolerance below the default is the margin */
} limits[MEASURES] = {
	[MEASURE_BYTES] = { .margin = GOAL_TOLERANCE, .has_low = true, .narrows = true },
	[MEASURE_REPLICAS] = { .margin = 100, .has_low = true },
	[MEASURE_TOPIC] = { .margin = 250, .rounds_ideal = true },
	[MEASURE_DIR_BYTES] = { .margin = 60 },
	[MEASURE_LEADERS] = { .margin = 60, .has_low = true, .narrows = true },
	[MEASURE_LED] = { .margin = 100 },
	[MEASURE_TOPIC_LEADERS] = { .margin = 340, .rounds_ideal = true },
	[MEASURE_COORDINATORS] = { .margin = 250, .rounds_ideal = true },
	[MEASURE_FAILOVER] = { .margin = 200 },
	[MEASURE_SENT] = { .margin = 250 },
	[MEASURE_COPIED] = { .margin = 50 },
	[MEASURE_MOVES] = { .margin = 150 },
};

static int64_t round_down(double value)
{
	return (int64_t)(value + ROUNDING_ERROR);
}

static int64_t round_up(double value)
{
	int64_t whole = round_down(value);

	return value - (double)whole > ROUNDING_ERROR ? whole + 1 : whole;
}

double measure_margin(enum measure measure, int tolerance)
{
	if (tolerance < GOAL_TOLERANCE && limits[measure].narrows)
		return tolerance / 1000.0;
	return (limits[measure].margin + MAX(tolerance - GOAL_TOLERANCE, 0)) / 1000.0;
}

static double base_of(enum measure measure, double ideal)
{
	return limits[measure].rounds_ideal ? (double)round_up(ideal) : ideal;
}

struct band measure_band(enum measure measure, double ideal, int tolerance)
{
	double margin = measure_margin(measure, tolerance);
	struct band band = { .high = round_down(base_of(measure, ideal) * (1 + margin)) };

	band.high = MAX(band.high, round_up(ideal));
	if (limits[measure].has_low && margin < 1)
		band.low = MIN(round_up(ideal * (1 - margin)), round_down(ideal));
	return band;
}

int64_t measure_limit_after(enum measure measure, double ideal, int tolerance, double ratio_before)
{
	int64_t limit = measure_band(measure, ideal, tolerance).high;
	double as_before = base_of(measure, ideal) * (ratio_before + DRIFT);

	if (as_before >= (double)INT64_MAX)
		return INT64_MAX;
	return MAX(limit, round_down(as_before));
}

bool measure_topic_is_large(size_t n_partitions, int64_t bytes, int n_brokers, int64_t all_bytes)
{
	return bytes > 0 && bytes >= all_bytes / 50 && n_partitions >= 2 * (size_t)n_brokers;
}

bool measure_topic_coordinates(const char *topic)
{
	return str_same(topic, OFFSETS_TOPIC) || str_same(topic, TRANSACTIONS_TOPIC) ||
		str_same(topic, SHARE_STATE_TOPIC);
}
