# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Reads and writes znodes.

verb_zk() { helper org.apache.zookeeper.ZooKeeperMain -server "$(zk_connect)" "$@"; }

verb_zk_shell()
{
    # shellcheck disable=SC2086  # a list of options, as in Kafka's scripts
    helper -Djava.security.auth.login.config=/dev/null ${KAFKA_OPTS:-} \
        org.apache.zookeeper.ZooKeeperMainWithTlsSupportForKafka -server "$@"
}

verb_zk_get()
{
    local answer size
    zk_read 4 "${1:?which path?}"
    size=$(bytes_at 61 "$answer")
    [ "$size" -lt $((1 << 31)) ] || size=0    # -1: none, as in a marker
    tail -c +66 "$answer" | head -c "$size"
    printf '\n'
}

# The output of `zk ls` can't be parsed: a second thread of the shell prints into the list.
verb_zk_ls()
{
    local answer
    zk_read 8 "${1:?which path?}"
    perl -C0 -0777 -ne 'print "$_\n" for sort unpack "x61 N/(N/a)", $_' "$answer"
}

# zk_read OPCODE PATH: sets `answer` to a file that has the reply's body from byte 61 on. Exits with
# status 1 if the server returns an error. Tests poll this, so it needs no JVM: it writes connect,
# the request and closeSession at once, and reads until the server closes the connection.
zk_read()
{
    local path=$chroot$2
    answer=$(mktemp "$dir/zk-read.XXXXXX")
    # shellcheck disable=SC2064  # as it is now
    on_exit "rm -f '$answer'"
    [ "$path" = / ] || path=${path%/}
    poll 20 zk_request "$1" "$path" || die "no session at $(zk_connect) within 20 s"
    # The reply to connect has 41 bytes. The second reply has its error code at byte 57.
    [ "$(bytes_at 57 "$answer")" = 0 ] || exit 1
}

# zk_request OPCODE PATH: tries each server until one sends a whole reply.
zk_request()
{
    local n size LC_ALL=C    # lengths are of bytes
    for n in $(numbers_of zk); do
        # shellcheck disable=SC2016  # expanded by the inner shell
        timeout 6 bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$1" && printf "$2%s$3" "$4" >&3 && cat <&3' _ "$(zk_port "$n")" \
            "$(be 4 45 0)$(be 8 0)$(be 4 6000)$(be 8 0)$(be 4 16)$(be 8 0 0)$(be 1 0)$(be 4 $((13 + ${#2})) 1 "$1" ${#2})" \
            "$(be 1 0)$(be 4 8 2 -11)" "$2" >"$answer" 2>/dev/null
        size=$(stat -c %s "$answer")
        [ "$size" -lt 61 ] || [ "$size" -lt $((45 + $(bytes_at 41 "$answer"))) ] || return 0
    done
    return 1
}

# be BYTES NUMBER...: big-endian, as printf reads them.
be()
{
    local number i
    for number in "${@:2}"; do
        for ((i = $1 - 1; i >= 0; i--)); do printf '\\x%02x' $((number >> 8 * i & 255)); done
    done
}

# bytes_at OFFSET FILE: the four there, as a number.
bytes_at() { printf '%d\n' "0x$(od -An -v -tx1 -j "$1" -N 4 "$2" | tr -d ' ')"; }

verb_zk_batch() { helper ZkTool batch "$(zk_connect)" "${1:--}"; }

verb_txnlog()
{
    local session=()
    case ${1:-} in
    '') ;;
    --session) session=("$(session_of "${2:-}")") ;;
    *) die "what is $1?" ;;
    esac
    helper ZkTool txnlog "$dir/zk-1/data/version-2" "${session[@]}"
}
