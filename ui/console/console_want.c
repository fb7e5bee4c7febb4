/* SPDX-License-Identifier: Apache-2.0 */
/* What is on view is read first, and asked of brokers more often. */
#include "ui/console/console.h"

#include "base/mem.h"
#include "core/moves/moves.h"
#include "view/plans/plan_form.h"

enum { CONSOLE_WANT_MAX = 512 };

static void need_plan_configs(struct console *co)
{
	const struct plan_form *form = co->world.facts.form;
	size_t n = 0;
	const char **topics = form && form->ed ? plan_topic_names(form->ed->plan, &n) : NULL;

	session_need_configs(co->ss, CONFIGS_FOR_PLAN, topics, n);
	mem_free(&topics);
}

void console_want(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct table *tb = view_table(sc->view);
	const char *names[CONSOLE_WANT_MAX];
	size_t n = 0;

	if (sc->type == &partition_list)
		names[n++] = sc->view->arg;
	for (size_t i = 0; sc->type == &topic_list && i < sc->tw.page && n < CONSOLE_WANT_MAX && sc->tw.top + i < tb->n_rows; i++)
		names[n++] = tb->key(tb, sc->tw.top + i);
	if (session_polls_configs(co->ss))
		need_plan_configs(co);
	session_want(co->ss, names, n, sc->type->asks | (moves_totals(co->world.moves)->n_active > 0 ? ASK_DISKS : 0));
}
