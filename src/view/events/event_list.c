/* SPDX-License-Identifier: Apache-2.0 */
/* The list of events, newest first. it->of is a struct timeline_event, and its id is the key. */
#include "view/events/event_views.h"

const struct timeline_event *event_named(const struct view *view, const char *id)
{
	int64_t number;

	if (!view->world->timeline || !str_to_i64(id, 1, INT64_MAX, &number))
		return NULL;
	return timeline_find(view->world->timeline, (uint64_t)number);
}

const char *event_time_text(const struct timeline_event *ev, wall_ms now, struct arena *ar)
{
	bool is_exact = !ev->from.ms || ev->kind == TIMELINE_GAP;

	return units_since(arena_alloc(ar, UNITS_TEXT_MAX), ev->at, is_exact, now);
}

const char *event_line(const struct timeline_event *ev, wall_ms now, struct arena *ar)
{
	return arena_printf(ar, "%s %s %s", event_time_text(ev, now, ar),
		timeline_kind_name(ev->kind), event_text(ev, ar));
}

struct cell event_sign(const struct timeline_event *ev)
{
	enum severity severity = timeline_severity(ev);

	if (ev->kind == TIMELINE_GAP)
		return cell_of(CELL_DIM, "?");
	if (severity != SEVERITY_INFO)
		return cell_of(severity == SEVERITY_ERROR ? CELL_WRONG : CELL_DEGRADED,
			ev->is_reconstructed ? "r" : "!");
	return ev->is_reconstructed ? cell_of(CELL_DIM, "r") : cell_of(CELL_NORMAL, "");
}

static const struct timeline_event *event_of(const struct item *it)
{
	return it->of;
}

/* Sorts as the events happened, also where the clock stepped back. */
static struct value get_time(const struct item *it)
{
	return value_ranked(
		-(int64_t)it->at, CELL_NORMAL, event_time_text(it->of, it->now, it->ar));
}

static struct value get_utc(const struct item *it)
{
	return value_ranked(-(int64_t)it->at, CELL_DIM,
		units_rfc3339(arena_alloc(it->ar, UNITS_TEXT_MAX), event_of(it)->at));
}

static struct value get_sign(const struct item *it)
{
	return value_ranked(timeline_severity(it->of), CELL_NORMAL, event_sign(it->of).text);
}

static struct value get_kind(const struct item *it)
{
	return value_text(timeline_kind_name(event_of(it)->kind));
}

static struct value get_text(const struct item *it)
{
	if (it->is_for_program)
		return value_text(event_text(it->of, it->ar));
	return value_text(event_sentence(it->of, it->ar));
}

static struct value get_partitions(const struct item *it)
{
	return value_of(VALUE_COUNT, event_of(it)->n_partitions);
}

static struct value has_severity(const struct item *it)
{
	const struct timeline_event *ev = it->of;

	/* Of an outage in a gap, kafops may know only the end. */
	return value_of(VALUE_BOOL,
		timeline_severity(ev) >= it->arg || (ev->is_reconstructed && ev->n_online > 0));
}

static struct value get_brokers(const struct item *it)
{
	return condition_one_broker(it, event_of(it)->broker);
}

static const struct field fields[] = {
	{ get_time, "TIME", "time", FIELD_BIG_FIRST, .min = 11 },
	{ get_sign, "!", "sign", FIELD_BIG_FIRST, .min = 1 },
	{ get_kind, "EVENT", "event", FIELD_BY_TEXT, .min = EVENT_KIND_COLUMNS, .fit = 32,
		.need = NEED_NEVER },
	{ get_text, "WHAT", "text", FIELD_BY_TEXT | FIELD_GROWS, .min = 80, .max = 400 },
	{ get_partitions, "PARTS", "partitions", FIELD_AMOUNT, .min = 7, .need = 1 },
	{ get_utc, "UTC", "at", FIELD_BIG_FIRST, .min = 24, .need = 2 },
	{ has_severity, .arg = SEVERITY_ERROR, .word = "offline",
		"partitions or a log dir went offline" },
	{ has_severity, .arg = SEVERITY_WARNING, .word = "problem",
		"something went down, offline or out of sync" },
	{ field_bool, .arg = offsetof(struct timeline_event, is_reconstructed),
		.word = "reconstructed", "kafops didn't see it happen" },
	BROKER_CONDITION(get_brokers),
	{ 0 },
};

static size_t count(struct view *view)
{
	return view->world->timeline ? timeline_count(view->world->timeline) : 0;
}

static bool load(struct item *it)
{
	const struct timeline *tl = it->view->world->timeline;

	if (it->at >= timeline_count(tl))
		return false;
	it->of = timeline_at(tl, timeline_count(tl) - 1 - it->at);
	return true;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_printf(it, "%llu", (unsigned long long)event_of(it)->id);
}

/* The name of a topic also finds the broker that took the topic offline. */
static const char *search_text(const struct item *it)
{
	const struct timeline_event *ev = it->of;
	SCOPED_STRBUF(sb);

	strbuf_printf(&sb, "%s %s", event_line(ev, it->now, it->ar), event_sentence(ev, it->ar));
	for (size_t i = 0; i < ev->n_rows; i++) {
		if (i > 0 && str_same(ev->rows[i].topic, ev->rows[i - 1].topic))
			continue;
		strbuf_putc(&sb, ' ');
		strbuf_put(&sb, ev->rows[i].topic);
	}
	return strbuf_to_arena(&sb, it->ar);
}

static void style(const struct item *it, struct row *row)
{
	uint8_t of_sign = event_sign(it->of).style;

	row->cells[view_column(&event_list, "sign")].style = of_sign;
	row->style = of_sign == CELL_DIM ? CELL_DIM : CELL_NORMAL;
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		strbuf_put(out, event_line(it.of, it.now, it.ar));
}

static void describe(struct view *view)
{
	const struct timeline *tl = view->world->timeline;

	if (view->qu.n_words > 0)
		view_title(view, "%s of ", view_shown(view));
	view_title(view, "%s", view_all(view));
	if (view->n_all > 0) {
		view_title(view, "; oldest %s", UNITS_MOMENT(timeline_at(tl, 0)->at, view->now));
		view_legend(view, "! problem   r reconstructed afterwards   ? not recorded");
	}
	if (tl && timeline_warning(tl))
		view_line(view, CELL_WRONG, "%s", timeline_warning(tl));
	view_empty(
		view, "No event has been recorded yet. Changes of the cluster will appear here.");
}

const struct view_type event_list = {
	.tab = "events",
	.where = IN_EVENTS,
	.has_details = true,
	.rebuild_on = VIEW_EVENTS,
	.describe = describe,
	.opens = &event_row_list,
	.copy = copy,
	.fields = fields,
	.noun = "event",
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.order_text = "newest first",
	.tie_text = "newest",
	.style = style,
};
