/* SPDX-License-Identifier: Apache-2.0 */
/* Compares one partition of a run with the cluster, and decides which request it needs. */
#include "core/configs/owners.h"
#include "core/run/driver/drive.h"

const char *follow_require(struct task *task, enum task_need need)
{
	if (task->last_need != need)
		task->attempt = (struct retry){ 0 };
	task->need = task->last_need = need;
	return task->attempt.error;
}

static void fail_as_changed(struct driver *dr, struct task *task)
{
	int32_t ids[REPLICAS_MAX];
	uint16_t n = partition_target(task->pt, ids);

	drive_end(dr, task->part, PART_FAILED,
		drive_text(dr,
			"The partition was reassigned to %s outside this run. kafops leaves it as "
			"it is.",
			ids_text(ids, n, dr->scratch)));
}

static void follow_waiting(struct driver *dr, struct task *task)
{
	if (task->part->is_cancelling || dr->run->mode == RUN_CANCELLING)
		drive_end(dr, task->part, PART_CANCELLED, NULL);
	else if (dr->run->mode != RUN_ACTIVE || gates_of_task(dr, task))
		task->is_put_back = true;
	else if (recheck_allows_start(dr, task) && dirs_place(dr, task) &&
		follow_require(task, NEED_START))
		drive_end(dr, task->part,
			task->attempt.has_server_error ? PART_FAILED : PART_REFUSED,
			task->attempt.error);
}

/* After the cancel, Kafka caps the min ISR at the number of original replicas. */
static bool cancel_ends_outage(const struct driver *dr, const struct task *task)
{
	const struct plan_entry *original = &task->part->original;
	const char *kind;

	for (size_t i = 0; i < original->n_replicas; i++)
		if (!partition_is_served_by(dr->cl, task->pt, original->replicas[i]))
			return false;
	return !part_cancel_refusal(dr->cl, &task->part->target, &kind);
}

/* The gate has let the move start, so min.insync.replicas has risen since. */
static void handle_outage(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	mono_ms config_as_of = fact_as_of(dr->cl, &task->tp->config_fact, dr->now);

	if (drive_accepts_outage(dr, task) || task->has_tried_cancel ||
		!cancel_ends_outage(dr, task)) {
		watch_note_outage(dr, task);
		return;
	}
	/* A cancel discards the copy, so later polls must show the outage too. */
	if (!task->outage_since.ms)
		task->outage_since = dr->now;
	if (!task_shows(dr, task, task->outage_since, 0) ||
		!is_past_at(config_as_of, task->outage_since, 0))
		return;
	task->has_tried_cancel = true;
	part->is_cancelling = true;
	part->error = arena_printf(dr->run->ar,
		"min.insync.replicas rose to %d, so the move stopped %s. The cancel ends that "
		"outage.%s",
		cluster_min_isr(dr->cl, task->tp, task->pt),
		kafka_stopped_clients(dr->cl, task->pt->leader),
		owner_remark(dr->cl, OWNED_CONFIGS, dr->scratch));
	drive_note_part(dr, part, SEVERITY_ERROR, drive_text(dr, "Cancelling. %s", part->error));
}

static void follow_moving(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;

	drive_set_state(dr, part, PART_COPYING);
	if (!part->is_cancelling && move_stops_clients(dr->cl, task->pt))
		handle_outage(dr, task);
	else
		task->outage_since.ms = 0;
	recheck_copy(dr, task);
	early_election_follow(dr, task);
	if (!part->is_cancelling || !follow_require(task, NEED_CANCEL))
		return;
	const char *why =
		arena_printf(dr->run->ar, "The move wasn't cancelled: %s", task->attempt.error);

	follow_require(task, NEED_NOTHING);
	part->is_cancelling = false;
	part->error = why;
	if (dr->run->only_cancels)
		drive_end(dr, part, PART_REFUSED, why);
	else
		drive_note_part(dr, part, SEVERITY_ERROR, why);
}

/* From index `at` on, the replicas are those that the move removes. KRaft sorts them by id. */
static bool ends_with_removed(const struct driver *dr, const struct task *task, size_t at)
{
	const struct plan_entry *target = &task->part->target, *original = &task->part->original;
	int32_t ids[REPLICAS_MAX];
	struct ids removed = { ids, 0 };

	for (size_t i = 0; i < original->n_replicas; i++)
		if (!plan_entry_has(target, original->replicas[i]))
			ids[removed.n++] = original->replicas[i];
	if (behaviour_of(dr->cl)->sorts_removed)
		ids_sort(&removed);
	return ids_same(ids, removed.n, task->pt->ids + at, task->pt->n_replicas - at);
}

/* Kafka's cancel leaves the originals that the target keeps, in its order, and then the others. */
static bool is_as_cancelled(const struct driver *dr, const struct task *task)
{
	const struct plan_entry *target = &task->part->target;
	size_t n = 0;

	for (size_t i = 0; i < target->n_replicas; i++)
		if (!part_adds(task->part, target->replicas[i]) &&
			(n == task->pt->n_replicas || task->pt->ids[n++] != target->replicas[i]))
			return false;
	return ends_with_removed(dr, task, n);
}

static void note_leftovers(struct driver *dr, const struct run_part *part)
{
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		const struct broker *br = cluster_broker_find(dr->cl, part->target.replicas[i]);

		if (br && part_adds(part, br->id) && (!br->up || broker_keeps_cancelled_copies(br)))
			drive_note_part(dr, part, SEVERITY_WARNING,
				drive_text(dr,
					"The partial copy probably stays on broker %d, as an "
					"orphan.",
					br->id));
	}
}

static void follow_cancelled(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;

	if (!part->is_cancelling)
		drive_cancelled_elsewhere(dr, part);
	drive_set_state(dr, part, PART_COPYING);
	if (!part_is_at(task->pt, &part->original)) {
		if (follow_require(task, NEED_ORDER))
			drive_end(dr, part, PART_FAILED,
				drive_text(dr,
					"The move is cancelled, but the order of the replicas "
					"isn't restored: %s",
					task->attempt.error));
	} else if (!dr->run->only_cancels || dirs_cancel(dr, task)) {
		early_election_note_cancel(dr, task);
		note_leftovers(dr, part);
		drive_end(dr, part, PART_CANCELLED, NULL);
	}
}

/* The request is out, and the facts show the original replicas. Usually the facts are late. */
static void follow_unseen(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	mono_ms since = mono_latest(task->answered_at, dr->flushed_at);

	if (!part->is_accepted &&
		(dr->unanswered_at.ms || !task_shows(dr, task, since, SETTLE_MS) ||
			!task_shows(dr, task, dr->forwarded_until, 0))) {
		drive_set_state(dr, part, PART_UNKNOWN);
		return;
	}
	/* A start and a cancel each raise the epoch. So may a restart, but stopping is safer. */
	if (!part->is_accepted && task->pt->leader_epoch < (int64_t)part->epoch + 2) {
		drive_set_state(dr, part, PART_WAITING);
		follow_waiting(dr, task);
	} else if (task_shows(dr, task, task->answered_at,
			   task->pt->leader_epoch > part->epoch ? SETTLE_MS : PATIENCE_MS)) {
		follow_cancelled(dr, task);
	}
}

bool follow_wants_election(const struct driver *dr, const struct task *task)
{
	int32_t first = task->part->target.replicas[0];

	return !dr->run->settings.no_elect && first != task->pt->leader &&
		(first != task->part->original.replicas[0] ||
			plan_entry_demotes(&task->part->target, task->pt, &dr->run->goal.demoted));
}

/* Only for the replicas that the run is responsible for: added ones, and the new leader. */
static struct sync_state sync_state_of(const struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	const struct partition *pt = task->pt;

	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];
		enum know is_alive = cluster_broker_alive(dr->cl, id);

		if (!part_adds(part, id) && (i > 0 || !follow_wants_election(dr, task)))
			continue;
		if (ids_has(pt->isr, pt->n_isr, id) && is_alive == KNOW_PRESENT)
			continue;
		return (struct sync_state){ .replica = id,
			.is_alive = is_alive,
			.leader = pt->leader,
			.leader_epoch = pt->leader_epoch };
	}
	return (struct sync_state){ .replica = BROKER_NONE };
}

static bool sync_state_same(const struct sync_state *a, const struct sync_state *b)
{
	return a->replica == b->replica && a->is_alive == b->is_alive && a->leader == b->leader &&
		a->leader_epoch == b->leader_epoch;
}

static const char *sync_obstacle(const struct sync_state *state)
{
	if (state->is_alive == KNOW_ABSENT)
		return " The broker is down.";
	if (state->leader == BROKER_NONE)
		return " The partition has no leader.";
	return "";
}

/*
 * A replica catches up only while its broker, a leader and the controller work. Short outages of
 * these can follow each other, so the wait begins again after each change.
 */
static bool verify_isr(struct driver *dr, struct task *task)
{
	struct sync_state state = sync_state_of(dr, task);

	if (!task->awaited_at.ms || !sync_state_same(&state, &task->awaited))
		task->awaited_at = dr->now;
	task->awaited = state;
	if (state.replica == BROKER_NONE)
		return true;
	mono_ms since = task->awaited_at;

	if (dr->run->mode != RUN_CANCELLING) {
		since = mono_latest(since, dr->uncontrolled_at);
		if (dr->uncontrolled_at.ms == dr->now.ms)
			drive_block(dr, "No controller works. The run waits for one.");
	}
	if (task_shows(dr, task, since, PATIENCE_MS + cluster_isr_delay(dr->cl)))
		drive_end(dr, task->part, PART_FAILED,
			drive_text(dr,
				"The replicas are as planned, but the replica on broker %d is not "
				"in sync.%s",
				state.replica, sync_obstacle(&state)));
	return false;
}

/* An election leaves out a silent broker. It soon answers again, or loses its session. */
static bool awaits_new_leader(struct driver *dr, const struct task *task)
{
	const struct broker *br = cluster_broker_find(dr->cl, task->part->target.replicas[0]);

	return br && cluster_broker_is_silent(dr->cl, br) &&
		!drive_is_past(dr, task->awaited_at, PATIENCE_MS);
}

static void arrive(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	int64_t size = plan_partition_bytes(dr->cl, task->tp, task->pt);

	for (size_t i = 0; i < part->target.n_replicas; i++) {
		struct replica_logs logs =
			part_logs(dr->cl, &part->target, part->target.replicas[i]);
		int64_t reported = disk_bytes_plus(0, logs.current ? logs.current->size_bytes : 0);

		if (!logs.br || !part_adds(part, logs.br->id) || size <= reported)
			continue;
		struct broker_memo *memo = drive_broker(dr, logs.br->id);

		if (logs.br->disks_asked.ms > memo->arrived_at.ms)
			memo->arrived = 0;
		memo->arrived = disk_bytes_plus(memo->arrived, size - reported);
		memo->arrived_at = dr->now;
	}
	task->arrived_at = dr->arrived_at = dr->now;
	schedule_note_arrival(dr, task);
	part->has_arrived = true;
	dr->run->gen++;
}

static void follow_arrived(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;

	if (!task->arrived_at.ms)
		arrive(dr, task);
	if (part->is_cancelling) {
		if (!dirs_cancel(dr, task))
			return;
		if (!dirs_are_as_planned(dr, part)) {
			drive_end(dr, part, PART_CANCELLED,
				part_keeps_replicas(part)
					? NULL
					: "The replicas had already moved. Only the move between "
					  "log dirs is cancelled.");
			return;
		}
		part->is_cancelling = false;
		drive_note_part(
			dr, part, SEVERITY_INFO, "The move had finished before the cancel.");
	}
	if (!dirs_follow(dr, task))
		return;
	if (!verify_isr(dr, task) || !recheck_allows_end(dr, task))
		return;
	if (!follow_wants_election(dr, task)) {
		drive_end(dr, part, PART_DONE, NULL);
		return;
	}
	if (awaits_new_leader(dr, task))
		return;
	task->awaited_at.ms = 0;
	if (follow_require(task, NEED_ELECTION))
		drive_end(dr, part, PART_FAILED,
			drive_text(dr,
				"The replicas are as planned, but the election of the leader "
				"failed: %s",
				task->attempt.error));
}

/* One log alone may be an orphan that outlives its topic. */
static bool is_on_all(const struct cluster *cl, const struct plan_entry *entry)
{
	size_t n_found = 0;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		struct replica_logs logs = part_logs(cl, entry, entry->replicas[i]);

		if (!logs.br || !logs.br->up || !logs.br->disks)
			continue;
		if (!logs.current)
			return false;
		n_found++;
	}
	return n_found > 0;
}

/* Otherwise a log on the target is an orphan, for example of a cancelled move. */
static bool may_have_moved(const struct run_part *part)
{
	return part->state != PART_WAITING &&
		(part->state < PART_DONE || part->sent_at.ms || part->has_arrived);
}

bool follow_is_unlisted(const struct driver *dr, const struct run_part *part)
{
	return unlisted_topic_remains(dr->cl, part->target.topic) &&
		(cluster_listed_move(dr->cl, part->target.topic, part->target.partition) ||
			is_on_all(dr->cl, &part->original) ||
			(may_have_moved(part) && is_on_all(dr->cl, &part->target)));
}

static const char *unread_text(struct driver *dr, const struct topic *tp)
{
	if (cluster_shows_moves(dr->cl))
		return drive_text(
			dr, "Can't read topic %s from %s.", tp->name, behaviour_of(dr->cl)->origin);
	return drive_text(dr, "Can't tell which partitions are moving: %s.",
		why_text(dr->cl->reassigning_why));
}

static const char *deleted_text(const struct driver *dr, const struct topic *tp)
{
	if (!behaviour_of(dr->cl)->hides_topics)
		return "The topic was deleted.";
	return tp ? "The topic was deleted and recreated. kafops leaves the new topic alone."
		  : "Brokers no longer list the topic. It was deleted, or the login may not "
		    "describe it.";
}

/* False: the partition has ended, or its facts are unknown. */
bool follow_look_up(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	const struct topic *tp = task->tp = cluster_topic_find(dr->cl, part->target.topic);

	task->pt = NULL;
	if (tp && (!fact_is_known(&tp->node) || !topic_moves_are_known(dr->cl, tp))) {
		drive_block(dr, unread_text(dr, tp));
		return false;
	}
	if (!tp && follow_is_unlisted(dr, part)) {
		drive_block(dr,
			drive_text(dr,
				"Brokers have replicas of topic %s, but don't list it. Either it "
				"is being deleted, or the login needs DESCRIBE on the topic.",
				part->target.topic));
		task->is_put_back = part->state == PART_WAITING;
		return false;
	}
	/* If the identities can't be compared, gates_of_task holds a waiting partition back. */
	if (tp && identity_is_known(&tp->identity) && !topic_replaces(tp, &part->identity))
		task->pt = topic_partition_find(tp, part->target.partition);
	if (!task->pt)
		drive_end(dr, part, PART_FAILED, deleted_text(dr, tp));
	else if (tp->deleting && !partition_is_moving(task->pt)) /* a deletion waits for the move */
		drive_end(dr, part, PART_FAILED, "The topic is being deleted.");
	return part->state < PART_DONE;
}

/* While Kafka moves a partition, it lists the target, and then the replicas to remove. */
static bool is_as_in_move(const struct driver *dr, const struct task *task)
{
	const struct partition *pt = task->pt;
	size_t n = task->part->target.n_replicas;

	return !partition_is_moving(pt) && pt->n_replicas >= n &&
		ids_same(pt->ids, n, task->part->target.replicas, n) &&
		ends_with_removed(dr, task, n);
}

/* Polls from different moments can disagree. So a surprise counts when later polls show it too. */
static void follow_surprise(
	struct driver *dr, struct task *task, mono_ms odd_since, bool is_original)
{
	const struct run_part *part = task->part;
	/* A late cache shows the move, or the time before it. A cancel raises the epoch. */
	bool may_be_late =
		is_original ? task->pt->leader_epoch <= part->epoch : is_as_in_move(dr, task);

	task->odd_since = odd_since.ms ? odd_since : dr->now;
	if (!task_shows(dr, task, task->odd_since, may_be_late ? cluster_cache_delay(dr->cl) : 0))
		return;
	if (is_original ||
		(!part->has_arrived && part->state != PART_WAITING &&
			!partition_is_moving(task->pt) && is_as_cancelled(dr, task)))
		follow_cancelled(dr, task);
	else
		fail_as_changed(dr, task);
}

void follow_task(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;

	task->need = NEED_NOTHING;
	task->holds_slot = true;
	task->lacks_throttle = false;
	task->needs_config = task->needs_offsets = false;
	for (size_t i = 0; i < part->target.n_replicas; i++)
		task->dirs[i].need = DIR_NOTHING;
	if (!follow_look_up(dr, task))
		return;
	const struct partition *pt = task->pt;
	bool is_original = !part->has_arrived && part_is_at(pt, &part->original);
	mono_ms odd_since = task->odd_since;

	task->odd_since.ms = 0;
	early_election_review(dr, task);
	if (part_is_at(pt, &part->target))
		follow_arrived(dr, task);
	else if (!part->has_arrived && part_heads_for(pt, &part->target))
		follow_moving(dr, task);
	else if (is_original && part->state == PART_WAITING)
		follow_waiting(dr, task);
	else if (is_original && part->state < PART_COPYING)
		follow_unseen(dr, task);
	else
		follow_surprise(dr, task, odd_since, is_original);
}
