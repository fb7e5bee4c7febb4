#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

isolated "$KAFOPS" </dev/null >"$scratch/answer.log" 2>&1
is 'without a terminal, plain kafops is wrong usage' $? 2
ok '... and names the options' grep -q 'which cluster? Write: kafops --zookeeper' "$scratch/answer.log"

console_start KAFOPS_VIEW= KAFOPS_NO_PANES=
ok 'without a profile, it shows how to connect' wait_text 'kafops --bootstrap-server kafka1:9092'
mkdir -p "$scratch/.config/kafops"
screen | sed -n '/\[profile/,+2s/^ *//p' >"$scratch/shown"
: >"$scratch/client.properties"
is '... and a profile that kafops accepts' \
    "$(isolated "$KAFOPS" info --config "$scratch/shown" --cluster prod --timeout 100ms --json 2>/dev/null |
        jq -r '.items[] | select(.name == "command-config").value')" "$scratch/client.properties"
send d
ok 'a key starts the demo' wait_text 'A recording: two brokers'
send :clusters Enter
ok 'the demo has a list of clusters' wait_text -E '^> shop +UNHEALTHY .* is down'
ok '... whose recordings differ' wait_text -E '^  [a-z]+ +HEALTHY '
send Enter
ok '... and Enter opens one' wait_text -E '^ UNHEALTHY +shop .*REPLAY'
send q
wait_text -E 'CLUSTER +STATE'
keys q
ok 'q ends it' ended_with 0
ok '... with the next step' stderr_has 'Next, try your own cluster'
done_testing
