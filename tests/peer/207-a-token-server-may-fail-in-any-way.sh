#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

certs=$scratch/certs oauth=$scratch/oauth
"$top_srcdir/tests/peer/certs.sh" "$certs" >/dev/null 2>&1

# token_server FOLDER OPTION...
token_server()
{
    LD_PRELOAD='' "$top_srcdir/tests/peer/token_server.py" "$@" >>"$scratch/server.out" 2>&1 &
    at_exit "kill $!"
}
token_server "$oauth" --tls "$certs/good.pem" "$certs/good.key"
token_server "$scratch/mutual" --tls "$certs/good.pem" "$certs/good.key" --client-ca "$certs/ca.pem"
token_server "$scratch/plain"
token_server "$scratch/misnamed" --tls "$certs/wrong-host.pem" "$certs/wrong-host.key"
brokers_up 3
state oauth
for folder in oauth mutual plain misnamed; do poll test -s "$scratch/$folder/port"; done
server=localhost:$(cat "$oauth/port")
trust="ssl.truststore.location=\"$certs/ca.pem\""
config=(--command-config "$scratch/client.properties")

# client URL JAAS-OPTIONS [LINE...]: writes the settings, and forgets earlier requests.
client()
{
    printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER \
        "sasl.oauthbearer.token.endpoint.url=$1" sasl.login.retry.backoff.ms=10 \
        "sasl.jaas.config=OAuthBearerLoginModule required clientId=ops clientSecret=ops-secret $2;" \
        "${@:3}" >"$scratch/client.properties"
    : >"$oauth/requests"
    forget_requests
}

# topics [NAME=VALUE...]: all output is kept for the search for secrets.
topics()
{
    isolated "$@" "$KAFOPS" topics --bootstrap-server "$address" "${config[@]}" -v \
        --log-file "$scratch/batch.log" >"$scratch/answer.log" 2>&1 </dev/null
    local status=$?
    cat "$scratch/answer.log" "$scratch/batch.log" >>"$scratch/all.out"
    return $status
}
fails() { ! topics "${@:2}" && warns "$1"; }
token_requests() { wc -l <"$oauth/requests"; }

client "https://$server/token" "$trust scope=\"a b/c\" extension_pool=\"p-1\""
ok 'client credentials log in' topics
is '... with one request for all brokers' "$(cut -d ' ' -f 3- "$oauth/requests")" \
    'ops grant_type=client_credentials&scope=a+b%2Fc'
ok '... and with the extension' has_requests 'sasl pool=p-1$' 2
client "https://$server/token" "$trust" 'sasl.oauthbearer.client.id=a b+~*/'
ok 'the client id is sent as it is' fails 401
ok '... by default' grep -qF ' a b+~*/ ' "$oauth/requests"
echo sasl.oauthbearer.header.urlencode=true >>"$scratch/client.properties"
topics
ok '... and encoded on request' grep -qF ' a+b%2B%7E*%2F ' "$oauth/requests"

while read -r fault attempts message; do
    client "https://$server/$fault" "$trust"
    ok "the fault $fault is a sentence" fails "token server $server: $message"
    is "... after $attempts requests" "$(token_requests)" "$attempts"
done <<'END'
redirect 1 HTTP status 307. kafops follows no redirect
401 1 HTTP status 401, invalid_client. Check the client id and secret
500 5 HTTP status 500, server_error
echo 1 HTTP status 400. Check
html 1 the answer isn't a JSON object
huge 1 the answer has more than 256 KiB
END
client "https://$server/slow" "$trust" sasl.login.read.timeout.ms=50 sasl.login.retry.backoff.max.ms=0
ok 'a slow server is a time-out' fails 'no answer within .*sasl.login.read.timeout.ms'
client "https://$server/slow" "$trust"
alone topics "${config[@]}" --timeout 1s >"$scratch/answer.log" 2>&1
ok "... and a command's own limit names the way out" warns 'no token within .*raise --timeout'

client "https://$server/token" '' "ssl.truststore.location=$certs/ca.pem"
ok "the brokers' trust store isn't the token server's" \
    fails 'ssl.truststore.location inside sasl.jaas.config'
client "https://localhost:$(cat "$scratch/mutual/port")/token" "$trust"
ok 'a server may want a client certificate' fails 'requires a valid client certificate'
store="$trust ssl.keystore.location=\"$certs/client.p12\" ssl.keystore.password"
client "https://localhost:$(cat "$scratch/mutual/port")/token" "$store=pass"
ok '... which the JAAS line names' topics
client "https://$server/token" "$store=wrong"
ok 'a wrong store password fails' fails 'sasl.jaas.config: .*wrong password'
is '... before any connection' "$(token_requests) $(requests '')" '0 0'

# strimzi URL JAAS-OPTIONS
strimzi()
{
    client '' "oauth.token.endpoint.uri=\"$1\" oauth.client.id=ops oauth.client.secret=ops-secret $2" \
        sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler
}
strimzi "https://$server/token" "oauth.$trust oauth.scope=s oauth.audience=\"a b\" oauth.sasl.extension.pool=p"
ok "a file for Strimzi's handler logs in" topics
is '... with its scope and audience' "$(cut -d ' ' -f 3- "$oauth/requests")" \
    'ops grant_type=client_credentials&scope=s&audience=a+b'
ok '... and its extension' has_requests 'sasl pool=p$' 2
ok '... and a variable wins over its option' fails 401 OAUTH_CLIENT_ID=other
strimzi "https://$server/token" ''
ok "... and advice has Strimzi's names" fails 'option oauth.ssl.truststore.location inside'
misnamed=https://localhost:$(cat "$scratch/misnamed/port")/token
strimzi "$misnamed" "oauth.$trust"
ok "... and the server's name is checked" fails 'for another host name'
strimzi "$misnamed" "oauth.$trust oauth.ssl.endpoint.identification.algorithm=\"\""
ok '... unless the file turns that off' topics
strimzi '' oauth.access.token=given
topics
ok '... and a token in the file is sent as it is' grep -qx 'OAUTHBEARER given' "$scratch/logins"

# As a proxy, the plain token server refuses CONNECT.
proxy=http://u:proxy-secret@127.0.0.1:$(cat "$scratch/plain/port")
client "https://$server/token" "$trust"
ok 'an error names HTTPS_PROXY' fails 'with HTTPS_PROXY set' "HTTPS_PROXY=$proxy"
ok 'NO_PROXY applies' topics "HTTPS_PROXY=$proxy" NO_PROXY=localhost
client "http://localhost:$(cat "$scratch/plain/port")/token" ''
ok 'plain HTTP takes no proxy' topics "http_proxy=$proxy" "ALL_PROXY=$proxy"

client "https://$server/token" "$trust"
echo 500 >"$oauth/fault"
state oauth one-login
console_start --bootstrap-server "$address" "${config[@]}" --record "$scratch/trace"
poll grep -q 'HTTP status 500' "$scratch/console.log"
: >"$oauth/fault"
ok 'a console goes on when the token server returns' wait_text '3 topics'
poll grep -q 'broker 1.*refused to renew the login' "$scratch/console.log"
forget_requests
ok 'a refused second login leads to a new connection' poll grep -q '^1 sasl' "$scratch/requests"
keys q q
poll console_has_ended

client "https://$server/token" "$trust"
state oauth refuse-login
console_start --bootstrap-server "$address" "${config[@]}" --record "$scratch/refused.trace"
poll grep -q 'Next login in' "$scratch/refused.trace"
is 'a refused token is replaced once' "$(token_requests) $(requests sasl)" '2 2'
ok '... and the console says that it waits' wait_text 'kafops waits 5 minutes or longer'

client "https://$server/slow" "$trust"
console_start --bootstrap-server "$address" "${config[@]}"
poll test -s "$oauth/requests"
begun=$(now_ms)
keys q q
poll console_has_ended
ok 'quitting is prompt while a request hangs' in_time quitting $(($(now_ms) - begun)) 500

# The lock is free when all children of the command have ended.
client '' '' "sasl.oauthbearer.token.command=cd $scratch; flock held sh -c 'echo \$0 >began; sleep 60' \$PPID; echo x"
for signal in TERM ALRM; do
    rm -f "$scratch/began" "$scratch/held"
    topics &
    poll test -s "$scratch/began"
    kill -$signal "$(cat "$scratch/began")"
    wait $!
    ok "a hanging command's children end with kafops on SIG$signal" flock -w 5 "$scratch/held" true
done

client '' '' "sasl.oauthbearer.token.command=seq 2000 >&2; printf 'log in first\\\\033[2J' >&2; exit 1"
alone info "${config[@]}" >"$scratch/answer.log" 2>&1
is "info hides the command's error output from a pipe" \
    "$(grep -c 'log in first' "$scratch/answer.log")" 0
shell_start
send "\$KAFOPS topics --bootstrap-server $address ${config[*]}" Enter
wait_text 'exited with'
is '... and other commands hide it on a terminal' "$(screen | grep -c 'log in first')" 0
info="\$KAFOPS info --bootstrap-server $address ${config[*]}"
send "clear; $info >$scratch/file.out; $info --json | cat >>$scratch/file.out; echo ended \$?" Enter
wait_text 'ended 0'
is '... as does info with redirected output' "$({ screen; cat "$scratch/file.out"; } | grep -c 'log in first')" 0
send "clear; $info" Enter
wait_text 'Result:'
is '... but on a terminal its FAIL block has the last lines, as text' \
    "$(screen | sed -n '/^FAIL/,$s/^    | //p' | paste -sd ' ')" "$(seq -s ' ' 1992 2000) log in first^[[2J"

printf '%s\n' ops-secret proxy-secret "$(printf ops:ops-secret | base64)" >"$scratch/secrets"
cut -d . -f 3 "$oauth/tokens" | cut -c 1-16 >>"$scratch/secrets"
cut -d . -f 2 "$oauth/tokens" | cut -c 1-16 >>"$scratch/secrets"
is 'no secret or token is in the output, a log or a recording' \
    "$(cd "$scratch" && grep -lFf secrets all.out console.log trace refused.trace 2>&1)" ''
done_testing
