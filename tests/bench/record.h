/* SPDX-License-Identifier: Apache-2.0 */
/* The file that record.c writes and replay.c reads: for each send(2), a head and the bytes. */
#ifndef TESTS_BENCH_RECORD_H
#define TESTS_BENCH_RECORD_H

#include <netinet/in.h>
#include <stddef.h>

struct record_head {
	struct sockaddr_in local, peer; /* together they name the connection */
	size_t n_bytes;
};

#endif
