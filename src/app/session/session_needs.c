/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the snapshot of what the session needs from the brokers, and passes it on. */
#include "base/mem.h"
#include "core/cluster/health.h"
#include "core/run/driver.h"
#include "io/clock.h"
#include "io/kafka/kclient.h"
#include "io/polls/poll.h"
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

/* The topics that are queued for deletion, and the log dirs of their brokers. */
static void need_deletions(struct needs *needs, const struct cluster *cl, bool may_validate)
{
	struct poll_subject *hosts = mem_array(cl->n_brokers + 1, sizeof(*hosts));
	struct poll_subject *topics = mem_array(cl->n_histories + 1, sizeof(*topics));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		hosts[i].broker = BROKER_NONE;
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
	else if (may_validate)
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

bool session_awaits_eligible(const struct session *ss)
{
	enum know know = session_cluster(ss)->eligible_fact.know;

	return ss->live.needs.subjects[POLL_ELIGIBLE].n > 0 &&
		(know == KNOW_UNKNOWN || know == KNOW_PRESENT);
}

void live_pass_needs(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	bool has_changed = model_changes(ss->model).bits & (CHG_DELETIONS | CHG_CLUSTER);
	struct live *li = &ss->live;
	struct needs *needs = &li->needs;
	/* An inquiry precedes a deletion, which needs current log dirs. So does a run. */
	bool is_busy = li->inquiry.fn != NULL || li->follows_moves;

	if (li->kafka == NULL)
		return;
	needs->has_controller = behaviour_of(cl)->has_znodes &&
		fact_is_confirmed(cl, &cl->controller_fact) && cl->controller.broker != BROKER_NONE;
	needs->controller = cl->controller.broker;
	needs->quiet_from = is_busy ? (mono_ms){ 0 } : cluster_quiet_from(cl);
	/* The first round of a batch command waits for the queue, even if the queue is empty. */
	if (knows_deletions(ss) && (!needs->has_subjects || has_changed))
		need_deletions(needs, cl, li->may_validate);
	if (behaviour_of(cl)->empties_isr)
		need_eligible(needs, cl);
	configs_choose(ss);
	kclient_need(li->kafka, needs);
}

/* Metadata of all topics is rare in a large cluster, so these topics are polled in between. */
void live_need_topics(struct live *li)
{
	size_t n = li->viewed.n + li->moved.n;
	const char **names = mem_array(n + 1, sizeof(*names));

	for (size_t i = 0; i < n; i++)
		names[i] = i < li->viewed.n ? li->viewed.v[i].topic
					    : li->moved.v[i - li->viewed.n].topic;
	poll_subjects_fill_topics(&li->needs.subjects[POLL_TOPICS], names, n);
	/* A run also needs to know that nothing has changed. */
	if (li->moved.n > 0 && li->needs.subjects[POLL_TOPICS].n > 0)
		li->needs.subjects[POLL_TOPICS].v[0].hot_until.ms = INT64_MAX;
	mem_free(&names);
}

void session_follow_runs(struct session *ss, const struct run_needs *runs)
{
	struct poll_subjects *subjects = ss->live.needs.subjects;
	size_t n = runs->of[NEEDS_CONFIGS].n;
	const char **names = mem_array(n + 1, sizeof(*names));

	for (enum poll_kind kind = POLL_END_OFFSETS; kind <= POLL_FIRST_RECORDS; kind++)
		poll_subjects_fill(
			&subjects[kind], runs->of[NEEDS_MARKS].v, runs->of[NEEDS_MARKS].n);
	poll_subjects_fill(
		&ss->live.moved, runs->of[NEEDS_PARTITIONS].v, runs->of[NEEDS_PARTITIONS].n);
	live_need_topics(&ss->live);
	for (size_t i = 0; i < n; i++)
		names[i] = runs->of[NEEDS_CONFIGS].v[i].topic;
	session_need_configs(ss, CONFIGS_FOR_RUNS, names, n);
	mem_free(&names);
	live_pass_needs(ss);
}
