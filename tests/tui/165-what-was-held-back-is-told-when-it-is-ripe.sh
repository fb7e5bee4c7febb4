#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

# is_before_the_end: the trace's last event, at 5 minutes, has not woken the console.
is_before_the_end() { first_line_has -E 'REPLAY ([1-4]m)?[0-9]+s'; }
# shows_at TRACE TIME TEXT: in a paused replay.
shows_at() { console_start KAFOPS_VIEW= replay "$1" --at "$2" && wait_text "REPLAY $2" && wait_text "$3"; }

# The clock of the screen moves once a minute, no event comes for five minutes of the trace, 30 s of ours: only what is held
# back for 30 s, three of ours, can wake it.
ok "a marker without a topic is no problem yet" console_start KAFOPS_VIEW= replay "$TRACES/ripening.trace" --at 1s --speed 10 --delay 1m
ok "at the beginning" screen_has "Other problems        0"
keys .
ok "and is one when half a minute has gone by" wait_text "Other problems        1"
ok "not only at the end of the trace" is_before_the_end
ok "its row says which" wait_text "ghost"
keys q
ok "q ends it" ended_with 0
ok "it did no work but that" was_idle
ok "it is no problem after 29 s" shows_at "$TRACES/ripening.trace" 29s "Other problems        0"
ok "... and a problem after 30 s" shows_at "$TRACES/ripening.trace" 30s "Other problems        1"

console_start KAFOPS_VIEW= replay "$TRACES/ripening.trace" --at 1s --speed 20
keys Z
ok "a key that does nothing gets a hint" message_has "Z does nothing here"
keys . Z
ok "a hint ends by itself" poll message_lacks "Z does nothing here"
keys q
poll console_has_ended

ok "a replay starts after a minute" console_start KAFOPS_VIEW= replay "$TRACES/ripening.trace" --at 60s
ok "the skipped time counts" wait_text "Other problems        1"
keys '['
ok "[ goes back" wait_text "REPLAY 50s"
ok "... and the time before still counts" wait_text "Other problems        1"
keys q
poll console_has_ended

# A topic that is created in the second second, and whose partition never gets a leader; again nothing but time can wake the screen.
at() { sed "s/^{\"t\":0/{\"t\":$1/"; }
{
	grep -v -e 'brokers/topics/a.good' -e '"t":300000' -e '"/admin/delete_topics"' "$TRACES/ripening.trace" | sed 's/"a.good"//'
	grep '"/brokers/topics"' "$TRACES/ripening.trace" | at 2000
	grep '"/brokers/topics/a.good"' "$TRACES/ripening.trace" | sed 's/\("[cm]time"\):[0-9]*/\1:1773457202000/g' | at 2000
	echo '{"t":2000,"ev":"znode","epoch":1,"path":"/brokers/topics/a.good/partitions/0/state","rc":"absent"}'
	grep '"t":300000' "$TRACES/ripening.trace"
} >"$scratch/new.trace"
ok "a topic is created" console_start KAFOPS_VIEW= replay "$scratch/new.trace" --at 3s --speed 4 --delay 1m
ok "its partition is not offline at first" wait_text "Topics                1"
ok "... so the headline says that it is being created" screen_has 'HEALTHY   1 partition is being created'
ok "... and not unhealthy" screen_lacks UNHEALTHY
keys .
ok "after 10 s it is offline" wait_text "UNHEALTHY   1 partition offline"
ok "... by time alone" is_before_the_end
keys q
ok "q ends it, too" ended_with 0
ok "the partition is not offline 9 s after its creation" shows_at "$scratch/new.trace" 11s "is being created"
ok "... and offline after 10 s" shows_at "$scratch/new.trace" 12s "UNHEALTHY   1 partition offline"
done_testing
