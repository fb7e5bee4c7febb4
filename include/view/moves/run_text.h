/* SPDX-License-Identifier: Apache-2.0 */
/* What several screens say about a run and its moves. Texts live in `ar`. Pure. */
#ifndef VIEW_MOVES_RUN_TEXT_H
#define VIEW_MOVES_RUN_TEXT_H

#include "core/run/run_list.h"
#include "view/moves/move_text.h"

/* `list` may be NULL in these four, which return NULL if there is no such run. */
const struct run_entry *run_entry_named(const struct run_list *list, const char *id);
const struct run_entry *run_entry_open_at(const struct run_list *list, size_t i);
const struct run_entry *move_owner(const struct run_list *list, const struct move *mv);
const struct run_entry *plan_owner(const struct run_list *list, const struct plan *plan);

/* Its run is paused or stuck, so the move has no time left. `list` may be NULL. */
bool move_is_on_hold(const struct run_list *list, const struct move *mv);
/* `entry` may be NULL. */
bool run_entry_is_open(const struct run_entry *entry);
/* One word. kafops-output(5) has released "paused" and the states of runs that aren't open. */
struct cell run_entry_state(const struct run_entry *entry);
/* The id without date and time. */
const char *run_entry_name(const struct run_entry *entry, struct arena *ar);
/* The sentence that announces the end of a run. */
const char *run_ended_text(const struct run_entry *entry, struct arena *ar);

size_t run_count_started(const struct run *run);
/* "64 of 214 done, 42 moving, 3 to verify, 1 failed" */
const char *run_done_text(const struct run *run, const struct cluster *cl, struct arena *ar);
/* By bytes, or by partitions if there are no bytes or their sum is unknown. */
int run_percent(const struct run *run, const struct progress *pr);
/* "[###-------]  32%" */
struct cell run_bar(
	const struct run *run, const struct progress *pr, int columns, struct arena *ar);
/* "ends 05:10 to 05:45", "ends after 05:10" or "end unknown", in local time. */
const char *run_end_text(const struct progress *pr, wall_ms now, struct arena *ar);
/* "12 MiB/s per broker", "5.0 MiB/s between log dirs", both, or "none". */
const char *run_throttle_text(const struct run *run, struct arena *ar);
/* Why a throttle that varies is what it is, and when it changes next. NULL: it doesn't vary. */
const char *run_timetable_text(const struct run_entry *entry, wall_ms now, struct arena *ar);
const char *run_give_way_text(const struct run_entry *entry, wall_ms now, struct arena *ar);
/* What the throttle is after this process has left the run. NULL: as the operator has set it. */
const char *run_left_throttle_text(const struct run_entry *entry, struct arena *ar);

#endif
