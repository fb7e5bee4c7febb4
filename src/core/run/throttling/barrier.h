/* SPDX-License-Identifier: Apache-2.0 */
/* What rates.c and barrier.c share. */
#ifndef CORE_RUN_THROTTLING_BARRIER_H
#define CORE_RUN_THROTTLING_BARRIER_H

#include "core/run/driver/drive.h"

/* One rate of one broker, in this step. */
struct rate_view {
	int32_t id;
	enum throttle_setting setting;
	const struct broker *br; /* may be NULL */
	struct setting_memo *memo;
	bool is_known;
	bool is_hidden;  /* so `present` is our last write, or else SETTING_HIDDEN */
	bool is_late;    /* `present` changes only when the broker has applied a write */
	bool is_current; /* a write may be based on `present` */
	mono_ms as_of;
	const char *present; /* as written; NULL: not set */
	int64_t number;      /* the same; 0: none */
	const char *shown;   /* as applied, or SETTING_HIDDEN; NULL: not set, or unknown */
};

/* Kafka has accepted a write that the broker doesn't show yet. */
static inline bool rate_is_pending(const struct rate_view *rv)
{
	return rv->is_late && rv->memo->is_accepted && rv->memo->is_unseen;
}

/* A copy waits for the lists that were written by then. */
void barrier_require(const struct rate_view *rv, mono_ms listed_at);
/* The rate that this round sets in place of the slightly higher `rate`; 0: none. */
int64_t barrier_rate(const struct rate_view *rv, int64_t rate);
/*
 * `wanted` is 0 if no copy needs the rate. `is_written`: the facts show the rate that the runs
 * want. True: kafops awaits nothing from the broker.
 */
bool barrier_step(struct driver *dr, struct command *cm, const struct rate_view *rv, int64_t wanted,
	bool is_written);
/* The broker has applied its rate, and all lists that were written by `listed_at`. */
bool barrier_is_passed(const struct rate_view *rv, mono_ms listed_at);
/* The setting that the copies are waiting for. */
const struct setting_memo *barrier_memo(struct driver *dr, const struct rate_view *rv);

#endif
