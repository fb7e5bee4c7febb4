/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Connects the gate to a session: its facts, its write port if it has one, the user's journal, and
 * the appraisal of topics before their deletion. The gate never waits for the appraisal.
 */
#ifndef APP_SESSION_OPERATE_H
#define APP_SESSION_OPERATE_H

#include "app/gate.h"
#include "base/err.h"
#include "core/change/record.h"
#include "core/cluster/appraisal.h"

struct options;
struct rescue_request;

/* The owner sets `ds`, and may use the fields up to `has_news`. */
struct operate {
	const struct deletions *ds; /* NULL: unknown */
	struct gate *gate;
	const struct change *change; /* of the gate */
	struct audit *journal;
	bool has_news; /* an outcome or a part of the appraisal came since operate_update */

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
	struct err no_journal;
	struct appraisal ap;
	uint64_t ap_gen;
	mono_ms ap_begun;
	dur_ms ap_limit; /* 0: there is no appraisal */
};

/* Borrows `opt` and `ss` until operate_fini. */
void operate_init(struct operate *op, const struct options *opt, struct session *ss);
void operate_fini(struct operate *op);
struct command_facts operate_facts(const struct operate *op);
/* gate_begin, with an appraisal of at most `appraise_ms` (0: none) if the command needs one. */
bool operate_begin(struct operate *op, struct command *cm, dur_ms appraise_ms);
bool operate_is_appraising(const struct operate *op);
/* gate_update. Also ends an appraisal that is late or no longer needed. */
enum gate_verdict operate_update(struct operate *op, const struct changes *ch);

/* Makes `run_gate`, which asks `may_send` before each request. The caller frees it. */
void operate_open_run_gate(
	struct operate *op, bool (*may_send)(void *ctx, struct err *err), void *ctx);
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

#endif
