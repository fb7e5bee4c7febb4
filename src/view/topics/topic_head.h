/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What stands above the partitions of an opened topic: a title with its name; whether it is healthy, since when and why not, and what
 * to do; what endangers it; what can't be read and why; its overrides and its identity.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_TOPICS_TOPIC_HEAD_H
#define VIEW_TOPICS_TOPIC_HEAD_H

#include <stddef.h>

#include "base/units.h"
#include "view/list/table.h"
#include "view/topics/vm_topic.h"

struct arena;
struct cluster;
struct topic;

struct topic_head {
	const char *title;       /* "orders   48 partitions   RF 3" */
	struct cell lines[VM_HEAD_LINES_MAX];
	size_t n;
	/* the rest is the head's own */
	struct arena *text;
	const struct cluster *cl;
	const char *name;
	wall_ms gone_since, again_since, now;
};

void topic_head_init(struct topic_head *th);
void topic_head_fini(struct topic_head *th);
/* Makes the texts again. `count` is how many partitions are shown, in words. `tp` NULL: there is no such topic (`gone_since` {0}: there never was one while we looked).
 * `again_since`: another topic of the same name has taken its place; {0} otherwise. Borrows `cl` and `name` during the call only. */
void topic_head_set(struct topic_head *th, const struct cluster *cl, const struct topic *tp, const char *name, const char *count,
	wall_ms gone_since, wall_ms again_since, wall_ms now);

#endif
