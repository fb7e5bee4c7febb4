#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# truth.sh VERSION: compares what kafops says of deletions with the controllers' logs, on a real cluster. It runs this version's share
# of truth-scenarios.sh, one scenario after the other. The long suite truth runs all of them on all versions (truth-table.sh).
#
# `kafops deletions --watch` runs all the while. A scenario makes a deletion as operators and accidents do, and says what kafops has to tell: the state,
# the blocker, the next trigger; then it does what was told to move it on, and the end is told. Nothing is given up at
# the first failure: what was wrong stands in the table. At last every claim is held against the logs (truth-compare.awk).
#
# From outside: LONG_PART, TRUTH_TABLE (a file to which "SCENARIO VERSION VERDICT" is added), TRUTH_KEEP (a folder for the lines and logs),
# TRUTH_RECORD (a folder that gets the recording of a run that passes, for tests/model/deletion-recordings.sh).

# shellcheck source=../../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../lib/harness.sh"
# shellcheck source=truth-scenarios.sh
# shellcheck disable=SC2154  # top_srcdir, scratch and version are set elsewhere
. "$top_srcdir/tests/long/deletions/truth-scenarios.sh"

version=${1:?usage: truth.sh VERSION}
# Of 100 replicas at rest so many are told for certain, at the least. It may rise, never fall.
readonly truth_floor=90
export WAIT=${WAIT:-90}

watch_lines=$scratch/watch
scenario=none
faults=()    # of the scenario that runs

# ---- what kafops tells ----

watch_up()
{
    mkdir -p "$scratch/.local/state"
    env HOME="$scratch/home" XDG_STATE_HOME="$scratch/.local/state" KAFOPS_LOG_FILE="$scratch/watch.log" \
        "$KAFOPS" deletions --watch --json --zookeeper "$KAFOPS_ZK" >"$watch_lines" 2>"$scratch/watch.err" &
    watch_pid=$!
    poll grep -q snapshot "$watch_lines" || bail_out "kafops deletions --watch says nothing: $(cat "$scratch/watch.err")"
}

# lines [TOPIC...]: whole ones, of these topics or of all.
lines()
{
    local topic words=()
    for topic; do words+=(-e "\"topic\":\"$topic\"" -e "\"topic\": \"$topic\""); done
    grep '^{.*}$' "$watch_lines" | { if [ $# -gt 0 ]; then grep -F "${words[@]}"; else cat; fi }
}

# told TOPIC EXPRESSION: does it hold of what was told last?
told()
{
    lines "$1" | jq -s -e --arg topic "$1" "$(cat "$top_srcdir/tests/long/deletions/truth.jq") pictures[\$topic] // {} | $2" >"$scratch/told" 2>&1
}

picture()
{
    lines "$1" | jq -s -c --arg topic "$1" "$(cat "$top_srcdir/tests/long/deletions/truth.jq")"' pictures[$topic] // {}
        | { state, ineligible, blockers: [(.blockers // [])[] | "\(.kind) \(.broker) \(.log_dir) (\(.certainty))"], next, attempts, events: [(.events // [])[] | select(. != "replica")],
            replicas: ((.replicas // {}) | map_values("\(.phase)(\(.phase_certainty)) \(.state)(\(.certainty))")) }'
}

# ---- the table ----

# fault WORDS...: what is wrong in this scenario.
fault()
{
    faults+=("$*")
    diag "$scenario: $*"
}

# expect WHAT COMMAND...: waits for it.
expect()
{
    local what=$1
    shift
    slowly "$@" || {
        fault "$what"
        [ -z "${topic:-}" ] || picture "$topic" | diag
        return 1
    }
    [ -z "${TRUTH_RECORD:-}" ] || [ "$1" != told ] || record_expected "$what" "$2" "$3"
}

# slowly COMMAND...: as poll, for what costs a process or two each time. After a fault what follows from it is not waited for so long.
slowly()
{
    local end=$((SECONDS + (${#faults[@]} > 0 ? WAIT / 4 : WAIT)))
    until "$@"; do
        [ "$SECONDS" -le "$end" ] || return 1
        sleep 0.3
    done
}

# state_is TOPIC STATE
state_is() { expect "state $2 was not told" told "$1" ".state == \"$2\""; }

# blocked TOPIC KIND [BROKER [DIR]]
blocked()
{
    local broker=${3:-null}
    expect "blocker $2${3:+ of broker $3}${4:+, $4} was not told" told "$1" \
        "[.blockers[]? | select(.kind == \"$2\" and (\"$broker\" == \"null\" or .broker == $broker) and (\"${4:-}\" == \"\" or .log_dir == \"${4:-}\"))] | length > 0"
}

# next_is TOPIC REGEX: what will move it on.
next_is() { expect "the next trigger isn't /$2/" told "$1" ".next // \"\" | test(\"$2\")"; }

# moved_by TOPIC REGEX: the last try was set off by it.
moved_by() { expect "it was not told to be moved on by /$2/" told "$1" "[.attempts[]? | select(test(\"$2\"))] | length > 0"; }

# ended TOPIC EVENT
ended() { expect "$2 was not told" told "$1" "[.events[]? | select(. == \"$2\")] | length > 0"; }

# quick TOPIC EVENT: the same of one that nothing holds up. It may be over, in a fifth of a second, before a busy machine lets kafops read the
# list of markers. Then kafops reports only the end, or nothing, and the deletion counts as missed.
quick()
{
    expect "$2 was not told" told_or_missed "$@" || return
    if was_missed "$1"; then
        diag "$scenario: $1 was over before it could be seen"
        printf 'missed\n' >>"$scratch/quick"
    else
        printf 'seen\n' >>"$scratch/quick"
        ended "$@" # for the recording
    fi
}

told_or_missed() { told "$1" "[.events[]? | select(. == \"$2\")] | length > 0" || ended_unreported "$1"; }
ended_unreported() { ! lines "$1" | grep -q . && reached "$1-0" '[0-9]+' NonExistentReplica; }
was_missed() { told "$1" 'all(.events[]?; . != "queued")'; }

# at_rest TOPIC [BROKER...]: the phase of every replica is certain, but for those on brokers of which an outsider can't know (core/deletion/rules.md#lookalikes). How
# many are is kept for the share.
at_rest()
{
    local of=$1 begun=$SECONDS open
    shift
    open=$(IFS=,; printf '%s' "$*")
    expect 'at rest not every phase is certain' told "$of" \
        "(.replicas | length > 0) and ([.replicas[] | select(.phase_certainty != \"certain\") | .broker] - [$open] | length == 0)"
    lines "$of" | jq -s -r --arg topic "$of" "$(cat "$top_srcdir/tests/long/deletions/truth.jq") pictures[\$topic].replicas // {} | [([.[] | select(.phase_certainty == \"certain\")] | length), length] | \"$scenario \(.[0]) \(.[1])\"" >>"$scratch/shares"
    diag "$scenario: at rest after $((SECONDS - begun)) s: $(tail -n 1 "$scratch/shares")"
}

# counts [TOPIC]: the controller's own counts are those told; with one topic queued, the replicas not done too.
counts()
{
    expect "TopicsToDeleteCount is $(sandbox jmx TopicsToDeleteCount 2>&1 | tail -n 1), told were $(queued_topics)" same_count TopicsToDeleteCount queued_topics
    [ $# -eq 0 ] || expect "ReplicasToDeleteCount is $(sandbox jmx ReplicasToDeleteCount 2>&1 | tail -n 1), told were $(replicas_left "$1")" same_count ReplicasToDeleteCount replicas_left "$1"
}

# ineligible TOPIC true|false: the watch says so. A new kafops, without the watch's memory, decides for each topic and finds as
# many as the controller counts.
ineligible()
{
    expect "ineligible isn't $2" told "$1" ".ineligible == $2"
    expect "the ineligible topics differ from TopicsIneligibleToDeleteCount" same_count TopicsIneligibleToDeleteCount ineligible_topics
}

# ineligible_at_once TOPIC: the first answer after the pass is certain, also from ZooKeeper alone.
ineligible_at_once()
{
    local counts
    expect 'no replica is deleted' reached "$1-0" 1 ReplicaDeletionSuccessful
    counts="$(ineligible_topics) $(ineligible_topics --from zookeeper)"
    [ "$counts" = '1 1' ] || fault "ineligible topics right after the pass: $counts"
}

ineligible_topics()
{
    XDG_STATE_HOME=$(mktemp -d "$scratch/state.XXXXXX") "$KAFOPS" deletions --json --zookeeper "$KAFOPS_ZK" "$@" 2>/dev/null |
        jq '[.items[].ineligible] | if any(. == null) then "unknown" else map(select(.)) | length end'
}

same_count() { [ "$(sandbox jmx "$1" 2>/dev/null | tail -n 1)" = "$("${@:2}")" ]; }
queued_topics() { lines | jq -s "$(cat "$top_srcdir/tests/long/deletions/truth.jq")"' [pictures[] | select(.state == ("queued", "running", "waiting"))] | length'; }
replicas_left() { lines "$1" | jq -s --arg topic "$1" "$(cat "$top_srcdir/tests/long/deletions/truth.jq")"' [pictures[$topic].replicas[] | select(.phase != "done")] | length'; }

# ---- acts ----

# zk LINE...: writes of zk-batch, by a session that stands ready: some of them must come within a second.
zk() { printf '%b\n' "$@" >&7; }
mark() { local name; for name; do zk "create\t/admin/delete_topics/$name\t"; done; }

zk_ready()
{
    mkfifo "$scratch/zk.fifo"
    exec 7<>"$scratch/zk.fifo"
    "$top_srcdir/tests/sandbox/sandbox" zk-batch "$scratch/zk.fifo" >"$scratch/zk.out" 2>&1 7>&- &
    zk_pid=$!
    zk 'create\t/truth\tready'
    expect 'no writes are sent to ZooKeeper' znode_holds /truth ready
}

by_api() { sandbox kafka topics --delete --topic "$1" 2>&1 | grep -v SLF4J | diag; }
registered() { sandbox session "broker:$1" >/dev/null 2>&1; }
unregistered() { ! registered "$1"; }
stop() { sandbox stop-broker "$1" || fault "broker $1 does not stop"; expect "broker $1 stays registered" unregistered "$1"; }
start() { sandbox start-broker "$@" || fault "broker $1 does not start"; }
bounce() { stop "$1"; start "$@"; }
is_controller() { [ "$(sandbox controller 2>/dev/null)" = "$1" ]; }

# elect N: only it can win, for the others hold still. On a machine so busy that its session is lost as well, it is tried again.
elect()
{
    expect "broker $1 isn't elected" elected "$1"
}

elected()
{
    local n held=() status=0
    for n in 1 2 3; do
        [ "$n" = "$1" ] || ! sandbox pause-broker "$n" 2>/dev/null || held+=("$n")
    done
    zk 'delete\t/controller'
    holds_within 5 is_controller "$1" || status=1
    for n in "${held[@]}"; do sandbox resume-broker "$n"; done
    return "$status"
}

# logged PATTERN [COUNT]: in the controllers' and state change logs.
logged() { [ "$(cat "$KAFOPS_SANDBOX_DIR"/broker-*/controller.log | grep -Ec -- "$1")" -ge "${2:-1}" ]; }
reached() { logged "replica $2 for partition $1 from [A-Za-z]+ to $3"; }

dir_of() { local path; for path in "$KAFOPS_SANDBOX_DIR/broker-$1"/d[12]/"$2-0"; do [ ! -d "$path" ] || { path=${path%/*}; printf '%s\n' "${path##*/d}"; return; }; done; }
dir_path() { printf '%s/broker-%s/d%s\n' "$KAFOPS_SANDBOX_DIR" "$1" "$2"; }
has_data() { local part; for part in "$KAFOPS_SANDBOX_DIR"/broker-*/d[12]/"$1"-[0-9]*; do [ -n "$(find "$part" -name '*.log' -size +0)" ] || return 1; done; }
all_have_data() { local name; for name in "${made[@]}"; do has_data "$name" || return 1; done; }

# ready: every broker runs and may delete, broker 1 is the controller.
ready()
{
    local n
    for n in 1 2 3; do
        registered "$n" || { sandbox kill-broker "$n" 2>/dev/null; start "$n"; }
    done
    is_controller 1 || elect 1
    expect 'the controller does not know all brokers' knows_all
}

# Its last word on who lives, as the sandbox reads it.
knows_all()
{
    local ids
    ids=$(grep -hoE '(all live brokers: |Currently active brokers in the cluster: )(Set\()?[0-9, ]+' "$KAFOPS_SANDBOX_DIR/broker-$(sandbox controller)/controller.log" | tail -n 1 | sed 's/.*://' | tr -dc '0-9')
    [ "$(printf '%s' "$ids" | grep -o . | sort -u | paste -sd '')" = 123 ]
}

# ---- the comparison ----

claims() { lines | jq -r "$(cat "$top_srcdir/tests/long/deletions/truth.jq") claims"; }

# What brokers deleted: "DATE TIME Log for partition T-P is renamed to BROKER".
renames()
{
    local n
    for n in 1 2 3; do
        sed -nE "s/^([0-9-]+ [0-9:,]+) .*Log for partition ([^ ]+) is renamed to .*-delete .*/\1 Log for partition \2 is renamed to $n/p" "$KAFOPS_SANDBOX_DIR/broker-$n/broker.log"
    done
}

compare()
{
    { sandbox controller-log 'Changed state of replica'; renames; } | sort -s -k1,2 >"$scratch/states.log"
    { claims; printf '%s\t-\t0\tend\n' "$(date -u +%FT%T.%3NZ)"; } >"$scratch/claims"
    awk -v window=$truth_window -f "$top_srcdir/tests/long/deletions/truth-compare.awk" "$scratch/states.log" "$scratch/claims" >"$scratch/compared"
}

# Of the topics of a scenario, named as it is, or with a word after a dot.
of_scenario() { awk -v name="$1" '{ split($2, topic, "."); if (topic[1] == name) print }' "$scratch/compared"; }

# tells_ends: how long after the controller's last state change an end is told.
tells_ends()
{
    awk '/^ended/ && $3 < 10000 { print $3 }' "$scratch/compared" | sort -n |
        awk '{ ms[NR] = $1 } END { if (NR) printf "%d ends reported, %d ms after the controller'"'"'s last state change (median; the last %d ms)\n", NR, ms[int((NR + 1) / 2)], ms[NR] }'
}

# ---- the run ----

# run SCENARIO: its faults go to a file, for the verdict comes with the comparison.
run()
{
    local begun=$SECONDS
    scenario=$1
    topic=$1
    faults=()
    if declare -F "ready_for_${scenario//-/_}" >/dev/null; then "ready_for_${scenario//-/_}"; else ready; fi
    "truth_${scenario//-/_}"
    printf '%s\n' "${faults[@]}" | sed '/^$/d' >"$scratch/faults-$scenario"
    diag "$scenario: $((SECONDS - begun)) s"
}

record_begin()
{
    console_start 100x30 --zookeeper "$KAFOPS_ZK" --view deletions --record "$scratch/trace"
    wait_text -E 'live.* ms'
}

# record_expected FAULT TOPIC EXPRESSION: the recording console polls at other times than the watch, so the scenario waits for it too.
record_expected()
{
    slowly is_recorded "$2" "$3" || { fault "in the recording: $1"; return 1; }
    printf '%s\t%s\t%s\t%s\t%s\n' "$(now_ms)" "$scenario" "$@" >>"$scratch/expected"
}

is_recorded()
{
    local watch_lines=$scratch/replayed
    "$top_builddir/tests/tools/replay" json "$scratch/trace" >"$watch_lines" && told "$@"
}

record_end()
{
    local to=$TRUTH_RECORD/$version
    keys q
    ended_with 0 && mkdir -p "$to" && cp "$scratch/expected" "$to/expected.tsv" &&
        gzip -9n <"$scratch/trace" >"$to/trace.gz" && gzip -9n <"$scratch/states.log" >"$to/states.log.gz"
}

# verdict SCENARIO: "ok", "WRONG ..." where a certain claim was not so, or what was not told.
verdict()
{
    local wrong
    wrong=$(of_scenario "$1" | grep -c '^wrong' || :)
    if [ "$wrong" -gt 0 ]; then
        of_scenario "$1" | grep '^wrong' | diag
        printf 'WRONG: %s certain claims\n' "$wrong" >"$scratch/verdict"
    elif [ -s "$scratch/faults-$1" ]; then
        head -n 1 "$scratch/faults-$1" >"$scratch/verdict"
    elif grep -q "^$1 [1-9]" "$scratch/shares" && ! of_scenario "$1" | grep -q '^compared'; then
        printf 'nothing was compared\n' >"$scratch/verdict"
    else
        printf 'ok\n' >"$scratch/verdict"
    fi
    [ -z "${TRUTH_TABLE:-}" ] || printf '%s\t%s\t%s\n' "$1" "$version" "$(cat "$scratch/verdict")" >>"$TRUTH_TABLE"
    [ "$(cat "$scratch/verdict")" = ok ]
}

share() { awk '{ sure += $2; all += $3 } END { print all ? int(100 * sure / all) : 100 }' "$scratch/shares"; }

truth_end()
{
    [ -z "${watch_pid:-}" ] || kill "$watch_pid" 2>/dev/null
    [ -z "${zk_pid:-}" ] || kill "$zk_pid" 2>/dev/null
    if [ -n "${TRUTH_KEEP:-}" ]; then
        mkdir -p "$TRUTH_KEEP"
        cp "$scratch"/{watch,watch.log,zk.out,claims,states.log,compared,shares} "$TRUTH_KEEP" 2>/dev/null
        sandbox txnlog >"$TRUTH_KEEP/txnlog" 2>/dev/null
    fi
}

truth()
{
    local name names sessions=("${long_sessions[@]}")
    read -r -a names <<<"${LONG_PART:-${truth_share[$version]:-${truth_scenarios[*]}}}"
    at_exit truth_end
    command -v jq >/dev/null || skip_all 'jq is not installed'
    # Long sessions protect paused brokers. Broker 2 keeps a short one if a scenario waits for it to expire.
    [[ " ${names[*]} " != *' killed-inside '* && " ${names[*]} " != *' paused-after '* ]] ||
        sessions+=(--set 2:zookeeper.session.timeout.ms=6000)
    kafka_up "$version" 3 "${sessions[@]}" --set '*:auto.create.topics.enable=true' --set '*:replica.fetch.max.bytes=50000'
    : >"$scratch/shares"
    : >"$scratch/quick"
    made=()
    for name in "${names[@]}"; do topics_of "$name"; done >"$scratch/topics"
    sandbox make <"$scratch/topics"
    mapfile -t made < <(cut -d ' ' -f 1 "$scratch/topics")
    sandbox produce 1000 "$(IFS='|'; printf '%s' "${made[*]}" | sed 's/\./\\./g')"
    slowly all_have_data || diag 'not all topics have data'
    sandbox produce stop
    zk_ready
    [ -z "${TRUTH_RECORD:-}" ] || record_begin
    watch_up
    for name in "${names[@]}"; do run "$name"; done
    ok 'kafops watched to the end' kill -0 "$watch_pid"
    compare
    for name in "${names[@]}"; do
        ok "$name: what is told for certain is so; the state, the blocker, what moves it on and the end are told" verdict "$name" || diag "$name: $(cat "$scratch/verdict")"
    done
    ok 'not all deletions that nothing holds up were missed' eval '[ ! -s "$scratch/quick" ] || grep -q seen "$scratch/quick"'
    is 'more than nothing was compared' "$(awk '/^compared/ { n += $3 } END { print (n > 0) }' "$scratch/compared")" 1
    diag "$version: $(awk '/^compared/ { n += $3 } END { print n + 0 }' "$scratch/compared") certain claims compared; at rest $(share)% of replicas are told for certain"
    diag "$version: $(tells_ends)"
    ok "at rest at least $truth_floor% of replicas are told for certain" [ "$(share)" -ge "$truth_floor" ]
}

truth
if [ -n "${TRUTH_RECORD:-}" ] && [ "$harness_failed" = 0 ]; then
    record_end || bail_out "can't save the recording"
fi
done_testing
