/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/activity_fields.h"

#include "base/utf8.h"
#include "core/groups/readers.h"
#include "core/groups/state_owner.h"
#include "core/rounds/activity.h"

const char *newest_record_text(const struct newest_record *newest, struct arena *ar)
{
	enum { CLOCK_SKEW_MS = 60000 };
	static const char *const states[] = {
		[NEWEST_UNKNOWN] = "unknown", [NEWEST_PENDING] = "pending", [NEWEST_NONE] = "none"
	};

	if (newest->state != NEWEST_FOUND)
		return states[newest->state];
	if (newest->age < -CLOCK_SKEW_MS)
		return "future";
	if (newest->age < 1000)
		return "now";
	return arena_printf(ar, "%s ago", UNITS_AGE(newest->age));
}

struct value newest_record_value(const struct item *it, struct newest_record newest)
{
	wall_ms date = { it->now.ms - newest.age };

	if (newest.state == NEWEST_NONE && it->form != FORM_DATA)
		return value_ranked(RANK_LAST, CELL_DIM, newest_record_text(&newest, it->ar));
	if (newest.state != NEWEST_FOUND)
		return value_unknown();
	if (it->form == FORM_DATA)
		return value_time(VALUE_TIME, date);
	if (it->form == FORM_ORDER)
		return value_of(VALUE_NUMBER, -date.ms);
	return value_text(newest_record_text(&newest, it->ar));
}

const char *readers_note(
	const struct cluster *cl, const char *topic, size_t columns, struct arena *ar)
{
	struct topic_readers readers = readers_of(cl->traffic, topic);

	if (readers.n == 0)
		return NULL;
	const char *named = arena_printf(ar, "read by %s", readers.first);

	if (readers.n == 1 && utf8_columns(named) <= columns)
		return named;
	return str_counted(ar, readers.n, "reader");
}

struct value activity_get_newest(const struct item *it)
{
	return newest_record_value(it, activity_of(it->cl, it->tp, it->now).newest);
}

struct value activity_get_groups(const struct item *it)
{
	struct topic_readers readers = readers_of(it->cl->traffic, it->tp->name);

	return value_so_far(readers.is_whole, VALUE_COUNT, (int64_t)readers.n);
}

struct value activity_has_no_group(const struct item *it)
{
	struct topic_readers readers = readers_of(it->cl->traffic, it->tp->name);

	return value_if(readers.is_whole || readers.n > 0, VALUE_BOOL, readers.n == 0);
}

/* Only the config shows whether such a topic is a program's state. */
static bool awaits_config(const struct cluster *cl, const struct topic *tp)
{
	return !fact_is_known(&tp->config_fact) && topic_may_have_owner(cl, tp);
}

struct value activity_get_age(const struct item *it)
{
	struct topic_activity activity = activity_of(it->cl, it->tp, it->now);

	if (it->tp->internal || activity.has_grown || activity.newest.state == NEWEST_NONE)
		return value_none(true);
	if (activity.newest.state != NEWEST_FOUND)
		return value_unknown();
	if (state_owner_of(it->cl, it->tp, it->ar).name)
		return value_none(true);
	return value_if(!awaits_config(it->cl, it->tp), VALUE_NUMBER, activity.newest.age);
}
