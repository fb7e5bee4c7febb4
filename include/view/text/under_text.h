/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Why partitions are under-replicated (core/problems/under_cause), in words: in short for a line among others, and as lines with what to do.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_TEXT_UNDER_TEXT_H
#define VIEW_TEXT_UNDER_TEXT_H

#include <stddef.h>

#include "core/problems/under_cause.h"

struct cluster;
struct strbuf;
struct topic;

/* ", all missing broker 7"; of several causes the most common first: ": 180 missing brokers 3, 7; 32 throttled on broker 5 to
 * 1.0 MiB/s, 12 GiB left". `n` partitions are under-replicated. Nothing when no cause is known. */
void under_put_short(struct strbuf *sb, const struct under_causes *uc, size_t n);
/* The cause on one broker, from the causes of one partition. False if there is none. */
bool under_put_replica(struct strbuf *sb, const struct under_causes *uc, int32_t broker);
/* What to do about one cause of a topic's, and the command where there is one; several lines, "\n" between them. Only for
 * partitions that have a leader. */
void under_put_advice(struct strbuf *sb, const struct cluster *cl, const struct topic *tp, const struct under_causes *uc, enum under_cause cause);

#endif
