#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"

names=(one two three four)
for name in "${names[@]}"; do
    cluster_with "$name" '{login: {password: "right"}, link: {delay: 0.05}}' "$(password_file shared.properties ops wrong)"
done
cluster_with own '{login: {password: "right"}}' "$(password_file own.properties ops right)"
refusals() { cat "$scratch"/*/requests | grep -c ' refused-password'; }
forget_refusals() { truncate -s 0 "$scratch"/*/requests; }
count_rows() { screen | grep -cE "^. [a-z]+ +$1"; }
has_rows() { [ "$(count_rows "$2")" = "$1" ]; }

several --all-clusters >"$scratch/answer.log" 2>&1
is 'status tries a wrong password on one cluster' "$(refusals)" 1
is '... and says so for the others' "$(grep -cE '^[a-z]+ +unknown .*not tried, because the same login' "$scratch/answer.log")" 3
ok '... and another password of that user is tried' warns '^own +ok'

forget_refusals
list_start 200x30
ok 'the list names the refusal' poll has_rows 1 'UNKNOWN .*refused the login'
ok '... and holds the other clusters back' poll has_rows 3 'UNKNOWN .*not tried'
is '... after one attempt' "$(refusals)" 1
watchers | xargs kill -KILL
poll has_rows 5 'UNKNOWN .*signal 9'
wait_row own HEALTHY
poll has_rows 4 'UNKNOWN .*(refused the login|not tried)'
is 'new watchers make no new attempt' "$(refusals)" 1
keys r
ok 'a key makes one' poll eval '[ "$(refusals)" = 2 ]'
poll has_rows 4 'UNKNOWN .*(refused the login|not tried)'
password_file shared.properties ops right >/dev/null
keys /not Enter r Escape
ok 'with the right password, the clusters that were held back follow' poll eval '[ "$(count_rows HEALTHY)" -ge 3 ]'
is '... without another refusal' "$(refusals)" 2

given_in four '{login: {password: "other"}, link: {delay: 0.5}}'
list_start 200x30
ok 'a cluster that refuses a working login costs only its own row' poll has_rows 4 HEALTHY
ok '... which names the refusal' wait_row four 'UNKNOWN .*refused the login'
done_testing
