/* SPDX-License-Identifier: Apache-2.0 */
/* Writes to blocking file descriptors. */
#ifndef BASE_FD_H
#define BASE_FD_H

#include <stdbool.h>
#include <stddef.h>

/* Continues after short and interrupted writes. Returns false and sets errno on failure. */
bool fd_write_all(int fd, const char *data, size_t size);

#endif
