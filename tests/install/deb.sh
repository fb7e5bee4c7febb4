#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The Debian package of `make deb`, unpacked into a folder.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

deb=$(ls "${top_builddir:-.}"/deb/kafops_*.deb) || bail_out "the package is missing: make deb"
dpkg-deb -x "$deb" "$scratch/root" || bail_out "$deb can't be unpacked"

# missing FILE...: prints those that the package doesn't have.
missing()
{
    local file
    for file; do [ -s "$scratch/root/$file" ] || printf '%s\n' "$file"; done
}

# uninstalled: prints the dependencies that aren't installed here. This system runs kafops, so it must have them all.
uninstalled()
{
    dpkg-deb -f "$deb" Depends | tr ',' '\n' | sed 's/^ *//; s/ .*//' | while read -r name; do
        dpkg-query -W -f='${db:Status-Status} ${Package} ${Provides}\n' | grep -Eq "^installed .*\b$name\b" || printf '%s\n' "$name"
    done
}

is 'its program is the one that was built here' "$("$scratch/root/usr/bin/kafops" --version)" "$("$KAFOPS" --version)"
is 'it has the manual and the completion of three shells' "$(missing usr/share/man/man1/kafops.1.gz \
    usr/share/man/man5/kafops-config.5.gz usr/share/man/man5/kafops-journal.5.gz usr/share/bash-completion/completions/kafops \
    usr/share/man/man5/kafops-output.5.gz usr/share/doc/kafops/{deletion-rules,kafka-in-zookeeper}.md \
    usr/share/doc/kafops/NEWS.gz usr/share/zsh/vendor-completions/_kafops usr/share/fish/vendor_completions.d/kafops.fish)" ''
ok 'it has the examples' diff -r "$top_srcdir/contrib" "$scratch/root/usr/share/doc/kafops/examples"
is 'its version is that of the program' "$(dpkg-deb -f "$deb" Version)" "$("$KAFOPS" --version | sed -n '1s/^kafops \([0-9.]*\).*/\1/p')"
is 'its dependencies are what a system that runs kafops has' "$(dpkg-deb -f "$deb" Depends | grep -c libc6),$(uninstalled)" 1,
done_testing
