# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# What the tests of tiered storage, cordons and other owners share. Broker 1 never stops.

# shellcheck source=tour-lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/tour-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
harness_env+=(XDG_STATE_HOME="$scratch/state")
lasting_state "$scratch/state"

# production_up VERSION BROKERS OPTION...
production_up()
{
    kraft_up "$@" --controllers 1 --set '*:auto.leader.rebalance.enable=false' \
        --set '*:replica.high.watermark.checkpoint.interval.ms=200'
    KAFOPS_BOOTSTRAP=127.0.0.1:$BROKER1_PORT
}

client() { LD_PRELOAD='' timeout 90 kcat -q -b "$KAFOPS_BOOTSTRAP" -p 0 -t "$@" 2>>kcat.log; }
# write TOPIC COUNT: records of 1,000 bytes.
write() { seq -f %0999g "$2" | must client "$1" -P -X batch.size=100000; }
records() { client "$1" -C -e | wc -l; }
replicas_of() { items '.replicas | sort | join(",")' describe --topic "$1"; }
isr_of() { items '.isr | sort | join(",")' describe --topic "$1"; }
said() { tr -s ' \n' ' ' <said.log | grep -qE -- "$1"; }
says() { batch "${@:2}" >said.log 2>&1; said "$1"; }

# plan TOPIC REPLICAS [LOG-DIRS]: writes TOPIC.json.
plan() { echo "{\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[$2]${3:+,\"log_dirs\":[$3]}}]}" >"$1.json"; }

# run_plan NAME OPTION...: runs NAME.json, with its output in NAME.log.
run_plan()
{
    batch reassign --reassignment-json-file "$1.json" --operate --execute \
        --expect-partitions "$(jq '.partitions | length' "$1.json")" "${@:2}" >"$1.log" 2>&1
}

rescue() { batch rescue --operate --execute --accept-data-loss --expect-partitions 1 --topic "$@" >said.log 2>&1; }
candidates() { items '[.candidates[] | select(.last_epoch).broker] | join(",")' rescue --topic "$1"; }

# lose_leader TOPIC: of the replicas 2,3,4, broker 3 is stopped. Afterwards only broker 2 is down.
lose_leader()
{
    must sandbox kill-broker 4
    poll prints 2 isr_of "$1"
    must sandbox kill-broker 2
    must sandbox start-broker 4
    must sandbox start-broker 3
}
