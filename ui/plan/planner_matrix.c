/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that act on the cell under the cursor of the matrix. */
#include "planner_parts.h"

static bool is_in_matrix(const struct console *co)
{
	return screens_top(&co->st)->type == &plan_matrix;
}

/* ---- the cursor ---- */

/* Both panes depend on the cursor. */
static void describe_again(const struct console *co)
{
	const struct screen *sc = screens_main(&co->st);

	sc->view->reasons |= VIEW_WIDTH;
	if (sc->panes[PANE_SECOND])
		sc->panes[PANE_SECOND]->view->reasons |= VIEW_WIDTH;
}

void planner_follow_cursor(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	struct screen *sc = screens_main(&co->st);
	struct plan_key row = { .topic = NULL };

	if (sc->type->where == IN_PLAN) {
		if (!str_same(sc->tw.key, screen_key(sc)))
			tablewin_sync(&sc->tw, screen_table(sc), sc->tw.page);
		row = plan_key_parse(screen_key(sc), co->ar);
	}
	if (matrix_cursor_go(&form->cursor, form->ed, row))
		describe_again(co);
}

static void steer_to(struct console *co, int32_t broker)
{
	co->planner->form.cursor.broker = broker;
	co->planner->form.cursor.is_steered = true;
	describe_again(co);
}

bool planner_move_in_matrix(struct console *co, bool to_right)
{
	struct screen *sc = screens_top(&co->st);
	uint32_t at = 0;

	if (!is_in_matrix(co) || sc->frozen)
		return false;
	if (sc->view->reasons)
		screen_requery(sc, session_now(co->ss));
	const struct ids *order = &matrix_columns_of(sc->view)->order;

	while (at < order->n && order->v[at] != co->planner->form.cursor.broker)
		at++;
	if (to_right && at + 1 < order->n)
		steer_to(co, order->v[at + 1]);
	else if (!to_right && at > 0)
		steer_to(co, order->v[at - 1]);
	return true;
}

/* ---- edits ---- */

static struct plan_cell cell_here(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	struct plan_key row = matrix_cursor_row(&form->cursor);

	if (!row.topic)
		return (struct plan_cell){ .is_planned = false };
	return plan_cell_at(form->ed, row, form->cursor.broker);
}

/* From now on, the cursor stays with its row and its broker. */
static int32_t hold_cursor(struct console *co)
{
	console_move(co, 0);
	planner_follow_cursor(co);
	steer_to(co, co->planner->form.cursor.broker);
	return co->planner->form.cursor.broker;
}

/* The matrix shows the edit of one row by itself. */
static void commit(struct console *co)
{
	size_t n = planner_commit(co);

	if (map_count(co->planner->form.selected) > 0)
		console_say(co, false, "%s changed.", str_counted(co->ar, n, "selected partition"));
}

const char *planner_edit_label(const struct console *co)
{
	if (!is_in_matrix(co))
		return "edit";
	return cell_here(co).is_planned ? "remove" : "add";
}

void planner_edit_replicas(struct console *co)
{
	struct plan_editor *ed = co->planner->form.ed;
	size_t n_last = 0;

	if (!is_in_matrix(co)) {
		planner_edit_cell(co, INPUT_TARGETS);
		return;
	}
	int32_t broker = hold_cursor(co);

	if (cell_here(co).is_planned)
		n_last = plan_cells_remove(ed, planner_targets(co), broker);
	else
		plan_cells_add(ed, planner_targets(co), broker);
	commit(co);
	if (n_last > 0)
		console_say(co, true,
			"Broker %d keeps the last replica of %s. Add another replica first.",
			broker, str_counted(co->ar, n_last, "partition"));
}

const char *planner_leader_obstacle(const struct console *co)
{
	if (!is_in_matrix(co))
		return "This works in the matrix. {Matrix} to show it.";
	if (map_count(co->planner->form.selected) > 0)
		return NULL;
	if (!cell_here(co).is_planned)
		return "Only a replica can lead. {Edit} to add one here.";
	return cell_here(co).leads ? "This replica is the preferred leader already." : NULL;
}

void planner_make_leader(struct console *co)
{
	int32_t broker = hold_cursor(co);

	plan_cells_lead(co->planner->form.ed, planner_targets(co), broker);
	commit(co);
}

/* With a selection that lacks the cursor's row, its first replica on that broker decides. */
static const char *next_dir(const struct plan_form *form, struct arena *ar)
{
	struct plan_key row = matrix_cursor_row(&form->cursor);
	struct map_iter it = map_iter(form->selected);
	const char *key = NULL;

	if (!row.topic)
		return NULL;
	bool decides =
		map_count(form->selected) == 0 || map_find(form->selected, plan_key_text(row, ar));

	while (!decides || !plan_cell_at(form->ed, row, form->cursor.broker).is_planned) {
		if (!map_next(&it, &key, NULL))
			return NULL;
		row = plan_key_parse(key, ar);
		decides = row.topic != NULL;
	}
	return plan_cell_next_dir(form->ed, row, form->cursor.broker);
}

const char *planner_dirs_obstacle(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;

	if (!is_in_matrix(co) || map_count(form->selected) > 0)
		return NULL;
	if (!cell_here(co).is_planned)
		return "Only a replica has a log dir. {Edit} to add one here.";
	return next_dir(form, co->ar) ? NULL : "The broker has reported no other usable log dir.";
}

void planner_edit_dirs(struct console *co)
{
	struct plan_form *form = &co->planner->form;

	if (!is_in_matrix(co)) {
		planner_edit_cell(co, INPUT_DIRS);
		return;
	}
	int32_t broker = hold_cursor(co);
	const char *dir = next_dir(form, co->key_ar);

	if (dir)
		plan_cells_set_dir(form->ed, planner_targets(co), broker, dir);
	commit(co);
}
