/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/eligible_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "view/list/view.h"
#include "view/text/broker_facts.h"

enum candidate_kind { CANDIDATE_ELIGIBLE, CANDIDATE_LAST_LEADER, CANDIDATE_ISR, CANDIDATE_KINDS };

void start_order_add(
	struct start_order *order, const struct cluster *cl, const struct partition *pt)
{
	struct ids candidates = health_candidates(pt);

	if (!(pt->flags & PT_OFFLINE) || !cl->kraft.is_on)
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

void start_order_add_topic(
	struct start_order *order, const struct cluster *cl, const struct topic *tp)
{
	if (topic_count(&tp->counts, PT_OFFLINE) == 0 || !cl->kraft.is_on)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		start_order_add(order, cl, &tp->parts[i]);
}

void start_order_fini(struct start_order *order)
{
	mem_free(&order->n_waiting);
}

const char *start_order_text(const struct start_order *order, struct arena *ar)
{
	if (order->most == 0)
		return NULL;
	return arena_printf(ar, "Start broker %d first: %s %s waiting for it.", order->first,
		str_counted(ar, order->most, "offline partition"), order->most == 1 ? "is" : "are");
}

static enum candidate_kind kind_of(const struct partition *pt)
{
	if (pt->eligible && pt->eligible->replicas.n > 0)
		return CANDIDATE_ELIGIBLE;
	return pt->eligible && pt->eligible->last_known.n > 0 ? CANDIDATE_LAST_LEADER
							      : CANDIDATE_ISR;
}

static void describe_kind(struct view *view, const struct topic *tp, enum candidate_kind kind)
{
	static const char *const texts[CANDIDATE_KINDS][2] = {
		{ "an eligible leader replica on", "" },
		{ "only the last leader,", ". Records may be lost" },
		{ "the last in-sync replica on", "" },
	};
	struct ids brokers = { 0 };
	struct strbuf sb;
	size_t n = 0;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		struct ids candidates = health_candidates(pt);

		if (!(pt->flags & PT_OFFLINE) || kind_of(pt) != kind)
			continue;
		n += candidates.n > 0;
		for (uint32_t i = 0; i < candidates.n; i++)
			ids_add(&brokers, candidates.v[i]);
	}
	if (n == 0)
		return;
	ids_sort(&brokers);
	strbuf_init(&sb);
	brokers_put(&sb, &brokers);
	view_line(view, kind == CANDIDATE_LAST_LEADER ? CELL_WRONG : CELL_NORMAL, "%s %s %s %s%s.",
		view_counted(view, n, "partition"), n == 1 ? "has" : "have", texts[kind][0], sb.s,
		texts[kind][1]);
	strbuf_fini(&sb);
	ids_fini(&brokers);
}

void eligible_describe(struct view *view, const struct topic *tp)
{
	struct start_order order = { 0 };

	if (topic_count(&tp->counts, PT_OFFLINE) == 0)
		return;
	struct arena *ar = arena_new(0);

	start_order_add_topic(&order, view->cl, tp);
	if (order.most > 0)
		view_line(view, CELL_WRONG, "%s", start_order_text(&order, ar));
	for (enum candidate_kind kind = 0; kind < CANDIDATE_KINDS; kind++)
		describe_kind(view, tp, kind);
	start_order_fini(&order);
	arena_free(&ar);
}
