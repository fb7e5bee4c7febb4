#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops accepts a typed or pasted line that has one reading. A change gets the corrected line.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

hyphen=$'\342\200\220' dash=$'\342\200\223'
open=$'\342\200\234' close=$'\342\200\235' open1=$'\342\200\230' close1=$'\342\200\231'

# pasted WORD...: runs the words with the hyphens of a blog.
pasted() { alone "${@//-/$hyphen}" >answer.log 2>&1; }
refuses() { alone "${@:2}" >answer.log 2>&1; [ $? = 2 ] && warns "$1"; }
topics() { answer_of '[.items[].topic]' topics "$@"; }
targets() { answer_of '[.items[].target_replicas | sort]' plan "$@"; }
layout() { targets --topic orders --broker-list "$@"; }
throttle() { alone plan --topic orders --to 2,3 --throttle "$1" --output-file rate.json >/dev/null 2>&1 && grep -c '\b50000000\b' rate.json; }

brokers_up orders,tmp-a,tmp-b
state kraft movable

for brokers in 2-3 '2 3' "2${dash}3" '2-2, 3'; do
    is "$brokers is a list of brokers" "$(layout "$brokers")" '0 [[2,3]]'
done
is '... also as two words' "$(layout 2 3)" '0 [[2,3]]'
is '... and in curly quotes' "$(layout "${open}2," "3$close")" '0 [[2,3]]'
is '... and for safe-to-stop' "$(alone safe-to-stop 1 2-3 2>&1)" "$(alone safe-to-stop 1,2,3 2>&1)"
for brokers in 3-2 1- 1-2-3 '1 -3'; do
    ok "$brokers is refused" refuses 'expected broker ids' plan --drain "$brokers"
done
ok 'a range that is too long names the limit' refuses 'at most 2,000 broker ids' plan --drain 0-9999
ok '... also for a stop' refuses 'at most 2,000 broker ids' safe-to-stop 0-2147483647

is 'a rate may have commas' "$(throttle 50,000,000)" 1
for rate in 1,500 1,500MB 50,00,000 5000,000,000 0,500,000 1,000,0000; do
    ok "$rate is refused" refuses 'bytes per second' plan --drain 2 --throttle "$rate"
done

is 'a pattern may be in curly quotes' "$(topics --topic "${open}tmp.*$close")" '0 ["tmp-a","tmp-b"]'
is '... also after =' "$(topics "--topic=${open1}tmp${hyphen}a$close1")" '0 ["tmp-a"]'
is 'a long dash starts an option' "$(topics "${dash}topic" orders)" '0 ["orders"]'

alone plan --topic orders --to 2,3 --output-file my-plan.json >/dev/null 2>&1
ok 'options and a file may have the hyphens of a blog' pasted plan --reassignment-json-file my-plan.json
is '... also the file alone' "$(targets --reassignment-json-file "my${hyphen}plan.json")" '0 [[2,3]]'
alone plan --topic orders --to 1,3 --output-file "my${hyphen}plan.json" >/dev/null 2>&1
is 'a file that has such a name is read' "$(targets --reassignment-json-file "my${hyphen}plan.json")" '0 [[1,3]]'
state kraft movable groups
alone groups --group "a${dash}b" >answer.log 2>&1
ok "a group's name stays as typed" warns "a${dash}b"
state kraft movable
pasted kafka-topics --list
ok 'a pasted habit gets its line' warns 'Write: kafops topics .*--output tsv'

change=(--operate --execute --expect-count 1 --expect-cluster scripted)
ok 'a change in curly quotes is refused' refuses "Write: kafops delete --topic 'tmp.\*a' " delete --topic "${open}tmp.*a$close" "${change[@]}"
ok '... with a warning about the shell' warns backslash
pasted configs --topic orders --add-config sasl.jaas.config=hunter2 --operate --execute
is 'the corrected line shows no secret' "$? $(grep -c hunter2 answer.log)" '2 0'
pasted configs --topic orders --add-config=sasl.jaas.config=hunter2 --operate --execute
is '... also after =' "$? $(grep -c hunter2 answer.log)" '2 0'
ok "a no-break space after milliseconds doesn't make them seconds" refuses 'no-break space' \
    configs --topic orders --add-config $'retention.ms=86400000\302\240' "${change[@]}"
alone configs --topic orders --add-config segment.ms=2w >answer.log 2>&1
ok '... but a time with a unit is converted' warns '14d|1209600000'
pasted delete --topic "$(printf 'topic-%d,' {1..60})tmp-a" "${change[@]}"
ok 'a line that is too long is not offered in part' warns 'too long to show'
pasted reset-offsets --group g --all-topics --shift-by -10 --operate --execute
ok 'a negative number stays a number' warns 'Write: .* --shift-by -10 '
pasted delete --topic tmp-a "${change[@]}"
is 'a pasted change deletes nothing' "$? $(topics)" '2 0 ["orders","tmp-a","tmp-b"]'
pasted delete --topic tmp-a "${change[@]}"
ok '... and names the character' warns 'U\+2010'
run_shown "$(sed -n 's/.* Write: //p' answer.log) --wait"
is '... and the corrected line works' "$(topics)" '0 ["orders","tmp-b"]'
done_testing
