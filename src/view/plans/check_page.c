/* SPDX-License-Identifier: Apache-2.0 */
/* Step 3 of a plan: its findings and its forecast. */
#include <string.h>

#include "view/list/advice.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"

enum { FINDINGS_PER_KIND = 3, ERROR_LINES = 12, CURSOR_COLUMNS = 2 };

/* In view->kept. Making these reads the whole plan, so a new second doesn't. */
struct check_lines {
	uint64_t version;
	struct plan_lines findings, totals, table;
	int64_t proposed_throttle;
};

/* Shows one finding per kind if the errors would push Copy and Time off a screen of 24 lines. */
static struct plan_lines finding_lines(struct view *view)
{
	const struct plan_check *ck = view->world->form->ed->check;
	int width = (int)page_columns(&view->page);
	struct plan_lines lines = plan_finding_lines(ck, FINDINGS_PER_KIND, width, view->kept);

	if (lines.n > ERROR_LINES &&
		(lines.v[ERROR_LINES].severity == SEVERITY_ERROR ||
			lines.v[ERROR_LINES].role != LINE_FACT))
		return plan_finding_lines(ck, 1, width, view->kept);
	return lines;
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct plan_check *ck = view->world->form->ed->check;
	struct check_lines *lines = view->state;
	struct forecast fc;

	if (lines->version == view->world->form->version && !(view->reasons & VIEW_WIDTH))
		return false;
	arena_clear(view->kept);
	fc = forecast_of(ck, view->kept);
	lines->version = view->world->form->version;
	lines->findings = finding_lines(view);
	lines->totals = forecast_total_lines(
		&fc, view_advice(view, ". {Set-throttle} to set one."), view->kept);
	lines->table = forecast_table_lines(&fc, view->page.width - CURSOR_COLUMNS, view->kept);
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

static void put_findings(struct view *view, struct plan_lines lines, bool wants_errors)
{
	struct page *pg = &view->page;

	for (size_t i = 0; i < lines.n; i++) {
		const struct plan_line *line = &lines.v[i];

		if ((line->severity == SEVERITY_ERROR || line->role != LINE_FACT) != wants_errors)
			continue;
		if (line->role == LINE_COMMAND)
			page_command(pg, "", line->text + strspn(line->text, " "), "-");
		else if (line->role == LINE_OPTION)
			page_row(pg, "", "",
				view_advice(view,
					"         To accept the outage instead, {accept-outage}."),
				CELL_NORMAL);
		else
			page_row(pg, key_of(line, i, pg->text), "", line->text,
				plan_severity_style(line->severity));
	}
}

static void put_lines(struct page *pg, struct plan_lines lines)
{
	for (size_t i = 0; i < lines.n; i++)
		if (lines.v[i].bars.text)
			page_cell(pg, "", "", lines.v[i].bars);
		else
			page_row(pg, "", "", lines.v[i].text,
				plan_severity_style(lines.v[i].severity));
}

static void describe(struct view *view)
{
	struct plan_totals totals = plan_check_totals(view->world->form->ed->check);
	const struct check_lines *lines = view->state;

	plan_describe_step(view, 3);
	if (plan_form_has_started(view->world->form)) {
		page_row(&view->page, PLAN_ROW_CONTINUE, "",
			"NEXT     Follow the plan, or show how to verify it", CELL_NORMAL);
		put_findings(view, lines->findings, false);
		return;
	}
	if (lines->proposed_throttle > 0 && view->world->form->fa.settings.within == 0)
		view_line(view, CELL_NORMAL,
			"Proposed throttle: %s/s, from measured copies. {Set-throttle} to change "
			"it.",
			UNITS_BYTES(lines->proposed_throttle));
	if (totals.n_errors == 0 && totals.n_changed > 0)
		page_row(&view->page, PLAN_ROW_CONTINUE, "",
			view->world->form->refusal
				? "NEXT     Save the plan, and show how to run it"
				: "NEXT     Show what the run will do, then confirm it",
			CELL_NORMAL);
	put_findings(view, lines->findings, true);
	if (totals.n_changed > 0)
		put_lines(&view->page, lines->totals);
	put_findings(view, lines->findings, false);
	if (totals.n_changed > 0)
		put_lines(&view->page, lines->table);
	view_empty(view, "The plan changes nothing.");
}

const struct view_type check_page = {
	.tab = "plan",
	.where = IN_CHECK,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.state_size = sizeof(struct check_lines),
	.is_outdated = is_outdated,
	.describe = describe,
	.needs = plan_check_needs,
};
