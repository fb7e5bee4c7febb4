# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# Real Kafka brokers with ZooKeeper or KRaft controllers for a test, started by tests/sandbox.

export KAFOPS_SANDBOX_DIR=$scratch/sandbox

# The random pauses of `scripts/check repeat` are for kafops, not for the JVMs.
sandbox() { LD_PRELOAD='' "$top_srcdir/tests/sandbox/sandbox" "$@"; }

# need_kafka VERSION: skips the script if the sandbox can't run that version.
need_kafka()
{
    command -v javac >/dev/null || skip_all "no Java compiler (default-jdk-headless)"
    [ -d "${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}/jars/$1" ] ||
        command -v mvn >/dev/null || skip_all "no Kafka $1, and no Maven to download it"
}

cluster_up()
{
    sandbox up "$@" >"$scratch/env" 2>"$scratch/up.log" || {
        show_state
        bail_out "the sandbox didn't start: $*"
    }
    env_again
}

cluster_down() { [ ! -f "$KAFOPS_SANDBOX_DIR/state" ] || sandbox down 2>&1 | diag; }

# env_again: sets the variables of `sandbox env`, whose pids change with each restart.
env_again()
{
    sandbox env >"$scratch/env"
    # shellcheck source=/dev/null
    . "$scratch/env"
}

# zk_up [--kafka VERSION] [OPTION...]: starts ZooKeeper alone.
zk_up()
{
    local version=2.8.2
    [ "${1:-}" != --kafka ] || version=$2
    need_kafka "$version"
    cluster_up --zk-only "$@"
}

# kafka_up VERSION BROKERS [OPTION...]
kafka_up()
{
    need_kafka "$1"
    cluster_up --kafka "$1" --brokers "$2" "${@:3}"
}

# kraft_up VERSION BROKERS [OPTION...]: starts a cluster without ZooKeeper. KAFOPS_ZK stays unset.
kraft_up() { kafka_up "$1" "$2" --kraft "${@:3}"; }

# Options of kafka_up. A session outlasts a pause of two thirds of its timeout: 12 s with
# long_sessions, and 20 s with pausable, which is enough for a JVM to start meanwhile.
# shellcheck disable=SC2034  # for the tests
long_sessions=(--set '*:zookeeper.session.timeout.ms=18000')
# shellcheck disable=SC2034
pausable=(--zk-set maxSessionTimeout=30000 --set '*:zookeeper.session.timeout.ms=30000')

# znode_holds PATH TEXT: the znode's data is TEXT. "absent" stands for a missing node.
znode_holds()
{
    local data
    data=$(sandbox zk-get "$1" 2>&1) || data=${data:-absent}
    [ "$data" = "$2" ]
}

wait_znode() { poll znode_holds "$1" "$2"; }

# wait_config BROKER ENTITY KEY: waits until the broker has read KEY of ENTITY (brokers/ID or topics/NAME)
# for the first time. Kafka's tools return earlier, so a copy could finish before its throttle applies.
# In KRaft mode, use `sandbox sync`.
wait_config()
{
    poll grep -q "Processing override for entityPath: $2 with config: .*$3" "$KAFOPS_SANDBOX_DIR/broker-$1/broker.log"
}

# sessions_in LOG...: prints the ids of the ZooKeeper sessions in logs of kafops.
sessions_in() { grep -hoE 'session 0x[0-9a-f]+ up' "$@" | cut -d' ' -f2 | sort -u; }

# read_txnlog: writes ZooKeeper's transactions to $scratch/txnlog.
read_txnlog() { sandbox txnlog >"$scratch/txnlog" || script_fails "can't read the transaction log"; }

# writes_of SESSION...: prints their transactions, except the opening and the closing.
writes_of()
{
    local session
    read_txnlog
    for session; do
        grep -qw -- "$session" "$scratch/txnlog" || script_fails "session $session is not in the transaction log"
    done
    [ $# -gt 0 ] || script_fails "no session to look for in the transaction log"
    awk -v ids=" $* " 'index(ids, " " $3 " ") && $8 !~ /^(open|close)-session$/' "$scratch/txnlog"
}

# only_made_and_closed SESSION...: by the transaction log, each session was opened and closed, and wrote nothing.
only_made_and_closed()
{
    [ $# -gt 0 ] && sandbox txnlog | awk -v ids="$*" '
        { did[$3] = did[$3] " " $8; lines[$3] = lines[$3] $0 "\n" }
        END {
            n = split(ids, id, " ")
            for (i = 1; i <= n; i++)
                if (did[id[i]] != " open-session close-session") { printf "%s:\n%s", id[i], lines[id[i]]; bad = 1 }
            exit bad
        }' >"$scratch/txns" && return
    diag <"$scratch/txns"
    return 1
}
