/* SPDX-License-Identifier: Apache-2.0 */
/* Sends a confirmed change request by request, and records the outcome of each item. */
#include "gate_parts.h"

#include "core/cluster/error_codes.h"
#include "core/cluster/outcome.h"
#include "core/settings/secrets.h"

enum { REQUEST_TIMEOUT_MS = 15000, QUOTA_WAIT_LEAST_MS = 1000 };

/* ---- messages ---- */

static struct strbuf *message(struct gate *g, bool is_bad)
{
	if (g->message.len > 0)
		strbuf_put(&g->message, g->message.s[g->message.len - 1] == '.' ? " " : "; ");
	g->is_bad |= is_bad;
	return &g->message;
}

bool gate_take_message(struct gate *g, char *out, size_t size, bool *is_bad)
{
	if (g->message.len == 0)
		return false;
	str_printf(out, size, "%s", g->message.s);
	strbuf_clear(&g->message);
	*is_bad = g->is_bad;
	g->is_bad = false;
	return true;
}

static const char *first_refusal(const struct command *cm)
{
	for (const struct command_item *it = cm->items; it < cm->items + cm->n_items; it++)
		if ((it->state == ITEM_FAILED || it->state == ITEM_NOT_SENT) && it->text != NULL)
			return command_item_why(it);
	return "";
}

static void say_end(struct gate *g)
{
	const struct command *cm = g->change.cm;
	const struct command_ops *ops = cm->ops;
	struct command_totals sum = command_totals(cm);
	size_t done = sum.n[ITEM_DONE], unknown = sum.n[ITEM_UNKNOWN];
	const char *summary = ops->summary[done ? OUTCOME_DONE
			: unknown               ? OUTCOME_UNKNOWN
						: OUTCOME_REFUSED];

	if (summary != NULL)
		strbuf_put(message(g, false), summary);
	else if (done > 0)
		strbuf_printf(message(g, false), "%zu %s%s %s", done, ops->noun,
			done == 1 ? " is" : "s are",
			command_done(ops, g->opt.facts(g->opt.ctx).cl, true));
	if (sum.n_refused > 0)
		strbuf_printf(message(g, true), "%zu refused or not sent: %s", sum.n_refused,
			first_refusal(cm));
	if (unknown > 0)
		strbuf_printf(message(g, true),
			"OUTCOME UNKNOWN for %zu %s%s. Check the %s before you try again. Kafka "
			"may "
			"still execute the request.",
			unknown, ops->noun, unknown == 1 ? "" : "s", ops->view);
	log_put(g->is_bad ? LOG_ERROR : LOG_INFO, "gate", "%s", g->message.s);
}

/* ---- requests ---- */

/* The first reason counts. */
static void stop(struct gate *g, const char *why)
{
	if (g->change.step == CHANGE_SENDING && g->change.stopped == NULL)
		g->change.stopped = arena_strdup(g->change.cm->text, why);
}

void gate_stop_because(struct gate *g, const char *why)
{
	stop(g, why);
	/* No answer will end the change. */
	if (change_awaits_quota(&g->change) || g->change.awaits_facts)
		gate_look(g);
}

void gate_stop(struct gate *g)
{
	gate_stop_because(g, "stopped by the user");
}

static void journal_outcomes(struct gate *g, int32_t broker)
{
	struct err err = { 0 };
	char id[RECORD_ID_MAX];

	if (gate_journal(g, RECORD_OUTCOME, broker, &err))
		return;
	strbuf_printf(message(g, true), "%s (%s) %s, but the outcome is not in the journal: %s",
		g->change.cm->ops->name, record_id_text(id, g->change.id),
		g->was_sent ? "WAS SENT" : "was not sent", err.text);
	stop(g, "can't write to the journal");
}

static void hold_back(struct gate *g, struct command_item *it, const char *why)
{
	if (it->state != ITEM_PENDING)
		return;
	it->state = ITEM_NOT_SENT;
	it->is_unsent = true;
	it->text = arena_printf(g->change.cm->text, "not sent: %s", why);
}

static struct request route_of(
	const struct gate *g, const struct command_item *it, const struct cluster *cl)
{
	const struct command_ops *ops = g->change.cm->ops;
	struct request rq = { g->change.id, ops->api, TO_ZOOKEEPER, it->broker, REQUEST_TIMEOUT_MS,
		.refreshes = ops->refreshes, .lease = g->change.cm->lease };

	if (ops->route != NULL)
		ops->route(it, cl, &rq);
	if (!ops->to_zookeeper)
		rq.to = rq.broker != BROKER_NONE ? TO_BROKER : TO_CONTROLLER;
	return rq;
}

/* Returns n_items if none is left. */
static size_t next_pending(const struct command *cm, size_t from)
{
	while (from < cm->n_items && cm->items[from].state != ITEM_PENDING)
		from++;
	return from;
}

static size_t next_broker(const struct command *cm, size_t from)
{
	int32_t broker = cm->items[from].broker;

	while (from < cm->n_items && cm->items[from].broker == broker)
		from++;
	return from;
}

/* The items of the request that begins at `from`, as a command that borrows them. */
static struct command group_at(struct gate *g, size_t from, const struct command_facts *fa)
{
	struct command group = *g->change.cm;
	const struct command_item *v = group.items;
	size_t most = command_group(&group, fa->po), to = from + 1;
	enum request_api api = route_of(g, &v[from], fa->cl).api;

	while (to < group.n_items && v[to].broker == v[from].broker &&
		route_of(g, &v[to], fa->cl).api == api &&
		(to - from < most ||
			(!v->consumer_group && str_same(v[to].topic, v[to - 1].topic))))
		to++;
	group.is_partly_sent = g->was_sent;
	group.items += from;
	group.n_items = to - from;
	return group;
}

static void check_group(struct gate *g, const struct command *group, const struct command_facts *fa)
{
	struct findings fs = command_check(group, fa);

	for (size_t i = 0; i < fs.n; i++) {
		const struct finding *fi = &fs.v[i];

		if (fi->item != NULL && (fi->severity == SEVERITY_ERROR || fi->skips || fi->stops))
			hold_back(g, fi->item, fi->text);
		else if (fi->severity == SEVERITY_ERROR && !str_same(fi->kind, "nothing"))
			stop(g, fi->text);
	}
	findings_fini(&fs);
}

/* False: no item of the group is pending, or the port doesn't take the request. */
static bool send_group(struct gate *g, const struct command *group, const struct command_facts *fa)
{
	struct command_item *items = mem_array(group->n_items, sizeof(*items));
	struct request rq = route_of(g, group->items, fa->cl);
	struct err err = { 0 };
	bool is_sent;

	rq.items = items;
	for (size_t i = 0; i < group->n_items; i++)
		if (group->items[i].state == ITEM_PENDING)
			items[rq.n++] = group->items[i];
	rq.timeout_ms += (dur_ms)rq.n * group->ops->item_ms;
	is_sent = rq.n > 0 && gate_hand_over(g, &rq, &err);
	if (rq.n > 0 && !is_sent)
		stop(g, err.text);
	for (size_t i = 0; is_sent && i < group->n_items; i++)
		if (group->items[i].state == ITEM_PENDING) {
			group->items[i].state = ITEM_SENT;
			group->items[i].kafka_error = 0;
			group->items[i].sent_at = fa->now;
		}
	mem_free(&items);
	g->was_sent |= is_sent;
	return is_sent;
}

static bool must_wait(const struct gate *g)
{
	wall_ms now = g->opt.facts(g->opt.ctx).now;
	bool was_clock_set_back = now.ms < g->answered_at.ms;

	if (!change_awaits_quota(&g->change) || g->change.stopped != NULL || was_clock_set_back)
		return false;
	return now.ms < g->change.retry_at.ms;
}

/* Sends one request, or with is_parallel one to each broker. False: nothing is left to wait for. */
static bool send_round(struct gate *g)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);
	struct change *cg = &g->change;
	bool is_later_round = g->was_sent, has_sent = false;
	size_t at = next_pending(cg->cm, 0);

	while (cg->stopped == NULL && at < cg->cm->n_items) {
		struct command group = group_at(g, at, &fa);

		if (is_later_round && !has_sent && g->opt.has_read)
			cg->awaits_facts = !g->opt.has_read(g->opt.ctx, &group);
		if (cg->awaits_facts)
			return true;
		if (is_later_round)
			check_group(g, &group, &fa);
		if (cg->stopped == NULL && send_group(g, &group, &fa)) {
			if (!cg->cm->ops->is_parallel)
				return true;
			has_sent = true;
			at = next_broker(cg->cm, at);
		}
		at = next_pending(cg->cm, at);
	}
	return has_sent;
}

void gate_send_next(struct gate *g)
{
	struct change *cg = &g->change;

	cg->retry_at = (wall_ms){ 0 };
	cg->awaits_facts = false;
	if (send_round(g))
		return;
	for (size_t i = 0; i < cg->cm->n_items; i++)
		hold_back(g, &cg->cm->items[i], cg->stopped);
	journal_outcomes(g, BROKER_NONE);
	command_address(cg->cm, NULL);
	cg->step = CHANGE_DONE;
	if (g->was_sent)
		say_end(g);
}

/* ---- outcomes ---- */

/*
 * An unknown outcome would stop the rest of a large change. After stale data, only a new reading
 * shows the outcome.
 */
static dur_ms look_limit(const struct gate *g, const struct cluster *cl)
{
	const struct change *cg = &g->change;
	bool goes_on = cg->stopped == NULL && next_pending(cg->cm, 0) < cg->cm->n_items;

	if (g->opt.has_read != NULL && goes_on && evidence_for(cl, EVIDENCE_ONE_MOMENT).gap)
		return GATE_CATCH_UP_MS;
	return GATE_LOOK_MS;
}

/* True: every item that was sent has its outcome. */
static bool settle_lost(struct gate *g, bool is_last)
{
	struct command_facts fa = g->opt.facts(g->opt.ctx);
	const struct command *cm = g->change.cm;
	int64_t since = fa.now.ms - g->answered_at.ms;
	bool is_settled = true;

	is_last |= cm->ops->evidence == NULL || since >= look_limit(g, fa.cl) || since < 0;
	for (struct command_item *it = cm->items; it < cm->items + cm->n_items; it++) {
		const char *evidence = NULL;

		if (it->state == ITEM_LOST && cm->ops->evidence != NULL && !cluster_is_stale(fa.cl))
			evidence = cm->ops->evidence(it, fa.cl, cm->text);
		if (evidence != NULL) {
			it->state = ITEM_DONE;
			it->kafka_error = 0;
			it->text = evidence;
		} else if (it->state == ITEM_LOST && is_last) {
			it->state = ITEM_UNKNOWN;
			if (!cm->ops->is_per_broker)
				stop(g, "the outcome of the last request is unknown");
		}
		is_settled &= it->state != ITEM_LOST && it->state != ITEM_SENT;
	}
	return is_settled;
}

void gate_look(struct gate *g)
{
	if (!settle_lost(g, false) || must_wait(g))
		return;
	if (!g->change.awaits_facts)
		journal_outcomes(g, BROKER_NONE);
	gate_send_next(g);
}

void gate_abandon(struct gate *g)
{
	stop(g, "kafops exited");
	settle_lost(g, true);
	gate_send_next(g);
}

/* Outcomes are usually in the order of the request, so the search continues at `*next`. */
static void take_outcome(
	struct gate *g, struct command_item *it, const struct outcome *oc, size_t *next)
{
	const struct command_ops *ops = g->change.cm->ops;
	const struct outcome_item *answer = NULL;

	for (size_t i = 0; answer == NULL && i < oc->n; i++, *next = (*next + 1) % oc->n)
		if (str_same(oc->items[*next].name, it->name))
			answer = &oc->items[*next];
	it->state = ITEM_LOST;
	if (answer == NULL)
		return;
	if (answer->code != OUTCOME_UNKNOWN)
		it->state = answer->code == OUTCOME_DONE ? ITEM_DONE : ITEM_FAILED;
	it->kafka_error = answer->kafka_error;
	if (it->kafka_error == ERROR_OVER_QUOTA && g->opt.waits_for_quota) {
		it->state = ITEM_PENDING;
		g->change.retry_at.ms =
			g->answered_at.ms + dur_longer(oc->throttle_ms, QUOTA_WAIT_LEAST_MS);
		return;
	}
	it->text = command_answer_text(ops, g->opt.facts(g->opt.ctx).cl, it);
	it->is_unsent = it->text == NULL && answer->is_unsent;
	if (it->text == NULL && answer->kafka_error != 0 &&
		setting_is_secret(it->setting, it->after))
		it->text = "the broker's message is hidden, because it may quote the secret";
	if (it->text == NULL && answer->text != NULL)
		it->text = arena_strdup(g->change.cm->text, answer->text);
	if (it->state == ITEM_FAILED && !ops->is_per_broker &&
		(answer->is_for_all || ops->needs_order))
		stop(g,
			it->text != NULL ? command_item_why(it)
					 : "the next request would be refused, too");
}

bool gate_outcome(struct gate *g, const struct outcome *oc)
{
	const struct command *cm = g->change.cm;

	if (g->change.step != CHANGE_SENDING || oc->id != g->change.id) {
		log_put(LOG_WARN, "gate", "ignored an outcome that belongs to no request (%016llx)",
			(unsigned long long)oc->id);
		return false;
	}
	g->answered_at = g->opt.facts(g->opt.ctx).now;
	for (size_t i = 0, next = 0; i < cm->n_items; i++) {
		struct command_item *it = &cm->items[i];
		bool is_for_other = cm->ops->is_parallel && it->broker != oc->receiver;

		if (it->state == ITEM_SENT && !is_for_other)
			take_outcome(g, it, oc, &next);
	}
	settle_lost(g, false);
	journal_outcomes(g, oc->broker);
	gate_look(g);
	return true;
}

bool gate_take_end(struct gate *g)
{
	if (!g->was_sent || g->change.step == CHANGE_SENDING)
		return false;
	g->was_sent = false;
	return true;
}

bool gate_has_deleted(const struct gate *g)
{
	const struct cluster *cl = g->opt.facts(g->opt.ctx).cl;
	const struct command *cm = g->change.cm;

	if (cm == NULL || cm->ops->effect != EFFECT_DELETES || g->change.step == CHANGE_SENDING)
		return false;
	for (size_t i = 0; i < cm->n_items; i++) {
		const struct topic *tp = cluster_topic_find(cl, cm->items[i].topic);

		if (cm->items[i].state == ITEM_DONE && topic_is(tp, &cm->items[i].identity))
			return false;
	}
	return command_totals(cm).n[ITEM_DONE] > 0;
}
