/* SPDX-License-Identifier: Apache-2.0 */
/* The thread, its inbox, its life. */
#include "io/kafka/kclient.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/random.h>
#include <unistd.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/thread.h"
#include "core/settings/client_config.h"
#include "core/cluster/event.h"
#include "io/clock.h"
#include "io/evq.h"
#include "kclient_parts.h"

enum { FULL_WAIT_MS = 500 };

/* ---- lists ------------------------------------------------------------------------------ */

void klist_clear(struct klist *l)
{
	for (size_t i = 0; i < l->n; i++)
		mem_free(&l->v[i].host);
	mem_free(&l->v);
	l->n = 0;
}

static bool klist_has(const struct klist *l, int32_t id)
{
	for (size_t i = 0; i < l->n; i++)
		if (l->v[i].id == id)
			return true;
	return false;
}

void klist_add(struct klist *l, int32_t id, const char *host, int port)
{
	if (id < 0 || !klist_has(l, id))
		klist_add_listener(l, id, host, port);
}

void klist_add_listener(struct klist *l, int32_t id, const char *host, int port)
{
	if (l->n == KCLIENT_BROKERS_MAX)
		return;
	l->v = mem_realloc_array(l->v, l->n + 1, sizeof(*l->v));
	l->v[l->n++] = (struct kclient_address){ .id = id, .host = mem_strdup(host), .port = port };
}

static void queue_fini(struct kclient_queue *queue)
{
	strset_fini(&queue->topics);
	mem_free(&queue->hosts);
}

/* A znode can have a name that no broker accepts. */
static void remove_invalid(struct strset *topics)
{
	for (size_t i = topics->n; i-- > 0;) {
		if (topics->v[i][0] && strlen(topics->v[i]) <= TOPIC_NAME_MAX)
			continue;
		mem_free(&topics->v[i]);
		array_remove(topics->v, topics->n, i);
	}
}

/* ---- out -------------------------------------------------------------------------------- */

void kclient_emit(struct kclient *kc, struct event *ev)
{
	pthread_mutex_lock(&kc->out_lock);
	if (kc->q)
		evq_push(kc->q, ev);
	else
		event_free(&ev);
	pthread_mutex_unlock(&kc->out_lock);
}

/* Nobody takes what is told: too much of it waits, or it waits for long. */
static bool holds_back(struct kclient *kc)
{
	bool is_full = false, has_unread = false;
	uint64_t takes = 0;

	pthread_mutex_lock(&kc->out_lock);
	if (kc->q) {
		is_full = evq_is_full(kc->q);
		takes = evq_takes(kc->q, &has_unread);
	}
	pthread_mutex_unlock(&kc->out_lock);
	return !kpolls_read(kc->polls, has_unread, takes, kc->now) || is_full;
}

dur_ms kclient_patience(const struct kclient *kc)
{
	dur_ms most = kc->opt.config->request_timeout_ms, patience = kc->opt.patience_ms;

	return patience > 0 && patience < most ? patience : most;
}

/* ---- in ---------------------------------------------------------------------------------- */

void kclient_wake(struct kclient *kc)
{
	uint64_t one = 1;
	ssize_t n = write(kc->wake, &one, sizeof(one)); /* a full counter is a wake-up, too */

	(void)n;
}

void kclient_apply_queue(struct kclient *kc)
{
	const struct kclient_queue *qu = &kc->queue;

	kc->queue_controller = atomic_load(&kc->named_controller);
	kpolls_queued(kc->polls, qu->topics.n > 0, qu->hot_until, kc->queue_controller, qu->hosts, qu->n_hosts);
}

static void take_inbox(struct kclient *kc)
{
	struct kinbox in;

	pthread_mutex_lock(&kc->lock);
	in = kc->inbox;
	kc->inbox = (struct kinbox){ 0 };
	if (kc->write)
		kafka_write_take_inbox(kc->write);
	pthread_mutex_unlock(&kc->lock);
	kpolls_quiet(kc->polls, (mono_ms){ atomic_load(&kc->quiet_from) });
	if (in.has_want) {
		strset_fini(&kc->want.topics);
		kc->want = in.want;
		kpolls_want(kc->polls, in.want.topics.n > 0, in.want.often & ASK_DISKS, in.want.is_looking);
	}
	if (in.has_queue) {
		queue_fini(&kc->queue);
		kc->queue = in.queue;
		kc->awaits_queue = false;
	}
	if (in.has_queue || kc->queue_controller != atomic_load(&kc->named_controller))
		kclient_apply_queue(kc);
	if (in.has_brokers) {
		klist_clear(&kc->registered);
		kc->registered = in.brokers;
		kc->awaits = false;
		kc->is_list_new = true;
	}
}

static struct kinbox *inbox_open(struct kclient *kc)
{
	assert(kc->magic == KCLIENT_MAGIC);
	pthread_mutex_lock(&kc->lock);
	return &kc->inbox;
}

static void inbox_close(struct kclient *kc)
{
	pthread_mutex_unlock(&kc->lock);
	kclient_wake(kc);
}

void kclient_why_no_brokers(struct kclient *kc, const char *why)
{
	atomic_store(&kc->why_no_brokers, why);
}

void kclient_brokers(struct kclient *kc, const struct kclient_address *v, size_t n)
{
	struct kinbox *in = inbox_open(kc);

	klist_clear(&in->brokers);
	for (size_t i = 0; i < n; i++)
		if (v[i].id >= 0)
			klist_add_listener(&in->brokers, v[i].id, v[i].host, v[i].port);
	in->has_brokers = true;
	inbox_close(kc);
}

void kclient_retry(struct kclient *kc)
{
	assert(kc->magic == KCLIENT_MAGIC);
	atomic_store(&kc->wants_retry, true);
	kclient_wake(kc);
}

void kclient_controller(struct kclient *kc, int32_t id)
{
	assert(kc->magic == KCLIENT_MAGIC);
	if (atomic_exchange(&kc->named_controller, id) != id)
		kclient_wake(kc);
}

void kclient_quiet(struct kclient *kc, mono_ms from)
{
	assert(kc->magic == KCLIENT_MAGIC);
	if (atomic_exchange(&kc->quiet_from, from.ms) != from.ms)
		kclient_wake(kc);
}

void kclient_want(struct kclient *kc, const char *const *topics, size_t n, unsigned often, bool is_looking)
{
	struct kinbox *in = inbox_open(kc);

	strset_fill(&in->want.topics, topics, n < KCLIENT_WANT_MAX ? n : KCLIENT_WANT_MAX);
	remove_invalid(&in->want.topics);
	in->want.often = often;
	in->want.is_looking = is_looking;
	in->has_want = true;
	inbox_close(kc);
}

void kclient_queued(struct kclient *kc, struct kclient_queue queue)
{
	struct kinbox *in = inbox_open(kc);

	queue_fini(&in->queue);
	in->queue = queue;
	remove_invalid(&in->queue.topics);
	in->has_queue = true;
	inbox_close(kc);
}

/* ---- the loop ------------------------------------------------------------------------------ */

static size_t poll_write(struct kclient *kc, size_t at, mono_ms *until)
{
	mono_ms due;
	size_t n = kafka_write_poll(kc->write, &kc->fds[at], &due);

	*until = mono_earliest(*until, due);
	return n;
}

static void wait_for_something(struct kclient *kc, bool is_held)
{
	mono_ms until;
	uint64_t count;
	size_t n = 1 + klinks_poll(kc, 1, &until), n_links = n;
	dur_ms left;
	int rc;

	if (kc->write)
		n += poll_write(kc, n, &until);
	if (is_held)
		until = mono_earliest(until, (mono_ms){ kc->now.ms + FULL_WAIT_MS });
	else
		until = mono_earliest(until, kpolls_deadline(kc->polls, kc->now));
	left = until.ms - clock_mono().ms;
	kc->fds[0] = (struct pollfd){ .fd = kc->wake, .events = POLLIN };
	rc = poll(kc->fds, n, !until.ms ? -1 : left <= 0 ? 0 : left < 60000 ? (int)left : 60000);
	if (rc > 0 && kc->fds[0].revents && read(kc->wake, &count, sizeof(count)) < 0)
		assert(errno == EAGAIN || errno == EINTR);
	kc->now = clock_mono();
	if (rc > 0)
		klinks_polled(kc, 1);
	if (rc > 0 && kc->write)
		kafka_write_polled(kc->write, &kc->fds[n_links]);
}

static void loop(struct kclient *kc)
{
	kc->is_list_new = kc->bootstrap.n > 0;
	while (!atomic_load(&kc->stop)) {
		bool is_held;

		kc->now = clock_mono();
		is_held = holds_back(kc);
		take_inbox(kc);
		if (atomic_exchange(&kc->wants_retry, false))
			klogin_retry(kc);
		if (kc->is_list_new)
			klinks_take_list(kc);
		klinks_turn(kc);
		if (kc->write)
			kafka_write_turn(kc->write);
		klogin_turn(kc, kc->write ? kafka_write_conn(kc->write) : NULL);
		if (kc->is_list_new)
			continue;
		if (!is_held)
			kasks_send(kc);
		kasks_settle(kc);
		wait_for_something(kc, is_held);
	}
}

static void kclient_destroy(void *arg)
{
	struct kclient *kc = arg;

	klist_clear(&kc->inbox.brokers);
	strset_fini(&kc->inbox.want.topics);
	queue_fini(&kc->inbox.queue);
	klist_clear(&kc->bootstrap);
	klist_clear(&kc->registered);
	klist_clear(&kc->told);
	strset_fini(&kc->want.topics);
	queue_fini(&kc->queue);
	kpolls_free(&kc->polls);
	kafka_write_free(&kc->write);
	mem_free(&kc->client_id);
	mem_free(&kc->fds);
	close(kc->wake);
	pthread_mutex_destroy(&kc->lock);
	pthread_mutex_destroy(&kc->out_lock);
	kc->magic = 0;
	mem_free(&kc);
}

static void thread_main(void *arg)
{
	struct kclient *kc = arg;

	loop(kc);
	if (kc->write)
		kafka_write_end(kc->write);
	klinks_free(kc);
}

/* ---- life ---------------------------------------------------------------------------------------- */

static unsigned kinds_of(unsigned asks, bool by_bootstrap)
{
	unsigned kinds = 0;

	if (by_bootstrap || (asks & (ASK_METADATA | ASK_REASSIGNING)))
		kinds |= 1u << KPOLL_METADATA;
	if (asks & ASK_METADATA)
		kinds |= 1u << KPOLL_TOPICS | 1u << KPOLL_QUEUED;
	if (asks & ASK_REASSIGNING)
		kinds |= 1u << KPOLL_REASSIGNING;
	if (asks & ASK_DISKS)
		kinds |= 1u << KPOLL_DISKS;
	if (asks & ASK_SETTINGS)
		kinds |= 1u << KPOLL_SETTINGS;
	return kinds;
}

static uint64_t seed_of_now(void)
{
	uint64_t seed;

	if (getrandom(&seed, sizeof(seed), GRND_NONBLOCK) != (ssize_t)sizeof(seed))
		seed = (uint64_t)clock_wall().ms;
	return seed;
}

static void copy_options(struct kclient *kc, const struct kclient_options *opt)
{
	const char *client_id = opt->client_id ? opt->client_id : opt->config->client_id;

	kc->opt = *opt;
	kc->times = opt->times ? *opt->times : kpolls_times_usual;
	kc->client_id = mem_strdup_or_null(client_id);
	for (size_t i = 0; i < opt->n_bootstrap; i++)
		klist_add(&kc->bootstrap, kpolls_bootstrap_id(i), opt->bootstrap[i].host, opt->bootstrap[i].port);
	kc->awaits = opt->awaits_brokers || opt->n_bootstrap == 0;
	kc->awaits_queue = opt->awaits_queue && opt->once;
	kc->queue_controller = BROKER_NONE;
	kc->want.is_looking = true;
	kc->controller = BROKER_NONE;
	for (int k = 0; k < KPOLL_KINDS; k++)
		kc->took[k] = -1;
	atomic_init(&kc->named_controller, BROKER_NONE);
	kc->write = opt->may_write ? kafka_write_new(kc) : NULL;
	err_init(&kc->best);
	err_init(&kc->refused);
	kc->polls = kpolls_new(&kc->times, kinds_of(opt->asks, opt->n_bootstrap > 0), opt->once, seed_of_now());
}

struct kclient *kclient_new(const struct kclient_options *opt, struct evq *q, struct err *err)
{
	struct kclient *kc = mem_zalloc(sizeof(*kc));

	kc->magic = KCLIENT_MAGIC;
	kc->q = q;
	copy_options(kc, opt);
	pthread_mutex_init(&kc->lock, NULL);
	pthread_mutex_init(&kc->out_lock, NULL);
	kc->wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (kc->wake < 0) {
		err_set(err, ERR_IO, "can't open a descriptor for the broker connections: %s", strerror(errno));
		kclient_destroy(kc);
		return NULL;
	}
	kc->thread = thread_start(thread_main, kc);
	if (kc->thread)
		return kc;
	err_set(err, ERR_IO, "can't start a thread for the broker connections: %s", strerror(errno));
	kclient_destroy(kc);
	return NULL;
}

bool kclient_free(struct kclient **pp)
{
	struct kclient *kc = *pp;
	struct thread *thread;
	bool is_done;

	if (!kc)
		return true;
	assert(kc->magic == KCLIENT_MAGIC);
	*pp = NULL;
	atomic_store(&kc->stop, true);
	kclient_wake(kc);
	thread = kc->thread;
	is_done = thread_wait(thread, (mono_ms){ clock_mono().ms + KCLIENT_FREE_WAIT_MS });
	pthread_mutex_lock(&kc->out_lock);
	kc->q = NULL;
	pthread_mutex_unlock(&kc->out_lock);
	thread_release(&thread, kclient_destroy);
	return is_done;
}
