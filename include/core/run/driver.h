/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The state machine of a run: facts and time in, commands out. Pure.
 *
 * The driver compares the run with the cluster and requests the difference. So resuming a run is
 * no special case. Its owner repeats:
 *
 *   cm = driver_step(), save the run if run->gen has risen, send cm through a gate, driver_sent(cm)
 */
#ifndef CORE_RUN_DRIVER_H
#define CORE_RUN_DRIVER_H

#include "core/change/command.h"
#include "core/needs/need.h"
#include "core/run/run.h"

struct run_facts {
	const struct cluster *cl;
	const struct traffic *traffic;   /* the groups to give way to; may be NULL */
	const struct run *const *others; /* the other open runs of the cluster */
	size_t n_others;
	wall_ms now;
	mono_ms mono;
	bool reuses_old_copies;  /* --reuse-old-copies of this process */
	bool is_in_form;         /* findings name the form's fields */
	wall_ms throttled_until; /* the last request of a throttled run that has ended; 0: none */
};

enum driver_phase {
	DRIVER_MOVING,
	DRIVER_VERIFYING,
	/* From here on, the driver has nothing more to do. */
	DRIVER_SUBMITTED, /* with no_wait */
	DRIVER_LEFT_OPEN, /* a broker is down and still has our throttle */
	DRIVER_ENDED      /* finished, cancelled or stopped, and the throttles are restored */
};

struct driver_status {
	enum driver_phase phase;
	const char *blocker; /* why nothing more is sent, and what helps; NULL: no gate is closed */
	bool is_settled;     /* nothing is due, and the throttles are as the run wants them */
	bool lacks_throttle; /* a live broker refuses a throttle of the run, or is unreachable */
	bool has_full_dir;   /* the run has paused; ORDER_CANCEL_FULL helps */
	bool has_closed_gate;    /* ORDER_CONTINUE accepts what the blocker names */
	bool is_giving_way;      /* that gate is a consumer group */
	wall_ms rises_at;        /* of a throttle that has given way, if no group blocks the run */
	const char *wait_reason; /* why fewer partitions move than `parallel` allows; may be NULL */
	bool is_measuring;       /* that reason is the wait for the producers' rates */
	bool is_reading;         /* the process has just started, and takes no order yet */
	bool lacks_access;       /* a missing right or connection causes `lacks_throttle` */
	bool cannot_act;         /* the process can't act, so another one may take over */
	bool has_failed;         /* that has lasted, or it can't save the run; `blocker` says why */
	const char *stuck;       /* says that no copy grows; NULL: they grow, or needn't */
	bool is_long_stuck;      /* that has lasted, so the run needs a person */
	size_t n_unlisted;       /* after driver_leave: moving partitions that may lack an entry */
};

/* Borrows the run, which is new or was read from its file. */
struct driver *driver_new(struct run *run);
void driver_free(struct driver **pp);
/* The next command, which the caller owns, or NULL. Call it with new facts, and once a second. */
struct command *driver_step(struct driver *dr, const struct run_facts *fa);
/* Call it while `cm` is in flight. True: the status now names a broker that doesn't answer. */
bool driver_await(struct driver *dr, const struct run_facts *fa, const struct command *cm);
/* Takes the outcomes. Items that are still pending weren't sent, and `refusal` says why. */
void driver_sent(struct driver *dr, const struct run_facts *fa, const struct command *cm,
	uint64_t journal_id, const char *refusal);
bool driver_order(struct driver *dr, const struct run_facts *fa, const struct run_order *order,
	struct err *err);
/* Before the first step: `holder` is still alive, so its last request may yet arrive. */
void driver_take_over(struct driver *dr, const struct run_facts *fa, const char *holder,
	const char *user, const char *cause);
/*
 * Before an exit. True: the throttle can't stay as it is. Until the status is settled, further
 * steps then only set the lowest scheduled rate, and add small copies to the follower lists.
 */
bool driver_leave(struct driver *dr);
const struct driver_status *driver_status(const struct driver *dr);
/* What a run needs while this process holds it. */
void run_add_needs(const struct run *run, struct need_list *needs);
/* What the next steps need. On a polled cluster, they write nothing until it is current. */
void driver_add_needs(struct driver *dr, const struct run_facts *fa, struct need_list *needs);

#endif
