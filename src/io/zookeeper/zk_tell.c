/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Telling: events into the queue, and the state of the connection, which is
 * told under the lock so that states come out in their order.
 */
#include "zk_parts.h"

#include <time.h>

#include "base/log.h"
#include "base/str.h"
#include "io/clock.h"
#include "io/evq.h"

void zk_emit(struct zk *zk, struct event *ev)
{
	pthread_mutex_lock(&zk->out_lock);
	evq_push(zk->q, ev);
	pthread_mutex_unlock(&zk->out_lock);
}

void zk_tell_conn(struct zk *zk)
{
	mono_ms now = clock_mono();

	if (zk->h != NULL)
		zk->conn.last_answer = mono_latest(zk->conn.last_answer, (mono_ms){ atomic_load(&zk->h->answer_at) });
	zk->told_at = now;
	zk->is_untold = false;
	zk_emit(zk, event_conn(zk->epoch, now, clock_wall(), &zk->conn));
}

void zk_tell_failure(struct zk *zk)
{
	if (mono_since(clock_mono(), zk->told_at) >= TELL_FAILURE_EVERY_MS) {
		zk_tell_conn(zk);
		return;
	}
	if (!zk->is_untold) {
		zk->is_untold = true;
		pthread_cond_signal(&zk->changed);
	}
}

void zk_tell_later(struct zk *zk)
{
	zk->told_at = clock_mono();
	zk->is_untold = true;
	pthread_cond_signal(&zk->changed);
}

void zk_set_silence(struct zk *zk)
{
	if (zk->relay)
		zk_relayed_set_silence(zk);
	else if (zk->is_taken)
		zk_set_error(zk, CONN_CAUSE_OTHER_SERVICE, "accepts the connection, but does not answer");
	else
		zk_set_error(zk, CONN_CAUSE_UNREACHABLE, "no answer");
}

void zk_set_text(char *out, size_t size, const char *s)
{
	if (!str_copy(out, size, s))
		log_put(LOG_DEBUG, "zk", "cut: %s", s);
}

void zk_set_error(struct zk *zk, enum conn_cause cause, const char *text)
{
	zk->conn.cause = (uint8_t)cause;
	zk_set_text(zk->conn.error, sizeof(zk->conn.error), text);
}

void zk_set_server(struct zk *zk, size_t server)
{
	if (server > 0)
		zkserver_text(&zk->opt.connect.servers[server - 1], zk->conn.server, sizeof(zk->conn.server));
}
