/* SPDX-License-Identifier: Apache-2.0 */
/* kafops add-partitions: one item per new partition of a topic. */
#include "batch/change.h"

static bool check_usage(const struct batch_job *job, struct err *err)
{
	if (job->opt->topic_pattern && !job->opt->parameter)
		return err_set(err, ERR_USAGE, "how many partitions? Write --total N");
	return batch_change_check_usage(job, err);
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	if (it->target.n > 0)
		json_put(out, "replicas", value_to_json(value_ids(it->target.v, it->target.n)));
	return true;
}

static void draft(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	struct command_facts fa = operate_facts(bc->op);
	struct command_subject subject = { cluster_topic_find(job->cl, job->opt->topic_pattern),
		.parameter = job->opt->parameter };

	batch_match_topics(job);
	if (subject.topic) {
		bc->cm = command_new(&command_add_partitions);
		command_add_partitions.select(bc->cm, &fa, &subject);
	} else if (job->has_match) {
		batch_fail(job, "add-partitions takes the exact name of one topic, not a pattern");
	}
}

static void explain(struct batch_change *bc)
{
	if (batch_change_would_send(bc))
		batch_note(bc->job, "%s", bc->op->change->findings.words.warning);
}

static const struct batch_change_form form = { &command_add_partitions, "would-add", "added",
	"not-needed", .no_topic = "which topic? Write --topic NAME", .needs_no_count = true,
	.fails_as_whole = true, .draft = draft, .explain = explain, .fill = fill };

const struct batch_command cmd_add_partitions = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ "topic", "partition", "replicas", "action", "error",
		"journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "replicas", "action",
		"error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.spare_asks = ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.act = batch_change,
	.takes_exact_names = true,
};
