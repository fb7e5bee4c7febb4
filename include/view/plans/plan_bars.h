/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers before and after a plan, as bars in a side pane. Pure. */
#ifndef VIEW_PLANS_PLAN_BARS_H
#define VIEW_PLANS_PLAN_BARS_H

#include "core/reassign/forecast.h"
#include "core/reassign/plan_edit.h"
#include "view/list/view.h"

enum measure {
	MEASURE_SIZE,
	MEASURE_LED,
	MEASURE_REPLICAS,
	MEASURE_LEADERS,
	MEASURE_LED_SIZE,
	BAR_MEASURES
};
enum { DIR_LABEL_MAX = 256 };

struct broker_bar {
	int32_t id;
	int64_t before, after; /* -1: unknown */
};

struct broker_bars {
	struct broker_bar of[BAR_MEASURES];
};

/* The bytes of the replicas in one log dir. */
struct dir_bar {
	struct broker_bar size;
	char label[DIR_LABEL_MAX];
};

/* Both lists are sorted by broker. */
struct bar_lists {
	const struct broker_bars *brokers;
	const struct dir_bar *dirs;
	size_t n_brokers, n_dirs;
	bool hides_counts; /* of replicas and leaders */
};

/* Lists log dirs only where the size of their broker doesn't show what the plan does. */
struct bar_lists plan_bars_of(const struct plan_editor *ed, struct arena *ar);
/* "1.2T", "1,204" or "?" */
const char *plan_amount_text(const struct view *view, enum measure measure, int64_t amount);
/* Fills the rest of the pane. */
void plan_bars_put(struct view *view, struct bar_lists bars);
/* Writes only the log dirs, and all of them. */
void plan_bars_put_dirs(struct view *view, struct bar_lists bars);

#endif
