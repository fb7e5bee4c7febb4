/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The session, in the order in which things happen. [owner] is our thread,
 * [io] and [completion] are the library's, [ui] is the caller.
 *
 *   [ui] zk_new starts the owner.
 *   [owner] resolves the names, opens a handle, waits.
 *   [io] connects; each failure comes to the log callback, the only place
 *     where the library says which server refused and why.
 *   [completion] the session watcher says "connected": epoch begins; says who we are for access lists (--zk-auth), which the
 *     server sees before any read, for one connection keeps its order; looks at
 *     the chroot, node by node; starts zk_watch; from then on answers and
 *     firings, each leading to the next reads.
 *   [ui] puts what is to be changed into an inbox; [owner] begins it, [completion] goes on with it (zk_write.c).
 *   [owner] asks for something small every two seconds, for the latency and
 *     to have a last answer.
 *   [completion] the session watcher says "connecting" or "expired": the handle
 *     is dead for us, whatever the library does with it; owner is told.
 *   [owner] closes the handle (joining its threads), frees what hung on it,
 *     opens the next one with the next epoch. A batch command's is closed as soon as all is read, and is the last.
 *
 * With TLS, SASL or a proxy, the library connects to our relay (zk_relay.h), which resolves the names and reports the failures.
 *
 * Why a handle is not kept over a lost connection: the library would send all
 * watches in one packet, which for 50,000 partitions is over the server's limit.
 *
 * What we know of the C client 3.8 and rely on (from its source, and tried):
 *   - All watches carry the same function and context. On a session event it
 *     gathers the distinct ones by comparing each with each: a context per path
 *     would make that quadratic.
 *   - zookeeper_interest resolves the host list again on every turn of its loop
 *     unless zoo_set_servers_resolution_delay says -1; we do the resolving.
 *   - Its host list wants IPv6 addresses without brackets: it splits at the last colon.
 *   - A packet from the server may be as large as it likes (one calloc of its
 *     length; jute.maxbuffer is not looked at), but only a whole packet counts as
 *     an answer: a list of names that takes over two thirds of the session
 *     time-out to arrive is a time-out.
 *   - zookeeper_close leaks the completions that its completion thread has not
 *     run; so the handle is given a moment to run dry before.
 *   - It takes the first 40 bytes or so that come for the answer to its greeting, and so for a session,
 *     whatever they are; a web server's "HTTP/1.1 400 Bad Request" is a session of six days.
 *   - On a read-only server it looks for a normal one by itself, in a way that we keep it from (zk_rounds.c). The server's own
 *     return to the quorum drops us, too.
 *   - A session on a read-only server, anybody's, leaves a transaction with a
 *     number far too low in that server's memory; should it lead next, servers that
 *     join cut their logs back to it and lose all they had (ZOOKEEPER-3526, seen
 *     with 3.5.9). So that is done only when asked for.
 */
#include "io/zookeeper/zk.h"

#include <assert.h>
#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "base/err.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/thread.h"
#include "io/clock.h"
#include "zk_parts.h"
#include "zk_relay.h"

enum {
	SESSION_TIMEOUT_MS = 10 * 1000,
	WINDOW_DEFAULT = 1000, /* wide enough for the speed; a row that comes on view waits 50 ms behind it */
	WINDOW_ONCE = 500,     /* of each session (io/zookeeper/zk_lanes): more than that waiting is worth more sessions */
	PROBE_EVERY_MS = 2000,
	BACKOFF_FIRST_MS = 500, BACKOFF_MAX_MS = 5000,
	RETRY_FIRST_MS = 200, RETRY_REFUSED_MAX_MS = 1000, /* between rounds through the servers; costs them nothing where nobody listens */
	BACKOFF_RESET_MS = 10 * 1000, /* a session that lived so long was a good one */
	SLICE_MIN_MS = 1500,          /* for one silent server among several */
	DRAIN_MS = 500,
	FREE_WAIT_MS = 2000
};

/* ---- owner: handles ---- */

/* `n` addresses without brackets round IPv6, as the library wants it; a scope stays. Begins with the address of number `first`. */
static char *host_list(const struct resolve_result *addrs, unsigned first, size_t n)
{
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < n; i++) {
		const struct resolve_addr *ad = &addrs->v[(first + i) % addrs->n];
		char host[NI_MAXHOST], port[NI_MAXSERV];

		if (getnameinfo((const struct sockaddr *)&ad->sa, sizeof(ad->sa), host, sizeof(host), port, sizeof(port),
				NI_NUMERICHOST | NI_NUMERICSERV) == 0)
			strbuf_printf(&sb, "%s%s:%s", sb.len > 0 ? "," : "", host, port);
	}
	return strbuf_take(&sb);
}

/* NULL when the library fails; conn.error says why. */
static struct zk_handle *handle_open(struct zk *zk, unsigned attempt, bool with_readonly)
{
	struct zk_handle *h = mem_zalloc(sizeof(*h));
	char *hosts;
	int errnum;

	h->magic = HANDLE_MAGIC;
	h->zk = zk;
	h->with_readonly = with_readonly;
	pthread_mutex_init(&h->turn, NULL);
	pthread_mutex_lock(&zk->lock);
	h->epoch = zk->epoch;
	hosts = host_list(&zk->addrs, attempt, with_readonly ? 1 : zk->addrs.n); /* one: see zk_rounds.c */
	zk->h = h;
	zk->is_lost = false;
	zk->failures = zk->refusals = 0;
	zk->relayed = (struct zk_relayed){ .step = STEP_NONE };
	zk->is_taken = zk->awaits_watcher = false;
	pthread_mutex_unlock(&zk->lock);
	zoo_set_debug_level(ZOO_LOG_LEVEL_INFO); /* of the whole process; failures come at ERROR */
	h->owners_zh = zk_client_open(zk, hosts, zk_on_event, h, with_readonly ? ZOO_READONLY : 0, zk_on_log);
	errnum = errno;
	mem_free(&hosts);
	if (h->owners_zh != NULL)
		return h;
	pthread_mutex_lock(&zk->lock);
	zk->h = NULL;
	str_printf(zk->conn.error, sizeof(zk->conn.error), "can't start the ZooKeeper client: %s", strerror(errnum));
	zk->conn.cause = CONN_CAUSE_OTHER;
	zk->conn.tries++;
	zk_tell_failure(zk);
	pthread_mutex_unlock(&zk->lock);
	pthread_mutex_destroy(&h->turn);
	mem_free(&h);
	return NULL;
}

/* Until the library owes us no answer, or it takes too long. */
static void handle_drain(struct zk *zk, struct zk_handle *h)
{
	mono_ms until = { clock_mono().ms + DRAIN_MS };

	pthread_mutex_lock(&zk->lock);
	while (atomic_load(&h->out) > 0)
		if (!thread_cond_wait(&zk->changed, &zk->lock, until))
			break;
	pthread_mutex_unlock(&zk->lock);
}

static void handle_close(struct zk *zk, struct zk_handle *h)
{
	atomic_store(&h->is_closing, true);
	handle_drain(zk, h);
	zk_lanes_close(h);
	zk_search_end(zk);
	zookeeper_close(h->owners_zh); /* joins the library's threads: h is ours alone from here */
	pthread_mutex_lock(&zk->lock);
	zk->conn.last_answer = mono_latest(zk->conn.last_answer, (mono_ms){ atomic_load(&h->answer_at) });
	zk->h = NULL;
	pthread_mutex_unlock(&zk->lock);
	zk_write_settle(zk);
	zk_consumers_settle(h);
	zk_near_free(&h->near);
	zk_watch_free(&h->watch);
	mem_free(&h->reads);
	mem_free(&h->refused);
	pthread_mutex_destroy(&h->turn);
	h->magic = 0;
	mem_free(&h);
}

/* ---- owner: names ---- */

/* "zk8.example, zk9.example: name does not resolve" */
static void note_unresolved(struct zk *zk, const struct resolve_result *res)
{
	const struct zkconnect *zc = &zk->opt.connect;
	const char *why = NULL;
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < zc->n_servers; i++) {
		if (res->why[i] == NULL)
			continue;
		why = res->why[i];
		strbuf_printf(&sb, "%s%s", sb.len > 0 ? ", " : "", zc->servers[i].host);
		log_put(LOG_WARN, "zk", "%s: %s", zc->servers[i].host, why);
	}
	if (why != NULL)
		strbuf_printf(&sb, ": %s", why);
	zk_set_text(zk->unresolved, sizeof(zk->unresolved), sb.s);
}

/* False when no server has an address. */
static bool resolve(struct zk *zk)
{
	const struct zkconnect *zc = &zk->opt.connect;
	struct resolve_result res, old;
	bool ok;

	resolve_servers(zc->servers, zc->n_servers, &zk->stop, &res);
	ok = res.n > 0;
	pthread_mutex_lock(&zk->lock);
	note_unresolved(zk, &res);
	old = zk->addrs;
	zk->addrs = res;
	if (zk->unresolved[0] != '\0') {
		zk_set_error(zk, res.has_unknown_name ? CONN_CAUSE_NAME : CONN_CAUSE_OTHER, zk->unresolved);
		if (!ok) {
			zk->conn.tries++;
			zkserver_text(&zc->servers[0], zk->conn.server, sizeof(zk->conn.server));
		}
		zk_tell_failure(zk);
	}
	pthread_mutex_unlock(&zk->lock);
	resolve_fini(&old);
	return ok;
}

/* ---- owner: the loop ---- */

/* Waits until `until` or a signal. Tells what was held back when its time has come. Under the lock. */
static void owner_wait(struct zk *zk, int64_t until)
{
	if (zk->is_untold) {
		int64_t due = zk->told_at.ms + TELL_FAILURE_EVERY_MS;

		if (clock_mono().ms >= due)
			zk_tell_conn(zk);
		else if (due < until)
			until = due;
	}
	thread_cond_wait(&zk->changed, &zk->lock, (mono_ms){ until });
}

static void owner_pause(struct zk *zk, dur_ms d)
{
	int64_t until = clock_mono().ms + d;

	pthread_mutex_lock(&zk->lock);
	while (!atomic_load(&zk->stop) && clock_mono().ms < until)
		owner_wait(zk, until);
	pthread_mutex_unlock(&zk->lock);
}

/* How a handle came to its end. OUT_STOP: it is the last. */
enum session_end { OUT_STOP, OUT_LOST, OUT_NOT_UP };

/* A server that does not answer is given up for the next one; for the only one we wait as long as the library does. */
static dur_ms slice(const struct zk *zk, unsigned attempt, size_t n_addrs)
{
	dur_ms all = zk->opt.session_timeout * 2 / 3 + 1000, d = all / (dur_ms)(n_addrs > 0 ? n_addrs : 1);

	if (d < SLICE_MIN_MS)
		d = SLICE_MIN_MS;
	/* Slow is not silent: more time on each round. */
	for (size_t round = n_addrs > 0 ? attempt / n_addrs : 0; round > 0 && d < all; round--)
		d *= 2;
	return d < all ? d : all;
}

/* Under the lock. */
static bool is_attempt_over(struct zk *zk, const struct zk_handle *h, int64_t until)
{
	if (clock_mono().ms >= until)
		return true;
	/* All servers failed. The library would go round again and again, six times a second. */
	return zk->failures >= (h->with_readonly ? 1 : zk->addrs.n);
}

/* Nothing more is to be read, and what was asked for the latency has been answered. Under the lock. */
static bool is_over(const struct zk *zk, const struct zk_handle *h)
{
	return zk->is_all_read && !zk->opt.may_write && !zk->opt.keeps_session && atomic_load(&h->out) == 0;
}

static enum session_end owner_run(struct zk *zk, struct zk_handle *h, unsigned attempt)
{
	int64_t until = clock_mono().ms + slice(zk, attempt, zk->addrs.n), probe_at = 0;
	enum session_end out = OUT_STOP;

	pthread_mutex_lock(&zk->lock);
	while (!atomic_load(&zk->stop) && !is_over(zk, h)) {
		if (zk->is_lost || (!h->is_up && is_attempt_over(zk, h, until))) {
			out = h->is_up ? OUT_LOST : OUT_NOT_UP;
			break;
		}
		if (h->is_up && clock_mono().ms >= probe_at) {
			probe_at = clock_mono().ms + PROBE_EVERY_MS;
			pthread_mutex_unlock(&zk->lock);
			zk_handle_probe(h); /* may log, and the log callback locks */
			pthread_mutex_lock(&zk->lock);
			continue;
		}
		if (h->is_up && zk_write_next(zk) != NULL) {
			pthread_mutex_unlock(&zk->lock);
			zk_write_begin(h);
			pthread_mutex_lock(&zk->lock);
			continue;
		}
		if (h->is_up && zk->wants_consumers) {
			pthread_mutex_unlock(&zk->lock);
			zk_consumers_begin(h);
			pthread_mutex_lock(&zk->lock);
			continue;
		}
		if (h->is_up && zk->conn.readonly_server && clock_mono().ms >= zk->search.due.ms) {
			char *hosts = host_list(&zk->addrs, 0, zk->addrs.n);

			pthread_mutex_unlock(&zk->lock);
			zk_search_turn(h, hosts);
			mem_free(&hosts);
			pthread_mutex_lock(&zk->lock);
			continue;
		}
		owner_wait(zk, !h->is_up ? until : zk->conn.readonly_server && zk->search.due.ms < probe_at ? zk->search.due.ms : probe_at);
	}
	pthread_mutex_unlock(&zk->lock);
	return out;
}

/* An attempt brought no session and nobody said why: the server is silent. */
static void note_silent(struct zk *zk, unsigned attempt)
{
	pthread_mutex_lock(&zk->lock);
	if (zk->failures == 0 && zk->addrs.n > 0) {
		zk_set_server(zk, 1 + zk->addrs.v[attempt % zk->addrs.n].server);
		zk_set_silence(zk);
		zk->conn.tries++;
		zk_tell_failure(zk);
	}
	pthread_mutex_unlock(&zk->lock);
}

/* One handle, from opening to closing. */
static enum session_end owner_session(struct zk *zk, unsigned attempt, bool with_readonly)
{
	struct zk_handle *h = handle_open(zk, attempt, with_readonly);
	enum session_end out;

	if (h == NULL) {
		owner_pause(zk, BACKOFF_MAX_MS);
		return OUT_NOT_UP;
	}
	out = owner_run(zk, h, attempt);
	if (out == OUT_NOT_UP)
		note_silent(zk, attempt);
	handle_close(zk, h);
	return out;
}

static void pause_between(struct zk *zk, dur_ms d)
{
	zk_tell_pause(zk, d);
	owner_pause(zk, d);
}

/* The attempt of a first round that starts one server later: a server may drop every session. */
static unsigned next_server(const struct zk *zk, unsigned attempt)
{
	unsigned per_server = zk->opt.allow_readonly_server ? 2 : 1;

	return (attempt / per_server + 1) % (unsigned)zk->addrs.n * per_server;
}

static void owner_loop(struct zk *zk)
{
	dur_ms resolve_wait = 0, retry = 0, backoff = 0;
	unsigned attempt = 0;

	while (!atomic_load(&zk->stop)) {
		mono_ms begin = clock_mono();
		enum session_end out;

		if (!zk->relay && !resolve(zk)) {
			zk_round_failed(zk, true);
			resolve_wait = dur_doubled(resolve_wait, RETRY_REFUSED_MAX_MS, BACKOFF_MAX_MS);
			owner_pause(zk, resolve_wait);
			continue;
		}
		resolve_wait = 0;
		/* First without the flag, then with it: a read-only server only if no other is there. */
		if (zk->opt.allow_readonly_server)
			out = owner_session(zk, attempt / 2, attempt % 2 == 1);
		else
			out = owner_session(zk, attempt, false);
		if (out == OUT_STOP)
			return;
		if (out == OUT_NOT_UP && zk->relayed.is_rejected) {
			attempt++;
			pause_between(zk, zk_relayed_pause(zk));
		} else if (out == OUT_NOT_UP) {
			attempt++;
			retry = dur_doubled(retry, RETRY_FIRST_MS, zk_round_failed(zk, false) ? RETRY_REFUSED_MAX_MS : BACKOFF_MAX_MS);
			pause_between(zk, retry);
		}
		if (out == OUT_LOST) {
			pthread_mutex_lock(&zk->lock);
			zk->epoch++;
			pthread_mutex_unlock(&zk->lock);
			attempt = next_server(zk, attempt);
			retry = 0;
			if (mono_since(clock_mono(), begin) > BACKOFF_RESET_MS)
				backoff = 0;
			if (backoff > 0)
				pause_between(zk, backoff);
			backoff = dur_doubled(backoff, BACKOFF_FIRST_MS, BACKOFF_MAX_MS);
		}
	}
}

static void zk_destroy(void *arg)
{
	struct zk *zk = arg;

	for (size_t i = 0; i < zk->n_want; i++)
		mem_free(&zk->want[i]);
	mem_free(&zk->want);
	zk_relay_free(&zk->relay);
	resolve_fini(&zk->addrs);
	secret_fini(&zk->digest);
	assert(zk->changes == NULL);
	pthread_cond_destroy(&zk->changed);
	pthread_mutex_destroy(&zk->lock);
	pthread_mutex_destroy(&zk->out_lock);
	pthread_mutex_destroy(&zk->want_lock);
	zk->magic = 0;
	mem_free(&zk);
}

static void owner_main(void *arg)
{
	owner_loop(arg);
	zk_unregister(arg);
}

/* ---- the UI's side ---- */

/* Every client of an ensemble begins with another server. */
static void shuffle(struct zkconnect *zc)
{
	for (size_t i = zc->n_servers; i > 1; i--) {
		uint32_t r = 0;
		struct zkserver tmp = zc->servers[i - 1];

		if (getrandom(&r, sizeof(r), GRND_NONBLOCK) != (ssize_t)sizeof(r))
			r = (uint32_t)clock_mono().ms;
		zc->servers[i - 1] = zc->servers[r % i];
		zc->servers[r % i] = tmp;
	}
}

static void init_locks(struct zk *zk)
{
	pthread_mutex_init(&zk->lock, NULL);
	pthread_mutex_init(&zk->out_lock, NULL);
	pthread_mutex_init(&zk->want_lock, NULL);
	thread_cond_init(&zk->changed);
}

struct zk *zk_new(const struct zk_options *opt, struct evq *q, struct err *err)
{
	struct zk *zk = mem_zalloc(sizeof(*zk));

	assert(opt->connect.n_servers > 0 && opt->connect.n_servers <= ZKCONNECT_SERVERS_MAX);
	zk->magic = ZK_MAGIC;
	zk->opt = *opt;
	if (zk->opt.session_timeout <= 0)
		zk->opt.session_timeout = SESSION_TIMEOUT_MS;
	if (zk->opt.window == 0)
		zk->opt.window = opt->once ? WINDOW_ONCE : WINDOW_DEFAULT;
	shuffle(&zk->opt.connect);
	if (opt->digest != NULL)
		secret_setn(&zk->digest, secret_reveal(opt->digest), opt->digest->n);
	zk->opt.digest = opt->digest != NULL ? &zk->digest : NULL;
	zk->q = q;
	zk->epoch = 1;
	zk->conn.state = CONN_CONNECTING;
	zk->conn.latency = -1;
	zk->conn.has_tls = opt->access && opt->access->tls;
	zk->conn.has_sasl = opt->access && opt->access->login;
	zk->has_credentials = opt->digest || zk->conn.has_sasl;
	str_printf(zk->conn.chroot, sizeof(zk->conn.chroot), "%s", zk->opt.connect.chroot);
	init_locks(zk);
	zoo_deterministic_conn_order(1);         /* our order, not another shuffle */
	if (!opt->access) {
		zk_register(zk);
	} else if (!zk_relayed_start(zk, err)) {
		zk_destroy(zk);
		return NULL;
	}
	zk_tell_conn(zk);
	zk->owner = thread_start(owner_main, zk);
	if (zk->owner != NULL)
		return zk;
	err_set(err, ERR_IO, "can't start a thread for the ZooKeeper session: %s", strerror(errno));
	zk_unregister(zk);
	zk_destroy(zk);
	return NULL;
}

void zk_free(struct zk **pp)
{
	struct zk *zk = *pp;
	mono_ms until = { clock_mono().ms + FREE_WAIT_MS };

	if (zk == NULL)
		return;
	assert(zk->magic == ZK_MAGIC);
	*pp = NULL;
	pthread_mutex_lock(&zk->lock);
	atomic_store(&zk->stop, true);
	zk->conn.state = CONN_CLOSED;
	zk_tell_conn(zk);
	pthread_cond_broadcast(&zk->changed);
	pthread_mutex_unlock(&zk->lock);
	thread_wait(zk->owner, until);
	zk_relay_stop(zk->relay); /* the owner may outlive what the relay has borrowed */
	pthread_mutex_lock(&zk->out_lock);
	zk->q = NULL;
	pthread_mutex_unlock(&zk->out_lock);
	thread_release(&zk->owner, zk_destroy);
}

void zk_want(struct zk *zk, const char *const *topics, size_t n)
{
	char **want = mem_array(n + 1, sizeof(*want)), **old;
	size_t n_old;

	assert(zk->magic == ZK_MAGIC);
	for (size_t i = 0; i < n; i++)
		want[i] = mem_strdup(topics[i]);
	pthread_mutex_lock(&zk->want_lock);
	old = zk->want;
	n_old = zk->n_want;
	zk->want = want;
	zk->n_want = n;
	atomic_fetch_add(&zk->want_no, 1);
	pthread_mutex_unlock(&zk->want_lock);
	for (size_t i = 0; i < n_old; i++)
		mem_free(&old[i]);
	mem_free(&old);
}

void zk_get_stats(struct zk *zk, struct zk_stats *out)
{
	assert(zk->magic == ZK_MAGIC);
	out->watches = atomic_load(&zk->n_watches);
	out->reads = atomic_load(&zk->n_reads);
}

const char *zk_library(void)
{
	return "ZooKeeper client " ZOO_VERSION;
}

bool zk_library_has_tls(void)
{
#ifdef HAVE_ZOOKEEPER_INIT_SSL
	return true;
#else
	return false;
#endif
}

bool zk_library_has_sasl(void)
{
#ifdef HAVE_ZOOKEEPER_INIT_SASL
	return true;
#else
	return false;
#endif
}
