/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Assignments as brokers report them. Metadata shows a reassignment as a plain, longer list of
 * replicas, and only ListPartitionReassignments shows what is added and removed. The two answers
 * are from different moments, so a list that may be a reassignment is held back until both agree.
 */
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/metadata.h"
#include "model_priv.h"

/* A partition has all its original replicas until the move ends. */
static bool has_ended(const struct assignment *move, const struct md_partition *mp)
{
	for (uint32_t i = 0; i < move->replicas.n; i++) {
		int32_t id = move->replicas.v[i];
		bool is_original = !ids_has(move->adding.v, move->adding.n, id);

		if (is_original && !ids_has(mp->replicas, mp->n_replicas, id))
			return true;
	}
	return false;
}

static bool may_be_moving(const struct partition *pt, const struct md_partition *mp)
{
	return (int64_t)mp->n_replicas > partition_rf(pt) ||
		(pt->n_removing > 0 && mp->n_replicas == pt->n_replicas);
}

/* The end of a move removes the old replicas, and leaves the new ones in sync. */
static bool looks_unfinished(const struct partition *pt, const struct md_partition *mp)
{
	if (pt->n_removing > 0 && ids_same(pt->ids, pt->n_replicas, mp->replicas, mp->n_replicas))
		return true;
	for (uint32_t i = 0; i < mp->n_replicas; i++) {
		int32_t id = mp->replicas[i];
		bool is_new = !ids_has(pt->ids, pt->n_replicas, id) ||
			ids_has(partition_adding(pt), pt->n_adding, id);

		if (is_new && !ids_has(mp->isr, mp->n_isr, id))
			return true;
	}
	return false;
}

/* The result borrows its lists. */
static struct assignment assignment_of(const struct partition *pt)
{
	int32_t *adding = pt->ids + pt->n_replicas;

	return (struct assignment){ pt->id, { pt->ids, pt->n_replicas }, { adding, pt->n_adding },
		{ adding + pt->n_adding, pt->n_removing } };
}

static bool is_assigned(const struct partition *pt, const struct assignment *as)
{
	struct assignment has = assignment_of(pt);

	return ids_same(has.replicas.v, has.replicas.n, as->replicas.v, as->replicas.n) &&
		ids_same(has.adding.v, has.adding.n, as->adding.v, as->adding.n) &&
		ids_same(has.removing.v, has.removing.n, as->removing.v, as->removing.n);
}

static struct assignment merged(const struct cluster *cl, const char *topic, struct partition *pt,
	const struct md_partition *mp, mono_ms now)
{
	const struct assignment *move = cluster_listed_move(cl, topic, mp->partition);

	if (cl->mode != MODE_ZOOKEEPER && model_is_behind(pt, mp))
		return assignment_of(pt);
	if (pt && move && has_ended(move, mp) && looks_unfinished(pt, mp))
		move = NULL; /* the next move has begun, and isn't listed yet */
	bool expects_list = cl->reassigning_fact.know == KNOW_PRESENT ||
		(cl->lacks_controller && cl->reassigning_asked.ms);

	if (pt && !move && expects_list && may_be_moving(pt, mp)) {
		dur_ms patience = looks_unfinished(pt, mp) ? cluster_cache_delay(cl) : 0;

		if (!pt->held_since.ms)
			pt->held_since = now;
		if (cl->reassigning_asked.ms < pt->held_since.ms + patience)
			return assignment_of(pt);
	}
	if (pt)
		pt->held_since.ms = 0;
	if (move && !has_ended(move, mp))
		return *move;
	int32_t *borrowed = (int32_t *)(uintptr_t)mp->replicas; /* only read */

	return (struct assignment){ mp->partition, .replicas = { borrowed, mp->n_replicas } };
}

/* Frees `list`. */
static bool assign(struct model *md, struct topic *tp, struct assignment *list, size_t n,
	const struct event *ev)
{
	bool differs = n != tp->n_parts;

	for (size_t i = 0; i < n && !differs; i++)
		differs = list[i].partition != tp->parts[i].id ||
			!is_assigned(&tp->parts[i], &list[i]);
	if (differs) {
		model_topic_assign(md, tp, list, n, ev);
		model_topic_mark(md, tp);
		md->cl.structure_gen++;
	}
	mem_free(&list);
	return differs;
}

bool model_assign_reported(
	struct model *md, struct topic *tp, const struct md_topic *mt, const struct event *ev)
{
	struct assignment *list = mem_array(mt->n_partitions + 1, sizeof(*list));

	for (uint32_t i = 0; i < mt->n_partitions; i++)
		list[i] = merged(&md->cl, tp->name,
			model_partition_find(tp, mt->partitions[i].partition), &mt->partitions[i],
			ev->seen);
	return assign(md, tp, list, mt->n_partitions, ev);
}

void model_assign_listed(struct model *md, const struct event *ev)
{
	const struct reassigning_list *moves = &md->cl.reassigning;

	for (size_t m = 0; m < moves->n; m++) {
		struct topic *tp = map_find(md->cl.topic_by_name, moves->v[m].topic);

		if (!tp || tp->node.source != SOURCE_BROKERS ||
			(m > 0 && str_same(tp->name, moves->v[m - 1].topic)))
			continue;
		struct assignment *list = mem_array(tp->n_parts + 1, sizeof(*list));

		for (size_t i = 0; i < tp->n_parts; i++) {
			const struct assignment *move =
				cluster_listed_move(&md->cl, tp->name, tp->parts[i].id);

			if (move)
				tp->parts[i].held_since.ms = 0;
			list[i] = move ? *move : assignment_of(&tp->parts[i]);
		}
		if (assign(md, tp, list, tp->n_parts, ev))
			model_disks_reflag(md, tp->name);
	}
}
