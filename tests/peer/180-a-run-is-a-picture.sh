#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The progress line of kafops reassign, and the keys of a run's page. The run is paused, so it stays.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 2
folder=$XDG_STATE_HOME/kafops/runs/scripted
mkdir -p "$folder"
jq -n --argjson now "$(now_ms)" '{version: 4, id: "swap", ended_at: 0, cluster_id: "scripted",
    started_at: $now, mode: "paused", throttle: 10485760, log_dir_sizes: [], rates: [], lists: [], notes: [],
    partitions: [{topic: "t0", partition: 0, replicas: [2, 1], from: [1, 2], state: "done"},
        {topic: "t1", partition: 0, replicas: [1, 2], from: [1], bytes: 1000, state: "waiting"}]}' >"$folder/swap.json"
resume="\$KAFOPS reassign --bootstrap-server $address --operate --execute --resume swap --same-topics"

count() { screen | grep -cE -- "$1"; }
has_bars() { [ "$(count '\[[#-]+\]')" = "$1" ]; }
order() { alone reassign --operate --execute --control swap "$@" >/dev/null 2>&1; }

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
shell_start
send "clear; $resume" Enter
ok 'a terminal gets a line with a bar' wait_text -E '^\[-+\] +0%  paused  1 of 2 done  end unknown'
order --throttle 10MiB
wait_text 'The throttle is now'
ok 'a message goes above the bar' poll eval 'screen | grep . | tail -n 1 | grep -q "^\["'
ok '... and leaves no copy of it' has_bars 1
tmx resize-window -x 20 -y 60
ok 'a narrow terminal gets a short line' wait_text -E '^\[-{4}\] +0%  paused$'
ok '... without the rest of the long one' eval 'has_bars 1 && ! screen_has "end unk"'
tmx resize-window -x 80 -y 60
send C-c
wait_text 'To resume'
ok 'Ctrl-C removes the bar' has_bars 0
ok '... and its own echo' screen_has -E '^kafops: .*Interrupted'

send "clear; TERM=dumb $resume" Enter
ok 'a dumb terminal gets lines' wait_text -E '^kafops: [0-9:]+ 1 of 2 done; '
ok '... and no bar' has_bars 0

console_also --operate --bootstrap-server "$address"
wait_text t1
keys 7
ok '7 opens the run that another process drives' wait_text -E 'PAUSED +swap: 1 of 2 done'
ok '... where text and key hint say resume' eval "screen_has 'Press c to resume' && screen_has 'c resume'"
keys +
ok '+ proposes a quarter more' wait_text 'throttle: 12.5MiB/s'
keys +
ok '... and again' wait_text 'throttle: 15.62MiB/s'
keys -
ok '... and - steps down from there' wait_text -E 'throttle: 11.7[12]MiB/s'
keys Escape && keys -
ok '- proposes a quarter less' wait_text 'throttle: 7.5MiB/s'
is '... and sends nothing' "$(jq .throttle "$folder/swap.json")" 10485760
keys Enter
ok '... before Enter' wait_text 'THROTTLE 7.5 MiB/s'
keys y
poll raw_has ']52;c;'
copied=$(grep -ao ']52;c;[A-Za-z0-9+/=]*' "$pane/raw" | cut -c 7- | base64 -d)
is 'y copies ten lines' "$(wc -l <<<"$copied")" 10
is '... with which the report begins' "$(head -n 8 <<<"$copied")" "$(alone reassign --report swap | head -n 8)"
keys 7
ok '7 leads from the run to the goals' wait_text '[Goal]'
keys 2 7
ok '... and from another view to the run again' wait_text PAUSED
console_select 0
send C-c
wait_text 'To resume'

jq '.id = "sent" | .partitions[1] += {replicas: [3], state: "copying"}' "$folder/swap.json" >"$folder/sent.json"
state forbid-reassignments
is 'a partition counts as moving while the list of moves is unknown' \
    "$(alone reassign --report sent | sed -n 's/^Result  *//p')" '2 partitions: 1 done, 1 moving.'
done_testing
