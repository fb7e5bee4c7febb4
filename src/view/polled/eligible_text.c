/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/eligible_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "view/list/view.h"

void start_order_add(
	struct start_order *order, const struct cluster *cl, const struct partition *pt)
{
	struct ids candidates = health_candidates(pt);

	if (!(pt->flags & PT_OFFLINE) || !behaviour_of(cl)->empties_isr)
		return;
	if (!order->n_waiting)
		order->n_waiting = mem_array(cl->n_brokers + 1, sizeof(*order->n_waiting));
	for (uint32_t i = 0; i < candidates.n; i++) {
		int32_t id = candidates.v[i];

		if (!health_waits_for(cl, pt, id))
			continue;
		uint32_t n = ++order->n_waiting[cluster_broker_place(cl, id)];

		if (n > order->most || (n == order->most && id < order->first)) {
			order->most = n;
			order->first = id;
		}
	}
}

void start_order_fini(struct start_order *order)
{
	mem_free(&order->n_waiting);
}

const char *start_order_text(const struct start_order *order, struct arena *ar)
{
	if (order->most == 0)
		return NULL;
	return arena_printf(ar,
		"Start broker %d first: %s %s waiting for it. If it is lost, see kafops rescue.",
		order->first, str_counted(ar, order->most, "offline partition"),
		order->most == 1 ? "is" : "are");
}

void eligible_describe(struct view *view, const struct topic *tp)
{
	struct start_order order = { 0 };

	for (size_t i = 0; topic_count(&tp->counts, PT_OFFLINE) > 0 && i < tp->n_parts; i++)
		start_order_add(&order, view->cl, &tp->parts[i]);
	if (order.most > 0)
		view_line(view, CELL_NORMAL, "%s", start_order_text(&order, view->page.text));
	start_order_fini(&order);
}
