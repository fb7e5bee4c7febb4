/* SPDX-License-Identifier: Apache-2.0 */
/* kafops delete --group: deletes one consumer group without members. */
#include "batch/change.h"

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;

	if (opt->topic_pattern || opt->exclude_topic || opt->exclude_internal)
		return err_set(err, ERR_USAGE,
			"--group deletes a whole group, so remove the options for topics. "
			"To remove the group's offsets of one topic, use kafops reset-offsets "
			"--delete-offsets");
	if (opt->wait || opt->value[OPT_FOR])
		return err_set(
			err, ERR_USAGE, "Kafka deletes a group at once. Remove --wait and --for");
	return true;
}

static void draft(struct batch_change *bc)
{
	struct command_facts fa = operate_facts(bc->op);
	struct command_subject subject = { .name = bc->job->opt->group };

	bc->cm = command_new(&command_delete_groups);
	bc->cm->ops->select(bc->cm, &fa, &subject);
	bc->deed = "delete this group";
}

static void explain(struct batch_change *bc)
{
	if (batch_change_would_send(bc))
		batch_note(bc->job, "%s", bc->op->change->findings.words.how);
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	json_t *findings = batch_change_findings(bc, it);

	if (it->reason)
		json_push(findings, batch_finding("error", it->reason, it->text));
	json_put(out, "group", json_text(it->name));
	json_put(out, "offsets", batch_count(!it->reason, (int64_t)it->n_offsets));
	json_put(out, "findings", findings);
	return true;
}

static const struct batch_change_form form = {
	.ops = &command_delete_groups,
	.would = "would-delete",
	.done = "deleted",
	.not_needed = "not-needed",
	.undo_command = "reset-offsets",
	.needs_no_count = true,
	.draft = draft,
	.explain = explain,
	.fill = fill,
};

const struct batch_command cmd_delete_group = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ "group", "offsets", "action", "findings", "error",
		"journal_id", NULL },
	.table_fields = (const char *const[]){ "group", "offsets", "action", "error", NULL },
	.asks = ASK_METADATA,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.act = batch_change,
};
