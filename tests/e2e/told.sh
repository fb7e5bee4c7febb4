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

# told: "kind: subject" of each row below the line of problems (standard input: a screen, or what w wrote), sorted.
told()
{
    awk '/^. *Other problems / { on = 1; next } on && !NF { exit } on' |
        sed -E 's/^.{4}[^ ]+ +(! +)?//; s/   .*//; s/ +$//' | LC_ALL=C sort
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

cursor_line() { screen | grep -n -m1 '^>' | cut -d: -f1; }
cursor_has_left() { [ "$(cursor_line)" != "$1" ]; }

# to_last_problem: moves the cursor there from the top, because the events below can change.
to_last_problem()
{
    local line last
    keys g && wait_text -E '^> Brokers' || return
    last=$(screen | awk '/^. *Other problems / { on = 1 } on && !NF { print NR - 1; exit }')
    while line=$(cursor_line) && [ "${line:-0}" -lt "$last" ]; do
        [ -z "$line" ] || { keys Down && poll cursor_has_left "$line"; } || return
    done
}

# opens TEXT...: Enter on the only row says what it is, what happens next, what to do, and each TEXT.
opens()
{
    local text status=0
    to_last_problem && keys Enter
    for text in '^. What ' '^. Effect ' '^. Do ' "$@"; do wait_text -E "$text" || { status=1; break; }; done
    keys Escape
    wait_text -E '^. *Other problems ' && return "$status"
}

# opens_each NAME...: the same of the last rows, upwards: each is about another of them.
opens_each()
{
    local name text
    to_last_problem
    : >"$scratch/opened"
    for name; do
        keys Enter
        for text in '^. What ' '^. Effect ' '^. Do '; do wait_text -E "$text" || return; done
        screen >>"$scratch/opened"
        keys Escape
        wait_text -E '^. *Other problems ' || return
        keys Up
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
