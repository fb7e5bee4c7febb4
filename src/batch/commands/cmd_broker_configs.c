/* SPDX-License-Identifier: Apache-2.0 */
/* kafops configs --broker: lists the settings of brokers, and first what differs between them. */
#include <string.h>

#include "app/reach.h"
#include "batch/job.h"
#include "core/cluster/tool_command.h"
#include "core/configs/configs.h"
#include "core/settings/secrets.h"
#include "view/brokers/comparison_text.h"

enum { CELL_COLUMNS = 34 };

/* ---- a change is left to Kafka's tool ---- */

static bool is_secret(const struct config_edit *edit)
{
	return setting_is_secret(edit->key, edit->value);
}

static void put_edit(struct strbuf *list, const struct config_edit *edit)
{
	if (list->len > 0)
		strbuf_putc(list, ',');
	strbuf_put(list, edit->key);
	if (!edit->value)
		return;
	if (is_secret(edit))
		strbuf_put(list, "=SECRET");
	else if (!edit->value[0] || strpbrk(edit->value, ",="))
		strbuf_printf(list, "=[%s]", edit->value);
	else
		strbuf_printf(list, "=%s", edit->value);
}

static void put_option(struct strbuf *out, const char *name, const char *value)
{
	if (!value || !value[0])
		return;
	strbuf_printf(out, " %s ", name);
	strbuf_put_shell(out, value);
}

static void say_command(const struct batch_job *job, const char *entity, struct config_edits edits)
{
	const char *server = reach_bootstrap_text(job->reach);
	SCOPED_STRBUF(added);
	SCOPED_STRBUF(deleted);
	SCOPED_STRBUF(line);

	for (size_t i = 0; i < edits.n; i++)
		put_edit(edits.v[i].value ? &added : &deleted, &edits.v[i]);
	strbuf_put(&line, "  kafka-configs");
	put_option(&line, "--bootstrap-server", server[0] ? server : TOOL_ADDRESS_UNKNOWN);
	put_option(&line, "--command-config", job->opt->command_config);
	strbuf_printf(&line, " --alter --entity-type brokers %s", entity);
	put_option(&line, "--add-config", added.s);
	put_option(&line, "--delete-config", deleted.s);
	batch_say(line.s);
}

static void say_commands(const struct batch_job *job, struct config_edits edits)
{
	struct ids named;

	comparison_parse_brokers(job->opt->brokers, &named);
	for (size_t i = 0; i < named.n; i++)
		say_command(job, arena_printf(job->ar, "--entity-name %d", named.v[i]), edits);
	if (named.n == 0) {
		say_command(job, "--entity-default", edits);
		batch_say("This changes the cluster's default. A broker's own override stays.");
	}
	ids_fini(&named);
	for (size_t i = 0; i < edits.n; i++)
		if (is_secret(&edits.v[i]))
			batch_say(arena_printf(
				job->ar, "Replace SECRET with the value of %s.", edits.v[i].key));
}

/* The change reaches each topic without an override. kafops hasn't read the cluster. */
static const char *warning_for(const struct config_edit *edit)
{
	const char *key = edit->key;

	if (str_same(key, "min.insync.replicas"))
		return "If a partition is offline, don't run this command. Any change can make "
		       "Kafka forget the eligible replicas of all topics, so the partition would "
		       "stay offline. A higher value stops producers with acks=all where too few "
		       "replicas are in sync. See kafops status first.";
	if (str_same(key, "unclean.leader.election.enable") &&
		!config_has_word(edit->value, "false"))
		return "Kafka may elect a replica that is out of sync, which loses records. For an "
		       "offline partition, use kafops rescue.";
	if (str_same(key, "message.max.bytes"))
		return "With a lower value, brokers will refuse larger batches.";
	if (str_starts(key, "log.retention.") || str_same(key, "log.cleanup.policy"))
		return "Kafka can delete records of all topics without an override, also unread "
		       "ones. To count them, preview the same change with kafops configs --topic "
		       "'.*'.";
	return NULL;
}

static bool refuse_change(struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	struct config_edits edits;

	if (!config_edits_parse(opt->added_configs, opt->deleted_configs, job->ar, &edits, err))
		return false;
	if (edits.n == 0)
		return true;
	for (size_t i = 0; i < edits.n; i++) {
		const char *warning = warning_for(&edits.v[i]);

		if (warning)
			batch_say(
				arena_printf(job->ar, "warning: %s: %s", edits.v[i].key, warning));
	}
	batch_say("--broker only reads settings. To make this change, run:");
	say_commands(job, edits);
	return err_set(err, ERR_USAGE,
		"If a setting isn't dynamic, edit server.properties and restart the broker.");
}

/* ---- the list ---- */

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	bool has_edits = opt->added_configs || opt->deleted_configs;
	bool expects_change = opt->execute || opt->expect_count || opt->value[OPT_UNDO];
	struct ids named;

	if (!comparison_parse_brokers(opt->brokers, &named))
		return err_set(err, ERR_USAGE, "--broker needs ids such as 3,4 or the word all");
	ids_fini(&named);
	if (job->pattern)
		return err_set(err, ERR_USAGE, "use either --broker or --topic");
	if (expects_change && !has_edits)
		return err_set(err, ERR_USAGE,
			"--broker only reads settings, so it doesn't work with --execute, "
			"--expect-count or --undo");
	return true;
}

/* In a table, the brokers with the same value share a line. */
static void add_items(struct batch_job *job, const struct comparison_row *row)
{
	const struct ids *brokers = &row->variant->selected;

	if (job->opt->output == OUTPUT_TABLE) {
		batch_add(job, (struct item){ .of = row });
		return;
	}
	for (size_t i = 0; i < brokers->n; i++) {
		const struct broker *br = cluster_broker_find(job->cl, brokers->v[i]);

		batch_add(job, (struct item){ .of = row, .br = br });
	}
}

static void warn_gaps(struct batch_job *job, const struct broker_comparison *cmp)
{
	const char *unknown_ids = comparison_unknown_ids_text(cmp, job->ar);

	if (unknown_ids)
		batch_fail(job, arena_printf(job->ar, "%s See kafops brokers.", unknown_ids));
	for (size_t i = 0; i < cmp->n_gaps; i++)
		batch_warn(job, "%s", comparison_gap_text(&cmp->gaps[i], job->ar));
	job->is_undecided |= unknown_ids || cmp->n_gaps > 0;
}

static const char *heading_of(const struct broker_comparison *cmp, struct arena *ar)
{
	const char *hidden = comparison_hidden_text(cmp, ar);

	if (hidden)
		return arena_printf(ar, "%s. %s\n\n", comparison_headline(cmp, ar), hidden);
	return arena_printf(ar, "%s.\n\n", comparison_headline(cmp, ar));
}

static void run(struct batch_job *job)
{
	struct broker_comparison cmp;
	struct ids named;

	comparison_parse_brokers(job->opt->brokers, &named);
	comparison_init(&cmp, job->cl, &named);
	for (size_t i = 0; i < cmp.n_rows; i++) {
		const struct compared_setting *setting = cmp.rows[i].setting;
		bool is_notable = setting->is_set || setting->difference == DIFFERENCE_FOUND;

		if (is_notable || job->opt->all)
			add_items(job, &cmp.rows[i]);
	}
	warn_gaps(job, &cmp);
	job->stream.cell_columns = CELL_COLUMNS;
	if (cmp.n_rows > 0)
		job->stream.heading = heading_of(&cmp, job->ar);
	comparison_fini(&cmp);
	ids_fini(&named);
}

const struct batch_command cmd_broker_configs = {
	.list = BATCH_BROKERS,
	.nothing = "all settings are defaults. To see them, add --all",
	.entity = &broker_config_list,
	.fields = (const char *const[]){ "broker", "name", "value", "source", "differs", NULL },
	.table_fields = (const char *const[]){ "broker=BROKERS", "name", "value", "source",
		"differs", NULL },
	.asks = ASK_BROKER_CONFIGS,
	.asks_alone = ASK_FENCED,
	.needs_brokers = true,
	.no_states = true,
	.check_usage = check_usage,
	.prepare = refuse_change,
	.run = run,
};
