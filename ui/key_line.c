/* SPDX-License-Identifier: Apache-2.0 */
/* The last line has Enter, a page's next steps, and the way to all other actions. */
#include "ui/key_line.h"

#include "ui/obstacle.h"
#include "ui/runs/runs.h"
#include "ui/terminal/canvas.h"

/* ---- when a usable action is worth its room ---- */

static bool has_selection(const struct console *co)
{
	return console_count_selected(co) > 0;
}

static bool is_filtered(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return sc->qu.text[0] && !sc->is_filtered_by_row;
}

static bool is_unfiltered(const struct console *co)
{
	return !is_filtered(co);
}

static bool is_first_screen(const struct console *co)
{
	return !screens_can_pop(&co->st);
}

static bool has_halted_run(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	return run_entry_is_open(entry) &&
		(entry->held == HELD_BY_NONE || entry->run->mode == RUN_PAUSED);
}

static bool has_active_run(const struct console *co)
{
	return !has_halted_run(co);
}

static bool is_change_open(const struct console *co)
{
	return change_is_open(co->world.op.change);
}

static bool has_history(const struct console *co)
{
	return co->pr.history[co->pr.kind].n > 0;
}

static bool can_complete(const struct console *co)
{
	if (co->pr.kind == PROMPT_QUESTION)
		return co->question.input != INPUT_OTHER || co->question.is_file;
	return co->pr.kind != PROMPT_MENU && co->pr.kind != PROMPT_OVERWRITE;
}

static bool is_confirmation(const struct console *co)
{
	return co->pr.kind == PROMPT_CONFIRM;
}

static bool is_in_menu(const struct console *co)
{
	return co->pr.kind == PROMPT_MENU;
}

/* The first row of an action that applies counts. A narrow line drops rows from the end. */
static const struct shown_key {
	enum action action;
	const char *label;
	uint64_t where;                         /* 0: wherever the action works */
	bool (*when)(const struct console *co); /* NULL: always */
	bool stays;                             /* also in a narrow line */
} shown_keys[] = {
	{ ACTION_DELETE, "delete", .when = has_selection },
	{ ACTION_REASSIGN, "move", .when = has_selection },
	{ ACTION_SELECT_STUCK, .label = "select stuck" },
	{ ACTION_RUN_CONTINUE, "resume", .when = has_halted_run },
	{ ACTION_RUN_PAUSE, "pause", IN_PROGRESS, .when = has_active_run },
	{ ACTION_RUN_THROTTLE, "throttle", .where = IN_PROGRESS | IN_MOVE },
	{ ACTION_RUN_CANCEL, "cancel", .where = IN_PROGRESS | IN_MOVE },
	{ ACTION_RUN_CANCEL, "cancel", .when = has_selection },
	{ ACTION_RUN_UNDO, .label = "undo" },
	{ ACTION_PLAN_CHECK, .label = "check" },
	{ ACTION_CLEAR_LEFTOVER, .label = "clear leftover" },
	{ ACTION_SKIP_RECORD, "skip", .where = IN_PEEK },
	{ ACTION_RESCUE, .label = "rescue" },
	{ ACTION_DISMISS_DUTY, .label = "dismiss" },
	{ ACTION_ALL_SETTINGS, .label = "all brokers" },
	{ ACTION_MOVE_CONTROLLER, .label = "move controller" },
	{ ACTION_TOGGLE_ITEM, .label = "select" },
	{ ACTION_STOP, .label = "stop" },
	{ ACTION_SHOW_COMMAND, .label = "batch command" },
	{ ACTION_HELP_PAGE, .label = "next page" },
	{ ACTION_NEXT_PANE, .label = "next pane" },
	{ ACTION_ACTS, "actions", IN_ALL & ~(IN_CONFIRM | IN_HELP), .stays = true },
	{ ACTION_FILTER, "filter", .when = is_unfiltered },
	{ ACTION_ESCAPE, "show all", .when = is_filtered, .stays = true },
	{ ACTION_ESCAPE, "cancel", IN_CONFIRM, .when = is_change_open, .stays = true },
	{ ACTION_ESCAPE, "back", IN_CONFIRM, .stays = true },
	{ ACTION_HELP, "help", IN_ALL & ~(IN_CONFIRM | IN_HELP), .stays = true },
	{ ACTION_BACK, "quit", .when = is_first_screen, .stays = true },
	{ ACTION_BACK, "back", IN_ALL & ~IN_CONFIRM, .stays = true },
	{ ACTION_LINE_NEWER, "next", .when = is_in_menu },
	{ ACTION_LINE_COMPLETE, "batch command", .when = is_confirmation },
	{ ACTION_LINE_COMPLETE, "complete", .when = can_complete },
	{ ACTION_LINE_OLDER, "history", .when = has_history },
	{ ACTION_LINE_CANCEL, "cancel", .stays = true },
};

static void add(const struct console *co, const struct shown_key *shown, uint64_t where,
	struct key_line *line)
{
	enum action a = shown->action;
	bool is_here = (keymap_row(a)->where & where) && (!shown->where || (shown->where & where));
	bool is_listed = line->n > 0 && line->v[line->n - 1].action == a;

	if (!is_here || is_listed || line->n == LAYOUT_PIECES_MAX)
		return;
	if ((shown->when && !shown->when(co)) || action_obstacle(co, a))
		return;
	const char *key = keymap_way(where, a, co->ar);

	line->v[line->n++] = (struct key_hint){ .action = a,
		.key = key,
		.label = key[0] == ':' ? "" : shown->label,
		.stays = shown->stays };
}

struct key_line key_line_of(const struct console *co)
{
	uint64_t where = co->pr.kind != PROMPT_NONE ? IN_PROMPT : console_where(co);
	enum action enter = keymap_find(where, KEYS_ENTER);
	struct key_line line = { .n = 0 };

	if (co->is_sorting)
		return (struct key_line){ .v = { { .key = "Enter", .label = "default order" },
						  { .key = "Esc", .label = "cancel" } },
			.n = 2 };
	if (enter != ACTION_NONE)
		add(co, &(struct shown_key){ enter, .label = keymap_row(enter)->label }, where,
			&line);
	for (size_t i = 0; i < sizeof(shown_keys) / sizeof(*shown_keys); i++)
		add(co, &shown_keys[i], where, &line);
	return line;
}

void key_line_paint(const struct console *co, const struct layout *lo)
{
	struct key_line line = key_line_of(co);
	struct layout_piece pieces[LAYOUT_PIECES_MAX] = { 0 };

	/* A piece begins with a blank, so that at least two separate the keys. */
	for (size_t i = 0; i < line.n; i++) {
		pieces[i].full = 1 + canvas_columns(line.v[i].key);
		if (*line.v[i].label)
			pieces[i].full += 1 + canvas_columns(line.v[i].label);
		if (!line.v[i].stays)
			pieces[i].drop_at = (uint8_t)(line.n - i);
	}
	layout_line(pieces, line.n, lo->width);
	for (size_t i = 0; i < line.n; i++) {
		const struct key_hint *hint = &line.v[i];
		int x = pieces[i].x + 1;

		if (pieces[i].x < 0)
			continue;
		x += canvas_put(x, lo->keys, canvas_columns(hint->key), STYLE_STRONG, hint->key);
		canvas_put(x + 1, lo->keys, canvas_columns(hint->label), STYLE_DIM, hint->label);
	}
}
