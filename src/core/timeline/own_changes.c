/* SPDX-License-Identifier: Apache-2.0 */
/* Reads run files and journal records, whose times are the same for every process. */
#include "core/timeline/own_changes.h"

#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/change/intents.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"
#include "core/run/alarm.h"

enum { LAG_MS = 10000 }; /* another process can see the last changes of a run so much later */
enum { RESCUE_MS = 300000 };
enum { ALARM_HOLD_MS = 3000 }; /* a shorter alarm, or a shorter break in one, is no event */

/* False: the timeline has the event, or has dropped it. */
static bool is_missing(const struct timeline *tl, const struct timeline_event *ev)
{
	if (tl->n >= TIMELINE_EVENTS_MAX && ev->at.ms <= tl->v[0]->ev.at.ms)
		return false;
	for (size_t i = tl->n; i-- > 0 && tl->v[i]->latest.ms >= ev->at.ms;) {
		const struct timeline_event *old = &tl->v[i]->ev;

		if (old->at.ms == ev->at.ms && old->kind == ev->kind && str_same(old->run, ev->run))
			return false;
	}
	return true;
}

static struct timeline_entry *open_once(struct timeline *tl, const struct timeline_event *ev)
{
	return is_missing(tl, ev) ? timeline_open(tl, ev) : NULL;
}

static const char *result_of(const struct run *run, struct arena *ar)
{
	SCOPED_STRBUF(out);

	for (enum part_state state = PART_STATES; state-- > 0;)
		if (run->by_state[state] > 0)
			strbuf_printf(&out, "%s%zu %s", out.len ? ", " : "", run->by_state[state],
				part_state_names[state]);
	return strbuf_to_arena(&out, ar);
}

static void add_move(
	struct timeline *tl, const struct run *run, enum timeline_kind kind, struct arena *ar)
{
	bool is_end = kind == TIMELINE_MOVE_ENDED;
	struct timeline_event ev =
		timeline_event_of(kind, is_end ? run->ended_at : run->started_at);

	ev.run = run->id;
	ev.user = run->user;
	ev.after = is_end ? result_of(run, ar) : NULL;
	struct timeline_entry *en = ev.at.ms ? open_once(tl, &ev) : NULL;

	for (size_t i = 0; en && i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];
		const struct plan_entry *before = &part->original, *after = &part->target;
		bool is_undone = is_end && part->state != PART_DONE;

		timeline_add_row(tl, en,
			(struct timeline_row){ kind, part->target.partition, LEADER_UNKNOWN,
				LEADER_UNKNOWN,
				is_end && part->ended_at.ms ? part->ended_at : ev.at,
				part->target.topic,
				ids_text(before->replicas, before->n_replicas, ar),
				is_undone ? NULL
					  : ids_text(after->replicas, after->n_replicas, ar) });
		arena_clear(ar);
	}
	if (en)
		timeline_close(tl, en);
}

/* Such a run starts no move. It ends moves that another tool or account has started. */
static void add_cancel(struct timeline *tl, const struct run *run, struct arena *ar)
{
	struct timeline_event ev = timeline_event_of(TIMELINE_KAFOPS_CHANGE, run->started_at);
	const char *moves = str_counted(ar, run->n_parts, "move");

	if (run->n_parts == 1)
		moves = arena_printf(ar, "the move of %s:%d", run->parts->target.topic,
			run->parts->target.partition);
	ev.run = run->id;
	ev.user = run->user;
	ev.after = arena_printf(ar, "Cancel %s. Requested by %s.", moves,
		run->user ? run->user : "an unknown user");
	struct timeline_entry *en = ev.at.ms ? open_once(tl, &ev) : NULL;

	if (en)
		timeline_close(tl, en);
}

static void add_orders_and_throttles(struct timeline *tl, const struct run *run)
{
	for (size_t i = 0; i < run->n_notes; i++) {
		struct timeline_event ev =
			timeline_event_of(TIMELINE_KAFOPS_CHANGE, run->notes[i].at);

		ev.run = run->id;
		ev.after = run->notes[i].text;
		ev.user = run->notes[i].user;
		bool is_order = ev.user && !run_note_is_routine(&run->notes[i]);
		bool is_event = is_order || run->notes[i].kind == NOTE_THROTTLE;
		struct timeline_entry *en = is_event ? open_once(tl, &ev) : NULL;

		if (en)
			timeline_close(tl, en);
	}
}

void own_changes_add_runs(struct timeline *tl, const struct run_list *runs)
{
	struct arena *ar = arena_new(0);

	for (size_t i = 0; runs && i < runs->n; i++) {
		if (!runs->v[i].run)
			continue;
		if (runs->v[i].run->only_cancels)
			add_cancel(tl, runs->v[i].run, ar);
		else
			add_move(tl, runs->v[i].run, TIMELINE_MOVE_STARTED, ar);
		add_orders_and_throttles(tl, runs->v[i].run);
		add_move(tl, runs->v[i].run, TIMELINE_MOVE_ENDED, ar);
	}
	arena_free(&ar);
}

static const struct timeline_event *last_alarm(const struct timeline *tl, const char *run)
{
	for (size_t i = tl->n; i-- > 0;)
		if (tl->v[i]->ev.kind == TIMELINE_RUN_ATTENTION && str_same(tl->v[i]->ev.run, run))
			return &tl->v[i]->ev;
	return NULL;
}

static void add_alarm(struct timeline *tl, const struct run_entry *entry,
	const struct seen_alarms *seen, wall_ms recorded, struct arena *ar)
{
	const struct timeline_event *last = last_alarm(tl, entry->id);
	struct timeline_event ev = timeline_event_of(TIMELINE_RUN_ATTENTION, seen->since);
	struct run_alarm alarm = run_alarm_of(entry, ar);

	if (str_same(alarm.cause, last ? last->name : NULL))
		return;
	ev.run = entry->id;
	ev.name = alarm.cause;
	if (alarm.cause)
		ev.after = arena_printf(ar, "%s. %s", alarm.brief, alarm.detail);
	if (seen->is_late) {
		ev.is_reconstructed = true;
		ev.from = wall_latest(entry->run->started_at, recorded);
		ev.from.ms = MIN(ev.from.ms, ev.at.ms - 1);
	}
	timeline_close(tl, timeline_open(tl, &ev));
}

void own_changes_add_alarms(struct timeline *tl, const struct run_list *runs,
	struct seen_alarms *seen, wall_ms recorded)
{
	struct arena *ar = arena_new(0);
	bool is_first = seen->since.ms == 0;
	uint64_t hash = 0;

	for (size_t i = 0; runs && i < runs->n; i++) {
		const char *cause = run_alarm_of(&runs->v[i], ar).cause;

		if (cause)
			hash += hash_text(hash_text(HASH_START, runs->v[i].id), cause);
	}
	if (is_first || hash != seen->hash || seen->since.ms > tl->now.ms)
		*seen = (struct seen_alarms){ .hash = hash, .since = tl->now, .is_late = is_first };
	bool is_due = is_first || tl->now.ms - seen->since.ms >= ALARM_HOLD_MS;

	for (size_t i = 0; is_due && !seen->is_recorded && runs && i < runs->n; i++)
		if (runs->v[i].run)
			add_alarm(tl, &runs->v[i], seen, recorded, ar);
	seen->is_recorded |= is_due;
	arena_free(&ar);
}

bool own_changes_is_step(const struct record *re)
{
	return re->run || rescue_is_step(re->command);
}

/* Only the items of a command with an undo have the number. The others have "orders:3". */
int32_t own_changes_partition(const struct record_item *it)
{
	const char *colon = it->name ? strchr(it->name, ':') : NULL;

	if (it->has_key)
		return it->partition;
	return colon ? str_number(colon + 1, strcspn(colon + 1, " ")) : -1;
}

/* A row needs a topic. The change of a broker's setting is an event of its own. */
static bool has_values_of_topics(const struct record *re)
{
	bool has_values = false;

	for (size_t i = 0; i < re->n_items; i++) {
		if (!re->items[i].topic || !re->items[i].topic[0])
			return false;
		has_values |= re->items[i].before || re->items[i].after;
	}
	return has_values;
}

static void add_values(struct timeline *tl, struct timeline_entry *en, const struct record *re)
{
	for (size_t i = 0; i < re->n_items; i++) {
		const struct record_item *it = &re->items[i];

		timeline_add_row(tl, en,
			(struct timeline_row){ .kind = TIMELINE_KAFOPS_CHANGE,
				.partition = own_changes_partition(it),
				.leader_before = LEADER_UNKNOWN,
				.leader_after = LEADER_UNKNOWN,
				.at = re->at,
				.topic = it->topic,
				.before = it->before ? it->before : it->default_value,
				.after = it->after });
	}
}

/* The event of the intent has named all items. */
static void add_undone(struct timeline *tl, const struct record *re)
{
	const struct command_ops *ops = record_ops(re);
	struct timeline_event ev = timeline_event_of(TIMELINE_KAFOPS_CHANGE, re->at);
	size_t n_refused = record_count(re, OUTCOME_REFUSED);
	size_t n_unknown = record_count(re, OUTCOME_UNKNOWN);

	if (n_refused + n_unknown == 0)
		return;
	struct arena *ar = arena_new(0);
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s: ", why_text(re->command));
	if (re->n_items == RECORD_PART_MAX) /* the next part has the same time, so it is dropped */
		strbuf_put(&text, "at least ");
	if (n_refused > 0)
		strbuf_printf(&text, "%s refused or not sent%s",
			str_counted(ar, n_refused, ops->noun), n_unknown > 0 ? ", " : "");
	if (n_unknown > 0)
		strbuf_printf(
			&text, "%s with an unknown outcome", str_counted(ar, n_unknown, ops->noun));
	ev.name = re->command;
	ev.after = text.s;
	struct timeline_entry *en = open_once(tl, &ev);

	if (en)
		timeline_close(tl, en);
	arena_free(&ar);
}

void own_changes_add_record(struct timeline *tl, const struct record *re)
{
	struct timeline_event ev = timeline_event_of(TIMELINE_KAFOPS_CHANGE, re->at);

	if (re->phase == RECORD_OUTCOME && !own_changes_is_step(re))
		add_undone(tl, re);
	ev.name = re->command;
	ev.user = re->who.login;
	ev.after = re->effect;
	if (re->n_items == 1 && re->items[0].topic && re->items[0].topic[0])
		ev.topic = re->items[0].topic;
	if (re->phase != RECORD_INTENT || own_changes_is_step(re) || !is_missing(tl, &ev))
		return;
	/* The rows are only requests, so they don't count as changed partitions. */
	struct timeline_entry *en = timeline_open_saved(tl, &ev, 0);

	if (has_values_of_topics(re))
		add_values(tl, en, re);
	timeline_close(tl, en);
}

static bool requests_replicas(const struct timeline_event *rescue, const struct timeline_row *move)
{
	for (size_t i = 0; i < rescue->n_rows; i++) {
		const struct timeline_row *row = &rescue->rows[i];

		if (row->partition == move->partition && str_same(row->topic, move->topic))
			return str_same(move->after, row->after) ||
				str_same(move->after, row->before);
	}
	return false;
}

bool own_changes_rescue(const struct timeline *tl, const struct timeline_row *move)
{
	for (size_t i = tl->n; i-- > 0 && tl->v[i]->latest.ms >= move->at.ms - RESCUE_MS;) {
		const struct timeline_event *ev = &tl->v[i]->ev;
		bool is_rescue = ev->kind == TIMELINE_KAFOPS_CHANGE && rescue_is_command(ev->name);

		if (is_rescue && requests_replicas(ev, move))
			return true;
	}
	return false;
}

/* After the clock has stepped back, a later time of the run can be earlier than its start. */
static bool has_started(const struct run *run, wall_ms by)
{
	const wall_ms times[] = { run->watched_until, run->ended_at,
		run->n_notes > 0 ? run->notes[run->n_notes - 1].at : run->started_at };

	for (size_t i = 0; i < sizeof(times) / sizeof(*times); i++)
		if (times[i].ms && times[i].ms <= by.ms)
			return true;
	return run->started_at.ms <= by.ms;
}

static bool is_active(const struct run *run, wall_ms from, wall_ms to)
{
	return run && has_started(run, (wall_ms){ to.ms + LAG_MS }) &&
		(!run->ended_at.ms || run->ended_at.ms + LAG_MS >= from.ms);
}

bool own_changes_move(
	const struct run_list *runs, const char *topic, int32_t partition, wall_ms from, wall_ms to)
{
	for (size_t i = 0; runs && i < runs->n; i++)
		if (is_active(runs->v[i].run, from, to) &&
			run_find(runs->v[i].run, topic, partition))
			return true;
	return false;
}

/* The plan decides, because this process may not have read the run's latest throttles yet. */
bool own_changes_throttle(const struct run_list *runs, const char *topic, wall_ms from, wall_ms to)
{
	for (size_t i = 0; runs && i < runs->n; i++)
		if (is_active(runs->v[i].run, from, to) &&
			(!topic || run_find_topic(runs->v[i].run, topic)))
			return true;
	return false;
}
