#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The verdict of `make bench` on given samples, and their way into the manual.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

# status KIND OURS RELEASE [PEER]: the exit status of a part with this figure, and a good one after it.
# The arguments are Python. The peer takes 100 ms in each turn.
status()
{
    cat >"$scratch/part_given.py" <<END
from verdict import *
def figures():
    yield judge("load", $1, {OURS: $2, RELEASE: $3, "kcat": [100] * 7}, ${4:-None})
    yield Row("next", "1 ms")
END
    PYTHONPATH=$scratch python3 -B "$top_srcdir/tests/bench/main.py" given >"$scratch/rows" 2>&1
    echo $?
}

# passes TEXT ARGUMENT..., fails TEXT ARGUMENT...: the output must also contain TEXT.
passes() { [ "$(status "${@:2}")" = 0 ] && grep -F -- "$1" "$scratch/rows"; }
fails() { [ "$(status "${@:2}")" = 1 ] && grep -F -- "$1" "$scratch/rows"; }

steady='[100] * 7'
ok '15 % more time passes' passes '| 1.15 |  |' TIME '[115] * 7' "$steady"
ok '25 % more time fails' fails 'FAILED: worse than the release' TIME '[125] * 7' "$steady"
ok '15 % more memory fails' fails FAILED MEMORY '[115] * 7' "$steady"
ok 'one more round trip fails' fails FAILED TRIPS '[7] * 7' '[6] * 7'
ok 'a check for harm may take one more round trip' passes '| 7 trips |' ONE_MORE_TRIP '[7] * 7' '[6] * 7'
ok '... but not two' fails FAILED ONE_MORE_TRIP '[22] * 7' '[20] * 7'
ok 'one more millisecond passes' passes 2.00 TIME '[2] * 7' '[1] * 7'
ok 'three disturbed turns fail nothing' passes '| 1.00 |  |' TIME '[900] * 3 + [100] * 4' "$steady"
ok 'five of seven are unclear' passes unclear TIME '[900] * 5 + [100] * 2' "$steady"
ok 'a disturbed turn of the release hides nothing' fails FAILED TIME '[130] * 7' '[900] + [100] * 6'
ok 'a machine that changes its speed hides nothing' fails FAILED TIME '[130, 390] * 3' '[100, 300] * 3'
ok 'a share of a core is only shown' passes '| 9 % | 9.00 |' SHARE '[9]' '[1]'
ok 'a ratio within its limit passes' passes 'kcat takes 10 times as long' TIME '[10] * 7' "$steady" 'Peer("kcat", 0.2)'
ok 'a ratio above its limit fails' fails 'FAILED: below 5 ' TIME '[30] * 7' "$steady" 'Peer("kcat", 0.2)'
goal='Peer("kcat", 0.2, is_goal=True)'
ok 'a missed goal is a known limit' passes 'known limit' TIME "$steady" "$steady" "$goal"
ok 'a known limit may not get worse' fails FAILED TIME '[130] * 7' "$steady" "$goal"
ok 'a time of zero fails' fails 'nothing was measured' TIME '[0] * 7' "$steady"
ok 'too few turns fail' fails 'fewer turns' TIME '[100]' '[100]'
ok 'a faster program passes' passes '| load | 50 ms | 0.50 |' TIME '[50] * 7' "$steady"

publish() { python3 -B "$top_srcdir/tests/bench/publish.py" "$scratch/rows" "$scratch/page"; }
page()
{
    printf '%s\n' "Processor: ${2:-old}" '' '| What | kafops | Comparison |' '|---|' "$1" '' '| load | in another table |'
}

must passes unclear TIME '[20] * 7' '[10] * 5 + [20] * 2' 'Peer("kcat", 1)'
page '| load | 9 ms |  |' >"$scratch/page"
is 'a run that failed is not published' "$(publish 2>&1)" \
    "$scratch/rows: the benchmark didn't pass. No page was changed."
printf '%s\n' 'cores:   2' 'cpu:     Z80' 'result:  passed' >>"$scratch/rows"
must publish
is 'a page gets the processor and the measured row, without the release' "$(cat "$scratch/page")" \
    "$(page '| load | 20 ms | kcat takes 5 times as long |' 'Z80, 2 cores.')"
page '| old | 9 ms |  |' >"$scratch/page"
is 'a row that was not measured is an error' "$(publish 2>&1)" "$scratch/page: the results have no figure named old"
done_testing
