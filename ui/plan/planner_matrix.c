/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that act on the cell under the cursor, in the matrix and in the list. */
#include "planner_parts.h"

static bool is_in_matrix(const struct console *co)
{
	return screens_top(&co->st)->type == &plan_matrix;
}

/* ---- the cursor ---- */

void planner_describe_again(const struct console *co)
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
	if (matrix_cursor_go(&form->cursor, form->ed, row, sc->type == &plan_list))
		planner_describe_again(co);
}

static void steer_to(struct console *co, int32_t broker)
{
	co->planner->form.cursor.broker = broker;
	co->planner->form.cursor.is_steered = true;
	planner_describe_again(co);
}

/* The brokers of the cells in the cursor's row, from the left. */
static struct ids cells_of_row(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;

	if (is_in_matrix(co))
		return matrix_columns_of(screens_top(&co->st)->view)->order;
	if (!matrix_cursor_row(&form->cursor).topic)
		return (struct ids){ 0 };
	struct plan_slots slots =
		plan_slots_at(form->ed, matrix_cursor_row(&form->cursor), co->key_ar);
	struct ids brokers = { .v = arena_alloc(co->key_ar, (slots.n + 1) * sizeof(int32_t)) };

	for (size_t i = 0; i < slots.n; i++)
		brokers.v[brokers.n++] = plan_slot_broker(slots.v[i]);
	return brokers;
}

bool planner_move_in_row(struct console *co, bool to_right)
{
	struct screen *sc = screens_top(&co->st);

	if (sc->type->where != IN_PLAN || sc->frozen)
		return false;
	if (sc->view->reasons)
		screen_requery(sc, session_now(co->ss));
	struct ids order = cells_of_row(co);
	size_t at = plan_place_of(order.v, order.n, co->planner->form.cursor.broker);

	if (to_right && at + 1 < order.n)
		steer_to(co, order.v[at + 1]);
	else if (!to_right && at > 0)
		steer_to(co, order.v[at - 1]);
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

/* From now on, the cursor stays with its row. */
static int32_t hold_cursor(struct console *co)
{
	console_move(co, 0);
	planner_follow_cursor(co);
	return co->planner->form.cursor.broker;
}

/* The table shows the edit of one row by itself. */
void planner_commit_cells(struct console *co, int32_t broker)
{
	size_t n = planner_commit(co);

	steer_to(co, broker);
	co->planner->form.cursor.is_steered = is_in_matrix(co);
	if (map_count(co->planner->form.selected) > 0)
		console_say(co, false, "%s changed.", str_counted(co->ar, n, "selected partition"));
}

const char *planner_typing_obstacle(const struct console *co)
{
	return is_in_matrix(co) ? "This works in the list. {Matrix} to show it." : NULL;
}

void planner_change_cell(struct console *co)
{
	int32_t broker = hold_cursor(co);

	if (cell_here(co).is_planned)
		planner_open_choice(co, CHOICE_INSTEAD, broker);
	else if (is_in_matrix(co))
		planner_open_choice(co, CHOICE_SOURCE, broker);
	else
		planner_open_choice(co, CHOICE_MORE, BROKER_NONE);
}

const char *planner_adding_obstacle(const struct console *co)
{
	if (is_in_matrix(co) && map_count(co->planner->form.selected) == 0 &&
		cell_here(co).is_planned)
		return "This broker has a replica already. Go left or right to another broker.";
	return NULL;
}

/* The list has no cell for a broker without a replica, so it offers the candidates. */
void planner_add_replica(struct console *co)
{
	int32_t broker = hold_cursor(co);

	if (!is_in_matrix(co) && cell_here(co).is_planned) {
		planner_open_choice(co, CHOICE_MORE, BROKER_NONE);
		return;
	}
	plan_cells_add(co->planner->form.ed, planner_targets(co), broker);
	planner_commit_cells(co, broker);
}

const char *planner_removing_obstacle(const struct console *co)
{
	if (map_count(co->planner->form.selected) == 0 && !cell_here(co).is_planned)
		return "The plan has no replica of this partition on this broker.";
	return NULL;
}

void planner_remove_replica(struct console *co)
{
	int32_t broker = hold_cursor(co);
	size_t n_last = plan_cells_remove(co->planner->form.ed, planner_targets(co), broker);

	planner_commit_cells(co, broker);
	if (n_last > 0)
		console_say(co, true,
			"Broker %d keeps the last replica of %s. Add another replica first.",
			broker, str_counted(co->ar, n_last, "partition"));
}

void planner_edit_replicas(struct console *co)
{
	if (!is_in_matrix(co)) {
		planner_edit_cell(co, INPUT_TARGETS);
		return;
	}
	hold_cursor(co);
	if (cell_here(co).is_planned)
		planner_remove_replica(co);
	else
		planner_add_replica(co);
}

const char *planner_leader_obstacle(const struct console *co)
{
	if (map_count(co->planner->form.selected) > 0)
		return NULL;
	if (!cell_here(co).is_planned)
		return "Only a replica can lead. {Add-replica} to add one here.";
	return cell_here(co).leads ? "This replica is the preferred leader already." : NULL;
}

void planner_make_leader(struct console *co)
{
	int32_t broker = hold_cursor(co);

	plan_cells_lead(co->planner->form.ed, planner_targets(co), broker);
	planner_commit_cells(co, broker);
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

	if (map_count(form->selected) > 0)
		return NULL;
	if (!cell_here(co).is_planned)
		return "Only a replica has a log dir. {Add-replica} to add one here.";
	return next_dir(form, co->ar) ? NULL : "The broker has reported no other usable log dir.";
}

void planner_next_dir(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	int32_t broker = hold_cursor(co);
	const char *dir = next_dir(form, co->key_ar);

	if (dir)
		plan_cells_set_dir(form->ed, planner_targets(co), broker, dir);
	planner_commit_cells(co, broker);
}

void planner_edit_dirs(struct console *co)
{
	if (is_in_matrix(co))
		planner_next_dir(co);
	else
		planner_edit_cell(co, INPUT_DIRS);
}
