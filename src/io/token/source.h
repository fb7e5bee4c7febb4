/* SPDX-License-Identifier: Apache-2.0 */
/* The sources of tokens. To add one, define a struct token_source and list it in source.c. */
#ifndef IO_TOKEN_SOURCE_H
#define IO_TOKEN_SOURCE_H

#include "io/token/token.h"

struct token_request {
	const struct client_login *how;
	const char *host; /* the advertised name of the broker whose login needs the token */
	wall_ms now;
};

struct token_source {
	/* Names the source in messages. Returns NULL if the settings choose another source. */
	const char *(*origin)(const struct client_login *how);
	/*
	 * Runs in its own thread, and may wait. Sets out->text, and out->end if it is known; the
	 * exp of a JWT overrides it. An error names the source and has no secret.
	 */
	bool (*fetch)(const struct token_request *request, struct token *out, struct err *err);
	bool is_read_for_each_login;
};

extern const struct token_source token_server_source;

const struct token_source *token_source_of(const struct client_login *how);

#endif
