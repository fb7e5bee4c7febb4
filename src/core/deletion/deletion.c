/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the deletions, analyses those whose facts changed, and reports whether a result differs.
 * From what: deletion_snapshot.c. How it is inferred: deletion_replica.c, deletion_topic.c, deletion_end.c; in which words: deletion_words.c, deletion_advice.c.
 */
#include "core/deletion/deletion.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "deletion_parts.h"

/* A history and the deletion inferred from it. */
struct deletion_entry {
	struct deletion de;     /* first: what is handed out; all it points to lies in `ar` */
	struct arena *ar;
	const struct deletion_history *hist; /* of this update */
	int64_t key;            /* history_key */
	uint32_t revision;      /* of the history at the last analysis */
	wall_ms moved;          /* the last change, by the times of nodes and answers */
	mono_ms moved_at;       /* when that was, by the monotonic clock */
	mono_ms due;            /* time alone may change it then; {0} never */
	bool is_new, is_stale;  /* needs an analysis */
};

struct deletions {
	struct deletion_entry **v;       /* as cl->histories */
	size_t n;
	struct clock_memo memos[CLOCK_MEMOS];
	struct snapshot was;       /* what hung over all of them at the last update; its pointers into the cluster are not to be followed */
	bool is_begun;
};

struct deletions *deletions_new(void)
{
	return mem_zalloc(sizeof(struct deletions));
}

static void entry_free(struct deletion_entry **pp)
{
	arena_free(&(*pp)->ar);
	mem_free(pp);
}

void deletions_free(struct deletions **pp)
{
	struct deletions *ds = *pp;

	if (ds == NULL)
		return;
	for (size_t i = 0; i < ds->n; i++)
		entry_free(&ds->v[i]);
	mem_free(&ds->v);
	snapshot_fini(&ds->was);
	mem_free(pp);
}

/* ---- what changed ----------------------------------------------------------------------------------------- */

static bool is_changed(const struct deletions *ds, const struct snapshot *snap, int32_t broker)
{
	const struct broker_status *was = snapshot_broker(&ds->was, broker), *is = snapshot_broker(snap, broker);

	return was != NULL && is != NULL ? was->stamp != is->stamp : was != is;
}

static bool is_any_changed(const struct deletions *ds, const struct snapshot *snap)
{
	for (size_t i = 0; i < snap->n_brokers; i++)
		if (is_changed(ds, snap, snap->brokers[i].id))
			return true;
	return snap->n_brokers != ds->was.n_brokers;
}

static bool has_changed_broker(const struct deletions *ds, const struct snapshot *snap, const struct deletion_history *hist)
{
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (is_changed(ds, snap, hist->replicas[i].broker))
			return true;
	return false;
}

static bool snapshot_differs(const struct deletions *ds, const struct snapshot *snap)
{
	const struct snapshot *was = &ds->was;

	return !ds->is_begun || was->is_fresh != snap->is_fresh || was->in_migration != snap->in_migration || was->is_alone != snap->is_alone || was->has_offline != snap->has_offline ||
		was->has_none_up != snap->has_none_up || was->keeper != snap->keeper || was->kept_czxid != snap->kept_czxid || was->disabled_id != snap->disabled_id ||
		was->enabled != snap->enabled || was->controller != snap->controller || was->is_denied != snap->is_denied ||
		was->controller_lasts != snap->controller_lasts || was->controller_settled != snap->controller_settled || was->controller_id != snap->controller_id || was->epoch != snap->epoch ||
		was->elected.ms != snap->elected.ms || was->processed.ms != snap->processed.ms || was->brokers_zxid != snap->brokers_zxid;
}

static size_t first_entry(const struct deletions *ds, const char *topic)
{
	return lower_bound(i, ds->n, topic_name_cmp(ds->v[i]->de.topic, topic) < 0);
}

static bool is_of(const struct deletions *ds, size_t at, const char *topic)
{
	return at < ds->n && strcmp(ds->v[at]->de.topic, topic) == 0;
}

/* Those that are named: a broker that dies changes tens of thousands of topics in one turn. */
static void mark_named(struct deletions *ds, const struct changes *ch)
{
	for (size_t i = 0; i < ch->n_topics; i++)
		for (size_t at = first_entry(ds, ch->topics[i]->name); is_of(ds, at, ch->topics[i]->name); at++)
			ds->v[at]->is_stale = true;
}

static void mark_stale(struct deletions *ds, const struct snapshot *snap, const struct changes *ch)
{
	/* A topic that went is named no more. */
	const uint32_t of_all = CHG_TOPICS | CHG_REASSIGN | CHG_CONN;
	/* Replicas in log dirs become orphans, or are none any more, with these. */
	bool is_ended = ch != NULL && (ch->bits & CHG_DISKS) != 0 && (ch->bits & (CHG_DELETIONS | CHG_TOPIC | CHG_TOPICS)) != 0;
	bool is_all = ch == NULL || snapshot_differs(ds, snap) || (ch->bits & of_all) != 0;
	bool is_any_broker = is_any_changed(ds, snap);

	for (size_t i = 0; i < ds->n; i++) {
		struct deletion_entry *en = ds->v[i];

		en->is_stale |= en->is_new || is_all || (en->due.ms != 0 && en->due.ms <= snap->mono.ms) || en->revision != en->hist->revision ||
			(is_any_broker && has_changed_broker(ds, snap, en->hist)) || (is_ended && deletion_state_is_end(en->de.state));
	}
	if (!is_all)
		mark_named(ds, ch);
}

/* ---- the list ---------------------------------------------------------------------------------------------- */

static int entry_cmp(const struct deletion_entry *en, const struct deletion_history *hist)
{
	int by = topic_name_cmp(en->de.topic, hist->topic);

	return by != 0 ? by : (en->key > history_key(hist)) - (en->key < history_key(hist));
}

static struct deletion_entry *entry_new(const struct deletion_history *hist)
{
	struct deletion_entry *en = mem_zalloc(sizeof(*en));

	en->ar = arena_new(1); /* the least */
	en->de.topic = arena_strdup(en->ar, hist->topic);
	en->key = history_key(hist);
	en->is_new = true;
	return en;
}

/* Both lists are sorted. True when one came or went. */
static bool follow_histories(struct deletions *ds, const struct cluster *cl)
{
	struct deletion_entry **v = mem_array(cl->n_histories + 1, sizeof(*v));
	bool differs = false;
	size_t old = 0;

	for (size_t i = 0; i < cl->n_histories; i++) {
		const struct deletion_history *hist = cl->histories[i];

		for (; old < ds->n && entry_cmp(ds->v[old], hist) < 0; old++) {
			entry_free(&ds->v[old]);
			differs = true;
		}
		if (old < ds->n && entry_cmp(ds->v[old], hist) == 0) {
			v[i] = ds->v[old++];
		} else {
			v[i] = entry_new(hist);
			differs = true;
		}
		v[i]->hist = hist;
	}
	for (; old < ds->n; old++) {
		entry_free(&ds->v[old]);
		differs = true;
	}
	mem_free(&ds->v);
	ds->v = v;
	ds->n = cl->n_histories;
	return differs;
}

/* ---- analysis ----------------------------------------------------------------------------------------------- */

/* When something last happened that a deletion can hang on; and when the last pass that is known of may have begun: the marker, an
 * attempt, an election, a broker's start. */
static wall_ms last_move(struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;
	wall_ms at = hist->marked.ms != 0 ? hist->marked : hist->first_seen;

	at = wall_latest(at, an->snap->elected);
	if (hist->n_attempts > 0)
		at = wall_latest(at, hist->attempts[hist->n_attempts - 1].at);
	an->begun = at;
	if (an->tp != NULL)
		at = wall_latest(at, an->tp->last_change);
	at = wall_latest(at, hist->ended);
	for (size_t i = 0; i < hist->n_replicas; i++) {
		const struct broker_status *bs = an->brokers[i];

		at = wall_latest(at, hist->replicas[i].dir_failed);
		if (bs == NULL || bs->reach == BROKER_STATUS_UNKNOWN)
			continue;
		at = wall_latest(at, bs->br->since);
		if (bs->reach == BROKER_IS_DOWN) {
			an->was_down_at_election |= bs->br->since.ms != 0 && bs->br->since.ms <= an->snap->elected.ms;
			continue;
		}
		if (bs->br->reg.know == KNOW_UNKNOWN && bs->br->since.ms == 0)
			at = wall_latest(at, an->snap->now); /* it came back into the list, and since when is being read */
		an->begun = wall_latest(an->begun, bs->br->since);
		an->has_broker_started |= bs->br->since.ms > an->snap->elected.ms;
	}
	return at;
}

/* At the first analysis by the nodes' times; what is seen to change later counts from then. */
static void time_rest(struct deletion_entry *en, struct deletion_analysis *an)
{
	wall_ms moved = last_move(an);
	mono_ms mono = an->snap->mono;
	dur_ms age = cluster_age(an->snap->cl, moved, an->snap->now), ago = age > 0 && moved.ms != 0 ? age : 0;

	if (en->is_new)
		en->moved_at = (mono_ms){ mono.ms - ago };
	else if (moved.ms != en->moved.ms)
		en->moved_at = mono;
	en->moved = moved;
	an->rest = mono_since(mono, en->moved_at);
	an->quiet = (wall_ms){ an->snap->now.ms - an->rest };
}

static enum know was_failed_over(const struct snapshot *snap, const struct deletion_history *hist)
{
	if (hist->epoch_first >= 0 && snap->epoch >= 0 && (hist->came || snap->epoch > hist->epoch_first))
		return snap->epoch > hist->epoch_first ? KNOW_PRESENT : KNOW_ABSENT;
	if (snap->elected.ms == 0 || hist->marked.ms == 0)
		return KNOW_UNKNOWN;
	return snap->elected.ms > hist->marked.ms ? KNOW_PRESENT : KNOW_ABSENT;
}

static enum know topic_node_state(const struct cluster *cl, const struct deletion_history *hist, const struct topic *tp)
{
	if (tp != NULL && tp->identity.czxid != 0 && hist->czxid != 0 && tp->identity.czxid != hist->czxid)
		return KNOW_ABSENT;
	if (tp == NULL || tp->node.know == KNOW_ABSENT) {
		bool is_read = cl->topics_fact.source == SOURCE_ZOOKEEPER && fact_is_known(&cl->topics_fact);

		return is_read && !fact_is_old(cl, &cl->topics_fact) ? KNOW_ABSENT : KNOW_UNKNOWN;
	}
	return tp->node.know == KNOW_PRESENT && tp->node.source == SOURCE_ZOOKEEPER ? KNOW_PRESENT : KNOW_UNKNOWN;
}

static void begin_analysis(struct deletion_analysis *an, const struct snapshot *snap, struct deletion_entry *en)
{
	const struct deletion_history *hist = en->hist;
	const struct topic *tp = cluster_topic_find(snap->cl, hist->topic);

	an->snap = snap;
	an->hist = hist;
	an->has_marker = hist->end == HISTORY_OPEN;
	an->node = topic_node_state(snap->cl, hist, tp);
	an->tp = an->node == KNOW_ABSENT ? NULL : tp;
	an->failed_over = was_failed_over(snap, hist);
	an->brokers = snap->of;
	for (size_t i = 0; i < hist->n_replicas; i++)
		an->brokers[i] = snapshot_broker(snap, hist->replicas[i].broker);
	time_rest(en, an);
}

/* When time alone may change what is told: the controller has heard, things come to rest, or are stuck. */
static mono_ms due(const struct deletion_entry *en, const struct deletion_analysis *an)
{
	static const dur_ms steps[] = { DELETION_ANSWER_MS, DELETION_SETTLE_MS, DELETION_STUCK_MS };
	mono_ms heard = deletion_comes_at(an);

	/* Of what may have been forgotten replicas are told as of one that goes on. */
	if (deletion_state_is_end(an->de->state) && an->de->state != DELETION_MARKER_REMOVED && an->de->state != DELETION_REFUSED)
		return (mono_ms){ 0 };
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
		if (an->rest < steps[i])
			return mono_earliest(heard, (mono_ms){ en->moved_at.ms + steps[i] });
	return heard;
}

static void fill_head(struct deletion *de, const struct deletion_history *hist)
{
	de->marked_at = hist->marked;
	de->is_unmarked = hist->is_unmarked;
	de->is_followed = hist->came && !hist->is_remembered && hist->n_dropped == 0;
	de->orphans = -1;
	de->restart = BROKER_NONE;
	de->why = de->next = de->act = "";
}

/* An uncertain phase makes the state uncertain. The exception is "done", which also claims that the files are deleted. */
static void cap_states(struct deletion *de)
{
	for (struct deletion_replica *dr = de->replicas; dr < de->replicas + de->n_replicas; dr++)
		if (dr->certainty == CERTAINTY_CERTAIN && dr->phase != PHASE_DONE && dr->phase_certainty != CERTAINTY_CERTAIN)
			dr->certainty = CERTAINTY_LIKELY;
}

/* ---- comparing ------------------------------------------------------------------------------------------------ */

static bool same_replica(const struct deletion_replica *a, const struct deletion_replica *b)
{
	return a->partition == b->partition && a->broker == b->broker && a->phase == b->phase && a->phase_certainty == b->phase_certainty &&
		a->state == b->state && a->certainty == b->certainty && a->is_adding == b->is_adding && a->is_removing == b->is_removing &&
		a->size_bytes == b->size_bytes && a->size_seen.ms == b->size_seen.ms && str_same(a->rule, b->rule) && str_same(a->dir, b->dir) &&
		str_same(a->evidence, b->evidence);
}

static bool same_blocker(const struct deletion_blocker *a, const struct deletion_blocker *b)
{
	return a->kind == b->kind && a->certainty == b->certainty && a->broker == b->broker && a->partition == b->partition &&
		a->n_replicas == b->n_replicas && a->since.ms == b->since.ms && a->since_exact == b->since_exact && str_same(a->log_dir, b->log_dir) &&
		str_same(a->text, b->text);
}

static bool same_attempt(const struct deletion_attempt *a, const struct deletion_attempt *b)
{
	return a->began.ms == b->began.ms && a->is_seen == b->is_seen && str_same(a->trigger, b->trigger) && str_same(a->outcome, b->outcome);
}

static bool same_lists(const struct deletion *a, const struct deletion *b)
{
	if (a->n_replicas != b->n_replicas || a->n_blockers != b->n_blockers || a->n_attempts != b->n_attempts)
		return false;
	for (size_t i = 0; i < a->n_replicas; i++)
		if (!same_replica(&a->replicas[i], &b->replicas[i]))
			return false;
	for (size_t i = 0; i < a->n_blockers; i++)
		if (!same_blocker(&a->blockers[i], &b->blockers[i]))
			return false;
	for (size_t i = 0; i < a->n_attempts; i++)
		if (!same_attempt(&a->attempts[i], &b->attempts[i]))
			return false;
	return true;
}

static bool same_deletion(const struct deletion *a, const struct deletion *b)
{
	return a->state == b->state && a->certainty == b->certainty && a->marked_at.ms == b->marked_at.ms && a->ended_at.ms == b->ended_at.ms &&
		a->is_ineligible == b->is_ineligible && a->ineligible_certainty == b->ineligible_certainty &&
		a->is_accepted == b->is_accepted && a->is_untraceable == b->is_untraceable && a->is_followed == b->is_followed && a->tries == b->tries && a->is_unmarked == b->is_unmarked && a->bytes_left == b->bytes_left && a->bytes_as_of.ms == b->bytes_as_of.ms && a->acts == b->acts &&
		a->space_free_at.ms == b->space_free_at.ms && a->orphans == b->orphans && a->new_czxid == b->new_czxid && str_same(a->rule, b->rule) &&
		str_same(a->why, b->why) && str_same(a->next, b->next) && str_same(a->act, b->act) &&
		str_same(a->meantime, b->meantime) && str_same(a->end_reason, b->end_reason) && strays_same(&a->strays, &b->strays) && same_lists(a, b);
}

/* ---- the update ------------------------------------------------------------------------------------------------- */

/* Of thousands that are over each has room of its own: no more than it needs. */
static size_t text_bytes(const struct deletion_history *hist)
{
	size_t bytes = 2048 + 640 * hist->n_replicas; /* as measured: evidence with a blocker, an attempt or two */

	return bytes < 65536 ? bytes : 65536;
}

/* True when what is told differs from before. */
static bool analyse_again(struct deletion_entry *en, const struct snapshot *snap)
{
	struct deletion de = { 0 };
	struct deletion_analysis an = { .ar = arena_new(text_bytes(en->hist)), .de = &de };
	bool differs;

	de.topic = arena_strdup(an.ar, en->hist->topic);
	de.identity.czxid = en->hist->czxid;
	begin_analysis(&an, snap, en);
	fill_head(&de, en->hist);
	if (en->hist->request.id != 0) {
		deletion_of_request(&an);
	} else {
		deletion_analyse(&an);
		deletion_ineligible(&an);
		cap_states(&de);
		deletion_advise(&an);
	}
	if (deletion_state_is_end(de.state))
		de.ended_at = en->hist->ended;
	deletion_meantime(&an);
	deletion_attempts(&an);
	en->due = due(en, &an);
	differs = en->is_new || !same_deletion(&en->de, &de);
	arena_free(&en->ar);
	en->ar = an.ar;
	en->de = de;
	en->revision = en->hist->revision;
	en->is_new = en->is_stale = false;
	return differs;
}

bool deletions_update(struct deletions *ds, const struct cluster *cl, const struct changes *ch, mono_ms mono, wall_ms now)
{
	struct snapshot snap = { .cl = cl, .mono = mono, .now = now };
	bool differs = follow_histories(ds, cl);

	/* Without a deletion it is only watched who falls silent. */
	if (ds->is_begun && !differs && ch != NULL && deletions_wait(ds, mono) != 0 &&
	    (ch->bits == 0 || (ds->n == 0 && (ch->bits & (CHG_LINKS | CHG_BROKERS | CHG_CLUSTER | CHG_CONN)) == 0)))
		return false;
	snap.memos = ds->memos;
	snapshot_fill(&snap, ds->is_begun ? &ds->was : NULL);
	mark_stale(ds, &snap, ch);
	for (size_t i = 0; i < ds->n; i++)
		if (ds->v[i]->is_stale)
			differs |= analyse_again(ds->v[i], &snap);
	snapshot_fini(&ds->was);
	ds->was = snap;
	ds->is_begun = true;
	return differs;
}

dur_ms deletions_wait(const struct deletions *ds, mono_ms mono)
{
	mono_ms at = { 0 };

	for (size_t i = 0; i < ds->n; i++)
		at = mono_earliest(at, ds->v[i]->due);
	if (ds->n > 0 && !ds->was.controller_settled && (ds->was.controller == CONTROLLER_ABSENT || ds->was.controller == CONTROLLER_SILENT))
		at = mono_earliest(at, (mono_ms){ ds->was.controller_at.ms + DELETION_SETTLE_MS });
	if (at.ms == 0)
		return -1;
	return at.ms > mono.ms ? at.ms - mono.ms : 0;
}

size_t deletions_count(const struct deletions *ds)
{
	return ds->n;
}

const struct deletion *deletions_at(const struct deletions *ds, size_t i)
{
	return &ds->v[i]->de;
}

const struct deletion *deletions_find(const struct deletions *ds, const char *topic)
{
	const struct deletion *found = NULL;

	for (size_t i = first_entry(ds, topic); is_of(ds, i, topic); i++) {
		const struct deletion *de = &ds->v[i]->de;

		if (de->state == DELETION_REASSIGNED)
			continue;
		if (!deletion_state_is_end(de->state))
			return de;
		if (found == NULL || de->ended_at.ms >= found->ended_at.ms)
			found = de;
	}
	return found;
}
