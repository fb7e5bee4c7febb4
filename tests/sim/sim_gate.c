/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the console asks for: the real gate, before a journal and a write port that watch it. Nothing may leave of which the journal does not hold an intent
 * with each name, nothing after a refusal, and of no request two outcomes.
 */
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "core/change/command.h"
#include "tests/sim/sim_console.h"

static struct command_facts facts(void *ctx)
{
	struct sim *si = ctx;

	return (struct command_facts){ .cl = model_cluster(si->con->md), .ds = si->con->ds, .po = &si->con->po, .now = sim_wall(si) };
}

/* ---- the journal -------------------------------------------------------------------------------------------------- */

static bool journal_write(void *ctx, const struct record *re, struct err *err)
{
	struct sim *si = ctx;
	struct sim_console *co = si->con;

	if (co->journal_fails > 0) {
		co->journal_fails--;
		return err_set(err, ERR_IO, "the journal can't be written: no space left on device");
	}
	if (si->broken == SIM_BROKEN_JOURNAL || co->n_records == SIM_RECORDS)
		return true;
	sim_say(si, "journal: %s %s %s", record_phase_name(re->phase), re->command, re->text != NULL ? re->text : "");
	co->records[co->n_records++] = record_copy(re);
	intents_take(&co->index, re);
	return true;
}

static const struct intents *journal_index(void *ctx, struct err *err)
{
	return &((struct sim *)ctx)->con->index;
}

static bool names_it(const struct record *re, const char *topic)
{
	for (size_t i = 0; i < re->n_items; i++)
		if (strcmp(re->items[i].topic, topic) == 0)
			return true;
	return false;
}

static bool has_intent(const struct sim_console *co, uint64_t id, const char *topic)
{
	for (size_t i = 0; i < co->n_records; i++)
		if (co->records[i]->id == id && co->records[i]->phase == RECORD_INTENT && names_it(co->records[i], topic))
			return true;
	return false;
}

/* ---- what comes of a request ------------------------------------------------------------------------------------------ */

/* What a turn of the console does. */
static void look(struct sim *si, int64_t no, int64_t from, void *p)
{
	(void)p, (void)no;
	if (si->con == NULL || si->con->no != from || !change_running(gate_change(si->con->gate)))
		return;
	gate_update(si->con->gate, NULL);
	sim_after(si, 1000, look, 0, from, NULL);
}

static void tell(struct sim *si, int64_t no, int64_t from, void *p)
{
	struct sim_console *co = si->con;
	struct outcome *oc;

	(void)p;
	if (co == NULL || co->no != from || co->out_no != (uint32_t)no || co->out == NULL)
		return;
	oc = co->out;
	co->out = NULL; /* the gate may send the next one at once */
	if (!gate_outcome(co->gate, oc))
		sim_fail(si, "the gate does not know the request %llx that it sent", (unsigned long long)oc->id);
	outcome_free(&oc);
	look(si, 0, from, NULL);
}

static void settle(struct sim *si, int64_t after, int code, int16_t error)
{
	struct sim_console *co = si->con;

	for (size_t i = 0; i < co->out->n; i++)
		if (code >= 0) {
			co->out->items[i].code = (uint8_t)code;
			co->out->items[i].kafka_error = error;
			co->out->items[i].is_for_all = code == OUTCOME_REFUSED && (outcome_meaning(error) & OUTCOME_SAME_FOR_ALL);
		}
	sim_after(si, after, tell, co->out_no, co->no, NULL);
}

/* AdminManager.deleteTopics, at the controller. */
static void take_delete(struct sim *si, int64_t no, int64_t broker, void *p)
{
	struct sim_console *co = si->con;
	struct sim_broker *br = &si->b[broker];
	char path[SIM_PATH];

	(void)p;
	if (co == NULL || co->out == NULL || co->out_no != (uint32_t)no)
		return;
	if (!sim_broker_works(br)) {
		settle(si, br->is_running ? 30000 : 1, OUTCOME_UNKNOWN, 0);
		return;
	}
	if (!si->ctl.is_active || si->ctl.id != br->id || !br->deletes) {
		settle(si, 5, OUTCOME_REFUSED, br->deletes ? 41 : 73);
		return;
	}
	for (size_t i = 0; i < co->out->n; i++) {
		int t = sim_topic_of(co->out->items[i].name);

		co->out->items[i].code = t >= 0 && br->lists[t] ? OUTCOME_DONE : OUTCOME_REFUSED;
		co->out->items[i].kafka_error = co->out->items[i].code == OUTCOME_DONE ? 0 : 3;
		str_printf(path, sizeof(path), "/admin/delete_topics/%s", co->out->items[i].name);
		if (co->out->items[i].code == OUTCOME_DONE && sim_zk_find(si, path) == NULL)
			sim_zk_put(si, path, "", 0);
	}
	settle(si, sim_between(si, 50, 400), -1, 0);
}

/* ---- the write port ------------------------------------------------------------------------------------------------------- */

static void hand_over(struct sim *si, const struct request *rq)
{
	struct sim_console *co = si->con;

	co->n_calls++;
	co->out_no = ++si->request_no;
	if (co->out != NULL)
		sim_fail(si, "the gate sends a request before the last one has its outcome");
	outcome_free(&co->out);
	co->out = outcome_new(rq->id, rq->n);
	for (size_t i = 0; i < rq->n; i++) {
		sim_say(si, "console: asks for %s", rq->items[i].name);
		if (!has_intent(co, rq->id, rq->items[i].name))
			sim_fail(si, "%s is sent, and the journal has no intent for it", *rq->items[i].name != '\0' ? rq->items[i].name : "an election");
		co->out->items[i].name = mem_strdup(rq->items[i].name);
	}
	co->out->broker = BROKER_NONE;
}

static bool port_delete(struct sim *si, const struct request *rq, struct err *err)
{
	int32_t to = model_cluster(si->con->md)->controller.broker;

	if (to < 1 || to > si->n_brokers || !sim_links_is_up(si, to))
		return err_set(err, ERR_NET, "the controller is not connected");
	hand_over(si, rq);
	sim_after(si, sim_between(si, 1, 20), take_delete, si->con->out_no, to, NULL);
	return true;
}

static bool port_marker(struct sim *si, const struct request *rq, struct err *err)
{
	char path[SIM_PATH];

	if (!si->zk.is_up)
		return err_set(err, ERR_NET, "no session");
	hand_over(si, rq);
	str_printf(path, sizeof(path), "/admin/delete_topics/%s", rq->items[0].topic);
	if (sim_zk_find(si, path) == NULL)
		sim_zk_put(si, path, "", 0);
	settle(si, 5, OUTCOME_DONE, 0);
	return true;
}

static bool port_move(struct sim *si, const struct request *rq, struct err *err)
{
	struct sim_znode *zn = sim_zk_find(si, "/controller");

	if (!si->zk.is_up)
		return err_set(err, ERR_NET, "no session");
	hand_over(si, rq);
	if (zn != NULL && zn->stat.czxid == rq->items[0].identity.czxid)
		sim_controller_gone(si);
	settle(si, 5, zn != NULL && zn->stat.czxid == rq->items[0].identity.czxid ? OUTCOME_DONE : OUTCOME_REFUSED, 0);
	return true;
}

static bool port_send(void *ctx, const struct request *rq, struct err *err)
{
	if (rq->api == REQUEST_DELETE_TOPICS)
		return port_delete(ctx, rq, err);
	return rq->api == REQUEST_CREATE_MARKER ? port_marker(ctx, rq, err) : port_move(ctx, rq, err);
}

/* ---- what the operator does -------------------------------------------------------------------------------------------------- */

static void submit(struct sim *si, struct command **cm)
{
	struct sim_console *co = si->con;
	const struct change *cg = gate_change(co->gate);
	unsigned calls = co->n_calls;
	bool is_begun = gate_begin(co->gate, *cm);
	enum gate_verdict verdict = is_begun ? gate_accept(co->gate) : GATE_REFUSED;

	if (co->n_calls != calls)
		sim_fail(si, verdict == GATE_OK ? "the gate sends before it is confirmed" : "the gate refuses, and sends");
	if (verdict == GATE_OK) {
		verdict = gate_confirm(co->gate, cg->findings.words.answer, cg->findings.words.cluster);
		if (verdict != GATE_OK && co->n_calls != calls && co->out != NULL)
			sim_fail(si, "the gate refuses after it was confirmed, and sends");
	}
	if (verdict == GATE_REFUSED)
		sim_say(si, "console: refused: %s", is_begun ? cg->refused : "another change is being sent");
}

void sim_console_delete(struct sim *si, uint8_t topics, bool by_znode)
{
	const struct cluster *cl = model_cluster(si->con->md);
	struct command *cm = command_new(by_znode ? &command_mark_topics : &command_delete_topics);
	bool has_any = false;

	for (int t = 0; t < SIM_TOPICS; t++)
		if (topics & (1u << t))
			has_any |= command_add_topic(cm, cl, sim_name(t), true) != NULL;
	if (has_any)
		submit(si, &cm);
	else
		command_free(&cm);
}

void sim_console_move_controller(struct sim *si)
{
	struct command *cm = command_new(&command_move_controller);
	struct command_facts fa = facts(si);

	cm->ops->select(cm, &fa, &(struct command_subject){ .topic = NULL });
	submit(si, &cm);
}

void sim_console_journal_fails(struct sim *si, int n)
{
	si->con->journal_fails = n;
}

/* ---- life ------------------------------------------------------------------------------------------------------------------------ */

void sim_gate_begin(struct sim *si)
{
	static char login[] = "oncall", host[] = "ops1", version[] = "kafops test";
	struct sim_console *co = si->con;

	policy_init(&co->po);
	co->po.operate = true;
	co->po.group_topics = 1 + sim_below(si, 3);
	co->port = (struct port_write){ .ctx = si, .send = port_send };
	co->who = (struct record_who){ .login = login, .uid = 1000, .host = host, .pid = 1, .version = version };
	co->gate = gate_new(&(struct gate_options){ .facts = facts, .port = &co->port,
		.ctx = si, .write = journal_write, .index = journal_index, .who = &co->who, .seed = si->plan.seed });
}

void sim_gate_end(struct sim *si)
{
	struct sim_console *co = si->con;

	gate_free(&co->gate);
	outcome_free(&co->out);
	for (size_t i = 0; i < co->n_records; i++)
		record_free(&co->records[i]);
	intents_fini(&co->index);
	policy_fini(&co->po);
}
