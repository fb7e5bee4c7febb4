/* SPDX-License-Identifier: Apache-2.0 */
/* kafops describe: one item per partition, like kafka-topics --describe. */
#include "base/array.h"
#include "batch/job.h"
#include "batch/rates.h"
#include "batch/reported.h"
#include "view/list/advice.h"
#include "view/polled/eligible_text.h"
#include "view/text/topic_facts.h"

static const char *const fields[] = { "topic", "partition", "leader", "leader_epoch", "replicas",
	"isr", "adding_replicas", "removing_replicas", "offline_replicas", "under_replicated",
	"moving", "from", "state", "waiting_for", "records_per_s", "bytes_per_s", NULL };

static const char *const table_fields[] = { "topic", "partition=PART", "leader", "replicas", "isr",
	"adding_replicas=ADDING", "removing_replicas=REMOVING", "state", "waiting_for=WAITING FOR",
	NULL };

static const char *const detail_fields[] = { "topic", "partition", "leader", "leader_epoch",
	"replicas", "isr", "adding_replicas", "removing_replicas", "offline_replicas",
	"under_replicated", "moving", "from", "replica_states", "state", "waiting_for",
	"eligible_leader_replicas", "last_known_elr", "records_per_s", "bytes_per_s", NULL };

static const char *const detail_table_fields[] = { "topic", "partition=PART", "leader", "replicas",
	"isr", "adding_replicas=ADDING", "removing_replicas=REMOVING", "state",
	"waiting_for=WAITING FOR", "replica_states=REPLICA STATES", NULL };

/* A topic whose partitions are unknown gets one item without `pt`, so that it isn't dropped. */
struct partition_item {
	const struct topic *tp;
	const struct partition *pt;
};

static void add(struct batch_job *job, const struct topic *tp, const struct partition *pt)
{
	*array_push(job->partitions.v, job->partitions.n, job->partitions.cap) =
		(struct partition_item){ tp, pt };
	job->stream.n_items = job->partitions.n;
}

static void load(void *ctx, size_t at, struct value *values)
{
	struct batch_job *job = ctx;
	const struct partition_item *item = &job->partitions.v[at];

	arena_clear(job->ar);
	if (item->pt) {
		batch_load(job, (struct item){ .tp = item->tp, .pt = item->pt }, values);
		return;
	}
	for (size_t i = 0; i < job->fields.n; i++) {
		values[i] = value_unknown();
		if (str_same(job->fields.v[i]->json, "topic"))
			values[i] = value_text(item->tp->name);
		if (str_same(job->fields.v[i]->json, "from"))
			values[i] = value_text("zookeeper");
	}
}

static void release(struct batch_job *job)
{
	mem_free(&job->partitions.v);
}

static void describe_partitions(struct batch_job *job, const struct topic *tp)
{
	size_t undecided = 0;

	for (size_t i = 0; i < tp->n_parts; i++) {
		enum verdict ve = batch_wants_partition(job, tp, &tp->parts[i]);

		if (ve == VERDICT_YES) {
			add(job, tp, &tp->parts[i]);
			batch_warn_reported(job, tp, &tp->parts[i]);
		}
		undecided += ve == VERDICT_UNDECIDED;
	}
	if (undecided > 0)
		batch_undecided(job, tp, undecided);
}

static void note_first_broker(struct batch_job *job)
{
	struct start_order order = { 0 };
	const char *text;

	for (size_t i = 0; i < job->partitions.n; i++)
		if (job->partitions.v[i].pt)
			start_order_add(&order, job->cl, job->partitions.v[i].pt);
	text = advice_text(NULL, start_order_text(&order, job->cl, job->ar), job->ar);
	if (text)
		batch_note(job, "%s", text);
	start_order_fini(&order);
}

static void run(struct batch_job *job)
{
	batch_measure(job, batch_topic_rate_columns);
	job->stream = (struct item_stream){ .ctx = job, .load = load, .fields = batch_fields(job) };
	for (size_t i = 0; i < job->cl->n_topics; i++) {
		const struct topic *tp = job->cl->topics[i];

		if (!batch_wants_name(job, tp))
			continue;
		if (topic_is_read(tp))
			describe_partitions(job, tp);
		else if (batch_wants_topic(job, tp) == VERDICT_YES)
			add(job, tp, NULL);
		else if (batch_wants_topic(job, tp) == VERDICT_UNDECIDED)
			batch_undecided(job, tp, 0);
		batch_warn_unreadable(job, tp);
	}
	if (topic_count(&job->cl->totals, PT_OFFLINE) > 0)
		note_first_broker(job);
	for (size_t i = 0; job->opt->with_replicas && i < job->cl->n_brokers; i++)
		batch_warn_disks(job, job->cl->brokers[i]);
}

const struct batch_command cmd_describe = {
	.entity = &partition_list,
	.detail_entity = &partition_list,
	.fields = fields,
	.table_fields = table_fields,
	.detail_fields = detail_fields,
	.detail_table_fields = detail_table_fields,
	.asks = ASK_METADATA | ASK_SETTINGS,
	.detail_asks = ASK_METADATA | ASK_SETTINGS | ASK_DISKS,
	.asks_alone = ASK_ELIGIBLE,
	.reads_config = batch_prints_topic,
	.only_looks = true,
	.run = run,
	.release = release,
};
