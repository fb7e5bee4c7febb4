/* SPDX-License-Identifier: Apache-2.0 */
/* What brokers answer to DescribeConfigs. */
#ifndef CORE_CLUSTER_CONFIG_ANSWERS_H
#define CORE_CLUSTER_CONFIG_ANSWERS_H

#include "base/units.h"
#include "core/cluster/types/config.h"

/* A value that the broker hides is SETTING_HIDDEN. */
struct broker_settings {
	struct kafka_config in_force;  /* those that kafops looks at; also the event's u.config */
	struct kafka_config overrides; /* set on this broker; complete only with has_defaults */
	struct kafka_config defaults;  /* set for all brokers */
	bool has_defaults;             /* they were requested and readable */
};
void broker_settings_fini(struct broker_settings *settings);

/* All settings of a broker, with their sources. */
struct broker_description {
	struct arena *ar;
	struct reported_config *v; /* sorted by key */
	size_t n;
};
void broker_description_fini(struct broker_description *description);

struct topic_config {
	char *topic;
	char *why;    /* the broker refused; NULL: it didn't */
	bool is_read; /* neither this nor `why`: the broker doesn't know the topic */
	struct kafka_config overrides;
};

struct topic_configs {
	struct topic_config *v;
	size_t n;
	dur_ms round_trip;
};
void topic_configs_fini(struct topic_configs *configs);

#endif
