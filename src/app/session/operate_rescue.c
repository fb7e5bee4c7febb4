/* SPDX-License-Identifier: Apache-2.0 */
/* Sends the steps of a confirmed rescue through a gate of their own, so that each is journaled. */
#include "app/audit.h"
#include "app/session/operate.h"
#include "app/session/session.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"

struct command *operate_select_rescue(struct operate *op, struct rescue_request rq, struct err *err)
{
	struct command_facts fa = operate_facts(op);
	struct audit *journal = audit_new();

	if (op->gate_options.no_journal == NULL)
		audit_refresh(journal);
	struct audit_state read = audit_state(journal);

	rq.records = read.records;
	rq.n_records = read.n;
	rq.is_under_way = audit_is_under_way;
	struct command *cm = command_rescue_new(&fa, &rq);

	cm->scope.topic_pattern = rq.pattern;
	if (read.error != NULL)
		err_set(err, ERR_IO, "An interrupted rescue would be missed: %s", read.error);
	audit_free(&journal);
	return cm;
}

static void begin(struct operate *op)
{
	const struct command *cm = op->change->cm;
	struct gate_options steps = op->gate_options;
	uint64_t closed = 0;

	steps.seed ^= 1 << 18; /* as for the gate of the runs */
	if (op->step_gate == NULL)
		op->step_gate = gate_new(&steps);
	op->rescue = rescue_driver_new(cm);
	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].rescue->begun != 0 && cm->items[i].rescue->begun != closed)
			operate_close_intent(op, closed = cm->items[i].rescue->begun,
				"A later rescue continues this one.");
}

/* An error of the check isn't journaled, because the driver may try again. */
static void send_step(struct operate *op, struct command *step)
{
	const struct change *cg = gate_change(op->step_gate);

	gate_begin(op->step_gate, step);
	op->awaits_step = cg->findings.n_errors == 0 && gate_accept(op->step_gate) == GATE_OK &&
		gate_confirm(op->step_gate, NULL, NULL) == GATE_OK;
	if (op->awaits_step)
		return;
	rescue_driver_take(op->rescue, step,
		cg->findings.n_errors > 0 ? cg->findings.v[0].text : why_text(cg->refused),
		cg->findings.n_errors == 0);
	gate_drop(op->step_gate);
	op->has_news = true;
}

/* False: it is still being sent. The outcome of the rescue replaces the step's message. */
static bool end_step(struct operate *op)
{
	const struct change *cg = gate_change(op->step_gate);
	char message[GATE_TEXT_MAX];
	bool is_bad;

	if (op->change->stopped != NULL && cg->cm->ops == &command_elect_unclean)
		gate_stop(op->step_gate);
	gate_update(op->step_gate, NULL);
	if (change_running(cg))
		return false;
	gate_take_message(op->step_gate, message, sizeof(message), &is_bad);
	rescue_driver_take(op->rescue, cg->cm, NULL, false);
	op->awaits_step = false;
	return true;
}

void operate_drive_rescue(struct operate *op)
{
	if (!change_running(op->change) || op->change->cm->ops != &command_rescue)
		return;
	if (op->rescue == NULL)
		begin(op);
	if (op->awaits_step && !end_step(op))
		return;
	struct rescue_need need = rescue_driver_turn(
		op->rescue, session_cluster(op->ss), session_mono(op->ss), op->change->stopped);

	if (need.step != NULL)
		send_step(op, need.step);
	if (need.needs_round || need.end != NULL)
		session_refresh_groups(op->ss, 0);
	if (need.end == NULL)
		return;
	need.end->id = op->change->id;
	need.end->broker = BROKER_NONE;
	rescue_driver_free(&op->rescue);
	op->has_news |= gate_outcome(op->gate, need.end);
	outcome_free(&need.end);
}
