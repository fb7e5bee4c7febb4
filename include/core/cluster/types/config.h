/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of a topic or broker, from a znode or from DescribeConfigs. */
#ifndef CORE_CLUSTER_TYPES_CONFIG_H
#define CORE_CLUSTER_TYPES_CONFIG_H

#include <stddef.h>

struct kafka_setting {
	char *key, *value;
};

struct kafka_config {
	struct kafka_setting *v; /* sorted by key */
	size_t n;
	char *bad_key;        /* the first by name whose value isn't a string; NULL: none */
	const char *bad_kind; /* what that value is: "null", "a number"; static */
	size_t n_bad;         /* how many settings are like that */
	struct kafka_setting *intended; /* with bad_key: all as strings, NULL if not evident */
	size_t n_intended;
};

int kafka_setting_cmp(const void *a, const void *b); /* by key, for qsort */
void kafka_config_fini(struct kafka_config *c);
const char *kafka_config_find(const struct kafka_config *c, const char *key); /* NULL: not set */

#endif
