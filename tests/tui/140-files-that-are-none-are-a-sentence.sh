#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A FIFO that nobody writes, or reads, holds nothing up.
. "$(dirname "$0")/lib.sh"

mkfifo "$scratch/fifo"
nobody=127.0.0.1:1
ok "a FIFO to be replayed" says_once "$scratch/fifo: not a regular file" 1 "$KAFOPS" replay "$scratch/fifo"
ok "a folder to be replayed" says_once "$scratch: not a regular file" 1 "$KAFOPS" replay "$scratch"
ok "a device to be replayed" says_once "/dev/zero: not a regular file" 1 "$KAFOPS" replay /dev/zero
ok "a FIFO to record to" says_once "$scratch/fifo: File exists" 1 "$KAFOPS" --zookeeper $nobody --record "$scratch/fifo"
ok "a device to record to" says_once "/dev/full: File exists" 1 "$KAFOPS" --zookeeper $nobody --record /dev/full
ok "a folder to record to" says_once "$scratch: File exists" 1 "$KAFOPS" --zookeeper $nobody --record "$scratch"
ok "a FIFO to log to" says_once "can't open the log file $scratch/fifo: this is a pipe, and no program reads it" 1 "$KAFOPS" info --log-file "$scratch/fifo"
ok "a folder to log to" says_once "log file $scratch: Is a directory" 1 "$KAFOPS" info --log-file "$scratch"

# One that is open but not read fills up: lines are lost, not time.
exec 3<>"$scratch/fifo"
console_start --zookeeper $nobody --log-file "$scratch/fifo" -v
ok "a FIFO that is not emptied as a log: it is up" wait_text "last error"
tries() { [ "$(screen | sed -n 's/^ attempts  *//p')" -gt "$1" ]; } 2>/dev/null
dd if=/dev/zero bs=4096 count=16 of="$scratch/fifo" oflag=nonblock 2>/dev/null
ok "when it is full it goes on" poll tries "$(screen | sed -n 's/^ attempts  *//p')"
keys q
ok "to its end" ended_with 0
done_testing
