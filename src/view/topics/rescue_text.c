/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The advice on offline partitions. It never promises that nothing is lost: Kafka doesn't report
 * whether a broker that is down has stopped cleanly.
 */
#include "view/topics/rescue_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "view/polled/eligible_text.h"
#include "view/text/full_dir_text.h"

enum { BROKERS_NAMED = 6, CAUTIONS_MAX = 2 };

static void add_all(struct ids *all, struct ids more)
{
	for (uint32_t i = 0; i < more.n; i++)
		ids_add(all, more.v[i]);
	ids_sort(all);
}

void offline_total_add(struct offline_total *total, const struct rescue_option *op)
{
	int32_t returned = op->returned;

	rescue_sum_add(&total->sum, op);
	add_all(&total->waiting_for, op->waiting_for);
	add_all(&total->stopped_copies, op->stopped_copies);
	total->n_stranded += op->has_lost_eligible;
	if (!rescue_comes_first(op))
		return;
	total->n_returned++;
	add_all(&total->returned, (struct ids){ &returned, 1 });
	add_all(&total->eligible, op->waiting_for);
	if (op->cut < 0 || total->cut < 0)
		total->cut = -1;
	else
		total->cut = disk_bytes_plus(total->cut, op->cut);
}

void offline_total_fini(struct offline_total *total)
{
	ids_fini(&total->waiting_for);
	ids_fini(&total->stopped_copies);
	ids_fini(&total->returned);
	ids_fini(&total->eligible);
}

static const char *brokers_text(const struct ids *brokers, struct arena *ar)
{
	return arena_printf(ar, "broker%s %s", brokers->n == 1 ? "" : "s",
		ids_listed(brokers, BROKERS_NAMED, ar));
}

static void put_both_ways(struct strbuf *out, const struct offline_total *total, struct arena *ar)
{
	const char *returned = brokers_text(&total->returned, ar);
	const char *eligible = brokers_text(&total->eligible, ar);
	const char *cut = "all newer records";

	if (total->cut > 0)
		cut = arena_printf(
			ar, "up to %s", str_counted(ar, (uint64_t)total->cut, "newer record"));
	strbuf_printf(out, "The last leader of %s is back after a crash: %s.\n",
		str_counted(ar, total->n_returned, "partition"), returned);
	strbuf_printf(out,
		"If only its process died, rescue before you start %s. That keeps all records on "
		"%s.\n",
		eligible, returned);
	strbuf_printf(out,
		"If its host or disk failed, or all producers use acks=all, start %s. That keeps "
		"what was written with acks=all, and cuts %s.\n",
		eligible, cut);
}

static void put_first_way(
	struct strbuf *out, const struct ids *down, const struct ids *broken, struct arena *ar)
{
	if (down->n + broken->n == 0)
		return;
	strbuf_put(out, "To lose the least, ");
	if (down->n > 0)
		strbuf_printf(out, "start %s with %s data", brokers_text(down, ar),
			down->n == 1 ? "its" : "their");
	if (broken->n > 0)
		strbuf_printf(out, "%srepair the disk%s of %s and keep the data",
			down->n > 0 ? "; " : "", broken->n == 1 ? "" : "s",
			brokers_text(broken, ar));
	strbuf_put(out, ".\n");
	if (broken->n > 0)
		strbuf_put(out,
			"If a disk is only full, free space and restart its broker instead of a "
			"rescue.\n");
}

/* A start also affects the partitions that this advice doesn't cover. */
static void put_caution(struct strbuf *out, const struct cluster *cl, int32_t id, struct arena *ar)
{
	if (start_risk_of(cl, id).is_back)
		strbuf_printf(out,
			"Starting broker %d can remove records from other partitions. First see "
			"kafops rescue for all topics.\n",
			id);
	else
		strbuf_printf(out, "%s\n", start_caution(cl, id, ar));
}

/* The brokers that are away, by the advice that they get. */
struct absent_brokers {
	struct ids down, full, broken, older, risky;
};

static struct absent_brokers sort_absent(
	const struct cluster *cl, const struct offline_total *total)
{
	struct absent_brokers absent = { 0 };
	struct ids all = { 0 };

	add_all(&all, total->waiting_for);
	add_all(&all, total->stopped_copies);
	for (uint32_t i = 0; i < all.n; i++) {
		int32_t id = all.v[i];
		struct start_risk risk = start_risk_of(cl, id);
		bool is_explained = risk.is_back && risk.n_cut <= total->n_returned &&
			ids_has(total->eligible.v, total->eligible.n, id);

		if (is_explained)
			continue;
		if (risk.n_cut > 0)
			ids_push(&absent.risky, id);
		else if (!ids_has(total->waiting_for.v, total->waiting_for.n, id))
			ids_push(&absent.older, id);
		else if (cluster_broker_alive(cl, id) == KNOW_ABSENT)
			ids_push(&absent.down, id);
		else if (broker_ran_out_of_space(cluster_broker_find(cl, id)))
			ids_push(&absent.full, id);
		else
			ids_push(&absent.broken, id);
	}
	ids_fini(&all);
	return absent;
}

const char *rescue_advice(
	const struct cluster *cl, const struct offline_total *total, struct arena *ar)
{
	struct absent_brokers absent = sort_absent(cl, total);
	SCOPED_STRBUF(out);

	if (absent.full.n > 0)
		strbuf_printf(&out,
			"A log dir of %s was last seen full.\n" FREE_SPACE_STEP
			"\nThen restart the broker. That ends the outage without a rescue.\n",
			brokers_text(&absent.full, ar));
	put_first_way(&out, &absent.down, &absent.broken, ar);
	if (total->n_returned > 0)
		put_both_ways(&out, total, ar);
	for (uint32_t i = 0; i < absent.risky.n && i < CAUTIONS_MAX; i++)
		put_caution(&out, cl, absent.risky.v[i], ar);
	if (absent.risky.n > CAUTIONS_MAX)
		strbuf_put(&out, "Before you start any other broker, see kafops status.\n");
	if (absent.older.n > 0)
		strbuf_printf(&out, "Before any rescue, start %s and compare again: %s.\n",
			brokers_text(&absent.older, ar),
			absent.older.n == 1 ? "it has an older copy" : "they have older copies");
	if (total->n_stranded > 0)
		strbuf_printf(&out, "%s\n", lost_eligible_text(total->n_stranded, ar));
	ids_fini(&absent.down);
	ids_fini(&absent.full);
	ids_fini(&absent.broken);
	ids_fini(&absent.older);
	ids_fini(&absent.risky);
	return strbuf_to_arena(&out, ar);
}

const char *rescue_condition(const struct offline_total *total)
{
	if (total->n_returned == total->sum.n || total->waiting_for.n == 0)
		return "To rescue";
	if (total->n_stranded == total->sum.n)
		return "After that";
	return "If that is impossible";
}
