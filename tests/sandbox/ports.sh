# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Reserves loopback ports, so that several sandboxes can run side by side.

ports_dir=${TMPDIR:-/tmp}/kafops-ports.$UID

# free_port: a port that nobody uses, reserved for this sandbox until `down`.
# Taken from below the range from which the system gives ports to clients, so
# that a stopped broker finds its port free when it is started again.
free_port()
{
    local low port tries
    read -r low _ </proc/sys/net/ipv4/ip_local_port_range
    [ "$low" -ge 12000 ] || low=32768
    mkdir -p "$ports_dir"
    for ((tries = 0; tries < 200; tries++)); do
        port=$((low - 10000 + RANDOM % 9999))
        if port_unused "$port" && port_reserve "$port"; then
            printf '%s\n' "$port"
            return
        fi
    done
    die "no free port found"
}

port_unused()
{
    local hex
    printf -v hex ':%04X ' "$1"
    [[ $(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null) != *"$hex"* ]]
}

port_reserve()
{
    local file=$ports_dir/$1 owner
    if [ -f "$file" ]; then
        read -r owner <"$file" || owner=
        [ -n "$owner" ] && [ ! -f "$owner/state" ] && rm -f "$file"
    fi
    (set -C; printf '%s\n' "$dir" >"$file") 2>/dev/null
}

ports_release()
{
    local file owner
    for file in "$ports_dir"/*; do
        [ -f "$file" ] || continue
        read -r owner <"$file" || owner=
        [ "$owner" != "$dir" ] || rm -f "$file"
    done
}
