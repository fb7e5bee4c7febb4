#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A replay promises nothing that only a live cluster can do.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_start replay "$TRACES/marks.trace" --at 99 --operate
ok '--at stops at the end of the recording' first_line_has -E 'end of replay +REPLAY 30s'
keys /audit.log Enter c
ok 'a config that was not recorded is not awaited' screen_has "the recording doesn't have it"
keys '['
ok '... also after going back' screen_has "the recording doesn't have it"
keys q D
answer audit.log
is 'a practised change says once why it was not sent' "$(screen | grep -c 'this is a recording')" 1
ok '... and does not offer to continue' screen_lacks continue

console_start 160x50 demo --speed 0
ok 'the end of the demo says how to play it again' message_has 'Press . to play it again'
keys 4
ok '... until the next key' message_lacks 'play it again'
ok 'a deletion that is done has a full bar' screen_has -E 'legacy.clicks +done +━{12} '
keys 2 a
ok "the demo's menu offers a plan" screen_has 'move replicas'
ok '... but no change of a topic' screen_lacks -E '^. (delete|elect leaders|change [a-z]+|add partitions) '
keys Escape 5 a
ok '... or of a move' screen_lacks -E '^. (cancel|change throttle|pause the run|reconnect) '
keys Escape 0 a
ok '... or of a group' screen_lacks -E '^. (reset offsets|undo the reset|[a-z]+ next record) '

console_start demo --at 42s
keys 7 /traffic Enter Enter
ok 'a paused replay plans with the recorded traffic' screen_has 'partitions change'
done_testing
