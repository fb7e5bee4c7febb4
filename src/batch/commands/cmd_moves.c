/* SPDX-License-Identifier: Apache-2.0 */
/* kafops moves and kafops throttles: what is being copied, and what limits the copies. */
#include "batch/groups.h"
#include "batch/open_runs.h"
#include "batch/reported.h"
#include "batch/wait.h"
#include "batch/watch.h"
#include "core/moves/moves.h"
#include "core/run/alarm.h"
#include "core/run/part.h"
#include "core/throttles/held_replicas.h"
#include "view/moves/move_text.h"
#include "view/moves/run_text.h"

static const char *const move_fields[] = { "topic", "partition", "phase", "adding_replicas",
	"removing_replicas", "bytes_done", "bytes_total", "bytes_per_s", "seconds_left",
	"stalled_since", "why", "owner", "kind", "broker", "from_dir", "to_dir", "offset_lag",
	"seconds_left_min", "seconds_left_max", "waiting_for", "target_replicas", "percent", "move",
	NULL };
static const char *const move_columns[] = { "topic", "partition=PART", "move", "percent=DONE",
	"bytes_total=SIZE", "phase", "why", NULL };

static const char *const sampled_columns[] = { "topic", "partition=PART", "move", "percent=DONE",
	"bytes_total=SIZE", "bytes_per_s=BYTES/S", "phase", "why", NULL };

/* --watch prints JSON, whatever --output says. */
static json_t *item_of(struct batch_job *job, const struct move *mv)
{
	struct item it = { .of = mv, .extra = job->world.facts.runs };

	if (job->opt->watch)
		it.form = FORM_DATA;
	return batch_item(job, it);
}

/* Also notes whether --topic matches, because a topic without moves is no error. */
static void warn_unknown(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	const char *gap = moves_gap_text(cl, job->ar);

	if (gap)
		batch_warn(job, "%s", gap);
	job->is_undecided |= cluster_moves_failure(cl) != NULL;
	for (size_t i = 0; i < cl->n_topics; i++) {
		if (batch_wants_name(job, cl->topics[i]) &&
			cl->topics[i]->node.know == KNOW_UNREADABLE) {
			batch_warn_unreadable(job, cl->topics[i]);
			job->is_undecided = true;
		}
	}
	for (size_t i = 0; i < cl->n_brokers; i++)
		batch_warn_disks(job, cl->brokers[i]);
	if (!batch_brokers_were_asked(job))
		batch_note(job, "brokers were not queried, so sizes and log-dir moves are unknown");
	batch_warn_fact(
		job, &cl->zk.reassign_fact, "/admin/reassign_partitions", cl->zk.reassign_why);
	if (cl->zk.reassign_fact.know == KNOW_PRESENT && cl->zk.reassign.shape != ZK_REASSIGN_OK)
		batch_warn(job,
			"/admin/reassign_partitions has no valid plan and blocks new plans: %s",
			cl->zk.reassign.why);
}

static bool has_leftover_replicas(const struct cluster *cl)
{
	for (size_t b = 0; b < cl->n_brokers; b++) {
		const struct disks *ds = cl->brokers[b]->disks;

		for (size_t i = 0; ds && i < ds->n_replicas; i++)
			if (ds->replicas[i].is_orphan &&
				cluster_topic_find(cl, ds->replicas[i].topic))
				return true;
	}
	return false;
}

static void sample_moves(struct batch_job *job)
{
	mono_ms deadline = batch_deadline(job, job->opt->sample);

	batch_follow(job, NULL, 0, ASK_DISKS);
	while (batch_wait(job, deadline, -1))
		continue;
	batch_date_answer(job);
	job->table_fields = sampled_columns;
	if (!cluster_is_stale(job->cl))
		return;
	batch_warn(job, "the data may be old: %s", cluster_stale_reason(job->cl));
	job->is_undecided = true;
}

static bool lists_move_of(struct batch_job *job, const struct run_entry *entry)
{
	const struct move *mv;

	for (size_t i = 0; (mv = moves_at(job->world.moves, i)); i++)
		if (move_is_active(mv) && run_find(entry->run, mv->topic, mv->partition) &&
			batch_wants_text(job, mv->topic))
			return true;
	return false;
}

static json_t *idle_run_item(
	struct batch_job *job, const struct run_entry *entry, const struct run_part *part)
{
	const struct plan_entry *target = &part->target;
	const char *kind = part_keeps_replicas(part) && target->dirs ? "log-dir" : "reassignment";
	const char *why = open_run_text(job, entry);
	json_t *item = batch_nulls(move_fields);

	if (job->opt->output == OUTPUT_TABLE) /* a warning has the whole text */
		why = arena_printf(job->ar, "run %s", run_entry_name(entry, job->ar));
	json_put(item, "topic", json_text(target->topic));
	json_put(item, "partition", json_integer(target->partition));
	json_put(item, "phase", json_text("waiting-for-run"));
	json_put(item, "why", json_text(why));
	json_put(item, "owner", json_text(entry->id));
	json_put(item, "kind", json_text(kind));
	json_put(item, "target_replicas",
		value_to_json(value_ids(target->replicas, target->n_replicas)));
	return item;
}

/* A paused copy looks like a slow one. open_runs_report names the runs that have other troubles. */
static void warn_if_paused(struct batch_job *job, const struct run_entry *entry)
{
	if (entry->run->mode == RUN_PAUSED && run_entry_has_driver(entry) &&
		!run_needs_person(entry))
		batch_warn(job, "%s", open_run_text(job, entry));
}

/* A run without a move gets one item, so that an empty list means that all is done. */
static void list_runs(struct batch_job *job)
{
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (!run_entry_is_open(entry))
			continue;
		if (lists_move_of(job, entry)) {
			warn_if_paused(job, entry);
			continue;
		}
		const struct run_part *part = open_run_stand_in(job, entry);

		if (part && !job->opt->watch) /* no event would end the item */
			json_push(job->items, idle_run_item(job, entry, part));
	}
}

static void list_moves(struct batch_job *job)
{
	if (job->opt->sample > 0)
		sample_moves(job);
	struct throttles throttles = throttles_of(job->cl);
	const struct moves *all = job->world.moves;
	const struct move *mv;

	for (size_t i = 0; (mv = moves_at(all, i)); i++)
		if (batch_wants_text(job, mv->topic))
			json_push(job->items, item_of(job, mv));
	list_runs(job);
	open_runs_report(job);
	warn_unknown(job);
	const size_t *by_phase = moves_totals(all)->by_phase;
	bool has_copies = by_phase[MOVE_COPYING] + by_phase[MOVE_SUBMITTED] > 0;

	if (json_array_size(job->items) > 0 && has_copies && job->opt->sample == 0)
		batch_note(job, "for measured rates and stalled copies, add " MOVE_SAMPLE_OPTION);
	if (throttles.has_unknown_run)
		batch_note(job, TEXT_UNKNOWN_RUN);
	if (throttles.n_leftover > 0)
		batch_note(
			job, "leftover throttles can slow down replication: see kafops throttles");
	if (has_leftover_replicas(job->cl))
		batch_note(job, "leftover replicas use disk space: see the orphans in kafops dirs");
	throttles_fini(&throttles);
}

static json_t *event_of(struct batch_job *job, const struct move *mv)
{
	static const char *const names[] = { [MOVE_NEW_BYTES] = "progress",
		[MOVE_NEW_PHASE] = "phase-changed",
		[MOVE_NEW] = "move-started" };
	json_t *line = json_object();

	json_put(line, "at", batch_time(job->now));
	json_put(line, "event", json_text(move_has_ended(mv) ? "move-ended" : names[mv->news]));
	json_put(line, "topic", json_text(mv->topic));
	json_put(line, "partition", json_integer(mv->partition));
	json_put(line, "item", item_of(job, mv));
	return line;
}

static void watch_look(struct watch *wa, const struct changes *ch)
{
	struct batch_job *job = wa->job;
	const struct move *mv;

	if (!(job->world.changed & WORLD_MOVES))
		return;
	for (size_t i = 0; (mv = moves_at(job->world.moves, i)); i++)
		if (mv->news != MOVE_NO_NEWS && batch_wants_text(job, mv->topic) &&
			!watch_print(wa, event_of(job, mv)))
			return;
}

/* A sample can find a stalled copy, and the throttle list of any topic can be its cause. */
static bool reads_config(struct batch_job *job, const struct topic *tp)
{
	if (job->opt->sample > 0)
		return topic_count(&job->cl->totals, PT_MOVING) > 0;
	return batch_moving_topic(job, tp);
}

static const struct watch_ops watch_moves = { .look = watch_look, .asks = ASK_DISKS };

const struct batch_command cmd_moves = { .nothing = "no move is in progress",
	.entity = &move_list,
	.fields = move_fields,
	.table_fields = move_columns,
	.asks = ASK_METADATA | ASK_REASSIGNING | ASK_DISKS,
	.asks_alone = ASK_ELIGIBLE,
	.parts = WORLD_MOVES | WORLD_RUNS,
	.reads_config = reads_config,
	.only_looks = true,
	.run = list_moves,
	.watch = &watch_moves };

static const char *const throttle_fields[] = { "scope", "name", "setting", "value", "serves",
	"leftover", "holds_back", "no_effect", NULL };
static const char *const throttle_columns[] = { "scope", "name", "setting", "value", "serves",
	"leftover", NULL };

static void note_rates_without_lists(struct batch_job *job, const struct throttles *all)
{
	enum { BROKERS_NAMED = 8 };
	struct ids brokers = { 0 };

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].lacks_list)
			ids_add(&brokers, all->v[i].broker);
	if (brokers.n > 0)
		batch_note(job,
			"The replication rates of broker%s %s have no effect. Kafka throttles only "
			"the replicas that a topic lists in "
			"follower.replication.throttled.replicas or "
			"leader.replication.throttled.replicas.",
			brokers.n > 1 ? "s" : "", ids_listed(&brokers, BROKERS_NAMED, job->ar));
	ids_fini(&brokers);
}

static void list_throttles(struct batch_job *job)
{
	struct throttles all = throttles_of(job->cl);
	struct held_replicas held = held_replicas_of(job->cl);

	for (size_t i = 0; i < all.n; i++)
		batch_add(job, (struct item){ .of = &all.v[i], .extra = &held });
	batch_warn_throttles(job, &all);
	note_rates_without_lists(job, &all);
	if (all.has_unknown_run)
		batch_note(job, TEXT_UNKNOWN_RUN);
	for (size_t i = 0; behaviour_of(job->cl)->is_polled && i < job->cl->n_brokers; i++)
		if (!job->cl->brokers[i]->up)
			batch_warn(job, "the rates of broker %d are unknown, because it is down",
				job->cl->brokers[i]->id);
	mem_free(&held.v);
	throttles_fini(&all);
}

const struct batch_command cmd_throttles = { .list = BATCH_NO_LIST,
	.nothing = "no throttle is set",
	.entity = &throttle_list,
	.fields = throttle_fields,
	.table_fields = throttle_columns,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.parts = WORLD_RUNS | WORLD_THROTTLES,
	.reads_config = batch_any_topic,
	.run = list_throttles };
