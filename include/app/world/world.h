/* SPDX-License-Identifier: Apache-2.0 */
/* Owns all that is derived from a session's cluster, for console and batch. The loop updates it. */
#ifndef APP_WORLD_WORLD_H
#define APP_WORLD_WORLD_H

#include "app/clusters/watchers.h"
#include "app/runs/runner.h"
#include "core/world/world_facts.h"

/* A part that isn't open costs nothing. */
enum {
	WORLD_PROBLEMS = 1 << 0,
	WORLD_DELETIONS = 1 << 1,
	WORLD_MOVES = 1 << 2,
	WORLD_GATE = 1 << 3,
	WORLD_RUNS = 1 << 4,      /* opens the gate too */
	WORLD_EVENTS = 1 << 5,    /* the timeline */
	WORLD_DUTIES = 1 << 6,    /* opens the gate too */
	WORLD_THROTTLES = 1 << 7, /* their ages; WORLD_PROBLEMS has them too */
	WORLD_CLOCK = 1 << 8,     /* only in `changed`: a replay has reached another second */
	WORLD_CLUSTERS = 1 << 9   /* only in `changed`: a row of the list of clusters */
};

struct world {
	struct world_facts facts;
	struct session *ss;
	unsigned parts;
	struct problems *problems;
	struct deletions *deletions;
	struct moves *moves;
	struct runner *runner;
	struct recorder *recorder;
	struct duty_keeper *duty_keeper;
	struct throttle_keeper *throttle_keeper;
	struct watchers *watchers; /* borrowed; only in the list of clusters */
	struct operate op;

	unsigned changed;          /* WORLD_*, since world_clear_changes */
	enum gate_verdict verdict; /* of the last update */
	bool has_begun;            /* the parts have read the whole cluster once */
};

/* Borrows `opt` and `ss`. The parts are empty until the first update. Don't move `world`. */
void world_open(struct world *world, const struct options *opt, struct session *ss, unsigned parts);
/* Makes it the world of the list of clusters. */
void world_add_watchers(struct world *world, struct watchers *watchers);
/* Also accepts a world that is cleared or closed. */
void world_close(struct world *world);
/* Forgets problems, deletions, moves and events, after a replay has gone back in time. */
void world_restart(struct world *world);

/* Lets the runs and the watchers take their next step. */
void world_drive(struct world *world);
/* Turns transitions into events. Unlike world_update, it can't wait for the end of a burst. */
void world_record(struct world *world);
/* Updates the other parts with the session's changes and time. */
void world_update(struct world *world);
/* Clears `changed` and the session's changes, after all readers have seen them. */
void world_clear_changes(struct world *world);
/* The real time until world_update is due; -1: never. */
dur_ms world_wait(const struct world *world);

#endif
