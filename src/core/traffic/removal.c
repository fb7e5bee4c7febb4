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
#include "core/traffic/configs.h"
#include "core/traffic/rates.h"
#include "core/traffic/retention.h"
#include "traffic_parts.h"

enum {
	SENDING_MS = 5000, /* from the forecast until the brokers have the change */
	RECENT_MS = 60000, /* of writes, which give the producers' rate */
	OPEN_MS = 3600000  /* a segment that Kafka closes sooner is worth no advice */
};

/* The limits that count after the edits. */
struct removal_rule {
	bool is_possible;
	const char *why_all;
	struct retention_limits limits;
	int64_t largest_batch, segment_bytes, segment_ms;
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
		str_same(key, "cleanup.policy") || str_same(key, "remote.storage.enable") ||
		str_same(key, DIRTY_RATIO);
}

static struct removal_rule rule_of(const struct cluster *cl, struct config_edits edits)
{
	struct config_change ch = { cl, described_find(cl, edits.v->topic), edits };
	struct removal_rule rule = { 0 };

	if (!ch.dt)
		return rule;
	const char *policy = after(&ch, "cleanup.policy");
	bool is_tiered = config_has_word(before(&ch, "remote.storage.enable"), "true");

	rule.limits = (struct retention_limits){ larger(limit_of(&ch, edits, "retention.ms"), 0),
		larger(limit_of(&ch, edits, "retention.bytes"), 0) };
	rule.segment_bytes = limit_of(&ch, edits, "segment.bytes");
	rule.segment_ms = limit_of(&ch, edits, "segment.ms");
	rule.largest_batch = retention_limit(before(&ch, "max.message.bytes"), 1);
	rule.is_possible = config_has_word(policy, "delete") &&
		(rule.limits.ms != NEVER_MS || rule.limits.bytes != NEVER_MS) &&
		(gains(&ch, "cleanup.policy", "delete") || lowers_any(&ch, deletion_limits));
	if (gains(&ch, "cleanup.policy", "compact") ||
		(config_has_word(policy, "compact") && hastens_compaction(&ch)))
		rule.why_all =
			"compaction keeps only the last record of each key, and no API shows keys";
	else if (is_tiered &&
		(gains(&ch, "remote.storage.enable", "false") ||
			(rule.is_possible && rule.limits.bytes != NEVER_MS)))
		rule.why_all = "no API shows the size of a topic in remote storage";
	rule.is_possible |= rule.why_all != NULL;
	return rule;
}

/* ---- the step ---- */

static dur_ms until_check(const struct cluster *cl)
{
	dur_ms longest = cl->n_brokers > 0 ? 0 : retention_check_interval(NULL);

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			longest = dur_longer(longest, retention_check_interval(cl->brokers[i]));
	return longest;
}

/* Retention deletes the records before this time. 0: none. */
static int64_t cutoff_of(const struct cluster *cl, const struct removal_rule *rule)
{
	int64_t check = cl->traffic->begun.ms + until_check(cl) + SENDING_MS;

	return rule->limits.ms < check ? check - rule->limits.ms : 0;
}

static bool removes_new_records(const struct cluster *cl, const struct removal_rule *rule)
{
	return rule->why_all || rule->limits.bytes != NEVER_MS ||
		cutoff_of(cl, rule) >= cl->traffic->begun.ms;
}

void plan_removal(struct planning *pl)
{
	struct config_edits one;

	for (size_t at = 0; !pl->tr->skips_groups && at < pl->wish->edits.n; at += one.n) {
		one = config_edits_from(pl->wish->edits, at);
		const struct topic *tp = cluster_topic_find(pl->cl, one.v->topic);
		struct removal_rule rule = rule_of(pl->cl, one);
		int64_t cutoff = cutoff_of(pl->cl, &rule), now = pl->tr->begun.ms;
		bool needs_rate = removes_new_records(pl->cl, &rule);

		for (size_t i = 0; tp && rule.is_possible && i < tp->n_parts; i++) {
			plan_range(pl, tp, tp->parts[i].id);
			if (cutoff > 0 && cutoff < now && !rule.why_all)
				plan_log(pl, tp, tp->parts[i].id, TRAFFIC_BY_TIME, cutoff);
			if (needs_rate)
				plan_log(pl, tp, tp->parts[i].id, TRAFFIC_BY_TIME, now - RECENT_MS);
		}
	}
}

/* ---- the forecast ---- */

/* Offsets per millisecond, by the samples or by the first recent record, and a margin. */
static double write_rate(const struct traffic *tr, const struct partition_log *log)
{
	double rate = gauge_rate(&log->written) > 0 ? gauge_rate(&log->written) / 1000 : 0;

	for (const struct time_probe *probe = log->probes;
		probe && probe < log->probes + log->n_probes; probe++) {
		if (probe->asked != tr->begun.ms - RECENT_MS || probe->offset < 0 ||
			probe->timestamp > tr->seen.ms)
			continue;
		double recent = (double)(log->range.end - probe->offset) /
			(double)dur_longer(tr->seen.ms - probe->timestamp, 1000);

		rate = recent > rate ? recent : rate;
	}
	return rate * 1.25;
}

static int64_t written_in(double rate, dur_ms time)
{
	double n = rate * (double)time;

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
	const struct disk_replica *re =
		cluster_disk_replica(cl, broker, log->topic, log->partition, false, NULL);

	return re ? re->size_bytes : -1;
}

/* False: a leader hasn't answered. */
static bool cut_of(const struct cluster *cl, const struct removal_rule *rule,
	const struct partition *pt, const struct partition_log *log, struct log_cut *cut)
{
	int64_t cutoff = cutoff_of(cl, rule), now = cl->traffic->begun.ms;
	int64_t n = log->range.end - log->range.start;
	double rate = write_rate(cl->traffic, log);
	int64_t n_new = written_in(rate, until_check(cl) + SENDING_MS);

	if (log->range.start < 0 || n < 0 || log->error != 0)
		return false;
	if (rule->why_all || cutoff >= now) {
		*cut = (struct log_cut){
			n + (rule->why_all ? n_new : written_in(rate, cutoff - now)), n, false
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
	double per_s = rate_of_bytes(cl, cluster_topic_find(cl, log->topic), pt).per_s;
	int64_t size = replica_size(cl, log, pt->leader);
	int64_t peak = retention_peak(&re, cluster_broker_find(cl, pt->leader), per_s);

	out->n_open += size > 0 && size < rule->segment_bytes && rule->segment_ms > OPEN_MS &&
		write_rate(cl->traffic, log) > 0;
	if (per_s < 0 || rule->segment_bytes < 0 || rule->segment_ms < 0 ||
		peak > INT64_MAX / (pt->n_replicas + 1))
		out->peak = -1;
	else if (out->peak >= 0)
		out->peak = disk_bytes_plus(out->peak, peak * pt->n_replicas);
}

/* `kept_from` has, for each partition of the topic, the first offset that certainly stays. */
static int64_t unread_of(
	const struct consumer_group *gr, const struct topic *tp, const int64_t *kept_from)
{
	const struct group_partition *pa;
	int64_t n = 0;

	for (size_t at = 0;
		(pa = group_next(gr, (struct topic_filter){ .name = tp->name }, &at));) {
		const struct partition *pt = topic_partition_find(tp, pa->log->partition);

		if (pt)
			n = disk_bytes_plus(n,
				kept_from[pt - tp->parts] -
					larger(pa->offset, larger(pa->log->range.start, 0)));
	}
	return n;
}

static int unread_cmp(const void *a, const void *b)
{
	const struct unread_records *x = a, *y = b;

	return x->n != y->n ? (x->n < y->n) - (x->n > y->n) : strcmp(x->group, y->group);
}

static void find_unread(struct removal *out, const struct traffic *tr, const struct topic *tp,
	const int64_t *kept_from, struct arena *ar)
{
	struct unread_records *v = NULL;
	size_t cap = 0;

	for (size_t i = 0; i < tr->n_groups; i++) {
		int64_t n = unread_of(tr->groups[i], tp, kept_from);

		if (n > 0)
			*array_push(v, out->n_unread, cap) =
				(struct unread_records){ arena_strdup(ar, tr->groups[i]->name), n };
	}
	if (!v)
		return;
	qsort(v, out->n_unread, sizeof(*v), unread_cmp);
	out->unread =
		memcpy(arena_alloc(ar, out->n_unread * sizeof(*v)), v, out->n_unread * sizeof(*v));
	mem_free(&v);
}

struct removal removal_of(const struct cluster *cl, struct config_edits edits, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, edits.v->topic);
	struct removal_rule rule = rule_of(cl, edits);

	if (!tp || !rule.is_possible)
		return (struct removal){ 0 };
	struct removal out = { true, rule.why_all, .within = until_check(cl),
		.bytes = topic_is_tiered(tp) ? -1 : 0, .peak = topic_is_tiered(tp) ? -1 : 0 };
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
	}
	find_unread(&out, cl->traffic, tp, kept_from, ar);
	mem_free(&kept_from);
	return out;
}
