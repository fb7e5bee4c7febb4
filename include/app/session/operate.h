/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The one flow of a change. Console and batch give the order and the confirmation, and present.
 *
 *   operate_begin    reads what the command needs, selects its items, and lets the gate check them
 *   gate_accept      the operator has seen the findings
 *   operate_confirm  sends through the gate, and waits until the cluster shows the change
 *
 * The gate gets the session's facts, its write port if it has one, and the user's journal.
 * A confirmed deletion waits for the appraisal only if a topic has no rate. It reads the use of its
 * topics again before each request.
 */
#ifndef APP_SESSION_OPERATE_H
#define APP_SESSION_OPERATE_H

#include "app/gate.h"
#include "base/err.h"
#include "core/change/record.h"
#include "core/cluster/appraisal.h"

struct options;
struct rescue_request;

enum select_result { SELECT_DONE, SELECT_READ_AGAIN, SELECT_FAILED };

struct change_order {
	struct command *cm; /* with its items, or with the scope for `select` */
	/* Optional. Adds the items after the read, or replaces *cm. It reports its own failure. */
	enum select_result (*select)(void *ctx, struct command **cm);
	void *ctx;
	const char *key;    /* as in struct command */
	dur_ms timeout;     /* of a round; 0: none */
	dur_ms appraise_ms; /* the limit of a deletion's appraisal */
	mono_ms asked;      /* the time of the key; {0}: the session began with this order */
	bool is_confirmed;  /* the answers are given already, so no time passes after the check */
	struct consent
		consent; /* with `is_confirmed`; else operate_confirm accepts what is shown */
};

enum flow_step {
	FLOW_IDLE,
	FLOW_SELECTING, /* reads what the items are made from */
	FLOW_SELECTED,  /* reads again before the check: by `reads_again` or `awaits_clients` */
	FLOW_CHECKED,   /* the gate has the change, and waits for the operator */
	FLOW_CONFIRMED, /* after the typed answer: awaits a read, or the check for writes */
	FLOW_SENDING,
	FLOW_VERIFYING /* waits until the change is in force */
};

/* The wait for a command's needs. Configs come first, because they decide what a round queries. */
struct change_read {
	enum { READ_CONFIGS, READ_ROUND, READ_PAST, READ_DONE, READ_LATE } step;
	unsigned facts; /* NEED_* */
	uint32_t round;
	int n_retries;
	mono_ms deadline; /* of the step */
	bool is_optional; /* it is done at the deadline */
};

/* The owner sets `ds`, and may use the fields up to `has_news`. */
struct operate {
	const struct deletions *ds; /* NULL: unknown */
	const struct throttle_notes *throttle_notes;
	struct gate *gate;
	const struct change *change; /* of the gate */
	struct audit *journal;
	enum flow_step step;
	enum gate_verdict verdict; /* on operate_confirm, once the step isn't FLOW_CONFIRMED */
	const char *unconfirmed;   /* Kafka accepted the change, but doesn't show it; else NULL */
	bool has_missed_watch; /* a request was sent although the topics' use wasn't read again */
	bool has_news;         /* a step, an outcome or a part of the appraisal is new */

	struct change_order order; /* owns its command until the gate takes it */
	struct change_read read;
	bool awaits_evidence;           /* in FLOW_CONFIRMED: the other waits are over */
	mono_ms settled_by, applied_by; /* the ends of the waits before the check, and after it */
	mono_ms caught_up_by;           /* the end of a wait for stale data; {0}: none has begun */
	size_t n_unconfirmed;           /* in FLOW_VERIFYING: the lowest number so far */
	struct session *ss;
	const struct policy *po;
	struct gate_options gate_options;
	struct gate *run_gate; /* for the requests of runs; NULL: none */
	bool (*run_may_send)(void *ctx, struct err *err);
	void *run_ctx;
	struct gate *step_gate;       /* for the steps of a rescue; NULL: there was none */
	struct rescue_driver *rescue; /* NULL: none is being sent */
	bool awaits_step;
	struct record_who who;
	uint64_t last_note_id;
	struct err no_journal;
	struct err unwritable; /* the journal, as last checked */
	struct appraisal ap;
	uint64_t ap_gen;
	mono_ms ap_begun;
	dur_ms ap_limit; /* 0: there is no appraisal */
};

/* Borrows `opt` and `ss` until operate_fini. */
void operate_init(struct operate *op, const struct options *opt, struct session *ss);
void operate_fini(struct operate *op);
/* Checks whether this user may write to the journal. Returns why not, as in `unwritable`, or NULL.
 */
const char *operate_check_journal(struct operate *op);
struct command_facts operate_facts(const struct operate *op);
void operate_end_appraisal(struct operate *op);

/* Makes `run_gate`, which asks `may_send` before each request. The caller frees it. */
void operate_open_run_gate(
	struct operate *op, bool (*may_send)(void *ctx, struct err *err), void *ctx);
/* Notes in the journal who has given an order to a run. A failure doesn't stop the order. */
void operate_note_order(
	struct operate *op, const char *run, const struct record_who *who, const char *text);
/* Notes in the journal that a resumed run takes care of its intents without an outcome. */
void operate_close_intents(struct operate *op, const char *run);
/* The same for one intent, with `text` as the note. */
void operate_close_intent(struct operate *op, uint64_t id, const char *text);

/* ---- operate_rescue.c ---- */

/* Calls command_rescue_new with the journal. Sets `err` if the journal is unreadable. */
struct command *operate_select_rescue(
	struct operate *op, struct rescue_request rq, struct err *err);
/* For operate_update: sends the steps of a confirmed rescue. */
void operate_drive_rescue(struct operate *op);

/* ---- operate_flow.c ---- */

/* Takes order.cm, and replaces any earlier order. False: another change is being sent.
 * The order waits until the last change is in force, and is dropped if that stays unconfirmed. */
bool operate_begin(struct operate *op, struct change_order order);
/* The operator has given the answers of change.findings.words. */
void operate_confirm(struct operate *op);
/* Drops an order before its check, takes a waiting confirmation back, or stops verifying. */
void operate_stop_waiting(struct operate *op);
/* Call with each turn, and once a second. Returns what gate_update says of the open change. */
enum gate_verdict operate_update(struct operate *op, const struct changes *ch);
/* The part of operate_init that needs no flow. `has_read` is that of struct gate_options. */
void operate_open(struct operate *op, const struct options *opt, struct session *ss,
	bool (*has_read)(void *op, const struct command *next));
bool operate_is_appraising(const struct operate *op);

/* Afterwards the step is FLOW_CHECKED, or FLOW_IDLE after a failure. */
static inline bool operate_is_preparing(const struct operate *op)
{
	return op->order.cm != NULL;
}

/* The last read ended at the order's timeout. */
static inline bool operate_is_late(const struct operate *op)
{
	return op->read.step == READ_LATE;
}

#endif
