/* SPDX-License-Identifier: Apache-2.0 */
/* Reads tokens and the answers of token servers. No error quotes the input. Pure. */
#ifndef IO_TOKEN_DECODE_H
#define IO_TOKEN_DECODE_H

#include "io/token/token.h"

/* Trims and checks token->text. If it is a JWT with an exp, sets token->end. */
bool token_decode(struct token *token, struct err *err) __attribute__((warn_unused_result));
/*
 * Takes the token from a server's answer (RFC 6749, 5.1), and its end from expires_in.
 * ERR_NET: the HTTP status is one that Java retries.
 */
bool token_decode_answer(const char *url_setting, int status, const struct secret *body,
	wall_ms now, struct token *out, struct err *err) __attribute__((warn_unused_result));

#endif
