/* SPDX-License-Identifier: Apache-2.0 */
/* Measures a run: the present cluster is its result, and the run's file has the origins. */
#include "core/run/run_layout.h"

#include "base/mem.h"
#include "core/run/part.h"

struct run_layout *run_layout_new(const struct run *run, const struct cluster *cl)
{
	struct run_layout *rl = mem_zalloc(sizeof(*rl));

	rl->facts = (struct plan_facts){ .cl = cl, .settings = run->settings.plan };
	rl->origins = plan_new();
	rl->origins->goal = run->goal;
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		const struct plan_entry *target = &part->target;
		const struct partition *pt = part_lookup(cl, target);

		plan_append(rl->origins, &part->original);
		if (part->state == PART_DONE && pt)
			rl->has_moved_since |=
				!partition_heads_for(pt, target->replicas, target->n_replicas);
	}
	rl->layout = layout_of_past(rl->origins, &rl->facts);
	return rl;
}

void run_layout_free(struct run_layout **pp)
{
	if (!*pp)
		return;
	layout_free(&(*pp)->layout);
	plan_free(&(*pp)->origins);
	mem_free(pp);
}
