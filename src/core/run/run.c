/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a run from a plan, and the plan that undoes a run. */
#include <string.h>

#include "base/array.h"
#include "base/ascii.h"
#include "base/str.h"
#include "core/reassign/plan_goal.h"
#include "core/run/part.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "core/throttles/throttle_advice.h"

enum { ID_GOAL_MAX = 32 };

const char *const part_state_names[PART_STATES] = { "waiting", "submitted", "unknown", "copying",
	"in-sync", "done", "refused", "failed", "cancelled" };
const char *const run_mode_names[] = { "active", "paused", "stopping", "cancelling" };

static const char *make_id(struct arena *ar, const char *goal, wall_ms now)
{
	char at[UNITS_TEXT_MAX];
	SCOPED_STRBUF(id);

	goal_put_short_name(&id, goal, ID_GOAL_MAX);
	for (size_t i = 0; i < id.len; i++)
		id.s[i] = str_lower(id.s[i]);
	strbuf_putc(&id, '-');
	for (const char *c = units_rfc3339(at, now); *c && *c != '.'; c++)
		if (*c != '-' && *c != ':')
			strbuf_putc(&id, *c == 'T' ? '-' : *c);
	return strbuf_to_arena(&id, ar);
}

static const char *copy_text(struct arena *ar, const char *text)
{
	return text ? arena_strdup(ar, text) : NULL;
}

static struct run *begin(const char *goal, size_t n_parts, const struct cluster *cl, wall_ms now)
{
	struct run *run = mem_zalloc(sizeof(*run));

	run->ar = arena_new(0);
	run->id = make_id(run->ar, goal, now);
	run->goal = plan_goal_read(goal, run->ar);
	run->cluster_id = copy_text(run->ar, cl->cluster_id);
	run->started_at = run->watched_until = now;
	run->parts = mem_array(n_parts + 1, sizeof(*run->parts));
	run->gen = 1;
	return run;
}

static void add_part(struct run *run, const struct plan_entry *target, const struct cluster *cl)
{
	const struct topic *tp = cluster_topic_find(cl, target->topic);
	const struct partition *pt = part_lookup(cl, target);
	struct run_part *part = &run->parts[run->n_parts];
	const char *dirs[REPLICAS_MAX];
	int32_t ids[REPLICAS_MAX];
	struct plan_entry original = { NULL, ids, dirs, .partition = target->partition };

	if (!pt)
		return;
	original.n_replicas = partition_origin(pt, ids);
	for (size_t i = 0; i < original.n_replicas; i++)
		dirs[i] = part_logs(cl, target, ids[i]).dir;
	size_t n_copies = part_count_copies(&(struct run_part){ *target, .original = original });

	if (n_copies == 0 && part_is_at(pt, target) &&
		!plan_entry_demotes(target, pt, &run->goal.demoted))
		return;
	bool shares_topic = run->n_parts > 0 && str_same(part[-1].target.topic, tp->name);
	const char *topic = shares_topic ? part[-1].target.topic : arena_strdup(run->ar, tp->name);
	int64_t size = plan_partition_bytes(cl, tp, pt);
	struct plan_entry bare = { NULL, target->replicas, target->dirs, .partition = pt->id,
		.n_replicas = target->n_replicas };

	part->target = plan_entry_copy(&bare, topic, run->ar);
	part->original = plan_entry_copy(&original, topic, run->ar);
	part->identity = tp->identity;
	for (size_t i = 0; i < target->n_replicas; i++)
		part->reuses_old_copy |=
			plan_old_copy(cl, tp, pt, target->replicas[i]) != OLD_COPY_NONE;
	while (n_copies-- > 0)
		part->bytes = size < 0 ? -1 : disk_bytes_plus(part->bytes, size);
	part->is_cancelling = run->only_cancels;
	part->state = run->only_cancels ? PART_COPYING : PART_WAITING;
	run->by_state[part->state]++;
	run->n_parts++;
}

void run_take_settings(struct run *run, const struct run_settings *settings, wall_ms now)
{
	struct dir_size *sizes = mem_array(settings->plan.n_sizes + 1, sizeof(*sizes));

	for (size_t i = 0; i < settings->plan.n_sizes; i++) {
		sizes[i] = settings->plan.sizes[i];
		sizes[i].path = copy_text(run->ar, sizes[i].path);
	}
	mem_free(&run->settings.plan.sizes);
	run->settings = *settings;
	run->settings.plan.sizes = sizes;
	run->settings.plan.accept = copy_text(run->ar, settings->plan.accept);
	run->settings.plan.timetable = copy_text(run->ar, settings->plan.timetable);
	run->settings.plan.give_way = copy_text(run->ar, settings->plan.give_way);
	run->settings.plan.zone = settings->plan.zone ? copy_text(run->ar, settings->plan.zone)
						      : timetable_local_zone(now, run->ar);
}

struct run *run_new(const struct plan *plan, const struct cluster *cl,
	const struct run_settings *settings, wall_ms now)
{
	struct run *run = begin(plan->goal.text, plan->n, cl, now);

	run_take_settings(run, settings, now);
	run->refuses_outages = true;
	run->refuses_losses = true;
	run->refuses_leaders = true;
	for (size_t i = 0; i < plan->n; i++)
		add_part(run, &plan->v[i], cl);
	goal_count_staying(run, cl);
	return run;
}

struct run *run_new_cancel(const struct plan *partitions, const struct cluster *cl, wall_ms now)
{
	struct plan *moving = part_list_moving(partitions, cl);
	struct run *run = begin("cancel", moving->n, cl, now);
	const char *dirs[REPLICAS_MAX];
	int32_t ids[REPLICAS_MAX];

	run->mode = RUN_CANCELLING;
	run->only_cancels = run->settings.no_elect = true;
	for (size_t at = 0; at < moving->n; at++) {
		struct plan_entry target = moving->v[at];

		target.n_replicas = partition_target(part_lookup(cl, &target), ids);
		for (size_t i = 0; i < target.n_replicas; i++)
			dirs[i] = part_logs(cl, &target, ids[i]).future_dir;
		target.replicas = ids;
		target.dirs = dirs;
		add_part(run, &target, cl);
	}
	plan_free(&moving);
	return run;
}

void run_free(struct run **pp)
{
	if (!*pp)
		return;
	mem_free(&(*pp)->parts);
	mem_free(&(*pp)->rates);
	mem_free(&(*pp)->topics);
	mem_free(&(*pp)->notes);
	mem_free(&(*pp)->uncleaned);
	mem_free(&(*pp)->staying);
	mem_free(&(*pp)->groups);
	mem_free(&(*pp)->settings.plan.sizes);
	arena_free(&(*pp)->ar);
	mem_free(pp);
}

const struct run_part *run_find(const struct run *run, const char *topic, int32_t partition)
{
	struct plan_entry key = { .topic = topic, .partition = partition };
	size_t at = lower_bound(i, run->n_parts, plan_entry_cmp(&run->parts[i].target, &key) < 0);

	if (at == run->n_parts || plan_entry_cmp(&run->parts[at].target, &key) != 0)
		return NULL;
	return &run->parts[at];
}

const struct run_part *run_find_topic(const struct run *run, const char *topic)
{
	size_t at =
		lower_bound(i, run->n_parts, topic_name_cmp(run->parts[i].target.topic, topic) < 0);

	return at < run->n_parts && str_same(run->parts[at].target.topic, topic) ? &run->parts[at]
										 : NULL;
}

bool run_saw_replica(const struct run *run, struct replica_name what, const struct identity *topic)
{
	const struct run_part *part = run_find(run, what.topic, what.partition);

	if (!part || !identity_same(&part->identity, topic))
		return false;
	if (part_adds(part, what.broker))
		return part->has_arrived || (part->is_accepted && !part->reuses_old_copy);
	return plan_entry_has(&part->original, what.broker);
}

/* The log dir to return to, unless the run has left the replica alone. */
static const char *dir_to_restore(const struct run_part *part, size_t at)
{
	for (size_t i = 0; i < part->target.n_replicas; i++)
		if (part->target.replicas[i] == part->original.replicas[at] &&
			!plan_dir(&part->target, i))
			return NULL;
	if (!plan_can_name_dir(part->target.topic, part->target.partition))
		return NULL;
	return plan_dir(&part->original, at);
}

static bool may_have_moved(const struct run_part *part)
{
	return part->state != PART_WAITING && (part->state <= PART_DONE || part->has_arrived);
}

bool run_can_undo(const struct run *run)
{
	for (size_t i = 0; run->ended_at.ms != 0 && i < run->n_parts; i++)
		if (may_have_moved(&run->parts[i]) &&
			(run->parts[i].state != PART_CANCELLED ||
				!part_keeps_replicas(&run->parts[i])))
			return true;
	return false;
}

static bool is_unidentified(const struct run_part *part, const struct topic *tp)
{
	return tp && identity_is_known(&tp->identity) &&
		!identity_is_comparable(&tp->identity, &part->identity);
}

const struct run_part *run_unidentified(const struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; run->mode != RUN_CANCELLING && i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state == PART_WAITING &&
			is_unidentified(part, cluster_topic_find(cl, part->target.topic)))
			return part;
	}
	return NULL;
}

void run_adopt_topics(struct run *run, const struct cluster *cl)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct topic *tp = cluster_topic_find(cl, run->parts[i].target.topic);

		if (tp && !identity_is_comparable(&tp->identity, &run->parts[i].identity))
			identity_adopt(&run->parts[i].identity, &tp->identity);
	}
	run->is_unconfirmed = false;
}

struct plan *run_inverse(const struct run *run, const struct cluster *cl)
{
	const struct topic *reported = NULL;
	bool is_warned = false;
	struct plan *plan = plan_new();
	const char *dirs[REPLICAS_MAX];

	plan->goal = plan_goal_undo(&run->goal, plan->ar);
	for (size_t at = 0; at < run->n_parts; at++) {
		const struct run_part *part = &run->parts[at];
		struct plan_entry entry = part->original;

		if (!may_have_moved(part))
			continue;
		const struct topic *tp = cluster_topic_find(cl, entry.topic);

		if (is_unidentified(part, tp) && !is_warned) {
			plan_report(plan, NULL, SEVERITY_WARNING, "topics-unconfirmed",
				"Can't tell whether topics such as %s were recreated after the "
				"run, because there is no topic id to compare. The undo also moves "
				"a recreated topic, if its replicas are as the run left them.",
				tp->name);
			is_warned = true;
		}
		if (topic_replaces(tp, &part->identity)) {
			if (tp != reported)
				plan_report(plan, NULL, SEVERITY_WARNING, "left-out",
					"The plan leaves out topic %s, which was recreated after "
					"the run.",
					tp->name);
			reported = tp;
			continue;
		}
		for (size_t i = 0; i < entry.n_replicas; i++)
			dirs[i] = dir_to_restore(part, i);
		entry.dirs = dirs;
		entry.from = part->target.replicas;
		entry.n_from = part->target.n_replicas;
		plan_append(plan, &entry);
	}
	return plan;
}

int64_t run_rate_mean(const struct run_rate *rate)
{
	double mean = rate->copy_ms > 0 ? (double)rate->copied * 1000 / (double)rate->copy_ms : -1;

	return mean < (double)INT64_MAX ? (int64_t)mean : INT64_MAX;
}

int64_t run_rate_peak(const struct run_rate *rate)
{
	return rate->peak > 0 && rate->peak > run_rate_mean(rate) ? rate->peak
								  : run_rate_mean(rate);
}

bool run_rate_has_value(const struct run_rate *rate, int64_t value)
{
	for (size_t i = 0; rate && value && i < RUN_RATE_VALUES; i++)
		if (rate->values[i] == value)
			return true;
	return false;
}

bool run_needs_continue(const struct run *run)
{
	return run->mode == RUN_PAUSED ||
		(run->mode == RUN_ACTIVE && run->is_throttle_broken &&
			run->by_state[PART_WAITING] > 0);
}

bool run_awaits_confirmation(const struct run *run)
{
	return run->is_unconfirmed && run->by_state[PART_WAITING] > 0;
}

const char *run_resume_options(const struct run *run)
{
	if (run_awaits_confirmation(run))
		return run_needs_continue(run) ? " --same-topics --continue" : " --same-topics";
	return run_needs_continue(run) ? " --continue" : "";
}

const char *run_noted_blocker(const struct run *run)
{
	for (size_t i = run->n_notes; i-- > 0;)
		if (run->notes[i].kind >= NOTE_BLOCKED)
			return run->notes[i].kind == NOTE_BLOCKED ? run->notes[i].text : NULL;
	return NULL;
}

struct run_note *run_note(struct run *run, wall_ms at, enum severity severity, const char *fmt, ...)
{
	va_list ap;

	if (run->n_notes >= RUN_NOTES_MAX) {
		array_remove(run->notes, run->n_notes, RUN_NOTES_MAX / 2);
		run->notes[RUN_NOTES_MAX / 2].severity = SEVERITY_INFO;
		run->notes[RUN_NOTES_MAX / 2].kind = NOTE_EVENT;
		run->notes[RUN_NOTES_MAX / 2].user = NULL;
		run->notes[RUN_NOTES_MAX / 2].text = "Some lines are left out here.";
	}
	va_start(ap, fmt);
	*array_push(run->notes, run->n_notes, run->cap_notes) =
		(struct run_note){ at, severity, .text = arena_vprintf(run->ar, fmt, ap) };
	va_end(ap);
	run->n_noted++;
	run->gen++;
	return &run->notes[run->n_notes - 1];
}

const char *run_order_text(const struct run_order *order, struct arena *ar)
{
	static const char *const verbs[] = {
		[ORDER_THROTTLE] = "set the throttle to",
		[ORDER_DIR_THROTTLE] = "set the log-dir throttle to",
		[ORDER_PAUSE] = "pause the run",
		[ORDER_CONTINUE] = "resume the run",
		[ORDER_STOP] = "stop after the partitions that are moving",
		[ORDER_CANCEL] = "cancel the run",
		[ORDER_CANCEL_FULL] = "cancel the copies into full log dirs",
		[ORDER_CLOSE] = "close the run",
		[ORDER_SAME_TOPICS] = "confirm that the topics were not recreated",
		[ORDER_TIMETABLE] = "set the timetable to",
		[ORDER_GIVE_WAY] = "give way to",
	};
	const char *verb = verbs[order->verb];

	if (order->verb == ORDER_THROTTLE || order->verb == ORDER_DIR_THROTTLE)
		return arena_printf(ar, "%s %s", verb,
			order->rate > 0 ? throttle_rate_text(order->rate, ar) : "none");
	if (order->verb == ORDER_TIMETABLE || order->verb == ORDER_GIVE_WAY)
		return arena_printf(ar, "%s %s", verb, order->text ? order->text : "none");
	if (order->verb == ORDER_CANCEL && order->topic)
		return arena_printf(ar, "cancel the move of %s:%d", order->topic, order->partition);
	return verb;
}

bool run_follows_order(const struct run *run, const struct run_order *order)
{
	const struct plan_settings *settings = &run->settings.plan;

	switch (order->verb) {
	case ORDER_THROTTLE:
		return settings->throttle == order->rate;
	case ORDER_DIR_THROTTLE:
		return settings->dir_throttle == order->rate;
	case ORDER_TIMETABLE:
		return str_same(settings->timetable, order->text);
	case ORDER_GIVE_WAY:
		return str_same(settings->give_way, order->text);
	case ORDER_PAUSE:
		return run->mode == RUN_PAUSED || run->ended_at.ms != 0;
	case ORDER_CONTINUE:
		return run->mode == RUN_ACTIVE;
	case ORDER_STOP:
		return run->mode != RUN_ACTIVE || run->ended_at.ms != 0;
	default:
		return true;
	}
}

bool run_verb_changes_rates(enum run_verb verb)
{
	return verb == ORDER_THROTTLE || verb == ORDER_DIR_THROTTLE || verb == ORDER_PAUSE ||
		verb == ORDER_CONTINUE || verb == ORDER_TIMETABLE || verb == ORDER_GIVE_WAY;
}

struct run_group *run_blocking_group(const struct run *run)
{
	for (size_t i = 0; i < run->n_groups; i++)
		if (run_group_blocks(&run->groups[i]))
			return &run->groups[i];
	return NULL;
}

bool run_has_varying_rate(const struct run *run)
{
	if (!plan_is_paced(&run->settings.plan) || run->ended_at.ms || run->mode == RUN_PAUSED)
		return false;
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].setting != THROTTLE_DIR_RATE && !run->rates[i].is_restored)
			return true;
	return false;
}
