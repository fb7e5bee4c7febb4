/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In a large cluster, the offsets and sizes of all logs take megabytes, and a console shows few of
 * them. So only about one round a minute is wide, and reads them all. A narrow round reads:
 *  - the members and commits of all groups, as any round does;
 *  - the offsets of the logs on view, of those whose reader may not keep up, and of partition 0
 *    of each topic with a reader;
 *  - while the cluster is quiet, the sizes on view and the free room of each log dir.
 * Pure.
 */
#ifndef CORE_ROUNDS_NARROW_H
#define CORE_ROUNDS_NARROW_H

#include "core/rounds/round.h"

/* Of `topics`, a narrow round reads the offsets for each of these facts. */
enum { NEEDS_OF_SHOWN_LOGS = NEED_OFFSETS | NEED_CURRENT_LAG };

/* Whether the round that begins at `now` is narrow. */
bool round_is_narrow(const struct round_limits *limits, const struct cluster *cl,
	const struct need_list *needs, bool has_groups, wall_ms now);
/* Narrow rounds replace the frequent reports of all log dirs. */
bool rounds_spare_sizes(
	const struct round_limits *limits, const struct cluster *cl, const struct need_list *needs);
/* This broker needs frequent whole reports, even while narrow rounds replace those of others. */
bool broker_needs_reports(const struct broker *br, const struct need_list *needs);
/* A view shows the rates of some topics, and something is written. */
bool needs_follow_writes(const struct traffic *tr, const struct need_list *needs);
/* A view needs the sizes of some replicas or brokers to be current. */
bool needs_follow_sizes(const struct traffic *tr, const struct need_list *needs);

#endif
