#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# delete-records: what it announces, what it refuses, and what it reports after a fault.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly profile=(--config "$scratch/config" --cluster p)
printf '[profile p]\nmany-percent = 100\nprotected = vault\nprotected-by-hand = no\n' >"$scratch/config"

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: {"log.cleanup.policy": {value: "delete"}, "log.segment.bytes": {value: "100"},
        "log.retention.check.interval.ms": {value: "120000"}, "min.insync.replicas": {value: "2"}},
    topics: {__consumer_offsets: {partitions: {"0": {replicas: [1, 2, 3]}}}}
}'

# fresh [DATA]: the topic t has two partitions with the offsets 0 to 100, one record per second.
fresh()
{
    no_faults
    given '{topics: {t: null}, groups: {"*": null}, brokers: {"*": {up: true}}}'
    given '{topics: {t: {partitions: {"0": {replicas: [1, 2]}, "1": {replicas: [2, 3]}}}}}'
    [ $# = 0 ] || given "$1"
    forget_requests
}
first() { echo "{topics: {t: {partitions: {\"0\": $1}}}}"; }
preview() { answer_of "[.items[] | $1]" delete-records "${profile[@]}" "${@:2}"; }
execute() { preview "$@" --operate --execute --expect-count 1; }
kinds() { preview '.findings[].kind' --topic t "$@"; }

fresh
is 'a preview has the records and the bytes' \
    "$(preview '[.start, .target, .records_removed, .bytes_removed, .action]' --topic t --partition 1 --to-offset 40)" \
    '0 [[0,40,40,800,"would-delete"]]'
is '... and for each disk, when it gets how much' \
    "$(preview '.log_dirs[] | [.broker, .bytes_at_least, .bytes_at_most, .within_ms]' --topic t --partition 1 --all)" \
    '0 [[2,900,1000,180000],[3,900,1000,180000]]'
is '... and sends nothing' "$(requests delete-records)" 0
is 'an age keeps the newer records' "$(preview '.target | . >= 39 and . < 70' --topic t --older-than 1min)" '0 [true,true]'
is 'an age without a unit is wrong usage' "$(preview . --topic t --older-than 7 | cut -c1)" 2
is '... and one that could be a month' "$(preview . --topic t --older-than 1M | cut -c1)" 2
is '... and a second --partition' "$(preview . --topic t --all --partition 0 --partition 1 | cut -c1)" 2
is 'so are two targets' "$(preview . --topic t --all --to-offset 3 | cut -c1)" 2
is 'a wrong count is refused' "$(preview .action --topic t --all --operate --execute --expect-count 2 | cut -c1)" 3

is 'each leader deletes its records' \
    "$(execute .action --topic t --all) $(requests 'change start t-0=100') $(requests 'change start t-1=100')" \
    '0 ["deleted","deleted"] 1 1'
alone delete-records "${profile[@]}" --topic t --all --operate --execute --expect-count 1 >"$scratch/answer.log" 2>&1
is 'the same command then has nothing to do' "$? $(requests delete-records)" '0 2'
fresh
alone delete-records "${profile[@]}" --topic t --all --operate --execute --expect-count 1 >"$scratch/answer.log" 2>&1
ok 'the result says that there is no undo, and when the space returns' \
    warns 'Deleted 200 records of 2 partitions. There is no undo. Within 3m'

fresh
inject '{request: "delete-records", broker: 1, hold: true}'
execute .action --topic t --all >"$scratch/both" &
ok "a leader's request doesn't wait for another leader's answer" poll has_requests 'change start t-1=100' 1
no_faults
wait $!
is '... and each answer counts for its own partitions' "$(<"$scratch/both")" '0 ["deleted","deleted"]'

# ---- offsets and records ----

fresh "$(first '{start: 50}')"
is 'an offset before the start deletes nothing there' "$(execute .action --topic t --to-offset 20)" '0 ["not-needed","deleted"]'
fresh "$(first '{end: 60}')"
is 'an offset beyond the end deletes nothing there' "$(execute .error --topic t --to-offset 80) $(changes)" \
    '5 ["beyond-end",null] start t-1=80'
fresh "$(first '{future_record: 10}')"
is 'a record from the future ends a deletion by age' \
    "$(preview '[.target, .findings[].kind]' --topic t --partition 0 --older-than 1s)" '0 [[10,"future-timestamp"]]'
is '... but not a deletion of all' "$(preview .target --topic t --partition 0 --all)" '0 [100]'
fresh "$(first '{dated: []}')"
is 'records without timestamps have no age' "$(kinds --partition 0 --older-than 1s)" '3 ["no-timestamps"]'

# ---- topics and partitions ----

given '{topics: {vault: {partitions: {"0": {}}}, table: {partitions: {"0": {}}, configs: {"cleanup.policy": "compact"}}}}'
for case in vault:protected table:compacted __consumer_offsets:internal; do
    is "a topic that is ${case#*:} is refused" "$(execute .error --topic "${case%:*}" --all)" "3 [\"${case#*:}\"]"
done
fresh "$(first '{replicas: [1], leader: -1}')"
is 'an offline partition is left out' "$(execute .action --topic t --all) $(changes)" '5 ["refused","deleted"] start t-1=100'
ok '... with the reason' warns 'no leader'
fresh '{brokers: {"3": {up: false}}}'
is 'a stopped replica and the min ISR are named' "$(kinds --partition 1 --all)" '0 ["retention-broker-down","under-min-isr"]'
fresh "$(first '{replicas: [1, 3, 2], adding: [3], removing: [2]}')"
is 'a move is named' "$(kinds --partition 0 --all)" '0 ["under-reassignment"]'
fresh '{topics: {t: {configs: {"remote.storage.enable": "true"}}}}'
is 'the bytes of a tiered topic are unknown' "$(preview .bytes_removed --topic t --all)" '0 [null,null]'

# ---- faults after the check ----

fresh
inject "{request: \"delete-records\", broker: 1, then: $(first '{leader: 2}')}"
is 'a new leader costs only its partition' "$(execute .action --topic t --all) $(changes)" '5 ["unknown","deleted"] start t-1=100'
fresh
inject '{request: "delete-records", executed: true, drop: true, broker: 2}'
is 'without an answer, the start shows the outcome' "$(execute .action --topic t --all)" '0 ["deleted","deleted"]'
fresh
inject '{request: "delete-records", broker: 1, fail: 7}'
is "a time-out isn't called a deletion" "$(execute .action --topic t --all)" '5 ["unknown","deleted"]'
fresh
inject '{request: "delete-records", fail: 29}'
is 'a missing right fails' "$(execute .action --topic t --all)" '1 ["failed","failed"]'
ok '... and is named' warns 'the ACL for DELETE'

# ---- files ----

from_file() { printf '%b' "$1" >"$scratch/offsets.json" && preview '[.partition, .target]' --offset-json-file "$scratch/offsets.json"; }
entry() { echo "{\"topic\": \"t\", \"partition\": $1, \"offset\": $2}"; }
fresh
is "Kafka's file is read as Windows saves it, and -1 is the end" \
    "$(from_file "\xef\xbb\xbf{\"version\": 1,\r\n\"partitions\": [$(entry 1 -1),\r\n$(entry 0 7)]}\r\n")" '0 [[0,7],[1,100]]'
iconv -f UTF-8 -t UTF-16 <<<"{\"partitions\": [$(entry 0 7)]}" >"$scratch/wide.json"
is '... also in UTF-16' "$(preview .target --offset-json-file "$scratch/wide.json")" '0 [7]'
iconv -f UTF-16 -t UTF-16LE "$scratch/wide.json" >"$scratch/unmarked.json"
preview .target --offset-json-file "$scratch/unmarked.json" >/dev/null
ok '... which needs a byte order mark' warns 'line 1 has a NUL byte. Save the file as UTF-8'
is 'a partition may be listed only once' "$(from_file "{\"partitions\": [$(entry 0 7), $(entry 0 9)]}" | cut -c1)" 1
ok '... and is named' warns 'partition 0 of t twice'
truncate -s 1G "$scratch/huge.json"
preview . --offset-json-file "$scratch/huge.json" >/dev/null
ok 'a huge file is refused' warns 'the limit for an input file'

# ---- the console ----

fresh
console_start --bootstrap-server "$address" "${profile[@]}" --operate --view dirs
keys : dirs Enter && go_down_to '3 ' && keys Enter
wait_text '2 replicas' && go_down_to 't '
keys X && answer 40
ok 'X works on a replica of a log dir' wait_text 'Delete 80 records of 1 topic'
terminals_stop

# ---- readers ----

readonly running='members: {m: {partitions: {t: [0]}}}'
fresh '{groups: {billing: {offsets: {t: {"0": 40, "1": 100}}}}}'
is 'a stopped group with unread records needs consent' \
    "$(execute .unread_by --topic t --all) $(changes)" '3 [["billing"],[]] '
ok '... which has the number' warns 'billing.* 60'
is 'a group that is past the new start needs none' "$(execute .unread_by --topic t --to-offset 40)" '0 [[],[]]'

fresh "{groups: {audit: {offsets: {t: {\"0\": 97}}, $running}}}"
inject '{request: "commits", after: 2, times: 1, then: {groups: {audit: {offsets: {t: {"0": 110}}}}, topics: {t: {partitions: {"0": {end: 120}}}}}}'
is 'a running group gets time to commit, and newer records stay' "$(execute .target --topic t --partition 0 --all)" '0 [100]'

fresh "{groups: {audit: {offsets: {t: {\"0\": 97, \"1\": 100}}, $running}}}"
inject "{request: \"commits\", after: 2, times: 1, then: ({groups: {audit: {offsets: {t: {\"0\": 100}}}}} * $(first '{leader: -1}'))}"
execute .action --topic t --all >"$scratch/actions"
ok 'a partition that goes offline meanwhile is not called empty' grep -q '^[35] .*"\(refused\|unknown\)"' "$scratch/actions"

fresh "{groups: {audit: {offsets: {t: {\"0\": 97}}, $running}}} * $(first '{producers: {"7": {start: 90}}}')"
is 'after that time, a group that stands still needs consent, and an open transaction is named' \
    "$(execute '.findings[].kind' --topic t --partition 0 --all)" '3 ["unread-records","open-transaction"]'
done_testing
