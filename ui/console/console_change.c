/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The pages and keys of a change. The items are copied when the key is pressed, so
 * nothing that moves on the screen changes them. An answer must be typed, not pasted.
 */
#include "ui/console/console.h"

#include <string.h>

#include "base/mem.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "core/change/unsent.h"
#include "ui/terminal/term.h"
#include "ui/views/scr_confirm.h"
#include "view/overview/overview_views.h"

enum { APPRAISE_MS = 14000 };

#define AWAITS_WRITES "Checking for writes before sending. Esc cancels."

/* Shows the page from its first line. */
static void console_change_page(struct console *co)
{
	if (!console_is_confirming(co) &&
		!screens_pop_to(&co->st, &scr_confirm, session_now(co->ss)))
		screens_push(&co->st, &scr_confirm, NULL, session_now(co->ss));
	tablewin_reset(&screens_top(&co->st)->tw);
	tablewin_reset(&screens_top(&co->st)->text_tw);
	screen_requery(screens_top(&co->st), session_now(co->ss));
	co->dirty = true;
}

struct names console_names(const struct console *co)
{
	return (struct names){ .cl = session_cluster(co->ss), .is_ascii = co->st.is_ascii };
}

const char *console_shortened(struct console *co, const char *text, size_t columns)
{
	return names_cut(console_names(co), text, columns, co->ar);
}

/* ---- from the check to the request ---- */

static bool expects_profile_name(const struct console *co)
{
	return str_same(co->world.op.change->findings.words.cluster, co->opt->policy.profile);
}

/* Without a profile, the cluster has no name that an operator could know. */
static const char *cluster_question(const struct console *co)
{
	if (expects_profile_name(co))
		return "Type the cluster's name, too: ";
	return arena_printf(co->ar, "Type the cluster's short id (%s), too: ",
		co->world.op.change->findings.words.cluster);
}

static void ask(struct console *co, bool asks_cluster)
{
	co->asks_cluster = asks_cluster;
	co->has_lost_question = false; /* :continue comes here without the page's Enter */
	prompt_open(&co->pr, PROMPT_CONFIRM, "");
	str_printf(co->pr.question, sizeof(co->pr.question), "%s",
		asks_cluster ? cluster_question(co) : co->world.op.change->findings.words.question);
}

/* Shows the page of the step that the change is in now. True: the gate let it pass. */
static bool show_verdict(struct console *co, enum gate_verdict verdict)
{
	if (verdict == GATE_REFUSED)
		console_say(co, true, "%s", co->world.op.change->refused);
	else if (verdict != GATE_OK)
		console_say(co, true, "%s",
			UNSENT(.event = arena_printf(co->ar,
				       "Something changed since you pressed %s. Check it again",
				       co->world.op.change->cm->key)));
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

static void confirm(struct console *co)
{
	operate_confirm(&co->world.op);
	co->awaits_verdict = co->world.op.step == FLOW_CONFIRMED;
	if (!co->awaits_verdict)
		show_verdict(co, co->world.op.verdict);
	else if (co->world.op.awaits_evidence)
		console_say(co, false, "Reading the cluster again before sending. Esc cancels.");
	else if (co->world.op.change->findings.awaits_writes)
		console_say(co, false, AWAITS_WRITES);
	else
		console_say(co, false, "Reading the %ss again before sending. Esc cancels.",
			co->world.op.change->cm->ops->noun);
}

/* Leaving the page takes the typed answer back. */
static void await_verdict(struct console *co)
{
	struct operate *op = &co->world.op;

	if (op->step == FLOW_CONFIRMED && console_is_confirming(co))
		return;
	co->awaits_verdict = false;
	co->message[0] = '\0';
	if (op->step == FLOW_CONFIRMED) {
		operate_stop_waiting(op);
		ask(co, false);
		console_change_page(co);
	} else if (op->verdict == GATE_WARNED && op->change->step == CHANGE_CONFIRMING) {
		ask(co, false);
		prompt_note_reason(&co->pr, UNSENT(.event = NULL));
		console_change_page(co);
	} else if (op->change->step != CHANGE_NONE) {
		show_verdict(co, op->verdict);
	}
}

void console_change_go_on(struct console *co)
{
	const struct change *cg = co->world.op.change;

	if (cg->step == CHANGE_DONE) {
		console_change_leave(co);
		show_result(co);
	}
	if (cg->step != CHANGE_CHECKED || !show_verdict(co, gate_accept(co->world.op.gate)))
		return;
	if (cg->findings.words.answer != NULL)
		ask(co, false);
	else
		confirm(co);
}

/* The page shows a count with commas. */
static bool is_answer(const char *typed, const char *answer)
{
	int32_t count = typed_number(answer, SIZE_MAX);

	return str_same(typed, answer) || (count >= 0 && str_same(typed, UNITS_COUNT(count)));
}

/* The note reveals no answer that the question doesn't show. */
static void take_answer(struct console *co)
{
	const struct command_words *words = &co->world.op.change->findings.words;
	const char *cluster = expects_profile_name(co) ? "the cluster's name" : words->cluster;
	const char *name = co->asks_cluster ? cluster : words->answer_name;
	const char *typed = co->pr.le.text;
	bool is_part = !co->asks_cluster && str_same(typed, words->part.text);

	if (*typed == '\0')
		return;
	if (!is_part && !is_answer(typed, co->asks_cluster ? words->cluster : words->answer)) {
		const char *wrong =
			arena_printf(co->ar, "%s isn't %s", console_shortened(co, typed, 12), name);

		prompt_note(&co->pr, UNSENT(.event = wrong, .advice = "Try again"));
		lineedit_clear(&co->pr.le);
	} else {
		prompt_close(&co->pr, false);
		console_change_page(co);
		if (!co->asks_cluster && words->cluster != NULL)
			ask(co, true);
		else
			confirm(co);
	}
}

bool console_change_key(struct console *co, const struct term_event *ev)
{
	int32_t key = ev->key;

	if (key == KEYS_UP || key == KEYS_DOWN)
		console_move(co, key == KEYS_UP ? -1 : 1);
	else if (key == KEYS_PGUP || key == KEYS_PGDN)
		console_move_pages(co, key == KEYS_PGUP ? -1 : 1);
	else if (console_refuse_paste(co, ev))
		return true;
	else if (key == KEYS_ENTER)
		take_answer(co);
	else if (key == KEYS_TAB)
		console_change_toggle_command(co);
	else
		return false;
	return true;
}

const char *console_znode_obstacle(const struct console *co)
{
	const struct behaviour *kafka = behaviour_of(session_cluster(co->ss));

	if (co->world.op.change->step == CHANGE_CHECKED && co->world.op.change->offers_fallback)
		return NULL;
	if (kafka->has_znodes)
		return "z works only when Kafka can't delete the topic on request.";
	if (kafka->hides_zookeeper)
		return "z writes to ZooKeeper, so it needs --zookeeper.";
	return "z writes to ZooKeeper, which this cluster doesn't use.";
}

const char *console_go_on_obstacle(const struct console *co)
{
	const struct change *cg = co->world.op.change;

	if (cg->step == CHANGE_DONE)
		return NULL;
	if (cg->step == CHANGE_CONFIRMING && cg->findings.awaits_writes)
		return AWAITS_WRITES;
	if (cg->step != CHANGE_CHECKED)
		return "The change is being sent.";
	if (cg->read_only == NULL && cg->findings.n_errors > 0)
		return "Nothing can be sent until the errors are resolved.";
	return cg->read_only;
}

void console_change_toggle_command(struct console *co)
{
	scr_confirm_toggle_command(screens_top(&co->st)->view);
	console_change_page(co);
}

void console_change_znode(struct console *co)
{
	gate_fall_back(co->world.op.gate);
	console_change_page(co);
}

const char *console_stop_obstacle(const struct console *co)
{
	if (!change_running(co->world.op.change))
		return "Nothing is being sent.";
	return NULL;
}

void console_change_stop(struct console *co)
{
	gate_stop(co->world.op.gate);
	if (change_running(co->world.op.change))
		console_say(co, false, "kafops stops after the next answer.");
	else
		console_change_page(co);
}

const char *console_toggle_obstacle(const struct console *co)
{
	if (!change_can_deselect(co->world.op.change))
		return "This change has no items to unselect.";
	return NULL;
}

void console_change_toggle(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (!gate_toggle(co->world.op.gate, screen_key(sc)))
		return;
	screen_requery(sc, session_now(co->ss));
	co->dirty = true;
}

/* ---- from the key to the check ---- */

/* Without errors, the question stands below the check. */
static void show_check(struct console *co)
{
	const struct change *cg = co->world.op.change;
	const struct findings *fs = &cg->findings;

	if (cg->read_only != NULL)
		console_say(co, true, "%s", cg->read_only);
	else if (fs->n_errors == 0 && fs->words.answer != NULL && !change_can_deselect(cg))
		console_change_go_on(co);
	console_change_page(co);
}

#define NOT_BEGUN " Your next change was not begun."

static void say_unconfirmed(struct console *co, const char *effect)
{
	console_say(co, true, "%s%s", co->world.op.unconfirmed, effect);
	co->world.op.unconfirmed = NULL;
}

void console_change_select(struct console *co, struct command *cm, enum action a,
	enum selection_use use, enum select_result (*select)(void *co, struct command **cm))
{
	struct change_order order = { .cm = cm,
		.select = select,
		.ctx = co,
		.key = keymap_row(*keymap_row(a)->keys ? a : ACTION_ACTS)->keys,
		.asked = session_mono(co->ss),
		.appraise_ms = APPRAISE_MS };

	co->change_from = NULL;
	co->has_lost_question = false;
	co->awaits_verdict = false;
	if (co->world.op.unconfirmed != NULL) {
		command_free(&cm);
		say_unconfirmed(co, NOT_BEGUN);
		return;
	}
	if (!operate_begin(&co->world.op, order)) {
		console_say(co, true,
			"Another change is still being sent. Wait until it is done, or press x to "
			"stop it.");
		console_change_page(co);
		return;
	}
	console_selection_release(co, JOB_OF_CHANGE, false); /* of an abandoned change */
	if (operate_is_preparing(&co->world.op)) {
		console_selection_give(co, use, JOB_OF_CHANGE);
		co->change_from = screens_top(&co->st);
		console_say(co, false, "Reading the cluster for the check. Esc cancels.");
	} else if (co->world.op.step == FLOW_CHECKED) {
		console_selection_give(co, use, JOB_OF_CHANGE);
		show_check(co);
	}
}

void console_change_begin(struct console *co, struct command *cm, enum action a)
{
	console_change_select(co, cm, a, NO_SELECTION, NULL);
}

void console_change_end_selection(struct console *co)
{
	/* Until a change is checked, the step is that of the previous change. */
	bool is_checked = co->change_from == NULL;

	if (is_checked && co->world.op.change->step >= CHANGE_SENDING)
		console_selection_release(co, JOB_OF_CHANGE, true);
}

bool console_change_is_awaited(const struct console *co)
{
	if (co->change_from == NULL) /* its key is still being handled */
		return true;
	return screens_top(&co->st) == co->change_from && co->pr.kind == PROMPT_NONE;
}

static void abandon(struct console *co)
{
	co->change_from = NULL;
	operate_stop_waiting(&co->world.op);
	gate_drop(co->world.op.gate);
}

bool console_change_cancel(struct console *co)
{
	if (co->change_from == NULL)
		return false;
	abandon(co);
	console_say(co, false, "%s", UNSENT(.event = "Cancelled"));
	return true;
}

static void await_check(struct console *co)
{
	if (co->world.op.unconfirmed != NULL)
		say_unconfirmed(co, NOT_BEGUN);
	if (co->world.op.step == FLOW_IDLE || !console_change_is_awaited(co)) {
		abandon(co);
	} else if (co->world.op.step == FLOW_CHECKED) {
		co->change_from = NULL;
		co->message[0] = '\0';
		show_check(co);
	}
}

/* ---- with each turn ---- */

/* A new topic with a similar name changes the part that must be typed. */
static bool has_new_question(const struct console *co)
{
	return !str_starts(co->world.op.change->findings.words.question, co->pr.question);
}

/* What is typed belongs to what was shown. */
static void take_news(struct console *co, enum gate_verdict news)
{
	const char *lines = co->world.op.change->difference.s;
	bool asks = co->pr.kind == PROMPT_CONFIRM;

	if (news == GATE_WARNED && asks && (co->pr.le.text[0] != '\0' || co->asks_cluster)) {
		prompt_close(&co->pr, false);
		ask(co, false);
		prompt_note_reason(&co->pr, "new warning: type it again");
	}
	if (news != GATE_CHANGED && asks && !co->asks_cluster && has_new_question(co)) {
		prompt_close(&co->pr, false);
		ask(co, false);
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
		co->has_lost_question = true;
	}
	console_change_page(co);
}

static void finish(struct console *co, const struct command *cm)
{
	console_look_back(co, false);
	if (command_totals(cm).n[ITEM_DONE] < cm->n_items || !console_is_confirming(co))
		return;
	if (co->world.op.change->findings.resets.n > 0) /* the page has the next step */
		return;
	console_change_leave(co);
	if (screens_top(&co->st)->type !=
		&problem_page) /* which shows by itself that it is solved */
		show_result(co);
}

static void say_result(struct console *co, const char *text, bool is_bad)
{
	const struct command *cm = co->world.op.change->cm;
	const char *leftover = change_leftover_groups(co->world.op.change);
	bool lacks_undo = cm->ops->journals_offsets && !command_has_undo(cm);
	bool has_advice = cm->ops->afterwards != NULL && !lacks_undo && !console_is_confirming(co);

	if (!is_bad && leftover)
		console_say(co, false, "%s. %s {Groups} to delete them.", text, leftover);
	else if (!is_bad && cm->is_undo)
		console_say(co, false, "The change is undone: %s.", text);
	else if (!is_bad && has_advice)
		console_say(co, false, "%s. %s", text, console_advice(co, cm->ops->afterwards));
	else
		console_say(co, is_bad, "%s", text);
}

void console_change_update(struct console *co)
{
	char text[CONSOLE_MESSAGE_MAX];
	bool is_bad;

	take_news(co, co->world.verdict);
	if (co->change_from != NULL)
		await_check(co);
	if (co->awaits_verdict)
		await_verdict(co);
	if (gate_take_end(co->world.op.gate))
		finish(co, co->world.op.change->cm);
	console_expire_message(co);
	if (!console_is_unread(co) &&
		gate_take_message(co->world.op.gate, text, sizeof(text), &is_bad)) {
		say_result(co, text, is_bad);
		co->is_until_deleted = !is_bad && !change_leftover_groups(co->world.op.change);
	}
	if (!console_is_unread(co) && co->world.op.unconfirmed != NULL)
		say_unconfirmed(co, "");
	if (co->is_until_deleted && co->message[0] != '\0' && gate_has_deleted(co->world.op.gate))
		co->message[0] = '\0';
}
