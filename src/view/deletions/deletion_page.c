/* SPDX-License-Identifier: Apache-2.0 */
/* The page of one deletion, and the evidence for one of its partitions. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "view/deletions/deletion_text.h"
#include "view/deletions/deletion_views.h"
#include "view/list/advice.h"

enum {
	ATTEMPTS_SHOWN = 50,
	ABREAST_MAX = 16,
	BAR_COLUMNS = 36,
	RESULT_COLUMNS = 23, /* "8 deleted, 4 ineligible" */
	FIRST_SCREEN = 17,   /* rows below the bar at 80x24 */
	ATTEMPTS_FIRST = 3   /* the newest, always on the first screen */
};

/* ---- sentences ---- */

static void put_blocker(struct view *view, const struct deletion *dl,
	const struct deletion_blocker *bl, const char *label)
{
	struct arena *ar = view->page.text;
	/* These are facts. Only their effect on the deletion can be in doubt. */
	bool is_fact = bl->n_replicas > 0 &&
		(bl->kind == BLOCKER_BROKER_DOWN || bl->kind == BLOCKER_LOG_DIR_OFFLINE);
	bool is_certain = bl->certainty == CERTAINTY_CERTAIN;
	const char *doubt = bl->certainty == CERTAINTY_LIKELY ? " probably" : " possibly";
	const char *unsure = is_fact || is_certain
		? ""
		: arena_printf(ar, " (%s)", deletion_certainty_text(bl->certainty));
	char *text = bl->since.ms ? arena_printf(ar, "%s for %s%s%s.", bl->lasting,
					    bl->since_exact ? "" : "at least ",
					    UNITS_DUR(view->now.ms - bl->since.ms), unsure)
				  : arena_printf(ar, "%s%s.", bl->text, unsure);

	text[0] = (char)toupper((unsigned char)text[0]);
	if (bl->n_replicas > 0)
		text = arena_printf(ar, "%s %s of the %s replicas %s%s waiting for it.", text,
			UNITS_COUNT(bl->n_replicas), UNITS_COUNT((int64_t)dl->n_replicas),
			bl->n_replicas == 1 ? "is" : "are", is_fact && !is_certain ? doubt : "");
	page_text(&view->page, label, text, CELL_HEADING);
}

/* With the names that the controller's log and metrics use. */
static const char *ineligible_text(const struct deletion *dl, struct arena *ar)
{
	int64_t n = (int64_t)deletion_count_ineligible(dl);

	if (!dl->is_ineligible)
		return NULL;
	if (dl->ineligible_certainty != CERTAINTY_CERTAIN)
		return "The controller probably holds the topic as ineligible for deletion.";
	if (n == 0)
		return "The controller holds the topic as ineligible for deletion.";
	return arena_printf(ar, "%s replica%s went to ReplicaDeletionIneligible.", UNITS_COUNT(n),
		n == 1 ? "" : "s");
}

static void put_why(struct view *view, const struct deletion *dl)
{
	struct page *pg = &view->page;

	for (size_t i = 0; i < dl->n_blockers; i++)
		put_blocker(view, dl, &dl->blockers[i], i == 0 ? "WHY" : "");
	page_text(pg, dl->n_blockers > 0 ? "" : "WHY", ineligible_text(dl, pg->text), CELL_NORMAL);
	page_text(pg, "WHY", dl->end_reason, CELL_NORMAL);
	page_text(pg, "NEXT", dl->next, CELL_NORMAL);
	if (dl->space_free_at.ms > view->now.ms)
		page_text(pg, "NEXT",
			arena_printf(pg->text, "The disk space is free in %s.",
				UNITS_DUR(dl->space_free_at.ms - view->now.ms)),
			CELL_NORMAL);
	page_text(pg, "DO", advice_text(view, deletion_act_text(view->cl, dl, pg->text), pg->text),
		CELL_NORMAL);
}

/* ---- partitions ---- */

/* Columns of each replica's text, by its place in the list. */
static void measure(struct view *view, const struct deletion *dl, size_t widths[ABREAST_MAX])
{
	size_t place = 0;

	for (size_t i = 0; i < dl->n_replicas; i++) {
		const struct deletion_replica *re = &dl->replicas[i];
		size_t columns;

		place = i > 0 && re[-1].partition == re->partition ? place + 1 : 0;
		columns = utf8_columns(arena_printf(view->page.text, "%d: %s", re->broker,
			deletion_replica_text(re, view->page.text)));
		if (place < ABREAST_MAX && columns > widths[place])
			widths[place] = columns;
	}
}

/* The replicas of one partition, abreast. Those without room continue in the next row. */
static void put_abreast(struct view *view, const struct deletion_replica *replicas, size_t n,
	const size_t widths[ABREAST_MAX])
{
	struct page *pg = &view->page;
	const char *key = arena_printf(pg->text, "partition:%d", replicas->partition);
	const char *label = arena_printf(pg->text, "%8d", replicas->partition);
	struct cell row = cell_of(CELL_NORMAL, "");
	size_t start = 0;

	for (size_t i = 0; i < n; i++) {
		const struct deletion_replica *re = &replicas[i];
		const char *text = arena_printf(
			pg->text, "%d: %s", re->broker, deletion_replica_text(re, pg->text));
		size_t width = i < ABREAST_MAX ? widths[i] : strlen(text);

		if (re->phase == PHASE_UNKNOWN || re->phase_certainty != CERTAINTY_CERTAIN)
			view_legend(view, "? not certain; a partition's page has the evidence");
		if (start > 0 && start + width > page_columns(pg)) {
			page_cell(pg, key, label, row);
			key = label = "";
			row = cell_of(CELL_NORMAL, "");
			start = 0;
		}
		cell_printf(&row, pg->text, deletion_replica_style(re), "%*s%s",
			(int)(start - strlen(row.text)), "", text);
		start += width + 2;
	}
	page_cell(pg, key, label, row);
}

static bool has_no_topic(const struct view *view, const struct deletion *dl)
{
	return dl->n_replicas == 0 && !identity_is_known(&dl->identity) && !dl->is_unmarked &&
		(deletion_state_is_end(dl->state) || !cluster_topic_find(view->cl, dl->topic));
}

/* The partitions that have a waiting replica, or the others. */
static void put_rows(struct view *view, const struct deletion *dl, const size_t widths[ABREAST_MAX],
	bool waiting)
{
	const struct deletion_replica *replicas = dl->replicas;

	for (size_t first = 0, end = 0; first < dl->n_replicas; first = end) {
		bool has_waiting = false;

		while (end < dl->n_replicas && replicas[end].partition == replicas[first].partition)
			has_waiting |= replicas[end++].phase == PHASE_WAITING;
		if (has_waiting == waiting)
			put_abreast(view, replicas + first, end - first, widths);
	}
}

/* Every replica is certainly deleted, so a table of them would say nothing. */
static bool is_all_deleted(const struct deletion *dl)
{
	for (size_t i = 0; i < dl->n_replicas; i++)
		if (dl->replicas[i].phase != PHASE_DONE ||
			dl->replicas[i].phase_certainty != CERTAINTY_CERTAIN)
			return false;
	return dl->n_replicas > 0 &&
		(dl->state == DELETION_DONE || dl->state == DELETION_RECREATED);
}

static void put_partitions(struct view *view, const struct deletion *dl)
{
	size_t widths[ABREAST_MAX] = { 0 };

	if (has_no_topic(view, dl) || is_all_deleted(dl))
		return;
	page_gap(&view->page);
	if (dl->n_replicas == 0)
		page_text(&view->page, "PART",
			"Unknown: kafops has not seen this topic's partitions in ZooKeeper.",
			CELL_DIM);
	else
		page_printf(&view->page, "    PART", CELL_DIM, "BROKER: REPLICA STATE%s",
			dl->n_by_phase[PHASE_WAITING] > 0 ? ", waiting first" : "");
	measure(view, dl, widths);
	put_rows(view, dl, widths, true);
	put_rows(view, dl, widths, false);
}

/* ---- attempts ---- */

/* Up to `most` attempts before number `from`, newest first. Returns how many are older. */
static size_t put_attempts(struct view *view, const struct deletion *dl, size_t from, size_t most)
{
	struct page *pg = &view->page;
	int when_width = 8, width = 7;
	size_t to = from > most ? from - most : 0;

	for (size_t i = to; i < from; i++) {
		int n = (int)strlen(dl->attempts[i].trigger);
		int k = (int)strlen(UNITS_MOMENT(dl->attempts[i].began, view->now));

		width = n > width ? n : width;
		when_width = k > when_width ? k : when_width;
	}
	bool is_abreast = when_width + width + 4 + RESULT_COLUMNS <= (int)page_columns(pg);

	page_printf(pg, "     TRY", CELL_DIM, "%-*s  %-*s RESULT", when_width, "WHEN",
		is_abreast ? width + 1 : 0, is_abreast ? "TRIGGER" : "TRIGGER,");
	for (size_t i = from; i-- > to;) {
		const struct deletion_attempt *at = &dl->attempts[i];
		const char *label = arena_printf(pg->text, "%8zu", i + 1);
		const char *start = arena_printf(pg->text, "%-*s  %-*s", when_width,
			UNITS_MOMENT(at->began, view->now), width, at->trigger);

		if (!is_abreast) {
			page_text(pg, label, start, CELL_NORMAL);
			label = "";
			start = arena_printf(pg->text, "%*s", when_width, "");
		}
		char *text = arena_printf(
			pg->text, "%s  %s", start, at->outcome ? at->outcome : "in progress");

		if (at->why_at > 0 && utf8_columns(text) > page_columns(pg))
			text[strlen(text) - strlen(at->outcome + at->why_at)] = '\0';
		page_text(pg, label, text, at->outcome ? CELL_NORMAL : CELL_BUSY);
	}
	return to;
}

/* Returns how many attempts remain for the end of the page. */
static size_t put_last_attempts(struct view *view, const struct deletion *dl)
{
	struct page *pg = &view->page;
	size_t older;

	if (dl->n_attempts == 0) {
		page_text(pg, "TRY",
			dl->is_followed
				? "No attempt yet."
				: "Unknown: kafops wasn't running when the deletion was requested.",
			CELL_DIM);
		return 0;
	}
	older = put_attempts(view, dl, dl->n_attempts, ATTEMPTS_FIRST);
	if (older > 0)
		page_printf(pg, "", CELL_DIM, "%zu more below the partitions", older);
	else if (!dl->is_followed)
		page_text(
			pg, "", "There may be more: kafops wasn't running all the time.", CELL_DIM);
	return older;
}

/* ---- the first screen ---- */

static void put_bar(struct view *view, const struct deletion *dl)
{
	size_t done = dl->n_by_phase[PHASE_DONE];
	int room = view->page.width < 80 ? 10 : view->page.width < 100 ? 24 : BAR_COLUMNS;

	if (dl->n_replicas == 0 || deletion_state_is_end(dl->state))
		return;
	struct cell line = deletion_meter(dl, room, view->page.text);

	cell_printf(&line, view->page.text, CELL_NORMAL, "  %s of %s replica%s deleted",
		UNITS_COUNT((int64_t)done), UNITS_COUNT((int64_t)dl->n_replicas),
		dl->n_replicas == 1 ? "" : "s");
	view_line_cell(view, line);
	if (dl->bytes_left >= 0)
		view_append(view, ", %s left", UNITS_BYTES(dl->bytes_left));
}

/* The attempts follow the advice, unless long advice would push them off the first screen. */
static void put_page(struct view *view, const struct deletion *dl)
{
	struct page *pg = &view->page;
	size_t older;

	if (!view->owner) /* the list has the bar */
		put_bar(view, dl);
	put_why(view, dl);
	page_gap(pg);
	older = put_last_attempts(view, dl);
	if (pg->n_rows > FIRST_SCREEN && (int)pg->n_rows + 2 > view->height) {
		pg->n_rows = 0;
		put_last_attempts(view, dl);
		page_gap(pg);
		put_why(view, dl);
	}
	put_partitions(view, dl);
	if (older > 0) {
		page_gap(pg);
		put_attempts(view, dl, older, ATTEMPTS_SHOWN);
	}
}

/* ---- evidence ---- */

static void put_replica(struct view *view, const struct deletion_replica *re)
{
	struct arena *ar = view->page.text;
	const struct behaviour *kafka = behaviour_of(view->cl);

	page_row(&view->page, arena_printf(ar, "broker:%d", re->broker), "REPLICA",
		arena_printf(ar, "on broker %d%s%s: %s", re->broker,
			re->is_adding ? ", being added" : "",
			re->is_removing ? ", being removed" : "", deletion_replica_text(re, ar)),
		CELL_NORMAL);
	page_text(&view->page, "PHASE",
		!kafka->has_znodes && re->phase == PHASE_UNKNOWN
			? "unknown"
			: arena_printf(ar, "%s (%s)",
				  deletion_phase_name((enum deletion_phase)re->phase),
				  deletion_certainty_text(re->phase_certainty)),
		deletion_replica_style(re));
	page_text(&view->page, "STATE",
		kafka->has_znodes
			? arena_printf(ar, "%s (%s)", rsm_state_name((enum rsm_state)re->state),
				  deletion_certainty_text(re->certainty))
			: kafka->hides_zookeeper ? "unknown without ZooKeeper"
						 : "unknown in KRaft mode",
		CELL_NORMAL);
	page_text(&view->page, "SEEN", re->evidence, CELL_NORMAL);
	if (re->phase == PHASE_DONE)
		page_text(&view->page, "DISK",
			"The broker removes the files after log.segment.delete.delay.ms (1 minute "
			"by default).",
			CELL_NORMAL);
	else if (re->dir)
		page_text(&view->page, "DISK",
			arena_printf(ar, "%s in %s, as of %s",
				re->size_bytes < 0 ? "unknown size" : UNITS_BYTES(re->size_bytes),
				re->dir, UNITS_MOMENT(re->size_seen, view->now)),
			CELL_NORMAL);
	page_gap(&view->page);
}

/* ---- the page ---- */

static void title_state(struct view *view, const struct deletion *dl)
{
	view_title(view, "   %s", deletion_state_name(dl->state));
	if (has_no_topic(view, dl))
		view_title(view, ", no such topic");
	if (dl->is_ineligible)
		view_title(view, ", ineligible for deletion%s",
			dl->ineligible_certainty == CERTAINTY_CERTAIN ? "" : "?");
	if (dl->marked_at.ms)
		view_title(view, "   requested %s ago", UNITS_DUR(view->now.ms - dl->marked_at.ms));
	if (dl->ended_at.ms)
		view_title(view, ", ended %s", UNITS_MOMENT(dl->ended_at, view->now));
	view_title_highlight(view, deletion_state_style(dl), deletion_state_name(dl->state));
}

const struct deletion *deletion_by_key(const struct deletions *all, const char *key)
{
	char topic[DELETION_TOPIC_MAX];
	struct identity id;

	if (!deletion_key_parse(key, topic, &id))
		return NULL;
	for (size_t i = 0; all && i < deletions_count(all); i++)
		if (identity_hash(&deletions_at(all, i)->identity) == identity_hash(&id) &&
			str_same(deletions_at(all, i)->topic, topic))
			return deletions_at(all, i);
	return NULL;
}

/* They rarely change, so the pane next to the list leaves them to the page. */
static void put_notes(struct view *view, const struct deletion *dl)
{
	if (view->owner)
		return;
	if (dl->meantime && *dl->meantime)
		page_gap(&view->page);
	page_text(&view->page, "NOTE", dl->meantime, CELL_DIM);
	if (deletion_state_is_end(dl->state) || !behaviour_of(view->cl)->has_znodes)
		return;
	page_gap(&view->page);
	page_text(&view->page, "NOTE",
		"Don't remove the deletion marker in /admin/delete_topics. That doesn't cancel the "
		"deletion, and after the next controller election the topic comes back empty.",
		CELL_DIM);
}

static void describe(struct view *view)
{
	char topic[DELETION_TOPIC_MAX];
	const struct deletion *dl;
	const char *partition;
	struct identity which;

	view_empty(view, "kafops doesn't follow this deletion any more");
	if (!deletion_key_parse(view->arg, topic, &which))
		return;
	partition = strchr(view->arg + strlen(topic), '#');
	view_title(view, "%s%s%s", topic, partition ? " " : "", partition ? partition + 1 : "");
	dl = deletion_by_key(view->world->deletions, view->arg);
	if (!dl)
		return;
	title_state(view, dl);
	if (partition) {
		long id = strtol(partition + 1, NULL, 10);

		for (size_t i = 0; i < dl->n_replicas; i++)
			if (dl->replicas[i].partition == id)
				put_replica(view, &dl->replicas[i]);
	} else {
		put_page(view, dl);
		put_notes(view, dl);
	}
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	if (str_starts(key, "broker:"))
		return view_enter_named(view, key, to);
	to->type = &deletion_page;
	return str_starts(key, "partition:") &&
		str_printf(
			to->arg, sizeof(to->arg), "%s#%s", view->arg, key + strlen("partition:"));
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_putn(out, view->arg, strcspn(view->arg, "/"));
}

const struct view_type deletion_page = {
	.tab = "deletions",
	.where = IN_DELETION,
	.asks = ASK_DISKS | ASK_METADATA,
	.describe_on = VIEW_ANY_CHANGE,
	.describe = describe,
	.label_columns = 8,
	.enter = enter,
	.copy = copy,
};
