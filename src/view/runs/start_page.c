/* SPDX-License-Identifier: Apache-2.0 */
/* Step 3 of a plan: the settings of its run, the forecast, the findings and the confirmation. */
#include <string.h>

#include "base/utf8.h"
#include "core/reassign/plan_outage.h"
#include "view/changes/batch_command.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_views.h"

enum { CURSOR_COLUMNS = 2, COUNT_COLUMNS = 8, GOAL_COLUMNS = 300 };

/* In view->kept. Making these reads the whole plan, so a new second doesn't. */
struct start_state {
	uint64_t version;
	struct forecast fc;
	struct plan_lines findings, totals, table;
	const char *stopped; /* "2 topics" */
	bool has_targets;    /* a broker receives a copy */
};

static const char *stopped_text(const struct plan_check *ck, struct arena *ar)
{
	size_t n_partitions = plan_harmed_partitions(ck, HARM_OUTAGE);

	if (n_partitions == plan_stopped_partitions(ck))
		return str_counted(ar, plan_outages_of(ck, ar).n, "topic");
	return arena_printf(ar, "clients of %s", str_counted(ar, n_partitions, "partition"));
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct plan_check *ck = view->world->form->ed->check;
	int width = (int)page_columns(&view->page) + PLAN_LABEL_COLUMNS;
	struct start_state *state = view->state;

	if (state->version == view->world->form->version && !(view->reasons & VIEW_WIDTH))
		return false;
	arena_clear(view->kept);
	*state = (struct start_state){ .version = view->world->form->version,
		.fc = forecast_of(ck, view->kept),
		.findings = plan_finding_lines(ck, 1, width, view->kept),
		.stopped = stopped_text(ck, view->kept) };
	state->totals = forecast_total_lines(&state->fc, width, view->kept);
	state->table = forecast_table_lines(
		&state->fc, view->page.width - CURSOR_COLUMNS, !view->has_side, view->kept);
	for (size_t i = 0; i < state->fc.n_brokers; i++)
		state->has_targets |= state->fc.brokers[i].bytes_in != 0;
	return true;
}

/* ---- the fields ---- */

/* A field that doesn't apply stays while it has a text. */
static void put_text(struct view *view, bool applies, struct form_field field)
{
	const struct start_text *text = start_form_text(view->world->form, field.id);

	field.key = field.label;
	field.value = text->typed;
	if (text->error.code)
		field.error = text->error.text;
	if (applies || text->typed[0])
		form_put(view, field);
}

static const char *throttle_note(const struct view *view)
{
	const struct plan_form *form = view->world->form;
	const struct start_state *state = view->state;

	if (form->start.is_proposed)
		return "per broker; from measured copies";
	if (!form->has_chosen_throttle && !start_form_needs_throttle(form))
		return NULL;
	if (!form->has_chosen_throttle)
		return state->has_targets && state->fc.bytes > 0
			? "a rate (50MiB/s), a time (4h), or none"
			: "a rate (50MiB/s), or none";
	if (state->fc.throttle <= 0)
		return NULL;
	if (form->fa.settings.within > 0)
		return arena_printf(
			view->page.text, "%s/s per broker", UNITS_BYTES(state->fc.throttle));
	return "per broker";
}

static void put_throttles(struct view *view)
{
	const struct plan_form *form = view->world->form;
	const struct start_state *state = view->state;
	int64_t dir_rate = form->fa.settings.dir_throttle;
	const char *usual_dir_rate = "same rate as the throttle";

	if (form->has_chosen_throttle && dir_rate != state->fc.throttle)
		usual_dir_rate = dir_rate > 0
			? arena_printf(view->page.text, "%s/s", UNITS_BYTES(dir_rate))
			: "none";
	put_text(view, true,
		(struct form_field){ .id = TEXT_THROTTLE,
			.label = "Throttle",
			.blank = start_form_needs_throttle(form) ? NULL : "none",
			.note = throttle_note(view),
			.input = INPUT_RATE,
			.help = "This limits each broker's copies, so that clients keep their "
				"share." });
	put_text(view, state->fc.changes_dirs,
		(struct form_field){ .id = TEXT_DIR_THROTTLE,
			.label = "Log dirs",
			.blank = usual_dir_rate,
			.input = INPUT_RATE,
			.help = "Type another rate for the copies between a broker's log dirs." });
	put_text(view, state->has_targets,
		(struct form_field){ .id = TEXT_TIMETABLE,
			.label = "Timetable",
			.blank = "none",
			.has_signs = true,
			.help = "Type other rates for some hours, such as "
				"22:00-06:00=200MB,Sat-Sun=200MB." });
	put_text(view, state->has_targets,
		(struct form_field){ .id = TEXT_GIVE_WAY,
			.label = "Give way",
			.blank = "to no group",
			.has_signs = true,
			.help = "Type groups and the lag that slows the run, such as "
				"billing,audit.*=2m." });
}

/* `what` follows the box's value. NULL: the number of partitions. */
static void put_harm(struct view *view, struct form_field box, const char *what)
{
	const struct plan_check *ck = view->world->form->ed->check;
	enum harm harm = start_form_harm(box.id);
	size_t n = plan_harmed_partitions(ck, harm);

	if (n == 0)
		return;
	if (!what)
		what = view_counted(view, n, "partition");
	box.kind = FORM_BOX;
	box.value = arena_printf(view->page.text, "%s %s", box.value, what);
	box.is_checked = !plan_lacks_consent(ck, harm);
	form_put(view, box);
}

static void put_consents(struct view *view)
{
	const struct run_form *run_form = view->world->run_form;
	const struct start_state *state = view->state;

	put_harm(view,
		(struct form_field){ .key = "protection",
			.id = BOX_PROTECTION,
			.label = "Replicas",
			.value = "accept one live replica or one rack for",
			.help = "One failure can then lose the data, or stop its clients." },
		NULL);
	put_harm(view,
		(struct form_field){ .key = "loss",
			.id = BOX_LOSS,
			.label = "Records",
			.value = "accept the loss of records in",
			.help = "An undo doesn't bring the deleted records back." },
		NULL);
	put_harm(view,
		(struct form_field){ .key = "outage",
			.id = BOX_OUTAGE,
			.label = "Outage",
			.value = "accept that the run stops",
			.help = "The findings below say which clients stop, and for how long." },
		state->stopped);
	if (run_form->is_additional || plan_has_kind(run_form->findings, "other-moves"))
		form_put(view,
			(struct form_field){ .kind = FORM_BOX,
				.key = "additional",
				.id = BOX_ADDITIONAL,
				.label = "Others",
				.value = "start next to other moves",
				.is_checked = run_form->is_additional,
				.help = "View 5 shows the moves that are in progress." });
}

/* ---- goals, forecast and findings ---- */

static void put_goals(struct page *pg, struct plan_goal goals)
{
	while (goals.n > 0) {
		const struct goal_job *job = goal_job_of(goals.v->kind, goals.v->by_traffic);
		SCOPED_STRBUF(text); /* it may list a thousand topics */

		utf8_clip(&text, plan_goal_first_text(&goals, pg->text), GOAL_COLUMNS, false);
		page_printf(pg, "Goal", CELL_NORMAL, "%s (%s)", job->title, text.s);
		goals = plan_goal_read(goals.later, pg->text);
	}
	if (goals.text) /* of an undo, or from another program */
		page_text(pg, "Goal", goals.text, CELL_NORMAL);
}

static void put_labelled(
	struct page *pg, const char *key, const struct plan_line *line, enum cell_style style)
{
	if (line->severity != SEVERITY_INFO)
		style = plan_severity_style(line->severity);
	page_row(pg, key, arena_strndup(pg->text, line->text, strcspn(line->text, " ")),
		line->text + PLAN_LABEL_COLUMNS, style);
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

static void put_findings(struct page *pg, struct plan_lines lines, enum severity wanted)
{
	for (size_t i = 0; i < lines.n; i++) {
		const struct plan_line *line = &lines.v[i];
		enum severity severity = line->role == LINE_FACT ? line->severity : SEVERITY_ERROR;

		if (severity != wanted)
			continue;
		if (line->role == LINE_COMMAND)
			page_command(pg, "", line->text + strspn(line->text, " "), "-");
		else
			put_labelled(pg, key_of(line, i, pg->text), line, CELL_NORMAL);
	}
}

static void put_table(struct page *pg, struct plan_lines lines)
{
	for (size_t i = 0; i < lines.n; i++) {
		const struct plan_line *line = &lines.v[i];
		bool is_heading = i > 0 && !line[-1].text[0];

		if (line->bars.text)
			page_wide_cell(pg, "", line->bars);
		else
			page_wide_row(pg, line->text, is_heading ? CELL_DIM : CELL_NORMAL);
	}
}

/* ---- the confirmation ---- */

static void put_tool_button(struct view *view, const char *text)
{
	form_put(view,
		(struct form_field){ .kind = FORM_BUTTON,
			.key = "tool",
			.id = BUTTON_TOOL,
			.value = text,
			.verb = "continue",
			.help = "This sends nothing to the cluster." });
}

static const char *error_hint(const struct view *view)
{
	if (plan_has_other_errors(view->world->form->ed->check) ||
		plan_has_error(view->world->run_form->findings))
		return "Resolve the errors above first.";
	return "First accept the harm in its box above.";
}

/* The field stays if an error appears, so that the digits of an answer open no view. */
static void put_confirmation(struct view *view, bool has_errors)
{
	const struct run_form *run_form = view->world->run_form;
	size_t n_stopped = plan_stopped_partitions(view->world->form->ed->check);
	struct page *pg = &view->page;

	if (n_stopped > 0 && !has_errors)
		page_printf(pg, "OUTAGE", CELL_WRONG,
			"The clients of %s stop until the copy is in sync. A pause or a low "
			"throttle prolongs that.",
			view_counted(view, n_stopped, "partition"));
	if (run_form->run && !has_errors)
		page_printf(pg, "", CELL_HEADING, "This starts a run of %s in cluster %s.",
			view_counted(view, run_form->run->n_parts, "partition"), run_form->cluster);
	if (run_form->run && !has_errors && run_form->lifetime)
		page_printf(pg, "", CELL_NORMAL, "%s %s can steer it.", run_form->lifetime,
			run_form->has_own_folder ? "Only you" : "Users of its folder");
	put_text(view, true,
		(struct form_field){ .id = TEXT_CONFIRM,
			.label = "Confirm",
			.note = "Type how many partitions to move.",
			.error = has_errors ? error_hint(view) : NULL,
			.verb = "start the run",
			.must_be_typed = true,
			.columns = COUNT_COLUMNS,
			.help = "Nothing has been sent yet. You can pause, stop or cancel the run "
				"at any time." });
}

/* The headline also counts the findings about the run. Returns the totals. */
static struct plan_totals put_headline(struct view *view)
{
	const struct plan *findings = view->world->run_form->findings;
	struct plan_totals totals = plan_check_totals(view->world->form->ed->check);

	plan_describe_step(view, 3);
	for (size_t i = 0; i < findings->n_findings; i++) {
		totals.n_errors += findings->findings[i].severity == SEVERITY_ERROR;
		totals.n_warnings += findings->findings[i].severity == SEVERITY_WARNING;
	}
	if (view->world->form->progress.phase == PLAN_NOT_RUNNING)
		view->head[0] = cell_of(totals.n_errors > 0 ? CELL_WRONG : CELL_HEADING,
			plan_summary_text(&totals, view->page.text));
	return totals;
}

static void put_end(struct view *view, bool has_errors)
{
	const struct run_form *run_form = view->world->run_form;
	const char *refusal = view->world->form->refusal;

	if (run_form->shows_command && run_form->run)
		batch_command_of_start(view, run_form->run, run_form->is_additional);
	if (refusal) {
		page_text(&view->page, "", refusal, CELL_HEADING);
		put_tool_button(view, "Save the plan, and show how to run it");
	} else {
		put_confirmation(view, has_errors);
	}
}

static void describe(struct view *view)
{
	const struct start_state *state = view->state;
	const struct plan *about_run = view->world->run_form->findings;
	struct plan_totals totals = put_headline(view);
	struct page *pg = &view->page;

	view_empty(view, "The plan changes nothing.");
	if (plan_form_has_started(view->world->form)) {
		put_tool_button(view, "Follow the plan, or show how to verify it");
		put_findings(pg, state->findings, SEVERITY_WARNING);
		put_findings(pg, state->findings, SEVERITY_INFO);
		return;
	}
	if (totals.n_changed > 0) {
		put_throttles(view);
		put_consents(view);
		for (size_t i = 0; i < state->totals.n; i++)
			put_labelled(pg, "", &state->totals.v[i], CELL_HEADING);
		put_goals(pg, view->world->form->ed->plan->goal);
		page_gap(pg);
	}
	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_INFO; severity--) {
		put_findings(pg, state->findings, severity);
		run_put_findings_of(pg, about_run, severity);
	}
	if (totals.n_changed == 0)
		return;
	if (state->findings.n > 0 || about_run->n_findings > 0)
		page_gap(pg);
	put_end(view, totals.n_errors > 0);
	put_table(pg, state->table);
}

const struct view_type start_page = {
	.tab = "plan",
	.where = IN_START,
	.side = &start_bars,
	.asks = ASK_DISKS | ASK_REASSIGNING | ASK_SETTINGS,
	.state_size = sizeof(struct start_state),
	.is_outdated = is_outdated,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = PLAN_LABEL_COLUMNS,
	.needs = plan_check_needs,
};
