/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The write port: the only call that changes a cluster. In app only app/gate.c includes this
 * header, and without --operate no port is built.
 */
#ifndef CORE_CHANGE_PORT_WRITE_H
#define CORE_CHANGE_PORT_WRITE_H

#include "core/change/request.h"

struct err;

struct port_write {
	void *ctx;
	/*
	 * Copies the request and returns at once. Exactly one EV_OUTCOME with the request's id
	 * follows. A lost connection is OUTCOME_UNKNOWN, never a retry.
	 * False: nothing was sent, and no outcome follows.
	 */
	bool (*send)(void *ctx, const struct request *rq, struct err *err);
};

#endif
