/* SPDX-License-Identifier: Apache-2.0 */
#include "io/token/token.h"

#include <pthread.h>
#include <string.h>

#include "base/err.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/thread.h"
#include "decode.h"
#include "io/clock.h"
#include "io/shared_logins.h"
#include "io/token/http.h"
#include "source.h"

enum {
	RENEW_PERCENT = 80,
	/* A broker refuses two logins of a connection within a second (KafkaChannel). */
	LIFE_MIN_MS = 1500,
	/* A token of unknown life is renewed after a minute, and used for an hour if that fails. */
	UNKNOWN_RENEW_MS = 60 * 1000,
	UNKNOWN_LIFE_MS = 3600 * 1000,
	/* How long a login waits for a fetch: with an old token to fall back on, and without. */
	RENEWAL_WAIT_MS = 2000,
	FETCH_WAIT_MS = 2 * HTTP_TIMEOUT_MAX_MS + 5000, /* to connect, to read, and for retries */
	BACKOFF_FIRST_MS = 1000,
	BACKOFF_MOST_MS = 15 * 1000,
	BACKOFF_REFUSED_MOST_MS = 60 * 1000,
	DROP_APART_MS = 60 * 1000,
	QUOTE_MIN_BYTES = 16
};

static struct shared_token {
	struct token token; /* its end is 0 if there is none, or it was dropped */
	wall_ms fetched_at, renew_at;
	wall_ms dropped_at;          /* when a refused token was last dropped */
	struct token_request *fetch; /* in progress; its thread owns it */
	struct err failure;          /* of the last fetch */
	wall_ms failed_at;
	dur_ms backoff;
} shared;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t fetch_ended;

__attribute__((constructor)) static void init_condition(void)
{
	thread_cond_init(&fetch_ended);
}

static wall_ms wall_after(wall_ms at, dur_ms wait)
{
	return (wall_ms){ at.ms + wait };
}

static bool is_current(const struct secret *text)
{
	return strcmp(secret_reveal(text), secret_reveal(&shared.token.text)) == 0;
}

static bool is_usable(wall_ms now)
{
	return shared.token.end.ms - now.ms >= LIFE_MIN_MS;
}

static void renew_by(wall_ms at)
{
	if (at.ms < shared.renew_at.ms)
		shared.renew_at = at;
}

static void set_end(wall_ms end)
{
	dur_ms life = end.ms - shared.fetched_at.ms;

	shared.token.end = end;
	renew_by(wall_after(shared.fetched_at, life * RENEW_PERCENT / 100));
}

/* ---- fetching ---- */

static bool check_life(const struct token *token, wall_ms now, struct err *err)
{
	dur_ms left = token->end.ms - now.ms;

	if (token->end.ms == 0 || left >= LIFE_MIN_MS)
		return true;
	return err_set(err, ERR_FORMAT,
		"the token %s%s%s. Either it is old, or this machine's clock is ahead",
		left > 0 ? "is about to expire" : "expired ", left > 0 ? "" : UNITS_AGE(-left),
		left > 0 ? "" : " ago");
}

static void keep_token(struct token *token, wall_ms now)
{
	bool is_known = token->end.ms != 0;

	secret_move(&shared.token.text, &token->text);
	shared.fetched_at = now;
	shared.renew_at = is_known ? token->end : wall_after(now, UNKNOWN_RENEW_MS);
	set_end(is_known ? token->end : wall_after(now, UNKNOWN_LIFE_MS));
	shared.backoff = 0;
}

static void keep_failure(const struct err *err, wall_ms now)
{
	log_put(LOG_WARN, "token", "%s", err->text);
	shared.failed_at = now;
	shared.backoff = dur_doubled(shared.backoff, BACKOFF_FIRST_MS,
		err->code == ERR_REFUSED ? BACKOFF_REFUSED_MOST_MS : BACKOFF_MOST_MS);
}

static void fetch_free(struct token_request *fetch)
{
	client_login_fini(&fetch->how);
	mem_free(&fetch->host);
	mem_free(&fetch);
}

static void fetch_thread(void *arg)
{
	struct token_request *fetch = arg;
	struct token token = { 0 };
	struct err err = { 0 };
	bool is_ok = token_fetch(fetch, &token, &err);
	wall_ms now = wall_after(fetch->now, mono_since(clock_mono(), fetch->begun));

	if (is_ok && !(token_decode(&token, &err) && check_life(&token, now, &err)))
		is_ok = err_wrap(&err, "%s", token_origin(&fetch->how));
	err.causes |= token_causes(&fetch->how);
	if (is_ok)
		shared_login_accepted(&fetch->how);
	else if (err.code == ERR_REFUSED)
		shared_login_refused(&fetch->how, &err);
	pthread_mutex_lock(&lock);
	if (is_ok)
		keep_token(&token, fetch->now);
	else
		keep_failure(&err, now);
	shared.failure = err;
	shared.fetch = NULL;
	secret_fini(&token.text);
	fetch_free(fetch);
	pthread_cond_broadcast(&fetch_ended);
	pthread_mutex_unlock(&lock);
}

static bool is_fetch_due(const struct client_login *how, wall_ms now)
{
	dur_ms since_failure = now.ms - shared.failed_at.ms;

	/* A clock that was set back must not prolong the wait. */
	if (shared.backoff > 0 && since_failure < shared.backoff &&
		since_failure > -BACKOFF_MOST_MS)
		return false;
	return !is_usable(now) || now.ms >= shared.renew_at.ms || how->token_file != NULL;
}

static void start_fetch(const struct client_login *how, const char *host, wall_ms now)
{
	struct err pause = { 0 };

	if (shared_login_is_paused(how, &pause)) {
		shared.failure = pause;
		return;
	}
	struct token_request *fetch = mem_zalloc(sizeof(*fetch));

	client_login_copy(how, &fetch->how);
	fetch->host = mem_strdup(host);
	fetch->now = now;
	fetch->begun = clock_mono();
	if (thread_start_released(fetch_thread, fetch))
		shared.fetch = fetch;
	else
		fetch_free(fetch);
}

static void wait_for_fetch(mono_ms until)
{
	while (shared.fetch && thread_cond_wait(&fetch_ended, &lock, until))
		continue;
}

bool token_get(const struct client_login *how, const char *host, wall_ms now, struct token *out,
	struct err *err)
{
	mono_ms begun = clock_mono();
	bool is_ok;

	pthread_mutex_lock(&lock);
	if (!shared.fetch && is_fetch_due(how, now))
		start_fetch(how, host, now);
	if (shared.fetch)
		wait_for_fetch((mono_ms){ shared.fetch->begun.ms + RENEWAL_WAIT_MS });
	if (!is_usable(wall_after(now, mono_since(clock_mono(), begun))))
		wait_for_fetch((mono_ms){ begun.ms + FETCH_WAIT_MS });
	is_ok = is_usable(wall_after(now, mono_since(clock_mono(), begun)));
	if (is_ok) {
		secret_set(&out->text, secret_reveal(&shared.token.text));
		out->end = shared.token.end;
	} else if (!shared.fetch && shared.failure.code != ERR_NONE) {
		err_copy(err, &shared.failure);
	} else {
		err_because(err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT | token_causes(how),
			"timed out: no token yet (%s)", token_origin(how));
	}
	pthread_mutex_unlock(&lock);
	return is_ok;
}

/* ---- what brokers report ---- */

bool token_refused(const struct secret *text, wall_ms now)
{
	bool is_in_use, is_final;

	pthread_mutex_lock(&lock);
	is_in_use = is_current(text) && shared.token.end.ms != 0;
	is_final = is_in_use && now.ms - shared.dropped_at.ms < DROP_APART_MS;
	if (is_in_use && !is_final) {
		shared.token.end.ms = 0;
		shared.dropped_at = now;
	}
	pthread_mutex_unlock(&lock);
	return !is_final;
}

void token_ends_by(const struct secret *text, wall_ms end)
{
	pthread_mutex_lock(&lock);
	if (is_current(text) && end.ms < shared.token.end.ms)
		set_end(end);
	pthread_mutex_unlock(&lock);
}

void token_retry(void)
{
	pthread_mutex_lock(&lock);
	shared.backoff = 0;
	if (shared.dropped_at.ms != 0)
		shared.renew_at.ms = 0;
	pthread_mutex_unlock(&lock);
}

const char *token_censor(const char *text)
{
	const struct secret *token = &shared.token.text;
	size_t length = strlen(text), n;
	/* The token for Amazon MSK is an encoded URL, which a broker may quote decoded. */
	bool is_quoted =
		strcasestr(text, "X-Amz-Security-Token") || strstr(text, "X-Amz-Signature");

	pthread_mutex_lock(&lock);
	n = token->n < QUOTE_MIN_BYTES ? token->n : QUOTE_MIN_BYTES;
	for (size_t i = 0; n > 0 && i + n <= length && !is_quoted; i++)
		is_quoted = memmem(secret_reveal(token), token->n, text + i, n) != NULL;
	pthread_mutex_unlock(&lock);
	return is_quoted ? "(the reason is hidden because it quotes the token)" : text;
}

bool token_is_being_fetched(void)
{
	bool is_fetching;

	pthread_mutex_lock(&lock);
	is_fetching = shared.fetch != NULL;
	pthread_mutex_unlock(&lock);
	return is_fetching;
}

void token_forget(void)
{
	pthread_mutex_lock(&lock);
	while (shared.fetch)
		pthread_cond_wait(&fetch_ended, &lock);
	secret_fini(&shared.token.text);
	shared = (struct shared_token){ 0 };
	pthread_mutex_unlock(&lock);
}
