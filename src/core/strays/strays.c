/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replicas that would become stray folders, and sums them by broker and log dir. */
#include "core/strays/strays.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"

/* ---- one replica ---- */

static enum stray_cause broker_cause(const struct cluster *cl, const struct broker *br)
{
	if (!br->up)
		return STRAY_BROKER_DOWN;
	return cluster_broker_is_silent(cl, br) ? STRAY_BROKER_SILENT : STRAY_NONE;
}

bool cluster_broker_is_unregistered(const struct cluster *cl, int32_t id)
{
	const struct ids *own = &cl->kraft.unregistered;
	enum know registered = cluster_broker_registered(cl, id);

	if (cluster_broker_alive(cl, id) != KNOW_ABSENT || registered == KNOW_PRESENT)
		return false;
	return registered == KNOW_ABSENT || ids_has(own->v, own->n, id);
}

bool strays_are_possible(const struct cluster *cl)
{
	bool is_away =
		topic_count(&cl->totals, PT_UNDER) + topic_count(&cl->totals, PT_OFFLINE) > 0;

	for (size_t i = 0; !is_away && i < cl->n_brokers; i++)
		is_away = broker_cause(cl, cl->brokers[i]) != STRAY_NONE;
	return is_away && kafka_keeps_strays(cl);
}

static const char *only_offline_dir(const struct disks *disks)
{
	for (size_t i = 0; disks && disks_offline(disks) == 1 && i < disks->n_dirs; i++)
		if (disk_dir_is_offline(&disks->dirs[i]))
			return disks->dirs[i].path;
	return NULL;
}

static void find_log(struct stray *stray, const struct disks *disks, const char *topic)
{
	const struct disk_replica *log = disks_replica(disks, topic, stray->partition, false);

	if (log) {
		stray->dir = disks->dirs[log->dir].path;
		stray->bytes = log->size_bytes;
	}
}

struct stray stray_of(const struct cluster *cl, const struct topic *tp, const struct partition *pt,
	int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	struct stray stray = { br ? broker_cause(cl, br) : STRAY_NONE, pt->id, broker, NULL, -1 };

	if (br && br->up && partition_is_offline_on(pt, broker)) {
		stray.cause = STRAY_DIR_OFFLINE;
		stray.dir = only_offline_dir(br->disks);
	}
	if (stray.cause == STRAY_NONE || !kafka_keeps_strays(cl))
		return (struct stray){ .cause = STRAY_NONE };
	find_log(&stray, br->lost, tp->name);
	find_log(&stray, br->disks, tp->name);
	return stray;
}

/* ---- sums ---- */

/* Doubles the room of an array in an arena whenever `n` reaches a power of two. */
static void *with_room(struct arena *ar, void *v, size_t n, size_t size)
{
	void *larger;

	if (n & (n - 1))
		return v;
	larger = arena_alloc(ar, (n ? 2 * n : 1) * size);
	return n ? memcpy(larger, v, n * size) : larger;
}

static struct stray_place *place_of(
	struct strays *strays, struct arena *ar, const struct stray *stray)
{
	const char *dir = stray->cause == STRAY_DIR_OFFLINE ? stray->dir : NULL;
	size_t at = 0;

	for (; at < strays->n && strays->v[at].broker <= stray->broker; at++)
		if (strays->v[at].broker == stray->broker && strays->v[at].cause == stray->cause &&
			str_same(strays->v[at].dir, dir))
			return &strays->v[at];
	strays->v = with_room(ar, strays->v, strays->n, sizeof(*strays->v));
	memmove(&strays->v[at + 1], &strays->v[at], (strays->n++ - at) * sizeof(*strays->v));
	strays->v[at] = (struct stray_place){ stray->cause, stray->broker,
		.dir = dir ? arena_strdup(ar, dir) : NULL };
	return &strays->v[at];
}

void strays_add(struct strays *strays, struct arena *ar, struct stray stray)
{
	struct stray_place *place;

	if (stray.cause == STRAY_NONE)
		return;
	place = place_of(strays, ar, &stray);
	place->partitions = with_room(ar, place->partitions, place->n, sizeof(*place->partitions));
	place->partitions[place->n++] = stray.partition;
	place->bytes = place->bytes < 0 || stray.bytes < 0
		? -1
		: disk_bytes_plus(place->bytes, stray.bytes);
}

void strays_add_topic(
	struct strays *strays, struct arena *ar, const struct cluster *cl, const struct topic *tp)
{
	for (size_t i = 0; tp && behaviour_of(cl)->deletes_at_once && i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++)
			strays_add(
				strays, ar, stray_of(cl, tp, &tp->parts[i], tp->parts[i].ids[j]));
}

bool strays_same(const struct strays *a, const struct strays *b)
{
	for (size_t i = 0; a->n == b->n && i < a->n; i++)
		if (!str_same(a->v[i].advice, b->v[i].advice) ||
			!str_same(a->v[i].command, b->v[i].command))
			return false;
	return a->n == b->n;
}
