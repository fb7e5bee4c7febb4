/* SPDX-License-Identifier: Apache-2.0 */
/* The first start: there is no profile, and the command line names no cluster. */
#include "view/clusters/cluster_views.h"
#include "view/list/advice.h"

static void put_command(struct page *page, const char *text)
{
	page_wide_row(page, arena_printf(page->text, "  %s", text), CELL_HEADING);
}

static void describe(struct view *view)
{
	const struct cluster_rows *rows = view->world->clusters;
	const char *file = rows && rows->file ? rows->file : "a file for --config";
	struct page *page = &view->page;

	view_title(view, "Which cluster?");
	page_wide_row(page, view_advice(view, "{Demo} to try kafops on a recording."), CELL_NORMAL);
	page_gap(page);
	page_wide_row(page,
		"To open your own cluster read-only, quit and run one of these:", CELL_NORMAL);
	page_gap(page);
	put_command(page, "kafops --bootstrap-server kafka1:9092");
	put_command(
		page, "kafops --bootstrap-server kafka1:9093 --command-config client.properties");
	put_command(page, "kafops --zookeeper zk1:2181,zk2:2181/kafka");
	page_gap(page);
	page_wide_row(page, "To list all your clusters here, write a profile for each one into",
		CELL_NORMAL);
	page_wide_row(page, arena_printf(page->text, "%s:", file), CELL_NORMAL);
	page_gap(page);
	put_command(page, "[profile prod]");
	put_command(page, "bootstrap-server = kafka1:9093");
	put_command(page, "command-config = ~/client.properties");
	page_gap(page);
	page_wide_row(page, "Without TLS or a login, leave out command-config.", CELL_DIM);
	page_wide_row(page, "man kafops-config lists all keys.", CELL_DIM);
}

const struct view_type welcome_page = {
	.tab = "clusters",
	.where = IN_WELCOME,
	.is_text = true,
	.fills_screen = true,
	.describe = describe,
};
