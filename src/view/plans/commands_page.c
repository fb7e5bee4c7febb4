/* SPDX-License-Identifier: Apache-2.0 */
/* Step 4 of a plan: the commands that run the saved plan with Kafka's own tool. */
#include <inttypes.h>
#include <string.h>

#include "core/cluster/tool_command.h"
#include "core/reassign/forecast.h"
#include "view/plans/plan_form.h"

static void put_throttles(struct strbuf *out, const struct plan_form *form, const char *gap)
{
	struct arena *ar = arena_new(0);
	int64_t rate = forecast_of_traffic(form->ed->check, ar).throttle;
	int64_t dir_rate = form->fa.settings.dir_throttle;

	if (rate > 0)
		strbuf_printf(out, " --throttle %" PRId64, rate);
	if (dir_rate > 0 && plan_names_dirs(form->ed->plan))
		strbuf_printf(out, "%s--replica-alter-log-dirs-throttle %" PRId64, gap, dir_rate);
	arena_free(&ar);
}

/* view->arg is ZooKeeper's connect string. */
static bool knows_zookeeper(const struct view *view)
{
	return view->arg && view->arg[0];
}

/* `gap` goes where the line may break. */
static void put_command(
	const struct view *view, const char *action, const char *gap, struct strbuf *out)
{
	const char *path = view->world->form->path;
	bool is_in_home = str_starts(path, "~/");

	strbuf_printf(out, "kafka-reassign-partitions.sh --%s", action);
	if (str_same(action, "execute"))
		put_throttles(out, view->world->form, gap);
	if (kafka_tool_needs_zookeeper(view->cl) == KNOW_PRESENT) {
		strbuf_printf(out, "%s--zookeeper ", gap);
		strbuf_put_shell(out, knows_zookeeper(view) ? view->arg : TOOL_ADDRESS_UNKNOWN);
	}
	strbuf_printf(out, "%s--bootstrap-server ", gap);
	tool_put_server(out, view->cl, BROKER_NONE);
	strbuf_printf(out, "%s--reassignment-json-file %s", gap,
		is_in_home               ? "~/"
			: path[0] == '-' ? "./"
					 : "");
	strbuf_put_shell(out, is_in_home ? path + 2 : path);
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	if (*key)
		put_command(view, key, " ", out);
}

/* The heading takes the cursor, so that the mouse can select the command. */
static void put_step(struct view *view, const char *action, const char *heading)
{
	struct page *pg = &view->page;
	SCOPED_STRBUF(command);

	strbuf_put(&command, "  ");
	put_command(view, action, " \\\n    ", &command);
	page_text_keyed(pg, action, "", heading, CELL_NORMAL);
	for (char *rest = command.s; rest;)
		page_text(pg, "", strsep(&rest, "\n"), CELL_BUSY);
}

static bool changes_preferred_leader(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n; i++) {
		const struct plan_entry *entry = &plan->v[i];

		if (entry->n_replicas > 0 && entry->n_from > 0 &&
			entry->from[0] != entry->replicas[0])
			return true;
	}
	return false;
}

struct dir_warnings {
	struct page *pg;
	bool is_unsafe;
};

static bool put_dir_warning(const struct plan_finding *finding, void *ctx)
{
	struct dir_warnings *warnings = ctx;
	struct page *pg = warnings->pg;
	bool is_unsafe = str_same(finding->kind, "named-dir-unsafe");

	warnings->is_unsafe |= is_unsafe;
	if (finding->text && (is_unsafe || str_same(finding->kind, "dir-move-may-stall"))) {
		page_printf(pg, "", CELL_DEGRADED, "Warning: %s", finding->text);
		page_gap(pg);
	}
	return true;
}

static void put_start(struct view *view)
{
	struct page *pg = &view->page;

	if (plan_form_has_started(view->world->form)) {
		page_text(pg, "",
			view->world->form->progress.phase == PLAN_DONE
				? "No partition is left to move."
				: "Kafka moves the partitions, also if you quit kafops.",
			CELL_NORMAL);
	} else if (plan_check_totals(view->world->form->ed->check).n_errors > 0) {
		page_text(pg, "",
			"The cluster has changed, and the plan now has errors. Press Esc to see "
			"them.",
			CELL_WRONG);
	} else {
		view_line(view, CELL_NORMAL, "%s To use Kafka's own tool:",
			view->world->form->refusal ? view->world->form->refusal
						   : "kafops has sent nothing.");
		put_step(view, "execute",
			"Start all moves. Keep the output: it has the plan that undoes them.");
	}
}

static void put_safe_ways(struct view *view)
{
	struct page *pg = &view->page;

	if (view->world->form->refusal) {
		view_line(view, CELL_NORMAL, "%s", view->world->form->refusal);
		page_text(pg, "",
			"To run the plan with kafops, start the console with --operate and type:",
			CELL_NORMAL);
		page_printf(pg, "", CELL_BUSY, "  :plan %s", view->world->form->path);
	} else {
		page_text(pg, "", "To run the plan with kafops, press Esc.", CELL_NORMAL);
	}
	page_gap(pg);
	page_text(pg, "",
		"For Kafka's tool, press Esc until you are at Plan, then A and D. This sets all "
		"log dirs to any, and also removes moves between log dirs from the plan. You can "
		"undo it there.",
		CELL_NORMAL);
}

/* The check of a large plan ends some time after the cluster's change. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	uint64_t *version = view->state, before = *version;

	*version = view->world->form->version;
	return *version != before;
}

static void describe(struct view *view)
{
	enum plan_phase phase = view->world->form->progress.phase;
	struct page *pg = &view->page;
	struct dir_warnings warnings = { .pg = pg };

	plan_describe_step(view, 4);
	plan_check_skim(view->world->form->ed->check, 1, put_dir_warning, &warnings);
	if (warnings.is_unsafe && phase == PLAN_NOT_RUNNING) {
		put_safe_ways(view);
		return;
	}
	put_start(view);
	page_gap(pg);
	put_step(view, "verify",
		"Repeat this until all moves are complete. It then removes the throttle rates of "
		"all brokers, also rates that others have set.");
	page_gap(pg);
	if (phase != PLAN_DONE)
		page_text(pg, "", "Press 5 to follow the moves, and 7 to return.", CELL_NORMAL);
	if (changes_preferred_leader(view->world->form->ed->plan))
		page_text(pg, "",
			"At the end, elect the new preferred leaders with kafops elect, which "
			"needs --operate.",
			CELL_NORMAL);
	if (kafka_tool_needs_zookeeper(view->cl) == KNOW_PRESENT && !knows_zookeeper(view))
		page_text(pg, "",
			"Replace " TOOL_ADDRESS_UNKNOWN " with the brokers' zookeeper.connect.",
			CELL_DEGRADED);
	if (kafka_tool_needs_zookeeper(view->cl) == KNOW_PRESENT)
		page_text(pg, "", "With the tool of Kafka 2.6 or newer, leave out --zookeeper.",
			CELL_NORMAL);
	if (kafka_tool_needs_zookeeper(view->cl) == KNOW_UNKNOWN)
		page_text(pg, "",
			"Kafka's version is unknown. The tool of Kafka 2.5 or older also needs "
			"--zookeeper.",
			CELL_DEGRADED);
	if (phase == PLAN_NOT_RUNNING && view->cl->reassigning.n > 0 &&
		kafka_tool_needs_zookeeper(view->cl) != KNOW_PRESENT)
		page_text(pg, "",
			"Partitions are moving now. To start more moves next to them, add "
			"--additional.",
			CELL_DEGRADED);
}

const struct view_type commands_page = {
	.tab = "plan",
	.where = IN_COMMANDS,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.state_size = sizeof(uint64_t),
	.is_outdated = is_outdated,
	.describe_on = VIEW_ANY_CHANGE,
	.describe = describe,
	.copy = copy,
};
