#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs that a console starts over a slow SSH link survive that link, and the console.
# $1 is the Kafka version. A cluster with KRaft has TLS.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

sshd=$(PATH+=:/usr/sbin:$top_srcdir/build/tools command -v sshd) || skip_all 'sshd is not installed'
cd "$scratch" || exit

# The server has its own keys and accounts, and takes only the connection of its link.
prepare_sshd()
{
    ssh-keygen -q -t ed25519 -N '' -f host-key
    ssh-keygen -q -t ed25519 -N '' -f user-key
    echo "sandbox $(cat host-key.pub)" >known-hosts
    printf '%s\n' "$(id -un):x:$(id -u):$(id -g)::$scratch:/bin/bash" 'sshd:x:65534:65534::/:/bin/false' >passwd
    echo "$(id -gn):x:$(id -g):" >group
    printf '%s\n' "HostKey $scratch/host-key" "AuthorizedKeysFile $scratch/user-key.pub" 'StrictModes no' \
        'PasswordAuthentication no' 'KbdInteractiveAuthentication no' >sshd.conf
    printf '%s\n' "IdentityFile $scratch/user-key" "UserKnownHostsFile $scratch/known-hosts" 'BatchMode yes' \
        "ProxyCommand python3 -B $top_srcdir/tests/lib/ssh_link.py env LD_PRELOAD=libnss_wrapper.so \
NSS_WRAPPER_PASSWD=$scratch/passwd NSS_WRAPPER_GROUP=$scratch/group $sshd -i -f $scratch/sshd.conf -E $scratch/sshd.log" >ssh.conf
    [ "$(id -u)" != 0 ] || mkdir -p /run/sshd
}

# log_in: opens a console over a new connection. Sets the process ids $remote and $link.
log_in()
{
    local command
    printf -v command '%q ' env "${harness_env[@]}" "${console_env[@]}" KAFOPS_VIEW= "$KAFOPS" --operate "${cluster[@]}"
    terminal_run ssh -F "$scratch/ssh.conf" -tt sandbox "echo \$\$ >remote.pid; exec $command"
    console_is_up || bail_out "no console over ssh: $(cat "$pane/stderr" sshd.log)"
    remote=$(cat remote.pid) link=$(pgrep -P "$(console_pid)")
}

kafops() { isolated timeout 180 "$KAFOPS" "$@" "${cluster[@]}" </dev/null; }
field() { kafops "${@:2}" --json 2>"$scratch/batch.log" | jq -r "$1"; }
has_state() { prints "$2" field ".items[] | select(.name == \"$1\").state" reassign --runs; }
place() { field '.items[] | "\(.broker) \(.log_dir)"' dirs --replicas --topic orders; }
is_on_broker() { [[ $(place) == "$1 "* ]]; }
confirm_slow_run() { keys c C-u && typed 100KiB/s && keys Enter && confirm_run && wait_text 'RUNNING '; }
terminal_is_full() { ! timeout 2 head -c 500000 /dev/zero >"/proc/$remote/fd/0"; }

drain()
{
    log_in
    wait_text 'all up'
    plan_drain "$1"
    wait_text '1 partition changes'
    confirm_slow_run
}

# run_survives RUN: the first console is out of reach. The run ends while no console can help it.
run_survives()
{
    log_in
    ok '... a new login shows the progress' wait_text -E "RUNNING +$1: 0 of 1 done, 1 moving"
    keys p
    ok '... and pauses the run' poll has_state "$1" paused
    keys c
    poll has_state "$1" running
    kill -KILL "$link"
    ok '... its console ends with its link' poll process_has_ended "$remote"
    must kafops reassign --control "$1" --throttle 1GB --replica-alter-log-dirs-throttle 1GB --operate --execute
    ok '... the run ends' poll has_state "$1" 'done'
    ok '... and its process too' poll has_no_run_process
    ok '... without a throttle' poll prints 0 field '.items | length' throttles
    ok '... and its report counts the move' grep -rq --include="$1-*.report.txt" '1 done' "$scratch"
}

if [[ ${1:-2.8.2} == 2.* ]]; then
    kafka_up "${1:-2.8.2}" 2
    cluster=(--zookeeper "$KAFOPS_ZK")
else
    kraft_up "$1" 2 --tls
    client=$KAFOPS_CLIENTS/mtls-pem.properties
    cluster=(--command-config "$client" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$client")")
fi
echo 'orders 1 @1' | must sandbox make
must sandbox fill orders 30000000
prepare_sshd

drain 1
kill -KILL "$link"
ok 'the link is cut during a drain, which ends the console' poll process_has_ended "$remote"
run_survives drain-1
ok '... and the replica has moved' poll is_on_broker 2

from=$(place | cut -d ' ' -f 2)
to=${from%?}$((3 - ${from: -1}))
jq -n --arg dir "$to" '{goal: "disk", partitions: [{topic: "orders", partition: 0, replicas: [2], log_dirs: [$dir]}]}' >plan.json
log_in
wait_text 'all up'
keys ":plan $scratch/plan.json" Enter
wait_text '1 partition changes'
confirm_slow_run
frozen=$link
at_exit "kill -KILL $frozen 2>/dev/null"
kill -STOP "$frozen"
ok 'the link freezes during a log-dir move, until its buffers are full' poll terminal_is_full
run_survives disk
ok '... and the replica has moved' poll prints "2 $to" place
kill -KILL "$frozen"

drain 2
suspended=$remote
at_exit "kill -CONT $suspended 2>/dev/null"
kill -STOP "$suspended"
is 'the console is suspended during a drain, which has its own process' "$(run_processes | wc -l)" 1
run_survives drain-2
ok '... and the replica has moved' poll is_on_broker 1
kill -CONT "$suspended"
console_select 4
ok '... which the console shows when it wakes up' wait_text -E 'DONE +drain-2: 1 of 1 done'
done_testing
