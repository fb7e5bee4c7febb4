#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The rolling restart of doc/monitoring.md works if each call has an empty home, and also by a login
# that may only describe topics. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

version=${1:-4.4.0}
if [[ $version == 4.* ]]; then
    kraft_up "$version" 3 --sasl
else
    kafka_up "$version" 3 --sasl
fi
must sandbox make orders 6 3 min.insync.replicas=2
must sandbox produce 50 orders

# log_in CLIENT: for the following commands.
log_in()
{
    local file=$KAFOPS_CLIENTS/$1.properties
    login=(--command-config "$file" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$file")")
}

in_container()
{
    local home
    home=$(mktemp -d "$scratch/home.XXXXXX")
    isolated env HOME="$home" XDG_STATE_HOME="$home/state" timeout 180 "$KAFOPS" "$@" "${login[@]}" </dev/null
}

all_are_in_sync() { [ -z "$(sandbox kafka topics --describe --under-replicated-partitions || echo failed)" ]; }

# roll [OPTIONS]: prints the exit status, and the brokers that the loop has stopped while all were in sync.
# shellcheck disable=SC2317  # the loop calls these functions
roll()
{
    local loop
    loop=$(sed -n '/^    for broker in /,/^    done$/p' "$top_srcdir/doc/monitoring.md")
    : >"$scratch/restarted"
    (
        kafops() { in_container "$@"; }
        # As systemctl does, it returns before the broker is ready.
        ssh()
        {
            all_are_in_sync && echo "${1#kafka}" >>"$scratch/restarted"
            sandbox stop-broker "${1#kafka}" && { sandbox start-broker "${1#kafka}" & }
        }
        trap wait EXIT
        eval "${loop/--wait/--wait ${1:-}}"
    ) >"$scratch/loop.log" 2>&1
    echo "$? [$(xargs <"$scratch/restarted")]"
}

log_in sasl-watcher
is 'a login with few rights restarts no broker, and does not wait for its rights' "$(roll)" '5 []'
ok '... and the answer names them' grep -q 'needs DESCRIBE_CONFIGS' "$scratch/loop.log"
ok '... and the loss that it could not rule out' grep -q 'keep fewer records' "$scratch/loop.log"
options=$(sed -n 's/^If you accept .*, use //p' "$scratch/loop.log")
diag <"$scratch/loop.log"
is '... and with the printed option, it restarts each broker in its turn' "$(roll "$options")" '0 [1 2 3]'
diag <"$scratch/loop.log"

log_in sasl-plain
is 'a login with all rights needs no option' "$(roll)" '0 [1 2 3]'
diag <"$scratch/loop.log"
env_again
done_testing
