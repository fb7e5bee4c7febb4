/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sets the committed offsets of a group without members. Brokers accept any offset and any group
 * name, so all is checked here. An item without `after` removes an offset.
 */
#include "core/groups/readers.h"
#include "core/needs/need.h"
#include "reset_parts.h"

#define WEEK_MS (INT64_C(7) * 24 * 60 * 60 * 1000)
/* Kafka's default is a week, so a group that has just stopped has a little less. */
#define ABOUT_A_WEEK_MS (WEEK_MS - WEEK_MS / 14)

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
	const char *why = traffic_why_incomplete(tr),
		   *nearest = why ? NULL : nearest_name(tr, name);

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

struct finding group_obstacle(const struct cluster *cl, const char *group, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	if (!gr)
		return unknown_group(cl->traffic, group, ar);
	if (!gr->is_current)
		return obstacle_new("group-unread",
			arena_printf(ar, "The group's members and offsets are unknown: %s.",
				gr->failure ? gr->failure : "not queried yet"));
	return gr->n_members > 0 ? active_group(gr, ar) : NO_OBSTACLE;
}

const char *reset_why_impossible(const struct consumer_group *gr)
{
	if (gr->type == GROUP_SHARE)
		return "This is a share group. Reset it with kafka-share-groups.";
	if (gr->type == GROUP_CONNECT)
		return "This group coordinates Connect workers, and has no offsets.";
	return NULL;
}

struct finding reset_obstacle(const struct cluster *cl, const char *group, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	if (gr && gr->is_current && reset_why_impossible(gr))
		return obstacle_new("group-type", reset_why_impossible(gr));
	return group_obstacle(cl, group, ar);
}

static int32_t coordinator_of(const struct cluster *cl, const char *group)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	if (gr)
		return gr->coordinator;
	const struct partition *home = group_home(cl, group);

	return home && !(home->flags & PT_OFFLINE) ? home->leader : BROKER_NONE;
}

static struct finding new_group_obstacle(
	const struct cluster *cl, const char *group, struct arena *ar)
{
	if (cl->traffic->gap)
		return obstacle_new("group-unread",
			arena_printf(ar, "The group may exist already: %s.", cl->traffic->gap));
	if (coordinator_of(cl, group) == BROKER_NONE)
		return obstacle_new("no-coordinator",
			"The new group's coordinator is unknown, because the brokers list no "
			"leader of " OFFSETS_TOPIC ". This login needs DESCRIBE on that topic. In "
			"a new cluster, kafka-consumer-groups --describe --group NAME creates it.");
	return NO_OBSTACLE;
}

struct finding reset_obstacle_of(
	const struct cluster *cl, const struct reset *reset, struct arena *ar)
{
	if (reset->allows_new_group && !traffic_group(cl->traffic, reset->group))
		return new_group_obstacle(cl, reset->group, ar);
	struct finding ob = reset_obstacle(cl, reset->group, ar);

	return reset->is_export && str_same(ob.kind, "group-active") ? NO_OBSTACLE : ob;
}

/* ---- the check ---- */

bool reset_is_in_force(const struct command_item *it, const struct cluster *cl)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	return (gr ? gr->is_current : !cl->traffic->gap) &&
		reset_offset_now(it, cl) == reset_offset_of(it->after);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	if (!it->after && gr && broker_keeps_offsets(cluster_broker_find(cl, gr->coordinator)))
		return obstacle_new("cannot-remove",
			"The broker lacks OffsetDelete, which Kafka has from 2.4 on, so this "
			"offset stays.");
	return obstacle_of_partition(it, tp);
}

static void check_partition(struct check *ck, const struct topic *tp)
{
	const struct command_item *it = ck->item;
	struct finding ob = obstacle(it, ck->cl, command_item_topic(it, ck->cl), ck->out.text);

	if (ob.kind)
		check_warn(ck, ob.kind, "%s", ob.text)->skips = true;
	else if (reset_is_in_force(it, ck->cl))
		check_info(ck, "not-needed", "The group has this offset already.")->skips = true;
}

/* False: the offset or the log is no longer what the item was made for. */
static bool check_unmoved(struct check *ck, const struct command_item *it)
{
	int64_t now = reset_offset_now(it, ck->cl), target = reset_offset_of(it->after);
	struct log_range range = reset_range(it, ck->cl);
	struct next_read next = next_read_of(target, range, NULL, READ_UNCOMMITTED);

	if (now == target || !command_item_topic(it, ck->cl))
		return true;
	if (now != reset_offset_of(it->before))
		check_error(ck, "offset-moved",
			"The group's offset on %s has changed from %s to %s. Start a new reset if "
			"you still need one.",
			it->name, it->before ? it->before : "none",
			now < 0 ? "none" : arena_printf(ck->out.text, "%lld", (long long)now));
	else if (it->after && next.kind == NEXT_UNKNOWN)
		check_error(ck, "unread",
			"The log of %s can no longer be read, so the target may be outside it.",
			it->name);
	else if (it->after && next.place != COMMIT_INSIDE)
		check_error(ck, "log-moved",
			"The target %s is outside the log of %s, which now goes from %lld to %lld. "
			"Start a new reset.",
			it->after, it->name, (long long)range.start, (long long)range.end)
			->is_volatile = true;
	else
		return true;
	return false;
}

/* Kafka lets a running group drop the offsets of topics that it no longer subscribes to. */
static bool removes_only_left(const struct command *cm, const struct consumer_group *gr)
{
	for (size_t i = 0; i < cm->n_items; i++) {
		const struct command_item *it = &cm->items[i];
		const struct group_partition *pa =
			group_partition_find(gr, it->topic, it->partition);

		if (it->after || !pa || !pa->is_left)
			return false;
	}
	return true;
}

static bool check_group(struct check *ck, const struct command_item *first)
{
	struct reset reset = { .group = first->consumer_group,
		.allows_new_group = first->reset->allows_new_group,
		.is_export = first->reset->is_export };
	const struct consumer_group *gr = traffic_group(ck->cl->traffic, reset.group);
	struct finding ob = reset_obstacle_of(ck->cl, &reset, ck->out.text);

	if (gr && str_same(ob.kind, "group-active") && removes_only_left(ck->cm, gr)) {
		check_info(ck, "left-offsets",
			"No member reads these partitions. For an undo, all members must stop.");
	} else if (ob.kind) {
		check_error(ck, ob.kind, "%s", ob.text);
		return false;
	} else if (!gr) {
		check_info(ck, "new-group", "This reset creates the group %s.", reset.group);
	} else if (reset.allows_new_group && !ck->cm->is_undo) {
		check_warn(ck, "group-exists",
			"The group exists already. This reset replaces its offsets.");
	} else if (gr->type == GROUP_SIMPLE) {
		check_warn(ck, "simple-group",
			"This group's client commits without being a member, so kafops can't see "
			"whether it runs. Flink ignores a reset when it restores a checkpoint.");
	} else if (str_starts(reset.group, "connect-")) {
		check_warn(ck, "connect-sink",
			"This may be a Connect sink. If the connector stores offsets itself, reset "
			"them through Connect's REST API.");
	}
	return true;
}

/* No other partition may go ahead, because the repeated command would skip a second record there.
 */
static bool check_isolation(struct check *ck)
{
	for (size_t i = 0; i < ck->cm->n_left_out; i++) {
		const struct command_item *it = &ck->cm->left_out[i];

		if (!str_same(it->reason, RESET_ISOLATION_UNKNOWN))
			continue;
		check_error(ck, RESET_ISOLATION_UNKNOWN,
			"The record to skip in %s depends on the consumers' isolation.level, which "
			"kafops can't see. " ISOLATION_ADVICE,
			it->name);
		return false;
	}
	return true;
}

static void check(struct check *ck)
{
	if (!check_isolation(ck))
		return;
	if (ck->cm->n_items > 0 && !check_group(ck, ck->cm->items))
		return;
	for (size_t i = 0; i < ck->cm->n_items; i++)
		if (!check_unmoved(ck, &ck->cm->items[i]))
			return;
	check_items(ck, check_partition, "No offset would change.");
	reset_preview(ck);
}

/* ---- the request ---- */

/* How long Kafka keeps the commit depends on when the group became empty. */
static bool needs_past(const struct cluster *cl, const char *group)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	return gr && gr->type == GROUP_CLASSIC && gr->n_members == 0 &&
		group_offsets_retention(cl, gr) >= ABOUT_A_WEEK_MS;
}

/*
 * A fixed expiry lasts until the next commit, even if members join, so it is the last resort.
 * Kafka counts from a classic group's last member, and otherwise from the commit.
 */
dur_ms reset_fixed_retention(const struct cluster *cl, const char *group)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);
	struct consumer_group any = { .coordinator = coordinator_of(cl, group) };
	dur_ms retention = group_offsets_retention(cl, &any), left = retention;

	if (gr && gr->type == GROUP_CLASSIC) {
		wall_ms emptied = gr->empty_since.exact ? gr->empty_since.at : gr->past.emptied;

		left -= cl->traffic->seen.ms - emptied.ms; /* since 1970, if it is unknown */
	}
	return left >= ABOUT_A_WEEK_MS ? -1 : dur_longer(retention, WEEK_MS);
}

static void route(const struct command_item *it, const struct cluster *cl, struct request *rq)
{
	rq->api = it->after ? REQUEST_COMMIT_OFFSETS : REQUEST_DELETE_OFFSETS;
	rq->broker = coordinator_of(cl, it->consumer_group);
	rq->retention_ms = reset_fixed_retention(cl, it->consumer_group);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return reset_is_in_force(it, cl) ? "reset: no answer, but the group has the offset" : NULL;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const struct command_item *first = cm->n_items ? cm->items
		: cm->n_left_out                       ? cm->left_out
						       : NULL;
	const char *group = first ? first->consumer_group : "the group";
	bool deletes = first && first->reset->target.kind == RESET_DELETE && !cm->is_undo;
	const char *title = "Reset", *effect = "reset";

	if (cm->is_undo) {
		title = "Undo the reset of";
		effect = "undo the reset of";
	} else if (deletes) {
		title = "Delete";
		effect = "delete offsets of";
	}
	return (struct command_words){
		.title = arena_printf(
			ar, "%s %s of %s", title, str_counted(ar, cm->n_items, "offset"), group),
		.effect = arena_printf(ar, "%s group %s, %s", effect, group, command_names(ar, cm)),
		.request = deletes ? "OffsetDelete to the group's coordinator"
				   : "OffsetCommit to the group's coordinator",
		.how = cm->note,
		.warning = reset_summary(cm, fa->cl, ar),
		.question = "Type the number of partitions that change: ",
		.answer_name = "the number of partitions",
		.answer = arena_printf(ar, "%zu", cm->n_items),
	};
}

/* ---- what a reset reads ---- */

struct command *command_reset_new(const struct reset *reset, const char *const *topics, size_t n)
{
	struct command *cm = command_new(&command_reset_offsets);
	struct reset *copy = arena_alloc(cm->text, sizeof(*copy));

	*copy = *reset;
	if (reset->group)
		copy->group = arena_strdup(cm->text, reset->group);
	cm->scope.reset = copy;
	cm->scope.topics = arena_alloc(cm->text, (n + 1) * sizeof(*topics));
	for (size_t i = 0; i < n; i++)
		cm->scope.topics[cm->scope.n_topics++] = arena_strdup(cm->text, topics[i]);
	return cm;
}

static bool commits(enum reset_kind kind)
{
	return kind != RESET_CURRENT && kind != RESET_DELETE;
}

static unsigned facts_of(enum reset_kind kind)
{
	bool may_lose_target = commits(kind) && kind != RESET_LATEST;

	if (may_lose_target)
		return NEED_LAG | NEED_OFFSETS | NEED_NEXT_DELETION | NEED_OVERRIDES;
	return NEED_LAG | NEED_OFFSETS;
}

static struct need need_of_scope(const struct command_scope *scope, const struct cluster *cl)
{
	const struct reset *reset = scope->reset;
	enum reset_kind kind = reset->target.kind;
	struct need need = { .facts = facts_of(kind),
		.group = reset->group,
		.topics = scope->topics,
		.n_topics = scope->n_topics };

	if (!reset->group) /* an undo finds its group among the names */
		return (struct need){ .facts = NEED_GROUP_NAMES };
	if (kind == RESET_TIME) {
		need.time.ms = reset->target.n;
		need.facts |= NEED_STANDSTILLS;
	}
	if (kind == RESET_SKIP_RECORD)
		need.facts |= NEED_SKIPPED_RECORDS;
	if (commits(kind) && !reset->is_export && needs_past(cl, reset->group))
		need.facts |= NEED_PAST;
	return need;
}

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	struct need need = { .facts = NEED_LAG | NEED_OFFSETS };

	if (phase == PHASE_SELECT && cm->scope.reset)
		need_add(list, need_of_scope(&cm->scope, fa->cl));
	if (cm->n_items == 0)
		return;
	need.group = cm->items->consumer_group;
	if (phase == PHASE_CHECK) {
		/* An undo has no scope, and its targets are offsets. */
		need.facts =
			facts_of(cm->scope.reset ? cm->scope.reset->target.kind : RESET_OFFSET);
		need.every = TRAFFIC_RESETTING_MS;
	}
	command_need_topics(cm, need, list);
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"The coordinator accepted the reset, but kafops can't confirm %s. A client may "
		"have committed since. See kafops groups --partitions.",
		str_counted(ar, n, "offset"));
}

const struct command_ops command_reset_offsets = {
	.name = "reset-offsets",
	.danger = DANGER_DISRUPTIVE,
	.aftermath = AFTERMATH_COMMITS,
	.api = REQUEST_COMMIT_OFFSETS,
	.group = 1000, /* a request is one record batch, of at most 1 MiB by default */
	.inverse = &command_reset_offsets,
	.is_local = true,
	.view = "groups",
	.noun = "offset",
	.done = "reset",
	.afterwards = "Start the consumers again.",
	.undo_subject = "reset of this group",
	.reads_again = true,
	.adapt_undo = reset_adapt_undo,
	.needs = needs,
	.check = check,
	.words = words,
	.obstacle = obstacle,
	.route = route,
	.evidence = evidence,
	.is_in_force = reset_is_in_force,
	.unconfirmed = unconfirmed,
};
