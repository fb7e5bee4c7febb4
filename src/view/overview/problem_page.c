/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page of one problem: what is wrong, what to do, commands to copy, and what it affects.
 * The keys of rows are "N/topic:NAME", "N/broker:ID" and "N/command:".
 */
#include <stdlib.h>
#include <string.h>

#include "core/problems/problems.h"
#include "view/list/advice.h"
#include "view/overview/overview_views.h"

enum { LABEL_COLUMNS = 6 };

/* A copy of the problem, so that the page stays when the problem is solved. */
struct last_seen {
	bool is_seen;
	wall_ms solved;
	struct problem problem; /* its texts are in view->kept */
};

/* ---- what it is ---- */

static const char *copy(struct view *view, const char *text)
{
	return text ? arena_strdup(view->kept, text) : NULL;
}

static void take(struct view *view, const struct problem *t)
{
	struct last_seen *last = view->state;
	struct problem_part *parts;

	arena_clear(view->kept);
	last->is_seen = true;
	last->solved = (wall_ms){ 0 };
	last->problem = *t;
	last->problem.key = NULL;
	last->problem.subject = copy(view, t->subject);
	last->problem.what = copy(view, t->what);
	last->problem.next = copy(view, t->next);
	last->problem.mends = copy(view, t->mends);
	last->problem.command = copy(view, t->command);
	last->problem.topic = copy(view, t->topic);
	if (t->n_parts == 0)
		return;
	last->problem.parts = parts = arena_alloc(view->kept, t->n_parts * sizeof(*parts));
	for (size_t i = 0; i < t->n_parts; i++)
		parts[i] = (struct problem_part){ t->parts[i].kind, copy(view, t->parts[i].subject),
			copy(view, t->parts[i].what), copy(view, t->parts[i].topic),
			t->parts[i].broker };
}

/* ---- rows ---- */

static void push_text(struct view *view, const char *label, const char *s, enum cell_style style)
{
	if (!s || !*s)
		return;
	page_text(&view->page, label, s, style);
	page_gap(&view->page);
}

static void push_since(struct view *view, const struct last_seen *last)
{
	const struct problem *t = &last->problem;
	dur_ms lasted = (last->solved.ms ? last->solved.ms : view->now.ms) - t->since.ms;
	struct arena *ar = view->page.text;
	const char *text = arena_printf(
		ar, "%s%s", UNITS_MOMENT(t->since, view->now), t->since_exact ? "" : " or earlier");

	if (last->solved.ms)
		push_text(view, "Solved",
			arena_printf(ar, "%s. It was:", UNITS_MOMENT(last->solved, view->now)),
			CELL_BUSY);
	if (lasted >= 1000)
		text = arena_printf(ar, "%s, for %s%s", text, t->since_exact ? "" : "at least ",
			UNITS_DUR(lasted));
	if (t->since.ms)
		push_text(view, "Since", text, CELL_NORMAL);
}

static void push_commands(struct view *view, const struct last_seen *last)
{
	const char *s = last->problem.command;

	for (size_t i = 0; *s; i++) {
		size_t n = strcspn(s, "\n");

		page_command(&view->page, arena_printf(view->page.text, "%zu/command:", i),
			arena_strndup(view->page.text, s, n), "-");
		s += n + (s[n] != '\0');
	}
	if (*last->problem.command)
		page_gap(&view->page);
}

/* "topic:" and "broker:" lead to their pages; the number makes the key of each row another one. */
static void push_open(struct view *view, size_t at, const char *label, const char *text,
	const char *topic, int32_t broker)
{
	const char *key = "";

	if (topic)
		key = arena_printf(view->page.text, "%zu/topic:%s", at, topic);
	else if (broker != BROKER_NONE)
		key = arena_printf(view->page.text, "%zu/broker:%d", at, broker);
	page_row(&view->page, key, label, text, CELL_NORMAL);
}

static void push_parts(struct view *view, const struct last_seen *last)
{
	const struct problem *t = &last->problem;

	for (size_t i = 0; i < t->n_parts; i++) {
		const struct problem_part *pa = &t->parts[i];
		const char *text = strcmp(pa->kind, problem_kind_name(t->kind))
			? arena_printf(view->page.text, "%s: %s", pa->kind, pa->subject)
			: pa->subject;

		push_open(view, i, i == 0 ? "Open" : "", text, pa->topic, pa->broker);
	}
	if (t->n > t->n_parts)
		page_row(&view->page, "", "",
			arena_printf(view->page.text, "and %s more",
				UNITS_COUNT((int64_t)(t->n - t->n_parts))),
			CELL_DIM);
}

static void describe(struct view *view)
{
	const struct problem *t =
		view->world->problems ? problems_find(view->world->problems, view->arg) : NULL;
	struct last_seen *last = view->state;

	if (t)
		take(view, t);
	else if (!last->solved.ms)
		last->solved = view->now;
	if (!last->is_seen) {
		view_title(view, "Problem");
		view_empty(view, "this problem no longer exists");
		return;
	}
	t = &last->problem;
	view_title(view, "%s%s%s%.200s", t->is_poison ? "CRITICAL   " : "",
		t->n_own > 1 ? problem_kind_names(t->kind) : problem_kind_name(t->kind),
		*t->subject ? ": " : "", t->subject);
	if (t->is_poison && !last->solved.ms)
		view_title_highlight(view, CELL_WRONG, "CRITICAL");
	push_since(view, last);
	push_text(view, "What", t->what, t->is_poison ? CELL_HEADING : CELL_NORMAL);
	push_text(view, "Effect", t->next, CELL_NORMAL);
	push_text(view, "Do", advice_text(view, t->mends, view->page.text), CELL_NORMAL);
	push_commands(view, last);
	if (t->n_parts > 0)
		push_parts(view, last);
	else if (t->topic)
		push_open(view, 0, "Open", arena_printf(view->page.text, "topic %s", t->topic),
			t->topic, BROKER_NONE);
	if (t->n_parts == 0 && t->broker != BROKER_NONE)
		push_open(view, 1, t->topic ? "" : "Open",
			arena_printf(view->page.text, "broker %d", t->broker), NULL, t->broker);
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	key += strcspn(key, "/");
	return *key && view_enter_named(view, key + 1, to);
}

/* The whole command of a row, or the name of its topic or broker. */
static void copy_row(const struct view *view, const char *key, struct strbuf *out)
{
	const struct last_seen *last = view->state;
	const char *s = last->problem.command, *colon = strchr(key, ':');

	if (!strstr(key, "/command:")) {
		strbuf_put(out, colon ? colon + 1 : key);
		return;
	}
	for (size_t at = strtoul(key, NULL, 10); at > 0 && *s; at--) {
		s += strcspn(s, "\n");
		s += *s != '\0';
	}
	strbuf_putn(out, s, strcspn(s, "\n"));
}

bool problem_page_moves_controller(const struct view *view)
{
	const struct last_seen *last = view->state;

	return !last->solved.ms && last->problem.moves_controller;
}

bool problem_page_has_command(const struct view *view)
{
	const struct last_seen *last = view->state;

	return last->is_seen && *last->problem.command;
}

const struct view_type problem_page = {
	.tab = "overview",
	.where = IN_PROBLEM,
	.state_size = sizeof(struct last_seen),
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = LABEL_COLUMNS,
	.enter = enter,
	.copy = copy_row,
};
