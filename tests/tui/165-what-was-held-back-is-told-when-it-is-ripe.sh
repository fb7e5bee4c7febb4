#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

# replay_at REGEX: the position in seconds. On a busy machine the console wakes late.
replay_at() { screen | grep -qE "REPLAY ($1)s"; }
# shows_at TRACE TIME TEXT: in a paused replay.
shows_at() { start 80 24 KAFOPS_VIEW= -- replay "$1" --at "$2" && wait_text "REPLAY $2" && wait_text "$3"; }

# The clock of the screen moves once a minute, no event comes for five minutes of the trace, 30 s of ours: only what is held
# back for 30 s, three of ours, can wake it.
check "a marker without a topic is no problem yet" start 80 24 KAFOPS_VIEW= -- replay "$TRACES/ripening.trace" --speed 10 --delay 1m
check "at the beginning" wait_text "Other problems        0"
check "and is one when half a minute has gone by" wait_text "Other problems        1"
check "not only at the end of the trace" until_true replay_at '[345][0-9]'
check "its row says which" wait_text "ghost"
keys q
check "q ends it" ended_with 0
check "it did no work but that" awk '{ exit !($1 + $2 < 1) }' "$T/cpu"
check "it is no problem after 29 s" shows_at "$TRACES/ripening.trace" 29s "Other problems        0"
check "... and a problem after 30 s" shows_at "$TRACES/ripening.trace" 30s "Other problems        1"

check "a replay starts after a minute" start 80 24 KAFOPS_VIEW= -- replay "$TRACES/ripening.trace" --at 60s
check "the skipped time counts" wait_text "Other problems        1"
keys '['
check "[ goes back" wait_text "REPLAY 50s"
check "... and the time before still counts" wait_text "Other problems        1"
keys q
wait_ended >/dev/null

# A topic that is created in the second second, and whose partition never gets a leader; again nothing but time can wake the screen.
at() { sed "s/^{\"t\":0/{\"t\":$1/"; }
{
	grep -v -e 'brokers/topics/a.good' -e '"t":300000' -e '"/admin/delete_topics"' "$TRACES/ripening.trace" | sed 's/"a.good"//'
	grep '"/brokers/topics"' "$TRACES/ripening.trace" | at 2000
	grep '"/brokers/topics/a.good"' "$TRACES/ripening.trace" | sed 's/"ctime":[0-9]*/"ctime":1773457202000/' | at 2000
	echo '{"t":2000,"ev":"znode","epoch":1,"path":"/brokers/topics/a.good/partitions/0/state","rc":"absent"}'
	grep '"t":300000' "$TRACES/ripening.trace"
} >"$T/new.trace"
check "a topic is created" start 80 24 KAFOPS_VIEW= -- replay "$T/new.trace" --speed 4 --delay 1m
check "its partition is not offline at first" wait_text "Topics                1"
check "... so the cluster is healthy" has HEALTHY
check "... and not unhealthy" has_not UNHEALTHY
check "after 10 s it is offline" wait_text "UNHEALTHY   1 partition offline"
check "... by time alone" until_true replay_at '1[2-9]|2[0-3]'
keys q
check "q ends it, too" ended_with 0
check "the partition is not offline 9 s after its creation" shows_at "$T/new.trace" 11s " HEALTHY "
check "... and offline after 10 s" shows_at "$T/new.trace" 12s "UNHEALTHY   1 partition offline"
done_testing
