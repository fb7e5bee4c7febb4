/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The requests that change a cluster through its brokers: part of the kafka thread (io/kafka/kclient), there only in a kclient that was made
 * with may_write.
 *
 * A request goes to the broker that it names, or to the controller, as ZooKeeper names it (kclient_controller), else as Metadata does, else as any broker says when
 * asked; over a connection of its own, so that it waits behind no poll and no poll behind it. The requests of one change go out
 * at once, and those of the next change wait for their end.
 * What came of each is one EV_OUTCOME (io/kafka/kafka_outcome), whatever happens:
 *   no connection, no login, no version in common     OUTCOME_REFUSED: nothing was sent
 *   a wrong address map, or TO_BROKER with an unchecked id   the same. A request waits for the first checks of the map
 *   an answer                                          topic by topic
 *   lost or silent after the request was handed over   OUTCOME_UNKNOWN, never a second try
 *   the run has lost its lease                         one of these two, at once
 * Only when every topic is refused with NOT_CONTROLLER, so nothing was done, is the broker asked who is the controller, and the request goes there;
 * at most KAFKA_WRITE_MOVES times. When the kclient is freed, what waits is told as unsent, what is out as unanswered.
 *
 * Of the app only app/session includes this.
 */
#ifndef IO_KAFKA_KAFKA_WRITE_H
#define IO_KAFKA_KAFKA_WRITE_H

#include "core/change/request.h"

struct err;
struct kclient;

enum { KAFKA_WRITE_MOVES = 2 };

/* Copies the request. The answer is due after its time-out plus request.timeout.ms.
 * False (ERR_USAGE): a name that no topic can have. Thread: as kclient's. */
bool kafka_write_send(struct kclient *kc, const struct request *what, struct err *err)
	__attribute__((warn_unused_result));

#endif
