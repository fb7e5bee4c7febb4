/* SPDX-License-Identifier: Apache-2.0 */
/* `kafops status` prints these texts too, so the advice has a form for batch. */
#include "cause_texts.h"

#include <string.h>

#include "base/utf8.h"
#include "core/change/address_map.h"
#include "core/deletion/deletion.h"
#include "core/health/transients.h"
#include "core/problems/inter_broker.h"
#include "core/problems/problems.h"
#include "core/rescue/offline.h"
#include "core/run/alarm.h"
#include "core/traffic/traffic.h"
#include "view/duties/duty_views.h"
#include "view/list/advice.h"
#include "view/moves/run_text.h"
#include "view/overview/overview_views.h"
#include "view/polled/eligible_text.h"
#include "view/polled/quorum_text.h"
#include "view/runs/run_views.h"
#include "view/text/broker_facts.h"
#include "view/text/full_dir_text.h"

enum { STEP_ROWS = 3, DIRS_NAMED = 2, VOTERS_NAMED = 9 };

#define SEE_RESCUE "{open|run kafops rescue}."

/* ---- phrases ---- */

/* Only a name that is longer than a whole row loses its middle. */
static const char *name_text(const struct cause_writer *wr, const char *name)
{
	size_t most = wr->columns - strlen("()");

	return names_cut(view_names(wr->view), name,
		utf8_columns(name) <= most ? most : most * 2 / 3, wr->ar);
}

/* A text that begins with "Broker 4 (kafka04.example)" and `verb`, and opens that broker. */
static struct cause_text about_broker(const struct cause_writer *wr, int32_t id, const char *verb)
{
	const struct broker *br = cluster_broker_find(wr->cl, id);
	const struct endpoint *ep = br && br->has_info ? broker_main_endpoint(&br->info) : NULL;
	const char *host = ep && ep->host && *ep->host
		? arena_printf(wr->ar, " (%s)", name_text(wr, ep->host))
		: "";

	return (struct cause_text){ arena_printf(wr->ar, "Broker %d%s%s", id, host, verb),
		.opens = &broker_replica_list, .arg = arena_printf(wr->ar, "%d", id) };
}

static const char *more_text(const struct cause_writer *wr, size_t n, const char *noun)
{
	return n == 0 ? "" : arena_printf(wr->ar, " and %s", str_counted(wr->ar, n, noun));
}

static const char *hurt_count(
	const struct cause_writer *wr, const struct hurt *hurt, enum hurt_kind harm)
{
	static const char *const states[HURT_KINDS] = { "offline", "with an unusable leader",
		"under min ISR", "under-replicated" };
	bool may_move = harm == HURT_UNDER && moves_may_count_as_under(wr->cl);

	return arena_printf(wr->ar, "%s %s%s", UNITS_COUNT((int64_t)hurt->n_partitions),
		states[harm], may_move ? " or moving" : "");
}

/* "20 offline: orders.events, payments.ledger and 6 more topics" */
static const char *hurt_text(
	const struct cause_writer *wr, const struct hurt *hurt, enum hurt_kind harm)
{
	const char *text = arena_printf(
		wr->ar, "%s: %s", hurt_count(wr, hurt, harm), name_text(wr, hurt->worst[0].name));
	size_t n_left = hurt->n_topics - 1;

	for (size_t i = 1; i < hurt->n_topics && i < HURT_NAMED; i++) {
		const char *longer =
			arena_printf(wr->ar, "%s, %s", text, name_text(wr, hurt->worst[i].name));

		if (utf8_columns(longer) + strlen(more_text(wr, n_left - 1, "more topic")) >
			wr->columns)
			continue;
		text = longer;
		n_left--;
	}
	return arena_printf(wr->ar, "%s%s", text, more_text(wr, n_left, "more topic"));
}

static const char open_step[] =
	"{Open|open this line in view 1}, and read the steps before you change anything.";

/* A part of a procedure can do harm, so a long one is left to its page. */
static const char *whole_step(const struct cause_writer *wr, const char *step)
{
	if (wr->is_limited && utf8_columns(step) > STEP_ROWS * wr->columns)
		return open_step;
	return step;
}

/* ---- brokers and log dirs ---- */

/* NULL: a start is all that the broker needs. */
static const char *unusual_start(const struct cause_writer *wr, const struct broker *br)
{
	const struct broker *returned = cluster_broker_returned_as(wr->cl, br);
	struct start_risk risk = start_risk_of(wr->cl, br->id);

	if (returned)
		return arena_printf(wr->ar,
			"Broker %d is back with the new id %d. Check its id in server.properties "
			"and meta.properties.",
			br->id, returned->id);
	if (risk.n_cut > 0)
		return start_caution_advice(wr->cl, br->id, wr->ar);
	if (risk.n_stranded > 0)
		return arena_printf(wr->ar,
			"Start broker %d, and keep its data. Then {rescue}.\n%s", br->id,
			lost_eligible_text(risk.n_stranded, wr->ar));
	return NULL;
}

/* What to do if the broker doesn't return, or NULL. */
static const char *without_start(
	const struct cause_writer *wr, const struct health_cause *cause, const struct broker *br)
{
	if (cause->hurt[HURT_OFFLINE].n_partitions > 0)
		return "If it is lost for good, " SEE_RESCUE;
	if (!cluster_counts_are_whole(wr->cl) ||
		(br->replicas == 0 && !behaviour_of(wr->cl)->keeps_registrations))
		return NULL;
	if (cause->move)
		return "If it is lost for good, {moves and cancel its moves|cancel its moves in "
		       "view 5}.";
	if (br->replicas == 0)
		return arena_printf(
			wr->ar, "If it is retired, {open|run kafops unregister %d}.", br->id);
	return "If it is lost for good, {open|run kafops plan --replace-lost}.";
}

static void advise_start(struct cause_text *text, const struct cause_writer *wr,
	const struct health_cause *cause, const struct broker *br)
{
	text->kind = STEP_REPAIR;
	text->step = unusual_start(wr, br);
	if (text->step)
		return;
	bool may_be_retired = br->replicas == 0 && cluster_counts_are_whole(wr->cl) &&
		!cause->move && !cause->is_lost_controller;

	text->kind = may_be_retired ? STEP_UNLISTED : STEP_START;
	text->otherwise = without_start(wr, cause, br);
	if (cause->hurt[HURT_OFFLINE].n_partitions > 0)
		text->step = arena_printf(wr->ar,
			"Start broker %d, and keep its data: the offline partitions need it.\n%s",
			br->id, text->otherwise);
	else if (text->otherwise)
		text->step = arena_printf(wr->ar, "Start broker %d. %s", br->id, text->otherwise);
	else
		text->step = arena_printf(wr->ar, "Start broker %d.", br->id);
}

static const char *last_use_text(const struct cause_writer *wr, const struct disk_dir *dir)
{
	const struct dir_alarm *alarm = disk_dir_latest_alarm(dir);

	return arena_printf(wr->ar, "%d %% full%s", alarm->percent,
		alarm->by_use == DIR_FINE ? ", and filling fast" : "");
}

static struct cause_text broker_unregistered(const struct cause_writer *wr, int32_t id)
{
	struct cause_text text = about_broker(wr, id, " runs, but is");
	bool has_quorum = behaviour_of(wr->cl)->has_quorum;

	text.state = has_quorum ? "fenced" : "not registered";
	text.detail = "It gives old metadata to its clients.";
	text.step = arena_printf(wr->ar, "Repair its connection to %s, and read its server.log.",
		has_quorum ? "the controllers" : "ZooKeeper");
	text.kind = STEP_REPAIR;
	text.listed = arena_printf(wr->ar, "Repair the connection of broker %d to %s.", id,
		has_quorum ? "the controllers" : "ZooKeeper");
	return text;
}

static struct cause_text without_listener(
	const struct cause_writer *wr, int32_t id, const char *listener)
{
	struct cause_text text = about_broker(wr, id, " runs, but");

	text.state = arena_printf(wr->ar, "lacks %s", listener);
	text.detail = "Only clients of that listener are affected. No data is lost.";
	text.step = arena_printf(
		wr->ar, "Add it to listeners and advertised.listeners, and restart broker %d.", id);
	text.kind = STEP_STOPS_BROKER;
	text.listed = arena_printf(wr->ar,
		"Add %s to listeners and advertised.listeners, and restart broker %d.", listener,
		id);
	return text;
}

static struct cause_text listener_missing(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	struct partial_listener found = partial_listener_of(wr->cl, wr->ar);

	if (!found.name) /* the causes can be older than the cluster */
		return (struct cause_text){ .subject = "A broker", .state = "lacks a listener" };
	struct cause_text text = without_listener(wr, found.lacking.v[0],
		arena_printf(wr->ar, "the listener %s", name_text(wr, found.name)));

	if (found.lacking.n > 1)
		text.rest = arena_printf(wr->ar, ", like %s",
			str_counted(wr->ar, found.lacking.n - 1, "more broker"));
	text.detail = arena_printf(wr->ar, "Clients of that listener can't reach the leader of %s.",
		str_counted(wr->ar, found.n_unreachable, "partition"));
	return text;
}

static struct cause_text broker_down(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct broker *br = cluster_broker_find(wr->cl, cause->broker);
	struct cause_text text = about_broker(wr, cause->broker, " is");

	text.state = "down";
	if (!br) /* only an ISR names it */
		return text;
	if (br->lacks_listener)
		return without_listener(wr, br->id, own_listener_text(wr->cl, wr->ar));
	if (br->runs_unregistered)
		return broker_unregistered(wr, br->id);
	text.rest = view_since(wr->view, broker_since(wr->cl, br));
	if (br->disks && disks_offline(br->disks) > 0)
		text.detail = "It had an offline log dir. Check its disks before the start.";
	/* A broker stops when its last log dir fails. */
	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		if (dir_was_full(&br->disks->dirs[i]))
			text.detail = arena_printf(wr->ar, "%s was last seen %s.\n" FREE_SPACE_STEP,
				name_text(wr, br->disks->dirs[i].path),
				last_use_text(wr, &br->disks->dirs[i]));
	advise_start(&text, wr, cause, br);
	if (text.detail && text.kind == STEP_START) { /* its disks come before the start */
		text.kind = STEP_REPAIR;
		text.listed = arena_printf(wr->ar,
			"Repair the disks of broker %d or free space, keep their data, and start "
			"it.",
			br->id);
	}
	text.opens = &lost_broker_page;
	return text;
}

static struct cause_text broker_silent(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct broker *br = cluster_broker_find(wr->cl, cause->broker);
	struct cause_text text = about_broker(wr, br->id, "");
	SCOPED_STRBUF(sb);

	if (br->link.map == LINK_MAP_WRONG) {
		text.state = "is wrongly mapped";
		broker_put_wrong_entry(&sb, &br->link);
		text.step = arena_printf(wr->ar, "%s. Correct --map-address.", sb.s);
	} else if (map_lacks(wr->cl, br)) {
		text.state = "is missing";
		text.rest = " from the address map";
		text.step =
			arena_printf(wr->ar, "Add --map-address %s=HOST:PORT", br->link.address);
	} else {
		text.state = "doesn't answer";
		if (br->link.error[0])
			broker_put_reason(&sb, &br->link);
		text.rest = arena_strdup(wr->ar, sb.s);
		text.step =
			"Check that the broker runs. kafops info shows where the connection stops.";
		text.listed = arena_printf(wr->ar,
			"Check that broker %d runs. kafops info shows where the connection stops.",
			br->id);
	}
	text.kind = STEP_REPAIR;
	return text;
}

static struct cause_text dir_full(const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct broker *br = cluster_broker_find(wr->cl, cause->broker);
	const struct disk_dir *dir = cause->full_dir;
	struct full_dir_text full = full_dir_text_of(wr->view->world, br, dir, wr->ar);
	struct cause_text text = {
		.subject =
			arena_printf(wr->ar, "Broker %d, %s is", br->id, name_text(wr, dir->path)),
		.state = dir_full_state(dir, wr->ar),
		.detail = full.detail,
		.step = full.step,
		.commands = { full.plan_command, full.run_command },
		.opens = &dir_replica_list,
		.arg = arena_printf(wr->ar, "%d:%s", br->id, dir->path),
		.is_critical = dir_full_level(br, dir) == DIR_CRITICAL,
		.kind = STEP_REPAIR,
		.listed = arena_printf(
			wr->ar, "Make room in %s of broker %d.", name_text(wr, dir->path), br->id),
		.otherwise = full.step,
	};

	if (full.culprit)
		text.rest = arena_printf(wr->ar, ". %s", full.culprit);
	return text;
}

/* The data is intact, so a rescue would lose records for nothing. */
static const char *free_and_restart_step(
	const struct cause_writer *wr, const struct health_cause *cause, const char *caution)
{
	if (caution)
		return arena_printf(wr->ar, FREE_SPACE_STEP "\n%s", caution);
	for (enum hurt_kind harm = 0; harm < HURT_UNDER; harm++)
		if (cause->hurt[harm].n_partitions > 0)
			return arena_printf(wr->ar,
				FREE_SPACE_STEP
				"\nThen restart broker %d, which ends this outage.\n"
				"{Safe-to-stop=%d} to see what the restart interrupts.",
				cause->broker, cause->broker);
	return arena_printf(wr->ar, FREE_SPACE_STEP "\n{Safe-to-stop=%d}, then restart broker %d.",
		cause->broker, cause->broker);
}

static struct cause_text dir_offline(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct broker *br = cluster_broker_find(wr->cl, cause->broker);
	struct cause_text text = { .state = "offline", .opens = &dir_list };
	bool may_be_only_copy = cause->hurt[HURT_UNUSABLE].n_partitions > 0 ||
		cause->hurt[HURT_OFFLINE].n_partitions > 0 || !cluster_counts_are_whole(wr->cl);
	const char *paths = "", *caution = start_caution_advice(wr->cl, cause->broker, wr->ar);
	size_t n = 0;

	for (size_t i = 0; br && br->disks && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];

		if (!disk_dir_is_offline(dir) || n++ >= DIRS_NAMED)
			continue;
		paths = arena_printf(
			wr->ar, "%s%s %s", paths, n > 1 ? "," : "", name_text(wr, dir->path));
		text.rest = n > 1 ? NULL : view_since(wr->view, disk_dir_since(dir));
		if (dir_was_full(dir))
			text.detail = arena_printf(wr->ar, "%s was last seen %s.",
				disks_offline(br->disks) > 1 ? name_text(wr, dir->path) : "It",
				last_use_text(wr, dir));
	}
	if (n > DIRS_NAMED)
		paths = arena_printf(wr->ar, "%s and %zu more", paths, n - DIRS_NAMED);
	text.subject = arena_printf(wr->ar,
		n > 1 ? "Log dirs%s of broker %d are" : "Log dir%s of broker %d is", paths,
		cause->broker);
	text.kind = caution ? STEP_STOPS_BROKER : STEP_RESTART;
	text.listed = arena_printf(wr->ar,
		broker_ran_out_of_space(br)
			? "Free space on the disk of broker %d, but delete none of Kafka's files."
			: "Repair the disk of broker %d, and keep its data.",
		cause->broker);
	if (caution)
		text.listed = arena_printf(wr->ar, "%s\n%s", text.listed, caution);
	if (broker_ran_out_of_space(br)) {
		text.step = free_and_restart_step(wr, cause, caution);
		return text;
	}
	/* safe-to-stop never allows the stop of a broker that a stopped partition needs. */
	text.step = arena_printf(wr->ar,
		may_be_only_copy || cause->hurt[HURT_UNDER_MIN].n_partitions > 0
			? "Repair the disk or free space%s\nRestart broker %d next. "
			  "{Safe-to-stop=%d} to see what that stops."
			: "Repair the disk%s Before you restart broker %d, {safe-to-stop=%d}.",
		may_be_only_copy ? ", and keep its data: it may be the only copy." : ".",
		cause->broker, cause->broker);
	if (br && broker_hides_failed_dirs(br)) {
		text.detail = "Before Kafka 3.7, the partitions that it leads from there get no "
			      "new leader.";
		text.step = arena_printf(wr->ar,
			"Stop broker %d. Repair the disk and keep its data, then start the broker.",
			br->id);
	}
	if (caution)
		text.step =
			arena_printf(wr->ar, "Repair the disk, and keep its data.\n%s", caution);
	if (cause->hurt[HURT_OFFLINE].n_partitions > 0) {
		text.step = arena_printf(wr->ar, "%s\nIf the disk is lost, " SEE_RESCUE, text.step);
		text.otherwise = "If the disk is lost, " SEE_RESCUE;
		text.opens = &rescue_list;
	}
	return text;
}

static struct cause_text lagging(const struct cause_writer *wr, const struct health_cause *cause)
{
	struct cause_text text = about_broker(wr, cause->broker, " is");
	const struct backlog *backlog = &cause->backlog;

	text.state = "out of sync";
	if (backlog->bytes > 0)
		text.rest =
			arena_printf(wr->ar, ", at least %s behind", UNITS_BYTES(backlog->bytes));
	if (backlog->throttle < INT64_MAX)
		text.step = arena_printf(wr->ar,
			"A throttle limits the copy to %s/s. {Throttles} to review it.",
			UNITS_BYTES(backlog->throttle));
	else if (backlog->is_unexplained)
		text.step = "The cause is unknown. If it lasts, read its server.log and run kafops "
			    "info.";
	else if (backlog->is_unmeasured && str_same(wr->view->arg, OVERVIEW_AS_TEXT))
		text.step = "Stop no other broker. To see whether it catches up, add --sample 10s.";
	else if (backlog->is_unmeasured)
		text.step = "Stop no other broker. kafops is measuring whether it catches up.";
	else
		text.step = "It is copying. Stop no other broker until it is in sync.";
	text.kind = STEP_CATCH_UP;
	text.otherwise = text.step;
	return text;
}

static struct cause_text no_brokers(const struct cause_writer *wr, const struct health_cause *cause)
{
	return (struct cause_text){ "The cluster has", "no broker",
		.step = "Start the brokers. If they run, read their server.log.",
		.opens = &broker_list, .kind = STEP_REPAIR };
}

/* ---- controllers ---- */

static struct cause_text no_controller(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct quorum *quorum = &wr->cl->kraft.quorum;
	struct cause_text text = { "The cluster has", "no working controller",
		.detail = "No partition gets a new leader, and no topic can be changed.",
		.step = "Check ZooKeeper, then read controller.log on the brokers.",
		.opens = &broker_list, .kind = STEP_OF_CONTROLLER };

	if (cluster_controller_hangs(wr->cl)) {
		bool is_new = problems_controller_is_new(wr->view->world->problems, wr->cl);

		if (!cluster_may_be_migrating(wr->cl))
			text.rest = arena_printf(wr->ar, ": it %s on broker %d",
				is_new ? "is starting" : "hangs", wr->cl->controller.broker);
		text.step =
			problems_hung_controller_advice(wr->view->world->problems, wr->cl, wr->ar);
		return text;
	}
	if (cluster_doubts_silent_controller(wr->cl)) {
		text.subject = "The last known controller";
		text.state = "doesn't answer";
		text.detail = arena_printf(wr->ar,
			"No second broker confirms that broker %d is still the controller.",
			wr->cl->controller.broker);
	}
	if (quorum->n_voters > 0)
		text.step = arena_printf(wr->ar, "Start or repair the controllers: %s.",
			quorum_needs_text(quorum, VOTERS_NAMED, wr->ar));
	else if (behaviour_of(wr->cl)->has_quorum)
		text.step = "Start or repair the controllers: more than half of them must work.";
	else if (wr->cl->is_other_server)
		text.step = OTHER_SERVER_ADVICE;
	else if (cluster_brokers_up(wr->cl) == 0)
		text.step = "Start the brokers. The first one becomes the controller.";
	else if (cluster_awaits_controller(wr->cl) && cluster_has_unchecked_map(wr->cl))
		text.step = "Check --map-address first, then ZooKeeper and the brokers' "
			    "controller.log.";
	return text;
}

static const char *quorum_text(const struct cause_writer *wr)
{
	const struct quorum *quorum = &wr->cl->kraft.quorum;
	size_t n = 0;

	for (size_t i = 0; i < quorum->n_voters; i++)
		n += !voter_is_lost(&quorum->voters[i]);
	return arena_printf(wr->ar, "The quorum has %zu of %zu controllers, and needs %zu.", n,
		quorum->n_voters, quorum->n_voters / 2 + 1);
}

static struct cause_text controller_lost(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const char *step = quorum_observer_advice(wr->cl, cause->broker, wr->ar);

	if (!step)
		step = arena_printf(wr->ar,
			"Start node %d. If it runs, read its log. Stop no other controller.",
			cause->broker);
	return (struct cause_text){ arena_printf(wr->ar, "Controller %d is", cause->broker), "lost",
		.detail = quorum_text(wr), .step = step, .opens = &broker_list,
		.kind = STEP_REPAIR };
}

static struct cause_text critical_problem(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct problem *problem = cause->problem;

	return (struct cause_text){ NULL, "Critical",
		arena_printf(wr->ar, ": %s%s%s", problem_kind_name(problem->kind),
			*problem->subject ? ": " : "", problem->subject),
		.step = problem->moves_controller ? open_step : whole_step(wr, problem->mends) };
}

/* ---- partitions, moves, deletions and runs ---- */

static size_t count_stranded(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t k = 0; topic_count(&tp->counts, PT_OFFLINE) > 0 && k < tp->n_parts; k++)
			n += partition_has_lost_eligible(&tp->parts[k]);
	}
	return n;
}

static struct cause_text no_leader(const struct cause_writer *wr, const struct health_cause *cause)
{
	size_t n_stranded = count_stranded(wr->cl);

	if (n_stranded > 0)
		return (struct cause_text){ "The controller can elect", "no leader",
			.detail = lost_eligible_text(n_stranded, wr->ar),
			.step = "To elect the best replica, " SEE_RESCUE, .opens = &rescue_list };
	return (struct cause_text){ "The controller has elected", "no leader",
		.step = "If this lasts, {dirs for the log dirs}, and read the controller's log.",
		.opens = &partition_list, .arg = cause->hurt[HURT_OFFLINE].worst[0].name };
}

static struct cause_text move_holds(const struct cause_writer *wr, const struct health_cause *cause)
{
	const char *step = "Speed up or cancel the moves. Or {set on the topic|run kafops configs} "
			   "to lower the min ISR.";

	for (size_t i = 0; i < wr->cl->n_topics; i++)
		if (kafka_pins_min_isr(wr->cl, wr->cl->topics[i]))
			step = "Speed up or cancel the moves.";
	return (struct cause_text){ "Moving partitions are", "under min ISR",
		" until their new replicas are in sync", .step = step, .opens = &move_list };
}

static struct cause_text few_replicas(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	return (struct cause_text){ "Partitions have", "fewer replicas",
		" than min.insync.replicas",
		.step = "Add replicas, or {set on the topic|run kafops configs} to lower "
			"min.insync.replicas.",
		.opens = &partition_list, .arg = cause->hurt[HURT_UNDER_MIN].worst[0].name };
}

static const char *moves_text(const struct cause_writer *wr, const struct health_cause *cause)
{
	return arena_printf(wr->ar, "move of %s %d%s", name_text(wr, cause->move->topic),
		cause->move->partition, more_text(wr, cause->n_moves - 1, "more partition"));
}

static const char *deletions_text(const struct cause_writer *wr, const struct health_cause *cause)
{
	return arena_printf(wr->ar, "deletion of %s%s", name_text(wr, cause->deletion->topic),
		more_text(wr, cause->n_deletions - 1, "more topic"));
}

static struct cause_text move_stuck(const struct cause_writer *wr, const struct health_cause *cause)
{
	return (struct cause_text){ arena_printf(wr->ar, "The %s is", moves_text(wr, cause)),
		"stuck", .detail = move_advice(wr->cl, cause->move, wr->ar).why,
		.step = "{Open|open the move in view 5} to see how to continue or cancel it.",
		.opens = &move_page, .arg = cause->move->key };
}

static struct cause_text deletion_waiting(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct deletion *dl = cause->deletion;
	bool has_action = dl->acts & (DELETION_ACT_PUT_MARKER | DELETION_ACT_MOVE_CONTROLLER);
	const char *step = *dl->act ? dl->act : dl->next;

	return (struct cause_text){ arena_printf(wr->ar, "The %s is", deletions_text(wr, cause)),
		"waiting", *dl->why ? arena_printf(wr->ar, ": %s", dl->why) : NULL,
		.step = has_action && wr->view->world->guide ? open_step : whole_step(wr, step),
		.opens = &deletion_list };
}

static struct cause_text internal_deleting(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	return (struct cause_text){ "An internal topic is", "being deleted",
		.detail =
			"Consumer offsets, transactions or the index of tiered data will be lost.",
		.step = "Warn the owners of the clients, and {deletions} to follow it.",
		.opens = &deletion_list };
}

static struct cause_text run_unfinished(
	const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct run_entry *entry = cause->run;
	struct cause_text text = {
		.subject = arena_printf(wr->ar, "Run %s is", run_entry_name(entry, wr->ar)),
		.state = run_entry_state(entry).text,
		.rest = arena_printf(wr->ar, ": %s", run_done_text(entry->run, wr->cl, wr->ar)),
		.detail = health_run_throttles(entry) ? "Its throttles are still set." : NULL,
		.step = "{Open to resume or cancel it|resume or cancel it in view 7 of kafops "
			"--operate}.",
		.opens = &progress_page,
		.arg = entry->id,
	};

	struct run_alarm alarm = run_alarm_of(entry, wr->ar);

	if (alarm.cause) {
		text.subject = arena_printf(wr->ar, "Run %s", run_entry_name(entry, wr->ar));
		text.state = alarm.brief;
		text.detail = alarm.detail;
	}
	if (alarm.cause && !run_entry_has_driver(entry) && health_run_throttles(entry))
		text.detail = arena_printf(wr->ar, "%s Its throttles are still set.", alarm.detail);
	if (run_entry_allows_takeover(entry))
		text.step = "{Open to take over the run|take over the run in view 7 of kafops "
			    "--operate}.";
	else if (run_entry_failure(entry))
		text.step = "Until you fix that, the run can't pause for a full disk.";
	else if (run_entry_stuck_text(entry))
		text.step = "Remove what holds its copies back, or cancel the run.";
	return text;
}

static struct cause_text (*const texts[CAUSE_KINDS])(
	const struct cause_writer *, const struct health_cause *) = {
	[CAUSE_NO_CONTROLLER] = no_controller,
	[CAUSE_PROBLEM] = critical_problem,
	[CAUSE_INTERNAL_DELETING] = internal_deleting,
	[CAUSE_BROKER_DOWN] = broker_down,
	[CAUSE_DIR_OFFLINE] = dir_offline,
	[CAUSE_BROKER_SILENT] = broker_silent,
	[CAUSE_NO_BROKERS] = no_brokers,
	[CAUSE_CONTROLLER_LOST] = controller_lost,
	[CAUSE_NO_LEADER] = no_leader,
	[CAUSE_MOVE_HOLDS] = move_holds,
	[CAUSE_FEW_REPLICAS] = few_replicas,
	[CAUSE_DIR_FULL] = dir_full,
	[CAUSE_LISTENER_MISSING] = listener_missing,
	[CAUSE_LAGGING] = lagging,
	[CAUSE_MOVE_STUCK] = move_stuck,
	[CAUSE_DELETION_WAITING] = deletion_waiting,
	[CAUSE_RUN_UNFINISHED] = run_unfinished,
};

struct cause_text cause_text_of(const struct cause_writer *wr, const struct health_cause *cause)
{
	return texts[cause->kind](wr, cause);
}

/* ---- effects ---- */

/* NULL: the cause blocks no group. */
static const char *groups_text(const struct cause_writer *wr, const struct health_cause *cause)
{
	const struct traffic *tr = wr->cl->traffic;
	size_t n_stopped =
		cause->hurt[HURT_OFFLINE].n_partitions + cause->hurt[HURT_UNDER_MIN].n_partitions;
	const char *first = NULL;
	size_t n = 0;

	for (size_t i = 0; n_stopped > 0 && i < tr->n_groups; i++)
		if (group_awaits_broker(wr->cl, tr->groups[i], cause->broker) && n++ == 0)
			first = tr->groups[i]->name;
	if (n == 0)
		return NULL;
	return arena_printf(wr->ar, "It blocks the group %s%s.",
		name_text(wr, STR_QUOTE(first, 80)), more_text(wr, n - 1, "more group"));
}

const char *cause_worst_hurt(const struct cause_writer *wr, const struct health_cause *cause)
{
	for (enum hurt_kind harm = 0; harm < HURT_KINDS; harm++)
		if (cause->hurt[harm].n_partitions > 0)
			return hurt_count(wr, &cause->hurt[harm], harm);
	return NULL;
}

size_t cause_effects_of(const struct cause_writer *wr, const struct health_cause *cause,
	const char *effects[CAUSE_EFFECTS_MAX])
{
	const char *groups = groups_text(wr, cause);
	size_t n = 0;

	/* Clients don't notice under-replication, so it is named only if nothing is worse. */
	for (enum hurt_kind harm = 0; harm < HURT_KINDS; harm++)
		if (cause->hurt[harm].n_topics > 0 && (harm != HURT_UNDER || n == 0))
			effects[n++] = hurt_text(wr, &cause->hurt[harm], harm);
	if (groups)
		effects[n++] = groups;
	if (cause->is_lost_controller)
		effects[n++] = arena_printf(wr->ar, "It is a controller too. %s", quorum_text(wr));
	if (cause->move && cause->kind != CAUSE_MOVE_STUCK)
		effects[n++] = arena_printf(wr->ar, "It blocks the %s.", moves_text(wr, cause));
	if (cause->deletion && cause->kind != CAUSE_DELETION_WAITING)
		effects[n++] = arena_printf(wr->ar, "It blocks the %s.", deletions_text(wr, cause));
	return n;
}
