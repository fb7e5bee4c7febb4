/* SPDX-License-Identifier: Apache-2.0 */
/* Plans a goal, and shows the result next to the page Goal. */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "core/run/reversal.h"
#include "view/plans/plan_form.h"

enum { FINDING_MARGIN = 5, FINDING_COLUMNS_MIN = 20, WARNING_COLUMNS = 130 };

/* ---- planning ---- */

struct digest {
	struct goal_result *result;
	const char *kinds[RESULT_FINDINGS];
	bool has_except_warning; /* the field shows its own "nothing-excluded" */
};

static void put_finding(struct strbuf *out, const struct plan_finding *finding)
{
	if (finding->topic && finding->partition >= 0)
		strbuf_printf(out, "%s %d: ", finding->topic, finding->partition);
	else if (finding->topic)
		strbuf_printf(out, "%s: ", finding->topic);
	strbuf_put(out, finding->text);
}

/* Inserts after the findings that are at least as severe. A full list drops its last one. */
static void insert(struct digest *all, const struct plan_finding *finding)
{
	struct goal_result *result = all->result;
	SCOPED_STRBUF(text);
	size_t at = result->n_findings;

	while (at > 0 && result->findings[at - 1].severity < finding->severity)
		at--;
	if (at == RESULT_FINDINGS)
		return;
	result->n_findings = MIN(result->n_findings + 1, RESULT_FINDINGS);
	for (size_t i = result->n_findings - 1; i > at; i--) {
		result->findings[i] = result->findings[i - 1];
		all->kinds[i] = all->kinds[i - 1];
	}
	all->kinds[at] = finding->kind;
	result->findings[at] = (struct result_finding){ .severity = finding->severity, .n = 1 };
	put_finding(&text, finding);
	str_printf(result->findings[at].text, FORM_TEXT_MAX, "%.*s", FORM_TEXT_MAX - 1, text.s);
}

static bool is_about_layout(const struct plan_finding *finding)
{
	return str_same(finding->kind, "not-balanced") ||
		str_same(finding->kind, "leaders-not-balanced") ||
		str_same(finding->kind, "small-disks") || str_same(finding->kind, "more-racks");
}

/* Keeps the first finding of each kind, and counts the others. */
static bool collect(const struct plan_finding *finding, void *ctx)
{
	struct digest *all = ctx;
	struct goal_result *result = all->result;
	bool explains_plan =
		result->totals.n_changed == 0 || finding->n_staying > 0 || is_about_layout(finding);

	if (finding->severity == SEVERITY_INFO && !explains_plan)
		return true;
	if (all->has_except_warning && str_same(finding->kind, "nothing-excluded"))
		return true;
	for (size_t i = 0; i < result->n_findings; i++)
		if (str_same(all->kinds[i], finding->kind)) {
			result->findings[i].n++;
			return true;
		}
	insert(all, finding);
	return true;
}

static bool has_whole_error(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].severity == SEVERITY_ERROR && plan->findings[i].partition < 0)
			return true;
	return false;
}

static struct plan *first_entries(
	const struct plan_form *form, const struct goal *goal, struct plan_marks *pins)
{
	if (form->goal.adds)
		return plan_edit_snapshot(form->ed, goal);
	if (!form->goal.has_made_plan || form->goal.drops_pins)
		return plan_new();
	struct plan *plan = plan_edit_pinned(form->ed);

	for (size_t i = 0; i < plan->n; i++) {
		struct plan_mark pin = { .topic = plan->v[i].topic,
			.partition = plan->v[i].partition };

		plan_marks_append(pins, pin, plan->ar);
	}
	return plan;
}

/* The form has only one goal, so it can't make a plan of several goals again. */
static struct plan_editor *make_plan(
	const struct world_facts *world, const struct goal *goal, const struct plan_facts *fa)
{
	struct plan_marks pins = { 0 }, reasons = { 0 };
	struct plan *plan = first_entries(world->form, goal, &pins);
	const struct plan *earlier = world->form->goal.adds ? world->form->ed->plan : NULL;
	SCOPED_STRBUF(values);

	goal_plan_around(plan, goal, fa, pins.n > 0 ? &pins : NULL, &reasons);
	reversal_check(plan, goal, earlier, fa, world->runs);
	struct plan_editor *ed = plan_editor_new(plan, fa);

	plan_edit_take_marks(ed, pins, reasons);
	goal_values_write(&world->form->goal, &values);
	if (!world->form->goal.adds)
		plan_edit_keep_goal(ed, values.s);
	return ed;
}

struct conflicts {
	const struct plan_editor *ed;
	struct digest *all;
};

static bool collect_conflict(const struct plan_finding *finding, void *ctx)
{
	const struct conflicts *conflicts = ctx;
	struct plan_finding named = *finding;

	if (finding->severity != SEVERITY_ERROR && !str_same(finding->kind, "goal-missed"))
		return true;
	named.topic = arena_printf(conflicts->ed->ar, "Pinned row %s", finding->topic);
	return collect(&named, conflicts->all);
}

/* The pins that keep the plan from its goal come first. The whole check counts them again. */
static void collect_conflicts(const struct plan_editor *ed, struct digest *all)
{
	struct conflicts conflicts = { .ed = ed, .all = all };

	for (size_t i = 0; i < ed->pins.n; i++)
		plan_check_entry(ed->check,
			plan_place(ed->plan, ed->pins.v[i].topic, ed->pins.v[i].partition),
			collect_conflict, &conflicts);
	for (size_t i = 0; i < all->result->n_findings; i++)
		all->result->findings[i].n = 0;
}

void goal_result_write(const struct world_facts *world, const struct goal *goal, struct strbuf *out)
{
	struct plan_facts fa = world->form->fa;
	struct goal_result result = { .n_findings = 0 };
	struct digest all = { .result = &result,
		.has_except_warning = world->form->goal.texts[TEXT_EXCEPT].warning.code != 0 };

	fa.settings = world->form->options;
	fa.settings.timetable = fa.settings.give_way = NULL;
	fa.is_throttle_pending = true;
	fa.is_preview = true;
	fa.confirmed = NULL;
	struct plan_editor *ed = make_plan(world, goal, &fa);
	struct bar_lists bars = plan_bars_of(ed, ed->ar);

	result.totals = plan_check_totals(ed->check);
	result.has_failed = has_whole_error(ed->plan);
	result.n_brokers = bars.n_brokers;
	result.n_dirs = bars.n_dirs;
	if (!result.has_failed)
		collect_conflicts(ed, &all);
	plan_check_skim(ed->check, 1, collect, &all);
	strbuf_putn(out, (const char *)&result, sizeof(result));
	strbuf_putn(out, (const char *)bars.brokers, bars.n_brokers * sizeof(*bars.brokers));
	strbuf_putn(out, (const char *)bars.dirs, bars.n_dirs * sizeof(*bars.dirs));
	strbuf_putn(out, ed->draft.s, ed->draft.len);
	plan_editor_free(&ed);
}

const struct goal_result *goal_result_of(const struct goal_form *gf)
{
	return gf->result.len > 0 ? (const void *)gf->result.s : NULL;
}

struct bar_lists goal_result_bars(const struct goal_result *result)
{
	return (struct bar_lists){ .brokers = result->brokers,
		.n_brokers = result->n_brokers,
		.dirs = (const void *)(result->brokers + result->n_brokers),
		.n_dirs = result->n_dirs };
}

struct plan_editor *goal_result_open(const struct goal_form *gf, const struct plan_facts *fa)
{
	const struct goal_result *result = (const void *)gf->result.s;
	size_t start = sizeof(*result) + result->n_brokers * sizeof(*result->brokers) +
		result->n_dirs * sizeof(struct dir_bar);
	const struct strbuf draft = { .s = gf->result.s + start, .len = gf->result.len - start };
	bool is_whole = false;

	return plan_draft_read(&draft, fa, &is_whole);
}

/* ---- showing ---- */

/* Only an error needs its advice here. The page Start has all of each finding. */
static const char *brief_text(const struct result_finding *finding, struct arena *ar)
{
	const char *text = finding->text;
	size_t n = utf8_fit_words(text, WARNING_COLUMNS);

	if (text[n] && finding->severity != SEVERITY_ERROR)
		text = arena_printf(ar, "%.*s ...", (int)n, text);
	if (finding->n == 1)
		return text;
	return arena_printf(ar, "%s And %s more.", text, UNITS_COUNT((int64_t)finding->n - 1));
}

void goal_result_put_findings(struct view *view, const struct goal_result *result)
{
	static const char signs[] = {
		[SEVERITY_INFO] = '-', [SEVERITY_WARNING] = '!', [SEVERITY_ERROR] = 'E'
	};
	struct page *pg = &view->page;
	size_t columns = (size_t)MAX(pg->width - FINDING_MARGIN, FINDING_COLUMNS_MIN);

	for (size_t i = 0; i < result->n_findings; i++) {
		enum severity severity = result->findings[i].severity;
		const char *rest = brief_text(&result->findings[i], pg->text);

		if (i == 0 && severity == SEVERITY_ERROR && view->type == &goal_page)
			continue; /* planner_footer keeps it in sight */
		for (char sign = signs[severity]; *rest; sign = ' ') {
			size_t n = utf8_fit_words(rest, columns);
			struct cell line = { 0 };

			cell_printf(&line, pg->text, plan_severity_style(severity), "%c ", sign);
			cell_printf(&line, pg->text, CELL_NORMAL, "%.*s", (int)n, rest);
			page_wide_cell(pg, "", line);
			rest += n + strspn(rest + n, " ");
		}
	}
}

static void describe(struct view *view)
{
	const struct goal_result *result = goal_result_of(&view->world->form->goal);

	view_title(view, "Result");
	view_empty(view, "No plan yet.");
	if (!result)
		return;
	goal_result_put_findings(view, result);
	if (!result->has_failed)
		plan_bars_put(view, goal_result_bars(result));
}

const struct view_type result_pane = {
	.tab = "plan",
	.where = IN_GOALS,
	.is_text = true,
	.is_dense = true,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
};
