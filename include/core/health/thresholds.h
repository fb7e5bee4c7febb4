/* SPDX-License-Identifier: Apache-2.0 */
/* Turns findings into the levels of a monitoring plugin, with --warning and --critical. Pure. */
#ifndef CORE_HEALTH_THRESHOLDS_H
#define CORE_HEALTH_THRESHOLDS_H

#include "core/cluster/disks.h"
#include "core/health/report.h"

struct err;

/* {0} gives each kind its default level. */
struct thresholds {
	struct threshold {
		bool is_set;
		int64_t from; /* the lowest count with this level; 0: none */
		int percent;  /* of log-dir-full: the used share with this level; 0: the default */
	} warning[HEALTH_KINDS], critical[HEALTH_KINDS];
};

/* Parses "KIND=N[,KIND=N...]" into `warning` or `critical` of a struct thresholds. off is 0. */
bool thresholds_parse(struct threshold *of, const char *text, struct err *err)
	__attribute__((warn_unused_result));
struct dir_percents thresholds_dir_percents(const struct thresholds *th);
enum health_level thresholds_level(
	const struct thresholds *th, enum health_kind kind, size_t count);
/* The same, but without a threshold a finding can be critical by itself. */
enum health_level thresholds_level_in(
	const struct thresholds *th, const struct health_report *report, enum health_kind kind);
/* The worst level: critical, then warning, then unknown. */
enum health_level thresholds_status(
	const struct thresholds *th, const struct health_report *report);

#endif
