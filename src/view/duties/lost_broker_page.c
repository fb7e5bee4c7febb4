/* SPDX-License-Identifier: Apache-2.0 */
/* The page of a lost broker: the ways that lose less, the steps, and what the next step does. */
#include "view/duties/duty_views.h"

#include <string.h>

#include "base/utf8.h"
#include "core/groups/groups.h"
#include "view/list/advice.h"
#include "view/list/view_needs.h"
#include "view/runs/run_views.h"

enum { MARGIN = 3, STATE_COLUMNS = 9, NAME_COLUMNS = 29, TEXT_MIN = 20, TEXT_MAX = 100 };

struct lost_page {
	struct lost_steps steps;
	const struct lost_step *next, *taken; /* NULL: none */
};

static bool is_finished(const struct lost_step *step)
{
	return step->state == LOST_DONE || step->state == LOST_NOT_NEEDED;
}

const struct lost_step *lost_page_step(const struct view *view, const char *key)
{
	const struct lost_page *page = view->state;

	for (size_t i = 0; key && i < LOST_STEPS; i++)
		if (str_same(page->steps.v[i].name, key))
			return &page->steps.v[i];
	return NULL;
}

const char *lost_page_take_next(struct view *view)
{
	struct lost_page *page = view->state;
	bool is_new = page->next && page->next != page->taken;

	page->taken = page->next;
	return is_new ? page->next->name : NULL;
}

/* Wraps `text` to the right of `start`, which is ASCII. */
static void put_wrapped(struct page *pg, const char *key, struct cell start, struct cell text)
{
	int indent = (int)strlen(start.text), room = pg->width - MARGIN - indent;
	size_t columns = room < TEXT_MIN ? TEXT_MIN : (size_t)room;
	const char *rest = text.text;

	do {
		const char *line = arena_strndup(pg->text, rest, strcspn(rest, "\n"));
		size_t n = utf8_fit_words(line, columns < TEXT_MAX ? columns : TEXT_MAX);

		cell_printf(&start, pg->text, text.style, "%.*s", (int)n, line);
		page_wide_cell(pg, key, start);
		rest += n + strspn(rest + n, " \n");
		start = cell_of(CELL_NORMAL, arena_printf(pg->text, "%*s", indent, ""));
		key = "";
	} while (*rest);
}

static void put_paragraph(struct view *view, enum cell_style style, const char *text)
{
	if (!text || !*text)
		return;
	put_wrapped(&view->page, "", cell_of(CELL_NORMAL, ""), cell_of(style, text));
	page_gap(&view->page);
}

static struct cell state_cell(const struct lost_step *step, bool is_next)
{
	switch (step->state) {
	case LOST_NOT_NEEDED:
		return cell_of(CELL_DIM, "-");
	case LOST_DONE:
		return cell_of(CELL_GOOD, "done");
	case LOST_RUNNING:
		return cell_of(CELL_BUSY, "running");
	case LOST_UNKNOWN:
		return cell_of(CELL_DEGRADED, "unknown");
	default:
		return cell_of(CELL_DEGRADED, is_next ? "next" : "");
	}
}

static void put_step(struct page *pg, const struct lost_step *step, bool is_next)
{
	struct cell state = state_cell(step, is_next), start = { 0 };
	enum cell_style name = step->state == LOST_NOT_NEEDED ? CELL_DIM : CELL_NORMAL;
	enum cell_style text = step->state == LOST_WAITING ? CELL_DIM : name;

	cell_printf(&start, pg->text, state.style, "%-*s", STATE_COLUMNS, state.text);
	cell_printf(
		&start, pg->text, is_next ? CELL_HEADING : name, "%-*s", NAME_COLUMNS, step->name);
	put_wrapped(pg, step->name, start, cell_of(text, step->text));
}

/* Only a step that changes the cluster shows that the operator has given the broker up. */
static void put_title(struct view *view, int32_t id, const struct lost_step *steps)
{
	size_t n = 0, n_done = 0;
	bool is_decided = false;

	for (const struct lost_step *step = steps; step < steps + LOST_STEPS; step++) {
		n += step->state != LOST_NOT_NEEDED;
		n_done += step->state == LOST_DONE;
		is_decided |= step->kind != LOST_STOP_READERS && step->state == LOST_DONE;
	}
	if (cluster_broker_alive(view->cl, id) == KNOW_PRESENT)
		view_title(view, "Broker %d is back", id);
	else
		view_title(view, "%s %d is gone for good", is_decided ? "Broker" : "If broker", id);
	if (n > 0)
		str_printf(view->page.tb.sort_text, sizeof(view->page.tb.sort_text),
			"%zu of %s done", n_done, view_counted(view, n, "step"));
}

static const char *closing_text(const struct view *view, const struct broker *br)
{
	const struct lost_page *page = view->state;

	if (page->next)
		return advice_text(view, page->next->help, view->page.text);
	if (run_entry_open_at(view->world->runs, 0))
		return view_advice(
			view, "No step is left, but a run hasn't ended. To follow it, {runs}.");
	if (view->world->duties->n > 0)
		return view_advice(view, "No step is left here. For the other duties, {duties}.");
	if (br && br->up && br->under_followers > 0)
		return "No step is left. Stop no other broker until this broker is in sync.";
	return "Nothing is left to do. For the post-mortem, run kafops report.";
}

static void describe(struct view *view)
{
	const struct duties *duties = view->world->duties;
	int32_t id = str_number(view->arg, strlen(view->arg));
	struct lost_page *page = view->state;

	*page = (struct lost_page){ .taken = page->taken };
	view->page.tb.sort_text[0] = '\0';
	if (!duties || duties->is_loading || !cluster_was_read(view->cl)) {
		view_title(view, "Broker %d", id);
		view_empty(view, "kafops is still reading the cluster and the journal.");
		return;
	}
	page->steps = lost_steps_of(view->world, id, view->now, view->page.text);
	put_title(view, id, page->steps.v);
	put_paragraph(view, CELL_HEADING, advice_text(view, page->steps.advice, view->page.text));
	for (size_t i = 0; i < LOST_STEPS; i++) {
		const struct lost_step *step = &page->steps.v[i];

		if (!page->next && !is_finished(step) && step->state != LOST_UNKNOWN)
			page->next = step;
		if (step->name)
			put_step(&view->page, step, step == page->next);
	}
	page_gap(&view->page);
	put_paragraph(view, CELL_NORMAL, closing_text(view, cluster_broker_find(view->cl, id)));
	put_paragraph(view, CELL_DEGRADED, page->steps.warning);
	put_paragraph(view, CELL_DEGRADED, duties->gap);
}

/* The operator waits here for consumers to stop. */
static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct lost_page *page = view->state;
	bool awaits_stop = page->steps.v[LOST_STOP_READERS].state == LOST_OPEN;

	need_add(needs,
		(struct need){ .facts = NEED_LAG,
			.every = awaits_stop ? TRAFFIC_CONFIRMING_MS : TRAFFIC_ON_VIEW_MS });
	need_offline_logs(needs, view->cl);
}

const struct view_type lost_broker_page = {
	.tab = "overview",
	.where = IN_DUTIES,
	.asks = ASK_METADATA,
	.needs = add_needs,
	.state_size = sizeof(struct lost_page),
	.describe_on = VIEW_ANY_CHANGE,
	.describe = describe,
	.label_columns = STATE_COLUMNS,
};
