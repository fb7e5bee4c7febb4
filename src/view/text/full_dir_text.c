/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the advice for a full log dir. A move comes first, because it deletes no records. */
#include "view/text/full_dir_text.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/rates/rates.h"
#include "core/reassign/plan_facts.h"
#include "core/run/run_list.h"
#include "core/traffic/answers.h"
#include "core/world/world_facts.h"

enum { MIB = 1 << 20, GIB = 1 << 30 };

struct full_dir {
	const struct cluster *cl;
	const struct run_list *runs; /* may be NULL */
	const struct broker *br;
	const struct disk_dir *dir;
	struct arena *ar;
};

const char *dir_retention_text(const struct cluster *cl, const struct broker *br,
	const struct disk_dir *dir, struct arena *ar)
{
	if (!dir->overdue || !broker_has_rates(br))
		return NULL;
	const char *topic = br->disks->replicas[dir->overdue->at].topic;
	const struct topic *tp = cluster_topic_find(cl, topic);
	const char *verdict = "may not be working";
	const char *step = "Read the broker's server.log";

	if (dir->overdue->retention.state == RETENTION_FAILS)
		verdict = "isn't working";
	if (tp && topic_is_tiered(tp))
		step = "Check the remote storage";
	return arena_printf(ar, "Retention %s for %s. %s.", verdict, topic, step);
}

/* ---- space ---- */

static int64_t bytes_of_logs(const struct full_dir *fd)
{
	const struct disks *ds = fd->br->disks;
	int64_t bytes = 0;

	for (size_t i = 0; i < ds->n_dirs; i++)
		if (disk_dirs_share_space(fd->dir, &ds->dirs[i]))
			bytes = disk_bytes_plus(bytes, ds->dirs[i].size_bytes);
	return bytes;
}

/* What a plan may add. Below 0: the log dir is fuller than a plan would leave it. */
static int64_t room_in(const struct disk_dir *dir)
{
	struct disk_space space = disk_dir_space(dir);

	if (space.total <= 0)
		return INT64_MAX; /* the plan's check warns of an unknown size */
	return space.usable - space.total / 100 * (100 - PLAN_FILL_PERCENT);
}

static bool is_closed(
	const struct full_dir *fd, const struct broker *br, const struct disk_dir *dir)
{
	if (dir->error || dir->is_cordoned || dir_full_level(br, dir))
		return true;
	return br == fd->br && disk_dirs_share_space(fd->dir, dir);
}

/* Of the open log dirs on one volume, only the first counts. */
static bool adds_room(
	const struct full_dir *fd, const struct broker *br, const struct disk_dir *dir)
{
	for (const struct disk_dir *other = br->disks->dirs; other < dir; other++)
		if (disk_dirs_share_space(dir, other) && !is_closed(fd, br, other))
			return false;
	return !is_closed(fd, br, dir);
}

static int64_t room_on(const struct full_dir *fd, const struct broker *br)
{
	int64_t room = 0;

	for (size_t i = 0; br->up && br->disks && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];

		if (adds_room(fd, br, dir))
			room = disk_bytes_plus(room, room_in(dir));
	}
	return room;
}

/* Of the replicas in the log dir. `movable` is an estimate; only a plan places each replica. */
struct dir_content {
	int64_t bytes, largest, movable;
};

/* `topic` NULL: of all topics. */
static struct dir_content content_of(const struct full_dir *fd, const char *topic)
{
	const struct cluster *cl = fd->cl;
	const struct disks *ds = fd->br->disks;
	int64_t *rooms = mem_array(cl->n_brokers, sizeof(*rooms));
	struct dir_content content = { 0 };
	size_t n = ds->n_replicas;
	const struct disk_replica *logs = topic ? disks_topic(ds, topic, &n) : ds->replicas;

	for (size_t b = 0; b < cl->n_brokers; b++)
		rooms[b] = room_on(fd, cl->brokers[b]);
	for (size_t i = 0; i < n; i++) {
		const struct disk_replica *re = &logs[i];

		if (&ds->dirs[re->dir] != fd->dir || re->size_bytes <= 0 || re->is_future ||
			re->is_orphan)
			continue;
		const struct partition *pt = cluster_partition_find(cl, re->topic, re->partition);

		content.largest = larger(content.largest, re->size_bytes);
		content.bytes = disk_bytes_plus(content.bytes, re->size_bytes);
		for (size_t b = 0; pt && b < cl->n_brokers; b++) {
			int32_t id = cl->brokers[b]->id;
			bool has_replica = id != fd->br->id && ids_has(pt->ids, pt->n_replicas, id);

			if (has_replica || rooms[b] < re->size_bytes)
				continue;
			rooms[b] -= re->size_bytes;
			content.movable = disk_bytes_plus(content.movable, re->size_bytes);
			break;
		}
	}
	mem_free(&rooms);
	return content;
}

/* ---- advice ---- */

static const char *plan_options(const struct full_dir *fd, const char *size, const char *topic)
{
	SCOPED_STRBUF(options);
	SCOPED_STRBUF(pattern);

	strbuf_put(&options, "--free ");
	strbuf_put_shell(
		&options, arena_printf(fd->ar, "%d:%s=%s", fd->br->id, fd->dir->path, size));
	if (topic) {
		pattern_add_topic(&pattern, topic);
		strbuf_put_option(&options, " --topic", pattern.s);
	}
	return strbuf_to_arena(&options, fd->ar);
}

/* Returns what to move, or NULL. The topic that fills the log dir takes its growth with it. */
static const char *choose_move(const struct full_dir *fd, const char **options)
{
	const char *filler = fd->dir->filler;
	int64_t bytes = -room_in(fd->dir);

	if (filler) {
		struct dir_content content = content_of(fd, filler);
		bool frees_enough = fd->dir->alarm.by_use == DIR_FINE || content.bytes >= bytes;

		if (content.movable > 0 && content.movable == content.bytes && frees_enough) {
			*options = plan_options(fd, "all", filler);
			return "its replicas";
		}
		bytes = larger(
			bytes, rate_whole(fd->dir->growth_per_s * DIR_ALARM_HORIZON_MS / 1000));
	}
	int64_t movable = content_of(fd, NULL).movable;

	if (bytes > movable)
		bytes = movable;
	if (bytes < MIB)
		return NULL;
	const char *size = arena_printf(fd->ar, "%lldMiB", (long long)(bytes / MIB));

	if (bytes / GIB >= 10)
		size = arena_printf(fd->ar, "%lldGiB", (long long)(bytes / GIB));
	*options = plan_options(fd, size, NULL);
	return size;
}

static const char *connection_of(const struct full_dir *fd)
{
	return fd->runs && fd->runs->options.cluster ? fd->runs->options.cluster : "";
}

static const char *last_resort(const struct full_dir *fd)
{
	const struct disk_dir *dir = fd->dir;

	if (!dir->filler)
		return "shorten a retention, or delete records: {delete-records on a topic|run "
		       "kafops delete-records}";
	struct retention limits = retention_of(cluster_topic_find(fd->cl, dir->filler), fd->br);
	bool is_too_late = dir->alarm.left < retention_check_interval(fd->br);
	/* Retention keeps the segment that producers write to. */
	bool is_one_segment = content_of(fd, dir->filler).largest <= limits.segment_bytes;

	if (dir->overdue || limits.compacts || is_too_late || is_one_segment)
		return arena_printf(fd->ar, "stop the producers of %s", dir->filler);
	return arena_printf(fd->ar,
		"shorten the retention of %s, or delete its records: {delete-records on the "
		"topic|run kafops "
		"delete-records%s --topic %s --all}",
		dir->filler, connection_of(fd), dir->filler);
}

/* Without the given sizes, a plan could fill another log dir. */
static const char *cluster_options(const struct full_dir *fd)
{
	SCOPED_STRBUF(options);

	strbuf_put(&options, connection_of(fd));
	for (size_t i = 0; i < fd->cl->n_dir_sizes; i++) {
		const struct dir_size *size = &fd->cl->dir_sizes[i];
		SCOPED_STRBUF(value);

		if (size->broker != BROKER_NONE)
			strbuf_printf(&value, "%d%s", size->broker, size->path ? ":" : "=");
		if (size->path)
			strbuf_printf(&value, "%s=", size->path);
		strbuf_printf(&value, "%lld", (long long)size->bytes);
		strbuf_put(&options, " --log-dir-size ");
		strbuf_put_shell(&options, value.s);
	}
	return strbuf_to_arena(&options, fd->ar);
}

static void advise_move(struct full_dir_text *text, const struct full_dir *fd)
{
	int64_t leaving = dir_leaving_bytes(fd->cl, fd->br, fd->dir);
	const char *goal = NULL;

	if (leaving > 0) {
		text->step = arena_printf(fd->ar,
			"%s is moving away. {Moves} to see how long that takes.\n"
			"If that isn't enough, %s.",
			UNITS_BYTES(leaving), last_resort(fd));
		return;
	}
	const char *what = choose_move(fd, &goal);

	if (!what) {
		text->step = arena_printf(fd->ar,
			"No other log dir can take the replicas.\nEnlarge the disk, or %s.",
			last_resort(fd));
		return;
	}
	text->step = arena_printf(fd->ar,
		"To move %s away, {open|run the commands below}.\nIf that is too slow, %s.", what,
		last_resort(fd));
	if (full_dirs_of(fd->cl).has_unknown)
		text->step = arena_printf(fd->ar,
			"%s\nThe free space of some other log dirs is unknown.", text->step);
	const char *cluster = cluster_options(fd);

	text->plan_command =
		arena_printf(fd->ar, "kafops plan%s %s --output-file free.json", cluster, goal);
	text->run_command = arena_printf(
		fd->ar, "kafops reassign%s --reassignment-json-file free.json", cluster);
}

struct full_dir_text full_dir_text_of(const struct world_facts *world, const struct broker *br,
	const struct disk_dir *dir, struct arena *ar)
{
	const struct cluster *cl = world->cl;
	const struct full_dir fd = {
		.cl = cl, .runs = world->runs, .br = br, .dir = dir, .ar = ar
	};
	struct full_dir_text text = { .detail = dir_retention_text(cl, br, dir, ar) };
	struct disk_space space = disk_dir_space(dir);
	int64_t used = space.total - space.usable, logs = bytes_of_logs(&fd);

	if (used - space.total / 2 > logs) {
		text.culprit = "Other files fill it";
		text.detail = arena_printf(ar,
			"Kafka's logs are only %s of %s used. Deleted logs stay for a minute.",
			UNITS_BYTES(logs), UNITS_BYTES(used));
		text.step = FREE_SPACE_STEP;
		if (dir->alarm.by_use != DIR_FINE)
			return text;
	} else if (used - space.total / 10 > logs && !text.detail) {
		text.detail = arena_printf(ar,
			"Other files take %s. After a move or a deletion, wait a minute first.",
			UNITS_BYTES(used - logs));
	}
	if (dir->alarm.overflows) {
		text.step = "Enlarge the disk. If moves cause the copies, {moves and cancel "
			    "them|cancel them: see kafops moves}.";
		return text;
	}
	if (dir->filler)
		text.culprit = arena_printf(ar, "%s fills it", dir->filler);
	advise_move(&text, &fd);
	return text;
}
