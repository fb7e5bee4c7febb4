/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether the brokers or the log dir that a run drained are empty. */
#include <string.h>

#include "core/goals/goal.h"
#include "drive.h"

struct goal_check {
	const struct run *run;
	const struct cluster *cl;
	struct arena *ar;
	bool is_later; /* than the end of the run, so the operator may want what is there now */
};

static void put_broker(struct strbuf *out, const struct goal_check *ck, int32_t id)
{
	const struct cluster *cl = ck->cl;
	size_t n = 0, n_new = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t i = 0; i < tp->n_parts; i++)
			if (ids_has(tp->parts[i].ids, tp->parts[i].n_replicas, id)) {
				n++;
				n_new += tp->created.ms > ck->run->started_at.ms;
			}
	}
	strbuf_printf(out, "%sBroker %d ", out->len ? " " : "", id);
	if (n > 0 && ck->is_later)
		strbuf_printf(out, "has %s.", str_counted(ck->ar, n, "partition"));
	else if (n > 0)
		strbuf_printf(out, "%s %s. Drain it again.", n == n_new ? "has" : "still has",
			str_counted(ck->ar, n, n == n_new ? "new partition" : "partition"));
	else
		strbuf_put(out,
			cluster_assignments_are_whole(cl)
				? "is empty."
				: "may still have partitions of topics that kafops can't read.");
}

static void put_dir(struct strbuf *out, const struct goal_check *ck, int32_t id, const char *path)
{
	const struct broker *br = cluster_broker_find(ck->cl, id);
	const struct disk_dir *dir = br && br->up ? disks_dir(br->disks, path) : NULL;

	strbuf_printf(out, "Log dir %s of broker %d ", path, id);
	if (!dir || dir->error)
		strbuf_put(out, "can't be checked.");
	else if (dir->n_replicas + dir->n_future == 0)
		strbuf_put(out, "is empty.");
	else
		strbuf_printf(out, "%s %s.", ck->is_later ? "has" : "still has",
			str_counted(ck->ar, dir->n_replicas + dir->n_future, "replica"));
}

static bool parse(struct goal *goal, enum goal_kind kind, const char *text)
{
	size_t n = strlen(goal_name(kind));

	return text && str_starts(text, goal_name(kind)) && text[n] == ' ' &&
		goal_parse(goal, kind, text + n + 1, NULL);
}

static const char *describe(const struct goal_check *ck)
{
	const struct run *run = ck->run;
	struct strbuf out;
	struct goal goal;

	if (!parse(&goal, GOAL_DRAIN, run->goal) && !parse(&goal, GOAL_REPLACE, run->goal) &&
		!parse(&goal, GOAL_DRAIN_DIR, run->goal))
		return NULL;
	strbuf_init(&out);
	for (size_t i = 0; i < goal.brokers.n; i++) {
		if (goal.dir)
			put_dir(&out, ck, goal.brokers.v[i], goal.dir);
		else
			put_broker(&out, ck, goal.brokers.v[i]);
	}
	goal_fini(&goal);
	return strbuf_to_arena(&out, ck->ar);
}

const char *goal_result(struct run *run, const struct cluster *cl)
{
	return describe(&(struct goal_check){ run, cl, run->ar, false });
}

const char *run_goal_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	struct goal_check ck = { run, cl, ar, false };
	const char *now = run->goal_result ? describe(&ck) : NULL;

	if (!now || str_same(now, run->goal_result))
		return run->goal_result;
	ck.is_later = true;
	return arena_printf(ar, "Now: %s When the run ended: %s", describe(&ck), run->goal_result);
}
