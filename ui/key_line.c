/* SPDX-License-Identifier: Apache-2.0 */
/* The last line has Enter, a page's next steps, and the way to all other actions. */
#include "ui/key_line.h"

#include <stdlib.h>

#include "ui/action.h"
#include "ui/terminal/canvas.h"

static void add(const struct console *co, enum action a, struct action_hint hint, uint64_t where,
	struct key_line *line)
{
	const char *label = hint.label_of ? hint.label_of(co) : hint.label;
	bool is_here = !hint.where || (hint.where & where);

	if (!label || !is_here || line->n == LAYOUT_PIECES_MAX)
		return;
	if ((hint.when && !hint.when(co)) || action_obstacle(co, a))
		return;
	const char *key = keymap_way(where, a, co->ar);

	line->v[line->n++] = (struct key_hint){
		.action = a, .key = key, .label = key[0] == ':' ? "" : label, .stays = hint.stays
	};
}

static int by_rank(const void *left, const void *right)
{
	const enum action *a = left, *b = right;

	return action_ops(*a)->hint.rank - action_ops(*b)->hint.rank;
}

struct key_line key_line_of(const struct console *co)
{
	uint64_t where = co->pr.kind != PROMPT_NONE ? IN_PROMPT : console_where(co);
	enum action enter = keymap_find(where, KEYS_ENTER);
	struct key_line line = { .n = 0 };
	enum action ranked[ACTION_COUNT];
	size_t n = 0;

	if (co->is_sorting)
		return (struct key_line){ .v = { { .key = "Enter", .label = "default order" },
						  { .key = "Esc", .label = "cancel" } },
			.n = 2 };
	if (enter != ACTION_NONE)
		add(co, enter, (struct action_hint){ .label = keymap_row(enter)->label }, where,
			&line);
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if (action_ops(a)->hint.rank > 0 && (keymap_row(a)->where & where))
			ranked[n++] = a;
	qsort(ranked, n, sizeof(*ranked), by_rank);
	for (size_t i = 0; i < n; i++)
		add(co, ranked[i], action_ops(ranked[i])->hint, where, &line);
	return line;
}

void key_line_paint(const struct console *co, const struct layout *lo)
{
	struct key_line line = key_line_of(co);
	struct layout_piece pieces[LAYOUT_PIECES_MAX] = { 0 };

	/* A piece begins with a blank, so that at least two separate the keys. */
	for (size_t i = 0; i < line.n; i++) {
		pieces[i].full = 1 + canvas_columns(line.v[i].key);
		if (*line.v[i].label)
			pieces[i].full += 1 + canvas_columns(line.v[i].label);
		if (!line.v[i].stays)
			pieces[i].drop_at = (uint8_t)(line.n - i);
	}
	layout_line(pieces, line.n, lo->width);
	for (size_t i = 0; i < line.n; i++) {
		const struct key_hint *hint = &line.v[i];
		int x = pieces[i].x + 1;

		if (pieces[i].x < 0)
			continue;
		x += canvas_put(x, lo->keys, canvas_columns(hint->key), STYLE_STRONG, hint->key);
		canvas_put(x + 1, lo->keys, canvas_columns(hint->label), STYLE_DIM, hint->label);
	}
}
