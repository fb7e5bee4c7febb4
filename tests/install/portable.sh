#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The program of `make portable` in a folder that has glibc and nothing else: no
# other library, no terminal database, no locale, no /etc.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

program=${top_builddir:-.}/kafops-portable
root=$scratch/root
[ -x "$program" ] || bail_out "$program is missing: make portable"

# libraries: prints the paths of all libraries that the program loads.
libraries() { ldd "$program" | grep -o '/[^ ]*'; }

# bare COMMAND...: runs COMMAND with the folder as its root.
bare=(chroot "$root")
[ "$(id -u)" = 0 ] || bare=(unshare -r chroot "$root")

mkdir -p "$root/tmp"
cp "$program" "$root/kafops"
cp "$top_srcdir/tests/tui/traces/steady.trace" "$root/trace"
libraries | while read -r library; do
    mkdir -p "$root/${library%/*}" && cp -L "$library" "$root/$library"
done
"${bare[@]}" /kafops --version >"$scratch/version" 2>&1 || [ "$(id -u)" = 0 ] ||
    skip_all "chroot needs root or user namespaces: $(head -n 1 "$scratch/version")"

is 'it needs no library but those of glibc' "$(libraries | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|pthread|resolv|rt))\.so\.[0-9]+$')" ''
is 'it starts where nothing else is installed' "$(head -n 1 "$scratch/version")" "$("$KAFOPS" --version | head -n 1)"
ok '--version says that it has no Kerberos' grep -q 'no Kerberos' "$scratch/version"
for term in xterm-256color screen linux; do
    terminal_run env TERM="$term" KAFOPS_LOG_FILE=/tmp/console.log "${bare[@]}" /kafops replay /trace --speed 0
    ok "the console works there with TERM=$term" wait_text -E 'TOPIC +PARTS'
    terminals_stop
done
done_testing
