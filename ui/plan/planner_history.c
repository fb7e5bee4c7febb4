/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the plans that a changed goal has replaced, so that undo and redo lead through them. */
#include "planner_parts.h"

struct shelved_plan {
	struct plan_editor *ed;
	struct draftfile *draft; /* may be NULL */
	size_t n_done_instead;   /* the edits that the plan had which took its place */
	struct shelved_plan *next;
};

void planner_forget(struct shelved_plan **shelf)
{
	while (*shelf) {
		struct shelved_plan *top = *shelf;

		*shelf = top->next;
		plan_editor_free(&top->ed);
		draftfile_close(&top->draft);
		mem_free(&top);
	}
}

void planner_hand_on_choices(const struct plan_editor *from, struct plan_editor *to)
{
	struct plan_choices choices = from->choices;

	choices.accept = NULL; /* the other plan may stop more partitions */
	plan_edit_choose(to, choices);
}

/* The old draft stays listed unless the new draft has all edits. */
static void exchange(struct console *co, struct shelved_plan **shelf, struct shelved_plan other)
{
	struct plan_ui *pl = co->planner;
	struct shelved_plan old = { .ed = pl->form.ed,
		.draft = pl->draft,
		.n_done_instead = other.ed->n_done,
		.next = *shelf };
	const char *title = other.ed->plan->goal.title;

	co->message[0] = '\0';
	console_show(co, &goal_page);
	planner_hand_on_choices(old.ed, other.ed);
	*shelf = mem_dup(&old, sizeof(old));
	pl->form.ed = NULL;
	pl->draft = other.draft;
	planner_take(co, other.ed, title ? title : pl->form.goal.job->name, NULL);
	if (old.draft && !pl->form.draft_error.code)
		draftfile_set_needed(old.draft, false, NULL);
}

void planner_begin_again(struct console *co, struct plan_editor *ed)
{
	planner_forget(&co->planner->later);
	exchange(co, &co->planner->earlier, (struct shelved_plan){ .ed = ed });
	if (ed->pins.n > 0)
		console_say(co, false, "Planned again around %s.",
			str_counted(co->ar, ed->pins.n, "pinned row"));
}

bool planner_goal_is_next(const struct console *co, bool is_redo)
{
	const struct plan_ui *pl = co->planner;

	if (is_redo)
		return pl->later && pl->later->n_done_instead == pl->form.ed->n_done;
	return pl->earlier && pl->form.ed->n_done == 0;
}

static void take_from(struct console *co, struct shelved_plan **from, struct shelved_plan **to)
{
	struct shelved_plan other = **from;

	mem_free(from);
	*from = other.next;
	plan_check_all(other.ed->check);
	planner_restore_goal(co, other.ed);
	exchange(co, to, other);
}

void planner_undo_goal(struct console *co, bool is_redo)
{
	struct plan_ui *pl = co->planner;

	if (is_redo)
		take_from(co, &pl->later, &pl->earlier);
	else
		take_from(co, &pl->earlier, &pl->later);
	planner_show_rows(co);
	console_say(co, false, "The change of the goal is %s.", is_redo ? "redone" : "undone");
}
