/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/help.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/health.h"
#include "ui/terminal/keymap.h"
#include "view/list/table.h"

/* ---- lines ------------------------------------------------------------------- */

static void help_title(const struct help_sink *si, const char *title)
{
	si->fn(NULL, title, si->ctx);
}

static void help_entry(const struct help_sink *si, const char *key, const char *text)
{
	si->fn(key, text, si->ctx);
}

/* "Up k", or ":topic" for what has no key. */
static void help_action(const struct help_sink *si, const struct action_row *ar)
{
	char key[64];

	str_printf(key, sizeof(key), ":%s", ar->name);
	help_entry(si, *ar->keys ? ar->keys : key, ar->help);
}

/* The keys that work in exactly this place, under its title. */
static void help_place(const struct help_sink *si, uint64_t place)
{
	size_t n = 0;

	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		if (keymap_row(a)->where != place)
			continue;
		if (n++ == 0)
			help_title(si, keymap_place(place));
		help_action(si, keymap_row(a));
	}
}

static void help_typing(const struct help_sink *si)
{
	help_place(si, IN_PROMPT);
}

/* The sections that no flag names. */
enum { SECTION_OWN, SECTION_GENERAL };

static unsigned section_of(const struct action_row *row)
{
	bool is_general = row->where == IN_ALL || row->where == IN_WRITING || row->where == IN_LISTS || row->where == IN_PANES;

	if (row->flags & HELP_SECTIONS)
		return row->flags & HELP_SECTIONS;
	return is_general ? SECTION_GENERAL : SECTION_OWN;
}

/* `title` may be NULL. */
static void help_section(const struct help_sink *si, const char *title, uint64_t where, unsigned section)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		const struct action_row *row = keymap_row(a);

		if (!(row->where & where) || section_of(row) != section)
			continue;
		if (title)
			help_title(si, title);
		title = NULL;
		help_action(si, row);
	}
}

static void help_run(const struct help_sink *si)
{
	help_title(si, "What a run does");
	help_entry(si, "kafops", "saves the current replicas and throttles, then starts the partitions step by step. It waits if a broker is lost or a disk fills. "
		"It elects a partition's new leader as the copy begins, or when the move ends. At the end it verifies the result and restores the throttles");
	help_entry(si, "Kafka", "copies each new replica, and deletes the old one only when the copy has caught up. If nothing is copied, the replica list changes at once");
	help_entry(si, "you", "can pause, stop or cancel at any time, or quit and leave it running");
}

/* On the screen: what works in the view that it was opened from, and nothing else. */
static void help_keys_here(const struct help_sink *si, uint64_t where)
{
	uint64_t view = where & ~(uint64_t)IN_REPLAY;

	help_section(si, NULL, view, SECTION_OWN);
	if (view == IN_START)
		help_run(si);
	help_section(si, "Selecting", view, HELP_SELECTING);
	help_section(si, "General", view, SECTION_GENERAL);
	help_section(si, keymap_place(IN_REPLAY), where & IN_REPLAY, SECTION_OWN);
	if (!(view & (IN_CLUSTERS | IN_CLUSTER | IN_WELCOME)))
		help_section(si, "Views", view, HELP_VIEWS);
	help_section(si, "Moving around", view, HELP_MOVING);
}

void help_filter(const struct help_sink *si, uint64_t where)
{
	static const struct { const struct view_type *type; const char *words; } lists[] = {
#define LIST(id, type, title, words) { &type, words },
#include "view/list/views.def"
	};
	const struct view_type *here = &topic_list;
	char title[64];

	help_title(si, "Filter (/): rows match all words");
	help_entry(si, "text", "has the text anywhere in its name");
	help_entry(si, "^web.*v2$", "a regular expression; a dot alone doesn't make one");
	help_entry(si, "!word", "doesn't match the word");
	help_entry(si, "\"ok\"", "text in quotes is never a filter word");
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		here = lists[i].type->where & where ? lists[i].type : here;
	view_each_word(here, si->fn, si->ctx);
	for (size_t i = 0; !where && i < sizeof(lists) / sizeof(lists[0]); i++) {
		if (!lists[i].words)
			continue;
		str_printf(title, sizeof(title), "Filter words in %s", lists[i].words);
		help_title(si, title);
		view_each_word(lists[i].type, si->fn, si->ctx);
	}
}

static void help_topic_states(const struct help_sink *si)
{
	static const struct { enum topic_state st; const char *help; } states[] = {
		{ TOPIC_OFFLINE, "a partition has no live leader: no reads, no writes" },
		{ TOPIC_UNDER_MIN, "acks=all fails; from Kafka 3.7 on, consumers stop too" },
		{ TOPIC_UNDER, "a replica is out of sync" },
		{ TOPIC_UNREADABLE, "its data in ZooKeeper can't be read" },
		{ TOPIC_DELETING, "queued for deletion" },
		{ TOPIC_MOVING, "replicas are being added or removed" },
		{ TOPIC_UNKNOWN, "not read yet" },
		{ TOPIC_OK, "no problem" },
	};

	help_title(si, "States of a topic, worst first");
	for (size_t i = 0; i < sizeof(states) / sizeof(states[0]); i++)
		help_entry(si, health_topic_word(states[i].st), states[i].help);
}

static void help_group_columns(const struct help_sink *si)
{
	help_title(si, "Columns of groups");
	help_entry(si, "FOR", "how long the group has had its state");
	help_entry(si, "BEHIND", "the age of its oldest unread record");
	help_entry(si, "LEFT", "the time until it has caught up");
	help_entry(si, "LOSS IN", "the time until retention can delete an unread record");
}

void help_states(const struct help_sink *si)
{
	help_topic_states(si);
	help_group_columns(si);
}

void help_marks(const struct help_sink *si)
{
	static const struct { enum replica_state st; const char *help; } marks[] = {
		{ REPLICA_IN_SYNC, "in sync" },
		{ REPLICA_OUT_OF_SYNC, "out of sync" },
		{ REPLICA_BROKER_DOWN, "its broker is down" },
		{ REPLICA_DIR_OFFLINE, "its log dir is offline" },
		{ REPLICA_ADDING, "being added" },
		{ REPLICA_REMOVING, "being removed" },
		{ REPLICA_UNKNOWN, "unknown" },
	};
	char key[16];

	help_title(si, "Replicas: broker id and sign");
	for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
		str_printf(key, sizeof(key), "4%s", health_replica_mark(marks[i].st));
		help_entry(si, key, marks[i].help);
	}
	help_entry(si, "4*", "LEADER column: not the preferred leader");
	help_title(si, "PARTITIONS: one sign each, or the worst of several");
	help_entry(si, "x ! ~", "offline, under min ISR, under-replicated");
	help_entry(si, "> - E", "moving, being deleted, unreadable");
	help_entry(si, "square or .", "in sync");
	help_title(si, "WHERE: broker id and log dir");
	help_entry(si, "4:d1>d2 63%", "is being copied from d1 to d2 on broker 4, 63 % done");
	help_entry(si, "4:?", "unknown: no report from the broker, or a log dir is offline");
	help_entry(si, "4:x", "the log dir is offline");
	help_entry(si, "4:-", "the broker doesn't have it");
	help_title(si, "In any column");
	help_entry(si, "?", "unknown");
	help_entry(si, "-", "none");
	help_entry(si, "…", "the text is cut to fit its column; $ in ASCII");
	help_entry(si, "?a…b", "the column is too narrow to show how this name differs");
	help_entry(si, "1.2 TiB?", "at least: some brokers have not reported yet");
	help_entry(si, "≤03:09", "at 03:09 or earlier: kafops started after the change");
	help_entry(si, "≥2h", "for 2 hours or longer, for the same reason");
	help_entry(si, "63% logs-3 +2", "INCOMING column: a copy from another log dir, and 2 more");
	help_entry(si, "2/3", "DIRS column: 2 of 3 log dirs are online");
}

/* ---- the screen ----------------------------------------------------------------- */

enum { HELP_KEY_NARROW = 14, HELP_KEY_WIDE = 16, HELP_NARROW = 70, HELP_TEXT_MIN = 16, HELP_TEXT_MAX = 100, HELP_MARGIN = 3 };

/* A label without a text is painted over the whole width. */
static void help_put(const char *key, const char *text, void *ctx)
{
	struct view *view = ctx;
	struct page *pg = &view->page;
	const char *label = arena_strdup(pg->text, key ? key : text);

	/* The filter is plain text here, because the help explains the filter words. */
	if (*view->qu.text && !(key && str_casefind(arena_printf(pg->text, "%s %s", key, text), view->qu.text)))
		return;
	if (!key && pg->n_rows > 0)
		page_row(pg, "", NULL, NULL, CELL_NORMAL);
	if (!key || utf8_columns(label) > pg->cols[0].min) {
		page_row(pg, "", label, NULL, CELL_NORMAL);
		label = "";
	}
	for (const char *s = text; key && *s; label = "") {
		size_t n = utf8_fit_words(s, pg->cols[1].min);

		page_row(pg, "", label, arena_strndup(pg->text, s, n), CELL_NORMAL);
		s += n + strspn(s + n, " ");
	}
}

static void help_this_view(const struct help_sink *si, uint64_t where)
{
	help_keys_here(si, where);
	if (where & IN_ANY_TOPIC)
		help_topic_states(si);
	if (where & IN_ANY_GROUP)
		help_group_columns(si);
	if (where & IN_LISTS)
		help_filter(si, where);
	if (where & (IN_REASSIGNING | IN_PARTITION))
		help_marks(si);
}

/* A search also finds what other views show. */
static void help_to_search(const struct help_sink *si, uint64_t where)
{
	help_keys_here(si, where);
	help_filter(si, where);
	help_states(si);
	help_marks(si);
	help_typing(si);
}

static void help_describe(struct view *view)
{
	int keys = view->page.width < HELP_NARROW ? HELP_KEY_NARROW : HELP_KEY_WIDE;
	int text = view->page.width - HELP_MARGIN - keys;
	uint64_t where = view->arg ? strtoull(view->arg, NULL, 10) : 0;
	struct help_sink si = { help_put, view };

	text = text < HELP_TEXT_MIN ? HELP_TEXT_MIN : text > HELP_TEXT_MAX ? HELP_TEXT_MAX : text;
	view->page.cols[0] = (struct column){ "KEY", "key", .min = keys, .max = keys };
	view->page.cols[1] = (struct column){ "MEANS", "help", .min = text, .max = text };
	if (*view->qu.text) {
		help_to_search(&si, where);
		view_title(view, "Help: lines that match /%s/", view->qu.text);
	} else {
		help_this_view(&si, where);
		view_title(view, "Help   %s", keymap_place(where & ~(uint64_t)IN_REPLAY));
	}
	view_empty(view, "No line of the help matches /%s/.", view->qu.text);
}

const struct view_type help_page = {
	.tab = "help",
	.where = IN_HELP,
	.fills_screen = true,
	.is_text = true,
	.describe_on = VIEW_WIDTH,
	.describe = help_describe,
};
