/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A fact has changed if it differs from the saved one, or if ZooKeeper has written it in the gap.
 *
 * ZooKeeper dates only the last write of a node. It doesn't show whether the leader or the ISR
 * changed, or whether a broker restarted or only lost its session. A partition with its only
 * replica on a restarted broker counts as offline until the broker's return.
 *
 * The saved state has old values and deleted topics, but gives only a range of times. A change that
 * was undone shows only if it raised a leader epoch. A pause under SHORTEST_GAP_MS can hide such a
 * change, and is a gap only between two processes, if something changed.
 */
#include "core/timeline/reconstruct.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "clues.h"
#include "core/cluster/event.h"
#include "core/configs/configs.h"
#include "core/timeline/causes.h"
#include "core/timeline/own_changes.h"
#include "subjects.h"

enum { FIRST_ELECTION_MS = 10000 };

/* What the partitions show about a broker. */
struct broker_summary {
	struct clue clue;           /* its start or its end; at {0}: neither is known */
	int32_t n_offline, n_under; /* until it started */
	wall_ms *writes;            /* of the partitions that lack it, while it is down */
	size_t n_writes, cap_writes;
	bool has_kept_lead; /* of a partition, in the same epoch: it hasn't restarted */
};

struct gap_search {
	const struct cluster *cl;
	const struct run_list *runs;
	struct timeline_gap *gap;
	struct clues clues;
	struct broker_summary *brokers; /* as in the cluster */
	struct arena *ar;
	bool is_late; /* only the facts that are left in the saved state count */
};

static const struct saved_fact unknown_fact;

static const struct saved_fact *saved(
	const struct gap_search *gs, enum saved_subject subject, const char *name, int32_t number)
{
	const struct saved_fact *fact = saved_state_find(&gs->gap->before, subject, name, number);

	return fact ? fact : &unknown_fact;
}

/* By this host's clock. {0}: unknown. */
static wall_ms time_of(const struct gap_search *gs, wall_ms stamp)
{
	wall_ms to = gs->gap->to;

	if (stamp.ms <= 0 || !behaviour_of(gs->cl)->knows_times)
		return (wall_ms){ 0 };
	return (wall_ms){ to.ms - dur_longer(cluster_age(gs->cl, stamp, to), 0) };
}

/* A change at the time of `stamp`, or else at some time in the gap. */
static struct clue clue_of(const struct gap_search *gs, enum timeline_kind kind, wall_ms stamp)
{
	wall_ms at = time_of(gs, stamp);
	bool is_exact = at.ms > gs->gap->from.ms;

	at = is_exact ? at : gs->gap->to;
	return (struct clue){ kind, BROKER_NONE, at, is_exact ? (wall_ms){ 0 } : gs->gap->from,
		.row = { kind, -1, LEADER_UNKNOWN, LEADER_UNKNOWN, .at = at } };
}

static bool has_changed(
	const struct gap_search *gs, const struct saved_fact *old, wall_ms stamp, bool differs)
{
	wall_ms at = time_of(gs, stamp);

	if (old->is_explained || (at.ms > gs->gap->before.at.ms && at.ms <= gs->gap->from.ms))
		return false;
	if (old->value && differs)
		return true;
	return at.ms && (old->stamp.ms ? stamp.ms != old->stamp.ms : at.ms > gs->gap->from.ms);
}

static void add(struct gap_search *gs, struct clue clue)
{
	*array_push(gs->clues.v, gs->clues.n, gs->clues.cap) = clue;
}

/* ---- what events have shown after the saved state ---- */

static void supersede(struct timeline_gap *gap, const struct timeline_event *ev,
	enum saved_subject subject, const char *name, int32_t number)
{
	struct saved_fact *fact = saved_state_need(&gap->before, subject, name, number);

	fact->value = NULL;
	fact->stamp = (wall_ms){ 0 };
	fact->is_explained |= ev->at.ms > gap->from.ms;
}

static void supersede_row(struct timeline_gap *gap, const struct timeline_event *ev,
	enum timeline_kind kind, const char *topic, int32_t partition)
{
	if (partition >= 0)
		supersede(gap, ev, SAVED_PARTITION, topic, partition);
	else if (kind == TIMELINE_CONFIG_CHANGED)
		supersede(gap, ev, SAVED_CONFIG, topic, -1);
	else if (kind == TIMELINE_TOPIC_CREATED || kind == TIMELINE_TOPIC_DELETED ||
		kind == TIMELINE_TOPIC_RECREATED)
		supersede(gap, ev, SAVED_TOPIC, topic, -1);
}

/* An event that was still open has no rows in the file. */
static void supersede_rows(struct timeline_gap *gap, const struct timeline_event *ev)
{
	if (ev->n_rows == 0 && ev->topic)
		supersede_row(gap, ev, ev->kind, ev->topic, ev->partition);
	for (const struct timeline_row *row = ev->rows; row && row < ev->rows + ev->n_rows; row++)
		supersede_row(gap, ev, row->kind, row->topic, row->partition);
}

/* A writer that was killed has recorded more than its last saved state has. */
static void supersede_all(const struct timeline *tl, struct timeline_gap *gap)
{
	wall_ms since = gap->before.at.ms ? gap->before.at : gap->from;

	for (size_t i = 0; i < tl->n; i++) {
		const struct timeline_event *ev = &tl->v[i]->ev;
		wall_ms last =
			ev->n_rows ? wall_latest(ev->at, ev->rows[ev->n_rows - 1].at) : ev->at;

		/* A time long after the gap is from before the clock stepped back. */
		bool is_old =
			since.ms <= gap->to.ms && ev->at.ms > gap->to.ms + 2 * CAUSE_LONGEST_MS;
		bool is_request = ev->run || ev->kind == TIMELINE_KAFOPS_CHANGE;

		if (last.ms <= since.ms || is_old || is_request || ev->kind == TIMELINE_DATA_LOST)
			continue;
		supersede_rows(gap, ev);
		if (ev->kind == TIMELINE_BROKER_UP || ev->kind == TIMELINE_BROKER_DOWN)
			supersede(gap, ev, SAVED_BROKER, "", ev->broker);
		else if (ev->kind == TIMELINE_CONTROLLER_CHANGED)
			supersede(gap, ev, SAVED_CONTROLLER, "", -1);
		else if (ev->kind == TIMELINE_CONFIG_CHANGED && ev->broker != BROKER_NONE)
			supersede(gap, ev, SAVED_BROKER_CONFIG, "", ev->broker);
		else if ((ev->kind == TIMELINE_DIR_OFFLINE || ev->kind == TIMELINE_DIR_ONLINE) &&
			ev->name)
			supersede(gap, ev, SAVED_DIR, ev->name, ev->broker);
	}
}

/* ---- configs and log dirs, which can be read long after the gap ---- */

/* Removes the fact from the saved state. NULL: it was compared before. */
static const struct saved_fact *take_saved(
	struct gap_search *gs, enum saved_subject subject, const char *name, int32_t number)
{
	struct map *facts = gs->gap->before.facts[subject];
	char key[KEY_MAX];
	const struct saved_fact *fact =
		facts ? map_remove(facts, subject_key(key, name, number)) : NULL;

	return fact || gs->is_late ? fact : &unknown_fact;
}

/* A poll from before the saved state would show each change in reverse. The next poll tells it. */
static bool is_outdated(const struct gap_search *gs, const struct fact *fact)
{
	mono_ms then = gs->gap->saved;

	return fact_is_known(fact) && fact_as_of(gs->cl, fact, then).ms < then.ms;
}

/* Reads the line "key=value" at *text, and advances. False at the end. */
static bool next_setting(struct gap_search *gs, const char **text, struct kafka_setting *out)
{
	size_t len = strcspn(*text, "\n"), key_len = strcspn(*text, "=\n");

	if (key_len == len)
		return false;
	out->key = arena_strndup(gs->ar, *text, key_len);
	out->value = arena_strndup(gs->ar, *text + key_len + 1, len - key_len - 1);
	*text += len + ((*text)[len] != '\0');
	return true;
}

static bool is_by_run(const struct gap_search *gs, const struct clue *clue)
{
	return (!clue->name || subject_is_throttle(clue->name)) &&
		own_changes_throttle(
			gs->runs, clue->row.topic, clue->from.ms ? clue->from : clue->at, clue->at);
}

static bool is_mask(const char *value)
{
	return str_same(value, SETTING_HIDDEN) || str_same(value, "***");
}

/* Both texts are sorted by key. */
static void compare_settings(
	struct gap_search *gs, struct clue clue, const char *before, const char *after)
{
	struct kafka_setting a, b;
	bool has_a = next_setting(gs, &before, &a), has_b = next_setting(gs, &after, &b);

	while (has_a || has_b) {
		int order = has_a && has_b ? strcmp(a.key, b.key) : has_b - has_a;

		clue.name = order <= 0 ? a.key : b.key;
		clue.before = clue.row.before = order <= 0 ? config_masked(a.key, a.value) : NULL;
		clue.after = clue.row.after = order >= 0 ? b.value : NULL;
		bool are_secrets = is_mask(clue.before) && is_mask(clue.after);

		if (!are_secrets && !str_same(clue.before, clue.after) && !is_by_run(gs, &clue))
			add(gs, clue);
		has_a = order <= 0 ? next_setting(gs, &before, &a) : has_a;
		has_b = order >= 0 ? next_setting(gs, &after, &b) : has_b;
	}
}

static void compare_config(struct gap_search *gs, const struct saved_fact *old, const char *topic,
	int32_t broker, const struct kafka_config *config, wall_ms stamp)
{
	struct clue clue = clue_of(gs, TIMELINE_CONFIG_CHANGED, stamp);
	const char *now = old && old->value ? saved_state_config(config, gs->ar) : NULL;
	bool differs = now && !str_same(old->value, now);

	clue.row.topic = topic;
	clue.broker = broker;
	if (!old || !has_changed(gs, old, stamp, differs))
		return;
	if (differs)
		compare_settings(gs, clue, old->value, now);
	else if (!is_by_run(gs, &clue))
		add(gs, clue);
}

static void compare_dirs(struct gap_search *gs, const struct broker *br)
{
	for (size_t i = 0; br->up && br->disks && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		const struct saved_fact *old = take_saved(gs, SAVED_DIR, dir->path, br->id);
		struct clue clue = clue_of(gs,
			dir->error ? TIMELINE_DIR_OFFLINE : TIMELINE_DIR_ONLINE, (wall_ms){ 0 });

		if (br->disks_fact.seen.ms < gs->gap->saved.ms)
			continue;
		clue.broker = br->id;
		clue.name = dir->path;
		if (old && old->value && !str_same(old->value, dir->error ? "offline" : "online"))
			add(gs, clue);
	}
}

static void compare_configs_and_dirs(struct gap_search *gs)
{
	for (size_t i = 0; i < gs->cl->n_brokers; i++) {
		const struct broker *br = gs->cl->brokers[i];

		compare_dirs(gs, br);
		if (is_outdated(gs, &br->config_fact))
			take_saved(gs, SAVED_BROKER_CONFIG, "", br->id);
		else if (fact_is_known(&br->config_fact))
			compare_config(gs, take_saved(gs, SAVED_BROKER_CONFIG, "", br->id), NULL,
				br->id, &br->config, br->config_changed);
	}
	for (size_t i = 0; i < gs->cl->n_topics; i++) {
		const struct topic *tp = gs->cl->topics[i];
		/* Kafka writes the config of a new topic before the topic. */
		bool is_rewritten = tp->config_changed.ms > tp->created.ms;

		if (is_outdated(gs, &tp->config_fact))
			take_saved(gs, SAVED_CONFIG, tp->name, -1);
		else if (fact_is_known(&tp->config_fact))
			compare_config(gs, take_saved(gs, SAVED_CONFIG, tp->name, -1), tp->name,
				BROKER_NONE, &tp->config,
				is_rewritten ? tp->config_changed : (wall_ms){ 0 });
	}
}

/* ---- brokers and the controller ---- */

static struct broker_summary *summary_of(const struct gap_search *gs, int32_t broker)
{
	return &gs->brokers[cluster_broker_place(gs->cl, broker)];
}

static struct clue broker_clue(
	const struct gap_search *gs, enum timeline_kind kind, int32_t broker, wall_ms stamp)
{
	struct clue clue = clue_of(gs, kind, stamp);

	clue.broker = broker;
	clue.name = subject_host(gs->cl, broker);
	return clue;
}

/* The controller hasn't written this state since the broker's death, or can't write it. */
static bool is_from_lifetime(const struct partition *pt, int32_t broker)
{
	return pt->leader >= 0 && ids_has(pt->isr, pt->n_isr, broker);
}

static void collect_writes(struct gap_search *gs, const struct topic *tp)
{
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		for (size_t i = 0; (pt->flags & (PT_UNDER | PT_OFFLINE)) && i < pt->n_replicas;
			i++) {
			struct broker_summary *summary = summary_of(gs, pt->ids[i]);

			if (cluster_broker_alive(gs->cl, pt->ids[i]) == KNOW_ABSENT &&
				!is_from_lifetime(pt, pt->ids[i]))
				*array_push(summary->writes, summary->n_writes,
					summary->cap_writes) = pt->changed;
		}
	}
}

static void find_kept_leads(struct gap_search *gs, const struct topic *tp)
{
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		if (!ids_has(pt->ids, pt->n_replicas, pt->leader))
			continue;
		struct broker_summary *summary = summary_of(gs, pt->leader);

		if (summary->has_kept_lead)
			continue;
		const struct saved_fact *old = saved(gs, SAVED_PARTITION, tp->name, pt->id);

		summary->has_kept_lead = old->value && old->leader == pt->leader &&
			old->leader_epoch == pt->leader_epoch;
	}
}

static int by_time(const void *a, const void *b)
{
	const wall_ms *x = a, *y = b;

	return (x->ms > y->ms) - (x->ms < y->ms);
}

/* A dead broker leaves no node. Most of its partitions were last written when it died. */
static wall_ms time_of_death(struct broker_summary *summary)
{
	if (summary->n_writes == 0)
		return (wall_ms){ 0 };
	qsort(summary->writes, summary->n_writes, sizeof(*summary->writes), by_time);
	return summary->writes[(summary->n_writes - 1) / 2];
}

static void compare_broker(struct gap_search *gs, const struct broker *br)
{
	const struct saved_fact *old = saved(gs, SAVED_BROKER, "", br->id);
	struct broker_summary *summary = summary_of(gs, br->id);
	wall_ms stamp = br->up ? br->since : time_of_death(summary);
	bool differs = !str_same(old->value, br->up ? "up" : "down");

	mem_free(&summary->writes);
	if ((br->up || differs) && has_changed(gs, old, stamp, differs))
		summary->clue = broker_clue(
			gs, br->up ? TIMELINE_BROKER_UP : TIMELINE_BROKER_DOWN, br->id, stamp);
}

static void compare_controller(struct gap_search *gs)
{
	const struct saved_fact *old = saved(gs, SAVED_CONTROLLER, "", -1);
	struct clue clue = clue_of(gs, TIMELINE_CONTROLLER_CHANGED, gs->cl->zk.controller_since);

	clue.broker = gs->cl->controller.broker;
	clue.before = old->value;
	clue.after = arena_printf(gs->ar, "%d", clue.broker);
	if (gs->cl->controller_fact.know == KNOW_PRESENT && clue.broker >= 0 &&
		has_changed(
			gs, old, gs->cl->zk.controller_since, !str_same(old->value, clue.after)))
		add(gs, clue);
}

/* A sample shows the last moment of the outage, because its beginning is unknown. */
static void add_broker(
	struct gap_search *gs, struct timeline *tl, const struct broker_summary *summary)
{
	int32_t n_offline = summary->n_offline ? summary->n_offline : -1;
	bool is_range = summary->clue.from.ms != 0;
	wall_ms end = { summary->clue.at.ms - (summary->clue.at.ms == gs->gap->to.ms) };

	if (summary->clue.at.ms)
		add(gs, summary->clue);
	if (summary->n_offline + summary->n_under == 0)
		return;
	timeline_put_sample(tl,
		(struct timeline_sample){ { end.ms - 1 },
			{ n_offline, n_offline, summary->n_under ? summary->n_under : -1 },
			.is_reconstructed = true });
	timeline_put_sample(
		tl, (struct timeline_sample){ end, { -1, -1, -1 }, .is_reconstructed = is_range });
}

/* ---- partitions ---- */

/* The broker has started in the gap, and the partition had its replica there before that. */
static bool has_restarted(const struct gap_search *gs, const struct topic *tp,
	const struct partition *pt, int32_t broker)
{
	const struct clue *start = &summary_of(gs, broker)->clue;

	return start->at.ms && start->kind == TIMELINE_BROKER_UP && !start->from.ms &&
		time_of(gs, tp->changed).ms < start->at.ms &&
		time_of(gs, pt->changed).ms >= start->at.ms;
}

/* Without another replica, a restart raises the leader epoch by 2. So can a cancelled move. */
static bool was_offline(const struct gap_search *gs, const struct topic *tp,
	const struct partition *pt, const struct saved_fact *old)
{
	if (pt->leader == BROKER_NONE || !ids_has(pt->ids, pt->n_replicas, pt->leader))
		return false;
	if (old->value && old->leader == BROKER_NONE)
		return summary_of(gs, pt->leader)->clue.at.ms != 0;
	if (pt->n_replicas > 1)
		return false;
	if (behaviour_of(gs->cl)->knows_times)
		return has_restarted(gs, tp, pt, pt->leader);
	if (summary_of(gs, pt->leader)->has_kept_lead)
		return false;
	return old->value && old->leader_epoch >= 0 && pt->leader_epoch - old->leader_epoch >= 2;
}

/* The end or the start of a broker that explains the write, or else `clue`. */
static struct clue find_cause(struct gap_search *gs, const struct topic *tp,
	const struct partition *pt, const struct saved_fact *old, struct clue clue)
{
	struct timeline_row row = clue.row;

	if (was_offline(gs, tp, pt, old)) {
		struct broker_summary *summary = summary_of(gs, pt->leader);

		if (!summary->clue.at.ms)
			summary->clue =
				broker_clue(gs, TIMELINE_BROKER_UP, pt->leader, (wall_ms){ 0 });
		summary->n_offline++;
		clue = summary->clue;
		row.kind = TIMELINE_LEADER_CHANGED;
		row.leader_before = BROKER_NONE;
	}
	for (size_t i = 0; clue.kind == TIMELINE_PARTITION_CHANGED && i < pt->n_replicas; i++) {
		struct broker_summary *summary = summary_of(gs, pt->ids[i]);

		if (summary->clue.kind == TIMELINE_BROKER_DOWN &&
			llabs(summary->clue.at.ms - clue.at.ms) <= CAUSE_FAILOVER_MS) {
			clue = summary->clue;
			if (pt->leader == BROKER_NONE && row.leader_before == LEADER_UNKNOWN)
				row.leader_before = clue.broker;
		} else if (has_restarted(gs, tp, pt, pt->ids[i])) {
			summary->n_under++;
			clue.broker = pt->ids[i];
		}
	}
	clue.row = row;
	return clue;
}

/* As in the model: without a leader the ISR can't grow, and there was only one election. */
static void find_unclean_election(struct gap_search *gs, const struct topic *tp,
	const struct partition *pt, const struct saved_fact *old, const char *isr)
{
	const char *clean = old->value && !*old->value ? old->eligible : old->value;

	if (!clean || old->leader != BROKER_NONE || pt->leader < 0 || old->leader_epoch < 0 ||
		pt->leader_epoch != (int64_t)old->leader_epoch + 1 ||
		subject_ids_have(clean, pt->leader))
		return;
	struct clue clue = clue_of(gs, TIMELINE_DATA_LOST, pt->changed);

	clue.row = (struct timeline_row){ clue.kind, pt->id, BROKER_NONE, pt->leader, clue.at,
		tp->name, old->value, arena_strdup(gs->ar, isr) };
	add(gs, clue);
}

static void compare_partition(struct gap_search *gs, const struct topic *tp,
	const struct partition *pt, const struct saved_fact *old)
{
	struct clue clue = clue_of(gs, TIMELINE_PARTITION_CHANGED, pt->changed);
	char isr[IDS_MAX], replicas[IDS_MAX];

	saved_state_isr(pt, isr);
	subject_ids(replicas, pt->ids, pt->n_replicas);
	bool has_moved = old->value && !str_same(old->replicas, replicas);
	bool differs = has_moved || !str_same(old->value, isr) || old->leader != pt->leader ||
		(old->leader_epoch != pt->leader_epoch && old->leader_epoch >= 0 &&
			pt->leader_epoch >= 0);

	find_unclean_election(gs, tp, pt, old, isr);
	if (!has_changed(gs, old, pt->changed, differs) ||
		own_changes_move(
			gs->runs, tp->name, pt->id, clue.from.ms ? clue.from : clue.at, clue.at))
		return;
	clue.row.topic = tp->name;
	clue.row.partition = pt->id;
	if (has_moved) {
		clue.kind = clue.row.kind =
			pt->flags & PT_MOVING ? TIMELINE_MOVE_STARTED : TIMELINE_MOVE_ENDED;
		clue.row.before = old->replicas;
		clue.row.after = arena_strdup(gs->ar, replicas);
		add(gs, clue);
		return;
	}
	clue.row.leader_before = old->value ? old->leader : LEADER_UNKNOWN;
	clue.row.leader_after = pt->leader;
	clue.row.before = old->value;
	clue.row.after = arena_strdup(gs->ar, isr);
	add(gs, find_cause(gs, tp, pt, old, clue));
}

static void compare_partitions(struct gap_search *gs, const struct topic *tp, bool is_new)
{
	bool was_saved = !is_new && saved(gs, SAVED_TOPIC, tp->name, -1)->n_parts > 0;

	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++) {
		const struct saved_fact *old = saved(gs, SAVED_PARTITION, tp->name, pt->id);
		bool is_first_state = pt->leader_epoch == 0 && !(pt->flags & PT_UNDER) &&
			pt->changed.ms - tp->changed.ms < FIRST_ELECTION_MS;

		if (was_saved && old == &unknown_fact) {
			struct clue clue = clue_of(gs, TIMELINE_PARTITIONS_ADDED, tp->changed);

			clue.row.topic = tp->name;
			clue.row.partition = pt->id;
			add(gs, clue);
		}
		if (is_new && !old->is_explained)
			old = &unknown_fact;
		if (pt->state.know == KNOW_PRESENT && !tp->deleting &&
			(old->value || !is_first_state))
			compare_partition(gs, tp, pt, old);
	}
}

/* ---- topics ---- */

/* With another login, a topic can be missing only because it may not be described. */
static bool sees_as_much(const char *login, const char *other)
{
	return !login || str_same(login, other);
}

static void compare_topic(struct gap_search *gs, const struct topic *tp)
{
	const struct saved_fact *old = saved(gs, SAVED_TOPIC, tp->name, -1);
	const struct deletion_history *deletion =
		tp->deleting ? cluster_history_find(gs->cl, tp->name) : NULL;
	const char *id = tp->identity.topic_id;
	/* With ZooKeeper, the id of a topic can change. */
	bool has_other_id = old->value && *old->value && *id && !str_same(old->value, id) &&
		!(old->stamp.ms && tp->created.ms);
	bool is_new = (gs->gap->before.at.ms && old == &unknown_fact &&
			      sees_as_much(gs->gap->before.login, gs->gap->login)) ||
		has_changed(gs, old, tp->created, has_other_id);
	struct clue clue = clue_of(
		gs, old->value ? TIMELINE_TOPIC_RECREATED : TIMELINE_TOPIC_CREATED, tp->created);

	clue.row.topic = tp->name;
	clue.n_partitions = (uint32_t)tp->n_parts;
	if (is_new) {
		add(gs, clue);
		take_saved(gs, SAVED_CONFIG, tp->name, -1);
	}
	if (deletion && time_of(gs, deletion->marked).ms > gs->gap->from.ms &&
		time_of(gs, deletion->marked).ms < gs->gap->to.ms) {
		clue = clue_of(gs, TIMELINE_DELETION_STARTED, deletion->marked);
		clue.row.topic = tp->name;
		add(gs, clue);
	}
	compare_partitions(gs, tp, is_new);
}

/* The cluster forgets a topic that is deleted, and a broker that is down and has no replicas. */
static void find_missing(struct gap_search *gs, enum saved_subject subject)
{
	const struct map *facts = gs->gap->before.facts[subject];
	void *value;

	for (struct map_iter it = map_iter(facts); facts && map_next(&it, NULL, &value);) {
		const struct saved_fact *old = value;
		struct clue clue = clue_of(gs, TIMELINE_TOPIC_DELETED, (wall_ms){ 0 });

		if (subject == SAVED_BROKER && str_same(old->value, "up") &&
			!cluster_broker_find(gs->cl, old->number))
			add(gs, broker_clue(gs, TIMELINE_BROKER_DOWN, old->number, (wall_ms){ 0 }));
		if (subject == SAVED_BROKER || !old->value || cluster_topic_find(gs->cl, old->name))
			continue;
		clue.name = subject_deletion_doubt(gs->cl);
		clue.row.topic = old->name;
		clue.n_partitions = old->n_parts;
		add(gs, clue);
		take_saved(gs, SAVED_CONFIG, old->name, -1);
	}
}

/* ---- all ---- */

static void add_gap(struct timeline *tl, const struct timeline_gap *gap)
{
	struct timeline_event ev = timeline_event_of(TIMELINE_GAP, gap->to);

	ev.from.ms = gap->from.ms - gap->lost;
	ev.name = gap->why;
	if (ev.from.ms && ev.from.ms < gap->to.ms)
		timeline_put_unknown(tl, ev.from);
	timeline_close(tl, timeline_open(tl, &ev));
}

void reconstruct_gap(struct timeline *tl, const struct world_facts *facts, struct timeline_gap *gap)
{
	const struct cluster *cl = facts->cl;
	struct gap_search gs = { cl, facts->runs, gap, .ar = arena_new(0),
		.brokers = mem_array(cl->n_brokers + 1, sizeof(*gs.brokers)) };

	supersede_all(tl, gap);
	for (size_t i = 0; i < cl->n_topics; i++) {
		collect_writes(&gs, cl->topics[i]);
		find_kept_leads(&gs, cl->topics[i]);
	}
	for (size_t i = 0; cluster_brokers_are_known(cl) && i < cl->n_brokers; i++)
		compare_broker(&gs, cl->brokers[i]);
	if (!cluster_controller_may_be_random(cl))
		compare_controller(&gs);
	for (size_t i = 0; i < cl->n_topics; i++)
		compare_topic(&gs, cl->topics[i]);
	if (cl->topics_fact.know == KNOW_PRESENT && sees_as_much(gap->login, gap->before.login))
		find_missing(&gs, SAVED_TOPIC);
	if (cluster_brokers_are_known(cl))
		find_missing(&gs, SAVED_BROKER);
	compare_configs_and_dirs(&gs);
	for (size_t i = 0; i < cl->n_brokers; i++)
		add_broker(&gs, tl, &gs.brokers[i]);
	bool is_empty = gs.clues.n == 0 && gap->before.at.ms && !gap->why &&
		gap->to.ms - gap->from.ms + gap->lost < SHORTEST_GAP_MS;

	clues_to_events(&gs.clues, tl);
	if (!is_empty)
		add_gap(tl, gap);
	mem_free(&gap->before.parts);
	mem_free(&gs.brokers);
	arena_free(&gs.ar);
}

bool reconstruct_more(
	struct timeline *tl, const struct world_facts *facts, struct timeline_gap *gap, wall_ms now)
{
	struct gap_search gs = { facts->cl, facts->runs, gap, .ar = arena_new(0), .is_late = true };
	struct map *const *left = gap->before.facts;

	gap->to = now;
	compare_configs_and_dirs(&gs);
	clues_to_events(&gs.clues, tl);
	arena_free(&gs.ar);
	return (left[SAVED_CONFIG] && map_count(left[SAVED_CONFIG]) > 0) ||
		(left[SAVED_BROKER_CONFIG] && map_count(left[SAVED_BROKER_CONFIG]) > 0) ||
		(left[SAVED_DIR] && map_count(left[SAVED_DIR]) > 0);
}
