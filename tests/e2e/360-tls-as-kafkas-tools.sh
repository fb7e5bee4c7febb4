#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# TLS on Kafka 2.8.2 as Kafka's own tools have it: with the same file they connect, kafops does, and so does librdkafka, which reads the past
# of consumer groups. What Kafka's tools refuse, kafops refuses. The files are:
#   all      a client certificate with an intermediate CA, a trust store with nothing but the broker's own certificate, ciphers by Java's names
#   weak     a broker certificate of RSA 1024 with SHA-1, of a CA that has expired and is in the trust store
#   own      an expired broker certificate that is itself in the trust store
#   expired  the same certificate, and only its CA in the trust store: refused
#   secrets  passwords from the file and directory providers, PROTOCOL://host:port as the bootstrap server
#   wild     a broker certificate with wildcards that Java accepts and OpenSSL doesn't
#   second   no bootstrap server, and the first TLS listener in ZooKeeper is unreachable; a password
#            from the environment provider, which the tools of 2.8.2 don't have

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v jq >/dev/null || skip_all "jq is not installed"
command -v keytool >/dev/null || skip_all "keytool is not installed"
cd "$scratch" || exit
password=sandbox-secret
# A wildcard needs a host name with dots. The C library resolves this name to 127.0.0.1 without DNS.
# Java finds it in a hosts file.
dotted=0x7f.0.0.1
printf '127.0.0.1 %s\n' localhost "$HOSTNAME" "$dotted" >hosts

# ---- certificates ----

# old_certificate: of a CA of its own, as none is made any more. Without the system's openssl.cnf, which may forbid SHA-1.
old_certificate()
{
    local OPENSSL_CONF=$scratch/old.conf
    export OPENSSL_CONF
    cat >old.conf <<'END'
[req]
distinguished_name = any
[ca]
default_ca = this
[this]
database = index.txt
new_certs_dir = .
default_md = sha1
policy = any
rand_serial = yes
[any]
commonName = supplied
[root]
basicConstraints = critical,CA:TRUE
[own]
subjectAltName = DNS:localhost
END
    : >index.txt
    openssl genrsa -out old-ca.key 1024
    openssl req -new -key old-ca.key -subj /CN=old-ca -out old-ca.csr
    openssl ca -batch -notext -selfsign -keyfile old-ca.key -in old-ca.csr -extensions root \
        -startdate 20100101000000Z -enddate 20200101000000Z -out old-ca.pem
    openssl genrsa -out old.key 1024
    openssl req -new -key old.key -subj /CN=localhost -out old.csr
    openssl ca -batch -notext -cert old-ca.pem -keyfile old-ca.key -in old.csr -extensions own -days 30 -out old.pem
    openssl pkcs12 -export -name old -inkey old.key -in old.pem -certfile old-ca.pem -passout "pass:$password" -out old.p12
}

# own_certificate: of an intermediate CA, which the broker doesn't know.
own_certificate()
{
    local certs=$KAFOPS_SANDBOX_DIR/certs
    openssl ecparam -name prime256v1 -genkey -noout -out middle.key
    openssl req -new -key middle.key -subj /CN=middle.example -out middle.csr
    openssl x509 -req -in middle.csr -CA "$certs/ca.pem" -CAkey "$certs/ca.key" -set_serial 1 -days 30 \
        -extfile <(echo basicConstraints=critical,CA:TRUE) -out middle.pem
    openssl ecparam -name prime256v1 -genkey -noout -out own.key
    openssl req -new -key own.key -subj /CN=ops -out own.csr
    openssl x509 -req -in own.csr -CA middle.pem -CAkey middle.key -set_serial 2 -days 30 -out own.pem
    openssl pkcs12 -export -name own -inkey own.key -in own.pem -certfile middle.pem -passout "pass:$password" -out client.p12
}

wild_certificate()
{
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout wild.key \
        -subj /CN=wild -addext 'subjectAltName=DNS:0x*.0.*.1,DNS:*.1' -days 30 -out wild.pem
    openssl pkcs12 -export -inkey wild.key -in wild.pem -passout "pass:$password" -out wild-broker.p12
}

# store NAME PEM: a trust store of one certificate, as keytool makes it.
store() { keytool -importcert -noprompt -alias one -file "$2" -keystore "$1.p12" -storetype PKCS12 -storepass "$password"; }

# settings NAME LISTENER LINE...: a client.properties for that listener.
# The timeout is the default of kafops. Kafka's tool has 5 s, which includes its first TLS handshake.
settings()
{
    local name=$1 port=BROKER1_$2_PORT
    shift 2
    (umask 077; printf '%s\n' "bootstrap.servers=localhost:${!port}" security.protocol=SSL "ssl.truststore.location=$scratch/$name.p12" \
        "ssl.truststore.password=$password" request.timeout.ms=30000 "$@" >"$name.properties")
}

{ old_certificate && wild_certificate; } >certificates.log 2>&1 || bail_out "no certificate: $(tail -n 3 certificates.log)"
kafka_up 2.8.2 1 --tls --bad-certificates
sandbox stop-broker 1 >/dev/null 2>&1
# changed KEY SED: a setting of the broker, edited, for --set.
changed() { sed -n "/^$1=/{$2;s/^/1:/p}" "$KAFOPS_SANDBOX_DIR/broker-1/server.properties"; }
# The listener SSL moves to another port and still advertises the old port.
sandbox start-broker 1 --set "$(changed listeners "s/:$BROKER1_SSL_PORT,/:0,/")" \
    --set "$(changed advertised.listeners "s,WRONG_HOST://localhost,WRONG_HOST://$dotted,")" \
    --set "1:listener.name.wrong_host.ssl.keystore.location=$scratch/wild-broker.p12" \
    --set "1:listener.name.self_signed.ssl.keystore.location=$scratch/old.p12" >/dev/null 2>&1
sandbox make team.quiet 1 1
# The broker creates __consumer_offsets first, which can outlast the tool's default of 5 s.
sandbox kafka consumer-groups --group billing --topic team.quiet --reset-offsets --to-latest --execute \
    --timeout 60000 >group.out 2>&1 || diag <group.out
{
    own_certificate
    certs=$KAFOPS_SANDBOX_DIR/certs
    store all "$certs/good.pem"
    store weak old-ca.pem
    store wild wild.pem
    store own "$certs/expired.pem"
    store expired "$certs/ca.pem"
} >>certificates.log 2>&1
settings all MTLS "ssl.keystore.location=$scratch/client.p12" "ssl.keystore.password=$password" "ssl.key.password=$password" \
    ssl.enabled.protocols=TLSv1.2 ssl.cipher.suites=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
settings weak SELF_SIGNED
settings own EXPIRED
settings expired EXPIRED
printf 'store=%s\n' "$password" >secrets
chmod 600 secrets
(umask 077; mkdir vault; printf %s "$password" >vault/key)
providers=org.apache.kafka.common.config.provider
settings secrets MTLS config.providers=files,dir "config.providers.files.class=$providers.FileConfigProvider" \
    "config.providers.dir.class=$providers.DirectoryConfigProvider" \
    "ssl.keystore.location=$scratch/client.p12" "ssl.keystore.password=\${dir:$scratch/vault:key}"
sed -i -e "s,^ssl.truststore.location=.*,ssl.truststore.location=$scratch/expired.p12," \
    -e "s,^ssl.truststore.password=.*,ssl.truststore.password=\${files:$scratch/secrets:store}," \
    -e 's,^bootstrap.servers=,&SSL://,' secrets.properties
settings wild WRONG_HOST
sed -i "s/=localhost:/=$dotted:/" wild.properties
sed "s/=$dotted:/=0x7f.0.1:/" wild.properties >too-deep.properties
export STORE_PASSWORD=$password
cp all.p12 second.p12
settings second MTLS config.providers=env "config.providers.env.class=$providers.EnvVarConfigProvider" \
    "ssl.keystore.location=$scratch/client.p12" "ssl.keystore.password=\${env:STORE_PASSWORD}"
sed -i /^bootstrap.servers=/d second.properties

# ---- who connects ----

# java NAME: does Kafka's own tool reach the broker?
java_connects()
{
    JAVA_TOOL_OPTIONS="-Djdk.net.hosts.file=$scratch/hosts -Djdk.net.allowAmbiguousIPAddressLiterals=true" \
        sandbox kafka broker-api-versions --bootstrap-server "$(sed -n 's/^bootstrap\.servers=//p' "$1.properties")" \
        --command-config "$1.properties" >"$1.java" 2>&1
    grep -q 'Metadata(3): ' "$1.java"
}
kafops_connects()
{
    "$KAFOPS" topics --from brokers --json --command-config "$1.properties" "${@:2}" >"$1.out" 2>"$1.err"
    [ "$(jq -r .sources.brokers "$1.out")" = live ] || { diag <"$1.err"; return 1; }
}
# Only librdkafka can read the time of a commit.
librdkafka_connects()
{
    "$KAFOPS" groups --json --zookeeper "$KAFOPS_ZK" --command-config "$1.properties" | tee "$1.groups" |
        jq -e '.items[0].last_commit_at' >/dev/null || { diag <"$1.groups"; return 1; }
}

for name in all weak own secrets wild; do
    ok "$name: Kafka's own tool connects" java_connects "$name"
    ok "... kafops does" kafops_connects "$name"
    ok "... librdkafka does" librdkafka_connects "$name"
done
ok "expired: Kafka's own tool refuses the certificate" eval '! java_connects expired && grep -q "SSL handshake failed" expired.java'
ok '... so does kafops, which says why' eval '! kafops_connects expired 2>/dev/null && grep -q "certificate (CN=localhost) expired on 2021-02-03" expired.err'

ok 'a wildcard stands for one label only' eval '! kafops_connects too-deep >/dev/null 2>&1 && grep -q "certificate.*0x7f.0.1" too-deep.err'
ok 'second: kafops uses the next listener' kafops_connects second --zookeeper "$KAFOPS_ZK"
ok '... librdkafka does' librdkafka_connects second

# ---- a weak certificate ----

is 'a command warns of a weak certificate once' "$(jq -r '.warnings[]' weak.groups | grep weak)" \
    "localhost: the broker's certificate is weak (SHA-1 signature, RSA key below 2048 bits). Replace it"
is '... and not of a strong certificate' "$(jq -c .warnings all.out)" '[]'
console_start --zookeeper "$KAFOPS_ZK" --command-config "$scratch/weak.properties"
ok 'the console warns, too' wait_text "certificate is weak"
keys q
ok 'the console ends' ended_with 0

# ---- not a broker ----

"$KAFOPS" topics --from brokers --bootstrap-server "$KAFOPS_ZK" >zk.out 2>zk.err
ok 'ZooKeeper as a bootstrap server is named' grep -q 'this is a ZooKeeper server, not a Kafka broker. Use --zookeeper for it' zk.err || diag <zk.err

# ---- no broker ----

sandbox stop-broker 1 >/dev/null 2>&1
"$KAFOPS" dirs --zookeeper "$KAFOPS_ZK" >down.out 2>down.err
ok 'a command says that all brokers are down' grep -q 'brokers: all brokers are down' down.err || diag <down.err
done_testing
