#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# in-terminal.sh PANE COMMAND...: runs in a test's terminal and records in the folder PANE how
# COMMAND ended. tmux itself sometimes loses an exit status.

pane=$1
shift
trap : INT QUIT
[ -z "${IGNORE_HUP:-}" ] || trap '' HUP
stty -g >"$pane/stty.before"
echo 'before the console'
TIMEFORMAT='%U %S'
# shellcheck disable=SC2016  # expanded by the inner shell
{ time bash -c 'echo $$ >"$0/pid"; exec "$@"' "$pane" "$@" 2>"$pane/stderr"; } 2>"$pane/cpu"
status=$?
stty -g >"$pane/stty.after" 2>/dev/null
cat "$pane/stderr"
echo 'after the console'
echo "$status" >"$pane/status"
while read -r _; do :; done
