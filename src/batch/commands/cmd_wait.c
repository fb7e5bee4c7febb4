/* SPDX-License-Identifier: Apache-2.0 */
/* kafops wait: follows the cluster until it is healthy, or until what is in progress has ended. */
#include "app/exit.h"
#include "app/runs/runner.h"
#include "base/map.h"
#include "base/minmax.h"
#include "batch/failed_runs.h"
#include "batch/groups.h"
#include "batch/open_runs.h"
#include "batch/wait.h"
#include "core/cluster/unlisted.h"
#include "core/deletion/deletion.h"
#include "core/groups/next.h"
#include "core/health/report.h"
#include "core/run/alarm.h"
#include "view/groups/group_text.h"
#include "view/moves/move_text.h"
#include "view/moves/run_text.h"
#include "view/text/disk_text.h"

enum {
	HEALTHY_FOR_MS = 5000,
	SAY_EVERY_MS = 5000, /* the reason can change with each partition */
	CHECK_EVERY_MS = 250,
	GROUPS_EVERY_MS = 2000,
	FIRST_ROUND_MS = 1000,
	NEXT_COMMIT_MS = 10000, /* twice the default of auto.commit.interval.ms */
	WANTED_MAX = 200
};

static const char *const fields[] = { "until", "reached", "waited_ms", "why", NULL };
static const char *const no_fields[] = { NULL };

struct waiting {
	struct batch_job *job;
	wall_ms begun;
	mono_ms healthy_since; /* {0}: the cluster isn't healthy */
	const char *unchecked; /* the limits of that verdict; NULL: none */
	/* The result of the last check. Each text is about the first such item. */
	size_t n_pending, n_failed; /* waiting doesn't help a failed one */
	const char *pending, *failed;
	const char *wanted[WANTED_MAX]; /* the topics to poll often */
	size_t n_wanted;
	struct map *ends;      /* of partitions, as first seen: an int64_t by "topic:partition" */
	bool has_no_subject;   /* no topic or group matches, or --run names no run */
	char *run_id;          /* of --run, whose name a later run can get too */
	const char *skipped;   /* names the groups of Connect workers */
	mono_ms confirm_from;  /* a reading from after this time ends a wait for health */
	const char *unfetched; /* a doubt about a group that counts as caught up */
	/* Without --isolation-level: a partition in which only aborted records are left. */
	const char *aborted;
	bool may_pass_aborted; /* such a group has members */
	mono_ms aborted_since; /* from then on, nothing else has been pending; {0}: not so */
};

static void add_pending(struct waiting *wa, const char *topic, const char *why)
{
	if (wa->n_pending++ == 0)
		wa->pending = topic ? arena_printf(wa->job->ar, "%s: %s", topic, why) : why;
	if (topic && wa->n_wanted < WANTED_MAX &&
		(wa->n_wanted == 0 || !str_same(wa->wanted[wa->n_wanted - 1], topic)))
		wa->wanted[wa->n_wanted++] = topic;
}

static void add_failed(struct waiting *wa, const char *topic, const char *why)
{
	if (wa->n_failed++ == 0)
		wa->failed = topic ? arena_printf(wa->job->ar, "%s: %s", topic, why) : why;
}

/* Only a topic's config shows that the brokers reach ZooKeeper. */
static bool awaits_first_config(const struct batch_job *job)
{
	for (size_t i = 0; i < job->cl->n_topics; i++)
		if (job->cl->topics[i]->config_fact.know != KNOW_UNKNOWN)
			return false;
	return job->cl->n_topics > 0 && session_polls_configs(job->world.ss) &&
		!poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
}

static void check_health(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	const struct world_facts *world = &job->world.facts;
	struct health_input in = { job->cl, world->policy, world->problems, world->deletions,
		.moves = world->moves, .n_unlisted = unlisted_total(job->cl) };
	struct health_report report = health_report_of(&in, job->ar);

	wa->unchecked = report.of[HEALTH_UNCHECKED].text;
	/* Without ZooKeeper, a topic's min ISR is unknown until its config is requested. */
	for (size_t i = 0; i < job->cl->n_topics && wa->n_wanted < WANTED_MAX; i++)
		if (job->cl->topics[i]->config_fact.know == KNOW_UNKNOWN)
			wa->wanted[wa->n_wanted++] = job->cl->topics[i]->name;
	if (!headline_is_working(report.headline)) {
		wa->healthy_since = (mono_ms){ 0 };
		add_pending(wa, NULL, report.summary);
		return;
	}
	wa->healthy_since = mono_earliest(wa->healthy_since, job->mono);
	for (size_t i = 0; i < job->cl->n_brokers; i++)
		if (cluster_broker_accepts(job->cl->brokers[i]) != KNOW_PRESENT)
			add_pending(wa, NULL,
				arena_printf(job->ar, "broker %d hasn't accepted a connection yet",
					job->cl->brokers[i]->id));
	if (wa->n_pending > 0)
		return;
	if (mono_since(job->mono, wa->healthy_since) < HEALTHY_FOR_MS)
		add_pending(wa, NULL, "the cluster has been healthy for less than 5 s");
	else if (awaits_first_config(job))
		add_pending(wa, NULL, "no broker has reported a topic's config yet");
}

/* A deletion that ended before this command says nothing about a topic that still exists. */
static bool is_relevant(const struct waiting *wa, const struct deletion *de)
{
	const struct topic *tp = de ? cluster_topic_find(wa->job->cl, de->topic) : NULL;

	return de &&
		(!tp || !deletion_state_is_end(de->state) || de->ended_at.ms >= wa->begun.ms ||
			(de->state == DELETION_DONE && topic_is(tp, &de->identity)));
}

static void check_deletion(struct waiting *wa, const struct deletion *de)
{
	const struct cluster *cl = wa->job->cl;
	const struct topic *tp = cluster_topic_find(cl, de->topic);
	const char *state = deletion_state_name(de->state);

	/* Without ZooKeeper, the last step is the controller's, which no broker reports. */
	if (behaviour_of(cl)->hides_queues && de->state == DELETION_FINISHING)
		return;
	if (deletion_is_unconfirmed(cl, de))
		add_failed(wa, de->topic,
			"not every broker has reported that its replicas are deleted. "
			"See kafops dirs --replicas");
	else if (!deletion_state_is_end(de->state))
		add_pending(wa, de->topic,
			*de->why ? arena_printf(wa->job->ar, "%s, %s", state, de->why) : state);
	else if (de->state == DELETION_DONE && topic_is(tp, &de->identity))
		add_pending(wa, de->topic, "a broker still lists it");
	else if (tp)
		add_failed(wa, de->topic,
			de->state == DELETION_DONE ? "deleted and then created again"
						   : de->end_reason);
}

/* Metadata omits a topic that the login may not describe. The log dirs still have it. */
static void check_unlisted(struct waiting *wa, const struct disks *disks)
{
	for (size_t i = 0; disks && i < disks->n_replicas && wa->n_pending == 0; i++) {
		const char *topic = disks->replicas[i].topic;

		if (unlisted_topic_remains(wa->job->cl, topic) && batch_wants_text(wa->job, topic))
			add_pending(wa, topic,
				"a broker still has a replica. The login may not describe the "
				"topic, or it is being deleted");
	}
}

static void check_deletions(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	const struct deletions *all = job->world.deletions;
	const struct cluster *cl = job->cl;
	const char **followed = mem_array(deletions_count(all) + 1, sizeof(*followed)), *unknown;
	size_t n_followed = 0;

	for (size_t i = 0; i < deletions_count(all); i++) {
		const struct deletion *de = deletions_at(all, i);

		if (de != deletions_find(all, de->topic) || !is_relevant(wa, de) ||
			!batch_wants_text(wa->job, de->topic))
			continue;
		followed[n_followed++] = de->topic;
		check_deletion(wa, de);
	}
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if ((job->pattern || tp->deleting) && batch_wants_text(wa->job, tp->name) &&
			!is_relevant(wa, deletions_find(all, tp->name)))
			add_pending(wa, tp->name,
				tp->deleting ? "queued"
					     : "the topic exists, and isn't being deleted");
	}
	for (size_t i = 0; job->pattern && !behaviour_of(cl)->hides_queues && i < cl->n_brokers;
		i++)
		check_unlisted(wa, cl->brokers[i]->disks);
	unknown = wa->n_pending == 0 ? batch_unmatched(job, followed, n_followed) : NULL;
	mem_free(&followed);
	if (behaviour_of(cl)->hides_queues && (n_followed == 0 || !job->pattern || unknown))
		add_failed(wa, unknown, DELETIONS_UNKNOWN);
	else if (!job->pattern && cluster_deletion_queue(cl, NULL) == KNOW_UNREADABLE)
		add_failed(wa, NULL, "can't read the queue of deletions");
}

/* Kafka finishes the moving partitions of such a run, but no process starts the others. */
static void check_lost_runs(struct waiting *wa)
{
	const struct run_list *runs = wa->job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];
		bool is_lost = !run_entry_has_driver(entry) && run_needs_person(entry);

		if (is_lost && open_run_part(wa->job, entry))
			add_failed(wa, NULL, open_run_text(wa->job, entry));
	}
}

/* Between two partitions of a run, nothing moves. */
static void check_runs(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (run_entry_has_driver(entry) && open_run_part(job, entry))
			add_pending(wa, NULL, open_run_text(job, entry));
		else if (!entry->run && entry->held != HELD_BY_NONE)
			add_pending(wa, NULL,
				arena_printf(
					job->ar, "%s drives run %s", entry->holder, entry->id));
		else if (failed_run_counts(job, entry, wa->begun))
			add_failed(wa, NULL, ended_run_text(job, entry));
	}
}

/* The run's driver has verified its partitions, so its file decides. */
static void check_named_run(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	const struct run_entry *entry = NULL;
	struct err err = { 0 };

	if (wa->run_id)
		entry = run_entry_named(job->world.facts.runs, wa->run_id);
	if (!entry || !entry->run)
		entry = runner_find(
			job->world.runner, wa->run_id ? wa->run_id : job->opt->run, &err);
	if (!entry) {
		wa->has_no_subject = true;
		add_failed(wa, NULL, arena_strdup(job->ar, err.text));
		return;
	}
	if (!wa->run_id)
		wa->run_id = mem_strdup(entry->id);
	const struct run *run = entry->run;

	if (run_entry_has_driver(entry))
		add_pending(wa, NULL, open_run_text(job, entry));
	else if (run_entry_is_open(entry))
		add_failed(wa, NULL, open_run_text(job, entry));
	else if (run->by_state[PART_DONE] < run->n_parts || run->is_goal_missed || run->is_closed)
		add_failed(wa, NULL, ended_run_text(job, entry));
}

/* Only a broker's log dirs show a move between them. */
static void check_dirs(struct waiting *wa)
{
	const struct cluster *cl = wa->job->cl;

	for (size_t i = 0; wa->job->opt->from != FROM_ZOOKEEPER && i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const char *why;

		if (!br->up || (br->disks && !broker_disks_are_old(cl, br)))
			continue;
		why = arena_printf(wa->job->ar, "the log dirs of broker %d are unknown: %s", br->id,
			broker_disks_why(cl, br, wa->job->ar));
		if (br->disks_fact.know == KNOW_UNREADABLE &&
			cluster_broker_accepts(br) == KNOW_PRESENT)
			add_failed(wa, NULL, why);
		else
			add_pending(wa, NULL, why);
	}
}

/* Nothing moves in a topic whose name is mistyped. */
static void check_topic(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	struct err err = { 0 };

	if (!job->has_match)
		batch_match_topics(job);
	wa->has_no_subject = batch_job_found_no_topic(job, &err);
	if (wa->has_no_subject)
		add_failed(wa, NULL, arena_strdup(job->ar, err.text));
}

static void check_moves(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	const struct move *mv;

	check_lost_runs(wa);
	if (wa->n_failed > 0)
		return;
	for (size_t i = 0; (mv = moves_at(job->world.moves, i)); i++)
		if (mv->phase < MOVE_CANCELLED && batch_wants_text(wa->job, mv->topic))
			add_pending(wa, mv->topic,
				wa->n_pending > 0
					? ""
					: arena_printf(job->ar, "the move of partition %d is %s",
						  mv->partition, move_phase_name(mv->phase)));
	check_topic(wa);
	if (wa->has_no_subject)
		return;
	if (cluster_moves_failure(job->cl))
		add_failed(wa, NULL, moves_gap_text(job->cl, job->ar));
	else if (!cluster_knows_requested_moves(job->cl) || !cluster_assignments_are_whole(job->cl))
		add_pending(wa, NULL, "not all reassignments are known");
	else if (!job->pattern && unlisted_moves(job->cl, BROKER_NONE) > 0)
		add_pending(wa, NULL, "the controller moves topics that " UNLISTED_WHY);
	if (wa->n_pending == 0)
		check_runs(wa);
	if (wa->n_pending == 0)
		check_dirs(wa);
}

/* -1: unknown so far. */
static int64_t first_end(struct waiting *wa, const struct partition_log *log)
{
	char key[TOPIC_NAME_MAX + 16];
	const int64_t *end;

	str_printf(key, sizeof(key), "%s:%d", log->topic, log->partition);
	if ((end = map_find(wa->ends, key)))
		return *end;
	if (log->range.end >= 0)
		map_set(wa->ends, key, mem_dup(&log->range.end, sizeof(log->range.end)));
	return log->range.end;
}

static const char *name_of(const struct waiting *wa, const struct partition_log *log)
{
	return arena_printf(wa->job->ar, "%s-%d", log->topic, log->partition);
}

/* What one partition has left of the offsets that it had when the command started. */
struct backlog_of_partition {
	int64_t n;
	const char *why; /* NULL: the group only has to read them */
};

/* If no fetch can tell, a last offset counts as the marker of a transaction. */
static struct backlog_of_partition check_unfetched(
	struct waiting *wa, const struct group_partition *pa, int64_t n)
{
	const struct traffic *tr = wa->job->cl->traffic;
	enum isolation isolation = wa->job->opt->isolation;

	if (!search_has_failed(tr, pa, isolation))
		return (struct backlog_of_partition){ .n = n };
	const char *why =
		arena_printf(wa->job->ar, "%s left in %s; can't tell whether a record is there: %s",
			str_counted(wa->job->ar, (uint64_t)n, "offset"), name_of(wa, pa->log),
			why_unfetched(tr, pa, isolation));

	if (n > MARKER_LAG || !search_is_impossible(tr, pa))
		return (struct backlog_of_partition){ n, why };
	wa->unfetched = why;
	return (struct backlog_of_partition){ 0 };
}

/* `end` is that of first_end. */
static void note_aborted(struct waiting *wa, const struct consumer_group *gr,
	const struct group_partition *pa, int64_t end)
{
	bool is_chosen = wa->job->opt->value[OPT_ISOLATION] != NULL;

	if (is_chosen || group_next_read(pa, READ_UNCOMMITTED).offset >= end)
		return;
	wa->aborted = arena_printf(wa->job->ar,
		"%s: only aborted records are left in %s, and kafops can't see whether the group "
		"reads them. " ISOLATION_ADVICE,
		STR_QUOTE(gr->name, 80), name_of(wa, pa->log));
	wa->may_pass_aborted |= gr->n_members > 0;
}

/* The start offset trails by the last batch, so only Kafka's lag counts the unread records. */
static struct backlog_of_partition check_share(
	struct waiting *wa, const struct group_partition *pa, int64_t n_offsets)
{
	struct backlog_of_partition left = { 0 };

	if (pa->lag == 0 || (pa->offset >= 0 && n_offsets <= MARKER_LAG))
		return left;
	if (pa->lag > 0)
		left.n = MIN(pa->lag, n_offsets);
	else
		left.why =
			arena_printf(wa->job->ar, "the lag of %s is unknown", name_of(wa, pa->log));
	return left;
}

static struct backlog_of_partition check_partition(
	struct waiting *wa, const struct consumer_group *gr, const struct group_partition *pa)
{
	static const char *const places[] = {
		[COMMIT_BELOW_START] = "its commit is below the start of",
		[COMMIT_BEYOND_END] = "its commit is beyond the end of",
		[COMMIT_MISSING] = "it has no commit on",
	};
	struct next_read next = group_next_read(pa, wa->job->opt->isolation);
	int64_t end = first_end(wa, pa->log);
	struct backlog_of_partition left = { .n = end - next.offset }, none = { 0 };
	bool has_passed = end >= 0 && next.place == COMMIT_INSIDE && pa->offset >= end;
	struct arena *ar = wa->job->ar;

	if (pa->blocker == BLOCKED_BY_MIN_ISR) {
		none.why = arena_printf(
			ar, "%s is under min ISR, and holds records back", name_of(wa, pa->log));
		return none;
	}
	if (pa->is_left || has_passed)
		return none;
	if (next.kind == NEXT_UNKNOWN)
		return (struct backlog_of_partition){
			.why = arena_printf(ar, "the end of %s is unknown: %s",
				name_of(wa, pa->log), log_failure(wa->job->cl, pa->log))
		};
	if (next.passes_aborted)
		note_aborted(wa, gr, pa, end);
	if (next.kind == NEXT_NOTHING || left.n <= 0)
		return none;
	if (gr->type == GROUP_SHARE)
		return check_share(wa, pa, left.n);
	if (next.kind == NEXT_UNFETCHED)
		return check_unfetched(wa, pa, left.n);
	if (next.kind == NEXT_HELD)
		left.why = arena_printf(ar, "a transaction is open at offset %lld of %s",
			(long long)next.offset, name_of(wa, pa->log));
	else if (next.kind == NEXT_BY_POLICY)
		left.why = arena_printf(ar,
			"%s %s. auto.offset.reset=latest skips up to %s, and earliest reads them",
			pa->is_unassigned ? "no member reads" : places[next.place],
			name_of(wa, pa->log), str_counted(ar, (uint64_t)next.at_stake, "record"));
	return left;
}

static void check_group(struct waiting *wa, const struct consumer_group *gr)
{
	struct topic_filter filter = { .pattern = wa->job->pattern };
	const char *why = gr->is_current ? NULL : gr->failure ? gr->failure : "not read yet";
	const struct group_partition *pa;
	int64_t left = 0;

	for (size_t at = 0; gr->is_current && (pa = group_next(gr, filter, &at));) {
		struct backlog_of_partition backlog = check_partition(wa, gr, pa);

		left += backlog.n;
		why = why ? why : backlog.why;
	}
	if (!why && gr->n_parts == 0)
		why = no_offsets_text(gr);
	if (!why && left > 0)
		why = arena_printf(wa->job->ar, "%s to read",
			str_counted(wa->job->ar, (uint64_t)left, "record"));
	if (why)
		add_pending(wa, NULL,
			arena_printf(wa->job->ar, "%s: %s", STR_QUOTE(gr->name, 80), why));
}

static bool is_of_workers(const struct traffic *tr, const struct consumer_group *gr)
{
	return gr->type == GROUP_CONNECT && group_keeps_no_offsets(tr, gr);
}

static void check_groups(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	struct need need = batch_need(job, NEED_STANDSTILLS);
	const struct traffic *tr = job->cl->traffic;
	const struct consumer_group *gr;
	size_t at = 0, n = 0;

	need.every = GROUPS_EVERY_MS;
	if (tr->n_rounds == 0)
		need.facts |= NEED_NEXT_RECORDS;
	session_need(job->world.ss, job, need);
	wa->skipped = batch_skipped_groups(job, is_of_workers);
	while ((gr = batch_next_group(job, &at))) {
		if (is_of_workers(tr, gr))
			continue;
		check_group(wa, gr);
		n++;
	}
	if (tr->n_rounds == 0 || (tr->gap && batch_groups_gap(job)))
		add_pending(wa, NULL, tr->gap ? tr->gap : "the groups are not read yet");
	else if (wa->n_pending == 0 && (gr = batch_unread_group(job, &(size_t){ 0 })))
		check_group(wa, gr);
	else if (n == 0 && wa->skipped)
		add_failed(wa, NULL, wa->skipped);
	else if ((wa->has_no_subject = n == 0))
		add_failed(wa, NULL,
			batch_groups_gap(job) ? arena_printf(job->ar, "no group matches, but %s",
							batch_groups_gap(job))
					      : "no group matches");
}

/* If the members commit past the aborted records, the isolation level no longer matters. */
static bool awaits_commit(struct waiting *wa)
{
	if (wa->n_pending > 0 || !wa->aborted || !wa->may_pass_aborted) {
		wa->aborted_since = (mono_ms){ 0 };
		return false;
	}
	wa->aborted_since = mono_earliest(wa->aborted_since, wa->job->mono);
	return mono_since(wa->job->mono, wa->aborted_since) < NEXT_COMMIT_MS;
}

/* The command expects a change, so it polls sooner than in a quiet cluster. */
static bool is_reading_due(const struct cluster *cl)
{
	enum { REST_MS = 5000, REST_READINGS = 5 };
	dur_ms age = mono_since(cl->now, cluster_as_of(cl));

	return age > REST_MS + REST_READINGS * cl->metadata_fact.round_trip;
}

/* Old data can keep the command waiting, but can't end it. */
static void confirm_end(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	struct need need = { 0 };

	if (wa->n_pending == 0) {
		unsigned needs = EVIDENCE_CURRENT;

		need.facts = NEED_RECENT;
		if (wa->healthy_since.ms) {
			if (wa->confirm_from.ms < wa->healthy_since.ms)
				wa->confirm_from = job->mono;
			need.metadata_from = wa->confirm_from;
			if (job->opt->from != FROM_ZOOKEEPER)
				needs |= EVIDENCE_CONTROLLER | EVIDENCE_CONFIRMED;
		}
		struct evidence evidence = evidence_since(job->cl, needs, need.metadata_from);

		if (evidence.gap)
			add_pending(wa, NULL, evidence.reason);
	} else if (is_reading_due(job->cl)) {
		need.facts = NEED_RECENT;
	}
	session_need(job->world.ss, wa, need);
}

static void check(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	struct evidence evidence = evidence_for(job->cl, EVIDENCE_FOR_WAIT);

	arena_clear(job->ar);
	wa->n_pending = wa->n_failed = wa->n_wanted = 0;
	wa->aborted = wa->unfetched = wa->skipped = NULL;
	wa->may_pass_aborted = false;
	if (job->opt->until == UNTIL_HEALTHY)
		check_health(wa);
	else if (evidence.gap)
		add_pending(wa, NULL, evidence.reason);
	else if (job->opt->until == UNTIL_DELETED)
		check_deletions(wa);
	else if (job->opt->until == UNTIL_CAUGHT_UP)
		check_groups(wa);
	else if (job->opt->run)
		check_named_run(wa);
	else
		check_moves(wa);
	if (awaits_commit(wa))
		add_pending(wa, NULL, wa->aborted);
	confirm_end(wa);
	batch_follow(job, wa->wanted, wa->n_wanted,
		job->opt->until == UNTIL_HEALTHY || job->groups ? ASK_METADATA
								: ASK_METADATA | ASK_DISKS);
}

static const char *with_others(struct waiting *wa, const char *first, size_t n)
{
	return n > 1 ? arena_printf(wa->job->ar, "%s (and %zu more)", first, n - 1) : first;
}

static bool is_other_cluster(const struct batch_job *job)
{
	return policy_expects_other_cluster(&job->opt->policy, job->cl->cluster_id);
}

static void follow(struct waiting *wa)
{
	struct batch_job *job = wa->job;
	mono_ms end = batch_deadline_of_for(job, job->begun);
	mono_ms next_say = { job->mono.ms + (job->groups ? FIRST_ROUND_MS : 0) };
	char said[ERR_TEXT_MAX] = "";

	for (check(wa); wa->n_pending > 0 && job->mono.ms < end.ms && !job->loop.signal &&
		!job->has_given_up && !is_other_cluster(job);
		check(wa)) {
		const char *why = with_others(wa, wa->pending, wa->n_pending);

		if (job->opt->output == OUTPUT_TABLE && job->mono.ms >= next_say.ms &&
			!str_same(said, why)) {
			batch_say(arena_printf(job->ar, "waiting: %s", why));
			str_printf(said, sizeof(said), "%s", why);
			next_say.ms = job->mono.ms + SAY_EVERY_MS;
		}
		batch_wait(job, end, CHECK_EVERY_MS);
		batch_date_answer(job);
	}
}

static void warn_of_doubts(const struct waiting *wa)
{
	if (wa->job->groups)
		batch_warn_unmatched_groups(wa->job);
	if (wa->job->opt->until == UNTIL_MOVED && !wa->job->opt->run) {
		batch_warn_unmatched(wa->job);
		open_runs_report(wa->job);
		failed_runs_report(wa->job);
	}
	if (wa->skipped)
		batch_warn(wa->job, "skipped, because %s", wa->skipped);
	if (wa->unfetched)
		batch_warn(wa->job, "%s", wa->unfetched);
}

static int act(struct batch_job *job)
{
	const char *until = job->opt->value[OPT_UNTIL], *why = NULL;
	struct waiting wa = { .job = job,
		.ends = map_new(),
		.begun = { job->now.ms - mono_since(job->mono, job->begun) } };
	char waited[UNITS_TEXT_MAX];
	json_t *item = json_object();
	int status = EXIT_DONE;

	follow(&wa);
	map_free(&wa.ends, map_free_block);
	mem_free(&wa.run_id);
	job->has_failed |= wa.has_no_subject;
	job->has_match = true; /* check_topic has judged that */
	job->is_refused = is_other_cluster(job);
	if (job->is_refused)
		why = "the profile expects another cluster";
	else if (job->has_given_up)
		why = "the pattern can't be decided";
	else if (wa.n_pending > 0)
		why = with_others(&wa, wa.pending, wa.n_pending);
	else if (wa.n_failed > 0)
		why = with_others(&wa, wa.failed, wa.n_failed);
	if (why)
		status = wa.n_pending > 0 && !job->has_given_up ? EXIT_IN_PROGRESS
								: EXIT_SOME_FAILED;
	if (!why && wa.aborted) {
		why = wa.aborted;
		status = EXIT_REFUSED;
	}
	units_dur(waited, mono_since(job->mono, job->begun));
	if (status == EXIT_DONE && wa.unchecked)
		batch_warn(job, "%s after %s (%s)", until, waited, wa.unchecked);
	else if (status == EXIT_DONE)
		batch_note(job, "%s after %s", until, waited);
	else if (status == EXIT_IN_PROGRESS)
		batch_warn(job, "not %s after %s: %s", until, waited, why);
	else
		batch_warn(job, "can't confirm \"%s\": %s", until, why);
	if (status == EXIT_DONE)
		warn_of_doubts(&wa);
	if (status == EXIT_SOME_FAILED && job->opt->until == UNTIL_MOVED)
		failed_runs_advise(job);
	json_put(item, "until", json_text(until));
	json_put(item, "reached", json_boolean(status == EXIT_DONE));
	json_put(item, "waited_ms", json_integer(mono_since(job->mono, job->begun)));
	json_put(item, "why", json_text(why));
	json_push(job->items, item);
	return job->loop.signal ? exit_status_of_signal(job->loop.signal) : status;
}

const struct batch_command cmd_wait = {
	.list = BATCH_NO_LIST,
	.fields = fields,
	.table_fields = no_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING,
	.asks_alone = ASK_FENCED,
	.remembers = true,
	.parts = WORLD_PROBLEMS | WORLD_DELETIONS | WORLD_MOVES | WORLD_RUNS,
	.outlasts_failures = true,
	.only_looks = true,
	.act = act,
};
