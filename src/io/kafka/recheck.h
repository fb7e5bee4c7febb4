/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Checks the address map again, on new connections. A forward can change while the old connections
 * stay open, and librdkafka's new ones would then reach another broker unnoticed.
 */
#ifndef IO_KAFKA_RECHECK_H
#define IO_KAFKA_RECHECK_H

#include <stddef.h>

struct kclient;
struct kconn;

struct recheck {
	struct kconn **conns; /* the checks in progress */
	size_t n;
};

/* Checks each connected broker whose entry was right. Replaces the checks in progress. */
void recheck_begin(struct kclient *kc);
/* A wrong entry fails its link. */
void recheck_turn(struct kclient *kc);
void recheck_end(struct recheck *recheck);

#endif
