/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Removes the throttles that moves have left behind (THROTTLE_LEFT). A broker's rate is leftover
 * only while a topic's list names the broker. The rates sort first, so they are removed first.
 */
#include "core/change/check.h"

#include "base/minmax.h"
#include "core/change/address_map.h"
#include "core/pattern/policy.h"
#include "core/throttles/throttle_notes.h"

enum { MINUTE_MS = 60000, SECOND_MS = 1000 };

/* Tools set the throttles before the moves start, so a new throttle only looks leftover. */
static dur_ms time_to_wait(const struct command_facts *fa, const struct throttle *to)
{
	dur_ms least = (dur_ms)fa->po->leftover_minutes * MINUTE_MS;
	dur_ms age = throttle_age(fa->cl, fa->throttle_notes, to, fa->now);

	return MAX(least - MAX(age, 0), 0);
}

/* One time for all throttles, because a new rate also holds back the lists that name its broker. */
static const char *advice_to_wait(
	const struct command_facts *fa, const struct throttles *all, struct arena *ar)
{
	char text[CLOCK_TEXT_MAX];
	const char *clock = cluster_clock_text(fa->cl, text);
	dur_ms wait = 0;
	SCOPED_STRBUF(advice);

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].use == THROTTLE_LEFT)
			wait = MAX(wait, time_to_wait(fa, &all->v[i]));
	if (wait == 0)
		return "A move may still need this. Retry when no listed partition is moving.";
	wall_ms due = { fa->now.ms + wait + SECOND_MS };

	strbuf_put(&advice, "A move may still need this, because tools set throttles first. ");
	if (!behaviour_of(fa->cl)->knows_times)
		strbuf_put(&advice,
			"Brokers don't report a throttle's age, so kafops counts from when it "
			"first saw the throttle unused. That needs a writable state folder "
			"that lasts. ");
	strbuf_printf(&advice,
		"Repeat this at %s, when the throttles have been unchanged for %u min. To remove "
		"them now, set leftover-minutes = 0 in the profile.",
		UNITS_MOMENT(due, fa->now), fa->po->leftover_minutes);
	if (*clock)
		strbuf_printf(&advice, " %s", clock);
	return strbuf_to_arena(&advice, ar);
}

/* Whether a move may still need a list. Then its brokers are added to `needed`. */
static bool is_list_needed(const struct command_facts *fa, const struct throttle *to,
	const struct ids *recent, struct ids *needed)
{
	const struct topic *tp = cluster_topic_find(fa->cl, to->topic);
	struct throttle_list list;
	bool is_needed = !throttle_list_of(tp, to->setting, &list) || time_to_wait(fa, to) > 0;

	for (size_t i = 0; i < list.n; i++) {
		const struct partition *pt = topic_partition_find(tp, list.v[i].partition);

		is_needed |= pt != NULL && (pt->flags & PT_MOVING);
		is_needed |= ids_has(recent->v, recent->n, list.v[i].broker);
	}
	for (size_t i = 0; is_needed && i < list.n; i++)
		ids_add(needed, list.v[i].broker);
	throttle_list_fini(&list);
	return is_needed;
}

static void add_throttle(struct command *cm, const struct command_facts *fa,
	const struct throttle *to, bool is_needed, const char *advice)
{
	struct command_item *it = command_add(cm, to->topic != NULL ? to->topic : "",
		PARTITION_NONE, to->broker, to->setting_name);
	const struct broker *br = cluster_broker_find(fa->cl, to->broker);
	const char *unchecked = map_refusal_of_broker(fa->cl, to->broker, cm->text);

	it->name = arena_printf(cm->text, "%s %s", to->owner, to->setting_name);
	it->detail = it->before = arena_strdup(cm->text, to->value);
	if (is_needed)
		command_leave_out(it, ITEM_EXCLUDED, "may-be-needed", advice);
	else if (to->topic != NULL && cluster_topic_find(fa->cl, to->topic)->deleting)
		command_leave_out(it, ITEM_NOT_NEEDED, "deleting", "The topic is being deleted.");
	else if (to->topic == NULL && cluster_broker_alive(fa->cl, to->broker) != KNOW_PRESENT)
		command_leave_out(it, ITEM_EXCLUDED, "broker-down",
			"The broker is down, so its rate stays. A rate limits nothing while no "
			"list names the broker.");
	else if (br != NULL && cluster_broker_is_silent(fa->cl, br))
		command_leave_out(it, ITEM_EXCLUDED, "broker-silent",
			"The broker doesn't answer, so its rate stays. A rate limits nothing while "
			"no list names the broker.");
	else if (unchecked != NULL)
		command_leave_out(it, ITEM_EXCLUDED, "broker-unchecked", unchecked);
}

static void select_leftover(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	struct throttles all = throttles_of(fa->cl);
	struct ids recent = { NULL, 0 }, needed = { NULL, 0 };
	const char *advice = advice_to_wait(fa, &all, cm->text);

	for (size_t i = 0; i < all.n; i++) { /* the rates come before the lists */
		const struct throttle *to = &all.v[i];
		const struct broker *br = cluster_broker_find(fa->cl, to->broker);

		/* Our own requests change the brokers' configs, too. */
		if (to->use == THROTTLE_LEFT && br != NULL && !cm->is_partly_sent &&
			time_to_wait(fa, to) > 0)
			ids_add(&recent, br->id);
		if (to->use == THROTTLE_LEFT && to->topic != NULL)
			add_throttle(cm, fa, to, is_list_needed(fa, to, &recent, &needed), advice);
	}
	for (size_t i = 0; i < all.n; i++)
		if (all.v[i].use == THROTTLE_LEFT && all.v[i].topic == NULL)
			add_throttle(cm, fa, &all.v[i],
				ids_has(needed.v, needed.n, all.v[i].broker), advice);
	ids_fini(&recent);
	ids_fini(&needed);
	throttles_fini(&all);
}

static void check_throttle(struct check *ck, const struct topic *tp)
{
	const struct command_item *now = command_item_find(ck->own, ck->item);

	if (now == NULL || !str_same(now->before, ck->item->before))
		check_warn(ck, "throttle-changed",
			"The throttle was changed or removed, or a move needs it now. kafops skips "
			"it.")
			->skips = true;
	else if (now->reason != NULL)
		check_warn(ck, now->reason, "%s", now->text)->skips = true;
}

/* No move has followed the list, and only this host's clock says that the list is old. */
static bool is_age_unconfirmed(const struct command_facts *fa, const struct topic *tp)
{
	if (!behaviour_of(fa->cl)->knows_times)
		return false;
	return tp->changed.ms <= tp->config_changed.ms &&
		!cluster_confirms_age(
			fa->cl, tp->config_changed, (dur_ms)fa->po->leftover_minutes * MINUTE_MS);
}

static void check_ages(struct check *ck)
{
	for (size_t i = 0; i < ck->cm->n_items; i++) {
		const struct topic *tp = cluster_topic_find(ck->cl, ck->cm->items[i].topic);

		if (tp == NULL || !is_age_unconfirmed(ck->fa, tp))
			continue;
		check_warn(ck, "age-unconfirmed",
			"A list of %s was set at %s by ZooKeeper's clock, and no move has "
			"followed. "
			"Only this host's clock (%s) says that the list is old. If that clock is "
			"fast, a move may be about to start.",
			tp->name, UNITS_MOMENT(tp->config_changed, ck->fa->now),
			UNITS_MOMENT(ck->fa->now, ck->fa->now))
			->is_volatile = true;
		return;
	}
}

/* Each throttle must be one that would be selected now, with the value that the journal gets. */
static void check(struct check *ck)
{
	struct command *now = ck->own = command_new(ck->cm->ops);

	now->is_partly_sent = ck->cm->is_partly_sent;
	select_leftover(now, ck->fa, NULL);
	check_controller(ck, "get the request");
	check_items(ck, check_throttle, "There is no leftover throttle that can be removed now.");
	check_ages(ck);
	command_free(&now);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, it->topic);
	const struct broker *br = cluster_broker_find(cl, it->broker);

	if ((tp == NULL && br == NULL) ||
		!fact_is_known(tp ? &tp->config_fact : &br->config_fact) ||
		kafka_config_find(tp ? &tp->config : &br->config, it->setting) != NULL)
		return NULL;
	return arena_printf(ar, "removed: no answer, but %s no longer has the setting",
		behaviour_of(cl)->origin);
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const char *count = str_counted(ar, cm->n_items, "leftover throttle");

	return (struct command_words){
		.title = arena_printf(ar, "Remove %s", count),
		.effect = arena_printf(ar, "remove %s", count),
		.request = "IncrementalAlterConfigs (DELETE) to each broker for its rates, then to "
			   "the controller for the topics",
		.how = "Other settings stay as they are. The journal keeps the removed values.",
	};
}

const struct command_ops command_clear_throttles = {
	.name = "clear-throttles",
	.danger = DANGER_REVERSIBLE,
	.is_cure = true,
	.api = REQUEST_ALTER_CONFIGS,
	.group = 100,
	.refreshes = ASK_SETTINGS | ASK_TOPIC_CONFIGS | ASK_DISKS,
	.needs_order = true, /* without its lists, a rate would no longer count as leftover */
	.can_deselect = true,
	.view = "throttles",
	.noun = "throttle",
	.done = "removed",
	.select = select_leftover,
	.check = check,
	.words = words,
	.evidence = evidence,
};
