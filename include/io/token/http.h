/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One POST to the token server. libcurl is loaded at the first use: it brings some 30 libraries,
 * which would slow every start, and the portable program can use the host's copy.
 * Thread: any that may wait.
 */
#ifndef IO_TOKEN_HTTP_H
#define IO_TOKEN_HTTP_H

#include "base/secret.h"

struct client_token_server;
struct err;

enum { HTTP_ANSWER_MAX_BYTES = 256 * 1024, HTTP_TIMEOUT_MAX_MS = 60 * 1000 };

struct http_post {
	const struct client_token_server *server; /* its stores must be PEM in memory by now */
	struct secret user, password, form;
};

/* Any status counts as success. After ERR_NET or ERR_TIMEOUT, another attempt may succeed. */
bool http_send(const struct http_post *post, long *status, struct secret *answer, struct err *err)
	__attribute__((warn_unused_result));

/* Loads libcurl. The error says what to install. */
bool http_load(struct err *err) __attribute__((warn_unused_result));
/* For --version: "libcurl 7.88.1", or that it is missing. Static storage; main thread only. */
const char *http_library(void);

#endif
