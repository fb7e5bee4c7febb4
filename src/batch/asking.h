/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Whom a command asks, how long it waits, and what came of it: ZooKeeper, brokers,
 * or both, each of which may fail by itself.
 * Thread: UI thread.
 */
#ifndef BATCH_ASKING_H
#define BATCH_ASKING_H

#include "app/session/session.h"
#include "base/err.h"

struct batch_command;
struct batch_job;
struct options;
struct reach;

/* A broker that is silent for so long is given up while others have answered; --timeout gives it three quarters of its time instead, so that
 * the rest is told in time. */
enum { ASKING_PATIENCE_MS = 10000 };

/* What came of a source: not asked, live, or failed and why. */
struct asked {
	bool is_asked;
	bool is_done;       /* it has reported everything */
	struct err failure; /* code ERR_NONE: none */
};

static inline bool asked_has_failed(const struct asked *sd) { return sd->failure.code != ERR_NONE; }

/* For the envelope: "not asked", "live" or "failed: why". */
enum { ASKED_TEXT_MAX = ERR_TEXT_MAX + 16 };
const char *asked_text(const struct asked *sd, char out[ASKED_TEXT_MAX]);

struct asking {
	struct session_ask ask;
	struct asked zookeeper, brokers;
};

/* By --from, the options that say where the cluster is, and what the command is about. False (ERR_USAGE) when nobody is
 * left to ask. */
bool asking_init(struct asking *as, const struct options *opt, const struct reach *reach, const struct batch_command *command,
	struct err *err) __attribute__((warn_unused_result));
/* Waits until every source has said all or has failed, at most --timeout. */
void asking_wait(struct asking *as, struct batch_job *job);
/* Replaces the result of each source with its present state. */
void asking_renew(struct asking *as, const struct batch_job *job);
/* Something can be answered from what came. */
bool asking_has_answer(const struct asking *as);
/* Whoever failed, in part too: warnings, one a reason. False when nothing did. */
bool asking_warn(const struct asking *as, struct batch_job *job);

#endif
