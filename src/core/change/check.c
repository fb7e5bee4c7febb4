/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the check of a command, with the rules that apply to every command. */
#include "core/change/check.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/hash.h"
#include "consent.h"
#include "core/change/address_map.h"
#include "core/pattern/policy.h"
#include "guards.h"

struct finding *check_say(
	struct check *ck, enum severity sv, const char *kind, const char *fmt, ...)
{
	struct findings *fs = &ck->out;
	struct finding *fi = array_push(fs->v, fs->n, fs->cap);
	va_list ap;

	*fi = (struct finding){ .severity = sv, .kind = kind, .item = ck->item };
	if (ck->item != NULL)
		fi->topic = ck->names_topics ? ck->item->topic : ck->item->name;
	va_start(ap, fmt);
	fi->text = arena_vprintf(fs->text, fmt, ap);
	va_end(ap);
	fs->n_errors += sv == SEVERITY_ERROR;
	fs->n_warnings += sv == SEVERITY_WARNING;
	return fi;
}

const char *check_ids(struct arena *ar, const char *noun, struct ids *ids)
{
	ids_sort(ids);
	return arena_printf(ar, "%s%s %s", noun, ids->n == 1 ? "" : "s", ids_listed(ids, 8, ar));
}

const char *check_missing(struct check *ck, const struct fact *fact, const char *why)
{
	if (fact->know == KNOW_UNREADABLE)
		return arena_printf(ck->out.text, "can't be read: %s", why_text(why));
	return fact->know == KNOW_ABSENT ? "doesn't exist" : "has not been read yet";
}

void check_items(
	struct check *ck, void (*fn)(struct check *ck, const struct topic *tp), const char *nothing)
{
	size_t n_skipped = 0;

	for (size_t i = 0; i < ck->cm->n_items; i++) {
		ck->item = &ck->cm->items[i];
		if (ck->item->is_deselected) {
			check_say(ck, SEVERITY_INFO, "deselected", "Unselected by you.")->skips =
				true;
			nothing = "Nothing that can be changed is selected.";
			continue;
		}
		if (!item_is_blocked(ck->cm, ck->item, ck->cl))
			fn(ck, cluster_topic_find(ck->cl, ck->item->topic));
	}
	ck->item = NULL;
	for (size_t i = 0; i < ck->out.n; i++)
		n_skipped += ck->out.v[i].skips;
	if (n_skipped == ck->cm->n_items)
		check_error(ck, "nothing", "%s", nothing);
}

bool check_controller(struct check *ck, const char *task)
{
	const struct cluster *cl = ck->cl;
	const struct broker *br = cluster_broker_find(cl, cl->controller.broker);

	/* Any KRaft broker takes the request. Without a controller, the data is stale. */
	if (behaviour_of(cl)->forwards_changes)
		return true;
	if (cl->controller_fact.know == KNOW_UNREADABLE)
		check_error(ck, "no-controller",
			"Can't read /controller: %s. kafops doesn't know which broker is the "
			"controller.",
			why_text(cl->controller_why));
	else if (cl->controller_fact.know != KNOW_PRESENT)
		check_error(ck, "no-controller",
			"No broker is the controller, so no broker would %s. Find out why no "
			"controller is elected, then try again.",
			task);
	else if (!ck->cm->ops->to_zookeeper && br != NULL && br->link.state == LINK_FAILED)
		check_warn(ck, "controller-silent",
			"Can't connect to the controller (broker %d): %s. The request may fail.",
			br->id, br->link.error)
			->is_volatile = true;
	return cl->controller_fact.know == KNOW_PRESENT;
}

static void check_identity(struct check *ck)
{
	const char *expected = ck->fa->po->expected_cluster_id, *is = ck->cl->cluster_id;
	const char *refusal = map_refusal(ck->cl, ck->out.text);

	/* A broker that appears in the middle of a change only delays the next request. */
	if (refusal != NULL && (map_error(ck->cl) != NULL || !ck->cm->is_partly_sent))
		check_error(ck, "address-map", "%s", refusal);
	if (expected != NULL && (is == NULL || strcmp(expected, is) != 0))
		check_error(ck, "wrong-cluster",
			"The profile expects the cluster id %s, but this cluster's id is %s. Use "
			"the profile of this cluster.",
			expected, is != NULL ? is : "unknown");
	if (ck->cl->foreign_id != NULL && !ck->cm->ops->to_zookeeper)
		check_error(ck, "foreign-brokers",
			"The brokers that answer belong to another cluster (id %s). Check "
			"--bootstrap-server and --zookeeper.",
			ck->cl->foreign_id);
}

static void check_freshness(struct check *ck)
{
	struct evidence evidence = evidence_for(ck->cl, EVIDENCE_FOR_REQUEST);

	if (evidence.gap == GAP_UNPROBED)
		check_warn(ck, "freshness-unknown", PROBE_WARNING, evidence.reason);
	else if (evidence.gap == GAP_NO_QUORUM)
		check_error(ck, "zookeeper-read-only", "%s", evidence.advice);
	else if (evidence.gap)
		check_error(ck, "stale", "%s", evidence.advice);
}

static void check_migration(struct check *ck)
{
	if (!cluster_in_migration(ck->cl))
		return;
	if (ck->cm->ops->to_zookeeper)
		check_error(ck, "migration",
			"The cluster is migrating to KRaft. kafops writes nothing to ZooKeeper "
			"until the migration is done.");
	else
		check_warn(ck, "migration",
			"The cluster is migrating to KRaft. The KRaft controller gets the request, "
			"and the progress shown here may be wrong.");
}

static int finding_cmp(const void *a, const void *b)
{
	const struct finding *x = a, *y = b;
	int by_topic;

	if (x->severity != y->severity)
		return x->severity > y->severity ? -1 : 1;
	if (x->topic == NULL || y->topic == NULL)
		by_topic = (x->topic != NULL) - (y->topic != NULL);
	else
		by_topic = topic_name_cmp(x->topic, y->topic);
	if (by_topic != 0)
		return by_topic;
	return strcmp(x->kind, y->kind);
}

/* The title counts only what would be sent. A typed answer counts all items, so its title stays. */
static void retitle(struct check *ck)
{
	struct command rest = *ck->cm;

	for (size_t i = 0; i < ck->out.n; i++)
		rest.n_items -= ck->out.v[i].skips;
	if (rest.n_items < ck->cm->n_items && ck->out.words.answer == NULL)
		ck->out.words.title = rest.ops->words(&rest, ck->fa, ck->out.text).title;
}

struct findings command_check(const struct command *cm, const struct command_facts *fa)
{
	struct check ck = { .cm = cm, .cl = fa->cl, .fa = fa, .out.text = arena_new(0) };
	struct findings *fs = &ck.out;

	fs->words = cm->ops->words(cm, fa, fs->text);
	if (str_same(fs->words.cluster, ""))
		check_error(&ck, "cluster-unnamed",
			"You would have to type the cluster's name, but its name is unknown: "
			"/cluster/id %s. Repair the node, or use a profile.",
			check_missing(&ck, &fa->cl->cluster_id_fact, fa->cl->cluster_id_why));
	check_identity(&ck);
	check_freshness(&ck);
	check_migration(&ck);
	if (cm->ops->to_zookeeper && !behaviour_of(fa->cl)->has_znodes)
		check_error(&ck, "needs-zookeeper",
			behaviour_of(fa->cl)->hides_zookeeper
				? "This change writes to ZooKeeper, so it needs --zookeeper."
				: "This change writes to ZooKeeper, which this cluster doesn't "
				  "use.");
	else if (check_guards(&ck))
		cm->ops->check(&ck);
	retitle(&ck);
	check_consent(&ck);
	if (fs->n > 1)
		qsort(fs->v, fs->n, sizeof(*fs->v), finding_cmp);
	fs->digest = hash_text(HASH_START, cm->ops->name);
	for (size_t i = 0; i < cm->n_items; i++)
		fs->digest = hash_int(hash_text(fs->digest, cm->items[i].name),
			(int64_t)identity_hash(&cm->items[i].identity));
	for (size_t i = 0; i < fs->n; i++) {
		struct finding *fi = &fs->v[i];
		uint64_t kind = hash_text(hash_int(HASH_START, fi->severity), fi->kind);

		fi->digest = hash_text(hash_text(kind, fi->topic), fi->is_volatile ? "" : fi->text);
		fs->digest = hash_int(fs->digest, (int64_t)fi->digest);
	}
	return *fs;
}

struct findings command_left_out(const struct command *cm)
{
	struct check ck = { .out.text = arena_new(0) };

	for (size_t i = 0; i < cm->n_left_out; i++) {
		ck.item = &cm->left_out[i];
		if (ck.item->text != NULL)
			check_say(&ck,
				ck.item->state == ITEM_EXCLUDED ? SEVERITY_ERROR : SEVERITY_INFO,
				ck.item->reason, "%s", ck.item->text);
	}
	return ck.out;
}

void findings_fini(struct findings *fs)
{
	for (size_t i = 0; i < fs->n; i++)
		ids_fini(&fs->v[i].brokers);
	mem_free(&fs->v);
	mem_free(&fs->resets.options);
	harms_fini(&fs->harms);
	harms_fini(&fs->refused);
	arena_free(&fs->text);
	*fs = (struct findings){ .n = 0 };
}

const struct finding *findings_find(const struct findings *fs, const char *kind, const char *topic)
{
	for (size_t i = 0; i < fs->n; i++)
		if (str_same(fs->v[i].kind, kind) && str_same(fs->v[i].topic, topic))
			return &fs->v[i];
	return NULL;
}

const struct finding *findings_about(
	const struct findings *fs, enum severity sv, const char *name, size_t *n)
{
	struct finding first = { .severity = sv, .kind = "", .topic = name };
	size_t at = lower_bound(i, fs->n, finding_cmp(&fs->v[i], &first) < 0), end = at;

	while (end < fs->n && fs->v[end].severity == sv && str_same(fs->v[end].topic, name))
		end++;
	*n = end - at;
	return end > at ? &fs->v[at] : NULL;
}

enum warning_rank finding_rank(const struct finding *fi)
{
	static const struct {
		const char *kind;
		enum warning_rank rank;
	} ranks[] = {
		{ "last-writes", WARNS_OF_WRITES },
		{ "auto-create", WARNS_OF_WRITES },
		{ "program-state", WARNS_OF_STATE },
		{ "streams-state", WARNS_OF_STATE },
		{ "compacted", WARNS_OF_STATE },
		{ "needs-compaction", WARNS_OF_STATE },
		{ "protected", WARNS_OF_STATE },
		{ "reserved-name", WARNS_OF_STATE },
		{ "last-writes-unknown", WARNS_OF_UNKNOWN_WRITES },
		{ "consumer-groups", WARNS_OF_READERS },
		{ "consumer-groups-unknown", WARNS_OF_READERS },
	};

	if (fi->severity != SEVERITY_WARNING)
		return WARNS_OF_OTHER;
	for (size_t i = 0; i < sizeof(ranks) / sizeof(*ranks); i++)
		if (str_same(fi->kind, ranks[i].kind))
			return ranks[i].rank;
	return fi->harm != HARM_NONE ? WARNS_OF_HARM : WARNS_OF_OTHER;
}

bool finding_shows_use(const struct finding *fi)
{
	return finding_rank(fi) <= WARNS_OF_STATE;
}

static bool has_warning_like(const struct findings *fs, const struct finding *fi)
{
	return fs->n > 0 && bsearch(fi, fs->v, fs->n, sizeof(*fs->v), finding_cmp) != NULL;
}

bool findings_add_warning(const struct findings *before, const struct findings *now)
{
	for (size_t i = 0; i < now->n; i++) {
		const struct finding *fi = &now->v[i];

		if (fi->severity == SEVERITY_WARNING && !has_warning_like(before, fi))
			return true;
		if (fi->harm != HARM_NONE && !harms_has(&before->harms, fi->harm, fi->harmed))
			return true;
	}
	return now->n_warnings > before->n_warnings;
}
