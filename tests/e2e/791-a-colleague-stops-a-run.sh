#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Another login pauses and cancels a run whose driver has lost its tunnel, or its Kerberos ticket.
# $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
cd "$scratch" || exit

TICKET_SECONDS=75
WINDOW_SECONDS=12 # Kafka's throttle has a window of 11 s

# as LOGIN ARG...
as()
{
    isolated KRB5_CONFIG="$KAFOPS_KRB5_CONFIG" KRB5CCNAME="FILE:$scratch/tickets" XDG_STATE_HOME="$scratch/$1" \
        "$KAFOPS" "${@:2}" --command-config "$1.properties" --runs-dir "$scratch/runs" </dev/null
}

# steer LOGIN OPTION...: prints the exit status.
steer() { as "$1" reassign --operate --execute "${@:2}" >batch.log 2>&1; echo $?; diag <batch.log >&2; }
driver_of() { as bob reassign --runs --json | jq -r ".items[] | select(.name == \"$1\").holder"; }
copied() { du -cbs "$KAFOPS_SANDBOX_DIR/broker-$2"/d[12]/"$1"-0 2>/dev/null | awk 'END { print $1 }'; }
has_copied() { [ "$(copied "$1" "$2")" -gt 10000000 ]; }
# The claims are about rates and about an expiry, so time must pass.
is_past() { [ "$SECONDS" -gt "$1" ]; }

# start TOPIC BROKER OPTION...: the run has the topic's name.
start()
{
    jq -n --arg topic "$1" --argjson to "$2" '{goal: $topic, partitions: [{topic: $topic, partition: 0, replicas: [$to]}]}' >plan.json
    must as ann reassign --operate --execute --reassignment-json-file plan.json --expect-partitions 1 \
        --throttle 1MB --additional --detach "${@:3}"
}

# growth TOPIC BROKER: prints the megabytes that the copy gains on the disk in one window.
growth()
{
    local before end=$((SECONDS + WINDOW_SECONDS))
    before=$(copied "$1" "$2")
    poll is_past "$end"
    echo $((($(copied "$1" "$2") - before) / 1000000))
}

# colleague_stops TOPIC BROKER
colleague_stops()
{
    local driver ordered=$SECONDS
    driver=$(driver_of "$1")
    is "... another login's pause is in force" "$(steer bob --control "$1" --pause)" 0
    ok '... within 30 s' test $((SECONDS - ordered)) -le 30
    ok '... by a takeover' test "$(driver_of "$1")" != "$driver"
    ok '... and the copy on the disk is slow' test "$(growth "$1" "$2")" -le 3
    is '... its cancel succeeds' "$(steer bob --cancel "$1")" 0
    ok '... and Kafka has no move of the topic' eval "sandbox kafka reassign-partitions --list >list.log && ! grep -q $1 list.log"
}

if [[ ${1:-2.8.2} == 2.* ]]; then kafka_up "${1:-2.8.2}" 2 --sasl; else kraft_up "$1" 2 --controllers 1 --sasl; fi
printf '%s\n' 'tunnel 1 @1' 'ticket 1 @2' | must sandbox make
must sandbox fill tunnel 150000000
must sandbox fill ticket 200000000
must sandbox kafka acls --bootstrap-server "$KAFOPS_BOOTSTRAP" --add --allow-principal User:watcher --cluster \
    --operation Describe --operation DescribeConfigs
cp "$KAFOPS_CLIENTS/sasl-plain.properties" bob.properties
cp "$KAFOPS_CLIENTS/sasl-watcher.properties" watcher.properties
sed 's/ ticketCache="[^"]*"//' "$KAFOPS_CLIENTS/sasl-gssapi-cache.properties" >ann.properties

mkdir socks
sed -n 's/^bootstrap.servers=//p' ann.properties | tr , '\n' | sed 's/.*:\(.*\)/& \1/' >socks/table
LD_PRELOAD='' "$top_srcdir/tests/peer/socks_proxy.py" socks &
tunnel=$!
at_exit "kill $tunnel 2>/dev/null"
poll test -s socks/port
must env KRB5_CONFIG="$KAFOPS_KRB5_CONFIG" kinit -l "${TICKET_SECONDS}s" -k -t "$KAFOPS_CLIENTS/admin.keytab" -c FILE:tickets admin
expiry=$((SECONDS + TICKET_SECONDS))
start tunnel 2 --proxy "socks5://127.0.0.1:$(<socks/port)"
start ticket 1
poll has_copied tunnel 2
poll has_copied ticket 1

rm tickets # as sshd does at logout
driver=$(driver_of ticket)
is 'after a logout, a driver with a valid ticket changes the throttle' "$(steer bob --control ticket --throttle 1100kB)" 0
is '... and keeps its run' "$(driver_of ticket)" "$driver"

kill "$tunnel"
ok "the driver's tunnel closes, and the copy keeps its rate" test "$(growth tunnel 2)" -gt 3
is '... a login that may only look leaves the run to its driver' "$(steer watcher --control tunnel --throttle 1MB --timeout 5s)" 4
ok '... because Kafka reports its rights' batch_said 'its login lacks ALTER on the cluster'
colleague_stops tunnel 2

poll is_past "$expiry"
ok "the driver's ticket expires, and the copy keeps its rate" test "$(growth ticket 1)" -gt 3
colleague_stops ticket 1
ok 'no throttle stays' poll prints '' kafka_throttles
done_testing
