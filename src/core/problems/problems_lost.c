/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Topics that brokers have and ZooKeeper doesn't, all at once: ZooKeeper lost its data, was restored from an old backup, or the brokers use another
 * one than before. Then each orphan replica may be the only copy. Signs of it, where no deletion of these topics was seen:
 * the internal topic with the consumer offsets is missing, which is never deleted in normal operation; or a large share of all topics.
 * And brokers still list them, or half of the brokers or more have them: a single broker with many orphans was down while their topics were deleted.
 * A topic that clients created again on other brokers counts while its old replicas are larger than the new ones.
 */
#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "problems_parts.h"

enum { LOST_MIN = 3, LOST_SHARE = 4 /* one in so many */, LOST_NAMED = 3 };

struct lost {
	struct map *names;       /* of the topics; the values mean nothing */
	struct strbuf first;     /* a few of them */
	size_t n_brokers;        /* that have replicas of them */
	size_t n_listed;         /* topics that brokers still list */
	size_t n_recreated;      /* topics whose name is in ZooKeeper again */
	int64_t size_bytes;
	bool has_offsets;
	bool names_offsets;      /* in `first` */
};

static void add_name(struct lost *ls, const struct cluster *cl, const char *name)
{
	if (map_find(ls->names, name) != NULL)
		return;
	map_set(ls->names, name, ls);
	ls->n_recreated += cluster_topic_find(cl, name) != NULL;
	ls->has_offsets |= str_same(name, "__consumer_offsets");
	if (map_count(ls->names) > LOST_NAMED)
		return;
	strbuf_printf(&ls->first, "%s%s", ls->first.len > 0 ? ", " : "", name);
	ls->names_offsets = ls->has_offsets;
}

bool problems_was_deleted(const struct cluster *cl, const char *topic)
{
	const struct deletion_history *hist = cluster_history_find(cl, topic);
	const struct topic *tp = cluster_topic_find(cl, topic);

	if (hist == NULL || hist->is_unmarked || hist->czxid == 0)
		return false;
	return tp == NULL ? hist->end == HISTORY_GONE : hist->end == HISTORY_RECREATED && hist->new_czxid == tp->identity.czxid;
}

bool problems_may_have_moved(const struct topic *tp)
{
	enum { CREATION_MS = 1000 }; /* the controller may add a topic id to a new node */

	return tp->changed.ms - tp->created.ms > CREATION_MS;
}

int64_t problems_assigned_bytes(const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	int64_t largest = -1;

	for (size_t i = 0; i < pt->n_replicas; i++) {
		const struct disk_replica *dr = cluster_disk_replica(cl, pt->ids[i], tp->name, pt->id, false, NULL);

		if (dr != NULL && dr->size_bytes > largest)
			largest = dr->size_bytes;
	}
	return largest;
}

/* A fast deletion shows no marker. The model drops its history when brokers disprove it. */
static bool may_be_deleted(const struct cluster *cl, const char *name)
{
	const struct deletion_history *hist = cluster_history_find(cl, name);

	return hist != NULL && (hist->is_unmarked || hist->czxid == 0 || problems_was_deleted(cl, name));
}

static bool is_lost(const struct cluster *cl, const struct disk_replica *orphan, bool has_new_id)
{
	const struct topic *tp = cluster_topic_find(cl, orphan->topic);
	const struct partition *pt;
	int64_t assigned;

	if (may_be_deleted(cl, orphan->topic))
		return false;
	if (tp == NULL)
		return true;
	pt = topic_partition_find(tp, orphan->partition);
	if (pt == NULL)
		return orphan->size_bytes > 0;
	if (has_new_id || problems_may_have_moved(tp))
		return false;
	assigned = problems_assigned_bytes(cl, tp, pt);
	return assigned >= 0 && orphan->size_bytes > assigned;
}

static void add_disks(struct lost *ls, const struct cluster *cl, const struct broker *br, int min_polls)
{
	const struct disks *ds = br->disks;
	bool has_any = false, has_new_id = false;

	for (size_t i = 0; i < cl->n_brokers; i++)
		has_new_id |= cluster_broker_returned_as(cl, cl->brokers[i]) == br;
	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (!dr->is_orphan || dr->orphan_polls < min_polls || !is_lost(cl, dr, has_new_id))
			continue;
		add_name(ls, cl, dr->topic);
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
	return ls->has_offsets || (n >= LOST_MIN && n * LOST_SHARE >= n - ls->n_recreated + cl->n_topics);
}

static char *describe_loss(const struct lost *ls)
{
	size_t n = map_count(ls->names);
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s %s ", UNITS_COUNT((int64_t)n), n == 1 ? "topic is" : "topics are");
	if (ls->n_brokers > 0)
		strbuf_printf(&text, "on the disks of %zu broker%s (%s)", ls->n_brokers, ls->n_brokers == 1 ? "" : "s", UNITS_BYTES(ls->size_bytes));
	else
		strbuf_put(&text, "still listed by brokers");
	strbuf_printf(&text, ", but not in ZooKeeper: %s%s%s. ", ls->first.s, n > LOST_NAMED ? " and others" : "",
		ls->has_offsets && !ls->names_offsets ? ", also __consumer_offsets" : "");
	if (ls->n_recreated > 0)
		strbuf_printf(&text, "For %zu of them, ZooKeeper has a new topic with the same name. ", ls->n_recreated);
	strbuf_put(&text, "ZooKeeper lost its data, or the brokers use another ZooKeeper or chroot than before.");
	return strbuf_take(&text);
}

/* `min_polls`: the answers that a broker must have given since ZooKeeper was read. */
static char *find_loss(const struct cluster *cl, int min_polls)
{
	char *text = NULL;
	struct lost ls = { 0 };

	if (behaviour_of(cl)->is_polled) /* Metadata omits topics, and has no times that would explain an orphan */
		return NULL;
	ls.names = map_new();
	strbuf_init(&ls.first);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks != NULL && disks_have_orphans(cl->brokers[i]->disks))
			add_disks(&ls, cl, cl->brokers[i], min_polls);
	/* Log dirs are queried less often than metadata, or not at all. */
	for (size_t i = 0; problems_zk_says(cl, &cl->topics_fact) && i < cl->n_md_only; i++)
		if (cl->md_only[i].polls >= min_polls && !strset_has(&cl->zk.markers, cl->md_only[i].name) && cluster_topic_find(cl, cl->md_only[i].name) == NULL &&
		    !may_be_deleted(cl, cl->md_only[i].name)) {
			add_name(&ls, cl, cl->md_only[i].name);
			ls.n_listed++;
		}
	if (is_loss(&ls, cl))
		text = describe_loss(&ls);
	strbuf_fini(&ls.first);
	map_free(&ls.names, NULL);
	return text;
}

char *problems_data_loss(const struct cluster *cl)
{
	return find_loss(cl, 0);
}

void scan_lost(const struct problem_scan *scan)
{
	char *text = find_loss(scan->cl, 1);

	if (text != NULL)
		problems_see(scan->tr, &SIGHTING(PROBLEM_DATA_LOST, .place = "/brokers/topics"), "%s", text);
	mem_free(&text);
}
