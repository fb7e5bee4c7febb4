/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The client's side of SOCKS5 (RFC 1928) without a login, and without sockets: the caller writes
 * `out` and reads into `in`. It never asks for a byte behind the proxy's last answer.
 */
#ifndef IO_NET_SOCKS_H
#define IO_NET_SOCKS_H

#include <stddef.h>
#include <stdint.h>

#include "core/settings/servers.h"

struct err;

enum { SOCKS_MESSAGE_MAX = 4 + 1 + 255 + 2 };

enum socks_phase {
	SOCKS_GREETING,
	SOCKS_CONNECTING, /* the proxy has accepted us, and connects to the target */
	SOCKS_DONE
};

struct socks {
	enum socks_phase phase;
	const struct zkserver *target; /* borrowed */
	uint8_t out[SOCKS_MESSAGE_MAX], in[SOCKS_MESSAGE_MAX];
	size_t n_out, n_written;
	size_t n_in, n_wanted;
};

void socks_init(struct socks *sk, const struct zkserver *target);
/* Takes `n` more bytes of `in`, at most n_wanted - n_in. */
bool socks_take(struct socks *sk, size_t n, struct err *err) __attribute__((warn_unused_result));

#endif
