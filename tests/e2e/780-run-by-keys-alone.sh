#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A console without ZooKeeper drains a broker with a throttle, and a second console resumes the run.
# $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

version=${1:-2.8.2}
enter() { keys C-u && typed "$1" && keys Enter; }
throttles() { "$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" 2>&1; }
has_rate() { "$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" --json | grep -q "\"value\":\"$1\""; }

kafka_up "$version" 2
printf '%s 1 @1\n' orders users | sandbox make
sandbox fill orders 12000000 >/dev/null
sandbox fill users 6000000 >/dev/null
alone=(KAFOPS_VIEW= --operate --bootstrap-server "$KAFOPS_BOOTSTRAP")

console_start "${alone[@]}"
wait_text 'all up'
plan_drain 1
wait_text -E '2 partitions change, .* to copy; 0 errors'
keys c && enter 100KiB/s
[ "$version" != 2.5.1 ] || ok 'the check names the limit without topic ids' wait_text 'no topic ids'
ok 'the check does not name ZooKeeper' screen_lacks ZooKeeper
confirm_run
ok 'the drain runs' wait_text -E 'RUNNING +drain-1: 0 of 2 done, 1 moving'
ok '... with its throttle' poll has_rate 102397
ok 'the page has the rate of the target' wait_text -E '^ +2 +[0-9.]+ [KM]iB/s +━'
ok '... and the throttle' screen_has 'THROTTLE 100 KiB/s'
keys + Enter
ok '+ raises the throttle by a quarter' poll has_rate 127997

terminals_stop
interrupt_runs
console_start "${alone[@]}"
wait_text 'Run drain-1 is unfinished'
keys 7 && wait_text 'No process drives this run' && keys c
if [ "$version" = 2.5.1 ]; then
    ok 'a resumed run asks whether its topics are the same' wait_text 'Are they the same topics?'
    enter yes
fi
wait_text 'RUNNING '
keys t && enter none
ok 'the resumed run finishes' wait_text -E 'DONE +drain-1: 2 of 2 done'
ok '... and checks its goal' wait_text -E 'GOAL +Broker 1 is empty'
is '... and restores the throttles' "$(throttles)" 'kafops: no throttle is set'
keys r
ok 'the report admits the time between the consoles' wait_text -E 'Offline +unknown: not watched for'
done_testing
