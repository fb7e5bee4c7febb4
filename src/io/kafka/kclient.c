/* SPDX-License-Identifier: Apache-2.0 */
/* The kafka thread's loop, its start and its end. */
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
#include "core/cluster/event.h"
#include "core/rounds/round.h"
#include "core/settings/client_config.h"
#include "forwarded.h"
#include "guarded.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/net/net.h"
#include "io/shared_logins.h"
#include "kclient_parts.h"
#include "steps.h"

enum { FULL_WAIT_MS = 500, LONGEST_WAIT_MS = 60000 };

void kclient_emit(struct kclient *kc, struct event *ev)
{
	ev->confirmation = schedule_confirmation(kc->polls);
	pthread_mutex_lock(&kc->out_lock);
	evq_push(kc->q, ev);
	pthread_mutex_unlock(&kc->out_lock);
}

/* The UI thread is behind: too many events wait, or they have waited for long. */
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
	return !schedule_read(kc->polls, has_unread, takes, kc->now) || is_full;
}

dur_ms kclient_patience(const struct kclient *kc)
{
	dur_ms most = kc->opt.config->request_timeout_ms, patience = kc->opt.patience_ms;

	return patience > 0 && patience < most ? patience : most;
}

struct kconn_where kclient_where(struct kclient *kc, int32_t broker, const char *host, int port)
{
	const struct client_config *config = kc->opt.config;

	return (struct kconn_where){ broker, host, port, kc->opt.tls,
		.login = client_protocol_has_sasl(config->protocol) ? &config->login : NULL,
		.client_id = kc->client_id, .ready_timeout_ms = kclient_patience(kc),
		.route = &config->route, .cluster_id = &kc->cluster_id,
		.was_answered = kc->was_answered };
}

void kclient_wake(struct kclient *kc)
{
	(void)eventfd_write(kc->wake, 1); /* a full counter is a wake-up, too */
}

/* Under one lock, so that a change meets the brokers and the controller that were passed before. */
static void take_inbox(struct kclient *kc)
{
	pthread_mutex_lock(&kc->lock);
	if (kc->is_passed_new) {
		kc->is_list_new |= kc->passed.has_brokers != kc->needs.has_brokers ||
			!address_list_equal(&kc->passed.brokers, &kc->needs.brokers);
		schedule_follow(kc->polls, &kc->passed);
		schedule_compare(kc->polls, &kc->needs, &kc->passed);
		needs_copy(&kc->needs, &kc->passed);
	}
	kc->is_passed_new = false;
	if (kc->passed_step)
		steps_begin(kc, kc->passed_step);
	kc->passed_step = NULL;
	if (kc->write)
		kafka_write_take_inbox(kc->write);
	pthread_mutex_unlock(&kc->lock);
}

void kclient_need(struct kclient *kc, const struct needs *needs)
{
	assert(kc->magic == KCLIENT_MAGIC);
	/* Only this thread writes `passed`. */
	if (needs_equal(&kc->passed, needs))
		return;
	pthread_mutex_lock(&kc->lock);
	needs_copy(&kc->passed, needs);
	kc->is_passed_new = true;
	pthread_mutex_unlock(&kc->lock);
	kclient_wake(kc);
}

void kclient_send_step(struct kclient *kc, struct traffic_step *step)
{
	pthread_mutex_lock(&kc->lock);
	kc->passed_step = step;
	pthread_mutex_unlock(&kc->lock);
	kclient_wake(kc);
}

void kclient_retry(struct kclient *kc)
{
	assert(kc->magic == KCLIENT_MAGIC);
	atomic_store(&kc->wants_retry, true);
	kclient_wake(kc);
}

void kclient_recheck_map(struct kclient *kc)
{
	assert(kc->magic == KCLIENT_MAGIC);
	atomic_store(&kc->wants_recheck, true);
	kclient_wake(kc);
}

void kclient_wake_at(struct kclient *kc, mono_ms at)
{
	kc->until = mono_earliest(kc->until, at);
}

static void watch_fd(struct kclient *kc, struct pollfd fd, bool *mark)
{
	array_reserve(kc->marks, kc->cap_marks, kc->n_fds + 1);
	kc->marks[kc->n_fds] = mark;
	*array_push(kc->fds, kc->n_fds, kc->cap_fds) = fd;
}

void kclient_watch(struct kclient *kc, const struct kconn *conn, bool *is_ready)
{
	struct pollfd fds[NET_FDS_MAX];

	if (!conn)
		return;
	if (kconn_is_hearing(conn) && kconn_requested_at(conn).ms)
		*array_push(kc->arriving, kc->n_arriving, kc->cap_arriving) =
			(struct arriving){ .requested = kconn_requested_at(conn),
				.heard = kconn_heard(conn) };
	kclient_wake_at(kc, is_ready && *is_ready ? kc->now : kconn_deadline(conn));
	for (size_t i = 0, n = kconn_poll(conn, fds); i < n; i++)
		watch_fd(kc, fds[i], is_ready);
}

static void wait_for_something(struct kclient *kc, bool is_held)
{
	uint64_t count;

	kc->n_fds = kc->n_arriving = 0;
	kc->until = is_held ? (mono_ms){ kc->now.ms + FULL_WAIT_MS }
			    : schedule_deadline(kc->polls, kc->now);
	watch_fd(kc, (struct pollfd){ .fd = kc->wake, .events = POLLIN }, NULL);
	klinks_watch(kc);
	kclient_wake_at(kc, kc->login_recheck);
	if (kc->write)
		kafka_write_watch(kc->write);
	guarded_watch(kc->guard);
	forwarded_watch(kc->forwarded);
	steps_watch(kc);
	if (!is_held)
		kclient_wake_at(kc, kc->next_ping);
	for (size_t i = 0; i < kc->recheck.n; i++)
		kclient_watch(kc, kc->recheck.conns[i], NULL);
	dur_ms left = dur_sooner(dur_longer(kc->until.ms - clock_mono().ms, 0), LONGEST_WAIT_MS);
	int n_ready = poll(kc->fds, kc->n_fds, kc->until.ms ? (int)left : -1);

	for (size_t i = 0; n_ready > 0 && i < kc->n_fds; i++)
		if (kc->fds[i].revents && kc->marks[i])
			*kc->marks[i] = true;
	if (n_ready > 0 && kc->fds[0].revents && read(kc->wake, &count, sizeof(count)) < 0)
		assert(errno == EAGAIN || errno == EINTR);
	kc->now = clock_mono();
}

static void thread_main(void *arg)
{
	struct kclient *kc = arg;

	kc->guard = guarded_new(kc);
	kc->forwarded = forwarded_new(kc);
	kc->is_list_new = kc->bootstrap.n > 0;
	while (!atomic_load(&kc->stop)) {
		bool is_held;

		kc->now = clock_mono();
		is_held = holds_back(kc);
		take_inbox(kc);
		if (atomic_exchange(&kc->wants_retry, false))
			klogin_retry(kc);
		if (kc->needs.cluster_id)
			klinks_take_cluster_id(kc, kc->needs.cluster_id);
		if (kc->is_list_new)
			klinks_take_list(kc);
		klinks_turn(kc);
		if (atomic_exchange(&kc->wants_recheck, false) && !kc->opt.once)
			recheck_begin(kc);
		recheck_turn(kc);
		if (kc->write)
			kafka_write_turn(kc->write);
		klogin_turn(kc);
		if (kc->is_list_new)
			continue;
		guarded_turn(kc->guard);
		forwarded_turn(kc->forwarded);
		if (!is_held)
			kasks_send(kc);
		kasks_settle(kc);
		steps_turn(kc);
		wait_for_something(kc, is_held);
	}
	if (kc->write)
		kafka_write_end(kc->write);
	guarded_free(&kc->guard);
	forwarded_free(&kc->forwarded);
	recheck_end(&kc->recheck);
	steps_end(kc);
	klinks_free(kc);
}

static void kclient_destroy(void *arg)
{
	struct kclient *kc = arg;

	traffic_step_free(&kc->passed_step);
	needs_fini(&kc->passed);
	needs_fini(&kc->needs);
	address_list_clear(&kc->bootstrap);
	address_list_clear(&kc->told);
	schedule_free(&kc->polls);
	kafka_write_free(&kc->write);
	mem_free(&kc->client_id);
	mem_free(&kc->cluster_id);
	mem_free(&kc->fds);
	mem_free(&kc->marks);
	mem_free(&kc->arriving);
	close(kc->wake);
	pthread_mutex_destroy(&kc->lock);
	pthread_mutex_destroy(&kc->out_lock);
	kc->magic = 0;
	mem_free(&kc);
}

static unsigned polls_of(const struct kclient_options *opt)
{
	unsigned polls = opt->n_bootstrap > 0 ? ASK_METADATA : 0;

	for (int k = 0; k < POLL_KINDS; k++) {
		const struct poll_type *type = poll_types[k];

		if (!(opt->asks & (1u << k | type->asked_with)) ||
			(type->is_only_alone && !opt->is_alone) ||
			(type->needs_operate && !opt->may_write && !opt->may_validate))
			continue;
		/* Metadata names the controller. */
		polls |= 1u << k |
			(type->read.target == READ_TO_CONTROLLER || type->read.needs_zookeeper
					? ASK_METADATA
					: 0);
	}
	return polls;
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
	kc->times = opt->times  ? *opt->times
		: opt->is_alone ? poll_times_alone()
				: poll_times_usual();
	if (shared_logins_are_joined())
		kc->times.login_first = SHARED_LOGIN_PAUSE_MS;
	kc->client_id = mem_strdup_or_null(client_id);
	for (size_t i = 0; i < opt->n_bootstrap; i++)
		address_list_add(&kc->bootstrap, schedule_bootstrap_id(i), opt->bootstrap[i].host,
			opt->bootstrap[i].port);
	kc->opt.awaits_brokers |= opt->n_bootstrap == 0;
	kc->controller = BROKER_NONE;
	for (int k = 0; k < POLL_KINDS; k++)
		kc->took[k] = -1;
	kc->write = opt->may_write ? kafka_write_new(kc) : NULL;
	kc->polls = schedule_new(&kc->times, polls_of(opt), opt->once, seed_of_now());
	if (opt->permits_stop)
		schedule_begin_whole(kc->polls);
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
	kc->thread = kc->wake >= 0 ? thread_start(thread_main, kc) : NULL;
	if (kc->thread)
		return kc;
	err_set(err, ERR_IO, "can't %s for the broker connections: %s",
		kc->wake < 0 ? "open a descriptor" : "start a thread", strerror(errno));
	kclient_destroy(kc);
	return NULL;
}

void kclient_stop(struct kclient *kc)
{
	assert(kc->magic == KCLIENT_MAGIC);
	atomic_store(&kc->stop, true);
	kclient_wake(kc);
}

bool kclient_free(struct kclient **pp)
{
	struct kclient *kc = *pp;
	bool is_done;

	if (!kc)
		return true;
	*pp = NULL;
	kclient_stop(kc);
	is_done = thread_wait(kc->thread, (mono_ms){ clock_mono().ms + KCLIENT_FREE_WAIT_MS });
	pthread_mutex_lock(&kc->out_lock);
	kc->q = NULL;
	pthread_mutex_unlock(&kc->out_lock);
	thread_release(&kc->thread, kclient_destroy);
	return is_done;
}
