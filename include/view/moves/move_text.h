/* SPDX-License-Identifier: Apache-2.0 */
/* What the list, the page, the overview and `kafops moves` say about moves. Texts live in `ar`. */
#ifndef VIEW_MOVES_MOVE_TEXT_H
#define VIEW_MOVES_MOVE_TEXT_H

#include "core/moves/progress.h"
#include "view/list/view.h"

/* The argument is a move's key. */
extern const struct view_type move_page;

/* What doesn't apply is NULL. */
struct move_advice {
	const char *brief; /* a few words for the list */
	const char *why, *next, *help;
};

struct move_advice move_advice(const struct cluster *cl, const struct move *mv, struct arena *ar);
const char *move_phase_name(enum move_phase phase); /* released, see kafops-output(5) */
/* The first folder in which `path` differs from `other`: "d1" of /data/d1/kafka. */
const char *move_dir_name(struct arena *ar, const char *path, const char *other);
/* "1 > 3" between brokers, "1: d1 > d2" between log dirs. */
const char *move_route_text(const struct move *mv, struct arena *ar);
enum cell_style move_style(const struct move *mv);
struct cell move_meter(const struct move *mv, int columns, struct arena *ar);
/* "26-35m"; NULL if unknown or overdue. */
const char *move_eta_text(struct eta eta, wall_ms now, struct arena *ar);
/* "118 GiB of 240 GiB, 61 MiB/s, 30-41m left", as far as that is known. */
const char *move_progress_text(const struct move *mv, wall_ms now, struct arena *ar);
const char *progress_text(const struct progress *pr, wall_ms now, struct arena *ar);
/* Its two parts. The pace is NULL if both rate and time are unknown. */
const char *progress_bytes_text(const struct progress *pr, struct arena *ar);
const char *progress_pace_text(const struct progress *pr, wall_ms now, struct arena *ar);
/* What a pause can't prevent, as a sentence. `pr` is NULL if the number of copies is unknown. */
const char *progress_floor_text(const struct progress *pr, struct arena *ar);
/* Why moves may be missing from the list, or NULL. */
const char *moves_gap_text(const struct cluster *cl, struct arena *ar);

#endif
