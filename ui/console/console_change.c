/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The keys of a change, which drive the gate. The items are copied when the key is pressed, so
 * nothing that moves on the screen changes them. An answer must be typed, not pasted.
 */
#include "ui/console/console.h"

#include <string.h>

#include "base/mem.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "core/traffic/traffic.h"
#include "ui/terminal/term.h"
#include "ui/views/scr_confirm.h"
#include "view/overview/overview_views.h"

enum { APPRAISE_MS = 14000 };

/* Shows the page from its first line. */
static void console_change_page(struct console *co)
{
	if (!console_is_confirming(co) &&
		!screens_pop_to(&co->st, &scr_confirm, session_now(co->ss)))
		screens_push(&co->st, &scr_confirm, NULL, session_now(co->ss));
	screens_top(&co->st)->tw.has_cursor = change_can_deselect(co->world.op.change);
	tablewin_reset(&screens_top(&co->st)->tw);
	screen_requery(screens_top(&co->st), session_now(co->ss));
	co->dirty = true;
}

const char *console_shortened(struct console *co, const char *text, size_t columns)
{
	SCOPED_STRBUF(out);

	(void)utf8_shorten(&out, text, columns, 0, false);
	return strbuf_to_arena(&out, co->ar);
}

/* ---- from the check to the request ---- */

static void ask(struct console *co, bool asks_cluster)
{
	co->asks_cluster = asks_cluster;
	co->confirmed_round = 0;
	prompt_open(&co->pr, PROMPT_CONFIRM, "");
	str_printf(co->pr.question, sizeof(co->pr.question), "%s",
		asks_cluster ? "Type the cluster's name, too: "
			     : co->world.op.change->findings.words.question);
}

/* Shows the page of the step that the change is in now. True: the gate let it pass. */
static bool show_verdict(struct console *co, enum gate_verdict verdict)
{
	if (verdict == GATE_REFUSED)
		console_say(co, true, "%s", co->world.op.change->refused);
	else if (verdict != GATE_OK)
		console_say(co, true,
			"Something changed since you pressed %s. Check it again. Nothing was sent.",
			co->world.op.change->cm->key);
	console_change_page(co);
	return verdict == GATE_OK;
}

static void show_result(struct console *co)
{
	const struct command_ops *ops = co->world.op.change->cm->ops;
	const struct view_type *view = ops->opens_view ? tab_named(ops->view)->type : NULL;

	if (view != NULL && !screens_pop_to(&co->st, view, session_now(co->ss)))
		screens_push(&co->st, view, NULL, session_now(co->ss));
}

void console_change_go_on(struct console *co)
{
	const struct change *cg = co->world.op.change;

	if (cg->step == CHANGE_DONE) {
		console_change_leave(co);
		show_result(co);
	}
	if (cg->step != CHANGE_CHECKED)
		return;
	if (cg->read_only != NULL || cg->findings.n_errors > 0)
		console_say(co, true, "%s",
			cg->read_only ? cg->read_only
				      : "Nothing can be sent until the errors are resolved.");
	else if (!show_verdict(co, gate_accept(co->world.op.gate)))
		return;
	else if (cg->findings.words.answer != NULL)
		ask(co, false);
	else
		show_verdict(co, gate_confirm(co->world.op.gate, NULL, NULL));
}

/* The page shows a count with commas. */
static bool is_answer(const char *typed, const char *answer)
{
	int32_t count = typed_number(answer, SIZE_MAX);

	return str_same(typed, answer) || (count >= 0 && str_same(typed, UNITS_COUNT(count)));
}

static void confirm(struct console *co)
{
	const struct command_words *words = &co->world.op.change->findings.words;

	show_verdict(co, gate_confirm(co->world.op.gate, words->answer, words->cluster));
}

static void read_again(struct console *co)
{
	co->confirmed_round = session_refresh_groups(co->ss, 0);
	console_say(co, false, "Reading the offsets again before sending. Esc cancels.");
}

/* A change of the findings, or leaving the page, takes the typed answer back. */
static void confirm_after_round(struct console *co)
{
	const struct change *cg = co->world.op.change;
	bool is_wanted = cg->step == CHANGE_CONFIRMING && console_is_confirming(co);

	if (is_wanted && session_cluster(co->ss)->traffic->n_rounds < co->confirmed_round)
		return;
	co->confirmed_round = 0;
	co->message[0] = '\0';
	if (is_wanted) {
		confirm(co);
	} else if (cg->step == CHANGE_CONFIRMING) {
		ask(co, false);
		console_change_page(co);
	}
}

/* A wrong answer is named, and the right one isn't. */
static void take_answer(struct console *co)
{
	const struct command_words *words = &co->world.op.change->findings.words;
	const char *name = co->asks_cluster ? "the cluster's name" : words->answer_name;
	const char *typed = co->pr.le.text;

	if (*typed == '\0') {
		prompt_note(&co->pr, arena_printf(co->ar, "Nothing was sent. Type %s", name));
	} else if (!is_answer(typed, co->asks_cluster ? words->cluster : words->answer)) {
		prompt_note(&co->pr,
			arena_printf(co->ar, "%s isn't %s. Nothing was sent. Try again",
				console_shortened(co, typed, 12), name));
		lineedit_clear(&co->pr.le);
	} else {
		prompt_close(&co->pr, false);
		console_change_page(co);
		if (!co->asks_cluster && words->cluster != NULL)
			ask(co, true);
		else if (co->world.op.change->cm->ops->reads_again && session_can_inquire(co->ss))
			read_again(co);
		else
			confirm(co);
	}
}

bool console_change_key(struct console *co, const struct term_event *ev)
{
	int32_t key = ev->key;

	if (key == KEYS_UP || key == KEYS_DOWN || key == KEYS_PGUP || key == KEYS_PGDN)
		console_move(co, keymap_find(IN_CONFIRM, key));
	else if (console_refuse_paste(co, ev))
		return true;
	else if (key == KEYS_ENTER)
		take_answer(co);
	else
		return key == KEYS_TAB;
	return true;
}

void console_change_znode(struct console *co)
{
	const struct behaviour *kafka = behaviour_of(session_cluster(co->ss));

	if (co->world.op.change->step != CHANGE_CHECKED || !co->world.op.change->offers_fallback) {
		console_say(co, true,
			kafka->has_znodes
				? "z works only when Kafka can't delete the topic on request."
				: kafka->hides_zookeeper
				? "z writes to ZooKeeper, so it needs --zookeeper."
				: "z writes to ZooKeeper, so it doesn't work in KRaft mode.");
		return;
	}
	gate_fall_back(co->world.op.gate);
	console_change_page(co);
}

void console_change_stop(struct console *co)
{
	gate_stop(co->world.op.gate);
	console_say(co, false,
		change_running(co->world.op.change) ? "kafops stops after the next answer."
						    : "Nothing is being sent.");
}

void console_change_toggle(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (console_is_frozen(co) ||
		!gate_toggle(co->world.op.gate, tablewin_key(&sc->tw, screen_table(sc))))
		return;
	screen_requery(sc, session_now(co->ss));
	co->dirty = true;
}

/* Without errors and warnings, a question comes at once. */
void console_change_begin(struct console *co, struct command *cm, enum action a)
{
	const struct findings *fs = &co->world.op.change->findings;

	cm->key = keymap_row(a)->keys;
	if (!operate_begin(&co->world.op, cm, APPRAISE_MS))
		console_say(co, true,
			"Another change is still being sent. Wait until it is done, or press x to "
			"stop it.");
	else if (co->world.op.change->read_only != NULL)
		console_say(co, true, "%s", co->world.op.change->read_only);
	else if (fs->n_errors + fs->n_warnings == 0 && fs->words.answer != NULL)
		console_change_go_on(co);
	console_change_page(co);
}

/* ---- with each turn ---- */

/* What is typed belongs to what was shown. */
static void take_news(struct console *co, enum gate_verdict news)
{
	const char *lines = co->world.op.change->difference.s;
	bool asks = co->pr.kind == PROMPT_CONFIRM;

	if (news == GATE_WARNED && asks && (co->pr.le.text[0] != '\0' || co->asks_cluster)) {
		prompt_close(&co->pr, false);
		ask(co, false);
		prompt_note(&co->pr, "new warning: type it again");
	}
	if (news != GATE_CHANGED)
		return;
	if (*lines == '\0' && co->is_until_unchanged)
		co->message[0] = '\0';
	if (asks) {
		prompt_close(&co->pr, false);
		console_say(co, true, "Changed since you pressed %s: %.*s",
			co->world.op.change->cm->key, (int)strcspn(lines, "\n"), lines);
		co->is_until_unchanged = true;
	}
	console_change_page(co);
}

static void finish(struct console *co, const struct command *cm)
{
	for (size_t i = 0; cm->ops->deletes_topics && i < cm->n_items; i++)
		if (cm->items[i].state == ITEM_DONE)
			choice_unmark(co->marks, cm->items[i].topic);
	console_look_back(co, false);
	console_marks_count(co);
	if (command_totals(cm).n[ITEM_DONE] < cm->n_items || !console_is_confirming(co))
		return;
	console_change_leave(co);
	if (screens_top(&co->st)->type !=
		&problem_page) /* which shows by itself that it is solved */
		show_result(co);
}

void console_change_update(struct console *co)
{
	char text[CONSOLE_MESSAGE_MAX];
	bool is_bad;

	take_news(co, co->world.verdict);
	if (co->confirmed_round != 0)
		confirm_after_round(co);
	if (gate_take_end(co->world.op.gate))
		finish(co, co->world.op.change->cm);
	console_expire_message(co);
	if (!console_is_unread(co) &&
		gate_take_message(co->world.op.gate, text, sizeof(text), &is_bad)) {
		console_say(co, is_bad, "%s", text);
		co->is_until_deleted = !is_bad;
	}
	if (co->is_until_deleted && co->message[0] != '\0' && gate_has_deleted(co->world.op.gate))
		co->message[0] = '\0';
}
