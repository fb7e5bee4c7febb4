/* SPDX-License-Identifier: Apache-2.0 */
/* A row of the list of clusters. A watcher makes its summary, and the list's process shows it. */
#ifndef CORE_CLUSTERS_CLUSTER_ROW_H
#define CORE_CLUSTERS_CLUSTER_ROW_H

#include "core/health/report.h"

enum { SUMMARY_LINES_MAX = 24 };

/* What a cluster's overview says. It has no pointers, because it passes through a pipe. */
struct cluster_summary {
	enum headline headline;
	bool is_critical;
	bool is_connected; /* a broker has accepted the connection */
	bool is_whole;     /* `offline` and `under` count all partitions */
	dur_ms age;        /* of stale data, in whole seconds; else 0 */

	/* -1: unknown. */
	int32_t brokers_up, brokers;
	int32_t offline, under;
	int32_t disk_percent; /* of the fullest log dir */

	bool has_full_disk;
	char version[32];  /* "": unknown */
	char now[320];     /* the worst cause, or else the work in progress */
	uint8_t now_style; /* enum cell_style */

	/* The causes, with a newline after each line. An effect begins with blanks. */
	char lines[3400];
	uint8_t line_styles[SUMMARY_LINES_MAX];
};

/* Before the first report. */
#define SUMMARY_UNKNOWN \
	(struct cluster_summary){ .headline = HEADLINE_UNKNOWN, \
		.brokers_up = -1, \
		.brokers = -1, \
		.offline = -1, \
		.under = -1, \
		.disk_percent = -1 }

struct cluster_row {
	const char *name; /* of the profile */
	bool is_watched;
	struct cluster_summary summary;
	/* Why the watcher doesn't report. Unless it is NULL, the summary is old or empty. */
	const char *failure;
	dur_ms silence; /* with a failure: the time since the last summary; 0: there was none */
};

/* An old summary is never HEALTHY. */
static inline enum headline cluster_row_headline(const struct cluster_row *row)
{
	return row->failure ? HEADLINE_UNKNOWN : row->summary.headline;
}

struct cluster_rows {
	const char *file; /* of the profiles; NULL in the demo, or without a home folder */
	struct cluster_row *v;
	size_t n;
};

#endif
