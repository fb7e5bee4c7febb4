#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

says() { # TRACE AT TEXT
	console_start replay "$TRACES/$1.trace" --at "$2"
	ok "$1 at $2 s: $3" wait_text "$3"
}
says cluster 74 "ZooKeeper unreachable since 03:00:58: zk2.example:2181 refused (3 attempts)"
says cluster 74 "STALE 15 s"
says cluster 84 "ZooKeeper session expired, reconnecting: zk1.example:2181 refused (8 attempts)"
says cluster 92 "reading 8 %"
says cluster 92 "ZooKeeper session expired. Reading again"
says cluster 97 "REPLAY"
says chroot 5 "/kafka/prod doesn't exist in ZooKeeper"
says chroot 5 "zk1:2181,zk2:2181/kafka"
says chroot 17 "The chroot can't be read: no permission to read it"
says empty 5 "No /brokers here"
says unwell 5 "The next controller election will fail. See view 1."
says unwell 15 "READ-ONLY SERVER: "
says unwell 25 "KRaft migration"
says silent 12 "REPLAY 12s"
says silent 16 "silent 8 s"
says nobody 20 "Connecting to ZooKeeper zk1.example:2181,zk2.example:2181/kafka"
says nobody 20 "last error  name does not resolve"
console_start replay "$TRACES/cluster.trace" --at 74
wait_text "STALE 15 s"
keys .
older() { screen | grep -Eq 'STALE (1[6-9]|[2-9][0-9]) s'; }
ok "the age goes on by itself" poll older
done_testing
