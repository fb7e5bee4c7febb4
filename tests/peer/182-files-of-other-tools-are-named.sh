#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops refuses the plans of other tools, and its advice leads to a plan.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

# refuses FILE TEXT [ARG...]
refuses()
{
    alone "${@:3}" --reassignment-json-file "$1" >answer.log 2>&1
    [ $? = 3 ] && tr -s ' \n' ' ' <answer.log | grep -qF -- "$2"
}
targets() { answer_of '[.items[].target_replicas]' plan --reassignment-json-file "$1"; }

for name in 01-two-headings 02-proposals; do
    { printf '\357\273\277' && sed 's/web/t0/; s/\[1,4\]/[2,1]/; s/$/\r/' \
        "$top_srcdir/tests/cases/G-$name.plan.json"; } >"${name#*-}"
done
brokers_up 1

ok 'two plans are refused, also with --use' refuses two-headings 'has 2 plans' plan --use proposed
ok '... and start no run' refuses two-headings 'line 4 under "NEW ASSIGNMENT:"' \
    reassign --operate --execute --expect-partitions 1
sed -n 4p two-headings >kept
is '... but the JSON of that line is a plan' "$(targets kept)" '0 [[2,1]]'

ok 'proposals are refused' refuses proposals 'proposals of Cruise Control' plan
advice=$(sed -z "s/.*\(jq '.*' FILE\).*/\1/" answer.log)
cp proposals FILE
bash -c "$advice" >converted
is '... and the printed command converts them' "$(targets converted)" '0 [[2,1]]'
jq .proposals proposals >FILE
is '... also without the summary' "$(bash -c "$advice")" "$(cat converted)"
done_testing
