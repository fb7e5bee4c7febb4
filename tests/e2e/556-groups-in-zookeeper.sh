#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka's old consumer and Secor commit to /consumers, where no broker sees them. The brokers are scripted.
# A short --timeout ends a preview before its check for writes, which takes 10 s.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"

zk_up
brokers_with 'def old: {partitions: {"0": {idle_seconds: 34560000}}}; {
    apis: {metadata: [0, 7]},
    brokers: {"1": {}},
    topics: {__consumer_offsets: old, archived: old, mirrored: old, unused: old},
    groups: {mirror: {offsets: {mirrored: {"0": 100}}}}
}'
zookeeper=(--zookeeper "$KAFOPS_ZK/kafka")
make_nodes() { printf 'create-r\t/kafka%s\t%s\n' "$@" | must sandbox zk-batch; }

nodes=(/cluster/id '{"version":"1","id":"scripted"}' /controller_epoch 1
    /brokers/ids/1 '{"host":"127.0.0.1","port":1,"jmx_port":-1,"version":1}' /config/topics '' /consumers '')
for topic in __consumer_offsets archived mirrored unused; do
    nodes+=("/brokers/topics/$topic" '{"version":1,"partitions":{"0":[1]}}' "/config/topics/$topic" '{"version":1,"config":{}}'
        "/brokers/topics/$topic/partitions/0/state" '{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}')
done
make_nodes "${nodes[@]}"
printf 'create-e\t/kafka/controller\t{"version":1,"brokerid":1}\n' >"$scratch/controller"
must sandbox zk-hold controller "$scratch/controller" >/dev/null

preview()
{
    alone delete "${zookeeper[@]}" --timeout 3s --log-file "$scratch/reads.log" --topic "$1" >"$scratch/answer.log" 2>&1
    grep -i 'consumer group' "$scratch/answer.log"
}
without_groups()
{
    answer_of '[.items[].topic] | join(" ")' topics "${zookeeper[@]}" --without-groups --topic '[^_].*' --log-file "$scratch/reads.log"
}
# reads: of /consumers, since the last call.
reads() { sed -n 's|.*/consumers: \([0-9]*\) reads|\1|p' "$scratch/reads.log" | xargs && rm "$scratch/reads.log"; }

ok 'without such nodes, no group has offsets' grep -q 'No consumer group has offsets' <(preview archived)
is '... which costs one read' "$(reads)" 1
is '... as does the search' "$(without_groups) $(reads)" '0 "archived unused" 1'

make_nodes /consumers/secor/offsets/archived/0 100 /consumers/mirror/offsets/mirrored/0 100 /consumers/idle/ids ''
is 'a deletion names a group in ZooKeeper' "$(preview archived)" \
    'kafops: warning: Consumer groups with offsets on this topic: secor (in ZooKeeper).'
ok '... once, if it commits to Kafka too' grep -q 'this topic: mirror\.$' <(preview mirrored)
is 'the search sees that group' "$(without_groups)" '0 "unused"'

console_start "${zookeeper[@]}" --bootstrap-server "$address" --view topics --operate
wait_text archived
keys '/no-group newest>90d' Enter
ok "the console's search sees it" wait_text -E 'unused .* 400d ago +0'
ok '... and leaves out its topic' screen_lacks archived
keys Escape /archived Enter D
ok "the console's confirmation names it" wait_text 'secor (in ZooKeeper)'
terminals_stop

deletion=(delete "${zookeeper[@]}" --topic archived --operate --execute --expect-count 1 --expect-cluster script)
printf 'create-e\t/kafka/consumers/secor/%s\tsecor-1\n' ids/secor-1 owners/archived/0 >"$scratch/member"
make_nodes /consumers/secor/ids '' /consumers/secor/owners/archived ''
must sandbox zk-hold member "$scratch/member" >/dev/null
is 'while that group runs, the deletion is refused' "$(answer_of '.items[].error' "${deletion[@]}")" '3 "running-group"'
must sandbox zk-release member

must sandbox zk setAcl /kafka/consumers/secor/offsets world:anyone:cdwa
is 'with an unreadable node, no topic is without a group' "$(without_groups)" '5 ""'
ok '... and the warning names the node' warns '/consumers/secor/offsets in ZooKeeper is unknown \(no permission'
preview archived >/dev/null
ok '... as does a deletion' warns 'may be incomplete, because /consumers/secor/offsets'
is '... which no longer says that there is none' "$(grep -c 'No consumer group' "$scratch/answer.log")" 0
must sandbox zk setAcl /kafka/consumers/secor/offsets world:anyone:cdrwa

rm "$scratch/reads.log"
seq 3000 | sed 's|.*|create-r\t/kafka/consumers/console-consumer-&/offsets/mirrored/0\t1|' | must sandbox zk-batch
is 'each of thousands of groups costs two reads' "$(without_groups) $(reads)" '0 "unused" 6006'
done_testing
