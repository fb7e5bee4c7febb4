#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka 3.9.1 with zookeeper.set.acl=true, on three ZooKeeper servers with mutual TLS and an
# enforced login. $1 is digest or kerberos. NO_BROKERS=1 runs the part that needs no broker.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/zk-secure.sh
. "$top_srcdir/tests/lib/zk-secure.sh"
command -v jq >/dev/null || skip_all "jq is not installed"

ensemble=(--zk-ensemble 3 --zk-secure "${1:-digest}")
has_brokers() { [ -z "${NO_BROKERS:-}" ]; }
has_left_server() { [ "$(console_server)" != "$1" ] && screen_has -E 'live [0-9]'; }

is_protected()
{
    sandbox zk getAcl "$1" 2>&1 | tr -d "\n'" >"$scratch/acl"
    grep -qE 'sasl,admin[^:]*: cdrwa' "$scratch/acl" && grep -q 'world,anyone: r' "$scratch/acl" && return
    diag "$(cat "$scratch/acl")"
    return 1
}

is_deleted()
{
    isolated "$KAFOPS" topics "${secure[@]}" --from zookeeper --output tsv >"$scratch/topics" &&
        grep -qw orders "$scratch/topics" && ! grep -qw "$1" "$scratch/topics"
}

zookeeper-shell() { sandbox zk-shell "$@"; }

# Runs the command on the screen, in a folder with the files that it names.
follow_advice()
(
    advice=$(screen | grep -o 'KAFKA_OPTS=.*') || exit
    cd "$KAFOPS_CLIENTS" && cp zk.jaas jaas.conf && eval "$advice" >&2
)

if has_brokers; then
    # shellcheck disable=SC2154  # cluster.sh sets long_sessions
    kafka_up 3.9.1 2 "${ensemble[@]}" "${long_sessions[@]}"
    must sandbox make orders 3 2
else
    zk_up --kafka 3.9.1 "${ensemble[@]}"
    must seed_without_brokers
    must sandbox zk setAcl /admin/delete_topics auth::cdrwa,world:anyone:r
fi
use_secure_sandbox
ok "only the brokers' user may write a marker" is_protected /admin/delete_topics

console_start 120x30 "${profile[@]}" --operate --view topics -v
ok 'the console lists the topics' wait_text -E 'orders +3 '
ok '... and is live' wait_text -E 'live [0-9]'
if has_brokers; then
    wait_text '2/2 brokers'
    must sandbox stop-broker 2
    ok '... so it sees a broker stop' wait_text '1/2 brokers'
fi

lost=$(console_server)
must sandbox kill-zk "$lost"
ok 'after the loss of its server, it logs in to another' poll has_left_server "$lost"
# A topic that never had a leader can only be deleted by its marker.
must create_topic_node never 2
ok '... and its watches fire' wait_text -E 'never +1 '
# The controller may have lost that server too. It removes the marker of a topic that it doesn't know.
! has_brokers || poll grep -qs 'New topics: .*never' "$KAFOPS_SANDBOX_DIR/broker-1/controller.log"
ok 'it writes a deletion marker' write_marker never
ok 'a command passes over the lost server' is_deleted absent
must sandbox start-zk "$lost" # ZooKeeper's shell gives up at a dead server
ok 'the marker has the ACL of its parent' is_protected /admin/delete_topics/never
if has_brokers; then
    must sandbox start-broker 2
    ok 'the console sees the deletion finish' wait_text -E 'never +done'
    ok '... and the topic is deleted' poll is_deleted never

    must sandbox zk set /config/topics/orders '{"version":1,"config":{"retention.ms":86400000}}'
    must sandbox zk setAcl /config/topics/orders auth::cdrwa,world:anyone:r
    console_start 260x40 "${profile[@]}" --view overview
    wait_text "config that Kafka can't read"
    keys Enter
    ok 'a suggested zookeeper-shell command works with TLS and the login' follow_advice
    keys Escape
    ok '... and fixes the problem' wait_gone "config that Kafka can't read"
fi
done_testing
