/* SPDX-License-Identifier: Apache-2.0 */
#include "view/overview/overview_facts.h"

#include "base/hash.h"
#include "base/mem.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"
#include "core/rates/full_dirs.h"
#include "core/throttles/throttle.h"
#include "core/problems/problems.h"
#include "view/list/view.h"
#include "view/text/disk_text.h"
#include "view/list/rate_fields.h"
#include "view/text/topic_facts.h"

enum { THROTTLES_NAMED = 4 };

/* One topic's share, by its index in cluster.topics; holds while topics_gen stays. */
struct overview_tally {
	struct since since[OVERVIEW_KINDS];
	struct topic_hurts hurts;
	uint32_t only_moving;
	int32_t prefers;             /* as overview_sums.prefers */
	bool has[OVERVIEW_KINDS];
};

/* What the causes of under-replication depend on, beyond the topic itself. */
static const uint32_t cause_bits = CHG_DISKS | CHG_METADATA | CHG_REASSIGN;

static const struct { unsigned flag; enum topic_state state; } kinds[OVERVIEW_KINDS] = {
	[OVERVIEW_OFFLINE] = { PT_OFFLINE, TOPIC_OFFLINE }, [OVERVIEW_UNDER_MIN] = { PT_UNDER_MIN, TOPIC_UNDER_MIN },
	[OVERVIEW_UNDER] = { PT_UNDER, TOPIC_UNDER }, [OVERVIEW_MOVING] = { PT_MOVING, TOPIC_MOVING },
};

/* ---- topics ------------------------------------------------------------------- */

static bool lacks_only_added(const struct partition *pt)
{
	return (pt->flags & (PT_KNOWN | PT_UNDER)) == PT_KNOWN && partition_is_copying(pt);
}

/* Joins two values of overview_sums.prefers. */
static int32_t preferred_by_both(int32_t a, int32_t b)
{
	return a == BROKER_NONE ? b : b == BROKER_NONE || a == b ? a : OVERVIEW_SEVERAL;
}

static struct overview_tally tally_of(const struct overview_sums *os, const struct cluster *cl, const struct topic *tp)
{
	struct overview_tally ta = { .prefers = BROKER_NONE };

	for (int k = 0; k < OVERVIEW_KINDS; k++) {
		ta.has[k] = topic_count(&tp->counts, kinds[k].flag) > 0;
		if (ta.has[k])
			ta.since[k] = topic_since(tp, kinds[k].state);
	}
	for (size_t i = 0; ta.has[OVERVIEW_MOVING] && i < tp->n_parts; i++)
		ta.only_moving += lacks_only_added(&tp->parts[i]);
	for (size_t i = 0; topic_count(&tp->counts, PT_NOT_PREFERRED) > 0 && i < tp->n_parts; i++)
		if (tp->parts[i].flags & PT_NOT_PREFERRED)
			ta.prefers = preferred_by_both(ta.prefers, tp->parts[i].ids[0]);
	if (!os->skips_causes)
		topic_hurts_find(&ta.hurts, cl, tp, &os->failed);
	return ta;
}

static void sum_add(struct overview_sum *su, const struct overview_tally *ta, int k, size_t index)
{
	if (!ta->has[k])
		return;
	if (su->n_topics++ == 0)
		*su = (struct overview_sum){ 1, index, { { 0 }, true } };
	if (ta->since[k].at.ms && (!su->since.at.ms || ta->since[k].at.ms < su->since.at.ms))
		su->since.at = ta->since[k].at;
	su->since.exact &= ta->since[k].exact;
}

static bool adds_to_sums(const struct overview_tally *ta)
{
	for (int k = 0; k < OVERVIEW_KINDS; k++)
		if (ta->has[k])
			return true;
	return ta->hurts.n > 0 || ta->prefers != BROKER_NONE;
}

static void sums_add_up(struct overview_sums *os, const struct cluster *cl)
{
	for (int k = 0; k < OVERVIEW_KINDS; k++)
		os->of[k] = (struct overview_sum){ .n_topics = 0 };
	os->only_moving = 0;
	os->prefers = BROKER_NONE;
	os->causes.n = 0;
	for (size_t i = 0; i < os->n_tallies; i++) {
		health_causes_add(&os->causes, cl->topics[i]->name, &os->tallies[i].hurts);
		os->prefers = preferred_by_both(os->prefers, os->tallies[i].prefers);
		for (int k = 0; k < OVERVIEW_KINDS; k++)
			sum_add(&os->of[k], &os->tallies[i], k, i);
		os->only_moving += os->tallies[i].only_moving;
	}
}

static void tallies_fini(struct overview_sums *os)
{
	for (size_t i = 0; i < os->n_tallies; i++)
		topic_hurts_fini(&os->tallies[i].hurts);
	mem_free(&os->tallies);
	os->n_tallies = 0;
}

/* True if other brokers are silent, or if a broker with an offline log dir has answered again. */
static bool update_faults(struct overview_sums *os, const struct cluster *cl)
{
	uint64_t before = os->faults;

	os->faults = 0;
	ids_fini(&os->failed);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (cluster_broker_is_silent(cl, br))
			os->faults = hash_int(os->faults, (int64_t)i + 1);
		if (br->up && br->disks && disks_offline(br->disks) > 0) {
			ids_push(&os->failed, br->id);
			os->faults = hash_int(os->faults, br->disks_seen.ms);
		}
	}
	return os->faults != before;
}

static bool lacks_only_down_followers(const struct overview_tally *ta)
{
	for (size_t i = 0; i < ta->hurts.n; i++)
		if (ta->hurts.v[i].kind != CAUSE_BROKER_DOWN)
			return false;
	return !ta->has[OVERVIEW_OFFLINE];
}

/* Causes of topics that did not change themselves: all where a broker came, went or has a new fault, else those that are more than a
 * broker that is down. True when any was looked at. */
static bool look_at_causes(struct overview_sums *os, const struct cluster *cl, uint32_t bits)
{
	bool is_all = update_faults(os, cl) || (bits & CHG_BROKERS), any = false;
	bool is_healthy = os->of[OVERVIEW_UNDER].n_topics + os->of[OVERVIEW_UNDER_MIN].n_topics == 0;

	if (!is_all && !(bits & cause_bits))
		return false;
	if (is_healthy && os->causes.n == 0 && os->failed.n == 0)
		return false;
	for (size_t i = 0; i < os->n_tallies; i++) {
		struct overview_tally *ta = &os->tallies[i];

		if (!is_all && lacks_only_down_followers(ta))
			continue;
		topic_hurts_find(&ta->hurts, cl, cl->topics[i], &os->failed);
		any = true;
	}
	return any;
}

static void update_topics(struct overview_sums *os, const struct cluster *cl, const struct changes *ch)
{
	bool any;

	if (!ch || !os->tallies || os->gen != cl->topics_gen || os->n_tallies != cl->n_topics) {
		tallies_fini(os);
		os->tallies = mem_array(cl->n_topics + 1, sizeof(*os->tallies));
		os->n_tallies = cl->n_topics;
		os->gen = cl->topics_gen;
		update_faults(os, cl);
		for (size_t i = 0; i < cl->n_topics; i++)
			os->tallies[i] = tally_of(os, cl, cl->topics[i]);
		sums_add_up(os, cl);
		return;
	}
	any = !os->skips_causes && look_at_causes(os, cl, ch->bits);
	for (size_t i = 0; i < ch->n_topics; i++) {
		bool is_there;
		size_t at = cluster_topic_place(cl, ch->topics[i]->name, &is_there);

		if (!is_there)
			continue;
		any |= adds_to_sums(&os->tallies[at]);
		topic_hurts_fini(&os->tallies[at].hurts);
		os->tallies[at] = tally_of(os, cl, cl->topics[at]);
		any |= adds_to_sums(&os->tallies[at]);
	}
	if (any)
		sums_add_up(os, cl);
}

/* ---- brokers -------------------------------------------------------------------- */

static void dirs_add(struct overview_dirs *od, const struct broker *br, const struct disk_dir *dir)
{
	int used = disk_dir_used(dir);

	od->n_dirs++;
	od->size_bytes = disk_bytes_plus(od->size_bytes, dir->size_bytes);
	if (disk_dir_is_offline(dir)) {
		od->n_offline++;
		return;
	}
	bool is_cause = dir_full_level(br, dir) != DIR_FINE;

	od->n_unsized += used < 0;
	if (!is_cause && broker_has_rates(br) && dir->overdue && dir->overdue->retention.state == RETENTION_FAILS)
		od->overdue_topic = br->disks->replicas[dir->overdue->at].topic;
	if (dir_is_filling(br, dir) && (!od->filling || dir->until_full < od->filling_dir->until_full)) {
		od->filling = br;
		od->filling_dir = dir;
	}
	if (used >= 0 && (!od->fullest || used > od->fullest_used)) {
		od->fullest = br;
		od->fullest_dir = dir;
		od->fullest_used = used;
	}
}

struct overview_dirs overview_dirs(const struct cluster *cl)
{
	struct overview_dirs od = { .n_brokers = 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct disks *ds = cl->brokers[i]->disks;

		if (!ds)
			continue;
		od.n_brokers++;
		for (size_t d = 0; d < ds->n_dirs; d++) {
			dirs_add(&od, cl->brokers[i], &ds->dirs[d]);
			if (!broker_disks_are_old(cl, cl->brokers[i]))
				od.n_future += ds->dirs[d].n_future;
		}
	}
	return od;
}

/* ---- throttles -------------------------------------------------------------------- */

static void count_throttles(struct overview_throttles *ot, const struct throttles *th)
{
	const struct throttle *last = NULL;
	SCOPED_STRBUF(left);
	size_t owners = 0;

	mem_free(&ot->left);
	*ot = (struct overview_throttles){ .n_left = th->n_leftover, .n_unread = th->n_unread, .has_unknown_run = th->has_unknown_run };
	for (size_t i = 0; i < th->n; i++) {
		const struct throttle *to = &th->v[i];

		ot->n += to->use != THROTTLE_EMPTY;
		ot->n_unused += to->use == THROTTLE_UNUSED;
		/* The throttles of one broker or topic follow each other. */
		if (to->use != THROTTLE_LEFT || (last && last->broker == to->broker && str_same(last->topic, to->topic)))
			continue;
		last = to;
		if (owners++ < THROTTLES_NAMED)
			strbuf_printf(&left, "%s%s %s", owners > 1 ? ", " : "", to->scope, to->name);
	}
	if (owners > THROTTLES_NAMED)
		strbuf_printf(&left, " and %zu more", owners - THROTTLES_NAMED);
	ot->left = strbuf_take(&left);
}

/* ---- all ---- */

/* The throttles and the unlisted replicas can each cost a pass over the topics. */
void overview_sums_update(struct overview_sums *os, const struct view *view, const struct changes *ch)
{
	if (view->reasons & VIEW_THROTTLE_CHANGES)
		count_throttles(&os->throttles, problems_throttles_of(view->world->problems, view->cl));
	if (!os->skips_causes && (view->reasons & (CHG_DISKS | CHG_TOPICS | CHG_BROKERS | CHG_CLUSTER)))
		os->n_unlisted = unlisted_total(view->cl);
	update_topics(os, view->cl, ch);
}

void overview_sums_fini(struct overview_sums *os)
{
	tallies_fini(os);
	ids_fini(&os->failed);
	health_causes_fini(&os->causes);
	mem_free(&os->throttles.left);
}
