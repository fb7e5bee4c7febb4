/* SPDX-License-Identifier: Apache-2.0 */
/* kafops brokers: one item per broker that is registered or has replicas. */
#include "batch/job.h"
#include "batch/rates.h"
#include "batch/reported.h"
#include "view/polled/quorum_text.h"

static const char *const fields[] = { "broker", "state", "host", "port", "endpoints", "rack",
	"since", "controller", "leaders", "replicas", "under_replicated_followers", "size_bytes",
	"log_dirs", "log_dirs_offline", "bytes_in_per_s", "bytes_written_per_s", "version", NULL };

static const char *const rate_columns[] = { "bytes_in_per_s=IN/S", "bytes_written_per_s=WRITTEN/S",
	NULL };

static const char *const table_fields[] = { "broker", "state", "host", "port", "rack", "since",
	"controller", "leaders", "replicas", "under_replicated_followers=UNDER", "size_bytes=SIZE",
	"log_dirs=DIRS", "log_dirs_offline=OFFL DIRS", "version", NULL };

static void add_controllers(struct batch_job *job)
{
	const struct kraft_facts *kraft = &job->cl->kraft;
	const char *stopped = quorum_stopped_text(job->cl, job->ar);
	SCOPED_STRBUF(lost);

	job->controllers = quorum_json(job->cl);
	batch_warn_fact(job, &kraft->quorum_fact, "the controllers", kraft->quorum_why);
	job->is_undecided |= kraft->quorum_fact.know == KNOW_UNREADABLE;
	if (quorum_put_lost(&lost, job->cl))
		batch_note(job, "%s", lost.s);
	for (size_t i = 0; i < kraft->quorum.n_voters; i++) {
		const char *advice =
			quorum_observer_advice(job->cl, kraft->quorum.voters[i].id, job->ar);

		if (advice)
			batch_warn(job, "%s", advice);
	}
	if (stopped)
		batch_warn(job, "%s", stopped);
}

static void run(struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	batch_measure(job, rate_columns);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		batch_add(job, (struct item){ .br = br });
		if (br->up && br->reg.know == KNOW_UNREADABLE)
			batch_warn(job, "can't read the registration of broker %d: %s", br->id,
				why_text(br->why));
		batch_warn_disks(job, br);
	}
	if (!cluster_assignments_are_whole(cl))
		batch_warn(job,
			"can't read every topic, so the numbers of replicas and leaders are left "
			"out");
	else if (!cluster_counts_are_whole(cl))
		batch_warn(job,
			"can't read every partition's state, so the numbers of leaders and "
			"under-replicated followers are left out");
	batch_warn_fact(job, &cl->controller_fact, "/controller", cl->controller_why);
	if (behaviour_of(cl)->has_quorum)
		add_controllers(job);
}

const struct batch_command cmd_brokers = { .list = BATCH_BROKERS,
	.nothing = "no broker",
	.entity = &broker_list,
	.only_looks = true,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_DISKS | ASK_SETTINGS,
	.asks_alone = ASK_FENCED,
	.run = run };
