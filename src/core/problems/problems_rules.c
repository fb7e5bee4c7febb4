/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The texts of each kind of problem, and for how long a finding is held back. What lags in a healthy cluster, and how much:
 *   the controller takes a new reassignment, topic or marker    milliseconds; the larger the plan, the longer
 *   a new controller does what the one before left             under a second
 *   brokers report an ISR before Kafka 2.7                     5 s, up to 60 s while others change (ReplicaManager.maybePropagateIsrChanges)
 *   metadata, the controller's moves; log dirs                  queried every 5 s; every 30 s, or more rarely where answers are long
 *
 * Advice must be safe in every situation in which it is shown. A broker is restarted or stopped only while a controller works
 * (or what it leads goes offline), and a directory is moved out of a log dir, not deleted: that can be undone.
 */
#include "problems_parts.h"

enum { SECOND = 1000, MINUTE = 60000 };

#define KIND(kind) (UINT64_C(1) << PROBLEM_##kind)
/* What stays as it is while no controller works. */
#define WITHOUT_CONTROLLER (KIND(CONTROLLER_DIFFERS) | KIND(NO_ELECTION) | KIND(ZOMBIE_REASSIGNMENT) | KIND(NO_STATE_NODES) | \
	KIND(MARKER_WITHOUT_TOPIC) | KIND(METADATA_LISTS_GONE) | KIND(METADATA_MISSES) | KIND(STATE_DIFFERS) | KIND(REPLICA_REFUSED))

#define RESTORE_TOPIC_ID "Read the id in the file partition.metadata of a replica, and write the node again with this `topic_id`, with `set`. "
#define GET_TOPIC "{zk-shell} get /brokers/topics/{topic}"

const struct problem_rule problem_rules[PROBLEM_KINDS] = {
	[PROBLEM_NO_CONTROLLER] = {
		.name = "no working controller", .names = "no working controller", .group = GROUP_TOPICS, .is_poison = true,
		.hold = 15 * SECOND, .by_controller = true, .causes = WITHOUT_CONTROLLER,
		.advice = {
			WITHOUT_ELECTIONS,
			"Move the controller: {move-controller|use the console}. Don't restart or stop a broker before a controller works: the partitions that it leads would go offline.",
			NULL, .moves_controller = true,
		},
	},
	[PROBLEM_DATA_LOST] = {
		.name = "topics missing in ZooKeeper", .names = "topics missing in ZooKeeper", .group = GROUP_DISKS, .is_poison = true,
		.hold = 15 * SECOND, .causes = KIND(ORPHAN_REPLICA) | KIND(ORPHAN_ADOPTED) | KIND(METADATA_LISTS_GONE),
		.advice = {
			"These disks may hold the only copy. If a client creates a topic with one of these names, the old records can be lost.",
			"Delete nothing, neither topics nor directories, and don't restart brokers. First compare zookeeper.connect of each broker, with its "
			"chroot, with what it was before, and correct it. If it was right and you have a backup, stop the clients and the brokers, restore ZooKeeper "
			"(snapshot and transaction log) from before the loss, then start the brokers. Before the start, compare the cluster id in ZooKeeper with "
			"cluster.id in meta.properties of each log dir. If the ids differ, ZooKeeper doesn't have the old data yet: don't edit or delete "
			"meta.properties. Without a backup, leave the brokers running and copy all log dirs to a safe place first.",
			.command = "{zk-shell} get /cluster/id",
		},
	},
	[PROBLEM_CONFIG_TYPE] = {
		.name = "config that Kafka can't read", .names = "configs that Kafka can't read", .group = GROUP_CONFIGS, .is_poison = true,
		.causes = KIND(NO_ELECTION),
		.many = "{n} configs in ZooKeeper have a value that is no JSON string. Kafka can't read any of these configs.",
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_CONFIG_VALUE] = {
		.name = "config value that Kafka rejects", .names = "config values that Kafka rejects", .group = GROUP_CONFIGS, .is_poison = true,
		.many = "{n} settings of topics have a value that Kafka rejects.",
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_REASSIGN_NO_LIST] = {
		.name = "reassignment node without a list", .names = "reassignment nodes without a list", .group = GROUP_REASSIGN, .is_poison = true,
		.causes = KIND(ELECTION_STORM),
		.advice = {
			"The controller doesn't answer requests to reassign partitions. After the next election, each new controller fails at once, "
			"about ten times a second, until the node is deleted.",
			"Delete the node before the next election. Moves in progress continue. Submit new moves with --bootstrap-server, not with "
			"--zookeeper: the controller may not notice a new node.",
			.command = "{zk-shell} delete /admin/reassign_partitions",
		},
	},
	[PROBLEM_REASSIGN_QUOTED] = {
		.name = "reassignment node with quoted broker ids", .names = "reassignment nodes with quoted broker ids", .group = GROUP_REASSIGN,
		.is_poison = true, .causes = KIND(ELECTION_STORM),
		.advice = {
			"The controller, at the latest the next one, copies the strings into the topic node. After that, the next election of a controller fails, and "
			"so does each one after it.",
			"Before the next election, reassign these partitions to the replicas that they have now, in the same order. This removes the entries. "
			"PLAN.json names each partition of the node with these replicas, as numbers.",
			"{zk-shell} get /admin/reassign_partitions\n"
			REASSIGN_COMMAND " --reassignment-json-file PLAN.json --execute --additional", .needs_2_6 = true,
		},
	},
	[PROBLEM_TOPIC_QUOTED] = {
		.name = "topic node with quoted broker ids", .names = "topic nodes with quoted broker ids", .group = GROUP_TOPICS, .is_poison = true,
		.causes = KIND(ELECTION_STORM),
		.many = "The nodes of {n} topics in /brokers/topics have broker ids as strings (\"1\" for 1).",
		.advice = {
			"The partitions work until the next election of a controller. After that no controller can start: no partition gets a new "
			"leader, and no topic is created, moved or deleted.",
			"Don't restart the controller. Before the next election, reassign the partitions to the replicas that they had. This repairs the node, although "
			"the tool reports an unexpected error. After an election, or if the tool gets no answer (Kafka 2.5), write the node by hand: "
			"broker ids as numbers, no adding and no removing replicas. Then move the controller.",
			PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
		},
	},
	[PROBLEM_TOPIC_TYPE] = {
		.name = "topic data that Kafka can't read", .names = "topic data that Kafka can't read", .group = GROUP_TOPICS, .is_poison = true,
		.causes = KIND(ELECTION_STORM),
		.many = "{n} nodes in /brokers/topics have data that Kafka can't read.",
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_TOPIC_NEGATIVE] = {
		.name = "negative partition number", .names = "negative partition numbers", .group = GROUP_TOPICS, .is_poison = true,
		.many = "{n} nodes in /brokers/topics have a partition with a negative number.",
		.advice = {
			"A broker with several log dirs can lose the partition's records when it restarts: it creates an empty log in another log dir. After that "
			"the broker can't start again. kafka-topics --describe fails for all topics.",
			"Don't restart brokers yet. Write the node again without this partition, with `set`. Then move the controller: {move-controller|use the console}. After that, restart "
			"the partition's brokers one by one, while no partition is under-replicated. While a broker is stopped, move the partition's directory out "
			"of its log dirs (the name has two hyphens before the number).",
			"{zk-shell} get /brokers/topics/{topic}", .moves_controller = true,
		},
	},
	[PROBLEM_EPOCH_TYPE] = {
		.name = "controller epoch that Kafka can't read", .names = "controller epochs that Kafka can't read", .group = GROUP_CLUSTER, .is_poison = true,
		.advice = {
			"The controller works until the next election. After that no controller can start: no partition gets a new leader, and no topic is "
			"created, moved or deleted.",
			"Don't restart the controller. Write a number that is larger than each epoch before: controller.log of the brokers has the last "
			"one. With a smaller number, brokers ignore the next controller.",
			.command = "{zk-shell} set /controller_epoch NUMBER",
		},
	},
	[PROBLEM_EPOCH_BEHIND] = {
		.name = "controller epoch too low", .names = "controller epochs too low", .group = GROUP_TOPICS, .is_poison = true,
		.hold = 5 * SECOND, .causes = KIND(NO_ELECTION),
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_ELECTION_TYPE] = {
		.name = "leader election request that Kafka can't read", .names = "leader election requests that Kafka can't read", .group = GROUP_CLUSTER,
		.is_poison = true, .causes = KIND(ELECTION_STORM),
		.advice = {
			"After the next election of a controller, each new controller fails at once, many times a second, until the node is deleted.",
			"Delete the node. It is only a request to elect preferred leaders. To repeat the request, use kafka-leader-election.",
			.command = "{zk-shell} delete /admin/preferred_replica_election",
		},
	},
	[PROBLEM_REASSIGN_LEFTOVER] = {
		.name = "leftover reassignment entry", .names = "leftover reassignment entries", .group = GROUP_REASSIGN, .is_poison = true,
		.hold = 30 * SECOND, .by_controller = true,
		.many = "/admin/reassign_partitions has {n} entries that the controller doesn't work on.",
		.advice = {
			"The next election of a controller executes the entry as a new reassignment.",
			"Reassign the partition to the replicas that it has now, in the same order. This removes the entry. If the move is still wanted, name "
			"the new replicas instead. All brokers in the plan must be up. Don't delete the node: the controller may not notice the next one.",
			PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
		},
	},
	[PROBLEM_ELECTION_STORM] = {
		.name = "repeated controller elections", .names = "repeated controller elections", .group = GROUP_CLUSTER, .is_poison = true,
		.causes = WITHOUT_CONTROLLER | KIND(NO_CONTROLLER),
		.advice = {
			.next = "No controller stays long enough to work. " WITHOUT_ELECTIONS,
			.mends = "Fix the other critical problems in this list first: they can be the cause. Otherwise look in controller.log for the error after "
			"each election, and in server.log for lost ZooKeeper sessions (long pauses of the JVM, a slow ensemble). Don't restart brokers: "
			"the partitions that they lead would go offline.",
		},
	},
	[PROBLEM_NO_ELECTION] = {
		.name = "stuck leader elections", .names = "stuck leader elections", .group = GROUP_TOPICS, .is_poison = true,
		.hold = 30 * SECOND, .by_controller = true,
		.advice = {
			"Clients can't read or write these partitions until the controller elects a leader.",
			"Look in controller.log of the controller for an error at this time, and correct its cause. Then, or if there is no error, move the "
			"controller: {move-controller|use the console}. Don't restart the brokers that hold the in-sync replicas.",
			NULL, .moves_controller = true,
		},
	},
	[PROBLEM_TOPIC_ID_MISSING] = {
		.name = "topic id missing", .names = "topic ids missing", .group = GROUP_TOPICS, .is_poison = true,
		.many = "{n} nodes in /brokers/topics have no topic id.",
		.advice = {
			"The next controller gives the topic a new id. Then brokers refuse their replicas, which can stop producers (KAFKA-14190).",
			"Don't restart or move the controller. " RESTORE_TOPIC_ID "Don't use tools older than Kafka 2.8 with --zookeeper: they remove the id.",
			.command = GET_TOPIC,
		},
	},
	[PROBLEM_TOPIC_ID_CHANGED] = {
		.name = "topic id changed", .names = "topic ids changed", .group = GROUP_TOPICS, .is_poison = true,
		.many = "{n} nodes in /brokers/topics have another topic id than before.",
		.advice = {
			"Brokers refuse a new leader for the topic, and a broker that restarts refuses its replicas. This can stop producers (KAFKA-14190).",
			"Don't restart brokers or elect leaders yet. " RESTORE_TOPIC_ID "Then move the controller: {move-controller|use the console}. "
			"If the ids are the same, ignore this problem.",
			GET_TOPIC, .moves_controller = true,
		},
	},
	[PROBLEM_REPLICA_REFUSED] = {
		.name = "replica refused by its broker", .names = "replicas refused by their brokers", .group = GROUP_DISKS, .is_poison = true,
		.hold = 20 * SECOND, .answers = 2, .by_controller = true,
		.many = "Brokers have {n} of their replicas on disk, but don't use them.",
		.advice = {
			"The replica copies nothing. If it is the leader, producers and consumers can't use the partition.",
			"Compare `topic_id` in the topic's node with the file partition.metadata of each replica. If all replicas agree on another id, "
			"write that id into the node, with `set`, and move the controller. If only this replica differs, it is of a deleted topic: stop its "
			"broker while the other replicas are in sync, move the directory out of the log dir, and start the broker. If no id differs, see "
			"state-change.log of the broker.",
			.command = GET_TOPIC,
		},
	},
	[PROBLEM_CLOCK] = {
		.name = "clock differs from ZooKeeper's", .names = "clock differs from ZooKeeper's", .group = GROUP_CLUSTER, .hold = 15 * SECOND,
		.advice = {
			.next = "Ages and durations on the screen are wrong by the difference. kafops corrects for a fast clock before it removes a leftover throttle.",
			.mends = "Check the time synchronization of this host and of the ZooKeeper servers.",
		},
	},
	[PROBLEM_FOREIGN_BROKERS] = {
		.name = "brokers of another cluster", .names = "brokers of another cluster", .group = GROUP_CLUSTER,
		.advice = {
			"kafops ignores what these brokers report. Log dirs, sizes and the controller's moves are unknown.",
			"Start kafops with the bootstrap servers of the cluster that uses this ZooKeeper. If they are right, check where the host names and ports in "
			"/brokers/ids lead from this machine (DNS, tunnels), and whether the brokers use another ZooKeeper or chroot.",
			.command = "{zk-shell} get /cluster/id",
		},
	},
	[PROBLEM_MIGRATION_LEFT] = {
		.name = "/migration is left from a rollback", .names = "/migration is left from a rollback", .group = GROUP_CLUSTER,
		.advice = {
			"The cluster works. But the next migration would take its metadata for copied, and drop the topics that are newer than the rollback.",
			"Check that the KRaft controllers of the last migration are stopped. Then delete the node. For the next migration, format new controllers.",
			.command = "{zk-shell} delete /migration",
		},
	},
	[PROBLEM_CONTROLLER_DIFFERS] = {
		.name = "another controller in metadata", .names = "another controller in metadata", .group = GROUP_CLUSTER, .hold = 15 * SECOND,
		.answers = 3, .by_controller = true,
		.advice = {
			.next = "Clients of that broker send requests for the controller to the wrong broker, which refuses them.",
			.mends = "This usually ends within a second of an election. If it stays, check whether the controller reaches that broker (network, listener, "
			"errors in controller.log). If it does, restart that broker, not the controller. First make sure that no partition is under-replicated.",
		},
	},
	[PROBLEM_NEW_ID] = {
		.name = "broker with a new id", .names = "brokers with a new id", .group = GROUP_DISKS, .join = JOIN_BROKER, .hold = 15 * SECOND,
		.causes = KIND(ORPHAN_ADOPTED),
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_FLAPPING] = {
		.name = "flapping replica", .names = "flapping replicas", .group = GROUP_FLAPS, .join = JOIN_BROKER,
		.many = "{n} replicas on broker {broker} keep leaving and rejoining their ISRs.",
		.advice = {
			.next = "Before each drop, producers with acks=all wait for the replica. After it, the partition has one in-sync copy less. "
			"kafops lists the replica until it has been stable for 5 minutes.",
			.mends = "Check broker {broker} for long GC pauses, a slow disk, a saturated network or a replication throttle. If several brokers flap "
			"under one leader, check that leader. Until then, avoid stopping the other brokers of these partitions.",
		},
	},
	[PROBLEM_ZOMBIE_REASSIGNMENT] = {
		.name = "stuck reassignment", .names = "stuck reassignments", .group = GROUP_MOVES, .hold = 15 * SECOND, .answers = 3, .by_controller = true,
		.many = "{n} partitions have adding or removing replicas in ZooKeeper, but the controller doesn't list them as moving.",
		.advice = {
			"The controller doesn't work on it. The next election of a controller resumes the move.",
			"Submit the move again, or reassign the partition to the replicas that you want instead.",
			PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
		},
	},
	[PROBLEM_ORPHAN_REPLICA] = {
		.name = "orphan replica", .names = "orphan replicas", .group = GROUP_DISKS, .join = JOIN_BROKER, .hold = 45 * SECOND, .answers = 2,
		.many = "Broker {broker} has {n} replicas on its disks whose topics don't exist in ZooKeeper.",
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_ORPHAN_ADOPTED] = {
		.name = "orphan replica of an existing topic", .names = "orphan replicas of existing topics", .group = GROUP_DISKS, .join = JOIN_BROKER,
		.hold = 45 * SECOND, .answers = 2,
		.many = "Broker {broker} has {n} replicas on its disks that ZooKeeper assigns to other brokers.",
		.advice = { "", "", .command = NULL },
	},
	[PROBLEM_NO_STATE_NODES] = {
		.name = "topic without a leader election", .names = "topics without a leader election", .group = GROUP_TOPICS, .hold = MINUTE, .by_controller = true,
		.many = "{n} topics have partitions that never had a leader.",
		.advice = {
			.next = "Clients can't read or write these partitions, and brokers don't list them. A deletion fails with \"unknown topic or partition\".",
			.mends = "The controller elects a leader when one of the assigned brokers is up. Start these brokers. If one is up, look in controller.log for "
			"the name of the topic.",
		},
	},
	[PROBLEM_MARKER_WITHOUT_TOPIC] = {
		.name = "deletion marker without a topic", .names = "deletion markers without a topic", .group = GROUP_NAMES, .hold = 30 * SECOND, .by_controller = true,
		.many = "/admin/delete_topics has {n} markers for topics that don't exist.",
		.advice = {
			"A working controller removes such a marker at once. This controller has not seen it, is busy, or can't remove it because the marker has child nodes.",
			"Wait: the marker is removed with the next deletion or the next election. If it stays, look for child nodes of the marker. If it "
			"has any, delete the child nodes, not the marker.",
			.command = "{zk-shell} ls /admin/delete_topics/{topic}",
		},
	},
	[PROBLEM_METADATA_LISTS_GONE] = {
		.name = "topic only in metadata", .names = "topics only in metadata", .group = GROUP_NAMES, .hold = 15 * SECOND, .answers = 3, .by_controller = true,
		.many = "Brokers still list {n} topics that don't exist in ZooKeeper.",
		.advice = {
			.next = "Clients still read and write the topic, but it is lost when the brokers restart or another controller is elected. It can't be created or deleted "
			"(TOPIC_ALREADY_EXISTS).",
			.mends = "This usually means that someone deleted the topic's node by hand. Don't restart brokers before you know whether the topic is needed. If it is, "
			"copy its records now, with a consumer. If it isn't, restart the brokers that list it, one by one, while no partition is "
			"under-replicated. Its replicas then show as orphan replicas.",
		},
	},
	[PROBLEM_METADATA_MISSES] = {
		.name = "topic missing in metadata", .names = "topics missing in metadata", .group = GROUP_TOPICS, .hold = 15 * SECOND, .answers = 3, .by_controller = true,
		.many = "ZooKeeper has {n} topics without a deletion marker that brokers no longer list.",
		.advice = {
			.next = "Clients can't find the topic. If someone removed its deletion marker while it was being deleted, the deletion continues. After an "
			"election of a controller before the end, the topic comes back empty.",
			.mends = "If the topic should be deleted, wait, or delete it again when it is back. If not, don't start brokers that are down and hold a replica: "
			"they would delete it. Copy its directories from their log dirs first, then look in controller.log for the name of the topic.",
		},
	},
	[PROBLEM_STATE_DIFFERS] = {
		.name = "leader or ISR differs", .names = "leaders or ISRs differ", .group = GROUP_TOPICS, .hold = 20 * SECOND, .answers = 4, .by_controller = true,
		.many = "The leader or ISR of {n} partitions in ZooKeeper differs from the metadata of brokers.",
		.advice = {
			"Clients of that broker may ask the wrong leader, which refuses them. Tools that ask brokers show another ISR than ZooKeeper.",
			"This usually ends when the leader or ISR changes next. If it stays, check whether the controller reaches that broker (network, errors in "
			"controller.log). If someone wrote the state node by hand, or the controller works and reaches the broker, let another broker "
			"become the controller: it reads ZooKeeper again and updates all brokers.",
			NULL, .moves_controller = true,
		},
	},
	[PROBLEM_DIR_OFFLINE] = {
		.name = "log dir offline", .names = "log dirs offline", .group = GROUP_DISKS, .join = JOIN_BROKER,
		.many = "Broker {broker} can't use {n} of its log dirs (KAFKA_STORAGE_ERROR).",
		.advice = {
			.next = "The replicas in the dir are out of sync. Partitions without another in-sync replica have no leader. The dir stays offline until the "
			"broker restarts, also after the disk is repaired. If its last log dir fails, the broker stops.",
			.mends = "First check for offline partitions: this dir may hold the only copy of their records. If so, save the dir before you replace the "
			"disk. Then look for the disk error in the broker's server.log, repair and mount the disk or mount an empty one, and restart the "
			"broker. It copies what is missing from the leaders. Partitions without another in-sync replica are offline during the restart.",
		},
	},
	[PROBLEM_UNCOMPACTED] = {
		.name = "replica not compacted", .names = "replicas not compacted", .group = GROUP_DISKS, .join = JOIN_BROKER,
		.many = "Broker {broker} has log.cleaner.enable=false, and {n} replicas that are much larger than on other brokers.",
		.advice = {
			.next = "The broker's replicas of compacted topics keep growing.",
			.mends = "Remove log.cleaner.enable=false from the broker's server.properties. Restart the broker while no partition is under-replicated.",
		},
	},
	[PROBLEM_DUPLICATE_FUTURE] = {
		.name = "replica twice on one broker", .names = "replicas twice on one broker", .group = GROUP_DISKS, .join = JOIN_BROKER, .hold = 45 * SECOND, .answers = 2,
		.many = "Broker {broker} has {n} replicas twice in its log dirs.",
		.advice = {
			.next = "At its next start the broker may stop with an error about duplicate log directories.",
			.mends = "Cancel the copy: move the replica to the log dir that it is in now. If the broker then still lists both, stop the broker while no "
			"partition is under-replicated, move the directory whose name ends in -future out of the log dir, and start the broker.",
		},
	},
	[PROBLEM_THROTTLE_LEFT] = {
		.name = "throttle without a move", .names = "throttles without a move", .group = GROUP_THROTTLES, .hold = 5 * MINUTE,
		.many = "{n} replication throttles are set, but no replica is being moved.",
		.advice = { "", "", .command = NULL },
	},
};
