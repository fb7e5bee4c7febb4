/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the controllers of a KRaft cluster. For other clusters, these functions add nothing. */
#ifndef VIEW_POLLED_QUORUM_TEXT_H
#define VIEW_POLLED_QUORUM_TEXT_H

#include "base/json.h"
#include "base/str.h"
#include "core/cluster/cluster.h"

struct arena;
struct view;

/* "leader; node 103 lost (lag 40, 20s ago); follower 102 (lag 0, 0s ago)". True if any is lost. */
bool quorum_put_voters(struct strbuf *sb, const struct cluster *cl, struct arena *ar);
/* "the quorum needs 2 of nodes 101, 102, 103". The quorum must have a voter. */
const char *quorum_needs_text(const struct quorum *quorum, uint32_t named, struct arena *ar);
/* Why the quorum is unreadable. If the controllers are silent, it names those that it needs. */
const char *quorum_unknown_text(const struct cluster *cl, struct arena *ar);
/* Head lines: unreachable brokers, and each controller or why they are unknown. */
void quorum_describe(struct view *view);
/* Names the stopped brokers that only the quorum shows, before Kafka 4.0. NULL: none. */
const char *quorum_stopped_text(const struct cluster *cl, struct arena *ar);
/* How a controller that runs as an observer gets its vote back. NULL for any other node. */
const char *quorum_observer_advice(const struct cluster *cl, int32_t id, struct arena *ar);
/* The field `controllers` of batch commands, which is JSON's null if they are unknown. */
json_t *quorum_json(const struct cluster *cl);

#endif
