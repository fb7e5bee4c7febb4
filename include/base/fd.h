/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes file descriptors. A failure sets errno. */
#ifndef BASE_FD_H
#define BASE_FD_H

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"

/* Without O_NONBLOCK, open() would wait for the writer of a pipe that has the file's name. */
enum { FD_READ_FLAGS = O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK };

/* Like strerror, for any thread. Valid until the block ends. */
#define ERRNO_TEXT(error) strerror_r(error, (char[128]){ 0 }, 128)

/* kafops raises its file limit to this, and searches its own descriptors up to it. */
enum { OWN_FDS_MAX = 16384 };

/* Continues after short and interrupted writes. */
bool fd_write_all(int fd, const char *data, size_t size);
/* Appends what one read(2) of at most `most` bytes returns. The result is that of read(2). */
ssize_t fd_read_some(int fd, size_t most, struct strbuf *out);
/* Appends the rest of the file, but at most `most` bytes. */
bool fd_read(int fd, size_t most, struct strbuf *out);
bool fd_is_regular(int fd);
/* Keeps errno. `fd` may be -1. */
void fd_close(int fd);

#endif
