/* SPDX-License-Identifier: Apache-2.0 */
/* kafops peek: shows the first record from an offset, or the next record of a group. */
#include "app/markfile.h"
#include "base/base64.h"
#include "base/typed.h"
#include "batch/groups.h"
#include "batch/wait.h"
#include "core/change/reset_offsets.h"
#include "view/groups/peek_text.h"

enum { LOOK_EVERY_MS = 20 }; /* the answer doesn't wake a batch command */

static const char *const fields[] = { "topic", "partition", "offset", "timestamp", "key", "value",
	"headers", "value_bytes", "key_encoding", "value_encoding", NULL };

static bool check_usage(const struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;

	if (!opt->topic_pattern || !opt->partitions || typed_number(opt->partitions, SIZE_MAX) < 0)
		return err_set(err, ERR_USAGE, "which partition? Write --topic NAME --partition N");
	if (!opt->group == !opt->value[OPT_OFFSET])
		return err_set(
			err, ERR_USAGE, "which record? Write either --offset N or --group NAME");
	if (str_same(opt->output_file, "-"))
		return err_set(err, ERR_USAGE,
			"--output-file needs the name of a file. --json prints the whole value");
	return true;
}

/* ---- the item ---- */

static void put_bytes(json_t *obj, const char *field, struct record_bytes bytes)
{
	if (bytes.data && !record_is_text(bytes))
		json_put(obj, field, base64_json(bytes.data, bytes.n));
	else
		json_put(obj, field, json_text(bytes.data));
}

static json_t *encoding_of(struct record_bytes bytes)
{
	if (!bytes.data)
		return json_null();
	return json_text(record_is_text(bytes) ? "text" : "base64");
}

static json_t *item_of(const struct peek *pk)
{
	const struct found_record *found = &pk->search.found[pk->isolation];
	const struct record_contents *record = pk->contents[pk->isolation];
	json_t *item = json_object(), *headers = json_array();

	for (size_t i = 0; i < record->n_headers; i++) {
		json_t *header = json_object();

		json_put(header, "key", json_text(record->headers[i].name));
		put_bytes(header, "value", record->headers[i].value);
		json_put(header, "value_encoding", encoding_of(record->headers[i].value));
		json_push(headers, header);
	}
	json_put(item, "topic", json_text(pk->topic));
	json_put(item, "partition", json_integer(pk->partition));
	json_put(item, "offset", json_integer(found->offset));
	json_put(item, "timestamp", batch_time(found->timestamp));
	put_bytes(item, "key", record->key);
	put_bytes(item, "value", record->value);
	json_put(item, "headers", headers);
	json_put(item, "value_bytes",
		batch_count(record->value.data != NULL, (int64_t)record->value.n));
	json_put(item, "key_encoding", encoding_of(record->key));
	json_put(item, "value_encoding", encoding_of(record->value));
	return item;
}

static void put_table(void *ctx, struct printer *pr)
{
	peek_put_record(&pr->text, ctx, SIZE_MAX, false);
}

/* ---- the command ---- */

static bool find_commit(struct batch_job *job, struct peek *wanted)
{
	const struct consumer_group *gr = traffic_group(job->cl->traffic, wanted->group);

	if (!gr || !gr->is_current) {
		batch_fail(job, reset_obstacle(job->cl, wanted->group, job->ar).text);
		return false;
	}
	const struct group_partition *pa =
		group_partition_find(gr, wanted->topic, wanted->partition);

	wanted->offset = pa ? pa->position : -1;
	return true;
}

/* Reads the range of the log, and the group's offset. */
static bool locate(struct batch_job *job, struct peek *wanted)
{
	struct need need = { .facts = NEED_OFFSETS,
		.group = wanted->group,
		.topics = &wanted->topic,
		.n_topics = 1 };

	if (!cluster_partition_find(job->cl, wanted->topic, wanted->partition)) {
		batch_fail(job,
			arena_printf(job->ar,
				"the brokers list no partition %d of a topic named %s",
				wanted->partition, STR_QUOTE(wanted->topic, 80)));
		return false;
	}
	if (!wanted->group)
		return batch_read_round(job, need);
	need.facts |= NEED_LAG;
	return batch_read_round(job, need) && find_commit(job, wanted);
}

static void explain(struct batch_job *job, const struct peek *pk)
{
	const char *failure = peek_failure_text(pk, job->ar);
	const char *place = peek_place_text(pk, job->cl->traffic, job->ar);
	const char *absence = peek_absence_text(pk, job->ar);
	const char *difference = peek_isolation_text(pk, job->ar);

	job->is_undecided |= failure != NULL;
	if (failure)
		batch_fail(job, failure);
	if (place)
		batch_warn(job, "%s", place);
	if (absence)
		batch_warn(job, "%s", absence);
	if (difference && pk->isolation == READ_COMMITTED)
		batch_warn(
			job, "%s To see it, add --isolation-level read_uncommitted.", difference);
	else if (difference)
		batch_warn(job, "%s", difference);
	if (failure && cluster_has_tiering(job->cl))
		batch_note(job, "If the topic is tiered, check remote storage.");
}

/* Without a group, there is no consumer whose isolation level kafops would have to guess. */
static bool refuses_to_guess(struct batch_job *job, const struct peek *pk)
{
	const char *difference = peek_isolation_text(pk, job->ar);

	if (!difference || !pk->group || pk->is_isolation_chosen)
		return false;
	batch_warn(job, "%s kafops can't see the group's isolation.level. " ISOLATION_ADVICE,
		difference);
	job->is_refused = true;
	return true;
}

static void save(struct batch_job *job, const struct peek *pk, const char *path)
{
	struct err err = { 0 };

	if (peek_why_unsaved(pk))
		batch_fail(job, peek_why_unsaved(pk));
	else if (markfile_save_value(path, true, pk->contents[pk->isolation], &err))
		batch_note(job, "Saved the value to %s.", path);
	else
		batch_fail(job, err.text);
}

static void run(struct batch_job *job)
{
	const struct options *opt = job->opt;
	struct peek wanted = { .group = opt->group,
		.topic = opt->topic_pattern,
		.partition = typed_number(opt->partitions, SIZE_MAX),
		.offset = opt->start_offset,
		.isolation = opt->isolation,
		.is_isolation_chosen = opt->value[OPT_ISOLATION] != NULL,
		.wants_contents = true };

	job->has_match = true;
	job->is_refused = opt->policy.forbids_peek;
	if (job->is_refused)
		batch_warn(job, PEEK_FORBIDDEN);
	if (job->is_refused || !locate(job, &wanted))
		return;
	struct peek *pk = session_peek(job->world.ss, &wanted, opt->timeout);
	mono_ms deadline = batch_deadline(job, opt->timeout);
	struct next_read next = peek_next(pk, pk->isolation);

	if (!pk->group && next.kind != NEXT_UNKNOWN && next.place == COMMIT_BEYOND_END) {
		batch_fail(job, peek_place_text(pk, job->cl->traffic, job->ar));
		return;
	}
	while (pk->is_fetching && batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
	if (pk->is_fetching)
		pk->failure = "the brokers didn't answer in time. Allow more time with --timeout";
	else if (refuses_to_guess(job, pk))
		return;
	explain(job, pk);
	if (opt->output_file)
		save(job, pk, opt->output_file);
	if (opt->output == OUTPUT_TABLE)
		job->stream = (struct item_stream){ .put_rest = put_table, .ctx = pk };
	else if (pk->contents[pk->isolation])
		json_push(job->items, item_of(pk));
}

const struct batch_command cmd_peek = {
	.list = BATCH_TOPICS,
	.fields = fields,
	.table_fields = fields,
	.asks = ASK_METADATA,
	.needs_brokers = true,
	.check_usage = check_usage,
	.run = run,
};
