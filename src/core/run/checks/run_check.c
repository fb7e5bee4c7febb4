/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether a run may start, and compares a plan with the cluster. */
#include "core/run/run_check.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/unlisted.h"
#include "core/reassign/plan_harms.h"
#include "core/reassign/plan_loss.h"
#include "core/run/part.h"

void part_check_cluster(struct plan *out, const struct cluster *cl)
{
	const char *refusal = map_refusal(cl, out->ar);
	struct evidence evidence = evidence_for(cl, EVIDENCE_FOR_RUN);

	if (refusal)
		plan_report(out, NULL, SEVERITY_ERROR, "address-map", "%s", refusal);
	else if (evidence.gap == GAP_NO_SESSION || evidence.gap == GAP_NO_LIST)
		plan_report(out, NULL, SEVERITY_ERROR, "no-zookeeper",
			"kafops follows moves and throttles in ZooKeeper, and has no "
			"current data from it. Check the connection to ZooKeeper.");
	else if (evidence.gap)
		plan_report(out, NULL, SEVERITY_ERROR, "stale", "%s", evidence.advice);
	else if (cluster_moves_failure(cl))
		plan_report(out, NULL, SEVERITY_ERROR, "moves-unknown",
			"Can't tell which partitions are moving: %s.", cluster_moves_failure(cl));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!br->up || !broker_lacks_move_api(br))
			continue;
		plan_report_broker(out, br->id, SEVERITY_ERROR, "old-kafka",
			"Broker %d runs a Kafka before 2.4, which has no API to start or cancel a "
			"reassignment. Run plans with kafka-reassign-partitions.",
			br->id);
		break;
	}
}

static void check_other_run(struct plan *out, const struct run *run, const struct run *other)
{
	const struct plan_entry *first = NULL;
	size_t n = 0;

	for (size_t i = 0; i < run->n_parts; i++) {
		const struct plan_entry *entry = &run->parts[i].target;
		const struct run_part *part = run_find(other, entry->topic, entry->partition);

		if (part && part->state < PART_DONE && n++ == 0)
			first = entry;
	}
	if (first)
		plan_report(out, first, SEVERITY_ERROR, "other-run",
			"The unfinished run %s has %s of this plan. Resume or cancel that run "
			"first.",
			other->id, str_counted(out->ar, n, "partition"));
}

static void check_identities(struct plan *out, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		if (!identity_is_guessed(&run->parts[i].identity))
			continue;
		plan_report(out, NULL, SEVERITY_WARNING, "no-topic-ids",
			"Brokers report no topic ids before Kafka 2.8. The run notices a recreated "
			"topic only by its leader epochs, offsets and first records, and can miss "
			"one that was empty. A resumed run asks you to confirm its topics.");
		return;
	}
}

static void check_map(struct plan *out, const struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const char *refusal = part_map_refusal(run, &run->parts[i], cl, out->ar);

		if (!refusal)
			continue;
		plan_report(out, NULL, SEVERITY_ERROR, "broker-unchecked", "%s", refusal);
		return;
	}
}

/* The rate exists, and no run in this runs folder has set it. */
static bool has_foreign_rate(const struct cluster *cl, int32_t id, enum throttle_setting setting)
{
	const char *rate;

	return broker_own_rate(
		       cluster_broker_find(cl, id), throttle_setting_name(setting), &rate) &&
		rate && !cluster_run_of(cl, (struct replica_name){ NULL, -1, id });
}

static void check_foreign_rates(struct plan *out, const struct run *run, const struct cluster *cl)
{
	const struct plan_settings *settings = &run->settings.plan;
	struct ids shared = { 0 };

	for (size_t p = 0; p < run->n_parts; p++) {
		const struct run_part *part = &run->parts[p];

		for (size_t i = 0; i < part->target.n_replicas; i++) {
			int32_t id = part->target.replicas[i];
			bool sets_rate = settings->throttle && part_adds(part, id);
			bool sets_dir_rate = settings->dir_throttle && !part_adds(part, id) &&
				plan_dir(&part->target, i);

			if ((sets_rate && has_foreign_rate(cl, id, THROTTLE_FOLLOWER_RATE)) ||
				(sets_dir_rate && has_foreign_rate(cl, id, THROTTLE_DIR_RATE)))
				ids_add(&shared, id);
		}
	}
	if (shared.n > 0)
		plan_report(out, NULL, SEVERITY_WARNING, "throttle-foreign",
			"The other moves may use the throttle of broker%s %s. This run replaces "
			"it, and their end can lift this run's throttle for a moment. If a "
			"colleague runs kafops, use the same --runs-dir. Then the lower rate "
			"applies.",
			shared.n > 1 ? "s" : "", ids_text(shared.v, shared.n, out->ar));
	ids_fini(&shared);
}

void run_check_start(
	struct plan *out, const struct run *run, const struct run_facts *fa, bool is_additional)
{
	uint32_t parallel =
		run->settings.plan.parallel ? run->settings.plan.parallel : RUN_PARALLEL;
	struct plan *moving = part_list_moving(NULL, fa->cl);
	size_t n_unlisted = unlisted_moves(fa->cl, BROKER_NONE);
	const char *advice = "Wait for the end, or use --additional.";

	if (is_additional)
		advice = "This run adds to that load.";
	else if (fa->is_in_form)
		advice = "Wait for the end, or check the box Others.";
	part_check_cluster(out, fa->cl);
	struct evidence probe = evidence_for(fa->cl, EVIDENCE_PROBE);

	if (probe.gap == GAP_UNPROBED)
		plan_report(out, NULL, SEVERITY_WARNING, "freshness-unknown", PROBE_WARNING,
			probe.reason);
	for (size_t i = 0; i < fa->n_others; i++)
		check_other_run(out, run, fa->others[i]);
	if (moving->n > 0)
		plan_report(out, NULL, is_additional ? SEVERITY_WARNING : SEVERITY_ERROR,
			"other-moves", "Kafka is already moving %s (%s:%d%s). %s",
			str_counted(out->ar, moving->n, "partition"), moving->v[0].topic,
			moving->v[0].partition, moving->n > 1 ? ", ..." : "", advice);
	else if (n_unlisted > 0)
		plan_report(out, NULL, is_additional ? SEVERITY_WARNING : SEVERITY_ERROR,
			"other-moves",
			"Kafka is already moving %s of topics that " UNLISTED_WHY ". %s",
			str_counted(out->ar, n_unlisted, "partition"), advice);
	if (moving->n + n_unlisted > 0)
		check_foreign_rates(out, run, fa->cl);
	check_identities(out, run);
	check_map(out, run, fa->cl);
	if (run->settings.no_wait && run->n_parts > parallel)
		plan_report(out, NULL, SEVERITY_ERROR, "no-wait",
			"--no-wait sends all %zu partitions at once, but the limit is %u. Leave "
			"out --no-wait, or raise --parallel.",
			run->n_parts, parallel);
	else if (run->settings.no_wait && run->settings.plan.throttle > 0)
		plan_report(out, NULL, SEVERITY_WARNING, "throttle-unwatched",
			"With --no-wait, kafops neither measures the copies nor limits the "
			"partitions per broker, so the throttle may not hold. Under any throttle, "
			"a broker fetches up to 1 MiB every 11 s for each partition.");
	plan_free(&moving);
}

static void accept_loss(struct run *run, const char *topic)
{
	const struct run_part *first = run_find_topic(run, topic);

	if (!first)
		return;
	for (size_t i = (size_t)(first - run->parts); i < run->n_parts; i++) {
		if (!str_same(run->parts[i].target.topic, topic))
			break;
		run->parts[i].accepts_loss = true;
	}
}

void run_note_accepted_loss(struct run *run, const struct plan_check *ck, wall_ms now)
{
	struct arena *ar = arena_new(0);
	struct plan_losses losses = plan_losses_of(ck, ar);

	for (size_t i = 0; i < losses.n; i++)
		accept_loss(run, losses.v[i].topic);
	if (losses.n > 0)
		run_note(run, now, SEVERITY_WARNING,
			"You accepted the loss of records in %s of %s%s. An undo doesn't restore "
			"them.",
			str_counted(ar, plan_harmed_partitions(ck, HARM_LOSS), "partition"),
			losses.v[0].topic, losses.n > 1 ? " and other topics" : "");
	arena_free(&ar);
}

static struct comparison compare_replica(const struct plan_entry *entry, size_t at,
	const struct cluster *cl, const struct partition *pt, struct arena *ar)
{
	int32_t id = entry->replicas[at];
	struct replica_logs logs = part_logs(cl, entry, id);
	const char *wanted = plan_dir(entry, at);

	if (!ids_has(pt->isr, pt->n_isr, id) || cluster_broker_alive(cl, id) == KNOW_ABSENT)
		return (struct comparison){ PART_FAILED,
			arena_printf(ar, "The replica on broker %d is not in sync.", id) };
	if (wanted && logs.future)
		return (struct comparison){ str_same(logs.future_dir, wanted) ? PART_COPYING
									      : PART_FAILED,
			arena_printf(ar, "Broker %d is moving the replica to %s.", id,
				logs.future_dir) };
	if (wanted && !logs.dir)
		return (struct comparison){ PART_UNKNOWN,
			arena_printf(ar, "Broker %d hasn't reported the replica's log dir.", id) };
	if (wanted && !str_same(logs.dir, wanted))
		return (struct comparison){ PART_FAILED,
			arena_printf(ar, "The replica on broker %d is in %s, not in %s.", id,
				logs.dir, wanted) };
	return (struct comparison){ PART_DONE, NULL };
}

/* Before Kafka 2.4, only /admin/reassign_partitions shows a move. */
static bool is_in_znode(const struct plan_entry *entry, const struct cluster *cl)
{
	for (size_t i = 0; i < cl->zk.reassign.n; i++) {
		const struct zk_move *move = &cl->zk.reassign.v[i];

		if (move->partition == entry->partition && str_same(move->topic, entry->topic))
			return ids_same(move->replicas.v, move->replicas.n, entry->replicas,
				entry->n_replicas);
	}
	return false;
}

/* A moving partition has the old and the new replicas, which is all that metadata shows. */
static bool may_be_moving(const struct plan_entry *entry, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt)
{
	if (kafka_marks_moves(cl, tp) || fact_is_known(&cl->zk.reassign_fact))
		return false;
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (!ids_has(pt->ids, pt->n_replicas, entry->replicas[i]))
			return false;
	return pt->n_replicas > entry->n_replicas;
}

struct comparison run_compare(
	const struct plan_entry *entry, const struct cluster *cl, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = topic_partition_find(tp, entry->partition);
	struct comparison result = { PART_DONE, NULL };
	int32_t ids[REPLICAS_MAX];

	if (tp ? !fact_is_known(&tp->node)
	       : !fact_is_known(&cl->topics_fact) && !fact_is_known(&cl->metadata_fact))
		return (struct comparison){ PART_UNKNOWN, "The topic's replicas are unknown." };
	if (!pt)
		return unlisted_topic_remains(cl, entry->topic)
			? (struct comparison){ PART_UNKNOWN,
				  "Brokers have replicas of the topic, but don't list it." }
			: (struct comparison){ PART_FAILED, "The partition doesn't exist." };
	if (partition_is_moving(pt) ? part_heads_for(pt, entry)
				    : !kafka_marks_moves(cl, tp) && is_in_znode(entry, cl))
		return (struct comparison){ PART_COPYING, "The reassignment is in progress." };
	if (may_be_moving(entry, cl, tp, pt))
		return (struct comparison){ PART_UNKNOWN,
			cl->reassigning_fact.know == KNOW_UNREADABLE && cluster_moves_failure(cl)
				? arena_printf(ar, "The partition may still be moving: %s.",
					  cluster_moves_failure(cl))
				: "The partition may still be moving. Only ZooKeeper shows that." };
	if (!part_is_at(pt, entry))
		return (struct comparison){ PART_FAILED,
			arena_printf(ar, "%s %s, but the plan has %s.",
				partition_is_moving(pt) ? "The partition is moving to"
							: "The replicas are",
				ids_text(ids, partition_target(pt, ids), ar),
				ids_text(entry->replicas, entry->n_replicas, ar)) };
	if (!(pt->flags & PT_KNOWN))
		return (struct comparison){ PART_UNKNOWN, "The partition's ISR is unknown." };
	for (size_t i = 0; i < entry->n_replicas && result.state != PART_FAILED; i++) {
		struct comparison one = compare_replica(entry, i, cl, pt, ar);

		if (one.state != PART_DONE)
			result = one;
	}
	return result;
}
