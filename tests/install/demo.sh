#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# scripts/demo, as a new user runs it: builds the program, starts a real cluster,
# and prints the main screens or opens the console. Takes a few minutes.
# With the argument `console`, it only opens the console, and follows the tutorial there.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tutorial.sh
. "$(dirname "$0")/tutorial.sh"

# printed NAME SIZE PATTERN...: the output has that screen in that size, with a
# line for each PATTERN.
printed()
{
    local title="$1, ${2% *} x ${2#* }" pattern
    shift 2
    awk -v title="$title" '
        / x [0-9]+$/ && /^[a-z]+, [0-9]+/ { is_in = $0 == title; next }
        is_in' "$scratch/screens" >"$scratch/screen"
    for pattern; do
        grep -Eq -- "$pattern" "$scratch/screen" && continue
        diag "no line of \"$title\" matches: $pattern"
        diag <"$scratch/screen"
        return 1
    done
}

# check_demo [OPTION]
check_demo()
{
    local status size
    DEMO_MARK=$scratch "$top_srcdir/scripts/demo" --shot "$@" >"$scratch/screens" 2>"$scratch/demo.log"
    status=$?
    is "scripts/demo --shot${1:+ $1} exits with status 0" "$status" 0 || diag <"$scratch/demo.log"
    for size in '80 24' '160 50'; do
        ok "the overview of a cluster with 5 brokers is printed, ${size/ / x }" \
            printed overview "$size" '^ HEALTHY .* 5/5 .*OPERATE' 'Offline +0( |$)'
        ok "the list of topics is printed, ${size/ / x }" printed topics "$size" 'TOPIC .*STATE' 'audit\.access .* ok '
        ok "a topic with its partitions is printed, ${size/ / x }" printed topic "$size" 'orders\.events' ' 11 +[1-3]\*? '
        ok "the list of brokers is printed, ${size/ / x }" \
            printed brokers "$size" ' '{1..5}' +127\.0\.0\.1:[0-9]+ +up '
        ok "the groups are printed, ${size/ / x }" printed groups "$size" 'GROUP +STATE' 'orders-indexer +stuck'
        ok "the help is printed, ${size/ / x }" printed help "$size" 'KEY +MEANS' 'Enter +open'
        ok "a log-dir move is printed, ${size/ / x }" printed moves "$size" 'audit\.archive .*copying'
        [ "${1:-}" != --kraft ] || continue
        ok "a blocked deletion is printed, ${size/ / x }" printed blocked "$size" 'legacy\.clicks +waiting'
        ok "... its retry" printed retried "$size" 'broker 4 registered'
        ok "... and its end" printed deleted "$size" 'legacy\.clicks +done'
    done
    is 'all screens are live' "$(grep -c '^ [A-Z]* .* live ' "$scratch/screens")" \
        "$(grep -cE '^[a-z]+, [0-9]+ x' "$scratch/screens")"
    # Whatever the demo started has our mark in its environment.
    is 'the cluster of the demo is stopped' "$(grep -las -- "DEMO_MARK=$scratch" /proc/[0-9]*/environ)" ''
}

# The user's variables name files that don't exist, so a console that reads them fails.
check_console()
{
    local state=$scratch/user-state cache=${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}
    WAIT=400 terminal_run 120x35 TERM=tmux-256color KAFOPS_NO_PANES= KAFOPS_VIEW= \
        KAFOPS_CLUSTER=missing KAFOPS_COMMAND_CONFIG=missing \
        DEMO_MARK="$scratch" XDG_STATE_HOME="$state" KAFOPS_CACHE="$cache" "$top_srcdir/scripts/demo"
    ok 'scripts/demo opens the console without a question, with --operate' wait_text OPERATE
    ok 'a replica moves to another log dir' wait_text -E 'log dir +broker 1'
    ok 'a group is stuck' wait_text 'orders-indexer is stuck'
    keys 4
    WAIT=150 ok 'the deletion finishes by itself' wait_text -E 'legacy\.clicks +done'
    ok '... in its third try' screen_has -E ' 3 +[0-9:]+ +broker 5 registered'
    ok 'the cluster is healthy' wait_text -E '^ HEALTHY'
    keys 1
    follow_tutorial KAFOPS_CACHE="$cache"
    ok "the README's deletion works in another terminal" isolated bash -c \
        ". '$top_srcdir/build/demo/demo.env' && $(grep ' kafops delete ' "$top_srcdir/README.md") >&2"
    keys 1 q
    ok 'q ends the demo' ended_with 0
    is '... and its cluster' "$(pgrep -f 'java .*kafops-demo' | sed 's,.*,/proc/&/environ,' |
        xargs -r grep -las -- "DEMO_MARK=$scratch")" ''
    ok "the user's journal is untouched" test ! -e "$state"
}

# One after the other, because all build in the same folder.
if [ "${1:-}" != console ]; then
    check_demo
    check_demo --kraft
fi
check_console
done_testing
