#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Not part of a build with sanitizers, which take their address space at the start.
. "$(dirname "$0")/lib.sh"

peak() { awk '/^VmPeak:/ { print $2 }' "/proc/$1/status"; }

# A trace whose second part, at 20 s, is 40,000 topics.
large() {
	cat "$TRACES/empty.trace"
	awk 'BEGIN {
		printf "{\"t\":20000,\"ev\":\"children\",\"epoch\":1,\"path\":\"/brokers/topics\",\"rc\":\"ok\",\"children\":["
		for (i = 0; i < 40000; i++)
			printf "%s\"topic-of-a-cluster-that-has-too-many-%d\"", i ? "," : "", i
		print "]}"
	}'
}
large >"$scratch/large.trace"

console_start replay "$scratch/large.trace" --at 1
ok "it is up" wait_text "REPLAY 1s"
p=$(console_pid)
limit=$(($(peak "$p") + 4096))
ok "it gets no more memory" prlimit --pid "$p" --as=1
keys ']' ']'
ok "out of memory: it ends with status 1" ended_with 1
ok "the terminal is as before" terminal_is_restored
ok "there is a sentence" stderr_has "kafops: out of memory: "
ok "and nothing else" test "$(wc -l <"$pane/stderr")" = 1

truncate -s 2G "$scratch/larger.trace"
small() { (ulimit -v $((limit + 65536)) && says_once "$1" 1 "$KAFOPS" replay "$scratch/larger.trace"); }
ok "a recording is not held in memory" small "larger.trace: line 1: it is longer than 16 MiB, the limit for a line"
done_testing
