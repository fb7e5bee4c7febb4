/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each replica applies its own broker's retention, and stays in sync while it does. When it becomes
 * the leader, its followers delete the same records. Seen on 2.8.2 and 4.4.0.
 */
#include "core/removal/newcomer.h"

#include "base/str.h"
#include "core/groups/state_owner.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"

/* Sizes are of different moments, so a replica that is only this much smaller isn't queried. */
enum { SIZE_TOLERANCE_PERCENT = 1 };

/* What the settings and the sizes show, before any offset is known. */
struct risk {
	uint64_t differences;
	struct retention_limits today;
	struct retention_limits lowered; /* no limit where the newcomer keeps as much */
	bool lowers_retention, starts_compaction, hastens_compaction, may_be_short;
};

static int64_t value_on(const struct newcomer *nc, int32_t broker, enum default_id id)
{
	return default_in_force(nc->defaults, nc->tp, broker, id);
}

static bool has_policy(const struct newcomer *nc, int32_t broker, int policy)
{
	return value_on(nc, broker, DEFAULT_CLEANUP_POLICY) & policy;
}

static struct retention_limits limits_on(const struct newcomer *nc, int32_t broker)
{
	if (!has_policy(nc, broker, CLEANUP_DELETES))
		return (struct retention_limits){ .ms = NEVER_MS, .bytes = NEVER_MS };
	return (struct retention_limits){ .ms = value_on(nc, broker, DEFAULT_RETENTION_MS),
		.bytes = value_on(nc, broker, DEFAULT_RETENTION_BYTES) };
}

static int64_t if_lower(int64_t then, int64_t today)
{
	return then >= 0 && then < today ? then : NEVER_MS;
}

/* -1: unknown. */
static int64_t size_on(const struct newcomer *nc, int32_t broker)
{
	return cluster_replica_size(nc->cl, broker, nc->tp->name, nc->pt->id);
}

static bool has_smaller_replica(const struct newcomer *nc)
{
	if (nc->is_added)
		return false;
	int64_t own = size_on(nc, nc->broker);
	int64_t whole = size_on(nc, nc->pt->leader);

	return own >= 0 && own < whole - whole / 100 * SIZE_TOLERANCE_PERCENT;
}

static struct risk risk_of(const struct newcomer *nc)
{
	struct risk risk = { .differences = newcomer_differences(nc) };
	bool is_smaller = has_smaller_replica(nc);

	if (!risk.differences && !is_smaller)
		return risk;
	if (nc->is_source_guessed || !defaults_are_known(nc->defaults, nc->broker))
		return risk;
	struct retention_limits then = limits_on(nc, nc->broker);

	risk.today = limits_on(nc, nc->source);
	risk.lowered.ms = if_lower(then.ms, risk.today.ms);
	risk.lowered.bytes = if_lower(then.bytes, risk.today.bytes);
	risk.lowers_retention = risk.lowered.ms != NEVER_MS || risk.lowered.bytes != NEVER_MS;
	risk.starts_compaction = has_policy(nc, nc->broker, CLEANUP_COMPACTS) &&
		!has_policy(nc, nc->source, CLEANUP_COMPACTS);
	risk.hastens_compaction = risk.differences & default_bit(DEFAULT_COMPACTION_LAG);
	/* Compaction and uploads make the sizes of healthy replicas differ. */
	risk.may_be_short = is_smaller && risk.today.ms >= 0 &&
		size_on(nc, nc->broker) < risk.today.bytes &&
		!has_policy(nc, nc->source, CLEANUP_COMPACTS) &&
		!topic_has_remote_data(nc->cl, nc->tp);
	return risk;
}

/* ---- the loss ---- */

/* Records that have expired today don't count, because each replica deletes them in its time. */
static void add_missing_records(
	struct newcomer_loss *loss, const struct newcomer *nc, const struct risk *risk)
{
	const struct partition_log *log = traffic_log(nc->cl->traffic, nc->tp->name, nc->pt->id);
	struct retention_limits by_time = { .ms = risk->today.ms, .bytes = NEVER_MS };
	struct log_removal expired = log_removal_of(nc->cl, nc->tp, nc->pt, by_time);
	bool has_answered = log && log->follower.is_known && log->follower.broker == nc->broker;

	if (!has_answered || log->range.start < 0)
		return;
	int64_t missing = log->follower.start - log->range.start;

	loss->is_unchecked = missing > 0 && expired.records < 0;
	if (loss->is_unchecked || missing <= larger(expired.records, 0))
		return;
	loss->cause = LOSS_BY_SHORT_REPLICA;
	loss->amount = expired;
	loss->amount.records = missing;
}

static void add_retention(
	struct newcomer_loss *loss, const struct newcomer *nc, const struct risk *risk)
{
	struct log_removal amount = log_removal_of(nc->cl, nc->tp, nc->pt, risk->lowered);

	if (amount.records == 0)
		return;
	if (!has_policy(nc, nc->source, CLEANUP_DELETES))
		loss->setting = DEFAULT_CLEANUP_POLICY;
	else if (amount.is_by_size)
		loss->setting = DEFAULT_RETENTION_BYTES;
	else
		loss->setting = DEFAULT_RETENTION_MS;
	if (loss->cause == LOSS_NONE || amount.records > loss->amount.records) {
		loss->cause = LOSS_BY_RETENTION;
		loss->amount = amount;
	}
}

/* No API shows keys, so compaction counts as a retention that keeps nothing. */
static void add_compaction(
	struct newcomer_loss *loss, const struct newcomer *nc, const struct risk *risk)
{
	struct retention_limits nothing = { .ms = 0, .bytes = NEVER_MS };
	struct log_removal amount = log_removal_of(nc->cl, nc->tp, nc->pt, nothing);

	if (!risk->starts_compaction && amount.records > 0) {
		struct retention_limits lag = {
			.ms = value_on(nc, nc->source, DEFAULT_COMPACTION_LAG), .bytes = NEVER_MS
		};
		int64_t unprotected = log_removal_of(nc->cl, nc->tp, nc->pt, lag).records;

		amount.records = larger(amount.records - larger(unprotected, 0), 0);
	}
	if (amount.records == 0)
		return;
	loss->cause = LOSS_BY_COMPACTION;
	loss->setting = risk->starts_compaction ? DEFAULT_CLEANUP_POLICY : DEFAULT_COMPACTION_LAG;
	loss->amount = amount;
}

static struct newcomer_loss loss_of(const struct newcomer *nc, bool assumes_defaults)
{
	bool has_config = fact_is_known(&nc->tp->config_fact);
	struct risk risk = risk_of(nc);
	bool compacts_more = risk.starts_compaction || risk.hastens_compaction;
	struct newcomer_loss loss = { .setting = DEFAULTS,
		.is_unchecked = risk.may_be_short,
		.needs_offsets = risk.may_be_short || risk.lowers_retention || compacts_more };

	if (!has_config && !assumes_defaults)
		return loss;
	if (risk.may_be_short && has_config)
		add_missing_records(&loss, nc, &risk);
	if (risk.lowers_retention)
		add_retention(&loss, nc, &risk);
	if (compacts_more)
		add_compaction(&loss, nc, &risk);
	loss.is_unchecked &= loss.cause == LOSS_NONE;
	return loss;
}

struct newcomer_loss newcomer_loss_of(const struct newcomer *nc)
{
	return loss_of(nc, false);
}

struct newcomer_loss newcomer_worst_loss_of(const struct newcomer *nc)
{
	return loss_of(nc, true);
}

/* ---- its text ---- */

static const char *amount_text(const struct newcomer_loss *loss, struct arena *ar)
{
	const struct log_removal *amount = &loss->amount;

	if (amount->records < 0 && amount->bytes > 0)
		return arena_printf(ar, "up to %s of records", UNITS_BYTES(amount->bytes));
	if (amount->records < 0)
		return arena_printf(ar, "records (not counted: %s)", amount->failure);
	const char *share = removal_share_text(amount->records, amount->present, ar);

	if (loss->cause == LOSS_BY_SHORT_REPLICA)
		return share;
	if (amount->bytes > 0 && amount->records < amount->present)
		return arena_printf(ar, "about %s (%s)", share, UNITS_BYTES(amount->bytes));
	return arena_printf(ar, "up to %s", share);
}

const char *newcomer_loss_text(
	const struct newcomer *nc, const struct newcomer_loss *loss, struct arena *ar)
{
	const char *amount = amount_text(loss, ar);
	const char *owner = state_owner_of(nc->cl, nc->tp, ar).name;
	SCOPED_STRBUF(text);

	if (loss->cause == LOSS_BY_SHORT_REPLICA)
		strbuf_printf(&text, "Broker %d has already deleted %s.", nc->broker, amount);
	else if (loss->cause == LOSS_BY_COMPACTION)
		strbuf_printf(&text, "Compaction on broker %d can delete %s.", nc->broker, amount);
	else
		strbuf_printf(&text, "Retention on broker %d can delete %s.", nc->broker, amount);
	strbuf_put(&text, " Consumers lose them when that broker leads.");
	if (loss->cause == LOSS_BY_COMPACTION && loss->setting == DEFAULT_CLEANUP_POLICY)
		strbuf_put(&text, " It then also refuses new records without a key.");
	if (owner)
		strbuf_printf(&text, " %s probably stores its state here.", owner);
	if (loss->setting != DEFAULTS)
		strbuf_printf(&text, " %s", newcomer_difference_text(nc, loss->setting, ar));
	if (!fact_is_known(&nc->tp->config_fact))
		strbuf_put(&text, " The topic may have its own value, but its config is unknown.");
	return strbuf_to_arena(&text, ar);
}

const char *newcomer_unchecked_text(const struct newcomer *nc, struct arena *ar)
{
	int32_t unknown = newcomer_unknown_broker(nc);

	if (unknown != BROKER_NONE)
		return defaults_unknown_text(nc->cl, unknown, ar);
	if (!newcomer_loss_of(nc).is_unchecked)
		return NULL;
	return arena_printf(ar,
		"Not checked: whether broker %d has already deleted records of %s:%d. "
		"Its replica is smaller than the leader's.",
		nc->broker, nc->tp->name, nc->pt->id);
}

/* ---- the steps ---- */

static void query_each(struct next_step *ns, const struct need *need,
	void (*query)(struct next_step *ns, const struct newcomer *nc))
{
	struct broker_defaults *defaults = defaults_new(ns->cl);

	for (size_t i = 0; i < need->newcomers.n; i++) {
		const struct poll_subject *subject = &need->newcomers.v[i];
		const struct topic *tp = cluster_topic_find(ns->cl, subject->topic);
		const struct partition *pt = topic_partition_find(tp, subject->partition);

		if (!pt)
			continue;
		struct newcomer nc = newcomer_of(defaults, tp, pt, subject->broker);

		query(ns, &nc);
	}
	defaults_free(&defaults);
}

static void query_follower(struct next_step *ns, const struct newcomer *nc)
{
	if (risk_of(nc).may_be_short)
		step_add(ns,
			(struct traffic_subject){ .broker = nc->broker,
				.kind = TRAFFIC_FOLLOWER_STARTS,
				.name = nc->tp->name,
				.partition = nc->pt->id });
}

/* After a move, a run still compares the newcomer with the former leader, which may be any broker.
 */
static void query_for_former_leader(struct next_step *ns, const struct newcomer *nc)
{
	query_expiry(ns, nc->tp, nc->pt->id, limits_on(nc, nc->broker).ms);
	if (!has_policy(nc, nc->broker, CLEANUP_COMPACTS))
		return;
	int64_t own_lag = value_on(nc, nc->broker, DEFAULT_COMPACTION_LAG);

	for (size_t i = 0; i < nc->cl->n_brokers; i++) {
		int64_t lag = value_on(nc, nc->cl->brokers[i]->id, DEFAULT_COMPACTION_LAG);

		if (lag > own_lag)
			query_expiry(ns, nc->tp, nc->pt->id, lag);
	}
}

static void query_leader(struct next_step *ns, const struct newcomer *nc)
{
	struct risk risk = risk_of(nc);

	query_range(ns, nc->tp, nc->pt->id);
	if (risk.may_be_short)
		query_expiry(ns, nc->tp, nc->pt->id, risk.today.ms);
	if (risk.lowers_retention)
		query_expiry(ns, nc->tp, nc->pt->id, risk.lowered.ms);
	if (!nc->is_added && !risk.lowers_retention && defaults_differ(nc->defaults))
		query_for_former_leader(ns, nc);
	if (risk.hastens_compaction)
		query_expiry(
			ns, nc->tp, nc->pt->id, value_on(nc, nc->source, DEFAULT_COMPACTION_LAG));
}

/* The leader answers later, so a DeleteRecords in between doesn't make the follower look short. */
void query_follower_starts(struct next_step *ns, const struct need *need)
{
	query_each(ns, need, query_follower);
}

void query_newcomer_logs(struct next_step *ns, const struct need *need)
{
	query_each(ns, need, query_leader);
}
