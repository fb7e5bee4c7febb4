/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds state nodes with a higher controller epoch than /controller_epoch. The controller takes
 * them for the work of a newer controller, and elects no leader (ZkPartitionStateMachine).
 */
#include "base/str.h"
#include "problems_parts.h"

enum {
	/* A running broker ignores a controller below the last epoch it saw, which no node shows.
	 */
	SPARE_EPOCHS = 1000,
	HIGHEST_REPAIRABLE = INT32_MAX / 2 /* leaves room for later elections */
};

#define NO_LEADERS \
	"The controller elects no leader for such a partition, so it goes offline when its " \
	"leader stops."
#define CAUSE \
	" This happens after /controller_epoch is deleted, as in the rollback of a KRaft " \
	"migration (KAFKA-20488)."
#define RAISE \
	"Don't stop or restart a broker yet. Write {data} to /controller_epoch, well above all " \
	"earlier epochs. Then delete /controller, which starts an election."

static const struct problem_advice raise_advice = {
	.next = NO_LEADERS CAUSE,
	.mends = RAISE,
	.command = "{zk-shell} set /controller_epoch {data}\n{zk-shell} delete /controller",
};

static const struct problem_advice create_advice = {
	.next = NO_LEADERS CAUSE,
	.mends = RAISE,
	.command = "{zk-shell} create /controller_epoch {data}\n{zk-shell} delete /controller",
};

static const struct problem_advice damaged_advice = {
	.next = NO_LEADERS,
	.mends =
		"Don't stop or restart a broker yet. No controller has reached this epoch, so "
		"correct the state node with `set`: give it the value of /controller_epoch, and "
		"change nothing else. Then move the controller: {move-controller|use the console}.",
	.command = "{zk-shell} get /brokers/topics/{data}/state",
	.moves_controller = true,
};

/* The partitions whose state node is ahead. */
struct ahead {
	size_t n;
	const struct topic *topic; /* with `highest` */
	const struct partition *highest;
	wall_ms oldest_write;
};

static void add_topic(
	struct ahead *ahead, const struct cluster *cl, const struct topic *tp, int32_t epoch)
{
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		bool is_read = pt->state.know == KNOW_PRESENT && problems_zk_says(cl, &pt->state);

		if (!is_read || pt->controller_epoch <= epoch)
			continue;
		if (ahead->n == 0 || pt->changed.ms < ahead->oldest_write.ms)
			ahead->oldest_write = pt->changed;
		if (ahead->n == 0 || pt->controller_epoch > ahead->highest->controller_epoch) {
			ahead->topic = tp;
			ahead->highest = pt;
		}
		ahead->n++;
	}
}

static bool broker_is_controller(const struct cluster *cl)
{
	return cl->controller_fact.know == KNOW_PRESENT && !cluster_in_migration(cl);
}

/* How long before our reading of /controller_epoch the node was written. Negative: after it. */
static dur_ms lead_of(const struct problem_scan *scan, wall_ms written)
{
	const struct cluster *cl = scan->cl;
	dur_ms since_reading = mono_since(scan->mono, cl->zk.controller_epoch_fact.seen);

	return cluster_age(cl, written, scan->now) - since_reading;
}

/*
 * In an election, kafops can read a new state node while it still has the old epoch. That can't
 * explain a state node that is older than the epoch, or than its reading. Before IBP 2.7, only the
 * second holds, because a leader keeps the high epoch when it writes an ISR.
 */
static bool is_certain(const struct problem_scan *scan, wall_ms written)
{
	enum { CLOCK_MARGIN_MS = 2000 };

	if (written.ms == 0)
		return false;
	if (written.ms < scan->cl->zk.epoch_written.ms)
		return true;
	return lead_of(scan, written) >= CLOCK_MARGIN_MS;
}

void scan_epoch(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	const struct fact *fact = &cl->zk.controller_epoch_fact;
	bool is_missing = fact->know == KNOW_ABSENT;
	int32_t epoch = is_missing ? 0 : cl->zk.controller_epoch;
	struct ahead ahead = { 0 };

	if (!problems_zk_says(cl, fact) || !broker_is_controller(cl))
		return;
	for (size_t i = 0; i < cl->n_topics; i++)
		if (cl->topics[i]->states_epoch > epoch)
			add_topic(&ahead, cl, cl->topics[i], epoch);
	if (ahead.n == 0)
		return;
	struct sighting si = SIGHTING(PROBLEM_EPOCH_BEHIND, .place = "/controller_epoch");
	int32_t highest = ahead.highest->controller_epoch;
	SCOPED_STRBUF(data);
	SCOPED_STRBUF(what);

	si.is_certain = is_certain(scan, ahead.oldest_write);
	si.is_recent = lead_of(scan, ahead.oldest_write) < 0;
	if (highest <= HIGHEST_REPAIRABLE) {
		si.advice = is_missing ? &create_advice : &raise_advice;
		strbuf_printf(&data, "%d", highest + SPARE_EPOCHS);
	} else {
		si.advice = &damaged_advice;
		if (topic_name_is_legal(ahead.topic->name))
			strbuf_printf(
				&data, "%s/partitions/%d", ahead.topic->name, ahead.highest->id);
	}
	si.plan = data.len > 0 ? data.s : NULL;
	if (is_missing)
		strbuf_put(&what, "/controller_epoch doesn't exist");
	else
		strbuf_printf(&what, "/controller_epoch is %d", epoch);
	strbuf_printf(&what, ", but the state node of %s %d has the controller epoch %d.",
		ahead.topic->name, ahead.highest->id, highest);
	if (ahead.n > 1)
		strbuf_printf(&what, " %s partitions have a higher epoch.",
			UNITS_COUNT((int64_t)ahead.n));
	problems_see(scan->tr, &si, "%s", what.s);
}
