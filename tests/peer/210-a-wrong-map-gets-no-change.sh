#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The results of the check of --map-address: right, wrong, and unchecked.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

brokers_up 6
read -r one two three <ports
map=127.0.0.1:$one=localhost:$one,127.0.0.1:$two=localhost:$two,127.0.0.1:$three=localhost:$three
swapped=127.0.0.1:$two=127.0.0.1:$three,127.0.0.1:$three=127.0.0.1:$two

cluster() { state kraft movable "$@" && forget_requests; }
changes() { grep -E ' (delete|alter-configs|reassign)( |$)' requests | cut -d' ' -f2 | sort -u | xargs; }
dirs_through() { answer_of '[.items[] | select(.log_dir).broker]' dirs --map-address "$@"; }
delete_through() { echo "$(delete "$1" --expect-cluster script --map-address "$2") $(changes)"; }
# run TOPIC REPLICAS MORE ARG...: prints the exit status and the changes.
run()
{
    echo "{\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[$2]$3}]}" >plan.json
    alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 1 \
        "${@:4}" >answer.log 2>&1
    echo "$? $(changes)"
}

cluster kafka-4.4
alone dirs >/dev/null
is 'without a map, nothing is checked' "$(requests 'check-id\|settings')" 0
is 'a right map shows all disks' "$(dirs_through "$map")" '0 [1,2,3]'
is '... after one check of each broker' "$(requests check-id) $(requests settings)" '3 0'

for way in kafka-4.4 healthy; do
    cluster "$way"
    is "$way: swapped brokers show no disks" "$(dirs_through "$swapped")" '5 [1]'
    ok '... and the entry is named' warns ":$two=127.0.0.1:$three leads to broker 3, not to broker 2"
    is '... and they got no request for them' "$(requests dirs)" 1
done
is 'a wrong map stops a deletion, though broker 1 is right' "$(delete_through t0 "$swapped")" '3 "refused" '
ok '... with the reason' warns 'sends no change while the address map is wrong'
is '... once for each entry, and in the refusal' "$(grep -o 'leads to broker' answer.log | wc -l)" 3
ok '... and without warnings about dead brokers' eval '! warns "-stray folder"'
is '... and the journal has no intent' "$(jq -r .phase "$XDG_STATE_HOME"/kafops/journal*)" refused
is '... and a run' "$(run t0 1,3 '' --throttle 1MB --map-address "$swapped")" '3 '
is 'status calls the brokers wrongly mapped' "$(alone status --map-address "$swapped" 2>&1 |
    grep -cE '2 brokers are wrongly mapped|Broker [23] .*is wrongly mapped|^ +[12]\. 127.* leads to broker')" 5

state kraft at-3=no..such:9092
alone status --map-address "$map" >answer.log 2>&1
is 'a missing entry keeps the exit status of status' $? 2
ok '... and comes first' warns '^UNHEALTHY +1 broker is missing from the address map'
ok '... with the option to add' warns '^ +Add --map-address no..such:9092=HOST:PORT$'
alone status --map-address "127.0.0.1:$one=localhost:$one" >answer.log 2>&1
ok 'it may be an outage if other brokers need no entry' warns "^UNHEALTHY +broker [0-9] doesn't answer"

state forbid-settings 1-leads-to-2
alone dirs --map-address "$map" >answer.log 2>&1
ok 'an unchecked map may hide the controller' warns "no working controller, or a wrong address map"

cluster kafka-4.4 forbid-settings
is 'Kafka 4.4 needs no right for the check' "$(dirs_through "$swapped")" '5 [1]'
ok '... but does not say who answers' warns 'leads to another broker, not to broker 2'

cluster other-cluster-2 forbid-settings
is 'the same id in another cluster is wrong' "$(delete_through t0 "$map")" '3 "refused" '
ok '... and both clusters are named' warns 'leads to cluster other, not to cluster scripted'
state other-cluster-2 down-2
is 'bootstrap servers of two clusters are wrong' \
    "$(address=$address,127.0.0.1:$two delete_through t0 "$map")" '3 "refused" '
ok '... and an entry is named' warns '=localhost:[0-9]+ leads to cluster'

cluster forbid-settings
is 'an unchecked broker shows no disks' "$(dirs_through "$swapped")" '5 [1]'
ok '... and the right is named' warns 'leads to broker 2. Before Kafka 4.4, that needs DESCRIBE_CONFIGS'
is '... and gets no log dir' "$(run t0 1,2 ',"log_dirs":["any","/e"]' --map-address "$swapped")" '3 '
ok '... with the reason' warns "can't set the log dir for t0:0. kafops can't check"
is 'a deletion goes through any broker' "$(delete_through t0 "$map")" '0 "requested" delete'
forget_requests
is '... and so does a reassignment' "$(run t3 1,3 '' --throttle none --no-wait --map-address "$map")" '0 reassign'

cluster dead-2
is 'a dead broker stops no change' "$(delete_through t1 "$map")" '0 "requested" delete'

# Only the connection for the run's first change meets the other broker.
cluster
folder=$XDG_STATE_HOME/kafops/runs/scripted
mkdir -p "$folder"
jq -n --argjson now "$(now_ms)" '{version: 4, id: "half", ended_at: 0, cluster_id: "scripted",
    started_at: $now, mode: "paused", throttle: 0, log_dir_sizes: [], rates: [], lists: [], notes: [],
    partitions: [{topic: "t2", partition: 0, replicas: [1, 3], from: [1, 2], state: "waiting"}]}' >"$folder/half.json"
env -i "${harness_env[@]}" "$KAFOPS" reassign --bootstrap-server "$address" --map-address "$map" \
    --operate --execute --resume half --same-topics </dev/null >run.log 2>&1 &
running=$!
at_exit "kill $running 2>/dev/null"
poll grep -q Started run.log
cluster 1-leads-to-2
alone reassign --operate --execute --control half --continue >order.log 2>&1
ok 'a run that meets a wrong map waits' poll grep -q 'while the address map is wrong.*leads to broker 2' run.log
is '... and has sent nothing' "$(changes)" ''

console_start --operate --bootstrap-server "$address" --map-address "$map" --record wrong.trace
ok 'the console has a banner' wait_text 'WRONG ADDRESS MAP. Changes are disabled'
ok '... and the reason' wait_text 'leads to broker 2, not to broker 1'
poll grep -q '"map":"wrong"' wrong.trace && cp wrong.trace copy.trace
cluster
ok 'a repaired tunnel clears the banner' poll eval '! screen_has "WRONG ADDRESS MAP"'
ok '... and the run goes on' poll has_requests reassign 1
kill "$running"
wait "$running"
console_also replay copy.trace --at 60
ok 'a recording shows the wrong map' wait_text 'WRONG ADDRESS MAP'

cluster kafka-4.4
console_also --bootstrap-server "$address" --map-address "$swapped"
wait_text 'WRONG ADDRESS MAP'
keys 1
ok 'the last line counts the wrong entries' wait_text "$three leads to broker 3, not to broker 2; 1 more"
ok '... and the overview shows each' wait_text "$two leads to broker 2, not to broker 3"
keys 3
state kraft dead
ok 'without brokers, no controller has a last contact' wait_text 'Controllers unknown: no broker answers'

cluster paused-3
console_also --operate --bootstrap-server "$address" --map-address "$map"
wait_text t5
keys D
ok 'no change passes before the checks have ended' wait_text "still checking the address map"
cluster
ok '... but afterwards' wait_text 'resolved: kafops is still checking'

keys Escape
state kraft movable 2-leads-to-3
keys D
ok "a deletion's questions check the map again, on new connections" wait_text 'while the address map is wrong'
done_testing
