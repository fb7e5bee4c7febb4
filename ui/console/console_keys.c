/* SPDX-License-Identifier: Apache-2.0 */
/* What the console says about a key that does nothing here. */
#include "ui/console/console.h"

#include <string.h>

#include "core/change/unsent.h"
#include "ui/terminal/term.h"

/* The view where the key has a meaning of its own; NULL: it has none, or the key works in many places. */
static const struct tab *view_with_key(int32_t key)
{
	const struct tab *tab;

	for (size_t i = 0; (tab = tab_at(i)); i++) {
		enum action a = keymap_find(tab->type->where, key);

		if (a != ACTION_NONE && keymap_row(a)->where == tab->type->where)
			return tab;
	}
	return NULL;
}

void console_say_elsewhere(struct console *co, int32_t key)
{
	const struct tab *v = console_lists_clusters(co) ? NULL : view_with_key(key);
	uint64_t opened = behaviour_of(session_cluster(co->ss))->deletes_at_once ? IN_STRAYS : IN_DELETION;
	char text[KEYMAP_KEY_MAX];

	keymap_key_text(key, text);
	if (screens_top(&co->st)->view->selection.n > 0 && keymap_find(IN_TOPICS, key) == ACTION_DELETE)
		console_say(co, false, "%s deletes only whole topics, in view 2. It ignores this selection.", text);
	else if ((console_where(co) & IN_DELETIONS) && keymap_find(opened, key) != ACTION_NONE)
		console_say(co, false, "%s works in an opened deletion. Press Enter to open one.", text);
	else if (v && v->type->where != IN_HELP)
		console_say(co, false, "%s does nothing here. It works in %s: press %s.", text, tab_name(v), tab_key(v, co->ar));
	else
		console_say(co, false, "%s does nothing here. Press ? for the keys.", text);
}

/* ---- an answer that is typed too early ------------------------------------------------------- */

/* The next Enter sends the change, or asks for the answer. */
static bool awaits_enter(const struct console *co)
{
	return co->world.op.change->step == CHANGE_CHECKED && !console_go_on_obstacle(co);
}

static bool is_before_question(const struct console *co)
{
	return awaits_enter(co) && co->world.op.change->findings.words.answer;
}

bool console_key_is_text(const struct console *co, int32_t key)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", others[] = "0123456789._-";
	enum action a = keymap_find(IN_CONFIRM, key);

	if (console_field_takes(co, key))
		return true;
	if (!console_is_confirming(co) || key <= 0 || key > 127 || (a != ACTION_NONE && keymap_row(a)->where == IN_CONFIRM))
		return false;
	if (strchr(others, (int)key))
		return awaits_enter(co) || co->has_lost_question;
	if (a == ACTION_BACK || a == ACTION_ACTS)
		return is_before_question(co) || co->has_lost_question;
	return strchr(letters, (int)key);
}

bool console_say_too_early(struct console *co, const struct term_event *ev)
{
	const struct change *cg = co->world.op.change;
	int32_t key = ev->key;

	if (key == KEYS_ENTER) /* it ends the answer */
		co->has_lost_question = false;
	/* Where Enter alone confirms, pasted text must not send the change. */
	if (key == KEYS_ENTER && ev->is_behind && cg->step == CHANGE_CHECKED && !cg->findings.words.answer) {
		console_say(co, false, "%s", UNSENT(.reason = "this Enter may be pasted.", .advice = "Press Enter again."));
		return true;
	}
	if (!console_key_is_text(co, key))
		return false;
	if (is_before_question(co))
		console_say(co, false, "Press Enter to continue, then type %s.", co->world.op.change->findings.words.answer_name);
	else if (awaits_enter(co))
		console_say(co, false, "This change needs no typed answer. Press Enter to send it, or Esc to cancel.");
	else if (co->has_lost_question)
		console_say(co, false, "The question was withdrawn because of the error above. Press Esc to cancel.");
	else
		console_say_elsewhere(co, key);
	return true;
}
