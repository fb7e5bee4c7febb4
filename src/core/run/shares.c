/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a throttle among brokers, assuming that a target serves its copies evenly. */
#include "core/run/shares.h"

#include <string.h>

#include "base/array.h"
#include "base/minmax.h"
#include "core/run/small.h"

/* The last fetch of each quota window may exceed the rate. Kafka itself keeps about 1 s below it.
 */
enum { FETCH_SECONDS = 2 };
/*
 * A target's weight follows its backlog in few steps, because each change rewrites rates. At the
 * least weight, a copy is still faster than its producers.
 */
enum { WEIGHT_MOST = 4, WEIGHT_LEAST = 2 };
/* Each round divides the part of the senders' limits that is still unused. */
enum { ROUNDS = 4 };

void shares_init(struct rate_shares *sh, size_t n_brokers, int64_t throttle, bool is_final)
{
	*sh = (struct rate_shares){ throttle, is_final, n_brokers,
		.brokers = mem_array(n_brokers, sizeof(*sh->brokers)) };
	sh->limits = mem_array(n_brokers, sizeof(*sh->limits));
	for (size_t i = 0; i < n_brokers; i++)
		sh->limits[i].in = sh->limits[i].out = throttle;
}

void shares_fini(struct rate_shares *sh)
{
	mem_free(&sh->copies);
	mem_free(&sh->limits);
	mem_free(&sh->brokers);
}

void shares_add_copy(struct rate_shares *sh, struct share_copy copy)
{
	*array_push(sh->copies, sh->n, sh->cap) = copy;
}

static bool may_end_unseen(const struct rate_shares *sh, const struct share_copy *copy)
{
	return sh->is_final || copy->may_end_unseen;
}

/* Assumes each leader's worst case: other leaders' copies have ended, if they may end unseen. */
static void count_sharers(struct rate_shares *sh)
{
	uint32_t *n_unseen = NULL; /* by leader, then by target */

	for (size_t i = 0; i < sh->n; i++) {
		const struct share_copy *copy = &sh->copies[i];

		if (!may_end_unseen(sh, copy))
			continue;
		if (!n_unseen)
			n_unseen = mem_array(sh->n_brokers, sh->n_brokers * sizeof(*n_unseen));
		n_unseen[copy->leader * sh->n_brokers + copy->target]++;
	}
	for (size_t i = 0; i < sh->n; i++) {
		struct share_copy *copy = &sh->copies[i];

		copy->n_sharing = sh->brokers[copy->target].n_in_seen;
		if (n_unseen)
			copy->n_sharing += n_unseen[copy->leader * sh->n_brokers + copy->target];
	}
	mem_free(&n_unseen);
}

/* The one or two brokers that a copy counts against. */
struct senders {
	size_t v[2], n;
};

static struct senders senders_of(const struct share_copy *copy)
{
	if (!copy->has_successor)
		return (struct senders){ .v = { copy->leader }, .n = 1 };
	return (struct senders){ .v = { copy->successor, copy->leader }, .n = 2 };
}

static void count_copies(struct rate_shares *sh)
{
	memset(sh->brokers, 0, sh->n_brokers * sizeof(*sh->brokers));
	for (size_t i = 0; i < sh->n; i++) {
		const struct share_copy *copy = &sh->copies[i];
		struct broker_share *target = &sh->brokers[copy->target];
		struct senders senders = senders_of(copy);
		/* With unknown writes, a copy gets its target for itself. */
		double writes = copy->writes < 0 ? (double)sh->throttle / WRITES_SHARE
						 : (double)copy->writes;

		target->n_in++;
		target->n_in_seen += !may_end_unseen(sh, copy);
		target->writes_in += writes;
		target->fetch_in += (double)copy->fetch;
		for (size_t k = 0; k < senders.n; k++) {
			struct broker_share *sender = &sh->brokers[senders.v[k]];

			sender->n_out++;
			sender->fetch_out += (double)copy->fetch;
			sender->writes_out += writes;
		}
	}
}

/* With rates by their backlogs, the targets of a leader end together. */
static void start_by_backlog(struct rate_shares *sh)
{
	int64_t most = 0;

	for (size_t i = 0; i < sh->n_brokers; i++)
		if (sh->brokers[i].n_in > 0)
			most = MAX(most, sh->limits[i].backlog);
	for (size_t i = 0; i < sh->n_brokers; i++) {
		int weight = WEIGHT_MOST;

		if (most > 0 && !sh->is_final) {
			double part = (double)sh->limits[i].backlog / (double)most;

			weight = MAX((int)(part * WEIGHT_MOST + 0.5), WEIGHT_LEAST);
		}
		sh->brokers[i].exact_rate = (double)sh->limits[i].in * weight / WEIGHT_MOST;
	}
}

/* Lowers or raises each rate until the target's busiest sender is at its limit, or below. */
static void fit_rates(struct rate_shares *sh)
{
	struct broker_share *brokers = sh->brokers;

	for (size_t i = 0; i < sh->n_brokers; i++)
		brokers[i].demand = brokers[i].overload = 0;
	for (const struct share_copy *copy = sh->copies; copy < sh->copies + sh->n; copy++) {
		struct senders senders = senders_of(copy);

		for (size_t k = 0; k < senders.n; k++)
			brokers[senders.v[k]].demand +=
				brokers[copy->target].exact_rate / (double)copy->n_sharing;
	}
	for (const struct share_copy *copy = sh->copies; copy < sh->copies + sh->n; copy++) {
		struct senders senders = senders_of(copy);
		struct broker_share *target = &brokers[copy->target];

		for (size_t k = 0; k < senders.n; k++) {
			size_t at = senders.v[k];
			double overload = brokers[at].demand / (double)sh->limits[at].out;

			target->overload = MAX(target->overload, overload);
		}
	}
	for (size_t i = 0; i < sh->n_brokers; i++)
		if (brokers[i].n_in > 0)
			brokers[i].exact_rate = MIN(brokers[i].exact_rate / brokers[i].overload,
				(double)sh->limits[i].in);
}

/* The small term absorbs the rounding of the sums. As a double, INT64_MAX is one too large. */
static int64_t whole_rate(double rate)
{
	if (rate >= (double)INT64_MAX)
		return INT64_MAX;
	return MAX((int64_t)(rate + 0.001), 1);
}

void shares_divide_rate(struct rate_shares *sh)
{
	int n_rounds = sh->is_final ? 1 : ROUNDS;

	count_copies(sh);
	if (sh->n == 0)
		return;
	count_sharers(sh);
	start_by_backlog(sh);
	for (int i = 0; i < n_rounds; i++)
		fit_rates(sh);
	for (struct broker_share *br = sh->brokers; br < sh->brokers + sh->n_brokers; br++)
		if (br->n_in > 0)
			br->rate = whole_rate(br->exact_rate);
}

/* A target may always have one copy. But one leader can't feed any number of such targets. */
static enum share_limit limit_of(
	int64_t most_out, const struct broker_share *before, const struct broker_share *now)
{
	bool gets_more = now->n_in > 1 && (now->n_in > before->n_in || now->rate < before->rate);
	bool sends_more = before->n_out > 0 && now->n_out > before->n_out;

	/* An empty partition adds no fetch. */
	if ((gets_more && now->fetch_in > (double)now->rate * FETCH_SECONDS &&
		    (now->fetch_in > before->fetch_in || now->rate < before->rate)) ||
		(sends_more && now->fetch_out > (double)most_out * FETCH_SECONDS &&
			now->fetch_out > before->fetch_out))
		return SHARE_FETCHES;
	if ((gets_more && now->writes_in > (double)now->rate / WRITES_SHARE) ||
		(sends_more && now->writes_out > (double)most_out / 2))
		return SHARE_WRITES;
	return SHARE_ADMITTED;
}

enum share_limit shares_admit(struct rate_shares *sh, size_t first)
{
	enum share_limit limit = SHARE_ADMITTED;
	size_t n = sh->n;

	sh->n = first;
	shares_divide_rate(sh);
	struct broker_share *before = mem_dup(sh->brokers, sh->n_brokers * sizeof(*before));

	sh->n = n;
	shares_divide_rate(sh);
	for (size_t i = 0; !limit && i < sh->n_brokers; i++)
		limit = limit_of(sh->limits[i].out, &before[i], &sh->brokers[i]);
	if (limit)
		sh->n = first;
	mem_free(&before);
	return limit;
}
