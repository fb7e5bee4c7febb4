#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"

cluster_with alpha '{groups: {billing: {offsets: {"alpha-orders": {"0": 40}}}}}'
cluster_with beta '{kraft: false}'
cluster_with gamma '{}' 'watch = no'
profile twin "bootstrap-server = $(address_of alpha)"
has_rows() { [ "$(screen | grep -cE "$2")" = "$1" ]; }
first_line() { screen | head -n 1; }

list_start
ok 'plain kafops lists the profiles' wait_row alpha 'HEALTHY +3/3 +0 +0 '
ok '... and two profiles of one cluster keep two rows' wait_row twin HEALTHY
ok '... and line 1 has the totals' wait_text -E '^ 3 HEALTHY +1 not watched .* READ-ONLY'
ok 'a profile with watch = no is listed' screen_has -E '^  gamma +- .* not watched'
is '... but its cluster gets no request' "$(wc -l <"$scratch/gamma/requests")" 0

given_in beta '{brokers: {"2": {up: false}}}'
ok 'a lost broker appears in its row' wait_row beta 'UNHEALTHY +2/3 +0 +1 .* Broker 2 .* is down'
ok '... which comes first' wait_cursor beta
ok '... and the pane has the effect' wait_text '1 under-replicated: beta-orders'
ok '... and the other rows are healthy' poll has_rows 2 ' HEALTHY '
is 'the list reads no groups and no offsets' \
    "$(cat "$scratch"/{alpha,beta}/requests | grep -cE '^. (groups|commits|offsets)')" 0
is '... and saves no events' "$(find "$XDG_STATE_HOME" -path '*/events/*' | wc -l)" 0

resize 80 24
ok 'at 80x24, the name, the state and the cause stay' wait_row beta 'UNHEALTHY .*Broker 2 .* is down'
ok '... and the pane' wait_text '1 under-replicated: beta-orders'
keys 2
ok 'a view needs a cluster' message_has 'Open a cluster first.'
keys w C-u "$scratch/list.tsv" Enter
is 'the list can be saved' "$(grep ^beta "$scratch/list.tsv" | cut -f1-5 | xargs)" 'beta UNHEALTHY 2/3 0 1'
keys /healthy Enter
ok 'a filter word selects rows by their state' poll has_rows 2 '^. [a-z]+ +[A-Z]+ '
ok '... and line 1 still counts all clusters' grep -q '1 UNHEALTHY' <(first_line)

keys j
must cursor_is twin
send Enter
ok 'Enter opens the cluster' wait_console twin
ok '... whose q leads to the list' wait_text 'q clusters'
keys 2
ok '... and it has its topics' wait_text alpha-orders
keys q
send q
ok 'the list is back at once' wait_list
ok '... with its cursor' wait_cursor twin
ok '... and its filter' wait_text /healthy/

profile payments-production-eu-central-1-primary 'watch = no'
profile payments-production-eu-central-1-standby 'watch = no'
keys ':cluster pay' Tab
ok 'Tab shows where long names differ' screen_has '...primary ...standby'
keys Escape ':cluster ga' Tab
ok 'Tab completes the name of a profile' screen_has ':cluster gamma'
send Enter
ok ':cluster opens a profile with watch = no' wait_console gamma
keys ':cluster alpah' Enter
ok 'a wrong name leaves the console open' wait_message 'alpha?'
send ':cluster beta' Enter
ok ':cluster goes from one cluster to another' wait_console beta
send :clusters Enter
wait_list
must has_watchers 3
mapfile -t pids < <(watchers)
keys q
ok 'q ends the list' ended_with 0
ok '... and its watchers' have_ended "${pids[@]}"
ok '... and the terminal is as before' cmp "$pane/stty.before" "$pane/stty.after"

cluster_with delta '{}'
list_start --cluster alpha,gamma
ok '--cluster a,b lists these, also with watch = no' wait_row gamma HEALTHY
is '... and connects to no other' "$(wc -l <"$scratch/delta/requests")" 0

list_start --cluster alpha
wait_console alpha
is 'a console for one cluster starts no watcher' "$(pgrep -c -P "$(console_pid)")" 0
send ':cluster gamma' Enter
ok '... and :cluster leads on from there' wait_console gamma
is '... still without a watcher' "$(watchers | wc -l)" 0
ok '... and then q quits' wait_text 'q quit'
send :clusters Enter
ok '... and :clusters lists all profiles' wait_row beta UNHEALTHY

profile broken "bootstrap-server = $(address_of alpha)" 'command-config = missing.properties'
cluster_with epsilon '{}'
list_start --cluster alpha
wait_console alpha
send ':cluster broken' Enter
ok 'without the list, a console that fails ends kafops' poll console_has_ended
ok '... with the reason' stderr_has missing.properties
is '... and connects to no other cluster' "$(wc -l <"$scratch/epsilon/requests")" 0
done_testing
