/* SPDX-License-Identifier: Apache-2.0 */
/* One turn of the loop, for console and batch. */
#include "app/world/loop.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "app/exit.h"
#include "app/session/session.h"
#include "io/clock.h"

enum { FD_SIGNALS, FD_SESSION, FD_WATCHERS, FD_INPUT, FD_SCREEN, FD_OUTPUT, FD_ERRORS, FDS };

static dur_ms hold_time(const struct loop *loop)
{
	return loop->hold ? loop->hold(loop->ctx) : 0;
}

/* A console blocks the terminal's signals. It gets them only here, so it never sleeps on one. */
static void poll_for(struct pollfd *fds, nfds_t n, dur_ms wait)
{
	struct timespec time = { wait / 1000, wait % 1000 * 1000000 };
	sigset_t mask;

	pthread_sigmask(SIG_SETMASK, NULL, &mask);
	sigdelset(&mask, SIGWINCH);
	sigdelset(&mask, SIGTSTP);
	sigdelset(&mask, SIGCONT);
	if (ppoll(fds, n, wait < 0 ? NULL : &time, &mask) < 0 && errno != EINTR)
		exit_die(EXIT_FAILED, "poll: %s", strerror(errno));
}

static void sleep_for(struct loop *loop, dur_ms wait)
{
	const struct world *world = loop->world;
	dur_ms due = world_wait(world), held = hold_time(loop);
	bool ignores_events = due == 0 && held > 0;
	/* A pipe without a reader reports an error, whatever the events are. */
	struct pollfd fds[FDS] = { [FD_SIGNALS] = { exit_fd(), POLLIN, 0 },
		[FD_SESSION] = { ignores_events ? -1 : session_fd(world->ss), POLLIN, 0 },
		[FD_WATCHERS] = { world->watchers ? watchers_fd(world->watchers) : -1, POLLIN, 0 },
		[FD_INPUT] = { loop->read_keys ? loop->input_fd : -1, POLLIN, 0 },
		[FD_SCREEN] = { loop->read_keys ? loop->output_fd : -1, POLLOUT, 0 },
		[FD_OUTPUT] = { .fd = STDOUT_FILENO },
		[FD_ERRORS] = { .fd = STDERR_FILENO } };

	wait = dur_sooner(wait, due >= 0 && held > due ? held : due);
	wait = dur_sooner(wait, ignores_events ? -1 : session_wait(world->ss));
	wait = dur_sooner(wait, world->runner ? runner_wait(world->runner) : -1);
	wait = dur_sooner(wait, world->watchers ? watchers_wait(world->watchers) : -1);
	poll_for(fds, FD_OUTPUT + (loop->has_lost_reader ? 0 : loop->n_outputs),
		loop->has_more ? 0 : wait);
	loop->has_lost_reader |= fds[FD_OUTPUT].revents || fds[FD_ERRORS].revents;
	loop->signal = exit_signal();
	if (!loop->signal && (fds[FD_INPUT].revents & (POLLHUP | POLLERR | POLLNVAL)))
		loop->signal = SIGHUP; /* the terminal is gone, also if no signal has come */
}

static void drain_and_drive(struct loop *loop)
{
	struct world *world = loop->world;

	do {
		world_record(world);
		loop->has_more = session_drain(world->ss);
	} while (loop->has_more && !loop->read_keys && !(loop->signal = exit_signal()));
	if (loop->signal && world->runner)
		runner_stop(world->runner);
	world_drive(world);
	world_record(world); /* after the runs, which may explain new moves */
}

bool loop_turn(struct loop *loop, dur_ms wait)
{
	struct world *world = loop->world;
	struct changes ch;
	bool is_held;

	sleep_for(loop, wait);
	session_tick(world->ss);
	if (loop->read_keys && (loop->signal || !loop->read_keys(loop->ctx)))
		return false;
	session_tick(world->ss); /* a key may take a while, or move a replay */
	drain_and_drive(loop);
	is_held = hold_time(loop) > 0;
	if (!is_held)
		world_update(world);
	ch = session_changes(world->ss);
	if (loop->show)
		loop->show(loop->ctx, is_held ? NULL : &ch);
	if (!is_held)
		world_clear_changes(world);
	return !loop->signal;
}

void loop_leave_runs(struct world *world)
{
	struct loop loop = { .world = world };
	mono_ms begun = session_mono(world->ss);

	runner_stop(world->runner);
	for (dur_ms left = EXIT_WAIT_MS; left > 0 && runner_is_leaving(world->runner);
		left = EXIT_WAIT_MS - mono_since(session_mono(world->ss), begun))
		loop_turn(&loop, left);
}

mono_ms loop_real_mono(void)
{
	return clock_mono();
}

wall_ms loop_real_now(void)
{
	return clock_wall();
}
