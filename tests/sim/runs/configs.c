/* SPDX-License-Identifier: Apache-2.0 */
/* How brokers apply configs: by notifications, in order, each with the present value. */
#include <string.h>

#include "base/array.h"
#include "tests/sim/runs/world.h"

enum { SLOW_NOTICE_MS = 2000 };

static void read_list(struct world *w, int32_t id, const struct sim_topic *tp)
{
	const char *list = tp->config[THROTTLE_FOLLOWER_LIST];
	const char *padded = arena_printf(w->ar, ",%s,", list ? list : "");
	/* Brokers fail on an empty element, and then throttle nothing. */
	bool is_valid = !strstr(padded, ",,") && w->defect != IGNORES_LISTS;
	char entry[32];

	EACH_PART (w, pt) {
		if (pt->topic != tp)
			continue;
		str_printf(entry, sizeof(entry), ",%d:%d,", pt->id, id);
		pt->logs[id].is_listed = is_valid && (str_same(list, "*") || strstr(padded, entry));
	}
}

static void read_own_config(struct sim_broker *br)
{
	memcpy(br->applied, br->config, sizeof(br->applied));
	br->shows_marker = br->has_marker;
}

void configs_load(struct world *w, int32_t id)
{
	w->brokers[id].n_notices = w->n_notices;
	read_own_config(&w->brokers[id]);
	for (int t = 0; t < TOPICS; t++)
		if (!w->topics[t].is_born_with_list || w->now > TICK)
			read_list(w, id, &w->topics[t]);
}

void configs_notify(struct world *w, int32_t broker, const struct sim_topic *tp)
{
	*array_push(w->notices, w->n_notices, w->cap_notices) = (struct notice){ broker, tp };
}

void configs_tick(struct world *w, int32_t id)
{
	struct sim_broker *br = &w->brokers[id];

	while (br->n_notices < w->n_notices && w->now >= br->next_notice_at) {
		const struct notice *no = &w->notices[br->n_notices++];

		if (no->topic)
			read_list(w, id, no->topic);
		else if (no->broker == id)
			read_own_config(br);
		if (w->now < br->slow_until && (no->topic || no->broker == id))
			br->next_notice_at = w->now + SLOW_NOTICE_MS;
	}
}
