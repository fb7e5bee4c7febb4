/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/whatif.h"

#include "base/array.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/types/id_list.h"
#include "core/cluster/unlisted.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "core/traffic/traffic.h"
#include "whatif_survey.h"

enum {
	VOTER_FETCH_MS = 1500, /* a voter fetches at least every 500 ms */
	/* The leader holds a fetch for 500 ms, and then records it again, also for a dead voter. */
	VOTER_HELD_MS = 750,
	VOTER_LAG_RECORDS = 100 /* fits into one fetch */
};

static struct whatif_doubt copy_doubt(struct whatif *wi, struct whatif_doubt doubt)
{
	if (doubt.topic)
		doubt.topic = arena_strdup(wi->ar, doubt.topic);
	if (doubt.why)
		doubt.why = arena_strdup(wi->ar, doubt.why);
	return doubt;
}

static void keep_first_doubt(struct whatif *wi, struct whatif_doubt doubt)
{
	if (doubt.kind < wi->doubt.kind)
		wi->doubt = copy_doubt(wi, doubt);
}

void survey_doubt(struct stop_survey *su, struct whatif_doubt doubt)
{
	su->has_firm_doubt |= doubt.kind != STOP_PENDING;
	keep_first_doubt(su->wi, doubt);
}

static void doubt(struct stop_survey *su, enum stop_doubt kind, int32_t node, const char *why)
{
	survey_doubt(su, (struct whatif_doubt){ .kind = kind, .node = node, .why = why });
}

/* A missing right explains more than a failure that can pass. */
static bool explains_more(const struct whatif_doubt *one, const struct whatif_doubt *other)
{
	if (one->is_lasting != other->is_lasting)
		return one->is_lasting;
	return one->kind < other->kind;
}

bool survey_gap(struct stop_survey *su, const char *name, struct whatif_doubt doubt)
{
	struct whatif *wi = su->wi;
	struct stop_gap *gap = wi->gaps;

	while (gap < wi->gaps + wi->n_gaps && !str_same(gap->name, name))
		gap++;
	if (gap == wi->gaps + wi->n_gaps) {
		wi->n_gaps++;
		gap->name = name;
		gap->doubt = copy_doubt(wi, doubt);
		gap->is_accepted = !harm_stops(HARM_UNCHECKED, name, &su->question->consent);
		harms_add(&wi->to_accept, HARM_UNCHECKED, name);
	} else if (explains_more(&doubt, &gap->doubt)) {
		gap->doubt = copy_doubt(wi, doubt);
	}
	gap->hides_defaults |= doubt.kind == STOP_NO_SETTINGS;
	if (!gap->is_accepted)
		keep_first_doubt(wi, doubt);
	return gap->is_accepted;
}

bool survey_harm(struct stop_survey *su, enum harm harm, const char *name, bool is_lasting)
{
	bool is_accepted = !harm_stops(harm, name, &su->question->consent);

	if (is_accepted || is_lasting)
		harms_add(&su->wi->to_accept, harm, name);
	return is_accepted;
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

struct effect *survey_add(struct stop_survey *su, const struct effect *base, enum effect_kind kind)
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
	if (survey_stops(su, id) || !runs(su, id) ||
		health_replica(su->cl, pt, id) == REPLICA_DIR_OFFLINE)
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
		targets.n_stopping += survey_stops(su, *id);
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

void survey_await_replicas(
	struct stop_survey *su, const struct topic *tp, const struct partition *pt)
{
	su->wi->awaits_moves |= (pt->flags & PT_MOVING) != 0;
	for (const int32_t *id = pt->ids; id && id < pt->ids + pt->n_replicas; id++) {
		if (survey_stops(su, *id))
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
		struct effect *effect = survey_add(su, base, EFFECT_UNCLEAN_LEADER);

		effect->next_leader = *id;
		effect->isr_after = copy_of(su, id, 1);
		return effect;
	}
	return survey_add(su, base, EFFECT_OFFLINE);
}

/* ---- topics ---- */

static struct whatif_doubt min_isr_doubt(
	const struct cluster *cl, const struct topic *tp, int32_t leader)
{
	const struct broker *br = cluster_broker_find(cl, leader);
	struct whatif_doubt doubt = {
		.kind = STOP_NO_MIN_ISR, .node = BROKER_NONE, .topic = tp->name
	};

	if (!fact_is_known(&tp->config_fact)) {
		doubt.why = tp->config_why;
		doubt.is_lasting = tp->config_fact.know == KNOW_UNREADABLE;
	} else if (br->settings_fact.know == KNOW_PRESENT) {
		doubt.why = "its next leader doesn't report min.insync.replicas";
		doubt.is_lasting = true;
	} else {
		doubt.why = poll_failure(cl, br, POLL_SETTINGS);
		doubt.is_lasting = br->settings_fact.is_forbidden;
	}
	if (!doubt.why)
		doubt.why = poll_failure(cl, NULL, POLL_TOPIC_CONFIGS);
	return doubt;
}

/* Whatever the min ISR is, a rolling restart must still wait for the last broker's replicas. */
static void check_unknown_min_isr(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, const struct effect *base, struct targets targets)
{
	struct whatif_doubt doubt = min_isr_doubt(su->cl, tp, base->next_leader);
	bool is_isr_short = targets.n_surviving < targets.n - targets.n_stopping;

	if (survey_harm(su, HARM_OUTAGE, tp->name, false))
		return;
	if (!doubt.why) {
		survey_doubt(su, doubt);
	} else if (survey_gap(su, UNCHECKED_SETTINGS, doubt) && is_isr_short) {
		survey_doubt(
			su, (struct whatif_doubt){ .kind = STOP_SHORT_ISR, .topic = tp->name });
		survey_await_replicas(su, tp, pt);
	}
}

/* An unclean leader is alone in its ISR, so consent for its loss isn't enough. */
static void judge_outage(struct stop_survey *su, const struct topic *tp, const struct partition *pt,
	struct effect *harm)
{
	harm->is_accepted = survey_harm(su, HARM_OUTAGE, tp->name, harm->is_lasting);
	if (harm->kind == EFFECT_UNCLEAN_LEADER)
		harm->is_accepted &= survey_harm(su, HARM_LOSS, tp->name, harm->is_lasting);
	if (!harm->is_lasting && !harm->is_accepted)
		survey_await_replicas(su, tp, pt);
}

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
		harm = survey_add(su, &base, EFFECT_UNDER_MIN_ISR);
	else if (n_after == base.min_isr && has_any(&su->question->nodes, pt->isr, pt->n_isr))
		survey_add(su, &base, EFFECT_AT_MIN_ISR);
	if (harm) {
		harm->is_lasting =
			targets.n_stopping > 0 && targets.n - targets.n_stopping < needed;
		judge_outage(su, tp, pt, harm);
	}
	if (n_after > 0 && base.min_isr < 0)
		check_unknown_min_isr(su, tp, pt, &base, targets);
	if (stalls || (n_after == 0 && (pt->flags & PT_MOVING)) || stalls_dir_move(su, tp, pt->id))
		survey_add(su, &base, EFFECT_MOVE_STALLS);
	if (base.next_leader == BROKER_NONE || !survey_stops(su, pt->leader))
		return;
	/* A leader that doesn't run is replaced anyway. */
	if (runs(su, pt->leader))
		survey_next_leader(su, tp, pt, &base);
	survey_add(su, &base, EFFECT_LEADER_MOVES);
}

static void doubt_unread(struct stop_survey *su, const struct topic *tp, const char *why)
{
	if (!survey_harm(su, HARM_OUTAGE, tp->name, false))
		survey_doubt(su,
			(struct whatif_doubt){
				.kind = STOP_UNREAD, .topic = tp->name, .why = why });
}

static void survey_topic(struct stop_survey *su, const struct topic *tp)
{
	const struct stop_question *question = su->question;
	struct effect base = { .next_leader = BROKER_NONE, .min_isr = -1 };

	base.is_accepted = !harm_stops(HARM_OUTAGE, tp->name, &question->consent);
	if (tp->node.know != KNOW_PRESENT)
		doubt_unread(su, tp, tp->why);
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		if (!has_any(&question->nodes, pt->ids, pt->n_replicas))
			continue;
		if (!base.topic)
			base.topic = arena_strdup(su->wi->ar, tp->name);
		base.partition = pt->id;
		base.leader = pt->leader;
		if (tp->deleting)
			survey_add(su, &base, EFFECT_DELETION_STALLS);
		else if (pt->flags & PT_KNOWN)
			survey_partition(su, tp, pt, base);
		else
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
		.next_leader = survey_stops(su, quorum->leader) ? BROKER_NONE : quorum->leader,
		.isr_after.v = arena_alloc(su->wi->ar, (quorum->n_voters + 1) * sizeof(int32_t)),
		.n_replicas = (int32_t)quorum->n_voters,
		.min_isr = (int32_t)quorum->n_voters / 2 + 1 };
	int32_t n_kept = 0, n_confirmed = 0;

	for (const struct voter *voter = quorum->voters; voter != end; voter++) {
		n_kept += !survey_stops(su, voter->id);
		if (survey_stops(su, voter->id) || is_voter_down(su, voter) || !is_caught_up(voter))
			continue;
		base.isr_after.v[base.isr_after.n++] = voter->id;
		n_confirmed += asked.ms - voter->silence - VOTER_HELD_MS >= su->question->since.ms;
	}
	if (n_confirmed < base.min_isr)
		doubt(su, STOP_PENDING, BROKER_NONE, NULL);
	if ((int32_t)base.isr_after.n >= base.min_isr) {
		if (survey_stops(su, quorum->leader))
			survey_add(su, &base, EFFECT_LEADER_MOVES);
		return;
	}
	base.next_leader = BROKER_NONE;
	survey_add(su, &base, EFFECT_QUORUM_LOST)->is_lasting = n_kept < base.min_isr;
	for (const struct voter *voter = quorum->voters; voter != end; voter++)
		if (!survey_stops(su, voter->id) &&
			!ids_has(base.isr_after.v, base.isr_after.n, voter->id))
			ids_add(is_voter_down(su, voter) ? &su->wi->to_start : &su->wi->to_sync,
				voter->id);
}

/* ---- doubts about the whole cluster ---- */

/* Only a request for a topic's config shows whether the brokers reach ZooKeeper. */
static struct evidence evidence_of(struct stop_survey *su)
{
	const struct cluster *cl = su->cl;
	struct evidence evidence = evidence_since(cl, EVIDENCE_FOR_STOP, su->question->since);
	bool is_refused =
		evidence.gap == GAP_UNPROBED && !poll_failure(cl, NULL, POLL_TOPIC_CONFIGS);

	if (!is_refused)
		return evidence;
	survey_gap(su, UNCHECKED_SETTINGS,
		(struct whatif_doubt){
			.kind = STOP_UNPROBED, .why = evidence.reason, .is_lasting = true });
	return evidence_since(cl, EVIDENCE_FOR_STOP & ~EVIDENCE_PROBE, su->question->since);
}

static void check_freshness(struct stop_survey *su)
{
	const struct cluster *cl = su->cl;
	const struct policy *policy = su->question->policy;
	struct evidence evidence = evidence_of(su);

	if (policy_expects_other_cluster(policy, cl->cluster_id))
		survey_doubt(su,
			(struct whatif_doubt){ .kind = STOP_OTHER_CLUSTER,
				.why = policy->expected_cluster_id,
				.is_lasting = true });
	if (cl->n_links_up == 0 && cluster_brokers_up(cl) > 0)
		doubt(su, STOP_UNREACHED, BROKER_NONE, NULL);
	if (evidence.gap == GAP_PENDING && cluster_is_contradicted(cl))
		doubt(su, STOP_PENDING, cl->confirmation.contradicted_by,
			"it reports more replicas out of sync");
	else if (evidence.gap == GAP_PENDING)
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
	bool is_refused = kraft->quorum_fact.know == KNOW_UNREADABLE && !kraft->is_quorum_silent;
	struct whatif_doubt unknown = { .kind = STOP_NO_QUORUM,
		.why = kraft->quorum_why,
		.is_lasting = kraft->quorum_fact.is_forbidden };

	if (is_refused)
		survey_gap(su, UNCHECKED_CONTROLLER, unknown);
	else if (kraft->quorum_fact.know != KNOW_PRESENT)
		survey_doubt(su, unknown);
}

/* Without a controller, the partitions of a stopped leader get no new one. */
static void check_controller(struct stop_survey *su)
{
	const struct problems *problems = su->question->problems;
	const struct cluster *cl = su->cl;
	struct whatif_doubt unprobed = { .kind = STOP_UNPROBED_CONTROLLER,
		.why = cluster_controller_unchecked(cl),
		.is_lasting = cl->reassigning_fact.is_forbidden };
	const char *why_unreadable =
		cl->controller_fact.know == KNOW_UNREADABLE ? cl->controller_why : NULL;

	if (unprobed.why && cl->reassigning_fact.know == KNOW_UNREADABLE)
		survey_gap(su, UNCHECKED_CONTROLLER, unprobed);
	if (!behaviour_of(cl)->has_quorum && !cluster_in_migration(cl) &&
		(cl->controller_fact.know != KNOW_PRESENT || cluster_controller_is_denied(cl) ||
			!runs(su, cl->controller.broker)))
		doubt(su, STOP_NO_CONTROLLER, BROKER_NONE, why_unreadable);
	if (problems && problems_poison(problems) > 0)
		doubt(su, STOP_CRITICAL_PROBLEM, BROKER_NONE,
			problem_kind_name(problems_at(problems, 0)->kind));
}

static void check_isr_delay(struct stop_survey *su, const struct broker *br)
{
	enum know is_late = broker_reports_isr_late(br);
	struct whatif_doubt doubt = { .kind = STOP_LATE_ISR, .node = br->id };

	if (is_late == KNOW_ABSENT || cluster_isr_delay(su->cl) == 0)
		return;
	if (is_late != KNOW_PRESENT)
		doubt.why = poll_failure(su->cl, br, POLL_SETTINGS);
	doubt.is_lasting = is_late == KNOW_PRESENT || br->settings_fact.is_forbidden;
	if (doubt.why)
		survey_gap(su, UNCHECKED_SETTINGS, doubt);
	else
		survey_doubt(su, doubt);
}

static void check_unlisted(struct stop_survey *su, const struct broker *br)
{
	int64_t n_unlisted = unlisted_replicas(su->cl, br, NULL);
	struct whatif_doubt no_dirs = { .kind = STOP_NO_DIRS,
		.node = br->id,
		.why = poll_failure(su->cl, br, POLL_DISKS),
		.is_lasting = br->disks_fact.is_forbidden };

	if (n_unlisted > 0)
		survey_gap(su, UNCHECKED_TOPICS,
			(struct whatif_doubt){ .kind = STOP_UNLISTED, .node = br->id });
	else if (n_unlisted < 0 && no_dirs.why)
		survey_gap(su, UNCHECKED_LOG_DIRS, no_dirs);
	else if (n_unlisted < 0)
		survey_doubt(su, no_dirs);
}

static void check_broker(struct stop_survey *su, const struct broker *br)
{
	if (cluster_broker_accepts(br) == KNOW_UNKNOWN)
		doubt(su, STOP_PENDING, br->id, NULL);
	if (cluster_broker_accepts(br) == KNOW_PRESENT)
		check_isr_delay(su, br);
	if (survey_stops(su, br->id))
		check_unlisted(su, br);
}

static void check_ids(struct stop_survey *su)
{
	const struct quorum *quorum = &su->cl->kraft.quorum;
	const struct ids *nodes = &su->question->nodes;

	for (const int32_t *id = nodes->v; id && id < nodes->v + nodes->n; id++)
		if (!cluster_broker_find(su->cl, *id) && !quorum_voter_find(quorum, *id) &&
			!ids_has(quorum->observers.v, quorum->observers.n, *id))
			survey_doubt(su,
				(struct whatif_doubt){
					.kind = STOP_UNKNOWN_ID, .node = *id, .is_lasting = true });
}

/* ---- the verdict ---- */

bool whatif_lacks_right(const struct whatif *wi)
{
	for (size_t i = 0; i < wi->n_gaps; i++)
		if (wi->gaps[i].doubt.is_lasting && !wi->gaps[i].is_accepted)
			return true;
	return false;
}

static bool has_open_gap(const struct whatif *wi)
{
	for (size_t i = 0; i < wi->n_gaps; i++)
		if (!wi->gaps[i].is_accepted)
			return true;
	return false;
}

static enum stop_verdict verdict_of(const struct whatif *wi)
{
	enum stop_verdict verdict = STOP_SAFE;

	if (wi->doubt.kind < STOP_NO_CONTROLLER && wi->doubt.kind != STOP_OTHER_SERVER)
		return STOP_UNKNOWN;
	for (size_t i = 0; i < wi->n && verdict != STOP_NEVER; i++)
		if (effect_blocks(&wi->effects[i]))
			verdict = wi->effects[i].is_lasting ? STOP_NEVER : STOP_WAIT;
	if (verdict == STOP_WAIT && whatif_lacks_right(wi))
		return STOP_UNKNOWN;
	return verdict == STOP_SAFE && wi->doubt.kind != STOP_NO_DOUBT ? STOP_UNKNOWN : verdict;
}

/* The quorum gets its place among the topics, by name. */
static void survey_partitions(struct stop_survey *su)
{
	const struct cluster *cl = su->cl;
	size_t quorum_at = cluster_topic_place(cl, QUORUM_TOPIC, NULL);

	for (size_t i = 0; i < quorum_at; i++)
		survey_topic(su, cl->topics[i]);
	if (cl->kraft.quorum_fact.know == KNOW_PRESENT)
		survey_quorum(su);
	for (size_t i = quorum_at; i < cl->n_topics; i++)
		survey_topic(su, cl->topics[i]);
}

static struct whatif whatif_of(const struct stop_question *question, const struct whatif *earlier)
{
	struct whatif wi = { .doubt.kind = STOP_NO_DOUBT, .ar = arena_new(0) };
	const struct cluster *cl = question->cl;
	struct stop_survey su = { .question = question,
		.cl = cl,
		.wi = &wi,
		.earlier = earlier,
		.defaults = defaults_new(cl) };

	check_freshness(&su);
	check_ids(&su);
	check_controller(&su);
	if (behaviour_of(cl)->has_quorum)
		check_kraft(&su);
	if (behaviour_of(cl)->may_lack_isr)
		survey_doubt(&su,
			(struct whatif_doubt){ .kind = STOP_OTHER_SERVER, .is_lasting = true });
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			check_broker(&su, cl->brokers[i]);
	if (!cluster_has_left_zookeeper(cl)) /* a broker in KRaft mode would count as down */
		survey_partitions(&su);
	survey_end_next_leaders(&su);
	ids_sort(&wi.to_start);
	ids_sort(&wi.to_sync);
	wi.verdict = verdict_of(&wi);
	wi.doubts_only_gaps = has_open_gap(&wi) && !su.has_firm_doubt;
	defaults_free(&su.defaults);
	return wi;
}

void whatif_update(struct whatif *wi, struct stop_question *question)
{
	struct whatif earlier = *wi;

	*wi = whatif_of(question, &earlier);
	whatif_fini(&earlier);
	/* A broker can catch up or restart before kafops reads the ISRs again. */
	if (wi->doubt.kind <= STOP_UNREACHED || wi->to_start.n > 0)
		question->since = mono_latest(question->since, question->cl->brokers_seen);
}

/* Rule V10. `since` moves on while a doubt lasts, so a reading for it would be too early. */
mono_ms whatif_awaits_metadata_from(const struct whatif *wi, const struct stop_question *question)
{
	bool is_settled = wi->doubt.kind == STOP_PENDING && wi->to_start.n == 0;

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
	harms_fini(&wi->to_accept);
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
