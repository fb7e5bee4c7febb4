/* SPDX-License-Identifier: Apache-2.0 */
/* The pages of what is left to do: the duties, and the steps after the loss of a broker. */
#ifndef VIEW_DUTIES_DUTY_VIEWS_H
#define VIEW_DUTIES_DUTY_VIEWS_H

#include "core/duties/duties.h"
#include "view/list/view.h"

/* The duty whose key is the argument comes first. A row has its duty's key. */
extern const struct view_type duty_page;
/* Its argument is the broker's id. A row has its step's name as its key. */
extern const struct view_type lost_broker_page;

/* In the order in which they are done. */
enum lost_step_kind {
	LOST_INTERNAL, /* first, because the groups are unknown without their offsets */
	LOST_STOP_READERS,
	LOST_ELECT,
	LOST_RECREATE,
	LOST_RESET,
	LOST_FACTORS,
	LOST_REPLACE,
	LOST_RETIRE,
	LOST_STEPS
};

enum lost_state { LOST_NOT_NEEDED, LOST_DONE, LOST_OPEN, LOST_RUNNING, LOST_WAITING, LOST_UNKNOWN };

struct lost_step {
	enum lost_step_kind kind;
	enum lost_state state;
	const char *name;  /* NULL: the step isn't shown */
	const char *text;  /* may be hostile */
	const char *help;  /* advice, while it is the next step; may be NULL */
	const char *topic; /* of LOST_INTERNAL */
	const char *duty;  /* the key of the duty that it settles next; may be NULL */
	/* What Enter opens instead of a change; may be NULL. */
	const struct view_type *opens;
	const char *arg;
};

struct lost_steps {
	struct lost_step v[LOST_STEPS];
	const char *advice;  /* the ways that lose less than a rescue, as from rescue_advice */
	const char *warning; /* about readers without a commit; may be NULL, and hostile */
};

/* `ar` owns all texts. */
struct lost_steps lost_steps_of(
	const struct world_facts *world, int32_t broker, wall_ms now, struct arena *ar);
/* The step that rescues this partition. LOST_STEPS: it is offline for another reason. */
enum lost_step_kind lost_step_of_partition(const struct cluster *cl, int32_t broker,
	const struct topic *tp, const struct partition *pt);

/* Of an open lost_broker_page, until its next update. NULL: no step has this key. */
const struct lost_step *lost_page_step(const struct view *view, const char *key);
/* The key of the next step, once after each change of it. Else NULL. */
const char *lost_page_take_next(struct view *view);

#endif
