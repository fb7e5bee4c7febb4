/* SPDX-License-Identifier: Apache-2.0 */
/* How long Kafka needs for things. core/cluster/rules.md says which rule uses which time. */
#ifndef CORE_CLUSTER_DELAYS_H
#define CORE_CLUSTER_DELAYS_H

#include "base/units.h"

enum {
	/* From the controller to the brokers' caches (ControllerChannelManager). */
	CACHE_LAG_MS = 500,        /* to one cache, usually */
	CACHE_SPREAD_MS = 1000,    /* to all caches */
	LONG_CACHE_LAG_MS = 60000, /* if the controller's queue for that broker is long */
	/* In ZooKeeper mode (KafkaController.onControllerFailover). */
	CACHE_FILL_MS = 10000, /* a controller has sent all partitions to a new broker */
	LOAD_PARTITION_MS = 2, /* a new controller has read one partition's state; an estimate */
	/* Before Kafka 2.7, a leader reports within 60 s, and checks every 2.5 s (ReplicaManager).
	 */
	ISR_DELAY_MS = 62500,

	/* A quiet KRaft controller writes a record, the tick (metadata.max.idle.interval.ms). */
	QUORUM_TICK_MS = 500,
	TICK_MOST_MS = 700,         /* as seen by polls; a change can pass for a tick this long */
	STANDSTILL_CHECK_MS = 1000, /* without a tick for so long, kafops queries the quorum */
	TICK_LATE_MS = 1500,        /* three ticks, or three fetches of a voter, are missing */
	STANDSTILL_MS = 2000,       /* controller.quorum.fetch.timeout.ms */
	VOTER_LOST_MS = 5000,
	FORWARDED_DEADLINE_MS = 5000, /* a new controller takes over within 2 to 4 s */
	FORWARDED_RETRY_MS = 60000,   /* a broker retries a forwarded request (BrokerServer) */

	SLOW_ANSWER_MS = 250,  /* a slower answer has waited in a queue or on the network */
	DATA_RECENT_MS = 3000, /* data is recent for this long, plus the time of some readings */
	OVERSLEPT_MS = 1000
};

/* A timer is so late that kafops was suspended, and has had no chance to see an answer. */
static inline bool has_overslept(dur_ms late)
{
	return late >= OVERSLEPT_MS;
}

#endif
