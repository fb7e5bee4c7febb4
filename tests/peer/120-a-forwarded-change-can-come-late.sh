#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 30
state kraft frozen
is 'nothing is sent while the controllers are silent' "$(delete t1) $(requests delete)" '3 "refused" 0'
state kraft forbid-quorum
is 'a change needs no right to query the quorum' "$(delete t1 | cut -c1) $(requests delete)" '0 1'

forget_requests
state kraft delete-times-out
is 'a time-out of the broker leaves the outcome unknown' "$(delete t2) $(requests delete)" '5 "unknown" 1'
forget_requests
state kraft delete-hangs
is 'so does no answer, and the request is not repeated' "$(delete t3) $(requests delete)" '5 "unknown" 1'
ok '... and the answer says for how long' warns 'waited 5 s; the controllers may still execute the request within a minute'
state kraft delete-hangs new-epoch
is 'the broker also retries at a new controller, so a second command sends nothing' \
    "$(delete t3) $(requests delete)" '3 "refused" 1'
ok "the journal's warning mentions no queue" grep -q 'whether they still exist (kafops topics)' <(isolated "$KAFOPS" journal 2>&1)
done_testing
