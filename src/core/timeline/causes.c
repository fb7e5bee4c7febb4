/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which event a transition belongs to. */
#include "core/timeline/causes.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/timeline/own_changes.h"
#include "core/timeline/repeats.h"
#include "subjects.h"

enum {
	OPEN_MAX = 256,
	STORM_MS = 1000,  /* between elections that are one event */
	EXACT_MS = 10000, /* a config that was last read longer ago gets a range of times */
};

/*
 * A cause is a role and a broker. The role is the event's kind, except that TIMELINE_ISR_SHRUNK
 * stands for every loss of a broker's replicas: a clean shutdown gives them up before it ends.
 */
struct open_cause {
	enum timeline_kind role;
	struct timeline_entry *en;
	wall_ms last;
	bool is_sealed; /* it takes no more changes, and waits for earlier events to close */
};

struct seen_move {
	wall_ms ended; /* {0}: in progress */
	char origin[IDS_MAX];
	bool had_leader; /* since it began, so an added replica may have records */
};

/* One change of a partition's leader, ISR, or both. */
struct state_change {
	struct timeline_row row;
	int32_t left, joined; /* the ISR; BROKER_NONE: no broker did */
	char before[IDS_MAX], after[IDS_MAX];
};

static struct timeline_row row_of(enum timeline_kind kind, const struct transition *tr)
{
	return (struct timeline_row){ kind, -1, LEADER_UNKNOWN, LEADER_UNKNOWN, tr->at,
		.topic = tr->topic };
}

/* ---- open causes ---- */

static struct open_cause *find(const struct causes *cs, enum timeline_kind role, int32_t broker)
{
	for (size_t i = cs->n; i-- > 0;)
		if (cs->v[i].role == role && cs->v[i].en->ev.broker == broker &&
			!cs->v[i].is_sealed)
			return &cs->v[i];
	return NULL;
}

static void seal(struct open_cause *cause)
{
	if (cause)
		cause->is_sealed = true;
}

/* ZooKeeper lists a new topic before kafops has read its partitions. */
static void count_new_partitions(struct causes *cs, struct timeline_entry *en)
{
	uint32_t n = 0;

	if (en->ev.kind != TIMELINE_TOPIC_CREATED && en->ev.kind != TIMELINE_TOPIC_RECREATED)
		return;
	for (size_t i = 0; i < en->ev.n_rows; i++) {
		const struct topic *tp = cluster_topic_find(cs->facts->cl, en->ev.rows[i].topic);

		n += tp ? (uint32_t)tp->n_parts : 0;
	}
	if (n > en->ev.n_partitions) {
		en->ev.n_partitions = n;
		timeline_touch(cs->tl, en);
	}
}

/* ZooKeeper lists a broker before kafops has read its registration. */
static void name_new_broker(struct causes *cs, struct timeline_entry *en)
{
	const char *host = en->ev.kind == TIMELINE_BROKER_UP && !en->ev.name
		? subject_host(cs->facts->cl, en->ev.broker)
		: NULL;

	if (host) {
		timeline_set_text(&en->ev.name, host);
		timeline_touch(cs->tl, en);
	}
}

static void close_first(struct causes *cs)
{
	struct timeline_entry *en = cs->v[0].en;

	count_new_partitions(cs, en);
	const struct timeline_entry *same = timeline_find_same(cs->tl, &en->ev, 0);

	if (same && same->file)
		timeline_remove(cs->tl, en);
	else
		timeline_close(cs->tl, en);
	array_remove(cs->v, cs->n, 0);
}

static struct open_cause *begin(
	struct causes *cs, enum timeline_kind role, int32_t broker, wall_ms at)
{
	struct timeline_event ev = timeline_event_of(role, at);

	if (cs->n == OPEN_MAX)
		close_first(cs);
	ev.broker = broker;
	*array_push(cs->v, cs->n, cs->cap) =
		(struct open_cause){ role, timeline_open(cs->tl, &ev), .last = at };
	return &cs->v[cs->n - 1];
}

static struct timeline_entry *join(
	struct causes *cs, enum timeline_kind role, int32_t broker, wall_ms at)
{
	struct open_cause *cause = find(cs, role, broker);

	if (!cause)
		cause = begin(cs, role, broker, at);
	cause->last = at;
	return cause->en;
}

/* Otherwise the opposite change, if it happened again, would be listed before this one. */
static void seal_if_has(struct open_cause *cause, const char *topic, int32_t partition)
{
	if (cause && timeline_has_row(cause->en, topic, partition))
		seal(cause);
}

static dur_ms time_left(const struct open_cause *cause, wall_ms now)
{
	const struct timeline_event *ev = &cause->en->ev;
	dur_ms quiet = ev->kind == TIMELINE_BROKER_DOWN ? CAUSE_FAILOVER_MS : CAUSE_QUIET_MS;
	dur_ms left = cause->last.ms + quiet - now.ms, most = ev->at.ms + CAUSE_LONGEST_MS - now.ms;
	bool has_stepped_back = left > 2 * quiet;

	if (cause->is_sealed || has_stepped_back || left < 0 || most < 0)
		return 0;
	return dur_sooner(left, most);
}

static void close_complete(struct causes *cs, wall_ms now)
{
	for (size_t i = 0; i < cs->n; i++)
		cs->v[i].is_sealed = time_left(&cs->v[i], now) == 0;
	while (cs->n > 0 && cs->v[0].is_sealed)
		close_first(cs);
}

/* ---- brokers ---- */

static void take_loss(
	struct causes *cs, enum timeline_kind kind, const char *name, const struct transition *tr)
{
	struct open_cause *cause = find(cs, TIMELINE_ISR_SHRUNK, tr->broker);

	if (cause &&
		(cause->en->ev.kind == TIMELINE_BROKER_DOWN ||
			cause->en->ev.kind == TIMELINE_DIR_OFFLINE))
		seal(cause);
	seal(find(cs, TIMELINE_BROKER_UP, tr->broker));
	seal(find(cs, TIMELINE_ISR_EXPANDED, tr->broker));
	struct timeline_entry *en = join(cs, TIMELINE_ISR_SHRUNK, tr->broker, tr->at);

	en->ev.kind = kind;
	timeline_set_text(&en->ev.name, name);
	timeline_touch(cs->tl, en);
}

static void take_log_dir(struct causes *cs, const struct transition *tr)
{
	if (tr->after.number == 0) {
		struct open_cause *cause = begin(cs, TIMELINE_DIR_ONLINE, tr->broker, tr->at);

		timeline_set_text(&cause->en->ev.name, tr->name);
	} else if (tr->before.number == 0) {
		take_loss(cs, TIMELINE_DIR_OFFLINE, tr->name, tr);
	}
}

static void take_full_dir(struct causes *cs, const struct transition *tr)
{
	struct open_cause *cause = begin(cs, TIMELINE_DIR_FULL, tr->broker, tr->at);

	timeline_set_text(&cause->en->ev.name, tr->name);
	timeline_set_text(&cause->en->ev.after, tr->after.text);
	seal(cause);
}

static void take_group(struct causes *cs, const struct transition *tr)
{
	struct open_cause *cause = begin(cs, TIMELINE_GROUP_STATE, BROKER_NONE, tr->at);

	timeline_set_text(&cause->en->ev.name, tr->name);
	timeline_set_text(&cause->en->ev.before, tr->before.text);
	timeline_set_text(&cause->en->ev.after, tr->after.text);
	cause->en->ev.n_unread = unread_take(&cs->unread, cs->facts->cl, tr);
	seal(cause);
}

static void take_upgrade(struct causes *cs, enum timeline_kind kind, const struct transition *tr)
{
	struct open_cause *cause = begin(cs, kind, tr->broker, tr->at);

	timeline_set_text(&cause->en->ev.name, tr->name);
	timeline_set_text(&cause->en->ev.before, tr->before.text);
	timeline_set_text(&cause->en->ev.after, tr->after.text);
	seal(cause);
}

static void set_broker_text(const char **text, int32_t broker)
{
	char number[IDS_MAX];

	timeline_set_text(text, broker == BROKER_NONE ? NULL : subject_ids(number, &broker, 1));
}

/* An election in ZooKeeper begins with a moment without a controller. */
static void take_controller(struct causes *cs, const struct transition *tr)
{
	struct open_cause *cause = find(cs, TIMELINE_CONTROLLER_CHANGED, tr->before.number);

	if (cause && tr->before.number != BROKER_NONE && tr->at.ms - cause->last.ms >= STORM_MS) {
		seal(cause);
		cause = NULL;
	}
	if (cause) {
		cause->en->ev.n_leaders += tr->before.number != BROKER_NONE;
	} else {
		cause = begin(cs, TIMELINE_CONTROLLER_CHANGED, BROKER_NONE, tr->at);
		set_broker_text(&cause->en->ev.before, tr->before.number);
	}
	cause->last = tr->at;
	cause->en->ev.broker = tr->after.number;
	set_broker_text(&cause->en->ev.after, tr->after.number);
	timeline_touch(cs->tl, cause->en);
}

/* ---- topics ---- */

/* Its partitions and its config change as a part of its deletion. */
static bool is_being_deleted(const struct cluster *cl, const char *topic)
{
	const struct topic *tp = cluster_topic_find(cl, topic);

	return !tp || tp->deleting;
}

static bool is_new_partition(const struct causes *cs, const char *topic, int32_t partition)
{
	for (size_t i = 0; i < cs->n; i++) {
		enum timeline_kind role = cs->v[i].role;

		if (role == TIMELINE_PARTITIONS_ADDED
				? timeline_has_row(cs->v[i].en, topic, partition)
				: (role == TIMELINE_TOPIC_CREATED ||
					  role == TIMELINE_TOPIC_RECREATED) &&
					timeline_has_row(cs->v[i].en, topic, -1))
			return true;
	}
	return false;
}

static void take_topic(struct causes *cs, enum timeline_kind kind, const struct transition *tr)
{
	struct open_cause *own = find(cs, kind, BROKER_NONE);

	/* Else the topic's events would be out of order. */
	for (struct open_cause *later = own; own && later < cs->v + cs->n; later++)
		if (timeline_has_row(later->en, tr->topic, -1))
			seal(own);
	struct timeline_entry *en = join(cs, kind, BROKER_NONE, tr->at);

	timeline_add_row(cs->tl, en, row_of(kind, tr));
	if (kind != TIMELINE_TOPIC_DELETED)
		return;
	en->ev.n_partitions += (uint32_t)tr->n_partitions;
	timeline_set_text(&en->ev.name, subject_deletion_doubt(cs->facts->cl));
}

static void take_deletion(struct causes *cs, const struct transition *tr)
{
	if (tr->after.number)
		take_topic(cs, TIMELINE_DELETION_STARTED, tr);
	else if (cluster_topic_find(cs->facts->cl, tr->topic))
		take_topic(cs, TIMELINE_DELETION_ENDED, tr);
}

/* ---- configs ---- */

/* One command can set the same value on many topics. */
static struct open_cause *find_config(const struct causes *cs, const struct transition *tr)
{
	for (size_t i = cs->n; tr->topic && i-- > 0;) {
		const struct timeline_entry *en = cs->v[i].en;

		if (cs->v[i].role != TIMELINE_CONFIG_CHANGED || !str_same(en->ev.name, tr->name))
			continue;
		if (timeline_has_row(en, tr->topic, -1))
			return NULL;
		if (!cs->v[i].is_sealed && en->ev.n_topics > 0 &&
			(str_same(en->ev.after, tr->after.text) ||
				(subject_is_throttle(tr->name) &&
					!en->ev.after == !tr->after.text)))
			return &cs->v[i];
	}
	return NULL;
}

static void take_config(struct causes *cs, const struct transition *tr)
{
	struct timeline_row row = row_of(TIMELINE_CONFIG_CHANGED, tr);
	struct open_cause *cause = find_config(cs, tr);
	wall_ms from = { tr->at.ms - tr->unseen };

	if ((tr->topic && is_being_deleted(cs->facts->cl, tr->topic)) ||
		(subject_is_throttle(tr->name) &&
			own_changes_throttle(cs->facts->runs, tr->topic, from, tr->at)))
		return;
	if (!cause) {
		cause = begin(cs, TIMELINE_CONFIG_CHANGED, tr->broker, tr->at);
		timeline_set_text(&cause->en->ev.name, tr->name);
		timeline_set_text(&cause->en->ev.before, tr->before.text);
		timeline_set_text(&cause->en->ev.after, tr->after.text);
	}
	struct timeline_event *ev = &cause->en->ev;

	cause->last = tr->at;
	if (tr->unseen > EXACT_MS && (!ev->from.ms || from.ms < ev->from.ms))
		ev->from = from;
	if (!tr->topic)
		return;
	row.before = tr->before.text;
	row.after = tr->after.text;
	timeline_add_row(cs->tl, cause->en, row);
	if (ev->n_topics > 1 && !str_same(ev->before, row.before))
		mem_free(&ev->before);
	if (ev->n_topics > 1 && !str_same(ev->after, row.after))
		timeline_set_text(&ev->after, "several values");
}

/* ---- moves ---- */

static void purge_moves(struct causes *cs, wall_ms now)
{
	struct map_iter it = map_iter(cs->moves);
	const char *key;
	void *value;

	if (llabs(now.ms - cs->next_purge.ms) < CAUSE_LONGEST_MS)
		return;
	cs->next_purge = now;
	while (map_next(&it, &key, &value)) {
		const struct seen_move *move = value;

		if (move->ended.ms ? llabs(now.ms - move->ended.ms) > CAUSE_QUIET_MS
				   : !cluster_topic_find(cs->facts->cl, strchr(key, ' ') + 1))
			map_free_block(map_remove(cs->moves, key));
	}
}

static struct seen_move *move_of(const struct causes *cs, const struct transition *tr)
{
	char key[KEY_MAX];

	return map_find(cs->moves, subject_key(key, tr->topic, tr->partition));
}

static void take_assignment(struct causes *cs, const struct transition *tr)
{
	bool is_end = !tr->after.number;
	struct timeline_row row = row_of(is_end ? TIMELINE_MOVE_ENDED : TIMELINE_MOVE_STARTED, tr);
	const struct partition *pt =
		cluster_partition_find(cs->facts->cl, tr->topic, tr->partition);
	char key[KEY_MAX], after[IDS_MAX];
	int32_t target[REPLICAS_MAX];

	row.partition = tr->partition;
	row.after = !is_end && pt ? subject_ids(after, target, partition_target(pt, target))
				  : subject_ids(after, tr->after.ids, tr->after.n_ids);
	if (tr->before.n_ids == 0) {
		row.kind = TIMELINE_PARTITIONS_ADDED;
		timeline_add_row(cs->tl, join(cs, row.kind, BROKER_NONE, tr->at), row);
		return;
	}
	struct seen_move *move = map_find(cs->moves, subject_key(key, tr->topic, tr->partition));

	if (!move)
		map_set(cs->moves, key, move = mem_zalloc(sizeof(*move)));
	if (!tr->before.number) {
		subject_ids(move->origin, tr->before.ids, tr->before.n_ids);
		move->had_leader = false;
	}
	move->ended = is_end ? tr->at : (wall_ms){ 0 };
	row.before = move->origin[0] ? move->origin : NULL;
	if (own_changes_move(cs->facts->runs, tr->topic, tr->partition, tr->at, tr->at) ||
		own_changes_rescue(cs->tl, &row))
		return;
	seal_if_has(find(cs, is_end ? TIMELINE_MOVE_STARTED : TIMELINE_MOVE_ENDED, BROKER_NONE),
		tr->topic, tr->partition);
	timeline_add_row(cs->tl, join(cs, row.kind, BROKER_NONE, tr->at), row);
}

/* During a move, new replicas join the ISR, and the leader follows. */
static bool is_part_of_move(const struct causes *cs, const struct state_change *ch)
{
	const struct timeline_row *row = &ch->row;
	const struct partition *pt =
		cluster_partition_find(cs->facts->cl, row->topic, row->partition);
	char key[KEY_MAX];
	const struct seen_move *move = map_count(cs->moves) > 0
		? map_find(cs->moves, subject_key(key, row->topic, row->partition))
		: NULL;

	if (!pt || row->leader_before == BROKER_NONE || row->leader_after == BROKER_NONE ||
		ch->left != BROKER_NONE)
		return false;
	if (partition_is_moving(pt))
		return ch->joined == BROKER_NONE ||
			ids_has(partition_adding(pt), pt->n_adding, ch->joined);
	if (move && (!move->ended.ms || row->at.ms - move->ended.ms < CAUSE_QUIET_MS))
		return true;
	return ch->joined == BROKER_NONE &&
		own_changes_move(cs->facts->runs, row->topic, row->partition, row->at, row->at);
}

/* ---- leaders and ISRs ---- */

/* One that is in `a` and not in `b`. `preferred` if it is such a broker. */
static int32_t only_in(
	const struct transition_value *a, const struct transition_value *b, int32_t preferred)
{
	int32_t found = BROKER_NONE;

	for (uint32_t i = 0; i < a->n_ids; i++)
		if (!ids_has(b->ids, b->n_ids, a->ids[i]) &&
			(found == BROKER_NONE || a->ids[i] == preferred))
			found = a->ids[i];
	return found;
}

/* One poll can show a failed replica and one that a move has removed. The failed one counts. */
static int32_t missed_replica(const struct cluster *cl, const struct transition *isr, int32_t left)
{
	const struct partition *pt = cluster_partition_find(cl, isr->topic, isr->partition);

	if (!pt || health_misses(pt, left))
		return left;
	for (uint32_t i = 0; i < isr->before.n_ids; i++) {
		int32_t id = isr->before.ids[i];

		if (!ids_has(isr->after.ids, isr->after.n_ids, id) && health_misses(pt, id))
			return id;
	}
	return left;
}

/* The model appends the ISR right after the leader, if one write changed both. */
static void read_state(struct causes *cs, const struct transition *tr, struct state_change *ch)
{
	const struct transition *isr = tr;
	uint64_t position = cs->position;

	ch->row = row_of(TIMELINE_LEADER_CHANGED, tr);
	ch->row.partition = tr->partition;
	ch->left = ch->joined = BROKER_NONE;
	if (tr->kind == TRANSITION_LEADER) {
		ch->row.leader_before = tr->before.number;
		ch->row.leader_after = tr->after.number;
		isr = transitions_next(&cs->facts->cl->transitions, &position);
	}
	if (!isr || isr->kind != TRANSITION_ISR || isr->partition != tr->partition ||
		isr->at.ms != tr->at.ms || !str_same(isr->topic, tr->topic))
		return;
	cs->position = position;
	ch->row.before = subject_ids(ch->before, isr->before.ids, isr->before.n_ids);
	ch->row.after = subject_ids(ch->after, isr->after.ids, isr->after.n_ids);
	ch->left = only_in(&isr->before, &isr->after, ch->row.leader_before);
	if (ch->left != BROKER_NONE)
		ch->left = missed_replica(cs->facts->cl, isr, ch->left);
	ch->joined = only_in(&isr->after, &isr->before, ch->row.leader_after);
	if (tr->kind == TRANSITION_ISR)
		ch->row.kind =
			ch->left != BROKER_NONE ? TIMELINE_ISR_SHRUNK : TIMELINE_ISR_EXPANDED;
}

static void add_loss(struct causes *cs, int32_t broker, const struct state_change *ch)
{
	seal_if_has(find(cs, TIMELINE_ISR_EXPANDED, broker), ch->row.topic, ch->row.partition);
	struct timeline_entry *en = join(cs, TIMELINE_ISR_SHRUNK, broker, ch->row.at);

	if (en->ev.kind == TIMELINE_ISR_SHRUNK && en->ev.n_topics == 0 && ch->left == BROKER_NONE)
		en->ev.kind = TIMELINE_LEADER_CHANGED;
	else if (en->ev.kind == TIMELINE_LEADER_CHANGED && ch->left != BROKER_NONE)
		en->ev.kind = TIMELINE_ISR_SHRUNK;
	timeline_add_row(cs->tl, en, ch->row);
}

/* Whether the model takes it for a fault that the broker is not in the ISR. */
static enum verdict is_fault(
	const struct cluster *cl, const struct partition *pt, const struct state_change *ch)
{
	if (!pt || is_being_deleted(cl, ch->row.topic) || !health_misses(pt, ch->left))
		return VERDICT_NO;
	return pt->flags & PT_UNDER ? VERDICT_YES : VERDICT_UNDECIDED;
}

static void take_shrink(struct causes *cs, const struct state_change *ch)
{
	const struct cluster *cl = cs->facts->cl;
	const struct partition *pt = cluster_partition_find(cl, ch->row.topic, ch->row.partition);
	bool has_flapped = pt && ids_has(pt->isr, pt->n_isr, ch->left) && !partition_is_moving(pt);
	enum verdict verdict = is_fault(cl, pt, ch);
	bool has_moved_away = pt && pt->n_isr > 0 && !ids_has(pt->ids, pt->n_replicas, ch->left);

	if (has_moved_away && ch->row.leader_after == BROKER_NONE) {
		add_loss(cs, pt->isr[0], ch);
	} else if (verdict == VERDICT_YES || has_flapped || ch->row.leader_after == BROKER_NONE) {
		add_loss(cs, ch->left, ch);
	} else if (verdict == VERDICT_UNDECIDED) {
		struct state_change *copy = mem_dup(ch, sizeof(*ch));

		copy->row.topic = mem_strdup(ch->row.topic);
		copy->row.before = copy->before;
		copy->row.after = copy->after;
		*array_push(cs->undecided, cs->n_undecided, cs->cap_undecided) = copy;
	}
}

static void free_change(struct state_change *ch)
{
	mem_free(&ch->row.topic);
	mem_free(&ch);
}

static void decide_shrinks(struct causes *cs)
{
	const struct cluster *cl = cs->facts->cl;
	size_t n = 0;

	for (size_t i = 0; i < cs->n_undecided; i++) {
		struct state_change *ch = cs->undecided[i];
		enum verdict verdict = is_fault(
			cl, cluster_partition_find(cl, ch->row.topic, ch->row.partition), ch);

		if (verdict == VERDICT_YES)
			add_loss(cs, ch->left, ch);
		if (verdict == VERDICT_UNDECIDED)
			cs->undecided[n++] = ch;
		else
			free_change(ch);
	}
	cs->n_undecided = n;
}

static void add_gain(
	struct causes *cs, enum timeline_kind role, int32_t broker, const struct timeline_row *row)
{
	seal_if_has(find(cs, TIMELINE_ISR_SHRUNK, broker), row->topic, row->partition);
	timeline_add_row(cs->tl, join(cs, role, broker, row->at), *row);
}

/* A new controller removes a dead leader, and elects another one in a second write. */
static bool complete_failover(struct causes *cs, const struct timeline_row *row)
{
	for (size_t i = cs->n; !row->after && i-- > 0;) {
		struct timeline_entry *en = cs->v[i].en;

		if (!cs->v[i].is_sealed && en->ev.kind == TIMELINE_BROKER_DOWN &&
			row->at.ms - en->ev.at.ms < CAUSE_QUIET_MS &&
			timeline_amend_leader(cs->tl, en, row))
			return true;
	}
	return false;
}

static void take_state(struct causes *cs, const struct transition *tr)
{
	struct state_change ch;

	read_state(cs, tr, &ch);
	const struct timeline_row *row = &ch.row;
	bool was_offline = row->leader_before == BROKER_NONE;
	struct seen_move *move = move_of(cs, tr);

	if (move && !was_offline)
		move->had_leader = true;
	if (is_being_deleted(cs->facts->cl, row->topic) || is_part_of_move(cs, &ch) ||
		(was_offline && is_new_partition(cs, row->topic, row->partition)) ||
		(was_offline && complete_failover(cs, row)))
		return;
	if (was_offline && find(cs, TIMELINE_BROKER_UP, row->leader_after))
		add_gain(cs, TIMELINE_BROKER_UP, row->leader_after, row);
	else if (!was_offline && ch.left != BROKER_NONE)
		take_shrink(cs, &ch);
	else if (row->leader_after == BROKER_NONE)
		add_loss(cs, row->leader_before, &ch);
	else if (!was_offline && ch.joined != BROKER_NONE)
		add_gain(cs, TIMELINE_ISR_EXPANDED, ch.joined, row);
	else
		add_gain(cs, TIMELINE_LEADER_CHANGED, BROKER_NONE, row);
}

/* ---- lost data ---- */

/* The new leader was added while the partition was offline, so it has copied nothing. */
static bool elects_empty_replica(const struct causes *cs, const struct transition *tr)
{
	const struct seen_move *move = move_of(cs, tr);
	const struct partition *pt =
		cluster_partition_find(cs->facts->cl, tr->topic, tr->partition);

	if (tr->before.number != BROKER_NONE)
		return false;
	/* The model holds a longer list of replicas back until the move is listed. */
	if (pt && !ids_has(pt->ids, pt->n_replicas, (int32_t)tr->after.number))
		return true;
	return move && move->origin[0] && !move->had_leader &&
		!subject_ids_have(move->origin, tr->after.number);
}

static void take_unclean_election(struct causes *cs, const struct transition *tr)
{
	char before[IDS_MAX], after[IDS_MAX];
	const char *name = elects_empty_replica(cs, tr) ? "emptied" : NULL;
	struct open_cause *other = find(cs, TIMELINE_DATA_LOST, BROKER_NONE);

	if (other && (other->en->ev.name != NULL) != (name != NULL))
		seal(other);
	struct timeline_entry *en = join(cs, TIMELINE_DATA_LOST, BROKER_NONE, tr->at);

	timeline_set_text(&en->ev.name, name);
	timeline_add_row(cs->tl, en,
		(struct timeline_row){ TIMELINE_DATA_LOST, tr->partition, tr->before.number,
			tr->after.number, tr->at, tr->topic,
			subject_ids(before, tr->before.ids, tr->before.n_ids),
			subject_ids(after, tr->after.ids, tr->after.n_ids) });
}

/* Adds to the event's sum, and returns the text for the row. */
static const char *add_bytes(const char **sum, int64_t bytes, char out[UNITS_TEXT_MAX])
{
	str_printf(out, UNITS_TEXT_MAX, "%lld",
		(long long)disk_bytes_plus(*sum ? strtoll(*sum, NULL, 10) : 0, bytes));
	timeline_set_text(sum, out);
	str_printf(out, UNITS_TEXT_MAX, "%lld", (long long)bytes);
	return out;
}

static void take_shorter_copy(struct causes *cs, const struct transition *tr)
{
	struct timeline_entry *en = join(cs, TIMELINE_DATA_LOST, tr->broker, tr->at);
	struct timeline_row row = row_of(TIMELINE_DATA_LOST, tr);
	char before[UNITS_TEXT_MAX], after[UNITS_TEXT_MAX];

	row.partition = tr->partition;
	row.before = add_bytes(&en->ev.before, tr->before.bytes, before);
	row.after = add_bytes(&en->ev.after, tr->after.bytes, after);
	timeline_add_row(cs->tl, en, row);
}

/* ---- all ---- */

static void take_overflow(struct causes *cs, wall_ms now)
{
	struct timeline_event *ev = &begin(cs, TIMELINE_GAP, BROKER_NONE, now)->en->ev;

	ev->from = cs->last.ms ? cs->last : now;
	timeline_set_text(&ev->name, "too many changes at once");
}

static void take(struct causes *cs, const struct transition *tr, wall_ms now)
{
	if (repeats_adopted_change(cs->tl, tr, cs->skipped_from, cs->skipped_to))
		return;
	switch (tr->kind) {
	case TRANSITION_GAP:
		take_overflow(cs, now);
		break;
	case TRANSITION_LEADER:
	case TRANSITION_ISR:
		take_state(cs, tr);
		break;
	case TRANSITION_ASSIGNMENT:
		take_assignment(cs, tr);
		break;
	case TRANSITION_BROKER_UP:
		seal(find(cs, TIMELINE_ISR_SHRUNK, tr->broker));
		begin(cs, TIMELINE_BROKER_UP, tr->broker, tr->at);
		break;
	case TRANSITION_BROKER_DOWN:
		take_loss(cs, TIMELINE_BROKER_DOWN, subject_host(cs->facts->cl, tr->broker), tr);
		break;
	case TRANSITION_CONTROLLER:
		take_controller(cs, tr);
		break;
	case TRANSITION_CONTROLLER_EPOCH:
		break;
	case TRANSITION_TOPIC_CREATED:
		take_topic(cs, TIMELINE_TOPIC_CREATED, tr);
		break;
	case TRANSITION_TOPIC_DELETED:
		take_topic(cs, TIMELINE_TOPIC_DELETED, tr);
		break;
	case TRANSITION_TOPIC_RECREATED:
		take_topic(cs, TIMELINE_TOPIC_RECREATED, tr);
		break;
	case TRANSITION_CONFIG:
		take_config(cs, tr);
		break;
	case TRANSITION_LOG_DIR:
		take_log_dir(cs, tr);
		break;
	case TRANSITION_LOG_DIR_FULL:
		take_full_dir(cs, tr);
		break;
	case TRANSITION_DELETION:
		take_deletion(cs, tr);
		break;
	case TRANSITION_UNCLEAN_ELECTION:
		take_unclean_election(cs, tr);
		break;
	case TRANSITION_SHORTER_COPY:
		take_shorter_copy(cs, tr);
		break;
	case TRANSITION_GROUP:
		take_group(cs, tr);
		break;
	case TRANSITION_RELEASE:
		take_upgrade(cs, TIMELINE_VERSION_CHANGED, tr);
		break;
	case TRANSITION_FEATURE:
		take_upgrade(cs, TIMELINE_FEATURE_CHANGED, tr);
		break;
	}
}

static void complete_open(struct causes *cs)
{
	for (size_t i = 0; i < cs->n; i++) {
		count_new_partitions(cs, cs->v[i].en);
		name_new_broker(cs, cs->v[i].en);
	}
}

void causes_read(struct causes *cs, wall_ms now)
{
	const struct transition *tr;

	if (!cs->moves)
		cs->moves = map_new();
	while ((tr = transitions_next(&cs->facts->cl->transitions, &cs->position))) {
		if (tr->at.ms && tr->at.ms != cs->last.ms)
			close_complete(cs, cs->last = tr->at);
		take(cs, tr, now);
	}
	decide_shrinks(cs);
	silences_update(&cs->silences, cs->tl, cs->facts->cl, now);
	unread_update(&cs->unread, cs->facts->cl);
	complete_open(cs);
	close_complete(cs, now);
	purge_moves(cs, now);
	cs->last = now;
}

void causes_skip(struct causes *cs, wall_ms from, wall_ms to)
{
	const struct transition *tr;

	cs->skipped_from = from;
	cs->skipped_to = to;
	while ((tr = transitions_next(&cs->facts->cl->transitions, &cs->position)))
		if (tr->kind == TRANSITION_SHORTER_COPY || tr->kind == TRANSITION_LOG_DIR_FULL)
			take(cs, tr, to);
}

wall_ms causes_open_since(const struct causes *cs, wall_ms now)
{
	return cs->n > 0 ? cs->v[0].en->ev.at : now;
}

dur_ms causes_wait(const struct causes *cs, wall_ms now)
{
	return cs->n > 0 ? time_left(&cs->v[0], now) : -1;
}

void causes_end(struct causes *cs)
{
	while (cs->n > 0)
		close_first(cs);
	mem_free(&cs->v);
	while (cs->n_undecided > 0)
		free_change(cs->undecided[--cs->n_undecided]);
	mem_free(&cs->undecided);
	cs->cap = cs->cap_undecided = 0;
	silences_fini(&cs->silences);
	unread_fini(&cs->unread);
	map_free(&cs->moves, map_free_block);
}
