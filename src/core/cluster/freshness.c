/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/cluster.h"

#include "base/err.h"

enum {
	CACHE_LAG_MS = 500,        /* from the controller to a broker's Metadata, usually */
	LONG_CACHE_LAG_MS = 60000, /* if the controller's queue for that broker is long */
	CURRENT_MS = 1000,
	ISR_DELAY_MS = 62500 /* a leader reports after at most 60 s, and checks every 2.5 s */
};

/* Why brokers alone don't give a live view. */
struct staleness {
	const char *reason, *advice;
};

static const struct staleness standstills[] = {
	[STANDSTILL_QUORUM] = { "the controllers don't answer",
		"The controllers don't answer, so the brokers report old data. "
		"Try again when more than half of the controllers work." },
	[STANDSTILL_BROKER] = { "the brokers lag behind the controllers",
		"The brokers haven't applied the controllers' latest changes, so they report old "
		"data. Try again in a moment." },
	[STANDSTILL_UNEXPLAINED] = { "the brokers get no updates from the controllers",
		"The brokers get no updates from the controllers, so they may report old data. "
		"Check the controllers. With DESCRIBE on the cluster, kafops can query them." },
};

static const struct staleness no_controller = { "no working controller",
	"No controller answers, so the data may be old. "
	"Try again when the cluster has a working controller." };

/* Another broker may answer at the controller's address, and deny that it is the controller. */
static const struct staleness no_controller_or_wrong_map = {
	"no working controller, or a wrong address map that kafops can't check",
	"No controller answers, so the data may be old. A wrong address map may be the cause, and "
	"kafops can't check it. Check --map-address and the tunnel, or use --proxy."
};

static bool has_ended_an_attempt(const struct link_info *link)
{
	bool is_first = link->tries <= 1 && !link->last_answer.ms && !link->error[0];

	if (link->state == LINK_CONNECTING && is_first)
		return false;
	return link->address[0] != '\0';
}

/* On KRaft, a bootstrap server can answer all that a batch command needs. */
static bool has_lost_brokers(const struct cluster *cl)
{
	bool has_tried = !behaviour_of(cl)->has_quorum;

	for (size_t i = 0; cl->n_links_up == 0 && i < cl->n_brokers; i++)
		has_tried |= has_ended_an_attempt(&cl->brokers[i]->link);
	return cl->n_links_up == 0 && has_tried;
}

static struct staleness staleness_of_answers(const struct cluster *cl)
{
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);
	const struct broker *source = cluster_broker_find(cl, cl->kraft.broker);

	if (cl->is_cache_partial && (cl->n_links_up > 0 || !cluster_was_read(cl)))
		return (struct staleness){ "the brokers are still loading their metadata",
			"The brokers have just started, and may not list all topics yet. "
			"Try again in a moment." };
	if (!cluster_was_read(cl))
		return (struct staleness){ "no metadata from the brokers yet",
			"kafops has no metadata from the brokers yet. Try again in a moment." };
	if (cl->foreign_id)
		return (struct staleness){ "the brokers belong to another cluster",
			"kafops ignores the brokers of the other cluster, so the data may be old. "
			"Check where the addresses lead, and restart kafops." };
	if (has_lost_brokers(cl) || cl->metadata_fact.know != KNOW_PRESENT ||
		(cl->kraft.advanced.ms && source && source->link.error[0]))
		return (struct staleness){ "no answer from the brokers",
			"No broker answers, so the data may be old. Try again when one answers." };
	if (behaviour_of(cl)->has_quorum)
		return standstills[cl->kraft.standstill];
	if (cluster_is_electing(cl))
		return (struct staleness){ "the controller is changing",
			"The brokers are electing a controller. Try again in a moment." };
	if (cl->controller_fact.know != KNOW_PRESENT || !controller || cl->lacks_controller ||
		cluster_broker_is_silent(cl, controller))
		return cluster_has_unchecked_map(cl) ? no_controller_or_wrong_map : no_controller;
	if (cl->is_overdue)
		return (struct staleness){ "ZooKeeper may be down",
			"A request that needs ZooKeeper on the broker has no answer. Without "
			"ZooKeeper, brokers report old data. Try again when ZooKeeper works." };
	return (struct staleness){ 0 };
}

/* A request that kafops couldn't send proves nothing about the controller. */
static struct staleness staleness_of_brokers(const struct cluster *cl)
{
	struct staleness found = staleness_of_answers(cl);

	if (found.reason && cluster_brokers_over_file_limit(cl) > 0)
		return (struct staleness){ FILE_LIMIT_TEXT, FILE_LIMIT_TEXT "." };
	return found;
}

bool cluster_is_stale(const struct cluster *cl)
{
	if (behaviour_of(cl)->is_polled)
		return staleness_of_brokers(cl).reason != NULL;
	return cl->zk.conn.state != CONN_UP || !cl->zk.loaded;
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
	if (behaviour_of(cl)->is_polled)
		return staleness_of_brokers(cl).reason;
	if (cl->zk.conn.state == CONN_UP)
		return cl->zk.loaded_once ? "reading again" : "still reading";
	return cl->zk.loaded_once ? "no answer from ZooKeeper" : "not connected to ZooKeeper yet";
}

const char *cluster_stale_advice(const struct cluster *cl)
{
	if (behaviour_of(cl)->is_polled)
		return staleness_of_brokers(cl).advice;
	if (cl->zk.conn.state == CONN_UP)
		return "kafops is still reading ZooKeeper. Try again in a moment.";
	return "No ZooKeeper session, so the data may be old. Try again when the connection is "
	       "live.";
}

const char *cluster_id_advice(const struct cluster *cl)
{
	return behaviour_of(cl)->has_znodes ? "Check that kafops can read /cluster/id in ZooKeeper"
					    : "Check that a broker answers";
}

bool cluster_awaits_controller(const struct cluster *cl)
{
	const char *reason = cluster_cache_doubt(cl);

	return reason == no_controller.reason || reason == no_controller_or_wrong_map.reason ||
		reason == standstills[STANDSTILL_QUORUM].reason;
}

const char *cluster_cache_doubt(const struct cluster *cl)
{
	return behaviour_of(cl)->is_polled ? cluster_stale_reason(cl) : NULL;
}

/* Only a successful request for a topic's config makes a broker read ZooKeeper. */
const char *cluster_probe_failure(const struct cluster *cl)
{
	const char *refusal = NULL;

	if (!behaviour_of(cl)->hides_zookeeper || cluster_is_stale(cl))
		return NULL;
	if (cl->topic_configs_fact.know == KNOW_UNREADABLE)
		return why_text(cl->topic_configs_why);
	for (size_t i = 0; i < cl->n_topics; i++) {
		if (cl->topics[i]->config_fact.know == KNOW_PRESENT)
			return NULL;
		if (cl->topics[i]->config_fact.know == KNOW_UNREADABLE)
			refusal = why_text(cl->topics[i]->config_why);
	}
	return refusal;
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

bool cluster_lacks_quorum(const struct cluster *cl)
{
	return cl->zk.conn.state == CONN_UP && cl->zk.conn.readonly_server;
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
	if (cl->reassigning_fact.know == KNOW_ABSENT)
		return "brokers report reassignments only from Kafka 2.4 on";
	return cl->reassigning_fact.know == KNOW_UNREADABLE ? why_text(cl->reassigning_why) : NULL;
}
