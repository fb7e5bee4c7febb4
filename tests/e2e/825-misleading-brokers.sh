#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Brokers that answer, but mislead: one without a listener, one without ZooKeeper, and a controller
# whose thread hangs. $1 is the version. From 4.0 on, the mode is KRaft, and a broker's cache freezes.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-2.8.2}
options=(--tls --broker-jvm '-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0')

# start_python CODE ARG...: sets $helper to its pid and $line to the line that it prints.
start_python()
{
    rm -f "$scratch/line"
    LD_PRELOAD='' PYTHONPATH=$(printf '%s:' "$top_srcdir"/tests/{alarms,runs,plans,peer,lib}) \
        python3 -uc "import signal, sys; signal.signal(signal.SIGTERM, lambda *_: sys.exit()); $1" "${@:2}" >"$scratch/line" &
    helper=$!
    at_exit "kill -KILL $helper 2>/dev/null"
    poll test -s "$scratch/line"
    line=$(cat "$scratch/line")
}

# hold BROKER THREAD
hold() { start_python $'import debugger\nwith debugger.held(*sys.argv[1:]): print("held"); signal.pause()' "$@"; }

# says STATUS PATTERN ARG...
says()
{
    isolated "$KAFOPS" "${@:3}" >"$scratch/answer.log" 2>&1 </dev/null
    local status=$?
    [ "$status" = "$1" ] && grep -qE -- "$2" "$scratch/answer.log"
}
shows() { says "$@"; local status=$?; diag <"$scratch/answer.log"; return $status; }
heals() { exits_with 0 wait --until healthy --for 90; }

if [[ $version = 4.* ]]; then
    kraft_up "$version" 3 --controllers 1 "${options[@]}"
else
    start_python 'import relays; print(relays.ZooKeeperRelay().address); signal.pause()'
    relay=$helper
    kafka_up "$version" 3 "${options[@]}" --set "2:zookeeper.connect=$line" --set 2:num.io.threads=8
fi
printf '%s\n' 'orders 3 3' 'single 1 @3' | must sandbox make
plain=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
from_2=(--bootstrap-server "127.0.0.1:$BROKER2_PORT,127.0.0.1:$BROKER1_PORT")
tls=(--bootstrap-server "$KAFKA_SSL" --command-config "$KAFOPS_CLIENTS/ssl-pem.properties")
ok 'a healthy cluster is OK' poll says 0 'HEALTHY +as the brokers report it$' status "${plain[@]}"

if [[ $version = 4.* ]]; then
    hold 2 kafka-2-metadata-loader-event-handler
    must sandbox kill-broker 3 # a controlled shutdown would wait for broker 2
    poll says 2 'Broker 3 .*is down' status "${plain[@]}"
    ok "a frozen cache doesn't hide a dead broker" shows 2 'Broker 3 .*is down' status "${from_2[@]}"
    ok '... from any command' shows 0 'single .*offline' topics "${from_2[@]}"
    kill "$helper"
else
    for controller in 1 2; do
        must sandbox move-controller $controller
        kill -STOP "$relay"
        wait_znode /brokers/ids/2 absent
        ok "controller $controller: broker 2 has lost ZooKeeper" poll says 2 'Broker 2 .*runs, but is not registered' status "${plain[@]}"
        ok '... also if it comes first' shows 2 'Broker 2 .*runs, but is not registered' status "${from_2[@]}"
        ok '... and for describe' shows 0 orders describe --under-replicated-partitions "${from_2[@]}"
        kill -CONT "$relay"
        ok '... until its connection works' heals
    done

    must sandbox move-controller 3
    ok 'with a working controller, a stop is safe' poll says 0 SAFE safe-to-stop 1 --zookeeper "$KAFOPS_ZK"
    hold 3 controller-event-thread
    for source in "--zookeeper=$KAFOPS_ZK" "--bootstrap-server=$KAFOPS_BOOTSTRAP"; do
        ok "${source%=*}: a hung controller is critical" shows 2 'hangs on broker 3' status "$source"
        ok '... and no stop is safe' shows 5 'restart broker 3' safe-to-stop 1 "$source"
    done
    must sandbox kill-broker 3
fi

ok 'a dead broker is down over TLS' poll says 2 'Broker 3 .*is down' status "${tls[@]}"
listener=PLAINTEXT://127.0.0.1:$BROKER3_PORT
must sandbox start-broker 3 --set "3:listeners=$listener" --set "3:advertised.listeners=$listener"
ok 'its start ends the outage' heals
ok 'a missing listener is a warning' shows 1 'Broker 3 .*lacks the listener' status "${plain[@]}"
ok '... from any source' exits_with 1 status
ok 'over that listener, the broker is not down' shows 2 'Broker 3 .*runs, but lacks the listener' status "${tls[@]}"
ok '... and needs no rescue' shows 3 'nothing is lost' rescue "${tls[@]}"
done_testing
