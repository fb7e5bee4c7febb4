/* SPDX-License-Identifier: Apache-2.0 */
/* A watcher is the overview without a screen. It reads no groups or traffic, and saves no events.
 */
#include <string.h>

#include "app/clusters/watchers.h"
#include "app/exit.h"
#include "app/session/session.h"
#include "app/world/loop.h"
#include "batch/batch.h"
#include "view/list/view_needs.h"
#include "view/overview/overview_views.h"

enum { UPDATES_APART_MS = 100 };

struct cluster_watch {
	struct world world;
	struct view *view;
	struct cluster_summary reported;
	mono_ms updated_at, reported_at; /* on the real clock, also in the demo */
};

static dur_ms hold(void *ctx)
{
	const struct cluster_watch *watch = ctx;

	return UPDATES_APART_MS - mono_since(loop_real_mono(), watch->updated_at);
}

static dur_ms until_report(const struct cluster_watch *watch)
{
	return WATCHER_REPORTS_EVERY_MS - mono_since(loop_real_mono(), watch->reported_at);
}

static void show(void *ctx, const struct changes *ch)
{
	struct cluster_watch *watch = ctx;
	struct world *world = &watch->world;
	struct need_list needs = { 0 };

	if (!ch || (!ch->bits && !world->changed && until_report(watch) > 0))
		return;
	watch->updated_at = loop_real_mono();
	view_update(watch->view, ch, NULL, session_now(world->ss));
	view_add_verdict_needs(&world->facts, &needs);
	session_declare(world->ss, watch, &needs);
	const struct cluster_summary *summary = summary_of(watch->view);

	if (until_report(watch) > 0 && memcmp(summary, &watch->reported, sizeof(*summary)) == 0)
		return;
	memcpy(&watch->reported, summary, sizeof(*summary));
	watch->reported_at = loop_real_mono();
	watchers_report(summary);
}

int batch_watch_cluster(const struct options *opt, struct session *ss)
{
	struct cluster_watch watch = { 0 };
	struct loop loop = {
		.world = &watch.world, .ctx = &watch, .hold = hold, .show = show, .n_outputs = 1
	};

	model_allow_grace(session_model(ss));
	world_open(&watch.world, opt, ss,
		WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS | WORLD_EVENTS);
	watch.view = view_new(&summary_page, &watch.world.facts, NULL);
	while (!loop.has_lost_reader &&
		loop_turn(&loop, dur_longer(dur_longer(until_report(&watch), hold(&watch)), 0)))
		continue;
	view_free(&watch.view);
	world_close(&watch.world);
	return loop.signal ? exit_status_of_signal(loop.signal) : EXIT_DONE;
}
