/* SPDX-License-Identifier: Apache-2.0 */
#include "core/change/election_defaults.h"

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

/* The amount changes with each write, which must not ask for a new confirmation. */
static void warn_of_loss(
	struct check *ck, const struct newcomer *nc, const struct newcomer_loss *loss)
{
	struct finding *finding = check_warn(ck, "data-loss",
		"%s:%d: %s To keep the records, plan another preferred leader.", nc->tp->name,
		nc->pt->id, newcomer_loss_text(nc, loss, ck->out.text));

	finding->is_volatile = true;
}

/* Scripts and runs have no key, and keep their confirmation. */
static void require_count(struct check *ck)
{
	struct command_words *words = &ck->out.words;

	if (!ck->cm->key)
		return;
	words->question = "Type how many leaders to elect: ";
	words->answer_name = "the number of leaders";
	words->answer = arena_printf(ck->out.text, "%zu", ck->cm->n_items);
}

static void check_losses(struct check *ck, const struct broker_defaults *defaults)
{
	enum { LOSSES_SHOWN = 3 };
	struct newcomer nc;
	size_t n = 0;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		if (!find_newcomer(ck->cl, defaults, &ck->cm->items[i], &nc))
			continue;
		struct newcomer_loss loss = newcomer_loss_of(&nc);

		if (loss.cause != LOSS_NONE && n++ < LOSSES_SHOWN)
			warn_of_loss(ck, &nc, &loss);
	}
	if (n > 0)
		require_count(ck);
	if (n > LOSSES_SHOWN)
		check_warn(ck, "data-loss", "The election also costs records in %s.",
			str_counted(ck->out.text, n - LOSSES_SHOWN, "more partition"));
}

static void check_differences(struct check *ck, const struct broker_defaults *defaults)
{
	struct affected by_setting[DEFAULTS] = { 0 };
	const char *unchecked = NULL;
	struct newcomer nc;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		if (!find_newcomer(ck->cl, defaults, &ck->cm->items[i], &nc))
			continue;
		uint32_t differences = newcomer_differences(&nc);

		for (enum default_id id = 0; id < DEFAULTS; id++)
			if ((differences & 1u << id) && id != newcomer_loss_of(&nc).setting)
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
		check_info(ck, "defaults-unknown", "%s", unchecked);
}

void election_check_defaults(struct check *ck)
{
	struct broker_defaults *defaults = defaults_new(ck->cl);

	check_losses(ck, defaults);
	check_differences(ck, defaults);
	defaults_free(&defaults);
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
