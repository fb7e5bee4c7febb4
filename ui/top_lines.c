/* SPDX-License-Identifier: Apache-2.0 */
/* Line 1 has the verdict, the cluster, the connection and the mode. Line 2 has the tabs. */
#include "ui/top_lines.h"

#include <string.h>

#include "base/str.h"
#include "core/health/report.h"
#include "ui/console/console.h"
#include "ui/console/status.h"
#include "ui/runs/runs.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/layout.h"
#include "view/clusters/cluster_views.h"

enum { USUAL_WIDTH = 80 };

enum piece_id {
	VERDICT,
	RISKS, /* these two count rows of the list of clusters */
	UNKNOWNS,
	CLUSTER,
	SERVER,
	OUTAGE,
	BROKERS,
	TRAFFIC,
	GROUPS,
	RUN,
	NOTE,
	CONNECTION,
	MODE,
	CLOCK,
	PIECES
};

struct top_piece {
	char full[STATUS_TEXT_MAX];  /* "": not shown */
	char brief[STATUS_WORD_MAX]; /* "": it has no short form */
	unsigned style;
};

static void set_piece(struct top_piece *piece, unsigned style, const char *text)
{
	str_printf(piece->full, sizeof(piece->full), "%s", text);
	piece->style = style;
}

static unsigned tint_style(const char *tint)
{
	static const char *const tints[] = { "red", "green", "yellow", "blue", "magenta", "cyan" };

	for (unsigned i = 0; tint && i < sizeof(tints) / sizeof(tints[0]); i++)
		if (!strcmp(tint, tints[i]))
			return STYLE_TINT + i;
	return STYLE_STRONG;
}

static unsigned verdict_style(const struct health_report *report)
{
	if (report->headline == HEADLINE_HEALTHY)
		return STYLE_BADGE_GOOD;
	if (report->headline == HEADLINE_UNKNOWN)
		return STYLE_BADGE_UNKNOWN;
	return health_is_critical(report) ? STYLE_BADGE_WRONG : STYLE_BADGE_DEGRADED;
}

/* The inputs that cost a pass over the topics don't change the headline, so they are left out. */
static void describe_verdict(const struct console *co, struct top_piece *piece)
{
	const struct world_facts *world = &co->world.facts;
	struct health_input in = { .cl = world->cl,
		.policy = world->policy,
		.problems = world->problems,
		.deletions = world->deletions };
	struct health_report report = health_report_of(&in, co->ar);

	set_piece(piece, verdict_style(&report),
		arena_printf(co->ar, " %s ", headline_word(report.headline)));
}

static void describe_cluster(const struct console *co, struct top_piece pieces[PIECES])
{
	const struct cluster *cl = session_cluster(co->ss);
	enum cell_style of_brokers =
		status_brokers(cl, pieces[BROKERS].full, pieces[BROKERS].brief);

	status_name(cl, &co->opt->policy, pieces[CLUSTER].full, pieces[CLUSTER].brief);
	pieces[CLUSTER].style = tint_style(co->opt->tint);
	if (!co->opt->policy.profile && !session_replay(co->ss).is_replay)
		status_server(session_address(co->ss), pieces[SERVER].full);
	pieces[SERVER].style = STYLE_DIM;
	pieces[BROKERS].style = STYLE_DIM;
	if (cluster_is_stale(cl))
		return;
	pieces[BROKERS].style = canvas_style_of(of_brokers);
	status_outage(cl, pieces[OUTAGE].full);
	pieces[OUTAGE].style = STYLE_WRONG;
	status_traffic(cl, session_now(co->ss), pieces[TRAFFIC].full);
	status_groups(cl, session_now(co->ss), pieces[GROUPS].full, pieces[GROUPS].brief);
	pieces[GROUPS].style = STYLE_DEGRADED;
}

static void describe_time(const struct console *co, struct top_piece pieces[PIECES])
{
	const struct cluster *cl = session_cluster(co->ss);
	struct replay_info replay = session_replay(co->ss);
	struct top_piece *note = &pieces[NOTE], *connection = &pieces[CONNECTION];
	mono_ms now = session_mono(co->ss);
	enum cell_style trouble = zktext_state(cl, now, connection->full);

	if (replay.is_replay) {
		set_piece(connection, STYLE_STRONG,
			arena_printf(co->ar, "REPLAY %s", UNITS_DUR(replay.at)));
		status_replay_state(co->ss, cl, now, note->full, note->brief);
		note->style = trouble ? canvas_style_of(trouble) : STYLE_DIM;
	} else {
		connection->style = trouble ? canvas_style_of(trouble) : STYLE_GOOD;
		status_dirs_age(cl, now, note->full, note->brief);
		note->style = STYLE_DIM;
	}
}

static void describe_clock(const struct console *co, struct top_piece pieces[PIECES])
{
	const struct screen *sc = screens_top(&co->st);
	struct top_piece *note = &pieces[NOTE];

	if (sc->frozen) {
		set_piece(note, STYLE_WRONG,
			arena_printf(
				co->ar, "PAUSED at %s, P resumes", UNITS_CLOCK(sc->frozen_at)));
		str_printf(note->brief, sizeof(note->brief), "PAUSED");
	}
	set_piece(&pieces[CLOCK], STYLE_NORMAL, UNITS_CLOCK(session_now(co->ss)));
}

static void set_total(struct top_piece *piece, unsigned style, size_t n, const char *word)
{
	const char *padding = style >= STYLE_BADGE_GOOD ? " " : "";

	piece->style = style;
	if (n > 0)
		str_printf(
			piece->full, sizeof(piece->full), "%s%zu %s%s", padding, n, word, padding);
}

/* The filter hides no cluster here. */
static void describe_clusters(const struct console *co, struct top_piece pieces[PIECES])
{
	const struct cluster_rows *rows = co->world.facts.clusters;
	size_t n[CLUSTER_UNWATCHED + 1] = { 0 };
	unsigned of_risks = STYLE_BADGE_DEGRADED;

	for (size_t i = 0; i < rows->n; i++) {
		n[cluster_row_rank(&rows->v[i])]++;
		if (cluster_row_rank(&rows->v[i]) == CLUSTER_AT_RISK &&
			rows->v[i].summary.is_critical)
			of_risks = STYLE_BADGE_WRONG;
	}
	set_total(&pieces[VERDICT],
		n[CLUSTER_CRITICAL] > 0 ? STYLE_BADGE_WRONG : STYLE_BADGE_DEGRADED,
		n[CLUSTER_CRITICAL] + n[CLUSTER_UNHEALTHY], "UNHEALTHY");
	set_total(&pieces[RISKS], of_risks, n[CLUSTER_AT_RISK], "AT RISK");
	set_total(&pieces[UNKNOWNS], STYLE_BADGE_UNKNOWN, n[CLUSTER_UNKNOWN], "UNKNOWN");
	if (n[CLUSTER_HEALTHY] + n[CLUSTER_UNWATCHED] == rows->n)
		set_total(&pieces[VERDICT], STYLE_BADGE_GOOD, n[CLUSTER_HEALTHY], "HEALTHY");
	else
		set_total(&pieces[BROKERS], STYLE_GOOD, n[CLUSTER_HEALTHY], "healthy");
	set_total(&pieces[TRAFFIC], STYLE_DIM, n[CLUSTER_UNWATCHED], "not watched");
	if (rows->n == 0)
		set_piece(&pieces[CLUSTER], STYLE_STRONG, " kafops");
	if (co->opt->is_demo)
		set_piece(&pieces[CONNECTION], STYLE_STRONG, "REPLAY");
}

static void describe_mode(const struct console *co, struct top_piece *piece)
{
	bool has_journal = co->world.op.unwritable.code == ERR_NONE;

	if (has_journal && status_operates(session_cluster(co->ss), &co->opt->policy))
		set_piece(piece, STYLE_OPERATE, " OPERATE ");
	else
		set_piece(piece, STYLE_DIM, "READ-ONLY");
}

static void describe_run(struct console *co, struct top_piece *piece)
{
	const struct run_entry *entry = run_entry_open_at(co->runs->list, 0);

	if (!entry)
		return;
	struct cell state = runs_state_or_percent(co, entry);
	const char *more = run_entry_open_at(co->runs->list, 1) ? " and more" : "";

	set_piece(piece, canvas_style_of(state.style),
		arena_printf(
			co->ar, "run %s %s%s", run_entry_name(entry, co->ar), state.text, more));
	str_printf(piece->brief, sizeof(piece->brief), "run %s", state.text);
}

static const char *text_of(const struct top_piece *piece, bool is_brief)
{
	return is_brief && piece->brief[0] ? piece->brief : piece->full;
}

/* The steps in which line 1 gives up room. Only the clock shows that a link is frozen. */
static struct layout_piece steps_of(enum piece_id id)
{
	const struct layout_piece steps[PIECES] = {
		[SERVER] = { .drop_at = 1 },
		[NOTE] = { .brief_at = 2 },
		[RUN] = { .brief_at = 3, .drop_at = 6 },
		[TRAFFIC] = { .drop_at = 4 },
		[GROUPS] = { .brief_at = 5, .drop_at = 7 },
		[BROKERS] = { .brief_at = 8, .drop_at = 12 },
		[OUTAGE] = { .drop_at = 9 },
		[CLUSTER] = { .brief_at = 10 },
		[CLOCK] = { .drop_at = 11 },
		[UNKNOWNS] = { .drop_at = 13 },
		[RISKS] = { .drop_at = 14 },
		[VERDICT] = { .drop_at = 15 },
	};

	return steps[id];
}

static void paint_pieces(const struct top_piece pieces[PIECES], const struct layout *lo)
{
	struct layout_piece places[PIECES];
	const struct top_piece *shown[PIECES];
	size_t n = 0;

	for (enum piece_id id = 0; id < PIECES; id++) {
		int padding = lo->width >= USUAL_WIDTH && id > UNKNOWNS;

		if (!pieces[id].full[0])
			continue;
		places[n] = steps_of(id);
		places[n].full = canvas_columns(text_of(&pieces[id], false)) + padding;
		places[n].brief = canvas_columns(text_of(&pieces[id], true)) + padding;
		places[n].to_right = id >= NOTE;
		shown[n++] = &pieces[id];
	}
	layout_line(places, n, lo->width);
	for (size_t i = 0; i < n; i++) {
		const char *text = text_of(shown[i], places[i].is_brief);

		if (places[i].x >= 0)
			canvas_put(places[i].x, lo->status, canvas_columns(text), shown[i]->style,
				text);
	}
}

void top_lines_paint(struct console *co, const struct layout *lo)
{
	struct top_piece pieces[PIECES] = { 0 }, *note = &pieces[NOTE];
	int room = lo->width;

	describe_mode(co, &pieces[MODE]);
	if (console_lists_clusters(co)) {
		describe_clusters(co, pieces);
		describe_clock(co, pieces);
		paint_pieces(pieces, lo);
		return;
	}
	describe_verdict(co, &pieces[VERDICT]);
	describe_cluster(co, pieces);
	describe_run(co, &pieces[RUN]);
	describe_time(co, pieces);
	describe_clock(co, pieces);
	if (lo->width < USUAL_WIDTH && note->full[0]) {
		room -= canvas_put_right(0, lo->views, lo->width, note->style, note->brief) + 1;
		note->full[0] = '\0';
	}
	paint_pieces(pieces, lo);
	tabs_paint(co, lo->views, room);
}
