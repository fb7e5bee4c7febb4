/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Throttles that no move needs (core/throttles/throttle decides). Kafka's tools set them before the moves begin, on every
 * broker of a plan at once, and keep them until someone runs --verify: so they are a problem only where nothing has moved
 * under them for minutes.
 */
#include "base/str.h"
#include "core/throttles/throttle.h"
#include "problems_parts.h"

static const char next[] = "It limits the next move, and followers that have fallen behind. They may never catch up.";
static const char dir_next[] = "It limits the next move between the log dirs of a broker.";
static const char mends[] = "If no move is about to start, remove it. Don't use kafka-reassign-partitions --verify for this: it also removes throttles that "
	"are set on purpose, on all brokers.";

static const struct problem_advice advice = { next, mends, .command = "{data}" }, dir_advice = { dir_next, mends, .command = "{data}" };

static void see_left(const struct problem_scan *scan, const struct throttle *to)
{
	struct sighting si = SIGHTING(PROBLEM_THROTTLE_LEFT);
	const char *name = throttle_setting_name(to->setting);
	SCOPED_STRBUF(command);

	throttle_put_command(&command, scan->cl, to, 1u << to->setting, NULL);
	si.topic = to->topic;
	si.broker = to->broker;
	si.place = name;
	si.advice = to->setting == THROTTLE_DIR_RATE ? &dir_advice : &advice;
	si.plan = command.s;
	if (to->topic != NULL)
		problems_see(scan->tr, &si, "%s of the topic is %s, but none of these replicas is being moved.", name, STR_QUOTE(to->value, 60));
	else if (to->broker != BROKER_NONE)
		problems_see(scan->tr, &si, "%s of the broker is %s, but no replica is being moved.", name, STR_QUOTE(to->value, 60));
	else
		problems_see(scan->tr, &si, "%s of all brokers (<default>) is %s, but no replica is being moved.", name, STR_QUOTE(to->value, 60));
}

void scan_throttles(const struct problem_scan *scan)
{
	const struct throttles *th = problems_throttles_of(scan->tr, scan->cl);

	for (size_t i = 0; i < th->n; i++)
		if (th->v[i].use == THROTTLE_LEFT)
			see_left(scan, &th->v[i]);
}

const struct throttles *problems_throttles_of(const struct problems *tr, const struct cluster *cl)
{
	return throttles_memo_of(problems_throttles(tr), cl);
}
