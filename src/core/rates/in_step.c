/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the replicas whose segments fill in step, as after retention has emptied an evenly written
 * topic. They are all largest at the same time, so they don't make up for each other.
 */
#include <stdlib.h>

#include "base/mem.h"
#include "rates_parts.h"

enum { LEAST_REPLICAS = 3 };

static const double size_tolerance = 0.1; /* of a segment */
static const double rate_tolerance = 0.15;

/* The entries of `growing` that belong to one topic. */
struct topic_growth {
	const struct disks *ds;
	struct replica_growth *v;
	size_t n;
};

/* The median replica of a topic. */
struct usual_replica {
	double size, per_s;
	double most_apart; /* in bytes, for a replica that is in step with it */
};

static bool is_written(const struct replica_growth *growth)
{
	return growth->per_s > 0 && !growth->is_copy;
}

static double size_of(const struct topic_growth *topic, size_t i)
{
	return (double)topic->ds->replicas[topic->v[i].at].size_bytes;
}

static int number_cmp(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;

	return (x > y) - (x < y);
}

static double median_of(double *v, size_t n)
{
	qsort(v, n, sizeof(*v), number_cmp);
	return v[n / 2];
}

/* Returns the number of written replicas. Without any, it leaves `usual` as it is. */
static size_t find_usual(const struct topic_growth *topic, struct usual_replica *usual)
{
	double *sizes = mem_array(2 * topic->n, sizeof(*sizes));
	double *rates = sizes + topic->n;
	size_t n = 0;

	for (size_t i = 0; i < topic->n; i++) {
		if (!is_written(&topic->v[i]))
			continue;
		sizes[n] = size_of(topic, i);
		rates[n] = (double)topic->v[i].per_s;
		n++;
	}
	if (n > 0) {
		usual->size = median_of(sizes, n);
		usual->per_s = median_of(rates, n);
	}
	mem_free(&sizes);
	return n;
}

/* Logs that are still far below their limit drift further apart on their way there. */
static double most_apart(const struct retention *limits, const struct usual_replica *usual)
{
	double held =
		least(written_in(usual->per_s, limits->local.ms), (double)limits->local.bytes);
	double share_reached = least(usual->size / most(held, 1), 1);

	return size_tolerance * segment_size(limits, usual->per_s) * share_reached;
}

static bool is_like(const struct topic_growth *topic, size_t i, const struct usual_replica *usual)
{
	double rate_apart = fabs((double)topic->v[i].per_s - usual->per_s);
	double size_apart = fabs(size_of(topic, i) - usual->size);

	return is_written(&topic->v[i]) && size_apart <= usual->most_apart &&
		rate_apart <= rate_tolerance * usual->per_s;
}

static void mark_topic(struct growing_log *log, const struct topic_growth *topic)
{
	struct usual_replica usual = { 0 };
	size_t n_written = find_usual(topic, &usual);
	size_t n_alike = 0;

	if (n_written < LEAST_REPLICAS)
		return;
	growing_log_move(log, topic->v);
	if (!log_limits_are_known(log))
		return;
	usual.most_apart = most_apart(&log->limits, &usual);
	for (size_t i = 0; i < topic->n; i++)
		if (is_like(topic, i, &usual))
			n_alike++;
	/* Among logs that have drifted apart, a few are always alike. */
	if (n_alike < LEAST_REPLICAS || 2 * n_alike <= n_written)
		return;
	for (size_t i = 0; i < topic->n; i++)
		topic->v[i].is_in_step = is_like(topic, i, &usual);
}

void mark_replicas_in_step(const struct cluster *cl, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct growing_log log = growing_log_begin(cl, br);
	size_t end = 0;

	while (end < ds->n_growing) {
		struct topic_growth topic = { .ds = ds, .v = &ds->growing[end] };
		const char *name = ds->replicas[topic.v->at].topic;

		while (end < ds->n_growing && ds->replicas[ds->growing[end].at].topic == name) {
			ds->growing[end++].is_in_step = false;
			topic.n++;
		}
		if (topic.n >= LEAST_REPLICAS)
			mark_topic(&log, &topic);
	}
}
