#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

topics_of() { sed -n "s/^$1 configs //p" "$scratch/requests" | wc -w; }
known='[.items[] | select(.overrides)] | length'

brokers_up 450
state kraft
is 'a batch command reads all configs' "$(answer_of "$known" topics)" '0 450'
is '... each once, and half of them from each broker' "$(topics_of 1) $(topics_of 2)" '225 225'
state kraft dead-2
is 'the share of a dead broker goes to the others' "$(answer_of "$known" topics)" '5 450'
state kraft forbid-t7
is 'a refused topic makes the answer incomplete' "$(answer_of "$known" topics)" '5 449'
ok '... and the answer names the right' warns 'config of t7: this login needs DESCRIBE_CONFIGS'

# Without ticks, a slow machine can't cause a false hint.
state kraft no-ticks
forget_requests
console_start --bootstrap-server "$address" --view topics
wait_text '450 topics'
poll has_requests configs 1
ok 'a console reads the topics on view first' grep -qE '^. configs t0 ' <(grep -m 1 configs "$scratch/requests")
typed ':topic t0' && keys Enter
poll grep -qE '^. configs .*t449\b' "$scratch/requests"
since=$(now_ms)
forget_requests
ok '... and again without a hint, because it can miss one' poll grep -qE '^. configs t0\b' "$scratch/requests"
poll has_requests metadata $(($(requests metadata) + 1))
n_reads=$(topics_read | xargs -n 1 | grep -cx t0)
ok '... but at most every 5 s' test "$n_reads" -le $((1 + ($(now_ms) - since) / 5000))
state kraft no-ticks retention
changed_at=$(now_ms)
wait_text 'retention.ms 7200000'
ok '... and at once after a change' in_time 'a config change' $(($(now_ms) - changed_at)) 1000
forget_requests
state kraft no-ticks retention behind-2 paused-1
poll grep -q '^2 configs t0' "$scratch/requests"
wait_text 'STALE: the brokers lag behind'
ok 'a broker that is behind does not bring back the older config' screen_has 'retention.ms 7200000'
done_testing
