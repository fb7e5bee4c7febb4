# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Several scripted clusters, each with a folder and a profile of its name.

# shellcheck source=lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

profiles=$scratch/.config/kafops/config
mkdir -p "${profiles%/*}"
(umask 077 && : >"$profiles")

# profile NAME LINE...
profile() { printf '%s\n' "[profile $1]" "${@:2}" >>"$profiles"; }

# given_in NAME DATA: like `given`, for this cluster.
given_in() { jq -nc "$2" >>"$scratch/$1/data" || script_fails "jq can't read this data: $2"; }

address_of() { cat "$scratch/$1/address"; }
requests_in() { grep -c " $2" "$scratch/$1/requests"; }
has_requests_in() { [ "$(requests_in "$1" "$2")" -ge "$3" ]; }

# cluster_with NAME DATA [LINE...]: starts three brokers with the topic NAME-orders, and then DATA.
# The lines are added to its profile.
cluster_with()
{
    mkdir "$scratch/$1"
    touch "$scratch/$1"/{state,requests}
    given_in "$1" "{id: \"id-$1\", kraft: true, brokers: {\"1\": {}, \"2\": {}, \"3\": {}},
        apis: {handshake: [0, 1], authenticate: [0, 1]},
        topics: {\"$1-orders\": {partitions: {\"0\": {replicas: [1, 2, 3]}}}}}"
    given_in "$1" "$2"
    LD_PRELOAD='' "$top_srcdir/tests/peer/cluster.py" "$scratch/$1" >>"$scratch/cluster.log" 2>&1 &
    at_exit "kill $!"
    poll test -s "$scratch/$1/address"
    profile "$1" "bootstrap-server = $(address_of "$1")" "${@:3}"
}

# password_file FILE USER PASSWORD: prints the profile's line for it.
password_file()
{
    (umask 077 && printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN \
        "sasl.jaas.config=PlainLoginModule required username=$2 password=$3;" >"$scratch/$1")
    echo "command-config = $scratch/$1"
}

# list_start [SIZE] [NAME=VALUE...] ARG...: with the panes, and with each console on its overview.
list_start()
{
    local size=120x30
    [[ ${1:-} != [0-9]*x[0-9]* ]] || { size=$1; shift; }
    console_start "$size" KAFOPS_VIEW= KAFOPS_NO_PANES= "$@"
}

# wait_row NAME PATTERN: the pattern begins at the state.
wait_row() { wait_text -E "^[> ] $1 +$2"; }

# Another process takes the terminal, and counts its own keys. So these wait for its first screen.
wait_console() { wait_text -E "^ [A-Z ]+ $1 .*(live|polled)"; }
wait_list() { wait_text -E 'CLUSTER +STATE'; }

watchers() { pgrep -P "$(console_pid)" -x kafops-watcher; }
has_watchers() { [ "$(watchers | wc -l)" = "$1" ]; }
have_ended() { for pid; do process_has_ended "$pid" || return; done; }
several() { isolated "$KAFOPS" status "$@" </dev/null; }
