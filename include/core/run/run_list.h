/* SPDX-License-Identifier: Apache-2.0 */
/* The known runs of a cluster. Only app/runs writes the list. Views and batch read it. */
#ifndef CORE_RUN_RUN_LIST_H
#define CORE_RUN_RUN_LIST_H

#include "core/run/driver.h"

/* Formats for the run's id, and for its holder. */
#define RUN_ONLY_SAVED "Run %s has saved the request, but it isn't in force yet."
#define RUN_DRIVER_STALLED "The driver, %s, is suspended or doesn't renew its lock"

struct run_entry {
	const char *id, *path;
	const char *argument;    /* names the run in a command: the id, or else the path */
	const char *report_path; /* NULL unless this process has saved it, or `is_unseen` was set */
	const struct run *run;   /* NULL: the file can't be read, and `error` says why */
	/* HELD_BY_US: by this process, or by one that it has started for the run. */
	enum run_holder { HELD_BY_NONE, HELD_BY_US, HELD_BY_OTHER } held;
	const char *holder;                 /* "process 4711 on ops1"; NULL: none */
	const struct driver_status *status; /* NULL unless this process drives or drove the run */
	const struct driver_status *posted; /* by another process that drives it; may be NULL */
	bool is_unseen;      /* this user has detached the run, and no console has shown its end */
	bool is_interrupted; /* by runner_leave_processes */
	bool is_stalled;     /* the holder is suspended, or doesn't renew its lock */
	bool is_withdrawn;   /* our last order, because the holder didn't take it; see `refusal` */
	bool is_only_saved;  /* our last order wasn't in force in time; see `refusal` */
	bool awaits_effect;  /* of our order or takeover, while another process drives the run */
	bool is_taken_over;  /* by this process, which will hand it to a new one */
	bool has_orders;     /* from this process, which the holder hasn't carried out yet */
	const char *refusal; /* why our last order isn't in force; NULL: it is, or is pending */
	const char *error;   /* why this process can't read or drive the run; NULL: it can */
};

/* The options that lead another command to the same runs. Quoted, and each after a space. */
struct run_options {
	const char *cluster, *folder;
};

struct run_list {
	struct run_entry *v; /* open runs first, then the latest that have ended */
	size_t n;
	size_t n_older;    /* runs that have ended, and aren't in `v` */
	const char *error; /* why the runs folder can't be read; NULL: it can */
	struct run_options options;
};

/* A run's name is its id without date and time. Several runs can have the same name. */
size_t run_name_length(const char *id);
/* The run is open, and a process drives it. It may be paused or stalled. */
bool run_entry_has_driver(const struct run_entry *entry);
/* Of the process that drives the run, whichever that is. May be NULL. */
const struct driver_status *run_entry_status(const struct run_entry *entry);
/* The run has named what it waits for, here or in the file of another process. */
bool run_entry_has_blocker(const struct run_entry *entry);
/* Why the process that drives the run can't do its work, or NULL. */
const char *run_entry_failure(const struct run_entry *entry);
/* What its driver says if no copy of the run grows, or NULL. */
const char *run_entry_stuck_text(const struct run_entry *entry);
/* Another process may take over, because the holder is stalled or can't act. */
bool run_entry_allows_takeover(const struct run_entry *entry);
/* The open run that moves a partition or will move it, or NULL. `list` may be NULL. */
const struct run_entry *run_list_owner(
	const struct run_list *list, const char *topic, int32_t partition);

#endif
