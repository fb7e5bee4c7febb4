#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# An election or a change of configs that does harm, each with a harmless twin.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: {"log.retention.bytes": {value: "-1"}, "log.retention.hours": {value: "168"},
        "log.cleanup.policy": {value: "delete"}, "advertised.listeners": {value: "IN://a:1,OUT://a:2"}},
    topic_defaults: {"cleanup.policy": "delete", "retention.ms": "604800000", "retention.bytes": "-1",
        "min.insync.replicas": "1"},
    topics: {
        "orders.v2": {partitions: {"0": {replicas: [2, 1], size: 100000, end: 1000}}},
        spare: {partitions: {"0": {replicas: [3, 1]}}},
        __consumer_offsets: {partitions: {"0": {replicas: [1]}}}
    }
}'

misplace() { given '{topics: {"orders.v2": {partitions: {"0": {leader: 1}}}, spare: {partitions: {"0": {leader: 1}}}}}'; }
on_broker_2() { given "{brokers: {\"2\": {settings: {\"*\": null}}}}" && given "{brokers: {\"2\": {settings: {\"$1\": {value: \"$2\"}}}}}"; }
elect() { answer_of '[.items[] | .action] | join(" ")' elect --topic 'orders.v2,spare' --operate --execute "$@"; }
# printed ARG...: prints the options of the command's last line.
printed() { alone "$@" 2>&1 | tail -n 1 | sed 's/.* add: //'; }

# ---- elections ----

misplace
is 'brokers that are alike need no option' "$(printed elect --topic '.*')" '--operate --execute'
on_broker_2 log.retention.bytes 20000
is 'the preview of a loss prints its option' "$(printed elect --topic '.*')" '--operate --execute --accept-data-loss'
is 'its TSV has as many cells as headings' \
    "$(alone elect --topic '.*' --output tsv 2>/dev/null | awk -F '\t' '{ print NF }' | uniq | wc -l)" 1
forget_requests
is 'without it, nothing is sent' \
    "$(answer_of '.items[] | [.action, .error, .harms]' elect --topic orders.v2 --operate --execute) $(requests elect)" \
    '3 ["refused","data-loss",{"loss":"data-loss"}] 0'
ok '... and the journal has the refusal' grep -q '"phase":"refused".*The harm to orders.v2:0 isn.t accepted' "$XDG_STATE_HOME/kafops/journal"
is 'the other elections go ahead' "$(elect)" '5 "refused elected"'
misplace
is 'a consent to an outage accepts no loss' "$(elect --accept '.*')" '5 "refused elected"'
misplace
alone elect --topic '.*' --operate --execute --accept-data-loss >"$scratch/answer.log" 2>&1
is 'with consent, the warning comes before the result' "$? $(head -n 1 "$scratch/answer.log" | cut -d' ' -f1-6)" \
    '0 kafops: warning: orders.v2:0: Retention on broker'

misplace
on_broker_2 advertised.listeners IN://b:1
is 'a missing listener is an outage' "$(printed elect --topic '.*')" '--operate --execute --accept listener:OUT'
is '... which a mistyped name does not accept' "$(elect --accept order)" '5 "refused elected"'
ok '... and kafops says so' warns '--accept order matches no topic of this change'
ok '... also after the name of a listener' \
    grep -q -- '--accept order matches no topic' <(alone elect --topic '.*' --accept listener:OUT,order 2>&1)
misplace
is '... but a second --accept does' "$(elect --accept spare --accept 'orders\.v2')" '0 "elected elected"'
misplace
is '... and so does the name of the listener' "$(elect --accept listener:OUT)" '0 "elected elected"'

misplace
on_broker_2 min.insync.replicas 2
is 'a higher min ISR that the partition meets is no harm' "$(printed elect --topic '.*')" '--operate --execute'
given '{topics: {"orders.v2": {partitions: {"0": {replicas: [2, 1, 3], isr: [2, 1]}}}}}'
on_broker_2 min.insync.replicas 3
is '... but one that it misses is' "$(elect)" '5 "refused elected"'

misplace
inject '{request: "settings", fail: 31}'
is 'unreadable settings stop no election' "$(elect)" '0 "elected elected"'
ok '... but get a warning' warns 'warning: Not checked'
no_faults

# ---- configs ----

shorten=(configs --topic spare --add-config retention.ms=1min)
change() { answer_of '.items[].action' "$@" --operate --execute --expect-count 1 --expect-cluster script; }
restore() { given '{topics: {spare: {configs: {"*": null}}}}'; }

given '{groups: {billing: {offsets: {spare: {"0": 10}}}}}'
is 'a shorter retention is refused while a group is behind' "$(change "${shorten[@]}")" '3 "refused"'
ok '... and names the group' warns 'can lose unread records: billing'
is 'the refusal prints the option' \
    "$(printed "${shorten[@]}" --operate --execute --expect-count 1 --expect-cluster script)" '--accept-data-loss'
is '... and the confirmation, if that is missing too' \
    "$(printed "${shorten[@]}" --operate --execute --expect-count 1)" '--expect-cluster script --accept-data-loss'
is '... which works' "$(change "${shorten[@]}" --accept-data-loss)" '0 "set"'
restore
given '{groups: {billing: {offsets: {spare: {"0": 100}}}}}'
is 'a group that has read everything needs no option' "$(change "${shorten[@]}")" '0 "set"'
restore

given '{groups: {billing: {offsets: {spare: {"0": 97}}, members: {m: {partitions: {spare: [0]}}}}}}'
inject '{request: "commits", times: 1, executed: true, then: {groups: {billing: {offsets: {spare: {"0": 100}}}}}}'
is 'nor does a running group whose next commit shows that it keeps up' "$(change "${shorten[@]}")" '0 "set"'
restore
no_faults

given '{topics: {spare: {partitions: {"0": {isr: [1]}}}}}'
stricter=(configs --topic spare --add-config min.insync.replicas=2)
is 'a min ISR that stops producers is refused' "$(change "${stricter[@]}")" '3 "refused"'
is '... unless that is accepted' "$(change "${stricter[@]}" --accept spare)" '0 "set"'
given '{topics: {spare: {configs: {"min.insync.replicas": "3"}}}}'
is 'a lower min ISR needs no option, even if it is not low enough' "$(change "${stricter[@]}")" '0 "set"'
done_testing
