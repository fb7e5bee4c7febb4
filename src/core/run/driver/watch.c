/* SPDX-License-Identifier: Apache-2.0 */
/* Records whether partitions were offline or under min ISR during a run, and the gaps in that. */
#include "core/cluster/health.h"
#include "core/run/driver/drive.h"

enum {
	GAP_MS = 5000,  /* between two steps; a longer time counts as not watched */
	SAVE_MS = 60000 /* a killed process loses at most so much of its record */
};

static const char *first_with(struct driver *dr, unsigned flag)
{
	for (size_t t = 0; t < dr->cl->n_topics; t++) {
		const struct topic *tp = dr->cl->topics[t];

		for (size_t i = 0; topic_count(&tp->counts, flag) > 0 && i < tp->n_parts; i++)
			if (tp->parts[i].flags & flag)
				return arena_printf(
					dr->run->ar, "%s %d", tp->name, tp->parts[i].id);
	}
	return NULL;
}

/*
 * Without ZooKeeper, most topics' configs stay unread. While such a topic is fully in sync, it is
 * under min ISR only if it has too few replicas by design. The ticket states that limit.
 */
static bool is_decided(const struct cluster *cl, unsigned flag)
{
	if (!cluster_counts_are_whole(cl) || health_count_is_open(&cl->totals, PT_OFFLINE))
		return false;
	for (size_t t = 0; topic_count(&cl->totals, PT_UNDER) > 0 && t < cl->n_topics; t++)
		if (topic_count(&cl->topics[t]->counts, PT_UNDER) > 0 &&
			health_count_is_open(&cl->topics[t]->counts, flag))
			return false;
	return true;
}

/* Returns true if the record must be saved. A new topic is undecided for a moment. */
static bool record(struct driver *dr, struct run_outage *outage, mono_ms *decided_at, unsigned flag)
{
	const struct cluster *cl = dr->cl;
	const struct run_outage before = *outage;
	int64_t n = topic_count(&cl->totals, flag);

	if (is_decided(cl, flag))
		*decided_at = dr->now;
	else if (drive_is_past(dr, *decided_at, LAG_MS))
		outage->is_undecided = true;
	if (n > 0 && outage->most == 0) {
		outage->first = first_with(dr, flag);
		outage->first_at = dr->run->sent_at.ms ? dr->wall : dr->run->started_at;
	}
	if (n > 0)
		outage->last_at = dr->wall;
	if (n > outage->most)
		outage->most = n;
	return outage->most != before.most || outage->is_undecided != before.is_undecided ||
		(n == 0 && outage->most > 0 && outage->last_at.ms == dr->run->watched_until.ms);
}

/* The monotonic clock stands still while this machine sleeps. Before a request, nothing counts. */
static dur_ms gap_of(const struct driver *dr)
{
	const struct run *run = dr->run;
	dur_ms gap =
		dr->wall.ms - (run->watched_until.ms ? run->watched_until : run->started_at).ms;

	if (!run->sent_at.ms)
		return 0;
	if (!dr->watched_at.ms)
		return dur_longer(gap, 1);
	gap = dur_longer(gap, mono_since(dr->now, dr->watched_at));
	return gap > GAP_MS ? gap : 0;
}

void watch_cluster(struct driver *dr)
{
	struct run *run = dr->run;
	dur_ms gap = gap_of(dr);
	bool has_news = gap > 0 || drive_is_past(dr, dr->watch_saved_at, SAVE_MS);

	if (cluster_is_stale(dr->cl)) {
		dr->watched_at.ms = 0;
		return;
	}
	has_news |= record(dr, &run->offline, &dr->decided_at[0], PT_OFFLINE);
	has_news |= record(dr, &run->under_min, &dr->decided_at[1], PT_UNDER_MIN);
	run->unwatched = disk_bytes_plus(run->unwatched, gap);
	run->was_polled |= behaviour_of(dr->cl)->hides_topics;
	run->lacked_min_isr |= topic_count(&dr->cl->totals, PT_MIN_UNKNOWN) > 0;
	run->watched_until = dr->wall;
	dr->watched_at = dr->now;
	if (has_news) {
		dr->watch_saved_at = dr->now;
		run->gen++;
	}
}

void watch_note_outage(struct driver *dr, struct task *task)
{
	if (task->is_outage_noted)
		return;
	if (kafka_pins_min_isr(dr->cl, task->tp))
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"%s:%d stops its clients until the copy is in sync. To end that sooner, "
			"cancel the move.",
			task->tp->name, task->pt->id);
	else
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"%s:%d stops its clients until the copy is in sync. To end that sooner, "
			"cancel the move or set min.insync.replicas=%d with kafops configs.",
			task->tp->name, task->pt->id, task->pt->n_isr);
	task->is_outage_noted = true;
}
