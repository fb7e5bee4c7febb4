/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what a run leaves to the operator. */
#include "core/run/unmet.h"

#include "base/array.h"
#include "base/str.h"
#include "core/cluster/unlisted.h"
#include "core/run/part.h"

void run_set_uncleaned(struct run *run, const struct cluster *cl, const struct run_part *part,
	int32_t broker, bool is_uncleaned)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	size_t at = 0;

	while (at < run->n_uncleaned &&
		(run->uncleaned[at].broker != broker ||
			run->uncleaned[at].partition != part->target.partition ||
			!str_same(run->uncleaned[at].topic, part->target.topic)))
		at++;
	if (at < run->n_uncleaned)
		array_remove(run->uncleaned, run->n_uncleaned, at);
	if (is_uncleaned) {
		array_insert(run->uncleaned, run->n_uncleaned, at);
		run->uncleaned[at] =
			(struct run_uncleaned){ part->target.topic, part->target.partition, broker,
				br ? br->identity : (struct identity){ 0 } };
	}
	run->gen++;
}

/* A broker also registers again when it has only lost its session. */
static void find_uncleaned(struct plan *out, const struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; i < run->n_uncleaned; i++) {
		const struct run_uncleaned *log = &run->uncleaned[i];
		const struct broker *br = cluster_broker_find(cl, log->broker);
		bool is_new = br && br->up && identity_is_newer(&br->identity, &log->identity);

		plan_report(out, &(struct plan_entry){ log->topic, .partition = log->partition },
			is_new ? SEVERITY_INFO : SEVERITY_WARNING, "cleaning-off",
			is_new ? "Retention and compaction were off on broker %d after the cancel. "
				 "The broker has registered again since. If it restarted, they "
				 "work."
			       : "Retention and compaction are off for this replica until broker "
				 "%d restarts, because its move between log dirs was cancelled.",
			log->broker)
			->broker = log->broker;
	}
}

bool run_rate_now(const struct run_rate *rate, const struct cluster *cl, const char **value)
{
	const struct broker *br = cluster_broker_find(cl, rate->broker);
	const char *name = throttle_setting_name(rate->setting);

	if (br)
		return broker_own_rate(br, name, value);
	*value = NULL;
	for (size_t i = 0; i < cl->n_configs_only; i++) {
		if (cl->configs_only[i].id != rate->broker)
			continue;
		*value = kafka_config_find(&cl->configs_only[i].config, name);
		return fact_is_known(&cl->configs_only[i].fact);
	}
	return fact_is_known(&cl->zk.config_brokers_fact);
}

bool run_rate_remains(const struct run *run, const struct run_rate *rate, const struct cluster *cl)
{
	const char *value;
	int64_t number;

	if (rate->is_restored)
		return false;
	if (!run_rate_now(rate, cl, &value))
		return run->sent_at.ms != 0;
	return value && !str_same(value, rate->before) &&
		str_to_i64(value, 1, INT64_MAX, &number) && run_rate_has_value(rate, number);
}

static void find_rates(struct plan *out, const struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; i < run->n_rates; i++) {
		const struct run_rate *rate = &run->rates[i];
		bool is_down = cluster_broker_alive(cl, rate->broker) == KNOW_ABSENT;
		const char *advice = "";

		if (!run_rate_remains(run, rate, cl))
			continue;
		if (run->ended_at.ms != 0)
			advice = arena_printf(out->ar, " %s with kafka-configs%s.",
				rate->before ? arena_printf(out->ar, "Set it to %s", rate->before)
					     : "Delete it",
				is_down ? " if a broker with this id starts" : "");
		plan_report_broker(out, rate->broker, SEVERITY_WARNING, "throttle-remains",
			"Broker %d %sstill has the run's %s.%s", rate->broker,
			is_down ? "is down, and " : "", throttle_setting_name(rate->setting),
			advice);
	}
}

static void find_excess(struct plan *out, const struct run *run)
{
	for (const struct run_rate *rate = run->rates; rate && rate < run->rates + run->n_rates;
		rate++)
		if (rate->excess)
			plan_report_broker(out, rate->broker, SEVERITY_WARNING, "throttle-exceeded",
				"%s", rate->excess);
	if (run->is_throttle_broken && run->by_state[PART_WAITING] > 0)
		plan_report(out, NULL, SEVERITY_ERROR, "throttle-broken",
			"The throttle doesn't hold, so no more partitions start. Set the throttle "
			"again to retry, or resume at your own risk.");
}

static bool has_own_entry(const struct run *run, const struct topic *tp)
{
	struct throttle_list list;
	bool has_entry = false;

	throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &list);
	for (size_t i = 0; i < list.n && !has_entry; i++) {
		const struct run_part *part = run_find(run, tp->name, list.v[i].partition);

		has_entry = part && part_adds(part, list.v[i].broker);
	}
	throttle_list_fini(&list);
	return has_entry;
}

static void find_lists(struct plan *out, const struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; i < run->n_topics; i++) {
		const char *name = run->topics[i].name;
		const struct topic *tp = cluster_topic_find(cl, name);

		if (tp ? fact_is_known(&tp->config_fact) && !has_own_entry(run, tp)
		       : !unlisted_topic_remains(cl, name))
			continue;
		plan_report(out, NULL, SEVERITY_WARNING, "throttle-remains",
			"Topic %s still has the run's entries in %s.%s", name,
			throttle_setting_name(THROTTLE_FOLLOWER_LIST),
			run->ended_at.ms != 0 ? " Remove them with kafka-configs." : "")
			->topic = arena_strdup(out->ar, name);
	}
}

/* Most brokers delete a replica at once, so one report proves nothing. */
static bool is_lasting_orphan(const struct disk_replica *log)
{
	return log->is_orphan && log->orphan_polls >= 2;
}

static bool has_lasting_orphan(const struct disks *ds)
{
	if (!ds || !disks_have_orphans(ds))
		return false;
	for (size_t i = 0; i < ds->n_replicas; i++)
		if (is_lasting_orphan(&ds->replicas[i]))
			return true;
	return false;
}

/* `keepers` are the brokers with a lasting orphan. They save a search for each done partition. */
static void find_leftovers(struct plan *out, const struct run_part *part, const struct cluster *cl,
	const struct ids *keepers)
{
	const struct plan_entry *entry = part->state == PART_DONE ? &part->original : &part->target;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		int32_t id = entry->replicas[i];

		if (part->state == PART_DONE && !ids_has(keepers->v, keepers->n, id))
			continue;
		const struct disk_replica *log = part_logs(cl, entry, id).current;

		if (part->state == PART_CANCELLED && part->sent_at.ms != 0 && !part->has_arrived &&
			part_adds(part, id) && cluster_broker_alive(cl, id) == KNOW_ABSENT) {
			plan_report(out, entry, SEVERITY_WARNING, "leftover-replica",
				"Broker %d is down, and probably keeps the partial copy.", id)
				->broker = id;
			continue;
		}
		if (!log || !log->is_orphan ||
			(!is_lasting_orphan(log) &&
				(part->state == PART_DONE ||
					!broker_keeps_cancelled_copies(
						cluster_broker_find(cl, id)))))
			continue;
		const struct topic *tp = cluster_topic_find(cl, entry->topic);

		plan_report(out, entry, SEVERITY_WARNING, "leftover-replica",
			"Broker %d keeps a leftover replica of %s. %s", id,
			UNITS_BYTES(log->size_bytes),
			topic_is(tp, &part->identity) && part->sent_at.ms != 0
				? "To remove it, reassign the partition to that broker and back. "
				  "Don't delete its folder while the broker runs."
				: "It may be of an earlier topic, so don't reassign the partition "
				  "there. Stop the broker, delete the folder, and start the "
				  "broker.")
			->broker = id;
	}
}

static void find_all_leftovers(struct plan *out, const struct run *run, const struct cluster *cl)
{
	struct ids keepers = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (has_lasting_orphan(cl->brokers[i]->disks))
			ids_push(&keepers, cl->brokers[i]->id);
	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].state >= PART_DONE)
			find_leftovers(out, &run->parts[i], cl, &keepers);
	ids_fini(&keepers);
}

struct plan *run_unmet(const struct run *run, const struct cluster *cl)
{
	struct plan *out = plan_new();

	if (run->is_goal_missed && run->goal_result)
		plan_report(out, NULL, SEVERITY_WARNING, "goal-missed", "%s", run->goal_result);
	if (run_awaits_confirmation(run))
		plan_report(out, NULL, SEVERITY_ERROR, "topics-unconfirmed", RUN_UNCONFIRMED);
	find_excess(out, run);
	find_rates(out, run, cl);
	find_lists(out, run, cl);
	find_uncleaned(out, run, cl);
	find_all_leftovers(out, run, cl);
	return out;
}

bool run_may_close(const struct run *run, const struct cluster *cl, struct err *err)
{
	const char *kind;

	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state != PART_WAITING && part->state < PART_DONE &&
			!(part->has_arrived && !part->dirs_sent_at.ms &&
				!part_keeps_replicas(part)) &&
			(!part_cancel_refusal(cl, &part->target, &kind) ||
				str_same(kind, "dir-cordoned"))) /* such a move ends by itself */
			return err_set(err, ERR_REFUSED,
				"Can't close the run while %s:%d is moving. Cancel the move, or "
				"let it finish.",
				part->target.topic, part->target.partition);
	}
	return true;
}

static bool is_lost(const struct cluster *cl, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	return cluster_broker_alive(cl, id) == KNOW_ABSENT ||
		(br && cluster_broker_is_silent(cl, br));
}

static int32_t first_lost(const struct cluster *cl, const struct plan_entry *entry)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (is_lost(cl, entry->replicas[i]))
			return entry->replicas[i];
	return BROKER_NONE;
}

int32_t run_lost_broker(const struct run *run, const struct cluster *cl)
{
	int32_t lost = BROKER_NONE;

	for (size_t i = 0; i < run->n_rates; i++)
		if (!run->rates[i].is_restored && is_lost(cl, run->rates[i].broker))
			return run->rates[i].broker;
	for (size_t i = 0; lost == BROKER_NONE && i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state == PART_WAITING || part->state >= PART_DONE)
			continue;
		if (!part->has_arrived)
			lost = first_lost(cl, &part->original);
		if (lost == BROKER_NONE)
			lost = first_lost(cl, &part->target);
	}
	return lost;
}
