/* SPDX-License-Identifier: Apache-2.0 */
/* What holds for all deletions: the brokers one by one, the controller, and which markers it has taken up. */
#include <string.h>

#include "base/str.h"
#include "deletion_parts.h"

/* ---- brokers --------------------------------------------------------------------------------------- */

static wall_ms wall_of(const struct snapshot *sc, mono_ms at)
{
	return at.ms != 0 ? (wall_ms){ sc->now.ms - mono_since(sc->mono, at) } : (wall_ms){ 0 };
}

/* The last answer on log dirs is of this registration; by ZooKeeper's clock and ours, so that a broker that just started may
 * be taken for one that has not told for a while longer. */
static bool tells(const struct broker *br)
{
	return br->disks != NULL && br->disks_fact.know == KNOW_PRESENT && (br->since.ms == 0 || br->disks_seen.ms >= br->since.ms);
}

static enum reachability host_word(const struct snapshot *sc, const struct broker *br)
{
	enum know alive = cluster_broker_alive(sc->cl, br->id);

	if (alive != KNOW_PRESENT)
		return alive == KNOW_ABSENT ? BROKER_IS_DOWN : BROKER_STATUS_UNKNOWN;
	if (br->link.state == LINK_FAILED || (br->link.state == LINK_CONNECTING && br->link.error[0] != '\0'))
		return BROKER_SILENT;
	if (br->disks_fact.know == KNOW_UNREADABLE)
		return BROKER_REFUSES;
	return tells(br) ? BROKER_REPORTS : BROKER_NOT_QUERIED;
}

static void fill_host(const struct snapshot *sc, struct broker_status *ho, const struct broker *br)
{
	const struct zk_endpoint *ep = br->has_info ? zk_broker_main_endpoint(&br->info) : NULL;

	*ho = (struct broker_status){ .id = br->id, .br = br, .reach = (uint8_t)host_word(sc, br) };
	if (br->disks != NULL) {
		ho->n_unread = (uint16_t)disks_unread(br->disks);
		ho->told = br->disks_seen;
		for (size_t i = 0; i < br->disks->n_dirs; i++)
			ho->has_future |= br->disks->dirs[i].n_future > 0;
	}
	ho->answered = wall_of(sc, br->link.last_answer);
	if (ep == NULL || ep->host == NULL || ep->host[0] == '\0' || !str_printf(ho->name, sizeof(ho->name), "broker %d (%s)", br->id, ep->host))
		str_printf(ho->name, sizeof(ho->name), "broker %d", br->id);
}

const struct broker_status *snapshot_broker(const struct snapshot *sc, int32_t id)
{
	size_t lo = 0, hi = sc->n_brokers;
	int64_t at = hi > 0 ? (int64_t)id - sc->brokers[0].id : -1;

	/* Most clusters number their brokers without gaps. */
	if (at >= 0 && (uint64_t)at < hi && sc->brokers[at].id == id)
		return &sc->brokers[at];
	while (lo < hi) {
		size_t mid = lo + (hi - lo) / 2;

		if (sc->brokers[mid].id == id)
			return &sc->brokers[mid];
		if (sc->brokers[mid].id < id)
			lo = mid + 1;
		else
			hi = mid;
	}
	return NULL;
}

/* ---- the controller ---------------------------------------------------------------------------------- */

static enum controller_status controller_word(const struct snapshot *sc)
{
	const struct cluster *cl = sc->cl;
	const struct broker_status *ho;

	if (fact_is_old(cl, &cl->controller_fact))
		return CONTROLLER_UNKNOWN;
	if (cl->controller_fact.know == KNOW_ABSENT)
		return CONTROLLER_ABSENT;
	if (cl->controller_fact.know != KNOW_PRESENT)
		return CONTROLLER_UNKNOWN;
	ho = snapshot_broker(sc, cl->controller.broker);
	return (ho != NULL && (ho->reach == BROKER_SILENT || ho->reach == BROKER_IS_DOWN)) || sc->is_denied ? CONTROLLER_SILENT : CONTROLLER_THERE;
}

/* The present controller has begun with it, or ended it. */
static bool is_taken_up(const struct snapshot *sc, const struct deletion_history *wi)
{
	if (wi->epoch_first < 0 || wi->epoch_first != sc->epoch || !wi->came)
		return false;
	return wi->end == HISTORY_GONE || wi->end == HISTORY_RECREATED || wi->pass_seen.ms != 0 ||
		(wi->ctrl_lists == KNOW_ABSENT && wi->ctrl_epoch == sc->epoch);
}

/* The controller reads all markers at once. If it has processed a later marker, it has seen this
 * marker too (P0 and P14 in doc/deletion-rules.md). */
bool snapshot_is_processed(const struct snapshot *sc, const struct deletion_history *wi)
{
	return wi->marked.ms != 0 && sc->processed.ms > wi->marked.ms;
}

static void fill_controller(struct snapshot *sc, const struct snapshot *was)
{
	const struct cluster *cl = sc->cl;
	enum controller_status reach = controller_word(sc);
	int32_t id = reach == CONTROLLER_UNKNOWN || reach == CONTROLLER_ABSENT ? BROKER_NONE : cl->controller.broker;
	bool is_same;

	sc->epoch = cl->controller_epoch_fact.know == KNOW_PRESENT && !fact_is_old(cl, &cl->controller_epoch_fact) ? cl->controller_epoch : -1;
	sc->controller = (uint8_t)reach;
	sc->controller_id = id;
	sc->enabled = broker_may_delete(cluster_broker_find(cl, id));
	sc->disabled_id = BROKER_NONE;
	for (size_t i = 0; i < cl->n_brokers && sc->disabled_id == BROKER_NONE; i++)
		if (cl->brokers[i]->up && cl->brokers[i]->id != id && broker_may_delete(cl->brokers[i]) == 0)
			sc->disabled_id = cl->brokers[i]->id;
	sc->elected = cl->controller_fact.know == KNOW_PRESENT ? cl->controller_since : (wall_ms){ 0 };
	/* Seen to come: then our clock is the better one, as it is that of answers. Not so what changed while the session was lost. */
	if (was != NULL && was->elected_seen && id == was->controller_id && sc->epoch == was->epoch) {
		sc->elected = was->elected;
		sc->elected_seen = true;
	} else if (was != NULL && was->is_fresh && sc->is_fresh && id != BROKER_NONE && was->epoch >= 0 && sc->epoch > was->epoch) {
		sc->elected = sc->now;
		sc->elected_seen = true;
	}
	is_same = was != NULL && sc->controller == was->controller && id == was->controller_id;
	sc->controller_at = is_same ? was->controller_at : sc->mono;
	sc->controller_settled = mono_since(sc->mono, sc->controller_at) >= DELETION_SETTLE_MS;
	/* Found so at the first look, it is told at once: a batch command looks once, and an election is short. */
	sc->controller_lasts = (reach == CONTROLLER_ABSENT || reach == CONTROLLER_SILENT) &&
		(sc->controller_settled || was == NULL || (is_same && was->controller_lasts) || (reach == CONTROLLER_ABSENT && was->controller == CONTROLLER_UNKNOWN));
}

static bool has_leader(const struct topic *tp)
{
	for (size_t i = 0; tp != NULL && i < tp->n_parts; i++)
		if (tp->parts[i].leader >= 0)
			return true;
	return false;
}

static void find_keeper(struct snapshot *sc, const struct deletion_history *wi)
{
	if (wi->end != HISTORY_MARKER_GONE || wi->pass_seen.ms == 0 || sc->keeper != BROKER_NONE || !has_leader(cluster_topic_find(sc->cl, wi->topic)))
		return;
	for (size_t i = 0; i < wi->n_replicas; i++)
		if (wi->replicas[i].gone.ms == 0 && cluster_broker_alive(sc->cl, wi->replicas[i].broker) == KNOW_ABSENT) {
			sc->keeper = wi->replicas[i].broker;
			sc->kept = wi->topic;
			sc->kept_czxid = wi->czxid;
			return;
		}
}

static void fill_history(struct snapshot *sc)
{
	size_t most = 0;

	sc->keeper = BROKER_NONE;
	for (size_t i = 0; i < sc->cl->n_histories; i++) {
		const struct deletion_history *wi = sc->cl->histories[i];

		find_keeper(sc, wi);
		if (wi->marked.ms > sc->processed.ms && is_taken_up(sc, wi))
			sc->processed = wi->marked;
		if (wi->n_replicas > most)
			most = wi->n_replicas;
	}
	sc->of = mem_array(most + 1, sizeof(*sc->of));
}

void snapshot_fill(struct snapshot *sc, const struct snapshot *was)
{
	const struct cluster *cl = sc->cl;

	sc->is_fresh = !cluster_is_stale(cl);
	sc->in_migration = cluster_in_migration(cl);
	sc->is_alone = cl->n_links_up == 0;
	sc->is_denied = !sc->is_alone && cluster_controller_is_denied(cl);
	sc->has_none_up = cluster_brokers_are_known(cl) && cluster_brokers_up(cl) == 0;
	sc->has_offline = cl->totals.by_flag[__builtin_ctz(PT_OFFLINE)] > 0;
	sc->n_brokers = cl->n_brokers;
	sc->brokers = cl->n_brokers > 0 ? mem_array(cl->n_brokers, sizeof(*sc->brokers)) : NULL;
	for (size_t i = 0; i < cl->n_brokers; i++)
		fill_host(sc, &sc->brokers[i], cl->brokers[i]);
	fill_controller(sc, was);
	fill_history(sc);
}

void snapshot_fini(struct snapshot *sc)
{
	mem_free(&sc->brokers);
	mem_free(&sc->of);
}

/* ---- clocks ------------------------------------------------------------------------------------------ */

static void sooner(mono_ms *at, const struct snapshot *sc, wall_ms then)
{
	int64_t left = then.ms - sc->now.ms;

	if (left > 0 && (at->ms == 0 || sc->mono.ms + left < at->ms))
		at->ms = sc->mono.ms + left;
}

mono_ms deletion_comes_at(const struct deletion_analysis *lk)
{
	mono_ms at = { 0 };

	sooner(&at, lk->sc, lk->wi->marked);
	sooner(&at, lk->sc, lk->sc->elected);
	for (size_t i = 0; i < lk->wi->n_replicas; i++)
		if (lk->brokers[i] != NULL) {
			sooner(&at, lk->sc, lk->brokers[i]->br->since);
			sooner(&at, lk->sc, (wall_ms){ lk->brokers[i]->br->since.ms + DELETION_ANSWER_MS });
		}
	return at;
}
