/* SPDX-License-Identifier: Apache-2.0 */
/* Names of events, for the output of tests and tools. */
#ifndef TESTS_LIB_EVENT_NAME_H
#define TESTS_LIB_EVENT_NAME_H

#include "core/cluster/event.h"

static inline const char *event_kind_name(enum event_kind kind)
{
	static const char *const names[] = {
		[EV_CONN] = "conn",
		[EV_PROGRESS] = "progress",
		[EV_LOADED] = "loaded",
		[EV_BROKER_IDS] = "broker ids",
		[EV_BROKER] = "broker",
		[EV_TOPICS] = "topics",
		[EV_TOPIC] = "topic",
		[EV_STATE] = "state",
		[EV_CONTROLLER] = "controller",
		[EV_CONTROLLER_EPOCH] = "controller epoch",
		[EV_CLUSTER_ID] = "cluster id",
		[EV_DELETE_TOPICS] = "delete topics",
		[EV_MARKER] = "marker",
		[EV_REASSIGN] = "reassign",
		[EV_ELECTION] = "preferred leader election",
		[EV_CONFIG_TOPICS] = "config topics",
		[EV_TOPIC_CONFIG] = "topic config",
		[EV_CONFIG_BROKERS] = "config brokers",
		[EV_BROKER_CONFIG] = "broker config",
		[EV_CONFIG_CHANGES] = "config changes",
		[EV_FEATURE] = "feature",
		[EV_MIGRATION] = "migration",
		[EV_ROOT] = "root",
		[EV_LINK] = "link",
#define POLL(id, type, event, name, ...) [event] = name,
#include "core/cluster/reads.def"
		[EV_BROKERS_ASKED] = "brokers asked",
		[EV_TRAFFIC] = "traffic",
		[EV_OUTCOME] = "outcome",
	};

	return names[kind];
}

#endif
