/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The only way to change a cluster: the state machine behind app/session/operate.h and the runs.
 *
 *   gate_begin    -> CHECKED
 *   gate_accept   -> CONFIRMING; a change of the findings leads back to CHECKED
 *   gate_confirm  -> SENDING, after the intent is in the journal
 *   gate_outcome  -> DONE, after the outcome of the last request is in the journal
 *
 * The check runs once, and again only if the facts have changed. One request is sent at a time,
 * or with command_ops.is_parallel one to each broker.
 * A harm without consent refuses the change, or leaves out its item (command_ops.is_separable).
 * The items of each later request are checked again, also for new harms. Sending stops after an
 * unknown outcome, after a refusal that would apply to the rest, or if the journal can't be
 * written. A command with is_per_broker continues with the next broker in the first two cases. With
 * waits_for_quota, items that the controller's quota refuses become pending again under the same
 * intent. They are checked and sent again after the time that the controller asks for. Refusals are
 * journaled, too. The gate waits for the disk, never for the network.
 */
#ifndef APP_GATE_H
#define APP_GATE_H

#include "core/change/change.h"

struct changes;
struct gate;
struct outcome;
struct record;

/* How long ZooKeeper may take to show the outcome of a request that got no answer. */
enum { GATE_LOOK_MS = 10000, GATE_TEXT_MAX = 1024 };
/* How long the brokers may lag behind the requests of a large change. */
enum { GATE_CATCH_UP_MS = 60000 };

/* All is borrowed until gate_free. */
struct gate_options {
	void *ctx;
	struct command_facts (*facts)(void *ctx);
	bool (*write)(void *ctx, const struct record *re, struct err *err);
	/* The index of the journal, up to date. NULL: the journal can't be read. */
	const struct intents *(*index)(void *ctx, struct err *err);
	const struct port_write *port; /* NULL: read-only */
	const char *no_journal; /* why there is no journal, so that nothing can be sent; or NULL */
	bool is_practice;       /* with `no_journal`: only the last step is refused */
	/* Why the journal would refuse a record now, or NULL. The function may be NULL. */
	const char *(*journal_obstacle)(void *ctx);
	bool waits_for_quota;
	const struct record_who *who;
	const char *zookeeper; /* as given, for the journal; NULL: none */
	uint64_t seed;         /* random, so that two programs never make the same id */
	/* Optional; asked before each request. False stops the change. */
	bool (*may_send)(void *ctx, struct err *err);
	/* Optional; asked with each turn before a later request, until its facts are recent. */
	bool (*has_read)(void *ctx, const struct command *next);
	/* Optional; called right before each request is sent. */
	void (*will_send)(void *ctx, const struct request *rq);
};

struct gate *gate_new(const struct gate_options *opt);
/* Journals the pending items as not sent. A request without an answer stays an open intent. */
void gate_free(struct gate **pp);
/* Valid until gate_free. */
const struct change *gate_change(const struct gate *g);

/* Takes `cm` and checks it. False: another change is being sent. */
bool gate_begin(struct gate *g, struct command *cm);
/* Begins again with the same items and the command's fallback. */
void gate_fall_back(struct gate *g);
/* Deselects an item or selects it again, and checks again. False: no such item can be deselected.
 */
bool gate_toggle(struct gate *g, const char *name);
/* Leaves the change, unless it is being sent. */
void gate_drop(struct gate *g);

enum gate_verdict {
	GATE_OK,
	GATE_WARNED,  /* the appraisal or a rate has added a warning */
	GATE_CHANGED, /* see change.difference */
	GATE_REFUSED  /* see change.refused */
};

/* Call with each turn. Checks again if `ch` concerns the command; NULL: anything may differ. */
enum gate_verdict gate_update(struct gate *g, const struct changes *ch);
enum gate_verdict gate_accept(struct gate *g);
/* The operator has typed the answer with change.findings on the screen. */
void gate_confirm_harms(struct gate *g);
/* Only the exact words of change.findings.words confirm. NULL stands for nothing typed. */
enum gate_verdict gate_confirm(struct gate *g, const char *answer, const char *cluster);
/* False: the outcome belongs to no request, and is ignored. */
bool gate_outcome(struct gate *g, const struct outcome *oc);
/* Sends nothing after the current request. */
void gate_stop(struct gate *g);
/* The same, with the reason for the items that aren't sent. */
void gate_stop_because(struct gate *g, const char *why);
/* True once for each change that was sent, when it is done. */
bool gate_take_end(struct gate *g);
/* The last change queued topics for deletion, and none of them exists any more. */
bool gate_has_deleted(const struct gate *g);
/* How the change ended, and whether the journal lacks its outcome. False: no message. */
bool gate_take_message(struct gate *g, char *out, size_t size, bool *is_bad);

#endif
