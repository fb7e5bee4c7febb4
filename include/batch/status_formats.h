/* SPDX-License-Identifier: Apache-2.0 */
/* The answer of `kafops status` for monitoring systems, and as an item. */
#ifndef BATCH_STATUS_FORMATS_H
#define BATCH_STATUS_FORMATS_H

#include "base/json.h"
#include "base/str.h"
#include "core/health/thresholds.h"

struct status_answer {
	const char *name;         /* of the cluster */
	const struct cluster *cl; /* NULL: no source has answered */
	const struct thresholds *thresholds;
	struct health_report report;
	enum health_level level;
	wall_ms taken_at;
	const struct consumer_group **groups; /* of --group; NULL without that option */
	size_t n_groups;
	const struct duties *duties; /* may be NULL */
	bool is_by_age;              /* group-behind replaces group-stuck and group-stopped */
	const char *skipped_groups;  /* names those without offsets; may be NULL */
};

const char *status_level_name(enum health_level level); /* "ok" */
json_t *status_item(const struct status_answer *answer);
void status_put_nagios(struct strbuf *out, const struct status_answer *answer);
/* The parts of that line: "KAFOPS OK - ", and the kinds that thresholds ignore. */
void status_put_plugin_level(struct strbuf *out, enum health_level level);
void status_put_ignored(struct strbuf *out, const struct thresholds *th);
/* For Prometheus: a new object with each gauge's head as the key, and its samples as the text. */
json_t *status_gauges(const struct status_answer *answer);
/* Takes `gauges`. */
void status_put_gauges(struct strbuf *out, json_t *gauges);
/* The answer about a cluster that kafops couldn't query. Borrows its arguments. */
struct status_answer status_unknown(const char *name, const struct thresholds *th, const char *why);
/* What `status` for several clusters needs of one, next to its item. `causes` is taken. */
json_t *status_part(const struct status_answer *answer, json_t *causes);

/* status_groups.c: adds the groups of --group, and the findings about them. */
struct batch_job;
void status_add_groups(struct status_answer *answer, const struct batch_job *job);

#endif
