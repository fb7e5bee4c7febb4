#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The archive of `make release`, and its program in a root that has nothing else.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"
# shellcheck source=../e2e/servers.sh
. "$top_srcdir/tests/e2e/servers.sh"
# shellcheck source=root.sh
. "$top_srcdir/tests/install/root.sh"

static() { isolated "${bare[@]}" /kafops "$@" </dev/null; }
# secured ARG...: with the settings, at $server. Keeps the output for `warns`.
secured() { static "$@" --bootstrap-server "$server" --command-config /settings >"$scratch/answer.log" 2>&1; }
settings() { printf '%s\n' "$@" | put /settings; }
show_answer() { diag <"$scratch/answer.log" && false; }
connects() { { secured topics && warns '^t0 '; } || show_answer; }
fails_with() { { ! secured topics && warns "$1"; } || show_answer; }
last_user() { static journal --json | jq -r '.items | map(select(.phase == "intent")) | last.user | "\(.uid) \(.login)"'; }
delete_topic() { secured delete --operate --execute --expect-count 1 --topic "$1" || show_answer; }

# lacking FOLDER FILE...: prints the files that are missing or empty.
lacking()
{
    local file
    for file in "${@:2}"; do [ -s "$1/$file" ] || echo "$file"; done
}

# ---- the archive ----

name=kafops-$("$KAFOPS" --version | sed -n '1s/kafops \(.*\),.*/\1/p')-linux-$(uname -m)
[ -f "$top_builddir/$name.tar.gz" ] || bail_out "$name.tar.gz is missing: make release"
cp "$top_builddir/$name".tar.gz{,.sha256} "$scratch"
cd "$scratch" || exit
ok 'the checksum fits a copy of the archive' sha256sum --check "$name.tar.gz.sha256"
must tar -xf "$name.tar.gz"
is 'the archive has manuals and completions' "$(lacking "$name/share" man/man1/kafops.1 man/man5/kafops-config.5 \
    doc/kafops/{README.md,LICENSE,NEWS,install.md} bash-completion/completions/kafops zsh/site-functions/_kafops \
    fish/vendor_completions.d/kafops.fish)" ''
ok '... and the examples' diff -r "$top_srcdir/contrib" "$name/share/doc/kafops/examples"
is "... and the libraries' licenses" "$(lacking "$name/share/doc/kafops/licenses" common-licenses/LGPL-{2.1,3} \
    cyrus-sasl2 glibc jansson librdkafka libunistring libzstd lz4 ncurses openssl pcre2 zlib zookeeper)" ''

# ---- nothing but the program ----

cp "$name/bin/kafops" "$root"
static --version >answer.log
is 'the program starts alone' "$(head -n 1 answer.log)" "$("$KAFOPS" --version | head -n 1)"
ok '--version says that it has no Kerberos' warns 'no Kerberos .* static'
ok '... and no libcurl' warns 'no libcurl in the static program'
terminal_run "${bare[@]}" /kafops demo
ok 'kafops demo plays' wait_text audit.archive
keys q
ok '... and q ends it' ended_with 0

must "$top_srcdir/tests/peer/certs.sh" certs
brokers_up 50
read -r port1 port2 _ <ports
state tls=good
server=$address
put /ca.pem <certs/ca.pem
settings security.protocol=SSL ssl.ca.location=/ca.pem
ok 'TLS works without /etc, /dev and /proc' connects
ok 'a user without a passwd entry deletes a topic' delete_topic t1
is '... and the journal has the uid' "$(last_user)" "$bare_uid null"
harness_env+=(LOGNAME=from-ldap)
must delete_topic t2
is '... and the name in LOGNAME' "$(last_user)" "$bare_uid from-ldap"

# ---- CA certificates ----

settings security.protocol=SSL
ok 'a host without CA certificates is reported' fails_with 'this machine has no CA certificates'
hashed=$(openssl x509 -hash -noout -in certs/ca.pem).0
for place in /etc/ssl/{certs/ca-certificates.crt,ca-bundle.pem,cert.pem} {/etc,/usr/lib}/ssl/certs/"$hashed" \
    /etc/pki/{tls/certs/ca-bundle.crt,ca-trust/extracted/pem/tls-ca-bundle.pem}; do
    put "$place" <certs/ca.pem
    ok "it finds the CA in ${place%"$hashed"}" connects
    rm -rf "${root:?}"/{etc,usr}
done
put /etc/ssl/cert.pem <certs/other-ca.pem
ok 'it refuses a broker of another CA' fails_with 'CN=ca.example'
harness_env+=(SSL_CERT_FILE=/ca.pem)
ok "SSL_CERT_FILE overrides the host's file" connects

# ---- a host with modules. Each one ends the program, as one for another C library may. ----

echo '__attribute__((constructor)) static void start(void) { __builtin_trap(); }' >module.c
must gcc -shared -fPIC -nostdlib -o module.so module.c
for module in libnss_{compat,sss,mdns4_minimal,resolve}.so.2 libcurl.so.4 legacy.so; do
    put "/lib/$module" <module.so
done
harness_env+=(OPENSSL_MODULES=/lib)
put /etc/nsswitch.conf <<END
passwd: sss compat
hosts:  mdns4_minimal [NOTFOUND=return] resolve
END
printf '%s\n' 'openssl_conf = init' '[init]' 'providers = providers' '[providers]' 'legacy = active' \
    'base = active' '[active]' 'activate = 1' | put /usr/lib/ssl/openssl.cnf
ok "a provider in the host's openssl.cnf doesn't break TLS" connects
harness_env+=(OPENSSL_CONF=/usr/lib/ssl/openssl.cnf)
ok '... even if OPENSSL_CONF names that file' connects
put /etc/passwd <<<"local:x:$bare_uid:$bare_uid::/:"
must delete_topic t3
is 'user names come from /etc/passwd, whatever nsswitch.conf says' "$(last_user)" "$bare_uid local"

put_hosts {one,two}.kafka.invalid other.invalid
named=(tls=remote "at-1=one.kafka.invalid:$port1" "at-2=two.kafka.invalid:$port2")
state "${named[@]}"
server=one.kafka.invalid:$port1
ok 'host names come from /etc/hosts' connects
server=other.invalid:$port1 ok '... and must fit the certificate' fails_with 'certificate.*\*.kafka.invalid'
if [ "$(id -u)" = 0 ]; then
    name_server=127.53.$((port1 / 256)).$((port1 % 256))
    serve dns "$top_srcdir/tests/peer/name_server.py" "$name_server" dns.kafka.invalid
    put /etc/resolv.conf <<<"nameserver $name_server"
    server=dns.kafka.invalid:$port1 ok 'other host names come from DNS' connects
    server=none.invalid:$port1 ok 'an unknown name is reported' fails_with "can't resolve the host name"
else
    skip 'other host names come from DNS' 'port 53 needs root'
    skip 'an unknown name is reported' 'port 53 needs root'
fi

# ---- logins ----

state "${named[@]}" oauth
for mechanism in SCRAM-SHA-{256,512}; do
    settings security.protocol=SASL_SSL "sasl.mechanism=$mechanism" sasl.username=ops sasl.password=secret
    ok "$mechanism works over TLS" connects
done
terminal_run "${bare[@]}" /kafops --bootstrap-server "$server" --command-config /settings
ok '... in the console too' wait_text -E '^. t0 '
terminals_stop
state tls=good oauth groups
server=$address
secured peek --topic t0 --partition 0 --offset 50
ok "librdkafka logs in too, and gets the broker's refusal to read" warns 'needs READ on the topic'

# ---- ZooKeeper ----

"$top_srcdir/tests/peer/zookeeper.py" certs &
at_exit "kill $!"
poll test -f certs/ready
put /jaas <<<'Client { DigestLoginModule required username=ops password=secret; };'
printf 'zookeeper.ssl.%s\n' client.enable=true truststore.location=/ca.pem | put /zk-tls
put_hosts zk.invalid
echo '127.0.0.2 zk.invalid' >>"$root/etc/hosts"
put /etc/host.conf <<<'multi on'

# sends_login HOST SERVER OPTION...: this server of zookeeper.py gets the login, which it refuses.
sends_login()
{
    static topics --zookeeper "$1:$(cat "certs/$2.port")" --zk-auth sasl:/jaas "${@:3}" >answer.log 2>&1
    warns 'refused the login as ops' || show_answer
}

ok 'it has TLS and DIGEST-MD5 for ZooKeeper' sends_login 127.0.0.1 good --zk-tls-config-file /zk-tls
ok "after a failure, it tries a name's next address" sends_login zk.invalid pair

# ---- what the static program lacks ----

settings security.protocol=SASL_SSL sasl.mechanism=GSSAPI sasl.kerberos.service.name=kafka \
    'sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;'
ok 'it refuses Kerberos, and says what to do' fails_with 'the static kafops has no Kerberos. Install'
settings security.protocol=SASL_SSL sasl.mechanism=OAUTHBEARER "sasl.oauthbearer.token.endpoint.url=https://$server/" \
    'sasl.jaas.config=OAuthBearerLoginModule required clientId=ops clientSecret=secret;'
ok '... and a token server' fails_with "the static kafops can't load. Set sasl.oauthbearer.token.command"
openssl pkcs12 -export -legacy -inkey certs/client.key -in certs/client.pem -passout pass:pass | put /old.p12
settings security.protocol=SSL ssl.keystore.{location=/old.p12,password=pass,type=PKCS12}
ok '... and a store with old ciphers' fails_with 'old ciphers, which the static kafops lacks. Convert'
openssl pkcs8 -topk8 -v1 PBE-MD5-DES -provider legacy -provider default -in certs/client.key -passout pass:pass |
    cat - certs/client.pem | put /old.pem
settings security.protocol=SSL ssl.keystore.{location=/old.pem,type=PEM} ssl.key.password=pass
ok '... and a key with an old cipher' fails_with 'an old cipher, which the static kafops lacks'
done_testing
