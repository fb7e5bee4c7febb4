/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Explores the console of a replay as a user would, and follows each hint, each entry of the menu
 * and each key of the last line. It has no list of views: it goes where the keys lead.
 * Each attempt runs in a child process, so that the parent keeps its place.
 * With HINTS=1, it prints each attempt.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/hash.h"
#include "core/run/driver.h"
#include "io/files/memory.h"
#include "tests/lib/fixture.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"
#include "ui/action.h"
#include "ui/dispatch.h"
#include "ui/frame.h"
#include "ui/key_line.h"
#include "ui/menu.h"
#include "ui/plan/planner_parts.h"
#include "ui/runs/runs.h"
#include "ui/terminal/term.h"
#include "ui/views/panes.h"

enum { SEEN_MAX = 1 << 16, ROWS_MAX = 24, HINT_CONTEXT = 10 };

static const struct scene {
	const char *trace;
	int second, width, height;
	const char *run;  /* a file in tests/released */
	const char *view; /* NULL: all views */
} scenes[] = {
	{ "spare", 5, 80, 24, .run = "78d5035/finished.json" },
	{ "disks", 25, 80, 24, .run = "78d5035/unfinished.json" },
	{ "cluster", 35, 160, .height = 50 },
	{ "moves", 60, 160, .height = 50 },
	{ "away", 6, 160, .height = 50 },
	{ "unwell", 5, 80, .height = 24 },
	{ "incident-kraft", 60, 160, .height = 50 },
	{ "../../released/groups", 60, 160, .height = 50 },
	/* Recorded with peer/cluster.py, whose cluster has strays in released/memory-3.json. */
	{ "strays", 8, 160, 50, .view = ":deletions" },
	{ "strays", 8, 80, 24, .view = ":settings all" },
};

/* The states in which an open run's page is explored. In a replay, the runner refuses orders. */
static const struct driven_run {
	const char *name;
	enum run_holder held;
	enum run_mode mode;
	struct driver_status status;
} driven_runs[] = {
	{ "running", HELD_BY_US, .mode = RUN_ACTIVE },
	{ "paused", HELD_BY_US, .mode = RUN_PAUSED },
	{ "stopping", HELD_BY_US, .mode = RUN_STOPPING },
	{ "cancelling", HELD_BY_US, .mode = RUN_CANCELLING },
	{ "waiting", HELD_BY_US, RUN_ACTIVE, { .blocker = "A gate.", .has_closed_gate = true } },
	{ "full disk", HELD_BY_US, RUN_PAUSED, { .blocker = "A disk.", .has_full_dir = true } },
	{ "driven elsewhere", HELD_BY_OTHER, .mode = RUN_ACTIVE },
};

/* Shared by all processes. */
static struct findings_so_far {
	uint64_t seen[SEEN_MAX];
	uint64_t places;
	size_t n_failures, n_hints, n_entries;
} *all;

static struct console co;
static struct arena *ar;
static const struct scene *scene;
static const struct driven_run *driven;
static struct run *run;
static struct run_entry run_entry;
static char tests_folder[PATH_MAX];
static const char *path; /* what was pressed */
static regex_t hint_pattern, brace_pattern;

#define KEY "(Enter|Esc|Tab|Space|PgDn|Ctrl-[A-Z]|:[a-z-]+( [0-9]+)?|[[:graph:]])"
#define FIRST_STEP "([Pp]ress " KEY "|[Tt]ype :[a-z-]+( [0-9]+)?|, or [[:alpha:]] to)"
#define TAB_HERE "Tab to this pane and "
#define HINT "(" TAB_HERE ")?" FIRST_STEP "(, then (type )?" KEY ")*[ .,:;)]"

/* ---- attempts ---- */

static void complain(const char *what, const char *why)
{
	fprintf(stderr, "%s at %d,%s: %s: %s\n", scene->trace, scene->second, path, what, why);
	all->n_failures++;
}

static struct screen *focused(void)
{
	return screens_top(&co.st);
}

/* True only once for a kind of page and a text. Each state of a driven run is a kind. */
static bool is_new(const struct screen *sc, const char *text)
{
	const void *kind = sc->type;

	if (driven && sc->type->where == IN_PROGRESS)
		kind = driven;
	uint64_t hash = hash_text(hash_int(HASH_START, (int64_t)(uintptr_t)kind), text) | 1;
	size_t at = (hash >> 8) % SEEN_MAX;

	while (all->seen[at] && all->seen[at] != hash)
		at = (at + 1) % SEEN_MAX;
	bool is_first = !all->seen[at];

	all->seen[at] = hash;
	return is_first;
}

/* True in the child, which ends with _exit. The parent waits for that. */
static bool attempt(const char *what)
{
	pid_t pid = fork();
	int status = -1;

	if (pid == 0) {
		signal(SIGSEGV, SIG_DFL);
		path = arena_printf(ar, "%s [%s]", path, what);
		if (getenv("HINTS"))
			fprintf(stderr, "%s%s\n", scene->trace, path);
		return true;
	}
	if (pid < 0 || waitpid(pid, &status, 0) != pid || status != 0)
		complain(what, "crashed");
	return false;
}

/* All of a frame but its painting. */
static void settle(void)
{
	do {
		world_update(&co.world);
		struct changes changes = session_changes(co.ss);

		console_update(&co, &changes);
		world_clear_changes(&co.world);
		if (co.planner->planning.job)
			background_wait(co.planner->planning.job);
	} while (co.is_busy);
	frame_arrange(&co);
	tablewin_sync(&focused()->tw, screen_table(focused()), (size_t)focused()->rect.height);
	console_note_row(&co);
	co.is_shown = true;
}

static void press(int32_t key)
{
	console_key(&co, &(struct term_event){ .key = key });
	settle();
}

static void enter(const char *text)
{
	for (; *text; text++)
		console_key(&co, &(struct term_event){ .key = *text });
	press(KEYS_ENTER);
}

/* False at the last row. */
static bool go_down(void)
{
	size_t row = focused()->tw.row;

	press(KEYS_DOWN);
	return focused()->tw.has_cursor && focused()->tw.row != row;
}

/* ---- what is shown ---- */

static void put_words(struct strbuf *out, const char *text)
{
	if (text && *text)
		strbuf_printf(out, "%s ", text + strspn(text, " "));
}

static void put_text_below(struct strbuf *out, const struct view_text *below)
{
	for (size_t i = 0; below->lines && i < below->lines->n_rows; i++)
		put_words(out, table_row(below->lines, i, co.ar).cells[1].text);
	put_words(out, below->closing.text);
}

static const char *text_of(const struct screen *sc)
{
	const struct table *tb = screen_table(sc);
	struct cell head[VIEW_HEAD_MAX];
	size_t n_head = screen_head(sc, head);
	SCOPED_STRBUF(text);

	put_words(&text, tb->title);
	for (size_t i = 0; i < n_head; i++)
		put_words(&text, head[i].text);
	for (size_t i = 0; i < tb->n_rows && (i < 3 || !(sc->type->where & IN_LISTS)); i++) {
		struct row row = table_row(tb, i, co.ar);

		for (size_t k = 0; k < tb->n_cols; k++)
			put_words(&text, row.cells[k].text);
	}
	put_words(&text, tb->n_rows == 0 ? tb->empty : NULL);
	if (sc->view->text_below)
		put_text_below(&text, sc->view->text_below);
	put_words(&text, sc->view->legend);
	for (size_t i = 0; i < sc->view->n_foot; i++)
		put_words(&text, sc->view->foot[i].text);
	if (sc == focused()) {
		put_words(&text, planner_footer(&co).hint.text);
		put_words(&text, co.message);
	}
	return strbuf_to_arena(&text, ar);
}

/* Differs after each action that has a visible effect. */
static const char *appearance(void)
{
	return arena_printf(ar, "%p %zu %zu %zu %d%d%d%d%d%d%d %s", (void *)focused(),
		screen_table(focused())->n_rows, focused()->tw.row, console_count_selected(&co),
		(int)co.pr.kind, co.is_sorting, co.quit, co.range_from != NULL,
		focused()->frozen != NULL, session_replay(co.ss).paused,
		screen_table(focused())->sort_desc, text_of(focused()));
}

/* ---- hints ---- */

/* A hint that ends with "on the topic", or whose key is Enter, may be for another row. */
static void follow_key(const char *name, bool may_move)
{
	const char *at = name;
	int32_t key = KEYS_NONE;

	keymap_next_key(&at, &key);
	enum action a = keymap_find(console_where(&co), key);

	if (co.pr.kind != PROMPT_NONE) {
		if (keymap_find(IN_PROMPT, key) == ACTION_NONE)
			complain(name, "the prompt takes it as text");
	} else if (a == ACTION_NONE || console_key_is_text(&co, key)) {
		complain(name, "does nothing here");
	} else {
		while (action_obstacle(&co, a) && (may_move || key == KEYS_ENTER) && go_down())
			continue;
		if (action_obstacle(&co, a))
			complain(name, action_obstacle(&co, a));
	}
	press(key);
}

static void follow_command(const char *command)
{
	const char *before = appearance();

	enter(command);
	if (co.message[0] || str_same(before, appearance()))
		complain(command, co.message[0] ? co.message : "has no effect");
}

static void follow_hint(const char *hint, int pane, bool may_move)
{
	all->n_hints++;
	if (str_starts(hint, TAB_HERE)) {
		hint += strlen(TAB_HERE);
		for (int i = 0; i < PANES_MAX && screens_main(&co.st)->focus != pane; i++)
			press(KEYS_TAB);
	}
	if (str_starts(hint, ", or "))
		hint = arena_printf(ar, "press %c", hint[strlen(", or ")]);
	for (char *rest = arena_strdup(ar, hint); rest;) {
		const char *step = strsep(&rest, ",");
		const char *command = strstr(step, "ype :");
		const char *key = strrchr(step, ' ') + 1;
		bool is_for_any_pane =
			command || str_same(key, "Tab") || strchr("0123456789", *key);

		if (pane >= 0 && screens_main(&co.st)->focus != pane && !is_for_any_pane)
			complain(key, "another pane has the focus");
		pane = -1;
		if (command)
			follow_command(strchr(command, ':'));
		else
			follow_key(key, may_move);
	}
}

static void follow_hints_in(const char *text, int pane)
{
	const struct screen *sc = panes_shown(&co.st, pane);
	regmatch_t match;

	if (regexec(&brace_pattern, text, 1, &match, 0) == 0)
		complain("an action in braces", text + match.rm_so);
	for (; regexec(&hint_pattern, text, 1, &match, 0) == 0; text += match.rm_eo - 1) {
		size_t n = (size_t)(match.rm_eo - match.rm_so) - 1;
		const char *hint = arena_strndup(ar, text + match.rm_so, n);
		const char *context = arena_strndup(
			ar, text + match.rm_so, strnlen(text + match.rm_so, n + HINT_CONTEXT));

		if (is_new(sc, arena_printf(ar, "%d%s", sc == focused(), context)) &&
			attempt(context)) {
			follow_hint(hint, pane, str_starts(context + n, " on "));
			_exit(0);
		}
	}
}

/* The help describes keys, and gives no advice. */
static void follow_hints(void)
{
	all->places |= focused()->type->where;
	for (int pane = 0; pane < PANES_MAX; pane++) {
		const struct screen *sc = panes_shown(&co.st, pane);

		if (sc && sc->type->where != IN_HELP)
			follow_hints_in(text_of(sc), pane);
	}
}

/* ---- the menu and the last line ---- */

static void explore(void);

/* Gives the first answer that each question accepts. */
static void answer_questions(void)
{
	static const char *const answers[] = { "", "10MB", "1", "99", "earliest" };
	const struct form_field *field = console_field(&co);

	if (co.pr.kind == PROMPT_NONE && field && field->id == TEXT_THROTTLE)
		enter("10MB");
	for (size_t i = 0; co.pr.kind == PROMPT_QUESTION && i < sizeof(answers) / sizeof(*answers);
		i++) {
		if (co.question.is_file && !co.pr.is_proposed)
			return;
		if (i > 0)
			lineedit_clear(&co.pr.le);
		enter(co.question.is_file ? arena_printf(ar, "%zu.json", all->n_entries)
					  : answers[i]);
	}
}

static bool is_general(enum action a)
{
	return (keymap_row(a)->where & IN_LISTS) == IN_LISTS || keymap_row(a)->where == IN_REPLAY;
}

static void choose(struct menu_entry entry)
{
	const struct action_row *row = keymap_row(entry.action);
	const struct view_type *from = focused()->type;
	const char *before = appearance();

	all->n_entries++;
	if (from == &draft_page)
		console_move(&co, 0);
	settle(); /* earlier attempts have changed the drafts */
	enter(":actions");
	console_key(&co,
		&(struct term_event){
			.key = KEYS_PASTE, .text = row->label, .n = strlen(row->label) });
	if (co.menu_cursor != entry.action)
		complain(row->label, "its verb selects another action");
	press(KEYS_ENTER);
	if (entry.obstacle && !str_same(co.message, entry.obstacle))
		complain(row->label, "works despite its obstacle");
	if (!entry.obstacle && str_same(before, appearance()))
		complain(row->label, "has no effect");
	if (!entry.obstacle && co.message[0] && getenv("HINTS"))
		fprintf(stderr, "  %s says: %s\n", row->label, co.message);
	answer_questions();
	if (focused()->type != from &&
		(!is_general(entry.action) || keymap_find(from->where, KEYS_ENTER) == entry.action))
		explore();
	else if (co.message[0])
		follow_hints_in(arena_printf(ar, "%s ", co.message), screens_main(&co.st)->focus);
}

static bool is_at_valid_plan(void)
{
	if (!(focused()->type->where & IN_PLANNED))
		return false;
	struct plan_totals totals = plan_check_totals(co.planner->form.ed->check);

	return totals.n_changed > 0 && totals.n_errors == 0;
}

/* Enter is tried on each row of a page, and on the first row of a list with such details. */
static const char *case_of(struct menu_entry entry)
{
	const char *label = keymap_row(entry.action)->label;

	if (is_at_valid_plan())
		label = arena_printf(ar, "valid plan: %s", label);
	if (entry.obstacle)
		return arena_printf(ar, "%s: %s", label, entry.obstacle);
	if (keymap_find(focused()->type->where, KEYS_ENTER) != entry.action)
		return label;
	bool has_alike_rows = (focused()->type->where & IN_LISTS) &&
		!(focused()->type->where & (IN_MOVES | IN_DELETIONS | IN_GROUPS));

	return arena_printf(ar, "%s %p %zu", label, (const void *)scene,
		has_alike_rows ? 0 : focused()->tw.row);
}

static void try_menu(void)
{
	struct menu menu;

	menu_list(&co, &menu);
	for (size_t i = 0; i < menu.n; i++)
		if (menu.v[i].obstacle)
			menu.v[i].obstacle = arena_strdup(ar, menu.v[i].obstacle);
	for (size_t i = 0; i < menu.n; i++) {
		if (!is_new(focused(), case_of(menu.v[i])))
			continue;
		if (attempt(arena_printf(ar, "%s: %s", screen_key(focused()),
			    keymap_row(menu.v[i].action)->label))) {
			choose(menu.v[i]);
			_exit(0);
		}
	}
}

static void check_last_line(void)
{
	struct key_line line = key_line_of(&co);

	for (size_t i = 0; i < line.n; i++) {
		const char *at = line.v[i].key;
		int32_t key = KEYS_NONE;

		keymap_next_key(&at, &key);
		enum action a = keymap_find(console_where(&co), key);

		if (line.v[i].key[0] == ':')
			a = keymap_by_name(console_where(&co), line.v[i].key + 1);
		if (a != line.v[i].action || console_key_is_text(&co, key) ||
			action_obstacle(&co, a))
			complain(line.v[i].key, "is in the last line, and doesn't work");
	}
}

/* ---- the walk ---- */

/* It goes no deeper than the first page of each kind in a scene. */
static void explore(void)
{
	follow_hints();
	if (co.pr.kind != PROMPT_NONE)
		return;
	co.message[0] = '\0';
	check_last_line();
	try_menu();
	if (!is_new(focused(), arena_printf(ar, "%p", (const void *)scene)))
		return;
	if (panes_next(&co.st) > screens_main(&co.st)->focus && attempt("Tab")) {
		press(KEYS_TAB);
		explore();
		_exit(0);
	}
	for (int i = 0; i < ROWS_MAX && go_down(); i++) {
		follow_hints();
		check_last_line();
		try_menu();
	}
}

static const char *released(const char *name)
{
	FILE *file = fopen(arena_printf(ar, "%s/released/%s", tests_folder, name), "r");
	SCOPED_STRBUF(text);

	assert_non_null(file);
	for (int ch; (ch = fgetc(file)) != EOF;)
		strbuf_putc(&text, (char)ch);
	fclose(file);
	return strbuf_to_arena(&text, ar);
}

/* A replay reads no runs. */
static void add_run(const char *name)
{
	static struct run_list list = { .v = &run_entry, .n = 1, .options = { "", "" } };
	const char *text = released(name);

	run_entry.run = run = run_read(text, strlen(text), NULL);
	run_entry.id = run_entry.path = run_entry.argument = run->id;
	co.world.facts.runs = co.runs->list = &list;
}

static void remember(void *model, struct deletion_history *history)
{
	model_remember(model, history);
}

/* A replay reads no saved deletions. */
static void add_strays(void)
{
	struct err err = { 0 };
	struct memory *memory = memory_open_requests("scripted", &err);

	if (!memory || !memory_read(memory, remember, session_model(co.ss), &err))
		complain("memory-3.json", err.text);
	memory_close(&memory);
}

static void explore_driven_runs(void)
{
	for (size_t i = 0; i < sizeof(driven_runs) / sizeof(*driven_runs); i++) {
		if (!attempt(driven_runs[i].name))
			continue;
		driven = &driven_runs[i];
		run->mode = driven->mode;
		run_entry.held = driven->held;
		if (driven->held == HELD_BY_US)
			run_entry.status = &driven->status;
		runs_open(&co, run->id);
		settle();
		explore();
		_exit(0);
	}
}

static void explore_view(const char *command)
{
	if (!attempt(command))
		return;
	enter(command);
	explore();
	_exit(0);
}

static void explore_scene(void)
{
	static const char *const views[] = {
		":help",
		":incident-report",
#define VIEW(id, name, ...) ":" name,
#define TAB VIEW
#include "ui/terminal/actions.def"
	};
	struct options opt = { .replay_file = arena_printf(
				       ar, "%s/tui/traces/%s.trace", tests_folder, scene->trace),
		.at = (dur_ms)scene->second * 1000,
		.operate = true };
	struct session *ss = session_new(&opt, NULL, session_ask_all, NULL);

	console_init(&co, ss, &opt, tab_named("overview"));
	co.width = scene->width;
	co.height = scene->height;
	while (session_drain(ss))
		world_record(&co.world);
	world_update(&co.world);
	if (scene->run)
		add_run(scene->run);
	if (str_same(scene->trace, "strays"))
		add_strays();
	settle();
	if (scene->view) {
		explore_view(scene->view);
		return;
	}
	for (size_t i = 0; i < sizeof(views) / sizeof(*views); i++)
		explore_view(views[i]);
	if (run_entry_is_open(&run_entry))
		explore_driven_runs();
}

/* No watcher starts, so each row is still connecting. */
static void explore_clusters(size_t n_profiles)
{
	static const struct scene list = { "clusters", .width = 80, .height = 24 };
	struct options opt = { .is_demo = n_profiles > 0 };
	struct session *ss = session_new(&opt, NULL, (struct session_ask){ 0 }, NULL);
	struct profiles profiles;

	scene = &list;
	assert_true(profiles_read(&opt, &profiles, ar, NULL));
	profiles.n = n_profiles;
	console_init_list(&co, ss, &opt, watchers_new(&opt, &profiles, NULL, NULL));
	co.width = scene->width;
	co.height = scene->height;
	settle();
	explore();
}

static void each_hint_and_each_entry_of_the_menu_works_where_it_appears(void **state)
{
	for (scene = scenes; scene < scenes + sizeof(scenes) / sizeof(*scenes); scene++) {
		if (attempt("start")) {
			explore_scene();
			_exit(0);
		}
	}
	for (size_t n_profiles = 0; n_profiles <= 1; n_profiles++) {
		if (attempt("clusters")) {
			explore_clusters(n_profiles);
			_exit(0);
		}
	}
	print_message("followed %zu hints and %zu entries\n", all->n_hints, all->n_entries);
	for (uint64_t place = 1; place & IN_ALL; place <<= 1)
		if (!(all->places & place))
			print_message("no scene reaches: %s\n", keymap_place(place));
	assert_int_equal(all->n_failures, 0);
	assert_true(all->places == IN_ALL);
	assert_true(all->n_hints > 0);
}

static int set_up(void **state)
{
	all = mmap(NULL, sizeof(*all), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	ar = arena_new(0);
	path = "";
	if (!realpath(fixture_case(".."), tests_folder) || scratch_enter(state) ||
		mkdir("kafops", 0700) || mkdir("kafops/memory", 0700))
		return -1;
	setenv("XDG_STATE_HOME", scratch, 1);
	scratch_write("kafops/journal", released("journal"));
	scratch_write("kafops/memory/scripted.requests.json", released("memory-3.json"));
	return all == MAP_FAILED || regcomp(&hint_pattern, HINT, REG_EXTENDED) ||
		regcomp(&brace_pattern, "[{][[:alpha:]][a-z-]+[|}= ]", REG_EXTENDED);
}

static int tear_down(void **state)
{
	regfree(&hint_pattern);
	regfree(&brace_pattern);
	arena_free(&ar);
	return munmap(all, sizeof(*all)) || scratch_leave(state);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_hint_and_each_entry_of_the_menu_works_where_it_appears),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
