#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Compares each example of doc/ that begins with "$ kafops" with the program's output.
# With GENERATE=1, it writes the examples instead; see `make update-examples`.
# shellcheck disable=SC2016,SC2119  # $ is sed's last line, and the incident needs no words

# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"
cd "$scratch" || exit

doc=$top_srcdir/doc
cluster=$(jq -nc -f "$top_srcdir/tests/peer/manual.jq")
runs=$XDG_STATE_HOME/kafops/runs/$(jq -r .id <<<"$cluster")
compared=()

# Replaces what differs from one test to the next.
steady()
{
    sed -E -e 's/(Broker ([0-9])) \(127\.0\.0\.1\)/\1 (kafka\2.example)/' \
        -e 's/since [0-9:]{8}/since 03:09:51/' -e 's/ at [0-9-]{10}T[0-9:.]+Z/ at 2026-01-03T03:09:51.000Z/'
}

# with_block PAGE FILE: prints the page, with FILE in place of the indented block that begins as FILE does.
with_block()
{
    perl -0777 -e '
        my ($page, $block) = map { local @ARGV = $_; scalar <> } @ARGV;
        my ($command) = $block =~ /(.*\n)/;
        $page =~ s/^\Q$command\E(?:\n*    (?!\$ ).*\n)*/$block/m or die "The page lacks this line:\n$command";
        print $page' "$@"
}

unaimed() { isolated "$KAFOPS" "$@" </dev/null; }

# example PAGE COMMAND SED_ARG...: the page has the command and its output, as trimmed by sed.
example()
{
    compared+=("$1:    \$ $2")
    {
        echo "\$ $2"
        eval "${run:-alone} ${2#kafops }" 2>&1 | tee output.log | steady | sed -E -e '' "${@:3}"
    } | sed 's/^./    &/' >block
    with_block "$doc/$1" block >page || bail_out "can't find the example in $1"
    [ -z "${GENERATE:-}" ] || cp page "$doc/$1"
    ok "$1 has the output of $2" diff -u "$doc/$1" page || diag 'After an intended change: make update-examples'
}

# ---- a healthy cluster ----

brokers_with "$cluster"
example disks.md 'kafops dirs' -e '6,$c...'
answer_at_once # the search for the newest record takes many requests
example deletion-rules.md "kafops delete --topic 'team12\..*'"
example harm.md 'kafops delete --topic payments'
delay_answers
example reassignment.md 'kafops plan --drain 4 --throttle 50MB --output-file plan.json' \
    -e '5,/^team12.test/c...' -e '/^NOTE/,/^$/c...\n'

given "{brokers: {\"5\": $(jq '.brokers."1"' <<<"$cluster")}}"
example reassignment.md 'kafops plan --add 5 --max-bytes 50GB' \
    -n -e '1i...' -e '/After the plan/,/\.$/{p;/loss of a broker/q}'
given '{brokers: {"5": null}}'

# ---- an incident ----

given '{
    brokers: {"2": {up: false}},
    topics: {
        clicks: {partitions: {"7": {start: 475000}}},
        orders: {partitions: {"2": {replicas: [3, 2, 1, 4], adding: [2], removing: [4]}}},
        payments: {partitions: {"2": {end: 484050}}}
    }
}'
example monitoring.md 'kafops status' -e '/At min ISR/,$c\  ...'
example monitoring.md 'kafops safe-to-stop 3' -e '/^clicks/{a...' -e 'q}'
example groups.md 'kafops groups' -e '/^kafops: /c...'
example stuck-moves.md 'kafops moves'

profile prod-eu "bootstrap-server = $address"
cluster_with staging '{}'
profile lab 'bootstrap-server = 127.0.0.1:1'
run=unaimed example clusters.md 'kafops status --all-clusters' -e 's/127\.0\.0\.1:1/lab1.example:9092/' -e '/^kafops: /d'

# ---- runs ----

given "$cluster | .brokers[].up = true | .topics[].partitions[] += {isr: null, adding: [], removing: []}"
mkdir -p "$runs"
jq --argjson cluster "$cluster" -f "$top_srcdir/tests/peer/manual-run.jq" plan.json >run.json
run_file=$runs/$(jq -r .id run.json).json

jq '.ended_at = 0 | .driver = "process 4711 on ops1" | .partitions[] |= {topic, partition, replicas, from, state: "waiting"}' \
    run.json >"$run_file"
example monitoring.md 'kafops status --output nagios' -e 's/ \| .*/ | .../' -e 1q

cp run.json "$run_file"
given "$(jq 'reduce .partitions[] as $row ({}; .topics[$row.topic].partitions["\($row.partition)"].replicas = $row.replicas)' plan.json)"
example runs.md 'kafops reassign --report drain-4' -e '/^Done, and verified/,$c...'

incident
example rescue.md 'kafops rescue' -e '/^kafops: warning/{s/(all after) .*/\1 .../;q}'

# The takeover needs two accounts, and a driver that has lost its network.
is 'no other example is left out' \
    "$(cd "$doc" && grep '^    \$ kafops' -- *.md | grep -vxFf <(printf '%s\n' "${compared[@]}"))" \
    'runs.md:    $ kafops reassign --control drain-8 --pause --operate --execute'
done_testing
