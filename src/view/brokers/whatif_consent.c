/* SPDX-License-Identifier: Apache-2.0 */
/* Words the options that accept what a what-if has found. */
#include "view/brokers/whatif_consent.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/configs/defaults.h"
#include "core/pattern/pattern.h"

static bool has_blocker(const struct whatif *wi, enum effect_kind kind)
{
	for (size_t i = 0; i < wi->n; i++)
		if (wi->effects[i].kind == kind && effect_blocks(&wi->effects[i]))
			return true;
	return false;
}

bool whatif_offers_consent(const struct whatif *wi)
{
	if (wi->verdict == STOP_UNKNOWN)
		return wi->doubts_only_gaps;
	if (has_blocker(wi, EFFECT_QUORUM_LOST))
		return false;
	return wi->verdict == STOP_NEVER || wi->awaits_count;
}

/* A gap that the operator has accepted stays in the options, because another broker may have it. */
static struct harms harms_to_accept(const struct stop_question *question, const struct whatif *wi)
{
	struct harms all = { 0 };
	const char *name;

	for (enum harm harm = 0; harm < HARMS; harm++) {
		if (harms_count(&wi->to_accept, harm) == 0)
			continue;
		for (struct map_iter it = map_iter(wi->to_accept.names[harm]);
			map_next(&it, &name, NULL);)
			harms_add(&all, harm, name);
	}
	for (size_t i = 0; i < UNCHECKED_VALUES; i++)
		if (!harm_stops(HARM_UNCHECKED, unchecked_values[i], &question->consent))
			harms_add(&all, HARM_UNCHECKED, unchecked_values[i]);
	return all;
}

/* Appends the names that the rows of the answer don't have. */
static void put_other_names(struct strbuf *sb, const struct harms *all, enum harm harm)
{
	const char *name;

	if (harms_count(all, harm) == 0)
		return;
	for (struct map_iter it = map_iter(all->names[harm]); map_next(&it, &name, NULL);)
		if (strchr(name, ':'))
			strbuf_printf(sb, " Also add %s.", name);
}

/* `source` says how to get the rows. */
static void put_options(struct strbuf *sb, const struct harms *all, const char *source)
{
	if (harms_put_options(all, sb))
		return;
	strbuf_printf(sb,
		". PATTERN must match more than %d names. To list the topics, %s, and take the "
		"rows that are lasting or accepted.",
		HARM_NAMES_LISTED, source);
	put_other_names(sb, all, HARM_OUTAGE);
	put_other_names(sb, all, HARM_UNCHECKED);
}

static const char *consent_opening(const struct whatif *wi)
{
	bool has_outage = false, has_gap = false;

	for (size_t i = 0; i < wi->n; i++) {
		const struct effect *effect = &wi->effects[i];

		if (effect_blocks(effect) && effect->is_lasting && !effect->listener &&
			!effect->loss)
			has_outage = true;
	}
	for (size_t i = 0; i < wi->n_gaps; i++)
		has_gap |= !wi->gaps[i].is_accepted;
	bool has_loss =
		has_blocker(wi, EFFECT_DATA_LOSS) && harms_count(&wi->to_accept, HARM_LOSS) > 0;
	bool lacks_listener = has_blocker(wi, EFFECT_NO_LISTENER);

	if (has_outage + has_gap + has_loss + lacks_listener > 1)
		return "If you accept all of this";
	if (has_loss)
		return "If you intend that loss";
	if (lacks_listener)
		return "If you are removing the listener";
	if (has_gap)
		return "If you accept that kafops can't check this";
	return "To accept the outage";
}

const char *whatif_consent_advice(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar)
{
	if (!whatif_offers_consent(wi))
		return "";
	struct harms all = harms_to_accept(question, wi);
	SCOPED_STRBUF(sb);

	strbuf_printf(&sb, "%s, use", consent_opening(wi));
	put_options(&sb, &all, "add --output tsv");
	harms_fini(&all);
	return strbuf_to_arena(&sb, ar);
}

const char *whatif_restart_advice(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar)
{
	if (!whatif_offers_consent(wi))
		return "";
	const struct cluster *cl = question->cl;
	struct harms all = harms_to_accept(question, wi);
	size_t n_blocking = 0, n_unknown = 0;
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < cl->n_topics; i++) {
		const char *topic = cl->topics[i]->name;
		enum know harms = whatif_restart_harms(cl, cl->topics[i]);

		if (harms == KNOW_PRESENT)
			harms_add(&all, HARM_OUTAGE, topic);
		if (harms == KNOW_ABSENT || !harm_stops(HARM_OUTAGE, topic, &question->consent))
			continue;
		n_blocking += harms == KNOW_PRESENT;
		n_unknown += harms == KNOW_UNKNOWN;
	}
	if (n_blocking > 0 && n_unknown > 0)
		strbuf_printf(&sb,
			"The min ISR of %s is unknown, so the next list may be incomplete. ",
			str_counted(ar, n_unknown, "topic"));
	if (n_blocking > 0) {
		strbuf_put(&sb, "For a rolling restart of all brokers, use");
		put_options(&sb, &all, "run this command for each broker with --output tsv");
	}
	harms_fini(&all);
	return strbuf_to_arena(&sb, ar);
}

/* ---- an item that matches nothing ---- */

static int name_cmp(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char *whatif_unmatched_text(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar)
{
	const struct cluster *cl = question->cl;
	const char **names = NULL, *text = "";
	size_t n = 0, cap = 0;
	SCOPED_STRBUF(item);

	if (!question->consent.pattern || wi->doubt.kind <= STOP_UNREACHED)
		return "";
	for (size_t i = 0; i < cl->n_topics; i++)
		*array_push(names, n, cap) = cl->topics[i]->name;
	for (size_t i = 0; i < UNCHECKED_VALUES; i++)
		*array_push(names, n, cap) = unchecked_values[i];
	struct broker_defaults *defaults = defaults_new(cl);
	const char *listener;

	for (int at = 0; (listener = defaults_listener_at(defaults, at)); at++)
		*array_push(names, n, cap) = arena_printf(ar, LISTENER_PREFIX "%s", listener);
	defaults_free(&defaults);
	qsort(names, n, sizeof(*names), name_cmp);
	if (pattern_find_unmatched(question->consent.pattern, names, n, &item))
		text = arena_printf(ar,
			"In --accept, \"%s\" matches no topic and no listener, so it accepts "
			"nothing.",
			STR_QUOTE(item.s, 60));
	mem_free(&names);
	return text;
}
