#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

socks=$scratch/socks
proxy_up()
{
    rm -f "$socks/port"
    LD_PRELOAD='' "$top_srcdir/tests/peer/socks_proxy.py" "$socks" --port "${port:-0}" &
    proxy_pid=$!
    poll test -s "$socks/port"
    port=$(cat "$socks/port")
}
proxy_down() { kill "$proxy_pid" && wait "$proxy_pid"; }
fault() { echo "$1" >"$socks/fault"; }
kafops() { isolated "$KAFOPS" "$@" </dev/null 2>&1; }
says() { kafops "${@:2}" | grep -qF -- "$1" || { kafops "${@:2}" | diag && false; }; }
# fails_with TEXT ARG...: for the bootstrap address through the proxy.
fails_with()
{
    says_once "kafka.invalid:9092 via proxy 127.0.0.1:$port: $1" 5 "$KAFOPS" topics "${way[@]}" "${@:2}"
}

brokers_up 3
proxy_up
at_exit proxy_down
first=${address##*:}
printf '%s\n' "kafka.invalid:9092 $first" "$address $first" >"$socks/table"
way=(--bootstrap-server kafka.invalid:9092 --proxy "socks5://127.0.0.1:$port")

ok 'a broker that only the proxy lacks is not reached directly' says "can't read the log dirs of broker 2" dirs "${way[@]}"
second=$(grep -vxFm1 -e kafka.invalid:9092 -e "$address" "$socks/requests")
echo "$second ${second##*:}" >>"$socks/table"
is 'all brokers answer through the proxy' "$(kafops dirs "${way[@]}" --json | jq -c '[.items[].broker] | unique')" '[1,2]'
is '... which gets each name unresolved' "$(sort -u "$socks/requests")" "$(cut -d' ' -f1 "$socks/table" | sort)"
ok 'the proxy connects to the local side of a map' says t2 topics --proxy "socks5h://127.0.0.1:$port" \
    --bootstrap-server other.invalid:1 --map-address other.invalid:1=kafka.invalid:9092

fault refuse && ok 'a refusal of the far end is named' fails_with 'the proxy reports a refused connection'
fault login && ok 'so is a login' fails_with 'the proxy requires a login'
fault http && ok '... a web server' fails_with 'an HTTP server or HTTP proxy answers there'
fault ssh && ok '... sshd' fails_with 'an SSH server answers there'
fault close && ok '... a server that closes' fails_with 'the proxy closed the connection without an answer'
fault die && ok '... a proxy that dies' fails_with 'the proxy closed the connection instead'
fault silent && ok '... a silent one' fails_with 'timed out: no answer from the proxy' --timeout 600ms \
    --bootstrap-server kafka.invalid:9092,b.invalid:1,c.invalid:1
fault stall && ok '... and a silent far end' fails_with 'timed out: no answer through the tunnel' --timeout 600ms
fault none

mv "$socks/table" "$socks/whole"
printf '%s\n' security.protocol=SSL enable.ssl.certificate.verification=false >"$scratch/ssl"
closed='the tunnel closed the connection before the broker answered'
ok 'a far end that fails is no wrong protocol' fails_with "$closed"
ok '... and no TLS problem' says "$closed" topics "${way[@]}" --command-config "$scratch/ssl"
mv "$socks/whole" "$socks/table"

console_start "${way[@]}" --log-file "$scratch/console.log"
wait_text '3 topics'
proxy_down
ok 'a proxy that is not there is named' fails_with 'the proxy refuses the connection. Start the proxy'
ok '... and so is a port forward' says "kafka.invalid:9092 via 127.0.0.1:$port: the forwarded port refuses" \
    topics --bootstrap-server kafka.invalid:9092 --map-address "kafka.invalid:9092=127.0.0.1:$port"
ok 'the console names the lost proxy first' wait_text 'STALE: the proxy refuses the connection. The data'
ok '... also in its last line' wait_text -E 'NO BROKER ANSWERS since [0-9:]+: the proxy refuses the connection'
ok '... and does not blame the broker alone' grep -q 'the broker or the tunnel closed the connection' "$scratch/console.log"
keys 3
ok '... or call it up' wait_text -E '^. +1 +[^ ]+ +[?] '
proxy_up
ok '... and recovers when it is back' wait_gone 'the proxy refuses'
terminals_stop

ok 'a missing entry of the map is named' says 'Add --map-address no..such:9092=HOST:PORT' \
    topics --bootstrap-server no..such:9092 --map-address "kafka.invalid:9092=$address"
ok 'a password in the URL is a usage error' says_once "--proxy: kafops can't log in to a proxy" 2 \
    "$KAFOPS" topics --proxy socks5://me:hunter2@jump.invalid:1080
is '... and is not shown' "$(grep -c hunter2 "$scratch/stderr")" 0
ok 'ZooKeeper needs a plain forward' says "--proxy doesn't apply to ZooKeeper" \
    topics --zookeeper no..such --proxy "socks5://127.0.0.1:$port" --timeout 200ms

cat >"$scratch/config" <<EOF
[profile far]
bootstrap-server = kafka.invalid:9092
proxy = socks5://127.0.0.1:$port
map-address = a.invalid:1=x.invalid:1
map-address = b.invalid:1=x.invalid:2
EOF
far=(--config "$scratch/config" --cluster far)
ok 'a profile has the proxy' says t2 topics "${far[@]}"
harness_env+=(KAFOPS_MAP_ADDRESS=c.invalid:1=x.invalid:3)
ok 'the maps of option, variable and profile add up' \
    says 'a.invalid:1=x.invalid:4,c.invalid:1=x.invalid:3,b.invalid:1=x.invalid:2' \
    info "${far[@]}" --map-address a.invalid:1=x.invalid:4 --json
done_testing
