# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Configures, starts and stops the ZooKeeper servers.

zk_port()
{
    cat "$dir/zk-$1/port"
}

# zk_connect: as for --zookeeper, with the chroot.
zk_connect()
{
    local n list=
    for n in $(numbers_of zk); do
        list=$list,127.0.0.1:$(zk_port "$n")
    done
    printf '%s%s\n' "${list#,}" "$chroot"
}

# zk_4lw WORD N [SECONDS]: sends a four-letter word to server N.
zk_4lw()
{
    local port
    port=$(zk_port "${2:-1}")
    # shellcheck disable=SC2016  # expanded by the inner shell
    timeout "${3:-10}" bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$1" && printf %s "$2" >&3 && cat <&3' \
        _ "$port" "$1" 2>/dev/null
}

zk_is_serving()
{
    is_gone "zk-$1" && die "ZooKeeper $1 ended: $(tail -n 5 "$dir/zk-$1/out" "$dir/zk-$1/server.log" 2>&1)"
    [[ $(zk_4lw srvr "$1" 2) == *Mode:* ]]    # a starting server may never answer
}

# zk_config N COUNT KEY=VALUE...: zoo.cfg of server N.
zk_config()
{
    local n=$1 i home=$dir/zk-$1
    shift
    {
        cat <<END
tickTime=1000
initLimit=20
syncLimit=10
dataDir=$home/data
clientPort=$(zk_port "$n")
clientPortAddress=127.0.0.1
maxClientCnxns=0
admin.enableServer=false
4lw.commands.whitelist=*
END
        if [ "$zk_count" -gt 1 ]; then
            for ((i = 1; i <= zk_count; i++)); do
                printf 'server.%d=127.0.0.1:%d:%d\n' "$i" \
                    "$(cat "$dir/zk-$i/peer-port")" "$(cat "$dir/zk-$i/election-port")"
            done
        fi
    } >"$home/zoo.cfg"
    set_properties "$home/zoo.cfg" "$@"
}

zk_prepare()
{
    local n
    for ((n = 1; n <= zk_count; n++)); do
        mkdir -p "$dir/zk-$n/data"
        free_port >"$dir/zk-$n/port"
        if [ "$zk_count" -gt 1 ]; then
            free_port >"$dir/zk-$n/peer-port"
            free_port >"$dir/zk-$n/election-port"
            printf '%s\n' "$n" >"$dir/zk-$n/data/myid"
        fi
        printf '%s\n' "${zk_jvm[@]}" >"$dir/zk-$n/jvm"
    done
    for ((n = 1; n <= zk_count; n++)); do
        zk_config "$n" "${zk_sets[@]}"
    done
}

zk_spawn()
{
    local n=$1 options command
    is_gone "zk-$n" || die "zk-$n is running"
    mapfile -t options < <(sed '/^$/d' "$dir/zk-$n/jvm")
    server_command "zk-$n" log4j-zk.properties -Dsandbox.log=server.log \
        -Dzookeeper.jmx.log4j.disable=true -Dzookeeper.forceSync=no \
        -Dzookeeper.preAllocSize=256 "${options[@]}" \
        org.apache.zookeeper.server.quorum.QuorumPeerMain "$dir/zk-$n/zoo.cfg"
    spawn "zk-$n" "${command[@]}"
}

zk_wait()
{
    poll "$start_deadline" zk_is_serving "$1" || die "ZooKeeper $1 isn't serving after $start_deadline s, see $dir/zk-$1"
}

# With a majority gone a server answers no client: don't wait for it then.
zk_start()
{
    local n running=0
    zk_spawn "$1"
    for n in $(numbers_of zk); do
        is_gone "zk-$n" || running=$((running + 1))
    done
    [ $((running * 2)) -le "$zk_count" ] || zk_wait "$1"
}

# ---- verbs ----

verb_stop_zk() { end_process "zk-${1:-1}" TERM; }
verb_kill_zk() { end_process "zk-${1:-1}" KILL; }
verb_start_zk() { zk_start "${1:-1}"; }
verb_restart_zk() { end_process "zk-${1:-1}" TERM; zk_start "${1:-1}"; }
verb_pause_zk() { hold "zk-${1:-1}"; }
verb_resume_zk() { signal "zk-${1:-1}" CONT; }

verb_zk_4lw() { zk_4lw "$@"; }
