/* SPDX-License-Identifier: Apache-2.0 */
/* Drives each change of the operator, in console and batch. operate.h lists the steps. */
#include "app/session/operate.h"
#include "app/session/session.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "core/needs/need.h"
#include "core/traffic/traffic.h"

enum {
	DETAILS_MS = 5000, /* a check also works without topic configs and a group's past */
	LOADING_RETRIES = 3,
	LOADING_RETRY_MS = 700,
	SETTLING_EVERY_MS = 500,
	VERIFY_EVERY_MS = 300
};

static mono_ms deadline_in(const struct operate *op, dur_ms limit)
{
	return (mono_ms){ session_mono(op->ss).ms + limit };
}

static bool has_passed(const struct operate *op, mono_ms deadline)
{
	return session_mono(op->ss).ms >= deadline.ms;
}

/* ---- the appraisal ---- */

static void on_appraisal(void *ctx, const struct appraisal *ap)
{
	struct operate *op = ctx;

	op->ap_gen += !appraisal_says_same(ap, &op->ap);
	appraisal_fini(&op->ap);
	appraisal_copy(ap, &op->ap);
	op->has_news = true;
}

static void begin_appraisal(struct operate *op, const struct command *cm)
{
	bool deletes = cm->ops->effect == EFFECT_DELETES && cm->n_items > 0;
	dur_ms limit = op->order.appraise_ms;
	struct err err = { 0 };

	operate_end_appraisal(op);
	if (!deletes || !session_can_inquire(op->ss))
		return;
	op->ap = (struct appraisal){
		.writes_pending = true, .groups_pending = true, .newest_pending = true
	};
	op->ap_begun = session_mono(op->ss);
	op->ap_limit = limit;
	if (!session_inquire(op->ss, cm, op->order.is_confirmed, on_appraisal, op, &err))
		appraisal_give_up(&op->ap, err.text);
}

bool operate_is_appraising(const struct operate *op)
{
	return op->ap_limit > 0 && (op->ap.writes_pending || op->ap.groups_pending);
}

static void update_appraisal(struct operate *op)
{
	char limit[UNITS_TEXT_MAX], why[ERR_TEXT_MAX];

	if (!change_is_open(op->change))
		operate_end_appraisal(op);
	if (!operate_is_appraising(op))
		return;
	/* A short --timeout must not end the watch for writes that protects a topic. */
	bool is_watching = op->order.is_confirmed && !op->ap.groups_pending;
	dur_ms allowed = op->ap_limit + (is_watching ? APPRAISAL_APART_S * 1000 : 0);
	bool is_too_short =
		op->ap_limit < (APPRAISAL_APART_S + 2) * 1000; /* with time to connect */

	if (mono_since(session_mono(op->ss), op->ap_begun) < allowed)
		return;
	units_limit(limit, op->ap_limit);
	if (is_too_short && !op->order.is_confirmed)
		str_printf(why, sizeof(why),
			"--timeout %s is too short. The check for writes takes %d s, "
			"so use --timeout 15s or more",
			limit, APPRAISAL_APART_S);
	else
		str_printf(why, sizeof(why), "not all brokers answered within %s", limit);
	session_inquire_end(op->ss);
	appraisal_give_up(&op->ap, why);
	op->ap_gen++;
}

/* ---- reading what the command needs ---- */

static bool needs_evidence(const struct operate *op, const struct command *cm)
{
	return op->order.asked.ms && !cm->ops->is_cure && !session_cluster(op->ss)->is_replayed;
}

/*
 * The check appears at once, because keys would act on the list until then. Only the request waits.
 * With any other gap, the check refuses.
 */
static bool is_too_old_to_send(const struct operate *op)
{
	const struct cluster *cl = session_cluster(op->ss);

	return needs_evidence(op, op->change->cm) &&
		evidence_since(cl, EVIDENCE_CURRENT, op->order.asked).gap == GAP_PENDING;
}

/* Returns the facts, as NEED_*. */
static unsigned declare(struct operate *op, const struct command *cm, enum command_phase phase)
{
	struct command_facts fa = operate_facts(op);
	struct need_list needs = { 0 };
	bool is_confirmed_deletion = cm->ops->effect == EFFECT_DELETES && op->order.is_confirmed;
	unsigned facts = 0;

	command_needs(cm, &fa, phase, &needs);
	/* The journal keeps a deleted topic's overrides. */
	if (phase == PHASE_SELECT && is_confirmed_deletion)
		command_need_topics(cm, (struct need){ .facts = NEED_OVERRIDES }, &needs);
	if (needs_evidence(op, cm))
		need_add(&needs,
			(struct need){ .facts = NEED_RECENT, .metadata_from = op->order.asked });
	for (size_t i = 0; i < needs.n; i++)
		facts |= needs.v[i].facts;
	session_declare(op->ss, op, &needs);
	return facts;
}

static void request_round(struct operate *op, dur_ms after)
{
	op->read.step = READ_ROUND;
	op->read.round = session_refresh_groups(op->ss, after);
	op->read.deadline = deadline_in(op, after + op->order.timeout);
}

static void begin_round(struct operate *op)
{
	if (op->read.facts & NEEDS_OF_ROUNDS)
		request_round(op, 0);
	else
		op->read.step = READ_DONE;
}

static void begin_read(struct operate *op, const struct command *cm, enum command_phase phase)
{
	op->read = (struct change_read){ .facts = declare(op, cm, phase),
		.deadline = deadline_in(op, DETAILS_MS) };
	bool has_reads = (op->read.facts & NEEDS_OF_ROUNDS) || cm->ops->effect == EFFECT_DELETES;

	if (!session_can_inquire(op->ss))
		op->read.step = READ_DONE;
	else if (has_reads && phase == PHASE_SELECT && (op->read.facts & NEED_OVERRIDES))
		op->read.step = READ_CONFIGS;
	else
		begin_round(op);
}

static bool awaits_configs(const struct operate *op)
{
	return session_polls_configs(op->ss) && session_count_configs(op->ss, op).n_unread > 0 &&
		!poll_failure(session_cluster(op->ss), NULL, POLL_TOPIC_CONFIGS);
}

/* A forecast compares the figures of one round, so the next round must not have begun. */
static bool has_round(const struct operate *op)
{
	const struct traffic *tr = session_cluster(op->ss)->traffic;

	if (tr->n_rounds < op->read.round)
		return false;
	if (op->read.facts & NEED_FORECAST)
		return tr->round == tr->n_rounds && !session_awaits_sizes(op->ss);
	return true;
}

static void await_round(struct operate *op)
{
	struct change_read *read = &op->read;
	bool is_loading = session_cluster(op->ss)->traffic->is_loading;

	if (!has_round(op)) {
		if (read->is_optional && has_passed(op, read->deadline)) {
			read->step = READ_DONE;
			op->has_missed_watch = true;
		} else if (op->order.timeout > 0 && has_passed(op, read->deadline)) {
			read->step = READ_LATE;
		}
	} else if (is_loading && !read->is_optional && read->n_retries < LOADING_RETRIES) {
		read->n_retries++;
		request_round(op, LOADING_RETRY_MS);
	} else {
		read->step = READ_PAST;
		read->deadline = deadline_in(op, DETAILS_MS);
	}
}

/* True: the read has ended. */
static bool advance_read(struct operate *op)
{
	struct change_read *read = &op->read;
	bool awaits_past = (read->facts & NEED_PAST) && session_reads_past(op->ss);

	if (read->step == READ_CONFIGS && (!awaits_configs(op) || has_passed(op, read->deadline)))
		begin_round(op);
	if (read->step == READ_ROUND)
		await_round(op);
	if (read->step == READ_PAST && (!awaits_past || has_passed(op, read->deadline)))
		read->step = READ_DONE;
	return read->step == READ_DONE || read->step == READ_LATE;
}

/* For command_ops.watches_use. */
static void begin_watch(struct operate *op, const struct command *cm)
{
	begin_read(op, cm, PHASE_SEND);
	op->read.is_optional = true;
	op->read.deadline = deadline_in(op, DETAILS_MS);
}

/* The check would refuse stale data, which kafops's own requests can cause. */
static bool awaits_brokers(struct operate *op)
{
	if (!cluster_is_stale(session_cluster(op->ss)))
		return false;
	if (!op->caught_up_by.ms)
		op->caught_up_by = deadline_in(op, GATE_CATCH_UP_MS);
	return !has_passed(op, op->caught_up_by);
}

static bool has_watched(struct operate *op, const struct command *next)
{
	if (op->read.step == READ_DONE || op->read.step == READ_LATE)
		begin_watch(op, next);
	return advance_read(op);
}

static bool has_read(void *ctx, const struct command *next)
{
	struct operate *op = ctx;

	if (awaits_brokers(op)) {
		op->read.step = READ_DONE; /* a watch from before the wait would be too old */
		return false;
	}
	if (next->ops->watches_use && !has_watched(op, next))
		return false;
	op->caught_up_by = (mono_ms){ 0 };
	return true;
}

void operate_init(struct operate *op, const struct options *opt, struct session *ss)
{
	operate_open(op, opt, ss, has_read);
}

/* ---- from the order to the check ---- */

static void enter(struct operate *op, enum flow_step step)
{
	op->step = step;
	op->awaits_evidence = false;
	op->has_news = true;
}

static void end(struct operate *op)
{
	command_free(&op->order.cm);
	session_withdraw(op->ss, op);
	enter(op, FLOW_IDLE);
}

static void check(struct operate *op)
{
	struct command *cm = op->order.cm;

	op->order.cm = NULL;
	cm->key = op->order.key;
	cm->consent = op->order.consent;
	begin_appraisal(op, cm);
	gate_begin(op->gate, cm);
	enter(op, FLOW_CHECKED);
}

static void read_for_selection(struct operate *op)
{
	command_set_aside(op->order.cm);
	begin_read(op, op->order.cm, PHASE_SELECT);
	enter(op, FLOW_SELECTING);
}

static bool awaits_clients(const struct operate *op)
{
	const struct command *cm = op->order.cm;

	if (!cm->ops->awaits_clients || !session_can_inquire(op->ss))
		return false;
	return !has_passed(op, op->settled_by) &&
		cm->ops->awaits_clients(cm, session_cluster(op->ss));
}

static void take_items(struct operate *op)
{
	struct command_facts fa = operate_facts(op);
	struct command *cm = op->order.cm;

	command_set_aside(cm);
	if (cm->ops->complete)
		cm->ops->complete(cm, &fa);
	op->settled_by = deadline_in(op, SETTLING_MS);
	if (awaits_clients(op)) {
		begin_read(op, cm, PHASE_CHECK);
		enter(op, FLOW_SELECTED);
	} else if (cm->ops->reads_again && op->order.is_confirmed) {
		begin_read(op, cm, PHASE_SEND);
		enter(op, FLOW_SELECTED);
	} else {
		check(op);
	}
}

static void select_items(struct operate *op)
{
	struct change_order *order = &op->order;
	bool lacks_items = order->select || order->cm->ops->complete;
	enum select_result result = SELECT_DONE;

	/* With whole items, the check itself warns of what is unknown. */
	if (operate_is_late(op) && lacks_items)
		result = SELECT_FAILED;
	else if (order->select)
		result = order->select(order->ctx, &order->cm);

	if (result == SELECT_DONE)
		take_items(op);
	else if (result == SELECT_READ_AGAIN)
		read_for_selection(op);
	else
		end(op);
}

static void prepare(struct operate *op)
{
	while (op->step == FLOW_SELECTING && advance_read(op))
		select_items(op);
	if (op->step != FLOW_SELECTED || !advance_read(op))
		return;
	struct command_facts fa = operate_facts(op);
	struct command *cm = op->order.cm;

	if (operate_is_late(op)) {
		end(op);
		return;
	}
	if (cm->ops->forecast)
		cm->ops->forecast(cm, &fa);
	if (awaits_clients(op))
		request_round(op, SETTLING_EVERY_MS);
	else
		check(op);
}

bool operate_begin(struct operate *op, struct change_order order)
{
	if (change_running(op->change)) {
		command_free(&order.cm);
		return false;
	}
	command_free(&op->order.cm);
	op->order = order;
	op->unconfirmed = NULL;
	op->has_missed_watch = false;
	if (op->step == FLOW_VERIFYING) /* end_verifying begins the order */
		return true;
	read_for_selection(op);
	prepare(op);
	return true;
}

/* ---- from the confirmation to the end ---- */

static void send_confirmed(struct operate *op)
{
	const struct command_words *words = &op->change->findings.words;

	if (is_too_old_to_send(op)) {
		op->step = FLOW_CONFIRMED;
		op->awaits_evidence = true;
		return;
	}
	op->verdict = gate_confirm(op->gate, words->answer, words->cluster);
	if (op->verdict != GATE_OK) {
		enter(op, FLOW_CHECKED);
		return;
	}
	op->caught_up_by = (mono_ms){ 0 };
	declare(op, op->change->cm, PHASE_SEND);
	enter(op, FLOW_SENDING);
}

/* The operator has answered without knowing of a new warning or harm. */
static bool is_answer_outdated(const struct operate *op, enum gate_verdict news)
{
	const struct findings *fs = &op->change->findings;

	if (op->order.is_confirmed)
		return false;
	return (news == GATE_WARNED && fs->words.answer) || !harms_is_empty(&fs->refused);
}

static void withhold(struct operate *op, enum gate_verdict verdict)
{
	op->verdict = verdict;
	enter(op, FLOW_CHECKED);
}

static void send_after_wait(struct operate *op, enum gate_verdict news)
{
	if (op->change->step != CHANGE_CONFIRMING)
		withhold(op, GATE_CHANGED);
	else if (is_answer_outdated(op, news))
		withhold(op, GATE_WARNED);
	else if (op->change->findings.awaits_writes || !advance_read(op))
		return;
	else if (operate_is_late(op))
		withhold(op, GATE_CHANGED);
	else
		send_confirmed(op);
}

void operate_confirm(struct operate *op)
{
	const struct command *cm = op->change->cm;
	bool is_read_anyway = op->order.is_confirmed || op->change->findings.awaits_writes;

	op->read.step = READ_DONE;
	if (!op->order.is_confirmed)
		gate_confirm_harms(op->gate);
	if (cm->ops->reads_again && !is_read_anyway)
		begin_read(op, cm, PHASE_CHECK);
	if (cm->ops->watches_use && !is_read_anyway)
		begin_watch(op, cm);
	enter(op, FLOW_CONFIRMED);
	send_after_wait(op, GATE_OK);
}

static size_t count_unconfirmed(const struct operate *op)
{
	const struct command *cm = op->change->cm;
	size_t n = 0;

	for (const struct command_item *it = cm->items; it < cm->items + cm->n_items; it++)
		if (it->state == ITEM_DONE && !cm->ops->is_in_force(it, session_cluster(op->ss)))
			n++;
	return n;
}

static void begin_verifying(struct operate *op)
{
	const struct command *cm = op->change->cm;

	if (!cm->ops->is_in_force || command_totals(cm).n[ITEM_DONE] == 0) {
		end(op);
		return;
	}
	op->n_unconfirmed = SIZE_MAX;
	begin_read(op, cm, PHASE_VERIFY);
	enter(op, FLOW_VERIFYING);
}

static void end_verifying(struct operate *op)
{
	const struct command *cm = op->change->cm;
	size_t n = count_unconfirmed(op);

	if (n > 0)
		op->unconfirmed = cm->ops->unconfirmed(cm, session_cluster(op->ss), n, cm->text);
	if (n == 0 && op->order.cm != NULL)
		read_for_selection(op);
	else
		end(op);
}

static void verify(struct operate *op)
{
	if (!advance_read(op))
		return;
	size_t n = count_unconfirmed(op);

	/* Brokers apply a large change bit by bit, so the time counts from their last progress. */
	if (n < op->n_unconfirmed)
		op->applied_by = deadline_in(op, op->change->cm->ops->apply_ms);
	op->n_unconfirmed = MIN(n, op->n_unconfirmed);
	bool is_overdue = has_passed(op, op->applied_by) && !awaits_brokers(op);

	if (n == 0 || operate_is_late(op) || is_overdue)
		end_verifying(op);
	else if (op->read.facts & NEEDS_OF_ROUNDS)
		request_round(op, VERIFY_EVERY_MS);
}

void operate_stop_waiting(struct operate *op)
{
	if (op->step == FLOW_VERIFYING && operate_is_preparing(op))
		command_free(&op->order.cm);
	else if (operate_is_preparing(op))
		end(op);
	else if (op->step == FLOW_CONFIRMED)
		enter(op, FLOW_CHECKED);
	else if (op->step == FLOW_VERIFYING)
		end_verifying(op);
}

enum gate_verdict operate_update(struct operate *op, const struct changes *ch)
{
	op->has_news = false;
	update_appraisal(op);
	operate_drive_rescue(op);
	enum gate_verdict news = gate_update(op->gate, ch);

	if (op->step == FLOW_CONFIRMED)
		send_after_wait(op, news);
	if (op->step == FLOW_CHECKED && !change_is_open(op->change))
		end(op);
	if (op->step == FLOW_CHECKED)
		declare(op, op->change->cm, PHASE_CHECK);
	if (op->step == FLOW_SENDING && !change_running(op->change))
		begin_verifying(op);
	if (op->step == FLOW_VERIFYING)
		verify(op);
	prepare(op);
	return news;
}
