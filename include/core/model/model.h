/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Applies one event to the cluster and answers with change bits. Total: any
 * event in any order leaves a consistent model. Events of an older ZooKeeper connection
 * (epoch) are ignored; a newer one begins a new epoch, in which facts keep their
 * old value (and old epoch) until they are read again.
 *
 * Thread: UI thread. Does no I/O and asks no clock: times come with the events.
 */
#ifndef CORE_MODEL_MODEL_H
#define CORE_MODEL_MODEL_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/cluster.h"
#include "core/cluster/event.h"

enum {
	CHG_CONN      = 1 << 0,
	CHG_CLUSTER   = 1 << 1,  /* id, controller, epochs, feature, migration */
	CHG_BROKERS   = 1 << 2,  /* a broker came, went or changed */
	CHG_TOPICS    = 1 << 3,  /* a topic came or went */
	CHG_TOPIC     = 1 << 4,  /* a topic's content changed: struct changes names it */
	CHG_DELETIONS = 1 << 5,
	CHG_REASSIGN  = 1 << 6,
	CHG_PROGRESS  = 1 << 7,
	CHG_COUNTS    = 1 << 8,  /* totals or a broker's counts */
	CHG_LINKS     = 1 << 9,  /* connections to brokers */
	CHG_DISKS     = 1 << 10, /* log dirs of a broker, or which replicas in them are orphans */
	CHG_METADATA  = 1 << 11, /* the brokers' word: topics only they list, their controller, settings, what is being reassigned */
	CHG_GROUPS    = 1 << 12, /* a round has ended, or the past of groups was read */
};

struct model;

struct model *model_new(void);
void model_free(struct model **pp);
const struct cluster *model_cluster(const struct model *md);

/* Before the first event. The default is MODE_ZOOKEEPER. */
void model_set_mode(struct model *md, enum cluster_mode mode);
void model_set_replayed(struct model *md);
void model_set_only_looks(struct model *md, bool only_looks);

/* Also before the first event. Borrows the sizes. */
void model_set_dir_sizes(struct model *md, const struct dir_size *sizes, size_t n);
void model_set_dir_percents(struct model *md, struct dir_percents percents);
/* Begins WINDOW_SAMPLE of all rates again, from the last reports. */
void model_restart_sample(struct model *md);

/* Takes `ev`. */
void model_apply(struct model *md, struct event *ev);
/* The same in parts, so that keys are answered between them: of an answer about very many topics some at a time, of any
 * other event all of it. False when more of *pp is left: go on with it before any other event (EV_LINK may come between). True: all is taken, *pp is NULL. */
bool model_apply_part(struct model *md, struct event **pp) __attribute__((warn_unused_result));

/*
 * Turns on the grace periods of routine work, for the console and the commands that judge health. A new partition has
 * MODEL_CREATING_MS to get its state node (PT_ALIVE_UNKNOWN). A move has MODEL_GRACE_MS between two znodes, and so has an election.
 */
enum { MODEL_CREATING_MS = 10000, MODEL_GRACE_MS = 2000 };
void model_allow_grace(struct model *md);
/* A command had no time to repeat its reading, so a replica that is out of sync may be moving. */
void model_doubt_moves(struct model *md);
void model_set_clock(struct model *md, mono_ms now);
/* Ends the grace periods whose time is over. */
void model_settle(struct model *md, wall_ms now);
/* Until model_settle changes something; -1: it won't. */
dur_ms model_settle_wait(const struct model *md, wall_ms now);

/* What changed since the last model_changes_clear. */
struct changes {
	uint32_t bits;                       /* CHG_* */
	const struct topic *const *topics;   /* changed topics, each once; borrowed until the next apply or clear */
	size_t n_topics;
};
struct changes model_changes(const struct model *md);
void model_changes_clear(struct model *md);

/* Takes what another run of the program saw of a deletion: it is joined with what is seen here. */
void model_remember(struct model *md, struct deletion_history *wi);
/* Without ZooKeeper, kafops is about to request the deletion of this topic. `id` is that of the request, and of its EV_OUTCOME. */
void model_request_deletion(struct model *md, const char *topic, uint64_t id, wall_ms now);
/* kafops is about to request a move or its cancel (no `target`). Notes the stray folders that it will leave. */
void model_request_move(struct model *md, const char *topic, int32_t partition, const struct ids *target, uint64_t id, wall_ms now);
/* Forgets the stray folders of the deletion that this request began. */
void model_dismiss_strays(struct model *md, const char *topic, uint64_t id, wall_ms now);
/* The broker no longer counts as down, unless it runs or has replicas. */
void model_retire_broker(struct model *md, int32_t id);
/* After the last model_remember: ends the requested deletions that the cluster shows as ended. */
void model_requests_settle(struct model *md);
/* What the histories hold now is kept (io/files/memory): none is dirty any more. */
void model_histories_kept(struct model *md);

/* By the history, the broker has been up or down, or its log dir (not NULL) offline, since then. Both must exist. */
void model_recall_broker(struct model *md, int32_t broker, const char *dir, struct since since);
/* The same for a partition that has the flag PT_OFFLINE, PT_UNDER_MIN or PT_UNDER. The model keeps a better time. */
void model_recall_partition(struct model *md, const char *topic, int32_t partition, unsigned flag, struct since since);
/* kafops has seen nothing since `from`, so a poll after that dates a problem too late. */
void model_doubt_times(struct model *md, wall_ms from);

/* Call it when a run opens or ends, and with {0} before `runs.ctx` is freed. */
void model_set_runs(struct model *md, struct run_lookup runs);

/* Forgets everything, as after model_new (replay: scrubbing back). */
void model_reset(struct model *md);

#endif
