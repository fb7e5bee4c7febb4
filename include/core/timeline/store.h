/* SPDX-License-Identifier: Apache-2.0 */
/* Writes to a timeline, and finds what is new in it. Views need only timeline.h. */
#ifndef CORE_TIMELINE_STORE_H
#define CORE_TIMELINE_STORE_H

#include "core/timeline/inflow.h"
#include "core/timeline/timeline.h"

struct cluster;

/* Two processes see the same change at most this far apart. */
enum { TIMELINE_SKEW_MS = 5000 };

/* The counts hold from `at` until the next sample. -1: unknown. */
struct timeline_sample {
	wall_ms at;
	int32_t counts[MEASURES];
	bool is_reconstructed;
	uint64_t version;
};

struct timeline_entry {
	struct timeline_event ev;
	uint64_t version; /* of the timeline, when the entry last changed */
	/* The history file that it is from, and its id there. 0: this process made it. */
	uint64_t file, file_id;
	struct map *subjects; /* the partitions of its rows by topic, until it is closed */
	wall_ms latest; /* no entry up to this one is later, even if the clock has stepped back */
	size_t cap_rows;
	bool has_lost_rows;
	bool is_revision; /* it has replaced a closed event that had fewer rows */
};

struct timeline {
	struct timeline_entry **v;
	size_t n, cap;
	size_t n_rows, n_bare;           /* the first n_bare entries have no rows */
	struct timeline_sample *samples; /* by time */
	size_t n_samples, cap_samples;
	struct inflow_ring inflow;
	uint64_t version;    /* grows with each change */
	const char *warning; /* borrowed */
	wall_ms now;         /* {0}: unknown */
	wall_ms recorded;    /* nothing is recorded after this time; {0}: nothing at all */
};

void timeline_fini(struct timeline *tl);

/* An event without a subject. */
struct timeline_event timeline_event_of(enum timeline_kind kind, wall_ms at);
/* Copies `ev` without its rows. The entry stays valid until timeline_close. */
struct timeline_entry *timeline_open(struct timeline *tl, const struct timeline_event *ev);
/* The same for an event that was read from a file. Its counts include its rows already. */
struct timeline_entry *timeline_open_saved(
	struct timeline *tl, const struct timeline_event *ev, uint64_t file);
/* Copies the row, and counts it. */
void timeline_add_row(struct timeline *tl, struct timeline_entry *en, struct timeline_row row);
/* Gives the leader of `later` to the row in which its partition went offline, if there is one. */
bool timeline_amend_leader(
	struct timeline *tl, struct timeline_entry *en, const struct timeline_row *later);
/* `partition` -1 asks for any row of the topic. */
bool timeline_has_row(const struct timeline_entry *en, const char *topic, int32_t partition);
/* Replaces a text of an event. Long texts are cut. */
void timeline_set_text(const char **text, const char *value);
/* Call it after a change of `en->ev`. */
void timeline_touch(struct timeline *tl, struct timeline_entry *en);
void timeline_close(struct timeline *tl, struct timeline_entry *en);
void timeline_remove(struct timeline *tl, struct timeline_entry *en);
/* The entry for the same change, if it is from another process than `file`, or identical. */
struct timeline_entry *timeline_find_same(
	const struct timeline *tl, const struct timeline_event *ev, uint64_t file);

/* Notes the cluster's present counts and writes. Counts that lasted under 2 s are forgotten. */
void timeline_sample_cluster(struct timeline *tl, const struct cluster *cl, wall_ms now);
/* Inserts a sample, or replaces the one of the same time. */
void timeline_put_sample(struct timeline *tl, struct timeline_sample sample);
void timeline_put_unknown(struct timeline *tl, wall_ms from);

#endif
