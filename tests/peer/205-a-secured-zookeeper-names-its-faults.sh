#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Bad files, certificates and logins for ZooKeeper, against zookeeper.py. e2e/271 has a real server.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/zk-secure.sh
. "$top_srcdir/tests/lib/zk-secure.sh"
command -v jq >/dev/null || skip_all "jq is not installed"

umask 077
peer=$scratch/peer tls=$scratch/tls
must "$top_srcdir/tests/peer/certs.sh" "$peer"
LD_PRELOAD='' "$top_srcdir/tests/peer/zookeeper.py" "$peer" &
at_exit "kill $!"
printf 'zookeeper.ssl.%s\n' client.enable=true "truststore.location=$peer/ca.pem" \
    "keystore.location=$peer/client.p12" keystore.password=pass >"$tls"
echo 'Client { a.DigestLoginModule required username="ops" password="ops-secret"; };' >"$scratch/jaas"
sed s/Client/KafkaClient/ "$scratch/jaas" >"$scratch/other-jaas"
poll test -f "$peer/ready"

at() { echo "127.0.0.1:$(cat "$peer/$1.port")"; }
requests() { xargs <"$peer/$1.requests"; }
# The long timeout keeps kafops from repeating a slow attempt.
login=(--zk-auth "sasl:$scratch/jaas" --zk-session-timeout 10m)
# fails SERVER STEP REGEX OPTION...
fails() { stops_at "$2" "$3" --zookeeper "$(at "$1")" "${login[@]}" "${@:4}"; }

ok 'a JAAS file needs the section Client' stops_at '' 'other-jaas: the file has no section Client' \
    --zookeeper "$(at good)" --zk-auth "sasl:$scratch/other-jaas"
ok "kafops expands the ~ after sasl:, because shells don't" says_once 'other-jaas: the file has no section' 1 \
    env HOME="$scratch" "$KAFOPS" topics --zookeeper "$(at good)" --zk-auth sasl:~/other-jaas
ok 'a JAAS file after digest: is named' stops_at '' 'jaas: this is a JAAS file. Write sasl:' \
    --zookeeper "$(at good)" --zk-auth "digest:$scratch/jaas"
ok 'a wrong store password is named' fails good '' 'wrong password.* zookeeper.ssl.keystore.password' \
    --zk-tls-config-file "$(tls_with keystore.password=wrong-secret)"
ok "a store's name isn't taken for a setting" fails good '' ': ssl.keystore.jks' \
    --zk-tls-config-file "$(tls_with keystore.location=ssl.keystore.jks)"
ok 'a wrong CA is named' fails good tls "server's certificate .* trust store \(zookeeper.ssl.truststore.location" \
    --zk-tls-config-file "$(tls_with "truststore.location=$peer/other-ca.pem")"
ok 'a wrong host name is named' fails wrong-host tls 'not for 127.0.0.1.* zookeeper.ssl.endpoint' --zk-tls-config-file "$tls"
ok 'an expired certificate is named' fails expired tls 'expired on 2021-02-03' --zk-tls-config-file "$tls"
: >"$scratch/info.log"
ok "... also next to a server that is down" stops_at tls 'expired on' "${login[@]}" \
    --zookeeper "$(at expired),$(at down)" --zk-tls-config-file "$tls"
is '... and is tried only once' "$(grep -c 'zk.* failed at TLS' "$scratch/info.log")" 1
printf '%s\n' openssl_conf=init '[init]' providers=list '[list]' base=on '[on]' activate=1 >"$scratch/openssl.cnf"
ok 'an openssl.cnf that leaves no cipher is named' says_once 'Check the providers in openssl.cnf' 1 \
    env OPENSSL_CONF="$scratch/openssl.cnf" "$KAFOPS" topics --zookeeper "$(at good)" --zk-tls-config-file "$tls"
is 'none of these servers got a request' "$(requests good)$(requests wrong-host)$(requests expired)" ''

ok 'a refused login is named' stops_at login 'refused the login as ops' "${login[@]}" \
    --zookeeper "$(at refusing),$(at refusing),$(at refusing)"
is '... and is not tried on the other servers' "$(requests refusing)" 'connect 102 102'
sed "s/\"ops\"/\"\${user.name}\"/" "$scratch/jaas" >"$scratch/own-jaas"
harness_env+=(LOGNAME=ann)
ok "a JAAS file can use Java's user.name" stops_at login 'the login as ann' \
    --zookeeper "$(at refusing)" --zk-auth "sasl:$scratch/own-jaas"
ok 'a server without SASL is named' fails ignoring login 'ignored the login'
is '... and gets no read' "$(requests ignoring)" 'connect 102'
ok 'a server must prove that it knows the password' fails unproven login "the server can't prove"
ok 'an old server closes the connection' stops_at login 'closed the connection during the login' "${login[@]}" \
    --zookeeper "$(at closing),$(at closing),$(at closing)"
is '... as a dying one does, so one more server is tried' "$(requests closing)" 'connect 102 connect 102'
ok 'another service is named' fails http session 'a web server .* not ZooKeeper'

# The console waits for the login, so the relay is open.
console_start --zookeeper "$(at silent)" "${login[@]}" -v
ok 'the console names the step that takes long' wait_text "hasn't completed the login"
relay=$(sed -n 's/.*the relay at \(127[0-9.:]*\) .*/\1/p' "$scratch/console.log")
ok 'the relay closes the connection of another process' \
    timeout 60 bash -c "cat </dev/tcp/${relay/://}"

console_start 400x24 --zookeeper "$(at good)" "${login[@]}" --zk-tls-config-file "$tls" -v --record "$scratch/trace"
ok 'the console pauses after a refused login' wait_text -E 'next try in [0-9]{2} s'
keys q
ok '... and still quits' ended_with 0
is '... after one attempt' "$(requests good)" 'connect 102 102'
ok 'no output, log or trace has a password' has_no_secret "$scratch"/{said,info.log,console.log,trace}
done_testing
