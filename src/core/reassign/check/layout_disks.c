/* SPDX-License-Identifier: Apache-2.0 */
/* Warns of the log dirs that a balance leaves above the fill limit, and names the goal that helps.
 */
#include <inttypes.h>

#include "base/str.h"
#include "plan_check_impl.h"

#define MIB (INT64_C(1) << 20)
#define GIB (INT64_C(1) << 30)

struct judged_dir {
	const struct plan_check *ck;
	const struct broker *br;
	const struct dir_use *uses; /* of the broker's log dirs */
	size_t at;
};

static const struct goal *last_goal(const struct plan_check *ck)
{
	const struct plan_goal *all = &ck->plan->goal;

	return all->n > 0 ? &all->v[all->n - 1] : NULL;
}

static bool has_dirs(const struct broker *br)
{
	return br->up && br->disks && br->disks->n_dirs > 0;
}

static bool is_judged(const struct plan_check *ck, const struct broker *br)
{
	const struct goal *goal = last_goal(ck);

	return goal && has_dirs(br) && goal_balances_disks_of(goal, br->id);
}

static bool share_space(const struct plan_check *ck, const struct broker *br, size_t a, size_t b)
{
	return plan_dirs_share_space(ck->fa, br->id, &br->disks->dirs[a], &br->disks->dirs[b]);
}

static bool is_over_limit(const struct judged_dir *fd)
{
	const struct dir_use *use = &fd->uses[fd->at];

	if (fd->br->disks->dirs[fd->at].error || use->volume.total <= 0)
		return false;
	return use->final > use->volume.limit;
}

/* Of the log dirs on one volume, the one with the most data stands for all. */
static bool stands_for_volume(const struct judged_dir *fd)
{
	int64_t own = fd->uses[fd->at].final_logs;

	for (size_t d = 0; d < fd->br->disks->n_dirs; d++) {
		int64_t logs = fd->uses[d].final_logs;
		bool comes_first = logs > own || (logs == own && d < fd->at);

		if (comes_first && share_space(fd->ck, fd->br, d, fd->at))
			return false;
	}
	return true;
}

/* ---- the advice ---- */

static bool is_open(const struct plan_check *ck, const struct broker *br, size_t at)
{
	const struct disk_dir *dir = &br->disks->dirs[at];

	if (dir->error || dir->is_cordoned)
		return false;
	return !plan_goal_excludes_dir(&ck->plan->goal, br->id, dir->path);
}

/* What the broker can take after the plan. A log dir of unknown size takes anything. */
static int64_t room_on(const struct plan_check *ck, const struct broker *br)
{
	struct dir_use *uses = loads_use(ck->loads, ck->fa, br);
	int64_t room = 0;

	for (size_t d = 0; d < br->disks->n_dirs; d++) {
		bool counts = is_open(ck, br, d);

		for (size_t earlier = 0; earlier < d; earlier++)
			counts &= !(share_space(ck, br, earlier, d) && is_open(ck, br, earlier));
		if (counts && uses[d].volume.limit < 0)
			room = INT64_MAX;
		else if (counts)
			room = disk_bytes_plus(room, uses[d].volume.limit - uses[d].final);
	}
	mem_free(&uses);
	return room;
}

static bool cluster_has_room(const struct plan_check *ck, int64_t bytes)
{
	const struct cluster *cl = ck->fa->cl;
	int64_t room = 0;

	for (size_t i = 0; i < cl->n_brokers && room < bytes; i++)
		if (has_dirs(cl->brokers[i]))
			room = disk_bytes_plus(room, room_on(ck, cl->brokers[i]));
	return room >= bytes;
}

/* Rounded up, and as an option takes it. */
static const char *size_text(int64_t bytes, struct arena *ar)
{
	if (bytes >= 10 * GIB)
		return arena_printf(ar, "%" PRId64 "GiB", (bytes - 1) / GIB + 1);
	if (bytes >= 10 * MIB)
		return arena_printf(ar, "%" PRId64 "MiB", (bytes - 1) / MIB + 1);
	return arena_printf(ar, "%" PRId64, bytes);
}

static void put_free(
	struct strbuf *out, const struct judged_dir *fd, int64_t bytes, struct arena *ar)
{
	const char *path = fd->br->disks->dirs[fd->at].path;

	if (fd->ck->fa->is_in_form) {
		strbuf_printf(
			out, "To move %s away, use the goal Free a log dir", UNITS_BYTES(bytes));
		return;
	}
	strbuf_put(out, "To move replicas away, plan --free ");
	strbuf_put_shell(out, arena_printf(ar, "%d:%s=%s", fd->br->id, path, size_text(bytes, ar)));
}

static void put_advice(struct strbuf *out, const struct judged_dir *fd, struct arena *ar)
{
	const struct plan_check *ck = fd->ck;
	const struct dir_use *use = &fd->uses[fd->at];
	int64_t excess = use->final - use->volume.limit;
	const struct goal *goal = last_goal(ck);
	bool has_balanced_dirs = goal && goal->kind == GOAL_BALANCE_DIRS;
	bool may_balance_dirs = !has_balanced_dirs && disks_unread(fd->br->disks) == 0;

	if (excess > use->final_logs) {
		strbuf_printf(out,
			"Its replicas take only %s. Remove other files, or add capacity.",
			UNITS_BYTES(use->final_logs));
		return;
	}
	if (may_balance_dirs && room_on(ck, fd->br) >= excess) {
		strbuf_put(out, "Its broker has room in other log dirs. To use them, ");
		if (ck->fa->is_in_form)
			strbuf_put(out, "use the goal Balance log dirs");
		else
			strbuf_printf(out, "plan --balance-dirs %d", fd->br->id);
	} else if (cluster_has_room(ck, excess)) {
		put_free(out, fd, excess, ar);
	} else {
		strbuf_put(out, "The other log dirs lack the room. Add capacity, or delete data.");
		return;
	}
	strbuf_put(out, ck->plan->n > 0 ? " afterwards." : ".");
}

static void report_full_dir(struct report *rp, const struct judged_dir *fd)
{
	const struct dir_use *use = &fd->uses[fd->at];
	SCOPED_STRBUF(advice);

	if (!report_found(rp, KIND_DIR_STAYS_FULL))
		return;
	put_advice(&advice, fd, rp->ar);
	report_text(rp, fd->br->id, NULL,
		"After the plan, log dir %s of broker %d is %d %% full, and the limit is %d %%. %s",
		fd->br->disks->dirs[fd->at].path, fd->br->id,
		disk_percent(use->final, use->volume.total), plan_fill_percent(fd->ck->fa),
		advice.s);
}

/* ---- all log dirs ---- */

/* `rp` may be NULL. */
static size_t find_full_dirs(struct report *rp, const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!is_judged(ck, br))
			continue;
		struct dir_use *uses = loads_use(ck->loads, ck->fa, br);
		struct judged_dir fd = { .ck = ck, .br = br, .uses = uses };

		for (; fd.at < br->disks->n_dirs; fd.at++) {
			if (!is_over_limit(&fd) || !stands_for_volume(&fd))
				continue;
			if (rp)
				report_full_dir(rp, &fd);
			n++;
		}
		mem_free(&uses);
	}
	return n;
}

void check_full_dirs(struct report *rp, const struct plan_check *ck)
{
	find_full_dirs(rp, ck);
}

bool leaves_full_dirs(const struct plan_check *ck)
{
	return find_full_dirs(NULL, ck) > 0;
}
