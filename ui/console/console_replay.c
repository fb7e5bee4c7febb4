/* SPDX-License-Identifier: Apache-2.0 */
/* Moves a replay in steps, or to the end of an event's second. */
#include "ui/console/console.h"
#include "view/events/event_views.h"

enum { SECOND_MS = 1000, STEP_MS = 10000 };

const char *console_replay_obstacle(const struct console *co)
{
	if (session_replay(co->ss).is_replay)
		return "This is a recording.";
	return NULL;
}

void console_replay_step(struct console *co, int steps)
{
	session_replay_seek(co->ss, session_replay(co->ss).at + (dur_ms)steps * STEP_MS);
	if (steps < 0)
		world_restart(&co->world); /* what was found lies ahead now */
}

/* Plays at once, because the next key depends on the events up to that time. */
static void catch_up(struct console *co)
{
	while (session_drain(co->ss))
		world_record(&co->world);
	world_update(&co->world);
}

static void play_second(struct console *co, dur_ms at)
{
	dur_ms to = at / SECOND_MS * SECOND_MS + SECOND_MS - 1;
	bool is_back = to < session_replay(co->ss).at;

	session_replay_seek(co->ss, to);
	if (is_back)
		world_restart(&co->world);
	catch_up(co);
}

/* The newest event that began in the replay's time from `from` to `to`. NULL: none. */
static const struct timeline_event *newest_between(
	const struct console *co, wall_ms from, wall_ms to)
{
	const struct timeline *tl = co->world.facts.timeline;

	for (size_t i = timeline_count(tl); i > 0 && timeline_at(tl, i - 1)->at.ms >= from.ms; i--)
		if (timeline_at(tl, i - 1)->at.ms <= to.ms)
			return timeline_at(tl, i - 1);
	return NULL;
}

static void play_to_next(struct console *co)
{
	wall_ms from = { session_now(co->ss).ms + 1 };
	const struct timeline_event *ev;

	do {
		play_second(co, session_replay(co->ss).next);
		ev = newest_between(co, from, session_now(co->ss));
	} while (!ev && !session_replay(co->ss).at_end);
	console_say(co, false, "%s",
		ev ? event_sentence(ev, co->ar) : "The recording has no later event.");
}

static void play_to_previous(struct console *co)
{
	dur_ms at = session_replay(co->ss).at;
	wall_ms now = session_now(co->ss), start = { now.ms - at };
	const struct timeline_event *ev =
		newest_between(co, start, (wall_ms){ now.ms - at % SECOND_MS - 1 });

	console_say(co, false, "%s",
		ev ? event_sentence(ev, co->ar) : "The recording has no earlier event.");
	if (ev)
		play_second(co, ev->at.ms - start.ms);
}

void console_replay_to_event(struct console *co, bool is_next)
{
	struct changes ch;

	session_replay_pause(co->ss, true);
	catch_up(co); /* an earlier key may have moved the replay */
	if (is_next)
		play_to_next(co);
	else
		play_to_previous(co);
	ch = session_changes(co->ss);
	screens_update(&co->st, &ch, session_now(co->ss));
}
