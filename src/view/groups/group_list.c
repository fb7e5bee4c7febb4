/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The consumer groups, and the fields of `kafops groups`. it->of is a struct consumer_group. With a
 * topic as its argument, the view lists the readers of that topic, and counts only its partitions.
 * In batch, it->extra is the pattern of such topics.
 */
#include <string.h>

#include "base/array.h"
#include "core/groups/readers.h"
#include "view/groups/group_text.h"
#include "view/list/view_needs.h"

static const struct consumer_group *group(const struct item *it)
{
	return it->of;
}

static struct topic_filter filter_of(const struct item *it)
{
	return (struct topic_filter){ it->view ? it->view->arg : NULL,
		(struct pattern *)(uintptr_t)it->extra };
}

static struct group_sum sum_of(const struct item *it)
{
	struct topic_filter filter = filter_of(it);

	return filter.name || filter.pattern ? group_sum_of(it->of, filter, it->cl->traffic->seen)
					     : group(it)->sum;
}

static struct value of_group(const struct item *it, struct value value)
{
	return value_of_group(it, it->of, value);
}

static struct value get_state(const struct item *it)
{
	const struct consumer_group *gr = it->of;
	struct value state = value_ranked(gr->state, group_style(gr), group_state_name(gr->state));

	if (group_state_of(gr) != GROUP_UNKNOWN)
		return state;
	if (!gr->is_current && gr->n_samples > 0 && !item_is_batch(it))
		return value_printf(it, GROUP_UNKNOWN, CELL_DEGRADED, "%s old",
			UNITS_AGE(it->now.ms - gr->samples[gr->n_samples - 1].at.ms));
	return of_group(it, state);
}

static struct value get_since(const struct item *it)
{
	const struct consumer_group *gr = it->of;
	dur_ms lasted = it->now.ms - gr->since.at.ms;

	if (group_state_of(gr) == GROUP_UNKNOWN)
		return value_unknown();
	if (item_is_batch(it))
		return value_since(gr->since);
	if (gr->state >= GROUP_OK && !gr->since.exact)
		return value_none(true);
	return value_printf(
		it, lasted, CELL_NORMAL, "%s%s", gr->since.exact ? "" : ">", UNITS_AGE(lasted));
}

static struct value get_lag(const struct item *it)
{
	struct group_sum sum = sum_of(it);

	return of_group(it,
		value_so_far(sum.n_unknown == 0 && group(it)->n_parts > 0, VALUE_COUNT, sum.lag));
}

static struct value get_lag_known(const struct item *it)
{
	return value_of(VALUE_COUNT, group(it)->is_current ? sum_of(it).lag : 0);
}

static struct value get_lost(const struct item *it)
{
	struct group_sum sum = sum_of(it);

	return of_group(it,
		value_if(sum.n_unknown == sum.n_unclaimed || sum.lost > 0, VALUE_COUNT, sum.lost));
}

static struct value get_behind(const struct item *it)
{
	return of_group(it, value_duration(it, group(it)->n_parts == 0 ? -1 : sum_of(it).behind));
}

static struct value get_left(const struct item *it)
{
	dur_ms left = group_time_left(it->of, sum_of(it).lag);

	return left == 0 && it->form != FORM_DATA ? value_none(true) : value_duration(it, left);
}

static struct value get_until_loss(const struct item *it)
{
	dur_ms left = group_until_loss(it->cl, it->of, filter_of(it));

	return left == NEVER_MS ? value_none(true) : value_duration(it, left);
}

static struct value get_why(const struct item *it)
{
	const char *why = it->form == FORM_ORDER
		? ""
		: group_why(it->cl, it->of, filter_of(it), true, it->ar);

	if (why || item_is_batch(it))
		return value_ranked(group(it)->state, CELL_NORMAL, why);
	return value_ranked(group(it)->state, CELL_DIM,
		group(it)->state == GROUP_UNKNOWN ? "needs more samples" : "");
}

static struct value get_members(const struct item *it)
{
	return of_group(it, value_of(VALUE_COUNT, (int64_t)group(it)->n_members));
}

static struct value get_type(const struct item *it)
{
	return value_text(group_type_name(it->of));
}

static struct value get_topics(const struct item *it)
{
	json_t *list = item_is_batch(it) && group(it)->is_current ? json_array() : NULL;
	const struct group_partition *pa;
	const char *last = NULL;
	SCOPED_STRBUF(text);

	for (size_t at = 0; (pa = group_next(it->of, filter_of(it), &at));) {
		if (pa->is_left || pa->log->topic == last)
			continue;
		last = pa->log->topic;
		if (list)
			json_push(list, json_text(last));
		else
			strbuf_printf(&text, "%s%s", text.len > 0 ? "," : "", last);
	}
	return list ? value_json(list) : of_group(it, value_text(strbuf_to_arena(&text, it->ar)));
}

static struct value get_committed(const struct item *it)
{
	return value_time(VALUE_AGE, group(it)->committed);
}

static struct value get_coordinator(const struct item *it)
{
	return value_if(
		group(it)->listed == it->cl->traffic->round, VALUE_NUMBER, group(it)->coordinator);
}

static struct value is_in_trouble(const struct item *it)
{
	enum group_state state = group_state_of(it->of);

	return value_if(state != GROUP_UNKNOWN, VALUE_BOOL, state <= GROUP_SLOW);
}

#define MEMBER(name) .arg = offsetof(struct consumer_group, name)

static const struct field fields[] = {
	{ field_text, "GROUP", "name", FIELD_NAME | FIELD_SEARCH, MEMBER(name), .min = 8, .fit = 30,
		.max = 249, .json = "group" },
	{ get_state, "STATE", "state", .min = 11, .json = "state" },
	{ get_since, "FOR", "for", FIELD_AMOUNT, .min = 4, .json = "since" },
	{ get_lag, "LAG", "lag", FIELD_AMOUNT, .min = 9, .fit = 16, .json = "lag" },
	{ get_behind, "BEHIND", "behind", FIELD_AMOUNT, .min = 6, .json = "seconds_behind" },
	{ get_left, "LEFT", "left", FIELD_AMOUNT, .min = 5, .json = "seconds_left" },
	{ get_until_loss, "LOSS IN", "loss", FIELD_RIGHT, .min = 7, .need = 2,
		.json = "seconds_until_loss" },
	{ get_members, "MEMBERS", "members", FIELD_AMOUNT, .min = 7, .need = 3, .json = "members" },
	{ get_committed, "COMMIT", "commit", FIELD_RIGHT, .min = 6, .need = 4,
		.json = "last_commit_at" },
	{ get_type, "TYPE", "type", FIELD_BY_TEXT | FIELD_SEARCH, .min = 8, .need = 5,
		.json = "type" },
	{ get_topics, "TOPICS", "topics", FIELD_BY_TEXT | FIELD_SEARCH, .min = 24, .need = 6,
		.json = "topics" },
	{ get_why, "WHY", "why", FIELD_REASON, .min = 25, .fit = 25, .max = 200, .need = 1,
		.json = "why" },
	{ field_text, MEMBER(kafka_state), .json = "kafka_state" },
	{ get_lag_known, .json = "lag_known" },
	{ get_lost, .json = "lost" },
	{ get_coordinator, .json = "coordinator" },
	{ is_in_trouble, .word = "trouble", "losing data, blocked, stuck, rebalancing or slow" },
	{ get_state, .word = "losing-data", "retention has deleted records that it hasn't read" },
	{ get_state, .word = "blocked", "the cluster holds it back, not the application" },
	{ get_state, .word = "stuck", "has members and lag, but makes no progress on a partition" },
	{ get_state, .word = "rebalancing", "a rebalance doesn't end, or members keep leaving" },
	{ get_state, .word = "slow", "reads less than is written" },
	{ get_state, .word = "stopped", "has unread records, and no members" },
	{ get_state, .word = "catching-up", "is behind, and its lag falls" },
	{ get_state, .word = "ok", "keeps up" },
	{ get_state, .word = "idle", "has no members and no unread records" },
	{ 0 },
};

static size_t count(struct view *view)
{
	return view->cl->traffic->n_groups;
}

static bool load(struct item *it)
{
	const struct traffic *tr = it->cl->traffic;

	it->of = it->at < tr->n_groups ? tr->groups[it->at] : NULL;
	return it->of && (!it->view->arg || group_next(it->of, filter_of(it), &(size_t){ 0 }));
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_printf(it, GROUP_KEY "%s", group(it)->name);
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, group_rank(it->of));
}

static void describe(struct view *view)
{
	const struct traffic *tr = view->cl->traffic;
	const char *why = traffic_why_incomplete(tr);
	const char *counts = group_counts_text(tr, GROUP_CATCHING_UP, view->page.text);
	dur_ms age = view->now.ms - tr->seen.ms;

	if (view->arg)
		view_title(view, "Readers of %s: ", view->arg);
	if (tr->n_rounds == 0) {
		view_title(view, "not read yet");
		view_empty(view, "The groups haven't been queried yet.");
		return;
	}
	view->is_partial = why != NULL;
	if (view->qu.n_words > 0)
		view_title(view, "%s of ", view_shown(view));
	view_title(view, "%s", view_all(view));
	if (*counts && !view->arg)
		view_title(view, ": %s", counts);
	if (age > (dur_ms)2 * TRAFFIC_ON_VIEW_MS)
		view_title(view, "   %s old", UNITS_AGE(age));
	for (enum group_state state = 0; state <= GROUP_SLOW && !view->arg; state++)
		view_title_highlight(view, state <= GROUP_STUCK ? CELL_WRONG : CELL_DEGRADED,
			group_state_name(state));
	if (why)
		view_line(view, CELL_DEGRADED, "Groups may be missing: %s.", why);
	if (tr->n_unqueried > 0)
		view_line(view, CELL_DIM,
			"The console follows %s groups, those with members first. Enter queries "
			"any other group.",
			view_count(view, tr->n_groups - tr->n_unqueried));
	if (why || tr->n_unqueried > 0)
		view_empty(view, "No group seen.");
	else if (view->arg)
		view_empty(view,
			"No group reads this topic. Readers that don't commit can't be seen.");
	else
		view_empty(view, "The cluster has no consumer groups.");
}

static bool place_of(const struct item *it, struct row_place *place)
{
	*place = (struct row_place){ .topic = "", .partition = -1, .broker = BROKER_NONE };
	return true;
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_put(out, key + strlen(GROUP_KEY));
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct table *tb = view_table(view);
	const char **topics = NULL;
	size_t n = 0, cap = 0;
	struct item it;

	need_group(needs, NULL);
	if (view->qu.sort_col > 0 || view->qu.n_words > 0) /* any lag may bring a row into view */
		need_facts(needs, NEED_LAG);
	for (size_t i = 0; i < shown.n; i++) {
		if (!view_item(view, tb->key(tb, shown.first + i), &it))
			continue;
		for (size_t k = 0; k < group(&it)->n_parts; k++) {
			const char *topic = group(&it)->parts[k].log->topic;

			if (n == 0 || topics[n - 1] != topic)
				*array_push(topics, n, cap) = topic;
		}
	}
	need_add(
		needs, (struct need){ .facts = NEED_CURRENT_LAG, .topics = topics, .n_topics = n });
	mem_free(&topics);
}

const struct view_type group_list = {
	.name = "groups",
	.tab = "groups",
	.where = IN_GROUPS,
	.has_details = true,
	.asks = ASK_METADATA,
	.rebuild_on = CHG_GROUPS,
	.describe = describe,
	.opens = &group_page,
	.copy = copy,
	.fields = fields,
	.noun = "group",
	.count = count,
	.load = load,
	.key = key_of,
	.place = place_of,
	.order = order,
	.order_text = "worst first",
	.tie_text = "name",
	.needs = add_needs,
};
