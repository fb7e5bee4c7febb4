/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Forecasts what a change of a topic's config removes. Kafka deletes whole segments from the start
 * of a log, and no API shows them. So the forecast is the offset below which all removed records
 * are.
 */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/configs/configs.h"
#include "core/configs/retention.h"
#include "core/rates/rates.h"
#include "core/removal/removal.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"
#include "removal_parts.h"

enum {
	SENDING_MS = 5000, /* from the forecast until the brokers have the change */
	OPEN_MS = 3600000  /* a segment that Kafka closes sooner is worth no advice */
};

/* The limits that count after the edits. */
struct removal_rule {
	bool is_possible;
	bool moves_start; /* of the log, which compaction alone doesn't */
	bool is_tiered, lowers_size;
	const char *why_all;
	struct retention present; /* before the edits */
	struct retention_limits limits;
	int64_t largest_batch, segment_bytes, segment_ms, min_isr;
	dur_ms until_check; /* of retention, on the slowest broker */
};

struct config_change {
	const struct cluster *cl;
	const struct described_topic *dt;
	struct config_edits edits;
};

/* ---- which edits remove records ---- */

static const char *const deletion_limits[] = { "retention.ms", "retention.bytes", "segment.ms",
	"segment.bytes", NULL };
static const char *const compaction_limits[] = { "delete.retention.ms", "min.compaction.lag.ms",
	"max.compaction.lag.ms", "segment.ms", "segment.bytes", NULL };
#define DIRTY_RATIO "min.cleanable.dirty.ratio"

static const char *before(const struct config_change *ch, const char *key)
{
	return config_after(ch->dt, (struct config_edits){ 0 }, key);
}

static const char *after(const struct config_change *ch, const char *key)
{
	return config_after(ch->dt, ch->edits, key);
}

static bool gains(const struct config_change *ch, const char *key, const char *word)
{
	return config_has_word(after(ch, key), word) && !config_has_word(before(ch, key), word);
}

/* Without an override, each broker applies its own default, so the lowest counts. -1: unknown. */
static int64_t limit_of(const struct config_change *ch, struct config_edits edits, const char *key)
{
	int64_t limit = retention_limit(config_after(ch->dt, edits, key), 1);
	bool has_override = described_override(ch->dt, key) != NULL;

	for (size_t i = 0; i < edits.n; i++)
		if (str_same(edits.v[i].key, key))
			has_override = edits.v[i].value != NULL;
	for (size_t i = 0; !has_override && i < ch->cl->n_brokers; i++) {
		int64_t own = retention_default(ch->cl->brokers[i], key);

		limit = own >= 0 && own < limit ? own : limit;
	}
	return limit;
}

static bool lowers_any(const struct config_change *ch, const char *const *keys)
{
	for (; *keys; keys++)
		if (limit_of(ch, ch->edits, *keys) <
			limit_of(ch, (struct config_edits){ 0 }, *keys))
			return true;
	return false;
}

static bool hastens_compaction(const struct config_change *ch)
{
	const char *old = before(ch, DIRTY_RATIO), *new = after(ch, DIRTY_RATIO);

	return lowers_any(ch, compaction_limits) ||
		(old && (!new || strtod(new, NULL) < strtod(old, NULL)));
}

static bool is_among(const char *const *keys, const char *key)
{
	while (*keys && !str_same(*keys, key))
		keys++;
	return *keys != NULL;
}

bool edit_may_remove(const char *key)
{
	return is_among(deletion_limits, key) || is_among(compaction_limits, key) ||
		str_same(key, "cleanup.policy") || is_among(tiering_keys, key) ||
		str_same(key, DIRTY_RATIO);
}

static bool ends_tiering(const struct config_change *ch)
{
	for (const char *const *key = tiering_keys; *key; key++)
		if (config_has_word(before(ch, *key), "true") &&
			!config_has_word(after(ch, *key), "true"))
			return true;
	return false;
}

static struct retention present_retention(const struct config_change *ch)
{
	const char *policy = before(ch, "cleanup.policy");
	struct retention re = { .all = { NEVER_MS, NEVER_MS },
		.segment_bytes = retention_limit(before(ch, "segment.bytes"), 1),
		.segment_ms = retention_limit(before(ch, "segment.ms"), 1),
		.compacts = config_has_word(policy, "compact") };

	if (config_has_word(policy, "delete")) {
		re.all.ms = retention_limit(before(ch, "retention.ms"), 1);
		re.all.bytes = retention_limit(before(ch, "retention.bytes"), 1);
	}
	return re;
}

static dur_ms until_check(const struct cluster *cl)
{
	dur_ms longest = cl->n_brokers > 0 ? 0 : retention_check_interval(NULL);

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			longest = dur_longer(longest, retention_check_interval(cl->brokers[i]));
	return longest;
}

static struct removal_rule rule_of(const struct cluster *cl, struct config_edits edits)
{
	struct config_change ch = { cl, described_find(cl, edits.v->topic), edits };
	const struct topic *tp = cluster_topic_find(cl, edits.v->topic);
	struct removal_rule rule = { .until_check = until_check(cl) };

	if (!ch.dt || !tp)
		return rule;
	const char *policy = after(&ch, "cleanup.policy");

	rule.is_tiered = topic_has_remote_data(cl, tp);
	rule.present = present_retention(&ch);
	rule.limits = (struct retention_limits){ larger(limit_of(&ch, edits, "retention.ms"), 0),
		larger(limit_of(&ch, edits, "retention.bytes"), 0) };
	rule.segment_bytes = limit_of(&ch, edits, "segment.bytes");
	rule.segment_ms = limit_of(&ch, edits, "segment.ms");
	rule.largest_batch = retention_limit(before(&ch, "max.message.bytes"), 1);
	rule.min_isr = retention_limit(after(&ch, "min.insync.replicas"), 1);
	rule.lowers_size = rule.limits.bytes < rule.present.all.bytes;
	rule.is_possible = config_has_word(policy, "delete") &&
		(rule.limits.ms != NEVER_MS || rule.limits.bytes != NEVER_MS) &&
		(gains(&ch, "cleanup.policy", "delete") || lowers_any(&ch, deletion_limits));
	rule.moves_start = rule.is_possible || ends_tiering(&ch);
	if (gains(&ch, "cleanup.policy", "compact") ||
		(config_has_word(policy, "compact") && hastens_compaction(&ch)))
		rule.why_all =
			"compaction keeps only the last record of each key, and no API shows keys";
	else if (ends_tiering(&ch) ||
		(rule.is_tiered && rule.is_possible && rule.limits.bytes != NEVER_MS))
		rule.why_all = "no API shows the size of a topic in remote storage";
	rule.is_possible |= rule.why_all != NULL;
	return rule;
}

/* ---- the step ---- */

/* Retention deletes the records before this time. 0: none. */
static int64_t cutoff_of(const struct cluster *cl, const struct removal_rule *rule)
{
	int64_t check = cl->traffic->begun.ms + rule->until_check + SENDING_MS;

	return rule->limits.ms < check ? check - rule->limits.ms : 0;
}

static bool goes_by_time(const struct cluster *cl, const struct removal_rule *rule)
{
	return cutoff_of(cl, rule) > 0 && !rule->why_all;
}

/* A record from this time on is dated in the future, and still too new at the next check. */
static int64_t future_of(const struct cluster *cl, const struct removal_rule *rule)
{
	return larger(cutoff_of(cl, rule), cl->traffic->begun.ms) + CLOCK_SKEW_MS;
}

static bool removes_new_records(const struct cluster *cl, const struct removal_rule *rule)
{
	return rule->why_all || rule->limits.bytes != NEVER_MS ||
		cutoff_of(cl, rule) >= cl->traffic->begun.ms;
}

void query_removal(struct next_step *ns, const struct need *need)
{
	struct config_edits one;

	for (size_t at = 0; !ns->tr->skips_groups && at < need->edits.n; at += one.n) {
		one = config_edits_from(need->edits, at);
		const struct topic *tp = cluster_topic_find(ns->cl, one.v->topic);
		struct removal_rule rule = rule_of(ns->cl, one);
		int64_t cutoff = cutoff_of(ns->cl, &rule), now = ns->tr->begun.ms;
		bool needs_rate = removes_new_records(ns->cl, &rule);
		bool is_by_time = goes_by_time(ns->cl, &rule);
		int64_t future = future_of(ns->cl, &rule);

		for (size_t i = 0; tp && rule.is_possible && i < tp->n_parts; i++) {
			query_range(ns, tp, tp->parts[i].id);
			if (is_by_time)
				query_log(ns, tp, tp->parts[i].id, TRAFFIC_BY_TIME, future);
			if (is_by_time && cutoff < now)
				query_log(ns, tp, tp->parts[i].id, TRAFFIC_BY_TIME, cutoff);
			if (needs_rate)
				query_log(ns, tp, tp->parts[i].id, TRAFFIC_BY_TIME,
					now - RECENT_WRITES_MS);
		}
	}
}

static bool is_kept_by_time(const struct partition_log *log, int64_t offset, int64_t cutoff)
{
	const struct time_probe *kept = log_probe_at(log, cutoff);

	return kept && kept->offset >= 0 && kept->offset <= larger(offset, log->incoming.start);
}

/* A search by time is expensive, so only a log that can lose its first record gets this one. */
void query_first_records(struct next_step *ns, const struct need *need)
{
	struct config_edits one;

	for (size_t at = 0; !ns->tr->skips_groups && at < need->edits.n; at += one.n) {
		one = config_edits_from(need->edits, at);
		const struct topic *tp = cluster_topic_find(ns->cl, one.v->topic);
		struct removal_rule rule = rule_of(ns->cl, one);
		int64_t cutoff = cutoff_of(ns->cl, &rule);

		if (!tp || !rule.is_possible || !goes_by_time(ns->cl, &rule))
			continue;
		for (size_t i = 0; i < tp->n_parts; i++) {
			const struct partition_log *log =
				log_find(ns->tr, tp->name, tp->parts[i].id);
			bool has_records = log && log->incoming.end > log->incoming.start;

			if (has_records && !is_kept_by_time(log, 0, cutoff))
				query_log(ns, tp, log->partition, TRAFFIC_BY_TIME, 0);
		}
	}
}

bool removal_may_reach(const struct next_step *ns, struct config_edits all,
	const struct group_partition *pa, struct removal_reach *reach)
{
	const char *topic = pa->log->topic;
	size_t at = lower_bound(i, all.n, topic_name_cmp(all.v[i].topic, topic) < 0);

	if (at == all.n || !str_same(all.v[at].topic, topic))
		return false;
	if (reach->edit != &all.v[at]) {
		struct removal_rule rule = rule_of(ns->cl, config_edits_from(all, at));

		*reach = (struct removal_reach){ .edit = &all.v[at],
			.is_possible = rule.is_possible,
			.takes_new_records = removes_new_records(ns->cl, &rule),
			.cutoff = cutoff_of(ns->cl, &rule) };
	}
	bool is_spared =
		!reach->takes_new_records && is_kept_by_time(pa->log, pa->incoming, reach->cutoff);

	return reach->is_possible && !is_spared;
}

/* ---- the forecast ---- */

/*
 * The most offsets that producers may add during `time`, with a margin. A single round measures no
 * rate, so the first recent record counts too.
 */
static int64_t most_written(const struct traffic *tr, const struct partition_log *log, dur_ms time)
{
	double rate = log_rate(log, WINDOW_RECENT) / 1000;

	for (const struct time_probe *probe = log->probes;
		probe && probe < log->probes + log->n_probes; probe++) {
		if (probe->asked != tr->begun.ms - RECENT_WRITES_MS || probe->offset < 0 ||
			probe->timestamp > tr->seen.ms)
			continue;
		double recent = (double)(log->range.end - probe->offset) /
			(double)dur_longer(tr->seen.ms - probe->timestamp, 1000);

		rate = recent > rate ? recent : rate;
	}
	if (rate <= 0)
		return 0;
	double n = rate * 1.25 * (double)time;

	return n < (double)OFFSET_MAX ? (int64_t)n + (n > 0) : OFFSET_MAX;
}

/* Of one partition, counted from the start of its log. */
struct log_cut {
	int64_t most, likely;
	bool is_by_size;
};

/* Kafka keeps at least retention.bytes, and no batch is larger than max.message.bytes. */
static void cut_by_size(struct log_cut *cut, const struct removal_rule *rule, int64_t size,
	int64_t n, int64_t n_new)
{
	double per_record = (double)size / (double)larger(n, 1);
	int64_t kept = rule->largest_batch > 0 ? rule->limits.bytes / rule->largest_batch : 0;

	if (size >= 0 && (double)size + per_record * (double)n_new <= (double)rule->limits.bytes)
		return;
	cut->is_by_size = true;
	cut->most = larger(cut->most, n + n_new - kept);
	cut->likely = larger(
		cut->likely, size > 0 ? n - (int64_t)((double)rule->limits.bytes / per_record) : n);
}

/* -1: unknown. */
static int64_t replica_size(
	const struct cluster *cl, const struct partition_log *log, int32_t broker)
{
	return cluster_replica_size(cl, broker, log->topic, log->partition);
}

/* The offset of the first record that is dated in the future. -1: none is known. */
static int64_t future_record(
	const struct cluster *cl, const struct removal_rule *rule, const struct partition_log *log)
{
	const struct time_probe *probe = log_probe_at(log, future_of(cl, rule));

	return probe && probe->timestamp >= probe->asked ? probe->offset : -1;
}

/* False: a leader hasn't answered. */
static bool cut_of(const struct cluster *cl, const struct removal_rule *rule,
	const struct partition *pt, const struct partition_log *log, struct log_cut *cut)
{
	int64_t cutoff = cutoff_of(cl, rule), now = cl->traffic->begun.ms;
	int64_t n = log->range.end - log->range.start;
	int64_t n_new = most_written(cl->traffic, log, rule->until_check + SENDING_MS);

	if (log->range.start < 0 || n < 0 || log->error != 0)
		return false;
	int64_t future = future_record(cl, rule, log);

	if (future >= 0 && cutoff >= now) {
		cut->most = cut->likely = larger(future - log->range.start, 0);
	} else if (rule->why_all || cutoff >= now) {
		*cut = (struct log_cut){
			n + (rule->why_all ? n_new : most_written(cl->traffic, log, cutoff - now)),
			n, false
		};
	} else if (cutoff > 0) {
		int64_t first_kept = log_offset_at(log, (wall_ms){ cutoff });

		if (first_kept < 0)
			return false;
		cut->most = cut->likely = larger(first_kept - log->range.start, 0);
		/* If even the newest record is too old, a producer may be writing old times. */
		cut->most += first_kept >= log->range.end ? n_new : 0;
	}
	if (rule->limits.bytes != NEVER_MS && !rule->why_all)
		cut_by_size(cut, rule, replica_size(cl, log, pt->leader), n, n_new);
	return true;
}

static void add_bytes(struct removal *out, const struct cluster *cl, const struct partition *pt,
	const struct partition_log *log, int64_t n_removed)
{
	int64_t n = log->range.end - log->range.start;

	for (size_t i = 0; n_removed > 0 && out->bytes >= 0 && i < pt->n_replicas; i++) {
		int64_t size = replica_size(cl, log, pt->ids[i]);

		out->bytes = size < 0
			? -1
			: disk_bytes_plus(out->bytes,
				  n_removed >= n ? size
						 : (int64_t)((double)size / (double)n *
							   (double)n_removed));
	}
}

static void add_future(struct removal *out, const struct cluster *cl,
	const struct removal_rule *rule, const struct partition *pt,
	const struct partition_log *log)
{
	struct retention re = { rule->limits, rule->limits, rule->segment_bytes, rule->segment_ms,
		false };
	double per_s =
		rate_of_bytes(cl, cluster_topic_find(cl, log->topic), pt, WINDOW_RECENT).per_s;
	int64_t size = replica_size(cl, log, pt->leader);
	int64_t peak = retention_peak(&re, cluster_broker_find(cl, pt->leader), per_s);

	out->n_open += size > 0 && size < rule->segment_bytes && rule->segment_ms > OPEN_MS &&
		most_written(cl->traffic, log, OPEN_MS) > 0;
	if (per_s < 0 || rule->segment_bytes < 0 || rule->segment_ms < 0 ||
		peak > INT64_MAX / (pt->n_replicas + 1))
		out->peak = -1;
	else if (out->peak >= 0)
		out->peak = disk_bytes_plus(out->peak, peak * pt->n_replicas);
}

/* ---- what keeps Kafka from deleting ---- */

/* Retention keeps one segment too much, and what is written until its next check. */
static bool is_far_past(int64_t value, int64_t limit, int64_t segment, double until_next)
{
	return limit >= 0 && segment >= 0 &&
		(double)value > 2 * ((double)limit + (double)segment + until_next);
}

static bool is_overdue(const struct cluster *cl, const struct removal_rule *rule,
	const struct partition *pt, const struct partition_log *log)
{
	const struct retention *re = &rule->present;
	const struct time_probe *first = log_probe_at(log, 0);
	bool is_dated = first && first->offset >= 0 && first->timestamp > 0;
	dur_ms age = is_dated ? cl->traffic->begun.ms - first->timestamp : 0;
	double n_new = (double)most_written(cl->traffic, log, rule->until_check);
	double new_share = n_new / (double)larger(log->range.end - log->range.start, 1);

	for (size_t i = 0; i < pt->n_replicas; i++) {
		int64_t size = replica_size(cl, log, pt->ids[i]);

		if (is_far_past(size, re->all.bytes, re->segment_bytes, (double)size * new_share))
			return true;
	}
	return !re->compacts &&
		is_far_past(age, re->all.ms, re->segment_ms, (double)rule->until_check);
}

/* A search from time 0 passes over undated records, but also over the gaps of compaction. */
static bool begins_undated(const struct removal_rule *rule, const struct partition_log *log)
{
	return !rule->present.compacts && log_offset_at(log, (wall_ms){ 0 }) > log->range.start;
}

static void add_blockers(struct removal *out, const struct cluster *cl,
	const struct removal_rule *rule, const struct partition *pt,
	const struct partition_log *log)
{
	bool is[RETENTION_BLOCKERS] = { false };

	for (size_t i = 0; i < pt->n_replicas; i++) {
		const struct broker *br = cluster_broker_find(cl, pt->ids[i]);

		is[RETENTION_DIR_MOVE] |= cluster_disk_replica(cl, pt->ids[i], log->topic, pt->id,
						  true, NULL) != NULL;
		is[RETENTION_BROKER_DOWN] |= cluster_broker_alive(cl, pt->ids[i]) == KNOW_ABSENT;
		out->may_move_dirs |= br && br->disks && br->disks->n_dirs > 1;
	}
	is[RETENTION_UNDER_MIN] = pt->n_isr < rule->min_isr && pt->n_isr < pt->n_replicas &&
		kafka_caps_min_isr(cl, pt->leader) == KNOW_PRESENT;
	if (goes_by_time(cl, rule) && !rule->lowers_size) {
		is[RETENTION_FUTURE_RECORD] = future_record(cl, rule, log) >= 0;
		is[RETENTION_UNDATED] = begins_undated(rule, log);
	}
	if (future_record(cl, rule, log) < 0 && !is[RETENTION_DIR_MOVE])
		is[RETENTION_OVERDUE] = is_overdue(cl, rule, pt, log);
	for (size_t i = 0; i < RETENTION_BLOCKERS; i++) {
		out->n_blocked[i] += is[i];
		if (is[i])
			out->peak = -1;
	}
}

static bool is_part_of_segment(const struct cluster *cl, const struct removal_rule *rule,
	const struct partition *pt, const struct partition_log *log, int64_t n_removed)
{
	int64_t n = log->range.end - log->range.start;
	double per_record = (double)replica_size(cl, log, pt->leader) / (double)larger(n, 1);

	return n_removed > 0 && n_removed < n &&
		per_record * (double)n_removed < (double)rule->present.segment_bytes;
}

/* ---- the topic ---- */

struct removal removal_of(const struct cluster *cl, struct config_edits edits,
	const struct topic_reader *readers, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, edits.v->topic);
	struct removal_rule rule = rule_of(cl, edits);

	if (!tp || !rule.is_possible)
		return (struct removal){ 0 };
	struct removal out = { true, rule.why_all, .within = rule.until_check,
		.bytes = rule.is_tiered ? -1 : 0, .peak = rule.is_tiered ? -1 : 0 };
	int64_t *kept_from = mem_array(tp->n_parts + 1, sizeof(*kept_from));

	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		const struct partition_log none = { .topic = tp->name, .partition = pt->id };
		const struct partition_log *log = traffic_log(cl->traffic, tp->name, pt->id);
		struct log_cut cut = { 0 };

		if (!log || !cut_of(cl, &rule, pt, log, &cut)) {
			out.failure = arena_printf(
				ar, "partition %d: %s", pt->id, log_failure(cl, log ? log : &none));
			kept_from[pt - tp->parts] = OFFSET_MAX;
			continue;
		}
		kept_from[pt - tp->parts] = log->range.start + cut.most;
		out.present = disk_bytes_plus(out.present, log->range.end - log->range.start);
		out.records = disk_bytes_plus(out.records, cut.most);
		out.likely_records = disk_bytes_plus(out.likely_records, cut.likely);
		out.is_by_size |= cut.is_by_size;
		add_bytes(&out, cl, pt, log, cut.likely);
		add_future(&out, cl, &rule, pt, log);
		add_blockers(&out, cl, &rule, pt, log);
		out.n_partial += is_part_of_segment(cl, &rule, pt, log, cut.likely);
	}
	struct kept_records kept = { .tp = tp, .from = kept_from, .moves_start = rule.moves_start };

	removal_add_readers(&out, cl->traffic, readers, &kept, ar);
	mem_free(&kept_from);
	return out;
}

/* ---- one partition under other limits ---- */

void query_expiry(struct next_step *ns, const struct topic *tp, int32_t partition, dur_ms limit)
{
	int64_t cutoff = cutoff_of(ns->cl, &(struct removal_rule){ .limits.ms = limit });

	if (cutoff > 0 && cutoff < ns->tr->begun.ms)
		query_log(ns, tp, partition, TRAFFIC_BY_TIME, cutoff);
}

/* -1: unknown. */
static int64_t expired_records(
	const struct cluster *cl, const struct removal_rule *rule, const struct partition_log *log)
{
	wall_ms cutoff = { cutoff_of(cl, rule) };
	int64_t first_kept = log->range.end;

	if (log->range.start < 0 || log->range.end < log->range.start)
		return -1;
	if (cutoff.ms == 0)
		return 0;
	if (cutoff.ms < cl->traffic->begun.ms)
		first_kept = log_latest_offset_at(cl->traffic, log, cutoff);
	if (first_kept < 0)
		return -1;
	return larger(first_kept - log->range.start, 0);
}

static const char *why_uncounted(
	const struct cluster *cl, const struct partition *pt, const struct partition_log *log)
{
	if (log->error != 0 || live_leader(pt) == BROKER_NONE)
		return log_failure(cl, log);
	return "the leader hasn't answered yet";
}

struct log_removal log_removal_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct retention_limits limits)
{
	const struct partition_log none = {
		.topic = tp->name, .partition = pt->id, .range.start = -1
	};
	const struct partition_log *log = traffic_log(cl->traffic, tp->name, pt->id);
	const struct removal_rule rule = { .limits = limits };
	int64_t size = topic_has_remote_data(cl, tp) ? -1 : replica_size(cl, &none, pt->leader);
	bool may_exceed_size = limits.bytes != NEVER_MS && (size < 0 || size > limits.bytes);

	if (!log)
		log = &none;
	int64_t expired = expired_records(cl, &rule, log);
	struct log_removal out = { .present = log->range.end - log->range.start };

	if (expired >= 0) {
		struct log_cut cut = { .likely = expired };

		if (may_exceed_size)
			cut_by_size(&cut, &rule, size, out.present, 0);
		out.records = cut.likely;
		out.is_by_size = cut.likely > expired;
	} else if (may_exceed_size || (limits.ms != NEVER_MS && size != 0)) {
		out.records = -1;
		out.is_by_size = may_exceed_size;
		out.failure = why_uncounted(cl, pt, log);
	}
	if (out.is_by_size && size > 0)
		out.bytes = size - limits.bytes;
	return out;
}

const char *removal_share_text(int64_t n, int64_t present, struct arena *ar)
{
	return arena_printf(ar, "%s %s",
		n < present ? arena_printf(ar, "%s of", UNITS_COUNT(n)) : "ALL",
		str_counted(ar, (uint64_t)present, "record"));
}
