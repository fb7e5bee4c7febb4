#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The figures the console is held to, each beside its target. Times are noisy: ratios come from
# runs that take turns. Against a real ZooKeeper of the sandbox, seeded by
# tests/bench/zkseed, and the brokers of tests/bench/mdserve; the console runs in a pseudo-terminal of
# tests/bench/ptybench. `real` is a real cluster of three brokers, beside Kafka's own tools.
#
#   bench.sh [NAME...]      runs the named parts of `all_parts` (default: all)
#
# Smaller parts: kraft-small, kraft-large, topics-sandbox, topics-zookeeper, topics-kraft, trips-commands
# and trips-headline.
#
# IDLE_SECONDS: how long large clusters idle (default: up to 300, to include the rarest poll).
# TRIP_MS: a round trip in the part trips (default: 300).

# The parts of one entry share a cluster.
all_parts=(
    kraft topics groups forecast rescue rates overview trips relay runs 'real plan alone-real'
    'load first latency idle scale brokers' idle60 status alone panes
    view mark deletion events journal wire
)

[ $# -gt 0 ] || set -- "${all_parts[@]}"

# Each argument has its own process and scratch folder. A broken part then doesn't end a run of hours.
if [ $# -gt 1 ]; then
    trap 'exit 130' INT
    status=0
    for parts; do
        printf '\n[%s]\n' "$parts"
        bash "$0" "$parts" || status=1
    done
    printf '\n%d minutes\n' $((SECONDS / 60))
    exit "$status"
fi

. "$(dirname "$0")/lib.sh"
. "$(dirname "$0")/alone.sh"
. "$(dirname "$0")/kraft.sh"
. "$(dirname "$0")/topics.sh"
. "$(dirname "$0")/groups.sh"
. "$(dirname "$0")/trips.sh"
. "$(dirname "$0")/relay.sh"

missed=0
names=$*

# figure NAME VALUE UNIT OP TARGET: a line, and whether the target holds.
figure()
{
    local verdict=ok
    [[ $2 =~ ^[0-9.]+$ ]] || { printf '%s: nothing was measured\n' "$1"; missed=$((missed + 1)); return; }
    awk -v a="$2" -v b="$5" "BEGIN { exit !(a $4 b) }" || { verdict=MISSED; missed=$((missed + 1)); }
    printf '%-58s %10s %-5s target %s %-8s %s\n' "$1" "$2" "$3" "$4" "$5" "$verdict"
}
note() { printf '%s\n' "  ($*)"; }
wanted() { [[ " $names " = *" $1 "* ]]; }
best() { sort -n | head -1; }
median() { sort -n | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }
of() { median <"$scratch/$1"; }
ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / b }'; }
console() { KAFOPS_VIEW=${console_view:-topics} "$bench/ptybench${console_size:-}" "$@"; }
overview() { KAFOPS_VIEW='' "$bench/ptybench" overview "$@"; }
tool_ms()
{
    local begun
    begun=$(date +%s%N)
    sandbox kafka topics --zookeeper "$1" --describe >"$scratch/tool.out" 2>&1
    [ "$(grep -c 'Partition: ' "$scratch/tool.out")" -ge "$2" ] || bail_out "kafka-topics printed too little"
    echo $((($(date +%s%N) - begun) / 1000000))
}
batch_ms()
{
    local begun
    begun=$(date +%s%N)
    "$KAFOPS" topics --zookeeper "$1" --from zookeeper --output tsv >"$scratch/batch.out"
    [ "$(wc -l <"$scratch/batch.out")" -gt "$2" ] || bail_out "kafops topics printed too little"
    echo $((($(date +%s%N) - begun) / 1000000))
}

# timed NAME LINES COMMAND...: adds its milliseconds to the file NAME; it must succeed and print so many lines.
timed()
{
    local begun name=$1 lines=$2
    shift 2
    begun=$(date +%s%N)
    "$@" >"$scratch/$name.out" 2>"$scratch/$name.err" || bail_out "$* fails: $(tail -n 1 "$scratch/$name.err")"
    echo $((($(date +%s%N) - begun) / 1000000)) >>"$scratch/$name"
    [ "$(wc -l <"$scratch/$name.out")" -ge "$lines" ] || bail_out "$* printed too little"
}

# served_most: the most that a broker was asked in the last span told.
served_most()
{
    poll is_told_whole || return
    awk '$1 == "end" { most = now; now = 0; next } NF > 1 && $2 > now { now = $2 } END { print most }' "$scratch/served"
}
is_told_whole() { [ $(($(grep -c '^end' "$scratch/served") % 2)) -eq 0 ]; }

if wanted first || wanted load || wanted latency || wanted idle || wanted scale || wanted brokers; then
    bench_zookeeper
fi

if wanted first; then
    serve first refusing --topics 1000 --partitions 6
    for _ in 1 2 3; do console first "$KAFOPS" --zookeeper "$servers/first" >/dev/null; done   # the server warms up
    for _ in $(seq 15); do console first "$KAFOPS" --zookeeper "$servers/first"; done >"$scratch/first"
    figure 'first useful screen, 1,000 topics x 6 (median of 15)' "$(median <"$scratch/first")" ms '<' 150
    for _ in $(seq 15); do overview "$KAFOPS" --zookeeper "$servers/first"; done >"$scratch/over"
    figure 'first useful overview, of the same (median of 15)' "$(cut -d' ' -f1 "$scratch/over" | median)" ms '<' 150
    note "all 6,000 partitions judged after $(cut -d' ' -f2 "$scratch/over" | median) ms"
    for _ in 1 2 3; do batch_ms "$servers/first" 1000 >>"$scratch/b"; tool_ms "$servers/first" 6000 >>"$scratch/t"; done
    note "kafops topics $(best <"$scratch/b") ms, kafka-topics --zookeeper --describe $(best <"$scratch/t") ms"
    figure 'kafka-topics / kafops topics, 1,000 topics x 6' "$(ratio "$(best <"$scratch/t")" "$(best <"$scratch/b")")" x '>=' 3
fi

if wanted load || wanted latency || wanted idle; then
    serve big refusing --topics 2000 --partitions 25
    seed_timed_topic big
fi

if wanted load; then
    "$bench/zkread" "$servers/big" --windows 100,500,2000 >"$scratch/windows"   # which reads best
    window=$(awk '$1 == "floor" { print $3 }' "$scratch/windows")
    for _ in 1 2 3 4 5 6 7 8 9; do
        "$bench/zkread" "$servers/big" --windows "$window" | awk '$1 == "floor" { print $2 * 1000 }' >>"$scratch/floor"
        console live "$KAFOPS" --zookeeper "$servers/big" >>"$scratch/ours"
    done
    tool_ms "$servers/big" 50000 >"$scratch/tool"
    note "medians of 9: floor $(median <"$scratch/floor") ms with $window in flight, console live after $(median <"$scratch/ours") ms; kafka-topics $(cat "$scratch/tool") ms"
    figure 'full load of 50,000 states / floor' "$(ratio "$(median <"$scratch/ours")" "$(median <"$scratch/floor")")" x '<=' 1.15
    figure 'kafka-topics --zookeeper --describe / full load' "$(ratio "$(cat "$scratch/tool")" "$(median <"$scratch/ours")")" x '>=' 2
fi

if wanted latency; then
    read -r median p99 max < <(console latency "$servers/big" aaa-00000 200 "$KAFOPS" --zookeeper "$servers/big")
    note "quiet, 200 changes: median $median, 99th $p99, slowest $max ms"
    figure 'write to terminal, quiet, median' "$median" ms '<' 20
    figure 'write to terminal, quiet, 99th percentile' "$p99" ms '<' 50
    "$bench/zkseed" "$servers/big" change --topics 2000 --partitions 25 --changes-per-s 1000 --count 120000 >"$scratch/changes" &
    changing=$!
    read -r median p99 max < <(console latency "$servers/big" aaa-00000 200 "$KAFOPS" --zookeeper "$servers/big")
    kill "$changing"
    wait "$changing" 2>/dev/null
    note "1,000 changes a second ($(wc -l <"$scratch/changes") made), 200 changes: median $median, 99th $p99, slowest $max ms"
    figure 'write to terminal, 1,000 changes/s, 99th percentile' "$p99" ms '<' 100
    read -r median p99 max < <(console latency "$servers/big" aaa-00000 40 "$KAFOPS" --zookeeper "$servers/big")
    figure 'write to terminal, new console during an outage, median' "$median" ms '<' 20
    read -r median p99 max < <(console key 100 "$KAFOPS" --zookeeper "$servers/big")
    figure 'a key is answered, 99th percentile' "$p99" ms '<' 50
fi

if wanted idle || wanted brokers; then
    serve none refusing --topics 1 --partitions 1
    empty=$(console rss "$KAFOPS" --zookeeper "$servers/none")
fi

if wanted idle; then
    read -r cpu full bytes < <(KAFOPS_VIEW='' "$bench/ptybench" idle 30 "$KAFOPS" --zookeeper "$servers/big")
    note "resident: empty $empty KiB, 50,000 partitions x 3 $full KiB; $bytes bytes to the terminal in 30 s"
    figure 'idle with 50,000 partitions' "$cpu" '%core' '<' 0.2
    read -r cpu _ < <(KAFOPS_VIEW='' "$bench/ptybench-wall" idle 30 "$KAFOPS" --zookeeper "$servers/big")
    figure '... as a wall screen of 160x50' "$cpu" '%core' '<' 0.2
    figure 'memory per replica' "$(awk -v a="$full" -v b="$empty" 'BEGIN { printf "%.0f", (a - b) * 1024 / 150000 }')" B '<' 250
fi

if wanted scale; then
    # The public case SL-01.
    serve scale refusing --topics 4000 --partitions 50 --brokers 12 --prefix app-
    read -r first live key peak < <(console load "$KAFOPS" --zookeeper "$servers/scale")
    note "SL-01: 200,000 partitions: first screen $first ms, live $live ms, slowest key while loading $key ms, peak $peak KiB"
    figure 'SL-01: first useful screen' "$first" ms '<' 10000
    figure 'SL-01: a key while loading, slowest' "$key" ms '<' 100
    figure 'SL-01: peak memory' "$((peak / 1024))" MiB '<' 1000
fi

if wanted brokers; then
    serve told answering --topics 2000 --partitions 25
    for _ in 1 2 3; do console sized "$KAFOPS" --zookeeper "$servers/told" >/dev/null; done
    for _ in $(seq 15); do
        console sized "$KAFOPS" --zookeeper "$servers/told" >>"$scratch/sized"
        KAFOPS_VIEW='' "$bench/ptybench" judged "$KAFOPS" --zookeeper "$servers/told" >>"$scratch/judged"
    done
    note "with brokers, 50,000 partitions x 3: a page of topics with states after $(cut -d' ' -f1 "$scratch/sized" | median) ms"
    figure '... with every state and size (median of 15)' "$(cut -d' ' -f2 "$scratch/sized" | median)" ms '<' 500
    figure '... the overview, all partitions judged (median of 15)' "$(median <"$scratch/judged")" ms '<' 500
    for view in overview topics dirs; do
        read -r cpu full bytes < <(PTYBENCH_TELL=$served KAFOPS_VIEW=$view "$bench/ptybench" idle 60 "$KAFOPS" --zookeeper "$servers/told")
        asked=$(served_most)
        note "idle on $view: resident $full KiB, $bytes bytes to the terminal, at most $asked requests to a broker in 60 s"
        figure "idle with brokers, $view" "$cpu" '%core' '<' 0.2
        figure "requests to a broker, $view" "$(ratio "$asked" 60)" /s '<=' 1
    done
    serve large answering --topics 4000 --partitions 50 --brokers 12 --prefix app-
    read -r first live key peak < <(console load "$KAFOPS" --zookeeper "$servers/large")
    note "200,000 partitions x 3 with brokers: first screen $first ms, live $live ms, peak $peak KiB"
    figure '... a key while loading, slowest' "$key" ms '<' 100
    read -r cpu full bytes < <(KAFOPS_VIEW='' "$bench/ptybench" idle "${IDLE_SECONDS:-300}" "$KAFOPS" --zookeeper "$servers/large")
    note "after ${IDLE_SECONDS:-300} s: resident $full KiB"
    figure '... idle' "$cpu" '%core' '<' 0.2
    figure '... memory, log dirs known' "$((full / 1024))" MiB '<' 200
    figure '... memory per replica, log dirs known' "$(awk -v a="$full" -v b="$empty" 'BEGIN { printf "%.0f", (a - b) * 1024 / 600000 }')" B '<' 250
fi

# idle_with_60 THOUSANDS SECONDS: one console for each mode of the brokers, on a ZooKeeper of their own.
# Processor time is measured, so the consoles can run together.
idle_with_60()
{
    local mode consoles=() modes='answering refusing silent'
    [ ! -f "$KAFOPS_SANDBOX_DIR/state" ] || sandbox down >/dev/null 2>&1
    bench_zookeeper
    for mode in $modes; do
        serve "$mode-$1" "$mode" --topics $(($1 * 20)) --partitions 50 --brokers 60
    done
    for mode in $modes; do
        KAFOPS_VIEW='' "$bench/ptybench" idle "$2" "$KAFOPS" --zookeeper "$servers/$mode-$1" >"$scratch/$mode" &
        consoles+=($!)
    done
    wait "${consoles[@]}"
    for mode in $modes; do
        figure "idle with $1,000 partitions, 60 $mode brokers" "$(cut -d' ' -f1 "$scratch/$mode")" '%core' '<' 0.2
    done
}

if wanted idle60; then
    idle_with_60 200 "${IDLE_SECONDS:-300}"
    idle_with_60 50 "${IDLE_SECONDS:-180}"
fi

if wanted alone; then
    alone_small
    alone_large
fi

if wanted panes; then
    panes_first_screen
    panes_keys
fi

# status_against_topics CLUSTER OPTIONS...: the two commands take turns.
status_against_topics()
{
    rm -f "$scratch"/{topics,status,nagios}
    for _ in $(seq 21); do
        took topics 80 "$KAFOPS" topics "${@:2}"
        took status 10 "$KAFOPS" status "${@:2}"
        took nagios 1 "$KAFOPS" status --output nagios "${@:2}"
    done
    note "$1, medians of 21, ms: topics $(of topics), status $(of status), as a plugin $(of nagios)"
    figure "status as a plugin / topics, $1" "$(ratio "$(of nagios)" "$(of topics)")" x '<=' 1
    figure '... as text, without a history' "$(ratio "$(of status)" "$(of topics)")" x '<=' 1
}

if wanted status; then
    [ ! -f "$KAFOPS_SANDBOX_DIR/state" ] || sandbox down >/dev/null 2>&1
    bench_zookeeper
    serve status answering --topics 2000 --partitions 25
    status_against_topics '50,000 partitions' --zookeeper "$servers/status"
    status_against_topics 'the same, brokers alone' --bootstrap-server "$bootstrap"
    kill "$served"
fi

if wanted real || wanted plan || wanted alone-real; then
    [ ! -f "$KAFOPS_SANDBOX_DIR/state" ] || sandbox down >/dev/null 2>&1
    # Servers as operators run them: with the JVM's second compiler, which the sandbox does without to start fast, and in
    # use for a while, for a cold one compiles most of the time.
    kafka_up 2.8.2 3 --zk-jvm -XX:TieredStopAtLevel=4 --broker-jvm -XX:TieredStopAtLevel=4
    for first in $(seq 1 5 80); do   # one request for all would time out on a busy machine
        seq -f 'bench-%g 25 3' "$first" $((first + 4)) | sandbox make >"$scratch/made" 2>&1 || bail_out "can't create the topics: $(tail -n 3 "$scratch/made")"
    done
    # A broker learns of topics a while after they are made.
    all_told()
    {
        local port
        for port in "$BROKER1_PORT" "$BROKER2_PORT" "$BROKER3_PORT"; do
            [ "$("$KAFOPS" describe --bootstrap-server "127.0.0.1:$port" --from brokers --output tsv | wc -l)" -gt 2000 ] || return 1
        done
    }
    poll all_told || bail_out 'a broker does not know all topics'
fi

if wanted real; then
    ours()
    {
        timed describe 2000 "$KAFOPS" describe --zookeeper "$KAFOPS_ZK" --from brokers --output tsv
        timed topics 80 "$KAFOPS" topics --zookeeper "$KAFOPS_ZK" --output tsv
        timed dirs 7 "$KAFOPS" dirs --zookeeper "$KAFOPS_ZK" --output tsv
        timed dirs-r 6000 "$KAFOPS" dirs --zookeeper "$KAFOPS_ZK" --replicas --output tsv
    }
    # The targets compare with the tools as Kafka's scripts start them. The sandbox tunes its JVM
    # to shorten the tests, so a ratio to those times changes whenever the sandbox does.
    theirs()
    {
        local describe=(--bootstrap-server "$KAFOPS_BOOTSTRAP" --describe)
        timed kafka-topics 2000 sandbox kafka --stock topics "${describe[@]}"
        timed kafka-log-dirs 1 sandbox kafka --stock log-dirs "${describe[@]}"
        timed tuned-topics 2000 sandbox kafka topics "${describe[@]}"
        timed tuned-log-dirs 1 sandbox kafka log-dirs "${describe[@]}"
    }
    for i in $(seq 60); do
        ours
        [ $((i % 10)) -gt 0 ] || theirs
    done
    for name in describe topics dirs dirs-r kafka-topics kafka-log-dirs tuned-topics tuned-log-dirs; do
        [ ! -f "$scratch/$name" ] || mv "$scratch/$name" "$scratch/$name.cold"
    done
    for _ in $(seq 11); do
        ours
        theirs
    done
    note "2,000 partitions x 3 on 3 brokers, servers warm, medians of 11"
    note "the first run, servers cold, ms: kafops topics $(head -n 1 "$scratch/topics.cold"), dirs $(head -n 1 "$scratch/dirs.cold")"
    note "ms: kafops describe --from brokers $(of describe), topics $(of topics), dirs $(of dirs), with --replicas $(of dirs-r); kafka-topics $(of kafka-topics), kafka-log-dirs $(of kafka-log-dirs)"
    figure 'kafka-topics --describe / kafops describe --from brokers' "$(ratio "$(of kafka-topics)" "$(of describe)")" x '>=' 14
    figure 'kafka-topics --describe / kafops topics, every field' "$(ratio "$(of kafka-topics)" "$(of topics)")" x '>=' 8
    figure 'kafka-log-dirs --describe / kafops dirs' "$(ratio "$(of kafka-log-dirs)" "$(of dirs)")" x '>=' 15
    note "the tools above have Kafka's default JVM options; with the sandbox's tuned JVM, ms: kafka-topics $(of tuned-topics), kafka-log-dirs $(of tuned-log-dirs)"
    note "ratios to those, no target: describe $(ratio "$(of tuned-topics)" "$(of describe)"), topics $(ratio "$(of tuned-topics)" "$(of topics)"), dirs $(ratio "$(of tuned-log-dirs)" "$(of dirs)")"
fi

if wanted plan || wanted alone-real; then
    sandbox add-broker >/dev/null || bail_out "broker 4 didn't start"
    printf '{"version":1,"topics":[%s]}\n' "$(seq -s, -f '{"topic":"bench-%g"}' 80)" \
        >"$scratch/topics.json"
fi

if wanted alone-real; then
    alone_real
fi

if wanted plan; then
    for _ in $(seq 11); do
        timed drain 1 "$KAFOPS" plan --zookeeper "$KAFOPS_ZK" --drain 3 --output plan
        timed generate 5 sandbox kafka reassign-partitions --bootstrap-server "$KAFOPS_BOOTSTRAP" \
            --generate --topics-to-move-json-file "$scratch/topics.json" --broker-list 1,2,4
    done
    [ "$(grep -o bench- "$scratch/drain.out" | wc -l)" -eq 2000 ] || bail_out 'the plan is too short'
    sandbox down >/dev/null 2>&1
    note "2,000 partitions, medians of 11: plan --drain $(of drain) ms, --generate $(of generate) ms"
    figure 'kafka-reassign-partitions --generate / kafops plan --drain' \
        "$(ratio "$(of generate)" "$(of drain)")" x '>=' 5

    { "$bench/goalbench" && "$bench/formbench"; } >"$scratch/plan" || missed=$((missed + 1))
    diag <"$scratch/plan"
    largest() { grep -E "^($1)\s" "$scratch/plan" | cut -f 2 | sort -n | tail -n 1; }
    figure '200,000 partitions: a drain is planned and checked' "$(largest goal_drain_checked)" ms '<' 1000
    figure '... --rebalance / the drain' "$(largest goal_rebalance_drains)" x '<=' 2
    figure '... --rebalance with --topic for all / the drain' "$(largest goal_rebalance_each_topic_drains)" x '<=' 2
    figure '... --by traffic / --by size' "$(largest goal_traffic_by_size)" x '<=' 1.5
    figure '... the slowest goal' "$(largest 'goal_\w+_checked')" ms '<' 1000
    figure '... more memory, the largest goal' "$(largest 'goal_\w+_memory')" MB '<' 100
    figure '... the slowest key in the form' "$(largest 'form.(cursor|type|commit|undo|recheck|within)')" ms '<' 20
    figure 'a plan file of 20,000 partitions is opened' "$(largest plan_open_20k)" ms '<' 200
    figure 'bytes moved above the least possible, small clusters' "$(largest goal_small_above_least)" % '<=' 0
    figure 'bytes moved above the lower bound, large clusters' "$(largest goal_large_above_bound)" % '<=' 5
    figure 'busiest broker above the best possible, small clusters' "$(largest 'goal_traffic_\w+_above_best')" % '<=' 5
    figure 'plans that break a rule of the goals' "$(largest goal_violations)" plans '<=' 0
fi

if wanted runs; then
    [ ! -f "$KAFOPS_SANDBOX_DIR/state" ] || sandbox down >/dev/null 2>&1
    PYTHONPATH=$top_srcdir/tests/plans python3 -B "$top_srcdir/tests/bench/runs.py" >"$scratch/runs"
    sed -n 's/^# \(.*\)/  (\1)/p' "$scratch/runs"
    measured() { awk -v name="$1" '$1 == name { print $2 }' "$scratch/runs"; }
    figure '1,000 moves followed' "$(measured follow_cpu)" '%core' '<' 2
    figure '... time between two DescribeLogDirs to a broker' "$(measured follow_gap)" s '>=' 5
    figure 'a key during a run of 20,000 partitions, 99th percentile' "$(measured large_key)" ms '<' 50
    figure 'a drain uses the throttle of the busiest broker' "$(measured drain_use)" % '>=' 80
    figure "the page of a run sends to the terminal" "$(measured page_rate)" B/s '<' 1000
    figure "2,000 small partitions: kafops / Kafka's tool" "$(measured small_ratio)" x '<=' 1.2
    figure 'copy rate under writes: after / before 40 partitions ended' "$(measured writes_ratio)" x '>=' 0.9
fi

if wanted kraft || wanted kraft-small; then
    kraft_small
fi

if wanted kraft || wanted kraft-large; then
    kraft_large
fi

if wanted topics || wanted topics-sandbox; then
    sandbox_topics
fi

if wanted topics || wanted topics-zookeeper; then
    many_topics 'brokers alone, Kafka 3.9.1' 3.9.1
fi

if wanted topics || wanted topics-kraft; then
    many_topics 'KRaft, Kafka 4.4.0' 4.4.0 --kraft
fi

if wanted forecast; then
    many_forecasts
fi

if wanted rescue; then
    many_offline
fi

if wanted overview; then
    busy_overview
fi

if wanted rates; then
    many_rates
fi

if wanted groups; then
    many_groups
fi

if wanted trips || wanted trips-commands; then
    trips_of_commands
fi

if wanted trips || wanted trips-headline; then
    trips_of_headline
fi

if wanted view; then
    "$bench/viewbench" >"$scratch/view" || bail_out 'viewbench fails'
    diag <"$scratch/view"
    storm() { awk -v name="view.storm.$1" '$1 == name { print $2 }' "$scratch/view"; }
    figure '50,000 partition changes: model, events and frame' "$(storm all)" ms '<' 100
    figure '... the frame of the wall screen alone' "$(storm frame)" ms '<' 16
fi

if wanted mark; then
    "$bench/markbench" | tee "$scratch/mark" | diag
    most() { awk -v want="$1" '$1 ~ "^preview\\.(" want ")" && $2 > most { most = $2 } END { print most }' "$scratch/mark"; }
    figure 'pattern preview over 100,000 names: the dearest keystroke' "$(most 'team|all|middle|two')" ms '<' 20
    figure '... a pattern that would take for ever is cut off after' "$(most hopeless)" ms '<' 50
fi

if wanted deletion; then
    "$bench/deletionbench" >"$scratch/deletion" || bail_out "deletionbench fails"
    deletion() { awk -v name="deletions.$1" '$1 == name { print $2 }' "$scratch/deletion"; }
    figure 'why 500 deletions (30,000 replicas) wait: first' "$(deletion first)" ms '<' 20
    figure '... all of them again' "$(deletion again)" ms '<' 20
    figure '... after the answer of one broker of 60' "$(deletion one-broker)" ms '<' 20
fi

if wanted events; then
    start_brokers answering --topics 100 --partitions 6
    mkdir -p "$XDG_STATE_HOME/kafops/events"
    id=$("$KAFOPS" brokers --bootstrap-server "$bootstrap" --json | jq -r .cluster_id)
    "$bench/eventbench" "$XDG_STATE_HOME/kafops/events/$id.events" >"$scratch/events" || bail_out 'eventbench fails'
    diag <"$scratch/events"
    event() { awk -v name="events.$1" '$1 == name { print $2 }' "$scratch/events"; }
    figure '50,000 partition changes become events, and text' "$(event storm)" ms '<' 100
    figure '... how many events' "$(event storm-events)" '' '<=' 1
    figure 'memory of a full history' "$(event memory)" MB '<' 50
    figure '... the UI thread is held to replace its file' "$(event replace)" ms '<' 100
    figure 'the state of 200,000 partitions is saved' "$(event state)" ms '<' 100
    figure '... and compared after a gap' "$(event quiet-gap)" ms '<' 100
    for _ in $(seq 5); do
        timed since 2 "$KAFOPS" events --since 10m --bootstrap-server "$bootstrap"
        timed all-events 20000 "$KAFOPS" events --bootstrap-server "$bootstrap"
    done
    figure 'kafops events --since, from a full history (median of 5)' "$(of since)" ms '<' 1000
    figure '... all 20,000 events' "$(of all-events)" ms '<' 1000
    timed status-text 10 "$KAFOPS" status --bootstrap-server "$bootstrap"
    figure '... the text of kafops status' "$(of status-text)" ms '<' 1000
    # In the worst case, each event of the history takes partitions offline or brings them back.
    history=$XDG_STATE_HOME/kafops/events/$id.events
    awk -F '\t' -v OFS='\t' '$1 == "event" { is_loss = n++ % 8000 < 4000; $(13 - is_loss) = 10; print "counts", $3, 0, n, n, n }
        $1 == "row" { $6 = is_loss ? 1 : -1; $7 = is_loss ? -1 : 1 } 1' "$history" >"$scratch/outages"
    mv "$scratch/outages" "$history"
    yes "$(tail -n 2 "$top_srcdir/tests/released/78d5035/journal")" | head -n 100000 >"$XDG_STATE_HOME/kafops/journal"
    for _ in $(seq 5); do timed report 100 "$KAFOPS" report --since 1971-01-01 --bootstrap-server "$bootstrap"; done
    figure '... kafops report, with 100,000 journal lines of runs' "$(of report)" ms '<' 1000
    rm "$XDG_STATE_HOME/kafops/journal"
    kill "$served"
fi

if wanted journal; then
    start_brokers answering --topics 80 --partitions 25
    mkdir -p "$scratch/long/kafops"
    yes "$(cat "$top_srcdir/tests/released/journal")" | head -n 100000 >"$scratch/long/kafops/journal"
    for _ in $(seq 15); do
        console first "$KAFOPS" --bootstrap-server "$bootstrap" >>"$scratch/no-journal"
        XDG_STATE_HOME=$scratch/long console first "$KAFOPS" --bootstrap-server "$bootstrap" >>"$scratch/long-journal"
        XDG_STATE_HOME=$scratch/long timed duties 1 "$KAFOPS" status --json --bootstrap-server "$bootstrap"
    done
    note "first screen without a journal: $(of no-journal) ms (medians of 15)"
    figure 'first screen with a journal of 100,000 lines' "$(of long-journal)" ms '<' \
        "$(awk -v ms="$(of no-journal)" 'BEGIN { print ms + 20 }')"
    figure '... kafops status, with its duties' "$(of duties)" ms '<' 500
    kill "$served"
fi

if wanted relay; then cost_of_relay; fi

if wanted wire; then
    "$bench/wirebench" | tee "$scratch/wire" | diag
    figure 'DescribeLogDirs of 200,000 replicas: decoding' "$(awk '/v4.decode/ { print $2 }' "$scratch/wire")" ms '<' 100
    "$bench/wordbench" | tee "$scratch/word" | diag
    word() { awk -v name="word.$1" '$1 == name { print $2 }' "$scratch/word"; }
    figure '... to an event' "$(word disks.decode)" ms '<' 100
    figure '... the UI thread is held, first' "$(word disks.first)" ms '<' 16
    figure '... the UI thread is held, 1 % changed' "$(word disks.again)" ms '<' 16
    figure 'Metadata of 200,000 partitions: to an event' "$(word metadata.decode)" ms '<' 100
    figure '... the UI thread is held at once, first' "$(word metadata.first)" ms '<' 16
    figure '... the UI thread is held at once, again' "$(word metadata.again)" ms '<' 16
    figure '... the UI thread is held at once, beside ZooKeeper' "$(word metadata.beside)" ms '<' 16
fi

printf '%d figures missed\n' "$missed"
[ "$missed" -eq 0 ]
