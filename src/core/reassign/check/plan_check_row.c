/* SPDX-License-Identifier: Apache-2.0 */
/* Compares one entry of a plan with the cluster: what it changes, and what it copies where. */
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/configs/retention.h"
#include "core/rates/rates.h"
#include "core/removal/succession.h"
#include "core/run/small.h"
#include "plan_check_impl.h"

/* Lists up to this length are examined even if the cluster has fewer brokers. */
enum { SHORT_LIST = 32 };

struct log {
	const char *dir; /* NULL: unknown */
	int64_t bytes;
};

static struct log log_on(const struct entry_diff *df, int32_t broker)
{
	const struct broker *br = cluster_broker_find(df->cl, broker);
	const struct disk_replica *re =
		br && br->disks ? disks_replica(br->disks, df->tp->name, df->pt->id, false) : NULL;

	if (!re)
		return (struct log){ NULL, -1 };
	return (struct log){ br->disks->dirs[re->dir].path, re->size_bytes };
}

bool diff_adds(const struct entry_diff *df, size_t replica)
{
	return df->pt && !ids_has(df->present, df->n_present, df->entry->replicas[replica]);
}

bool diff_changes_dir(const struct entry_diff *df, size_t replica)
{
	const char *dir = plan_dir(df->entry, replica);

	return dir && df->pt && !diff_adds(df, replica) &&
		!str_same(dir, log_on(df, df->entry->replicas[replica]).dir);
}

const char *diff_final_dir(const struct entry_diff *df, size_t replica)
{
	const char *dir = plan_dir(df->entry, replica);

	return dir ? dir : log_on(df, df->entry->replicas[replica]).dir;
}

bool diff_can_lead(const struct entry_diff *df, size_t replica)
{
	int32_t id = df->entry->replicas[replica];

	return cluster_broker_alive(df->cl, id) != KNOW_ABSENT &&
		(diff_adds(df, replica) ||
			(ids_has(df->pt->isr, df->pt->n_isr, id) &&
				!health_is_in_offline_dir(df->cl, df->tp, df->pt, id)));
}

/* A run elects a leader only if the plan changes the preferred leader, or demotes a broker. */
bool diff_keeps_leader(const struct entry_diff *df)
{
	bool keeps_preferred = df->n_present > 0 && df->present[0] == df->entry->replicas[0];

	return keeps_preferred && plan_entry_has(df->entry, df->pt->leader) &&
		!plan_entry_demotes(df->entry, df->pt, &df->ck->plan->goal.demoted);
}

static enum plan_change change_of(const struct entry_diff *df)
{
	const struct plan_entry *entry = df->entry;

	if (!df->is_valid || df->n_added > 0 || entry->n_replicas != df->n_present)
		return PLAN_MOVE;
	if (!ids_same(entry->replicas, entry->n_replicas, df->present, df->n_present))
		return PLAN_ORDER;
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (diff_changes_dir(df, i))
			return PLAN_DIR;
	return plan_entry_demotes(entry, df->pt, &df->ck->plan->goal.demoted) ? PLAN_LEADER
									      : PLAN_NONE;
}

/* Without an override the leader's setting counts, so the new preferred leader comes first. */
static int32_t min_isr_of(const struct entry_diff *df)
{
	struct partition after = { .leader = df->entry->replicas[0] };
	int32_t min_isr = cluster_min_isr(df->cl, df->tp, &after);

	return min_isr >= 0 ? min_isr : cluster_min_isr(df->cl, df->tp, df->pt);
}

void diff_init(struct entry_diff *df, const struct plan_check *ck, const struct plan_entry *entry)
{
	arena_clear(ck->scratch);
	df->ck = ck;
	df->cl = ck->fa->cl;
	df->entry = entry;
	df->requested = plan_find(ck->requested, entry->topic, entry->partition);
	df->tp = cluster_topic_find(df->cl, entry->topic);
	df->pt = topic_partition_find(df->tp, entry->partition);
	df->n_present = df->pt ? partition_target(df->pt, df->present) : 0;
	df->is_too_long = entry->n_replicas > SHORT_LIST && entry->n_replicas > df->cl->n_brokers;
	df->is_valid = df->pt && entry->n_replicas > 0 && !df->is_too_long;
	df->n_added = 0;
	for (size_t i = 0; df->is_valid && i < entry->n_replicas; i++) {
		df->is_valid = !ids_has(entry->replicas, i, entry->replicas[i]);
		df->n_added += diff_adds(df, i);
	}
	df->change = change_of(df);
	df->min_isr = df->is_valid ? min_isr_of(df) : -1;
	df->stops = df->is_valid && health_move_stops(df->cl, df->tp, df->pt, df->n_added);
}

static void add_step(
	struct plan_check *ck, struct check_row *row, int type, int32_t broker, struct log log)
{
	const struct broker *br = cluster_broker_find(ck->fa->cl, broker);

	if (type == STEP_ADD || type == STEP_DIR_IN) {
		row->marks |= 1 << (type == STEP_ADD ? MARK_ADDS : MARK_CHANGES_DIR);
		row->marks |= (log.bytes < 0) << MARK_UNSIZED;
		row->bytes = row->bytes < 0 || log.bytes < 0
			? -1
			: disk_bytes_plus(row->bytes, log.bytes);
	}
	if (!br)
		return;
	if (log.dir && !disks_dir(br->disks, log.dir))
		log.dir = NULL;
	row->steps[row->n_steps++] =
		(struct log_step){ log.bytes, broker, loads_dir(ck->loads, broker, log.dir), type };
}

static void add_steps(struct plan_check *ck, struct check_row *row, const struct entry_diff *df)
{
	const struct plan_entry *entry = df->entry;
	int64_t bytes = df->n_added ? plan_partition_bytes(df->cl, df->tp, df->pt) : 0;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		int32_t id = entry->replicas[i];

		if (diff_adds(df, i)) {
			add_step(ck, row, STEP_ADD, id, (struct log){ plan_dir(entry, i), bytes });
		} else if (diff_changes_dir(df, i)) {
			struct log log = log_on(df, id);

			add_step(ck, row, STEP_DIR_OUT, id, log);
			log.dir = plan_dir(entry, i);
			add_step(ck, row, STEP_DIR_IN, id, log);
		}
	}
	for (size_t i = 0; i < df->n_present; i++)
		if (!plan_entry_has(entry, df->present[i]))
			add_step(ck, row, STEP_REMOVE, df->present[i], log_on(df, df->present[i]));
}

static size_t most_steps(const struct entry_diff *df)
{
	size_t n_kept = (size_t)df->entry->n_replicas - df->n_added;
	size_t n = df->n_added + (df->n_present - n_kept);

	for (size_t i = 0; i < df->entry->n_replicas; i++)
		if (plan_dir(df->entry, i) && !diff_adds(df, i))
			n += 2;
	return n;
}

static bool is_unread(const struct entry_diff *df)
{
	return !df->pt && !fact_is_known(df->tp ? &df->tp->node : &df->cl->topics_fact);
}

static bool is_blocked(const struct check_row *row)
{
	static const bool blocks[KINDS] = {
		[KIND_UNKNOWN_BROKER] = true,
		[KIND_BROKER_DOWN] = true,
		[KIND_NEW_REPLICA_BLOCKED] = true,
		[KIND_DEAD_REPLICA] = true,
		[KIND_OUT_OF_SYNC] = true,
		[KIND_NO_LEADER] = true,
	};

	for (size_t i = 0; row->change == PLAN_MOVE && i < row->n_kinds; i++)
		if (blocks[row->kinds[i]])
			return true;
	return false;
}

static void add_traffic(struct check_row *row, const struct entry_diff *df)
{
	int64_t writes =
		rate_whole(rate_of_bytes(df->ck->fa->cl, df->tp, df->pt, WINDOW_SAMPLE).per_s);

	row->writes = writes > 0 && df->pt->leader >= 0 ? writes : 0;
	row->actual_now = df->pt->leader;
	row->actual_then = diff_keeps_leader(df) ? df->pt->leader : row->leader_then;
}

/* Kafka itself replaces only a leader that leaves the list. */
static uint32_t leader_marks(const struct entry_diff *df)
{
	if (df->entry->replicas[0] == df->pt->leader || diff_keeps_leader(df))
		return 0;
	if (df->ck->fa->has_no_election && plan_entry_has(df->entry, df->pt->leader))
		return 1 << MARK_LEADER_STAYS;
	return 1 << MARK_NEW_LEADER;
}

/* Offsets that the check hasn't read rarely forbid the election. */
static bool can_elect_early(const struct entry_diff *df)
{
	int32_t first = df->entry->replicas[0];

	if (df->n_added == 0 || diff_adds(df, 0) || first == df->pt->leader)
		return false;
	if (first == df->present[0] &&
		!plan_entry_demotes(df->entry, df->pt, &df->ck->plan->goal.demoted))
		return false;
	struct newcomer nc = newcomer_of(df->ck->defaults, df->tp, df->pt, first);

	return succession_of(&nc) != SUCCESSION_UNSAFE;
}

bool row_elects_early(const struct plan_check *ck, const struct check_row *row, int64_t throttle)
{
	int64_t bytes = 0;

	if (!(row->marks & 1 << MARK_ELECTS_EARLY) || ck->fa->has_no_early_election)
		return false;
	for (size_t i = 0; i < row->n_steps; i++)
		if (row->steps[i].type == STEP_ADD)
			bytes = disk_bytes_plus(bytes, row->steps[i].bytes);
	return !copies_are_small(bytes, throttle);
}

struct check_row *row_new(struct plan_check *ck, size_t at)
{
	struct report rp = { 0 };
	struct entry_diff df;
	struct check_row *row;
	size_t n_steps;

	diff_init(&df, ck, &ck->plan->v[at]);
	check_entry_rules(&rp, &df);
	n_steps = df.is_valid ? most_steps(&df) : 0;
	row = mem_zalloc(sizeof(*row) + n_steps * sizeof(struct log_step) + rp.n_kinds);
	row->steps = (struct log_step *)(row + 1);
	row->kinds = (uint8_t *)(row->steps + n_steps);
	for (; row->n_kinds < rp.n_kinds; row->n_kinds++)
		row->kinds[row->n_kinds] = rp.kinds[row->n_kinds];
	mem_free(&rp.kinds);

	row->change = (uint8_t)df.change;
	row->marks = (df.change != PLAN_NONE) << MARK_CHANGED;
	if (!df.is_valid) {
		row->marks |= 1 << (is_unread(&df) ? MARK_UNREAD : MARK_INVALID);
		row->bytes = -1;
		return row;
	}
	row->n_present = df.n_present;
	row->n_target = df.entry->n_replicas;
	row->leader_now = df.n_present > 0 ? df.present[0] : BROKER_NONE;
	row->leader_then = cluster_broker_find(df.cl, df.entry->replicas[0]) ? df.entry->replicas[0]
									     : row->leader_now;
	if (ck->measured > 0)
		add_traffic(row, &df);
	/* A drain has to hand on these leaders, so they count as unchanged. */
	if (ids_has(ck->plan->goal.drained.v, ck->plan->goal.drained.n, row->leader_now))
		row->leader_now = row->leader_then;
	row->marks |= (df.change == PLAN_MOVE && df.min_isr < 0) << MARK_NO_MIN_ISR;
	row->marks |= df.stops << MARK_STOPS;
	row->marks |= is_close_to_outage(&df) << MARK_MAY_STOP;
	row->marks |= (df.n_added > 0 && topic_has_remote_data(df.cl, df.tp)) << MARK_TIERED;
	row->marks |= is_blocked(row) << MARK_BLOCKED;
	row->marks |= leader_marks(&df);
	row->marks |= can_elect_early(&df) << MARK_ELECTS_EARLY;
	row_add_harms(row);
	row_add_defaults(row, &df);
	add_steps(ck, row, &df);
	return row;
}
