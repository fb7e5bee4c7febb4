/* SPDX-License-Identifier: Apache-2.0 */
/* The batch commands that only run a change: elect, throttles --clear-leftover, unregister. */
#include "app/exit.h"
#include "base/minmax.h"
#include "batch/change.h"
#include "core/throttles/throttle.h"

enum { ELECTION_NOT_NEEDED = 84 };

static json_t *broker_of(const char *text)
{
	int64_t id;

	return text != NULL && str_to_i64(text, -1, INT32_MAX, &id) ? json_integer(id)
								    : json_null();
}

/* A table omits the partitions that have their preferred leader. */
static bool fill_election(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	json_put(out, "leader", broker_of(it->before));
	json_put(out, "preferred", broker_of(it->after));
	if (it->kafka_error == ELECTION_NOT_NEEDED)
		json_put(out, "action", json_text("not-needed"));
	return it->state != ITEM_NOT_NEEDED || bc->job->opt->output != OUTPUT_TABLE;
}

static bool check_election_usage(const struct batch_job *job, struct err *err)
{
	struct ids partitions = { 0 };
	bool is_valid = batch_read_partitions(job->opt->partitions, &partitions, err);

	ids_fini(&partitions);
	return is_valid && batch_change_check_usage(job, err);
}

/* The first of these partitions that no topic of the command has, or PARTITION_NONE. */
static int32_t find_missing(const struct command *cm, const struct ids *partitions)
{
	int32_t highest = PARTITION_NONE;

	for (size_t i = 0; i < cm->n_items; i++)
		highest = MAX(highest, cm->items[i].partition);
	for (size_t i = 0; i < cm->n_left_out; i++)
		highest = MAX(highest, cm->left_out[i].partition);
	for (size_t i = 0; i < partitions->n; i++)
		if (partitions->v[i] > highest)
			return partitions->v[i];
	return PARTITION_NONE;
}

static void draft_election(struct batch_change *bc)
{
	struct ids partitions = { 0 };

	batch_change_draft(bc);
	if (!batch_read_partitions(bc->job->opt->partitions, &partitions, NULL) ||
		partitions.n == 0)
		return;
	int32_t missing = find_missing(bc->cm, &partitions);

	command_keep_partitions(bc->cm, &partitions);
	ids_fini(&partitions);
	if (bc->job->has_match && missing != PARTITION_NONE) {
		batch_fail(bc->job,
			arena_printf(bc->job->ar, "these topics have no partition %d", missing));
		command_free(&bc->cm);
	}
}

static const struct batch_change_form election = { &command_elect_leaders, "would-elect", "elected",
	"not-needed", .no_topic = "which topics? Write --topic PATTERN, or --topic '.*' for all",
	.draft = draft_election, .fill = fill_election };

const struct batch_command cmd_elect = {
	.list = BATCH_TOPICS,
	.nothing = "all these partitions have their preferred leader",
	.fields = (const char *const[]){ "topic", "partition", "leader", "preferred", "action",
		"error", "journal_id", NULL },
	.table_fields = (const char *const[]){ "topic", "partition=PART", "leader", "preferred",
		"action", "error", NULL },
	/* The settings show that each broker answers. */
	.asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.needs_brokers = true,
	.parts = WORLD_DELETIONS | WORLD_GATE,
	.change = &election,
	.check_usage = check_election_usage,
	.act = batch_change,
	.takes_exact_names = true,
};

static bool fill_throttle(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	char broker[16];

	str_printf(broker, sizeof(broker), "%d", it->broker);
	json_put(out, "scope", json_text(it->broker != BROKER_NONE ? "broker" : "topic"));
	json_put(out, "name", json_text(it->broker != BROKER_NONE ? broker : it->topic));
	return true;
}

/* Only a table gets the texts of its items as warnings, but a script needs the time too. */
static void explain_wait(struct batch_change *bc)
{
	for (size_t i = 0; bc->job->opt->output != OUTPUT_TABLE && i < bc->cm->n_left_out; i++) {
		if (str_same(bc->cm->left_out[i].reason, "may-be-needed")) {
			batch_warn(bc->job, "%s", bc->cm->left_out[i].text);
			return;
		}
	}
}

static const struct batch_change_form removal = { &command_clear_throttles, "would-remove",
	"removed", "not-needed", .before = "value", .explain = explain_wait,
	.fill = fill_throttle };

static int clear_leftover(struct batch_job *job)
{
	struct throttles all = throttles_of(job->cl);

	job->is_undecided = all.n_unread > 0;
	if (job->is_undecided)
		batch_warn(job,
			"Some configs can't be read, so more throttles may be leftover. See kafops "
			"throttles.");
	if (all.has_unknown_run)
		batch_warn(job, TEXT_UNKNOWN_RUN);
	throttles_fini(&all);
	batch_warn_ignored_runs(job);
	int status = batch_change(job);
	bool may_have_left_some = job->is_undecided || job->lacks_configs;

	return status == EXIT_DONE && may_have_left_some ? EXIT_SOME_FAILED : status;
}

const struct batch_command cmd_clear_leftover = {
	.list = BATCH_TOPICS,
	.nothing = "no throttle is leftover",
	.fields = (const char *const[]){ "scope", "name", "setting", "value", "action", "error",
		"journal_id", NULL },
	.table_fields = (const char *const[]){ "scope", "name", "setting", "value", "action",
		"error", NULL },
	.asks = ASK_METADATA | ASK_REASSIGNING | ASK_SETTINGS, /* as for cmd_elect */
	.asks_alone = ASK_DISKS, /* only log dirs show the topics that are not listed */
	.parts = WORLD_DELETIONS | WORLD_RUNS | WORLD_THROTTLES,
	.reads_config = batch_any_topic,
	.change = &removal,
	.act = clear_leftover,
};

static bool fill_broker(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	enum know registered = cluster_broker_registered(bc->job->cl, it->retired->id);

	json_put(out, "broker", json_integer(it->retired->id));
	json_put(out, "registered",
		batch_bool(registered != KNOW_UNKNOWN, registered == KNOW_PRESENT));
	return true;
}

static void note_unregistered(struct batch_change *bc)
{
	const struct command_item *it = bc->cm->items;

	if (it->state != ITEM_DONE || bc->op->unconfirmed)
		return;
	if (cluster_broker_registered(bc->job->cl, it->retired->id) == KNOW_ABSENT)
		batch_note(bc->job, "Kafka no longer lists broker %d.", it->retired->id);
	else
		batch_note(bc->job,
			"The controller accepted the request. kafops can't confirm it, because it "
			"can't list the fenced brokers.");
}

static const struct batch_change_form unregistration = { &command_unregister_broker,
	"would-unregister", "unregistered", .fails_as_whole = true, .conclude = note_unregistered,
	.fill = fill_broker };

const struct batch_command cmd_unregister = {
	.list = BATCH_TOPICS,
	.fields = (const char *const[]){ "broker", "action", "registered", "error", "journal_id",
		NULL },
	.table_fields = (const char *const[]){ "broker", "action", "registered", "error", NULL },
	.asks_alone = ASK_FENCED | ASK_DISKS, /* log dirs show the topics that are not listed */
	.remembers = true,                    /* to dismiss the strays of the broker */
	.parts = WORLD_DELETIONS | WORLD_GATE,
	.change = &unregistration,
	.act = batch_change,
};
