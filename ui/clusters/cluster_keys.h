/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the list of clusters, and the ways from one console to another. */
#ifndef UI_CLUSTERS_CLUSTER_KEYS_H
#define UI_CLUSTERS_CLUSTER_KEYS_H

#include "ui/console/console.h"

/* These ask what quitting asks, and then end this console. */
void cluster_keys_leave(struct console *co, enum destination_kind kind);
void cluster_keys_show_list(struct console *co);
void cluster_keys_open(struct console *co, const char *profile);
obstacle_fn cluster_keys_obstacle, cluster_keys_list_obstacle, cluster_keys_reconnect_obstacle;

/* The row under the cursor of the list, or a cluster's own brokers. */
void cluster_keys_reconnect(struct console *co);
/* Completes `:cluster NAME`. */
void cluster_keys_complete(struct console *co, prompt_take_fn *take, void *ctx);

#endif
