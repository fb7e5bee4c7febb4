/* SPDX-License-Identifier: Apache-2.0 */
/* ncurses takes a whole description in $TERMINFO in place of a folder, since 6.1 (terminfo(5), "Fetching compiled descriptions"). */
#include "ui/terminal/terminfo.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

static const struct {
	const char *name, *entry;
} terminfo_own[] = {
#define TERMINAL(name, entry) { name, entry },
#include "ui/terminal/terminfo.def"
#undef TERMINAL
};

static struct {
	bool is_used;
	char *before;   /* $TERMINFO; NULL: not set */
} terminfo;

bool terminfo_use_own(const char *name)
{
	const char *before = getenv("TERMINFO");

	for (size_t i = 0; i < sizeof(terminfo_own) / sizeof(terminfo_own[0]); i++) {
		if (strcmp(terminfo_own[i].name, name) != 0)
			continue;
		if (!terminfo.is_used)
			terminfo.before = before ? mem_strdup(before) : NULL;
		terminfo.is_used = true;
		return setenv("TERMINFO", terminfo_own[i].entry, 1) == 0;
	}
	return false;
}

void terminfo_forget(void)
{
	if (!terminfo.is_used)
		return;
	if (terminfo.before)
		setenv("TERMINFO", terminfo.before, 1);
	else
		unsetenv("TERMINFO");
	mem_free(&terminfo.before);
	terminfo.is_used = false;
}
