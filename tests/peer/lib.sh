# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Runs kafops without ZooKeeper against the scripted cluster. See tests/README.md#a-scripted-test.

# shellcheck source=../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"

# Consoles and commands share the note of unanswered requests.
harness_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")

# state WORD...: replaces the words of the preset; see scripted/preset_healthy.py and preset_incident.py.
state() { echo "$*" >"$scratch/state.new" && mv "$scratch/state.new" "$scratch/state"; }

# given DATA: merges a jq object into the cluster. scripted/state.py has the fields.
given() { jq -nc "$1" >>"$scratch/data" || script_fails "jq can't read this data: $1"; }

# inject FAULT: adds a Fault of scripted/state.py, such as '{request: "commits", fail: 14}'.
inject() { given "{faults: {\"$(wc -l <"$scratch/data")\": $1}}"; }
no_faults() { given '{faults: {"*": null}}' && delay_answers; }

# ANSWER_DELAY=0.2 delays each answer by so many seconds, to show whether a test needs a fast machine.
delay_answers() { [ -z "${ANSWER_DELAY:-}" ] || given "{faults: {answer_delay: {delay: $ANSWER_DELAY}}}"; }
# answer_at_once: ends that delay. A step with hundreds of requests needs this, because the delays add up.
answer_at_once() { given '{faults: {answer_delay: null}}'; }

# brokers_start SCRIPT DATA ARG...: sets $address and $brokers_pid.
brokers_start()
{
    rm -f "$scratch/address"
    : >"$scratch/data"
    [ -z "$2" ] || given "$2"
    delay_answers
    LD_PRELOAD='' "$top_srcdir/tests/peer/$1" "$scratch" "${@:3}" >>"$scratch/cluster.log" 2>&1 &
    brokers_pid=$!
    poll test -s "$scratch/address"
    address=$(cat "$scratch/address")
}

# brokers_with DATA: starts a cluster that has only this data.
brokers_with() { state && brokers_start cluster.py "$1" && at_exit "kill $brokers_pid"; }

# brokers_up TOPICS: starts the healthy preset.
brokers_up() { state && brokers_start cluster.py '' "$1" && at_exit "kill $brokers_pid"; }

# tunnel_up: starts a proxy to all brokers, with its files in socks/. Sets $tunnel, its URL, and $tunnel_pid.
tunnel_up()
{
    local socks=$scratch/socks port
    mkdir "$socks"
    for port in $(<"$scratch/ports"); do echo "127.0.0.1:$port $port"; done >"$socks/table"
    LD_PRELOAD='' "$top_srcdir/tests/peer/socks_proxy.py" "$socks" &
    tunnel_pid=$!
    at_exit "kill $tunnel_pid 2>/dev/null"
    poll test -s "$socks/port"
    # shellcheck disable=SC2034  # for the tests
    tunnel=socks5://127.0.0.1:$(<"$socks/port")
}

alone() { isolated "$KAFOPS" "$@" --bootstrap-server "$address" </dev/null; }

# manual_clocks: the clocks of all later commands follow leap_clocks.
manual_clocks()
{
    harness_env+=(JITTER_ONLY=none JITTER_STEP="$scratch/leap" JITTER_LEAP="$scratch/leap"
        LD_PRELOAD="$top_builddir/tests/tools/jitter.so"
        ASAN_OPTIONS="$ASAN_OPTIONS:log_path=$scratch/asan.san:verify_asan_link_order=0")
}

# leap_clocks SECONDS: for a process that never waits idly, such as the driver of a run.
leap_clocks()
{
    leaped_seconds=$((${leaped_seconds:-0} + $1))
    ln -s "$leaped_seconds" "$scratch/leap.new" && mv -T "$scratch/leap.new" "$scratch/leap"
}

# leaping_clocks: the clocks of all later commands leap over their waits; see scripted/clock.py.
leaping_clocks() { manual_clocks && given '{leaps: true}'; }

# answer_of FILTER ARG...: prints the exit status, and jq's FILTER of the JSON answer.
answer_of()
{
    alone "${@:2}" --json >"$scratch/answer.log" 2>&1
    echo "$? $(grep -v '^kafops: ' "$scratch/answer.log" | jq -c "$1")"
}

# delete TOPIC ARG...: prints the exit status and the action.
delete() { answer_of '.items[].action' delete --operate --execute --expect-count 1 --topic "$@"; }

# shown_command: on a confirmation, prints the batch command that Tab shows.
shown_command() { keys Tab && screen | sed -n '/^ *kafops [a-z-]* /,/--execute$/{p;/--execute$/q}' && keys Tab; }
run_shown() { isolated bash -c "kafops() { '$KAFOPS' \"\$@\"; }; $1" </dev/null >"$scratch/answer.log" 2>&1; }

warns() { grep -qE -- "$1" "$scratch/answer.log"; }
forget_requests() { : >"$scratch/requests"; }
# topics_read: prints the topics whose configs were requested, with repetitions.
topics_read() { sed -n 's/^. configs //p' "$scratch/requests" | xargs; }
requests() { grep -c " $1" "$scratch/requests"; }
has_requests() { [ "$(requests "$1")" -ge "$2" ]; }

# incident WORD...: starts the preset of an incident with these words, and forgets the journal.
incident()
{
    # shellcheck disable=SC2016  # at_exit expands it
    if [ -n "${incident_pid:-}" ]; then kill "$incident_pid"; else at_exit 'kill "$incident_pid"'; fi
    rm -rf "$XDG_STATE_HOME/kafops" && lasting_state "$XDG_STATE_HOME"
    state "$@"
    forget_requests
    brokers_start offline.py ''
    incident_pid=$brokers_pid
}

# changes: prints what the brokers have executed, such as "order orders=3,2,1; elect orders=3".
changes() { sed -n 's/^. change //p' "$scratch/requests" | paste -sd';' | sed 's/;/; /g'; }

# production_up: starts the preset of a large cluster, and requests the deletion that it blocks.
production_up()
{
    state && brokers_start production.py '' && at_exit "kill $brokers_pid"
    harness_env+=(KAFOPS_MAP_ADDRESS="$(cat "$scratch/map")")
    must alone delete --topic 'payments-fraud-detection-prod-v0-.*' --operate --execute --expect-count 1
}
