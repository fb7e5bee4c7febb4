/* SPDX-License-Identifier: Apache-2.0 */
/* What a change of a topic costs its readers, and the resets that limit the cost. */
#include "base/array.h"
#include "base/map.h"
#include "core/configs/configs.h"
#include "core/groups/readers.h"
#include "core/groups/state_owner.h"
#include "core/removal/removal.h"
#include "guards.h"

enum { GROUPS_NAMED = 5, RESETS_MAX = 100, SINGLE_RESETS_MAX = 8 };

#define WITH_LATEST "With auto.offset.reset=latest, Java's default,"

/* ---- names and resets ---- */

struct group_names {
	const char *text;
	size_t n;
};

static void add_name(
	struct check *ck, struct group_names *names, const char *name, const char *more)
{
	if (++names->n > GROUPS_NAMED)
		return;
	const char *one = arena_printf(ck->out.text, "%s%s", STR_QUOTE(name, 80), more);

	names->text = names->text ? arena_printf(ck->out.text, "%s, %s", names->text, one) : one;
}

static const char *names_text(struct check *ck, const struct group_names *names)
{
	if (names->n <= GROUPS_NAMED)
		return names->text;
	return arena_printf(ck->out.text, "%s and %zu more", names->text, names->n - GROUPS_NAMED);
}

struct advised_reset {
	const char *group, *topic, *target;
	struct ids partitions;
	bool is_preview;
};

static void advise(struct check *ck, const struct advised_reset *reset)
{
	struct reset_advice *advice = &ck->out.resets;
	SCOPED_STRBUF(pattern);
	SCOPED_STRBUF(text);

	if (advice->n == RESETS_MAX) {
		advice->n_omitted++;
		return;
	}
	for (const char *at = reset->topic; *at; at++)
		strbuf_printf(&pattern, *at == '.' ? "\\%c" : "%c", *at);
	strbuf_put_option(&text, "--group", reset->group);
	strbuf_put_option(&text, " --topic", pattern.s);
	for (uint32_t i = 0; i < reset->partitions.n; i++)
		strbuf_printf(&text, i == 0 ? " --partition %d" : ",%d", reset->partitions.v[i]);
	strbuf_printf(&text, " %s", reset->target);
	if (!reset->is_preview)
		strbuf_printf(
			&text, " --operate --execute --expect-partitions %u", reset->partitions.n);
	*array_push(advice->options, advice->n, advice->cap) = strbuf_to_arena(&text, ck->out.text);
}

void check_unseen_groups(struct check *ck)
{
	const struct traffic *tr = ck->cl->traffic;
	const char *why =
		tr->n_rounds > 0 ? traffic_why_incomplete(tr) : "no broker has listed its groups";

	for (size_t i = 0; !why && i < tr->n_groups; i++)
		if (!tr->groups[i]->is_current)
			why = tr->groups[i]->failure ? tr->groups[i]->failure
						     : "there are too many groups";
	if (why)
		check_warn(ck, "groups-unknown",
			"Groups that kafops can't see may lose records too: %s.", why)
			->is_volatile = true;
}

/* ---- removed records ---- */

/*
 * No API shows where Kafka will cut. A shift by 0 moves a commit only if it is below the new start,
 * so it neither skips nor repeats a record. Only for one partition is its count known beforehand.
 */
static void advise_after_removal(struct check *ck, const struct reader_loss *loss)
{
	struct advised_reset reset = { .group = loss->group,
		.topic = ck->item->topic,
		.target = "--to-earliest",
		.partitions = loss->outside };

	ck->out.resets.when =
		"To miss only the deleted records, wait until Kafka has deleted them. "
		"Then move the stopped groups back into the log, before they start:";
	if (ck->item->removal->is_immediate)
		ck->out.resets.when = "After the deletion, move the stopped groups back into the "
				      "log, before they start:";
	if (loss->outside.n > 0)
		advise(ck, &reset);
	if (ck->item->removal->is_immediate && loss->passed.n > 0) {
		reset.partitions = loss->passed;
		advise(ck, &reset);
		return;
	}
	reset.target = "--shift-by 0";
	if (loss->passed.n > SINGLE_RESETS_MAX) {
		reset.partitions = loss->passed;
		reset.is_preview = true;
		advise(ck, &reset);
		return;
	}
	for (uint32_t i = 0; i < loss->passed.n; i++) {
		reset.partitions = (struct ids){ &loss->passed.v[i], 1 };
		advise(ck, &reset);
	}
}

static const char *limit_text(struct check *ck, int64_t n, const char *more)
{
	if (ck->item->removal->failure)
		return "";
	return arena_printf(ck->out.text, " (up to %s%s)", UNITS_COUNT(n), more);
}

void check_reader_losses(struct check *ck)
{
	const struct removal *removal = ck->item->removal;
	struct group_names losing = { 0 }, skipping = { 0 };
	bool has_running = false, has_unread = false, may_keep_up = true;
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < removal->n_readers; i++) {
		const struct reader_loss *loss = &removal->readers[i];

		add_name(ck, &losing, loss->group, limit_text(ck, loss->lost, ""));
		has_running |= loss->has_members;
		has_unread |= loss->has_unread;
		may_keep_up &= loss->may_keep_up || !loss->has_unread;
		if (loss->passed.n + loss->outside.n == 0)
			continue;
		add_name(ck, &skipping, loss->group, limit_text(ck, loss->missed, " in all"));
		if (!loss->has_members)
			advise_after_removal(ck, loss);
	}
	for (size_t i = removal->n_readers; i < removal->n_affected; i++)
		if (!removal->readers[i].has_members)
			advise_after_removal(ck, &removal->readers[i]);
	if (losing.n == 0)
		return;
	strbuf_printf(&text, "%s can lose unread records: %s.",
		str_counted(ck->out.text, losing.n, "group"), names_text(ck, &losing));
	if (skipping.n > 0)
		strbuf_printf(&text,
			" " WITH_LATEST " a group then skips to the end of the log: %s.",
			names_text(ck, &skipping));
	if (removal->records > removal->present)
		strbuf_put(&text, " That assumes that producers go on at their recent rate.");
	if (has_running)
		strbuf_put(&text, " Let running groups catch up first.");
	if (has_unread)
		check_harm(ck, HARM_LOSS, "unread-records", text.s)->may_pass = may_keep_up;
	else /* only future records would be lost, so this is a guess */
		check_warn(ck, "unread-records", "%s", text.s)->is_volatile = true;
}

/* ---- new partitions ---- */

static void check_streams(struct check *ck, const struct topic *tp)
{
	struct group_names names = { 0 };
	struct map *named = map_new();

	for (size_t i = 0; i < ck->cl->n_topics; i++) {
		const struct topic *own = ck->cl->topics[i];
		const struct consumer_group *gr =
			state_owner_of(ck->cl, own, ck->out.text).streams_group;
		bool is_affected = gr && (own == tp || group_is_reader(gr, tp->name));

		if (is_affected && !map_set(named, gr->name, named))
			add_name(ck, &names, gr->name,
				arena_printf(ck->out.text, " (%s)", own->name));
	}
	map_free(&named, NULL);
	if (names.n > 0)
		check_warn(ck, "streams-state",
			"Kafka Streams fails if its input and its own topics no longer have "
			"matching partition counts. This can stop %s. Such an application then "
			"needs kafka-streams-application-reset, which deletes its state.",
			names_text(ck, &names));
}

/* The client of a simple group can run without being a member. */
static const char *activity_of(const struct consumer_group *gr)
{
	if (gr->n_members > 0)
		return " (running)";
	return gr->type == GROUP_SIMPLE ? " (may be running)" : " (stopped)";
}

void check_new_partitions(struct check *ck, const struct topic *tp)
{
	const struct traffic *tr = ck->cl->traffic;
	struct advised_reset reset = { .topic = tp->name, .target = "--to-earliest" };
	struct group_names names = { 0 };
	const char *remedy = "";

	for (size_t i = 0; i < ck->cm->n_items; i++)
		ids_push(&reset.partitions, ck->cm->items[i].partition);
	ck->out.resets.when = "After the change, reset the stopped groups before they start:";
	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		if (!group_is_reader(gr, tp->name))
			continue;
		add_name(ck, &names, gr->name, activity_of(gr));
		reset.group = gr->name;
		if (gr->n_members > 0)
			remedy = " A running group can need 5 minutes or a restart to find it, so "
				 "stop the group or the producers first.";
		else if (gr->type != GROUP_SHARE)
			advise(ck, &reset);
	}
	ids_fini(&reset.partitions);
	if (names.n > 0)
		check_warn(ck, "unread-records",
			"%s can miss records: %s. " WITH_LATEST
			" a group skips all that is written "
			"to a new partition before it reads there.%s",
			str_counted(ck->out.text, names.n, "group"), names_text(ck, &names),
			remedy);
	check_streams(ck, tp);
	check_unseen_groups(ck);
}
