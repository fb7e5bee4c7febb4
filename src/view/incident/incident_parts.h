/* SPDX-License-Identifier: Apache-2.0 */
/* What the parts of an incident report share. */
#ifndef VIEW_INCIDENT_INCIDENT_PARTS_H
#define VIEW_INCIDENT_INCIDENT_PARTS_H

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/change/joined.h"
#include "core/timeline/store.h"
#include "core/traffic/answers.h"
#include "view/incident/incident.h"
#include "view/overview/cause_titles.h"

static inline int64_t smaller(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* ---- periods.c ---- */

struct period {
	int64_t from, to; /* in ms since 1970 */
	dur_ms before;    /* the length of all earlier periods of its list */
};

struct periods {
	struct period *v;
	size_t n, cap;
};

/* Ignores an empty period. */
void periods_add(struct periods *list, int64_t from, int64_t to);
/* Sorts the periods, and joins those that touch. The functions below need that. */
void periods_join(struct periods *list);
/* The first period that ends after `at`, or NULL. */
const struct period *periods_after(const struct periods *list, int64_t at);
dur_ms periods_overlap(const struct periods *list, int64_t from, int64_t to);

/* ---- the report ---- */

struct incident_draft {
	const struct incident_question *question;
	const struct cluster *cl;
	const struct timeline *tl;
	const char *cluster_id;
	wall_ms since, until;
	struct incident *out;
	struct arena *ar;

	struct periods gaps;
	struct joined_changes journal;
	struct map *changes;  /* those of the report: struct record by id, oldest first */
	struct map *requests; /* struct requested_effect, by what an event would show */

	/* For the summary. */
	struct cause_titles faults; /* now */
	dur_ms unrecorded;
	const char *blindness; /* why a running kafops didn't record; NULL: it always did */
	bool is_damaged;
	const char *outages[MEASURES]; /* NULL: none is known */
	const char *loss;
	bool has_rescue;
	const char *down; /* the brokers that a rescue found down: "3,4"; may be NULL */
	struct map *topics, *groups, *users; /* sets of names */
	size_t n_changes;
};

/* incident_lines.c. A line is valid until the next one is added. */
struct incident_line *incident_add(struct incident_draft *dr, enum incident_section section,
	const char *kind, const char *label, const char *fmt, ...)
	__attribute__((format(printf, 5, 6)));
const char *incident_copy(const struct incident_draft *dr, const char *text);
const char *incident_date(const struct incident_draft *dr, wall_ms at);
/* In UTC. Without the date, if that is the report's last day. */
const char *incident_time(const struct incident_draft *dr, wall_ms at);
/* Both times have a date if one needs it. */
const char *incident_range(
	const struct incident_draft *dr, wall_ms from, const char *word, wall_ms to);
/* "a, b and 3 more" */
const char *incident_names(const struct incident_draft *dr, const struct map *names, size_t max);
void incident_add_name(struct map *names, const char *name);
/* "kafops COMMAND --cluster prod" */
const char *incident_command(const struct incident_draft *dr, const char *command);
bool incident_has_time(const struct incident_draft *dr, wall_ms at);
bool incident_has_event(const struct incident_draft *dr, const struct timeline_event *ev);
bool incident_has_record(const struct incident_draft *dr, const struct record *re);

/* incident_changes.c */
void incident_read_changes(struct incident_draft *dr);
void incident_free_changes(struct incident_draft *dr);
void incident_add_changes(struct incident_draft *dr);
/* The line of a change already tells this event. */
bool incident_explains(const struct incident_draft *dr, const struct timeline_event *ev);
/* "orders:0 5 to 3; orders:1 7 to 4; 8 more" */
const char *incident_values_text(
	const struct incident_draft *dr, const struct incident_value *values, size_t n);

/* Each adds the lines of its file. */
void incident_add_gaps(struct incident_draft *dr);
void incident_add_outages(struct incident_draft *dr);
void incident_add_groups(struct incident_draft *dr);
void incident_add_losses(struct incident_draft *dr);
void incident_add_timeline(struct incident_draft *dr);

#endif
