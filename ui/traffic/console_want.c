/* SPDX-License-Identifier: Apache-2.0 */
/* What is on view is read first, and asked of brokers more often. */
#include "ui/console/console.h"

#include "base/mem.h"
#include "core/health/whatif.h"
#include "core/moves/moves.h"
#include "core/rounds/round.h"
#include "view/list/rate_fields.h"
#include "view/plans/plan_form.h"
#include "view/topics/partition_fields.h"

enum { CONSOLE_WANT_MAX = 512 };

static void need_plan_configs(struct console *co)
{
	const struct plan_form *form = co->world.facts.form;
	size_t n = 0;
	const char **topics = form && form->ed ? plan_topic_names(form->ed->plan, &n) : NULL;

	session_need_configs(co->ss, CONFIGS_FOR_PLAN, topics, n);
	mem_free(&topics);
}

/* The verdict needs the min ISR of each topic on these brokers, not only of those on view. */
static void need_whatif_configs(struct console *co, const struct screen *sc)
{
	struct ids nodes = { 0 };
	const char **topics = NULL;
	size_t n = 0;

	if (sc->type == &whatif_list && whatif_parse_nodes(sc->view->arg, &nodes))
		topics = whatif_topics(session_cluster(co->ss), &nodes, &n);
	session_need_configs(co->ss, CONFIGS_FOR_WHATIF, topics, n);
	mem_free(&topics);
	ids_fini(&nodes);
}

static void follow_traffic(struct console *co, const char *const *topics, size_t n)
{
	const struct view *view = screens_top(&co->st)->view;
	bool lists_topics = view->type == &topic_list || view->type == &partition_list;
	const struct plan_form *form = co->world.facts.form;
	struct traffic_wish wish;

	console_want_groups(co, &wish);
	if (form && form->ed && form->fa.settings.give_way && (view->type->where & IN_CHECKED)) {
		wish.every = TRAFFIC_ON_VIEW_MS;
		wish.wants_ages = true;
	}
	console_want_configs(co, &wish);
	wish.describes = view->type == &config_list;
	wish.measures_all = view->type->shows_disks || (form && form->is_measuring) ||
		(view->type == &topic_list && view_needs_all_rates(view));
	if (lists_topics || wish.describes || wish.measures_all)
		wish.topics_every = TRAFFIC_ON_VIEW_MS;
	if ((lists_topics || wish.describes) && n > 0)
		strset_fill(&wish.topics, topics, n);
	session_follow_groups(co->ss, &wish);
	strset_fini(&wish.topics);
}

void console_want(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct table *tb = view_table(sc->view);
	const char *names[CONSOLE_WANT_MAX];
	struct view_target topic;
	struct item it;
	size_t n = 0;

	if (sc->type == &partition_page && partition_enter_topic(sc->view, sc->view->arg, &topic))
		names[n++] = topic.arg;
	if (sc->type == &partition_list || sc->type == &config_list || (sc->type == &rescue_list && sc->view->arg))
		names[n++] = sc->view->arg;
	for (size_t i = 0; (sc->type == &topic_list || (sc->type == &rescue_list && !sc->view->arg)) && i < sc->tw.page && n < CONSOLE_WANT_MAX && sc->tw.top + i < tb->n_rows; i++)
		names[n++] = tb->key(tb, sc->tw.top + i);
	/* How far a replica grows depends on its topic's config. */
	for (size_t i = 0; sc->type == &dir_replica_list && i < sc->tw.page && n < CONSOLE_WANT_MAX && sc->tw.top + i < tb->n_rows; i++)
		if (view_item(sc->view, tb->key(tb, sc->tw.top + i), &it))
			names[n++] = ((const struct disk_replica *)it.of)->topic;
	if (session_polls_configs(co->ss)) {
		need_plan_configs(co);
		need_whatif_configs(co, sc);
	}
	follow_traffic(co, names, n);
	session_want(co->ss, names, n, sc->type->asks | (co->world.op.rescue ? ASK_METADATA : 0) | (moves_totals(co->world.moves)->n_active > 0 ? ASK_DISKS : 0));
}
