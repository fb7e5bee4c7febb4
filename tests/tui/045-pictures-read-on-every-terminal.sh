#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Bars, strips and rules with and without Unicode, in exports, and in scripts/screenshot.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

show_dirs() { console_start 160x50 KAFOPS_NO_PANES= "$@" replay "$TRACES/disks.trace" --at 23 --view dirs; }

show_dirs LANG=C
ok 'without UTF-8, a bar is text' screen_has '[#########-]'
keys 2
ok '... and so is the strip' screen_has -E '__consumer_offsets .* \.\.x\.\.( |$)'
ok '... and no sign of ours is escaped' screen_lacks '\u{'

show_dirs TERM=linux
ok 'the Linux console has bars of squares' screen_has '■■■■'
ok '... because it lacks thick lines' screen_lacks -E '━|╸'

show_dirs TERM=xterm-256color
ok 'other terminals have lines, which leave a gap between rows' screen_has '━╸─'
keys 2
ok '... and squares in the strip' screen_has '■■x■■'
keys :
answer "write $scratch/topics.tsv"
is 'an export has no strip' "$(head -n 1 "$scratch/topics.tsv" | grep -o 'changed.*' | xargs)" 'changed newest groups'
ok 'an offline topic has no live replica in its worst ISR' grep -qP '^__consumer_offsets\t.*\t0/3\t' "$scratch/topics.tsv"

screenshot() { python3 "$top_srcdir/scripts/screenshot" "$@"; }
tmx capture-pane -p -e -N | screenshot >"$scratch/screen.svg"
ok 'a screenshot is XML' python3 -c 'import sys, xml.dom.minidom as x; x.parse(sys.argv[1])' "$scratch/screen.svg"
ok "... with the badge's colour" grep -q 'width="99" height="19" fill="#d70000"' "$scratch/screen.svg"
ok '... and blocks that touch are one rectangle' grep -q 'width="27" height="19"' <(screenshot --light <<<'███')

console_start 400x30 replay "$TRACES/incident-kraft.trace" --at 5
ok 'a KRaft cluster has topic ids' screen_has 'TOPIC ID'
ok "... and no columns for ZooKeeper's times" screen_lacks -E ' (AGE|CHANGED)\b'

# A name is shortened in its middle, and a sentence ends in " …".
is 'no golden screen has a cut word' \
    "$(grep -rE "(^| |\()[A-Za-z][A-Za-z'-]*…( |$)" "$top_srcdir/tests/tui/golden")" ''
done_testing
