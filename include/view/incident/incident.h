/* SPDX-License-Identifier: Apache-2.0 */
/* The report for a post-mortem or a handover, from the history, the journal and the runs. Pure. */
#ifndef VIEW_INCIDENT_INCIDENT_H
#define VIEW_INCIDENT_INCIDENT_H

#include "view/changes/journal_views.h"

enum { INCIDENT_DEFAULT_MS = 24 * 3600 * 1000 };

enum incident_section {
	INCIDENT_SUMMARY,
	INCIDENT_IMPACT,
	INCIDENT_TIMELINE,
	INCIDENT_OPEN,
	INCIDENT_UNRECORDED,
	INCIDENT_SECTIONS
};

/* One item of a change. Each text may be NULL. */
struct incident_value {
	const char *name, *before, *after, *outcome;
};

/* kafops-output(5) describes the members. NULL, {0} and -1: none. The texts may be hostile. */
struct incident_line {
	const char *kind, *label, *text;
	const char *name, *user, *command;
	const char *alarm; /* the words of the text that a console shows in red */
	wall_ms from, at;
	dur_ms length;
	bool is_minimum; /* of `length` */
	bool is_detail;  /* only for scripts, because another line sums it up */
	int64_t n_partitions, n_records;
	uint64_t journal_id;
	const struct incident_value *values;
	size_t n_values;
};

struct incident_question {
	const struct world_facts *world;
	const struct journal_facts *journal;
	wall_ms since, until, now;
	const char *failure; /* why the present state is unknown; may be NULL */
};

/* `ar` owns all texts. */
struct incident {
	const char *title, *period;
	struct incident_lines {
		struct incident_line *v;
		size_t n, cap;
	} sections[INCIDENT_SECTIONS];
	bool needs_groups;
	bool lacks_changes; /* the journal is unreadable, or has too many records in this time */
	struct arena *ar;
};

struct incident incident_of(const struct incident_question *question);
void incident_fini(struct incident *incident);
const char *incident_heading(enum incident_section section);
/* The report needs this topic's config to decide whether it was under min ISR. */
bool incident_reads_config(const struct cluster *cl, const struct topic *tp);

void incident_put_markdown(const struct incident *incident, struct strbuf *out);
void incident_put_section(
	const struct incident *incident, enum incident_section section, struct strbuf *out);

/* The argument is the start of the report, in RFC 3339. */
extern const struct view_type incident_page;
wall_ms incident_page_since(const struct view *view);

#endif
