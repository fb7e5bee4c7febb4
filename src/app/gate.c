/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of a change until it is sent, and its records. Only this file knows the write port. */
#include "gate_parts.h"

#include <assert.h>

#include "base/array.h"
#include "core/change/aftermath.h"
#include "core/change/intents.h"
#include "core/change/port_write.h"
#include "core/change/undo.h"
#include "core/change/unsent.h"
#include "core/cluster/outcome.h"
#include "core/configs/configs.h"
#include "core/model/model.h"
#include "core/pattern/policy.h"
#include "core/traffic/traffic.h"

struct gate *gate_new(const struct gate_options *opt)
{
	struct gate *g = mem_zalloc(sizeof(*g));

	g->opt = *opt;
	strbuf_init(&g->change.difference);
	strbuf_init(&g->message);
	return g;
}

void gate_free(struct gate **pp)
{
	struct gate *g = *pp;

	if (g == NULL)
		return;
	if (g->change.step == CHANGE_SENDING)
		gate_abandon(g);
	findings_fini(&g->seen);
	findings_fini(&g->change.findings);
	command_free(&g->change.cm);
	strbuf_fini(&g->change.difference);
	strbuf_fini(&g->message);
	mem_free(pp);
}

const struct change *gate_change(const struct gate *g)
{
	return &g->change;
}

bool gate_hand_over(struct gate *g, const struct request *rq, struct err *err)
{
	assert(g->change.step == CHANGE_SENDING && rq->id == g->change.id);
	if (g->opt.may_send != NULL && !g->opt.may_send(g->opt.ctx, err))
		return false;
	if (rq->api == REQUEST_STEPS) /* their driver finds the change in CHANGE_SENDING */
		return true;
	if (g->opt.will_send != NULL)
		g->opt.will_send(g->opt.ctx, rq);
	return g->opt.port->send(g->opt.port->ctx, rq, err);
}

/* ---- the journal ---- */

static struct record_item record_item_of(
	const struct command_ops *ops, const struct command_item *it)
{
	struct record_item out = { it->topic, it->identity, -1, -1, it->size_bytes,
		RECORD_NO_OUTCOME, it->kafka_error, it->text, NULL,
		config_masked(it->setting, it->before),
		.after = config_masked(it->setting, it->after) };

	if (it->detail != NULL) {
		out.name = it->name;
		out.identity = (struct identity){ 0 };
	} else if (*it->topic != '\0') {
		out.partitions = it->n_partitions;
		out.replicas = it->n_replicas;
	}
	if (ops->inverse != NULL || ops->is_resumable)
		undo_put_key(&out, it);
	if (it->state == ITEM_DONE || it->state == ITEM_UNKNOWN)
		out.outcome = it->state == ITEM_DONE ? OUTCOME_DONE : OUTCOME_UNKNOWN;
	else if (it->state == ITEM_FAILED || it->state == ITEM_NOT_SENT)
		out.outcome = OUTCOME_REFUSED;
	return out;
}

/* An intent or a refusal: gets a new id, and has what the operator saw. */
static void record_decision(struct gate *g, struct record *re, const struct command_facts *fa)
{
	const struct command *cm = g->change.cm;
	const struct findings *fs = &g->change.findings;
	struct command_words words = cm->ops->words(cm, fa, fs->text);

	re->id = g->last_id = record_next_id(g->last_id, fa->now, g->opt.seed);
	re->effect = words.effect;
	re->text = g->change.refused;
	re->findings = fs->v;
	re->n_findings = fs->n;
	if (re->phase != RECORD_INTENT)
		return;
	re->request = words.request;
	if (!cm->ops->to_zookeeper && fa->cl->controller_fact.know == KNOW_PRESENT &&
		!behaviour_of(fa->cl)->forwards_changes)
		re->broker = fa->cl->controller.broker;
	re->controller_epoch = cluster_controller_epoch(fa->cl);
}

/* A line of the journal has a limit, so a large record becomes several with the same id. */
static bool write_parts(struct gate *g, struct record rest, struct err *err)
{
	size_t most = RECORD_PART_MAX;

	if (rest.n_items > 0 && rest.items->commits)
		most = RECORD_COMMITS_PART_MAX;
	do {
		struct record part = rest;

		part.n_items = rest.n_items < most ? rest.n_items : most;
		part.n_findings = rest.n_findings < most ? rest.n_findings : most;
		if (!g->opt.write(g->opt.ctx, &part, err))
			return false;
		rest.n_items -= part.n_items;
		rest.n_findings -= part.n_findings;
		rest.items = rest.n_items > 0 ? rest.items + most : NULL;
		rest.findings = rest.n_findings > 0 ? rest.findings + most : NULL;
	} while (rest.n_items + rest.n_findings > 0);
	return true;
}

bool gate_journal(struct gate *g, enum record_phase phase, int32_t broker, struct err *err)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);
	struct command *cm = g->change.cm;
	struct record re = {
		.id = g->change.id,
		.at = fa.now,
		.phase = phase,
		.is_undo = cm->is_undo,
		.who = *g->opt.who,
		.cluster_id = fa.cl->cluster_id,
		.zookeeper = g->opt.zookeeper,
		.cluster_mode = behaviour_of(fa.cl)->has_quorum ? behaviour_of(fa.cl)->name : NULL,
		.mode = g->opt.port != NULL ? "operate" : "read-only",
		.command = cm->ops->name,
		.danger = (int)(cm->destroys ? DANGER_DESTROYS : cm->ops->danger),
		.pattern = cm->pattern,
		.run = cm->run,
		.way = cm->ops->to_zookeeper ? "znode" : "api",
		.broker = broker,
		.controller_epoch = -1,
	};
	bool is_outcome = phase == RECORD_OUTCOME, ok;
	size_t cap = 0;

	for (size_t i = 0; i < cm->n_items; i++) {
		struct record_item it = record_item_of(cm->ops, &cm->items[i]);

		if (is_outcome && (cm->items[i].is_journaled || it.outcome == RECORD_NO_OUTCOME))
			continue;
		cm->items[i].is_journaled = is_outcome;
		aftermath_put(&it, &re, &cm->items[i], fa.cl, cm->text);
		*array_push(re.items, re.n_items, cap) = it;
		for (size_t k = 0; phase != RECORD_REFUSED && k < cm->items[i].n_offsets; k++) {
			struct record_item offset =
				record_item_of(cm->ops, &cm->items[i].offsets[k]);

			offset.outcome = it.outcome;
			*array_push(re.items, re.n_items, cap) = offset;
		}
	}
	aftermath_put_topics(&re, fa.cl, cm->text);
	if (!is_outcome)
		record_decision(g, &re, &fa);
	ok = (is_outcome && re.n_items == 0) || write_parts(g, re, err);
	g->change.id = ok || is_outcome ? re.id : 0;
	mem_free(&re.items);
	return ok;
}

enum { REFUSAL_MAX = 600 }; /* bytes of a finding that a refusal quotes */

/* A refusal that isn't journaled. */
static enum gate_verdict decline(struct gate *g, const char *what, const char *why)
{
	g->change.refused = arena_printf(g->change.cm->text, "%s%s", what, why);
	log_put(LOG_ERROR, "gate", "%s", g->change.refused);
	return GATE_REFUSED;
}

static enum gate_verdict refuse(struct gate *g, const char *why)
{
	struct arena *ar = g->change.cm->text;
	struct err err = { 0 };

	g->change.refused = arena_strdup(ar, why);
	if (g->opt.no_journal != NULL || gate_journal(g, RECORD_REFUSED, BROKER_NONE, &err))
		return GATE_REFUSED;
	return decline(g, why, arena_printf(ar, " (not in the journal: %s)", err.text));
}

/* True: the journal has news about the items. Sets `err` if it can't be read. */
static bool recall(struct gate *g, const struct command_facts *fa, struct err *err)
{
	const struct intents *index = NULL;

	if (g->opt.no_journal == NULL && g->change.cm->ops->effect == EFFECT_DELETES)
		index = g->opt.index(g->opt.ctx, err);
	return index != NULL && intents_recall(index, g->change.cm, fa);
}

/* ---- the check ---- */

/* Overwrites the findings. */
static void check(struct gate *g, const struct command_facts *fa)
{
	struct change *cg = &g->change;
	struct command other = *cg->cm;

	g->facts_gen = fa->cl->facts_gen;
	g->ap_gen = fa->ap_gen;
	cg->findings = command_check(cg->cm, fa);
	cg->offers_fallback = false;
	other.ops = cg->cm->ops->fallback;
	if (other.ops != NULL && cg->findings.n_errors > 0) {
		struct findings fs = command_check(&other, fa);

		cg->offers_fallback = fs.n_errors == 0;
		findings_fini(&fs);
	}
}

static enum gate_verdict check_again(struct gate *g, const struct command_facts *fa)
{
	struct change *cg = &g->change;
	struct findings last = cg->findings;
	char *before = strbuf_take(&cg->difference);
	bool is_same;

	check(g, fa);
	bool has_new_warning = findings_add_warning(&last, &cg->findings);

	if (g->seen.text == NULL)
		g->seen = last;
	else
		findings_fini(&last);
	if (!findings_differ(&g->seen, &cg->findings, &cg->difference) &&
		!str_same(g->seen.words.cluster, cg->findings.words.cluster))
		strbuf_put(&cg->difference, "the confirmation now asks for different input");
	is_same = str_same(before, cg->difference.s);
	mem_free(&before);
	if (is_same)
		return has_new_warning ? GATE_WARNED : GATE_OK;
	cg->step = CHANGE_CHECKED;
	return GATE_CHANGED;
}

/* From here on the operator goes by the current findings. */
static void enter(struct gate *g, enum change_step step)
{
	findings_fini(&g->seen);
	strbuf_clear(&g->change.difference);
	g->change.refused = NULL;
	g->change.step = step;
}

static void restart(struct gate *g)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);
	struct change *cg = &g->change;

	cg->read_only = g->opt.port && fa.po->operate ? NULL : "read-only: start with --operate";
	if (g->opt.no_journal != NULL)
		cg->read_only = g->opt.is_practice ? NULL : g->opt.no_journal;
	else if (cg->read_only == NULL && g->opt.journal_obstacle != NULL)
		cg->read_only = g->opt.journal_obstacle(g->opt.ctx);
	cg->stopped = NULL;
	g->was_sent = cg->awaits_facts = false;
	command_set_aside(cg->cm);
	recall(g, &fa, NULL);
	findings_fini(&cg->findings);
	check(g, &fa);
	enter(g, CHANGE_CHECKED);
}

bool gate_begin(struct gate *g, struct command *cm)
{
	if (g->change.step == CHANGE_SENDING) {
		command_free(&cm);
		return false;
	}
	command_free(&g->change.cm);
	g->change.cm = cm;
	g->change.id = 0;
	restart(g);
	return true;
}

void gate_fall_back(struct gate *g)
{
	assert(change_is_open(&g->change) && g->change.offers_fallback);
	g->change.cm->ops = g->change.cm->ops->fallback;
	restart(g);
}

bool gate_toggle(struct gate *g, const char *name)
{
	const struct command *cm = g->change.cm;

	for (size_t i = 0; change_can_deselect(&g->change) && i < cm->n_items; i++) {
		if (!str_same(cm->items[i].name, name))
			continue;
		cm->items[i].is_deselected = !cm->items[i].is_deselected;
		restart(g);
		return true;
	}
	return false;
}

void gate_drop(struct gate *g)
{
	if (g->change.step != CHANGE_SENDING)
		g->change.step = CHANGE_NONE;
}

/* On a busy cluster other topics change all the time. Rarer changes always count. */
static bool is_touched(const struct command *cm, const struct changes *ch)
{
	const uint32_t frequent = CHG_TOPIC | CHG_PROGRESS | CHG_COUNTS | CHG_DISKS;
	bool is = ch == NULL || (ch->bits & ~frequent) != 0;

	if (!is && cm->ops->effect == EFFECT_DELETES)
		is = (ch->bits & CHG_DISKS) != 0; /* new sizes give new rates */
	for (size_t i = 0; !is && i < ch->n_topics; i++)
		is = command_has_topic(cm, ch->topics[i]->name);
	return is;
}

enum gate_verdict gate_update(struct gate *g, const struct changes *ch)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);

	if (g->change.step == CHANGE_SENDING)
		gate_look(g);
	if (change_is_open(&g->change) && g->change.cm->ops->forecast &&
		(!ch || (ch->bits & CHG_GROUPS)) &&
		fa.cl->traffic->round == fa.cl->traffic->n_rounds && !fa.cl->traffic->skips_groups)
		g->change.cm->ops->forecast(g->change.cm, &fa);
	if (change_is_open(&g->change) && (fa.ap_gen != g->ap_gen || is_touched(g->change.cm, ch)))
		return check_again(g, &fa);
	return GATE_OK;
}

/* ---- the two steps of the operator ---- */

/* Whether the change may go on from `step`, by the current facts. Leaves it at CHECKED. */
static enum gate_verdict pass(struct gate *g, enum change_step step)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);
	struct change *cg = &g->change;
	const struct command *cm = cg->cm;
	enum gate_verdict verdict = GATE_OK;
	struct err err = { 0 };

	cg->n_repeated = 0;
	cg->lacks_consent = false;
	if (cg->step != step) {
		cg->refused = "This confirmation has expired. Start again.";
		return GATE_REFUSED;
	}
	cg->step = CHANGE_CHECKED;
	if (cg->read_only != NULL)
		return refuse(g, cg->read_only);
	if (recall(g, &fa, &err) || fa.cl->facts_gen != g->facts_gen || fa.ap_gen != g->ap_gen)
		verdict = check_again(g, &fa);
	if (err.code != ERR_NONE)
		return decline(g, "Not sent: ", err.text);
	if (cg->findings.n_errors > 0) {
		const struct finding *fi = &cg->findings.v[0];
		const char *more = cg->findings.n_errors > 1 ? " There are more errors." : "";

		if (fi->topic == NULL && strlen(fi->text) <= REFUSAL_MAX)
			cg->n_repeated = strlen(fi->text);
		return refuse(g,
			arena_printf(cm->text, "%.249s%s%.*s%s", fi->topic ? fi->topic : "",
				fi->topic ? ": " : "", REFUSAL_MAX, fi->text, more));
	}
	for (size_t i = 0; cm->ops->allows != NULL && i < cm->n_items; i++)
		if (!cm->ops->allows(&cm->items[i], fa.now, &err))
			return refuse(g, err.text);
	return verdict;
}

enum gate_verdict gate_accept(struct gate *g)
{
	enum gate_verdict verdict = pass(g, CHANGE_CHECKED);

	if (verdict == GATE_CHANGED || verdict == GATE_REFUSED)
		return verdict;
	enter(g, CHANGE_CONFIRMING); /* the question shows a new warning, too */
	return GATE_OK;
}

void gate_confirm_harms(struct gate *g)
{
	command_confirm_harms(g->change.cm, &g->change.findings);
}

/* Without consent, only a separable command is sent, and only if it has a harmless item. */
static bool is_stopped_by_harm(const struct change *cg)
{
	const struct findings *fs = &cg->findings;

	if (harms_is_empty(&fs->refused))
		return false;
	if (!cg->cm->ops->is_separable)
		return true;
	for (size_t i = 0; i < cg->cm->n_items; i++) {
		size_t n;
		const struct finding *v =
			findings_about(fs, SEVERITY_WARNING, cg->cm->items[i].name, &n);
		bool is_held = false;

		for (size_t k = 0; k < n; k++)
			is_held |= v[k].skips || v[k].stops;
		if (!is_held)
			return false;
	}
	return true;
}

static enum gate_verdict refuse_harm(struct gate *g)
{
	const struct finding *fi = findings_first_stop(&g->change.findings, NULL);

	g->change.lacks_consent = true;
	return refuse(g,
		arena_printf(g->change.cm->text, "The harm to %.249s isn't accepted. %.*s",
			fi->topic, REFUSAL_MAX, fi->text));
}

/* The intent is on the disk before anything leaves. */
static enum gate_verdict start_sending(struct gate *g)
{
	struct change *cg = &g->change;
	struct err err = { 0 };
	const char *why;

	if (is_stopped_by_harm(cg))
		return refuse_harm(g);
	for (size_t i = 0; i < cg->findings.n; i++) {
		const struct finding *fi = &cg->findings.v[i];

		if (fi->skips || fi->stops)
			command_leave_out(fi->item, fi->stops ? ITEM_EXCLUDED : ITEM_NOT_NEEDED,
				fi->kind, arena_strdup(cg->cm->text, fi->text));
	}
	command_set_aside(cg->cm);
	if (!gate_journal(g, RECORD_INTENT, BROKER_NONE, &err)) {
		restart(g);
		return decline(g, "Not sent: ", err.text);
	}
	command_address(cg->cm, g->opt.facts(g->opt.ctx).cl);
	cg->step = CHANGE_SENDING;
	gate_send_next(g);
	if (g->was_sent)
		return GATE_OK;
	why = cg->stopped;
	for (size_t i = 0; i < cg->cm->n_items; i++) { /* the operator may try again */
		cg->cm->items[i].state = ITEM_PENDING;
		cg->cm->items[i].text = NULL;
		cg->cm->items[i].is_unsent = false;
	}
	restart(g);
	return decline(g, UNSENT(.reason = why), "");
}

enum gate_verdict gate_confirm(struct gate *g, const char *answer, const char *cluster)
{
	const struct command_words *words = &g->change.findings.words;
	/* Compared first, because the arguments may point into findings that `pass` replaces. */
	bool is_typed = str_same(answer, words->answer) && str_same(cluster, words->cluster);
	enum gate_verdict verdict = pass(g, CHANGE_CONFIRMING);

	if (verdict != GATE_OK)
		return verdict;
	if (g->opt.no_journal != NULL) {
		g->change.read_only = g->opt.no_journal; /* the practice ends here */
		return refuse(g, g->opt.no_journal);
	}
	enter(g, CHANGE_CONFIRMING);
	return is_typed ? start_sending(g) : refuse(g, "Not confirmed. Type the answer exactly.");
}
