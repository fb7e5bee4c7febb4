/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Long drains of broker 1, with plans like those of the planner.
 *
 * The floor of a drain is the time that its busiest broker needs at the throttle. A target counts
 * with all that it receives. A sender counts only with the partitions that it led before the drain.
 */
#include <stdlib.h>
#include <sys/param.h>

#include "tests/sim/runs/world.h"

enum { DRAINED = 1, THROTTLE_MB = 10, RETENTION_SECONDS = 3 * 24 * 3600 };

struct drained_part {
	int64_t size;
	int32_t kept[2], target;
	bool is_led;        /* by the drained broker */
	bool has_successor; /* kept[0] takes over as the copy begins */
};

struct drain {
	struct world *w;
	int n_racks; /* 0: the brokers have none */
	int n_kept, n_parts;
	struct drained_part parts[PARTS];
	int64_t sent[BROKERS + 1], received[BROKERS + 1];
};

static bool may_join(const struct drain *dn, const struct drained_part *dp, int32_t id)
{
	for (int i = 0; i < dn->n_kept; i++) {
		bool shares_rack = dn->n_racks && dp->kept[i] % dn->n_racks == id % dn->n_racks;

		if (dp->kept[i] == id || (dp->kept[i] && shares_rack))
			return false;
	}
	return id != DRAINED;
}

static int32_t draw_replica(const struct drain *dn, const struct drained_part *dp)
{
	for (;;) {
		int32_t id = (int32_t)draw(dn->w, 1, dn->w->n_brokers);
		bool is_in_drained_rack = dn->n_racks && id % dn->n_racks == DRAINED;

		if (!is_in_drained_rack && may_join(dn, dp, id))
			return id;
	}
}

static int larger_first(const void *a, const void *b)
{
	const struct drained_part *x = a, *y = b;

	return (x->size < y->size) - (x->size > y->size);
}

/* The partitions of a topic are alike, and the topics differ by up to 64 times. */
static void draw_parts(struct drain *dn)
{
	int64_t topic_size = 0;

	for (int i = 0; i < dn->n_parts; i++) {
		struct drained_part *dp = &dn->parts[i];

		if (i == 0 || !draw(dn->w, 0, 3))
			topic_size = 1000 << draw(dn->w, 0, 6);
		dp->size = topic_size * draw(dn->w, 80, 120) / 100;
		dp->is_led = !draw(dn->w, 0, dn->n_kept);
		for (int k = 0; k < dn->n_kept; k++)
			dp->kept[k] = draw_replica(dn, dp);
	}
	qsort(dn->parts, (size_t)dn->n_parts, sizeof(*dn->parts), larger_first);
}

/* Each copy goes to the emptiest broker. Before the drain, the brokers differ a little. */
static void choose_targets(struct drain *dn)
{
	int64_t stored[BROKERS + 1] = { 0 }, all = 0;

	for (int i = 0; i < dn->n_parts; i++)
		all += dn->parts[i].size;
	EACH_BROKER (dn->w, id)
		stored[id] = draw(dn->w, 0, all / dn->w->n_brokers / 2);
	for (struct drained_part *dp = dn->parts; dp < dn->parts + dn->n_parts; dp++) {
		EACH_BROKER (dn->w, id)
			if (may_join(dn, dp, id) &&
				(!dp->target || stored[id] < stored[dp->target]))
				dp->target = id;
		stored[dp->target] += dp->size;
		dn->received[dp->target] += dp->size;
	}
}

/* Returns the floor's amount: that of the busiest target, or of the busiest leader that stays. */
static int64_t choose_leaders(struct drain *dn)
{
	int64_t most = 0;

	for (struct drained_part *dp = dn->parts; dp < dn->parts + dn->n_parts; dp++)
		dn->sent[dp->kept[0]] += dp->is_led ? 0 : dp->size;
	EACH_BROKER (dn->w, id)
		most = MAX(most, MAX(dn->sent[id], dn->received[id]));
	for (struct drained_part *dp = dn->parts; dp < dn->parts + dn->n_parts; dp++) {
		int32_t first = dp->kept[0], last = dp->kept[dn->n_kept - 1];

		if (!dp->is_led)
			continue;
		if (dn->sent[last] < dn->sent[first]) {
			dp->kept[0] = last;
			dp->kept[dn->n_kept - 1] = first;
		}
		int64_t sent = dn->sent[dp->kept[0]];

		dp->has_successor = sent + dp->size <= most || sent <= dn->sent[DRAINED];
		dn->sent[dp->has_successor ? dp->kept[0] : DRAINED] += dp->size;
	}
	return most;
}

static void add_part(struct drain *dn, const struct drained_part *dp, int64_t mb)
{
	struct world *w = dn->w;
	const char *kept = ids_text(dp->kept, (size_t)dn->n_kept, w->ar);
	const char *now = arena_printf(w->ar, dp->is_led ? "1,%s" : "%s,1", kept);
	const char *then = arena_printf(w->ar, "%s,%d", kept, dp->target);

	if (dp->is_led && !dp->has_successor)
		then = arena_printf(w->ar, "%d,%s", dp->target, kept);
	struct sim_part *pt = layout_add(w, (int)draw(w, 0, 1), now, then, (int)mb);

	pt->writes = pt->bytes / RETENTION_SECONDS;
}

/* Scales the partitions so that the floor is `floor_seconds`. */
static void add_drain(struct drain *dn, int32_t n_brokers, int64_t floor_seconds)
{
	struct world *w = dn->w;
	int64_t floor_mb = floor_seconds * THROTTLE_MB;

	add_brokers(w, n_brokers, 100 * floor_mb);
	add_run(w, THROTTLE_MB, 0);
	w->has_bursts = true;
	w->floor_ms = floor_seconds * SECOND;
	draw_parts(dn);
	choose_targets(dn);
	int64_t floor_size = choose_leaders(dn);

	for (int i = 0; i < dn->n_parts; i++)
		add_part(dn, &dn->parts[i], dn->parts[i].size * floor_mb / floor_size);
}

void drain_of_an_hour(struct world *w, int32_t n_brokers)
{
	struct drain dn = { .w = w, .n_kept = 2 };

	dn.n_racks = draw(w, 0, 1) ? 3 : 0;
	dn.n_parts = (int)draw(w, PARTS / 4, PARTS);
	add_drain(&dn, n_brokers, 3600);
}

/* Without racks, all brokers send and receive. */
void drain_of_minutes(struct world *w)
{
	struct drain dn = { .w = w, .n_kept = 2, .n_parts = 60 };

	add_drain(&dn, 8, 600);
}

/* One copy gets only a fifth of the throttle. */
void drain_on_slow_link(struct world *w)
{
	add_brokers(w, 4, 100000);
	add_run(w, THROTTLE_MB, 0);
	w->copy_speed = THROTTLE_MB * MB / 5;
	for (int i = 0; i < 40; i++)
		layout_add(
			w, 0, i % 2 ? "2,1" : "3,1", i % 2 ? "2,4" : "3,4", (int)draw(w, 200, 400));
}

/* The throttle is high enough for one target to take all slots. */
void drain_with_stalled_target(struct world *w)
{
	add_brokers(w, 5, 1000000);
	add_run(w, 30, 0);
	w->stalled_target = 4;
	w->copies_from = 1500 * SECOND;
	for (int i = 0; i < 90; i++)
		layout_add(w, 0, i % 3 ? "2,1" : "3,1", i % 3 ? "2,4" : "3,5", 900);
}

void ends_other_target_first(struct world *w)
{
	const struct run *run = w->processes->saved;

	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++)
		if (!plan_entry_has(&part->target, w->stalled_target) &&
			part->ended_at.ms - run->started_at.ms > w->copies_from)
			fail(w, "speed: a partition has waited for the stalled target");
}

void ends_inside_forecast(struct world *w)
{
	int64_t time = w->now - w->reached_at[AT_START];

	if (time > w->processes->forecast_ms)
		fail(w, "speed: the run has taken %jd ms, and its forecast was %jd ms",
			(intmax_t)time, (intmax_t)w->processes->forecast_ms);
}
