/* SPDX-License-Identifier: Apache-2.0 */
#include "overview_verdict.h"

#include "base/str.h"
#include "core/cluster/health.h"
#include "core/deletion/deletion.h"
#include "core/problems/problems.h"
#include "view/overview/overview_facts.h"
#include "view/polled/quorum_text.h"
#include "overview_lines.h"

static void put_piece(struct strbuf *sb, const char *text)
{
	strbuf_printf(sb, "%s%s", sb->len ? "; " : "", text);
}

/* "2 partitions offline"; nothing for none. */
static void put_count(struct strbuf *sb, size_t n, const char *one, const char *many, const char *what)
{
	char count[UNITS_TEXT_MAX];

	if (n > 0)
		strbuf_printf(sb, "%s%s %s%s", sb->len ? "; " : "", units_count(count, (int64_t)n), n == 1 ? one : many, what);
}

/* Problems that can lose data or break the next controller election: what the first is, and how many more. */
static void put_critical(struct strbuf *sb, const struct problems *tr)
{
	size_t n = tr ? problems_poison(tr) : 0;

	if (n == 0)
		return;
	put_piece(sb, problem_kind_name(problems_at(tr, 0)->kind));
	if (n > 1)
		strbuf_printf(sb, " and %zu more critical problem%s", n - 1, n == 2 ? "" : "s");
}

static bool has_critical(const struct problems *tr, enum problem_kind kind)
{
	for (size_t i = 0; tr && i < problems_poison(tr); i++)
		if (problems_at(tr, i)->kind == kind)
			return true;
	return false;
}

/* The deletion also continues without its marker. */
static void put_internal(struct strbuf *sb, const struct overview_look *lo)
{
	static const char *const names[] = { "__consumer_offsets", "__transaction_state" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		const struct topic *tp = cluster_topic_find(lo->cl, names[i]);
		const struct deletion *dl = lo->deletions ? deletions_find(lo->deletions, names[i]) : NULL;

		if (tp && (tp->deleting || (dl && !deletion_state_is_end(dl->state))))
			strbuf_printf(sb, "%sinternal topic %s is being deleted", sb->len ? "; " : "", names[i]);
	}
}

static void put_wrong(struct strbuf *sb, const struct overview_look *lo)
{
	const struct overview_dirs *od = lo->dirs;
	const struct problems *tr = lo->problems;
	const struct cluster *cl = lo->cl;
	size_t n_silent = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n_silent += cluster_broker_is_silent(cl, cl->brokers[i]);
	if (cl->broker_ids_fact.know == KNOW_PRESENT && cl->n_brokers == 0)
		put_piece(sb, "no broker is registered");
	put_critical(sb, tr);
	put_internal(sb, lo);
	if (cl->controller_fact.know == KNOW_ABSENT && cl->n_brokers > 0 && !has_critical(tr, PROBLEM_NO_CONTROLLER))
		put_piece(sb, "no controller");
	quorum_put_lost(sb, cl);
	if (cluster_brokers_are_known(cl))
		put_count(sb, cl->n_brokers - cluster_brokers_up(cl), "broker", "brokers", " down");
	put_count(sb, n_silent, "broker doesn't", "brokers don't", " answer");
	put_count(sb, topic_count(&cl->totals, PT_OFFLINE), "partition", "partitions", " offline");
	put_count(sb, od->n_offline, "log dir", "log dirs", " offline");
	put_count(sb, topic_count(&cl->totals, PT_UNDER_MIN), "", "", "under min ISR");
	put_count(sb, topic_count(&cl->totals, PT_UNDER), "", "", "under-replicated");
}

/* Unknown facts that decide, once all that can be read has been. */
static void put_missing(struct strbuf *sb, const struct cluster *cl)
{
	size_t states = cl->n_partitions - topic_count(&cl->totals, PT_KNOWN);

	if (cl->broker_ids_fact.know == KNOW_ABSENT && cl->topics_fact.know != KNOW_PRESENT)
		put_piece(sb, "no Kafka cluster found here");
	else if (!cluster_brokers_are_known(cl))
		put_piece(sb, "the list of brokers can't be read");
	if (cl->topics_fact.know == KNOW_UNREADABLE)
		put_piece(sb, "the list of topics can't be read");
	else if (cl->n_topics > cl->n_topics_read)
		put_count(sb, cl->n_topics - cl->n_topics_read, "topic", "topics", " can't be read");
	put_count(sb, states, "partition's state", "partitions' states", " can't be read");
	if (cl->controller_fact.know == KNOW_UNREADABLE)
		put_piece(sb, "the controller's node can't be read");
	if (cluster_brokers_are_known(cl))
		put_count(sb, topic_count(&cl->totals, PT_ALIVE_UNKNOWN), "partition is", "partitions are", " being created");
	if (sb->len == 0 && !overview_is_whole(cl, PT_OFFLINE))
		put_piece(sb, "offline partitions unknown");
}

/* What only brokers know. An offline log dir or a partition under min ISR shows as under-replicated without them, so it is no reason
 * for UNKNOWN. */
static void put_not_queried(struct strbuf *sb, const struct cluster *cl)
{
	bool has_no_settings = false, has_no_disks = false;

	if (cl->foreign_id)
		put_piece(sb, "log dirs unknown: the brokers belong to another cluster");
	else if (cl->n_disks == 0 && cl->asked_fact.know == KNOW_UNREADABLE)
		put_piece(sb, "no broker can be reached: min ISR and log dirs unknown");
	else if (cl->n_disks == 0 && cl->asked_fact.know != KNOW_PRESENT)
		put_piece(sb, "brokers not queried: min ISR and log dirs unknown");
	if (sb->len > 0)
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		has_no_settings |= cl->brokers[i]->settings_fact.know == KNOW_UNREADABLE;
		has_no_disks |= cl->brokers[i]->disks_fact.know == KNOW_UNREADABLE;
	}
	if (has_no_settings)
		put_count(sb, topic_count(&cl->totals, PT_MIN_UNKNOWN), "partition", "partitions", " with unknown min ISR");
	if (has_no_disks)
		put_piece(sb, "log dirs unknown");
}

/* Metadata omits some topics, and a refused poll hides more. */
static void put_limits(struct strbuf *sb, const struct overview_look *lo)
{
	const struct cluster *cl = lo->cl;

	put_piece(sb, lo->n_unlisted > 0 ? "listed topics only" : "as the brokers report it");
	if (cl->kraft.quorum_fact.know == KNOW_UNREADABLE)
		put_piece(sb, "controllers unknown");
	if (topic_count(&cl->totals, PT_MIN_UNKNOWN) > 0)
		put_piece(sb, "min ISR unknown");
	if (lo->dirs->n_brokers < cl->n_brokers)
		put_piece(sb, "log dirs unknown");
	if (!overview_is_whole(cl, PT_MOVING))
		put_piece(sb, "moves unknown");
	if (cluster_probe_failure(cl))
		put_piece(sb, "ZooKeeper not checked");
}

/* What a person should look at when there is time. Leftover throttles are counted from the configs, not among the problems. */
static void put_minor(struct strbuf *sb, const struct overview_look *lo)
{
	size_t waiting = 0, others = 0;

	for (size_t i = 0; lo->deletions && i < deletions_count(lo->deletions); i++) {
		const struct deletion *dl = deletions_at(lo->deletions, i);

		waiting += dl->state == DELETION_WAITING;
		if (identity_is_known(&dl->identity) && topic_is_internal(dl->topic) && (dl->state == DELETION_DONE || dl->state == DELETION_RECREATED))
			strbuf_printf(sb, "%sinternal topic %s was deleted", sb->len ? "; " : "", dl->topic);
	}
	for (size_t i = 0; lo->problems && i < problems_count(lo->problems); i++)
		others += problems_at(lo->problems, i)->kind != PROBLEM_THROTTLE_LEFT;
	put_count(sb, waiting, "deletion", "deletions", " waiting");
	put_count(sb, lo->throttles->n_left, "leftover throttle", "leftover throttles", "");
	put_count(sb, others, "problem", "problems", "");
}

static enum overview_verdict judge(const struct overview_look *lo, struct strbuf *sb)
{
	const struct cluster *cl = lo->cl;
	struct strbuf wrong;
	enum overview_verdict ve = OVERVIEW_UNKNOWN;

	strbuf_init(&wrong);
	put_wrong(&wrong, lo);
	if (cluster_is_stale(cl)) {
		put_piece(sb, cluster_stale_reason(cl));
		if (wrong.len > 0)
			strbuf_printf(sb, "; %s %s", cluster_was_read(cl) ? "before:" : "so far:", wrong.s);
	} else if (wrong.len > 0) {
		ve = OVERVIEW_UNHEALTHY;
		put_piece(sb, wrong.s);
		put_missing(sb, cl);
	} else {
		put_missing(sb, cl);
		ve = sb->len > 0 ? OVERVIEW_UNKNOWN : OVERVIEW_HEALTHY;
		if (ve == OVERVIEW_HEALTHY && cluster_traits(cl)->hides_topics)
			put_limits(sb, lo);
		else if (ve == OVERVIEW_HEALTHY)
			put_not_queried(sb, cl);
		if (ve == OVERVIEW_HEALTHY)
			put_minor(sb, lo);
	}
	strbuf_fini(&wrong);
	return ve;
}

enum overview_verdict overview_verdict(const struct overview_look *lo, char *out, size_t size)
{
	static const char *const words[] = { "HEALTHY", "UNHEALTHY", "UNKNOWN" };
	struct strbuf sb;
	enum overview_verdict ve;

	strbuf_init(&sb);
	ve = judge(lo, &sb);
	str_printf(out, size, "%s%s%s", words[ve], sb.len ? "   " : "", sb.s);
	strbuf_fini(&sb);
	return ve;
}
