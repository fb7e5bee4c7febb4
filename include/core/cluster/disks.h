/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What lies in the log dirs of one broker, by its own word (DescribeLogDirs, API 35; wire/logdirs says what to know
 * about the answer). Made whole by the adapter from one answer; then the model's, which alone writes to it.
 * Thread: any while it is being made (one owner), then the UI thread.
 */
#ifndef CORE_CLUSTER_DISKS_H
#define CORE_CLUSTER_DISKS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/cluster/identity.h"
#include "core/cluster/rate_gauge.h"
#include "core/cluster/types/ids.h"

enum dir_level { DIR_FINE, DIR_WARNING, DIR_CRITICAL };

/* The used share from which a log dir has each level. 0: the default. */
struct dir_percents {
	int of[DIR_CRITICAL + 1];
};

/* See core/rates/full_dirs.h. */
struct dir_alarm {
	enum dir_level by_use, by_time;
	int percent;
	dur_ms left;                 /* only with `by_time` */
	bool overflows;              /* the copies in progress don't fit */
};

struct disk_dir {
	char *path;                  /* as the broker says it */
	int16_t error;               /* Kafka's code; 56 (KAFKA_STORAGE_ERROR): offline; 0 none */
	bool is_cordoned;            /* it gets no new replicas (cordoned.log.dirs) */
	int64_t total_bytes, usable_bytes; /* of the volume; -1 unknown (before KIP-827, API version 4) */
	uint16_t volume;             /* the same number above 0 for log dirs that share a volume; 0: it has its own */
	int64_t probed_usable;       /* by the model: usable_bytes at the disks' `probed` */
	int64_t size_bytes;          /* sum over its replicas, future ones too */
	uint32_t n_replicas;         /* current ones, orphans too */
	uint32_t n_future;
	uint32_t n_orphans;          /* by the model */
	wall_ms failed;              /* by the model: when it was first seen with an error; {0}: it has none */
	struct since recalled;       /* by the model: when it failed, by the history; see disk_dir_since */
	int32_t failed_epoch;        /* by the model: the controller's epoch then, -1 unknown */
	int64_t given_bytes;         /* by the model: its size by --log-dir-size; 0: none */
	/* By the model; see core/rates/rates.h. The growth is what retention doesn't delete again. */
	double written_per_s, growth_per_s;
	double volume_written_per_s, volume_growth_per_s; /* with the log dirs that share its space */
	dur_ms until_full;
	bool may_fill;               /* within two days, if retention deleted nothing */
	bool lacks_dates;            /* the forecast guesses when the records of a log expire */
	struct dir_alarm alarm;
	struct dir_alarm last_alarm; /* of the last report without an error before this one */
	enum dir_level noted_level;  /* of the last transition, or else of the first report */
	const char *filler;          /* with an alarm by time: the topic that adds most; else NULL */
	const struct replica_growth *overdue; /* the fastest log that retention doesn't hold, or NULL */
};

static inline const struct dir_alarm *disk_dir_latest_alarm(const struct disk_dir *dir) { return dir->error ? &dir->last_alarm : &dir->alarm; }

/* A value of --log-dir-size. */
struct dir_size {
	int32_t broker;   /* BROKER_NONE: every broker */
	const char *path; /* NULL: every log dir */
	int64_t bytes;
};

/* The most specific match counts, then the last. -1: none matches. */
int64_t dir_size_of(const struct dir_size *sizes, size_t n, int32_t broker, const char *path);

/* -1: unknown. */
struct disk_space {
	int64_t total, usable;
};

/* If the broker and the operator both give a size, the size that leaves less room counts. `given` may be -1. */
struct disk_space disk_space_of(const struct disk_dir *dir, int64_t given);
static inline struct disk_space disk_dir_space(const struct disk_dir *dir) { return disk_space_of(dir, dir->given_bytes > 0 ? dir->given_bytes : -1); }
/* The log dir's `volume`, or 0 if the given size counts, which is the log dir's own. */
int disk_volume_of(const struct disk_dir *dir, int64_t given);
/* What one of them stores takes the free space of the other. Both are of one broker, and may be the same. */
bool disk_dirs_share_space(const struct disk_dir *a, const struct disk_dir *b);

/* When the dir failed. */
static inline struct since disk_dir_since(const struct disk_dir *dir) { return dir->recalled.at.ms ? dir->recalled : (struct since){ dir->failed, false }; }

struct disk_replica {
	const char *topic;           /* shared by all replicas of the topic; owned by the disks */
	int64_t size_bytes;          /* of the log's segments, without indexes */
	int64_t lag;                 /* of a future replica: offsets left to copy; 0 or less says nothing */
	int32_t partition;
	uint16_t dir;                /* index into dirs */
	bool is_future;              /* being copied into `dir`; the current one lies elsewhere on this broker */
	bool is_orphan;              /* by the model: ZooKeeper assigns it not to this broker, and its topic is not queued for deletion */
	uint8_t orphan_polls;        /* by the model: answers in a row in which it was one, up to 255 */
	bool has_not_grown;          /* by the model: the answer before had the same size */
	bool is_volatile;            /* by the model: it has lost much of its size while the broker ran */
	uint32_t origin;             /* by the model: disk_origin of the topic that the replica was assigned to when first listed; 0: not judged yet */
};

/* At least a quarter is gone. */
static inline bool disk_has_shrunk(int64_t before, int64_t after) { return after >= 0 && after < before && before - after >= before / 4; }

enum { DISK_ORIGIN_UNKNOWN = 1 }; /* it was an orphan already */

/* Tells a topic from a recreated one. A 32-bit hash of its identity, because each replica stores it. */
static inline uint32_t disk_origin(const struct identity *topic)
{
	return (uint32_t)((identity_hash(topic) * UINT64_C(0x9e3779b97f4a7c15)) >> 32) | 2;
}

/* A log is past its limit if it exceeds it by more than a segment. */
enum retention_state {
	RETENTION_HOLDS,
	RETENTION_SUSPECT,           /* it is far past its limit, but kafops hasn't watched it get there */
	RETENTION_FAILS              /* it has stayed past its limit for two checks */
};

/* What the sizes of a replica say about its retention and compaction. 0: none. */
struct retention_watch {
	mono_ms excused;             /* when it last shrank, woke up, moved or got new limits */
	mono_ms large_since, old_since; /* it is too large for its size limit, and for its time limit */
	int64_t local_offset;        /* of a record that is still on the disk */
	float peak;                  /* its size before it last shrank, or else its first size */
	uint32_t limits;             /* a hash, to notice a change */
	enum retention_state state;
	bool is_cycling;             /* it has shrunk, to below the peak before */
};

enum { DISK_SAMPLES = 6 };

/* A replica whose size has changed in some window of its gauge. */
struct replica_growth {
	uint32_t at;                 /* its index */
	struct rate_gauge gauge;
	float per_s;                 /* in WINDOW_RECENT; -1: unknown */
	float samples[DISK_SAMPLES]; /* the rate between two reports, newest first; -1: it shrank */
	struct retention_watch retention;
	int32_t updated_after;       /* its size is so many ms newer than the report */
	float record_bytes;          /* while retention hides its growth: the size of a record; else 0 */
	bool is_estimate, has_shrunk;
	bool is_copy;                /* it isn't in sync */
	bool is_resting;             /* its size hasn't changed in WINDOW_RECENT */
	bool is_in_step;             /* most replicas of its topic have its size and its rate */
};

/* How fast a broker receives new replicas without a throttle. */
struct copy_speed {
	struct rate_gauge gauge;
	dur_ms time;                 /* for which it has done so without a break */
	int64_t highest;             /* bytes per second; 0: not measured */
};

/* What a broker's out-of-sync replicas have received since all were in sync, or since it returned. */
struct backfill {
	struct rate_gauge gauge;
	int64_t bytes;
	dur_ms idle;                 /* since one of them last changed */
};

struct disks {
	struct disk_dir *dirs;       /* sorted by path, each path once */
	size_t n_dirs;
	struct disk_replica *replicas; /* sorted by topic, partition, current before future, dir */
	size_t n_replicas;
	char **names;                /* of the topics, each once, sorted */
	size_t n_names;
	size_t n_unused;             /* current replicas with offset lag -1 */
	size_t n_twice;              /* replicas for which disks_is_twice holds */
	dur_ms round_trip;           /* from the request to the answer; 0 in a trace */
	mono_ms last_activity;       /* by the model: of the cluster when the answer arrived */
	mono_ms broker_returned;     /* by the model: the broker came up again after this answer; {0}: it didn't */
	bool was_unreachable;        /* by the model: the broker, after this answer */
	/* By the model; see core/rates/rates.h. */
	mono_ms seen;
	dur_ms apart;                /* from the answer before */
	uint64_t position, earlier_position; /* in the transitions, at this answer and at the one before */
	int n_samples;               /* in each of `growing` */
	struct rate_gauge idle;            /* of each replica that isn't in `growing` */
	struct replica_growth *growing;
	size_t n_growing, cap_growing;
	double led_per_s, written_per_s;
	struct copy_speed copy_speed;
	struct backfill backfill;
	wall_ms probed;              /* the last answer to TRAFFIC_SIZES with plain growth; {0}: none */
	bool is_outdated;            /* a later answer showed a change that needs a whole report */
	int64_t moved_unseen;        /* bytes of the moves between dirs that began and ended since the answer before */
};

enum { DISK_DIRS_MAX = 4096 };  /* per broker, bound on input */

/* Making: dirs first, then replicas in any order, then disks_finish. */
struct disks *disks_new(void);
void disks_free(struct disks **pp);
/* Copies `path`. Returns its index, -1 when there are too many. Of two with one path the first stays. */
int disks_add_dir(struct disks *ds, const char *path, int16_t error, int64_t total_bytes, int64_t usable_bytes);
/* Begins a topic within a dir: disks_add_replica adds to it. Copies `name`. */
void disks_add_topic(struct disks *ds, int dir, const char *name);
void disks_add_replica(struct disks *ds, int32_t partition, bool is_future, int64_t size_bytes, int64_t lag);
/* Sorts and sums up. */
void disks_finish(struct disks *ds);

/* The log dir with this path, or NULL. `ds` may be NULL. */
struct disk_dir *disks_dir(const struct disks *ds, const char *path);
/* The replicas of a topic, *n of them; NULL when none. */
const struct disk_replica *disks_topic(const struct disks *ds, const char *topic, size_t *n);
/* One replica; NULL when it isn't there. With more than one future replica the first by dir. `ds` may be NULL. */
const struct disk_replica *disks_replica(const struct disks *ds, const char *topic, int32_t partition, bool is_future);
/* The replica at `i` is one that the broker lists already: of the same kind in another dir, or a future one where its current one is. */
bool disks_is_twice(const struct disks *ds, size_t i);
bool disk_dir_is_offline(const struct disk_dir *dir);
size_t disks_offline(const struct disks *ds);     /* dirs that are */
size_t disks_unread(const struct disks *ds);      /* these, and dirs with another error: what lies in them isn't told */
/* All working dirs are cordoned, so the controller refuses each new replica list with this broker. `ds` may be NULL. */
bool disks_are_cordoned(const struct disks *ds);
/* Each log dir is at least `percent` full. False if that is unknown. `ds` may be NULL. */
bool disks_are_full(const struct disks *ds, int percent);
bool disks_have_orphans(const struct disks *ds);
bool disks_have_futures(const struct disks *ds);  /* `ds` may be NULL */
/* The sum; b below 0 counts as 0. Sizes come from outside: a sum that does not fit stays at the most. */
int64_t disk_bytes_plus(int64_t a, int64_t b);
/* How full a disk is, rounded down as on every screen. `total` is above 0. */
int disk_percent(int64_t used, int64_t total);
int64_t disks_size(const struct disks *ds);       /* bytes over all dirs */

struct cluster;
struct topic;

/* With tiered storage, the log dirs have only a part of the data. Without the brokers' settings, Kafka's own topic shows it. */
bool cluster_has_tiering(const struct cluster *cl);
bool topic_is_tiered(const struct topic *tp);

#endif
