/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Chooses the topics whose configs kafops requests from the brokers when it has no ZooKeeper.
 *
 * Each topic costs the broker one read in ZooKeeper. So kafops reads the needed topics first, and
 * repeats them at a limited rate. A console fills in the others slowly. When nothing is due, one
 * topic stays in the snapshot, because its answers show that ZooKeeper works.
 *
 * A KRaft broker reads no ZooKeeper, but a topic costs it up to 2 ms. There, a change hint makes
 * the configs due, and a batch command that changes nothing shares its topics among the brokers.
 */
#include "base/mem.h"
#include "core/cluster/health.h"
#include "core/cluster/outcome.h"
#include "core/throttles/throttle.h"
#include "io/clock.h"
#include "io/files/unanswered.h"
#include "io/polls/poll.h"
#include "session_parts.h"

enum {
	CHOOSE_EVERY_MS = 100,
	WALKED_SHARE = 8,
	FILL_TOPICS = 50,
	FILL_EVERY_MS = 1000,
	UNKNOWN_TOPIC_MS = 1000, /* a new topic reaches the brokers' caches at different times */
	REFUSED_MS = 30000,
	/* On a loaded machine, a change can look like a tick. */
	UNHINTED_TIMES = 20,
	UNHINTED_MOST_MS = 300000
};

/* A config is read again after `least`, or after `per_topic` times the number of topics. */
struct config_refresh {
	dur_ms least, per_topic;
	bool needs_hint;
};

static const struct config_refresh refresh_of_run = { 1000, 10, false };
static const struct config_pace {
	struct config_refresh view, troubled, rest;
} pace_by_clock = { { 5000, 50, false }, { 30000, 0, false }, { 300000, 100, false } },
  pace_by_hint = { { 500, 100, true }, { 30000, 400, true }, { 300000, 400, true } };

enum fill_rank { RANK_MOVING, RANK_UNDER, RANK_REST };

struct config_batch {
	struct poll_subject v[POLL_SUBJECTS_MAX];
	size_t n;
};

static const struct config_pace *pace_of(const struct config_needs *configs)
{
	return configs->hinted.ms ? &pace_by_hint : &pace_by_clock;
}

static bool is_due(const struct config_needs *configs, const struct topic *tp,
	const struct config_refresh *rule, size_t n_topics, mono_ms now)
{
	dur_ms refresh = dur_longer(rule->least, rule->per_topic * (dur_ms)n_topics);

	if (rule->needs_hint && tp->config_asked.ms > configs->hinted.ms)
		refresh =
			dur_longer(refresh, dur_sooner(UNHINTED_TIMES * refresh, UNHINTED_MOST_MS));
	if (tp->config_fact.know == KNOW_UNKNOWN)
		refresh = dur_sooner(refresh, UNKNOWN_TOPIC_MS);
	if (tp->config_fact.know == KNOW_UNREADABLE)
		refresh = dur_longer(refresh, REFUSED_MS);
	return !tp->config_asked.ms || mono_since(now, tp->config_asked) >= refresh;
}

/* With a new version, the kafka thread asks at once, also for a topic of its last request. */
static void add(struct config_batch *batch, const struct topic *tp, int64_t since)
{
	if (batch->n < POLL_SUBJECTS_MAX)
		batch->v[batch->n++] = (struct poll_subject){ .topic = tp->name,
			.version = tp->config_asked.ms + since };
}

/* The `version` of each subject is the time from which an answer counts. */
static void add_unread(
	struct config_batch *batch, const struct cluster *cl, const struct poll_subjects *subjects)
{
	for (size_t i = 0; i < subjects->n; i++) {
		const struct topic *tp = cluster_topic_find(cl, subjects->v[i].topic);

		if (tp && tp->config_asked.ms <= subjects->v[i].version)
			add(batch, tp, subjects->v[i].version);
	}
}

/*
 * The topic at `i` of a need; NULL: it doesn't exist. `i` must rise from call to call, and `*at` is
 * 0 at first. Both lists are sorted, so a large need is faster to walk than to look up.
 */
static const struct topic *needed_topic(
	const struct cluster *cl, const struct need *need, size_t i, size_t *at)
{
	if (need->n_topics < cl->n_topics / WALKED_SHARE)
		return cluster_topic_find(cl, need->topics[i]);
	for (; *at < cl->n_topics; (*at)++) {
		int order = topic_name_cmp(cl->topics[*at]->name, need->topics[i]);

		if (order == 0)
			return cl->topics[(*at)++];
		if (order > 0)
			break;
	}
	return NULL;
}

static void add_needed(
	struct config_batch *batch, const struct session *ss, const struct need *need, mono_ms now)
{
	const struct config_needs *configs = &ss->live.configs;
	const struct config_refresh *rule =
		need->is_urgent ? &refresh_of_run : &pace_of(configs)->view;

	for (size_t i = 0, at = 0; i < need->n_topics && batch->n < POLL_SUBJECTS_MAX; i++) {
		const struct topic *tp = needed_topic(session_cluster(ss), need, i, &at);

		if (tp &&
			(configs->repeats ? is_due(configs, tp, rule, need->n_topics, now)
					  : !tp->config_asked.ms))
			add(batch, tp, 0);
	}
}

/* Moves and missing replicas come first, because their throttle and min ISR are of interest. */
static enum fill_rank rank_of(const struct topic_counts *counts)
{
	if (topic_count(counts, PT_MOVING) > 0)
		return RANK_MOVING;
	return topic_count(counts, PT_UNDER) > 0 ? RANK_UNDER : RANK_REST;
}

/* A removed throttle must not stay on the screen as a leftover. */
static const struct config_refresh *fill_refresh(
	const struct config_needs *configs, const struct topic *tp, enum fill_rank rank)
{
	const struct config_pace *pace = pace_of(configs);

	if (configs->hinted.ms &&
		(kafka_config_find(&tp->config, throttle_setting_name(THROTTLE_LEADER_LIST)) ||
			kafka_config_find(
				&tp->config, throttle_setting_name(THROTTLE_FOLLOWER_LIST))))
		return &pace->view;
	return rank == RANK_REST ? &pace->rest : &pace->troubled;
}

static void choose_fill(struct config_needs *configs, const struct cluster *cl, mono_ms now)
{
	enum fill_rank last = configs->fills ? RANK_REST : RANK_MOVING;
	struct poll_subject chosen[FILL_TOPICS];
	size_t n = 0;

	for (enum fill_rank rank = rank_of(&cl->totals); rank <= last; rank++)
		for (size_t i = 0; i < cl->n_topics && n < FILL_TOPICS; i++) {
			const struct topic *tp = cl->topics[i];

			if (rank_of(&tp->counts) == rank &&
				is_due(configs, tp, fill_refresh(configs, tp, rank), cl->n_topics,
					now))
				chosen[n++] = (struct poll_subject){ .topic = tp->name,
					.version = tp->config_asked.ms };
		}
	poll_subjects_fill(&configs->fill, chosen, n);
	configs->next_fill = (mono_ms){ now.ms + FILL_EVERY_MS };
}

static void add_fill(struct config_batch *batch, struct config_needs *configs,
	const struct cluster *cl, mono_ms now)
{
	size_t n_before = batch->n;

	add_unread(batch, cl, &configs->fill);
	if (batch->n > n_before || now.ms < configs->next_fill.ms)
		return;
	choose_fill(configs, cl, now);
	add_unread(batch, cl, &configs->fill);
}

/* A subject of the last snapshot causes no extra request. A refusal would prove nothing. */
static void add_probe(
	struct config_batch *batch, const struct cluster *cl, const struct poll_subjects *last)
{
	for (size_t i = 0; i < last->n && batch->n == 0; i++) {
		const struct topic *tp = cluster_topic_find(cl, last->v[i].topic);

		if (tp && (tp->config_fact.know == KNOW_PRESENT || cl->is_overdue))
			batch->v[batch->n++] = last->v[i];
	}
	for (size_t i = 0; i < cl->n_topics && batch->n == 0; i++)
		if (cl->topics[i]->config_fact.know == KNOW_PRESENT || cl->is_overdue)
			add(batch, cl->topics[i], 0);
}

/* The list stays the same until a broker answers or fails, so no topic is requested twice. */
static void fill_shares(struct poll_subjects *shares, const struct cluster *cl,
	const struct need *need, const int32_t *brokers, size_t n_brokers)
{
	struct poll_subject *all = mem_array(need->n_topics + 1, sizeof(*all));
	size_t n = 0;

	for (size_t at = 0; at < n_brokers; at++) {
		size_t end = n + POLL_SUBJECTS_MAX;

		for (size_t i = at; i < need->n_topics && n < end; i += n_brokers) {
			const struct topic *tp = cluster_topic_find(cl, need->topics[i]);

			if (tp && !tp->config_asked.ms)
				all[n++] = (struct poll_subject){ .topic = tp->name,
					.broker = brokers[at] };
		}
	}
	poll_subjects_fill(shares, all, n);
	mem_free(&all);
}

static const struct need *largest_need(const struct session *ss)
{
	static const struct need none;
	const struct need *need, *largest = &none;

	for (size_t at = 0; (need = need_next(session_needs(ss), NEED_OVERRIDES, &at));)
		largest = need;
	return largest;
}

/* False: one broker must answer for all topics. A change needs that, because brokers can lag. */
static bool share_batch(struct session *ss, const struct need *need)
{
	const struct cluster *cl = session_cluster(ss);
	struct live *li = &ss->live;
	size_t n = 0;

	if (!behaviour_of(cl)->has_quorum || li->configs.repeats || li->may_write)
		return false;
	int32_t *brokers = mem_array(cl->n_brokers + 1, sizeof(*brokers));

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && !cl->brokers[i]->link.error[0])
			brokers[n++] = cl->brokers[i]->id;
	fill_shares(&li->needs.subjects[POLL_SHARED_CONFIGS], cl, need, brokers, n);
	mem_free(&brokers);
	return n > 0;
}

void configs_choose(struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct config_needs *configs = &ss->live.configs;
	struct poll_subjects *subjects = &ss->live.needs.subjects[POLL_TOPIC_CONFIGS];
	const struct need *need, *largest = largest_need(ss);
	bool is_shared = share_batch(ss, largest);
	mono_ms now = clock_mono();
	struct config_batch batch;

	if (!configs->is_on ||
		(now.ms < configs->next_choice.ms && cl->n_config_answers == configs->n_answers))
		return;
	configs->next_choice = (mono_ms){ is_shared ? 0 : now.ms + CHOOSE_EVERY_MS };
	configs->n_answers = cl->n_config_answers;
	batch.n = 0;
	add_unread(&batch, cl, &configs->changed);
	if (batch.n == 0)
		poll_subjects_fini(&configs->changed);
	for (size_t at = 0; (need = need_next(session_needs(ss), NEED_OVERRIDES, &at));)
		if (need != largest || !is_shared)
			add_needed(&batch, ss, need, now);
	if (configs->repeats && !ss->live.needs.is_idle)
		add_fill(&batch, configs, cl, now);
	if (configs->repeats && !behaviour_of(cl)->has_quorum)
		add_probe(&batch, cl, subjects);
	poll_subjects_fill(subjects, batch.v, batch.n);
}

void configs_take_applied(struct config_needs *configs, const struct event *ev)
{
	if (ev->know != KNOW_PRESENT || !hint_take(&configs->hint, ev->u.number, ev->seen))
		return;
	configs->hinted = ev->seen;
	configs->next_choice = (mono_ms){ 0 };
}

void configs_take_outcome(struct config_needs *configs, const struct event *ev)
{
	const struct outcome *outcome = ev->u.outcome;
	struct poll_subject *all = mem_array(outcome->n + configs->changed.n + 1, sizeof(*all));
	size_t n = 0;

	for (size_t i = 0; configs->is_on && i < outcome->n; i++)
		if (outcome->items[i].configured_topic)
			all[n++].topic = outcome->items[i].configured_topic;
	if (n > 0) {
		for (size_t i = 0; i < configs->changed.n; i++)
			all[n++].topic = configs->changed.v[i].topic;
		for (size_t i = 0; i < n; i++)
			all[i].version = ev->seen.ms;
		poll_subjects_fill(&configs->changed, all, n);
		configs->next_choice = (mono_ms){ 0 };
	}
	mem_free(&all);
}

void configs_fini(struct config_needs *configs)
{
	poll_subjects_fini(&configs->changed);
	poll_subjects_fini(&configs->fill);
}

bool session_polls_configs(const struct session *ss)
{
	return ss->live.configs.is_on;
}

static void count_config(struct config_counts *counts, const struct topic *tp)
{
	if (!tp)
		return;
	counts->n_unread += !tp->config_asked.ms;
	if (tp->config_fact.know == KNOW_UNREADABLE && counts->n_refused++ == 0)
		counts->first_refused = tp;
}

struct config_counts session_count_configs(const struct session *ss, const void *owner)
{
	const struct need_list *needs = owner ? session_needs_of(ss, owner) : session_needs(ss);
	const struct cluster *cl = session_cluster(ss);
	struct config_counts counts = { 0 };
	const struct need *need;

	if (!session_polls_configs(ss))
		return counts;
	for (size_t at = 0; (need = need_next(needs, NEED_OVERRIDES, &at));)
		for (size_t i = 0, place = 0; i < need->n_topics; i++)
			count_config(&counts, needed_topic(cl, need, i, &place));
	return counts;
}

bool session_has_overdue_request(const struct session *ss)
{
	return unanswered_is_overdue(session_cluster(ss)->cluster_id, clock_wall());
}
