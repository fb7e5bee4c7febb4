# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# For the tests of the list of problems: what the console's overview tells, and how nodes are written. Sourced after harness.sh.

tab=$(printf '\t')
# shellcheck disable=SC2034  # for terminal.sh
COLUMNS=160 LINES=50
console_env+=(KAFOPS_VIEW=overview)
began=$SECONDS

# ---- what is told ----

# told: "kind: subject" of each problem, among the causes or below "Other problems"
# (standard input: a screen, or what w wrote), sorted.
told()
{
    sed -nE 's/ +$//; s/^. Critical: //p
        s/^. Log dir (.*) of (broker [0-9]+) is offline.*/log dir offline: \2, \1/p
        /^. *Other problems /,/^$/{ /^. {3}[^ ]/{ s/^.{4}[^ ]+ +(! +)?//; s/   .*//; p; }; }' |
        LC_ALL=C sort
}

told_is() { screen_has -E '^. *Other problems +[0-9]+( |$)' && [ "$(screen | told)" = "$1" ]; }

# written: the same of the file that w writes: nothing is cut there.
written()
{
    rm -f "$scratch/list"
    keys w C-u
    typed "$scratch/list"
    keys Enter
    poll is_written >&2 && told <"$scratch/list"
}

is_written() { [ -s "$scratch/list" ] && screen_has 'rows written'; }

# expect_truths NAME...: waits until these are told, as "kind: subject", and no others. None: no truths.
expect_truths()
{
    local wanted=
    [ $# -eq 0 ] || wanted=$(printf '%s\n' "$@" | LC_ALL=C sort)
    if WAIT=${WAIT:-180} poll told_is "$wanted" && [ "$(written)" = "$wanted" ]; then
        diag "$((SECONDS - began)) s"
        return
    fi
    diag "expected:" "$wanted" "the screen:"
    screen | diag
    return 1
}

# open_problem NAME: moves the cursor there from the top, and presses Enter.
open_problem()
{
    local row
    keys g
    for ((row = 0; row < LINES; row++)); do
        if [ "$(screen | grep -E '^>|^. *Other problems ' | told)" = "$1" ]; then
            keys Enter
            return
        fi
        keys Down
    done
    diag "no row for: $1"
    return 1
}

# opens TEXT...: Enter on the only row says what it is, what happens next, what to do, and each TEXT.
opens()
{
    local text status=0
    open_problem "$(screen | told)" || return
    for text in '^. What ' '^. Effect ' '^. Do ' "$@"; do wait_text -E "$text" || { status=1; break; }; done
    keys Escape
    wait_text -E '^. *Other problems ' && return "$status"
}

# opens_each NAME...: the same for each of these problems.
opens_each()
{
    local name text
    : >"$scratch/opened"
    for name; do
        open_problem "$name" || return
        for text in '^. What ' '^. Effect ' '^. Do '; do wait_text -E "$text" || return; done
        screen >>"$scratch/opened"
        keys Escape
        wait_text -E '^. *Other problems ' || return
    done
    for name; do
        grep -Eq "^ (CRITICAL +)?$name *\$" "$scratch/opened" && continue
        diag "not among those opened: $name"
        diag <"$scratch/opened"
        return 1
    done
}

# ---- how they are made ----

# znodes "OPERATION PATH DATA"...: in one go.
znodes() { printf '%s\n' "$@" | sed "s/ /$tab/; s/ /$tab/; /$tab.*$tab/!s/\$/$tab/" | sandbox zk-batch - 2>&1 | diag; }
