/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/whatif.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/cluster/error_codes.h"
#include "core/cluster/health.h"
#include "core/cluster/types/id_list.h"
#include "core/cluster/unlisted.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "core/removal/newcomer.h"
#include "core/traffic/answers.h"

enum {
	VOTER_FETCH_MS = 1500, /* a voter fetches at least every 500 ms */
	/* The leader holds a fetch for 500 ms, and then records it again, also for a dead voter. */
	VOTER_HELD_MS = 750,
	VOTER_LAG_RECORDS = 100 /* fits into one fetch */
};

/* The partitions whose next leaders differ in one setting. */
struct differing_leaders {
	size_t n;
	struct newcomer first;
};

struct stop_survey {
	const struct stop_question *question;
	const struct cluster *cl;
	struct whatif *wi;
	const struct whatif *earlier;
	struct broker_defaults *defaults;
	struct differing_leaders differences[DEFAULTS];
	const char *uncounted, *unchecked; /* the first note of each kind */
};

/* True: it is the first doubt so far, and the caller may add details. */
static bool doubt(struct stop_survey *su, enum stop_doubt kind, int32_t node, const char *why)
{
	struct whatif *wi = su->wi;

	if (kind >= wi->doubt)
		return false;
	wi->doubt = kind;
	wi->doubt_node = node;
	wi->doubt_topic = NULL;
	wi->doubt_why = why ? arena_strdup(wi->ar, why) : NULL;
	wi->is_doubt_lasting = false;
	return true;
}

static bool stops(const struct stop_survey *su, int32_t id)
{
	return ids_has(su->question->nodes.v, su->question->nodes.n, id);
}

/* A killed broker stays registered and in the ISR until its session expires. */
static bool runs(const struct stop_survey *su, int32_t id)
{
	const struct broker *br = cluster_broker_find(su->cl, id);

	return br && br->up && cluster_broker_accepts(br) != KNOW_ABSENT;
}

static struct ids copy_of(struct stop_survey *su, const int32_t *v, size_t n)
{
	struct ids copy = { arena_alloc(su->wi->ar, (n + 1) * sizeof(*v)), (uint32_t)n };

	for (size_t i = 0; i < n; i++)
		copy.v[i] = v[i];
	return copy;
}

static struct effect *add(struct stop_survey *su, const struct effect *base, enum effect_kind kind)
{
	struct effect *effect = array_push(su->wi->effects, su->wi->n, su->wi->cap);

	*effect = *base;
	effect->kind = kind;
	return effect;
}

/* ---- partitions ---- */

static bool has_any(const struct ids *nodes, const int32_t *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (ids_has(nodes->v, nodes->n, v[i]))
			return true;
	return false;
}

/* A broker can report a failed log dir long before the controller shrinks the ISR. */
static bool survives(const struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, int32_t id)
{
	if (stops(su, id) || !runs(su, id) || health_replica(su->cl, pt, id) == REPLICA_DIR_OFFLINE)
		return false;
	return !cluster_broker_find(su->cl, id)->disks ||
		cluster_replica_is_sized(su->cl, id, tp->name, pt->id);
}

/* The controller elects the first of the replicas that is in the ISR. */
static void elect(struct stop_survey *su, const struct topic *tp, const struct partition *pt,
	struct effect *effect)
{
	struct ids *isr = &effect->isr_after;

	*isr = copy_of(su, pt->isr, pt->n_isr);
	isr->n = 0;
	for (size_t i = 0; i < pt->n_isr; i++)
		if (survives(su, tp, pt, pt->isr[i]))
			isr->v[isr->n++] = pt->isr[i];
	effect->next_leader = ids_has(isr->v, isr->n, pt->leader) ? pt->leader : BROKER_NONE;
	for (size_t i = 0; i < pt->n_replicas && effect->next_leader == BROKER_NONE; i++)
		if (ids_has(isr->v, isr->n, pt->ids[i]))
			effect->next_leader = pt->ids[i];
}

static void doubt_min_isr(struct stop_survey *su, const struct topic *tp, int32_t leader)
{
	bool has_config = fact_is_known(&tp->config_fact);
	const struct broker *br = cluster_broker_find(su->cl, leader);
	const char *why = has_config ? poll_failure(su->cl, br, POLL_SETTINGS) : tp->config_why;

	if (!doubt(su, STOP_NO_MIN_ISR, has_config ? leader : BROKER_NONE,
		    why ? why : poll_failure(su->cl, NULL, POLL_TOPIC_CONFIGS)))
		return;
	su->wi->doubt_topic = arena_strdup(su->wi->ar, tp->name);
	su->wi->is_doubt_lasting = tp->config_fact.know == KNOW_UNREADABLE;
}

/* The replicas that the partition has when its move has ended. */
struct targets {
	int32_t n, n_stopping, n_surviving;
};

static struct targets targets_of(
	const struct stop_survey *su, const struct topic *tp, const struct partition *pt)
{
	struct targets targets = { 0 };

	for (const int32_t *id = pt->ids; id && id < pt->ids + pt->n_replicas; id++) {
		if (ids_has(partition_removing(pt), pt->n_removing, *id))
			continue;
		targets.n++;
		targets.n_stopping += stops(su, *id);
		targets.n_surviving += survives(su, tp, pt, *id) &&
			(ids_has(pt->isr, pt->n_isr, *id) ||
				ids_has(partition_adding(pt), pt->n_adding, *id));
	}
	return targets;
}

/* With ZooKeeper, a move needs all its targets in sync. KRaft may need only the added ones. */
static bool stalls_move(
	const struct stop_survey *su, const struct partition *pt, struct targets targets)
{
	if (!(pt->flags & PT_MOVING) || targets.n_stopping == 0)
		return false;
	return !behaviour_of(su->cl)->ends_moves_early || pt->n_adding == 0 ||
		has_any(&su->question->nodes, partition_adding(pt), pt->n_adding);
}

static bool stalls_dir_move(const struct stop_survey *su, const struct topic *tp, int32_t partition)
{
	const struct ids *nodes = &su->question->nodes;

	for (size_t i = 0; i < nodes->n; i++)
		if (runs(su, nodes->v[i]) &&
			cluster_disk_replica(su->cl, nodes->v[i], tp->name, partition, true, NULL))
			return true;
	return false;
}

static void note_awaited(struct stop_survey *su, const struct topic *tp, const struct partition *pt)
{
	su->wi->awaits_moves |= (pt->flags & PT_MOVING) != 0;
	for (const int32_t *id = pt->ids; id && id < pt->ids + pt->n_replicas; id++) {
		if (stops(su, *id))
			continue;
		if (!survives(su, tp, pt, *id))
			ids_add(&su->wi->to_start, *id);
		else if (!ids_has(pt->isr, pt->n_isr, *id))
			ids_add(&su->wi->to_sync, *id);
	}
}

/*
 * Eligible leader replicas exist only under min ISR, where no stop is safe. One of them may take
 * over, so "offline" is the worst case there.
 */
static struct effect *add_leaderless(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, const struct effect *base)
{
	for (const int32_t *id = pt->ids; id && id < pt->ids + pt->n_replicas; id++) {
		if (!survives(su, tp, pt, *id) || !cluster_elects_uncleanly(su->cl, tp, pt))
			continue;
		struct effect *effect = add(su, base, EFFECT_UNCLEAN_LEADER);

		effect->next_leader = *id;
		effect->isr_after = copy_of(su, id, 1);
		return effect;
	}
	return add(su, base, EFFECT_OFFLINE);
}

/* ---- the next leader ---- */

static int log_cmp(const void *a, const void *b)
{
	const struct counted_log *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	if (order != 0)
		return order;
	return (x->partition > y->partition) - (x->partition < y->partition);
}

/*
 * True: the offsets are still to come. A log stays listed once it is, because the sizes of busy
 * replicas differ now and then, and each new entry makes the verdict wait.
 */
static bool list_log(struct stop_survey *su, const struct effect *base, bool needs_offsets)
{
	const struct whatif *earlier = su->earlier;
	const struct counted_log *listed = NULL;
	struct counted_log log = {
		.topic = base->topic, .partition = base->partition, .next_leader = base->next_leader
	};

	if (earlier->n_logs > 0)
		listed = bsearch(&log, earlier->logs, earlier->n_logs, sizeof(log), log_cmp);
	if (listed && listed->next_leader == log.next_leader)
		log.round = listed->round;
	if (!su->question->is_live || (!needs_offsets && log.round == 0))
		return false;
	*array_push(su->wi->logs, su->wi->n_logs, su->wi->cap_logs) = log;
	return needs_offsets && (log.round == 0 || su->cl->traffic->n_rounds < log.round);
}

static void await_broker(struct stop_survey *su, int32_t id)
{
	const struct broker *br = cluster_broker_find(su->cl, id);
	const char *failure = poll_failure(su->cl, br, POLL_DISKS);

	if (su->question->is_live &&
		(br->settings_fact.know == KNOW_UNKNOWN || br->disks_fact.know == KNOW_UNKNOWN))
		doubt(su, STOP_PENDING, id, NULL);
	if (failure && !br->disks && !su->unchecked)
		su->unchecked = arena_printf(su->wi->ar,
			"Not checked: whether a next leader has already deleted records. "
			"The log dirs of broker %d are unknown: %s.",
			id, failure);
}

/* Waiting helps if a replica that comes earlier in the list can still join the ISR. */
static void add_leader_harm(struct stop_survey *su, const struct newcomer *nc, struct effect harm)
{
	harm.is_lasting = true;
	for (const int32_t *id = nc->pt->ids; *id != nc->broker; id++)
		if (!stops(su, *id))
			harm.is_lasting = false;
	if (!harm.is_lasting && !harm.is_accepted)
		note_awaited(su, nc->tp, nc->pt);
	add(su, &harm, harm.kind);
}

/* No API shows what compaction removes, or the size of a log in remote storage. */
static bool is_counted(const struct newcomer_loss *loss)
{
	if (loss->cause == LOSS_BY_COMPACTION || loss->amount.records <= 0)
		return false;
	if (loss->cause == LOSS_BY_RETENTION && loss->amount.is_by_size)
		return loss->amount.bytes > 0;
	return true;
}

/* A missing right or an old format lasts, and is only a note. Another failure can pass. */
static void doubt_offsets(
	struct stop_survey *su, const struct newcomer *nc, const struct newcomer_loss *loss)
{
	const struct partition_log *log = traffic_log(su->cl->traffic, nc->tp->name, nc->pt->id);
	bool is_uncounted = loss->cause == LOSS_BY_RETENTION && loss->amount.records < 0;

	if (!su->question->is_live || su->question->accepts_loss || !log)
		return;
	if (log->last_error == ERROR_TOPIC_FORBIDDEN || log->last_error == ERROR_OLD_FORMAT)
		return;
	/* Without a failure, the replica may have become smaller only since the last round. */
	bool has_failed = log->last_error != 0 || log->range.end < 0;

	if ((is_uncounted || (loss->is_unchecked && has_failed)) &&
		doubt(su, STOP_NO_OFFSETS, nc->broker, NULL))
		su->wi->doubt_topic = arena_strdup(su->wi->ar, nc->tp->name);
}

/* Returns the setting that the effect or the note names; DEFAULTS: none. */
static enum default_id survey_records(
	struct stop_survey *su, const struct newcomer *nc, struct effect harm)
{
	struct newcomer_loss loss = newcomer_loss_of(nc);
	struct arena *ar = su->wi->ar;
	bool awaits_offsets = list_log(su, &harm, loss.needs_offsets);
	bool awaits_config = su->question->is_live && loss.needs_offsets &&
		nc->tp->config_fact.know == KNOW_UNKNOWN &&
		!poll_failure(su->cl, NULL, POLL_TOPIC_CONFIGS);

	su->wi->awaits_offsets |= awaits_offsets;
	if (awaits_offsets || awaits_config) {
		if (!su->question->accepts_loss)
			doubt(su, STOP_PENDING, BROKER_NONE, NULL);
		return DEFAULTS;
	}
	doubt_offsets(su, nc, &loss);
	if (!su->unchecked)
		su->unchecked = newcomer_unchecked_text(nc, ar);
	if (loss.cause == LOSS_NONE || (!is_counted(&loss) && su->uncounted))
		return DEFAULTS;
	harm.loss = arena_printf(
		ar, "%s:%d: %s", harm.topic, harm.partition, newcomer_loss_text(nc, &loss, ar));
	if (!is_counted(&loss)) {
		su->uncounted = harm.loss;
		return loss.setting;
	}
	harm.kind = EFFECT_DATA_LOSS;
	harm.lost_records = loss.amount.records;
	harm.is_accepted = su->question->accepts_loss;
	add_leader_harm(su, nc, harm);
	return loss.setting;
}

/* False: the next leader has each listener that most brokers have. */
static bool survey_listeners(struct stop_survey *su, const struct newcomer *nc, struct effect harm)
{
	bool accepts_topic = harm.is_accepted;
	const char *name;

	for (int at = 0; (name = newcomer_next_missing_listener(nc, &at));) {
		const char *accepted_as = arena_printf(su->wi->ar, LISTENER_PREFIX "%s", name);

		harm.listener = arena_strdup(su->wi->ar, name);
		harm.is_accepted =
			accepts_topic || pattern_matches(su->question->accepted, accepted_as);
		if (!harm.is_accepted)
			break;
	}
	if (!harm.listener)
		return false;
	harm.kind = EFFECT_NO_LISTENER;
	add_leader_harm(su, nc, harm);
	return true;
}

/* The controller also elects a broker that Metadata omits because it lacks kafops's listener. */
static void survey_omitted_leader(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, struct effect harm)
{
	size_t n_omitted = 0;

	for (const int32_t *id = pt->ids; *id != harm.next_leader; id++) {
		const struct broker *br = cluster_broker_find(su->cl, *id);

		if (br && br->lacks_listener && !stops(su, *id) &&
			ids_has(pt->isr, pt->n_isr, *id)) {
			harm.next_leader = *id;
			harm.kind = EFFECT_NO_LISTENER;
			break;
		}
	}
	if (harm.kind != EFFECT_NO_LISTENER)
		return;
	for (size_t i = 0; i < su->cl->n_brokers; i++)
		n_omitted += su->cl->brokers[i]->lacks_listener;
	struct newcomer nc = { .tp = tp, .pt = pt, .broker = harm.next_leader };

	if (n_omitted < cluster_brokers_up(su->cl))
		add_leader_harm(su, &nc, harm);
}

/* The controller may still reach a broker that kafops can't, and then elects it. */
static void note_unreached_leader(
	struct stop_survey *su, const struct partition *pt, int32_t next_leader)
{
	for (const int32_t *id = pt->ids; *id != next_leader && !su->unchecked; id++) {
		const struct broker *br = cluster_broker_find(su->cl, *id);
		bool may_lead = br && !stops(su, *id) && ids_has(pt->isr, pt->n_isr, *id);

		if (may_lead && cluster_broker_is_silent(su->cl, br))
			su->unchecked = arena_printf(su->wi->ar,
				"Not checked: whether broker %d keeps fewer records. "
				"It leads next if it still runs.",
				*id);
	}
}

static void survey_next_leader(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, const struct effect *base)
{
	struct newcomer nc = newcomer_of(su->defaults, tp, pt, base->next_leader);

	note_unreached_leader(su, pt, nc.broker);
	await_broker(su, pt->leader);
	await_broker(su, nc.broker);
	enum default_id explained = survey_records(su, &nc, *base);
	uint32_t differences = newcomer_differences(&nc);

	if (survey_listeners(su, &nc, *base))
		differences &= ~(1u << DEFAULT_LISTENERS);
	else
		survey_omitted_leader(su, tp, pt, *base);
	for (enum default_id id = 0; differences && id < DEFAULTS; id++)
		if ((differences & 1u << id) && id != explained && su->differences[id].n++ == 0)
			su->differences[id].first = nc;
}

static void add_note(struct whatif *wi, const char *text)
{
	if (text)
		*array_push(wi->notes, wi->n_notes, wi->cap_notes) = text;
}

static void add_notes(struct stop_survey *su)
{
	add_note(su->wi, su->uncounted);
	if (su->wi->verdict != STOP_UNKNOWN)
		add_note(su->wi, su->unchecked);
	for (enum default_id id = 0; id < DEFAULTS; id++) {
		const struct differing_leaders *all = &su->differences[id];

		if (all->n > 0)
			add_note(
				su->wi, newcomer_warning_text(&all->first, id, all->n, su->wi->ar));
	}
}

/* ---- topics ---- */

static void survey_partition(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, struct effect base)
{
	struct targets targets = targets_of(su, tp, pt);
	bool stalls = stalls_move(su, pt, targets);
	struct effect *harm = NULL;

	elect(su, tp, pt, &base);
	base.n_replicas = targets.n;
	/* Brokers can differ in their default and version. The leader decides. */
	int32_t leader = base.next_leader != BROKER_NONE ? base.next_leader : pt->leader;
	int32_t n_after = (int32_t)base.isr_after.n;
	int32_t at_end = cluster_min_isr_in_force(su->cl, tp, leader, targets.n);
	int32_t needed = at_end > 1 ? at_end : 1;
	/* The move can end without the stopped replica, and then removes others from the ISR. */
	bool ends_short = targets.n_stopping > 0 && !stalls && targets.n_surviving < needed;

	base.min_isr = cluster_min_isr_in_force(su->cl, tp, leader, pt->n_replicas);
	base.min_isr_setting = cluster_min_isr(su->cl, tp, &(struct partition){ .leader = leader });
	if (n_after == 0)
		harm = add_leaderless(su, tp, pt, &base);
	else if (n_after < base.min_isr || ends_short)
		harm = add(su, &base, EFFECT_UNDER_MIN_ISR);
	else if (n_after == base.min_isr && has_any(&su->question->nodes, pt->isr, pt->n_isr))
		add(su, &base, EFFECT_AT_MIN_ISR);
	if (harm)
		harm->is_lasting =
			targets.n_stopping > 0 && targets.n - targets.n_stopping < needed;
	if (harm && !harm->is_lasting && !base.is_accepted)
		note_awaited(su, tp, pt);
	if (n_after > 0 && base.min_isr < 0 && !base.is_accepted)
		doubt_min_isr(su, tp, base.next_leader);
	if (stalls || (n_after == 0 && (pt->flags & PT_MOVING)) || stalls_dir_move(su, tp, pt->id))
		add(su, &base, EFFECT_MOVE_STALLS);
	if (base.next_leader == BROKER_NONE || !stops(su, pt->leader))
		return;
	/* A leader that doesn't run is replaced anyway. */
	if (runs(su, pt->leader))
		survey_next_leader(su, tp, pt, &base);
	add(su, &base, EFFECT_LEADER_MOVES);
}

static void doubt_unread(struct stop_survey *su, const struct topic *tp, const char *why)
{
	if (doubt(su, STOP_UNREAD, BROKER_NONE, why))
		su->wi->doubt_topic = arena_strdup(su->wi->ar, tp->name);
}

static void survey_topic(struct stop_survey *su, const struct topic *tp)
{
	const struct stop_question *question = su->question;
	struct effect base = { .next_leader = BROKER_NONE, .min_isr = -1 };

	base.is_accepted = pattern_matches(question->accepted, tp->name);
	if (tp->node.know != KNOW_PRESENT && !base.is_accepted)
		doubt_unread(su, tp, tp->why);
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		if (!has_any(&question->nodes, pt->ids, pt->n_replicas))
			continue;
		if (!base.topic)
			base.topic = arena_strdup(su->wi->ar, tp->name);
		base.partition = pt->id;
		base.leader = pt->leader;
		if (tp->deleting)
			add(su, &base, EFFECT_DELETION_STALLS);
		else if (pt->flags & PT_KNOWN)
			survey_partition(su, tp, pt, base);
		else if (!base.is_accepted)
			doubt_unread(su, tp, pt->why);
	}
}

/* ---- the quorum ---- */

static bool is_caught_up(const struct voter *voter)
{
	return voter->lag >= 0 && voter->lag <= VOTER_LAG_RECORDS;
}

/* A combined node that was just killed refuses connections before its fetches are missed. */
static bool is_voter_down(const struct stop_survey *su, const struct voter *voter)
{
	const struct broker *br = cluster_broker_find(su->cl, voter->id);

	return voter->silence < 0 || voter->silence > VOTER_FETCH_MS ||
		(br && br->up && !runs(su, voter->id));
}

static void survey_quorum(struct stop_survey *su)
{
	const struct kraft_facts *kraft = &su->cl->kraft;
	const struct quorum *quorum = &kraft->quorum;
	const struct voter *end = quorum->voters ? quorum->voters + quorum->n_voters : NULL;
	mono_ms asked = fact_as_of(su->cl, &kraft->quorum_fact, kraft->quorum_fact.seen);
	struct effect base = { .topic = QUORUM_TOPIC,
		.leader = quorum->leader,
		.next_leader = stops(su, quorum->leader) ? BROKER_NONE : quorum->leader,
		.isr_after.v = arena_alloc(su->wi->ar, (quorum->n_voters + 1) * sizeof(int32_t)),
		.n_replicas = (int32_t)quorum->n_voters,
		.min_isr = (int32_t)quorum->n_voters / 2 + 1 };
	int32_t n_kept = 0, n_confirmed = 0;

	for (const struct voter *voter = quorum->voters; voter != end; voter++) {
		n_kept += !stops(su, voter->id);
		if (stops(su, voter->id) || is_voter_down(su, voter) || !is_caught_up(voter))
			continue;
		base.isr_after.v[base.isr_after.n++] = voter->id;
		n_confirmed += asked.ms - voter->silence - VOTER_HELD_MS >= su->question->since.ms;
	}
	if (n_confirmed < base.min_isr)
		doubt(su, STOP_PENDING, BROKER_NONE, NULL);
	if ((int32_t)base.isr_after.n >= base.min_isr) {
		if (stops(su, quorum->leader))
			add(su, &base, EFFECT_LEADER_MOVES);
		return;
	}
	base.next_leader = BROKER_NONE;
	add(su, &base, EFFECT_QUORUM_LOST)->is_lasting = n_kept < base.min_isr;
	for (const struct voter *voter = quorum->voters; voter != end; voter++)
		if (!stops(su, voter->id) &&
			!ids_has(base.isr_after.v, base.isr_after.n, voter->id))
			ids_add(is_voter_down(su, voter) ? &su->wi->to_start : &su->wi->to_sync,
				voter->id);
}

/* ---- doubts about the whole cluster ---- */

static void check_freshness(struct stop_survey *su)
{
	const struct cluster *cl = su->cl;
	const struct policy *policy = su->question->policy;
	struct evidence evidence = evidence_since(cl, EVIDENCE_FOR_STOP, su->question->since);

	if (policy_expects_other_cluster(policy, cl->cluster_id) &&
		doubt(su, STOP_OTHER_CLUSTER, BROKER_NONE, policy->expected_cluster_id))
		su->wi->is_doubt_lasting = true;
	if (cl->n_links_up == 0 && cluster_brokers_up(cl) > 0)
		doubt(su, STOP_UNREACHED, BROKER_NONE, NULL);
	if (evidence.gap == GAP_PENDING)
		doubt(su, STOP_PENDING, BROKER_NONE, NULL);
	else if (evidence.gap == GAP_HUNG_CONTROLLER)
		doubt(su, STOP_NO_CONTROLLER, BROKER_NONE, NULL);
	else if (evidence.gap == GAP_UNPROBED)
		doubt(su, STOP_UNPROBED, BROKER_NONE, evidence.reason);
	else if (evidence.gap)
		doubt(su, STOP_STALE, BROKER_NONE, evidence.reason);
}

static void check_kraft(struct stop_survey *su)
{
	const struct kraft_facts *kraft = &su->cl->kraft;

	if (kraft->quorum_fact.know != KNOW_PRESENT &&
		doubt(su, STOP_NO_QUORUM, BROKER_NONE, kraft->quorum_why))
		su->wi->is_doubt_lasting =
			kraft->quorum_fact.know == KNOW_UNREADABLE && !kraft->is_quorum_silent;
	if (kraft_is_behind(kraft))
		doubt(su, STOP_LAGGING, BROKER_NONE, NULL);
}

/* Without a controller, the partitions of a stopped leader get no new one. */
static void check_controller(struct stop_survey *su)
{
	const struct problems *problems = su->question->problems;
	const struct cluster *cl = su->cl;

	if (!behaviour_of(cl)->has_quorum && !cluster_in_migration(cl) &&
		(cl->controller_fact.know != KNOW_PRESENT || cluster_controller_is_denied(cl) ||
			!runs(su, cl->controller.broker)))
		doubt(su, STOP_NO_CONTROLLER, BROKER_NONE, NULL);
	if (problems && problems_poison(problems) > 0)
		doubt(su, STOP_CRITICAL_PROBLEM, BROKER_NONE,
			problem_kind_name(problems_at(problems, 0)->kind));
}

static void check_broker(struct stop_survey *su, const struct broker *br)
{
	const struct cluster *cl = su->cl;
	enum know is_late = broker_reports_isr_late(br);

	if (cluster_broker_accepts(br) == KNOW_UNKNOWN)
		doubt(su, STOP_PENDING, br->id, NULL);
	if (cluster_broker_accepts(br) == KNOW_PRESENT && is_late != KNOW_ABSENT &&
		cluster_isr_delay(cl) > 0 &&
		doubt(su, STOP_LATE_ISR, br->id, poll_failure(cl, br, POLL_SETTINGS)))
		su->wi->is_doubt_lasting = is_late == KNOW_PRESENT;
	if (!stops(su, br->id))
		return;
	int64_t n_unlisted = unlisted_replicas(cl, br, NULL);

	if (n_unlisted < 0)
		doubt(su, STOP_NO_DIRS, br->id, poll_failure(cl, br, POLL_DISKS));
	else if (n_unlisted > 0)
		doubt(su, STOP_UNLISTED, br->id, NULL);
}

static void check_ids(struct stop_survey *su)
{
	const struct quorum *quorum = &su->cl->kraft.quorum;
	const struct ids *nodes = &su->question->nodes;

	for (const int32_t *id = nodes->v; id && id < nodes->v + nodes->n; id++)
		if (!cluster_broker_find(su->cl, *id) && !quorum_voter_find(quorum, *id) &&
			!ids_has(quorum->observers.v, quorum->observers.n, *id) &&
			doubt(su, STOP_UNKNOWN_ID, *id, NULL))
			su->wi->is_doubt_lasting = true;
}

/* ---- the verdict ---- */

static enum stop_verdict verdict_of(const struct whatif *wi)
{
	enum stop_verdict verdict = STOP_SAFE;

	if (wi->doubt < STOP_NO_CONTROLLER)
		return STOP_UNKNOWN;
	for (size_t i = 0; i < wi->n && verdict != STOP_NEVER; i++)
		if (effect_blocks(&wi->effects[i]))
			verdict = wi->effects[i].is_lasting ? STOP_NEVER : STOP_WAIT;
	return verdict == STOP_SAFE && wi->doubt != STOP_NO_DOUBT ? STOP_UNKNOWN : verdict;
}

static struct whatif whatif_of(const struct stop_question *question, const struct whatif *earlier)
{
	struct whatif wi = { .doubt = STOP_NO_DOUBT, .ar = arena_new(0) };
	const struct cluster *cl = question->cl;
	struct stop_survey su = { .question = question,
		.cl = cl,
		.wi = &wi,
		.earlier = earlier,
		.defaults = defaults_new(cl) };
	size_t quorum_at = cluster_topic_place(cl, QUORUM_TOPIC, NULL);

	check_freshness(&su);
	check_ids(&su);
	check_controller(&su);
	if (behaviour_of(cl)->has_quorum)
		check_kraft(&su);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			check_broker(&su, cl->brokers[i]);
	for (size_t i = 0; i < quorum_at; i++)
		survey_topic(&su, cl->topics[i]);
	if (cl->kraft.quorum_fact.know == KNOW_PRESENT)
		survey_quorum(&su);
	for (size_t i = quorum_at; i < cl->n_topics; i++)
		survey_topic(&su, cl->topics[i]);
	if (wi.n_logs > 0)
		qsort(wi.logs, wi.n_logs, sizeof(*wi.logs), log_cmp);
	ids_sort(&wi.to_start);
	ids_sort(&wi.to_sync);
	wi.verdict = verdict_of(&wi);
	add_notes(&su);
	defaults_free(&su.defaults);
	return wi;
}

void whatif_update(struct whatif *wi, struct stop_question *question)
{
	struct whatif earlier = *wi;

	*wi = whatif_of(question, &earlier);
	whatif_fini(&earlier);
	/* A broker can catch up or restart before kafops reads the ISRs again. */
	if (wi->doubt <= STOP_UNREACHED || wi->to_start.n > 0)
		question->since = mono_latest(question->since, question->cl->brokers_seen);
}

/* `since` moves on while a doubt lasts, so a reading for it would be too early. */
mono_ms whatif_awaits_metadata_from(const struct whatif *wi, const struct stop_question *question)
{
	bool is_settled = wi->doubt == STOP_PENDING && wi->to_start.n == 0;

	return is_settled ? question->since : (mono_ms){ 0 };
}

void whatif_fini(struct whatif *wi)
{
	mem_free(&wi->effects);
	wi->n = wi->cap = 0;
	mem_free(&wi->notes);
	wi->n_notes = wi->cap_notes = 0;
	mem_free(&wi->logs);
	wi->n_logs = wi->cap_logs = 0;
	ids_fini(&wi->to_start);
	ids_fini(&wi->to_sync);
	arena_free(&wi->ar);
}

struct need whatif_offsets_need(struct whatif *wi, const struct cluster *cl)
{
	struct poll_subjects list = { .n = wi->n_logs };

	if (wi->n_logs == 0)
		return (struct need){ 0 };
	list.v = arena_alloc(wi->ar, wi->n_logs * sizeof(*list.v));
	for (size_t i = 0; i < wi->n_logs; i++) {
		struct counted_log *log = &wi->logs[i];

		if (log->round == 0)
			log->round = cl->traffic->round + 1;
		list.v[i] = (struct poll_subject){
			.topic = log->topic, .partition = log->partition, .broker = log->next_leader
		};
	}
	return (struct need){
		.facts = NEED_NEWCOMERS, .every = TRAFFIC_CONFIRMING_MS, .newcomers = list
	};
}

bool whatif_parse_nodes(const char *text, struct ids *nodes)
{
	struct ids typed;

	*nodes = (struct ids){ 0 };
	if (!id_list_parse(text, &typed))
		return false;
	for (uint32_t i = 0; i < typed.n; i++)
		ids_add(nodes, typed.v[i]);
	ids_fini(&typed);
	ids_sort(nodes);
	return true;
}

enum know whatif_restart_harms(const struct cluster *cl, const struct topic *tp)
{
	enum know harms = tp->node.know == KNOW_PRESENT ? KNOW_ABSENT : KNOW_UNKNOWN;

	if (tp->deleting)
		return KNOW_ABSENT;
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];
		int32_t n_targets = pt->n_replicas - pt->n_removing;

		/* Each replica can lead at some time of the restart. */
		for (size_t k = 0; k < pt->n_replicas; k++) {
			int32_t min_isr = cluster_min_isr_in_force(cl, tp, pt->ids[k], n_targets);

			if (n_targets == 1 || n_targets <= min_isr)
				return KNOW_PRESENT;
			if (min_isr < 0)
				harms = KNOW_UNKNOWN;
		}
	}
	return harms;
}

static bool touches(const struct ids *nodes, const struct topic *tp)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		if (has_any(nodes, tp->parts[i].ids, tp->parts[i].n_replicas))
			return true;
	return false;
}

const char **whatif_topics(const struct cluster *cl, const struct ids *nodes, size_t *n)
{
	const char **names = mem_array(cl->n_topics + 1, sizeof(*names));

	*n = 0;
	for (size_t i = 0; i < cl->n_topics; i++)
		if (!nodes || touches(nodes, cl->topics[i]))
			names[(*n)++] = cl->topics[i]->name;
	return names;
}

const char *effect_name(enum effect_kind kind)
{
	static const char *const names[] = { [EFFECT_QUORUM_LOST] = "quorum-lost",
		[EFFECT_UNCLEAN_LEADER] = "unclean-leader",
		[EFFECT_DATA_LOSS] = "data-loss",
		[EFFECT_OFFLINE] = "offline",
		[EFFECT_UNDER_MIN_ISR] = "under-min-isr",
		[EFFECT_NO_LISTENER] = "no-listener",
		[EFFECT_AT_MIN_ISR] = "at-min-isr",
		[EFFECT_MOVE_STALLS] = "move-stalls",
		[EFFECT_DELETION_STALLS] = "deletion-stalls",
		[EFFECT_LEADER_MOVES] = "leader-moves" };

	return names[kind];
}

const char *stop_verdict_name(enum stop_verdict verdict)
{
	static const char *const names[] = { [STOP_SAFE] = "safe",
		[STOP_WAIT] = "wait",
		[STOP_NEVER] = "never",
		[STOP_UNKNOWN] = "unknown" };

	return names[verdict];
}
