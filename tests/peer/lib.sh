# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Runs kafops without ZooKeeper against the scripted brokers of cluster.py.

# shellcheck source=../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"

# Consoles and commands share the note of unanswered requests.
harness_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")

# state WORD...: replaces the state of the cluster; see cluster.py.
state() { echo "$*" >"$scratch/state.new" && mv "$scratch/state.new" "$scratch/state"; }

# brokers_up TOPICS: sets $address.
brokers_up()
{
    : >"$scratch/state"
    LD_PRELOAD='' "$top_srcdir/tests/peer/cluster.py" "$scratch" "$1" >"$scratch/cluster.log" 2>&1 &
    at_exit "kill $!"
    poll test -s "$scratch/address"
    address=$(cat "$scratch/address")
}

alone() { isolated "$KAFOPS" "$@" --bootstrap-server "$address" </dev/null; }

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

# incident WORD...: starts offline.py again with this state, and forgets the journal.
incident()
{
    [ -z "${offline_pid:-}" ] || kill "$offline_pid"
    rm -rf "$scratch/address" "$XDG_STATE_HOME/kafops"
    state "$@"
    forget_requests
    LD_PRELOAD='' PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/peer/offline.py" "$scratch" \
        >>"$scratch/cluster.log" 2>&1 &
    # shellcheck disable=SC2016  # at_exit expands it
    [ -n "${offline_pid:-}" ] || at_exit 'kill "$offline_pid"'
    offline_pid=$!
    poll test -s "$scratch/address"
    address=$(cat "$scratch/address")
}

# changes: prints what offline.py has executed, such as "order orders=3,2,1; elect orders=3".
changes() { sed -n 's/^. change //p' "$scratch/requests" | paste -sd';' | sed 's/;/; /g'; }
