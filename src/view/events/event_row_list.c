/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The partitions that one event changed, and the jumps to their topics and brokers.
 * The argument is the event's id. it->of is a struct timeline_row, and its index is the key.
 */
#include "view/events/event_views.h"

/* A search for the event can pass 20,000 others, which is too slow for each row. */
struct opened_event {
	const struct timeline_event *ev;
	uint64_t version; /* of the timeline, while `ev` is valid */
};

static const struct timeline_row *row_of(const struct item *it)
{
	return it->of;
}

static struct value get_partition(const struct item *it)
{
	return row_of(it)->partition < 0 ? value_none(true)
					 : value_of(VALUE_NUMBER, row_of(it)->partition);
}

static struct value get_time(const struct item *it)
{
	return value_time(VALUE_TIME, row_of(it)->at);
}

static struct value get_text(const struct item *it)
{
	const char *text = event_row_text(it->of, it->ar);

	return value_text(*text ? text : timeline_kind_name(row_of(it)->kind));
}

static bool went_offline(const struct timeline_row *row)
{
	return row->partition >= 0 && row->leader_after == BROKER_NONE &&
		row->leader_before != BROKER_NONE;
}

static struct value is_offline(const struct item *it)
{
	return value_of(VALUE_BOOL, went_offline(it->of));
}

static struct value get_order(const struct item *it)
{
	return value_of(VALUE_NUMBER, !went_offline(it->of));
}

static const struct field fields[] = {
	{ field_text, "TOPIC", "topic", FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH,
		offsetof(struct timeline_row, topic), .min = 12, .fit = 24, .max = TOPIC_NAME_MAX },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 4, .fit = 7 },
	{ get_time, "TIME", "time", .min = 10, .need = 1 },
	{ get_text, "CHANGE", "text", FIELD_BY_TEXT | FIELD_GROWS | FIELD_SEARCH, .min = 36,
		.max = 400 },
	{ is_offline, .word = "offline", "the partition lost its leader" },
	{ 0 },
};

static size_t count(struct view *view)
{
	struct opened_event *opened = view->state;

	opened->ev = event_named(view, view->arg);
	opened->version = view->world->versions.timeline;
	return opened->ev ? opened->ev->n_rows : 0;
}

static bool load(struct item *it)
{
	const struct opened_event *opened = it->view->state;
	const struct timeline_event *ev = opened->version == it->view->world->versions.timeline
		? opened->ev
		: event_named(it->view, it->view->arg);

	it->of = ev && it->at < ev->n_rows ? &ev->rows[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	*partition = (int32_t)it->at;
	return "row";
}

static void style(const struct item *it, struct row *row)
{
	if (went_offline(it->of))
		row->cells[view_column(&event_row_list, "text")].style = CELL_WRONG;
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		strbuf_put(out, row_of(&it)->topic);
}

/* The event that is open, or else the one of the row. */
static const struct timeline_event *event_under_cursor(const struct view *view, const char *key)
{
	return event_named(view, view->arg ? view->arg : key);
}

bool event_topic_target(const struct view *view, const char *key, struct view_target *to)
{
	const struct timeline_event *ev = event_under_cursor(view, key);
	struct item it;
	bool has_row = view->arg && view_item(view, key, &it);
	const char *topic;

	if (!ev)
		return false;
	topic = has_row ? row_of(&it)->topic : ev->topic;
	str_printf(
		to->key, sizeof(to->key), "%d", has_row ? row_of(&it)->partition : ev->partition);
	return topic && view_target_set(to, &partition_list, topic);
}

bool event_broker_target(const struct view *view, const char *key, struct view_target *to)
{
	const struct timeline_event *ev = event_under_cursor(view, key);

	to->type = &broker_replica_list;
	return ev && ev->broker != BROKER_NONE &&
		str_printf(to->arg, sizeof(to->arg), "%d", ev->broker);
}

static void describe(struct view *view)
{
	const struct timeline_event *ev = event_named(view, view->arg);
	struct arena *ar = view->page.text;

	if (!ev) {
		view_title(view, "Event");
		view_empty(view, "The history no longer has this event.");
		return;
	}
	view_title(view, "%s   %s (%s)", timeline_kind_name(ev->kind),
		event_time_text(ev, view->now, ar), UNITS_RFC3339(ev->at));
	view_title_highlight(view, event_sign(ev).style, timeline_kind_name(ev->kind));
	view_line(view, CELL_NORMAL, "%s", event_text(ev, ar));
	if (ev->kind == TIMELINE_DATA_LOST)
		view_line(view, CELL_NORMAL,
			"If a stopped broker has a copy, save the copy now. The broker "
			"truncates it at its start.");
	if (ev->is_reconstructed)
		view_line(view, CELL_DIM,
			"kafops didn't see this happen. Earlier changes may be missing.");
	if (ev->n_partitions > 0 && ev->n_rows == 0)
		view_empty(view, "The history no longer lists the %s of this event.",
			view_counted(view, ev->n_partitions, "partition"));
	else if (ev->topic)
		view_empty(
			view, "This event lists no partitions. {Event-topic} to open the topic.");
	else if (ev->broker != BROKER_NONE)
		view_empty(
			view, "This event lists no partitions. {Event-broker} to open the broker.");
	else
		view_empty(view, "This event lists no partitions.");
}

const struct view_type event_row_list = {
	.tab = "events",
	.where = IN_EVENT,
	.state_size = sizeof(struct opened_event),
	.rebuild_on = VIEW_EVENTS,
	.describe = describe,
	.enter = event_topic_target,
	.copy = copy,
	.fields = fields,
	.noun = "change",
	.count = count,
	.load = load,
	.key = key_of,
	.order = get_order,
	.order_text = "offline first",
	.tie_text = "time",
	.style = style,
};
