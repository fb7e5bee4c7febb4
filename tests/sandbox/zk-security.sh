# shellcheck shell=bash disable=SC2154  # the sandbox and security.sh set the variables
# SPDX-License-Identifier: Apache-2.0
#
# What `sandbox up --zk-secure digest|kerberos` adds. Sourced by the sandbox.
#
# Each ZooKeeper server gets a port with mutual TLS (zk-N/secure-port), and demands a SASL login
# on both of its ports. Brokers use the TLS port and set zookeeper.set.acl. The sandbox's Java
# tools log in on the plain port. zk-get, zk-ls and expire can't log in.
#
# Files in clients/:
#   zk-tls.properties   for --zk-tls-config-file
#   zk.jaas             logs in as admin, as the brokers do
#   zk-watcher.jaas     logs in as another user

zk_secure=no

# zk_jaas SECTION USER KEYTAB
zk_jaas()
{
    printf '%s {\n' "$1"
    if [ "$zk_secure" = kerberos ]; then
        echo '  com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true'
        printf '  keyTab="%s" principal="%s@%s";\n' "$3" "$2" "$realm"
    else
        echo '  org.apache.zookeeper.server.auth.DigestLoginModule required'
        if [ "$1" = Server ]; then
            echo '  user_admin="admin-secret" user_watcher="watcher-secret";'
        else
            printf '  username="%s" password="%s-secret";\n' "$2" "$2"
        fi
    fi
    echo '};'
}

zk_secure_files()
(
    umask 077
    kafops_quietly bash "$kafops_top/tests/peer/certs.sh" "$dir/certs"
    cd "$dir/certs" || exit
    for name in good expired client stranger; do
        openssl pkcs12 -export -name "$name" -inkey "$name.key" -in "$name.pem" -out "$name.p12" \
            -passout "pass:$store_password"
    done
    mkdir -p "$dir/clients"
    cd "$dir/clients" || exit
    {
        echo ssl.client.enable=true
        echo clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
        trust ca.pem PEM
        identity client.p12 PKCS12 | grep -v '^ssl.key.password'
    } | sed 's/^/zookeeper./' >zk-tls.properties
    {
        zk_jaas Server zookeeper/localhost "$dir/kdc/zookeeper.keytab"
        zk_jaas Client admin "$dir/clients/admin.keytab"
    } >zk.jaas
    zk_jaas Client watcher "$dir/clients/watcher-and-admin.keytab" >zk-watcher.jaas
)

# Runs after zk_prepare. The client certificate names no host, so servers don't check its name.
zk_secure_prepare()
{
    local n
    if [ "$zk_secure" = kerberos ]; then
        kdc_make
        kdc_wait
    fi
    zk_secure_files
    for n in $(numbers_of zk); do
        free_port >"$dir/zk-$n/secure-port"
        set_properties "$dir/zk-$n/zoo.cfg" \
            "secureClientPort=$(cat "$dir/zk-$n/secure-port")" secureClientPortAddress=127.0.0.1 \
            serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory \
            authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider \
            sessionRequireClientSASLAuth=true ssl.hostnameVerification=false \
            "ssl.keyStore.location=$dir/certs/good.p12" "ssl.keyStore.password=$store_password" \
            "ssl.trustStore.location=$dir/certs/ca.pem" "${zk_sets[@]}"
    done
}

# zk_secure_jvm: options for every JVM, one a line.
zk_secure_jvm()
{
    [ "$zk_secure" = no ] || echo "-Djava.security.auth.login.config=$dir/clients/zk.jaas"
    [ "$zk_secure" != kerberos ] || printf '%s\n' "-Djava.security.krb5.conf=$dir/kdc/krb5.conf" \
        "-Dzookeeper.server.principal=zookeeper/localhost@$realm"
}

zk_secure_connect()
{
    printf '%s%s\n' "$(sed 's/^/localhost:/' "$dir"/zk-*/secure-port | paste -sd,)" "$chroot"
}

# zk_secure_broker N
zk_secure_broker()
{
    local file=$dir/broker-$1/server.properties
    cat "$dir/clients/zk-tls.properties" >>"$file"
    set_properties "$file" "zookeeper.connect=$(zk_secure_connect)" zookeeper.set.acl=true
}

zk_secure_env()
{
    [ "$zk_secure" = no ] || echo "KAFOPS_ZK_SECURE $(zk_secure_connect)"
    [ "$zk_secure" != kerberos ] || echo "KAFOPS_KRB5_CONFIG $dir/kdc/krb5.conf"
}
