#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"

# with_settings NAME LINE...: a profile of the good cluster, with these client settings.
with_settings()
{
    printf '%s\n' "${@:2}" >"$scratch/$1.properties"
    profile "$1" "bootstrap-server = $(address_of good)" "command-config = $1.properties"
    mv "$scratch/$1.properties" "${profiles%/*}"
}

cluster_with good '{}'
cluster_with mute '{faults: {all: {hold: true}}}'
cluster_with down '{brokers: {"*": {up: false}}}'
profile other "bootstrap-server = $(address_of good)" 'cluster-id = id-other'
profile empty 'tint = red'
profile no-zk 'zookeeper = 127.0.0.1:1'
profile typo 'bootstrap-server = kafka1:port'
mkfifo "$scratch/fifo.pem"
exec 9<>"$scratch/fifo.pem" # a writer that never writes
with_settings no-store security.protocol=SSL "ssl.truststore.location=$scratch/missing.pem"
with_settings fifo security.protocol=SSL "ssl.truststore.location=$scratch/fifo.pem"
with_settings token security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER \
    "sasl.oauthbearer.token.command=echo >/dev/tty || echo >$scratch/no-tty; sleep 600 & echo \$! >$scratch/sleeper; wait"

list_start 200x30
ok 'the good cluster has its verdict' wait_row good HEALTHY
ok 'a cluster that is down is unknown' wait_row down 'UNKNOWN[ ?]+127.0.0.1:[0-9]+: the server closed the connection'
ok 'a cluster that never answers is unknown' wait_row mute 'UNKNOWN .*no answer'
ok "ZooKeeper's error is named" wait_row no-zk 'UNKNOWN .* ZooKeeper .*refused'
ok 'another id is named' wait_row other 'UNKNOWN .* WRONG CLUSTER'
ok 'a profile without servers is named' wait_row empty 'UNKNOWN .* has no servers'
ok 'a bad value is named with its line' wait_row typo 'UNKNOWN .* line [0-9]+'
ok 'a missing key store is named' wait_row no-store 'UNKNOWN .*missing.pem'
ok 'a key store that never opens is named' wait_row fifo "UNKNOWN .* can't read the settings or key stores within"
ok 'a token command gets no terminal' poll test -e "$scratch/no-tty"
ok '... and is named if it hangs' wait_row token 'UNKNOWN .*(token|command)'
ok 'meanwhile, the good cluster is healthy' wait_text -E '^ +9 UNKNOWN +1 healthy'
keys /no-store Enter
send Enter
ok 'a console that fails leads back to the list, with the reason' wait_message -E 'no-store: .*missing.pem'
given_in down '{brokers: {"*": {up: true}}}'
keys Escape
ok 'a cluster that returns is healthy' wait_row down HEALTHY
given_in down '{brokers: {"*": {up: false}}}'
ok '... and when it is lost again, its row has an age' wait_row down 'UNKNOWN .* [0-9]+s old: '
keys /down Enter
ok '... and its pane has the error' wait_text -E '^  .*127.0.0.1:[0-9]+: '

mapfile -t pids < <(watchers)
poll eval "! process_has_ended \$(cat $scratch/sleeper)"
pids+=("$(cat "$scratch/sleeper")")
kill -STOP "${pids[0]}"
kill -KILL "$(console_pid)"
ok 'nothing outlives a list that is killed' poll have_ended "${pids[@]}"

list_start --cluster good,
wait_row good HEALTHY
kill -STOP "$(watchers)"
ok 'the row of a suspended watcher is unknown, with an age' wait_row good 'UNKNOWN .* [0-9]+s old: .*suspended'
kill -CONT "$(watchers)"
ok '... and recovers' wait_row good HEALTHY
kill -KILL "$(watchers)"
ok 'the row of a dead watcher is unknown' poll grep -qa 'signal 9' "$pane/raw"
ok '... and a new watcher takes over' wait_row good HEALTHY

send Enter
wait_console good
child=$(pgrep -P "$(console_pid)" -x kafops)
kill -KILL "$child"
ok 'a console that is killed leads back to the list' wait_message 'good: signal 9'
send Enter
wait_console good
mapfile -t pids < <(pgrep -P "$(console_pid)")
kill -TERM "$(console_pid)"
ok 'a signal for the list also ends the open console' ended_with 143
ok '... and the watchers' have_ended "${pids[@]}"
ok '... and the terminal is as before' cmp "$pane/stty.before" "$pane/stty.after"

list_start --cluster good,
send Enter
wait_console good
mapfile -t pids < <(pgrep -P "$(console_pid)")
terminals_stop
ok 'nothing outlives a lost terminal' poll have_ended "${pids[@]}"

console_env+=(KAFOPS_VIEW=)
shell_start
send "\$KAFOPS --cluster good," Enter
wait_row good HEALTHY
send Enter
wait_console good
send C-z
ok 'Ctrl-Z suspends the list with its open console' wait_text -E 'Stopped +.*--cluster good,'
send fg Enter
ok '... and fg resumes both' wait_console good
send q
wait_list
send q
ok '... until they end' wait_text -E '^\$ *$'
send "clear; \$KAFOPS --cluster good," Enter
wait_row good HEALTHY
send Enter
wait_console good
send C-z
wait_text Stopped
send "clear; jobs -p >$scratch/job; kill %%" Enter
poll test -s "$scratch/job"
ok 'kill ends a suspended list with its open console' poll have_ended "$(<"$scratch/job")"

echo 'colour = red' >>"$profiles"
list_start
ok 'an error in the file ends the list' ended_with 2
ok '... with its line' stderr_has "line $(wc -l <"$profiles"), column 1: unknown key"

: >"$profiles"
for n in $(seq 299); do profile "p$n" 'tint = red'; done
profile good "bootstrap-server = $(address_of good)"
list_start
ok '300 profiles get their rows' wait_text -E '^ +299 UNKNOWN +1 healthy'
ok '... with their reasons' wait_row p1 'UNKNOWN .* has no servers'
done_testing
