/* SPDX-License-Identifier: Apache-2.0 */
/* kafops topics: one item per topic. */
#include "batch/activity.h"
#include "batch/job.h"
#include "batch/rates.h"
#include "batch/reported.h"

static const char *const fields[] = { "topic", "partitions", "replication_factor",
	"mixed_replication", "under_replicated", "offline", "under_min_isr", "at_min_isr",
	"not_preferred", "deleting", "moving", "internal", "size_bytes", "overrides", "topic_id",
	"created_at", "from", "state", "size_bytes_known", "records_per_s", "bytes_per_s",
	"newest_record_at", "groups", NULL };

static const char *const table_fields[] = { "topic", "partitions=PARTS", "replication_factor=RF",
	"state", "under_replicated=URP", "offline=OFFL", "under_min_isr=UNDER MIN",
	"not_preferred=NOT PREF", "size_bytes=SIZE", "deleting", "moving", "created_at=CREATED",
	NULL };

static const char *const activity_fields[] = { "topic", "partitions=PARTS", "replication_factor=RF",
	"state", "size_bytes=SIZE", "newest_record_at=NEWEST RECORD", "groups", NULL };

static size_t undecided_partitions(const struct batch_job *job, const struct topic *tp)
{
	size_t n = 0;

	for (size_t i = 0; i < tp->n_parts; i++)
		n += batch_wants_partition(job, tp, &tp->parts[i]) == VERDICT_UNDECIDED;
	return n;
}

static void run(struct batch_job *job)
{
	struct batch_unsized un = { 0 };
	size_t n_unknown = 0;

	if (!batch_read_activity(job))
		return;
	batch_measure(job, batch_topic_rate_columns);
	if (batch_wants_activity(job))
		job->table_fields = activity_fields;
	batch_warn_data_loss(job);
	for (size_t i = 0; i < job->cl->n_topics; i++) {
		const struct topic *tp = job->cl->topics[i];
		bool is_sized;

		if (!batch_wants_name(job, tp))
			continue;
		enum verdict is_candidate = batch_is_candidate(job, tp);

		n_unknown += is_candidate == VERDICT_UNDECIDED;
		if (is_candidate != VERDICT_YES)
			continue;
		switch (batch_wants_topic(job, tp)) {
		case VERDICT_YES:
			is_sized = batch_is_sized(job, &un, tp);
			batch_add(job, (struct item){ .tp = tp, .extra = &is_sized });
			batch_warn_all_reported(job, tp);
			break;
		case VERDICT_UNDECIDED:
			batch_undecided(job, tp, undecided_partitions(job, tp));
			break;
		case VERDICT_NO:
			break;
		}
		batch_warn_unreadable(job, tp);
	}
	batch_warn_unsized(job, &un);
	batch_explain_activity(job, n_unknown);
}

const struct batch_command cmd_topics = { .entity = &topic_list,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS,
	.reads_config = batch_prints_topic,
	.only_looks = true,
	.run = run };
