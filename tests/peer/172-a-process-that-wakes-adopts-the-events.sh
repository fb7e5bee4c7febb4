#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
declare -A pids

# watch NAME FOLDER: starts a recorder with this state folder.
watch()
{
    env -i "${harness_env[@]}" XDG_STATE_HOME="$scratch/$2" "$KAFOPS" events --watch --bootstrap-server "$address" \
        >"$1.out" 2>"$1.log" </dev/null &
    pids[$1]=$!
    at_exit "kill -KILL $! 2>/dev/null"
    poll test -s "$1.out"
    poll test -s "$2/kafops/events/scripted.state"
}
signal() { for name in "${@:2}"; do kill "-$1" "${pids[$name]}"; done; }
end() { signal TERM "$1" && wait "${pids[$1]}"; }
is_writer() { grep -qs "^${pids[$1]} " "$2"/kafops/events/*.lock; }
has_passed() { [ "$(now_ms)" -ge "$1" ]; }
printed() { jq -r 'select(.event and .event != "gap") | "\(.event) \(.at) \(.reconstructed)"' "$1.out" | sort; }
saved() { awk '$1 == "event" && $2 != "gap" && $6 < 2 { print $2 }' "$1/kafops/events/scripted.events" | sort | xargs; }

brokers_up 3
watch writer a
watch reader a
watch sleeping_writer b
watch successor b
watch only c
watch leaver d
watch heir d
console_start 120x35 XDG_STATE_HOME="$scratch/e" --view overview --bootstrap-server "$address"
wait_text ' HEALTHY'
pids[console]=$(console_pid)
sleepers=(reader sleeping_writer only heir)

signal STOP console "${sleepers[@]}"
# The length of the pause is the claim.
wake=$(($(now_ms) + 7000))
state down-2 shrunk retention
for name in writer successor leaver; do
    poll grep -q broker-down "$name.out"
    poll grep -q config-changed "$name.out"
done
end leaver
poll has_passed "$wake"
signal CONT console "${sleepers[@]}"
for name in "${sleepers[@]}"; do
    poll grep -q broker-down "$name.out"
    poll grep -q config-changed "$name.out"
done
ok 'a console that wakes claims no exact time for what it missed' wait_text -E 'Under-replicated .* in 1 topic$'
end writer
end successor
for pair in reader:a sleeping_writer:b only:c heir:d; do
    poll is_writer "${pair%:*}" "${pair#*:}"
    end "${pair%:*}"
    is "${pair%:*}: the history has each change once" "$(saved "${pair#*:}")" 'broker-down config-changed'
done
is "a process that wakes has the writer's events" "$(printed reader)" "$(printed writer)"
is '... also if that writer has ended' "$(printed heir)" "$(printed leaver)"
is '... or if it was the writer itself' "$(printed sleeping_writer)" "$(printed successor)"
ok 'without another process, the time is a gap' grep -q 'kafops was suspended' only.out
done_testing
