/* SPDX-License-Identifier: Apache-2.0 */
/* kafops add-partitions: one item per new partition of a topic. */
#include "app/exit.h"
#include "batch/groups.h"
#include "change.h"

enum { CONFIRM_MS = 10000 };

static bool check_usage(const struct batch_job *job, struct err *err)
{
	if (job->opt->topic_pattern && !job->opt->parameter)
		return err_set(err, ERR_USAGE, "how many partitions? Write --total N");
	return batch_change_check_usage(job, err);
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const struct findings *fs = &bc->op->change->findings;

	if (it->target.n > 0)
		json_put(out, "replicas", value_to_json(value_ids(it->target.v, it->target.n)));
	if (it->state == ITEM_PENDING && fs->n_errors > 0) {
		json_put(out, "action", json_text("refused"));
		json_put(out, "error", json_text(fs->v[0].kind));
	}
	return true;
}

static size_t count_leaderless(const struct batch_change *bc)
{
	size_t n = 0;

	for (const struct command_item *it = bc->cm->items;
		it && it < bc->cm->items + bc->cm->n_items; it++) {
		const struct partition *pt =
			cluster_partition_find(bc->job->cl, it->topic, it->partition);

		n += it->state == ITEM_DONE && (!pt || pt->leader == BROKER_NONE);
	}
	return n;
}

static void confirm(struct batch_change *bc)
{
	mono_ms deadline = batch_deadline(bc->job, CONFIRM_MS);

	/* The first Metadata after the answer may come before the leaders. */
	if (count_leaderless(bc) > 0)
		batch_follow(bc->job, NULL, 0, ASK_METADATA);
	while (count_leaderless(bc) > 0 && batch_wait(bc->job, deadline, CHANGE_TURN_MS))
		continue;
	if (count_leaderless(bc) == 0)
		return;
	batch_warn(bc->job,
		"The controller accepted the request, but kafops sees no leader for %s yet. See "
		"kafops describe.",
		str_counted(bc->job->ar, count_leaderless(bc), "partition"));
	bc->has_failed = true;
}

/* Unknown groups are only a warning of the check. False: a signal came. */
static bool read_groups(struct batch_job *job)
{
	if (!batch_read_needs(job))
		job->has_failed = false;
	return job->loop.signal == 0;
}

static int act(struct batch_job *job)
{
	struct command_facts fa = operate_facts(&job->world.op);
	struct command_subject subject = { cluster_topic_find(job->cl, job->opt->topic_pattern),
		.parameter = job->opt->parameter };
	struct batch_change bc = { job, &job->world.op, .cm = NULL };

	batch_match_topics(job);
	if (!subject.topic) {
		if (job->has_match)
			batch_fail(job,
				"add-partitions takes the exact name of one topic, not a pattern");
		return EXIT_FAILED;
	}
	bc.cm = command_new(&command_add_partitions);
	command_add_partitions.select(bc.cm, &fa, &subject);
	if (bc.cm->n_items > 0 && !read_groups(job)) {
		command_free(&bc.cm);
		batch_warn(job, "Interrupted. Nothing was sent.");
		return exit_status_of_signal(job->loop.signal);
	}
	batch_change_run(&bc);
	if (!job->opt->execute && change_is_open(bc.op->change) &&
		bc.op->change->findings.n_errors == 0) {
		batch_note(job, "%s", bc.op->change->findings.words.warning);
		batch_note(job, "Nothing was sent. To make this change, add: --operate --execute");
	}
	confirm(&bc);
	return batch_change_end(&bc);
}

static const struct batch_change_form form = { &command_add_partitions, "would-add", "added",
	"not-needed", .no_topic = "which topic? Write --topic NAME", .needs_no_count = true,
	.fill = fill };

const struct batch_command cmd_add_partitions = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ "topic", "partition", "replicas", "action", "error",
		"journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "replicas", "action",
		"error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.needs = NEED_LAG,
	.spare_asks = ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.act = act,
};
