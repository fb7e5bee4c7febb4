/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the moves in the cluster with the targets of a plan. */
#include "view/plans/plan_progress.h"

#include "base/mem.h"
#include "core/reassign/plan_moves.h"

static bool is_copying_to_dir(const struct cluster *cl, const struct plan_entry *entry, size_t i)
{
	int32_t id = entry->replicas[i];
	const char *future = cluster_replica_dir(cl, id, entry->topic, entry->partition, true);

	return future && cluster_broker_find(cl, id)->up && str_same(future, plan_dir(entry, i));
}

static bool is_reassigning(const struct cluster *cl, const struct plan_entry *entry)
{
	const struct partition *pt = cluster_partition_find(cl, entry->topic, entry->partition);

	return pt && (pt->flags & PT_MOVING);
}

/* The check compares an entry with the target of a move in progress. */
static bool is_moving_to_target(const struct plan_editor *ed, size_t at)
{
	const struct plan_entry *entry = &ed->plan->v[at];
	enum plan_change change = plan_check_effect(ed->check, at).change;

	if (change != PLAN_NONE && change != PLAN_DIR)
		return false;
	for (size_t i = 0; entry->dirs && i < entry->n_replicas; i++)
		if (is_copying_to_dir(ed->cl, entry, i))
			return true;
	return is_reassigning(ed->cl, entry);
}

static bool is_own_move(const struct plan_editor *ed, const struct plan_finding *finding)
{
	const struct plan_entry *entry = finding->topic && str_same(finding->kind, "already-moving")
		? plan_find(ed->plan, finding->topic, finding->partition)
		: NULL;

	return entry && is_moving_to_target(ed, (size_t)(entry - ed->plan->v));
}

struct error_count {
	const struct plan_editor *ed;
	size_t *n;
};

static bool count_error(const struct plan_finding *finding, void *ctx)
{
	const struct error_count *count = ctx;

	if (finding->severity != SEVERITY_ERROR)
		return false;
	*count->n += !is_own_move(count->ed, finding);
	return true;
}

bool plan_entry_runs_well(const struct plan_editor *ed, const struct plan_entry *entry)
{
	size_t at = (size_t)(entry - ed->plan->v), n_errors = 0;

	if (!is_moving_to_target(ed, at))
		return false;
	plan_check_entry(ed->check, at, count_error, &(struct error_count){ ed, &n_errors });
	return n_errors == 0;
}

static void count_entry(struct plan_progress *progress, const struct plan_editor *ed, size_t at)
{
	const struct plan_entry *entry = &ed->plan->v[at];
	struct plan_effect effect = plan_check_effect(ed->check, at);

	if (effect.change > PLAN_DIR)
		return;
	if (is_moving_to_target(ed, at))
		progress->n_moving++;
	else if (effect.change == PLAN_NONE)
		progress->n_done++;
	else if (effect.bytes < 0 && entry->from &&
		!ids_same(entry->from, entry->n_from, entry->replicas, entry->n_replicas))
		progress->n_unconfirmed++;
}

struct plan_progress plan_progress_of(const struct plan_editor *ed)
{
	struct plan_progress pr = { 0 };

	for (size_t i = 0; i < ed->plan->n; i++)
		count_entry(&pr, ed, i);
	pr.n_pending = ed->plan->n - pr.n_moving - pr.n_done - pr.n_unconfirmed;
	if (ed->plan->n == 0 || (pr.n_moving == 0 && pr.n_pending > 0))
		return pr;
	plan_check_skim(ed->check, 0, count_error, &(struct error_count){ ed, &pr.n_errors });
	if (pr.n_done < ed->plan->n)
		pr.phase = PLAN_RUNNING;
	else if (pr.n_errors == 0)
		pr.phase = PLAN_DONE;
	return pr;
}

const char *plan_progress_text(const struct plan_progress *progress, struct arena *ar)
{
	SCOPED_STRBUF(text);

	if (progress->phase == PLAN_DONE)
		return arena_printf(ar, "The cluster matches the plan: %s as planned",
			str_counted(ar, progress->n_done, "partition"));
	strbuf_printf(&text, "This plan is running: %zu moving, %zu done", progress->n_moving,
		progress->n_done);
	if (progress->n_unconfirmed > 0)
		strbuf_printf(
			&text, ", %zu with log dirs not yet reported", progress->n_unconfirmed);
	if (progress->n_pending > 0)
		strbuf_printf(&text, ", %zu pending", progress->n_pending);
	if (progress->n_errors > 0)
		strbuf_printf(&text, "; %s", str_counted(ar, progress->n_errors, "error"));
	return strbuf_to_arena(&text, ar);
}
