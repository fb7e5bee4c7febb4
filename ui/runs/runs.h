/* SPDX-License-Identifier: Apache-2.0 */
/* The console's runs: starts them, reports on them, and takes the keys that steer. */
#ifndef UI_RUNS_RUNS_H
#define UI_RUNS_RUNS_H

#include "ui/console/console.h"

void runs_init(struct console *co);
void runs_fini(struct console *co);
/* Call with each turn, also without a frame. */
void runs_follow(struct console *co);
/* Call before each frame, after planner_update. */
void runs_update(struct console *co);
/* Returns false if the action isn't about runs or moves. */
bool runs_act(struct console *co, enum action a);
bool runs_key_works(const struct console *co, enum action a);
/* A run is paused, waiting or unfinished. */
bool runs_need_attention(const struct console *co);

/* Opens the page of a run. */
void runs_open(struct console *co, const char *id);
/* Opens the run that carries out the open plan. Returns false if there is none. */
bool runs_follow_plan(struct console *co);
/* Why kafops can't run a plan itself, or NULL. */
const char *runs_refusal(const struct console *co);
/* Opens step 4 for the open plan. */
void runs_offer_start(struct console *co);

/* Quits, after a question if this console drives a run. */
void runs_quit(struct console *co);
/* After the screen has closed: prints how to resume. */
void runs_report_unfinished(const struct console *co);

#endif
