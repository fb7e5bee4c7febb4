/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps, finds and stores the marks of a plan's rows. */
#include "core/reassign/plan_marks.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"

enum { NUMBERS_PER_MARK = 3 };

static int mark_cmp(const void *a, const void *b)
{
	const struct plan_mark *x = a, *y = b;
	int order = topic_name_cmp(x->topic, y->topic);

	return order ? order : ids_cmp(&x->partition, &y->partition);
}

static void push(struct plan_marks *marks, struct plan_mark mark)
{
	*array_push(marks->v, marks->n, marks->cap) = mark;
}

void plan_marks_append(struct plan_marks *marks, struct plan_mark mark, struct arena *ar)
{
	const char *last = marks->n > 0 ? marks->v[marks->n - 1].topic : NULL;

	mark.topic = str_same(last, mark.topic) ? last : arena_strdup(ar, mark.topic);
	push(marks, mark);
}

void plan_marks_sort(struct plan_marks *marks)
{
	if (marks->n > 1)
		qsort(marks->v, marks->n, sizeof(*marks->v), mark_cmp);
}

static size_t place_of(const struct plan_marks *marks, const struct plan_mark *key)
{
	return lower_bound(i, marks->n, mark_cmp(&marks->v[i], key) < 0);
}

static bool is_at(const struct plan_marks *marks, size_t at, const struct plan_mark *key)
{
	return at < marks->n && mark_cmp(&marks->v[at], key) == 0;
}

bool plan_marks_have(const struct plan_marks *marks, const char *topic, int32_t partition)
{
	const struct plan_mark key = { .topic = topic, .partition = partition };

	return is_at(marks, place_of(marks, &key), &key);
}

bool plan_marks_have_topic(const struct plan_marks *marks, const char *topic)
{
	size_t at = place_of(marks, &(struct plan_mark){ .topic = topic });

	return at < marks->n && str_same(marks->v[at].topic, topic);
}

enum plan_reason plan_marks_reason(
	const struct plan_marks *marks, const char *topic, int32_t partition, int32_t broker)
{
	const struct plan_mark key = { .topic = topic, .partition = partition };

	for (size_t at = place_of(marks, &key); is_at(marks, at, &key); at++)
		if (marks->v[at].broker == broker)
			return marks->v[at].reason;
	return REASON_NONE;
}

void plan_marks_flip(struct plan_marks *marks, const struct plan_marks *flips)
{
	struct plan_marks merged = { 0 };
	size_t at = 0;

	if (flips->n == 0)
		return;
	for (size_t i = 0; i < flips->n; i++) {
		for (size_t end = place_of(marks, &flips->v[i]); at < end; at++)
			push(&merged, marks->v[at]);
		if (is_at(marks, at, &flips->v[i]))
			at++;
		else
			push(&merged, flips->v[i]);
	}
	for (; at < marks->n; at++)
		push(&merged, marks->v[at]);
	mem_free(&marks->v);
	*marks = merged;
}

void plan_marks_write(struct strbuf *out, const struct plan_marks *marks)
{
	strbuf_putc(out, '{');
	for (size_t i = 0; i < marks->n; i++) {
		const struct plan_mark *mark = &marks->v[i];

		if (i > 0 && str_same(mark[-1].topic, mark->topic)) {
			strbuf_putc(out, ',');
		} else {
			strbuf_put(out, i > 0 ? "]," : "");
			json_write_text(out, mark->topic);
			strbuf_put(out, ":[");
		}
		strbuf_printf(out, "%d,%d,%d", mark->partition, mark->broker, (int)mark->reason);
	}
	strbuf_put(out, marks->n > 0 ? "]}\n" : "}\n");
}

static int32_t number_at(const json_t *numbers, size_t at)
{
	return (int32_t)json_integer_value(json_array_get(numbers, at));
}

struct plan_marks plan_marks_read(json_t *object, struct arena *ar)
{
	struct plan_marks marks = { 0 };

	for (void *it = json_object_iter(object); it; it = json_object_iter_next(object, it)) {
		const json_t *numbers = json_object_iter_value(it);

		for (size_t i = 0; i < json_array_size(numbers); i += NUMBERS_PER_MARK) {
			uint32_t reason = (uint32_t)number_at(numbers, i + 2);
			struct plan_mark mark = { .topic = json_object_iter_key(it),
				.partition = number_at(numbers, i),
				.broker = number_at(numbers, i + 1),
				.reason = reason < PLAN_REASONS ? reason : REASON_NONE };

			plan_marks_append(&marks, mark, ar);
		}
	}
	plan_marks_sort(&marks);
	return marks;
}
