/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Edits a checked plan, with undo and redo. Every edit is a patch, and applying a patch gives the
 * patch that undoes it. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_EDIT_H
#define CORE_REASSIGN_PLAN_EDIT_H

#include "base/err.h"
#include "base/str.h"
#include "core/reassign/plan_check.h"
#include "core/reassign/plan_goal.h"
#include "core/reassign/plan_marks.h"

struct plan_key {
	const char *topic;
	int32_t partition;
};

struct plan_keys {
	struct plan_key *v;
	size_t n;
};

struct plan_entries {
	struct plan_entry *v;
	size_t n, cap;
};

/* Names each partition once, and borrows what its entries point to. */
struct plan_patch {
	struct plan_entries set, remove;
	struct plan_marks flips; /* these rows get a pin, or lose it */
};

/* What the operator has chosen for the plan's run. See struct plan_settings. */
struct plan_choices {
	bool has_throttle; /* even if it is "none" */
	int64_t throttle;
	dur_ms within;
	int64_t dir_throttle; /* 0: not set separately */
	const char *accept, *timetable, *give_way;
	const char *typed; /* the fields of these, one in each line, while one is invalid */
};

/* A row's replicas or log dirs, while they are being typed. */
struct typed_cell {
	struct plan_key row;
	bool is_dirs;
	const char *text; /* NULL: none */
};

struct plan_editor {
	struct plan *plan;
	struct plan_check *check;
	const struct cluster *cl;
	struct plan_patch staged;
	struct arena *ar;          /* for the staged entries */
	struct plan_patch preview; /* undoes the preview */
	struct plan_patch *steps;  /* the first `n_done` undo, the others redo */
	size_t n_done, n_steps, cap_steps;
	struct plan_key last; /* a partition of the last step that was done, undone or redone */
	struct strbuf draft;  /* the caller appends this to the draft's file, and clears it */
	struct plan_choices choices;
	struct typed_cell unfinished; /* in the draft that the plan was read from */

	/* The form's values, as JSON. Only with them can the goal be planned again, so only then
	 * does an edit pin its row. May be NULL. */
	const char *goal_values;
	struct plan_marks pins, reasons;
};

/* Sets `from` to the present replicas where a file had none. Call it before the check. */
void plan_add_origins(struct plan *plan, const struct cluster *cl);

/* Takes the plan, and borrows the facts. */
struct plan_editor *plan_editor_new(struct plan *plan, const struct plan_facts *fa);
void plan_editor_free(struct plan_editor **pp);
/* Copies the choices, also into the draft. Undo doesn't change them. */
void plan_edit_choose(struct plan_editor *ed, struct plan_choices choices);

/* Copies the values, also into the draft. */
void plan_edit_keep_goal(struct plan_editor *ed, const char *values);
/* Before any edit: takes both lists, whose topics are in the plan's arena. */
void plan_edit_take_marks(
	struct plan_editor *ed, struct plan_marks pins, struct plan_marks reasons);
bool plan_edit_is_pinned(const struct plan_editor *ed, struct plan_key key);
/* A new plan with an entry for each pinned partition that still exists, also if it stays. */
struct plan *plan_edit_pinned(const struct plan_editor *ed);

/* The partition's entry, else its present assignment in `ar`. False if it has neither. */
bool plan_edit_entry(const struct plan_editor *ed, struct plan_key key, struct arena *ar,
	struct plan_entry *out);

/* The first error of the reader or the goal that still counts, or NULL. A file can't hold it. */
const struct plan_finding *plan_edit_source_error(const struct plan_editor *ed);

/*
 * A new plan for adding the goal `next`. It has the present entries, and those warnings and notes
 * of the earlier goals that still count.
 */
struct plan *plan_edit_snapshot(const struct plan_editor *ed, const struct goal *next);

/* These stage an edit. An entry that would leave its partition as it is now is removed. */
void plan_edit_set(struct plan_editor *ed, const struct plan_entry *entry);
void plan_edit_remove(struct plan_editor *ed, struct plan_key key);
/* A broker that stays keeps its log dir. */
void plan_edit_replicas(
	struct plan_editor *ed, struct plan_key key, const int32_t *ids, uint16_t n);
void plan_edit_replace(struct plan_editor *ed, struct plan_key key, const struct ids *brokers,
	const struct ids *replacements);
void plan_edit_copy(struct plan_editor *ed, struct plan_key key, struct plan_key source);
/* Skips an entry with an error of the reader or the goal, because an edit would clear that. */
void plan_edit_any_dirs(struct plan_editor *ed, struct plan_key key);
/* Makes the present replicas the `from` of an outdated entry. */
void plan_edit_accept(struct plan_editor *ed, struct plan_key key);
void plan_edit_pin(struct plan_editor *ed, struct plan_key key, bool is_pinned);

/* Applies the staged edits until plan_edit_cancel, which must come before any other edit. */
void plan_edit_preview(struct plan_editor *ed);
void plan_edit_cancel(struct plan_editor *ed);
/* These return the number of partitions that changed. All staged edits are one step. */
size_t plan_edit_commit(struct plan_editor *ed);
size_t plan_edit_commit_as_staged(struct plan_editor *ed); /* adds no pin */
size_t plan_edit_undo(struct plan_editor *ed);
size_t plan_edit_redo(struct plan_editor *ed);

#endif
