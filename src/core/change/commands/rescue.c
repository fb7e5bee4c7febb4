/* SPDX-License-Identifier: Apache-2.0 */
/* The command that the operator confirms for a rescue, and the two commands of its steps. */
#include "core/change/rescue.h"

#include "core/change/check.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/groups/readers.h"
#include "core/needs/need.h"

enum { GROUPS_NAMED = 5, BROKERS_NAMED = 6 };

/* ---- the rescue ---- */

static void check_partition(struct check *ck, const struct topic *tp)
{
	const struct rescue_choice *rc = ck->item->rescue;
	struct finding ob = rc->leader == BROKER_NONE
		? NO_OBSTACLE
		: rescue_recheck(ck->item, ck->cl, false, ck->out.text);

	if (ob.kind && (rc->begun || !str_same(ob.kind, "not-needed")))
		check_error(ck, ob.kind, "%s Start the rescue again.", ob.text);
	else if (ob.kind)
		check_warn(ck, ob.kind, "%s", ob.text)->skips = true;
	else if (rc->leader == BROKER_NONE && rc->option.why)
		check_warn(ck, "only-restore", "%s kafops only restores the order of its replicas.",
			rc->option.why);
	else if (rc->leader != BROKER_NONE && rc->option.n_candidates > 1 &&
		cluster_elects_uncleanly(ck->cl, tp, topic_partition_find(tp, ck->item->partition)))
		check_warn(ck, "unclean-election-on",
			"unclean.leader.election.enable is true, so Kafka may elect a "
			"worse replica at any moment.");
}

/* Raises `most` to the number of records that the group may read again. */
static bool loses_position(const struct consumer_group *gr, const struct command *cm, int64_t *most)
{
	int64_t at_stake = 0;
	bool is_beyond = false;

	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct partition_log *log = gr->parts[i].log;
		const struct command_item *it = command_item_find(cm,
			&(struct command_item){ .topic = log->topic,
				.partition = log->partition,
				.broker = BROKER_NONE });

		if (!it)
			continue;
		struct next_read next =
			group_after_rescue(gr, it->topic, it->partition, it->rescue->option.end);

		if (next.place == COMMIT_BEYOND_END) {
			is_beyond = true;
			at_stake = disk_bytes_plus(at_stake, next.at_stake);
		}
	}
	if (at_stake > *most)
		*most = at_stake;
	return is_beyond;
}

static void check_groups(struct check *ck)
{
	const struct traffic *tr = ck->cl->traffic;
	const char *why = traffic_why_incomplete(tr);
	SCOPED_STRBUF(names);
	int64_t at_stake = 0;
	bool has_policy = false;
	size_t n = 0;

	for (size_t i = 0; i < tr->n_groups; i++) {
		why = why ? why : tr->groups[i]->failure;
		if (!loses_position(tr->groups[i], ck->cm, &at_stake))
			continue;
		has_policy |= tr->groups[i]->type != GROUP_SHARE;
		if (n++ < GROUPS_NAMED)
			strbuf_printf(&names, "%s%s", n > 1 ? ", " : "", tr->groups[i]->name);
	}
	if (n > 0)
		check_warn(ck, "groups-beyond-end",
			"%s committed beyond the new end: %s%s. %s "
			"Stop it first, and reset it afterwards.",
			n == 1 ? "A group has" : arena_printf(ck->out.text, "%zu groups have", n),
			names.s, n > GROUPS_NAMED ? " and others" : "",
			rescue_reader_outcomes(has_policy, at_stake, ck->out.text));
	if (why)
		check_warn(ck, "groups-unknown",
			"Groups that kafops can't see may be beyond the new end: %s.", why)
			->is_volatile = true;
}

/* The copies that a rescue gives up without having compared them, except the last leader's. */
static void check_stopped_copies(struct check *ck)
{
	struct ids stopped = { 0 };

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		const struct rescue_option *op = &ck->cm->items[i].rescue->option;
		bool waits_for_others = op->waiting_for.n > 1 || op->returned != BROKER_NONE ||
			op->has_lost_eligible;

		for (size_t k = 0; k < op->stopped_copies.n; k++)
			ids_add(&stopped, op->stopped_copies.v[k]);
		for (size_t k = 0; waits_for_others && k < op->waiting_for.n; k++)
			ids_add(&stopped, op->waiting_for.v[k]);
	}
	ids_sort(&stopped);
	if (stopped.n > 0)
		check_warn(ck, "stopped-copies",
			"kafops can't compare the copies on the stopped broker%s %s. The rescue "
			"gives up the records that only those copies have.",
			stopped.n == 1 ? "" : "s",
			ids_listed(&stopped, BROKERS_NAMED, ck->out.text));
	ids_fini(&stopped);
}

static void check_remote_metadata(struct check *ck)
{
	bool has_tiered = false;

	for (size_t i = 0; i < ck->cm->n_items; i++)
		has_tiered |= rescue_remote_data(&ck->cm->items[i], ck->cl) == KNOW_PRESENT;
	if (command_has_topic(ck->cm, REMOTE_METADATA_TOPIC))
		check_warn(ck, "internal",
			REMOTE_METADATA_TOPIC " lists the remote segments. " REMOTE_METADATA_PRICE);
	else if (has_tiered && remote_metadata_is_offline(ck->cl))
		check_warn(ck, "remote-data",
			REMOTE_METADATA_TOPIC
			" is offline too. Until it has a leader, consumers may "
			"get no records from remote storage.");
}

static void check_effects(struct check *ck)
{
	struct rescue_sum sum = command_rescue_sum(ck->cm, ck->cl);
	size_t n_recreated = 0, n_open = 0, n_broken = 0, n_may_drop = 0, n_cut_tiered = 0;
	bool keeps_strays = kafka_keeps_strays(ck->cl);

	for (const struct command_item *it = ck->cm->items;
		sum.n > 0 && it < ck->cm->items + ck->cm->n_items; it++) {
		const struct rescue_option *op = &it->rescue->option;
		bool is_tiered = rescue_remote_data(it, ck->cl) == KNOW_PRESENT;

		n_recreated += rescue_starts_empty(it->rescue);
		n_cut_tiered += is_tiered && op->end > 0 && !rescue_keeps_all(op);
		n_broken += op->has_failed_disk;
		n_may_drop += it->rescue->running.n > 0;
		n_open += op->n_candidates > 0 && op->candidates[0].n_transactions > 0;
	}
	if (sum.n > 0) {
		check_warn(ck, "data-loss", "%s", rescue_price(&sum, ck->fa->now, ck->out.text))
			->is_volatile = true;
		check_stopped_copies(ck);
		check_remote_metadata(ck);
		check_groups(ck);
		check_program_state(ck);
	}
	if (n_broken > 0)
		check_warn(ck, "failed-disk",
			"In %s, a running broker has its replica in an offline log dir. That "
			"replica may be better, if you can repair the disk.",
			str_counted(ck->out.text, n_broken, "partition"));
	if (n_may_drop > 0)
		check_warn(ck, "may-drop-replicas",
			"If a stopped broker was cordoned or unregistered, Kafka refuses a new "
			"order with it. The rescue then removes the stopped brokers from %s, which "
			"lowers the replication factor.",
			str_counted(ck->out.text, n_may_drop, "partition"));
	if (n_recreated > 0)
		check_warn(ck, "recreate",
			"If an old broker returns, it %s %s of %s%s. Copy the "
			"folders from its disk first, if you may need them.",
			keeps_strays ? "moves" : "deletes",
			sum.n_tiered > 0 ? "its local part" : "the only real copy",
			str_counted(ck->out.text, n_recreated, "recreated partition"),
			keeps_strays ? " to a -stray folder" : "");
	if (n_cut_tiered > 0)
		check_warn(ck, "remote-data",
			"Remote storage may still hold the newest records of %s. Kafka won't serve "
			"them, so copy those segments if you need them.",
			str_counted(ck->out.text, n_cut_tiered, "tiered partition"));
	if (n_open > 0)
		check_warn(ck, "open-transactions",
			"A transaction will be open in %s, and may hang. Run kafops transactions "
			"afterwards.",
			str_counted(ck->out.text, n_open, "partition"));
	if (sum.n > 0 && command_has_topic(ck->cm, OFFSETS_TOPIC))
		check_warn(ck, "internal",
			"Groups lose their last commits, or all. They read records again, or "
			"follow auto.offset.reset. Note their offsets first, if a console still "
			"shows them.");
	if (sum.n > 0 && command_has_topic(ck->cm, TRANSACTIONS_TOPIC))
		check_warn(ck, "internal",
			"Coordinators forget transactions, which can then hang. Run kafops "
			"transactions afterwards.");
}

static void check(struct check *ck)
{
	check_controller(ck, "elect the leaders");
	if (ck->cm->n_items > 0 && kafka_lacks_move_api(ck->cl))
		check_error(ck, "unsupported", "A rescue needs Kafka 2.4 or later.");
	else if (ck->cm->n_items > 0 && cluster_moves_failure(ck->cl))
		check_error(ck, "moves-unknown",
			"Can't read the reassignments: %s. A rescue could replace one.",
			cluster_moves_failure(ck->cl));
	check_items(ck, check_partition, "No partition can be rescued.");
	check_effects(ck);
}

static const char *last_warning(const struct command *cm, const struct cluster *cl)
{
	struct rescue_sum sum = command_rescue_sum(cm, cl);

	if (sum.n_tiered > 0)
		return "There is no undo: Kafka ERASES the remote data of an empty partition.";
	if (sum.n_maybe_tiered > 0)
		return "There is no undo: Kafka may ERASE the remote data of an empty partition.";
	return "There is no undo: a broker that returns drops its newer records.";
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){
		.title = arena_printf(ar, "Rescue %s", str_counted(ar, cm->n_items, "partition")),
		.effect = arena_printf(ar, "rescue %s", command_names(ar, cm)),
		.request =
			"AlterPartitionReassignments and ElectLeaders (unclean) to the controller",
		.warning = last_warning(cm, fa->cl),
		.question = "To accept the loss, type the number of partitions: ",
		.answer_name = "the number of partitions",
		.answer = arena_printf(ar, "%zu", cm->n_items),
	};
}

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	struct need need = { .facts = NEED_OFFLINE_LOGS | NEED_LAG,
		.topic_pattern = cm->scope.topic_pattern };
	bool is_chosen = cm->n_items + cm->n_left_out > 0; /* from the logs that a view shows */
	bool has_offline = topic_count(&fa->cl->totals, PT_OFFLINE) > 0;

	if (phase == PHASE_SELECT && (is_chosen || !has_offline))
		return;
	if (phase == PHASE_CHECK)
		need.every = TRAFFIC_ON_VIEW_MS;
	if (phase == PHASE_SEND) /* the driver requests its rounds */
		need.asks = ASK_METADATA | ASK_REASSIGNING;
	need_add(list, need);
}

const struct command_ops command_rescue = {
	.name = "rescue",
	.danger = DANGER_DESTROYS,
	.erases_remote_data = true,
	.aftermath = AFTERMATH_REPLICAS,
	.api = REQUEST_STEPS,
	.group = SIZE_MAX,
	.is_resumable = true,
	.view = "rescue",
	.noun = "partition",
	.done = "rescued",
	.needs = needs,
	.check = check,
	.words = words,
};

/* ---- its steps ---- */

static void check_step(struct check *ck)
{
	check_controller(ck, "execute the rescue");
	check_obstacles(ck);
}

static const struct partition *partition_of(const struct command_item *it, const struct cluster *cl)
{
	return topic_partition_find(command_item_topic(it, cl), it->partition);
}

static struct finding order_obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	return obstacle_of_partition(it, tp);
}

/* A list that the partition had before the request is no evidence. */
static const char *order_evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct partition *pt = partition_of(it, cl);

	return pt && partition_heads_for(pt, it->target.v, it->target.n) &&
			!str_same(it->before, ids_text(pt->ids, pt->n_replicas, ar))
		? "no answer, but the partition has the list"
		: NULL;
}

static struct command_words order_words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){ "Reorder replicas",
		arena_printf(ar, "for a rescue, set the replicas of %s", command_names(ar, cm)),
		.request = "AlterPartitionReassignments to the controller" };
}

const struct command_ops command_order_replicas = {
	.name = "order-replicas",
	.danger = DANGER_REVERSIBLE,
	.aftermath = AFTERMATH_LIST,
	.api = REQUEST_ALTER_REASSIGNMENTS,
	.group = 5000,
	.item_ms = 50,
	.refreshes = ASK_METADATA | ASK_TOPICS | ASK_REASSIGNING,
	.view = "topics",
	.noun = "partition",
	.done = "reordered",
	.check = check_step,
	.words = order_words,
	.obstacle = order_obstacle,
	.evidence = order_evidence,
};

static struct finding election_obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	return rescue_recheck(it, cl, true, ar);
}

static const char *election_evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct partition *pt = partition_of(it, cl);

	return pt && pt->leader == it->rescue->leader ? "elected: no answer, but it leads" : NULL;
}

static struct command_words election_words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){ "Elect leaders uncleanly",
		arena_printf(ar, "for a rescue, elect %s", command_names(ar, cm)),
		.request = "ElectLeaders (unclean) to the controller" };
}

const struct command_ops command_elect_unclean = {
	.name = "elect-unclean",
	.danger = DANGER_DESTROYS,
	.aftermath = AFTERMATH_CUT,
	.api = REQUEST_ELECT_UNCLEAN,
	.group = 500,
	.item_ms = 20,
	.refreshes = ASK_METADATA | ASK_TOPICS,
	.view = "topics",
	.noun = "leader",
	.done = "elected",
	.check = check_step,
	.words = election_words,
	.obstacle = election_obstacle,
	.evidence = election_evidence,
};

bool rescue_is_command(const char *name)
{
	return str_same(name, command_rescue.name);
}

bool rescue_is_step(const char *name)
{
	return str_same(name, command_order_replicas.name) ||
		str_same(name, command_elect_unclean.name);
}
