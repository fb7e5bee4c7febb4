/* SPDX-License-Identifier: Apache-2.0 */
/* Step 1 of a plan: the form for its goal. */
#include "view/list/view_needs.h"
#include "view/moves/run_text.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"

static const struct form_field text_fields[GOAL_TEXTS_END] = {
	[TEXT_AMOUNT] = { .label = "Amount",
		.help = "Type how much space to free, such as 500GiB." },
	[TEXT_TOPICS] = { .label = "Topics",
		.input = INPUT_TOPICS,
		.has_signs = true,
		.help = "Type names with commas, or a pattern such as orders.* (Tab completes)." },
	[TEXT_EXCEPT] = { .label = "Except",
		.input = INPUT_TOPICS,
		.has_signs = true,
		.help = "These topics stay. Type names with commas, or a pattern such as tmp.*" },
	[TEXT_AVOIDED_DIRS] = { .label = "Avoid dirs",
		.input = INPUT_DIRS,
		.has_signs = true,
		.help = "These log dirs get no replicas. Type them as 3:d1, with commas (Tab "
			"completes)." },
	[TEXT_REPLICAS] = { .label = "Replicas",
		.help = "Type the number of replicas for each partition. A drain can only lower "
			"it." },
	[TEXT_TOLERANCE] = { .label = "Tolerance",
		.help = "Type how far a balanced broker may be from the mean, in percent." },
	[TEXT_MAX_BYTES] = { .label = "Copy up to",
		.help = "Type the most that the plan may copy, such as 500GiB." },
};

/* Always one line, so that the fields keep their places. */
static void put_headline(struct view *view, const struct goal_form *gf)
{
	const struct goal_result *result = goal_result_of(gf);

	if (gf->lack.code)
		view_line(view, CELL_BUSY, "%s", gf->lack.text);
	else if (gf->waiting[0])
		view_line(view, CELL_BUSY, "%s", gf->waiting);
	else if (gf->job->kind == GOAL_KINDS)
		view_line(view, CELL_NORMAL, "You choose each change on the next page.");
	else if (gf->is_outdated || !result)
		view_line(view, CELL_DIM, "Planning...");
	else if (result->has_failed)
		view_line(view, CELL_WRONG, "This goal can't be planned.");
	else
		view_line(view, result->totals.n_errors > 0 ? CELL_WRONG : CELL_HEADING, "%s",
			plan_summary_text(&result->totals, view->page.text));
}

static void put_open_work(struct view *view, const struct plan_form *form)
{
	const struct run_entry *entry = run_entry_open_at(view->world->runs, 0);
	struct form_field button = { .kind = FORM_BUTTON, .verb = "open" };
	struct arena *ar = view->page.text;

	if (form->ed) {
		button.key = GOAL_ROW_CONTINUE;
		button.id = BUTTON_CONTINUE;
		button.value = "Back to the open plan";
		button.note = arena_printf(ar, "%s, %s, %s", form->name,
			view_counted(view, form->ed->plan->n, "partition"),
			form->is_saved ? "saved" : "not saved");
		button.help = "Return to the open plan as it is.";
	} else if (entry) {
		button = open_run_button(view, entry);
	}
	if (button.key)
		form_put(view, button);
	else
		page_gap(&view->page);
}

static const char *scope_text(struct view *view, const struct plan_scope *scope)
{
	const struct replica_name *first = scope->replicas;

	if (scope->n_replicas == 0)
		return scope->topics.n == 1 ? scope->topics.v[0]
					    : view_counted(view, scope->topics.n, "topic");
	const char *noun = first->broker == BROKER_NONE ? "partition" : "replica";

	if (scope->n_replicas > 1)
		return view_counted(view, scope->n_replicas, noun);
	return arena_printf(view->page.text, "%s %s-%d", noun, first->topic, first->partition);
}

static size_t count_moving(const struct cluster *cl, const struct plan_scope *scope)
{
	size_t n = 0;

	for (size_t i = 0; i < scope->n_replicas; i++) {
		const struct partition *pt = cluster_partition_find(
			cl, scope->replicas[i].topic, scope->replicas[i].partition);

		n += pt && partition_is_moving(pt);
	}
	return n;
}

static void put_selection(struct view *view, const struct goal_form *gf)
{
	size_t n_moving = count_moving(view->cl, &gf->scope);
	struct form_field box = { .kind = FORM_BOX,
		.key = "selection",
		.id = BOX_SELECTION,
		.label = "Selection",
		.value = arena_printf(view->page.text, "only %s", scope_text(view, &gf->scope)),
		.is_checked = !gf->ignores_scope,
		.help = "Uncheck this to plan for other topics too." };

	if (n_moving > 0)
		box.error = arena_printf(view->page.text, "First cancel %s in view 5.",
			view_counted(view, n_moving, "move"));
	form_put(view, box);
}

static void put_subject(struct view *view, const struct plan_form *form)
{
	const struct goal_form *gf = &form->goal;

	form_put(view,
		(struct form_field){ .kind = FORM_CHOICE,
			.key = GOAL_ROW_JOB,
			.id = CHOICE_JOB,
			.label = "Goal",
			.value = gf->job->title,
			.note = gf->job->summary,
			.help = "Left and Right change the goal. Nothing is sent before you "
				"confirm a run." });
	if (gf->scope.topics.n > 0)
		put_selection(view, gf);
	if (gf->has_made_plan && form->ed->pins.n > 0 && gf->job->kind != GOAL_KINDS)
		form_put(view,
			(struct form_field){ .kind = FORM_BOX,
				.key = "pins",
				.id = BOX_PINS,
				.label = "Pins",
				.value = arena_printf(view->page.text, "keep %s that you edited",
					view_counted(view, form->ed->pins.n, "row")),
				.is_checked = !gf->drops_pins,
				.help = "The goal plans the other rows around the pinned rows." });
	if (gf->may_add)
		form_put(view,
			(struct form_field){ .kind = FORM_BOX,
				.key = "open plan",
				.id = BOX_ADDS,
				.label = "Open plan",
				.value = arena_printf(view->page.text, "add to %s", form->name),
				.is_checked = gf->adds,
				.help = "If unchecked, a new plan begins. The open plan "
					"stays in its draft or file." });
}

static bool has_several_dirs(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks && cl->brokers[i]->disks->n_dirs > 1)
			return true;
	return false;
}

static void put_text(struct view *view, const struct goal_form *gf, enum goal_field id)
{
	const struct goal_text *text = &gf->texts[id];
	struct form_field field = text_fields[id];

	if (!goal_job_has(gf->job, id) || (id == TEXT_TOPICS && goal_form_has_selection(gf)))
		return;
	if (id == TEXT_AVOIDED_DIRS && text->typed.len == 0 && !has_several_dirs(view->cl))
		return;
	field.key = field.label;
	field.id = (int)id;
	field.value = text->typed.s;
	field.blank = goal_form_blank(id);
	if (id == TEXT_TOPICS && gf->job->kind == GOAL_TO)
		field.blank = NULL;
	if (text->error.code)
		field.error = text->error.text;
	else if (text->warning.code)
		field.error = text->warning.text;
	if (field.input == INPUT_TOPICS && (text->typed.len > 0 || text->n_topics > 0))
		field.note = view_counted(view, text->n_topics, "topic");
	form_put(view, field);
}

static void put_buttons(struct view *view, const struct plan_form *form)
{
	struct arena *ar = view->page.text;
	struct cell line = cell_of(CELL_NORMAL, form_fit(view, "", view->type->label_columns + 1));
	struct form_field buttons[] = {
		{ .id = BUTTON_REVIEW,
			.value = "Review the plan",
			.help = "Show each partition, and edit the plan." },
		{ .id = BUTTON_DRAFTS,
			.value = "Drafts and runs",
			.verb = "open",
			.help = "Continue an unsaved plan, read a report, or undo a run." },
		{ .id = BUTTON_LOAD,
			.value = "Load a file",
			.verb = "load",
			.help = "Load or paste a plan, a topics-to-move file, or output of Kafka's "
				"tool." },
	};

	if (form->drafts.n > 0)
		buttons[1].value = arena_printf(ar, "Drafts (%zu) and runs", form->drafts.n);
	for (size_t i = 0; i < sizeof(buttons) / sizeof(*buttons); i++) {
		buttons[i].kind = FORM_BUTTON;
		buttons[i].key = "buttons";
		form_append(view, &line, buttons[i]);
		cell_printf(&line, ar, CELL_NORMAL, "  ");
	}
	page_wide_cell(&view->page, "buttons", line);
}

static void describe(struct view *view)
{
	const struct plan_form *form = view->world->form;
	const struct goal_form *gf = &form->goal;
	const struct goal_result *result = goal_result_of(gf);

	plan_put_steps(view, 1);
	put_headline(view, gf);
	put_open_work(view, form);
	put_subject(view, form);
	if (goal_job_has(gf->job, BOX_DIR))
		goal_put_dirs(view);
	put_text(view, gf, TEXT_AMOUNT);
	if (gf->job->columns[0]) {
		page_gap(&view->page);
		goal_put_brokers(view);
		page_gap(&view->page);
	}
	for (enum goal_field id = TEXT_TOPICS; id < GOAL_TEXTS_END; id++)
		put_text(view, gf, id);
	put_buttons(view, form);
	if (!result || view->has_side)
		return;
	if (result->n_findings > 0) {
		page_gap(&view->page);
		goal_result_put_findings(view, result);
	}
	if (!result->has_failed && !goal_job_has(gf->job, BOX_DIR))
		plan_bars_put_dirs(view, goal_result_bars(result));
}

/* Rounds read all sizes once a minute. The page can show a change of over 0.1 % earlier. */
static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	enum { MINUTE_S = 60, VISIBLE_PART = 1000 };
	const struct cluster *cl = view->cl;
	int32_t *brokers = mem_array(cl->n_brokers + 1, sizeof(*brokers));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct disks *ds = cl->brokers[i]->disks;
		double per_minute = ds ? ds->written_per_s * MINUTE_S : 0;

		if (per_minute > 0 && per_minute * VISIBLE_PART > (double)disks_size(ds))
			brokers[n++] = cl->brokers[i]->id;
	}
	need_broker_sizes(needs, 0, brokers, n);
	mem_free(&brokers);
}

const struct view_type goal_page = {
	.tab = "plan",
	.where = IN_GOALS,
	.needs = add_needs,
	.is_dense = true,
	.side = &result_pane,
	.describe_on = VIEW_ALWAYS,
	.label_columns = 10,
	.found_row = GOAL_ROW_ALL,
	.describe = describe,
};
