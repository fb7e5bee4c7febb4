#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The verdicts are true in each phase of a real migration to KRaft, and of its rollback. The commands
# and two consoles look with ZooKeeper, and through the brokers alone.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"

# exit_status WAY ARG...: also writes the output to answer.log. WAY is zookeeper or brokers.
exit_status()
{
    local way=(--zookeeper "$KAFOPS_ZK")
    [ "$1" = zookeeper ] || way=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    isolated "$KAFOPS" "${@:2}" "${way[@]}" </dev/null >"$scratch/answer.log" 2>&1
    echo $?
}
verdicts() { echo "$(exit_status "$1" status) $(exit_status "$1" safe-to-stop 2)"; }
is_calm() { [ "$(verdicts "$1")" = '0 0' ]; }
says() { grep -q -- "$1" "$scratch/answer.log"; }

# look_at WAY: selects that console.
look_at() { if [ "$1" = zookeeper ]; then console_select 0; else console_select 1; fi; }
n_elections() { look_at brokers && screen | grep -c 'The controller changed'; }

# is_healthy PHASE WAY...: the restarted brokers may have to catch up first.
is_healthy()
{
    local way
    for way in "${@:2}"; do
        ok "$1, $way: status is OK, and a stop is safe" poll is_calm "$way"
        look_at "$way"
        ok '... and the console is healthy' wait_text -E '^ ?HEALTHY'
    done
}

kafka_up "${1:-3.9.1}" 2
must sandbox make orders 4 2
console_start 160x50 --zookeeper "$KAFOPS_ZK" --view overview
console_also 160x50 --bootstrap-server "$KAFOPS_BOOTSTRAP" --view overview

must sandbox migrate begin
is_healthy 'a waiting KRaft controller' zookeeper brokers
exit_status zookeeper status >/dev/null
ok '... and a broker is still the controller' eval '! says KRaft'

must sandbox migrate copy
is_healthy 'after the copy' zookeeper brokers
elections=$(n_elections)

must sandbox stop-controller 101
for way in zookeeper brokers; do
    is "without the KRaft controller, $way: status is critical" "$(exit_status "$way" status)" 2
    ok '... names the cause' says 'no working controller'
    ok '... and blames no broker' eval 'says "KRaft controllers" && ! says "restart broker"'
    is '... and no stop is safe' "$(exit_status "$way" safe-to-stop 2)" 5
    look_at "$way"
    ok '... and the console says so too' wait_text 'KRaft controllers'
done
must sandbox start-controller 101
is_healthy 'with the controller again' zookeeper brokers
is '... and the random controller in Metadata is no event' "$(n_elections)" "$elections"

must sandbox migrate broker 1
is_healthy 'one broker in KRaft mode' brokers
is '... and with ZooKeeper, the verdicts are unknown' "$(verdicts zookeeper)" '3 5'
ok '... and name the way' says 'with --bootstrap-server'
ok '... and show no outage' eval '! says "[Dd]own" && ! says offline'
look_at zookeeper
ok '... as the console does' wait_text 'MOVED TO KRAFT'

must sandbox migrate back
look_at brokers
ok 'after the rollback, a console that has seen KRaft says what to do' wait_text 'back in ZooKeeper mode, so restart kafops'
ok '... and a new command is calm' poll is_calm brokers
is_healthy 'after the rollback' zookeeper
exit_status zookeeper status >/dev/null
ok '... and /migration is a minor problem' says '/migration is left from a rollback'

must sandbox zk deleteall /migration >/dev/null
rm -rf "$KAFOPS_SANDBOX_DIR"/broker-?/d?/__cluster_metadata-0
for step in begin copy 'broker 1' 'broker 2' finish; do
    # shellcheck disable=SC2086  # a step and its argument
    must sandbox migrate $step
done
ok 'after a whole migration, the brokers are calm' poll is_calm brokers
is '... and with ZooKeeper, the verdicts are unknown' "$(verdicts zookeeper)" '3 5'
done_testing
