/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers before and after a plan, as bars in a side pane. Pure. */
#ifndef VIEW_PLANS_PLAN_BARS_H
#define VIEW_PLANS_PLAN_BARS_H

#include "core/reassign/forecast.h"
#include "view/list/view.h"

enum measure { MEASURE_SIZE, MEASURE_LED, MEASURE_REPLICAS, MEASURE_LEADERS, BAR_MEASURES };

struct broker_bar {
	int32_t id;
	int64_t before, after; /* -1: unknown */
};

struct broker_bars {
	struct broker_bar of[BAR_MEASURES];
};

struct broker_bars plan_bars_of(const struct forecast_broker *br);
/* "1.2T", "1,204" or "?" */
const char *plan_amount_text(const struct view *view, enum measure measure, int64_t amount);
/* Fills the rest of the pane. The brokers are sorted by id. */
void plan_bars_put(struct view *view, const struct broker_bars *brokers, size_t n_brokers);

#endif
