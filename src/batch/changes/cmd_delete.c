/* SPDX-License-Identifier: Apache-2.0 */
/* kafops delete: one item for each topic that matches. --wait follows the deletions. */
#include "cmd_delete.h"

#include <string.h>

#include "app/audit.h"
#include "base/mem.h"
#include "batch/change.h"
#include "batch/groups.h"
#include "core/deletion/deletion.h"
#include "core/pattern/pattern.h"
#include "core/select/choice.h"
#include "view/changes/appraisal_text.h"
#include "view/list/activity_fields.h"

enum {
	TOPICS_WANTED_MAX = 200,
	RECHECK_MS = 3000 /* a client that retries asks for its topic again within this time */
};

static const char *const fields[] = { "topic", "action", "way", "error", "journal_id", "partitions",
	"replicas", "size_bytes", "findings", "state", "newest_record_age_ms", "empty", NULL };
static const char *const table_fields[] = { "topic", "action", "partitions=PARTS", "replicas",
	"size_bytes=SIZE", "newest_record_age_ms=NEWEST RECORD", "error", NULL };

/* The console warns about a deletion that was requested before. A script never repeats it. */
static void leave_out_repeats(struct batch_change *bc)
{
	struct command_facts fa = operate_facts(bc->op);
	struct err err = { 0 };
	const struct intents *index = audit_index(bc->op->journal, &err);
	char until[UNITS_TEXT_MAX];

	if (index != NULL)
		intents_recall(index, bc->cm, &fa);
	else if (!bc->job->opt->execute) /* else the refusal says it */
		batch_warn(bc->job, "%s", err.text);
	for (size_t i = 0; i < bc->cm->n_items; i++) {
		struct command_item *it = &bc->cm->items[i];
		const struct earlier_request *er = &it->earlier;
		int32_t epoch = cluster_controller_epoch(fa.cl);
		/* A KRaft broker sends the request to the next controller, too. */
		bool is_new_controller = !behaviour_of(fa.cl)->forwards_changes && epoch >= 0 &&
			er->epoch >= 0 && er->epoch != epoch;

		if (cluster_topic_find(fa.cl, it->topic)->deleting)
			command_leave_out(it, ITEM_NOT_NEEDED, "already-queued",
				choice_why_text(
					bc->cm->text, fa.po, it->topic, true, CHOICE_QUEUED));
		else if (er->id != 0 && !is_new_controller)
			command_leave_out(it, ITEM_EXCLUDED, "asked-before",
				arena_printf(bc->cm->text,
					"%s already requested this deletion at %s (journal "
					"%016llx), outcome unknown. A broker may still execute "
					"that request, so kafops doesn't repeat it before %s%s.",
					er->by, UNITS_MOMENT(er->at, fa.now),
					(unsigned long long)er->id,
					units_moment(until,
						(wall_ms){ er->at.ms + INTENT_HOLDS_MS }, fa.now),
					behaviour_of(fa.cl)->has_znodes
						? ", unless another broker becomes the controller"
						: ""));
	}
}

/* Metadata omits a queued topic, so without ZooKeeper only kafops's own requests show it. */
static void add_unlisted(struct batch_change *bc)
{
	const struct deletions *ds = bc->job->world.deletions;

	for (size_t i = 0; behaviour_of(bc->job->cl)->hides_queues && i < deletions_count(ds);
		i++) {
		const struct deletion *de = deletions_at(ds, i);
		/* --wait also reports a deletion that has ended since the last command. */
		bool is_awaited = bc->job->opt->wait && de->state == DELETION_DONE &&
			de == deletions_find(ds, de->topic);

		if (de->request_id == 0 || (deletion_state_is_end(de->state) && !is_awaited) ||
			cluster_topic_find(bc->job->cl, de->topic) != NULL ||
			!batch_wants_text(bc->job, de->topic))
			continue;
		command_leave_out(command_add(bc->cm, de->topic, PARTITION_NONE, BROKER_NONE, NULL),
			ITEM_NOT_NEEDED, "already-queued",
			choice_why_text(bc->cm->text, &bc->job->opt->policy, de->topic, true,
				CHOICE_QUEUED));
	}
}

/* What the check can't know. */
static bool is_limit(const struct finding *fi)
{
	return str_same(fi->kind, "no-topic-id") || str_same(fi->kind, "compaction-unknown");
}

static void note_limits(struct batch_change *bc)
{
	const struct findings *fs = &bc->op->change->findings;

	for (size_t i = 0; i < fs->n; i++)
		if (is_limit(&fs->v[i]))
			batch_note(bc->job, "%s", fs->v[i].text);
}

/* The deletion of the item's topic, not that of another topic with its name. */
static const struct deletion *deletion_of(
	const struct batch_change *bc, const struct command_item *it)
{
	const struct deletion *de = deletions_find(bc->job->world.deletions, it->topic);

	return de && it->state == ITEM_DONE && identity_differs(&de->identity, &it->identity) ? NULL
											      : de;
}

/* Of a topic that is queued, by this command or before it. */
static enum deletion_state state_of(const struct batch_change *bc, const struct command_item *it)
{
	const struct topic *tp = cluster_topic_find(bc->job->cl, it->topic);
	const struct deletion *de = deletion_of(bc, it);
	bool is_other = topic_replaces(tp, &it->identity);

	/* The controller answers before the brokers have applied the deletion. */
	if (de != NULL && de->is_immediate && de->state == DELETION_DONE &&
		topic_is(tp, &it->identity))
		return DELETION_FINISHING;
	if (de != NULL)
		return de->state == DELETION_DONE && is_other ? DELETION_RECREATED : de->state;
	if (behaviour_of(bc->job->cl)->hides_queues)
		return DELETION_QUEUED;
	return tp == NULL ? DELETION_DONE : is_other ? DELETION_RECREATED : DELETION_QUEUED;
}

static bool is_queued(const struct command_item *it)
{
	return it->state == ITEM_DONE || it->state == ITEM_NOT_NEEDED;
}

/* The deletion remembers the strays of a topic that is no longer listed. */
static json_t *strays_of(const struct batch_change *bc, const struct command_item *it)
{
	const struct deletion *de = deletion_of(bc, it);
	struct strays strays = { 0 };

	if (it->state == ITEM_DONE && de != NULL)
		return strays_json(&de->strays);
	if (it->state == ITEM_PENDING)
		strays_add_topic(&strays, bc->cm->text, bc->job->cl,
			cluster_topic_find(bc->job->cl, it->topic));
	return it->state == ITEM_UNKNOWN ? json_null() : strays_json(&strays);
}

static void put_newest(const struct batch_change *bc, struct newest_record newest, json_t *out)
{
	bool is_found = newest.state == NEWEST_FOUND;

	if (is_found || newest.state == NEWEST_NONE)
		json_put(out, "empty", json_boolean(!is_found));
	else
		newest.state = NEWEST_UNKNOWN; /* nothing is pending once the command ends */
	if (bc->job->opt->output == OUTPUT_TABLE)
		json_put(out, "newest_record_age_ms",
			json_text(newest_record_text(&newest, bc->cm->text)));
	else if (is_found)
		json_put(out, "newest_record_age_ms", json_integer(dur_longer(newest.age, 0)));
}

static bool fill(const struct batch_change *bc, const struct command_item *it, json_t *out)
{
	const struct findings *fs = &bc->op->change->findings;
	const struct appraisal *ap = operate_facts(bc->op).ap;
	bool is_in = it->reason == NULL;
	json_t *list = json_array();

	if (it->state == ITEM_NOT_NEEDED)
		json_push(list, batch_finding("info", "already-queued", it->text));
	else if (!is_in)
		json_push(list,
			batch_finding("error",
				str_same(it->reason, choice_why_word(CHOICE_UNREAD)) ? "unread"
										     : it->reason,
				it->text));
	for (size_t i = 0; is_in && i < fs->n; i++) {
		const struct finding *fi = &fs->v[i];

		/* The appraisal of all topics is repeated for each. */
		if (fi->topic != NULL ? str_same(fi->topic, it->name)
				      : is_limit(fi) ||
					(fi->severity == SEVERITY_INFO &&
						appraisal_text_covers(ap, fi)))
			json_push(list,
				batch_finding(severity_name(fi->severity), fi->kind, fi->text));
	}
	json_put(out, "way", json_text("api"));
	json_put(out, "partitions", batch_count(is_in, it->n_partitions));
	json_put(out, "replicas", batch_count(is_in, it->n_replicas));
	json_put(out, "size_bytes", batch_count(is_in && it->size_is_whole, it->size_bytes));
	if (is_in && !it->size_is_whole && it->size_bytes > 0 &&
		bc->job->opt->output == OUTPUT_TABLE)
		json_put(out, "size_bytes", json_text(UNITS_BYTES_SO_FAR(it->size_bytes, false)));
	json_put(out, "findings", list);
	if (is_in && !bc->job->opt->execute)
		put_newest(bc, it->newest, out);
	if (behaviour_of(bc->job->cl)->deletes_at_once)
		json_put(out, "strays", strays_of(bc, it));
	if (bc->job->opt->wait && is_queued(it))
		json_put(out, "state", json_text(deletion_state_name(state_of(bc, it))));
	return true;
}

/* ---- the dry run ---- */

static void note_appraisal(struct batch_change *bc)
{
	const struct appraisal *ap = operate_facts(bc->op).ap;
	SCOPED_STRBUF(text);

	if (ap == NULL || bc->job->opt->execute)
		return;
	/* What is a warning of the command as a whole was said as such. */
	if (!appraisal_text_writes(ap, bc->cm->n_items, session_mono(bc->op->ss), &text) ||
		ap->n_active > 0)
		batch_note(bc->job, "%s", text.s);
	strbuf_clear(&text);
	if (!appraisal_text_groups(ap, bc->cm->n_items, &text))
		batch_note(bc->job, "%s", text.s);
	if (appraisal_text_dates(bc->cm))
		batch_note(bc->job, "%s", appraisal_text_dates(bc->cm));
}

const char *delete_deed(const struct command *cm)
{
	return arena_printf(cm->text, "delete %s (%s)", str_counted(cm->text, cm->n_items, "topic"),
		str_counted(cm->text, command_totals(cm).partitions, "partition"));
}

/* ---- --wait ---- */

static void warn_left(struct batch_job *job, const struct delete_left *left, size_t more)
{
	const char *subject = more > 0
		? arena_printf(job->ar, "%s and %zu more are", left->topic, more)
		: arena_printf(job->ar, "%s is", left->topic);

	if (left->has_ended)
		batch_warn(job, "%s not deleted: %s", subject, left->why);
	else
		batch_warn(job, "%s not deleted yet (%s). Kafka continues as soon as it can.",
			subject, left->why);
}

void delete_say_left(struct batch_job *job, const struct delete_left *left, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		size_t before = 0, more = 0;

		for (size_t k = 0; k < n && before == 0; k++)
			if (strcmp(left[k].why, left[i].why) == 0) {
				before += k < i;
				more += k > i;
			}
		if (before == 0)
			warn_left(job, &left[i], more);
	}
}

void delete_say_followed(struct batch_job *job, size_t n_gone, size_t n_open, size_t n_bad)
{
	SCOPED_STRBUF(sb);

	strbuf_printf(&sb, "%zu topic%s deleted", n_gone, n_gone == 1 ? "" : "s");
	if (n_open > 0)
		strbuf_printf(&sb, ", %zu not deleted yet", n_open);
	if (n_bad > 0)
		strbuf_printf(&sb, ", %zu won't be deleted", n_bad);
	batch_note(job, "%s", sb.s);
}

/* The topics that are queued, by this command or before it. */
struct delete_progress {
	struct delete_left *left; /* n_open + n_bad */
	size_t n_gone, n_open, n_bad;
	size_t n_unconfirmed;    /* without ZooKeeper: the brokers can't show the end */
	const char *unconfirmed; /* the first of these */
	size_t n_recreated;      /* of n_gone: the name exists again */
	const char *recreated;   /* the first of these */
};

static struct delete_progress progress_of(struct batch_change *bc, struct arena *ar)
{
	const struct command *cm = bc->cm;
	size_t n = cm->n_items + cm->n_left_out, n_wanted = 0;
	struct delete_progress pr = { .left = arena_alloc(ar, (n + 1) * sizeof(*pr.left)) };
	const char *wanted[TOPICS_WANTED_MAX];

	for (size_t i = 0; i < n; i++) {
		const struct command_item *it =
			i < cm->n_items ? &cm->items[i] : &cm->left_out[i - cm->n_items];
		const struct deletion *de = deletion_of(bc, it);
		enum deletion_state state = state_of(bc, it);
		const char *why = "queued";
		bool has_ended;

		if (!is_queued(it))
			continue;
		if (deletion_is_unconfirmed(bc->job->cl, de)) {
			pr.unconfirmed = pr.n_unconfirmed++ == 0 ? it->topic : pr.unconfirmed;
			continue;
		}
		if (state == DELETION_RECREATED && pr.n_recreated++ == 0)
			pr.recreated = it->topic;
		if (state == DELETION_DONE || state == DELETION_RECREATED) {
			pr.n_gone++;
			continue;
		}
		if (behaviour_of(bc->job->cl)->deletes_at_once)
			why = "a broker still lists it";
		else if (de != NULL)
			why = arena_printf(ar, "%s%s%s", deletion_state_name(de->state),
				*de->why != '\0' ? ": " : "", de->why);
		has_ended = deletion_state_is_end(state);
		pr.left[pr.n_open + pr.n_bad] = (struct delete_left){ it->topic, why, has_ended };
		if (has_ended)
			pr.n_bad++;
		else if (pr.n_open++ < TOPICS_WANTED_MAX)
			wanted[n_wanted++] = it->topic;
	}
	batch_follow(bc->job, wanted, n_wanted, ASK_DISKS | ASK_METADATA);
	return pr;
}

/* Without auto-creation, the topic was recreated on purpose, which isn't a failure. */
static void say_recreated(struct batch_change *bc, const struct delete_progress *pr)
{
	bool is_by_client = cluster_auto_creates(bc->job->cl) != KNOW_ABSENT;
	const char *subject = pr->n_recreated > 1
		? arena_printf(
			  bc->job->ar, "%s and %zu more were", pr->recreated, pr->n_recreated - 1)
		: arena_printf(bc->job->ar, "%s was", pr->recreated);

	batch_warn(bc->job, "%s deleted and then created again%s", subject,
		is_by_client ? ", probably by a client (auto.create.topics.enable). Stop the "
			       "clients, then delete again."
			     : ".");
	bc->has_failed |= is_by_client;
}

static void say_unconfirmed(struct batch_change *bc, const struct delete_progress *pr)
{
	batch_warn(bc->job,
		"Can't confirm that %s%s deleted: not every broker has reported that its replicas "
		"are deleted. See kafops dirs --replicas.",
		pr->unconfirmed,
		pr->n_unconfirmed > 1
			? arena_printf(bc->job->ar, " and %zu more are", pr->n_unconfirmed - 1)
			: " is");
	bc->has_failed = true;
}

/* The part of --topic that has no item although it may name a topic, or NULL. */
static const char *unknown_topics(struct batch_change *bc)
{
	const struct command *cm = bc->cm;
	size_t n = cm->n_items + cm->n_left_out;
	const char **names = arena_alloc(bc->job->ar, (n + 1) * sizeof(*names));
	const struct behaviour *kafka = behaviour_of(bc->job->cl);

	if (!bc->job->has_match)
		return kafka->hides_queues ? bc->job->opt->topic_pattern : NULL;
	for (size_t i = 0; i < n; i++)
		names[i] = (i < cm->n_items ? cm->items[i] : cm->left_out[i - cm->n_items]).topic;
	return kafka->hides_topics ? batch_unmatched(bc->job, names, n) : NULL;
}

/* A topic that isn't listed may be queued, and only a request of kafops names its brokers. */
static void say_unknown(struct batch_change *bc)
{
	const char *unknown = bc->job->is_undecided ? NULL : unknown_topics(bc);

	if (unknown == NULL)
		return;
	batch_warn(bc->job,
		"Can't confirm that %s is deleted: no listed topic matches, and kafops doesn't "
		"know its brokers. The brokers don't list topics that are being deleted, or that "
		"this login may not describe. See kafops dirs --replicas.",
		unknown);
	bc->job->is_undecided = bc->has_failed = true;
}

static void wait_for_clients(struct batch_job *job, mono_ms deadline)
{
	deadline = mono_earliest(deadline, batch_deadline(job, RECHECK_MS));
	while (batch_wait(job, deadline, CHANGE_TURN_MS))
		continue;
}

/* True: some deletions are still in progress. */
static bool follow(struct batch_change *bc)
{
	mono_ms deadline = bc->deadline;
	struct arena *ar = arena_new(0);
	struct delete_progress pr;

	while ((pr = progress_of(bc, ar)).n_open > 0 &&
		batch_wait(bc->job, deadline, CHANGE_TURN_MS))
		arena_clear(ar);
	if (pr.n_gone > pr.n_recreated && cluster_auto_creates(bc->job->cl) != KNOW_ABSENT) {
		wait_for_clients(bc->job, deadline);
		pr = progress_of(bc, ar);
	}
	say_unknown(bc);
	if (pr.n_recreated > 0)
		say_recreated(bc, &pr);
	if (pr.n_unconfirmed > 0)
		say_unconfirmed(bc, &pr);
	delete_say_left(bc->job, pr.left, pr.n_open + pr.n_bad);
	if (pr.n_gone + pr.n_open + pr.n_bad > 0)
		delete_say_followed(bc->job, pr.n_gone, pr.n_open, pr.n_bad);
	bc->has_failed |= pr.n_bad > 0;
	arena_free(&ar);
	return pr.n_open > 0;
}

static bool matches_a_topic(const struct cluster *cl, struct pattern *pattern)
{
	for (size_t i = 0; i < cl->n_topics; i++)
		if (pattern_matches(pattern, cl->topics[i]->name))
			return true;
	return false;
}

/* A comma inside brackets leaves parts that are no patterns. */
static void warn_of_unused_exclusions(struct batch_job *job)
{
	for (char *rest = arena_strdup(job->ar, job->opt->exclude_topic); rest;) {
		const char *part = strsep(&rest, ",");
		struct pattern *pattern = pattern_new(part, &(struct err){ 0 });

		if (pattern && !matches_a_topic(job->cl, pattern))
			batch_warn(job,
				"warning: --exclude-topic %s matches no topic. Check its spelling.",
				STR_QUOTE(part, 80));
		pattern_free(&pattern);
	}
}

static void draft(struct batch_change *bc)
{
	bc->job->lacks_configs = false; /* the check warns of it, and no field needs a config */
	batch_change_draft(bc);
	if (bc->job->excluded)
		warn_of_unused_exclusions(bc->job);
	audit_limit_to_deletion(bc->op->journal, bc->cm);
	leave_out_repeats(bc);
	add_unlisted(bc);
}

static void explain(struct batch_change *bc)
{
	note_limits(bc);
	note_appraisal(bc);
	bc->deed = delete_deed(bc->cm);
}

static void conclude(struct batch_change *bc)
{
	if (bc->job->opt->wait && !bc->is_refused)
		bc->is_in_progress = follow(bc);
	if (change_leftover_groups(bc->op->change))
		batch_note(bc->job, "%s To delete one: kafops delete%s --group NAME",
			change_leftover_groups(bc->op->change), batch_connection(bc->job));
}

static const struct batch_change_form form = { &command_delete_topics, "would-delete", "requested",
	"already-queued", .draft = draft, .explain = explain, .conclude = conclude, .fill = fill };

static bool may_be_tiered(struct batch_job *job, const struct topic *tp)
{
	return cluster_has_tiering(job->cl) && batch_wants_name(job, tp);
}

const struct batch_command cmd_delete = {
	.list = BATCH_TOPICS,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING,
	.needs_brokers = true,
	.remembers = true,
	.reads_config = may_be_tiered,
	.parts = WORLD_DELETIONS | WORLD_GATE,
	.change = &form,
	.act = batch_change,
};
