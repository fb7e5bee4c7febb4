/* SPDX-License-Identifier: Apache-2.0 */
/* The words for one cause, and the order of the steps for several. */
#ifndef VIEW_OVERVIEW_CAUSE_TEXTS_H
#define VIEW_OVERVIEW_CAUSE_TEXTS_H

#include "core/health/causes.h"
#include "view/list/view.h"

struct cause_writer {
	const struct view *view;
	const struct cluster *cl;
	struct arena *ar;
	size_t columns; /* of an indented row */
	bool is_limited;
};

/* What a cause adds to the list of steps, in the order of that list. */
enum step_kind {
	STEP_UNLISTED, /* the order doesn't matter, so the cause keeps its step */
	STEP_OF_CONTROLLER,
	STEP_START, /* one step has all these brokers */
	STEP_REPAIR,
	STEP_CATCH_UP, /* one step too */
	STEP_RESTART,  /* of a broker with a failed log dir; the list adds the restart itself */
	STEP_STOPS_BROKER,
	STEP_KINDS
};

/* The title is `subject`, `state` and `rest`. What doesn't apply is NULL. */
struct cause_text {
	const char *subject, *state, *rest;
	const char *detail, *step;
	const struct view_type *opens;
	const char *arg;
	const char *commands[2]; /* only for batch */
	bool is_critical;

	/* Among several faults, these replace `step`. */
	enum step_kind kind;
	const char *listed;    /* the step in the list; NULL: `step`, or the step of its kind */
	const char *otherwise; /* stays with the cause */
};

/* cause_texts.c */
struct cause_text cause_text_of(const struct cause_writer *wr, const struct health_cause *cause);
/* "6 offline". NULL: the cause hurts no partition. */
const char *cause_worst_hurt(const struct cause_writer *wr, const struct health_cause *cause);
enum { CAUSE_EFFECTS_MAX = HURT_KINDS + 4 };
/* Each is a row about what the cause hurts or blocks. Returns their number. */
size_t cause_effects_of(const struct cause_writer *wr, const struct health_cause *cause,
	const char *effects[CAUSE_EFFECTS_MAX]);

/* cause_steps.c. No step makes an outage larger than another order would. */
struct cause_steps {
	const char **v;
	size_t n; /* 0: there is at most one fault, which has its own step */
};
struct cause_steps cause_steps_of(const struct cause_writer *wr, const struct health_causes *causes,
	const struct cause_text *texts);

#endif
