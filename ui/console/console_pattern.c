/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Selects topics by a pattern. A preview uses at most CONSOLE_LOOK_MS of processor time, plus the
 * time for one more name, so that keys stay responsive. If the preview stopped early, Enter
 * completes it, and the next Enter selects.
 */
#include "ui/console/console.h"

#include <string.h>
#include <time.h>

#include "base/str.h"
#include "view/topics/preview_list.h"

enum { CONSOLE_LOOK_MS = 30, CONSOLE_LOOK_LONG_MS = 1000 };

/* Processor time, so that a busy machine doesn't cut off a preview that is cheap. */
static int64_t console_cpu_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &ts);
	return (int64_t)ts.tv_sec * 1000 + ts.tv_nsec / 1000000;
}

static bool console_is_late(void *ctx)
{
	const int64_t *end = ctx;

	return console_cpu_ms() >= *end;
}

static void console_look(struct console *co, int64_t most_ms)
{
	int64_t end = console_cpu_ms() + most_ms;

	previewer_look(co->previewer, co->pr.le.text, console_is_late, &end, &co->preview);
}

/* Keys can come faster than frames, and the rows must be those of the last look. */
static void console_look_and_list(struct console *co, int64_t most_ms)
{
	struct screen *sc = screens_top(&co->st);

	console_look(co, most_ms);
	tablewin_reset(&sc->tw);
	screen_requery(sc, session_now(co->ss));
}

void console_pattern_open(struct console *co)
{
	console_range_drop(co);
	co->previewer = previewer_new(session_cluster(co->ss), &co->opt->policy, co->marks);
	co->world.facts.preview = &co->preview;
	prompt_open(&co->pr, PROMPT_PATTERN, "");
	console_look(co, CONSOLE_LOOK_MS);
	screens_push(&co->st, &preview_list, NULL, session_now(co->ss));
}

void console_pattern_close(struct console *co)
{
	if (screens_top(&co->st)->type == &preview_list)
		screens_pop(&co->st, session_now(co->ss));
	previewer_free(&co->previewer);
	co->preview.roles = NULL;
	co->preview.n_topics = 0;
}

void console_pattern_live(struct console *co)
{
	console_look_and_list(co, CONSOLE_LOOK_MS);
}

bool console_pattern_scroll(struct console *co, int32_t key)
{
	if (key != KEYS_PGUP && key != KEYS_PGDN)
		return false;
	console_move_pages(co, key == KEYS_PGUP ? -1 : 1);
	return true;
}

void console_pattern_update(struct console *co, const struct changes *ch)
{
	if (co->previewer && previewer_update(co->previewer, ch))
		console_look(co, CONSOLE_LOOK_MS);
}

/* What stands in the way of marking, said beside the line; NULL: nothing does. */
static const char *console_pattern_hinders(struct console *co)
{
	const struct preview *pr = &co->preview;

	if (pr->is_bad || pr->is_too_complex)
		return "nothing selected";
	if (pr->is_late) {
		console_look_and_list(co, CONSOLE_LOOK_LONG_MS);
		return pr->is_late ? "too slow: nothing selected" : "all checked: press Enter to select";
	}
	return pr->n_match == pr->struck.n_struck[CHOICE_UNREAD] ? "no topic to select" : NULL;
}

bool console_pattern_accept(struct console *co)
{
	const char *hinders = co->preview.is_empty ? NULL : console_pattern_hinders(co);
	size_t n;

	if (hinders) {
		prompt_note(&co->pr, hinders);
		return false;
	}
	if (!co->preview.is_empty && !previewer_mark(co->previewer, co->marks, &n)) {
		previewer_update(co->previewer, NULL);
		console_look_and_list(co, CONSOLE_LOOK_MS);
		prompt_note(&co->pr, "the list of topics changed: check again");
		return false;
	}
	screens_pop_to(&co->st, &topic_list, session_now(co->ss));
	if (!co->preview.is_empty) {
		console_marks_show(co);
		console_marks_say(co, &co->preview.struck);
	}
	console_pattern_close(co);
	return true;
}
