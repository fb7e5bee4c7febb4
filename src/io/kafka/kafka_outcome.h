/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Turns a broker's answer into an outcome for each item. An error that may come after the change
 * was made is OUTCOME_UNKNOWN, and so is an item that the answer omits. Thread: any (pure).
 */
#ifndef IO_KAFKA_KAFKA_OUTCOME_H
#define IO_KAFKA_KAFKA_OUTCOME_H

#include "wire/change.h"

struct outcome *kafka_outcome_answered(const struct wire_change *codec, const struct request *rq,
	int32_t broker, int16_t version, const struct wire_results *results);
/* The same outcome for all items. */
struct outcome *kafka_outcome_of_all(
	const struct request *rq, enum outcome_code code, const char *text);
/* Nothing was done, because this broker is not the controller. */
bool kafka_outcome_is_elsewhere(const struct wire_results *results);
/* On KRaft, the next controller may still commit what such a request has written. */
bool kafka_outcome_lost_controller(const struct wire_results *results);

#endif
