/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the settings that apply to a partition today with those of its new brokers. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/tool_command.h"
#include "core/reassign/plan_loss.h"
#include "core/removal/leader_outage.h"
#include "core/removal/newcomer.h"
#include "plan_check_impl.h"

/* ---- an entry ---- */

/* If the leader leaves the list, Kafka elects the first replica that is in sync. */
static int32_t final_leader(const struct entry_diff *df)
{
	if (diff_keeps_leader(df))
		return df->pt->leader;
	if (!plan_entry_has(df->entry, df->pt->leader))
		for (size_t i = 0; i < df->entry->n_replicas; i++)
			if (diff_can_lead(df, i))
				return df->entry->replicas[i];
	return df->entry->replicas[0];
}

/* False: the plan changes nothing for this replica, or its broker doesn't exist. */
static bool find_newcomer(const struct entry_diff *df, size_t replica, struct newcomer *nc)
{
	int32_t id = df->entry->replicas[replica];

	if (!df->is_valid || df->change == PLAN_NONE)
		return false;
	bool takes_over = id != df->pt->leader && id == final_leader(df);

	if (!takes_over && !diff_adds(df, replica))
		return false;
	*nc = newcomer_of(df->ck->defaults, df->tp, df->pt, id);
	return cluster_broker_find(df->cl, id) != NULL;
}

static bool is_loss(const struct entry_diff *df, const struct newcomer_loss *loss)
{
	bool is_uncounted = loss->amount.records < 0 && loss->amount.bytes <= 0;

	return loss->cause != LOSS_NONE && !(is_uncounted && df->ck->fa->is_preview);
}

/* A list that is too short for the min ISR has a finding of its own. */
static bool is_too_short(const struct entry_diff *df)
{
	return df->entry->n_replicas < df->min_isr && df->change >= PLAN_ORDER;
}

/* Valid until the next diff_init. */
static const struct leader_outage *outages_of(
	const struct entry_diff *df, const struct newcomer *nc)
{
	if (nc->broker != final_leader(df))
		return NULL;
	return leader_outages_of(nc, df->entry->replicas, df->entry->n_replicas, df->ck->scratch);
}

/* The settings that get a warning: those that no error of this entry explains. */
static uint64_t other_differences(
	const struct entry_diff *df, const struct newcomer *nc, const struct newcomer_loss *loss)
{
	uint64_t differences = newcomer_differences(nc);

	if (is_loss(df, loss) && loss->setting != DEFAULTS)
		differences &= ~default_bit(loss->setting);
	if (is_too_short(df))
		differences &= ~default_bit(DEFAULT_MIN_ISR);
	for (const struct leader_outage *it = outages_of(df, nc); it; it = it->next)
		if (it->setting != DEFAULTS)
			differences &= ~default_bit(it->setting);
	return differences;
}

/* A topic config doesn't bring back what an existing replica has deleted. */
static const char *cure_text(const struct newcomer *nc)
{
	if (!nc->is_added)
		return "Put another replica first, or replace this replica.";
	return "Choose another broker, or first give the topic its own value.";
}

void check_entry_loss(struct report *rp, const struct entry_diff *df)
{
	struct newcomer nc;

	for (size_t i = 0; i < df->entry->n_replicas; i++) {
		if (!find_newcomer(df, i, &nc))
			continue;
		struct newcomer_loss loss = newcomer_loss_of(&nc);

		if (!is_loss(df, &loss))
			continue;
		if (report_harm(rp, df, KIND_DATA_LOSS, df->tp->name))
			report_text(rp, nc.broker,
				arena_printf(rp->ar, "%d deletes records", nc.broker), "%s %s",
				newcomer_loss_text(&nc, &loss, rp->ar), cure_text(&nc));
		return;
	}
}

void check_next_leader(struct report *rp, const struct entry_diff *df)
{
	int32_t leader = final_leader(df);

	if (df->change == PLAN_NONE || leader == df->pt->leader ||
		!cluster_broker_find(df->cl, leader))
		return;
	struct newcomer nc = newcomer_of(df->ck->defaults, df->tp, df->pt, leader);

	for (const struct leader_outage *it = outages_of(df, &nc); it; it = it->next) {
		const char *name = leader_outage_name(it, df->tp->name, &df->ck->consent);

		if (it->setting == DEFAULT_MIN_ISR && is_too_short(df))
			continue;
		if (report_harm(rp, df, KIND_OUTAGE, name))
			report_text(rp, leader, "stops clients", "%s Put another replica first.",
				it->text);
	}
}

void row_add_defaults(struct check_row *row, const struct entry_diff *df)
{
	struct newcomer nc;

	for (size_t i = 0; i < df->entry->n_replicas; i++) {
		if (!find_newcomer(df, i, &nc))
			continue;
		struct newcomer_loss loss = newcomer_loss_of(&nc);

		row->differences |= other_differences(df, &nc, &loss);
		if (loss.is_unchecked || newcomer_unknown_broker(&nc) != BROKER_NONE)
			row->marks |= 1 << MARK_UNCOMPARED;
		if (loss.needs_offsets)
			row->marks |= 1 << MARK_NEEDS_OFFSETS;
		if (loss.needs_offsets && df->tp->config_fact.know == KNOW_UNKNOWN)
			row->marks |= 1 << MARK_AWAITS_CONFIG;
		if (is_loss(df, &loss))
			row->marks |= 1 << MARK_LOSES;
		if (is_loss(df, &loss) && !nc.is_added)
			row->marks |= 1 << MARK_LEADER_LOSES;
	}
}

/* ---- the whole plan ---- */

/* False: the cluster has changed since the entry was checked. */
static bool report_difference(struct report *rp, const struct entry_diff *df, enum default_id id)
{
	struct newcomer nc;

	for (size_t i = 0; i < df->entry->n_replicas; i++) {
		if (!find_newcomer(df, i, &nc) || !(newcomer_differences(&nc) & default_bit(id)))
			continue;
		report_text(rp, nc.broker, NULL, "%s",
			newcomer_warning_text(&nc, id, df->ck->by_difference[id], rp->ar));
		return true;
	}
	return false;
}

static void check_difference(struct report *rp, const struct plan_check *ck, enum default_id id)
{
	struct entry_diff df;

	if (ck->by_difference[id] == 0 || !report_found(rp, KIND_BROKERS_DIFFER))
		return;
	for (size_t at = 0; at < ck->n_rows; at++) {
		if (!(ck->rows[at]->differences & default_bit(id)))
			continue;
		diff_init(&df, ck, &ck->plan->v[at]);
		if (report_difference(rp, &df, id))
			return;
	}
}

static bool has_mark(const struct plan_check *ck, size_t at, enum mark mark)
{
	return ck->rows[at]->marks & 1 << mark;
}

static bool report_unchecked(struct report *rp, const struct entry_diff *df)
{
	struct newcomer nc;

	for (size_t i = 0; i < df->entry->n_replicas; i++) {
		if (!find_newcomer(df, i, &nc))
			continue;
		const char *text = newcomer_unchecked_text(&nc, rp->ar);

		if (text) {
			report_text(rp, BROKER_NONE, NULL, "%s", text);
			return true;
		}
	}
	return false;
}

void check_whole_defaults(struct report *rp, const struct plan_check *ck)
{
	struct entry_diff df;

	for (enum default_id id = 0; id < DEFAULTS; id++)
		check_difference(rp, ck, id);
	if (ck->by_mark[MARK_UNCOMPARED] == 0 || !report_found(rp, KIND_DEFAULTS_UNKNOWN))
		return;
	for (size_t at = 0; at < ck->n_rows; at++) {
		if (!has_mark(ck, at, MARK_UNCOMPARED))
			continue;
		diff_init(&df, ck, &ck->plan->v[at]);
		if (report_unchecked(rp, &df))
			return;
	}
}

/* ---- plan_loss.h ---- */

static const char *keep_command(const struct plan_check *ck, const char *topic, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(ck->fa->cl, topic);
	const char *overrides = tp ? defaults_keeping_overrides(ck->defaults, tp, ar) : NULL;
	SCOPED_STRBUF(option);

	if (!overrides)
		return NULL;
	strbuf_put_option(&option, "--add-config", overrides);
	return tool_config_command(ck->fa->cl, topic, option.s, ar);
}

struct plan_losses plan_losses_of(const struct plan_check *ck, struct arena *ar)
{
	struct plan_losses all = { 0 };

	if (ck->by_harm[HARM_LOSS] == 0)
		return all;
	all.v = arena_alloc(ar, ck->n_topics * sizeof(*all.v));
	for (size_t at = 0; at < ck->n_rows; at++) {
		const char *topic = ck->plan->v[at].topic;

		if (!(ck->rows[at]->harms & 1 << HARM_LOSS))
			continue;
		if (all.n == 0 || !str_same(all.v[all.n - 1].topic, topic))
			all.v[all.n++] = (struct plan_loss){ .topic = arena_strdup(ar, topic),
				.keep = keep_command(ck, topic, ar) };
		if (!has_mark(ck, at, MARK_LOSES) || has_mark(ck, at, MARK_LEADER_LOSES))
			all.v[all.n - 1].keep = NULL;
	}
	return all;
}

bool plan_awaits_configs(const struct plan_check *ck)
{
	return ck->by_mark[MARK_AWAITS_CONFIG] > 0;
}

bool plan_needs_offsets(const struct plan_check *ck)
{
	return ck->by_mark[MARK_NEEDS_OFFSETS] > 0;
}

struct need plan_offsets_need(const struct plan_check *ck, struct arena *ar)
{
	struct poll_subjects list = { 0 };
	struct entry_diff df;
	struct newcomer nc;
	size_t most = 1;

	for (size_t at = 0; at < ck->n_rows; at++)
		if (has_mark(ck, at, MARK_NEEDS_OFFSETS))
			most += ck->plan->v[at].n_replicas;
	list.v = arena_alloc(ar, most * sizeof(*list.v));
	for (size_t at = 0; at < ck->n_rows; at++) {
		if (!has_mark(ck, at, MARK_NEEDS_OFFSETS))
			continue;
		diff_init(&df, ck, &ck->plan->v[at]);
		for (size_t i = 0; i < df.entry->n_replicas; i++)
			if (find_newcomer(&df, i, &nc))
				list.v[list.n++] = (struct poll_subject){ .topic = df.entry->topic,
					.partition = df.entry->partition,
					.broker = nc.broker };
	}
	return (struct need){ .facts = NEED_NEWCOMERS, .newcomers = list };
}
