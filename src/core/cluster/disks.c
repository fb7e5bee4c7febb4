/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/disks.h"

#include <assert.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/cluster/error_codes.h"
#include "core/cluster/types/ids.h"

/* While it is being made: room in the arrays, and where names go. `names` holds one entry a topic and dir until disks_finish. */
struct making {
	struct disks ds; /* first: what is handed out */
	size_t cap_dirs, cap_replicas, cap_names;
	int dir;         /* of the topic begun; -1 none */
};

struct disks *disks_new(void)
{
	struct making *mk = mem_zalloc(sizeof(*mk));

	mk->dir = -1;
	return &mk->ds;
}

static struct making *making_of(struct disks *ds)
{
	return (struct making *)(void *)ds;
}

void disks_free(struct disks **pp)
{
	struct disks *ds = *pp;

	if (ds == NULL)
		return;
	for (size_t i = 0; i < ds->n_dirs; i++)
		mem_free(&ds->dirs[i].path);
	for (size_t i = 0; i < ds->n_names; i++)
		mem_free(&ds->names[i]);
	mem_free(&ds->dirs);
	mem_free(&ds->replicas);
	mem_free(&ds->growing);
	mem_free(&ds->names);
	mem_free(pp);
}

int disks_add_dir(struct disks *ds, const char *path, int16_t error, int64_t total_bytes, int64_t usable_bytes)
{
	const struct disk_dir *known = disks_dir(ds, path);

	if (known != NULL)
		return (int)(known - ds->dirs);
	if (ds->n_dirs >= DISK_DIRS_MAX)
		return -1;
	*array_push(ds->dirs, ds->n_dirs, making_of(ds)->cap_dirs) = (struct disk_dir){
		.path = mem_strdup(path), .error = error, .total_bytes = total_bytes, .usable_bytes = usable_bytes,
	};
	return (int)ds->n_dirs - 1;
}

void disks_add_topic(struct disks *ds, int dir, const char *name)
{
	struct making *mk = making_of(ds);

	assert(dir >= 0 && (size_t)dir < ds->n_dirs);
	*array_push(ds->names, ds->n_names, mk->cap_names) = mem_strdup(name);
	mk->dir = dir;
}

void disks_add_replica(struct disks *ds, int32_t partition, bool is_future, int64_t size_bytes, int64_t lag)
{
	struct making *mk = making_of(ds);

	assert(mk->dir >= 0);
	*array_push(ds->replicas, ds->n_replicas, mk->cap_replicas) = (struct disk_replica){
		.topic = ds->names[ds->n_names - 1], .size_bytes = size_bytes, .lag = lag, .partition = partition,
		.dir = (uint16_t)mk->dir, .is_future = is_future,
	};
}

/* ---- finishing -------------------------------------------------------------------- */

static int dir_cmp(const void *a, const void *b)
{
	return strverscmp(((const struct disk_dir *)a)->path, ((const struct disk_dir *)b)->path);
}

static void sort_dirs(struct disks *ds)
{
	uint16_t *place = mem_array(ds->n_dirs ? ds->n_dirs : 1, sizeof(*place));
	char **before = mem_array(ds->n_dirs ? ds->n_dirs : 1, sizeof(*before));

	for (size_t i = 0; i < ds->n_dirs; i++)
		before[i] = ds->dirs[i].path;
	if (ds->n_dirs > 1)
		qsort(ds->dirs, ds->n_dirs, sizeof(*ds->dirs), dir_cmp);
	for (size_t i = 0; i < ds->n_dirs; i++)
		place[i] = (uint16_t)(disks_dir(ds, before[i]) - ds->dirs);
	for (size_t i = 0; i < ds->n_replicas; i++)
		ds->replicas[i].dir = place[ds->replicas[i].dir];
	mem_free(&before);
	mem_free(&place);
}

/* Within one topic. */
static int replica_cmp(const void *a, const void *b)
{
	const struct disk_replica *p = a, *q = b;

	if (p->partition != q->partition)
		return p->partition < q->partition ? -1 : 1;
	if (p->is_future != q->is_future)
		return p->is_future ? 1 : -1;
	return (p->dir > q->dir) - (p->dir < q->dir);
}

/* The replicas that were added after one disks_add_topic. */
struct added_topic {
	char *name;
	size_t first, n;
};

static int added_cmp(const void *a, const void *b)
{
	const struct added_topic *p = a, *q = b;

	return topic_name_cmp(p->name, q->name);
}

/* Sorted by name. Takes the names, and frees those without replicas. */
static struct added_topic *take_topics(struct disks *ds, size_t *n)
{
	struct added_topic *topics = mem_array(ds->n_names + 1, sizeof(*topics));

	*n = 0;
	for (size_t i = 0, end = 0; i < ds->n_names; i++) {
		size_t first = end;

		while (end < ds->n_replicas && ds->replicas[end].topic == ds->names[i])
			end++;
		if (end > first)
			topics[(*n)++] = (struct added_topic){ ds->names[i], first, end - first };
		else
			mem_free(&ds->names[i]);
	}
	ds->n_names = 0;
	qsort(topics, *n, sizeof(*topics), added_cmp);
	return topics;
}

/* Compares names once for each topic, not for each replica. A topic in several dirs keeps one name. */
static void sort_replicas(struct disks *ds)
{
	struct disk_replica *sorted = mem_array(ds->n_replicas + 1, sizeof(*sorted));
	size_t n;
	struct added_topic *topics = take_topics(ds, &n);

	for (size_t i = 0, end = 0; i < n;) {
		char *name = ds->names[ds->n_names++] = topics[i].name;
		size_t first = end;

		for (; i < n && strcmp(topics[i].name, name) == 0; i++) {
			for (size_t k = 0; k < topics[i].n; k++) {
				sorted[end] = ds->replicas[topics[i].first + k];
				sorted[end++].topic = name;
			}
			if (topics[i].name != name)
				mem_free(&topics[i].name);
		}
		qsort(&sorted[first], end - first, sizeof(*sorted), replica_cmp);
	}
	mem_free(&topics);
	mem_free(&ds->replicas);
	ds->replicas = sorted;
}

int64_t disk_bytes_plus(int64_t a, int64_t b)
{
	int64_t sum;

	return ckd_add(&sum, a, b > 0 ? b : 0) ? INT64_MAX : sum;
}

static void sum_up(struct disks *ds)
{
	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];
		struct disk_dir *dir = &ds->dirs[dr->dir];

		dir->size_bytes = disk_bytes_plus(dir->size_bytes, dr->size_bytes);
		dir->n_replicas += !dr->is_future;
		dir->n_future += dr->is_future;
		ds->n_twice += disks_is_twice(ds, i);
		ds->n_unused += !ds->replicas[i].is_future && ds->replicas[i].lag == -1;
	}
}

/* Writes go on between the figures of two log dirs. Small logs must agree more closely, or all nearly empty disks would. */
static bool have_equal_figures(const struct disk_dir *a, const struct disk_dir *b)
{
	enum { MOST_APART = 1 << 20, LOG_PARTS = 16 };
	int64_t apart = MIN(MIN(a->size_bytes, b->size_bytes) / LOG_PARTS, MOST_APART);

	return a->total_bytes == b->total_bytes && llabs(a->usable_bytes - b->usable_bytes) <= apart;
}

static bool may_share_volume(const struct disk_dir *dir)
{
	bool has_figures = dir->total_bytes > 0 && dir->usable_bytes >= 0;

	return has_figures && !dir->error && dir->size_bytes > 0 && dir->volume == 0;
}

/*
 * Kafka doesn't name the volume of a log dir, and separate disks can be alike. So log dirs count as one volume only if each
 * holds data, their figures are equal, and the used bytes cover the replicas of all of them.
 */
static void find_volumes(struct disks *ds)
{
	for (size_t i = 0; i < ds->n_dirs; i++) {
		struct disk_dir *first = &ds->dirs[i];

		if (!may_share_volume(first))
			continue;
		int64_t logs = first->size_bytes;

		for (struct disk_dir *dir = first + 1; dir < ds->dirs + ds->n_dirs; dir++) {
			if (!may_share_volume(dir) || !have_equal_figures(first, dir))
				continue;
			int64_t used = first->total_bytes - MIN(first->usable_bytes, dir->usable_bytes);

			if (used < disk_bytes_plus(logs, dir->size_bytes))
				continue;
			logs = disk_bytes_plus(logs, dir->size_bytes);
			first->volume = dir->volume = (uint16_t)(i + 1);
		}
	}
}

void disks_finish(struct disks *ds)
{
	sort_dirs(ds);
	sort_replicas(ds);
	sum_up(ds);
	find_volumes(ds);
	making_of(ds)->dir = -1;
}

/* ---- looking ----------------------------------------------------------------------- */

static bool is_before(const struct disk_replica *dr, const char *topic, int32_t partition)
{
	int by = topic_name_cmp(dr->topic, topic);

	return by < 0 || (by == 0 && dr->partition < partition);
}

/* The first replica that does not stand before (topic, partition). */
static size_t first_from(const struct disks *ds, const char *topic, int32_t partition)
{
	return lower_bound(i, ds->n_replicas, is_before(&ds->replicas[i], topic, partition));
}

const struct disk_replica *disks_topic(const struct disks *ds, const char *topic, size_t *n)
{
	size_t from = first_from(ds, topic, INT32_MIN), to = from;

	while (to < ds->n_replicas && ds->replicas[to].topic == ds->replicas[from].topic)
		to++;
	if (from == to || strcmp(ds->replicas[from].topic, topic) != 0)
		to = from;
	*n = to - from;
	return *n > 0 ? &ds->replicas[from] : NULL;
}

const struct disk_replica *disks_replica(const struct disks *ds, const char *topic, int32_t partition, bool is_future)
{
	if (ds == NULL)
		return NULL;
	for (size_t i = first_from(ds, topic, partition); i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (dr->partition != partition || strcmp(dr->topic, topic) != 0)
			break;
		if (dr->is_future == is_future)
			return dr;
	}
	return NULL;
}

/* Replicas of one partition stand together, the current one before future ones. */
bool disks_is_twice(const struct disks *ds, size_t i)
{
	const struct disk_replica *dr = &ds->replicas[i], *before = i > 0 ? dr - 1 : NULL;

	if (before == NULL || before->topic != dr->topic || before->partition != dr->partition)
		return false;
	return before->is_future == dr->is_future || before->dir == dr->dir;
}

bool disk_dir_is_offline(const struct disk_dir *dir)
{
	return dir->error == ERROR_STORAGE;
}

size_t disks_offline(const struct disks *ds)
{
	size_t n = 0;

	for (size_t i = 0; i < ds->n_dirs; i++)
		n += disk_dir_is_offline(&ds->dirs[i]);
	return n;
}

size_t disks_unread(const struct disks *ds)
{
	size_t n = 0;

	for (size_t i = 0; i < ds->n_dirs; i++)
		n += ds->dirs[i].error != 0;
	return n;
}

bool disks_have_futures(const struct disks *ds)
{
	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		if (ds->dirs[i].n_future > 0)
			return true;
	return false;
}

bool disks_are_cordoned(const struct disks *ds)
{
	size_t n = 0;

	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		n += ds->dirs[i].is_cordoned && ds->dirs[i].error == 0;
	return n > 0 && n + disks_unread(ds) == ds->n_dirs;
}

bool disks_have_orphans(const struct disks *ds)
{
	for (size_t i = 0; i < ds->n_dirs; i++)
		if (ds->dirs[i].n_orphans > 0)
			return true;
	return false;
}

int disk_percent(int64_t used, int64_t total)
{
	double percent = (double)used * 100 / (double)total;

	return percent < INT32_MAX ? (int)percent : INT32_MAX;
}

int64_t disks_size(const struct disks *ds)
{
	int64_t sum = 0;

	for (size_t i = 0; i < ds->n_dirs; i++)
		sum = disk_bytes_plus(sum, ds->dirs[i].size_bytes);
	return sum;
}

struct disk_dir *disks_dir(const struct disks *ds, const char *path)
{
	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		if (strcmp(ds->dirs[i].path, path) == 0)
			return &ds->dirs[i];
	return NULL;
}

/* Kafka ignores case and blanks, and accepts only true and false. */
static bool is_true(const char *value)
{
	return value && str_casefind(value, "true");
}

bool cluster_has_tiering(const struct cluster *cl)
{
	bool is_reported = false;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *value = broker_setting(cl->brokers[i], "remote.log.storage.system.enable");

		if (is_true(value))
			return true;
		is_reported |= value != NULL;
	}
	return !is_reported && cluster_topic_find(cl, "__remote_log_metadata");
}

bool topic_is_tiered(const struct topic *tp)
{
	return is_true(kafka_config_find(&tp->config, "remote.storage.enable"));
}

int64_t dir_size_of(const struct dir_size *sizes, size_t n, int32_t broker, const char *path)
{
	int64_t bytes = -1;
	int best = 0;

	for (size_t i = 0; i < n; i++) {
		const struct dir_size *size = &sizes[i];
		int rank = (size->broker != BROKER_NONE) * 2 + (size->path != NULL);

		if (rank >= best && (size->broker == BROKER_NONE || size->broker == broker) && (!size->path || strcmp(size->path, path) == 0)) {
			best = rank;
			bytes = size->bytes;
		}
	}
	return bytes;
}

static bool reported_size_counts(const struct disk_dir *dir, int64_t given)
{
	return dir->total_bytes > 0 && dir->usable_bytes >= 0 && (given < 0 || dir->usable_bytes < given - dir->size_bytes);
}

int disk_volume_of(const struct disk_dir *dir, int64_t given)
{
	return reported_size_counts(dir, given) ? dir->volume : 0;
}

static int volume_of(const struct disk_dir *dir)
{
	return disk_volume_of(dir, dir->given_bytes > 0 ? dir->given_bytes : -1);
}

bool disk_dirs_share_space(const struct disk_dir *a, const struct disk_dir *b)
{
	return a == b || (volume_of(a) != 0 && volume_of(a) == volume_of(b));
}

struct disk_space disk_space_of(const struct disk_dir *dir, int64_t given)
{
	if (reported_size_counts(dir, given))
		return (struct disk_space){ dir->total_bytes, dir->usable_bytes };
	return (struct disk_space){ given, given < 0 ? -1 : given > dir->size_bytes ? given - dir->size_bytes : 0 };
}

bool disks_are_full(const struct disks *ds, int percent)
{
	for (size_t i = 0; ds && i < ds->n_dirs; i++) {
		struct disk_space space = disk_dir_space(&ds->dirs[i]);

		if (space.total <= 0 || space.usable > space.total / 100 * (100 - percent))
			return false;
	}
	return ds && ds->n_dirs > 0;
}
