# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# How the tours and other tests query kafops, Kafka's tools, the disks and the logs, in forms that they can compare.

command -v jq >/dev/null || skip_all "jq is not installed"
# shellcheck disable=SC2034  # for the library
COLUMNS=120 LINES=30 WAIT=${WAIT:-90}
# A console that loses its session reads everything again, which would hide a lost watch.
console_env+=(KAFOPS_ZK_SESSION_TIMEOUT=120s)

# prints TEXT COMMAND...: the command succeeds and prints TEXT. A wait that fails shows the difference.
prints()
{
    local got
    got=$("${@:2}") && diff <(echo "$1") <(echo "$got") >"$scratch/difference.log"
}

# run_chapters FUNCTION...
run_chapters()
{
    local chapter
    for chapter; do
        diag "${chapter//_/ } (at $SECONDS s)"
        "$chapter"
    done
}

# ---- kafops ----

# batch ARG...: a command of kafops, with the journal and the runs of the consoles.
batch()
{
    local cluster=(--bootstrap-server "${KAFOPS_BOOTSTRAP:-}")
    [ -z "${KAFOPS_ZK:-}" ] || cluster=(--zookeeper "$KAFOPS_ZK")
    isolated timeout 180 "$KAFOPS" "$@" "${cluster[@]}" --timeout 60s </dev/null
}

# items JQ ARG...: applies JQ to each item of the command's answer.
items() { batch "${@:2}" --json 2>"$scratch/batch.log" | jq -r ".items[] | $1"; }

journal() { isolated "$KAFOPS" journal --json | jq -r ".items | $1"; }

# kraft_cluster_name: the name that confirms the deletion of a large share of the partitions.
kraft_cluster_name() { sed -n 's/^cluster\.id=//p' "$BROKER1_DIR/d1/meta.properties" | cut -c 1-6; }

# finished_commands: the kinds of changes that the journal has with intent and outcome.
finished_commands()
{
    journal '[group_by(.id)[] | select(.[0].phase == "intent" and any(.phase == "outcome")) | .[0].command]
        | unique | join(" ")'
}

# exits_with STATUS ARG...
exits_with()
{
    batch "${@:2}" >"$scratch/batch.log" 2>&1
    local status=$?
    [ "$status" = "$1" ] || { diag "exit status $status"; diag <"$scratch/batch.log"; return 1; }
}

# batch_said PATTERN: searches the messages of the last exits_with.
batch_said() { grep -q "$1" "$scratch/batch.log"; }

# enter TEXT: replaces the text of a prompt and accepts it. TEXT may also open the prompt with ":".
enter()
{
    [[ $1 == :* ]] || keys C-u
    answer "$1"
}

# select_topics PATTERN COUNT
select_topics()
{
    keys 2
    wait_text -E '^. tmp\.b '
    keys '*'
    enter "$1"
    wait_text -E "$2 topics? selected"
}

# confirm_deletion TOPIC: a warning makes the check wait for Enter, and a late one would discard the answer.
confirm_deletion()
{
    screen_has "Type the topic's name" || keys Enter
    wait_appraised
    answer "$1"
}

# start_shown_plan RATE COUNT: runs the plan on the screen, which moves COUNT partitions.
start_shown_plan()
{
    keys c :set-throttle Enter
    enter "$1"
    wait_cursor Confirm
    answer "$2"
}

# ---- partitions, as lines of "TOPIC-PARTITION LEADER REPLICAS ISR". The ISR is sorted. ----

# kafops_partitions [FILTER], kafka_partitions [FILTER]: FILTER is an option such as --unavailable-partitions.
kafops_partitions()
{
    items '"\(.topic)-\(.partition) \(.leader) \(.replicas | join(",")) \(.isr | sort | join(","))"' describe "$@" | sort
}

kafka_partitions()
{
    sandbox kafka topics --describe "$@" 2>"$scratch/tool.log" | jq -Rr '
        capture("Topic: (?<t>\\S+)\tPartition: (?<p>\\d+)\tLeader: (?<l>\\S+)\tReplicas: (?<r>\\S+)\tIsr: (?<i>\\S*)")
        | "\(.t)-\(.p) \(.l | sub("none"; "-1")) \(.r) \(.i | split(",") | sort | join(","))"' | sort
}

# agree COMMAND COMMAND [ARG...]: both print the same text, which is not empty.
agree()
{
    local first
    first=$("$1" "${@:3}") && [ -n "$first" ] && prints "$first" "${@:2}"
}

partitions_agree() { agree kafops_partitions kafka_partitions "$@"; }

# partitions_are LINES: kafops and kafka-topics show these lines. A line without an ISR has all replicas in it.
partitions_are()
{
    local wanted
    wanted=$(jq -Rr 'split(" ") | .[3] //= (.[2] | split(",") | sort | join(",")) | join(" ")' <<<"$1" | sort)
    prints "$wanted" kafops_partitions && prints "$wanted" kafka_partitions
}

# planned_partitions GOAL...: prints the partitions as the goal's plan leaves them, for partitions_are.
planned_partitions()
{
    items '"\(.topic)-\(.partition) \(.target_replicas[0]) \(.target_replicas | join(","))"' plan "$@"
}

# ---- replicas, as lines of "TOPIC-PARTITION BROKER LOG-DIR BYTES" ----

kafops_replicas() { items '"\(.topic)-\(.partition) \(.broker) \(.log_dir) \(.size_bytes)"' dirs --replicas | sort; }

# kafka_log_dirs JQ: applies JQ to each broker in the output of kafka-log-dirs.
kafka_log_dirs() { sandbox kafka log-dirs --describe 2>"$scratch/tool.log" | grep '^{' | jq -r ".brokers[] | $1" | sort; }

# shellcheck disable=SC2016  # variables of jq
kafka_replicas()
{
    kafka_log_dirs '.broker as $broker | .logDirs[] | .logDir as $dir | .partitions[]
        | "\(.partition) \($broker) \($dir) \(.size)"'
}

replicas_agree() { agree kafops_replicas kafka_replicas; }

places() { kafops_replicas | cut -d' ' -f1-3; }

# replicas_in LOG-DIRS TOPICS: the replicas' folders; both arguments are globs. Kafka renames a
# deleted replica to NAME-delete, and removes that folder a minute later.
replicas_in()
{
    local path names=()
    # shellcheck disable=SC2231  # globs
    for path in $1/$2-[0-9]*/; do
        [[ ! -d $path || $path == *-delete/ ]] || names+=("$(basename "$path")")
    done
    printf '%s\n' "${names[@]}" | sort | xargs
}

# on_disk BROKERS TOPICS
on_disk() { replicas_in "$KAFOPS_SANDBOX_DIR/broker-$1/d[12]" "$2"; }

# ---- configs ----

# set_config TYPE NAME KEY=VALUE
set_config() { must sandbox kafka configs --alter --entity-type "$1" --entity-name "$2" --add-config "$3"; }

# kafka_throttles [TYPE]: prints "broker|topic NAME KEY=VALUE". All configs remain in $scratch/configs.
kafka_throttles()
{
    local type
    for type in ${1:-brokers topics}; do
        sandbox kafka configs --describe --entity-type "$type" 2>"$scratch/tool.log" || return
    done >"$scratch/configs"
    awk '/ configs for / { entity = $4 " " $5 } $1 ~ /throttled|log\.dirs\.io/ { print entity, $1 }' "$scratch/configs"
}

# has_throttle LINE: of a broker.
has_throttle() { kafka_throttles brokers >"$scratch/throttles.log" && grep -qxF -- "$1" "$scratch/throttles.log"; }

# ---- logs ----

controller_logged() { grep -qE -- "$1" "$KAFOPS_SANDBOX_DIR/broker-$controller/controller.log"; }

# deletion_markers: the topics that were queued for deletion at any time.
deletion_markers() { read_txnlog && sed -n 's|.* create /admin/delete_topics/||p' "$scratch/txnlog" | sort | xargs; }

# in_txnlog_order REGEX...: each has a match in the log as last read, and the first matches are in this order.
in_txnlog_order()
{
    local regex line previous=0
    for regex; do
        line=$(grep -nE -m 1 -- "$regex" "$scratch/txnlog") && ((${line%%:*} > previous)) || return
        previous=${line%%:*}
    done
}
