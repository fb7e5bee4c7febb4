/* SPDX-License-Identifier: Apache-2.0 */
#include "base/proctitle.h"

#include <string.h>
#include <sys/prctl.h>

#include "base/mem.h"
#include "base/str.h"

/* Linux stores the arguments one after the other. */
static struct {
	char *shown, *copy;
	size_t size;
} arguments;

void proctitle_init(int argc, char **argv)
{
	if (argc < 1)
		return;
	arguments.shown = argv[0];
	arguments.size = (size_t)(argv[argc - 1] - argv[0]) + strlen(argv[argc - 1]) + 1;
	arguments.copy = mem_dup(arguments.shown, arguments.size);
	for (int i = 0; i < argc; i++)
		argv[i] = arguments.copy + (argv[i] - arguments.shown);
}

void proctitle_set(const char *name, const char *detail)
{
	prctl(PR_SET_NAME, name);
	if (!arguments.shown)
		return;
	memset(arguments.shown, 0, arguments.size);
	str_printf(arguments.shown, arguments.size, "%s %s", name, detail ? detail : "");
}
