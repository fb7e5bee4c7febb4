/* SPDX-License-Identifier: Apache-2.0 */
/* Sums up the space that a deletion of records returns to each log dir. */
#include <stdlib.h>

#include "base/array.h"
#include "base/minmax.h"
#include "core/change/check.h"
#include "core/change/delete_records.h"
#include "core/rates/full_dirs.h"

enum { DIRS_NAMED = 3 };

struct space_sum {
	struct freed_space *dirs; /* sorted by broker and log dir, until they are listed */
	size_t n;
	size_t n_unknown; /* replicas */
	int64_t least, most, segment_bytes;
	dur_ms delay;
};

static bool comes_before(const struct freed_space *x, const struct freed_space *y)
{
	return x->broker != y->broker ? x->broker < y->broker : x->dir < y->dir;
}

static void add_space(struct space_sum *sum, const struct freed_space *space)
{
	size_t at = lower_bound(i, sum->n, comes_before(&sum->dirs[i], space));

	if (at == sum->n || sum->dirs[at].dir != space->dir) {
		array_insert(sum->dirs, sum->n, at);
		sum->dirs[at] = (struct freed_space){ .broker = space->broker, .dir = space->dir };
	}
	sum->dirs[at].least = disk_bytes_plus(sum->dirs[at].least, space->least);
	sum->dirs[at].most = disk_bytes_plus(sum->dirs[at].most, space->most);
	sum->least = disk_bytes_plus(sum->least, space->least);
	sum->most = disk_bytes_plus(sum->most, space->most);
}

static void add_item(struct space_sum *sum, const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = command_item_topic(it, cl);
	const struct partition *pt = topic_partition_find(tp, it->partition);

	for (size_t i = 0; pt && i < pt->n_replicas; i++) {
		const struct broker *br = cluster_broker_find(cl, pt->ids[i]);
		struct freed_space space = cut_freed_space(cl, tp, pt->id, pt->ids[i], it->cut);

		sum->delay = dur_longer(sum->delay, cut_space_delay(tp, br));
		sum->segment_bytes = MAX(sum->segment_bytes, retention_of(tp, br).segment_bytes);
		if (space.dir)
			add_space(sum, &space);
		else
			sum->n_unknown++;
	}
}

/* -1: unknown. */
static double used_share(const struct disk_dir *dir)
{
	if (dir->total_bytes <= 0 || dir->usable_bytes < 0)
		return -1;
	return 1 - (double)dir->usable_bytes / (double)dir->total_bytes;
}

/* A log dir that is short of room comes first, because it is often the reason for the change. */
static int urgency_cmp(const void *a, const void *b)
{
	const struct freed_space *x = a, *y = b;

	if (dir_is_short(x->dir) != dir_is_short(y->dir))
		return dir_is_short(x->dir) ? -1 : 1;
	if (used_share(x->dir) != used_share(y->dir))
		return used_share(x->dir) > used_share(y->dir) ? -1 : 1;
	if (x->most != y->most)
		return x->most > y->most ? -1 : 1;
	return comes_before(y, x) - comes_before(x, y);
}

static void put_range(struct strbuf *text, int64_t least, int64_t most)
{
	if (least > 0)
		strbuf_printf(text, "%s to ", UNITS_BYTES(least));
	else
		strbuf_put(text, "up to ");
	strbuf_put(text, UNITS_BYTES(most));
}

static void put_dirs(struct strbuf *text, struct space_sum *sum, struct arena *ar)
{
	qsort(sum->dirs, sum->n, sizeof(*sum->dirs), urgency_cmp);
	strbuf_printf(text, "Within %s, at Kafka's next retention check, ", UNITS_DUR(sum->delay));
	for (size_t i = 0; i < sum->n && i < DIRS_NAMED; i++) {
		const struct freed_space *space = &sum->dirs[i];

		strbuf_printf(text, i == 0 ? "%d:%s gets back " : ", %d:%s ", space->broker,
			STR_QUOTE(space->dir->path, 60));
		put_range(text, space->least, space->most);
	}
	if (sum->n > DIRS_NAMED) {
		strbuf_printf(text, ", and all %s ", str_counted(ar, sum->n, "log dir"));
		put_range(text, sum->least, sum->most);
	}
	strbuf_putc(text, '.');
}

const char *cuts_space_text(
	const struct command *cm, enum item_state state, const struct cluster *cl, struct arena *ar)
{
	struct space_sum sum = { 0 };
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].state == state)
			add_item(&sum, &cm->items[i], cl);
	if (sum.n > 0)
		put_dirs(&text, &sum, ar);
	else
		strbuf_printf(&text, "Space returns within %s, at Kafka's next retention check.",
			UNITS_DUR(sum.delay));
	if (sum.n_unknown > 0)
		strbuf_printf(&text, " The space of %s is unknown.",
			str_counted(ar, sum.n_unknown, "replica"));
	if (sum.least < sum.most / 2)
		strbuf_printf(&text,
			" Each replica keeps the segment with its new start, of up to %s. To free "
			"that segment too, set segment.ms=10m while producers write.",
			UNITS_BYTES(sum.segment_bytes));
	mem_free(&sum.dirs);
	return strbuf_to_arena(&text, ar);
}
