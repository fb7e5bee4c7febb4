/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a run. It can be long, so the page is made again only when the run ends. */
#include <string.h>

#include "base/utf8.h"
#include "view/list/advice.h"
#include "view/runs/run_report.h"
#include "view/runs/run_views.h"

enum { MARGIN_COLUMNS = 2 };

struct report_state {
	struct page page;
	bool is_open;
};

static void put_report(const struct view *view, bool is_whole, struct strbuf *out)
{
	const struct run_entry *entry = run_entry_named(view->world->runs, view->arg);

	if (entry && entry->run)
		run_report(entry, view->world->runs->options, view->cl, is_whole, out);
	else
		strbuf_printf(out, "Can't read the run %s.\n", view->arg);
}

void run_put_report(const struct view *view, struct strbuf *out)
{
	put_report(view, true, out);
}

void run_put_ticket(const struct view *view, const char *key, struct strbuf *out)
{
	const struct run_entry *entry = run_entry_named(view->world->runs, view->arg);

	if (entry && entry->run)
		run_ticket(entry, view->cl, out);
}

static void open_report(struct view *view)
{
	page_init(&((struct report_state *)view->state)->page, 0);
}

static void close_report(struct view *view)
{
	page_fini(&((struct report_state *)view->state)->page);
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct report_state *state = view->state;
	struct page *pg = &state->page;
	bool is_open = run_entry_is_open(run_entry_named(view->world->runs, view->arg));
	SCOPED_STRBUF(text);

	if (is_open == state->is_open && !(view->reasons & VIEW_WIDTH))
		return false;
	state->is_open = is_open;
	pg->width = view->page.width;
	page_begin(pg);
	put_report(view, false, &text);
	for (char *rest = text.s; rest && *rest;) {
		const char *line = strsep(&rest, "\n");

		if (utf8_columns(line) + MARGIN_COLUMNS <= (size_t)pg->width)
			page_row(pg, "", "", arena_strdup(pg->text, line), CELL_NORMAL);
		else
			page_text(pg, "", line, CELL_NORMAL);
	}
	page_end(pg);
	str_printf(pg->tb.title, sizeof(pg->tb.title), "Report as of %s. %s",
		UNITS_CLOCK(view->now), view_advice(view, "{Write} to save it."));
	return true;
}

static void describe(struct view *view)
{
	view->page.tb = ((struct report_state *)view->state)->page.tb;
}

const struct view_type report_page = {
	.tab = "plan",
	.where = IN_REPORT,
	.is_text = true,
	.state_size = sizeof(struct report_state),
	.open = open_report,
	.close = close_report,
	.is_outdated = is_outdated,
	.describe = describe,
	.copy = run_put_ticket,
	.write = run_put_report,
};
