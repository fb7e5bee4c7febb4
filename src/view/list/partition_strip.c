/* SPDX-License-Identifier: Apache-2.0 */
/* The sign and the colour of each state of a partition. */
#include "view/list/partition_strip.h"

#include "base/mem.h"
#include "base/minmax.h"
#include "core/cluster/cluster.h"
#include "view/text/topic_facts.h"

static const struct {
	char sign;
	struct cell_attr attr;
} states[] = {
	[TOPIC_OFFLINE] = { 'x', { .style = CELL_WRONG } },
	[TOPIC_UNDER_MIN] = { '!', { .style = CELL_DEGRADED } },
	[TOPIC_UNDER] = { '~', { .style = CELL_DEGRADED } },
	[TOPIC_UNREADABLE] = { 'E', { .style = CELL_WRONG } },
	[TOPIC_DELETING] = { '-', { .style = CELL_BUSY } },
	[TOPIC_MOVING] = { '>', { .style = CELL_BUSY } },
	[TOPIC_UNKNOWN] = { '?', { .style = CELL_DIM } },
	[TOPIC_OK] = { '.', { .style = CELL_GOOD, .shape = SHAPE_SQUARE } },
};

enum cell_style state_style(enum topic_state state)
{
	return states[state].attr.style;
}

static enum topic_state worst_state(const struct topic *tp, size_t from, size_t end)
{
	enum topic_state worst = TOPIC_OK;

	if (tp->deleting)
		return TOPIC_DELETING;
	for (size_t i = from; i < end; i++) {
		enum topic_state state = partition_state(&tp->parts[i]);

		worst = MIN(worst, state);
	}
	return worst;
}

struct cell partition_strip(struct arena *ar, const struct topic *tp, int columns)
{
	size_t n = MIN(tp->n_parts, (size_t)MAX(columns, 0));
	struct cell_attr *attrs = arena_alloc(ar, (n + 1) * sizeof(*attrs));
	char *text = arena_alloc(ar, n + 1);

	for (size_t i = 0; i < n; i++) {
		enum topic_state state =
			worst_state(tp, i * tp->n_parts / n, (i + 1) * tp->n_parts / n);

		text[i] = states[state].sign;
		attrs[i] = states[state].attr;
	}
	return (struct cell){ .text = text, .n_attrs = (uint32_t)n, .attrs = attrs };
}
