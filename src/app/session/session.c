/* SPDX-License-Identifier: Apache-2.0 */
/* One cluster being looked at: live over ZooKeeper and its brokers (session_live.c), or from a trace (session_replay.c). */
#include "session_parts.h"
#include "app/reach.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/kafka/kclient.h"
#include "io/write/port_write.h"
#include "io/files/trace.h"
#include "io/zookeeper/zk.h"

const struct session_ask session_ask_all = { .zookeeper = true, .memory = true, .brokers = ASK_ALL };

struct session *session_new(const struct options *opt, struct reach *reach, struct session_ask ask, struct err *err)
{
	struct session *ss = mem_zalloc(sizeof(*ss));
	bool ok;

	ss->model = model_new();
	if (opt->replay_file != NULL)
		ok = player_open(ss, opt, err);
	else
		ok = live_open(ss, opt, reach, ask, err);
	if (ok && ss->live.may_write)
		ss->port = port_write_new(ss->live.zk, ss->live.kafka);
	if (!ok) {
		session_free(&ss);
		return NULL;
	}
	session_tick(ss);
	return ss;
}

void session_free(struct session **pp)
{
	struct session *ss = *pp;

	if (ss == NULL)
		return;
	keeper_end(ss);
	port_write_free(&ss->port);
	session_peek_end(ss);
	live_close(&ss->live);
	declarations_fini(&ss->declared);
	trace_free(&ss->play.trace);
	model_free(&ss->model);
	mem_free(pp);
}

void session_stop_polls(struct session *ss)
{
	if (ss->live.kafka != NULL)
		kclient_stop(ss->live.kafka);
}

int session_fd(const struct session *ss)
{
	return ss->live.queue != NULL ? evq_fd(ss->live.queue) : -1;
}

bool session_drain(struct session *ss)
{
	return ss->live.queue != NULL ? live_drain(ss) : player_drain(ss);
}

const struct port_write *session_port(const struct session *ss)
{
	return ss->port;
}

void session_on_outcome(struct session *ss, void (*fn)(void *ctx, const struct outcome *oc), void *ctx)
{
	ss->on_outcome = fn;
	ss->outcome_ctx = ctx;
}

void session_reconnect(struct session *ss)
{
	if (ss->live.kafka != NULL)
		kclient_retry(ss->live.kafka);
}

void session_tick(struct session *ss)
{
	if (ss->play.trace == NULL) {
		ss->mono = clock_mono();
		ss->now = clock_wall();
	} else {
		player_tick(ss);
	}
	model_set_clock(ss->model, ss->mono);
	model_settle(ss->model, ss->now);
}

wall_ms session_now(const struct session *ss)
{
	return ss->now;
}

mono_ms session_mono(const struct session *ss)
{
	return ss->mono;
}

dur_ms session_wait(const struct session *ss)
{
	return ss->play.trace != NULL ? player_wait(&ss->play) : dur_sooner(keeper_wait(ss), rounds_wait(ss));
}

const char *session_zookeeper(const struct session *ss)
{
	return ss->zookeeper;
}

const char *session_address(const struct session *ss)
{
	if (ss->zookeeper[0] != '\0')
		return ss->zookeeper;
	return ss->live.reach != NULL ? reach_bootstrap_text(ss->live.reach) : "brokers only";
}

bool session_take_message(struct session *ss, char *out, size_t size)
{
	const char *text = ss->message[0] != '\0' ? ss->message : ss->live.reach ? reach_take_warning(ss->live.reach) : NULL;

	if (text == NULL)
		return false;
	str_printf(out, size, "%s", text);
	ss->message[0] = '\0';
	return true;
}

bool session_stats(const struct session *ss, struct session_stats *out)
{
	struct zk_stats st;

	if (ss->live.zk == NULL)
		return false;
	zk_get_stats(ss->live.zk, &st);
	*out = (struct session_stats){ .watches = st.watches, .reads = st.reads };
	return true;
}
