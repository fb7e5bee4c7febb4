/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into brokers. While the file $REMOTE_PAUSE exists, they wait to open a remote file.
 * While $REMOTE_SLOW exists, opening one takes as long as a request to a cloud's storage.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#undef _FORTIFY_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { REQUEST_US = 75000 };

static bool is_on(const char *variable)
{
	const char *marker = getenv(variable);

	return marker && access(marker, F_OK) == 0;
}

int open64(const char *file, int oflag, ...)
{
	bool is_remote = strstr(file, "/kafka-tiered-storage/") != NULL;
	va_list rest;

	va_start(rest, oflag);
	mode_t mode = oflag & O_CREAT ? va_arg(rest, mode_t) : 0;

	va_end(rest);
	while (is_remote && is_on("REMOTE_PAUSE"))
		usleep(100000);
	if (is_remote && is_on("REMOTE_SLOW"))
		usleep(REQUEST_US);
	return openat64(AT_FDCWD, file, oflag, mode);
}
