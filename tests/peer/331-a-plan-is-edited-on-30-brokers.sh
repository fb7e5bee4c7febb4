#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The plan's form, with the names and sizes of production.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# saved: saves the plan to a new file, and prints its partitions.
saved()
{
    local file
    file=$(mktemp -u "$scratch/XXXX.json")
    keys w C-u && answer "$file" && poll test -s "$file" && jq -c '.partitions[]' "$file"
}
rows() { screen | grep -E '^[ >] [^ ]*…[^ ]* +[0-9] '; }
# move_of_cursor: prints the source and the target in the cursor's cell.
move_of_cursor() { screen | sed -nE 's/^> .*\[([0-9]+) > ([0-9]+).*/\1 \2/p'; }

production_up
console_start KAFOPS_NO_PANES= --bootstrap-server "$address" --view overview --operate --log-dir-size 1TB
wait_text '1 deletion waiting'

keys 7 Space /replication Enter Enter && wait_text 'Type the number of replicas' && keys g 3
ok 'a digit answers the request for a number' screen_has -E '> Replicas +\[3 '
keys Escape 7 g Space /drain Enter Enter && wait_text 'FULLEST DISK'
ok 'a form says that more follows' screen_has 'more below'
keys PgDn
ok 'the headings of the brokers stay' screen_has -E 'BROKER +RACK'
keys /b-27.commerce Enter
ok 'a broker is found by its host' eval "screen_has '1 found' && screen_has -E '^ +1027 '"
keys Escape '/1021 1024 1027' Enter Space
ok 'one key checks all that were found' wait_text 'partitions change'
keys Escape && go_down_to Topics && typed all
ok 'a field takes the word that it offers' wait_text '1,999 topics'
keys Down && pasted payments-settlement-ledger-prod-v9-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog
ok 'a mistyped long name in Except is reported in sight' screen_has 'No topic matches'
keys C-u && pasted "$(alone topics --json | jq -r '.items[].topic' | grep -v fraud-detection | head -n 1000)"
ok 'Except takes 1,000 names' wait_text '1,000 topics'
keys Down && typed 1012:nvme-d2,1012:nvme-d3
keys Enter && wait_text '[Plan]'
is 'each row of a drain shows its source and its target' "$(rows | grep -cE '102[147] > 10[0-9]{2} nvme-d')" "$(rows | wc -l)"
ok '... in at least 10 rows' test "$(rows | wc -l)" -ge 10
plan=$(saved)
is 'the plan drains three brokers' "$(jq -r '.from - .replicas | .[]' <<<"$plan" | sort -u | xargs)" '1021 1024 1027'
is '... and avoids the named log dirs' \
    "$(jq -r '.log_dirs[.replicas | index(1012) // empty]' <<<"$plan" | grep -oE 'd[0-9]+/' | sort -u | xargs)" 'd1/ d10/ d11/ d12/'

keys /1012 Enter
is 'the filter finds the rows of a broker' "$(rows | grep -c 1012)" "$(rows | wc -l)"
ok '... and there are some' test "$(rows | wc -l)" -gt 0
keys Escape

# Enter opens the candidates, and the next Enter or Esc closes them.
RANDOM=${SEED:-1}
harmless=(Up Down Down Left Right Right m 'Enter Enter' 'Enter Enter' 'Enter Escape' 'Enter Down Escape')
for round in 1 2 3; do
    for _ in {1..25}; do
        # shellcheck disable=SC2086  # several keys
        keys ${harmless[RANDOM % ${#harmless[@]}]}
    done
    is "round $round: Enter and the arrows change no plan" "$(saved)" "$plan"
done

screen_has ' REPLICAS' || keys m
keys g Left Left
for _ in 1 2; do [ -n "$(move_of_cursor)" ] || keys Right; done
read -r source target <<<"$(move_of_cursor)"
keys Enter
ok 'the candidates open on the present choice' screen_has -E "^> $target .*chosen"
keys Down
other=$(screen | sed -nE 's/^> (10[0-9]{2}) .*/\1/p')
keys Enter
is 'another candidate becomes the target' "$(move_of_cursor)" "$source $other"
is '... and only that changes in the file' "$(diff <(echo "$plan") <(saved) | sed -n 's/^> //p' | jq -c '.replicas - .from')" "[$other]"
keys m
ok '... as in the matrix' screen_has -E "$other 1c"
keys m u
is 'undo restores the plan' "$(saved)" "$plan"

keys 2 /ledger-prod-v1 Enter g Enter && wait_text ' PART '
keys R && wait_text '[Plan]' && keys Enter 1029 Enter
ok 'R on a partition leads to its row' screen_has '[1020 > 1029'
keys c
ok '... and Start is four keys and a broker id away' eval "screen_has '[Start]' && screen_has '1 partition changes'"
ok 'a finding names the field, not the option' eval "wait_text 'check the box' && screen_lacks --additional"

keys Escape Enter 1011
given '{brokers: {"1011": {up: false}}}'
ok 'a candidate that dies is marked or dropped' wait_text -E '^> 1011 .*down|No other broker matches'
keys Enter Escape
is "... and can't be chosen" "$(move_of_cursor)" '1020 1029'
done_testing
