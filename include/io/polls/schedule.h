/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Decides which poll goes to which broker, and when. It has no sockets and no clock.
 *
 * At first every poll is due. The first round is over when each was answered or given up: a
 * broker's own polls when its connection fails, Metadata when it failed everywhere, and the
 * controller's polls when there is no controller. With `once`, nothing follows.
 * A poll has at most one open request, at each broker if it goes to each.
 * Bootstrap servers have ids below BROKER_NONE, and get only polls for any broker.
 * Thread: the owner's.
 */
#ifndef IO_POLLS_SCHEDULE_H
#define IO_POLLS_SCHEDULE_H

#include "core/cluster/freshness.h"
#include "core/cluster/metadata.h"
#include "io/polls/needs.h"
#include "io/polls/poll.h"

struct schedule;

enum { SCHEDULE_THROTTLE_MAX_MS = 60000 };

struct poll_times {
	struct poll_pace pace[POLL_KINDS];
	int32_t slow;                       /* a poll waits this many times its answer's time */
	dur_ms refused;                     /* the wait after a refused request or connection */
	dur_ms login_first, login_most;     /* the wait after a refused login; it doubles */
	dur_ms next_candidate;              /* then the next broker is tried for Metadata, too */
	dur_ms backoff_first, backoff_most; /* between attempts to connect */
	dur_ms idle;                        /* a broker may close a connection that is this idle */
	dur_ms tell;                        /* between two EV_LINK that only report an answer */
	dur_ms silent;                      /* a broker that doesn't answer for so long is silent */
	dur_ms ping;                        /* a console checks each idle broker this often */
	dur_ms unread;                      /* polls pause when answers stay unread for so long */
	dur_ms overdue;                     /* for a request that needs ZooKeeper */
	bool is_alone;                      /* kafops has no ZooKeeper */
};
struct poll_times poll_times_usual(void);
struct poll_times poll_times_alone(void);

static inline int32_t schedule_bootstrap_id(size_t i)
{
	return -2 - (int32_t)i;
}

/* `polls`: ASK_* of exactly the polls to send. */
struct schedule *schedule_new(
	const struct poll_times *times, unsigned polls, bool once, uint64_t seed);
void schedule_free(struct schedule **pp);

/* The brokers to ask, the preferred first. Call schedule_follow afterwards. */
void schedule_brokers(struct schedule *sched, const int32_t *ids, size_t n, mono_ms now);
void schedule_follow(struct schedule *sched, const struct needs *needs);
/* Starts a sweep for each subject that `old` lacks. Call it after schedule_follow. */
void schedule_compare(struct schedule *sched, const struct needs *old, const struct needs *needs);
/* The cluster runs in KRaft mode. Call it before the first request. */
void schedule_kraft(struct schedule *sched);
/* Takes the least Kafka version of a broker that kafops has connected to. */
void schedule_handshake(struct schedule *sched, int32_t id, int version);
/* Takes each applied offset that a broker reports, also in a handshake or a ping. -1: unknown. */
void schedule_offset(struct schedule *sched, int32_t id, int64_t offset, mono_ms now);
int64_t schedule_offset_of(const struct schedule *sched, int32_t id); /* the last one; 0: none */
/* When a connected broker first reported at least this offset, or else `now`. */
mono_ms schedule_first_report(const struct schedule *sched, int64_t offset, mono_ms now);
/* A connected broker has reported a higher offset, no later than `until`. */
bool schedule_is_overtaken(const struct schedule *sched, int64_t offset, mono_ms until);
/* Omits the settings of each broker that can't change the state of a partition in this Metadata. */
void schedule_omit_settings(struct schedule *sched, const struct metadata *md);
/*
 * Takes quorum_least_offset of a request at `asked`. If the first Metadata is older, the first
 * round waits STANDSTILL_MS for a broker that has this offset, and requests Metadata again.
 */
void schedule_quorum(struct schedule *sched, int64_t least_offset, mono_ms asked, mono_ms now);
/* Until the next answer of the quorum, no verdict waits for its confirmation. */
void schedule_quorum_failed(struct schedule *sched);
/* Takes the applied offset of a broker. False: the model doesn't need this answer. */
bool schedule_applied(struct schedule *sched, int32_t id, int64_t offset, mono_ms now);
/* For event.quiet_since, after schedule_applied. */
mono_ms schedule_quiet_since(const struct schedule *sched);
/* Without ZooKeeper. True: discard this Metadata, and don't call schedule_answered. */
bool schedule_drop_if_old(
	struct schedule *sched, int32_t id, const struct metadata *md, size_t bytes, mono_ms now);
/* Without ZooKeeper, after schedule_answered. `judges`: other brokers also confirm partitions. */
void schedule_source_metadata(
	struct schedule *sched, int32_t id, const struct metadata *md, bool judges, mono_ms now);
/* Chooses the peers again, and says how far they have confirmed the last such answer. */
struct confirmation schedule_confirmation(struct schedule *sched);
/* The first round compares all partitions with a peer, as each later question does. */
void schedule_begin_whole(struct schedule *sched);
/* The topics for the POLL_PEER_METADATA that goes to this broker now. NULL: all. */
const struct poll_subjects *schedule_sample(struct schedule *sched, int32_t id);
/* Takes its answer. NULL: the answer is from another cluster. */
void schedule_peer_metadata(
	struct schedule *sched, int32_t id, const struct metadata *md, mono_ms now);
/* This bootstrap server gets that poll too, because it may be a broker that Metadata lacks. */
void schedule_unlisted(struct schedule *sched, int32_t id, bool is_unlisted);
/*
 * That server lists itself. False: it may have just registered. The schedule then requests
 * Metadata, and repeats the request to the server.
 */
bool schedule_runs_unlisted(struct schedule *sched, int32_t id, mono_ms now);
/* Call it before schedule_answered. A move may have ended since the first Metadata. */
void schedule_listed_moves(struct schedule *sched, size_t n_moves, mono_ms now);
/* The controller that Metadata names, or BROKER_NONE. */
void schedule_controller(struct schedule *sched, int32_t id);
/* kafops has changed what this poll reports at this broker. */
void schedule_changed(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now);
/* `takes` counts the reads of the event queue. False: its reader is blocked, so polls pause. */
bool schedule_read(struct schedule *sched, bool has_unread, uint64_t takes, mono_ms now);
/* Returns ASK_* of the broker's own polls that a failure gives up in the first round. */
unsigned schedule_link(struct schedule *sched, int32_t id, enum link_state link, mono_ms now);
/* Without ZooKeeper, other brokers take over the requests that are open at a silent broker. */
void schedule_silent(struct schedule *sched, int32_t id, bool is_silent, mono_ms now);
bool schedule_is_open(struct schedule *sched, enum poll_kind kind, int32_t id);
/* Something is due there, so the broker needs a connection. */
bool schedule_needs(const struct schedule *sched, int32_t id, mono_ms now);

/* The next request for a broker that is connected. It counts as open from now on.
 * Of the polls that need ZooKeeper only one is open. For these and for forwarded polls, the
 * caller chooses the broker, and *id is BROKER_NONE. */
bool schedule_next(struct schedule *sched, mono_ms now, enum poll_kind *kind, int32_t *id);
void schedule_answered(struct schedule *sched, enum poll_kind kind, int32_t id, size_t bytes,
	bool is_refused, mono_ms now);
/* The answer was unusable. In the first round, kafops requests Metadata from another broker. */
void schedule_useless(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now);
/* A poll that needs ZooKeeper wasn't sent, or lost its connection. */
void schedule_failed(struct schedule *sched, enum poll_kind kind, mono_ms now);
/* A poll that needs ZooKeeper stays open. Returns ASK_* of it and of the polls that it holds up. */
unsigned schedule_overdue(struct schedule *sched);
/* The broker wants no request for so long (KIP-219). */
void schedule_throttled(struct schedule *sched, int32_t id, dur_ms wait, mono_ms now);
/* What is left of that time. */
dur_ms schedule_quota_delay(const struct schedule *sched, int32_t id, mono_ms now);
/* Makes Metadata due. False: the second time in a row, in the first round or without ZooKeeper. */
bool schedule_not_controller(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now);
/* After schedule_answered: the request has failed, and nothing shows that its broker works. */
void schedule_unreached(struct schedule *sched, enum poll_kind kind);
/* Returns ASK_* of the cluster's polls that are given up in the first round, each once. */
unsigned schedule_give_up(struct schedule *sched);
bool schedule_is_first_over(const struct schedule *sched);

/* When schedule_next or schedule_needs may change by themselves; {0}: never. */
mono_ms schedule_deadline(const struct schedule *sched, mono_ms now);
dur_ms schedule_jitter(struct schedule *sched, dur_ms wait);
/* The wait before the next attempt to connect. *backoff starts at 0 and doubles. */
dur_ms schedule_retry(struct schedule *sched, dur_ms *backoff, bool is_refused, mono_ms now);

#endif
