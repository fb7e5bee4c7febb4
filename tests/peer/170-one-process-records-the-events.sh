#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

folder=$XDG_STATE_HOME/kafops/events

# events ARG...: prints the kinds of the events, and marks the reconstructed ones with a star.
events() { alone events --json "$@" 2>/dev/null | jq -r '[.items[] | .event + if .reconstructed then "*" else "" end] | join(" ")'; }
has_events() { [ "$(events)" = "$1" ]; }
is_writer() { grep -qs "^$1 " "$folder"/*.lock && grep -qs '^until' "$folder"/*.events; }
warnings() { answer_of '.warnings[]' events | sed "s|$folder/[^ :]*events|FILE|"; }

# watch NAME ARG...: sets $pid. Its output goes through pipes, which have no limit on their size.
watch()
{
    env -i "${harness_env[@]}" "$KAFOPS" events --watch --bootstrap-server "$address" "${@:2}" \
        > >(cat >"$scratch/$1.out") 2> >(cat >"$scratch/$1.log") </dev/null &
    pid=$!
    at_exit "kill $pid 2>/dev/null"
    poll test -s "$scratch/$1.out"
}

brokers_up 30
is 'a new history is one gap' "$(events)" gap
ok 'a command without --watch writes nothing' test ! -e "$folder"

watch first
first=$pid
poll is_writer "$first"
state shrunk
poll has_events 'gap isr-shrunk'
watch second --partitions
state healthy
poll grep -q '"cause": *"isr-expanded"' "$scratch/second.out"
is 'a second process has the earlier events, and each event once' \
    "$(jq -r '(.snapshot.items[]?, .) | select(.event and .cause == null) | .event' "$scratch/second.out" | xargs)" \
    'gap isr-shrunk isr-expanded'
kill -KILL "$first"
wait "$first" 2>/dev/null
poll is_writer "$pid"
state controller-2
poll has_events 'gap isr-shrunk isr-expanded controller-changed'
ok 'it takes over without a gap when the writer is killed' kill -TERM "$pid"
wait "$pid"
is '... and ends at SIGTERM' $? 143

state shrunk retention
is 'changes after the last writer are found in its saved state' "$(events | cut -d' ' -f5-)" \
    'controller-changed* partition-changed* config-changed* gap'
is '... with a range of times' "$(answer_of '.items[-2] | [.from < .at, .topic, .name]' events)" '0 [true,"t0","retention.ms"]'
is '--topic leaves the gaps' "$(events --topic t0)" 'gap config-changed* gap'
is '--since leaves out older events' "$(answer_of .items events --since 2999-01-01T00:00:00Z)" '0 []'
ok '... and refuses what is no time' says_once 'is not a time' 2 "$KAFOPS" events --since noon --bootstrap-server "$address"
ok '--for needs --watch' says_once 'needs --watch' 2 "$KAFOPS" events --for 1s --bootstrap-server "$address"
state healthy
is 'a topic is deleted' "$(delete t2)" '0 "requested"'
is "kafops's own change is an event" "$(events --topic t2)" 'gap kafops-change topic-deleted* gap'
state dead
printf '[profile prod]\ncluster-id = scripted\n' >"$scratch/config"
is 'a profile finds the history of a cluster that is down' \
    "$(answer_of '.items[1].event' events --config "$scratch/config" --cluster prod)" '5 "isr-shrunk"'
state healthy

file=$(echo "$folder"/*.events)
sed -i '/^event.controller-changed/s/\t/ /' "$file"
is 'a damaged line is reported' "$(warnings)" '0 "Some events are lost, because the history file was damaged: FILE."'
is '... and the other events remain' "$(events | cut -d' ' -f1-3)" 'gap isr-shrunk isr-expanded'
echo rubbish >"$file"
alone events --watch --for 0.1 >/dev/null 2>&1
is 'a writer sets a file aside that is no history' "$(cat "$file.bad") $(head -n 1 "$file" | xargs)" 'rubbish kafops-events 5'
printf 'kafops-events\t6\n' >"$file"
alone events --watch --for 0.1 >/dev/null 2>&1
is 'a file of a newer version stays as it is' "$(xargs <"$file")" 'kafops-events 6'
is '... with a warning' "$(warnings)" \
    "0 \"Events are neither loaded nor saved: can't read FILE: a newer kafops wrote it, in format 6.\""

rm "$file"
watch full
poll is_writer "$pid"
state dead
poll eval "! is_writer $pid"
state controller-2
poll grep -q '^{[^{]*"event":"gap"' "$scratch/full.out"
is 'a time without an answer is a gap, and what changed in it is reconstructed' \
    "$(jq -r 'select(.event) | .event, .reconstructed' "$scratch/full.out" | xargs)" 'controller-changed true gap false'

poll is_writer "$pid"
poll grep -q 'no answer from the brokers' "$file"
prlimit --pid "$pid" --fsize="$(($(stat -c %s "$file") + 30)):"
state shrunk
poll grep -q 'Events are not saved: .*File too large' "$scratch/full.log"
poll grep -q isr-shrunk "$scratch/full.out"
is 'a full disk stops only the saving, and what was saved stays whole' "$(warnings)" '0 '
kill "$pid"
wait "$pid"

rm -r "$folder"
state kraft
watch permitted
poll is_writer "$pid"
state kraft forbid-metadata
poll grep -q topic-deleted "$scratch/permitted.out"
ok 'a topic that a lost right hides is not reported as surely deleted' \
    grep -q 'topic-deleted.*the brokers no longer list it' "$scratch/permitted.out"
done_testing
