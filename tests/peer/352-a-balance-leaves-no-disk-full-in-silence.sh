#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Five brokers store 960 GB each. Their disks differ.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

shows() { grep -qE -- "$1" shown.log; }
lacks() { [ -s shown.log ] && ! shows "$1"; }
plan() { alone plan "$@" 2>&1 | tr -s ' \n' ' ' >shown.log; }
# fills ARG...: how full the plan leaves each log dir of broker 1, in percent.
fills()
{
    answer_of '[.forecast.brokers[] | select(.broker == 1).log_dirs[] | .final_bytes * 100 / .total_bytes | floor]' plan "$@"
}

brokers_with '{
    kraft: true,
    apis: {dirs: [0, 4]},
    brokers: ([range(1; 6) | {"\(.)": {volume_bytes: 4000000000000}}] | add),
    topics: {t: {partitions: ([range(240) | {"\(.)": {
        replicas: [. % 5 + 1, (. + 1 + (. / 5 | floor) % 4) % 5 + 1], size: 10000000000
    }}] | add)}}
}'
given '{brokers: {"1": {volume_bytes: 1250000000000}}}'
plan --rebalance
ok 'a small disk below the limit needs no change' shows 'Nothing to do.* 0 warnings'

given '{brokers: {"1": {volume_bytes: 1000000000000}}}'
is 'a balance takes a small disk from 96 % to the limit' "$(fills --rebalance)" '0 [85]'
is '... which --max-fill sets' "$(fills --rebalance --max-fill 70)" '0 [69]'
plan --rebalance
ok '... and says why its share is smaller' shows 'share of broker 1 stops at .* its disks are smaller'
ok '... without a warning of that disk' lacks 'is [0-9]+ % full'
plan --rebalance --max-bytes 30GB
ok 'a balance that is cut short warns' shows 'WARNING After the plan, log dir /d of broker 1 is 93 % full'
plan --rebalance --exclude-brokers 1
ok 'an excluded broker gets the warning too' shows 'broker 1 is 96 % full'
ok '... and the goal is not called met' lacks 'Result|Nothing to do'
read -ra advice < <(grep -oE -- '--free [^ ]+B' shown.log)
is '... and the advice ends at the limit' "$(fills "${advice[@]}")" '0 [84]'

given '{brokers: {"1": {volume_bytes: 4000000000000, other_bytes: 2600000000000}}}'
is 'other files on one of equal disks count too' "$(fills --rebalance)" '0 [85]'

given '{brokers: {"*": {volume_bytes: 1000000000000, other_bytes: 0}}}'
plan --rebalance
ok 'if all disks are full, the advice is more capacity' shows '96 % full.* Add capacity'

given '{
    brokers: {"*": {volume_bytes: 2000000000000}, "1": {volume_bytes: 980000000000, log_dirs: {"/d": "share", "/e": "share"}}},
    topics: {t: {partitions: {"*": {logs: {"1": {dir: "/d"}}}}}}
}'
plan --rebalance
ok 'a full log dir next to an empty one names the goal that helps' shows '/d of broker 1 is 97 % full.* plan --balance-dirs 1\.'
ok '... and the goal is not called met' lacks 'Result|Nothing to do'
is '... and that goal helps' "$(fills --balance-dirs 1)" '0 [51,46]'

console_start --bootstrap-server "$address"
wait_text '4.4 TiB' && keys 7 Space Enter
ok "the console's form has the warning" wait_text '/d of broker 1 is 97 % full'
keys Enter
ok '... and its check names the goal' wait_text 'Balance log dirs'
terminals_stop

given '{topics: {t: {partitions: ([range(1; 40; 5) | {"\(.)": {replicas: ([2, (2 + (. / 5 | floor) % 4) % 5 + 1] | reverse)}}] | add)}}}'
plan --rebalance
ok 'a plan that evens out the leaders, and leaves the full log dir, is not called even' lacks 'Result'
given '{brokers: {"1": {volume_bytes: 2000000000000}}}'
plan --rebalance
ok '... but with room on that disk it is' shows 'Result even in bytes.* 0 warnings|0 warnings.*Result even in bytes'
done_testing
