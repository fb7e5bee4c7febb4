/* SPDX-License-Identifier: Apache-2.0 */
#include "view/deletions/deletion_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/types/ids.h"

void deletion_put_counts(struct strbuf *sb, const char *lead, const struct deletions *all)
{
	static const uint8_t order[] = { DELETION_WAITING, DELETION_QUEUED, DELETION_RUNNING, DELETION_FINISHING };
	size_t by_state[DELETION_STATES] = { 0 }, ineligible = 0, unsure = 0, n_listed = 0;

	for (size_t i = 0; all && i < deletions_count(all); i++) {
		const struct deletion *dl = deletions_at(all, i);

		by_state[dl->state]++;
		ineligible += dl->is_ineligible;
		unsure += dl->is_ineligible && dl->ineligible_certainty != CERTAINTY_CERTAIN;
	}
	for (size_t i = 0; i < sizeof(order); i++) {
		if (by_state[order[i]] == 0)
			continue;
		strbuf_printf(sb, "%s%s %s", lead, UNITS_COUNT((int64_t)by_state[order[i]]), deletion_state_name((enum deletion_state)order[i]));
		lead = ", ";
		n_listed += by_state[order[i]];
	}
	/* Other lines count the ineligible replicas, so this line has no second number. */
	if (ineligible > 0)
		strbuf_printf(sb, " (%sineligible%s)", ineligible < n_listed ? "some " : "", unsure > 0 ? "?" : "");
}

size_t deletions_with_strays(const struct deletions *all)
{
	size_t n = 0;

	for (size_t i = 0; all && i < deletions_count(all); i++)
		n += deletions_at(all, i)->strays.n > 0;
	return n;
}

size_t deletion_count_ineligible(const struct deletion *dl)
{
	size_t n = 0;

	for (size_t i = 0; i < dl->n_replicas; i++)
		n += dl->replicas[i].phase == PHASE_WAITING && dl->replicas[i].state == RSM_OFFLINE;
	return n;
}

enum cell_style deletion_state_style(const struct deletion *dl)
{
	switch (dl->state) {
	case DELETION_WAITING:
	case DELETION_RESURRECTED:
	case DELETION_REFUSED:
	case DELETION_MARKER_REMOVED:
		return CELL_WRONG;
	case DELETION_DONE:
	case DELETION_RECREATED:
		return CELL_DIM;
	default:
		return CELL_BUSY;
	}
}

struct cell deletion_meter(const struct deletion *dl, int columns, struct arena *ar)
{
	enum cell_style style = dl->state == DELETION_WAITING ? CELL_DEGRADED : CELL_BUSY;

	if (deletion_state_is_end(dl->state))
		style = CELL_DIM;
	return cell_meter(ar, style, dl->n_by_phase[PHASE_DONE], (int64_t)dl->n_replicas, columns);
}

static const char *space_text(const struct deletion *dl, wall_ms now, struct arena *ar)
{
	return dl->space_free_at.ms > now.ms ? arena_printf(ar, "disk space free in %s", UNITS_DUR(dl->space_free_at.ms - now.ms)) : "";
}

static const char *end_text(const struct deletion *dl, wall_ms now, struct arena *ar)
{
	if (dl->is_unmarked)
		return "no marker seen";
	if ((dl->state == DELETION_DONE || dl->state == DELETION_REFUSED) && !identity_is_known(&dl->identity))
		return "no such topic";
	if (dl->state == DELETION_REFUSED)
		return dl->certainty == CERTAINTY_CERTAIN ? "deletion disabled" : "deletion disabled?";
	if (dl->orphans > 0)
		return arena_printf(ar, "%d orphan replica%s left", dl->orphans, dl->orphans == 1 ? "" : "s");
	return space_text(dl, now, ar);
}

const char *deletion_why_text(const struct deletion *dl, wall_ms now, struct arena *ar)
{
	if (deletion_state_is_end(dl->state) && dl->request_id == 0)
		return end_text(dl, now, ar);
	return dl->why && *dl->why ? dl->why : space_text(dl, now, ar);
}

/* ---- the restart of a broker --------------------------------------------------------------------- */

enum { HOSTS_MAX = 16 }; /* of which one is chosen */

/* Partitions of other topics that stop being served, or written, while the broker is away. */
struct restart { int32_t broker; size_t offline, read_only; };

static size_t find_hosts(const struct cluster *cl, const struct deletion *dl, struct restart hosts[HOSTS_MAX])
{
	size_t n = 0;

	for (size_t i = 0; i < dl->n_replicas && n < HOSTS_MAX; i++) {
		int32_t id = dl->replicas[i].broker;
		size_t at = 0;

		while (at < n && hosts[at].broker != id)
			at++;
		if (at == n && (dl->restart == BROKER_NONE || dl->restart == id) && cluster_broker_alive(cl, id) == KNOW_PRESENT)
			hosts[n++] = (struct restart){ .broker = id };
	}
	return n;
}

static void count_partition(const struct partition *pt, struct restart *hosts, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (!ids_has(pt->isr, pt->n_isr, hosts[i].broker))
			continue;
		hosts[i].offline += pt->n_isr == 1;
		hosts[i].read_only += pt->n_isr > 1 && (pt->flags & PT_AT_MIN);
	}
}

static void count_restarts(const struct cluster *cl, struct restart *hosts, size_t n)
{
	for (size_t i = 0; i < cl->n_topics; i++)
		for (size_t k = 0; k < cl->topics[i]->n_parts && !cl->topics[i]->deleting; k++)
			count_partition(&cl->topics[i]->parts[k], hosts, n);
}

/* The one that does the least harm; another election least of all. */
static const struct restart *best_host(const struct cluster *cl, const struct restart *hosts, size_t n)
{
	const struct restart *best = &hosts[0];

	for (size_t i = 1; i < n; i++) {
		const struct restart *it = &hosts[i];
		bool is_better = it->offline != best->offline ? it->offline < best->offline : it->read_only != best->read_only ? it->read_only < best->read_only :
			best->broker == cl->controller.broker;

		best = is_better ? it : best;
	}
	return best;
}

/* Its host may run it under the new id: started again as it is, it doesn't bring the old one back. */
static const char *returned_text(const struct cluster *cl, const struct deletion *dl, struct arena *ar)
{
	for (size_t i = 0; i < dl->n_blockers; i++) {
		const struct broker *br = dl->blockers[i].kind == BLOCKER_BROKER_DOWN ? cluster_broker_find(cl, dl->blockers[i].broker) : NULL;
		const struct broker *as = br ? cluster_broker_returned_as(cl, br) : NULL;

		if (as)
			return arena_printf(ar, "Broker %d is back under a new id, %d, but the deletion needs the old id. First follow the steps under Other problems in view 1. If the deletion still waits: ", br->id, as->id);
	}
	return "";
}

const char *deletion_act_text(const struct cluster *cl, const struct deletion *dl, struct arena *ar)
{
	struct restart hosts[HOSTS_MAX];
	const struct restart *it;
	const char *text = arena_printf(ar, "%s%s", returned_text(cl, dl, ar), dl->act);
	size_t n;

	if (!(dl->acts & DELETION_ACT_RESTART))
		return text;
	n = find_hosts(cl, dl, hosts);
	if (n == 0 || !cluster_counts_are_whole(cl) || cluster_is_stale(cl))
		return arena_printf(ar, "%s Check before the restart that every partition on the broker has another in-sync replica.", text);
	count_restarts(cl, hosts, n);
	it = best_host(cl, hosts, n);
	if (n > 1)
		text = arena_printf(ar, "%s Broker %d is the best choice.", text, it->broker);
	if (it->offline > 0)
		text = arena_printf(ar, "%s During the restart, %s will be offline, because broker %d has the only in-sync replica.", text,
				    str_counted(ar, it->offline, "partition"), it->broker);
	if (it->read_only > 0)
		text = arena_printf(ar, "%s Producers can't write to %s during the restart (under min ISR).", text, str_counted(ar, it->read_only, "partition"));
	return text;
}

/* ---- replicas ------------------------------------------------------------------------------------ */

const char *deletion_replica_text(const struct deletion_replica *re, struct arena *ar)
{
	const char *doubt = re->phase_certainty == CERTAINTY_CERTAIN ? "" : "?";
	bool has_state = re->state != RSM_UNKNOWN && re->certainty >= CERTAINTY_LIKELY;
	const char *state = has_state ? rsm_state_short((enum rsm_state)re->state) : NULL;

	if (re->phase == PHASE_DONE && *doubt && has_state && re->certainty == CERTAINTY_CERTAIN)
		return arena_printf(ar, "%s, done?", state);
	switch ((enum deletion_phase)re->phase) {
	case PHASE_DONE: return arena_printf(ar, "%s%s", state ? state : "done", doubt);
	case PHASE_WAITING: return arena_printf(ar, "%s%swaiting%s", state ? state : "", state ? ", " : "", doubt);
	case PHASE_RUNNING: return arena_printf(ar, "%s%s", state ? state : "running", doubt);
	case PHASE_NOT_BEGUN: return arena_printf(ar, "not begun%s", doubt);
	default: return "?";
	}
}

enum cell_style deletion_replica_style(const struct deletion_replica *re)
{
	switch ((enum deletion_phase)re->phase) {
	case PHASE_WAITING: return CELL_WRONG;
	case PHASE_RUNNING: return CELL_BUSY;
	case PHASE_DONE: return CELL_NORMAL;
	default: return CELL_DIM;
	}
}

const char *deletion_certainty_text(uint8_t certainty)
{
	return certainty == CERTAINTY_NONE ? "unknown" : certainty_name((enum certainty)certainty);
}
