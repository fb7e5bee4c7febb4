/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the signs of lost records. In doubt, it reports nothing: if it may have missed another
 * election, doesn't know the eligible replicas, or cleanup can explain a shorter copy. Cleanup is
 * also assumed for a copy that has shrunk while its broker ran. doc/events.md#lost-data lists the
 * false alarms that remain.
 */
#include <string.h>

#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "model_priv.h"

enum {
	MINUTE_MS = 60000,
	HOUR_MS = 60 * MINUTE_MS,
	FIRST_ANSWER_MS = 25000, /* retention first runs 30 s after a start (LogManager) */
	RECENT_STATE_MS = 6000,  /* too short for a broker to return, lead and stop again */
	UNREACHABLE_MS = 10 * MINUTE_MS
};

/* ---- elections ---- */

/* Kafka elects the last known leader by itself after a crash. Its size then shows a loss. */
static bool may_be_eligible(const struct partition *pt, int32_t broker)
{
	const struct eligible *eligible = pt->eligible;

	return pt->n_isr == 0 &&
		(!eligible || !eligible->is_known ||
			ids_has(eligible->replicas.v, eligible->replicas.n, broker) ||
			ids_has(eligible->last_known.v, eligible->last_known.n, broker));
}

/* A replica joins the ISR without a new leader epoch, so a poll can miss that. */
static bool is_unclean_failover(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, const struct new_state *to)
{
	/* Kafka 4.0 has added both the list of fenced brokers and eligible replicas. */
	if (cl->mode == MODE_KRAFT && cl->kraft.fenced_fact.know != KNOW_ABSENT &&
		(pt->flags & (PT_UNDER_MIN | PT_MIN_UNKNOWN)) && cluster_min_isr(cl, tp, pt) != 1)
		return false;
	for (size_t i = 0; i < pt->n_isr; i++)
		if (ids_has(to->isr, to->n_isr, pt->isr[i]) ||
			!ids_has(pt->ids, pt->n_replicas, pt->isr[i]))
			return false;
	return !partition_is_moving(pt) && ids_has(pt->ids, pt->n_replicas, to->leader) &&
		cluster_elects_uncleanly(cl, tp, pt);
}

/* A reassignment also raises the leader epoch, and often precedes an unclean election. */
static bool has_stayed_offline(const struct model *md, const struct partition *pt)
{
	struct ids candidates = health_candidates(pt);

	for (size_t i = 0; i < candidates.n; i++)
		if (cluster_broker_alive(&md->cl, candidates.v[i]) != KNOW_ABSENT)
			return false;
	return pt->leader < 0 && mono_since(md->seen_mono, pt->state.seen) < RECENT_STATE_MS;
}

bool model_is_unclean_election(const struct model *md, const struct topic *tp,
	const struct partition *pt, const struct new_state *to)
{
	if (pt->state.know != KNOW_PRESENT || tp->deleting || to->leader < 0 ||
		to->leader == pt->leader)
		return false;
	if (to->is_recovering && !pt->recovering)
		return true;
	if (ids_has(pt->isr, pt->n_isr, to->leader) || may_be_eligible(pt, to->leader))
		return false;
	if (to->is_next_write || has_stayed_offline(md, pt))
		return true;
	/* A leader that kafops has missed could have brought the new leader into the ISR. */
	if (pt->leader_epoch < 0 || to->leader_epoch != (int64_t)pt->leader_epoch + 1)
		return false;
	return pt->leader < 0 || is_unclean_failover(&md->cl, tp, pt, to);
}

/* ---- sizes ---- */

/* A negative limit is no limit. */
static bool is_at_most(const char *limit, int64_t most)
{
	int64_t number;

	return limit && str_to_i64(limit, 0, most, &number);
}

static bool expires_within(const struct topic *tp, const struct broker *br, dur_ms time)
{
	const char *ms = topic_log_setting(tp, br, "log.retention.ms");
	const char *minutes = topic_log_setting(tp, br, "log.retention.minutes");

	if (is_at_most(topic_log_setting(tp, br, "log.local.retention.ms"), time))
		return true;
	if (ms || minutes)
		return ms ? is_at_most(ms, time) : is_at_most(minutes, time / MINUTE_MS);
	return is_at_most(topic_log_setting(tp, br, "log.retention.hours"), time / HOUR_MS);
}

/* Retention or compaction is a likely reason why only `size` is left after `unseen`. */
static bool may_be_cleanup(
	const struct topic *tp, const struct broker *br, int64_t size, dur_ms unseen)
{
	const char *policy = topic_log_setting(tp, br, "log.cleanup.policy");
	bool may_compact =
		!fact_is_known(&tp->config_fact) || (policy && strstr(policy, "compact"));

	if (may_compact && size > 0)
		return true;
	return !str_same(policy, "compact") &&
		(expires_within(tp, br, dur_longer(unseen, HOUR_MS)) ||
			is_at_most(topic_log_setting(tp, br, "log.retention.bytes"), size) ||
			is_at_most(topic_log_setting(tp, br, "log.local.retention.bytes"), size));
}

/* A broker leads right after its return only if no other replica could. */
static bool has_only_copy(const struct partition *pt, const struct broker *br)
{
	struct ids copies =
		pt->n_replicas == 1 ? (struct ids){ pt->ids, 1 } : health_candidates(pt);

	return (copies.n == 1 && copies.v[0] == br->id) ||
		(pt->leader == br->id && br->disks->broker_returned.ms);
}

static void compare_copies(struct model *md, const struct broker *br, const struct disks *old,
	const struct disks *fresh, dur_ms unseen)
{
	for (size_t i = 0; i < old->n_replicas; i++) {
		const struct disk_replica *was = &old->replicas[i];
		const struct disk_replica *is =
			disks_replica(fresh, was->topic, was->partition, false);
		int64_t size = is ? is->size_bytes : 0;

		if (was->is_future || was->is_volatile || !disk_has_shrunk(was->size_bytes, size) ||
			(!is && disks_unread(fresh) > 0) ||
			(old == br->lost &&
				disks_replica(br->disks, was->topic, was->partition, false)))
			continue;
		const struct topic *tp = cluster_topic_find(&md->cl, was->topic);
		const struct partition *pt = topic_partition_find(tp, was->partition);

		if (pt && !tp->deleting && was->origin == disk_origin(&tp->identity) &&
			has_only_copy(pt, br) && !may_be_cleanup(tp, br, size, unseen))
			model_note(md,
				(struct transition){ TRANSITION_SHORTER_COPY, pt->id, br->id,
					tp->name, .before.bytes = was->size_bytes,
					.after.bytes = size });
	}
}

/* No other broker reports the restart of a single broker, or of all brokers at once. */
static bool has_just_returned(const struct broker *br, mono_ms now)
{
	if (br->disks->broker_returned.ms)
		return mono_since(now, br->disks->broker_returned) < FIRST_ANSWER_MS;
	return br->disks->was_unreachable &&
		(!br->up || mono_since(now, br->disks_asked) < UNREACHABLE_MS);
}

void model_note_shorter_copies(struct model *md, const struct broker *br, const struct disks *fresh)
{
	if (!br->disks || fresh->n_dirs == 0 || !has_just_returned(br, md->seen_mono))
		return;
	compare_copies(md, br, br->disks, fresh, mono_since(md->seen_mono, br->disks_asked));
	if (br->lost)
		compare_copies(md, br, br->lost, fresh, md->seen.ms - br->lost_seen.ms);
}
