/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Removes the registration of a retired broker from a KRaft cluster. Kafka checks nothing: it also
 * removes a running broker, which then doesn't register again.
 */
#include "base/typed.h"
#include "core/change/check.h"
#include "core/cluster/unlisted.h"

/* NULL: unknown, or the broker that replaced it would answer there. */
static const struct endpoint *own_address(const struct cluster *cl, const struct broker *br)
{
	const struct endpoint *own = br && br->has_info ? broker_main_endpoint(&br->info) : NULL;

	for (size_t i = 0; own && i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && cl->brokers[i] != br &&
			brokers_share_address(cl->brokers[i], br))
			return NULL;
	return own;
}

static const char *unavailable(const struct cluster *cl, const struct command_subject *subject)
{
	const struct broker *br = cluster_broker_find(cl, typed_number(subject->name, SIZE_MAX));

	if (!behaviour_of(cl)->keeps_registrations)
		return "Only KRaft keeps stopped brokers registered.";
	if (br == NULL || br->up)
		return "The broker is running.";
	return NULL;
}

/* The subject is a broker id, which the cluster may not have. */
static void select_broker(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	const struct cluster *cl = fa->cl;
	int32_t broker = typed_number(subject->name, SIZE_MAX);
	struct command_item *it = command_add(cm, "", PARTITION_NONE, BROKER_NONE, NULL);
	struct retired_broker *retired = arena_alloc(cm->text, sizeof(*retired));
	const struct endpoint *address = own_address(cl, cluster_broker_find(cl, broker));

	*retired = (struct retired_broker){ .id = broker };
	if (address) {
		retired->host = arena_strdup(cm->text, address->host);
		retired->port = address->port;
		it->before = arena_printf(cm->text, "%s:%d", address->host, (int)address->port);
	}
	it->retired = retired;
	it->name = arena_printf(cm->text, "broker %d", broker);
	it->detail = address ? it->before : "";
}

static void check_data(struct check *ck)
{
	const struct cluster *cl = ck->cl;
	const struct kraft_facts *kraft = &cl->kraft;

	if (kraft->quorum_fact.know != KNOW_PRESENT)
		check_error(ck, "unread",
			"kafops can't tell whether the broker still runs. The quorum %s.",
			check_missing(ck, &kraft->quorum_fact, kraft->quorum_why));
	if (!fact_is_known(&kraft->fenced_fact))
		check_error(ck, "unread", "The list of fenced brokers %s.",
			check_missing(ck, &kraft->fenced_fact, kraft->fenced_why));
	if (!cluster_shows_moves(cl))
		check_error(ck, "unread",
			"A partition may be moving to the broker. The list of reassignments %s.",
			check_missing(ck, &cl->reassigning_fact, cl->reassigning_why));
	if (!cluster_assignments_are_whole(cl))
		check_error(ck, "unread", "The replicas of some topics are unknown.");
}

/* `br` may be NULL. */
static void check_down(struct check *ck, int32_t id, const struct broker *br)
{
	const struct kraft_facts *kraft = &ck->cl->kraft;
	enum registration registration = br ? br->registration : REGISTRATION_NONE;
	bool lists_fenced = kraft->fenced_fact.know == KNOW_PRESENT;
	bool is_broker = lists_fenced ? registration != REGISTRATION_NONE : br != NULL;

	if (br && cluster_broker_is_silent(ck->cl, br))
		check_error(ck, "broker-alive",
			"Broker %d is unreachable, but the controllers haven't fenced it yet.", id);
	else if (br && (br->up || (lists_fenced && registration == REGISTRATION_ACTIVE)))
		check_error(ck, "broker-alive",
			"Broker %d is up. Only a stopped broker can be unregistered.", id);
	else if (ids_has(kraft->quorum.observers.v, kraft->quorum.observers.n, id))
		check_error(ck, "broker-alive",
			"Node %d fetched from the controllers in the last %d s, so it may be "
			"running. Stop it, then try again.",
			id, VOTER_LOST_MS / 1000);
	else if (!is_broker && quorum_voter_find(&kraft->quorum, id))
		check_error(ck, "controller",
			"Node %d is a controller, and kafops knows no broker with this id. "
			"Unregistering doesn't remove a controller from the quorum.",
			id);
	else if (!is_broker && lists_fenced)
		check_error(ck, "not-registered", "Broker %d is not registered.", id);
}

/* A partition without a leader can't move. */
static const char *move_advice(struct check *ck, const struct broker *br)
{
	struct arena *ar = ck->out.text;
	const char *example = NULL;
	size_t n_offline = 0, n_only = 0;

	if (br->up)
		return arena_printf(ar,
			"Move all replicas to other brokers first: kafops plan --drain %d", br->id);
	for (size_t i = 0; i < ck->cl->n_topics; i++) {
		const struct topic *tp = ck->cl->topics[i];

		for (size_t k = 0; k < tp->n_parts; k++) {
			const struct partition *pt = &tp->parts[k];

			if (pt->leader >= 0 || !ids_has(pt->ids, pt->n_replicas, br->id))
				continue;
			if (n_offline++ == 0)
				example = arena_printf(ar, "%s:%d", tp->name, pt->id);
			n_only += pt->n_replicas == 1;
		}
	}
	const char *replace = arena_printf(ar,
		"Replace the %sreplicas from their live copies: kafops plan --replace-lost",
		example ? "other " : "");

	if (!example)
		return replace;
	return arena_printf(ar,
		"%s can't move without a leader (%s%s). Start %s and move the data, "
		"or give up the data with kafops rescue.%s%s",
		str_counted(ar, n_offline, "partition"), n_offline > 1 ? "such as " : "", example,
		n_only < n_offline ? "the brokers that kafops describe names" : "the broker",
		n_offline < br->replicas ? " " : "", n_offline < br->replicas ? replace : "");
}

/* The controller also lists the moves of topics that the login may not describe. */
static void check_replicas(struct check *ck, int32_t id, const struct broker *br)
{
	const struct reassigning_list *moves = &ck->cl->reassigning;
	size_t n_moves = 0, n_offline = 0;

	for (size_t i = 0; i < moves->n; i++) {
		const struct partition *pt = topic_partition_find(
			cluster_topic_find(ck->cl, moves->v[i].topic), moves->v[i].as.partition);

		if (!ids_has(moves->v[i].as.replicas.v, moves->v[i].as.replicas.n, id))
			continue;
		n_moves++;
		n_offline += pt && pt->leader < 0 && ids_has(pt->ids, pt->n_replicas, id);
	}
	if (n_moves > n_offline)
		check_error(ck, "has-replicas",
			"Broker %d is part of %s. Wait for the moves off this broker, and cancel "
			"the moves to it.",
			id, str_counted(ck->out.text, n_moves, "reassignment"));
	else if (br && br->replicas > 0)
		check_error(ck, "has-replicas", "Broker %d has %s. %s", id,
			str_counted(ck->out.text, br->replicas, "replica"), move_advice(ck, br));
}

static void warn_of_limits(struct check *ck, int32_t id)
{
	const struct kraft_facts *kraft = &ck->cl->kraft;

	check_warn(ck, "unlisted-topics",
		"kafops sees only the topics that this login may describe.%s If broker %d has "
		"replicas of other topics, they stay offline.",
		unlisted_total(ck->cl) > 0 ? " The brokers' log dirs hold other topics, too." : "",
		id);
	if (kraft->fenced_fact.know == KNOW_ABSENT)
		check_warn(ck, "registration-unknown",
			"Before Kafka 4.0, kafops can't see whether broker %d is registered. Only "
			"the answer to the request shows that.",
			id);
	if (quorum_voter_find(&kraft->quorum, id))
		check_warn(ck, "controller",
			"Node %d is also a controller, and stays in the quorum.", id);
}

static void check(struct check *ck)
{
	int32_t id = ck->cm->items[0].retired->id;
	const struct broker *br = cluster_broker_find(ck->cl, id);

	if (!behaviour_of(ck->cl)->keeps_registrations) {
		check_error(ck, "needs-kraft",
			"Only a KRaft cluster keeps the registration of a stopped broker. This "
			"cluster uses ZooKeeper, so there is nothing to unregister.");
		return;
	}
	check_data(ck);
	check_down(ck, id, br);
	check_replicas(ck, id, br);
	if (ck->out.n_errors == 0)
		warn_of_limits(ck, id);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return cluster_broker_registered(cl, it->retired->id) == KNOW_ABSENT
		? "unregistered: no answer, but Kafka no longer lists the broker"
		: NULL;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const struct retired_broker *retired = cm->items[0].retired;

	return (struct command_words){
		.title = arena_printf(ar, "Unregister broker %d", retired->id),
		.effect = arena_printf(ar, "unregister broker %d", retired->id),
		.request = "UnregisterBroker to the controller",
		.how = arena_printf(ar,
			"The controllers forget the broker, so it no longer counts as down. Its "
			"disks stay as they are, and it registers again if you start it later.%s",
			retired->host ? " kafops first connects to the broker, and sends nothing "
					"if it answers."
				      : ""),
	};
}

/* There is nothing to wait for if Kafka can't list the fenced brokers. */
static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	return cluster_broker_registered(cl, it->retired->id) != KNOW_PRESENT;
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"The controller accepted the request, but the brokers still list broker %d. Check "
		"it with kafops brokers.",
		cm->items[0].retired->id);
}

const struct command_ops command_unregister_broker = {
	.name = "unregister-broker",
	.danger = DANGER_DISRUPTIVE,
	.api = REQUEST_UNREGISTER_BROKER,
	.group = 1,
	.refreshes = ASK_FENCED,
	.apply_ms = 10000,
	.view = "brokers",
	.noun = "broker",
	.done = "unregistered",
	.unavailable = unavailable,
	.select = select_broker,
	.check = check,
	.words = words,
	.evidence = evidence,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
