/* SPDX-License-Identifier: Apache-2.0 */
/* As with Kafka's tool, a repeated plan with --additional changes the throttle of its moves. */
#include "base/array.h"
#include "batch/change.h"
#include "core/change/move_commands.h"
#include "core/run/part.h"
#include "reassign.h"

struct move_names {
	struct replica_name *v;
	size_t n, cap;
};

static void add_move(struct move_names *moves, const struct plan_entry *entry, int32_t broker)
{
	*array_push(moves->v, moves->n, moves->cap) = (struct replica_name){
		.topic = entry->topic, .partition = entry->partition, .broker = broker
	};
}

/* False: the entry needs a move that hasn't begun. */
static bool add_moves_of(
	struct move_names *moves, const struct plan_entry *entry, const struct cluster *cl)
{
	const struct partition *pt = part_lookup(cl, entry);

	if (!pt || !part_heads_for(pt, entry))
		return false;
	if (partition_is_moving(pt))
		add_move(moves, entry, BROKER_NONE);
	for (size_t i = 0; i < entry->n_replicas; i++) {
		struct replica_logs logs = part_logs(cl, entry, entry->replicas[i]);
		const char *wanted = plan_dir(entry, i);

		if (!wanted)
			continue;
		if (str_same(logs.future_dir, wanted))
			add_move(moves, entry, entry->replicas[i]);
		else if (logs.dir && !str_same(logs.dir, wanted))
			return false;
	}
	return true;
}

/* The caller frees the list. It is empty if the plan would start a move. */
static struct move_names moves_of_plan(const struct reassign *re)
{
	struct move_names moves = { 0 };

	for (size_t i = 0; i < re->plan->n; i++) {
		if (!add_moves_of(&moves, &re->plan->v[i], re->job->cl)) {
			moves.n = 0;
			break;
		}
	}
	return moves;
}

bool reassign_may_only_throttle(const struct options *opt)
{
	return opt->additional && (opt->value[OPT_THROTTLE] || opt->value[OPT_DIR_THROTTLE]);
}

bool reassign_repeats_others(const struct reassign *re)
{
	struct move_names moves = moves_of_plan(re);

	mem_free(&moves.v);
	return moves.n > 0 && !plan_owner(runner_list(re->runner), re->plan);
}

static void draft(struct batch_change *bc)
{
	bc->cm = bc->job->reassign->throttles;
	bc->deed = "change only the throttle of these moves";
	bc->job->reassign->throttles = NULL;
}

/* The items of the answer are the plan's partitions, so each setting is a note. */
static bool note_setting(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	if (it->state == ITEM_PENDING || it->state == ITEM_DONE)
		batch_note(bc->job, "%s: %s", it->name, it->detail);
	else if (it->state != ITEM_NOT_NEEDED)
		batch_warn(bc->job, "%s: %s", it->name, it->text ? it->text : "not changed");
	return false;
}

static void conclude(struct batch_change *bc)
{
	if (command_totals(bc->cm).n[ITEM_DONE] > 0)
		batch_note(bc->job,
			"The moves continue under the new throttle, which stays after their end. "
			"To review it: %s",
			reassign_other_command(bc->job->reassign, "throttles"));
}

const struct batch_change_form reassign_throttle_form = {
	.ops = &command_set_throttles,
	.draft = draft,
	.conclude = conclude,
	.fill = note_setting,
};

int reassign_throttle(struct reassign *re)
{
	const struct options *opt = re->opt;
	struct move_rates rates = {
		.between_brokers = opt->value[OPT_THROTTLE] ? opt->plan.throttle : -1,
		.between_dirs = opt->value[OPT_DIR_THROTTLE] ? opt->plan.dir_throttle : -1,
	};
	struct err err = { 0 };

	/* The count of the first call is still right, although some moves have ended since. */
	if (opt->expect_partitions > (int64_t)re->plan->n)
		return reassign_refuse(re, "--expect-partitions is %lld, but the plan has %s.",
			(long long)opt->expect_partitions,
			str_counted(re->ar, re->plan->n, "partition"));
	struct move_names moves = moves_of_plan(re);

	for (size_t i = 0, at = 0; i < re->plan->n; i++) {
		const struct plan_entry *entry = &re->plan->v[i];
		size_t first = at;

		while (at < moves.n && moves.v[at].topic == entry->topic &&
			moves.v[at].partition == entry->partition)
			at++;
		reassign_add(re, entry, at > first ? PART_COPYING : PART_DONE);
	}
	re->throttles = command_throttle_moves(re->job->cl, moves.v, moves.n, rates, &err);
	mem_free(&moves.v);
	if (!re->throttles && err.code != ERR_NOT_FOUND)
		return reassign_refuse(re, "%s", err.text);
	if (!re->throttles) {
		batch_note(re->job, "%s", err.text);
		return EXIT_DONE;
	}
	re->runner = NULL; /* the change closes the world */
	return batch_change(re->job);
}
