/* SPDX-License-Identifier: Apache-2.0 */
/* A broker that has never answered is starting, or can't be reached from here. That is no event. */
#include "core/timeline/silences.h"

#include "base/array.h"
#include "core/timeline/causes.h"
#include "subjects.h"

/* Rule L8. */
static void add_event(
	struct timeline *tl, const struct cluster *cl, const struct silence *si, const char *length)
{
	struct timeline_event ev = timeline_event_of(TIMELINE_BROKER_SILENT, si->since);

	ev.broker = si->broker;
	ev.name = subject_host(cl, si->broker);
	ev.after = length;
	struct timeline_entry *same = timeline_find_same(tl, &ev, 0);

	if (!same) {
		timeline_close(tl, timeline_open(tl, &ev));
	} else if (length && !same->ev.after) {
		timeline_set_text(&same->ev.after, length);
		same->is_revision = true;
		timeline_touch(tl, same);
	}
}

/* Rule L7. False: forget the broker until it answers. */
static bool follow(struct silence *si, struct timeline *tl, const struct cluster *cl, wall_ms now)
{
	const struct broker *br = cluster_broker_find(cl, si->broker);

	if (!br || !br->up)
		return false;
	bool is_silent = cluster_broker_is_silent(cl, br);

	if (!si->since.ms && !is_silent)
		return true;
	if (!si->since.ms) {
		si->since = now;
		si->noticed = cl->now;
	}
	dur_ms length = now.ms - si->since.ms;
	bool counts = si->confirmed.ms && now.ms - si->confirmed.ms >= CAUSE_QUIET_MS;

	if (!is_silent && si->is_listed && cluster_broker_accepts(br) == KNOW_UNKNOWN)
		return true;
	if (!is_silent) {
		if (cluster_broker_accepts(br) == KNOW_PRESENT && counts)
			add_event(tl, cl, si, UNITS_DUR(length));
		return false;
	}
	if (!si->confirmed.ms && cluster_last_heard(cl).ms >= si->noticed.ms)
		si->confirmed = now;
	if (counts && length >= CAUSE_LONGEST_MS && !si->is_listed) {
		add_event(tl, cl, si, NULL);
		si->is_listed = true;
	}
	return true;
}

void silences_update(
	struct silences *all, struct timeline *tl, const struct cluster *cl, wall_ms now)
{
	for (size_t i = all->n; i-- > 0;)
		if (!follow(&all->v[i], tl, cl, now))
			array_remove(all->v, all->n, i);
	for (size_t k = 0; k < cl->n_brokers; k++) {
		const struct broker *br = cl->brokers[k];
		size_t at = lower_bound(i, all->n, all->v[i].broker < br->id);
		bool is_followed = at < all->n && all->v[at].broker == br->id;

		if (is_followed || !br->up || cluster_broker_accepts(br) != KNOW_PRESENT)
			continue;
		array_insert(all->v, all->n, at);
		all->v[at] = (struct silence){ .broker = br->id };
	}
}

void silences_fini(struct silences *all)
{
	mem_free(&all->v);
	all->n = 0;
}
