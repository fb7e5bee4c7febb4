/* SPDX-License-Identifier: Apache-2.0 */
/* Starts and replaces the watchers, and reads their reports from one pipe. */
#include "app/clusters/watchers.h"

#include <errno.h>
#include <limits.h>
#include <string.h>

#include "app/exit.h"
#include "base/fd.h"
#include "io/clock.h"
#include "io/shared_logins.h"

enum {
	LATE_MS = 4 * WATCHER_REPORTS_EVERY_MS,
	HANGS_MS = 30000, /* then the watcher is replaced */
	RESTART_FIRST_MS = 1000,
	RESTART_MOST_MS = 30000,
	STARTS_PER_UPDATE = 4 /* so that keys are answered in between */
};

struct watcher_report {
	long pid;
	mono_ms at;        /* it may have waited in the pipe */
	bool awaits_login; /* another cluster has refused the same login */
	struct cluster_summary summary;
};

static_assert(sizeof(struct watcher_report) <= PIPE_BUF, "all watchers write to one pipe");

struct watcher {
	struct cluster_row *row;
	struct profile_child child;
	mono_ms started, reported; /* {0}: never */
	mono_ms start_due;         /* without a process */
	dur_ms backoff;
	bool is_retry; /* until it has connected */
	bool awaits_login;
	char failure[ERR_TEXT_MAX];
};

struct watchers {
	const struct options *opt;
	program_fn *program;
	struct cluster_rows rows;
	struct watcher *v;
	size_t next_start;
	int reports[2];
	bool has_begun, has_news;
	mono_ms now;
	mono_ms awake; /* this process has read the pipe without a long pause since then */
};

struct watchers *watchers_new(const struct options *opt, const struct profiles *profiles,
	program_fn *program, struct err *err)
{
	struct watchers ws = { .opt = opt, .program = program };

	if (pipe2(ws.reports, O_CLOEXEC) != 0) {
		err_set(err, ERR_IO, "no pipe for the watchers: %s", ERRNO_TEXT(errno));
		return NULL;
	}
	fcntl(ws.reports[0], F_SETFL, O_NONBLOCK);
	ws.rows = (struct cluster_rows){ .file = profiles->file,
		.v = mem_array(profiles->n, sizeof(*ws.rows.v)),
		.n = profiles->n };
	ws.v = mem_array(profiles->n, sizeof(*ws.v));
	for (size_t i = 0; i < profiles->n; i++) {
		ws.rows.v[i] = (struct cluster_row){ .name = profiles->v[i].name,
			.is_watched = profiles->v[i].is_watched,
			.summary = SUMMARY_UNKNOWN };
		ws.v[i].row = &ws.rows.v[i];
	}
	return mem_dup(&ws, sizeof(ws));
}

void watchers_free(struct watchers **pp)
{
	struct watchers *ws = *pp;

	if (!ws)
		return;
	for (size_t i = 0; i < ws->rows.n; i++)
		profile_child_stop(&ws->v[i].child);
	close(ws->reports[0]);
	close(ws->reports[1]);
	for (size_t i = 0; i < ws->rows.n; i++)
		profile_child_reap(&ws->v[i].child);
	mem_free(&ws->v);
	mem_free(&ws->rows.v);
	mem_free(pp);
}

const struct cluster_rows *watchers_rows(const struct watchers *ws)
{
	return &ws->rows;
}

void watchers_begin(struct watchers *ws)
{
	ws->has_begun = true;
}

int watchers_fd(const struct watchers *ws)
{
	return ws->reports[0];
}

/* ---- the life of a watcher ---- */

static void set_failure(struct watchers *ws, struct watcher *watcher, const char *text)
{
	str_copy_message(watcher->failure, sizeof(watcher->failure), text);
	watcher->row->failure = watcher->failure;
	ws->has_news = true;
}

static void plan_restart(struct watchers *ws, struct watcher *watcher, const char *reason)
{
	if (mono_since(ws->now, watcher->started) > RESTART_MOST_MS)
		watcher->backoff = 0;
	watcher->backoff = dur_doubled(watcher->backoff, RESTART_FIRST_MS, RESTART_MOST_MS);
	watcher->start_due = (mono_ms){ ws->now.ms + watcher->backoff };
	watcher->is_retry = false;
	set_failure(ws, watcher, reason);
}

static void start(struct watchers *ws, struct watcher *watcher)
{
	struct child_job job = { .opt = ws->opt,
		.program = ws->program,
		.profile = watcher->row->name,
		.role = ROLE_WATCHER,
		.output = ws->reports[1],
		.is_retry = watcher->is_retry };
	struct err err = { 0 };

	watcher->started = ws->now;
	watcher->awaits_login = false;
	if (!profile_child_start(&watcher->child, &job, &err))
		plan_restart(ws, watcher, err.text);
}

static void restart(struct watchers *ws, struct watcher *watcher)
{
	profile_child_reap(&watcher->child);
	*watcher->row = (struct cluster_row){
		.name = watcher->row->name, .is_watched = true, .summary = SUMMARY_UNKNOWN
	};
	*watcher = (struct watcher){ .row = watcher->row };
	ws->has_news = true;
}

void watchers_retry(struct watchers *ws, const char *name)
{
	for (size_t i = 0; i < ws->rows.n; i++) {
		if (!str_same(ws->rows.v[i].name, name))
			continue;
		restart(ws, &ws->v[i]);
		ws->v[i].is_retry = true;
	}
}

static bool is_without_process(const struct watcher *watcher)
{
	return watcher->row->is_watched && watcher->child.pid == 0;
}

/* Goes round, so that watchers that keep failing hold no later row back. */
static void start_due(struct watchers *ws)
{
	int n_started = 0;

	for (size_t n = 0; n < ws->rows.n && n_started < STARTS_PER_UPDATE; n++) {
		struct watcher *watcher = &ws->v[ws->next_start];

		ws->next_start = (ws->next_start + 1) % ws->rows.n;
		if (!is_without_process(watcher) || watcher->start_due.ms > ws->now.ms)
			continue;
		start(ws, watcher);
		n_started++;
	}
}

static void check_processes(struct watchers *ws)
{
	for (size_t i = 0; i < ws->rows.n; i++) {
		struct child_news news = profile_child_check(&ws->v[i].child, NULL);

		if (news.state == CHILD_IS_SUSPENDED)
			set_failure(ws, &ws->v[i], "the process for this cluster is suspended");
		else if (news.state != CHILD_RUNS)
			plan_restart(ws, &ws->v[i], news.reason);
	}
}

static void check_silence(struct watchers *ws, struct watcher *watcher)
{
	struct cluster_row *row = watcher->row;
	mono_ms heard = mono_latest(watcher->started, watcher->reported);
	bool has_process = watcher->child.pid != 0;

	if (has_process && !row->failure && mono_since(ws->now, heard) >= LATE_MS)
		set_failure(ws, watcher, "the process for this cluster doesn't respond");
	if (has_process && mono_since(ws->now, mono_latest(heard, ws->awake)) >= HANGS_MS)
		profile_child_stop(&watcher->child);
	if (row->failure && watcher->reported.ms != 0)
		row->silence = dur_longer(mono_since(ws->now, watcher->reported), 1);
}

/* ---- reports ---- */

void watchers_report(const struct cluster_summary *summary)
{
	struct watcher_report report = {
		.pid = getpid(), .at = clock_mono(), .awaits_login = shared_logins_await_other()
	};

	memcpy(&report.summary, summary, sizeof(*summary));
	fd_write_all(STDOUT_FILENO, (const char *)&report, sizeof(report));
}

/* The login works now. The password may be new, so the others read their files again. */
static void end_retry(struct watchers *ws, struct watcher *retried)
{
	retried->is_retry = false;
	for (size_t i = 0; i < ws->rows.n; i++)
		if (ws->v[i].awaits_login)
			profile_child_stop(&ws->v[i].child);
	for (size_t i = 0; i < ws->rows.n; i++)
		if (ws->v[i].awaits_login)
			restart(ws, &ws->v[i]);
}

static void take_report(
	struct watchers *ws, struct watcher *watcher, const struct watcher_report *report)
{
	struct cluster_row *row = watcher->row;

	ws->has_news |= row->failure != NULL ||
		memcmp(&row->summary, &report->summary, sizeof(row->summary)) != 0;
	memcpy(&row->summary, &report->summary, sizeof(row->summary));
	row->failure = NULL;
	watcher->reported = report->at;
	watcher->awaits_login = report->awaits_login;
	if (watcher->is_retry && report->summary.is_connected)
		end_retry(ws, watcher);
}

static void read_reports(struct watchers *ws)
{
	struct watcher_report report;

	for (size_t n = 0; n < 2 * ws->rows.n; n++) {
		if (read(ws->reports[0], &report, sizeof(report)) != sizeof(report))
			return;
		for (size_t i = 0; i < ws->rows.n; i++)
			if (ws->v[i].child.pid == report.pid)
				take_report(ws, &ws->v[i], &report);
	}
}

bool watchers_update(struct watchers *ws)
{
	mono_ms now = clock_mono();

	if (!ws->has_begun)
		return false;
	if (mono_since(now, ws->now) >= LATE_MS)
		ws->awake = now;
	ws->now = now;
	read_reports(ws);
	if (exit_take_child_news())
		check_processes(ws);
	start_due(ws);
	for (size_t i = 0; i < ws->rows.n; i++)
		check_silence(ws, &ws->v[i]);
	bool has_news = ws->has_news;

	ws->has_news = false;
	return has_news;
}

dur_ms watchers_wait(const struct watchers *ws)
{
	dur_ms wait = ws->has_news ? 0 : WATCHER_REPORTS_EVERY_MS;

	if (!ws->has_begun)
		return -1;
	for (size_t i = 0; i < ws->rows.n; i++)
		if (is_without_process(&ws->v[i]))
			wait = dur_sooner(
				wait, dur_longer(mono_since(ws->v[i].start_due, ws->now), 0));
	return wait;
}
