#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The manual agrees with the program's tables and with configure.

# shellcheck source=lib/harness.sh
. "$(dirname "$0")/lib/harness.sh"

cd "$top_srcdir" || exit

# has_each TEXT: TEXT contains each line of the input. Empty input fails.
has_each()
{
    local line lines missing=0
    mapfile -t lines
    for line in "${lines[@]}"; do
        [[ $1 == *"$line"* ]] && continue
        echo "# missing: $line"
        missing=1
    done
    [ "${#lines[@]}" -gt 0 ] && [ "$missing" = 0 ]
}

# plain PAGE FROM TO: prints this part of a man page without roff's escapes.
plain() { sed -n "/^$2/,/^$3/p" "man/$1" | sed 's/\\f[BIR]//g; s/\\-/-/g'; }

key_helps()
{
    sed -nE -e 's/^(ACTION|CHANGE|TAB|VIEW)\(.*, +(IN_[A-Z_]+|[a-z]+_(page|list)), *"([^"]*)".*/\4/p' \
        -e 's/^LINE\(.*"([^"]*)".*/\1/p' ui/terminal/actions.def | tr -d '`'
}

changes() { sed -n 's/^COMMAND(\(.*\))$/\1/p' include/core/change/commands.def | tr _ -; }
library_rows() { sed -nE 's/^PKG_CHECK_MODULES\(\[\w+\], \[(\S+) >= (\S+)\]\)$/| \1 | \2 |/p' configure.ac; }
cited_sections() { cat doc/*.md | tr '\n' ' ' | grep -oP '("\K[^"]+(?=" in kafops\(1\))|[A-Z][A-Z ]+(?= in kafops\(1\)))'; }

# login_of HEADING: prints the exit status of info for the example, and the mechanism that it finds.
login_of()
{
    sed -n "/^## $1\$/,/^## /s/^    //p" doc/connecting.md >"$scratch/client.properties"
    isolated SSL_CERT_FILE="$scratch/ca.pem" "$KAFOPS" info --command-config "$scratch/client.properties" >"$scratch/info.log" 2>&1
    echo "$? $(awk '$1 == "sasl.mechanism" { print $2 }' "$scratch/info.log")"
}

ok 'KEYS in kafops(1) has each key' has_each "$(plain kafops.1 '.SH KEYS' '.SH FILTER')" < <(key_helps)
ok 'kafops-journal(5) names each change' has_each "$(plain kafops-journal.5 '.B command' .TP)" < <(changes)
ok 'install.md has each version that configure needs' has_each "$(tr -d '`' <doc/install.md)" < <(library_rows)
ok 'kafops(1) has each section that doc/ cites' has_each "$(grep '^\.S[HS]' man/kafops.1)" < <(cited_sections)

# The examples use the system's CAs, and this machine may have none.
must openssl req -x509 -newkey ed25519 -nodes -subj /CN=ca -keyout "$scratch/ca.key" -out "$scratch/ca.pem"
is 'kafops accepts the example for PLAIN' "$(login_of PLAIN)" '0 PLAIN'
is '... for SCRAM' "$(login_of SCRAM)" '0 SCRAM-SHA-512'
is '... and for Kerberos' "$(login_of Kerberos)" '0 GSSAPI'
done_testing
