/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/cluster.h"

#include "base/err.h"

enum { CURRENT_MS = 1000 };
enum { RECENT_READINGS = 3 };
enum { PROBED_MS = 10000 }; /* on a fast link, a controller that hangs is known by then */

static const struct evidence enough = { .gap = GAP_NONE };

static const struct evidence standstills[] = {
	[STANDSTILL_QUORUM] = { GAP_NO_CONTROLLER, "the controllers don't answer",
		"The controllers don't answer, so the brokers report old data. "
		"Try again when more than half of the controllers work." },
	[STANDSTILL_BROKER] = { GAP_OLD_CACHE, "the brokers lag behind the controllers",
		"The brokers haven't applied the controllers' latest changes, so they report old "
		"data. Try again in a moment." },
	[STANDSTILL_UNEXPLAINED] = { GAP_OLD_CACHE,
		"the brokers get no updates from the controllers",
		"The brokers get no updates from the controllers, so they may report old data. "
		"Check the controllers. With DESCRIBE on the cluster, kafops can query them." },
	[STANDSTILL_SLOW] = { GAP_OLD_CACHE, SLOW_BROKERS_TEXT,
		"The brokers answer slowly, so the data may be old. Try again in a moment." },
};

static const struct evidence no_controller = { GAP_NO_CONTROLLER, "no working controller",
	"No controller answers, so the data may be old. "
	"Try again when the cluster has a working controller." };

static const struct evidence silent_controller = { GAP_NO_CONTROLLER,
	"the last known controller doesn't answer",
	"The last known controller doesn't answer, so the data may be old. "
	"Try again when a controller answers." };

/* Another broker may answer at the controller's address, and deny that it is the controller. */
static const struct evidence no_controller_or_wrong_map = { GAP_NO_CONTROLLER,
	"no working controller, or a wrong address map that kafops can't check",
	"No controller answers, so the data may be old. A wrong address map may be the cause, and "
	"kafops can't check it. Check --map-address and the tunnel, or use --proxy." };

static bool has_ended_an_attempt(const struct link_info *link)
{
	bool is_first = link->tries <= 1 && !link->last_answer.ms && !link->error[0];

	if (link->state == LINK_CONNECTING && is_first)
		return false;
	return link->address[0] != '\0';
}

static bool has_answering_broker(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cluster_broker_accepts(cl->brokers[i]) == KNOW_PRESENT)
			return true;
	return false;
}

/* On KRaft, a bootstrap server can answer all that a batch command needs. */
static bool has_lost_brokers(const struct cluster *cl)
{
	bool has_tried = !behaviour_of(cl)->has_quorum;

	for (size_t i = 0; cl->n_links_up == 0 && i < cl->n_brokers; i++)
		has_tried |= has_ended_an_attempt(&cl->brokers[i]->link);
	return cl->n_links_up == 0 ? has_tried : !has_answering_broker(cl);
}

/* The probe has failed at a broker that the source, or all peers, no longer name. */
static bool has_probed_former_controller(const struct cluster *cl, const struct broker *controller)
{
	const struct confirmation *confirmation = &cl->confirmation;

	if (!cl->lacks_controller || cl->probed_broker < 0)
		return false;
	/* Such a broker gets no probe, so the wait would have no end. */
	if (!controller || !controller->up || cluster_broker_is_silent(cl, controller))
		return false;
	if (cl->probed_broker != cl->controller.broker)
		return true;
	/* A new controller that hangs hasn't informed the other brokers yet. */
	if (!confirmation->controller_as_of.ms || cluster_controller_hangs(cl))
		return false;
	return confirmation->controller >= 0 && confirmation->controller != cl->probed_broker;
}

/* Rule V14. An old cache can name a broker that had handed over before it failed. */
bool cluster_doubts_silent_controller(const struct cluster *cl)
{
	const struct confirmation *confirmation = &cl->confirmation;
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);

	if (!confirmation->is_required || behaviour_of(cl)->has_quorum)
		return false;
	if (!controller || !cluster_broker_is_silent(cl, controller))
		return false;
	return confirmation->controller != controller->id ||
		confirmation->controller_as_of.ms <= controller->link.last_answer.ms;
}

/* Rule V6. A source that is being replaced proves no fault. */
static bool awaits_other_source(
	const struct cluster *cl, const struct broker *controller, bool lacks_controller)
{
	bool is_first_reading = cl->asked_fact.know == KNOW_UNKNOWN;
	/* During a migration, the caches always differ in their controller. */
	bool must_agree = !cluster_controller_may_be_random(cl);
	bool is_changing = must_agree && cl->confirmation.is_source_changing;

	if (is_changing && (lacks_controller || is_first_reading))
		return true;
	if (must_agree && has_probed_former_controller(cl, controller))
		return true;
	if (!controller || !cluster_broker_is_silent(cl, controller))
		return false;
	mono_ms heard = mono_latest(controller->link.last_answer, cl->reassigning_asked);
	bool is_watched = cl->asked_fact.know == KNOW_PRESENT && cl->asked_fact.seen.ms < heard.ms;
	bool has_worked = cl->reassigning_fact.know == KNOW_PRESENT && !cl->lacks_controller;
	bool has_crashed = has_worked && controller->link.state == LINK_FAILED &&
		!(controller->link.causes & BECAUSE_TIME_LIMIT);

	return (is_watched || has_crashed) && cl->controller_fact.seen.ms <= heard.ms;
}

static struct evidence staleness_of_answers(const struct cluster *cl)
{
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);
	const struct broker *source = cluster_broker_find(cl, cl->kraft.broker);

	if (cl->is_cache_partial && (cl->n_links_up > 0 || !cluster_was_read(cl)))
		return (struct evidence){ GAP_OLD_CACHE,
			"the brokers are still loading their metadata",
			"The brokers have just started, and may not list all topics yet. "
			"Try again in a moment." };
	if (!cluster_was_read(cl))
		return (struct evidence){ GAP_OLD_CACHE, "no metadata from the brokers yet",
			"kafops has no metadata from the brokers yet. Try again in a moment." };
	if (cl->foreign_id)
		return (struct evidence){ GAP_OLD_CACHE, "the brokers belong to another cluster",
			"kafops ignores the brokers of the other cluster, so the data may be old. "
			"Check where the addresses lead, and restart kafops." };
	if (has_lost_brokers(cl) || cl->metadata_fact.know != KNOW_PRESENT ||
		(cl->kraft.advanced.ms && source && source->link.error[0]))
		return (struct evidence){ GAP_OLD_CACHE, "no answer from the brokers",
			"No broker answers, so the data may be old. Try again when one answers." };
	if (cl->kraft.standstill && kafka_is_back_in_zookeeper(cl))
		return (struct evidence){ GAP_OLD_CACHE,
			"the brokers are back in ZooKeeper mode, so restart kafops",
			"The brokers are back in ZooKeeper mode, and kafops still expects KRaft. "
			"Restart kafops." };
	if (behaviour_of(cl)->has_quorum)
		return standstills[cl->kraft.standstill];
	if (cluster_is_electing(cl))
		return (struct evidence){ GAP_OLD_CACHE, "the controller is changing",
			"The brokers are electing a controller. Try again in a moment." };
	bool lacks_controller = cl->controller_fact.know != KNOW_PRESENT || !controller ||
		cl->lacks_controller || cluster_broker_is_silent(cl, controller);

	if (awaits_other_source(cl, controller, lacks_controller))
		return (struct evidence){ GAP_OLD_CACHE, "waiting for another broker",
			"A broker has stopped answering, or reports old data, so kafops is "
			"querying another one. Try again in a moment." };
	if (lacks_controller && cluster_has_unchecked_map(cl))
		return no_controller_or_wrong_map;
	if (lacks_controller)
		return cluster_doubts_silent_controller(cl) ? silent_controller : no_controller;
	if (cl->is_overdue)
		return (struct evidence){ GAP_OLD_CACHE, "ZooKeeper may be down",
			"A request that needs ZooKeeper on the broker has no answer. Without "
			"ZooKeeper, brokers report old data. Try again when ZooKeeper works." };
	return enough;
}

/* A request that kafops couldn't send proves nothing about the controller. */
static struct evidence staleness_of_brokers(const struct cluster *cl)
{
	struct evidence found = staleness_of_answers(cl);

	if (found.reason && cluster_brokers_over_file_limit(cl) > 0)
		return (struct evidence){ GAP_OLD_CACHE, FILE_LIMIT_TEXT, FILE_LIMIT_TEXT "." };
	return found;
}

static struct evidence staleness_of_session(const struct zookeeper_facts *zk)
{
	if (zk->conn.state != CONN_UP)
		return (struct evidence){ GAP_NO_SESSION,
			zk->loaded_once ? "no answer from ZooKeeper"
					: "not connected to ZooKeeper yet",
			"No ZooKeeper session, so the data may be old. Try again when the "
			"connection is live." };
	if (!zk->loaded)
		return (struct evidence){ GAP_NO_SESSION,
			zk->loaded_once ? "reading again" : "still reading",
			"kafops is still reading ZooKeeper. Try again in a moment." };
	return enough;
}

/* ---- the rules ---- */

static struct evidence check_source(const struct cluster *cl)
{
	if (behaviour_of(cl)->is_polled)
		return staleness_of_brokers(cl);
	if (cluster_has_left_zookeeper(cl))
		return (struct evidence){ GAP_NO_SESSION, "brokers have moved to KRaft",
			"ZooKeeper doesn't show the brokers that have moved to KRaft. Open the "
			"cluster with --bootstrap-server, and without --zookeeper." };
	return staleness_of_session(&cl->zk);
}

static struct evidence check_quorum(const struct cluster *cl)
{
	if (!cl->zk.conn.readonly_server)
		return enough;
	return (struct evidence){ GAP_NO_QUORUM, "the ZooKeeper server has lost its quorum",
		"The ZooKeeper server has lost its quorum, so its data may be old. Try again when "
		"the quorum is back." };
}

static struct evidence check_same_cluster(const struct cluster *cl)
{
	if (!cl->foreign_id)
		return enough;
	return (struct evidence){
		GAP_OTHER_CLUSTER, "the brokers belong to another cluster",
		"The brokers belong to another cluster. Check --bootstrap-server and --zookeeper."
	};
}

static const struct evidence no_list = { GAP_NO_LIST, "the list of brokers or topics can't be read",
	"Can't read the list of brokers or topics. Check the access to ZooKeeper." };

static struct evidence check_brokers(const struct cluster *cl)
{
	return cluster_brokers_are_known(cl) ? enough : no_list;
}

static struct evidence check_topics(const struct cluster *cl)
{
	return cl->topics_fact.know == KNOW_PRESENT ? enough : no_list;
}

/* Only a successful request for a topic's config makes a broker read ZooKeeper. */
static struct evidence check_probe(const struct cluster *cl)
{
	const char *advice = "Can't check whether ZooKeeper works. Add --zookeeper.";
	struct evidence found = enough;

	if (!behaviour_of(cl)->hides_zookeeper)
		return enough;
	if (cl->topic_configs_fact.know == KNOW_UNREADABLE)
		return (struct evidence){ GAP_UNPROBED, why_text(cl->topic_configs_why), advice };
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (tp->config_fact.know == KNOW_PRESENT)
			return enough;
		if (tp->config_fact.know == KNOW_UNREADABLE)
			found = (struct evidence){ GAP_UNPROBED, why_text(tp->config_why), advice };
	}
	return found;
}

static struct evidence check_controller(const struct cluster *cl)
{
	if (!cluster_controller_hangs(cl))
		return enough;
	return (struct evidence){ GAP_HUNG_CONTROLLER, "no working controller",
		"The controller hangs. The overview says what to do." };
}

/* The list of moves passes through the controller's queue. */
const char *cluster_controller_unchecked(const struct cluster *cl)
{
	if (behaviour_of(cl)->has_quorum)
		return NULL;
	if (cl->reassigning_fact.know == KNOW_ABSENT)
		return "that needs Kafka 2.4";
	if (cl->reassigning_fact.is_forbidden)
		return "this login needs DESCRIBE on the cluster";
	return cl->lacks_controller ? NULL : cluster_moves_failure(cl);
}

static bool awaits_controller_probe(const struct cluster *cl, mono_ms asked)
{
	bool has_probe = !behaviour_of(cl)->has_quorum && !cl->is_replayed;

	if (!has_probe || cluster_controller_unchecked(cl))
		return false;
	return mono_latest(cl->reassigning_asked, cl->controller_wrote).ms < asked.ms;
}

static const struct evidence pending = { GAP_PENDING, "reading the partitions again",
	"kafops is reading the partitions again. Try again in a moment." };

bool cluster_awaits_rereading(const struct cluster *cl)
{
	mono_ms as_of = cluster_as_of(cl);
	bool needs_quorum = behaviour_of(cl)->has_quorum && cl->confirmation.is_required;

	/* A reading from a broker that is still behind doesn't end the doubt. */
	if (needs_quorum && cl->confirmation.as_of.ms < as_of.ms)
		as_of = cl->confirmation.as_of;
	return !cl->is_replayed && as_of.ms < cl->doubt_ended_at.ms;
}

/* Rules V4 and V5. */
static struct evidence check_one_moment(const struct cluster *cl)
{
	return cl->outdated_at.ms || cluster_awaits_rereading(cl) ? pending : enough;
}

/* Rule V2. A reading is recent when it arrives, however slow the link or busy the cluster is. */
static bool is_recent(const struct cluster *cl, mono_ms as_of, dur_ms round_trip)
{
	dur_ms limit = DATA_RECENT_MS + RECENT_READINGS * round_trip;

	return cl->is_replayed || mono_since(cl->now, as_of) <= limit;
}

static struct evidence check_recent(const struct cluster *cl)
{
	return is_recent(cl, cluster_as_of(cl), cl->metadata_fact.round_trip) ? enough : pending;
}

static bool is_confirmed(const struct cluster *cl, mono_ms asked)
{
	const struct confirmation *confirmation = &cl->confirmation;

	if (!confirmation->is_required)
		return true;
	if (confirmation->as_of.ms < asked.ms)
		return false;
	/* The peers may still be answering, so a faster reading must not shorten their time. */
	dur_ms round_trip = dur_longer(cl->metadata_fact.round_trip, cl->previous_round_trip);

	return is_recent(cl, cluster_confirmed_as_of(cl), round_trip);
}

/* In the order of enum evidence_gap. */
static const struct {
	unsigned need;
	struct evidence (*check)(const struct cluster *cl);
} rules[] = {
	{ EVIDENCE_QUORUM, check_quorum },
	{ EVIDENCE_SAME_CLUSTER, check_same_cluster },
	{ EVIDENCE_BROKERS, check_brokers },
	{ EVIDENCE_TOPICS, check_topics },
	{ EVIDENCE_PROBE, check_probe },
	{ EVIDENCE_CONTROLLER, check_controller },
	{ EVIDENCE_ONE_MOMENT, check_one_moment },
	{ EVIDENCE_RECENT, check_recent },
};

struct evidence evidence_for(const struct cluster *cl, unsigned needs)
{
	struct evidence found = check_source(cl);

	for (size_t i = 0; !found.gap && i < sizeof(rules) / sizeof(*rules); i++)
		if (needs & rules[i].need)
			found = rules[i].check(cl);
	return found;
}

bool cluster_is_contradicted(const struct cluster *cl)
{
	return cl->confirmation.is_required && cl->confirmation.is_contradicted;
}

/* Rules V1, V3 and V11. */
struct evidence evidence_since(const struct cluster *cl, unsigned needs, mono_ms asked)
{
	struct evidence found = evidence_for(cl, needs);
	bool is_older = behaviour_of(cl)->is_polled && cluster_as_of(cl).ms < asked.ms;

	if (needs & EVIDENCE_CONTROLLER)
		is_older |= awaits_controller_probe(cl, asked);
	if (needs & EVIDENCE_CONFIRMED)
		is_older |= !is_confirmed(cl, asked);
	if (!found.gap && (needs & EVIDENCE_CONFIRMED) && cluster_is_contradicted(cl))
		return (struct evidence){ GAP_PENDING, CONTRADICTED_TEXT, pending.advice };
	if (!found.gap && is_older)
		return pending;
	return found;
}

mono_ms cluster_as_of(const struct cluster *cl)
{
	return mono_latest(fact_as_of(cl, &cl->topics_fact, cl->now), cl->kraft.unchanged_until);
}

/* Rule V12. */
mono_ms cluster_confirmed_as_of(const struct cluster *cl)
{
	mono_ms as_of = cluster_as_of(cl), confirmed = cl->confirmation.as_of;

	if (!cl->confirmation.is_required)
		return as_of;
	if (confirmed.ms && confirmed.ms + DATA_RECENT_MS < as_of.ms)
		as_of.ms = confirmed.ms + DATA_RECENT_MS;
	if (!behaviour_of(cl)->has_quorum && cl->reassigning_fact.know == KNOW_PRESENT)
		as_of = mono_earliest(as_of, (mono_ms){ cl->reassigning_fact.seen.ms + PROBED_MS });
	return as_of;
}

/* ---- single facts, and texts for display ---- */

bool cluster_answers_slowly(const struct cluster *cl)
{
	bool is_any_slow = false;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		if (link->state != LINK_UP || link->latency < 0)
			continue;
		if (link->latency < LINK_FAST_MS)
			return false;
		is_any_slow = true;
	}
	return is_any_slow;
}

bool cluster_is_stale(const struct cluster *cl)
{
	return check_source(cl).gap != GAP_NONE;
}

mono_ms cluster_last_heard(const struct cluster *cl)
{
	mono_ms heard = behaviour_of(cl)->is_polled ? cluster_as_of(cl) : cl->zk.conn.last_answer;

	for (size_t i = 0; i < cl->n_brokers; i++)
		heard = mono_latest(heard, cl->brokers[i]->link.last_answer);
	return heard;
}

bool cluster_is_cut_off(const struct cluster *cl)
{
	return behaviour_of(cl)->is_polled && cl->n_links_up > 0 && !has_answering_broker(cl);
}

bool cluster_is_observed(const struct cluster *cl, mono_ms since)
{
	if (!behaviour_of(cl)->is_polled)
		return !cluster_is_stale(cl);
	return cluster_was_read(cl) && !cl->foreign_id && !has_lost_brokers(cl) &&
		cl->metadata_fact.know == KNOW_PRESENT &&
		fact_as_of(cl, &cl->metadata_fact, since).ms >= since.ms;
}

const char *cluster_stale_reason(const struct cluster *cl)
{
	return check_source(cl).reason;
}

const char *cluster_id_advice(const struct cluster *cl)
{
	return behaviour_of(cl)->has_znodes ? "Check that kafops can read /cluster/id in ZooKeeper"
					    : "Check that a broker answers";
}

bool cluster_awaits_controller(const struct cluster *cl)
{
	return check_source(cl).gap == GAP_NO_CONTROLLER;
}

const char *cluster_cache_doubt(const struct cluster *cl)
{
	return behaviour_of(cl)->is_polled ? cluster_stale_reason(cl) : NULL;
}

bool cluster_was_read(const struct cluster *cl)
{
	if (behaviour_of(cl)->is_polled)
		return cl->topics_fact.know == KNOW_PRESENT &&
			(cl->reassigning_fact.know != KNOW_UNKNOWN || cl->kraft.standstill ||
				cl->asked_fact.know != KNOW_UNKNOWN);
	return cl->zk.loaded_once;
}

bool cluster_is_reading(const struct cluster *cl, unsigned *done, unsigned *total)
{
	*done = cl->zk.load_done;
	*total = cl->zk.load_total;
	return behaviour_of(cl)->has_znodes && !cl->zk.loaded && *total > 0;
}

bool fact_is_old(const struct cluster *cl, const struct fact *fact)
{
	if (fact->know == KNOW_UNKNOWN)
		return false;
	return fact->source == SOURCE_BROKERS ? cl->n_links_up == 0 : fact->epoch < cl->zk.epoch;
}

bool fact_is_provisional(const struct cluster *cl, const struct fact *fact)
{
	return fact->source == SOURCE_BROKERS && behaviour_of(cl)->has_znodes;
}

bool fact_is_confirmed(const struct cluster *cl, const struct fact *fact)
{
	return fact->know == KNOW_PRESENT && !fact_is_provisional(cl, fact);
}

bool znode_is_unread(const struct cluster *cl, const struct fact *fact)
{
	return behaviour_of(cl)->has_znodes && !fact_is_known(fact);
}

mono_ms fact_as_of(const struct cluster *cl, const struct fact *fact, mono_ms now)
{
	if (!behaviour_of(cl)->is_polled)
		return now;
	return (mono_ms){ fact->round_trip < UINT16_MAX ? fact->seen.ms - fact->round_trip : 0 };
}

mono_ms partition_as_of(const struct cluster *cl, const struct partition *pt, mono_ms now)
{
	if (!behaviour_of(cl)->is_polled)
		return now;
	if (pt->held_since.ms) /* the replicas are older than the state */
		return (mono_ms){ 0 };
	mono_ms cached = { fact_as_of(cl, &pt->state, now).ms - CACHE_LAG_MS };

	return cached.ms < cl->reassigning_asked.ms ? cached : cl->reassigning_asked;
}

bool fact_is_current(const struct cluster *cl, const struct fact *fact, mono_ms since, mono_ms now)
{
	return !behaviour_of(cl)->is_polled ||
		(fact_as_of(cl, fact, now).ms >= since.ms &&
			mono_since(now, fact->seen) <= CURRENT_MS);
}

dur_ms cluster_isr_delay(const struct cluster *cl)
{
	for (size_t i = 0; behaviour_of(cl)->hides_zookeeper && i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && broker_reports_isr_late(cl->brokers[i]) != KNOW_ABSENT)
			return ISR_DELAY_MS;
	return 0;
}

dur_ms cluster_cache_delay(const struct cluster *cl)
{
	return behaviour_of(cl)->is_polled ? LONG_CACHE_LAG_MS : 0;
}

bool broker_rates_are_late(const struct broker *br)
{
	return !fact_is_known(&br->config_fact) || br->config_fact.source == SOURCE_BROKERS;
}

bool cluster_knows_requested_moves(const struct cluster *cl)
{
	return cluster_shows_moves(cl) && !znode_is_unread(cl, &cl->zk.reassign_fact);
}

bool cluster_shows_moves(const struct cluster *cl)
{
	return behaviour_of(cl)->has_znodes || cl->reassigning_fact.know == KNOW_PRESENT;
}

const char *cluster_moves_failure(const struct cluster *cl)
{
	if (cluster_shows_moves(cl))
		return NULL;
	if (cl->reassigning_fact.know == KNOW_ABSENT && cl->is_other_server)
		return "this server doesn't report reassignments";
	if (cl->reassigning_fact.know == KNOW_ABSENT)
		return "brokers report reassignments only from Kafka 2.4 on";
	return cl->reassigning_fact.know == KNOW_UNREADABLE ? why_text(cl->reassigning_why) : NULL;
}
