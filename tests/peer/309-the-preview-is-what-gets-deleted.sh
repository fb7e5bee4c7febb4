#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The tables of the preview and of the confirmation. SEED=N tries other patterns and selections.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

RANDOM=${SEED:-92}
readonly app=payments-fraud-detection-prod-v1-KSTREAM-AGGREGATE-STATE-STORE-00000000

table() { screen | sed -n '/^  TOPIC/,/^$/p' | sed 1d; }
# What Enter selects, without the topics that a deletion leaves out.
previewed() { table | grep '^[+*] ' | grep -vE ' (protected|internal)$' | cut -c3- | cut -d' ' -f1 | sort | xargs; }
confirmed() { table | cut -c3- | cut -d' ' -f1 | sort | xargs; }
deleted() { sed -n 's/^. delete //p' "$scratch/requests" | xargs -n 1 | sort | xargs; }
add_topic() { given "{topics: {\"$1\": {partitions: {\"0\": {}}}}}"; }

# shellcheck disable=SC2016  # jq's variables
brokers_with '{partitions: {"0": {idle_seconds: 9000}}} as $topic | {
    kraft: true,
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: ({__consumer_offsets: $topic, "a.gold": $topic, "b.gold": $topic}
        + ([{key: "\("a", "b", "c").\("x", "y")\(range(6))", value: $topic}] | from_entries)
        + ([{key: ("'$app'" + ("03-changelog", "03-repartition", "11-changelog"), "tmp.\(range(5))"), value: $topic}]
            | from_entries)
        + {"z.last": {partitions: {"0": {replicas: [2, 3]}}}, "y.safer": {partitions: {"0": {replicas: [1, 2, 3]}}}}),
    groups: {analytics: {offsets: {"tmp.3": {"0": 100}}}}
}'
printf '[profile k]\nmany-percent = 100\nmany-topics = 100\nprotected = .*\\.gold\n' >"$scratch/config"
open_console() { console_start "$@" --bootstrap-server "$address" --config "$scratch/config" --cluster k --operate; }

open_console 80x24
wait_text a.x0
keys '*' 'tmp.*'
is 'the list follows the pattern' "$(previewed)" 'tmp.0 tmp.1 tmp.2 tmp.3 tmp.4'
ok '... and shows the dates and the readers' wait_text -E '^\+ tmp.3 .* 2h ago +read by analytics$'
keys '['
is 'a pattern that is invalid halfway lists no topic' "$(previewed)" ''
keys C-u '.*'
ok 'a long preview counts its hidden rows' screen_has -E 'Not shown: [0-9]+ topics'
keys PageDown PageDown PageDown PageDown
ok '... and scrolls to them' screen_has '+ z.last'

keys C-u 'tmp.*,pay.*' Enter D
wait_text 'Consumer groups with offsets' && wait_gone '  ?'
ok 'at 80x24, eight topics have two warnings' screen_has 'Delete 8 topics in k? 2 warnings'
is '... and a line each, the riskiest first' "$(table | head -n 8 | sed -E 's/.* ago *//' | paste -sd,)" \
    'Streams state,Streams state,Streams state,read by analytics,,,,'
ok '... and the warning names the program, not its topics' screen_has '! Without its 3 topics, Kafka Streams application'
keys Down
ok "... and the cursor's row has its whole name" grep -qF "${app}03-repartition" <(screen | tr -d ' \n')
resize 40 10
ok 'the smallest screen still has a line for the warnings' screen_has '! Without its 3 topics'
resize 80 24
keys Escape U '*' '[ab].*' Enter D
ok 'the line above the question counts the hidden topics' \
    grep -qE 'Not shown: [0-9]+ topics' <(screen | grep -B 1 '^Type how many')
keys Escape U

given '{brokers: {"3": {up: false}}}'
ok 'the topic on its last copy is the worst' wait_text -E '^> z.last .* under .* 1/2'
ok '... although its name comes later' screen_has -E '^  y.safer .* under .* 2/3'
given '{brokers: {"3": {up: true}}}'

open_console 100x70
wait_text -E 'z.last .* ok '
patterns=('a\.x.*' '[ab]\.y[0-3]' '.*[45]' 'c\..*,__.*' '.*\.(gold|x1|y2)' 'b.*' 'tmp.*')
# The new topics of the earlier rounds match too.
for round in 1 2 3; do
    pattern="${patterns[RANDOM % ${#patterns[@]}]},new.*"
    add_topic "new.early$round" && wait_text "new.early$round"
    for ((step = RANDOM % 20; step > 0; step--)); do
        if ((RANDOM % 5 == 0)); then keys Space; else keys Down; fi
    done
    keys '*' "$pattern"
    shown=$(previewed) n=$(wc -w <<<"$shown")
    keys Enter
    listed=$(screen | sed -nE 's/.* of ([0-9]+) topics.*/\1/p')
    add_topic "new.late$round" && wait_text "of $((listed + 1)) topics"
    forget_requests
    keys D && wait_text -E 'Type (how many|the topic)'
    is "$pattern: the confirmation lists the preview's topics" "$(confirmed)" "$shown"
    wait_appraised
    if [ "$n" = 1 ]; then answer "$shown"; else answer "$n"; fi
    wait_text -E 'new.early[0-9] +done'
    is '... and only these are deleted' "$(deleted)" "$shown"
    keys 2 g
done

add_topic unseen && wait_text unseen
keys '*' unseen Enter D && wait_text 'Type the topic' && wait_appraised
resize 30 8 && wait_text 'too small'
keys unseen Enter Enter
resize 100 70
ok 'a confirmation that is not on the screen takes no answer' wait_text -E "Type the topic.*: *$"
done_testing
