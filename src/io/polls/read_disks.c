/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The reads of DescribeLogDirs. The poll lists all replicas of a broker, and its subjects are the
 * brokers that need that often. The step lists only some replicas.
 */
#include "base/mem.h"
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

static void encode_sizes(struct wire_writer *wr, const struct read_request *request)
{
	struct arena *ar = arena_new(0);
	size_t n;
	const struct wire_topic_parts *topics = read_topic_parts(request, ar, &n);

	wire_logdirs_encode(wr, request->version, topics, n);
	arena_free(&ar);
}

static struct reported_dir report_dir(const struct wire_logdir *dir, struct arena *ar)
{
	struct reported_dir out = { .path = arena_strdup(ar, dir->path),
		.error = dir->error,
		.total_bytes = dir->total_bytes,
		.usable_bytes = dir->usable_bytes };
	size_t n = 0;

	for (uint32_t i = 0; i < dir->n_topics; i++)
		n += dir->topics[i].n_replicas;
	out.sizes = arena_alloc(ar, (n + 1) * sizeof(*out.sizes));
	for (uint32_t i = 0; i < dir->n_topics; i++) {
		const struct wire_logdir_topic *tp = &dir->topics[i];
		const char *name = tp->n_replicas > 0 ? arena_strdup(ar, tp->name) : NULL;

		for (uint32_t k = 0; k < tp->n_replicas; k++)
			out.sizes[out.n_sizes++] =
				(struct reported_size){ name, tp->replicas[k].partition,
					tp->replicas[k].is_future, tp->replicas[k].size_bytes };
	}
	return out;
}

/* A refusal has no log dirs. */
static struct event *decode_sizes(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_logdirs body;

	if (!wire_logdirs_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	struct event *ev = read_event(answer, NULL);
	struct traffic_answer *an = ev->u.traffic;

	an->dirs = arena_alloc(an->ar, (body.n_dirs + 1) * sizeof(*an->dirs));
	for (uint32_t i = 0; i < body.n_dirs; i++)
		an->dirs[an->n_dirs++] = report_dir(&body.dirs[i], an->ar);
	return ev;
}

const struct read_type step_sizes = {
	.api = WIRE_DESCRIBE_LOG_DIRS,
	.most_subjects = READ_PARTITIONS_MAX,
	.needs_checked_map = true,
	.encode = encode_sizes,
	.decode = decode_sizes,
};
