/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/rates.h"

#include "batch/groups.h"
#include "batch/wait.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "view/text/full_dir_text.h"

enum { LOOK_EVERY_MS = 1000 };

const char *const batch_topic_rate_columns[] = { "records_per_s=RECORDS/S", "bytes_per_s=BYTES/S",
	NULL };

static void add_columns(struct batch_job *job, const char *const *columns)
{
	bool is_detailed = job->opt->with_replicas && job->command->detail_table_fields;
	const char *const *own =
		is_detailed ? job->command->detail_table_fields : job->command->table_fields;
	size_t n = 0;

	while (*own)
		job->sampled_fields[n++] = *own++;
	while (*columns)
		job->sampled_fields[n++] = *columns++;
	job->table_fields = job->sampled_fields;
}

static bool lacks_configs(const struct batch_job *job)
{
	return session_count_configs(job->world.ss, job).n_unread > 0 &&
		!poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
}

void batch_finish_rates(struct batch_job *job)
{
	mono_ms deadline = batch_deadline(job, job->opt->timeout);
	size_t n;

	while (session_awaits_sizes(job->world.ss) && batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
	const char **topics = rates_unread_topics(job->cl, &n);

	session_need(job->world.ss, job,
		(struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	mem_free(&topics);
	while (lacks_configs(job) && batch_wait(job, deadline, LOOK_EVERY_MS))
		continue;
	session_withdraw(job->world.ss, job);
	for (size_t i = 0; i < job->cl->n_brokers; i++)
		if (job->cl->brokers[i]->disks)
			rates_update(job->cl, job->cl->brokers[i]);
	if (full_dirs_of(job->cl).lacks_dates)
		batch_try_round(job, (struct need){ .facts = NEED_RATES });
	batch_date_answer(job);
}

static bool has_unmeasured_replica(const struct disks *ds)
{
	for (size_t i = 0; i < ds->n_growing; i++)
		if (ds->growing[i].per_s < 0)
			return true;
	return false;
}

static void warn_unmeasured(struct batch_job *job)
{
	if (job->opt->sample <= GAUGE_LEAST_MS) {
		batch_warn(job, "rates need a longer sample. Use --sample 5s or more");
		return;
	}
	for (size_t i = 0; i < job->cl->n_brokers; i++) {
		const struct broker *br = job->cl->brokers[i];

		if (broker_has_rates(br) && has_unmeasured_replica(br->disks))
			batch_warn(job,
				"the rates of broker %d leave out replicas that are new or have "
				"shrunk. Use a longer sample",
				br->id);
		if (!br->up || broker_has_rates(br))
			continue;
		batch_warn(job,
			"the rates of broker %d are unknown: it hasn't reported its log dirs twice",
			br->id);
		job->is_undecided = true;
	}
}

static void note_overdue(struct batch_job *job, const struct broker *br)
{
	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		const char *text = dir_retention_text(job->cl, br, dir, job->ar);

		if (text)
			batch_note(job, "Broker %d, %s: %s", br->id, dir->path, text);
	}
}

bool batch_measure(struct batch_job *job, const char *const *columns)
{
	if (job->opt->sample == 0)
		return true;
	bool is_read = batch_sample(job, batch_need(job, NEED_RATES | NEED_OFFSETS));

	if (is_read) {
		batch_finish_rates(job);
		warn_unmeasured(job);
		for (size_t i = 0; !job->command->is_plugin && i < job->cl->n_brokers; i++)
			note_overdue(job, job->cl->brokers[i]);
	}
	if (columns)
		add_columns(job, columns);
	return is_read;
}
