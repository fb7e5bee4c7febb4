/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/journal_views.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/change/command.h"
#include "core/cluster/outcome.h"
#include "core/deletion/deletion.h"
#include "journal_wording.h"
#include "view/changes/finding_text.h"
#include "view/list/page.h"

/* ---- rows --------------------------------------------------------------------------------------- */

static void push_text(struct view *vm, const char *label, const char *s)
{
	page_text(&vm->page, label, s, CELL_NORMAL);
}

static const char *moment(struct view *vm, wall_ms at)
{
	return arena_printf(vm->page.text, "%s (%s)", UNITS_MOMENT(at, vm->now), UNITS_RFC3339(at));
}

static void push_head(struct view *vm, const struct record *re)
{
	const struct record_who *who = &re->who;
	char uid[32] = "uid unknown";

	if (who->uid >= 0)
		str_printf(uid, sizeof(uid), "uid %lld", (long long)who->uid);
	push_text(vm, "When", moment(vm, re->at));
	push_text(vm, "Who", arena_printf(vm->page.text, "%s (%s) on %s%s%s%s%s", or_unknown(who->login), uid, or_unknown(who->host),
					  who->ssh_client != NULL ? ", from " : "", who->ssh_client != NULL ? who->ssh_client : "",
					  who->tty != NULL ? ", on " : "", who->tty != NULL ? who->tty : ""));
	push_text(vm, "By", arena_printf(vm->page.text, "%s, process %lld, %s", or_unknown(who->version), (long long)who->pid, or_unknown(re->mode)));
	push_text(vm, "Cluster", arena_printf(vm->page.text, "%s, by %s", or_unknown(re->cluster_id), re->zookeeper != NULL ? or_unknown(re->zookeeper) : "its brokers"));
	push_text(vm, "Command", arena_printf(vm->page.text, "%s, danger level %d of 3", or_unknown(re->command), re->danger));
	push_text(vm, "Effect", re->effect);
	push_text(vm, "Pattern", re->pattern);
	push_text(vm, "Request", re->request);
	push_text(vm, "Via", str_same(re->way, "api") ? "Kafka's admin API" :
		str_same(re->way, "znode") ? "a direct write to ZooKeeper" : re->way);
	if (re->phase == RECORD_REFUSED)
		page_text(&vm->page, "Refused", or_unknown(re->text), CELL_WRONG);
}

static void push_findings(struct view *vm, const struct record *re)
{
	size_t n;
	struct finding_group *groups = finding_groups(re->findings, re->n_findings, &n);
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n; i++) {
		strbuf_clear(&text);
		strbuf_printf(&text, "%s: ", severity_name(groups[i].first->severity));
		finding_group_text(&groups[i], 0, NULL, &text);
		page_text(&vm->page, i == 0 ? "Findings" : "", text.s, CELL_NORMAL);
	}
	mem_free(&groups);
}

/* ---- what came of it -------------------------------------------------------------------------------- */

/* The deletion that this record requested without ZooKeeper, or NULL. */
static const struct deletion *requested_by(const struct view *vm, const struct record *re, const struct record_item *it)
{
	const struct deletion *de = vm->world->deletions != NULL ? deletions_find(vm->world->deletions, it->topic) : NULL;

	return de != NULL && de->request_id == re->id ? de : NULL;
}

/* Metadata omits queued topics, so only a deletion that kafops follows shows more. */
static const char *now_by_brokers(const struct view *vm, const struct deletion *de, const struct topic *tp)
{
	if (de != NULL && de->state == DELETION_DONE)
		return "now deleted";
	if (de != NULL && de->state == DELETION_RECREATED)
		return de->certainty == CERTAINTY_CERTAIN ? "now deleted; a new topic has this name" : "now probably deleted; a topic with this name is listed";
	if (tp != NULL)
		return "now: a topic with this name is listed";
	if (de != NULL && !deletion_state_is_end(de->state))
		return arena_printf(vm->page.text, "now: not deleted yet%s%s", *de->why ? ", " : "", de->why);
	if (behaviour_of(vm->cl)->deletes_at_once)
		return "now: not listed, so deleted or hidden from this login";
	return "now: not listed, so deleted, still queued or hidden from this login";
}

/* What the cluster says of a topic whose outcome is not known; NULL: nothing can be said. */
static const char *now_of(const struct view *vm, const struct record *re, const struct record_item *it)
{
	const struct cluster *cl = vm->cl;
	const struct topic *tp;

	if (re->cluster_id == NULL || cl->cluster_id == NULL || strcmp(re->cluster_id, cl->cluster_id) != 0 || cluster_is_stale(cl) || record_ops(re)->effect != EFFECT_DELETES)
		return NULL;
	tp = cluster_topic_find(cl, it->topic);
	if (!behaviour_of(cl)->has_znodes)
		return now_by_brokers(vm, requested_by(vm, re, it), tp);
	if (tp == NULL)
		return "now: the topic no longer exists";
	if (topic_replaces(tp, &it->identity))
		return "now: a new topic has this name, so the old one was deleted";
	return tp->deleting ? "now: queued for deletion" : "now: still there, not queued for deletion";
}

/* The same of one that was queued: that it is gone by now; NULL otherwise. */
static const char *gone_of(const struct view *vm, const struct record *re, const struct record_item *it)
{
	const struct cluster *cl = vm->cl;
	const struct topic *tp;

	if (!behaviour_of(cl)->has_znodes)
		return now_of(vm, re, it);
	if (now_of(vm, re, it) == NULL || !cluster_lists_all_topics(cl))
		return NULL;
	tp = cluster_topic_find(cl, it->topic);
	return tp == NULL ? "now deleted" : topic_replaces(tp, &it->identity) ? "now deleted; a new topic has this name" : NULL;
}

static void push_item(struct view *vm, const struct record *re, const struct record_item *it, const char *label)
{
	bool is_unknown = it->outcome == RECORD_NO_OUTCOME || it->outcome == OUTCOME_UNKNOWN;
	const char *word = is_unknown ? "OUTCOME UNKNOWN" : it->outcome == OUTCOME_DONE ? record_done(re) : "refused";
	const char *now = is_unknown ? now_of(vm, re, it) : it->outcome == OUTCOME_DONE ? gone_of(vm, re, it) : NULL;
	SCOPED_STRBUF(out);

	strbuf_printf(&out, "%s%s", record_item_name(it), *record_item_name(it) ? ": " : "");
	if (it->text == NULL || !journal_text_has_state(it->text, word))
		strbuf_printf(&out, "%s%s", word, it->text != NULL ? ": " : "");
	strbuf_put(&out, it->text != NULL ? it->text : "");
	if (it->kafka_error != 0 && it->outcome != OUTCOME_DONE)
		strbuf_printf(&out, " (error %d)", it->kafka_error);
	if (it->after != NULL)
		strbuf_printf(&out, "; requested value: %s", it->after);
	if (it->before != NULL)
		strbuf_printf(&out, "; previous value: %s", it->before);
	if (now != NULL)
		strbuf_printf(&out, "%s %s", is_unknown ? ";" : ",", now);
	page_text_keyed(&vm->page, *it->topic ? arena_printf(vm->page.text, "topic:%s", it->topic) : "", label, arena_strdup(vm->page.text, out.s),
		   is_unknown ? CELL_WRONG : CELL_NORMAL);
}

static void push_outcome(struct view *vm, const struct record *re)
{
	push_text(vm, "Outcome", arena_printf(vm->page.text, "%s%s", moment(vm, re->at), re->broker == BROKER_NONE ? "" : arena_printf(vm->page.text, ", by broker %d", re->broker)));
	for (size_t i = 0; i < re->n_items; i++)
		push_item(vm, re, &re->items[i], "");
}

static void push_refused_topics(struct view *vm, const struct record *re)
{
	for (size_t i = 0; i < re->n_items; i++)
		if (*record_item_name(&re->items[i]))
			page_row(&vm->page, *re->items[i].topic ? arena_printf(vm->page.text, "topic:%s", re->items[i].topic) : "", i > 0 ? "" : re->items[i].name ? "Items" : "Topics",
				 arena_strdup(vm->page.text, record_item_name(&re->items[i])), CELL_NORMAL);
}

/* How to find out an unknown outcome. */
static void push_advice(struct view *vm, const struct record *in, const char *label)
{
	push_text(vm, label, !record_queues_topics(in) ? "The current state shows whether the request was executed. kafops never repeats a request by itself." :
		  "If a topic is deleted or queued for deletion now, the request was executed. If it is still there, a broker may execute the request until "
		  "ten minutes after it was sent, or until another broker becomes the controller, whichever is first. Wait that long, then delete the topic again if you still want to. "
		  "kafops never repeats a request by itself.");
}

static bool has_lost_answer(const struct journal_facts *jf, uint64_t id)
{
	for (size_t i = 0; i < jf->n; i++)
		if (jf->records[i]->id == id && record_count(jf->records[i], OUTCOME_UNKNOWN) > 0)
			return true;
	return false;
}

static void push_open(struct view *vm, const struct record *in, const struct journal_facts *jf)
{
	if (jf->running == in->id) {
		page_text(&vm->page, "Outcome", "This console is still sending this change.", CELL_BUSY);
		return;
	}
	if (jf->is_elsewhere != NULL && jf->is_elsewhere(in, vm->now)) {
		page_printf(&vm->page, "Outcome", CELL_BUSY, "Process %lld on this host is still sending this change.", (long long)in->who.pid);
		return;
	}
	page_text(&vm->page, "Unknown", arena_printf(vm->page.text, "No outcome recorded for %zu %s%s. kafops exited or lost the connection after sending the request.",
						  record_count(in, RECORD_NO_OUTCOME), record_ops(in)->noun, record_count(in, RECORD_NO_OUTCOME) == 1 ? "" : "s"), CELL_WRONG);
	push_advice(vm, in, "");
	for (size_t i = 0; i < in->n_items; i++)
		if (in->items[i].outcome == RECORD_NO_OUTCOME)
			push_item(vm, in, &in->items[i], "");
}

/* What is needed to create the deleted topics again. */
static void push_settings(struct view *vm, const struct record *re)
{
	const char *label = "Settings";

	for (const struct record_item *it = re->items; it < re->items + re->n_items; it++) {
		if (it->replication_factor == 0)
			continue;
		page_printf(&vm->page, label, CELL_NORMAL, "%s: %s, replication factor %zu, overrides %s", it->topic,
			str_counted(vm->page.text, (uint64_t)it->partitions, "partition"), it->replication_factor, it->overrides != NULL ? it->overrides : "unknown");
		label = "";
	}
}

static void push_first(struct view *vm, const struct record *re)
{
	const struct record *open = intents_find(vm->journal->open, re->id);

	push_head(vm, re);
	push_findings(vm, re);
	if (re->phase == RECORD_INTENT && record_ops(re)->journals_offsets)
		page_printf(&vm->page, "Undo", CELL_NORMAL, "kafops reset-offsets --undo %016llx", (unsigned long long)re->id);
	if (open != NULL)
		push_open(vm, open, vm->journal);
	else if (has_lost_answer(vm->journal, re->id))
		push_advice(vm, re, "Unknown");
}

static void describe(struct view *vm)
{
	const struct journal_facts *jf = vm->journal;
	char text[RECORD_ID_MAX];
	uint64_t id = 0;
	size_t n = 0;

	(void)record_id_parse(vm->arg, &id); /* else 0, which no record has */
	view_title(vm, "Record %s", record_id_text(text, id));
	view_empty(vm, "The journal has no record with this id");
	for (size_t i = 0; i < jf->n; i++) {
		const struct record *re = jf->records[i];

		if (re->id != id)
			continue;
		if (n++ == 0)
			push_first(vm, re);
		else
			push_findings(vm, re);
		if (re->phase == RECORD_OUTCOME)
			push_outcome(vm, re);
		else if (re->phase == RECORD_REFUSED)
			push_refused_topics(vm, re);
		else if (re->phase == RECORD_NOTE)
			push_text(vm, "Note", arena_printf(vm->page.text, "%s: %s", moment(vm, re->at), or_unknown(re->text)));
	}
	for (size_t i = 0; i < jf->n; i++)
		if (jf->records[i]->id == id)
			push_settings(vm, jf->records[i]);
}

const struct view_type record_page = {
	.tab = "journal",
	.where = IN_RECORD,
	.reads_journal = true,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = 8,
	.enter = view_enter_named,
};
