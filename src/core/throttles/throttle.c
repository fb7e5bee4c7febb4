/* SPDX-License-Identifier: Apache-2.0 */
/*
 * First the running moves are gathered, each with the lists of its topic; then each setting that
 * is there is held against those that concern its broker or topic. Costs: a pass over topics, and one over replicas of moves for each of
 * the two rates.
 */
#include "core/throttles/throttle.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"
#include "core/throttles/held_replicas.h"
#include "core/throttles/rate_mark.h"
#include "core/throttles/throttle_advice.h"

const char *const throttle_setting_names[THROTTLE_SETTINGS] = {
	[THROTTLE_LEADER_RATE] = "leader.replication.throttled.rate",
	[THROTTLE_FOLLOWER_RATE] = "follower.replication.throttled.rate",
	[THROTTLE_DIR_RATE] = "replica.alter.log.dirs.io.max.bytes.per.second",
	[THROTTLE_LEADER_LIST] = "leader.replication.throttled.replicas",
	[THROTTLE_FOLLOWER_LIST] = "follower.replication.throttled.replicas",
};

static const char wrong_list[] = "the value is not a list of partition:broker, so brokers keep the previous one";
static const char wrong_rate[] = "the value is not a number of bytes per second";
static const char hidden_rate[] = "the brokers hide the value, as Kafka does up to 2.5.0";
static const char disks_unknown[] = "the log dirs of the broker are unknown";
static const char disks_before[] = "the broker has not reported its log dirs since the throttle was set";
static const char others_unknown[] = "some topic configs can't be read, and may name this broker";
static const char version_unknown[] = "a default rate has no effect before Kafka 3.9, and the version of a broker is unknown";
static const char topics_unlisted[] = "the broker may have replicas of topics that aren't listed, and these may use the rate";
static const char lists_unknown[] = "the throttled replicas of a moving topic are unknown";

static const char *moves_unread(const struct cluster *cl)
{
	return behaviour_of(cl)->has_znodes ? "some topics or /admin/reassign_partitions can't be read, so a move may be running"
					    : "the controller hasn't listed its reassignments, so a move may be running";
}

const char *throttle_setting_name(enum throttle_setting setting)
{
	return throttle_setting_names[setting];
}

/* ---- what moves ---------------------------------------------------------------------------- */

/* Of one topic: a list of each side. An unread config, or a value that can't be read, is not no list. */
struct side {
	struct throttle_list list;
	bool is_known;
};

struct moving_topic {
	const struct topic *tp;
	size_t first, n;         /* its moves */
	struct side sides[2];    /* THROTTLE_LEADER_LIST, THROTTLE_FOLLOWER_LIST */
};

struct moving {
	size_t of;               /* index of its topic */
	const struct partition *pt;
	const struct zk_move *asked; /* NULL: only the topic node tells of it */
};

/* A broker that a move concerns: it has a replica, or is to have one. */
struct share {
	int32_t broker;
	uint32_t move;           /* index */
};

struct scan {
	const struct cluster *cl;
	const struct zk_move **orders; /* of /admin/reassign_partitions, sorted by topic, partition */
	struct moving_topic *topics; /* sorted by name */
	size_t n_topics, cap_topics;
	struct moving *v;        /* sorted by topic, partition */
	size_t n, cap;
	bool is_whole;           /* no other move can be running */
	struct share *shares;    /* sorted by broker, move */
	size_t n_shares;
	struct throttles *out;
	size_t cap_out;
};

bool throttle_list_of(const struct topic *tp, enum throttle_setting setting, struct throttle_list *out)
{
	const char *text = kafka_config_find(&tp->config, throttle_setting_names[setting]);

	memset(out, 0, sizeof(*out));
	return (text == NULL || throttle_list_parse(text, out)) && fact_is_known(&tp->config_fact);
}

static int order_cmp(const void *a, const void *b)
{
	const struct zk_move *x = *(const struct zk_move *const *)a, *y = *(const struct zk_move *const *)b;
	int by = topic_name_cmp(x->topic, y->topic);

	return by != 0 ? by : (x->partition > y->partition) - (x->partition < y->partition);
}

static void sort_orders(struct scan *sc)
{
	const struct zk_reassign *re = &sc->cl->zk.reassign;

	sc->orders = mem_array(re->n + 1, sizeof(*sc->orders));
	for (size_t i = 0; i < re->n; i++)
		sc->orders[i] = &re->v[i];
	if (re->n > 1)
		qsort(sc->orders, re->n, sizeof(*sc->orders), order_cmp);
}

/* The first order of the topic from that partition on; NULL: none. */
static const struct zk_move *order_from(const struct scan *sc, const char *topic, int32_t partition)
{
	const struct zk_move key = { .topic = (char *)(uintptr_t)topic, .partition = partition }, *at = &key;
	size_t lo = lower_bound(i, sc->cl->zk.reassign.n, order_cmp(&sc->orders[i], &at) < 0);

	return lo < sc->cl->zk.reassign.n && strcmp(sc->orders[lo]->topic, topic) == 0 ? sc->orders[lo] : NULL;
}

static const struct zk_move *asked_for(const struct scan *sc, const struct topic *tp, const struct partition *pt)
{
	const struct zk_move *mv = order_from(sc, tp->name, pt->id);

	return mv != NULL && mv->partition == pt->id && !partition_is_at(pt, mv->replicas.v, mv->replicas.n) ? mv : NULL;
}

static void add_move(struct scan *sc, const struct partition *pt, const struct zk_move *asked)
{
	*array_push(sc->v, sc->n, sc->cap) = (struct moving){ sc->n_topics - 1, pt, asked };
	sc->topics[sc->n_topics - 1].n++;
}

static void add_topic(struct scan *sc, const struct topic *tp)
{
	struct moving_topic *mt = array_push(sc->topics, sc->n_topics, sc->cap_topics);

	*mt = (struct moving_topic){ .tp = tp, .first = sc->n };
	for (int i = 0; i < 2; i++)
		mt->sides[i].is_known = throttle_list_of(tp, THROTTLE_LEADER_LIST + i, &mt->sides[i].list);
}

static void gather_moves(struct scan *sc)
{
	const struct cluster *cl = sc->cl;

	sort_orders(sc);
	sc->is_whole = cluster_assignments_are_whole(cl) && cluster_knows_requested_moves(cl);
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];
		bool is_ordered = cl->zk.reassign.n > 0 && order_from(sc, tp->name, 0) != NULL;

		sc->is_whole &= topic_moves_are_known(cl, tp);
		if (!is_ordered && topic_count(&tp->counts, PT_MOVING) == 0)
			continue;
		add_topic(sc, tp);
		for (size_t p = 0; p < tp->n_parts; p++) {
			const struct zk_move *asked = is_ordered ? asked_for(sc, tp, &tp->parts[p]) : NULL;

			if (asked != NULL || partition_is_moving(&tp->parts[p]))
				add_move(sc, &tp->parts[p], asked);
		}
	}
}

static int share_cmp(const void *a, const void *b)
{
	const struct share *x = a, *y = b;

	return x->broker != y->broker ? (x->broker < y->broker ? -1 : 1) : (x->move > y->move) - (x->move < y->move);
}

/* Replicas stand again among those asked for: each broker once a move. */
static void share_moves(struct scan *sc)
{
	size_t most = 0, n = 0;

	for (size_t i = 0; i < sc->n; i++)
		most += (size_t)sc->v[i].pt->n_replicas + sc->v[i].pt->n_adding + (sc->v[i].asked != NULL ? sc->v[i].asked->replicas.n : 0);
	sc->shares = mem_array(most + 1, sizeof(*sc->shares));
	for (size_t i = 0; i < sc->n; i++) {
		const struct partition *pt = sc->v[i].pt;

		for (uint32_t r = 0; r < (uint32_t)pt->n_replicas + pt->n_adding; r++)
			sc->shares[n++] = (struct share){ pt->ids[r], (uint32_t)i };
		for (uint32_t r = 0; sc->v[i].asked != NULL && r < sc->v[i].asked->replicas.n; r++)
			sc->shares[n++] = (struct share){ sc->v[i].asked->replicas.v[r], (uint32_t)i };
	}
	if (n > 1)
		qsort(sc->shares, n, sizeof(*sc->shares), share_cmp);
	for (size_t i = 0; i < n; i++)
		if (i == 0 || share_cmp(&sc->shares[i - 1], &sc->shares[i]) != 0)
			sc->shares[sc->n_shares++] = sc->shares[i];
}

static size_t first_share(const struct scan *sc, int32_t broker)
{
	return lower_bound(i, sc->n_shares, sc->shares[i].broker < broker);
}

/* Whether the broker's replica, if it is one, is throttled by a list of that side. */
static bool matters(const struct moving *mo, enum throttle_setting list, int32_t broker)
{
	const struct partition *pt = mo->pt;
	bool is_adding = ids_has(partition_adding(pt), pt->n_adding, broker);

	if (pt->n_adding > 0)
		return list == THROTTLE_FOLLOWER_LIST ? is_adding : !is_adding && ids_has(pt->ids, pt->n_replicas, broker);
	return ids_has(pt->ids, pt->n_replicas, broker) ||
		(mo->asked != NULL && ids_has(mo->asked->replicas.v, mo->asked->replicas.n, broker));
}

static bool is_throttled(const struct scan *sc, const struct moving *mo, enum throttle_setting list, int32_t broker)
{
	const struct side *si = &sc->topics[mo->of].sides[list - THROTTLE_LEADER_LIST];

	return matters(mo, list, broker) && throttle_list_has(&si->list, mo->pt->id, broker);
}

/* ---- what serves what ------------------------------------------------------------------------ */

static void add_serves(struct throttle *to, const char *topic, int32_t partition, int32_t broker)
{
	*array_push(to->serves, to->n_serves, to->cap_serves) = (struct replica_name){ topic, partition, broker };
}

static struct throttle *add_throttle(struct scan *sc, enum throttle_setting setting, int32_t broker, const char *topic, const char *value)
{
	struct throttle *to = array_push(sc->out->v, sc->out->n, sc->cap_out);

	*to = (struct throttle){ setting, broker, topic, .setting_name = throttle_setting_names[setting], .value = value, .is_whole = true };
	to->scope = topic ? "topic" : "broker";
	to->name = topic ? topic : broker == BROKER_NONE ? "<default>" : arena_printf(sc->out->names, "%d", broker);
	to->owner = topic || broker != BROKER_NONE ? arena_printf(sc->out->names, "%s %s", to->scope, to->name) : "all brokers";
	return to;
}

static void set_doubt(struct throttle *to, const char *why)
{
	to->is_whole = false;
	if (to->why == NULL)
		to->why = why;
}

static void conclude(struct throttle *to, bool is_empty)
{
	to->use = to->n_serves > 0 ? THROTTLE_SERVES : is_empty ? THROTTLE_EMPTY : to->run != NULL ? THROTTLE_BESIDE :
		  to->is_whole ? THROTTLE_LEFT : THROTTLE_UNCERTAIN;
}

static void find_run(const struct scan *sc, struct throttle *to, int32_t partition)
{
	const char *run = cluster_run_of(sc->cl, (struct replica_name){ to->topic, partition, to->broker });

	to->run = run != NULL ? arena_strdup(sc->out->names, run) : NULL;
}

static void serve_dirs(struct throttle *to, const struct broker *br)
{
	/* A broker that is down copies nothing now, but goes on when it is back: what it held was its last word. */
	if (br->disks == NULL) {
		set_doubt(to, disks_unknown);
		return;
	}
	if (br->dir_rate_seen.ms > br->disks_fact.seen.ms)
		set_doubt(to, disks_before);
	for (size_t i = 0; i < br->disks->n_replicas; i++)
		if (br->disks->replicas[i].is_future)
			add_serves(to, br->disks->replicas[i].topic, br->disks->replicas[i].partition, br->id);
}

static void serve_moves(const struct scan *sc, struct throttle *to, int32_t broker)
{
	enum throttle_setting list = to->setting == THROTTLE_LEADER_RATE ? THROTTLE_LEADER_LIST : THROTTLE_FOLLOWER_LIST;

	if (!sc->is_whole)
		set_doubt(to, moves_unread(sc->cl));
	if (unlisted_moves(sc->cl, broker) > 0)
		set_doubt(to, topics_unlisted);
	for (size_t i = first_share(sc, broker); i < sc->n_shares && sc->shares[i].broker == broker; i++) {
		const struct moving *mo = &sc->v[sc->shares[i].move];
		const struct moving_topic *mt = &sc->topics[mo->of];

		if (is_throttled(sc, mo, list, broker))
			add_serves(to, mt->tp->name, mo->pt->id, broker);
		else if (!mt->sides[list - THROTTLE_LEADER_LIST].is_known && matters(mo, list, broker))
			set_doubt(to, lists_unknown);
	}
}

static void serve_broker(const struct scan *sc, struct throttle *to, const struct broker *br)
{
	if (to->setting == THROTTLE_DIR_RATE)
		serve_dirs(to, br);
	else
		serve_moves(sc, to, br->id);
}

static int serves_cmp(const void *a, const void *b)
{
	const struct replica_name *x = a, *y = b;
	int by = topic_name_cmp(x->topic, y->topic);

	if (by != 0)
		return by;
	return x->partition != y->partition ? (x->partition < y->partition ? -1 : 1) : (x->broker > y->broker) - (x->broker < y->broker);
}

/* A rate of <default> serves what it would on each broker without one of its own. */
static void serve_default(const struct scan *sc, struct throttle *to)
{
	const struct cluster *cl = sc->cl;

	if (!cluster_brokers_are_known(cl))
		set_doubt(to, moves_unread(sc->cl));
	to->is_ignored = cluster_brokers_up(cl) > 0;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		enum know acts = broker_obeys_default_rate(br);
		size_t n_before = to->n_serves;

		to->is_ignored &= acts == KNOW_ABSENT || !br->up;
		if (acts != KNOW_ABSENT && kafka_config_find(&br->config, throttle_setting_names[to->setting]) == NULL)
			serve_broker(sc, to, br);
		if (acts == KNOW_UNKNOWN && to->n_serves > n_before) {
			to->n_serves = n_before;
			set_doubt(to, version_unknown);
		}
	}
	if (to->n_serves > 1)
		qsort(to->serves, to->n_serves, sizeof(*to->serves), serves_cmp);
}

/* br NULL: of <default> (`id` BROKER_NONE), or of a broker that isn't there. */
static void look_at_rate(struct scan *sc, const struct kafka_config *config, int32_t id, const struct broker *br, enum throttle_setting setting)
{
	const char *value = kafka_config_find(config, throttle_setting_names[setting]);
	struct throttle *to;
	int64_t rate = 0;

	if (value == NULL)
		return;
	to = add_throttle(sc, setting, id, NULL, value);
	if (br != NULL && setting != THROTTLE_LEADER_RATE) /* runs don't throttle leaders */
		find_run(sc, to, -1);
	if (!str_to_i64(value, 0, INT64_MAX, &rate))
		set_doubt(to, strcmp(value, SETTING_HIDDEN) == 0 ? hidden_rate : wrong_rate);
	else if (br != NULL)
		serve_broker(sc, to, br);
	else if (id == BROKER_NONE)
		serve_default(sc, to);
	/* A broker that nothing else names holds no replica, and what isn't registered and assigned copies nothing. */
	else if (!sc->is_whole || !cluster_brokers_are_known(sc->cl))
		set_doubt(to, moves_unread(sc->cl));
	/* Kafka's own default: unlimited (QuotaConfigs.QUOTA_BYTES_PER_SECOND_DEFAULT). */
	conclude(to, rate == INT64_MAX || to->is_ignored);
}

static void look_at_rates(struct scan *sc, const struct kafka_config *config, int32_t id, const struct broker *br)
{
	for (int st = 0; st < THROTTLE_LEADER_LIST; st++)
		look_at_rate(sc, config, id, br, (enum throttle_setting)st);
}

/* Brokers that are there and those of which only a config is, by id. */
static void look_at_brokers(struct scan *sc)
{
	const struct cluster *cl = sc->cl;
	size_t i = 0, j = 0;

	look_at_rates(sc, &cl->default_config, BROKER_NONE, NULL);
	while (i < cl->n_brokers || j < cl->n_configs_only) {
		const struct broker *br = i < cl->n_brokers ? cl->brokers[i] : NULL;
		const struct broker_config *bc = j < cl->n_configs_only ? &cl->configs_only[j] : NULL;
		bool is_there = bc == NULL || (br != NULL && br->id < bc->id);

		if (is_there)
			look_at_rates(sc, &br->config, br->id, br);
		else
			look_at_rates(sc, &bc->config, bc->id, NULL);
		i += is_there;
		j += !is_there;
	}
}

static const struct moving_topic *moving_find(const struct scan *sc, const char *name)
{
	const struct moving_topic *v = sc->topics;
	size_t at = lower_bound(i, sc->n_topics, topic_name_cmp(v[i].tp->name, name) < 0);

	return at < sc->n_topics && strcmp(v[at].tp->name, name) == 0 ? &v[at] : NULL;
}

static bool is_served(const struct scan *sc, const struct moving *mo, enum throttle_setting setting)
{
	for (uint32_t r = 0; r < mo->pt->n_replicas; r++)
		if (is_throttled(sc, mo, setting, mo->pt->ids[r]))
			return true;
	for (uint32_t r = 0; mo->asked != NULL && r < mo->asked->replicas.n; r++)
		if (is_throttled(sc, mo, setting, mo->asked->replicas.v[r]))
			return true;
	return false;
}

static void look_at_list(struct scan *sc, const struct topic *tp, enum throttle_setting setting)
{
	const char *value = kafka_config_find(&tp->config, throttle_setting_names[setting]);
	const struct moving_topic *mt;
	struct throttle_list list;
	struct throttle *to;

	if (value == NULL)
		return;
	to = add_throttle(sc, setting, BROKER_NONE, tp->name, value);
	if (!throttle_list_parse(value, &list)) {
		set_doubt(to, wrong_list);
		conclude(to, false);
		return;
	}
	if (tp->node.know != KNOW_PRESENT || !topic_moves_are_known(sc->cl, tp) || !cluster_knows_requested_moves(sc->cl))
		set_doubt(to, moves_unread(sc->cl));
	mt = moving_find(sc, tp->name);
	for (size_t i = 0; mt != NULL && i < mt->n; i++)
		if (is_served(sc, &sc->v[mt->first + i], setting))
			add_serves(to, tp->name, sc->v[mt->first + i].pt->id, BROKER_NONE);
	for (size_t i = 0; setting == THROTTLE_FOLLOWER_LIST && to->run == NULL && i < list.n; i++)
		find_run(sc, to, list.v[i].partition);
	conclude(to, list.n == 0 && !list.is_all);
	throttle_list_fini(&list);
}

/* The tools set one rate on all brokers of a plan, whichever side they are on and whether or not a replica of theirs moves. */
static void set_beside(struct throttles *th)
{
	for (size_t i = 0; i < th->n; i++) {
		struct throttle *to = &th->v[i];

		for (size_t j = 0; to->use == THROTTLE_LEFT && to->topic == NULL && j < th->n; j++)
			if (th->v[j].use == THROTTLE_SERVES && th->v[j].topic == NULL && th->v[j].setting == to->setting &&
			    strcmp(th->v[j].value, to->value) == 0)
				to->use = THROTTLE_BESIDE;
	}
}

/* Operators also throttle a broker that rebuilds its replicas. Kafka lists no move for that. */
static void set_catch_ups(struct throttles *th, const struct cluster *cl)
{
	if (th->n == 0)
		return;
	struct held_replicas held = held_replicas_of(cl);
	struct arena *scratch = arena_new(0);

	for (size_t i = 0; i < th->n; i++) {
		size_t n_held = 0;

		if (th->v[i].use == THROTTLE_LEFT)
			held_replicas_by(&held, cl, &th->v[i], scratch, &n_held);
		if (n_held > 0)
			th->v[i].use = THROTTLE_CATCH_UP;
		arena_clear(scratch);
	}
	arena_free(&scratch);
	mem_free(&held.v);
}

/* Whom the lists name: those that are left over, and all others. */
struct named {
	struct ids left, others; /* sorted */
	bool is_everybody;       /* another list names all replicas */
};

static void name_brokers(struct ids *out, const struct throttle_list *list)
{
	size_t n = out->n;

	if (list->n == 0)
		return;
	out->v = mem_realloc_array(out->v, n + list->n, sizeof(*out->v));
	for (size_t i = 0; i < list->n; i++)
		out->v[n + i] = list->v[i].broker;
	out->n = (uint32_t)(n + list->n);
}

static struct named named_by(const struct throttles *th)
{
	struct named na = { .is_everybody = false };

	for (size_t i = 0; i < th->n; i++) {
		struct throttle *to = &th->v[i];
		struct throttle_list list;

		if (to->topic == NULL)
			continue;
		if (!throttle_list_parse(to->value, &list)) {
			na.is_everybody = true;
			continue;
		}
		na.is_everybody |= list.is_all;
		if (list.is_all && to->use == THROTTLE_LEFT)
			to->use = THROTTLE_UNUSED;
		name_brokers(to->use == THROTTLE_LEFT ? &na.left : &na.others, &list);
		throttle_list_fini(&list);
	}
	ids_sort(&na.left);
	ids_sort(&na.others);
	return na;
}

static bool is_named(const struct ids *l, int32_t broker)
{
	return l->n > 0 && bsearch(&broker, l->v, l->n, sizeof(*l->v), ids_cmp) != NULL;
}

static bool lacks_list(const struct throttle *to, const struct named *na, const struct cluster *cl)
{
	if (to->setting == THROTTLE_DIR_RATE || to->broker == BROKER_NONE || na->is_everybody)
		return false;
	if (is_named(&na->left, to->broker) || is_named(&na->others, to->broker))
		return false;
	return unlisted_replicas(cl, cluster_broker_find(cl, to->broker), NULL) <= 0;
}

/* Only these are certainly temporary: lists of single replicas, the rates of brokers that only such lists name, and rates that a run has handed over. */
static void set_unused(struct throttles *th, const struct cluster *cl, bool has_all_lists)
{
	struct named na = named_by(th);

	for (size_t i = 0; i < th->n; i++) {
		struct throttle *to = &th->v[i];

		if (to->use != THROTTLE_LEFT || to->topic != NULL || rate_mark_of(throttle_rate(to)) == RATE_HANDED_OVER)
			continue;
		if (to->setting == THROTTLE_DIR_RATE || na.is_everybody || !is_named(&na.left, to->broker) || is_named(&na.others, to->broker)) {
			to->use = THROTTLE_UNUSED;
			to->lacks_list = has_all_lists && lacks_list(to, &na, cl);
		} else if (!has_all_lists) {
			to->use = THROTTLE_UNCERTAIN;
			set_doubt(to, others_unknown);
		} else if (unlisted_replicas(cl, cluster_broker_find(cl, to->broker), NULL) != 0) {
			to->use = THROTTLE_UNCERTAIN;
			set_doubt(to, topics_unlisted);
		}
	}
	ids_fini(&na.left);
	ids_fini(&na.others);
}

static void scan_fini(struct scan *sc)
{
	for (size_t i = 0; i < sc->n_topics; i++)
		for (size_t j = 0; j < 2; j++)
			throttle_list_fini(&sc->topics[i].sides[j].list);
	mem_free(&sc->orders);
	mem_free(&sc->shares);
	mem_free(&sc->topics);
	mem_free(&sc->v);
}

/* The lists of brokers and topics, and the configs of brokers. */
static size_t count_unread_above_topics(const struct cluster *cl)
{
	size_t n = znode_is_unread(cl, &cl->zk.config_brokers_fact) + !fact_is_known(&cl->topics_fact);

	/* Only ZooKeeper knows the rates of a broker that is down. */
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up || !behaviour_of(cl)->is_polled)
			n += !fact_is_known(&cl->brokers[i]->config_fact);
	for (size_t i = 0; i < cl->n_configs_only; i++)
		n += !fact_is_known(&cl->configs_only[i].fact);
	return n;
}

struct throttles throttles_of(const struct cluster *cl)
{
	struct throttles th = { .names = arena_new(256) };
	struct scan sc = { .cl = cl, .out = &th };
	bool has_all_lists = fact_is_known(&cl->topics_fact);

	gather_moves(&sc);
	share_moves(&sc);
	th.n_unread = count_unread_above_topics(cl);
	look_at_brokers(&sc);
	for (size_t i = 0; i < cl->n_topics; i++) {
		th.n_unread += !fact_is_known(&cl->topics[i]->config_fact);
		has_all_lists &= fact_is_known(&cl->topics[i]->config_fact);
		for (int st = THROTTLE_LEADER_LIST; cl->topics[i]->config.n > 0 && st < THROTTLE_SETTINGS; st++)
			look_at_list(&sc, cl->topics[i], (enum throttle_setting)st);
	}
	set_catch_ups(&th, cl);
	set_beside(&th);
	set_unused(&th, cl, has_all_lists);
	for (size_t i = 0; i < th.n; i++) {
		th.n_leftover += th.v[i].use == THROTTLE_LEFT;
		th.has_unknown_run |= th.v[i].run == NULL && rate_mark_of(throttle_rate(&th.v[i])) == RATE_OF_RUN;
	}
	scan_fini(&sc);
	return th;
}

void throttles_fini(struct throttles *th)
{
	for (size_t i = 0; i < th->n; i++)
		mem_free(&th->v[i].serves);
	mem_free(&th->v);
	arena_free(&th->names);
	memset(th, 0, sizeof(*th));
}

const struct throttles *throttles_memo_of(struct throttles_memo *me, const struct cluster *cl)
{
	size_t n_unread = count_unread_above_topics(cl);
	bool is_still_empty = me->th.n == 0 && me->structure_gen == cl->structure_gen && me->n_unread_above_topics == n_unread;

	if (me->th.names != NULL && (is_still_empty || me->facts_gen == cl->facts_gen))
		return &me->th;
	throttles_fini(&me->th);
	me->th = throttles_of(cl);
	me->facts_gen = cl->facts_gen;
	me->structure_gen = cl->structure_gen;
	me->n_unread_above_topics = n_unread;
	me->n_made++;
	return &me->th;
}

bool throttle_rate_on(const struct cluster *cl, int32_t id, enum throttle_setting setting, int64_t *rate)
{
	const struct broker *br = cluster_broker_find(cl, id);
	const char *text = br ? kafka_config_find(&br->config, throttle_setting_name(setting)) : NULL;

	*rate = INT64_MAX;
	if (!br || !fact_is_known(&br->config_fact))
		return false;
	if (!text && broker_obeys_default_rate(br) != KNOW_ABSENT) {
		text = kafka_config_find(&cl->default_config, throttle_setting_name(setting));
		if (text && broker_obeys_default_rate(br) == KNOW_UNKNOWN)
			return false;
	}
	if (text && !str_to_i64(text, 0, INT64_MAX, rate))
		return false;
	*rate = rate_without_mark(*rate);
	return true;
}
