/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into brokers, so that no test depends on how full the host's disk is. The file system
 * of $ROOMY_DIR has 4 TiB, of which 3 TiB are free. All other file systems show their real size.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define TIB (1ULL << 40)

static bool is_on_host_disk(int fd)
{
	const char *dir = getenv("ROOMY_DIR");
	struct stat host, file;

	return dir && stat(dir, &host) == 0 && fstat(fd, &file) == 0 && host.st_dev == file.st_dev;
}

int statvfs64(const char *file, struct statvfs64 *buf)
{
	int fd = open(file, O_PATH | O_CLOEXEC);

	if (fd < 0)
		return -1;
	int result = fstatvfs64(fd, buf);

	if (result == 0 && is_on_host_disk(fd)) {
		buf->f_blocks = 4 * TIB / buf->f_frsize;
		buf->f_bfree = buf->f_bavail = 3 * TIB / buf->f_frsize;
	}
	close(fd);
	return result;
}

#if defined(__LP64__) && !defined(_FILE_OFFSET_BITS)
/* Newer JVMs call this name. Both structs have the same layout. */
int statvfs(const char *file, struct statvfs *buf)
{
	return statvfs64(file, (struct statvfs64 *)buf);
}
#endif
