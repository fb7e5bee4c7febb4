/* SPDX-License-Identifier: Apache-2.0 */
/* kafops configs: lists the settings of topics, changes them with a forecast, or undoes that. */
#include "app/exit.h"
#include "batch/change.h"
#include "batch/groups.h"
#include "core/change/alter_configs.h"
#include "core/removal/removal.h"

/* Reading one config shows whether ZooKeeper works. A round doesn't check that. */
static bool is_first_match(struct batch_job *job, const struct topic *tp)
{
	return job->pattern && !job->has_match && batch_wants_name(job, tp);
}

/* ---- the list ---- */

static bool check_list_usage(const struct batch_job *job, struct err *err)
{
	if (job->opt->execute || job->opt->expect_count)
		return err_set(err, ERR_USAGE,
			"which change? Write --add-config, --delete-config or --undo");
	return job->pattern ||
		err_set(err, ERR_USAGE,
			"which topics? Write --topic PATTERN, or --topic '.*' for all. For "
			"brokers, write --broker all");
}

static void list_topic(struct batch_job *job, const struct topic *tp)
{
	const struct described_topic *dt = described_find(job->cl, tp->name);

	if (!dt) {
		batch_warn(job, "can't read the config of %s: %s", tp->name,
			why_undescribed(job->cl, tp->name));
		job->is_undecided = true;
	}
	for (size_t i = 0; dt && i < dt->n; i++)
		if (job->opt->all || dt->v[i].source == CONFIG_OF_TOPIC)
			batch_add(job, (struct item){ .tp = tp, .of = &dt->v[i] });
}

static int list(struct batch_job *job)
{
	struct strset topics = { 0 };

	batch_wanted_topics(job, &topics);
	bool is_read = batch_read_needs(job);

	for (size_t i = 0; is_read && i < topics.n; i++)
		if (cluster_topic_find(job->cl, topics.v[i]))
			list_topic(job, cluster_topic_find(job->cl, topics.v[i]));
	strset_fini(&topics);
	return job->loop.signal ? exit_status_of_signal(job->loop.signal) : EXIT_DONE;
}

const struct batch_command cmd_configs = {
	.list = BATCH_TOPICS,
	.nothing = "these topics have no overrides. To see the defaults, add --all",
	.entity = &config_list,
	.fields = (const char *const[]){ "topic", "name", "value", "source", "without_override",
		NULL },
	.table_fields = (const char *const[]){ "topic", "name", "value", "source",
		"without_override=WITHOUT OVERRIDE", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS,
	.needs = NEED_TOPIC_SETTINGS,
	.spare_asks = ASK_SETTINGS,
	.needs_brokers = true,
	.check_usage = check_list_usage,
	.reads_config = is_first_match,
	.act = list,
	.takes_exact_names = true,
};

/* ---- a change ---- */

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	struct arena *ar = arena_new(0);
	struct config_edits edits;
	bool is_valid =
		config_edits_parse(opt->added_configs, opt->deleted_configs, ar, &edits, err);

	arena_free(&ar);
	if (!is_valid)
		return false;
	if (opt->all)
		return err_set(err, ERR_USAGE,
			"--all only lists settings, so it doesn't work with a change");
	if (opt->value[OPT_UNDO] && edits.n > 0)
		return err_set(err, ERR_USAGE,
			"--undo reads the values from the journal. Remove --add-config and "
			"--delete-config");
	if (opt->execute && !opt->expect_count && !opt->value[OPT_UNDO])
		return err_set(err, ERR_USAGE,
			"--execute needs --expect-count N, the number of topics that change. "
			"To see the number, run configs without --execute");
	return batch_change_check_usage(job, err);
}

static void draft(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct options *opt = job->opt;
	struct config_edits edits;

	if (opt->value[OPT_UNDO]) {
		batch_change_draft(bc);
		return;
	}
	bc->cm = command_new(&command_alter_configs);
	bc->cm->pattern = opt->topic_pattern;
	if (!config_edits_parse(
		    opt->added_configs, opt->deleted_configs, bc->cm->text, &edits, NULL))
		edits.n = 0;
	for (size_t i = 0; i < job->cl->n_topics; i++) {
		struct command_subject subject = { job->cl->topics[i],
			.by_hand = str_same(opt->topic_pattern, job->cl->topics[i]->name) };

		if (batch_wants_name(job, subject.topic))
			command_add_edits(bc->cm, job->cl, &subject, edits);
	}
	batch_warn_unmatched(job);
}

static json_t *readers_of(const struct removal *removal)
{
	json_t *list = json_array();

	for (size_t i = 0; i < removal->n_readers; i++) {
		const struct reader_loss *loss = &removal->readers[i];
		json_t *one = json_object();

		json_put(one, "group", json_text(loss->group));
		json_put(one, "lost_at_most", batch_count(!removal->failure, loss->lost));
		json_put(one, "missed_at_most", batch_count(!removal->failure, loss->missed));
		json_push(list, one);
	}
	return list;
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	static const struct removal none;
	const struct removal *removal =
		it->removal && edit_may_remove(it->setting) ? it->removal : &none;
	bool is_known = it->state != ITEM_EXCLUDED && !removal->failure;
	json_t *groups = json_array();

	for (size_t i = 0; i < removal->n_readers; i++)
		json_push(groups, json_text(removal->readers[i].group));
	json_put(out, "name", json_text(it->setting));
	json_put(out, "records_removed", batch_count(is_known, removal->records));
	json_put(
		out, "bytes_removed", batch_count(is_known && removal->bytes >= 0, removal->bytes));
	json_put(out, "unread_by", groups);
	json_put(out, "findings", batch_change_findings(bc, it));
	json_put(out, "readers", readers_of(removal));
	return true;
}

static void explain(struct batch_change *bc)
{
	struct batch_job *job = bc->job;
	const struct findings *fs = &bc->op->change->findings;
	bool has_forecast = bc->cm->n_items > 0 && bc->cm->destroys;

	/* The warnings of many topics must not crowd out the forecast. */
	if (has_forecast && job->n_warned >= BATCH_WARNINGS_MAX)
		batch_note(job, "%s %s", fs->words.how, fs->words.warning);
	else if (has_forecast)
		batch_warn(job, "%s %s", fs->words.how, fs->words.warning);
}

static const struct batch_change_form form = { &command_alter_configs, "would-set", "set",
	"not-needed", .before = "value", .after = "target",
	.no_topic = "which topics? Write --topic PATTERN", .count = command_count_topics,
	.draft = draft, .explain = explain, .fill = fill };

const struct batch_command cmd_alter_configs = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ "topic", "name", "value", "target", "action",
		"records_removed", "bytes_removed", "unread_by", "findings", "error", "journal_id",
		"readers", NULL },
	.table_fields = (const char *const[]){ "topic", "name", "value", "target",
		"records_removed=REMOVES UP TO", "bytes_removed=BYTES", "action", "error", NULL },
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.spare_asks = ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_GATE,
	.change = &form,
	.check_usage = check_usage,
	.reads_config = is_first_match,
	.act = batch_change,
	.takes_exact_names = true,
};
