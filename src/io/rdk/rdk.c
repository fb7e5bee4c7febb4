/* SPDX-License-Identifier: Apache-2.0 */
/* A reading from its beginning to its end: the thread, the handle and the login. */
#include "io/rdk/rdk.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/thread.h"
#include "core/cluster/event.h"
#include "core/rounds/round.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/net/net.h"
#include "io/net/sasl_first.h"
#include "io/polls/needs.h"
#include "io/token/token.h"
#include "rdk_parts.h"

enum { SERVE_MS = 50, CONNECTED_CHECK_MS = 20, STEP_CHECK_MS = 2 };

/* ---- how many run --------------------------------------------------------------------------- */

static atomic_int n_running;

bool rdk_are_over(void)
{
	return atomic_load(&n_running) == 0;
}

void rdk_exit(int status)
{
	if (rdk_are_over())
		sasl_first_exit(status);
	fflush(NULL);
	_exit(status);
}

/* ---- life ------------------------------------------------------------------------------------------ */

static void rdk_free(struct rdk *rd)
{
	assert(rd->magic == RDK_MAGIC);
	rd->magic = 0;
	client_login_fini(&rd->login);
	client_tls_fini(&rd->tls);
	route_fini(&rd->route);
	net_tls_free(&rd->checker);
	fd_close(rd->chain_fd);
	traffic_step_free(&rd->step);
	if (rd->held != NULL)
		event_free(&rd->held);
	mem_free(&rd->client_id);
	mem_free(&rd->servers);
	pthread_mutex_destroy(&rd->lock);
	mem_free(&rd);
}

static void rdk_let_go(struct rdk *rd)
{
	if (atomic_fetch_sub(&rd->refs, 1) == 1)
		rdk_free(rd);
}

void rdk_end(struct rdk **pp)
{
	struct rdk *rd = *pp;

	*pp = NULL;
	if (rd == NULL)
		return;
	assert(rd->magic == RDK_MAGIC);
	pthread_mutex_lock(&rd->lock);
	rd->q = NULL;
	pthread_mutex_unlock(&rd->lock);
	atomic_store(&rd->stop, true);
	rdk_let_go(rd);
}

void rdk_report(struct rdk *rd, struct event *ev)
{
	rd->has_reported = true;
	ev->u.traffic->peek_id = rd->peek_id;
	pthread_mutex_lock(&rd->lock);
	if (rd->is_released)
		evq_push(rd->q, ev);
	else
		rd->held = ev;
	pthread_mutex_unlock(&rd->lock);
}

void rdk_release(struct rdk *rd)
{
	pthread_mutex_lock(&rd->lock);
	rd->is_released = true;
	if (rd->held != NULL) {
		/* The times in a trace must not go back. */
		rd->held->seen = clock_mono();
		rd->held->seen_wall = clock_wall();
		evq_push(rd->q, rd->held);
		rd->held = NULL;
	}
	pthread_mutex_unlock(&rd->lock);
}

bool rdk_has_failed(struct rdk *rd)
{
	pthread_mutex_lock(&rd->lock);
	bool has_failed = rd->held != NULL && rd->held->why != NULL;

	pthread_mutex_unlock(&rd->lock);
	return has_failed;
}

/* ---- librdkafka's callbacks ------------------------------------------------------------------------------ */

/* Thread: any of librdkafka's. */
static void on_log(const rd_kafka_t *rk, int level, const char *facility, const char *text)
{
	/* syslog's: a broker that is down is told by others, so here it is no error. */
	log_put(level <= 4 ? LOG_WARN : level <= 6 ? LOG_INFO : LOG_DEBUG, "rdk", "%s: %s", facility, token_censor(text));
}

/* The kinds that no waiting mends. */
static bool is_fatal(int code)
{
	return code == RD_KAFKA_RESP_ERR__AUTHENTICATION || code == RD_KAFKA_RESP_ERR__SSL || code == RD_KAFKA_RESP_ERR__FATAL ||
	       code == RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED || code == RD_KAFKA_RESP_ERR_UNSUPPORTED_SASL_MECHANISM;
}

/* Before 2.6.1, librdkafka repeats its nonce, which Kafka 4 refuses like a wrong password (librdkafka #4895). */
static bool has_scram_bug(const struct client_login *login)
{
	bool is_scram = login->mechanism == CLIENT_SCRAM_SHA_256 || login->mechanism == CLIENT_SCRAM_SHA_512;

	return is_scram && rd_kafka_version() < 0x02060100;
}

bool rdk_may_be_refused(const struct client_config *config)
{
	return client_protocol_has_sasl(config->protocol) && has_scram_bug(&config->login);
}

/* Then no later reading tries it, because each refusal counts as a failed login. */
static atomic_bool is_scram_refused;

static bool fail_for_scram(struct rdk *rd)
{
	return err_set(&rd->fatal, ERR_UNSUPPORTED, "the broker refuses the SCRAM login of librdkafka %s. Kafka 4 needs librdkafka 2.6.1, or another login",
		       rd_kafka_version_str());
}

/* As far as it is of use to an operator: not in which state after how many milliseconds, nor which of librdkafka's own settings to look at. */
static int useful_length(const char *text)
{
	static const char *const ends[] = { " (after ", ", verify that " };
	size_t n = strlen(text);

	for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++) {
		const char *at = strstr(text, ends[i]);

		if (at != NULL && (size_t)(at - text) < n)
			n = (size_t)(at - text);
	}
	return (int)n;
}

/* Called from rd_kafka_poll. */
static void on_error(rd_kafka_t *rk, int code, const char *text, void *opaque)
{
	struct rdk *rd = opaque;
	struct err untrusted;

	rd->are_all_down |= code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN;
	if (rdk_route_explain(rd, text, &rd->trouble))
		return;
	pthread_mutex_lock(&rd->lock);
	untrusted = rd->untrusted;
	pthread_mutex_unlock(&rd->lock);
	/* Our reason is more exact than librdkafka's. */
	if (code == RD_KAFKA_RESP_ERR__SSL && untrusted.code != ERR_NONE)
		text = untrusted.text;
	text = token_censor(text);
	if (code == RD_KAFKA_RESP_ERR__AUTHENTICATION && has_scram_bug(&rd->login) && strstr(text, "invalid credentials") != NULL) {
		atomic_store(&is_scram_refused, true);
		fail_for_scram(rd);
	} else if (is_fatal(code))
		err_set(&rd->fatal, ERR_REFUSED, "%.*s", useful_length(text), text);
	/* That all are down says less than what one of them said. */
	if (code != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN || rd->trouble.code == ERR_NONE) {
		err_init(&rd->trouble);
		err_set(&rd->trouble, ERR_NET, "%.*s", useful_length(text), text);
	}
}

static bool set_token(struct rdk *rd, const struct token *token)
{
	char *extensions = mem_strdup(secret_reveal(&rd->login.extensions)), *rest = extensions;
	const char **words = mem_array(rd->login.extensions.n + 1, sizeof(*words));
	char text[RDK_TEXT_MAX];
	size_t n = 0;
	int rc;

	for (; rest && *rest; n++)
		words[n] = strsep(&rest, n % 2 ? "\001" : "=");
	rc = rd_kafka_oauthbearer_set_token(rd->rk, secret_reveal(&token->text), token->end.ms, "kafops", words, n, text, sizeof(text));
	mem_free(&words);
	explicit_bzero(extensions, rd->login.extensions.n);
	mem_free(&extensions);
	/* Its words may quote the token. */
	return rc == RD_KAFKA_RESP_ERR_NO_ERROR || err_set(&rd->fatal, ERR_FORMAT, "librdkafka refuses the token or an extension");
}

/* Called from rd_kafka_poll. */
static void on_token(rd_kafka_t *rk, const char *config, void *opaque)
{
	struct rdk *rd = opaque;
	char *host = mem_strndup(rd->servers, strcspn(rd->servers, ":"));
	struct token token = { 0 };

	if (token_get(&rd->login, host, clock_wall(), &token, &rd->fatal) && set_token(rd, &token))
		rd->has_token = true;
	else
		rd_kafka_oauthbearer_set_token_failure(rk, rd->fatal.text);
	secret_fini(&token.text);
	mem_free(&host);
}

/* ---- the thread ---------------------------------------------------------------------------------------------- */

bool rdk_goes_on(const struct rdk *rd)
{
	return !atomic_load(&rd->stop) && rd->fatal.code == ERR_NONE && mono_since(clock_mono(), rd->begun) < rd->patience;
}

static bool open_handle(struct rdk *rd, enum isolation isolation)
{
	rd_kafka_conf_t *conf = rdk_settings_make(rd, isolation, &rd->fatal);
	char text[RDK_TEXT_MAX];

	if (conf == NULL)
		return false;
	rd_kafka_conf_set_opaque(conf, rd);
	rd_kafka_conf_set_log_cb(conf, on_log);
	rd_kafka_conf_set_error_cb(conf, on_error);
	if (client_protocol_has_sasl(rd->protocol) && rd->login.mechanism == CLIENT_OAUTHBEARER)
		rd_kafka_conf_set_oauthbearer_token_refresh_cb(conf, on_token);
	else
		rd->has_token = true;
	rd->rk = rd->handles[isolation] = rd_kafka_new(RD_KAFKA_CONSUMER, conf, text, sizeof(text));
	if (rd->rk != NULL)
		return true;
	rd_kafka_conf_destroy(conf);
	return err_set(&rd->fatal, ERR_UNSUPPORTED, "librdkafka: %s", text);
}

bool rdk_open(struct rdk *rd, enum isolation isolation)
{
	rd->has_token = rd->are_all_down = false;
	if (atomic_load(&is_scram_refused))
		return fail_for_scram(rd);
	if (!open_handle(rd, isolation))
		return false;
	/* With OAUTHBEARER, librdkafka asks for the token at once, and waits for it before it connects. */
	while (!rd->has_token && rdk_goes_on(rd))
		rd_kafka_poll(rd->rk, SERVE_MS);
	return rdk_goes_on(rd);
}

bool rdk_await_step(struct rdk *rd)
{
	while (!atomic_load(&rd->has_step) && rdk_goes_on(rd)) {
		rd_kafka_poll(rd->rk, STEP_CHECK_MS);
		rd->begun = clock_mono();
		rd->are_all_down = false;
	}
	return rdk_goes_on(rd);
}

/*
 * librdkafka has one time limit for the connection and the answer, and drops a late answer. So the
 * long wait begins only when the short one shows that a connection is up.
 */
const struct rd_kafka_metadata *rdk_try_metadata(struct rdk *rd)
{
	const struct rd_kafka_metadata *md = NULL;
	rd_kafka_resp_err_t code = rd_kafka_metadata(rd->rk, false, NULL, &md, CONNECTED_CHECK_MS);

	if (code == RD_KAFKA_RESP_ERR__TIMED_OUT)
		code = rd_kafka_metadata(rd->rk, false, NULL, &md, RDK_STEP_MS);
	if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
		return md;
	rd_kafka_poll(rd->rk, code == RD_KAFKA_RESP_ERR__TRANSPORT ? STEP_CHECK_MS : SERVE_MS);
	return NULL;
}

static const char *why_unread(const struct rdk *rd)
{
	if (rd->fatal.code != ERR_NONE)
		return rd->fatal.text;
	return rd->trouble.code != ERR_NONE ? rd->trouble.text : "the brokers didn't answer in time";
}

/* KNOW_ABSENT: librdkafka can't use these settings, so no retry helps. */
static void report_failure(struct rdk *rd)
{
	struct event *ev = event_traffic(rd->kind, BROKER_NONE, why_unread(rd), clock_mono(), clock_wall());

	if (rd->fatal.code == ERR_UNSUPPORTED)
		ev->know = KNOW_ABSENT;
	rdk_report(rd, ev);
}

static void thread_main(void *ctx)
{
	struct rdk *rd = ctx;

	rd->begun = clock_mono();
	if (rd->kind == TRAFFIC_PAST)
		rdk_read_tails(rd);
	else
		rdk_search(rd);
	if (!rd->has_reported)
		report_failure(rd);
	for (int i = 0; i < ISOLATIONS; i++)
		if (rd->handles[i] != NULL)
			rd_kafka_destroy_flags(rd->handles[i], RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
	rdk_let_go(rd);
	atomic_fetch_sub(&n_running, 1);
}

/* ---- beginning ------------------------------------------------------------------------------------------------- */

static char *join_servers(const struct broker_address *v, size_t n)
{
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n; i++) {
		bool is_v6 = strchr(v[i].host, ':') != NULL;

		strbuf_printf(&text, "%s%s%s%s:%d", i > 0 ? "," : "", is_v6 ? "[" : "", v[i].host, is_v6 ? "]" : "", v[i].port);
	}
	return strbuf_take(&text);
}

static struct rdk *rdk_make(const struct rdk_options *opt, struct evq *q)
{
	struct rdk *rd = mem_zalloc(sizeof(*rd));

	rd->magic = RDK_MAGIC;
	pthread_mutex_init(&rd->lock, NULL);
	rd->q = q;
	rd->refs = 2;
	rd->chain_fd = -1;
	rd->patience = opt->patience;
	rd->keeps_raw = opt->keeps_raw;
	rd->keeps_contents = opt->keeps_contents;
	rd->may_be_remote = opt->may_be_remote;
	rd->peek_id = opt->peek_id;
	rd->protocol = opt->config->protocol;
	client_login_copy(&opt->config->login, &rd->login);
	client_tls_copy(&opt->config->tls, &rd->tls);
	route_copy(&opt->config->route, &rd->route);
	rd->client_id = mem_strdup(opt->client_id);
	rd->servers = join_servers(opt->servers, opt->n_servers);
	return rd;
}

struct rdk *rdk_connect(const struct rdk_options *opt, enum traffic_kind kind, struct evq *q, struct err *err)
{
	struct rdk *rd;

	assert(opt->n_servers > 0);
	if (atomic_fetch_add(&n_running, 1) >= RDK_RUNNING_MAX) {
		atomic_fetch_sub(&n_running, 1);
		err_set(err, ERR_LIMIT, "%d earlier reads of records haven't ended yet", RDK_RUNNING_MAX);
		return NULL;
	}
	rd = rdk_make(opt, q);
	rd->kind = kind;
	if (thread_start_released(thread_main, rd))
		return rd;
	err_set(err, ERR_IO, "can't start a thread: %s", strerror(errno));
	atomic_fetch_sub(&n_running, 1);
	rdk_free(rd);
	return NULL;
}

void rdk_start(struct rdk *rd, struct traffic_step *step)
{
	assert(rd->step == NULL && step->n > 0 && step->v->kind == rd->kind);
	rd->step = step;
	atomic_store(&rd->has_step, true);
}

const char *rdk_library(void)
{
	static char text[64];

	snprintf(text, sizeof(text), "librdkafka %s", rd_kafka_version_str());
	return text;
}
