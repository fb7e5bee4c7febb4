/* SPDX-License-Identifier: Apache-2.0 */
/* What a reset means for the records that the group gets. Each finding sums up its partitions. */
#include "core/cluster/behaviour.h"
#include "reset_parts.h"

enum { NAMED_MAX = 3 };

static int64_t not_negative(int64_t n)
{
	return n > 0 ? n : 0;
}

struct reset_effect reset_effect_of(const struct command_item *it, const struct cluster *cl)
{
	struct log_range range = reset_range(it, cl);
	int64_t from = reset_offset_of(it->before), to = reset_offset_of(it->after);
	struct next_read next = next_read_of(to, range, NULL, READ_UNCOMMITTED);
	bool restores_removed = from < 0 && it->reset->is_undo; /* it has read the older records */

	if (next.kind == NEXT_UNKNOWN || restores_removed || (to < 0 && it->reason))
		return (struct reset_effect){ -1, -1 };
	if (it->reset->target.kind == RESET_SKIP_RECORD)
		return (struct reset_effect){ to > from, 0 };
	if (from == to)
		return (struct reset_effect){ 0, 0 };
	from = reset_within(from, range);
	if (next.place != COMMIT_INSIDE)
		return (struct reset_effect){ range.end - from, from - range.start };
	return (struct reset_effect){ not_negative(to - from), not_negative(from - to) };
}

/* ---- sums ---- */

struct reset_tally {
	size_t n;
	const struct command_item *named[NAMED_MAX];
	struct reset_effect effect;
	bool has_unknown, has_duplicates;
	int64_t at_stake; /* without the reset */
};

typedef bool item_test(const struct command_item *it, const struct cluster *cl);

static struct next_read without_reset(const struct command_item *it, const struct cluster *cl)
{
	return next_read_of(
		reset_offset_of(it->before), reset_range(it, cl), NULL, READ_UNCOMMITTED);
}

static void tally_add(
	struct reset_tally *sum, const struct command_item *it, const struct cluster *cl)
{
	struct reset_effect effect = reset_effect_of(it, cl);

	if (sum->n < NAMED_MAX)
		sum->named[sum->n] = it;
	sum->n++;
	sum->has_unknown |= effect.skipped < 0;
	sum->has_duplicates |= effect.repeated > 0 && !it->reset->is_unread;
	sum->effect.skipped += not_negative(effect.skipped);
	sum->effect.repeated += not_negative(effect.repeated);
	sum->at_stake += without_reset(it, cl).at_stake;
}

/* Also counts the items that need no change. */
static struct reset_tally tally_of(
	const struct command *cm, const struct cluster *cl, item_test *test)
{
	struct reset_tally sum = { .n = 0 };

	for (size_t i = 0; i < cm->n_items; i++)
		if (test(&cm->items[i], cl))
			tally_add(&sum, &cm->items[i], cl);
	for (size_t i = 0; i < cm->n_left_out; i++)
		if (cm->left_out[i].state == ITEM_NOT_NEEDED && test(&cm->left_out[i], cl))
			tally_add(&sum, &cm->left_out[i], cl);
	return sum;
}

static const char *names_of(struct check *ck, const struct reset_tally *sum)
{
	SCOPED_STRBUF(out);

	for (size_t i = 0; i < sum->n && i < NAMED_MAX; i++)
		strbuf_printf(&out, "%s%s", i > 0 ? ", " : "", sum->named[i]->name);
	if (sum->n > NAMED_MAX)
		strbuf_printf(&out, " and %zu more", sum->n - NAMED_MAX);
	return strbuf_to_arena(&out, ck->out.text);
}

static const char *records(struct check *ck, int64_t n)
{
	return str_counted(ck->out.text, (uint64_t)n, "record");
}

/* ---- findings ---- */

static bool is_clamped(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->is_clamped;
}

static void say_clamped_undo(struct check *ck)
{
	struct reset_tally sum = tally_of(ck->cm, ck->cl, is_clamped);

	if (sum.n == 0 || !ck->cm->is_undo)
		return;
	const struct command_item *it = sum.named[0];
	int64_t old = it->reset->target.n, lost = reset_offset_of(it->after) - old;

	if (sum.n == 1 && lost > 0)
		check_warn(ck, "clamped",
			"The old offset %lld of %s is outside the log, because Kafka has deleted "
			"%s from there on. kafops uses the log's start, %s.",
			(long long)old, it->name, records(ck, lost), it->after);
	else
		check_warn(ck, "clamped",
			"The old offset is outside the log in %s. kafops uses the log's start or "
			"end. Deleted records don't come back.",
			names_of(ck, &sum));
}

static bool is_removal(const struct command_item *it, const struct cluster *cl)
{
	return it->before && !it->after;
}

static void say_removals(struct check *ck)
{
	struct reset_tally sum = tally_of(ck->cm, ck->cl, is_removal);
	const char *unread = "all unread records, and ", *again = "";

	if (sum.n == 0)
		return;
	if (!sum.has_unknown) {
		unread = arena_printf(ck->out.text, "up to %s, and ",
			str_counted(ck->out.text, (uint64_t)sum.effect.skipped, "unread record"));
		if (sum.effect.skipped == 0)
			unread = "";
		again = arena_printf(
			ck->out.text, ", and repeats up to %s", records(ck, sum.effect.repeated));
	}
	check_warn(ck, "no-offset-left",
		"The group will have no offset on %s, so its auto.offset.reset decides. With "
		"latest, Java's default, it skips %sall that is written until it starts. "
		"With earliest, it reads from the log's start%s.",
		names_of(ck, &sum), unread, again)
		->is_volatile = true;
}

static bool replaces_policy(const struct command_item *it, const struct cluster *cl)
{
	return it->after && !it->reason && !reset_is_in_force(it, cl) &&
		without_reset(it, cl).kind == NEXT_BY_POLICY;
}

static void say_replaced_policy(struct check *ck)
{
	struct reset_tally sum = tally_of(ck->cm, ck->cl, replaces_policy);

	if (sum.n > 0)
		check_info(ck, "no-valid-offset",
			"Without this reset, the group has no offset inside the log of %s. %s",
			names_of(ck, &sum), reset_policy_text(sum.at_stake, ck->out.text));
}

const char *reset_policy_text(int64_t at_stake, struct arena *ar)
{
	return arena_printf(ar,
		"With auto.offset.reset=latest, Java's default, it would skip up to %s there. With "
		"earliest, it would read from the log's start.",
		str_counted(ar, (uint64_t)at_stake, "record"));
}

static bool passes_aborted(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->passes_aborted;
}

static bool has_nothing_to_skip(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->target.kind == RESET_SKIP_RECORD && str_same(it->before, it->after);
}

static bool is_undated(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->is_undated;
}

static bool passes_undated(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->passes_undated;
}

static bool comes_from_beyond(const struct command_item *it, const struct cluster *cl)
{
	return without_reset(it, cl).place == COMMIT_BEYOND_END &&
		reset_offset_of(it->after) > reset_range(it, cl).start &&
		!str_same(it->before, it->after);
}

static bool is_near_deletion(const struct command_item *it, const struct cluster *cl)
{
	return it->reset->is_near_deletion;
}

/* The names of the partitions go between the two texts. */
static const struct remark {
	item_test *test;
	enum severity severity;
	const char *kind, *head, *tail;
} remarks[] = {
	{ passes_aborted, SEVERITY_INFO, "aborted-records", "Aborted records come first in ",
		". They don't count, because only consumers with read_uncommitted get them." },
	{ has_nothing_to_skip, SEVERITY_INFO, "no-record", "No record is left to skip in ", "." },
	{ is_undated, SEVERITY_WARNING, "no-dated-record", "No dated record was found in ",
		" since that time, so the target is the end. For records without timestamps, "
		"reset to an offset." },
	{ passes_undated, SEVERITY_WARNING, "no-dated-record",
		"The reset skips records without a timestamp in ",
		". To keep them, reset to an offset." },
	{ comes_from_beyond, SEVERITY_WARNING, "was-beyond-end",
		"The group's offset is beyond the end of ",
		", so kafops can't tell what it has read. It will get no record before the "
		"target." },
	{ is_near_deletion, SEVERITY_WARNING, "near-retention",
		"Retention may soon delete the target in ",
		". With auto.offset.reset=latest, Java's default, the group then skips all records "
		"up to the end. With earliest, it loses only the deleted records. Start the group "
		"at once, or raise the retention first." },
};

static bool is_commit(const struct command_item *it, const struct cluster *cl)
{
	return it->after && !it->reason;
}

static void say_expiry(struct check *ck, const char *group)
{
	dur_ms fixed = reset_fixed_retention(ck->cl, group);

	if (fixed <= 0)
		return;
	if (kafka_lacks_fixed_expiry(ck->cl))
		check_warn(ck, "early-expiry",
			"The brokers take no expiry time, so the new offsets may expire as early "
			"as the old ones. Start the group soon.");
	else
		check_info(ck, "fixed-expiry",
			"A new offset expires on %s, unless the group commits on its partition "
			"before then.",
			reset_time_text((wall_ms){ ck->fa->now.ms + fixed }, ck->out.text))
			->is_volatile = true;
}

void reset_preview(struct check *ck)
{
	struct reset_tally commits = tally_of(ck->cm, ck->cl, is_commit);

	say_clamped_undo(ck);
	say_removals(ck);
	say_replaced_policy(ck);
	for (size_t i = 0; i < sizeof(remarks) / sizeof(*remarks); i++) {
		const struct remark *re = &remarks[i];
		struct reset_tally sum = tally_of(ck->cm, ck->cl, re->test);

		if (sum.n > 0)
			check_say(ck, re->severity, re->kind, "%s%s%s", re->head,
				names_of(ck, &sum), re->tail);
	}
	if (commits.n == 0)
		return;
	const struct command_item *first = commits.named[0];

	if (first->reset->target.kind == RESET_SHIFT)
		check_info(ck, "counts-offsets",
			"A shift counts offsets. With transactions or compaction, not every offset "
			"is a record. To skip exactly one record, %s.",
			ck->cm->key ? "type skip as the target" : "use --skip-record");
	if (first->reset->target.kind == RESET_SKIP_RECORD && ck->cm->n_items > 1)
		check_warn(ck, "several-records",
			"This skips a record in each of %zu partitions. To skip only the bad one, "
			"%s.",
			ck->cm->n_items,
			ck->cm->key ? "press x on its partition" : "add --partition");
	if (!first->reset->is_export)
		say_expiry(ck, first->consumer_group);
}

const char *reset_summary(const struct command *cm, const struct cluster *cl, struct arena *ar)
{
	struct reset_tally sum = tally_of(cm, cl, is_commit);

	if (sum.n == 0 || (sum.effect.skipped == 0 && sum.effect.repeated == 0))
		return NULL;
	enum reset_kind kind = sum.named[0]->reset->target.kind;
	bool is_exact = kind == RESET_SHIFT || kind == RESET_SKIP_RECORD;
	const char *limit = is_exact ? "" : " (fewer with transactions or compaction)";
	const char *noun = kind == RESET_SHIFT ? "offset" : "record";
	const char *skipped = str_counted(ar, (uint64_t)sum.effect.skipped, noun);
	const char *repeated = str_counted(ar, (uint64_t)sum.effect.repeated, noun);

	if (sum.effect.skipped == 0 && !sum.has_duplicates)
		return arena_printf(ar, "The group will get back %s%s.", repeated, limit);
	if (sum.effect.skipped == 0)
		return arena_printf(ar, "The group will read %s again%s.", repeated, limit);
	if (sum.effect.repeated == 0)
		return arena_printf(ar, "The group will skip %s%s.", skipped, limit);
	return arena_printf(
		ar, "The group will skip %s, and read %s again%s.", skipped, repeated, limit);
}
