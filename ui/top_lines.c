/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/top_lines.h"

#include <string.h>

#include "base/str.h"
#include "ui/console/console.h"
#include "ui/console/status.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/layout.h"

/* "9lkx3A", "STALE 9999 s", "reading 43 %": what comes after doesn't jump. */
enum { FRAME_CLUSTER_COLUMNS = 6, FRAME_CONN_COLUMNS = 12 };

enum {
	PIECE_NAME,
	PIECE_CLUSTER,
	PIECE_WHERE,
	PIECE_BROKERS,
	PIECE_CTRL,
	PIECE_CONN,
	PIECE_MODE,
	PIECE_CLOCK,
	PIECES
};

struct frame_piece {
	char full[STATUS_WORD_MAX], brief[STATUS_WORD_MAX];
	unsigned style;
};

/* Where it is connected: the whole connect string, or its first server and the chroot. */
static void frame_where(const char *zookeeper, struct frame_piece *fp)
{
	const char *chroot = strchr(zookeeper, '/');
	size_t n = strcspn(zookeeper, ",/");

	str_printf(fp->full, STATUS_WORD_MAX, "%.40s%s", zookeeper,
		strlen(zookeeper) > 40 ? "..." : "");
	str_printf(fp->brief, STATUS_WORD_MAX, "%.*s%s%.20s", n < 24 ? (int)n : 24, zookeeper,
		zookeeper[n] == ',' ? ",.." : "", chroot ? chroot : "");
}

static unsigned frame_tint(const char *tint)
{
	static const char *const tints[] = { "red", "green", "yellow", "blue", "magenta", "cyan" };

	for (unsigned i = 0; tint && i < sizeof(tints) / sizeof(tints[0]); i++)
		if (!strcmp(tint, tints[i]))
			return STYLE_TINT + i;
	return STYLE_STRONG;
}

static void frame_status_texts(const struct console *co, struct frame_piece fp[PIECES])
{
	const struct cluster *cl = session_cluster(co->ss);

	str_printf(fp[PIECE_NAME].full, STATUS_WORD_MAX, "kafops");
	status_name(cl, &co->opt->policy, fp[PIECE_CLUSTER].full, fp[PIECE_CLUSTER].brief);
	fp[PIECE_CLUSTER].style = frame_tint(co->opt->tint);
	frame_where(session_address(co->ss), &fp[PIECE_WHERE]);
	fp[PIECE_BROKERS].style = canvas_style_of(
		status_brokers(cl, fp[PIECE_BROKERS].full, fp[PIECE_BROKERS].brief));
	fp[PIECE_CTRL].style =
		canvas_style_of(status_controller(cl, fp[PIECE_CTRL].full, fp[PIECE_CTRL].brief));
	fp[PIECE_CONN].style =
		canvas_style_of(zktext_state(cl, session_mono(co->ss), fp[PIECE_CONN].full));
	if (session_replay(co->ss).is_replay) { /* the recorded connection is no longer live */
		str_printf(fp[PIECE_CONN].full, STATUS_WORD_MAX, "REPLAY %s",
			UNITS_DUR(session_replay(co->ss).at));
		fp[PIECE_CONN].style = STYLE_STRONG;
	}
	str_printf(fp[PIECE_MODE].full, STATUS_WORD_MAX, "%s", status_mode(cl, &co->opt->policy));
	fp[PIECE_MODE].style = status_operates(cl, &co->opt->policy) ? STYLE_OPERATE : STYLE_NORMAL;
	str_printf(fp[PIECE_CLOCK].full, STATUS_WORD_MAX, "%s", UNITS_CLOCK(session_now(co->ss)));
}

static void frame_status(const struct console *co, const struct layout *lo)
{
	static const struct {
		uint8_t brief_at, drop_at;
	} steps[PIECES] = {
		[PIECE_WHERE] = { 1, 2 },
		[PIECE_NAME] = { 0, 3 },
		[PIECE_CLOCK] = { 0, 4 },
		[PIECE_BROKERS] = { 5, 0 },
		[PIECE_CTRL] = { 6, 8 },
		[PIECE_CONN] = { 7, 0 },
		[PIECE_CLUSTER] = { 9, 0 },
	};
	struct frame_piece fp[PIECES] = { 0 };
	struct layout_piece lp[PIECES] = { 0 };

	frame_status_texts(co, fp);
	for (size_t i = 0; i < PIECES; i++) {
		lp[i].full = canvas_columns(fp[i].full);
		lp[i].brief = fp[i].brief[0] ? canvas_columns(fp[i].brief) : lp[i].full;
		lp[i].brief_at = steps[i].brief_at;
		lp[i].drop_at = steps[i].drop_at;
		lp[i].to_right = i == PIECE_CLOCK;
	}
	if (lp[PIECE_CLUSTER].full < FRAME_CLUSTER_COLUMNS)
		lp[PIECE_CLUSTER].full = lp[PIECE_CLUSTER].brief = FRAME_CLUSTER_COLUMNS;
	if (lp[PIECE_CONN].full < FRAME_CONN_COLUMNS)
		lp[PIECE_CONN].full = FRAME_CONN_COLUMNS;
	layout_line(lp, PIECES, lo->width);
	for (size_t i = 0; i < PIECES; i++)
		if (lp[i].x >= 0)
			canvas_put(lp[i].x, lo->status, lp[i].is_brief ? lp[i].brief : lp[i].full,
				fp[i].style,
				lp[i].is_brief && fp[i].brief[0] ? fp[i].brief : fp[i].full);
}

static void frame_views(struct console *co, const struct layout *lo)
{
	const struct screen *sc = screens_top(&co->st);
	char note[STATUS_TEXT_MAX], brief[STATUS_WORD_MAX];
	int x, w;

	status_replay_state(co->ss, session_cluster(co->ss), session_mono(co->ss), note, brief);
	if (!session_replay(co->ss).is_replay)
		status_dirs_age(session_cluster(co->ss), session_mono(co->ss), note, brief);
	if (sc->frozen) {
		str_printf(
			note, sizeof(note), "PAUSED at %s, P resumes", UNITS_CLOCK(sc->frozen_at));
		str_printf(brief, sizeof(brief), "PAUSED");
	}
	x = tabs_paint(co, lo->views, lo->width - (*brief ? canvas_columns(brief) + 1 : 0));
	w = canvas_columns(note) <= lo->width - x ? canvas_columns(note) : canvas_columns(brief);
	if (w > 0 && w <= lo->width - x)
		canvas_put_right(lo->width - w, lo->views, w,
			sc->frozen ? STYLE_WRONG : STYLE_NORMAL,
			w == canvas_columns(note) ? note : brief);
}

void top_lines_paint(struct console *co, const struct layout *lo)
{
	frame_status(co, lo);
	frame_views(co, lo);
}
