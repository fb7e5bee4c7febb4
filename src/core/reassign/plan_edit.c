/* SPDX-License-Identifier: Apache-2.0 */
/* Stages, applies and undoes the edits of a plan. */
#include "core/reassign/plan_edit.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "core/reassign/plan_draft.h"

static void push(struct plan_entries *list, const struct plan_entry *entry)
{
	*array_push(list->v, list->n, list->cap) = *entry;
}

static void sort(struct plan_entries *list)
{
	if (list->n > 1)
		qsort(list->v, list->n, sizeof(*list->v), plan_entry_cmp);
}

static void patch_fini(struct plan_patch *patch)
{
	mem_free(&patch->set.v);
	mem_free(&patch->remove.v);
	mem_free(&patch->flips.v);
	*patch = (struct plan_patch){ 0 };
}

struct plan_editor *plan_editor_new(struct plan *plan, const struct plan_facts *fa)
{
	struct plan_editor *ed = mem_zalloc(sizeof(*ed));

	ed->plan = plan;
	ed->check = plan_check_new(plan, fa);
	plan_check_watch_pins(ed->check, &ed->pins);
	ed->cl = fa->cl;
	ed->ar = arena_new(0);
	strbuf_init(&ed->draft);
	plan_draft_put_plan(&ed->draft, plan);
	return ed;
}

void plan_editor_free(struct plan_editor **pp)
{
	struct plan_editor *ed = *pp;

	if (!ed)
		return;
	for (size_t i = 0; i < ed->n_steps; i++)
		patch_fini(&ed->steps[i]);
	mem_free(&ed->steps);
	mem_free(&ed->pins.v);
	mem_free(&ed->reasons.v);
	patch_fini(&ed->staged);
	patch_fini(&ed->preview);
	strbuf_fini(&ed->draft);
	arena_free(&ed->ar);
	plan_check_free(&ed->check);
	plan_free(&ed->plan);
	mem_free(pp);
}

/* ---- entries ---- */

static bool present_entry(
	const struct cluster *cl, struct plan_key key, struct arena *ar, struct plan_entry *out)
{
	const struct partition *pt = cluster_partition_find(cl, key.topic, key.partition);
	int32_t ids[REPLICAS_MAX];
	uint16_t n;

	if (!pt)
		return false;
	n = partition_target(pt, ids);
	*out = (struct plan_entry){ .topic = arena_strdup(ar, key.topic),
		.partition = key.partition,
		.n_replicas = n,
		.n_from = n };
	out->replicas = out->from =
		memcpy(arena_alloc(ar, (n + 1) * sizeof(*ids)), ids, n * sizeof(*ids));
	return true;
}

bool plan_edit_entry(
	const struct plan_editor *ed, struct plan_key key, struct arena *ar, struct plan_entry *out)
{
	const struct plan_entry *entry = plan_find(ed->plan, key.topic, key.partition);

	if (entry)
		*out = *entry;
	return entry || present_entry(ed->cl, key, ar, out);
}

void plan_add_origins(struct plan *plan, const struct cluster *cl)
{
	int32_t present[REPLICAS_MAX];

	for (size_t i = 0; i < plan->n; i++) {
		struct plan_entry entry = plan->v[i];
		const struct partition *pt = entry.from
			? NULL
			: cluster_partition_find(cl, entry.topic, entry.partition);

		if (!pt)
			continue;
		entry.n_from = partition_target(pt, present);
		entry.from = present;
		entry.is_by_hand = true; /* a goal writes `from` */
		plan_set(plan, &entry);
	}
}

const struct plan_finding *plan_edit_source_error(const struct plan_editor *ed)
{
	for (size_t i = 0; i < ed->plan->n_findings; i++) {
		const struct plan_finding *finding = &ed->plan->findings[i];

		if (finding->severity == SEVERITY_ERROR && plan_check_inherits(ed->check, finding))
			return finding;
	}
	return NULL;
}

/* A further drain of a broker counts the replicas that stay there again. */
static bool is_kept(const struct plan_finding *finding, const struct goal *next)
{
	if (finding->n_staying > 0)
		return !goal_drains_brokers(next->kind) || !goal_names(next, finding->broker);
	return finding->severity == SEVERITY_WARNING;
}

struct plan *plan_edit_snapshot(const struct plan_editor *ed, const struct goal *next)
{
	struct plan *plan = plan_new();

	for (size_t i = 0; i < ed->plan->n; i++)
		plan_append(plan, &ed->plan->v[i]);
	plan->goal = plan_goal_read(ed->plan->goal.text, plan->ar);
	plan->throttle = ed->plan->throttle;
	plan->dir_throttle = ed->plan->dir_throttle;
	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_INFO; severity--)
		for (size_t i = 0; i < ed->plan->n_findings; i++) {
			const struct plan_finding *finding = &ed->plan->findings[i];

			if ((int)finding->severity == severity && is_kept(finding, next) &&
				plan_check_inherits(ed->check, finding))
				plan_add_finding(plan, finding);
		}
	return plan;
}

void plan_edit_choose(struct plan_editor *ed, struct plan_choices choices)
{
	const char **texts[] = { &ed->choices.accept, &ed->choices.timetable, &ed->choices.give_way,
		&ed->choices.typed };

	ed->choices = choices;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		*texts[i] = *texts[i] ? arena_strdup(ed->plan->ar, *texts[i]) : NULL;
	plan_draft_put_choices(&ed->draft, &choices);
}

/* ---- pins ---- */

void plan_edit_keep_goal(struct plan_editor *ed, const char *values)
{
	ed->goal_values = arena_strdup(ed->plan->ar, values);
	plan_draft_put_goal(&ed->draft, values);
}

/* The goal has a reason for each row that it has made, also if the operator has pinned it. */
static void note_pinned_edit(struct plan_editor *ed, const struct plan_mark *pin)
{
	const struct plan_entry *found = plan_find(ed->plan, pin->topic, pin->partition);

	if (!found || found->is_by_hand ||
		plan_marks_have(&ed->reasons, pin->topic, pin->partition))
		return;
	struct plan_entry entry = *found;

	entry.is_by_hand = true;
	plan_check_set(ed->check, entry.topic, entry.partition, &entry);
}

void plan_edit_take_marks(struct plan_editor *ed, struct plan_marks pins, struct plan_marks reasons)
{
	ed->pins = pins;
	ed->reasons = reasons;
	for (size_t i = 0; i < pins.n; i++)
		note_pinned_edit(ed, &pins.v[i]);
	plan_draft_put_marks(&ed->draft, &pins, &reasons);
}

bool plan_edit_is_pinned(const struct plan_editor *ed, struct plan_key key)
{
	return plan_marks_have(&ed->pins, key.topic, key.partition);
}

struct plan *plan_edit_pinned(const struct plan_editor *ed)
{
	struct plan *plan = plan_new();

	for (size_t i = 0; i < ed->pins.n; i++) {
		struct plan_key key = { ed->pins.v[i].topic, ed->pins.v[i].partition };
		struct plan_entry entry;

		if (cluster_partition_find(ed->cl, key.topic, key.partition) &&
			plan_edit_entry(ed, key, plan->ar, &entry))
			plan_set(plan, &entry);
	}
	return plan;
}

void plan_edit_pin(struct plan_editor *ed, struct plan_key key, bool is_pinned)
{
	struct plan_mark pin = { .topic = key.topic, .partition = key.partition };

	if (ed->goal_values && plan_edit_is_pinned(ed, key) != is_pinned)
		plan_marks_append(&ed->staged.flips, pin, ed->plan->ar);
}

static void pin_all(struct plan_editor *ed, const struct plan_entries *list)
{
	for (size_t i = 0; i < list->n; i++)
		plan_edit_pin(
			ed, (struct plan_key){ list->v[i].topic, list->v[i].partition }, true);
}

/* ---- staging ---- */

void plan_edit_remove(struct plan_editor *ed, struct plan_key key)
{
	const struct plan_entry *entry = plan_find(ed->plan, key.topic, key.partition);

	if (entry)
		push(&ed->staged.remove, entry);
}

void plan_edit_set(struct plan_editor *ed, const struct plan_entry *entry)
{
	const struct plan_entry *old = plan_find(ed->plan, entry->topic, entry->partition);
	struct plan_key key = { entry->topic, entry->partition };
	struct plan_entry edited = *entry, now;

	if (old && plan_same_target(old, entry))
		return;
	edited.line = edited.column = 0;
	if (present_entry(ed->cl, key, ed->ar, &now) && plan_same_target(&now, entry))
		plan_edit_remove(ed, key);
	else
		push(&ed->staged.set, &edited);
}

void plan_edit_replicas(struct plan_editor *ed, struct plan_key key, const int32_t *ids, uint16_t n)
{
	const char **dirs = arena_alloc(ed->ar, (n + 1) * sizeof(*dirs));
	int32_t *replicas = arena_alloc(ed->ar, (n + 1) * sizeof(*replicas));
	struct plan_entry entry;

	if (!plan_edit_entry(ed, key, ed->ar, &entry))
		return;
	for (size_t i = 0; i < n; i++) {
		replicas[i] = ids[i];
		dirs[i] = plan_dir_on(&entry, ids[i]);
	}
	entry.replicas = replicas;
	entry.dirs = dirs;
	entry.n_replicas = n;
	plan_edit_set(ed, &entry);
}

void plan_edit_replace(struct plan_editor *ed, struct plan_key key, const struct ids *brokers,
	const struct ids *replacements)
{
	int32_t ids[REPLICAS_MAX];
	struct plan_entry entry;

	if (!plan_edit_entry(ed, key, ed->ar, &entry) || entry.n_replicas == 0)
		return;
	for (size_t i = 0; i < entry.n_replicas; i++) {
		ids[i] = entry.replicas[i];
		for (size_t k = 0; k < brokers->n; k++)
			if (entry.replicas[i] == brokers->v[k])
				ids[i] = replacements->v[k];
	}
	plan_edit_replicas(ed, key, ids, entry.n_replicas);
}

void plan_edit_copy(struct plan_editor *ed, struct plan_key key, struct plan_key source)
{
	struct plan_entry entry, model;

	if (!plan_edit_entry(ed, key, ed->ar, &entry) ||
		!plan_edit_entry(ed, source, ed->ar, &model))
		return;
	entry.replicas = model.replicas;
	entry.dirs = model.dirs;
	entry.n_replicas = model.n_replicas;
	plan_edit_set(ed, &entry);
}

void plan_edit_any_dirs(struct plan_editor *ed, struct plan_key key)
{
	const struct plan_entry *old = plan_find(ed->plan, key.topic, key.partition);
	struct plan_entry entry;

	if (!old || !old->dirs || plan_check_inherits_error(ed->check, old))
		return;
	entry = *old;
	entry.dirs = NULL;
	plan_edit_set(ed, &entry);
}

void plan_edit_accept(struct plan_editor *ed, struct plan_key key)
{
	struct plan_entry entry, now;

	if (!plan_edit_entry(ed, key, ed->ar, &entry) ||
		!plan_entry_is_outdated(
			&entry, cluster_partition_find(ed->cl, key.topic, key.partition)) ||
		!present_entry(ed->cl, key, ed->ar, &now))
		return;
	entry.from = now.from;
	entry.n_from = now.n_from;
	push(&ed->staged.set, &entry);
}

/* ---- applying ---- */

/* Replaces the patch by its inverse, which borrows only from the plan. */
static void apply(struct plan_editor *ed, struct plan_patch *patch)
{
	struct plan_patch inverse = { .flips = patch->flips };

	plan_marks_flip(&ed->pins, &patch->flips);
	patch->flips.v = NULL;
	for (size_t i = 0; i < patch->set.n; i++) {
		const struct plan_entry *entry = &patch->set.v[i];
		const struct plan_entry *old = plan_find(ed->plan, entry->topic, entry->partition);

		push(old ? &inverse.set : &inverse.remove, old ? old : entry);
	}
	for (size_t i = 0; i < patch->remove.n; i++)
		push(&inverse.set, &patch->remove.v[i]);
	plan_check_set_many(
		ed->check, patch->set.v, patch->set.n, patch->remove.v, patch->remove.n);
	for (size_t i = 0; i < inverse.remove.n; i++) {
		struct plan_entry *entry = &inverse.remove.v[i];

		*entry = *plan_find(ed->plan, entry->topic, entry->partition);
	}
	sort(&inverse.set);
	patch_fini(patch);
	*patch = inverse;
}

static size_t count_rows(const struct plan_patch *patch)
{
	size_t n = patch->set.n + patch->remove.n;

	return n > 0 ? n : patch->flips.n;
}

static size_t apply_step(struct plan_editor *ed, struct plan_patch *step)
{
	const struct plan_entry *first;

	plan_draft_put_patch(&ed->draft, step);
	apply(ed, step);
	first = step->set.n > 0 ? step->set.v : step->remove.v;
	if (first)
		ed->last = (struct plan_key){ first->topic, first->partition };
	else if (step->flips.n > 0)
		ed->last = (struct plan_key){ step->flips.v->topic, step->flips.v->partition };
	return count_rows(step);
}

static bool has_same_brokers(const struct plan_entry *a, const struct plan_entry *b)
{
	for (size_t i = 0; i < a->n_replicas; i++)
		if (!plan_entry_has(b, a->replicas[i]))
			return false;
	return a->n_replicas == b->n_replicas;
}

/* The goal's choice survives another order or log dir, and another broker for a single replica. */
static void note_edit(const struct plan_editor *ed, struct plan_entry *entry)
{
	const struct plan_entry *old = plan_find(ed->plan, entry->topic, entry->partition);

	if (!old || old->is_by_hand)
		entry->is_by_hand = true;
	else
		entry->is_by_hand = old->n_replicas > 1 && !has_same_brokers(old, entry);
}

static struct plan_patch take_staged(struct plan_editor *ed)
{
	struct plan_patch patch = ed->staged;

	ed->staged = (struct plan_patch){ 0 };
	for (size_t i = 0; i < patch.set.n; i++)
		note_edit(ed, &patch.set.v[i]);
	sort(&patch.set);
	sort(&patch.remove);
	plan_marks_sort(&patch.flips);
	return patch;
}

void plan_edit_preview(struct plan_editor *ed)
{
	ed->preview = take_staged(ed);
	apply(ed, &ed->preview);
	arena_clear(ed->ar);
}

void plan_edit_cancel(struct plan_editor *ed)
{
	apply(ed, &ed->preview);
	patch_fini(&ed->preview);
}

size_t plan_edit_commit(struct plan_editor *ed)
{
	pin_all(ed, &ed->staged.set);
	pin_all(ed, &ed->staged.remove);
	return plan_edit_commit_as_staged(ed);
}

size_t plan_edit_commit_as_staged(struct plan_editor *ed)
{
	size_t n = count_rows(&ed->staged);

	if (n > 0) {
		while (ed->n_steps > ed->n_done)
			patch_fini(&ed->steps[--ed->n_steps]);
		*array_push(ed->steps, ed->n_steps, ed->cap_steps) = take_staged(ed);
		plan_edit_redo(ed);
	}
	arena_clear(ed->ar);
	return n;
}

size_t plan_edit_undo(struct plan_editor *ed)
{
	return ed->n_done > 0 ? apply_step(ed, &ed->steps[--ed->n_done]) : 0;
}

size_t plan_edit_redo(struct plan_editor *ed)
{
	return ed->n_done < ed->n_steps ? apply_step(ed, &ed->steps[ed->n_done++]) : 0;
}
