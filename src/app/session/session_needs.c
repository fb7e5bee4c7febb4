/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the declared needs, and passes those that polls serve to the kafka thread. */
#include "base/array.h"
#include "base/mem.h"
#include "core/cluster/health.h"
#include "core/rates/full_dirs.h"
#include "core/rounds/activity.h"
#include "core/rounds/narrow.h"
#include "io/clock.h"
#include "io/kafka/kclient.h"
#include "io/polls/poll.h"
#include "io/zookeeper/zk.h"
#include "session_parts.h"

/* Polls are more frequent for HOT_MS: of topics after a new marker, of log dirs after a change. */
enum { HOT_MS = 30000 };

/* {0} if the time is over. */
static mono_ms hot_until(wall_ms since)
{
	dur_ms left = since.ms + HOT_MS - clock_wall().ms;

	return (mono_ms){ left <= 0 ? 0 : clock_mono().ms + (left < HOT_MS ? left : HOT_MS) };
}

/* A removed marker is of interest until the controller lists the topic again. */
static bool is_followed(const struct deletion_history *history)
{
	bool is_listed = history->ctrl_lists == KNOW_PRESENT && history->ctrl_polls >= 3;

	return history->end == HISTORY_OPEN || (history->end == HISTORY_MARKER_GONE && !is_listed);
}

/* hosts[i] belongs to cl->brokers[i]. */
static void add_hosts(struct poll_subject *hosts, const struct cluster *cl,
	const struct deletion_history *history)
{
	mono_ms hot = hot_until(history->changed);

	for (size_t i = 0; i < history->n_replicas; i++) {
		size_t at = cluster_broker_place(cl, history->replicas[i].broker);

		if (at == cl->n_brokers || cl->brokers[at]->id != history->replicas[i].broker)
			continue;
		hosts[at].broker = history->replicas[i].broker;
		hosts[at].hot_until = mono_latest(hosts[at].hot_until, hot);
	}
}

/* The topics that are queued for deletion, and the brokers whose log dirs are read often. */
static void need_subjects(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	const struct need_list *declared = session_needs(ss);
	bool lacks_reports =
		ss->live.rounds.spares_sizes && needs_follow_sizes(cl->traffic, declared);
	struct needs *needs = &ss->live.needs;
	struct poll_subject *hosts = mem_array(cl->n_brokers + 1, sizeof(*hosts));
	struct poll_subject *topics = mem_array(cl->n_histories + 1, sizeof(*topics));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool is_often = broker_is_nearly_full(br) ||
			(lacks_reports && broker_needs_reports(br, declared));

		hosts[i].broker = is_often ? br->id : BROKER_NONE;
	}
	for (size_t i = 0; i < cl->n_histories; i++) {
		const struct deletion_history *history = cl->histories[i];

		if (!is_followed(history))
			continue;
		topics[n].topic = history->topic;
		topics[n++].hot_until =
			hot_until(history->request.id ? history->changed : history->first_seen);
		add_hosts(hosts, cl, history);
	}
	if (behaviour_of(cl)->has_znodes)
		poll_subjects_fill(&needs->subjects[POLL_QUEUED], topics, n);
	else if (ss->live.may_validate)
		poll_subjects_fill(&needs->subjects[POLL_DELETION_QUEUE], topics, n);
	poll_subjects_fill(&needs->subjects[POLL_DISKS], hosts, cl->n_brokers);
	needs->has_subjects = true;
	mem_free(&topics);
	mem_free(&hosts);
}

/* Without ZooKeeper, deletions come from the memory, which is read with the first Metadata. */
static bool knows_deletions(const struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);

	if (behaviour_of(cl)->has_znodes)
		return cluster_deletion_queue(cl, NULL) != KNOW_UNKNOWN;
	return cl->metadata_fact.know != KNOW_UNKNOWN || cl->asked_fact.know != KNOW_UNKNOWN;
}

/*
 * The topics with a leaderless partition whose eligible replicas are unknown or old. An answer has
 * only one page. The version falls with each page, so the next page is requested at once.
 */
static void need_eligible(struct needs *needs, const struct cluster *cl)
{
	uint32_t n_offline = topic_count(&cl->totals, PT_OFFLINE);
	dur_ms refresh = ELIGIBLE_REFRESH_MS + (dur_ms)cl->n_partitions / 4;
	struct poll_subject topics[POLL_SUBJECTS_MAX];
	mono_ms now = clock_mono();
	size_t n = 0, n_due = 0;

	for (size_t t = 0; n_offline > 0 && t < cl->n_topics && n < POLL_SUBJECTS_MAX; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t p = 0; topic_count(&tp->counts, PT_OFFLINE) && p < tp->n_parts; p++) {
			const struct partition *pt = &tp->parts[p];

			if (pt->leader >= 0 ||
				(pt->eligible && mono_since(now, pt->eligible->seen) < refresh))
				continue;
			n_due++;
			if (n == 0 || topics[n - 1].topic != tp->name)
				topics[n++] =
					(struct poll_subject){ tp->name, .partition = pt->id };
		}
	}
	for (size_t i = 0; i < n; i++)
		topics[i].version = (int64_t)n_due;
	poll_subjects_fill(&needs->subjects[POLL_ELIGIBLE], topics, n);
}

/* Metadata has an offline replica on a broker whose log dirs were all online at the last poll. */
static bool has_unseen_failed_dir(const struct cluster *cl, const struct topic *tp)
{
	if (topic_count(&tp->counts, PT_UNDER) + topic_count(&tp->counts, PT_OFFLINE) == 0)
		return false;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		for (size_t i = 0; pt->reported && i < pt->reported->n_offline; i++) {
			const struct broker *br = cluster_broker_find(cl, pt->reported->offline[i]);

			if (br && br->up && br->disks && disks_offline(br->disks) == 0)
				return true;
		}
	}
	return false;
}

/* The next regular poll can be minutes away, and a restart before it would hide the failure. */
static void need_failed_dirs(struct live *li, const struct cluster *cl)
{
	enum { CHECK_EVERY_MS = 500 };
	mono_ms now = clock_mono();
	bool is_hurt =
		topic_count(&cl->totals, PT_UNDER) + topic_count(&cl->totals, PT_OFFLINE) > 0;

	if (!is_hurt || now.ms < li->next_dir_check.ms)
		return;
	li->next_dir_check.ms = now.ms + CHECK_EVERY_MS;
	for (size_t i = 0; i < cl->n_topics; i++) {
		if (has_unseen_failed_dir(cl, cl->topics[i])) {
			li->needs.sizes_from = now;
			li->next_dir_check.ms = now.ms + HOT_MS;
			return;
		}
	}
}

bool session_awaits_eligible(const struct session *ss)
{
	enum know know = session_cluster(ss)->eligible_fact.know;

	return ss->live.needs.subjects[POLL_ELIGIBLE].n > 0 &&
		(know == KNOW_UNKNOWN || know == KNOW_PRESENT);
}

static bool has_urgent_need(const struct session *ss)
{
	const struct need_list *needs = session_needs(ss);

	for (size_t i = 0; i < needs->n; i++)
		if (needs->v[i].is_urgent)
			return true;
	return false;
}

/* With NEED_RECENT, the next reading arrives before the last one is too old. */
static void need_evidence(
	struct needs *needs, const struct cluster *cl, const struct need_list *declared)
{
	enum { REFRESH_MS = 1500 };
	dur_ms reading = cl->metadata_fact.round_trip;
	mono_ms from = mono_latest(needs->metadata_from, cl->outdated_at);

	needs->question = mono_latest(needs->question, cl->doubt_ended_at);
	for (size_t i = 0; i < declared->n; i++)
		needs->question = mono_latest(needs->question, declared->v[i].metadata_from);
	from = mono_latest(from, needs->question);
	/* The other brokers have their own pace, so their confirmation can be the older fact. */
	mono_ms as_of = cluster_as_of(cl);

	if (cl->confirmation.is_required && !behaviour_of(cl)->has_quorum)
		as_of = mono_earliest(as_of, cl->confirmation.as_of);
	dur_ms age = mono_since(cl->now, mono_latest(from, as_of));

	/* Only a later answer shows that the brokers have filled their caches. */
	bool needs_recent = needs_have(declared, NEED_RECENT) || cl->is_cache_partial;

	if (needs_recent && age > REFRESH_MS + 2 * reading)
		from = cl->now;
	needs->metadata_from = from;
}

static unsigned polls_on_view(const struct session *ss)
{
	const struct need_list *declared = session_needs(ss);
	unsigned asks = 0;

	for (size_t i = 0; i < declared->n; i++)
		asks |= declared->v[i].asks;
	if (needs_have(declared, NEED_SIZES) && !ss->live.rounds.spares_sizes)
		asks |= ASK_DISKS;
	return asks;
}

void live_pass_needs(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	bool has_changed =
		model_changes(ss->model).bits & (CHG_DELETIONS | CHG_CLUSTER | CHG_DISKS);
	struct live *li = &ss->live;
	struct needs *needs = &li->needs;
	/* An inquiry precedes a deletion, which needs current log dirs. So does a run. */
	bool is_busy = li->inquiry.fn != NULL || has_urgent_need(ss);

	has_changed |= li->rounds.spares_sizes; /* the subjects then follow the rows on view */
	li->rounds.spares_sizes =
		rounds_spare_sizes(&li->rounds.round.limits, cl, session_needs(ss));
	needs->often = polls_on_view(ss);
	if (li->kafka == NULL)
		return;
	needs->is_idle = li->is_away && !has_urgent_need(ss);
	needs->has_controller = behaviour_of(cl)->has_znodes &&
		fact_is_confirmed(cl, &cl->controller_fact) && cl->controller.broker != BROKER_NONE;
	needs->controller = cl->controller.broker;
	needs->controller_term = cl->zk.controller_since.ms;
	needs->controller_progress = cl->controller_wrote.ms / 1000; /* one wake-up a second */
	needs->quiet_from = is_busy ? (mono_ms){ 0 } : cluster_quiet_from(cl);
	/* The first round of a batch command waits for the queue, even if the queue is empty. */
	if (knows_deletions(ss) && (!needs->has_subjects || has_changed))
		need_subjects(ss);
	if (behaviour_of(cl)->empties_isr)
		need_eligible(needs, cl);
	need_evidence(needs, cl, session_needs(ss));
	need_failed_dirs(li, cl);
	configs_choose(ss);
	kclient_need(li->kafka, needs);
}

/* ---- declarations ---- */

/* Metadata of all topics is rare in a large cluster, so these topics are polled in between. */
static void need_partitions(struct live *li, const struct need_list *declared)
{
	struct poll_subjects *polled = &li->needs.subjects[POLL_TOPICS];
	const struct need *need;
	const char **names = NULL;
	size_t n = 0, cap = 0;
	bool is_urgent = false;

	for (size_t at = 0; (need = need_next(declared, NEED_PARTITIONS, &at));) {
		size_t most = need->is_urgent ? SIZE_MAX : POLL_SUBJECTS_MAX;

		for (size_t i = 0; i < need->n_topics && i < most; i++)
			*array_push(names, n, cap) = need->topics[i];
		is_urgent |= need->is_urgent && need->n_topics > 0;
	}
	if (li->zk)
		zk_want(li->zk, names, n);
	poll_subjects_fill_topics(polled, names, n);
	/* A run also needs to know that nothing has changed. */
	if (is_urgent)
		polled->v[0].hot_until.ms = INT64_MAX;
	mem_free(&names);
}

static void need_marks(struct needs *needs, const struct need_list *declared)
{
	struct poll_subject *marks = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; i < declared->n; i++)
		for (size_t k = 0; k < declared->v[i].marks.n; k++)
			*array_push(marks, n, cap) = declared->v[i].marks.v[k];
	for (enum poll_kind kind = POLL_END_OFFSETS; kind <= POLL_FIRST_RECORDS; kind++)
		poll_subjects_fill(&needs->subjects[kind], marks, n);
	mem_free(&marks);
}

uint32_t session_refresh_groups(struct session *ss, dur_ms after)
{
	struct rounds *ro = &ss->live.rounds;

	ro->requested = mono_earliest(ro->requested, (mono_ms){ clock_mono().ms + after });
	return session_cluster(ss)->traffic->round + 1;
}

void session_declare(struct session *ss, const void *owner, struct need_list *needs)
{
	const struct need_list *declared = session_needs(ss);
	struct live *li = &ss->live;

	if (needs_are_new(needs, declared))
		session_refresh_groups(ss, 0);
	if (session_cluster(ss)->traffic->is_narrow)
		li->rounds.has_new_rows |= needs_add_topic(needs, declared, NEEDS_OF_SHOWN_LOGS);
	if (!declarations_take(&ss->declared, owner, needs))
		return;
	if (!li->rounds.begun.ms && needs_have(declared, NEEDS_OF_FULL_ROUNDS))
		li->rounds.begun = clock_mono();
	for (size_t i = 0; i < declared->n; i++) {
		li->needs.sizes_from = mono_latest(li->needs.sizes_from, declared->v[i].sizes_from);
		li->needs.settings_from =
			mono_latest(li->needs.settings_from, declared->v[i].settings_from);
	}
	li->rounds.has_due_activity = activity_is_due(session_cluster(ss), declared);
	need_partitions(li, declared);
	need_marks(&li->needs, declared);
	li->configs.next_choice = (mono_ms){ 0 };
	live_pass_needs(ss);
}

void session_need(struct session *ss, const void *owner, struct need need)
{
	struct need_list needs = { 0 };

	need_add(&needs, need);
	session_declare(ss, owner, &needs);
}

void session_withdraw(struct session *ss, const void *owner)
{
	session_declare(ss, owner, &(struct need_list){ 0 });
}

void session_set_away(struct session *ss, bool is_away)
{
	if (is_away == ss->live.is_away)
		return;
	ss->live.is_away = is_away;
	live_pass_needs(ss);
}

bool session_is_looking_away(const struct session *ss)
{
	return ss->live.needs.is_idle && ss->live.configs.is_on;
}
