/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The main function of the unit-test program of each layer.
 *   unit test_NAME   runs the tests of test_NAME.c
 *   unit             runs every file of the layer, each in a child process
 */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static struct unit_file *files, **files_end = &files;

void unit_add(struct unit_file *file)
{
	*files_end = file;
	files_end = &file->next;
}

static const char *file_name(const struct unit_file *file)
{
	return strrchr(file->path, '/') + 1;
}

static int run_one(const char *name)
{
	size_t len = strlen(name);

	for (const struct unit_file *file = files; file != NULL; file = file->next)
		if (strncmp(file_name(file), name, len) == 0 && strcmp(file_name(file) + len, ".c") == 0)
			return file->run() != 0;
	fprintf(stderr, "%s.c is not in this program. List the file in tests/unit/local.mk.\n", name);
	return 2;
}

/* Also returns in each child, so that the child exits through main and the sanitizers check it. */
static int run_all(void)
{
	bool has_failed = false;

	for (const struct unit_file *file = files; file != NULL; file = file->next) {
		int status;
		pid_t child;

		printf("# %s\n", file_name(file));
		fflush(stdout);
		child = fork();
		if (child == 0)
			return file->run() != 0;
		if (child < 0 || waitpid(child, &status, 0) < 0 || status != 0) {
			printf("# %s failed\n", file_name(file));
			has_failed = true;
		}
	}
	return has_failed;
}

int main(int argc, char **argv)
{
	if (argc > 2) {
		fprintf(stderr, "usage: %s [test_NAME]\n", argv[0]);
		return 2;
	}
	return argc == 2 ? run_one(argv[1]) : run_all();
}
