/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The partitions of one topic, and the fields of `kafops describe`.
 * The view's argument is the topic's name. A row's key is the partition's number.
 */
#include "core/cluster/assignment.h"
#include "core/cluster/types/ids.h"
#include "topic_head.h"
#include "view/list/duty_lines.h"
#include "view/list/rate_fields.h"
#include "view/list/view_needs.h"
#include "view/polled/polled_text.h"
#include "view/text/disk_text.h"
#include "view/text/topic_facts.h"
#include "view/topics/partition_fields.h"

enum { LIST_FIT = 28, LIST_MAX = 120 }; /* columns for a list of brokers */

struct opened_topic {
	uint64_t position; /* in the cluster's transitions */
	wall_ms deleted, recreated;
	size_t place; /* in cluster.topics, while topics_gen is the same */
	uint64_t topics_gen;
	size_t *labels; /* by broker: the width of its log dirs' labels, 0 until needed */
};

static struct value get_leader(const struct item *it)
{
	const struct partition *pt = it->pt;
	const char *sign = pt->flags & PT_NOT_PREFERRED ? "*" : "";

	if (!(pt->flags & PT_KNOWN))
		return value_unknown();
	if (it->form == FORM_DATA)
		return value_of(VALUE_NUMBER, pt->leader < 0 ? BROKER_NONE : pt->leader);
	if (pt->flags & PT_NO_LEADER)
		return value_ranked(pt->leader, CELL_NORMAL, "none");
	if (cluster_broker_alive(it->cl, pt->leader) == KNOW_ABSENT)
		return value_printf(it, pt->leader, CELL_NORMAL, "%d!", pt->leader);
	if ((pt->flags & PT_ALIVE_UNKNOWN) && it->form == FORM_SCREEN)
		sign = "?";
	if (*sign == '\0')
		return value_ranked(pt->leader, CELL_NORMAL, item_number(it, pt->leader));
	return value_printf(it, pt->leader, CELL_NORMAL, "%d%s", pt->leader, sign);
}

/* Gives each broker in "4! 1~ 2" the colour of its mark. */
static struct cell styled_replicas(const struct item *it, const char *text)
{
	static const uint8_t styles[] = { [REPLICA_OUT_OF_SYNC] = CELL_DEGRADED,
		[REPLICA_ADDING] = CELL_BUSY,
		[REPLICA_REMOVING] = CELL_BUSY,
		[REPLICA_BROKER_DOWN] = CELL_WRONG,
		[REPLICA_DIR_OFFLINE] = CELL_WRONG,
		[REPLICA_UNKNOWN] = CELL_DIM };
	size_t len = strlen(text);
	struct cell_attr *attrs = arena_alloc(it->ar, (len + 1) * sizeof(*attrs));
	const int32_t *id = it->pt->ids;

	for (size_t i = 0; i < len; i++) {
		if (text[i] == ' ')
			id++;
		else
			attrs[i].style = styles[health_replica(it->cl, it->pt, *id)];
	}
	return (struct cell){ .text = text, .n_attrs = (uint32_t)len, .attrs = attrs };
}

static struct value get_replicas(const struct item *it)
{
	const struct partition *pt = it->pt;

	if (it->form == FORM_DATA)
		return value_ids(pt->ids, pt->n_replicas);
	if (pt->n_replicas == 0)
		return value_ranked(RANK_LAST, CELL_NORMAL, "none");
	if (it->form == FORM_SCREEN)
		return value_cell(it, pt->ids[0], styled_replicas(it, partition_replicas_text(it)));
	return value_ranked(pt->ids[0], CELL_NORMAL, partition_replicas_text(it));
}

static struct value get_isr(const struct item *it)
{
	if ((it->pt->flags & PT_UNREADABLE) && it->form == FORM_SCREEN)
		return value_printf(it, 0, CELL_WRONG, "unreadable: %s", why_text(it->pt->why));
	return partition_get_isr(it);
}

static struct value get_state(const struct item *it)
{
	return state_value(it, it->tp->deleting ? TOPIC_DELETING : partition_state(it->pt));
}

/* A number from the partition's state node. */
static struct value state_number(const struct item *it, int32_t n)
{
	if (it->form == FORM_ORDER)
		return value_if(it->pt->flags & PT_KNOWN, VALUE_NUMBER, n);
	if (it->pt->state.know != KNOW_PRESENT)
		return value_none(it->pt->state.know == KNOW_ABSENT);
	return value_if(n >= 0 || (!item_is_batch(it) && behaviour_of(it->cl)->has_znodes),
		VALUE_NUMBER, n);
}

static struct value get_leader_epoch(const struct item *it)
{
	return state_number(it, it->pt->leader_epoch);
}

static struct value get_controller_epoch(const struct item *it)
{
	return state_number(it, it->pt->controller_epoch);
}

static struct value get_changed(const struct item *it)
{
	if (it->form == FORM_ORDER || !behaviour_of(it->cl)->knows_times)
		return value_time(VALUE_AGE, it->pt->changed);
	return it->pt->changed.ms ? value_time(VALUE_TIME, it->pt->changed) : state_number(it, 0);
}

static struct value get_adding(const struct item *it)
{
	return topic_moves_are_known(it->cl, it->tp)
		? value_ids(partition_adding(it->pt), it->pt->n_adding)
		: value_unknown();
}

static struct value get_removing(const struct item *it)
{
	return topic_moves_are_known(it->cl, it->tp)
		? value_ids(partition_removing(it->pt), it->pt->n_removing)
		: value_unknown();
}

static struct value is_moving(const struct item *it)
{
	return value_if(
		topic_moves_are_known(it->cl, it->tp), VALUE_BOOL, it->pt->flags & PT_MOVING);
}

static struct value is_under(const struct item *it)
{
	return value_if(it->pt->flags & PT_KNOWN, VALUE_BOOL, it->pt->flags & PT_UNDER);
}

static struct value replicas_where(
	const struct item *it, bool (*test)(const struct item *it, int32_t id))
{
	int32_t *ids = arena_alloc(it->ar, (it->pt->n_replicas + 1u) * sizeof(*ids));
	size_t n = 0;

	if (!cluster_brokers_are_known(it->cl))
		return value_unknown();
	for (size_t i = 0; i < it->pt->n_replicas; i++)
		if (test(it, it->pt->ids[i]))
			ids[n++] = it->pt->ids[i];
	return value_ids(ids, n);
}

/* The broker is down, or the metadata reports the replica's log dir as offline. */
static bool is_offline(const struct item *it, int32_t id)
{
	return cluster_broker_alive(it->cl, id) == KNOW_ABSENT ||
		partition_is_offline_on(it->pt, id);
}

static struct value get_offline(const struct item *it)
{
	return replicas_where(it, is_offline);
}

/* The broker must return to lead, or must catch up. A deletion has blockers instead. */
static bool is_awaited(const struct item *it, int32_t id)
{
	const struct partition *pt = it->pt;

	if (it->tp->deleting)
		return false;
	if (pt->flags & PT_OFFLINE)
		return health_waits_for(it->cl, pt, id);
	return !ids_has(pt->isr, pt->n_isr, id) &&
		!ids_has(partition_removing(pt), pt->n_removing, id);
}

static struct value get_eligible(const struct item *it)
{
	const struct eligible *el = it->pt->eligible;

	return el && el->is_known ? value_ids(el->replicas.v, el->replicas.n) : value_unknown();
}

static struct value get_last_known(const struct item *it)
{
	const struct eligible *el = it->pt->eligible;

	return el && el->is_known ? value_ids(el->last_known.v, el->last_known.n) : value_unknown();
}

static struct value get_waiting_for(const struct item *it)
{
	if (it->pt->n_isr == 0 && behaviour_of(it->cl)->empties_isr &&
		health_candidates(it->pt).n == 0)
		return value_unknown();
	return it->pt->flags & PT_KNOWN ? replicas_where(it, is_awaited) : value_unknown();
}

/* Widths depend only on the assignment, so that a change of state moves no column. */
static size_t ids_width(const struct partition *pt)
{
	size_t width = 0;

	for (size_t i = 0; i < pt->n_replicas; i++)
		width += table_number_columns(pt->ids[i]) + (i > 0);
	return width;
}

static size_t leader_width(const struct item *it)
{
	int32_t highest = 0;

	for (size_t i = 0; i < it->pt->n_replicas; i++)
		highest = it->pt->ids[i] > highest ? it->pt->ids[i] : highest;
	return table_number_columns(highest) + 2u;
}

static size_t replicas_width(const struct item *it)
{
	return ids_width(it->pt) + it->pt->n_replicas;
}

static size_t isr_width(const struct item *it)
{
	return it->pt->flags & PT_UNREADABLE ? LIST_MAX : ids_width(it->pt);
}

static size_t label_width(const struct item *it, int32_t id)
{
	const struct opened_topic *opened = it->view->state;
	const struct cluster *cl = it->cl;
	size_t at = cluster_broker_place(cl, id);

	if (at == cl->n_brokers || cl->brokers[at]->id != id)
		return 1;
	if (opened->labels[at] == 0)
		opened->labels[at] = disks_label_columns(cl->brokers[at]->disks, it->ar);
	return opened->labels[at] ? opened->labels[at] : 1;
}

/* Room for each replica in any log dir of its broker, and for one replica that moves. */
static size_t where_width(const struct item *it)
{
	size_t width = replicas_width(it) + sizeof("> 100%") - 1, widest = 0;

	for (size_t i = 0; i < it->pt->n_replicas; i++) {
		size_t label = label_width(it, it->pt->ids[i]);

		width += label;
		widest = label > widest ? label : widest;
	}
	return width + widest;
}

static const struct field fields[] = {
	{ partition_get_number, "PART", "partition", FIELD_RIGHT, .min = 5, .json = "partition" },
	{ get_leader, "LEADER", "leader", FIELD_RIGHT, .min = 6, .fit = 13, .width = leader_width,
		.json = "leader" },
	{ get_replicas, "REPLICAS", "replicas", FIELD_GROWS, .min = 8, .fit = LIST_FIT,
		.max = LIST_MAX, .width = replicas_width, .json = "replicas" },
	{ get_isr, "ISR", "isr", FIELD_GROWS, .min = 3, .fit = LIST_FIT, .max = LIST_MAX,
		.width = isr_width, .json = "isr" },
	{ partition_get_under_since, "UNDER SINCE", "under_since", .min = 11, .need = 4 },
	{ partition_get_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 8, .need = 2,
		.has_data = view_has_disks },
	{ rate_get_records, "RECORDS/S", "records_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 9,
		.need = 4, .has_data = view_has_rates, .json = "records_per_s" },
	{ rate_get_bytes, "BYTES/S", "bytes_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 8,
		.need = 3, .has_data = view_has_rates, .json = "bytes_per_s" },
	{ partition_get_where, "WHERE", "where", FIELD_GROWS, .min = 8, .fit = LIST_FIT,
		.max = LIST_MAX, .need = 3, .width = where_width, .has_data = view_has_disks },
	{ get_state, "STATE", "state", .min = 10, .need = 1, .json = "state" },
	{ get_leader_epoch, "EPOCH", "leader_epoch", FIELD_AMOUNT, .min = 6, .need = 5,
		.json = "leader_epoch" },
	{ get_controller_epoch, "CTRL EPOCH", "controller_epoch", FIELD_AMOUNT, .min = 10,
		.need = NEED_NEVER },
	{ get_changed, "CHANGED", "changed", FIELD_RIGHT | FIELD_NEEDS_DATA, .min = 10, .need = 6,
		.has_data = view_has_times },
	{ topic_get_name, .json = "topic" },
	{ topic_get_source, .json = "from" },
	{ get_adding, .json = "adding_replicas" },
	{ get_removing, .json = "removing_replicas" },
	{ get_offline, .json = "offline_replicas" },
	{ get_waiting_for, .json = "waiting_for" },
	{ get_eligible, .json = "eligible_leader_replicas" },
	{ get_last_known, .json = "last_known_elr" },
	{ partition_get_replica_states, .json = "replica_states" },
	{ is_under, .json = "under_replicated" },
	{ is_moving, .json = "moving" },
	{ rate_is_idle, .word = "idle", "had no writes in the last samples" },
	LEADER_CONDITION(condition_get_leaders),
	BROKER_CONDITION(condition_get_replicas),
	SIZE_CONDITION(partition_get_size),
	{ 0 },
};

static void read_transitions(struct view *view, struct opened_topic *opened)
{
	const struct transition *tr;

	if (!view->is_built)
		opened->position = view->cl->transitions.end;
	while ((tr = transitions_next(&view->cl->transitions, &opened->position))) {
		if (tr->kind != TRANSITION_GAP && !str_same(tr->topic, view->arg))
			continue;
		if (tr->kind == TRANSITION_TOPIC_RECREATED ||
			(tr->kind == TRANSITION_TOPIC_CREATED && opened->deleted.ms))
			opened->recreated = tr->at;
		opened->deleted.ms = tr->kind == TRANSITION_TOPIC_DELETED ? tr->at.ms : 0;
	}
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct topic *tp = cluster_topic_find(view->cl, view->arg);

	read_transitions(view, view->state);
	for (size_t i = 0; ch && i < ch->n_topics; i++)
		if (ch->topics[i] == tp)
			return true;
	return (view->reasons & CHG_GROUPS) && view_needs_all_rates(view);
}

static size_t count(struct view *view)
{
	const struct topic *tp = cluster_topic_find(view->cl, view->arg);
	struct opened_topic *opened = view->state;

	if (!tp)
		return 0;
	opened->place = cluster_topic_place(view->cl, view->arg, NULL);
	opened->topics_gen = view->cl->topics_gen;
	opened->labels = arena_alloc(view->kept, (view->cl->n_brokers + 1) * sizeof(size_t));
	return tp->n_parts;
}

static bool load(struct item *it)
{
	const struct opened_topic *opened = it->view->state;

	if (opened->topics_gen == it->cl->topics_gen && opened->place < it->cl->n_topics)
		it->tp = it->cl->topics[opened->place];
	else
		it->tp = cluster_topic_find(it->cl, it->view->arg);
	it->pt = it->tp && it->at < it->tp->n_parts ? &it->tp->parts[it->at] : NULL;
	return it->pt != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_number(it, it->pt->id);
}

static enum verdict topic_word(const struct item *it, const struct query_word *word)
{
	return query_word_partition(word, it->pt);
}

static bool place(const struct item *it, struct row_place *out)
{
	*out = (struct row_place){ it->tp->name, it->pt->id, BROKER_NONE,
		.size = partition_get_size(it) };
	return true;
}

/* Only a problem changes a row's place. */
static struct value order(const struct item *it)
{
	enum topic_state state = partition_state(it->pt);

	return value_of(
		VALUE_NUMBER, state <= TOPIC_UNREADABLE && !it->tp->deleting ? state : TOPIC_OK);
}

static void describe_missing(struct view *view, wall_ms deleted)
{
	const char *when = UNITS_MOMENT(deleted, view->now);

	view_title_style(view, CELL_WRONG);
	if (behaviour_of(view->cl)->hides_topics && cluster_was_read(view->cl)) {
		view_title(view, "not listed");
		if (deleted.ms)
			view_title(view, " since %s", when);
		view_empty(view,
			"The brokers don't list this topic. It doesn't exist, is being deleted, or "
			"this login lacks the right DESCRIBE on it.");
	} else if (deleted.ms) {
		view_title(view, "deleted %s", when);
		view_empty(view, "The topic was deleted %s.", when);
	} else if (view->cl->topics_fact.know == KNOW_UNKNOWN) {
		view_title(view, "not read yet");
		view_empty(view, "The list of topics hasn't been read yet.");
	} else {
		view_title(view, "no such topic");
		view_empty(view, "The cluster has no topic with this name.");
	}
}

/* The help has the signs that don't fit. */
static void explain_sign(struct view *view, const char *entry)
{
	size_t used = view->legend ? strlen(view->legend) + strlen("   ") : 0;

	if (used + strlen(entry) < (size_t)view->page.width)
		view_legend(view, entry);
}

static void explain_signs(struct view *view, const struct topic *tp)
{
	static const char *const signs[] = { [REPLICA_IN_SYNC] = NULL,
		[REPLICA_OUT_OF_SYNC] = "~ out of sync",
		[REPLICA_ADDING] = "+ being added",
		[REPLICA_REMOVING] = "- being removed",
		[REPLICA_BROKER_DOWN] = "! broker down",
		[REPLICA_DIR_OFFLINE] = "x log dir offline",
		[REPLICA_UNKNOWN] = "? unknown" };
	bool is_sized = !view_has_disks(view) || cluster_size_is_whole(view->cl, tp);
	unsigned seen = is_sized ? 0 : 1u << REPLICA_UNKNOWN;

	for (size_t i = 0; i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++)
			seen |= 1u << health_replica(view->cl, &tp->parts[i], tp->parts[i].ids[j]);
	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
		if (signs[i] && (seen & 1u << i))
			explain_sign(view, signs[i]);
	if (topic_count(&tp->counts, PT_NOT_PREFERRED) > 0)
		explain_sign(view, "* not preferred");
	if (!is_sized || (tp->n_sized > 0 && topic_count(&tp->counts, PT_NO_LEADER) > 0))
		explain_sign(view, "size? at least");
}

/* A narrow view keeps no room for a copy between log dirs. The marks in REPLICAS imply the ISR. */
static void fit_narrow_view(struct view *view)
{
	enum { USUAL_WIDTH = 80, THREE_REPLICAS = sizeof("1:d1 2:d1 3:d1") - 1 };
	struct column *where = view_column_at(view, view_column(view->type, "where"));

	where->is_reason = view->page.width < USUAL_WIDTH;
	if (!where->is_reason)
		return;
	if (where->min > THREE_REPLICAS)
		where->min = THREE_REPLICAS;
	if (!view_is_sorted_by(view, "isr"))
		view_column_at(view, view_column(view->type, "isr"))->need = 4;
}

static void describe(struct view *view)
{
	const struct topic *tp = cluster_topic_find(view->cl, view->arg);
	const struct opened_topic *opened = view->state;

	view_title(view, "%s   ", view->arg);
	if (!tp) {
		describe_missing(view, opened->deleted);
		return;
	}
	topic_head(
		view, tp, opened->recreated.ms && tp->created.ms ? tp->created : opened->recreated);
	fit_narrow_view(view);
	explain_signs(view, tp);
	duty_lines_of_topic(view, tp->name);
	if (tp->node.know == KNOW_UNREADABLE)
		view_empty(view, "The topic's node can't be read: %s", why_text(tp->why));
	else if (tp->node.know == KNOW_UNKNOWN)
		view_empty(view, "The topic hasn't been read yet.");
	else
		view_empty(view, "The topic has no partitions.");
}

/* "orders-3", as Kafka names a partition. */
static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_printf(out, "%s-%s", view->arg, key);
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	to->type = &partition_page;
	return str_printf(to->arg, sizeof(to->arg), "%s-%s", view->arg, key);
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	need_topic(needs, NEED_OFFSETS | NEED_SIZES, view->arg);
	need_group(needs, NULL); /* any group may read the topic */
}

const struct view_type partition_list = {
	.tab = "topics",
	.where = IN_TOPIC,
	.asks = ASK_METADATA,
	.state_size = sizeof(struct opened_topic),
	.rebuild_on = CHG_TOPICS | CHG_BROKERS | CHG_DISKS,
	.describe_on = VIEW_WIDTH | CHG_GROUPS,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.noun = "partition",
	.count = count,
	.load = load,
	.key = key_of,
	.topic_word = topic_word,
	.place = place,
	.order = order,
	.order_text = "worst first",
	.tie_text = "partition",
	.style = partition_style,
	.needs = add_needs,
};
