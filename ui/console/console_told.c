/* SPDX-License-Identifier: Apache-2.0 */
/* What the console says by itself: the line of messages, and of requests that nobody knows the outcome of, at the start, on the tab, and when it is to end. */
#include "ui/console/console_parts.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "app/audit.h"
#include "app/session/session.h"
#include "core/change/command.h"
#include "core/change/record.h"
#include "core/moves/moves.h"
#include "ui/console/status.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"

enum { HINT_MS = 60000 };

/* ---- the line of messages ----------------------------------------------------------------------- */

void console_say(struct console *co, bool is_bad, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(co->message, sizeof(co->message), fmt, ap);
	va_end(ap);
	co->is_bad = is_bad;
	co->is_until_deleted = false;
	co->until_answer = 0;
	co->hint_since = (mono_ms){ 0 };
	co->is_shown = false;
	co->dirty = true;
}

/* A hint would otherwise hide the selection, or that no broker answers, until the next key. */
void console_expire_message(struct console *co)
{
	if ((co->until_answer && change_running(co->world.op.change) != co->until_answer) ||
	    (co->hint_since.ms && mono_since(session_mono(co->ss), co->hint_since) >= HINT_MS))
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

	if (session_replay(co->ss).is_replay)
		return;
	un = audit_last_unknown(co->world.op.journal, session_now(co->ss));
	co->unknown_at = un.at;
	if (!is_start || un.id == 0 || co->message[0])
		return;
	console_say(co, true, "%s %s: OUTCOME UNKNOWN. Press 8 to see how to find out.", un.command, record_id_text(id, un.id));
}

bool console_needs_look(const struct console *co, const char *view)
{
	if (!strcmp(view, "journal"))
		return co->unknown_at.ms != 0 && session_now(co->ss).ms - co->unknown_at.ms < AUDIT_UNKNOWN_MS;
	if (!strcmp(view, "moves"))
		return moves_totals(co->world.moves)->by_phase[MOVE_STUCK] > 0;
	if (!strcmp(view, "plan"))
		return runs_need_attention(co);
	return status_needs_look(session_cluster(co->ss), co->world.deletions, view);
}

/* What came of a request that is out is written down by this program alone: the first time that is said. */
void console_quit(struct console *co)
{
	uint64_t out = change_running(co->world.op.change);
	char id[RECORD_ID_MAX];

	if (out == co->quit_told || out == 0) {
		if (planner_may_drop(co))
			runs_quit(co);
		return;
	}
	co->quit_told = out;
	console_say(co, true, "%s %s has no answer yet. Press q again to quit anyway.", co->world.op.change->cm->ops->name, record_id_text(id, out));
	co->until_answer = out;
}
