#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The sandbox runs separate KRaft controllers with their faults, and a secured broker. $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

active() { sandbox controller 2>/dev/null; }
active_is_not() { active >"$scratch/active" && [ "$(cat "$scratch/active")" != "$1" ]; }
tool_prints() { sandbox kafka "${@:2}" >"$scratch/tool.log" 2>&1 && grep -qE -- "$1" "$scratch/tool.log"; }

# A loaded machine can cause an election at any time, so the test polls these two.
tool_names_active() { local id; id=$(active) && tool_prints "^LeaderId:\s+$id\$" metadata-quorum describe --status; }
active_has_metric() { [ "$(sandbox jmx ActiveControllerCount)" = 1 ]; }

# topics_of CLIENT: prints the topics that this login may describe.
topics_of()
{
    local file=$KAFOPS_CLIENTS/$1.properties
    sandbox kafka topics --list --command-config "$file" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$file")" ||
        echo failed
}

command -v krb5kdc >/dev/null || [ -x /usr/sbin/krb5kdc ] || skip_all "no Kerberos server (krb5-kdc)"
kraft_up "${1:-4.4.0}" 1 --separate-controllers --tls --sasl --set '*:metadata.max.idle.interval.ms=400'
ok 'a controller has its own process' test "$CONTROLLER101_PID" != "$BROKER1_PID"
ok '--set with * reaches the controllers' grep -q 'idle.interval.ms=400' "$CONTROLLER103_DIR/server.properties"

sandbox make t 1 1 && sandbox sync
is 'a client certificate logs in' "$(topics_of mtls-pem)" t
is 'SCRAM logs in over TLS' "$(topics_of sasl-ssl-scram-256)" t
is 'Kerberos logs in' "$(topics_of sasl-gssapi)" t
is 'the user with an ACL sees the topic' "$(topics_of sasl-watcher)" t
is 'the user without rights sees no topic' "$(topics_of sasl-nobody)" ''

ok "Kafka's own tool names the same active controller" poll tool_names_active
ok 'jmx queries the active controller' poll active_has_metric
ok 'controller-log has the creation of the topic' eval 'sandbox controller-log "TopicRecord|CreateTopics" | grep -q .'

was=$(poll active)
ok 'the active controller can be moved' sandbox move-controller
ok '... and moved back' sandbox move-controller "$was"

sandbox kill-controller "$was"
ok 'another controller replaces a killed one' poll active_is_not "$was"
next=$(cat "$scratch/active")
sandbox pause-controller "$next"
is 'no controller is active without a majority' "$(active || echo none)" none
sandbox resume-controller "$next"
ok 'a resumed controller restores the majority' poll active
ok 'a killed controller starts again' sandbox start-controller "$was"
ok 'a controller can be stopped' sandbox stop-controller "$next"
ok '... and the other two elect a leader' poll active_is_not "$next"

is 'a broker can be added' "$(sandbox add-broker)" 2
ok 'down succeeds' sandbox down
ok '... and deletes the folder' test ! -e "$KAFOPS_SANDBOX_DIR"
done_testing
