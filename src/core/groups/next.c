/* SPDX-License-Identifier: Apache-2.0 */
#include "core/groups/next.h"

#include "core/groups/update.h"
#include "core/traffic/answers.h"

static enum commit_place place_of(int64_t committed, struct log_range range)
{
	if (committed < 0)
		return COMMIT_MISSING;
	if (committed < range.start)
		return COMMIT_BELOW_START;
	if (range.end >= 0 && committed > range.end)
		return COMMIT_BEYOND_END;
	return COMMIT_INSIDE;
}

const char *found_failure(enum found_kind kind)
{
	switch (kind) {
	case FOUND_FAILURE:
		return "its leader didn't deliver a record";
	case FOUND_FORBIDDEN:
		return "this login needs READ on the topic";
	case FOUND_LIMIT:
		return "no committed record arrived in time (aborted transactions, a slow broker "
		       "or slow remote storage)";
	default:
		return NULL;
	}
}

/* Without the result for read_uncommitted, kafops could pass aborted records and not say so. */
enum found_kind search_outcome(const struct record_search *search, enum isolation isolation)
{
	enum found_kind any = search->found[READ_UNCOMMITTED].kind;

	return found_failure(any) ? any : search->found[isolation].kind;
}

/* NULL: the search says nothing about a reader that starts at `from`. */
static const struct found_record *found_from(
	const struct record_search *search, int64_t from, enum isolation isolation)
{
	if (!search || search->from != from || found_failure(search_outcome(search, isolation)))
		return NULL;
	return &search->found[isolation];
}

static struct next_read read_from(int64_t from, struct log_range range,
	const struct record_search *search, enum isolation isolation)
{
	const struct found_record *found = found_from(search, from, isolation);
	const struct found_record *any = found_from(search, from, READ_UNCOMMITTED);
	struct next_read next = { NEXT_UNFETCHED, .offset = from };

	if (found)
		next.offset = larger(found->offset, from);
	next.passes_aborted = any && any->kind == FOUND_RECORD && any->offset < next.offset;
	if (found && found->kind == FOUND_RECORD) {
		next.kind = NEXT_RECORD;
		next.timestamp = found->timestamp;
	} else if (next.offset >= range.end) {
		next.kind = NEXT_NOTHING;
	} else if (isolation == READ_COMMITTED && range.stable >= 0 &&
		next.offset >= range.stable) {
		next.kind = NEXT_HELD;
		next.offset = range.stable;
	}
	return next;
}

struct next_read next_read_of(int64_t committed, struct log_range range,
	const struct record_search *search, enum isolation isolation)
{
	enum commit_place place = place_of(committed, range);

	if (range.start < 0 || range.end < 0)
		return (struct next_read){ NEXT_UNKNOWN, place, .offset = -1 };
	if (place == COMMIT_INSIDE)
		return read_from(committed, range, search, isolation);
	struct next_read next = read_from(range.start, range, search, isolation);

	next.place = place;
	if (place == COMMIT_BELOW_START)
		next.lost = range.start - committed;
	if (next.kind != NEXT_NOTHING) {
		next.kind = NEXT_BY_POLICY;
		next.at_stake = range.end - range.start;
	}
	return next;
}

int64_t reader_position(const struct group_partition *pa, int64_t end)
{
	if (pa->reported_lag < 0 || end < 0)
		return pa->incoming;
	return larger(pa->incoming, end - pa->reported_lag);
}

bool share_may_have_lag(const struct group_partition *pa)
{
	const struct log_range *range = &pa->log->range;

	if (pa->lag >= 0 || pa->is_left)
		return false;
	return range->end < 0 || range->end > (pa->offset >= 0 ? pa->offset : range->start);
}

const struct group_partition *share_without_lag(const struct consumer_group *gr)
{
	for (size_t i = 0; gr->type == GROUP_SHARE && i < gr->n_parts; i++)
		if (share_may_have_lag(&gr->parts[i]))
			return &gr->parts[i];
	return NULL;
}

struct next_read group_next_read(const struct group_partition *pa, enum isolation isolation)
{
	return next_read_of(pa->position, pa->log->range, &pa->search, isolation);
}

struct next_read judged_next_read(const struct group_partition *pa)
{
	int64_t from = larger(larger(pa->position, pa->first_end), pa->log->range.start);

	return next_read_of(from, pa->log->range, &pa->search, READ_COMMITTED);
}

const char *why_unfetched(
	const struct traffic *tr, const struct group_partition *pa, enum isolation isolation)
{
	const char *failure = found_failure(search_outcome(&pa->search, isolation));

	if (pa->search.from >= 0 && failure)
		return failure;
	if (tr->search_failure)
		return tr->search_failure;
	return "kafops hasn't fetched it yet";
}

bool search_has_failed(
	const struct traffic *tr, const struct group_partition *pa, enum isolation isolation)
{
	return tr->search_failure ||
		(pa->search.from >= 0 && !found_from(&pa->search, pa->search.from, isolation));
}

bool search_is_impossible(const struct traffic *tr, const struct group_partition *pa)
{
	return tr->cannot_search ||
		(pa->search.from >= 0 && pa->search.found[READ_COMMITTED].kind == FOUND_FORBIDDEN);
}
