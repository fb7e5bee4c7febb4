#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A seeded walk from console to console. SEED chooses another one.
# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"

names=(named allowed guarded)
# Each cluster has the same topics, so a selection or a change would also work on another.
topics='{topics: ([range(12) | {key: "t\(.)", value: {partitions: {"0": {size: 0, end: 0}}}}] | from_entries)}'
cluster_with named "$topics" "$(password_file named.properties user-named secret)"
cluster_with allowed "$topics" "$(password_file allowed.properties user-allowed secret)" 'operate = yes'
cluster_with guarded "$topics" "$(password_file guarded.properties user-guarded secret)"
declare -A modes=([named]=OPERATE [allowed]=OPERATE [guarded]=READ-ONLY) deleted=()
console_env+=(KAFOPS_NO_PANES=1)

mode() { screen | head -n 1 | grep -oE 'OPERATE|READ-ONLY'; }
deletions_in() { sed -n 's/^. delete //p' "$scratch/$1/requests" | xargs; }
users_in() { sed -n 's/^. password //p' "$scratch/$1/requests" | sort -u | xargs; }

# go_to NAME: by its name, or through the list.
go_to()
{
    if ((RANDOM % 2)); then
        send ":cluster $1" Enter
    else
        send :clusters Enter
        wait_list
        [ "$(mode)" = READ-ONLY ] || script_fails 'the list allows changes'
        keys Escape / "$1" Enter
        send Enter
    fi
    wait_console "$1"
}

delete_topic()
{
    keys / "^$2\$" Enter D
    wait_text 'Delete 1 topic'
    wait_appraised
    answer "$2"
    wait_text "Type the cluster's name"
    answer "$1"
    poll has_requests_in "$1" "delete $2\$" 1
    deleted[$1]+="${deleted[$1]:+ }$2"
    wait_text -E 'Deleted|deleted'
}

RANDOM=${SEED:-101}
here=named got='' wanted=''
console_start 120x30 KAFOPS_VIEW= --cluster named --operate
wait_console named
for step in $(seq 0 8); do
    got+="$here $(mode); " wanted+="$here ${modes[$here]}; "
    keys 2
    wait_text t11
    screen_lacks -E 'selected|/\^' || script_fails "a selection or a filter has reached $here"
    if [ "${modes[$here]}" = OPERATE ] && [ -z "${deleted[$here]:-}" ] && ((step > 1)); then
        delete_topic "$here" "t$step"
    else
        keys '*' 't1.*' Enter
        wait_text selected
    fi
    for i in "${!names[@]}"; do [ "${names[i]}" != "$here" ] || next=${names[(i + 1 + RANDOM % 2) % 3]}; done
    go_to "$next"
    here=$next
done
is 'each console has the rights of its own profile or name' "$got" "$wanted"
ok 'the walk has changed both clusters that allow it' test -n "${deleted[named]:-}" -a -n "${deleted[allowed]:-}"
for name in "${names[@]}"; do
    is "$name got only its own deletions" "[$(deletions_in "$name")]" "[${deleted[$name]:-}]"
    is '... and only its own login' "$(users_in "$name")" "user-$name"
done

console_start 120x30 KAFOPS_VIEW= --read-only --cluster named,allowed
keys /allowed Enter
send Enter
wait_console allowed
is '--read-only holds for each cluster' "$(mode)" READ-ONLY

: >"$scratch/named/requests"
console_start 120x30 KAFOPS_VIEW= KAFOPS_COMMAND_CONFIG="$scratch/guarded.properties" \
    --cluster named --bootstrap-server "$(address_of guarded)" --operate
wait_console named
send ':cluster allowed' Enter
wait_console allowed
is 'after :cluster, only the profile gives the login' "$(users_in allowed)" user-allowed
send ':cluster named' Enter
wait_console named
is '... and the address' "$(users_in named)" user-named
is '... and --operate for another address has ended' "$(mode)" READ-ONLY

# refusal [NAME=VALUE...] ARG...
refusal() { console_start "$@" && ended_with 2 && cat "$pane/stderr"; }
ok '--operate needs a cluster' grep -q -- '--operate needs --cluster NAME' <(refusal --operate)
ok 'several clusters refuse an address' grep -q -- '--bootstrap-server is for one cluster' \
    <(refusal --cluster named,allowed --bootstrap-server "$(address_of guarded)")
ok '... and a variable' grep -q 'KAFOPS_PROXY is for one cluster' <(refusal KAFOPS_PROXY=socks5://127.0.0.1:1)

given_in named '{ends_moves: false}'
echo '{"partitions":[{"topic":"named-orders","partition":0,"replicas":[1,2]},
    {"topic":"t11","partition":0,"replicas":[3]}]}' >"$scratch/move.json"
console_start 120x30 KAFOPS_VIEW= --cluster named,allowed --operate
keys /named Enter
send Enter
wait_console named
keys ":plan $scratch/move.json" Enter
wait_text '2 partitions change'
keys c
confirm_run
poll has_requests_in named 'change order t11=' 1
keys :clusters Enter
ok 'leaving a cluster asks about its run' wait_text 'To switch, type leave or interrupt'
typed leave
send Enter
wait_list
ok '... and the list says that it continues' wait_text -E 'named: run .* continues'
ok '... and its row shows it' wait_row named '.* run plan'
keys q
ended_with 0
is '... also after the list has ended' "$(run_processes | wc -l)" 1
done_testing
