#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The deletion of one topic with a long name, and groups with wide characters.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

store() { echo "payments-settlement-ledger-prod-$1-KSTREAM-AGGREGATE-STATE-STORE-000000000$2-changelog"; }
ask() { keys 2 2 "/$1" Enter D && wait_text 'to delete it' && wait_appraised; }

brokers_up "$(store v1 3),$(store v1 7),$(store v2 3),$(store v2 7)"
state kraft groups
wide=$(printf '注文%.0s' {1..20})
given "{groups: {\"$wide-1-$wide\": {}, \"$wide-2-$wide\": {}}}"
printf '[profile k]\nmany-percent = 100\n' >"$scratch/config"
console_start --bootstrap-server "$address" --config "$scratch/config" --cluster k --operate
wait_text ' live ' && wait_text '5 topics'

ask v1.*3
ok 'a long name has its parts marked' grep -qF 'ledger-prod-[v1]-' <<<"$(screen | tr -d ' \n')"
ok '... and the question has them' screen_has 'Type v1-3-changelog to delete it'
answer v2-3-changelog
ok "the part of another topic doesn't confirm" screen_has "isn't v1-3-changelog"
keys C-u && answer v1-3-changelog
ok 'its own part does' wait_text -E '3-changelog +done '
ask v2.*7 && answer "$(store v2 7)"
poll has_requests delete 2
is '... and so does the whole name' "$(alone topics --json | jq -r '.items[].topic' | grep ^pay | xargs)" "$(store v1 7) $(store v2 3)"

ask v2.*3
given "{topics: {\"$(store v3 3)\": {partitions: {\"0\": {replicas: [1]}}}}}"
ok 'the question follows a new topic with a similar name' wait_text 'Type v2-changelog to delete it'
keys Escape

keys 0 && keys /注 Enter && wait_text -E '2 of [0-9]+ groups'
is 'groups with wide characters show their difference' "$(screen | sed -nE 's/^. [^ ]*…[^0-9 ]*([12])[^ ]* .*/\1/p' | sort | xargs)" '1 2'
done_testing
