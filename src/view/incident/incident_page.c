/* SPDX-License-Identifier: Apache-2.0 */
/* The incident report in the console. It reads the whole history, so it is rarely made again. */
#include <stdlib.h>

#include "base/mem.h"
#include "core/timeline/store.h"
#include "core/traffic/traffic.h"
#include "view/incident/incident.h"
#include "view/list/advice.h"
#include "view/list/view_needs.h"

enum { REFRESH_MS = 10000, LABEL_COLUMNS = 20 };

struct incident_state {
	struct incident report;
	wall_ms made;
	bool has_groups, has_cluster;
};

wall_ms incident_page_since(const struct view *view)
{
	wall_ms since;

	return units_parse_moment(view->arg, view->now, &since) ? since : view->now;
}

static struct incident report_of(const struct view *view)
{
	/* The frame can be later than the last recording, and that is no gap. */
	wall_ms now = view->world->timeline->now;

	if (!now.ms)
		now = view->now;
	struct incident_question question = { .world = view->world,
		.journal = view->journal,
		.since = incident_page_since(view),
		.until = now,
		.now = now };

	return incident_of(&question);
}

static void close_page(struct view *view)
{
	incident_fini(&((struct incident_state *)view->state)->report);
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct incident_state *state = view->state;
	struct incident_state fresh = { .made = view->now,
		.has_groups = view->cl->traffic->n_rounds > 0,
		.has_cluster = cluster_was_read(view->cl) };
	bool knows_more =
		fresh.has_groups != state->has_groups || fresh.has_cluster != state->has_cluster;

	if (!knows_more && llabs(view->now.ms - state->made.ms) < REFRESH_MS)
		return false;
	incident_fini(&state->report);
	*state = fresh;
	state->report = report_of(view);
	return true;
}

static void put_line(struct page *pg, const struct incident_line *line)
{
	const char *label = arena_printf(pg->text, " %s", line->label ? line->label : "");
	struct cell text = cell_of(CELL_NORMAL, line->text);

	if (line->alarm)
		text = cell_highlight(pg->text, line->text, line->alarm, CELL_WRONG);
	page_wrap_cell(pg, "", label, text);
	if (line->command)
		page_command(pg, "", line->command, "-");
}

static void describe(struct view *view)
{
	const struct incident *report = &((struct incident_state *)view->state)->report;

	view_title(view, "%s", report->title);
	view_line(view, CELL_DIM, "%s", view_advice(view, "%s {Write} to save.", report->period));
	for (enum incident_section section = 0; section < INCIDENT_SECTIONS; section++) {
		if (section > 0)
			page_gap(&view->page);
		page_wide_row(&view->page, incident_heading(section), CELL_HEADING);
		for (size_t i = 0; i < report->sections[section].n; i++)
			if (!report->sections[section].v[i].is_detail)
				put_line(&view->page, &report->sections[section].v[i]);
	}
}

static void copy_summary(const struct view *view, const char *key, struct strbuf *out)
{
	incident_put_section(
		&((struct incident_state *)view->state)->report, INCIDENT_SUMMARY, out);
}

static void write_markdown(const struct view *view, struct strbuf *out)
{
	struct incident report = report_of(view);

	incident_put_markdown(&report, out);
	incident_fini(&report);
}

static void needs(const struct view *view, struct row_span shown, struct need_list *list)
{
	const struct cluster *cl = view->cl;
	const char **topics = mem_array(cl->n_topics + 1, sizeof(*topics));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++)
		if (incident_reads_config(cl, cl->topics[i]))
			topics[n++] = cl->topics[i]->name;
	need_add(list, (struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	mem_free(&topics);
	if (((struct incident_state *)view->state)->report.needs_groups)
		need_facts(list, NEED_LAG);
}

const struct view_type incident_page = {
	.tab = "events",
	.where = IN_REPORT,
	.is_text = true,
	.reads_journal = true,
	.needs = needs,
	.state_size = sizeof(struct incident_state),
	.close = close_page,
	.is_outdated = is_outdated,
	.describe_on = VIEW_WIDTH,
	.describe = describe,
	.label_columns = LABEL_COLUMNS,
	.copy = copy_summary,
	.write = write_markdown,
};
