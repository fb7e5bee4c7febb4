/* SPDX-License-Identifier: Apache-2.0 */
/* Pairs the items of an intent with their outcomes, by the id of the change and their names. */
#include "core/change/joined.h"

#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"

static void add_items(struct record *change, const struct record *part, enum join_texts texts)
{
	if (texts == JOIN_OWNS) {
		record_append(change, part);
		return;
	}
	change->items = mem_realloc_array(
		change->items, change->n_items + part->n_items + 1, sizeof(*change->items));
	for (size_t i = 0; i < part->n_items; i++)
		change->items[change->n_items++] = part->items[i];
	change->findings = mem_realloc_array(change->findings,
		change->n_findings + part->n_findings + 1, sizeof(*change->findings));
	for (size_t i = 0; i < part->n_findings; i++)
		change->findings[change->n_findings++] = part->findings[i];
}

/* All records have their items in one order, so a search starts at *at, where the last one ended.
 */
static struct record_item *find_item(const struct record *change, const char *name, size_t *at)
{
	for (size_t tries = 0; tries < change->n_items; tries++) {
		struct record_item *it = &change->items[(*at + tries) % change->n_items];

		if (strcmp(record_item_name(it), name) == 0) {
			*at = (size_t)(it - change->items);
			return it;
		}
	}
	return NULL;
}

static void borrow_texts(struct record_item *it, const struct record_item *answer)
{
	it->text = answer->text;
	if (!answer->has_key)
		return;
	it->before = answer->before;
	it->after = answer->after;
	it->metadata = answer->metadata;
}

static void add_outcomes(struct record *change, const struct record *later, enum join_texts texts)
{
	size_t at = 0;

	for (size_t i = 0; i < later->n_items; i++) {
		struct record_item *answer = &later->items[i];

		if (answer->outcome == RECORD_NO_OUTCOME)
			continue;
		struct record_item *it = find_item(change, record_item_name(answer), &at);

		if (!it) { /* its part of the intent is damaged, or too old */
			add_items(change, &(struct record){ .items = answer, .n_items = 1 }, texts);
			it = &change->items[change->n_items - 1];
		}
		it->outcome = answer->outcome;
		it->kafka_error = answer->kafka_error;
		it->is_closed = later->phase == RECORD_NOTE;
		if (texts == JOIN_BORROWS)
			borrow_texts(it, answer);
	}
}

void record_join(struct record *change, const struct record *later, enum join_texts texts)
{
	bool is_outcome = later->phase == RECORD_OUTCOME;
	bool may_have_parts = is_outcome || later->format != 1;
	bool is_next_part = later->phase == change->phase && may_have_parts;

	if (is_outcome)
		change->answered = later->at;
	if (is_next_part)
		add_items(change, later, texts);
	else if (is_outcome || later->phase == RECORD_NOTE)
		add_outcomes(change, later, texts);
}

static struct record *begin_change(const struct record *first)
{
	struct record *change = mem_dup(first, sizeof(*first));

	change->items = NULL;
	change->findings = NULL;
	change->n_items = change->n_findings = 0;
	add_items(change, first, JOIN_BORROWS);
	return change;
}

struct joined_changes joined_of(const struct record *const *records, size_t n)
{
	struct joined_changes all = { .by_id = map_new() };
	char id[RECORD_ID_MAX];

	for (size_t i = 0; i < n; i++) {
		struct record *change = map_find(all.by_id, record_id_text(id, records[i]->id));

		if (change) {
			record_join(change, records[i], JOIN_BORROWS);
			continue;
		}
		change = begin_change(records[i]);
		map_set(all.by_id, id, change);
		*array_push(all.v, all.n, all.cap) = change;
	}
	return all;
}

const struct record *joined_find(const struct joined_changes *all, uint64_t id)
{
	char text[RECORD_ID_MAX];

	return map_find(all->by_id, record_id_text(text, id));
}

void joined_fini(struct joined_changes *all)
{
	for (size_t i = 0; i < all->n; i++) {
		mem_free(&all->v[i]->items);
		mem_free(&all->v[i]->findings);
		mem_free(&all->v[i]);
	}
	mem_free(&all->v);
	map_free(&all->by_id, NULL);
}

bool joined_may_be_done(const struct record *change, const struct record_item *it)
{
	bool was_confirmed = change->phase == RECORD_INTENT || change->phase == RECORD_OUTCOME;

	return was_confirmed && it->outcome != OUTCOME_REFUSED &&
		it->kafka_error != RESCUE_NOT_NEEDED;
}
