#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# While ZooKeeper is down, each DescribeConfigs of a topic blocks a request thread of the broker.
# A console and 30 commands without ZooKeeper must not silence a broker.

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

kafka_up "${1:-2.8.2}" 2
printf '%s\n' 'orders 2 2 retention.ms=7200000' 'events 1 2' | must sandbox make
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
note | diag
ok 'no broker has more than 3 unanswered requests' test "$(most_per_broker)" -le 3
is 'every broker still answers' "$(answering)" 2

must sandbox start-zk
ok "after ZooKeeper's return, the console is live again" poll screen_lacks 'ZooKeeper may be down'
ok '... and commands know the configs' poll prints '{"retention.ms":"7200000"}' overrides
done_testing
