/* SPDX-License-Identifier: Apache-2.0 */
/* What a process does with one run. runner_states.c has the transitions. */
#ifndef APP_RUNS_RUNNER_STATES_H
#define APP_RUNS_RUNNER_STATES_H

/* In each state but the first, the process has the run's lease. */
enum hold_state {
	HOLD_NONE,
	HOLD_FOR_LAUNCH, /* until a new process gets the run */
	HOLD_READING,    /* the new process reads the cluster for the first time */
	HOLD_DRIVING,
	HOLD_LEAVING, /* the process exits, but its driver still sets a last throttle */
	HOLD_FINISHED /* the new process has nothing more to send, and writes the report */
};

enum hold_event {
	HOLD_ON_TAKEN,
	HOLD_ON_TAKEN_FOR_LAUNCH,
	HOLD_ON_ADOPTED,
	HOLD_ON_CLUSTER_READ,
	HOLD_ON_EXIT_WITH_WORK,
	HOLD_ON_SETTLED,
	HOLD_ON_ADOPTED_RUN_OVER,
	HOLD_ON_UNLOCKED
};

/* Why the process holds the run. */
enum hold_reason {
	HOLD_TO_RESUME,
	HOLD_TO_START,    /* no process has driven the run before */
	HOLD_TO_STEER,    /* a command sets a throttle, and the run stays interrupted */
	HOLD_TO_TAKE_OVER /* from a live process, so the run must go on */
};

/* What this process waits for, while another one holds the run. */
enum wait_state {
	WAIT_NONE,
	WAIT_FOR_ORDERS,   /* if the holder can't carry them out, this process takes the run */
	WAIT_FOR_RUN,      /* to resume the run, so only a takeover ends the wait */
	WAIT_FOR_SUCCESSOR /* for the orders, after this process has had the run once */
};

enum wait_event {
	WAIT_ON_ORDER_GIVEN,
	WAIT_ON_RESUME_REQUESTED,
	WAIT_ON_RUN_TAKEN,
	WAIT_ON_RUN_LOST, /* before the process's own orders were in force */
	WAIT_ON_END       /* with an effect, a refusal or a timeout */
};

/* An event that can't happen in a state leaves the state as it is. */
enum hold_state hold_after(enum hold_state state, enum hold_event event);
enum wait_state wait_after(enum wait_state state, enum wait_event event);

#endif
