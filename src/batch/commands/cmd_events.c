/* SPDX-License-Identifier: Apache-2.0 */
/* kafops events: what happened, oldest first. With --watch, it also records. */
#include <time.h>

#include "base/mem.h"
#include "batch/job.h"
#include "batch/watch.h"
#include "core/rates/full_dirs.h"
#include "core/timeline/store.h"
#include "view/text/event_text.h"

enum { CONFIG_TOPICS_MAX = 200 }; /* each costs a broker some milliseconds */

static const char *const event_fields[] = { "at", "event", "topic", "partition", "broker", "before",
	"after", "partitions", "reconstructed", "text", "from", "name", "run", "user", "offline",
	"cause", "isr_before", "isr_after", NULL };
static const char *const event_columns[] = { "at=TIME", "event", "text=WHAT", NULL };

struct event_item {
	const struct timeline_event *ev;
	const struct timeline_row *row; /* NULL: the item is the event itself */
};

struct event_items {
	struct event_item *v;
	bool is_table;
};

struct event_watch {
	uint64_t printed; /* a version of the timeline */
	char warning[2 * ERR_TEXT_MAX];
};

/* The table has local times, like the texts and --since. */
static json_t *local_time(wall_ms at)
{
	time_t seconds = (time_t)(at.ms / 1000);
	char text[UNITS_TEXT_MAX];
	struct tm tm;

	if (!localtime_r(&seconds, &tm) || !strftime(text, sizeof(text), "%F %T", &tm))
		return json_null();
	return json_text(text);
}

static const char *leader_text(int32_t leader, struct arena *ar)
{
	return leader == LEADER_UNKNOWN ? NULL : arena_printf(ar, "%d", leader);
}

static void put_values(json_t *item, const struct timeline_row *row, struct arena *ar)
{
	bool is_leader = row->kind == TIMELINE_LEADER_CHANGED ||
		row->kind == TIMELINE_PARTITION_CHANGED ||
		(row->kind == TIMELINE_DATA_LOST && !timeline_row_has_bytes(row));

	json_put(item, "before",
		json_text(is_leader ? leader_text(row->leader_before, ar) : row->before));
	json_put(item, "after",
		json_text(is_leader ? leader_text(row->leader_after, ar) : row->after));
	if (is_leader || row->kind == TIMELINE_ISR_SHRUNK || row->kind == TIMELINE_ISR_EXPANDED) {
		json_put(item, "isr_before", json_text(row->before));
		json_put(item, "isr_after", json_text(row->after));
	}
}

static void put_row(json_t *item, struct event_item it, bool is_table, struct arena *ar)
{
	const struct timeline_row *row = it.row;
	const char *change = event_row_text(row, ar);

	json_put(item, "event",
		json_text(arena_printf(
			ar, "%s%s", is_table ? "  " : "", timeline_kind_name(row->kind))));
	json_put(item, "topic", json_text(row->topic));
	json_put(item, "partition", batch_count(row->partition >= 0, row->partition));
	json_put(item, "partitions", batch_count(row->partition >= 0, 1));
	json_put(item, "offline",
		json_integer(row->leader_after == BROKER_NONE && row->leader_before >= 0));
	json_put(item, "cause", json_text(timeline_kind_name(it.ev->kind)));
	json_put(item, "text",
		json_text(arena_printf(ar, "%s%s%s%s", row->topic,
			row->partition >= 0 ? arena_printf(ar, " %d", row->partition) : "",
			*change ? ": " : "", change)));
	put_values(item, row, ar);
}

static json_t *item_of(struct event_item it, bool is_table)
{
	const struct timeline_event *ev = it.ev;
	wall_ms at = it.row ? it.row->at : ev->at;
	struct arena *ar = arena_new(1024);
	json_t *item = is_table ? json_object() : batch_nulls(event_fields);

	json_put(item, "at", is_table ? local_time(at) : batch_time(at));
	json_put(item, "broker", batch_count(ev->broker != BROKER_NONE, ev->broker));
	json_put(item, "reconstructed", json_boolean(ev->is_reconstructed));
	json_put(item, "from", batch_time(ev->from));
	json_put(item, "name", json_text(ev->name));
	json_put(item, "run", json_text(ev->run));
	json_put(item, "user", json_text(ev->user));
	if (it.row) {
		put_row(item, it, is_table, ar);
	} else {
		json_put(item, "event", json_text(timeline_kind_name(ev->kind)));
		json_put(item, "topic", json_text(ev->topic));
		json_put(item, "partition", batch_count(ev->partition >= 0, ev->partition));
		json_put(item, "before", json_text(ev->before));
		json_put(item, "after", json_text(ev->after));
		json_put(item, "partitions",
			batch_count(ev->kind != TIMELINE_GAP, ev->n_partitions));
		json_put(item, "offline", batch_count(ev->kind != TIMELINE_GAP, ev->n_offline));
		json_put(item, "text", json_text(event_text(ev, ar)));
	}
	if (!it.row && ev->n_rows == 1 && ev->rows->kind == ev->kind && ev->partition >= 0 &&
		!ev->run)
		put_values(item, ev->rows, ar);
	arena_free(&ar);
	return item;
}

static bool wants_topic(struct batch_job *job, const char *topic)
{
	return !job->pattern || (topic && batch_wants_text(job, topic));
}

static bool wants_row(struct batch_job *job, const struct timeline_row *row)
{
	return job->opt->with_partitions && wants_topic(job, row->topic);
}

/* A gap can hide events of any topic. */
static bool wants_event(struct batch_job *job, const struct timeline_event *ev)
{
	bool is_wanted = ev->kind == TIMELINE_GAP || wants_topic(job, ev->topic);

	for (size_t i = 0; !is_wanted && i < ev->n_rows; i++)
		is_wanted = wants_topic(job, ev->rows[i].topic);
	return is_wanted;
}

static json_t *stream_item(void *ctx, size_t at)
{
	const struct event_items *items = ctx;

	return item_of(items->v[at], items->is_table);
}

static void list_events(struct batch_job *job)
{
	const struct timeline *tl = job->world.facts.timeline;
	struct event_items *items = arena_alloc(job->ar, sizeof(*items));
	const struct timeline_event *ev;
	size_t n = 0, n_untimed = 0;
	bool has_begun = job->opt->since.ms == 0;

	items->is_table = job->opt->output == OUTPUT_TABLE && !job->opt->watch;
	items->v = arena_alloc(job->ar,
		(tl->n + (job->opt->with_partitions ? tl->n_rows : 0) + 1) * sizeof(*items->v));
	for (size_t i = 0; (ev = timeline_at(tl, i)); i++) {
		/* Of an event with a wrong time, only its place in the order is known. */
		if (!has_begun && timeline_is_future(ev->at, job->now)) {
			n_untimed += wants_event(job, ev);
			continue;
		}
		has_begun |= ev->at.ms >= job->opt->since.ms;
		if (job->opt->until_time.ms && timeline_earliest(ev).ms > job->opt->until_time.ms)
			continue;
		/* --watch prints an open event when it is complete. */
		if (ev->at.ms < job->opt->since.ms || (ev->is_open && job->opt->watch) ||
			!wants_event(job, ev))
			continue;
		items->v[n++] = (struct event_item){ ev, NULL };
		for (size_t r = 0; r < ev->n_rows; r++)
			if (wants_row(job, &ev->rows[r]))
				items->v[n++] = (struct event_item){ ev, &ev->rows[r] };
	}
	job->stream = (struct item_stream){ stream_item, .ctx = items, .n_items = n };
	batch_match_topics(job); /* a topic without events is no error */
	if (n_untimed > 0)
		batch_warn(job,
			"--since leaves out %s dated in the future, because the clock has stepped "
			"back",
			str_counted(job->ar, n_untimed, "event"));
	if (timeline_warning(tl))
		batch_warn(job, "%s", timeline_warning(tl));
	if (!job->cl->cluster_id && !job->opt->policy.expected_cluster_id)
		batch_warn(job, "the history is stored by cluster id, and the id is unknown. %s",
			cluster_id_advice(job->cl));
}

static void watch_end(void *state)
{
	mem_free(&state);
}

static bool print_event(struct watch *wa, const struct timeline_event *ev)
{
	bool is_ok = watch_print(wa, item_of((struct event_item){ ev, NULL }, false));

	for (size_t i = 0; is_ok && i < ev->n_rows; i++)
		if (wants_row(wa->job, &ev->rows[i]))
			is_ok = watch_print(
				wa, item_of((struct event_item){ ev, &ev->rows[i] }, false));
	return is_ok;
}

static void watch_disks(struct watch *wa)
{
	struct need_list needs = { 0 };

	full_dirs_add_needs(wa->job->cl, &needs);
	session_declare(wa->job->world.ss, wa, &needs);
}

static void watch_look(struct watch *wa, const struct changes *ch)
{
	const struct timeline *tl = wa->job->world.facts.timeline;
	const char *warning = timeline_warning(tl) ? timeline_warning(tl) : "";
	struct event_watch *watch = wa->state;

	if (!watch) {
		watch = wa->state = mem_zalloc(sizeof(*watch));
		watch->printed = tl->version;
	}
	watch_disks(wa);
	if (*warning && !str_same(warning, watch->warning))
		batch_say(warning);
	str_printf(watch->warning, sizeof(watch->warning), "%s", warning);
	for (size_t i = 0; watch->printed != tl->version && i < tl->n; i++) {
		const struct timeline_entry *en = tl->v[i];

		if (en->version > watch->printed && !en->ev.is_open && !en->is_revision &&
			wants_event(wa->job, &en->ev) && !print_event(wa, &en->ev))
			return;
	}
	watch->printed = tl->version;
}

/* Without ZooKeeper, kafops notices a changed config only if it requests the config. */
static bool reads_config(struct batch_job *job, const struct topic *tp)
{
	return job->cl->n_topics <= CONFIG_TOPICS_MAX && batch_wants_name(job, tp);
}

static size_t watch_topics(const struct batch_job *job, const char **names, size_t max)
{
	size_t n = 0;

	for (; session_polls_configs(job->world.ss) && job->cl->n_topics <= max &&
		n < job->cl->n_topics;
		n++)
		names[n] = job->cl->topics[n]->name;
	return n;
}

static const struct watch_ops watch_events = { watch_look, watch_end, watch_topics,
	.also_asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_ELIGIBLE };

const struct batch_command cmd_events = { .list = BATCH_NO_LIST,
	.nothing = "no event in this time",
	.fields = event_fields,
	.table_fields = event_columns,
	.parts = WORLD_EVENTS | WORLD_RUNS,
	.reads_config = reads_config,
	.only_looks = true,
	.run = list_events,
	.watch = &watch_events };
