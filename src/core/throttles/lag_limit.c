/* SPDX-License-Identifier: Apache-2.0 */
#include "core/throttles/lag_limit.h"

#include <string.h>

#include "base/mem.h"
#include "core/groups/readers.h"
#include "core/pattern/pattern.h"

bool lag_limit_read(struct lag_limit *limit, const char *text, struct err *err)
{
	*limit = (struct lag_limit){ 0 };
	if (!text)
		return true;
	const char *sign = strchr(text, '=');

	if (sign && strchr(sign + 1, '='))
		return err_set(
			err, ERR_USAGE, "all groups share one time. Write it as billing,audit=2m");
	if (!sign || sign == text + strspn(text, ", ") ||
		!units_parse_dur(sign + 1, &limit->time) || limit->time < 1000)
		return err_set(err, ERR_USAGE,
			"write the groups and how far they may be behind, such as billing=2m. "
			"The least time is 1s");
	char *groups = mem_strndup(text, (size_t)(sign - text));

	limit->text = text;
	limit->n_bytes = (int)(sign - text);
	limit->groups = pattern_new(groups, err);
	mem_free(&groups);
	return limit->groups != NULL;
}

void lag_limit_add_needs(const char *text, struct need_list *needs)
{
	if (!text)
		return;
	char *groups = mem_strndup(text, strcspn(text, "="));

	need_add(needs,
		(struct need){ .facts = NEED_AGES | NEED_SUSPECT_PAST,
			.every = TRAFFIC_ON_VIEW_MS,
			.group_pattern = groups });
	mem_free(&groups);
}

const char *lag_limit_reading(const char *text, struct arena *ar)
{
	const char *sign = text ? strchr(text, '=') : NULL;
	dur_ms time;

	if (!sign || !units_parse_dur(sign + 1, &time))
		return NULL;
	const char *typed = sign + 1;

	if (strspn(typed, "0123456789.,_ M") < strlen(typed))
		return NULL;
	return arena_printf(ar,
		"The limit for giving way is a time, not a number of records: %s means %s.", typed,
		UNITS_DUR(time));
}

void lag_limit_fini(struct lag_limit *limit)
{
	pattern_free(&limit->groups);
}

const struct consumer_group *lag_limit_next(
	const struct lag_limit *limit, const struct traffic *tr, size_t *at)
{
	while (*at < tr->n_groups)
		if (pattern_matches(limit->groups, tr->groups[(*at)++]->name))
			return tr->groups[*at - 1];
	return NULL;
}

/* -1: unknown. */
static dur_ms age_of(const struct group_partition *pa, wall_ms now, dur_ms limit)
{
	if (pa->is_left || pa->offset < 0 || (pa->lag >= 0 && pa->lag <= MARKER_LAG))
		return 0;
	return partition_behind_bound(pa, now, limit);
}

struct judged_lag lag_limit_judge(
	const struct lag_limit *limit, const struct traffic *tr, const struct consumer_group *gr)
{
	struct judged_lag lag = { .verdict = gr->is_current ? LAG_WITHIN : LAG_UNKNOWN };
	/* A healthy group looks behind by up to the time between its commits. */
	dur_ms allowed = dur_longer(limit->time, group_interval(gr));

	for (size_t i = 0; gr->is_current && i < gr->n_parts; i++) {
		dur_ms age = age_of(&gr->parts[i], tr->seen, allowed);

		lag.behind = dur_longer(lag.behind, age);
		lag.verdict = age < 0 ? LAG_UNKNOWN : lag.verdict;
	}
	if (lag.behind > allowed)
		lag.verdict = gr->state == GROUP_CATCHING_UP ? LAG_CATCHING_UP : LAG_BEHIND;
	return lag;
}

const char *lag_failure(const struct traffic *tr, const struct consumer_group *gr)
{
	if (!gr)
		return why_text(traffic_why_incomplete(tr));
	if (gr->is_current)
		return "the age of some unread records is unknown";
	return gr->failure ? gr->failure : "not queried";
}
