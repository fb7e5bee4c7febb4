/* SPDX-License-Identifier: Apache-2.0 */
/* Declares what the console needs: for its frame, the panes that are shown, and a plan. */
#include "ui/console/console.h"

#include "core/rounds/round.h"
#include "ui/views/panes.h"
#include "view/list/view_needs.h"
#include "view/plans/plan_form.h"

enum { CONSOLE_GROUPS_MAX = 5000, LARGE_CLUSTER_PARTITIONS = 5000, CURSOR_REST_MS = 250 };

/* The headline, the tabs and the events report groups in trouble, stuck moves and full disks. */
static void add_frame(const struct console *co, struct need_list *needs)
{
	view_add_verdict_needs(&co->world.facts, needs);
	need_add(needs, (struct need){ .facts = NEED_SUSPECT_PAST | NEED_STANDSTILLS, .every = TRAFFIC_OFF_VIEW_MS });
}

static void add_pane(const struct screen *sc, struct need_list *needs)
{
	if (sc)
		view_add_needs(sc->view, (struct row_span){ sc->tw.top, sc->tw.page }, needs);
}

/* If so, console_want must be called again then. */
static bool must_wait(struct console *co, mono_ms since, dur_ms time)
{
	if (!since.ms || mono_since(session_mono(co->ss), since) >= time)
		return false;
	co->pace.due = (mono_ms){ since.ms + time };
	return true;
}

/* New details may start a round, which may put another row under the cursor. That must not loop. */
static void declare_details(struct console *co)
{
	const struct screen *details = panes_shown(&co->st, PANE_SECOND);
	struct want_pace *pace = &co->pace;
	struct need_list needs = { 0 };

	if (details && pace->n_details != co->st.n_details) {
		bool follows_key = pace->keyed_at.ms > pace->details_at.ms;

		if (!follows_key && must_wait(co, pace->details_at, TRAFFIC_ON_VIEW_MS))
			return;
		pace->n_details = co->st.n_details;
		pace->details_at = session_mono(co->ss);
	}
	add_pane(details, &needs);
	session_declare(co->ss, pace, &needs);
}

/* A new screen is served at once. Within a screen, the old needs stay until the cursor rests. */
static void declare_panes(struct console *co)
{
	const struct screen *sc = screens_main(&co->st);
	struct need_list needs = { 0 };

	co->pace.due = (mono_ms){ 0 };
	if (sc != co->pace.screen)
		co->pace = (struct want_pace){ .screen = sc };
	if (must_wait(co, co->pace.keyed_at, CURSOR_REST_MS))
		return;
	add_pane(sc->panes[PANE_MAIN], &needs);
	for (int i = PANE_PROGRESS; i < PANES_MAX; i++)
		add_pane(panes_shown(&co->st, i), &needs);
	session_declare(co->ss, &co->st, &needs);
	declare_details(co);
}

void console_want(struct console *co)
{
	const struct round_limits limits = { .groups = CONSOLE_GROUPS_MAX, .narrow_from = LARGE_CLUSTER_PARTITIONS };
	const struct world_facts *world = &co->world.facts;
	struct need_list needs = { 0 };

	session_limit_rounds(co->ss, &limits);
	add_frame(co, &needs);
	if (world->form)
		plan_form_add_needs(world->form, world->cl, &needs);
	session_declare(co->ss, co, &needs);

	declare_panes(co);
	session_set_away(co->ss, false);
}

void console_look_away(struct console *co)
{
	bool was_shown = session_needs_of(co->ss, co)->n > 0;

	session_withdraw(co->ss, &co->st);
	session_withdraw(co->ss, &co->pace);
	co->pace = (struct want_pace){ .screen = NULL };
	session_set_away(co->ss, was_shown);
}
