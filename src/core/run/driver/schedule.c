/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Chooses the partitions that move next. Under a throttle, large ones take turns on each broker.
 * Otherwise they are spread over the disks. Small ones move next to them, as the budget allows.
 */
#include "schedule.h"

#include <stdlib.h>

#include "base/minmax.h"
#include "core/rates/rates.h"

enum {
	CHOICE = 256,       /* large candidates beyond the free slots */
	BLOCKED_MAX = 2000, /* partitions to look past, while others move */
	SMALL_MAX = 2000,   /* small partitions that move at once */
	PROMPT_MS = 4000,   /* a small copy that takes less shows that the brokers can take more */
	LATE_MS = 8000,     /* much longer ones would tie up the whole budget */
	BATCH_MS = 500,     /* between small batches, so that other requests get a turn */
	HELD_SECONDS = 10,  /* like UNMEASURED_SECONDS, for a log that copies within a second */
	IDLE_BYTES = 64 << 10, /* a smaller partition is assumed to have no writes */
	MEASURE_MS = 30000     /* writes that aren't measured by then never will be */
};

/* A partition whose gates are open. */
struct candidate {
	struct task *task; /* not yet one of the driver's */
	struct disk_uses uses;
	int64_t lane_bytes; /* of its fullest lane */
	size_t rank;        /* by size */
	bool has_own_lanes; /* see bookings_spread */
	bool is_decided;
};

struct part_choice {
	struct driver *dr;
	struct load *load;
	struct rate_shares shares;
	int64_t n_free, n_free_small; /* slots */
	size_t n_blocked;
	bool is_measuring; /* the writes to some large candidate */
	bool books_lanes;  /* see bookings.c */
};

/* ---- the rates of listed copies ---- */

/*
 * Returns the writes in bytes per second, or -1 if unknown. Copies with unknown writes go one at a
 * time, which wastes the throttle if they are short. So a short copy gets an estimate.
 */
static int64_t writes_of(const struct driver *dr, const struct task *task)
{
	int64_t measured =
		rate_whole(rate_of_bytes(dr->cl, task->tp, task->pt, WINDOW_QUOTA).per_s);
	int64_t bytes = task->part->bytes, throttle = run_throttle_now(dr->run);

	if (measured >= 0)
		return measured;
	if (bytes < IDLE_BYTES || drive_is_past(dr, dr->began_at, MEASURE_MS))
		return 0;
	if (bytes < throttle)
		return bytes / HELD_SECONDS;
	int64_t early = budget_early_writes(dr, task);

	if (early < 0 || bytes / QUOTA_WINDOW_SECONDS > throttle)
		return -1;
	return larger(early, bytes / UNMEASURED_SECONDS);
}

/*
 * The last copy of a listed partition ends the move. The others only change the ISR. If the request
 * was lost, the copies have never begun.
 */
static bool copies_may_end_unseen(const struct driver *dr, const struct task *task)
{
	size_t n = 0;

	if (task->part->state == PART_UNKNOWN)
		return true;
	for (size_t i = 0; i < task->part->target.n_replicas; i++)
		n += task_copies_to(task, task->part->target.replicas[i]);
	return !task->tp || (n > 1 && cluster_isr_delay(dr->cl) > 0);
}

static void add_shares(const struct driver *dr, struct rate_shares *sh, const struct task *task)
{
	const struct cluster *cl = dr->cl;
	/* Copies without a known leader share the index after the last broker. */
	struct share_copy copy = { .leader = cl->n_brokers,
		.may_end_unseen = copies_may_end_unseen(dr, task) };

	if (task->pt && task->pt->leader >= 0)
		copy.leader = cluster_broker_place(cl, task->pt->leader);
	copy.has_successor = task->early.is_expected &&
		cluster_broker_alive(cl, task->part->target.replicas[0]) == KNOW_PRESENT;
	if (copy.has_successor)
		copy.successor = cluster_broker_place(cl, task->part->target.replicas[0]);
	if (task->pt)
		copy.writes = writes_of(dr, task);
	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		int32_t id = task->part->target.replicas[i];

		if (!task_copies_to(task, id) || cluster_broker_alive(cl, id) != KNOW_PRESENT)
			continue;
		copy.target = cluster_broker_place(cl, id);
		copy.fetch = broker_fetch_bytes(cluster_broker_find(cl, id));
		if (task->part->bytes >= 0 && task->part->bytes < copy.fetch)
			copy.fetch = task->part->bytes;
		shares_add_copy(sh, copy);
	}
}

void schedule_shares(struct driver *dr, struct rate_shares *sh, bool with_waiting)
{
	const struct cluster *cl = dr->cl;

	shares_init(sh, cl->n_brokers + 1, run_throttle_now(dr->run), dr->run->settings.no_wait);
	if (!sh->throttle)
		return;
	/* Keep a tenth for copies that leave the budget. */
	int64_t least = larger(sh->throttle / 10, 1);

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker_memo *memo = drive_broker(dr, cl->brokers[i]->id);

		sh->limits[i].in = larger(budget_rest(dr, &memo->in), least);
		sh->limits[i].out = larger(budget_rest(dr, &memo->out), least);
		sh->limits[i].backlog = memo->in.work.large_bytes;
	}
	for (size_t i = 0; i < dr->n_tasks; i++) {
		const struct task *task = dr->tasks[i];
		bool counts = with_waiting || task->part->state != PART_WAITING;

		if (counts && !task->budgeted_under && !task->part->has_arrived)
			add_shares(dr, sh, task);
	}
	outflows_limit(dr, sh);
}

/* Gives the partition's copies their shares. If the rates are too low for that, it says why. */
static const char *take_shares(struct part_choice *ch, const struct task *task)
{
	struct rate_shares *sh = &ch->shares;
	size_t first = sh->n;

	if (!sh->throttle || sh->is_final)
		return NULL;
	add_shares(ch->dr, sh, task);
	if (sh->n == first)
		return NULL;
	for (size_t i = first; ch->is_measuring && i < sh->n; i++)
		sh->copies[i].writes = -1;
	enum share_limit limit = shares_admit(sh, first);

	if (limit == SHARE_ADMITTED)
		return NULL;
	if (limit == SHARE_FETCHES)
		return "Some partitions wait, because more at once would exceed the throttle.";
	if (!ch->is_measuring)
		return "With more partitions at once, the producers' writes would use too much of "
		       "the throttle.";
	if (!ch->dr->wait_reason)
		ch->dr->status.is_measuring = true;
	return "kafops measures the producers' writes before it sends more partitions.";
}

/* ---- any partition ---- */

/* True: the gate is closed. The operator may have to act, so the first one becomes the blocker. */
static bool note_gate(struct part_choice *ch, const char *gate)
{
	if (gate && ch->dr->gate.len == 0)
		strbuf_put(&ch->dr->gate, gate);
	return gate != NULL;
}

/* True: the partition must wait. The wait ends by itself, and the first reason is kept. */
static bool note_wait(struct part_choice *ch, const char *why)
{
	if (!ch->dr->wait_reason)
		ch->dr->wait_reason = why;
	return why != NULL;
}

static bool awaits_fetcher(struct part_choice *ch, const struct run_part *part)
{
	return note_wait(ch, load_why_fetcher_busy(ch->load, part));
}

static bool passes_gates(struct part_choice *ch, struct candidate *ca)
{
	struct driver *dr = ch->dr;
	const struct run_part *part = ca->task->part;

	if (!follow_look_up(dr, ca->task)) {
		if (!ca->task->tp && part->state == PART_WAITING)
			note_gate(ch, dr->status.blocker);
		return false;
	}
	const char *gate = gates_of_task(dr, ca->task);

	if (part->state != PART_WAITING || note_gate(ch, gate))
		return false;
	ca->uses = load_uses(ch->load, ca->task);
	return !note_gate(ch, load_gate_of_room(dr, ca->uses));
}

/* False: a gate holds the partition back, or has ended it. */
static bool make_candidate(struct part_choice *ch, struct run_part *part, struct candidate *ca)
{
	*ca = (struct candidate){ .task = arena_alloc(ch->dr->scratch, sizeof(*ca->task)) };
	ca->task->part = part;
	bool is_gated = !passes_gates(ch, ca);

	ch->dr->backlog.is_gated[part - ch->dr->run->parts] = is_gated;
	ch->n_blocked += is_gated;
	return !is_gated;
}

static bool has_searched_enough(const struct part_choice *ch)
{
	return ch->n_blocked > BLOCKED_MAX && ch->dr->n_tasks > 0;
}

static struct task *start(struct part_choice *ch, const struct candidate *ca)
{
	struct task *task = drive_add_task(ch->dr, ca->task->part);

	load_add(ca->uses);
	follow_task(ch->dr, task);
	return task;
}

/* ---- large partitions ---- */

static const char *why_no_rate(struct driver *dr, const struct task *task)
{
	struct lane_uses lanes = lanes_of_task(dr, task, 0);

	for (size_t i = 0; run_throttle_now(dr->run) && i < lanes.n; i++)
		if (budget_rest(dr, lanes.v[i].lane) == 0)
			return AHEAD_OF_THROTTLE;
	return NULL;
}

static bool is_booked_up(const struct part_choice *ch, const struct task *task)
{
	return ch->books_lanes && !bookings_have_room(ch->dr, task);
}

static void try_large(struct part_choice *ch, const struct candidate *ca)
{
	struct driver *dr = ch->dr;

	if (note_gate(ch, load_gate_of_room(dr, ca->uses)) ||
		note_gate(ch, load_gate_of_excess(dr, ca->uses)))
		return;
	if (is_booked_up(ch, ca->task)) {
		note_wait(ch, "Some partitions wait, because their brokers copy other partitions.");
		return;
	}
	if (note_wait(ch, load_why_busy(dr, ca->uses)) || note_wait(ch, why_no_rate(dr, ca->task)))
		return;
	if (awaits_fetcher(ch, ca->task->part) || note_wait(ch, take_shares(ch, ca->task)))
		return;
	if (ch->books_lanes)
		bookings_add(dr, ca->task);
	start(ch, ca);
	ch->n_free--;
}

static int fuller_lane_first(const void *a, const void *b)
{
	const struct candidate *x = a, *y = b;

	if (x->lane_bytes != y->lane_bytes)
		return x->lane_bytes > y->lane_bytes ? -1 : 1;
	return (x->rank > y->rank) - (x->rank < y->rank);
}

/* Adds the partition to the `*n` candidates in `found`, unless a gate holds it back. */
static void gather(
	struct part_choice *ch, struct run_part *part, struct candidate *found, size_t *n)
{
	struct driver *dr = ch->dr;
	struct candidate *ca = &found[*n];

	if (!drive_is_queued(dr, part) || awaits_fetcher(ch, part) || !make_candidate(ch, part, ca))
		return;
	early_election_review(dr, ca->task);
	struct lane_uses lanes = lanes_of(dr, part, backlog_sender(dr, ca->task), 0);

	ca->lane_bytes = lanes_most_bytes(&lanes);
	ca->rank = (*n)++;
	ca->has_own_lanes = ch->books_lanes && bookings_spread(dr, ca->task);
	/* Brokers report at different times. The first to report must not get all slots. */
	ch->is_measuring |= writes_of(dr, ca->task) < 0;
}

/*
 * Finds up to `most` candidates among the largest partitions. Their lanes may all be booked. So it
 * then adds smaller partitions whose lanes are free, to a total of 2 * `most`. Returns the total.
 */
static size_t gather_large(struct part_choice *ch, struct candidate *found, size_t most)
{
	const struct run_backlog *bl = &ch->dr->backlog;
	size_t n = 0, i = 0;

	while (i < bl->n_large && n < most && !has_searched_enough(ch))
		gather(ch, bl->large[i++], found, &n);
	if (!ch->books_lanes)
		return n;
	size_t end = MIN(i + BLOCKED_MAX, bl->n_large);

	for (; i < end && n < 2 * most && !has_searched_enough(ch); i++) {
		struct task task = { .part = bl->large[i] };

		task.pt = part_lookup(ch->dr->cl, &task.part->target);
		if (task.pt && !is_booked_up(ch, &task))
			gather(ch, task.part, found, &n);
	}
	return n;
}

static void choose_large(struct part_choice *ch)
{
	struct driver *dr = ch->dr;
	const struct run_settings *settings = &dr->run->settings;
	bool orders_by_lane = run_throttle_now(dr->run) && !settings->plan.parallel;
	size_t most = MIN((size_t)ch->n_free + CHOICE, dr->backlog.n_large);

	ch->books_lanes = orders_by_lane && !settings->no_wait;
	if (ch->books_lanes)
		bookings_review(dr);
	struct candidate *found = arena_alloc(dr->scratch, (2 * most + 1) * sizeof(*found));
	size_t n = gather_large(ch, found, most);
	size_t n_undecided = n;

	schedule_shares(dr, &ch->shares, true);
	if (orders_by_lane)
		qsort(found, n, sizeof(*found), fuller_lane_first);
	/* Each pass allows more copies per disk. */
	for (size_t per_disk = 0; n_undecided > 0 && ch->n_free > 0; per_disk += 1 + per_disk / 16)
		for (struct candidate *ca = found; ca < found + n && ch->n_free > 0; ca++) {
			if (ca->is_decided ||
				(!ca->has_own_lanes && load_busiest(ca->uses) > per_disk))
				continue;
			try_large(ch, ca);
			ca->is_decided = true;
			n_undecided--;
		}
	shares_fini(&ch->shares);
}

/* ---- small partitions ---- */

/* A lane saves up for the first partition that it can't take. Only tiny ones may pass that one. */
static bool fits_budget(struct part_choice *ch, const struct small_part *small)
{
	const char *why = AHEAD_OF_THROTTLE;
	bool fits = true;
	struct lane_uses lanes = lanes_of(ch->dr, small->part, small->leader, small->price);

	for (size_t i = 0; i < lanes.n; i++) {
		struct budget *budget = &lanes.v[i].lane->budget;
		bool has_room = budget_has_room(ch->dr, &lanes.v[i]);

		if (!has_room && budget->portion == 0)
			why = "The small partitions wait for large ones, which need the whole "
			      "throttle.";
		budget->is_saving |= !has_room;
		fits &= small->is_tiny ? has_room : !budget->is_saving;
	}
	return !note_wait(ch, fits ? NULL : why);
}

/* `small` is from the last review, which is good enough to rule a partition out. */
static void try_small(struct part_choice *ch, struct small_part small)
{
	struct driver *dr = ch->dr;
	struct candidate ca;

	if (awaits_fetcher(ch, small.part))
		return;
	if (!dr->backlog.is_gated[small.part - dr->run->parts] && !fits_budget(ch, &small))
		return;
	if (!make_candidate(ch, small.part, &ca))
		return;
	small.leader = ca.task->pt->leader;
	small.price = budget_price(dr, ca.task);
	if (!backlog_is_small(dr, ca.task, small.price))
		return;
	if (note_gate(ch, load_gate_of_excess(dr, ca.uses))) {
		ch->n_blocked++;
		return;
	}
	bool is_budgeted = small.price >= 0;

	if (is_budgeted && !fits_budget(ch, &small))
		return;
	if (!is_budgeted && note_wait(ch, load_why_busy(dr, ca.uses)))
		return;
	struct task *task = start(ch, &ca);

	task->has_small_slot = !dr->run->settings.plan.parallel;
	if (is_budgeted)
		budget_charge(dr, task, small.price);
	ch->n_free_small--;
}

/* Log-dir requests go first, so a new batch would delay the unsent batch. */
static bool has_unsent_batch(const struct driver *dr)
{
	for (size_t i = 0; i < dr->n_tasks; i++) {
		const struct task *task = dr->tasks[i];

		if (task->budgeted_under && task->part->state == PART_WAITING &&
			!drive_is_past(dr, task->added_at, LATE_MS))
			return true;
	}
	return false;
}

/* Small partitions go in few and large requests. */
static bool is_batch_due(const struct part_choice *ch)
{
	struct driver *dr = ch->dr;

	if (!run_throttle_now(dr->run))
		return ch->n_free_small >= SMALL_MAX / 2;
	if (drive_is_past(dr, dr->started_at, BATCH_MS))
		return !has_unsent_batch(dr);
	dr->schedule_at.ms = dr->started_at.ms + BATCH_MS;
	return false;
}

static void choose_small(struct part_choice *ch)
{
	struct driver *dr = ch->dr;
	const struct run_backlog *bl = &dr->backlog;

	if (dr->run->settings.plan.parallel)
		ch->n_free_small = ch->n_free;
	for (size_t i = 0; i < dr->n_brokers; i++)
		dr->brokers[i]->in.budget.is_saving = dr->brokers[i]->out.budget.is_saving = false;
	for (size_t i = 0; i < bl->n_small && ch->n_free_small > 0 && !has_searched_enough(ch); i++)
		if (drive_is_queued(dr, bl->small[i].part))
			try_small(ch, bl->small[i]);
}

/*
 * A broker creates the logs of a batch before it starts any copy, so a large batch leaves the
 * throttle unused. Small partitions therefore earn more slots only while they arrive promptly.
 */
void schedule_note_arrival(struct driver *dr, const struct task *task)
{
	if (!task->has_small_slot || !task->answered_at.ms)
		return;
	dur_ms time = mono_since(dr->now, task->answered_at);

	if (time < PROMPT_MS && RUN_PARALLEL + dr->n_earned_slots < SMALL_MAX)
		dr->n_earned_slots++;
	if (time > LATE_MS && dr->n_earned_slots > 0)
		dr->n_earned_slots--;
}

/* ---- both ---- */

static void count_free_slots(struct part_choice *ch)
{
	const struct driver *dr = ch->dr;
	uint32_t parallel = dr->run->settings.plan.parallel;

	ch->n_free = parallel ? parallel : RUN_PARALLEL;
	ch->n_free_small =
		run_throttle_now(dr->run) ? RUN_PARALLEL + dr->n_earned_slots : SMALL_MAX;
	for (size_t i = 0; i < dr->n_tasks; i++) {
		if (dr->tasks[i]->has_small_slot)
			ch->n_free_small -= dr->tasks[i]->holds_slot;
		else
			ch->n_free -= dr->tasks[i]->holds_slot;
	}
}

void schedule_tasks(struct driver *dr)
{
	struct part_choice ch = { .dr = dr };

	if (!drive_is_past(dr, dr->schedule_at, 0))
		return;
	dr->schedule_at.ms = dr->now.ms + SCHEDULE_MS;
	count_free_slots(&ch);
	bool wants_large = dr->backlog.n_large > 0 && ch.n_free > 0;
	bool wants_small = dr->backlog.n_small > 0 && is_batch_due(&ch);
	/* Between two batches, the reasons why small partitions wait still hold. */
	bool is_between_batches =
		run_throttle_now(dr->run) && dr->backlog.n_small > 0 && !wants_small;

	if (!is_between_batches) {
		dr->is_at_fill_limit = dr->lacks_room = dr->status.is_measuring = false;
		dr->wait_reason = NULL;
		strbuf_clear(&dr->gate);
	}
	if (wants_large || wants_small)
		ch.load = load_of_tasks(dr);
	if (wants_large)
		choose_large(&ch);
	if (wants_small)
		choose_small(&ch);
}
