/* SPDX-License-Identifier: Apache-2.0 */
/* The poll of each broker's log dirs. Its subjects host a queued topic, or are nearly full. */
#include "core/cluster/disks.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/logdirs.h"

static void encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_logdirs_encode(wr, request->version, NULL, 0);
}

static void add_dir(struct disks *disks, const struct wire_logdir *dir)
{
	int at = disks_add_dir(disks, dir->path, dir->error, dir->total_bytes, dir->usable_bytes);

	if (at >= 0)
		disks->dirs[at].is_cordoned = dir->is_cordoned;
	for (uint32_t i = 0; at >= 0 && i < dir->n_topics; i++) {
		const struct wire_logdir_topic *tp = &dir->topics[i];

		disks_add_topic(disks, at, tp->name);
		for (uint32_t k = 0; k < tp->n_replicas; k++)
			disks_add_replica(disks, tp->replicas[k].partition,
				tp->replicas[k].is_future, tp->replicas[k].size_bytes,
				tp->replicas[k].lag);
	}
}

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_logdirs body;
	struct event *ev;

	if (!wire_logdirs_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (wire_logdirs_is_refused(&body))
		return read_error(answer, ERROR_CLUSTER_FORBIDDEN, NULL, err);
	if (body.error != WIRE_NO_ERROR)
		return read_error(answer, body.error, NULL, err);
	ev = read_event(answer, NULL);
	ev->u.disks = disks_new();
	for (uint32_t i = 0; i < body.n_dirs; i++)
		add_dir(ev->u.disks, &body.dirs[i]);
	disks_finish(ev->u.disks);
	ev->u.disks->round_trip = answer->round_trip;
	return ev;
}

const struct poll_type poll_disks = {
	.read.api = WIRE_DESCRIBE_LOG_DIRS,
	.read.target = READ_TO_EACH,
	.read.needs_checked_map = true,
	.read.forbidden = "no permission for DescribeLogDirs (needs DESCRIBE on the cluster). "
			  "Sizes and log dirs stay unknown",
	.read.forbidden_alone = "this login needs DESCRIBE on the cluster",
	.read.encode = encode,
	.read.decode = decode,
	.pace = { .every = 30000,
		.often = 10000,
		.hot = 2000,
		.bytes_per_s = 20 * 1000,
		.quiet_bytes_per_s = 50 * 1000,
		.after_change = 300,
		.apart = 5000 },
	.follows_reconnect = true,
};
