/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the behaviours from the mode, and from the Kafka versions of the brokers. */
#include "core/cluster/behaviour.h"

#include "base/str.h"
#include "core/cluster/releases.h"

static const char redpanda_prefix[] = "redpanda.";

static const struct behaviour by_mode[] = {
	[MODE_ZOOKEEPER] = { "zookeeper", "ZooKeeper", .has_znodes = true, .knows_times = true,
		.may_keep_cancelled = true, .may_break_dir_moves = true },
	[MODE_BROKERS] = { "brokers", "Kafka", .is_polled = true, .hides_topics = true,
		.hides_queues = true, .hides_zookeeper = true, .may_keep_cancelled = true,
		.may_break_dir_moves = true },
	[MODE_KRAFT] = { "kraft", "Kafka", .is_polled = true, .hides_topics = true,
		.has_quorum = true, .forwards_changes = true, .deletes_at_once = true,
		.keeps_registrations = true, .empties_isr = true, .has_cordons = true,
		.sets_old_copies_aside = true, .ends_moves_early = true, .sorts_removed = true,
		.has_dead_letters = true },
};

static const struct behaviour other_server = { "brokers", "Kafka", .is_polled = true,
	.hides_topics = true, .hides_queues = true, .may_lack_isr = true };

const struct behaviour *behaviour_of(const struct cluster *cl)
{
	if (cl->is_other_server && cl->mode == MODE_BROKERS)
		return &other_server;
	return &by_mode[cl->mode];
}

const char *cluster_id_distinct(const char *id)
{
	size_t length = sizeof(redpanda_prefix) - 1;

	if (str_starts(id, redpanda_prefix) && id[length] != '\0')
		return id + length;
	return id;
}

/* ---- versions; 0 is unknown ---- */

/* Of the running brokers whose version is known. */
static int oldest_version(const struct cluster *cl)
{
	int oldest = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		int version = cl->brokers[i]->up ? broker_least_version(cl->brokers[i]) : 0;

		if (version > 0 && (oldest == 0 || version < oldest))
			oldest = version;
	}
	return oldest;
}

static enum know is_before(int version, int limit)
{
	if (version == 0)
		return KNOW_UNKNOWN;
	return version < limit ? KNOW_PRESENT : KNOW_ABSENT;
}

/* A registration alone can't show that a broker is older. */
static enum know is_at_least(const struct broker *br, int version)
{
	if (!br)
		return KNOW_UNKNOWN;
	if (broker_least_version(br) >= version)
		return KNOW_PRESENT;
	return br->link.least_version > 0 || broker_protocol_version(br) > 0 ? KNOW_ABSENT
									     : KNOW_UNKNOWN;
}

/* ---- the cluster ---- */

enum know kafka_caps_min_isr(const struct cluster *cl, int32_t leader)
{
	return is_at_least(cluster_broker_find(cl, leader), KAFKA_VERSION(3, 7));
}

const char *kafka_stopped_clients(const struct cluster *cl, int32_t leader)
{
	return kafka_caps_min_isr(cl, leader) == KNOW_ABSENT
		? "producers with acks=all"
		: "producers with acks=all and all consumers";
}

bool kafka_marks_moves(const struct cluster *cl, const struct topic *tp)
{
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);

	if (controller && controller->link.least_version >= KAFKA_VERSION(2, 4))
		return true;
	return tp->json_version >= 2 || cl->reassigning_fact.know == KNOW_PRESENT;
}

/* The version of a broker that is down is unknown, so the newest broker counts. */
bool kafka_keeps_strays(const struct cluster *cl)
{
	for (size_t i = 0; cl->mode == MODE_KRAFT && i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.least_version >= KAFKA_VERSION(3, 7))
			return true;
	return false;
}

/* Only a controller that keeps eligible replicas lets an ISR become empty. */
bool kafka_pins_min_isr(const struct cluster *cl, const struct topic *tp)
{
	if (!tp || !behaviour_of(cl)->empties_isr)
		return false;
	for (size_t i = 0; i < tp->n_parts; i++)
		if ((tp->parts[i].flags & PT_OFFLINE) && tp->parts[i].n_isr == 0)
			return true;
	return false;
}

bool kafka_keeps_dead_in_isr(const struct cluster *cl)
{
	return cl->cluster_id && str_starts(cl->cluster_id, redpanda_prefix);
}

bool kafka_assigns_topic_ids(const struct cluster *cl)
{
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);

	return broker_protocol_version(controller) >= KAFKA_VERSION(2, 8);
}

bool kafka_lacks_move_api(const struct cluster *cl)
{
	return is_before(oldest_version(cl), KAFKA_VERSION(2, 4)) == KNOW_PRESENT;
}

bool kafka_cancels_remote_reads(const struct cluster *cl)
{
	bool is_fixed = is_before(oldest_version(cl), KAFKA_VERSION(3, 8)) == KNOW_ABSENT;

	return !is_fixed && cluster_has_tiering(cl);
}

bool kafka_lacks_config_api(const struct cluster *cl)
{
	bool is_connected = false;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		if (link->state != LINK_UP)
			continue;
		if (!link->lacks_config_api)
			return false;
		is_connected = true;
	}
	return is_connected;
}

bool kafka_lacks_fixed_expiry(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.lacks_fixed_expiry)
			return true;
	return false;
}

enum know kafka_tool_needs_zookeeper(const struct cluster *cl)
{
	return is_before(oldest_version(cl), KAFKA_VERSION(2, 6));
}

bool kafka_tool_may_break_dirs(const struct cluster *cl)
{
	return behaviour_of(cl)->may_break_dir_moves && oldest_version(cl) < KAFKA_VERSION(3, 9);
}

/* ---- one broker ---- */

bool broker_lacks_move_api(const struct broker *br)
{
	return is_before(broker_least_version(br), KAFKA_VERSION(2, 4)) == KNOW_PRESENT;
}

bool kafka_is_back_in_zookeeper(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		if (link->state == LINK_UP && (link->is_kraft || !link->least_version))
			return false;
	}
	return cl->n_links_up > 0 && !cl->is_replayed;
}

bool broker_keeps_offsets(const struct broker *br)
{
	return br && (br->link.keeps_offsets || broker_lacks_move_api(br));
}

bool broker_keeps_bare_groups(const struct broker *br)
{
	return is_at_least(br, KAFKA_VERSION(4, 0)) == KNOW_PRESENT;
}

enum know broker_obeys_default_rate(const struct broker *br)
{
	return is_at_least(br, KAFKA_VERSION(3, 9));
}

enum know broker_reports_isr_late(const struct broker *br)
{
	return is_before(broker_protocol_version(br), KAFKA_VERSION(2, 7));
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

bool broker_breaks_named_dirs(const struct broker *br)
{
	return br->disks && br->disks->n_dirs > 1 &&
		broker_least_version(br) >= KAFKA_VERSION(2, 6) &&
		broker_least_version(br) < KAFKA_VERSION(3, 9);
}

bool broker_may_refuse_replicas(const struct broker *br)
{
	return br->disks && disks_offline(br->disks) > 0 &&
		broker_least_version(br) < KAFKA_VERSION(2, 7);
}

bool broker_may_fail_long_names(const struct broker *br)
{
	return broker_protocol_version(br) <= KAFKA_VERSION(2, 2);
}

bool broker_may_hide_rates(const struct broker *br)
{
	return broker_least_version(br) < KAFKA_VERSION(2, 5);
}

bool broker_may_stall_dir_moves(const struct broker *br)
{
	return broker_least_version(br) < KAFKA_VERSION(3, 9);
}

bool broker_may_stop_cleaning(const struct broker *br)
{
	return broker_least_version(br) < KAFKA_VERSION(3, 8);
}
