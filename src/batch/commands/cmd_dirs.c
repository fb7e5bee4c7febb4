/* SPDX-License-Identifier: Apache-2.0 */
/* kafops dirs: one item per log dir, or with --replicas one per replica on disk. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "batch/job.h"
#include "batch/rates.h"
#include "batch/reported.h"
#include "core/cluster/disks.h"
#include "view/brokers/comparison_text.h"
#include "view/polled/polled_text.h"
#include "view/text/disk_text.h"

static const char *const fields[] = { "broker", "log_dir", "state", "error", "size_bytes",
	"replicas", "future_replicas", "orphans", "total_bytes", "usable_bytes", "cordoned",
	"growth_bytes_per_s", "seconds_until_full", NULL };

static const char *const rate_columns[] = { "growth_bytes_per_s=GROWTH/S",
	"seconds_until_full=FULL IN", NULL };

static const char *const table_fields[] = { "broker", "log_dir", "state", "size_bytes=SIZE",
	"replicas", "future_replicas=FUTURE", "orphans", "total_bytes=TOTAL", "usable_bytes=FREE",
	"error", NULL };

static const char *const detail_fields[] = { "broker", "log_dir", "topic", "partition",
	"size_bytes", "offset_lag", "future", "orphan", "bytes_per_s", NULL };

static const char *const replica_rate_columns[] = { "bytes_per_s=BYTES/S", NULL };

static const char *const detail_table_fields[] = { "broker", "log_dir", "topic", "partition=PART",
	"size_bytes=SIZE", "offset_lag=LAG", "future", "orphan", NULL };

/* ---- dirs ---------------------------------------------------------------------------- */

/* Of each dir: all owners of what lies there are known. The caller frees it. */
static bool *owners_known(const struct cluster *cl, const struct disks *ds)
{
	bool *known = mem_array(ds->n_dirs + 1, sizeof(*known)), is_known = false;

	memset(known, true, ds->n_dirs);
	for (size_t i = 0; i < ds->n_replicas; i++) {
		if (i == 0 || ds->replicas[i].topic != ds->replicas[i - 1].topic)
			is_known = cluster_owner_is_known(cl, ds->replicas[i].topic);
		known[ds->replicas[i].dir] &= is_known;
	}
	return known;
}

/* An item for a broker that didn't report its log dirs, so that it isn't left out silently. */
static void add_unknown(struct batch_job *job, const struct broker *br, const char *why)
{
	json_t *item = batch_nulls(fields);

	json_push(job->items, item);
	json_put(item, "broker", json_integer(br->id));
	if (why) {
		json_put(item, "state", json_text("unknown"));
		json_put(item, "error", json_text(why));
	}
}

static void put_dirs(struct batch_job *job, const struct broker *br, const struct disks *ds)
{
	bool *known = owners_known(job->cl, ds);

	for (size_t i = 0; i < ds->n_dirs; i++)
		batch_add(job, (struct item){ .br = br, .dir = &ds->dirs[i], .extra = &known[i] });
	mem_free(&known);
}

/* ---- replicas ------------------------------------------------------------------------- */

/* What stands in the answer, before it is sorted. */
struct found_replica {
	const struct broker *br;
	const struct disk_replica *dr; /* NULL: what lies in `path` isn't known */
	const char *path;              /* NULL: nor which dirs there are */
	bool has_owner;
};

/* The context of the command's stream. */
struct founds {
	struct batch_job *job;
	struct found_replica *v;
	size_t n, cap;
};

static void found_add(struct founds *fs, struct found_replica fo)
{
	*array_push(fs->v, fs->n, fs->cap) = fo;
}

/* By topic, partition, broker, path; what isn't known last. */
static int found_cmp(const void *a, const void *b)
{
	const struct found_replica *x = a, *y = b;
	int by;

	if (x->dr == NULL || y->dr == NULL) {
		if ((x->dr == NULL) != (y->dr == NULL))
			return x->dr == NULL ? 1 : -1;
	} else {
		by = topic_name_cmp(x->dr->topic, y->dr->topic);
		if (by != 0)
			return by;
		if (x->dr->partition != y->dr->partition)
			return x->dr->partition < y->dr->partition ? -1 : 1;
	}
	if (x->br->id != y->br->id)
		return x->br->id < y->br->id ? -1 : 1;
	by = strverscmp(x->path ? x->path : "", y->path ? y->path : "");
	return by != 0 || x->dr == NULL || y->dr == NULL ? by : x->dr->is_future - y->dr->is_future;
}

static void find_replicas(
	struct batch_job *job, struct founds *fs, const struct broker *br, const struct disks *ds)
{
	bool is_wanted = false, has_owner = false;

	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (i == 0 || dr->topic != ds->replicas[i - 1].topic) {
			is_wanted = batch_wants_text(job, dr->topic);
			has_owner = cluster_owner_is_known(job->cl, dr->topic);
		}
		if (is_wanted)
			found_add(fs,
				(struct found_replica){
					br, dr, ds->dirs[dr->dir].path, has_owner });
	}
	for (size_t i = 0; i < ds->n_dirs; i++)
		if (ds->dirs[i].error != 0)
			found_add(fs, (struct found_replica){ br, NULL, ds->dirs[i].path, false });
}

static void load_replica(void *ctx, size_t at, struct value *values)
{
	const struct founds *fs = ctx;
	const struct found_replica *fo = &fs->v[at];
	struct batch_job *job = fs->job;

	arena_clear(job->ar);
	if (fo->dr) {
		batch_load(job,
			(struct item){ .br = fo->br, .of = fo->dr, .extra = &fo->has_owner },
			values);
		return;
	}
	for (size_t i = 0; i < job->fields.n; i++) {
		values[i] = value_unknown();
		if (str_same(job->fields.v[i]->json, "broker"))
			values[i] = value_of(VALUE_NUMBER, fo->br->id);
		if (fo->path && str_same(job->fields.v[i]->json, "log_dir"))
			values[i] = value_text(fo->path);
	}
}

/* Takes the replicas. */
static void stream_replicas(struct batch_job *job, const struct founds *fs)
{
	if (fs->n > 1)
		qsort(fs->v, fs->n, sizeof(*fs->v), found_cmp);
	job->stream = (struct item_stream){ .load = load_replica,
		.fields = batch_fields(job),
		.n_items = fs->n,
		.ctx = mem_dup(fs, sizeof(*fs)) };
}

static void release(struct batch_job *job)
{
	struct founds *fs = job->stream.ctx;

	if (fs)
		mem_free(&fs->v);
	mem_free(&fs);
}

/* ---- all -------------------------------------------------------------------------------- */

static void warn_offline(struct batch_job *job, const struct broker *br, const struct disks *ds)
{
	for (size_t i = 0; i < ds->n_dirs; i++)
		if (ds->dirs[i].error != 0)
			batch_warn(job, "broker %d: log dir %s is %s, so its replicas are unknown",
				br->id, ds->dirs[i].path,
				disk_dir_is_offline(&ds->dirs[i]) ? "offline" : "not readable");
}

static bool check_usage(const struct batch_job *job, struct err *err)
{
	struct ids named = { 0 };
	bool is_valid = !job->opt->brokers || comparison_parse_brokers(job->opt->brokers, &named);

	ids_fini(&named);
	return is_valid || err_set(err, ERR_USAGE, "--broker needs broker ids, such as 3 or 3,4");
}

/* Those of --broker. None: all. */
static struct ids named_brokers(struct batch_job *job)
{
	struct ids named = { 0 };

	if (job->opt->brokers)
		comparison_parse_brokers(job->opt->brokers, &named);
	for (size_t i = 0; i < named.n; i++)
		if (!cluster_broker_find(job->cl, named.v[i]))
			batch_fail(job,
				arena_printf(job->ar, "the cluster has no broker %d", named.v[i]));
	return named;
}

static void run(struct batch_job *job)
{
	batch_measure(job, job->opt->with_replicas ? replica_rate_columns : rate_columns);
	bool was_asked = batch_brokers_were_asked(job);
	size_t n_unlisted = unlisted_total(job->cl);
	struct founds fs = { .job = job };
	struct ids named = named_brokers(job);

	batch_warn_data_loss(job);
	batch_warn_unused_sizes(job);
	for (size_t i = 0; i < job->cl->n_brokers; i++) {
		const struct broker *br = job->cl->brokers[i];

		if (named.n > 0 && !ids_has(named.v, named.n, br->id))
			continue;
		const struct disks *ds = broker_current_disks(job->cl, br);
		const char *why = ds ? NULL : batch_disks_why(job, br);

		if (ds == NULL && job->opt->with_replicas)
			found_add(&fs, (struct found_replica){ .br = br });
		else if (ds == NULL)
			add_unknown(job, br, why);
		else if (job->opt->with_replicas)
			find_replicas(job, &fs, br, ds);
		else
			put_dirs(job, br, ds);
		if (ds == NULL && was_asked &&
			br->disks_fact.know != KNOW_UNREADABLE) /* else asking_warn says it */
			batch_warn(job, "can't read the log dirs of broker %d: %s", br->id, why);
		else if (ds != NULL && job->opt->with_replicas)
			warn_offline(job, br, ds);
	}
	ids_fini(&named);
	if (job->opt->with_replicas)
		stream_replicas(job, &fs);
	batch_match_topics(job); /* a topic without a replica anywhere is no error */
	if (n_unlisted > 0)
		batch_warn(job, "%zu replica%s on disk %s %s", n_unlisted,
			n_unlisted == 1 ? "" : "s", n_unlisted == 1 ? "is" : "are",
			unlisted_legend);
	if (!was_asked)
		batch_warn(job, "log dirs are unknown, because the brokers were not queried");
}

const struct batch_command cmd_dirs = {
	.list = BATCH_BROKERS,
	.nothing = "no broker",
	.entity = &dir_list,
	.only_looks = true,
	.detail_entity = &dir_replica_list,
	.fields = fields,
	.table_fields = table_fields,
	.detail_fields = detail_fields,
	.detail_table_fields = detail_table_fields,
	.asks = ASK_DISKS,
	.detail_asks = ASK_DISKS,
	.needs_brokers = true,
	.no_states = true,
	.check_usage = check_usage,
	.release = release,
	.run = run,
};
