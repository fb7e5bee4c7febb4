/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/quorum.h"

#include "base/mem.h"

void quorum_fini(struct quorum *quorum)
{
	mem_free(&quorum->voters);
	quorum->n_voters = 0;
}

static bool has_fetched(const struct voter *voter, dur_ms within)
{
	return voter->silence >= 0 && voter->silence <= within;
}

bool voter_is_lost(const struct voter *voter)
{
	return !has_fetched(voter, VOTER_LOST_MS);
}

bool quorum_has_majority(const struct quorum *quorum, dur_ms within)
{
	size_t n = 0;

	for (size_t i = 0; i < quorum->n_voters; i++)
		n += has_fetched(&quorum->voters[i], within);
	return n * 2 > quorum->n_voters;
}
