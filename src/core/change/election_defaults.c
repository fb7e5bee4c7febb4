/* SPDX-License-Identifier: Apache-2.0 */
#include "core/change/election_defaults.h"

#include "core/removal/leader_outage.h"
#include "core/removal/newcomer.h"

/* The partitions that share a finding. */
struct affected {
	size_t n;
	struct newcomer first;
};

static void count(struct affected *all, const struct newcomer *nc)
{
	if (all->n++ == 0)
		all->first = *nc;
}

/* False: the election changes no leader for this item. */
static bool find_newcomer(const struct cluster *cl, const struct broker_defaults *defaults,
	const struct command_item *it, struct newcomer *nc)
{
	const struct topic *tp = command_item_topic(it, cl);
	const struct partition *pt = topic_partition_find(tp, it->partition);

	if (!pt || pt->n_replicas == 0 || pt->leader == pt->ids[0])
		return false;
	if (!ids_has(pt->isr, pt->n_isr, pt->ids[0]))
		return false;
	*nc = newcomer_of(defaults, tp, pt, pt->ids[0]);
	return true;
}

/* ---- harms ---- */

static void check_loss(struct check *ck, const struct newcomer *nc)
{
	struct newcomer_loss loss = newcomer_loss_of(nc);
	struct arena *ar = ck->out.text;
	const char *cure = "To keep the records, plan another preferred leader.";

	if (loss.cause == LOSS_NONE)
		return;
	struct finding *fi = check_harm(ck, HARM_LOSS, "data-loss",
		arena_printf(ar, "%s %s", newcomer_loss_text(nc, &loss, ar), cure));
	const char *cause = "It has deleted them already.";

	if (loss.setting != DEFAULTS)
		cause = newcomer_difference_text(nc, loss.setting, ar);
	fi->text_of_many = arena_printf(ar,
		"Consumers can lose records when broker %d leads. %s %s", nc->broker, cause, cure);
}

static const struct leader_outage *outages_of(const struct newcomer *nc, struct arena *ar)
{
	return leader_outages_of(nc, nc->pt->ids, nc->pt->n_replicas, ar);
}

static const char *outage_kind(const struct leader_outage *outage)
{
	if (outage->setting == DEFAULT_LISTENERS)
		return "no-listener";
	return outage->setting == DEFAULTS ? "preferred-refused" : "outage";
}

void election_check_harms(struct check *ck, const struct broker_defaults *defaults)
{
	struct newcomer nc;

	if (!find_newcomer(ck->cl, defaults, ck->item, &nc))
		return;
	check_loss(ck, &nc);
	for (const struct leader_outage *it = outages_of(&nc, ck->out.text); it; it = it->next) {
		struct finding *fi = check_harm(ck, HARM_OUTAGE, outage_kind(it), it->text);

		fi->harmed = leader_outage_name(it, fi->harmed, &ck->cm->consent);
	}
}

/* ---- other differences ---- */

/* The settings that differ, without those that a harm names. */
static uint64_t other_differences(const struct newcomer *nc, struct arena *ar)
{
	uint64_t differences = newcomer_differences(nc);

	if (differences == 0)
		return 0;
	enum default_id cause = newcomer_loss_of(nc).setting;

	if (cause != DEFAULTS)
		differences &= ~default_bit(cause);
	for (const struct leader_outage *it = outages_of(nc, ar); it; it = it->next)
		differences &= ~default_bit(it->setting);
	return differences;
}

void election_check_differences(struct check *ck, const struct broker_defaults *defaults)
{
	struct affected by_setting[DEFAULTS] = { 0 };
	const char *unchecked = NULL;
	struct newcomer nc;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		if (!find_newcomer(ck->cl, defaults, &ck->cm->items[i], &nc))
			continue;
		uint64_t differences = other_differences(&nc, ck->out.text);

		for (enum default_id id = 0; id < DEFAULTS; id++)
			if (differences & default_bit(id))
				count(&by_setting[id], &nc);
		if (!unchecked)
			unchecked = newcomer_unchecked_text(&nc, ck->out.text);
	}
	for (enum default_id id = 0; id < DEFAULTS; id++) {
		const struct affected *all = &by_setting[id];

		if (all->n > 0)
			check_warn(ck, "brokers-differ", "%s",
				newcomer_warning_text(&all->first, id, all->n, ck->out.text));
	}
	if (unchecked)
		check_warn(ck, "defaults-unknown", "%s", unchecked);
}

void election_needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	if (phase > PHASE_CHECK)
		return;
	struct broker_defaults *defaults = defaults_new(fa->cl);
	const char **topics = mem_array(cm->n_items + 1, sizeof(*topics));
	struct need need = { .facts = NEED_OVERRIDES | NEED_NEWCOMERS, .topics = topics };
	struct newcomer nc;

	need.newcomers.v = mem_array(cm->n_items + 1, sizeof(*need.newcomers.v));
	for (size_t i = 0; i < cm->n_items; i++) {
		if (!find_newcomer(fa->cl, defaults, &cm->items[i], &nc))
			continue;
		bool needs_offsets = newcomer_loss_of(&nc).needs_offsets;
		struct poll_subject subject = {
			.topic = nc.tp->name, .partition = nc.pt->id, .broker = nc.broker
		};

		if (needs_offsets)
			need.newcomers.v[need.newcomers.n++] = subject;
		if (needs_offsets || newcomer_differences(&nc))
			topics[need.n_topics++] = nc.tp->name;
	}
	if (phase == PHASE_CHECK) {
		need.every = TRAFFIC_CONFIRMING_MS;
		need_add(list, (struct need){ .asks = ASK_SETTINGS | ASK_DISKS });
	}
	if (need.n_topics > 0)
		need_add(list, need);
	mem_free(&need.newcomers.v);
	mem_free(&topics);
	defaults_free(&defaults);
}
