/* SPDX-License-Identifier: Apache-2.0 */
/* Describes the controllers of a KRaft cluster. For other clusters, these functions add nothing. */
#ifndef VIEW_POLLED_QUORUM_TEXT_H
#define VIEW_POLLED_QUORUM_TEXT_H

#include "base/json.h"
#include "base/str.h"
#include "core/cluster/cluster.h"

struct view;

/* "leader; 103 lost, lag 40, 20s ago; 102 follower, lag 0, 0s ago". True if any is lost. */
bool quorum_put_voters(struct strbuf *sb, const struct cluster *cl);
/* "controller 103 lost", after a separator if `sb` has text. True if any is lost. */
bool quorum_put_lost(struct strbuf *sb, const struct cluster *cl);
/* One head line for each controller, or why they are unknown. */
void quorum_describe(struct view *view);
/* The field `controllers` of batch commands, which is JSON's null if they are unknown. */
json_t *quorum_json(const struct cluster *cl);

#endif
