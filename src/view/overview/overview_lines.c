/* SPDX-License-Identifier: Apache-2.0 */
#include "overview_lines.h"

#include <string.h>

#include "base/utf8.h"
#include "core/cluster/health.h"
#include "core/cluster/polls.h"
#include "core/deletion/deletion.h"
#include "core/groups/readers.h"
#include "core/health/transients.h"
#include "core/problems/problems.h"
#include "core/rates/full_dirs.h"
#include "view/deletions/deletion_text.h"
#include "view/groups/group_text.h"
#include "view/list/rate_fields.h"
#include "view/moves/move_text.h"
#include "view/overview/overview_views.h"
#include "view/polled/quorum_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/text/topic_facts.h"
#include "view/zookeeper/session_text.h"

enum {
	STATE_COLUMNS = 16,   /* of the ZooKeeper session */
	NAMED = 4,            /* things named one by one */
	DIR_SHOWN = 18        /* bytes of a log dir's path */
};

/* ---- pieces of a line ------------------------------------------------------------ */

size_t overview_fit(const char *text, size_t columns)
{
	size_t n = utf8_fit_words(text, columns), most = utf8_fit(text, columns), line = strcspn(text, "\n");

	if (line <= most)
		return line;
	return n > most && most > 0 ? most : n;
}

static void set_count(const struct overview_look *lo, struct overview_line *li, int64_t n, bool is_whole, enum cell_style style)
{
	li->count = arena_strdup(lo->text, UNITS_COUNT_SO_FAR(n, is_whole));
	li->count_style = li->text_style = (uint8_t)(n == 0 ? CELL_DIM : style);
}

static void set_unknown(struct overview_line *li, const char *text)
{
	li->count = "?";
	li->text = text;
	li->count_style = li->text_style = CELL_DIM;
}

static void set_unreadable(const struct overview_look *lo, struct overview_line *li, const char *what, const char *why)
{
	set_unknown(li, arena_printf(lo->text, "%s can't be read: %s", what, why_text(why)));
	li->text_style = CELL_WRONG;
}

/* ---- brokers, controller, topics, ZooKeeper ----------------------------------------- */

static void line_brokers(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	size_t up = cluster_brokers_up(cl), all = cluster_brokers_expected(cl), down = all - up, silent = 0;
	struct ids left = { 0 };

	if (cl->broker_ids_fact.know == KNOW_UNREADABLE) {
		set_unreadable(lo, li, "/brokers/ids", cl->broker_ids_why);
		return;
	}
	if (!cluster_brokers_are_known(cl)) {
		set_unknown(li, "not read yet");
		return;
	}
	if (brokers_are_all_lost(cl)) {
		li->count = arena_printf(lo->text, "?/%zu", cl->n_brokers);
		strbuf_put(sb, "no broker answers");
		return;
	}
	li->count = arena_printf(lo->text, "%zu/%zu", up, all);
	for (size_t i = 0; i < cl->n_brokers; i++)
		silent += cluster_broker_is_silent(cl, cl->brokers[i]);
	if (down > 0 && silent > 0) /* otherwise the count says it */
		strbuf_printf(sb, "%zu down, ", down);
	if (silent > 0)
		strbuf_printf(sb, "%zu unreachable", silent);
	if (down > 0 || silent > 0 || all == 0)
		li->count_style = li->text_style = CELL_WRONG;
	else
		strbuf_put(sb, "all up");
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cluster_broker_has_left(cl, cl->brokers[i]))
			ids_push(&left, cl->brokers[i]->id);
	if (left.n > 0 && down + silent == 0) {
		strbuf_put(sb, all > 0 ? "; " : "");
		brokers_put(sb, &left);
		strbuf_put(sb, " left, without replicas");
	}
	ids_fini(&left);
}

static void line_controller(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;

	switch ((enum know)cl->controller_fact.know) {
	case KNOW_UNREADABLE:
		set_unreadable(lo, li, "/controller", cl->controller_why);
		return;
	case KNOW_UNKNOWN:
		set_unknown(li, cluster_awaits_controller(cl) ? "no answer" : cl->kraft.quorum_why ? quorum_unknown_text(cl, lo->text) : "not read yet");
		return;
	case KNOW_ABSENT:
		li->count = "-";
		li->text = "no broker is the controller";
		li->count_style = li->text_style = cluster_is_stale(cl) ? CELL_DIM : CELL_WRONG;
		return;
	case KNOW_PRESENT:
		break;
	}
	li->count = arena_printf(lo->text, "%d", cl->controller.broker);
	if (behaviour_of(cl)->has_quorum) {
		if (quorum_put_voters(sb, cl, lo->text))
			li->count_style = li->text_style = CELL_WRONG;
	} else if (behaviour_of(cl)->knows_times) {
		zktext_put_elections(sb, cl, lo->now);
	}
}

/* What is left once all that can be read has been. */
static void put_unreadable(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	size_t topics = cl->n_topics - cl->n_topics_read, states = topic_count(&cl->totals, PT_UNREADABLE);

	if (cluster_is_stale(cl) || topics + states == 0)
		return;
	if (topics > 0)
		strbuf_printf(sb, "; %zu can't be read", topics);
	if (states > 0)
		strbuf_printf(sb, "; %zu partition state%s can't be read", states, states == 1 ? "" : "s");
	li->text_style = CELL_WRONG;
}

static void line_topics(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	bool is_whole = cluster_assignments_are_whole(cl);

	if (cl->topics_fact.know == KNOW_UNREADABLE) {
		set_unreadable(lo, li, "/brokers/topics", cl->topics_why);
		return;
	}
	set_count(lo, li, (int64_t)cl->n_topics, cl->topics_fact.know != KNOW_UNKNOWN, CELL_NORMAL);
	strbuf_printf(sb, "%s, %s", str_counted_so_far(lo->text, cl->n_partitions, is_whole, "partition"),
		str_counted_so_far(lo->text, cl->n_replicas, is_whole, "replica"));
	if (lo->dirs.n_brokers > 0 && lo->dirs.n_brokers >= cluster_brokers_expected(cl))
		strbuf_printf(sb, ", %s%s", UNITS_BYTES(lo->dirs.size_bytes), lo->dirs.n_offline > 0 ? "?" : "");
	put_unreadable(lo, li, sb);
}

static void line_zookeeper(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	if (!behaviour_of(lo->cl)->has_znodes || lo->width < OVERVIEW_WIDE) {
		li->key = NULL;
		return;
	}
	li->is_live = true;
	li->opens = &broker_list;
	li->arg = "";
	li->text_style = (uint8_t)zktext_put_session(sb, lo->cl, STATE_COLUMNS);
}

/* ---- partitions ------------------------------------------------------------------------ */

/* "in 4 topics since 03:09:51". Without ZooKeeper, a bound would only be the start of kafops. */
static void put_extent(struct strbuf *sb, const struct overview_look *lo, const struct overview_sum *su)
{
	strbuf_printf(sb, "in %s", str_counted(lo->text, su->n_topics, "topic"));
	if (su->since.at.ms && lo->width >= OVERVIEW_NARROW && (su->since.exact || behaviour_of(lo->cl)->knows_times))
		strbuf_printf(sb, " since %s", UNITS_SINCE(su->since.at, su->since.exact, lo->now));
}

/* The verdict is open for no partition of the cluster, so that its total is no lower bound. */
static bool count_is_whole(const struct cluster *cl, unsigned flag)
{
	if (flag == PT_MOVING) /* the assignments alone decide */
		return cluster_assignments_are_whole(cl) && cluster_shows_moves(cl);
	return !health_count_is_open(&cl->totals, flag) && cluster_counts_are_whole(cl);
}

static const char *config_refusal(const struct cluster *cl)
{
	const char *why = poll_refusal(cl, POLL_TOPIC_CONFIGS);

	return why ? why : poll_refusal(cl, POLL_SETTINGS);
}

/* The count of a verdict; false when there is nothing more to say of it. What keeps it open is said where it is zero so far. */
static bool set_verdict(const struct overview_look *lo, struct overview_line *li, unsigned flag, enum cell_style style, struct strbuf *sb)
{
	uint32_t n = topic_count(&lo->cl->totals, flag), doubts = topic_count(&lo->cl->totals, PT_MIN_UNKNOWN);

	set_count(lo, li, n, count_is_whole(lo->cl, flag), style);
	if (n > 0)
		return true;
	if (flag == PT_UNDER_MIN && doubts > 0 && config_refusal(lo->cl))
		strbuf_put(sb, config_refusal(lo->cl));
	else if (flag == PT_UNDER_MIN && doubts > 0)
		strbuf_printf(sb, "min.insync.replicas is unknown for %s", str_counted(lo->text, doubts, "partition"));
	return false;
}

static void line_offline(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	if (set_verdict(lo, li, PT_OFFLINE, CELL_WRONG, sb))
		put_extent(sb, lo, &lo->sums->of[OVERVIEW_OFFLINE]);
}

static void line_under_min(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	if (!set_verdict(lo, li, PT_UNDER_MIN, CELL_DEGRADED, sb))
		return;
	put_extent(sb, lo, &lo->sums->of[OVERVIEW_UNDER_MIN]);
	if (topic_count(&lo->cl->totals, PT_OFFLINE) > 0 && lo->width >= OVERVIEW_NARROW)
		strbuf_put(sb, "; includes offline");
}

static void line_under(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	if (!set_verdict(lo, li, PT_UNDER, CELL_DEGRADED, sb))
		return;
	if (moves_may_count_as_under(lo->cl))
		strbuf_put(sb, "or moving, ");
	put_extent(sb, lo, &lo->sums->of[OVERVIEW_UNDER]);
}

static void line_only_moving(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	set_count(lo, li, lo->sums->only_moving, cluster_counts_are_whole(lo->cl) && cluster_shows_moves(lo->cl), CELL_BUSY);
	if (lo->sums->only_moving > 0)
		li->text = "not counted above";
}

static void line_at_min(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	int64_t n_offline = 0;

	if (!set_verdict(lo, li, PT_AT_MIN, CELL_NORMAL, sb) || topic_count(&lo->cl->totals, PT_OFFLINE) == 0)
		return;
	/* As in kafka-topics, an offline partition can be both at and under min ISR. */
	for (size_t i = 0; i < lo->cl->n_topics; i++) {
		const struct topic *tp = lo->cl->topics[i];

		for (size_t j = 0; j < tp->n_parts && topic_count(&tp->counts, PT_OFFLINE) > 0; j++)
			n_offline += (tp->parts[j].flags & PT_OFFLINE) && (tp->parts[j].flags & PT_AT_MIN);
	}
	if (n_offline > 0)
		strbuf_printf(sb, "includes %s offline, counted by the last ISR", UNITS_COUNT(n_offline));
}

static void line_not_preferred(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	uint32_t n = topic_count(&lo->cl->totals, PT_NOT_PREFERRED);

	if (!set_verdict(lo, li, PT_NOT_PREFERRED, CELL_NORMAL, sb) || lo->cl->n_partitions == 0)
		return;
	if (brokers_put_without_leaders(sb, lo->cl))
		return;
	strbuf_printf(sb, "%.1f %% of the partitions", 100.0 * n / (double)lo->cl->n_partitions);
	/* A broker that is down is named as a cause. */
	if (lo->sums->prefers >= 0 && n > 1 && cluster_broker_alive(lo->cl, lo->sums->prefers) != KNOW_ABSENT)
		strbuf_printf(sb, ", all prefer broker %d", lo->sums->prefers);
}

/* ---- what is under way ----------------------------------------------------------------- */

/* "3 waiting, 1 running, oldest 2d4h". False: none of them is queued. */
static bool put_deletions(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct deletion *oldest = NULL;

	for (size_t i = 0; lo->world->deletions && i < deletions_count(lo->world->deletions); i++) {
		const struct deletion *dl = deletions_at(lo->world->deletions, i);

		if (deletion_state_is_end(dl->state) || (oldest && oldest->state == DELETION_WAITING && dl->state != DELETION_WAITING))
			continue;
		if (!oldest || (dl->state == DELETION_WAITING && oldest->state != DELETION_WAITING) || dl->marked_at.ms < oldest->marked_at.ms)
			oldest = dl;
	}
	if (!oldest)
		return false;
	deletion_put_counts(sb, "", lo->world->deletions);
	if (oldest->marked_at.ms)
		strbuf_printf(sb, ", oldest %s", UNITS_DUR(lo->now.ms - oldest->marked_at.ms));
	if (oldest->state != DELETION_WAITING && oldest->why && *oldest->why)
		strbuf_printf(sb, ": %s", oldest->why);
	if (oldest->state == DELETION_WAITING)
		li->count_style = li->text_style = CELL_DEGRADED;
	return true;
}

/* Brokers don't list the queue, so only the deletions that kafops follows are known. */
static void line_followed_deletions(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	int64_t n = 0;

	for (size_t i = 0; lo->world->deletions && i < deletions_count(lo->world->deletions); i++)
		n += !deletion_state_is_end(deletions_at(lo->world->deletions, i)->state);
	set_count(lo, li, n, false, CELL_BUSY);
	if (!put_deletions(lo, li, sb))
		li->key = NULL;
}

static void line_deletions(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	size_t n = cl->zk.markers.n, n_strays = deletions_with_strays(lo->world->deletions);

	if (behaviour_of(cl)->hides_queues) {
		line_followed_deletions(lo, li, sb);
		return;
	}
	if (cl->zk.markers_fact.know == KNOW_UNREADABLE) {
		set_unreadable(lo, li, "/admin/delete_topics", cl->zk.markers_why);
		return;
	}
	set_count(lo, li, (int64_t)n, cluster_deletion_queue(cl, NULL) != KNOW_UNKNOWN, CELL_BUSY);
	if (n_strays > 0)
		strbuf_printf(sb, "stray folders expected from %zu topic%s", n_strays, n_strays == 1 ? "" : "s");
	if (n == 0 || put_deletions(lo, li, sb))
		return;
	for (size_t i = 0; i < n && i < NAMED; i++)
		strbuf_printf(sb, "%s%s", i ? ", " : "queued: ", cl->zk.markers.v[i]);
	if (n > NAMED)
		strbuf_printf(sb, " and %zu more", n - NAMED);
}

/* Entries of /admin/reassign_partitions are counted apart: the controller may not have started them, or never will. */
static void line_moves(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	const struct overview_sum *su = &lo->sums->of[OVERVIEW_MOVING];
	bool has_entries = cl->zk.reassign_fact.know == KNOW_PRESENT && cl->zk.reassign.n > 0;
	const struct move_totals *sum = lo->world->moves ? moves_totals(lo->world->moves) : NULL;
	struct progress pr = sum ? progress_of(lo->world->moves, lo->world->runs, NULL, lo->now) : (struct progress){ 0 };

	set_count(lo, li, (int64_t)(sum ? sum->n_active : topic_count(&cl->totals, PT_MOVING) + lo->dirs.n_future), count_is_whole(cl, PT_MOVING), CELL_BUSY);
	if (sum && (sum->by_phase[MOVE_STUCK] > 0 || (pr.has_work && (pr.sum.total > 0 || pr.left > 0)))) {
		if (sum->by_phase[MOVE_STUCK] > 0)
			strbuf_printf(sb, "%zu stuck; ", sum->by_phase[MOVE_STUCK]);
		li->count_style = li->text_style = sb->len ? CELL_DEGRADED : CELL_BUSY;
		strbuf_put(sb, progress_text(&pr, lo->now, lo->text));
		return;
	}
	if (su->n_topics > 0)
		strbuf_put(sb, su->n_topics == 1 ? cl->topics[su->first]->name : str_counted(lo->text, su->n_topics, "topic"));
	if (lo->dirs.n_future > 0)
		strbuf_printf(sb, "%s%zu between log dirs", sb->len ? ", " : "", lo->dirs.n_future);
	if (has_entries)
		strbuf_printf(sb, "%s%zu in /admin/reassign_partitions", sb->len ? ", " : "", cl->zk.reassign.n);
	if (sb->len > 0)
		li->text_style = CELL_BUSY;
	else if (poll_refusal(cl, POLL_REASSIGNING))
		set_unknown(li, poll_refusal(cl, POLL_REASSIGNING));
}

static void line_throttles(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct overview_throttles *ot = &lo->sums->throttles;

	set_count(lo, li, (int64_t)ot->n, cluster_was_read(lo->cl) && ot->n_unread == 0, CELL_NORMAL);
	if (ot->has_unknown_run) {
		strbuf_put(sb, "another account's run may be unfinished");
		li->text_style = CELL_DEGRADED;
	} else if (ot->n_left > 0) {
		strbuf_printf(sb, "%zu leftover: %s", ot->n_left, ot->left);
		li->count_style = li->text_style = CELL_DEGRADED;
	} else if (ot->n_unused > 0) {
		strbuf_printf(sb, "%zu not used by a move, may be set on purpose", ot->n_unused);
	}
	if (ot->n_unread > 0 && config_refusal(lo->cl))
		strbuf_printf(sb, "%s%s", sb->len ? "; " : "", config_refusal(lo->cl));
	else if (ot->n_unread > 0 && cluster_was_read(lo->cl))
		strbuf_printf(sb, "%s%zu config%s %s", sb->len ? "; " : "", ot->n_unread, ot->n_unread == 1 ? "" : "s",
			behaviour_of(lo->cl)->is_polled ? "unknown" : "can't be read");
}

/* A cluster in which no group was seen has no such line. */
static void line_groups(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct traffic *tr = lo->cl->traffic;
	size_t n_judged = 0;

	if (tr->n_groups == 0)
		li->key = NULL;
	for (enum group_state state = 0; state < GROUP_STATES; state++)
		n_judged += state != GROUP_UNKNOWN ? tr->by_state[state] : 0;
	/* No further sample gives these a state. */
	for (size_t i = 0; i < tr->n_groups; i++)
		n_judged += tr->groups[i]->state == GROUP_UNKNOWN && group_keeps_no_offsets(tr, tr->groups[i]);
	set_count(lo, li, (int64_t)traffic_in_trouble(tr), n_judged == tr->n_groups && !traffic_why_incomplete(tr), CELL_DEGRADED);
	strbuf_put(sb, group_counts_text(tr, GROUP_SLOW, lo->text));
	strbuf_printf(sb, "%sof %s", sb->len ? ", " : "", str_counted(lo->text, tr->n_groups, "group"));
	if (tr->by_state[GROUP_STOPPED] > 0)
		strbuf_printf(sb, "; %zu stopped", tr->by_state[GROUP_STOPPED]);
}

/* "broker 2 …/broker-2/d1": dirs of a broker differ at their ends. */
static void put_dir(struct strbuf *sb, const struct broker *br, const struct disk_dir *dir)
{
	const char *tail = str_path_tail(dir->path, DIR_SHOWN);

	strbuf_printf(sb, "broker %d %s%s", br->id, tail != dir->path ? "\u2026" : "", tail);
}

/* Why no broker has reported its log dirs. */
static const char *unknown_dirs_text(const struct overview_look *lo)
{
	for (size_t i = 0; i < lo->cl->n_brokers; i++)
		if (lo->cl->brokers[i]->disks_fact.know == KNOW_UNREADABLE || lo->cl->brokers[i]->link.state == LINK_UP)
			return broker_disks_why(lo->cl, lo->cl->brokers[i], lo->text);
	return "brokers not queried";
}

static void line_dirs(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	const struct overview_dirs *od = &lo->dirs;
	const struct cluster *cl = lo->cl;

	if (od->n_brokers == 0) {
		if (cl->asked_fact.know == KNOW_UNREADABLE)
			set_unknown(li, arena_printf(lo->text, "no broker can be reached: %s", why_text(cl->asked_why)));
		else
			set_unknown(li, unknown_dirs_text(lo));
		return;
	}
	set_count(lo, li, (int64_t)od->n_dirs, od->n_brokers >= cluster_brokers_expected(cl), CELL_NORMAL);
	if (od->n_offline > 0) {
		strbuf_printf(sb, "%zu offline", od->n_offline);
		li->count_style = li->text_style = CELL_WRONG;
	}
	if (lo->sums->n_unlisted > 0)
		strbuf_printf(sb, "%s%zu replica%s not listed", sb->len ? "; " : "", lo->sums->n_unlisted, lo->sums->n_unlisted == 1 ? "" : "s");
	if (od->overdue_topic) {
		strbuf_printf(sb, "%sretention isn't working for %s", sb->len ? "; " : "", od->overdue_topic);
		li->count_style = od->n_offline > 0 ? CELL_WRONG : CELL_DEGRADED;
	}
	if (od->filling && dir_full_level(od->filling, od->filling_dir) == DIR_FINE) { /* else a cause has it */
		strbuf_printf(sb, "%sfull in %s: ", sb->len ? "; " : "", rate_time_text(dir_until_full(od->filling, od->filling_dir, lo->now), lo->text));
		put_dir(sb, od->filling, od->filling_dir);
		li->count_style = od->n_offline > 0 ? CELL_WRONG : CELL_DEGRADED;
	} else if (od->fullest) {
		bool has_room = sb->len == 0 || lo->width >= OVERVIEW_WIDE;

		strbuf_printf(sb, "%sfullest %d %%%s", sb->len ? "; " : "", od->fullest_used / 10, has_room ? ": " : "");
		if (has_room)
			put_dir(sb, od->fullest, od->fullest_dir);
		if (od->n_unsized > 0)
			strbuf_printf(sb, "; %zu of unknown size", od->n_unsized);
	}
	if (od->n_brokers < cluster_brokers_up(cl))
		strbuf_printf(sb, "%s%zu of %zu brokers reported theirs", sb->len ? "; " : "", od->n_brokers, cl->n_brokers);
}

/* "1 leftover throttle, 3 orphan replicas" */
static void put_kinds(struct strbuf *sb, const struct overview_look *lo)
{
	size_t n = lo->n_others, said = 0;

	for (size_t i = 0, end; i < n; i = end) {
		enum problem_kind kind = lo->others[i]->kind;
		const char *one = problem_kind_name(kind), *many = problem_kind_names(kind);
		size_t findings = 0;

		for (end = i; end < n && lo->others[end]->kind == kind; end++)
			findings += lo->others[end]->n_own;
		if (said++ >= NAMED)
			continue;
		strbuf_put(sb, said > 1 ? ", " : "");
		/* What there can be only one of is not counted: "no working controller". */
		if (!str_same(one, many))
			strbuf_printf(sb, "%zu ", findings);
		strbuf_put(sb, findings == 1 ? one : many);
	}
	if (said > NAMED)
		strbuf_printf(sb, " and %zu more kinds", said - NAMED);
}

static void line_problems(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb)
{
	size_t n = lo->n_others;

	set_count(lo, li, (int64_t)n, cluster_was_read(lo->cl) && behaviour_of(lo->cl)->has_znodes, CELL_DEGRADED);
	if (n == 0 && !behaviour_of(lo->cl)->has_znodes)
		li->key = NULL;
	put_kinds(sb, lo);
	if (n > 0) {
		li->opens = &problem_page;
		li->arg = arena_strdup(lo->text, lo->others[0]->key);
	}
}

/* ---- all of them -------------------------------------------------------------------------- */

struct line_def {
	const char *key, *label; /* "": a gap */
	/* What it writes to `sb` becomes the line's text. It clears the key of a line that says nothing in this mode. */
	void (*make)(const struct overview_look *lo, struct overview_line *li, struct strbuf *sb);
	enum overview_rank rank;
	unsigned panes; /* LINES_* */
};

static const struct line_def line_defs[] = {
	{ "brokers", "Brokers", line_brokers, RANK_REPEATED, 0 },
	{ "controller", "Controller", line_controller, RANK_BACKGROUND, 0 },
	{ "topics", "Topics", line_topics, RANK_BACKGROUND, LINES_OF_PARTITIONS },
	{ "zookeeper", "ZooKeeper", line_zookeeper, RANK_BACKGROUND, 0 },
	{ "", "", NULL, RANK_GAP, 0 },
	{ "offline", "Offline", line_offline, RANK_HARM, LINES_OF_PARTITIONS },
	{ "under-min", "Under min ISR", line_under_min, RANK_HARM, LINES_OF_PARTITIONS },
	{ "under", "Under-replicated", line_under, RANK_HARM, LINES_OF_PARTITIONS },
	{ "only-moving", "  by reassignment", line_only_moving, RANK_EMPTY, LINES_OF_PARTITIONS },
	{ "at-min", "At min ISR", line_at_min, RANK_EMPTY, LINES_OF_PARTITIONS },
	{ "not-preferred", "Not preferred", line_not_preferred, RANK_ACTIVE, LINES_OF_PARTITIONS },
	{ "", "", NULL, RANK_GAP, 0 },
	{ "groups", "Groups in trouble", line_groups, RANK_ACTIVE, 0 },
	{ "deletions", "Deletions", line_deletions, RANK_ACTIVE, LINES_OF_WORK },
	{ "moves", "Moves", line_moves, RANK_ACTIVE, LINES_OF_WORK },
	{ "throttles", "Throttles", line_throttles, RANK_ACTIVE, 0 },
	{ "dirs", "Log dirs", line_dirs, RANK_REPEATED, LINES_THAT_WARN },
	{ "truths", "Other problems", line_problems, RANK_ACTIVE, 0 },
};
static_assert(sizeof(line_defs) / sizeof(line_defs[0]) <= OVERVIEW_LINES_MAX, "room for every line");

struct overview_look overview_look_of(const struct view *view, const struct overview_sums *sums)
{
	return (struct overview_look){ .cl = view->cl, .world = view->world, .sums = sums, .dirs = overview_dirs(view->cl),
		.now = view->now, .width = view->page.width, .text = view->kept };
}

bool overview_line_is_empty(const struct overview_line *line)
{
	return line->count_style == CELL_DIM && !*line->text;
}

size_t overview_lines(const struct overview_look *lo, unsigned which, struct overview_line out[OVERVIEW_LINES_MAX])
{
	SCOPED_STRBUF(sb);
	size_t n = 0;

	for (size_t i = 0; i < sizeof(line_defs) / sizeof(line_defs[0]); i++) {
		struct overview_line *li = &out[n];

		if (which != LINES_ALL && !(line_defs[i].panes & which))
			continue;
		if (!line_defs[i].make && lo->width < OVERVIEW_NARROW) /* a row is worth more there */
			continue;
		*li = (struct overview_line){ .key = line_defs[i].key, .label = line_defs[i].label, .count = "", .text = "", .rank = line_defs[i].rank };
		if (line_defs[i].make)
			line_defs[i].make(lo, li, &sb);
		if (sb.len > 0)
			li->text = arena_strdup(lo->text, sb.s);
		strbuf_clear(&sb);
		n += li->key != NULL;
	}
	return n;
}
