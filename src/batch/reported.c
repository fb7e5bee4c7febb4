/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/reported.h"

#include <string.h>

#include "base/str.h"
#include "core/cluster/disks.h"
#include "core/cluster/health.h"
#include "view/text/disk_text.h"
#include "view/text/topic_facts.h"
#include "base/mem.h"
#include "core/problems/problems.h"

bool batch_brokers_were_asked(const struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	return cl != NULL && job->opt->from != FROM_ZOOKEEPER &&
	       (cl->asked_fact.know != KNOW_UNKNOWN || cl->brokers_seen.ms != 0 || cl->n_disks > 0);
}

/* ---- log dirs ---------------------------------------------------------------------- */

const char *batch_disks_why(const struct batch_job *job, const struct broker *br)
{
	const struct cluster *cl = job->cl;

	if (cluster_broker_alive(cl, br->id) == KNOW_ABSENT)
		return "the broker is down";
	if (br->disks_fact.know == KNOW_UNREADABLE)
		return why_text(br->disks_why);
	if (cl->foreign_id != NULL)
		return arena_printf(job->ar, "the brokers that answer belong to another cluster, %s", cl->foreign_id);
	if (!batch_brokers_were_asked(job))
		return "the brokers were not queried";
	if (br->link.error[0])
		return arena_printf(job->ar, "%s: %s", br->link.address[0] ? br->link.address : "no connection", br->link.error);
	if (cl->asked_fact.know == KNOW_UNREADABLE)
		return arena_printf(job->ar, "no broker could be reached: %s", why_text(cl->asked_why));
	return "the broker didn't answer";
}

/* That a broker is down is said by its state; that it can't be asked or refuses, for all such brokers by asking_warn. */
void batch_warn_disks(struct batch_job *job, const struct broker *br)
{
	if (br->disks == NULL && batch_brokers_were_asked(job) && br->disks_fact.know != KNOW_UNREADABLE &&
	    cluster_broker_alive(job->cl, br->id) != KNOW_ABSENT)
		batch_warn(job, "can't read the log dirs of broker %d: %s", br->id, batch_disks_why(job, br));
}

/* ---- sizes ------------------------------------------------------------------------------ */

bool batch_is_sized(const struct batch_job *job, struct batch_unsized *un, const struct topic *tp)
{
	if (cluster_size_is_whole(job->cl, tp))
		return true;
	/* A topic that can't be read has its own warning. */
	if (!topic_is_read(tp) || !batch_brokers_were_asked(job))
		return false;
	un->topics++;
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++)
		for (uint32_t i = 0; i < pt->n_replicas; i++)
			if (!cluster_replica_is_sized(job->cl, pt->ids[i], tp->name, pt->id))
				ids_add(&un->brokers, pt->ids[i]);
	return false;
}

/* " broker 3 (the broker is down)" */
static void put_missing(const struct batch_job *job, struct strbuf *out, int32_t id)
{
	const struct broker *br = cluster_broker_find(job->cl, id);
	const struct disks *ds = br != NULL ? broker_current_disks(job->cl, br) : NULL;

	strbuf_printf(out, " broker %d (", id);
	if (ds == NULL)
		strbuf_put(out, br != NULL ? batch_disks_why(job, br) : "unknown broker");
	for (size_t i = 0, n = 0; ds != NULL && i < ds->n_dirs; i++)
		if (disk_dir_is_offline(&ds->dirs[i]))
			strbuf_printf(out, "%s%s", n++ ? ", " : "offline: ", ds->dirs[i].path);
	strbuf_putc(out, ')');
}

void batch_warn_unsized(struct batch_job *job, struct batch_unsized *un)
{
	enum { NAMED_MAX = 8 };
	SCOPED_STRBUF(names);

	ids_sort(&un->brokers);
	for (uint32_t i = 0; i < un->brokers.n && i < NAMED_MAX; i++) {
		strbuf_put(&names, i ? "," : "");
		put_missing(job, &names, un->brokers.v[i]);
	}
	if (un->brokers.n > NAMED_MAX)
		strbuf_printf(&names, " and %u more", un->brokers.n - NAMED_MAX);
	if (un->topics > 0)
		batch_warn(job, "the size of %s is incomplete, because kafops can't read the log dirs of%s",
			   str_counted(job->ar, un->topics, "topic"), names.len ? names.s : " all brokers");
	ids_fini(&un->brokers);
	un->topics = 0;
}

/* ---- two words ---------------------------------------------------------------------------- */

/*
 * Brokers learn of a state from the controller, after it is written: for a moment they say the one before, and that is no
 * disagreement. A console counts answers, and three in a row that differ from one state node are one. A batch command has one
 * answer: it counts when the state node was written well before that. The time of the write is the ZooKeeper server's clock, the
 * time of the answer ours; clocks that differ by more than SETTLE_MS can hide a disagreement (ours behind) or show the moment after a
 * write as one (ours ahead), no more. A leader epoch above the node's is news that we have not read yet, no other word.
 */
enum { SETTLE_MS = 5000, POLLS_CERTAIN = 3 };

static bool differs_for_certain(const struct partition *pt)
{
	const struct reported_state *wd = pt->reported;

	if (wd == NULL || !wd->differs || pt->state.know != KNOW_PRESENT || wd->leader_epoch > pt->leader_epoch)
		return false;
	return wd->polls >= POLLS_CERTAIN || (wd->polls > 0 && pt->changed.ms != 0 && wd->since.ms - pt->changed.ms >= SETTLE_MS);
}

static void put_leader(struct strbuf *out, int32_t leader, const int32_t *isr, size_t n)
{
	if (leader < 0)
		strbuf_put(out, "no leader, ISR ");
	else
		strbuf_printf(out, "leader %d, ISR ", leader);
	strbuf_put_numbers(out, isr, n);
	strbuf_put(out, n ? "" : "none");
}

void batch_warn_reported(struct batch_job *job, const struct topic *tp, const struct partition *pt)
{
	SCOPED_STRBUF(ours);
	SCOPED_STRBUF(theirs);

	if (!differs_for_certain(pt))
		return;
	put_leader(&ours, pt->leader, pt->isr, pt->n_isr);
	put_leader(&theirs, pt->reported->leader, pt->reported->isr, pt->reported->n_isr);
	batch_warn(job, "%s partition %d: ZooKeeper has %s, but broker %d reports %s. This can be a passing difference, so run the command again", tp->name, pt->id, ours.s, pt->reported->from, theirs.s);
}

void batch_warn_all_reported(struct batch_job *job, const struct topic *tp)
{
	const struct reported_state *first = NULL;
	size_t n = 0;

	if (topic_count(&tp->counts, PT_DIFFERS) == 0)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		if (differs_for_certain(&tp->parts[i])) {
			first = first != NULL ? first : tp->parts[i].reported;
			n++;
		}
	if (n > 0)
		batch_warn(job, "%s: for %zu partition%s broker %d reports another leader or ISR than ZooKeeper. See kafops describe",
			   tp->name, n, n == 1 ? "" : "s", first->from);
}

void batch_warn_data_loss(struct batch_job *job)
{
	char *text = problems_data_loss(job->cl);

	if (text != NULL)
		batch_warn(job, "%s Delete nothing: the disks may hold the only copy", text);
	mem_free(&text);
}
