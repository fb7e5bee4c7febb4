/* SPDX-License-Identifier: Apache-2.0 */
/* The replication throttles, and the fields of `kafops throttles`. it->of is a struct throttle. */
#include "core/problems/problems.h"
#include "throttle_text.h"
#include "view/list/view.h"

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

static struct value has_use(const struct item *it)
{
	enum throttle_use use = throttle(it)->use;

	return value_if(use != THROTTLE_UNCERTAIN, VALUE_BOOL, use == it->arg);
}

static const struct field fields[] = {
	{ get_owner, "APPLIES TO", "name", FIELD_GROWS, .min = 17, .fit = 17, .max = 256 },
	{ throttle_get_value, "VALUE", "value", FIELD_RIGHT, .min = 10, .json = "value" },
	{ throttle_get_moves, "MOVES", "serves", FIELD_AMOUNT, .min = 8, .json = "serves" },
	{ get_setting, "SETTING", "setting", FIELD_GROWS | FIELD_BY_TEXT, .min = 39, .max = 46,
		.need = 1, .json = "setting" },
	{ get_name, .json = "name" },
	{ throttle_get_held, .json = "holds_back" },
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
	static const int ranks[] = { [THROTTLE_LEFT] = 0,
		[THROTTLE_UNUSED] = 1,
		[THROTTLE_UNCERTAIN] = 2,
		[THROTTLE_SERVES] = 3,
		[THROTTLE_BESIDE] = 4,
		[THROTTLE_EMPTY] = 5 };

	return value_of(VALUE_NUMBER, ranks[throttle(it)->use]);
}

static void describe(struct view *view)
{
	throttles_describe(view, throttles(view));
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
	.copy = throttle_copy_command,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.order = order,
	.order_text = "leftover first",
	.tie_text = "name",
	.fits_shown = true,
	.row_head = throttle_advice,
};
