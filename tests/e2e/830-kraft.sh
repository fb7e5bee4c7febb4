#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops shows a KRaft cluster as Kafka's tools do. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

kraft_up "${1:-4.4.0}" 2 --separate-controllers
servers=127.0.0.1:$BROKER1_PORT,127.0.0.1:$BROKER2_PORT

batch() { isolated timeout 60 "$KAFOPS" "$@" --bootstrap-server "$servers" </dev/null; }
roles() { batch brokers --json | jq -r '[.controllers[].role] | sort | join(" ")'; }
names_leader() { prints "$(sandbox controller)" items 'select(.name == "controller").value' info; }

must sandbox make orders 4 2 retention.ms=7200000
must sandbox sync
ok 'info has the mode' prints kraft items 'select(.name == "mode").value' info
ok "... and the quorum's leader" poll names_leader
ok 'brokers has all controllers' poll prints 'follower follower leader' roles
ok 'the partitions are those of kafka-topics' poll partitions_agree
ok 'the replicas are those of kafka-log-dirs' poll replicas_agree
ok 'a topic has its overrides' prints 7200000 items '.overrides."retention.ms"' topics

console_start --bootstrap-server "$servers" --operate
ok 'the console is live' wait_text -E "ctrl 10[123] e[0-9]+ +live"
must sandbox make audit 1 @1
ok '... shows a new topic' wait_text '2 topics, 5 partitions'
must sandbox kafka topics --delete --topic audit
ok '... and its deletion' wait_text '1 topic, 4 partitions'
must sandbox kill-broker 2
ok '... a killed broker' wait_text '4 partitions under-replicated'
ok '... as kafka-topics does' poll partitions_agree
must sandbox start-broker 2
ok '... and its return' wait_text 'all in sync'

# Kafka 3.3 keeps a leader without a majority, so the followers go.
read -r first second < <(printf '%s\n' 101 102 103 | grep -vx "$(sandbox controller)" | xargs)
must sandbox kill-controller "$first"
keys 1
ok 'a lost controller is unhealthy' wait_text -E "UNHEALTHY +controller $first lost"
must sandbox kill-controller "$second"
ok 'without a majority, the console is stale' wait_text "STALE: the controllers don't answer"
ok '... and a batch answer is incomplete' poll exits_with 5 topics
must sandbox start-controller "$first"
ok 'the console is live again with the majority' wait_text -E "ctrl 10[123] e[0-9]+ +live"
ok '... and a batch answer is complete' poll exits_with 0 topics
done_testing
