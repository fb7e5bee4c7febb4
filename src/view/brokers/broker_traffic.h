/* SPDX-License-Identifier: Apache-2.0 */
/* What producers write to a broker, and why it gets more than the others. Rates are per second. */
#ifndef VIEW_BROKERS_BROKER_TRAFFIC_H
#define VIEW_BROKERS_BROKER_TRAFFIC_H

#include "view/list/rate_fields.h"

enum { BUSIEST_TOPICS = 3 };

struct led_topic {
	char name[ZNODE_NAME_MAX + 1];
	double per_s;
	size_t n_led, n_partitions;
	int32_t busiest; /* a partition */
	double busiest_per_s;
};

struct broker_traffic {
	struct led_topic topics[BUSIEST_TOPICS]; /* the busiest first; unused ones have no rate */
	/* The busy partitions that have another preferred leader. */
	size_t n_borrowed;
	double borrowed_per_s;
};

/* It gets half as much again as the mean of the other brokers. */
bool broker_is_hot(const struct cluster *cl, const struct broker *br);
struct broker_traffic broker_traffic_of(const struct cluster *cl, const struct broker *br);
/* Writes head lines, if the broker's rates are known. */
void broker_traffic_describe(
	struct view *view, const struct broker *br, const struct broker_traffic *traffic);

/* A head line's start: a topic in `columns`, its share of `total` as a bar, and its rate. */
struct cell topic_rate_cell(
	const struct view *view, const char *topic, size_t columns, double per_s, double total);

#endif
