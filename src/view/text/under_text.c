/* SPDX-License-Identifier: Apache-2.0 */
#include "view/text/under_text.h"

#include "base/str.h"
#include "base/units.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/throttles/throttle.h"
#include "view/text/broker_facts.h"

/* " on brokers 3, 7"; `lead` is what stands before the brokers. */
static void put_brokers(struct strbuf *sb, const char *lead, const struct under_item *v, size_t n)
{
	struct ids l = { NULL, 0 };

	if (v[0].broker == BROKER_NONE)
		return;
	for (size_t i = 0; i < n; i++)
		ids_push(&l, v[i].broker);
	strbuf_put(sb, lead);
	brokers_put(sb, &l);
	ids_fini(&l);
}

struct left {
	int64_t rate, bytes;
	bool is_whole;
};

static struct left left_of(const struct under_item *v, size_t n)
{
	struct left le = { INT64_MAX, 0, true };

	for (size_t i = 0; i < n; i++) {
		le.rate = v[i].rate < le.rate ? v[i].rate : le.rate;
		le.bytes += v[i].bytes;
		le.is_whole &= v[i].has_all_bytes;
	}
	return le;
}

static void put_left(struct strbuf *sb, struct left le)
{
	if (le.bytes > 0)
		strbuf_printf(sb, ", %s%s left", le.is_whole ? "" : "at least ", UNITS_BYTES(le.bytes));
}

static void put_cause(struct strbuf *sb, enum under_cause cause, const struct under_item *v, size_t n)
{
	struct left le = left_of(v, n);

	switch (cause) {
	case UNDER_BROKER_DOWN:
		put_brokers(sb, "missing ", v, n);
		break;
	case UNDER_MOVE_WAITS:
		put_brokers(sb, "the move is waiting for ", v, n);
		break;
	case UNDER_NO_LEADER:
		strbuf_put(sb, "no leader elected");
		break;
	case UNDER_DIR_OFFLINE:
		strbuf_put(sb, "dir offline");
		put_brokers(sb, " on ", v, n);
		break;
	case UNDER_SILENT:
		put_brokers(sb, "no answer from ", v, n);
		break;
	case UNDER_THROTTLED:
		strbuf_put(sb, "throttled");
		put_brokers(sb, " on ", v, n);
		strbuf_printf(sb, " to %s/s", UNITS_BYTES(le.rate));
		put_left(sb, le);
		break;
	case UNDER_COPYING:
		put_brokers(sb, "copying to ", v, n);
		put_left(sb, le);
		break;
	case UNDER_UNMEASURED:
		put_brokers(sb, "out of sync on ", v, n);
		put_left(sb, le);
		break;
	default:
		put_brokers(sb, "out of sync on ", v, n);
		strbuf_put(sb, ", cause unknown");
		break;
	}
}

/* Whether all partitions are missing the same brokers: then "all" says more than a list would. */
static bool is_all(const struct under_item *v, size_t n, size_t n_partitions)
{
	for (size_t i = 0; i < n; i++)
		if (v[i].n_partitions != n_partitions)
			return false;
	return n_partitions > 1;
}

void under_put_short(struct strbuf *sb, const struct under_causes *uc, size_t n)
{
	bool is_said[UNDER_CAUSES] = { false };

	for (size_t said = 0; ; said++) {
		enum under_cause next = UNDER_CAUSES;
		const struct under_item *v;
		size_t n_items;

		for (int c = 0; c < UNDER_CAUSES; c++)
			if (!is_said[c] && uc->n_partitions[c] > 0 && (next == UNDER_CAUSES || uc->n_partitions[c] > uc->n_partitions[next]))
				next = (enum under_cause)c;
		if (next == UNDER_CAUSES)
			return;
		is_said[next] = true;
		v = under_causes_of(uc, next, &n_items);
		if (under_causes_is_one(uc))
			strbuf_put(sb, next == UNDER_BROKER_DOWN && is_all(v, n_items, n) ? ", all " : ", ");
		else
			strbuf_printf(sb, "%s%s ", said ? "; " : ": ", UNITS_COUNT(uc->n_partitions[next]));
		put_cause(sb, next, v, n_items);
	}
}

bool under_put_replica(struct strbuf *sb, const struct under_causes *uc, int32_t broker)
{
	for (size_t i = 0; i < uc->n; i++)
		if (uc->v[i].broker == broker) {
			put_cause(sb, uc->v[i].cause, &uc->v[i], 1);
			return true;
		}
	return false;
}

/* The topic's lists are removed and not the rates: those may serve others, and without a list they limit nothing. */
static void put_throttle_advice(struct strbuf *sb, const struct cluster *cl, const struct topic *tp, const struct under_item *v, size_t n)
{
	const struct throttle of_topic = { .topic = tp->name, .broker = BROKER_NONE };
	struct left le = left_of(v, n);
	unsigned sides = 0;

	for (size_t i = 0; i < n; i++)
		sides |= v[i].sides;
	strbuf_put(sb, "A throttle holds the replicas back");
	if (le.rate > 0 && le.is_whole && le.bytes > 0)
		strbuf_printf(sb, " for at least %s", UNITS_DUR(le.bytes / le.rate * 1000 + 1000));
	else if (le.rate == 0)
		strbuf_put(sb, " for good: its rate is 0");
	if (v[0].is_needed) {
		strbuf_put(sb, ". A running move may need it: {throttles}.");
		return;
	}
	strbuf_put(sb, ". No move needs it. To remove it:\n");
	throttle_put_command(sb, cl, &of_topic, (sides & UNDER_LEADER_LIST ? 1u << THROTTLE_LEADER_LIST : 0) |
		(sides & UNDER_FOLLOWER_LIST ? 1u << THROTTLE_FOLLOWER_LIST : 0), "  ");
}

void under_put_advice(struct strbuf *sb, const struct cluster *cl, const struct topic *tp, const struct under_causes *uc, enum under_cause cause)
{
	size_t n;
	const struct under_item *v = under_causes_of(uc, cause, &n);

	if (!v)
		return;
	switch (cause) {
	case UNDER_BROKER_DOWN:
		put_brokers(sb, "Start ", v, n);
		strbuf_put(sb, ". If a broker is lost for good, choose \"Replace lost replicas\" in view 7.");
		break;
	case UNDER_COPYING:
		put_brokers(sb, "Wait for the copy to ", v, n);
		strbuf_putc(sb, '.');
		break;
	case UNDER_MOVE_WAITS:
		strbuf_put(sb, "The new replicas are complete. The move ends when the missing broker is back, "
			"or when you reassign the partition to brokers that are up.");
		break;
	case UNDER_DIR_OFFLINE:
		put_brokers(sb, "Repair the disk of ", v, n);
		strbuf_printf(sb, "%s. {Safe-to-stop=%d}, then restart that broker. A restart alone doesn't help.",
			topic_count(&cl->totals, PT_OFFLINE) > 0 ? " without losing its data" : "", v[0].broker);
		break;
	case UNDER_SILENT:
		strbuf_printf(sb, "Check the broker on its host: it is registered in %s, but doesn't answer kafops.\n"
			"kafops info shows where the connection stops.", behaviour_of(cl)->origin);
		break;
	case UNDER_UNMEASURED:
	case UNDER_UNKNOWN:
		strbuf_put(sb, "If it stays out of sync, run kafops info to try the inter-broker addresses.");
		break;
	case UNDER_THROTTLED:
		put_throttle_advice(sb, cl, tp, v, n);
		break;
	default:
		break;
	}
}
