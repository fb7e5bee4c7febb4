/* SPDX-License-Identifier: Apache-2.0 */
#include "core/groups/readers.h"

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/groups/next.h"
#include "core/traffic/answers.h"
#include "core/traffic/newest.h"
#include "core/zookeeper/zkconsumers.h"

const char *traffic_why_incomplete(const struct traffic *tr)
{
	if (tr->sees_groups == KNOW_ABSENT)
		return "this user has no permission to see all groups";
	return tr->gap;
}

/* Before its first verdict, only a group without members is known to have a problem. */
static bool has_troubling_lag(const struct consumer_group *gr, const struct group_partition *pa)
{
	if (gr->n_samples == 0 && !gr->failure)
		return gr->n_members == 0 && pa->incoming >= 0 &&
			reader_position(pa, pa->log->incoming.end) < pa->log->incoming.end;
	return gr->is_current && gr->state < GROUP_OK && pa->lag > 0 && !pa->is_left;
}

const char **traffic_unread_topics(const struct traffic *tr, size_t *n)
{
	const char **topics = mem_array(map_count(tr->logs) + 1, sizeof(*topics));
	struct map *seen = map_new();
	void *value;

	*n = 0;
	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);) {
		const struct consumer_group *gr = value;
		const char *last = NULL;

		for (size_t k = 0; k < gr->n_parts; k++) {
			const char *topic = gr->parts[k].log->topic;

			if (topic == last || !has_troubling_lag(gr, &gr->parts[k]))
				continue;
			if (!map_set(seen, topic, seen))
				topics[(*n)++] = topic;
			last = topic;
		}
	}
	map_free(&seen, NULL);
	return topics;
}

static bool begins_topic(const struct consumer_group *gr, size_t at)
{
	return at == 0 || gr->parts[at].log->topic != gr->parts[at - 1].log->topic;
}

struct map *readers_by_topic(const struct traffic *tr, struct arena *ar)
{
	struct map *readers = map_new();

	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		for (size_t k = 0; k < gr->n_parts; k++) {
			if (!begins_topic(gr, k))
				continue;
			struct topic_reader *reader = arena_alloc(ar, sizeof(*reader));

			reader->group = gr;
			reader->next = map_set(readers, gr->parts[k].log->topic, reader);
		}
	}
	return readers;
}

/* The old consumer can commit to both places (dual.commit.enabled). */
static bool commits_to_kafka_too(const struct traffic *tr, const struct zk_reader *reader)
{
	const struct consumer_group *gr = traffic_group(tr, reader->group);

	return gr && group_has_offsets_on(gr, reader->topic);
}

struct topic_readers readers_of(const struct traffic *tr, const char *topic)
{
	const struct topic_logs *logs = logs_find(tr, topic);
	struct zk_readers others = zk_consumers_of(tr->zk_consumers, topic);
	struct topic_readers readers = { 0 };

	readers.is_whole = tr->has_all_readers && !zk_consumers_failure(tr->zk_consumers);
	if (logs && logs->first_reader) {
		readers.n = logs->n_readers;
		readers.first = logs->first_reader->name;
	}
	for (size_t i = 0; i < others.n; i++) {
		if (commits_to_kafka_too(tr, &others.v[i]))
			continue;
		if (readers.n++ == 0)
			readers.first = others.v[i].group;
	}
	return readers;
}

void readers_publish(struct traffic *tr)
{
	void *value;

	for (struct map_iter it = map_iter(tr->logs); map_next(&it, NULL, &value);) {
		struct topic_logs *logs = value;

		logs->n_readers = 0;
		logs->first_reader = NULL;
	}
	tr->has_all_readers = !traffic_why_incomplete(tr);
	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		tr->has_all_readers &= gr->is_current;
		for (size_t k = 0; k < gr->n_parts; k++) {
			if (!begins_topic(gr, k))
				continue;
			struct topic_logs *logs = map_find(tr->logs, gr->parts[k].log->topic);

			if (logs->n_readers++ == 0)
				logs->first_reader = gr;
		}
	}
}

bool group_is_reader(const struct consumer_group *gr, const char *topic)
{
	const struct group_partition *pa;

	for (size_t at = 0; (pa = group_next(gr, (struct topic_filter){ .name = topic }, &at));)
		if (!pa->is_left)
			return true;
	return false;
}

/* A group that has committed nothing yet loses its records, too. */
static void appraise_group(
	struct appraisal *ap, const struct consumer_group *gr, const struct strset *topics)
{
	bool reads = false, has_commit = false;
	SCOPED_STRBUF(name);

	for (size_t i = 0; i < gr->n_parts; i++) {
		const char *topic = gr->parts[i].log->topic;

		if (!begins_topic(gr, i) || !strset_has(topics, topic))
			continue;
		reads = true;
		has_commit |= group_has_offsets_on(gr, topic);
	}
	if (!reads)
		return;
	strbuf_printf(&name, "%s%s", gr->name, has_commit ? "" : " (reads without a commit)");
	appraisal_add_group(ap, name.s);
}

static void appraise_zookeeper_groups(
	struct appraisal *ap, const struct traffic *tr, const struct strset *topics)
{
	const struct zk_consumers *all = tr->zk_consumers;
	struct map *named = map_new();

	for (size_t i = 0; all && i < all->n; i++) {
		const struct zk_reader *reader = &all->v[i];
		SCOPED_STRBUF(name);

		if (!strset_has(topics, reader->topic) || commits_to_kafka_too(tr, reader))
			continue;
		if (map_set(named, reader->group, named))
			continue;
		strbuf_printf(&name, "%s (in ZooKeeper)", reader->group);
		appraisal_add_group(ap, name.s);
	}
	map_free(&named, NULL);
}

void appraise_readers(struct appraisal *ap, const struct cluster *cl, const struct strset *topics)
{
	const struct traffic *tr = cl->traffic;
	const char *why = traffic_why_incomplete(tr);

	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		ap->groups_seen += gr->is_current;
		why = why ? why : gr->failure;
		appraise_group(ap, gr, topics);
	}
	appraise_zookeeper_groups(ap, tr, topics);
	ap->groups_total = tr->n_groups;
	ap->groups_pending = false;
	ap->groups_known = ap->groups_seen + ap->n_groups > 0 || !why;
	ap->lacks_groups = tr->gap && why == tr->gap;
	if (!ap->groups_known && tr->sees_groups == KNOW_ABSENT)
		why = "no permission: this user needs DESCRIBE on the groups";
	if (!why && zk_consumers_failure(tr->zk_consumers)) {
		why = zk_consumers_failure(tr->zk_consumers);
		ap->lacks_groups = true;
	}
	ap->why_groups = mem_strdup_or_null(why);
}

void appraise_newest(struct appraisal *ap, const struct cluster *cl, const struct strset *topics)
{
	ap->newest = mem_array(topics->n + 1, sizeof(*ap->newest));
	ap->n_newest = topics->n;
	ap->newest_pending = false;
	for (size_t i = 0; i < topics->n; i++) {
		ap->newest[i].topic = mem_strdup(topics->v[i]);
		ap->newest[i].record = newest_record_of(cl, cluster_topic_find(cl, topics->v[i]));
	}
}

bool has_end_from(const struct cluster *cl, const struct strset *topics, int64_t offset)
{
	for (size_t i = 0; i < topics->n; i++) {
		const struct topic_logs *logs = map_find(cl->traffic->logs, topics->v[i]);

		for (size_t k = 0; logs && k < logs->n; k++)
			if (logs->v[k]->range.end >= offset)
				return true;
	}
	return false;
}

bool may_still_grow(
	const struct cluster *cl, const struct strset *topics, wall_ms recent, wall_ms first_seen)
{
	for (size_t i = 0; i < topics->n; i++) {
		const struct topic_logs *logs = logs_find(cl->traffic, topics->v[i]);
		bool has_new_record = false, has_grown = false;

		for (size_t k = 0; logs && k < logs->n; k++) {
			const struct time_probe *probe = log_probe_at(logs->v[k], recent.ms);

			has_new_record |= probe && probe->offset >= 0;
			has_grown |= logs->v[k]->grew_after.ms >= first_seen.ms;
		}
		if (has_new_record && !has_grown)
			return true;
	}
	return false;
}

static char *why_unsampled(
	const struct cluster *cl, const struct partition_log *first, size_t n_leaderless)
{
	const struct partition *pt =
		first->topic ? cluster_partition_find(cl, first->topic, first->partition) : NULL;
	SCOPED_STRBUF(text);

	if (pt && may_hide_records(cl, pt))
		strbuf_printf(&text, "%s-%d: under min ISR, its leader reports no new records",
			first->topic, first->partition);
	else if (first->topic)
		strbuf_printf(
			&text, "%s-%d: %s", first->topic, first->partition, log_failure(cl, first));
	else
		strbuf_printf(&text, "%s partition%s no leader", UNITS_COUNT((int64_t)n_leaderless),
			n_leaderless == 1 ? " has" : "s have");
	return strbuf_take(&text);
}

void appraise_writes(struct appraisal *ap, const struct cluster *cl, const struct strset *topics,
	uint32_t first_round, wall_ms first_seen)
{
	struct partition_log failed = { 0 };
	size_t n_leaderless = 0;

	for (size_t i = 0; i < topics->n; i++) {
		const struct topic *tp = cluster_topic_find(cl, topics->v[i]);
		bool is_active = false;

		for (size_t k = 0; tp && k < tp->n_parts; k++) {
			const struct partition_log *log =
				traffic_log(cl->traffic, tp->name, tp->parts[k].id);

			is_active |= log && log->grew_after.ms >= first_seen.ms;
			bool is_sampled =
				log && log->sampled_since > 0 && log->sampled_since <= first_round;

			if (is_sampled && !may_hide_records(cl, &tp->parts[k]))
				continue;
			if (live_leader(&tp->parts[k]) == BROKER_NONE)
				n_leaderless++;
			else if (!failed.topic)
				failed = log ? *log
					     : (struct partition_log){ .topic = tp->name,
						       .partition = tp->parts[k].id };
		}
		if (is_active)
			appraisal_add_active(ap, tp->name);
	}
	ap->writes_pending = false;
	ap->writes_again.ms = 0;
	ap->writes_known = !failed.topic && n_leaderless == 0;
	if (!ap->writes_known)
		ap->why_writes = why_unsampled(cl, &failed, n_leaderless);
}
