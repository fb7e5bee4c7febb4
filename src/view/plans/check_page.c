/* SPDX-License-Identifier: Apache-2.0 */
/* Step 3 of a plan: its findings and its forecast. */
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"

enum { FINDINGS_PER_KIND = 3 };

/* In view->kept. Making these reads the whole plan, so a new second doesn't. */
struct check_lines {
	uint64_t version;
	struct plan_lines findings, forecast;
	int64_t proposed_throttle;
};

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct plan_check *ck = view->form->ed->check;
	struct check_lines *lines = view->state;
	struct forecast fc;

	if (lines->version == view->form->version && !(view->reasons & VIEW_WIDTH))
		return false;
	arena_clear(view->kept);
	fc = forecast_of(ck, view->kept);
	lines->version = view->form->version;
	lines->findings = plan_finding_lines(
		ck, FINDINGS_PER_KIND, (int)page_columns(&view->page), view->kept);
	lines->forecast = forecast_lines(&fc, view->kept);
	lines->proposed_throttle = fc.proposed_throttle;
	return true;
}

/* The cursor stops on the first line of a finding. */
static const char *key_of(const struct plan_line *line, size_t number, struct arena *ar)
{
	struct plan_key key = { line->topic, line->partition };

	if (line->text[0] == ' ')
		return "";
	return arena_printf(ar, "%zu:%s", number,
		key.topic && key.partition >= 0 ? plan_key_text(key, ar) : "");
}

static void put_lines(struct page *pg, struct plan_lines lines, bool has_keys)
{
	if (pg->n_rows > 0 && !has_keys)
		page_gap(pg);
	for (size_t i = 0; i < lines.n; i++)
		page_row(pg, has_keys ? key_of(&lines.v[i], i, pg->text) : "", "", lines.v[i].text,
			plan_severity_style(lines.v[i].severity));
}

static void describe(struct view *view)
{
	struct plan_totals totals = plan_check_totals(view->form->ed->check);
	const struct check_lines *lines = view->state;
	char rate[UNITS_TEXT_MAX];

	plan_describe_step(view, 3);
	if (lines->proposed_throttle > 0 && view->form->fa.settings.within == 0)
		view_line(view, CELL_NORMAL,
			"Proposed throttle: %s/s, from measured copies. Press t to change it.",
			units_bytes(rate, lines->proposed_throttle));
	if (totals.n_errors == 0 && totals.n_changed > 0)
		page_row(&view->page, PLAN_ROW_CONTINUE, "",
			"NEXT     Save the plan, and show how to run it", CELL_NORMAL);
	put_lines(&view->page, lines->findings, true);
	if (totals.n_changed > 0)
		put_lines(&view->page, lines->forecast, false);
	view_empty(view, "The plan changes nothing.");
}

const struct view_type check_page = {
	.tab = "plan",
	.where = IN_CHECK,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.state_size = sizeof(struct check_lines),
	.is_outdated = is_outdated,
	.describe = describe,
};
