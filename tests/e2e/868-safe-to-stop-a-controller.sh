#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops safe-to-stop knows the quorum of separate controllers. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

kraft_up "${1:-4.4.0}" 1 --separate-controllers --controllers 3
leader=$(sandbox controller)
killed=$((leader % 100 % 3 + 101)) other=$((killed % 100 % 3 + 101))

ok 'one of three controllers can stop' exits_with 0 safe-to-stop "$other" --wait --for 60s
ok '... and two never' exits_with 3 safe-to-stop "$killed,$other" --wait
must sandbox kill-controller "$killed"
ok 'a controller that was just killed has no vote' exits_with 3 safe-to-stop "$other"
ok '... and is named' grep -q "controller $killed" "$scratch/batch.log"
ok '... but can stop itself' exits_with 0 safe-to-stop "$killed" --wait --for 60s
must sandbox start-controller "$killed"
ok '--wait returns when it has caught up' exits_with 0 safe-to-stop "$leader" --wait --for 60s
must sandbox stop-controller "$leader"
ok '... and the quorum works without its leader' poll sandbox make orders 1 1
ok '... but needs both others' poll exits_with 3 safe-to-stop "$other"
must sandbox kill-controller "$other"
ok '... and stops without one, as predicted' poll exits_with 5 safe-to-stop "$killed"
done_testing
