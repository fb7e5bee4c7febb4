/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the gate with the session, the journal and the appraisal. */
#include "app/session/operate.h"

#include <sys/random.h>

#include "app/audit.h"
#include "app/session/session.h"
#include "base/mem.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"
#include "io/files/journal.h"
#include "io/who.h"

struct command_facts operate_facts(const struct operate *op)
{
	return (struct command_facts){ session_cluster(op->ss), op->ds, op->po,
		op->ap_limit > 0 ? &op->ap : NULL, op->ap_gen, session_now(op->ss),
		op->throttle_notes };
}

static struct command_facts get_facts(void *ctx)
{
	return operate_facts(ctx);
}

static bool write_record(void *ctx, const struct record *re, struct err *err)
{
	char path[JOURNAL_PATH_MAX];

	return journal_default_path(path, err) && journal_write(path, re, err);
}

const char *operate_check_journal(struct operate *op)
{
	char path[JOURNAL_PATH_MAX];

	err_init(&op->unwritable);
	if (session_port(op->ss) == NULL)
		return NULL;
	if (journal_default_path(path, &op->unwritable) &&
		journal_check_rights(path, &op->unwritable))
		return NULL;
	err_wrap(&op->unwritable, "Changes are disabled");
	return op->unwritable.text;
}

static const char *journal_obstacle(void *ctx)
{
	return operate_check_journal(ctx);
}

static const struct intents *get_index(void *ctx, struct err *err)
{
	return audit_index(((struct operate *)ctx)->journal, err);
}

static void on_outcome(void *ctx, const struct outcome *oc)
{
	struct operate *op = ctx;

	if (op->run_gate != NULL && change_running(gate_change(op->run_gate)) == oc->id)
		gate_outcome(op->run_gate, oc);
	else if (op->step_gate != NULL && change_running(gate_change(op->step_gate)) == oc->id)
		op->has_news |= gate_outcome(op->step_gate, oc);
	else
		op->has_news |= gate_outcome(op->gate, oc);
}

static void will_send(void *ctx, const struct request *rq)
{
	if (rq->api == REQUEST_DELETE_TOPICS)
		session_note_deletion(((struct operate *)ctx)->ss, rq);
	else if (rq->api == REQUEST_ALTER_REASSIGNMENTS)
		session_note_moves(((struct operate *)ctx)->ss, rq);
}

void operate_open(struct operate *op, const struct options *opt, struct session *ss,
	bool (*has_read)(void *op, const struct command *next))
{
	struct gate_options gate = { op, get_facts, write_record, get_index, session_port(ss),
		.who = &op->who, .has_read = has_read, .will_send = will_send };
	char path[JOURNAL_PATH_MAX];

	*op = (struct operate){ .ss = ss, .po = &opt->policy, .journal = audit_new_index() };
	if (session_replay(ss).is_replay) {
		gate.no_journal = "read-only: this is a recording";
		gate.is_practice = opt->operate;
	} else if (journal_default_path(path, &op->no_journal)) {
		who_is(&op->who);
	} else {
		gate.no_journal = op->no_journal.text;
	}
	if (opt->command == NULL) /* so that the operator types no confirmation in vain */
		gate.journal_obstacle = journal_obstacle;
	gate.waits_for_quota = opt->wait || opt->command == NULL; /* the console always waits */
	gate.zookeeper = session_zookeeper(ss)[0] != '\0' ? session_zookeeper(ss) : NULL;
	if (getrandom(&gate.seed, sizeof(gate.seed), GRND_NONBLOCK) != sizeof(gate.seed))
		gate.seed = (uint64_t)op->who.pid;
	op->gate = gate_new(&gate);
	gate.has_read = NULL; /* a run and a rescue decide themselves when to try again */
	op->gate_options = gate;
	op->change = gate_change(op->gate);
	session_on_outcome(ss, on_outcome, op);
}

void operate_end_appraisal(struct operate *op)
{
	if (op->ap_limit > 0)
		session_inquire_end(op->ss);
	appraisal_fini(&op->ap);
	op->ap_limit = 0;
}

void operate_fini(struct operate *op)
{
	session_on_outcome(op->ss, NULL, NULL);
	gate_free(&op->step_gate);
	rescue_driver_free(&op->rescue);
	gate_free(&op->gate);
	operate_end_appraisal(op);
	command_free(&op->order.cm);
	session_withdraw(op->ss, op);
	audit_free(&op->journal);
	record_who_fini(&op->who);
}

static bool run_may_send(void *ctx, struct err *err)
{
	struct operate *op = ctx;

	return op->run_may_send(op->run_ctx, err);
}

void operate_open_run_gate(
	struct operate *op, bool (*may_send)(void *ctx, struct err *err), void *ctx)
{
	struct gate_options gate = op->gate_options;

	gate.may_send = run_may_send;
	gate.seed ^= 1 << 19; /* an id has 20 bits of the seed, so the gates never share one */
	op->run_may_send = may_send;
	op->run_ctx = ctx;
	op->run_gate = gate_new(&gate);
}

void operate_note_order(
	struct operate *op, const char *run, const struct record_who *who, const char *text)
{
	const struct cluster *cl = session_cluster(op->ss);
	wall_ms now = session_now(op->ss);
	uint64_t seed = op->gate_options.seed ^ 1 << 18; /* differs from the seeds of both gates */

	op->last_note_id = record_next_id(op->last_note_id, now, seed);
	struct record note = { .id = op->last_note_id,
		.at = now,
		.phase = RECORD_NOTE,
		.who = *who,
		.cluster_id = cl->cluster_id,
		.zookeeper = op->gate_options.zookeeper,
		.mode = "operate",
		.command = "steer-run",
		.danger = DANGER_REVERSIBLE,
		.effect = text,
		.run = run,
		.broker = BROKER_NONE,
		.controller_epoch = -1 };

	write_record(op, &note, NULL);
}

static void close_intent(struct operate *op, const struct record *intent, const char *text)
{
	struct record note = *intent;

	note.phase = RECORD_NOTE;
	note.at = session_now(op->ss);
	note.who = op->who;
	note.text = text;
	note.items = mem_array(intent->n_items, sizeof(*note.items));
	note.n_items = note.n_findings = 0;
	for (size_t i = 0; i < intent->n_items; i++) {
		if (intent->items[i].outcome == RECORD_NO_OUTCOME) {
			note.items[note.n_items] = intent->items[i];
			note.items[note.n_items++].outcome = OUTCOME_UNKNOWN;
		}
		if (note.n_items == RECORD_PART_MAX || (note.n_items && i + 1 == intent->n_items)) {
			write_record(op, &note, NULL); /* on failure, the intent stays open */
			note.n_items = 0;
		}
	}
	mem_free(&note.items);
}

void operate_close_intents(struct operate *op, const char *run)
{
	const struct intents *open = audit_index(op->journal, NULL);

	for (size_t i = 0; open != NULL && i < open->n; i++)
		if (str_same(open->v[i]->run, run) &&
			str_same(open->v[i]->cluster_id, session_cluster(op->ss)->cluster_id))
			close_intent(op, open->v[i],
				"The run was resumed. It reads the outcome from the cluster.");
}

void operate_close_intent(struct operate *op, uint64_t id, const char *text)
{
	const struct intents *open = audit_index(op->journal, NULL);
	const struct record *intent = open != NULL ? intents_find(open, id) : NULL;

	for (size_t i = 0; intent != NULL && i < open->n; i++)
		if (open->v[i]->who.pid == intent->who.pid && open->v[i]->run == NULL &&
			open->v[i]->at.ms >= intent->at.ms &&
			str_same(open->v[i]->cluster_id, intent->cluster_id))
			close_intent(op, open->v[i], text);
}
