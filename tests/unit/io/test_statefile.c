/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that all state files share. */
#include "io/files/statefile.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "base/fd.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"

static bool save(const char *path, struct err *err)
{
	char text[] = "saved";

	return statefile_save(path, &(struct strbuf){ .s = text, .len = strlen(text) }, err);
}

static void assert_begins(const char *path, size_t most, const char *expected)
{
	int fd = open(path, FD_READ_FLAGS);
	struct strbuf text;

	strbuf_init(&text);
	assert_true(fd_read(fd, most, &text));
	assert_string_equal(text.s, expected);
	strbuf_fini(&text);
	fd_close(fd);
}

static void a_cluster_id_stays_inside_the_state_folder(void **state)
{
	char path[PATH_MAX], id[2 * PATH_MAX] = "";

	setenv("XDG_STATE_HOME", "relative", 1);
	setenv("HOME", "/home/a", 1);
	assert_true(statefile_path(path, sizeof(path), "drafts", "../a-B_9\xff", NULL));
	assert_string_equal(path, "/home/a/.local/state/kafops/drafts/%2E%2E%2Fa-B_9%FF");
	memset(id, '.', sizeof(id) - 1);
	assert_false(statefile_path(path, sizeof(path), "drafts", id, NULL));
}

static void a_saved_file_and_its_folders_are_private(void **state)
{
	struct stat st;

	assert_true(statefile_make_parents("a/b/file", NULL) && save("a/b/file", NULL));
	assert_true(stat("a/b", &st) == 0 && (st.st_mode & 0777) == 0700);
	assert_true(stat("a/b/file", &st) == 0 && (st.st_mode & 0777) == 0600);
	assert_begins("a/b/file", SIZE_MAX, "saved");
	assert_begins("a/b/file", 4, "save");
}

static void a_folder_that_cannot_be_made_is_named(void **state)
{
	struct err err = { 0 };

	scratch_write("a", "");
	assert_false(statefile_make_parents("a/b/c/file", &err));
	assert_int_equal(errno, ENOTDIR);
	assert_string_equal(err.text, "a/b: Not a directory");
}

static void a_save_follows_no_link_at_its_temporary_name(void **state)
{
	scratch_write("file", "old");
	assert_int_equal(symlink("file", "file.new"), 0);
	assert_false(save("file", NULL));
	assert_begins("file", SIZE_MAX, "old");
}

static void a_failed_save_leaves_no_temporary_file(void **state)
{
	assert_int_equal(mkdir("file", 0700), 0);
	assert_false(save("file", NULL));
	assert_int_not_equal(access("file.new", F_OK), 0);
}

/* Released versions call flock(2). */
static void a_lock_excludes_and_respects_flock(void **state)
{
	int ours = open("lock", O_RDWR | O_CREAT, 0600), theirs = open("lock", O_RDWR);

	assert_int_equal(flock(theirs, LOCK_SH), 0);
	assert_false(statefile_lock(ours, LOCK_EX, 0));
	assert_int_equal(errno, EWOULDBLOCK);
	assert_true(statefile_lock(ours, LOCK_SH, 0));
	assert_int_not_equal(flock(theirs, LOCK_EX | LOCK_NB), 0);
	close(ours);
	close(theirs);
}

static void fail_task(void *task)
{
	err_set(&((struct statefile_task *)task)->err, ERR_TIMEOUT, "late");
}

static void a_task_reports_its_failure_once(void **state)
{
	struct statefile_task task = { 0 };
	struct err err = { 0 };

	assert_true(statefile_task_start(&task, fail_task, &task));
	assert_false(statefile_task_finish(&task, &err));
	assert_int_equal(err.code, ERR_TIMEOUT);
	assert_false(statefile_task_is_busy(&task));
	assert_true(statefile_task_finish(&task, NULL));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, scratch_enter, scratch_leave)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_cluster_id_stays_inside_the_state_folder),
		TEST(a_saved_file_and_its_folders_are_private),
		TEST(a_folder_that_cannot_be_made_is_named),
		TEST(a_save_follows_no_link_at_its_temporary_name),
		TEST(a_failed_save_leaves_no_temporary_file),
		TEST(a_lock_excludes_and_respects_flock),
		TEST(a_task_reports_its_failure_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
