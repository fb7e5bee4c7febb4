#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops shows the record that a consumer gets next, and skips exactly that one by keys. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

# write TOPIC [ARG...]: a record for each line of the input, or for each file.
write() { kcat -P -b "$KAFOPS_BOOTSTRAP" -p 0 -t "$@"; }
# peek TOPIC ARG...: prints the answer, the messages and the exit status.
peek() { isolated "$KAFOPS" peek --partition 0 --topic "$@" "${connect[@]}" 2>&1; echo "exit $?"; }
record() { items "$1 | tostring" peek --partition 0 --topic "${@:2}"; }
says() { peek "${@:2}" >said; grep -zqE -- "$1" said || ! diag <said; }
lacks() { ! grep -rqaF -- "$@"; }

cd "$scratch" || exit
groups_cluster "${1:-4.4.0}" 1 --set '*:message.max.bytes=60000000' --set '*:auto.create.topics.enable=true' \
    --set '*:transaction.state.log.replication.factor=1' --set '*:transaction.state.log.min.isr=1' \
    --set '*:transaction.state.log.num.partitions=1' --broker-jvm -Xmx768m
codecs=(gzip snappy lz4 zstd)
printf '%s 1 1\n' odd large orders aborted open "${codecs[@]}" | sandbox make

printf 'k:two  words\n\e[2J:\nk:\xff\x01\n' | write odd -K: -Z -H trace=abc -H bare
echo k: | write odd -K:
is 'text is shown as text' "$(record '[.key, .value, .value_bytes, .value_encoding, .headers[].value]' odd --offset 0)" \
    '["k","two  words",10,"text","abc",null]'
is 'a null value is null, and a key with an escape is base64' \
    "$(record '[.key, .key_encoding, .value, .value_bytes]' odd --offset 1)" '["G1sySg==","base64",null,null]'
ok '... or a hex dump' says '0000: 1b5b 324a +\.\[2J.*VALUE +null.*exit 0' odd --offset 1
ok '... and it is not saved' says 'the value is null.*exit 1' odd --offset 1 --output-file null
is 'bytes are base64' "$(record '[.value, .value_encoding]' odd --offset 2)" '["/wE=","base64"]'
is 'an empty value is not null' "$(record '[.value, .value_bytes]' odd --offset 3)" '["",0]'
ok 'the end has no record' says 'No record follows.*exit 0' odd --offset 4
ok 'an offset beyond the end fails' says 'beyond the end.*exit 1' odd --offset 5
ok 'an unknown topic fails' says 'no partition 0.*exit 1' absent --offset 0
ok 'an unknown group fails' says 'No broker lists.*exit 1' odd --group absent
for codec in "${codecs[@]}"; do
    seq -f '%0200g' 0 99 | write "$codec" -z "$codec" -X linger.ms=100
    is "a record is found inside a batch of $codec" "$(record '.value | tonumber' "$codec" --offset 42)" 42
done
head -c 50000000 /dev/urandom >large
write large -X message.max.bytes=60000000 large
install -m 644 /dev/null saved
ok 'the table cuts a value of 50 MB' says '50,000,000 bytes; only the first.*exit 0' large --offset 0 --output-file saved
ok '... and the file has all of it' cmp large saved
is '... for the owner only' "$(stat -c %a saved)" 600
install -m 600 <(printf '[profile shy]\npeek = no\n') config
ok 'a profile can forbid it' says '^kafops: The profile has peek = no.*exit 3' odd --offset 0 --config config --cluster shy
is 'looking creates no topic, not even that of the groups' "$(items .topic describe | grep -c 'absent\|^__')" 0

echo first | write orders
sandbox transact orders:3:abort aborted:1000000:abort open:3:open
echo last | write aborted
ok 'a million aborted records are passed, and named' \
    says 'OFFSET +1000001.*offset 0 is aborted.*--isolation-level read_uncommitted' aborted --offset 0 --timeout 2m
is '... and read_uncommitted gets them' "$(record .offset aborted --offset 999999 --isolation-level read_uncommitted)" 999999
ok 'a marker is no record' says '^kafops: No record follows. The log ends' orders --offset 4
for offset in 0 1; do
    ok "an open transaction holds offset $offset back" says 'open at offset 0 ends.*read_uncommitted' open --offset "$offset"
done

# orders has a record, three aborted ones, a marker, the poison at offset 5, and two more records.
printf '%s\n' 'poison {"card": 4111}' second third | write orders
start_billing() { sandbox consume billing orders picky isolation.level=read_committed log="$scratch/processed"; }
start_billing
poll group_is billing '.lag == 7'
is "a group's next record is the first real one" \
    "$(record .offset orders --group billing --isolation-level read_committed)" 5
ok 'without a commit, both outcomes are named' says 'latest.*skips up to 4 records.*earliest' odd --group billing

# The console learns the commit interval from the commits before its start. Without them, it waits 3 minutes.
# kcat needs the count, because it never reaches the end of a partition that keeps growing.
has_commits() { [ "$(kcat -C -b "$KAFOPS_BOOTSTRAP" -t __consumer_offsets -c 10 -e -q -f '%o\n' | wc -l)" -ge 10 ]; }
poll has_commits
console_start "${connect[@]}" --operate --view groups --record "$scratch/trace" --log-file "$scratch/log" -v
WAIT=100 ok 'billing is stuck' wait_text -E 'billing +stuck'
keys Enter v
ok 'v asks for the isolation level, because aborted records lie ahead' wait_text 'isolation.level'
answer committed
ok '... and shows the record' screen_has 'poison {"card": 4111}'
ok 'the last line offers to save the value' screen_has 'w save'
keys w C-u
answer "$scratch/poison"
is 'w saves the exact value' "$(stat -c '%a %s' poison) $(<poison)" '600 21 poison {"card": 4111}'
keys x
ok 'x says to stop the consumers' screen_has "Stop the group's consumers"
sandbox consume billing stop
ok '... and the check opens when they have left' wait_text '1 -> 6'
screen_has 'Type the number' || keys Enter
answer 1
poll group_is billing '.lag == 2'
start_billing
ok 'the group recovers' wait_text -E 'billing +(ok|catching-up).* lag 0'
is '... and has missed only the bad record' "$(xargs <processed)" 'first second third'

sandbox consume billing stop
reset_to() { batch reset-offsets --group billing --topic orders --to-offset "$1" --operate --execute --expect-partitions 1 >/dev/null; }
reset_to 1
keys o
answer skip
ok 'a reset to "skip" asks for the level too' wait_text isolation.level
answer uncommitted
ok '... and then skips only the aborted record' wait_text '1 -> 2'
keys Escape
keys v
wait_text isolation.level
answer committed
reset_to 6
keys x
ok 'x skips no other record than the one on view' wait_message 'Offset 5 is no longer'
terminals_stop
jq -r 'select(.what == "records").body64 // empty' trace | base64 -d >searches
ok 'the trace has the searches' grep -qa orders searches
ok '... but no file of kafops has the contents' lacks '"card' searches trace log .local
console_start "${connect[@]}" --view groups --config "$scratch/config" --cluster shy
wait_cursor billing
keys Enter v
ok 'with peek = no, the console says so' wait_text 'The profile has peek = no'
ok '... and hides the value' screen_lacks second
keys w
ok '... also from a file' message_has 'Nothing was saved'
console_start replay "$scratch/trace" --speed 0 --view groups
ok '... and it plays' wait_text -E 'billing .* 2 '
done_testing
