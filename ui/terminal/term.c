/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The story of a stop. [terminal] Ctrl-Z: SIGTSTP to all of the process group, a script we run under among them.
 * SIGTSTP is blocked but while the loop waits. [handler] puts it back; poll returns EINTR. [UI] the loop asks for input,
 * term_next finds it pending: endwin (normal screen, cursor, echo), default action, unblocked: the whole process stands
 * still. A SIGCONT that came since has made the kernel drop the pending SIGTSTP, at whatever moment: no stop, no gap.
 * [shell] fg: the group comes to the foreground, SIGCONT. [UI] goes on; in the foreground: raw-ish modes again, new size,
 * full repaint. By bg or kill -CONT: not in the foreground, the terminal stays the shell's; the next SIGCONT (fg sends
 * one) brings us back here through exit_take_continue.
 * :suspend is the same but for its start: the signal is ours, to the whole group as the terminal's would be.
 * Under a script the shell may have seen that stop and taken the terminal before we gave it back: see term_give_back.
 * SIGSTOP can't be noted beforehand: the terminal is as we left it, or as the shell set it; term_retake handles both.
 */
#include "ui/terminal/term.h"

#include <errno.h>
#include <fcntl.h>
#include <langinfo.h>
#include <locale.h>
#include <poll.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "app/exit.h"
#include "app/options.h"
#include "base/base64.h"
#include "base/err.h"
#include "base/fd.h"
#include "base/log.h"
#include "base/str.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/keymap.h"
#include "ui/terminal/output.h"
#include "ui/terminal/term_keys.h"
#include "ui/terminal/terminfo.h"

#include <curses.h>
#include <term.h> /* last: it makes macros of words such as columns and lines */

enum { TERM_RESTORE_MAX = 512, TERM_NAME_SHOWN = 40 };
/* How long a lone Esc waits for the rest of a sequence. Curses itself stands still for TERM_ESC_MS, and ui/terminal/escape does the rest. */
enum { TERM_ESC_MS = 25, TERM_ESC_USUAL_MS = 100, TERM_ESC_TYPING_MS = 400, TERM_ESC_MAX_MS = 10000 };

#define TERM_FALLBACK "xterm-256color"

static struct {
	SCREEN *scr;
	bool is_up;          /* curses has the terminal */
	bool is_lost;
	bool ascii, color, mouse;
	bool has_second_screen; /* else the console clears its last picture at the end */
	bool pastes;         /* is asked to tell what is pasted */
	struct term_keys keys; /* being read */
	bool resized;
	bool is_unknown;     /* this host lacks TERM, so TERM_FALLBACK is used */
	dur_ms esc_ms;       /* of ESCDELAY; 0: not set */
	bool reports;        /* KAFOPS_REPORT_KEYS is set */
	unsigned n_keys;     /* read since the start */
	char report[48];     /* the last title that term_report sent */
	int saved_stderr;    /* -1: not moved */
	struct termios saved;
	bool has_dialog;     /* Ctrl-C is a key */
	char restore[TERM_RESTORE_MAX];
	size_t restore_len;
} term = { .saved_stderr = -1 };

static const char term_mouse_off[] = "\033[?1000l\033[?1006l", term_paste_off[] = "\033[?2004l";
static const char term_report_off[] = "\033]2;\033\\";

/* ---- the way back ---------------------------------------------------------- */

/* Async-signal-safe: runs in the handler of a crash. */
static void term_emergency(void)
{
	output_abandon();
	if (term.is_up) {
		size_t at = 0;

		/* A terminal that takes nothing must not keep us from ending. */
		fcntl(STDOUT_FILENO, F_SETFL, fcntl(STDOUT_FILENO, F_GETFL) | O_NONBLOCK);
		while (at < term.restore_len) {
			ssize_t n = write(STDOUT_FILENO, term.restore + at, term.restore_len - at);

			if (n > 0)
				at += (size_t)n;
			else if (n == 0 || errno != EINTR)
				break;
		}
		fcntl(STDOUT_FILENO, F_SETFL, fcntl(STDOUT_FILENO, F_GETFL) & ~O_NONBLOCK);
		tcsetattr(STDIN_FILENO, TCSANOW, &term.saved);
	}
	if (term.saved_stderr >= 0)
		dup2(term.saved_stderr, STDERR_FILENO);
}

static int term_collect(int c)
{
	if (term.restore_len < TERM_RESTORE_MAX)
		term.restore[term.restore_len++] = (char)c;
	return c;
}

static void term_collect_text(const char *s)
{
	while (*s)
		term_collect(*s++);
}

static bool term_has(const char *capability)
{
	return tigetstr(capability) && tigetstr(capability) != (char *)-1;
}

static void term_restore_add(const char *capability)
{
	if (term_has(capability))
		tputs(tigetstr(capability), 1, term_collect); /* drops the padding marks */
}

static void term_prepare_restore(void)
{
	term.restore_len = 0;
	term_collect_text(term.mouse ? term_mouse_off : "");
	term_collect_text(term.pastes ? term_paste_off : "");
	term_collect_text(term.reports ? term_report_off : "");
	if (term.color)
		term_restore_add("op");
	term_restore_add("sgr0");
	term_restore_add("cnorm");
	term_restore_add("rmkx");
	term_restore_add(term.has_second_screen ? "rmcup" : "clear");
	term_collect('\r');
}

/* ---- signals ---------------------------------------------------------------- */

/* Blocked while this runs and after: it stays pending until the terminal is given back, or SIGCONT takes it away. */
static void term_on_stop(int sig)
{
	raise(sig);
}

/* It only ends the loop's sleep. Curses would read the size from standard output, which is captured. */
static void term_on_resize(int sig)
{
}

static bool term_is_stop_asked(void)
{
	sigset_t set;

	return sigpending(&set) == 0 && sigismember(&set, SIGTSTP) == 1;
}

static void term_mask(int how, int a, int b)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, a);
	sigaddset(&set, b);
	pthread_sigmask(how, &set, NULL);
}

/* Off: a SIGTSTP has its default action again, and so has one that is pending, once unblocked. */
static void term_catch_stop(bool on)
{
	struct sigaction sa = { 0 };

	sa.sa_handler = on ? term_on_stop : SIG_DFL;
	sigemptyset(&sa.sa_mask);
	sigaction(SIGTSTP, &sa, NULL);
	term_mask(on ? SIG_BLOCK : SIG_UNBLOCK, SIGTSTP, SIGTSTP);
}

/* ---- what goes past curses ------------------------------------------------- */

static void term_write_text(const char *s)
{
	fflush(stdout);
	fd_write_all(STDOUT_FILENO, s, strlen(s));
}

static void term_endwin(void)
{
	output_release();
	if (term.mouse)
		term_write_text(term_mouse_off);
	if (term.pastes)
		term_write_text(term_paste_off);
	if (term.reports) /* first: if the shell takes the terminal meanwhile, SIGTTOU stops endwin */
		term_write_text(term_report_off);
	endwin();
	if (!term.has_second_screen)
		fd_write_all(STDOUT_FILENO, term.restore, term.restore_len);
}

/* ---- up ------------------------------------------------------------------------ */

/* If the folder in TERMINFO doesn't exist, Debian's ncurses silently uses its own folders, so the user would get another description. */
static bool term_may_search(void)
{
	const char *dir = getenv("TERMINFO");

	return !dir || !*dir || access(dir, R_OK) == 0;
}

/* Reads the terminal's description: the host's, or else our own. */
static bool term_find(const char *name)
{
	int ret = 0;

	if (term_may_search() && setupterm(name, STDOUT_FILENO, &ret) == OK)
		return true;
	if (terminfo_use_own(name) && setupterm(name, STDOUT_FILENO, &ret) == OK)
		return true;
	terminfo_forget();
	return false;
}

static bool term_check(struct err *err)
{
	const char *name = getenv("TERM");
	bool can_move;

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
		return err_set(err, ERR_USAGE, "the console needs a terminal, but standard %s isn't one. "
			       "Commands such as `kafops topics` work without a terminal.",
			       isatty(STDIN_FILENO) ? "output" : "input");
	if (!name || !*name)
		return err_set(err, ERR_USAGE, "TERM is %s. Set it to your terminal's type, "
			       "for example: TERM=xterm-256color kafops ...", name ? "empty" : "not set");
	term.is_unknown = !term_find(name);
	if (term.is_unknown && (str_same(name, "dumb") || !term_find(TERM_FALLBACK)))
		return err_set(err, ERR_USAGE, "TERM=%.*s is unknown on this host. Try TERM=xterm-256color.", TERM_NAME_SHOWN, name);
	can_move = term_has("cup");
	del_curterm(cur_term);
	if (!can_move)
		return err_set(err, ERR_USAGE, "TERM=%.*s can't move the cursor, which the console needs. "
			       "Try TERM=xterm-256color.", TERM_NAME_SHOWN, name);
	return true;
}

static void term_choose(const struct options *opt)
{
	const char *no_color = getenv("NO_COLOR"), *reports = getenv("KAFOPS_REPORT_KEYS");

	term.reports = reports && *reports;
	term.ascii = opt->ascii || strcmp(nl_langinfo(CODESET), "UTF-8") != 0;
	term.color = opt->color != COLOR_NEVER;
	if (opt->color == COLOR_AUTO && no_color && *no_color)
		term.color = false;
	term.mouse = !opt->no_mouse; /* and the terminal has one: term_up */
}

static void term_move_stderr(void)
{
	int fd = log_fd();
	int null = fd < 0 ? open("/dev/null", O_WRONLY | O_CLOEXEC) : -1;

	fflush(stderr);
	term.saved_stderr = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
	if (fd < 0)
		fd = null;
	if (fd >= 0)
		dup2(fd, STDERR_FILENO);
	if (null >= 0)
		close(null);
}

static void term_return_stderr(void)
{
	if (term.saved_stderr < 0)
		return;
	fflush(stderr);
	dup2(term.saved_stderr, STDERR_FILENO);
	close(term.saved_stderr);
	term.saved_stderr = -1;
}

static dur_ms term_esc_ms(void)
{
	const char *text = getenv("ESCDELAY");
	int64_t ms;

	return text && str_to_i64(text, TERM_ESC_MS, TERM_ESC_MAX_MS, &ms) ? ms : 0;
}

void term_set_typing(bool is_typing)
{
	dur_ms usual = is_typing ? TERM_ESC_TYPING_MS : TERM_ESC_USUAL_MS;

	term.keys.escape.delay = (term.esc_ms ? term.esc_ms : usual) - TERM_ESC_MS;
}

void term_set_dialog(bool is_open)
{
	struct termios modes;

	if (is_open == term.has_dialog || !term_is_ours() || tcgetattr(STDIN_FILENO, &modes) < 0)
		return;
	modes.c_cc[VINTR] = is_open ? _POSIX_VDISABLE : term.saved.c_cc[VINTR];
	tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	term.has_dialog = is_open;
}

/* Ctrl-S would freeze the screen, and then look like a dead link. */
static void term_ignore_flow_control(void)
{
	struct termios modes;

	if (tcgetattr(STDIN_FILENO, &modes) < 0)
		return;
	modes.c_iflag &= ~(tcflag_t)IXON;
	tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	def_prog_mode();
}

/* Curses sets the modes through standard output, so the capture begins after that. */
static void term_modes(void)
{
	cbreak();
	term.has_dialog = false;
	noecho();
	nonl();
	keypad(stdscr, TRUE);
	nodelay(stdscr, TRUE);
	intrflush(stdscr, FALSE);
	meta(stdscr, TRUE);
	curs_set(0);
	leaveok(stdscr, FALSE);
	scrollok(stdscr, FALSE);
	term_ignore_flow_control();
	term_keys_define(term.mouse);
	if (term.mouse)
		term_write_text("\033[?1000h\033[?1006h");
	if (term.pastes)
		term_write_text("\033[?2004h");
	output_capture();
}

static enum canvas_charset term_charset(void)
{
	if (term.ascii)
		return CHARSET_ASCII;
	return str_starts(termname(), "linux") ? CHARSET_CONSOLE : CHARSET_UNICODE;
}

bool term_up(const struct options *opt, struct err *err)
{
	struct winsize ws = { 0 };

	setlocale(LC_CTYPE, "");
	if (!term_check(err))
		return false;
	if (tcgetattr(STDIN_FILENO, &term.saved) < 0)
		return err_set(err, ERR_IO, "can't read the terminal's modes");
	term_choose(opt);
	use_env(FALSE);
	use_tioctl(TRUE); /* the size from the terminal itself, never from LINES and COLUMNS */
	term_catch_stop(true); /* before newterm, which would put its own handler there */
	sigaction(SIGWINCH, &(struct sigaction){ .sa_handler = term_on_resize }, NULL);
	term.scr = newterm(term.is_unknown ? TERM_FALLBACK : NULL, stdout, stdin);
	terminfo_forget();
	if (!term.scr) {
		term_catch_stop(false);
		ioctl(STDOUT_FILENO, TIOCGWINSZ, &ws);
		return err_set(err, ERR_USAGE, "TERM=%.*s doesn't work at this size (%dx%d). Resize the terminal, or try another TERM.",
			       TERM_NAME_SHOWN, getenv("TERM"), ws.ws_col, ws.ws_row);
	}
	set_escdelay(TERM_ESC_MS);
	term.esc_ms = term_esc_ms();
	term_set_typing(false);
	term.color = term.color && has_colors();
	term.mouse = term.mouse && term_has("kmous");
	/* A terminal of another kind than ANSI's would print what asks for it; of that kind, those that don't know it pass it over. */
	term.pastes = str_starts(tigetstr("cup"), "\033[");
	term.has_second_screen = term_has("rmcup");
	term_prepare_restore();
	term.is_up = true;
	term_move_stderr();
	exit_on_restore(term_emergency);
	/* Until ncurses has resumed once, it flushes after each cursor move (_nc_mvcur). Suspend and
	 * resume now, so that a frame is one write. After start_color, that would reset the palette. */
	endwin();
	refresh();
	if (term.color) {
		start_color();
		use_default_colors();
	}
	term_modes();
	canvas_init(term_charset(), term.color);
	return true;
}

void term_down(void)
{
	if (!term.scr)
		return;
	if (term.is_up && !term.is_lost)
		term_endwin();
	output_abandon();
	term.is_up = false;
	exit_on_restore(NULL);
	term_return_stderr();
	term_catch_stop(false);
	paste_fini(&term.keys.paste);
	delscreen(term.scr);
	term.scr = NULL;
	term.keys = (struct term_keys){ 0 };
	term.report[0] = '\0';
}

/* ---- stop and continue ------------------------------------------------------------ */

static bool term_is_foreground(void)
{
	pid_t pgrp = tcgetpgrp(STDIN_FILENO);

	return pgrp < 0 || pgrp == getpgrp(); /* unknown: not under job control */
}

/* Curses learns the terminal's size. True when it is another. */
static bool term_fit(void)
{
	struct winsize ws;

	if (ioctl(output_terminal_fd(), TIOCGWINSZ, &ws) < 0 || !ws.ws_row || !ws.ws_col ||
	    (ws.ws_row == LINES && ws.ws_col == COLS))
		return false;
	resizeterm(ws.ws_row, ws.ws_col);
	return true;
}

/* Takes the terminal again, whatever state others left it in. */
static void term_retake(void)
{
	if (!term.scr || !term_is_foreground())
		return;
	if (!isendwin())
		term_endwin(); /* stopped by SIGSTOP: curses believes its screen still stands */
	term_fit();
	reset_prog_mode();
	refresh(); /* after endwin: takes the screen again and paints all of it */
	term_modes();
	term.is_up = true;
	term.resized = true;
	term.report[0] = '\0';
}

/* The modes of a terminal that the shell has already are the shell's; of the screen it knows nothing. */
static void term_give_back(void)
{
	if (!term.is_up)
		return;
	output_release();
	if (term_is_foreground())
		term_endwin();
	else
		fd_write_all(STDOUT_FILENO, term.restore, term.restore_len);
	term.is_up = false;
	fflush(stdout);
}

/* A SIGTSTP is pending. */
static void term_stop(void)
{
	struct sigaction stop = { .sa_handler = SIG_DFL }, catch;

	term_give_back();
	sigemptyset(&stop.sa_mask);
	sigaction(SIGTSTP, &stop, &catch);
	term_mask(SIG_UNBLOCK, SIGTSTP, SIGCONT); /* stands still here */
	term_mask(SIG_BLOCK, SIGTSTP, SIGCONT);
	sigaction(SIGTSTP, &catch, NULL);
	exit_take_continue();
	term_retake();
}

void term_suspend(void)
{
	if (!term.is_up)
		return;
	term_give_back(); /* before the shell can know of a stop */
	kill(0, SIGTSTP);
	term_stop();
}

bool term_is_ours(void)
{
	bool is_away = term.is_up && !term.is_lost && !term_is_foreground();

	if (is_away && !term_is_stop_asked())
		term.is_up = false; /* went on in the background after a SIGSTOP: hands off */
	return term.is_up && !term.is_lost && !is_away;
}

bool term_is_lost(void)
{
	return term.is_lost;
}

dur_ms term_wait(void)
{
	return term_fd() >= 0 ? term_keys_wait(&term.keys) : -1;
}

int term_fd(void)
{
	return term.is_up && !term.is_lost ? STDIN_FILENO : -1;
}

/* ---- keys ---------------------------------------------------------------------------- */

/* Nothing came from getch: because there is nothing, or because nothing will ever come again? */
static void term_look_for_end(void)
{
	struct pollfd pfd = { .fd = STDIN_FILENO, .events = POLLIN };
	int waiting = 0;

	if (poll(&pfd, 1, 0) <= 0)
		return;
	if (pfd.revents & (POLLERR | POLLNVAL))
		term.is_lost = true;
	else if ((pfd.revents & (POLLIN | POLLHUP)) && (ioctl(STDIN_FILENO, FIONREAD, &waiting) < 0 || !waiting))
		term.is_lost = getch() == ERR && poll(&pfd, 1, 0) > 0 && (pfd.revents & (POLLHUP | POLLERR | POLLIN)) &&
			(ioctl(STDIN_FILENO, FIONREAD, &waiting) < 0 || !waiting);
}

bool term_next(struct term_event *ev)
{
	*ev = (struct term_event){ .key = KEYS_NONE };
	if (term_is_stop_asked())
		term_stop();
	/* A shell that thinks us running sends no signal with its fg: see also the foreground for itself. */
	if (exit_take_continue() || (!term.is_up && !term.is_lost && term_is_foreground()))
		term_retake();
	if (!term_is_ours())
		return false;
	if (term_fit()) /* getch then returns a KEY_RESIZE */
		canvas_repaint();
	if (term.resized) {
		term.resized = false;
		ev->key = KEYS_RESIZE;
		return true;
	}
	if (term_keys_next(&term.keys, term.ascii, ev)) {
		term.n_keys += ev->key != KEYS_RESIZE;
		return true;
	}
	term_look_for_end();
	return false;
}

void term_report(void)
{
	char text[sizeof(term.report)];

	if (!term.reports || !term_is_ours())
		return;
	str_printf(text, sizeof(text), "\033]2;kafops %u %dx%d\033\\", term.n_keys, COLS, LINES);
	if (strcmp(text, term.report) == 0)
		return;
	memcpy(term.report, text, sizeof(text));
	term_write_text(text);
}

/* ---- what it is ------------------------------------------------------------------------- */

void term_size(int *width, int *height)
{
	/* A SIGWINCH between the last key and the poll is seen here at the latest. */
	if (term_is_ours() && term_fit())
		canvas_repaint();
	*width = COLS;
	*height = LINES;
}

const char *term_note(struct arena *ar)
{
	if (!term.is_unknown)
		return NULL;
	return arena_printf(ar, "TERM=%.*s is unknown on this host, so kafops uses " TERM_FALLBACK ".", TERM_NAME_SHOWN, getenv("TERM"));
}

bool term_is_ascii(void)
{
	return term.ascii;
}

bool term_copy(const char *text, size_t n)
{
	SCOPED_STRBUF(out);

	if (n > TERM_COPY_MAX || !term_is_ours())
		return false;
	strbuf_put(&out, "\033]52;c;");
	base64_write(&out, text, n);
	strbuf_putc(&out, '\a');
	fd_write_all(STDOUT_FILENO, out.s, out.len);
	return true;
}

const char *term_library(void)
{
	return curses_version();
}
