/* SPDX-License-Identifier: Apache-2.0 */
/* The words and values about groups that the list, the page and batch commands share. */
#ifndef VIEW_GROUPS_GROUP_TEXT_H
#define VIEW_GROUPS_GROUP_TEXT_H

#include "core/groups/groups.h"
#include "view/list/view.h"

/* The key of a group's row, and the argument of its page. A name may be "". */
#define GROUP_KEY "group:"

enum cell_style group_style(const struct consumer_group *gr);
/* auto.offset.reset will decide where the group continues. */
bool partition_depends_on_policy(const struct group_partition *pa);
/* "idx-2 (10.1.4.7)" */
const char *member_text(const struct group_member *member, struct arena *ar);
/*
 * Phrases about the cause of the state, and about single partitions. NULL: there is none.
 * With `has_clock`, a loss of data within a day comes first.
 */
const char *group_why(const struct cluster *cl, const struct consumer_group *gr,
	struct topic_filter filter, bool has_clock, struct arena *ar);
/* Sentences about what happens next, and about what helps. Each may be NULL. */
const char *group_next_text(
	const struct cluster *cl, const struct consumer_group *gr, wall_ms now, struct arena *ar);
const char *group_help_text(
	const struct cluster *cl, const struct consumer_group *gr, struct arena *ar);
/* "1 losing-data, 2 stuck": the states up to `last`. "" if there is none. */
const char *group_counts_text(const struct traffic *tr, enum group_state last, struct arena *ar);

/* Seconds in JSON, where NEVER_MS is null. Below 0: unknown. */
struct value value_duration(const struct item *it, dur_ms time);
/* The value of a group that isn't current is stale on the screen, and null in batch. */
struct value value_of_group(
	const struct item *it, const struct consumer_group *gr, struct value value);
/* Why the lag is unknown, if group_keeps_no_offsets. */
const char *no_offsets_text(const struct consumer_group *gr);

#endif
