/* SPDX-License-Identifier: Apache-2.0 */
/* A session that plays a trace, by the trace's clock. */
#include "session_parts.h"
#include "app/demo.h"
#include "app/exit.h"
#include "base/str.h"
#include "io/clock.h"
#include "io/files/trace.h"

bool player_open(struct session *ss, const struct options *opt, struct err *err)
{
	struct player *pl = &ss->play;

	if (opt->is_demo)
		pl->trace = trace_open_text(opt->demo->trace, err);
	else
		pl->trace = trace_open(opt->replay_file, err);
	if (pl->trace == NULL)
		return false;
	if (trace_is_torn(pl->trace))
		str_printf(ss->message, sizeof(ss->message), "%s: the last line is incomplete. Everything before it is played.", opt->replay_file);
	model_set_dir_sizes(ss->model, opt->plan.sizes, opt->plan.n_sizes);
	model_set_dir_percents(ss->model, thresholds_dir_percents(&opt->thresholds));
	model_set_mode(ss->model, trace_mode(pl->trace));
	model_set_replayed(ss->model);
	pl->speed = opt->speed;
	pl->real = clock_mono();
	pl->at = pl->start = opt->is_demo ? opt->demo->start : 0;
	if (opt->at >= 0) {
		pl->at = dur_sooner(opt->at, trace_length(pl->trace));
		pl->paused = true;
	} else if (pl->speed <= 0) {
		pl->at = trace_length(pl->trace);
		pl->paused = true;
	}
	return str_copy(ss->zookeeper, sizeof(ss->zookeeper), trace_zookeeper(pl->trace)) ||
		err_set(err, ERR_FORMAT, "%s: the ZooKeeper address is too long", opt->replay_file);
}

static bool has_due_event(const struct player *pl)
{
	return pl->next < trace_count(pl->trace) && trace_time(pl->trace, pl->next) <= pl->at;
}

static void set_clock(struct session *ss, dur_ms to)
{
	ss->play.reached = to;
	ss->mono = (mono_ms){ 1 + to };
	ss->now = (wall_ms){ trace_started_at(ss->play.trace).ms + to };
}

/* Hold times start in the step before a gap, and end in the step after it. */
static void advance(struct session *ss, dur_ms to)
{
	enum { STEP_MS = 1000 };
	const struct player *pl = &ss->play;
	bool is_step = pl->on_step != NULL && to / STEP_MS > pl->reached / STEP_MS;

	if (is_step)
		pl->on_step(pl->step_ctx);
	set_clock(ss, to);
	model_settle(ss->model, ss->now);
	if (is_step)
		pl->on_step(pl->step_ctx);
}

void session_on_replay_step(struct session *ss, void (*fn)(void *ctx), void *ctx)
{
	ss->play.on_step = fn;
	ss->play.step_ctx = ctx;
}

void player_tick(struct session *ss)
{
	struct player *pl = &ss->play;
	mono_ms real = clock_mono();
	dur_ms end = trace_length(pl->trace);

	if (!pl->paused) {
		pl->rest += (double)mono_since(real, pl->real) * pl->speed;
		pl->at += (dur_ms)pl->rest;
		pl->rest -= (double)(dur_ms)pl->rest;
		if (pl->at >= end) {
			pl->at = end;
			pl->paused = true;
		}
	}
	pl->real = real;
	set_clock(ss, has_due_event(pl) ? pl->reached : pl->at);
}

bool player_drain(struct session *ss)
{
	struct player *pl = &ss->play;
	mono_ms begun = clock_mono();
	size_t n = 0;

	while (has_due_event(pl)) {
		struct event *ev;

		if (++n % SESSION_DRAIN_CHUNK == 0 && mono_since(clock_mono(), begun) >= SESSION_DRAIN_MS)
			return true;
		advance(ss, trace_time(pl->trace, pl->next));
		ev = trace_event(pl->trace, pl->next++);
		if (ev == NULL)
			exit_die(EXIT_FAILED, "the recording was changed during the replay. Start the replay again");
		model_apply(ss->model, ev);
	}
	advance(ss, pl->at);
	return false;
}

struct replay_info session_replay(const struct session *ss)
{
	const struct player *pl = &ss->play;

	if (pl->trace == NULL)
		return (struct replay_info){ .is_replay = false };
	return (struct replay_info){
		.is_replay = true,
		.paused = pl->paused,
		.at_end = pl->at >= trace_length(pl->trace),
		.at = pl->at,
		.length = trace_length(pl->trace),
		.next = pl->next < trace_count(pl->trace) ? trace_time(pl->trace, pl->next) : trace_length(pl->trace),
		.speed = pl->speed,
	};
}

void session_replay_pause(struct session *ss, bool paused)
{
	struct player *pl = &ss->play;

	if (pl->trace == NULL)
		return;
	if (!paused && pl->at >= trace_length(pl->trace))
		session_replay_seek(ss, pl->start);
	if (pl->speed <= 0)
		pl->speed = 1;
	pl->paused = paused;
	pl->real = clock_mono();
}

void session_replay_seek(struct session *ss, dur_ms to)
{
	struct player *pl = &ss->play;

	if (pl->trace == NULL)
		return;
	if (to < 0)
		to = 0;
	if (to > trace_length(pl->trace))
		to = trace_length(pl->trace);
	if (to < pl->at) {
		model_reset(ss->model);
		pl->next = 0;
		set_clock(ss, 0);
	}
	pl->at = to;
	pl->real = clock_mono();
}

dur_ms player_wait(const struct player *pl)
{
	dur_ms gap;

	if (pl->paused || pl->next >= trace_count(pl->trace))
		return -1;
	gap = trace_time(pl->trace, pl->next) - pl->at;
	return gap <= 0 ? 0 : (dur_ms)((double)gap / pl->speed) + 1;
}
