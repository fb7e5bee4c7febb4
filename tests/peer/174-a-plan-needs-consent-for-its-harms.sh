#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A harm refuses a plan, and the last line has the options that accept it. test_plan_harms.c draws more cases.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
brokers_with '{
    kraft: true,
    brokers: {"1": {rack: "a"}, "2": {rack: "b"}, "3": {rack: "a"}, "4": {rack: "b"}, "5": {rack: "a"}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        listeners: "PLAIN://a:1,TLS://a:2"} | map_values({value: .})),
    topics: ({"pay.eu": {}, clips: {}} | map_values({partitions: {"0": {replicas: [2, 1, 3], size: 6000000, end: 600}}}))
}'
readonly harms='[.findings[] | select(.severity == "error") | .kind] | unique | join(" ")'
readonly run=(reassign --reassignment-json-file plan.json) execute=(--operate --execute --expect-partitions 1)

plan_of() { jq -n --arg topic "$1" --argjson to "$2" '{partitions: [{topic: $topic, partition: 0, replicas: $to}]}' >plan.json; }
edit_to() { jq --argjson to "$1" '.partitions[0] += {replicas: $to, log_dirs: ($to | map("any"))}' goal.json >plan.json; }
checked() { answer_of "$harms" "${run[@]}" "$@"; }
last_line() { alone "$@" 2>&1 | tail -n 1; }
printed_options() { last_line "$@" | sed 's/.*: --/--/'; }

plan_of pay.eu '[1]'
is 'a file that leaves one replica sends nothing' "$(checked "${execute[@]}") $(requests 'reassign$')" '3 "less-protection" 0'
is '... also with the consent for a loss, or for another topic' \
    "$(checked --accept-data-loss --accept clips)" '3 "less-protection"'
is 'the last line has the escaped name' "$(printed_options "${run[@]}")" "${execute[*]} --accept 'pay\\.eu'"
is '... also for kafops plan' "$(printed_options plan --reassignment-json-file plan.json)" "--accept 'pay\\.eu'"

# unused ARG...: prints the exit status, and the entries of --accept that get a warning.
unused() { answer_of '[.warnings[] | capture("--accept (?<entry>.*) matches no topic of this plan").entry]' "$@"; }
is 'each entry of --accept that matches no topic of the file gets a warning' \
    "$(unused plan --reassignment-json-file plan.json --accept pay,clips)" '3 ["pay","clips"]'
is '... also from reassign, and if the plan needs no other consent' \
    "$(unused "${run[@]}" --accept 'listener:TLS,pay.*,clip')" '0 ["clip"]'
is '... and from a goal, for which its selected topics count' \
    "$(unused plan --drain 2 --topic clips --accept clips,pay.eu)" '0 ["pay.eu"]'
is '... even those that it leaves where they are' "$(unused plan --drain 4 --accept clips,clip)" '0 ["clip"]'

plan_of pay.eu '[2,1]'
is 'two replicas in two racks need no option' "$(printed_options "${run[@]}")" "${execute[*]}"

plan_of pay.eu '[1,3,5]'
is 'one rack needs consent' "$(checked)" '3 "less-protection"'
ok '... and the finding compares the racks' warns 'All 3 replicas would be in rack a. Today they span 2 racks'

for goal in '--replication-factor 1' '--drain 2 --to 5' '--replace 2=5' '--to 1,3,5' \
    '--broker-list 1,3,5' '--drain 2 --exclude-brokers 4'; do
    # shellcheck disable=SC2086
    must alone plan --topic clips $goal --output-file plan.json >/dev/null 2>&1
    is "the saved plan of $goal needs no consent" "$(checked)" '0 ""'
done
must alone plan --topic clips --drain 2 --output-file goal.json >/dev/null 2>&1
edit_to '[1,3,5]'
is "an edit of a goal's file needs consent for one rack" "$(checked)" '3 "less-protection"'
edit_to '[1]'
is '... and for one replica' "$(checked)" '3 "less-protection"'

given '{brokers: {"4": {settings: {listeners: {value: "PLAIN://a:1", source: 4}}}}}'
plan_of clips '[2,1,4]'
is 'a follower without a listener needs no consent' "$(checked)" '0 ""'
plan_of clips '[4,1,3]'
is 'a leader without it does' "$(printed_options "${run[@]}")" "${execute[*]} --accept listener:TLS"
is "... and the topic's name accepts it too" "$(checked --accept clips)" '0 ""'
ok 'the check names the risk of the election once' \
    test "$(answer_of '[.findings[] | select(.text | test("without acks=all"))] | length' "${run[@]}")" = '3 1'

given '{brokers: {"4": {settings: {"log.retention.bytes": {value: "1000000", source: 4}}}}}'
plan_of clips '[4]'
eval "options=($(printed_options "${run[@]}"))"
# shellcheck disable=SC2154
is 'three harms have one line' "${options[*]:4}" '--accept-data-loss --accept listener:TLS|clips'
is '... which runs the plan' "$(answer_of '[.items[].state]' "${run[@]}" "${options[@]}")" '0 ["done"]'

given '{topics: ([range(21) | {"t.\(.)": {partitions: {"0": {replicas: [1, 2]}}}}] | add)}'
jq -n '{partitions: [range(21) | {topic: "t.\(.)", partition: 0, replicas: [1]}]}' >plan.json
alone "${run[@]}" >many.out 2>&1
ok 'more than 20 names are not printed' grep -q -- '--accept PATTERN$' <(tail -n 1 many.out)
names=$(eval "alone ${run[*]} $(sed -n 's/.*To print PATTERN, add: //p' many.out)" 2>/dev/null)
is '... but the printed advice lists them' "$(checked --accept "$names")" '0 ""'
done_testing
