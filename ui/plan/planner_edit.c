/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the plan's form. */
#include <string.h>

#include "core/run/reversal.h"
#include "planner_parts.h"
#include "view/plans/plan_fields.h"

static const char *partitions(const struct console *co, size_t n)
{
	return str_counted(co->key_ar, n, "partition");
}

static struct plan_key cursor_of(const struct console *co)
{
	return plan_key_parse(screen_key(screens_top(&co->st)), co->key_ar);
}

/* The selected partitions, else `row`. */
static struct plan_keys targets_of(struct console *co, struct plan_key row)
{
	struct plan_ui *pl = co->planner;
	struct map_iter it = map_iter(pl->form.selected);
	size_t most = map_count(it.mp) + 1;
	struct plan_keys keys = { .v = arena_alloc(co->key_ar, most * sizeof(*keys.v)) };
	const char *text;

	while (map_next(&it, &text, NULL)) {
		keys.v[keys.n] = plan_key_parse(text, co->key_ar);
		keys.n += keys.v[keys.n].topic != NULL;
	}
	if (keys.n == 0 && row.topic)
		keys.v[keys.n++] = row;
	return keys;
}

static void finish_step(struct console *co, size_t n)
{
	if (n == 0)
		return;
	reversal_recount(co->planner->form.ed, co->world.facts.runs);
	plan_form_edited(&co->planner->form, n);
	co->planner->has_warned = false;
	planner_keep_draft(co);
}

struct plan_keys planner_targets(struct console *co)
{
	return targets_of(co, cursor_of(co));
}

size_t planner_commit(struct console *co)
{
	size_t n = plan_edit_commit(co->planner->form.ed);

	if (n > 0)
		planner_forget(&co->planner->later);
	finish_step(co, n);
	return n;
}

/* A row that named a log dir gets a new broker without one. */
static bool resets_dir(const struct plan_editor *ed)
{
	for (size_t i = 0; i < ed->staged.set.n; i++) {
		const struct plan_entry *entry = &ed->staged.set.v[i];
		const struct plan_entry *old = plan_find(ed->plan, entry->topic, entry->partition);

		for (size_t k = 0; old && old->dirs && k < entry->n_replicas; k++)
			if (!plan_dir(entry, k) && !plan_entry_has(old, entry->replicas[k]) &&
				!ids_has(entry->from, entry->n_from, entry->replicas[k]))
				return true;
	}
	return false;
}

static void commit(struct console *co, const char *verb)
{
	bool has_reset = resets_dir(co->planner->form.ed);
	size_t n = planner_commit(co);

	if (has_reset)
		console_say(co, false, "%s %s. The new broker chooses the log dir, or {next-dir}.",
			partitions(co, n), verb);
	else if (n > 0)
		console_say(co, false, "%s %s. {Undo} to undo.", partitions(co, n), verb);
	else
		console_say(co, false, "No partition was %s.", verb);
}

void planner_apply(struct console *co, void (*edit)(struct plan_editor *ed, struct plan_key key),
	const char *verb)
{
	struct plan_keys keys = targets_of(co, cursor_of(co));

	for (size_t i = 0; i < keys.n; i++)
		edit(co->planner->form.ed, keys.v[i]);
	commit(co, verb);
}

/* ---- rows and columns ---- */

void planner_reveal(struct console *co, const char *key)
{
	if (console_move_to(co, key))
		return;
	co->planner->form.rows_gen++;
	if (console_move_to(co, key))
		return;
	console_filter(co, "");
	console_move_to(co, key);
}

void planner_toggle_unchanged(struct console *co)
{
	co->planner->form.shows_all = !co->planner->form.shows_all;
	co->planner->form.rows_gen++;
}

void planner_toggle_matrix(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct view_type *other = sc->type == &plan_list ? &plan_matrix : &plan_list;
	const char *filter = arena_strdup(co->key_ar, sc->qu.text);
	struct tablewin cursor = { 0 };

	co->planner->form.layout = other;
	tablewin_copy_place(&cursor, &sc->tw);
	screens_pop(&co->st, session_now(co->ss));
	tablewin_copy_place(&console_show(co, other)->tw, &cursor);
	tablewin_fini(&cursor);
	console_filter(co, filter);
}

/* ---- edits ---- */

bool planner_stage_cell(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;

	plan_edit_cancel(pl->form.ed);
	return co->question.input == INPUT_DIRS
		? plan_input_dirs(pl->form.ed, pl->row, text, err)
		: plan_input_replicas(pl->form.ed, pl->row, text, err);
}

/* The field stays open, because digits that correct the list would switch views. */
static bool has_distinct_brokers(struct console *co, const char *text, struct err *err)
{
	struct plan_entry entry = { 0 };

	if (!planner_stage_cell(co, text, err))
		return false;
	plan_edit_preview(co->planner->form.ed);
	plan_edit_entry(co->planner->form.ed, co->planner->row, co->key_ar, &entry);
	for (size_t i = 1; i < entry.n_replicas; i++)
		if (ids_has(entry.replicas, i, entry.replicas[i]))
			return err_set(err, ERR_USAGE,
				"Broker %d is in the list twice. Correct the list, or press Esc.",
				entry.replicas[i]);
	return true;
}

static bool accept_cell(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;

	if (co->question.input == INPUT_TARGETS && !has_distinct_brokers(co, text, err))
		return false;
	if (!planner_stage_cell(co, text, err))
		return false;
	pl->form.is_typing = false;
	commit(co, "changed");
	return true;
}

void planner_edit_cell(struct console *co, enum plan_input input)
{
	static const struct ui_question replicas = { "new replicas: ",
		"Type broker ids with commas. The first is the preferred leader. A first digit "
		"replaces the old list; Backspace or a comma edits it.",
		INPUT_TARGETS, .answer = accept_cell };
	static const struct ui_question dirs = { "log dirs: ",
		"Type BROKER:DIR for one or more replicas. The other replicas stay in their log "
		"dir, or go where the broker chooses.",
		INPUT_DIRS, .answer = accept_cell };
	struct plan_ui *pl = co->planner;
	struct plan_entry entry;
	const char *text;
	bool is_dirs = input == INPUT_DIRS;

	pl->row = cursor_of(co);
	if (!pl->row.topic || !plan_edit_entry(pl->form.ed, pl->row, co->key_ar, &entry))
		return;
	/* From now on, the cursor follows the row. */
	console_move_to(co, plan_key_text(pl->row, co->key_ar));
	if (!is_dirs)
		text = ids_text(entry.replicas, entry.n_replicas, co->key_ar);
	else
		text = plan_dirs_text(pl->form.fa.cl, &entry, co->key_ar);
	pl->form.is_typing = strlen(text) < LINEEDIT_MAX;
	if (pl->form.is_typing)
		console_ask(co, is_dirs ? dirs : replicas, text);
	else
		console_say(
			co, true, "This list is too long for the form. Edit it in the saved file.");
	co->pr.is_proposed = pl->form.is_typing;
}

static bool replace(struct console *co, const char *text, struct err *err)
{
	struct plan_keys keys = targets_of(co, co->planner->row);
	struct goal goal;

	if (!goal_parse(&goal, GOAL_REPLACE, text, co->key_ar, err))
		return false;
	for (size_t i = 0; i < keys.n; i++)
		plan_edit_replace(
			co->planner->form.ed, keys.v[i], &goal.brokers, &goal.replacements);
	commit(co, "changed");
	return true;
}

void planner_ask_replace(struct console *co)
{
	size_t n = map_count(co->planner->form.selected);
	const char *help =
		arena_printf(co->key_ar, "Type two broker ids, for example 8=11. This changes %s.",
			n > 0 ? str_counted(co->key_ar, n, "selected partition")
			      : "this row. For more rows, first select them with Space or A");

	co->planner->row = cursor_of(co);
	console_ask(co,
		(struct ui_question){ "replace OLD=NEW: ", help, INPUT_BROKERS, .answer = replace },
		"");
}

void planner_remove(struct console *co)
{
	planner_apply(co, plan_edit_remove, "removed from the plan");
	map_clear(co->planner->form.selected, NULL);
}

const char *planner_pin_obstacle(const struct console *co)
{
	if (!co->planner->form.ed->goal_values)
		return "Only the plan of one goal from the page Goal has pins.";
	return NULL;
}

void planner_toggle_pin(struct console *co)
{
	struct plan_editor *ed = co->planner->form.ed;
	struct plan_keys keys = planner_targets(co);
	bool pins = false;

	for (size_t i = 0; i < keys.n; i++)
		pins |= !plan_edit_is_pinned(ed, keys.v[i]);
	for (size_t i = 0; i < keys.n; i++)
		plan_edit_pin(ed, keys.v[i], pins);
	commit(co, pins ? "pinned" : "unpinned");
}

void planner_copy_down(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct plan_key source = cursor_of(co);
	struct plan_keys keys;

	if (map_count(pl->form.selected) == 0)
		console_move(co, 1);
	keys = targets_of(co, cursor_of(co));
	for (size_t i = 0; source.topic && i < keys.n; i++)
		plan_edit_copy(pl->form.ed, keys.v[i], source);
	commit(co, "changed");
}

const char *planner_undo_obstacle(const struct console *co)
{
	if (co->planner->form.ed->n_done == 0 && !planner_goal_is_next(co, false))
		return "Nothing to undo.";
	return NULL;
}

const char *planner_redo_obstacle(const struct console *co)
{
	const struct plan_editor *ed = co->planner->form.ed;

	if (ed->n_done == ed->n_steps && !planner_goal_is_next(co, true))
		return "Nothing to redo.";
	return NULL;
}

void planner_undo(struct console *co, bool is_redo)
{
	struct plan_editor *ed = co->planner->form.ed;

	if (planner_goal_is_next(co, is_redo)) {
		planner_undo_goal(co, is_redo);
		return;
	}
	size_t n = is_redo ? plan_edit_redo(ed) : plan_edit_undo(ed);

	finish_step(co, n);
	if (plan_find(ed->plan, ed->last.topic, ed->last.partition))
		planner_reveal(co, plan_key_text(ed->last, co->key_ar));
	console_say(co, false, is_redo ? "Redone for %s." : "Undone for %s. {Redo} to redo.",
		partitions(co, n));
}

void planner_compare(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	const struct plan *plan = form->ed->plan;
	size_t n_outdated = 0, n_done = 0, n_missing = 0;
	struct item it = { .cl = form->fa.cl, .ar = co->key_ar };

	plan_form_check(form);
	for (size_t i = 0; i < plan->n; i++) {
		plan_item_load(&it, plan, form->ed->check, i);
		n_missing += !it.pt;
		n_outdated += plan_entry_is_outdated(it.of, it.pt);
		n_done += it.pt && plan_check_effect(form->ed->check, i).change == PLAN_NONE;
	}
	if (n_outdated > 0)
		console_filter(co, "outdated");
	console_say(co, false,
		"%s: %zu already as planned, %zu not found, %zu reassigned since kafops made or "
		"first read the plan.%s",
		partitions(co, plan->n), n_done, n_missing, n_outdated,
		n_outdated > 0 ? " Press N to keep a target anyway, or A and N for all." : "");
}
