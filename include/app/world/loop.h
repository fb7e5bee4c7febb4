/* SPDX-License-Identifier: Apache-2.0 */
/* The only loop: a turn sleeps, reads keys, drains the session and updates the world. */
#ifndef APP_WORLD_LOOP_H
#define APP_WORLD_LOOP_H

#include "app/world/world.h"

/* Only `world` must be set. */
struct loop {
	struct world *world;
	void *ctx;
	/* Reads the keys from `input_fd` before each slice of events. False ends the turn. */
	bool (*read_keys)(void *ctx);
	int input_fd;  /* -1: none at present */
	int output_fd; /* with read_keys: room in it ends the sleep; -1: none at present */
	/* The time until the next update may come, so that a burst of events costs few updates. */
	dur_ms (*hold)(void *ctx);
	/* Ends a turn. `ch` has the changes of the update, and is NULL if the update was held. */
	void (*show)(void *ctx, const struct changes *ch);
	unsigned n_outputs; /* 1: watches standard output for its reader; 2: standard error too */

	int signal; /* that asks for the end; 0: none. It stops the runs */
	bool has_lost_reader;
	bool has_more; /* events are left in the queue */
};

/* Sleeps until something is due, at most `wait` (-1: no limit). False if a signal has come, or
 * read_keys ends the loop. Without read_keys, the turn is completed, and more turns may follow. */
bool loop_turn(struct loop *loop, dur_ms wait);
/* Before an exit: stops the runs, and waits briefly for those that set a last throttle. */
void loop_leave_runs(struct world *world);

/* The real clocks, also in a replay or without a session. */
mono_ms loop_real_mono(void);
wall_ms loop_real_now(void);

#endif
