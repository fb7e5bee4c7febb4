#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The loop of doc/monitoring.md, while each restart changes a setting. truth-stop runs it on real brokers.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "log.retention.check.interval.ms": "1000", "min.insync.replicas": "2",
        "inter.broker.protocol.version": "2.8", "listeners": "PLAIN://:1,TLS://:2"} | map_values({value: .})),
    topics: {clips: {partitions: {"0": {replicas: [2, 1, 3], size: 6000000, end: 600}}}}
}'

# roll_out KEY=VALUE [OPTIONS]: prints the exit status, and the brokers that the loop has restarted.
# shellcheck disable=SC2317  # the loop calls these functions
roll_out()
{
    local setting="{\"${1%%=*}\": {value: \"${1#*=}\", source: 4}}" loop
    loop=$(sed -n '/^    for broker in /,/^    done$/p' "$top_srcdir/doc/monitoring.md")
    given '{brokers: {"*": {settings: {"*": null}}}}'
    : >"$scratch/restarted"
    (
        # A scripted broker is back at once, so the 5 s of `wait` would prove nothing.
        kafops() { [ "$1" = wait ] || alone "$@"; }
        ssh() { given "{brokers: {\"${1#kafka}\": {settings: $setting}}}" && echo "${1#kafka}" >>"$scratch/restarted"; }
        eval "${loop/--wait --for 30m/${2:-}}"
    ) >"$scratch/answer.log" 2>&1
    echo "$? [$(xargs <"$scratch/restarted")]"
}
printed_option() { sed -n 's/^If you .*, use \(--accept.*[^.]\)\.\?$/\1/p' "$scratch/answer.log"; }

is 'a shorter retention ends the loop before records are lost' "$(roll_out log.retention.bytes=1000000)" '3 [1]'
accepts_loss=$(printed_option)
is '... and the printed option lets it finish' "$(roll_out log.retention.bytes=1000000 "$accepts_loss")" '0 [1 2 3]'
is 'a retention that no record has reached needs no option' "$(roll_out log.retention.hours=1)" '0 [1 2 3]'

is 'a removed listener ends the loop before its clients fail' "$(roll_out listeners=PLAIN://:1)" '3 [1]'
accepts_listener=$(printed_option)
is '... and the printed option lets it finish' "$(roll_out listeners=PLAIN://:1 "$accepts_listener")" '0 [1 2 3]'
is 'a new listener needs no option' "$(roll_out listeners=PLAIN://:1,TLS://:2,SASL://:3)" '0 [1 2 3]'

# refuse REQUEST...: the login lacks the right for these requests.
refuse()
{
    local request
    for request; do inject "{request: \"$request\", fail: $([ "$request" = configs ] && echo 29 || echo 31)}"; done
}
for is_kraft in false true; do
    given "{kraft: $is_kraft}"
    for requests in 'settings configs' 'settings configs dirs reassignments quorum'; do
        # shellcheck disable=SC2086  # several words
        refuse $requests
        is "KRaft $is_kraft: without $requests, the loop ends at once" "$(roll_out num.io.threads=4 "--wait --for 10s")" '5 []'
        ok '... and names a right' warns DESCRIBE_CONFIGS
        few_rights=$(printed_option)
        is '... and the printed option lets it finish' "$(roll_out num.io.threads=4 "$few_rights")" '0 [1 2 3]'
        no_faults
    done
done
given '{kraft: false}'

given '{topics: {clips: {partitions: {"0": {isr: [2, 1]}}}}}'
refuse settings configs
is 'without a min ISR, the loop waits for all replicas' "$(roll_out num.io.threads=4 "$few_rights")" '5 []'
ok '... and names the broker' warns 'Wait until broker 3 has caught up'
no_faults
is 'neither option accepts a partition under min ISR' \
    "$(roll_out log.retention.bytes=1000000 "$accepts_loss $accepts_listener")" '3 []'
done_testing
