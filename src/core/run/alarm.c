/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a run needs a person. */
#include "core/run/alarm.h"

static struct run_alarm alarm_of_limit(const struct run_entry *entry)
{
	static const struct run_alarm alarms[RUN_LIMITS] = {
		[LIMIT_FILL] = { "fill-limit", "waits for disk space",
			"A target log dir has reached its limit." },
		[LIMIT_FULL_DISK] = { "full-disk", "was halted for a full disk",
			"A target log dir filled up during a copy. Free space there, and resume "
			"the run." },
		[LIMIT_THROTTLE_BROKEN] = { "throttle-broken", "has a throttle that doesn't hold",
			"No more partitions start. Set the throttle again to retry, or resume at "
			"your own risk." },
		[LIMIT_THROTTLE_REFUSED] = { "throttle-refused", "can't set its throttle",
			"A broker refuses the throttle, or kafops can't read its config." },
		[LIMIT_THROTTLE_REMAINS] = { "throttle-remains", "can't restore a throttle",
			"A broker still has the run's throttle. Resume the run when the broker "
			"is back, or close the run." },
		[LIMIT_UNCONFIRMED] = { "topics-unconfirmed", "can't identify its topics",
			RUN_UNCONFIRMED },
	};
	const struct driver_status *status = run_entry_status(entry);
	enum run_limit limit = entry->run->limit;
	struct run_alarm alarm = alarms[limit];

	/* Only the driver knows the log dir or the broker. */
	if (!status || !status->blocker)
		return alarm;
	if (limit == LIMIT_FILL || limit == LIMIT_THROTTLE_REFUSED ||
		(limit == LIMIT_FULL_DISK && status->has_full_dir))
		alarm.detail = status->blocker;
	return alarm;
}

static struct run_alarm alarm_of_lost_process(const struct run_process *process, struct arena *ar)
{
	struct run_alarm alarm = { .cause = "driver-died", .brief = "has lost its driver" };

	if (process->failure) {
		alarm.cause = "driver-gave-up";
		alarm.detail = arena_printf(
			ar, "The driver, %s, gave up. %s", process->name, process->failure);
	} else {
		alarm.detail = arena_printf(
			ar, "The driver, %s, was killed, or its host is lost.", process->name);
	}
	return alarm;
}

struct run_alarm run_alarm_of(const struct run_entry *entry, struct arena *ar)
{
	const struct run *run = entry->run;

	if (!run || run->ended_at.ms)
		return (struct run_alarm){ 0 };
	if (!run_entry_has_driver(entry) && run->process.name)
		return alarm_of_lost_process(&run->process, ar);
	if (entry->is_stalled)
		return (struct run_alarm){ .cause = "driver-stalled",
			.brief = "is stalled",
			.detail = arena_printf(ar, RUN_DRIVER_STALLED ".", entry->holder) };
	if (entry->held != HELD_BY_NONE && run_entry_failure(entry))
		return (struct run_alarm){ .cause = "driver-cannot-act",
			.brief = "has a driver that can't act",
			.detail = run_entry_failure(entry) };
	if (run->limit == LIMIT_NONE && run_entry_stuck_text(entry) &&
		run_entry_status(entry)->is_long_stuck)
		return (struct run_alarm){ .cause = "copies-stuck",
			.brief = "is stuck",
			.detail = run_entry_stuck_text(entry) };
	return alarm_of_limit(entry);
}

bool run_needs_person(const struct run_entry *entry)
{
	struct arena *ar = arena_new(0);
	bool has_alarm = run_alarm_of(entry, ar).cause != NULL;

	arena_free(&ar);
	return has_alarm;
}
