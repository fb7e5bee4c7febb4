/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Types for monotonic, wall and elapsed milliseconds and for bytes; and how
 * people read and write them. The time types are structs so that the compiler
 * keeps them apart.
 * Thread: any (pure).
 */
#ifndef BASE_UNITS_H
#define BASE_UNITS_H

#include <stddef.h>
#include <stdint.h>

typedef struct { int64_t ms; } mono_ms; /* CLOCK_MONOTONIC; {0} is "never" */
typedef struct { int64_t ms; } wall_ms; /* since 1970-01-01 UTC; {0} is "unknown" */
typedef int64_t dur_ms;                 /* elapsed */

static inline dur_ms mono_since(mono_ms now, mono_ms then) { return now.ms - then.ms; }
/* The earlier or later of two times. {0} is the result only if both are {0}. */
static inline mono_ms mono_earliest(mono_ms a, mono_ms b) { return a.ms == 0 || (b.ms != 0 && b.ms < a.ms) ? b : a; }
static inline mono_ms mono_latest(mono_ms a, mono_ms b) { return a.ms > b.ms ? a : b; }
static inline wall_ms wall_latest(wall_ms a, wall_ms b) { return a.ms > b.ms ? a : b; }
/* The shorter of two waits; below 0 is "for ever". */
static inline dur_ms dur_sooner(dur_ms a, dur_ms b) { return a < 0 || (b >= 0 && b < a) ? b : a; }
static inline dur_ms dur_longer(dur_ms a, dur_ms b) { return a > b ? a : b; }

/* The wait after one of `d`, each twice the last; 0: none yet. */
static inline dur_ms dur_doubled(dur_ms d, dur_ms first, dur_ms most)
{
	dur_ms next = d ? d * 2 : first;

	return next < most ? next : most;
}

enum { UNITS_TEXT_MAX = 32 }; /* every format below fits, NUL included */

/* "0 B", "999 B", "1.2 KiB", "310 GiB", "1.2 TiB": three digits
 * at most, one of them after the point below ten. */
char *units_bytes(char out[UNITS_TEXT_MAX], int64_t bytes);
/* The same without blank and i, for narrow columns: "1.8T", "180G". */
char *units_bytes_short(char out[UNITS_TEXT_MAX], int64_t bytes);
/* "0s", "14s", "3m20s", "3h12m", "3h05m", "2d4h", "180d", "2y": at most two
 * units, rounded down; days alone from 100 on, years alone from two on. Negative is "0s". */
char *units_dur(char out[UNITS_TEXT_MAX], dur_ms d);
/* A limit, exactly, so that it reads the same each time: "10s", "1.5s", "75ms", "3m20s"; seconds where units_dur would
 * round. */
char *units_limit(char out[UNITS_TEXT_MAX], dur_ms d);
/* One unit: "14s", "41m", "3h", "2d", "180d", "2y". Never more than four columns. */
char *units_age(char out[UNITS_TEXT_MAX], dur_ms d);
/* Thousands with a comma: "1,204". */
char *units_count(char out[UNITS_TEXT_MAX], int64_t n);
/* A count that may still grow unless it is whole: "12?", and "?" before there is any. */
char *units_count_so_far(char out[UNITS_TEXT_MAX], int64_t n, bool is_whole);
/* The same of a size that may still grow: "1.2 TiB?". */
char *units_bytes_so_far(char out[UNITS_TEXT_MAX], int64_t bytes, bool is_whole);
/* RFC 3339 UTC with milliseconds: "2026-01-02T03:04:05.678Z". */
char *units_rfc3339(char out[UNITS_TEXT_MAX], wall_ms at);
/* Time of day, in the zone of the machine: "03:12:07"; "unknown" for {0}. */
char *units_clock(char out[UNITS_TEXT_MAX], wall_ms at);
/* A moment as people want it: "03:09:51" within the last 24 h, else "2d4h ago" as units_dur; never
 * over 10 columns. "in 2d4h" when it lies ahead, "unknown" for {0}. */
char *units_moment(char out[UNITS_TEXT_MAX], wall_ms at, wall_ms now);
/* The same of when something began: "≤03:09:51" where that is only known to be then or earlier. */
char *units_since(char out[UNITS_TEXT_MAX], wall_ms at, bool is_exact, wall_ms now);

/* The same as arguments of printf and the like. The text is valid only until the block ends. */
#define UNITS_TEXT ((char[UNITS_TEXT_MAX]){ 0 })
#define UNITS_BYTES(bytes) units_bytes(UNITS_TEXT, bytes)
#define UNITS_BYTES_SO_FAR(bytes, is_whole) units_bytes_so_far(UNITS_TEXT, bytes, is_whole)
#define UNITS_COUNT(n) units_count(UNITS_TEXT, n)
#define UNITS_COUNT_SO_FAR(n, is_whole) units_count_so_far(UNITS_TEXT, n, is_whole)
#define UNITS_DUR(d) units_dur(UNITS_TEXT, d)
#define UNITS_LIMIT(d) units_limit(UNITS_TEXT, d)
#define UNITS_AGE(d) units_age(UNITS_TEXT, d)
#define UNITS_RFC3339(at) units_rfc3339(UNITS_TEXT, at)
#define UNITS_CLOCK(at) units_clock(UNITS_TEXT, at)
#define UNITS_MOMENT(at, now) units_moment(UNITS_TEXT, at, now)
#define UNITS_SINCE(at, is_exact, now) units_since(UNITS_TEXT, at, is_exact, now)

/* "500ms", "10s", "90 min", "2H", "1h30m", "1d", a bare number is seconds (a fraction allowed: "0.5";
 * what is finer than a millisecond is cut off, unless nothing would be left). */
bool units_parse_dur(const char *s, dur_ms *out) __attribute__((warn_unused_result));
/* A moment in the past: "10m" ago, the last "02:10" or "02:10:30", "2026-01-02", or RFC 3339. Without a zone, it is local time. */
bool units_parse_moment(const char *s, wall_ms now, wall_ms *out) __attribute__((warn_unused_result));
/* Milliseconds since 1970, with 13 digits. units_parse_moment also takes them. */
bool units_parse_epoch(const char *s, wall_ms *out);
/* A size or a rate: "1000", "50MB", "1.5 TiB", "12MiB/s". kB, MB, ... are powers of 1000.
 * KiB, MiB, ... and K, M, ... are powers of 1024. "Mb" may mean bits, and is refused. */
bool units_parse_bytes(const char *s, int64_t *out) __attribute__((warn_unused_result));

#endif
