#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What kafops info says of a client.properties: each line with its place, secrets masked, what is not used, what is wrong. Handed
# cases among them.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"

cases=$top_srcdir/tests/cases
command -v jq >/dev/null || skip_all "jq is not installed"
command -v openssl >/dev/null || skip_all "openssl is not installed"
cd "$scratch" || exit 1

# info FILE [ARG...]: standard output, standard error and the status are in out, err and $status.
info() { "$KAFOPS" info --json --command-config "$@" >out 2>err; status=$?; }
# put FILE LINE...: that nobody else may read.
put() { (umask 077; printf '%s\n' "${@:2}" >"$1"); }
# lines FILE: NAME=VALUE@LINE of each setting from it.
settings() { jq -r --arg f "$1:" '.items[] | select(.set_by | startswith($f)) | "\(.name)=\(.value)@\(.set_by[($f | length):])"' out; }
warnings() { jq -r '.warnings[]' out; }
warned() { warnings | grep -Fxq -- "$1" || { warnings | diag; return 1; }; }
no_secret() { ! grep -Eqs -- 'geheim|s3cret|pa55' out err log; }

# ---- handed cases ----
cp "$cases/SC-01-client.properties" "$cases/SC-03-jaas.properties" .
chmod 600 ./*.properties
info SC-01-client.properties
is 'SC-01: each line is read as Java reads it' "$(settings SC-01-client.properties)" \
    'bootstrap.servers=b1.example:9092,b2.example:9092@3
security.protocol=SASL_SSL@5
ssl.truststore.password=***@6
ssl.truststore.location=C:\certs\trust.jks@7
***=@8
***=@9
unicode.name=***@10'
ok '... the blank behind the password is kept, and said' warned 'SC-01-client.properties:6: ssl.truststore.password begins or ends with a space. kafops keeps the space; Kafka'\''s own tools remove it'
ok '... what is not known is said' warned 'SC-01-client.properties: unknown settings, ignored: line 8, line 9, unicode.name (line 10)'
is '... and that the store of another machine is not here' "$status,$(cat err),$(jq -c .complete out)" \
    '5,kafops: SC-01-client.properties: line 7, column 1: ssl.truststore.location: C:\certs\trust.jks: No such file or directory,false'
ok '... the password is not shown' no_secret
info SC-03-jaas.properties
is 'SC-03: the fault is named' "$status,$(cat err)" \
    '5,kafops: SC-03-jaas.properties: line 3, column 18: sasl.jaas.config: character 96: it must end with ;'
is '... the lines are shown, the login line not at all' "$(settings SC-03-jaas.properties)" \
    'security.protocol=SASL_SSL@1
sasl.mechanism=SCRAM-SHA-512@2
sasl.jaas.config=***@3'
ok '... nor the password' no_secret
"$KAFOPS" topics --zookeeper localhost:1 --command-config SC-03-jaas.properties >out 2>err
is '... other commands refuse it at the start' "$?,$(wc -l <err)" 1,1
"$KAFOPS" --zookeeper localhost:1 --command-config SC-03-jaas.properties >out 2>err
is '... so does the console' "$?,$(cat err)" \
    '1,kafops: SC-03-jaas.properties: line 3, column 18: sasl.jaas.config: character 96: it must end with ;'

# ---- a crash ----
# crash_report: bash's report of a kafops that gets SIGABRT while it waits for a password.
crash_report()
{
    rm -f pipe && mkfifo pipe && exec 3<>pipe
    put c sasl.password=file:pipe
    ulimit -S -c hard
    LC_ALL=C bash -c '"$@" & echo $! >pid; wait $!' _ "$KAFOPS" info --command-config c 2>&1 3>&- &
    poll eval 'ls -l "/proc/$(cat pid)/fd" | grep -q "$scratch/pipe"' 2>/dev/null
    kill -ABRT "$(cat pid)"
    wait $!
}
is 'a crash leaves no core file once kafops reads secrets' "$(crash_report | grep -o 'Aborted *[(a-z )]*' | xargs)" Aborted

# ---- what is shown ----
put c security.protocol=sasl_plaintext sasl.mechanism=SCRAM-SHA-512 \
    'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="ops" password="geheim";' \
    bootstrap.servers=b1:9092 acks=all metadata.broker.list=b2:9092 client.idd=x
info c -v --log-file log
is 'a good file is status 0' "$status,$(cat err),$(jq -c .complete out)" 0,,true
is '... a login line without its password' "$(settings c | sed -n 3p)" \
    'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="ops" password=***;@3'
is '... all that is worth a word is' "$(warnings)" \
    'c:4: bootstrap.servers is ignored: metadata.broker.list in line 6 is the same setting and comes later
c:7: unknown setting client.idd. Did you mean client.id?
c: unknown settings, ignored: client.idd (line 7)
c: settings that kafops ignores: acks (line 5)'
ok '... also in the log' grep -Fq 'WARN reach: c: settings that kafops ignores: acks (line 5)' log
ok '... the password nowhere' no_secret
is 'the option that named it is shown' "$(jq -c '.items[] | select(.name == "command-config") | [.value, .set_by]' out)" \
    '["c","option --command-config"]'
fake_server http
KAFOPS_BOOTSTRAP_SERVER=127.0.0.1:$server_port info c --timeout 500ms
is 'so is a variable' "$(jq -c '.items[] | select(.name == "bootstrap-server") | [.value, .set_by]' out)" \
    "[\"127.0.0.1:$server_port\",\"variable KAFOPS_BOOTSTRAP_SERVER\"]"
ok '... and what it overrules' warned 'c:6: metadata.broker.list is ignored because KAFOPS_BOOTSTRAP_SERVER is given'
"$KAFOPS" info --output table --from zookeeper --command-config c >out 2>err # with this --from, it connects to no broker
is 'the table has them, too' "$(awk '$1 == "acks" { print $2, $3 }' out),$(grep -c '^kafops: c' err)" 'all c:5,4'
put c $'evil\e[2J.client.id=\x1b]0;x\a'
info c
ok 'names from a file stay text' grep -Fq 'evil^[[2J.client.id (line 1)' out
chmod 644 c && printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN sasl.username=u sasl.password=geheim >c
info c
ok 'a password that everybody may read is said' warned 'c: every user of this machine can read this file, and it holds a password. Run chmod o-r on it'
ok '... and not shown' no_secret

# ---- certificates ----
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca.example -keyout ca.key -out ca.pem -days 30 2>openssl.log || bail_out 'no certificate could be made'
put c security.protocol=SSL
SSL_CERT_FILE=$scratch/none SSL_CERT_DIR=$scratch/none info c
is 'a system without CAs is said, with the setting to use' "$status,$(cat err)" \
    "5,kafops: c: this machine has no CA certificates (searched $scratch/none and $scratch/none). Set ssl.truststore.location to a file with the CA of the brokers' certificates"
SSL_CERT_FILE=$scratch/ca.pem info c
is '... with some it is fine' "$status,$(warnings)" 0,
mkdir cas && cp ca.pem cas
put c security.protocol=SSL ssl.ca.location=cas
info c
is 'a folder of CAs that OpenSSL can not use is said' "$status,$(cat err)" \
    '5,kafops: c: line 2, column 1: ssl.ca.location: cas: the folder has no certificates under the names that OpenSSL looks for. Run openssl rehash on it, or name a file'
openssl rehash cas
info c
is '... what mends it mends it' "$status,$(warnings)" 0,
put c 'ssl.ca.location=ca.pem' 'sasl.mechanism=PLAIN'
info c
is 'settings without effect are said' "$status,$(warnings)" \
    '0,c:1: ssl.ca.location has no effect because security.protocol is PLAINTEXT. Is SSL, SASL_PLAINTEXT or SASL_SSL meant?'

# ---- files that are none ----
info nowhere
is 'a file that is not there is status 5 for info' "$status,$(cat err)" '5,kafops: --command-config: nowhere: No such file or directory'
"$KAFOPS" topics --zookeeper localhost:1 --command-config . >out 2>err
is '... 1 for the others, a folder, too' "$?,$(cat err)" '1,kafops: --command-config: .: this is a folder. Name a file'
"$KAFOPS" info --command-config <(printf 'client.id=from-a-pipe\n') --json >out 2>err
ok 'a pipe is read' grep -q from-a-pipe out
mkfifo fifo
"$KAFOPS" info --command-config fifo --json >out 2>err
is 'one that nobody writes to is a sentence, at once' "$?,$(cat err)" '5,kafops: --command-config: fifo: this is a pipe, and no program writes to it'
"$KAFOPS" topics --zookeeper localhost:1 --command-config fifo >out 2>err
is '... for other commands, too' "$?,$(cat err)" '1,kafops: --command-config: fifo: this is a pipe, and no program writes to it'
exec 3<>fifo
"$KAFOPS" info --command-config fifo --json >out 2>err 3>&- &
pid=$!
begun() { [ "$(readlink "/proc/$pid/exe")" = "$(readlink -f "$KAFOPS")" ]; }
opened() { begun && find "/proc/$pid/fd" -lname '*/fifo' 2>/dev/null | grep -q .; }
poll opened
printf 'client.id=from-a-fifo\n' >&3
exec 3>&-
wait "$pid"
ok 'one that somebody is about to write to is read' grep -q from-a-fifo out
exec 3<>fifo
"$KAFOPS" info --command-config fifo >out 2>err 3>&- &
pid=$!
# A signal to the shell that is about to become the program may be lost.
poll begun
kill -TERM "$pid"
wait "$pid"
is 'one whose writer says nothing can be left by a signal' "$?" 143
exec 3>&-
done_testing
