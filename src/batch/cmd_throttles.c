/* SPDX-License-Identifier: Apache-2.0 */
/* kafops throttles: one item per replication throttle. */
#include "core/problems/held_replicas.h"
#include "job.h"

static const char *const fields[] = { "scope", "name", "setting", "value", "serves", "leftover",
	"holds_back", NULL };
static const char *const table_fields[] = { "scope", "name", "setting", "value", "serves",
	"leftover", NULL };

static void run(struct batch_job *job)
{
	struct throttles all = throttles_of(job->cl);
	struct held_replicas held = held_replicas_of(job->cl);

	for (size_t i = 0; i < all.n; i++)
		batch_add(job, (struct item){ .of = &all.v[i], .extra = &held });
	batch_warn_throttles(job, &all);
	mem_free(&held.v);
	throttles_fini(&all);
}

const struct batch_command cmd_throttles = { .list = BATCH_NO_LIST,
	.nothing = "no throttle is set",
	.entity = &throttle_list,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.needs_zookeeper = true,
	.run = run };
