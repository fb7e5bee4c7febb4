/* SPDX-License-Identifier: Apache-2.0 */
/* The list of topics, and the fields of `kafops topics`. A row's key is the topic's name. */
#include <strings.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "core/select/choice.h"
#include "view/list/activity_fields.h"
#include "view/list/rate_fields.h"
#include "view/list/view.h"
#include "view/list/view_needs.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"
#include "view/text/topic_facts.h"
#include "view/topics/partition_fields.h"

enum { MINUTE_MS = 60000, STRIP_MIN = 12, STRIP_MAX = 32, ID_COLUMNS = 22 };

#define NO_GROUP "no-group"

static struct value get_partitions(const struct item *it)
{
	return value_if(topic_is_read(it->tp), VALUE_COUNT, (int64_t)it->tp->n_parts);
}

static struct value get_factor(const struct item *it)
{
	bool is_known = topic_is_read(it->tp) && it->tp->rf >= 0;
	int32_t low = 0, high = 0;

	if (is_known && it->form == FORM_SCREEN)
		topic_rf_range(it->tp, &low, &high);
	if (low != high)
		return value_text(item_printf(it, "%d-%d", low, high));
	return value_if(is_known, VALUE_NUMBER, it->tp->rf);
}

/* An unknown state sorts as ok, so that rows don't jump while details arrive. */
static struct value get_state(const struct item *it)
{
	enum topic_state state = health_topic(it->tp);

	if (it->form == FORM_ORDER)
		return value_of(VALUE_NUMBER, state == TOPIC_UNKNOWN ? TOPIC_OK : state);
	return state_value(it, state);
}

/* Within a state, the topic that is nearest to an outage comes first. */
static struct value get_order(const struct item *it)
{
	enum topic_state state = health_topic(it->tp);
	int64_t rank = get_state(it).n * (REPLICAS_MAX + 1);

	if (state == TOPIC_UNDER || state == TOPIC_UNDER_MIN)
		rank += partition_live_isr(topic_worst(it->tp));
	return value_of(VALUE_NUMBER, rank);
}

/* How long the state has lasted. Seconds would make a list of unhealthy topics flicker. */
static struct value get_state_for(const struct item *it)
{
	enum topic_state state = health_topic(it->tp);
	struct since since = topic_since(it->tp, state);
	dur_ms lasted = it->now.ms - since.at.ms;

	if (since.at.ms == 0)
		return value_none(state == TOPIC_OK);
	if (it->form == FORM_ORDER)
		return value_time(VALUE_AGE, since.at);
	if (lasted < MINUTE_MS)
		return value_ranked(0, CELL_NORMAL, since.exact ? "<1m" : NULL);
	return value_printf(it, 0, CELL_NORMAL, "%s%s", since.exact ? "" : "≥", UNITS_AGE(lasted));
}

/* The number of partitions that have the flag it->arg. */
static struct value get_flagged(const struct item *it)
{
	return value_so_far(topic_count_is_whole(it->tp, it->arg), VALUE_COUNT,
		topic_count(&it->tp->counts, it->arg));
}

/* Room for all partitions and a "?", so that a change of state moves no column. */
static size_t flagged_width(const struct item *it)
{
	return table_count_columns(it->tp->n_parts) + 1u;
}

static struct value get_known_size(const struct item *it)
{
	return value_if(it->tp->n_sized > 0, VALUE_BYTES, it->tp->size_bytes);
}

/* In batch, `extra` points to the result of cluster_size_is_whole. */
static struct value get_size(const struct item *it)
{
	bool is_whole;

	if (it->form == FORM_ORDER)
		return get_known_size(it);
	is_whole = it->extra ? *(const bool *)it->extra : cluster_size_is_whole(it->cl, it->tp);
	if (!is_whole && it->tp->n_sized == 0 && item_is_batch(it))
		return value_unknown();
	return value_size(it, is_whole, it->tp->size_bytes);
}

static struct value get_marked_size(const struct item *it)
{
	bool needs_number = it->form == FORM_DATA || it->form == FORM_ORDER || it->is_for_program;

	if (needs_number || !topic_is_tiered(it->tp) || it->tp->n_sized == 0)
		return get_size(it);
	return value_text(item_printf(it, "%s local",
		UNITS_BYTES_SO_FAR(it->tp->size_bytes, cluster_size_is_whole(it->cl, it->tp))));
}

static size_t size_width(const struct item *it)
{
	return topic_is_tiered(it->tp) ? sizeof("1.0 KiB? local") - 1 : 0;
}

static struct value get_created(const struct item *it)
{
	return value_time(VALUE_AGE, it->tp->created);
}

static struct value get_changed(const struct item *it)
{
	return value_time(VALUE_AGE, it->tp->last_change);
}

/* Partitions that aren't read yet may be worse, and may have other leaders. */
static const char *doubt(const struct item *it)
{
	return it->form == FORM_ORDER || topic_is_whole(it->tp) ? "" : "?";
}

static struct value get_worst_isr(const struct item *it)
{
	const struct partition *pt = topic_worst(it->tp);
	enum cell_style style = CELL_NORMAL;
	int32_t factor, live;

	if (!pt)
		return value_unknown();
	factor = partition_rf(pt);
	live = partition_live_isr(pt);
	if (live == 1 && factor > 1)
		style = CELL_WRONG;
	return value_printf(it, (int64_t)live * (REPLICAS_MAX + 1) - factor, style, "%d/%d%s", live,
		factor, doubt(it));
}

static struct value get_leaders(const struct item *it)
{
	size_t n;

	if (topic_count(&it->tp->counts, PT_KNOWN) == 0)
		return value_unknown();
	n = topic_leaders(it->tp);
	return value_printf(
		it, (int64_t)n, CELL_NORMAL, "%zu%s broker%s", n, doubt(it), n == 1 ? "" : "s");
}

static struct value get_overrides(const struct item *it)
{
	const struct kafka_config *config = &it->tp->config;
	bool is_known = fact_is_known(&it->tp->config_fact);
	json_t *settings;

	if (!is_known || !item_is_batch(it))
		return value_if(is_known, VALUE_COUNT, (int64_t)config->n);
	settings = json_object();
	for (size_t i = 0; i < config->n; i++)
		json_put(settings, config->v[i].key, json_text(config->v[i].value));
	return value_json(settings);
}

/* Sorts by the first 8 bytes. With FIELD_BY_TEXT, every change would sort all topics. */
static struct value get_id(const struct item *it)
{
	const char *s = it->tp->topic_id;
	uint64_t rank = 0;

	if (!s)
		return value_none(topic_is_read(it->tp) && !identity_is_guessed(&it->tp->identity));
	for (size_t i = 0; i < sizeof(rank); i++, s += *s != '\0')
		rank = rank << 8 | (unsigned char)*s;
	return value_ranked((int64_t)(rank >> 1), CELL_NORMAL, it->tp->topic_id);
}

static size_t id_width(const struct item *it)
{
	return it->tp->topic_id ? ID_COLUMNS : 0;
}

static int strip_columns(const struct view *view)
{
	return MIN(MAX(view->page.width / 7, STRIP_MIN), STRIP_MAX);
}

static struct value get_strip(const struct item *it)
{
	if (it->form == FORM_ORDER)
		return get_state(it);
	return value_cell(it, 0, partition_strip(it->ar, it->tp, strip_columns(it->view)));
}

static size_t strip_width(const struct item *it)
{
	return it->tp->n_parts;
}

static struct value is_mixed(const struct item *it)
{
	return value_if(topic_is_read(it->tp), VALUE_BOOL, it->tp->mixed_replication);
}

static struct value is_deleting(const struct item *it)
{
	enum know queue = cluster_deletion_queue(it->cl, NULL);

	return value_if(
		queue == KNOW_PRESENT || queue == KNOW_ABSENT, VALUE_BOOL, it->tp->deleting);
}

static struct value is_moving(const struct item *it)
{
	return value_if(topic_is_read(it->tp) && topic_moves_are_known(it->cl, it->tp), VALUE_BOOL,
		topic_count(&it->tp->counts, PT_MOVING));
}

static struct value is_internal(const struct item *it)
{
	return value_of(VALUE_BOOL, it->tp->internal);
}

static struct value is_selected(const struct item *it)
{
	const struct choice *marks = it->view->world->marks;

	return value_of(VALUE_BOOL, marks && choice_has(marks, it->tp));
}

/* The filter or the order uses the newest records or the groups, so both are read and shown. */
static bool wants_activity(const struct view *view)
{
	for (size_t i = 0; i < view->qu.n_words; i++) {
		const struct query_word *word = &view->qu.words[i];
		bool is_about_groups = !word->quoted && strcasecmp(word->text, NO_GROUP) == 0;

		if (word->field == QUERY_NEWEST || is_about_groups)
			return true;
	}
	const struct field *by = &view->type->fields[MAX(view->qu.sort_col, 0)];

	return by->get == activity_get_newest || by->get == activity_get_groups;
}

static const struct field fields[] = {
	{ topic_get_name, "TOPIC", "topic", FIELD_NAME, .min = 8, .fit = 42, .max = 256,
		.json = "topic" },
	{ get_partitions, "PARTS", "partitions", FIELD_AMOUNT, .min = 5, .fit = 16, .need = 3,
		.json = "partitions" },
	{ get_factor, "RF", "replication_factor", FIELD_RIGHT, .min = 3, .need = 4,
		.json = "replication_factor" },
	{ get_state, "STATE", "state", .min = 10, .json = "state" },
	{ get_state_for, "FOR", "state_for", FIELD_AMOUNT, .min = 5, .need = 2 },
	{ get_flagged, "URP", "under_replicated", FIELD_AMOUNT, PT_UNDER, .min = 4, .fit = 16,
		.width = flagged_width, .json = "under_replicated" },
	{ get_flagged, "OFFL", "offline", FIELD_AMOUNT, PT_OFFLINE, .min = 4, .fit = 16, .need = 1,
		.width = flagged_width, .json = "offline" },
	{ get_marked_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 8, .fit = 16, .width = size_width,
		.need = 5, .json = "size_bytes" },
	{ rate_get_records, "RECORDS/S", "records_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 9,
		.need = 6, .has_data = view_has_rates, .json = "records_per_s" },
	{ rate_get_bytes, "BYTES/S", "bytes_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 8,
		.need = 5, .has_data = view_has_rates, .json = "bytes_per_s" },
	{ get_created, "AGE", "age", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 4, .need = 6,
		.has_data = view_has_times, .json = "created_at" },
	{ get_worst_isr, "WORST ISR", "worst_isr", FIELD_RIGHT, .min = 9, .need = 7 },
	{ get_leaders, "LEADERS", "leaders", FIELD_RIGHT, .min = 11, .need = 8 },
	{ get_overrides, "OVERR", "overrides", FIELD_AMOUNT, .min = 5, .need = 9,
		.json = "overrides" },
	{ get_id, "TOPIC ID", "topic_id", FIELD_IF_ANY | FIELD_NEEDS_DATA, .min = ID_COLUMNS,
		.fit = ID_COLUMNS, .width = id_width, .need = 10, .json = "topic_id" },
	{ get_changed, "CHANGED", "changed", FIELD_RIGHT | FIELD_NEEDS_DATA, .min = 7, .need = 11,
		.has_data = view_has_times },
	{ get_strip, "PARTITIONS", "strip", FIELD_PICTURE, .min = 10, .fit = STRIP_MAX,
		.need = NEED_NEVER, .width = strip_width },
	{ activity_get_newest, "NEWEST RECORD", "newest", FIELD_AMOUNT | FIELD_NEEDS_DATA,
		.min = 13, .has_data = wants_activity, .json = "newest_record_at" },
	{ activity_get_groups, "GROUPS", "groups", FIELD_RIGHT | FIELD_NEEDS_DATA, .min = 6,
		.has_data = wants_activity, .json = "groups" },
	{ get_flagged, .arg = PT_UNDER_MIN, .json = "under_min_isr" },
	{ get_flagged, .arg = PT_AT_MIN, .json = "at_min_isr" },
	{ get_flagged, .arg = PT_NOT_PREFERRED, .json = "not_preferred" },
	{ get_known_size, .json = "size_bytes_known" },
	{ topic_get_source, .json = "from" },
	{ is_mixed, .json = "mixed_replication" },
	{ is_deleting, .json = "deleting" },
	{ is_moving, .json = "moving" },
	{ is_internal, .json = "internal" },
	{ rate_is_idle, .word = "idle", "had no writes in the last samples" },
	{ is_selected, .word = "selected", "is selected" },
	{ activity_has_no_group, .word = NO_GROUP,
		"has no consumer group with offsets or members" },
	LEADER_CONDITION(condition_get_leaders),
	BROKER_CONDITION(condition_get_replicas),
	SIZE_CONDITION(get_size),
	NEWEST_CONDITION(activity_get_age),
	{ 0 },
};

static enum verdict topic_word(const struct item *it, const struct query_word *word)
{
	return query_word_topic(word, it->tp);
}

static void style(const struct item *it, struct row *row)
{
	if (is_selected(it).n)
		row->mark = '*';
	else if (!topic_name_is_legal(it->tp->name))
		row->mark = '!';
	if (topic_is_old(it->cl, it->tp))
		row_set_old(row);
	else if (topic_is_provisional(it->cl, it->tp))
		row->style = CELL_DIM;
}

/* "2 partitions offline; 214 under-replicated; broker 7 down; ". Returns false if nothing is wrong.
 */
static bool title_problems(struct view *view)
{
	static const struct {
		unsigned flag;
		const char *word;
	} states[] = { { PT_OFFLINE, "offline" }, { PT_UNDER_MIN, "under min ISR" },
		{ PT_UNDER, "under-replicated" }, { PT_UNREADABLE, "unreadable" } };
	bool is_wrong = false;
	SCOPED_STRBUF(down);
	int room;

	for (size_t i = 0; i < sizeof(states) / sizeof(states[0]); i++) {
		uint32_t n = topic_count(&view->cl->totals, states[i].flag);

		if (n > 0 && is_wrong)
			view_title(view, "; %s %s", view_count(view, n), states[i].word);
		else if (n > 0)
			view_title(view, "%s%s %s", view->qu.n_words > 0 ? "cluster: " : "",
				view_counted(view, n, "partition"), states[i].word);
		is_wrong |= n > 0;
		if (n > 0)
			view_title_highlight(view,
				states[i].flag == PT_OFFLINE ? CELL_WRONG : CELL_DEGRADED,
				states[i].word);
	}
	if (is_wrong)
		view_title(view, "; ");
	room = view->page.width - (int)strlen(view_table(view)->title) - 1;
	if (brokers_put_down(&down, view->cl, view->now, room)) {
		view_title(view, "%s; ", down.s);
		view_title_highlight(view, CELL_DEGRADED, "down");
		is_wrong = true;
	}
	return is_wrong;
}

/* Problems come first, because a narrow terminal cuts off the end. */
static void title(struct view *view)
{
	const struct cluster *cl = view->cl;
	bool is_wrong;

	if (view->qu.n_words > 0)
		view_title(view, "%s of %s topics%s; ", view_shown(view),
			view_count(view, view->n_all), view_undecided(view));
	is_wrong = title_problems(view);
	unsigned done, total;

	if (cluster_is_reading(cl, &done, &total))
		view_title(view, "reading %s of %s; ", view_count(view, done),
			view_count(view, total));
	if (view->qu.n_words == 0)
		view_title(view, "%s, ", view_counted(view, view->n_all, "topic"));
	view_title(view, "%s",
		view_so_far(
			view, cl->n_partitions, cluster_assignments_are_whole(cl), "partition"));
	if (!is_wrong && cl->n_partitions > 0 && cluster_counts_are_whole(cl) &&
		topic_count(&cl->totals, PT_ALIVE_UNKNOWN) == 0)
		view_title(view, ": all in sync");
	if (!cluster_is_stale(cl))
		view_title_highlight(view, CELL_GOOD, "all in sync");
}

static struct column *column_named(struct view *view, const char *name)
{
	return view_column_at(view, view_column(view->type, name));
}

/* The columns that answer the present question get their room first. */
static void rank_columns(struct view *view)
{
	const struct topic_counts *totals = &view->cl->totals;

	if (wants_activity(view)) {
		column_named(view, "bytes")->need = 1;
		column_named(view, "partitions")->need = 2;
		column_named(view, "under_replicated")->need = 5;
		column_named(view, "offline")->need = 5;
		column_named(view, "state_for")->need = 6;
	} else if (topic_count(totals, PT_UNDER) + topic_count(totals, PT_UNDER_MIN) > 0) {
		column_named(view, "worst_isr")->need = 1;
	}
	if (view->qu.sort_col >= 0)
		view_column_at(view, view->qu.sort_col)->need = 0;
}

/* The strip comes right after the columns that 80x24 has. */
static void place_strip(struct view *view)
{
	enum { USUAL_WIDTH = 80, NEED_USUAL = 1, NEED_STRIP };
	struct column *strip = column_named(view, "strip");
	uint16_t usual[TABLE_COLUMNS_MAX];

	strip->min = strip->max = MIN(strip->min, strip_columns(view));
	if (view->page.width <= USUAL_WIDTH)
		return;
	table_layout(view_table(view), USUAL_WIDTH, usual);
	for (int i = 0; i < (int)view_table(view)->n_cols; i++) {
		struct column *col = view_column_at(view, i);

		if (usual[i] > 0)
			col->need = MIN(col->need, NEED_USUAL);
	}
	strip->need = MIN(strip->need, NEED_STRIP);
}

static void describe(struct view *view)
{
	const struct cluster *cl = view->cl;

	if (cl->topics_fact.know == KNOW_UNKNOWN && view->n_all == 0)
		view_title(view, "not read yet");
	else
		title(view);
	rank_columns(view);
	place_strip(view);
	if (wants_activity(view))
		view_line(view, CELL_DIM, ACTIVITY_LIMITS);
	view_explain_rates(view);
	polled_explain(view, POLL_DISKS, "Sizes");
	polled_explain(view, POLL_REASSIGNING, "Moves");
	polled_explain(view, POLL_TOPIC_CONFIGS, "Overrides and min ISR");
	if (view_table(view)->n_rows > 0)
		return;
	if (cl->zk.root.know == KNOW_ABSENT)
		view_empty(view,
			"Write the chroot once, after the last server, for example "
			"zk1:2181,zk2:2181/kafka");
	else if (view->n_all > 0)
		view_no_match(view, view->n_all, true, "topic");
	else if (cl->topics_fact.know == KNOW_UNREADABLE)
		view_empty(view, "/brokers/topics can't be read: %s", why_text(cl->topics_why));
	else if (cl->topics_fact.know == KNOW_ABSENT)
		view_empty(view,
			"/brokers/topics doesn't exist: this is not the root of a Kafka cluster.");
	else if (cl->topics_fact.know == KNOW_UNKNOWN)
		view_empty(view, "The list of topics hasn't been read yet.");
	else if (behaviour_of(cl)->hides_topics)
		view_empty(view,
			"The brokers list no topics. They list only topics on which this login has "
			"the right DESCRIBE.");
	else
		view_empty(view, "The cluster has no topics.");
}

/* The view's state is the number of selected topics at the last update. */
static bool filters_changed_selection(struct view *view)
{
	size_t *n_selected = view->state, before = *n_selected;

	*n_selected = view->world->marks ? choice_count(view->world->marks) : 0;
	for (size_t i = 0; *n_selected != before && i < view->qu.n_words; i++) {
		const struct field *field = field_of_word(fields, view->qu.words[i].text);

		if (field && field->get == is_selected)
			return true;
	}
	return false;
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	bool has_samples = view->reasons & (CHG_GROUPS | CHG_DISKS);

	return filters_changed_selection(view) || view_conditions_changed(view, ch) ||
		(has_samples && (view_needs_all_rates(view) || wants_activity(view)));
}

static bool depends_on_all_sizes(const struct view *view)
{
	for (size_t i = 0; i < view->qu.n_words; i++)
		if (view->qu.words[i].field == QUERY_SIZE)
			return true;
	return view->qu.sort_col > 0 && fields[view->qu.sort_col].get == get_marked_size;
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	need_topic_rows(needs, NEED_OFFSETS, view, shown);
	if (wants_activity(view)) {
		need_topic_rows(needs, NEED_ACTIVITY, view, shown);
		need_facts(needs, NEED_ACTIVITY);
	}
	if (view_needs_all_rates(view))
		need_facts(needs, NEED_RATES);
	if (depends_on_all_sizes(view))
		need_add(needs, (struct need){ .asks = ASK_DISKS });
}

const struct view_type topic_list = {
	.name = "topics",
	.tab = "topics",
	.where = IN_TOPICS,
	.has_details = true,
	.asks = ASK_METADATA,
	.state_size = sizeof(size_t),
	.describe_on = VIEW_ANY_CHANGE,
	.is_outdated = is_outdated,
	.describe = describe,
	.opens = &partition_list,
	.fields = fields,
	.topic_word = topic_word,
	.order = get_order,
	.order_text = "worst, then name",
	.tie_text = "name",
	.style = style,
	.needs = add_needs,
};
