/* SPDX-License-Identifier: Apache-2.0 */
#include "io/net/sasl_first.h"

#include <assert.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/thread.h"
#include "core/settings/client_config.h"
#include "io/net/sasl.h"
#include "io/token/token.h"

struct sasl_first {
	atomic_int refs;      /* the caller's and the thread's */
	int wake;             /* eventfd, -1 without a thread */
	atomic_bool is_done;  /* set after the results are written */
	bool is_ok, is_last;
	struct client_login how;
	char *host;
	wall_ms now;
	struct sasl_login *login;
	struct secret token;
	struct err err;
};

/* What never comes must not gather threads. The connections to all brokers may wait for one token. */
enum { THREADS_MAX = 1024 };
static atomic_int n_threads;

/* One login at Kerberos at a time. */
static pthread_mutex_t kerberos = PTHREAD_MUTEX_INITIALIZER;

static bool has_to_wait(const struct client_login *how)
{
	return how->mechanism == CLIENT_GSSAPI || how->mechanism == CLIENT_OAUTHBEARER;
}

static void unref(struct sasl_first *sf)
{
	if (atomic_fetch_sub(&sf->refs, 1) > 1)
		return;
	fd_close(sf->wake);
	sasl_login_free(&sf->login);
	secret_fini(&sf->token);
	client_login_fini(&sf->how);
	mem_free(&sf->host);
	mem_free(&sf);
}

static void step(struct sasl_first *sf)
{
	sf->login = sasl_login_new(&sf->how, sf->host, sf->now, &sf->err);
	sf->is_ok = sf->login && sasl_login_step(sf->login, NULL, 0, &sf->token, &sf->is_last, &sf->err);
}

static void step_thread(void *arg)
{
	struct sasl_first *sf = arg;
	bool is_kerberos = sf->how.mechanism == CLIENT_GSSAPI;

	if (is_kerberos)
		pthread_mutex_lock(&kerberos);
	if (atomic_load(&sf->refs) > 1) /* the caller still wants the login */
		step(sf);
	if (is_kerberos)
		pthread_mutex_unlock(&kerberos);
	atomic_store(&sf->is_done, true);
	(void)eventfd_write(sf->wake, 1); /* once, so the counter can't be full */
	unref(sf);
	atomic_fetch_sub(&n_threads, 1);
}

static bool start(struct sasl_first *sf)
{
	if (atomic_load(&n_threads) >= THREADS_MAX)
		return false;
	sf->refs++;
	atomic_fetch_add(&n_threads, 1);
	if (thread_start_released(step_thread, sf))
		return true;
	atomic_fetch_sub(&n_threads, 1);
	sf->refs--;
	return false;
}

struct sasl_first *sasl_first_begin(const struct client_login *how, const char *host, wall_ms now, struct err *err)
{
	struct sasl_first *sf = mem_zalloc(sizeof(*sf));

	sf->refs = 1;
	sf->wake = -1;
	client_login_copy(how, &sf->how);
	sf->host = mem_strdup(host);
	sf->now = now;
	if (!has_to_wait(how)) {
		step(sf);
		sf->is_done = true;
		return sf;
	}
	sf->wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (sf->wake < 0 || !start(sf)) {
		if (atomic_load(&n_threads) >= THREADS_MAX)
			err_set(err, ERR_IO, "%d earlier logins haven't finished yet", THREADS_MAX);
		else
			err_set(err, ERR_IO, "can't start a thread for the login");
		sasl_first_end(&sf);
	}
	return sf;
}

void sasl_first_end(struct sasl_first **pp)
{
	if (*pp)
		unref(*pp);
	*pp = NULL;
}

bool sasl_first_is_done(struct sasl_first *sf)
{
	return atomic_load(&sf->is_done);
}

int sasl_first_fd(const struct sasl_first *sf)
{
	return sf->wake;
}

bool sasl_first_lacks_credentials(const struct sasl_first *sf)
{
	return !sf->is_ok && !sf->login;
}

bool sasl_first_take(struct sasl_first *sf, struct sasl_login **login, struct secret *token, bool *is_last, struct err *err)
{
	assert(sasl_first_is_done(sf));
	if (!sf->is_ok)
		return err_copy(err, &sf->err);
	*login = sf->login;
	sf->login = NULL;
	secret_move(token, &sf->token);
	*is_last = sf->is_last;
	return true;
}

bool sasl_first_fails_late(const struct sasl_first *sf, dur_ms waited_ms, struct err *err)
{
	char within[UNITS_TEXT_MAX];

	units_limit(within, waited_ms);
	if (sf->how.mechanism == CLIENT_GSSAPI)
		return err_because(err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: GSSAPI: no Kerberos ticket within %s. The KDC doesn't answer (krb5.conf names the KDCs)", within);
	return err_because(err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT | token_causes(&sf->how), "timed out: no token within %s (%s)%s", within,
			   token_origin(&sf->how), sf->how.server.name ? ". To wait longer, raise --timeout and request.timeout.ms" : "");
}

void sasl_first_exit(int status)
{
	if (atomic_load(&n_threads) == 0 && !token_is_being_fetched())
		exit(status);
	fflush(NULL);
	_exit(status);
}
