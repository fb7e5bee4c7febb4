/* SPDX-License-Identifier: Apache-2.0 */
/* Declares what the console needs: for its frame, the view that is shown, and a plan. */
#include "ui/console/console.h"

#include "core/moves/moves.h"
#include "core/rounds/round.h"
#include "view/list/view_needs.h"
#include "view/plans/plan_form.h"

enum { CONSOLE_GROUPS_MAX = 5000 };

/* The headline, the tabs and the events report groups in trouble and stuck moves. */
static void add_frame(const struct console *co, struct need_list *needs)
{
	need_add(needs, (struct need){ .facts = NEED_SUSPECT_PAST | NEED_STANDSTILLS, .every = TRAFFIC_OFF_VIEW_MS });
	if (moves_totals(co->world.moves)->n_active > 0)
		need_add(needs, (struct need){ .asks = ASK_DISKS });
}

void console_want(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct world_facts *world = &co->world.facts;
	struct need_list needs = { 0 };

	session_limit_rounds(co->ss, &(struct round_limits){ .groups = CONSOLE_GROUPS_MAX });
	add_frame(co, &needs);
	if (world->form)
		plan_form_add_needs(world->form, world->cl, &needs);
	session_declare(co->ss, co, &needs);

	view_add_needs(sc->view, (struct row_span){ sc->tw.top, sc->tw.page }, &needs);
	session_declare(co->ss, &co->st, &needs);
	session_set_away(co->ss, false);
}

void console_look_away(struct console *co)
{
	bool was_shown = session_needs_of(co->ss, co)->n > 0;

	session_withdraw(co->ss, &co->st);
	session_set_away(co->ss, was_shown);
}
