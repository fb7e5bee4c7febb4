/* SPDX-License-Identifier: Apache-2.0 */
/* The table of owners. Its facts are from the documents of their projects, and weren't run. */
#include "core/configs/owners.h"

#include <fnmatch.h>

#include "base/mem.h"
#include "base/str.h"

static bool matches(const char *text, const char *pattern)
{
	return text && fnmatch(pattern, text, 0) == 0;
}

static bool has_strimzi(const struct cluster *cl)
{
	static const char log_dir[] = "/var/lib/kafka/data*/kafka-log[0-9]*";

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (matches(broker_setting(br, "log.dirs"), log_dir))
			return true;
		if (br->disks && br->disks->n_dirs > 0 && matches(br->disks->dirs[0].path, log_dir))
			return true;
	}
	return false;
}

static bool has_cruise_control(const struct cluster *cl)
{
	static const char prefix[] = "strimzi.cruisecontrol.";
	size_t at = cluster_topic_place(cl, prefix, NULL);

	if (at < cl->n_topics && str_starts(cl->topics[at]->name, prefix))
		return true;
	return cluster_topic_find(cl, "__CruiseControlMetrics") != NULL;
}

static bool has_balancer(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (str_same(broker_setting(cl->brokers[i], "confluent.balancer.enable"), "true"))
			return true;
	return false;
}

static bool has_msk(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (matches(cl->brokers[i]->link.address, "*.kafka*.amazonaws.com*"))
			return true;
	return cluster_topic_find(cl, "__amazon_msk_canary") != NULL;
}

#define UNMANAGE "annotate the KafkaTopic with strimzi.io/managed=false."

static const struct owner owners[] = {
	{
		.name = "Strimzi",
		.has_trace = has_strimzi,
		.warnings[OWNED_CONFIGS] =
			"Strimzi reverts the configs of a topic that has a KafkaTopic: make the "
			"change there, or " UNMANAGE
			" Remove the annotation when spec.config has the values that should stay.",
		.warnings[OWNED_DELETIONS] = "Strimzi recreates a topic that has a KafkaTopic, "
					     "without its records: delete the KafkaTopic instead.",
		.warnings[OWNED_MOVES] =
			"Strimzi can remove the throttle list and a lowered min ISR from a topic "
			"that has a KafkaTopic: for the run, " UNMANAGE
			" Remove the annotation after the run.",
		.warnings[OWNED_PARTITIONS] =
			"Strimzi marks a KafkaTopic as not ready if its topic has more partitions: "
			"raise spec.partitions there instead, or right after this change.",
		.warnings[OWNED_FACTOR] =
			"Before you remove the annotation, set spec.replicas to the new "
			"replication factor, or the KafkaTopic won't be ready.",
	},
	{
		.name = "Cruise Control",
		.has_trace = has_cruise_control,
		.warnings[OWNED_MOVES] = "Cruise Control cancels the moves of other tools before "
					 "its own: pause its self-healing for the run.",
	},
	{
		.name = "Confluent's balancer",
		.has_trace = has_balancer,
		.warnings[OWNED_MOVES] = "Confluent's balancer moves replicas by itself, and may "
					 "undo this plan while confluent.balancer.enable is true.",
	},
	{
		.name = "Amazon MSK",
		.has_trace = has_msk,
		.warnings[OWNED_MOVES] =
			"Amazon MSK refuses moves on Express brokers until you pause their "
			"rebalancing. Leave __amazon_msk_canary out of a drain.",
	},
	{ .name = NULL },
};

const struct owner *owner_next(const struct cluster *cl, const struct owner *after)
{
	for (const struct owner *ow = after ? after + 1 : owners; ow->name; ow++)
		if (ow->has_trace(cl))
			return ow;
	return NULL;
}

const char *owner_remark(const struct cluster *cl, enum owned_change change, struct arena *ar)
{
	for (const struct owner *ow = NULL; (ow = owner_next(cl, ow));)
		if (ow->warnings[change])
			return arena_printf(ar, " %s", ow->warnings[change]);
	return "";
}
