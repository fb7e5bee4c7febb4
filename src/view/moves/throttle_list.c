/* SPDX-License-Identifier: Apache-2.0 */
/* The replication throttles, and the fields of `kafops throttles`. it->of is a struct throttle. */
#include "core/problems/held_replicas.h"
#include "core/problems/problems.h"
#include "core/reassign/throttle_advice.h"
#include "view/list/view.h"

enum { MOVES_NAMED = 3 };

static const struct throttle *throttle(const struct item *it)
{
	return it->of;
}

static struct value get_scope(const struct item *it)
{
	return value_text(throttle_scope(it->of));
}

static struct value get_name(const struct item *it)
{
	return value_text(throttle_name(it->of, arena_alloc(it->ar, VIEW_ARG_MAX), VIEW_ARG_MAX));
}

static struct value get_owner(const struct item *it)
{
	if (!throttle(it)->topic && throttle(it)->broker == BROKER_NONE)
		return value_ranked(it->at, CELL_NORMAL, "all brokers");
	return value_printf(
		it, it->at, CELL_NORMAL, "%s %s", get_scope(it).text, get_name(it).text);
}

static struct value get_setting(const struct item *it)
{
	return value_text(throttle_setting_name(throttle(it)->setting));
}

static struct value get_value(const struct item *it)
{
	const struct throttle *to = it->of;
	int64_t rate = throttle_rate(to);

	if (item_is_batch(it) && (it->form == FORM_DATA || rate < 0))
		return value_text(it->form == FORM_DATA || to->value[0] ? to->value : "none");
	return value_ranked(rate < RANK_LAST ? rate : RANK_LAST - 1, CELL_NORMAL,
		throttle_limit_text(to, it->ar));
}

static void push_replica(const struct throttle_move *replica, void *list)
{
	json_t *one = json_object();

	json_put(one, "topic", json_text(replica->topic));
	json_put(one, "partition", json_integer(replica->partition));
	json_put(one, "broker",
		replica->broker == BROKER_NONE ? json_null() : json_integer(replica->broker));
	json_push(list, one);
}

/* In a table "orders:0 orders:1 orders:2 and 40 more". */
static struct value list_moves(const struct item *it)
{
	const struct throttle *to = it->of;
	struct strbuf sb;

	if (it->form == FORM_DATA) {
		json_t *list = json_array();

		for (size_t i = 0; i < to->n_serves; i++)
			push_replica(&to->serves[i], list);
		return value_json(list);
	}
	if (to->n_serves == 0)
		return value_text("none");
	strbuf_init(&sb);
	for (size_t i = 0; i < to->n_serves && i < MOVES_NAMED; i++)
		strbuf_printf(
			&sb, "%s%s:%d", i ? " " : "", to->serves[i].topic, to->serves[i].partition);
	if (to->n_serves > MOVES_NAMED)
		strbuf_printf(&sb, " and %zu more", to->n_serves - MOVES_NAMED);
	return value_text(item_take(it, &sb));
}

static struct value get_moves(const struct item *it)
{
	const struct throttle *to = it->of;

	if (item_is_batch(it))
		return to->n_serves > 0 || to->is_whole ? list_moves(it) : value_unknown();
	if (it->form == FORM_ORDER || to->use == THROTTLE_UNCERTAIN)
		return value_if(it->form == FORM_ORDER, VALUE_COUNT, (int64_t)to->n_serves);
	if (to->use != THROTTLE_LEFT)
		return value_so_far(to->is_whole, VALUE_COUNT, (int64_t)to->n_serves);
	return throttle_is_new(it->cl, to, it->now) ? value_text("new")
						    : value_ranked(0, CELL_DEGRADED, "leftover");
}

/* Only for batch: it->extra is a struct held_replicas. */
static struct value get_held(const struct item *it)
{
	json_t *list = json_array();

	held_replicas_each(it->extra, it->cl, it->of, push_replica, list);
	return value_json(list);
}

static struct value has_use(const struct item *it)
{
	enum throttle_use use = throttle(it)->use;

	return value_if(use != THROTTLE_UNCERTAIN, VALUE_BOOL, use == it->arg);
}

static const struct field fields[] = {
	{ get_owner, "APPLIES TO", "name", FIELD_GROWS, .min = 17, .fit = 17, .max = 256 },
	{ get_value, "VALUE", "value", FIELD_RIGHT, .min = 10, .json = "value" },
	{ get_moves, "MOVES", "serves", FIELD_AMOUNT, .min = 8, .json = "serves" },
	{ get_setting, "SETTING", "setting", FIELD_GROWS | FIELD_BY_TEXT, .min = 39, .max = 46,
		.need = 1, .json = "setting" },
	{ get_name, .json = "name" },
	{ get_held, .json = "holds_back" },
	{ has_use, .arg = THROTTLE_LEFT, .json = "leftover", .word = "leftover",
		"was set for moves that are over" },
	{ has_use, .arg = THROTTLE_UNUSED, .word = "unused",
		"used by no move now; it may be set on purpose" },
	{ get_scope, .json = "scope", .word = "topic", "applies to a topic" },
	{ get_scope, .word = "broker", "applies to a broker" },
	{ 0 },
};

static const struct throttles *throttles(const struct view *view)
{
	return throttles_memo_of(problems_throttles(view->problems), view->cl);
}

static size_t count(struct view *view)
{
	return throttles(view)->n;
}

static bool load(struct item *it)
{
	it->of = it->at < throttles(it->view)->n ? &throttles(it->view)->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_printf(
		it, "%s:%s/%d", get_scope(it).text, get_name(it).text, (int)throttle(it)->setting);
}

static const char *search_text(const struct item *it)
{
	return item_printf(it, "%s %s", get_owner(it).text, get_setting(it).text);
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, -(int)throttle(it)->use);
}

static void describe(struct view *view)
{
	const struct throttles *all = throttles(view);
	const char *found = view_so_far(view, all->n, all->n_unread == 0, "throttle");
	const char *unread = view_counted(view, all->n_unread, "config");
	size_t n_leftover = 0, n_new = 0;

	for (size_t i = 0; i < all->n; i++) {
		n_leftover += all->v[i].use == THROTTLE_LEFT;
		n_new += throttle_is_new(view->cl, &all->v[i], view->now);
	}
	view_title(view, "%s, %zu leftover", found, n_leftover);
	if (n_new > 0)
		view_title(view, " (%zu new: a move may still start)", n_new);
	if (all->n_unread > 0)
		view_title(view, "; %s not read", unread);
	view_title_style(view, n_leftover > 0 ? CELL_DEGRADED : CELL_NORMAL);
	if (all->n > 0)
		view_no_match(view, found);
	else if (all->n_unread > 0)
		view_empty(view, "No throttle found so far. %s can't be read or %s not read yet.",
			unread, all->n_unread == 1 ? "is" : "are");
	else
		view_empty(view, "No replication throttle is set.");
}

static void row_head(const struct item *it, struct strbuf *out)
{
	strbuf_printf(out, "%s\n", throttle_advice(it->cl, it->of, it->now, it->ar));
	throttle_put_command(out, it->cl, it->of, 1u << throttle(it)->setting, "  ");
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		throttle_put_command(out, it.cl, it.of, 1u << throttle(&it)->setting, NULL);
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	struct item it;

	if (!view_item(view, key, &it))
		return false;
	if (throttle(&it)->topic)
		return view_target_set(to, &partition_list, throttle(&it)->topic);
	return throttle(&it)->broker != BROKER_NONE &&
		view_target_set(to, &broker_replica_list, get_name(&it).text);
}

const struct view_type throttle_list = {
	.name = "throttles",
	.tab = "overview",
	.where = IN_THROTTLES,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.rebuild_on = VIEW_THROTTLE_CHANGES,
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.order = order,
	.order_text = "leftover first",
	.tie_text = "name",
	.fits_shown = true,
	.row_head = row_head,
};
