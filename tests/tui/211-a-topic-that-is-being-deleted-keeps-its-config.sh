#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_start replay "$TRACES/marks.trace" --at 21 --operate --view topics
keys /tmp.load-test Enter
wait_text -E '^> tmp.load-test .* deleting '
keys t 1s Enter
ok 'a change of its retention is refused' wait_text 'No setting would change'
ok '... with the reason' screen_has 'Left out: tmp.load-test retention.ms: The topic is being deleted.'
done_testing
