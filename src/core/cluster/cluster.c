/* SPDX-License-Identifier: Apache-2.0 */
/* Look-up over what is known of a cluster. Containers are changed by core/model/model alone. */
#include "core/cluster/cluster.h"

#include <string.h>
#include <strings.h>

#include "base/array.h"
#include "base/map.h"
#include "base/err.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"

const struct topic *cluster_topic_find(const struct cluster *cl, const char *name)
{
	return map_find(cl->topic_by_name, name);
}

static const char *topic_name_at(const void *list, size_t i)
{
	const struct cluster *cl = list;

	return cl->topics[i]->name;
}

size_t cluster_topic_place(const struct cluster *cl, const char *name, bool *is_there)
{
	return names_place(cl, cl->n_topics, topic_name_at, name, is_there);
}

size_t cluster_broker_place(const struct cluster *cl, int32_t id)
{
	/* Most clusters number their brokers without gaps. */
	size_t guess = cl->n_brokers > 0 ? (size_t)id - (size_t)cl->brokers[0]->id : 0;

	if (guess < cl->n_brokers && cl->brokers[guess]->id == id)
		return guess;
	return lower_bound(i, cl->n_brokers, cl->brokers[i]->id < id);
}

const struct broker *cluster_broker_find(const struct cluster *cl, int32_t id)
{
	size_t at = cluster_broker_place(cl, id);

	return at < cl->n_brokers && cl->brokers[at]->id == id ? cl->brokers[at] : NULL;
}

const char *topic_log_setting(const struct topic *tp, const struct broker *br, const char *broker_key)
{
	const char *value = kafka_config_find(&tp->config, broker_key + strlen("log."));

	return value ? value : kafka_config_find(&br->settings, broker_key);
}

const char *broker_setting(const struct broker *br, const char *key)
{
	return br != NULL && br->settings_fact.know == KNOW_PRESENT ? kafka_config_find(&br->settings, key) : NULL;
}

const char *broker_advertised_listeners(const struct broker *br)
{
	const char *list = broker_setting(br, "advertised.listeners");

	if (!list || !list[0])
		list = broker_setting(br, "listeners");
	return list ? list : "";
}

bool broker_own_rate(const struct broker *br, const char *key, const char **value)
{
	if (br != NULL && fact_is_known(&br->config_fact)) {
		*value = kafka_config_find(&br->config, key);
		return true;
	}
	*value = broker_setting(br, key);
	if (str_same(*value, SETTING_HIDDEN)) {
		*value = NULL;
		return false;
	}
	return br != NULL && br->up && br->settings_fact.know == KNOW_PRESENT;
}

int8_t broker_may_delete(const struct broker *br)
{
	const char *set = broker_setting(br, "delete.topic.enable");

	if (set == NULL)
		return -1;
	return strcmp(set, "false") == 0 ? 0 : strcmp(set, "true") == 0 ? 1 : -1;
}

bool topic_moves_are_known(const struct cluster *cl, const struct topic *tp)
{
	return behaviour_of(cl)->is_polled ? cl->reassigning_fact.know == KNOW_PRESENT : tp->node.source == SOURCE_ZOOKEEPER;
}

static int move_cmp(const struct reassigning *move, const char *topic, int32_t partition)
{
	int by = topic_name_cmp(move->topic, topic);

	return by != 0 ? by : ids_cmp(&move->as.partition, &partition);
}

const struct assignment *cluster_listed_move(const struct cluster *cl, const char *topic, int32_t partition)
{
	const struct reassigning *moves = cl->reassigning.v;
	size_t n = cl->reassigning_fact.know == KNOW_PRESENT ? cl->reassigning.n : 0;
	size_t at = lower_bound(i, n, move_cmp(&moves[i], topic, partition) < 0);

	return at < n && move_cmp(&moves[at], topic, partition) == 0 ? &moves[at].as : NULL;
}

bool topic_is_from_brokers(const struct topic *tp, const struct partition *pt)
{
	for (size_t i = 0; !pt && i < tp->n_parts; i++)
		if (tp->parts[i].state.source == SOURCE_BROKERS)
			return true;
	return tp->node.source == SOURCE_BROKERS || (pt && pt->state.source == SOURCE_BROKERS);
}

bool topic_is_provisional(const struct cluster *cl, const struct topic *tp)
{
	return behaviour_of(cl)->has_znodes && topic_is_from_brokers(tp, NULL);
}

const struct partition *topic_partition_find(const struct topic *tp, int32_t id)
{
	size_t at;

	if (tp == NULL)
		return NULL;
	/* Nearly every topic has partitions 0 to n - 1. */
	if (id >= 0 && (size_t)id < tp->n_parts && tp->parts[id].id == id)
		return &tp->parts[id];
	at = lower_bound(i, tp->n_parts, tp->parts[i].id < id);
	return at < tp->n_parts && tp->parts[at].id == id ? &tp->parts[at] : NULL;
}

const struct partition *cluster_partition_find(const struct cluster *cl, const char *topic, int32_t id)
{
	return topic_partition_find(cluster_topic_find(cl, topic), id);
}

bool cluster_lists_all_topics(const struct cluster *cl)
{
	return cl->topics_fact.know == KNOW_PRESENT && cl->topics_fact.source == SOURCE_ZOOKEEPER;
}

int32_t cluster_controller_epoch(const struct cluster *cl)
{
	if (cl->kraft.quorum_fact.know == KNOW_PRESENT)
		return cl->kraft.quorum.epoch;
	return cl->zk.controller_epoch_fact.know == KNOW_PRESENT ? cl->zk.controller_epoch : -1;
}

enum know cluster_deletion_queue(const struct cluster *cl, const char **why)
{
	if (why != NULL)
		*why = why_text(cl->zk.markers_why);
	return behaviour_of(cl)->deletes_at_once ? KNOW_ABSENT : (enum know)cl->zk.markers_fact.know;
}

bool cluster_brokers_are_known(const struct cluster *cl)
{
	return fact_is_known(&cl->broker_ids_fact);
}

/* The registration itself was found, over the connection that could not read the list, or a later one. */
static bool is_found(const struct cluster *cl, const struct broker *br)
{
	return br->up && (br->reg.know == KNOW_PRESENT || br->reg.know == KNOW_UNREADABLE) &&
		br->reg.epoch >= cl->broker_ids_fact.epoch;
}

enum know cluster_broker_alive(const struct cluster *cl, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	if (!cluster_brokers_are_known(cl))
		return br != NULL && is_found(cl, br) ? KNOW_PRESENT : KNOW_UNKNOWN;
	if (br != NULL && br->up)
		return KNOW_PRESENT;
	return cluster_has_left_zookeeper(cl) ? KNOW_UNKNOWN : KNOW_ABSENT;
}

bool cluster_controller_hangs(const struct cluster *cl)
{
	const struct broker *br = cluster_broker_find(cl, cl->controller.broker);

	/* A controller also waits while ZooKeeper is down. */
	if (!cl->has_stuck_list || cl->is_overdue)
		return false;
	if (cluster_may_be_migrating(cl))
		return true;
	return br != NULL && br->up && cluster_broker_accepts(br) != KNOW_ABSENT;
}

bool cluster_controller_is_denied(const struct cluster *cl)
{
	return cl->controller_denials >= 2 && cl->metadata_fact.know == KNOW_PRESENT;
}

bool cluster_may_use_size(const struct cluster *cl, const struct dir_size *size)
{
	const struct broker *br = cluster_broker_find(cl, size->broker);

	if (!br)
		return size->broker == BROKER_NONE || !cluster_brokers_are_known(cl);
	return !size->path || !br->disks || disks_dir(br->disks, size->path);
}

bool cluster_broker_has_left(const struct cluster *cl, const struct broker *br)
{
	if (br->up || br->replicas > 0 || behaviour_of(cl)->keeps_registrations || !cluster_assignments_are_whole(cl))
		return false;
	if (behaviour_of(cl)->hides_topics)
		return br->disks != NULL && unlisted_last_seen(cl, br, NULL) == 0;
	return true;
}

size_t cluster_brokers_expected(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += !cluster_broker_has_left(cl, cl->brokers[i]);
	return n;
}

bool cluster_has_failed_broker(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool has_offline_dir = br->disks != NULL && disks_offline(br->disks) > 0;

		if (cluster_broker_has_left(cl, br))
			continue;
		if (!br->up || has_offline_dir || cluster_broker_is_silent(cl, br))
			return true;
	}
	return false;
}

bool cluster_is_electing(const struct cluster *cl)
{
	return cl->election_until.ms != 0 && !cluster_has_failed_broker(cl);
}

size_t cluster_brokers_over_file_limit(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += (cl->brokers[i]->link.causes & BECAUSE_FILE_LIMIT) != 0;
	return n;
}

enum know cluster_broker_accepts(const struct broker *br)
{
	if (br->link.causes & BECAUSE_FILE_LIMIT)
		return KNOW_UNKNOWN;
	if (br->link.state == LINK_FAILED || (br->link.state != LINK_NONE && br->link.error[0]))
		return KNOW_ABSENT;
	return br->link.state == LINK_UP ? KNOW_PRESENT : KNOW_UNKNOWN;
}

bool cluster_broker_is_silent(const struct cluster *cl, const struct broker *br)
{
	return cluster_broker_accepts(br) == KNOW_ABSENT && cl->n_links_up > 0 && !cl->foreign_id && cluster_broker_alive(cl, br->id) == KNOW_PRESENT;
}

const char *cluster_connect_error(const struct cluster *cl)
{
	/* A poll reports only its first failure, and a server that was down may now refuse the login. */
	for (size_t i = 0; i < cl->bootstrap.n && cl->metadata_fact.know == KNOW_UNREADABLE; i++)
		if ((cl->bootstrap.v[i].causes & BECAUSE_LOGIN_REFUSED) && !cl->bootstrap.v[i].is_held)
			return cl->bootstrap.v[i].error;
	if (cl->metadata_fact.know == KNOW_UNREADABLE)
		return why_text(cl->metadata_why);
	return cl->asked_fact.know == KNOW_UNREADABLE ? why_text(cl->asked_why) : NULL;
}

bool cluster_has_unchecked_map(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.map == LINK_MAP_UNCHECKED)
			return true;
	return false;
}

bool brokers_share_address(const struct broker *a, const struct broker *b)
{
	if (!a->has_info || !b->has_info)
		return false;
	for (size_t i = 0; i < a->info.n_endpoints; i++)
		for (size_t j = 0; j < b->info.n_endpoints; j++) {
			const struct endpoint *x = &a->info.endpoints[i], *y = &b->info.endpoints[j];

			if (x->port > 0 && x->port == y->port && x->host != NULL && x->host[0] != '\0' && str_same(x->host, y->host))
				return true;
		}
	return false;
}

uint32_t cluster_replicas_held_for(const struct cluster *cl, const struct broker *br, int32_t other)
{
	bool has_orphans = br->disks != NULL && disks_have_orphans(br->disks);
	uint32_t n = 0;

	for (size_t i = 0; has_orphans && i < br->disks->n_replicas; i++) {
		const struct disk_replica *dr = &br->disks->replicas[i];
		const struct topic *tp = !dr->is_future ? cluster_topic_find(cl, dr->topic) : NULL;
		const struct partition *pt = topic_partition_find(tp, dr->partition);

		/* Replicas of a topic that is being deleted are no orphans, but they count. */
		n += pt != NULL && ids_has(pt->ids, pt->n_replicas, other) && !ids_has(pt->ids, pt->n_replicas, br->id);
	}
	return n;
}

const struct broker *cluster_broker_returned_as(const struct cluster *cl, const struct broker *down)
{
	if (cluster_broker_alive(cl, down->id) != KNOW_ABSENT)
		return NULL;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		uint32_t n;

		if (!br->up)
			continue;
		if (brokers_share_address(br, down))
			return br;
		/* Moves leave a few replicas behind: not most of what both have. */
		n = cluster_replicas_held_for(cl, br, down->id);
		if (n > 0 && n * 2 > down->replicas && n * 2 > br->disks->n_replicas)
			return br;
	}
	return NULL;
}

size_t cluster_brokers_up(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += cluster_broker_alive(cl, cl->brokers[i]->id) == KNOW_PRESENT;
	return n;
}

bool topic_config_is_broken(const struct topic *tp)
{
	return tp->config_fact.know == KNOW_UNREADABLE && tp->config_fact.source != SOURCE_BROKERS;
}

static int32_t min_isr_setting(const struct cluster *cl, const struct topic *tp, int32_t leader)
{
	const struct broker *br;

	/* Overrides that aren't known are not none. */
	if (tp->min_isr >= 0 || leader < 0 || tp->config_fact.know == KNOW_UNREADABLE || tp->config_fact.know == KNOW_UNKNOWN)
		return tp->min_isr;
	br = cluster_broker_find(cl, leader);
	return br != NULL ? br->min_isr : -1;
}

int32_t cluster_min_isr(const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	return min_isr_setting(cl, tp, pt->leader);
}

int32_t cluster_min_isr_in_force(const struct cluster *cl, const struct topic *tp, int32_t leader, int32_t n_replicas)
{
	int32_t setting = min_isr_setting(cl, tp, leader);

	return setting > n_replicas && kafka_caps_min_isr(cl, leader) == KNOW_PRESENT ? n_replicas : setting;
}

bool cluster_elects_uncleanly(const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	static const char key[] = "unclean.leader.election.enable";
	const char *value = kafka_config_find(&tp->config, key);
	const struct broker *br = cluster_broker_find(cl, cl->controller.broker);

	/* A separate controller isn't queried, but usually shares the brokers' default. */
	if (!br && behaviour_of(cl)->has_quorum)
		br = cluster_broker_find(cl, pt->leader);
	for (size_t i = 0; !br && behaviour_of(cl)->has_quorum && i < cl->n_brokers; i++)
		br = cl->brokers[i]->up ? cl->brokers[i] : NULL;
	if (!value)
		value = broker_setting(br, key);
	return value && strcasecmp(value, "true") == 0;
}

bool cluster_replica_is_sized(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	if (br == NULL || br->disks == NULL)
		return false;
	return disks_unread(br->disks) == 0 || disks_replica(br->disks, topic, partition, false) != NULL;
}

bool cluster_size_is_whole(const struct cluster *cl, const struct topic *tp)
{
	if (tp->node.know != KNOW_PRESENT || cl->n_disks == 0)
		return false;
	for (size_t i = 0; i < tp->n_parts; i++)
		for (uint32_t j = 0; j < tp->parts[i].n_replicas; j++)
			if (!cluster_replica_is_sized(cl, tp->parts[i].ids[j], tp->name, tp->parts[i].id))
				return false;
	return true;
}

static bool is_read(const struct fact *fa)
{
	return fa->source == SOURCE_ZOOKEEPER && fact_is_known(fa);
}

bool cluster_owner_is_known(const struct cluster *cl, const char *topic)
{
	const struct topic *tp = cluster_topic_find(cl, topic);

	if (behaviour_of(cl)->is_polled)
		return tp != NULL && tp->node.know == KNOW_PRESENT && topic_moves_are_known(cl, tp);
	if (cl->topics_fact.source != SOURCE_ZOOKEEPER || !is_read(&cl->zk.markers_fact))
		return false;
	return tp != NULL ? tp->node.know == KNOW_PRESENT && tp->node.source == SOURCE_ZOOKEEPER : is_read(&cl->topics_fact);
}

const struct disk_replica *cluster_disk_replica(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition,
	bool is_future, bool *is_known)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	bool has_disks = br != NULL && br->disks != NULL;

	if (is_known)
		*is_known = has_disks;
	return has_disks ? disks_replica(br->disks, topic, partition, is_future) : NULL;
}

int64_t cluster_replica_size(
	const struct cluster *cl, int32_t broker, const char *topic, int32_t partition)
{
	const struct disk_replica *re =
		cluster_disk_replica(cl, broker, topic, partition, false, NULL);

	return re ? re->size_bytes : -1;
}

const char *cluster_replica_dir(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition, bool is_future)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	const struct disk_replica *re = br != NULL ? disks_replica(br->disks, topic, partition, is_future) : NULL;

	return re != NULL ? br->disks->dirs[re->dir].path : NULL;
}

bool cluster_assignments_are_whole(const struct cluster *cl)
{
	return fact_is_known(&cl->topics_fact) && cl->n_topics_read == cl->n_topics;
}

bool cluster_counts_are_whole(const struct cluster *cl)
{
	return cluster_assignments_are_whole(cl) && topic_count(&cl->totals, PT_KNOWN) == cl->n_partitions;
}

dur_ms cluster_age(const struct cluster *cl, wall_ms at, wall_ms now)
{
	return now.ms - at.ms - (cl->zk.clock_ahead > 0 ? cl->zk.clock_ahead : 0);
}

bool cluster_confirms_age(const struct cluster *cl, wall_ms at, dur_ms age)
{
	return cl->zk.is_clock_seen || cl->zk.newest_write.ms - at.ms >= age;
}

const char *cluster_clock_text(const struct cluster *cl, char out[CLOCK_TEXT_MAX])
{
	dur_ms by = cl->zk.clock_ahead < 0 ? -cl->zk.clock_ahead : cl->zk.clock_ahead;

	if (by == 0)
		return "";
	str_printf(out, CLOCK_TEXT_MAX, "This host's clock is %s %s ZooKeeper's.", UNITS_AGE(by + 5000), cl->zk.clock_ahead > 0 ? "ahead of" : "behind");
	return out;
}

bool cluster_topic_id_differs(const struct cluster *cl, const struct topic *tp)
{
	for (size_t i = 0; tp->former_id != NULL && tp->topic_id != NULL && i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++) {
			const struct broker *br = cluster_broker_find(cl, tp->parts[i].ids[j]);

			if (br == NULL || !br->up || br->since.ms <= tp->id_changed.ms)
				return true;
		}
	return false;
}

enum { STARTING_MS = 20000 }; /* until the controller has given a new broker its replicas */

bool cluster_replica_is_refused(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	bool has_unused = br != NULL && br->disks != NULL && br->disks->n_unused > 0;
	const struct disk_replica *dr = has_unused ? disks_replica(br->disks, topic, partition, false) : NULL;

	/* Only a broker in ZooKeeper mode refuses a log for its topic id. */
	if (dr == NULL || dr->lag != -1 || behaviour_of(cl)->sets_old_copies_aside || cluster_broker_alive(cl, broker) != KNOW_PRESENT)
		return false;
	dur_ms uptime = br->disks_seen.ms - br->since.ms; /* by two clocks */

	return uptime > STARTING_MS || uptime < -STARTING_MS;
}

enum know cluster_auto_creates(const struct cluster *cl)
{
	enum know know = KNOW_ABSENT;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *value = broker_setting(cl->brokers[i], "auto.create.topics.enable");

		if (cl->brokers[i]->up && str_same(value, "true"))
			return KNOW_PRESENT;
		if (cl->brokers[i]->up && value == NULL)
			know = KNOW_UNKNOWN;
	}
	return know;
}

static bool is_quiet(const struct disks *ds)
{
	return disks_unread(ds) == 0 && !disks_have_futures(ds) && !disks_have_orphans(ds) && ds->n_twice == 0;
}

mono_ms cluster_quiet_from(const struct cluster *cl)
{
	/* Brokers get one to two steps to apply a change. Steps keep the result stable in a burst. */
	const dur_ms step = 10000;
	const int64_t changed = cl->last_activity.ms;

	if (cluster_is_stale(cl) || cl->controller_fact.know != KNOW_PRESENT ||
	    topic_count(&cl->totals, PT_OFFLINE) > 0 || topic_count(&cl->totals, PT_UNDER) > 0 ||
	    topic_count(&cl->totals, PT_MOVING) > 0)
		return (mono_ms){ 0 };
	if (topic_count(&cl->totals, PT_DIFFERS) > 0 || cl->n_md_only > 0 || cl->controller_polls > 0 ||
	    cl->controller_denials > 0 || cl->foreign_id != NULL)
		return (mono_ms){ 0 };
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks != NULL && !is_quiet(cl->brokers[i]->disks))
			return (mono_ms){ 0 };
	return (mono_ms){ changed == 0 ? 1 : (changed / step + 2) * step };
}

bool cluster_has_left_zookeeper(const struct cluster *cl)
{
	if (!cl->zk.loaded_once || cl->controller_fact.know != KNOW_PRESENT || cl->controller.kraft_epoch <= 0 ||
		!cluster_brokers_are_known(cl))
		return false;
	bool has_registered = false;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!br->up && ids_has(cl->listed_brokers.v, cl->listed_brokers.n, br->id))
			return true;
		has_registered |= br->up;
	}
	return !has_registered;
}

bool cluster_controller_may_be_random(const struct cluster *cl)
{
	for (size_t i = 0; behaviour_of(cl)->hides_zookeeper && i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.is_migrating)
			return true;
	return false;
}

bool cluster_may_be_migrating(const struct cluster *cl)
{
	return cluster_in_migration(cl) || cluster_controller_may_be_random(cl);
}

bool cluster_in_migration(const struct cluster *cl)
{
	if (cl->controller_fact.know == KNOW_PRESENT)
		return cl->zk.controller_persistent || cl->controller.kraft_epoch > 0;
	if (cl->controller_fact.know == KNOW_ABSENT)
		return false;
	return cl->zk.migration_fact.know == KNOW_UNREADABLE || cluster_migration_has_begun(cl);
}

bool cluster_migration_has_begun(const struct cluster *cl)
{
	return cl->zk.migration_fact.know == KNOW_PRESENT && cl->zk.migration.kraft_offset >= 0;
}
