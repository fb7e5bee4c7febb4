/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Infers the state and the blockers of a deletion (rules.md#with-a-marker).
 * deletion_end.c handles topics without a marker, and deletion_advice.c writes the sentences.
 */
#include <string.h>

#include "base/str.h"
#include "core/cluster/assignment.h"
#include "deletion_parts.h"

/* ---- what its nodes show --------------------------------------------------------------------------- */

enum sign deletion_sign(const struct snapshot *snap, const struct partition *pt)
{
	if (pt == NULL || pt->state.source == SOURCE_BROKERS || fact_is_old(snap->cl, &pt->state))
		return SIGN_UNKNOWN;
	if (pt->state.know == KNOW_ABSENT)
		return SIGN_NO_STATE;
	if (pt->state.know != KNOW_PRESENT)
		return SIGN_UNKNOWN;
	if (pt->leader >= 0)
		return SIGN_ALIVE;
	return pt->n_isr == 1 ? SIGN_PASSED : SIGN_LEADERLESS;
}

/* The last member of the ISR is up with all its log dirs, or was after the signature was first seen: the controller would have let it lead. */
static bool could_lead(const struct deletion_analysis *an, const struct partition *pt)
{
	const struct broker_status *bs = snapshot_broker(an->snap, pt->isr[0]);

	if (bs == NULL || bs->told.ms == 0 || bs->n_unread > 0)
		return false;
	return bs->reach == BROKER_REPORTS || (bs->reach == BROKER_IS_DOWN && an->hist->pass_seen.ms != 0 && bs->told.ms > an->hist->pass_seen.ms);
}

/* Without a leader though somebody could lead: a pass took it away, if the controller works and has had the time, or leaders were seen while
 * the marker was there. Where others still have theirs, only if the broker told its log dirs after this one went. */
static bool is_pass_for_sure(const struct deletion_analysis *an, const struct partition *pt)
{
	if (!could_lead(an, pt))
		return false;
	if (an->n_alive > 0 && snapshot_broker(an->snap, pt->isr[0])->told.ms <= pt->changed.ms)
		return false;
	return (an->hist->pass_seen.ms != 0 && an->hist->was_alive) || (an->snap->controller == CONTROLLER_THERE && deletion_is_settled(an));
}

static void count_signs(struct deletion_analysis *an)
{
	for (size_t i = 0; an->tp != NULL && i < an->tp->n_parts; i++) {
		const struct partition *pt = &an->tp->parts[i];
		enum sign sign = deletion_sign(an->snap, pt);

		an->n_alive += sign == SIGN_ALIVE;
		an->n_passed += sign == SIGN_PASSED;
		an->n_leaderless += sign == SIGN_LEADERLESS;
		an->n_no_state += sign == SIGN_NO_STATE;
		an->n_unread += sign == SIGN_UNKNOWN;
		an->is_moving |= partition_is_moving(pt);
	}
	for (size_t i = 0; an->n_passed > 0 && i < an->tp->n_parts && !an->is_passed; i++)
		an->is_passed = deletion_sign(an->snap, &an->tp->parts[i]) == SIGN_PASSED && is_pass_for_sure(an, &an->tp->parts[i]);
}

/* An answer of the controller before this one says nothing of this one's queue. */
static enum know listed_by_controller(const struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;

	if (hist->ctrl_polls == 0 || an->snap->controller != CONTROLLER_THERE || hist->ctrl_epoch < 0 || hist->ctrl_epoch != an->snap->epoch)
		return KNOW_UNKNOWN;
	return hist->ctrl_lists == KNOW_PRESENT || hist->ctrl_lists == KNOW_ABSENT ? (enum know)hist->ctrl_lists : KNOW_UNKNOWN;
}

static bool is_obstacle(const struct broker_status *bs)
{
	return bs != NULL && (bs->reach == BROKER_IS_DOWN || (bs->reach == BROKER_REPORTS && bs->n_unread > 0));
}

/* What would hold it up whatever became of a replica elsewhere. */
static bool has_obstacle(const struct deletion_analysis *an)
{
	if (an->is_moving && an->failed_over != KNOW_ABSENT)
		return true;
	for (size_t i = 0; i < an->hist->n_replicas; i++)
		if (is_obstacle(an->brokers[i]))
			return true;
	return false;
}

static void read_facts(struct deletion_analysis *an)
{
	const struct deletion_history *hist = an->hist;

	an->listed = (uint8_t)listed_by_controller(an);
	count_signs(an);
	/* State nodes that were there without a leader, and are gone, all of them: nobody else takes them away. */
	an->is_sure = an->is_passed || an->listed == KNOW_ABSENT ||
		(hist->pass_seen.ms != 0 && an->tp != NULL && an->n_no_state > 0 && an->n_no_state == an->tp->n_parts);
	an->is_untouched = (an->n_alive > 0 && !an->is_passed && (an->n_passed == 0 || deletion_is_settled(an))) ||
		(an->listed == KNOW_PRESENT && (deletion_is_settled(an) || hist->pass_seen.ms == 0));
	an->is_halted_else = has_obstacle(an);
	an->cap = CERTAINTY_CERTAIN;
	if (an->snap->in_migration) {
		an->cap = CERTAINTY_LIKELY;
		an->cap_why = "The cluster is migrating to KRaft, and ZooKeeper doesn't show what its controller does.";
	} else if (!an->snap->is_fresh) {
		an->cap = CERTAINTY_LIKELY;
		an->cap_why = "kafops has lost its ZooKeeper session, so this may be old.";
	}
}

/* ---- blockers ----------------------------------------------------------------------------------------- */

struct deletion_blocker *deletion_block(struct deletion_analysis *an, enum blocker_kind k, enum certainty c, int32_t broker, const char *dir, uint32_t n)
{
	struct deletion *de = an->de;
	struct deletion_blocker *bl = NULL, *all;

	for (size_t i = 0; i < de->n_blockers; i++)
		if (de->blockers[i].kind == k && de->blockers[i].broker == broker && str_same(de->blockers[i].log_dir, dir))
			bl = &de->blockers[i];
	if (bl == NULL) {
		/* Few: one a broker or dir at most, so that growing by one is no cost. */
		all = arena_alloc(an->ar, (de->n_blockers + 1) * sizeof(*all));
		if (de->n_blockers > 0)
			memcpy(all, de->blockers, de->n_blockers * sizeof(*all));
		de->blockers = all;
		bl = &all[de->n_blockers++];
		*bl = (struct deletion_blocker){ .kind = k, .broker = broker, .partition = -1 };
		bl->log_dir = dir != NULL ? arena_strdup(an->ar, dir) : NULL;
	}
	bl->n_replicas += n;
	if (c > bl->certainty)
		bl->certainty = (uint8_t)(c < an->cap ? c : an->cap);
	return bl;
}

static void since(struct deletion_blocker *bl, wall_ms at, bool is_exact)
{
	if (at.ms == 0 || (bl->since.ms != 0 && bl->since.ms <= at.ms))
		return;
	bl->since = at;
	bl->since_exact = is_exact;
}

/* Not deleted, or not known to be: those a broker or dir keeps. */
static void block_by_replica(struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, const struct replica_verdict *rv)
{
	struct deletion_blocker *bl;
	const char *dir;

	switch (rv->cause) {
	case BLOCKER_BROKER_DOWN:
		bl = deletion_block(an, BLOCKER_BROKER_DOWN, (enum certainty)rv->phase_certainty, hr->broker, NULL, 1);
		since(bl, broker_known_since(bs->br).at, broker_known_since(bs->br).exact);
		break;
	case BLOCKER_BROKER_SILENT:
		bl = deletion_block(an, BLOCKER_BROKER_SILENT, rv->phase == PHASE_RUNNING ? (enum certainty)rv->phase_certainty : CERTAINTY_LIKELY, hr->broker, NULL, 1);
		since(bl, bs->answered, true);
		break;
	case BLOCKER_LOG_DIR_OFFLINE:
		dir = deletion_bad_dir(bs, hr);
		bl = deletion_block(an, BLOCKER_LOG_DIR_OFFLINE, rv->phase == PHASE_UNKNOWN ? CERTAINTY_GUESS : (enum certainty)rv->phase_certainty, hr->broker, dir, 1);
		since(bl, hr->dir_failed, false);
		break;
	case BLOCKER_NO_TRIGGER:
		deletion_block(an, BLOCKER_NO_TRIGGER, CERTAINTY_LIKELY, hr->broker, NULL, 1);
		deletion_block(an, BLOCKER_REFUSED_STALE, CERTAINTY_GUESS, hr->broker, NULL, 1);
		break;
	default:
		break;
	}
}

/* ---- replicas ------------------------------------------------------------------------------------------- */

void deletion_sum_up(struct deletion *de)
{
	/* A marker without known replicas has an unknown size. A request without replicas has 0 bytes. */
	bool is_whole = de->n_replicas > 0 || de->request_id != 0;

	for (size_t i = 0; i < de->n_replicas; i++) {
		const struct deletion_replica *dr = &de->replicas[i];

		de->n_by_phase[dr->phase]++;
		if (dr->phase == PHASE_DONE)
			continue;
		is_whole &= dr->size_bytes >= 0;
		if (dr->size_bytes < 0)
			continue;
		de->bytes_left = disk_bytes_plus(de->bytes_left, dr->size_bytes);
		if (de->bytes_as_of.ms == 0 || dr->size_seen.ms < de->bytes_as_of.ms)
			de->bytes_as_of = dr->size_seen;
	}
	if (!is_whole) {
		de->bytes_left = -1;
		de->bytes_as_of = (wall_ms){ 0 };
	}
}

void deletion_list_replicas(struct deletion_analysis *an, const char *rule)
{
	struct deletion *de = an->de;
	const char *dir = NULL;

	de->n_replicas = an->hist->n_replicas;
	de->replicas = arena_alloc(an->ar, (de->n_replicas + 1) * sizeof(*de->replicas));
	for (size_t i = 0; i < de->n_replicas; i++) {
		const struct history_replica *hr = &an->hist->replicas[i];

		/* Few dirs have many replicas: the one before often has the same. */
		if (!str_same(dir, hr->dir))
			dir = hr->dir != NULL ? arena_strdup(an->ar, hr->dir) : NULL;
		de->replicas[i] = (struct deletion_replica){
			.partition = hr->partition, .broker = hr->broker, .rule = rule, .dir = dir, .size_bytes = hr->size_bytes, .size_seen = hr->listed,
		};
	}
}

static void put_replica(struct deletion_analysis *an, size_t i)
{
	const struct history_replica *hr = &an->hist->replicas[i];
	struct deletion_replica *dr = &an->de->replicas[i];
	const struct partition *pt = topic_partition_find(an->tp, hr->partition);
	const struct broker_status *bs = an->brokers[i];
	struct replica_verdict rv = deletion_judge(an, hr, pt, bs);

	dr->rule = rv.rule;
	dr->phase = rv.phase;
	dr->phase_certainty = rv.phase_certainty;
	dr->state = rv.state;
	dr->certainty = rv.certainty;
	if (pt != NULL && partition_is_moving(pt)) {
		dr->is_adding = ids_has(partition_adding(pt), pt->n_adding, hr->broker);
		dr->is_removing = ids_has(partition_removing(pt), pt->n_removing, hr->broker);
	}
	/* A replica being added is New until it has joined the ISR. */
	if (dr->is_adding && dr->certainty > CERTAINTY_LIKELY)
		dr->certainty = CERTAINTY_LIKELY;
	dr->evidence = deletion_evidence(an, hr, bs, &rv);
	if (rv.phase != PHASE_DONE && rv.cause != BLOCKER_KINDS && bs != NULL)
		block_by_replica(an, hr, bs, &rv);
}

void deletion_replicas(struct deletion_analysis *an)
{
	deletion_list_replicas(an, NULL);
	for (size_t i = 0; i < an->de->n_replicas; i++)
		put_replica(an, i);
	deletion_sum_up(an->de);
}

/* ---- the rules --------------------------------------------------------------------------------------------- */

void deletion_set(struct deletion_analysis *an, enum deletion_state st, enum certainty c, const char *rule)
{
	an->de->state = st;
	an->de->certainty = (uint8_t)(c < an->cap ? c : an->cap);
	an->de->rule = rule;
}

bool deletion_is_settled(const struct deletion_analysis *an)
{
	return an->rest >= DELETION_SETTLE_MS;
}

/* Nothing goes on without a controller; for the moment of an election that is no reason to say so. */
static bool block_by_controller(struct deletion_analysis *an)
{
	const struct snapshot *snap = an->snap;

	if (!snap->controller_lasts || snap->in_migration)
		return false;
	/* Its metadata alone proves nothing: a deletion that it doesn't begin, or doesn't end, is the second sign. */
	if (snap->is_denied && an->de->state != DELETION_QUEUED && an->de->state != DELETION_FINISHING)
		return false;
	if (snap->controller == CONTROLLER_ABSENT)
		deletion_block(an, BLOCKER_CONTROLLER_ABSENT, snap->controller_settled ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
	else
		deletion_block(an, BLOCKER_CONTROLLER_SILENT, CERTAINTY_LIKELY, snap->controller_id, NULL, 0);
	return true;
}

static void block_by_move(struct deletion_analysis *an, enum certainty c)
{
	struct deletion_blocker *bl = deletion_block(an, BLOCKER_REASSIGNING, c, BROKER_NONE, NULL, 0);

	since(bl, an->tp->changed, false);
	for (size_t i = 0; i < an->tp->n_parts; i++)
		if (partition_is_moving(&an->tp->parts[i])) {
			bl->partition = an->tp->parts[i].id;
			bl->n_replicas += an->tp->parts[i].n_replicas;
		}
}

/* What was found broker by broker stands aside. */
void deletion_unblock(struct deletion_analysis *an)
{
	an->de->n_blockers = 0;
	an->de->blockers = NULL;
}

/* T1, T15: not taken up. P0 keeps the two apart only where a marker put later was taken up. */
static void not_taken_up(struct deletion_analysis *an)
{
	bool is_left_over = snapshot_is_processed(an->snap, an->hist);
	enum certainty c = an->listed == KNOW_PRESENT || an->n_alive > 0 ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;

	deletion_set(an, DELETION_QUEUED, c, is_left_over ? "T15" : "T1");
	deletion_unblock(an);
	if (block_by_controller(an) || an->snap->in_migration)
		return;
	if (an->snap->enabled == 0)
		deletion_block(an, BLOCKER_DELETION_DISABLED, CERTAINTY_LIKELY, an->snap->controller_id, NULL, 0);
	else if (is_left_over)
		deletion_block(an, BLOCKER_INELIGIBLE_LEFT_OVER, CERTAINTY_CERTAIN, BROKER_NONE, NULL, 0);
	else if (an->rest >= DELETION_STUCK_MS)
		deletion_block(an, BLOCKER_INELIGIBLE_LEFT_OVER, CERTAINTY_GUESS, BROKER_NONE, NULL, 0);
}

/* T2: in the queue since an election, and no pass has run. */
static void queued_without_pass(struct deletion_analysis *an)
{
	deletion_set(an, DELETION_QUEUED, deletion_is_settled(an) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "T2");
	block_by_controller(an);
	if (an->is_moving)
		block_by_move(an, an->failed_over == KNOW_PRESENT ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY);
	if (an->de->n_blockers == 0 && deletion_is_settled(an))
		deletion_block(an, BLOCKER_NO_TRIGGER, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
}

/* The controller's metadata is unknown (P15, P16, and T1): what would hold it up is told as likely at most. */
static void queued_somehow(struct deletion_analysis *an)
{
	bool is_controller = false;

	deletion_set(an, DELETION_QUEUED, an->n_alive > 0 ? CERTAINTY_CERTAIN : CERTAINTY_GUESS,
		an->n_alive > 0 && an->n_unread == 0 && an->failed_over == KNOW_PRESENT ? "T2" : "T1");
	if (!deletion_is_settled(an))
		deletion_unblock(an); /* a moment ago the marker came */
	is_controller = block_by_controller(an);
	for (size_t i = 0; i < an->de->n_blockers; i++)
		if (!is_controller && an->de->blockers[i].certainty > CERTAINTY_LIKELY)
			an->de->blockers[i].certainty = CERTAINTY_LIKELY;
	if (an->is_moving && deletion_is_settled(an))
		block_by_move(an, CERTAINTY_LIKELY);
	if (an->de->n_blockers == 0 && deletion_is_settled(an))
		deletion_block(an, BLOCKER_UNKNOWN, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
}

/* All replicas are deleted as far as is known, or nothing is known to keep those that aren't. */
static void nothing_in_the_way(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	bool is_done = de->n_by_phase[PHASE_DONE] == de->n_replicas && de->n_replicas > 0;
	bool is_known = de->n_by_phase[PHASE_UNKNOWN] == 0;

	if (!deletion_is_settled(an)) {
		/* Whom nothing is known of may be what it waits for. */
		deletion_set(an, DELETION_RUNNING, an->is_sure && is_known ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY, "T3");
	} else if (an->rest < DELETION_STUCK_MS) {
		deletion_set(an, DELETION_RUNNING, CERTAINTY_LIKELY, "T3");
	} else {
		deletion_set(an, DELETION_WAITING, CERTAINTY_LIKELY, is_done ? "T7b" : "T7a");
		if (de->n_blockers == 0)
			deletion_block(an, is_known ? BLOCKER_NO_TRIGGER : BLOCKER_UNKNOWN, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
	}
}

/* One broker in the way and all else known to be done: it is that one, whatever it deleted before it went. */
static void settle_blockers(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	uint32_t n = 0;

	for (size_t i = 0; i < de->n_replicas; i++)
		n += de->replicas[i].phase == PHASE_DONE && de->replicas[i].phase_certainty == CERTAINTY_CERTAIN;
	if (de->n_blockers != 1 || !deletion_is_settled(an) || !an->is_sure || an->snap->controller != CONTROLLER_THERE ||
	    n + de->blockers[0].n_replicas != de->n_replicas)
		return;
	de->blockers[0].certainty = an->cap;
}

/* A pass has run: T3 to T7b. */
void deletion_after_pass(struct deletion_analysis *an)
{
	struct deletion *de = an->de;
	enum certainty c = an->is_sure ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;
	bool is_certain = false;

	if (an->is_moving && (deletion_is_settled(an) || an->failed_over == KNOW_PRESENT))
		block_by_move(an, an->failed_over == KNOW_PRESENT && deletion_is_settled(an) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY);
	settle_blockers(an);
	for (size_t i = 0; i < de->n_blockers; i++)
		is_certain |= de->blockers[i].certainty == CERTAINTY_CERTAIN;
	if (deletion_blocker_of(de, BLOCKER_BROKER_DOWN))
		deletion_set(an, DELETION_WAITING, is_certain || deletion_is_settled(an) ? c : CERTAINTY_LIKELY, "T4");
	else if (deletion_blocker_of(de, BLOCKER_LOG_DIR_OFFLINE))
		deletion_set(an, DELETION_WAITING, is_certain || deletion_is_settled(an) ? c : CERTAINTY_LIKELY, "T5");
	else if (deletion_blocker_of(de, BLOCKER_REASSIGNING))
		deletion_set(an, DELETION_WAITING, is_certain ? c : CERTAINTY_LIKELY, "T6");
	else if (deletion_blocker_of(de, BLOCKER_BROKER_SILENT))
		deletion_set(an, DELETION_RUNNING, deletion_is_settled(an) ? CERTAINTY_LIKELY : c, "T3");
	else
		nothing_in_the_way(an);
	if (block_by_controller(an) && an->snap->controller == CONTROLLER_ABSENT)
		de->state = DELETION_WAITING;
}

/* T8, T9: the last steps. */
static void finishing(struct deletion_analysis *an, const char *rule, enum certainty c)
{
	deletion_set(an, DELETION_FINISHING, c, rule);
	deletion_unblock(an);
	if (an->node == KNOW_ABSENT && an->hist->n_children > 0) {
		deletion_block(an, BLOCKER_MARKER_HAS_CHILD, CERTAINTY_CERTAIN, BROKER_NONE, NULL, 0);
		block_by_controller(an);
		return;
	}
	if (block_by_controller(an)) {
		if (an->hist->czxid == 0) /* no topic was seen, so nothing may have begun */
			an->de->state = DELETION_WAITING;
		return;
	}
	if (!deletion_is_settled(an))
		return;
	if (an->node == KNOW_ABSENT && an->hist->n_children < 0)
		deletion_block(an, BLOCKER_MARKER_HAS_CHILD, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
	else if (an->node == KNOW_ABSENT)
		deletion_block(an, BLOCKER_NO_SUCH_TOPIC, CERTAINTY_CERTAIN, BROKER_NONE, NULL, 0);
	else
		deletion_block(an, BLOCKER_UNKNOWN, CERTAINTY_LIKELY, BROKER_NONE, NULL, 0);
}

/* T14, or not taken up (P14). */
static void never_elected(struct deletion_analysis *an)
{
	enum certainty c = snapshot_is_processed(an->snap, an->hist) ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY;

	if (!deletion_blocker_of(an->de, BLOCKER_BROKER_DOWN)) {
		not_taken_up(an);
		return;
	}
	deletion_set(an, DELETION_WAITING, c, "T14");
	deletion_block(an, BLOCKER_NEVER_ELECTED, c, BROKER_NONE, NULL, an->de->n_by_phase[PHASE_WAITING]);
	block_by_controller(an);
}

/* State nodes are missing beside partitions that a pass has been over, and not for want of brokers. */
static bool is_going(const struct deletion_analysis *an)
{
	if (an->n_no_state == 0 || !an->is_sure)
		return false;
	for (size_t i = 0; i < an->de->n_replicas; i++)
		if (strcmp(an->de->replicas[i].rule, "R12") == 0)
			return false;
	return an->n_passed + an->n_leaderless > 0 || an->hist->pass_seen.ms != 0;
}

/* ---- which blocker counts most --------------------------------------------------------------------------- */

/* What is known before what is supposed; then by kind. */
static int rank(const struct deletion_blocker *bl)
{
	return (int)bl->kind + (bl->certainty < CERTAINTY_LIKELY ? BLOCKER_KINDS : 0);
}

/* Stable, few. */
void deletion_order_blockers(struct deletion *de)
{
	for (size_t i = 1; i < de->n_blockers; i++)
		for (size_t j = i; j > 0 && rank(&de->blockers[j]) < rank(&de->blockers[j - 1]); j--) {
			struct deletion_blocker tmp = de->blockers[j];

			de->blockers[j] = de->blockers[j - 1];
			de->blockers[j - 1] = tmp;
		}
}

/* ---- the rule --------------------------------------------------------------------------------------------------- */

/* Selects the rule. The order: what is gone, what was never begun, what a pass has been over. */
void deletion_analyse(struct deletion_analysis *an)
{
	bool is_passed;

	read_facts(an);
	if (!an->has_marker) {
		deletion_end(an);
		deletion_order_blockers(an->de);
		return;
	}
	deletion_replicas(an);
	is_passed = an->n_passed + an->n_leaderless > 0 && !an->is_untouched;
	if (an->node == KNOW_ABSENT)
		finishing(an, "T9", an->hist->czxid != 0 ? CERTAINTY_CERTAIN : CERTAINTY_LIKELY);
	else if (is_going(an))
		finishing(an, "T8", CERTAINTY_LIKELY);
	else if (is_passed)
		deletion_after_pass(an);
	else if (an->listed == KNOW_PRESENT)
		not_taken_up(an);
	else if (an->n_alive > 0 && an->listed == KNOW_ABSENT)
		queued_without_pass(an);
	else if (an->n_no_state > 0 && an->n_alive == 0)
		never_elected(an);
	else
		queued_somehow(an);
	if (an->snap->in_migration)
		an->de->certainty = CERTAINTY_GUESS;
	deletion_order_blockers(an->de);
}

const struct deletion_blocker *deletion_blocker_of(const struct deletion *de, enum blocker_kind k)
{
	for (size_t i = 0; i < de->n_blockers; i++)
		if (de->blockers[i].kind == k)
			return &de->blockers[i];
	return NULL;
}
