/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which rounds also read the groups that commit to ZooKeeper. Such a round waits for them.
 */
#include "core/zookeeper/zkconsumers.h"
#include "io/clock.h"
#include "io/zookeeper/zk.h"
#include "session_parts.h"

enum { MS_PER_READ = 20 }; /* a list that stays open costs ZooKeeper at most 50 reads a second */

static void keep(struct session *ss, struct zk_consumers *found)
{
	struct traffic *tr = session_cluster(ss)->traffic;

	zk_consumers_free(&tr->zk_consumers);
	tr->zk_consumers = found;
}

void consumers_init(struct session *ss)
{
	struct zk_consumers *unread = zk_consumers_new();

	zk_consumers_fail(unread, "/consumers", "not queried");
	keep(ss, unread);
}

void consumers_begin_round(struct session *ss, bool has_groups)
{
	struct rounds *ro = &ss->live.rounds;
	const struct need_list *needs = session_needs(ss);
	bool needs_fresh = has_groups && needs_have(needs, NEED_ZOOKEEPER_GROUPS);
	bool is_due = needs_have(needs, NEED_ACTIVITY) && clock_mono().ms >= ro->consumers_due.ms;

	ro->awaits_consumers = ss->live.zk && (needs_fresh || is_due);
	if (ro->awaits_consumers)
		zk_read_consumers(ss->live.zk);
}

void consumers_take(struct session *ss, struct event *ev)
{
	struct rounds *ro = &ss->live.rounds;
	struct zk_consumers *found = ev->u.consumers;
	dur_ms pause = dur_longer((dur_ms)found->n_reads * MS_PER_READ, TRAFFIC_OFF_VIEW_MS);

	if (found->n_reads > 0)
		ro->consumers_due.ms = clock_mono().ms + pause;
	ro->awaits_consumers = false;
	keep(ss, found);
	ev->u.consumers = NULL;
	event_free(&ev);
}
