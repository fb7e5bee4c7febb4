/* SPDX-License-Identifier: Apache-2.0 */
/* Condenses the overview into the cluster's row of the list of clusters, and the pane below it. */
#include <string.h>

#include "base/err.h"
#include "cause_rows.h"
#include "core/cluster/health.h"
#include "core/pattern/policy.h"
#include "overview_survey.h"
#include "view/overview/overview_views.h"
#include "view/text/broker_facts.h"
#include "view/text/version_text.h"
#include "view/work/work.h"
#include "view/zookeeper/session_text.h"

/* The list wraps the lines. The causes leave room for the lines that follow them. */
enum { COLUMNS = 300, CAUSE_LINES = 14, CAUSE_BYTES = 2000, WORK_LINES = 4 };
enum { SLOW_START_MS = 3000 };

struct summary_state {
	struct overview_state overview;
	struct cluster_summary summary;
	size_t n_lines, n_bytes;
	mono_ms opened_at;
};

static void add_line(struct summary_state *state, enum cell_style style, const char *text)
{
	struct cluster_summary *summary = &state->summary;
	size_t size = strlen(text) + 1;

	if (!*text || state->n_lines == SUMMARY_LINES_MAX ||
		state->n_bytes + size >= sizeof(summary->lines))
		return;
	char *line = memcpy(summary->lines + state->n_bytes, text, size);

	for (char *end = line; (end = strchr(end, '\n'));)
		*end = ' ';
	line[size - 1] = '\n';
	summary->line_styles[state->n_lines++] = (uint8_t)style;
	state->n_bytes += size;
}

/* The first text counts. */
static void offer_now(struct summary_state *state, enum cell_style style, const char *text)
{
	struct cluster_summary *summary = &state->summary;

	if (summary->now[0] || !text)
		return;
	str_copy_message(summary->now, sizeof(summary->now), text);
	summary->now_style = (uint8_t)style;
}

static void put_counts(struct cluster_summary *summary, const struct overview_look *look)
{
	const struct cluster *cl = look->cl;

	if (!cluster_was_read(cl))
		return;
	summary->offline = (int32_t)topic_count(&cl->totals, PT_OFFLINE);
	summary->under = (int32_t)topic_count(&cl->totals, PT_UNDER);
	summary->is_whole = cluster_counts_are_whole(cl);
	if (look->dirs.fullest)
		summary->disk_percent = look->dirs.fullest_used / 10;
	if (!cluster_brokers_are_known(cl))
		return;
	summary->brokers = (int32_t)cluster_brokers_expected(cl);
	if (brokers_are_all_lost(cl))
		return;
	summary->brokers_up = (int32_t)cluster_brokers_up(cl);
	for (size_t i = 0; i < cl->n_brokers; i++)
		summary->brokers_up -= cluster_broker_is_silent(cl, cl->brokers[i]);
	if (summary->brokers_up == 0 && summary->headline == HEADLINE_UNKNOWN)
		summary->brokers_up = -1;
}

static void offer_connecting(struct view *view)
{
	struct summary_state *state = view->state;
	dur_ms wait = mono_since(view->cl->now, state->opened_at) / 1000 * 1000;

	if (wait < SLOW_START_MS)
		offer_now(state, CELL_DIM, "connecting");
	else
		offer_now(state, CELL_DEGRADED,
			arena_printf(view->kept, "no answer for %s", UNITS_AGE(wait)));
}

/* NULL: no connection has failed. */
static const char *first_error(const struct cluster *cl, struct arena *ar)
{
	const char *of_session = zktext_last_error(cl, ar);

	if (of_session)
		return of_session;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.error[0])
			return cl->brokers[i]->link.error;
	const char *error = cluster_connect_error(cl);

	/* A narrow row has no room for the words "bootstrap server". */
	for (size_t i = 0; i < cl->bootstrap.n; i++)
		if (cl->bootstrap.v[i].reason_at > 0 && str_same(cl->bootstrap.v[i].error, error))
			return err_unwrap(error);
	return error;
}

/* An unknown verdict comes first, because the causes may be old or of another cluster. */
static void put_doubt(struct view *view)
{
	struct summary_state *state = view->state;
	const struct health_report *report = &state->overview.report;
	const struct cluster *cl = view->cl;
	const char *error = first_error(cl, view->kept);

	if (policy_expects_other_cluster(view->world->policy, cl->cluster_id)) {
		offer_now(state, CELL_WRONG, "WRONG CLUSTER: the profile expects another id");
		add_line(state, CELL_WRONG,
			arena_printf(view->kept, "The profile expects cluster %s, but this is %s.",
				view->world->policy->expected_cluster_id, cl->cluster_id));
	}
	if (report->headline != HEADLINE_UNKNOWN)
		return;
	if (!cluster_was_read(cl) && error)
		offer_now(state, CELL_DEGRADED, error);
	else if (!cluster_was_read(cl))
		offer_connecting(view);
	offer_now(state, CELL_DEGRADED, report->summary);
	if (error && !str_same(error, report->summary))
		add_line(state, CELL_DEGRADED, error);
}

static void put_causes(struct view *view)
{
	struct summary_state *state = view->state;
	struct overview_rows *rows = &state->overview.rows;
	size_t n_left = 0;

	cause_rows_put_effects(rows, view, &state->overview.causes);
	for (size_t i = 0; i < rows->n; i++) {
		const struct overview_line *row = &rows->v[i];
		bool is_title = *row->key != '\0';

		if (state->n_lines >= CAUSE_LINES || state->n_bytes >= CAUSE_BYTES)
			n_left += is_title;
		else
			add_line(state, is_title ? row->text_style : CELL_NORMAL, row->label);
		offer_now(state, row->text_style, row->label);
	}
	if (n_left > 0)
		add_line(state, CELL_NORMAL, str_counted(view->kept, n_left, "more cause"));
}

static void put_losses(struct view *view)
{
	struct summary_state *state = view->state;

	if (!*state->overview.losses)
		return;
	const char *text = arena_printf(view->kept, "Data loss: %s", state->overview.losses);

	offer_now(state, CELL_WRONG, text);
	add_line(state, CELL_WRONG, text);
}

/* "run drain-8: 61 %, 2h left" */
static const char *work_text(const struct work_item *work, struct arena *ar)
{
	const char *percent = "";

	if (work->total > 0)
		percent = arena_printf(ar, "%d %%, ", (int)disk_percent(work->done, work->total));
	return arena_printf(ar, "%s %s: %s%s", work->kind, work->name, percent, work->status);
}

static void put_work(struct view *view)
{
	struct summary_state *state = view->state;
	struct works all = { 0 };
	size_t n = 0;

	works_add_deletions(&all, view);
	works_add_runs(&all, view);
	works_add_moves(&all, view);
	works_add_catch_ups(&all, view);
	for (enum work_state wanted = WORK_STUCK; wanted <= WORK_RUNNING; wanted++) {
		enum cell_style style = wanted == WORK_RUNNING ? CELL_BUSY : CELL_DEGRADED;

		for (size_t i = 0; i < all.n; i++) {
			if (all.v[i].state != wanted || n++ >= WORK_LINES)
				continue;
			offer_now(state, style, work_text(&all.v[i], view->kept));
			add_line(state, style, work_text(&all.v[i], view->kept));
		}
	}
	if (n > WORK_LINES)
		add_line(state, CELL_NORMAL,
			arena_printf(view->kept, "%zu more in progress", n - WORK_LINES));
	mem_free(&all.v);
}

/* What kafops can't check is the same all day, so only the pane says it. */
static void put_findings(struct summary_state *state)
{
	const struct overview_state *overview = &state->overview;
	const struct health_report *report = &overview->report;

	if (report->headline != HEADLINE_HEALTHY)
		offer_now(state, CELL_DEGRADED, report->summary);
	if (*overview->recent)
		offer_now(state, CELL_DIM, overview->recent);
	for (enum health_kind kind = HEALTH_UNCHECKED + 1; kind <= HEALTH_PROBLEM; kind++)
		offer_now(state, CELL_DIM, report->of[kind].text);
	add_line(state, CELL_DIM, report->summary);
	add_line(state, CELL_DIM, overview->recent);
}

static dur_ms age_of(const struct cluster *cl)
{
	if (!cluster_was_read(cl) || !cluster_is_stale(cl))
		return 0;
	return dur_longer(mono_since(cl->now, cluster_as_of(cl)) / 1000, 1) * 1000;
}

static void describe(struct view *view)
{
	struct summary_state *state = view->state;
	const struct health_report *report = &state->overview.report;
	struct cluster_summary *summary = &state->summary;
	struct overview_line counters[OVERVIEW_LINES_MAX];

	arena_clear(view->kept);
	survey_all(view, counters);
	const char *version = cluster_version_text(view->cl, view->kept);

	*summary = SUMMARY_UNKNOWN;
	state->n_lines = state->n_bytes = 0;
	summary->headline = report->headline;
	summary->is_critical = health_is_critical(report);
	summary->is_connected = view->cl->n_links_up > 0;
	summary->has_full_disk = report->of[HEALTH_DIR_FULL].count > 0;
	summary->age = age_of(view->cl);
	str_printf(summary->version, sizeof(summary->version), "%s", version ? version : "");
	put_counts(summary, &state->overview.look);
	put_doubt(view);
	put_causes(view);
	put_losses(view);
	put_work(view);
	put_findings(state);
}

static void open_summary(struct view *view)
{
	struct summary_state *state = view->state;

	state->opened_at = view->cl->now;
	view_resize(view, COLUMNS);
}

const struct cluster_summary *summary_of(const struct view *view)
{
	const struct summary_state *state = view->state;

	return &state->summary;
}

const struct view_type summary_page = {
	.tab = "overview",
	.where = IN_OVERVIEW,
	.state_size = sizeof(struct summary_state),
	.open = open_summary,
	.close = survey_close,
	.is_outdated = survey_is_outdated,
	.describe = describe,
};
