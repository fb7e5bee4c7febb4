/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the gate with the session, the journal and the appraisal. */
#include "app/operate.h"

#include <sys/random.h>

#include "app/audit.h"
#include "app/session.h"
#include "io/files/journal.h"
#include "io/who.h"

struct command_facts operate_facts(const struct operate *op)
{
	return (struct command_facts){ session_cluster(op->ss), op->ds, op->po,
		op->ap_limit > 0 ? &op->ap : NULL, op->ap_gen, session_now(op->ss) };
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

static const struct intents *get_index(void *ctx, struct err *err)
{
	return audit_index(((struct operate *)ctx)->journal, err);
}

static void on_outcome(void *ctx, const struct outcome *oc)
{
	struct operate *op = ctx;

	op->has_news |= gate_outcome(op->gate, oc);
}

void operate_init(struct operate *op, const struct options *opt, struct session *ss)
{
	struct gate_options gate = { op, get_facts, write_record, get_index, session_port(ss),
		.who = &op->who };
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
	gate.zookeeper = session_zookeeper(ss)[0] != '\0' ? session_zookeeper(ss) : NULL;
	if (getrandom(&gate.seed, sizeof(gate.seed), GRND_NONBLOCK) != sizeof(gate.seed))
		gate.seed = (uint64_t)op->who.pid;
	op->gate = gate_new(&gate);
	op->change = gate_change(op->gate);
	session_on_outcome(ss, on_outcome, op);
}

static void end_appraisal(struct operate *op)
{
	if (op->ap_limit > 0)
		session_inquire_end(op->ss);
	appraisal_fini(&op->ap);
	op->ap_limit = 0;
}

void operate_fini(struct operate *op)
{
	session_on_outcome(op->ss, NULL, NULL);
	gate_free(&op->gate);
	end_appraisal(op);
	audit_free(&op->journal);
	record_who_fini(&op->who);
}

static void on_appraisal(void *ctx, const struct appraisal *ap)
{
	struct operate *op = ctx;

	op->ap_gen += !appraisal_says_same(ap, &op->ap);
	appraisal_fini(&op->ap);
	appraisal_copy(ap, &op->ap);
	op->has_news = true;
}

bool operate_begin(struct operate *op, struct command *cm, dur_ms appraise_ms)
{
	struct err err = { 0 };

	end_appraisal(op);
	command_set_aside(cm);
	if (appraise_ms > 0 && cm->ops->deletes_topics && cm->n_items > 0 &&
		!change_running(op->change) && session_can_inquire(op->ss)) {
		op->ap = (struct appraisal){ .writes_pending = true, .groups_pending = true };
		op->ap_begun = session_mono(op->ss);
		op->ap_limit = appraise_ms;
		if (!session_inquire(op->ss, cm, on_appraisal, op, &err))
			appraisal_give_up(&op->ap, err.text);
	}
	return gate_begin(op->gate, cm);
}

bool operate_is_appraising(const struct operate *op)
{
	return op->ap_limit > 0 && (op->ap.writes_pending || op->ap.groups_pending);
}

enum gate_verdict operate_update(struct operate *op, const struct changes *ch)
{
	char limit[UNITS_TEXT_MAX], why[ERR_TEXT_MAX];

	op->has_news = false;
	if (!change_is_open(op->change))
		end_appraisal(op);
	if (operate_is_appraising(op) &&
		mono_since(session_mono(op->ss), op->ap_begun) >= op->ap_limit) {
		units_limit(limit, op->ap_limit);
		if (op->ap_limit < (APPRAISAL_APART_S + 2) * 1000) /* with time to connect */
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
	return gate_update(op->gate, ch);
}
