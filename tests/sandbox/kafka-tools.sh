# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154  # the parts of the sandbox share their variables
#
# Runs Kafka's own tools, with the class and the connect options of each version.

# tool_class TOOL: its class in this Kafka version.
tool_class()
{
    local old new
    case $1 in
    topics) old=kafka.admin.TopicCommand new=org.apache.kafka.tools.TopicCommand ;;
    configs) old=kafka.admin.ConfigCommand new=org.apache.kafka.tools.ConfigCommand ;;
    reassign-partitions) old=kafka.admin.ReassignPartitionsCommand new=org.apache.kafka.tools.reassign.ReassignPartitionsCommand ;;
    log-dirs) old=kafka.admin.LogDirsCommand new=org.apache.kafka.tools.LogDirsCommand ;;
    leader-election) old=kafka.admin.LeaderElectionCommand new=org.apache.kafka.tools.LeaderElectionCommand ;;
    preferred-replica-election) old=kafka.admin.PreferredReplicaLeaderElectionCommand new= ;;
    delete-records) old=kafka.admin.DeleteRecordsCommand new=org.apache.kafka.tools.DeleteRecordsCommand ;;
    consumer-groups) old=kafka.admin.ConsumerGroupCommand new=org.apache.kafka.tools.consumer.group.ConsumerGroupCommand ;;
    share-groups) old=org.apache.kafka.tools.consumer.group.ShareGroupCommand new=$old ;;
    acls) old=kafka.admin.AclCommand new=org.apache.kafka.tools.AclCommand ;;
    broker-api-versions) old=kafka.admin.BrokerApiVersionsCommand new=org.apache.kafka.tools.BrokerApiVersionsCommand ;;
    console-producer) old=kafka.tools.ConsoleProducer new=org.apache.kafka.tools.ConsoleProducer ;;
    console-consumer) old=kafka.tools.ConsoleConsumer new=org.apache.kafka.tools.consumer.ConsoleConsumer ;;
    get-offsets) old=kafka.tools.GetOffsetShell new=org.apache.kafka.tools.GetOffsetShell ;;
    producer-perf-test) old=org.apache.kafka.tools.ProducerPerformance new=$old ;;
    consumer-perf-test) old=kafka.tools.ConsumerPerformance new=org.apache.kafka.tools.ConsumerPerformance ;;
    dump-log) old=kafka.tools.DumpLogSegments new=org.apache.kafka.tools.DumpLogSegments ;;
    metadata-quorum) old=kafka.admin.MetadataQuorumCommand new=org.apache.kafka.tools.MetadataQuorumCommand ;;
    features) old=kafka.admin.FeatureCommand new=org.apache.kafka.tools.FeatureCommand ;;
    cluster) old=kafka.tools.ClusterTool new=org.apache.kafka.tools.ClusterTool ;;
    *.*) old=$1 new=$1 ;;    # a class of one's own choice
    *) die "unknown tool: $1" ;;
    esac
    [ -n "$new" ] || ! kafka_at_least 3 0 || die "Kafka $kafka has no $1"
    # The tools moved to this jar one by one, from Kafka 3.4 on.
    [ -z "$new" ] || ! grep -qF "${new//.//}.class" "$(jars "$kafka")/kafka-tools-$kafka.jar" || old=$new
    printf '%s\n' "$old"
}

# tool_connect TOOL ARGS...: the connect options that the tool of this version
# wants, one word a line; nothing if they were given.
tool_connect()
{
    local tool=$1 how=bootstrap
    shift
    case " $* " in
    *' --zookeeper '* | *' --bootstrap-'* | *' --broker-list '* | *' --help '* | *' --version '*) return ;;
    esac
    case $tool in
    topics) kafka_at_least 2 2 || how=zookeeper ;;
    configs)
        # Topics by the brokers since 2.5, users and clients since 2.6.
        case " $* " in
        *' brokers '* | *' broker-loggers '* | *' --broker '*) ;;
        *' topics '* | *' --topic '*) kafka_at_least 2 5 || how=zookeeper ;;
        *) kafka_at_least 2 6 || how=zookeeper ;;
        esac ;;
    reassign-partitions) kafka_at_least 2 6 || how=both ;;
    preferred-replica-election) how=zookeeper ;;
    console-producer | get-offsets) kafka_at_least 2 5 || how=broker-list ;;
    producer-perf-test) how=perf ;;
    dump-log | *.*) return ;;
    esac
    case $tool-$how in get-offsets-bootstrap) kafka_at_least 3 0 || how=broker-list ;; esac
    case $how in
    bootstrap) printf '%s\n' --bootstrap-server "$(bootstrap)" ;;
    zookeeper) printf '%s\n' --zookeeper "$(zk_connect)" ;;
    both) printf '%s\n' --zookeeper "$(zk_connect)" --bootstrap-server "$(bootstrap)" ;;
    broker-list) printf '%s\n' --broker-list "$(bootstrap)" ;;
    perf) printf '%s\n' --producer-props "bootstrap.servers=$(bootstrap)" ;;
    esac
}

verb_kafka()
{
    [ "${1:-}" != --stock ] || { stock=yes; shift; }
    [ "${1:-}" != --kafka ] || { kafka=$(choose_kafka "$kraft" "${2:-}"); shift 2; }
    local tool=${1:-} connect class
    [ -n "$tool" ] || die "which tool?"
    shift
    class=$(tool_class "$tool")
    mapfile -t connect < <(tool_connect "$tool" "$@")
    case $tool in
    metadata-quorum | features) helper "$class" "${connect[@]}" "$@" ;;    # before the subcommand
    *) helper "$class" "$@" "${connect[@]}" ;;
    esac
}
