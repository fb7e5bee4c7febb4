#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The recording and the log on a disk that is full, and at a limit on the size of files. What is recorded here is tries
# to reach a server that isn't there; tests/e2e has a whole cluster.
. "$(dirname "$0")/lib.sh"

nobody=127.0.0.1:1
disk=$scratch/d
mkdir "$disk"
at_exit 'umount "$disk" 2>/dev/null'
tries() { screen | sed -n 's/^ attempts  *//p'; }
goes_on() { wait_text "last error" && poll more_than "$(tries)"; }
more_than() { [ "$(tries)" -gt "$1" ]; } 2>/dev/null
# Of what there is every whole line can be played, and there are some.
replayable() { # FILE
	local last
	last=$(grep -c '^{.*}$' "$1")
	[ "$last" -gt 2 ] || { cat "$1"; return 1; }
	console_start 120x24 replay "$1" --speed 0
	wait_text "end of replay" && wait_text "server      $nobody" || return 1
	keys q
	ended_with 0
}

recording() { # WHY: it goes on without
	wait_text "recording stopped: $disk/rec: $1" && goes_on || return 1
	keys '?'
	wait_text "MEANS" || return 1
	keys q q
	ended_with 0
}
# The limit holds from the start, because the recording soon grows past it.
terminal_run 120x24 prlimit --fsize=1100: "$KAFOPS" --zookeeper $nobody --record "$disk/rec"
ok "recording: it is up" wait_text "last error"
ok "a file that may not grow stops the recording, with why, and nothing else" recording "File too large"
ok "the recording is as long as it may be" test "$(stat -c %s "$disk/rec")" = 1100
ok "and can be played to its last whole line" replayable "$disk/rec"

console_start 120x24 --zookeeper $nobody --log-file "$disk/log" -v
ok "logging: it is up" wait_text "last error"
prlimit --pid "$(console_pid)" --fsize=3000:
ok "a log that may not grow is said" wait_text "can't write to the log file $disk/log: File too large. Some lines are lost"
ok "and nothing else is lost" goes_on
prlimit --pid "$(console_pid)" --fsize=100000:
grown() { [ "$(stat -c %s "$disk/log")" -gt 5000 ]; }
ok "when there is room again, it is written on" poll grown
keys q
ok "q ends it" ended_with 0
# The cut may fall into the time at the beginning of a line.
one_torn() { [ "$(grep -acvE '^20..-..-..T..:..:..\....Z (ERROR|WARN|INFO|DEBUG) [a-z]+: .*' "$disk/log")" -le 1 ] && [ "$(tail -c 1 "$disk/log" | od -An -c)" = '  \n' ]; }
ok "a line that was cut off stays on a line of its own" one_torn

console_start 120x24 --zookeeper $nobody --log-file /dev/full
ok "a log on a full disk is said" wait_text "can't write to the log file /dev/full: No space left on device. Some lines are lost"
ok "and it goes on" goes_on
keys q
ok "to its end" ended_with 0

full() { dd if=/dev/zero of="$disk/filler" bs=1k 2>/dev/null; [ "$(df --output=avail "$disk" | tail -n 1)" -eq 0 ]; }
if ! mount -t tmpfs -o size=1m kafops-test "$disk" 2>/dev/null; then
	echo "# no disk of one's own to be had here: the limit has to stand for it"
else
	ok "there is a full disk" full
	ok "where nothing fits, a recording is a sentence" says_once "$disk/rec: No space left on device" 1 "$KAFOPS" --zookeeper $nobody --record "$disk/rec"
	ok "and there is no empty file left" test ! -e "$disk/rec"
	truncate -s -4096 "$disk/filler"
	console_start 120x24 --zookeeper $nobody --record "$disk/rec" --log-file "$scratch/log"
	ok "a disk that fills up stops the recording, with why, and nothing else" recording "No space left on device"
	ok "the log has it, too" grep -q "ERROR session: recording stopped: $disk/rec: No space left on device" "$scratch/log"
	ok "what fits is there" test "$(stat -c %s "$disk/rec")" = 4096
	ok "and can be played to its last whole line" replayable "$disk/rec"
fi
done_testing
