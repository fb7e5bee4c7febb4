# SPDX-License-Identifier: Apache-2.0
#
# Turns a plan into the file of a run that has ended, for the manual's report. Scripted brokers end
# each move at once, so a run on them has no times and rates to show.

1767395045000 as $start | 6540000 as $duration | ($start + $duration) as $finish
| def size: $cluster.topics[.topic].partitions[.partition | tostring].size;
  def copied_to($broker): [.partitions[] | select(.replicas - .from == [$broker]) | size] | add;
{
    version: 9, id: "drain-4-20260102-230405", cluster_id: $cluster.id, goal, throttle,
    user: "ada", host: "ops1", mode: "active", log_dir_sizes: [], lists: [], notes: [],
    started_at: $start, sent_at: $start, ended_at: $finish, watched_until: $finish, polled: true,
    goal_result: "Broker 4 is empty.", staying: [{broker: 4, replicas: 0}],
    rates: [(1, 2, 3) as $broker | {
        broker: $broker, setting: "follower.replication.throttled.rate", values: [.throttle], restored: true,
        throttle, copied_bytes: copied_to($broker), copy_ms: $duration, peak: 49000000
    }],
    partitions: [.partitions[] | del(.log_dirs) + {
        bytes: size, state: "done", accepted: true, arrived: true, sent_at: $start, ended_at: $finish
    }]
}
