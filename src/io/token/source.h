/* SPDX-License-Identifier: Apache-2.0 */
/* The sources of tokens. Thread: any that may wait. */
#ifndef IO_TOKEN_SOURCE_H
#define IO_TOKEN_SOURCE_H

#include "core/settings/client_config.h"
#include "io/token/token.h"

struct token_request {
	struct client_login how;
	char *host; /* the advertised name of the broker whose login needs the token */
	wall_ms now;
	mono_ms begun;
};

/*
 * Sets out->text from the source that the settings choose, and out->end if it is known.
 * An error names the source and has no secret.
 */
bool token_fetch(const struct token_request *request, struct token *out, struct err *err);

/* The larger sources. */
bool token_server_fetch(const struct token_request *request, struct token *out, struct err *err);
bool msk_fetch(const struct token_request *request, struct token *out, struct err *err);
const char *msk_origin(const struct client_login *how);

#endif
