#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=../e2e/servers.sh
. "$(dirname "$0")/../e2e/servers.sh"

cd "$scratch" || exit
info() { isolated "$KAFOPS" info "$@" </dev/null; }
# table ARG...: keeps the diagnosis in `out`, and as one line in `prose`.
table()
{
    info "$@" >all 2>&1
    status=$?
    sed -n '/^$/,$p' all >out
    sed 's/\\$//' out | tr -s ' \n' ' ' >prose
}
says() { grep -qF -- "$1" prose || { cat out && false; }; }
lacks() { ! grep -F -- "$1" prose; }
# steps SERVER ARG...: prints the steps that apply, as STEP:RESULT.
steps()
{
    info "${@:2}" --output tsv 2>/dev/null |
        awk -F'\t' -v key="$1_step_" 'sub("^" key, "", $1) && $2 != "not-used" { print $1 ":" $2 }' | xargs
}
first() { steps bootstrap_1 --bootstrap-server "$@"; }

serve closed python3 -c 'import signal, socket
s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1], flush=True); signal.pause()'
closed=127.0.0.1:$server_port
fake_server silent
silent=127.0.0.1:$server_port
brokers_up 3
read -r port1 port2 _ <ports

# ---- bootstrap servers ----

is 'a name that is unknown stops at the name' "$(first kafka.invalid:9092)" \
    'name:failed tcp:not-reached kafka:not-reached'
is 'a closed port stops at TCP' "$(first "$closed")" 'name:ok tcp:failed kafka:not-reached'
is 'a dead proxy stops at the proxy' "$(first kafka.invalid:9092 --proxy "socks5://$closed")" \
    'proxy:failed tcp:not-reached kafka:not-reached'
echo security.protocol=SSL >tls
echo ssl.truststore.type=PEM >>tls
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=ca -keyout ca.key -out ca.pem 2>/dev/null
echo ssl.truststore.location=ca.pem >>tls
fake_server http
is 'a port without TLS stops at TLS' "$(first "127.0.0.1:$server_port" --command-config tls)" \
    'name:ok tcp:ok tls:failed kafka:not-reached'
begun=$(now_ms)
is 'a silent server stops at the first request' "$(first "$silent" --timeout 1s)" 'name:ok tcp:ok kafka:failed'
ok '... within --timeout' in_time info $(($(now_ms) - begun)) 1000

# login_peer NUMBER SCRIPT: a broker that accepts any mechanism, and then follows SCRIPT.
login_peer()
{
    serve "peer$1" "$top_builddir/tests/peer/peer" "accept; expect ApiVersions 3
        answer 0000 04 0003 0000 0007 00 0011 0000 0001 00 0024 0000 0000 00 00000000 00
        expect SaslHandshake 1; answer 0000 00000000; $2"
}
printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN \
    'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="u" password="hush";' >login
login_peer 1 'expect SaslAuthenticate 0; answer 003a ffff 00000000; bye'
: >silent.stderr
table --bootstrap-server "127.0.0.1:$server_port,$silent" --command-config login
ok 'a refused login stops at the login' grep -qE ":$server_port +ok +ok +n/a +ok +FAIL " out
ok '... and the next server is not reached' grep -qE "$silent +- +- +n/a +- +- " out
is '... nor tried' "$status $(wc -c <silent.stderr)" '5 0'
printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER "sasl.oauthbearer.token.endpoint.url=http://$closed/" \
    sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler \
    sasl.login.retry.backoff.max.ms=100 \
    'sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="u" clientSecret="hush";' >oauth
login_peer 2 bye
is 'a token that kafops fails to get stops at the login' \
    "$(first "127.0.0.1:$server_port" --command-config oauth --timeout 2s)" 'name:ok tcp:ok kafka:ok login:failed'

table --bootstrap-server "$address,$closed"
ok 'a later bootstrap server is tried too' says 'FAIL: 1 bootstrap server stops at TCP'
is '... and leaves the exit status alone' "$status" 0
ok 'replicas in sync are not mentioned' lacks inter-broker
table --bootstrap-server kafka.invalid:9092
ok 'a forward of the bootstrap address announces the second step' says "then shows the brokers' ports"
table --bootstrap-server kafka.invalid:9092 --proxy "socks5://$closed"
ok 'a dead proxy gets its command on one line' grep -qx "    ssh -f -N -D ${closed#*:} JUMP" out

# ---- a file alone ----

echo "bootstrap.servers=$address" >alone
table --command-config alone
ok 'a file alone connects' says 'kafops reaches 2 of 2 brokers'
printf '%s\n' "bootstrap.servers=$silent" "client.id=$(printf %0100d 0)" >alone
: >silent.stderr
info --command-config alone --json >all && info --command-config alone --output tsv >all
is '... but not for JSON or TSV' "$? $(wc -c <silent.stderr)" '0 0'
begun=$(now_ms)
table --command-config alone
ok '... and gives up soon' in_time info $(($(now_ms) - begun)) 6000
ok '... and offers more time' says 'use --timeout 30s'
is '... with the exit status of the file' "$status $(grep -c ^FAIL out)" '0 1'
is 'a long value widens only its own row' "$(awk 'length > 80 && !/^kafops: / { print $1, $3 }' all)" \
    'client.id alone:2'

# ---- certificates ----

"$top_srcdir/tests/peer/certs.sh" certs >/dev/null 2>&1
# refused_tls NAME LINE...: the broker has a certificate of ca, and wants one.
refused_tls()
{
    serve "$1" "$top_builddir/tests/peer/peer" --tls certs/good.{pem,key} --client-ca certs/ca.pem accept-fails
    printf '%s\n' security.protocol=SSL "${@:2}" >tls
    table --bootstrap-server "127.0.0.1:$server_port" --command-config tls --timeout 2s
}
refused_tls stranger ssl.ca.location=certs/ca.pem ssl.{certificate.location=certs/stranger.pem,key.location=certs/stranger.key}
ok 'a refused client certificate is named' says 'is CN=ops, issued by CN=other-ca.example, valid until 2'
ok '... with what the broker needs' says "the broker's trust store needs that issuer"
refused_tls other ssl.ca.location=certs/other-ca.pem
ok 'an unknown CA is shown with the trusted ones' says 'The trust store has CN=other-ca.example.'
cat certs/{other-ca,client,stranger,remote,wrong-host}.pem >many.pem
refused_tls many ssl.ca.location=many.pem
ok '... but only with a few' says 'and 2 more.'

serve forwarded "$top_builddir/tests/peer/peer" --tls certs/remote.{pem,key} accept-fails
printf '%s\n' security.protocol=SSL ssl.ca.location=certs/ca.pem >tls
table --bootstrap-server "127.0.0.1:$server_port" --command-config tls --timeout 2s
ok "another name's certificate on loopback may be a forwarded port" says "--map-address BROKER:PORT=127.0.0.1:$server_port"

# ---- brokers ----

is 'a broker that works passes each step' "$(steps broker_2 --bootstrap-server "$address")" \
    'name:ok tcp:ok kafka:ok rights:ok'
is 'a wrong map stops at the id' "$(steps broker_2 --bootstrap-server "$address" --map-address "127.0.0.1:$port2=$address")" \
    'name:ok tcp:ok kafka:ok id:failed rights:not-reached'
state forbid-settings
is 'an id that kafops may not check is unknown' \
    "$(steps broker_1 --bootstrap-server "$address" --map-address "$address=$address")" 'name:ok tcp:ok kafka:ok id: rights:failed'
table --bootstrap-server "$address"
ok 'only the missing right is requested' says '--allow-principal User:ANONYMOUS --operation DescribeConfigs If'
state lack-reassignments forbid-metadata
is 'rights that no answer shows are unknown' \
    "$(answer_of '[.items[] | select(.name | startswith("right_")).value]' info | cut -d' ' -f2)" '[null,"ok",null]'

mkdir controller
echo kraft lack-metadata >controller/state
LD_PRELOAD='' "$top_srcdir/tests/peer/cluster.py" controller 0 >controller/log 2>&1 &
at_exit "kill $!"
poll test -s controller/address
state kraft "at-2=$(cat controller/address)"
table --bootstrap-server "$address"
ok "a broker that advertises a controller's port is named" says 'Check advertised.listeners of broker 2.'
ok '... and the client needs no other address' lacks "Use a broker's address"
state at-1=one.invalid:9092 at-2=two.invalid:9092
table --bootstrap-server "$address"
is 'the last line is the result' "$(tail -n 1 all)" 'Result: kafops reaches no broker; brokers 1, 2 stop at the name.'
ok 'names that are unknown here get the forwards' says 'ssh -f -N -L 19001:one.invalid:9092 -L 19002:two.invalid:9092 JUMP'
# printed OPTION: the arguments of the printed command that has this option.
printed() { grep -oE "kafops info --bootstrap-server [^ ]+( $1 [^ ]+)+" prose | cut -d' ' -f3-; }
read -ra words <<<"$(printed --map-address | sed "s/:19001/:$port1/; s/:19002/:$port2/")"
ok '... and the printed map works' grep -q 'reaches 2 of 2' <(info "${words[@]}")
mkdir socks
printf '%s\n' "one.invalid:9092 $port1" "two.invalid:9092 $port2" >socks/table
LD_PRELOAD='' "$top_srcdir/tests/peer/socks_proxy.py" socks &
at_exit "kill $!"
poll test -s socks/port
read -ra words <<<"$(printed --proxy | sed "s/:1080/:$(cat socks/port)/")"
ok '... and so does the printed proxy' grep -q 'reaches 2 of 2' <(info "${words[@]}")
table --bootstrap-server three.invalid:9092 --proxy "socks5://127.0.0.1:$(cat socks/port)"
ok 'a tunnel that closes may also mean a wrong protocol' says 'a listener with another security.protocol than PLAINTEXT'
ok 'another command points to info' grep -q -- '--proxy or --map-address; run kafops info' <(alone dirs 2>&1)
console_start --bootstrap-server "$address"
ok '... and so does the console' wait_text "names don't resolve here. Run kafops info"

state "at-1=$closed" down-2
table --bootstrap-server "$address"
ok 'a single broker that advertises loopback gets a map to the bootstrap server' \
    says "loopback address, which works only on their own host (advertised.listeners). There is only one broker"
read -ra words <<<"$(printed --map-address)"
ok '... which works' grep -q 'reaches 1 of 1' <(info "${words[@]}" 2>&1)
state "$(seq -f "at-%g=$closed" 3 52)"
table --bootstrap-server "$address"
is '50 brokers with one problem get one paragraph' "$(grep -c '^FAIL' out) $(grep -c '^47 more' out)" '1 1'
is '... and no line is wider than 80 columns' "$(awk 'length > 80' out)" ''

# ---- inter-broker addresses. Broker 1 leads, and broker 2 lags. ----

state kraft shrunk "inter-1=$closed" "inter-2=$silent"
table --bootstrap-server "$address"
ok "a leader's closed inter-broker address is a possible cause" says "possible cause is the address $closed (broker 1)"
state kraft shrunk "inter-1=$silent" "inter-2=$closed"
table --bootstrap-server "$address"
ok "on KRaft a follower's address is none" lacks 'ossible cause'
state shrunk "inter-1=$closed" "inter-2=$closed"
table --bootstrap-server "$address"
ok 'if all are closed, they may be on another network' says "network that kafops can't see"
ok '... and the result blames none' lacks 'Replicas lag'
state shrunk at-1=one.invalid:9092 at-2=two.invalid:9092 inter-1=inner.invalid:9091 inter-2=two.invalid:9092
table --bootstrap-server one.invalid:9092 --proxy "socks5://127.0.0.1:$(cat socks/port)" --timeout 1s
ok 'a proxy that reports success and then closes hides nothing' says 'possible cause is the address inner.invalid:9091'
: >silent.stderr
state "inter-1=$silent" "inter-2=$silent"
table --bootstrap-server "$address"
is 'without lag kafops tries no inter-broker address' "$(wc -c <silent.stderr)" 0

# ---- the certificates of listeners ----

# expired_listener NAME: it wants a client certificate, and takes one connection.
expired_listener() { serve "$1" "$top_builddir/tests/peer/peer" --tls certs/expired.{pem,key} --client-ca certs/ca.pem accept-fails; }
expired_listener inner
state kraft inner-tls "inter-1=127.0.0.1:$server_port" "inter-2=$closed"
table --bootstrap-server "$address"
ok 'an expired inter-broker certificate is shown, though kafops uses no TLS' says 'broker 1, inner (inter-broker): EXPIRED on 2021-02-03'
ok '... as a fault' says 'FAIL: the certificate of inner (inter-broker) has expired on broker 1'
ok '... with the setting to change' says listener.name.inner.ssl.keystore.location
ok 'the expiry of an unreachable listener is unknown' says 'broker 2, inner (inter-broker): unknown'
expired_listener hostless
state kraft tls=good inner-tls "inter-1=:$server_port"
printf '%s\n' security.protocol=SSL ssl.ca.location=certs/ca.pem >tls
is 'the items have each listener, also one without a host and the one that kafops uses' \
    "$(info --bootstrap-server "$address" --command-config tls --output tsv | awk '/^broker_1.*_certificate/ { print $1, $2 }' | xargs)" \
    'broker_1_listener_inner_certificate expired broker_1_listener_unnamed_certificate ok'
done_testing
