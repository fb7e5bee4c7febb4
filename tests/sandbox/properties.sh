# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Applies the options --set and --zk-set to properties files.

# set_properties FILE KEY=VALUE...: replaces a key's line or appends it.
set_properties()
{
    local file=$1 pair key
    shift
    for pair; do
        case $pair in
        ?*=*) key=${pair%%=*} ;;
        *) die "not KEY=VALUE: $pair" ;;
        esac
        awk -v key="$key" 'index($0, key "=") != 1' "$file" >"$file.new"
        printf '%s\n' "$pair" >>"$file.new"
        mv "$file.new" "$file"
    done
}

# apply_sets N: those of the --set options that are for node N.
apply_sets()
{
    local set
    for set in "${sets[@]}"; do
        case $set in
        "$1":* | '*':*) set_properties "$dir/$(node_of "$1")/server.properties" "${set#*:}" ;;
        esac
    done
}

# read_sets ARGS...: fills sets from --set options; anything else is an error.
read_sets()
{
    sets=()
    while [ $# -gt 0 ]; do
        case $1 in
        --set) sets+=("$(checked_set "${2:-}")"); shift 2 ;;
        *) die "what is $1?" ;;
        esac
    done
}

checked_set()
{
    [[ ${1:-} =~ ^([0-9]+|\*):[^=]+= ]] || die "--set wants N:KEY=VALUE, not '${1:-}'"
    printf '%s\n' "$1"
}
