/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the test files of a layer share one program (unit.c). */
#ifndef TESTS_LIB_UNIT_H
#define TESTS_LIB_UNIT_H

#include <stddef.h>

struct unit_file {
	const char *path;
	int (*run)(void); /* returns 0 if all tests passed */
	struct unit_file *next;
};

void unit_add(struct unit_file *file);

/* Takes the place of `int main(void)` in a test file. The file still gets a process of its own. */
#define UNIT_MAIN()                                                           \
	static int unit_main(void);                                           \
	__attribute__((constructor)) static void unit_constructor(void)       \
	{                                                                     \
		static struct unit_file unit = { __FILE__, unit_main, NULL }; \
		unit_add(&unit);                                              \
	}                                                                     \
	static int unit_main(void)

#endif
