/* SPDX-License-Identifier: Apache-2.0 */
/* Names the rule that has decided each change of a finished placement. */
#include "base/str.h"
#include "context.h"
#include "core/reassign/measures.h"

static enum plan_reason why_it_leaves(
	const struct goal_context *gc, const struct part *part, int32_t broker)
{
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (re->is_evicted && re->home != NOWHERE && gc->pm.nodes[re->home].id == broker)
			return REASON_CORDONED;
	switch (gc->goal->kind) {
	case GOAL_DRAIN:
		return goal_names(gc->goal, broker) ? REASON_DRAINED : REASON_SURPLUS;
	case GOAL_REPLACE:
		return REASON_REPLACED;
	case GOAL_REPLACE_LOST:
		return REASON_LOST;
	case GOAL_TO:
		return REASON_NO_TARGET;
	case GOAL_FACTOR:
		return REASON_SURPLUS;
	case GOAL_FIX_RACKS:
		return REASON_SHARED_RACK;
	case GOAL_FREE:
		return REASON_FREES_DIR;
	default:
		return REASON_BALANCE;
	}
}

static enum plan_reason what_is_evened(const struct goal_context *gc, const struct replica *re)
{
	if (gc->goal->by_traffic)
		return REASON_EVEN_TRAFFIC;
	switch (re->reason) {
	case MEASURE_TOPIC:
		return REASON_EVEN_TOPIC;
	case MEASURE_BYTES:
	case MEASURE_DIR_BYTES:
		return gc->pm.counts_replicas ? REASON_EVEN_COUNTS : REASON_EVEN_BYTES;
	case MEASURE_REPLICAS:
		return REASON_EVEN_COUNTS;
	case MEASURE_LEADERS:
	case MEASURE_COORDINATORS:
		return REASON_EVEN_LEADERS;
	default:
		return REASON_AS_GOOD;
	}
}

/* The rules in the order of score.c: the first one that leaves no other broker has decided. */
static enum plan_reason why_it_arrives(const struct goal_context *gc, const struct replica *re)
{
	const struct placement *pm = &gc->pm;
	int mates = placement_rack_mates(pm, re, re->node);
	bool has_rival = false;

	if (gc->goal->kind == GOAL_REPLACE && re->only != NOWHERE)
		return REASON_REPLACEMENT;
	if (goal_balances_brokers(gc->goal->kind))
		return what_is_evened(gc, re);
	for (int node = 0; node < pm->n_nodes; node++) {
		if (!placement_accepts(pm, re, node))
			continue;
		if (placement_rack_mates(pm, re, node) <= mates)
			return what_is_evened(gc, re);
		has_rival = true;
	}
	return has_rival || pm->needs_own_rack ? REASON_BEST_RACK : REASON_ONLY_BROKER;
}

void goal_note_dir_reasons(
	struct goal_context *gc, const struct plan_entry *origin, const struct plan_entry *entry)
{
	struct plan_mark mark = { .topic = entry->topic,
		.partition = entry->partition,
		.reason = gc->goal->dir ? REASON_FREES_DIR : REASON_EVEN_DIRS };

	for (size_t i = 0; i < entry->n_replicas; i++) {
		mark.broker = entry->replicas[i];
		bool has_new_dir = !str_same(plan_dir(entry, i), plan_dir_on(origin, mark.broker));

		if (has_new_dir && goal_names(gc->goal, mark.broker))
			plan_marks_append(gc->reasons, mark, gc->plan->ar);
	}
}

void goal_note_reasons(struct goal_context *gc, const struct part *part,
	const struct plan_entry *origin, const struct plan_entry *entry)
{
	struct plan_mark mark = { .topic = entry->topic, .partition = entry->partition };

	if (gc->goal->kind == GOAL_FREE)
		goal_note_dir_reasons(gc, origin, entry);
	for (size_t i = 0; i < origin->n_replicas; i++) {
		if (plan_entry_has(entry, origin->replicas[i]))
			continue;
		mark.broker = origin->replicas[i];
		mark.reason = why_it_leaves(gc, part, mark.broker);
		plan_marks_append(gc->reasons, mark, gc->plan->ar);
	}
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++) {
		if (re->node == NOWHERE || plan_entry_has(origin, gc->pm.nodes[re->node].id))
			continue;
		mark.broker = gc->pm.nodes[re->node].id;
		mark.reason = why_it_arrives(gc, re);
		plan_marks_append(gc->reasons, mark, gc->plan->ar);
	}
}
