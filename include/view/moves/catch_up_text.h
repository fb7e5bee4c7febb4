/* SPDX-License-Identifier: Apache-2.0 */
/* What the progress pane and a broker's page say about a catch-up. Texts live in `ar`. */
#ifndef VIEW_MOVES_CATCH_UP_TEXT_H
#define VIEW_MOVES_CATCH_UP_TEXT_H

#include "core/moves/catch_up.h"
#include "view/moves/move_text.h"

struct progress catch_up_progress(const struct catch_up *catch_up);
/* "61 MiB/s, 30-41m left", or why there is no time. */
const char *catch_up_pace_text(const struct catch_up *catch_up, wall_ms now, struct arena *ar);
/* "limited by its follower throttle, 5.0 MiB/s"; NULL without a throttle. */
const char *catch_up_throttle_text(
	const struct catch_up *catch_up, int32_t broker, struct arena *ar);

#endif
