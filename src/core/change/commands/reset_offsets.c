/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sets the committed offsets of a group without members. Brokers accept any offset and any group
 * name, so all is checked here. An item without `after` removes an offset, which only an undo does.
 */
#include "core/change/reset_offsets.h"

#include "core/change/check.h"
#include "core/traffic/readers.h"

#define WEEK_MS (INT64_C(7) * 24 * 60 * 60 * 1000)

/* ---- the group ---- */

static const char *nearest_name(const struct traffic *tr, const char *name)
{
	const char *nearest = NULL;
	size_t least = SIZE_MAX, distance;

	for (size_t i = 0; i < tr->n_groups; i++)
		if (str_is_near(name, tr->groups[i]->name, &distance) && distance < least) {
			nearest = tr->groups[i]->name;
			least = distance;
		}
	return nearest;
}

static struct finding unknown_group(const struct traffic *tr, const char *name, struct arena *ar)
{
	const char *why = traffic_why_incomplete(tr), *nearest = nearest_name(tr, name);

	return obstacle_new("unknown-group",
		arena_printf(ar, "No broker lists a group named %s%s%s.%s", name,
			why ? ", but " : "", why ? why : "",
			nearest ? arena_printf(ar, " Did you mean %s?", nearest) : ""));
}

static struct finding active_group(const struct consumer_group *gr, struct arena *ar)
{
	return obstacle_new("group-active",
		arena_printf(ar,
			"The group has %s: %s (%s)%s. Stop all members first. A killed member "
			"stays until its session times out.",
			str_counted(ar, gr->n_members, "member"), gr->members[0].client_id,
			member_host(&gr->members[0]), gr->n_members > 1 ? " and others" : ""));
}

struct finding reset_obstacle(const struct cluster *cl, const char *group, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	if (!gr)
		return unknown_group(cl->traffic, group, ar);
	if (!gr->is_current)
		return obstacle_new("group-unread",
			arena_printf(ar, "The group's members and offsets are unknown: %s.",
				gr->failure ? gr->failure : "not queried yet"));
	if (gr->type == GROUP_SHARE || gr->type == GROUP_CONNECT)
		return obstacle_new("group-type",
			gr->type == GROUP_SHARE
				? "This is a share group. Reset it with kafka-share-groups."
				: "This group coordinates Connect workers, and has no offsets.");
	return gr->n_members > 0 ? active_group(gr, ar) : NO_OBSTACLE;
}

/* ---- items ---- */

int64_t reset_offset_of(const char *text)
{
	int64_t offset;

	return text && str_to_i64(text, 0, INT64_MAX, &offset) ? offset : -1;
}

static int64_t offset_now(const struct command_item *it, const struct cluster *cl)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);
	const struct group_partition *pa =
		gr ? group_partition_find(gr, it->topic, it->partition) : NULL;

	return pa ? pa->offset : -1;
}

bool reset_is_in_force(const struct command_item *it, const struct cluster *cl)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	return (gr ? gr->is_current : !cl->traffic->gap) &&
		offset_now(it, cl) == reset_offset_of(it->after);
}

static int64_t within(int64_t offset, const struct log_range *range)
{
	return offset < range->start ? range->start : offset > range->end ? range->end : offset;
}

struct reset_effect reset_effect_of(const struct command_item *it, const struct cluster *cl)
{
	const struct partition_log *log = traffic_log(cl->traffic, it->topic, it->partition);
	int64_t from = reset_offset_of(it->before), to = reset_offset_of(it->after);

	if (from < 0 || to < 0 || !log || log->range.start < 0 || log->range.end < 0)
		return (struct reset_effect){ -1, -1 };
	int64_t shift = within(to, &log->range) - within(from, &log->range);

	return (struct reset_effect){ shift > 0 ? shift : 0, shift < 0 ? -shift : 0 };
}

/* -1: unknown. */
static int64_t wanted_offset(
	const struct reset_target *target, const struct partition_log *log, int64_t committed)
{
	switch (target->kind) {
	case RESET_EARLIEST:
		return log->range.start;
	case RESET_LATEST:
		return log->range.end;
	case RESET_TIME:
		return log_offset_at(log, (wall_ms){ target->n });
	case RESET_SHIFT:
		if (committed < 0)
			return -1;
		return target->n > INT64_MAX - committed ? INT64_MAX
			: committed + target->n < 0      ? 0
							 : committed + target->n;
	default:
		return target->n;
	}
}

static const char *detail_of(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	struct reset_effect effect = reset_effect_of(it, cl);
	const char *detail =
		arena_printf(ar, "%s -> %s", it->before ? it->before : "none", it->after);

	if (effect.skipped > 0)
		return arena_printf(ar, "%s, skips %s", detail, UNITS_COUNT(effect.skipped));
	return effect.repeated > 0
		? arena_printf(ar, "%s, repeats %s", detail, UNITS_COUNT(effect.repeated))
		: detail;
}

bool command_add_reset(struct command *cm, const struct cluster *cl, const struct reset *reset,
	const char *topic, int32_t partition)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, partition, BROKER_NONE });
	const struct partition_log *log = traffic_log(cl->traffic, topic, partition);
	bool has_range = log && log->range.start >= 0 && log->range.end >= 0;

	it.consumer_group = arena_strdup(cm->text, reset->group);
	int64_t committed = offset_now(&it, cl);
	int64_t wanted = has_range ? wanted_offset(&reset->target, log, committed) : -1;

	it.before = committed >= 0 ? arena_printf(cm->text, "%lld", (long long)committed) : NULL;
	if (wanted >= 0) {
		it.after = arena_printf(cm->text, "%lld", (long long)within(wanted, &log->range));
		it.detail = detail_of(&it, cl, cm->text);
	}
	if (!cluster_partition_find(cl, topic, partition))
		command_leave_out(&it, ITEM_EXCLUDED, "unknown-partition",
			"The brokers don't list this partition.");
	else if (wanted < 0 && has_range && reset->target.kind == RESET_SHIFT)
		command_leave_out(
			&it, ITEM_EXCLUDED, "no-offset", "The group has no offset to shift.");
	else if (wanted < 0)
		command_leave_out(&it, ITEM_EXCLUDED, "unread",
			arena_printf(cm->text, "The partition's offsets are unknown: %s.",
				log_failure(cl,
					log ? log
					    : &(struct partition_log){
						      .topic = topic, .partition = partition })));
	else if (str_same(it.before, it.after))
		command_leave_out(&it, ITEM_NOT_NEEDED, "not-needed", NULL);
	command_append(cm, cl, &it);
	return wanted < 0 || wanted == within(wanted, &log->range);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	if (!it->after && gr && broker_keeps_offsets(cluster_broker_find(cl, gr->coordinator)))
		return obstacle_new("cannot-remove",
			"The group had no offset here, and Kafka removes single offsets only from "
			"2.4 on. The offset of the reset stays.");
	return obstacle_of_partition(it, tp);
}

/* ---- the check ---- */

static void check_partition(struct check *ck, const struct topic *tp)
{
	const struct command_item *it = ck->item;
	struct finding ob = obstacle(it, ck->cl, command_item_topic(it, ck->cl), ck->out.text);
	int64_t now = offset_now(it, ck->cl);

	if (ob.kind)
		check_warn(ck, ob.kind, "%s", ob.text)->skips = true;
	else if (now != reset_offset_of(it->before) && now == reset_offset_of(it->after))
		check_info(ck, "not-needed", "The group has this offset already.")->skips = true;
	else if (now != reset_offset_of(it->before))
		check_error(ck, "offset-moved", "The group's offset has changed from %s to %s.",
			it->before ? it->before : "none",
			now < 0 ? "none" : arena_printf(ck->out.text, "%lld", (long long)now));
}

static void check(struct check *ck)
{
	const char *name = ck->cm->n_items > 0 ? ck->cm->items[0].consumer_group : NULL;
	struct finding ob = name ? reset_obstacle(ck->cl, name, ck->out.text) : NO_OBSTACLE;

	if (ob.kind) {
		check_error(ck, ob.kind, "%s", ob.text);
		return;
	}
	check_items(ck, check_partition, "No offset would change.");
	if (name && traffic_group(ck->cl->traffic, name)->type == GROUP_SIMPLE)
		check_warn(ck, "simple-group",
			"This group's client commits without being a member, so kafops can't see "
			"whether it runs. Flink ignores a reset when it restores a checkpoint.");
	else if (name && str_starts(name, "connect-"))
		check_warn(ck, "connect-sink",
			"This may be a Connect sink. If the connector stores offsets itself, reset "
			"them through Connect's REST API.");
}

/* ---- the request ---- */

static void route(const struct command_item *it, const struct cluster *cl, struct request *rq)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	rq->api = it->after ? REQUEST_COMMIT_OFFSETS : REQUEST_DELETE_OFFSETS;
	rq->broker = gr ? gr->coordinator : BROKER_NONE;
	rq->retention_ms = dur_longer(gr ? group_offsets_retention(cl, gr) : 0, WEEK_MS);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return reset_is_in_force(it, cl) ? "reset: no answer, but the group has the offset" : NULL;
}

static const char *warning_of(const struct command *cm, const struct cluster *cl, struct arena *ar)
{
	struct reset_effect sum = { 0 };

	for (size_t i = 0; i < cm->n_items; i++) {
		struct reset_effect effect = reset_effect_of(&cm->items[i], cl);

		sum.skipped += effect.skipped > 0 ? effect.skipped : 0;
		sum.repeated += effect.repeated > 0 ? effect.repeated : 0;
	}
	if (sum.skipped == 0 && sum.repeated == 0)
		return NULL;
	const char *again = arena_printf(
		ar, "read %s again", str_counted(ar, (uint64_t)sum.repeated, "record"));

	if (sum.skipped == 0)
		return arena_printf(ar, "The group will %s.", again);
	return arena_printf(ar, "The group will skip %s%s%s.",
		str_counted(ar, (uint64_t)sum.skipped, "record"), sum.repeated ? ", and " : "",
		sum.repeated ? again : "");
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const struct command_item *first = cm->n_items ? cm->items
		: cm->n_left_out                       ? cm->left_out
						       : NULL;
	const char *group = first ? first->consumer_group : "the group";

	return (struct command_words){
		.title = arena_printf(ar,
			cm->is_undo ? "Undo the reset of %s of %s" : "Reset %s of %s",
			str_counted(ar, cm->n_items, "offset"), group),
		.effect = arena_printf(ar, "%s group %s, %s",
			cm->is_undo ? "undo the reset of" : "reset", group, command_names(ar, cm)),
		.request = "OffsetCommit to the group's coordinator",
		.how = cm->note,
		.warning = warning_of(cm, fa->cl, ar),
		.question = "Type the number of partitions: ",
		.answer_name = "the number of partitions",
		.answer = arena_printf(ar, "%zu", cm->n_items),
	};
}

const struct command_ops command_reset_offsets = {
	.name = "reset-offsets",
	.danger = DANGER_DISRUPTIVE,
	.api = REQUEST_COMMIT_OFFSETS,
	.group = 1000, /* a request is one record batch, of at most 1 MiB by default */
	.inverse = &command_reset_offsets,
	.view = "groups",
	.noun = "offset",
	.done = "reset",
	.detail_columns = 44,
	.check = check,
	.words = words,
	.obstacle = obstacle,
	.route = route,
	.evidence = evidence,
};
