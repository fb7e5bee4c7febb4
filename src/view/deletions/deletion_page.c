/* SPDX-License-Identifier: Apache-2.0 */
/* The page of one deletion, and the evidence for one of its partitions. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "view/deletions/deletion_text.h"
#include "view/deletions/deletion_views.h"

enum { ATTEMPTS_SHOWN = 50, ABREAST_MAX = 16 };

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
	char ago[UNITS_TEXT_MAX], n[UNITS_TEXT_MAX], all[UNITS_TEXT_MAX];
	char *text = bl->since.ms ? arena_printf(ar, "%s for %s%s%s.", bl->lasting,
					    bl->since_exact ? "" : "at least ",
					    units_dur(ago, view->now.ms - bl->since.ms), unsure)
				  : arena_printf(ar, "%s%s.", bl->text, unsure);

	text[0] = (char)toupper((unsigned char)text[0]);
	if (bl->n_replicas > 0)
		text = arena_printf(ar, "%s %s of the %s replicas %s%s waiting for it.", text,
			units_count(n, bl->n_replicas), units_count(all, (int64_t)dl->n_replicas),
			bl->n_replicas == 1 ? "is" : "are", is_fact && !is_certain ? doubt : "");
	page_text(&view->page, label, text, CELL_WRONG);
}

static void put_why(struct view *view, const struct deletion *dl)
{
	struct page *pg = &view->page;
	char left[UNITS_TEXT_MAX];

	for (size_t i = 0; i < dl->n_blockers; i++)
		put_blocker(view, dl, &dl->blockers[i], i == 0 ? "WHY" : "");
	page_text(pg, "WHY", dl->end_reason, CELL_NORMAL);
	page_text(pg, "NEXT", dl->next, CELL_NORMAL);
	if (dl->space_free_at.ms > view->now.ms)
		page_text(pg, "NEXT",
			arena_printf(pg->text, "The disk space is free in %s.",
				units_dur(left, dl->space_free_at.ms - view->now.ms)),
			CELL_NORMAL);
	page_text(pg, "DO", deletion_act_text(view->cl, dl, pg->text), CELL_NORMAL);
	page_text(pg, "NOTE", dl->meantime, CELL_DIM);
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

/* The replicas from `i` on that are of one partition, abreast; *style is that of the worst. */
static size_t put_abreast(struct view *view, const struct deletion *dl, size_t i,
	const size_t widths[ABREAST_MAX], struct strbuf *sb, enum cell_style *style)
{
	size_t place = 0, first = i;

	*style = CELL_DIM;
	for (; i < dl->n_replicas && dl->replicas[i].partition == dl->replicas[first].partition;
		i++, place++) {
		const struct deletion_replica *re = &dl->replicas[i];
		const char *text = arena_printf(view->page.text, "%d: %s", re->broker,
			deletion_replica_text(re, view->page.text));
		enum cell_style mine = deletion_replica_style(re);

		if (str_ends(text, "?"))
			view_legend(
				view, "? not certain; press Enter on a partition for the evidence");
		strbuf_put(sb, text);
		for (size_t pad = utf8_columns(text);
			place < ABREAST_MAX && pad < widths[place] + 2; pad++)
			strbuf_putc(sb, ' ');
		if (mine == CELL_WRONG || (mine == CELL_BUSY && *style != CELL_WRONG) ||
			(mine == CELL_NORMAL && *style == CELL_DIM))
			*style = mine;
	}
	return i;
}

static void put_partitions(struct view *view, const struct deletion *dl)
{
	size_t widths[ABREAST_MAX] = { 0 };
	struct arena *ar = view->page.text;

	if (dl->n_replicas == 0 && dl->czxid == 0 && !dl->is_unmarked &&
		deletion_state_is_end(dl->state))
		return; /* there was no such topic */
	page_gap(&view->page);
	if (dl->n_replicas == 0)
		page_text(&view->page, "PART",
			"Unknown: kafops has not seen this topic's partitions in ZooKeeper.",
			CELL_DIM);
	else
		page_text(&view->page, "    PART", "BROKER: REPLICA STATE", CELL_NORMAL);
	measure(view, dl, widths);
	for (size_t i = 0; i < dl->n_replicas;) {
		enum cell_style style;
		struct strbuf sb;
		size_t next, n;

		strbuf_init(&sb);
		next = put_abreast(view, dl, i, widths, &sb, &style);
		n = sb.len;
		while (n > 0 && sb.s[n - 1] == ' ')
			n--;
		page_row(&view->page, arena_printf(ar, "partition:%d", dl->replicas[i].partition),
			arena_printf(ar, "%8d", dl->replicas[i].partition),
			arena_strndup(ar, sb.s, n), style);
		strbuf_fini(&sb);
		i = next;
	}
}

/* ---- attempts ---- */

static void put_attempts(struct view *view, const struct deletion *dl)
{
	struct arena *ar = view->page.text;
	size_t widest = 0;

	for (size_t i = 0; i < dl->n_attempts; i++)
		widest = utf8_columns(dl->attempts[i].trigger) > widest
			? utf8_columns(dl->attempts[i].trigger)
			: widest;
	page_gap(&view->page);
	if (dl->n_attempts == 0) {
		page_text(&view->page, "ATTEMPTS",
			dl->is_followed
				? "0"
				: "unknown: kafops wasn't running when the deletion was requested",
			CELL_DIM);
		return;
	}
	page_row(&view->page, "attempts", "ATTEMPTS",
		arena_printf(ar, "%zu%s", dl->n_attempts,
			dl->is_followed ? "" : " known; kafops wasn't running all the time"),
		CELL_NORMAL);
	for (size_t i = dl->n_attempts; i-- > 0 && dl->n_attempts - i <= ATTEMPTS_SHOWN;) {
		const struct deletion_attempt *at = &dl->attempts[i];
		char when[UNITS_TEXT_MAX];

		page_row(&view->page, arena_printf(ar, "attempt:%zu", i), "",
			arena_printf(ar, "%-10s  %-*s  %s",
				units_moment(when, at->began, view->now), (int)widest, at->trigger,
				at->outcome ? at->outcome : "in progress"),
			at->outcome ? CELL_NORMAL : CELL_BUSY);
	}
}

/* ---- evidence ---- */

static void put_replica(struct view *view, const struct deletion_replica *re)
{
	struct arena *ar = view->page.text;
	char size[UNITS_TEXT_MAX], when[UNITS_TEXT_MAX];

	page_row(&view->page, arena_printf(ar, "broker:%d", re->broker), "REPLICA",
		arena_printf(ar, "on broker %d%s%s", re->broker,
			re->is_adding ? ", being added" : "",
			re->is_removing ? ", being removed" : ""),
		CELL_NORMAL);
	page_text(&view->page, "PHASE",
		arena_printf(ar, "%s (%s)", deletion_phase_name((enum deletion_phase)re->phase),
			deletion_certainty_text(re->phase_certainty)),
		deletion_replica_style(re));
	page_text(&view->page, "STATE",
		arena_printf(ar, "%s (%s)", rsm_state_name((enum rsm_state)re->state),
			deletion_certainty_text(re->certainty)),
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
				re->size_bytes < 0 ? "unknown size"
						   : units_bytes(size, re->size_bytes),
				re->dir, units_moment(when, re->size_seen, view->now)),
			CELL_NORMAL);
	page_gap(&view->page);
}

/* ---- the page ---- */

static void title_progress(struct view *view, const struct deletion *dl, bool has_attempts)
{
	char text[UNITS_TEXT_MAX];

	view_title(view, "   %s", deletion_state_name(dl->state));
	if (dl->marked_at.ms)
		view_title(view, "   requested %s ago",
			units_dur(text, view->now.ms - dl->marked_at.ms));
	if (dl->ended_at.ms)
		view_title(view, ", ended %s", units_moment(text, dl->ended_at, view->now));
	else if (dl->tries > 0 && has_attempts)
		view_title(view, ", %s%s attempt%s", dl->is_followed ? "" : "at least ",
			units_count(text, dl->tries), dl->tries == 1 ? "" : "s");
	if (!deletion_state_is_end(dl->state) && dl->bytes_left >= 0)
		view_title(view, ", %s left", units_bytes(text, dl->bytes_left));
	view_title_style(view, deletion_state_style(dl));
}

static const struct deletion *find(const struct deletions *all, const char *topic, int64_t czxid)
{
	for (size_t i = 0; all && i < deletions_count(all); i++)
		if (deletions_at(all, i)->czxid == czxid &&
			str_same(deletions_at(all, i)->topic, topic))
			return deletions_at(all, i);
	return NULL;
}

static void describe(struct view *view)
{
	char topic[DELETION_TOPIC_MAX];
	const struct deletion *dl;
	const char *partition;
	int64_t czxid;

	view_empty(view, "kafops doesn't follow this deletion any more");
	if (!deletion_key_parse(view->arg, topic, &czxid))
		return;
	partition = strchr(view->arg + strlen(topic), '#');
	view_title(view, "%s%s%s", topic, partition ? " " : "", partition ? partition + 1 : "");
	dl = find(view->deletions, topic, czxid);
	if (!dl)
		return;
	title_progress(view, dl, !partition);
	if (partition) {
		long id = strtol(partition + 1, NULL, 10);

		for (size_t i = 0; i < dl->n_replicas; i++)
			if (dl->replicas[i].partition == id)
				put_replica(view, &dl->replicas[i]);
	} else {
		put_why(view, dl);
		put_partitions(view, dl);
		put_attempts(view, dl);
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
