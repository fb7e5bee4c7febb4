#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# An ensemble without its quorum answers reads, but no change. kafops sends nothing twice.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=change.sh
. "$(dirname "$0")/change.sh"

markers=/admin/delete_topics

zk_up --zk-ensemble 3 --zk-jvm -Dreadonlymode.enabled=true
printf 'create-r\t%s\n' $markers | sandbox zk-batch || bail_out "can't write the tree"
change c --zookeeper "127.0.0.1:$ZK1_PORT" --timeout 20000
seen c '^up$'
sandbox pause-zk 2
sandbox pause-zk 3
ask c mark 1 flying
lost='sent, no answer: the ZooKeeper session was lost'
advice="if $markers/flying exists, or the topic no longer does, the marker was written"
ok 'a session lost with the change on its way is not known' seen c "^1 unknown flying .* $lost; $advice\$"
sandbox resume-zk 2
sandbox resume-zk 3
is_up_again() { [ "$(times c '^up$')" -ge 2 ]; }
ok 'the session is back' poll is_up_again
ask c mark 2 flying
ok '... and can say what came of it' seen c '^2 done flying '
is 'each was told once' "$(times c '^[12] ')" 2
is 'and it was made once' "$(sandbox txnlog | grep -c " create $markers/flying")" 1
quit c

# The session starts last. A server is also read-only for a moment during an election, and then drops it.
sandbox stop-zk 2
sandbox stop-zk 3
is_read_only() { sandbox zk-4lw isro | grep -qx ro; }
poll is_read_only
change r --zookeeper "127.0.0.1:$ZK1_PORT" --allow-readonly
seen r '^up$'
ask r mark 1 orders
refusal='nothing was changed: the ZooKeeper server has lost its quorum and is read-only'
ok 'a server that has lost its quorum refuses' seen r "^1 refused orders .* $refusal\$"
ok 'it ends cleanly' quit r
is 'none of them failed, or was told on by a sanitizer' "$bad_ends" ''
done_testing
