/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends all reads, for polls and rounds alike. The row decides the route: the broker's link, or a
 * connection of its own for a request that can block. No route sends during a quota's delay.
 * Thread: kafka.
 */
#ifndef IO_KAFKA_SENDER_H
#define IO_KAFKA_SENDER_H

#include "request.h"

enum read_route {
	VIA_LINK,       /* at once, so the link must be up, and a quota's delay must be over */
	VIA_GUARD,      /* guarded.h */
	VIA_FORWARDING, /* forwarded.h */
};

enum read_route sender_route(const struct kclient *kc, const struct read_row *row);
/* Copies `call`. The caller may get the result before this returns. It gets none if kafops itself
 * closes the link. */
void sender_send(struct kclient *kc, const struct read_call *call);
/* The calls with this `ctx` get no result. A request that was sent stays open. */
void sender_withdraw(struct kclient *kc, const void *ctx);

#endif
