/* SPDX-License-Identifier: Apache-2.0 */
/* The replication throttles, and the fields of `kafops throttles`. it->of is a struct throttle. */
#include "core/problems/problems.h"
#include "core/throttles/held_replicas.h"
#include "core/throttles/throttle_advice.h"
#include "view/list/advice.h"
#include "view/list/view.h"

#define MEMBER(name) .arg = offsetof(struct throttle, name)

static const struct throttle *throttle(const struct item *it)
{
	return it->of;
}

static struct value get_value(const struct item *it)
{
	const struct throttle *to = it->of;
	int64_t rate = throttle_rate(to);

	if (item_is_batch(it) && (it->form == FORM_DATA || rate < 0))
		return value_text(it->form == FORM_DATA || to->value[0] ? to->value : "none");
	return value_ranked(rate < RANK_LAST ? rate : RANK_LAST - 1, CELL_NORMAL,
		to->is_ignored && !item_is_batch(it) ? "no effect"
						     : throttle_limit_text(to, it->ar));
}

static struct value get_moves(const struct item *it)
{
	const struct throttle *to = it->of;

	if (to->is_ignored && item_is_batch(it) && it->form != FORM_DATA)
		return value_text("no effect");
	if (to->lacks_list && it->form != FORM_DATA && it->form != FORM_ORDER)
		return value_text(item_is_batch(it) ? "no effect" : "no list");
	if (to->use == THROTTLE_CATCH_UP && it->form != FORM_DATA && it->form != FORM_ORDER)
		return value_text("catch-up");
	if (item_is_batch(it))
		return to->n_serves > 0 || to->is_whole
			? value_replicas(it, to->serves, to->n_serves)
			: value_unknown();
	if (it->form == FORM_ORDER || to->use == THROTTLE_UNCERTAIN)
		return value_if(it->form == FORM_ORDER, VALUE_COUNT, (int64_t)to->n_serves);
	if (to->use != THROTTLE_LEFT)
		return value_so_far(to->is_whole, VALUE_COUNT, (int64_t)to->n_serves);
	return throttle_is_new(it->cl, it->view->world->throttle_notes, it->policy, to, it->now)
		? value_text("new")
		: value_ranked(0, CELL_DEGRADED, "leftover");
}

/* Only for batch: it->extra is a struct held_replicas. */
static struct value get_held(const struct item *it)
{
	size_t n;
	const struct replica_name *held = held_replicas_by(it->extra, it->cl, it->of, it->ar, &n);

	return value_replicas(it, held, n);
}

static struct value has_use(const struct item *it)
{
	enum throttle_use use = throttle(it)->use;

	return value_if(use != THROTTLE_UNCERTAIN, VALUE_BOOL, use == it->arg);
}

static struct value is_ignored(const struct item *it)
{
	const struct throttle *to = it->of;
	bool is_default = !to->topic && to->broker == BROKER_NONE;

	return value_if(!is_default || to->use != THROTTLE_UNCERTAIN, VALUE_BOOL,
		to->is_ignored || to->lacks_list);
}

static struct value get_brokers(const struct item *it)
{
	return condition_one_broker(it, throttle(it)->broker);
}

static const struct field fields[] = {
	{ field_text, "APPLIES TO", "name", FIELD_GROWS | FIELD_SEARCH, MEMBER(owner), .min = 17,
		.fit = 17, .max = 256 },
	{ get_value, "VALUE", "value", FIELD_RIGHT, .min = 10, .json = "value" },
	{ get_moves, "MOVES", "serves", FIELD_AMOUNT, .min = 8, .json = "serves" },
	{ field_text, "SETTING", "setting", FIELD_GROWS | FIELD_BY_TEXT | FIELD_SEARCH,
		MEMBER(setting_name), .min = 39, .max = 46, .need = 1, .json = "setting" },
	{ field_text, MEMBER(name), .json = "name" },
	{ get_held, .json = "holds_back" },
	{ is_ignored, .json = "no_effect" },
	{ has_use, .arg = THROTTLE_LEFT, .json = "leftover", .word = "leftover",
		"was set for moves that are over" },
	{ has_use, .arg = THROTTLE_UNUSED, .word = "unused",
		"used by no move now; it may be set on purpose" },
	{ field_text, MEMBER(scope), .json = "scope", .word = "topic", "applies to a topic" },
	{ field_text, MEMBER(scope), .word = "broker", "applies to a broker" },
	BROKER_CONDITION(get_brokers),
	{ 0 },
};

static bool load(struct item *it)
{
	const struct throttles *all = problems_throttles_of(it->view->world->problems, it->cl);

	it->of = it->at < all->n ? &all->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_printf(it, "%s:%s/%d", throttle(it)->scope, throttle(it)->name,
		(int)throttle(it)->setting);
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, -(int)throttle(it)->use);
}

static void describe(struct view *view)
{
	const struct throttles *all = problems_throttles_of(view->world->problems, view->cl);
	const char *unread = view_counted(view, all->n_unread, "config");
	size_t n_new = 0;

	for (size_t i = 0; i < all->n; i++)
		n_new += throttle_is_new(view->cl, view->world->throttle_notes, view->world->policy,
			&all->v[i], view->now);
	view->is_partial = all->n_unread > 0;
	view_title(view, "%s, %zu leftover", view_all(view), all->n_leftover);
	if (n_new > 0)
		view_title(view, " (%zu new: a move may still start)", n_new);
	if (all->n_unread > 0)
		view_title(view, "; %s not read", unread);
	if (all->n_leftover > 0)
		view_title_highlight(view, CELL_DEGRADED, "leftover");
	if (all->has_unknown_run)
		view->foot[view->n_foot++] = cell_of(CELL_DEGRADED, TEXT_UNKNOWN_RUN);
	if (all->n_unread > 0)
		view_empty(view, "No throttle found so far. %s can't be read or %s not read yet.",
			unread, all->n_unread == 1 ? "is" : "are");
	else
		view_empty(view, "No replication throttle is set.");
}

static void row_head(const struct item *it, struct strbuf *out)
{
	strbuf_printf(out, "%s\n",
		advice_text(it->view,
			throttle_advice(it->cl, it->view->world->throttle_notes, it->policy, it->of,
				it->now, it->ar),
			it->ar));
	if (throttle(it)->broker != BROKER_NONE &&
		cluster_broker_alive(it->cl, throttle(it)->broker) == KNOW_ABSENT)
		strbuf_printf(out, "This command works when broker %d is up again:\n",
			throttle(it)->broker);
	throttle_put_command(out, it->cl, it->of, 1u << throttle(it)->setting, "  ");
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		throttle_put_command(out, it.cl, it.of, 1u << throttle(&it)->setting, NULL);
}

const struct view_type throttle_list = {
	.name = "throttles",
	.tab = "overview",
	.where = IN_THROTTLES,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.rebuild_on = VIEW_THROTTLE_CHANGES,
	.describe = describe,
	.enter = view_enter_named,
	.copy = copy,
	.fields = fields,
	.noun = "throttle",
	.load = load,
	.key = key_of,
	.order = order,
	.order_text = "leftover first",
	.tie_text = "name",
	.fits_shown = true,
	.row_head = row_head,
};
