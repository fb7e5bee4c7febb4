/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the broker that answers a query: a leader or a coordinator. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/behaviour.h"
#include "core/traffic/answers.h"

const struct traffic_broker *traffic_broker_find(const struct traffic *tr, int32_t id)
{
	for (size_t i = 0; i < tr->n_brokers; i++)
		if (tr->brokers[i].id == id)
			return &tr->brokers[i];
	return NULL;
}

/* Java's String.hashCode, which counts in UTF-16. */
static int32_t java_hash(const char *name)
{
	uint32_t hash = 0;

	for (size_t left = strlen(name), n; left > 0; left -= n, name += n) {
		uint16_t units[2];
		int32_t cp = 0;

		n = str_starts(name, "\xc0\x80") ? 2 : utf8_decode(name, left, &cp);
		size_t n_units = utf16_encode(cp, units);

		for (size_t i = 0; i < n_units; i++)
			hash = hash * 31 + units[i];
	}
	return (int32_t)hash;
}

/* Kafka's Utils.abs negates, and doesn't mask the sign. */
const struct partition *coordinating_partition(const struct topic *tp, const char *name)
{
	int32_t hash = java_hash(name);
	size_t positive = hash == INT32_MIN ? 0 : (size_t)(hash < 0 ? -hash : hash);

	return tp && tp->n_parts > 0 ? topic_partition_find(tp, (int32_t)(positive % tp->n_parts))
				     : NULL;
}

bool may_hide_records(const struct cluster *cl, const struct partition *pt)
{
	bool may_be_under_min = (pt->flags & PT_UNDER_MIN) ||
		((pt->flags & PT_UNDER) && (pt->flags & PT_MIN_UNKNOWN));

	return may_be_under_min && kafka_caps_min_isr(cl, pt->leader) != KNOW_ABSENT;
}

int32_t live_leader(const struct partition *pt)
{
	bool has_leader =
		pt && (pt->flags & PT_KNOWN) && !(pt->flags & (PT_NO_LEADER | PT_OFFLINE));

	return has_leader ? pt->leader : BROKER_NONE;
}
