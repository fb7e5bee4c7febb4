/* SPDX-License-Identifier: Apache-2.0 */
/* kafops deletions: an item a deletion that is queued, or that ended lately as far as a kafops on this host watched. What is said of them: core/deletion/deletion.h. */
#include "core/deletion/deletion.h"

#include "app/session/session.h"
#include "base/mem.h"
#include "base/str.h"
#include "deletion_item.h"
#include "batch/job.h"
#include "batch/watch.h"

static const char *const table_fields[] = { "topic", "state", "ineligible", "marked_at=REQUESTED", "attempts=TRY", "replicas_by_phase=REPLICAS",
	"bytes_left=LEFT", "blockers=WHY", NULL };

static const char *const immediate_fields[] = { "topic", "state", "marked_at=REQUESTED", "bytes_left=LEFT", "blockers=WHY", NULL };

static void note_strays(struct batch_job *job, const struct deletion *dl)
{
	for (size_t i = 0; i < dl->strays.n; i++) {
		const struct stray_place *place = &dl->strays.v[i];
		bool is_as_next = i + 1 < dl->strays.n && str_same(place->advice, place[1].advice);

		batch_note(job, "%s: %s.%s%s", dl->topic, stray_place_text(job->ar, place), is_as_next ? "" : " ", is_as_next ? "" : place->advice);
		if (place->command != NULL && !is_as_next)
			batch_note(job, "%s", place->command);
	}
}

/* `n` deletions of the answer have strays. */
static void end_strays(struct batch_job *job, size_t n)
{
	struct err err = { 0 };

	if (!job->opt->dismiss && n > 0)
		batch_note(job, STRAYS_UNSEEN " When you are done, dismiss them: kafops deletions --dismiss --topic PATTERN");
	else if (n > 0 && !session_save_deletions(job->world.ss, &err))
		batch_fail(job, arena_printf(job->ar, "Can't dismiss the stray folders: %s", err.text));
	else if (n > 0)
		batch_note(job, "Dismissed the stray folders of %s. kafops removed no folder.", str_counted(job->ar, n, "topic"));
}

static void run(struct batch_job *job)
{
	const struct deletions *ds = job->world.deletions;
	size_t more = cluster_unfollowed(job->cl), n_strays = 0;

	if (behaviour_of(job->cl)->deletes_at_once)
		job->table_fields = immediate_fields;
	if (behaviour_of(job->cl)->hides_queues) {
		batch_warn(job, DELETIONS_UNKNOWN);
		job->is_undecided = true;
	}
	if (behaviour_of(job->cl)->deletes_at_once && session_lacks_deletions(job->world.ss)) {
		batch_warn(job, "kafops can't read its file of deletions, so the list may lack stray folders");
		job->is_undecided = true;
	}
	if (more > 0)
		batch_warn(job, "%zu more topics are queued for deletion. kafops can't follow so many: see kafops topics", more);
	for (size_t i = 0; i < deletions_count(ds); i++) {
		const struct deletion *dl = deletions_at(ds, i);

		if (!batch_wants_text(job, dl->topic))
			continue;
		if (job->opt->output == OUTPUT_JSON || job->opt->watch)
			json_push(job->items, batch_deletion_item(dl));
		else
			batch_add(job, (struct item){ .of = dl });
		n_strays += dl->strays.n > 0;
		if (!job->opt->dismiss)
			note_strays(job, dl);
		else if (dl->strays.n > 0)
			session_dismiss_strays(job->world.ss, dl->topic, dl->request_id);
	}
	end_strays(job, n_strays);
}

/* ---- --watch ------------------------------------------------------------------------------------ */

static void watch_end(void *state)
{
	struct deletion_watch *dw = state;

	deletion_watch_free(&dw);
}

static bool watch_wants(void *watch, const char *topic)
{
	return batch_wants_text(((struct watch *)watch)->job, topic);
}

static void watch_look(struct watch *wa, const struct changes *ch)
{
	const struct batch_job *job = wa->job;

	if (!wa->state)
		wa->state = deletion_watch_new();
	if ((job->world.changed & WORLD_DELETIONS) || !ch || (ch->bits & (CHG_CLUSTER | CHG_TOPICS)))
		(void)deletion_watch_look(wa->state, job->cl, job->world.deletions, job->now, watch_wants, watch_print, wa);
}

static size_t watch_topics(const struct batch_job *job, const char **names, size_t max)
{
	const struct deletions *ds = job->world.deletions;
	size_t n = 0;

	for (size_t i = 0; i < deletions_count(ds) && n < max; i++)
		if (!deletion_state_is_end(deletions_at(ds, i)->state))
			names[n++] = deletions_at(ds, i)->topic;
	return n;
}

static const struct watch_ops watch_deletions = {
	.end = watch_end, .look = watch_look, .topics = watch_topics, .asks = ASK_DISKS | ASK_METADATA,
};

const struct batch_command cmd_deletions = {
	.list = BATCH_NO_LIST, .nothing = "no topic is queued for deletion", .entity = &deletion_list, .fields = batch_deletion_fields, .table_fields = table_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING, .remembers = true, .only_looks = true,
	.asks_alone = ASK_FENCED, .spare_asks = ASK_FENCED, /* an unregistered broker has no strays */
	.parts = WORLD_DELETIONS, .run = run, .watch = &watch_deletions,
};
