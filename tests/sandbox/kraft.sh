# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# The controllers of `sandbox up --kraft`. Sourced by the sandbox.
#
# A node is a Kafka process with its folder. In combined mode the first brokers are also the
# controllers. Separate controllers have ids from 101 and the folders controller-N.
#
#   NODE/controller-port   the port of the listener CONTROLLER, if the node is a controller
#   NODE/meta/             the metadata log. A node exits when this dir fails, so it isn't in d1 or d2

query() { perl "$here/query.pl" "$@"; }

# ---- nodes ----

controller_ids()
{
    local file
    for file in "$dir"/*/controller-port; do
        [ -f "$file" ] || continue
        file=${file%/*}
        printf '%s\n' "${file##*-}"
    done | sort -n
}

# node_of ID: prints the name of the node's folder.
node_of()
{
    if [ -d "$dir/controller-$1" ]; then echo "controller-$1"; else echo "broker-$1"; fi
}

controller_port() { cat "$dir/$(node_of "$1")/controller-port"; }

need_controller()
{
    [ -n "${1:-}" ] || die "which controller?"
    [ -f "$dir/$(node_of "$1")/controller-port" ] ||
        die "there's no controller $1 here. The controllers are: $(controller_ids | paste -sd' ')"
}

# is_awake NODE: the node runs and isn't paused.
is_awake()
{
    local pid
    pid=$(pid_of "$1") && ! grep -qs ') [Tt] ' "/proc/$pid/stat"
}

awake_controllers()
{
    local id
    for id in $(controller_ids); do
        ! is_awake "$(node_of "$id")" || echo "$id"
    done
}

# has_majority [SPARE]: most controllers are awake, also after losing SPARE of them.
has_majority() { [ $((2 * ($(awake_controllers | wc -l) - ${1:-0}))) -gt "$(controller_ids | wc -l)" ]; }

# ---- configuration ----

# kraft_prepare COUNT SEPARATE: reserves all ports first, because each node's configuration lists them.
kraft_prepare()
{
    local n home
    for ((n = 1; n <= $1; n++)); do
        home=$dir/broker-$n
        [ "$2" = no ] || home=$dir/controller-$((100 + n))
        mkdir -p "$home"
        free_port >"$home/controller-port"
    done
    for n in $(numbers_of controller); do
        home=$dir/controller-$n
        printf '%s\n' "${broker_jvm[@]}" >"$home/jvm"
        printf '%s\n' "log.dirs=$home/meta" num.network.threads=2 num.io.threads=2 >"$home/server.properties"
        [ "$sasl" = no ] || security_authorizer >>"$home/server.properties"
        kraft_configure "$n"
        apply_sets "$n"
    done
}

# kraft_configure ID: adds the node's roles and the quorum to its server.properties.
kraft_configure()
{
    local home file id roles='' listeners map voters=''
    home=$dir/$(node_of "$1")
    file=$home/server.properties
    listeners=$(sed -n 's/^listeners=//p' "$file")
    map=$(sed -n 's/^listener\.security\.protocol\.map=//p' "$file")
    [ -z "$listeners" ] || roles=broker
    if [ -f "$home/controller-port" ]; then
        roles=$roles,controller
        listeners=$listeners,CONTROLLER://127.0.0.1:$(controller_port "$1")
    fi
    for id in $(controller_ids); do
        voters=$voters,$id@127.0.0.1:$(controller_port "$id")
    done
    set_properties "$file" "node.id=$1" "process.roles=${roles#,}" "listeners=${listeners#,}" \
        "listener.security.protocol.map=${map:-PLAINTEXT:PLAINTEXT},CONTROLLER:PLAINTEXT" \
        controller.listener.names=CONTROLLER "controller.quorum.voters=${voters#,}" "metadata.log.dir=$home/meta"
}

# kraft_format ID...: runs kafka-storage for these nodes in parallel.
kraft_format()
{
    local id home users pids=() failed=''
    mapfile -t users < <(security_format_options)
    for id; do
        home=$dir/$(node_of "$id")
        (helper kafka.tools.StorageTool format -t "$cluster_id" -c "$home/server.properties" "${users[@]}") \
            >"$home/format.log" 2>&1 &
        pids[id]=$!
    done
    for id; do
        wait "${pids[id]}" || failed=$id
    done
    [ -z "$failed" ] || die "can't format the dirs of node $failed: $(head -n 5 "$dir/$(node_of "$failed")/format.log")"
}

# kraft_env: prints NAME VALUE on each line.
kraft_env()
{
    local id node list=''
    for id in $(controller_ids); do
        node=$(node_of "$id")
        list=$list,127.0.0.1:$(controller_port "$id")
        printf "CONTROLLER${id}_%s %s\n" PORT "$(controller_port "$id")" PID "$(pid_of "$node")" DIR "$dir/$node"
    done
    printf 'KAFOPS_CONTROLLERS %s\n' "${list#,}"
}

# ---- the state of the cluster ----

# quorum: prints the active controller's answer to `query quorum`, and fails if there is none.
# A replaced leader answers until it learns of the election, so the highest epoch counts. Before
# Kafka 3.7 a leader also answers without a majority.
quorum()
{
    local id
    has_majority || return 1
    for id in $(awake_controllers); do
        query quorum "$(controller_port "$id")" || :
    done | sort -n | tail -n 1 | grep .
}

active_controller() { quorum | cut -d' ' -f2 | grep .; }

# follows_leader ID: this controller leads, or has fetched from the leader.
follows_leader() { quorum | cut -d' ' -f4- | grep -qw "$1"; }

# brokers_list ID...: each broker that is awake lists these brokers as alive.
brokers_list()
{
    local n id listed
    for n in $(numbers_of broker); do
        is_awake "broker-$n" || continue
        listed=$(query brokers "$(cat "$dir/broker-$n/port")") || return 1
        for id; do
            [[ " $listed " == *" $id "* ]] || return 1
        done
    done
}

# A new leader reports -1 until it has committed a record.
high_watermark() { quorum | cut -d' ' -f3 | grep -x '[0-9]*[0-9]'; }

# has_applied BROKER OFFSET
has_applied()
{
    local offset
    offset=$(query applied "$(cat "$dir/broker-$1/port")") && [ "$offset" -ge "$2" ]
}

# ---- verbs ----

verb_stop_controller() { need_controller "${1:-}"; end_process "$(node_of "$1")" TERM; }
verb_kill_controller() { need_controller "${1:-}"; end_process "$(node_of "$1")" KILL; }
verb_pause_controller() { need_controller "${1:-}"; hold "$(node_of "$1")"; }
verb_resume_controller() { need_controller "${1:-}"; signal "$(node_of "$1")" CONT; }
verb_start_controller() { need_controller "${1:-}"; node_start "$@"; }

writes_while_idle() { ! grep -qx metadata.max.idle.interval.ms=0 "$dir"/*/server.properties; }

# A broker reports an offset before it has created the folders and applied the configs. So this
# waits for the record after the committed ones: an idle controller writes one every 500 ms.
verb_sync()
{
    local n offset
    has_majority || die "can't sync: most controllers are stopped or paused"
    offset=$(poll "$start_deadline" high_watermark) || die "no controller is active after $start_deadline s"
    writes_while_idle || offset=$((offset - 1))
    for n in $(numbers_of broker); do
        is_awake "broker-$n" || continue
        poll "$start_deadline" has_applied "$n" "$offset" ||
            die "broker $n hasn't reached offset $offset of the metadata log after $start_deadline s"
    done
}

has_passed_offset() { [ "$(high_watermark || echo -1)" -gt "$1" ]; }

# rival_of LEADER TARGET: prints the third of three awake controllers, if the leader writes while idle.
rival_of()
{
    [ -n "$2" ] && [ "$(awake_controllers | wc -l)" = 3 ] || return 0
    writes_while_idle || return 0
    awake_controllers | grep -vx -e "$1" -e "$2"
}

# hold_back RIVAL: pauses that controller until its log is too short to win an election.
# Its open fetch can still get one record.
hold_back()
{
    local offset
    on_exit "(verb_resume_controller $1)"
    verb_pause_controller "$1"
    offset=$(poll "$start_deadline" high_watermark) || die "there's no active controller"
    poll "$start_deadline" has_passed_offset $((offset + 1)) || die "the active controller writes no records"
}

# kraft_move_controller [ID]: pauses the active controller until the others have elected a new one.
# If there is no single rival to hold back, this repeats until the requested controller wins.
kraft_move_controller()
{
    local target=${1:-} first now round rival
    first=$(active_controller) || die "there's no active controller"
    if [ -n "$target" ]; then
        need_controller "$target"
        is_awake "$(node_of "$target")" || die "controller $target is stopped or paused"
    fi
    now=$first
    for ((round = 0; round < 20; round++)); do
        case $now in "$target") return 0 ;; "$first") ;; *) [ -n "$target" ] || return 0 ;; esac
        has_majority 1 || die "can't move the controller: the other controllers are no majority"
        on_exit "(verb_resume_controller $now)"
        rival=$(rival_of "$now" "$target")
        [ -z "$rival" ] || hold_back "$rival"
        verb_pause_controller "$now"
        [ -z "$rival" ] || verb_resume_controller "$rival"
        poll "$start_deadline" active_controller >/dev/null || die "no controller was elected within $start_deadline s"
        verb_resume_controller "$now"
        # The resumed controller may start another election.
        poll "$start_deadline" follows_leader "$now" || die "controller $now hasn't rejoined the quorum"
        now=$(poll "$start_deadline" active_controller) || die "there's no active controller"
    done
    die "can't move the controller: controller $now leads after $round elections"
}
