/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What follows from the checks of --map-address (link_info.map). A forwarded port can lead to
 * another broker than the one that is meant, and most answers don't say who sent them.
 */
#ifndef CORE_CHANGE_ADDRESS_MAP_H
#define CORE_CHANGE_ADDRESS_MAP_H

#include <stdint.h>

struct appraisal;
struct arena;
struct broker;
struct cluster;

/* Why LINK_MAP_UNCHECKED, without a full stop. Takes the broker's id. */
#define MAP_UNCHECKED_TEXT                                                                        \
	"kafops can't check that --map-address leads to broker %d. Before Kafka 4.4, that needs " \
	"DESCRIBE_CONFIGS on the cluster"

/* An entry that is wrong, and what to do, without a full stop. NULL: none is known to be wrong. */
const char *map_error(const struct cluster *cl);
/* The link that has that error. */
const struct link_info *map_wrong_link(const struct cluster *cl);
/* The broker's own address can't be reached, and kafops reaches the others only through the map. */
bool map_lacks(const struct cluster *cl, const struct broker *br);
/* Why no change may be sent: an entry is wrong, or its first check is in progress. Or NULL. */
const char *map_refusal(const struct cluster *cl, struct arena *ar);
/* Why no change may be sent that is meant for this one broker, or NULL. */
const char *map_refusal_of_broker(const struct cluster *cl, int32_t broker, struct arena *ar);
/*
 * librdkafka doesn't check where an entry leads. Another cluster may report no writes, and two
 * entries that lead to one broker hide the other broker's groups. Marks such answers as unknown.
 * A broker that the map lacks hides its groups, too.
 */
void map_doubt_appraisal(const struct cluster *cl, struct appraisal *ap);

#endif
