/* SPDX-License-Identifier: Apache-2.0 */
/* Gets a token with client credentials (RFC 6749, 4.4), as Java's HttpAccessTokenRetriever does. */
#include "source.h"

#include <poll.h>
#include <string.h>

#include "base/err.h"
#include "decode.h"
#include "io/clock.h"
#include "io/token/http.h"

/* Java retries for 10 s, but a connection must learn the reason before it times out. */
enum { RETRIES_MAX_MS = 2000, ATTEMPTS_MAX = 5 };

/* As java.net.URLEncoder. */
static void put_encoded(struct secret *out, const struct secret *text)
{
	secret_put_escaped(out, secret_reveal(text), ".-*_ ");
}

static void put_field(struct secret *form, const char *prefix, const struct secret *value)
{
	if (value->n > 0)
		secret_putn(form, prefix, strlen(prefix));
	put_encoded(form, value);
}

static void fill_post(struct http_post *post)
{
	const struct client_token_server *server = post->server;

	if (server->must_urlencode) {
		put_encoded(&post->user, &server->id);
		put_encoded(&post->password, &server->secret);
	} else {
		secret_set(&post->user, secret_reveal(&server->id));
		secret_set(&post->password, secret_reveal(&server->secret));
	}
	secret_set(&post->form, "grant_type=client_credentials");
	put_field(&post->form, "&scope=", &server->scope);
	put_field(&post->form, "&audience=", &server->audience);
}

static bool attempt(const struct http_post *post, wall_ms now, struct token *out, struct err *err)
{
	struct secret answer = { 0 };
	long status = 0;
	bool is_ok = http_send(post, &status, &answer, err) &&
		token_decode_answer(post->server->names->url, (int)status, &answer, now, out, err);

	secret_fini(&answer);
	return is_ok;
}

bool token_server_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	const struct client_token_server *server = &request->how.server;
	dur_ms limit = dur_sooner(server->retries_ms, RETRIES_MAX_MS), wait = server->backoff_ms;
	struct http_post post = { .server = server };
	mono_ms begun = clock_mono();
	bool is_ok;

	fill_post(&post);
	for (int n = 1; !(is_ok = attempt(&post, request->now, out, err)); n++, wait *= 2) {
		if ((err->code != ERR_NET && err->code != ERR_TIMEOUT) || n == ATTEMPTS_MAX ||
			mono_since(clock_mono(), begun) + wait > limit)
			break;
		err_init(err);
		(void)poll(NULL, 0, (int)wait);
	}
	secret_fini(&post.user);
	secret_fini(&post.password);
	secret_fini(&post.form);
	return is_ok || err_wrap(err, "%s", server->name);
}
