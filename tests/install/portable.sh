#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The program of `make portable` in a folder that has glibc and nothing else: no
# other library, no terminal database, no locale, no /etc.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"
# shellcheck source=root.sh
. "$(dirname "$0")/root.sh"

program=${top_builddir:-.}/kafops-portable
[ -x "$program" ] || bail_out "$program is missing: make portable"

install "$program" "$root/kafops"
put /trace <"$top_srcdir/tests/tui/traces/steady.trace"
put_libraries "$program"
"${bare[@]}" /kafops --version >"$scratch/version" 2>&1

is 'it needs no library but those of glibc' "$(libraries_of "$program" | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|pthread|resolv|rt))\.so\.[0-9]+$')" ''
is 'it starts where nothing else is installed' "$(head -n 1 "$scratch/version")" "$("$KAFOPS" --version | head -n 1)"
ok '--version says that this host has no Kerberos' grep -q 'no Kerberos .* on this host' "$scratch/version"
ok '... and that this host has no libcurl' grep -q 'no libcurl on this host' "$scratch/version"

# settings URL: client credentials for the scripted brokers.
settings()
{
    printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER "sasl.oauthbearer.token.endpoint.url=$1" \
        "sasl.jaas.config=OAuthBearerLoginModule required clientId=ops clientSecret=ops-secret \\" \
        "ssl.truststore.location=\"$scratch/certs/ca.pem\";" >"$root/client.properties"
}
"$top_srcdir/tests/peer/certs.sh" "$scratch/certs" >/dev/null 2>&1
"$top_srcdir/tests/peer/token_server.py" "$scratch/oauth" --tls "$scratch/certs/good.pem" "$scratch/certs/good.key" &
at_exit "kill $!"
brokers_up 1
state oauth
poll test -s "$scratch/oauth/port"
settings "https://localhost:$(cat "$scratch/oauth/port")/token"
ok 'without libcurl, it refuses a token server and says why' grep -q 'needs libcurl.so.4, which this host lacks' \
    <("${bare[@]}" /kafops topics --bootstrap-server "$address" --command-config /client.properties 2>&1)
ok "with the host's libcurl, it gets a token over HTTPS" \
    isolated "$program" topics --bootstrap-server "$address" --command-config "$root/client.properties"
for term in xterm-256color screen linux; do
    terminal_run env TERM="$term" "${bare[@]}" /kafops replay /trace --speed 0
    ok "the console works there with TERM=$term" wait_text -E 'TOPIC +PARTS'
    terminals_stop
done
done_testing
