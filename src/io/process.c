/* SPDX-License-Identifier: Apache-2.0 */
#include "io/process.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"

/* Returns the letter that ps shows, or '\0' if /proc doesn't show the process. */
static char state_of(long pid)
{
	char path[32], line[128] = "";
	const char *end_of_name = NULL;

	str_printf(path, sizeof(path), "/proc/%ld/stat", pid);
	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return '\0';
	if (read(fd, line, sizeof(line) - 1) > 0)
		end_of_name = strrchr(line, ')');
	close(fd);
	if (!end_of_name || end_of_name[1] != ' ')
		return '\0';
	return end_of_name[2];
}

bool process_is_alive(long pid)
{
	bool exists = kill((pid_t)pid, 0) == 0 || errno == EPERM;

	return exists && state_of(pid) != 'Z';
}

bool process_is_suspended(long pid)
{
	return state_of(pid) == 'T';
}
