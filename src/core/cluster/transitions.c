/* SPDX-License-Identifier: Apache-2.0 */
/* The ring of transitions. Each one is a single allocation with its lists and texts. */
#include "core/cluster/transitions.h"

#include <string.h>

#include "base/mem.h"

struct transition_slot {
	struct transition *tr;
	size_t bytes;
};

const struct transition *transitions_next(const struct transitions *ring, uint64_t *position)
{
	static const struct transition gap = { .kind = TRANSITION_GAP };

	if (*position < ring->first) {
		*position = ring->first;
		return &gap;
	}
	return *position < ring->end ? ring->slots[(*position)++ % TRANSITIONS_MAX].tr : NULL;
}

static void drop_oldest(struct transitions *ring)
{
	struct transition_slot *slot = &ring->slots[ring->first++ % TRANSITIONS_MAX];

	ring->bytes -= slot->bytes;
	mem_free(&slot->tr);
}

static size_t text_size(const char *text)
{
	return text ? strlen(text) + 1 : 0;
}

static void *put(char **tail, const void *data, size_t size)
{
	*tail += size;
	return size > 0 ? memcpy(*tail - size, data, size) : NULL;
}

void transitions_append(struct transitions *ring, const struct transition *tr)
{
	size_t bytes = sizeof(*tr) + (tr->before.n_ids + tr->after.n_ids) * sizeof(int32_t) +
		text_size(tr->before.text) + text_size(tr->after.text) + text_size(tr->topic) +
		text_size(tr->name);
	char *tail = mem_alloc(bytes);
	struct transition *copy = put(&tail, tr, sizeof(*tr));

	copy->before.ids = put(&tail, tr->before.ids, tr->before.n_ids * sizeof(int32_t));
	copy->after.ids = put(&tail, tr->after.ids, tr->after.n_ids * sizeof(int32_t));
	copy->before.text = put(&tail, tr->before.text, text_size(tr->before.text));
	copy->after.text = put(&tail, tr->after.text, text_size(tr->after.text));
	copy->topic = put(&tail, tr->topic, text_size(tr->topic));
	copy->name = put(&tail, tr->name, text_size(tr->name));
	if (!ring->slots)
		ring->slots = mem_array(TRANSITIONS_MAX, sizeof(*ring->slots));
	while (ring->end - ring->first == TRANSITIONS_MAX || ring->bytes > TRANSITIONS_MAX_BYTES)
		drop_oldest(ring);
	ring->slots[ring->end++ % TRANSITIONS_MAX] = (struct transition_slot){ copy, bytes };
	ring->bytes += bytes;
}

void transitions_clear(struct transitions *ring)
{
	while (ring->first < ring->end)
		drop_oldest(ring);
	mem_free(&ring->slots);
	ring->first = ++ring->end;
}
