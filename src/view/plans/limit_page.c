/* SPDX-License-Identifier: Apache-2.0 */
/* The page of limits, which apply to each goal that the operator chooses afterwards. */
#include "view/plans/goal_menu.h"

const struct goal_row limit_rows[LIMIT_BY] = {
	[LIMIT_TO] = { "Only to brokers", "any broker may receive replicas", "only to brokers: ",
		INPUT_TARGETS, "Type the only brokers that receive replicas, for example 11,12." },
	[LIMIT_EXCLUDE_BROKERS] = { "Exclude brokers", "no broker is excluded",
		"exclude brokers: ", INPUT_BROKERS,
		"Type the brokers that receive neither replicas nor leaders, for example 3,4." },
	[LIMIT_TOLERANCE] = { "Tolerance", "balanced means within 5 % of the mean",
		"tolerance in percent: ", INPUT_OTHER,
		"Type how far from the mean still counts as balanced, for example 10." },
	[LIMIT_MAX_BYTES] = { "Copy at most", "balancing the cluster copies what it needs",
		"copy at most: ", INPUT_OTHER,
		"Type a size, for example 500GiB. Balancing the cluster gets as near to its goal "
		"as that allows." },
	[LIMIT_EXCLUDE_TOPIC] = { "Exclude topics", "no topic is excluded",
		"exclude topics: ", INPUT_TOPICS,
		"Type the topics that stay as they are: names with commas, or a pattern such as "
		"tmp.*" },
};

const char *goal_limits_text(const struct plan_form *form, enum goal_kind kind, struct arena *ar)
{
	SCOPED_STRBUF(text);

	for (enum goal_limit limit = 0; limit < GOAL_LIMITS; limit++)
		if (form->limits[limit] && (kind == GOAL_KINDS || goal_takes_limit(kind, limit)))
			strbuf_printf(&text, "%s--%s %s", text.len ? " " : "",
				goal_limit_name(limit), form->limits[limit]);
	return strbuf_to_arena(&text, ar);
}

static void describe(struct view *view)
{
	struct page *pg = &view->page;

	plan_describe_step(view, 1);
	view_line(view, CELL_NORMAL,
		"Limits apply to the goals that you choose, until you quit kafops.");
	for (enum goal_limit limit = 0; limit < LIMIT_BY; limit++) {
		const char *value = view->world->form->limits[limit];

		page_row(pg, arena_printf(pg->text, "--%s", goal_limit_name(limit)),
			limit_rows[limit].title,
			value ? arena_strdup(pg->text, value) : limit_rows[limit].summary,
			value ? CELL_BUSY : CELL_DIM);
	}
}

const struct view_type limit_page = { MENU_PAGE, .describe = describe };
