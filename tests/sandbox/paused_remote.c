/* SPDX-License-Identifier: Apache-2.0 */
/* Preloaded into brokers. While the file $REMOTE_PAUSE exists, they wait to open a remote file. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#undef _FORTIFY_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int open64(const char *file, int oflag, ...)
{
	const char *marker = getenv("REMOTE_PAUSE");
	va_list rest;

	va_start(rest, oflag);
	mode_t mode = oflag & O_CREAT ? va_arg(rest, mode_t) : 0;

	va_end(rest);
	while (marker && strstr(file, "/kafka-tiered-storage/") && access(marker, F_OK) == 0)
		usleep(100000);
	return openat64(AT_FDCWD, file, oflag, mode);
}
