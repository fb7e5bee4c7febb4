/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Notices when this process loses and regains the cluster. The history file then supplies what
 * another process saw meanwhile, and the rest becomes a gap with reconstructed events.
 */
#include "app/world/recorder.h"

#include "app/audit.h"
#include "app/session/operate.h"
#include "app/session/session.h"
#include "archive.h"
#include "base/mem.h"
#include "core/change/record.h"
#include "core/cluster/health.h"
#include "core/timeline/causes.h"
#include "core/timeline/own_changes.h"
#include "core/timeline/recall.h"
#include "core/timeline/reconstruct.h"
#include "io/clock.h"
#include "io/files/events_file.h"
#include "io/files/journal.h"

enum {
	TICK_MS = 900, /* a console wakes each second anyway */
	LONGEST_SLEEP_MS = 1500,
	RECALL_PAUSE_MS = 50,            /* per 1,000 under-replicated partitions */
	SUSPENDED_MS = TIMELINE_SKEW_MS, /* between two updates */
	WAKE_MS = 3000, /* until the connections show what a suspension did to them */
	FOLLOW_MS = TIMELINE_SKEW_MS + CAUSE_LONGEST_MS + ARCHIVE_HEARTBEAT_MS,
	COMPARE_MS = 600000, /* after a gap, for configs that are still unknown */
	JOURNAL_TAIL_BYTES = 1 << 20
};

enum recorder_phase {
	RECORDER_STARTING,  /* the cluster hasn't been read yet */
	RECORDER_FOLLOWING, /* it sees the cluster, and another process may cover the last gap */
	RECORDER_RECORDING,
	RECORDER_INTERRUPTED, /* for a moment; the transitions wait in their ring */
	RECORDER_BLIND
};

struct recorder {
	const struct options *opt;
	struct session *ss;
	const struct world_facts *facts;
	struct timeline tl;
	struct causes causes;
	struct archive archive;
	char *cluster_id;
	enum recorder_phase phase;
	mono_ms since; /* of the phase */
	struct timeline_gap gap;
	struct strbuf state; /* of the cluster, when the gap began */
	struct journal_place journal;
	struct seen_alarms alarms;
	uint64_t runs_version, reported, recalled;
	bool needs_partition_recall;
	wall_ms now; /* of the last update, like `mono` */
	mono_ms mono, next_tick, next_recall, awake;
	int64_t boot_ms; /* of the last update; counts a suspension, and no step of the clock */
};

static bool is_replay(const struct recorder *rc)
{
	return session_replay(rc->ss).is_replay;
}

static void enter(struct recorder *rc, enum recorder_phase phase)
{
	rc->phase = phase;
	rc->since = rc->mono;
}

static bool sees_cluster(const struct recorder *rc)
{
	return rc->phase == RECORDER_FOLLOWING || rc->phase == RECORDER_RECORDING;
}

/* The saved state must be that of the recorded cluster, and whole. */
static void stop(struct recorder *rc, bool is_same_cluster)
{
	if (sees_cluster(rc) && is_same_cluster)
		causes_read(&rc->causes, rc->now);
	causes_end(&rc->causes);
	archive_leave(&rc->archive, sees_cluster(rc) ? rc->now : rc->gap.from,
		sees_cluster(rc) && is_same_cluster);
	events_file_close(&rc->archive.file);
	timeline_fini(&rc->tl);
	saved_state_fini(&rc->gap.before);
	strbuf_fini(&rc->state);
	mem_free(&rc->cluster_id);
}

static void start(struct recorder *rc)
{
	*rc = (struct recorder){ rc->opt, rc->ss, rc->facts, rc->tl,
		.causes = { &rc->tl, rc->facts, .position = rc->facts->cl->transitions.first },
		.archive = { &rc->tl, rc->facts->cl, rc->opt->command_config,
			.reader.to = { INT64_MAX } },
		.runs_version = UINT64_MAX };
	strbuf_init(&rc->state);
}

struct recorder *recorder_new(
	const struct options *opt, struct session *ss, const struct world_facts *facts)
{
	struct recorder *rc = mem_dup(&(struct recorder){ opt, ss, .facts = facts }, sizeof(*rc));

	start(rc);
	return rc;
}

void recorder_free(struct recorder **pp)
{
	if (*pp)
		stop(*pp, true);
	mem_free(pp);
}

void recorder_restart(struct recorder *rc)
{
	stop(rc, false);
	start(rc);
}

const struct timeline *recorder_timeline(const struct recorder *rc)
{
	return &rc->tl;
}

/* ---- gaps ---- */

/* Reads the file's news. True: another process has recorded until the end of the gap. */
static bool follow_to_end(struct recorder *rc)
{
	archive_follow(&rc->archive);
	wall_ms until = rc->archive.reader.until;

	return until.ms >= rc->gap.to.ms && !timeline_is_future(until, rc->now);
}

static void read_state(struct recorder *rc)
{
	struct timeline_gap *gap = &rc->gap;

	if (rc->archive.reader.until.ms > gap->from.ms || rc->state.len == 0)
		archive_read_state(&rc->archive, &gap->before);
	else
		saved_state_read(&gap->before, &rc->state, NULL);
	if (gap->before.at.ms && gap->before.at.ms <= rc->now.ms)
		gap->saved.ms = rc->mono.ms - (rc->now.ms - gap->before.at.ms);
}

static void reconstruct(struct recorder *rc)
{
	struct timeline_gap *gap = &rc->gap;
	wall_ms recorded = wall_latest(gap->from, rc->archive.reader.until);

	gap->from = wall_latest(recorded, gap->before.at);
	gap->from = gap->from.ms < gap->to.ms ? gap->from : (wall_ms){ gap->to.ms - 1 };
	if (timeline_is_future(recorded, rc->now))
		recorded.ms = 0;
	gap->lost = dur_longer(gap->from.ms - recorded.ms, 0);
	gap->login = archive_login(&rc->archive);
	reconstruct_gap(&rc->tl, rc->facts, gap);
}

/*
 * A state that was saved after the gap can be newer than the model, and would show each change in
 * reverse. A writer saves the history first, so the second look at the history rules that out.
 */
static void fill_gap(struct recorder *rc)
{
	bool is_covered = follow_to_end(rc);

	if (!is_covered) {
		read_state(rc);
		is_covered = follow_to_end(rc);
	}
	archive_unfollow(&rc->archive);
	if (is_covered)
		saved_state_fini(&rc->gap.before);
	else
		reconstruct(rc);
	strbuf_fini(&rc->state);
	enter(rc, RECORDER_RECORDING);
}

static void begin_gap(struct recorder *rc, wall_ms from, const char *why)
{
	if (rc->phase == RECORDER_FOLLOWING)
		fill_gap(rc);
	causes_read(&rc->causes, from);
	saved_state_fini(&rc->gap.before);
	rc->gap = (struct timeline_gap){ from, .why = why };
	archive_write_state(&rc->archive, from, &rc->state);
	enter(rc, RECORDER_INTERRUPTED);
}

static void confirm_gap(struct recorder *rc)
{
	/* Another process may have seen a change first, and has the rest of the open events. */
	wall_ms adopt_from = { causes_open_since(&rc->causes, rc->gap.from).ms - TIMELINE_SKEW_MS };

	causes_end(&rc->causes);
	timeline_put_unknown(&rc->tl, rc->gap.from);
	archive_leave(&rc->archive, rc->gap.from, false);
	rc->archive.reader = (struct timeline_reader){ .file = rc->archive.reader.file,
		.from = adopt_from,
		.to = { INT64_MAX },
		.counts_from = rc->gap.from };
	enter(rc, RECORDER_BLIND);
}

static void end_gap(struct recorder *rc)
{
	/* If the clock has stepped back, the file has old events with later times. */
	archive_follow(&rc->archive);
	if (rc->phase == RECORDER_BLIND) {
		causes_skip(&rc->causes, rc->gap.from, (wall_ms){ rc->now.ms + TIMELINE_SKEW_MS });
		model_doubt_times(session_model(rc->ss), rc->gap.from);
	}
	rc->gap.to = rc->now;
	rc->archive.reader.to = (wall_ms){ rc->now.ms + TIMELINE_SKEW_MS };
	rc->next_tick = rc->mono;
	rc->alarms = (struct seen_alarms){ 0 };
	timeline_put_unknown(&rc->tl, rc->now);
	enter(rc, RECORDER_FOLLOWING);
}

static void read_clocks(struct recorder *rc)
{
	rc->now = rc->tl.now = session_now(rc->ss);
	rc->mono = session_mono(rc->ss);
}

static void notice_suspension(struct recorder *rc, wall_ms before)
{
	int64_t boot_ms = is_replay(rc) ? 0 : clock_boot_ms();
	bool was_suspended = before.ms && boot_ms - rc->boot_ms > SUSPENDED_MS;

	rc->boot_ms = boot_ms;
	if (!was_suspended && !session_is_looking_away(rc->ss))
		return;
	if (was_suspended) { /* perhaps after the session's last tick */
		session_tick(rc->ss);
		read_clocks(rc);
	}
	rc->awake = (mono_ms){ rc->mono.ms + WAKE_MS };
	if (sees_cluster(rc))
		begin_gap(rc, before, "kafops was suspended");
	if (rc->phase == RECORDER_INTERRUPTED)
		confirm_gap(rc);
	if (rc->phase == RECORDER_BLIND)
		rc->since = rc->mono;
}

/* Rule L6. */
static void update_phase(struct recorder *rc)
{
	const struct cluster *cl = rc->facts->cl;
	bool is_observed = cluster_is_observed(cl, (mono_ms){ 0 });
	/* A connection returns before its first answer does, and an answer can wait in a socket. */
	bool is_back = rc->mono.ms >= rc->awake.ms && cluster_is_observed(cl, rc->since);

	if (rc->phase == RECORDER_STARTING ? cluster_was_read(cl)
					   : rc->phase == RECORDER_BLIND && is_back) {
		end_gap(rc);
	} else if (sees_cluster(rc) && cluster_is_cut_off(cl)) {
		wall_ms heard = { rc->now.ms - mono_since(rc->mono, cluster_last_heard(cl)) };

		begin_gap(rc, heard, "no answer from the brokers");
		confirm_gap(rc);
	} else if (sees_cluster(rc) && !is_observed) {
		begin_gap(rc, rc->now, cluster_stale_reason(cl));
	} else if (rc->phase == RECORDER_INTERRUPTED &&
		mono_since(rc->mono, rc->since) >= SHORTEST_GAP_MS) {
		confirm_gap(rc);
		update_phase(rc);
	} else if (rc->phase == RECORDER_INTERRUPTED && is_observed) {
		strbuf_fini(&rc->state);
		enter(rc, RECORDER_RECORDING);
	}
}

/* ---- files ---- */

/* A profile names the cluster even if it can't be reached. */
static void follow_cluster_id(struct recorder *rc)
{
	const char *id = rc->facts->cl->cluster_id;

	id = id ? id : rc->opt->policy.expected_cluster_id;
	if (!id || is_replay(rc) || str_same(id, rc->cluster_id))
		return;
	if (rc->cluster_id || rc->phase != RECORDER_STARTING)
		recorder_restart(rc);
	rc->cluster_id = mem_strdup(id);
	archive_open(&rc->archive, id);
}

static void take_record(void *ctx, struct record *re)
{
	struct recorder *rc = ctx;

	if (str_same(re->cluster_id, rc->cluster_id))
		own_changes_add_record(&rc->tl, re);
	record_free(&re);
}

/* The events of a run come from its file, and its lines in the journal are large. */
static bool wants_line(void *ctx, const char *line)
{
	return !record_line_has_run(line);
}

static void read_runs(struct recorder *rc)
{
	if (rc->runs_version != rc->facts->versions.runs)
		own_changes_add_runs(&rc->tl, rc->facts->runs);
	rc->runs_version = rc->facts->versions.runs;
}

/* Every kafops of this account appends to the journal, also one that records no events. */
static void read_journal(struct recorder *rc)
{
	struct journal_reader reader = { rc, .record = take_record, .wants = wants_line };
	char path[JOURNAL_PATH_MAX];

	if (!rc->cluster_id || !journal_default_path(path, NULL))
		return;
	if (!rc->journal.inode)
		rc->journal = journal_tail(path, JOURNAL_TAIL_BYTES);
	(void)!journal_read(path, &rc->journal, &reader, NULL, NULL);
}

/* Only after the start of a console with a large journal. */
static bool is_loading_journal(const struct recorder *rc)
{
	const struct operate *op = rc->facts->operate;

	return op && audit_is_loading(op->journal);
}

/* A rescue is in the journal before its first step, and explains the moves that follow. */
static bool may_see_new_rescue(const struct recorder *rc)
{
	const struct cluster *cl = rc->facts->cl;
	uint64_t position = rc->causes.position;
	wall_ms last_tick = { rc->now.ms - LONGEST_SLEEP_MS };
	const struct transition *tr;

	if (timeline_peak(&rc->tl, MEASURE_OFFLINE, last_tick, rc->now) <= 0)
		return false;
	while ((tr = transitions_next(&cl->transitions, &position)))
		if (tr->kind == TRANSITION_ASSIGNMENT)
			return true;
	return false;
}

static void tick(struct recorder *rc)
{
	struct timeline_gap *gap = &rc->gap;
	dur_ms age = mono_since(rc->mono, rc->since);
	/* A writer that ends after this test has written its last events before the next one. */
	bool has_writer = rc->phase == RECORDER_FOLLOWING && archive_has_writer(&rc->archive);

	rc->next_tick = (mono_ms){ rc->mono.ms + TICK_MS };
	if (rc->phase != RECORDER_RECORDING && rc->phase != RECORDER_INTERRUPTED)
		archive_follow(&rc->archive);
	if (rc->phase == RECORDER_FOLLOWING &&
		(!has_writer || !rc->archive.file || age > FOLLOW_MS))
		fill_gap(rc);
	if (rc->phase == RECORDER_RECORDING && gap->before.at.ms &&
		(age > COMPARE_MS || !reconstruct_more(&rc->tl, rc->facts, gap, rc->now)))
		saved_state_fini(&gap->before);
	read_runs(rc);
	if (rc->phase == RECORDER_RECORDING)
		own_changes_add_alarms(&rc->tl, rc->facts->runs, &rc->alarms, gap->from);
	if (!is_loading_journal(rc)) /* parsing its tail would delay the first screen */
		read_journal(rc);
}

bool recorder_update(struct recorder *rc)
{
	if (is_replay(rc) && session_now(rc->ss).ms < rc->now.ms)
		recorder_restart(rc);
	follow_cluster_id(rc);
	wall_ms before = rc->now;
	uint64_t reported = rc->reported;

	read_clocks(rc);
	notice_suspension(rc, before);
	update_phase(rc);
	if (sees_cluster(rc)) {
		if (may_see_new_rescue(rc)) {
			read_runs(rc);
			read_journal(rc);
		}
		causes_read(&rc->causes, rc->now);
		timeline_sample_cluster(&rc->tl, rc->facts->cl, rc->now);
	}
	if (rc->mono.ms >= rc->next_tick.ms)
		tick(rc);
	if (rc->phase == RECORDER_RECORDING && (!rc->opt->command || rc->opt->watch))
		archive_save(&rc->archive, rc->now, rc->mono);
	rc->tl.recorded =
		sees_cluster(rc) ? rc->now : wall_latest(rc->gap.from, rc->archive.reader.until);
	rc->reported = rc->tl.version;
	return rc->reported != reported;
}

/* A recall visits every unhealthy partition, so a large outage needs a pause between recalls. */
static void recall_partitions(struct recorder *rc)
{
	dur_ms thousands = topic_count(&rc->facts->cl->totals, PT_UNDER) / 1000;

	recall_partition_times(&rc->tl, session_model(rc->ss));
	rc->needs_partition_recall = false;
	if (!rc->opt->command || rc->opt->watch)
		rc->next_recall = (mono_ms){ rc->mono.ms + thousands * RECALL_PAUSE_MS };
}

void recorder_recall(struct recorder *rc)
{
	uint64_t version = rc->tl.version + rc->facts->cl->n_disks + rc->facts->cl->structure_gen;

	if (is_replay(rc) || !sees_cluster(rc))
		return;
	if (rc->recalled != version) {
		rc->recalled = version;
		recall_broker_times(&rc->tl, session_model(rc->ss));
		/* The model has seen each later change of a partition itself. */
		if (mono_since(rc->mono, rc->since) < FOLLOW_MS)
			rc->needs_partition_recall = true;
	}
	if (rc->needs_partition_recall && rc->mono.ms >= rc->next_recall.ms)
		recall_partitions(rc);
}

dur_ms recorder_wait(const struct recorder *rc)
{
	dur_ms wait = is_replay(rc) ? -1 : LONGEST_SLEEP_MS;

	if (!sees_cluster(rc))
		return wait;
	wait = dur_sooner(wait, causes_wait(&rc->causes, session_now(rc->ss)));
	return dur_sooner(wait, archive_wait(&rc->archive, session_mono(rc->ss)));
}
