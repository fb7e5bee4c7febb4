/* SPDX-License-Identifier: Apache-2.0 */
/* Warns if a change harms a topic in which a program seems to store its state. */
#include "base/map.h"
#include "core/change/rescue.h"
#include "core/configs/configs.h"
#include "core/groups/readers.h"
#include "core/groups/state_owner.h"
#include "core/pattern/policy.h"
#include "core/removal/removal.h"
#include "guards.h"

enum { NAMED_MAX = 4 };

#define KEYS_MOVE "With more partitions, it may no longer find the last record of a key."
#define SILENT_READERS "A program may store its state here, and read it without committing offsets."

/* Different names, of which the text has only the first few. */
struct name_list {
	struct map *seen;
	const char *text;
};

struct state_checker {
	struct check *ck;
	struct arena *ar;
	struct map *readers; /* by topic; NULL until it is needed */
	struct name_list owners, compacted;
	size_t n_unread; /* topics whose config is unknown */
};

static void add_name(struct name_list *list, const char *name, struct arena *ar)
{
	if (map_set(list->seen, name, list) || map_count(list->seen) > NAMED_MAX)
		return;
	list->text = list->text ? arena_printf(ar, "%s, %s", list->text, name) : name;
}

static const char *names_text(const struct name_list *list, struct arena *ar)
{
	int64_t n_more = (int64_t)map_count(list->seen) - NAMED_MAX;

	if (n_more <= 0)
		return list->text;
	return arena_printf(ar, "%s and %s more", list->text, UNITS_COUNT(n_more));
}

/* ---- which items do harm ---- */

bool item_ends_compaction(const struct command_item *it)
{
	return str_same(it->setting, "cleanup.policy") && !config_values_same(it->after, "compact");
}

bool item_removes_records(const struct command_item *it)
{
	return it->removal->is_possible && edit_may_remove(it->setting);
}

static bool can_harm(const struct command *cm, const struct command_item *it)
{
	if (cm->ops->effect == EFFECT_EDITS_CONFIG)
		return item_removes_records(it) || item_ends_compaction(it);
	if (it->rescue)
		return it->rescue->leader != BROKER_NONE && !rescue_keeps_all(&it->rescue->option);
	return true;
}

/* ---- one topic ---- */

static const char *effect_on(const struct check *ck, const struct state_owner *owner)
{
	if (ck->cm->ops->effect != EFFECT_ADDS_PARTITIONS)
		return arena_printf(ck->out.text, "Without these records, it %s.", owner->harm);
	if (owner->needs_one_partition)
		return "It needs exactly one partition here, and fails at its next start.";
	return KEYS_MOVE;
}

static void warn_of_owner(
	struct state_checker *sc, const struct command_item *it, const struct state_owner *owner)
{
	struct check *ck = sc->ck;
	bool adds = ck->cm->ops->effect == EFFECT_ADDS_PARTITIONS;
	bool is_protected = policy_protection(ck->fa->po, it->topic, NULL) == PROTECTION_DEFAULT;

	if (it->rescue) {
		add_name(&sc->owners, arena_printf(sc->ar, "%s (%s)", it->topic, owner->name),
			sc->ar);
		return;
	}
	if (owner->needs_compaction && item_ends_compaction(it))
		check_warn(ck, "needs-compaction",
			"%s doesn't start unless cleanup.policy is compact.", owner->name);
	/* check_protection and check_new_partitions name these owners. */
	if (is_protected || (adds && owner->streams_group))
		return;
	add_name(&sc->owners, owner->name, sc->ar);
	check_warn(ck, "program-state", "%s probably stores its state here, because %s. %s",
		owner->name, owner->reason, effect_on(ck, owner));
}

/* A deletion reads the groups only in its appraisal. */
static bool has_queried_groups(const struct check *ck)
{
	if (ck->cm->ops->effect != EFFECT_DELETES)
		return true;
	return ck->fa->ap && !ck->fa->ap->groups_pending;
}

static void check_compacted(
	struct state_checker *sc, const struct command_item *it, const struct topic *tp)
{
	struct check *ck = sc->ck;
	enum know compaction = topic_compaction(ck->cl, tp);
	bool adds = ck->cm->ops->effect == EFFECT_ADDS_PARTITIONS;

	if (!has_queried_groups(ck))
		return;
	sc->n_unread += compaction == KNOW_UNKNOWN;
	if (compaction != KNOW_PRESENT)
		return;
	if (!sc->readers)
		sc->readers = readers_by_topic(ck->cl->traffic, sc->ar);
	if (map_find(sc->readers, tp->name) || readers_of(ck->cl->traffic, tp->name).n > 0)
		return;
	if (it->rescue)
		add_name(&sc->compacted, it->topic, sc->ar);
	else
		check_warn(ck, "compacted",
			"Compacted, and kafops sees no consumer group. " SILENT_READERS "%s",
			adds ? " " KEYS_MOVE : "");
}

/* ---- all topics ---- */

/* A warning for each of many owners would hide the other warnings. */
static void merge_owners(const struct state_checker *sc)
{
	struct findings *fs = &sc->ck->out;
	const char *text =
		arena_printf(sc->ar, "These programs probably store their state here: %s.",
			names_text(&sc->owners, sc->ar));

	for (size_t i = 0; i < fs->n; i++)
		if (str_same(fs->v[i].kind, "program-state"))
			fs->v[i].text_of_many = text;
}

/* The items of a rescue are partitions, so its findings name the topics themselves. */
static void sum_up_rescue(const struct state_checker *sc)
{
	if (sc->owners.text)
		check_warn(sc->ck, "program-state",
			"A program can lose a part of its state, which is probably in %s.",
			names_text(&sc->owners, sc->ar));
	if (sc->compacted.text)
		check_warn(sc->ck, "compacted",
			"Compacted, and kafops sees no consumer group: %s. " SILENT_READERS,
			names_text(&sc->compacted, sc->ar));
}

static void sum_up(const struct state_checker *sc)
{
	const struct command *cm = sc->ck->cm;

	if (cm->n_items > 0 && cm->items[0].rescue)
		sum_up_rescue(sc);
	else if (map_count(sc->owners.seen) > NAMED_MAX)
		merge_owners(sc);
	if (sc->n_unread > 0)
		check_info(sc->ck, "compaction-unknown",
			"The config of %s is unknown, so kafops may miss a program's state.",
			str_counted(sc->ar, sc->n_unread, "topic"));
}

void check_program_state(struct check *ck)
{
	struct state_checker sc = {
		.ck = ck, .ar = ck->out.text, .owners.seen = map_new(), .compacted.seen = map_new()
	};
	const struct topic *checked = NULL;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		struct command_item *it = &ck->cm->items[i];
		const struct topic *tp = command_item_topic(it, ck->cl);

		if (!tp || tp == checked || tp->internal || tp->deleting)
			continue;
		if (it->is_deselected || !can_harm(ck->cm, it))
			continue;
		struct state_owner owner = state_owner_of(ck->cl, tp, sc.ar);

		checked = tp;
		ck->item = it->partition == PARTITION_NONE || ck->names_topics ? it : NULL;
		if (owner.name)
			warn_of_owner(&sc, it, &owner);
		else
			check_compacted(&sc, it, tp);
	}
	ck->item = NULL;
	sum_up(&sc);
	map_free(&sc.readers, NULL);
	map_free(&sc.owners.seen, NULL);
	map_free(&sc.compacted.seen, NULL);
}
