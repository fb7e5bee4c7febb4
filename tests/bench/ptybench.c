/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Measures the console from outside: it runs in a pseudo-terminal, what it writes goes through a terminal
 * emulator (libvterm), and the clock stops when the picture shows what was waited for.
 *
 *   ptybench first PROGRAM ARGS...          ms from fork to the first useful screen of topics: a full page of
 *                                           rows, none with a "?" but in the column SIZE, which only brokers fill
 *   ptybench sized PROGRAM ARGS...          "states sizes": that, and ms to the first page without any "?"
 *   ptybench judged PROGRAM ARGS...         ms to the overview in which also the numbers of offline and under-replicated
 *                                           partitions stand for all of the cluster, and log dirs are told
 *   ptybench overview PROGRAM ARGS...       "first live": ms to the overview with a number of brokers, a controller and a
 *                                           number of topics, and ms to live: all partitions have been judged
 *   ptybench healthy PROGRAM ARGS...        ms to the headline HEALTHY, with the controllers and all log dirs known
 *   ptybench live PROGRAM ARGS...           ms from fork to "live": all is loaded
 *   ptybench load PROGRAM ARGS...           "first live key_max peak_kib": ms to the first useful screen, ms to
 *                                           live, the slowest answer to a key pressed while it loads, peak resident KiB
 *   ptybench latency HOSTS TOPIC N PROGRAM ARGS...
 *                                           N times: ms from the write of partition 0's state to the row's
 *                                           new word on the terminal; prints "median p99 max" in ms. TOPIC is
 *                                           the first by name, and the rows are sorted so: always on view
 *   ptybench polled PID TOPIC N PROGRAM ARGS...
 *                                           the same, from a SIGUSR2 to the mdserve with this PID
 *   ptybench shown PID TOPIC N PROGRAM ARGS...
 *                                           the same on the page of TOPIC, from the time that `kraft.py timed` with this PID
 *                                           prints. Standard input must be its output
 *   ptybench idle SECONDS PROGRAM ARGS...   after loading: "cpu% rss_kib bytes_to_terminal" over SECONDS. SIGUSR1 goes to the process that
 *                                           PTYBENCH_TELL names when they begin and when they end. If PTYBENCH_KEY is set,
 *                                           it is pressed first, and must bring PTYBENCH_TEXT to line 4
 *   ptybench rss PROGRAM ARGS...            resident KiB when loaded
 *   ptybench key N PROGRAM ARGS...          N times: ms from a key to the bytes that answer it; "median p99 max"
 *   ptybench keys KEYS N PROGRAM ARGS...    N keys, from KEYS in turn: ms until the console reports the key's frame.
 *                                           Prints "median p99 max", and in a second line the same in processor ms
 *   ptybench typing KEYS N PROGRAM ARGS...  types KEYS when loaded; then N times: ms from a key in the command line to its echo.
 *                                           Prints "median p99 max"
 *   ptybench tour KEYS PROGRAM ARGS...      "live load_cpu keys_cpu peak_kib": ms to live, processor ms until then, processor
 *                                           ms for KEYS typed after that, peak resident KiB
 *   ptybench batch FILE PROGRAM ARGS...     "ms cpu peak_kib" of a command without a terminal; its output goes to FILE
 * `live` or `polled` in line 1 says that all is loaded. A wait is over after 5 minutes, with exit status 1.
 */
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <vterm.h>
#include <zookeeper/zookeeper.h>

#ifdef WALL_SCREEN
enum { ROWS = 50, COLS = 160 };
#else
enum { ROWS = 24, COLS = 80 };
#endif
enum { WAIT_MS = 300000, SETTLE_MS = 3000, FIRST_ROW = 4, LAST_ROW = ROWS - 3 };

struct console {
	pid_t pid;
	int fd;
	VTerm *vt;
	VTermScreen *screen;
	size_t bytes;
	size_t n_titles; /* with KAFOPS_REPORT_KEYS, a title follows the frame of each key */
};

static double now_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_MONOTONIC, &ts);
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

static void die(const char *what)
{
	fprintf(stderr, "ptybench: %s\n", what);
	exit(1);
}

static int count_title(VTermProp prop, VTermValue *value, void *ctx)
{
	struct console *co = ctx;

	co->n_titles += prop == VTERM_PROP_TITLE;
	return 1;
}

static void console_start(struct console *co, char **argv)
{
	static const VTermScreenCallbacks callbacks = { .settermprop = count_title };
	struct winsize ws = { .ws_row = ROWS, .ws_col = COLS };

	co->vt = vterm_new(ROWS, COLS);
	vterm_set_utf8(co->vt, 1);
	co->screen = vterm_obtain_screen(co->vt);
	vterm_screen_reset(co->screen, 1);
	vterm_screen_set_callbacks(co->screen, &callbacks, co);
	co->bytes = co->n_titles = 0;
	co->pid = forkpty(&co->fd, NULL, NULL, &ws);
	if (co->pid < 0)
		die("no pseudo-terminal");
	if (co->pid == 0) {
		setenv("TERM", "xterm-256color", 1);
		setenv("LANG", "C.UTF-8", 1);
		execv(argv[0], argv);
		_exit(127);
	}
}

/* Feeds what is there; waits at most `ms` for something. False when the console has ended. */
static bool console_read(struct console *co, int ms)
{
	struct pollfd pf = { .fd = co->fd, .events = POLLIN };
	char buf[65536];
	ssize_t n;

	if (poll(&pf, 1, ms) <= 0)
		return true;
	n = read(co->fd, buf, sizeof(buf));
	if (n <= 0)
		return false;
	co->bytes += (size_t)n;
	vterm_input_write(co->vt, buf, (size_t)n);
	return true;
}

static void console_end(struct console *co)
{
	double until = now_ms() + 5000;

	kill(co->pid, SIGTERM);
	while (waitpid(co->pid, NULL, WNOHANG) == 0 && now_ms() < until)
		console_read(co, 20);
	kill(co->pid, SIGKILL);
	close(co->fd);
	vterm_free(co->vt);
}

/* One line of the picture, in ASCII; other characters as '.'. */
static void line_text(const struct console *co, int row, char out[COLS + 1])
{
	for (int col = 0; col < COLS; col++) {
		VTermPos pos = { .row = row, .col = col };
		VTermScreenCell cell;

		vterm_screen_get_cell(co->screen, pos, &cell);
		out[col] = cell.chars[0] == 0 ? ' ' : cell.chars[0] < 127 ? (char)cell.chars[0] : '.';
	}
	out[COLS] = '\0';
}

/* A full page of rows, none with a "?", be it in the last place of the column SIZE or not. */
static bool is_page(const struct console *co, bool with_sizes)
{
	char line[COLS + 1];
	const char *size, *age;
	ptrdiff_t at = -1;

	line_text(co, FIRST_ROW - 1, line);
	size = strstr(line, " SIZE ");
	age = strstr(line, " FOR ");
	if (!with_sizes && size != NULL)
		at = size - line + (ptrdiff_t)strlen(" SIZE") - 1;
	for (int row = FIRST_ROW; row < LAST_ROW; row++) {
		line_text(co, row, line);
		if (at >= 0)
			line[at] = '-';
		if (age != NULL && strstr(line, " offline ") != NULL) /* brokers never report since when */
			line[age - line + (ptrdiff_t)strlen(" FOR") - 1] = '-';
		if (strspn(line, " ") == COLS || strchr(line, '?') != NULL)
			return false;
	}
	return true;
}

static bool is_useful(const struct console *co)
{
	return is_page(co, false);
}

static bool is_sized(const struct console *co)
{
	return is_page(co, true);
}

/* The line with that label has a count, and it is no "?". */
static bool has_count(const struct console *co, const char *label)
{
	char line[COLS + 1], word[8];

	for (int row = FIRST_ROW - 1; row < LAST_ROW; row++) {
		line_text(co, row, line);
		if (!strncmp(line + 2, label, strlen(label)))
			return sscanf(line + 2 + strlen(label), "%7s", word) == 1 && (isdigit((unsigned char)word[0]) || word[0] == '-') &&
				strchr(word, '?') == NULL;
	}
	return false;
}

static bool is_useful_overview(const struct console *co)
{
	return has_count(co, "Brokers ") && has_count(co, "Controller ") && has_count(co, "Topics ");
}

static bool is_judged_overview(const struct console *co)
{
	return is_useful_overview(co) && has_count(co, "Offline ") && has_count(co, "Under-replicated ") && has_count(co, "Log dirs ");
}

static bool is_healthy_overview(const struct console *co)
{
	char line[COLS + 1];

	for (int row = 1; row < FIRST_ROW; row++) { /* the badge in row 0 lacks the doubts */
		line_text(co, row, line);
		if (strstr(line, "HEALTHY"))
			return !strstr(line, "UNHEALTHY") && !strstr(line, "controllers") && !strstr(line, "log dirs");
	}
	return false;
}

static bool has_status(const struct console *co, const char *text)
{
	char line[COLS + 1];

	line_text(co, 0, line);
	return strstr(line, text) != NULL;
}

static bool is_live(const struct console *co)
{
	return has_status(co, " live ") || has_status(co, " polled ");
}

static void wait_for(struct console *co, bool (*is_so)(const struct console *), const char *what)
{
	double until = now_ms() + WAIT_MS;

	while (!is_so(co)) {
		if (!console_read(co, 5) || now_ms() > until) {
			char line[COLS + 1];

			for (int row = 0; row < ROWS; row++) {
				line_text(co, row, line);
				fprintf(stderr, "%s\n", line);
			}
			die(what);
		}
	}
}

/* Reads on until nothing has come for `ms`. */
static void settle(struct console *co, double ms)
{
	double quiet = now_ms(), until = quiet + SETTLE_MS; /* where something always changes */

	while (now_ms() - quiet < ms && now_ms() < until) {
		size_t before = co->bytes;

		console_read(co, 10);
		if (co->bytes - before > 40) /* more than the clock */
			quiet = now_ms();
	}
}

/* Processor time of the console so far, including threads that have ended. */
static double cpu_ms(pid_t pid)
{
	struct timespec ts;
	clockid_t clock;

	if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &ts) != 0)
		die("can't read the processor time of the console");
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

/* ---- modes --------------------------------------------------------------------------- */

static int mode_first(char **argv)
{
	struct console co;
	double begun = now_ms();

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	printf("%.1f\n", now_ms() - begun);
	console_end(&co);
	return 0;
}

static int mode_sized(char **argv)
{
	struct console co;
	double begun = now_ms(), states;

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	states = now_ms() - begun;
	wait_for(&co, is_sized, "no sizes");
	printf("%.1f %.1f\n", states, now_ms() - begun);
	console_end(&co);
	return 0;
}

static int mode_judged(char **argv, bool (*is_judged)(const struct console *))
{
	struct console co;
	double begun = now_ms();

	console_start(&co, argv);
	wait_for(&co, is_judged, "never judged");
	printf("%.1f\n", now_ms() - begun);
	console_end(&co);
	return 0;
}

static int mode_overview(char **argv)
{
	struct console co;
	double begun = now_ms(), first;

	console_start(&co, argv);
	wait_for(&co, is_useful_overview, "no useful overview");
	first = now_ms() - begun;
	wait_for(&co, is_live, "never live");
	printf("%.1f %.1f\n", first, now_ms() - begun);
	console_end(&co);
	return 0;
}

static int mode_live(char **argv)
{
	struct console co;
	double begun = now_ms();

	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	printf("%.1f\n", now_ms() - begun);
	console_end(&co);
	return 0;
}

/* A key moves the cursor; its answer is the first output after it that paints a row. */
static double key_ms(struct console *co, char key)
{
	size_t before = co->bytes;
	double begun = now_ms();

	if (write(co->fd, &key, 1) != 1)
		die("a key could not be sent");
	while (co->bytes == before) {
		if (!console_read(co, 1) || now_ms() - begun > 5000)
			die("a key was never answered");
	}
	return now_ms() - begun;
}

/* Each key gets a frame of its own. */
static void type_keys(struct console *co, const char *keys)
{
	for (; *keys != '\0'; keys++) {
		key_ms(co, *keys);
		settle(co, 20);
	}
}

static long peak_kib(pid_t pid);

static int mode_load(char **argv)
{
	double begun = now_ms(), first, slowest = 0;
	struct console co;

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	first = now_ms() - begun;
	for (int i = 0; !is_live(&co) && now_ms() - begun < WAIT_MS; i++) {
		double took, pause = now_ms() + 50;

		while (now_ms() < pause)
			console_read(&co, 2);
		took = key_ms(&co, i / 10 % 2 ? 'k' : 'j');
		slowest = took > slowest ? took : slowest;
	}
	wait_for(&co, is_live, "never live");
	printf("%.1f %.1f %.1f %ld\n", first, now_ms() - begun, slowest, peak_kib(co.pid));
	console_end(&co);
	return 0;
}

static int cmp_double(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;

	return (x > y) - (x < y);
}

static void print_spread(double *v, size_t n)
{
	qsort(v, n, sizeof(*v), cmp_double);
	printf("%.2f %.2f %.2f\n", v[n / 2], v[n * 99 / 100], v[n - 1]);
}

static void set_done(int rc, const struct Stat *st, const void *ctx)
{
	if (rc != ZOK)
		die(zerror(rc));
}

static void ignore(zhandle_t *zh, int type, int state, const char *path, void *ctx)
{
}

/* What the row of a topic says: 'u' under, 'o' ok, 0 not on view or something else. */
static char word_of(const struct console *co, const char *topic)
{
	char line[COLS + 1];

	for (int row = FIRST_ROW - 1; row < LAST_ROW; row++) {
		line_text(co, row, line);
		if (strstr(line, topic) == NULL)
			continue;
		if (strstr(line, " under ") != NULL)
			return 'u';
		return strstr(line, " ok ") != NULL ? 'o' : 0;
	}
	return 0;
}

static int mode_latency(const char *hosts, const char *topic, int n, char **argv)
{
	static const char *const data[2] = {
		"{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1,2,3]}",
		"{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1,2]}",
	};
	double *took = calloc((size_t)n, sizeof(*took));
	zhandle_t *zh;
	struct console co;
	char path[512];

	zoo_set_debug_level((ZooLogLevel)0);
	zh = zookeeper_init(hosts, ignore, 30000, NULL, NULL, 0);
	while (zoo_state(zh) != ZOO_CONNECTED_STATE)
		usleep(10000);
	snprintf(path, sizeof(path), "/brokers/topics/%s/partitions/0/state", topic);
	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	settle(&co, 300);
	type_keys(&co, ":sort topic\r");
	settle(&co, 300);
	srand(1);
	for (int i = 0; i < n; i++) {
		const char *what = data[(i + 1) % 2];
		char wanted = i % 2 ? 'o' : 'u';
		/* Each change repaints the headline. Ten a second would reach the console's limit for slow lines. */
		double pause = now_ms() + 200 + rand() % 90, begun;

		while (now_ms() < pause)
			console_read(&co, 5);
		begun = now_ms();
		zoo_aset(zh, path, what, (int)strlen(what), -1, set_done, NULL);
		while (word_of(&co, topic) != wanted) {
			if (!console_read(&co, 1) || now_ms() - begun > 5000)
				die("a change never showed");
		}
		took[i] = now_ms() - begun;
	}
	print_spread(took, (size_t)n);
	console_end(&co);
	zookeeper_close(zh);
	free(took);
	return 0;
}

/* The pauses spread the changes over the interval of the poll, from just after an answer on. */
static int mode_polled(pid_t brokers, const char *topic, int n, char **argv)
{
	double *took = calloc((size_t)n, sizeof(*took));
	struct console co;

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	type_keys(&co, ":sort topic\r");
	for (int i = 0; i < n; i++) {
		double begun = now_ms() + 1000.0 * i / n;

		while (now_ms() < begun)
			console_read(&co, 1);
		kill(brokers, SIGUSR2);
		while (word_of(&co, topic) != (i % 2 ? 'o' : 'u'))
			if (!console_read(&co, 1) || now_ms() - begun > 60000)
				die("a change never showed");
		took[i] = now_ms() - begun;
	}
	print_spread(took, (size_t)n);
	console_end(&co);
	free(took);
	return 0;
}

static bool has_first_row(const struct console *co, const char *text)
{
	char line[COLS + 1];

	for (int row = FIRST_ROW; row < LAST_ROW; row++) {
		line_text(co, row, line);
		if (line[0] == '>')
			return strstr(line, text) != NULL;
	}
	return false;
}

/* The pauses spread the changes over the controller's tick of 500 ms. */
static int mode_shown(pid_t changer, const char *topic, int n, char **argv)
{
	double *took = calloc((size_t)n, sizeof(*took));
	struct console co;
	char line[300];

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	snprintf(line, sizeof(line), ":topic %s\r", topic);
	type_keys(&co, line);
	for (int i = 0; i < n; i++) {
		double begun = now_ms() + 100 + rand() % 500;

		while (now_ms() < begun)
			console_read(&co, 5);
		kill(changer, SIGUSR2);
		while (!has_first_row(&co, i % 2 ? " 1 2 3 " : " 2 1 3 "))
			if (!console_read(&co, 5) || now_ms() - begun > 60000)
				die("a change never showed");
		took[i] = now_ms();
		if (!fgets(line, sizeof(line), stdin))
			die("the time of a change is missing");
		took[i] -= strtod(line, NULL);
	}
	print_spread(took, (size_t)n);
	console_end(&co);
	free(took);
	return 0;
}

static long status_kib(pid_t pid, const char *key)
{
	char path[64], line[256];
	long kib = 0;
	FILE *f;

	snprintf(path, sizeof(path), "/proc/%d/status", (int)pid);
	f = fopen(path, "r");
	while (f != NULL && fgets(line, sizeof(line), f) != NULL)
		if (strncmp(line, key, strlen(key)) == 0)
			kib = strtol(line + strlen(key), NULL, 10);
	if (f != NULL)
		fclose(f);
	return kib;
}

static long rss_kib(pid_t pid)
{
	return status_kib(pid, "VmRSS:");
}

static long peak_kib(pid_t pid)
{
	return status_kib(pid, "VmHWM:");
}

static void tell(void)
{
	const char *pid = getenv("PTYBENCH_TELL");

	if (pid != NULL)
		kill((pid_t)strtol(pid, NULL, 10), SIGUSR1);
}

static bool has_wanted_text(const struct console *co)
{
	char line[COLS + 1];

	line_text(co, 3, line);
	return strstr(line, getenv("PTYBENCH_TEXT")) != NULL;
}

static int mode_idle(int seconds, char **argv)
{
	struct console co;
	double begun, cpu;
	size_t bytes;

	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	if (getenv("PTYBENCH_KEY") != NULL) {
		settle(&co, 1000);
		key_ms(&co, *getenv("PTYBENCH_KEY"));
		wait_for(&co, has_wanted_text, "the key didn't lead to PTYBENCH_TEXT");
	}
	settle(&co, 2000);
	cpu = cpu_ms(co.pid);
	bytes = co.bytes;
	begun = now_ms();
	tell();
	while (now_ms() - begun < seconds * 1000)
		if (!console_read(&co, 250) || has_status(&co, " STALE ") || has_status(&co, " reading "))
			die("the console isn't idle: it ended, or lost its connection to ZooKeeper");
	tell();
	printf("%.3f %ld %zu\n", (cpu_ms(co.pid) - cpu) / (now_ms() - begun) * 100, rss_kib(co.pid), co.bytes - bytes);
	console_end(&co);
	return 0;
}

static int mode_rss(char **argv)
{
	struct console co;

	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	settle(&co, 1000);
	printf("%ld\n", rss_kib(co.pid));
	console_end(&co);
	return 0;
}

static int mode_key(int n, char **argv)
{
	double *took = calloc((size_t)n, sizeof(*took));
	struct console co;

	console_start(&co, argv);
	wait_for(&co, is_useful, "no useful screen");
	for (int i = 0; i < n; i++) {
		double pause = now_ms() + 30 + rand() % 50;

		while (now_ms() < pause)
			console_read(&co, 2);
		took[i] = key_ms(&co, i / 10 % 2 ? 'k' : 'j');
	}
	print_spread(took, (size_t)n);
	console_end(&co);
	free(took);
	return 0;
}

/* After every tenth key, the cursor rests, so that later keys meet the work for the details. */
static int mode_keys(const char *keys, size_t n, char **argv)
{
	double *took = calloc(n, sizeof(*took)), *used = calloc(n, sizeof(*used));
	struct console co;

	setenv("KAFOPS_REPORT_KEYS", "1", 1);
	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	settle(&co, 2000);
	for (size_t i = 0; i < n; i++) {
		double begun = now_ms() + (i % 10 ? 30 : 200 + rand() % 200);

		while (now_ms() < begun)
			console_read(&co, 2);
		size_t n_titles = co.n_titles;
		double cpu = cpu_ms(co.pid);

		begun = now_ms();
		key_ms(&co, keys[i % strlen(keys)]);
		while (co.n_titles == n_titles)
			if (!console_read(&co, 1) || now_ms() - begun > WAIT_MS)
				die("a key had no frame");
		took[i] = now_ms() - begun;
		used[i] = cpu_ms(co.pid) - cpu;
	}
	print_spread(took, n);
	print_spread(used, n);
	console_end(&co);
	free(took);
	free(used);
	return 0;
}

static bool has_echo(const struct console *co)
{
	char line[COLS + 1];

	line_text(co, ROWS - 2, line);
	return strncmp(line, ":#", 2) == 0;
}

static bool lacks_echo(const struct console *co)
{
	return !has_echo(co);
}

/* Unlike mode_key, this also works on a screen that changes by itself. */
static int mode_typing(const char *keys, int n, char **argv)
{
	double *took = calloc((size_t)n, sizeof(*took));
	struct console co;

	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	for (; *keys != '\0'; keys++) {
		settle(&co, 500);
		key_ms(&co, *keys);
	}
	key_ms(&co, ':');
	for (int i = 0; i < n; i++) {
		double begun = now_ms() + 50 + rand() % 100;

		while (now_ms() < begun)
			console_read(&co, 2);
		begun = now_ms();
		key_ms(&co, i % 2 ? '\177' : '#');
		wait_for(&co, i % 2 ? lacks_echo : has_echo, "a key had no echo");
		took[i] = now_ms() - begun;
	}
	print_spread(took, (size_t)n);
	console_end(&co);
	free(took);
	return 0;
}

static int mode_tour(const char *keys, char **argv)
{
	struct console co;
	double begun = now_ms(), live, cpu;

	console_start(&co, argv);
	wait_for(&co, is_live, "never live");
	live = now_ms() - begun;
	settle(&co, 100);
	cpu = cpu_ms(co.pid);
	type_keys(&co, keys);
	printf("%.1f %.1f %.1f %ld\n", live, cpu, cpu_ms(co.pid) - cpu, peak_kib(co.pid));
	console_end(&co);
	return 0;
}

static double timeval_ms(struct timeval tv)
{
	return (double)tv.tv_sec * 1e3 + (double)tv.tv_usec / 1e3;
}

static int mode_batch(const char *file, char **argv)
{
	int status, out = open(file, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	double begun = now_ms();
	struct rusage used;
	pid_t pid = fork();

	if (pid == 0) {
		if (dup2(out, STDOUT_FILENO) >= 0)
			execv(argv[0], argv);
		_exit(127);
	}
	if (pid < 0 || wait4(pid, &status, 0, &used) < 0 || status != 0)
		die("the command failed");
	printf("%.1f %.1f %ld\n", now_ms() - begun,
	       timeval_ms(used.ru_utime) + timeval_ms(used.ru_stime), used.ru_maxrss);
	return 0;
}

int main(int argc, char **argv)
{
	signal(SIGPIPE, SIG_IGN);
	if (argc >= 3 && strcmp(argv[1], "overview") == 0)
		return mode_overview(argv + 2);
	if (argc >= 3 && strcmp(argv[1], "first") == 0)
		return mode_first(argv + 2);
	if (argc >= 3 && strcmp(argv[1], "sized") == 0)
		return mode_sized(argv + 2);
	if (argc >= 3 && strcmp(argv[1], "judged") == 0)
		return mode_judged(argv + 2, is_judged_overview);
	if (argc >= 3 && strcmp(argv[1], "healthy") == 0)
		return mode_judged(argv + 2, is_healthy_overview);
	if (argc >= 3 && strcmp(argv[1], "live") == 0)
		return mode_live(argv + 2);
	if (argc >= 3 && strcmp(argv[1], "load") == 0)
		return mode_load(argv + 2);
	if (argc >= 6 && strcmp(argv[1], "latency") == 0)
		return mode_latency(argv[2], argv[3], (int)strtol(argv[4], NULL, 10), argv + 5);
	if (argc >= 6 && strcmp(argv[1], "polled") == 0)
		return mode_polled((pid_t)strtol(argv[2], NULL, 10), argv[3], (int)strtol(argv[4], NULL, 10), argv + 5);
	if (argc >= 6 && strcmp(argv[1], "shown") == 0)
		return mode_shown((pid_t)strtol(argv[2], NULL, 10), argv[3], (int)strtol(argv[4], NULL, 10), argv + 5);
	if (argc >= 4 && strcmp(argv[1], "idle") == 0)
		return mode_idle((int)strtol(argv[2], NULL, 10), argv + 3);
	if (argc >= 3 && strcmp(argv[1], "rss") == 0)
		return mode_rss(argv + 2);
	if (argc >= 4 && strcmp(argv[1], "key") == 0)
		return mode_key((int)strtol(argv[2], NULL, 10), argv + 3);
	if (argc >= 5 && strcmp(argv[1], "keys") == 0)
		return mode_keys(argv[2], strtoul(argv[3], NULL, 10), argv + 4);
	if (argc >= 5 && strcmp(argv[1], "typing") == 0)
		return mode_typing(argv[2], (int)strtol(argv[3], NULL, 10), argv + 4);
	if (argc >= 4 && strcmp(argv[1], "tour") == 0)
		return mode_tour(argv[2], argv + 3);
	if (argc >= 4 && strcmp(argv[1], "batch") == 0)
		return mode_batch(argv[2], argv + 3);
	fprintf(stderr, "ptybench: see the head of the source\n");
	return 2;
}
