/* SPDX-License-Identifier: Apache-2.0 */
/* When a poll is due, by its pace and its last answer. Thread: any (pure). */
#ifndef IO_POLLS_PACE_H
#define IO_POLLS_PACE_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

/* 0 turns a rule off. */
struct poll_pace {
	dur_ms every;
	dur_ms often; /* while it is on view or has subjects */
	dur_ms hot;   /* until the hot_until of a subject */
	int32_t slow; /* at least this many times the answer's time, instead of poll_times.slow */
	int64_t bytes_per_s;       /* large answers come as rarely as they take at this rate */
	int64_t quiet_bytes_per_s; /* the same in a quiet cluster, for all brokers together */
	dur_ms after_change;       /* after kafops has changed what the poll reports */
	dur_ms apart;              /* then once, but this long after the last poll; 0: repeatedly */
	dur_ms repeat_often;       /* the longest wait between those repetitions, while on view */
};

/* The times of one poll, at one broker or for the cluster. */
struct timer {
	const struct poll_pace *pace;
	mono_ms due;   /* as planned after the last answer; {0}: now */
	mono_ms sent;  /* the last request */
	dur_ms wait;   /* at least this long after `sent`, because of the last answer */
	size_t bytes;  /* of the last answer; 0: refused */
	bool is_often; /* on view */
	bool has_subjects;
	mono_ms hot_until;
	mono_ms changed; /* {0}: never */
};

dur_ms timer_interval(const struct timer *timer);
/* `quiet_bytes`: the size of the answers that share the rate of a quiet cluster; 0: not quiet. */
mono_ms timer_due(const struct timer *timer, size_t quiet_bytes);
/* Plans the next request. `spreads`: the first requests went to all brokers at once. */
void timer_plan(struct timer *timer, bool spreads, uint64_t *seed);
void timer_note_change(struct timer *timer, mono_ms now);

/* `wait`, up to a tenth more or less. */
dur_ms pace_jitter(dur_ms wait, uint64_t *seed);
/* Moves the end of `wait` towards `usual`, onto a grid, so that brokers share wake-ups. */
dur_ms pace_align(mono_ms from, dur_ms wait, dur_ms usual);

#endif
