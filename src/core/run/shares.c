/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a throttle among brokers, assuming that a target serves its copies evenly. */
#include "core/run/shares.h"

#include <string.h>

#include "base/array.h"
#include "core/run/small.h"

/* The last fetch of each quota window may exceed the rate. Kafka itself keeps about 1 s below it.
 */
enum { FETCH_SECONDS = 2 };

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
static void add_demands(struct rate_shares *sh)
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
		const struct share_copy *copy = &sh->copies[i];
		size_t n_sharing = sh->brokers[copy->target].n_in_seen +
			(n_unseen ? n_unseen[copy->leader * sh->n_brokers + copy->target] : 0);

		sh->brokers[copy->leader].demand +=
			(double)sh->limits[copy->target].in / (double)n_sharing;
	}
	mem_free(&n_unseen);
}

void shares_divide_rate(struct rate_shares *sh)
{
	struct broker_share *brokers = memset(sh->brokers, 0, sh->n_brokers * sizeof(*brokers));

	for (size_t i = 0; i < sh->n; i++) {
		const struct share_copy *copy = &sh->copies[i];
		/* With unknown writes, a copy gets its target for itself. */
		double writes = copy->writes < 0 ? (double)sh->throttle / WRITES_SHARE
						 : (double)copy->writes;

		brokers[copy->target].rate = sh->limits[copy->target].in;
		brokers[copy->target].n_in++;
		brokers[copy->target].n_in_seen += !may_end_unseen(sh, copy);
		brokers[copy->target].writes_in += writes;
		brokers[copy->target].fetch_in += (double)copy->fetch;
		brokers[copy->leader].n_out++;
		brokers[copy->leader].fetch_out += (double)copy->fetch;
		brokers[copy->leader].writes_out += writes;
	}
	add_demands(sh);
	for (size_t i = 0; i < sh->n; i++) {
		const struct share_copy *copy = &sh->copies[i];
		struct broker_share *target = &brokers[copy->target];
		double overload =
			brokers[copy->leader].demand / (double)sh->limits[copy->leader].out;

		/* The small terms absorb the rounding of the sum. */
		if (overload < 1.000001)
			continue;
		int64_t rate = (int64_t)((double)sh->limits[copy->target].in / overload + 0.001);

		if (rate < target->rate)
			target->rate = rate > 0 ? rate : 1;
	}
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
