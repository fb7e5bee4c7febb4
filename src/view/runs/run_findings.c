/* SPDX-License-Identifier: Apache-2.0 */
/* Shows the findings before a start and before a cancel, and what a run leaves. */
#include "base/map.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_report.h"
#include "view/runs/run_views.h"

enum { FINDINGS_PER_KIND = 2 };

static void put_kind(struct page *pg, const struct plan *plan, const char *kind)
{
	static const char *const labels[] = { "NOTE", "WARNING", "ERROR" };
	size_t n = 0;

	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *finding = &plan->findings[i];

		if (!str_same(finding->kind, kind) || n++ >= FINDINGS_PER_KIND)
			continue;
		const char *text = run_finding_text(finding, pg->text);

		page_text(pg, labels[finding->severity], text,
			plan_severity_style(finding->severity));
	}
	if (n > FINDINGS_PER_KIND)
		page_printf(pg, "", CELL_DIM, "and %zu more like this", n - FINDINGS_PER_KIND);
}

void run_put_findings_of(struct page *pg, const struct plan *plan, enum severity severity)
{
	struct map *shown = map_new();

	for (int worst = SEVERITY_ERROR; worst >= (int)severity; worst--) {
		for (size_t i = 0; i < plan->n_findings; i++) {
			const struct plan_finding *finding = &plan->findings[i];

			if ((int)finding->severity != worst || map_find(shown, finding->kind))
				continue;
			map_set(shown, finding->kind, shown);
			if (finding->severity == severity)
				put_kind(pg, plan, finding->kind);
		}
	}
	map_free(&shown, NULL);
}

void run_put_findings(struct page *pg, const struct plan *plan)
{
	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_INFO; severity--)
		run_put_findings_of(pg, plan, severity);
	if (plan->n_findings > 0)
		page_gap(pg);
}

void run_put_unmet(struct page *pg, const struct run *run, const struct cluster *cl)
{
	struct plan *unmet = run_unmet(run, cl);

	put_kind(pg, unmet, "throttle-exceeded");
	put_kind(pg, unmet, "cleaning-off");
	put_kind(pg, unmet, "leftover-replica");
	if (run->ended_at.ms != 0)
		put_kind(pg, unmet, "throttle-remains");
	plan_free(&unmet);
}

/* For a run that has nothing left to start or to cancel. */
static const char *ending_keys_text(
	const struct run *run, const struct cluster *cl, struct arena *ar)
{
	const char *rest =
		run_count_started(run) > 0 ? "verify the moves" : "restore the throttles";
	int32_t lost = run_lost_broker(run, cl);

	if (run_counts_of(run, cl).moving > 0)
		return "These moves can't be cancelled. {Resume} to keep following them, or "
		       "{close-run} to close the run and leave them.";
	if (lost == BROKER_NONE)
		return arena_printf(ar, "{Resume} to %s and end the run.", rest);
	return arena_printf(ar,
		"When all brokers are up, {resume} to %s and end the run. If broker %d never "
		"returns, {close-run} to close the run and leave its throttle.",
		rest, lost);
}

const char *run_keys_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	const char *keys = "{Resume} to resume the run, or {cancel} to cancel these partitions.";

	if (run_unidentified(run, cl))
		keys = "{Resume} to confirm its topics and resume the run, or {cancel} to cancel "
		       "these partitions.";
	else if (run->mode == RUN_ACTIVE && run_needs_continue(run))
		keys = "The throttle doesn't hold. {Resume} to resume at your own risk, {throttle} "
		       "to set it again and retry, or {cancel} to cancel these partitions.";
	else if (run->by_state[PART_WAITING] == 0 && run_may_close(run, cl, NULL))
		keys = ending_keys_text(run, cl, ar);
	return arena_printf(
		ar, "No process drives this run. Left: %s. %s", run_left_text(run, cl, ar), keys);
}
