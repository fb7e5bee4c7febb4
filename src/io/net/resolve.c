/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each name has a lookup with a thread. If that thread still waits for a name server when its caller
 * gives up, it finishes in its own time and frees the lookup.
 */
#include "io/net/resolve.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <sys/eventfd.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/thread.h"
#include "base/units.h"
#include "io/clock.h"

enum { WAIT_ALL_MS = 5000, WAIT_REST_MS = 1000, WAIT_STEP_MS = 50 };

struct resolve_lookup {
	struct zkserver server;
	struct thread *thread; /* NULL: it had its answer at once */
	int wake;              /* an eventfd that is written when it is done, or -1 */
	atomic_bool is_done;   /* set after the fields below */
	int rc;                /* of getaddrinfo */
	bool lacks_descriptor;
	struct addrinfo *found;
};

static void lookup_free(void *arg)
{
	struct resolve_lookup *lu = arg;

	if (lu->found != NULL)
		freeaddrinfo(lu->found);
	fd_close(lu->wake);
	mem_free(&lu);
}

static void ask(void *arg)
{
	/* No AI_ADDRCONFIG: it would hide ::1 on a machine without other IPv6. */
	struct addrinfo hints = { .ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM };
	struct resolve_lookup *lu = arg;
	struct addrinfo *found = NULL;
	char port[sizeof("-2147483648")];

	str_printf(port, sizeof(port), "%d", lu->server.port);
	errno = 0;
	lu->rc = getaddrinfo(lu->server.host, port, &hints, &found);
	lu->lacks_descriptor = lu->rc != 0 && (errno == EMFILE || errno == ENFILE);
	lu->found = lu->rc == 0 ? found : NULL;
	atomic_store(&lu->is_done, true);
	if (lu->wake >= 0)
		(void)eventfd_write(lu->wake, 1); /* once, so the counter can't be full */
}

static bool is_numeric(const char *host)
{
	struct addrinfo hints = { .ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST };
	struct addrinfo *found;

	if (getaddrinfo(host, NULL, &hints, &found) != 0)
		return false;
	freeaddrinfo(found);
	return true;
}

/* Takes `wake`. */
static struct resolve_lookup *lookup_start(const struct zkserver *server, int wake)
{
	struct resolve_lookup *lu = mem_zalloc(sizeof(*lu));

	lu->server = *server;
	lu->wake = wake;
	if (!is_numeric(server->host))
		lu->thread = thread_start(ask, lu);
	if (lu->thread == NULL)
		ask(lu);
	return lu;
}

static void wait_for_all(struct resolve_lookup *const *all, size_t n, const atomic_bool *stop)
{
	mono_ms begin = clock_mono();

	while (!atomic_load(stop)) {
		dur_ms waited = mono_since(clock_mono(), begin);
		struct thread *pending = NULL;
		bool has_found = false;

		for (size_t i = 0; i < n; i++) {
			if (atomic_load(&all[i]->is_done))
				has_found |= all[i]->rc == 0;
			else
				pending = all[i]->thread;
		}
		if (pending == NULL || waited >= (has_found ? WAIT_REST_MS : WAIT_ALL_MS))
			return;
		thread_wait(pending, (mono_ms){ begin.ms + waited + WAIT_STEP_MS });
	}
}

static const char *why_text(int rc)
{
	if (rc == EAI_NONAME || rc == EAI_NODATA)
		return "can't resolve the host name";
	if (rc == EAI_AGAIN)
		return "can't resolve the host name at the moment";
	return gai_strerror(rc);
}

static void add_addr(struct resolve_result *res, size_t server, const struct addrinfo *ai)
{
	struct resolve_addr ad = { .server = server };

	if (res->n == RESOLVE_ADDRS_MAX || ai->ai_addrlen > sizeof(ad.sa) || !resolve_text(ai->ai_addr, ad.text))
		return;
	if (resolve_find(res, ad.text) != NULL)
		return;
	memcpy(&ad.sa, ai->ai_addr, ai->ai_addrlen);
	res->v = mem_realloc_array(res->v, res->n + 1, sizeof(ad));
	res->v[res->n++] = ad;
}

/* What there is by now. */
static void collect(struct resolve_lookup *const *all, size_t n, struct resolve_result *out)
{
	memset(out, 0, sizeof(*out));
	for (size_t i = 0; i < n; i++) {
		const struct resolve_lookup *lu = all[i];

		if (!atomic_load(&lu->is_done)) {
			out->why[i] = "the name server doesn't answer";
			continue;
		}
		if (lu->rc != 0)
			out->why[i] = why_text(lu->rc);
		out->lacks_descriptor |= lu->lacks_descriptor;
		out->has_unknown_name |= lu->rc == EAI_NONAME || lu->rc == EAI_NODATA || lu->rc == EAI_AGAIN;
		for (const struct addrinfo *ai = lu->found; ai != NULL; ai = ai->ai_next)
			add_addr(out, i, ai);
	}
}

void resolve_servers(const struct zkserver *servers, size_t n, const atomic_bool *stop, struct resolve_result *out)
{
	struct resolve_lookup *all[SERVERS_MAX] = { NULL };

	for (size_t i = 0; i < n; i++)
		all[i] = lookup_start(&servers[i], -1);
	wait_for_all(all, n, stop);
	collect(all, n, out);
	for (size_t i = 0; i < n; i++)
		resolve_end(&all[i]);
}

struct resolve_lookup *resolve_begin(const struct zkserver *server, struct err *err)
{
	int wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);

	if (wake >= 0)
		return lookup_start(server, wake);
	err_because(err, ERR_IO, BECAUSE_FILE_LIMIT, FILE_LIMIT_TEXT);
	return NULL;
}

int resolve_fd(const struct resolve_lookup *lu)
{
	return lu->wake;
}

bool resolve_take(struct resolve_lookup *lu, struct resolve_result *out)
{
	if (!atomic_load(&lu->is_done))
		return false;
	collect(&lu, 1, out);
	return true;
}

void resolve_end(struct resolve_lookup **pp)
{
	if (*pp != NULL && (*pp)->thread != NULL)
		thread_release(&(*pp)->thread, lookup_free);
	else if (*pp != NULL)
		lookup_free(*pp);
	*pp = NULL;
}

void resolve_fini(struct resolve_result *res)
{
	mem_free(&res->v);
	res->n = 0;
}

const struct resolve_addr *resolve_find(const struct resolve_result *res, const char *text)
{
	for (size_t i = 0; i < res->n; i++)
		if (strcmp(res->v[i].text, text) == 0)
			return &res->v[i];
	return NULL;
}

bool resolve_text(const struct sockaddr *sa, char out[RESOLVE_TEXT_MAX])
{
	char ip[INET6_ADDRSTRLEN];

	if (sa->sa_family == AF_INET) {
		const struct sockaddr_in *in4 = (const void *)sa;

		return inet_ntop(AF_INET, &in4->sin_addr, ip, sizeof(ip)) != NULL &&
		       str_printf(out, RESOLVE_TEXT_MAX, "%s:%u", ip, (unsigned)ntohs(in4->sin_port));
	}
	if (sa->sa_family == AF_INET6) {
		const struct sockaddr_in6 *in6 = (const void *)sa;

		return inet_ntop(AF_INET6, &in6->sin6_addr, ip, sizeof(ip)) != NULL &&
		       str_printf(out, RESOLVE_TEXT_MAX, "[%s]:%u", ip, (unsigned)ntohs(in6->sin6_port));
	}
	return false;
}
