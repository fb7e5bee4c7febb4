/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/layout.h"

enum { LAYOUT_GAP = 3 };

struct layout layout_frame(int width, int height)
{
	struct layout lo = { .width = width, .height = height };

	lo.too_small = width < LAYOUT_WIDTH_MIN || height < LAYOUT_HEIGHT_MIN;
	if (lo.too_small)
		return lo;
	lo.status = 0;
	lo.views = 1;
	lo.title = 2;
	lo.content = 3;
	lo.message = height - 2;
	lo.keys = height - 1;
	lo.content_height = lo.message - lo.content;
	return lo;
}

/* This and the next function return the lines that remain. */
static int deal_least(struct layout_row *rows, size_t n, int lines)
{
	int spare = lines;

	for (size_t i = 0; i < n; i++) {
		int height = 1 + (rows[i].least > 1 ? rows[i].least : 1);
		bool is_first = spare == lines;

		rows[i].left = rows[i].right = (struct rect){ 0 };
		if (is_first && height > spare)
			height = spare;
		if (rows[i].most == 0 || height > spare)
			continue;
		rows[i].left.height = height;
		spare -= height;
	}
	return spare;
}

static int deal_in_turn(struct layout_row *rows, size_t n, int spare)
{
	int before;

	do {
		before = spare;
		for (size_t i = 0; i < n && spare > 0; i++) {
			int *height = &rows[i].left.height;

			if (*height > 0 && *height - 1 < rows[i].most) {
				++*height;
				spare--;
			}
		}
	} while (spare < before);
	return spare;
}

static void split_row(struct layout_row *row)
{
	row->right = row->left;
	row->right.x += row->left.width - row->right_columns;
	row->right.width = row->right_columns;
	row->left.width -= row->right_columns + LAYOUT_DIVIDER;
}

void layout_panes(struct layout_row *rows, size_t n, struct rect area)
{
	int spare = deal_in_turn(rows, n, deal_least(rows, n, area.height));
	int y = area.y;

	for (size_t i = 0; i < n; i++) {
		int height = rows[i].left.height;
		bool is_last = y + height + spare == area.y + area.height;

		if (height == 0)
			continue;
		if (is_last)
			height += spare;
		rows[i].left = (struct rect){ .x = area.x, .y = y, .width = area.width, .height = height };
		if (rows[i].right_columns > 0)
			split_row(&rows[i]);
		y += height;
	}
}

/* Columns the line takes with this gap at this step; marks the form of each piece. */
static int layout_try(struct layout_piece *pieces, size_t n, int gap, int step)
{
	int total = 0;

	for (size_t i = 0; i < n; i++) {
		struct layout_piece *p = &pieces[i];

		p->x = p->drop_at && p->drop_at <= step ? -1 : 0;
		p->is_brief = p->brief_at && p->brief_at <= step;
		if (p->x < 0)
			continue;
		total += (total ? gap : 0) + (p->is_brief ? p->brief : p->full);
	}
	return total;
}

static void layout_place(struct layout_piece *pieces, size_t n, int gap, int spare)
{
	int x = 0;
	bool moved = false;

	for (size_t i = 0; i < n; i++) {
		struct layout_piece *p = &pieces[i];

		if (p->to_right && !moved) {
			x += spare;
			moved = true;
		}
		if (p->x < 0)
			continue;
		p->x = x;
		x += (p->is_brief ? p->brief : p->full) + gap;
	}
}

void layout_line(struct layout_piece *pieces, size_t n, int width)
{
	int gap = LAYOUT_GAP, step = 0, last = 0, total;

	for (size_t i = 0; i < n; i++) {
		last = pieces[i].brief_at > last ? pieces[i].brief_at : last;
		last = pieces[i].drop_at > last ? pieces[i].drop_at : last;
	}
	while (gap > 1 && layout_try(pieces, n, gap, step) > width)
		gap--;
	while (step < last && layout_try(pieces, n, gap, step) > width)
		step++;
	/* With room again after a step, wide gaps come back. */
	while (gap < LAYOUT_GAP && layout_try(pieces, n, gap + 1, step) <= width)
		gap++;
	total = layout_try(pieces, n, gap, step);
	layout_place(pieces, n, gap, total < width ? width - total : 0);
}
