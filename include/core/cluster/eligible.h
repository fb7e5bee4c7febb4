/* SPDX-License-Identifier: Apache-2.0 */
/* The replicas that may lead a KRaft partition whose ISR is empty (KIP-966). */
#ifndef CORE_CLUSTER_ELIGIBLE_H
#define CORE_CLUSTER_ELIGIBLE_H

#include "base/units.h"
#include "core/cluster/types/ids.h"

enum { ELIGIBLE_REFRESH_MS = 5000 };

struct eligible {
	mono_ms seen;
	bool is_known;         /* false: the broker refused, or described another state */
	struct ids replicas;   /* they have all acknowledged records, unless they have crashed */
	struct ids last_known; /* the last leader, which Kafka elects if no replica is eligible */
};

/* One page of DescribeTopicPartitions. */
struct eligible_list {
	struct eligible_entry {
		char *topic;
		int32_t partition; /* negative: the broker didn't describe the topic */
		int32_t leader_epoch;
		struct eligible eligible;
	} *v;
	size_t n;
};

void eligible_free(struct eligible **pp);
void eligible_list_fini(struct eligible_list *list);

#endif
