# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# Follows doc/tutorial.md in a console of scripts/demo. GENERATE=1 also draws the page's pictures.

tutorial=$top_srcdir/doc/tutorial.md

# Prints the page as lines "KIND TEXT": the keys and bold texts of numbered steps, shell lines and pictures.
tutorial_items()
{
    perl -0777 -ne '
        s/\n {3}(?=\S)/ /g;
        for (split /\n/) {
            print "source $1\n" if /^    \. (.*)/;
            print "command $1\n" if /^    (sandbox .*)/;
            print "picture $1\n" if /^!\[.*\]\((.*)\)/;
            next unless /^\d+\. /;
            print defined $1 ? "keys $1\n" : "shows $2\n" while /`([^`]+)`|\*\*([^*]+)\*\*/g;
        }' "$tutorial"
}

# A capital word must be whole, so that UNHEALTHY doesn't count as HEALTHY.
tutorial_shows()
{
    if [[ $1 =~ ^[A-Z]+$ ]]; then wait_text -E "\\b$1\\b"; else wait_text "$1"; fi
}

# follow_tutorial NAME=VALUE...: the second terminal gets these variables.
follow_tutorial()
{
    local item items text second_terminal="cd '$top_srcdir'"
    mapfile -t items < <(tutorial_items)
    ok 'the tutorial has steps' test "${#items[@]}" -gt 40
    for item in "${items[@]}"; do
        text=${item#* }
        case ${item%% *} in
        keys) keys "$text" ;;
        shows) WAIT=150 ok "the tutorial's screen shows: $text" tutorial_shows "$text" ;;
        picture) [ "${GENERATE:-}" != 1 ] || draw_screen "${tutorial%/*}/$text" ;;
        source) second_terminal+=" && . $text" ;;
        command) ok "the tutorial's command works: $text" isolated "$@" bash -c "$second_terminal && $text" ;;
        esac
    done
}
