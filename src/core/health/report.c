/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/report.h"

#include "base/err.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/health.h"
#include "core/cluster/releases.h"
#include "core/cluster/unlisted.h"
#include "core/deletion/deletion.h"
#include "core/health/transients.h"
#include "core/moves/moves.h"
#include "core/pattern/policy.h"
#include "core/problems/inter_broker.h"
#include "core/problems/problems.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "core/run/alarm.h"

static const struct {
	const char *name;
	enum health_level level;
} kinds[HEALTH_KINDS] = {
	[HEALTH_STALE] = { "stale", HEALTH_UNKNOWN },
	[HEALTH_NO_BROKERS] = { "no-brokers", HEALTH_CRITICAL },
	[HEALTH_CRITICAL_PROBLEM] = { "critical-problem", HEALTH_CRITICAL },
	[HEALTH_INTERNAL_DELETING] = { "internal-topic-deleting", HEALTH_CRITICAL },
	[HEALTH_NO_CONTROLLER] = { "no-controller", HEALTH_CRITICAL },
	[HEALTH_CONTROLLER_DOWN] = { "controller-down", HEALTH_WARNING },
	[HEALTH_BROKER_DOWN] = { "broker-down", HEALTH_CRITICAL },
	[HEALTH_BROKER_SILENT] = { "broker-silent", HEALTH_CRITICAL },
	[HEALTH_OFFLINE] = { "offline", HEALTH_CRITICAL },
	[HEALTH_DIR_OFFLINE] = { "log-dir-offline", HEALTH_CRITICAL },
	[HEALTH_UNDER_MIN_ISR] = { "under-min-isr", HEALTH_CRITICAL },
	[HEALTH_UNDER_REPLICATED] = { "under-replicated", HEALTH_WARNING },
	[HEALTH_DIR_FULL] = { "log-dir-full", HEALTH_WARNING },
	[HEALTH_LISTENER_MISSING] = { "listener-missing", HEALTH_WARNING },
	[HEALTH_SUSPECTED_PROBLEM] = { "suspected-problem", HEALTH_UNKNOWN },
	[HEALTH_INCOMPLETE] = { "incomplete", HEALTH_UNKNOWN },
	[HEALTH_CREATING] = { "being-created", HEALTH_OK },
	[HEALTH_RUN_ATTENTION] = { "run-needs-attention", HEALTH_WARNING },
	[HEALTH_UNCHECKED] = { "unchecked", HEALTH_OK },
	[HEALTH_BROKER_SLOW] = { "broker-slow", HEALTH_OK },
	[HEALTH_DIR_FILLING] = { "log-dir-filling", HEALTH_OK },
	[HEALTH_INTERNAL_DELETED] = { "internal-topic-deleted", HEALTH_OK },
	[HEALTH_DELETION_WAITING] = { "deletion-waiting", HEALTH_OK },
	[HEALTH_MOVE_STUCK] = { "move-stuck", HEALTH_OK },
	[HEALTH_RUN_UNFINISHED] = { "run-unfinished", HEALTH_OK },
	[HEALTH_LEFTOVER_THROTTLE] = { "leftover-throttle", HEALTH_OK },
	[HEALTH_FEW_REPLICAS] = { "few-replicas", HEALTH_OK },
	[HEALTH_LISTENERS_DIFFER] = { "listeners-differ", HEALTH_OK },
	[HEALTH_VERSIONS_DIFFER] = { "versions-differ", HEALTH_OK },
	[HEALTH_NOT_FINALIZED] = { "upgrade-not-finalized", HEALTH_OK },
	[HEALTH_PROBLEM] = { "problem", HEALTH_OK },
	[HEALTH_NOT_PREFERRED] = { "not-preferred", HEALTH_OK },
	[HEALTH_GROUP_LOSING_DATA] = { "group-losing-data", HEALTH_CRITICAL },
	[HEALTH_GROUP_STUCK] = { "group-stuck", HEALTH_WARNING },
	[HEALTH_GROUP_STOPPED] = { "group-stopped", HEALTH_WARNING },
	[HEALTH_GROUP_BEHIND] = { "group-behind", HEALTH_WARNING },
	[HEALTH_GROUP_UNKNOWN] = { "group-unknown", HEALTH_UNKNOWN },
};

struct survey {
	const struct health_input *in;
	const struct cluster *cl;
	struct health_finding *of;
	struct arena *ar;
};

static const char *joined(struct arena *ar, const char *first, const char *second)
{
	return first && *first ? arena_printf(ar, "%s; %s", first, second) : second;
}

static void add(struct survey *su, enum health_kind kind, size_t count, const char *text)
{
	if (count == 0)
		return;
	su->of[kind].count += count;
	su->of[kind].text = joined(su->ar, su->of[kind].text, text);
}

static void add_counted(
	struct survey *su, enum health_kind kind, size_t count, const char *one, const char *many)
{
	if (count > 0)
		add(su, kind, count,
			arena_printf(su->ar, "%s %s", UNITS_COUNT((int64_t)count),
				count == 1 ? one : many));
}

static size_t partitions(const struct survey *su, unsigned flag)
{
	return topic_count(&su->cl->totals, flag);
}

static void find_problems(struct survey *su)
{
	const struct problems *problems = su->in->problems;
	size_t n = problems ? problems_poison(problems) : 0, n_others = 0;
	const char *first = n > 0 ? problem_kind_name(problems_at(problems, 0)->kind) : "";

	if (n > 1)
		first = arena_printf(su->ar, "%s and %zu more critical problem%s", first, n - 1,
			n == 2 ? "" : "s");
	add(su, HEALTH_CRITICAL_PROBLEM, n, first);
	/* Leftover throttles are counted from the configs, where no hold time delays them. */
	for (size_t i = n; problems && i < problems_count(problems); i++)
		n_others += problems_at(problems, i)->kind != PROBLEM_THROTTLE_LEFT;
	add_counted(su, HEALTH_PROBLEM, n_others, "problem", "problems");
	add_counted(su, HEALTH_LEFTOVER_THROTTLE, su->in->n_leftover, "leftover throttle",
		"leftover throttles");
}

static void find_deletions(struct survey *su)
{
	const struct deletions *deletions = su->in->deletions;
	size_t n_waiting = 0;

	for (const char *const *name = internal_topics; *name; name++) {
		const struct topic *tp = cluster_topic_find(su->cl, *name);
		const struct deletion *dl = deletions ? deletions_find(deletions, *name) : NULL;

		/* A deletion also continues without its marker. */
		if (tp && (tp->deleting || (dl && !deletion_state_is_end(dl->state))))
			add(su, HEALTH_INTERNAL_DELETING, 1,
				arena_printf(
					su->ar, "internal topic %s is being deleted", tp->name));
	}
	for (size_t i = 0; deletions && i < deletions_count(deletions); i++) {
		const struct deletion *dl = deletions_at(deletions, i);

		n_waiting += dl->state == DELETION_WAITING;
		if (identity_is_known(&dl->identity) && topic_is_internal(dl->topic) &&
			(dl->state == DELETION_DONE || dl->state == DELETION_RECREATED))
			add(su, HEALTH_INTERNAL_DELETED, 1,
				arena_printf(su->ar, "internal topic %s was deleted", dl->topic));
	}
	add_counted(
		su, HEALTH_DELETION_WAITING, n_waiting, "deletion waiting", "deletions waiting");
}

bool health_run_is_unfinished(const struct run_entry *entry)
{
	if (!entry->run || entry->run->ended_at.ms != 0)
		return false;
	return !run_entry_has_driver(entry) || entry->is_stalled ||
		entry->run->mode == RUN_PAUSED || run_entry_failure(entry);
}

bool health_run_throttles(const struct run_entry *entry)
{
	for (size_t i = 0; i < entry->run->n_rates; i++)
		if (!entry->run->rates[i].is_restored)
			return true;
	return false;
}

static void find_runs(struct survey *su)
{
	const struct run_list *runs = su->in->runs;

	su->of[HEALTH_RUN_UNFINISHED].is_undecided = !runs || runs->error;
	su->of[HEALTH_RUN_ATTENTION].is_undecided = !runs || runs->error;
	for (size_t i = 0; runs && i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];
		struct run_alarm alarm = run_alarm_of(entry, su->ar);
		bool is_driven = run_entry_has_driver(entry) && !entry->is_stalled &&
			!run_entry_failure(entry);
		const char *pause = entry->run && entry->run->has_open_order ? "pausing" : "paused";

		if (alarm.cause)
			add(su, HEALTH_RUN_ATTENTION, 1,
				arena_printf(su->ar, "run %.*s %s", (int)run_name_length(entry->id),
					entry->id, alarm.brief));
		else if (run_entry_stuck_text(entry))
			add(su, HEALTH_RUN_UNFINISHED, 1,
				arena_printf(su->ar, "run %.*s is stuck",
					(int)run_name_length(entry->id), entry->id));
		if (health_run_is_unfinished(entry))
			add(su, HEALTH_RUN_UNFINISHED, 1,
				arena_printf(su->ar, "run %.*s is %s%s",
					(int)run_name_length(entry->id), entry->id,
					is_driven ? pause : "unfinished",
					health_run_throttles(entry) ? ", and its throttles are set"
								    : ""));
	}
}

static void find_controllers(struct survey *su)
{
	const struct problems *problems = su->in->problems;
	const struct cluster *cl = su->cl;
	bool is_problem = problems && problems_poison(problems) > 0 &&
		problems_at(problems, 0)->kind == PROBLEM_NO_CONTROLLER;
	bool is_missing = cl->controller_fact.know == KNOW_ABSENT && cl->n_brokers > 0 &&
		!cluster_is_electing(cl);
	SCOPED_STRBUF(lost);
	size_t n_lost;

	if (cluster_awaits_controller(cl))
		add(su, HEALTH_NO_CONTROLLER, 1, cluster_stale_reason(cl));
	else if (evidence_for(cl, EVIDENCE_CONTROLLER).gap == GAP_HUNG_CONTROLLER && !is_problem)
		add(su, HEALTH_NO_CONTROLLER, 1, "no working controller");
	else if (is_missing && !is_problem)
		add(su, HEALTH_NO_CONTROLLER, 1, "no controller");
	n_lost = quorum_put_lost(&lost, cl);
	add(su, HEALTH_CONTROLLER_DOWN, n_lost, strbuf_to_arena(&lost, su->ar));
}

static void add_lacking(
	struct survey *su, enum health_kind kind, const struct ids *brokers, const char *listener)
{
	const char *verb = brokers->n == 1
		? "lacks"
		: arena_printf(su->ar, "and %u more lack", brokers->n - 1);

	add(su, kind, brokers->n,
		arena_printf(su->ar, "broker %d %s %s", brokers->v[0], verb, listener));
}

static void find_listeners(struct survey *su)
{
	struct partial_listener found = partial_listener_of(su->cl, su->ar);

	if (found.name)
		add_lacking(su,
			found.n_unreachable > 0 ? HEALTH_LISTENER_MISSING : HEALTH_LISTENERS_DIFFER,
			&found.lacking, arena_printf(su->ar, "the listener %s", found.name));
}

static void find_older_brokers(struct survey *su)
{
	enum { NAMED = 8 };
	struct release_range range = cluster_releases(su->cl);
	struct ids older = { 0 };

	su->of[HEALTH_VERSIONS_DIFFER].is_undecided = !range.is_whole;
	cluster_older_brokers(su->cl, range.newest, &older);
	if (older.n > 0)
		add(su, HEALTH_VERSIONS_DIFFER, older.n,
			arena_printf(su->ar, "%s %s not upgraded to Kafka %s",
				older.n == 1 ? "broker" : "brokers",
				ids_listed(&older, NAMED, su->ar),
				release_name(range.newest, su->ar)));
	ids_fini(&older);
}

static void find_pending_upgrade(struct survey *su)
{
	struct upgrade upgrade = cluster_upgrade(su->cl, su->ar);

	su->of[HEALTH_NOT_FINALIZED].is_undecided = upgrade.is_pending == KNOW_UNKNOWN;
	if (upgrade.is_pending == KNOW_PRESENT)
		add(su, HEALTH_NOT_FINALIZED, 1,
			arena_printf(su->ar, "upgrade to %s not finalized: %s is %s",
				upgrade.supported, upgrade.name, upgrade.finalized));
}

/* For the clients of kafops's own listener, a broker without it is down. */
static void find_down(struct survey *su)
{
	const struct cluster *cl = su->cl;
	struct ids running = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->lacks_listener)
			ids_push(&running, cl->brokers[i]->id);
	add_counted(su, HEALTH_BROKER_DOWN,
		cluster_brokers_expected(cl) - cluster_brokers_up(cl) - running.n, "broker down",
		"brokers down");
	if (running.n > 0)
		add_lacking(su, HEALTH_BROKER_DOWN, &running, own_listener_text(cl, su->ar));
	ids_fini(&running);
}

static void find_brokers(struct survey *su)
{
	const struct cluster *cl = su->cl;
	size_t n_silent = 0, n_wrong = 0, n_lacking = 0, n_dirs = 0;
	int32_t silent = BROKER_NONE;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		bool is_silent = cluster_broker_is_silent(cl, cl->brokers[i]);

		if (is_silent)
			silent = cl->brokers[i]->id;
		n_silent += is_silent;
		n_wrong += is_silent && cl->brokers[i]->link.map == LINK_MAP_WRONG;
		n_lacking += map_lacks(cl, cl->brokers[i]);
		n_dirs += cl->brokers[i]->disks ? disks_offline(cl->brokers[i]->disks) : 0;
	}
	if (cl->broker_ids_fact.know == KNOW_PRESENT && cl->n_brokers == 0)
		add(su, HEALTH_NO_BROKERS, 1, "no broker is registered");
	if (cluster_brokers_are_known(cl))
		find_down(su);
	add_counted(su, HEALTH_BROKER_SILENT, n_lacking, "broker is missing from the address map",
		"brokers are missing from the address map");
	add_counted(su, HEALTH_BROKER_SILENT, n_wrong, "broker is wrongly mapped",
		"brokers are wrongly mapped");
	if (n_silent == 1 && n_lacking + n_wrong == 0)
		add(su, HEALTH_BROKER_SILENT, 1,
			arena_printf(su->ar, "broker %d doesn't answer", silent));
	else
		add_counted(su, HEALTH_BROKER_SILENT, n_silent - n_lacking - n_wrong,
			"broker doesn't answer", "brokers don't answer");
	add_counted(su, HEALTH_DIR_OFFLINE, n_dirs, "log dir offline", "log dirs offline");
}

/* If no broker is fast, the cause may be the network or this host. */
static void find_slow(struct survey *su)
{
	const struct broker *slowest = NULL;
	bool has_fast = false;
	size_t n = 0;

	for (size_t i = 0; i < su->cl->n_brokers; i++) {
		const struct broker *br = su->cl->brokers[i];
		dur_ms latency = br->link.latency;

		if (cluster_broker_accepts(br) != KNOW_PRESENT || latency < 0)
			continue;
		has_fast |= latency < LINK_FAST_MS;
		n += latency >= LINK_SLOW_MS;
		if (!slowest || latency > slowest->link.latency)
			slowest = br;
	}
	if (n == 0 || !has_fast)
		return;
	const char *rest = n == 1 ? "is" : arena_printf(su->ar, "and %zu more are", n - 1);

	add(su, HEALTH_BROKER_SLOW, n,
		arena_printf(su->ar, "broker %d %s slow", slowest->id, rest));
}

static void find_filling(struct survey *su)
{
	size_t n = 0;

	for (size_t i = 0; i < su->cl->n_brokers; i++) {
		const struct broker *br = su->cl->brokers[i];

		su->of[HEALTH_DIR_FILLING].is_undecided |= br->up && !broker_has_rates(br);
		for (size_t k = 0; broker_has_rates(br) && k < br->disks->n_dirs; k++) {
			n += dir_is_filling(br, &br->disks->dirs[k]);
			su->of[HEALTH_DIR_FILLING].is_undecided |=
				br->disks->dirs[k].until_full < 0;
		}
	}
	add_counted(su, HEALTH_DIR_FILLING, n, "log dir full within a day",
		"log dirs full within a day");
}

static void find_full(struct survey *su)
{
	struct full_dirs full = full_dirs_of(su->cl);
	SCOPED_STRBUF(text);

	su->of[HEALTH_DIR_FULL].is_undecided = full.has_unknown;
	if (full.n == 0)
		return;
	if (full.n > 1)
		strbuf_printf(&text, "%zu log dirs short of space: ", full.n);
	strbuf_printf(&text, "%s of broker %d is %s (%s)", full.n > 1 ? "one" : "a log dir",
		full.broker->id, dir_full_state(full.dir, su->ar), full.dir->path);
	add(su, HEALTH_DIR_FULL, full.n, strbuf_to_arena(&text, su->ar));
	su->of[HEALTH_DIR_FULL].is_critical = dir_full_level(full.broker, full.dir) == DIR_CRITICAL;
}

static void find_partitions(struct survey *su)
{
	const char *under = "under-replicated";

	if (moves_may_count_as_under(su->cl))
		under = "under-replicated or moving";
	add_counted(su, HEALTH_OFFLINE, partitions(su, PT_OFFLINE), "partition offline",
		"partitions offline");
	add_counted(su, HEALTH_UNDER_MIN_ISR, partitions(su, PT_UNDER_MIN), "under min ISR",
		"under min ISR");
	add_counted(su, HEALTH_UNDER_REPLICATED, partitions(su, PT_UNDER), under, under);
	add_counted(su, HEALTH_FEW_REPLICAS, partitions(su, PT_MIN_CAPPED),
		"partition has RF < min ISR", "partitions have RF < min ISR");
	add_counted(su, HEALTH_NOT_PREFERRED, partitions(su, PT_NOT_PREFERRED),
		"leader not preferred", "leaders not preferred");
	if (su->in->moves)
		add_counted(su, HEALTH_MOVE_STUCK,
			moves_totals(su->in->moves)->by_phase[MOVE_STUCK], "move stuck",
			"moves stuck");
}

/* Killed brokers stay registered for a while, and look the same as a broken network. */
static bool reaches_no_broker(const struct cluster *cl)
{
	bool has_failed = cl->n_disks == 0 && cl->asked_fact.know == KNOW_UNREADABLE;

	for (size_t i = 0; i < cl->n_brokers; i++)
		has_failed |=
			cluster_broker_accepts(cl->brokers[i]) == KNOW_ABSENT && cl->brokers[i]->up;
	return has_failed && cl->n_links_up == 0 && cluster_brokers_up(cl) > 0;
}

static void find_wrong_source(struct survey *su)
{
	const struct cluster *cl = su->cl;
	struct evidence evidence = evidence_for(cl, EVIDENCE_FOR_HEALTH);

	if (policy_expects_other_cluster(su->in->policy, cl->cluster_id))
		add(su, HEALTH_INCOMPLETE, 1, "the profile expects another cluster");
	if (evidence.gap)
		add(su, HEALTH_INCOMPLETE, 1, evidence.reason);
	if (map_error(cl))
		add(su, HEALTH_INCOMPLETE, 1, "the address map is wrong");
	add_counted(su, HEALTH_INCOMPLETE, cluster_brokers_over_file_limit(cl),
		"broker not queried: " FILE_LIMIT_TEXT, "brokers not queried: " FILE_LIMIT_TEXT);
	if (cl->foreign_id)
		add(su, HEALTH_INCOMPLETE, 1, "the brokers belong to another cluster");
	else if (reaches_no_broker(cl))
		add(su, HEALTH_INCOMPLETE, 1, "no broker can be reached");
}

/* Unknown facts that could hide something unhealthy. */
static void find_missing(struct survey *su)
{
	const enum health_kind kind = HEALTH_INCOMPLETE;
	const struct cluster *cl = su->cl;

	if (cl->broker_ids_fact.know == KNOW_ABSENT && cl->topics_fact.know != KNOW_PRESENT)
		add(su, kind, 1, "no Kafka cluster found here");
	else if (!cluster_brokers_are_known(cl))
		add(su, kind, 1, "the list of brokers can't be read");
	if (cl->topics_fact.know == KNOW_UNREADABLE)
		add(su, kind, 1, "the list of topics can't be read");
	else
		add_counted(su, kind, cl->n_topics - cl->n_topics_read, "topic can't be read",
			"topics can't be read");
	add_counted(su, kind, cl->n_partitions - partitions(su, PT_KNOWN),
		"partition's state can't be read", "partitions' states can't be read");
	if (cl->n_topics == 0 && unlisted_total(cl) > 0)
		add(su, kind, 1, "the brokers have replicas, but list no topic");
	if (cl->controller_fact.know == KNOW_UNREADABLE)
		add(su, kind, 1, "the controller's node can't be read");
	if (cluster_brokers_are_known(cl))
		add_counted(su, HEALTH_CREATING, partitions(su, PT_ALIVE_UNKNOWN),
			"partition is being created", "partitions are being created");
	if (su->of[kind].count == 0 && !cluster_counts_are_whole(cl))
		add(su, kind, 1, "offline partitions unknown");
}

/* An offline log dir or a partition under min ISR also shows as under-replicated or offline. */
static void find_unqueried(struct survey *su)
{
	const struct cluster *cl = su->cl;
	bool lacks_settings = false, lacks_disks = false;

	if (cl->n_disks == 0 && cl->asked_fact.know == KNOW_UNKNOWN) {
		add(su, HEALTH_UNCHECKED, 1, "brokers not queried: min ISR and log dirs unknown");
		return;
	}
	for (size_t i = 0; i < cl->n_brokers; i++) {
		lacks_settings |= cl->brokers[i]->settings_fact.know == KNOW_UNREADABLE;
		lacks_disks |= cl->brokers[i]->disks_fact.know == KNOW_UNREADABLE;
	}
	if (lacks_settings && partitions(su, PT_MIN_UNKNOWN) > 0)
		add(su, HEALTH_UNCHECKED, 1,
			arena_printf(su->ar, "%s with unknown min ISR",
				str_counted(su->ar, partitions(su, PT_MIN_UNKNOWN), "partition")));
	add(su, HEALTH_UNCHECKED, lacks_disks, "log dirs unknown");
	add(su, HEALTH_UNCHECKED, cluster_controller_unchecked(cl) != NULL,
		"controller not checked");
}

/* A refused poll hides more than the topics that Metadata omits. */
static void find_refused(struct survey *su)
{
	const enum health_kind kind = HEALTH_UNCHECKED;
	const struct cluster *cl = su->cl;
	bool lacks_disks = false;

	for (size_t i = 0; i < cl->n_brokers; i++)
		lacks_disks |= cl->brokers[i]->up && !cl->brokers[i]->disks;
	add(su, kind, su->in->n_unlisted > 0, "listed topics only");
	add(su, kind, cl->kraft.quorum_fact.know == KNOW_UNREADABLE, "controllers unknown");
	add(su, kind, partitions(su, PT_MIN_UNKNOWN) > 0, "min ISR unknown");
	add(su, kind, cluster_is_contradicted(cl), CONTRADICTED_TEXT);
	add(su, kind, lacks_disks, "log dirs unknown");
	add(su, kind, !cluster_shows_moves(cl), "moves unknown");
	if (health_uses_default_min_isr(cl) && cl->is_other_server)
		add(su, kind, 1, "topic configs not read without a lasting state folder");
	else if (health_uses_default_min_isr(cl))
		add(su, kind, 1, "ZooKeeper not watched without a lasting state folder");
	else if (evidence_for(cl, EVIDENCE_PROBE).gap == GAP_UNPROBED)
		add(su, kind, 1, "ZooKeeper not checked");
}

static void mark_undecided(struct survey *su)
{
	const struct cluster *cl = su->cl;
	struct health_finding *of = su->of;
	bool lacks_states = !cluster_counts_are_whole(cl) || !cluster_brokers_are_known(cl);

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		of[HEALTH_DIR_OFFLINE].is_undecided |= br->up && !br->disks;
		of[HEALTH_BROKER_SILENT].is_undecided |= br->up &&
			(cl->n_links_up == 0 || cluster_broker_accepts(br) == KNOW_UNKNOWN);
	}
	of[HEALTH_BROKER_SLOW].is_undecided = of[HEALTH_BROKER_SILENT].is_undecided;
	of[HEALTH_NO_CONTROLLER].is_undecided = !fact_is_known(&cl->controller_fact);
	of[HEALTH_CONTROLLER_DOWN].is_undecided =
		behaviour_of(cl)->has_quorum && cl->kraft.quorum_fact.know != KNOW_PRESENT;
	of[HEALTH_BROKER_DOWN].is_undecided = !cluster_brokers_are_known(cl);
	of[HEALTH_OFFLINE].is_undecided = lacks_states;
	of[HEALTH_UNDER_MIN_ISR].is_undecided = lacks_states || partitions(su, PT_MIN_UNKNOWN) > 0;
	of[HEALTH_FEW_REPLICAS].is_undecided = of[HEALTH_UNDER_MIN_ISR].is_undecided;
	of[HEALTH_UNDER_REPLICATED].is_undecided = lacks_states;
	of[HEALTH_NOT_PREFERRED].is_undecided = lacks_states;
	of[HEALTH_DELETION_WAITING].is_undecided = behaviour_of(cl)->hides_queues;
	of[HEALTH_INTERNAL_DELETING].is_undecided = behaviour_of(cl)->hides_queues;
	of[HEALTH_MOVE_STUCK].is_undecided = !cluster_shows_moves(cl);
}

bool health_is_outranked(const struct health_finding *of, enum health_kind kind)
{
	if (kind == HEALTH_RUN_UNFINISHED)
		return of[HEALTH_RUN_ATTENTION].count > 0;
	return kind == HEALTH_DIR_FILLING && of[HEALTH_DIR_FULL].count > 0;
}

/* The texts of the kinds from `first` to `last`, after `text`. */
static const char *listed(
	const struct survey *su, const char *text, enum health_kind first, enum health_kind last)
{
	for (enum health_kind kind = first; kind <= last; kind++) {
		if (su->of[kind].count > 0 && !health_is_outranked(su->of, kind))
			text = joined(su->ar, text, su->of[kind].text);
	}
	return text;
}

/* Old data proves nothing, unless the missing controller is the reason why it is old. */
static void judge_stale(struct survey *su, struct health_report *report)
{
	const struct cluster *cl = su->cl;
	bool is_unhealthy = cluster_awaits_controller(cl);
	const char *old = listed(
		su, "", is_unhealthy ? HEALTH_CONTROLLER_DOWN : HEALTH_NO_BROKERS, HEALTH_DIR_FULL);

	add(su, HEALTH_STALE, 1, is_unhealthy ? "the data may be old" : cluster_stale_reason(cl));
	report->headline = is_unhealthy ? HEADLINE_UNHEALTHY : HEADLINE_UNKNOWN;
	report->summary = cluster_stale_reason(cl);
	if (*old)
		report->summary = arena_printf(su->ar, "%s; %s: %s", report->summary,
			cluster_was_read(cl) ? "before" : "so far", old);
}

static void judge(struct survey *su, struct health_report *report)
{
	bool is_polled = behaviour_of(su->cl)->hides_topics;
	const char *suspected = su->in->problems ? problems_suspected(su->in->problems) : NULL;

	mark_undecided(su);
	find_missing(su);
	find_wrong_source(su);
	if (is_polled)
		find_refused(su);
	else
		find_unqueried(su);
	report->summary = listed(su, "", HEALTH_NO_BROKERS, HEALTH_UNDER_REPLICATED);
	report->headline = *report->summary ? HEADLINE_UNHEALTHY : HEADLINE_UNKNOWN;
	if (suspected)
		add(su, HEALTH_SUSPECTED_PROBLEM, 1,
			arena_printf(su->ar, "suspected: %s", suspected));
	/* After UNHEALTHY, a suspected problem often repeats one of the findings. */
	report->summary = listed(su, report->summary,
		*report->summary ? HEALTH_INCOMPLETE : HEALTH_SUSPECTED_PROBLEM, HEALTH_INCOMPLETE);
	if (*report->summary) {
		report->summary =
			listed(su, report->summary, HEALTH_DIR_FULL, HEALTH_LISTENER_MISSING);
		report->summary =
			listed(su, report->summary, HEALTH_BROKER_SLOW, HEALTH_BROKER_SLOW);
		return;
	}
	report->summary = listed(su, "", HEALTH_DIR_FULL, HEALTH_LISTENER_MISSING);
	if (*report->summary) {
		report->headline = HEADLINE_AT_RISK;
		report->summary = listed(su, report->summary, HEALTH_CREATING, HEALTH_PROBLEM);
		return;
	}
	report->headline = HEADLINE_HEALTHY;
	report->summary =
		listed(su, is_polled && su->in->n_unlisted == 0 ? "as the brokers report it" : "",
			HEALTH_CREATING, HEALTH_PROBLEM);
	if (cluster_answers_slowly(su->cl))
		report->summary = joined(su->ar, report->summary, SLOW_BROKERS_TEXT);
}

struct health_report health_report_of(const struct health_input *in, struct arena *ar)
{
	struct health_report report = { 0 };
	struct survey su = { in, in->cl, report.of, ar };

	find_problems(&su);
	find_deletions(&su);
	find_runs(&su);
	find_controllers(&su);
	find_brokers(&su);
	find_listeners(&su);
	find_older_brokers(&su);
	find_pending_upgrade(&su);
	find_slow(&su);
	find_filling(&su);
	find_full(&su);
	find_partitions(&su);
	if (cluster_is_stale(in->cl))
		judge_stale(&su, &report);
	else
		judge(&su, &report);
	return report;
}

bool health_is_critical(const struct health_report *report)
{
	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++) {
		const struct health_finding *found = &report->of[kind];

		if (found->is_critical ||
			(found->count > 0 && kinds[kind].level == HEALTH_CRITICAL))
			return true;
	}
	return false;
}

bool health_is_current(const struct health_report *report, enum health_kind kind)
{
	return report->of[HEALTH_STALE].count == 0 || kind == HEALTH_STALE ||
		(kind == HEALTH_NO_CONTROLLER && report->headline == HEADLINE_UNHEALTHY);
}

const char *headline_word(enum headline headline)
{
	static const char *const words[] = { "HEALTHY", "UNHEALTHY", "UNKNOWN", "AT RISK" };

	return words[headline];
}

const char *health_kind_name(enum health_kind kind)
{
	return kinds[kind].name;
}

enum health_level health_kind_level(enum health_kind kind)
{
	return kinds[kind].level;
}
