/* SPDX-License-Identifier: Apache-2.0 */
/* One line has the version and the main level. Only a large terminal gets the other features. */
#include "version_lines.h"

#include <string.h>

#include "core/cluster/releases.h"
#include "view/list/view.h"
#include "view/text/broker_facts.h"
#include "view/text/version_text.h"

enum { MARGIN = 3 }; /* the indent of a line, and its last comma */

static void describe_release(struct view *view, const struct release_range *range)
{
	struct arena *ar = view->page.text;
	struct upgrade upgrade = cluster_upgrade(view->cl, ar);
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "Kafka %s", cluster_release_text(view->cl, ar));
	if (upgrade.name)
		strbuf_printf(&text, ", %s %s", upgrade.name, upgrade.finalized);
	view_line(view, CELL_DIM, "%s", text.s);
	if (upgrade.is_pending == KNOW_PRESENT)
		view_line(view, CELL_BUSY, "The upgrade isn't finalized: all brokers support %s.",
			upgrade.supported);
	if (!range->is_mixed)
		return;
	struct ids older = { 0 };

	cluster_older_brokers(view->cl, range->newest, &older);
	strbuf_clear(&text);
	brokers_put(&text, &older);
	view_line(
		view, CELL_BUSY, "Not upgraded to %s: %s", release_name(range->newest, ar), text.s);
	ids_fini(&older);
}

/* "share.version 0 of 1" */
static const char *feature_text(const struct view *view, const struct feature *feature)
{
	int supported = cluster_supported_level(view->cl, feature);

	if (supported < 0)
		return arena_printf(view->page.text, "%s %d", feature->name, feature->finalized);
	return arena_printf(
		view->page.text, "%s %d of %d", feature->name, feature->finalized, supported);
}

static void describe_features(struct view *view)
{
	const struct features *features = &view->cl->kraft.features;
	const char *separator = "Feature levels: ";
	SCOPED_STRBUF(line);

	for (size_t i = 0; i < features->n; i++) {
		if (str_same(features->v[i].name, METADATA_FEATURE))
			continue;
		const char *text = feature_text(view, &features->v[i]);
		size_t columns = line.len + strlen(separator) + strlen(text) + MARGIN;

		if (line.len > 0 && (int)columns > view->page.width) {
			view_line(view, CELL_DIM, "%s,", line.s);
			strbuf_clear(&line);
			separator = "  ";
		}
		strbuf_printf(&line, "%s%s", separator, text);
		separator = ", ";
	}
	if (line.len > 0)
		view_line(view, CELL_DIM, "%s", line.s);
}

void versions_describe(struct view *view)
{
	struct release_range range = cluster_releases(view->cl);

	if (range.oldest.version == 0)
		return;
	describe_release(view, &range);
	if (view_is_large(view))
		describe_features(view);
}
