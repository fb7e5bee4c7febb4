/* SPDX-License-Identifier: Apache-2.0 */
/* The last line has the verbs of this view, and general keys in the room that is left. */
#include "ui/key_line.h"

#include <stdlib.h>

#include "ui/action.h"
#include "ui/terminal/canvas.h"

static bool is_text_here(const struct console *co, const char *name)
{
	int32_t key = KEYS_NONE;

	return co->pr.kind == PROMPT_NONE && keymap_next_key(&name, &key) &&
		console_field_takes(co, key);
}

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

	if (is_text_here(co, key)) {
		if (!(keymap_row(a)->flags & CHOOSES_ACTION) || is_text_here(co, ":"))
			return;
		key = arena_printf(co->ar, ":%s", keymap_row(a)->name);
	}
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
		add(co, enter,
			(struct action_hint){ .label = keymap_row(enter)->label,
				.label_of = action_ops(enter)->hint.label_of },
			where, &line);
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if (action_ops(a)->hint.rank > 0 && (keymap_row(a)->where & where))
			ranked[n++] = a;
	qsort(ranked, n, sizeof(*ranked), by_rank);
	for (size_t i = 0; i < n; i++)
		add(co, ranked[i], action_ops(ranked[i])->hint, where, &line);
	return line;
}

static uint8_t drop_step(const struct key_line *line, size_t i)
{
	size_t step = line->n - i;

	if (!action_ops(line->v[i].action)->hint.is_minor)
		step += line->n;
	return (uint8_t)step;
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
			pieces[i].drop_at = drop_step(&line, i);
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
