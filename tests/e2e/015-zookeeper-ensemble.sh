#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The ZooKeeper adapter with an ensemble that has no four letter words and loses its
# quorum.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=zkdump.sh
. "$(dirname "$0")/zkdump.sh"

zk_up --zk-ensemble 3 --zk-set 4lw.commands.whitelist=srvr \
    --zk-jvm -Dreadonlymode.enabled=true
zkseed "$KAFOPS_ZK" seed --topics 3 --partitions 1
dump strict "$KAFOPS_ZK" --timeout 20000
dump lenient "$KAFOPS_ZK" --timeout 20000 --allow-readonly
ok 'an ensemble without four letter words is read' \
    eval 'seen strict " loaded: present" && seen lenient " loaded: present"'
isolated "$KAFOPS" info --zookeeper "$KAFOPS_ZK" --from zookeeper --json >"$scratch/info.log"
is 'info has no warning about one ensemble' "$? $(jq -c .warnings "$scratch/info.log")" '0 []'
mark strict
mark lenient
sandbox stop-zk 2
sandbox stop-zk 3
ok 'with the flag a read-only server is taken, and told' \
    seen lenient 'e[2-9] conn: present state=up .*readonly=1'
ok '... and read to the end' seen lenient 'e[2-9] loaded: present'
strict_is_out() { new_lines strict | grep " conn: " | tail -n 1 | grep -q state=connecting; }
ok 'without the flag it is not' eval 'poll strict_is_out && ! printed strict "readonly=1"'

# A second sandbox has the normal server. The adapter shuffles its servers, so ten adapters try.
normal=$scratch/normal
normal_down() { [ ! -f "$normal/state" ] || sandbox --dir "$normal" down; }
at_exit normal_down
sandbox --dir "$normal" up --zk-only >/dev/null || bail_out "the second sandbox didn't start"
both=127.0.0.1:$ZK1_PORT,127.0.0.1:$(cat "$normal/zk-1/port")
for n in {1..10}; do
    dump "both$n" "$both" --timeout 20000 --allow-readonly
    seen "both$n" state=up
    grep -m 1 state=up "$scratch/both$n.out" | grep -o 'readonly=.' >>"$scratch/first-sessions"
    quit "both$n"
done
is 'with the flag, a normal server is still preferred' "$(sort -u "$scratch/first-sessions")" readonly=0
isolated "$KAFOPS" info --zookeeper "$both" --from zookeeper --zk-allow-read-only-server >"$scratch/info.log" 2>&1
is 'info names servers that hold different clusters' \
    "$(grep -c "not one ensemble: 127.0.0.1:$ZK1_PORT has cluster .* has no cluster" "$scratch/info.log")" 1
normal_down

mark strict
mark lenient
# The server that stopped last must lead (ZOOKEEPER-3526).
sandbox start-zk 3
sandbox start-zk 2
ok 'back to a normal server when the quorum is back' \
    seen lenient 'e[3-9] conn: present state=up .*readonly=0'
ok 'and without the flag as well' seen strict 'conn: present state=up .*readonly=0'
ok 'they end cleanly' eval 'quit strict && quit lenient'
is 'none of them failed, or was told on by a sanitizer' "$bad_ends" ''
done_testing
