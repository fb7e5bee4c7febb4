/* SPDX-License-Identifier: Apache-2.0 */
/* Copies the rows of a table, and serves them as a table again. */
#include "ui/views/frozen.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"

/* A struct row, with only the cells that the table has. */
struct frozen_row {
	const char *key;
	struct cell *cells;
	uint8_t style;
	char mark;
	bool is_wide;
};

static const struct frozen_row *row_at(const struct table *tb, size_t i)
{
	assert(i < tb->n_rows);
	return &((const struct frozen *)tb->vm)->rows[i];
}

static void frozen_fill(const struct table *tb, size_t i, struct row *out, struct arena *ar)
{
	const struct frozen_row *row = row_at(tb, i);

	*out = (struct row){ .style = row->style, .mark = row->mark, .is_wide = row->is_wide };
	memcpy(out->cells, row->cells, tb->n_cols * sizeof(*row->cells));
}

static const char *frozen_key(const struct table *tb, size_t i)
{
	return row_at(tb, i)->key;
}

static size_t frozen_find(const struct table *tb, const char *key)
{
	size_t i = 0;

	while (i < tb->n_rows && strcmp(frozen_key(tb, i), key) != 0)
		i++;
	return i;
}

static void copy_cells(struct cell *to, const struct cell *from, size_t n, struct arena *ar)
{
	for (size_t i = 0; i < n; i++)
		to[i] = cell_slice(ar, from[i], 0, SIZE_MAX);
}

struct frozen *frozen_new(const struct table *tb, const struct cell *head, size_t n_head)
{
	struct frozen *fz = mem_zalloc(sizeof(*fz));
	struct arena *scratch = arena_new(0);

	*fz = (struct frozen){ *tb, .n_head = n_head, .ar = arena_new(0) };
	fz->tb.vm = fz;
	fz->tb.fill = frozen_fill;
	fz->tb.key = frozen_key;
	fz->tb.find = frozen_find;
	fz->rows = arena_alloc(fz->ar, (tb->n_rows + 1) * sizeof(*fz->rows));
	copy_cells(fz->head, head, n_head, fz->ar);
	for (size_t i = 0; i < tb->n_rows; i++) {
		struct row row = table_row(tb, i, scratch);
		struct cell *cells = arena_alloc(fz->ar, tb->n_cols * sizeof(*cells));

		copy_cells(cells, row.cells, tb->n_cols, fz->ar);
		fz->rows[i] = (struct frozen_row){ arena_strdup(fz->ar, tb->key(tb, i)), cells,
			row.style, row.mark, row.is_wide };
	}
	arena_free(&scratch);
	return fz;
}

void frozen_free(struct frozen **pp)
{
	if (*pp)
		arena_free(&(*pp)->ar);
	mem_free(pp);
}
