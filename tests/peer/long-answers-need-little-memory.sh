#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2016  # a variable of jq
brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    topic_defaults: ([range(30) | {"setting.with.a.default.\(.)": "9223372036854775807"}] | add |
        .["max.message.bytes"] = "1000000"),
    topics: ({replicas: [1, 2, 3]} as $partition |
        [range(5000) | {"topic-\(.)": {partitions: {"0": $partition, "1": $partition}}}] | add)
}'
answer_at_once

# peak_kib ARG...: prints the command's peak memory, and keeps its output in $scratch/out.
peak_kib()
{
    isolated "$(command -v python3)" -c '
import resource, subprocess, sys
with open(sys.argv[1], "w") as out:
    subprocess.run(sys.argv[2:], stdout=out, check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
' "$scratch/out" "$KAFOPS" "$@" --bootstrap-server "$address" --timeout 60s </dev/null
}

# is_lean ITEMS ARG...: the command prints so many items, with at most 2.5 times the memory of status.
is_lean()
{
    local peak
    peak=$(peak_kib "${@:2}") || return
    diag "$peak KiB, and status needs $of_status KiB"
    [ "$(grep -o 'topic-[0-9]' "$scratch/out" | wc -l)" -ge "$1" ] && [ "$peak" -le $((of_status * 5 / 2)) ]
}

of_status=$(peak_kib status) || bail_out "status has failed"
ok 'a table of all replicas' is_lean 30000 dirs --replicas
ok 'all replicas in JSON' is_lean 30000 dirs --replicas --json
ok 'the preview of a change to all configs' is_lean 5000 configs --topic '.*' --add-config max.message.bytes=2000000
done_testing
