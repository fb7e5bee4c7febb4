/* SPDX-License-Identifier: Apache-2.0 */
/* Shared by the scheduler's files: backlog.c, bookings.c, budget.c, load.c and schedule.c. */
#ifndef CORE_RUN_DRIVER_SCHEDULE_H
#define CORE_RUN_DRIVER_SCHEDULE_H

#include "core/run/driver/drive.h"
#include "core/run/small.h"
#include "core/traffic/answers.h"

#define AHEAD_OF_THROTTLE "The copies are ahead of the throttle, so the next partition waits."

enum { SCHEDULE_MS = 1000 };      /* between two choices of partitions */
enum { UNMEASURED_SECONDS = 60 }; /* a log is assumed to hold so much of its unmeasured writes */

/* A lane that the copies of a partition pass, and their bytes in it. */
struct lane_use {
	struct broker_lane *lane;
	int64_t bytes;
};

/* The lane of the leader, and that of each new replica. */
struct lane_uses {
	const struct lane_use *v;
	size_t n;
};

/* backlog.c. `bytes` are those of one copy. The result is valid until the next call. */
struct lane_uses lanes_of(
	struct driver *dr, const struct run_part *part, int32_t leader, int64_t bytes);
/* The same with the present leader. A listed copy may soon pass the next leader's lane too. */
struct lane_uses lanes_of_task(struct driver *dr, const struct task *task, int64_t bytes);
/* The bytes that remain in the fullest lane. That lane decides when the run ends. */
int64_t lanes_most_bytes(const struct lane_uses *lanes);
/* The broker that will send most of a large partition. */
int32_t backlog_sender(const struct driver *dr, const struct task *task);
/* `price` is that of budget_price. */
bool backlog_is_small(const struct driver *dr, const struct task *task, int64_t price);

/* bookings.c. Call the review before each choice of large partitions. */
void bookings_review(struct driver *dr);
/* The partition will have its lanes for itself, so the load of its disks doesn't matter. */
bool bookings_spread(struct driver *dr, const struct task *task);
bool bookings_have_room(struct driver *dr, const struct task *task);
void bookings_add(struct driver *dr, const struct task *task);

/* budget.c. The bytes of one copy if it starts now; -1: the budget can't take the partition. */
int64_t budget_price(struct driver *dr, const struct task *task);
/* The writes per second, already from the first two reports of sizes; -1: unknown. */
int64_t budget_early_writes(const struct driver *dr, const struct task *task);
bool budget_has_room(const struct driver *dr, const struct lane_use *use);
void budget_charge(struct driver *dr, struct task *task, int64_t price);
/* What the budget leaves of the throttle for the lane's listed copies. */
int64_t budget_rest(const struct driver *dr, const struct broker_lane *lane);

/* load.c. The copies that each disk has, while partitions are chosen. All is in dr->scratch. */
struct load;

/* The ends of a partition's copies. */
struct disk_uses {
	struct disk_use *v;
	size_t n;
};

struct load *load_of_tasks(struct driver *dr);
struct disk_uses load_uses(struct load *load, const struct task *task);
void load_add(struct disk_uses uses);
/* The number of copies on the busiest of these disks. */
size_t load_busiest(struct disk_uses uses);
/* These four say why the partition must wait, or return NULL. */
const char *load_why_fetcher_busy(const struct load *load, const struct run_part *part);
const char *load_gate_of_room(struct driver *dr, struct disk_uses uses);
const char *load_gate_of_excess(struct driver *dr, struct disk_uses uses);
const char *load_why_busy(struct driver *dr, struct disk_uses uses);

#endif
