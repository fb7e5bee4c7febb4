/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What is looked at of each topic that is to be deleted: whether it is the one that was chosen, may be deleted at all,
 * and what would keep its deletion from going on.
 */
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/select/choice.h"
#include "command_parts.h"
#include "core/deletion/deletion.h"
#include "core/cluster/disks.h"
#include "core/zookeeper/ids.h"
#include "core/pattern/policy.h"
#include "core/cluster/tool_command.h"

struct target {
	const struct command_topic *ct;
	const struct topic *tp;
};

static size_t count_of(const struct topic *tp, unsigned flag)
{
	return tp->counts.by_flag[__builtin_ctz(flag)];
}

/* ---- the one that was chosen ---------------------------------------------------------------------- */

/* False: of this one nothing more can be said. */
static bool check_same(struct check *ck, const struct target *ta)
{
	const char *name = ta->ct->name;

	if (ta->tp == NULL || ta->tp->node.know == KNOW_ABSENT) {
		check_say(ck, SEVERITY_ERROR, "gone", name, "The topic no longer exists. Remove it from the selection.");
		check_say_of_many(ck, "These topics no longer exist. Remove them from the selection.");
		return false;
	}
	if (ta->tp->node.know == KNOW_UNREADABLE) {
		check_say(ck, SEVERITY_ERROR, "unread", name, "Can't read the topic's node in ZooKeeper, so kafops can't tell whether it is the topic you selected: %s.", why_text(ta->tp->why));
		return false;
	}
	if (ta->tp->czxid == 0 || ta->ct->czxid == 0) {
		check_say(ck, SEVERITY_ERROR, "unread", name, "kafops has not read the topic's node in ZooKeeper yet. Try again in a moment.");
		return false;
	}
	if (ta->tp->czxid != ta->ct->czxid) {
		check_say(ck, SEVERITY_ERROR, "recreated", name, "The topic was deleted and recreated after you selected it. If you still want to delete it, select it again.");
		check_say_of_many(ck, "These topics were deleted and recreated after you selected them. If you still want to delete them, select them again.");
		return false;
	}
	if (ta->tp->n_parts != ta->ct->n_partitions)
		check_say(ck, SEVERITY_WARNING, "changed", name, "Had %u partition%s when you selected it, and has %zu now.", (unsigned)ta->ct->n_partitions,
			  ta->ct->n_partitions == 1 ? "" : "s", ta->tp->n_parts);
	return true;
}

static void check_queued(struct check *ck, const struct target *ta)
{
	const struct deletion *de = ck->ds != NULL ? deletions_find(ck->ds, ta->ct->name) : NULL;
	struct strbuf text;
	char since[UNITS_TEXT_MAX];

	strbuf_init(&text);
	if (de != NULL && de->marked_at.ms != 0)
		strbuf_printf(&text, " since %s", units_moment(since, de->marked_at, ck->now));
	if (de != NULL && de->why[0] != '\0')
		strbuf_printf(&text, ", waiting: %s", de->why);
	check_mention(ck, SEVERITY_INFO, "already-queued", ta->ct->name, "Already queued for deletion%s. kafops doesn't request the deletion again.", text.s);
	strbuf_fini(&text);
}

/* A broker that was paused, or is slow, may read it only now; and it names the topic, not which one of that name. */
static void check_asked(struct check *ck, const struct target *ta)
{
	const struct command_asked *as = &ta->ct->asked;
	char at[UNITS_TEXT_MAX], where[32] = "A broker";

	if (!command_topic_is_asked(ta->ct, ck->now))
		return;
	if (as->broker != BROKER_NONE)
		str_printf(where, sizeof(where), "Broker %d", (int)as->broker);
	check_mention(ck, SEVERITY_WARNING, "asked-before", ta->ct->name,
		      "%s already requested this deletion at %s (journal %016llx), outcome unknown. %s may still execute that request, even on a new topic with the same name.",
		      as->by, units_moment(at, as->at, ck->now), (unsigned long long)as->id, where);
}

/* ---- may it be deleted ------------------------------------------------------------------------------ */

static void check_allowed(struct check *ck, const struct target *ta)
{
	const char *name = ta->ct->name, *rule;
	bool is_internal = ta->tp->internal || topic_is_internal(name), by_hand = ta->ct->by_hand;
	enum protection pr = policy_protection(ck->po, name, &rule);
	char *text;

	if (is_internal && !(by_hand && ck->po->internal_by_hand)) {
		text = choice_why_text(ck->po, name, by_hand, CHOICE_INTERNAL);
		check_say(ck, SEVERITY_ERROR, "internal", name, "%s", text);
		mem_free(&text);
	} else if (is_internal) {
		check_say(ck, SEVERITY_WARNING, "internal", name, "Kafka itself stores its data in this topic.");
	}
	if (pr > PROTECTION_NONE && !(by_hand && (pr == PROTECTION_DEFAULT || ck->po->protected_by_hand))) {
		text = choice_why_text(ck->po, name, by_hand, CHOICE_PROTECTED);
		check_say(ck, SEVERITY_ERROR, "protected", name, "%s", text);
		mem_free(&text);
	} else if (pr > PROTECTION_NONE) {
		check_say(ck, SEVERITY_WARNING, "protected", name, "Protected by %s (%s).", pr == PROTECTION_DEFAULT ? "default" : "the profile", rule);
	}
}

static const char *reassigning_at(const void *list, size_t i)
{
	return ((const struct reassigning_list *)list)->v[i].topic;
}

static const char *asked_at(const void *list, size_t i)
{
	return ((const struct zk_move *const *)list)[i]->topic;
}

static int asked_cmp(const void *a, const void *b)
{
	return topic_name_cmp((*(const struct zk_move *const *)a)->topic, (*(const struct zk_move *const *)b)->topic);
}

/* /admin/reassign_partitions by topic, once for all of them: it may name as many partitions as there are. */
static void index_asked(struct check *ck)
{
	const struct zk_reassign *re = &ck->cl->reassign;

	if (ck->cl->reassign_fact.know != KNOW_PRESENT || re->n == 0 || ck->cm->n_topics == 0)
		return;
	ck->asked = mem_array(re->n, sizeof(*ck->asked));
	for (ck->n_asked = 0; ck->n_asked < re->n; ck->n_asked++)
		ck->asked[ck->n_asked] = &re->v[ck->n_asked];
	qsort(ck->asked, ck->n_asked, sizeof(*ck->asked), asked_cmp);
}

/* Its partitions that move, by the topic node and by the controller's own word. */
static void moves_of(const struct cluster *cl, const struct topic *tp, struct ids *out)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		if ((tp->parts[i].flags & PT_MOVING) || tp->parts[i].n_adding + tp->parts[i].n_removing > 0)
			ids_add(out, tp->parts[i].id);
	if (cl->reassigning_fact.know != KNOW_PRESENT)
		return;
	for (size_t i = names_place(&cl->reassigning, cl->reassigning.n, reassigning_at, tp->name, NULL);
	     i < cl->reassigning.n && strcmp(cl->reassigning.v[i].topic, tp->name) == 0; i++)
		ids_add(out, cl->reassigning.v[i].as.partition);
}

static void asked_moves_of(const struct check *ck, const struct topic *tp, struct ids *out)
{
	size_t i = names_place(ck->asked, ck->n_asked, asked_at, tp->name, NULL);

	for (; i < ck->n_asked && strcmp(ck->asked[i]->topic, tp->name) == 0; i++)
		ids_add(out, ck->asked[i]->partition);
}

/*
 * A deletion would go through, and leave the move in the controller and on the disks. The tool of 2.6 is the first
 * that can cancel; without --preserve-throttles it takes the throttles of every other move away, too.
 */
static void check_moving(struct check *ck, const struct target *ta)
{
	struct ids moving = { NULL, 0 }, asked = { NULL, 0 };
	struct strbuf text, server;

	moves_of(ck->cl, ta->tp, &moving);
	asked_moves_of(ck, ta->tp, &asked);
	strbuf_init(&text);
	ids_sort(&moving);
	ids_sort(&asked);
	check_put_ids(&text, moving.n > 0 ? &moving : &asked);
	strbuf_init(&server);
	tool_put_server(&server, ck->cl, BROKER_NONE);
	if (moving.n > 0)
		check_mention(ck, SEVERITY_ERROR, "under-reassignment", ta->tp->name,
			      "Partition%s %s %s being reassigned. Deleting the topic now would leave parts of the reassignment behind. Wait until it is done, or cancel it first. "
			      "PLAN.json is the plan of the reassignment (Kafka 2.6 or later): kafka-reassign-partitions --bootstrap-server %s --cancel --preserve-throttles "
			      "--reassignment-json-file PLAN.json",
			      moving.n == 1 ? "" : "s", text.s, moving.n == 1 ? "is" : "are", server.s);
	else if (asked.n > 0)
		check_mention(ck, SEVERITY_ERROR, "under-reassignment", ta->tp->name,
			      "/admin/reassign_partitions still has an entry for partition%s %s. The next controller would apply it to a new topic with the same name. Remove the entry first.",
			      asked.n == 1 ? "" : "s", text.s);
	strbuf_fini(&server);
	strbuf_fini(&text);
	ids_fini(&moving);
	ids_fini(&asked);
}

/* ---- will it go --------------------------------------------------------------------------------------- */

struct held {
	struct ids dead, dirs;
	size_t n_dead, n_dirs;     /* replicas there */
};

static void held_of(const struct cluster *cl, const struct topic *tp, struct held *he)
{
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];

		for (size_t j = 0; j < pt->n_replicas; j++) {
			if (cluster_broker_alive(cl, pt->ids[j]) == KNOW_ABSENT) {
				ids_add(&he->dead, pt->ids[j]);
				he->n_dead++;
			} else if (pt->reported != NULL && ids_has(pt->reported->offline, pt->reported->n_offline, pt->ids[j])) {
				ids_add(&he->dirs, pt->ids[j]);
				he->n_dirs++;
			}
		}
	}
	ids_sort(&he->dead);
	ids_sort(&he->dirs);
}

/* "Log dir /data/d2 on broker 3 is offline."; where there may be more than one, "Log dirs on brokers 3, 4 are offline." Allocated. */
static char *offline_dirs(const struct cluster *cl, const struct ids *brokers)
{
	const struct broker *br = brokers->n == 1 ? cluster_broker_find(cl, brokers->v[0]) : NULL;
	const char *path = NULL;
	struct strbuf text;
	size_t n = 0;
	char *cause;

	for (size_t i = 0; br != NULL && br->disks != NULL && i < br->disks->n_dirs; i++)
		if (disk_dir_is_offline(&br->disks->dirs[i]) && n++ == 0)
			path = br->disks->dirs[i].path;
	strbuf_init(&text);
	if (n == 1) {
		strbuf_printf(&text, "Log dir %s on broker %d is offline.", path, (int)brokers->v[0]);
	} else if (brokers->n == 1) {
		strbuf_printf(&text, "A log dir on broker %d is offline.", (int)brokers->v[0]);
	} else {
		strbuf_put(&text, "Log dirs on brokers ");
		check_put_ids(&text, brokers);
		strbuf_put(&text, " are offline.");
	}
	cause = strbuf_take(&text);
	strbuf_fini(&text);
	return cause;
}

static char *dead_brokers(const struct ids *brokers)
{
	struct strbuf text;
	char *cause;

	strbuf_init(&text);
	strbuf_put(&text, brokers->n == 1 ? "Broker " : "Brokers ");
	check_put_ids(&text, brokers);
	strbuf_put(&text, brokers->n == 1 ? " is down." : " are down.");
	cause = strbuf_take(&text);
	strbuf_fini(&text);
	return cause;
}

static void check_held(struct check *ck, const struct target *ta)
{
	struct held he = { .n_dead = 0 };

	held_of(ck->cl, ta->tp, &he);
	if (he.dead.n > 0)
		check_say_held(ck, "replica-on-dead-broker", ta->tp->name, dead_brokers(&he.dead), &he.dead, he.n_dead);
	if (he.dirs.n > 0)
		check_say_held(ck, "replica-on-offline-dir", ta->tp->name, offline_dirs(ck->cl, &he.dirs), &he.dirs, he.n_dirs);
	ids_fini(&he.dead);
	ids_fini(&he.dirs);
}

/* ---- long names --------------------------------------------------------------------------------------- */

/*
 * The folder of a deleted partition is renamed to NAME-PARTITION.<32 hexadecimal digits>-delete. Up to Kafka 2.2.1 that may be longer than the 255
 * characters a file name can have: the rename fails, and the broker takes the whole log dir offline. Fixed in 2.2.2 and 2.3.0.
 */
enum { RENAMED_ADDS = 41, FILE_NAME_MAX = 255 };

/* Reads digits, at most 1,000; leaves *s behind them. */
static int read_number(const char **s)
{
	int n = 0;

	for (; **s >= '0' && **s <= '9'; (*s)++)
		n = n < 1000 ? n * 10 + (**s - '0') : n;
	return n;
}

/* "2.8-IV1". A broker can't speak a protocol that is newer than itself, so inter.broker.protocol.version is the least that its version can be. */
static bool is_after_2_2(const struct broker *br)
{
	const char *value = br != NULL ? broker_setting(br, "inter.broker.protocol.version") : NULL;
	int major = value != NULL ? read_number(&value) : 0;

	return major > 2 || (major == 2 && *value++ == '.' && read_number(&value) > 2);
}

static void check_length(struct check *ck, const struct target *ta)
{
	const struct topic *tp = ta->tp;
	struct ids unsure = { NULL, 0 };
	struct strbuf text;
	int32_t most = 0;
	char digits[16];

	for (size_t i = 0; i < tp->n_parts; i++)
		most = tp->parts[i].id > most ? tp->parts[i].id : most;
	str_printf(digits, sizeof(digits), "%d", (int)most);
	if (strlen(tp->name) + strlen(digits) + RENAMED_ADDS <= FILE_NAME_MAX)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		for (size_t j = 0; j < tp->parts[i].n_replicas; j++)
			if (!is_after_2_2(cluster_broker_find(ck->cl, tp->parts[i].ids[j])))
				ids_add(&unsure, tp->parts[i].ids[j]);
	ids_sort(&unsure);
	strbuf_init(&text);
	check_put_ids(&text, &unsure);
	if (unsure.n > 0)
		check_say(ck, SEVERITY_WARNING, "long-name", tp->name,
			  "With Kafka 2.2.1 or older, deleting this topic takes log dirs offline on broker%s %s: the name's length (%zu) plus the digits of the highest partition "
			  "number (%zu) is more than %d. Delete it only if these brokers run Kafka 2.2.2 or newer.", unsure.n == 1 ? "" : "s", text.s, strlen(tp->name),
			  strlen(digits), FILE_NAME_MAX - RENAMED_ADDS);
	else
		check_say(ck, SEVERITY_INFO, "long-name", tp->name,
			  "The name is too long for Kafka 2.2.1 or older, but all brokers of this topic are newer: their inter.broker.protocol.version is 2.3 or higher.");
	strbuf_fini(&text);
	ids_fini(&unsure);
}

/* Brokers don't know a topic none of whose partitions ever had a leader, nor one without partitions: the API answers 3. */
static bool was_never_elected(const struct topic *tp)
{
	return count_of(tp, PT_NO_STATE) == tp->n_parts;
}

/* The controller goes on with it, its marker was taken away, and brokers no longer list it: putting it again is all that can be done. */
static bool lacks_marker(const struct check *ck, const char *name)
{
	const struct deletion *de = ck->ds != NULL ? deletions_find(ck->ds, name) : NULL;

	return de != NULL && !deletion_state_is_end(de->state) && (de->acts & DELETION_ACT_PUT_MARKER) != 0;
}

/* Nobody would take it, and those chosen with it would stop there. Brokers let a name that is only odd be deleted, once they know it. */
static bool has_no_way(const struct check *ck, const struct target *ta)
{
	const char *name = ta->ct->name;

	return !topic_name_is_legal(name) &&
		(ck->cm->kind == COMMAND_MARK_TOPICS || was_never_elected(ta->tp) || strlen(name) > TOPIC_NAME_MAX);
}

static void check_way(struct check *ck, const struct target *ta)
{
	const struct cluster *cl = ck->cl;
	bool is_silent = cl->n_links_up == 0 && cl->asked_fact.know != KNOW_UNKNOWN;

	if (has_no_way(ck, ta)) {
		check_say(ck, SEVERITY_ERROR, "illegal-name", ta->ct->name,
			  "Kafka doesn't allow this topic name, so it can't delete the topic. Remove it from the selection. Its node in ZooKeeper was created by hand.");
		return;
	}
	if (lacks_marker(ck, ta->ct->name)) {
		if (ck->cm->kind == COMMAND_DELETE_TOPICS)
			check_say(ck, SEVERITY_ERROR, "marker-removed", ta->tp->name,
				  "The topic is being deleted, but its deletion marker was removed. Brokers no longer know the topic and would refuse. Write the marker again: press 4, open the topic, press a.");
		return;
	}

	if (ck->cm->kind == COMMAND_DELETE_TOPICS && was_never_elected(ta->tp))
		check_say(ck, SEVERITY_ERROR, "never-elected", ta->tp->name,
			  "No partition of this topic ever had a leader, so brokers don't know the topic and would refuse. Use the deletion marker instead: press z in the console's check.");
	if (ck->cm->kind == COMMAND_MARK_TOPICS && !is_silent && !was_never_elected(ta->tp))
		check_say(ck, SEVERITY_ERROR, "brokers-answer", ta->tp->name,
			  cl->n_links_up > 0 ? "The brokers answer, so delete the topic through Kafka, which checks your permissions: press D in the list of topics."
					     : "kafops doesn't know yet whether the brokers answer. Try again in a moment.");
}

/* ---- will it stay away ---------------------------------------------------------------------------------- */

static bool has_name(const char *const *v, size_t n, const char *name)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(v[i], name) == 0)
			return true;
	return false;
}

static bool creates_by_itself(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *value = broker_setting(cl->brokers[i], "auto.create.topics.enable");

		if (cl->brokers[i]->up && value != NULL && strcmp(value, "true") == 0)
			return true;
	}
	return false;
}

static void check_writers(struct check *ck, const struct target *ta)
{
	if (!has_name(ck->ap->active, ck->ap->n_active, ta->ct->name))
		return;
	if (creates_by_itself(ck->cl))
		check_say(ck, SEVERITY_WARNING, "auto-create", ta->ct->name,
			  "Still receives writes, and auto.create.topics.enable is on, so the topic may come back empty at once. Stop the producers first.");
	else
		check_say(ck, SEVERITY_WARNING, "last-writes", ta->ct->name, "Still receives writes: the last one was less than 10 s ago.");
}

/* ---- all -------------------------------------------------------------------------------------------------- */

/* True when it is to be sent. */
static bool check_topic(struct check *ck, const struct command_topic *ct)
{
	struct target ta = { ct, cluster_topic_find(ck->cl, ct->name) };

	if (!check_same(ck, &ta))
		return true;
	check_allowed(ck, &ta);
	if (ta.tp->deleting) {
		check_queued(ck, &ta);
		return false;
	}
	check_asked(ck, &ta);
	check_moving(ck, &ta);
	check_held(ck, &ta);
	check_way(ck, &ta);
	check_length(ck, &ta);
	check_writers(ck, &ta);
	return true;
}

void check_topics(struct check *ck)
{
	size_t n_left = 0;

	index_asked(ck);
	for (size_t i = 0; i < ck->cm->n_topics; i++)
		n_left += check_topic(ck, &ck->cm->topics[i]);
	mem_free(&ck->asked);
	if (ck->cm->n_topics > 0 && n_left == 0)
		check_say(ck, SEVERITY_ERROR, "nothing", NULL, "All selected topics are already queued for deletion.");
}
