/* SPDX-License-Identifier: Apache-2.0 */
/* Prints, reads and completes what the operator types in the plan's form. Pure. */
#ifndef VIEW_PLANS_PLAN_INPUT_H
#define VIEW_PLANS_PLAN_INPUT_H

#include "core/reassign/plan_edit.h"
#include "view/list/view.h"

enum plan_input {
	INPUT_OTHER,
	INPUT_BROKERS, /* any broker */
	INPUT_TARGETS, /* brokers that are up */
	INPUT_TOPICS,
	INPUT_RATE,
	INPUT_DIRS /* "3:d1 5:d2", for the replicas of an entry */
};

/* "50 MiB" or "3 MB": exact, so that a field gives the same size again. */
const char *plan_size_text(char out[UNITS_TEXT_MAX], int64_t bytes);
/* "d1", or the whole path if the broker hasn't reported it. */
const char *plan_dir_label(
	const struct cluster *cl, int32_t broker, const char *path, struct arena *ar);
/* The same, in at most `columns`. */
const char *plan_dir_cut(const struct view *view, int32_t broker, const char *path, size_t columns,
	struct arena *ar);
/* "11:d1 5:d2", as it is typed, or "any" if the entry names no log dir. */
const char *plan_dirs_text(
	const struct cluster *cl, const struct plan_entry *entry, struct arena *ar);

/* These stage an edit. They refuse only what an entry can't hold; the check finds the rest. */
bool plan_input_replicas(
	struct plan_editor *ed, struct plan_key key, const char *text, struct err *err);
bool plan_input_dirs(
	struct plan_editor *ed, struct plan_key key, const char *text, struct err *err);
/* "3:d1, 5:/data/d2" sets the goal's excluded log dirs. */
bool plan_input_avoided_dirs(
	struct goal *goal, const struct cluster *cl, const char *text, struct err *err);
/* A rate, a time, or "none". "50M" is a rate. "50m" could be both, and is refused. */
bool plan_input_throttle(struct plan_settings *settings, const char *text, struct err *err);
/* A rate, or "none" for 0. For prompts that take no time. */
bool plan_input_rate(const char *text, int64_t *rate, struct err *err);
/* A timetable or groups to give way to, unchecked. NULL for an empty text or "none". */
const char *plan_input_pacing(const char *text);

/* Each word of `typed` finds the broker: a number begins its id, and other text is in its rack or
 * host. Commas separate alternatives, and so do blanks in a list of ids. */
bool plan_broker_matches(const struct cluster *cl, int32_t id, const char *typed);

/* The words that can replace the text from `start` on. */
struct completions {
	const char **v;
	size_t n, start;
};

/* With an entry, INPUT_DIRS offers only its brokers, each once. The result is in `ar`. */
struct completions plan_complete(const struct cluster *cl, enum plan_input input,
	const struct plan_entry *entry, const char *text, struct arena *ar);

#endif
