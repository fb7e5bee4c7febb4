/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers of offline, under-min-ISR and under-replicated partitions over time. */
#include <string.h>

#include "base/array.h"
#include "core/cluster/health.h"
#include "core/health/transients.h"
#include "core/rates/rates.h"
#include "core/timeline/store.h"

enum { SHORTEST_MS = 2000 };
/* A leader that isn't replaced in this time is an outage: the controller doesn't work. */
enum { FAILOVER_MS = 30000 };
enum { LONG_GAP_MS = 3600000 };

void timeline_put_sample(struct timeline *tl, struct timeline_sample sample)
{
	size_t at = lower_bound(i, tl->n_samples, tl->samples[i].at.ms < sample.at.ms);

	if (at == tl->n_samples || tl->samples[at].at.ms != sample.at.ms) {
		array_push(tl->samples, tl->n_samples, tl->cap_samples);
		memmove(tl->samples + at + 1, tl->samples + at,
			(tl->n_samples - 1 - at) * sizeof(sample));
	}
	sample.version = ++tl->version;
	tl->samples[at] = sample;
	if (tl->n_samples > TIMELINE_SAMPLES_MAX)
		array_remove(tl->samples, tl->n_samples, 0);
}

void timeline_put_unknown(struct timeline *tl, wall_ms from)
{
	timeline_put_sample(tl, (struct timeline_sample){ from, .counts = { -1, -1, -1 } });
}

/* kafops has seen the leader's broker end, but not yet what the controller made of that. */
static bool awaits_failover(const struct cluster *cl, const struct partition *pt, wall_ms now)
{
	if (!(pt->flags & PT_OFFLINE) || now.ms - pt->offline_since.at.ms >= FAILOVER_MS)
		return false;
	/* A polled ISR may be stale, and lack the successor. */
	if (pt->leader >= 0 && pt->n_replicas > 1 && behaviour_of(cl)->is_polled)
		return true;
	for (size_t i = 0; pt->n_isr > 1 && i < pt->n_isr; i++)
		if (health_replica(cl, pt, pt->isr[i]) == REPLICA_IN_SYNC)
			return true;
	return false;
}

/* Kafka's OfflinePartitionsCount doesn't have them, and each observer would see another number. */
static uint32_t count_failovers(const struct cluster *cl, wall_ms now)
{
	bool has_recent_loss = false;
	uint32_t n = 0;

	for (size_t i = 0; topic_count(&cl->totals, PT_OFFLINE) > 0 && i < cl->n_brokers; i++)
		has_recent_loss |=
			!cl->brokers[i]->up && now.ms - cl->brokers[i]->since.ms < FAILOVER_MS;
	for (size_t i = 0; has_recent_loss && i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t k = 0; topic_count(&tp->counts, PT_OFFLINE) > 0 && k < tp->n_parts; k++)
			n += awaits_failover(cl, &tp->parts[k], now);
	}
	return n;
}

/* Stale or incomplete data can show a problem, but never that there is none. */
static int32_t count_of(const struct cluster *cl, unsigned flag, uint32_t n_ignored)
{
	uint32_t n = topic_count(&cl->totals, flag) - n_ignored;

	if (n == 0 &&
		(cluster_is_stale(cl) || !cluster_counts_are_whole(cl) ||
			health_count_is_open(&cl->totals, flag)))
		return -1;
	return (int32_t)n;
}

void timeline_sample_cluster(struct timeline *tl, const struct cluster *cl, wall_ms now)
{
	uint32_t n_failovers = count_failovers(cl, now);
	struct timeline_sample sample = { now,
		.counts = { count_of(cl, PT_OFFLINE, n_failovers),
			count_of(cl, PT_UNDER_MIN, n_failovers), count_of(cl, PT_UNDER, 0) } };

	if (moves_may_count_as_under(cl))
		sample.counts[MEASURE_UNDER] = -1;
	inflow_note(tl, now, cluster_inflow(cl));
	while (tl->n_samples > 0 && tl->samples[tl->n_samples - 1].at.ms > now.ms + SHORTEST_MS)
		tl->n_samples--; /* the clock has stepped back */
	const struct timeline_sample *last = tl->n_samples ? &tl->samples[tl->n_samples - 1] : NULL;

	if (last && memcmp(last->counts, sample.counts, sizeof(sample.counts)) == 0)
		return;
	if (last && now.ms - last->at.ms < SHORTEST_MS)
		sample.at = last->at;
	timeline_put_sample(tl, sample);
}

int32_t timeline_peak(
	const struct timeline *tl, enum timeline_measure measure, wall_ms from, wall_ms to)
{
	size_t first = lower_bound(i, tl->n_samples, tl->samples[i].at.ms <= from.ms);
	int32_t peak = first > 0 ? tl->samples[first - 1].counts[measure] : -1;

	for (size_t i = first; i < tl->n_samples && tl->samples[i].at.ms < to.ms; i++)
		if (tl->samples[i].counts[measure] > peak)
			peak = tl->samples[i].counts[measure];
	return peak;
}

static bool is_long_gap(const struct timeline_sample *sample, enum timeline_measure measure)
{
	return sample->counts[measure] < 0 && sample[1].at.ms - sample->at.ms > LONG_GAP_MS;
}

/*
 * The previous sample of the outage that ends before `end`, or else `at`. An outage that is there
 * on both sides of a gap is one outage, unless the gap is long and the counts differ.
 */
static size_t continued_from(
	const struct timeline_sample *v, enum timeline_measure measure, size_t at, size_t end)
{
	bool is_long = false;
	size_t i = at;

	while (i > 0 && v[i - 1].counts[measure] < 0)
		is_long |= is_long_gap(&v[--i], measure);
	if (i == 0 || v[i - 1].counts[measure] == 0 || (at < end && v[i - 1].is_reconstructed) ||
		(is_long && v[i - 1].counts[measure] != v[at].counts[measure]))
		return at;
	return i - 1;
}

/* Finds the last outage in the first *n samples, and leaves in *n the samples before it. */
static bool outage_before(const struct timeline *tl, enum timeline_measure measure, wall_ms since,
	size_t *n, struct timeline_outage *out)
{
	const struct timeline_sample *v = tl->samples;
	size_t end = *n, begin, known;

	while (end > 0 && v[end - 1].counts[measure] <= 0)
		end--;
	if (end == 0)
		return false;
	/* A reconstructed sample is the last moment of an outage. */
	known = end;
	while (known < tl->n_samples && v[known].counts[measure] < 0 &&
		!v[end - 1].is_reconstructed)
		known++;
	*out = (struct timeline_outage){ .to = known < tl->n_samples ? v[known].at : (wall_ms){ 0 },
		.is_end_exact =
			known == end && (end == tl->n_samples || !v[end].is_reconstructed) };
	for (begin = end; (known = continued_from(v, measure, begin, end)) < begin; begin = known) {
		if (v[known].counts[measure] > out->peak) {
			out->peak = v[known].counts[measure];
			out->is_reconstructed = v[known].is_reconstructed;
		} else if (v[known].counts[measure] == out->peak) {
			out->is_reconstructed &= v[known].is_reconstructed;
		}
	}
	if (begin > 0 && v[begin - 1].counts[measure] == 0)
		out->from = v[begin].at;
	*n = begin > 0 && is_long_gap(&v[begin - 1], measure) ? 0 : begin;
	return out->to.ms == 0 || out->to.ms > since.ms;
}

bool timeline_last_outage(const struct timeline *tl, enum timeline_measure measure, wall_ms since,
	struct timeline_outage *out)
{
	size_t n = tl->n_samples;

	return outage_before(tl, measure, since, &n, out);
}

void timeline_worst_outage(const struct timeline *tl, enum timeline_measure measure, wall_ms since,
	struct timeline_outage *out)
{
	struct timeline_outage outage;
	size_t n = tl->n_samples, n_outages = 0;
	double most = 0;

	while (outage_before(tl, measure, since, &n, &outage)) {
		/* An unknown start counts as the earliest possible one. */
		wall_ms gap = n > 0 ? wall_latest(tl->samples[n - 1].at, since) : since;
		wall_ms from = outage.from.ms ? outage.from : gap;
		double harm = (double)outage.peak * (double)(outage.to.ms - from.ms);

		if (n_outages++ == 0 || harm > most) {
			most = harm;
			*out = outage;
		}
	}
}
