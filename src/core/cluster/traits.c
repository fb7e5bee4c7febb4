/* SPDX-License-Identifier: Apache-2.0 */
/* The traits of each mode. A new mode needs a row. */
#include "core/cluster/cluster.h"

static const struct traits by_mode[] = {
	[MODE_ZOOKEEPER] = { .has_markers = true,
		.knows_times = true,
		.knows_registrations = true,
		.mode = "zookeeper",
		.origin = "ZooKeeper",
		.moves_unread = "some topics or /admin/reassign_partitions can't be read, so a "
				"move may be running",
		.id_advice = "Check that kafops can read /cluster/id in ZooKeeper",
		.timeout_advice = ", or leave the brokers out with --from zookeeper" },
	[MODE_BROKERS] = { .hides_topics = true,
		.hides_queues = true,
		.polls_configs = true,
		.mode = "brokers",
		.origin = "Kafka",
		.gap = "without ZooKeeper",
		.unchecked = "most checks need ZooKeeper",
		.znode_refusal = "it needs --zookeeper",
		.moves_unread =
			"the controller hasn't listed its reassignments, so a move may be running",
		.id_advice = "Check that a broker answers",
		.timeout_advice = "" },
};

static const struct traits kraft = { .hides_topics = true,
	.polls_configs = true,
	.mode = "kraft",
	.origin = "Kafka",
	.gap = "in KRaft mode",
	.unchecked = "not checked in KRaft mode",
	.znode_refusal = "it doesn't work in KRaft mode",
	.moves_unread = "the controller hasn't listed its reassignments, so a move may be running",
	.id_advice = "Check that a broker answers",
	.timeout_advice = "" };

const struct traits *cluster_traits(const struct cluster *cl)
{
	return cl->kraft.is_on ? &kraft : &by_mode[cl->mode];
}
