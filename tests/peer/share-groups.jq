# SPDX-License-Identifier: Apache-2.0
# Broker 1 coordinates all groups, and passes the request for a share group's offsets on to broker 2.
def group($type; $topic; $offset):
    {type: $type, offsets: {($topic): {"0": $offset}}, members: {m: {partitions: {($topic): [0]}}}};
def topic($broker): {partitions: {"0": {replicas: [$broker], idle_seconds: 3600}}};
{
    kraft: true,
    groups_as_in: "4.2",
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {__consumer_offsets: topic(1), __share_group_state: topic(2), orders: topic(1), jobs: topic(1), mails: topic(1)},
    groups: {
        healthy: group("consumer"; "orders"; 100),
        stuck: group("classic"; "orders"; 40),
        queue: group("share"; "jobs"; 40),
        stopped: (group("share"; "mails"; 40) | del(.members))
    }
}
