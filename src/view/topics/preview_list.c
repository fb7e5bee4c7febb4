/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Lists what is selected after Enter: the matches of the pattern, and the topics that were selected
 * before. Until something is typed, it lists all topics. A row's key is the topic's name.
 */
#include "view/topics/preview_list.h"

#include "core/groups/state_owner.h"
#include "core/select/preview.h"
#include "view/list/activity_fields.h"
#include "view/list/view_needs.h"
#include "view/text/topic_facts.h"
#include "view/topics/partition_fields.h"

static const struct preview *preview_of(const struct view *view)
{
	return view->world->preview;
}

static enum preview_role role_of(const struct item *it)
{
	const struct preview *pr = preview_of(it->view);

	return it->at < pr->n_topics ? (enum preview_role)pr->roles[it->at] : PREVIEW_NONE;
}

static bool has_topic(const struct item *it)
{
	return preview_of(it->view)->is_empty || role_of(it) != PREVIEW_NONE;
}

static struct value get_partitions(const struct item *it)
{
	return value_if(topic_is_read(it->tp), VALUE_COUNT, (int64_t)it->tp->n_parts);
}

static struct value get_size(const struct item *it)
{
	return value_size(it, cluster_size_is_whole(it->cl, it->tp), it->tp->size_bytes);
}

static struct value note(enum cell_style style, const char *text)
{
	return value_ranked(0, style, text ? text : "");
}

static struct value get_note(const struct item *it)
{
	enum choice_why why = choice_may(it->policy, it->tp, false);

	if (why != CHOICE_OK)
		return note(CELL_DEGRADED, choice_why_word(why));
	if (role_of(it) == PREVIEW_SELECTED)
		return note(CELL_NORMAL, "selected before");
	struct state_owner owner = state_owner_of(it->cl, it->tp, it->ar);

	if (owner.name)
		return note(CELL_WRONG, owner.label);
	return note(CELL_DEGRADED, readers_note(it->cl, it->tp->name, CHOSEN_NOTE_COLUMNS, it->ar));
}

static size_t name_width(const struct item *it)
{
	return strlen(it->tp->name);
}

static const struct field fields[] = {
	CHOSEN_NAME(topic_get_name, .width = name_width),
	CHOSEN_PARTITIONS(get_partitions),
	CHOSEN_SIZE(get_size),
	CHOSEN_NEWEST(activity_get_newest),
	CHOSEN_NOTE(get_note, .min = CHOSEN_NOTE_COLUMNS),
	{ 0 },
};

static void style(const struct item *it, struct row *row)
{
	if (role_of(it) == PREVIEW_NEW)
		row->mark = '+';
	else if (role_of(it) == PREVIEW_SELECTED)
		row->mark = '*';
	else
		row->style = CELL_DIM;
}

static void put_title(struct view *view)
{
	const struct preview *pr = preview_of(view);
	struct table *tb = &view->page.tb;

	if (pr->is_late) {
		view_title(view, "%s so far, %s of %s checked. Press Enter to check all",
			view_counted(view, pr->n_new, "topic"), view_count(view, pr->n_looked),
			view_count(view, pr->n_topics));
		view_title_style(view, CELL_BUSY);
	} else if (pr->takes.topics > pr->n_new) {
		view_title(view, "Select %s more, %s in all", view_count(view, pr->n_new),
			view_counted(view, pr->takes.topics, "topic"));
	} else {
		view_title(view, "Select %s of %s", view_count(view, pr->n_new),
			view_counted(view, pr->n_topics, "topic"));
	}
	tb->sort_text[0] = '\0';
	if (pr->takes.topics > 0 && !pr->is_late)
		str_printf(tb->sort_text, sizeof(tb->sort_text), "%s, %s",
			view_counted(view, pr->takes.partitions, "partition"),
			UNITS_BYTES_SO_FAR(pr->takes.bytes, pr->takes.is_whole));
}

/* NULL: the rows say all. */
static const char *problem_of(const struct preview *pr, struct arena *ar)
{
	if (pr->is_too_complex)
		return arena_printf(ar,
			"No topic is selected: %s. Avoid a repeat inside a repeat, such as (a+)+.",
			pr->err.text);
	if (pr->is_bad)
		return pr->err.text;
	return pr->hint[0] ? pr->hint : NULL;
}

struct preview_state {
	uint64_t version;
	struct view_text below;
};

static void describe(struct view *view)
{
	struct preview_state *state = view->state;
	const struct preview *pr = preview_of(view);
	const char *problem = problem_of(pr, view->page.text);

	put_title(view);
	if (!problem && !pr->is_empty && !pr->is_late && pr->n_match == 0)
		problem = "No topic matches.";
	state->below = (struct view_text){
		.closing = cell_of(
			pr->is_bad || pr->is_too_complex ? CELL_WRONG : CELL_DEGRADED, problem),
		.noun = "topic"
	};
	view->text_below = &state->below;
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct preview_state *state = view->state;
	bool is_new = state->version != preview_of(view)->version;

	state->version = preview_of(view)->version;
	return is_new;
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	if (shown.n > 0)
		need_topic_rows(needs, NEED_OFFSETS | NEED_ACTIVITY, view, shown);
}

const struct view_type preview_list = {
	.tab = "topics",
	.where = IN_TOPICS,
	.fills_screen = true,
	.asks = ASK_METADATA,
	.needs = add_needs,
	.state_size = sizeof(struct preview_state),
	.describe_on = VIEW_ANY_CHANGE,
	.is_outdated = is_outdated,
	.describe = describe,
	.fields = fields,
	.has_topic = has_topic,
	.style = style,
};
