#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# 890-ways-in.sh [VERSION [CHAPTER...]]: the examples of doc/connecting.md on a real cluster. JKS, OAuth
# and both tunnels each carry the console, a deletion and a throttled run. Meanwhile, another console
# renews its tokens of 30 s for five minutes.
#
# shellcheck disable=SC2016,SC2154  # eval and jq expand the variables; harness.sh sets others

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-4.4.0}
chapters=("${@:2}")
[ $# -gt 1 ] || chapters=(start_renewals jks oauth strimzi token_command proxy map swapped_map
    unchecked_map no_secret_leaks check_renewals)

# In ZooKeeper mode, the brokers alone can only be polled.
live=' 3/3 brokers .* (live|polled [0-9] s)'

batch() { isolated timeout 180 "$KAFOPS" "$@" "${way[@]}" --timeout 60s --log-file "$scratch/batches.log" </dev/null; }
said() { grep -qE -- "$1" "$scratch/batch.log" || { diag <"$scratch/batch.log"; return 1; }; }

start_cluster()
{
    local options=(--tls --sasl --jks --oauth --remote --set '*:connections.max.reauth.ms=20000'
        --set '*:replica.fetch.max.bytes=131072' --set '*:auto.leader.rebalance.enable=false'
        --set '*:replica.lag.time.max.ms=180000' --set '*:offsets.topic.num.partitions=3')
    if [[ $version == 3.* ]]; then
        kafka_up "$version" 3 "${options[@]}" "${pausable[@]}"
        zookeeper=(--zookeeper "$KAFOPS_ZK")
    else
        kraft_up "$version" 3 "${options[@]}" --set '*:broker.session.timeout.ms=60000' \
            --set '*:controller.quorum.fetch.timeout.ms=10000'
        zookeeper=()
    fi
    echo 30 >"$OAUTH_DIR/lifetime"
    printf '%s\n' 'ballast 24 1' 'kept 1 @1' tmp.{jks,oauth,proxy,map,unchecked}' 1 @2' \
        moved.{jks,oauth,proxy,map}' 1 @1' | must sandbox make
    for name in jks oauth proxy map; do must sandbox fill "moved.$name" 3000000; done
    must sandbox kafka consumer-groups --group billing --topic={tmp.jks,tmp.oauth,tmp.proxy,tmp.map} \
        --reset-offsets --to-latest --execute
}

# ---- the manual ----

# example HEADING: prints the first example of that section, with the sandbox's files and addresses.
example()
{
    local certs=$KAFOPS_SANDBOX_DIR/certs
    awk -v heading="## $1" '/^## / { inside = $0 == heading } inside && sub(/^    /, "") { print; seen = 1; next }
        seen { exit }' "$top_srcdir/doc/connecting.md" |
        sed -E -e "s|/etc/kafka/truststore.jks|$certs/real-trust.jks|; s|/etc/kafka/keystore.jks|$certs/real-client.jks|" \
            -e 's/STORE-PASSWORD/sandbox-secret/; s/KEY-PASSWORD/key-secret/; s/CLIENT-ID/admin/; s/CLIENT-SECRET/admin-secret/' \
            -e "s|login.example|localhost:$(cat "$OAUTH_DIR/port")|; s/:1080/:$SOCKS_PORT/" \
            -e "s/:19001/:$BROKER1_REMOTE_SASL_SSL_PORT/; s/:19002/:$BROKER2_REMOTE_SASL_SSL_PORT/" \
            -e "s/:19003/:$BROKER3_REMOTE_SASL_SSL_PORT/; s/kafka([123]):9093/broker-\\1.kafka.invalid:9094/" \
            -e "s|client.properties|$KAFOPS_CLIENTS/remote-admin.properties|"
}

# use_file HEADING SERVERS: the following commands connect with the file of that section.
use_file()
{
    example "$1" >"$scratch/client.properties"
    way=(--bootstrap-server "$2" --command-config "$scratch/client.properties")
}

# use_command HEADING: the following commands connect with the options of that section.
use_command() { read -ra way < <(example "$1" | tr -d '\\\n' | sed 's/.*kafops --bootstrap/--bootstrap/'); }

kafka_lists_topics() { sandbox kafka topics --list "${way[@]:0:4}" 2>"$scratch/tool.log" | grep -qx ballast; }

# ---- the jobs ----

open_console()
{
    console_also "${way[@]}" --operate --record "$scratch/$1.trace"
    ok "$1: the console is live" wait_text -E "$live"
    keys 6
    ok '... and shows the log dirs of each broker' poll prints 6 eval 'screen | grep -c "/d[12] "'
}

has_records() { find "$BROKER2_DIR"/d?/"$1"-0 -name '*.log' -size +0 2>/dev/null | grep -q .; }

# Each topic has its own producer, because a deleted topic blocks one.
delete_by_keys()
{
    ok '... librdkafka reads the past of a group' grep -qE '"last_commit_at":"20' <(isolated "$KAFOPS" groups --json "${way[@]}")
    must sandbox produce 10 "tmp\\.$1"
    poll has_records "tmp.$1"
    keys 2
    wait_text -E '^. ballast '
    keys '*'
    enter "tmp\\.$1"
    wait_text '1 topic selected'
    keys D
    ok '... a deletion names the consumer group' wait_text -E 'Consumer groups with offsets on this topic: billing'
    ok '... and the writes' wait_text -E 'receive[sd] writes'
    screen_has "Type the topic's name" || keys Enter
    answer "tmp.$1"
    ok '... and is done' wait_text -E "^. tmp\\.$1 +done "
    must sandbox produce stop
    ok '... on the disks too' poll prints '' on_disk '[123]' "tmp.$1"
}

# write_plan TOPIC BROKER LOG-DIR
write_plan()
{
    jq -n --arg topic "$1" --argjson broker "$2" --arg dir "$3" \
        '{version: 1, partitions: [{topic: $topic, partition: 0, replicas: [$broker], log_dirs: [$dir]}]}' >"$scratch/plan.json"
    reassign=(reassign --reassignment-json-file "$scratch/plan.json" --operate --execute --expect-partitions 1)
}

# run_throttled NAME [COMMAND...]: the throttle holds the copy until COMMAND has ended.
run_throttled()
{
    local driver
    write_plan "moved.$1" 3 "$BROKER3_DIR/d2"
    batch "${reassign[@]}" --throttle 10KiB >"$scratch/run.log" 2>&1 &
    driver=$!
    at_exit "pkill -f -- '$scratch/plan.json'"
    ok '... a run sets its throttle' poll has_throttle 'broker 3 follower.replication.throttled.rate=10237'
    "${@:2}"
    ok '... which holds the copy' poll prints "moved.$1 [3]" items '"\(.topic) \(.adding_replicas)"' moves
    must batch reassign --control "$(items 'select(.state == "running").run' reassign --runs)" --throttle 1GB --operate --execute
    ok '... and the run ends with a higher throttle' wait "$driver"
    ok '... with the replica in the planned log dir' poll prints "moved.$1-0" replicas_in "$BROKER3_DIR/d2" "moved.$1"
    ok '... and no throttle left' poll prints '' kafka_throttles brokers
}

# do_jobs NAME [COMMAND...]: leaves the console open.
do_jobs()
{
    open_console "$1"
    delete_by_keys "$1"
    run_throttled "$@"
}

quit() { enter :quit && ok '... and the console ends' ended_with 0; }

# ---- files ----

jks()
{
    use_file 'JKS stores' "$KAFKA_MTLS"
    is 'the stores are JKS' "$(head -qc 4 "$KAFOPS_SANDBOX_DIR"/certs/real-*.jks | od -An -tx1 | tr -d ' ')" feedfeedfeedfeed
    ok "Kafka's tool works with the JKS example" kafka_lists_topics
    way+=("${zookeeper[@]}")
    do_jobs jks
    quit
}

# A token lasts 30 s, so every token from before the run has expired then.
outlast_tokens() { sleep 31; }

oauth()
{
    use_file OAuth "$KAFKA_OAUTH"
    ok "Kafka's tool works with the OAuth example" kafka_lists_topics
    do_jobs oauth outlast_tokens
    quit
}

strimzi()
{
    use_file "Strimzi's OAuth handler" "$KAFKA_OAUTH"
    ok "a file for Strimzi's handler reaches all brokers" exits_with 0 dirs
}

# The token server's own folder has the lifetime of 30 s.
grant_for_an_hour()
{
    cp "$OAUTH_DIR/signing.key" "$scratch"
    PYTHONPATH=$top_srcdir/tests/peer python3 -B -c 'import pathlib, sys, token_server
print(token_server.Issuer(pathlib.Path(sys.argv[1])).grant("admin")["access_token"])' "$scratch"
}

token_command()
{
    use_file 'A token from a command' "$KAFKA_OAUTH"
    mkdir "$scratch/bin"
    printf '#!/bin/sh\necho >>"%s"\ncat "%s"\n' "$scratch/calls" "$scratch/token" >"$scratch/bin/print-token"
    chmod +x "$scratch/bin/print-token"
    harness_env+=(PATH="$scratch/bin:$PATH")
    grant_for_an_hour >"$scratch/token"
    ok 'a token from a command reaches all brokers' exits_with 0 dirs
    is '... and the command runs once' "$(wc -l <"$scratch/calls")" 1
    sed -i -E 's/\.[^.]{4}([^.]*)$/.AAAA\1/' "$scratch/token"
    ok 'the broker refuses a token with a wrong signature' exits_with 5 dirs
    ok '... and kafops says so' said 'invalid_token|refused the (login|token)'
}

# ---- tunnels ----

proxy()
{
    use_command 'A jump host'
    ok "the brokers' names don't resolve here" eval '! getent hosts broker-1.kafka.invalid'
    do_jobs proxy
    must sandbox stop-socks
    ok '... the console is not live when the proxy dies' poll eval '! screen_has -E "$live"'
    must sandbox start-socks
    ok '... and is live again when the proxy is back' wait_text -E "$live"
    quit
    way=(--bootstrap-server "127.0.0.1:$BROKER1_REMOTE_PORT")
    ok 'without a tunnel, kafops info exits with 5' exits_with 5 info
    ok '... and names --proxy' said '--proxy socks5://'
    ok '... and --map-address' said '--map-address broker-2.kafka.invalid:9092='
}

map()
{
    use_command 'Forwarded ports'
    way+=("${zookeeper[@]}")
    do_jobs map
    quit
}

# swap_map CLIENT: the addresses of brokers 2 and 3 are swapped.
swap_map()
{
    local two=$BROKER2_REMOTE_SASL_SSL_PORT three=$BROKER3_REMOTE_SASL_SSL_PORT
    way=(--command-config "$KAFOPS_CLIENTS/$1.properties" --map-address
        "$(sed "s/:$two/:TWO/; s/:$three/:$two/; s/:TWO/:$three/" <<<"$REMOTE_SASL_SSL_MAP")")
}

brokers_with_dirs() { items 'select(.log_dir).broker' dirs | xargs; }

# foreign_dirs: prints the log dirs that kafops lists for another broker than their own.
foreign_dirs() { MAY_EXIT=5 items '.broker as $id | .log_dir // empty | select(contains("/broker-\($id)/") | not)' dirs; }

# cluster_state: what the changes of swapped_map would alter.
cluster_state() { kafka_partitions --topic kept && kafka_throttles brokers && on_disk '[123]' kept; }

swapped_map()
{
    local before
    before=$(cluster_state)
    swap_map remote-admin
    ok 'with a swapped map, dirs exits with 5' exits_with 5 dirs
    ok '... and names the map' said 'broker-2.kafka.invalid:9094.*--map-address|--map-address.*broker-2.kafka.invalid:9094'
    is "... and shows no broker's disks as another's" "$(foreign_dirs)" ''
    is '... but the disks of the correctly mapped broker' "$(brokers_with_dirs)" '1 1'
    ok '... a deletion is refused' exits_with 3 delete --topic kept --operate --execute --expect-count 1
    ok '... because of the map' said '--map-address'
    write_plan kept 2 "$BROKER2_DIR/d2"
    ok '... a run is refused' exits_with 3 "${reassign[@]}" --throttle 1MB
    ok '... because of the map' said '--map-address'
    is '... and the cluster has not changed' "$(cluster_state)" "$before"

    console_also "${way[@]}"
    keys 6
    ok '... the console shows the disks of broker 1' wait_text /broker-1/d1
    ok '... and the reason for the others' wait_text 'leads to broker 3, not to broker 2'
    ok '... but not their disks' screen_lacks -E '/broker-[23]/d'
    quit
}

# Before Kafka 4.4, only a login that may describe the cluster's configs can check a broker's id.
unchecked_map()
{
    local from=d1 to=d2
    must sandbox kafka acls --add --allow-principal User:watcher --operation Describe --operation Alter --cluster
    must sandbox kafka acls --add --allow-principal User:watcher --operation All --topic '*'
    way=(--command-config "$KAFOPS_CLIENTS/remote-watcher.properties" --proxy "socks5://127.0.0.1:$SOCKS_PORT")
    poll prints '1 1 2 2 3 3' brokers_with_dirs
    swap_map remote-watcher
    is "without the right to check ids, kafops shows no broker's disks as another's" "$(foreign_dirs)" ''
    ok '... and dirs exits with 5' exits_with 5 dirs
    [[ $version == 3.* ]] || return 0

    way=(--command-config "$KAFOPS_CLIENTS/remote-watcher.properties" --map-address "$REMOTE_SASL_SSL_MAP")
    [ -d "$BROKER1_DIR/d1/kept-0" ] || from=d2 to=d1
    write_plan kept 1 "$BROKER1_DIR/$to"
    ok "... a move between an unchecked broker's log dirs is refused" \
        exits_with 3 "${reassign[@]}"
    ok '... because of its id' said "can't check"
    is '... and the replica stays' "$(cd "$BROKER1_DIR" && echo d?/kept-0*)" "$from/kept-0"
    ok '... but a deletion works' exits_with 0 delete --topic 'tmp\.unchecked' --operate --execute --expect-count 1
}

no_secret_leaks()
{
    cut -d . -f 3 "$OAUTH_DIR/tokens" "$scratch/tokens" >"$scratch/secrets"
    printf '%s\n' {admin,watcher,sandbox,key}-secret >>"$scratch/secrets"
    is 'no screen, log, recording, journal or run file has a secret or a token' \
        "$(grep -rlFf "$scratch/secrets" "$scratch"/{*.log,*.trace,pane.*/raw,pane.*/stderr,.local} 2>&1)" ''
}

# ---- five minutes of short tokens ----

# The scope tells this console's requests from those of the other chapters.
start_renewals()
{
    example OAuth | sed 's/scope="kafka"/scope="renewals"/' >"$scratch/renewals.properties"
    console_also --bootstrap-server "$KAFKA_OAUTH" --command-config "$scratch/renewals.properties" \
        --log-file "$scratch/renewals.log"
    wait_text -E "$live"
    for _ in {1..300}; do
        screen | head -n 1
        sleep 1
    done >"$scratch/headers" &
    sampler=$!
    at_exit "kill $sampler 2>/dev/null"
}

check_renewals()
{
    wait "$sampler"
    console_select 0
    is 'with tokens of 30 s, a console is live in each second of five minutes' "$(grep -cE "$live" "$scratch/headers")" 300
    is '... and no connection failed' "$(grep -E 'WARN.*(kclient|token)' "$scratch/renewals.log")" ''
    ok '... while the broker counts its new logins' test "$(reauthentications)" -ge 14
    grep scope=renewals "$OAUTH_DIR/requests" | awk 'NR > 1 { print int(($1 - last) / 1000) } { last = $1 }' >"$scratch/gaps"
    diag "seconds between the token requests: $(xargs <"$scratch/gaps")"
    ok '... with one request for each renewal' awk '$1 < 14 { bad = 1 } END { exit bad || NR < 10 }' "$scratch/gaps"
    must sandbox make late 1 1
    keys /
    enter late
    ok '... and shows a new topic afterwards' wait_text -E '^. late '
}

reauthentications()
{
    sandbox jmx --broker 1 'kafka.server:type=socket-server-metrics,listener=OAUTH,networkProcessor=*' \
        successful-reauthentication-total | awk '{ n += $NF } END { print int(n) }'
}

start_cluster
run_chapters "${chapters[@]}"
done_testing
