/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether topics may be deleted, and what would block their deletion. */
#include "deletion_check.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "core/change/address_map.h"
#include "core/change/intents.h"
#include "core/cluster/health.h"
#include "core/configs/retention.h"
#include "core/deletion/deletion.h"
#include "core/pattern/policy.h"
#include "deletion_use.h"

struct deletion_checker {
	void (*check_way)(struct check *, enum topic_standing);
	struct zk_move *entries; /* of /admin/reassign_partitions, sorted by topic */
	size_t n_entries;
	struct deletion_use use;
};

/* ---- one topic ---- */

/* Brokers don't list a topic that is queued for deletion either. */
static void say_gone(struct check *ck)
{
	if (!behaviour_of(ck->cl)->hides_topics)
		check_error(ck, "gone", "The topic no longer exists. Remove it from the selection.")
			->text_of_many =
			"These topics no longer exist. Remove them from the selection.";
	else
		check_error(ck, "gone",
			"The brokers no longer list the topic. Remove it from the selection.")
			->text_of_many =
			"The brokers no longer list these topics. Remove them from the selection.";
}

/* False: this is not the topic that was selected, so no other rule applies. */
static bool check_same(struct check *ck, const struct topic *tp)
{
	if (tp == NULL || tp->node.know == KNOW_ABSENT) {
		say_gone(ck);
		return false;
	}
	if (tp->node.know == KNOW_UNREADABLE) {
		check_error(ck, "unread",
			"Can't read the topic's node in ZooKeeper, so kafops can't tell whether it "
			"is the topic you selected: %s.",
			why_text(tp->why));
		return false;
	}
	if (!identity_is_known(&tp->identity) || !identity_is_known(&ck->item->identity)) {
		check_error(ck, "unread",
			"kafops has not read the topic's node in ZooKeeper yet. Try again in a "
			"moment.");
		return false;
	}
	if (!topic_is(tp, &ck->item->identity)) {
		check_error(ck, "recreated",
			"The topic was deleted and recreated after you selected it. If you still "
			"want to delete it, select it again.")
			->text_of_many =
			"These topics were deleted and recreated after you selected them. If you "
			"still want to delete them, select them again.";
		return false;
	}
	if (tp->n_parts != ck->item->n_partitions)
		check_warn(ck, "changed",
			"Had %u partition%s when you selected it, and has %zu now.",
			(unsigned)ck->item->n_partitions, ck->item->n_partitions == 1 ? "" : "s",
			tp->n_parts);
	return true;
}

/* Without ZooKeeper, the last Metadata may be older than the request. */
static bool is_queued(const struct topic *tp, const struct deletion *de, wall_ms now)
{
	return tp->deleting ||
		(de != NULL && de->is_accepted && !deletion_state_is_end(de->state) &&
			topic_is(tp, &de->identity) && now.ms - de->marked_at.ms < INTENT_HOLDS_MS);
}

static void skip_queued(struct check *ck, const struct deletion *de)
{
	bool has_time = de != NULL && de->marked_at.ms != 0, waits = de != NULL && *de->why;
	struct finding *fi = check_info(ck, "already-queued",
		"Already queued for deletion%s%s%s%s. kafops doesn't request the deletion again.",
		has_time ? " since " : "", has_time ? UNITS_MOMENT(de->marked_at, ck->fa->now) : "",
		waits ? ", waiting: " : "", waits ? de->why : "");

	fi->skips = fi->is_volatile = true;
}

/* A paused broker may read an old request only now. The request has only the topic's name. */
static void check_asked(struct check *ck)
{
	const struct earlier_request *as = &ck->item->earlier;
	char at[UNITS_TEXT_MAX], where[32] = "A broker";

	if (as->id == 0)
		return;
	if (as->broker != BROKER_NONE)
		str_printf(where, sizeof(where), "Broker %d", (int)as->broker);
	check_warn(ck, "asked-before",
		"%s already requested this deletion at %s (journal %016llx), outcome unknown. %s "
		"may still execute that request, even on a new topic with the same name.",
		as->by, units_moment(at, as->at, ck->fa->now), (unsigned long long)as->id, where)
		->is_volatile = true;
}

static const char *cancel_advice(struct check *ck, const struct topic *tp, int32_t partition)
{
	struct replica_name moving = { tp->name, partition, BROKER_NONE };
	const char *run = cluster_run_of(ck->cl, moving);

	if (run)
		return arena_printf(
			ck->out.text, ", or cancel its run: kafops reassign --cancel %s", run);
	if (kafka_lacks_move_api(ck->cl))
		return ".";
	return ", or cancel it first: kafops reassign --cancel --reassignment-json-file PLAN.json";
}

/* A deletion would leave the move behind in the controller and on the disks. */
static void check_moving(struct check *ck, const struct topic *tp)
{
	const struct deletion_checker *own = ck->own;
	size_t at;
	struct ids moving = { NULL, 0 }, entries = { NULL, 0 };

	for (size_t i = 0; i < tp->n_parts; i++)
		if ((tp->parts[i].flags & PT_MOVING) ||
			cluster_listed_move(ck->cl, tp->name, tp->parts[i].id))
			ids_add(&moving, tp->parts[i].id);
	at = lower_bound(i, own->n_entries, topic_name_cmp(own->entries[i].topic, tp->name) < 0);
	for (; at < own->n_entries && str_same(own->entries[at].topic, tp->name); at++)
		ids_add(&entries, own->entries[at].partition);
	if (moving.n > 0 && behaviour_of(ck->cl)->deletes_at_once)
		check_warn(ck, "under-reassignment",
			"%s %s being reassigned. The deletion ends the reassignment, but doesn't "
			"remove its throttle.",
			check_ids(ck->out.text, "Partition", &moving), moving.n == 1 ? "is" : "are")
			->is_volatile = true;
	else if (moving.n > 0)
		check_error(ck, "under-reassignment",
			"%s %s being reassigned. Deleting the topic now would leave parts of the "
			"reassignment behind. Wait until it is done%s",
			check_ids(ck->out.text, "Partition", &moving), moving.n == 1 ? "is" : "are",
			cancel_advice(ck, tp, moving.v[0]))
			->is_volatile = true;
	else if (entries.n > 0)
		check_error(ck, "under-reassignment",
			"/admin/reassign_partitions still has an entry for %s. The next controller "
			"would apply it to a new topic with the same name. Remove the entry first.",
			check_ids(ck->out.text, "partition", &entries))
			->is_volatile = true;
	ids_fini(&moving);
	ids_fini(&entries);
}

static const char *blocker_text(struct check *ck, struct ids *brokers, bool is_dir)
{
	const struct broker *br = cluster_broker_find(ck->cl, brokers->v[0]);
	struct arena *ar = ck->out.text;
	const char *who = check_ids(ar, is_dir ? "broker" : "Broker", brokers), *path = NULL;
	size_t n = 0;

	if (!is_dir)
		return arena_printf(ar, "%s %s down.", who, brokers->n == 1 ? "is" : "are");
	if (brokers->n > 1)
		return arena_printf(ar, "Log dirs on %s are offline.", who);
	for (size_t i = 0; br != NULL && br->disks != NULL && i < br->disks->n_dirs; i++)
		if (disk_dir_is_offline(&br->disks->dirs[i]) && n++ == 0)
			path = br->disks->dirs[i].path;
	return n == 1 ? arena_printf(ar, "Log dir %s on %s is offline.", path, who)
		      : arena_printf(ar, "A log dir on %s is offline.", who);
}

/* Replicas in offline log dirs (`is_dir`), or on brokers that are down. */
static void check_blocked(struct check *ck, const struct topic *tp, bool is_dir)
{
	struct ids brokers = { NULL, 0 };
	struct finding *fi;
	const char *cause;
	size_t n = 0;

	for (size_t i = 0; i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++) {
			const struct reported_state *re = tp->parts[i].reported;
			int32_t id = tp->parts[i].ids[j];
			bool is_down = cluster_broker_alive(ck->cl, id) == KNOW_ABSENT;
			bool is_offline = re != NULL && ids_has(re->offline, re->n_offline, id);

			if (is_dir ? is_offline && !is_down : is_down) {
				ids_add(&brokers, id);
				n++;
			}
		}
	if (n == 0)
		return;
	cause = blocker_text(ck, &brokers, is_dir);
	fi = check_warn(ck, is_dir ? "replica-on-offline-dir" : "replica-on-dead-broker",
		"%s The deletion will wait for the %zu replica%s there.", cause, n,
		n == 1 ? "" : "s");
	fi->cause = cause;
	fi->brokers = brokers;
	fi->n_replicas = n;
}

/*
 * A broker renames the folder of a deleted partition to NAME-PARTITION.<32 digits>-delete. Up to
 * Kafka 2.2.1 that name may be too long for a file, and the broker takes the log dir offline.
 */
enum { RENAMED_ADDS = 41, FILE_NAME_MAX = 255 };

static void check_length(struct check *ck, const struct topic *tp)
{
	struct ids unsure = { NULL, 0 };
	int32_t most = 0;
	char digits[16];

	for (size_t i = 0; i < tp->n_parts; i++)
		most = tp->parts[i].id > most ? tp->parts[i].id : most;
	str_printf(digits, sizeof(digits), "%d", (int)most);
	if (strlen(tp->name) + strlen(digits) + RENAMED_ADDS <= FILE_NAME_MAX)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++)
			if (broker_may_fail_long_names(
				    cluster_broker_find(ck->cl, tp->parts[i].ids[j])))
				ids_add(&unsure, tp->parts[i].ids[j]);
	if (unsure.n > 0)
		check_warn(ck, "long-name",
			"With Kafka 2.2.1 or older, deleting this topic takes log dirs offline on "
			"%s: the name's length (%zu) plus the digits of the highest partition "
			"number (%zu) is more than %d. Delete it only if these brokers run Kafka "
			"2.2.2 or newer.",
			check_ids(ck->out.text, "broker", &unsure), strlen(tp->name),
			strlen(digits), FILE_NAME_MAX - RENAMED_ADDS);
	else
		check_info(ck, "long-name",
			"The name is too long for Kafka 2.2.1 or older, but all brokers of this "
			"topic are newer: their inter.broker.protocol.version is 2.3 or higher.");
	ids_fini(&unsure);
}

/* The controller deletes only the assigned replicas. */
static void check_orphans(struct check *ck, const struct topic *tp)
{
	struct ids brokers = { NULL, 0 };

	for (size_t i = 0; i < ck->cl->n_brokers; i++) {
		const struct broker *br = ck->cl->brokers[i];
		size_t n = 0;
		const struct disk_replica *v =
			br->disks ? disks_topic(br->disks, tp->name, &n) : NULL;

		for (size_t j = 0; j < n; j++)
			if (v[j].is_orphan)
				ids_add(&brokers, br->id);
	}
	if (brokers.n > 0)
		check_warn(ck, "orphan-stays",
			"The deletion doesn't remove the orphan replicas on %s. They can expose "
			"data: a new topic with this name may serve their records. View 6 or "
			"`kafops dirs --replicas` lists them.",
			check_ids(ck->out.text, "broker", &brokers))
			->is_volatile = true;
	ids_fini(&brokers);
}

static void check_tiered(struct check *ck, const struct topic *tp)
{
	enum know remote = topic_remote_data(ck->cl, tp);

	if (remote == KNOW_PRESENT)
		check_warn(ck, "remote-data",
			"Tiered storage is on, so the remote data is deleted too. The size counts "
			"only local data.");
	else if (remote == KNOW_UNKNOWN)
		check_warn(ck, "remote-data",
			"remote.storage.enable is unknown. If it is on, the remote data is deleted "
			"too. The size counts only local data.");
}

/* No error: a KRaft controller also accepts DELETE on the cluster, which no broker reports. */
static void check_right(struct check *ck, const struct topic *tp)
{
	if (tp->may_delete == KNOW_ABSENT && !ck->cm->ops->to_zookeeper)
		check_warn(ck, "no-delete-right",
			"This login lacks the right DELETE on the topic, so Kafka will refuse%s. "
			"Ask for that ACL, or use another login.",
			behaviour_of(ck->cl)->deletes_at_once
				? ", unless the login has ALL on the cluster"
				: "");
}

static void check_standing(struct check *ck, const struct topic *tp, const struct deletion *de)
{
	const struct deletion_checker *own = ck->own;
	bool was_elected = topic_count(&tp->counts, PT_NO_STATE) != tp->n_parts;

	/* Brokers delete a topic whose name is only odd, if they know the topic. */
	if (!topic_name_is_legal(tp->name) &&
		(ck->cm->ops->to_zookeeper || !was_elected || strlen(tp->name) > TOPIC_NAME_MAX))
		check_error(ck, "illegal-name",
			"Kafka doesn't allow this topic name, so it can't delete the topic. Remove "
			"it from the selection. Its node in ZooKeeper was created by hand.");
	else if (de && !deletion_state_is_end(de->state) && (de->acts & DELETION_ACT_PUT_MARKER))
		own->check_way(ck, TOPIC_MARKER_REMOVED);
	else
		own->check_way(ck, was_elected ? TOPIC_KNOWN : TOPIC_NEVER_ELECTED);
}

static void check_topic(struct check *ck, const struct topic *tp)
{
	const struct deletion *de = ck->fa->ds ? deletions_find(ck->fa->ds, ck->item->name) : NULL;
	struct deletion_checker *own = ck->own;

	ck->item->has_rates = false;
	ck->item->newest.state = NEWEST_UNKNOWN;
	if (!check_same(ck, tp))
		return;
	if (is_queued(tp, de, ck->fa->now)) {
		skip_queued(ck, de);
		return;
	}
	check_right(ck, tp);
	check_asked(ck);
	check_moving(ck, tp);
	if (!behaviour_of(ck->cl)->deletes_at_once) { /* in KRaft mode, nothing blocks a deletion */
		check_blocked(ck, tp, false);
		check_blocked(ck, tp, true);
		check_standing(ck, tp, de);
		check_length(ck, tp);
		check_orphans(ck, tp);
	}
	check_tiered(ck, tp);
	deletion_check_use(ck, &own->use, tp);
}

/* ---- all topics ---- */

/* delete.topic.enable elsewhere than where the controller is counts after the next election. */
static void check_enabled(struct check *ck)
{
	const struct cluster *cl = ck->cl;
	int32_t controller =
		cl->controller_fact.know == KNOW_PRESENT ? cl->controller.broker : BROKER_NONE;
	int8_t may_delete = broker_may_delete(cluster_broker_find(cl, controller));
	struct ids others = { NULL, 0 };

	/* Only the value on a KRaft controller counts, and no broker reports that. */
	if (behaviour_of(cl)->has_quorum)
		return;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->id != controller && cl->brokers[i]->up &&
			broker_may_delete(cl->brokers[i]) == 0)
			ids_push(&others, cl->brokers[i]->id);
	if (may_delete == 0)
		check_error(ck, "deletion-disabled",
			"delete.topic.enable is false on the controller (broker %d), so it would "
			"refuse the request. Set it to true there and restart that broker.",
			(int)controller);
	else if (controller != BROKER_NONE && may_delete < 0)
		check_info(ck, "deletion-enabled-unknown",
			"Can't read delete.topic.enable on the controller (broker %d). If it is "
			"off, the request will be refused.",
			(int)controller);
	if (others.n > 0)
		check_warn(ck, "deletion-disabled",
			"delete.topic.enable is false on %s. If %s becomes the controller before "
			"the deletion is done, the topics stay or come back empty.",
			check_ids(ck->out.text, "broker", &others),
			others.n == 1 ? "it" : "one of them");
	ids_fini(&others);
}

/* One warning for each broker or log dir, however many topics it has. */
static void check_strays(struct check *ck)
{
	struct strays strays = { 0 };

	for (size_t i = 0; i < ck->cm->n_items; i++)
		strays_add_topic(&strays, ck->out.text, ck->cl,
			cluster_topic_find(ck->cl, ck->cm->items[i].topic));
	for (size_t i = 0; i < strays.n; i++) {
		const struct broker *br = cluster_broker_find(ck->cl, strays.v[i].broker);

		/* The map refuses the deletion, and the broker may well answer. */
		if (br && br->link.map == LINK_MAP_WRONG)
			continue;
		check_warn(ck, "stray-folders",
			"%s%s Afterwards, view 4 and `kafops deletions` show what to do.",
			br && map_lacks(ck->cl, br)
				? arena_printf(
					  ck->out.text, "The address map lacks broker %d. ", br->id)
				: "",
			stray_warning(ck->out.text, &strays.v[i]));
	}
}

static int entry_cmp(const void *a, const void *b)
{
	const struct zk_move *x = a, *y = b;

	return topic_name_cmp(x->topic, y->topic);
}

/* Says once what brokers alone don't show. */
static void check_limits(struct check *ck)
{
	bool has_ids = true;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		const struct topic *tp = cluster_topic_find(ck->cl, ck->cm->items[i].topic);

		has_ids &= tp == NULL || !identity_is_guessed(&tp->identity);
	}
	if (!has_ids)
		check_info(ck, "no-topic-id",
			"The brokers report no topic ids (they need Kafka 2.8). If a topic was "
			"deleted and recreated after you selected it, kafops may not notice.");
	if (!cluster_shows_moves(ck->cl))
		check_warn(ck, "reassignments-unknown",
			"Can't check whether a partition is being reassigned: %s. Deleting its "
			"topic would leave parts of the reassignment behind.",
			ck->cl->reassigning_why != NULL
				? ck->cl->reassigning_why
				: "the controller doesn't list reassignments");
}

void deletion_check(struct check *ck, void (*check_way)(struct check *, enum topic_standing))
{
	struct deletion_checker own = { .check_way = check_way };

	if (ck->cm->n_items == 0) {
		check_error(ck, "nothing",
			ck->cm->n_left_out > 0 ? "All selected topics are left out."
					       : "No topic is selected.");
		return;
	}
	check_enabled(ck);
	if (behaviour_of(ck->cl)->deletes_at_once)
		check_strays(ck);
	else
		check_limits(ck);
	if (cluster_auto_creates(ck->cl) == KNOW_PRESENT)
		check_warn(ck, "auto-create-enabled",
			"auto.create.topics.enable is on: a client that asks for a deleted topic "
			"can create it again, empty and with default settings.");
	if (ck->out.words.cluster != NULL)
		check_info(ck, "many-topics",
			"More than %u topics or %u %% of the partitions, so you confirm the "
			"cluster, too.",
			ck->fa->po->many_topics, ck->fa->po->many_percent);
	if (ck->cl->zk.reassign_fact.know == KNOW_PRESENT && ck->cl->zk.reassign.n > 0) {
		own.n_entries = ck->cl->zk.reassign.n;
		own.entries = mem_dup(ck->cl->zk.reassign.v, own.n_entries * sizeof(*own.entries));
		qsort(own.entries, own.n_entries, sizeof(*own.entries), entry_cmp);
	}
	ck->own = &own;
	check_items(ck, check_topic, "All selected topics are already queued for deletion.");
	deletion_sum_up_use(ck, &own.use);
	ck->own = NULL;
	mem_free(&own.entries);
}

struct command_words deletion_confirmation(const struct command *cm, const struct command_facts *fa,
	struct arena *ar, const char *effect, const char *verb)
{
	struct command_totals sum = command_totals(cm);
	struct command_words words = { .cluster = NULL };
	bool is_one = cm->n_items == 1;

	words.effect = arena_printf(ar, "%s %s; %s, %s%s%s", effect, command_names(ar, cm),
		str_counted(ar, sum.partitions, "partition"),
		str_counted(ar, sum.replicas, "replica"), sum.bytes >= 0 ? ", " : "",
		sum.bytes >= 0 ? command_size_text(ar, &sum) : "");
	words.question = arena_printf(ar,
		is_one ? "Type the topic's name to %s it: " : "Type how many topics to %s: ", verb);
	words.answer_name = is_one ? "the topic's name" : "the number of topics";
	words.answer = is_one ? cm->items[0].name : arena_printf(ar, "%zu", cm->n_items);
	if (is_one)
		words.part = name_part_of(fa->cl, words.answer, ar);
	if (words.part.text) {
		words.question = arena_printf(ar, "Type %s to %s it: ", words.part.text, verb);
		words.answer_name = words.part.text;
	}
	if (policy_is_many(fa->po, cm->n_items, sum.partitions, fa->cl->n_partitions))
		words.cluster = command_cluster_name(ar, fa);
	return words;
}

const char *deletion_shown(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, it->topic);

	if (behaviour_of(cl)->hides_topics && !topic_is(tp, &it->identity))
		return arena_printf(ar, "%s: no answer, but the brokers no longer list the topic",
			command_done(&command_delete_topics, cl, true));
	if (!cluster_lists_all_topics(cl))
		return NULL;
	if (tp == NULL || topic_replaces(tp, &it->identity))
		return "queued for deletion and already deleted: no answer, but the topic no "
		       "longer exists in ZooKeeper";
	if (tp->deleting && cluster_deletion_queue(cl, NULL) == KNOW_PRESENT)
		return "queued for deletion: no answer, but the deletion marker is in ZooKeeper";
	return NULL;
}
