/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The keys of a change, which drive the gate. The items are copied when the key is pressed, so
 * nothing that moves on the screen changes them. An answer must be typed, not pasted.
 */
#include "ui/console/console.h"

#include <string.h>

#include "base/mem.h"
#include "base/utf8.h"
#include "core/cluster/health.h"
#include "core/moves/moves.h"
#include "ui/terminal/term.h"
#include "ui/views/scr_acts.h"
#include "ui/views/scr_confirm.h"
#include "view/deletions/deletion_views.h"
#include "view/overview/overview_views.h"

#define SINCE_THE_CHECK "Changed since you pressed "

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

/* In scratch memory. */
static const char *shortened(struct console *co, const char *text, size_t columns)
{
	struct strbuf out;

	strbuf_init(&out);
	(void)utf8_shorten(&out, text, columns, 0, false);
	return strbuf_to_arena(&out, co->ar);
}

/* ---- from the check to the request ---- */

static void ask(struct console *co, bool asks_cluster)
{
	co->asks_cluster = asks_cluster;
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
			co->world.op.change->cm->ops->key);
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

/* A wrong answer is named, and the right one isn't. */
static void take_answer(struct console *co)
{
	const struct command_words *words = &co->world.op.change->findings.words;
	const char *name = co->asks_cluster ? "the cluster's name" : words->answer_name;
	const char *typed = co->pr.le.text;

	if (*typed == '\0') {
		prompt_note(&co->pr, arena_printf(co->ar, "Nothing was sent. Type %s", name));
	} else if (!str_same(typed, co->asks_cluster ? words->cluster : words->answer)) {
		prompt_note(&co->pr,
			arena_printf(co->ar, "%s isn't %s. Nothing was sent. Try again",
				shortened(co, typed, 12), name));
		lineedit_clear(&co->pr.le);
	} else {
		prompt_close(&co->pr, false);
		console_change_page(co);
		if (!co->asks_cluster && words->cluster != NULL)
			ask(co, true);
		else
			show_verdict(
				co, gate_confirm(co->world.op.gate, words->answer, words->cluster));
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

static const char *cursor_key(const struct console *co)
{
	return tablewin_key(&screens_top(&co->st)->tw, screen_table(screens_top(&co->st)));
}

void console_change_toggle(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (console_is_frozen(co) || !gate_toggle(co->world.op.gate, cursor_key(co)))
		return;
	screen_requery(sc, session_now(co->ss));
	co->dirty = true;
}

static const char not_preferred_line[] = "not-preferred";

static const struct topic *cursor_topic(const struct console *co, enum action a)
{
	const char *name = a == ACTION_ELECT ? cursor_key(co) : screens_top(&co->st)->view->arg;

	return name != NULL ? cluster_topic_find(session_cluster(co->ss), name) : NULL;
}

/* The line of keys offers E only where a leader may change. */
static bool offers_election(const struct console *co, enum action a)
{
	const struct topic *tp = cursor_topic(co, a);

	if (a == ACTION_ELECT_ALL ? str_same(cursor_key(co), not_preferred_line)
				  : a == ACTION_ELECT && co->marked.topics > 0)
		return topic_count(&session_cluster(co->ss)->totals, PT_NOT_PREFERRED) > 0;
	return tp != NULL && topic_count(&tp->counts, PT_NOT_PREFERRED) > 0;
}

/* NULL: the list is empty. */
static const struct broker *cursor_broker(const struct console *co)
{
	int64_t id;

	return cursor_key(co) != NULL && str_to_i64(cursor_key(co), 0, INT32_MAX, &id)
		? cluster_broker_find(session_cluster(co->ss), (int32_t)id)
		: NULL;
}

/* The opened deletion, if it has stray folders. */
static const struct deletion *opened_strays(const struct console *co)
{
	const struct deletion *de =
		deletion_by_key(co->world.deletions, screens_top(&co->st)->view->arg);

	return de != NULL && de->strays.n > 0 ? de : NULL;
}

void console_dismiss(struct console *co)
{
	const struct deletion *de = opened_strays(co);
	struct err err = { 0 };

	if (de == NULL) {
		console_say(co, false, "This deletion has no stray folders to dismiss.");
		return;
	}
	session_dismiss_strays(co->ss, de->topic, de->request_id);
	screens_pop(&co->st, session_now(co->ss));
	if (session_save_deletions(co->ss, &err))
		console_say(co, false, "Dismissed. kafops removed no folder.");
	else
		console_say(co, true, "Dismissed only in this console: %s", err.text);
}

bool console_key_works(const struct console *co, enum action a)
{
	const struct screen *sc = screens_top(&co->st);
	const struct change *cg = co->world.op.change;

	if (a == ACTION_FILTER)
		return !(sc->type->where &
			(IN_GOALS | IN_CHECKED | IN_COMMANDS | IN_CANCEL | IN_PROGRESS |
				IN_REPORT));
	if (a == ACTION_SELECT_STUCK)
		return moves_totals(co->world.moves)->by_phase[MOVE_STUCK] > 0;
	if (a == ACTION_SELECT_ROW)
		return screen_table(sc)->n_rows > 0;
	if (a == ACTION_MOVE_CONTROLLER)
		return sc->type == &problem_page && problem_page_moves_controller(sc->view);
	if (a == ACTION_COPY_COMMAND)
		return sc->type == &problem_page && problem_page_has_command(sc->view);
	if (a == ACTION_ELECT || a == ACTION_ELECT_PARTITION || a == ACTION_ELECT_ALL)
		return offers_election(co, a);
	if (a == ACTION_UNREGISTER)
		return behaviour_of(session_cluster(co->ss))->keeps_registrations &&
			cursor_broker(co) != NULL && !cursor_broker(co)->up;
	if (a == ACTION_STRAYS_COPY || a == ACTION_STRAYS_DISMISS)
		return sc->type == &stray_page && opened_strays(co) != NULL;
	if (a == ACTION_TOGGLE_ITEM)
		return change_can_deselect(cg);
	if (a == ACTION_GO_ON)
		return cg->step == CHANGE_DONE ||
			(cg->step == CHANGE_CHECKED && cg->findings.n_errors == 0 &&
				!cg->read_only);
	return a != ACTION_STOP || cg->step == CHANGE_SENDING;
}

/* ---- the keys that begin a change ---- */

/* Takes `cm`. Without errors and warnings, a question comes at once. */
void console_change_begin(struct console *co, struct command *cm)
{
	const struct findings *fs = &co->world.op.change->findings;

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

/* `id` NULL: the topic that has the name now. */
static void begin_with_topic(struct console *co, const struct command_ops *ops, const char *name,
	const struct identity *id)
{
	struct command *cm = command_new(ops);
	struct command_item *it = command_add_topic(cm, session_cluster(co->ss), name, true);

	if (it == NULL) {
		console_say(co, true, "%s no longer exists.", shortened(co, name, 50));
		command_free(&cm);
		return;
	}
	it->identity = id != NULL ? *id : it->identity;
	console_change_begin(co, cm);
}

static void begin_with_selection(struct console *co, const struct command_ops *ops)
{
	struct command_facts fa = operate_facts(&co->world.op);
	struct command *cm = command_new(ops);
	size_t n;
	struct choice_mark *marks = choice_list(co->marks, &n);

	for (size_t i = 0; i < n; i++) {
		const struct topic *tp = cluster_topic_find(fa.cl, marks[i].name);

		if (tp != NULL)
			ops->select(cm, &fa, tp, marks[i].by_hand);
		else
			console_say(
				co, true, "%s no longer exists.", shortened(co, marks[i].name, 50));
	}
	mem_free(&marks);
	console_change_begin(co, cm);
}

/* The command for one topic, or with NULL for the cluster. */
static struct command *draft(
	struct console *co, const struct command_ops *ops, const struct topic *tp)
{
	struct command_facts fa = operate_facts(&co->world.op);
	struct command *cm = command_new(ops);

	ops->select(cm, &fa, tp, true);
	return cm;
}

void console_delete(struct console *co)
{
	if (console_is_frozen(co))
		return;
	console_range_drop(co);
	if (choice_count(co->marks) > 0)
		begin_with_selection(co, &command_delete_topics);
	else if (cursor_key(co) != NULL)
		begin_with_topic(co, &command_delete_topics, cursor_key(co), NULL);
}

void console_change_cluster(struct console *co, const struct command_ops *ops)
{
	if (!console_is_frozen(co))
		console_change_begin(co, draft(co, ops, NULL));
}

void console_elect(struct console *co, enum action a)
{
	const struct topic *tp = cursor_topic(co, a);
	const char *key = cursor_key(co);
	struct row_places rows = console_selection(co);

	if (console_is_frozen(co))
		return;
	console_range_drop(co);
	if (a == ACTION_ELECT_ALL && str_same(key, not_preferred_line)) {
		console_change_cluster(co, &command_elect_leaders);
	} else if (a == ACTION_ELECT_ALL) {
		console_say(co, false, "To elect leaders, press E on the line Not preferred.");
	} else if (a == ACTION_ELECT && choice_count(co->marks) > 0) {
		begin_with_selection(co, &command_elect_leaders);
	} else if (a == ACTION_ELECT && tp != NULL) {
		console_change_begin(co, draft(co, &command_elect_leaders, tp));
	} else if (tp != NULL && rows.n > 0) {
		struct command *cm = draft(co, &command_elect_leaders, tp);
		struct ids partitions = { 0 };

		for (size_t i = 0; i < rows.n; i++)
			ids_push(&partitions, rows.v[i].partition);
		command_keep_partitions(cm, &partitions);
		ids_fini(&partitions);
		console_change_begin(co, cm);
	}
}

void console_move_controller(struct console *co)
{
	if (problem_page_moves_controller(screens_top(&co->st)->view))
		console_change_begin(co, draft(co, &command_move_controller, NULL));
	else
		console_say(co, false, "moving the controller doesn't solve this problem");
}

void console_unregister(struct console *co)
{
	const struct broker *br = cursor_broker(co);

	if (!console_is_frozen(co) && br != NULL)
		console_change_begin(co, command_unregister(session_cluster(co->ss), br->id));
}

void console_acts(struct console *co)
{
	struct screen *sc = screens_top(&co->st);
	const char *key = sc->view->arg;
	char arg[VIEW_ARG_MAX];

	if (key && sc->type != &scr_acts && str_copyn(arg, sizeof(arg), key, strcspn(key, "#")))
		screens_push(&co->st, &scr_acts, arg, session_now(co->ss));
}

bool console_acts_enter(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = cursor_key(co);
	char topic[DELETION_TOPIC_MAX];
	struct identity id;

	if (sc->type != &scr_acts || key == NULL)
		return false;
	if (str_same(key, SCR_ACTS_CONTROLLER))
		console_change_begin(co, draft(co, &command_move_controller, NULL));
	else if (str_same(key, SCR_ACTS_MARKER) && deletion_key_parse(sc->view->arg, topic, &id))
		begin_with_topic(co, &command_mark_topics, topic, &id);
	return true;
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
	if (*lines == '\0' && str_starts(co->message, SINCE_THE_CHECK))
		co->message[0] = '\0';
	if (asks) {
		prompt_close(&co->pr, false);
		console_say(co, true, SINCE_THE_CHECK "%s: %.*s", co->world.op.change->cm->ops->key,
			(int)strcspn(lines, "\n"), lines);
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
