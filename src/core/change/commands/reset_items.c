/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the new offset of one partition, for a reset and for its undo. It is inside the log. */
#include <string.h>

#include "base/base64.h"
#include "reset_parts.h"

int64_t reset_offset_of(const char *text)
{
	int64_t offset;

	return text && str_to_i64(text, 0, INT64_MAX, &offset) ? offset : -1;
}

static const char *offset_text(int64_t offset, struct arena *ar)
{
	return offset >= 0 ? arena_printf(ar, "%lld", (long long)offset) : NULL;
}

static const struct group_partition *partition_of(
	const struct command_item *it, const struct cluster *cl)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, it->consumer_group);

	return gr ? group_partition_find(gr, it->topic, it->partition) : NULL;
}

int64_t reset_offset_now(const struct command_item *it, const struct cluster *cl)
{
	const struct group_partition *pa = partition_of(it, cl);

	return pa ? pa->offset : -1;
}

/* Consumers can't read up to the leader's own end yet, so that end only bounds a target. */
struct log_range reset_range(const struct command_item *it, const struct cluster *cl)
{
	const struct partition_log *log = traffic_log(cl->traffic, it->topic, it->partition);
	enum reset_kind kind = it->reset->target.kind;

	if (!log)
		return (struct log_range){ -1, -1, -1 };
	struct log_range range = log->range;

	if (range.end < 0 && (kind == RESET_OFFSET || kind == RESET_EARLIEST))
		range.end = log->leader_end;
	return range;
}

int64_t reset_within(int64_t offset, struct log_range range)
{
	if (offset < range.start)
		return range.start;
	return offset > range.end ? range.end : offset;
}

/* ---- the target ---- */

struct choosing {
	struct command_item *it;
	struct reset_choice *choice;
	const struct cluster *cl;
	const struct partition_log *log; /* may be NULL */
	const struct reset *reset;
	struct arena *ar;
};

bool reset_needs_isolation(const struct reset *reset, const struct group_partition *pa)
{
	if (reset->is_isolation_chosen || reset->target.kind != RESET_SKIP_RECORD)
		return false;
	struct next_read next = group_next_read(pa, READ_COMMITTED);

	if (next.place != COMMIT_INSIDE)
		return false;
	return next.passes_aborted || next.kind == NEXT_HELD;
}

/* Returns -1, as the offset. */
static int64_t exclude(struct choosing *ch, const char *reason, const char *text)
{
	command_leave_out(ch->it, ITEM_EXCLUDED, reason, text);
	return -1;
}

static int64_t exclude_unread(struct choosing *ch)
{
	struct partition_log none = { .topic = ch->it->topic, .partition = ch->it->partition };

	return exclude(ch, "unread",
		arena_printf(ch->ar, "The partition's offsets are unknown: %s.",
			log_failure(ch->cl, ch->log ? ch->log : &none)));
}

static int64_t after_next_record(struct choosing *ch)
{
	const struct group_partition *pa = partition_of(ch->it, ch->cl);
	struct next_read next = next_read_of(-1, ch->log->range, NULL, ch->reset->isolation);

	if (pa && reset_needs_isolation(ch->reset, pa))
		return exclude(ch, RESET_ISOLATION_UNKNOWN,
			"The next record is aborted, or in an open transaction.");
	if (pa)
		next = group_next_read(pa, ch->reset->isolation);
	ch->choice->passes_aborted = next.passes_aborted;
	if (next.place != COMMIT_INSIDE)
		return exclude(ch, "no-offset",
			arena_printf(ch->ar,
				"The group has no offset inside the log. %s Reset it to the "
				"earliest offset first.",
				reset_policy_text(next.at_stake, ch->ar)));
	if (next.kind == NEXT_HELD)
		return exclude(ch, "open-transaction",
			"An open transaction holds back a read_committed consumer, so a skip "
			"doesn't help. See kafops transactions.");
	if (next.kind == NEXT_UNFETCHED)
		return exclude(ch, "unread",
			arena_printf(ch->ar, "The next record is unknown: %s.",
				why_unfetched(ch->cl->traffic, pa, ch->reset->isolation)));
	/* A record that has arrived during the round can't be the record that is meant. */
	if (next.kind == NEXT_RECORD && next.offset < ch->log->range.end)
		return next.offset + 1;
	return reset_offset_of(ch->it->before);
}

static int64_t shifted(struct choosing *ch, int64_t shift)
{
	int64_t committed = reset_offset_of(ch->it->before);

	if (committed < 0)
		return exclude(ch, "no-offset", "The group has no offset to shift.");
	if (shift > INT64_MAX - committed)
		return INT64_MAX;
	return committed + shift < 0 ? 0 : committed + shift;
}

static int64_t first_since(struct choosing *ch, wall_ms time)
{
	struct log_range range = ch->log->range;
	const struct group_partition *pa = partition_of(ch->it, ch->cl);
	int64_t offset = log_offset_at(ch->log, time);

	if (offset < 0)
		return exclude_unread(ch);
	bool skips = reset_offset_of(ch->it->before) < range.end;

	if (pa) {
		struct next_read next = group_next_read(pa, READ_UNCOMMITTED);

		ch->choice->passes_undated = next.kind == NEXT_RECORD && !next.timestamp.ms &&
			next.offset < offset && offset < range.end;
	}
	if (offset == range.end && range.start < range.end && time.ms <= ch->cl->traffic->seen.ms)
		ch->choice->is_undated = skips || !log_has_dates(ch->log);
	return offset;
}

/* -1: the item is left out. */
static int64_t wanted_offset(struct choosing *ch, struct log_range range)
{
	struct reset_target target = ch->choice->target;

	if (range.start < 0 || range.end < 0)
		return exclude_unread(ch);
	switch (target.kind) {
	case RESET_EARLIEST:
		return range.start;
	case RESET_LATEST:
		return range.end;
	case RESET_TIME:
		return first_since(ch, (wall_ms){ target.n });
	case RESET_SHIFT:
		return shifted(ch, target.n);
	case RESET_SKIP_RECORD:
		return after_next_record(ch);
	default:
		return target.n;
	}
}

static void choose_offset(struct choosing *ch)
{
	struct log_range range = reset_range(ch->it, ch->cl);
	int64_t wanted = wanted_offset(ch, range), offset = reset_within(wanted, range);

	if (wanted < 0)
		return;
	ch->it->after = offset_text(offset, ch->ar);
	ch->choice->is_clamped = offset != wanted;
	ch->choice->is_near_deletion = reset_is_near_deletion(ch->cl, ch->log, offset);
}

/* ---- the item ---- */

static const char *detail_of(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	struct reset_effect effect = reset_effect_of(it, cl);
	const char *detail = arena_printf(
		ar, "%s -> %s", it->before ? it->before : "none", it->after ? it->after : "none");

	if (it->after && effect.skipped > 0)
		return arena_printf(ar, "%s, skips %s", detail, UNITS_COUNT(effect.skipped));
	if (it->after && effect.repeated > 0)
		return arena_printf(ar, "%s, %s %s", detail,
			it->reset->is_unread ? "gets back" : "repeats",
			UNITS_COUNT(effect.repeated));
	return detail;
}

const char *reset_metadata_now(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct group_partition *pa = partition_of(it, cl);
	const char *metadata = NULL;
	SCOPED_STRBUF(out);

	if (pa)
		metadata = group_metadata(traffic_group(cl->traffic, it->consumer_group), pa);
	if (!metadata)
		return NULL;
	base64_write(&out, metadata, strlen(metadata));
	return strbuf_to_arena(&out, ar);
}

static void complete(struct command *cm, const struct cluster *cl, const struct reset *reset,
	struct command_item *it)
{
	struct arena *ar = cm->text;
	struct choosing ch = { .it = it,
		.choice = arena_alloc(ar, sizeof(*ch.choice)),
		.cl = cl,
		.log = traffic_log(cl->traffic, it->topic, it->partition),
		.reset = reset,
		.ar = ar };

	*ch.choice = (struct reset_choice){ .target = reset->target,
		.allows_new_group = reset->allows_new_group,
		.is_export = reset->is_export,
		.is_undo = cm->is_undo,
		.is_unread = reset->is_unread || cm->is_undo };
	it->reset = ch.choice;
	if (it->reason)
		return;
	if (reset->target.kind == RESET_CURRENT)
		it->after = it->before;
	else if (reset->target.kind != RESET_DELETE)
		choose_offset(&ch);
	it->metadata_before = reset_metadata_now(it, cl, ar);
	it->detail = detail_of(it, cl, ar);
	if (!it->reason && str_same(it->before, it->after) &&
		reset_offset_now(it, cl) == reset_offset_of(it->before))
		command_leave_out(it, ITEM_NOT_NEEDED, "not-needed", NULL);
}

bool command_add_reset(struct command *cm, const struct cluster *cl, const struct reset *reset,
	const char *topic, int32_t partition)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, partition, BROKER_NONE });

	it.consumer_group = arena_strdup(cm->text, reset->group);
	it.before = offset_text(reset_offset_now(&it, cl), cm->text);
	if (!cluster_partition_find(cl, topic, partition))
		command_leave_out(&it, ITEM_EXCLUDED, "unknown-partition",
			"The brokers don't list this partition.");
	complete(cm, cl, reset, &it);
	command_append(cm, cl, &it);
	return !it.reset->is_clamped;
}

/* Kafka removes a group with its last offset, so the undo of a removal may create the group. */
void reset_adapt_undo(struct command *cm, const struct cluster *cl, struct command_item *it)
{
	struct reset reset = { .target = { RESET_OFFSET, reset_offset_of(it->after) },
		.allows_new_group = !it->before };
	struct finding ob = obstacle_of_partition(it, command_item_topic(it, cl));

	if (!it->after)
		reset.target.kind = RESET_DELETE;
	if (str_same(it->setting, SHARE_START_SETTING))
		ob = obstacle_new("group-type",
			"This was a share group. kafops journal --json has its offsets, and "
			"kafka-share-groups can set them.");
	if (!it->reason && ob.kind)
		command_leave_out(it, ITEM_EXCLUDED, ob.kind, ob.text);
	complete(cm, cl, &reset, it);
	/* A console reads only the logs that groups read. */
	if (!it->before && str_same(it->reason, "unread") &&
		!traffic_log(cl->traffic, it->topic, it->partition))
		it->text = "The partition's offsets are unknown. To restore a removed offset, run "
			   "kafops reset-offsets --undo while the partition's leader answers.";
	/* Some clients store which records after the offset are done. That fits no other offset. */
	if (it->reset->is_clamped)
		it->metadata_after = NULL;
}
