/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/eligible_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/rescue/offline.h"
#include "view/list/advice.h"
#include "view/list/view.h"

void start_order_add(
	struct start_order *order, const struct cluster *cl, const struct partition *pt)
{
	if (!(pt->flags & PT_OFFLINE) || !behaviour_of(cl)->empties_isr)
		return;
	if (!order->n_waiting)
		order->n_waiting = mem_array(cl->n_brokers + 1, sizeof(*order->n_waiting));
	order->n_stranded += partition_has_lost_eligible(pt);
	for (uint32_t i = 0; i < pt->n_replicas; i++)
		if (health_waits_for(cl, pt, pt->ids[i]))
			order->n_waiting[cluster_broker_place(cl, pt->ids[i])]++;
}

void start_order_fini(struct start_order *order)
{
	mem_free(&order->n_waiting);
}

const char *start_caution_advice(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	struct start_risk risk = start_risk_of(cl, broker);

	if (risk.n_cut == 0)
		return NULL;
	const char *partitions = str_counted(ar, risk.n_cut, "offline partition");

	if (risk.is_back)
		return arena_printf(ar,
			"{Rescue} before you start broker %d. The start can cut the "
			"newest records of %s from broker %d, the last leader.",
			broker, partitions, risk.last_leader);
	if (risk.is_mutual)
		return arena_printf(ar,
			"Copy the data of broker %d, then start broker %d. That can cut the newest "
			"records of %s, but no order is safe.",
			risk.last_leader, broker, partitions);
	return arena_printf(ar,
		"Don't start broker %d yet: that can cut the newest records of %s. Bring back "
		"broker %d, the last leader, and check again. If it is lost, start broker %d.",
		broker, partitions, risk.last_leader, broker);
}

const char *start_caution(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	return advice_text(NULL, start_caution_advice(cl, broker, ar), ar);
}

const char *lost_eligible_text(size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"Kafka has erased the eligible leader replicas of %s, as it does when "
		"min.insync.replicas changes. Only a rescue gives %s a leader.",
		str_counted(ar, n, "partition"), n == 1 ? "it" : "them");
}

const char *start_order_text(
	const struct start_order *order, const struct cluster *cl, struct arena *ar)
{
	const char *caution = NULL;
	int32_t first = BROKER_NONE;
	uint32_t most = 0;

	for (size_t i = 0; order->n_waiting && i < cl->n_brokers; i++) {
		if (order->n_waiting[i] <= most)
			continue;
		caution = start_caution_advice(cl, cl->brokers[i]->id, ar);
		if (!caution) {
			most = order->n_waiting[i];
			first = cl->brokers[i]->id;
		}
	}
	if (most > 0)
		return arena_printf(ar,
			"Start broker %d first: %s %s waiting for it. If it is lost, {rescue|see "
			"kafops rescue}.",
			first, str_counted(ar, most, "offline partition"),
			most == 1 ? "is" : "are");
	if (!caution && order->n_stranded > 0)
		return arena_printf(ar, "%s {Rescue|see kafops rescue}.",
			lost_eligible_text(order->n_stranded, ar));
	return caution;
}

void eligible_describe(struct view *view, const struct topic *tp)
{
	struct start_order order = { 0 };

	for (size_t i = 0; topic_count(&tp->counts, PT_OFFLINE) > 0 && i < tp->n_parts; i++)
		start_order_add(&order, view->cl, &tp->parts[i]);
	const char *text = start_order_text(&order, view->cl, view->page.text);

	if (text)
		view_line(view, CELL_NORMAL, "%s", advice_text(view, text, view->page.text));
	start_order_fini(&order);
}
