/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the plan view, which outlives its screens, and the pages that show it. Pure. */
#ifndef VIEW_PLANS_PLAN_FORM_H
#define VIEW_PLANS_PLAN_FORM_H

#include "core/goals/goal.h"
#include "core/reassign/plan_draft.h"
#include "core/reassign/plan_harms.h"
#include "core/run/run_list.h"
#include "view/list/view.h"
#include "view/plans/goal_form.h"
#include "view/plans/plan_input.h"
#include "view/plans/plan_matrix.h"
#include "view/plans/plan_progress.h"
#include "view/plans/start_form.h"

enum { PLAN_NAME_MAX = 40 };
enum { LARGE_PLAN = 2500 }; /* partitions; a pass over more would delay a key */

/* The bytes that each entry copied when the plan was opened. */
struct copy_sizes {
	struct copy_size {
		struct plan_key row; /* borrows its topic from the plan */
		int64_t bytes;
	} * v; /* in the order of the plan */
	size_t n;
	bool has_unknown;
};

struct plan_form {
	struct plan_facts fa;
	struct plan_settings options; /* that every plan starts with */
	const char *refusal;          /* why kafops can't run a plan itself; NULL: it can */

	struct goal_form goal;
	struct start_form start;
	bool is_measuring; /* a goal waits for its sample of the traffic */
	struct draft_list drafts;
	struct err drafts_error;

	struct plan_editor *ed;   /* NULL: there is no plan */
	char name[PLAN_NAME_MAX]; /* safe in a file name */
	char path[VIEW_ARG_MAX];  /* of the file that it was loaded from or saved to; may be "" */
	struct strset topics;     /* the scope that it was made with */
	struct err draft_error;   /* why the draft lacks the last edits */
	struct plan_progress progress; /* at the last whole check */
	char *timetable, *give_way;    /* own these texts of fa.settings */
	struct harms confirmed;        /* by the boxes of the page Start */
	size_t n_confirmed[HARMS];     /* the partitions that each box showed then */
	struct strbuf accepted;        /* a pattern of the confirmed outages, for draft and run */
	struct need_list offsets;      /* that count the losses, as of `offsets_version` */
	uint64_t offsets_version;
	bool is_saved;
	bool has_chosen_throttle; /* else the proposed throttle applies */

	struct map *selected; /* a set of row keys */
	bool shows_all, is_typing;
	const struct view_type
		*layout; /* plan_list or plan_matrix; NULL until the operator chooses */
	struct matrix_cursor cursor;
	struct broker_choice choice;
	uint64_t version, rows_gen; /* rise with every change, and when rows must be listed again */
	uint64_t check_version;     /* like `version`, but without the changes of settings */
	struct copy_sizes opened;   /* orders the rows, so that edits and growth move none */
	bool is_stale;              /* the cluster has changed since the last whole check */
	uint64_t checked_state;     /* a digest of the cluster, without its sizes and configs */
	bool is_checking;
	mono_ms next_check, next_routine_check, last_key;
};

void plan_form_init(
	struct plan_form *form, const struct cluster *cl, const struct plan_settings *settings);
void plan_form_fini(struct plan_form *form);
/* Takes the editor, in place of the earlier plan. */
void plan_form_take(struct plan_form *form, struct plan_editor *ed, const char *name);
/* Forgets the throttle and what varies it. `dir_throttle` may be 0. */
void plan_form_reset_throttles(struct plan_form *form, int64_t dir_throttle);
/* The rate also applies between log dirs, unless the options have a rate for that. */
bool plan_form_set_throttle(struct plan_form *form, const char *text, struct err *err);
/* Sets the timetable, or else the groups to give way to. NULL: none. */
bool plan_form_set_pacing(
	struct plan_form *form, bool is_timetable, const char *text, struct err *err);
/*
 * Checks or clears the box of a harm. An outage stays confirmed for its topics, also in the draft.
 * The other consents end with an edit, or when more partitions have that harm.
 */
void plan_form_confirm(struct plan_form *form, enum harm harm, bool is_confirmed);
/* The --accept of the plan's run. NULL: none. */
const char *plan_form_accepted(const struct plan_form *form);
/* Call this after a step that changed `n` partitions. */
void plan_form_edited(struct plan_form *form, size_t n);
/* Follows the cluster. Checks a plan that is shown in slices, and returns true if more are due.
 * On a large cluster, it does so only between bursts of keys. */
bool plan_form_update(struct plan_form *form, const struct changes *ch, bool is_shown, mono_ms now);
/* Checks the whole plan now, if the cluster has changed. */
void plan_form_check(struct plan_form *form);
/* The same for a small plan. A large plan is checked in the next pause between keys. */
void plan_form_check_soon(struct plan_form *form);
/* What the row copied when the plan was opened; 0 if unknown. `at` is where its entry may be. */
int64_t plan_form_opening_bytes(const struct plan_form *form, struct plan_key row, size_t at);
/* The plan is running or done, and has no errors but its own moves. */
bool plan_form_has_started(const struct plan_form *form);

/* A row's key is "topic-partition". plan_key_parse gives a NULL topic for any other text. */
const char *plan_key_text(struct plan_key key, struct arena *ar);
struct plan_key plan_key_parse(const char *text, struct arena *ar);

/* Writes the four steps as the title. */
void plan_put_steps(struct view *view, int step);
/* Writes the title, and from step 2 on the plan's name and totals.
 * Returns true if the plan has errors. */
bool plan_describe_step(struct view *view, int step);
enum cell_style plan_severity_style(enum severity severity);
struct form_field open_run_button(const struct view *view, const struct run_entry *entry);

extern const struct view_type plan_matrix, plan_bars, start_bars, commands_page;

/* What the open plan needs, whichever view is shown. */
void plan_form_add_needs(
	const struct plan_form *form, const struct cluster *cl, struct need_list *needs);
/* The view_type.needs of the pages that show its check. */
void plan_check_needs(const struct view *view, struct row_span shown, struct need_list *needs);

#endif
