/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a schedule, and what its files share. */
#ifndef IO_POLLS_SCHEDULE_PARTS_H
#define IO_POLLS_SCHEDULE_PARTS_H

#include "io/polls/hint.h"
#include "io/polls/schedule.h"
#include "short_isrs.h"

enum { CONFIRM_WAIT_MS = 2000 }; /* a reading waits so long for the peers */
enum { CONNECT_TRIPS = 6 };      /* round trips until the first answer on a new connection */

/* A broker's applied offset. `seen` {0}: unknown. */
struct known_offset {
	int64_t offset;
	mono_ms seen;
};

/* One poll, at one broker or for the cluster. */
struct slot {
	enum poll_kind kind;
	const struct poll_type *type;
	struct timer timer;
	struct polled_broker *owner; /* NULL: the cluster's */
	int32_t at;                  /* the broker that has the open request */
	int n_not_controller;        /* such answers in a row */
	mono_ms not_controller_at;   /* the first of them */
	int32_t not_controller;      /* the broker that gave the last one */
	mono_ms controller_as_of;    /* controller_asked, when the request was sent */
	size_t n_subjects, n_left;   /* of a sweep: all, and those not yet sent */
	dur_ms waited, took;         /* for the last answer, with and without a single pause */
	struct known_offset view;    /* the last answer is at least this new */
	bool is_unreached;           /* see schedule_unreached */
	bool is_open, is_overdue, is_refused, is_first_over, is_given_up;
};

/* The topics whose names have the same hash. A new or deleted topic changes only one bucket. */
struct topic_bucket {
	uint64_t shape; /* a digest of the topics' names, ids and sizes */
	int64_t epochs; /* the sum of the leader epochs */
};

enum { TOPIC_BUCKETS = 61 };

/* What one answer shows of the brokers, the controller and the sampled topics. */
struct cache_view {
	uint64_t digest;
	struct topic_bucket buckets[TOPIC_BUCKETS];
	size_t n_lagging; /* replicas that are out of sync */
	/* Outside the sample, it shows a replica out of sync that the source doesn't show so. */
	bool has_hidden_fault;
	int32_t controller;
	uint32_t n_brokers;
};

struct polled_broker {
	int32_t id;
	enum link_state link;
	bool has_failed; /* since it was listed or last up */
	bool is_useless; /* its Metadata was */
	bool is_silent;  /* it gets no more requests until it answers */
	bool caps_min_isr;
	mono_ms throttled_until;
	struct known_offset applied;
	mono_ms applied_since;   /* when it first reported that offset */
	bool is_unlisted;        /* a bootstrap server that may be a broker which Metadata lacks */
	mono_ms confirm_from;    /* it runs, and all caches should know that by then; {0}: no */
	bool stays_unlisted;     /* after that time, the source and its peers were queried again */
	mono_ms compared;        /* when its last answer as a peer was requested */
	bool is_asked_whole;     /* that request, or the open one, was for more than the sample */
	mono_ms useless_as_peer; /* its cache was empty then; {0}: it may be a peer */
	mono_ms differs_since;   /* from the source; {0}: it doesn't */
	struct cache_view view;  /* of its last answer as a peer */
	bool omits_controller;   /* that answer doesn't list the source's controller */
	mono_ms outvoted;        /* its cache was old then, and may still be; {0}: no */
	struct slot slots[POLL_KINDS];
};

/* Which peers list all their topics, although the sample has only some (rule S19). */
enum whole_peers { WHOLE_NONE, WHOLE_FIRST, WHOLE_BOTH };

/* The partitions of one answer that may be moving. */
struct move_signs {
	size_t n_possible, n_likely;
	bool has_offline_replica;
};

/* Without ZooKeeper: the last Metadata of all topics, and its comparison with other brokers. */
struct source_check {
	mono_ms since;      /* of the first answer with this digest; {0}: none has come */
	mono_ms asked;      /* when the last answer was requested */
	mono_ms questioned; /* the first question that it doesn't answer */
	struct cache_view view;
	int32_t id, controller;
	int32_t former_controller; /* the one that it named before; or BROKER_NONE */
	int32_t next;              /* gets that poll at once; or BROKER_NONE */
	int32_t peers[2];          /* may be BROKER_NONE */
	struct poll_subjects sample;
	bool compares_all; /* the sample is whole, so the peers list all their topics */
	struct short_isrs short_isrs;
	enum whole_peers whole;
	bool begins_whole;   /* the first round is for a verdict that permits a stop */
	mono_ms whole_asked; /* the last request for all topics to a peer */
	int n_sampled;       /* the source's answers since the last whole comparison */
	mono_ms disputed;    /* when another broker last began to report something else */
	mono_ms confirmed;   /* as in struct confirmation */
	struct move_signs moves;
	mono_ms listed;  /* when the first list of moves came; {0}: it hasn't */
	size_t n_listed; /* its moves */
	bool judges;
	bool is_settled; /* the first round waits no longer */
	int n_switches;
	mono_ms wait_from;
};

struct schedule {
	struct poll_times times;
	unsigned asks, polls; /* all that are wanted, and those that fit the cluster */
	bool once, has_brokers, is_idle, is_unread;
	uint64_t seed, takes;
	mono_ms taken; /* when `takes` last rose */
	mono_ms quiet_from, sizes_from, settings_from, metadata_from, question;
	mono_ms rested;           /* when all Metadata so far will have had the rest of a storm */
	mono_ms begun;            /* of the search for a broker that gives Metadata; {0}: none */
	size_t bytes[POLL_KINDS]; /* of the last answers of all brokers */
	int32_t controller, named_controller;
	mono_ms controller_asked; /* when the answer with `controller` was requested */
	bool seeks_controller;
	struct source_check source;
	struct {
		bool is_on;
		bool omits_settings;
		bool has_dropped;       /* the last Metadata; see kraft_drops_metadata */
		bool has_quorum_failed; /* its last query */
		struct slot *applied, *quorum;
		int32_t source; /* its applied offset is followed, and it gives Metadata */
		int32_t preferred;
		struct hint hint;
		mono_ms chosen;            /* when `preferred` last changed */
		mono_ms hinted;            /* the last change hint */
		mono_ms asked;             /* when the last offset was requested */
		struct known_offset least; /* by the first answer of the quorum */
		/* By the answer that Metadata must reach. `seen`: when it was requested. */
		struct known_offset awaited;
		int64_t metadata_offset; /* the model's Metadata is at least this new */
	} kraft;
	struct slot cluster[POLL_KINDS], *metadata;
	struct polled_broker **brokers;
	size_t n_brokers;
	struct slot **slots; /* all that are in use: the cluster's, then each broker's */
	size_t n_slots;
};

static inline bool is_guarded(const struct schedule *sched, const struct slot *slot)
{
	return slot->type->read.needs_zookeeper && !sched->kraft.is_on;
}

static inline bool is_forwarded(const struct schedule *sched, const struct slot *slot)
{
	return slot->type->read.is_forwarded && sched->kraft.is_on;
}

static inline bool is_bootstrap(const struct polled_broker *br)
{
	return br->id < BROKER_NONE;
}

static inline bool can_answer(const struct polled_broker *br)
{
	return br && !is_bootstrap(br) && !br->has_failed && !br->is_silent;
}

static inline bool has_metadata(const struct schedule *sched)
{
	return sched->metadata->is_first_over;
}

static inline void repeat_in_first_round(struct slot *slot)
{
	slot->is_first_over = slot->is_given_up = false;
	slot->timer.due = (mono_ms){ 0 };
}

/* schedule_due.c */
bool slot_is_due(const struct schedule *sched, const struct slot *slot, mono_ms now);
/* Plans the next request after an answer of this size. */
void slot_plan(struct schedule *sched, struct slot *slot, size_t bytes, mono_ms now);

/* schedule_target.c */
struct polled_broker *target_find(const struct schedule *sched, int32_t id);
bool target_has_other(const struct schedule *sched, int32_t id); /* a broker that can answer */
struct polled_broker *target_best(const struct schedule *sched, mono_ms now);
/* The broker is the controller, and gets the next Metadata unless it fails. */
bool target_is_trusted_controller(const struct schedule *sched, const struct polled_broker *br);
/* Another broker is to be the source of Metadata, and is ready. */
bool target_can_switch(const struct schedule *sched, mono_ms now);
/* Sets *id as schedule_next does. False: no broker can take the poll now. */
bool target_choose(const struct schedule *sched, const struct slot *slot, mono_ms now, int32_t *id);
/* Each broker that could answer has failed. */
bool target_is_lost(const struct schedule *sched, const struct slot *slot);
/* When a quota ends, or the next broker is tried for Metadata; {0}: never. */
mono_ms target_deadline(const struct schedule *sched, mono_ms now);
/* The polls for any broker go to one that is ahead, or else to the connected broker after `id`. */
void target_prefer_next(struct schedule *sched, int32_t id, mono_ms now);

/* schedule_sample.c */
/* Chooses the sample from the source's answer. */
void sample_choose(struct source_check *source, const struct metadata *md);
/* The next comparison is of all partitions. */
void sample_compare_whole(struct schedule *sched);
/* The peers go back to the sample. */
void sample_end_whole(struct schedule *sched);
/* The peer's answer with all topics is still to come. */
bool sample_owes_whole(const struct source_check *source, const struct polled_broker *br);
/* Takes that answer. */
void sample_take_whole(struct schedule *sched, struct polled_broker *br,
	const struct cache_view *view, mono_ms now);
struct cache_view view_of(const struct metadata *md, const struct source_check *source);
/* Only the controller's writes raise an epoch, so many views have no known order. */
bool view_is_newer(const struct cache_view *a, const struct cache_view *b);

/* schedule_source.c */
/* Follows the connections and the time. */
void source_update(struct schedule *sched, mono_ms now);
/* It has failed or is silent, or another broker is about to replace it. */
bool source_is_lost(const struct schedule *sched);
/* A peer has outvoted it, or knows a successor of its controller. */
bool source_has_next(const struct schedule *sched);

/* schedule_peers.c */
/* Chooses the peers, and notes how far they confirm the source. */
void peers_update(struct schedule *sched);
bool source_has_peer(const struct schedule *sched, int32_t id);
/* The broker gets POLL_PEER_METADATA. */
bool source_queries(const struct schedule *sched, const struct polled_broker *br);
/* Until then, Metadata for a verdict waits for the other brokers; {0}: it waits for none. */
mono_ms source_awaits_peers_until(const struct schedule *sched);

/* schedule_first.c */
bool source_is_unconfirmed(const struct schedule *sched);
/* The poll waits until the first Metadata is confirmed. */
bool source_delays(const struct schedule *sched, const struct slot *slot);
/* When the first round goes on without a confirmation; {0}: it waits for none. */
mono_ms source_deadline(const struct schedule *sched);
/* The controller's broker has failed. It may have had a successor since the first Metadata. */
void first_lose_controller(struct schedule *sched, bool was_connected, mono_ms now);
/* A broker has failed. Reads Metadata again if the first list of moves lacks some (rule S14). */
void first_lose_broker(struct schedule *sched);
struct move_signs first_count_moves(const struct metadata *md);

/* schedule_unlisted.c */
void unlisted_confirm(struct schedule *sched, struct polled_broker *br);

/* schedule_kraft.c */
/* From then on, the first broker may be cut off, so the first round needs others. {0}: never. */
mono_ms kraft_needs_peers_at(const struct schedule *sched);
/* After a hint of a change, or during a standstill. {0}: the poll keeps its pace. */
mono_ms kraft_due_early(const struct schedule *sched, const struct slot *slot);
/* Without the quorum's answer, the first round takes the highest offset of a broker. */
void kraft_compare_brokers(struct schedule *sched);
/* The first round needs another applied offset. */
bool kraft_awaits_offset(const struct schedule *sched, bool is_metadata_open);
/* The last answer was behind the quorum, and the broker has caught up since. */
bool kraft_has_newer_view(const struct schedule *sched, const struct slot *slot);
/* The model couldn't tell how new an answer of this broker is. */
bool kraft_lacks_offset(const struct schedule *sched, const struct slot *slot, int32_t id);
/* The model drops this broker's Metadata, because it lags or kafops follows another broker. */
bool kraft_drops_metadata(const struct schedule *sched, int32_t id);
void kraft_note_view(struct schedule *sched, struct slot *slot, mono_ms now);
/* False: the quorum can't confirm Metadata, for example because the login may not query it. */
bool kraft_needs_confirmation(const struct schedule *sched);
/* The last Metadata is too old for the question, and the source has newer records by now. */
bool kraft_can_confirm(const struct schedule *sched);
bool kraft_omits(const struct schedule *sched, const struct slot *slot);

#endif
