/* SPDX-License-Identifier: Apache-2.0 */
/* Waits until the duties are known and verified. They never change an exit status. */
#include "app/world/duty_keeper.h"
#include "batch/groups.h"
#include "batch/wait.h"

enum { LOOK_EVERY_MS = 200 };

static bool awaits_configs(const struct batch_job *job)
{
	return session_count_configs(job->world.ss, NULL).n_unread > 0 &&
		!poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
}

void batch_read_duties(struct batch_job *job)
{
	struct world *world = &job->world;
	mono_ms deadline = batch_deadline(job, job->opt->timeout / 3);
	uint32_t round = 0;

	while (world->facts.duties->is_loading && batch_wait(job, BATCH_NO_DEADLINE, LOOK_EVERY_MS))
		continue;
	if (!job->cl || job->failure || world->facts.duties->n == 0)
		return;
	const struct need_list *needs = session_needs_of(world->ss, world->duty_keeper);
	bool needs_configs = needs_have(needs, NEED_OVERRIDES);

	if (needs_have(needs, NEED_LAG) && job->cl->n_links_up > 0)
		round = session_refresh_groups(world->ss, 0);
	while (job->cl->traffic->n_rounds < round || (needs_configs && awaits_configs(job)))
		if (!batch_wait(job, deadline, LOOK_EVERY_MS))
			break;
	duty_keeper_update(world->duty_keeper, true);
}
