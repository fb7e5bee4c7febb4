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
#include "core/configs/configs.h"
#include "ui/action.h"
#include "ui/clusters/cluster_keys.h"
#include "ui/duties/duty_keys.h"
#include "ui/menu.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/layout.h"
#include "ui/views/panes.h"
#include "ui/console/status.h"
#include "ui/terminal/term.h"
#include "view/clusters/cluster_views.h"

enum { CONSOLE_WHEEL_ROWS = 3 };

void console_update(struct console *co, const struct changes *ch)
{
	co->seen.is_outdated = true;
	if (co->awaits_journal)
		console_look_back(co, true);
	console_change_end_selection(co); /* first, because topics that this console deletes are no news */
	console_marks_update(co, ch);
	console_pattern_update(co, ch);
	console_peek_update(co);
	console_configs_update(co);
	console_change_update(co);
	planner_update(co, ch);
	runs_follow_cancel(co);
	screens_update(&co->st, ch, session_now(co->ss));
	console_form_follow(co);
	planner_follow_cursor(co);
	duty_keys_update(co);
}

/* ---- the prompt ----------------------------------------------------------------------- */

/* With typed ids, these need no row, and work everywhere. */
static bool names_brokers(enum action a)
{
	return a != ACTION_NONE && (keymap_row(a)->flags & TAKES_BROKERS);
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
		action_run(co, ACTION_ACTS, "");
		return;
	}
	a = !strcmp(line, "q") ? ACTION_QUIT : keymap_by_name(console_where(co), line);
	if (a == ACTION_NONE && line[n] && names_brokers(keymap_by_name(IN_ALL, line)))
		a = keymap_by_name(IN_ALL, line);
	if (a == ACTION_NONE)
		console_say(co, true, ":%s is not a command here. Press : and Tab for a list.", config_masked(NULL, line));
	else
		action_run(co, a, line + n + strspn(line + n, " "));
}

static void console_accept(struct console *co)
{
	enum prompt_kind kind = co->pr.kind;
	char line[LINEEDIT_MAX];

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
		if ((keymap_row(a)->where & console_where(co)) && *keymap_row(a)->name && !console_lacks_cluster_for(co, a))
			take(take_ctx, keymap_row(a)->name);
	if (str_starts(co->pr.le.text, "cluster "))
		cluster_keys_complete(co, take, take_ctx);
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
	if (co->pr.kind == PROMPT_PATTERN && console_pattern_scroll(co, ev->key))
		return;
	re = console_prompt_edit(co, ev);

	if (re == PROMPT_COMPLETE)
		re = prompt_complete(&co->pr, 0, console_candidates, co) ? PROMPT_EDITED : PROMPT_MOVED;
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
		console_pattern_close(co);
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
	console_move(co, ev->key == KEYS_WHEEL_UP ? -CONSOLE_WHEEL_ROWS : CONSOLE_WHEEL_ROWS);
}

static void console_click(struct console *co, int x, int y)
{
	const struct tab *tab = tab_painted_at(co, x);
	int pane = panes_at(&co->st, x, y);
	size_t which;

	if (y == 1 && tab)
		action_run(co, tab->action, "");
	if (pane < 0)
		return;
	panes_choose(&co->st, pane);
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);

	switch (tablewin_hit(&sc->tw, tb, sc->rect.width, x - sc->rect.x, y - sc->rect.y - sc->table_y, &which)) {
	case TABLEWIN_ROW:
		if (sc->tw.has_cursor)
			tablewin_move_to(&sc->tw, tb, which);
		console_form_click(co, x - sc->rect.x);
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
		action_run(co, chosen, "");
}

static bool answers_unseen_question(const struct console *co, const struct term_event *ev)
{
	bool is_asking = co->pr.kind == PROMPT_CONFIRM || co->pr.kind == PROMPT_QUESTION || co->pr.kind == PROMPT_OVERWRITE;
	bool is_hidden = co->width > 0 && layout_frame(co->width, co->height).too_small;

	return is_asking && is_hidden && ev->key != KEYS_ESC;
}

static void console_take_key(struct console *co, const struct term_event *ev)
{
	co->dirty = true;
	if (ev->key == KEYS_RESIZE || answers_unseen_question(co, ev) || planner_key(co, ev))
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
			action_run(co, a, "");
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
	console_keep_topic_filter(co);
	console_form_follow(co);
	planner_follow_cursor(co);
	if (ev->key != KEYS_RESIZE)
		co->seen.is_outdated = false; /* a key that is typed ahead builds on this key */
	co->is_hint |= !was_pending && !co->is_shown;
}

/* ---- all ------------------------------------------------------------------------------ */

static void console_init_parts(struct console *co, struct session *ss, const struct options *opt, unsigned parts)
{
	*co = (struct console){ .ss = ss, .opt = opt, .dirty = true };
	model_allow_grace(session_model(ss));
	co->ar = arena_new(0);
	co->key_ar = arena_new(0);
	world_open(&co->world, opt, ss, WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS | parts);
	co->st.hides_panes = opt->no_panes;
	co->st.world = &co->world.facts;
	co->world.facts.marks = co->marks = choice_new();
	co->guide = (struct advice_guide){ .put_way = console_put_way, .ctx = co };
	co->world.facts.guide = &co->guide;
	planner_init(co);
	runs_init(co);
}

/* It reads no journal, because that takes a thread, and its process must be able to fork. */
void console_init_list(struct console *co, struct session *ss, const struct options *opt, struct watchers *watchers)
{
	console_init_parts(co, ss, opt, 0);
	world_add_watchers(&co->world, watchers);
	console_open(co, co->world.facts.clusters->n > 0 ? &cluster_list : &welcome_page, NULL);
}

void console_init(struct console *co, struct session *ss, const struct options *opt, const struct tab *first)
{
	char note[CONSOLE_MESSAGE_MAX];

	console_init_parts(co, ss, opt, WORLD_EVENTS | WORLD_DUTIES);
	console_open(co, first->type, NULL);
	if (options_note(opt, 0, note, sizeof(note)))
		console_say(co, true, "%s", note);
	if (!session_replay(ss).is_replay)
		audit_load(co->world.op.journal);
	console_look_back(co, true);
	if (operate_check_journal(&co->world.op))
		console_say(co, true, "%s", co->world.op.unwritable.text);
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
