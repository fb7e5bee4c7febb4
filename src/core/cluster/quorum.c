/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/quorum.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"

void quorum_fini(struct quorum *quorum)
{
	mem_free(&quorum->voters);
	quorum->n_voters = 0;
	ids_fini(&quorum->observers);
	ids_fini(&quorum->stopped);
}

const struct voter *quorum_voter_find(const struct quorum *quorum, int32_t id)
{
	for (size_t i = 0; i < quorum->n_voters; i++)
		if (quorum->voters[i].id == id)
			return &quorum->voters[i];
	return NULL;
}

static bool has_fetched(const struct voter *voter, dur_ms within)
{
	return voter->silence >= 0 && voter->silence <= within;
}

bool voter_is_lost(const struct voter *voter)
{
	return !has_fetched(voter, VOTER_LOST_MS);
}

bool voter_is_observer(const struct quorum *quorum, const struct voter *voter)
{
	return voter_is_lost(voter) && ids_has(quorum->observers.v, quorum->observers.n, voter->id);
}

int64_t quorum_least_offset(const struct quorum *quorum)
{
	return quorum->high_watermark - 1 - USUAL_LAG_RECORDS;
}

bool quorum_has_majority(const struct quorum *quorum, dur_ms within)
{
	size_t n = 0;

	for (size_t i = 0; i < quorum->n_voters; i++)
		n += has_fetched(&quorum->voters[i], within);
	return n * 2 > quorum->n_voters;
}

size_t quorum_put_lost(struct strbuf *sb, const struct cluster *cl)
{
	const struct quorum *quorum = &cl->kraft.quorum;
	size_t n = 0;

	for (size_t i = 0; cl->kraft.quorum_fact.know == KNOW_PRESENT && i < quorum->n_voters; i++)
		if (voter_is_lost(&quorum->voters[i]))
			strbuf_printf(sb, "%scontroller %d lost", n++ > 0 ? "; " : "",
				quorum->voters[i].id);
	return n;
}

enum know cluster_broker_registered(const struct cluster *cl, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	if (cl->kraft.fenced_fact.know != KNOW_PRESENT)
		return KNOW_UNKNOWN;
	return br && br->registration != REGISTRATION_NONE ? KNOW_PRESENT : KNOW_ABSENT;
}
