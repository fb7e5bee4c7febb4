/* SPDX-License-Identifier: Apache-2.0 */
/* What the encoder of a read gets (core/cluster/reads.def). */
#ifndef WIRE_READ_H
#define WIRE_READ_H

#include "core/cluster/traffic_answer.h"

/* All is borrowed. */
struct read_request {
	int16_t version;
	int32_t broker;
	dur_ms timeout;
	const struct traffic_subject *subjects;
	const char *const *names; /* of the subjects */
	size_t n;
	bool is_alone; /* kafops has no ZooKeeper */
	bool is_all;   /* of Metadata: all topics, instead of the subjects */
};

#endif
