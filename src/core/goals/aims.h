/* SPDX-License-Identifier: Apache-2.0 */
/* The score for the replicas of a placement. Its unit is the copy of a replica of the mean size. */
#ifndef CORE_GOALS_AIMS_H
#define CORE_GOALS_AIMS_H

#include "score.h"

/*
 * In a balance, each replica that may move is a piece. Otherwise the pieces are the replicas that
 * are NOWHERE. Free the score with score_fini.
 */
void aims_init_score(struct score *sc, struct placement *pm, bool is_balance);

#endif
