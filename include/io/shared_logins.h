/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the processes for several clusters from locking an account that they share. One process
 * tries the login first. If that cluster refuses it, no process tries for SHARED_LOGIN_PAUSE_MS.
 * A cluster that refuses a login which another cluster accepts pauses only itself.
 *
 * In a process that hasn't joined, each login has its turn at once. Thread: any.
 */
#ifndef IO_SHARED_LOGINS_H
#define IO_SHARED_LOGINS_H

#include "base/units.h"

struct client_login;
struct err;

enum {
	SHARED_LOGIN_PAUSE_MS = 15 * 60 * 1000,
	SHARED_LOGIN_RECHECK_MS = 10 /* after LOGIN_MUST_WAIT */
};

enum login_turn { LOGIN_MAY_TRY, LOGIN_MUST_WAIT, LOGIN_IS_PAUSED };

/* Call it before the first fork. */
bool shared_logins_open(struct err *err);
/* In a new process. With `is_retry`, the user has requested the login, so no earlier pause holds.
 */
void shared_logins_join(const char *profile, bool is_retry);
bool shared_logins_are_joined(void);
/* The last request for a turn was denied, because another cluster has refused the login. */
bool shared_logins_await_other(void);

/* A connection that was slow gets a longer turn. With LOGIN_IS_PAUSED, `why` has the refusal. */
enum login_turn shared_login_take_turn(
	const struct client_login *login, dur_ms connect_time, struct err *why);
/* Takes no turn. */
bool shared_login_is_paused(const struct client_login *login, struct err *why);

/* Each of these ends the turn. */
void shared_login_accepted(const struct client_login *login);
void shared_login_refused(const struct client_login *login, const struct err *why);
void shared_login_undecided(const struct client_login *login);

#endif
