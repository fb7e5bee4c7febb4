#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Reads every page of the help, and runs each example as printed, on a cluster of its own.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

mkdir "$scratch/bin" "$scratch/help"
ln -s "$KAFOPS" "$scratch/bin/kafops"
cd "$scratch/help" || exit

"$KAFOPS" --help >overview
commands=$(sed -n '/^Inspect/,/^$/s/^[A-Za-z]* \+\([a-z-]*\) .*/\1/p' overview)
for page in $commands $(grep -o 'kafops help [a-z]\+' overview | cut -d' ' -f3); do
    "$KAFOPS" help "$page" >"./$page"
done
options=$(sed -n 's/^OPTION([A-Z_]*, "\([^"]*\)".*/\1/p' "$top_srcdir/include/app/options.def" | sort -u)

ok '--help fits in 40 lines' test "$(wc -l <overview)" -le 40
is 'no line of any page is wider than 80 columns' "$(grep -E '^.{81}' -- *)" ''
is '--help lists each command' "$(grep -vxE 'replay|demo' <<<"$commands")" \
    "$(sed -n 's/^COMMAND([a-z_]*, "\([^"]*\)".*/\1/p' "$top_srcdir/include/batch/commands.def")"
is 'a page that --help names explains each option' \
    "$(grep -hB1 '^      [^ ]' -- * | grep -oE '^  -[a-z-]+' | tr -d ' ' | sort -u)" "$options"
is 'each page has an example' "$(grep -L '^  kafops ' -- *)" ''
is "a page has only the command's own options" "$(grep -c -e '^  --drain' -e '^  --view' reassign)" 0

# explanations PAGE: prints what the page says about its options, as one line.
explanations() { sed -n '/^Shared options/q; s/^      //p' "$1" | tr '\n' ' '; }

# foreign_words PAGE: prints the other commands that the explanations name, and the options that it lacks.
foreign_words()
{
    local others
    others=$(grep -vx "$1" <<<"$commands" | paste -sd'|')
    explanations "$1" | grep -oE "kafops ($others)\b|\. ($others)(:| and)"
    explanations "$1" | grep -oE -- '--[a-z-]+' | grep -xF -- "$options" |
        grep -vxFf <(grep '^  -' "$1" | grep -oE -- '--[a-z-]+')
}

# unused_helps: prints each HELP_IN that its page doesn't show.
unused_helps()
{
    sed -n 's/^HELP_IN("\([^"]*\)", "\(.*\)")$/\1 \2/p' "$top_srcdir/include/app/options.def" |
        while read -r page help; do
            [[ $(explanations "$page") == *"$help"* ]] || echo "$page: $help"
        done
}

is '... and explains them without other commands' \
    "$(for page in $commands; do foreign_words "$page" | sed "s/^/$page: /"; done)" ''
is '... in the words for this command' "$(unused_helps)" ''
is 'only status offers the formats for monitoring' "$(grep -l nagios -- *)" status
is 'the job Move has only commands about moves' \
    "$(awk '/^[A-Z]/ { job = $1; $1 = ""; $0 = $0 } job == "Move" { print $1 }' overview | xargs)" \
    'plan reassign moves elect throttles'

mapfile -t examples < <(sed -sn '/^Examples/,/^$/{/^  [^#]/p}' -- * | sed -z 's/ \\\n */ /g' | sort -u)
examples=("${examples[@]#  }")

# in_home NUMBER: sets $home and the variables that lead kafops to that example's files.
in_home()
{
    home=$scratch/$1
    settings=(PATH="$scratch/bin:$PATH" XDG_CONFIG_HOME="$home" XDG_STATE_HOME="$home")
}

shell() { (cd "$home" && isolated "${settings[@]}" bash -o pipefail -c "$1"); }

# prepare EXAMPLE: starts the brokers, and makes what the example names. Sets $line.
prepare()
{
    local run='kafops reassign --cluster prod --reassignment-json-file drain.json'
    run+=' --operate --execute --expect-partitions 4'
    mkdir -p "$home/kafops"
    chmod 700 "$home/kafops"
    echo kraft movable >"$home/state"
    [[ $1 != *unregister* ]] || echo fenced >>"$home/state"
    [[ ! $1 =~ group|transactions|configs|delete-records|--sample ]] || echo groups configurable >>"$home/state"
    [[ $1 != *status*group* ]] || echo caught-up >>"$home/state"
    LD_PRELOAD='' "$top_srcdir/tests/peer/cluster.py" "$home" orders,tmp.a,tmp.b,web.clicks &
    brokers=$!
    poll test -s "$home/address"
    (
        umask 077
        printf '[profile prod]\nbootstrap-server = %s\n' "$(<"$home/address")" >"$home/kafops/config"
        echo security.protocol=PLAINTEXT >"$home/client.properties"
    )
    line=${1//kafka1:9092/$(<"$home/address")}
    [[ ! ${1//kafka1:9092/} =~ :[0-9]|--zookeeper ]] || return # no other host is ours
    case $1 in
    *replay*) cp "$top_srcdir/tests/tui/traces/cluster.trace" "$home/night.trace" ;;
    *json-file* | *drain-2*) shell 'kafops plan --cluster prod --drain 2 --output-file drain.json' ;;&
    *--control* | *--resume* | *--cancel*) shell "$run --parallel 1 --for 1ms"; [ $? = 4 ] ;;
    *--report* | *--undo* | *--run\ *) shell "$run" ;;
    esac
}

# A watch has no end, so it must print its snapshot and then obey SIGTERM.
watches()
{
    shell "echo \$\$ >pid; exec $line" >"$home/lines" &
    poll grep -qs snapshot "$home/lines"
    kill "$(<"$home/pid")"
    wait $!
    [ $? = 143 ]
}

# run_batch NUMBER: in the background, because some examples wait for seconds.
run_batch()
{
    in_home "$1"
    prepare "${examples[$1]}" && if [[ $line == *--watch* ]]; then watches; else shell "$line"; fi
    local status=$?
    kill "$brokers"
    echo "$status" >"$scratch/$1.status"
} </dev/null >"$scratch/$1.out" 2>&1

opens_console()
{
    in_home "$1"
    prepare "${examples[$1]}" || return
    at_exit "kill $brokers"
    terminal_run "${settings[@]}" bash -c "cd $home && exec $line"
    wait_text -E '[0-9]/[35] brokers'
}

is_console() { [[ ${examples[$1]} =~ ^kafops\ (-|replay|demo) ]]; }
has_room() { [ "$(jobs -rp | wc -l)" -lt 12 ]; }
has_succeeded() { poll test -s "$scratch/$1.status" && [ "$(<"$scratch/$1.status")" = 0 ] || ! diag <"$scratch/$1.out"; }

for i in "${!examples[@]}"; do
    is_console "$i" || { poll has_room && { run_batch "$i" & }; }
done
for i in "${!examples[@]}"; do
    ! is_console "$i" || ok "${examples[i]}" opens_console "$i"
done
terminals_stop
for i in "${!examples[@]}"; do
    is_console "$i" || ok "${examples[i]}" has_succeeded "$i"
done
done_testing
