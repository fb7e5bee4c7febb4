/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Draws the one line that shows a run's progress in a terminal.
 *
 * The cursor rests at the start of the line. So erasing from there to the end of the screen also
 * removes an echoed "^C", and the rows into which a narrowed terminal has wrapped the line.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "reassign.h"

#define ERASE "\r\033[J"

enum { DEFAULT_COLUMNS = 80, BAR_MIN = 4, BAR_MAX = 40 };

static volatile sig_atomic_t is_drawn;

/* The reader of a pipe, such as a pager, may write to the same terminal. */
bool reassign_line_works(void)
{
	const char *term = getenv("TERM");
	struct stat out;

	return term && *term && !str_same(term, "dumb") && tcgetpgrp(STDERR_FILENO) == getpgrp() &&
		fstat(STDOUT_FILENO, &out) == 0 && !S_ISFIFO(out.st_mode) && !S_ISSOCK(out.st_mode);
}

bool reassign_line_is_drawn(void)
{
	return is_drawn;
}

void reassign_line_erase(void)
{
	if (is_drawn)
		fd_write_all(STDERR_FILENO, ERASE, sizeof(ERASE) - 1);
	is_drawn = false;
}

/* Without the last column, where some terminals wrap. */
static int count_columns(void)
{
	struct winsize size;
	bool is_known = ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;

	return (is_known ? size.ws_col : DEFAULT_COLUMNS) - 1;
}

static const char *with_piece(const char *line, const char *piece, int columns, struct arena *ar)
{
	const char *longer = arena_printf(ar, "%s  %s", line, piece);

	return (int)strlen(longer) <= columns ? longer : line;
}

/* All of it is ASCII. */
static const char *line_text(
	struct reassign *re, const struct run_entry *entry, int columns, struct arena *ar)
{
	const struct run *run = entry->run;
	struct progress pr = progress_of(re->job->world.moves, NULL, entry, re->job->now);
	int bar = columns / 7 < BAR_MAX ? columns / 7 : BAR_MAX;
	const char *line = run_bar(run, &pr, bar > BAR_MIN ? bar : BAR_MIN, ar).text, *whole;

	line = with_piece(line, pr.stuck ? "stuck" : run_entry_state(entry).text, columns, ar);
	line = with_piece(line,
		arena_printf(ar, "%zu of %zu done", run->by_state[PART_DONE], run->n_parts),
		columns, ar);
	if (pr.sum.total == 0 && pr.has_all_sizes)
		return line;
	line = with_piece(line, run_end_text(&pr, re->job->now, ar), columns, ar);
	whole = with_piece(line, progress_text(&pr, re->job->now, ar), columns, ar);
	if (whole != line || pr.sum.rate < 0)
		return whole;
	return with_piece(line, arena_printf(ar, "%s/s", UNITS_BYTES(pr.sum.rate)), columns, ar);
}

void reassign_line_draw(struct reassign *re, const struct run_entry *entry, struct arena *ar)
{
	int columns = count_columns();
	const char *text =
		arena_printf(ar, ERASE "%.*s\r", columns, line_text(re, entry, columns, ar));

	is_drawn = true;
	fd_write_all(STDERR_FILENO, text, strlen(text));
}
