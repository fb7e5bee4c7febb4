#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The plan view on a trace: its screens, its files and its drafts.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit 1

console() { # AT [NAME=VALUE]
	console_start "${@:2}" replay "$TRACES/disks.trace" --at "$1"
	wait_text READ-ONLY
}
after() { keys "${@:3}" && ok "$1" wait_text "$2"; } # CLAIM TEXT KEY...
cells() { screen | sed -nE 's/^[>*] web.clicks .*iB +//p' | sed 's/warning.*//' | tr -d '[]' | xargs; }
row_after() { keys "${@:3}" && is "$1" "$(cells)" "$2"; } # CLAIM CELLS KEY...
look() { # NAME KEY...
	keys "${@:2}"
	ok "$1 at 80x24" golden "plan-$1-80x24"
	resize 160 50
	ok "$1 at 160x50" golden "plan-$1-160x50"
	resize 80 24
}
plan_of() { echo "{\"version\":1,\"partitions\":[{\"topic\":\"web.clicks\",\"partition\":0,$1}]}"; }
drafts() { find "$scratch/.local/state/kafops/drafts" -name "$1.*.draft"; }

console 8
keys /web. Enter A
wait_text '2 topics selected'
look goals R
choose_goal drain
look result Down Down Space
look form Enter m
after 'the colon and Enter open the menu' 'find an action' : Enter
ok '... which names the partition' screen_has -E 'Actions for web[.a-z]+-[0-9]'
keys Escape
look candidates Enter Down
keys Escape
look edit e C-u 3,3
after 'Esc takes the edit back' '0 errors' Escape
look dirs :edit-dirs Enter C-u 3 Tab
look matrix 2 Enter m
keys m
look start c 50MiB/s Enter
after 'saving warns that the plan names log dirs' 'names log dirs.' Enter
after 'step 4 says how to avoid unsafe log dirs' 'then A and D' Enter
ok '... and shows no command until then' screen_lacks --execute
look run q q A D U c Enter Enter Enter yes Enter
keys 5 && wait_gone 'Start all moves'
after '7 returns from the moves' 'Start all moves' 7
after 'a file is not overwritten silently' 'drain-1.json exists' w Enter
after '... and stays after no' 'is unchanged' no Enter
ok 'the file has the throttle' grep -q '"throttle":52428800' drain-1.json
ok 'a saved plan leaves no draft' test -z "$(drafts drain-1)"
after 'r edits the selection' '8 errors' q q A r 2=3 Enter
after '... as one step' '0 errors' u
after 'f copies down' '1 partition changed' u U ':sort topic' Enter g Down f
after 'Enter on a finding goes to its row' '[Plan]' G e C-u 9,2 Enter g c Enter
ok '... which is under the cursor' wait_cursor web.sessions

console 8
exec {lock}<"$(drafts drain-1)"
flock "$lock"
after 'the draft of another console stays there' 'it is open in another console' 7 d Enter
exec {lock}<&-
after 'a draft survives a hang-up' '1 error' Enter
after '... with its throttle' '[50 MiB/s' c
after 'a new plan keeps the earlier plan' 'drain-1 is now under Drafts' q q /hand Enter Enter Enter
resize 44 24
ok 'a matrix shows the brokers that fit' screen_has '1 more'
keys m
resize 80 24
truncate -s -9 "$(drafts drain-1)"
after 'a draft without its end is reported' 'Later edits are missing' q d Enter

plan_of '"replicas":[3,2],"from":[7,8]' >old.json
after 'n compares with now' '1 reassigned' ':plan old.json' Enter n
after 'N accepts the present replicas' '0 errors' N
plan_of '"replicas":[1,2,3]' | sed 's/^{/{"throttle":3145728,/' >slow.json
after 'a loaded plan has its saved throttle' '3.0 MiB/s' ':plan slow.json' Enter c
after 'a missing file is reported' "can't read none.json" ':plan none.json' Enter
pasted "$(printf '%s\n%s\n%5000s\n%s\n%s\n' 'Current partition replica assignment' \
	"$(plan_of '"replicas":[1]')" '' 'Proposed partition reassignment configuration' \
	"$(plan_of '"replicas":[3,2,1]')")"
ok 'pasted output of --generate asks for one of its plans' wait_text 'proposed or current'
after '... and loads it' '3       2 [+1]' proposed Enter
echo '{"version":1,"topics":[{"topic":"audit.log"}]}' >topics.json
after 'a topics file limits the goals' 'only audit.log' ':plan topics.json' Enter
cp "$top_srcdir"/tests/cases/G-02* proposals.json
console 8
after 'proposals of Cruise Control are named' 'proposals of Cruise Control' ':plan proposals.json' Enter
console 8
keys 7
pasted "$(cat "$top_srcdir"/tests/cases/G-01*)"
ok 'two pasted plans under other headings are refused' wait_text 'The text has 2 plans'

folder=$(dirname "$(drafts drain-1 | head -n 1)")
echo 'kafops-draft 7' | tee "$folder/later.1.draft" >"$folder/later.2.spare"
echo 'kafops-draft 1' >"$folder/killed.3.spare"
console 8
after 'a draft of a later format is not opened' 'open the draft: a later version' 7 d Enter
after '... or discarded' 'discard the draft: a later version' D yes Enter
ok '... or changed' test "$(cat "$folder"/later.*)" = $'kafops-draft 7\nkafops-draft 7'
ok 'the spare file of a killed console is deleted' test ! -e "$folder/killed.3.spare"

plan_of '"replicas":[3,2]},{"topic":"web.clicks","partition":1,"replicas":["1"]' >bad.json
console 8
after 'a file with faults is not proposed for saving' 'to: bad-edited.json' ':plan bad.json' Enter w
after 'saving asks before it leaves out an error' 'Save it anyway?' bad.json Enter
after '... and then overwrites no file' 'needs a new file' yes Enter
ok '... so the bad entry stays' grep -qF '["1"]' bad.json
after '... but writes a new file' 'Saved an incomplete plan' w Enter yes Enter

console 8
after 'R without a topic plans nothing' 'No row to reassign' /nothing Enter R
console 8
after 'a goal that fails says why' 'The topic needs 2 brokers' G R Down Down Space
after '... and stays on its page' '[Goal]' Enter
console 8
keys 6 R Down Right Right Down Down Space
ok 'a log dir shows its size after the plan' wait_text -E 'd2/kafka +[0-9.]+T -> +0'
after 'a log dir is chosen by its box' 'free-3-d2' Enter
after 'a time is offered only if it works' '(50MiB/s), or none' c
is '... and the missing throttle is no finding' "$(screen | grep -cE 'no throttle|without a throttle')" 0
ok 'a text field offers the actions by name, and no letter key' \
	test "$(screen | tail -n 1 | grep -oE ' [[:alpha:]] |:actions')" = :actions
after 'Enter does not pass the empty throttle' 'needs a valid value first' Enter
pasted "$(plan_of '"replicas":[1]')"
ok 'a plan is not pasted into the throttle' screen_has 'Not pasted'
after 'the time follows the typed rate' ' Time ' 50MB
console 8
row_after 'a first digit replaces the text' '3 2 > 1' ':plan old.json' Enter m N e 3,1 Enter
row_after 'a first comma extends it' '3 +1 2' e ,2 Enter
rm -r "$folder"
keys e
pasted $'2\n1\n3\n'
row_after 'pasted lines are separate brokers' '2 +1 3' Enter
row_after 'D sets the log dirs to any' '2 +1 3' :edit-dirs Enter 1:d2 Enter A D
row_after '... until u' '2 +1 d2 3' u
ok 'a removed draft is recreated' test -n "$(drafts old)"
after 'a folder is not offered for overwriting' 'is a folder' w . Enter
keys Escape c 12x Escape e 3,
resize 100 30
rm -rf "$folder"
console 8
after 'a resize and a hang-up keep half-typed replicas' ': 3,1' 7 d Enter 1
row_after '... which is no edit, and the recreated draft has all edits' '2 +1 d2 3' Escape
after '... and a half-typed throttle' '[12x ' c
after ':edit-dirs proposes the present log dirs' '1:d2 3:d1' Escape :edit-dirs Enter ' 3:d1'

console 3 XDG_STATE_HOME="$scratch/old.json"
after 'a goal waits for the sizes' 'Waiting for sizes from broker' 6 R Enter
after '... unless Enter says to plan now' 'to copy' Enter
console 8 XDG_STATE_HOME="$scratch/old.json"
after 'R on a partition leads to its row' '> __consumer_offsets    1' Enter Down R
after 'a draft that is not written is reported' "Can't keep a draft" m e C-u 1 Enter
after '... and quitting warns' 'has no draft' :quit Enter
keys Down
wait_gone 'has no draft'
after '... again after another action' 'has no draft' :quit Enter
keys C-c
poll console_has_ended
ok 'Ctrl-C prints such a plan' stderr_has '"replicas":[1]'
done_testing
