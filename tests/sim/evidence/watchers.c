/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the real commands again and again, and a console without its terminal. */
#include <signal.h>

#include "app/options.h"
#include "app/reach.h"
#include "app/session/session.h"
#include "app/world/loop.h"
#include "base/array.h"
#include "base/err.h"
#include "base/minmax.h"
#include "batch/batch.h"
#include "core/health/report.h"
#include "core/model/model.h"
#include "evidence.h"
#include "view/list/view_needs.h"
#include "view/list/views.h"
#include "view/overview/overview_views.h"
#include "view/zookeeper/session_text.h"

enum { SCREEN_COLUMNS = 160, SCREEN_ROWS = 8, FRAME_MS = 1000 };

const char *const watcher_names[WATCHER_KINDS] = { "console", "status", "safe-to-stop", "wait" };

/* The options borrow from `words`. */
struct command_line {
	char words[400];
	struct options options;
	struct reach *reach;
	int first; /* the id of the first bootstrap server */
};

static int64_t now(const struct watcher *watcher)
{
	return watcher->history->sim->now;
}

/* In half of the commands, the broker with the worst view comes first. */
static int put_bootstrap(struct watcher *watcher, struct strbuf *out)
{
	const struct history *history = watcher->history;
	int n = history->cluster.n_brokers, first = (int)draw(&watcher->random, 0, n - 1);
	int step = draw(&watcher->random, 0, 1) ? 1 : n - 1;

	if (draw(&watcher->random, 0, 1))
		first = history->stale == NOBODY ? history->victim : history->stale;
	for (int i = 0; i < n; i++) {
		int broker = (first + i * step) % n;

		strbuf_printf(out, "%skafka-%d.test:%d", i > 0 ? "," : " --bootstrap-server ",
			history->cluster.first_id + broker, FIRST_PORT + broker);
	}
	return history->cluster.first_id + first;
}

static void line_open(struct command_line *line, struct watcher *watcher, const char *command)
{
	SCOPED_STRBUF(text);
	struct err err = { 0 };
	char *argv[12], *rest = line->words;
	int argc = 0;

	strbuf_printf(&text, "kafops%s%s", *command ? " " : "", command);
	line->first = put_bootstrap(watcher, &text);
	str_printf(line->words, sizeof(line->words), "%s", text.s);
	while ((argv[argc] = strsep(&rest, " ")))
		argc++;
	if (!options_parse(argc, argv, &line->options, &err))
		abort();
	line->reach = reach_new(&line->options, sim_wall(watcher->history->sim));
}

static void line_close(struct command_line *line)
{
	reach_free(&line->reach);
	options_fini(&line->options);
}

static int broker_to_stop(struct watcher *watcher)
{
	const struct history *history = watcher->history;

	if (draw(&watcher->random, 0, 3) > 0)
		return history->partner;
	return (int)draw(&watcher->random, 0, history->cluster.n_brokers - 1);
}

/* ---- commands ---- */

/* Returns the exit status. The caller frees *text. */
static int run_command(struct watcher *watcher, const char *command, char **text)
{
	struct sim *sim = watcher->history->sim;
	struct command_line line;
	size_t n;

	watcher->output = open_memstream(text, &n);
	task_sleep(1); /* the next turn has that output */
	line_open(&line, watcher, command);
	if (watcher->history->is_verbose)
		sim_say(sim, "  %s begins with broker %d", command, line.first);
	int status = batch_run(&line.options, line.reach);

	line_close(&line);
	fclose(watcher->output);
	watcher->output = NULL;
	task_sleep(0);
	sim_say(sim, "  %s exits with %d: %.*s", command, status, (int)strcspn(*text, "\n"), *text);
	return status;
}

static void choose_question(struct watcher *watcher, struct answer *answer, struct strbuf *command)
{
	struct history *history = watcher->history;
	bool has_move = true_now(&history->cluster)->has_move;
	bool is_slow = link_reading(&history->link) > 1000;

	if (watcher->kind == WATCHER_STATUS) {
		strbuf_put(command, "status");
	} else if (watcher->kind == WATCHER_STOP) {
		answer->kind = IS_SAFE;
		answer->broker = broker_to_stop(watcher);
		strbuf_printf(command, "safe-to-stop %d%s",
			history->cluster.first_id + answer->broker,
			draw(&watcher->random, 0, 3) ? "" : " --wait");
	} else if (has_move && draw(&watcher->random, 0, 9) < 7) {
		answer->kind = HAS_MOVED;
		answer->needs_ms = NEVER;
		strbuf_put(command, "wait --until moved");
	} else {
		answer->needs_ms = HEALTHY_MS;
		strbuf_put(command, "wait --until healthy");
	}
	bool gets_time = watcher->kind == WATCHER_STATUS && is_slow && draw(&watcher->random, 0, 1);

	if (gets_time || history->link.lookup > 0)
		strbuf_printf(command, " --timeout %lld",
			(long long)(link_first_patience(&history->link) + 999) / 1000);
}

static void watch_with_commands(void *arg)
{
	struct watcher *watcher = arg;

	while (!watcher->history->has_ended) {
		struct answer answer = { .kind = IS_HEALTHY, .asked = now(watcher) };
		SCOPED_STRBUF(command);
		char *text;

		choose_question(watcher, &answer, &command);
		answer.is_yes = run_command(watcher, command.s, &text) == 0;
		answer.question = command.s;
		answer.text = text;
		if (!watcher->history->has_ended) {
			judge_command(watcher->history, &answer);
			watcher->answered = answer.asked;
			task_sleep(draw(&watcher->random, 500, 3000));
		}
		free(text);
	}
}

static void read_report(void *arg)
{
	struct watcher *watcher = arg;
	char *text;

	run_command(watcher, "report --since 1h", &text);
	judge_text(watcher->history, "report", text);
	free(text);
}

void watcher_report(struct watcher *watcher)
{
	watcher->signal = 0;
	watcher->task = task_start(watcher, read_report, watcher);
}

/* ---- the console ---- */

struct console {
	struct watcher *watcher;
	struct world world;
	struct loop loop;
	struct arena *arena;
	struct view *view;
	struct answer health, stop; /* as line 1 and the page of :safe-to-stop have them */
	char broker_text[12];
	struct strbuf last_summary;
	int64_t second;        /* of the last frame; -1: a frame is due */
	int64_t healthy, safe; /* when each was last shown */
	bool has_verdict;
};

static void put_view(struct strbuf *out, const struct view *view)
{
	struct cell lines[VIEW_HEAD_MAX];
	const struct table *table = view_table(view);
	size_t n = view_head(view, NULL, lines);

	strbuf_printf(out, "%s\n", table->title);
	for (size_t i = 0; i < n; i++)
		strbuf_printf(out, "%s\n", lines[i].text);
	if (view->type == &overview_page)
		table_print(table, SCREEN_COLUMNS, 0, table->n_rows, false, out);
}

/* As ui/top_lines.c. */
static void read_line_1(struct console *console, struct strbuf *out)
{
	const struct world_facts *facts = &console->world.facts;
	struct health_input input = { .cl = facts->cl,
		.policy = facts->policy,
		.problems = facts->problems,
		.deletions = facts->deletions };
	struct health_report report = health_report_of(&input, console->arena);
	char word[SESSION_WORD_MAX];

	zktext_state(facts->cl, session_mono(console->world.ss), word);
	console->health.is_yes = report.headline == HEADLINE_HEALTHY;
	console->health.age = 1000 * strtoll(word + strcspn(word, "0123456789"), NULL, 10);
	strbuf_printf(out, "%s %s\n%s\n", headline_word(report.headline), report.summary,
		view_table(console->view)->title);
	arena_clear(console->arena);
}

static void judge_frame(struct console *console)
{
	struct history *history = console->watcher->history;
	const char *title = view_table(console->view)->title;
	SCOPED_STRBUF(text);

	read_line_1(console, &text);
	if (!str_same(text.s, console->last_summary.s)) {
		strbuf_clear(&console->last_summary);
		strbuf_put(&console->last_summary, text.s);
		sim_say(history->sim, "  the console shows %.*s | %.60s",
			(int)strcspn(text.s, "\n"), text.s, title);
		put_view(&text, console->view);
		judge_text(history, "screen", text.s);
	}
	console->health.text = console->stop.text = text.s;
	judge_screen(history, &console->health);
	if (console->health.is_yes) {
		console->health.has_seen_health = true;
		console->healthy = history->sim->now;
	}
	if (console->view->type == &whatif_list) {
		console->stop.is_yes = str_starts(title, "SAFE");
		console->stop.age = console->health.age;
		console->has_verdict = console->stop.is_yes || str_starts(title, "WAIT");
		judge_screen(history, &console->stop);
		if (console->stop.is_yes)
			console->safe = history->sim->now;
	}
	console->watcher->answered = MIN(console->healthy, console->safe);
}

/* As ui/ui.c: a frame follows each change, and the clock. */
static void show(void *arg, const struct changes *changes)
{
	struct console *console = arg;
	struct session *session = console->world.ss;
	int64_t second = now(console->watcher) / FRAME_MS;
	struct need_list needs = { 0 };

	if (second == console->second && !changes->bits && !console->world.changed)
		return;
	view_update(console->view, console->second < 0 ? NULL : changes, &(struct query){ 0 },
		session_now(session));
	console->second = second;
	judge_frame(console);
	view_add_needs(console->view, (struct row_span){ 0, SCREEN_ROWS }, &needs);
	session_declare(session, console, &needs);
}

/* Ends early when *is_done becomes true. */
static void look(struct console *console, int64_t ms, const bool *is_done)
{
	struct watcher *watcher = console->watcher;
	int64_t end = now(watcher) + ms;

	while (now(watcher) < end && !watcher->signal && !(is_done && *is_done)) {
		int64_t wait = MIN(end - now(watcher), FRAME_MS - now(watcher) % FRAME_MS);

		loop_turn(&console->loop, console->second < 0 ? 0 : wait);
	}
}

static void open_view(struct console *console, const struct view_type *type, const char *arg)
{
	session_tick(console->world.ss);
	view_free(&console->view);
	console->view = view_new(type, &console->world.facts, arg);
	view_resize(console->view, SCREEN_COLUMNS);
	console->second = -1;
}

static void ask_safe_to_stop(struct console *console)
{
	static const int64_t stays[] = { 0, 1000, 2000, 10000 };
	struct watcher *watcher = console->watcher;

	console->stop = (struct answer){ .question = ":safe-to-stop",
		.kind = IS_SAFE,
		.broker = broker_to_stop(watcher),
		.asked = now(watcher) };
	console->has_verdict = false;
	str_printf(console->broker_text, sizeof(console->broker_text), "%d",
		watcher->history->cluster.first_id + console->stop.broker);
	open_view(console, &whatif_list, console->broker_text);
	look(console, link_first_patience(&watcher->history->link) + FRAME_MS,
		&console->has_verdict);
	look(console, stays[draw(&watcher->random, 0, array_length(stays) - 1)], NULL);
}

static void use_console(struct console *console)
{
	struct watcher *watcher = console->watcher;

	open_view(console, &overview_page, NULL);
	look(console, link_first_patience(&watcher->history->link), &console->health.is_yes);
	while (!watcher->signal) {
		ask_safe_to_stop(console);
		open_view(
			console, draw(&watcher->random, 0, 2) ? &overview_page : &topic_list, NULL);
		look(console, draw(&watcher->random, 2000, 5000), NULL);
	}
	view_free(&console->view);
}

static void watch_with_console(void *arg)
{
	struct watcher *watcher = arg;
	struct console console = { .watcher = watcher,
		.arena = arena_new(0),
		.health = { .question = "line 1", .kind = IS_HEALTHY, .asked = now(watcher) },
		.healthy = -1,
		.safe = -1 };
	struct session_ask ask = session_ask_all;
	struct command_line line;
	struct err err = { 0 };

	ask.zookeeper = false;
	line_open(&line, watcher, "");
	struct session *session = session_new(&line.options, line.reach, ask, &err);

	model_allow_grace(session_model(session));
	world_open(&console.world, &line.options, session,
		WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_EVENTS);
	console.loop = (struct loop){ .world = &console.world, .ctx = &console, .show = show };
	strbuf_init(&console.last_summary);
	use_console(&console);
	judge_events(watcher->history, console.world.facts.timeline);
	strbuf_fini(&console.last_summary);
	arena_free(&console.arena);
	world_close(&console.world);
	session_free(&session);
	line_close(&line);
}

/* ---- all ---- */

void watcher_start(struct watcher *watcher, struct history *history, enum watcher_kind kind)
{
	*watcher = (struct watcher){ .history = history,
		.kind = kind,
		.random = sim_random(&history->random),
		.answered = -1 };
	watcher->task = task_start(watcher,
		kind == WATCHER_CONSOLE ? watch_with_console : watch_with_commands, watcher);
}

void watcher_end(struct watcher *watcher)
{
	watcher->signal = SIGTERM;
	while (!task_is_done(watcher->task)) {
		task_wake(watcher->task);
		task_sleep(10);
	}
}
