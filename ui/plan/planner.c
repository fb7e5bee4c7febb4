/* SPDX-License-Identifier: Apache-2.0 */
/* Leads through the steps of a plan. */
#include <string.h>

#include "planner_parts.h"
#include "ui/runs/runs.h"

void planner_init(struct console *co)
{
	struct plan_ui *pl = mem_zalloc(sizeof(*pl));

	plan_form_init(&pl->form, session_cluster(co->ss), co->world.growth, &co->opt->plan);
	pl->ar = arena_new(0);
	pl->drafts_ar = arena_new(0);
	strbuf_init(&pl->text);
	co->planner = pl;
	co->world.facts.form = &pl->form;
}

void planner_fini(struct console *co)
{
	struct plan_ui *pl = co->planner;

	draftfile_close(&pl->draft);
	plan_form_fini(&pl->form);
	arena_free(&pl->ar);
	arena_free(&pl->drafts_ar);
	strbuf_fini(&pl->text);
	mem_free(&pl->origin_row);
	mem_free(&co->planner);
}

void planner_update(struct console *co, const struct changes *ch)
{
	uint64_t where = screens_top(&co->st)->type->where;

	if (where & IN_GOALS) {
		planner_list_drafts(co);
		planner_goal_update(co);
	}
	if (co->planner->form.ed && !co->planner->draft && (ch->bits & CHG_CLUSTER))
		planner_keep_draft(co); /* the cluster id may be known now */
	co->is_busy =
		plan_form_update(&co->planner->form, ch, where & IN_PLANNED, session_mono(co->ss));
}

struct screen *planner_show(struct console *co, const struct view_type *type)
{
	console_view(co, type);
	screen_requery(screens_top(&co->st), session_now(co->ss));
	return screens_top(&co->st);
}

bool planner_move_to(struct console *co, const char *key)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	size_t row;

	screen_requery(sc, session_now(co->ss));
	row = tb->find(tb, key);
	if (row < tb->n_rows)
		tablewin_move_to(&sc->tw, tb, row);
	return row < tb->n_rows;
}

/* ---- steps 3 and 4 ---- */

static bool set_throttle(struct console *co, const char *text, struct err *err)
{
	if (!plan_form_set_throttle(&co->planner->form, text, err))
		return false;
	if (co->planner->continues)
		planner_continue(co);
	return true;
}

static void ask_throttle(struct console *co)
{
	const char *help = arena_printf(co->planner->ar,
		"A throttle limits each broker's copy rate, so that clients keep their share of "
		"network and disks. Type a rate (50MiB/s)%s or none.",
		plan_form_accepts_time(&co->planner->form) ? ", the time to finish in (4h)," : "");

	planner_ask(co, (struct plan_question){ "throttle: ", help, .answer = set_throttle }, "");
}

/* Asks for what step 4 still needs. Each answer calls this again.
 * From step 4 itself, and if kafops can't run the plan, it leads to Kafka's tool. */
void planner_continue(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	struct plan_totals totals = { 0 };

	plan_form_check(form);
	if (!plan_form_has_started(form))
		totals = plan_check_totals(form->ed->check);
	else if (runs_follow_plan(co))
		return;
	co->planner->continues = true;
	if (totals.n_errors > 0)
		console_say(co, true, "The plan has errors. Fix them first.");
	else if (!form->has_chosen_throttle && form->fa.settings.throttle == 0 &&
		(totals.bytes > 0 || totals.n_unsized > 0))
		ask_throttle(co);
	else if ((console_where(co) & IN_CHECK) && !runs_refusal(co) &&
		!plan_form_has_started(form))
		runs_offer_start(co);
	else if (!form->is_saved)
		planner_save(co, "");
	else
		screens_push(
			&co->st, &commands_page, session_zookeeper(co->ss), session_now(co->ss));
}

static void open_finding(struct console *co)
{
	struct plan_ui *pl = co->planner;
	const char *key = arena_strdup(pl->ar, screen_key(screens_top(&co->st)));
	const char *row = strchr(key, ':');
	struct plan_key about = plan_key_parse(row ? row + 1 : "", pl->ar);

	if (row && about.topic && plan_find(pl->form.ed->plan, about.topic, about.partition)) {
		screens_pop(&co->st, session_now(co->ss));
		if (!(console_where(co) & IN_PLAN))
			planner_show(co, &plan_list);
		planner_reveal(co, row + 1);
	} else if (row) {
		console_say(co, false, "This finding is not about a row. Press Esc to go back.");
	} else if (plan_check_totals(pl->form.ed->check).n_changed > 0 ||
		plan_form_has_started(&pl->form)) {
		planner_continue(co);
	}
}

/* ---- actions ---- */

static void open_view(struct console *co, const char *path)
{
	bool was_in_menu = console_where(co) & IN_GOALS;

	/* Returns to the step that another view covers. */
	for (size_t i = co->st.n; !*path && i-- > 0;) {
		uint64_t where = co->st.v[i]->type->where;

		if (where == IN_GOALS)
			break;
		if ((where & IN_PLANNED) || (where == IN_PROGRESS && i + 1 < co->st.n)) {
			planner_show(co, co->st.v[i]->type);
			return;
		}
	}
	planner_enter(co, false);
	if (*path)
		planner_load(co, path);
	else if (co->planner->form.ed && !was_in_menu)
		planner_show(co, &plan_list);
}

static bool run_action(struct console *co, enum action a, const char *arg)
{
	switch (a) {
	case ACTION_VIEW_PLAN:
		open_view(co, arg);
		return true;
	case ACTION_REASSIGN:
		planner_enter(co, true);
		return true;
	case ACTION_PLAN_CHOOSE:
		planner_choose(co);
		return true;
	case ACTION_PLAN_DISCARD:
		planner_ask_discard(co);
		return true;
	case ACTION_PLAN_CHECK:
		plan_form_check(&co->planner->form);
		planner_show(co, &check_page);
		return true;
	case ACTION_PLAN_FINDING:
		open_finding(co);
		return true;
	case ACTION_PLAN_THROTTLE:
		ask_throttle(co);
		return true;
	case ACTION_PLAN_COMMANDS:
		planner_continue(co);
		return true;
	case ACTION_PLAN_SAVE:
		planner_save(co, arg);
		return true;
	case ACTION_PLAN_COPY_COMMAND:
		console_copy(co);
		return true;
	default:
		return (console_where(co) & IN_PLAN) && planner_edit(co, a);
	}
}

bool planner_act(struct console *co, enum action a, const char *arg)
{
	planner_note_action(co, a);
	if (!(keymap_row(a)->where & ~(uint64_t)IN_PLANNING) && console_is_frozen(co))
		return true;
	arena_clear(co->planner->ar);
	co->planner->continues = false;
	if (!run_action(co, a, arg))
		return false;
	screen_requery(screens_top(&co->st), session_now(co->ss));
	return true;
}

bool planner_key_works(const struct console *co, enum action a)
{
	const struct screen *sc = screens_top(&co->st);

	switch (a) {
	case ACTION_PLAN_DISCARD:
		return screen_key(sc)[0] == '/' || str_same(screen_key(sc), PLAN_ROW_CONTINUE);
	case ACTION_FILTER:
		return !(sc->type->where & (IN_GOALS | IN_CHECK | IN_COMMANDS));
	case ACTION_LINE_OLDER:
		return co->pr.kind != PROMPT_PLAN;
	case ACTION_LINE_COMPLETE:
		return co->pr.kind != PROMPT_PLAN || co->planner->question.input != INPUT_OTHER;
	default:
		return true;
	}
}
