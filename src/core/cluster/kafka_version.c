/* SPDX-License-Identifier: Apache-2.0 */
/* Infers the Kafka version of a broker. */
#include "core/cluster/kafka_version.h"

#include "core/cluster/cluster.h"

enum { REGISTRATION_WITH_FEATURES = 5 }; /* KIP-584, Kafka 2.7 */

static int read_part(const char **text)
{
	int part = 0;

	for (int i = 0; i < 2 && **text >= '0' && **text <= '9'; i++)
		part = part * 10 + *(*text)++ - '0';
	return part;
}

int broker_protocol_version(const struct broker *br)
{
	const char *text = broker_setting(br, "inter.broker.protocol.version"); /* "2.8-IV1" */
	int major;

	if (!text)
		return 0;
	major = read_part(&text);
	return *text++ == '.' ? KAFKA_VERSION(major, read_part(&text)) : 0;
}

int broker_least_version(const struct broker *br)
{
	int least = broker_protocol_version(br);

	if (br->has_info && br->info.json_version >= REGISTRATION_WITH_FEATURES &&
		least < KAFKA_VERSION(2, 7))
		least = KAFKA_VERSION(2, 7);
	return least > br->link.least_version ? least : br->link.least_version;
}

enum know broker_is_at_least(const struct broker *br, int version)
{
	if (!br)
		return KNOW_UNKNOWN;
	if (broker_least_version(br) >= version)
		return KNOW_PRESENT;
	return br->link.least_version > 0 || broker_protocol_version(br) > 0 ? KNOW_ABSENT
									     : KNOW_UNKNOWN;
}

/* KAFKA-13972. It needs the protocol of 2.6, and brokers don't report their patch version. */
bool broker_keeps_cancelled_copies(const struct broker *br)
{
	return !br->link.is_kraft && broker_protocol_version(br) >= KAFKA_VERSION(2, 6) &&
		broker_least_version(br) <= KAFKA_VERSION(3, 4);
}

bool broker_hides_failed_dirs(const struct broker *br)
{
	return br->link.is_kraft && br->disks && br->disks->n_dirs > 1 &&
		broker_least_version(br) < KAFKA_VERSION(3, 7);
}

bool kafka_marks_moves(const struct cluster *cl, const struct topic *tp)
{
	return tp->json_version >= 2 || cl->reassigning_fact.know == KNOW_PRESENT;
}

enum know kafka_caps_min_isr(const struct cluster *cl, int32_t leader)
{
	return broker_is_at_least(cluster_broker_find(cl, leader), KAFKA_VERSION(3, 7));
}

const char *kafka_stopped_clients(const struct cluster *cl, int32_t leader)
{
	return kafka_caps_min_isr(cl, leader) == KNOW_ABSENT
		? "producers with acks=all"
		: "producers with acks=all and all consumers";
}
