/* SPDX-License-Identifier: Apache-2.0 */
/* What runs_keys.c calls. These files call only runs.c. */
#ifndef UI_RUNS_RUNS_PARTS_H
#define UI_RUNS_RUNS_PARTS_H

#include "ui/runs/runs.h"

/* runs_cancel.c */
const char *runs_cancel_obstacle(const struct console *co, bool wants_all);
void runs_offer_cancel(struct console *co, bool wants_all);
void runs_ask_cancel(struct console *co);

/* runs_steer.c */
void runs_steer(struct console *co, enum run_verb verb);
/* Proposes the present rate plus so many quarters of it. 0: proposes nothing. */
void runs_ask_throttle(struct console *co, int quarters);
void runs_steer_pacing(struct console *co, enum run_verb verb);

#endif
