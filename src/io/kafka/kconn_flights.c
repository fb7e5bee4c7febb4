/* SPDX-License-Identifier: Apache-2.0 */
/* Frames out, frames in, and which answer belongs to whom. */
#include "kconn_parts.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "io/net/net.h"

enum { IN_FIRST_BYTES = 16 * 1024, IN_GROWTH = 8, IN_KEPT_BYTES = 1024 * 1024 };

/* ---- lists ---------------------------------------------------------------------------- */

static void flights_put(struct flights *fs, struct flight *fl)
{
	array_insert(fs->v, fs->n, fs->n);
	fs->v[fs->n - 1] = fl;
}

static struct flight *flights_take(struct flights *fs)
{
	struct flight *fl = fs->v[0];

	array_remove(fs->v, fs->n, 0);
	return fl;
}

static void drop_frame(struct flight *fl)
{
	/* It may hold a password. */
	if (fl->frame)
		explicit_bzero(fl->frame, fl->n);
	mem_free(&fl->frame);
}

static void flight_free(struct flight **pp)
{
	drop_frame(*pp);
	mem_free(pp);
}

static void flights_end(struct flights *fs, const struct err *err)
{
	while (fs->n > 0) {
		struct flight *fl = flights_take(fs);
		struct kconn_answer an = { .api = fl->api, .version = fl->version, .err = err };

		if (err && fl->answer)
			fl->answer(fl->ctx, &an);
		flight_free(&fl);
	}
	mem_free(&fs->v);
}

void kconn_end_flights(struct kconn *kc, const struct err *err)
{
	kc->writing = NULL;
	flights_end(&kc->own, err);
	flights_end(&kc->flying, err);
	flights_end(&kc->queue, err);
}

static const struct flight *earlier(const struct flights *fs, const struct flight *best)
{
	for (size_t i = 0; i < fs->n; i++)
		if (!best || fs->v[i]->until.ms < best->until.ms)
			best = fs->v[i];
	return best;
}

const struct flight *kconn_first_due(const struct kconn *kc)
{
	return earlier(&kc->queue, earlier(&kc->own, earlier(&kc->flying, NULL)));
}

/* ---- out ---------------------------------------------------------------------------------- */

/* Of what was begun in kc->wr; NULL when it can't be encoded. */
static struct flight *flight_new(struct kconn *kc, struct err *err)
{
	struct flight *fl;

	if (!wire_request_end(&kc->wr, err))
		return NULL;
	fl = mem_zalloc(sizeof(*fl));
	fl->api = kc->wr_api;
	fl->version = kc->wr_version;
	fl->id = kc->wr_id;
	fl->requested = kc->now;
	fl->n = kc->wr.n;
	fl->frame = mem_dup(kc->wr.data, kc->wr.n);
	wire_writer_clear(&kc->wr);
	return fl;
}

bool kconn_put(struct kconn *kc, dur_ms timeout_ms, kconn_on_answer *answer, void *ctx, struct err *err)
{
	struct flight *fl = flight_new(kc, err);

	if (!fl)
		return false;
	fl->limit_ms = timeout_ms;
	fl->until = (mono_ms){ kc->now.ms + timeout_ms };
	fl->answer = answer;
	fl->ctx = ctx;
	flights_put(&kc->queue, fl);
	return true;
}

bool kconn_put_own(struct kconn *kc)
{
	struct flight *fl = flight_new(kc, &kc->err);

	if (!fl)
		return false;
	fl->limit_ms = kc->where.ready_timeout_ms;
	fl->until = kc->until;
	flights_put(&kc->own, fl);
	return true;
}

/* Our own requests go first. Those of the caller wait until the connection is ready. */
bool kconn_has_to_write(const struct kconn *kc)
{
	return kc->writing || kc->own.n > 0 || (kc->phase == KCONN_UP && kc->queue.n > 0);
}

bool kconn_write(struct kconn *kc)
{
	while (kconn_has_to_write(kc)) {
		struct flight *fl = kc->writing;
		size_t n;

		if (!fl) {
			fl = kc->writing = flights_take(kc->own.n > 0 ? &kc->own : &kc->queue);
			flights_put(&kc->flying, fl);
		}
		if (!net_write(kc->net, fl->frame + fl->at, fl->n - fl->at, &n, &kc->err))
			return net_is_closed(kc->net) ? kconn_closed(kc) : false;
		fl->at += n;
		if (fl->at == fl->n) {
			drop_frame(fl);
			kc->writing = NULL;
		}
		if (n == 0)
			break; /* the socket is full */
	}
	return true;
}

/* ---- in ----------------------------------------------------------------------------------- */

static void hand_over(struct kconn *kc, const struct flight *fl, struct wire_reader *rd)
{
	struct kconn_answer an = { fl->api, fl->version, rd, kc->frame_bytes, NULL };

	kc->was_answered = true;
	fl->answer(fl->ctx, &an);
}

/* A broker takes one request of a connection at a time, so the wait for earlier ones doesn't count. */
static void restart_limits(struct kconn *kc)
{
	for (size_t i = 0; i < kc->flying.n; i++)
		if (kc->flying.v[i]->answer)
			kc->flying.v[i]->until.ms = kc->now.ms + kc->flying.v[i]->limit_ms;
}

static bool on_frame(struct kconn *kc)
{
	struct flight *fl = kc->flying.n > 0 ? kc->flying.v[0] : NULL;
	struct wire_reader rd;
	bool is_ok = true;

	if (!fl || fl == kc->writing)
		return err_set(&kc->err, ERR_FORMAT, "unexpected answer with the correlation id %d", (int)wire_be32(kc->in + WIRE_PREFIX_BYTES));
	if (!wire_response_begin(&rd, kc->in + WIRE_PREFIX_BYTES, kc->frame_bytes, fl->api, fl->version, fl->id, &kc->err))
		return false;
	flights_take(&kc->flying);
	restart_limits(kc);
	if (fl->answer)
		hand_over(kc, fl, &rd);
	else
		is_ok = kconn_on_own(kc, fl, &rd);
	flight_free(&fl);
	return is_ok;
}

static bool on_prefix(struct kconn *kc)
{
	const char *who = net_who_speaks(kc->in, kc->n_in);

	if (who)
		return err_set(&kc->err, ERR_FORMAT, "%s", who);
	if (!wire_frame_size(kc->in, &kc->frame_bytes, &kc->err))
		return false;
	return kc->frame_bytes <= kc->where.frame_max_bytes ||
	       err_set(&kc->err, ERR_LIMIT, "the answer has %zu bytes; the limit is %zu. The cluster is too large for kafops, or this isn't a Kafka broker",
		       kc->frame_bytes, kc->where.frame_max_bytes);
}

/* Room for more of it: grows with what comes, not with what is announced. */
static size_t make_room(struct kconn *kc)
{
	size_t want = WIRE_PREFIX_BYTES + kc->frame_bytes, cap = kc->cap_in;

	if (kc->n_in == cap && cap < want) {
		cap = cap == 0 ? IN_FIRST_BYTES : want < cap * IN_GROWTH ? want : cap * IN_GROWTH;
		kc->in = mem_realloc_array(kc->in, cap, 1);
		kc->cap_in = cap;
	}
	return (want < cap ? want : cap) - kc->n_in;
}

static void end_frame(struct kconn *kc)
{
	kc->n_in = kc->frame_bytes = 0;
	if (kc->cap_in > IN_KEPT_BYTES) {
		mem_free(&kc->in);
		kc->cap_in = 0;
	}
}

/* kc->n_in bytes are there. */
static bool on_bytes(struct kconn *kc)
{
	bool is_ok = true;

	if (kc->frame_bytes == 0 && kc->n_in == WIRE_PREFIX_BYTES)
		is_ok = on_prefix(kc);
	if (is_ok && kc->frame_bytes > 0 && kc->n_in == WIRE_PREFIX_BYTES + kc->frame_bytes) {
		is_ok = on_frame(kc);
		end_frame(kc);
	}
	return is_ok;
}

bool kconn_read(struct kconn *kc)
{
	size_t n, room;

	for (;;) {
		room = make_room(kc);
		if (!net_read(kc->net, kc->in + kc->n_in, room, &n, &kc->err))
			return net_is_closed(kc->net) ? kconn_closed(kc) : false;
		if (n == 0)
			return true;
		kc->n_in += n;
		kc->heard = kc->now;
		if (!on_bytes(kc))
			return false;
	}
}
