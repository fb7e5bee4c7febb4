/* SPDX-License-Identifier: Apache-2.0 */
#include "config_effects.h"

#include "core/cluster/health.h"
#include "core/configs/configs.h"
#include "core/removal/removal.h"

/* ---- records ---- */

static struct removal sum_of(const struct command *cm)
{
	struct removal sum = { 0 };

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct removal *one = cm->items[i].removal;

		if (!item_begins_topic(cm, i) || !one->is_possible)
			continue;
		sum.why_all = sum.why_all ? sum.why_all : one->why_all;
		sum.failure = sum.failure ? sum.failure : one->failure;
		sum.records = disk_bytes_plus(sum.records, one->records);
		sum.likely_records = disk_bytes_plus(sum.likely_records, one->likely_records);
		sum.present = disk_bytes_plus(sum.present, one->present);
		sum.bytes = sum.bytes < 0 || one->bytes < 0
			? -1
			: disk_bytes_plus(sum.bytes, one->bytes);
		sum.peak =
			sum.peak < 0 || one->peak < 0 ? -1 : disk_bytes_plus(sum.peak, one->peak);
		sum.n_open += one->n_open;
		sum.n_partial += one->n_partial;
		sum.may_move_dirs |= one->may_move_dirs;
		sum.is_by_size |= one->is_by_size;
		sum.within = one->within;
	}
	return sum;
}

static const char *space_text(const struct removal *sum, struct arena *ar)
{
	SCOPED_STRBUF(text);

	if (sum->bytes > 0)
		strbuf_printf(
			&text, " That frees up to %s in all replicas.", UNITS_BYTES(sum->bytes));
	if (sum->bytes > 0 && sum->n_open > 0 && !sum->is_by_size)
		strbuf_printf(&text,
			" But %s may have only one segment, which Kafka keeps while producers "
			"write. To free it soon, also set segment.ms=10m.",
			str_counted(ar, sum->n_open, "partition"));
	else if (sum->bytes > 0 && sum->n_partial > 0)
		strbuf_printf(&text,
			" But Kafka deletes only whole segments, so %s may free nothing yet. A "
			"lower segment.bytes applies only to new records.",
			str_counted(ar, sum->n_partial, "partition"));
	if (sum->bytes > 0 && sum->may_move_dirs)
		strbuf_put(&text,
			" After a cancelled log-dir move, a replica frees nothing until its broker "
			"restarts.");
	if (sum->peak > 0)
		strbuf_printf(&text,
			" At the present rate, the replicas will hold up to %s in all.",
			UNITS_BYTES(sum->peak));
	return strbuf_to_arena(&text, ar);
}

const char *removal_text(const struct command *cm, struct arena *ar)
{
	struct removal sum = sum_of(cm);
	const char *when =
		arena_printf(ar, "At its next check, within %s, Kafka", UNITS_DUR(sum.within));
	const char *bytes = space_text(&sum, ar);

	if (sum.failure)
		return arena_printf(ar, "%s may delete ALL records. kafops can't count them (%s).",
			when, sum.failure);
	if (sum.why_all)
		return arena_printf(ar, "Kafka can remove up to %s: %s.",
			removal_share_text(sum.records, sum.present, ar), sum.why_all);
	if (sum.records == 0)
		return arena_printf(ar,
			"%s deletes no records. It deletes only from the start of a log, and no "
			"log starts with a record that is past the new limit.%s",
			when, bytes);
	if (sum.is_by_size)
		return arena_printf(ar,
			"retention.bytes limits each partition, not the topic. %s can delete about "
			"%s if all have the same size, and at most %s%s.%s",
			when, removal_share_text(sum.likely_records, sum.present, ar),
			UNITS_COUNT(sum.records), sum.records > sum.present ? " with new ones" : "",
			bytes);
	return arena_printf(ar, "%s deletes up to %s%s.%s", when,
		removal_share_text(sum.records, sum.present, ar),
		sum.records > sum.present ? arena_printf(ar, ", and up to %s new ones",
						    UNITS_COUNT(sum.records - sum.present))
					  : "",
		bytes);
}

static void check_blockers(struct check *ck)
{
	/* Each text follows "In 2 partitions, ". */
	static const struct {
		const char *kind, *text;
	} texts[RETENTION_BLOCKERS] = {
		[RETENTION_FUTURE_RECORD] = { "future-timestamp",
			"a record is dated in the future. retention.ms deletes neither its segment "
			"nor any later one until that date is past the limit. To free the space, "
			"set retention.bytes." },
		[RETENTION_UNDATED] = { "no-timestamps",
			"the first records have no timestamp. Kafka then goes by the time of a "
			"segment's file, which no API shows, and may delete nothing. "
			"retention.bytes needs no timestamps." },
		[RETENTION_DIR_MOVE] = { "retention-paused",
			"a replica is moving to another log dir. Kafka deletes nothing there until "
			"the move ends. A cancel would keep retention off until the broker "
			"restarts." },
		[RETENTION_OVERDUE] = { "retention-overdue",
			"the log is already far past its present limit, so a lower one may not "
			"help. A cancelled log-dir move turns retention off until you restart that "
			"broker." },
		[RETENTION_BROKER_DOWN] = { "retention-broker-down",
			"a replica is on a broker that is down. It keeps its records until that "
			"broker starts." },
		[RETENTION_UNDER_MIN] = { "retention-under-min-isr",
			"too few replicas are in sync, so the high watermark doesn't advance. "
			"Kafka keeps all later records until the replicas catch up." },
	};
	const size_t *n_blocked = ck->item->removal->n_blocked;

	for (size_t i = 0; i < RETENTION_BLOCKERS; i++)
		if (n_blocked[i] > 0)
			check_warn(ck, texts[i].kind, "In %s, %s",
				str_counted(ck->out.text, n_blocked[i], "partition"), texts[i].text)
				->is_volatile = true;
}

/* ---- producers ---- */

static void check_min_isr(struct check *ck, const struct topic *tp, int64_t today, int64_t min_isr)
{
	size_t n_too_few = 0, n_below = 0, n_at = 0, n_stopped = 0;

	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		bool is_capped = kafka_caps_min_isr(ck->cl, pt->leader) == KNOW_PRESENT;
		int64_t needed = is_capped && min_isr > pt->n_replicas ? pt->n_replicas : min_isr;

		n_too_few += needed > pt->n_replicas;
		n_below += needed > pt->n_isr;
		n_stopped += needed > pt->n_isr && today <= pt->n_isr && pt->leader != BROKER_NONE;
		n_at += needed == pt->n_replicas && needed > 1;
	}
	const char *text = arena_printf(ck->out.text,
		"Producers with acks=all will fail in %s, with too few %s.",
		str_counted(ck->out.text, n_below, "partition"),
		n_too_few > 0 ? "replicas" : "replicas in sync");

	if (n_stopped > 0)
		check_harm(ck, HARM_OUTAGE, "stops-producers", text);
	else if (n_below > 0) /* they fail today too */
		check_warn(ck, "stops-producers", "%s", text);
	else if (n_at > 0)
		check_warn(ck, "no-spare-replica",
			"All replicas must be in sync, so the restart of one broker stops "
			"producers with acks=all.");
}

static int64_t number_of(const char *text)
{
	int64_t n;

	return text && str_to_i64(text, 0, INT64_MAX, &n) ? n : -1;
}

/* A broker refuses to append a batch that exceeds a segment, even as a follower (UnifiedLog). */
static void check_segment_size(struct check *ck, const struct described_topic *dt, int64_t segment)
{
	int64_t batch =
		number_of(config_after(dt, (struct config_edits){ 0 }, "max.message.bytes"));

	if (segment >= 0 && segment < batch)
		check_warn(ck, "small-segments",
			"segment.bytes is below max.message.bytes (%lld). If the log has a batch "
			"that is larger than a segment, no replica can copy it, and a move never "
			"ends. Brokers also refuse such batches from producers.",
			(long long)batch);
}

void check_config_effect(struct check *ck, const struct topic *tp)
{
	const struct described_topic *dt = described_find(ck->cl, tp->name);
	const char *key = ck->item->setting;
	struct config_edit edit = { tp->name, key, ck->item->after };
	const char *old = config_after(dt, (struct config_edits){ 0 }, key);
	const char *new = config_after(dt, (struct config_edits){ &edit, 1 }, key);
	const char *policy = config_after(dt, (struct config_edits){ 0 }, "cleanup.policy");

	if (item_begins_removal(ck->cm, ck->item))
		check_blockers(ck);
	if (str_same(key, "min.insync.replicas"))
		check_min_isr(ck, tp, number_of(old), number_of(new));
	else if (str_same(key, "segment.bytes"))
		check_segment_size(ck, dt, number_of(new));
	else if (str_same(key, "max.message.bytes") && number_of(new) < number_of(old))
		check_warn(ck, "smaller-records", "Brokers will refuse batches larger than %s.",
			UNITS_BYTES(number_of(new)));
	else if (str_same(key, "cleanup.policy") && config_has_word(new, "compact") &&
		!config_has_word(old, "compact"))
		check_warn(ck, "needs-keys",
			"Brokers will refuse new records without a key, and remove the old ones.");
	else if (str_starts(key, "retention.") && policy && !config_has_word(policy, "delete") &&
		!ck->item->removal->is_possible)
		check_warn(ck, "no-effect",
			"Retention has no effect unless cleanup.policy includes delete.");
	if (!str_same(key, "unclean.leader.election.enable") || !config_has_word(new, "true") ||
		config_has_word(old, "true"))
		return;
	if (topic_count(&tp->counts, PT_OFFLINE) > 0)
		check_error(ck, "offline",
			"A partition is offline, and Kafka could elect its worst replica. "
			"Use kafops rescue.");
	else
		check_warn(ck, "unclean-election",
			"Kafka may elect a replica that is out of sync, which loses records.");
}
