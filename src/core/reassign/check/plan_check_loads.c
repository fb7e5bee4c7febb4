/* SPDX-License-Identifier: Apache-2.0 */
/* Sums what a plan adds to each log dir and removes from it. */
#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "core/rates/rates.h"
#include "plan_check_impl.h"

/* Of the moves in progress. */
struct pending_sums {
	int64_t bytes_in, bytes_out;
	size_t n_out;
};

struct dir_load {
	char *path; /* NULL: any or unknown */
	uint64_t bytes_in, bytes_out;
	size_t n_in, n_out, n_unsized;
	struct pending_sums pending;
};

struct sizes {
	int64_t *v;
	size_t n, cap;
};

struct broker_load {
	int32_t id;
	struct dir_load *dirs;
	size_t n_dirs, cap_dirs;
	size_t counts[LOAD_COUNTS];
	size_t n_leaders_now, n_leaders_then;
	uint64_t rates[BROKER_RATES], rate_changes[BROKER_RATES]; /* wrap, like sums of sizes */
	/* The new replicas for which Kafka chooses the log dir, largest first. Changes wait in
	 * `added` and `removed`, so that many changes cost one merge. */
	struct sizes any, added, removed;
};

struct plan_loads {
	struct broker_load *v; /* sorted by id */
	size_t n;
};

struct plan_loads *loads_new(void)
{
	return mem_zalloc(sizeof(struct plan_loads));
}

void loads_free(struct plan_loads **pp)
{
	for (size_t i = 0; i < (*pp)->n; i++) {
		struct broker_load *load = &(*pp)->v[i];

		for (size_t d = 0; d < load->n_dirs; d++)
			mem_free(&load->dirs[d].path);
		mem_free(&load->dirs);
		mem_free(&load->any.v);
		mem_free(&load->added.v);
		mem_free(&load->removed.v);
	}
	mem_free(&(*pp)->v);
	mem_free(pp);
}

static struct broker_load *load_of(struct plan_loads *loads, int32_t id)
{
	/* Most clusters number their brokers without gaps. */
	size_t at = loads->n > 0 ? (size_t)id - (size_t)loads->v[0].id : 0;

	if (at >= loads->n || loads->v[at].id != id)
		at = lower_bound(i, loads->n, loads->v[i].id < id);
	if (at == loads->n || loads->v[at].id != id) {
		array_insert(loads->v, loads->n, at);
		loads->v[at].id = id;
	}
	return &loads->v[at];
}

void loads_add_leaders(struct plan_loads *loads, const struct check_row *row, int sign)
{
	load_of(loads, row->leader_now)->n_leaders_now += (size_t)sign;
	load_of(loads, row->leader_then)->n_leaders_then += (size_t)sign;
	if (row->writes == 0)
		return;
	uint64_t writes = (uint64_t)(sign * row->writes);

	load_of(loads, row->actual_now)->rate_changes[RATE_LED] -= writes;
	load_of(loads, row->actual_then)->rate_changes[RATE_LED] += writes;
	for (const struct log_step *step = row->steps; step < row->steps + row->n_steps; step++)
		if (step->type == STEP_ADD || step->type == STEP_REMOVE)
			load_of(loads, step->broker)->rate_changes[RATE_WRITTEN] +=
				step->type == STEP_ADD ? writes : -writes;
}

void loads_read_rates(struct plan_loads *loads, const struct plan_facts *fa)
{
	for (size_t i = 0; i < loads->n; i++)
		loads->v[i].rates[RATE_LED] = loads->v[i].rates[RATE_WRITTEN] = 0;
	for (size_t t = 0; t < fa->cl->n_topics; t++) {
		const struct topic *tp = fa->cl->topics[t];

		for (size_t p = 0; p < tp->n_parts; p++) {
			const struct partition *pt = &tp->parts[p];
			int64_t writes =
				rate_whole(rate_of_bytes(fa->cl, tp, pt, WINDOW_SAMPLE).per_s);

			if (writes <= 0 || pt->leader < 0)
				continue;
			load_of(loads, pt->leader)->rates[RATE_LED] += (uint64_t)writes;
			for (size_t i = 0; i < pt->n_replicas; i++)
				load_of(loads, pt->ids[i])->rates[RATE_WRITTEN] += (uint64_t)writes;
		}
	}
}

/* A row can have a newer rate than the sum, until the next pass. */
struct forecast_rate loads_rate(struct plan_loads *loads, int32_t broker, enum broker_rate kind)
{
	const struct broker_load *load = load_of(loads, broker);
	uint64_t final = load->rates[kind] + load->rate_changes[kind];

	return (struct forecast_rate){ sum_bytes(load->rates[kind]),
		final > INT64_MAX ? 0 : (int64_t) final };
}

struct leader_spread loads_leader_spread(const struct plan_loads *loads)
{
	struct leader_spread spread = { .broker = BROKER_NONE };

	for (const struct broker_load *load = loads->v; load && load < loads->v + loads->n;
		load++) {
		spread.total += load->n_leaders_then;
		if (load->n_leaders_now > spread.most_now)
			spread.most_now = load->n_leaders_now;
		if (load->n_leaders_then > spread.n_then) {
			spread.n_then = load->n_leaders_then;
			spread.broker = load->id;
		}
	}
	return spread;
}

uint16_t loads_dir(struct plan_loads *loads, int32_t broker, const char *path)
{
	struct broker_load *load = load_of(loads, broker);

	for (size_t d = 0; d < load->n_dirs; d++)
		if (str_same(load->dirs[d].path, path))
			return (uint16_t)d;
	*array_push(load->dirs, load->n_dirs, load->cap_dirs) =
		(struct dir_load){ .path = mem_strdup_or_null(path) };
	return (uint16_t)(load->n_dirs - 1);
}

static int largest_first(const void *a, const void *b)
{
	const int64_t *x = a, *y = b;

	return (*x < *y) - (*x > *y);
}

static void sort_sizes(struct sizes *sizes)
{
	if (sizes->n > 1)
		qsort(sizes->v, sizes->n, sizeof(*sizes->v), largest_first);
}

static void merge_changes(struct broker_load *load)
{
	struct sizes *any = &load->any, *added = &load->added, *removed = &load->removed;
	size_t n_old = any->n, n_all = any->n + added->n, n_removed = 0;

	if (added->n + removed->n == 0)
		return;
	sort_sizes(added);
	sort_sizes(removed);
	array_reserve(any->v, any->cap, n_all);
	for (size_t to = n_all; added->n > 0;) {
		bool is_old = n_old > 0 && any->v[n_old - 1] < added->v[added->n - 1];

		any->v[--to] = is_old ? any->v[--n_old] : added->v[--added->n];
	}
	for (size_t i = 0; i < n_all; i++)
		if (n_removed < removed->n && any->v[i] == removed->v[n_removed])
			n_removed++;
		else
			any->v[i - n_removed] = any->v[i];
	any->n = n_all - n_removed;
	removed->n = 0;
}

void loads_add(struct plan_loads *loads, const struct log_step *step, int sign)
{
	struct broker_load *load = load_of(loads, step->broker);
	struct dir_load *dir = &load->dirs[step->dir];
	uint64_t bytes = step->bytes > 0 ? (uint64_t)(sign * step->bytes) : 0;

	load->counts[step->type] += (size_t)sign;
	load->counts[COUNT_NAMED] += step->type == STEP_ADD && dir->path ? (size_t)sign : 0;
	if (step->type == STEP_ADD && !dir->path) {
		struct sizes *changes = sign > 0 ? &load->added : &load->removed;

		*array_push(changes->v, changes->n, changes->cap) = step->bytes;
		if (load->removed.n > load->counts[STEP_ADD]) /* bounds the memory */
			merge_changes(load);
	} else if (step->type == STEP_ADD || step->type == STEP_DIR_IN) {
		dir->bytes_in += bytes;
		dir->n_in += (size_t)sign;
		dir->n_unsized += step->bytes < 0 ? (size_t)sign : 0;
	} else {
		dir->bytes_out += bytes;
		dir->n_out += (size_t)sign;
	}
}

size_t loads_count(struct plan_loads *loads, int32_t broker, int what)
{
	return load_of(loads, broker)->counts[what];
}

static void add_pending(const struct pending_log *log, void *loads)
{
	const struct broker *br = log->br;
	uint16_t dir =
		loads_dir(loads, br->id, log->dir < 0 ? NULL : br->disks->dirs[log->dir].path);
	struct broker_load *load = load_of(loads, br->id);
	struct pending_sums *sums = &load->dirs[dir].pending;
	int64_t *bytes = log->type == LOG_ARRIVES ? &sums->bytes_in : &sums->bytes_out;

	*bytes = disk_bytes_plus(*bytes, log->bytes);
	sums->n_out += log->type != LOG_ARRIVES;
	load->counts[COUNT_LEAVING] += log->type == LOG_LEAVES_BROKER;
}

void loads_read_pending(struct plan_loads *loads, const struct cluster *cl)
{
	for (size_t i = 0; i < loads->n; i++) {
		loads->v[i].counts[COUNT_LEAVING] = 0;
		for (size_t d = 0; d < loads->v[i].n_dirs; d++)
			loads->v[i].dirs[d].pending = (struct pending_sums){ 0 };
	}
	plan_each_pending_log(cl, add_pending, loads);
}

static size_t remaining(size_t n, size_t n_removed)
{
	return n > n_removed ? n - n_removed : 0;
}

size_t loads_final_replicas(struct plan_loads *loads, const struct broker *br)
{
	const struct broker_load *load = load_of(loads, br->id);

	return remaining(br->replicas + load->counts[STEP_ADD],
		load->counts[STEP_REMOVE] + load->counts[COUNT_LEAVING]);
}

/*
 * Kafka creates a log in the online dir with the fewest logs (LogManager.nextLogDirs), but not in
 * a cordoned one. The order of the new logs is assumed to be largest first.
 */
static void place_any(const struct sizes *any, const struct disks *ds, struct dir_load *dirs)
{
	size_t next = 0;

	if (disks_unread(ds) == ds->n_dirs || disks_are_cordoned(ds))
		return;
	for (size_t level = 0; next < any->n;) {
		size_t fewest = SIZE_MAX;

		for (size_t d = 0; d < ds->n_dirs && next < any->n; d++) {
			size_t n_logs =
				dirs[d].n_in + ds->dirs[d].n_replicas + ds->dirs[d].n_future;

			if (ds->dirs[d].error || ds->dirs[d].is_cordoned)
				continue;
			if (n_logs == level) {
				int64_t bytes = any->v[next++];

				dirs[d].bytes_in += bytes > 0 ? (uint64_t)bytes : 0;
				dirs[d].n_unsized += bytes < 0;
				dirs[d].n_in++;
				n_logs++;
			}
			fewest = n_logs < fewest ? n_logs : fewest;
		}
		level = fewest;
	}
}

static int64_t added_to(const struct dir_load *dir)
{
	return disk_bytes_plus(sum_bytes(dir->bytes_in), dir->pending.bytes_in);
}

static int64_t after_freeing(int64_t bytes, const struct dir_load *dir)
{
	int64_t freed = disk_bytes_plus(sum_bytes(dir->bytes_out), dir->pending.bytes_out);

	return bytes > freed ? bytes - freed : 0;
}

/* Log dirs that share a volume fill it together. */
static void sum_volume(struct dir_use *use, const struct plan_facts *fa, const struct broker *br,
	const struct disk_dir *dir, const struct dir_load *dirs)
{
	const struct disks *ds = br->disks;

	use->volume = plan_volume(fa, br->id, dir);
	use->peak = disk_bytes_plus(0, use->volume.used);
	for (size_t d = 0; d < ds->n_dirs; d++)
		if (plan_dirs_share_space(fa, br->id, dir, &ds->dirs[d])) {
			use->peak = disk_bytes_plus(use->peak, added_to(&dirs[d]));
			use->has_unsized |= dirs[d].n_unsized > 0;
		}
	use->final = use->peak;
	for (size_t d = 0; d < ds->n_dirs; d++)
		if (plan_dirs_share_space(fa, br->id, dir, &ds->dirs[d]))
			use->final = after_freeing(use->final, &dirs[d]);
}

struct dir_use *loads_use(
	struct plan_loads *loads, const struct plan_facts *fa, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct broker_load *load = load_of(loads, br->id);
	struct dir_load *dirs = mem_array(ds->n_dirs, sizeof(*dirs));
	struct dir_use *uses = mem_array(ds->n_dirs, sizeof(*uses));

	for (size_t d = 0; d < ds->n_dirs; d++) {
		uint16_t at = loads_dir(loads, br->id, ds->dirs[d].path);

		dirs[d] = load->dirs[at];
	}
	merge_changes(load);
	place_any(&load->any, ds, dirs);
	for (size_t d = 0; d < ds->n_dirs; d++) {
		struct dir_use *use = &uses[d];
		const struct pending_sums *pending = &dirs[d].pending;
		int64_t most_logs = disk_bytes_plus(added_to(&dirs[d]), ds->dirs[d].size_bytes);

		sum_volume(use, fa, br, &ds->dirs[d], dirs);
		use->final_logs = after_freeing(most_logs, &dirs[d]);
		use->n_final =
			remaining(dirs[d].n_in + ds->dirs[d].n_replicas + ds->dirs[d].n_future,
				dirs[d].n_out + pending->n_out);
		use->receives = dirs[d].n_in > 0 && !ds->dirs[d].error;
	}
	mem_free(&dirs);
	return uses;
}
