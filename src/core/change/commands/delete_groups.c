/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes groups without members. The journal keeps their offsets, so that a reset restores them.
 */
#include "core/needs/need.h"
#include "reset_parts.h"

/* ---- items ---- */

static void select_group(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	struct command_item it = command_item_of(
		cm, fa->cl, (struct replica_name){ "", PARTITION_NONE, BROKER_NONE });

	it.name = it.consumer_group = arena_strdup(cm->text, subject->name);
	it.detail = "";
	command_append(cm, fa->cl, &it);
}

static struct command_item offset_of(const struct consumer_group *gr,
	const struct group_partition *pa, const struct cluster *cl, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, pa->log->topic);
	struct command_item it = {
		.name = arena_printf(ar, "%s %s:%d", gr->name, pa->log->topic, pa->log->partition),
		.topic = arena_strdup(ar, pa->log->topic),
		.partition = pa->log->partition,
		.broker = BROKER_NONE,
		.setting = gr->type == GROUP_SHARE ? SHARE_START_SETTING : NULL,
		.consumer_group = arena_strdup(ar, gr->name),
		.before = arena_printf(ar, "%lld", (long long)pa->offset),
		.detail = "",
		.size_bytes = -1,
	};

	if (tp)
		it.identity = tp->identity;
	it.metadata_before = reset_metadata_now(&it, cl, ar);
	return it;
}

static const char *detail_of(const struct consumer_group *gr, size_t n_offsets, struct arena *ar)
{
	const char *offsets = n_offsets > 0 ? str_counted(ar, n_offsets, "offset") : "no offsets";

	if (gr->sum.lag <= 0)
		return offsets;
	return arena_printf(ar, "%s, lag %s", offsets, UNITS_COUNT(gr->sum.lag));
}

static void forecast(struct command *cm, const struct command_facts *fa)
{
	struct arena *ar = arena_new(0);

	for (struct command_item *it = cm->items; it && it < cm->items + cm->n_items; it++) {
		const struct consumer_group *gr = traffic_group(fa->cl->traffic, it->name);
		size_t n_parts = gr ? gr->n_parts : 0;
		struct command_item *offsets = arena_alloc(ar, (n_parts + 1) * sizeof(*offsets));

		it->offsets = offsets;
		it->n_offsets = 0;
		for (size_t i = 0; i < n_parts; i++)
			if (gr->parts[i].offset >= 0)
				offsets[it->n_offsets++] = offset_of(gr, &gr->parts[i], fa->cl, ar);
		it->detail = gr ? detail_of(gr, it->n_offsets, ar) : "";
	}
	for (size_t i = 0; i < cm->n_left_out; i++) {
		cm->left_out[i].n_offsets = 0;
		cm->left_out[i].detail = "";
	}
	arena_free(&cm->forecasts);
	cm->forecasts = ar;
}

static int32_t coordinator_of(const struct command_item *it, const struct cluster *cl)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->name);

	return gr ? gr->coordinator : BROKER_NONE;
}

static struct finding obstacle_of(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->name);
	struct finding ob = group_obstacle(cl, it->name, ar);

	if (ob.kind)
		return ob;
	if (group_is_running(gr))
		return obstacle_new("group-active",
			"A client commits to this group without being a member. Stop it first.");
	if (it->broker != BROKER_NONE && it->broker != gr->coordinator)
		return obstacle_new("coordinator-changed",
			"The group's coordinator has changed. Run the command again.");
	return obstacle_of_receiver(cl, gr->coordinator, ar);
}

static void complete(struct command *cm, const struct command_facts *fa)
{
	for (size_t i = 0; i < cm->n_items; i++) {
		struct finding ob = obstacle_of(&cm->items[i], fa->cl, cm->text);

		if (ob.kind)
			command_leave_out(&cm->items[i], ITEM_EXCLUDED, ob.kind, ob.text);
	}
	command_set_aside(cm);
	forecast(cm, fa);
}

/* ---- the check ---- */

static void check_group(struct check *ck, const struct topic *unused)
{
	const struct consumer_group *gr = traffic_group(ck->cl->traffic, ck->item->name);
	struct finding ob = obstacle_of(ck->item, ck->cl, ck->out.text);

	if (ob.kind)
		check_error(ck, ob.kind, "%s", ob.text);
	else if (gr->type == GROUP_SHARE)
		check_warn(ck, "no-undo", "kafops can't restore a share group.");
	else if (gr->type == GROUP_SIMPLE)
		check_warn(ck, "simple-group",
			"This group's client commits without being a member, so kafops can't see "
			"whether it runs.");
	if (!ob.kind && group_may_lack_offsets(ck->cl->traffic, gr))
		check_warn(ck, "offsets-hidden",
			"The journal lacks the offsets of topics that this login may not "
			"describe.");
}

static void check(struct check *ck)
{
	check_items(ck, check_group, "No group would be deleted.");
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){
		.title = arena_printf(ar, "Delete %s", str_counted(ar, cm->n_items, "group")),
		.effect = arena_printf(ar, "delete %s", command_names(ar, cm)),
		.request = "DeleteGroups to each coordinator",
		.how = arena_printf(ar,
			"If an application uses the group again, its auto.offset.reset decides "
			"where it starts.%s",
			command_has_undo(cm) ? " kafops reset-offsets --undo restores the offsets."
					     : ""),
		.question = "Type the number of groups: ",
		.answer_name = "the number of groups",
		.answer = arena_printf(ar, "%zu", cm->n_items),
	};
}

/* ---- before and after the request ---- */

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	struct need need = { .facts = NEED_LAG | NEED_VISIBILITY };

	if (phase == PHASE_CHECK)
		need.every = TRAFFIC_CONFIRMING_MS;
	if (phase == PHASE_SEND)
		need.every = TRAFFIC_RESETTING_MS;
	for (size_t i = 0; i < cm->n_items; i++) {
		need.group = cm->items[i].name;
		need_add(list, need);
	}
}

static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	return !traffic_group(cl->traffic, it->name) && !cl->traffic->gap;
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return is_in_force(it, cl) ? "deleted: no answer, but no broker lists the group" : NULL;
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"Kafka accepted the deletion, but kafops can't confirm it for %s. A client may "
		"have created a group again. See kafops groups.",
		str_counted(ar, n, "group"));
}

const struct command_ops command_delete_groups = {
	.name = "delete-groups",
	.danger = DANGER_DISRUPTIVE,
	.api = REQUEST_DELETE_GROUPS,
	.group = 100,
	.apply_ms = 5000,
	.is_per_broker = true,
	.is_local = true,
	.reads_again = true,
	.journals_offsets = true,
	.inverse = &command_reset_offsets,
	.view = "groups",
	.noun = "group",
	.done = "deleted",
	.afterwards = "The journal has the offsets, and the command that restores them.",
	.needs = needs,
	.select = select_group,
	.complete = complete,
	.forecast = forecast,
	.check = check,
	.words = words,
	.receiver = coordinator_of,
	.evidence = evidence,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
