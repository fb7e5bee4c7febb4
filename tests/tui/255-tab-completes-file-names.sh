#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Tab completes the name in each prompt that asks for a file.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
mkdir -p "$scratch/work/my plans" "$scratch/work/many" && cd "$scratch/work" || exit 1

after() { keys "${@:3}" && ok "$1" wait_message "$2"; } # CLAIM TEXT KEY...

echo '{"version":1,"partitions":[{"topic":"web.clicks","partition":0,"replicas":[3,2]}]}' >'my plans/one plan.json'
touch 'my plans/.hidden' $'odd\xffname' $'escape\e[2J' grün größer ../in-home
(cd many && seq -f 'file%g' 2000 | xargs touch)
ln -s 'my plans' link

console_start replay "$TRACES/disks.trace" --at 8
wait_text READ-ONLY
after 'w completes a folder with a blank' 'write to: my plans/' w my Tab
after '... and then its only file that is not hidden' 'my plans/one plan.json' Tab
after 'a dot finds hidden files' 'link/.hidden' C-u li Tab . Tab
after '~ is the home folder' 'to: ~/in-home' C-u '~' Tab in Tab
after 'several matches are listed' '2 files:  größer  grün' C-u g Tab
ok '... and no character is torn' message_has 'write to: gr '
after 'a large folder is counted' '2,000 files' C-u many/ Tab
ok '... and completed as far as all names agree' message_has 'many/file '
after 'a name ends before an invalid byte' 'the name is unprintable' C-u od Tab
ok '... which is not left out' message_has 'write to: odd '
after 'a control character is not typed either' 'write to: escape ' C-u es Tab
after 'a folder that is not readable is reported' "can't read the folder: Not a directory" C-u ../in-home/ Tab
after 'a name without a match stays' 'no match' C-u new Tab
keys Escape
after ':load-selection completes' ':load-selection many/' ':load-selection ma' Tab
after 'the name of a command is still completed' ':save-selection' C-u save-s Tab
after ':plan completes' ':plan my plans/one plan.json' C-u 'plan my' Tab Tab
keys Enter
ok '... and loads the file' wait_text '1 partition changes'
after 'saving a plan completes' 'save to: many/' w ma Tab
done_testing
