/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The token of OAUTHBEARER. A process has one login, and one token serves all its connections,
 * including librdkafka's.
 *
 * The first login after 80% of the token's life renews it. A broker's session ends no later than
 * the token, and a connection logs in again after 85% of its session, so it gets the new token.
 * A file with the token is read for each login.
 * One fetch runs at a time, in its own thread. If it fails or is slow, the old token is used while
 * it lasts. A failure is the answer to all logins until the next attempt is due.
 * Thread: any.
 */
#ifndef IO_TOKEN_TOKEN_H
#define IO_TOKEN_TOKEN_H

#include "base/secret.h"
#include "base/units.h"

struct client_login;
struct err;

enum { TOKEN_MAX_BYTES = 64 * 1024 };

struct token {
	struct secret text;
	wall_ms end;
};

/* May wait for a fetch. `host` is the broker's advertised name. The caller wipes out->text. */
bool token_get(const struct client_login *how, const char *host, wall_ms now, struct token *out,
	struct err *err) __attribute__((warn_unused_result));

/* Where the token comes from, for messages: a path or a setting. Borrowed from `how`. */
const char *token_origin(const struct client_login *how);
/* The bits of enum err_cause that each failure of that origin has. */
unsigned token_causes(const struct client_login *how);

/*
 * A broker has refused this token. Drops it and returns true: the next token is worth a try.
 * Returns false if the token has just replaced a refused one.
 */
bool token_refused(const struct secret *text, wall_ms now);
/* A broker's session has shown that this token ends no later than `end`. */
void token_ends_by(const struct secret *text, wall_ms end);
/* The user asks for a new attempt: the next login doesn't wait after a failure or a refusal. */
void token_retry(void);

/* Returns `text` from a broker, or a static replacement if it quotes a part of the token. */
const char *token_censor(const char *text);

bool token_is_being_fetched(void);
/* Waits for a fetch in progress, and starts over. For tests, which use several logins. */
void token_forget(void);

#endif
