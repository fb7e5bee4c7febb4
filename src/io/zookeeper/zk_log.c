/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The library's log, which goes to ours, and is the only place where the library
 * says which server failed and why.
 */
#include "zk_parts.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/str.h"

/* The log callback has no context: it looks here. */
static pthread_mutex_t registry_lock = PTHREAD_MUTEX_INITIALIZER;
static struct zk *registry;

/* "2026-01-02 03:04:05,678:123(0x7f..):ZOO_ERROR@func@12: text" */
static enum log_level log_line_level(const char *line, const char **text)
{
	static const struct { const char *word; enum log_level level; } levels[] = {
		{ ":ZOO_ERROR@", LOG_WARN }, { ":ZOO_WARN@", LOG_INFO }, { ":ZOO_INFO@", LOG_INFO }, { ":ZOO_DEBUG@", LOG_DEBUG }
	};

	*text = line;
	for (size_t i = 0; i < sizeof(levels) / sizeof(levels[0]); i++) {
		const char *at = strstr(line, levels[i].word);

		if (at == NULL)
			continue;
		at = strstr(at, ": ");
		if (at != NULL)
			*text = at + 2;
		return levels[i].level;
	}
	return LOG_INFO;
}

/* Some releases put the address in brackets. */
static bool copy_address(char addr[RESOLVE_TEXT_MAX], const char *at, size_t n)
{
	if (n > 2 && at[0] == '[' && at[n - 1] == ']')
		return str_copyn(addr, RESOLVE_TEXT_MAX, at + 1, n - 2);
	return str_copyn(addr, RESOLVE_TEXT_MAX, at, n);
}

/* "Socket 127.0.0.1:2181 zk retcode=-4, errno=111(Connection refused): ..." */
static bool log_line_failure(const char *text, char addr[RESOLVE_TEXT_MAX], int *errnum)
{
	const char *begin = strstr(text, "Socket "), *end = strstr(text, " zk retcode="), *at;

	if (begin == NULL || end == NULL || end < begin + 7)
		return false;
	begin += 7;
	at = strstr(end, "errno=");
	*errnum = at != NULL ? (int)strtol(at + 6, NULL, 10) : 0;
	return copy_address(addr, begin, (size_t)(end - begin));
}

/* The address that follows `words`, as in "initiated connection to server 127.0.0.1:2181". */
static bool log_line_server(const char *text, const char *words, char addr[RESOLVE_TEXT_MAX])
{
	const char *at = strstr(text, words);

	if (at == NULL)
		return false;
	at += strlen(words);
	return copy_address(addr, at, strcspn(at, ", \r\n"));
}

static void set_failure(struct zk *zk, int errnum)
{
	static const struct { int errnum; enum conn_cause cause; const char *text; } failures[] = {
		{ ECONNREFUSED, CONN_CAUSE_REFUSED, "refused" },
		{ EHOSTDOWN, CONN_CAUSE_CLOSED, "closed by the server" }, /* what the library makes of an end of file */
		{ ECONNRESET, CONN_CAUSE_CLOSED, "reset by the server" },
		{ EPIPE, CONN_CAUSE_CLOSED, "reset by the server" },
		{ EHOSTUNREACH, CONN_CAUSE_UNREACHABLE, "no route to the host" },
		{ ENETUNREACH, CONN_CAUSE_UNREACHABLE, "network unreachable" },
	};
	char buf[80];

	if (errnum == ETIMEDOUT)
		zk_set_silence(zk);
	else
		zk_set_error(zk, CONN_CAUSE_OTHER, strerror_r(errnum, buf, sizeof(buf)));
	for (size_t i = 0; i < sizeof(failures) / sizeof(failures[0]); i++)
		if (failures[i].errnum == errnum)
			zk_set_error(zk, failures[i].cause, failures[i].text);
}

/* Not who answers there has changed, only that this one's connection has ended. */
static bool is_end_of_connection(int errnum)
{
	return errnum == ETIMEDOUT || errnum == EHOSTDOWN || errnum == ECONNRESET || errnum == EPIPE;
}

/* Nobody listens, or there is no way there: not what a busy or starting server does for long. */
static bool is_refusal(int errnum)
{
	return errnum == ECONNREFUSED || errnum == EHOSTUNREACH || errnum == ENETUNREACH;
}

/* Told only if it goes on. Another failure says more. Under the lock. */
static void on_taken(struct zk *zk, const struct resolve_addr *ad)
{
	zk->is_taken = true;
	zk->tried = 1 + ad->server;
	if (zk->conn.error[0] == '\0') {
		zk_set_server(zk, zk->tried);
		zk_set_silence(zk);
		zk_tell_later(zk);
	}
}

/* Under the lock. */
static void on_failure(struct zk *zk, const struct resolve_addr *ad, int errnum)
{
	zk->tried = 1 + ad->server;
	if (zk->stranger != zk->tried || !is_end_of_connection(errnum)) {
		zk->stranger = 0;
		set_failure(zk, errnum);
	}
	zk->is_taken = false;
	if (zk->conn.state == CONN_CONNECTING) {
		zk_set_server(zk, zk->tried);
		zk->conn.tries++;
		zk->failures++;
		zk->refusals += is_refusal(errnum);
		pthread_cond_signal(&zk->changed);
		zk_tell_failure(zk);
	}
}

enum log_news { NEWS_FAILURE, NEWS_TAKEN, NEWS_ANSWERED };

static void pass_on(enum log_news news, const char *addr, int errnum)
{
	pthread_mutex_lock(&registry_lock);
	for (struct zk *zk = registry; zk != NULL; zk = zk->next_registered) {
		pthread_mutex_lock(&zk->lock);
		const struct resolve_addr *ad = resolve_find(&zk->addrs, addr);
		bool is_current = ad != NULL && zk->h != NULL && !zk->is_lost && !zk->awaits_watcher;

		if (news == NEWS_FAILURE && is_current)
			on_failure(zk, ad, errnum);
		else if (news == NEWS_TAKEN && is_current && zk->conn.state == CONN_CONNECTING)
			on_taken(zk, ad);
		else if (news == NEWS_ANSWERED && ad != NULL && zk->is_taken)
			zk->awaits_watcher = true; /* the library may report a failure before the session watcher has checked the answer */
		pthread_mutex_unlock(&zk->lock);
	}
	pthread_mutex_unlock(&registry_lock);
}

void zk_on_log(const char *line)
{
	char addr[RESOLVE_TEXT_MAX];
	const char *text;
	enum log_level level = log_line_level(line, &text);
	int errnum = 0;

	log_put(level, "zookeeper", "%s", text);
	if (log_line_failure(text, addr, &errnum))
		pass_on(NEWS_FAILURE, addr, errnum);
	else if (log_line_server(text, "initiated connection to server ", addr))
		pass_on(NEWS_TAKEN, addr, 0);
	else if (log_line_server(text, "session establishment complete on server ", addr))
		pass_on(NEWS_ANSWERED, addr, 0);
}

void zk_on_other_log(const char *line)
{
	log_put(LOG_DEBUG, "zookeeper", "%s", line);
}

void zk_register(struct zk *zk)
{
	pthread_mutex_lock(&registry_lock);
	zk->next_registered = registry;
	registry = zk;
	pthread_mutex_unlock(&registry_lock);
}

void zk_unregister(struct zk *zk)
{
	pthread_mutex_lock(&registry_lock);
	for (struct zk **at = &registry; *at != NULL; at = &(*at)->next_registered)
		if (*at == zk) {
			*at = zk->next_registered;
			break;
		}
	pthread_mutex_unlock(&registry_lock);
}
