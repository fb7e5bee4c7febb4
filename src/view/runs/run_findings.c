/* SPDX-License-Identifier: Apache-2.0 */
/* Shows and counts the findings of the checks before a start and before a cancel. */
#include "base/map.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_views.h"

enum { FINDINGS_PER_KIND = 2 };

bool run_has_finding(const struct plan *plan, const char *kind)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (str_same(plan->findings[i].kind, kind))
			return true;
	return false;
}

size_t run_count_cancellable(const struct plan *cancel)
{
	size_t n = cancel->n;

	for (size_t i = 0; i < cancel->n_findings && n > 0; i++) {
		const struct plan_finding *finding = &cancel->findings[i];

		if (finding->severity != SEVERITY_ERROR)
			continue;
		if (!finding->topic)
			return 0;
		n -= plan_find(cancel, finding->topic, finding->partition) != NULL;
	}
	return n;
}

static void put_kind(struct page *pg, const struct plan *plan, const char *kind)
{
	static const char *const labels[] = { "NOTE", "WARNING", "ERROR" };
	size_t n = 0;

	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *finding = &plan->findings[i];
		const char *text = finding->text;

		if (!str_same(finding->kind, kind) || n++ >= FINDINGS_PER_KIND)
			continue;
		if (finding->topic)
			text = arena_printf(
				pg->text, "%s %d: %s", finding->topic, finding->partition, text);
		page_text(pg, labels[finding->severity], text,
			plan_severity_style(finding->severity));
	}
	if (n > FINDINGS_PER_KIND)
		page_printf(pg, "", CELL_DIM, "and %zu more (%s)", n - FINDINGS_PER_KIND, kind);
}

void run_put_findings(struct page *pg, const struct plan *plan)
{
	struct map *shown = map_new();

	for (int severity = SEVERITY_ERROR; severity >= 0; severity--) {
		for (size_t i = 0; i < plan->n_findings; i++) {
			const struct plan_finding *finding = &plan->findings[i];

			if ((int)finding->severity != severity || map_find(shown, finding->kind))
				continue;
			map_set(shown, finding->kind, shown);
			put_kind(pg, plan, finding->kind);
		}
	}
	map_free(&shown, NULL);
	if (plan->n_findings > 0)
		page_gap(pg);
}
