/* SPDX-License-Identifier: Apache-2.0 */
/* The transitions of a process that holds a run, or waits for its holder. */
#include "runner_states.h"

#define IN(state) (1U << (state))
#define IN_ANY (~0U)

struct transition_rule {
	unsigned from; /* a bit for each state */
	int to;
};

/* clang-format off */
static const struct transition_rule hold_rules[] = {
	/* event                       from                                 to */
	[HOLD_ON_TAKEN]            = { IN(HOLD_NONE),                       HOLD_DRIVING },
	[HOLD_ON_TAKEN_FOR_LAUNCH] = { IN(HOLD_NONE),                       HOLD_FOR_LAUNCH },
	[HOLD_ON_ADOPTED]          = { IN(HOLD_DRIVING),                    HOLD_READING },
	[HOLD_ON_CLUSTER_READ]     = { IN(HOLD_READING),                    HOLD_DRIVING },
	[HOLD_ON_EXIT_WITH_WORK]   = { IN(HOLD_DRIVING),                    HOLD_LEAVING },
	[HOLD_ON_SETTLED]          = { IN(HOLD_LEAVING),                    HOLD_DRIVING },
	[HOLD_ON_ADOPTED_RUN_OVER] = { IN(HOLD_DRIVING) | IN(HOLD_LEAVING), HOLD_FINISHED },
	[HOLD_ON_UNLOCKED]         = { IN_ANY,                              HOLD_NONE },
};

/* A process takes a run only once for each order, also if the next holder fails in the same way. */
static const struct transition_rule wait_rules[] = {
	[WAIT_ON_ORDER_GIVEN]      = { IN_ANY,                                 WAIT_FOR_ORDERS },
	[WAIT_ON_RESUME_REQUESTED] = { IN_ANY,                                 WAIT_FOR_RUN },
	[WAIT_ON_RUN_TAKEN]        = { IN(WAIT_FOR_ORDERS) | IN(WAIT_FOR_RUN), WAIT_FOR_SUCCESSOR },
	[WAIT_ON_RUN_LOST]         = { IN_ANY,                                 WAIT_FOR_SUCCESSOR },
	[WAIT_ON_END]              = { IN_ANY,                                 WAIT_NONE },
};
/* clang-format on */

static int follow(struct transition_rule rule, int state)
{
	return rule.from & IN(state) ? rule.to : state;
}

enum hold_state hold_after(enum hold_state state, enum hold_event event)
{
	return (enum hold_state)follow(hold_rules[event], (int)state);
}

enum wait_state wait_after(enum wait_state state, enum wait_event event)
{
	return (enum wait_state)follow(wait_rules[event], (int)state);
}
