/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/paste.h"

#include "base/array.h"

static const char paste_end_mark[] = "\033[201~";

enum { PASTE_MARK_LEN = sizeof(paste_end_mark) - 1 };

void paste_fini(struct paste *pa)
{
	mem_free(&pa->text);
	*pa = (struct paste){ 0 };
}

void paste_begin(struct paste *pa, mono_ms now)
{
	array_reserve(pa->text, pa->cap, 1); /* an empty paste has a text, too */
	pa->is_under_way = true;
	pa->n = pa->n_mark = 0;
	pa->is_cut = false;
	pa->last = now;
}

static void paste_add(struct paste *pa, char c)
{
	if (pa->n < PASTE_MAX)
		*array_push(pa->text, pa->n, pa->cap) = c;
	else
		pa->is_cut = true;
}

/* What looked like the end's mark is text. */
static void paste_add_mark(struct paste *pa)
{
	for (size_t i = 0; i < pa->n_mark; i++)
		paste_add(pa, paste_end_mark[i]);
	pa->n_mark = 0;
}

enum paste_result paste_end(struct paste *pa)
{
	if (!pa->is_under_way)
		return PASTE_NO_PART;
	paste_add_mark(pa);
	pa->is_under_way = false;
	return PASTE_WHOLE;
}

enum paste_result paste_take(struct paste *pa, int byte, mono_ms now)
{
	if (!pa->is_under_way)
		return PASTE_NO_PART;
	pa->last = now;
	if (byte != (unsigned char)paste_end_mark[pa->n_mark])
		paste_add_mark(pa);
	if (byte < 0)
		return PASTE_MORE;
	if (byte != (unsigned char)paste_end_mark[pa->n_mark]) {
		paste_add(pa, (char)byte);
		return PASTE_MORE;
	}
	if (++pa->n_mark < PASTE_MARK_LEN)
		return PASTE_MORE;
	pa->n_mark = 0;
	return paste_end(pa);
}

enum paste_result paste_look(struct paste *pa, mono_ms now)
{
	if (paste_wait(pa, now) != 0)
		return PASTE_NO_PART;
	pa->is_under_way = false;
	pa->n = pa->n_mark = 0;
	return PASTE_LOST;
}

dur_ms paste_wait(const struct paste *pa, mono_ms now)
{
	dur_ms left = PASTE_WAIT_MS - mono_since(now, pa->last);

	if (!pa->is_under_way)
		return -1;
	return left > 0 ? left : 0;
}
