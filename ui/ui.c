/* SPDX-License-Identifier: Apache-2.0 */
/*
 * When to paint. A change after a quiet time paints at once. Frames are paid from a credit that grows by one every
 * UI_FRAME_MS up to UI_FRAMES_AHEAD, so no second has more than 20 of them, a burst costs frames and not keystrokes, and
 * what comes just after the clock's tick, or one after the other at the start, doesn't wait. A key is answered sooner. The
 * clock moves on every --delay, on the second, and what was held back of the disagreements is told when it is ripe. Nothing
 * else wakes: while a trace stands still, nothing at all. In the
 * background it looks every UI_AWAY_MS whether it has come back.
 */
#include "ui/ui.h"

#include <signal.h>
#include <stdio.h>

#include "app/demo.h"
#include "app/exit.h"
#include "app/world/loop.h"
#include "base/err.h"
#include "base/log.h"
#include "base/minmax.h"
#include "core/duties/duties.h"
#include "core/model/model.h"
#include "ui/dispatch.h"
#include "ui/frame.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/terminal/keymap.h"
#include "ui/terminal/output.h"
#include "ui/terminal/term.h"

enum { UI_FRAME_MS = 60, UI_FRAMES_AHEAD = 3, UI_GAP_MS = 15, UI_DELAY_MIN_MS = 100, UI_AWAY_MS = 200 };
static_assert(1000 / UI_FRAME_MS + UI_FRAMES_AHEAD <= 20, "20 frames a second at most");
/* A storm of changes must not fill a line of 8 kB/s. Frames may be so far ahead of this rate. */
enum { UI_BYTES_PER_MS = 5, UI_BACKLOG_MS = 1000 };
/* The same limit for a held key. Such a key repeats within UI_REPEAT_MS, and has been released after UI_REST_MS. */
enum { UI_HELD_BYTES_PER_MS = 7, UI_HELD_BACKLOG_MS = 500, UI_REPEAT_MS = 70, UI_REST_MS = 150 };

struct ui {
	struct console co;
	struct loop loop;
	dur_ms wait;          /* until the next turn, at the latest */
	mono_ms painted;      /* the last frame, on the real clock also in a replay */
	dur_ms credit;        /* for frames, left at that moment */
	mono_ms line_free;    /* when a slow line will have carried the frames that no single key has caused */
	int32_t last_key;
	mono_ms last_key_at;
	bool has_repeated;    /* the last key was the same as the one before */
	bool is_keyed;        /* a key was read since the last update */
	bool lacks_frame;     /* a key was read since the last frame */
	bool was_keyed;       /* the last frame answered a key */
	int64_t tick;         /* of the clock that was painted */
};

/* An earlier key has had no frame yet, and may have changed the pane that this key is for. */
static bool ui_needs_panes(const struct ui *ui, const struct term_event *ev)
{
	bool moves_focus = ev->key == KEYS_TAB || ev->key == KEYS_CLICK;

	return ui->lacks_frame && (moves_focus || !screens_main(&ui->co.st)->is_arranged);
}

static bool ui_key_scrolls(int32_t key)
{
	enum action action = keymap_find(IN_TOPICS, key);

	return action == ACTION_UP || action == ACTION_DOWN || action == ACTION_PAGE_UP || action == ACTION_PAGE_DOWN || key == KEYS_WHEEL_UP ||
		key == KEYS_WHEEL_DOWN;
}

/* A key counts as held from its third time in a row. */
static void ui_note_key(struct ui *ui, int32_t key)
{
	mono_ms real = term_now();
	dur_ms limit = ui->co.st.is_scrolling ? UI_REST_MS : UI_REPEAT_MS;
	bool repeats = key == ui->last_key && mono_since(real, ui->last_key_at) < limit;

	ui->co.st.is_scrolling = repeats && ui->has_repeated && ui_key_scrolls(key);
	ui->has_repeated = repeats;
	ui->last_key = key;
	ui->last_key_at = real;
}

/* The time until a held key counts as released; -1: none is held. */
static dur_ms ui_follow_held_key(struct ui *ui)
{
	dur_ms left = UI_REST_MS - mono_since(term_now(), ui->last_key_at);

	if (!ui->co.st.is_scrolling)
		return -1;
	if (left > 0)
		return left;
	ui->co.st.is_scrolling = false;
	ui->co.dirty = ui->is_keyed = true;
	return -1;
}

static bool ui_is_typing(const struct console *co)
{
	const struct form_field *field = console_field(co);

	if (co->pr.kind != PROMPT_NONE)
		return co->pr.le.text[0] != '\0';
	return field && field->kind == FORM_TEXT;
}

static bool ui_has_dialog(const struct console *co)
{
	return co->pr.kind != PROMPT_NONE || co->is_sorting || console_is_confirming(co) || planner_is_choosing(co);
}

/* Ctrl-C cancels a dialog, as in a shell. If an earlier key has closed that dialog, it quits. */
static bool ui_take_interrupt(const struct console *co, struct term_event *ev)
{
	if (keymap_find(IN_ALL, ev->key) != ACTION_QUIT)
		return false;
	ev->key = KEYS_ESC;
	return !ui_has_dialog(co) && raise(SIGINT) == 0;
}

static bool ui_input(void *ctx)
{
	struct ui *ui = ctx;
	struct term_event ev;
	bool is_behind = false;

	while (ui->painted.ms && !ui->co.quit && term_next(&ev)) { /* keys act on a frame */
		if (ui_take_interrupt(&ui->co, &ev))
			break;
		ev.is_behind = is_behind;
		is_behind |= ev.key != KEYS_RESIZE;
		/* Rows borrow from problems and deletions, which a replay step may have replaced. */
		if (!ev.is_behind && (ui->co.dirty || ui->co.world.changed) && session_replay(ui->co.ss).is_replay) {
			struct changes ch = session_changes(ui->co.ss);

			screens_update(&ui->co.st, &ch, session_now(ui->co.ss));
		}
		if (ev.key != KEYS_RESIZE && planner_catch_up(&ui->co))
			ui->lacks_frame = true;
		ui->lacks_frame |= ui->co.st.is_scrolling;
		ui_note_key(ui, ev.key);
		if (ui_needs_panes(ui, &ev))
			frame_arrange(&ui->co);
		console_key(&ui->co, &ev);
		ui->co.pace.keyed_at = session_mono(ui->co.ss);
		ui->is_keyed = ui->lacks_frame = true;
		ui->co.runs->may_open &= ev.key == KEYS_RESIZE;
	}
	term_set_typing(ui->painted.ms && ui_is_typing(&ui->co));
	term_set_dialog(ui_has_dialog(&ui->co));
	ui->loop.input_fd = term_fd();
	return !ui->co.quit && !term_is_lost();
}

/* The number of the tick that it is now, and the time to the next; -1: the clock stands still. */
static int64_t ui_tick(const struct ui *ui, mono_ms real, dur_ms *wait)
{
	dur_ms delay = ui->co.opt->delay < UI_DELAY_MIN_MS ? UI_DELAY_MIN_MS : ui->co.opt->delay;
	struct replay_info re = session_replay(ui->co.ss);
	int64_t now = re.is_replay ? real.ms : session_now(ui->co.ss).ms;

	if (re.is_replay && re.paused) {
		*wait = -1;
		return ui->tick;
	}
	*wait = delay - now % delay;
	return now / delay;
}

static void ui_take_message(struct console *co)
{
	char text[CONSOLE_MESSAGE_MAX];
	struct err err = { 0 };

	if (console_is_unread(co))
		return; /* one after the other */
	if (session_take_message(co->ss, text, sizeof(text)))
		console_say(co, true, "%s", text);
	else if (log_take_failure(&err))
		console_say(co, true, "%s", err.text);
}

/* Brings the screens up to date, and paints unless kafops is in the background or the line is full. */
static void ui_frame(struct console *co, const struct changes *ch, bool is_seen)
{
	term_size(&co->width, &co->height);
	co->st.is_ascii = term_is_ascii();
	console_update(co, ch);
	console_say_end_of_demo(co);
	co->dirty = true;
	if (!is_seen)
		return;
	frame_arrange(co);
	frame_paint(co);
	co->is_shown = co->pr.kind == PROMPT_NONE; /* a prompt takes its line */
	if (console_lists_clusters(co))
		watchers_begin(co->world.watchers); /* only now, so that they don't delay the first screen */
	else
		console_want(co);
	co->dirty = false;
}

static dur_ms ui_credit(const struct ui *ui, mono_ms real)
{
	dur_ms most = UI_FRAMES_AHEAD * UI_FRAME_MS, grown = ui->credit + mono_since(real, ui->painted);

	return !ui->painted.ms || grown > most ? most : grown;
}

/* The time until a frame may be painted; 0 or less: now. A key waits only after the frame of another key. */
static dur_ms ui_frame_wait(void *ctx)
{
	const struct ui *ui = ctx;
	mono_ms real = term_now();
	dur_ms gap = ui->painted.ms ? UI_GAP_MS - mono_since(real, ui->painted) : 0;
	dur_ms due = UI_FRAME_MS - ui_credit(ui, real);

	if (ui->is_keyed)
		return ui->was_keyed ? gap : 0;
	return gap > due ? gap : due;
}

/* The time until a slow line has room for a frame; 0 or less: now. */
static dur_ms ui_line_wait(const struct ui *ui, mono_ms real)
{
	if (ui->co.st.is_scrolling)
		return ui->line_free.ms - real.ms - UI_HELD_BACKLOG_MS;
	if (ui->lacks_frame || ui->is_keyed || console_is_confirming(&ui->co))
		return 0;
	return ui->line_free.ms - real.ms - UI_BACKLOG_MS;
}

static void ui_count_output(struct ui *ui, mono_ms real)
{
	dur_ms bytes = (dur_ms)output_backlog();

	if (ui->line_free.ms < real.ms)
		ui->line_free = real;
	if (ui->co.st.is_scrolling)
		ui->line_free.ms += bytes / UI_HELD_BYTES_PER_MS;
	else if (!ui->is_keyed && (cluster_was_read(session_cluster(ui->co.ss)) || console_lists_clusters(&ui->co)))
		ui->line_free.ms += bytes / UI_BYTES_PER_MS;
}

/* Paints where it is time; how long to sleep then. */
static dur_ms ui_turn(struct ui *ui, const struct changes *ch)
{
	mono_ms real = term_now();
	dur_ms wait;
	int64_t tick = ui_tick(ui, real, &wait);
	bool is_seen = term_is_ours();

	if (is_seen) {
		ui_take_message(&ui->co);
	} else {
		console_look_away(&ui->co);
		wait = UI_AWAY_MS;
	}
	if (!ui->co.dirty && !ui->co.is_busy && tick == ui->tick && !ui->co.world.changed && !session_changes(ui->co.ss).bits)
		return wait;
	if (!ch)
		return dur_sooner(wait, ui_frame_wait(ui) > 0 ? ui_frame_wait(ui) : 0);
	if (ui_line_wait(ui, real) > 0) {
		wait = dur_sooner(wait, ui_line_wait(ui, real));
		is_seen = false;
	}
	is_seen &= output_backlog() == 0; /* the next frame is the newest, never one of a queue */
	ui_frame(&ui->co, ch, is_seen);
	if (is_seen)
		ui_count_output(ui, real);
	ui->lacks_frame &= !is_seen;
	ui->tick = tick;
	ui->credit = ui_credit(ui, real) > UI_FRAME_MS ? ui_credit(ui, real) - UI_FRAME_MS : 0;
	ui->painted = real;
	ui->was_keyed = ui->is_keyed;
	ui->is_keyed = false;
	return ui->co.is_busy ? 0 : wait;
}

/* The time until the needs that console_want has put off are due; -1: there are none. */
static dur_ms ui_want_wait(const struct console *co)
{
	if (!co->pace.due.ms || session_replay(co->ss).is_replay)
		return -1;
	return MAX(mono_since(co->pace.due, session_mono(co->ss)), 0);
}

/* A paused replay hasn't reached its position yet, so another frame follows. */
static bool ui_is_seeking(const struct ui *ui)
{
	return ui->loop.has_more && session_replay(ui->co.ss).paused;
}

/* A large journal is read in the background, so a later frame shows what it has. */
static bool ui_awaits_journal(const struct console *co)
{
	return co->awaits_journal || (co->world.facts.duties && co->world.facts.duties->is_loading);
}

static void ui_send(struct ui *ui)
{
	bool is_ours = term_is_ours();

	if (is_ours)
		output_send();
	ui->loop.output_fd = is_ours && output_backlog() > 0 ? output_terminal_fd() : -1;
}

static void ui_show(void *ctx, const struct changes *ch)
{
	struct ui *ui = ctx;
	dur_ms until_released = ui_follow_held_key(ui);

	ui_send(ui);
	runs_follow(&ui->co);
	ui->co.dirty |= console_peek_has_arrived(&ui->co);
	ui->co.dirty |= ui_want_wait(&ui->co) == 0;
	ui->wait = ui_turn(ui, ch);
	term_set_dialog(ui_has_dialog(&ui->co));
	ui->co.dirty |= ui_is_seeking(ui);
	if (!ui->co.dirty)
		ui->wait = dur_sooner(ui->wait, ui_want_wait(&ui->co));
	if (!ui->co.dirty && !ui->co.is_busy && !ui->co.st.is_scrolling && !ui_awaits_journal(&ui->co))
		term_report();
	bool was_blocked = ui->loop.output_fd >= 0;

	ui_send(ui);
	if (was_blocked && ui->loop.output_fd < 0)
		ui->wait = 0; /* the frame that was skipped */
	ui->wait = dur_sooner(ui->wait, until_released);
	ui->wait = ui->co.quit ? 0 : dur_sooner(ui->wait, term_wait());
}

/* A resize, a stop or a continue that came just before the sleep would be noticed only at the next wake-up. */
static void ui_loop(struct ui *ui)
{
	sigset_t set, before;

	sigemptyset(&set);
	sigaddset(&set, SIGWINCH);
	sigaddset(&set, SIGTSTP);
	sigaddset(&set, SIGCONT);
	pthread_sigmask(SIG_BLOCK, &set, &before);
	ui->loop = (struct loop){ .world = &ui->co.world, .ctx = ui, .read_keys = ui_input, .input_fd = term_fd(),
		.output_fd = -1, .hold = ui_frame_wait, .show = ui_show };
	while (loop_turn(&ui->loop, ui->wait))
		continue;
	pthread_sigmask(SIG_SETMASK, &before, NULL);
}

static void ui_say_no_view(const struct options *opt)
{
	fprintf(stderr, "kafops: %s: no view is named %s. Views: ", opt->set_by[OPT_VIEW], opt->view);
	for (size_t i = 0; tab_at(i); i++)
		fprintf(stderr, "%s%s", i == 0 ? "" : ", ", tab_name(tab_at(i)));
	fputc('\n', stderr);
}

/* Nobody waits for the answer any more; on the terminal as it was before. */
static void ui_say_unanswered(const struct console *co)
{
	char id[RECORD_ID_MAX];

	if (change_awaits_quota(co->world.op.change))
		fprintf(stderr, "kafops: the rest of the change was not sent. See kafops journal\n");
	else if (change_running(co->world.op.change))
		fprintf(stderr, "kafops: no answer yet to %s %s. Check the outcome with: kafops %s; kafops journal\n",
			co->world.op.change->cm->ops->name, record_id_text(id, co->world.op.change->id), co->world.op.change->cm->ops->view);
}

/* NULL: --view names no view. The error has been printed. */
static const struct tab *ui_first_view(const struct options *opt)
{
	const struct tab *first = tab_named(opt->view ? opt->view : "overview");

	if (!first)
		ui_say_no_view(opt);
	return first;
}

static bool ui_take_terminal(const struct options *opt)
{
	struct err err = { 0 };

	if (term_up(opt, &err))
		return true;
	fprintf(stderr, "kafops: %s\n", err.text);
	return false;
}

/* Runs until a key or a signal ends the console. Returns the signal, or 0. */
static int ui_serve(struct ui *ui, struct destination *to)
{
	struct console *co = &ui->co;
	int sig;

	if (term_note(co->ar))
		console_say(co, co->message[0] && co->is_bad, "%s %s", term_note(co->ar), arena_strdup(co->ar, co->message));
	ui_loop(ui);
	sig = ui->loop.signal;
	if (!sig && term_is_lost())
		sig = SIGHUP;
	*to = sig ? (struct destination){ .kind = TO_SHELL } : co->destination;
	return sig;
}

static void ui_say_next_step(const struct options *opt, const struct destination *to, int sig)
{
	if (opt->is_demo && to->kind == TO_SHELL && (!sig || sig == SIGINT))
		fprintf(stderr, "Next, try your own cluster. This is read-only:\n  kafops --bootstrap-server HOST:9092\n");
}

int ui_run(struct session *ss, const struct options *opt, struct destination *to)
{
	struct ui ui = { .tick = -1 };
	const struct tab *first = ui_first_view(opt);
	int sig;

	if (!first || !ui_take_terminal(opt))
		return EXIT_USAGE;
	console_init(&ui.co, ss, opt, first);
	if (opt->is_demo && opt->demo == &demo_clusters[0] && !session_replay(ss).paused)
		console_say(&ui.co, false, "A recording: two brokers have just stopped. Press 4 for the blocked deletion.");
	sig = ui_serve(&ui, to);
	runs_leave(&ui.co);
	term_down();
	ui_say_unanswered(&ui.co);
	runs_report_unfinished(&ui.co);
	planner_report_unsaved(&ui.co);
	ui_say_next_step(opt, to, sig);
	console_fini(&ui.co);
	return sig ? exit_status_of_signal(sig) : EXIT_DONE;
}

struct ui *ui_list_new(struct session *ss, const struct options *opt, struct watchers *watchers)
{
	struct ui *ui;

	if (!ui_first_view(opt))
		return NULL;
	ui = mem_zalloc(sizeof(*ui));
	console_init_list(&ui->co, ss, opt, watchers);
	return ui;
}

int ui_list_show(struct ui *ui, struct destination *to)
{
	struct console *co = &ui->co;
	int sig;

	if (!ui_take_terminal(co->opt)) {
		to->kind = TO_SHELL;
		return EXIT_USAGE;
	}
	/* The rows have changed while another console had the terminal. */
	co->world.facts.versions.clusters++;
	co->quit = false;
	co->dirty = true;
	ui->wait = 0;
	ui->painted = (mono_ms){ 0 };
	if (to->message[0])
		console_say(co, to->has_failed, "%s", to->message);
	sig = ui_serve(ui, to);
	term_down();
	ui_say_next_step(co->opt, to, sig);
	return sig ? exit_status_of_signal(sig) : EXIT_DONE;
}

void ui_list_free(struct ui **pp)
{
	if (*pp)
		console_fini(&(*pp)->co);
	mem_free(pp);
}
