#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The completion files for bash, zsh and fish, each loaded by its own shell.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

dir=$top_builddir/completion
mkdir -p "$scratch/config/kafops"
cat >"$scratch/config/kafops/config" <<'END'
[profile prod-eu]
  [ Profile test ] # kafops reads this, too
[profile $(touch${IFS}X)]
[profile `touch${IFS}X`]
[profile (touch)]
END
cd "$scratch" || exit
export XDG_CONFIG_HOME=$scratch/config

# in_bash WORD...: what bash offers for the last WORD of the command line.
in_bash()
{
    bash -c '. "$1"; shift; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _kafops; echo "${COMPREPLY[*]}"' \
        _ "$dir/kafops" kafops "$@" 2>&1
}

in_fish() { fish --no-config -c "source $dir/kafops.fish; complete -C 'kafops $1'" | cut -f1 | sort | xargs; }

# zsh completes only at its own command line.
in_zsh()
{
    terminals_stop
    terminal_open env 'PS1=zsh> ' XDG_CONFIG_HOME="$XDG_CONFIG_HOME" zsh -f
    wait_text 'zsh>' || return
    send -l "fpath=($dir \$fpath); autoload -Uz compinit; compinit -u -d $scratch/zcompdump; PS1='ready> '"
    send Enter
    wait_text -E '^ready>' || return
    send -l "kafops $1"
    send Tab
    poll screen_has -E "$2"
}

# refused OPTION: the values that the program itself names when it gets a wrong one.
refused() { "$KAFOPS" info "$1" nonsense 2>&1 | sed -n 's/.*is not one of: //p' | tr -d ','; }

for shell in zsh fish tmux; do
    command -v "$shell" >/dev/null || skip_all "$shell is not installed"
done

is 'bash completes commands' "$(in_bash del)" 'deletions delete delete-records'
is "bash completes a command's own options" "$(in_bash deletions --wa)" --watch
is "bash doesn't offer the options of other commands" "$(in_bash topics --wa)" ''
is 'bash takes the value of an option for no command' "$(in_bash --view topics --rec)" --record
is 'bash completes a value after a blank' "$(in_bash topics --output t)" 'table tsv'
is 'bash completes a value after an equals sign' "$(in_bash topics --output = j)" json
is 'bash completes the names of profiles' "$(in_bash --cluster '')" 'prod-eu test'
is 'the values of --output are those of the program' "$(in_bash info --output '')" "$(refused --output)"
is 'the values of --from are those of the program' "$(in_bash info --from '')" "$(refused --from)"
is 'fish completes commands' "$(in_fish del)" 'delete delete-records deletions'
is 'fish completes options and profiles' "$(in_fish 'topics --outp') $(in_fish '--cluster ')" '--output prod-eu test'
ok 'zsh completes commands' in_zsh de 'deletions +-- '
ok 'zsh completes options' in_zsh 'topics --outp' 'topics --output'
ok 'zsh completes the names of profiles' in_zsh '--cluster ' '^prod-eu +test *$'
ok 'no shell runs the name of a profile' test ! -e X
done_testing
