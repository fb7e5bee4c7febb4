/* SPDX-License-Identifier: Apache-2.0 */
/* The line of messages, and the requests whose outcome is unknown. */
#include "ui/console/console.h"

#include <stdarg.h>
#include <stdio.h>

#include "app/audit.h"
#include "core/change/command.h"
#include "core/change/record.h"

/* A hint answers a key, so the operator is looking. News can come at any time. */
enum { HINT_MS = 10000, NEWS_MS = 60000 };

/* ---- the line of messages ----------------------------------------------------------------------- */

void console_say(struct console *co, bool is_bad, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(co->message, sizeof(co->message), console_advice(co, fmt), ap);
	va_end(ap);
	co->is_bad = is_bad;
	co->is_until_deleted = co->is_until_unchanged = false;
	co->until_answer = 0;
	co->is_hint = false;
	co->shown_at = (mono_ms){ 0 };
	co->is_shown = false;
	co->dirty = true;
}

void console_say_end_of_demo(struct console *co)
{
	struct replay_info replay = session_replay(co->ss);
	bool has_ended = co->opt->is_demo && replay.at_end && replay.next == replay.length;
	bool would_interrupt = co->pr.kind != PROMPT_NONE || console_is_confirming(co) || console_is_unread(co);

	if (!has_ended) {
		co->has_said_end = false;
	} else if (!co->has_said_end && !would_interrupt) {
		console_say(co, false, "The recording has ended. Press . to play it again, or 7 to plan a move. "
			"For your own cluster, run: kafops --bootstrap-server HOST:9092");
		co->has_said_end = true;
	}
}

/* A message hides the selection, the legend, and that no broker answers. Only a failure stays until the next key. */
void console_expire_message(struct console *co)
{
	mono_ms now = session_mono(co->ss);

	if (!co->is_shown || !co->shown_at.ms)
		co->shown_at = now;
	if ((co->until_answer && change_running(co->world.op.change) != co->until_answer) ||
	    (!co->is_bad && mono_since(now, co->shown_at) >= (co->is_hint ? HINT_MS : NEWS_MS)))
		co->message[0] = '\0';
}

bool console_is_unread(const struct console *co)
{
	return co->message[0] && (!co->is_shown || co->is_bad);
}

/* ---- outcomes that are not known ------------------------------------------------------------------ */

/* Of a recording the journal says nothing: its time is another. */
void console_look_back(struct console *co, bool is_start)
{
	struct audit_unknown un;
	char id[RECORD_ID_MAX];

	co->awaits_journal = audit_is_loading(co->world.op.journal);
	if (session_replay(co->ss).is_replay || co->awaits_journal)
		return;
	un = audit_last_unknown(co->world.op.journal, session_now(co->ss));
	co->unknown_at = un.at;
	if (!is_start || un.id == 0 || co->message[0])
		return;
	console_say(co, true, "%s %s: OUTCOME UNKNOWN. Press 8 to see how to find out.", un.command, record_id_text(id, un.id));
}
