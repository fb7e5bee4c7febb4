# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# The verbs that run producers, consumer groups and Kafka Connect.

verb_produce()
{
    local command
    if [ "${1:-}" = stop ]; then
        end_process producer KILL
        return
    fi
    is_gone producer || die "the load is on already"
    mkdir -p "$dir/producer"
    helper_command KafkaTool produce "$(bootstrap)" "${1:-100}" "${2:-[^_].*}"
    spawn producer "${command[@]}"
}

verb_transact()
{
    [ $# -ge 1 ] || die "transact wants TOPIC:COUNT:END"
    helper KafkaTool transact "$(bootstrap)" "$@"
}

verb_commit()
{
    [ $# -eq 2 ] || die "commit wants COUNT REGEX"
    helper KafkaTool commit "$(bootstrap)" "$@"
}

verb_consume()
{
    [ $# -ge 2 ] || die "consume wants GROUP TOPIC [HOW], or GROUP stop"
    local command file how=${3:-healthy}
    file=$dir/consumers/$(printf %s "$1" | cksum | tr ' ' -).group
    if [ "$2" = stop ]; then
        rm "$file" 2>/dev/null || die "group $1 isn't running"
        poll "$stop_deadline" test ! -e "$file.runs" || die "the members of $1 didn't leave within $stop_deadline s"
        return
    fi
    [[ $how =~ ^(healthy|slow(=[1-9][0-9]*)?|stuck(=[0-9]+)?|picky|restarting|simple|share|streams|counting)$ ]] ||
        die "what is $how? See: sandbox help"
    ! is_among "$how" 'share streams counting' || [ "$kafka" = 4.4.0 ] || die "$how needs Kafka 4.4.0"
    mkdir -p "$dir/consumers"
    printf '%s\n' "$1" "$2" "$how" "${@:4}" >"$file.new"
    mv "$file.new" "$file"
    is_gone consumers || return 0
    rm -f "$dir"/consumers/*.runs
    helper_command -Xmx384m "-Dsandbox.dir=$dir/consumers" Consumers "$(bootstrap)" "$dir/consumers"
    spawn consumers "${command[@]}"
}

# Kafka's tools depend on Connect's runtime, so its jars are present.
verb_connect()
{
    local command kind
    if [ "${1:-}" = stop ]; then
        end_process connect KILL
        return
    fi
    [ $# -eq 4 ] || die "connect wants GROUP CONFIGS OFFSETS STATUS"
    [ "$kafka" = 4.4.0 ] || die "connect needs Kafka 4.4.0"
    is_gone connect || die "a worker is running already (see: connect stop)"
    mkdir -p "$dir/connect"
    {
        printf '%s\n' "bootstrap.servers=$(bootstrap)" "group.id=$1" "listeners=http://127.0.0.1:$(free_port)" \
            plugin.discovery=service_load {offset,status}.storage.partitions=2 \
            {key,value}.converter=org.apache.kafka.connect.json.JsonConverter
        for kind in config offset status; do
            shift
            printf '%s\n' "$kind.storage.topic=$1" "$kind.storage.replication.factor=1"
        done
    } >"$dir/connect/worker.properties"
    helper_command -Xmx256m org.apache.kafka.connect.cli.ConnectDistributed "$dir/connect/worker.properties"
    spawn connect "${command[@]}"
}
