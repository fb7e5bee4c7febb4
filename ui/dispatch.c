/* SPDX-License-Identifier: Apache-2.0 */
/* Sets up the console, the planner and the runs, and passes each key and each change to them. */
#include "ui/dispatch.h"

#include <ctype.h>
#include <string.h>

#include "app/audit.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/health/whatif.h"
#include "ui/duties/duty_keys.h"
#include "ui/menu.h"
#include "ui/obstacle.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/terminal/canvas.h"
#include "ui/views/help.h"
#include "ui/views/panes.h"
#include "ui/console/status.h"
#include "ui/terminal/term.h"
#include "view/brokers/comparison_text.h"
#include "view/duties/duty_views.h"
#include "view/events/event_views.h"
#include "view/incident/incident.h"
#include "view/overview/overview_views.h"
#include "view/plans/plan_form.h"

enum { CONSOLE_WHEEL_ROWS = 3, CONSOLE_REPLAY_STEP_MS = 10000 };

/* ---- screens ----------------------------------------------------------------- */

/* The key of the topics shows all topics, also after a filter was typed. */
static void console_view_by_key(struct console *co, enum action a)
{
	console_view(co, console_view_of(a));
	if (a == ACTION_VIEW_TOPICS && screens_top(&co->st)->qu.text[0])
		console_filter(co, "");
}

/* A view that is opened from a row shows what the row is about: its filter is that, whatever it was. */
static void console_enter_to(struct console *co, bool (*enter)(const struct view *, const char *, struct view_target *))
{
	const struct screen *sc = screens_top(&co->st);
	struct view_target to = { .type = NULL };

	if (!enter(sc->view, screen_key(sc), &to))
		return;
	if (to.arg[0]) {
		console_open(co, to.type, to.arg);
		if (to.key[0])
			console_move_to(co, to.key);
		return;
	}
	console_view(co, to.type);
	if (to.filter) {
		console_filter(co, to.filter);
		screens_top(&co->st)->is_filtered_by_row = *to.filter != '\0';
	}
	if (to.key[0])
		console_move_to(co, to.key);
}

static void console_enter(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = tablewin_key(&sc->tw, screen_table(sc));

	if (key && sc->type->enter)
		console_enter_to(co, sc->type->enter);
	else if (key && sc->type->opens)
		console_open(co, sc->type->opens, key);
}

/* Of the view one is in, over it. */
static void console_help(struct console *co)
{
	char where[24];

	str_printf(where, sizeof(where), "%llu", (unsigned long long)console_where(co));
	console_change_away(co);
	console_open(co, &help_page, where);
}

static void console_open_topic(struct console *co, const char *name)
{
	if (!*name)
		console_say(co, true, "Name a topic, for example :topic orders");
	else if (!cluster_topic_find(session_cluster(co->ss), name))
		console_say(co, true, behaviour_of(session_cluster(co->ss))->hides_topics ? "The brokers list no topic named %s." : "No topic is named %s.", name);
	else
		console_open(co, &partition_list, name);
}

static void console_open_incident(struct console *co, const char *typed)
{
	wall_ms now = session_now(co->ss), since = { now.ms - INCIDENT_DEFAULT_MS };

	if (!*typed || (units_parse_moment(typed, now, &since) && since.ms < now.ms))
		console_open(co, &incident_page, UNITS_RFC3339(since));
	else
		console_say(co, true, "Name a time in the past, such as 3h or 02:10.");
}

/* Without typed ids, for the row under the cursor. */
static void console_open_whatif(struct console *co, const char *typed)
{
	const struct screen *sc = screens_top(&co->st);
	const char *text = *typed ? typed : tablewin_key(&sc->tw, screen_table(sc));
	struct ids nodes = { 0 };

	if (text && whatif_parse_nodes(text, &nodes))
		console_open(co, &whatif_list, text);
	else
		console_say(co, true, "Name brokers by their ids, for example :safe-to-stop 3,4");
	ids_fini(&nodes);
}

/* Without typed ids, for the opened broker or the row under the cursor. */
static void console_open_settings(struct console *co, const char *brokers)
{
	const struct screen *sc = screens_top(&co->st);
	struct ids named;

	if (!*brokers)
		brokers = console_where(co) & IN_BROKER ? sc->view->arg : screen_key(sc);
	if (comparison_parse_brokers(brokers, &named))
		console_open(co, &broker_config_list, arena_strdup(co->key_ar, brokers));
	else
		console_say(co, true, "Name brokers by their ids, for example :settings 3,4 or :settings all");
	ids_fini(&named);
}

void console_update(struct console *co, const struct changes *ch)
{
	co->seen.is_outdated = true;
	if (co->awaits_journal)
		console_look_back(co, true);
	console_marks_update(co, ch);
	console_pattern_update(co, ch);
	console_peek_update(co);
	console_configs_update(co);
	console_change_update(co);
	planner_update(co, ch);
	screens_update(&co->st, ch, session_now(co->ss));
	duty_keys_update(co);
}

/* ---- actions ------------------------------------------------------------------------ */

static void console_replay_seek(struct console *co, dur_ms by)
{
	session_replay_seek(co->ss, session_replay(co->ss).at + by);
	if (by < 0)
		world_restart(&co->world); /* what was found lies ahead now */
}

static void console_escape(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (console_range_drop(co) || console_change_cancel(co))
		return;
	if (console_is_confirming(co)) {
		console_change_leave(co);
		return;
	}
	if (sc->qu.text[0] && !sc->frozen && !sc->is_filtered_by_row)
		console_filter(co, "");
	else
		screens_pop(&co->st, session_now(co->ss));
}

/* What came of a request that is out is written down by this program alone: the first time that is said. */
static void console_quit(struct console *co)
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

static void console_toggle_command(struct console *co)
{
	if (console_is_confirming(co))
		console_change_toggle_command(co);
	else
		runs_toggle_command(co);
}

static void console_act(struct console *co, enum action a, const char *arg)
{
	if (action_may_use_row(a) && !console_return_to_row(co)) {
		console_say(co, true, "The row is no longer listed. Nothing was done.");
		return;
	}
	const char *obstacle = action_obstacle(co, a);

	if (obstacle) {
		console_say(co, false, "%s", obstacle);
		return;
	}
	arena_clear(co->key_ar);
	if (planner_act(co, a, arg) || runs_act(co, a) || duty_keys_act(co, a) || console_command_act(co, a, arg))
		return;
	if (console_view_of(a)) {
		console_view_by_key(co, a);
		return;
	}
	switch (a) {
	case ACTION_OPEN: console_enter(co); break;
	case ACTION_EVENT_TOPIC: console_enter_to(co, event_topic_target); break;
	case ACTION_EVENT_BROKER: console_enter_to(co, event_broker_target); break;
	case ACTION_INCIDENT_REPORT: console_open_incident(co, arg); break;
	case ACTION_SAFE_TO_STOP: console_open_whatif(co, arg); break;
	case ACTION_SETTINGS: console_open_settings(co, arg); break;
	case ACTION_ALL_SETTINGS: console_open_settings(co, "all"); break;
	case ACTION_RESCUE: console_rescue(co); break;
	case ACTION_READERS: console_open_of_topic(co, &group_list); break;
	case ACTION_CONFIGS: console_open_of_topic(co, &config_list); break;
	case ACTION_RETENTION:
	case ACTION_EDIT_CONFIGS:
	case ACTION_EDIT_VALUE:
	case ACTION_REMOVE_OVERRIDE:
	case ACTION_UNDO_CONFIG: console_edit_configs(co, a, arg); break;
	case ACTION_RESET_OFFSETS: case ACTION_UNDO_RESET: console_reset(co, a == ACTION_UNDO_RESET); break;
	case ACTION_PEEK: case ACTION_SKIP_RECORD: console_peek(co, a == ACTION_SKIP_RECORD); break;
	case ACTION_ACTS: menu_open(co); break;
	case ACTION_PUT_MARKER: console_put_marker(co); break;
	case ACTION_SHOW_COMMAND: console_toggle_command(co); break;
	case ACTION_STRAYS_DISMISS: console_dismiss(co); break;
	case ACTION_GO_ON: console_change_go_on(co); break;
	case ACTION_BY_ZNODE: console_change_znode(co); break;
	case ACTION_TOGGLE_ITEM: console_change_toggle(co); break;
	case ACTION_STOP: console_change_stop(co); break;
	case ACTION_FILTER:
		if (*arg)
			console_filter(co, arg);
		else
			console_filter_open(co);
		break;
	case ACTION_SORT:
		if (*arg)
			console_sort_named(co, arg);
		else
			co->is_sorting = true;
		break;
	case ACTION_SORT_REVERSE: console_sort_reverse(co); break;
	case ACTION_MARK: console_mark(co); break;
	case ACTION_SELECT_ROW:
	case ACTION_SELECT_ALL:
	case ACTION_SELECT_NONE:
	case ACTION_SELECT_STUCK: console_select(co, a); break;
	case ACTION_MARK_PATTERN: console_pattern_open(co); break;
	case ACTION_MARK_RANGE: console_mark_range(co); break;
	case ACTION_MARK_ALL:
	case ACTION_MARK_INVERT: console_mark_all(co, a == ACTION_MARK_INVERT); break;
	case ACTION_MARK_NONE: console_mark_none(co); break;
	case ACTION_MARKS_SAVE: console_marks_save(co, arg, false); break;
	case ACTION_MARKS_LOAD: console_marks_load(co, arg); break;
	case ACTION_COMMAND: prompt_open(&co->pr, PROMPT_COMMAND, ""); break;
	case ACTION_HELP:
		if (screens_top(&co->st)->type == &help_page)
			screens_pop(&co->st, session_now(co->ss));
		else
			console_help(co);
		break;
	case ACTION_BACK:
		if (console_is_confirming(co))
			console_change_leave(co);
		else if (!screens_pop(&co->st, session_now(co->ss)))
			console_quit(co);
		break;
	case ACTION_ESCAPE: console_escape(co); break;
	case ACTION_TOPIC: console_open_topic(co, arg); break;
	case ACTION_NEXT_PANE: console_next_pane(co); break;
	case ACTION_PANES: console_toggle_panes(co); break;
	case ACTION_PAUSE: screens_toggle_pause(&co->st, session_now(co->ss)); break;
	case ACTION_COPY:
	case ACTION_RUN_COPY:
	case ACTION_STRAYS_COPY:
	case ACTION_COPY_COMMAND: console_copy(co); break;
	case ACTION_SAVE_VALUE: console_save_value(co, arg); break;
	case ACTION_WRITE: console_write(co, arg); break;
	case ACTION_REPAINT: canvas_repaint(); break;
	case ACTION_RECONNECT: session_reconnect(co->ss); break;
	case ACTION_SUSPEND: term_suspend(); break;
	case ACTION_QUIT: console_quit(co); break;
	case ACTION_REPLAY_BACK: console_replay_seek(co, -CONSOLE_REPLAY_STEP_MS); break;
	case ACTION_REPLAY_ON: console_replay_seek(co, CONSOLE_REPLAY_STEP_MS); break;
	case ACTION_REPLAY_PREVIOUS:
	case ACTION_REPLAY_NEXT: console_replay_to_event(co, a == ACTION_REPLAY_NEXT); break;
	case ACTION_REPLAY_PAUSE: session_replay_pause(co->ss, !session_replay(co->ss).paused); break;
	default: console_move(co, a); break;
	}
}

/* ---- the prompt ----------------------------------------------------------------------- */

/* With typed ids, these need no row, and work everywhere. */
static bool names_brokers(enum action a)
{
	return a == ACTION_SAFE_TO_STOP || a == ACTION_SETTINGS;
}

static void console_run(struct console *co, char *line)
{
	size_t n;
	enum action a;

	line += strspn(line, " ");
	n = strcspn(line, " ");
	if (line[n])
		line[n++] = '\0';
	if (!*line) { /* a footer's ":actions" reads as if the colon were the key */
		console_act(co, ACTION_ACTS, "");
		return;
	}
	a = !strcmp(line, "q") ? ACTION_QUIT : keymap_by_name(console_where(co), line);
	if (a == ACTION_NONE && line[n] && names_brokers(keymap_by_name(IN_ALL, line)))
		a = keymap_by_name(IN_ALL, line);
	if (a == ACTION_NONE)
		console_say(co, true, ":%s is not a command here. Press : and Tab for a list.", line);
	else
		console_act(co, a, line + n + strspn(line + n, " "));
}

static void console_accept(struct console *co)
{
	enum prompt_kind kind = co->pr.kind;
	char line[LINEEDIT_MAX], hint[QUERY_HINT_MAX];

	memcpy(line, co->pr.le.text, co->pr.le.len + 1);
	prompt_close(&co->pr, true);
	switch (kind) {
	case PROMPT_COMMAND: console_run(co, line); break;
	case PROMPT_FILE: co->save(co, line, false); break;
	case PROMPT_OVERWRITE:
		if (!console_is_yes(line))
			console_say(co, false, "%s is unchanged.", co->file);
		else
			co->save(co, co->file, true);
		break;
	case PROMPT_PATTERN:
	case PROMPT_CONFIRM: break;
	default:
		if (!*line)
			console_filter(co, "");
		tablewin_fini(&co->before_tw);
		if (query_star_hint(&screens_top(&co->st)->qu, hint))
			console_say(co, false, "%s", hint);
		break;
	}
}

struct console_take {
	struct console *co;
	prompt_take_fn *take;
	void *ctx;
};

static void console_take_word(const char *word, const char *help, void *ctx)
{
	struct console_take *ct = ctx;

	(void)help;
	ct->take(ct->ctx, word);
}

/* "sort URP", or in small letters as they are typed. */
static void console_candidates_sort(const struct console *co, prompt_take_fn *take, void *take_ctx)
{
	const struct table *tb = screen_table(screens_top(&co->st));
	bool is_big = isupper((unsigned char)co->pr.le.text[sizeof("sort ") - 1]);
	char line[LINEEDIT_MAX];

	for (size_t i = 0; i < tb->n_cols; i++) {
		if (!str_printf(line, sizeof(line), "sort %s", tb->cols[i].title))
			continue;
		for (char *at = line; *at && !is_big; at++)
			*at = (char)tolower((unsigned char)*at);
		take(take_ctx, line);
	}
}

static void console_candidates(void *ctx, prompt_take_fn *take, void *take_ctx)
{
	struct console *co = ctx;
	const struct cluster *cl = session_cluster(co->ss);
	struct console_take ct = { co, take, take_ctx };
	char line[LINEEDIT_MAX];

	if (co->pr.kind == PROMPT_FILTER) {
		view_each_word(screens_top(&co->st)->type, console_take_word, &ct);
		return;
	}
	for (size_t i = 0; co->pr.kind == PROMPT_PATTERN && i < cl->n_topics; i++)
		take(take_ctx, cl->topics[i]->name);
	if (co->pr.kind != PROMPT_COMMAND)
		return;
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if ((keymap_row(a)->where & console_where(co)) && *keymap_row(a)->name)
			take(take_ctx, keymap_row(a)->name);
	if (str_starts(co->pr.le.text, "sort ") && (console_where(co) & IN_LISTS))
		console_candidates_sort(co, take, take_ctx);
	if (!str_starts(co->pr.le.text, "topic "))
		return;
	for (size_t i = 0; i < cl->n_topics; i++)
		if (str_printf(line, sizeof(line), "topic %s", cl->topics[i]->name))
			take(take_ctx, line);
}

static void console_prompt_key(struct console *co, const struct term_event *ev)
{
	enum prompt_result re;

	if (co->pr.kind == PROMPT_CONFIRM && console_change_key(co, ev))
		return;
	re = console_prompt_edit(co, ev);

	if (re == PROMPT_COMPLETE)
		re = prompt_complete(&co->pr, console_candidates, co) ? PROMPT_EDITED : PROMPT_MOVED;
	switch (re) {
	case PROMPT_EDITED:
		if (co->pr.kind == PROMPT_FILTER)
			console_filter_live(co);
		else if (co->pr.kind == PROMPT_PATTERN)
			console_pattern_live(co);
		break;
	case PROMPT_ACCEPTED:
		if (co->pr.kind != PROMPT_PATTERN || console_pattern_accept(co))
			console_accept(co);
		break;
	case PROMPT_CANCELLED:
		if (co->pr.kind == PROMPT_FILTER)
			console_filter_cancel(co);
		previewer_free(&co->previewer);
		if (co->pr.kind == PROMPT_CONFIRM)
			console_change_leave(co);
		prompt_close(&co->pr, false);
		break;
	default:
		break;
	}
}

/* ---- keys and mouse ---------------------------------------------------------------------- */

/* Like a click, it gives the focus to the pane under the pointer. */
static void console_wheel(struct console *co, const struct term_event *ev)
{
	int pane = panes_at(&co->st, ev->x, ev->y);

	if (pane >= 0)
		panes_choose(&co->st, pane);
	struct screen *sc = screens_top(&co->st);

	tablewin_move(&sc->tw, screen_table(sc), ev->key == KEYS_WHEEL_UP ? -CONSOLE_WHEEL_ROWS : CONSOLE_WHEEL_ROWS);
}

static void console_click(struct console *co, int x, int y)
{
	const struct tab *tab = tab_painted_at(co, x);
	int pane = panes_at(&co->st, x, y);
	size_t which;

	if (y == 1 && tab)
		console_act(co, tab->action, "");
	if (pane < 0)
		return;
	panes_choose(&co->st, pane);
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);

	switch (tablewin_hit(&sc->tw, tb, sc->rect.width, x - sc->rect.x, y - sc->rect.y - sc->table_y, &which)) {
	case TABLEWIN_ROW:
		if (sc->tw.has_cursor)
			tablewin_move_to(&sc->tw, tb, which);
		break;
	case TABLEWIN_HEADER:
		if ((sc->type->where & IN_LISTS) && !sc->type->is_dense && !console_is_frozen(co))
			console_sort_by(co, (int)which);
		break;
	case TABLEWIN_NOTHING:
		break;
	}
}

static void console_menu_key(struct console *co, const struct term_event *ev)
{
	enum action chosen = menu_key(co, ev);

	if (chosen != ACTION_NONE)
		console_act(co, chosen, "");
}

static void console_take_key(struct console *co, const struct term_event *ev)
{
	co->dirty = true;
	if (ev->key == KEYS_RESIZE || planner_key(co, ev))
		return;
	if (co->pr.kind != PROMPT_NONE) {
		if (keymap_find(IN_ALL, ev->key) == ACTION_REPAINT)
			canvas_repaint();
		else if (co->pr.kind == PROMPT_QUESTION)
			console_answer_key(co, ev);
		else if (co->pr.kind == PROMPT_MENU)
			console_menu_key(co, ev);
		else
			console_prompt_key(co, ev);
		return;
	}
	if (co->is_shown)
		co->message[0] = '\0';
	if (co->is_sorting) {
		console_sort_key(co, ev->key);
		return;
	}
	if (ev->key == KEYS_WHEEL_UP || ev->key == KEYS_WHEEL_DOWN)
		console_wheel(co, ev);
	else if (ev->key == KEYS_CLICK)
		console_click(co, ev->x, ev->y);
	else if (ev->key == KEYS_PASTE)
		console_say(co, false, "Pasted text does nothing here. Press / or : first.");
	else if (!console_say_too_early(co, ev)) {
		enum action a = keymap_find(console_where(co), ev->key);

		if (a != ACTION_NONE)
			console_act(co, a, "");
		else
			console_say_elsewhere(co, ev->key);
	}
}

void console_key(struct console *co, const struct term_event *ev)
{
	bool was_pending = co->message[0] && !co->is_shown;

	if (!co->seen.is_outdated)
		console_note_row(co);
	console_take_key(co, ev);
	if (ev->key != KEYS_RESIZE)
		co->seen.is_outdated = false; /* a key that is typed ahead builds on this key */
	co->is_hint |= !was_pending && !co->is_shown;
}

/* ---- all ------------------------------------------------------------------------------ */

void console_init(struct console *co, struct session *ss, const struct options *opt, const struct tab *first)
{
	char note[CONSOLE_MESSAGE_MAX];

	*co = (struct console){ .ss = ss, .opt = opt, .dirty = true };
	model_allow_grace(session_model(ss));
	co->ar = arena_new(0);
	co->key_ar = arena_new(0);
	world_open(&co->world, opt, ss, WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS | WORLD_EVENTS | WORLD_DUTIES);
	co->st.hides_panes = opt->no_panes;
	co->st.world = &co->world.facts;
	co->world.facts.marks = co->marks = choice_new();
	co->guide = (struct advice_guide){ .put_way = console_put_way, .ctx = co };
	co->world.facts.guide = &co->guide;
	planner_init(co);
	runs_init(co);
	console_open(co, first->type, NULL);
	if (options_note(opt, 0, note, sizeof(note)))
		console_say(co, true, "%s", note);
	if (!session_replay(ss).is_replay)
		audit_load(co->world.op.journal);
	console_look_back(co, true);
}

void console_fini(struct console *co)
{
	screens_fini(&co->st);
	runs_fini(co);
	planner_fini(co);
	world_close(&co->world);
	previewer_free(&co->previewer);
	console_range_drop(co);
	choice_free(&co->marks);
	prompt_fini(&co->pr);
	tablewin_fini(&co->before_tw);
	arena_free(&co->ar);
	console_reset_end(co);
	arena_free(&co->key_ar);
}
