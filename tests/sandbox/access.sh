# shellcheck shell=bash disable=SC2154  # the sandbox and security.sh set the variables
# SPDX-License-Identifier: Apache-2.0
#
# What `sandbox up --tls` adds with --jks, --oauth and --remote: the ways into a company's cluster.
#
#   --jks      certs/real-*.jks, made by keytool; the client mtls-jks
#   --oauth    the listener OAUTH, which validates tokens; tests/peer/token_server.py in oauth/;
#              the client oauth
#   --remote   the listeners REMOTE (plain text), REMOTE_SSL and, with --sasl, REMOTE_SASL_SSL.
#              They advertise broker-N.kafka.invalid, which resolves nowhere.
#              tests/peer/socks_proxy.py in socks/ leads there, and so does LISTENER_MAP of `env`;
#              the clients remote, remote-ssl, remote-admin and remote-watcher

readonly key_password=key-secret
jks=no
oauth=no
remote=no

access_listeners()
{
    [ "$oauth" = no ] || printf '%s\n' OAUTH
    [ "$remote" = no ] || printf '%s\n' REMOTE REMOTE_SSL
    [ "$remote$sasl" != yesyes ] || printf '%s\n' REMOTE_SASL_SSL
}

# advertised BROKER LISTENER
advertised()
{
    case $2 in
    REMOTE) printf 'broker-%s.kafka.invalid:9092\n' "$1" ;;
    REMOTE_SSL) printf 'broker-%s.kafka.invalid:9093\n' "$1" ;;
    REMOTE_SASL_SSL) printf 'broker-%s.kafka.invalid:9094\n' "$1" ;;
    *) printf 'localhost:%s\n' "$(cat "$dir/broker-$1/port-$2")" ;;
    esac
}

# address_map LISTENER: one ADVERTISED=LOCAL a line.
address_map()
{
    local n
    for n in $(numbers_of broker); do
        printf '%s=127.0.0.1:%s\n' "$(advertised "$n" "$1")" "$(cat "$dir/broker-$n/port-$1")"
    done
}

# ---- servers ----

# access_prepare: before the first JVM starts.
access_prepare()
{
    [ "$oauth" = no ] || { mkdir -p "$dir/oauth" && free_port >"$dir/oauth/own-port"; }
    [ "$remote" = no ] || { mkdir -p "$dir/socks" && free_port >"$dir/socks/own-port"; }
}

# access_start: after the certificates, and before the brokers start.
access_start()
{
    local name
    [ "$jks" = no ] || jks_make
    [ "$oauth" = no ] || verb_start_oauth
    [ "$remote" = yes ] || return 0
    for name in $(access_listeners | grep REMOTE); do
        address_map "$name"
    done | sed 's/=.*:/ /' >"$dir/socks/table"
    verb_start_socks
}

# access_spawn NAME SCRIPT OPTION...
access_spawn()
{
    [ -d "$dir/$1" ] || die "this sandbox has no $1 server"
    is_gone "$1" || die "the $1 server is running"
    rm -f "$dir/$1/port"
    spawn "$1" python3 "$kafops_top/tests/peer/$2" "$dir/$1" --port "$(cat "$dir/$1/own-port")" "${@:3}"
    poll "$start_deadline" test -s "$dir/$1/port" || die "the $1 server doesn't start: $(cat "$dir/$1/out")"
}

verb_start_oauth() { access_spawn oauth token_server.py --tls "$dir/certs/good.pem" "$dir/certs/good.key"; }
verb_start_socks() { access_spawn socks socks_proxy.py; }
verb_stop_oauth() { end_process oauth KILL; }
verb_stop_socks() { end_process socks KILL; }

jks_make()
(
    cd "$dir/certs" || exit
    kafops_quietly keytool -J-XX:TieredStopAtLevel=1 -importcert -noprompt -alias ca -file ca.pem \
        -storetype JKS -keystore real-trust.jks -storepass "$store_password"
    kafops_quietly keytool -J-XX:TieredStopAtLevel=1 -importkeystore -noprompt -srckeystore client.p12 \
        -srcstorepass "$store_password" -srcalias client -deststoretype JKS -destkeystore real-client.jks \
        -deststorepass "$store_password" -destkeypass "$key_password"
)

# ---- Java ----

token_url() { printf 'https://localhost:%s/token\n' "$(cat "$dir/oauth/own-port")"; }

# From Kafka 4.0, Java opens only the listed URLs.
access_jvm()
{
    [ "$oauth" = no ] ||
        printf '%s\n' "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file://$dir/oauth/jwks.json,$(token_url)"
}

# access_broker: further lines of server.properties.
access_broker()
{
    local package=org.apache.kafka.common.security.oauthbearer
    [ "$oauth" = no ] || cat <<END
listener.name.oauth.sasl.enabled.mechanisms=OAUTHBEARER
listener.name.oauth.oauthbearer.sasl.jaas.config=$package.OAuthBearerLoginModule required;
listener.name.oauth.oauthbearer.sasl.server.callback.handler.class=$package.OAuthBearerValidatorCallbackHandler
sasl.oauthbearer.jwks.endpoint.url=file://$dir/oauth/jwks.json
sasl.oauthbearer.expected.audience=kafka
sasl.oauthbearer.expected.issuer=sandbox
END
    [ "$remote" = no ] || cat <<END
listener.name.remote_ssl.ssl.keystore.location=$dir/certs/remote.p12
listener.name.remote_sasl_ssl.ssl.keystore.location=$dir/certs/remote.p12
END
}

# ---- clients ----

access_clients()
{
    local package=org.apache.kafka.common.security.oauthbearer
    [ "$jks" = no ] || { trust real-trust.jks && cat; } <<END | client mtls-jks MTLS SSL
ssl.keystore.location=$dir/certs/real-client.jks
ssl.keystore.password=$store_password
ssl.key.password=$key_password
END
    [ "$oauth" = no ] || { trust trust.p12 PKCS12 && cat; } <<END | client oauth OAUTH SASL_SSL
sasl.mechanism=OAUTHBEARER
sasl.oauthbearer.token.endpoint.url=$(token_url)
sasl.login.callback.handler.class=$package.OAuthBearerLoginCallbackHandler
sasl.jaas.config=$package.OAuthBearerLoginModule required \\
    clientId="admin" clientSecret="admin-secret" scope="kafka" extension_logicalCluster="lkc-1" \\
    ssl.truststore.location="$dir/certs/trust.p12" ssl.truststore.password="$store_password";
END
    [ "$remote" = yes ] || return 0
    client remote REMOTE PLAINTEXT </dev/null
    trust ca.pem PEM | client remote-ssl REMOTE_SSL SSL
    local user
    [ "$sasl" = no ] || for user in admin watcher; do
        { trust ca.pem PEM && password PLAIN "$user" "$user-secret"; } | client "remote-$user" REMOTE_SASL_SSL SASL_SSL
    done
}

# access_env: NAME VALUE a line.
access_env()
{
    local name
    [ "$oauth" = no ] || printf 'OAUTH_DIR %s\n' "$dir/oauth"
    [ "$remote" = yes ] || return 0
    printf 'SOCKS_DIR %s\nSOCKS_PORT %s\n' "$dir/socks" "$(cat "$dir/socks/own-port")"
    for name in $(access_listeners | grep REMOTE); do
        printf '%s_MAP %s\n' "$name" "$(address_map "$name" | paste -s -d ,)"
    done
}
