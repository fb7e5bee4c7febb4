/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The steps after the loss of a broker. Their states come from the cluster and the duties, so a
 * restart of kafops, another tool and the broker's return need no special case.
 */
#include "view/duties/duty_views.h"

#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "core/cluster/assignment.h"
#include "core/groups/readers.h"
#include "core/health/report.h"
#include "core/run/run_list.h"
#include "core/strays/strays.h"
#include "view/groups/group_text.h"
#include "view/runs/run_views.h"
#include "view/topics/rescue_text.h"

/* The partitions of one of the three steps that rescue. */
struct rescue_tally {
	struct rescue_sum offline;
	size_t n_rescued, n_interrupted;
	const char **topics;
	size_t n_topics, cap_topics;
};

/* The partitions of a step that needs a run. */
struct move_tally {
	size_t n, n_moving;
	const struct run_entry *run;
};

struct group_tally {
	const char *first;
	size_t n;
};

struct loss {
	const struct world_facts *world;
	const struct cluster *cl;
	const struct broker *br; /* may be NULL */
	int32_t id;
	wall_ms now;
	struct arena *ar;

	struct rescue_tally rescues[LOST_RECREATE + 1];
	struct offline_total total;
	struct map *ends; /* the rescue_option of each offline partition */
	struct move_tally replicas;
	size_t n_blocked_moves; /* their target has the broker */
	int64_t bytes;          /* of its replicas, as their leaders report them */
	size_t n_closed[DUTY_KINDS], n_dismissed[DUTY_KINDS];
	struct group_tally at_risk, running, beyond;
	struct map *cut_groups; /* a rescue has cut a log below their commit */
	/* Partitions without a commit, of the groups that stop for the rescue. */
	size_t n_uncommitted;
	const char *first_uncommitted; /* "billing has no commit in orders-1" */
};

/* ---- the facts ---- */

static bool has_replica_on(const struct partition *pt, int32_t broker)
{
	return pt && ids_has(pt->ids, pt->n_replicas, broker);
}

enum lost_step_kind lost_step_of_partition(const struct cluster *cl, int32_t broker,
	const struct topic *tp, const struct partition *pt)
{
	bool is_offline = pt->flags & PT_OFFLINE;

	if (is_offline && !has_replica_on(pt, broker))
		return LOST_STEPS;
	if (topic_is_internal(tp->name))
		return LOST_INTERNAL;
	for (size_t i = 0; is_offline && i < pt->n_replicas; i++) {
		int32_t id = pt->ids[i];
		bool is_lost = cluster_broker_alive(cl, id) == KNOW_ABSENT ||
			partition_is_offline_on(pt, id);

		if (!is_lost && !ids_has(partition_adding(pt), pt->n_adding, id))
			return LOST_ELECT;
	}
	return is_offline ? LOST_RECREATE : LOST_ELECT;
}

static void add_topic(struct loss *lo, struct rescue_tally *tally, const char *topic)
{
	if (tally->n_topics == 0 || !str_same(tally->topics[tally->n_topics - 1], topic))
		*array_push(tally->topics, tally->n_topics, tally->cap_topics) =
			arena_strdup(lo->ar, topic);
}

static void count_offline(struct loss *lo, const struct topic *tp, const struct partition *pt)
{
	struct rescue_tally *tally = &lo->rescues[lost_step_of_partition(lo->cl, lo->id, tp, pt)];
	struct rescue_option *op = arena_alloc(lo->ar, sizeof(*op));

	*op = rescue_option_of(lo->cl, tp, pt, lo->ar);
	map_set(lo->ends, arena_printf(lo->ar, "%s:%d", tp->name, pt->id), op);
	offline_total_add(&lo->total, op);
	rescue_sum_add(&tally->offline, op);
	add_topic(lo, tally, tp->name);
}

static void count_move(
	const struct loss *lo, struct move_tally *tally, const char *topic, int32_t partition)
{
	const struct run_entry *run = run_list_owner(lo->world->runs, topic, partition);
	const struct partition *pt = cluster_partition_find(lo->cl, topic, partition);

	tally->n++;
	tally->n_moving += run || (pt && partition_is_moving(pt));
	if (run)
		tally->run = run;
}

static void count_replicas(struct loss *lo, const struct topic *tp)
{
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];

		if (!has_replica_on(pt, lo->id))
			continue;
		const struct disk_replica *log =
			cluster_disk_replica(lo->cl, pt->leader, tp->name, pt->id, false, NULL);

		if (pt->flags & PT_OFFLINE)
			count_offline(lo, tp, pt);
		count_move(lo, &lo->replicas, tp->name, pt->id);
		lo->n_blocked_moves += ids_has(partition_adding(pt), pt->n_adding, lo->id);
		if (log)
			lo->bytes = disk_bytes_plus(lo->bytes, log->size_bytes);
	}
}

static bool is_of_this_loss(const struct loss *lo, const struct debt *debt)
{
	struct since down = { .exact = false };

	if (lo->br && !lo->br->up)
		down = broker_known_since(lo->br);
	if (down.exact && debt->at.ms < down.at.ms && debt->is_closed)
		return false;
	return strstr(arena_printf(lo->ar, ",%s,", debt->down),
		       arena_printf(lo->ar, ",%d,", lo->id)) != NULL;
}

static void count_rescued(struct loss *lo, const struct debt *debt)
{
	const struct topic *tp = cluster_topic_find(lo->cl, debt->topic);
	const struct partition *pt = topic_partition_find(tp, debt->partition);

	if (debt->kind == DUTY_RESET && debt->name)
		map_set(lo->cut_groups, debt->name, lo);
	if (debt->kind != DEBT_ELECTION) {
		lo->n_closed[debt->kind]++;
		lo->n_dismissed[debt->kind] += debt->is_dismissed;
		return;
	}
	if (!pt || (pt->flags & PT_OFFLINE) || topic_replaces(tp, &debt->identity))
		return;
	enum lost_step_kind kind = lost_step_of_partition(lo->cl, lo->id, tp, pt);

	if (kind == LOST_ELECT && debt->is_recreation)
		kind = LOST_RECREATE;
	if (debt->is_closed) {
		lo->rescues[kind].n_rescued++;
	} else {
		lo->rescues[kind].n_interrupted++;
		add_topic(lo, &lo->rescues[kind], tp->name);
	}
}

static void add_group(struct loss *lo, struct group_tally *tally, const struct consumer_group *gr)
{
	if (tally->n++ == 0)
		tally->first = arena_strdup(lo->ar, gr->name);
}

static void count_uncommitted(struct loss *lo, const struct consumer_group *gr)
{
	for (size_t i = 0; gr->is_current && i < gr->n_parts; i++) {
		const struct partition_log *log = gr->parts[i].log;

		if (gr->parts[i].offset >= 0)
			continue;
		if (lo->n_uncommitted++ == 0)
			lo->first_uncommitted = arena_printf(lo->ar, "%s has no commit in %s-%d",
				STR_QUOTE(gr->name, 80), log->topic, log->partition);
	}
}

static void count_group(struct loss *lo, const struct consumer_group *gr)
{
	bool is_at_risk = duties_of_group(lo->world->duties, gr->name) != NULL, is_beyond = false;

	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct partition_log *log = gr->parts[i].log;
		char name[ZNODE_NAME_MAX];

		str_printf(name, sizeof(name), "%s:%d", log->topic, log->partition);
		const struct rescue_option *op = map_find(lo->ends, name);

		is_at_risk |= op && group_is_beyond(gr, log->topic, log->partition, op->end);
		is_beyond |=
			group_next_read(&gr->parts[i], READ_UNCOMMITTED).place == COMMIT_BEYOND_END;
	}
	if (is_at_risk)
		add_group(lo, &lo->at_risk, gr);
	if (is_at_risk && group_is_running(gr))
		add_group(lo, &lo->running, gr);
	bool awaits_start = map_find(lo->cut_groups, gr->name) && !group_is_running(gr);

	if (is_at_risk || awaits_start)
		count_uncommitted(lo, gr);
	if (is_beyond && !is_at_risk)
		add_group(lo, &lo->beyond, gr);
}

/* ---- the steps ---- */

static void set(struct lost_step *step, enum lost_state state, const char *text)
{
	step->state = state;
	step->text = text;
}

/* "billing has", or "billing and 2 more groups have". */
static const char *groups_have(const struct loss *lo, struct group_tally groups, const char *what)
{
	if (groups.n == 1)
		return arena_printf(lo->ar, "%s has %s", STR_QUOTE(groups.first, 80), what);
	return arena_printf(lo->ar, "%s and %s have %s", STR_QUOTE(groups.first, 80),
		str_counted(lo->ar, groups.n - 1, "more group"), what);
}

static void open_group(const struct loss *lo, struct lost_step *step, const char *group)
{
	step->opens = &group_page;
	step->arg = arena_printf(lo->ar, GROUP_KEY "%s", group);
}

static const char *running_consumers(const struct loss *lo)
{
	const struct consumer_group *gr = traffic_group(lo->cl->traffic, lo->running.first);

	if (gr->n_members == 0)
		return "running consumers";
	return arena_printf(lo->ar, "running consumers, one on %s",
		STR_QUOTE(member_host(&gr->members[0]), 80));
}

static void stop_readers(const struct loss *lo, struct lost_step *step)
{
	const struct traffic *tr = lo->cl->traffic;
	bool has_offline = lo->total.sum.n > 0;
	bool has_live_logs = lo->rescues[LOST_ELECT].offline.n > 0;
	bool is_unread = tr->n_rounds == 0 || (has_live_logs && !tr->offline);

	step->name = "Stop the readers";
	if (is_unread) {
		set(step, LOST_WAITING, "the groups aren't read yet");
	} else if (lo->running.n > 0) {
		set(step, LOST_OPEN, groups_have(lo, lo->running, running_consumers(lo)));
		step->help = "Stop these consumers, and keep them stopped until they are reset. "
			     "Otherwise they skip new records. {Open} to see the members.";
		open_group(lo, step, lo->running.first);
	} else if (has_offline && traffic_why_incomplete(tr)) {
		set(step, LOST_UNKNOWN,
			arena_printf(
				lo->ar, "groups may be missing: %s", traffic_why_incomplete(tr)));
	} else if (lo->at_risk.n > 0) {
		set(step, LOST_DONE, groups_have(lo, lo->at_risk, "no members"));
	} else if (lo->total.sum.n_blocked > 0) {
		set(step, LOST_UNKNOWN, "the end of some logs is unknown");
	} else if (lo->n_closed[DUTY_RESET] > 0) {
		set(step, LOST_DONE, "");
	}
}

static void rescue(const struct loss *lo, struct lost_step *step, const char *name)
{
	const struct rescue_tally *tally = &lo->rescues[step->kind];
	struct arena *ar = lo->ar;

	step->name = name;
	if (tally->n_topics > 0)
		step->topic = tally->topics[0];
	if (tally->offline.n > 0) {
		set(step, LOST_OPEN,
			arena_printf(ar, "%s of %s", str_counted(ar, tally->offline.n, "partition"),
				topics_phrase(tally->topics, tally->n_topics, ar)));
		step->help = arena_printf(ar,
			"%s {Open} for the check. To compare the replicas, {rescue}.",
			rescue_price(&tally->offline, lo->now, ar));
	} else if (tally->n_interrupted > 0) {
		set(step, LOST_OPEN,
			arena_printf(ar, "unfinished for %s",
				str_counted(ar, tally->n_interrupted, "partition")));
		step->help = "The replica lists may not be final. {Open} to finish the rescue.";
	} else if (tally->n_rescued > 0) {
		set(step, LOST_DONE, str_counted(ar, tally->n_rescued, "partition"));
	} else if (step->kind == LOST_INTERNAL) {
		step->name = NULL;
	}
}

static void set_closed(
	const struct loss *lo, struct lost_step *step, enum duty_kind kind, const char *text)
{
	if (lo->n_dismissed[kind] > 0)
		set(step, LOST_NOT_NEEDED, "dismissed");
	else if (lo->n_closed[kind] > 0)
		set(step, LOST_DONE, text);
}

/* The duties of all rescues count, so that no loss of a second broker hides one. */
static void reset_readers(const struct loss *lo, struct lost_step *step)
{
	const struct duties *duties = lo->world->duties;
	const struct duty *duty = NULL;
	size_t n = 0;

	for (; n < duties->n && duties->v[n].kind == DUTY_RESET; n++)
		if (!duty || !duty->verb)
			duty = &duties->v[n];
	step->name = "Reset the readers";
	if (duty) {
		set(step, LOST_OPEN, arena_strdup(lo->ar, duty->title));
		if (n > 1)
			step->text = arena_printf(lo->ar, "%s, and %zu more", duty->title, n - 1);
		step->duty = arena_strdup(lo->ar, duty->key);
		step->help = arena_printf(lo->ar, "%s {Open} to %s.", duty->detail,
			duty->verb ? duty->verb : "see the rescued ends");
	} else if (lo->at_risk.n > 0) {
		set(step, LOST_WAITING, "after the rescue; keep them stopped");
	} else if (lo->beyond.n > 0) {
		set(step, LOST_OPEN, groups_have(lo, lo->beyond, "a commit beyond the end"));
		step->help = "Your journal doesn't show where the log was cut. Reset those "
			     "partitions to a time before the outage. {Open} to open the group.";
		open_group(lo, step, lo->beyond.first);
	} else {
		if (lo->total.sum.n == 0)
			step->text = "not needed, unless another tool cut a log";
		set_closed(lo, step, DUTY_RESET, "you can start them again");
	}
}

/* False: no run has these partitions, and some don't move. */
static bool follow_moves(const struct loss *lo, struct lost_step *step, struct move_tally moves)
{
	if (moves.n == 0 || (!moves.run && moves.n_moving < moves.n))
		return false;
	set(step, LOST_RUNNING,
		arena_printf(lo->ar, "%s left", str_counted(lo->ar, moves.n, "partition")));
	step->help = "Wait for the copies. {Open} to follow them.";
	step->opens = &move_list;
	if (!moves.run)
		return true;
	step->opens = &progress_page;
	step->arg = arena_strdup(lo->ar, moves.run->id);
	if (health_run_is_unfinished(moves.run)) {
		step->state = LOST_OPEN;
		step->help = "The run waits for you. {Open} to open it, and resume it there.";
	}
	return true;
}

static void restore_factors(const struct loss *lo, struct lost_step *step)
{
	const struct duties *duties = lo->world->duties;
	struct move_tally moves = { 0 };

	step->name = "Restore replication factors";
	for (size_t i = 0; i < duties->n; i++) {
		const struct duty *duty = &duties->v[i];

		for (size_t k = 0; duty->kind == DUTY_REPLICAS && k < duty->debts.n; k++)
			count_move(lo, &moves, duty->debts.v[k].topic, duty->debts.v[k].partition);
		if (!step->duty && moves.n_moving < moves.n)
			step->duty = arena_strdup(lo->ar, duty->key);
	}
	if (lo->rescues[LOST_RECREATE].n_interrupted > 0) {
		set(step, LOST_WAITING, "after the rescue");
		return;
	}
	if (follow_moves(lo, step, moves))
		return;
	if (moves.n > 0) {
		set(step, LOST_OPEN, str_counted(lo->ar, moves.n, "partition"));
		step->help =
			"A recreated partition has only one replica. {Open} to plan the others.";
	} else if (lo->rescues[LOST_RECREATE].offline.n > 0) {
		set(step, LOST_WAITING, "after the partitions are recreated");
	} else {
		set_closed(lo, step, DUTY_REPLICAS,
			str_counted(lo->ar, lo->n_closed[DUTY_REPLICAS], "partition"));
	}
}

static void replace_replicas(const struct loss *lo, struct lost_step *step)
{
	const char *amount = str_counted(lo->ar, lo->replicas.n, "partition");

	step->name = "Replace its replicas";
	if (lo->br && lo->br->up)
		return;
	if (lo->bytes > 0)
		amount = arena_printf(lo->ar, "%s, %s%s", amount,
			lo->total.sum.n > 0 ? "at least " : "", UNITS_BYTES(lo->bytes));
	if (lo->replicas.n == 0) {
		set(step, LOST_DONE, "it has no replicas");
	} else if (lo->n_blocked_moves > 0) {
		set(step, LOST_OPEN,
			arena_printf(lo->ar, "first cancel %s to it",
				str_counted(lo->ar, lo->n_blocked_moves, "move")));
		step->help = "A move to this broker never ends. {Open} to list the moves.";
		step->opens = &move_list;
	} else if (lo->replicas.n == lo->total.sum.n) {
		set(step, LOST_WAITING, "after the rescue");
	} else if (!follow_moves(lo, step, lo->replicas)) {
		set(step, LOST_OPEN, amount);
		step->help =
			"{Open} to plan new replicas on the other brokers. The check shows how "
			"long the copies take.";
	}
}

/* Before Kafka 4.0, only the answer to our own request shows that a registration is removed. */
static void retire(const struct loss *lo, struct lost_step *step)
{
	bool is_registered = behaviour_of(lo->cl)->keeps_registrations;
	bool is_retired = is_registered ? cluster_broker_is_unregistered(lo->cl, lo->id) : !lo->br;

	step->name = arena_printf(
		lo->ar, "%s broker %d", is_registered ? "Unregister" : "Forget", lo->id);
	if (lo->br && lo->br->up)
		return;
	if (is_retired) {
		set(step, LOST_DONE, "");
	} else if (lo->replicas.n > 0) {
		set(step, LOST_WAITING, "after its replicas are replaced");
	} else if (is_registered) {
		set(step, LOST_OPEN, "it counts as down until then");
		step->help = "kafops then also forgets its stray folders. {Open} for the check.";
	} else {
		set(step, LOST_OPEN, "only this console still counts it as down");
		step->help = "{Open} to forget the broker. Nothing is sent to the cluster.";
	}
}

/* No step sets these offsets, because only the operator knows where the group should begin. */
static const char *uncommitted_warning(const struct loss *lo)
{
	const char *others = "";

	if (lo->n_uncommitted == 0)
		return NULL;
	if (lo->n_uncommitted > 1)
		others = arena_printf(lo->ar, " (1 of %zu missing commits)", lo->n_uncommitted);
	return arena_printf(lo->ar,
		"Group %s%s. With auto.offset.reset=latest, it skips the records that arrive "
		"while it is stopped. Set an offset on the group's page before you start it.",
		lo->first_uncommitted, others);
}

struct lost_steps lost_steps_of(
	const struct world_facts *world, int32_t broker, wall_ms now, struct arena *ar)
{
	const struct cluster *cl = world->cl;
	struct loss lo = { .world = world,
		.cl = cl,
		.br = cluster_broker_find(cl, broker),
		.id = broker,
		.now = now,
		.ar = ar,
		.ends = map_new(),
		.cut_groups = map_new() };
	struct lost_steps steps = { .advice = NULL };

	for (size_t i = 0; i < cl->n_topics; i++)
		count_replicas(&lo, cl->topics[i]);
	for (size_t i = 0; i < world->duties->rescues.n; i++)
		if (is_of_this_loss(&lo, &world->duties->rescues.v[i]))
			count_rescued(&lo, &world->duties->rescues.v[i]);
	for (size_t i = 0; i < cl->traffic->n_groups; i++)
		count_group(&lo, cl->traffic->groups[i]);

	for (enum lost_step_kind kind = 0; kind < LOST_STEPS; kind++)
		steps.v[kind] = (struct lost_step){ .kind = kind, .text = "not needed" };
	rescue(&lo, &steps.v[LOST_INTERNAL], "Rescue the internal topics");
	stop_readers(&lo, &steps.v[LOST_STOP_READERS]);
	rescue(&lo, &steps.v[LOST_ELECT], "Elect the best replica");
	rescue(&lo, &steps.v[LOST_RECREATE], "Recreate empty");
	reset_readers(&lo, &steps.v[LOST_RESET]);
	restore_factors(&lo, &steps.v[LOST_FACTORS]);
	replace_replicas(&lo, &steps.v[LOST_REPLACE]);
	retire(&lo, &steps.v[LOST_RETIRE]);
	steps.advice = rescue_advice(cl, &lo.total, ar);
	steps.warning = uncommitted_warning(&lo);

	for (enum lost_step_kind kind = 0; kind <= LOST_RECREATE; kind++)
		mem_free(&lo.rescues[kind].topics);
	offline_total_fini(&lo.total);
	map_free(&lo.ends, NULL);
	map_free(&lo.cut_groups, NULL);
	return steps;
}
