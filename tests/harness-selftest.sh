#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Shows that tests/run and the shell library fail a test that proves nothing.
# shellcheck disable=SC2016  # the lines are for the inner test

# shellcheck source=lib/harness.sh
. "$(dirname "$0")/lib/harness.sh"

mkdir "$scratch/tests"
cp "$top_srcdir/tests/run" "$scratch/tests"
ln -s "$top_srcdir/tests/lib" "$scratch/tests/lib"
console="console_start replay '$top_srcdir/tests/tui/traces/cluster.trace' --at 13"

# run_lines LINE...: runs a test that consists of these lines, with the time limit $LIMIT.
run_lines()
{
    echo "suite ${LIMIT:-100} inner.sh" >"$scratch/tests/suites"
    printf '%s\n' '. "$top_srcdir/tests/lib/harness.sh"' "$@" >"$scratch/tests/inner.sh"
    "$scratch/tests/run" --build "$top_builddir" --logs "$scratch/logs" suite >"$scratch/out" 2>&1
}

passes() { run_lines "$@" || { diag <"$scratch/out"; return 1; }; }

# fails_with TEXT LINE...
fails_with()
{
    ! run_lines "${@:2}" && grep -qF -- "$1" "$scratch/out" && grep -qx '[0-9]* passed, 1 failed' "$scratch/out" && return
    diag <"$scratch/out"
    return 1
}

ok 'a test whose checks hold passes' passes 'ok one true' 'is two a a' done_testing
is '... and the last line counts its checks' "$(tail -n 1 "$scratch/out")" '2 passed, 0 failed'
KAFOPS=/bin/true ok 'KAFOPS names the program to test' passes 'is one "$KAFOPS" /bin/true' done_testing
ok 'a failed check fails the test' fails_with 'failed: one' 'ok one false' 'ok two true' done_testing
ok 'a test that ends early fails' fails_with 'ended before done_testing' 'ok one true' 'exit 0'
ok 'a test without a check fails' fails_with 'no check ran' done_testing
ok 'a claim without a command fails' fails_with 'the claim has no command' 'ok one' done_testing
ok 'a wait that times out fails the test, also in a subshell' \
    fails_with 'timed out after 0 s: false' 'ok one true' ': "$(WAIT=0 poll false)"' done_testing
ok 'a misspelt command fails the test, also if its failure is expected' \
    fails_with 'command not found: flase' "ok one eval '! flase'" done_testing
ok 'no output is no proof if the command has failed' \
    fails_with 'no output, but exit status 1: false' 'is one "$(isolated false | cat)" ""' done_testing
ok '... unless that status is expected, or belongs to an earlier check' passes \
    'is one "$(MAY_EXIT=1 isolated false)" ""' 'is two "$(isolated false; echo $?)" 1' 'is three "" ""' done_testing
ok 'a command that crashes fails the test, even if no check notices it' \
    fails_with 'a command crashed with status 139' 'isolated sh -c "kill -SEGV \$\$"' 'ok one true' done_testing
LIMIT=1 ok 'a test over its time limit fails' fails_with 'over the time limit of 1 s' 'ok one true' 'poll false'
ok 'a wait that uses more than half of its limit is logged' \
    passes 'late() { SECONDS=$((SECONDS + 40)); }' 'WAIT=60 ok one poll late' done_testing
ok '... and shown' grep -q 'slow wait: 4[0-9] of 60 s for: late' "$scratch/out"

# ignored LINE...: prints the statements of this script whose result is ignored.
ignored()
{
    printf '%s\n' "$@" >"$scratch/sample.sh"
    "$top_srcdir/tests/unchecked.py" "$top_srcdir"/tests/lib/{harness,terminal}.sh "$scratch/sample.sh" |
        sed 's/^[^ ]* //; s/;$//' | paste -sd,
}

is 'a condition outside of a check is found' \
    "$(ignored 'screen_has a' 'keys q && test -s b' '! keys c' 'cat d | grep -Eq e' 'WAIT=1 says_once f' done_testing)" \
    'screen_has a,keys q && test -s b,! keys c,cat d | grep -Eq e,WAIT=1 says_once f'
is '... also in a function, a loop or a branch' \
    "$(ignored 'both() { test a; test b; }' 'for i in 1; do both; done' 'if true; then test c; fi' done_testing)" \
    'test a,both,test c'
is '... and so is a check whose command goes on outside of it' \
    "$(ignored 'ok one cat a | grep b' 'ok two true && test c' done_testing)" 'ok one cat a | grep b,ok two true && test c'
is 'a condition whose result is used is not reported' "$(ignored 'either() { if true; then test a; else test b; fi; }' \
    'ok one either' 'either || true' 'test c && keys q' 'test d' 'is two $? 1' 'is "$(cat "e" | grep -q "|")" f' \
    'test last' 'test one')" 'test last'

cd "$top_srcdir" || exit
# The sandbox and the scripts with set -e end at a failure.
mapfile -t scripts < <(find tests -name '*.sh' ! -path 'tests/sandbox/*' -exec grep -L '^set -[a-z]*e' {} +)
ok 'no test ignores the result of a condition' tests/unchecked.py "${scripts[@]}"

command -v tmux >/dev/null || { skip 'the checks of the console' 'tmux is not installed'; done_testing; exit; }
ok 'the screen shows the effect of keys as soon as keys returns' passes "$console" \
    'for i in {1..20}; do keys 3; ok brokers screen_has "2 up"; keys 2; ok topics screen_lacks "2 up"; done' \
    done_testing
ok 'a failed check shows the screen' fails_with 'tmp.load-test' "$console" 'ok one false' done_testing
ok 'no text counts as absent without tmux' \
    fails_with 'failed: absent' "$console" 'tmx kill-server' 'ok absent screen_lacks xyz' done_testing
ok '... or after the console has ended' \
    fails_with 'failed: absent' "$console" 'keys q' 'ok absent screen_lacks xyz' done_testing
ok 'keys for a console that has ended fail the test' \
    fails_with 'because the console has ended' "$console" 'keys q' 'ok one ended_with 0' 'keys 2' done_testing
ok 'a console that was killed has not ended with status 0' \
    fails_with 'exit status 137' "$console" 'kill -KILL "$(console_pid)"' 'ok one ended_with 0' done_testing
ok 'a crash fails the test, even if no check notices it' fails_with 'a console crashed' "$console" \
    'kill -SEGV "$(console_pid)"' 'ok one poll console_has_ended' done_testing
ok '... also if the script has read the status' fails_with 'a console crashed' "$console" \
    'kill -SEGV "$(console_pid)"' console_status 'ok one true' done_testing
ok '... unless the script expects that status' passes "$console" \
    'kill -SEGV "$(console_pid)"' 'ok one ended_with 139' done_testing
ok 'a wrong exit status fails the test, also outside of a check' \
    fails_with 'exit status 0 instead of 130' "$console" 'keys q' 'ended_with 130' 'ok one true' done_testing
done_testing
