/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the overview says beyond the model's totals: in how many topics and since when something is wrong, and the log dirs of all
 * brokers together. A changed topic costs a look at that topic, and any change one pass over a small array.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_OVERVIEW_OVERVIEW_FACTS_H
#define VIEW_OVERVIEW_OVERVIEW_FACTS_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/cluster.h"
#include "core/health/causes.h"

struct changes;
struct view;

enum { OVERVIEW_SEVERAL = -2 };
enum overview_kind { OVERVIEW_OFFLINE, OVERVIEW_UNDER_MIN, OVERVIEW_UNDER, OVERVIEW_MOVING, OVERVIEW_KINDS };

/* Topics that have a partition with the verdict. */
struct overview_sum {
	size_t n_topics;
	size_t first;        /* the first of them by name: an index into cluster.topics */
	struct since since;  /* the earliest of them, a bound where one of them has only that; {0}: none, or of OVERVIEW_MOVING */
};

/* Replication throttles (core/throttles/throttle) that limit something. */
struct overview_throttles {
	size_t n, n_left;      /* set; of these left over by moves that are over */
	size_t n_unused;       /* no move needs them either, and they may be meant to stay */
	size_t n_unread;       /* config nodes that are not known: more may be set there */
	bool has_unknown_run;  /* as in struct throttles */
	char *left;            /* where: "broker 2, topic orders and 3 more" */
};

/* All zero at first. */
struct overview_sums {
	bool skips_causes; /* set by the owner: `causes` and `n_unlisted` stay empty */
	struct overview_sum of[OVERVIEW_KINDS];
	/* Partitions that lack nobody in the ISR but replicas that are being added: Kafka's own metric counts them as under-replicated. */
	uint32_t only_moving;
	struct health_causes causes; /* of the hurt partitions */
	/* The broker that all partitions off their preferred leader prefer; BROKER_NONE: there are none; OVERVIEW_SEVERAL. */
	int32_t prefers;
	struct overview_throttles throttles;
	size_t n_unlisted; /* replicas on disk whose topic Metadata omits */
	/* the rest is its own */
	uint64_t faults;
	struct ids failed;
	struct overview_tally *tallies;
	size_t n_tallies;
	uint64_t gen;
};

void overview_sums_fini(struct overview_sums *os);
/* `ch` as in view_update. */
void overview_sums_update(struct overview_sums *os, const struct view *view, const struct changes *ch);

/* The log dirs that brokers have told of, now or before. */
struct overview_dirs {
	size_t n_unsized;
	const char *overdue_topic; /* retention fails for it, in a log dir that is not full; or NULL */
	size_t n_brokers;              /* which did */
	size_t n_dirs, n_offline;
	size_t n_future;               /* replicas that are being copied into one from another of the same broker, by what can be asked */
	const struct broker *fullest;  /* with the fullest volume and its dir; NULL: none tells the volume's size */
	const struct disk_dir *fullest_dir;
	const struct broker *filling;  /* with the log dir that will be full first, within a day; NULL: none will */
	const struct disk_dir *filling_dir;
	int fullest_used;              /* thousandths (disk_dir_used) */
	int64_t size_bytes;            /* in all of them */
};
struct overview_dirs overview_dirs(const struct cluster *cl);

#endif
