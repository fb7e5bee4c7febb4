/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Topics that brokers have and ZooKeeper doesn't, all at once: ZooKeeper lost its data, was restored from an old backup, or the brokers use another
 * one than before. Then each orphan replica may be the only copy. Signs of it, where no deletion of these topics was seen:
 * the internal topic with the consumer offsets is missing, which is never deleted in normal operation; or a large share of all topics.
 * And brokers still list them, or half of the brokers or more have them: a single broker with many orphans was down while their topics were deleted.
 */
#include <string.h>

#include "base/map.h"
#include "base/str.h"
#include "problems_parts.h"

enum { LOST_MIN = 3, LOST_SHARE = 4 /* one in so many */, LOST_NAMED = 3 };

struct lost {
	struct map *names;       /* of the topics; the values mean nothing */
	struct strbuf first;     /* a few of them */
	size_t n_brokers;        /* that have replicas of them */
	size_t n_listed;         /* topics that brokers still list */
	int64_t size_bytes;
	bool has_offsets;
};

static void add_name(struct lost *ls, const char *name)
{
	if (map_find(ls->names, name) != NULL)
		return;
	map_set(ls->names, name, ls);
	ls->has_offsets |= str_same(name, "__consumer_offsets");
	if (map_count(ls->names) <= LOST_NAMED)
		strbuf_printf(&ls->first, "%s%s", ls->first.len > 0 ? ", " : "", name);
}

static bool is_missing(const struct cluster *cl, const char *name)
{
	return cluster_topic_find(cl, name) == NULL && cluster_history_find(cl, name) == NULL;
}

static void add_disks(struct lost *ls, const struct cluster *cl, const struct disks *ds)
{
	bool has_any = false;

	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (!dr->is_orphan || dr->orphan_polls == 0 || !is_missing(cl, dr->topic))
			continue;
		add_name(ls, dr->topic);
		ls->size_bytes = disk_bytes_plus(ls->size_bytes, dr->size_bytes);
		has_any = true;
	}
	ls->n_brokers += has_any;
}

static bool is_loss(const struct lost *ls, const struct cluster *cl)
{
	size_t n = map_count(ls->names);

	if (n == 0 || (ls->n_listed < LOST_MIN && ls->n_brokers * 2 < cl->n_disks))
		return false;
	return ls->has_offsets || (n >= LOST_MIN && n * LOST_SHARE >= n + cl->n_topics);
}

static void see_lost(const struct problem_scan *scan, const struct lost *ls)
{
	struct sighting si = SIGHTING(PROBLEM_DATA_LOST);
	size_t n = map_count(ls->names);
	char count[UNITS_TEXT_MAX], size[UNITS_TEXT_MAX];
	struct strbuf where;

	si.place = "/brokers/topics";
	strbuf_init(&where);
	if (ls->n_brokers > 0)
		strbuf_printf(&where, "%s on the disks of %zu broker%s (%s)", n == 1 ? "is" : "are", ls->n_brokers, ls->n_brokers == 1 ? "" : "s",
			units_bytes(size, ls->size_bytes));
	else
		strbuf_printf(&where, "%s still listed by brokers", n == 1 ? "is" : "are");
	problems_see(scan->tr, &si, "%s topic%s %s, but not in ZooKeeper: %s%s%s. ZooKeeper lost its data, or the brokers use another ZooKeeper or chroot than before.",
		units_count(count, (int64_t)n), n == 1 ? "" : "s", where.s, ls->first.s, n > LOST_NAMED ? " and others" : "",
		ls->has_offsets && strstr(ls->first.s, "__consumer_offsets") == NULL ? ", also __consumer_offsets" : "");
	strbuf_fini(&where);
}

static bool has_orphans(const struct disks *ds)
{
	for (size_t i = 0; ds != NULL && i < ds->n_dirs; i++)
		if (ds->dirs[i].n_orphans > 0)
			return true;
	return false;
}

void scan_lost(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	struct lost ls = { .names = map_new() };

	strbuf_init(&ls.first);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (has_orphans(cl->brokers[i]->disks))
			add_disks(&ls, cl, cl->brokers[i]->disks);
	/* Log dirs are queried less often than metadata, or not at all. */
	for (size_t i = 0; problems_zk_says(cl, &cl->topics_fact) && i < cl->n_md_only; i++)
		if (cl->md_only[i].polls > 0 && !strset_has(&cl->markers, cl->md_only[i].name) && is_missing(cl, cl->md_only[i].name)) {
			add_name(&ls, cl->md_only[i].name);
			ls.n_listed++;
		}
	if (is_loss(&ls, cl))
		see_lost(scan, &ls);
	strbuf_fini(&ls.first);
	map_free(&ls.names, NULL);
}
