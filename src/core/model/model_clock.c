/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Compares this host's clock with ZooKeeper's, which shows only in the times of nodes.
 * A node from the future shows a slow clock. Only a change seen as it happens shows a fast one.
 */
#include "model_priv.h"

enum { CLOCK_SAME_MS = 30000 };

/* A late event makes ZooKeeper's clock look earlier, so the largest offset is the best. */
static void measure(struct model *md, const struct event *ev)
{
	int64_t offset = ev->stat.mtime.ms - ev->seen.ms;
	bool is_live = md->cl.zk.loaded && ev->stat.mzxid > md->newest_zxid;
	bool is_first = is_live ? !md->cl.zk.is_clock_seen : !md->has_zk_offset;

	md->cl.zk.newest_write = wall_latest(md->cl.zk.newest_write, ev->stat.mtime);
	if (ev->stat.mzxid > md->newest_zxid)
		md->newest_zxid = ev->stat.mzxid;
	if (!is_live && (md->cl.zk.is_clock_seen || ev->stat.mtime.ms <= ev->seen_wall.ms))
		return;
	if (is_first || offset > md->zk_offset)
		md->zk_offset = offset;
	md->has_zk_offset = true;
	md->cl.zk.is_clock_seen |= is_live;
}

void model_clock_note(struct model *md, const struct event *ev)
{
	dur_ms ahead;

	if (ev->source != SOURCE_ZOOKEEPER)
		return;
	if (ev->stat.mzxid > 0 && ev->stat.mtime.ms > 0)
		measure(md, ev);
	if (!md->has_zk_offset)
		return;
	/* With each event, because this host's clock can be set at any time. */
	ahead = ev->seen_wall.ms - ev->seen.ms - md->zk_offset;
	ahead = ahead > -CLOCK_SAME_MS && ahead < CLOCK_SAME_MS ? 0 : ahead;
	if (ahead / 1000 != md->cl.zk.clock_ahead / 1000)
		md->bits |= CHG_CLUSTER;
	md->cl.zk.clock_ahead = ahead;
}
