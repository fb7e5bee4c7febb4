#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# While ZooKeeper is down, each DescribeConfigs of a topic blocks a request thread of the broker.
# A console and 30 commands without ZooKeeper must not silence a broker, and neither must
# commands that each start with an empty home.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

# The console and the commands share the note of unanswered requests.
harness_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")

alone() { isolated "$KAFOPS" "$@" --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null; }
overrides() { alone topics --topic orders --json 2>"$scratch/batch.log" | jq -c '.items[0].overrides'; }
# A broker reports its log dirs from a request thread, without ZooKeeper.
answering() { alone brokers --json 2>"$scratch/batch.log" | jq '[.items[] | select(.log_dirs > 0)] | length'; }
note() { find "$scratch" -path '*/kafops/unanswered/*' -exec cat {} +; }
most_per_broker() { note | awk '/^[0-9]/ && ++n[$1] > most { most = n[$1] } END { print most + 0 }'; }

# commands N: runs N commands at once, and prints their exit statuses.
commands()
{
    for _ in $(seq "$1"); do
        { alone topics --json >/dev/null 2>>"$scratch/batch.log"; echo $?; } &
    done | sort | uniq -c | xargs
}

# from_empty_homes ARG...: runs the command 50 times, each with an empty home, and prints the exit statuses.
from_empty_homes()
{
    for _ in 1 2; do
        for _ in $(seq 25); do
            {
                isolated env -u XDG_STATE_HOME HOME="$(mktemp -d "$scratch/home.XXXXXX")" "$KAFOPS" "$@" \
                    --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null >/dev/null 2>>"$scratch/homes.log"
                echo $?
            } &
        done
        wait
    done | sort | uniq -c | xargs
}

kafka_up "${1:-2.8.2}" 2
printf '%s\n' 'orders 2 2 retention.ms=7200000' 'events 1 2' | must sandbox make
must sandbox fill orders 10000
must sandbox commit 1 orders
ok 'brokers report the overrides of a topic' poll prints '{"retention.ms":"7200000"}' overrides
is 'parallel commands on a healthy cluster are all complete' "$(commands 15)" '15 0'
is '... and leave nothing in the note' "$(note)" ''

console_start --bootstrap-server "$KAFOPS_BOOTSTRAP"
enter ':topic orders'
ok 'the console shows the overrides' wait_text 'retention.ms 7200000'

must sandbox stop-zk
ok 'the console notices that ZooKeeper is down' wait_text 'ZooKeeper may be down'
is '15 commands at once are incomplete' "$(commands 15)" '15 5'
is '... and so are 15 in a row' "$(for _ in $(seq 15); do commands 1; done | uniq -c | xargs)" '15 1 5'
alone topics --under-replicated-partitions >"$scratch/urp.log" 2>&1
is '... and one that needs no config' $? 5
ok '... which says why' grep -q 'needs ZooKeeper' "$scratch/urp.log"
alone status --output nagios 2>&1 | diag
is '... and the status is unknown' "${PIPESTATUS[0]}" 3
is '50 calls of status, each with an empty home, judge by Metadata' "$(from_empty_homes status)" '50 0'
is '... and so do 50 of wait' "$(from_empty_homes wait --until healthy --for 60s)" '50 0'
for command in topics describe groups; do
    is "... and 50 of $command" "$(from_empty_homes "$command")" '50 0'
done
sort "$scratch/homes.log" | uniq -c | diag
note | diag
ok 'no broker has more than 3 unanswered requests' test "$(most_per_broker)" -le 3
is 'every broker still answers' "$(answering)" 2

must sandbox start-zk
ok "after ZooKeeper's return, the console is live again" poll screen_lacks 'ZooKeeper may be down'
ok '... and commands know the configs' poll prints '{"retention.ms":"7200000"}' overrides
done_testing
