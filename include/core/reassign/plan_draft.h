/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A draft is a plan followed by its edits, so that an edit only appends to the file.
 *
 * The first line is "kafops-draft N", where N is the format. Every format must keep this line.
 * Each record is a line "KIND BYTES HASH" and that many bytes of JSON. A "finding" of the goal or
 * the reader comes before the "plan". An edit is a "remove" and then a "set". From format 2 on,
 * "choices" can come between edits, and the last such record counts. From format 3 on, a
 * finding can name the "run" that the plan would undo. From format 4 on, the choices can have a
 * timetable and groups to give way to. From format 5 on, "pins" and "reasons" can follow the plan,
 * an edit can begin with the "flips" of pins, and the values of the "goal" can come between edits.
 * The choices can also have what was "typed", and an unfinished "cell" can follow the edits. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_DRAFT_H
#define CORE_REASSIGN_PLAN_DRAFT_H

#include "core/reassign/plan_edit.h"

/* A draft on disk. */
struct draft_info {
	const char *path, *name;
	wall_ms changed;
	bool is_open; /* in another console */
};

struct draft_list {
	struct draft_info *v; /* newest first */
	size_t n, cap;
};

void plan_draft_put_plan(struct strbuf *out, const struct plan *plan);
void plan_draft_put_patch(struct strbuf *out, const struct plan_patch *patch);
void plan_draft_put_choices(struct strbuf *out, const struct plan_choices *choices);
void plan_draft_put_cell(struct strbuf *out, const struct typed_cell *cell);
void plan_draft_put_goal(struct strbuf *out, const char *values);
void plan_draft_put_marks(
	struct strbuf *out, const struct plan_marks *pins, const struct plan_marks *reasons);
/* `start` needs only the first line. */
bool plan_draft_has_later_format(const char *start);
/* Restores all that precedes the first damaged record. NULL: a damaged plan, or a later format. */
struct plan_editor *plan_draft_read(
	const struct strbuf *text, const struct plan_facts *fa, bool *is_whole);

#endif
