/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The alarm for a full log dir, against a seeded model of Kafka's logs. Each history is computed
 * first, so the test knows whether and when a disk fills. SEED=N tries other histories.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/minmax.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/seed.h"
#include "tests/lib/unit.h"

enum { HISTORIES = 20, RECORD = 1000, CLEANER_PAUSE_S = 15, REPORT_S = 10, SAMPLE_S = 30 };
/* Each log is steady before the fault. */
enum { FAULT_S = 3600, END_S = 7800 };

enum cleanup { BY_TIME = 1, BY_SIZE = 2, BY_KEY = 4 };
enum fault { NO_FAULT, BACKFILL, SURGE, NO_DELETIONS, NEW_KEYS, EMPTIED };

/* Sizes are in records. */
static struct history {
	unsigned cleanup;
	enum fault fault;
	bool is_tiered, is_new; /* a new topic has no writes before the fault */
	int check_s, limit_s, limit, segment_s, segment, keys;
	int lag_s; /* min.compaction.lag.ms */
	int per_s[FLOW_PARTITIONS], first_write_s[FLOW_PARTITIONS];
	struct {
		int written, start, size;
	} at[END_S][FLOW_PARTITIONS];
} hi;

static uint64_t random_state;

static int between(int low, int high)
{
	random_state ^= random_state << 13;
	random_state ^= random_state >> 7;
	random_state ^= random_state << 17;
	return low + (int)(random_state % (uint64_t)(high - low + 1));
}

/* ---- Kafka ---- */

struct model_log {
	struct model_segment {
		int size, first_s, last_s;
	} v[END_S];
	int oldest, active;
	int start, size;
	int clean, keys; /* of a compacted log */
};

static int writes_at(int partition, int second)
{
	int usual = hi.per_s[partition] * between(90, 110) / 100;

	if (second < hi.first_write_s[partition])
		return 0;
	if (hi.fault == EMPTIED && second < FAULT_S)
		return second < 600 ? usual : 0;
	if (second < FAULT_S)
		return hi.is_new ? 0 : usual;
	if (hi.fault == BACKFILL && second < FAULT_S + 20)
		return usual * hi.limit_s / 10;
	return hi.fault == SURGE ? 4 * usual : usual;
}

static void append(struct model_log *log, int n, int second)
{
	log->size += n;
	while (n > 0) {
		struct model_segment *active = &log->v[log->active];
		bool is_old = active->size > 0 && second - active->first_s >= hi.segment_s;

		if (is_old || active->size == hi.segment)
			active = &log->v[++log->active];
		int part = n < hi.segment - active->size ? n : hi.segment - active->size;

		if (active->size == 0)
			active->first_s = second;
		active->last_s = second;
		active->size += part;
		n -= part;
	}
}

static void delete_segments(struct model_log *log, int second)
{
	const struct model_segment *active = &log->v[log->active];

	/* Kafka closes an active segment that has expired, and so empties the log. */
	if ((hi.cleanup & BY_TIME) && active->size > 0 && second - active->last_s > hi.limit_s)
		log->active++;
	for (; log->oldest < log->active; log->oldest++) {
		const struct model_segment *oldest = &log->v[log->oldest];
		bool is_expired = (hi.cleanup & BY_TIME) && second - oldest->last_s > hi.limit_s;
		bool is_spare = (hi.cleanup & BY_SIZE) && log->size - oldest->size >= hi.limit;

		if (!is_expired && !is_spare)
			return;
		log->size -= oldest->size;
		if (!hi.is_tiered)
			log->start += oldest->size;
	}
}

/* The cleaner neither counts nor cleans a segment with a record that is newer than the lag. */
static void compact(struct model_log *log, int second)
{
	int closed = log->size - log->v[log->active].size;

	for (int i = log->active - 1; i >= 0 && second - log->v[i].last_s < hi.lag_s; i--)
		closed -= log->v[i].size;
	if (closed <= 2 * log->clean)
		return;
	log->clean = closed < log->keys ? closed : log->keys;
	log->size -= closed - log->clean;
}

static void compute_log(int partition, int check_phase)
{
	struct model_log *log = mem_zalloc(sizeof(*log));

	log->keys = hi.keys;
	for (int second = 1; second < END_S; second++) {
		enum fault fault = second >= FAULT_S ? hi.fault : NO_FAULT;
		int n = writes_at(partition, second);

		append(log, n, second);
		if (fault == NEW_KEYS)
			log->keys += n;
		if (second % hi.check_s == check_phase && fault != NO_DELETIONS)
			delete_segments(log, second);
		if ((hi.cleanup & BY_KEY) && second % CLEANER_PAUSE_S == 0)
			compact(log, second);
		hi.at[second][partition].written = n;
		hi.at[second][partition].start = log->start;
		hi.at[second][partition].size = log->size;
	}
	mem_free(&log);
}

static void choose_settings(unsigned cleanup, enum fault fault)
{
	static const int checks[] = { 30, 60, 300 };

	hi.cleanup = cleanup;
	hi.fault = fault;
	hi.is_tiered = cleanup != BY_KEY && between(0, 1);
	hi.is_new = fault == BACKFILL;
	hi.check_s = checks[between(0, 2)];
	hi.limit_s = between(600, 2400);
	hi.limit = between(60000, 200000);
	hi.keys = between(5000, 20000);
	hi.segment = between(2000, 10000);
	hi.segment_s = 7 * 24 * 3600;
	hi.lag_s = 0;
	if (!(cleanup & BY_SIZE) && between(0, 2) == 0) {
		hi.segment = 1000000;
		hi.segment_s = between(30, 100);
	}
}

static void compute_uneven_logs(void)
{
	int check_phase = between(0, hi.check_s - 1);

	for (int i = 0; i < FLOW_PARTITIONS; i++) {
		hi.per_s[i] = between(70, 200);
		hi.first_write_s[i] = 0;
		compute_log(i, check_phase);
	}
}

static void make_history(unsigned cleanup, enum fault fault)
{
	choose_settings(cleanup, fault);
	compute_uneven_logs();
}

static void make_lagged_history(int lag_s, bool is_new)
{
	choose_settings(BY_KEY, NO_FAULT);
	hi.is_new = is_new;
	hi.lag_s = lag_s;
	compute_uneven_logs();
}

/* Even writes, and segments that are a large part of the log. Only EMPTIED logs are in step. */
static void make_even_history(enum fault fault)
{
	int per_s = between(70, 200), fill_s = between(900, 1200);

	choose_settings(between(0, 1) ? BY_TIME : BY_TIME | BY_SIZE, fault);
	hi.is_tiered = false;
	hi.check_s = 30;
	hi.segment = per_s * fill_s;
	hi.segment_s = 7 * 24 * 3600;
	int check_phase = between(0, hi.check_s - 1);

	for (int i = 0; i < FLOW_PARTITIONS; i++) {
		hi.per_s[i] = per_s;
		hi.first_write_s[i] = fault == EMPTIED ? 0 : i * fill_s / FLOW_PARTITIONS;
		compute_log(i, check_phase);
	}
}

static int64_t used_at(int second)
{
	int64_t used = 0;

	for (int i = 0; i < FLOW_PARTITIONS; i++)
		used += (int64_t)hi.at[second][i].size * RECORD;
	return used;
}

static int64_t peak_until(int end)
{
	int64_t peak = 0;

	for (int second = 0; second < end; second++)
		if (used_at(second) > peak)
			peak = used_at(second);
	return peak;
}

/* ---- kafops ---- */

static const char *overrides(struct arena *ar)
{
	const char *local = hi.is_tiered ? "local." : "";

	return arena_printf(ar,
		"cleanup.policy=%s remote.storage.enable=%s %sretention.ms=%d %sretention.bytes=%d "
		"segment.bytes=%d segment.ms=%d000 min.compaction.lag.ms=%d",
		hi.cleanup == BY_KEY ? "compact" : "delete", hi.is_tiered ? "true" : "false", local,
		hi.cleanup & BY_TIME ? hi.limit_s * 1000 : -1, local,
		hi.cleanup & BY_SIZE ? hi.limit * RECORD : -1, hi.segment * RECORD, hi.segment_s,
		hi.lag_s * 1000);
}

static void report(struct flow *fl, int64_t volume)
{
	struct event *ev =
		event_of_broker(EV_DISKS, 1, NULL, (mono_ms){ fl->fx->at }, fixture_now(fl->fx));
	struct disks *ds = disks_new();

	disks_add_topic(
		ds, disks_add_dir(ds, "/d", 0, volume, volume - used_at(fl->second)), "orders");
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		disks_add_replica(ds, i, false, (int64_t)hi.at[fl->second][i].size * RECORD, 0);
	disks_finish(ds);
	ev->u.disks = ds;
	model_apply(fl->fx->md, ev);
	flow_round(fl);
}

/* kafops watches from `begin` to `end`. From `from` on, its alarm by time must have this level. */
struct expectation {
	int64_t volume;
	int begin, from, end;
	enum dir_level level;
};

static void check_watcher(struct expectation ex)
{
	struct flow *fl = flow_new();

	fl->need.facts = NEED_RATES;
	fixture_said(fl->fx,
		arena_printf(fl->ar,
			"settings 1 log.retention.check.interval.ms=%d000\ntopic-config orders %s",
			hi.check_s, overrides(fl->ar)));
	for (int second = 1; second <= ex.end; second++) {
		for (int i = 0; i < FLOW_PARTITIONS; i++) {
			fl->writes_per_s[i] = hi.at[second][i].written;
			fl->start[i] = hi.at[second][i].start;
		}
		flow_pass(fl, 1);
		if (second < ex.begin || (ex.end - second) % REPORT_S != 0)
			continue;
		report(fl, ex.volume);
		const struct disk_dir *dir = fixture_cluster(fl->fx)->brokers[0]->disks->dirs;
		bool is_blamed = dir->overdue && hi.fault != NO_DELETIONS;

		if (is_blamed || (second >= ex.from && dir->alarm.by_time != ex.level))
			fail_msg("from second %d to %d: level %d, %d %% used, overdue %d; checks "
				 "each %d s; %s",
				ex.begin, second, dir->alarm.by_time, dir->alarm.percent,
				dir->overdue != NULL, hi.check_s, overrides(fl->ar));
		if (second == ex.end && ex.level == DIR_CRITICAL && hi.fault == EMPTIED)
			assert_true(dir->growth_per_s > 0);
	}
	flow_free(&fl);
}

/* As status --sample. */
static void check_sample(struct expectation ex)
{
	ex.begin = ex.end - SAMPLE_S;
	ex.from = ex.end;
	check_watcher(ex);
}

/* The disk is never more than 90 % full. */
static struct expectation no_alarm(int begin, int from)
{
	return (struct expectation){ .volume = peak_until(END_S) * 10 / 9,
		.begin = begin,
		.from = from,
		.end = from + between(300, 900) };
}

/* The disk is full at this second, and kafops must say so five minutes earlier. */
static struct expectation full_at(int second)
{
	return (struct expectation){ .volume = peak_until(second),
		.begin = FAULT_S - 600,
		.from = second - 300,
		.end = second - 240,
		.level = DIR_CRITICAL };
}

static void check_both(struct expectation ex)
{
	check_watcher(ex);
	check_sample(ex);
}

static unsigned any_retention(void)
{
	return (unsigned)between(BY_TIME, BY_TIME | BY_SIZE);
}

/* ---- the claims ---- */

static void a_steady_log_raises_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(any_retention(), NO_FAULT);
		check_both(no_alarm(FAULT_S, FAULT_S));
	}
}

static void a_new_log_that_will_fit_raises_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		struct expectation ex;

		make_history(any_retention(), NO_FAULT);
		ex = no_alarm(1, 1);
		ex.volume += ex.volume / 10; /* its segments may fill in step */
		check_both(ex);
	}
}

static void a_log_that_the_cleaner_holds_raises_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(BY_KEY, NO_FAULT);
		check_watcher(no_alarm(FAULT_S - 600, FAULT_S));
	}
}

static void a_backfill_that_expires_too_late_is_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(BY_TIME, BACKFILL);
		check_both(full_at(FAULT_S + between(400, hi.limit_s * 4 / 5)));
	}
}

static void a_backfill_that_expires_in_time_raises_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(BY_TIME, BACKFILL);
		struct expectation ex = no_alarm(FAULT_S + 30, FAULT_S + 30);

		ex.volume += ex.volume / 10; /* the check may come later than it did */
		ex.end += hi.limit_s;
		check_both(ex);
	}
}

static void a_surge_that_retention_cannot_hold_is_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(BY_TIME, SURGE);
		check_watcher(full_at(FAULT_S + between(400, hi.limit_s * 4 / 5)));
	}
}

static void failing_uploads_or_deletions_are_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(any_retention(), NO_DELETIONS);
		check_watcher(full_at(FAULT_S + 2 * hi.check_s + 1000));
		check_sample(full_at(FAULT_S + 2 * hi.check_s + 1600));
	}
}

static void a_compacted_log_with_only_new_keys_is_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_history(BY_KEY, NEW_KEYS);
		check_both(full_at(FAULT_S + between(1200, 2000)));
	}
}

static void an_emptied_topic_whose_segments_fill_in_step_is_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_even_history(EMPTIED);
		int held_s = hi.limit_s, fill_s = hi.segment / hi.per_s[0];

		if (hi.cleanup & BY_SIZE)
			held_s = MIN(held_s, hi.limit / hi.per_s[0]);
		struct expectation ex = full_at(FAULT_S + held_s + fill_s * 3 / 4);

		ex.begin = ex.from - 300;
		check_both(ex);
	}
}

static void segments_in_step_that_fit_raise_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_even_history(EMPTIED);
		int begin = FAULT_S + between(0, 3200);

		check_both(no_alarm(begin, begin));
	}
}

static void even_writes_to_segments_out_of_step_raise_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_even_history(NO_FAULT);
		int begin = between(4500, 6500);

		check_both(no_alarm(begin, begin));
	}
}

static void a_log_that_the_cleaner_may_not_clean_yet_is_critical(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_lagged_history(24 * 3600, true);
		check_both(full_at(FAULT_S + between(360, 500)));
	}
}

static void a_log_that_the_cleaner_holds_after_its_lag_raises_no_alarm(void **unused)
{
	for (int i = 0; i < HISTORIES; i++) {
		make_lagged_history(between(300, 1500), false);
		check_watcher(no_alarm(FAULT_S - 600, FAULT_S));
	}
}

static int set_up(void **unused)
{
	random_state = seed_state();
	return 0;
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_steady_log_raises_no_alarm),
		TEST(a_new_log_that_will_fit_raises_no_alarm),
		TEST(a_log_that_the_cleaner_holds_raises_no_alarm),
		TEST(a_backfill_that_expires_too_late_is_critical),
		TEST(a_backfill_that_expires_in_time_raises_no_alarm),
		TEST(a_surge_that_retention_cannot_hold_is_critical),
		TEST(failing_uploads_or_deletions_are_critical),
		TEST(a_compacted_log_with_only_new_keys_is_critical),
		TEST(an_emptied_topic_whose_segments_fill_in_step_is_critical),
		TEST(segments_in_step_that_fit_raise_no_alarm),
		TEST(even_writes_to_segments_out_of_step_raise_no_alarm),
		TEST(a_log_that_the_cleaner_may_not_clean_yet_is_critical),
		TEST(a_log_that_the_cleaner_holds_after_its_lag_raises_no_alarm),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
