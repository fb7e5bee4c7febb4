# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154  # the parts of the sandbox share their variables
#
# What a sandbox remembers between two verbs: the choices of `up`, and its folders.

# What `up` decides, kept in $dir/state.
kafka=              # version; also decides ZooKeeper's
kraft=no
cluster_id=         # only in KRaft mode
zk_count=1
zk_only=no
chroot=

need_state()
{
    [ -f "$dir/state" ] || die "no sandbox in $dir (start one with: sandbox up)"
    # shellcheck source=/dev/null
    . "$dir/state"
    dir=$(cd "$dir" && pwd)
}

# kafka_at_least MAJOR MINOR
kafka_at_least()
{
    local major=${kafka%%.*} minor=${kafka#*.}
    minor=${minor%%.*}
    [ "$major" -gt "$1" ] || { [ "$major" -eq "$1" ] && [ "$minor" -ge "$2" ]; }
}

# The names of what is in the sandbox: "1 2 3" for broker-1, broker-2, broker-3.
numbers_of()
{
    local path
    for path in "$dir/$1"-*/; do
        [ -d "$path" ] || continue
        path=${path%/}
        printf '%s\n' "${path##*-}"
    done | sort -n
}
