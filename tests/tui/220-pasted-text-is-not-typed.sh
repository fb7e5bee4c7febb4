#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# What is pasted is told from what is typed: text in a line, nothing elsewhere, and no answer to what confirms a change. The terminal is asked to
# tell, and told to stop at every way out.
. "$(dirname "$0")/lib.sh"

bottom() { screen | tail -2 | head -1; }
bottom_is() { [ "$(bottom)" = "$1" ]; }
line_is() { poll bottom_is "$1" || { show_state; return 1; }; }
up() { console_start "$@" replay "$TRACES/marks.trace" --at 5 && wait_text '18 topics'; }
# The last that was asked of the terminal: h on, l off.
asked() { grep -ao $'\033\\[?2004[hl]' "$pane/raw" | tail -1 | tail -c 2; }
asked_is() { [ "$(asked)" = "$1" ]; }

# ---- asked for, and given back ----
ok 'it is up' up
ok 'the terminal is asked to tell' poll asked_is h
keys q
ok 'q ends it' ended_with 0
ok '... and the terminal is told to stop' poll asked_is l
for sig in TERM:143 HUP:129 SEGV:139; do
	ok 'it is up' up
	kill -"${sig%:*}" "$(console_pid)"
	ok "SIG${sig%:*} ends it" ended_with "${sig#*:}"
	ok "SIG${sig%:*}: it is told to stop" poll asked_is l
done
shell_start
send "bind 'set enable-bracketed-paste off'; clear" Enter
send '$KAFOPS replay $TRACES/marks.trace --at 5' Enter
wait_text '18 topics'
ok 'under a shell it is asked, too' poll asked_is h
keys C-z
ok 'Ctrl-Z: it is told to stop' wait_text Stopped
poll raw_has Stopped
ok '... by then' asked_is l
send fg Enter
ok '... and asked again when it goes on' poll asked_is h
keys q
ok '... and told end of replay' poll asked_is l

# ---- in a line ----
ok 'it is up' up
keys /
pasted $'orders\n.even\tts\r\n'
ok 'in the filter it is text, without its line ends' line_is '/orders.events'
ok '... at once' wait_text 'orders.events'
keys Enter
wait_gone payments.ledger
keys / C-u
typed 'a'
pasted "$(printf 'x%.0s' $(seq 600))"
ok 'what does not fit is not taken in part' wait_message 'not pasted: too long'
ok '... nothing of it' message_has '/a '
keys C-u Enter '*'
pasted $'team12\\..*\n'
ok 'in a pattern, too' wait_text 'select by pattern: team12\..*'
keys Escape :
pasted $'topic orders.events\n'
ok 'a command waits for its Enter' line_is ':topic orders.events'
keys Enter
ok '... and runs with it' wait_text 'orders.events   6 partitions'
keys Escape

# ---- elsewhere ----
pasted $'q\nD\n'
ok 'without a line it does nothing, and says so' wait_message 'Pasted text does nothing here'
ok '... really nothing' wait_text '18 topics'

# ---- what confirms a change ----
console_start replay "$TRACES/marks.trace" --at 5 --operate
wait_text '18 topics'
keys g Down Down
wait_cursor audit.log
keys D
wait_text "Type the topic's name"
pasted audit.log
ok 'a change is confirmed by hand only' wait_text "type it, don't paste it"
# Left clears the note, so that the next note shows that the second paste was read.
keys Left
wait_gone "don't paste it"
pasted $'audit.log\n'
ok '... the more so with an Enter' wait_text "type it, don't paste it"
keys Enter
ok '... and there is nothing there' wait_text -E "^Type the topic's name to delete it:( +type it, don't paste it)?$"
keys Escape

# ---- in parts ----
keys /
send -l $'\033[200~pay'
send -l $'ments\nD\033[20'
send -l $'1~'
ok 'it may come in parts' line_is '/paymentsD'
keys C-u
send -l $'\033[200~never'
ok 'one that does not end is over by itself, and counts for nothing' wait_message 'not pasted: the text is too long or incomplete'
typed log
ok '... and typing goes on' line_is '/log'
keys Escape
done_testing
