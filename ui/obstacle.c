/* SPDX-License-Identifier: Apache-2.0 */
/* The obstacles that a screen and its cursor make. Changes, plans and runs add their own. */
#include "ui/obstacle.h"

#include "ui/duties/duty_keys.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/views/panes.h"
#include "view/events/event_views.h"
#include "view/groups/peek_text.h"
#include "view/overview/overview_views.h"
#include "view/plans/plan_form.h"
#include "view/topics/partition_fields.h"

enum {
	ONLY_LOOKS = 1 << 0, /* works on a paused screen, as do the actions of every page */
	NEEDS_ROW = 1 << 1,
	NEEDS_ROWS = 1 << 2,    /* a row or a selection */
	NEEDS_SUBJECT = 1 << 3, /* the same, or an opened topic, group or record */
	NEEDS_SELECTION = 1 << 4,
	IGNORES_ROW = 1 << 5
};

static const uint8_t traits[ACTION_COUNT] = {
	[ACTION_OPEN] = ONLY_LOOKS | NEEDS_ROW,
	[ACTION_COPY] = ONLY_LOOKS | NEEDS_ROW,
	[ACTION_EVENT_TOPIC] = ONLY_LOOKS,
	[ACTION_EVENT_BROKER] = ONLY_LOOKS,
	[ACTION_CONFIGS] = ONLY_LOOKS | NEEDS_SUBJECT,
	[ACTION_READERS] = ONLY_LOOKS | NEEDS_SUBJECT,
	[ACTION_SAFE_TO_STOP] = ONLY_LOOKS,
	[ACTION_SETTINGS] = ONLY_LOOKS,
	[ACTION_ALL_SETTINGS] = ONLY_LOOKS,
	[ACTION_REASSIGN] = ONLY_LOOKS,
	[ACTION_PANES] = ONLY_LOOKS | IGNORES_ROW,
	[ACTION_WRITE] = ONLY_LOOKS | IGNORES_ROW,
	[ACTION_SORT] = IGNORES_ROW,
	[ACTION_SORT_REVERSE] = IGNORES_ROW,
	[ACTION_MARK_PATTERN] = IGNORES_ROW,
	[ACTION_MARKS_LOAD] = IGNORES_ROW,
	[ACTION_SELECT_STUCK] = IGNORES_ROW,
	[ACTION_RUN_CANCEL_ALL] = IGNORES_ROW,
	[ACTION_STOP] = IGNORES_ROW,
	[ACTION_SAVE_VALUE] = ONLY_LOOKS,
	[ACTION_STRAYS_COPY] = ONLY_LOOKS,
	[ACTION_COPY_COMMAND] = ONLY_LOOKS,
	[ACTION_RUN_COPY] = ONLY_LOOKS,
	[ACTION_INCIDENT_REPORT] = ONLY_LOOKS,
	[ACTION_MARKS_SAVE] = ONLY_LOOKS | NEEDS_SELECTION,
	[ACTION_MARK] = NEEDS_ROW,
	[ACTION_MARK_RANGE] = NEEDS_ROW,
	[ACTION_MARK_ALL] = NEEDS_ROW,
	[ACTION_MARK_INVERT] = NEEDS_ROW,
	[ACTION_MARK_NONE] = NEEDS_SELECTION,
	[ACTION_SELECT_ROW] = NEEDS_ROW,
	[ACTION_SELECT_ALL] = NEEDS_ROW,
	[ACTION_SELECT_NONE] = NEEDS_SELECTION,
	[ACTION_ELECT_PARTITION] = NEEDS_ROWS,
	[ACTION_RETENTION] = NEEDS_SUBJECT,
	[ACTION_EDIT_CONFIGS] = NEEDS_SUBJECT,
	[ACTION_UNDO_CONFIG] = NEEDS_SUBJECT,
	[ACTION_EDIT_VALUE] = NEEDS_ROW,
	[ACTION_REMOVE_OVERRIDE] = NEEDS_ROW,
	[ACTION_RESET_OFFSETS] = NEEDS_SUBJECT,
	[ACTION_UNDO_RESET] = NEEDS_SUBJECT,
	[ACTION_PEEK] = NEEDS_SUBJECT,
	[ACTION_SKIP_RECORD] = NEEDS_SUBJECT,
	[ACTION_PLAN_CHOOSE] = NEEDS_ROW,
	[ACTION_PLAN_EDIT] = NEEDS_ROW,
	[ACTION_PLAN_DIRS] = NEEDS_ROW,
	[ACTION_PLAN_COPY_DOWN] = NEEDS_ROW,
	[ACTION_PLAN_REPLACE] = NEEDS_ROWS,
	[ACTION_PLAN_ANY_DIRS] = NEEDS_ROWS,
	[ACTION_PLAN_REMOVE] = NEEDS_ROWS,
	[ACTION_PLAN_ACCEPT] = NEEDS_ROWS,
};

static bool begins_duty(const struct console *co, enum action a)
{
	return a == ACTION_OPEN && (console_where(co) & IN_DUTIES);
}

static bool is_general(enum action a)
{
	const struct action_row *row = keymap_row(a);

	return row->where == IN_ALL || row->where == IN_REPLAY || !*row->label;
}

bool action_may_use_row(enum action a)
{
	return !is_general(a) && !(traits[a] & IGNORES_ROW) && !console_view_of(a);
}

static const char *pause_obstacle(const struct console *co, enum action a)
{
	bool only_looks = (traits[a] & ONLY_LOOKS) && !begins_duty(co, a);

	if (!screens_top(&co->st)->frozen || is_general(a) || a == ACTION_STOP || only_looks)
		return NULL;
	return "The screen is paused. {Pause} to resume.";
}

static const char *row_obstacle(const struct console *co, enum action a)
{
	bool has_row = *screen_key(screens_top(&co->st)) != '\0';
	bool has_rows = has_row || console_count_selected(co) > 0;
	bool is_opened = console_where(co) & (IN_TOPIC | IN_CONFIGS | IN_GROUP | IN_PEEK);
	bool has_subject = has_rows || is_opened;
	unsigned lacking = 0;

	if ((traits[a] & NEEDS_SELECTION) && console_count_selected(co) == 0 && !co->range_from)
		return "Nothing is selected.";
	if (!has_row)
		lacking |= NEEDS_ROW;
	if (!has_rows)
		lacking |= NEEDS_ROWS;
	if (!has_subject)
		lacking |= NEEDS_SUBJECT;
	return traits[a] & lacking ? "No row is under the cursor." : NULL;
}

static bool can_filter(const struct view_type *type)
{
	return type->fields || type == &goal_page || type == &overview_page ||
		type->where == IN_HELP;
}

static const char *page_obstacle(const struct console *co, enum action a)
{
	const struct screen *sc = screens_top(&co->st);
	bool needs_partition =
		(a == ACTION_PEEK || a == ACTION_SKIP_RECORD) && sc->type == &group_page;
	bool needs_brokers = a == ACTION_RECONNECT || (a == ACTION_PEEK && sc->type == &peek_page);
	struct view_target to = { .type = NULL };
	struct item it;

	if (a == ACTION_OPEN && !begins_duty(co, a) && !screen_target(sc, &to))
		return "This line has no details to open.";
	if (a == ACTION_NEXT_PANE && co->st.hides_panes)
		return "The other panes are hidden. {Panes} to show them.";
	if (a == ACTION_NEXT_PANE && panes_next(&co->st) < 0)
		return "There is no other pane to go to.";
	if (a == ACTION_FILTER && !can_filter(sc->type))
		return "This page has no filter.";
	if (a == ACTION_SORT_REVERSE && screen_table(sc)->sort_col < 0)
		return "The default order can't be reversed.";
	if (a == ACTION_EVENT_TOPIC && !event_topic_target(sc->view, screen_key(sc), &to))
		return "This event is not about a single topic.";
	if (a == ACTION_EVENT_BROKER && !event_broker_target(sc->view, screen_key(sc), &to))
		return "This event is not about a single broker.";
	if (a == ACTION_ALL_SETTINGS && str_same(sc->view->arg, "all"))
		return "All brokers are shown.";
	if (a == ACTION_RESCUE && sc->type == &partition_page &&
		!partition_page_is_offline(sc->view))
		return "This partition isn't offline.";
	if (a == ACTION_COPY_COMMAND && sc->type == &problem_page &&
		!problem_page_has_command(sc->view))
		return "This page has no command.";
	if (needs_partition && !view_item(sc->view, screen_key(sc), &it))
		return "No partition is under the cursor.";
	if (a == ACTION_SAVE_VALUE)
		return peek_why_unsaved(co->peek);
	if (needs_brokers && session_replay(co->ss).is_replay)
		return "This is a recording.";
	return NULL;
}

const char *action_obstacle(const struct console *co, enum action a)
{
	static const char *(*const sources[])(const struct console *, enum action) = {
		pause_obstacle, row_obstacle, page_obstacle, console_change_obstacle,
		console_command_obstacle, runs_obstacle, planner_obstacle, duty_keys_obstacle
	};

	for (size_t i = 0; i < sizeof(sources) / sizeof(*sources); i++) {
		const char *obstacle = sources[i](co, a);

		if (obstacle)
			return console_advice(co, obstacle);
	}
	return NULL;
}
