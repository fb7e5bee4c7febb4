# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Finds, moves and inspects the active controller, in both modes.

# controller_knows N...: does the controller count these brokers as alive?
# Its word is in its log: "... all live brokers: 1,2,3 (...)", newest last.
controller_knows()
{
    local id line n
    id=$(controller_id) || return 1
    line=$(sed -nE 's/.*(all live brokers: |Currently active brokers in the cluster: )//p' \
        "$dir/broker-$id/controller.log" | tail -n 1)
    for n; do
        [[ " ${line//[!0-9]/ } " == *" $n "* ]] || return 1
    done
}

controller_id()
{
    [ "$kraft" = no ] || { active_controller; return; }
    owners 2>/dev/null | awk -v root="$chroot" '
        $2 == root "/controller" { owner = $1 }
        index($2, root "/brokers/ids/") == 1 { id[$1] = substr($2, length(root) + 14) }
        END { if (owner == "" || !(owner in id)) exit 1; print id[owner] }'
}

# ---- verbs ----

verb_controller()
{
    controller_id
}

# Deterministic: while all others are paused only the wanted one can win.
verb_move_controller()
{
    local target=${1:-} now n pipe paused=()
    [ "$kraft" = no ] || { kraft_move_controller "$target"; return; }
    now=$(controller_id) || die "there's no controller"
    for n in $(numbers_of broker); do
        if is_gone "broker-$n"; then continue; fi
        [ -n "$target" ] || [ "$n" = "$now" ] || target=$n
    done
    [ -n "$target" ] || die "no other broker is running"
    ! is_gone "broker-$target" || die "broker $target isn't running"
    for n in $(numbers_of broker); do
        [ "$n" = "$target" ] || is_gone "broker-$n" || paused+=("$n")
    done
    # shellcheck disable=SC2064  # as of now
    on_exit "for n in ${paused[*]}; do (verb_resume_broker \$n); done"
    # A JVM's start can outlast a broker's session. So the pause starts when the tool opens the pipe.
    pipe=$dir/move-controller.$$
    mkfifo "$pipe"
    { (helper ZkTool batch "$(zk_connect)" "$pipe") || { [ ! -p "$pipe" ] || : <>"$pipe"; false; }; } &
    # shellcheck disable=SC2094  # the pipe is open before it is removed
    {
        rm "$pipe"
        for n in "${paused[@]}"; do
            verb_pause_broker "$n"
        done
        printf 'delete\t/controller\n' >&3
    } 3>"$pipe"
    wait $!
    poll 20 controller_is "$target" || die "broker $target wasn't elected within 20 s"
}

controller_is()
{
    [ "$(controller_id)" = "$1" ]
}

verb_jmx()
{
    local n='' mode=get
    if [ "${1:-}" = --broker ]; then
        n=$2
        shift 2
    fi
    if [ "${1:-}" = --rate ]; then
        mode=rate
        shift
    fi
    [ -n "${1:-}" ] || die "which metric?"
    [ -n "$n" ] || n=$(controller_id) || die "there's no controller to ask"
    helper Jmx "$(pid_of "$(node_of "$n")")" "$mode" "$@"
}

verb_controller_log()
{
    # The date and time at each line's head sort as text.
    grep -hE -- "${1:-.}" "$dir"/*/controller.log | sort -s -k1,2
}
