/* SPDX-License-Identifier: Apache-2.0 */
/* Checks at the end of a run whether the drained brokers or the drained log dir are empty. */
#include <string.h>

#include "core/goals/goal.h"
#include "drive.h"

static void put_broker(struct strbuf *out, struct run *run, const struct cluster *cl, int32_t id)
{
	size_t n = 0, n_new = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t i = 0; i < tp->n_parts; i++)
			if (ids_has(tp->parts[i].ids, tp->parts[i].n_replicas, id)) {
				n++;
				n_new += tp->created.ms > run->started_at.ms;
			}
	}
	strbuf_printf(out, "%sBroker %d ", out->len ? " " : "", id);
	if (n > 0)
		strbuf_printf(out, "%s %s. Drain it again.", n == n_new ? "has" : "still has",
			str_counted(run->ar, n, n == n_new ? "new partition" : "partition"));
	else
		strbuf_put(out,
			cluster_assignments_are_whole(cl)
				? "is empty."
				: "may still have partitions of topics that kafops can't read.");
}

static void put_dir(
	struct strbuf *out, struct run *run, const struct cluster *cl, int32_t id, const char *path)
{
	const struct broker *br = cluster_broker_find(cl, id);
	const struct disk_dir *dir = br && br->up ? disks_dir(br->disks, path) : NULL;

	strbuf_printf(out, "Log dir %s of broker %d ", path, id);
	if (!dir || dir->error)
		strbuf_put(out, "can't be checked.");
	else if (dir->n_replicas + dir->n_future == 0)
		strbuf_put(out, "is empty.");
	else
		strbuf_printf(out, "still has %s.",
			str_counted(run->ar, dir->n_replicas + dir->n_future, "replica"));
}

static bool parse(struct goal *goal, enum goal_kind kind, const char *text)
{
	size_t n = strlen(goal_name(kind));

	return text && str_starts(text, goal_name(kind)) && text[n] == ' ' &&
		goal_parse(goal, kind, text + n + 1, NULL);
}

const char *goal_result(struct run *run, const struct cluster *cl)
{
	struct strbuf out;
	struct goal goal;

	if (!parse(&goal, GOAL_DRAIN, run->goal) && !parse(&goal, GOAL_REPLACE, run->goal) &&
		!parse(&goal, GOAL_DRAIN_DIR, run->goal))
		return NULL;
	strbuf_init(&out);
	for (size_t i = 0; i < goal.brokers.n; i++) {
		if (goal.dir)
			put_dir(&out, run, cl, goal.brokers.v[i], goal.dir);
		else
			put_broker(&out, run, cl, goal.brokers.v[i]);
	}
	goal_fini(&goal);
	return strbuf_to_arena(&out, run->ar);
}
