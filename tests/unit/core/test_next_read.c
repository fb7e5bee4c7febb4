/* SPDX-License-Identifier: Apache-2.0 */
/* Compares next_read_of with a consumer that reads random logs record by record. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "core/groups/next.h"
#include "tests/lib/unit.h"

enum { OFFSETS_MAX = 12, HISTORIES = 200000 };

/* NO_RECORD is a marker, or a gap of compaction. */
enum entry { PLAIN, ABORTED, NO_RECORD, OPEN };

struct random_log {
	enum entry entries[OFFSETS_MAX];
	struct log_range range;
	bool is_plain;
};

static unsigned short seed[3];

static int64_t below(int64_t n)
{
	return nrand48(seed) % n;
}

/* Retention never passes an open transaction. */
static struct random_log make_log(void)
{
	struct random_log log = { .range.end = below(OFFSETS_MAX + 1), .is_plain = below(4) == 0 };

	log.range.stable = log.range.end;
	for (int64_t at = log.range.end - 1; !log.is_plain && at >= 0; at--) {
		log.entries[at] = below(15) == 0 ? OPEN : (enum entry)below(OPEN);
		if (log.entries[at] == OPEN)
			log.range.stable = at;
	}
	log.range.start = below(2) * below(log.range.stable + 1);
	return log;
}

/* A bit for each record that a consumer gets from `from` on. */
static unsigned consume(const struct random_log *log, int64_t from, enum isolation isolation)
{
	bool gets_all = isolation == READ_UNCOMMITTED;
	unsigned got = 0;

	for (int64_t at = from; at < (gets_all ? log->range.end : log->range.stable); at++)
		if (log->entries[at] == PLAIN || (gets_all && log->entries[at] != NO_RECORD))
			got |= 1u << at;
	return got;
}

static struct random_log after_commit(struct random_log log)
{
	for (int64_t at = 0; at < log.range.end; at++)
		if (log.entries[at] == OPEN)
			log.entries[at] = PLAIN;
	log.range.stable = log.range.end;
	return log;
}

/* A search that was made when the log ended at `end`. */
static struct record_search search_of(struct random_log log, int64_t from, int64_t end)
{
	struct record_search search = { .from = from };

	log.range.end = end;
	log.range.stable = log.range.stable < end ? log.range.stable : end;
	for (enum isolation isolation = 0; isolation < ISOLATIONS; isolation++) {
		unsigned got = consume(&log, from, isolation);
		int64_t limit = isolation == READ_COMMITTED ? log.range.stable : end;

		search.found[isolation].kind = got ? FOUND_RECORD : FOUND_END;
		search.found[isolation].offset = got ? __builtin_ctz(got) : limit;
	}
	return search;
}

static bool is_inside(const struct random_log *log, int64_t committed)
{
	return committed >= log->range.start && committed <= log->range.end;
}

/* With auto.offset.reset=earliest. With latest, a commit outside the log gets nothing. */
static int64_t start_of(const struct random_log *log, int64_t committed)
{
	return is_inside(log, committed) ? committed : log->range.start;
}

static enum next_kind check(const struct random_log *log, int64_t committed,
	const struct record_search *search, enum isolation isolation)
{
	struct next_read next = next_read_of(committed, log->range, search, isolation);
	struct random_log later = after_commit(*log);
	int64_t from = start_of(log, committed);
	unsigned now = consume(log, from, isolation), ever = consume(&later, from, isolation);
	unsigned aborted = consume(log, from, READ_UNCOMMITTED) & ~ever;

	assert_int_equal(next.lost, committed >= 0 && committed < from ? from - committed : 0);
	if (!is_inside(log, committed) && ever)
		assert_int_equal(next.kind, NEXT_BY_POLICY);
	if (next.kind == NEXT_NOTHING)
		assert_int_equal(ever, 0);
	if (next.kind == NEXT_RECORD)
		assert_true(now && next.offset == __builtin_ctz(now));
	if (next.kind == NEXT_NOTHING || next.kind == NEXT_RECORD)
		assert_int_equal(next.passes_aborted, aborted % (1u << next.offset) != 0);
	if (next.kind == NEXT_HELD)
		assert_true(!now && log->entries[next.offset] == OPEN);
	if (next.kind == NEXT_BY_POLICY)
		assert_true(
			!is_inside(log, committed) && next.at_stake >= __builtin_popcount(ever));
	if (next.kind == NEXT_BY_POLICY && log->is_plain)
		assert_true(ever && next.at_stake == __builtin_popcount(ever));
	return next.kind;
}

static void a_new_search_tells_what_the_consumer_gets(void **unused)
{
	unsigned kinds = 0;

	for (int i = 0; i < HISTORIES; i++) {
		struct random_log log = make_log();
		int64_t committed = below(log.range.end + 4) - 1;
		struct record_search search =
			search_of(log, start_of(&log, committed), log.range.end);

		kinds |= 1u << check(&log, committed, &search, (enum isolation)below(ISOLATIONS));
	}
	assert_int_equal(kinds,
		1u << NEXT_NOTHING | 1u << NEXT_RECORD | 1u << NEXT_HELD | 1u << NEXT_BY_POLICY);
}

static void an_old_failed_or_missing_search_promises_nothing_wrong(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		struct random_log log = make_log();
		int64_t committed = below(log.range.end + 4) - 1, then = below(log.range.end + 1);
		struct record_search search = search_of(log, below(then + 1), then);
		enum isolation isolation = (enum isolation)below(ISOLATIONS);

		check(&log, committed, &search, isolation);
		check(&log, committed, NULL, isolation);
		search.found[below(ISOLATIONS)].kind = (enum found_kind)below(FOUND_END);
		check(&log, committed, &search, isolation);
	}
}

static void an_unknown_log_is_never_read_to_its_end(void **unused)
{
	struct log_range no_end = { 0, -1, -1 }, no_start = { -1, -1, 5 };

	assert_int_equal(next_read_of(5, no_end, NULL, READ_COMMITTED).kind, NEXT_UNKNOWN);
	assert_int_equal(next_read_of(5, no_start, NULL, READ_COMMITTED).kind, NEXT_UNKNOWN);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_search_tells_what_the_consumer_gets),
		cmocka_unit_test(an_old_failed_or_missing_search_promises_nothing_wrong),
		cmocka_unit_test(an_unknown_log_is_never_read_to_its_end),
	};
	const char *chosen = getenv("SEED");

	seed[1] = chosen ? (unsigned short)strtoul(chosen, NULL, 10) : 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
