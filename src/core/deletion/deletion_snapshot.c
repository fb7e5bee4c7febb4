/* SPDX-License-Identifier: Apache-2.0 */
/* What holds for all deletions: the brokers one by one, the controller, and which markers it has taken up. */
#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "deletion_parts.h"

/* ---- brokers --------------------------------------------------------------------------------------- */

static wall_ms wall_of(const struct snapshot *snap, mono_ms at)
{
	return at.ms != 0 ? (wall_ms){ snap->now.ms - mono_since(snap->mono, at) } : (wall_ms){ 0 };
}

/* The last answer on log dirs is of this registration; by ZooKeeper's clock and ours, so that a broker that just started may
 * be taken for one that has not told for a while longer. */
static bool tells(const struct broker *br)
{
	return br->disks != NULL && br->disks_fact.know == KNOW_PRESENT && (br->since.ms == 0 || br->disks_seen.ms >= br->since.ms);
}

static enum reachability reachability_of(const struct snapshot *snap, const struct broker *br)
{
	enum know alive = cluster_broker_alive(snap->cl, br->id);

	if (alive != KNOW_PRESENT)
		return alive == KNOW_ABSENT ? BROKER_IS_DOWN : BROKER_STATUS_UNKNOWN;
	if (br->link.state != LINK_UP && cluster_broker_accepts(br) == KNOW_ABSENT)
		return BROKER_SILENT;
	if (br->disks_fact.know == KNOW_UNREADABLE)
		return BROKER_REFUSES;
	return tells(br) ? BROKER_REPORTS : BROKER_NOT_QUERIED;
}

/* When it last answered counts while it is silent only: else it would be news with every answer. */
static uint64_t stamp_of(const struct broker_status *bs)
{
	const struct broker *br = bs->br;
	const int64_t numbers[] = { bs->reach, bs->n_unread, broker_known_since(br).at.ms, br->identity.czxid, bs->told.ms, bs->silent.ms };
	uint64_t hash = hash_text(hash_bytes(HASH_START, numbers, sizeof(numbers)), bs->name);

	if (bs->reach == BROKER_SILENT)
		hash = hash_text(hash_int(hash, br->link.last_answer.ms), br->link.error);
	hash = hash_text(hash, br->disks_why);
	hash = hash_text(hash, broker_setting(br, "delete.topic.enable"));
	return hash_text(hash, kafka_config_find(&br->settings, "log.segment.delete.delay.ms"));
}

/* `was`: the broker at the last update, or NULL. */
static void fill_broker(const struct snapshot *snap, struct broker_status *bs, const struct broker *br, const struct broker_status *was)
{
	const struct endpoint *ep = br->has_info ? broker_main_endpoint(&br->info) : NULL;

	*bs = (struct broker_status){ .id = br->id, .br = br, .reach = (uint8_t)reachability_of(snap, br) };
	if (br->disks != NULL) {
		bs->n_unread = (uint16_t)disks_unread(br->disks);
		bs->told = br->disks_seen;
		bs->has_future = disks_have_futures(br->disks);
	}
	bs->answered = wall_of(snap, br->link.last_answer);
	if (ep == NULL || ep->host == NULL || ep->host[0] == '\0' || !str_printf(bs->name, sizeof(bs->name), "broker %d (%s)", br->id, ep->host))
		str_printf(bs->name, sizeof(bs->name), "broker %d", br->id);
	/* When a broker fell silent is seen here alone; it goes on when its session is over. */
	if (was != NULL && was->silent.ms != 0 && (bs->reach == BROKER_SILENT || bs->reach == BROKER_IS_DOWN))
		bs->silent = was->silent;
	else if (bs->reach == BROKER_SILENT)
		bs->silent = snap->now;
	bs->stamp = stamp_of(bs);
}

const struct broker_status *snapshot_broker(const struct snapshot *snap, int32_t id)
{
	size_t n = snap->n_brokers;
	size_t at = n > 0 ? (size_t)id - (size_t)snap->brokers[0].id : 0;

	/* Most clusters number their brokers without gaps. */
	if (at >= n || snap->brokers[at].id != id)
		at = lower_bound(i, n, snap->brokers[i].id < id);
	return at < n && snap->brokers[at].id == id ? &snap->brokers[at] : NULL;
}

/* ---- the controller ---------------------------------------------------------------------------------- */

static enum controller_status controller_status_of(const struct snapshot *snap)
{
	const struct cluster *cl = snap->cl;
	const struct broker_status *bs;

	if (fact_is_old(cl, &cl->controller_fact))
		return CONTROLLER_UNKNOWN;
	if (cl->controller_fact.know == KNOW_ABSENT)
		return CONTROLLER_ABSENT;
	if (cl->controller_fact.know != KNOW_PRESENT)
		return CONTROLLER_UNKNOWN;
	bs = snapshot_broker(snap, cl->controller.broker);
	return (bs != NULL && (bs->reach == BROKER_SILENT || bs->reach == BROKER_IS_DOWN)) || snap->is_denied ? CONTROLLER_SILENT : CONTROLLER_THERE;
}

/* The present controller has begun with it, or ended it. */
static bool is_taken_up(const struct snapshot *snap, const struct deletion_history *hist)
{
	if (hist->epoch_first < 0 || hist->epoch_first != snap->epoch || !hist->came)
		return false;
	return hist->end == HISTORY_GONE || hist->end == HISTORY_RECREATED || hist->pass_seen.ms != 0 ||
		(hist->ctrl_lists == KNOW_ABSENT && hist->ctrl_epoch == snap->epoch);
}

/* The controller reads all markers at once. If it has processed a later marker, it has seen this
 * marker too (P0 and P14 in rules.md). */
bool snapshot_is_processed(const struct snapshot *snap, const struct deletion_history *hist)
{
	return hist->marked.ms != 0 && snap->processed.ms > hist->marked.ms;
}

static void fill_controller(struct snapshot *snap, const struct snapshot *was)
{
	const struct cluster *cl = snap->cl;
	enum controller_status status = controller_status_of(snap);
	int32_t id = status == CONTROLLER_UNKNOWN || status == CONTROLLER_ABSENT ? BROKER_NONE : cl->controller.broker;
	bool is_same;

	snap->epoch = cl->zk.controller_epoch_fact.know == KNOW_PRESENT && !fact_is_old(cl, &cl->zk.controller_epoch_fact) ? cl->zk.controller_epoch : -1;
	snap->controller = (uint8_t)status;
	snap->controller_id = id;
	snap->brokers_zxid = cl->zk.brokers_zxid;
	snap->enabled = broker_may_delete(cluster_broker_find(cl, id));
	snap->disabled_id = BROKER_NONE;
	for (size_t i = 0; i < cl->n_brokers && snap->disabled_id == BROKER_NONE; i++)
		if (cl->brokers[i]->up && cl->brokers[i]->id != id && broker_may_delete(cl->brokers[i]) == 0)
			snap->disabled_id = cl->brokers[i]->id;
	snap->elected = cl->controller_fact.know == KNOW_PRESENT ? cl->zk.controller_since : (wall_ms){ 0 };
	/* Seen to come: then our clock is the better one, as it is that of answers. Not so what changed while the session was lost. */
	if (was != NULL && was->elected_seen && id == was->controller_id && snap->epoch == was->epoch) {
		snap->elected = was->elected;
		snap->elected_seen = true;
	} else if (was != NULL && was->is_fresh && snap->is_fresh && id != BROKER_NONE && was->epoch >= 0 && snap->epoch > was->epoch) {
		snap->elected = snap->now;
		snap->elected_seen = true;
	}
	is_same = was != NULL && snap->controller == was->controller && id == was->controller_id;
	snap->controller_at = is_same ? was->controller_at : snap->mono;
	snap->controller_settled = mono_since(snap->mono, snap->controller_at) >= DELETION_SETTLE_MS;
	/* Found so at the first update, it is told at once: a batch command looks once, and an election is short. */
	snap->controller_lasts = (status == CONTROLLER_ABSENT || status == CONTROLLER_SILENT) &&
		(snap->controller_settled || was == NULL || (is_same && was->controller_lasts) || (status == CONTROLLER_ABSENT && was->controller == CONTROLLER_UNKNOWN));
}

static bool has_leader(const struct topic *tp)
{
	for (size_t i = 0; tp != NULL && i < tp->n_parts; i++)
		if (tp->parts[i].leader >= 0)
			return true;
	return false;
}

static void find_keeper(struct snapshot *snap, const struct deletion_history *hist)
{
	if (hist->end != HISTORY_MARKER_GONE || hist->pass_seen.ms == 0 || snap->keeper != BROKER_NONE || !has_leader(cluster_topic_find(snap->cl, hist->topic)))
		return;
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (hist->replicas[i].gone.ms == 0 && cluster_broker_alive(snap->cl, hist->replicas[i].broker) == KNOW_ABSENT) {
			snap->keeper = hist->replicas[i].broker;
			snap->kept = hist->topic;
			snap->kept_czxid = hist->czxid;
			return;
		}
}

static void fill_history(struct snapshot *snap)
{
	size_t most = 0;

	snap->keeper = BROKER_NONE;
	for (size_t i = 0; i < snap->cl->n_histories; i++) {
		const struct deletion_history *hist = snap->cl->histories[i];

		find_keeper(snap, hist);
		if (hist->marked.ms > snap->processed.ms && is_taken_up(snap, hist))
			snap->processed = hist->marked;
		if (hist->n_replicas > most)
			most = hist->n_replicas;
	}
	snap->of = mem_array(most + 1, sizeof(*snap->of));
}

void snapshot_fill(struct snapshot *snap, const struct snapshot *was)
{
	const struct cluster *cl = snap->cl;

	snap->is_fresh = !cluster_is_stale(cl);
	snap->in_migration = cluster_in_migration(cl);
	snap->is_alone = cl->n_links_up == 0;
	snap->is_denied = !snap->is_alone && cluster_controller_is_denied(cl);
	snap->has_none_up = cluster_brokers_are_known(cl) && cluster_brokers_up(cl) == 0;
	snap->has_offline = topic_count(&cl->totals, PT_OFFLINE) > 0;
	snap->n_brokers = cl->n_brokers;
	snap->brokers = cl->n_brokers > 0 ? mem_array(cl->n_brokers, sizeof(*snap->brokers)) : NULL;
	for (size_t i = 0; i < cl->n_brokers; i++)
		fill_broker(snap, &snap->brokers[i], cl->brokers[i], was != NULL ? snapshot_broker(was, cl->brokers[i]->id) : NULL);
	fill_controller(snap, was);
	fill_history(snap);
}

void snapshot_fini(struct snapshot *snap)
{
	mem_free(&snap->brokers);
	mem_free(&snap->of);
}

/* ---- clocks ------------------------------------------------------------------------------------------ */

static void sooner(mono_ms *at, const struct snapshot *snap, wall_ms then)
{
	int64_t left = then.ms - snap->now.ms;

	if (left > 0)
		*at = mono_earliest(*at, (mono_ms){ snap->mono.ms + left });
}

mono_ms deletion_comes_at(const struct deletion_analysis *an)
{
	mono_ms at = { 0 };

	sooner(&at, an->snap, an->hist->marked);
	sooner(&at, an->snap, an->snap->elected);
	for (size_t i = 0; i < an->hist->n_replicas; i++) {
		wall_ms gone = an->hist->replicas[i].gone, asked = wall_latest(gone, an->begun);

		if (gone.ms != 0)
			sooner(&at, an->snap, (wall_ms){ gone.ms + DELETION_ANSWER_MS });
		if (gone.ms != 0 && asked.ms <= an->snap->now.ms)
			sooner(&at, an->snap, (wall_ms){ asked.ms + DELETION_ANSWER_MS });
		if (an->brokers[i] != NULL) {
			sooner(&at, an->snap, an->brokers[i]->br->since);
			sooner(&at, an->snap, (wall_ms){ an->brokers[i]->br->since.ms + DELETION_ANSWER_MS });
		}
	}
	return at;
}
