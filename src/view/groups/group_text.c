/* SPDX-License-Identifier: Apache-2.0 */
#include "view/groups/group_text.h"

#include "base/typed.h"
#include "core/groups/next.h"

enum { SOON_MS = 24 * 60 * 60 * 1000 };

enum cell_style group_style(const struct consumer_group *gr)
{
	static const enum cell_style styles[GROUP_STATES] = { CELL_WRONG, CELL_WRONG, CELL_WRONG,
		CELL_DEGRADED, CELL_DEGRADED, CELL_NORMAL, CELL_BUSY, CELL_DIM, CELL_GOOD,
		CELL_DIM };

	if (!gr->is_current && group_state_of(gr) == GROUP_UNKNOWN)
		return CELL_OLD;
	return styles[gr->state];
}

struct value value_duration(const struct item *it, dur_ms time)
{
	if (time < 0 || (time == NEVER_MS && it->form == FORM_DATA))
		return value_unknown();
	if (it->form == FORM_DATA)
		return value_of(VALUE_NUMBER, (time + 500) / 1000);
	if (time == NEVER_MS)
		return value_ranked(RANK_LAST - 1, CELL_NORMAL, "never");
	return value_printf(it, time, time < 1000 ? CELL_DIM : CELL_NORMAL, "%s",
		time < 600000 ? UNITS_AGE(time) : UNITS_DUR(time / 60000 * 60000));
}

struct value value_of_group(
	const struct item *it, const struct consumer_group *gr, struct value value)
{
	if (gr->is_current)
		return value;
	return item_is_batch(it) || gr->n_samples == 0 ? value_unknown()
						       : value_styled(CELL_OLD, value);
}

const char *member_text(const struct group_member *member, struct arena *ar)
{
	return arena_printf(ar, "%s (%s)", member->client_id, member_host(member));
}

/* ---- why ---- */

struct explaining {
	const struct cluster *cl;
	const struct consumer_group *gr;
	struct topic_filter filter;
	struct arena *ar;
	struct strbuf out;
};

__attribute__((format(printf, 2, 3))) static void say(struct explaining *ex, const char *fmt, ...)
{
	va_list ap;

	strbuf_put(&ex->out, ex->out.len > 0 ? "; " : "");
	va_start(ap, fmt);
	strbuf_vprintf(&ex->out, fmt, ap);
	va_end(ap);
}

/* The partitions that pass a test. */
struct found_partitions {
	const struct group_partition *first;
	size_t n;
	bool has_one_member;
	const char *names; /* "orders 14 and 2 more" */
};

static struct found_partitions find(
	const struct explaining *ex, bool (*test)(const struct group_partition *pa))
{
	struct found_partitions found = { .has_one_member = true };
	const struct group_partition *pa;

	for (size_t at = 0; (pa = group_next(ex->gr, ex->filter, &at));) {
		if (!test(pa))
			continue;
		found.first = found.n++ == 0 ? pa : found.first;
		found.has_one_member &=
			pa->member != NO_MEMBER && pa->member == found.first->member;
	}
	if (found.n > 0)
		found.names = arena_printf(ex->ar, "%s %d%s", found.first->log->topic,
			found.first->log->partition,
			found.n > 1 ? arena_printf(ex->ar, " and %zu more", found.n - 1) : "");
	return found;
}

static bool has_lost(const struct group_partition *pa)
{
	return !pa->is_left && pa->lost > 0;
}

static bool is_stuck(const struct group_partition *pa)
{
	return pa->is_stuck && !pa->is_blocked && !pa->is_unassigned;
}

static bool is_blocked(const struct group_partition *pa)
{
	return pa->is_blocked && pa->blocker != BLOCKED_BY_SHARE_START;
}

static bool awaits_share_state(const struct group_partition *pa)
{
	return pa->blocker == BLOCKED_BY_SHARE_START;
}

static bool is_unassigned(const struct group_partition *pa)
{
	return pa->is_unassigned;
}

static bool is_stuck_unassigned(const struct group_partition *pa)
{
	return pa->is_stuck && pa->is_unassigned;
}

static bool is_misassigned(const struct group_partition *pa)
{
	return pa->is_misassigned;
}

static bool is_stuck_at_record(const struct group_partition *pa)
{
	return is_stuck(pa) && pa->blocker == BLOCKED_BY_NOTHING &&
		group_next_read(pa, READ_COMMITTED).kind == NEXT_RECORD;
}

static bool is_stuck_unfetched(const struct group_partition *pa)
{
	return is_stuck(pa) && group_next_read(pa, READ_COMMITTED).kind == NEXT_UNFETCHED;
}

static bool passes_aborted(const struct group_partition *pa)
{
	return !pa->is_left && group_next_read(pa, READ_COMMITTED).passes_aborted;
}

/* A member that has the partition has applied its auto.offset.reset already. */
bool partition_depends_on_policy(const struct group_partition *pa)
{
	bool has_chosen = pa->offset < 0 && pa->member != NO_MEMBER && !pa->is_stuck;

	return !pa->is_left && !has_chosen &&
		group_next_read(pa, READ_COMMITTED).kind == NEXT_BY_POLICY;
}

static bool is_behind(const struct group_partition *pa)
{
	return pa->is_behind;
}

static bool lacks_end(const struct group_partition *pa)
{
	return !pa->is_left && !pa->is_blocked &&
		(pa->log->range.end < 0 || pa->log->range.start < 0);
}

static bool is_beyond_end(const struct group_partition *pa)
{
	return !pa->is_left && pa->log->range.end >= 0 && pa->offset > pa->log->range.end;
}

static bool lacks_offset(const struct group_partition *pa)
{
	return pa->offset < 0 && pa->lag != 0 && !pa->is_unassigned && !pa->is_stuck &&
		!pa->has_share_state;
}

static bool lacks_share_lag(const struct group_partition *pa)
{
	return pa->has_share_state && share_may_have_lag(pa) && pa->log->range.end >= 0;
}

static bool is_left(const struct group_partition *pa)
{
	return pa->is_left;
}

#define REPAIR_CLUSTER "The application isn't the cause. View 1 shows what to repair."
#define SEE_TRANSACTIONS \
	"Run kafops transactions. It shows whether the transaction hangs, and can abort it."

static const struct {
	const char *why, *help;
} blockers[GROUP_BLOCKERS] = {
	[BLOCKED_BY_NO_LEADER] = { "no leader", REPAIR_CLUSTER },
	[BLOCKED_BY_MIN_ISR] = { "under min ISR, so readers get no new records", REPAIR_CLUSTER },
	[BLOCKED_BY_TRANSACTION] = { NULL,
		SEE_TRANSACTIONS
		" Only read_committed consumers wait. For others, {peek} on the partition." },
	[BLOCKED_BY_PENDING_COMMIT] = { "an open transaction holds the group's commit (see kafops "
					"transactions)",
		SEE_TRANSACTIONS },
	[BLOCKED_BY_OFFSETS_TOPIC] = { "commits fail, because " OFFSETS_TOPIC " is under min ISR",
		REPAIR_CLUSTER },
};

static void explain_blocked(struct explaining *ex)
{
	struct found_partitions blocked = find(ex, is_blocked);
	const struct partition_log *log = blocked.first->log;

	if (blocked.first->blocker == BLOCKED_BY_TRANSACTION)
		say(ex,
			"%s %d: an open transaction at offset %lld blocks readers (see kafops "
			"transactions)",
			log->topic, log->partition, (long long)log->range.stable);
	else
		say(ex, "%s %d: %s", log->topic, log->partition,
			blockers[blocked.first->blocker].why);
	if (blocked.n > 1)
		say(ex, "%s blocked", str_counted(ex->ar, blocked.n - 1, "more partition"));
}

#define SHARE_REPLICAS "share.coordinator.state.topic.replication.factor"

/* The replicas that SHARE_STATE_TOPIC would get. 0: unknown, or enough brokers are up. */
static int32_t unmet_share_replicas(const struct explaining *ex)
{
	const struct broker *br = cluster_broker_find(ex->cl, ex->gr->coordinator);
	const char *setting = br ? broker_setting(br, SHARE_REPLICAS) : NULL;
	int32_t n = setting ? typed_number(setting, SIZE_MAX) : 0;

	return n > (int32_t)cluster_brokers_up(ex->cl) ? n : 0;
}

static void explain_share_state(struct explaining *ex)
{
	int32_t n_replicas = unmet_share_replicas(ex);

	if (cluster_topic_find(ex->cl, SHARE_STATE_TOPIC))
		say(ex, SHARE_STATE_TOPIC " is offline or under min ISR");
	else if (n_replicas > 0)
		say(ex, "Kafka can't create " SHARE_STATE_TOPIC " with %d replicas on %s",
			n_replicas, str_counted(ex->ar, cluster_brokers_up(ex->cl), "broker"));
	else
		say(ex, "the brokers list no " SHARE_STATE_TOPIC ", which a share group needs");
}

static const char *help_for_share_state(const struct explaining *ex)
{
	size_t n_up = cluster_brokers_up(ex->cl);

	if (cluster_topic_find(ex->cl, SHARE_STATE_TOPIC))
		return REPAIR_CLUSTER;
	if (unmet_share_replicas(ex) == 0)
		return "Look for " SHARE_STATE_TOPIC " in the coordinator's log. Kafka creates it "
		       "only if as many brokers are up as " SHARE_REPLICAS " says.";
	return arena_printf(ex->ar,
		"Start more brokers. Or set " SHARE_REPLICAS "=%zu and "
		"share.coordinator.state.topic.min.isr=%d in each broker's file, and restart the "
		"brokers.",
		n_up, n_up > 2 ? 2 : 1);
}

static void explain_assignment(struct explaining *ex)
{
	struct found_partitions wrong = find(ex, is_misassigned), none = find(ex, is_unassigned);

	if (ex->gr->has_mixed_subscriptions && wrong.n + none.n > 0)
		say(ex, "the members' subscriptions differ");
	if (wrong.n > 0)
		say(ex, "%s: the member doesn't subscribe to this topic", wrong.names);
	if (none.n > 0)
		say(ex, "no member reads %s", none.names);
}

static void explain_stuck(struct explaining *ex)
{
	struct found_partitions stuck = find(ex, is_stuck),
				unfetched = find(ex, is_stuck_unfetched);
	const struct consumer_group *gr = ex->gr;
	bool blames_application =
		stuck.n == gr->sum.n && cluster_unwritable_partitions(ex->cl) == 0;
	bool reads_others = false;

	for (size_t i = 0; i < gr->n_parts; i++)
		reads_others |= gr->parts[i].member == stuck.first->member &&
			gr->parts[i].moved.ms > stuck.first->still.ms;
	const char *member = stuck.has_one_member
		? member_text(&gr->members[stuck.first->member], ex->ar)
		: NULL;

	if (member && stuck.n > 1 && !reads_others)
		say(ex, "member %s makes no progress on %s", member, stuck.names);
	else if (stuck.n > 1)
		say(ex, "%s make no progress%s", stuck.names,
			blames_application ? ", probably because of the application" : "");
	else if (stuck.first->offset < 0 && stuck.first->has_share_state)
		say(ex, "%s makes no progress", stuck.names);
	else if (stuck.first->offset < 0)
		say(ex, "%s gets records, but has no commit", stuck.names);
	else
		say(ex, "%s stays at offset %lld", stuck.names, (long long)stuck.first->offset);
	if (member && reads_others)
		say(ex, "its member %s commits other partitions", member);
	else if (member && stuck.n == 1)
		say(ex, "its member is %s", member);
	if (unfetched.n == stuck.n && gr->type != GROUP_SHARE)
		say(ex, "can't tell whether a record is there: %s",
			why_unfetched(ex->cl->traffic, unfetched.first, READ_COMMITTED));
}

static void explain_rebalance(struct explaining *ex)
{
	const struct consumer_group *gr = ex->gr;
	struct found_partitions stuck = find(ex, is_stuck);

	if (gr->n_departures > 1 && gr->departed.id)
		say(ex, "members left %u times, last %s", gr->n_departures,
			member_text(&gr->departed, ex->ar));
	else if (gr->n_members > 0 && !str_same(gr->kafka_state, "Stable"))
		say(ex, "the rebalance is waiting for a member");
	else
		say(ex, "its members keep changing");
	if (stuck.n > 0)
		say(ex, "no progress on %s", stuck.names);
}

static const char *rate_text(double rate, struct arena *ar)
{
	return rate < 10 ? arena_printf(ar, "%.1f", rate)
			 : arena_strdup(ar, UNITS_COUNT((int64_t)(rate + 0.5)));
}

static void explain_rates(struct explaining *ex)
{
	struct group_rates rates = group_rates_of(ex->gr);
	struct found_partitions behind = find(ex, is_behind);

	if (ex->gr->state == GROUP_OK && group_time_left(ex->gr, ex->gr->sum.lag) == NEVER_MS)
		say(ex, "never catches up");
	if (rates.is_known)
		say(ex, "reads %s/s of %s/s written", rate_text(rates.read, ex->ar),
			rate_text(rates.written, ex->ar));
	if (behind.n > 0 && behind.has_one_member && ex->gr->n_members > 1)
		say(ex, "only member %s is behind",
			member_text(&ex->gr->members[behind.first->member], ex->ar));
}

static void explain_stop(struct explaining *ex)
{
	wall_ms expiry = group_expiry(ex->cl, ex->gr);
	dur_ms left = expiry.ms - ex->cl->traffic->seen.ms;

	say(ex, "%s", ex->gr->type == GROUP_SIMPLE ? "no commits" : "no members");
	if (expiry.ms && left > 0 && left < SOON_MS)
		say(ex, "its offsets expire in %s", UNITS_DUR(left));
}

static void explain_state(struct explaining *ex)
{
	const struct consumer_group *gr = ex->gr;
	struct found_partitions lost = find(ex, has_lost);

	if (gr->state == GROUP_LOSING_DATA && lost.n > 0)
		say(ex, "%s deleted unread from %s",
			str_counted(ex->ar,
				(uint64_t)group_sum_of(gr, ex->filter, ex->cl->traffic->seen).lost,
				"record"),
			lost.names);
	if (find(ex, is_blocked).n > 0)
		explain_blocked(ex);
	if (find(ex, awaits_share_state).n > 0)
		explain_share_state(ex);
	explain_assignment(ex);
	if (gr->state == GROUP_REBALANCING)
		explain_rebalance(ex);
	else if (find(ex, is_stuck).n > 0)
		explain_stuck(ex);
	else if (gr->state == GROUP_STOPPED ||
		(gr->state == GROUP_LOSING_DATA && gr->n_members == 0))
		explain_stop(ex);
	else if (gr->is_between_runs)
		say(ex, "commits regularly, after pauses of %s", UNITS_DUR(gr->past.pause));
	else if (gr->state != GROUP_UNKNOWN && gr->n_behind > 0)
		explain_rates(ex);
}

static void explain_clock(struct explaining *ex)
{
	dur_ms left = ex->gr->state != GROUP_LOSING_DATA
		? group_until_loss(ex->cl, ex->gr, ex->filter)
		: -1;

	if (left >= 0 && left < SOON_MS)
		say(ex, "data can be lost %s%s", left > 0 ? "in " : "now",
			left > 0 ? UNITS_AGE(left) : "");
}

const char *no_offsets_text(const struct consumer_group *gr)
{
	if (gr->type == GROUP_CONNECT)
		return "Connect and MirrorMaker workers keep no offsets in their group";
	return "it has no offsets and no partitions";
}

const char *group_why(const struct cluster *cl, const struct consumer_group *gr,
	struct topic_filter filter, bool has_clock, struct arena *ar)
{
	struct explaining ex = { .cl = cl, .gr = gr, .filter = filter, .ar = ar };
	struct found_partitions found;

	if (!gr->is_current)
		return gr->failure ? gr->failure : "not queried";
	strbuf_init(&ex.out);
	if (has_clock)
		explain_clock(&ex);
	explain_state(&ex);
	if ((found = find(&ex, lacks_end)).n > 0)
		say(&ex, "lag of %s unknown: %s", found.names, log_failure(cl, found.first->log));
	if ((found = find(&ex, is_beyond_end)).n > 0)
		say(&ex, "offset beyond the end of %s", found.names);
	if ((found = find(&ex, lacks_offset)).n > 0)
		say(&ex, "no commit yet on %s", found.names);
	if ((found = find(&ex, lacks_share_lag)).n > 0)
		say(&ex, "Kafka reports no lag for %s", found.names);
	if ((found = find(&ex, passes_aborted)).n > 0)
		say(&ex, "aborted records come next in %s, which only read_uncommitted gets",
			found.names);
	if ((found = find(&ex, is_left)).n > 0)
		say(&ex, "no longer reads %s", found.names);
	if (group_may_lack_offsets(cl->traffic, gr))
		say(&ex, "no offsets on the topics that this login may describe");
	else if (group_keeps_no_offsets(cl->traffic, gr))
		say(&ex, "%s", no_offsets_text(gr));
	const char *why = strbuf_to_arena(&ex.out, ar);

	return *why ? why : NULL;
}

/* ---- what happens next, and what helps ---- */

static void put_policy(struct strbuf *out, const struct consumer_group *gr, struct arena *ar)
{
	int64_t at_stake = 0;

	for (size_t i = 0; gr->type != GROUP_SHARE && i < gr->n_parts; i++)
		if (partition_depends_on_policy(&gr->parts[i]))
			at_stake += group_next_read(&gr->parts[i], READ_COMMITTED).at_stake;
	if (at_stake > 0)
		strbuf_printf(out,
			"With auto.offset.reset=latest, Java's default, it skips up to %s. With "
			"earliest, it reads the whole log. ",
			str_counted(ar, (uint64_t)at_stake, "record"));
}

static void put_loss(struct strbuf *out, const struct cluster *cl, const struct consumer_group *gr)
{
	dur_ms loss = group_until_loss(cl, gr, (struct topic_filter){ 0 });

	if (gr->state == GROUP_LOSING_DATA)
		return;
	if (loss == 0)
		strbuf_put(out, "Retention can delete unread records at any moment. ");
	else if (loss > 0 && loss != NEVER_MS)
		strbuf_printf(out, "Retention can delete unread records in %s. ", UNITS_DUR(loss));
	else if (loss < 0 && gr->state <= GROUP_STOPPED)
		strbuf_put(out, "The time until retention deletes unread records is unknown. ");
}

const char *group_next_text(
	const struct cluster *cl, const struct consumer_group *gr, wall_ms now, struct arena *ar)
{
	dur_ms left = group_time_left(gr, gr->sum.lag);
	wall_ms expiry = group_expiry(cl, gr);
	SCOPED_STRBUF(out);

	if (!gr->is_current)
		return NULL;
	if (left > 0 && left != NEVER_MS)
		strbuf_printf(&out, "It catches up in %s. ", UNITS_DUR(left));
	else if (left == NEVER_MS)
		strbuf_put(&out, "At these rates it never catches up. ");
	put_policy(&out, gr, ar);
	put_loss(&out, cl, gr);
	if (expiry.ms > now.ms && gr->n_parts > 0 && gr->state != GROUP_OK)
		strbuf_printf(&out, "Its offsets expire in %s. ", UNITS_DUR(expiry.ms - now.ms));
	return out.len > 0 ? arena_strndup(ar, out.s, out.len - 1) : NULL;
}

/* A restart alone would leave these partitions to auto.offset.reset. */
static const char *help_to_start(const struct explaining *ex)
{
	struct found_partitions found = find(ex, partition_depends_on_policy);

	if (found.n == 0 || ex->gr->type == GROUP_SHARE)
		return NULL;
	return arena_printf(ex->ar,
		"To miss no remaining record, %s{reset-offsets} on %s, and type earliest. Then "
		"start the "
		"application.",
		ex->gr->n_members > 0 ? "stop the group, " : "",
		found.n > 1 ? "each partition that /outside lists" : found.names);
}

/* A skip costs a record, so every other cause comes first. */
static const char *help_for_stuck(const struct explaining *ex)
{
	size_t n_unwritable = cluster_unwritable_partitions(ex->cl);
	bool lacks_member = find(ex, is_stuck_unassigned).n > 0;
	struct found_partitions stuck = find(ex, is_stuck);
	const char *start = help_to_start(ex);

	if (find(ex, is_misassigned).n > 0 || (lacks_member && ex->gr->has_mixed_subscriptions))
		return "Subscribe all members to the same topics, or use one group for each "
		       "subscription.";
	if (start)
		return start;
	if (lacks_member)
		return "Restart a member, so that the group assigns all partitions.";
	if (n_unwritable > 0)
		return arena_printf(ex->ar,
			"Repair the cluster first (view 1). The application may be waiting to "
			"write to %s offline or under min ISR.",
			n_unwritable == 1 ? "a partition that is" : "partitions that are");
	if (find(ex, is_stuck_at_record).n == 0 || ex->cl->is_replayed)
		return "Look for the offset in the member's log.";
	return arena_printf(ex->ar,
		"%s. {Peek} on the partition to see the record, and to skip it if it is bad.",
		stuck.n > 1 ? "Find the partition that fails in the member's log"
			    : "Look for the offset in the member's log");
}

const char *group_help_text(
	const struct cluster *cl, const struct consumer_group *gr, struct arena *ar)
{
	struct explaining ex = { .cl = cl, .gr = gr, .ar = ar };
	const char *start = gr->is_current ? help_to_start(&ex) : NULL;
	struct found_partitions blocked = find(&ex, is_blocked);

	switch (group_state_of(gr)) {
	case GROUP_LOSING_DATA:
		return arena_printf(ar,
			"To raise the retention, {retention on the topic|run kafops configs}. %s",
			start ? start : "");
	case GROUP_BLOCKED:
		if (gr->is_current && find(&ex, awaits_share_state).n > 0)
			return help_for_share_state(&ex);
		if (!gr->is_current || blocked.n == 0)
			return REPAIR_CLUSTER;
		return blockers[blocked.first->blocker].help;
	case GROUP_STUCK:
		return help_for_stuck(&ex);
	case GROUP_REBALANCING:
		return "Look in the members' logs for a crash, or for polls further apart than "
		       "max.poll.interval.ms.";
	case GROUP_SLOW:
		return gr->n_members < gr->sum.n
			? "Add members, or make them faster."
			: "Make the members faster. An extra member would get no partition.";
	case GROUP_STOPPED:
		if (start)
			return start;
		if (group_until_loss(cl, gr, ex.filter) == 0)
			return "Start its application now, or raise the retention: {retention on "
			       "the topic|run kafops configs}.";
		return "Start its application, unless the group is no longer needed.";
	default:
		return start;
	}
}

/* ---- many groups ---- */

const char *group_counts_text(const struct traffic *tr, enum group_state last, struct arena *ar)
{
	SCOPED_STRBUF(out);

	for (enum group_state state = 0; state <= last; state++)
		if (tr->by_state[state] > 0 && state != GROUP_UNKNOWN)
			strbuf_printf(&out, "%s%s %s", out.len > 0 ? ", " : "",
				UNITS_COUNT((int64_t)tr->by_state[state]), group_state_name(state));
	return strbuf_to_arena(&out, ar);
}
