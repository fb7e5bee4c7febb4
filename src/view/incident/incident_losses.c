/* SPDX-License-Identifier: Apache-2.0 */
/* The groups that an incident has hurt, and the records that it has cost. */
#include <string.h>

#include "core/change/aftermath.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"
#include "core/groups/readers.h"
#include "core/timeline/own_changes.h"
#include "incident_parts.h"

enum { GROUP_LINES = 4, NAMES_SHOWN = 8 };

/* ---- groups ---- */

struct group_harm {
	struct map *phrases; /* "was stuck" */
	struct map *topics;  /* the affected topics that it reads */
};

static struct group_harm *need_harm(struct map *harms, const char *group)
{
	if (!map_find(harms, group)) {
		struct group_harm harm = { .phrases = map_new(), .topics = map_new() };

		map_set(harms, group, mem_dup(&harm, sizeof(harm)));
	}
	return map_find(harms, group);
}

static void add_harm(struct map *harms, const char *group, const char *phrase)
{
	if (group)
		incident_add_name(need_harm(harms, group)->phrases, phrase);
}

static void free_harm(void *value)
{
	struct group_harm *harm = value;

	map_free(&harm->phrases, NULL);
	map_free(&harm->topics, NULL);
	mem_free(&harm);
}

static const char *harm_text(const struct incident_draft *dr, const struct group_harm *harm)
{
	const char *phrases = incident_names(dr, harm->phrases, NAMES_SHOWN);
	const char *topics = incident_names(dr, harm->topics, NAMES_SHOWN);

	if (!*topics)
		return phrases;
	return arena_printf(dr->ar, "%s%sreads %s", phrases, *phrases ? ". It " : "", topics);
}

static void find_cut_commits(const struct record *re, struct map *harms)
{
	for (size_t i = 0; i < re->n_items; i++) {
		const char *text = re->items[i].commits;
		json_t *commits = text ? json_read(text, strlen(text), NULL) : NULL;

		for (size_t k = 0; k < json_array_size(commits); k++)
			add_harm(harms,
				json_string_value(
					json_object_get(json_array_get(commits, k), "group")),
				"had committed beyond the end of a rescued log");
		json_decref(commits);
	}
}

static void find_readers(struct incident_draft *dr, struct map *harms)
{
	const struct traffic *tr = dr->cl->traffic;
	struct map *readers = readers_by_topic(tr, dr->ar);
	const char *topic;

	for (struct map_iter it = map_iter(dr->topics); map_next(&it, &topic, NULL);)
		for (const struct topic_reader *rd = map_find(readers, topic); rd; rd = rd->next)
			incident_add_name(need_harm(harms, rd->group->name)->topics, topic);
	map_free(&readers, NULL);
}

static void add_unknown_groups(struct incident_draft *dr)
{
	const struct traffic *tr = dr->cl->traffic;
	const char *why = tr->n_rounds > 0 ? traffic_why_incomplete(tr) : "the groups weren't read";

	if (why)
		incident_add(dr, INCIDENT_UNRECORDED, "groups", "Groups",
			"Affected groups and their losses may be missing: %s.", why);
}

static bool is_losing_now(const struct incident_draft *dr, const struct consumer_group *gr)
{
	return incident_has_time(dr, dr->question->now) && group_state_of(gr) == GROUP_LOSING_DATA;
}

void incident_add_groups(struct incident_draft *dr)
{
	const struct journal_facts *journal = dr->question->journal;
	struct map *harms = map_new(), *others = map_new();
	const struct timeline_event *ev;
	const char *group;
	void *harm;

	for (size_t i = 0; i < journal->n; i++)
		if (incident_has_record(dr, journal->records[i]))
			find_cut_commits(journal->records[i], harms);
	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++)
		if (ev->kind == TIMELINE_GROUP_STATE && timeline_severity(ev) > SEVERITY_INFO &&
			incident_has_event(dr, ev))
			add_harm(harms, ev->name, arena_printf(dr->ar, "was %s", ev->after));
	for (size_t i = 0; i < dr->cl->traffic->n_groups; i++)
		if (is_losing_now(dr, dr->cl->traffic->groups[i]))
			add_harm(harms, dr->cl->traffic->groups[i]->name, "was losing-data");
	if (map_count(dr->topics) > 0)
		find_readers(dr, harms);
	dr->out->needs_groups =
		map_count(dr->topics) > 0 || incident_has_time(dr, dr->question->now);
	if (dr->out->needs_groups)
		add_unknown_groups(dr);
	for (struct map_iter it = map_iter(harms); map_next(&it, &group, &harm);) {
		struct incident_line *line = incident_add(dr, INCIDENT_IMPACT, "group", "Group",
			"%s %s.", STR_QUOTE(group, 300), harm_text(dr, harm));

		line->name = incident_copy(dr, group);
		line->is_detail = map_count(dr->groups) >= GROUP_LINES;
		incident_add_name(dr->groups, group);
		if (line->is_detail)
			incident_add_name(others, group);
	}
	if (map_count(others) > 0)
		incident_add(dr, INCIDENT_IMPACT, "more", "Groups", "Also affected: %s.",
			incident_names(dr, others, NAMES_SHOWN));
	map_free(&harms, free_harm);
	map_free(&others, NULL);
}

/* ---- records ---- */

enum loss_kind { LOSS_EMPTIED, LOSS_CUT, LOSS_SHORTER, LOSS_KINDS };

static const struct {
	const char *kind, *effect, *cause;
} loss_words[LOSS_KINDS] = {
	[LOSS_EMPTIED] = { "emptied", "lost all records", "an empty replica was elected" },
	[LOSS_CUT] = { "unclean-election", "may have lost the newest records",
		"an out-of-sync replica was elected" },
	[LOSS_SHORTER] = { "shorter-copy", "lost records",
		"the only in-sync copy came back shorter" },
};

struct loss_sum {
	struct map *partitions; /* the least number of lost records, in an int64_t */
	struct map *topics;
	size_t n_unnamed; /* partitions of events without rows */
	int64_t n_records;
};

/* A rescue that was resumed has the same loss twice, and its event has it a third time. */
static void add_loss(struct incident_draft *dr, struct loss_sum *sum, const char *topic,
	int32_t partition, int64_t n_records)
{
	const char *key = arena_printf(dr->ar, "%s:%d", topic, partition);
	int64_t *known = map_find(sum->partitions, key);

	if (!known) {
		known = arena_alloc(dr->ar, sizeof(*known));
		map_set(sum->partitions, key, known);
	}
	if (n_records > *known) {
		sum->n_records = disk_bytes_plus(sum->n_records, n_records - *known);
		*known = n_records;
	}
	incident_add_name(sum->topics, topic);
	incident_add_name(dr->topics, topic);
}

/* The journal of an earlier release has the loss and the groups only in its findings. */
static void quote_findings(struct incident_draft *dr, const struct record *re)
{
	for (size_t i = 0; i < re->n_findings; i++) {
		const struct finding *fi = &re->findings[i];
		bool is_price =
			str_same(fi->kind, "data-loss") || str_same(fi->kind, "groups-beyond-end");

		if (is_price && fi->text)
			incident_add(dr, INCIDENT_IMPACT, "warning", "Rescue",
				"At %s kafops warned, with local times: \"%s\"",
				incident_time(dr, re->at), fi->text);
	}
}

static void take_rescue(struct incident_draft *dr, const struct record *re, struct loss_sum *sums)
{
	bool has_logs = false, has_loss = false;

	for (size_t i = 0; i < re->n_items; i++) {
		const struct record_item *it = &re->items[i];
		bool is_emptied = record_item_is_recreation(it) && it->outcome == OUTCOME_DONE;
		bool is_certain = it->has_log && it->outcome == OUTCOME_DONE;

		has_logs |= it->has_log;
		dr->has_rescue = true;
		if (it->down)
			dr->down = it->down;
		if (!joined_may_be_done(re, it))
			continue;
		has_loss = true;
		add_loss(dr, &sums[is_emptied ? LOSS_EMPTIED : LOSS_CUT], it->topic,
			own_changes_partition(it), is_certain ? it->n_lost : 0);
	}
	if (has_loss && !has_logs)
		quote_findings(dr, re);
}

static void take_event(
	struct incident_draft *dr, const struct timeline_event *ev, struct loss_sum *sums)
{
	struct loss_sum *sum = &sums[ev->name ? LOSS_EMPTIED : LOSS_CUT];

	if (ev->broker != BROKER_NONE)
		sum = &sums[LOSS_SHORTER];
	for (size_t i = 0; i < ev->n_rows; i++)
		add_loss(dr, sum, ev->rows[i].topic, ev->rows[i].partition, 0);
	if (ev->n_rows > 0)
		return;
	sum->n_unnamed += ev->n_partitions;
	incident_add_name(sum->topics, ev->topic ? ev->topic : "unknown topics");
}

/* Adds its sentence to `summary`. */
static void add_sum(struct incident_draft *dr, enum loss_kind kind, const struct loss_sum *sum,
	struct strbuf *summary)
{
	size_t n = (size_t)larger((int64_t)map_count(sum->partitions), (int64_t)sum->n_unnamed);
	const char *partitions = str_counted(dr->ar, n, "partition"), *number = "number unknown";

	if (n == 0)
		return;
	if (sum->n_records > 0)
		number = arena_printf(dr->ar, "at least %s lost", UNITS_COUNT(sum->n_records));
	struct incident_line *line = incident_add(dr, INCIDENT_IMPACT, loss_words[kind].kind,
		"Loss", "%s of %s %s (%s), because %s.", partitions,
		incident_names(dr, sum->topics, NAMES_SHOWN), loss_words[kind].effect, number,
		loss_words[kind].cause);

	line->n_partitions = (int64_t)n;
	line->alarm = loss_words[kind].effect;
	if (sum->n_records > 0)
		line->n_records = sum->n_records;
	strbuf_printf(summary, " %s %s (%s).", partitions, loss_words[kind].effect, number);
}

/* ---- records that a group hasn't read ---- */

/* Each console records the same loss again, so the highest count is the only certain one. */
static void note_unread(struct map *groups, const char *group, int64_t n_records)
{
	const int64_t *known = map_find(groups, group);

	if (!known || *known < n_records)
		map_free_block(map_set(groups, group, mem_dup(&n_records, sizeof(n_records))));
}

static struct map *find_unread(const struct incident_draft *dr)
{
	const struct traffic *tr = dr->cl->traffic;
	struct map *groups = map_new();
	const struct timeline_event *ev;

	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
		if (ev->kind != TIMELINE_GROUP_STATE || !ev->name || !incident_has_event(dr, ev))
			continue;
		if (ev->n_unread > 0 || str_same(ev->after, group_state_name(GROUP_LOSING_DATA)))
			note_unread(groups, ev->name, ev->n_unread);
	}
	for (size_t i = 0; i < tr->n_groups; i++)
		if (is_losing_now(dr, tr->groups[i]))
			note_unread(groups, tr->groups[i]->name, tr->groups[i]->sum.lost);
	return groups;
}

static void add_unread(struct incident_draft *dr, struct strbuf *summary)
{
	struct map *groups = find_unread(dr);
	const char *group;
	size_t n = 0;
	void *value;

	for (struct map_iter it = map_iter(groups); map_next(&it, &group, &value);) {
		int64_t n_records = *(int64_t *)value;
		const char *records = "records";

		if (n_records > 0)
			records = arena_printf(dr->ar, "at least %s",
				str_counted(dr->ar, (uint64_t)n_records, "record"));
		struct incident_line *line = incident_add(dr, INCIDENT_IMPACT, "deleted-unread",
			"Loss", "Kafka deleted %s that group %s had not read.", records,
			STR_QUOTE(group, 300));

		line->name = incident_copy(dr, group);
		line->alarm = "deleted";
		line->is_detail = n++ >= GROUP_LINES;
		if (n_records > 0)
			line->n_records = n_records;
		if (!line->is_detail)
			strbuf_printf(summary, " %s", line->text);
	}
	if (n > GROUP_LINES)
		strbuf_printf(summary, " %s lost records too.",
			str_counted(dr->ar, n - GROUP_LINES, "more group"));
	map_free(&groups, map_free_block);
}

/* ---- all losses ---- */

void incident_add_losses(struct incident_draft *dr)
{
	struct loss_sum sums[LOSS_KINDS];
	size_t n_destructive = 0, n_deleted = 0;
	const struct timeline_event *ev;
	SCOPED_STRBUF(summary);
	const char *key;
	void *value;

	for (enum loss_kind kind = 0; kind < LOSS_KINDS; kind++)
		sums[kind] = (struct loss_sum){ .partitions = map_new(), .topics = map_new() };
	for (struct map_iter it = map_iter(dr->changes); map_next(&it, NULL, &value);) {
		const struct record *re = value;

		if (rescue_is_command(re->command))
			take_rescue(dr, re, sums);
		else if (re->danger == DANGER_DESTROYS)
			n_destructive += record_count(re, OUTCOME_REFUSED) < re->n_items;
	}
	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
		if (!incident_has_event(dr, ev))
			continue;
		if (ev->kind == TIMELINE_DATA_LOST && !incident_explains(dr, ev))
			take_event(dr, ev, sums);
		if (ev->kind == TIMELINE_TOPIC_DELETED || ev->kind == TIMELINE_TOPIC_RECREATED)
			n_deleted += ev->n_topics;
	}
	for (struct map_iter it = map_iter(sums[LOSS_EMPTIED].partitions);
		map_next(&it, &key, NULL);)
		map_remove(sums[LOSS_CUT].partitions, key);
	for (enum loss_kind kind = 0; kind < LOSS_KINDS; kind++) {
		add_sum(dr, kind, &sums[kind], &summary);
		map_free(&sums[kind].partitions, NULL);
		map_free(&sums[kind].topics, NULL);
	}
	add_unread(dr, &summary);
	if (n_deleted > 0)
		strbuf_printf(&summary, " Deleted: %s.", str_counted(dr->ar, n_deleted, "topic"));
	if (n_destructive > 0)
		strbuf_printf(&summary, " kafops sent %s to remove records.",
			str_counted(dr->ar, n_destructive, "change"));
	if (summary.len > 0 && dr->out->lacks_changes)
		strbuf_put(&summary,
			" Some changes are missing from this report, so more may be lost.");
	if (summary.len > 0)
		dr->loss = arena_strdup(dr->ar, summary.s + 1);
}
