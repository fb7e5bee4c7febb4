/* SPDX-License-Identifier: Apache-2.0 */
/* Names the duties of a topic, a group or a broker above its table. */
#include "view/list/duty_lines.h"

#include "core/duties/duties.h"
#include "view/list/advice.h"

enum { LINES_MAX = 2 };

struct duty_subject {
	const char *topic, *group;
	int32_t broker;
};

static bool concerns(const struct duty *duty, struct duty_subject subject)
{
	if (subject.group)
		return duty->kind == DUTY_RESET && str_same(duty->debts.v->name, subject.group);
	if (!subject.topic)
		return duty->kind == DUTY_RESTART && duty->debts.v->broker == subject.broker;
	for (size_t i = 0; i < duty->debts.n; i++)
		if (str_same(duty->debts.v[i].topic, subject.topic))
			return true;
	return false;
}

static void put_lines(struct view *view, struct duty_subject subject)
{
	const struct duties *duties = view->world->duties;
	struct arena *ar = view->page.text;

	for (size_t i = 0, n = 0; duties && i < duties->n && n < LINES_MAX; i++) {
		if (!concerns(&duties->v[i], subject))
			continue;
		const char *text = arena_printf(
			ar, "To do: %s. %s", duties->v[i].title, view_advice(view, "{Duties}."));

		view_line_cell(view, cell_highlight(ar, text, "To do", CELL_DEGRADED));
		n++;
	}
}

void duty_lines_of_topic(struct view *view, const char *topic)
{
	put_lines(view, (struct duty_subject){ .topic = topic });
}

void duty_lines_of_group(struct view *view, const char *group)
{
	put_lines(view, (struct duty_subject){ .group = group });
}

void duty_lines_of_broker(struct view *view, int32_t broker)
{
	put_lines(view, (struct duty_subject){ .broker = broker });
}
