/* SPDX-License-Identifier: Apache-2.0 */
/* Measures produce rates and copy rates from the sizes that brokers report. Pure. */
#ifndef CORE_REASSIGN_GROWTH_H
#define CORE_REASSIGN_GROWTH_H

#include "core/cluster/cluster.h"
#include "core/throttles/throttle_effect.h"

/* The sample for a plan by traffic: by default, and at least. */
enum { GROWTH_SAMPLE_MS = 30000, GROWTH_LEAST_MS = 8000 };

struct growth *growth_new(void);
void growth_free(struct growth **pp);
/* Call it when brokers have reported their log dirs. Reads only the new reports. */
void growth_sample(struct growth *gr, const struct cluster *cl);

/* Rates are bytes per second, and -1 until they are measured. `gr` and `topic` may be NULL. */
const struct topic_growth *growth_topic(const struct growth *gr, const struct topic *tp);
/* What producers write to tp->parts[at]. */
int64_t growth_writes(const struct topic_growth *topic, size_t at);
/* The mean of growth_writes over all samples since growth_restart, or since a gap in the samples.
 */
int64_t growth_mean(const struct topic_growth *topic, size_t at);
void growth_restart(struct growth *gr);
/* A live broker whose samples are too short for these means, or NULL. */
const struct broker *growth_unmeasured(const struct growth *gr, const struct cluster *cl);
/* The shortest time that the means of a live broker cover. 0: some broker is unmeasured. */
dur_ms growth_measured(const struct growth *gr, const struct cluster *cl);
/* The highest rate at which the broker has received new replicas without a throttle. */
int64_t growth_copy_rate(const struct growth *gr, int32_t broker);

#endif
