/* SPDX-License-Identifier: Apache-2.0 */
/* What the two files of the gate share. */
#ifndef APP_GATE_PARTS_H
#define APP_GATE_PARTS_H

#include "app/gate.h"
#include "base/err.h"
#include "base/log.h"
#include "base/mem.h"
#include "core/change/record.h"

struct gate {
	struct gate_options opt;
	struct change change;
	struct findings seen;       /* by the operator; empty while these are change.findings */
	uint64_t facts_gen, ap_gen; /* at the last check */
	bool was_sent;              /* a request of this change; until gate_take_end */
	wall_ms answered_at;        /* of the last outcome */
	uint64_t last_id;
	struct strbuf message;
	bool is_bad;
};

/* gate.c. An outcome has the settled items that aren't journaled yet; without any, none is written.
 */
bool gate_journal(struct gate *g, enum record_phase phase, int32_t broker, struct err *err);
bool gate_hand_over(struct gate *g, const struct request *rq, struct err *err);

/* gate_send.c. Sends the next request, or ends the change. */
void gate_send_next(struct gate *g);
/* Settles lost items by what ZooKeeper shows. Goes on if none is left. */
void gate_look(struct gate *g);
void gate_abandon(struct gate *g);

#endif
