/* SPDX-License-Identifier: Apache-2.0 */
/* The note of requests that need ZooKeeper, on a clock that is a number. */
#include "io/files/unanswered.h"

#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/str.h"
#include "tests/lib/unit.h"

enum { SECOND = 1000, MINUTE = 60 * SECOND, DAY = 24 * 60 * MINUTE, START = 1000000 };

static char folder[PATH_MAX], path[PATH_MAX];
static struct unanswered_request last;
static struct err why;
static int32_t dead_broker;

static int make_folder(void **unused)
{
	const char *tmp = getenv("TMPDIR");

	dead_broker = -1;
	str_printf(folder, sizeof(folder), "%s/kafops-unanswered-XXXXXX", tmp ? tmp : "/tmp");
	return !mkdtemp(folder) || setenv("XDG_STATE_HOME", folder, 1) ||
		!str_printf(path, sizeof(path), "%s/kafops/unanswered/c", folder);
}

static int remove_folder(void **unused)
{
	for (; strlen(path) >= strlen(folder); *strrchr(path, '/') = '\0')
		if (unlink(path) != 0)
			rmdir(path);
	return 0;
}

static bool is_dead(const void *ctx, int32_t broker)
{
	return broker == dead_broker;
}

/* Claims as a new process would, with `n` brokers. */
static enum unanswered_verdict claim(int64_t at, size_t n, uint64_t fingerprint)
{
	static const int32_t brokers[] = { 1, 2, 3 };
	struct unanswered_request request = { .cluster_id = "c",
		.broker = -1,
		.sent = { START + at },
		.fingerprint = fingerprint,
		.is_unreachable = is_dead };
	enum unanswered_verdict verdict;

	do {
		err_init(&why);
		verdict = unanswered_claim(&request, brokers, n, &why);
	} while (verdict == UNANSWERED_ELSEWHERE);
	if (verdict == UNANSWERED_SEND)
		last = request;
	return verdict;
}

static void a_second_process_waits_for_the_answer(void **unused)
{
	assert_int_equal(claim(0, 3, 0), UNANSWERED_SEND);
	assert_int_equal(claim(10, 3, 0), UNANSWERED_WAIT);
	assert_false(unanswered_is_overdue("c", (wall_ms){ START + 10 }));
	assert_true(unanswered_clear(&last, true));
	assert_int_equal(claim(20, 3, 0), UNANSWERED_SEND);
	assert_int_equal(last.broker, 1);
}

static void no_process_waits_for_the_answer_of_a_dead_broker(void **unused)
{
	assert_int_equal(claim(0, 3, 0), UNANSWERED_SEND);
	dead_broker = last.broker;
	assert_int_equal(claim(10, 3, 0), UNANSWERED_SEND);
	assert_int_not_equal(last.broker, dead_broker);
	assert_int_equal(claim(20, 3, 0), UNANSWERED_WAIT);
}

static void a_command_each_minute_for_a_day_blocks_three_threads_per_broker(void **unused)
{
	int sent[4] = { 0 };

	for (int64_t at = 0; at < DAY; at += MINUTE)
		if (claim(at, 3, 0) == UNANSWERED_SEND)
			sent[last.broker]++;
	for (int broker = 1; broker <= 3; broker++)
		assert_int_equal(sent[broker], UNANSWERED_BUDGET);
	assert_non_null(strstr(why.text, path));
}

static void the_waits_between_retries_double(void **unused)
{
	static const int64_t expected[] = { 0, 5, 65, 185, 425 };
	size_t n = 0;

	for (int64_t second = 0; n < 5; second += 5)
		if (claim(second * SECOND, 3, 0) == UNANSWERED_SEND)
			assert_int_equal(second, expected[n++]);
}

static void neither_time_nor_changes_exceed_the_limit(void **unused)
{
	int sent = 0;

	for (int64_t day = 0; day < 20; day++)
		sent += claim(day * DAY, 1, (uint64_t)day) == UNANSWERED_SEND;
	assert_int_equal(sent, UNANSWERED_LIMIT);
}

static void new_metadata_allows_one_retry(void **unused)
{
	claim(0, 1, 7);
	claim(5 * SECOND, 1, 7);
	assert_int_equal(claim(10 * SECOND, 1, 7), UNANSWERED_OVERDUE);
	assert_int_equal(claim(10 * SECOND, 1, 8), UNANSWERED_SEND);
	assert_int_equal(claim(20 * SECOND, 1, 7), UNANSWERED_OVERDUE);
	assert_int_equal(claim(20 * SECOND, 1, 8), UNANSWERED_OVERDUE);
}

static void a_broker_that_alone_lacks_zookeeper_is_avoided(void **unused)
{
	struct unanswered_request stuck;

	claim(0, 2, 0);
	stuck = last;
	for (int64_t at = MINUTE; at < 10 * (int64_t)MINUTE; at += MINUTE) {
		assert_int_equal(claim(at, 2, 0), UNANSWERED_SEND);
		assert_int_equal(last.broker, 2);
		unanswered_clear(&last, true);
	}
	assert_false(unanswered_is_open(&stuck));
	assert_false(unanswered_is_overdue("c", last.sent));
}

static void a_refusal_does_not_clear_the_requests_of_others(void **unused)
{
	claim(0, 1, 0);
	assert_int_equal(claim(MINUTE, 1, 0), UNANSWERED_SEND);
	unanswered_clear(&last, false);
	assert_true(unanswered_is_overdue("c", last.sent));
}

static void a_locked_or_unknown_note_allows_nothing(void **unused)
{
	int fd;

	claim(0, 1, 0);
	fd = open(path, O_RDWR);
	assert_int_equal(flock(fd, LOCK_EX), 0);
	assert_int_equal(claim(MINUTE, 1, 0), UNANSWERED_LOCKED);
	assert_false(unanswered_clear(&last, true));
	assert_int_equal(write(fd, "kafops-unanswered 2\n", 20), 20);
	close(fd);
	assert_int_equal(claim(MINUTE, 1, 0), UNANSWERED_FAILED);
	assert_non_null(strstr(why.text, "newer kafops"));
}

static void a_damaged_note_counts_as_one_request_at_each_broker(void **unused)
{
	const struct timespec written[2] = { { START / SECOND, 0 }, { START / SECOND, 0 } };
	int fd, sent = 0;

	claim(0, 1, 0);
	fd = open(path, O_WRONLY | O_TRUNC);
	assert_int_equal(write(fd, "junk\n", 5), 5);
	assert_int_equal(futimens(fd, written), 0);
	close(fd);
	assert_int_equal(claim(SECOND, 1, 0), UNANSWERED_WAIT);
	assert_true(unanswered_is_overdue("c", (wall_ms){ START + MINUTE }));
	for (int64_t at = MINUTE; at < DAY; at += MINUTE)
		sent += claim(at, 1, 0) == UNANSWERED_SEND;
	assert_int_equal(sent, UNANSWERED_BUDGET - 1);
	unanswered_clear(&last, true);
	assert_false(unanswered_is_overdue("c", (wall_ms){ START + DAY }));
}

static void an_outage_is_as_old_as_its_first_open_request(void **unused)
{
	claim(0, 2, 0);
	claim(MINUTE, 2, 0);
	unanswered_clear(&last, true);
	claim(10 * MINUTE, 2, 0);
	claim(10 * MINUTE + 5 * SECOND, 2, 0);
	assert_int_equal(claim(10 * MINUTE + 18 * SECOND, 2, 0), UNANSWERED_OVERDUE);
	assert_non_null(strstr(why.text, "no answer for 18s"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, make_folder, remove_folder)

static void a_note_of_release_1_2_opens_whole(void **unused)
{
	const char *top = getenv("top_srcdir");
	struct unanswered_note note = { 0 };
	char sample[PATH_MAX], text[256] = "";

	str_printf(
		sample, sizeof(sample), "%s/tests/released/bbf8009b/unanswered", top ? top : ".");
	FILE *file = fopen(sample, "r");

	assert_non_null(file);
	assert_true(fread(text, 1, sizeof(text) - 1, file) > 0);
	fclose(file);
	assert_true(unanswered_parse(&note, text));
	assert_int_equal(note.n, 1);
	assert_int_equal(note.v[0].broker, 1);
	assert_int_equal(note.v[0].sent.ms, 1799119650521);
}

static enum unanswered_verdict look(int64_t started, int64_t at)
{
	static const int32_t broker = 1;
	struct unanswered_request request = { .cluster_id = "c",
		.broker = broker,
		.sent = { START + at },
		.only_looks = true,
		.started = { START + started } };

	err_init(&why);
	return unanswered_claim(&request, &broker, 1, &why);
}

static void a_folder_lasts_only_if_it_was_old_when_the_command_started(void **unused)
{
	char first_use[PATH_MAX];

	assert_int_equal(look(0, 0), UNANSWERED_NEW_FOLDER);
	assert_int_equal(look(0, DAY), UNANSWERED_NEW_FOLDER);
	assert_int_equal(look(UNANSWERED_LASTING_MS - SECOND, DAY), UNANSWERED_NEW_FOLDER);
	assert_int_equal(look(UNANSWERED_LASTING_MS, DAY), UNANSWERED_SEND);
	str_printf(first_use, sizeof(first_use), "%s/kafops/first-use", folder);
	assert_int_equal(unlink(first_use), 0);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_second_process_waits_for_the_answer),
		TEST(no_process_waits_for_the_answer_of_a_dead_broker),
		TEST(a_command_each_minute_for_a_day_blocks_three_threads_per_broker),
		TEST(the_waits_between_retries_double),
		TEST(neither_time_nor_changes_exceed_the_limit),
		TEST(new_metadata_allows_one_retry),
		TEST(a_broker_that_alone_lacks_zookeeper_is_avoided),
		TEST(a_refusal_does_not_clear_the_requests_of_others),
		TEST(a_locked_or_unknown_note_allows_nothing),
		TEST(a_damaged_note_counts_as_one_request_at_each_broker),
		TEST(an_outage_is_as_old_as_its_first_open_request),
		TEST(a_note_of_release_1_2_opens_whole),
		TEST(a_folder_lasts_only_if_it_was_old_when_the_command_started),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
