#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops --version says exactly what is running.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

names() { grep -Eq "^  $1 [0-9]+\.[0-9]+" "$scratch/version"; }

"$KAFOPS" --version >"$scratch/version"
commit=$(sh "$top_srcdir/scripts/commit" "$top_srcdir")
is 'the first line names the version and the commit' "$(head -n 1 "$scratch/version" | sed 's/^kafops [0-9.]*, //')" \
    "commit ${commit:-unknown}"
for library in ncurses librdkafka 'ZooKeeper client' jansson PCRE2 OpenSSL 'Cyrus SASL' 'MIT Kerberos' libcurl; do
    ok "$library is named with its version" names "$library"
done
done_testing
