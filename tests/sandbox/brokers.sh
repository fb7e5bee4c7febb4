# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Configures, starts and stops the brokers.

need_broker()
{
    [ -n "${1:-}" ] || die "which broker?"
    [ -d "$dir/broker-$1" ] || die "there's no broker $1 here"
}

broker_prepare()
{
    local n=$1 rf=$2 home=$dir/broker-$1
    mkdir -p "$home/d1" "$home/d2"
    mount_small_dirs "$n"
    free_port >"$home/port"
    printf '%s\n' "${broker_jvm[@]}" >"$home/jvm"
    [ "$rf" -le 3 ] || rf=3
    cat >"$home/server.properties" <<END
listeners=PLAINTEXT://127.0.0.1:$(cat "$home/port")
log.dirs=$home/d1,$home/d2
auto.create.topics.enable=false
delete.topic.enable=true
num.network.threads=2
num.io.threads=2
background.threads=2
log.cleaner.dedupe.buffer.size=2097152
replica.high.watermark.checkpoint.interval.ms=1000
offsets.topic.num.partitions=8
offsets.topic.replication.factor=$rf
transaction.state.log.num.partitions=4
transaction.state.log.replication.factor=$rf
transaction.state.log.min.isr=1
group.initial.rebalance.delay.ms=0
END
    [ "$kraft" = yes ] || cat >>"$home/server.properties" <<END
broker.id=$n
zookeeper.connect=$(zk_connect)
zookeeper.session.timeout.ms=6000
zookeeper.connection.timeout.ms=30000
controlled.shutdown.retry.backoff.ms=500
END
    [ "$tls$sasl" = nono ] || security_broker "$n"
    [ "$zk_secure" = no ] || zk_secure_broker "$n"
    [ "$tiered" = no ] || tiered_broker "$n" "$rf"
    [ "$kraft" = no ] || kraft_configure "$n"
    apply_sets "$n"
}

# log_of NODE: the name of its main log.
log_of()
{
    case $1 in broker-*) echo broker.log ;; *) echo server.log ;; esac
}

# node_spawn N JVM-OPTIONS...: starts a broker or a separate controller.
node_spawn()
{
    local node log options command kafka=$kafka
    node=$(node_of "$1")
    [ ! -f "$dir/$node/kafka" ] || kafka=$(<"$dir/$node/kafka")
    log=$(log_of "$node")
    shift
    is_gone "$node" || die "$node is running"
    mapfile -t options < <(sed '/^$/d' "$dir/$node/jvm")
    # Where its log ends now: what is written from here on tells of this start.
    stat -c %s "$dir/$node/$log" >"$dir/$node/log-offset" 2>/dev/null || printf '0\n' >"$dir/$node/log-offset"
    server_command "$node" log4j.properties "-Dsandbox.log=$log" "${options[@]}" "$@" \
        kafka.Kafka "$dir/$node/server.properties"
    preload_storage
    spawn "$node" "${command[@]}"
}

broker_is_forgotten()
{
    ! owner_of "$chroot/brokers/ids/$1" >/dev/null
}

# node_is_up NODE LOG
node_is_up()
{
    is_gone "$1" && die "${1/-/ } ended: $(tail -n 5 "$dir/$1/out" "$2" 2>&1
        grep -s -A 4 -E 'Fatal error|fatal (fault|exception)' "$2" | tail -n 5)"
    tail -c "+$(($(cat "$dir/$1/log-offset") + 1))" "$2" 2>/dev/null |
        grep -qE 'started \(kafka.server.Kafka(Raft)?Server\)'
}

node_wait()
{
    local node
    node=$(node_of "$1")
    poll "$start_deadline" node_is_up "$node" "$dir/$node/$(log_of "$node")" ||
        die "${node/-/ } isn't up after $start_deadline s, see $dir/$node"
}

# node_start N [--set N:KEY=VALUE]...: starts a node again.
node_start()
{
    local n=$1
    shift
    read_sets "$@"
    apply_sets "$n"
    is_gone "$(node_of "$n")" || die "$(node_of "$n") is running"
    # After a kill the old session still holds the broker's znode for a while;
    # a broker that finds it so gives up. In KRaft mode the broker retries.
    [ "$kraft" = yes ] || poll "$start_deadline" broker_is_forgotten "$n" ||
        die "broker $n is still registered by its old session"
    node_spawn "$n"
    # A node can't finish its start without a majority of the controllers.
    if [ "$kraft" = no ] || has_majority; then node_wait "$n"; fi
}

brokers_wait()
{
    local n
    for n; do
        node_wait "$n"
    done
    if [ "$kraft" = yes ]; then
        poll "$start_deadline" brokers_list "$@" || die "not every broker lists brokers $* as alive"
    else
        poll "$start_deadline" controller_knows "$@" || die "the controller doesn't know brokers $*"
    fi
}

bootstrap()
{
    local n list=
    for n in $(numbers_of broker); do
        list=$list,127.0.0.1:$(cat "$dir/broker-$n/port")
    done
    printf '%s\n' "${list#,}"
}

# ---- verbs ----

verb_stop_broker() { need_broker "${1:-}"; end_process "broker-$1" TERM; }
verb_kill_broker() { need_broker "${1:-}"; end_process "broker-$1" KILL; }
verb_pause_broker() { need_broker "${1:-}"; hold "broker-$1"; }
verb_resume_broker() { need_broker "${1:-}"; signal "broker-$1" CONT; }

verb_start_broker()
{
    need_broker "${1:-}"
    if [ "${2:-}" = --kafka ]; then
        is_gone "broker-$1" || die "broker-$1 is running"
        [ -n "${3:-}" ] || die "--kafka wants a value"
        local version
        version=$(choose_kafka "$kraft" "$3")
        printf '%s\n' "$version" >"$dir/broker-$1/kafka"
        set -- "$1" "${@:4}"
    fi
    node_start "$@"
}

verb_add_broker()
{
    local n
    read_sets "$@"
    n=$(($(numbers_of broker | tail -n 1) + 1))
    broker_prepare "$n" "$n"
    [ "$kraft" = no ] || kraft_format "$n"
    node_spawn "$n"
    brokers_wait "$n"
    printf '%s\n' "$n"
}
