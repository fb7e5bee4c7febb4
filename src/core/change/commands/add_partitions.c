/* SPDX-License-Identifier: Apache-2.0 */
/* Adds partitions to one topic: across racks, on the emptiest brokers, with even leaders. */
#include <string.h>

#include "base/err.h"
#include "base/typed.h"
#include "core/change/check.h"
#include "core/cluster/health.h"
#include "core/reassign/plan_facts.h"

enum { ADDED_MAX = 10000 }; /* a KRaft controller writes no more records for one request */

/* ---- placement ---- */

struct host {
	const struct broker *br;
	int64_t load;
	int n_leaders, n_replicas; /* of the topic */
	bool is_full;              /* or has an offline log dir */
};

struct hosts {
	struct host *v;
	size_t n;
	int64_t weight; /* of a new replica */
};

static bool can_host(const struct cluster *cl, const struct broker *br)
{
	return br && br->up && !cluster_broker_is_silent(cl, br) && !disks_are_cordoned(br->disks);
}

/* Without the sizes of all brokers, the load is the number of replicas. */
static struct hosts hosts_of(const struct cluster *cl, const struct topic *tp, struct arena *ar)
{
	struct hosts hosts = { arena_alloc(ar, (cl->n_brokers + 1) * sizeof(*hosts.v)), 0, 1 };
	bool has_sizes = true;
	int64_t bytes = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		struct host host = { br, br->replicas, 0, 0,
			disks_are_full(br->disks, PLAN_FILL_PERCENT) ||
				(br->disks && disks_offline(br->disks) > 0) };

		if (!can_host(cl, br))
			continue;
		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
			host.n_leaders += pt->n_replicas > 0 && pt->ids[0] == br->id;
			host.n_replicas += ids_has(pt->ids, pt->n_replicas, br->id);
		}
		has_sizes &= br->disks != NULL;
		bytes = disk_bytes_plus(bytes, br->disks ? disks_size(br->disks) : 0);
		hosts.v[hosts.n++] = host;
	}
	if (!has_sizes || bytes <= (int64_t)cl->n_replicas)
		return hosts;
	for (size_t i = 0; i < hosts.n; i++)
		hosts.v[i].load = disks_size(hosts.v[i].br->disks);
	hosts.weight = bytes / (int64_t)(cl->n_replicas + 1);
	if (tp->size_bytes / (int64_t)tp->n_parts / tp->rf > hosts.weight)
		hosts.weight = tp->size_bytes / (int64_t)tp->n_parts / tp->rf;
	return hosts;
}

enum { CRITERIA = 5 };

/* The lowest rank wins. The first criterion that differs decides. */
static void rank_host(const struct host *host, struct host *const *chosen, size_t n_chosen,
	int64_t rank[CRITERIA])
{
	const char *rack = plan_rack(host->br);

	memcpy(rank, (int64_t[CRITERIA]){ 0, 0, host->is_full, host->load, host->n_replicas },
		CRITERIA * sizeof(*rank));
	for (size_t i = 0; i < n_chosen; i++) {
		rank[0] += chosen[i] == host;
		rank[1] += rack && str_same(rack, plan_rack(chosen[i]->br));
	}
}

static struct host *best_host(
	const struct hosts *hosts, struct host *const *chosen, size_t n_chosen)
{
	int64_t least[CRITERIA], rank[CRITERIA];
	struct host *best = hosts->v;

	rank_host(best, chosen, n_chosen, least);
	for (struct host *host = best + 1; host < hosts->v + hosts->n; host++) {
		size_t i = 0;

		rank_host(host, chosen, n_chosen, rank);
		while (i + 1 < CRITERIA && rank[i] == least[i])
			i++;
		if (rank[i] < least[i]) {
			best = host;
			memcpy(least, rank, sizeof(least));
		}
	}
	return best;
}

static struct ids place(const struct hosts *hosts, size_t n, struct arena *ar)
{
	struct host **chosen = arena_alloc(ar, n * sizeof(struct host *));
	struct ids list = { arena_alloc(ar, n * sizeof(*list.v)), 0 };
	size_t leader = 0;

	for (size_t i = 0; i < n; i++) {
		chosen[i] = best_host(hosts, chosen, i);
		chosen[i]->load = disk_bytes_plus(chosen[i]->load, hosts->weight);
		chosen[i]->n_replicas++;
		leader = chosen[i]->n_leaders < chosen[leader]->n_leaders ? i : leader;
	}
	chosen[leader]->n_leaders++;
	for (size_t i = 0; i < n; i++)
		list.v[list.n++] = chosen[(leader + i) % n]->br->id;
	return list;
}

/* ---- items ---- */

static bool is_total(const char *text, struct err *err)
{
	return typed_number(text, SIZE_MAX) > 0 ||
		err_set(err, ERR_USAGE, "the new total must be a number of partitions, such as 12");
}

static struct finding refusal_of(
	const struct topic *tp, int64_t total, size_t n_hosts, struct arena *ar)
{
	if (tp->n_parts == 0 || tp->rf <= 0)
		return obstacle_new("unread", "The topic's partitions are unknown.");
	if (total < (int64_t)tp->n_parts)
		return obstacle_new("fewer-partitions",
			arena_printf(ar,
				"The topic has %s, and Kafka can't remove any. Give the new total.",
				str_counted(ar, tp->n_parts, "partition")));
	if (total > (int64_t)tp->n_parts + ADDED_MAX)
		return obstacle_new("too-many", "Add at most 10,000 partitions at once.");
	if (n_hosts < (size_t)tp->rf)
		return obstacle_new("few-brokers",
			arena_printf(ar,
				"Each partition needs %d brokers, but only %zu can take a replica. "
				"Brokers that are down or cordoned can't.",
				tp->rf, n_hosts));
	return NO_OBSTACLE;
}

static void select_topic(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	const struct topic *tp = subject->topic;
	int32_t total = typed_number(subject->parameter, SIZE_MAX);
	bool is_read = tp->n_parts > 0 && tp->rf > 0;
	struct hosts hosts = is_read ? hosts_of(fa->cl, tp, cm->text) : (struct hosts){ 0 };
	struct command_item whole = {
		.topic = tp->name, .identity = tp->identity, .by_hand = true
	};
	struct finding ob = obstacle_of_topic(cm, &whole, fa, cm->text);

	if (!ob.kind)
		ob = refusal_of(tp, total, hosts.n, cm->text);
	if (ob.kind || (size_t)total == tp->n_parts) {
		bool is_needed = ob.kind && (tp->internal || (size_t)total != tp->n_parts);

		command_leave_out(command_add_topic(cm, fa->cl, tp->name, true),
			is_needed ? ITEM_EXCLUDED : ITEM_NOT_NEEDED,
			is_needed ? ob.kind : "not-needed",
			is_needed ? ob.text : "The topic has this number of partitions.");
		return;
	}
	for (int32_t id = (int32_t)tp->n_parts; id < total; id++) {
		struct command_item it = command_item_of(
			cm, fa->cl, (struct replica_name){ tp->name, id, BROKER_NONE });

		it.by_hand = true;
		it.target = place(&hosts, (size_t)tp->rf, cm->text);
		it.detail = it.after = ids_text(it.target.v, it.target.n, cm->text);
		command_append(cm, fa->cl, &it);
	}
}

/* ---- the check ---- */

static int32_t lost_host(const struct command *cm, const struct cluster *cl)
{
	for (const struct command_item *it = cm->items; it < cm->items + cm->n_items; it++)
		for (uint32_t i = 0; i < it->target.n; i++)
			if (!can_host(cl, cluster_broker_find(cl, it->target.v[i])))
				return it->target.v[i];
	return BROKER_NONE;
}

static void check(struct check *ck)
{
	if (ck->cm->n_items == 0) {
		check_error(ck, "nothing", "No partition would be added.");
		return;
	}
	const struct topic *tp = command_item_topic(ck->cm->items, ck->cl);
	int32_t lost = lost_host(ck->cm, ck->cl);

	check_controller(ck, "add the partitions");
	if (tp->n_parts != (size_t)ck->cm->items->partition)
		check_error(ck, "topic-changed", "The topic has just changed. Start again.");
	else if (topic_count(&tp->counts, PT_MOVING) > 0)
		check_error(ck, "reassigning",
			"The topic is being reassigned. Wait until its moves end.");
	else if (lost != BROKER_NONE)
		check_error(
			ck, "broker-down", "Broker %d can take no replica now. Start again.", lost);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return topic_partition_find(command_item_topic(it, cl), it->partition)
		? "added: no answer, but the partition exists"
		: NULL;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const char *count = str_counted(ar, cm->n_items, "partition");

	if (cm->n_items == 0)
		return (struct command_words){ "Add no partition", "add no partition",
			.request = "none" };
	return (struct command_words){
		.title = arena_printf(ar, "Add %s to %s", count, cm->items->topic),
		.effect = arena_printf(ar, "add %s", command_names(ar, cm)),
		.request = "CreatePartitions to the controller",
		.warning = "Keys will go to other partitions, so consumers can read a key's "
			   "records out of order. There is no undo.",
		.question = "Type how many partitions to add: ",
		.answer_name = "the number of new partitions",
		.answer = arena_printf(ar, "%zu", cm->n_items),
	};
}

static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	const struct partition *pt = cluster_partition_find(cl, it->topic, it->partition);

	return pt && pt->leader != BROKER_NONE;
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"The controller accepted the request, but kafops sees no leader for %s yet. See "
		"kafops describe.",
		str_counted(ar, n, "partition"));
}

const struct command_ops command_add_partitions = {
	.name = "add-partitions",
	.danger = DANGER_DISRUPTIVE,
	.effect = EFFECT_ADDS_PARTITIONS,
	.api = REQUEST_ADD_PARTITIONS,
	.group = SIZE_MAX,
	.item_ms = 20,
	.refreshes = ASK_METADATA | ASK_TOPICS,
	.parameter = &(const struct command_parameter){ "New total: ",
		"the number that the topic will have, including the present ones", is_total },
	.apply_ms = 10000,
	.view = "topics",
	.noun = "partition",
	.done = "added",
	.select = select_topic,
	.check = check,
	.words = words,
	.evidence = evidence,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
