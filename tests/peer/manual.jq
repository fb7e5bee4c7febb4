# SPDX-License-Identifier: Apache-2.0
#
# The cluster of the manual's examples: four brokers of Kafka 3.7 in KRaft mode.

def gib: . * 1073741824 | floor;
def by_number(f): [.[] | {key: tostring, value: f}] | from_entries;

# The partitions start at broker $first, and differ in size by up to a fifth.
def topic($count; $size; $first): {partitions: [range($count)] | by_number(. as $number | {
    replicas: [range(3) | (. + $number + $first - 1) % 4 + 1],
    size: ($size * (1 + $number % 5 / 20) | gib),
    end: 480000
})};
def idle($days): .partitions[].idle_seconds = $days * 86400 + 43200;
def offsets($count; $offset): [range($count)] | by_number($offset);
def reader($topic; $count; $offset): {
    offsets: {($topic): offsets($count; $offset)},
    members: {one: {partitions: {($topic): [range($count)]}}}
};

{
    id: "MkU3OEVBNTcwNTJENDM2Qk",
    kraft: true,
    apis: {dirs: [0, 4], fetch: [0, 16]},
    supported: {"metadata.version": [1, 19]},
    finalized: {"metadata.version": 19},
    settings: {"min.insync.replicas": {value: "2"}},
    brokers: [range(1; 5)] | by_number({log_dirs: {"/d": null, "/data/d1": "share", "/data/d2": "share"}}),
    topics: {
        __consumer_offsets: topic(1; 0.01; 1),
        clicks: topic(24; 25; 2),
        orders: topic(12; 20; 1),
        payments: (topic(4; 8; 3) | idle(2)),
        "team12.import": (topic(2; 3; 1) | idle(40)),
        "team12.test": (topic(1; 0.2; 2) | idle(104))
    },
    groups: {
        billing: reader("orders"; 12; 480000),
        importer: {offsets: {"team12.import": offsets(2; 480000)}},
        ledger: reader("payments"; 4; 480000),
        search: (reader("clicks"; 24; 480000) | .offsets.clicks."7" = 471930)
    }
}
