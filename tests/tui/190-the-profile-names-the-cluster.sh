#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"
console_env+=(KAFOPS_NO_PANES=)

mkdir -p "$scratch/.config/kafops"
chmod 700 "$scratch/.config/kafops"
# profiles LINE...: the file that is found by itself.
profiles() { printf '%s\n' "$@" >"$scratch/.config/kafops/config"; chmod 600 "$scratch/.config/kafops/config"; }

profiles '[profile prod-eu]' 'cluster-id = 9lkx3AmZTqWkXrJVxXnI8g' 'operate = yes' 'tint = green' '' \
	'[profile a-cluster-with-a-long-name]' '' \
	'[profile other]' 'cluster-id = ZZZZZZZZZZZZZZZZZZZZZZ' 'tint = red'
console_start replay "$TRACES/cluster.trace" --at 13 --cluster prod-eu
wait_text READ-ONLY
ok 'the first line has the name' first_line_has -E '^ UNHEALTHY +prod-eu +1 offline +2/3 .* REPLAY 13s +READ-ONLY'
ok '... and the rest is as without a profile' golden topics-unwell-80x24
colour_of_name() { tmx capture-pane -p -e | head -1 | grep -q -- "$1"; }
ok '... in its colour' poll colour_of_name $'\e\[1m\e\[32mprod-eu\|\e\[1;32mprod-eu'
ok 'a recording is never operated on' screen_has READ-ONLY
resize 40 10
ok 'a narrow one has it still' wait_text 'prod-eu'

console_start replay "$TRACES/cluster.trace" --at 13 --cluster other
wait_text 'WRONG CLUSTER'
ok 'another cluster than the profile is for has a banner' golden profile-other-80x24
ok '... below its name' first_line_has -E ' other +1 offline +2/3'

console_start 40x10 replay "$TRACES/cluster.trace" --at 13 --cluster a-cluster-with-a-long-name
ok 'a long name is cut where there is no room' wait_text 'a-cluster…'
ok '... and the mode is not' wait_text 'READ-ONLY'

console_start NO_COLOR=1 replay "$TRACES/cluster.trace" --at 13 --cluster prod-eu
wait_text 'prod-eu'
no_colour() { poll raw_has 'kafops 0 80x24' && tmx capture-pane -pe | head -1 | grep -q $'\e\[1mprod-eu' && ! grep -q $'\e\[3[0-9]m' "$pane/raw"; }
ok 'without colours it is bold' no_colour

console_start replay "$TRACES/cluster.trace" --at 5 --cluster prod-eu --operate
keys /web.clicks Enter D && answer web.clicks
ok 'a large deletion asks for that name' screen_has "Type the cluster's name, too:"

ok 'a profile that is none is one line' says_once 'has no profile nope. It has prod-eu, a-cluster-with-a-long-name and other' 2 \
	"$KAFOPS" --cluster nope
ok 'no cluster at all tells the profiles' says_once 'Or name a profile with --cluster NAME: prod-eu, a-cluster-with-a-long-name and other' 2 "$KAFOPS"
profiles '[profile a]' 'zookeper = x'
ok 'a slip in the file says where' says_once 'config: line 2, column 1: unknown key zookeper. Did you mean zookeeper?' 2 "$KAFOPS" --cluster a
done_testing
