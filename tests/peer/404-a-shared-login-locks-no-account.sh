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
has_refusals() { [ "$(refusals)" = "$1" ]; }
forget_refusals() { truncate -s 0 "$scratch"/*/requests; }
count_rows() { screen | grep -cE "^. [a-z]+ +$1"; }
has_healthy() { [ "$(count_rows HEALTHY)" -ge "$1" ]; }
has_rows() { [ "$(count_rows "$2")" = "$1" ]; }

several --all-clusters --timeout 60s >"$scratch/answer.log" 2>&1
is 'status tries a wrong password on one cluster' "$(refusals)" 1
is '... and says so for the others' "$(grep -cE '^[a-z]+ +unknown .*not tried, because [a-z]+ refused the same login' "$scratch/answer.log")" 3
ok '... and another password of that user is tried' warns '^own +ok'

forget_refusals
list_start 200x30
ok 'the list names the refusal' poll has_rows 1 'UNKNOWN .*refused the login'
ok '... and holds the other clusters back' poll has_rows 3 'UNKNOWN .*not tried'
is '... after one attempt' "$(refusals)" 1
mapfile -t pids < <(watchers)
kill -KILL "${pids[@]}"
poll have_ended "${pids[@]}"
poll has_watchers 5
wait_row own HEALTHY
poll has_rows 4 'UNKNOWN .*(refused the login|not tried)'
is 'new watchers make no new attempt' "$(refusals)" 1
keys r
ok 'a key makes one' poll has_refusals 2
poll has_rows 4 'UNKNOWN .*(refused the login|not tried)'
password_file shared.properties ops right >/dev/null
keys /not Enter r Escape
ok 'with the right password, the clusters that were held back follow' poll has_healthy 3
is '... without another refusal' "$(refusals)" 2

given_in four '{login: {password: "other"}, brokers: {"*": {up: false}}}'
list_start 200x30
poll has_rows 4 HEALTHY
given_in four '{brokers: {"*": {up: true}}}'
ok 'one cluster refuses a login that the others accept' wait_row four 'UNKNOWN .*refused the login'
keys /one Enter r Escape
ok '... which costs only its own row' poll has_rows 4 HEALTHY

mapfile -t pids < <(watchers)
terminals_stop
poll have_ended "${pids[@]}"
for name in "${names[@]}"; do given_in "$name" '{login: {password: "other"}, link: {delay: 1.6}}'; done
forget_refusals
several --cluster one,two --timeout 50s >"$scratch/answer.log" 2>&1
is 'on a slow link, the others wait longer for the first attempt' "$(refusals)" 1
for name in "${names[@]}"; do given_in "$name" '{link: {delay: 0}}'; done

# A token server counts the failures of an OAuth client.
LD_PRELOAD='' "$top_srcdir/tests/peer/token_server.py" "$scratch/oauth" >>"$scratch/server.out" 2>&1 &
at_exit "kill $!"
poll test -s "$scratch/oauth/port"
: >"$profiles"
for name in "${names[@]}"; do profile "$name" "bootstrap-server = $(address_of "$name")" 'command-config = oauth'; done
(umask 077 && printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER \
    "sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:$(<"$scratch/oauth/port")/token" \
    'sasl.jaas.config=OAuthBearerLoginModule required clientId=ops clientSecret=wrong;' >"${profiles%/*}/oauth")
several --all-clusters --timeout 60s >"$scratch/answer.log" 2>&1
is 'a wrong secret of an OAuth client is tried once' "$(wc -l <"$scratch/oauth/requests")" 1
is '... and the other clusters say so' "$(grep -cE '^[a-z]+ +unknown .*not tried' "$scratch/answer.log")" 3
done_testing
