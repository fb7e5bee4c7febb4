#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# scripts/install with a prefix, and the messages about missing packages.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"

installer=$top_srcdir/scripts/install
prefix=$scratch/new/prefix

ok 'an unknown option is refused' says_once 'unknown option' 2 "$installer" --prefix="$prefix"
ok '... and two prefixes' says_once 'only one prefix' 2 "$installer" "$prefix" "$prefix"
ok '... and a prefix that make would expand' says_once 'must not contain' 2 "$installer" "$prefix\$x"
touch "$scratch/file"
ok '... and a prefix in a file' says_once 'file is not a folder' 1 "$installer" "$scratch/file/prefix"

# Root can write anywhere, so another user runs a copy of the scripts.
public=$(mktemp -d /tmp/kafops-install.XXXXXX)
at_exit "rm -rf $public"
cp -r "$top_srcdir/scripts" "$public"
chmod -R a+rX "$public"
mkdir -m 555 "$public/locked"
user=()
[ "$(id -u)" != 0 ] || user=(setpriv --reuid 65534)
ok '... and an unwritable prefix' says_once "can't write to $public/locked" 1 \
    "${user[@]}" "$public/scripts/install" "$public/locked/prefix"

install -D /dev/stdin "$scratch/fake/dpkg-query" <<'END'
#!/bin/sh
case $3 in debhelper | libzstd-dev) exit 1 ;; esac
echo 'install ok installed'
END
require=(env PATH="$scratch/fake:$PATH" "$top_srcdir/scripts/require")
ok 'make deb names the package that it lacks' says_once 'install debhelper' 1 "${require[@]}" deb
ok '... and so does make release' says_once 'install libzstd-dev' 1 "${require[@]}" release

cp "$top_srcdir/configure.ac" "$public"
mkdir -m 777 "$public/open"
# fake SYSTEM PROGRAM LINE: that system's PROGRAM runs this shell line.
fake() { printf '#!/bin/sh\n%s\n' "$3" | install -D -m 755 /dev/stdin "$public/$1/$2"; }
install_on() { "${user[@]}" env PATH="$public/$1:$PATH" "$public/scripts/install" "$public/open"; }
fake redhat autoconf 'echo "autoconf (GNU Autoconf) 2.69"'
fake ubuntu pkg-config false
fake ubuntu apt-cache 'echo "Version: 1.8.0-1build1"'
fake guarded dpkg-query false
fake guarded sudo false
chmod -R a+rX "$public"
ok 'an old Autoconf is named before any work' grep -q 'Autoconf 2.69, but kafops needs 2.71' <(install_on redhat 2>&1)
ok '... and so is an old librdkafka, with the way that works' grep -qz 'librdkafka 1.8.0.*make release' <(install_on ubuntu 2>&1)
ok 'a user whom sudo refuses gets the command for root' grep -qz 'Run this as root.*apt-get install' <(install_on guarded 2>&1)

if [ "$top_builddir" -ef "$top_srcdir/build/demo" ]; then
    must env -C "$scratch" "$installer" new/prefix
    brokers_up orders
    KAFOPS=$prefix/bin/kafops
    ok 'the installed program lists topics' grep -q '^orders ' <(alone topics)
    ok 'man finds the manual' man -M "$prefix/share/man" -w kafops
    ok 'bash loads the completion' bash -c ". '$prefix/share/bash-completion/completions/kafops' && complete -p kafops"
    ok 'the handbook is complete' diff -r -x examples -x NEWS "$top_srcdir/doc" "$prefix/share/doc/kafops"
    ok '... and NEWS is next to it' cmp "$top_srcdir/NEWS" "$prefix/share/doc/kafops/NEWS"
    ok 'the examples are complete' diff -r "$top_srcdir/contrib" "$prefix/share/doc/kafops/examples"
    is 'no file is a link' "$(find "$prefix" -type l)" ''
    # Assertions name their source files.
    is 'no file refers to the clone' "$(find "$prefix" -type f -exec strings {} + |
        grep -E "(^|[ \"'=:])$top_srcdir(/|$)" | grep -vE '\.([ch]|def)\b')" ''
else
    skip 'the installed files work' 'scripts/install uses only build/demo'
fi
done_testing
