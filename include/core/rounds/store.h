/* SPDX-License-Identifier: Apache-2.0 */
/* Creates and updates a struct traffic. Only the model calls these functions. */
#ifndef CORE_ROUNDS_STORE_H
#define CORE_ROUNDS_STORE_H

#include "core/traffic/traffic.h"

struct traffic *traffic_new(void);
void traffic_free(struct traffic **pp);
/* Applies EV_TRAFFIC to cl->traffic, and appends transitions. True: readers can see a change. */
bool traffic_take(struct cluster *cl, const struct event *ev);

#endif
