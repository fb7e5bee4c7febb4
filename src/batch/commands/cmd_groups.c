/* SPDX-License-Identifier: Apache-2.0 */
/* kafops groups: one item per consumer group, worst first, or one per partition of each. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "batch/groups.h"
#include "core/cluster/disks.h"
#include "core/groups/next.h"
#include "view/groups/group_text.h"

enum { CELL_COLUMNS = 60 }; /* a longer name widens only its own row */

static const char *const fields[] = { "group", "type", "kafka_state", "state", "since", "members",
	"topics", "lag", "lag_known", "lost", "seconds_behind", "seconds_left",
	"seconds_until_loss", "last_commit_at", "coordinator", "why", NULL };
static const char *const table_fields[] = { "group", "state", "members", "lag",
	"seconds_behind=BEHIND", "seconds_left=LEFT", "seconds_until_loss=LOSS IN", "why", NULL };

static const char *const partition_fields[] = { "group", "topic", "partition", "committed",
	"log_start", "end", "lag", "lost", "seconds_behind", "member", "client_id", "host", "left",
	NULL };
static const char *const partition_table_fields[] = { "group", "topic", "partition=PART",
	"committed", "end", "lag", "lost", "seconds_behind=BEHIND", "client_id=CLIENT", "host",
	"left=NO LONGER READ", NULL };

/* Items are streamed, because a million partitions are too many for a tree of JSON. */
static void load_row(void *ctx, size_t at, struct value *values)
{
	struct batch_job *job = ctx;
	const struct group_row *row = &job->group_rows.v[at];

	arena_clear(job->ar);
	batch_load(job,
		row->pa ? (struct item){ .of = row->pa, .extra = row->gr }
			: (struct item){ .of = row->gr, .extra = job->pattern },
		values);
}

static void add_rows(struct batch_job *job, const struct consumer_group *gr)
{
	struct topic_filter filter = { .pattern = job->pattern };
	struct group_rows *rows = &job->group_rows;
	struct group_row row = { .gr = gr };

	if (!job->opt->with_partitions)
		*array_push(rows->v, rows->n, rows->cap) = row;
	else
		for (size_t at = 0; (row.pa = group_next(gr, filter, &at));)
			*array_push(rows->v, rows->n, rows->cap) = row;
}

static void warn_incomplete(struct batch_job *job, const char *what, size_t n, const char *why)
{
	job->is_undecided = true;
	batch_warn(job, "%s%s: %s", what,
		n > 1 ? arena_printf(job->ar, " and %zu more", n - 1) : "", why);
}

static void warn_groups(struct batch_job *job)
{
	size_t n;
	const struct consumer_group *first = batch_unread_group(job, &n);

	if (batch_groups_gap(job))
		warn_incomplete(job, "groups may be missing", 0, batch_groups_gap(job));
	if (first)
		warn_incomplete(job,
			arena_printf(job->ar, "can't read group %s", STR_QUOTE(first->name, 80)), n,
			first->failure);
}

static void warn_partitions(struct batch_job *job)
{
	struct topic_filter filter = { .pattern = job->pattern };
	const struct partition_log *first = NULL;
	const struct consumer_group *gr;
	const struct group_partition *pa;
	size_t n = 0;

	for (size_t i = 0; (gr = batch_next_group(job, &i));)
		for (size_t at = 0; gr->is_current && (pa = group_next(gr, filter, &at));)
			if (!pa->is_left && (pa->log->range.end < 0 || pa->log->range.start < 0) &&
				n++ == 0)
				first = pa->log;
	if (first)
		warn_incomplete(job,
			arena_printf(job->ar, "can't read the end of %s-%d", first->topic,
				first->partition),
			n, log_failure(job->cl, first));
}

static void note_unknown(struct batch_job *job, size_t n_unknown)
{
	const char *failure = job->cl->traffic->past_failure;

	if (job->opt->with_partitions)
		return;
	if (n_unknown > 0 && job->opt->output == OUTPUT_TABLE)
		batch_note(job, "The state of %s needs more samples: %s.",
			str_counted(job->ar, n_unknown, "group"), batch_sample_advice(job));
	else if (failure)
		batch_note(job, "Earlier commits are unknown: %s.", failure);
}

/* NULL: each partition with a known lag has an age. */
static const char *why_undated(const struct batch_job *job, const struct consumer_group *gr)
{
	struct topic_filter filter = { .pattern = job->pattern };
	const struct group_partition *pa;

	for (size_t at = 0; gr->is_current && (pa = group_next(gr, filter, &at));) {
		if (pa->is_left || pa->lag <= 0 ||
			partition_behind(pa, job->cl->traffic->seen) >= 0)
			continue;
		if (pa->unread.is_dateless)
			return "timestamps are missing, or in the future";
		if (cluster_has_tiering(job->cl))
			return "remote storage fails, or the search has reached its limit. Try "
			       "--group, --sample or a longer --timeout";
		return "the search has reached its limit. Use --group, --sample or a longer "
		       "--timeout";
	}
	return NULL;
}

static void warn_ages(struct batch_job *job)
{
	const struct consumer_group *gr;
	const char *first = NULL;
	size_t n = 0;

	for (size_t at = 0; (gr = batch_next_group(job, &at));) {
		const char *why = why_undated(job, gr);

		if (why && n++ == 0)
			first = why;
	}
	if (first)
		batch_warn(job, "the time behind of %s is unknown: %s",
			str_counted(job->ar, n, "group"), first);
}

static int worst_first(const void *a, const void *b)
{
	const struct consumer_group *const *x = a, *const *y = b;

	if (group_rank(*x) != group_rank(*y))
		return group_rank(*x) < group_rank(*y) ? -1 : 1;
	return strcmp((*x)->name, (*y)->name);
}

/* Returns how many groups need more samples. */
static size_t add_groups(struct batch_job *job)
{
	size_t size = sizeof(struct consumer_group *), n = 0, n_unknown = 0;
	const struct consumer_group **sorted = mem_array(job->cl->traffic->n_groups + 1, size);

	for (size_t at = 0; (sorted[n] = batch_next_group(job, &at));)
		n++;
	qsort(sorted, n, size, worst_first);
	for (size_t i = 0; i < n; i++) {
		bool has_offsets = sorted[i]->is_current && sorted[i]->n_parts > 0;
		bool lacks_all_lags = sorted[i]->sum.n_unknown == sorted[i]->sum.n &&
			share_without_lag(sorted[i]);

		n_unknown += has_offsets && !lacks_all_lags && sorted[i]->state == GROUP_UNKNOWN;
		add_rows(job, sorted[i]);
	}
	mem_free(&sorted);
	return n_unknown;
}

static void run(struct batch_job *job)
{
	batch_match_topics(job);
	if (!batch_read_groups(job))
		return;
	size_t n_unknown = add_groups(job);

	job->has_match |= job->group_rows.n > 0;
	warn_groups(job);
	warn_partitions(job);
	warn_ages(job);
	note_unknown(job, n_unknown);
	if (job->groups && !job->pattern && !job->is_undecided &&
		!batch_next_group(job, &(size_t){ 0 }))
		batch_fail(job,
			arena_printf(
				job->ar, "no group matches %s", STR_QUOTE(job->opt->group, 80)));
	job->stream = (struct item_stream){ .load = load_row,
		.fields = batch_fields(job),
		.n_items = job->group_rows.n,
		.cell_columns = CELL_COLUMNS,
		.ctx = job };
}

static void release(struct batch_job *job)
{
	mem_free(&job->group_rows.v);
}

const struct batch_command cmd_groups = {
	.list = BATCH_NO_LIST,
	.nothing = "no consumer group. Readers that don't commit can't be seen",
	.entity = &group_list,
	.only_looks = true,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_METADATA | ASK_SETTINGS,
	.needs = NEEDS_OF_STATES,
	.spare_asks = ASK_SETTINGS,
	.needs_brokers = true,
	.release = release,
	.run = run,
};

const struct batch_command cmd_group_partitions = {
	.list = BATCH_NO_LIST,
	.nothing = "no consumer group has offsets",
	.entity = &group_page,
	.only_looks = true,
	.fields = partition_fields,
	.table_fields = partition_table_fields,
	.asks = ASK_METADATA,
	.needs = NEEDS_OF_STATES,
	.needs_brokers = true,
	.release = release,
	.run = run,
};
