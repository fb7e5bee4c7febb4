/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the list of runs, and lets the model look up the open ones. */
#include "runner_parts.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"

static bool uses(const struct run *run, struct replica_name what)
{
	if (what.topic != NULL)
		return run_find(run, what.topic, what.partition) != NULL;
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].broker == what.broker && !run->rates[i].is_restored)
			return true;
	return false;
}

static const char *find_user(const void *ctx, struct replica_name what)
{
	const struct runner *rn = ctx;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (slot_is_open(rn->slots[i]) && uses(rn->slots[i]->run, what))
			return rn->slots[i]->id;
	return NULL;
}

static bool saw_replica(const void *ctx, struct replica_name what, int64_t czxid)
{
	const struct runner *rn = ctx;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL && run_saw_replica(rn->slots[i]->run, what, czxid))
			return true;
	return false;
}

static void update_model(struct runner *rn)
{
	uint64_t hash = 0;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL)
			hash += hash_text(
				HASH_START + slot_is_open(rn->slots[i]), rn->slots[i]->id);
	if (hash != rn->open_runs)
		session_set_runs(rn->op->ss,
			hash ? (struct run_lookup){ find_user, rn, saw_replica }
			     : (struct run_lookup){ 0 });
	rn->open_runs = hash;
}

/* Open runs by their start, then unreadable files, then the others from the latest. */
static int64_t rank_of(const struct run *run)
{
	if (run == NULL)
		return INT64_MAX / 4;
	return run->ended_at.ms == 0 ? run->started_at.ms : INT64_MAX / 2 - run->ended_at.ms;
}

static int by_rank(const void *a, const void *b)
{
	const struct run_entry *x = a, *y = b;

	if (rank_of(x->run) == rank_of(y->run))
		return strcmp(x->id, y->id);
	return rank_of(x->run) < rank_of(y->run) ? -1 : 1;
}

static const char *text_of(const struct err *err)
{
	return err->code != ERR_NONE ? err->text : NULL;
}

static struct run_entry entry_of(const struct run_slot *slot)
{
	struct run_entry entry = {
		.id = slot->id,
		.path = slot->path,
		.run = slot->run,
		.status = slot->driver != NULL ? driver_status(slot->driver) : NULL,
		.has_orders = slot->n_sent > 0 || slot->is_obeying,
		.refusal = text_of(&slot->refusal),
		.error = text_of(&slot->error),
	};

	if (slot->holder[0] != '\0') {
		entry.held = slot->lease != NULL ? HELD_BY_US : HELD_BY_OTHER;
		entry.holder = slot->holder;
	}
	return entry;
}

const struct run_entry *runner_publish(struct runner *rn, const struct run_slot *wanted)
{
	struct run_list *list = &rn->list;

	update_model(rn);
	list->n = 0;
	list->error = text_of(&rn->error);
	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL || rn->slots[i]->error.code != ERR_NONE)
			*array_push(list->v, list->n, rn->cap_list) = entry_of(rn->slots[i]);
	if (list->n > 1)
		qsort(list->v, list->n, sizeof(*list->v), by_rank);
	for (size_t i = 0; wanted != NULL && i < list->n; i++)
		if (list->v[i].id == wanted->id)
			return &list->v[i];
	return NULL;
}
