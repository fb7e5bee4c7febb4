/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes file descriptors. */
#include "base/fd.h"

#include <errno.h>
#include <sys/stat.h>

bool fd_write_all(int fd, const char *data, size_t size)
{
	for (size_t done = 0; done < size;) {
		ssize_t n = write(fd, data + done, size - done);

		if (n < 0 && errno == EINTR)
			continue;
		if (n == 0)
			errno = EIO;
		if (n <= 0)
			return false;
		done += (size_t)n;
	}
	return true;
}

ssize_t fd_read_some(int fd, size_t most, struct strbuf *out)
{
	char chunk[32 * 1024];
	ssize_t n = read(fd, chunk, most < sizeof(chunk) ? most : sizeof(chunk));

	if (n > 0)
		strbuf_putn(out, chunk, (size_t)n);
	return n;
}

bool fd_read(int fd, size_t most, struct strbuf *out)
{
	for (size_t start = out->len; out->len - start < most;) {
		ssize_t n = fd_read_some(fd, most - (out->len - start), out);

		if (n == 0 || (n < 0 && errno != EINTR))
			return n == 0;
	}
	return true;
}

bool fd_is_regular(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISREG(st.st_mode);
}

void fd_close(int fd)
{
	int error = errno;

	if (fd >= 0)
		close(fd);
	errno = error;
}
